//! The units of the table, each written with at most three significant digits.

use crate::model::brief::Size;
use crate::model::brief::units::show_ms;
use crate::text::count;
use crate::text::number::{rounded, significant, thousands};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Measure {
    Rate,
    Count,
    Bytes,
    Bandwidth,
    Time,
}

pub(super) const HOUR_MS: f64 = 3_600_000.0;
pub(super) const DAY_MS: f64 = 24.0 * HOUR_MS;
pub(super) const YEAR_MS: f64 = 365.0 * DAY_MS;

/// A peak can last so long. Over a longer time, the mean rate counts.
pub(super) const PEAK_MS: f64 = HOUR_MS;

/// A positive number with so many significant digits, moved by `round`.
pub(super) fn to_digits(x: f64, digits: i32, round: fn(f64) -> f64) -> f64 {
    if x <= 0.0 || !x.is_finite() {
        return x;
    }
    let step = 10f64.powi(x.log10().floor() as i32 + 1 - digits);
    rounded(round(rounded(x / step, 9)) * step, digits)
}

impl Measure {
    /// The unit of its values in JSON.
    pub fn unit(self) -> &'static str {
        match self {
            Self::Rate => "/s",
            Self::Count => "count",
            Self::Bytes => "bytes",
            Self::Bandwidth => "bytes/s",
            Self::Time => "ms",
        }
    }

    pub fn show(self, x: f64) -> String {
        match self {
            _ if !x.is_finite() => "unlimited".to_owned(),
            Self::Rate if x > 0.0 && x < 0.01 => format!("{}/h", number(3600.0 * x)),
            Self::Rate => format!("{}/s", number(x)),
            Self::Count => number(x),
            Self::Bytes => {
                let size = Size::natural(significant(x));
                size.with_number(significant(size.number())).to_string()
            }
            Self::Bandwidth => format!("{}/s", Self::Bytes.show(x)),
            // Sums of seconds, minutes and hours stay comparable with their terms.
            Self::Time if (60_000.0..300_000.0).contains(&x) && x % 30_000.0 != 0.0 => {
                format!("{}s", number(x / 1000.0))
            }
            Self::Time if (DAY_MS..4.0 * DAY_MS).contains(&x) && x % DAY_MS != 0.0 => {
                format!("{}h", number(x / HOUR_MS))
            }
            Self::Time if (HOUR_MS..4.0 * HOUR_MS).contains(&x) && x % (HOUR_MS / 2.0) != 0.0 => {
                format!("{}min", number(x / 60_000.0))
            }
            Self::Time if x >= DAY_MS && x % DAY_MS == 0.0 => format!("{}d", number(x / DAY_MS)),
            Self::Time => show_ms(x),
        }
    }

    /// A minimum, rounded up.
    pub fn at_least(self, x: f64) -> f64 {
        match self {
            Self::Time => x,
            Self::Rate if (20.0..100.0).contains(&x) => to_digits(x, 2, f64::ceil),
            Self::Count if x < 10_000.0 => rounded(x, 9).ceil(),
            _ => to_digits(x, 3, f64::ceil),
        }
    }
}

/// "7,340". Counts of threads and connections keep all their digits.
pub(super) fn number(x: f64) -> String {
    if x >= 999.5e6 {
        return format!("{} billion", thousands(significant(x / 1e9)));
    }
    thousands(if x.fract() == 0.0 && x < 10_000.0 { x } else { significant(x) })
}

pub(super) fn rate(per_s: f64) -> String {
    Measure::Rate.show(per_s)
}

pub(super) fn time(ms: f64) -> String {
    Measure::Time.show(ms)
}

pub(super) fn bytes(size: f64) -> String {
    Measure::Bytes.show(size)
}

/// The time until a limit is reached, rounded down: "20h", "8 months".
pub(super) fn time_left(ms: f64) -> String {
    match ms / DAY_MS {
        days if days < 2.0 => time(ms),
        days if days < 60.0 => count(days.floor(), "day"),
        days if days < 1080.0 => count((days / 30.0 + 1e-9).floor(), "month"),
        days if days < 3650.0 => count(number(to_digits(days / 365.0, 2, f64::floor)), "year"),
        _ => "more than 10 years".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_need_is_rounded_up_and_has_no_noise() {
        let need = |measure: Measure, x| measure.show(measure.at_least(x));
        assert_eq!([37.5, 22_000.0 / 3.0, 0.1 + 0.2].map(|x| need(Measure::Rate, x)), ["38/s", "7,340/s", "0.3/s"]);
        assert_eq!([2.0 * 1024f64.powi(4), 999.7e9].map(|x| need(Measure::Bytes, x)), ["2.2 TB", "1 TB"]);
        assert_eq!([6.67, 1204.0, 54e6].map(|x| need(Measure::Count, x)), ["7", "1,204", "54 million"]);
    }
}
