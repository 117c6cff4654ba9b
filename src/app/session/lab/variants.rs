//! Variants: pinned sets of trial values that can be compared, applied, or recorded as options considered.

use crate::app::session::dialog::{Confirm, Consequence, Dialog};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::{Error, Session, entry, lists};
use crate::collect::CollectVec;
use crate::evaluation::assessment::difference::Difference;
use crate::evaluation::rules::Severity;
use crate::model::brief::with_edits;
use crate::model::brief::{Edit, Value};
use crate::order::Order;
use crate::text::clip::whole_parts;

/// More variants than this do not fit beside each other.
pub const MOST: usize = 4;
/// Marks a review note as options considered, so that the export finds it.
pub use crate::documents::export::OPTIONS;
/// The longest comment in a review note, in characters.
const POINT: usize = 400;

/// A pinned set of trial values.
#[derive(Debug, Clone, PartialEq)]
pub struct Variant {
    /// A, B, C, D.
    pub name: String,
    pub edits: Vec<Edit>,
    /// Path, value now, value in this variant.
    pub changes: Vec<(String, String, String)>,
    /// Its effect, or why its edits no longer apply.
    pub outcome: Result<Judged, Error>,
    /// The state of the brief that `outcome` was calculated for.
    state: u64,
}

/// The results of a variant.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Judged {
    pub difference: Difference,
    pub errors: usize,
    pub warnings: usize,
}

/// One number in every variant.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Compared {
    pub name: String,
    pub place: String,
    pub now: String,
    /// For each variant, the value and whether it is better.
    pub values: Vec<(String, Option<bool>)>,
}

impl Session {
    /// Pins the trial values as a variant, and clears them.
    pub(super) fn pin(&mut self) {
        let edits = self.nudges();
        if edits.is_empty() {
            self.status =
                Status::plain("No trial values. Press Right or Left to change a value, then p to pin the result.");
            return;
        }
        if self.lab.pins.len() >= MOST {
            self.status = Status::problem(format!(
                "{MOST} variants are pinned, the maximum. Press c to compare them, d to remove one."
            ));
            return;
        }
        let taken = |name: &str| self.lab.pins.iter().any(|v| v.name == name);
        let name = ["A", "B", "C", "D"].into_iter().find(|n| !taken(n)).unwrap_or("E").to_owned();
        let variant = self.evaluate_variant(name, edits);
        self.status = Status::good(format!("Pinned as {}. Change more values, or press c to compare.", variant.name));
        self.lab.pins.push(variant);
        self.lab.pins.order_by(|a, b| a.name.cmp(&b.name));
        self.lab_reset();
    }

    fn evaluate_variant(&self, name: String, edits: Vec<Edit>) -> Variant {
        let changes = edits.iter().filter_map(|e| match e {
            Edit::Set { path, value } => {
                let now = self.doc.brief().get(path).map_or_else(|| "not stated".to_owned(), |v| entry::shown(&v));
                Some((path.clone(), now, entry::shown(value)))
            }
            _ => None,
        });
        let changes = changes.collect_vec();
        let outcome = with_edits(self.doc.brief(), &edits).map_err(Error::from).map(|next| {
            let facts = self.facts_of(&next);
            let difference = crate::evaluation::assessment::difference(&self.facts, &facts);
            Judged { difference, errors: facts.count(Severity::Error), warnings: facts.count(Severity::Warn) }
        });
        Variant { name, edits, changes, outcome, state: self.state }
    }

    /// Re-evaluates outdated variants, once the results of the brief are current.
    pub(in crate::app::session) fn refresh_variants(&mut self) {
        if self.old {
            return;
        }
        let pins = std::mem::take(&mut self.lab.pins);
        let judged = |v: Variant| if v.state == self.state { v } else { self.evaluate_variant(v.name, v.edits) };
        self.lab.pins = pins.into_iter().map(judged).collect_vec();
    }

    pub(super) fn open_compare(&mut self) {
        if self.lab.pins.is_empty() {
            self.status = Status::plain("No variants pinned. Change values, then press p to pin them.");
            return;
        }
        self.dialogs.push(Dialog::Compare { cursor: 1, top: 0 });
    }

    /// Every number that moves in any variant, in each of them.
    pub fn comparison(&self) -> Vec<Compared> {
        let pins = &self.lab.pins;
        let mut rows: Vec<(String, Compared)> = Vec::new();
        for (i, variant) in pins.iter().enumerate() {
            let Ok(judged) = &variant.outcome else { continue };
            for delta in &judged.difference.numbers {
                let at = rows.iter().position(|(key, _)| *key == delta.key).unwrap_or_else(|| {
                    let row = Compared {
                        name: delta.name.clone(),
                        place: delta.place.clone(),
                        now: delta.before.clone(),
                        values: vec![(delta.before.clone(), None); pins.len()],
                    };
                    rows.push((delta.key.clone(), row));
                    rows.len() - 1
                });
                rows[at].1.values[i] = (delta.after.clone(), delta.improved);
            }
        }
        rows.into_iter().map(|(_, row)| row).collect_vec()
    }

    /// The variant in the highlighted column; `None` for the first column, which is the current brief.
    fn column(&self) -> Option<Variant> {
        match self.dialogs.last() {
            Some(Dialog::Compare { cursor, .. }) => cursor.checked_sub(1).and_then(|i| self.lab.pins.get(i)).cloned(),
            _ => None,
        }
    }

    pub(in crate::app::session) fn compare_move(&mut self, by: isize) {
        let columns = self.lab.pins.len() + 1;
        if let Some(Dialog::Compare { cursor, .. }) = self.dialogs.last_mut() {
            *cursor = lists::moved(*cursor, by, columns);
        }
    }

    pub(in crate::app::session) fn compare_scroll(&mut self, by: isize) {
        let rows = self.comparison().len();
        if let Some(Dialog::Compare { top, .. }) = self.dialogs.last_mut() {
            *top = lists::moved(*top, by, rows);
        }
    }

    /// Keeps the highlighted variant in the brief.
    pub(in crate::app::session) fn compare_keep(&mut self) -> Vec<Effect> {
        let chosen = self.column();
        self.dialogs.pop();
        let Some(variant) = chosen else {
            self.status = Status::plain("The brief is unchanged; the variants stay pinned");
            return Vec::new();
        };
        let effects = self.change_or_report(&format!("variant {}", variant.name), &variant.edits);
        if effects.iter().any(|e| matches!(e, Effect::Journal(_))) {
            self.after_keeping(&variant.name);
            self.status = Status::good(format!("Variant {} applied to the brief. Press z to undo.", variant.name));
        }
        effects
    }

    fn after_keeping(&mut self, name: &str) {
        self.lab.pins.retain(|v| v.name != name);
        self.lab_reset();
        self.refresh_variants();
    }

    pub(in crate::app::session) fn compare_drop(&mut self) {
        if let Some(variant) = self.column() {
            self.lab.pins.retain(|v| v.name != variant.name);
            self.status = Status::plain(format!("Variant {} removed", variant.name));
            self.compare_move(0);
            if self.lab.pins.is_empty() {
                self.dialogs.pop();
            }
        }
    }

    /// Asks before the comparison is written to the brief.
    pub(in crate::app::session) fn ask_options(&mut self) {
        let text = match self.column() {
            None => {
                "Adds the comparison to the brief, with the current design as the chosen option. No decision changes."
                    .to_owned()
            }
            Some(chosen) => {
                let changes: Vec<String> =
                    chosen.changes.iter().map(|(path, from, to)| format!("{path} {from} -> {to}")).collect_vec();
                format!(
                    "Adds the comparison to the brief with {} as the chosen option, and applies its changes: {}. To choose another column, press Esc, then Left or Right, then o.",
                    chosen.name,
                    changes.join(", ")
                )
            }
        };
        self.dialogs.push(Dialog::Confirm(Confirm {
            title: "Options considered".into(),
            text,
            yes: Consequence::WriteOptions,
        }));
    }

    /// Writes the comparison into the brief as options considered, the highlighted one as chosen, as one change.
    pub(in crate::app::session) fn compare_write(&mut self) -> Vec<Effect> {
        let chosen = self.column();
        let mut edits = chosen.as_ref().map(|v| v.edits.clone()).unwrap_or_default();
        edits.push(Edit::append("review_note", self.considered(chosen.as_ref())));
        let effects = self.change_or_report("options considered", &edits);
        if effects.iter().any(|e| matches!(e, Effect::Journal(_))) {
            self.dialogs.pop();
            let name = chosen.map_or_else(|| "current design".to_owned(), |v| v.name);
            self.lab.pins.clear();
            self.lab_reset();
            self.status = Status::good(format!("Options considered added to the brief; chosen: {name}"));
        }
        effects
    }

    /// The review note that records the comparison, with one comment for each option.
    fn considered(&self, chosen: Option<&Variant>) -> Value {
        let rows = self.comparison();
        let mut points = Vec::new();
        let mut point = |text: String, path: Option<&String>, accepted: bool| {
            let mut table = toml::Table::new();
            table.insert("text".into(), shortened(&text).into());
            if let Some(path) = path {
                table.insert("path".into(), path.clone().into());
            }
            table.insert("accepted".into(), accepted.into());
            points.push(Value::Table(table));
        };
        let counts = |errors: usize, warnings: usize| format!("{errors} errors, {warnings} warnings");
        let now: Vec<String> = rows.iter().map(|r| format!("{} {}", r.label(), or_none(&r.now))).collect_vec();
        let here = counts(self.facts.count(Severity::Error), self.facts.count(Severity::Warn));
        // Choosing a variant replaces the current design.
        let label = if chosen.is_some() { "Previous design" } else { "Current design" };
        point(format!("{label}: {}", joined(here, &now)), None, chosen.is_none());
        for (i, variant) in self.lab.pins.iter().enumerate() {
            let changes: Vec<String> =
                variant.changes.iter().map(|(path, from, to)| format!("{path} {from} -> {to}")).collect_vec();
            let outcome = match &variant.outcome {
                Err(why) => format!("not possible: {why}"),
                Ok(judged) => {
                    let moved = rows.iter().filter(|r| r.values[i].0 != r.now);
                    let moved: Vec<String> =
                        moved.map(|r| format!("{} {}", r.label(), or_none(&r.values[i].0))).collect_vec();
                    joined(counts(judged.errors, judged.warnings), &moved)
                }
            };
            let accepted = chosen.is_some_and(|c| c.name == variant.name);
            let path = variant.changes.first().map(|(path, ..)| path);
            point(format!("{}: {}: {outcome}", variant.name, changes.join(", ")), path, accepted);
        }
        let mut row = toml::Table::new();
        row.insert("cli".into(), "dsbench".into());
        row.insert("prompt".into(), OPTIONS.into());
        row.insert("verdict".into(), "agree".into());
        row.insert("points".into(), Value::Array(points));
        Value::Table(row)
    }
}

impl Compared {
    /// The number with the entity it is about.
    fn label(&self) -> String {
        match self.place.split_once('.') {
            Some((_, of)) => format!("{} of {of}", self.name),
            None => self.name.clone(),
        }
    }
}

fn joined(first: String, others: &[String]) -> String {
    std::iter::once(first).chain(others.iter().cloned()).collect_vec().join("; ")
}

fn or_none(value: &str) -> &str {
    if value.is_empty() { "none" } else { value }
}

/// Truncates a text at a semicolon to fit a comment of a review note.
fn shortened(text: &str) -> String {
    if text.chars().count() <= POINT { text.to_owned() } else { format!("{}; ...", whole_parts(text, POINT - 6, "; ")) }
}
