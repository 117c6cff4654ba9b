//! The stated values of a brief with their fields.

use super::record::{Field, record_value};
use super::{Brief, Value};

/// A stated value that is no table.
pub(crate) struct StatedValue {
    pub path: String,
    pub field: &'static Field,
    pub value: Value,
}

/// Every stated value in the order of the file, without the notes on their sources.
pub(crate) fn stated_values(brief: &Brief) -> Vec<StatedValue> {
    let mut all = Vec::new();
    in_record(<Brief as super::record::Record>::fields(), "", &record_value(brief), &mut all);
    all
}

fn in_record(fields: &'static [Field], base: &str, table: &Value, all: &mut Vec<StatedValue>) {
    for field in fields.iter().filter(|field| !base.is_empty() || !["schema", "notes"].contains(&field.name)) {
        let Some(value) = table.get(field.name) else { continue };
        let (path, ty) = (format!("{base}{}", field.name), (field.ty)());
        match (ty.inner_fields(), value) {
            (Some(inner), Value::Array(rows)) => {
                rows.iter().enumerate().for_each(|(i, row)| in_record(inner, &format!("{path}[{i}]."), row, all));
            }
            (Some(inner), Value::Table(entities)) if matches!(ty, super::Ty::Map(_)) => {
                entities.iter().for_each(|(id, one)| in_record(inner, &format!("{path}.{id}."), one, all));
            }
            (Some(inner), Value::Table(_)) => in_record(inner, &format!("{path}."), value, all),
            _ => all.push(StatedValue { path, field, value: value.clone() }),
        }
    }
}
