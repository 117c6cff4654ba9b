//! Values and texts of a brief in the syntax of other tools: YAML, JSON, comments, durations and labels.

use serde_json::Value;

use crate::collect::CollectVec;
use crate::documents::decision::prose::{self, OtherRows};

/// The columns of a comment.
const WIDTH: usize = 116;

/// Characters that end a line in YAML 1.1 or JavaScript, or that a reader cannot see.
fn is_hidden(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
        || matches!(c, '\u{feff}' | '\u{fffe}' | '\u{ffff}')
}

/// Prose as one line of visible characters.
pub(super) fn line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || is_hidden(c)).filter(|word| !word.is_empty());
    words.collect_vec().join(" ")
}

/// Paragraphs as comment lines behind `marker`. A paragraph that starts with a space is a command and keeps one line.
pub(super) fn comment(marker: &str, paragraphs: &[String]) -> String {
    let mut lines: Vec<String> = Vec::new();
    for paragraph in paragraphs {
        if paragraph.starts_with(' ') {
            lines.push(format!("{marker}   {}", line(paragraph)));
            continue;
        }
        let mut current = marker.to_owned();
        for word in line(paragraph).split_whitespace() {
            if current.len() > marker.len() && current.chars().count() + word.chars().count() >= WIDTH {
                lines.push(std::mem::replace(&mut current, marker.to_owned()));
            }
            current.extend([" ", word]);
        }
        lines.push(current);
    }
    lines.join("\n") + "\n"
}

/// A YAML document behind a comment.
pub(super) fn yaml(header: &[String], value: &Value) -> String {
    format!("{}{}", comment("#", header), yaml_value(value))
}

pub(super) fn yaml_value(value: &Value) -> String {
    let mut options = serde_saphyr::SerializerOptions::default();
    options.folded_wrap_chars = usize::MAX;
    options.compact_list_indent = false;
    // JSON is valid YAML.
    serde_saphyr::to_string_with_options(value, options).unwrap_or_else(|_| json(value) + "\n")
}

/// JSON that is also a JavaScript literal.
pub(super) fn json(value: &Value) -> String {
    let mut out = String::new();
    for c in format!("{value:#}").chars() {
        if c != '\n' && is_hidden(c) {
            out.push_str(&format!("\\u{:04x}", u32::from(c)));
        } else {
            out.push(c);
        }
    }
    out
}

/// A string literal of JSON, JavaScript and PromQL.
pub(super) fn json_string(text: &str) -> String {
    json(&Value::from(text))
}

/// A number without an exponent and without the noise of binary fractions: 1 - 0.999 gives 0.001.
pub(super) fn decimal(x: f64) -> String {
    rounded(x).to_string()
}

/// Nine significant digits.
pub(super) fn rounded(x: f64) -> f64 {
    format!("{x:.8e}").parse().unwrap_or(x)
}

/// The share of events that an objective allows to fail. Rounded first, because the subtraction magnifies the noise.
pub(super) fn budget(objective: f64) -> f64 {
    ((1.0 - objective) * 1e12).round() / 1e12
}

/// A calculated time as the document words it: "52 s", "8.6 minutes".
pub(super) fn time(ms: f64) -> String {
    prose::time(ms).cell(&OtherRows).to_owned()
}

/// A duration for Prometheus: `90s`, `3d`.
pub(super) fn prometheus_duration(ms: f64) -> String {
    duration(ms, &[("d", 86_400_000), ("h", 3_600_000), ("m", 60_000), ("s", 1000)])
}

/// A duration for Go, which has no days.
pub(super) fn go_duration(ms: f64) -> String {
    duration(ms, &[("h", 3_600_000), ("m", 60_000), ("s", 1000)])
}

/// The largest unit that gives a whole number; at least a millisecond.
fn duration(ms: f64, units: &[(&str, u64)]) -> String {
    let ms = (ms.round() as u64).max(1);
    let (unit, size) = units.iter().copied().find(|(_, size)| ms.is_multiple_of(*size)).unwrap_or(("ms", 1));
    format!("{}{unit}", ms / size)
}

/// Names and values of labels.
pub(super) type Labels = Vec<(String, String)>;

/// Reads `a=b,c=d`. `fits` judges a name and its value.
pub(super) fn labels(text: &str, fits: fn(&str, &str) -> bool) -> Result<Labels, String> {
    let mut all = Labels::new();
    for pair in text.split(',') {
        let parts = pair.split_once('=').map(|(name, value)| (name.trim(), value.trim()));
        match parts.filter(|(name, value)| fits(name, value)) {
            Some((name, _)) if all.iter().any(|(known, _)| known == name) => {
                return Err(format!("the label {name} appears twice"));
            }
            Some((name, value)) => all.push((name.to_owned(), value.to_owned())),
            None => return Err(format!("{} is not a valid NAME=VALUE", json_string(pair.trim()))),
        }
    }
    Ok(all)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_and_durations_are_exact() {
        assert_eq!(decimal(budget(0.999)), "0.001");
        assert_eq!(decimal(budget(0.999999999)), "0.000000001");
        assert_eq!(decimal(0.02 * 672.0), "13.44");
        assert_eq!(
            [0.2, 1500.0, 60_480_000.0, 259_200_000.0].map(prometheus_duration),
            ["1ms", "1500ms", "1008m", "3d"]
        );
        assert_eq!(go_duration(259_200_000.0), "72h");
    }

    #[test]
    fn no_text_ends_a_comment() {
        let text = comment("//", &["a\nb\rc\u{2028}d\u{85}e".to_owned(), " f\u{2029}g".to_owned()]);
        assert_eq!(text, "// a b c d e\n//   f g\n");
    }
}
