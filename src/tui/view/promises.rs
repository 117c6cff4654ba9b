//! The verdict on the promises, as the screens show it.

use ratatui::text::{Line, Span};

use crate::collect::CollectVec;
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

/// The first promises that are not kept, in up to `most` lines. A reason that does not fit gets a second line.
pub(super) fn not_kept(facts: &Assessment, cells: u16, most: usize, t: &Theme) -> Vec<Line<'static>> {
    let line = |promise: &Promise| {
        let role = match promise.state {
            State::Broken => Role::Danger,
            State::Open => Role::Warn,
            State::NotChecked | State::Kept => Role::Muted,
        };
        let state = format!("{}  ", promise.state.words());
        let room = usize::from(cells).saturating_sub(state.len());
        let fitted = |words: &str| text::truncate(&text::visible(words), room, t.glyphs.ellipsis).into_owned();
        let (indent, state) = (" ".repeat(state.len()), Span::styled(state, t.style(role)));
        let whole = format!("{}: {}", promise.text, promise.reason());
        if text::width(&whole) <= room || most < 2 {
            return vec![Line::from(vec![state, Span::raw(fitted(&whole))])];
        }
        vec![Line::from(vec![state, Span::raw(fitted(&promise.text))]), Line::from(indent + &fitted(&promise.reason()))]
    };
    let all = facts.promises().all().iter().filter(|promise| promise.state != State::Kept && !facts.is_pending());
    all.flat_map(line).take(most).collect_vec()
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
    all().flat_map(lines).take(rows).collect_vec()
}
