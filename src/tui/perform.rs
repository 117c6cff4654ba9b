//! Carries out the effects of the session: file access, clipboard, editor and background jobs. Outcomes return to the
//! session as messages.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::app::App;
use super::clipboard;
use super::exports::{self, Task};
use super::input::Input;
use super::terminal::Screen;
use super::worker::Jobs;
use crate::app::session::Screen as View;
use crate::app::session::status::{Status, Tone};
use crate::app::session::{Effect, Msg, exporting, start};
use crate::app::store::marks::Marks;
use crate::app::store::{Change, Dirs, Document, Error, Found, Opened, briefs, recent, targets};
use crate::collect::CollectVec;
use crate::model::brief::Edit;
use crate::model::brief::migrate::OLDEST;

/// The state that effects need: the open file, recoverable work and the pages marked as read.
#[derive(Debug)]
pub struct Files {
    pub dirs: Dirs,
    document: Option<Document>,
    exists: bool,
    found: Vec<Found>,
    marks: Marks,
    /// The hash of the external change that was offered last.
    offered: Option<String>,
    /// Runs slow effects in the background.
    pub worker: Jobs,
    /// A file that is not on the list of recent ones yet.
    opened: Option<PathBuf>,
    /// The brief gets the name of its file with its first answer.
    unnamed: bool,
    /// The bytes of a file of an older format, kept beside it before the first save.
    older: Option<Vec<u8>>,
}

/// Whether the session continues after an effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Next {
    Go,
    Quit,
}

impl Files {
    pub fn new(dirs: Dirs, marks: Marks) -> Files {
        Files {
            dirs,
            document: None,
            exists: false,
            found: Vec::new(),
            marks,
            offered: None,
            worker: Jobs::default(),
            opened: None,
            unnamed: false,
            older: None,
        }
    }

    /// Opens a file, which need not exist yet. `fresh` is the text of a brief that has no file.
    pub fn open(&mut self, app: &mut App, path: &Path, fresh: Option<String>) -> Result<(), Error> {
        let source = source_brief(path)?;
        let (exported, path) = match &source {
            Some((brief, hash)) => (Some((path, hash)), brief.as_path()),
            None => (None, path),
        };
        let Opened { document, exists, found, other, trouble } = Document::open(&self.dirs, path)?;
        let name = path.file_name().map_or_else(|| path.display().to_string(), |n| n.to_string_lossy().into_owned());
        let mut text = match fresh {
            _ if exists => document.text.body.clone(),
            Some(fresh) => fresh,
            // The file was removed, so recovered edits apply to an empty brief.
            None if !found.is_empty() => start::text(start::From::Trigger("early_design"), ""),
            None => String::new(),
        };
        let older = crate::model::brief::migrate(&text);
        self.older = older.as_ref().map(|_| document.text.encode(&text));
        if let Some(migrated) = &older {
            text.clone_from(&migrated.text);
        }
        app.session.source = Some(crate::app::store::source_of(Path::new(exports::OUT), path));
        let doubt = crate::model::brief::read::doubts(&text).into_iter().next();
        app.update(Msg::Opened { name, text });
        // A brief with answers opens on the map, unless a review or a diagnosis was asked for.
        let begun = exists && app.session.describes_something();
        if app.session.screen == View::Guide && begun {
            app.session.screen = View::Overview;
        }
        self.opened = exists.then(|| std::fs::canonicalize(path).ok()).flatten();
        (self.document, self.exists, self.found) = (Some(document), exists, found);
        if let Some((document, hash)) = exported.filter(|_| app.session.open) {
            let changed = *hash != crate::documents::export::brief_hash(app.session.doc.brief());
            let since = if changed { "; it has changed since" } else { "" };
            app.session.status = Status::plain(format!("{} was exported from this brief{since}", document.display()));
        }
        if let Some(migrated) = older.filter(|_| app.session.open) {
            app.session.status = Status::plain(format!(
                "Schema {} was read as schema {OLDEST}; saving keeps the old file as .bak",
                migrated.from
            ));
        }
        if let Some(doubt) = doubt.filter(|_| app.session.open) {
            app.session.status = Status::problem(format!("Line {}: {}", doubt.line, doubt.words()));
        }
        if let Some(holder) = other {
            app.update(Msg::Trouble(format!("{}: saving asks before it overwrites its changes", holder.words())));
        } else if let Some(error) = trouble.first() {
            app.update(Msg::Trouble(error.to_string()));
        }
        if !self.found.is_empty() {
            let edits = self.found.iter().map(|f| super::run::answers_in(&f.edits)).sum();
            app.update(Msg::Found { edits });
        }
        self.look_for_files(app);
        Ok(())
    }

    /// Adds the opened file to the recent files; this is separate from `open` so that the write does not delay a frame.
    pub fn note_recent(&mut self) {
        if let Some(path) = self.opened.take() {
            // The list is a convenience; a session goes on without it.
            let _ = recent::remember(&self.dirs, &path);
        }
    }

    /// The errors in the file that was opened last, one line each.
    pub fn problems(&self) -> Vec<String> {
        let Some(document) = &self.document else { return Vec::new() };
        let text = &document.text.body;
        let read = match crate::model::brief::migrate(text) {
            Some(older) => crate::model::brief::read(&older.text),
            None => crate::model::brief::read(text),
        };
        read.err().into_iter().flatten().map(|p| format!("{}:{p}", document.path.display())).collect_vec()
    }

    /// Carries out the effects in order.
    pub fn perform(
        &mut self,
        effects: Vec<Effect>,
        app: &mut App,
        screen: &mut Screen,
        input: &Input,
    ) -> std::io::Result<Next> {
        for effect in effects {
            match effect {
                Effect::Journal(edits) => self.journal(app, &edits),
                Effect::Save { over } => self.save(app, over),
                Effect::Quit { discard } => {
                    if self.quit(app, discard) {
                        return Ok(Next::Quit);
                    }
                }
                Effect::Reload => self.reload(app),
                Effect::Recover => self.recover(app),
                Effect::Suspend => {
                    self.flush();
                    input.park();
                    screen.suspend()?;
                    input.resume();
                }
                Effect::Editor => self.editor(app, screen, input)?,
                Effect::Copy(text) => {
                    screen.send(&clipboard::request(&text))?;
                    if let Some(remark) = clipboard::remark(&text, std::env::var_os("TMUX").is_some()) {
                        app.session.status = Status::plain(remark);
                    }
                }
                Effect::MarkRead(name) => {
                    self.marks.pages_read.insert(name);
                    let _ = self.marks.save(&self.dirs);
                }
                Effect::Open(path) => {
                    self.switch_to(app, &path, None);
                }
                Effect::Create { path, from } => {
                    let title = path.as_deref().and_then(Path::file_name);
                    let title = title.map(|n| n.to_string_lossy().replace(".brief.toml", "")).unwrap_or_default();
                    let unnamed = path.is_none();
                    let path = path.unwrap_or_else(|| free_name(&self.folder(), from.name()));
                    if self.switch_to(app, &path, Some(start::text(from, &title))) {
                        self.unnamed = unnamed && !self.exists;
                        if from == start::From::Example {
                            app.session.status = Status::plain(start::EXAMPLE_HINT);
                        }
                    }
                }
                Effect::Import { path } => {
                    if let Err(error) = self.worker.import(path, self.folder()) {
                        app.update(Msg::Trouble(format!("cannot read the files: {error}")));
                    }
                }
                Effect::ReadTraces { now, baseline } => {
                    if let Err(error) = self.worker.read_traces(now, baseline) {
                        app.update(Msg::Trouble(format!("cannot read the traces: {error}")));
                    }
                }
                Effect::Begin { name, text } => {
                    let path = free_name(&self.folder(), &crate::model::brief::to_id(&name));
                    if self.switch_to(app, &path, Some(text)) {
                        self.save(app, false);
                    }
                }
                Effect::LookBriefs => {
                    let here = self.path();
                    let mut briefs = briefs(&self.folder());
                    briefs.retain(|path| path.file_name() != here.file_name());
                    briefs.sort();
                    app.update(Msg::Briefs(briefs));
                }
                Effect::Export { force } => {
                    app.session.show_target();
                    // The document names the file as its source, so the file must be current.
                    if app.session.doc.dirty() {
                        self.save(app, false);
                    }
                    if !app.session.doc.dirty() {
                        self.export(app, Task::Write { force });
                    }
                }
                Effect::LookExport => self.export(app, Task::Look),
                Effect::LookTheirs => self.theirs(app),
                Effect::Explore { ticket, brief, plan, today } => {
                    if let Err(error) = self.worker.explore(ticket, *brief, *plan, today) {
                        app.update(Msg::Trouble(format!("cannot start the search: {error}")));
                    }
                }
                Effect::Verify { ticket, brief } => {
                    if let Err(error) = self.worker.verify(ticket, *brief) {
                        app.update(Msg::Trouble(format!("cannot start the model check: {error}")));
                    }
                }
                Effect::Draw { brief, chart, at, key } => {
                    if let Err(error) = self.worker.draw(*brief, chart, at, key) {
                        app.update(Msg::Trouble(format!("cannot draw the chart: {error}")));
                    }
                }
                Effect::Influence { brief, figure } => {
                    if let Err(error) = self.worker.influence(*brief, *figure) {
                        app.update(Msg::Trouble(format!("cannot calculate it: {error}")));
                    }
                }
                Effect::Steps { brief, figure, state } => self.worker.steps(*brief, *figure, state),
                Effect::Simulate { ticket, job } => {
                    if let Err(error) = self.worker.simulate(ticket, *job) {
                        app.update(Msg::Trouble(format!("cannot start the simulation: {error}")));
                    }
                }
                Effect::SearchFlows { ticket, job } => {
                    if let Err(error) = self.worker.search_flows(ticket, job) {
                        app.update(Msg::Trouble(format!("cannot start the search: {error}")));
                    }
                }
                Effect::Tick => self.worker.tick(),
                Effect::Stop => self.worker.stop(),
                Effect::Write { name, text } => {
                    app.update(exports::one(&self.path(), &name, &text));
                }
                Effect::Redraw => screen.forget(),
            }
        }
        Ok(Next::Go)
    }

    /// The folder of the open brief.
    fn folder(&self) -> PathBuf {
        self.path().parent().map(Path::to_path_buf).unwrap_or_default()
    }

    /// Opens a brief in place of the present one, which is saved first and stays when the other cannot be read.
    fn switch_to(&mut self, app: &mut App, path: &Path, fresh: Option<String>) -> bool {
        let before = Some(self.path()).filter(|path| !path.as_os_str().is_empty() && self.exists);
        if self.document.is_some() && !self.quit(app, false) {
            return false;
        }
        self.unnamed = false;
        let opened = self.open(app, path, fresh);
        let read = !self.exists || self.problems().is_empty();
        if opened.is_ok() && (read || before.is_none()) {
            return true;
        }
        let why = match &opened {
            Ok(()) => format!("{0} contains errors; `dsbench check {0}` lists them", path.display()),
            Err(error) => error.to_string(),
        };
        if let Some(before) = before {
            let _ = self.open(app, &before, None);
        }
        app.update(Msg::Trouble(why));
        false
    }

    /// Names the file of a new brief after its title, or else its purpose.
    fn name_after_purpose(&mut self, app: &mut App) {
        self.unnamed = false;
        let head = app.session.doc.brief().brief.as_ref();
        let title = head.and_then(|b| b.title.as_deref());
        let title = title.filter(|own| *own != crate::evaluation::questions::skeleton::UNTITLED);
        let Some(purpose) = title.or(head.and_then(|b| b.purpose.as_deref())) else { return };
        let path = free_name(&self.folder(), &crate::evaluation::questions::graph::short_id(purpose));
        let Ok(Opened { document, exists: false, .. }) = Document::open(&self.dirs, &path) else { return };
        if let Some(provisional) = self.document.replace(document) {
            let _ = provisional.close();
        }
        app.session.name = path.file_name().map(|n| n.to_string_lossy().into_owned()).unwrap_or_default();
        app.session.source = Some(crate::app::store::source_of(Path::new(exports::OUT), &path));
    }

    fn journal(&mut self, app: &mut App, edits: &[Edit]) {
        if self.unnamed {
            self.name_after_purpose(app);
        }
        let Some(document) = &mut self.document else { return };
        if !self.exists {
            // A new brief gets its file with its first answer.
            self.save(app, false);
            return;
        }
        let result = serde_json::to_value(edits).map_err(|e| e.to_string());
        if let Err(why) = result.and_then(|value| document.accept(&value).map_err(|e| e.to_string())) {
            app.update(Msg::Trouble(why));
        }
        self.look_for_files(app);
    }

    /// Reports files that are listed in changes but missing from the repository; returns whether the list changed.
    fn look_for_files(&self, app: &mut App) -> bool {
        let Some(document) = &self.document else { return false };
        let brief = app.session.doc.brief();
        if brief.change.is_empty() && app.session.missing_files.is_empty() {
            return false;
        }
        let inside = targets::in_repository(&document.path);
        let missing = if inside { targets::missing(&document.path, brief) } else { Vec::new() };
        let missing: Vec<(String, String)> = missing.into_iter().map(|m| (m.change, m.target)).collect_vec();
        let news = missing != app.session.missing_files;
        if news {
            app.update(Msg::FilesMissing(missing));
        }
        news
    }

    fn save(&mut self, app: &mut App, over: bool) {
        let Some(document) = &mut self.document else { return };
        let text = match app.session.doc.text() {
            Ok(text) => text,
            Err(why) => {
                app.update(Msg::NotSaved(format!("not saved: {why}; your answers are kept in the journal")));
                return;
            }
        };
        if let Some(old) = self.older.take()
            && let Err(error) = crate::app::store::backup(&document.path, &old)
        {
            app.update(Msg::NotSaved(format!("not saved: cannot back up the old file: {error}; {}", error.hint())));
            self.older = Some(old);
            return;
        }
        let mut saved = document.save(&text, over);
        // Another program has saved the file; changes that do not overlap are merged.
        while let (Err(Error::Changed { .. }), true) = (&saved, self.exists) {
            let Ok(theirs) = document.theirs() else { break };
            let Some(both) = app.session.doc.merged(&theirs.body) else { break };
            saved = document.save_on(theirs, &both);
            if saved.is_ok() {
                app.update(Msg::Merged(both));
                return;
            }
        }
        match saved {
            Ok(()) => {
                self.exists = true;
                app.update(Msg::Saved);
            }
            Err(Error::Changed { .. }) => {
                app.update(Msg::Conflict);
            }
            Err(error) => {
                app.update(Msg::NotSaved(format!("{error}; {}", error.hint())));
            }
        }
    }

    /// The open file.
    fn path(&self) -> PathBuf {
        self.document.as_ref().map_or_else(PathBuf::new, |document| document.path.clone())
    }

    /// Exports, on the worker if there is one.
    fn export(&mut self, app: &mut App, task: Task) {
        let (sheet, brief) = (app.session.sheet_of_paper(), self.path());
        if app.session.beside {
            match task {
                Task::Write { .. } => app.session.status = Status::plain(exporting::WRITING),
                // An existing message, such as a rejection, stays visible.
                Task::Look if app.session.status == Status::default() => {
                    app.session.status = Status::plain(exporting::LOOKING);
                }
                Task::Look => {}
            }
            self.worker.export(sheet, brief, task);
            return;
        }
        let mut done = vec![exports::run(&sheet, &brief, task)];
        // An export samples every number, so the screen can now show them too.
        if !app.session.unsampled().is_empty() {
            app.session.sampled();
        }
        while let Some(msg) = done.pop() {
            if app.update(msg).contains(&Effect::LookExport) {
                done.push(exports::run(&sheet, &brief, Task::Look));
            }
        }
    }

    /// Waits for pending exports; returns whether all succeeded.
    fn finish_exports(&mut self, app: &mut App) -> bool {
        self.worker.finish();
        let messages = self.worker.receive();
        let succeeded = !messages.iter().any(|msg| matches!(msg, Msg::ExportBlocked(_) | Msg::Trouble(_)));
        for msg in messages {
            if app.update(msg).contains(&Effect::LookExport) {
                self.export(app, Task::Look);
            }
        }
        succeeded
    }

    /// Saves and closes the file; returns whether the session may end.
    fn quit(&mut self, app: &mut App, discard: bool) -> bool {
        // A failed export cancels the exit, so that the user sees the error.
        if !self.finish_exports(app) {
            return false;
        }
        if !discard && app.session.doc.dirty() && app.session.doc.worked_on() {
            self.save(app, false);
            if app.session.doc.dirty() {
                let status = &mut app.session.status;
                if status.tone == Tone::Problem {
                    status.text.push_str(". To leave without saving, type :quit!");
                }
                return false;
            }
        }
        if let Some(document) = self.document.take() {
            // A journal that remains is offered for recovery at the next start.
            let _ = document.close();
        }
        true
    }

    fn reload(&mut self, app: &mut App) {
        let Some(document) = &mut self.document else { return };
        let problems = match document.theirs() {
            Ok(text) => crate::model::brief::read(&text.body).err(),
            Err(error) => {
                app.update(Msg::Trouble(error.to_string()));
                return;
            }
        };
        if let Some(problems) = problems {
            app.update(Msg::Unreadable(problems.iter().map(ToString::to_string).collect_vec()));
            return;
        }
        match document.reload() {
            Ok(text) => {
                let body = text.body.clone();
                app.update(Msg::Replaced(body));
            }
            Err(error) => {
                app.update(Msg::Trouble(error.to_string()));
            }
        }
    }

    /// Hands the file as it is on disk to the session, to be compared.
    fn theirs(&mut self, app: &mut App) {
        let Some(document) = &mut self.document else { return };
        app.update(match document.theirs() {
            Ok(theirs) => Msg::Theirs(theirs.body),
            Err(error) => Msg::Trouble(error.to_string()),
        });
    }

    fn recover(&mut self, app: &mut App) {
        let Some(document) = &mut self.document else { return };
        let all = std::mem::take(&mut self.found);
        let edits = all.iter().flat_map(|f| &f.edits).filter_map(|v| serde_json::from_value(v.clone()).ok());
        let edits: Vec<Vec<Edit>> = edits.collect_vec();
        app.update(Msg::Recovered(edits));
        for found in all {
            if let Err(error) = document.recover(found) {
                app.update(Msg::Trouble(error.to_string()));
            }
        }
    }

    fn editor(&mut self, app: &mut App, screen: &mut Screen, input: &Input) -> std::io::Result<()> {
        // Saving without local changes could overwrite external ones.
        if app.session.doc.dirty() || !self.exists {
            self.save(app, false);
        }
        let Some(path) = self.document.as_ref().filter(|_| !app.session.doc.dirty()).map(|d| d.path.clone()) else {
            return Ok(());
        };
        let editor = ["VISUAL", "EDITOR"].iter().filter_map(|v| std::env::var(v).ok()).find(|v| !v.trim().is_empty());
        let editor = editor.unwrap_or_else(|| "vi".into());
        self.flush();
        input.park();
        let result = screen.lend(|| edit(&editor, &path));
        input.resume();
        match result? {
            Ok(()) => self.reload(app),
            Err(why) => {
                app.update(Msg::Trouble(why));
            }
        }
        Ok(())
    }

    /// Makes every accepted edit durable, as before the terminal is handed away or a signal ends the program.
    pub fn flush(&mut self) {
        if let Some(document) = &mut self.document {
            let _ = document.flush();
        }
    }

    /// Checks for external changes to the file and for journal errors; returns whether a redraw is needed.
    pub fn look(&mut self, app: &mut App) -> bool {
        let mut news = self.look_for_files(app);
        let Some(document) = &mut self.document else { return news };
        if let Some(error) = document.trouble() {
            app.update(Msg::Trouble(error.to_string()));
            news = true;
        }
        if self.exists && matches!(document.check(), Ok(Change::Changed)) {
            // Each external version is offered once, so that a declined one does not prompt again.
            let theirs = document.theirs().ok().map(|t| t.hash);
            if theirs.is_none() || theirs != self.offered {
                self.offered = theirs.filter(|_| app.session.dialogs.is_empty());
                app.update(Msg::ChangedOutside);
                news = true;
            }
        }
        news
    }
}

/// The brief that an exported document was written from, with the hash that it had; nothing for other paths.
fn source_brief(path: &Path) -> Result<Option<(PathBuf, String)>, Error> {
    if path.extension().is_none_or(|e| e != "md") || !path.is_file() {
        return Ok(None);
    }
    let text = crate::app::store::load::read(path)?;
    let (brief, hash) =
        crate::documents::export::origin(&text.body).ok_or_else(|| Error::NotExported { path: path.into() })?;
    match crate::app::store::brief_of(path, &brief) {
        Some(found) => Ok(Some((found, hash))),
        None => Err(Error::NoBrief { path: path.into(), brief }),
    }
}

/// Runs the editor on the file. The setting may hold arguments (`code --wait`), which a shell would split at spaces.
fn edit(editor: &str, path: &Path) -> Result<(), String> {
    let mut words = editor.split_whitespace();
    let program = words.next().unwrap_or("vi");
    match Command::new(program).args(words).arg(path).status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("{program} ended with {status}; the file is reloaded when it changes")),
        Err(error) => Err(format!("cannot start {program}: {error}; set EDITOR")),
    }
}

// The path of earlier releases.
#[doc(hidden)]
pub use crate::app::store::only_brief;

/// `shop.brief.toml`, or `shop-2.brief.toml` where that is taken.
fn free_name(folder: &Path, name: &str) -> PathBuf {
    let number = |n: usize| if n == 1 { String::new() } else { format!("-{n}") };
    let mut names = (1..).map(|n| folder.join(format!("{name}{}.brief.toml", number(n))));
    names.find(|path| !path.exists()).unwrap_or_default()
}
