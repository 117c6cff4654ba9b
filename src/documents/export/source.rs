//! The inputs of the record, and the fields printed so far. Each cell marks its field, so that the remaining fields can
//! be listed without repetition.

use std::cell::{OnceCell, RefCell};
use std::collections::{HashMap, HashSet};

use super::Beside;
use crate::documents::decision::Design;
use crate::evaluation::assessment::without_dismissed_rows;
use crate::evaluation::model_check::claims::Checked;
use crate::evaluation::numbers::Figure;
use crate::evaluation::promises::Promises;
use crate::evaluation::rules::Report;
use crate::evaluation::rules::required::Required;
use crate::model::brief::field_at;
use crate::model::system::System;

/// The inputs of a part.
pub struct Source<'a> {
    pub system: &'a System<'a>,
    pub figures: &'a [Figure],
    pub report: &'a Report,
    /// The required answers.
    pub required: &'a [Required],
    /// Links to the exported pictures.
    pub pictures: &'a [Beside],
    /// Claims that were searched for violations.
    pub checked: &'a [Checked],
    /// `None` if only the record is exported.
    pub design: Option<&'a Design<'a>>,
    promises: OnceCell<Promises>,
    /// The fields of `required` that are not stated.
    unmet: HashSet<&'a str>,
    /// The fields that a part has printed.
    printed: RefCell<HashMap<String, Printed, foldhash::fast::RandomState>>,
}

/// How much of a field or a table the record has printed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Printed {
    Nothing,
    /// Some of its fields.
    Part,
    Whole,
}

impl<'a> Source<'a> {
    /// Starts with no field printed.
    pub fn new(
        system: &'a System<'a>,
        figures: &'a [Figure],
        report: &'a Report,
        required: &'a [Required],
        pictures: &'a [Beside],
        checked: &'a [Checked],
    ) -> Self {
        let unmet = required.iter().filter(|r| !r.met).map(|r| r.path.as_str()).collect();
        Self {
            system,
            figures,
            report,
            required,
            pictures,
            checked,
            design: None,
            promises: OnceCell::new(),
            unmet,
            printed: RefCell::default(),
        }
    }

    pub(super) fn promises(&self) -> &Promises {
        let own = || {
            self.promises.get_or_init(|| {
                without_dismissed_rows(self.system, Promises::of_report(self.system, self.figures, self.report))
            })
        };
        self.design.map_or_else(own, Design::promises)
    }

    /// Marks a field or a whole table as printed.
    pub fn mark_printed(&self, path: &str) {
        let mut printed = self.printed.borrow_mut();
        if printed.insert(path.to_owned(), Printed::Whole).is_some() {
            return;
        }
        let mut above = path;
        while let Some(dot) = above.rfind('.') {
            above = &above[..dot];
            if printed.contains_key(above) {
                break;
            }
            printed.insert(above.to_owned(), Printed::Part);
        }
    }

    /// Marks a list as printed, unless it is empty and so has no rows to print.
    pub fn mark_rows_printed<T>(&self, path: &str, rows: Option<&Vec<T>>) {
        if rows.is_some_and(|rows| !rows.is_empty()) {
            self.mark_printed(path);
        }
    }

    /// How much of this path is printed; the caller must check enclosing tables.
    pub fn printed(&self, path: &str) -> Printed {
        self.printed.borrow().get(path).copied().unwrap_or(Printed::Nothing)
    }

    /// Whether a field is required and not stated. The first field of a table represents the table.
    pub fn is_missing_answer(&self, path: &str) -> bool {
        let first = |(above, name): (&str, &str)| {
            let fields = || field_at(above).and_then(|f| (f.ty)().fields());
            self.unmet.contains(above) && fields().and_then(<[_]>::first).is_some_and(|f| f.name == name)
        };
        self.unmet.contains(path) || path.rsplit_once('.').is_some_and(first)
    }
}
