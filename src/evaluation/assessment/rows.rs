//! Numbers and findings as plain rows, which every shell prints in the same words.

use std::fmt::Write;

use crate::collect::CollectVec;
use crate::evaluation::numbers::{self, Figure};
use crate::evaluation::rules::{self, Finding, FindingSummary, Group, Listed, Touches};
use crate::model::brief::Edit;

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

/// Beyond seven nines, further digits describe the formula and not the system.
const NEGLIGIBLE: f64 = 1e-7;

/// The value of a figure without digits that mean nothing.
pub(super) fn rounded(figure: &Figure) -> String {
    match figure.amount {
        numbers::Amount::Availability { down, .. } if down > 0.0 && down < NEGLIGIBLE => "over 99.99999%".to_owned(),
        numbers::Amount::Share(share) if share > 0.0 && share < NEGLIGIBLE => "under 0.00001%".to_owned(),
        _ => figure.shown(),
    }
}

/// A figure as a row.
pub fn number(figure: &Figure) -> Number {
    let record = numbers::number(figure.id);
    Number {
        key: figure.key(),
        id: figure.id.to_owned(),
        place: figure.at.to_string(),
        name: figure.label.to_owned(),
        group: record.map(|n| n.group.to_owned()).unwrap_or_default(),
        value: rounded(figure),
        assumed: figure.assumed(),
        // A distance counts how far beyond the target a value is; slack is its opposite.
        slack: figure.distance().map(|d| -d),
    }
}

/// Leads the first advice of a finding that has no fix to apply.
pub(crate) const TO_DO: &str = "To do: ";

/// A finding as a row.
pub fn found(finding: &Finding, waived: bool) -> Found {
    let mut text = finding.text.clone();
    let rests = finding.rests_on();
    let rests = if rests.is_empty() { String::new() } else { format!("Based on defaults: {}.", rests.join(", ")) };
    // A conditional finding begins with its condition.
    if let Some(condition) = finding.holds_if().filter(|_| !finding.is_conditional()) {
        let _ = write!(text, "\nOnly if {condition}.");
    }
    let doable = finding.fixes.iter().find(|f| !f.edits.is_empty());
    for (i, advice) in finding.fixes.iter().filter(|f| f.edits.is_empty()).enumerate() {
        let lead = if i == 0 && doable.is_none() { TO_DO } else { "Or: " };
        let _ = write!(text, "\n{lead}{}.", advice.text.trim_end_matches('.'));
    }
    Found {
        key: finding.key(),
        rule: finding.rule.id.to_owned(),
        place: finding.at.first().map(ToString::to_string).unwrap_or_default(),
        severity: severity(finding.severity),
        group: finding.group(),
        title: finding.rule.title.to_owned(),
        text,
        rests,
        paths: finding.paths.iter().map(ToString::to_string).collect_vec(),
        fix: doable.map(|f| Fix { text: f.text.clone(), edits: f.edits.clone(), touches: f.touches }),
        waived,
        unwaivable: finding.waivable == rules::Waivable::Never,
        guessed: finding.only_assumed(),
    }
}

/// A finding as a row, without its text.
pub fn named(key: &FindingSummary, waived: bool) -> Found {
    Found {
        key: key.text(),
        rule: key.rule.id.to_owned(),
        place: key.at.first().map(ToString::to_string).unwrap_or_default(),
        severity: severity(key.severity),
        group: key.group(),
        title: key.rule.title.to_owned(),
        waived,
        unwaivable: key.waivable == rules::Waivable::Never,
        guessed: key.guessed,
        ..Found::default()
    }
}

fn severity(severity: rules::Severity) -> Severity {
    match severity {
        rules::Severity::Error => Severity::Error,
        rules::Severity::Warn => Severity::Warn,
        rules::Severity::Info => Severity::Info,
    }
}
