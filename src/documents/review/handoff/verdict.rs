//! Finds the verdict of a reply: after its label, or on the next line if the label is alone.

use super::reply::leveled;
use crate::collect::CollectVec;
use crate::model::brief::ReviewNoteVerdict::{self, Agree, Object, Unsure};

/// A verdict, with its original line if that has conditions or is not understood.
type Verdict = (ReviewNoteVerdict, Option<String>);

/// The first verdict of a text, and the text without the lines that only state a verdict.
pub(super) fn take(text: &str) -> (Option<Verdict>, String) {
    let mut lines: Vec<&str> = text.lines().collect_vec();
    let mut found = None;
    for at in 0..lines.len() {
        let Some(mut said) = after_label(lines[at]) else { continue };
        let mut last = at;
        if said.is_empty()
            && let Some(below) = (at + 1..lines.len()).find(|i| !lowercase_words(lines[*i]).is_empty())
        {
            let line = lines[below];
            let other_part = line.trim_start().starts_with('#') && parse_verdict(&lowercase_words(line)).is_none();
            if !other_part && leveled(line.trim()).is_none() && after_label(line).is_none() {
                (said, last) = (lowercase_words(line), below);
            }
        }
        let line = lines[last].trim();
        // A form that was not filled in lists all three.
        let stated = !said.is_empty() && !line.to_ascii_lowercase().contains("agree, object");
        lines[at..=last].fill("");
        if stated && found.is_none() {
            found =
                Some(parse_verdict(&said).map_or_else(|| (Unsure, Some(line.to_owned())), |verdict| (verdict, None)));
        }
        // The reason for a verdict is a comment of a reply that has no others.
        if stated && last > at && said.len() > 4 && parse_verdict(&said).is_some() {
            lines[last] = line;
        }
    }
    (found, lines.join("\n"))
}

fn lowercase_words(line: &str) -> Vec<String> {
    line.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty()).map(str::to_lowercase).collect_vec()
}

/// The words after "Verdict" at the start of a line.
fn after_label(line: &str) -> Option<Vec<String>> {
    let mut words = lowercase_words(line);
    let label = words.iter().position(|w| !matches!(w.as_str(), "final" | "overall" | "my" | "review"))?;
    (words[label] == "verdict").then(|| words.split_off(label + 1))
}

/// The verdict that some words state without a condition.
fn parse_verdict(words: &[String]) -> Option<ReviewNoteVerdict> {
    let words: Vec<&str> =
        words.iter().map(String::as_str).skip_while(|w| matches!(*w, "i" | "we" | "is")).collect_vec();
    let limited = words.iter().any(|w| matches!(*w, "but" | "not" | "only" | "after" | "with" | "if" | "once"));
    match words.as_slice() {
        ["no", "objection" | "objections", ..]
        | ["approve" | "approved" | "lgtm" | "accept" | "accepted" | "agree" | "agreed", ..] => {
            (!limited).then_some(Agree)
        }
        ["reject" | "rejected" | "disagree" | "object" | "objection", ..]
        | ["no"]
        | ["no", "go", ..]
        | ["request", "changes", ..]
        | ["changes", "requested", ..] => Some(Object),
        ["unsure", ..] => Some(Unsure),
        _ => None,
    }
}
