//! The worksheet as it is stated: the author's values, formulas in fields, the tests of checks, and live text.
//!
//! This layer reads and validates formulas. `numbers::checks` calculates them in scenarios.

mod fields;
mod mistakes;
mod names;
mod renaming;
mod sets;
pub(crate) mod templates;
mod text;
mod values;

pub use fields::FieldFormulas;
pub(crate) use fields::{is_formula, takes_formula};
pub(super) use fields::{keeping_formulas, read_formulas, tracked};
pub(crate) use mistakes::Validation;
pub(super) use mistakes::{Located, mistakes};
pub(crate) use names::{Sheet, Term, names_of, number_at};
pub(super) use renaming::{Renaming, without_part};
pub(super) use sets::set_entries;
pub(crate) use templates::unused_name;
pub(crate) use text::{Query, Subject, Tag, live_texts, placeholders};
pub use values::{CheckTest, Values};
pub(crate) use values::{NamedValue, UNKNOWN};

use dsbench_arithmetic::Formula;

use super::Brief;
use crate::collect::CollectVec;

/// The first format with a worksheet.
pub(super) const FORMAT: u64 = 7;

impl Brief {
    pub(crate) fn has_worksheet(&self) -> bool {
        !self.values.is_empty() || !self.check.is_empty() || !self.scenario.is_empty()
    }

    /// Whether it is of a format with a worksheet. In the earlier ones, braces are text.
    pub(crate) fn has_live_text(&self) -> bool {
        self.schema >= Some(FORMAT) || self.has_worksheet() || self.change.values().any(|change| change.set.is_some())
    }

    /// The same state with other texts, each given with its path.
    pub(crate) fn with_texts(&self, texts: &[(String, String)]) -> Self {
        let mut file = self.as_filed().clone();
        for (path, text) in texts {
            // A text that has grown too long for a row of a list keeps its braces.
            let _ = super::edit::replace_text(&mut file, path, text);
        }
        match self.stage() {
            Some(stage) => file.at(stage),
            None => file,
        }
    }

    /// The names of the values that no formula uses.
    pub(crate) fn unused_values(&self) -> Vec<&str> {
        if self.values.is_empty() {
            return Vec::new();
        }
        let mut formulas = self.values.iter().filter_map(|(_, value)| value.formula.clone()).collect_vec();
        formulas.extend(self.check.values().filter_map(|check| Some(check.test.as_ref()?.0.usage.clone())));
        formulas.extend(self.formulas.iter().map(|(_, formula)| formula.clone()));
        for (_, value) in self.sets().into_iter().flat_map(|(_, set)| &set.0) {
            formulas.extend(value.as_str().and_then(|text| Formula::parse(text).ok()));
        }
        for (_, text) in live_texts(self) {
            for query in placeholders(&text).iter().filter_map(|placeholder| placeholder.query().ok()) {
                formulas.extend(query.formulas().into_iter().cloned());
            }
        }
        let used: foldhash::HashSet<&str> = formulas.iter().flat_map(Formula::names).map(|name| &*name.key).collect();
        let is_used = |key: &str| used.contains(key) || used.contains(format!("values.{key}").as_str());
        self.values.iter().filter(|(key, _)| !is_used(key)).map(|(_, value)| value.name.as_str()).collect_vec()
    }
}
