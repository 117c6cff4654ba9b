//! Help: the keys that work where it was asked for, those of this view first, and the meaning of the counts in the header.

use ratatui::text::{Line, Span};

use super::{no_match, wrapped};
use crate::app::session::Screen;
use crate::app::session::lists::matches;
use crate::collect::CollectVec;
use crate::tui::app::App;
use crate::tui::keymap::label;
use crate::tui::text;
use crate::tui::theme::Role;

/// A heading, and rows of keys or counts with their meaning.
type Section = (&'static str, Vec<(String, &'static str)>);

fn sections(app: &App) -> Vec<Section> {
    let (contexts, glyphs) = (app.contexts_below(), &app.theme.glyphs);
    let section = |context| {
        let rows = app.keymap.reachable(contexts).filter(|(row, _)| row.context == context);
        let rows = rows.map(|(row, keys)| (keys.iter().map(|k| label(*k)).collect_vec().join(", "), row.long));
        (context.title(), rows.collect_vec())
    };
    let mut all: Vec<Section> = contexts.iter().copied().map(section).collect_vec();
    if app.session.screen == Screen::Overview {
        let signs = vec![
            (format!("{} ! ?", glyphs.error), "An error, a warning or an open point at this part or call"),
            ("1s, x3, 30%".to_owned(), "At a call: its timeout, its attempts, its share of the caller's requests"),
            ("dotted line".to_owned(), "The caller does not wait, or can respond without the callee"),
            ("~".to_owned(), "The number is based on a default"),
        ];
        all.insert(1, ("Signs on the map", signs));
    }
    if app.session.open {
        let counts = vec![
            (format!("{} errors", glyphs.error), "Proven: data is harmed, or requests fail"),
            (format!("{} warnings", glyphs.warn), "Proven, but smaller, or after a failure that is not stated"),
            ("? open points".to_owned(), "Problems that depend on an answer"),
            ("review".to_owned(), "Required answers that are missing"),
        ];
        all.insert(1, ("Counts in the header", counts));
    }
    all
}

/// The lines of help for the screen below the dialog.
pub(super) fn lines(app: &App, width: u16) -> Vec<Line<'static>> {
    let (t, filter, cells) = (&app.theme, &app.session.over_filter, usize::from(width));
    let (mut out, mut all) = (Vec::new(), 0);
    for (title, mut rows) in sections(app) {
        all += rows.len();
        rows.retain(|(keys, meaning)| matches(filter, &[keys, meaning]));
        if rows.is_empty() {
            continue;
        }
        if !out.is_empty() {
            out.push(Line::default());
        }
        out.push(Line::from(Span::styled(title, t.style(Role::Heading))));
        for (keys, meaning) in rows {
            let keys = text::pad(&keys, 18.min(cells / 2), t.glyphs.ellipsis);
            let room = cells.saturating_sub(text::width(&keys) + 3).max(1);
            for (i, part) in text::wrap(meaning, room).into_iter().enumerate() {
                let lead = if i == 0 { keys.clone() } else { " ".repeat(text::width(&keys)) };
                out.push(Line::from(vec![
                    Span::styled(format!(" {lead}"), t.style(Role::Key)),
                    Span::raw(format!("  {part}")),
                ]));
            }
        }
    }
    if out.is_empty() { wrapped(&no_match(filter, all, "key"), width, Role::Muted, t) } else { out }
}
