//! Waiving a finding: asks for the reason, then for the approver. Every waiver needs the name of a person.

use crate::app::session::dialog::{Dialog, Entry, Purpose};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::{Error, Screen, Session};
use crate::documents::review;
use crate::model::brief::{Date, Edit};

/// The length of `2027-01-31`.
const DATE_LENGTH: usize = 10;

impl Session {
    /// Asks for the reason of the finding under the cursor.
    pub(super) fn ask_waive(&mut self) {
        let Some(found) = self.finding() else { return };
        if found.unwaivable {
            self.status = Status::problem(format!("{} cannot be waived: change the design or the promise", found.rule));
            return;
        }
        self.ask_reason(found.key);
    }

    /// Asks for the reason of a waiver.
    pub(in crate::app::session) fn ask_reason(&mut self, finding: String) {
        let signs = match self.signing_reviewer() {
            Some(by) => format!(" Approved by you, {by}."),
            None => " You enter the approver next.".to_owned(),
        };
        let hint = format!(
            "Reason (at least 40 characters); it appears in the document. The waiver expires after 90 days, or on a \
              date at the end of the text, for example 2027-01-31.{signs}"
        );
        let draft = self.dialog_state.drafts.get(&draft_key(&finding)).cloned().unwrap_or_default();
        let entry = self.entry(format!("Waive {finding}"), hint, draft, Purpose::Waive(finding));
        self.dialogs.push(Dialog::Entry(entry));
    }

    /// On the Review screen, the reviewer approves waivers.
    fn signing_reviewer(&self) -> Option<String> {
        (self.screen == Screen::Review && !self.review.by.is_empty()).then(|| self.review.by.clone())
    }

    /// Records the waiver for a reviewer, or else asks for the approver.
    pub(in crate::app::session) fn enter_reason(&mut self, finding: &str, text: &str) -> Result<Vec<Effect>, Error> {
        self.dialog_state.drafts.insert(draft_key(finding), text.to_owned());
        if let Some(by) = self.signing_reviewer() {
            return self.waive(finding, text, &by);
        }
        // Validate with a placeholder name, so that an error appears under the reason.
        self.waiver(finding, text, "somebody")?;
        let owner = self.doc.brief().brief.as_ref().and_then(|b| b.owner.clone());
        let owner = owner.map_or_else(String::new, |o| format!(" The owner of the brief is {o}."));
        let hint =
            format!("Name of the person who accepts the risk; it appears in the document.{owner} Press Esc to cancel.");
        let purpose = Purpose::Approve { finding: finding.to_owned(), reason: text.to_owned() };
        let entry = self.entry(format!("Approver of the waiver for {finding}"), hint, String::new(), purpose);
        self.dialogs.push(Dialog::Entry(entry));
        Ok(Vec::new())
    }

    /// Returns from the approver to the reason.
    pub(in crate::app::session) fn back_to_reason(&mut self, entry: &Entry) {
        if let Purpose::Approve { finding, .. } = &entry.purpose {
            self.ask_reason(finding.clone());
        }
    }

    /// Writes the waiver to the brief.
    pub(in crate::app::session) fn waive(
        &mut self,
        finding: &str,
        text: &str,
        approver: &str,
    ) -> Result<Vec<Effect>, Error> {
        let edits = self.waiver(finding, text, approver)?;
        let what = format!("waiver of {finding}");
        let effects = self.change(&what, &edits)?;
        self.dialog_state.drafts.remove(&draft_key(finding));
        self.status = Status::good(format!("Recorded: {what}, approved by {approver}. Press z to undo."));
        self.review_focus_next();
        Ok(effects)
    }

    fn waiver(&self, finding: &str, text: &str, approver: &str) -> Result<Vec<Edit>, Error> {
        let (why, until) = split_date(text);
        Ok(review::waiver(finding, why, approver, self.today, until)?)
    }
}

/// The key of an unfinished reason among the drafts.
pub(in crate::app::session) fn draft_key(finding: &str) -> String {
    format!("waiver of {finding}")
}

/// Splits a trailing date off a note.
pub(in crate::app::session) fn split_date(text: &str) -> (&str, Option<Date>) {
    let Some((note, last)) = text.rsplit_once(char::is_whitespace) else { return (text, None) };
    match last.parse::<Date>() {
        Ok(date) if last.len() == DATE_LENGTH => (note.trim_end_matches([' ', ',', ';', ':']), Some(date)),
        _ => (text, None),
    }
}
