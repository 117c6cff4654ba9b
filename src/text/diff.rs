//! A line diff of two texts for display, with a few lines of context around each change.

use similar::{Algorithm, ChangeTag, capture_diff_slices};

use crate::collect::CollectVec;

/// Unchanged lines shown before and after a change.
const CONTEXT: usize = 2;
/// Limit on old lines times new lines, because a diff of two unrelated texts takes quadratic time.
const MAX_LINE_PAIRS: usize = 4_000_000;

/// One line of a comparison.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Line<'a> {
    Same(&'a str),
    Gone(&'a str),
    New(&'a str),
}

/// Every line of both texts in order.
pub fn compare<'a>(old: &'a str, new: &'a str) -> Vec<Line<'a>> {
    let (a, b): (Vec<&str>, Vec<&str>) = (old.lines().collect_vec(), new.lines().collect_vec());
    let head = a.iter().zip(&b).take_while(|(x, y)| x == y).count();
    let tail = a[head..].iter().rev().zip(b[head..].iter().rev()).take_while(|(x, y)| x == y).count();
    let (mid_a, mid_b) = (&a[head..a.len() - tail], &b[head..b.len() - tail]);
    let mut out: Vec<Line<'a>> = a[..head].iter().map(|l| Line::Same(l)).collect_vec();
    compare_middle(mid_a, mid_b, &mut out);
    out.extend(a[a.len() - tail..].iter().map(|l| Line::Same(l)));
    out
}

/// Compares the lines between the common ends. Above the limit, all of them count as changed.
fn compare_middle<'a>(old: &[&'a str], new: &[&'a str], out: &mut Vec<Line<'a>>) {
    if (old.len() + 1).saturating_mul(new.len() + 1) > MAX_LINE_PAIRS {
        out.extend(old.iter().map(|l| Line::Gone(l)));
        out.extend(new.iter().map(|l| Line::New(l)));
        return;
    }
    for op in capture_diff_slices(Algorithm::Myers, old, new) {
        out.extend(op.iter_changes(old, new).map(|change| match change.tag() {
            ChangeTag::Equal => Line::Same(change.value()),
            ChangeTag::Delete => Line::Gone(change.value()),
            ChangeTag::Insert => Line::New(change.value()),
        }));
    }
}

/// The diff as text: `-` marks removed lines, `+` added lines and `...` omitted lines. Empty for equal texts.
pub fn difference(old: &str, new: &str) -> String {
    let lines = compare(old, new);
    let changed: Vec<usize> =
        lines.iter().enumerate().filter(|(_, l)| !matches!(l, Line::Same(_))).map(|(i, _)| i).collect_vec();
    let mut out = String::new();
    let mut next = 0;
    for (n, at) in changed.iter().enumerate() {
        let from = at.saturating_sub(CONTEXT).max(next);
        if from > next || (n == 0 && from > 0) {
            out.push_str("...\n");
        }
        let to = (at + CONTEXT + 1).min(lines.len());
        for line in &lines[from..to.max(from)] {
            let (sign, text) = match line {
                Line::Same(t) => (' ', t),
                Line::Gone(t) => ('-', t),
                Line::New(t) => ('+', t),
            };
            out.push(sign);
            out.push(' ');
            out.push_str(text);
            out.push('\n');
        }
        next = to.max(next);
    }
    if !changed.is_empty() && next < lines.len() {
        out.push_str("...\n");
    }
    // Texts that differ only in line endings have no changed line to show.
    if changed.is_empty() && old != new { "the versions differ only in line endings\n".to_owned() } else { out }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn changes_are_shown_with_their_context() {
        let old = "a\nb\nc\nd\ne\nf\ng\nh\n";
        let new = "a\nb\nc\nd\nE\nf\ng\nh\n";
        assert_eq!(difference(old, new), "...\n  c\n  d\n- e\n+ E\n  f\n  g\n...\n");
        assert_eq!(difference(old, old), "");
        assert_eq!(difference("", "x\n"), "+ x\n");
        assert_eq!(difference("a\nx\nb\n", "a\nb\n"), "  a\n- x\n  b\n");
        assert!(difference("a\n", "a").contains("line endings"));
    }

    proptest! {
        #[test]
        fn either_text_can_be_read_off_the_comparison(
            old in proptest::collection::vec("[ab]{0,1}", 0..12),
            new in proptest::collection::vec("[ab]{0,1}", 0..12),
        ) {
            let (old, new) = (old.join("\n"), new.join("\n"));
            let lines = compare(&old, &new);
            let side = |gone: bool| lines.iter().filter_map(|l| match l {
                Line::Same(t) => Some(*t),
                Line::Gone(t) => gone.then_some(*t),
                Line::New(t) => (!gone).then_some(*t),
            }).collect::<Vec<_>>();
            prop_assert_eq!(side(true), old.lines().collect::<Vec<_>>());
            prop_assert_eq!(side(false), new.lines().collect::<Vec<_>>());
        }
    }
}
