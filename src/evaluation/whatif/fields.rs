//! The stated fields and values of a brief that hold a number.

use super::nudge::nudge;
use crate::model::brief::record::{Fields, Inside, Slot};
use crate::model::brief::{Brief, Field, Ty, Value};

/// Path and value of each, in the order of the file.
pub fn stated(brief: &Brief) -> Vec<(String, Value)> {
    let mut all = Vec::new();
    gather(brief, &mut String::new(), DEEP, &mut all);
    for (_, value) in brief.values.iter().filter(|(_, value)| value.is_number()) {
        all.push((value.path(), value.written.clone()));
    }
    all
}

/// The deepest nesting that is searched.
const DEEP: usize = 3;

fn gather(record: &dyn Fields, path: &mut String, deep: usize, all: &mut Vec<(String, Value)>) {
    for (i, field) in record.table().iter().enumerate() {
        let slot = record.slot(i);
        let aside = path.is_empty() && ["notes", "schema"].contains(&field.name);
        if slot.is_set() && !aside {
            step(path, field.name, &mut |path| below(slot, field, path, deep, all));
        }
    }
}

fn below(slot: &dyn Slot, field: &Field, path: &mut String, deep: usize, all: &mut Vec<(String, Value)>) {
    match slot.inside() {
        Inside::Fields(record) if deep > 0 => gather(record, path, deep - 1, all),
        Inside::Entities(_) if deep > 0 => {
            for (id, one) in slot.entities() {
                step(path, id, &mut |path| below(one, field, path, deep - 1, all));
            }
        }
        // The entries of a table of shares have no paths, so they are skipped.
        Inside::Leaf if numeric(&(field.ty)()) => {
            all.extend(slot.value().filter(|value| nudge(value, true).is_some()).map(|value| (path.clone(), value)));
        }
        _ => {}
    }
}

/// Calls `there` with `name` appended to the path, then restores the path.
fn step(path: &mut String, name: &str, there: &mut dyn FnMut(&mut String)) {
    let end = path.len();
    if end > 0 {
        path.push('.');
    }
    path.push_str(name);
    there(path);
    path.truncate(end);
}

pub(crate) fn numeric(ty: &Ty) -> bool {
    match ty {
        Ty::Int | Ty::Number | Ty::Quantity { .. } => true,
        Ty::Either(a, _) => matches!(**a, Ty::Int | Ty::Number | Ty::Quantity { .. }),
        _ => false,
    }
}
