//! The end of a check: the promises, a line for the design and one for the review.

use super::page::Page;
use crate::cli::prelude::*;

use crate::app::report::check::CheckedBrief;
use crate::evaluation::promises::{Promises, State};
use crate::evaluation::rules::{Counts, PromiseKind, Unchecked};
use crate::text::agree;

/// `unlisted` counts the findings that are not listed, each with the reason.
pub(super) fn design(page: &mut Page, n: &Counts, unlisted: &[(usize, &str)], brief: &CheckedBrief<'_>) {
    let unlisted =
        unlisted.iter().filter(|(n, _)| *n > 0).map(|(n, word)| format!("; {n} {word}")).collect_vec().concat();
    let verdict = brief.promises.tally().verdict(n, &unlisted);
    page.say(0, format!("Design: {verdict} {}", Unchecked::sentences(&brief.unchecked)).trim_end());
}

/// Promises of one state that the short text lists.
const LISTED: usize = 4;

/// The promises that are not kept, each with its reason; with `all`, every promise with its evidence.
pub(super) fn promises(page: &mut Page, promises: &Promises, all: bool) {
    // The limits above have the checks.
    let promises = promises.all().iter().filter(|promise| all || promise.kind != PromiseKind::Check).collect_vec();
    if promises.iter().all(|promise| promise.state == State::Kept && !all) {
        return;
    }
    page.say(0, "Promises:");
    for group in promises.chunk_by(|a, b| a.state == b.state) {
        let state = group[0].state;
        let listed = match state {
            _ if all => group.len(),
            State::Kept => 0,
            _ if group.len() > LISTED => LISTED - 1,
            _ => group.len(),
        };
        for promise in &group[..listed] {
            page.labelled(state.words(), &promise.text, &promise.reason());
        }
        if listed < group.len() {
            let rest = if listed == 0 { count(group.len(), "other") } else { format!("{} more", group.len() - listed) };
            page.labelled(state.words(), &format!("{rest} (--all shows the evidence)"), "");
        }
    }
    page.gap();
}

/// `known` counts the required answers in the baseline, and `file` is the brief as the argument of a command.
pub(super) fn review(page: &mut Page, n: &Counts, (invalid_waivers, known): (usize, usize), file: &str) {
    let missing = |n: usize, what: &str| format!("{} {} missing", count(n, what), agree(n, "is", "are"));
    let (required, optional) = (n.required - invalid_waivers, n.missing_answers + n.other_gaps - n.required);
    let invalid = format!("{} {} not valid", count(invalid_waivers, "waiver"), agree(invalid_waivers, "is", "are"));
    let mut parts = Vec::from_iter((invalid_waivers > 0).then_some(invalid));
    parts.extend((required > 0).then(|| missing(required, "answer")));
    let (text, next) = match (parts.is_empty(), optional) {
        (true, _) if known > 0 => {
            return page.say(0, &format!("Review: no new answer is missing; {known} in the baseline."));
        }
        (true, 0) => return page.say(0, "Review: no answer is missing."),
        (true, _) => (format!("complete; {}", missing(optional, "optional answer")), "--all lists them".to_owned()),
        (false, _) if required == 0 => (parts.join(", and "), "--all says why".to_owned()),
        (false, _) => (parts.join(", and "), format!("dsbench ask {file}")),
    };
    page.wrap(0, format!("Review: {text}").split(' ').chain([format!("({next}).").as_str()]));
}
