//! Imports: every folder of `tests/data/import/` gives the brief beside it, twice and in any order, and a person's value
//! survives.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use dsbench::brief::{self, Brief, Edit, Value};
use dsbench::import::merge::State;
use dsbench::import::{Choices, File, import, merge, new_brief};

use crate::support::expected::assert_files;
use crate::support::sweep::sample;

use super::cli_support::Sandbox;

/// Names and texts of files.
type Texts = Vec<(Arc<str>, String)>;

/// The folders with their files, by name.
pub fn systems() -> Vec<(PathBuf, Texts)> {
    fn below(root: &Path, folder: &Path, out: &mut Vec<(Arc<str>, String)>) {
        let mut all: Vec<PathBuf> = fs::read_dir(folder).unwrap().flatten().map(|e| e.path()).collect();
        all.sort();
        for path in all {
            if path.is_dir() {
                below(root, &path, out);
            } else {
                let name = path.strip_prefix(root).unwrap().to_string_lossy().replace('\\', "/");
                out.push((name.into(), fs::read_to_string(&path).unwrap().replace("\r\n", "\n")));
            }
        }
    }
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/import");
    let mut folders: Vec<PathBuf> = fs::read_dir(root).unwrap().flatten().map(|e| e.path()).collect();
    folders.sort();
    let read = |folder: PathBuf| {
        let mut files = Vec::new();
        below(&folder, &folder.join("files"), &mut files);
        (folder, files)
    };
    folders.into_iter().map(read).collect()
}

fn files(texts: &[(Arc<str>, String)]) -> Vec<File<'_>> {
    texts.iter().map(|(name, text)| File::new(name.clone(), text)).collect()
}

fn text_of(files: &[File<'_>], folder: &Path) -> String {
    new_brief(&import(files), &folder.file_name().unwrap().to_string_lossy()).unwrap()
}

#[test]
fn each_system_gives_the_brief_that_is_checked_in() {
    let mut briefs = Vec::new();
    for (folder, texts) in systems() {
        let text = text_of(&files(&texts), &folder);
        brief::read(&text).unwrap_or_else(|p| panic!("{}: {}\n{text}", folder.display(), p[0]));
        briefs.push((folder.join("brief.toml"), text));
    }
    assert_files(briefs);
}

#[test]
fn neither_the_order_of_files_nor_their_line_ends_matter() {
    for (folder, texts) in sample(systems(), 4) {
        let text = text_of(&files(&texts), &folder);
        let mut reversed = files(&texts);
        reversed.reverse();
        assert_eq!(text_of(&reversed, &folder), text, "{}", folder.display());
        let windows: Vec<_> = texts.iter().map(|(n, t)| (n.clone(), t.replace('\n', "\r\n"))).collect();
        assert_eq!(text_of(&files(&windows), &folder), text, "{}", folder.display());
    }
}

#[test]
fn a_second_import_changes_nothing_and_a_person_s_value_is_kept() {
    for (folder, texts) in sample(systems(), 4) {
        let found = import(&files(&texts));
        let brief = brief::read(&text_of(&files(&texts), &folder)).unwrap();
        let again = merge(&brief, &found, &Choices::default());
        assert!(again.is_done() && again.edits.is_empty(), "{}: {:#?}", folder.display(), again.edits);
        for value in &found.values {
            let Some(other) = another(&brief, &value.path, &value.value) else { continue };
            let mut changed = brief.clone();
            brief::apply(&mut changed, &[Edit::set(value.path.clone(), other.clone())]).unwrap();
            let merged = merge(&changed, &found, &Choices::default());
            let row = merged.rows.iter().find(|r| r.path == value.path).unwrap();
            assert_eq!(row.state, State::Differs, "{}", value.path);
            let kept = merged.applied(&changed).unwrap();
            assert_eq!(kept.get(&value.path), Some(other), "{}", value.path);
            let settled = merge(&kept, &found, &Choices::default());
            assert!(settled.edits.is_empty(), "{}: {:#?}", value.path, settled.edits);
            let taken = merge(&changed, &found, &Choices { take: vec![value.path.clone()], ..Choices::default() });
            assert_eq!(taken.applied(&changed).unwrap().get(&value.path), brief.get(&value.path), "{}", value.path);
        }
    }
}

/// Another value that the field can hold.
fn another(brief: &Brief, path: &str, value: &Value) -> Option<Value> {
    let other = match value {
        Value::Integer(n) => Value::Integer(n + 1),
        Value::String(text) if text.ends_with(['s', 'n']) && text.starts_with(|c: char| c.is_ascii_digit()) => {
            "77s".into()
        }
        _ => return None,
    };
    brief::apply(&mut brief.clone(), &[Edit::set(path, other.clone())]).ok().map(|_| other)
}

/// The password of the files, plain and as a Secret holds it.
fn secrets(text: &str) {
    for secret in ["hunter2", "aHVudGVyMg", "h1bnRlcjJ"] {
        assert!(!text.contains(secret), "{secret}: {text}");
    }
}

#[test]
fn no_password_reaches_the_brief_or_the_output() {
    let world = Sandbox::new();
    for (folder, texts) in systems() {
        for (name, text) in &texts {
            world.write(&format!("{}/{name}", folder.file_name().unwrap().to_string_lossy()), text);
        }
    }
    for format in ["--json", "--dry-run"] {
        let ran = world.run(&["import", ".", "--brief", "all.brief.toml", format]);
        assert_eq!(ran.code, 0, "{}", ran.err);
        secrets(&(ran.out + &ran.err));
    }
    secrets(&world.read("all.brief.toml"));
}

#[test]
fn the_session_timeout_of_kafka_brokers_is_the_time_to_detect_a_failure() {
    let text = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: { name: bus }\n\
                spec: { kafka: { replicas: 3, config: { broker.session.timeout.ms: 18000 } } }\n";
    let brief = brief::read(&text_of(&[File::new(Arc::from("kafka.yaml"), text)], Path::new("bus"))).unwrap();
    assert_eq!(brief.get("dataset.bus.replication.failover.detect"), Some(Value::from("18s")));
}
