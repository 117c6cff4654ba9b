//! Questions, numbers, findings, fields and differences as plain data for a shell to draw.

use crate::brief::Edit;

pub use crate::rules::{Group, Touches};

/// A question in the list of a path.
#[derive(Debug, Clone, PartialEq)]
pub struct Stop {
    pub key: String,
    pub id: &'static str,
    pub group: &'static str,
    pub header: &'static str,
    /// The entity it is about, or `brief`.
    pub about: String,
    pub state: State,
    pub follow_up: bool,
}

/// A question for this brief, with its placeholders filled and its present answer.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Step {
    /// The same question for the same entity has the same key, across changes of the brief.
    pub key: String,
    /// The public code (`Q13`).
    pub id: String,
    pub group: String,
    /// The chip, at most 12 characters.
    pub header: String,
    pub text: String,
    pub why: String,
    pub multi: bool,
    /// A further step of the question before it, not counted.
    pub follow_up: bool,
    /// Text of the empty field that the question begins with; the options are examples.
    pub line: Option<&'static str>,
    /// How to give each of several entities its own value.
    pub example: Option<String>,
    pub options: Vec<Opt>,
    /// How a free answer is read.
    pub hint: String,
    pub state: State,
    /// Numbers that belong beside it.
    pub shows: Vec<String>,
    /// The current answer as text; empty if the question is open.
    pub answer: String,
    /// The current answer as typed under Other; empty if an option matches or the question is open.
    pub words: String,
    /// The cost of a wrong default.
    pub cost: String,
}

/// One option of a question.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Opt {
    pub label: String,
    pub description: String,
    pub recommended: bool,
    /// Part of the present answer.
    pub chosen: bool,
    /// Clears all others where several can be ticked.
    pub exclusive: bool,
    /// The values that it needs, with suggestions.
    pub entries: Vec<Wanted>,
}

/// A value that an option asks for.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Wanted {
    pub path: String,
    pub hint: String,
    pub suggested: String,
    /// The suggestion is an example, not a value from the brief.
    pub example: bool,
}

/// The state of a question or field.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum State {
    Stated,
    Unsure,
    Skipped,
    #[default]
    Open,
}

impl State {
    pub fn word(self) -> &'static str {
        match self {
            State::Stated => "stated",
            State::Unsure => "unsure",
            State::Skipped => "skipped",
            State::Open => "not stated",
        }
    }
}

/// An answer from the user.
#[derive(Debug, Clone, PartialEq)]
pub enum Reply {
    /// Labels of options, with the values that they asked for (path, text).
    Labels {
        labels: Vec<String>,
        entries: Vec<(String, String)>,
        preset: bool,
    },
    /// Free text.
    Other(String),
    Unsure,
    /// Not applicable, or later, with the reason in words.
    Skip {
        later: bool,
        text: String,
    },
}

/// A derived number.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Number {
    /// Number, part and place: `D20/service.orders#worst`.
    pub key: String,
    pub id: String,
    /// The path of its entity; empty for the whole brief.
    pub place: String,
    pub name: String,
    pub group: String,
    /// The value with its unit, marked `~` if it is based on defaults.
    pub value: String,
    pub assumed: bool,
    /// How far it is from its target, below 0 when it misses it; nothing where there is no target.
    pub slack: Option<f64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum Severity {
    Error,
    Warn,
    #[default]
    Info,
}

impl Severity {
    pub fn word(self) -> &'static str {
        match self {
            Severity::Error => "error",
            Severity::Warn => "warning",
            Severity::Info => "info",
        }
    }
}

/// A finding as shown on screen.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Found {
    /// Rule and place: `CON-05/dataset.orders`.
    pub key: String,
    pub rule: String,
    pub place: String,
    pub severity: Severity,
    pub group: Group,
    pub title: String,
    /// The two answers and the arithmetic.
    pub text: String,
    /// A sentence that names the defaults among its inputs; empty if there are none.
    pub rests: String,
    /// Fields it is about, the first to jump to.
    pub paths: Vec<String>,
    /// The suggested fix.
    pub fix: Option<Fix>,
    pub waived: bool,
    /// It cannot be waived.
    pub unwaivable: bool,
    /// All its inputs are defaults.
    pub guessed: bool,
}

#[derive(Debug, Clone, Default, PartialEq)]
pub struct Fix {
    pub text: String,
    pub edits: Vec<Edit>,
    pub touches: Touches,
}

/// A number that differs between two briefs.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Delta {
    pub key: String,
    pub id: String,
    pub place: String,
    pub name: String,
    /// Empty where the number does not exist on that side.
    pub before: String,
    pub after: String,
    /// `None` for a number that has no better direction.
    pub improved: Option<bool>,
    /// Its target afterwards; empty where it has none.
    pub target: String,
    /// It misses that target afterwards.
    pub missed: bool,
    /// How far beyond its target it was before, as a share of the target.
    pub beyond: f64,
    /// The change that would bring it below its target.
    pub needs: Option<&'static str>,
}

impl Delta {
    /// "mail: worst-case load".
    pub fn label(&self) -> String {
        match about(&self.place) {
            of if of.is_empty() => self.name.clone(),
            of => format!("{of}: {}", self.name),
        }
    }

    /// "mail: worst-case load 97200/s to 5400/s; target 2000/s missed".
    pub fn words(&self) -> String {
        let verdict = match (self.missed, self.improved) {
            (true, _) => format!("; target {} missed", self.target),
            (_, Some(false)) => "; worse".to_owned(),
            _ => String::new(),
        };
        format!("{} {} to {}{verdict}", self.label(), self.before, self.after)
    }
}

/// The path of an entity without its kind: `orders`, `orders.place`.
pub fn about(place: &str) -> String {
    place.split('.').skip(1).filter(|s| *s != "operation" && *s != "zone").collect::<Vec<_>>().join(".")
}

/// The effect of a change on numbers, findings and fields.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Difference {
    pub numbers: Vec<Delta>,
    pub appear: Vec<Found>,
    pub go: Vec<Found>,
    /// Required answers that it states.
    pub settled: usize,
    /// Required answers that come up because of it.
    pub asked: usize,
    /// The written fields with their new values, empty where removed. Not listed for a large brief.
    pub writes: Vec<(String, String)>,
    /// The services and their calls as a tree, where it changes them.
    pub tree: Vec<String>,
    /// The changed brief, for a map beside that tree.
    pub mapped: Option<std::sync::Arc<crate::brief::Brief>>,
}

impl Difference {
    /// The numbers that exist before and after, bad news first: those that miss their targets, then those that get
    /// worse. Among them, the worst problem before the change comes first, and each entity once before any comes again.
    pub fn ranked(&self) -> Vec<&Delta> {
        let mut moved: Vec<_> = self.numbers.iter().filter(|n| !n.before.is_empty() && !n.after.is_empty()).collect();
        let class = |n: &Delta| (!n.missed, n.improved != Some(false), n.target.is_empty());
        moved.sort_by(|a, b| class(a).cmp(&class(b)).then(b.beyond.total_cmp(&a.beyond)));
        let mut met = foldhash::HashSet::default();
        let mut moved: Vec<_> = moved.into_iter().map(|n| (!met.insert(&n.place), n)).collect();
        moved.sort_by_key(|(again, _)| *again);
        moved.into_iter().map(|(_, n)| n).collect()
    }

    /// The further change needed where a number still misses its target.
    pub fn still_needed(&self) -> Option<String> {
        let ranked = self.ranked();
        let needs = ranked.iter().find_map(|n| n.needs)?;
        let of: Vec<String> = ranked.iter().filter(|n| n.needs == Some(needs)).map(|n| about(&n.place)).collect();
        Some(format!("Still needed: {needs} for {}.", crate::decision::prose::names(&of, 3).replace('`', "")))
    }

    /// The first new finding of each rule that has more findings than before. A rule that lists only its worst cases
    /// shows the next one when one is fixed, and that is not caused by the fix.
    pub fn caused(&self) -> Vec<&Found> {
        let count = |rows: &[Found], rule: &str| rows.iter().filter(|f| f.rule == rule).count();
        let rules = self.appear.chunk_by(|a, b| a.rule == b.rule).map(|of| &of[0]);
        rules.filter(|f| count(&self.appear, &f.rule) > count(&self.go, &f.rule)).collect()
    }

    /// The written fields, those of one entity together: `slo.main-latency` and `objective = 99%, threshold = 300ms`.
    pub fn written(&self) -> Vec<(String, String)> {
        let mut out: Vec<(String, String)> = Vec::new();
        for (path, value) in &self.writes {
            let entity =
                crate::questions::facts::entity_of(path).unwrap_or_else(|| path.split('.').next().unwrap_or(path));
            let field = path[entity.len()..].trim_start_matches('.');
            let text = match (field, value.as_str()) {
                ("", "") => "removed".to_owned(),
                ("", _) => "added".to_owned(),
                (field, "") => format!("{field} removed"),
                (field, value) => format!("{field} = {value}"),
            };
            match out.iter_mut().find(|(of, _)| of == entity) {
                Some((_, texts)) => {
                    texts.push_str(", ");
                    texts.push_str(&text);
                }
                None => out.push((entity.to_owned(), text)),
            }
        }
        out
    }

    pub fn is_empty(&self) -> bool {
        self.numbers.is_empty() && self.appear.is_empty() && self.go.is_empty() && self.settled + self.asked == 0
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RowKind {
    /// A section that holds entities (`dataset`) or fields (`brief`).
    Section {
        entities: bool,
    },
    Entity,
    /// A table of fields inside a record.
    Group,
    /// A list of tables.
    List,
    /// One table of a list.
    Item,
    Field,
}

/// One row of the outline.
#[derive(Debug, Clone, PartialEq)]
pub struct Row {
    pub path: String,
    pub depth: usize,
    pub label: String,
    pub kind: RowKind,
    /// The value as it is written, or how many there are.
    pub value: String,
    pub state: State,
    /// The field is a required answer.
    pub needed: bool,
    /// The default, as text.
    pub assumed: String,
    pub open: bool,
}
