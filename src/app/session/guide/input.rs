//! Keys of the guide: moving between rows and cards, and answering a row.

use super::Exit;
use crate::app::cards::{Answer, Row, Subject};
use crate::app::session::dialog::{Confirm, Consequence, Dialog, Entry, Pager, Pick, Purpose};
use crate::app::session::status::Status;
use crate::app::session::{Action, Effect, Error, Screen, Session};
use crate::collect::CollectVec;
use crate::model::brief::escape::markdown;
use crate::model::brief::field_at;
use crate::text::count;

impl Session {
    /// `None` for an action that all screens share.
    pub(in crate::app::session) fn guide_on(&mut self, action: Action) -> Option<Vec<Effect>> {
        match action {
            Action::Accept => return Some(self.accept_highlighted()),
            // In a text field, the same key empties the line.
            Action::Unsure
                if self.cards.row().is_some_and(|row| {
                    !row.value.is_empty() || self.guide.drafts.get(&row.key()).is_some_and(|text| !text.is_empty())
                }) =>
            {
                self.start_typing("");
            }
            Action::Unsure => return Some(self.reporting(|session| session.submit("unsure"))),
            Action::Yes => return Some(self.reporting(Self::confirm_default)),
            Action::Clear => return Some(self.reporting(Self::clear_row)),
            Action::Same => return Some(self.reporting(Self::fill_column)),
            Action::Skip if self.cards.row().is_some() => self.ask_skip(None),
            Action::Up | Action::Down => self.move_highlight(action == Action::Down),
            Action::Back | Action::PrevField => self.turn_row(false),
            Action::Forward | Action::NextField => self.turn_row(true),
            Action::PageUp | Action::PageDown => self.turn_card(action == Action::PageDown),
            Action::First => self.cards.select(0),
            Action::Last => self.cards.select(usize::MAX),
            Action::Other => self.edit_row(),
            Action::Table | Action::Toggle => self.toggle_more(),
            Action::Why => self.explain_row(),
            _ => return None,
        }
        Some(Vec::new())
    }

    fn reporting(&mut self, work: impl FnOnce(&mut Self) -> Result<Vec<Effect>, Error>) -> Vec<Effect> {
        work(self).unwrap_or_else(|why| {
            self.status = Status::problem(why);
            Vec::new()
        })
    }

    /// The options of the row with Other, or else the exits.
    pub(crate) fn choices(&self) -> usize {
        match self.cards.row() {
            Some(row) => row.options().len() + usize::from(!row.options().is_empty() && !row.other().is_empty()),
            None => self.exits().len(),
        }
    }

    /// Beyond the options of a row, the cursor goes to the line above or below.
    fn move_highlight(&mut self, down: bool) {
        let can_be_empty =
            self.cards.row().is_some_and(|row| row.chosen().is_none() && (row.value.is_empty() || row.is_decision));
        match (self.cards.highlight, down) {
            (None, true) if self.choices() > 0 => self.cards.highlight = Some(0),
            (Some(place), true) if place + 1 < self.choices() => self.cards.highlight = Some(place + 1),
            (Some(place), false) if place > 0 || can_be_empty => self.cards.highlight = place.checked_sub(1),
            _ => {
                let (rows, here) = (&self.cards.card.rows, self.cards.row().filter(|row| row.cell.is_some()));
                let table = |row: &Row| row.cell.as_ref().map(|(table, _)| *table);
                let mut others = self.shown_rows(down);
                others.retain(|place| here.is_none_or(|here| rows[*place].cell != here.cell));
                // The next line of a table may lack this column.
                let is_in_column = |place: &usize| {
                    here.is_some_and(|here| rows[*place].header == here.header && table(&rows[*place]) == table(here))
                        && rows[*place].cell == rows[others[0]].cell
                };
                let first_asked = || match others.first() {
                    Some(first) if down => Some(self.cards.card.first_asked_in_line(*first)),
                    first => first.copied(),
                };
                let next = others.iter().copied().find(is_in_column).or_else(first_asked);
                if let Some(next) = next.or((down && self.cards.row().is_some()).then_some(rows.len())) {
                    self.cards.select(next);
                }
            }
        }
    }

    /// The places of the shown rows behind the cursor or before it, the nearest first.
    fn shown_rows(&self, forward: bool) -> Vec<usize> {
        let (shown, at) = (self.cards.shown(&self.cards.card), self.cards.at);
        let all: Vec<usize> = if forward { (at + 1..shown.len()).collect_vec() } else { (0..at).rev().collect_vec() };
        all.into_iter().filter(|place| shown[*place]).collect_vec()
    }

    fn turn_row(&mut self, forward: bool) {
        match self.shown_rows(forward).first() {
            Some(place) => self.cards.select(*place),
            None if forward && self.cards.row().is_some() => self.cards.select(usize::MAX),
            None if forward => self.turn_card(true),
            None if self.cards.place() > Some(0) => {
                self.turn_card(false);
                self.cards.select(usize::MAX);
                self.cards.select(self.shown_rows(false).first().copied().unwrap_or(0));
            }
            None => {}
        }
    }

    fn turn_card(&mut self, forward: bool) {
        let Some(place) = self.cards.place() else { return self.leave_guide() };
        let next = if forward { place.checked_add(1) } else { place.checked_sub(1) };
        if let Some(id) = next.and_then(|next| self.cards.deck.get(next)).cloned() {
            self.cards.origin = None;
            self.show_card(id);
        }
    }

    pub(in crate::app::session) fn leave_guide(&mut self) {
        let screen = self.end_visit();
        self.go(screen.unwrap_or(Screen::Overview));
    }

    /// Opens "More" at its next row, or in a table at that of the line with the cursor.
    fn toggle_more(&mut self) {
        let (shown, line) = (self.cards.shown(&self.cards.card), self.cards.row().and_then(|row| row.cell.as_ref()));
        let hidden = self.cards.card.rows.iter().enumerate().filter(|(place, _)| !shown[*place]);
        let first = hidden
            .min_by_key(|(place, row)| (row.cell.as_ref() != line, row.rank, *place < self.cards.at))
            .map(|(place, _)| place);
        self.cards.shows_more ^= true;
        self.cards.select(first.unwrap_or(self.cards.at));
    }

    /// A click on a choice, or behind those on a row. A second click on a choice accepts it.
    pub(in crate::app::session) fn guide_point(&mut self, target: usize) -> Vec<Effect> {
        match target.checked_sub(self.choices()) {
            Some(row) => self.cards.select(row),
            None if self.cards.highlight == Some(target) => return self.act(Action::Accept),
            None => self.cards.highlight = Some(target),
        }
        Vec::new()
    }

    fn accept_highlighted(&mut self) -> Vec<Effect> {
        let Some(row) = self.cards.row() else { return self.take_exit() };
        match self.cards.highlight.map(|place| row.options().get(place).cloned()) {
            Some(Some(choice)) if choice.asks.is_some() => self.open_field(format!("{}: ", choice.label), false),
            Some(Some(choice)) => return self.reporting(|session| session.submit(&choice.label)),
            Some(None) => self.edit_row(),
            None => self.cards.select(self.cards.visited_from(self.cards.at + 1)),
        }
        Vec::new()
    }

    fn take_exit(&mut self) -> Vec<Effect> {
        match self.exits().get(self.cards.highlight.unwrap_or(0)).map(|(exit, ..)| *exit) {
            Some(Exit::Next) => self.turn_card(true),
            Some(Exit::More) => self.toggle_more(),
            Some(Exit::Back) => self.leave_guide(),
            Some(Exit::Missing) => self.ask_for_review("No answer is missing"),
            Some(exit @ (Exit::Read | Exit::Export)) => {
                self.touched = None;
                self.go(Screen::Brief);
                return if exit == Exit::Read {
                    Vec::new()
                } else {
                    vec![Effect::Save { over: false }, Effect::Export { force: false }]
                };
            }
            None => {}
        }
        Vec::new()
    }

    /// Continues a typed option that needs words with its colon. Returns whether it is one.
    pub(in crate::app::session) fn ask_for_words(&mut self, text: &str) -> bool {
        let Some(label) = self.cards.row().and_then(|row| row.option_lacking_words(text)) else { return false };
        self.dialogs.pop();
        self.open_field(format!("{label}: "), false);
        true
    }

    /// Answers the row with the cursor, and moves on.
    pub(in crate::app::session) fn submit(&mut self, text: &str) -> Result<Vec<Effect>, Error> {
        let (is_adder, is_decision) = self.cards.row().map(|row| (row.is_adder, row.is_decision)).unwrap_or_default();
        let known: foldhash::HashSet<String> = self.cards.card.rows.iter().map(Row::key).collect();
        let effects = self.answer_row(text)?;
        let is_added = |row: &Row| !known.contains(&row.key()) && row.is_visited();
        let has_additions = self.cards.card.rows.iter().any(|row| !known.contains(&row.key()));
        let is_undecided = is_decision
            && !effects.is_empty()
            && self.cards.row().is_some_and(|row| row.is_numbered && row.value.is_empty());
        let next = if is_adder && has_additions {
            self.cards.card.rows.iter().position(is_added).unwrap_or(self.cards.at)
        } else if is_undecided {
            self.cards.at
        } else {
            self.cards.visited_from(self.cards.at + 1)
        };
        self.cards.select(next);
        let is_done =
            self.cards.row().is_none() || self.cards.card.id.subject == Subject::Statements && !effects.is_empty();
        if is_done && self.cards.place().is_none() {
            self.leave_guide();
        }
        Ok(effects)
    }

    fn answer_row(&mut self, text: &str) -> Result<Vec<Effect>, Error> {
        let Some(row) = self.cards.row().filter(|_| !text.trim().is_empty()) else { return Ok(Vec::new()) };
        let (key, header, answer) = (row.key(), row.header, row.answer(self.doc.brief(), text));
        // The picture of `5` stays while its unit is typed, but not beside the refusal of `5 zebra`.
        let answer = answer.inspect_err(|_| self.cards.trial = None)?;
        let effects = self.record(&format!("answer to {header}"), &answer)?;
        self.guide.drafts.remove(&key);
        Ok(effects)
    }

    fn record(&mut self, what: &str, answer: &Answer) -> Result<Vec<Effect>, Error> {
        if let Some(loss) = &answer.confirmation {
            let yes = Consequence::Edit { what: what.to_owned(), edits: answer.edits.clone() };
            self.dialogs.push(Dialog::Confirm(Confirm { title: "Remove it?".to_owned(), text: loss.clone(), yes }));
            return Ok(Vec::new());
        }
        let effects = self.change(what, &answer.edits)?;
        self.status = Status::plain(answer.remarks.join(" "));
        self.refresh_card();
        Ok(effects)
    }

    fn confirm_default(&mut self) -> Result<Vec<Effect>, Error> {
        let answer = self.cards.row().map(|row| row.confirms.clone()).unwrap_or_default();
        if answer.is_empty() {
            self.status = Status::plain("This row has no default to confirm.");
            return Ok(Vec::new());
        }
        self.submit(&answer)
    }

    fn clear_row(&mut self) -> Result<Vec<Effect>, Error> {
        let Some(row) = self.cards.row() else { return Ok(Vec::new()) };
        let (header, answer) = (row.header, row.clear(self.doc.brief())?);
        self.guide.drafts.remove(&row.key());
        self.record(&format!("clearing {header}"), &answer)
    }

    /// Gives the empty rows of the same kind the highlighted value, or else the nearest one from here upwards.
    fn fill_column(&mut self) -> Result<Vec<Effect>, Error> {
        let Some(here) = self.cards.row().filter(|row| !row.is_listed()).cloned() else { return Ok(Vec::new()) };
        let rows = &self.cards.card.rows;
        let is_alike = |row: &&Row| {
            row.header == here.header && row.cell.as_ref().map(|own| own.0) == here.cell.as_ref().map(|own| own.0)
        };
        let highlighted = self.cards.highlight.and_then(|place| here.options().get(place)).map(|choice| &choice.label);
        let above =
            rows[..=self.cards.at].iter().rev().filter(is_alike).map(|row| &row.value).find(|value| !value.is_empty());
        let text = highlighted.or(above).ok_or(Error::Empty("a value in this column first"))?.clone();
        let empty = rows
            .iter()
            .filter(is_alike)
            .filter(|row| row.key() == here.key() || row.value.is_empty() && (row.is_visited() || !here.is_visited()));
        let (mut all, mut filled) = (
            Answer {
                edits: Vec::new(),
                remarks: Vec::new(),
                reading: String::new(),
                confirmation: None,
                brief: self.doc.brief().clone(),
            },
            0,
        );
        for row in empty {
            let one = row.answer(&all.brief, &text)?;
            filled += usize::from(!one.edits.is_empty());
            all.edits.extend(one.edits);
            all.brief = one.brief;
        }
        all.remarks.push(format!("{}: {text} in {}.", here.header, count(filled, "row")));
        self.record(&format!("answers to {}", here.header), &all)
    }

    /// The text field of the row, while it has the focus.
    pub fn line(&self) -> Option<&Entry> {
        match self.dialogs.last() {
            Some(Dialog::Entry(entry)) if entry.inline => Some(entry),
            _ => None,
        }
    }

    /// Opens the field with the text that was left in it, or else with the value.
    fn edit_row(&mut self) {
        let Some(row) = self.cards.row() else { return };
        let value = [&row.value, &row.default].into_iter().find(|text| !text.is_empty() && !row.is_decision);
        let text = self.guide.drafts.get(&row.key()).or(value).cloned().unwrap_or_default();
        let is_long = text.is_empty() || text.contains('\n') || text.len() > 200;
        self.open_field(text, is_long && row.takes_paragraphs());
    }

    /// Opens the field for a text that begins like this. It replaces the value, unless it continues a list.
    pub(crate) fn start_typing(&mut self, first: &str) {
        self.status = Status::default();
        if first.starts_with([',', ';']) {
            self.edit_row();
        } else {
            self.open_field(
                String::new(),
                first.trim().contains('\n') && self.cards.row().is_some_and(Row::takes_paragraphs),
            );
        }
    }

    /// For a text that is typed behind the last row.
    pub(crate) fn refuse_text(&mut self) {
        self.cards.has_stray_text = true;
        self.status = Status::plain("No row takes this text. Press Enter to go on, or Left for the last row.");
    }

    fn open_field(&mut self, text: String, area: bool) {
        let Some((title, options)) = self.cards.row().map(|row| (row.question.clone(), row.options().len())) else {
            return;
        };
        let entry = self.entry(title, "Markdown. Tab accepts it.".to_owned(), text, Purpose::Other { stands: false });
        self.cards.highlight = Some(options);
        self.dialogs.push(Dialog::Entry(Entry { area, inline: !area, ..entry }));
    }

    /// Leaves the text field with a key other than Enter. Only Esc does not accept a valid text; it is kept for later.
    pub(in crate::app::session) fn leave_field(&mut self, text: &str, action: Action) -> Vec<Effect> {
        self.dialogs.pop();
        let mut effects =
            if action == Action::Close { Vec::new() } else { self.reporting(|session| session.answer_row(text)) };
        self.cards.select(self.cards.at);
        effects.extend(self.guide_on(action).unwrap_or_default());
        effects
    }

    /// The typed formula with the name at `cursor` completed, and the new cursor, both in bytes.
    pub(crate) fn completed(&self, cursor: usize) -> Option<(String, usize)> {
        let text = &self.line()?.draft;
        let found = self.cards.row()?.completions(self.doc.brief(), text, cursor);
        let (name, _) = found.names.first()?;
        Some((format!("{}{name}{}", &text[..found.start], text.get(cursor..)?), found.start + name.len()))
    }

    /// The typed line of parts with the next kind for the name at `cursor`, and the new cursor, both in bytes.
    pub(crate) fn next_kind(&self, cursor: usize) -> Option<(String, usize)> {
        let entry = self.line().filter(|_| self.cards.row().is_some_and(|row| row.is_line_of_parts))?;
        crate::evaluation::questions::free_text::services::next_kind(self.doc.brief(), &entry.draft, cursor)
    }

    pub(in crate::app::session) fn ask_skip(&mut self, path: Option<String>) {
        let items = [
            ("Later", "The question applies but will be decided later. The numbers use the default."),
            ("Not applicable", "The question does not apply; the reason is recorded in the brief."),
        ];
        self.dialogs.push(Dialog::Pick(Pick {
            title: "Skip".into(),
            hint: "Why do you skip this question?".into(),
            items: items.iter().map(|(label, effect)| ((*label).to_owned(), (*effect).to_owned())).collect_vec(),
            purpose: Purpose::SkipKind { path },
            ..Pick::default()
        }));
    }

    fn explain_row(&mut self) {
        let Some(row) = self.cards.row() else { return };
        let options: Vec<String> = row
            .options()
            .iter()
            .map(|own| format!("- **{}**: {}.", markdown(&own.label), markdown(&own.effect)))
            .collect_vec();
        let field = field_at(&row.path).filter(|_| !row.is_decision).map(|_| format!("In the brief: `{}`.", row.path));
        let parts =
            [markdown(&row.question), options.join("\n"), markdown(&row.why(&self.facts))].into_iter().chain(field);
        let patterns = row.related().flat_map(|question| crate::evaluation::reference::patterns_for(question.id));
        let patterns: indexmap::IndexSet<&str> = patterns.map(crate::evaluation::reference::Page::name).collect();
        let parts = parts.chain(
            (!patterns.is_empty())
                .then(|| format!("Patterns in the manual (F9): {}.", crate::text::join(patterns, "and"))),
        );
        self.dialogs
            .push(Dialog::Pager(Pager { title: row.header.to_owned(), text: parts.collect_vec().join("\n\n") }));
    }
}
