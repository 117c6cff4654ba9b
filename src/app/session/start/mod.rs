//! The start screen: create, import or open a brief, or read the reference.

mod input;

use std::path::{Path, PathBuf};

use super::Screen;
use crate::collect::CollectVec;
use crate::model::brief::schema::with_directive;
pub use crate::model::templates::{EXAMPLE_FILE, EXAMPLE_HINT};
use crate::text::count;

/// One line of the start screen.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Item {
    pub group: &'static str,
    pub label: String,
    pub description: String,
    pub does: Begin,
}

/// The template of a new brief.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum From {
    /// An empty brief with this trigger.
    Trigger(&'static str),
    Preset(&'static str),
    /// The example with its mistake.
    Example,
}

impl From {
    /// The file name until the first answer gives one.
    pub fn name(self) -> &'static str {
        match self {
            From::Trigger("multi_region") => "multi-region",
            From::Trigger("incident_divergence") => "incident",
            From::Trigger("slo_miss_tail") => "missed-objective",
            From::Trigger("pre_lock") => "lock",
            From::Trigger("pre_txn") => "transaction",
            From::Trigger("pre_idempotency") => "idempotency-key",
            From::Trigger(_) => "untitled",
            From::Preset(name) => name,
            From::Example => "demo",
        }
    }
}

/// The effect of choosing a line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Begin {
    /// A new brief, with the trigger of its path; empty asks for it first.
    New(&'static str),
    Open(PathBuf),
    /// A brief that comes with the program, under a new name.
    Preset(&'static str),
    /// A new brief about an incident that is going on.
    Diagnose,
    /// Asks for a brief to review.
    Review,
    /// A brief from configuration files.
    Import,
    /// The finished example.
    Example,
    Read,
    /// Lists a group that is hidden at first.
    List(&'static str),
    /// A new brief that begins with a flow.
    Flows,
}

/// The state of the start screen.
#[derive(Debug, Clone, Default)]
pub struct Start {
    pub items: Vec<Item>,
    pub cursor: usize,
    pub filter: String,
    /// The template of the open brief, if this session created it.
    pub(super) from: Option<From>,
    /// The mode to go to once the brief is open.
    pub(super) then: Option<Screen>,
    /// The name it will have, where one was given on the command line.
    pub name: Option<PathBuf>,
}

/// Groups that only a filter shows, so that the first screen is short.
const REASONS: &str = "Reasons";
const PRESETS: &str = "Presets";

/// Reasons for a brief other than a new design: label, trigger, description.
const TRIGGERS: &[(&str, &str, &str)] = &[
    ("Multi-region or replication", "multi_region", "Adds a region or a replica."),
    ("After an incident", "incident_divergence", "Diverged data, lost quorum or thundering herd."),
    ("Missed objective", "slo_miss_tail", "High tail latency, backlogs or saturation."),
    ("Before a lock or lease", "pre_lock", "Distributed locks, leases and leader election."),
    ("Before a transaction", "pre_txn", "Changes that must take effect together."),
    ("Before an idempotency key", "pre_idempotency", "Safe retries of writes, and how long keys are kept."),
];

/// The text a new brief starts with.
pub fn text(from: From, title: &str) -> String {
    match from {
        From::Trigger(trigger) => crate::evaluation::questions::skeleton::blank(trigger, title),
        From::Preset(name) => crate::model::templates::preset(name).map(|p| with_directive(p.text)).unwrap_or_default(),
        From::Example => crate::model::templates::DEMO.to_owned(),
    }
}

/// The name of a file, with its folder if another file has the same name.
fn name_among(path: &Path, all: &[PathBuf]) -> String {
    let name = |p: &Path| p.file_name().map(|n| n.to_string_lossy().into_owned()).unwrap_or_default();
    let own = name(path);
    let folder = path.parent().map(name).filter(|f| !f.is_empty());
    match folder {
        Some(folder) if all.iter().any(|p| p != path && name(p) == own) => format!("{folder}/{own}"),
        _ => own,
    }
}

impl Start {
    /// The lines, with the briefs opened last.
    pub fn new(recent: &[PathBuf], name: Option<PathBuf>) -> Start {
        let item = |group, label: &str, description: &str, does| Item {
            group,
            label: label.to_owned(),
            description: description.to_owned(),
            does,
        };
        let (new, existing, learn) = ("Write a design document", "Work on an existing system", "Learn");
        let mut items = vec![
            item(
                new,
                "Describe a system",
                "Fill in one card for each part, fix the risks, and export the document.",
                Begin::New("early_design"),
            ),
            item(
                new,
                "Import configuration files",
                "Kubernetes, docker compose, Istio, Envoy and others; nothing is changed.",
                Begin::Import,
            ),
            item(new, "Start from a preset", "Published systems, such as Dynamo's cart.", Begin::List(PRESETS)),
            item(
                new,
                "Start from a specific problem",
                "A new region, an incident, a missed objective, a lock or a transaction.",
                Begin::List(REASONS),
            ),
            item(
                existing,
                "Diagnose an incident",
                "From symptoms to a cause, a mitigation and a list of changes.",
                Begin::Diagnose,
            ),
            item(existing, "Review a brief", "Go through its findings and give a verdict.", Begin::Review),
            item(
                existing,
                "Find a race",
                "Write a request in SQL, and see how it charges twice or oversells.",
                Begin::Flows,
            ),
            item(
                existing,
                "Change a running system",
                "Another store, more shards or a region, with each phase checked.",
                Begin::New("change"),
            ),
            item(
                learn,
                "Finished example",
                "A shop that takes orders and charges cards, with one deliberate mistake.",
                Begin::Example,
            ),
            item(
                learn,
                "Tutorial and manual",
                "With the glossary, and the required reading on research tools.",
                Begin::Read,
            ),
        ];
        items.extend(recent.iter().map(|path| {
            let folder = path.parent().map(Path::to_string_lossy).unwrap_or_default();
            item("Open", &name_among(path, recent), &folder, Begin::Open(path.clone()))
        }));
        items.extend(TRIGGERS.iter().map(|(label, trigger, about)| item(REASONS, label, about, Begin::New(trigger))));
        items.extend(
            crate::model::templates::PRESETS.iter().map(|p| item(PRESETS, p.name, p.about, Begin::Preset(p.name))),
        );
        Start { items, cursor: 0, name, ..Start::default() }
    }

    /// The lines that match the filter.
    pub fn shown(&self) -> Vec<usize> {
        let fits = |i: &Item| match self.filter.trim() {
            "" => ![REASONS, PRESETS].contains(&i.group),
            _ if matches!(i.does, Begin::List(_)) => false,
            filter => super::lists::matches(filter, &[i.group, &i.label, &i.description]),
        };
        self.items.iter().enumerate().filter(|(_, item)| fits(item)).map(|(i, _)| i).collect_vec()
    }

    /// Lists the briefs of the current folder first.
    pub(crate) fn list(&mut self, mut briefs: Vec<PathBuf>) {
        briefs.sort();
        let here: Vec<PathBuf> = briefs.iter().filter_map(|path| Some(path.file_name()?.into())).collect_vec();
        let item = |path: PathBuf| Item {
            group: "Briefs in this folder",
            label: path.display().to_string(),
            description: String::new(),
            does: Begin::Open(path),
        };
        self.items.splice(0..0, here.into_iter().map(item));
    }

    /// Lists unsaved work of crashed sessions first. Each item holds the file, the number of answers and the state of
    /// the file.
    pub fn offer(&mut self, found: &[(PathBuf, usize, &'static str)]) {
        let items = found.iter().map(|(path, edits, standing)| {
            let answers = count(edits, "answer");
            let folder = path.parent().map(|p| p.display().to_string()).unwrap_or_default();
            Item {
                group: "Unsaved changes",
                label: path.file_name().map(|n| n.to_string_lossy().into_owned()).unwrap_or_default(),
                description: format!("{answers} not saved to the file; {standing}; {folder}"),
                does: Begin::Open(path.clone()),
            }
        });
        self.items.splice(0..0, items);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unsaved_work_stands_first_and_says_how_much_it_is() {
        let mut start = Start::new(&[PathBuf::from("/b/recent.brief.toml")], None);
        let before = start.items.len();
        start.offer(&[(PathBuf::from("/a/orders.brief.toml"), 3, "the file is unchanged")]);
        assert_eq!(start.items.len(), before + 1);
        let first = &start.items[0];
        assert_eq!((first.group, first.label.as_str()), ("Unsaved changes", "orders.brief.toml"));
        assert!(first.description.starts_with("3 answers not saved to the file; the file is unchanged; "));
        assert_eq!(first.does, Begin::Open("/a/orders.brief.toml".into()));
    }
    #[test]
    fn recent_files_of_one_name_are_told_apart_by_their_folders() {
        let recent = ["/a/shop/orders.brief.toml", "/a/bank/orders.brief.toml", "/a/bank/cards.brief.toml"];
        let start = Start::new(&recent.map(PathBuf::from), None);
        let labels: Vec<&str> = start.items.iter().filter(|i| i.group == "Open").map(|i| i.label.as_str()).collect();
        assert_eq!(labels, ["shop/orders.brief.toml", "bank/orders.brief.toml", "cards.brief.toml"]);
    }
}
