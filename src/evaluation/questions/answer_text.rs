//! Answers as text: the same words mean the same in a line prompt, an entry and the AskUserQuestion JSON.

use crate::collect::CollectVec;
use crate::model::brief::units::listed;

use super::{
    Error,
    answer::{Given, SkipReason},
    legacy_texts::former_label,
    record::Choice,
    step::Step,
};

/// Ends the label of a recommended option.
pub const RECOMMENDED: &str = " (Recommended)";

/// Parses an answer text for a step: labels, "unsure", "skip: why", or free text.
pub fn understand(step: &Step, text: &str) -> Result<Given, Error> {
    let text = text.trim();
    if let Some(given) = shortcut(text) {
        return Ok(given);
    }
    if text.is_empty() || no_answer(text) {
        return Err(Error::NoAnswer { question: step.header(), text: text.to_owned() });
    }
    if !step.multi() {
        if let Some(label) = label(step, text) {
            return Ok(Given::labels(&[label]));
        }
        if let Some((head, tail)) = text.split_once(':')
            && let Some(label) = label(step, head)
            && let Some(typed) = typed(step, label, tail)
        {
            return Ok(Given::Chosen { labels: vec![label.to_string()], typed, other: None });
        }
        return Ok(Given::Other(text.to_string()));
    }
    let mut labels: Vec<String> = Vec::new();
    let mut rest: Vec<&str> = Vec::new();
    for part in text.split(',').map(str::trim).filter(|p| !p.is_empty()) {
        match label(step, part) {
            Some(label) if !labels.iter().any(|l| l == label) => labels.push(label.to_string()),
            Some(_) => {}
            None => rest.push(part),
        }
    }
    if labels.is_empty() {
        return Ok(Given::Other(text.to_string()));
    }
    let other = (!rest.is_empty()).then(|| rest.join(", "));
    Ok(Given::Chosen { labels, typed: Vec::new(), other })
}

/// "Measured: 3000/s, 1000/s, 10 GB": the values for the entries of an option; nothing where it has none.
pub(super) fn typed(step: &Step, label: &str, tail: &str) -> Option<Vec<String>> {
    let entries = step.option(label)?.writes.iter().filter(|w| w.is_entry()).count();
    match entries {
        0 => None,
        1 => Some(vec![tail.trim().to_owned()]),
        _ => Some(listed(tail).into_iter().map(ToOwned::to_owned).collect_vec()),
    }
}

/// The options that unparsed free text clearly means, with the note after a colon: "Tier 2: only the search is down",
/// or the number or word of exactly one option.
pub(super) fn meant(step: &Step, text: &str) -> Option<(Vec<&'static str>, String)> {
    if let Some((head, note)) = text.split_once(':')
        && let Some(label) = label(step, head).or_else(|| nearly(step, head))
    {
        return Some((vec![label], note.trim().to_owned()));
    }
    if !step.multi() {
        return nearly(step, text).map(|label| (vec![label], String::new()));
    }
    let parts = text.split([',', ';']).map(str::trim).filter(|p| !p.is_empty());
    let labels: Vec<_> = parts.map(|part| label(step, part).or_else(|| nearly(step, part))).collect::<Option<_>>()?;
    (!labels.is_empty()).then_some((labels, String::new()))
}

/// "spool: one, kafka: three" as the position of each name with its answer; `None` unless the text starts with a name.
pub(super) fn by_part<'t>(text: &'t str, names: &[&str]) -> Option<Vec<(usize, &'t str)>> {
    let (mut answers, mut offset) = (Vec::<(usize, std::ops::Range<usize>)>::new(), 0);
    for piece in text.split([',', ';', '\n']) {
        let end = offset + piece.len();
        let named = piece.split_once(':').and_then(|(head, answer)| {
            Some((names.iter().position(|name| name.eq_ignore_ascii_case(head.trim()))?, end - answer.len()..end))
        });
        match named {
            Some(answer) => answers.push(answer),
            // A comma that no name follows belongs to the answer.
            None => answers.last_mut()?.1.end = end,
        }
        offset = end + 1;
    }
    Some(answers.into_iter().map(|(position, range)| (position, text[range].trim())).collect_vec())
}

/// The label a text names, with or without the mark of the recommendation, whatever its case, spaces and full stop.
fn label(step: &Step, text: &str) -> Option<&'static str> {
    let plain = text.trim();
    let plain = plain.strip_suffix(RECOMMENDED.trim_start()).unwrap_or(plain);
    let same = |o: &&'static Choice| o.label.eq_ignore_ascii_case(plain.trim());
    let like = |label: &str| bare(label) == bare(plain);
    let near = || step.accepted().into_iter().find(|o| like(o.label) || former_label(o.label).is_some_and(like));
    step.accepted().into_iter().find(same).or_else(near).map(|o| o.label)
}

fn bare(text: &str) -> String {
    let text = text.trim_matches(|c: char| c.is_whitespace() || matches!(c, '.' | '!' | '"' | '\'' | '`' | '[' | ']'));
    text.to_lowercase().chars().filter(|c| !c.is_whitespace() && !matches!(c, '-' | '_')).collect()
}

/// The one option whose label has every word of a text. A number alone means a label with no other number, or with its
/// numeral.
fn nearly(step: &Step, text: &str) -> Option<&'static str> {
    const NUMERALS: [&str; 10] = ["one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
    // Words too common to identify a label.
    const SMALL: [&str; 8] = ["all", "and", "any", "for", "not", "the", "with", "without"];
    let words = |text: &str| -> Vec<String> {
        let split = text.split(|c: char| c.is_whitespace() || matches!(c, ',' | ';' | '-' | '_' | '/'));
        let plain = split.map(|w| w.trim_matches(|c: char| !c.is_alphanumeric()).to_lowercase());
        plain.filter(|w| !w.is_empty()).collect_vec()
    };
    let number = |w: &String| w.starts_with(|c: char| c.is_ascii_digit());
    let given = words(text);
    if !given.iter().any(|w| number(w) || w.len() > 2 && !SMALL.contains(&w.as_str())) {
        return None;
    }
    let fits = |o: &&'static Choice| {
        let label = words(o.label);
        if let [only] = given.as_slice()
            && number(only)
        {
            let numeral = only.parse().ok().and_then(|n: usize| NUMERALS.get(n.wrapping_sub(1)));
            let numbers = label.iter().filter(|w| number(w)).collect_vec();
            return numbers == [only] || numeral.is_some_and(|n| label == [*n]);
        }
        given.iter().all(|w| label.contains(w))
    };
    let only = |options: Vec<&'static Choice>| match options.into_iter().filter(fits).collect_vec()[..] {
        [only] => Some(only.label),
        _ => None,
    };
    only(step.options().collect_vec()).or_else(|| only(step.accepted()))
}

/// The text that a client sends for an unanswered question.
pub fn no_answer(text: &str) -> bool {
    text.trim().trim_matches(['[', ']', '.']).eq_ignore_ascii_case("no preference")
}

/// "unsure" or "skip: why", whatever the case; nothing for every other text.
pub fn shortcut(text: &str) -> Option<Given> {
    let text = text.trim();
    let lower = text.to_lowercase().replace('\u{2019}', "'");
    if matches!(
        lower.trim_end_matches('.'),
        "unsure"
            | "not sure"
            | "i don't know"
            | "i don't know yet"
            | "don't know"
            | "don't know yet"
            | "no idea"
            | "tbd"
            | "not known"
    ) {
        return Some(Given::Unsure);
    }
    // "Does not apply: it keeps nothing", also where that is no option.
    let (head, why) = text.split_once(':').unwrap_or((text, ""));
    if matches!(head.trim().trim_end_matches('.').to_lowercase().as_str(), "n/a" | "not applicable" | "does not apply")
    {
        let text = if why.trim().is_empty() { "It does not apply." } else { why.trim() };
        return Some(Given::Skip { reason: SkipReason::NotApplicable, text: text.into() });
    }
    if lower == "skip" {
        return Some(Given::Skip { reason: SkipReason::Later, text: String::new() });
    }
    let why = lower.strip_prefix("skip:")?.trim();
    let later = why.is_empty() || ["later", "not yet", "unknown"].iter().any(|w| why.starts_with(w));
    let reason = if later { SkipReason::Later } else { SkipReason::NotApplicable };
    let said = text.split_once(':').map_or("", |(_, said)| said.trim());
    Some(Given::Skip { reason, text: said.to_string() })
}
