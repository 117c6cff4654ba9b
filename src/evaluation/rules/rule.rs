//! The definition of a rule: one record with its condition and message together. The long page of each is
//! `reference/rules/ID.md`.

use super::breaks::PromiseKind;
use super::in_files::InFiles;
use super::out::Out;
use super::topic::Topic;
use super::verdict::Concern;
use crate::model::system::System;

/// The severity of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Severity {
    /// Advice, or a note for the review.
    Info,
    /// A warning, an open point, or an optional answer that is missing.
    Warn,
    /// Proven harm, or a required answer that is missing.
    Error,
}

impl Severity {
    /// The word in output and on the command line.
    pub fn word(self) -> &'static str {
        match self {
            Self::Info => "info",
            Self::Warn => "warn",
            Self::Error => "error",
        }
    }
}

impl std::str::FromStr for Severity {
    type Err = String;
    fn from_str(s: &str) -> Result<Self, String> {
        match s {
            "info" => Ok(Self::Info),
            "warn" | "warning" => Ok(Self::Warn),
            "error" => Ok(Self::Error),
            _ => Err(format!("`{s}` is not a severity: error, warn or info")),
        }
    }
}

/// Whether a finding can be waived, and with what.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Waivable {
    /// Never: a contradiction cannot be waived.
    Never,
    /// With a justification, an approver and an expiry date.
    Justified,
    /// By acknowledging it.
    Acknowledged,
}

impl Waivable {
    /// In words.
    pub fn words(self) -> &'static str {
        match self {
            Self::Never => "never",
            Self::Justified => "yes, with justification, approver and expiry date",
            Self::Acknowledged => "yes, by acknowledging it",
        }
    }
}

/// The rule that reports each required answer that is missing.
pub const UNSTATED: &str = "MET-02";
/// The rule that repeats open findings which no change addresses; a list that shows them leaves it out.
pub const UNPLANNED: &str = "CHG-05";

/// One rule.
pub struct Rule {
    /// Stable code: `RTY-02`.
    pub id: &'static str,
    /// Readable name that names the bad thing: `retries-multiply`.
    pub slug: &'static str,
    /// The problem, in one line.
    pub title: &'static str,
    /// The harm of a proven finding, as the first words of a risk; empty where the title says it. `{part}` stands for its
    /// first entity, and `{caller}` and `{callee}` for the ends of its calls or the consumer of its queue.
    /// `{awaited}` is the callee, or the broker for a message.
    /// `{owner}` and `{resource}` are the service of a limit and the thing that it counts, and `{check}` is the text
    /// of a check.
    #[doc(hidden)]
    pub headline: &'static str,
    /// The question that settles an open point, with the same names, `{parts}` for the entities of all findings, and `{condition}`; may be empty.
    #[doc(hidden)]
    pub question: &'static str,
    /// The worst severity of its findings.
    pub severity: Severity,
    /// The harm that it reports.
    pub concern: Concern,
    /// Its subject, which decides its headline and its section in the document.
    pub topic: Topic,
    /// How a scan of configuration files treats it.
    #[doc(hidden)]
    pub in_files: Option<&'static InFiles>,
    /// The kinds of promise that its findings disprove for their entity.
    pub breaks: &'static [PromiseKind],
    /// Whether it can be waived.
    pub waivable: Waivable,
    /// Rules that report the same cause: a finding is merged into theirs on the same entity, if that is at least as
    /// bad.
    pub suppressed_by: &'static [&'static str],
    /// The numbers that it reads, including their inputs.
    pub reads: &'static [&'static str],
    /// Whether it reads the findings of earlier rules, and so must run after them.
    pub looks_back: bool,
    /// Whether its concern is the review.
    pub absence: bool,
    /// The long page.
    pub page: &'static str,
    /// Looks at the brief and adds findings.
    pub check: fn(&'static Rule, &System<'_>, &mut Out<'_>),
}

impl Rule {
    /// Whether it reports a gap in the documentation, rather than a problem of the design.
    pub fn reports_missing(&self) -> bool {
        self.concern == Concern::Review
    }

    /// The order among findings of one grade: by harm, and overload at every peak before overload after a failure.
    pub fn order(&self) -> (u8, bool) {
        let is_hot_shard = self.topic == Topic::Partitioning && self.breaks.contains(&super::PromiseKind::Load);
        (
            self.concern as u8 + 1,
            !matches!(self.topic, Topic::OverCapacity | Topic::Shortage | Topic::OwnLimit) && !is_hot_shard,
        )
    }

    /// How a scan treats it.
    pub(crate) fn in_files(&self) -> &'static InFiles {
        self.in_files.unwrap_or(&InFiles::DEFAULT)
    }

    /// Harm to users, from 1: data is lost or wrong; they wait or get errors; a failure goes unnoticed.
    pub fn harm(&self) -> u8 {
        match self.concern {
            Concern::Data => 1,
            Concern::Outage | Concern::Overload | Concern::Latency if self.severity > Severity::Info => 2,
            _ => 3,
        }
    }
}

impl std::fmt::Debug for Rule {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.id)
    }
}

impl PartialEq for Rule {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other) || self.id == other.id
    }
}

/// Declares the rule of a file as `RULE`, with its function `check`: `rule!("RTY-02" "retries-multiply" Error Justified
/// Overload, "title")`, with `suppressed_by ["ID"]`, `reads ["D04"]`, `topic Retries`, `scan IN_FILES`,
/// `breaks [NoLoss]`, `headline "..."`, `asks "..."` and
/// `; looks_back` behind it where they apply.
/// `check` takes the whole brief, or one entity: then it is called for each of that kind.
#[doc(hidden)]
#[macro_export]
macro_rules! rule {
    ($id:literal $slug:literal $severity:ident $waivable:ident $concern:ident, $title:literal $(, suppressed_by [$($by:literal),*])? $(, reads [$($number:literal),*])? $(, topic $topic:ident)? $(, scan $scan:ident)? $(, breaks [$($kind:ident),*])?
     $(, headline $headline:literal)? $(, asks $question:literal)? $(; $flag:ident)?) => {
        /// The rule of this file.
        pub static RULE: $crate::rules::Rule = $crate::rules::Rule {
            id: $id,
            slug: $slug,
            title: $title,
            headline: concat!($($headline)?),
            question: concat!($($question)?),
            severity: $crate::rules::Severity::$severity,
            concern: $crate::rules::Concern::$concern,
            topic: $crate::record!(@or $crate::rules::Topic::Changes $(, $crate::rules::Topic::$topic)?),
            in_files: $crate::record!(@or None $(, Some(&$scan))?),
            breaks: &[$($($crate::rules::PromiseKind::$kind),*)?],
            waivable: $crate::rules::Waivable::$waivable,
            suppressed_by: &[$($($by),*)?],
            reads: &[$($($number),*)?],
            looks_back: $crate::rule!(@looks_back $($flag)?),
            absence: matches!($crate::rules::Concern::$concern, $crate::rules::Concern::Review),
            page: include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/reference/rules/", $id, ".md")),
            check: |rule, w, out| $crate::system::resolved::Each::each(w, |x| check(rule, x, out)),
        };
    };
    (@looks_back looks_back) => { true };
    (@looks_back) => { false };
}
