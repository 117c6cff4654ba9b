//! Compares two versions of a document sentence by sentence.

use crate::collect::CollectVec;

/// A topic with the sentences that are only in one version.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Changed {
    /// The name of the topic, or the heading above it.
    pub topic: String,
    pub before: Vec<String>,
    pub after: Vec<String>,
}

/// The topics that differ between two documents without front matter, in the order of the second one.
pub fn changed(before: &str, after: &str) -> Vec<Changed> {
    let (old, new) = (topics(before), topics(after));
    let names = new.iter().chain(&old).map(|(name, _)| name);
    let mut out: Vec<Changed> = Vec::new();
    for name in names {
        if out.iter().any(|c| c.topic == *name) {
            continue;
        }
        let of = |all: &[(String, Vec<String>)]| -> Vec<String> {
            all.iter().filter(|(n, _)| n == name).flat_map(|(_, said)| said.clone()).collect_vec()
        };
        let (was, is) = (of(&old), of(&new));
        let only =
            |these: &[String], those: &[String]| these.iter().filter(|s| !those.contains(s)).cloned().collect_vec();
        out.push(Changed { topic: name.clone(), before: only(&was, &is), after: only(&is, &was) });
    }
    out.retain(|c| !c.before.is_empty() || !c.after.is_empty());
    out
}

/// The topics of a document with their sentences. A table row counts as one; diagrams repeat the text and are skipped.
fn topics(document: &str) -> Vec<(String, Vec<String>)> {
    let mut out = vec![("Opening page".to_owned(), Vec::new())];
    let (mut diagram, mut opening) = (false, true);
    let lines: Vec<&str> = document.lines().collect_vec();
    for (i, line) in lines.iter().enumerate() {
        let fence = line.starts_with("```");
        diagram ^= fence;
        // The head of a table is the same in most versions.
        let head =
            line.starts_with('|') && lines.get(i + 1).is_some_and(|l| l.starts_with("|-") || l.starts_with("| -"));
        if diagram || fence || head || line.is_empty() {
            continue;
        }
        if let Some(heading) = line.strip_prefix("## ").or_else(|| line.strip_prefix("### ")) {
            let name = heading.trim_start_matches(|c: char| c.is_ascii_digit() || c == ' ');
            out.push((name.to_owned(), Vec::new()));
            opening = false;
            continue;
        }
        // List markers are not part of a sentence.
        let item = line.trim_start_matches(|c: char| c.is_ascii_digit());
        let mut text = item.strip_prefix(". ").or_else(|| line.strip_prefix("- ")).unwrap_or(line);
        if let Some((name, rest)) = line.strip_prefix("**").and_then(|l| l.split_once(".** ")).filter(|_| !opening) {
            out.push((name.to_owned(), Vec::new()));
            text = rest;
        }
        let said = if let Some(row) = text.strip_prefix('|') {
            let cells: Vec<&str> = row.trim_end_matches('|').split(" | ").map(str::trim).collect_vec();
            if cells[0].starts_with("--") { Vec::new() } else { vec![cells.join(", ").replace("**", "")] }
        } else {
            sentences(text)
        };
        if let Some((_, all)) = out.last_mut() {
            all.extend(said);
        }
    }
    out
}

/// Sentences end at a full stop before a space, outside quotes, code and brackets.
fn sentences(text: &str) -> Vec<String> {
    let mut out = vec![String::new()];
    let (mut quoted, mut code, mut depth) = (false, false, 0_usize);
    for (i, c) in text.char_indices() {
        match c {
            '"' if !code => quoted = !quoted,
            '`' => code = !code,
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            _ => {}
        }
        if let Some(last) = out.last_mut() {
            last.push(c);
        }
        let ends = matches!(c, '.' | '?') && !quoted && !code && depth == 0 && text[i + 1..].starts_with([' ', '*']);
        if ends && !text[i + 1..].trim_start_matches('*').is_empty() {
            out.push(String::new());
        }
    }
    out.iter()
        .map(|s| s.trim().trim_matches('*').trim().replacen("Fix:* ", "Fix: ", 1))
        .filter(|s| !s.is_empty())
        .collect_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_sentences_that_differ_are_told() {
        let before = "# A\n\n**Not ready.** One error.\n\n## 1 Brief\n\n**Goals.** Sell. Ship (a. b).\n\n| a | b |\n| - | - |\n| x | 1 |\n";
        let after = before.replace("Sell.", "Sell more.").replace("| x | 1 |", "| x | 2 |");
        let found = changed(before, &after);
        assert_eq!(found.len(), 1, "{found:?}");
        assert_eq!(
            (found[0].topic.as_str(), &found[0].before[..]),
            ("Goals", &["Sell.".to_owned(), "x, 1".into()][..])
        );
        assert_eq!(found[0].after, ["Sell more.", "x, 2"]);
        assert_eq!(changed(before, before), []);
    }
}
