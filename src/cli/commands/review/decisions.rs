//! Turns the flags of `review` into decisions and their edits. All invalid flags are reported at once.

use super::Decisions;
use crate::app::store;
use crate::cli::prelude::*;
use crate::documents::review::handoff;
use crate::documents::review::{Choice, Error, Reviewer, decide, judge, verdict};
use crate::evaluation::assessment::{self, Assessment};
use crate::evaluation::rules::Finding;
use crate::model::brief::{Date, Edit, ReviewNoteVerdict};

/// The error of a flag, printed after it.
type FlagError = Box<dyn std::error::Error>;

/// The output line of a decision, and its edits.
type TextAndEdits = (String, Vec<Edit>);

/// A valid decision with its output line.
pub(super) struct AppliedDecision {
    pub text: String,
    pub edits: Vec<Edit>,
}

/// A copy of the brief to which decisions are applied in order, so that each sees the earlier ones.
struct Draft<'a> {
    now: Loaded,
    facts: Assessment,
    who: Reviewer<'a>,
    note: &'a str,
    made: Vec<AppliedDecision>,
    errors: Vec<String>,
}

/// The reply of another reviewer; `-` is stdin.
pub(super) fn reply_text(path: &Path) -> Result<String, Failure> {
    let text = if path == Path::new("-") {
        store::load::read_from(std::io::stdin().lock(), Path::new("<stdin>"))?
    } else {
        store::load::read(path)?
    };
    Ok(text.body)
}

/// `reply` is the content of the file that `--reply` names.
pub(super) fn from_flags(
    args: &Decisions,
    reply: Option<&str>,
    loaded: &Loaded,
    today: Option<Date>,
) -> Result<Vec<AppliedDecision>, Failure> {
    let who = Reviewer { by: args.by.as_deref().unwrap_or_default(), today };
    let facts = assessment::of(&loaded.brief, today);
    let now = loaded.edited(&[])?;
    let note = args.note.as_deref().unwrap_or_default();
    let mut draft = Draft { now, facts, who, note, made: Vec::new(), errors: Vec::new() };
    if let (Some(path), Some(text)) = (&args.reply, reply) {
        draft.reply(path, text);
    }
    draft.for_each_finding("--fix", &args.fix, |draft, key, _| {
        let fixes = draft.facts.fixes(key);
        let fix = fixes.iter().find(|f| !f.edits.is_empty());
        let fix = fix.ok_or_else(|| format!("{key} has no automatic fix"))?;
        let errors = draft.new_errors(&fix.edits)?;
        let warn = if errors.is_empty() { String::new() } else { format!("; it causes {}", errors.join(", ")) };
        Ok((format!("fixed {key}: {}{warn}", fix.text), draft.decide(&Choice::Fix { finding: key, fix })?))
    });
    draft.for_each_finding("--waive", &args.waive, |draft, key, finding| {
        if finding.waivable == crate::evaluation::rules::Waivable::Never {
            return Err(format!("{key} cannot be waived: change the design or the promise").into());
        }
        let choice = Choice::Waive { finding: key, why: draft.note, until: args.until };
        Ok((format!("waived {key}"), draft.decide(&choice)?))
    });
    draft.for_each_finding("--dispute", &args.dispute, |draft, key, _| {
        Ok((format!("disputed {key}"), draft.decide(&Choice::Dispute { finding: key, note: draft.note })?))
    });
    draft.for_each_finding("--defer", &args.defer, |draft, key, _| {
        let choice = Choice::Defer { finding: key, note: draft.note, until: args.until };
        Ok((format!("deferred {key}"), draft.decide(&choice)?))
    });
    for text in &args.item {
        let done = text.split_once('=').ok_or_else(|| FlagError::from("expected ID=ANSWER, such as H01=yes")).and_then(
            |(id, answer)| {
                let choice = Choice::Item { id: id.trim(), answer: answer.trim(), note: draft.note };
                Ok((format!("{} {}", id.trim(), answer.trim()), draft.decide(&choice)?))
            },
        );
        draft.record("--item", text, done);
    }
    for (flag, list, accepted) in [("--accept", &args.accept, true), ("--reject", &args.reject, false)] {
        for text in list {
            let done =
                comment_index(text).and_then(|(note, point)| Ok(judge(&draft.now.brief, note, point, accepted)?));
            let word = if accepted { "accepted" } else { "rejected" };
            draft.record(flag, text, done.map(|edits| (format!("{word} comment {text}"), edits)));
        }
    }
    if let Some(text) = &args.verdict {
        let done = text.parse::<ReviewNoteVerdict>().map_err(|_| FlagError::from("expected agree, object or unsure"));
        let done = done.and_then(|v| Ok(verdict(&draft.now.brief, draft.who, v, draft.note)?));
        draft.record("--verdict", text, done.map(|edits| (format!("verdict by {}: {text}", draft.who.by), edits)));
    }
    if draft.errors.is_empty() { Ok(draft.made) } else { Err(Failure::at(draft.errors)) }
}

impl Draft<'_> {
    fn decide(&self, choice: &Choice<'_>) -> Result<Vec<Edit>, FlagError> {
        decide(&self.now.brief, self.who, choice).map_err(|why| match why {
            Error::NoReviewer(_) => format!("{why}: --by NAME").into(),
            why => why.into(),
        })
    }

    /// Decides about each finding that a flag names.
    fn for_each_finding(
        &mut self,
        flag: &str,
        keys: &[String],
        what: impl Fn(&Self, &str, &Finding) -> Result<TextAndEdits, FlagError>,
    ) {
        for text in keys {
            let done = self.finding(text).and_then(|finding| what(self, &finding.key(), &finding));
            self.record(flag, text, done);
        }
    }

    /// The open finding of a key, or the only one of a rule.
    fn finding(&self, text: &str) -> Result<Finding, FlagError> {
        let open = &self.facts.report().open;
        if let Some(found) = open.iter().find(|f| f.key() == text) {
            return Ok(found.clone());
        }
        let of_rule: Vec<&Finding> = open.iter().filter(|f| f.rule.id.eq_ignore_ascii_case(text)).collect_vec();
        match of_rule.as_slice() {
            [one] => Ok((*one).clone()),
            [] => {
                let keys: Vec<String> = open.iter().map(Finding::key).collect_vec();
                let near = crate::model::brief::reader::did_you_mean(text, keys.iter().map(String::as_str));
                Err(near.map_or_else(
                    || "no open finding has this key; `dsbench check` lists them".into(),
                    |n| format!("unknown finding; {n}").into(),
                ))
            }
            many => {
                let keys: Vec<String> = many.iter().map(|f| f.key()).collect_vec();
                Err(format!("{} open findings of this rule; name one: {}", keys.len(), keys.join(", ")).into())
            }
        }
    }

    /// Errors that edits would create.
    fn new_errors(&self, edits: &[Edit]) -> Result<Vec<String>, FlagError> {
        let next = self.now.edited(edits).map_err(|f| f.lines.join("; "))?;
        let difference = assessment::difference(&self.facts, &assessment::of(&next.brief, self.who.today));
        let error = |f: &&crate::evaluation::assessment::rows::Found| {
            f.severity == crate::evaluation::assessment::rows::Severity::Error
        };
        Ok(difference.appear.iter().filter(error).map(|f| f.key.clone()).collect_vec())
    }

    fn record(&mut self, flag: &str, given: &str, done: Result<TextAndEdits, FlagError>) {
        let applied = done.and_then(|(text, edits)| {
            let next = self.now.edited(&edits).map_err(|f| f.lines.join("; "))?;
            Ok((text, edits, next))
        });
        match applied {
            Ok((text, edits, next)) => {
                self.facts = assessment::of(&next.brief, self.who.today);
                self.now = next;
                self.made.push(AppliedDecision { text, edits });
            }
            Err(why) => self.errors.push(format!("error: {flag} {given}: {why}")),
        }
    }

    fn reply(&mut self, path: &Path, text: &str) {
        let mut reply = handoff::parse(text);
        if reply.cli.is_empty() {
            self.who.by.clone_into(&mut reply.cli);
        }
        let given = path.display().to_string();
        if let Some(why) = &reply.error {
            self.errors.push(format!("error: --reply {given}: the tool reported a failure: {why}"));
            return;
        }
        if reply.points.is_empty() && reply.verdict.is_none() {
            self.errors.push(format!("error: --reply {given}: contains neither comments nor a verdict"));
            return;
        }
        let name = Path::new(&self.now.name).file_name().unwrap_or_default().to_string_lossy().into_owned();
        let edits = handoff::notes(&reply, &self.now.brief, &name, &self.now.text.body);
        let n = self.now.brief.review_note.len() + 1;
        let says = format!("imported the reply as note {n}: {} comments, all pending", reply.points.len());
        self.record("--reply", &given, Ok((says, edits)));
    }
}

/// Parses `1.2`, the second comment of the first note, into zero-based indices.
fn comment_index(text: &str) -> Result<(usize, usize), FlagError> {
    let wrong = || FlagError::from("expected the number of the note and of the comment, such as 1.2");
    let (note, point) = text.split_once('.').ok_or_else(wrong)?;
    let one = |t: &str| t.trim().parse::<usize>().ok().and_then(|n| n.checked_sub(1)).ok_or_else(wrong);
    Ok((one(note)?, one(point)?))
}
