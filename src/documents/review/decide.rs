//! Turns review decisions into edits: fixes, waivers, disputes, deferrals, checklist answers, verdicts and decisions on
//! comments. An invalid decision produces no edits.

use toml::Table;

use crate::collect::CollectVec;
use crate::evaluation::rules::{Fix, MAX_WAIVER_DAYS, MIN_JUSTIFICATION};
use crate::model::brief::{Brief, Date, Edit, ReviewNoteVerdict, Value};
use crate::text::clip::head;

/// The person who decides, and the date.
#[derive(Debug, Clone, Copy)]
pub struct Reviewer<'a> {
    /// The name to record in the file.
    pub by: &'a str,
    /// Today, where it is known.
    pub today: Option<Date>,
}

/// A decision of a reviewer.
#[derive(Debug, Clone)]
pub enum Choice<'a> {
    /// Applies a suggested fix and records it.
    Fix { finding: &'a str, fix: &'a Fix },
    /// Waives the finding, with a reason and an expiry date.
    Waive { finding: &'a str, why: &'a str, until: Option<Date> },
    /// Records that the reviewer considers the finding wrong here.
    Dispute { finding: &'a str, note: &'a str },
    /// Defers the finding until a date.
    Defer { finding: &'a str, note: &'a str, until: Option<Date> },
    /// Answers a checklist item: `yes`, `no` or `moot`.
    Item { id: &'a str, answer: &'a str, note: &'a str },
}

/// The default duration of a deferral.
const DEFERRED_DAYS: i64 = 30;

/// The default duration of a waiver.
const WAIVED_DAYS: i64 = 90;

/// The longest note that a decision holds.
const LONGEST_NOTE: usize = 400;

/// Why a decision is not recorded.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    #[error("{0} needs the name of the reviewer")]
    NoReviewer(&'static str),
    #[error("a waiver needs the name of the person who accepts the risk")]
    NoApprover,
    #[error("a waiver needs a reason of at least {MIN_JUSTIFICATION} characters; this has {0}")]
    ShortReason(usize),
    #[error("{decision} needs a note that explains {what}")]
    NoNote { decision: &'static str, what: &'static str },
    #[error("a note can have at most {LONGEST_NOTE} characters; this one has {0}")]
    LongNote(usize),
    #[error("{0} is in the past")]
    Past(Date),
    #[error("the expiry date of a waiver must be between today and {latest}, not {expires}")]
    Expiry { expires: Date, latest: Date },
    #[error("the checklist has no item {0}")]
    UnknownItem(String),
    #[error("{answer} is not a valid answer to {item}: use yes, no or moot")]
    UnknownAnswer { item: &'static str, answer: String },
    #[error("the brief has no comment {note}.{point}")]
    NoComment { note: usize, point: usize },
}

/// The edits of a decision.
pub fn decide(brief: &Brief, who: Reviewer<'_>, choice: &Choice<'_>) -> Result<Vec<Edit>, Error> {
    if who.by.trim().is_empty() {
        return Err(Error::NoReviewer("a decision"));
    }
    let mut edits = Vec::new();
    let mut row = match choice {
        Choice::Waive { finding, why, until } => return waiver(finding, why, who.by, who.today, *until),
        Choice::Fix { finding, fix } => {
            edits.extend(fix.edits.iter().cloned());
            row([("finding", finding), ("decision", "fix"), ("note", head(&fix.text, LONGEST_NOTE))])
        }
        Choice::Dispute { finding, note } => {
            let note = explained(note, "a dispute", "why the finding is wrong here")?;
            row([("finding", finding), ("decision", "dispute"), ("note", note)])
        }
        Choice::Defer { finding, note, until } => {
            let note = explained(note, "a deferral", "what it waits for")?;
            let mut row = row([("finding", finding), ("decision", "defer"), ("note", note)]);
            if let Some(until) = until.or_else(|| Some(later(who.today?, DEFERRED_DAYS))) {
                if who.today.is_some_and(|today| until < today) {
                    return Err(Error::Past(until));
                }
                row.insert("until".into(), date(until));
            }
            row
        }
        Choice::Item { id, answer, note } => {
            let item = super::item(id).ok_or_else(|| Error::UnknownItem((*id).to_owned()))?;
            if !["yes", "no", "moot"].contains(answer) {
                return Err(Error::UnknownAnswer { item: item.id, answer: (*answer).to_owned() });
            }
            let mut row = row([("item", item.id), ("decision", answer)]);
            if !note.trim().is_empty() {
                row.insert("note".into(), short(note)?.into());
            }
            row
        }
    };
    if let Some(today) = who.today {
        row.insert("on".into(), date(today));
    }
    edits.push(record_decision(brief, who.by, row));
    Ok(edits)
}

/// The edit that adds a waiver. Rejects a justification that the rules would not accept.
pub fn waiver(
    finding: &str,
    why: &str,
    approver: &str,
    today: Option<Date>,
    until: Option<Date>,
) -> Result<Vec<Edit>, Error> {
    let length = why.trim().chars().count();
    if length < MIN_JUSTIFICATION {
        return Err(Error::ShortReason(length));
    }
    if approver.trim().is_empty() {
        return Err(Error::NoApprover);
    }
    let mut row = row([("finding", finding), ("justification", why.trim()), ("approver", approver.trim())]);
    if let Some(today) = today {
        let expires = until.unwrap_or_else(|| later(today, WAIVED_DAYS));
        let days = expires.days() - today.days();
        if !(0..=MAX_WAIVER_DAYS).contains(&days) {
            return Err(Error::Expiry { expires, latest: later(today, MAX_WAIVER_DAYS) });
        }
        row.insert("granted".into(), date(today));
        row.insert("expires".into(), date(expires));
    }
    Ok(vec![Edit::append("waiver", Value::Table(row))])
}

/// Closes the review of a person with a verdict.
pub fn verdict(brief: &Brief, who: Reviewer<'_>, verdict: ReviewNoteVerdict, note: &str) -> Result<Vec<Edit>, Error> {
    if who.by.trim().is_empty() {
        return Err(Error::NoReviewer("a verdict"));
    }
    let mut row = row([("verdict", verdict.word())]);
    if let Some(today) = who.today {
        row.insert("on".into(), date(today));
    }
    if !note.trim().is_empty() {
        row.insert("note".into(), short(note)?.into());
    }
    if let Some(i) = unfinished_review(brief, who.by) {
        return Ok(row.into_iter().map(|(key, value)| Edit::set(format!("review[{i}].{key}"), value)).collect_vec());
    }
    let mut whole = new_review(brief, who.by);
    whole.extend(row);
    Ok(vec![Edit::append("review", Value::Table(whole))])
}

/// Accepts or rejects a comment, given by the index of its note and its index in that note.
pub fn judge(brief: &Brief, note: usize, point: usize, accepted: bool) -> Result<Vec<Edit>, Error> {
    let path = format!("review_note[{note}].points");
    let unknown = || Error::NoComment { note: note + 1, point: point + 1 };
    let Some(Value::Array(mut points)) = brief.get(&path) else { return Err(unknown()) };
    match points.get_mut(point) {
        Some(Value::Table(one)) => one.insert("accepted".into(), accepted.into()),
        _ => return Err(unknown()),
    };
    Ok(vec![Edit::set(path, Value::Array(points))])
}

fn row<const N: usize>(fields: [(&str, &str); N]) -> Table {
    fields.into_iter().map(|(key, value)| (key.to_owned(), value.into())).collect()
}

/// The index of the person's latest review without a verdict.
fn unfinished_review(brief: &Brief, by: &str) -> Option<usize> {
    brief.review.iter().rposition(|r| r.by.as_deref() == Some(by.trim()) && r.verdict.is_none())
}

fn new_review(brief: &Brief, by: &str) -> Table {
    let mut row = row([("by", by.trim())]);
    if let Some(revision) = brief.get("brief.revision") {
        row.insert("revision".into(), revision);
    }
    row
}

/// Replaces an earlier decision on the same finding or item in the same review.
fn record_decision(brief: &Brief, by: &str, decided: Table) -> Edit {
    let Some(i) = unfinished_review(brief, by) else {
        let mut row = new_review(brief, by);
        row.insert("decided".into(), Value::Array(vec![Value::Table(decided)]));
        return Edit::append("review", Value::Table(row));
    };
    let path = format!("review[{i}].decided");
    let mut all = match brief.get(&path) {
        Some(Value::Array(all)) => all,
        _ => Vec::new(),
    };
    let about = |row: &Table| (row.get("finding").cloned(), row.get("item").cloned());
    all.retain(|old| old.as_table().is_none_or(|old| about(old) != about(&decided)));
    all.push(Value::Table(decided));
    Edit::set(path, Value::Array(all))
}

fn explained<'a>(note: &'a str, decision: &'static str, what: &'static str) -> Result<&'a str, Error> {
    let note = short(note)?;
    if note.is_empty() { Err(Error::NoNote { decision, what }) } else { Ok(note) }
}

fn short(note: &str) -> Result<&str, Error> {
    let note = note.trim();
    let length = note.chars().count();
    if length > LONGEST_NOTE { Err(Error::LongNote(length)) } else { Ok(note) }
}

fn later(today: Date, days: i64) -> Date {
    Date::from_days(today.days() + days)
}

fn date(date: Date) -> Value {
    Value::Datetime(toml::value::Datetime { date: Some(date.0), time: None, offset: None })
}
