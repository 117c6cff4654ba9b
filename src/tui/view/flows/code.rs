//! Steps, tables or a condition in colours, with the cursor of the editor and an error at its place.

use ratatui::style::Modifier;
use ratatui::text::{Line, Span};

use super::Pane;
use crate::collect::CollectVec;
use crate::evaluation::flows::Spot;
use crate::evaluation::flows::sequence::Row;
use crate::model::system::FieldRef;
use crate::tui::app::App;
use crate::tui::text;
use crate::tui::theme::Role;

const BLOCK_WORDS: &str = "if elif else for transaction lock try catch retry either or return fail pass";
const SQL_WORDS: &str = "select insert update delete into from set values where and or not is null in exists for on conflict do \
    nothing returning order group by limit join create table unique index primary of get del incr nx ex";
/// A mark and the number of a line.
const GUTTER: usize = 4;

/// The role of each character of a line.
fn roles(line: &str) -> Vec<Role> {
    let is_name = |c: char| c.is_alphanumeric() || c == '_';
    let (mut all, mut rest, mut has_part) = (Vec::new(), line, false);
    while let Some(first) = rest.chars().next() {
        let (before, behind) = (&line[..line.len() - rest.len()], &rest[first.len_utf8()..]);
        let word = &rest[..rest.len() - behind.trim_start_matches(is_name).len()];
        let is_among = |words: &str| words.split(' ').any(|known| known.eq_ignore_ascii_case(word));
        let (length, role) = match first {
            '#' if !before.ends_with(is_name) => (rest.len(), Role::Muted),
            '-' if behind.starts_with('-') => (rest.len(), Role::Muted),
            '\'' => (behind.find('\'').map_or(rest.len(), |end| end + 2), Role::Good),
            ':' if word.len() > 1 && !before.ends_with(is_name) => (word.len(), Role::Warn),
            _ if !is_name(first) => (first.len_utf8(), Role::Text),
            _ if before.trim().is_empty() && is_among(BLOCK_WORDS) => (word.len(), Role::Heading),
            _ if is_among(SQL_WORDS) => (word.len(), Role::Info),
            _ if !has_part
                && rest[word.len()..].trim_start_matches(".replica").starts_with(": ")
                && !first.is_numeric() =>
            {
                (word.len(), Role::Key)
            }
            _ => (word.len(), Role::Text),
        };
        has_part |= role == Role::Key;
        all.extend(rest[..length].chars().map(|_| role));
        rest = &rest[length..];
    }
    all
}

/// The line and the character.
fn place(text: &str, spot: Spot) -> Option<(usize, usize)> {
    let before = text.get(..spot.offset)?;
    Some((before.matches('\n').count(), before.rsplit('\n').next()?.chars().count()))
}

/// The number of letters in the next row, which ends behind a space where it can.
fn row_length(letters: &[Span<'_>], cells: usize) -> usize {
    let mut used = 0;
    let beyond = letters.iter().position(|letter| {
        used += letter.width();
        used > cells
    });
    beyond.map_or(letters.len(), |end| {
        letters[..end]
            .iter()
            .rposition(|own| own.content == " ")
            .filter(|space| *space > end / 2)
            .map_or(end.max(1), |space| space + 1)
    })
}

pub(super) fn pane(app: &App, field: FieldRef, stored: &str, reached: Option<&Row>, cells: u16) -> Pane {
    let (screen, t) = (&app.session.flows, &app.theme);
    let editor = app.session.is_editing_flow().then_some(&app.area);
    let source = editor.map_or_else(|| stored.trim_end().to_owned(), crate::tui::widget::textarea::Area::text);
    let (cursor, selection) = editor.map(|own| (own.cursor(), own.selection())).unzip();
    let here = |spot: Spot| place(stored, spot).filter(|_| spot.field == field);
    let error = screen.mistake.as_ref().and_then(|own| here(own.spot));
    let walked = reached.filter(|_| screen.is_current()).and_then(|row| here(row.spot?));
    let mut pane = Pane { name: "flow text", ..Pane::default() };
    for (number, line) in source.split('\n').enumerate() {
        let is_at = |place: Option<(usize, usize)>| place.is_some_and(|(row, _)| row == number);
        let line = format!("{}{}", line.replace(['\t', '\r'], " "), if is_at(cursor) { " " } else { "" });
        let mut is_faulty = false;
        let letters = line.chars().zip(roles(&line)).enumerate().map(|(column, (letter, role))| {
            is_faulty = error == Some((number, column)) || is_faulty && letter != ' ';
            let style = match () {
                () if cursor == Some((number, column)) => t.style(Role::Cursor),
                () if selection.as_ref().is_some_and(|own| own.contains(&(number, column))) => t.style(Role::Selected),
                () if is_faulty => t.style(Role::Danger).add_modifier(Modifier::UNDERLINED),
                () => t.style(role),
            };
            Span::styled(text::visible(&letter.to_string()).into_owned(), style)
        });
        let letters: Vec<Span<'static>> = letters.collect_vec();
        let (mark, role) = match () {
            () if is_at(error) => (t.glyphs.error, Role::Danger),
            () if is_at(walked) => (t.glyphs.cursor, Role::Focus),
            () => (" ", Role::Muted),
        };
        let indent = (line.len() - line.trim_start().len() + 4).min(usize::from(cells) / 3);
        let (mut margin, mut done) = (format!("{mark}{:>2} ", number + 1), 0);
        loop {
            let length = row_length(&letters[done..], usize::from(cells).saturating_sub(text::width(&margin)));
            if cursor.or(walked).or(error).is_some_and(|(row, column)| row == number && column >= done) {
                pane.visible = (pane.lines.len(), pane.lines.len());
            }
            let margin = Span::styled(std::mem::replace(&mut margin, " ".repeat(GUTTER + indent)), t.style(role));
            pane.lines
                .push(std::iter::once(margin).chain(letters[done..][..length].iter().cloned()).collect::<Line<'_>>());
            done += length;
            if done == letters.len() {
                break;
            }
        }
    }
    pane
}
