//! Whether the author has dismissed a calculated statement, and the hash by which a dismissal notices other inputs.

use std::fmt::Write;

use super::{Origin, Provenance, System};
use crate::collect::CollectVec;
use crate::model::brief::Dismissal;
use crate::text::{Mark, Phrase, sha256};

/// The inputs of a statement. Names are left out, so that renaming a part changes no hash.
#[derive(Debug, Default)]
pub(crate) struct Fingerprint(String);

impl Fingerprint {
    /// For a statement that does not record its inputs: all that it says.
    pub fn of_words(text: &Phrase) -> String {
        let mut own = Self::default();
        own.add(&without_names(text));
        own.hash()
    }

    pub fn add(&mut self, text: &str) {
        let _ = writeln!(self.0, "{text}");
    }

    /// Adds the stated inputs of a result, and the digits of its text. Its wording can change with a release.
    pub fn add_result(&mut self, inputs: &Provenance, text: &Phrase) {
        let stated = inputs.inputs.iter().filter(|input| input.origin == Origin::Stated);
        let mut lines =
            stated.map(|input| format!("{}.{}={}", input.at.kind, input.at.field, input.shown)).collect_vec();
        lines.sort_unstable();
        self.add(&lines.join(";"));
        self.add(&without_names(text).replace(|letter: char| !letter.is_ascii_digit(), ""));
    }

    pub fn hash(&self) -> String {
        sha256(self.0.as_bytes())[..8].to_owned()
    }
}

fn without_names(text: &Phrase) -> String {
    let mut words = String::new();
    for (piece, mark) in text.pieces() {
        if !matches!(mark, Some(Mark::Name | Mark::Call | Mark::Path)) {
            words += piece;
        }
    }
    words
}

impl Dismissal {
    pub(crate) fn id(&self) -> &str {
        self.statement.as_deref().unwrap_or_default().trim()
    }

    pub(crate) fn has_reason(&self) -> bool {
        self.because.as_deref().is_some_and(|reason| !reason.trim().is_empty())
    }
}

impl System<'_> {
    /// Whether a dismissal is in effect for a statement whose inputs have this hash.
    pub(crate) fn upholds(&self, dismissal: &Dismissal, inputs: impl FnOnce() -> String) -> bool {
        let are_same = |stated: &str| stated.eq_ignore_ascii_case(&inputs());
        dismissal.has_reason() && (self.is_variant || dismissal.inputs.as_deref().is_none_or(are_same))
    }

    pub(crate) fn has_dismissals(&self) -> bool {
        !self.written().dismissal.is_empty()
    }

    /// Whether the statement with this id is dismissed.
    pub(crate) fn dismisses(&self, id: &str, inputs: impl Fn() -> String) -> bool {
        let mut all = self.written().dismissal.iter();
        all.any(|dismissal| dismissal.id().eq_ignore_ascii_case(id) && self.upholds(dismissal, &inputs))
    }

    /// The same for a statement that does not record its inputs.
    pub(crate) fn dismisses_words(&self, id: &str, text: &Phrase) -> bool {
        self.dismisses(id, || Fingerprint::of_words(text))
    }
}
