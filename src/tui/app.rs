//! The session plus the state that only a terminal needs: text cursors, scroll positions, keymap and theme. It does no
//! terminal I/O, so tests can drive it directly.

use std::collections::HashMap;

use ratatui::layout::Rect;

use super::key::Key;
use super::keymap::{Context, Keymap};
use super::theme::Theme;
use super::widget::field::Field;
use super::widget::textarea::Area;
use super::worker::PreviewKey;
use crate::app::session::charts::Shown;
use crate::app::session::dialog::Dialog;
use crate::app::session::findings::Plan;
use crate::app::session::{Action, Effect, Focus, Msg, Paper, Screen, Session};
use crate::evaluation::assessment::difference::Difference;
use crate::evaluation::numbers::charts::{Chart, Picture};
use crate::model::brief::Edit;
use crate::model::system::FieldRef;

/// The application as a terminal shows it.
#[derive(Debug)]
pub struct App {
    pub session: Session,
    pub keymap: Keymap,
    pub theme: Theme,
    pub field: Field,
    pub area: Area,
    /// The entry that the field or the area was filled for.
    entry: Option<u64>,
    /// The field holds typed text that the session has not received yet.
    draft_changed: bool,
    /// First visible row of each scrolled region, by name.
    pub offsets: HashMap<&'static str, usize>,
    /// The search in each page, by its name.
    pub(super) finds: HashMap<&'static str, super::view::Find>,
    /// The title of the page that is open over the screen.
    title: Option<String>,
    /// Highest first row of the page on screen, known once it was drawn.
    pub page_end: usize,
    /// Rows of the page on screen.
    pub page_rows: usize,
    /// The clickable areas of the last frame.
    pub spots: Vec<(Rect, Spot)>,
    /// The area below the map in the last frame, and the pane of the fields there.
    pub(super) below_map: Rect,
    pub(super) fields_of_map: Rect,
    /// The exported brief as it was last rendered.
    pub preview: Option<Preview>,
    /// The document that the last frame lacked, for the worker to render.
    pub paper_missed: Option<PreviewKey>,
    /// The cached effect of edits: session state, key of the edits, difference.
    pub(super) effect: Option<(u64, String, crate::app::session::prefetch::Preview)>,
    /// The effect that the last frame lacked, for the worker to calculate: session state, key, edits.
    pub(super) effect_missed: Option<(u64, String, Vec<Edit>)>,
    /// The rule whose fixes the last frame lacked, for the worker to try.
    pub(super) plan_missed: Option<&'static str>,
    /// The chart on screen, for a state of the session.
    sheet: Option<(u64, &'static str, FieldRef, Option<Picture>)>,
}

/// The effect of edits, as far as it is known.
#[derive(Debug)]
pub enum Moves<'a> {
    This(&'a Difference),
    /// The edits are rejected, with the reason.
    Refused(String),
    /// A worker is calculating the effect.
    Awaited,
}

/// A chart and its picture.
pub type Sheet = (&'static Chart, Picture);

/// A click target.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Spot {
    /// A tab, by the index of its screen.
    Tab(usize),
    /// One-line rows of a list, starting at this index.
    Rows(usize),
    /// One row of a list, however many lines it has.
    Row(usize),
    /// The map, from this cell of its layout on.
    Map((usize, usize)),
}

/// A rendered text, kept until its source or the width changes.
#[derive(Debug)]
pub struct Preview {
    pub source: String,
    /// The session state that was rendered.
    pub state: u64,
    pub cells: usize,
    pub rendered: super::markdown::Rendered,
    /// The path it was last scrolled to.
    pub shown: Option<String>,
}

impl Preview {
    /// Renders a document for a page of that width. Its front matter is for programs and is left out.
    pub fn new(document: &str, (state, cells): PreviewKey, theme: &Theme) -> Preview {
        let source = crate::documents::export::unwrapped(document).to_owned();
        let rendered = super::markdown::render(&source, cells, theme);
        Preview { source, state, cells, rendered, shown: None }
    }
}

impl App {
    pub fn new(session: Session, keymap: Keymap, theme: Theme) -> App {
        App {
            session,
            keymap,
            theme,
            field: Field::default(),
            area: Area::new(""),
            entry: None,
            draft_changed: false,
            offsets: HashMap::new(),
            finds: HashMap::new(),
            title: None,
            page_end: 0,
            page_rows: 0,
            spots: Vec::new(),
            below_map: Rect::default(),
            fields_of_map: Rect::default(),
            preview: None,
            paper_missed: None,
            effect: None,
            effect_missed: None,
            plan_missed: None,
            sheet: None,
        }
    }

    /// The effect of edits, cached for each session state. For a large brief, a worker calculates it.
    pub fn effect_of(&mut self, key: &str, edits: &[Edit]) -> Moves<'_> {
        let state = self.session.state();
        if self.effect.as_ref().is_none_or(|(s, k, _)| *s != state || k != key) {
            if self.session.works_beside() {
                self.effect_missed = Some((state, key.to_owned(), edits.to_vec()));
                return Moves::Awaited;
            }
            let difference = self.session.difference_of(edits);
            self.effect = Some((state, key.to_owned(), difference));
        }
        match &self.effect {
            Some((_, _, Ok(difference))) => Moves::This(difference),
            Some((_, _, Err(why))) => Moves::Refused(why.to_string()),
            None => Moves::Awaited,
        }
    }

    /// The fixes of all findings of a rule, tried once for each state of the brief; nothing while a worker tries them.
    pub fn plan_of(&mut self, rule: &'static str) -> Option<&Plan> {
        let state = self.session.state();
        if self.session.plan.as_ref().is_none_or(|p| p.state != state || p.rule != rule) {
            if self.session.beside {
                self.plan_missed = Some(rule);
                return None;
            }
            self.session.plan = Some(Plan::of(&self.session.facts, state, rule, self.session.today()));
        }
        self.session.plan.as_ref()
    }

    /// None: each card has its own pictures.
    #[doc(hidden)]
    pub fn beside(&mut self) -> Option<&Sheet> {
        None
    }

    /// A chart, drawn once for each state of the brief; `None` while a worker draws it.
    pub fn sheet(&mut self, chart: &'static Chart, at: FieldRef) -> Option<&Picture> {
        let state = self.session.state();
        let drawn = |(s, id, of, picture): &(u64, &str, FieldRef, Option<Picture>)| {
            *s == state && *id == chart.id && *of == at && picture.is_some()
        };
        if !self.sheet.as_ref().is_some_and(drawn) {
            let picture = match self.session.sheet(chart, &at) {
                Some(Shown::Picture(picture)) => Some(*picture),
                _ => None,
            };
            self.sheet = Some((state, chart.id, at, picture));
        }
        self.sheet.as_ref().and_then(|(.., picture)| picture.as_ref())
    }

    /// The contexts that a key is looked up in, the innermost first.
    pub fn contexts(&self) -> &'static [Context] {
        self.contexts_of(self.session.focus())
    }

    fn contexts_of(&self, focus: Focus) -> &'static [Context] {
        match focus {
            Focus::Screen(Screen::Overview) if self.session.map.sites.is_some() => {
                &[Context::Sites, Context::List, Context::Global, Context::Always]
            }
            _ if self.session.is_editing_flow() => &[Context::FlowEditor, Context::Always],
            focus => contexts(focus),
        }
    }

    /// The contexts of the view below the help.
    pub fn contexts_below(&self) -> &'static [Context] {
        self.contexts_of(self.session.focus_below())
    }

    /// The key of an action on the screen itself, also while something is open over it; empty where it has none.
    pub fn key_below(&self, action: Action) -> String {
        self.keymap.key_of(contexts(Focus::Screen(self.session.screen)), action).unwrap_or_default()
    }

    /// Handles a key press.
    pub fn key(&mut self, key: Key) -> Vec<Effect> {
        let is_digit = key.typed().is_some_and(|c| c.is_ascii_digit());
        // A letter that the user has bound in the guide itself stays a command.
        let is_letter = key.typed().is_some_and(|letter| !['?', ':', '/'].contains(&letter))
            && self.session.focus() == Focus::Screen(Screen::Guide)
            && self.keymap.find(&[Context::Guide], key).is_none();
        // A space within a refused text would open "More", whose first row would then take the rest of it.
        let is_stray = std::mem::take(&mut self.session.cards.has_stray_text) && key.typed().is_some();
        let effects = match self.keymap.find(self.contexts(), key) {
            _ if is_stray => {
                self.session.refuse_text();
                Vec::new()
            }
            _ if (is_digit || is_letter) && self.session.awaits_value() => {
                let mut effects = self.start_value(&key.typed().map(String::from).unwrap_or_default());
                self.types(key);
                effects.extend(self.tell());
                effects
            }
            // One answer too many at the end of a card must not run as commands.
            _ if is_letter && !self.session.cards.card.rows.is_empty() => {
                self.session.refuse_text();
                Vec::new()
            }
            // A digit that is meant as an answer must not close the question.
            _ if is_digit && matches!(self.session.focus(), Focus::Pick | Focus::Confirm) => Vec::new(),
            Some(action) => self.act(action),
            None if self.types(key) => self.tell(),
            None => Vec::new(),
        };
        self.sync();
        effects
    }

    /// Opens the field for a value that begins with a text.
    fn start_value(&mut self, first: &str) -> Vec<Effect> {
        if self.session.screen != Screen::Guide {
            return self.update(Msg::Do(Action::Other));
        }
        self.session.start_typing(first);
        self.sync();
        Vec::new()
    }

    /// Types a key into the focused field; returns false if the key is not text input. [`App::tell`] then passes the
    /// text on once for a batch of keys.
    pub fn types(&mut self, key: Key) -> bool {
        // A terminal without bracketed paste sends a paste as keys.
        if self.keymap.find(self.contexts(), key).is_some() || key.typed().is_some_and(super::text::hidden) {
            return false;
        }
        let typed = match self.session.focus() {
            Focus::Text(_) | Focus::Palette => self.field.key(key),
            Focus::Area(_) => self.area.key(key),
            _ => false,
        };
        self.draft_changed |= typed;
        typed
    }

    /// Sends the text of the focused field to the session, if it has changed.
    pub fn tell(&mut self) -> Vec<Effect> {
        if !std::mem::take(&mut self.draft_changed) {
            return Vec::new();
        }
        let draft = match self.session.focus() {
            Focus::Area(_) => self.area.text(),
            _ => self.field.text().to_owned(),
        };
        self.update(Msg::Draft(draft))
    }

    /// A click: on a tab, or on a row of the list that has the focus.
    pub fn click(&mut self, x: u16, y: u16) -> Vec<Effect> {
        let at = ratatui::layout::Position { x, y };
        // The target drawn last is on top.
        let Some((area, spot)) = self.spots.iter().rev().find(|(area, _)| area.contains(at)).copied() else {
            return Vec::new();
        };
        let effects = match spot {
            Spot::Tab(n) => {
                let action = Action::ALL.iter().find(|a| a.screen() == Screen::TABS.get(n).copied());
                action.map(|a| self.act(*a)).unwrap_or_default()
            }
            Spot::Map((left, top)) => {
                let cell = (left + usize::from(x - area.x), top + usize::from(y - area.y));
                let view = self.session.map_view(None);
                let item = view.layout.item_at(cell).map(|item| view.shown.outer(item));
                item.map(|item| self.session.update(Msg::Select(item))).unwrap_or_default()
            }
            Spot::Row(row) => self.session.update(Msg::Point(row)),
            Spot::Rows(first) => self.session.update(Msg::Point(first + usize::from(y - area.y))),
        };
        self.sync();
        effects
    }

    /// The wheel: as the keys up and down.
    pub fn wheel(&mut self, up: bool) -> Vec<Effect> {
        let effects = self.act(if up { Action::Up } else { Action::Down });
        self.sync();
        effects
    }

    /// Inserts pasted text into the focused field. Like typing, it opens the field of a question that takes a value.
    pub fn paste(&mut self, text: &str) -> Vec<Effect> {
        let text = &super::text::pasted(text);
        let mut effects = if self.session.awaits_value() { self.start_value(text) } else { Vec::new() };
        let draft = match self.session.focus() {
            Focus::Text(_) | Focus::Palette => {
                let row = self.session.line().and(self.session.cards.row());
                self.field.insert(&row.map_or_else(|| text.clone(), |row| row.on_one_line(text)));
                self.field.text().to_owned()
            }
            Focus::Area(_) => {
                self.area.insert(text);
                self.area.text()
            }
            _ => return effects,
        };
        effects.extend(self.session.update(Msg::Draft(draft)));
        effects
    }

    /// Passes a message to the session.
    pub fn update(&mut self, msg: Msg) -> Vec<Effect> {
        let effects = self.session.update(msg);
        self.sync();
        effects
    }

    fn act(&mut self, action: Action) -> Vec<Effect> {
        // Scrolling depends on the page size, which the session does not know.
        let paged = matches!(self.session.focus(), Focus::Pager | Focus::Help | Focus::Screen(Screen::Brief));
        if paged && self.scroll(action) {
            return Vec::new();
        }
        if action == Action::NextKind {
            let mut effects = self.tell();
            self.draft_changed = self.field.rewrite(|cursor| self.session.next_kind(cursor));
            effects.extend(self.tell());
            return effects;
        }
        if action == Action::NextField && self.session.line().is_some() {
            let mut effects = self.tell();
            self.draft_changed = self.field.rewrite(|cursor| self.session.completed(cursor));
            if !self.draft_changed {
                effects.extend(self.session.update(Msg::Do(action)));
            }
            effects.extend(self.tell());
            return effects;
        }
        if action == Action::Waive && self.session.focus() == Focus::Screen(Screen::Brief) {
            let top = self.offsets.get("brief").copied().unwrap_or(0);
            let mut in_sight = String::new();
            if let Some(preview) = &self.preview {
                for at in top..preview.rendered.len().min(top + self.page_rows) {
                    in_sight += &(preview.rendered.line(at).to_string() + " ");
                }
            }
            self.session.open_statements(&in_sight);
            return Vec::new();
        }
        if action == Action::Help {
            self.offsets.insert("help", 0);
        }
        let effects = self.session.update(Msg::Do(action));
        if action == Action::Accept && self.session.line().is_some_and(|entry| entry.error.is_some()) {
            self.field.select_refused();
        }
        effects
    }

    fn scroll(&mut self, action: Action) -> bool {
        let name = match (self.session.focus(), self.session.paper) {
            (Focus::Help, _) => "help",
            (Focus::Pager, _) => "page",
            (_, Paper::Document) => "brief",
            _ => "drawing",
        };
        if action == Action::NextMatch {
            self.finds.entry(name).or_default().skip += 1;
            return true;
        }
        let at = self.offsets.entry(name).or_default();
        let rows = self.page_rows.saturating_sub(1).max(1);
        let to = match action {
            Action::Up => at.saturating_sub(1),
            Action::Down => *at + 1,
            Action::PageUp => at.saturating_sub(rows),
            Action::PageDown => *at + rows,
            Action::First => 0,
            Action::Last => self.page_end,
            _ => return false,
        };
        *at = to.min(self.page_end);
        true
    }

    /// Starts a new page at its top, and fills the text field for a new entry.
    pub(super) fn sync(&mut self) {
        let title = self.session.dialogs.iter().rev().find_map(|dialog| match dialog {
            Dialog::Pager(pager) => Some(&pager.title),
            _ => None,
        });
        if title != self.title.as_ref() {
            self.title = title.cloned();
            self.offsets.insert("page", 0);
        }
        let now = match self.session.focus() {
            Focus::Text(id) | Focus::Area(id) => Some(id),
            Focus::Palette => Some(0),
            _ => None,
        };
        if now == self.entry {
            return;
        }
        self.entry = now;
        match self.session.dialogs.last() {
            Some(Dialog::Entry(entry)) if self.session.is_editing_flow() => self.area = Area::for_code(&entry.draft),
            Some(Dialog::Entry(entry)) if entry.area => self.area = Area::new(&entry.draft),
            Some(Dialog::Entry(entry)) if entry.suggests() => self.field = Field::suggested(entry.draft.clone()),
            Some(Dialog::Entry(entry)) => self.field = Field::new(entry.draft.clone()),
            Some(Dialog::Palette { query, .. }) => self.field = Field::new(query.clone()),
            _ => {}
        }
    }
}

/// The key contexts for a focus, the innermost first.
fn contexts(focus: Focus) -> &'static [Context] {
    use Context::{
        Always, Area, Brief, Changes, Compared, Confirm, Diagnose, Explored, ExportPanel, Findings, Global, Guide, Lab,
        List, Numbers, Outline, Overview, Page, Pager, PaletteBox, Pick, Reference, Review, Sheet, Simulate, Start,
        Text,
    };
    match focus {
        Focus::Text(_) => &[Text, Always],
        Focus::Area(_) => &[Area, Always],
        Focus::Palette => &[PaletteBox, Always],
        Focus::Confirm => &[Confirm, Global, Always],
        Focus::Pager => &[Page, Pager, List, Global, Always],
        Focus::Help => &[Pager, List, Global, Always],
        Focus::Pick => &[Pick, List, Pager, Global, Always],
        Focus::Answers => &[Start, List, Pager, Global, Always],
        Focus::Compare => &[Compared, List, Pager, Global, Always],
        Focus::Explored => &[Explored, List, Pager, Global, Always],
        Focus::History => &[Changes, List, Pager, Global, Always],
        Focus::Charts => &[Sheet, List, Global, Always],
        Focus::Export => &[ExportPanel, List, Pager, Global, Always],
        Focus::Screen(Screen::Start) => &[Start, List, Global, Always],
        Focus::Screen(Screen::Overview) => &[Overview, List, Global, Always],
        Focus::Screen(Screen::Simulate) => &[Simulate, List, Global, Always],
        Focus::Screen(Screen::Guide) => &[Guide, List, Global, Always],
        Focus::Screen(Screen::Workbench) => &[Outline, List, Global, Always],
        Focus::Screen(Screen::Numbers) => &[Numbers, List, Global, Always],
        Focus::Screen(Screen::Findings) => &[Findings, List, Global, Always],
        Focus::Screen(Screen::Flows) => &[Context::Flows, List, Global, Always],
        Focus::Screen(Screen::Lab) => &[Lab, List, Global, Always],
        Focus::Screen(Screen::Brief) => &[Brief, Page, List, Global, Always],
        Focus::Screen(Screen::Review) => &[Review, List, Global, Always],
        Focus::Screen(Screen::Diagnose) => &[Diagnose, List, Global, Always],
        Focus::Screen(Screen::Reference) => &[Reference, List, Global, Always],
    }
}
