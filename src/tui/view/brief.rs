//! The Brief screen: the rendered document, scrolled to the last change.

use ratatui::Frame;
use ratatui::layout::Rect;

use super::{drawing, focused, note, page, pane};
use crate::app::session::Paper;
use crate::collect::CollectVec;
use crate::model::system::System;
use crate::tui::app::{App, Preview};

pub(super) fn draw(app: &mut App, frame: &mut Frame, area: Rect) {
    let focus = focused(app);
    let t = app.theme.clone();
    let inner = pane(frame, area, app.session.paper.title(), focus, &t);
    let (cells, s) = (usize::from(inner.width), &app.session);
    if !s.describes_something() && !s.doc.worked_on() {
        return note(frame, inner, "The document appears with the first answers.", &t);
    }
    let sought = s.paper_filter.clone();
    if app.session.paper != Paper::Document {
        let system = System::new(app.session.doc.brief());
        let lines = match app.session.paper {
            Paper::Topology => drawing::topology(&system, cells, &t),
            _ => drawing::calls(&system, cells, &t),
        };
        drop(system);
        return page::draw(app, frame, inner, ("drawing", &sought), lines.len(), |at| lines[at].clone());
    }
    let state = app.session.state();
    app.paper_missed = None;
    if !app.preview.as_ref().is_some_and(|p| p.state == state && p.cells == cells) {
        // Rendering takes longer than a frame.
        if app.session.beside {
            app.paper_missed = Some((state, cells));
        } else {
            let shown = app.preview.take().and_then(|p| p.shown);
            let preview = Preview::new(&app.session.markdown(), (state, cells), &t);
            app.preview = Some(Preview { shown, ..preview });
        }
    }
    // The previous document stays until the new one arrives, if its width still fits.
    if app.preview.as_ref().is_none_or(|p| p.cells != cells) {
        return note(frame, inner, "Creating the document ...", &t);
    }
    let Some(mut preview) = app.preview.take() else { return };
    if preview.shown != app.session.touched {
        preview.shown.clone_from(&app.session.touched);
        if let Some(line) = preview.shown.as_deref().and_then(|path| place(&preview, path)) {
            app.offsets.insert("brief", line.saturating_sub(2));
        }
    }
    page::draw(app, frame, inner, ("brief", &sought), preview.rendered.len(), |at| preview.rendered.line(at));
    app.preview = Some(preview);
}

/// The line that names most of the path: the entity, then the field.
fn place(preview: &Preview, path: &str) -> Option<usize> {
    let steps: Vec<&str> = path.split('.').collect_vec();
    let id = steps.get(1)?;
    let start = preview.source.find(id)?;
    let field = steps.last().map(|f| f.replace('_', " "));
    let at = field.and_then(|f| preview.source[start..].find(&f)).map_or(start, |i| start + i);
    Some(preview.rendered.line_at(at))
}
