//! The palette: a fuzzy search over all commands, questions, findings, numbers, fields and pages.

use super::{Dialog, Pager};
use crate::app::session::action::Action;
use crate::app::session::msg::Effect;
use crate::app::session::{Screen, Session};
use crate::collect::CollectVec;
use crate::evaluation::reference::terms::{self, Term};
use crate::order::Order;

/// The effect of choosing a line.
#[derive(Debug, Clone, PartialEq)]
pub enum Target {
    Do(Action),
    QuitDiscarding,
    Question(String),
    Field(String),
    Number(String),
    Finding(String),
    Page(String),
    /// A setting of a product or a term of the field.
    Term(Term),
}

/// One line of the palette.
#[derive(Debug, Clone, PartialEq)]
pub struct Line {
    /// The kind of target, in one word.
    pub kind: &'static str,
    pub text: String,
    pub target: Target,
}

/// Commands by the name that is typed, with a sentence.
const COMMANDS: &[(&str, Action)] = &[
    ("write: save the file", Action::Save),
    ("export: write the Markdown document to docs/", Action::Export),
    ("changes: list the changes of this session and go to any of them", Action::History),
    ("undo the last change", Action::Undo),
    ("redo the last undone change", Action::Redo),
    ("guide", Action::Screen1),
    ("workbench: all fields of the brief", Action::Screen2),
    ("map: the overview of the system", Action::Screen0),
    ("simulate: whether the system recovers from a fault", Action::ScreenSimulate),
    ("flows: the steps of a request, their races and fixes", Action::ScreenFlows),
    ("numbers", Action::Screen3),
    ("findings", Action::Screen4),
    ("lab: try out values", Action::Screen5),
    ("document: preview the exported brief", Action::Screen6),
    ("reference: the manual and the required reading", Action::Screen7),
    ("charts: availability, staleness, retries, waits, shards, budget", Action::Charts),
    ("answers: list all answers", Action::Answers),
    ("review: decide on each finding and give a verdict", Action::OpenReview),
    ("diagnose: find the cause of an incident", Action::OpenDiagnose),
    ("promises and their evidence, coverage of claims", Action::OpenCoverage),
    ("verify: search for counterexamples to claims", Action::Verify),
    ("explore: vary fields to reach a goal", Action::Explore),
    ("search: find the smallest change that reaches a goal", Action::ExploreAll),
    ("lose: show the effect of losing a zone, a service or a leader", Action::Lose),
    ("new brief: start one in this folder, or open another one", Action::New),
    ("import: read configuration files of the system", Action::Import),
    ("editor: open the file in $EDITOR", Action::Editor),
    ("help: keys for this screen", Action::Help),
    ("quit: save and quit", Action::Quit),
];

/// The most lines listed.
const SHOWN: usize = 200;

/// Scores from here on mean that only scattered letters match.
const SCATTERED: usize = 1000;

/// Scores a match; lower is better, and `None` means that a letter is missing. Whole words beat scattered letters, and
/// early matches beat late ones.
pub fn score(query: &str, text: &str) -> Option<usize> {
    let (query, text) = (query.to_lowercase(), text.to_lowercase());
    if let Some(all) = query.split_whitespace().map(|word| text.find(word)).collect::<Option<Vec<usize>>>() {
        return Some(all.into_iter().sum::<usize>() + text.len() / 8);
    }
    let mut from = 0;
    let mut gaps = 0;
    for c in query.chars().filter(|c| !c.is_whitespace()) {
        let at = text[from..].find(c)?;
        gaps += at;
        from += at + c.len_utf8();
    }
    Some(SCATTERED + gaps * 4 + text.len() / 8)
}

impl Session {
    /// The lines that answer the query, best first.
    pub fn palette_lines(&self, query: &str) -> Vec<Line> {
        let query = query.trim();
        let mut scored: Vec<(usize, usize, Line)> = Vec::new();
        for line in &self.dialog_state.palette {
            let found = score(query, &line.text);
            let found = match line.target {
                // Scattered letters match almost any sentence, so terms need whole words and rank after the brief.
                Target::Term(term) if term.is_called(query) => Some(SCATTERED / 2),
                Target::Term(_) => found.filter(|score| *score < SCATTERED).map(|score| score + SCATTERED / 2),
                // Manuals are named after tasks, and `verify` means the command rather than its manual.
                Target::Page(ref path) if !path.contains('/') => found.map(|score| score + SCATTERED / 4),
                _ => found,
            };
            if let Some(score) = found {
                scored.push((score, scored.len(), line.clone()));
            }
        }
        scored.order_by_key(|(score, order, _)| if query.is_empty() { (0, *order) } else { (*score, *order) });
        scored.into_iter().map(|(_, _, line)| line).take(SHOWN).collect_vec()
    }

    pub(in crate::app::session) fn open_palette(&mut self) {
        self.list_rows();
        self.dialog_state.palette = self.all_lines();
        self.dialogs.push(Dialog::Palette { query: String::new(), cursor: 0 });
    }

    fn all_lines(&self) -> Vec<Line> {
        let mut out: Vec<Line> = COMMANDS
            .iter()
            .map(|(text, action)| Line { kind: "command", text: (*text).to_owned(), target: Target::Do(*action) })
            .collect_vec();
        out.push(Line {
            kind: "command",
            text: "quit!: quit and discard the changes of this session".into(),
            target: Target::QuitDiscarding,
        });
        for row in self.guide.rows() {
            out.push(Line {
                kind: "question",
                text: format!("{}: {}", row.header, row.question),
                target: Target::Question(row.key()),
            });
        }
        for f in self.facts.keys.open.iter().filter(|f| f.rule.id != crate::evaluation::rules::UNSTATED) {
            let key = f.text();
            out.push(Line { kind: "finding", text: format!("{key} {}", f.rule.title), target: Target::Finding(key) });
        }
        for f in &self.facts.figures {
            let text = format!("{} {} {} {}", f.id, f.label, f.at, f.shown());
            out.push(Line { kind: "number", text, target: Target::Number(f.key()) });
        }
        let stated = stated_paths(self.doc.brief());
        let unstated = unstated_paths(self.doc.brief(), &stated);
        for path in stated {
            out.push(Line { kind: "field", text: path.clone(), target: Target::Field(path) });
        }
        for path in unstated {
            out.push(Line { kind: "field", text: format!("{path} (not stated)"), target: Target::Field(path) });
        }
        for p in &self.pages {
            out.push(Line {
                kind: "page",
                text: format!("{} ({})", p.title(), p.shelf()),
                target: Target::Page(p.page.path.to_owned()),
            });
        }
        out.extend(terms::all().map(|term| {
            let names: Vec<&str> = term.names().collect_vec();
            let text = format!("{} ({}): {}", names.join(", "), term.product, term.meaning);
            Line { kind: "term", text, target: Target::Term(term) }
        }));
        out
    }

    pub(super) fn palette_go(&mut self, query: &str, cursor: usize) -> Vec<Effect> {
        let Some(line) = self.palette_lines(query).into_iter().nth(cursor) else { return Vec::new() };
        self.dialogs.pop();
        match line.target {
            Target::Do(action) => return self.act(action),
            Target::QuitDiscarding => return vec![Effect::Quit { discard: true }],
            Target::Question(key) => self.go_to_question(&key),
            Target::Field(path) => self.go_to_field(&path),
            Target::Number(key) => {
                self.numbers.filter.clear();
                self.go(Screen::Numbers);
                let at = self.numbers_shown().iter().position(|f| f.key() == key);
                self.numbers.cursor = at.unwrap_or(0);
            }
            Target::Finding(key) => self.show_finding(&key),
            Target::Page(name) => return self.open_page(&name),
            Target::Term(term) => {
                let title = term.names().next().unwrap_or_default().to_owned();
                self.dialogs.push(Dialog::Pager(Pager { title, text: term.to_string() }));
            }
        }
        Vec::new()
    }
}

/// Every path that has a value, two levels below an entity at most.
pub(in crate::app::session) fn stated_paths(brief: &crate::model::brief::Brief) -> Vec<String> {
    use crate::model::brief::record::{Record, record_value};
    let mut out = Vec::new();
    if let toml::Value::Table(root) = record_value(brief) {
        for field in crate::model::brief::Brief::fields() {
            if let Some(value) = root.get(field.name) {
                walk(value, field.name, 3, &mut out);
            }
        }
    }
    out
}

/// Above this many fields, the palette lists only the stated ones.
const MOST_UNSTATED: usize = 6_000;

/// The fields of existing entities that have no value.
fn unstated_paths(brief: &crate::model::brief::Brief, stated: &[String]) -> Vec<String> {
    use crate::model::brief::record::Record;
    use crate::model::brief::{Field, Ty};
    fn walk(brief: &crate::model::brief::Brief, fields: &'static [Field], base: &str, out: &mut Vec<String>) {
        for field in fields {
            if out.len() > MOST_UNSTATED {
                return;
            }
            let path = if base.is_empty() { field.name.to_owned() } else { format!("{base}.{}", field.name) };
            match (field.ty)() {
                Ty::Map(inner) => {
                    for id in crate::evaluation::questions::facts::ids(brief, &path) {
                        if path != "notes" {
                            walk(brief, inner, &format!("{path}.{id}"), out);
                        }
                    }
                }
                Ty::Record(inner) => walk(brief, inner, &path, out),
                _ if path == "schema" => {}
                _ => out.push(path),
            }
        }
    }
    let mut out = Vec::new();
    walk(brief, crate::model::brief::Brief::fields(), "", &mut out);
    if out.len() > MOST_UNSTATED {
        return Vec::new();
    }
    let stated: std::collections::HashSet<&str> = stated.iter().map(String::as_str).collect();
    out.retain(|path| !stated.contains(path.as_str()));
    out
}

fn walk(value: &toml::Value, path: &str, deep: usize, out: &mut Vec<String>) {
    match value {
        toml::Value::Table(table) if deep > 0 && path != "notes" => {
            for (key, value) in table {
                walk(value, &format!("{path}.{key}"), deep - 1, out);
            }
        }
        toml::Value::Array(_) if ["open_question", "skipped", "waiver", "review_note", "review"].contains(&path) => {}
        _ if path == "notes" || path == "schema" => {}
        _ => out.push(path.to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_words_come_before_scattered_letters_and_missing_letters_are_out() {
        let word = score("quorum", "D20 quorum overlap").unwrap();
        let letters = score("qov", "D20 quorum overlap").unwrap();
        assert!(word < letters);
        assert!(score("zzz", "D20 quorum overlap").is_none());
        assert!(score("", "anything").is_some());
        assert!(score("overlap quorum", "D20 quorum overlap").is_some(), "the order of words does not matter");
    }
}
