//! The steps of a counterexample as a Mermaid sequence diagram.

use std::fmt::Write;

use crate::documents::export::escape::mermaid as label;

/// Markers for the end of a step's main clause; the remainder becomes a note.
const CLAUSES: [&str; 10] = [
    ", and ",
    ", which ",
    ", but ",
    ", drops ",
    ", confirmed ",
    " and is ",
    " and gets ",
    " and drops ",
    " and stops ",
    " and must ",
];

/// The steps of a counterexample as messages between clients and replicas. Empty if a step names no participant.
pub fn sequence(steps: &[String]) -> String {
    let mut actors: Vec<String> = Vec::new();
    let mut lines = String::new();
    for step in steps {
        let end = CLAUSES.iter().filter_map(|clause| step.find(clause)).min().unwrap_or(step.len());
        let (main, rest) = step.split_at(end);
        let named = actors_of(main);
        let Some((from, start, _)) = named.first().cloned() else { return String::new() };
        // "replicas 0 and 1" act together, so the first represents both.
        let end = named.iter().filter(|(_, at, _)| *at == start).map(|(.., end)| *end).max().unwrap_or(start);
        let mut place = |name: &str| {
            actors.iter().position(|a| a == name).unwrap_or_else(|| {
                actors.push(name.to_owned());
                actors.len() - 1
            })
        };
        let who = place(&from);
        let mut targets: Vec<_> = named[1..].iter().filter(|(name, at, _)| *name != from && *at >= end).collect();
        let before = &main[end..targets.first().map_or(main.len(), |(_, start, _)| *start)];
        // Nodes after "by", such as voters, are not recipients of a message.
        if before.ends_with(" by ") || start > 0 {
            targets.clear();
        }
        let words = match targets.as_slice() {
            // A sentence that does not start with a participant is kept whole.
            [] if start > 0 => main,
            [] => &main[end..],
            _ => before,
        };
        let words = words.trim();
        let words = ["at", "from", "to", "of"].iter().fold(words, |t, w| t.strip_suffix(&format!(" {w}")).unwrap_or(t));
        for (name, ..) in &targets {
            let to = place(name);
            let _ = writeln!(lines, "  a{who}->>a{to}: {}", label(words));
        }
        if targets.is_empty() {
            let _ = writeln!(lines, "  Note over a{who}: {}", wrapped(words));
        }
        let by_target = rest.starts_with(", which ") || rest.starts_with(", confirmed ");
        let rest = rest.trim_start_matches([',', ' ']);
        let rest = ["and ", "which "].iter().fold(rest, |t, w| t.strip_prefix(w).unwrap_or(t));
        let (about, rest) = match actors_of(rest).first() {
            Some((name, 0, end)) => (place(name), rest[*end..].trim_start()),
            _ => (targets.last().filter(|_| by_target).map_or(who, |(name, ..)| place(name)), rest),
        };
        if !rest.is_empty() {
            let _ = writeln!(lines, "  Note over a{about}: {}", wrapped(rest));
        }
    }
    let mut out = String::from("```mermaid\nsequenceDiagram\n");
    for (i, name) in actors.iter().enumerate() {
        let _ = writeln!(out, "  participant a{i} as {}", label(name));
    }
    out + &lines + "```"
}

/// A label with line breaks, so that long notes do not widen the diagram.
fn wrapped(text: &str) -> String {
    const WIDTH: usize = 32;
    let mut lines = vec![String::new()];
    for word in text.split(' ') {
        if let Some(last) = lines.last_mut().filter(|l| l.is_empty() || l.len() + word.len() < WIDTH) {
            if !last.is_empty() {
                last.push(' ');
            }
            last.push_str(word);
        } else {
            lines.push(word.to_owned());
        }
    }
    lines.iter().map(|line| label(line)).collect::<Vec<_>>().join("<br/>")
}

/// The participants that a step names, with their byte ranges; "replicas 0 and 1" are two.
fn actors_of(step: &str) -> Vec<(String, usize, usize)> {
    const KINDS: [(&str, &str); 7] = [
        ("fallback node ", "fallback node"),
        ("replicas ", "replica"),
        ("nodes ", "node"),
        ("client ", "client"),
        ("replica ", "replica"),
        ("node ", "node"),
        ("site ", "site"),
    ];
    let mut out = Vec::new();
    let mut at = 0;
    while at < step.len() {
        let rest = &step[at..];
        let starts = at == 0 || !step[..at].ends_with(char::is_alphanumeric);
        let kind = KINDS.iter().find(|(word, _)| starts && rest.starts_with(word));
        let Some((word, kind)) = kind else {
            at += rest.chars().next().map_or(1, char::len_utf8);
            continue;
        };
        let begin = at;
        at += word.len();
        let mut first = true;
        loop {
            let gap =
                if first { "" } else { [", ", " and "].into_iter().find(|g| step[at..].starts_with(g)).unwrap_or("-") };
            let digits = step.get(at + gap.len()..).map_or(0, |t| t.bytes().take_while(u8::is_ascii_digit).count());
            if digits == 0 || gap == "-" || (!first && !word.ends_with("s ")) {
                break;
            }
            let number = &step[at + gap.len()..at + gap.len() + digits];
            at += gap.len() + digits;
            out.push((format!("{kind} {number}"), begin, at));
            first = false;
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_become_messages_between_those_that_they_name() {
        let steps = [
            "client 1 writes value 1 with timestamp 10 at replicas 0 and 1 and is acknowledged",
            "client 1 writes value 2 at node 1, which acknowledges it at once",
            "node 2 is elected in term 2 by node 3 and node 4 without value 1",
            "node 2 copies the log of node 1, and node 1 acknowledges value 2",
            "a read from replicas 0 and 1 would get value 1",
        ];
        let text = sequence(&steps.map(str::to_owned));
        let want = "```mermaid\nsequenceDiagram\n  participant a0 as client 1\n  participant a1 as replica 0\n  \
                    participant a2 as replica 1\n  participant a3 as node 1\n  participant a4 as node 2\n  \
                    a0->>a1: writes value 1 with timestamp 10\n  a0->>a2: writes value 1 with timestamp 10\n  \
                    Note over a0: is acknowledged\n  a0->>a3: writes value 2\n  Note over a3: acknowledges it at once\n  \
                    Note over a4: is elected in term 2 by node 3<br/>and node 4 without value 1\n  \
                    a4->>a3: copies the log\n  Note over a3: acknowledges value 2\n  \
                    Note over a1: a read from replicas 0 and 1<br/>would get value 1\n```";
        assert_eq!(text, want);
        assert_eq!(sequence(&["something happens".to_owned()]), "");
    }
}
