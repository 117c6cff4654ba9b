//! The Review screen: findings, checklist, comments and the verdict as one list. `crate::documents::review` decides readiness and
//! writes decisions.

mod input;

use super::Session;
use crate::collect::CollectVec;
use crate::documents::review::{self, Point, State, Ticked};
use crate::evaluation::assessment;
use crate::evaluation::assessment::rows::{Found, Severity};
use crate::evaluation::rules::{Finding, Grade, Listed};
use crate::model::brief::Decision;
use crate::order::Order;
use crate::text::agree;

/// The state of the Review screen.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Reviewing {
    pub cursor: usize,
    pub by: String,
    pub filter: String,
}

/// The subject of a row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum About {
    /// Required answers that are not stated.
    Missing,
    Finding(String),
    Item(&'static str),
    /// A comment, by the indices of its note and of the comment.
    Point(usize, usize),
    Verdict,
}

/// One row of the review.
#[derive(Debug, Clone, PartialEq)]
pub struct Line {
    pub about: About,
    pub group: &'static str,
    pub severity: Option<Severity>,
    pub label: String,
    /// The decision, in a word or two.
    pub state: String,
    /// It needs a decision.
    pub waits: bool,
    /// The text of the detail pane.
    pub detail: String,
    /// The finding, with its fix.
    pub found: Option<Found>,
}

impl Line {
    /// Whether it matches a filter.
    pub fn fits(&self, filter: &str) -> bool {
        super::lists::matches(filter, &[self.group, &self.label, &self.state, self.id()])
    }

    /// The id of its rule or of its item in the checklist; empty for other rows.
    pub(crate) fn id(&self) -> &str {
        match (&self.about, &self.found) {
            (About::Item(id), _) => id,
            (_, found) => found.as_ref().map_or("", |found| &found.rule),
        }
    }
}

/// The groups of findings, in their order.
const GROUPS: [&str; 5] = ["Errors and warnings", "Open points", "Advice", "Missing answers", "Waived"];

impl Session {
    /// All rows: findings, checklist items, comments of other reviewers, and the verdict.
    pub fn review_lines(&self) -> Vec<Line> {
        let review = review::review(self.doc.brief(), self.facts.report(), self.today);
        let mut out = Vec::new();
        let mut findings = Vec::new();
        if review.missing > 0 {
            let n = review.missing;
            findings.push(Line {
                about: About::Missing,
                group: GROUPS[3],
                severity: None,
                label: format!("{n} required {} missing", agree(n, "answer is", "answers are")),
                state: String::new(),
                waits: false,
                detail: "Until then the brief is a draft. Press Enter to give them.".into(),
                found: None,
            });
        }
        findings.extend(review.entries.iter().map(|e| finding_line(e.finding, e.state, e.decision.as_ref())));
        findings.order_by_key(|l| GROUPS.iter().position(|g| *g == l.group));
        out.extend(findings);
        out.extend(review.items.iter().map(item_line));
        out.extend(review.points.iter().map(point_line));
        out.push(verdict_line(&review));
        out
    }

    /// The rows that match the filter.
    pub fn review_rows(&self) -> Vec<Line> {
        let mut rows = self.review_lines();
        rows.retain(|l| l.fits(&self.review.filter));
        rows
    }

    fn review_row(&self) -> Option<Line> {
        self.review_rows().into_iter().nth(self.review.cursor)
    }
}

fn finding_line(finding: &Finding, state: State, decision: Option<&review::Decision>) -> Line {
    let waived = state == State::Waived;
    let found = assessment::found(finding, waived);
    let mut detail = found.text.clone();
    if let Some(d) = decision {
        let on = d.on.map_or_else(String::new, |on| format!(" on {on}"));
        let until = d.until.map_or_else(String::new, |u| format!(", until {u}"));
        detail.push_str(&format!("\n\n{} by {}{on}{until}: {}", state.word(), d.by, d.note));
    }
    Line {
        group: match finding.grade() {
            _ if waived => GROUPS[4],
            Grade::Error | Grade::Warning => GROUPS[0],
            Grade::Open => GROUPS[1],
            Grade::Advice => GROUPS[2],
            Grade::Missing => GROUPS[3],
        },
        severity: Some(found.severity).filter(|_| !finding.rule.reports_missing()),
        label: finding.text.lines().next().unwrap_or_default().to_owned(),
        state: if state == State::Undecided { String::new() } else { state.word().to_owned() },
        // Information needs no decision.
        waits: state.waits() && found.severity != Severity::Info,
        detail,
        about: About::Finding(found.key.clone()),
        found: Some(found),
    }
}

fn item_line(t: &Ticked) -> Line {
    let state = match t.answer {
        Some(Decision::Yes) => "holds",
        Some(Decision::No) => "does not hold",
        Some(Decision::Moot) => "does not apply",
        _ => "",
    };
    let mut detail = format!("{}\n\n{}\n\nSee {}.", t.item.text, t.item.why, t.item.about);
    if t.answer.is_some() {
        detail.push_str(&format!("\n\n{state} ({}): {}", t.decision.by, t.decision.note));
    }
    Line {
        about: About::Item(t.item.id),
        group: "Manual checks",
        severity: None,
        label: t.item.text.to_owned(),
        state: state.to_owned(),
        waits: t.answer.is_none(),
        detail,
        found: None,
    }
}

fn point_line(p: &Point<'_>) -> Line {
    let severity = p.point.severity.map_or("point", |s| s.word());
    let text = p.point.text.clone().unwrap_or_default();
    let mut detail = format!("{severity}, from {}: {text}", p.from);
    for (name, value) in [("At", &p.point.place), ("Impact", &p.point.impact), ("Fix", &p.point.fix)] {
        if let Some(value) = value {
            detail.push_str(&format!("\n\n{name}: {value}"));
        }
    }
    let state = match p.point.accepted {
        Some(true) => "accepted",
        Some(false) => "rejected",
        None => "",
    };
    Line {
        about: About::Point(p.at.0, p.at.1),
        group: "Comments from other reviewers",
        severity: None,
        label: format!("{severity}: {text}"),
        state: state.to_owned(),
        waits: p.point.accepted.is_none(),
        detail,
        found: None,
    }
}

fn verdict_line(review: &review::Review<'_>) -> Line {
    let mut detail = format!("The brief is {}.", review.readiness().word());
    for (heading, list) in [("Blocked by", review.obstacles()), ("Waiting", review.undecided())] {
        if !list.is_empty() {
            detail.push_str(&format!("\n\n{heading}:\n- {}", list.join("\n- ")));
        }
    }
    let given: Vec<String> = review.verdicts.iter().map(|(v, d)| format!("{} {}", d.by, v.word())).collect_vec();
    Line {
        about: About::Verdict,
        group: "Verdict",
        severity: None,
        label: if given.is_empty() { "Record the verdict".to_owned() } else { given.join(", ") },
        state: review.readiness().word().to_owned(),
        waits: given.is_empty(),
        detail,
        found: None,
    }
}
