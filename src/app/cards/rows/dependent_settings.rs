//! Settings whose effect depends on another one. `synchronous_commit = on` waits for the local disk, or also for a
//! standby, so its product declares a row for each case. The chosen value is carried from one row to the other.

use super::prelude::*;
use super::replication::{meets_conditions, path_of};
use crate::model::brief::catalogue::{Setting, SettingValue};
use crate::model::system::facts::DatasetView;

/// A stated value, with the rows that can replace its own.
pub(super) struct Chosen {
    value: &'static SettingValue,
    other_rows: Vec<&'static Setting>,
}

pub(super) fn chosen(d: &DatasetView<'_>, queue: Id) -> Vec<Chosen> {
    let (w, id) = (d.system(), *d.id);
    let Some(product) = *d.stated().product() else { return Vec::new() };
    let is_stated = |option: &&SettingValue| {
        let has =
            |(field, value): (&String, &Value)| w.written().get(&path_of(id, queue, field)).as_ref() == Some(value);
        !option.set.is_empty() && option.set.iter().all(has)
    };
    let mut all = Vec::new();
    for setting in product.settings() {
        let is_other_row = |other: &&Setting| other.question == setting.question && !std::ptr::eq(*other, setting);
        let other_rows = product.settings().iter().filter(is_other_row).collect_vec();
        if !other_rows.is_empty()
            && meets_conditions(setting, w, id)
            && let Some(value) = setting.options.iter().find(is_stated)
        {
            all.push(Chosen { value, other_rows });
        }
    }
    all
}

/// After an edit, stores each value again by the row that now applies.
pub(super) fn keep(draft: &mut Draft, id: Id, queue: Id, chosen: &[Chosen]) -> Result<(), Error> {
    for Chosen { value, other_rows } in chosen {
        let row = {
            let w = System::new(&draft.brief);
            other_rows.iter().find(|row| meets_conditions(row, &w, id))
        };
        let is_same = |option: &&SettingValue| option.label == value.label || option.aliases.contains(&value.label);
        let Some(option) = row.and_then(|row| row.options.iter().find(is_same)) else { continue };
        for (field, new) in &option.set {
            draft.set(&path_of(id, queue, field), new.clone())?;
        }
    }
    Ok(())
}
