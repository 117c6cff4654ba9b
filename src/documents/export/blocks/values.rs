//! A number or a stated value inside the sentence of an author.

use super::{Form, stated};
use crate::collect::CollectVec;
use crate::documents::decision::prose::typeset;
use crate::documents::export::escape::markdown;
use crate::documents::export::page::Page;
use crate::evaluation::numbers::{Amount, Figure};
use crate::model::brief::reader::did_you_mean;
use crate::model::brief::{Value, field_at, links};
use crate::text::{join, some_of};

/// The text for the key of a number, such as `D12/dataset.ledger#commit`, or for the path of a field.
pub(super) fn value(page: &Page<'_>, key: &str, form: Form) -> Result<String, String> {
    if let Some((id, rest)) = key.split_once('/') {
        return number(page, id, rest);
    }
    let Some(value) = page.system().written().get(key) else {
        let entity = key.splitn(3, '.').take(2).collect_vec().join(".");
        if field_at(&entity).is_none() {
            require(page, &entity)?;
        }
        if let Err(unknown) = crate::model::brief::path::named(key) {
            return Err(format!("{key}: {unknown}"));
        }
        return Err(format!("{key} is not stated in the brief. State it, correct the path, or delete the markers"));
    };
    let is_markdown = field_at(key).is_some_and(crate::model::brief::Field::is_markdown);
    match value {
        Value::String(text) if is_markdown && form == Form::Block => Ok(stated("", &text)),
        _ => in_words(&value).ok_or_else(|| format!("{key} holds several fields. Name one of them")),
    }
}

fn in_words(value: &Value) -> Option<String> {
    match value {
        Value::String(text) if text.contains(char::is_whitespace) => Some(markdown(text)),
        Value::String(text) => Some(typeset(text)),
        Value::Array(items) => Some(join(items.iter().map(in_words).collect::<Option<Vec<_>>>()?, "and")),
        Value::Table(_) => None,
        other => Some(other.to_string()),
    }
}

/// Without `#` and a name, it is the first value of that number.
fn number(page: &Page<'_>, id: &str, rest: &str) -> Result<String, String> {
    let (entity, name) = rest.split_once('#').map_or((rest, None), |(entity, name)| (entity, Some(name)));
    let same: Vec<&Figure> =
        page.figures_of(entity).iter().copied().filter(|figure| figure.id.eq_ignore_ascii_case(id)).collect_vec();
    let plain = same.iter().find(|figure| figure.part == name.unwrap_or_default());
    match plain.or(same.first().filter(|_| name.is_none())) {
        Some(Figure { amount: Amount::Undefined(why), .. }) => {
            Err(format!("{id}/{rest} has no value: {why}. Change the brief, or rewrite the sentence"))
        }
        Some(figure) => Ok(shown(figure)),
        None if same.is_empty() => {
            require(page, entity)?;
            Err(format!("{entity} has no number {id}. The block `numbers {entity}` lists its numbers with their keys"))
        }
        None => {
            Err(format!("there is no number {id}/{rest}. Use {}", some_of(same.iter().map(|figure| figure.key()), 6)))
        }
    }
}

/// The value with `~` where it is based on a default.
pub(super) fn shown(figure: &Figure) -> String {
    let is_marked = figure.assumed() && !matches!(figure.amount, Amount::Undefined(_));
    format!("{}{}", if is_marked { "\\~" } else { "" }, typeset(&figure.amount.to_string()))
}

/// Fails unless the brief has a part.
pub(super) fn require(page: &Page<'_>, part: &str) -> Result<(), String> {
    let brief = page.system().written();
    let (kind, id) =
        part.split_once('.').ok_or_else(|| format!("`{part}` is no part. Write its kind too, as in service.{part}"))?;
    if brief.has(part) {
        return Ok(());
    }
    let ids = links::ids(brief, kind);
    let near = did_you_mean(id, ids.iter().map(String::as_str));
    Err(format!("the brief has no {part}; {}", near.as_deref().unwrap_or("name another part, or delete the markers")))
}
