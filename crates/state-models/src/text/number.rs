//! Rounding and notation of numbers. Units of a brief are chosen by its quantities, which write their numbers here.

/// A number rounded to so many significant digits, half up.
pub fn rounded(x: f64, digits: i32) -> f64 {
    if x == 0.0 || !x.is_finite() {
        return x;
    }
    let shift = digits - 1 - x.abs().log10().floor() as i32;
    let scale = 10f64.powi(shift.abs());
    if shift < 0 { whole(x / scale) * scale } else { whole(x * scale) / scale }
}

/// Rounds a half up, also a decimal one that is slightly smaller in floating point.
fn whole(x: f64) -> f64 {
    (x + 1e-9f64.copysign(x)).round()
}

/// The same number with three significant digits.
pub fn significant(x: f64) -> f64 {
    rounded(x, 3)
}

/// At most so many decimals, without trailing zeros.
pub fn decimals(x: f64, most: usize) -> String {
    let text = format!("{x:.most$}");
    let text = if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.') } else { &text };
    if text == "-0" { "0" } else { text }.to_owned()
}

/// A number with three significant digits, without an exponent unless it is very large or small.
pub fn show_short(x: f64) -> String {
    if x == 0.0 {
        return "0".to_owned();
    }
    let magnitude = x.abs().log10().floor() as i32;
    if (-4..6).contains(&magnitude) {
        let places = (2 - magnitude).clamp(0, 9) as usize;
        // Halves round up, as in the document; the formatter would round them to even.
        let scale = 10f64.powi(places as i32);
        decimals(whole(x * scale) / scale, places)
    } else {
        format!("{x:.2e}")
    }
}

/// Prints a number without trailing zeros, and without an exponent unless it is very large or small.
pub fn show_number(x: f64) -> String {
    if x == 0.0 {
        return "0".to_owned();
    }
    let magnitude = x.abs();
    if x.fract() == 0.0 && magnitude < 1e15 {
        // Formatting a whole number with a precision takes the slow, exact algorithm.
        (x as i64).to_string()
    } else if (1e-4..1e15).contains(&magnitude) {
        // Twelve significant digits hide the noise of 99.95 / 100 * 100 and keep every typed digit.
        let digits = (11 - magnitude.log10().floor() as i32).clamp(0, 15) as usize;
        decimals(x, digits)
    } else {
        format!("{x:e}")
    }
}

/// A number with commas from 1,000 on.
pub fn thousands(x: f64) -> String {
    if x >= 1e6 {
        return format!("{} million", show_number(x / 1e6));
    }
    let text = show_number(x);
    let (whole, rest) = text.split_at(text.find('.').unwrap_or(text.len()));
    if whole.len() <= 3 {
        return text;
    }
    let (first, last) = whole.split_at(whole.len() - 3);
    format!("{first},{last}{rest}")
}

/// A rate or a count with three significant digits, never with an exponent below 1e15.
pub fn amount(x: f64) -> String {
    show_number(significant(x))
}

/// A measured rate or count with two significant digits, which is the accuracy of one run.
pub fn about(x: f64) -> String {
    amount(if x < 1.0 { (x * 10.0).round() / 10.0 } else { rounded(x, 2) })
}

/// A probability in the notation of targets for durability: "1e-11", "0.01".
pub fn probability(x: f64) -> String {
    if x < 1e-3 { format!("{x:e}") } else { show_short(x) }
}

/// A share in per cent with three significant digits; one too small to matter says so.
pub fn percent(share: f64) -> String {
    const NEVER: f64 = 1e-15;
    if share > 0.0 && share < NEVER {
        return format!("<{:e}%", NEVER * 100.0);
    }
    format!("{}%", show_short(share * 100.0))
}

/// A share in whole per cent.
pub fn whole_percent(share: f64) -> String {
    format!("{:.0}%", whole(share * 100.0))
}

/// A stated share in per cent, with all its digits but without the noise of binary fractions.
pub fn exact_percent(share: f64) -> String {
    format!("{}%", show_number((share * 1e8).round() / 1e6))
}

/// A share in at most five cells: whole per cent, and a multiple from ten on.
pub fn compact_percent(share: f64) -> String {
    match share {
        x if x >= 999.5 => ">999x".to_owned(),
        x if x >= 9.995 => format!("{x:.0}x"),
        x if x > 0.0 && x < 0.005 => "<1%".to_owned(),
        x => whole_percent(x),
    }
}

/// An availability in per cent with as many digits as its nines ask for: 99.9993%, 99.9999997%.
pub fn show_availability(up: f64, down: f64) -> String {
    if down <= 0.0 {
        return "100%".to_owned();
    }
    if down >= 0.01 {
        return format!("{}%", show_number((up * 1e4).round() / 1e2));
    }
    // Digits of the complement up to its second significant one, counted in per cent; then count down from 100. One
    // digit would hide that unavailability doubled: 0.0015% and 0.0024% would both leave 99.998%.
    let places = (1 - (down * 100.0).log10().floor() as i32).clamp(2, 16);
    let scaled = (down * 100.0 * 10f64.powi(places)).round();
    let whole = 10f64.powi(places) * 100.0;
    if places <= 12 {
        return format!("{}%", decimals((whole - scaled) / 10f64.powi(places), places.unsigned_abs() as usize));
    }
    format!("1 - {}", show_short(down))
}

/// A rate with three significant digits.
pub fn per_s(rate: f64) -> String {
    format!("{}/s", show_short(rate))
}

/// The smallest whole rate that is at least this one, as a fix writes it.
pub fn per_s_at_least(rate: f64) -> String {
    format!("{:.0}/s", (rate - 1e-9).ceil().max(1.0))
}

/// A rate with commas: "3,600/s".
pub fn per_s_grouped(rate: f64) -> String {
    if rate >= 1000.0 { format!("{}/s", thousands(rate.round())) } else { per_s(rate) }
}

/// A rate in about seven cells: "12k/s".
pub fn compact_rate(rate: f64) -> String {
    match rate {
        x if x >= 1e8 => format!("{:.0}M/s", x / 1e6),
        x if x >= 999_500.0 => format!("{:.1}M/s", x / 1e6),
        x if x >= 9_999.5 => format!("{:.0}k/s", x / 1e3),
        x if x >= 10.0 => format!("{x:.0}/s"),
        x => format!("{}/s", amount(x)),
    }
}

/// A duration in seconds with three significant digits, so that the parts of a sum have the same unit.
pub fn seconds(ms: f64) -> String {
    format!("{}s", show_short(ms / 1000.0))
}

/// A measured time, no more exact than the runs of a simulation: "14s", "2min".
pub fn roughly(ms: f64) -> String {
    match ms / 1000.0 {
        s if s < 100.0 => format!("{}s", s.ceil()),
        s if s < 6000.0 => format!("{}min", (s / 60.0).round()),
        s if s < 36_000.0 => format!("{}h", (s / 360.0).round() / 10.0),
        s => format!("{}h", (s / 3600.0).round()),
    }
}

/// A limit on the size of a file: "8 MiB".
pub fn bytes(n: u64) -> String {
    const MIB: u64 = 1 << 20;
    if n >= MIB && n.is_multiple_of(MIB) { format!("{} MiB", n / MIB) } else { format!("{n} bytes") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn halves_round_up_at_any_magnitude() {
        assert_eq!([rounded(1.005, 3), rounded(2450.0, 2), rounded(-0.145, 2)], [1.01, 2500.0, -0.15]);
        assert_eq!([whole_percent(0.125), about(1250.0), amount(12_345.0)], ["13%", "1300", "12300"]);
    }

    #[test]
    fn each_notation_has_its_form() {
        assert_eq!([percent(0.12345), exact_percent(0.9995), compact_percent(12.0)], ["12.3%", "99.95%", "12x"]);
        assert_eq!([per_s(1.234), per_s_at_least(1.234), per_s_grouped(3600.2)], ["1.23/s", "2/s", "3,600/s"]);
        assert_eq!([compact_rate(12_400.0), decimals(-0.001, 2), decimals(100.0, 2)], ["12k/s", "0", "100"]);
    }
}
