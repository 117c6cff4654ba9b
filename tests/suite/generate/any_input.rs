//! Any text of a brief stays text in every generated file, and any brief gives sound files or questions.

use dsbench::templates::PRESETS;
use serde_json::Value;

use super::{PARCELS, Run, adr, chaos, parcels, yaml};
use crate::support::sweep::sample;

pub(super) const KINDS: [&str; 4] = ["alerts", "load-test", "chaos", "adr"];

/// TOML strings that end a comment, a string or a document, or that YAML would read as another type.
const AWKWARD: [&str; 8] = [
    r#""a\n---\nkind: Pod\n## b""#,
    r#""\"}]; x(); /* `${a}` \\""#,
    r#""a\u2028b\u0085c\rd\u0000e\uFEFF""#,
    r#""no""#,
    r#""1e3""#,
    r#""- a: [b] # &c *d !e""#,
    r#""{{ .Labels }}""#,
    r#""2026-01-01""#,
];

/// A value with every string replaced by an empty one.
fn shape(value: &Value) -> Value {
    match value {
        Value::String(_) => "".into(),
        Value::Array(items) => items.iter().map(shape).collect(),
        Value::Object(fields) => fields.iter().map(|(key, value)| (key.clone(), shape(value))).collect(),
        other => other.clone(),
    }
}

#[test]
fn no_text_changes_the_structure_of_a_file() {
    let [alerts, script, chaos] = ["alerts", "load-test", "chaos"].map(|kind| Run::of(kind, PARCELS));
    let code = |run: &Run| run.text("surge.js").lines().count();
    for text in AWKWARD {
        let texts =
            ["\"tracking\"", "'{\"scan\": \"{id}\"}'", "\"the other replicas elect a leader\"", "\"a scan is lost\""];
        let brief = parcels(&texts.map(|old| (old, text)));
        for (plain, kind, name) in [(&alerts, "alerts", "scans.rules.yaml"), (&chaos, "chaos", "isolate-leader.yaml")] {
            let run = Run::of(kind, &brief);
            assert_eq!(shape(&run.yaml(name)), shape(&plain.yaml(name)), "{text}");
            // Kubernetes reads YAML 1.1, in which this word is a boolean.
            assert!(!run.text(name).contains(": no\n"));
        }
        let run = Run::of("load-test", &brief);
        let body: toml::Table = format!("v = {text}").parse().unwrap();
        assert_eq!(run.plan("surge.js")["requests"][2]["body"].as_str(), body["v"].as_str());
        assert!(code(&run) == code(&script) && !run.text("surge.js").contains(['\u{2028}', '\r', '\0']));
    }
}

#[test]
fn no_text_changes_the_sections_of_a_record() {
    for text in &AWKWARD[..3] {
        let brief = format!(
            "schema = 2\nbrief = {{ title = {text}, owner = {text} }}\n[[option]]\nname = {text}\nbecause = {text}"
        );
        let run = Run::of("adr", &brief);
        assert_eq!(adr::assert_madr(&run.text(run.files()[0])), "proposed");
    }
}

#[test]
fn any_brief_gives_sound_files_or_questions() {
    let settings = "\n[validation.chaos]\nnamespace = \"n\"\nhealth_url = \"http://n/\"\npod_label = \"app\"\n";
    let presets = PRESETS
        .iter()
        .step_by(5)
        .map(|p| p.text.replacen("schema = 1", "schema = 3", 1).replacen("schema = 2", "schema = 3", 1) + settings);
    let others = ["schema = 1".to_owned(), include_str!("../../data/briefs/full.brief.toml").to_owned()];
    for brief in sample(presets.chain(others), 1) {
        for kind in KINDS {
            let run = Run::of(kind, &brief);
            assert_eq!(run.code == 1, !run.missing().is_empty());
            assert!(!run.files().is_empty() || run.code == 1, "{kind} gives nothing for\n{brief}");
            assert!(run.column("missing", "question").iter().all(|question| question.contains('?')));
            for name in run.files() {
                match kind {
                    "alerts" => assert!(yaml(&run.text(name)).is_object()),
                    "load-test" => assert!(run.plan(name).is_object()),
                    "chaos" => chaos::assert_sound(&run.yaml(name)),
                    _ => _ = adr::assert_madr(&run.text(name)),
                }
            }
        }
    }
}
