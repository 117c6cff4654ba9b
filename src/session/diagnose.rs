//! The diagnose mode: symptoms to tick, the next best question of each open tree, and its hypotheses in order. Everything a
//! person says goes into the incident of the brief at once; what follows is worked out by `crate::diagnose`.

use super::dialog::{Confirm, Consequence, Dialog};
use super::msg::Effect;
use super::status::Status;
use super::{Action, Screen, Session};
use crate::brief::{Edit, Symptom};
use crate::diagnose::{
    Answer, Answers, Asked, Entry, Evidence, Hypothesis, Opened, Ranking, Standing, TREES, confirm, edits, incident,
    symptoms,
};

/// What the diagnose mode remembers.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Diagnosing {
    pub cursor: usize,
    pub filter: String,
}

/// What a row is about.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum About {
    Symptom(Symptom),
    /// A question, by its id.
    Question(String),
    /// A hypothesis, by its id; answering it says whether its number holds.
    Hypothesis(&'static str),
    /// None of the hypotheses of a tree, by its id.
    Nothing(&'static str),
    /// Words that cannot be answered.
    Note,
}

/// One row of the diagnosis.
#[derive(Debug, Clone, PartialEq)]
pub struct Line {
    pub about: About,
    pub group: String,
    pub label: String,
    /// Points, or what was answered.
    pub state: String,
    /// The question to ask next.
    pub next: bool,
    /// A symptom that was seen, a hypothesis that something speaks for.
    pub marked: bool,
    /// The sum of what speaks for a hypothesis that is not ruled out.
    pub points: Option<i32>,
    pub detail: String,
}

impl Line {
    fn new(about: About, group: &str, label: &str, detail: String) -> Line {
        let (group, label) = (group.to_owned(), label.to_owned());
        Line { about, group, label, state: String::new(), next: false, marked: false, points: None, detail }
    }

    /// Whether a filter leaves it.
    pub fn fits(&self, filter: &str) -> bool {
        super::lists::matches(filter, &[&self.label, &self.state])
    }
}

/// The first action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct First {
    pub action: String,
    /// When it helps.
    pub remark: String,
}

/// The first steps where no cause fits.
const NO_CAUSE: &str = "1. Undo the last change: deployment, configuration, scaling.\n\
    2. Shed low-priority load until errors stop, then admit it in steps of 10%.\n\
    3. Keep the evidence: logs, traces and metrics from before the start.";

/// The heading of the general questions where no cause fits.
const CHECK_NEXT: &str = "Check next";

/// The state of a hypothesis whose number holds.
const CONFIRMED: &str = "confirmed";
/// Of one whose number does not hold.
const RULED_OUT: &str = "ruled out";
/// Of one whose signs were looked for and not seen.
const UNLIKELY: &str = "unlikely";

/// The order of trees by what is at stake: no writes at all, two histories, then slow or failing requests.
fn urgency(ranking: &Ranking) -> usize {
    const ORDER: [&str; 8] = ["5.6", "5.1", "5.5", "5.3", "5.8", "5.7", "5.2", "5.4"];
    ORDER.iter().position(|id| *id == ranking.tree.id).unwrap_or(ORDER.len())
}

/// Figures of the brief that stand beside one hypothesis.
const MOST_FIGURES: usize = 4;

impl Session {
    pub(super) fn open_diagnose(&mut self) {
        self.go(Screen::Diagnose);
        if self.screen == Screen::Diagnose {
            self.diagnose_settle();
        }
    }

    /// A brief that answers an incident opens with its questions; where the diagnosis is has to be said.
    pub(super) fn tell_of_incident(&mut self) {
        let begun = incident::incident(self.doc.brief())
            .is_some_and(|i| [i.symptoms.is_some(), i.evidence.is_some()].contains(&true));
        if begun && self.screen == Screen::Guide && self.status.text.is_empty() {
            self.status = Status::plain("This brief responds to an incident. Press D to open its diagnosis.");
        }
    }

    /// The first action, from the first symptom on.
    pub fn do_first(&self) -> Option<First> {
        let diagnosis = incident::of(self.doc.brief());
        let order = |r: &&Ranking| (r.confirmed().is_none(), r.none_fits(), urgency(r));
        let ranking = diagnosis.trees.iter().map(|t| &t.ranking).min_by_key(order)?;
        let tree = format!("{} {}", ranking.tree.id, ranking.tree.name);
        let (action, remark) = match ranking.confirmed() {
            _ if ranking.none_fits() => {
                let out = ranking.standings.iter().filter(|s| s.ruled_out()).count();
                let counts = [(ranking.standings.len() - out, UNLIKELY), (out, RULED_OUT)];
                let counts = counts.iter().filter(|(n, _)| *n > 0).map(|(n, word)| format!("{n} {word}"));
                (
                    NO_CAUSE.to_owned(),
                    format!("No cause of {} fits: {}.", ranking.tree.id, counts.collect::<Vec<_>>().join(", ")),
                )
            }
            Some(s) => {
                let cause = name(s.hypothesis);
                (sentence(s.hypothesis.first), format!("Reversible. Helps if the cause is {cause}."))
            }
            None => (ranking.tree.first.to_owned(), format!("Reversible, whatever the cause. {tree}.")),
        };
        Some(First { action, remark })
    }

    /// The rows that the filter leaves.
    pub fn diagnose_rows(&self) -> Vec<Line> {
        let mut rows = self.diagnose_lines();
        rows.retain(|l| l.fits(&self.diagnose.filter));
        rows
    }

    /// All rows: each open tree with its next question and its causes, then the symptoms and the general questions.
    pub fn diagnose_lines(&self) -> Vec<Line> {
        let brief = self.doc.brief();
        let answers = incident::answers(brief);
        let diagnosis = incident::of(brief);
        let mut out: Vec<Line> = Vec::new();
        for opened in &diagnosis.trees {
            self.tree_lines(opened, &answers, diagnosis.trees.len(), &mut out);
        }
        let seen = incident::incident(brief).and_then(|i| i.symptoms.clone()).unwrap_or_default();
        let heading = if seen.is_empty() { "Select what you see. Space selects several symptoms." } else { "Symptoms" };
        out.extend(Symptom::ALL.iter().map(|s| symptom_line(*s, seen.contains(s), heading)));
        out.extend(entry_lines(&answers, if diagnosis.none_fits() { CHECK_NEXT } else { "Check in any case" }));
        if diagnosis.none_fits() {
            // The result comes first, then the questions that open other trees.
            out.sort_by_key(|l| (!matches!(l.about, About::Nothing(_)), l.group != CHECK_NEXT));
        }
        out
    }

    fn tree_lines(&self, opened: &Opened, answers: &Answers, trees: usize, out: &mut Vec<Line>) {
        let ranking = &opened.ranking;
        let group = format!("{} {}", ranking.tree.id, ranking.tree.name);
        let line = |about, label: &str, detail: String| Line::new(about, &group, label, detail);
        let fits = !ranking.none_fits();
        // Measurements for causes without any sign are not asked for one after the other.
        if let Some(next) = opened.next.as_ref().filter(|_| fits) {
            let look = next.asked.look();
            let look = if look.is_empty() { String::new() } else { format!("Where to look: {look}\n\n") };
            let mut detail = format!("{look}Why this question: {}.", next.why.text());
            if let Asked::Number(_, h) = next.asked
                && let Some(s) = ranking.standings.iter().find(|s| s.hypothesis.id == h.id)
            {
                detail = format!("Yes confirms {}; no rules it out.\n\n{}", name(h), self.standing_detail(s));
            }
            out.push(Line { next: true, ..line(About::Question(next.asked.id()), &next.asked.text(), detail) });
        }
        if fits && !ranking.supported() {
            let text = "There is no strong evidence yet. Answer the next question. The cause may not be in this list.";
            out.push(line(About::Note, "No cause is likely yet", text.to_owned()));
        } else if fits && ranking.close() {
            let label =
                if ranking.tied() { "Two causes are equally likely" } else { "Two causes are almost equally likely" };
            out.push(line(About::Note, label, "Answer the question that separates them.".to_owned()));
        }
        let mut standings: Vec<&Standing> = ranking.standings.iter().collect();
        standings.sort_by_key(|s| s.contradicted);
        for s in standings {
            let h = s.hypothesis;
            let question = Asked::Number(ranking.tree, h).text();
            let mut detail =
                format!("{question} Yes confirms this cause; no rules it out.\n\n{}", self.standing_detail(s));
            if trees > 1 {
                detail.push_str("\n\nScores from different trees are not comparable.");
            }
            out.push(Line {
                state: verdict(s).map_or_else(|| s.points(), str::to_owned),
                marked: s.supported && !s.ruled_out(),
                points: verdict(s).is_none().then_some(s.score),
                ..line(About::Hypothesis(h.id), &name(h), detail)
            });
        }
        let record = format!("f adds an open question to the brief: \"{}\".", unknown(ranking, answers));
        let detail = if fits { format!("Do first:\n{NO_CAUSE}\n\n{record}") } else { record };
        out.push(Line { marked: !fits, ..line(About::Nothing(ranking.tree.id), "None of these causes fits", detail) });
        // What was answered stays in sight, so that it can be corrected.
        for asked in ranking.tree.questions.iter().map(|q| Asked::Question(ranking.tree, q)) {
            if let Some(answer) = answers.get(&asked) {
                let detail = format!("Answer: {}. Press y, n or u to change it.", answer.word());
                let row = line(About::Question(asked.id()), &asked.text(), detail);
                out.push(Line { state: answer.word().to_owned(), ..row });
            }
        }
    }

    fn standing_detail(&self, s: &Standing) -> String {
        let h = s.hypothesis;
        let mut out = format!(
            "{}\n\nScore: {} ({} before any answer). A score is an estimate, not a measurement.",
            h.meaning,
            s.points(),
            h.prior
        );
        let evidence = |e: &Evidence| format!("\n{:+} {} ({})", e.weight, e.asked.text(), e.answer.word());
        let (pro, con): (String, String) =
            (s.speaks_for().map(evidence).collect(), s.speaks_against().map(evidence).collect());
        for (heading, text) in [("For:", pro), ("Against:", con)] {
            if !text.is_empty() {
                out.push_str(&format!("\n\n{heading}{text}"));
            }
        }
        for (i, b) in confirm(h, &self.facts.figures).into_iter().take(MOST_FIGURES).enumerate() {
            let f = b.figure;
            out.push_str(if i == 0 { "\n\nCurrent design:" } else { "" });
            out.push_str(&format!("\n{} {} of {} = {}: {}", f.id, f.label, f.at, f.shown(), b.says.text()));
        }
        let open: Vec<String> = self
            .facts
            .report()
            .open
            .iter()
            .filter(|f| h.rules.contains(&f.rule.id))
            .map(crate::rules::Finding::key)
            .collect();
        if !open.is_empty() {
            out.push_str(&format!("\n\nOpen findings: {}", open.join(", ")));
        }
        out.push_str(&format!(
            "\n\nReversible first step: {}\n\nPermanent fix: {}\n\nFields in the brief: {}",
            h.first, h.lasting, h.brief
        ));
        out
    }

    fn diagnose_row(&self) -> Option<Line> {
        self.diagnose_rows().into_iter().nth(self.diagnose.cursor)
    }

    /// Whether an action would do something on the row under the cursor, for the footer.
    pub fn diagnose_works(&self, action: Action) -> bool {
        let about = self.diagnose_row().map(|r| r.about);
        match action {
            Action::Yes | Action::No | Action::Unsure => {
                matches!(about, Some(About::Question(_) | About::Hypothesis(_)))
            }
            Action::Toggle | Action::Accept => matches!(about, Some(About::Symptom(_))),
            Action::Apply => matches!(about, Some(About::Hypothesis(_) | About::Nothing(_))),
            Action::Why => matches!(about, Some(About::Question(_) | About::Hypothesis(_))),
            _ => true,
        }
    }

    pub(super) fn diagnose_on(&mut self, action: Action) -> Vec<Effect> {
        let Some(row) = self.diagnose_row() else { return Vec::new() };
        match (action, &row.about) {
            // What is ticked already is gone on from; only the key that ticks takes a tick away.
            (Action::Accept, About::Symptom(_)) if row.marked => {
                self.diagnose_settle();
                Vec::new()
            }
            (Action::Toggle | Action::Accept, About::Symptom(s)) => {
                let edits = incident::symptom(self.doc.brief(), *s);
                let effects = self.change_or_say("symptom", &edits);
                // Ticking goes on where it was: the rows above may have grown.
                let about = About::Symptom(*s);
                self.diagnose_to(|l| l.about == about);
                if action == Action::Accept {
                    self.diagnose_settle();
                }
                if !effects.is_empty() {
                    let state = if row.marked { "not observed" } else { "seen" };
                    self.status = Status::good(format!("{}: {state}. Press z to undo.", s.in_prose()));
                }
                effects
            }
            (Action::Yes, _) => self.diagnose_answer(&row, Answer::Yes),
            (Action::No, _) => self.diagnose_answer(&row, Answer::No),
            (Action::Unsure, _) => self.diagnose_answer(&row, Answer::Unknown),
            (Action::Accept, About::Question(_)) => {
                self.status = Status::plain("y yes, n no, u unknown");
                Vec::new()
            }
            (Action::Accept | Action::Apply, About::Hypothesis(id)) => {
                self.ask_write(id);
                Vec::new()
            }
            (Action::Accept | Action::Apply, About::Nothing(tree)) => {
                self.ask_unknown(tree);
                Vec::new()
            }
            (Action::Why, About::Question(id)) => self.diagnose_page(id, &row),
            (Action::Why, About::Hypothesis(id)) => self.diagnose_page(id, &row),
            _ => Vec::new(),
        }
    }

    /// The page of a question, or of a hypothesis as this incident stands with it.
    fn diagnose_page(&mut self, id: &str, row: &Line) -> Vec<Effect> {
        let body = match Asked::find(id) {
            Some((Asked::Entry(_) | Asked::Number(..), _)) => Some(as_markdown(&row.detail)),
            // The heading of the page names the id, which only the command line needs.
            _ => crate::diagnose::explain(id).and_then(|page| Some(page.split_once("\n\n")?.1.to_owned())),
        };
        let text = format!("# {}\n\n{}", row.label, body.unwrap_or_default());
        self.dialogs.push(Dialog::Pager(super::dialog::Pager { title: row.group.clone(), text }));
        Vec::new()
    }

    fn diagnose_answer(&mut self, row: &Line, answer: Answer) -> Vec<Effect> {
        let id = match &row.about {
            About::Question(id) => id.clone(),
            About::Hypothesis(id) => (*id).to_owned(),
            _ => return Vec::new(),
        };
        let Some((asked, _)) = Asked::find(&id) else { return Vec::new() };
        let mut changes = vec![incident::answered(self.doc.brief(), &asked, answer)];
        // An answer before any tree opens one; it needs no symptom.
        if let (Asked::Number(_, h), Answer::Yes) = (&asked, answer) {
            changes.push(Edit::set("brief.incident.cause", h.id));
        }
        let effects = self.change_or_say(&format!("answer {} to \"{}\"", answer.word(), asked.text()), &changes);
        self.diagnose.filter.clear();
        let tree = asked.tree().map(|t| t.id);
        let moved = self.diagnose_to(|l| l.next && tree.is_none_or(|t| l.group.starts_with(t)));
        if !moved {
            self.diagnose_settle();
        }
        if !effects.is_empty() {
            self.status = match (&asked, answer) {
                (Asked::Number(_, h), Answer::Yes) => {
                    Status::good(format!("{} is confirmed. Press f to add it to the brief.", name(h)))
                }
                (Asked::Number(_, h), Answer::No) => {
                    Status::good(format!("{} is ruled out. Press z to undo.", name(h)))
                }
                _ => Status::good(format!("Answered {}. Press z to undo.", answer.word())),
            };
        }
        effects
    }

    /// Asks before the failure, the risk and the change of a hypothesis are written.
    fn ask_write(&mut self, id: &str) {
        let Some((Asked::Number(_, hypothesis), _)) = Asked::find(id) else { return };
        let mut changes = edits(hypothesis, self.doc.brief());
        if changes.is_empty() {
            self.status = Status::plain(format!("The brief already contains the changes for {}", name(hypothesis)));
            return;
        }
        let new: Vec<&str> = changes
            .iter()
            .filter(|e| matches!(e, Edit::Set { value: crate::brief::Value::Table(_), .. }))
            .map(Edit::path)
            .collect();
        let text = format!(
            "{}. Adds {}. Complete the owner, rollback and exact targets yourself.",
            hypothesis.name,
            new.join(", ")
        );
        changes.push(Edit::set("brief.incident.cause", hypothesis.id));
        self.dialogs.push(Dialog::Confirm(Confirm {
            title: "Add to the brief?".into(),
            text,
            yes: Consequence::Edit { what: format!("changes for {}", name(hypothesis)), edits: changes },
        }));
    }

    /// Asks before an unknown cause is noted as an open question, with what was observed.
    fn ask_unknown(&mut self, tree: &str) {
        let diagnosis = incident::of(self.doc.brief());
        let Some(opened) = diagnosis.trees.iter().find(|t| t.ranking.tree.id == tree) else { return };
        let answers = incident::answers(self.doc.brief());
        let text = unknown(&opened.ranking, &answers);
        let mut row = toml::Table::new();
        row.insert("path".into(), "brief.incident.cause".into());
        row.insert("text".into(), text.clone().into());
        self.dialogs.push(Dialog::Confirm(Confirm {
            title: "Add an open question to the brief?".into(),
            text,
            yes: Consequence::Edit {
                what: "open question about the cause".into(),
                edits: vec![Edit::append("open_question", crate::brief::Value::Table(row))],
            },
        }));
    }

    /// Puts the cursor on the first row that fits; says whether there is one.
    fn diagnose_to(&mut self, fits: impl Fn(&Line) -> bool) -> bool {
        let at = self.diagnose_rows().iter().position(fits);
        if let Some(at) = at {
            self.diagnose.cursor = at;
        }
        at.is_some()
    }

    /// The cursor on what to ask next, else on the result, else on the symptoms.
    fn diagnose_settle(&mut self) {
        self.diagnose.filter.clear();
        let _ = self.diagnose_to(|l| l.next)
            || self.diagnose_to(|l| l.state == CONFIRMED)
            || self.diagnose_to(|l| l.marked && matches!(l.about, About::Nothing(_)))
            || self.diagnose_to(|l| matches!(l.about, About::Symptom(_)));
    }
}

/// "H2 Cold cache loop".
fn name(h: &Hypothesis) -> String {
    format!("{} {}", h.short(), h.name)
}

/// The state of a cause in the place of its points. Only a measurement confirms it or rules it out.
fn verdict(s: &Standing) -> Option<&'static str> {
    match s.number {
        Some(true) => Some(CONFIRMED),
        Some(false) => Some(RULED_OUT),
        None => s.contradicted.then_some(UNLIKELY),
    }
}

/// The open question about an unknown cause, with the state of the causes that were checked.
fn unknown(ranking: &Ranking, answers: &Answers) -> String {
    let seen = ranking.tree.questions.iter().filter(|q| answers.get(&Asked::Question(ranking.tree, q)).is_some());
    let seen = seen.count();
    let mut parts = vec![format!("{seen} {}", if seen == 1 { "observation" } else { "observations" })];
    for word in [RULED_OUT, UNLIKELY] {
        let causes = ranking.standings.iter().filter(|s| verdict(s) == Some(word));
        let names: Vec<&str> = causes.map(|s| s.hypothesis.name).collect();
        parts.extend((!names.is_empty()).then(|| format!("{word}: {}", names.join(", "))));
    }
    format!("Cause of the incident unknown ({})", parts.join("; "))
}

/// A step as a sentence.
fn sentence(step: &str) -> String {
    let mut chars = step.chars();
    chars.next().map(|c| c.to_uppercase().chain(chars).collect()).unwrap_or_default()
}

/// Lines that follow each other as items of a list, for a page of markdown.
fn as_markdown(detail: &str) -> String {
    let paragraph = |p: &str| match p.split_once('\n') {
        Some((first, rest)) => format!("{first}\n\n- {}", rest.replace('\n', "\n- ")),
        None => p.to_owned(),
    };
    detail.split("\n\n").map(paragraph).collect::<Vec<_>>().join("\n\n")
}

/// A symptom goes by a word of the trade; what is meant stands behind it.
fn plainly(symptom: Symptom) -> &'static str {
    match symptom {
        Symptom::TwoLeaders => "",
        Symptom::DivergedData => ": replicas differ",
        Symptom::HotShard => ": one shard at its limit, low average",
        Symptom::LoadStaysHigh => " after the cause is gone",
        Symptom::TailSpike => ": high p99, normal median",
        Symptom::QuorumLost => ": no writes can commit",
        Symptom::Herd => ": many simultaneous requests",
        Symptom::Backlog => ": work accumulates",
        Symptom::ResourceLimit => ": a resource is exhausted",
    }
}

fn symptom_line(symptom: Symptom, seen: bool, heading: &str) -> Line {
    let mut looks: Vec<&str> = Vec::new();
    let mut opens: Vec<String> = Vec::new();
    for tree in symptoms::trees_of(symptom) {
        looks.extend(tree.looks);
        opens.push(format!("{} {}", tree.id, tree.name));
    }
    let label = format!("{}{}", symptom.in_prose(), plainly(symptom));
    let detail = format!("Typical signs:\n- {}\n\nOpens {}.", looks.join("\n- "), opens.join(", "));
    let state = if seen { "seen" } else { "" }.to_owned();
    Line { state, marked: seen, ..Line::new(About::Symptom(symptom), heading, &label, detail) }
}

fn entry_lines(answers: &Answers, heading: &str) -> Vec<Line> {
    let line = |e: &'static Entry| {
        let tree = TREES.iter().find(|t| t.id == e.opens).map_or(e.opens, |t| t.name);
        let detail = format!("Answering yes opens {} {tree}.", e.opens);
        let state = answers.get(&Asked::Entry(e)).map_or("", Answer::word).to_owned();
        Line { state, ..Line::new(About::Question(e.id.to_owned()), heading, e.text, detail) }
    };
    crate::diagnose::ENTRIES.iter().map(line).collect()
}
