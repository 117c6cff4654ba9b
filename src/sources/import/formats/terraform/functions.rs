//! The functions of Terraform that settings are commonly made with. For any other one the result is unknown.

use super::expression::{elements, equal};
use crate::collect::CollectVec;
use crate::sources::import::formats::cloud::{Data, Val};
use crate::sources::import::source::Place;

/// The longest result of `range`, as in Terraform.
const LONGEST_RANGE: f64 = 1024.0;

/// The result of a function, if it is known.
pub(super) fn call(name: &str, args: &[Val], place: &Place) -> Option<Val> {
    let first = args.first()?;
    let value = |data: Data| Some(Val::new(data, place.clone()));
    match name {
        "try" => args.iter().find(|arg| !arg.fails()).cloned(),
        "can" if first.fails() => value(Data::Bool(false)),
        "can" if first.is_known() => value(Data::Bool(true)),
        _ if args.iter().any(Val::fails) => None,
        "tonumber" if first.is_known() && !first.is_null() => Some(
            first
                .as_number()
                .map_or_else(|| Val::failure(place.clone()), |n| Val::new(Data::Number(n), first.place.clone())),
        ),
        "trimspace" | "chomp" if first.scalar().is_some() => {
            let text = first.written();
            Some(Val::text(
                if name == "chomp" { text.trim_end_matches(['\r', '\n']) } else { text.trim() },
                first.place.clone(),
            ))
        }
        // A document keeps its structure, so that its values keep their lines.
        "jsonencode" | "yamlencode" | "sensitive" | "nonsensitive" | "tolist" | "tomap" | "tostring" | "tobool"
        | "urlencode" | "tonumber" | "trimspace" | "chomp" => Some(first.clone()),
        "jsondecode" | "yamldecode" => Some(first.decoded()),
        "coalesce" => args.iter().find(|arg| !arg.is_empty()).cloned(),
        "coalescelist" => args.iter().find(|arg| !arg.items().is_empty()).cloned(),
        "lookup" if matches!(first.data, Data::Map(_)) => first.get(&args.get(1)?.scalar()?).or(args.get(2)).cloned(),
        "merge" if args.iter().all(Val::is_known) => {
            Some(Val::map(args.iter().flat_map(Val::entries).cloned(), place.clone()))
        }
        "min" | "max" => {
            let numbers = args.iter().map(Val::as_number).collect::<Option<Vec<f64>>>()?;
            let best = numbers.iter().copied().reduce(if name == "min" { f64::min } else { f64::max })?;
            args.get(numbers.iter().position(|n| *n == best)?).cloned()
        }
        "ceil" => value(Data::Number(first.as_number()?.ceil())),
        "floor" => value(Data::Number(first.as_number()?.floor())),
        "range" if args.len() == 1 => {
            let n = first.as_number().filter(|n| *n <= LONGEST_RANGE)?.ceil() as u32;
            Some(Val::list((0..n).filter_map(|i| value(Data::Number(f64::from(i)))), place.clone()))
        }
        "length" => {
            let length = elements(first).map(|all| all.len()).or_else(|| Some(first.scalar()?.chars().count()))?;
            value(Data::Number(length as f64))
        }
        "keys" => Some(Val::list(elements(first)?.into_iter().map(|(key, _)| key), place.clone())),
        "values" => Some(Val::list(elements(first)?.into_iter().map(|(_, value)| value), place.clone())),
        _ => of_lists(name, args, place).or_else(|| of_texts(name, args, place)),
    }
}

fn of_lists(name: &str, args: &[Val], place: &Place) -> Option<Val> {
    let Data::List(items) = &args[0].data else { return None };
    let list = |items: Vec<Val>| Some(Val::list(items, place.clone()));
    let certain = items.iter().all(|item| !matches!(item.data, Data::Unknown(_)));
    match name {
        "concat" if args.iter().all(Val::is_known) => list(args.iter().flat_map(Val::items).cloned().collect_vec()),
        "flatten" => {
            let mut out = Vec::new();
            flatten(&args[0], &mut out)?;
            list(out)
        }
        "compact" if certain => {
            list(items.iter().filter(|item| !item.is_null() && !item.written().is_empty()).cloned().collect_vec())
        }
        "toset" | "distinct" if certain => {
            let mut seen = std::collections::HashSet::new();
            let mut all: Vec<Val> = items.iter().filter(|item| seen.insert(item.written())).cloned().collect_vec();
            if name == "toset" {
                crate::order::Order::order_by(&mut all[..], |a, b| {
                    let number = |own: &Val| if let Data::Number(n) = own.data { n } else { 0.0 };
                    number(a).total_cmp(&number(b)).then_with(|| a.written().cmp(&b.written()))
                });
            }
            list(all)
        }
        "element" => items
            .get((args.get(1)?.as_number()? as i64).checked_rem_euclid(items.len().try_into().ok()?)? as usize)
            .cloned(),
        "one" if items.len() < 2 => Some(items.first().cloned().unwrap_or_else(|| Val::new(Data::Null, place.clone()))),
        "contains" => {
            let same = items.iter().map(|item| equal(item, args.get(1)?)).collect::<Option<Vec<bool>>>()?;
            Some(Val::new(Data::Bool(same.contains(&true)), place.clone()))
        }
        "zipmap" => {
            let keys = items.iter().map(Val::scalar).collect::<Option<Vec<String>>>()?;
            let values = args.get(1).filter(|values| values.is_known())?.items();
            Some(Val::map(keys.into_iter().zip(values.iter().cloned()), place.clone()))
        }
        _ => None,
    }
}

/// None if an element is unknown, because it may be a list of any length.
fn flatten(value: &Val, out: &mut Vec<Val>) -> Option<()> {
    match &value.data {
        Data::List(items) => items.iter().try_for_each(|item| flatten(item, out))?,
        Data::Unknown(_) => return None,
        _ => out.push(value.clone()),
    }
    Some(())
}

fn of_texts(name: &str, args: &[Val], place: &Place) -> Option<Val> {
    let Data::Text(first) = &args[0].data else { return None };
    let text = |text: String| Some(Val::text(text, place.clone()));
    let arg = |i: usize| args.get(i)?.scalar();
    match name {
        "lower" => text(first.to_lowercase()),
        "upper" => text(first.to_uppercase()),
        "join" if args.len() == 2 => Some(args[1].joined(first, place.clone())),
        "split" => Some(Val::list(arg(1)?.split(&arg(0)?).map(|part| Val::text(part, place.clone())), place.clone())),
        "replace" => {
            // A pattern between slashes is a regular expression.
            let pattern =
                arg(1).filter(|pattern| !pattern.is_empty() && (pattern.len() == 1 || !pattern.starts_with('/')))?;
            let parts = Val::list(first.split(&pattern).map(|part| Val::text(part, place.clone())), place.clone());
            Some(parts.joined(&arg(2)?, place.clone()))
        }
        "format" => {
            let mut parts = first.split('%');
            let mut out = parts.next()?.to_owned();
            for (part, value) in parts.zip(1..) {
                out += &args.get(value)?.written();
                out += part.strip_prefix(['s', 'd', 'v'])?;
            }
            text(out)
        }
        _ => None,
    }
}
