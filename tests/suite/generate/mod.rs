//! `dsbench generate` without the programs that run its files; tests/programs has those.

mod adr;
mod alerts;
mod any_input;
mod chaos;
mod files;
mod load_test;

mod round_trip;
#[cfg(all(feature = "tui", unix))]
mod terminal;

use serde_json::Value;

use crate::cli_support::Sandbox;

const PARCELS: &str = include_str!("../../data/generate/parcels.brief.toml");

/// A run of `generate KIND s.brief.toml --out out --json`.
struct Run {
    folder: Sandbox,
    code: i32,
    report: Value,
}

impl Run {
    fn of(kind: &str, brief: &str) -> Self {
        let folder = Sandbox::new();
        let ran =
            folder.write("s.brief.toml", brief).run(&["generate", kind, "s.brief.toml", "--out", "out", "--json"]);
        assert!(ran.code < 2 && ran.err.is_empty(), "{}{}\nin\n{brief}", ran.out, ran.err);
        Self { code: ran.code, report: serde_json::from_str(&ran.out).unwrap(), folder }
    }

    fn column(&self, list: &str, key: &str) -> Vec<&str> {
        self.report[list].as_array().unwrap().iter().map(|row| row[key].as_str().unwrap()).collect()
    }

    fn files(&self) -> Vec<&str> {
        self.column("files", "file").into_iter().map(|path| &path["out/".len()..]).collect()
    }

    fn missing(&self) -> Vec<&str> {
        self.column("missing", "field")
    }

    fn notes(&self) -> String {
        self.report["notes"].to_string()
    }

    fn text(&self, name: &str) -> String {
        self.folder.read(&format!("out/{name}"))
    }

    fn yaml(&self, name: &str) -> Value {
        yaml(&self.text(name))
    }

    /// The plan of a k6 script.
    fn plan(&self, name: &str) -> Value {
        let text = self.text(name);
        let (_, plan) = text.split_once("\nconst PLAN = ").unwrap();
        serde_json::Deserializer::from_str(plan).into_iter().next().unwrap().unwrap()
    }
}

/// The parcel tracker with some texts replaced.
#[track_caller]
fn parcels(changes: &[(&str, &str)]) -> String {
    changes.iter().fold(PARCELS.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replacen(old, new, 1)
    })
}

/// A YAML document as JSON. A scalar without quotes that reads as a number or a boolean becomes one.
fn yaml(text: &str) -> Value {
    use granit_parser::{Event, Parser, ScalarStyle};
    let mut open: Vec<Vec<Value>> = vec![Vec::new()];
    for event in Parser::new_from_str(text) {
        let value = match event.unwrap_or_else(|error| panic!("{error}\nin\n{text}")).0 {
            Event::Scalar { value: text, style: ScalarStyle::Plain { .. }, .. } => {
                serde_json::from_str(&text).unwrap_or_else(|_| text.as_ref().into())
            }
            Event::Scalar { value: text, .. } => text.as_ref().into(),
            Event::SequenceStart { .. } | Event::MappingStart { .. } => {
                open.push(Vec::new());
                continue;
            }
            Event::SequenceEnd { .. } => open.pop().unwrap().into(),
            Event::MappingEnd { .. } => {
                let items = open.pop().unwrap();
                items.chunks(2).map(|pair| (pair[0].as_str().unwrap().to_owned(), pair[1].clone())).collect()
            }
            _ => continue,
        };
        open.last_mut().unwrap().push(value);
    }
    assert_eq!(open[0].len(), 1, "more than one document:\n{text}");
    open.remove(0).remove(0)
}
