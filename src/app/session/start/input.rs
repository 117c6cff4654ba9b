//! Keys of the start screen: creating or opening a brief.

use std::path::{Path, PathBuf};

use super::{Begin, From, Start};
use crate::app::session::dialog::{Dialog, Pick, Purpose};
use crate::app::session::msg::Effect;
use crate::app::session::{Action, Error, Screen, Session};

impl Start {
    /// Begins a brief. Its file gets a name with the first answer, unless the command line gave one.
    fn create(&mut self, from: From) -> Vec<Effect> {
        self.from = Some(from);
        vec![Effect::Create { path: self.name.take(), from }]
    }

    pub(in crate::app::session) fn open_chosen(&mut self, briefs: &[PathBuf], chosen: usize) -> Vec<Effect> {
        match chosen.checked_sub(1).and_then(|i| briefs.get(i)) {
            Some(path) => self.open_existing(path),
            None => self.create(From::Trigger("early_design")),
        }
    }

    fn open_existing(&mut self, path: &Path) -> Vec<Effect> {
        self.from = None;
        vec![Effect::Open(path.to_owned())]
    }

    pub(in crate::app::session) fn open_for_review(&mut self, name: &str) -> Result<Vec<Effect>, Error> {
        let name = name.trim();
        if name.is_empty() {
            return Err(Error::Empty("a file name"));
        }
        self.then = Some(Screen::Review);
        Ok(vec![Effect::Open(PathBuf::from(name))])
    }
}

impl Session {
    pub(in crate::app::session) fn start_on(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Accept => self.start_accept(),
            Action::Example => Session::start_example(),
            _ => Vec::new(),
        }
    }

    fn start_accept(&mut self) -> Vec<Effect> {
        let Some(item) =
            self.start.shown().contains(&self.start.cursor).then(|| self.start.items[self.start.cursor].clone())
        else {
            return Vec::new();
        };
        match item.does {
            Begin::Open(path) => self.start.open_existing(&path),
            Begin::List(group) => {
                self.set_filter(group.to_lowercase());
                Vec::new()
            }
            Begin::Read => {
                self.go(Screen::Reference);
                self.reference.cursor =
                    self.pages_shown().iter().position(|shown| shown.page.path == "tutorial").unwrap_or(0);
                Vec::new()
            }
            Begin::Diagnose => {
                self.start.then = Some(Screen::Diagnose);
                self.start.create(From::Trigger("incident_divergence"))
            }
            Begin::Flows => {
                self.start.then = Some(Screen::Flows);
                self.start.create(From::Trigger("pre_txn"))
            }
            Begin::Review => {
                let hint = "A file such as orders.brief.toml or docs/orders.md".to_owned();
                let recent = self.start.items.iter().find_map(|i| match &i.does {
                    Begin::Open(path) => Some(path.display().to_string()),
                    _ => None,
                });
                let entry = self.entry("Brief to review".into(), hint, recent.unwrap_or_default(), Purpose::ReviewFile);
                self.dialogs.push(Dialog::Entry(entry));
                Vec::new()
            }
            Begin::New(trigger) => self.start.create(From::Trigger(trigger)),
            Begin::Preset(name) => self.start.create(From::Preset(name)),
            Begin::Import => {
                self.ask_import();
                Vec::new()
            }
            Begin::Example => Session::start_example(),
        }
    }

    /// Opens the example in the current folder; its file is created with the first change.
    fn start_example() -> Vec<Effect> {
        vec![Effect::Create { path: Some(PathBuf::from("demo.brief.toml")), from: From::Example }]
    }

    /// The other briefs of the folder, to choose from.
    pub(in crate::app::session) fn ask_another(&mut self, briefs: Vec<PathBuf>) {
        let name = |path: &PathBuf| path.file_name().map(|n| n.to_string_lossy().into_owned()).unwrap_or_default();
        let mut items = vec![("New brief".to_owned(), "One card for each part.".to_owned())];
        items.extend(briefs.iter().map(|path| (name(path), String::new())));
        self.dialogs.push(Dialog::Pick(Pick {
            title: "Another brief".into(),
            hint: if self.open { "This brief is saved first." } else { "The briefs of this folder." }.into(),
            items,
            cursor: 0,
            ticks: None,
            barred: Vec::new(),
            purpose: Purpose::Another(briefs),
        }));
    }

    /// Opens the mode that was chosen on the start screen, once the brief is open.
    pub(in crate::app::session) fn start_then(&mut self) {
        match self.start.then.take() {
            Some(Screen::Flows) => {
                self.go(Screen::Flows);
                self.ask_pattern();
            }
            Some(Screen::Review) => self.open_review(),
            Some(Screen::Diagnose) => self.open_diagnose(),
            _ => {}
        }
    }
}
