//! Values of the brief from those of other formats.

use crate::formulas::backoff::{Backoff, Growth, Jitter};
use crate::model::brief::Value;

/// Units of time with their milliseconds, longest first.
const UNITS: [(&str, f64); 5] =
    [("d", 86_400_000.0), ("h", 3_600_000.0), ("min", 60_000.0), ("s", 1_000.0), ("ms", 1.0)];

/// A time as a brief writes it, in the longest unit that needs no fraction: `90s`, `2min`.
pub fn span(ms: f64) -> String {
    let fits = |size: f64| ms >= size && (ms / size).fract().abs() < 1e-9;
    let (unit, size) = UNITS.into_iter().find(|(_, size)| fits(*size)).unwrap_or(("ms", 1.0));
    format!("{}{unit}", crate::text::number::show_number(ms / size))
}

/// Delays between attempts as a brief writes them.
pub fn backoff(of: &Backoff) -> Value {
    let kind = match of.growth {
        Growth::Fixed if of.base_ms <= 0.0 => "none",
        Growth::Fixed => "fixed",
        Growth::Exponential | Growth::Envoy => "exponential",
    };
    let jitter = match of.jitter {
        Jitter::None => "none",
        Jitter::Equal => "equal",
        Jitter::Full => "full",
        Jitter::Decorrelated => "decorrelated",
        Jitter::PlusMinus(_) => "pm20",
    };
    let mut table = toml::Table::new();
    table.insert("kind".into(), kind.into());
    if kind != "none" {
        table.insert("base".into(), span(of.base_ms).into());
    }
    if kind == "exponential" {
        table
            .insert("factor".into(), if of.factor.fract() == 0.0 { whole(of.factor as u64) } else { of.factor.into() });
        table.insert("cap".into(), span(of.cap_ms).into());
    }
    table.insert("jitter".into(), jitter.into());
    Value::Table(table)
}

/// Delays that double up to a limit, spread over their whole length, as Envoy and Istio wait.
pub fn exponential(base: f64, cap: f64) -> Value {
    backoff(&Backoff { growth: Growth::Exponential, base_ms: base, factor: 2.0, cap_ms: cap, jitter: Jitter::Full })
}

/// A limit for all attempts together; 0 means none.
pub fn deadline(ms: f64) -> Value {
    if ms > 0.0 {
        table([("source", "fixed".into()), ("value", span(ms).into())])
    } else {
        table([("source", "none".into())])
    }
}

/// An inline table.
pub fn table<const N: usize>(entries: [(&str, Value); N]) -> Value {
    Value::Table(entries.into_iter().map(|(key, value)| (key.to_owned(), value)).collect())
}

/// A whole number.
pub fn whole(n: u64) -> Value {
    Value::Integer(i64::try_from(n).unwrap_or(i64::MAX))
}

/// A number as YAML, JSON and Helm write it: `3`, `+3`, `3.0`, `1_000`, `6.048e+08`, `0x10`, `0o17`.
pub(super) fn number(text: &str) -> Option<f64> {
    let text = text.trim();
    let digits = text.replace('_', "");
    let radix = [("0x", 16), ("0o", 8), ("0b", 2)]
        .iter()
        .find_map(|(start, radix)| Some((digits.strip_prefix(start)?, *radix)));
    let number = match radix {
        Some((digits, radix)) => u64::from_str_radix(digits, radix).ok()? as f64,
        None => digits.parse().ok()?,
    };
    (number.is_finite() && !text.starts_with('_')).then_some(number)
}

/// The same without a fraction. The limit keeps every count exact, and sums of counts from overflowing.
pub(super) fn count(text: &str) -> Option<u64> {
    number(text).filter(|n| n.fract() == 0.0 && (0.0..1e15).contains(n)).map(|n| n as u64)
}

/// `true` or `false`, in the spellings of YAML 1.1 as well.
pub(super) fn flag(text: &str) -> Option<bool> {
    match text.trim().to_ascii_lowercase().as_str() {
        "true" | "yes" | "on" | "enabled" => Some(true),
        "false" | "no" | "off" | "disabled" => Some(false),
        _ => None,
    }
}

/// A text in per cent as a fraction: `25%` is 0.25.
pub(super) fn share(text: &str) -> Option<f64> {
    Some(number(text.trim().strip_suffix('%')?)? / 100.0)
}

/// A key without its case and separators: `read-timeout`, `readTimeout` and `READ_TIMEOUT` are equal.
pub(super) fn letters(key: &str) -> String {
    significant(key).collect()
}

pub(super) fn same_letters(a: &str, b: &str) -> bool {
    significant(a).eq(significant(b))
}

fn significant(key: &str) -> impl Iterator<Item = char> {
    key.chars().filter(|c| !matches!(c, '-' | '_')).map(|c| c.to_ascii_lowercase())
}

/// A share: `10%`.
pub fn per_cent(n: f64) -> String {
    format!("{}%", crate::text::number::show_number(n))
}

/// `HighErrorRate` in small letters with a dash between its words.
pub fn kebab(name: &str) -> String {
    let mut out = String::new();
    let mut before = ' ';
    let mut letters = name.chars().peekable();
    while let Some(c) = letters.next() {
        let starts =
            c.is_uppercase() && (before.is_lowercase() || letters.peek().is_some_and(|next| next.is_lowercase()));
        if starts && !out.is_empty() {
            out.push('-');
        }
        out.extend(c.to_lowercase());
        before = c;
    }
    out
}

/// A quantity of Kubernetes as a brief writes it: `100Gi` is `100 GiB`.
pub fn size(text: &str) -> Option<String> {
    let text = text.trim();
    let (number, unit) = crate::model::brief::split_number(text)?;
    let unit = match unit {
        "" => "B",
        "k" => "kB",
        "M" => "MB",
        "G" => "GB",
        "T" => "TB",
        "P" => "PB",
        "Pi" => "PiB",
        "Ki" => "KiB",
        "Mi" => "MiB",
        "Gi" => "GiB",
        "Ti" => "TiB",
        _ => return None,
    };
    Some(format!("{} {unit}", crate::text::number::show_number(number)))
}

/// A duration of Go, Kubernetes and Protobuf in milliseconds: `2s`, `1m30s`, `0.5s`, `500ms`.
pub fn go_duration(text: &str) -> Option<f64> {
    let mut rest = text.trim();
    let mut ms = 0.0;
    if matches!(rest, "" | "0") {
        return (rest == "0").then_some(0.0);
    }
    while !rest.is_empty() {
        let end = rest.find(|c: char| !c.is_ascii_digit() && c != '.')?;
        let number: f64 = rest[..end].parse().ok()?;
        rest = &rest[end..];
        let end = rest.find(|c: char| c.is_ascii_digit() || c == '.').unwrap_or(rest.len());
        ms += number
            * match &rest[..end] {
                "ns" => 1e-6,
                "us" | "µs" => 1e-3,
                "ms" => 1.0,
                "s" => 1e3,
                "m" => 6e4,
                "h" => 3.6e6,
                "d" => 8.64e7,
                "w" => 6.048e8,
                _ => return None,
            };
        rest = &rest[end..];
    }
    Some(ms)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_written_without_a_fraction() {
        for (ms, want) in [
            (30_000.0, "30s"),
            (90_000.0, "90s"),
            (120_000.0, "2min"),
            (250.0, "250ms"),
            (1_500.0, "1500ms"),
            (0.0, "0ms"),
        ] {
            assert_eq!(span(ms), want);
        }
    }

    #[test]
    fn names_are_split_into_words() {
        for (name, want) in [("HighErrorRate", "high-error-rate"), ("KubeAPIDown", "kube-api-down"), ("up", "up")] {
            assert_eq!(kebab(name), want);
        }
    }

    #[test]
    fn durations_of_go_are_read() {
        for (text, want) in
            [("2s", Some(2e3)), ("1m30s", Some(9e4)), ("0.5s", Some(500.0)), ("3", None), ("", None), ("5x", None)]
        {
            assert_eq!(go_duration(text), want, "{text}");
        }
    }
}
