//! Charts: a summary sentence above a line plot, a heat map or bars. Labels and marks repeat the meaning of the
//! colours.

mod bars;
mod heat;
mod plot;

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use super::{no_match, note, pane, wrapped};
use crate::collect::CollectVec;
use crate::evaluation::numbers::charts::{Chart, Drawn, Picture};
use crate::tui::app::App;
use crate::tui::text;
use crate::tui::theme::{Role, Theme};
use crate::tui::widget::scroll;

/// Below this height, no blank row separates the summary from the chart.
const AIRY: usize = 14;

/// The chart on screen 3, or its values as a table.
pub(super) fn screen(app: &mut App, frame: &mut Frame, area: Rect) {
    let t = app.theme.clone();
    let shown = app.session.charts_shown();
    let (at, total) = (app.session.charts.list.cursor.min(shown.len().saturating_sub(1)), shown.len());
    let Some((chart, of)) = shown.get(at).copied() else {
        let inner = pane(frame, area, "Charts", true, &t);
        let text = match app.session.charts.list.filter.as_str() {
            "" => "No chart: no number changes within its range. c shows the table.".to_owned(),
            filter => no_match(filter, app.session.charts_listed().shown.len(), "chart"),
        };
        return note(frame, inner, &text, &t);
    };
    let title = format!("{}  {} of {total}", text::visible(&chart.title_of(&of)), at + 1);
    let inner = pane(frame, area, &title, true, &t);
    let inner = Rect { x: inner.x + 1, width: inner.width.saturating_sub(2), ..inner };
    let (values, top) = (app.session.charts.values, app.session.charts.top);
    let Some(picture) = app.sheet(chart, of) else {
        let text = "Calculating by simulation; the result appears when it is ready.";
        return note(frame, inner, text, &t);
    };
    let (cells, rows) = (usize::from(inner.width), usize::from(inner.height));
    let lines = if values { table(chart, picture, cells, &t) } else { lines(chart, picture, cells, rows, &t) };
    scroll::draw(frame, inner, &lines, top.min(lines.len().saturating_sub(rows)), &t);
}

/// Names the charts without a visible change in the last row of the table of numbers; returns the rows above it.
pub(super) fn left_out(app: &App, frame: &mut Frame, area: Rect) -> Rect {
    if app.session.works_beside() || !app.session.numbers.filter.is_empty() || area.height < 8 {
        return area;
    }
    let found = app.session.charts_listed();
    let mut titles = found.flat.iter().filter_map(|(id, at)| Some(Chart::named(id)?.title_of(at)));
    let Some(first) = titles.next() else { return area };
    let more = match titles.count() {
        0 => String::new(),
        n => format!(" and {n} more"),
    };
    let (above, last) = (Rect { height: area.height - 1, ..area }, Rect { y: area.bottom() - 1, height: 1, ..area });
    let lead = "Flat, no chart: ";
    let room = usize::from(area.width).saturating_sub(lead.len() + more.len());
    let title = text::truncate(&text::visible(&first), room, app.theme.glyphs.ellipsis).into_owned();
    let text = format!("{lead}{title}{more}");
    frame.buffer_mut().set_string(last.x, last.y, text, app.theme.style(Role::Muted));
    above
}

/// A picture in `cells` columns and at most `rows` rows.
pub(super) fn lines(chart: &Chart, p: &Picture, cells: usize, rows: usize, t: &Theme) -> Vec<Line<'static>> {
    let role = if p.crosses() { Role::Danger } else { Role::Text };
    let mut out = wrapped(&p.result, cells as u16, role, t);
    if rows >= AIRY {
        out.push(Line::default());
    }
    let room = (cells, rows.saturating_sub(out.len()));
    out.extend(match &p.drawn {
        Drawn::Lines(_) => plot::lines(chart, p, &p.in_sight(chart), room, t).unwrap_or_default(),
        Drawn::Heat(heat) => heat::lines(chart, heat, p.here.as_ref(), room, t),
        Drawn::Bars(bars) => bars::lines(chart, bars, p.limit.as_ref(), room, t),
    });
    out
}

/// The same values as a table.
fn table(chart: &Chart, p: &Picture, cells: usize, t: &Theme) -> Vec<Line<'static>> {
    let rows = p.rows(chart);
    let columns = rows.heads.len().max(1);
    let wide = |c: usize| {
        rows.rows.iter().filter_map(|r| r.get(c)).chain(rows.heads.get(c)).map(|x| text::width(x)).max().unwrap_or(1)
    };
    let most = (cells / columns).saturating_sub(1).max(4);
    let widths: Vec<usize> =
        (0..columns).map(|c| wide(c).min(most.max(if c == 0 { 20.min(cells / 2) } else { 0 }))).collect_vec();
    let line = |row: &[String], role: Role| {
        let mut spans = Vec::new();
        for (c, width) in widths.iter().enumerate() {
            let cell = row.get(c).map_or("", String::as_str);
            let shown = text::visible(cell);
            let text_of = if c == 0 {
                text::pad(&shown, *width, t.glyphs.ellipsis)
            } else {
                text::pad_left(&shown, *width, t.glyphs.ellipsis)
            };
            spans.push(Span::styled(format!("{text_of} "), t.style(role)));
        }
        Line::from(spans)
    };
    let mut out = vec![line(&rows.heads, Role::Muted)];
    out.extend(rows.rows.iter().map(|r| line(r, Role::Number)));
    if let Some(here) = &p.here {
        out.push(Line::default());
        out.extend(wrapped(&format!("this design: {}", here.text), cells as u16, Role::Changed, t));
    }
    if let Some(limit) = &p.limit {
        let line = format!("{}: {}", limit.name, chart.y.unit.show(limit.value));
        out.extend(wrapped(&line, cells as u16, Role::Text, t));
    }
    for note in &p.notes {
        out.extend(wrapped(note, cells as u16, Role::Muted, t));
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::numbers::charts::{CHARTS, Grade};
    use crate::model::system::System;
    use crate::tui::theme::{Abilities, Palette};

    const BRIEFS: [&str; 3] = [
        include_str!("../../../../tests/data/briefs/full.brief.toml"),
        include_str!("../../../../tests/data/briefs/example.brief.toml"),
        crate::model::templates::DEMO,
    ];

    fn theme(unicode: bool) -> Theme {
        Theme::new(Palette::Mono, &Abilities { no_color: true, truecolor: false, unicode })
    }

    /// Every chart of the briefs in this size.
    fn each(cells: usize, rows: usize, t: &Theme, mut f: impl FnMut(&Chart, &Picture, Vec<String>)) {
        for source in BRIEFS {
            let brief = crate::model::brief::read(source).unwrap();
            let system = System::new(&brief);
            for chart in CHARTS.iter().filter(|c| !c.slow) {
                for p in chart.entities(&system).iter().filter_map(|at| chart.draw(&system, at)) {
                    let drawn = lines(chart, &p, cells, rows, t).iter().map(ToString::to_string).collect();
                    f(chart, &p, drawn);
                }
            }
        }
    }

    #[test]
    fn every_chart_fits_its_pane_and_needs_no_more_than_ascii() {
        let t = theme(false);
        for (cells, rows) in [(20, 6), (40, 10), (58, 18), (78, 18), (118, 34)] {
            each(cells, rows, &t, |chart, p, text| {
                assert!(text.iter().all(|l| l.is_ascii()), "{}: {text:#?}", chart.id);
                let over = text.iter().find(|l| text::width(l.trim_end()) > cells);
                assert!(over.is_none() || cells < 58, "{} in {cells}: {over:?}", chart.id);
                assert!(text.len() <= rows || cells < 58, "{}: {} rows: {text:#?}", chart.id, text.len());
                if let Drawn::Lines(series) = &p.drawn {
                    let named =
                        |l: &crate::evaluation::numbers::charts::Line| text.iter().any(|row| row.contains(&l.name));
                    assert!(cells < 78 || series.iter().all(named), "{} without names: {text:#?}", chart.id);
                }
                assert!(table(chart, p, cells, &t).iter().all(|l| l.to_string().is_ascii()));
            });
        }
    }

    #[test]
    fn the_limit_is_a_dashed_line_with_its_name_and_value() {
        let mut seen = 0;
        each(78, 18, &theme(true), |chart, p, text| {
            let (Drawn::Lines(_), Some(limit)) = (&p.drawn, &p.limit) else { return };
            seen += 1;
            let value = chart.y.unit.show(limit.value);
            let row =
                text.iter().skip(1).find(|l| l.trim_start().starts_with(&value)).unwrap_or_else(|| panic!("{text:#?}"));
            let dashes = row.chars().filter(|c| ('\u{2801}'..='\u{28ff}').contains(c)).count();
            assert!(dashes > 20, "{row}");
            assert!(text.iter().any(|l| l.contains(limit.name)), "{text:#?}");
        });
        assert!(seen > 2, "{seen} charts with a limit");
    }

    #[test]
    fn the_limit_lies_in_the_row_of_its_label_and_clear_of_the_axis() {
        for capacity in (101..=300).step_by(7) {
            let text = format!(
                "schema = 1\n[workload.w]\nentry_service = \"a\"\nrate_peak = \"100/s\"\n[service.a]\n[service.b]\n\
                 [service.c]\ncapacity = \"{capacity}/s\"\n[call.ab]\nfrom = \"a\"\nto = \"b\"\nattempts = 5\n\
                 [call.bc]\nfrom = \"b\"\nto = \"c\"\nattempts = 5\n"
            );
            let brief = crate::model::brief::read(&text).unwrap();
            let system = System::new(&brief);
            let p = CHARTS[0].draw(&system, &system.service("c").unwrap().at).unwrap();
            for rows in 12..22 {
                let text: Vec<String> =
                    lines(CHARTS[0], &p, 76, rows, &theme(true)).iter().map(Line::to_string).collect();
                let at = text.iter().position(|l| l.trim_start().starts_with(&format!("{capacity}/s"))).unwrap();
                let dashed = text[at].chars().rev().take(6).filter(|c| *c != ' ').count() == 3;
                assert!(dashed && at + 4 < text.len(), "{text:#?}");
                assert!(text.iter().any(|l| l.contains("now, up to 2500/s")), "{text:#?}");
            }
        }
    }

    /// Without colours, the text alone must identify the good choices.
    #[test]
    fn a_cell_says_in_words_what_its_colour_says() {
        let mut seen = 0;
        each(78, 18, &theme(true), |_, p, text| {
            let Drawn::Heat(heat) = &p.drawn else { return };
            for cell in heat.cells.iter().filter(|c| c.grade != Grade::Good) {
                assert!(text.iter().any(|l| l.contains(&cell.reason)), "{}: {text:#?}", cell.reason);
                seen += 1;
            }
        });
        assert!(seen > 5, "{seen} cells");
    }
}
