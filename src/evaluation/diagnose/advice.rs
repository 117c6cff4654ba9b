//! The one result of a diagnosis: its first aid, its leading cause, one first action with its danger, and the next question.

use serde::Serialize;

use super::answers::{Answer, Asked};
use super::commands::{self, Command};
use super::first_aid::FirstAid;
use super::rank::{Ranking, Standing};
use super::shedding;
use super::situation::{COMMON, Situation, kind_of};
use super::stores::PRODUCT;
use super::suspects::Suspect;
use super::symptoms;
use super::table::precautions::{CHANGES, Precaution};
use super::table::prompts::{KIND, Prompt, TRIAGE};
use super::{Hypothesis, Opened, Tree};
use crate::collect::CollectVec;
use crate::model::brief::catalogue::{IncidentKind, Turn};
use crate::order::Order;
use crate::sources::traces::signs::{Fault, Sign};
use crate::text::capital;
use crate::text::number::whole_percent;

/// The hypothesis that a change has caused it.
const CHANGE: &str = "5.9.h1";
/// After so many answers without a sign, the result is that no known cause fits.
const PATIENCE: usize = 6;
const OTHER_SIGNS: usize = 4;
const NONE: &str = "None of the known causes is supported so far. Call a second engineer, and ask your provider.";
const NO_CAUSE: &str = "The cause is not known yet.";
const LIKELY: &str = "it is the sign of a likely cause";
/// The trees by harm: no writes at all, diverged data, then slow or failing requests.
const URGENCY: [&str; 9] = ["5.6", "5.1", "5.5", "5.9", "5.3", "5.8", "5.7", "5.2", "5.4"];

#[derive(Debug, Clone, Serialize)]
pub(crate) struct Advice {
    /// The result in one or two sentences.
    pub summary: String,
    /// The id of the leading hypothesis.
    pub cause: Option<&'static str>,
    pub evidence: Vec<String>,
    /// The causes that the answers speak against, while none is supported.
    pub unlikely: Vec<&'static str>,
    /// The likeliest of those that nothing has been said about, at the same point.
    pub unchecked: Vec<&'static str>,
    pub first: Option<Action>,
    /// The steps for the kind of incident. Unless a recent change is undone before them, `first` is the first of them.
    pub first_aid: Option<FirstAid>,
    /// The action against the leading cause, where first aid or the undoing of a change comes before it.
    pub for_the_cause: Option<Action>,
    pub next: Option<Inquiry>,
    /// While no cause leads: the signs of the next likeliest ones, for those who can see one at a glance.
    pub other_signs: Vec<Inquiry>,
}

#[derive(Debug, Clone, Serialize)]
#[expect(clippy::struct_field_names, reason = "the fields are keys of JSON")]
pub(crate) struct Action {
    pub action: String,
    pub danger: String,
    pub undo: Option<String>,
    pub commands: Vec<Command>,
    /// The prompt that would decide between its forms.
    #[serde(skip)]
    condition: Option<&'static Prompt>,
}

impl Action {
    pub(super) fn new(action: String, danger: String, commands: Vec<Command>) -> Self {
        Self { action, danger, undo: None, commands, condition: None }
    }
}

#[derive(Debug, Clone, Serialize)]
pub(crate) struct Inquiry {
    pub id: String,
    pub text: String,
    pub look: &'static str,
    pub why: &'static str,
    pub choices: Vec<Offered>,
    pub commands: Vec<Command>,
}

#[derive(Debug, Clone, Copy, Serialize)]
pub(crate) struct Offered {
    pub answer: &'static str,
    pub meaning: &'static str,
}

fn urgency(tree: &Tree) -> usize {
    URGENCY.iter().position(|id| *id == tree.id).unwrap_or(URGENCY.len())
}

fn is_about_data(tree: &Tree) -> bool {
    kind_of(tree.id).is_some_and(IncidentKind::endangers_data)
}

fn short_name(tree: &Tree) -> String {
    tree.slug.replace('-', " ")
}

fn lower(name: &str) -> String {
    name[..1].to_lowercase() + &name[1..]
}

impl Situation {
    pub fn advice(&self) -> Advice {
        let (lead, sign) = (self.lead(), self.traced.as_ref().and_then(|traced| traced.signs.first()));
        // A cause in the tree of a split brain needs its first aid, although no one has named the kind.
        let of_lead = lead.and_then(|(opened, _)| kind_of(opened.ranking.tree.id)).filter(|own| own.endangers_data());
        let kind = self.kind.filter(|own| own.endangers_data()).or(of_lead).or(self.kind);
        let is_at_stake = kind.is_some_and(IncidentKind::endangers_data);
        // A rollback does not stop two leaders from diverging, and restarts the voters that are left.
        let undo = self.undo_of_change().filter(|_| !is_at_stake);
        let own = self.own_action(lead, sign);
        let is_explained = lead.is_some() || sign.is_some() || own.is_some();
        let mut first_aid = kind.filter(|_| is_at_stake || !is_explained).map(|kind| self.first_aid(kind));
        let (first, for_the_cause) = match (&mut first_aid, undo) {
            (aid, Some(undo)) => {
                aid.iter_mut().filter_map(|aid| aid.steps.first_mut()).for_each(|step| step.step = Turn::Then);
                (Some(undo), own.filter(|_| lead.is_none_or(|(_, leader)| leader.hypothesis.id != CHANGE)))
            }
            (Some(aid), None) => {
                let is_replaced = lead.is_some_and(|(_, leader)| Precaution::find(leader.hypothesis.id).is_first_aid);
                (aid.action(), own.filter(|_| aid.is_general() || !is_replaced))
            }
            (None, None) => (own.or_else(|| self.general_action(lead, sign)), None),
        };
        let mut suspects = if lead.is_none() && !self.is_named { self.suspects() } else { Vec::new() };
        suspects
            .order_by_key(|one| self.class().is_some_and(|own| !one.hypothesis.id.starts_with(own.ranking.tree.id)));
        let condition = first.iter().chain(&for_the_cause).find_map(|action| action.condition);
        let next = match condition {
            Some(condition) => Some(self.prompt(condition, "it decides whether the action is safe")),
            None => {
                self.opening_question(first_aid.as_ref().and(kind), is_explained).or_else(|| self.next(lead, &suspects))
            }
        };
        let is_open = lead.is_none() && sign.is_none() && self.change().is_none() && self.class().is_none();
        let is_exhausted = is_open && (self.diagnosis.none_fits() || self.asked() >= PATIENCE);
        let standings = self.diagnosis.trees.iter().flat_map(|opened| &opened.ranking.standings);
        let asks_for_a_sign = first_aid.is_none() && next.as_ref().is_some_and(|next| Asked::find(&next.id).is_some());
        let others =
            suspects.iter().filter(|one| asks_for_a_sign && next.as_ref().is_some_and(|next| next.id != one.sign.id()));
        Advice {
            summary: self.headline(lead, self.summary(lead, sign, is_exhausted)),
            cause: lead.map(|(_, leader)| leader).or(self.change()).map(|leader| leader.hypothesis.id),
            evidence: self.evidence(lead),
            unlikely: standings.filter(|s| is_exhausted && s.contradicted).map(|s| s.hypothesis.name).collect_vec(),
            unchecked: suspects
                .iter()
                .filter(|_| is_exhausted)
                .take(OTHER_SIGNS)
                .map(|one| one.hypothesis.name)
                .collect_vec(),
            other_signs: others.take(OTHER_SIGNS).map(|one| self.question(one.sign, LIKELY)).collect_vec(),
            next,
            first,
            first_aid,
            for_the_cause,
        }
    }

    /// The kind, and then the product whose first aid is wanted.
    fn opening_question(&self, aided: Option<IncidentKind>, is_explained: bool) -> Option<Inquiry> {
        let Some(kind) = aided else {
            let is_due = !is_explained && !self.is_named && self.kind.is_none() && self.answers.choice(KIND).is_none();
            return Prompt::find(KIND).filter(|_| is_due).map(|prompt| self.prompt(prompt, "it chooses the first aid"));
        };
        let is_open = self.stores.len() != 1 && self.answers.choice(PRODUCT).is_none();
        is_open.then(|| self.product_question(kind)).flatten()
    }

    /// The summary behind the kind and the status of the members, unless it names the kind itself.
    fn headline(&self, lead: Option<(&Opened, &Standing)>, summary: String) -> String {
        let is_told =
            |kind: &IncidentKind| lead.is_some_and(|(opened, _)| kind_of(opened.ranking.tree.id) == Some(*kind));
        let is_compared = |kind: &IncidentKind| self.compared.as_ref().is_some_and(|own| own.kind == Some(*kind));
        let title =
            self.kind.filter(|kind| !is_told(kind) && !is_compared(kind)).map(|kind| format!("{}.", self.title(kind)));
        let status = self.compared.as_ref().map(|own| own.summary.clone());
        let summary = Some(summary).filter(|own| status.is_none() || own != NO_CAUSE);
        [title, status, summary].into_iter().flatten().collect_vec().join(" ")
    }

    fn asked(&self) -> usize {
        self.answers.all().count() + self.answers.choices().filter(|(prompt, _)| prompt.id != KIND).count()
    }

    /// The tree that an answer has settled on, until its causes are refuted.
    fn class(&self) -> Option<&Opened> {
        let ids: Vec<&str> =
            self.answers.choices().filter(|(_, own)| own.decides).map(|(_, own)| own.opens[0]).collect_vec();
        let all = self
            .diagnosis
            .trees
            .iter()
            .filter(|opened| ids.contains(&opened.ranking.tree.id) && !opened.ranking.none_fits());
        all.min_by_key(|opened| urgency(opened.ranking.tree))
    }

    /// A change that no measurement has cleared.
    fn change(&self) -> Option<&Standing> {
        let mut all = self.diagnosis.trees.iter().flat_map(|opened| &opened.ranking.standings);
        all.find(|s| s.hypothesis.id == CHANGE && s.supported && !s.ruled_out())
    }

    /// The supported cause with the most evidence. A change is only a suspect until its undoing has helped.
    fn lead(&self) -> Option<(&Opened, &Standing)> {
        let leader = |opened: &'_ Opened| {
            let is_mechanism =
                |s: &Standing| s.supported && !s.ruled_out() && (s.hypothesis.id != CHANGE || s.number.is_some());
            // The common causes do not compete for the same signs.
            let among = if opened.ranking.tree.id == COMMON { usize::MAX } else { 1 };
            opened.ranking.standings.iter().take(among).position(is_mechanism)
        };
        let all =
            self.diagnosis.trees.iter().filter_map(|opened| Some((opened, &opened.ranking.standings[leader(opened)?])));
        let is_other = |opened: &Opened| {
            self.class().is_some_and(|own| ![own.ranking.tree.id, COMMON].contains(&opened.ranking.tree.id))
        };
        // Queueing and retries are also the effects of a hot shard or a lost quorum.
        let all =
            all.filter(|(opened, s)| !is_other(opened) || is_about_data(opened.ranking.tree) || s.number.is_some());
        all.min_by_key(|(opened, s)| {
            (s.number.is_none(), is_other(opened), -s.from_answers(), urgency(opened.ranking.tree))
        })
    }

    /// The hypothesis that is about as likely as the leader.
    fn rival<'a>(ranking: &'a Ranking, leader: &Standing) -> Option<&'a Standing> {
        ranking.second().filter(|s| ranking.close() && ranking.tree.id != COMMON && s.index != leader.index)
    }

    fn summary(&self, lead: Option<(&Opened, &Standing)>, sign: Option<&Sign>, is_exhausted: bool) -> String {
        // A cause that only repeats the sign adds nothing.
        let is_new = |(_, leader): &(&Opened, &Standing)| {
            leader.number.is_some() || sign.and_then(Self::explained) != Some(leader.hypothesis.id)
        };
        let cause = lead.filter(is_new).map(|(opened, leader)| {
            let (name, tree) = (lower(leader.hypothesis.name), opened.ranking.tree);
            let of = if is_about_data(tree) { format!(" ({})", short_name(tree)) } else { String::new() };
            match Self::rival(&opened.ranking, leader) {
                _ if leader.number == Some(true) => format!("Confirmed: {name}{of}."),
                Some(rival) => format!("Close: {name}, or {}{of}.", lower(rival.hypothesis.name)),
                None => format!("Most likely: {name}{of}."),
            }
        });
        let found: Vec<String> =
            sign.map(|sign| format!("Found in the traces: {}.", sign.title)).into_iter().chain(cause).collect_vec();
        let is_changed = self.change().is_some_and(|change| change.number.is_none());
        match &self.traced {
            _ if !found.is_empty() => {
                let change = if is_changed { " It follows a change, which may be its cause." } else { "" };
                format!("{}{change}", found.join(" "))
            }
            _ if is_changed => "First suspect: the change that came before it.".to_owned(),
            _ if is_exhausted => NONE.to_owned(),
            Some(traced) if traced.are_too_few => "These are too few traces to name a cause.".to_owned(),
            Some(traced) if traced.are_partial => {
                "What was read of the traces shows no fault, but some of it is left out.".to_owned()
            }
            Some(_) => "The traces show no fault.".to_owned(),
            None => NO_CAUSE.to_owned(),
        }
    }

    /// The hypothesis that a sign amounts to.
    fn explained(sign: &Sign) -> Option<&'static str> {
        match sign.fault {
            Fault::RetryStorm => Some("5.3.h1"),
            Fault::FailingInstance | Fault::SlowInstance => Some("5.4.h3"),
            Fault::MoreCalls => Some("5.4.h4"),
            _ => None,
        }
    }

    fn evidence(&self, lead: Option<(&Opened, &Standing)>) -> Vec<String> {
        let mut all = Vec::new();
        for (i, sign) in self.traced.iter().flat_map(|traced| &traced.signs).enumerate() {
            match sign.evidence.first().filter(|_| i > 0) {
                Some(first) => all.push(format!("Also: {}. {first}", sign.title)),
                None => all.extend(sign.evidence.iter().cloned()),
            }
            all.extend(
                sign.is_new_version
                    .then(|| format!("{} runs a version that the baseline does not have.", sign.service)),
            );
        }
        all.extend(self.load.sentence());
        if self.load.attempts.is_none()
            && self.load.answers(false).contains(&("5.3.q2", true))
            && self.answers.choice("changed") != Some("traffic")
        {
            all.push("The rise counts as retries. If users really send more, answer changed=traffic.".to_owned());
        }
        all.extend(lead.filter(|_| all.is_empty()).map(|(_, leader)| leader.hypothesis.meaning.to_owned()));
        all
    }

    fn action(&self, hypothesis: &Hypothesis) -> Action {
        let care = Precaution::find(hypothesis.id);
        let chosen = self.answers.choice(care.condition);
        let case = care.cases.iter().find(|(word, _)| Some(*word) == chosen).map(|(_, action)| *action);
        let is_other = case.is_some() && chosen != care.cases.first().map(|(word, _)| *word);
        let commands =
            if is_other { Vec::new() } else { commands::find(&format!("{}.first", hypothesis.id), &self.products) };
        let unless = care.unless.filter(|(prompt, _)| !is_other && self.answers.choice(prompt) != Some("no"));
        let open = unless.iter().map(|(prompt, _)| *prompt).chain([care.condition]);
        let action = case.unwrap_or(hypothesis.first);
        Action {
            action: unless.map_or_else(|| capital(action), |(_, condition)| format!("{condition}: {action}")),
            commands,
            condition: open.filter(|prompt| self.answers.choice(prompt).is_none()).find_map(Prompt::find),
            undo: Some(capital(care.undo)).filter(|_| !is_other),
            danger: capital(care.danger),
        }
    }

    /// An action whose only harm is the work that it holds back.
    fn general(id: &str, action: String) -> Action {
        Action::new(action, capital(Precaution::find(id).danger), Vec::new())
    }

    fn undo_of_change(&self) -> Option<Action> {
        let change = self.change()?;
        let other = CHANGES.iter().find(|(word, _)| self.answers.choice("changed") == Some(word));
        let undone = |(word, action): &(&str, &str)| Action {
            undo: Some(capital(Precaution::find(word).undo)),
            ..Self::general(word, capital(action))
        };
        let first = other.map_or_else(|| self.action(change.hypothesis), undone);
        let condition = || format!("If the trouble began within an hour of that change: {}", lower(&first.action));
        Some(if self.is_change_guessed { Action { action: condition(), ..first } } else { first })
    }

    /// The action against an overload or a cause.
    fn own_action(&self, lead: Option<(&Opened, &Standing)>, sign: Option<&Sign>) -> Option<Action> {
        let clear = lead.filter(|(opened, leader)| Self::rival(&opened.ranking, leader).is_none());
        let is_overload = self.likely_tree(lead).is_some_and(|tree| tree.id == shedding::TREE)
            || lead.is_none() && self.load.completes.is_some();
        if let Some(shedding) = self.shedding.as_ref().filter(|_| is_overload) {
            let undo = Some("Admit more in steps of 10%.".to_owned());
            return Some(Action { undo, ..Self::general(shedding::TREE, shedding.sentence()) });
        }
        let action = clear.map(|(_, leader)| self.action(leader.hypothesis));
        let is_told = |sign: &&Sign| lead.is_none_or(|(_, leader)| Self::explained(sign) == Some(leader.hypothesis.id));
        match (sign.filter(is_told), action) {
            (Some(sign), Some(action)) if sign.fault == Fault::RetryStorm => Some(Action {
                action: format!("Disable the retries of {} on the way to {}.", sign.part, sign.service),
                ..action
            }),
            (Some(sign), Some(action)) if !sign.part.is_empty() => {
                Some(Action { action: action.action.replace("the host", &sign.part), ..action })
            }
            (_, Some(action)) => Some(action),
            (Some(Sign { overload: Some(overload), service, .. }), None) => {
                let share = whole_percent(1.0 - 0.9 / overload);
                let action = format!(
                    "Shed {share} of the work that reaches {service}, the lowest priority first, so that its queue drains."
                );
                Some(Action {
                    undo: Some("Admit more in steps of 10%.".to_owned()),
                    ..Self::general(shedding::TREE, action)
                })
            }
            (_, None) => None,
        }
    }

    /// The action of a tree, while none of its causes is clear.
    fn general_action(&self, lead: Option<(&Opened, &Standing)>, sign: Option<&Sign>) -> Option<Action> {
        let tree = match sign.filter(|_| lead.is_none()) {
            Some(sign) => symptoms::tree(if sign.fault == Fault::HotInstance { "5.2" } else { COMMON }),
            None => self.likely_tree(lead),
        };
        tree.map(|tree| Self::general(tree.id, tree.first.to_owned()))
    }

    /// The tree of the leading cause, else one that was named, else that of the common causes.
    fn likely_tree(&self, lead: Option<(&Opened, &Standing)>) -> Option<&'static Tree> {
        let known = lead.map(|(opened, _)| opened).or(self.class()).map(|opened| opened.ranking.tree);
        let open = self.diagnosis.trees.iter().filter(|opened| self.is_named && !opened.ranking.none_fits());
        let named = open.map(|opened| opened.ranking.tree).min_by_key(|tree| urgency(tree));
        known.or(named).or_else(|| symptoms::tree(COMMON).filter(|_| !self.diagnosis.trees.is_empty()))
    }

    fn next(&self, lead: Option<(&Opened, &Standing)>, suspects: &[Suspect]) -> Option<Inquiry> {
        let is_due = |id: &&str| match *id {
            // Where data is at stake, no change is undone first.
            "changed" if self.kind.is_some_and(IncidentKind::endangers_data) => false,
            "changed" => lead.is_none_or(|(_, leader)| leader.number.is_none()) && self.change().is_none(),
            _ if self.class().is_some() => false,
            "load" => lead.is_none() && self.answers.choice("where") == Some("host"),
            // Only an overload can outlast its trigger.
            "trigger-gone" => {
                lead.is_none() && suspects.first().is_some_and(|one| one.hypothesis.id.starts_with(shedding::TREE))
            }
            _ => lead.is_none(),
        };
        let needs_triage = !self.is_named || self.diagnosis.none_fits();
        let triage = TRIAGE.into_iter().filter(|id| needs_triage && self.answers.choice(id).is_none()).find(is_due);
        if let Some(prompt) = triage.and_then(Prompt::find) {
            return Some(self.prompt(prompt, "it chooses where to look"));
        }
        let common = lead.filter(|(opened, _)| opened.ranking.tree.id == COMMON).map(|(_, leader)| leader);
        let to_confirm = common
            .into_iter()
            .chain(self.change())
            .filter_map(|s| Asked::find(s.hypothesis.id))
            .map(|(asked, _)| asked);
        let open = to_confirm.into_iter().find(|asked| self.answers.get(asked).is_none());
        let confirms = open.map(|asked| self.question(asked, super::Why::Confirms.text()));
        let named = self.diagnosis.trees.iter().filter(|opened| self.is_named && !opened.ranking.none_fits());
        match lead.map(|(opened, _)| opened).or_else(|| named.min_by_key(|opened| urgency(opened.ranking.tree))) {
            _ if common.is_some() => confirms,
            Some(opened) => opened.next.as_ref().map(|next| self.question(next.asked, next.why.text())).or(confirms),
            None => confirms.filter(|_| self.class().is_none()).or_else(|| {
                let entry = self.diagnosis.entries.first().map(|entry| (Asked::Entry(entry), "it opens another tree"));
                suspects.first().map(|one| (one.sign, LIKELY)).or(entry).map(|(asked, why)| self.question(asked, why))
            }),
        }
    }

    pub fn prompt(&self, prompt: &'static Prompt, why: &'static str) -> Inquiry {
        let choices =
            prompt.offered().map(|choice| Offered { answer: choice.word, meaning: choice.label }).collect_vec();
        let commands = commands::find(prompt.id, &self.products);
        Inquiry { id: prompt.id.to_owned(), text: prompt.text.to_owned(), look: prompt.look, why, choices, commands }
    }

    pub fn question(&self, asked: Asked, why: &'static str) -> Inquiry {
        let choices = [(Answer::Yes, "Yes"), (Answer::No, "No"), (Answer::Unknown, "Not known")];
        let choices = choices.map(|(answer, meaning)| Offered { answer: answer.word(), meaning }).to_vec();
        let commands = commands::find(&asked.id(), &self.products);
        Inquiry { id: asked.id(), text: asked.text(), look: asked.look(), why, choices, commands }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::diagnose::TREES;
    use crate::evaluation::diagnose::table::precautions::PRECAUTIONS;
    use crate::evaluation::diagnose::table::prompts::PROMPTS;

    #[test]
    fn each_action_has_its_danger_on_its_page_and_one_form_for_each_answer() {
        macro_rules! pages {
            ($($id:literal)*) => { [$(include_str!(concat!("../../../reference/trees/", $id, ".md"))),*] };
        }
        let pages: [&str; TREES.len()] = pages!("5.1" "5.2" "5.3" "5.4" "5.5" "5.6" "5.7" "5.8" "5.9");
        for (tree, page) in TREES.into_iter().zip(pages) {
            let page = page.split_whitespace().collect::<Vec<_>>().join(" ");
            assert_eq!(Precaution::find(tree.id).of, tree.id);
            for h in tree.hypotheses {
                let care = Precaution::find(h.id);
                assert!(
                    page.contains(&format!("- First: {} - Danger: {} - To undo: {}", h.first, care.danger, care.undo)),
                    "{}",
                    h.id
                );
            }
        }
        for care in PRECAUTIONS.iter().filter(|care| !care.condition.is_empty()) {
            let words = Prompt::find(care.condition).unwrap().choices.iter().map(|choice| choice.word);
            assert!(
                words.len() == care.cases.len()
                    && words.clone().all(|word| care.cases.iter().any(|case| case.0 == word)),
                "{}",
                care.of
            );
        }
    }

    #[test]
    fn commands_and_choices_name_questions_that_exist() {
        let of_commands = commands::all().flat_map(|(ids, _)| ids.split(' ')).map(|id| id.trim_end_matches(".first"));
        let of_choices =
            PROMPTS.iter().flat_map(|prompt| prompt.choices).flat_map(|choice| choice.implies).map(|(id, _)| *id);
        for id in of_commands.chain(of_choices) {
            assert!(Asked::find(id).is_some() || Prompt::find(id).is_some(), "{id}");
        }
    }
}
