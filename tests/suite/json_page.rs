//! `reference/json.md` against the documents that commands print: every key that is printed is described with its type, and every
//! key that is described is printed by one of these runs.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::cli_support::Sandbox;
use crate::support::sweep::{is_exhaustive, sample};

/// A section of the page: types by key path.
type Shapes = BTreeMap<String, BTreeMap<String, String>>;

fn shapes() -> Shapes {
    let page = dsbench::reference::page("json").unwrap().text;
    let mut out = Shapes::new();
    let mut section = String::new();
    for line in page.lines() {
        if let Some(name) = line.strip_prefix("## ") {
            name.clone_into(&mut section);
        }
        if let Some((key, rest)) = line.strip_prefix("| `").and_then(|row| row.split_once("` | ")) {
            let ty = rest.split(" |").next().unwrap_or_default();
            out.entry(section.clone()).or_default().insert(key.to_owned(), ty.to_owned());
        }
    }
    out
}

/// Holds documents against the page.
struct Page {
    shapes: Shapes,
    seen: BTreeSet<(String, String)>,
    wrong: BTreeSet<String>,
}

impl Page {
    fn object(&mut self, section: &str, at: &str, value: &Value) {
        let Some(map) = value.as_object() else {
            self.wrong.insert(format!("{section}: {at} is no object: {value}"));
            return;
        };
        for (key, value) in map {
            if at.is_empty() && key == "schema" {
                continue;
            }
            self.key(section, &format!("{at}{key}"), value);
        }
    }

    fn key(&mut self, section: &str, path: &str, value: &Value) {
        if let Some(ty) = self.shapes[section].get(path).cloned() {
            self.seen.insert((section.to_owned(), path.to_owned()));
            return self.value(section, path, &ty, value);
        }
        let below = |suffix: &str| self.shapes[section].keys().any(|k| k.starts_with(&format!("{path}{suffix}")));
        match value {
            Value::Array(all) if below("[].") => {
                for one in all {
                    self.object(section, &format!("{path}[]."), one);
                }
            }
            Value::Object(_) if below(".") => self.object(section, &format!("{path}."), value),
            // What is not there has no keys.
            Value::Null if below(".") => {}
            _ => {
                self.wrong.insert(format!("{section}: {path} is not described: {value}"));
            }
        }
    }

    fn value(&mut self, section: &str, path: &str, ty: &str, value: &Value) {
        let (ty, nullable) = ty.strip_suffix(" or null").map_or((ty, false), |ty| (ty, true));
        let fits = match (ty, value) {
            (_, Value::Null) => nullable || ty == "any",
            ("text", Value::String(_)) | ("number", Value::Number(_)) | ("boolean", Value::Bool(_)) | ("any", _) => {
                true
            }
            (_, Value::Array(all)) if ty.starts_with("list of ") => {
                for one in all {
                    self.value(section, path, &ty["list of ".len()..], one);
                }
                true
            }
            (_, Value::Object(map)) if ty.starts_with("map of ") => {
                map.values().for_each(|one| self.value(section, path, &ty["map of ".len()..], one));
                true
            }
            (name, Value::Object(_)) if self.shapes.contains_key(name) => {
                self.object(name, "", value);
                true
            }
            _ => false,
        };
        if !fits {
            self.wrong.insert(format!("{section}: {path} is {value}, not {ty}"));
        }
    }
}

/// Calls in one folder, which together print every key. The files are those of `tests/released/files`, the demo as
/// `demo.brief.toml`, and a file that is no brief.
const RUNS: &str = "
check . broken.toml --json
derive shop.brief.toml --json --sensitivity
derive demo.brief.toml --json
verify two-copies.brief.toml --json
verify flows.toml --json
fix demo.brief.toml --dry-run --json
fix two-copies.brief.toml --dry-run --json
ask service.brief.toml --json
answer service.brief.toml answers.json --json
new fresh.brief.toml --json
answer fresh.brief.toml services.json --json
new other.brief.toml --preset dynamo-cart --json
derive kafka.brief.toml --json
export demo.brief.toml --json
export demo.brief.toml two-copies.brief.toml --check --json
diff two-copies.brief.toml shop.brief.toml --json
explore two-copies.brief.toml --vary call.web-store.attempts=1..4 --goal D20<=200 --json
explore two-copies.brief.toml --vary call.web-store.attempts=0,1 --json
review shop.brief.toml --json
review two-copies.brief.toml --by Ana --verdict object --note later
review two-copies.brief.toml --by Ana --item H01=yes
review two-copies.brief.toml --by Bo --reply reply.md
review demo.brief.toml --by Ana --fix RTY-02/call.gateway-orders+call.orders-payments
review demo.brief.toml --json
review two-copies.brief.toml --json
review two-copies.brief.toml --by Ana --waive RTY-04/call.web-store --until 2027-01-31 --note The-retries-are-removed-with-the-next-release.
check two-copies.brief.toml --json
check demo.brief.toml --all --json
check change.toml --json
check misspelt.toml --json
diagnose --symptom retry-storm --answer 5.3.q2=yes --answer 5.3.q1=no --json
diagnose two-copies.brief.toml --symptom retry-storm --json
diagnose storm.brief.toml --json
diagnose --status old.txt new.txt --answer 5.1.q4=yes --answer 5.1.h4=yes --json
diagnose --traces storm.jsonl --answer changed=deploy --product kubernetes --json
explain RTY-02 --json
explain call.a-b.timeout --json
presets --json
presets dynamo-cart --json
reference --json
reference RTY-02 --json
calc quorum --n 3 --r 2 --w 2 --json
calc --list --json
calc 2<=3 --json
check worksheet.toml --json
derive worksheet.toml --json --only limits
limit --json
check decisions.toml --json
dismiss decisions.toml 3 --because It-queues. --json
limit serial worksheet.toml hold_time=8ms --json
explain nothing-known --json
";

#[test]
fn every_key_is_described_and_every_described_key_is_printed() {
    let w = Sandbox::new();
    w.write("change.toml", crate::changes::EVERY_FIELD);
    w.write("worksheet.toml", crate::worksheet::PAYMENTS);
    w.write("decisions.toml", &crate::decisions::RECEIPTS.replace("2939739d", "00000000"));
    w.write("flows.toml", &format!("{}{IDLE_STEP}", include_str!("../data/rules/FLW-01/fires.brief.toml")));
    let files = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/files");
    for file in std::fs::read_dir(files).unwrap().map(|entry| entry.unwrap().path()).filter(|path| path.is_file()) {
        w.write(file.file_name().unwrap().to_str().unwrap(), &std::fs::read_to_string(&file).unwrap());
    }
    w.write("demo.brief.toml", dsbench::templates::DEMO);
    w.write("misspelt.toml", "schema = 7\nservice.api.built_with = ['djnago']\n");
    w.write("broken.toml", "schema = 1\n[service.a]\ncapacity = 5\n");
    let storm = "schema = 3\n[brief.incident]\nsymptoms = [\"load_stays_high\"]\ncapacity = \"1000/s\"\nattempts = 3\n";
    w.write("storm.brief.toml", storm).write("storm.jsonl", include_str!("../data/traces/retry-storm.jsonl"));
    w.write("old.txt", &crate::status::redis("master", ('a', 900), None));
    w.write("new.txt", &crate::status::redis("master", ('b', 700), Some(('a', 500))));
    let kafka = "schema = 2\n[brief]\ntitle = \"Clicks\"\n[dataset.clicks]\nproduct = \"kafka\"\nrpo = \"0s\"\n";
    w.write("kafka.brief.toml", &format!("{kafka}[dataset.clicks.replication]\nn = 3\n"));
    let services = "Which services and databases handle a request?";
    w.write("services.json", &serde_json::json!({ "answers": { services: "web -> orders, postgres" } }).to_string());
    let mut page = Page { shapes: shapes(), seen: BTreeSet::new(), wrong: BTreeSet::new() };
    // Later runs read what earlier ones have written, so a sample keeps those.
    let (writing, reading): (Vec<&str>, Vec<&str>) = RUNS.trim().lines().partition(|line| {
        ["new ", "answer ", "export demo.brief.toml --json"].iter().any(|start| line.starts_with(start))
            || line.contains(" --by ")
    });
    let chosen = [writing, sample(reading, 2)].concat();
    for line in RUNS.lines().filter(|line| chosen.contains(line)) {
        let ran = w.run(&line.split(' ').collect::<Vec<_>>());
        if !line.ends_with("--json") && !line.contains("--json ") {
            assert_eq!(ran.code, 0, "{line}: {}", ran.err);
            continue;
        }
        let document: Value =
            serde_json::from_str(&ran.out).unwrap_or_else(|e| panic!("{line}: {e}: {}{}", ran.out, ran.err));
        let command = line.split(' ').next().unwrap();
        let name = document["schema"].as_str().map_or(command, |schema| schema.split('/').nth(1).unwrap());
        assert!(name.starts_with(command), "{line}: {name}");
        page.object(if ran.code == 2 && command != "check" { "Failure" } else { name }, "", &document);
    }
    for (section, keys) in page.shapes.iter().filter(|_| is_exhaustive()) {
        let unseen = keys.keys().filter(|key| !page.seen.contains(&(section.clone(), (*key).clone())));
        page.wrong.extend(unseen.map(|key| format!("{section}: no run prints {key}")));
    }
    assert!(page.wrong.is_empty(), "{:#?}", page.wrong);
}

#[test]
fn a_command_that_fails_prints_one_document_with_the_error() {
    let w = Sandbox::new();
    w.write("a.brief.toml", dsbench::templates::DEMO)
        .write("none.json", r#"{"answers": {"Nobody asked this?": "yes"}}"#);
    for line in [
        "check a.brief.toml --baseline none.json --format json",
        "fix none.json --json",
        "diff a.brief.toml --json",
        "derive none.brief.toml --json",
        "fix a.brief.toml --rule RTY-99 --json",
        "answer a.brief.toml none.json --json",
        "new a.brief.toml --json",
        "export a.brief.toml none.brief.toml --json",
        "explain nothing-known --json",
        "presets nothing-known --json",
        "reference nothing-known --json",
    ] {
        let words: Vec<&str> = line.split(' ').collect();
        let ran = w.run(&words);
        let document: Value = serde_json::from_str(&ran.out).unwrap_or_else(|e| panic!("{line}: {e}: {}", ran.out));
        assert_eq!((ran.code, &document["schema"]), (2, &format!("dsbench/{}/1", words[0]).into()), "{line}");
        let first = document["error"]["messages"][0].as_str().unwrap().split(": ").next().unwrap();
        assert!(!first.is_empty() && ran.err.contains(first), "{line}: {document}\n{}", ran.err);
    }
    assert!(w.run(&["explain", "--", "--json"]).wrong().contains("--json"), "a name is no flag");
}

/// An invariant that holds, beside a step that never runs.
const IDLE_STEP: &str = "[flow.idle]\nsteps = \"if false:\\n  redis: del coupon\"\n[invariant.few]\nalways = '(select count(*) from redis.keys) < 2'";
