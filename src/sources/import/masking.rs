//! Masks the results of an import as they leave it, whichever reader has made them. Their released types hold plain
//! strings, so they cannot be [`Masked`] themselves.

use super::Remark;
use crate::model::brief::Value;
use crate::sources::secrets::Masked;

pub(super) fn value(stated: &mut Value) {
    match stated {
        Value::String(text) => *text = Masked::text(text).into(),
        Value::Array(items) => items.iter_mut().for_each(value),
        Value::Table(table) => table.iter_mut().for_each(|(_, inner)| value(inner)),
        _ => {}
    }
}

pub(super) fn remark(remark: &mut Remark) {
    let question = remark.question.as_mut().map(|(_, text)| text);
    for text in [&mut remark.what, &mut remark.text].into_iter().chain(question) {
        *text = Masked::message(text).into();
    }
}
