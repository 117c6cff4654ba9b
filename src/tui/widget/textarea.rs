//! A multi-line editor. Only this file uses the text area crate, so that the crate is easy to replace.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::style::Style;
use tui_textarea::{Input, Key as TheirKey, TextArea, WrapMode};

use crate::collect::CollectVec;
use crate::tui::key::{Code, Key};
use crate::tui::theme::{Role, Theme};

/// The editor with its own cursor and undo.
#[derive(Debug, Clone)]
pub struct Area {
    inner: TextArea<'static>,
    is_code: bool,
}

impl Area {
    /// An editor that starts with `text`, the cursor at the end.
    pub fn new(text: &str) -> Area {
        let mut inner = TextArea::new(text.split('\n').map(str::to_string).collect_vec());
        inner.set_wrap_mode(WrapMode::WordOrGlyph);
        inner.set_cursor_line_style(Style::new());
        inner.set_tab_length(2);
        inner.move_cursor(tui_textarea::CursorMove::Bottom);
        inner.move_cursor(tui_textarea::CursorMove::End);
        Area { inner, is_code: false }
    }

    /// An editor that indents, and that its screen draws in colours.
    pub(crate) fn for_code(text: &str) -> Area {
        let mut area = Area { is_code: true, ..Area::new(text) };
        area.inner.set_wrap_mode(WrapMode::None);
        area
    }

    /// The line and the character.
    pub(crate) fn cursor(&self) -> (usize, usize) {
        (self.inner.cursor().0, self.inner.cursor().1)
    }

    pub(crate) fn selection(&self) -> std::ops::Range<(usize, usize)> {
        self.inner.selection_range().map(|(start, end)| start..end).unwrap_or_default()
    }

    /// Tab and Shift-Tab move the line by one level.
    fn indent(&mut self, is_deeper: bool) -> bool {
        let (row, column) = self.cursor();
        let spaces = self.inner.lines()[row].chars().take(2).take_while(|c| *c == ' ').count();
        self.inner.cancel_selection();
        self.inner.move_cursor(tui_textarea::CursorMove::Head);
        let has_changed = if is_deeper { self.inner.insert_str("  ") } else { self.inner.delete_str(spaces) };
        let column = if is_deeper { column + 2 } else { column.saturating_sub(spaces) };
        self.inner.move_cursor(tui_textarea::CursorMove::Jump(row as u16, column as u16));
        has_changed
    }

    /// The whole text, lines joined by line feeds.
    pub fn text(&self) -> String {
        self.inner.lines().join("\n")
    }

    /// Inserts pasted text as it is.
    pub fn insert(&mut self, text: &str) {
        self.inner.insert_str(text);
    }

    /// Applies a key that the keymap does not bind; returns whether the text changed.
    pub fn key(&mut self, key: Key) -> bool {
        let code = match key.code {
            Code::Tab if self.is_code => return self.indent(!key.shift),
            Code::Char(c) => TheirKey::Char(c),
            Code::Enter => TheirKey::Enter,
            Code::Backspace => TheirKey::Backspace,
            Code::Delete => TheirKey::Delete,
            Code::Left => TheirKey::Left,
            Code::Right => TheirKey::Right,
            Code::Up => TheirKey::Up,
            Code::Down => TheirKey::Down,
            Code::Home => TheirKey::Home,
            Code::End => TheirKey::End,
            Code::PageUp => TheirKey::PageUp,
            Code::PageDown => TheirKey::PageDown,
            Code::Tab | Code::Esc | Code::Insert | Code::F(_) => return false,
        };
        self.inner.input(Input { key: code, ctrl: key.ctrl, alt: key.alt, shift: key.shift })
    }

    /// Draws the text and the cursor.
    pub fn draw(&mut self, frame: &mut Frame, area: Rect, focus: bool, theme: &Theme) {
        let area = area.intersection(frame.area());
        if area.is_empty() {
            return;
        }
        self.inner.set_cursor_style(if focus { theme.style(Role::Cursor) } else { Style::new() });
        frame.render_widget(&self.inner, area);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tui::key::sequence;
    use crate::tui::theme::{Abilities, Palette};
    use ratatui::{Terminal, backend::TestBackend};

    #[test]
    fn it_edits_lines_and_takes_a_paste_as_text() {
        let mut area = Area::new("one");
        for key in sequence(" two<cr>three<bs>").unwrap() {
            area.key(key);
        }
        area.insert("!\nfour");
        assert_eq!(area.text(), "one two\nthre!\nfour");
    }

    #[test]
    fn it_draws_at_every_size() {
        let theme = Theme::new(Palette::Mono, &Abilities::default());
        let mut area = Area::new("a long line with \u{6f22}\u{5b57} that wraps more than once\nand another");
        for width in 0..14 {
            for height in 0..5 {
                let mut terminal = Terminal::new(TestBackend::new(width, height)).unwrap();
                terminal.draw(|frame| area.draw(frame, frame.area(), true, &theme)).unwrap();
            }
        }
    }
}
