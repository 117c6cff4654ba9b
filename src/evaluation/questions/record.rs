//! The shape of a guided question: what is asked, what each option writes, when it is asked. Plain `'static` data; the
//! records themselves are in `table/`, `flow` and `answer` apply them to a brief.
//!
//! Conditions are text in the notation of `condition`; paths and texts may hold placeholders such as `{dataset}`.

/// One guided question.
#[derive(Debug)]
pub struct Question {
    /// Stable public code, such as `Q23`.
    pub id: &'static str,
    /// Readable name, unique, `[a-z-]`.
    pub slug: &'static str,
    /// Chip of at most 12 ASCII characters.
    pub header: &'static str,
    /// Full sentence that ends in `?`.
    pub text: &'static str,
    /// Asked once, or once for each entity of a kind.
    pub scope: Scope,
    pub group: Group,
    /// Text of the empty field that the question begins with; without it, it begins with its options.
    pub prompt: Option<&'static str>,
    /// Several labels may be ticked.
    pub multi: bool,
    /// Labels that clear all others (multi only).
    pub exclusive: &'static [&'static str],
    /// Condition; false makes the question moot, unknown asks it.
    pub asked_when: &'static str,
    /// Condition; true when the file already holds an answer.
    pub settled: &'static str,
    /// Path of the entity it offers to create.
    pub creates: Option<&'static str>,
    /// Why it is asked, one sentence.
    pub why: &'static str,
    /// Numbers shown beside it (`D07`).
    pub shows: &'static [&'static str],
    /// Findings it can raise or clear (`CON-05`).
    pub rules: &'static [&'static str],
    /// The first entry whose condition is true applies; empty if the option sets recommend.
    pub recommend: &'static [Recommend],
    /// Further option sets: alternatives and follow-ups.
    pub sets: &'static [OptionSet],
    pub options: &'static [Choice],
    /// Path of the open question that "unsure" leaves; none = the first of `uses` that applies.
    pub open_at: Option<&'static str>,
    /// Defaults used while the answer is unsure; empty if there are none.
    pub uses: &'static [Write],
    pub cost_if_wrong: &'static str,
    pub other: Other,
}

impl Question {
    /// Whether its free text has several paragraphs.
    pub(crate) fn takes_markdown(&self) -> bool {
        self.other.parses == "markdown"
    }

    /// Whether a second answer builds on the first: it fixes the remaining findings, or replaces a design.
    pub(crate) fn only_adds(&self) -> bool {
        self.settled == "false"
            || self.offers_designs()
            || self.other.writes.iter().any(|path| path.starts_with("phase.")) && self.asked_when == ABOUT_A_CHANGE
    }

    /// The fields that few questions need; the records fill in the rest.
    pub const PLAIN: Self = Self {
        id: "",
        slug: "",
        header: "",
        text: "",
        scope: Scope::Brief,
        group: Group::Baseline,
        prompt: None,
        multi: false,
        exclusive: &[],
        asked_when: "true",
        settled: "",
        creates: None,
        why: "",
        shows: &[],
        rules: &[],
        recommend: &[],
        sets: &[],
        options: &[],
        open_at: None,
        uses: &[],
        cost_if_wrong: "",
        other: Other { parses: "", hint: "", writes: &[] },
    };
}

/// The kind of entity that a question is repeated for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Scope {
    Brief,
    Workload,
    Dataset,
    Operation,
    Call,
    Lock,
    Queue,
    Service,
    /// The first call to each external service that requests wait for.
    Provider,
    /// Each call to an external service that can be repeated.
    Effect,
    /// Each service that writes and publishes.
    Publisher,
    /// Each dataset that several services write.
    SharedDataset,
    /// Each cache in front of a store.
    Cache,
}

impl Scope {
    /// The table of its entities.
    pub(crate) const fn table(self) -> &'static str {
        match self {
            Self::Brief => "brief",
            Self::Workload => "workload",
            Self::Dataset | Self::Operation | Self::SharedDataset => "dataset",
            Self::Call | Self::Provider | Self::Effect => "call",
            Self::Lock => "lock",
            Self::Queue => "queue",
            Self::Service | Self::Publisher => "service",
            Self::Cache => "cache",
        }
    }
}

/// Chapter of the guide, in the order of the full path.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Group {
    Baseline,
    Consistency,
    Replication,
    Calls,
    Overload,
    Partitioning,
    Locks,
    Validation,
    Rollout,
    Changes,
}

impl Group {
    /// All groups, in the order of the full path.
    pub const ALL: [Self; 10] = [
        Self::Baseline,
        Self::Consistency,
        Self::Replication,
        Self::Calls,
        Self::Overload,
        Self::Partitioning,
        Self::Locks,
        Self::Validation,
        Self::Rollout,
        Self::Changes,
    ];

    /// The name on screen.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Baseline => "Baseline",
            Self::Consistency => "Consistency",
            Self::Replication => "Replication",
            Self::Calls => "Calls",
            Self::Overload => "Overload",
            Self::Partitioning => "Partitioning",
            Self::Locks => "Locks",
            Self::Validation => "Validation",
            Self::Rollout => "Rollout",
            Self::Changes => "Changes",
        }
    }
}

/// The labels recommended when the condition is true; one label unless the question is multi.
#[derive(Debug)]
pub struct Recommend {
    pub when: Option<&'static str>,
    pub labels: &'static [&'static str],
}

impl Recommend {
    pub const fn when(condition: &'static str, labels: &'static [&'static str]) -> Self {
        Self { when: Some(condition), labels }
    }

    pub const fn always(labels: &'static [&'static str]) -> Self {
        Self { when: None, labels }
    }
}

/// A named set of options. Without `after` it is an alternative main set; with it, a follow-up step.
#[derive(Debug)]
pub struct OptionSet {
    pub name: &'static str,
    /// Condition of an alternative; the last alternative has none.
    pub when: Option<&'static str>,
    /// Labels of the main set that open this follow-up; `*` is any.
    pub after: &'static [&'static str],
    /// Paths that leave the follow-up out.
    pub not_on: &'static [&'static str],
    /// Repeats the follow-up for each entity of that kind.
    pub scope: Option<Scope>,
    pub header: Option<&'static str>,
    pub text: Option<&'static str>,
    /// Condition; true when the file already answers the follow-up. Empty for alternatives: the question's decides.
    pub settled: &'static str,
    pub recommend: &'static [Recommend],
}

impl OptionSet {
    /// A set without conditions or texts; the records fill in the rest.
    pub const PLAIN: Self = Self {
        name: "",
        when: None,
        after: &[],
        not_on: &[],
        scope: None,
        header: None,
        text: None,
        settled: "",
        recommend: &[],
    };

    /// A follow-up is asked after the main set; an alternative instead of it.
    pub const fn follows(&self) -> bool {
        !self.after.is_empty()
    }
}

/// The set of options that are not listed, but accepted when their label is typed.
pub(crate) const UNLISTED: &str = "unlisted";

/// One option.
#[derive(Debug)]
#[must_use]
pub struct Choice {
    /// Sets it belongs to; empty = the question's own.
    pub sets: &'static [&'static str],
    pub label: &'static str,
    pub description: &'static str,
    pub writes: &'static [Write],
    /// Further values that its description names, written where nothing is stated. They are ignored when detecting the
    /// chosen option.
    pub with: &'static [&'static [Write]],
    /// Its description is read as if it was typed under Other.
    pub typed: bool,
    /// Row written to `[[skipped]]`.
    pub skip: Option<Skip>,
    /// Diagnose trees, or `open_question`.
    pub opens: &'static [&'static str],
    /// The action that it starts, `fix RULE` for the suggested fixes of a rule, `design N` for a design of the plan, or
    /// `changes` for the change list, or the name of a pattern of flows; such an option has no writes.
    pub action: Option<&'static str>,
    /// Goes to `[notes]` instead of preset or user.
    pub source: Option<&'static str>,
    pub confidence: Option<&'static str>,
}

impl Choice {
    /// An option that writes nothing.
    pub const fn new(label: &'static str, description: &'static str) -> Self {
        Self {
            sets: &[],
            label,
            description,
            writes: &[],
            with: &[],
            typed: false,
            skip: None,
            opens: &[],
            action: None,
            source: None,
            confidence: None,
        }
    }

    /// An option that is a shortcut for free text under Other.
    pub const fn typed(label: &'static str, text: &'static str) -> Self {
        Self { typed: true, ..Self::new(label, text) }
    }

    /// Offered in these sets only.
    pub const fn of(self, sets: &'static [&'static str]) -> Self {
        Self { sets, ..self }
    }

    pub const fn writes(self, writes: &'static [Write]) -> Self {
        Self { writes, ..self }
    }

    pub const fn with(self, with: &'static [&'static [Write]]) -> Self {
        Self { with, ..self }
    }

    pub const fn skips(self, path: &'static str, text: &'static str) -> Self {
        Self { skip: Some(Skip { path, text }), ..self }
    }

    pub const fn opens(self, opens: &'static [&'static str]) -> Self {
        Self { opens, ..self }
    }

    pub const fn starts(self, action: &'static str) -> Self {
        Self { action: Some(action), ..self }
    }
}

/// A `[[skipped]]` row an option writes: something that does not apply.
#[derive(Debug)]
pub struct Skip {
    pub path: &'static str,
    pub text: &'static str,
}

/// One write of an option, or one default used while the answer is unsure.
#[derive(Debug)]
pub struct Write {
    pub path: &'static str,
    pub act: Act,
    /// Condition on the brief as it was before the answer; unknown counts as false.
    pub when: Option<&'static str>,
    /// Condition on each entity that a `*` matches; unknown counts as true.
    pub pick: Option<&'static str>,
}

/// The operation of a write.
#[derive(Debug)]
pub enum Act {
    Set(Literal),
    /// Appends to a list.
    Add(Literal),
    /// Opens an entry of that kind, filled with the suggested value.
    Entry(EntryKind, Literal),
    /// An entry for a fact that only the user knows; the literal is an example and is never written.
    Fact(EntryKind, Literal),
}

/// A value as written in a table.
#[derive(Debug)]
pub enum Literal {
    Text(&'static str),
    Int(i64),
    Num(f64),
    Bool(bool),
    List(&'static [Literal]),
    Table(&'static [(&'static str, Literal)]),
}

pub use Literal::{Bool, Int, List, Num, Table, Text};

/// How a typed value is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EntryKind {
    Rate,
    Fraction,
    /// A share for a field that holds a plain number.
    Ratio,
    Duration,
    Count,
    Size,
    Text,
    Ids,
    Fields,
    RoundTrips,
    Distances,
}

/// How free text is read.
#[derive(Debug)]
pub struct Other {
    /// Name of the parser in `free_text`.
    pub parses: &'static str,
    pub hint: &'static str,
    /// Paths it may write.
    pub writes: &'static [&'static str],
}

/// A write that sets text.
pub const fn text(path: &'static str, value: &'static str) -> Write {
    set(path, Literal::Text(value))
}

/// A write that sets a value.
pub const fn set(path: &'static str, value: Literal) -> Write {
    Write { path, act: Act::Set(value), when: None, pick: None }
}

/// A write that appends to a list.
pub const fn add(path: &'static str, value: Literal) -> Write {
    Write { path, act: Act::Add(value), when: None, pick: None }
}

/// A write whose value the user types.
pub const fn entry(path: &'static str, kind: EntryKind, suggest: Literal) -> Write {
    Write { path, act: Act::Entry(kind, suggest), when: None, pick: None }
}

/// A write whose value only a person knows; `example` shows how it is typed.
pub const fn fact(path: &'static str, kind: EntryKind, example: Literal) -> Write {
    Write { path, act: Act::Fact(kind, example), when: None, pick: None }
}

impl Write {
    /// Whether the value is typed.
    pub const fn is_entry(&self) -> bool {
        matches!(self.act, Act::Entry(..) | Act::Fact(..))
    }

    /// Only when the condition holds.
    #[must_use]
    pub const fn when(self, condition: &'static str) -> Self {
        Self { when: Some(condition), ..self }
    }

    /// Only for entities that fit the condition.
    #[must_use]
    pub const fn pick(self, condition: &'static str) -> Self {
        Self { pick: Some(condition), ..self }
    }
}

pub(crate) const ABOUT_A_CHANGE: &str = r#"brief.trigger is "change""#;
