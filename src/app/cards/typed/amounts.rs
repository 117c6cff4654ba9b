//! Numbers with their units, as people type them: `20k rps`, `1h30m`, `four nines`, `20M rows x 4 kB`.
//!
//! Each reader takes the words of one amount, and leaves the rest.

use super::Words;
use super::tokens::Token;
use crate::model::brief::typed::two_ways;
use crate::model::brief::units::{
    BandwidthDim, DataGrowthDim, Dimension, FractionDim, GrowthDim, RateDim, SizeDim, SpanDim, reading,
};
use crate::model::brief::{Error, Ty, Value};
use crate::text::number::{exact_percent, rounded, show_number};

#[derive(Debug, Clone)]
pub(crate) struct Amount {
    /// As a brief spells it.
    pub value: Value,
    /// In the base unit.
    pub size: f64,
}

#[derive(Debug, Clone, Copy)]
struct Period {
    /// The unit of a brief that it is written in, and its length in that unit.
    unit: &'static str,
    length: f64,
    seconds: f64,
}

const DAY: f64 = 86_400.0;
const MONTH: f64 = 30.0 * DAY;
const YEAR: f64 = 365.0 * DAY;

/// The names of each period, its adverbs, its unit, and its length in that unit and in seconds.
const PERIODS: [(&str, &str, &str, f64, f64); 10] = [
    ("us, µs, μs, usec, microsecond", "", "us", 1.0, 1e-6),
    ("ms, msec, milli, millisecond", "", "ms", 1.0, 1e-3),
    ("s, sec, second", "", "s", 1.0, 1.0),
    ("m, min, minute", "", "min", 1.0, 60.0),
    ("h, hr, hrs, hour", "hourly", "h", 1.0, 3600.0),
    ("d, day, night", "daily, nightly", "d", 1.0, DAY),
    ("w, wk, wks, week", "weekly", "d", 7.0, 7.0 * DAY),
    ("mo, mos, month", "monthly, mom, month over month", "d", 30.0, MONTH),
    ("quarter", "quarterly, qoq", "d", 90.0, 3.0 * MONTH),
    ("y, yr, yrs, year", "yearly, annually, yoy, year over year, year on year", "d", 365.0, YEAR),
];

const FACTORS: [(&str, f64); 3] = [("k, thousand", 1e3), ("m, mil, mio, mn, million", 1e6), ("bn, bil, billion", 1e9)];

/// The names of each unit of size, and its spelling in a brief.
const SIZES: [(&str, &str); 11] = [
    ("b, byte", "B"),
    ("k, kb, kilobyte", "kB"),
    ("m, mb, meg, megabyte", "MB"),
    ("g, gb, gig, gigabyte", "GB"),
    ("t, tb, terabyte", "TB"),
    ("p, pb, petabyte", "PB"),
    ("ki, kib", "KiB"),
    ("mi, mib", "MiB"),
    ("gi, gib", "GiB"),
    ("ti, tib", "TiB"),
    ("pi, pib", "PiB"),
];

const PER: &str = "/, per, a, an, each, every";
const PERCENT: &str = "%, percent, per cent, pct";

/// Whether a type has a reader here.
pub(super) fn is_amount(ty: &Ty) -> bool {
    matches!(ty, Ty::Int | Ty::Number | Ty::Quantity { .. })
}

/// Reads all words as an amount of a type.
pub(super) fn read(ty: &Ty, words: &mut Words) -> Result<Amount, Error> {
    words.restart();
    // A reader that stops early has not looked for the unit, which is no foreign word all the same.
    words.know(PER);
    for (names, adverbs, ..) in PERIODS {
        words.know(names);
        words.know(adverbs);
    }
    let amount = match ty {
        Ty::Int => {
            let count = count(words)?;
            Amount { value: count.into(), size: count as f64 }
        }
        Ty::Quantity { name, .. } => {
            let spelled = match *name {
                SpanDim::NAME => duration(words)?,
                RateDim::NAME => rate(words)?,
                SizeDim::NAME => size(words)?,
                BandwidthDim::NAME | DataGrowthDim::NAME => data_rate(name, words)?,
                FractionDim::NAME => exact_percent(share(words)?),
                GrowthDim::NAME => growth(words)?,
                // Other units have only the spelling of the file.
                _ => return spelled_as(name, words.text()).ok_or_else(|| words.refusal()),
            };
            words.finish()?;
            spelled_as(name, &spelled).ok_or_else(|| words.refusal())?
        }
        _ => {
            let size = factor(words)?;
            Amount { value: if size.fract() == 0.0 { (size as i64).into() } else { size.into() }, size }
        }
    };
    words.finish()?;
    Ok(amount)
}

fn spelled_as(dimension: &str, text: &str) -> Option<Amount> {
    let (size, spelled) = reading(dimension, text)?;
    Some(Amount { value: spelled.into(), size })
}

fn ambiguous(text: &str, one: impl Into<String>, other: impl Into<String>) -> Error {
    Error::Ambiguous { text: text.to_owned(), decimal: one.into(), thousands: other.into() }
}

/// Refuses `10.000`, which is ten in some countries and ten thousand in others.
fn number(words: &mut Words) -> Result<f64, Error> {
    let Some(Token { text, number: Some(number), .. }) = words.take_number() else { return Err(words.refusal()) };
    let is_percentage = words.rest().first().is_some_and(|next| next.text == "%");
    match two_ways(&text) {
        Some(doubt) if !is_percentage => Err(doubt),
        _ => Ok(number),
    }
}

/// A number with a factor such as `k` or `million`.
fn scaled(words: &mut Words) -> Result<f64, Error> {
    let number = if words.take("half a") {
        0.5
    } else if words.take("a, single, a single") {
        1.0
    } else {
        number(words)?
    };
    for (names, factor) in FACTORS {
        if words.take(names) {
            return Ok(rounded(number * factor, 12));
        }
    }
    Ok(number)
}

/// `6`, `10k`, `three` or `4 x 8`.
fn count(words: &mut Words) -> Result<i64, Error> {
    let mut count = if words.take("once") {
        1.0
    } else if words.take("twice") {
        2.0
    } else {
        words.take("x");
        scaled(words)?
    };
    while words.take("x") && !words.is_done() {
        count *= scaled(words)?;
    }
    words.finish()?;
    if count.fract() != 0.0 || count >= 9e15 {
        return Err(Error::unexpected(show_number(count), "a whole number, such as 3"));
    }
    Ok(count as i64)
}

/// `3x`, `twice`, `10%` or `1 in 10`.
fn factor(words: &mut Words) -> Result<f64, Error> {
    if words.take("once") {
        return Ok(1.0);
    }
    if words.take("twice, double") {
        return Ok(2.0);
    }
    words.take("x");
    let number = scaled(words)?;
    if words.take(PERCENT) {
        return Ok(rounded(number / 100.0, 12));
    }
    if words.take("in, out of") {
        return one_in(number, words);
    }
    words.take("x, times");
    Ok(number)
}

/// The rest of `1 in 10`.
fn one_in(part: f64, words: &mut Words) -> Result<f64, Error> {
    let whole = scaled(words)?;
    if part >= whole {
        return Err(Error::unexpected(words.text(), "a share of a whole, such as 1 in 10"));
    }
    Ok(rounded(part / whole, 6))
}

/// `20%`, `20`, `0.2`, `1 in 5` or `four nines`.
pub(super) fn share(words: &mut Words) -> Result<f64, Error> {
    if words.take("half") {
        return Ok(0.5);
    }
    let Some(Token { typed, number: Some(mut number), .. }) = words.take_number() else { return Err(words.refusal()) };
    if words.take("and a half") {
        number += 0.5;
    }
    let share = if words.take(PERCENT) {
        number / 100.0
    } else if words.take("nines, 9 s") {
        // Three and a half nines are 99.95%.
        let missing = if number.fract() == 0.5 { 0.5 } else { 0.1f64.powf(number.fract()) };
        1.0 - missing * 0.1f64.powf(number.trunc())
    } else if words.take("/, in, out of") {
        one_in(number, words)?
    } else if number == 1.0 && words.is_done() {
        return Err(ambiguous(&typed, "1%", "100%"));
    } else if number < 1.0 {
        number
    } else {
        number / 100.0
    };
    if share > 1.0 {
        words.finish()?;
        return Err(Error::unexpected(words.text(), "a percentage, such as 20%"));
    }
    Ok(rounded(share, 12))
}

fn period(words: &mut Words) -> Option<Period> {
    for (names, _, unit, length, seconds) in PERIODS {
        if words.take(names) {
            return Some(Period { unit, length, seconds });
        }
    }
    None
}

fn adverb(words: &mut Words) -> Option<Period> {
    for (_, adverbs, unit, length, seconds) in PERIODS {
        if words.take(adverbs) {
            return Some(Period { unit, length, seconds });
        }
    }
    None
}

/// `/s`, `a day`, `per 15 min` or `monthly`, if the words go on like that.
fn per_period(words: &mut Words) -> Result<Option<Period>, Error> {
    if let Some(period) = adverb(words) {
        return Ok(Some(period));
    }
    if !words.take(PER) {
        return Ok(None);
    }
    let has_number = words.rest().first().is_some_and(|next| next.number.is_some_and(|number| number > 0.0));
    let times = if has_number { number(words)? } else { 1.0 };
    let one = period(words).ok_or_else(|| words.refusal())?;
    Ok(Some(Period { length: one.length * times, seconds: one.seconds * times, ..one }))
}

/// `300 ms`, `1h30m`, `half an hour` or `daily`.
fn duration(words: &mut Words) -> Result<String, Error> {
    if let Some(period) = adverb(words) {
        return Ok(format!("{}{}", show_number(period.length), period.unit));
    }
    if words.take("sub second, subsecond") {
        return Ok("1s".to_owned());
    }
    let repeats = words.take("every, once a, once an, once per");
    let mut seconds = 0.0;
    let mut longer = f64::INFINITY;
    loop {
        let has_number = words.rest().first().is_some_and(|next| next.number.is_some());
        let number = if words.take("half a, half an") {
            0.5
        } else if words.take("a, an") || repeats && !has_number {
            1.0
        } else {
            number(words)?
        };
        if number == 0.0 && seconds == 0.0 && words.is_done() {
            return Ok("0s".to_owned());
        }
        if words.rest().first().is_some_and(|unit| unit.typed == "M") {
            let shown = show_number(number);
            return Err(ambiguous(&format!("{shown}M"), format!("{shown} min"), format!("{shown} months")));
        }
        let part = period(words).ok_or_else(|| words.refusal())?;
        if part.seconds >= longer {
            return Err(Error::malformed(words.text(), "a row takes one value"));
        }
        seconds += number * part.seconds;
        longer = part.seconds;
        // Only a shorter unit continues the sum.
        let goes_on = words.take("and") || words.rest().first().is_some_and(|next| next.number.is_some());
        if !goes_on {
            return Ok(format!("{}{}", show_number(rounded(seconds / part.seconds * part.length, 12)), part.unit));
        }
    }
}

/// Whether some words have `rps`, `/s`, `a day` or the like.
pub(super) fn has_rate_unit(words: &Words) -> bool {
    // A foreign word can stand between `a` and `day`, and only the reader of rates names it.
    let mut is_behind_per = false;
    for start in 0..words.rest().len() {
        let rest = words.with(&words.rest()[start..]);
        if rest.clone().take("rps, qps, tps, eps, krps, kqps, rpm, qpm")
            || matches!(per_period(&mut rest.clone()), Ok(Some(_)))
            || is_behind_per && period(&mut rest.clone()).is_some()
        {
            return true;
        }
        is_behind_per |= rest.clone().take(PER);
    }
    false
}

/// `20k rps`, `300/min` or `5 million a day`. A number alone is per second.
fn rate(words: &mut Words) -> Result<String, Error> {
    let mut events = scaled(words)?;
    let unit = words.rest().first().map(|unit| unit.typed.clone()).unwrap_or_default();
    if words.take("wcu, rcu, ru, rus, iops") {
        return Err(Error::malformed(
            unit,
            "one request can take several of those; divide by that, and type requests/s",
        ));
    }
    if words.take("krps, kqps") {
        events *= 1e3;
    } else if words.take("rpm, qpm") {
        return Ok(format!("{}/min", show_number(events)));
    } else if !words.take("rps, qps, tps, eps") {
        // No one counts millions by the minute with one letter, but some do by the month.
        if events >= 1e6 && words.is("/ m") {
            return Err(ambiguous("/m", "/min", "/month"));
        }
        if let Some(period) = per_period(words)? {
            return Ok(format!("{}/{}", show_number(rounded(events / period.length, 9)), period.unit));
        }
    }
    Ok(format!("{}/s", show_number(rounded(events, 9))))
}

fn size_unit(words: &mut Words) -> Result<&'static str, Error> {
    for (names, unit) in SIZES {
        if words.take(names) {
            return Ok(unit);
        }
    }
    Err(words.refusal())
}

/// `3 TB`, or `20M rows x 4 kB`.
fn size(words: &mut Words) -> Result<String, Error> {
    if words.take("half a") {
        return Ok(format!("0.5 {}", size_unit(words)?));
    }
    let Some((mut items, _)) = words.split("x, of, at") else {
        return Ok(format!("{} {}", show_number(number(words)?), size_unit(words)?));
    };
    // `500 GB of logs` is no product, and its unit is no foreign word.
    if number(&mut items).is_ok() && items.is("b, kb, mb, gb, tb, pb, kib, mib, gib, tib") {
        return Ok(format!("{} {}", show_number(number(words)?), size_unit(words)?));
    }
    let count = scaled(words)?;
    words.take("row, item, record, document, doc, object, key, file, entry, entries, message, event, user");
    if !words.take("x, of, at") {
        return Err(words.refusal());
    }
    let each = format!("{} {}", show_number(number(words)?), size_unit(words)?);
    let bytes = count * spelled_as(SizeDim::NAME, &each).map_or(0.0, |each| each.size);
    Ok(format!("{} GB", show_number(rounded(bytes / 1e9, 9))))
}

/// `60 GB a month`, `50 MB/s` or `100 Mbps`.
fn data_rate(dimension: &str, words: &mut Words) -> Result<String, Error> {
    words.take("+");
    let number = number(words)?;
    let shown = show_number(number);
    let typed = words.rest().first().map(|unit| unit.typed.clone()).unwrap_or_default();
    if words.take("mbps, gbps, mbit / s, gbit / s, mbit, gbit") {
        let prefix = typed[..1].to_uppercase();
        return Ok(format!("{shown} {prefix}{}/s", if typed.contains("Bps") { "B" } else { "bit" }));
    }
    let unit = size_unit(words)?;
    let is_per_m = words.is("/ m");
    let period = per_period(words)?.ok_or_else(|| words.refusal())?;
    if is_per_m {
        return Err(ambiguous("/m", "/min", "/month"));
    }
    if period.seconds == 1.0 && ["Mb", "Gb"].contains(&&*typed) {
        return Err(ambiguous(&format!("{typed}/s"), format!("{typed}it/s"), format!("{unit}/s")));
    }
    let name = match period.seconds {
        MONTH => "month".to_owned(),
        YEAR => "y".to_owned(),
        _ if period.length == 7.0 && period.unit == "d" => "week".to_owned(),
        _ if period.length == 1.0 => period.unit.to_owned(),
        _ => String::new(),
    };
    let as_typed = format!("{shown} {unit}/{name}");
    if reading(dimension, &as_typed).is_some() {
        return Ok(as_typed);
    }
    let bytes = spelled_as(SizeDim::NAME, &format!("{shown} {unit}")).map_or(0.0, |own| own.size);
    Ok(format!("{} MB/s", show_number(rounded(bytes / 1e6 / period.seconds, 6))))
}

/// `50%`, `2x` or `10% a month`, as the growth of a year.
fn growth(words: &mut Words) -> Result<String, Error> {
    if words.is("none, no, flat") {
        words.take("none, no, flat");
        return Ok("0%/y".to_owned());
    }
    words.take("+");
    let factor = if words.take("double, doubling") {
        2.0
    } else if words.take("x") {
        number(words)?
    } else {
        let number = number(words)?;
        if words.take("x, times") {
            number
        } else if words.take(PERCENT) || number == 0.0 || number > 10.0 {
            1.0 + number / 100.0
        } else {
            per_period(words)?;
            words.finish()?;
            let shown = show_number(number);
            return Err(ambiguous(&shown, format!("{shown}%"), format!("{shown}x")));
        }
    };
    let seconds = per_period(words)?.map_or(YEAR, |period| period.seconds);
    // A year has 12 months and 52 weeks.
    let periods = if seconds < YEAR / 2.0 { (YEAR / seconds).round() } else { YEAR / seconds };
    Ok(format!("{}%/y", show_number(rounded(100.0 * (factor.powf(periods) - 1.0), 3))))
}
