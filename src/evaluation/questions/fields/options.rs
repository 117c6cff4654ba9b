//! The options of a question about one field.

use crate::collect::CollectVec;
use crate::evaluation::questions::record::{self, Choice, Literal, UNLISTED, Write};
use crate::evaluation::questions::writes::shown;
use crate::model::brief::{Brief, Edit, Field, Ty, Value, apply, entry};

use super::{FIELDS, OPENS, UNKNOWN, hint, text, wording::Wording};

/// The option for an idempotency key says that the key is stored with the effect.
const ATOMIC: &[Write] = &[record::set("{fields}.atomic_with_effect", Literal::Bool(true))];

/// Two to four options: the usual values or the words of the field, then that it is not known or does not apply.
pub(super) fn options(brief: &Brief, field: Option<&Field>, path: &str, wording: Option<&Wording>) -> Vec<Choice> {
    let (mut out, mut unlisted): (Vec<Choice>, Vec<Choice>) = (Vec::new(), Vec::new());
    if path.ends_with("placement") {
        const ALL: &[Write] = &[record::set(FIELDS, Literal::List(&[Literal::Text("*/*")]))];
        const SPREAD: &[Write] = &[record::set(FIELDS, Literal::List(&[Literal::Text("{spread_zones}")]))];
        let all = Choice::new("All zones", "Spread evenly over every zone of the brief.").writes(ALL);
        // A few replicas fill the zones of the first region before they reach another.
        if path.starts_with("dataset.") {
            let what = "One in each region, or in each zone of the only region.";
            out.push(Choice::new("As far apart as possible", what).writes(SPREAD));
            unlisted.extend([all, Choice::new("One in each region", what).writes(SPREAD)].map(|o| o.of(&[UNLISTED])));
        } else {
            out.push(all);
        }
    }
    if path.ends_with(".max_receives") {
        const PARKED: &[Write] =
            &[record::set(FIELDS, Literal::Int(5)), record::set("{entities}.dlq", Literal::Bool(true))];
        out.push(
            Choice::new("5 then dead-letter queue", "After 5 deliveries, it is kept in a dead-letter queue.")
                .writes(PARKED),
        );
    }
    let whole = field.map_or("", |f| f.suggested);
    if let Some((field, at)) = field.and_then(|f| chosen(f, path)) {
        let ty = (field.ty)();
        let below = at.strip_prefix(path).unwrap_or_default();
        let fits = |value: &Value| apply(&mut brief.clone(), &[Edit::set(&at, value.clone())]).is_ok();
        let usual = [whole, field.suggested, field.default].into_iter().filter_map(|t| value(&ty, t)).filter(fits);
        let words = entry::words(&ty).unwrap_or_default();
        let rest = words.iter().filter_map(|w| entry::parse(&ty, w).ok());
        let described = wording.map_or(&[][..], |wording| wording.options);
        let parsed = |(word, what): &(&'static str, &'static str)| {
            let (word, label) = word.split_once('=').map_or((*word, None), |(word, label)| (word, Some(label)));
            Some((entry::parse(&ty, word).ok()?, (*what, label)))
        };
        let described: Vec<(Value, (&str, Option<&str>))> = described.iter().filter_map(parsed).collect_vec();
        let mut values: Vec<Value> = Vec::new();
        for value in described.iter().map(|(value, _)| value.clone()).chain(usual).chain(rest) {
            if !values.contains(&value) {
                values.push(value);
            }
        }
        let most = match described.len() {
            0 if words.is_empty() => 2,
            0 => 3,
            listed => listed,
        };
        for (i, value) in values.into_iter().enumerate() {
            let shown = shown(&value);
            let default = self::value(&ty, field.default).is_some_and(|v| v == value);
            let own = described.iter().find(|(described, _)| *described == value).map(|(_, words)| *words);
            let what = match own {
                Some((what, _)) => what.to_owned(),
                None if default => "The value that is used while none is stated.".to_owned(),
                None if words.is_empty() => "A typical value.".to_owned(),
                None => format!("States {} = {shown}.", field.name),
            };
            // A label is short and has no comma.
            let (label, what) = match shown.split(' ').count() {
                ..=5 if !shown.contains(',') => (label_of(&shown), what),
                _ => ("The default".to_owned(), format!("{shown}.")),
            };
            let writes: &[Write] = vec![record::set(text(&format!("{FIELDS}{below}")), literal(value))].leak();
            let option = Choice::new(text(&label), text(&what)).writes(writes);
            match own {
                // The word of the file stays an answer.
                Some((what, Some(label))) => {
                    let with: &[&[Write]] =
                        if label_of("keyed") == option.label && !below.is_empty() { &[ATOMIC] } else { &[] };
                    out.push(Choice::new(label, what).writes(writes).with(with));
                    unlisted.push(option.of(&[UNLISTED]));
                }
                _ if i < most => out.push(option),
                _ => unlisted.push(option.of(&[UNLISTED])),
            }
        }
    }
    let what = format!("{OPENS} To answer, type {}. Different values: \"NAME: VALUE, NAME: VALUE\".", hint(field));
    let unknown = Choice::new(UNKNOWN, text(&what)).opens(&["open_question"]);
    if out.len() < 4 {
        out.push(unknown);
    } else {
        unlisted.push(unknown.of(&[UNLISTED]));
    }
    if out.len() < 4 {
        let what = "To record a reason, type \"Does not apply: REASON\".";
        out.push(Choice::new("Does not apply", what).skips(FIELDS, "It does not apply."));
    }
    out.extend(unlisted);
    out
}

/// The field that the options set: for a table, its first enumeration.
fn chosen<'a>(field: &'a Field, path: &str) -> Option<(&'a Field, String)> {
    match (field.ty)().fields() {
        None => Some((field, path.to_owned())),
        Some(inner) => {
            let main = inner.iter().find(|f| matches!((f.ty)(), Ty::Words(_)))?;
            Some((main, format!("{path}.{}", main.name)))
        }
    }
}

/// Separators that end the value at the start of `Field::suggested`.
const MARKS: [&str; 8] = [" (", " [", ";", ", ", " for ", " where ", " with ", " in "];

/// The value at the start of `Field::suggested`: `0.6`, `30s (Amazon SQS)`, `"none" where no law binds`.
fn value(ty: &Ty, text: &str) -> Option<Value> {
    // For a text field, only a quoted start is a value; the rest is a description.
    if matches!(ty, Ty::Text) {
        return text.strip_prefix('"')?.split('"').next().map(Value::from);
    }
    let end = MARKS.iter().filter_map(|mark| text.find(mark)).min();
    let text = text[..end.unwrap_or(text.len())].trim();
    // The brief itself rejects a value of another type.
    (!text.is_empty() && !matches!(ty, Ty::List(_) | Ty::Id(_))).then(|| entry::parse(ty, text).ok()).flatten()
}

fn literal(value: Value) -> Literal {
    match value {
        Value::String(s) => Literal::Text(s.leak()),
        Value::Integer(n) => Literal::Int(n),
        Value::Float(x) => Literal::Num(x),
        Value::Boolean(b) => Literal::Bool(b),
        other => Literal::Text(text(&other.to_string())),
    }
}

/// A word of the file as a label: `catch_up_before_vote` is "Catch up before vote", `true` is "Yes".
fn label_of(text: &str) -> String {
    match text {
        "true" => return "Yes".into(),
        "false" => return "No".into(),
        _ => {}
    }
    if !text.starts_with(|c: char| c.is_ascii_lowercase()) || text.contains(char::is_whitespace) {
        return text.to_owned();
    }
    capital(&text.replace('_', " "))
}

pub(super) fn capital(text: &str) -> String {
    const SHORT: [&str; 9] = ["cas", "crdt", "dns", "ntp", "pacelc", "pitr", "rpo", "rto", "slo"];
    let first = text.split(' ').next().unwrap_or(text);
    let end = if SHORT.contains(&first) { first.len() } else { 1 };
    text[..end].to_uppercase() + &text[end..]
}
