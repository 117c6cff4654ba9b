//! Values as people type them, such as `20k rps` or `3 days`, and as a row shows them.

use crate::collect::CollectVec;
use crate::documents::decision::typeset::spaced;
use crate::model::brief::units::{Dimension, FractionDim, GrowthDim, RateDim, SpanDim, bare as bare_number, reading};
use crate::model::brief::{Brief, Error, Fraction, Ty, Value, entry, field_at};
use crate::text::clip::clip;
use crate::text::number::{exact_percent, rounded, show_number};

/// The spellings of a period, its unit in a brief, and its length in that unit.
const PERIODS: [(&str, &str, f64); 9] = [
    ("us µs microsecond", "us", 1.0),
    ("ms msec milli millisecond", "ms", 1.0),
    ("s sec second", "s", 1.0),
    ("m min minute", "min", 1.0),
    ("h hr hour hourly", "h", 1.0),
    ("d day daily night nightly", "d", 1.0),
    ("w wk week weekly", "d", 7.0),
    ("mo month monthly", "d", 30.0),
    ("y yr year yearly", "d", 365.0),
];

const NUMERALS: [&str; 11] = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
const HEDGES: [&str; 10] = ["~", "≈", "<", "about ", "approx ", "around ", "roughly ", "up to ", "within ", "every "];
const NO_LIMIT: [&str; 8] = ["untilacked", "none", "no", "never", "forever", "unlimited", "unbounded", "nolimit"];

/// A text without case, spaces and punctuation, to compare labels.
pub(super) fn bare(text: &str) -> String {
    let is_kept = |c: &char| c.is_alphanumeric() || matches!(c, '.' | '%' | '>');
    let sign = if text.starts_with('-') { "-" } else { "" };
    sign.chars()
        .chain(text.trim_end_matches('.').to_lowercase().replace(['+', '&'], "and").chars().filter(is_kept))
        .collect()
}

/// Whether a text has one of some words, or its plural, in any case.
pub(super) fn has_word(text: &str, words: &str) -> bool {
    let is_listed = |word: &str| words.split(' ').any(|own| own == word || word.strip_suffix('s') == Some(own));
    text.to_lowercase().split(|c: char| !c.is_alphabetic()).any(is_listed)
}

/// Whether a number counts for each of some things, as in `2 per zone`.
pub(super) fn is_for_each(text: &str, things: &str) -> bool {
    let lower = text.to_lowercase();
    [" per ", " each ", " every "]
        .iter()
        .filter_map(|mark| lower.split_once(mark))
        .any(|(_, rest)| has_word(rest, things))
}

/// The number at the start of a text, and the rest in lower case.
fn split(text: &str) -> Option<(f64, String)> {
    let lower = text.trim().to_lowercase();
    let text = HEDGES.iter().fold(&*lower, |text, hedge| text.strip_prefix(hedge).unwrap_or(text).trim_start());
    let (first, rest) = text.split_once(' ').unwrap_or((text, ""));
    if let Some(number) = NUMERALS.iter().position(|numeral| *numeral == first) {
        return Some((number as f64, rest.to_owned()));
    }
    let number = |end: usize| Some((bare_number(text.get(..end)?)?, text[end..].trim().to_owned()));
    (1..=text.len().min(32)).rev().find_map(number)
}

/// Like `split`, with a factor such as `k` or `million`.
fn scaled(text: &str) -> Option<(f64, String)> {
    let (number, rest) = split(text)?;
    let (word, behind) = rest.split_at(rest.find(|c: char| !c.is_alphabetic()).unwrap_or(rest.len()));
    let factor = match word {
        "k" | "thousand" | "krps" | "kqps" => 1e3,
        "m" | "million" => 1e6,
        "bn" | "billion" => 1e9,
        _ => return Some((number, rest)),
    };
    Some((rounded(number * factor, 12), behind.trim().to_owned()))
}

fn period(word: &str) -> Option<(&'static str, f64)> {
    let find = |word: &str| PERIODS.iter().find(|(words, ..)| words.split(' ').any(|own| own == word));
    find(word.trim()).or_else(|| find(word.trim().strip_suffix('s')?)).map(|(_, unit, length)| (*unit, *length))
}

/// The two sides of `jobs/min` or `GB a day`.
fn per(text: &str) -> Option<(String, String)> {
    let text = format!(" {text}");
    let (what, time) = ["/", " per ", " a ", " an ", " each "].iter().find_map(|mark| text.split_once(mark))?;
    Some((what.trim().to_owned(), time.trim().to_owned()))
}

fn size_unit(word: &str) -> Option<&'static str> {
    let units = ["B", "kB", "MB", "GB", "TB", "PB", "KiB", "MiB", "GiB", "TiB", "PiB"];
    let word = if word.starts_with("byte") { "b" } else { word };
    units.into_iter().find(|unit| !word.is_empty() && [word, &format!("{word}b")].contains(&&*unit.to_lowercase()))
}

/// Whether a text only names what is counted.
fn is_noun(text: &str) -> bool {
    text.chars().all(|c| c.is_alphabetic() || c == ' ') && period(text).is_none() && size_unit(text).is_none()
}

/// A quantity as a brief spells it.
fn quantity(dimension: &str, text: &str) -> Option<String> {
    let spelled = match dimension {
        SpanDim::NAME => {
            let (number, rest) = split(text).or_else(|| text.ends_with("ly").then(|| (1.0, text.to_lowercase())))?;
            let (unit, length) = period(&rest).or((number == 0.0 && rest.is_empty()).then_some(("s", 1.0)))?;
            format!("{}{unit}", show_number(number * length))
        }
        RateDim::NAME => {
            let (number, rest) = scaled(text)?;
            let (unit, length) = match per(&rest) {
                Some((what, time)) => period(&time).filter(|_| is_noun(&what))?,
                None if rest == "rpm" => ("min", 1.0),
                None => ["", "rps", "qps", "tps", "eps", "ops", "iops", "wcu", "rcu"]
                    .contains(&&*rest)
                    .then_some(("s", 1.0))?,
            };
            format!("{}/{unit}", show_number(rounded(number / length, 9)))
        }
        FractionDim::NAME => exact_percent(share(text).ok()?),
        GrowthDim::NAME => {
            let (number, rest) = split(text)?;
            let (what, time) = per(&rest).unwrap_or((rest, "year".to_owned()));
            let factor = match &*what {
                "x" => number,
                "%" | "" => 1.0 + number / 100.0,
                _ => return None,
            };
            let (_, days) = period(&time).filter(|(unit, _)| *unit == "d")?;
            format!("{}%/y", show_number(rounded(100.0 * (factor.powf((365.0 / days).round()) - 1.0), 3)))
        }
        _ => {
            // `20M rows x 4 kB`
            let product = [" x ", " of ", " * "].iter().find_map(|mark| text.split_once(mark));
            if let Some((items, each)) = product {
                let bytes = count(items).ok()? as f64
                    * crate::model::brief::Size::parse(&quantity(dimension, each)?).ok()?.get();
                return quantity(dimension, &format!("{} GB", rounded(bytes / 1e9, 9)));
            }
            let (number, rest) = split(text)?;
            match per(&rest) {
                Some((size, time)) => format!("{} {}/{time}", show_number(number), size_unit(&size)?),
                None => format!("{} {}", show_number(number), size_unit(&rest)?),
            }
        }
    };
    reading(dimension, &spelled).map(|(_, text)| text)
}

/// `20%`, `20` or `0.2`.
pub(super) fn share(text: &str) -> Result<f64, Error> {
    let share = split(text).and_then(|(number, rest)| match &*rest {
        "" if number < 1.0 => Some(number),
        "" | "%" | "percent" => Some(number / 100.0),
        "nines" => Some(1.0 - 0.1f64.powf(number)),
        _ => None,
    });
    let share = share.map(|share| rounded(share, 12)).filter(|share| (0.0..=1.0).contains(share));
    share.ok_or_else(|| Error::unexpected(clip(text, 30), "a percentage, such as 20%"))
}

/// Per second.
pub(super) fn rate(text: &str) -> Option<f64> {
    crate::model::brief::Rate::parse(&quantity(RateDim::NAME, text)?).ok().map(crate::model::brief::Rate::get)
}

/// Rounded down, so that the part does not come out larger than it was typed.
pub(super) fn ratio(part: f64, whole: f64) -> f64 {
    let scale = 10f64.powf(6.0 - (part / whole).max(1e-9).log10().ceil());
    rounded((rounded(part / whole * scale, 9)).floor() / scale, 9)
}

/// `6`, `10k` or `three pods`.
pub(super) fn count(text: &str) -> Result<i64, Error> {
    if is_for_each(text, "az core cpu process vcpu zone") {
        return Err(Error::unexpected(clip(text, 30), "the total; multiply it first"));
    }
    let whole =
        scaled(text).filter(|(number, rest)| number.fract() == 0.0 && (0.0..9e15).contains(number) && is_noun(rest));
    whole.map(|(number, _)| number as i64).ok_or_else(|| Error::unexpected(clip(text, 30), "a whole number, such as 3"))
}

fn parse(ty: &Ty, text: &str) -> Option<Value> {
    match ty {
        Ty::Either(first, second) => parse(first, text).or_else(|| parse(second, text)),
        Ty::Quantity { name, .. } => quantity(name, text).or_else(|| Some(reading(name, text)?.1)).map(Value::from),
        Ty::Int => count(text).ok().map(Value::from),
        Ty::Number => match scaled(text.trim_start_matches('x'))? {
            (number, rest) if rest == "%" => Some(rounded(number / 100.0, 12).into()),
            (number, rest) if is_noun(&rest) && number.fract() == 0.0 => Some((number as i64).into()),
            (number, rest) => is_noun(&rest).then(|| number.into()),
        },
        Ty::Bool => match &*bare(text) {
            "yes" | "y" | "true" | "on" => Some(true.into()),
            word => ["no", "n", "false", "off", "none"].contains(&word).then_some(false.into()),
        },
        Ty::Words([only @ ("none" | "unbounded")]) => NO_LIMIT.contains(&&*bare(text)).then(|| (*only).into()),
        Ty::Words(words) => words.iter().find(|word| bare(word) == bare(text)).map(|word| (*word).into()),
        _ => entry::parse(ty, text).ok(),
    }
}

/// A text as the value of a field.
pub(super) fn value(path: &str, text: &str) -> Result<Value, Error> {
    let ty = (field_at(path).ok_or_else(|| Error::Missing(path.to_owned()))?.ty)();
    parse(&ty, text.trim()).ok_or_else(|| {
        let words = if let Ty::Words(words) = ty {
            format!("one of: {}", words.join(", ").replace('_', " "))
        } else {
            describe(&ty)
        };
        Error::unexpected(clip(text, 30), words)
    })
}

fn describe(ty: &Ty) -> String {
    match ty {
        Ty::Either(first, _) => describe(first),
        Ty::Quantity { name: FractionDim::NAME, .. } => "a percentage".to_owned(),
        Ty::Quantity { name: SpanDim::NAME, .. } => "a duration, such as 300 ms or 5 min".to_owned(),
        Ty::Quantity { name, example, .. } => format!("{name}, such as {}", spaced(example)),
        Ty::Int | Ty::Number => "a number".to_owned(),
        Ty::Words(_) | Ty::Bool => String::new(),
        Ty::List(_) => "names, with commas".to_owned(),
        _ => "your answer".to_owned(),
    }
}

/// The hint for typing the value of a field; empty where it is one of some words.
pub(super) fn expected(path: &str) -> String {
    field_at(path).map(|field| describe(&(field.ty)())).unwrap_or_default()
}

/// The value of a field as a row shows it.
pub(super) fn stated(brief: &Brief, path: &str) -> Option<String> {
    let value = brief.get(path)?;
    let text = entry::shown(&value);
    Some(match ((field_at(path)?.ty)(), value) {
        (Ty::Text | Ty::List(_) | Ty::Form { .. }, _) => text,
        (_, Value::Boolean(is_so)) => if is_so { "yes" } else { "no" }.to_owned(),
        (Ty::Quantity { name: FractionDim::NAME, .. }, _) => exact_percent(Fraction::parse(&text).ok()?.get()),
        _ if text == "unbounded" => "unlimited".to_owned(),
        _ => spaced(&text.replace('_', " ")),
    })
}

/// The names of a list, as ids.
pub(super) fn names(text: &str) -> Result<Vec<String>, Error> {
    let all = crate::evaluation::questions::graph::names(text)?.into_iter().flatten().flatten();
    let all: indexmap::IndexSet<String> = all.map(|name| name.id).collect();
    if all.is_empty() { Err(Error::Empty("a name")) } else { Ok(all.into_iter().collect_vec()) }
}
