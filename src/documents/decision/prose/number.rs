//! Numbers as sentences and tables print them. A calculated number is printed only beside a second one: its target, its
//! limit, its previous value or that of another option. A stated value is printed as written.

use std::fmt;

use super::thousands;
use crate::model::brief::{Fraction, Rate, Span};
use crate::text::number::{exact_percent, rounded, show_number};

/// A calculated number. It has no `Display`: see [`Number::beside`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Number(Text);

/// A value of the brief. It needs no second number, but can be one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Stated(Text);

/// The form for sentences, and the form for tables, where units are short.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Text {
    long: String,
    short: String,
}

impl Text {
    fn new(text: String) -> Self {
        Self { short: text.clone(), long: text }
    }
}

/// A value that a calculated number can be compared with.
pub trait Second {
    /// The text in a sentence.
    fn text(&self) -> &str;
}

/// Marks a number that is compared with the other rows of its column.
#[derive(Debug, Clone, Copy)]
pub struct OtherRows;

impl Second for OtherRows {
    fn text(&self) -> &'static str {
        ""
    }
}

impl Second for Number {
    fn text(&self) -> &str {
        &self.0.long
    }
}

impl Second for Stated {
    fn text(&self) -> &str {
        &self.0.long
    }
}

impl Number {
    /// The number in a sentence that also prints `_other`.
    pub fn beside(&self, _other: &impl Second) -> &str {
        &self.0.long
    }

    /// The number in a table whose row or head also prints `_other`.
    pub fn cell(&self, _other: &impl Second) -> &str {
        &self.0.short
    }

    /// Whether both are printed alike.
    pub fn same(&self, other: &impl Second) -> bool {
        self.0.long == other.text()
    }
}

impl Stated {
    /// The value in a table.
    pub fn cell(&self) -> &str {
        &self.0.short
    }
}

impl fmt::Display for Stated {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.long)
    }
}

/// Formats a comparison of two numbers; empty if one of them is not known.
pub fn beside(value: Option<Number>, other: Option<impl Second>, words: impl FnOnce(&str, &str) -> String) -> String {
    value.zip(other).map_or_else(String::new, |(a, b)| words(a.beside(&b), b.text()))
}

/// Units of time: length in ms, name in tables, name in sentences, and the smallest calculated value that uses it.
const UNITS: [(f64, &str, &str, f64); 5] = [
    (1.0, "ms", "ms", 0.0),
    (1_000.0, "s", "s", 1_000.0),
    (60_000.0, "min", "minutes", 60_000.0),
    (3_600_000.0, "h", "hours", 3_600_000.0),
    (86_400_000.0, "d", "days", 172_800_000.0),
];

fn in_unit(number: f64, (_, short, long, _): &(f64, &str, &str, f64)) -> Text {
    let number = thousands(number);
    let long = if number == "1" && long.len() > 2 { long.trim_end_matches('s') } else { long };
    Text { long: format!("{number} {long}"), short: format!("{number} {short}") }
}

/// Two significant digits, half up.
pub fn two_digits(x: f64) -> f64 {
    rounded(x, 2)
}

/// A calculated time: "1.6 s", "43 minutes".
pub fn time(ms: f64) -> Number {
    let shown = two_digits(ms);
    let unit = UNITS.iter().rev().find(|unit| shown >= unit.3).unwrap_or(&UNITS[0]);
    Number(in_unit(two_digits(ms / unit.0), unit))
}

/// Two calculated times for a comparison: different ones are never printed alike.
pub fn times(a: f64, b: f64) -> (Number, Number) {
    let digits = |ms: f64, n: i32| {
        let unit = UNITS.iter().rev().find(|unit| ms >= unit.3).unwrap_or(&UNITS[0]);
        Number(in_unit((rounded(ms, n) / unit.0 * 1e9).round() / 1e9, unit))
    };
    let (first, second) = (time(a), time(b));
    if a == b || !first.same(&second) {
        return (first, second);
    }
    (3..8).map(|n| (digits(a, n), digits(b, n))).find(|(a, b)| !a.same(b)).unwrap_or((first, second))
}

/// A stated time in the unit it is written in, or in the next one from 1,000 on: "3200ms" is "3.2 s".
pub fn stated_time(span: Span) -> Stated {
    let (number, ms) = (span.number(), span.get());
    if number == 0.0 {
        return Stated(Text::new("0 s".to_owned()));
    }
    let size = ms / number;
    let mut place = UNITS.iter().rposition(|unit| unit.0 <= size * 1.001).unwrap_or(0);
    while ms / UNITS[place].0 >= 1_000.0 && place + 1 < UNITS.len() {
        place += 1;
    }
    // Removes the floating-point error of the division.
    let value = (ms / UNITS[place].0 * 1e9).round() / 1e9;
    Stated(in_unit(value, &UNITS[place]))
}

/// A calculated rate: "2,430 calls/s". With three digits, its share of a capacity can be recalculated.
pub fn rate(per_second: f64, what: &str) -> Number {
    Number(Text::new(format!("{} {what}/s", thousands(rounded(per_second, 3)))))
}

/// A calculated rate without its unit, after one that has it.
pub fn plain_rate(per_second: f64) -> Number {
    Number(Text::new(thousands(rounded(per_second, 3))))
}

/// A stated rate: "900 requests/s".
pub fn stated_rate(rate: Rate, what: &str) -> Stated {
    let text = rate.to_string();
    let unit = text.split_once('/').map_or("s", |(_, unit)| unit);
    Stated(Text::new(format!("{} {what}/{unit}", thousands(rate.number()))))
}

/// A stated rate in events per second, without its unit, after one that has it.
pub fn stated_plain_rate(rate: Rate) -> Stated {
    Stated(Text::new(thousands(rate.get())))
}

/// A calculated share: whole per cent from 10% on, otherwise two digits.
pub fn share(x: f64) -> Number {
    let percent = x * 100.0;
    let shown = if percent >= 10.0 { (percent + 1e-9).round() } else { two_digits(percent) };
    Number(Text::new(format!("{}%", thousands(shown))))
}

/// A stated share.
pub fn stated_share(x: Fraction) -> Stated {
    Stated(Text::new(exact_percent(x.get())))
}

/// A calculated availability with one more decimal than its target, or as many as are needed to distinguish them.
pub fn availability(down: f64, target_down: f64) -> Number {
    if down < 1e-5 && target_down >= 1e-5 {
        return Number(Text::new("more than 99.999%".to_owned()));
    }
    let target = ((1.0 - target_down) * 1e12).round() / 1e10;
    let decimals = show_number(target).split_once('.').map_or(0, |(_, rest)| rest.len()) as i32 + 1;
    let equal = (down - target_down).abs() < 1e-12;
    let shown = (decimals..12)
        .map(|decimals| {
            let scale = 10f64.powi(decimals);
            ((1.0 - down) * 100.0 * scale).round() / scale
        })
        .find(|shown| equal || ((shown - target).abs() > 1e-10 && (*shown > target) == (down < target_down)));
    Number(Text::new(shown.map_or_else(|| "100%".to_owned(), |shown| format!("{}%", show_number(shown)))))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(n: &Number) -> (&str, &str) {
        (&n.0.long, &n.0.short)
    }

    #[test]
    fn calculated_numbers_are_rounded_and_have_a_unit() {
        assert_eq!(text(&rate(2430.0, "calls")).0, "2,430 calls/s");
        assert_eq!(text(&rate(37_800.0, "calls")).0, "37,800 calls/s");
        assert_eq!(text(&rate(1_250_000.0, "requests")).0, "1.25 million requests/s");
        for (ms, sentence, table) in [
            (0.5, "0.5 ms", "0.5 ms"),
            (450.0, "450 ms", "450 ms"),
            (1_560.0, "1.6 s", "1.6 s"),
            (59_990.0, "1 minute", "1 min"),
            (2_592_000.0, "43 minutes", "43 min"),
            (31_536_000.0, "8.8 hours", "8.8 h"),
            (86_400_000.0, "24 hours", "24 h"),
            (400_000_000.0, "4.6 days", "4.6 d"),
        ] {
            assert_eq!(text(&time(ms)), (sentence, table));
        }
        assert_eq!([share(0.307), share(0.0141), share(2.7)].each_ref().map(|n| text(n).0), ["31%", "1.4%", "270%"]);
    }

    #[test]
    fn compared_times_differ_unless_they_are_equal() {
        let shown = |a: f64, b: f64| [times(a, b).0, times(a, b).1].map(|n| n.0.long);
        assert_eq!(shown(104.0, 100.0), ["104 ms", "100 ms"]);
        assert_eq!(shown(3_210.0, 3_190.0), ["3.21 s", "3.19 s"]);
        assert_eq!(shown(100.0, 100.0), ["100 ms", "100 ms"]);
    }

    #[test]
    fn stated_numbers_stay_as_written() {
        let span = |text: &str| stated_time(Span::parse(text).unwrap()).to_string();
        assert_eq!(["60s", "1h", "24h", "90min"].map(span), ["60 s", "1 hour", "24 hours", "90 minutes"]);
        assert_eq!(["3200ms", "3600s", "500us", "0s"].map(span), ["3.2 s", "60 minutes", "0.5 ms", "0 s"]);
        assert_eq!(stated_rate(Rate::parse("1200/min").unwrap(), "requests").to_string(), "1,200 requests/min");
    }

    #[test]
    fn an_availability_never_seems_to_reach_a_target_that_it_misses() {
        let shown = |down: f64, target: f64| availability(down, target).0.long;
        assert_eq!(shown(0.00031, 0.001), "99.97%");
        assert_eq!(shown(0.00101, 0.001), "99.899%");
        assert_eq!(shown(0.00099, 0.001), "99.901%");
        assert_eq!(shown(0.001, 0.001), "99.9%");
        assert_eq!(shown(0.002, 0.001), "99.8%");
        assert_eq!(shown(0.000_000_1, 0.001), "more than 99.999%");
    }

    #[test]
    fn words_need_both_numbers() {
        let words = |a: &str, b: &str| format!("{a} of {b}");
        let limit = stated_share(Fraction::parse("80%").unwrap());
        assert_eq!(beside(Some(share(0.5)), Some(limit), words), "50% of 80%");
        assert_eq!(beside(Some(share(0.5)), None::<Stated>, words), "");
    }
}
