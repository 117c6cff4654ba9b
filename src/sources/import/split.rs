//! Splits a text into documents, so that a broken one does not affect the others. Tool output around manifests is
//! skipped.

use serde::de::IgnoredAny;

/// The documents of a text with the number of their first line, from 1.
pub fn documents(text: &str) -> Vec<(u32, &str)> {
    let mut out = Vec::new();
    for (line, yaml) in yaml(text) {
        json(line, yaml, &mut out);
    }
    out.retain(|(_, text)| text.lines().any(has_content));
    out
}

fn has_content(line: &str) -> bool {
    let line = line.trim();
    !line.is_empty() && !line.starts_with(['#', '%']) && line != "---" && line != "..." && !line.starts_with("--- #")
}

/// Whether a line is a marker of YAML: `---` or `...`.
fn marks(line: &str, marker: &str) -> bool {
    line.strip_prefix(marker).is_some_and(|rest| rest.is_empty() || rest.starts_with(char::is_whitespace))
}

/// Helm starts each manifest with this comment.
const HELM: &str = "# Source: ";

/// Starts of lines that a terminal shows above the output of a command.
const ABOVE: [&str; 3] = ["$ ", "Warning: ", "WARNING: "];

/// Keys that every resource has once.
const KEYS: [&str; 3] = ["apiVersion:", "kind:", "metadata:"];

fn yaml(text: &str) -> Vec<(u32, &str)> {
    let mut out = Vec::new();
    // The first line and byte of the open document; none within the notes of a chart.
    let mut open = Some((1, 0));
    let (mut at, mut keys, mut content) = (0, [false; 3], false);
    let mut lines = (1..).zip(text.split_inclusive('\n')).peekable();
    while let Some((number, full)) = lines.next() {
        let line = full.trim_end();
        let (here, below) = (Some((number, at)), Some((number + 1, at + full.len())));
        let key = KEYS.iter().position(|key| line.starts_with(key));
        let resource = keys.contains(&true);
        let helm = marks(line, "---") && lines.peek().is_some_and(|(_, next)| next.starts_with(HELM));
        // Whether the open document counts, and where the next one starts.
        let ends = if open.is_none() {
            helm.then_some((false, here))
        } else if marks(line, "---") {
            let report = helm && out.is_empty() && !text[..at].contains("kind") && !text[..at].contains("services:");
            Some((!report, here))
        } else if matches!(line, "HOOKS:" | "MANIFEST:") {
            Some((resource, below))
        } else if line == "NOTES:" && (resource || !content) {
            Some((true, None))
        } else if marks(line, "...") || line.starts_with("```") || !content && ABOVE.iter().any(|s| line.starts_with(s))
        {
            Some((true, below))
        } else {
            // `cat *.yaml` joins resources without a marker.
            (key.is_some() && !keys.contains(&false)).then_some((true, here))
        };
        if let Some((counts, next)) = ends {
            if let Some((first, start)) = open {
                out.push((first, if counts { &text[start..at] } else { "" }));
            }
            (open, keys, content) = (next, [false; 3], false);
        }
        if open != below {
            content |= has_content(line);
        }
        if let Some(key) = key {
            keys[key] = true;
        }
        at += full.len();
    }
    out.extend(open.map(|(first, start)| (first, &text[start..])));
    out
}

/// Adds each JSON value of a stream, as `jq` prints them. Any other text is one document.
fn json<'t>(mut line: u32, mut rest: &'t str, out: &mut Vec<(u32, &'t str)>) {
    while let Some(end) = first_value(rest).filter(|end| rest[*end..].trim_start().starts_with(['{', '['])) {
        let (one, others) = rest.split_at(end);
        out.push((line, one));
        line += u32::try_from(one.matches('\n').count()).unwrap_or_default();
        rest = others;
    }
    out.push((line, rest));
}

/// Where the object or array at the start of a text ends.
fn first_value(text: &str) -> Option<usize> {
    let above: usize = text.split_inclusive('\n').take_while(|line| !has_content(line)).map(str::len).sum();
    let value = text[above..].trim_start();
    if !value.starts_with(['{', '[']) || value.starts_with("{{") || value.starts_with("{%") {
        return None;
    }
    let start = text.len() - value.len();
    let mut values = serde_json::Deserializer::from_str(value).into_iter::<IgnoredAny>();
    if values.next()?.is_ok() {
        return Some(start + values.byte_offset());
    }
    // A broken object ends where a line starts the next one.
    let next = value.match_indices("\n{").find(|(i, _)| !value[..*i].trim_end().ends_with([',', '[', ':']));
    next.filter(|_| value.starts_with('{')).map(|(i, _)| start + i + 1)
}
