//! The words that can follow a number: units of time and of data, factors, and currencies.

/// A unit of time in seconds, or of data in bytes.
#[derive(Debug, PartialEq)]
pub(crate) struct Measure {
    pub symbol: &'static str,
    /// The symbol behind a number other than 1.
    pub plural: &'static str,
    pub size: f64,
    /// Other spellings, in lower case.
    aliases: &'static [&'static str],
}

const fn symbol(symbol: &'static str, size: f64, aliases: &'static [&'static str]) -> Measure {
    Measure { symbol, plural: symbol, size, aliases }
}

const DAY_S: f64 = 86_400.0;

pub(crate) static MICROSECOND: Measure = symbol("us", 1e-6, &["µs", "μs", "microsecond", "microseconds"]);
pub(crate) static MILLISECOND: Measure = symbol("ms", 1e-3, &["msec", "millisecond", "milliseconds"]);
pub(crate) static SECOND: Measure = symbol("s", 1.0, &["sec", "secs", "second", "seconds"]);
pub(crate) static MINUTE: Measure = symbol("min", 60.0, &["mins", "minute", "minutes"]);
pub(crate) static HOUR: Measure = symbol("h", 3600.0, &["hr", "hrs", "hour", "hours"]);
pub(crate) static DAY: Measure = Measure { symbol: "day", plural: "days", size: DAY_S, aliases: &["d"] };
pub(crate) static MONTH: Measure = Measure { symbol: "month", plural: "months", size: 30.0 * DAY_S, aliases: &["mo"] };
pub(crate) static YEAR: Measure =
    Measure { symbol: "year", plural: "years", size: 365.0 * DAY_S, aliases: &["y", "yr", "yrs"] };
static NANOSECOND: Measure = symbol("ns", 1e-9, &["nanosecond", "nanoseconds"]);
static WEEK: Measure = Measure { symbol: "week", plural: "weeks", size: 7.0 * DAY_S, aliases: &["w", "wk"] };

static TIMES: [&Measure; 10] =
    [&NANOSECOND, &MICROSECOND, &MILLISECOND, &SECOND, &MINUTE, &HOUR, &DAY, &WEEK, &MONTH, &YEAR];

pub(crate) static DECIMAL_BYTES: [Measure; 6] = [
    symbol("B", 1.0, &["byte", "bytes"]),
    symbol("kB", 1e3, &["kilobyte", "kilobytes"]),
    symbol("MB", 1e6, &["megabyte", "megabytes"]),
    symbol("GB", 1e9, &["gigabyte", "gigabytes"]),
    symbol("TB", 1e12, &["terabyte", "terabytes"]),
    symbol("PB", 1e15, &["petabyte", "petabytes"]),
];

pub(crate) static BINARY_BYTES: [Measure; 6] = [
    symbol("B", 1.0, &[]),
    symbol("KiB", 1024.0, &["ki"]),
    symbol("MiB", 1_048_576.0, &["mi"]),
    symbol("GiB", 1_073_741_824.0, &["gi"]),
    symbol("TiB", 1_099_511_627_776.0, &["ti"]),
    symbol("PiB", 1_125_899_906_842_624.0, &["pi"]),
];

pub(crate) static BITS: [Measure; 5] = [
    symbol("bit", 0.125, &["bits"]),
    symbol("kbit", 125.0, &["kbits"]),
    symbol("Mbit", 125e3, &["mbits"]),
    symbol("Gbit", 125e6, &["gbits"]),
    symbol("Tbit", 125e9, &["tbits"]),
];

impl Measure {
    fn is_named(&self, word: &str) -> bool {
        let is_word = |spelling: &str| word.eq_ignore_ascii_case(spelling);
        is_word(self.symbol) || is_word(self.plural) || self.aliases.iter().any(|alias| is_word(alias))
    }
}

pub(crate) fn time(word: &str) -> Option<&'static Measure> {
    TIMES.into_iter().find(|measure| measure.is_named(word))
}

/// A unit of time as it follows a slash. A plural such as `days` is left for the names of values.
pub(crate) fn period(word: &str) -> Option<&'static Measure> {
    let is_plural = word.len() > 2 && word.ends_with(['s', 'S']) && word.is_ascii();
    if is_plural { None } else { time(word) }
}

pub(crate) fn data(word: &str) -> Option<&'static Measure> {
    DECIMAL_BYTES.iter().chain(&BINARY_BYTES).chain(&BITS).find(|measure| measure.is_named(word))
}

/// The two ways to write a word whose letter case leaves its meaning open.
pub(crate) fn ambiguity(word: &str) -> Option<String> {
    match word {
        "m" => Some("write `min` for minutes, or `M` for millions".to_owned()),
        "b" => Some("write `B` for bytes, `bit` for bits, or `billion`".to_owned()),
        "Kb" | "Mb" | "Gb" | "Tb" | "Pb" => {
            let prefix = word[..1].replace('K', "k");
            Some(format!("write `{prefix}B` for bytes, or `{prefix}bit` for bits"))
        }
        "KBPS" | "MBPS" | "GBPS" | "TBPS" => {
            let prefix = word[..1].replace('K', "k");
            Some(format!("write `{prefix}B/s` for bytes, or `{prefix}bit/s` for bits"))
        }
        _ => None,
    }
}

/// A word that stands for a rate, as its unit of data and its period: `rps`, `Mbps`.
pub(crate) fn rate(word: &str) -> Option<(Option<&'static Measure>, &'static Measure)> {
    let lower = word.to_ascii_lowercase();
    match lower.as_str() {
        "rps" | "qps" | "tps" | "iops" | "hz" => Some((None, &SECOND)),
        "rpm" | "tpm" => Some((None, &MINUTE)),
        "bps" | "kbps" | "mbps" | "gbps" | "tbps" => {
            let amount = &word[..word.len() - 2];
            // Only a capital B before a small "ps" means bytes.
            let is_bytes = word.ends_with("Bps");
            Some((if is_bytes { data(amount) } else { data(&format!("{amount}it")) }, &SECOND))
        }
        _ => None,
    }
}

pub(crate) fn factor(word: &str) -> Option<f64> {
    match word {
        "k" | "K" => return Some(1e3),
        "M" => return Some(1e6),
        "G" => return Some(1e9),
        _ => {}
    }
    match word.to_ascii_lowercase().as_str() {
        "ppm" => Some(1e-6),
        "thousand" => Some(1e3),
        "million" | "mio" => Some(1e6),
        "billion" | "bn" => Some(1e9),
        "trillion" => Some(1e12),
        _ => None,
    }
}

/// Whether two nouns are the same but for a prefix, as `cores` and `millicores` are.
pub(crate) fn differ_by_prefix(one: &str, other: &str) -> bool {
    const PREFIXES: [&str; 10] = ["", "k", "K", "M", "G", "m", "milli", "kilo", "mega", "giga"];
    if one.eq_ignore_ascii_case(other) {
        return false;
    }
    for prefix in PREFIXES {
        if let Some(stem) = one.strip_prefix(prefix).filter(|stem| stem.len() > 2)
            && PREFIXES.iter().any(|prefix| other.strip_prefix(prefix) == Some(stem))
        {
            return true;
        }
    }
    false
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Currency {
    pub code: &'static str,
    pub sign: Option<char>,
    pub names: &'static [&'static str],
}

const fn signed(code: &'static str, sign: char, names: &'static [&'static str]) -> Currency {
    Currency { code, sign: Some(sign), names }
}

const fn coded(code: &'static str) -> Currency {
    Currency { code, sign: None, names: &[] }
}

#[rustfmt::skip]
static CURRENCIES: [Currency; 25] = [
    signed("USD", '$', &["dollar", "dollars"]), signed("EUR", '€', &["euro", "euros"]), signed("GBP", '£', &[]),
    signed("JPY", '¥', &["yen"]), signed("INR", '₹', &["rupees"]), signed("KRW", '₩', &[]),
    coded("AUD"), coded("BRL"), coded("CAD"), coded("CHF"), coded("CNY"), coded("CZK"), coded("DKK"), coded("HKD"),
    coded("HUF"), coded("IDR"), coded("ILS"), coded("MXN"), coded("NOK"), coded("NZD"), coded("PLN"), coded("SEK"),
    coded("SGD"), coded("TWD"), coded("ZAR"),
];

pub(crate) fn currency_of_sign(sign: char) -> Option<&'static Currency> {
    CURRENCIES.iter().find(|currency| currency.sign == Some(sign))
}

pub(crate) fn currency(word: &str) -> Option<&'static Currency> {
    let is_word = |name: &&str| word.eq_ignore_ascii_case(name);
    CURRENCIES.iter().find(|currency| is_word(&currency.code) || currency.names.iter().any(is_word))
}
