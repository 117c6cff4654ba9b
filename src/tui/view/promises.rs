//! The verdict on the promises, as the screens show it.

use ratatui::text::{Line, Span};

use crate::evaluation::assessment::Assessment;
use crate::evaluation::promises::{Promise, State};
use crate::tui::text;
use crate::tui::theme::{Role, Theme};

/// The sentence on the promises with its colour, which is green only for a sound design.
pub(super) fn verdict(facts: &Assessment) -> (String, Role) {
    let tally = facts.promises().tally();
    match () {
        () if facts.is_pending() => ("The promises are being checked.".to_owned(), Role::Muted),
        () if facts.is_green() => (format!("No problems found. {}", tally.sentence()), Role::Good),
        () => (tally.sentence(), if tally.broken > 0 { Role::Danger } else { Role::Text }),
    }
}

/// One line for each of the first promises that are not kept.
pub(super) fn not_kept(facts: &Assessment, cells: u16, most: usize, t: &Theme) -> Vec<Line<'static>> {
    let line = |promise: &Promise| {
        let role = match promise.state {
            State::Broken => Role::Danger,
            State::Open => Role::Warn,
            State::NotChecked | State::Kept => Role::Muted,
        };
        let state = format!("{}  ", promise.state.words());
        let words = format!("{}: {}", promise.text, promise.reason());
        let words =
            text::truncate(&text::visible(&words), usize::from(cells).saturating_sub(state.len()), t.glyphs.ellipsis)
                .into_owned();
        Line::from(vec![Span::styled(state, t.style(role)), Span::raw(words)])
    };
    let all = facts.promises().all().iter().filter(|promise| promise.state != State::Kept && !facts.is_pending());
    all.take(most).map(line).collect()
}

/// The promises that are kept, each above its evidence if there are rows for all of that.
pub(super) fn kept(facts: &Assessment, cells: u16, rows: usize, t: &Theme) -> Vec<Line<'static>> {
    let all = || facts.promises().all().iter().filter(|promise| promise.state == State::Kept && !facts.is_pending());
    let fitted = |words: &str| {
        text::truncate(&text::visible(words), usize::from(cells).saturating_sub(6), t.glyphs.ellipsis).into_owned()
    };
    let has_room = 2 * all().count() <= rows;
    let lines = |promise: &Promise| {
        let head = Line::from(vec![Span::styled("kept  ", t.style(Role::Good)), Span::raw(fitted(&promise.text))]);
        let evidence = || Line::styled(format!("      {}", fitted(&promise.evidence)), t.style(Role::Muted));
        [head].into_iter().chain(has_room.then(evidence))
    };
    all().flat_map(lines).take(rows).collect()
}
