//! The rows of a card as lines: a form, tables, and the open question with its options.

use std::ops::Range;

use ratatui::text::{Line, Span};

use super::printable;
use crate::app::cards::{Card, Row, Subject};
use crate::collect::CollectVec;
use crate::tui::app::App;
use crate::tui::text;
use crate::tui::theme::Role;

/// The cells before the value of a row: its mark, its header and a gap.
const LABEL: usize = 17;
/// The most cells of a column.
const COLUMN: usize = 20;
/// The lines that a usual question adds: three options and Other.
const OPTIONS: usize = 4;
/// The most options in sight, and the most names that complete a word.
const WINDOW: usize = 6;
const COMPLETIONS: usize = 3;

#[derive(Default)]
pub(super) struct Body {
    pub lines: Vec<Line<'static>>,
    /// The first and the last line that have to be in sight.
    pub focus: (usize, usize),
    /// The lines that the question needs, with those of a table that its answer adds.
    pub needed: usize,
    /// The height with a usual question, wherever the cursor is.
    pub steady_height: usize,
    /// For a click: a line, its cells, and the number that the session knows it by.
    pub targets: Vec<(usize, Range<usize>, usize)>,
}

struct Writer<'a> {
    app: &'a App,
    card: &'a Card,
    cells: usize,
    /// The lines of the card and its pictures together.
    height: usize,
    /// The number of choices, which come before the rows among the targets.
    choices: usize,
    body: Body,
}

pub(super) fn body(app: &App, (cells, height): (usize, usize)) -> Body {
    let cards = &app.session.cards;
    let tried = cards.trial.as_ref().and_then(|trial| trial.card.as_ref());
    let card = tried.unwrap_or(&cards.card);
    let mut out = Writer { app, card, cells, height, choices: app.session.choices(), body: Body::default() };
    let shown: Vec<usize> = cards
        .shown(card)
        .into_iter()
        .enumerate()
        .filter_map(|(place, is_shown)| is_shown.then_some(place))
        .collect_vec();
    let table = |place: &usize| card.rows[*place].cell.as_ref().map(|(table, _)| *table);
    for block in shown.chunk_by(|a, b| table(a).is_some() && table(a) == table(b)) {
        if table(&block[0]).is_some() { out.table(block) } else { out.row(block[0]) }
    }
    out.exits();
    let (lines, focus) = (&out.body.lines, out.body.focus);
    let asked = out.body.needed;
    let usual = if card.rows.is_empty() {
        0
    } else {
        OPTIONS + 2 * usize::from(card.rows.iter().any(|row| row.cell.is_some()))
    };
    out.body.steady_height = lines.len().max(lines.len() - asked + usual);
    out.body.needed = if tried.is_some() && !cards.shows_more { lines.len() } else { focus.1 + 2 - focus.0 };
    out.body
}

impl Writer<'_> {
    fn span(&self, words: &str, role: Role) -> Span<'static> {
        Span::styled(printable(words, &self.app.theme), self.app.theme.style(role))
    }

    fn padded(&self, words: &str, cells: usize, role: Role) -> Span<'static> {
        self.span(&text::pad(&text::visible(&words.replace('\n', " ")), cells, self.app.theme.glyphs.ellipsis), role)
    }

    fn mark(&self, is_here: bool) -> Span<'static> {
        self.span(&format!(" {} ", if is_here { self.app.theme.glyphs.cursor } else { " " }), Role::Focus)
    }

    fn target(&mut self, cells: Range<usize>, number: usize) {
        self.body.targets.push((self.body.lines.len(), cells, number));
    }

    /// Wraps a text behind some spans.
    fn hang(&mut self, mut lead: Vec<Span<'static>>, words: &str, role: Role, most: usize) {
        let indent: usize = lead.iter().map(Span::width).sum();
        let (shown, room) =
            (text::visible(&words.replace('\n', " ")).into_owned(), self.cells.saturating_sub(indent).max(1));
        for (place, range) in text::wrap_ranges(&shown, room).into_iter().enumerate().take(most) {
            lead.push(if place + 1 == most {
                self.padded(&shown[range.start..], room, role)
            } else {
                self.span(&shown[range], role)
            });
            self.body.lines.push(std::mem::replace(&mut lead, vec![Span::raw(" ".repeat(indent))]).into());
        }
    }

    fn value(&self, row: &Row) -> (String, Role) {
        let session = &self.app.session;
        let draft = session.guide.drafts.get(&row.key()).filter(|text| !text.trim().is_empty() && **text != row.value);
        match (draft, row.set_aside(session.doc.brief())) {
            (Some(draft), _) if row.value.is_empty() && session.line().is_none() => {
                (format!("{draft} (not saved)"), Role::Warn)
            }
            _ if row.is_adder => (row.note.clone(), Role::Muted),
            (_, Some(word)) => (word.to_owned(), Role::Assumed),
            _ if !row.result.is_empty() && row.cell.is_some() => (row.result.clone(), Role::Text),
            _ if !row.result.is_empty() && row.title.is_empty() => {
                (format!("{} = {}", row.value, self.result(row).0), Role::Text)
            }
            _ if row.value.is_empty() && (row.cell.is_some() || row.default.is_empty() || row.is_line_of_parts) => {
                (row.default.clone(), Role::Muted)
            }
            _ if row.value.is_empty() => (format!("{} (default)", row.default), Role::Muted),
            _ if !row.before.is_empty() => (format!("{} → {}", row.before, row.value), Role::Changed),
            _ => (row.value.clone(), Role::Text),
        }
    }

    /// Rows that belong to another are indented.
    fn header_width(&self) -> usize {
        if matches!(self.card.id.subject, Subject::Limits | Subject::Risks) { LABEL - 1 } else { LABEL - 3 }
    }

    /// Its result with the answer that is being typed, and whether that is a problem.
    fn result(&self, row: &Row) -> (String, bool) {
        let tried = self.app.session.cards.trial.as_ref().and_then(|trial| trial.results.get(&row.key()));
        tried.cloned().unwrap_or_else(|| (row.result.clone(), row.is_bad))
    }

    /// The line of an item of a list, with its result at the right edge.
    fn title(&mut self, row: &Row, is_here: bool) {
        let (result, is_bad) = self.result(row);
        let result = text::truncate(&result, self.cells / 2, self.app.theme.glyphs.ellipsis).into_owned();
        let result =
            if result.is_empty() { result } else { format!("  {result} {}", if is_bad { "✗" } else { " " }) };
        let role = match (is_here, row.is_adder) {
            (true, _) => Role::Focus,
            (false, true) => Role::Muted,
            (false, false) => Role::Text,
        };
        let title = self.padded(&row.title, self.cells.saturating_sub(3 + text::width(&result)), role);
        let result = self.span(&result, if is_bad { Role::Danger } else { Role::Muted });
        self.body.lines.push(vec![self.mark(is_here), title, result].into());
    }

    fn row(&mut self, place: usize) {
        let (row, is_here) = (&self.card.rows[place], place == self.app.session.cards.at);
        let header = format!("{}{}", if row.is_nested { "  " } else { "" }, row.header);
        let width = self.header_width();
        let lead =
            vec![self.mark(is_here), self.padded(&header, width, if is_here { Role::Focus } else { Role::Muted })];
        self.target(0..self.cells, self.choices + place);
        let first = self.body.lines.len();
        if !row.title.is_empty() {
            self.title(row, is_here);
        }
        if is_here {
            if row.title.is_empty() {
                self.question(row, lead, if self.cells < 60 { 2 } else { width + 2 });
            } else {
                self.question(row, vec![Span::raw("     ")], 4);
            }
            (self.body.focus, self.body.needed) =
                ((first, self.body.lines.len() - 1), self.body.lines.len() - first - 1);
        } else if row.title.is_empty() {
            let (mut value, role) = self.value(row);
            // Its rows are about different parts.
            if let (Subject::Fields(_), [_, part, _, ..]) =
                (&self.card.id.subject, &row.path.split('.').collect_vec()[..])
            {
                value = format!("{part}: {value}");
            }
            let (value, role) = if value.is_empty() { (row.note.clone(), Role::Muted) } else { (value, role) };
            self.hang(lead, &value, role, if row.is_line_of_parts { 2 } else { 1 });
        }
    }

    fn question(&mut self, row: &Row, lead: Vec<Span<'static>>, indent: usize) {
        let (session, highlight) = (&self.app.session, self.app.session.cards.highlight);
        let is_item = !row.title.is_empty();
        if is_item && !row.note.is_empty() {
            self.hang(lead, &row.note, Role::Text, 4);
        } else if !is_item || !row.is_decision || row.options().is_empty() {
            self.hang(lead, &row.question, Role::Heading, 6);
            if !row.note.is_empty() && !row.is_adder {
                self.hang(vec![Span::raw(" ".repeat(indent + 1))], &row.note, Role::Text, 2);
            }
        } else if !row.is_numbered {
            self.hang(lead, if row.value.is_empty() { &row.title } else { &row.question }, Role::Text, 4);
        }
        // While one types, the options of a list would push the picture out of sight.
        let is_list = row.is_adder || row.is_decision;
        let most = if is_list && session.line().is_some() { 0 } else { WINDOW };
        let top = highlight.map_or(0, |place| (place + 2).min(row.options().len()).saturating_sub(WINDOW));
        let widest =
            row.options().iter().map(|own| text::width(&own.label)).max().unwrap_or(0).max(5).min(self.cells / 2);
        for (place, option) in row.options().iter().enumerate().skip(top).take(most) {
            let is_here = highlight == Some(place);
            let tag = match () {
                () if row.chosen() == Some(place) => " ✓",
                () if row.recommended == Some(place) => " (recommended)",
                () if row.default == option.label && row.confirms.is_empty() => " (default)",
                () => "",
            };
            self.target(indent..self.cells, place);
            let label = self.padded(&option.label, widest, if is_here { Role::Selected } else { Role::Text });
            self.hang(
                vec![Span::raw(" ".repeat(indent)), self.mark(is_here), label, Span::raw("  ")],
                &format!("{}{tag}", option.effect),
                Role::Muted,
                4,
            );
        }
        if let Some(trial) = session.cards.trial.as_ref().filter(|trial| !trial.remark.is_empty()) {
            self.hang(vec![Span::raw("   ")], &trial.remark, Role::Changed, 8);
        }
        let (mut other, is_on_other) = (row.other(), highlight.is_none_or(|place| place == row.options().len()));
        if let Some(below @ 1..) = row.options().len().checked_sub(top + WINDOW) {
            other = format!("{other}; ↓ for {below} more");
        }
        let mut lead = vec![Span::raw(" ".repeat(indent)), self.mark(is_on_other)];
        if let Some(entry) = session.line() {
            // A long text gets the whole width.
            let indent = if text::width(&entry.draft) + indent + 4 > self.cells { 0 } else { indent };
            lead[0] = Span::raw(" ".repeat(indent));
            lead.extend(self.app.field.line(self.cells.saturating_sub(indent + 3), true, &self.app.theme).spans);
            self.body.lines.push(lead.into());
            entry.error.iter().for_each(|why| self.hang(vec![Span::raw(" ".repeat(indent + 3))], why, Role::Danger, 3));
            if let Some(trial) = session.cards.trial.as_ref()
                && entry.error.is_none()
                && !trial.reading.is_empty()
            {
                self.hang(vec![Span::raw(" ".repeat(indent + 3))], &trial.reading, Role::Changed, 2);
            }
            if entry.error.is_none() {
                self.completions(row, &entry.draft, indent + 3);
            }
            return;
        }
        self.body.targets.extend(
            (self.choices > row.options().len())
                .then(|| (self.body.lines.len(), indent..self.cells, row.options().len())),
        );
        let (value, role) = self.value(row);
        let is_listed = row.is_decision
            || row.is_adder
            || row.chosen().is_some()
            || role == Role::Muted && row.options().iter().any(|own| own.label == row.default);
        if !value.is_empty() && !is_listed {
            self.hang(std::mem::replace(&mut lead, vec![Span::raw(" ".repeat(indent + 3))]), &value, role, 4);
        }
        if !other.is_empty() && (row.value.is_empty() || is_listed || row.options().is_empty()) {
            let verb = if row.options().is_empty() { "Type" } else { "Other: type" };
            self.hang(lead, &format!("{verb} {other}"), Role::Muted, 2);
        }
    }

    /// The names that Tab completes, or else what an unfinished formula lacks.
    fn completions(&mut self, row: &Row, typed: &str, indent: usize) {
        let session = &self.app.session;
        let found = row.completions(session.doc.brief(), typed, self.app.field.cursor());
        let column = indent + text::width(typed.get(..found.start).unwrap_or_default());
        let widest = found.names.iter().take(COMPLETIONS).map(|(name, _)| text::width(name)).max().unwrap_or(0);
        for (place, (name, value)) in found.names.iter().take(COMPLETIONS).enumerate() {
            let lead = vec![
                Span::raw(" ".repeat(column.min(self.cells.saturating_sub(widest + 18)))),
                self.padded(name, widest + 2, if place == 0 { Role::Key } else { Role::Muted }),
            ];
            self.hang(lead, &format!("{value}{}", if place == 0 { "  (Tab)" } else { " " }), Role::Muted, 1);
        }
        if let Some(trial) = &session.cards.trial
            && found.names.is_empty()
            && !trial.hint.is_empty()
        {
            self.hang(vec![Span::raw(" ".repeat(indent))], &trial.hint, Role::Muted, 2);
        }
    }

    fn table(&mut self, block: &[usize]) {
        let (rows, at) = (&self.card.rows, self.app.session.cards.at);
        let label = |place: usize| rows[place].cell.as_ref().map_or("", |(_, line)| line.as_str());
        let mut columns = indexmap::IndexMap::<&str, usize>::new();
        for line in block.chunk_by(|a, b| label(*a) == label(*b)) {
            // A column that the lines above lack stands where the cursor meets it.
            let mut next = 0;
            for row in line.iter().map(|place| &rows[*place]) {
                if !columns.contains_key(row.header) {
                    columns.shift_insert(next, row.header, row.header.len());
                }
                next = columns.get_index_of(row.header).unwrap_or(next) + 1;
                let width = &mut columns[row.header];
                *width = text::width(&self.value(row).0).min(COLUMN.max(self.cells / 4)).max(*width);
            }
        }
        let first_width =
            block.iter().map(|place| text::width(label(*place))).max().unwrap_or(0).min(self.cells * 2 / 5);
        let here = block.contains(&at).then(|| columns.get_index_of(rows[at].header)).flatten();
        let window = fitting(
            &columns.values().map(|width| width + 2).collect_vec(),
            here.unwrap_or(0),
            self.cells.saturating_sub(first_width + 4),
        );
        let mut head =
            vec![self.span(&format!("{:>1$}", if window.start > 0 { "‹" } else { "" }, first_width + 4), Role::Key)];
        head.extend(
            columns[window.clone()].iter().map(|(header, width)| self.span(&format!(" {header:width$} "), Role::Muted)),
        );
        head.extend((window.end < columns.len()).then(|| self.span("›", Role::Key)));
        let top = self.body.lines.len();
        self.body.lines.push(head.into());
        // Around the cursor, a long table leaves room for its head and the question.
        let lines: Vec<&[usize]> = block.chunk_by(|a, b| label(*a) == label(*b)).collect_vec();
        let line = lines.iter().position(|line| line.contains(&at));
        let most = if line.is_some() { (self.height.saturating_sub(10) / 2).max(1) } else { lines.len() };
        let first = line.map_or(0, |line| (line + 2).min(lines.len()).saturating_sub(most));
        for places in lines.iter().skip(first).take(most) {
            let is_here = places.contains(&at);
            let mut spans = vec![
                self.mark(is_here),
                self.padded(label(places[0]), first_width, if is_here { Role::Focus } else { Role::Text }),
                Span::raw(" "),
            ];
            for (header, width) in &columns[window.clone()] {
                let (place, start) = (
                    places.iter().find(|place| rows[**place].header == *header),
                    spans.iter().map(Span::width).sum::<usize>(),
                );
                let (value, role) = place.map_or((String::new(), Role::Text), |place| self.value(&rows[*place]));
                let (value, ends) = match self.app.session.line().filter(|_| place == Some(&at)) {
                    Some(entry) => (entry.draft.clone(), ["[", "]"]),
                    None => (value, if place == Some(&at) { ["[", "]"] } else { [" ", " "] }),
                };
                spans.extend([
                    self.span(ends[0], Role::Focus),
                    self.padded(&value, *width, role),
                    self.span(ends[1], Role::Focus),
                ]);
                if let Some(place) = place {
                    self.target(start..start + width + 2, self.choices + place);
                }
            }
            self.body.lines.push(spans.into());
        }
        if let Some(line) = line {
            let below = self.body.lines.len();
            let position =
                if lines.len() > most { format!("   {} of {}", line + 1, lines.len()) } else { String::new() };
            self.body.lines.push(self.span(&position, Role::Muted).into());
            self.question(&rows[at], vec![Span::raw("   ")], 2);
            (self.body.focus, self.body.needed) = ((top, self.body.lines.len() - 1), self.body.lines.len() - below);
        }
    }

    fn exits(&mut self) {
        let cards = &self.app.session.cards;
        let (is_here, first) = (cards.row().is_none(), self.body.lines.len());
        for (place, (exit, label, effect)) in self.app.session.exits().into_iter().enumerate() {
            let is_chosen = is_here && cards.highlight == Some(place);
            if is_here
                || exit == crate::app::session::guide::Exit::More && std::ptr::eq(self.card, &raw const cards.card)
            {
                self.target(0..self.cells, if is_here { place } else { self.choices + self.card.rows.len() });
                let name = self.span(label, if is_chosen { Role::Selected } else { Role::Muted });
                let lead = vec![self.mark(is_chosen), name, Span::raw(" ".repeat(self.header_width() - label.len()))];
                self.hang(lead, &effect, if is_chosen { Role::Text } else { Role::Muted }, if is_here { 2 } else { 1 });
            }
        }
        if is_here {
            (self.body.focus, self.body.needed) = ((first, self.body.lines.len() - 1), 1);
        }
    }
}

/// The columns that fit into a width, with one of them among them.
fn fitting(widths: &[usize], wanted: usize, room: usize) -> Range<usize> {
    let fits = |range: Range<usize>| widths[range].iter().sum::<usize>() <= room;
    let start = (0..wanted).find(|start| fits(*start..wanted + 1)).unwrap_or(wanted);
    start..(wanted + 1..=widths.len()).rfind(|end| fits(start..*end)).unwrap_or(wanted + 1)
}
