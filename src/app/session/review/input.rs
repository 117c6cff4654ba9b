//! Keys and dialogs of the review: deciding on findings, checklist items, comments and the verdict.

use super::{About, Line, Reviewing};
use crate::app::session::dialog::{Dialog, Pager, Pick, Purpose};
use crate::app::session::findings::waive::split_date;
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::{Action, Error, Screen, Session};
use crate::collect::CollectVec;
use crate::documents::review::{self, Choice, Readiness, Reviewer, State};
use crate::evaluation::assessment;
use crate::evaluation::reference::with_sources;
use crate::model::brief::{Date, ReviewNoteVerdict};
use crate::text::{agree, count};

impl Reviewing {
    fn reviewer(&self, today: Option<Date>) -> Reviewer<'_> {
        Reviewer { by: &self.by, today }
    }
}

impl Session {
    /// Opens the review mode; the first time it asks who reviews.
    pub(in crate::app::session) fn open_review(&mut self) {
        self.go(Screen::Review);
        if self.screen != Screen::Review {
            return;
        }
        let rows = self.review_rows();
        if !rows.get(self.review.cursor).is_some_and(|r| r.waits) {
            self.review.cursor = rows.iter().position(|r| r.waits).unwrap_or(0);
        }
        if self.review.by.is_empty() {
            self.ask_reviewer();
        }
    }

    fn ask_reviewer(&mut self) {
        let head = self.doc.brief().brief.as_ref();
        let name = head.and_then(|b| b.reviewers.as_ref()).and_then(|r| r.first().cloned()).unwrap_or_default();
        let hint = "Your name is recorded with each decision, in the file and in the report".to_owned();
        let entry = self.entry("Reviewer name".into(), hint, name, Purpose::Reviewer);
        self.dialogs.push(Dialog::Entry(entry));
    }

    /// Whether an action would do something on the row under the cursor, for the footer.
    pub fn review_works(&self, action: Action) -> bool {
        let Some(row) = self.review_row() else { return false };
        match (action, &row.about) {
            (Action::Apply | Action::OtherFixes, About::Finding(_)) => row.found.is_some_and(|f| f.fix.is_some()),
            (Action::Waive, About::Finding(_)) => row.found.is_some_and(|f| !f.unwaivable && !f.waived),
            (Action::Dispute | Action::Defer, About::Finding(_)) => row.found.is_some_and(|f| !f.waived),
            (Action::Apply | Action::OtherFixes | Action::Waive | Action::Dispute | Action::Defer, _) => false,
            (Action::Why, about) => matches!(about, About::Finding(_) | About::Item(_)),
            // On a finding, Enter only jumps to the field.
            (Action::Accept, about) => !matches!(about, About::Finding(_) | About::Missing),
            _ => true,
        }
    }

    pub(in crate::app::session) fn review_on(&mut self, action: Action) -> Vec<Effect> {
        let Some(row) = self.review_row() else { return Vec::new() };
        match action {
            Action::Toggle => self.review_next(1),
            Action::Report => return self.review_report(),
            Action::Why => self.review_why(&row),
            Action::Verdict => self.ask_verdict(),
            Action::Accept => self.review_accept(&row),
            Action::Apply | Action::OtherFixes | Action::Waive | Action::Dispute | Action::Defer => {
                let About::Finding(key) = &row.about else { return Vec::new() };
                if self.review.by.is_empty() {
                    self.ask_reviewer();
                    return Vec::new();
                }
                return self.review_decide(action, key, &row);
            }
            _ => {}
        }
        Vec::new()
    }

    fn review_decide(&mut self, action: Action, key: &str, row: &Line) -> Vec<Effect> {
        let (title, hint, purpose) = match action {
            Action::Apply => {
                let Some(fix) = self.fixes_of(key).into_iter().next() else {
                    self.status = Status::plain("No automatic fix. Press Enter to go to the field.");
                    return Vec::new();
                };
                return self.review_take(key, &fix);
            }
            Action::OtherFixes => {
                self.ask_fixes(key);
                return Vec::new();
            }
            Action::Waive if row.found.as_ref().is_some_and(|f| f.unwaivable) => {
                self.status = Status::problem("This finding cannot be waived: change the design or the promise");
                return Vec::new();
            }
            Action::Waive => {
                self.ask_reason(key.to_owned());
                return Vec::new();
            }
            Action::Dispute => (
                format!("Dispute {key}"),
                "Why is the finding wrong here? It stays in the list until it is fixed, waived or no longer applies.",
                Purpose::Dispute(key.to_owned()),
            ),
            _ => (
                format!("Defer {key}"),
                "What are you waiting for? The finding returns after 30 days, or on a date at the end of the text, for example 2027-01-31.",
                Purpose::Defer(key.to_owned()),
            ),
        };
        let entry = self.entry(title, hint.to_owned(), String::new(), purpose);
        self.dialogs.push(Dialog::Entry(entry));
        Vec::new()
    }

    /// Applies a fix and records the reviewer; asks first if it causes an error.
    pub(in crate::app::session) fn review_take(
        &mut self,
        key: &str,
        fix: &crate::evaluation::rules::Fix,
    ) -> Vec<Effect> {
        let choice = Choice::Fix { finding: key, fix };
        match review::decide(self.doc.brief(), self.review.reviewer(self.today), &choice) {
            Ok(edits) => {
                let effects = self.take_fix(&format!("fix of {key}"), &fix.text, edits);
                self.review_focus_next();
                effects
            }
            Err(why) => {
                self.status = Status::problem(why);
                Vec::new()
            }
        }
    }

    fn review_accept(&mut self, row: &Line) {
        let (title, hint, items, purpose) = match &row.about {
            About::Missing => {
                self.ask_for_review("No answer is missing");
                return;
            }
            About::Finding(_) => {
                let found = row.found.as_ref();
                let path = found.and_then(|f| f.paths.first().cloned().or_else(|| Some(f.place.clone())));
                if let Some(path) = path.filter(|p| !p.is_empty()) {
                    self.go_to_field(&path);
                }
                return;
            }
            About::Verdict => return self.ask_verdict(),
            About::Item(id) => (
                (*id).to_owned(),
                row.label.clone(),
                vec![
                    ("yes", "The statement is true."),
                    ("no", "The statement is false; add a note about what is missing."),
                    ("moot", "The statement does not apply."),
                ],
                Purpose::Item((*id).to_owned()),
            ),
            About::Point(note, point) => (
                "Comment from another reviewer".to_owned(),
                row.detail.clone(),
                vec![
                    ("accept", "The comment is correct and needs action."),
                    ("reject", "The comment is incorrect or irrelevant."),
                ],
                Purpose::Judge(*note, *point),
            ),
        };
        if self.review.by.is_empty() {
            return self.ask_reviewer();
        }
        let items = items.into_iter().map(|(l, d)| (l.to_owned(), d.to_owned())).collect_vec();
        self.dialogs.push(Dialog::Pick(Pick {
            title,
            hint,
            items,
            cursor: 0,
            ticks: None,
            barred: Vec::new(),
            purpose,
        }));
    }

    fn ask_verdict(&mut self) {
        if self.review.by.is_empty() {
            return self.ask_reviewer();
        }
        let review = review::review(self.doc.brief(), self.facts.report(), self.today);
        let obstacles = review.obstacles();
        let hint = match review.readiness() {
            Readiness::NotReady => format!("Blocked by: {}.", first_reasons(&obstacles)),
            _ => match review.undecided().len() {
                0 => "All findings are decided.".to_owned(),
                n => format!("{} {} undecided.", count(n, "finding"), agree(n, "is", "are")),
            },
        };
        // An open error rules out "agree".
        let open = review.entries.iter().find(|e| {
            e.finding.severity == crate::evaluation::rules::Severity::Error
                && !matches!(e.state, State::Waived | State::Disputed)
        });
        let agree = open.map_or_else(
            || "The design can go ahead.".to_owned(),
            |e| format!("{} is open. Fix, waive or dispute it first.", e.finding.rule.id),
        );
        let barred = if open.is_some() { vec![0] } else { Vec::new() };
        let items: Vec<(String, String)> = vec![
            ("agree".into(), agree),
            ("object".into(), "Changes are required first.".into()),
            ("unsure".into(), "More information is required.".into()),
        ];
        self.dialogs.push(Dialog::Pick(Pick {
            title: "Verdict".into(),
            hint,
            // No verdict is preselected.
            cursor: items.len(),
            items,
            ticks: None,
            barred,
            purpose: Purpose::Verdict,
        }));
    }

    fn review_why(&mut self, row: &Line) {
        let text = match &row.about {
            About::Finding(key) => assessment::Assessment::page(key.split('/').next().unwrap_or_default())
                .map(with_sources)
                .unwrap_or_default(),
            About::Item(id) => {
                review::item(id).map(|i| format!("# {} {}\n\n{}", i.id, i.text, i.why)).unwrap_or_default()
            }
            _ => return,
        };
        self.dialogs.push(Dialog::Pager(Pager { title: row.label.clone(), text }));
    }

    fn review_report(&mut self) -> Vec<Effect> {
        let report = self.facts.offered();
        let review = review::review(self.doc.brief(), &report, self.today);
        let mut body = review::markdown_of(&self.facts, &review, None);
        body.push_str(&review::missing_files(&self.missing_files));
        let text = crate::documents::export::wrap(self.doc.brief(), self.source(), &body);
        vec![Effect::Write { name: review::file_name(&crate::documents::export::document_name(&self.name)), text }]
    }

    /// Moves to the next undecided row, starting `from` rows after the cursor.
    fn review_next(&mut self, from: usize) {
        let rows = self.review_rows();
        let at = self.review.cursor;
        let order = (at + from..rows.len()).chain(0..rows.len().min(at));
        match order.into_iter().find(|i| rows[*i].waits) {
            Some(i) => self.review.cursor = i,
            None if !self.review.filter.is_empty() => self.status = Status::plain("No other match is undecided."),
            None => self.status = Status::good("No decisions left. Press r to write the report."),
        }
    }

    /// Moves to the next undecided row after a decision, which may have shortened the list.
    pub(in crate::app::session) fn review_focus_next(&mut self) {
        if self.screen != Screen::Review {
            return;
        }
        let rows = self.review_rows();
        self.review.cursor = self.review.cursor.min(rows.len().saturating_sub(1));
        if rows.iter().any(|r| r.waits) {
            let status = std::mem::take(&mut self.status);
            self.review_next(0);
            self.status = status;
        }
    }

    /// Accepts an entry of the review.
    pub(in crate::app::session) fn review_enter(
        &mut self,
        purpose: &Purpose,
        text: &str,
    ) -> Result<Vec<Effect>, Error> {
        let text = text.trim();
        let (what, edits) = match purpose {
            Purpose::Reviewer if text.is_empty() => return Err(Error::Empty("a name")),
            Purpose::Reviewer => {
                text.clone_into(&mut self.review.by);
                return Ok(Vec::new());
            }
            Purpose::Dispute(key) => {
                let choice = Choice::Dispute { finding: key, note: text };
                (
                    format!("dispute of {key}"),
                    review::decide(self.doc.brief(), self.review.reviewer(self.today), &choice)?,
                )
            }
            Purpose::Defer(key) => {
                let (note, until) = split_date(text);
                let choice = Choice::Defer { finding: key, note, until };
                (
                    format!("deferral of {key}"),
                    review::decide(self.doc.brief(), self.review.reviewer(self.today), &choice)?,
                )
            }
            Purpose::ItemNote(id) => {
                let choice = Choice::Item { id, answer: "no", note: text };
                (
                    format!("answer to {id}"),
                    review::decide(self.doc.brief(), self.review.reviewer(self.today), &choice)?,
                )
            }
            Purpose::VerdictNote(word) => {
                let word: ReviewNoteVerdict = word.parse().map_err(|_| Error::Empty("a verdict"))?;
                ("verdict".to_owned(), review::verdict(self.doc.brief(), self.review.reviewer(self.today), word, text)?)
            }
            _ => return Ok(Vec::new()),
        };
        let effects = self.change(&what, &edits)?;
        self.status = Status::good(match purpose {
            Purpose::VerdictNote(_) => "Verdict recorded. Press r to write the report.".to_owned(),
            _ => format!("Recorded: {what}. Press z to undo."),
        });
        self.review_focus_next();
        Ok(effects)
    }

    /// Handles a choice in a dialog of the review.
    pub(in crate::app::session) fn review_picked(&mut self, purpose: &Purpose, label: &str) -> Vec<Effect> {
        let made = match purpose {
            Purpose::Fix(key) => return self.fix_picked(key, label),
            Purpose::Item(id) if label == "no" => {
                let hint = "What is missing? The note appears in the report.".to_owned();
                let entry = self.entry(id.clone(), hint, String::new(), Purpose::ItemNote(id.clone()));
                self.dialogs.push(Dialog::Entry(entry));
                return Vec::new();
            }
            Purpose::Item(id) => {
                let choice = Choice::Item { id, answer: label, note: "" };
                review::decide(self.doc.brief(), self.review.reviewer(self.today), &choice)
            }
            Purpose::Judge(note, point) => review::judge(self.doc.brief(), *note, *point, label == "accept"),
            Purpose::Verdict => {
                let hint = "Reason in one sentence (optional)".to_owned();
                let entry = self.entry(
                    format!("Verdict: {label}"),
                    hint,
                    String::new(),
                    Purpose::VerdictNote(label.to_owned()),
                );
                self.dialogs.push(Dialog::Entry(entry));
                return Vec::new();
            }
            _ => return Vec::new(),
        };
        match made {
            Ok(edits) => {
                let effects = self.change_or_report("decision of the review", &edits);
                self.review_focus_next();
                effects
            }
            Err(why) => {
                self.status = Status::problem(why);
                Vec::new()
            }
        }
    }
}

/// The first reasons of a list, and how many more there are; the report has all of them.
fn first_reasons(reasons: &[String]) -> String {
    const SHOWN: usize = 2;
    let first = reasons.iter().take(SHOWN).map(String::as_str).collect_vec().join("; ");
    match reasons.len().saturating_sub(SHOWN) {
        0 => first,
        more => format!("{first} and {more} more"),
    }
}
