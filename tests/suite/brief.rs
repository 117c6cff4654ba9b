//! Reading, editing and rewriting briefs.

use dsbench::brief::record::{Field, Record, Ty, record_value};
use dsbench::brief::{self, Brief, Edit, Value};

const EXAMPLE: &str = include_str!("../data/briefs/example.brief.toml");
const FULL: &str = include_str!("../data/briefs/full.brief.toml");
/// Every field of format 1.
const FORMAT_1: &str = include_str!("../data/briefs/format-1.brief.toml");

fn read(text: &str) -> Brief {
    brief::read(text).unwrap_or_else(|problems| {
        panic!(
            "{}",
            problems.iter().map(ToString::to_string).collect::<Vec<_>>().join(
                "
"
            )
        )
    })
}

#[test]
fn both_briefs_load_clean() {
    let example = read(EXAMPLE);
    assert_eq!(example.dataset.keys().map(std::string::ToString::to_string).collect::<Vec<_>>(), ["orders", "cart"]);
    let full = read(FULL);
    assert_eq!(full.call.get("gateway-orders").expect("the call").attempts, Some(2));
}

/// The paths of the fields that a brief does not state in any of its tables.
fn not_in(text: &str, wanted: fn(&Field) -> bool) -> Vec<String> {
    fn walk(
        prefix: &str,
        fields: &'static [Field],
        value: &Value,
        wanted: fn(&Field) -> bool,
        missing: &mut Vec<String>,
    ) {
        for field in fields.iter().filter(|f| wanted(f)) {
            let path = format!("{prefix}{}", field.name);
            let entries: Vec<&Value> = match value {
                Value::Table(t) => t.get(field.name).into_iter().collect(),
                Value::Array(rows) => rows.iter().filter_map(|r| r.get(field.name)).collect(),
                _ => Vec::new(),
            };
            if entries.is_empty() {
                missing.push(path);
                continue;
            }
            if let (Ty::Map(inner), Value::Table(map)) = ((field.ty)(), entries[0]) {
                let all: Vec<Value> = map.values().cloned().collect();
                walk(&format!("{path}.*."), inner, &Value::Array(all), wanted, missing);
            }
        }
    }
    let mut missing = Vec::new();
    read(text);
    walk("", Brief::fields(), &Value::Table(text.parse().unwrap()), wanted, &mut missing);
    missing
}

#[test]
fn every_field_of_the_format_stands_in_the_full_brief_or_in_that_of_a_change() {
    let lacking = [
        FULL,
        crate::changes::EVERY_FIELD,
        crate::changes::STORE_CALLS,
        crate::capacity::EVERY_FIELD,
        crate::request_time::EVERY_FIELD,
        crate::worksheet::PAYMENTS,
        crate::decisions::RECEIPTS,
    ]
    .map(|text| not_in(text, |_| true));
    let all_lack = |path: &&String| lacking.iter().all(|own| own.iter().any(|other| path.starts_with(other)));
    assert_eq!(lacking.iter().flatten().filter(all_lack).collect::<Vec<_>>(), Vec::<&String>::new());
}

/// A field that format 1 lacks is marked `since 2`, or the released program refuses a brief that says it can read it.
#[test]
fn a_brief_of_format_1_is_read_and_written_as_it_is() {
    assert_eq!(not_in(FORMAT_1, |f| f.since == 1), Vec::<String>::new());
    for text in [FORMAT_1, EXAMPLE] {
        assert_eq!(brief::migrate(text), None);
        let Value::Table(tables) = record_value(&read(text)) else { unreachable!("a brief is a table") };
        for (path, value) in tables {
            assert_eq!(brief::format::needed(&Edit::set(path.as_str(), value)), 1, "{path}");
        }
        let there = [Edit::set("brief.title", "Another"), Edit::set("brief.revision", 12)];
        let back = brief::apply(&mut read(text), &there).unwrap();
        let changed = brief::rewrite(text, &there).unwrap();
        assert_eq!(brief::rewrite(&changed, &back).unwrap(), text);
    }
}

#[test]
fn a_share_without_its_per_cent_says_what_was_probably_meant() {
    let of = |value: &str| {
        let problems = brief::read(&format!("schema = 1\n[slo.a]\nobjective = {value}\n")).unwrap_err();
        problems[0].to_string()
    };
    let expected = "expected 50% to 99.9999999%";
    for (value, found) in [("\"99.9\"", "\"99.9\""), ("99.9", "the number 99.9")] {
        assert_eq!(of(value), format!("3:13: slo.a.objective: found {found}, {expected}; did you mean \"99.9%\"?"));
    }
    assert_eq!(of("\"120%\""), format!("3:13: slo.a.objective: found \"120%\", {expected}"));
    assert_eq!(of("1.5"), format!("3:13: slo.a.objective: found the number 1.5, {expected}"));
}

#[test]
fn a_value_read_is_a_value_written() {
    for text in [EXAMPLE, FULL] {
        let brief = read(text);
        let value = record_value(&brief);
        let again = read(&toml::to_string(&value).unwrap());
        assert!(brief == again, "a value changed on the way");
    }
}

#[test]
fn an_edit_changes_only_what_it_names() {
    let edits = [Edit::set("dataset.orders.replication.election_timeout", "2s")];
    let text = brief::rewrite(EXAMPLE, &edits).unwrap();
    let changed: Vec<(&str, &str)> = EXAMPLE.lines().zip(text.lines()).filter(|(a, b)| a != b).collect();
    assert_eq!(changed, [("election_timeout = \"1s\"", "election_timeout = \"2s\"")]);
    assert_eq!(text.lines().count(), EXAMPLE.lines().count());
    assert_eq!(brief::rewrite(EXAMPLE, &[]).unwrap(), EXAMPLE);
}

#[test]
fn typed_edits_and_text_edits_agree() {
    let all: Vec<Vec<Edit>> = vec![
        vec![Edit::set("dataset.orders.replication.voters", 5)],
        vec![Edit::create("dataset.audit"), Edit::set("dataset.audit.class", "log")],
        vec![Edit::unset("dataset.cart.replication.r")],
        vec![Edit::unset("call.orders-payments")],
        vec![Edit::append("call.gateway-orders.retry_on", "timeout")],
        vec![Edit::append(
            "open_question",
            Value::Table([("path".to_owned(), Value::from("brief.owner"))].into_iter().collect()),
        )],
        vec![Edit::Rename { path: "dataset.orders".into(), to: "purchases".into() }],
        vec![Edit::Rename { path: "dataset.orders.operation.place".into(), to: "buy".into() }],
        vec![Edit::Rename { path: "region.eu".into(), to: "europe".into() }],
        vec![Edit::set("call.orders-payments.backoff.jitter", "full")],
        vec![Edit::set("slo.checkout-success.alert_pairs[0].burn", 10)],
        vec![Edit::unset("call.gateway-orders.backoff.jitter")],
        vec![Edit::unset("waiver[0]")],
        vec![Edit::set(
            "notes.\"dataset.cart.class\"",
            Value::Table([("source".to_owned(), Value::from("preset"))].into_iter().collect()),
        )],
    ];
    for edits in all {
        let mut typed = read(EXAMPLE);
        let before = typed.clone();
        let undo = brief::apply(&mut typed, &edits).unwrap_or_else(|e| panic!("{edits:?}: {}", e[0]));
        let text = brief::rewrite(EXAMPLE, &edits).unwrap_or_else(|e| panic!("{edits:?}: {e}"));
        let from_text = brief::read(&text).unwrap_or_else(|e| panic!("{edits:?}: {}\n{text}", e[0]));
        assert!(typed == from_text, "typed and text differ after {edits:?}:\n{text}");
        assert!(typed != before, "{edits:?} changed nothing");
        brief::apply(&mut typed, &undo).unwrap_or_else(|e| panic!("undo of {edits:?}: {}", e[0]));
        assert!(typed == before, "undo of {edits:?} by {undo:?}");
    }
}

#[test]
fn references_follow_a_rename() {
    let mut brief = read(EXAMPLE);
    brief::apply(&mut brief, &[Edit::Rename { path: "dataset.orders".into(), to: "purchases".into() }]).unwrap();
    assert_eq!(brief.get("call.gateway-orders.operations[0]"), Some(Value::from("purchases.place")));
    assert_eq!(brief.get("lock.settlement.fencing.checked_by[0]"), Some(Value::from("purchases")));
    assert_eq!(brief.get("waiver[0].finding"), Some(Value::from("QUO-12/dataset.purchases")));
    assert_eq!(brief.get("open_question[0].path"), Some(Value::from("dataset.purchases.replication.election_timeout")));
    assert_eq!(brief.dataset.get_index(0).unwrap().0.as_ref(), "purchases", "it stays at its place");
}

#[test]
fn a_rename_in_the_text_reaches_into_a_list_inside_a_row() {
    let edits = [Edit::Rename { path: "lock.settlement".into(), to: "payout".into() }];
    let text = brief::rewrite(FULL, &edits).unwrap();
    assert!(text.contains("path = \"lock.payout.client_margin\", accepted"), "the point names the old lock");
    let mut typed = read(FULL);
    brief::apply(&mut typed, &edits).unwrap();
    assert!(read(&text) == typed);
}

#[test]
fn everything_wrong_is_said_at_once_with_its_place() {
    let text = "schema = 1\n[brief]\ntitel = \"x\"\ntrigger = \"early_desing\"\n[workload.main]\nentry_service = \"front\"\nrate_peak = 1200\nmix = { read = 0.7, write = 0.7 }\n[service.frontt]\n[call.a]\nfrom = \"frontt\"\nto = \"frontt\"\nattempts = 0\ntimeout = \"fast\"\n";
    let problems = brief::read(text).unwrap_err();
    let shown: Vec<String> = problems.iter().map(ToString::to_string).collect();
    let all = shown.join("\n");
    for part in [
        "3:1: brief.titel: found an unknown key, expected a key of this table; did you mean `title`?",
        "4:11: brief.trigger: found \"early_desing\", expected one of early_design",
        "did you mean `early_design`?",
        "6:17: workload.main.entry_service: found \"front\", expected the id of a service; did you mean `frontt`?",
        "7:13: workload.main.rate_peak: found the number 1200",
        "add a unit",
        "8:1: workload.main.mix: found shares that add up to 1.4, expected shares that add up to 1",
        "13:12: call.a.attempts: found the number 0, expected 1 to 2147483648",
        "14:11: call.a.timeout: found \"fast\", expected a duration",
    ] {
        assert!(all.contains(part), "missing: {part}\nin:\n{all}");
    }
    assert_eq!(problems.len(), 7, "{all}");
}

#[test]
fn a_name_that_is_a_part_of_one_known_name_finds_it() {
    let scheme = |word: &str| {
        let text = format!("schema = 1\n[dataset.carts]\nreplication.scheme = \"{word}\"\n");
        brief::read(&text).unwrap_err()[0].to_string()
    };
    assert!(scheme("syncall").contains("did you mean `single_leader_syncall`?"), "{}", scheme("syncall"));
    assert!(!scheme("leader").contains("did you mean `multi"), "several names have this part: {}", scheme("leader"));
}

#[test]
fn hostile_files_are_refused_in_words() {
    let deep = format!("schema = 1\na = {}{}", "[".repeat(5000), "]".repeat(5000));
    assert!(brief::read(&deep).unwrap_err()[0].to_string().contains("levels of nested brackets"));
    let newer = brief::read("schema = 9\n[brief]\nfuture = 1\n").unwrap_err();
    assert_eq!(newer.len(), 1);
    assert!(newer[0].to_string().contains("newer version of dsbench"), "{}", newer[0]);
    assert!(brief::read("# a\n").unwrap_err()[0].to_string().contains("schema = 7"));
    let syntax = brief::read("schema = 1\n[brief\ntitle = = 3\n").unwrap_err();
    assert!(syntax.len() >= 2, "several syntax errors at once: {syntax:?}");
}

#[test]
fn an_edit_that_no_file_could_hold_changes_nothing() {
    let mut brief = read(EXAMPLE);
    let before = brief.clone();
    let edits = [Edit::set("brief.owner", "somebody"), Edit::set("call.gateway-orders.attempts", 0)];
    let problems = brief::apply(&mut brief, &edits).unwrap_err();
    assert!(problems[0].to_string().contains("1 to 2147483648"), "{}", problems[0]);
    assert!(brief == before);
    assert!(brief::apply(&mut brief, &[Edit::set("dataset.Bad Name.class", "log")]).is_err());
    assert!(brief::apply(&mut brief, &[Edit::set("dataset.orders.replicaz", 3)]).is_err());
    assert!(brief == before);
}

#[test]
fn the_defaults_are_values_of_their_fields() {
    fn walk(fields: &'static [Field]) -> usize {
        fields
            .iter()
            .map(|f| match (f.ty)() {
                Ty::Map(i) | Ty::Record(i) => walk(i),
                _ => usize::from(!f.default.is_empty()),
            })
            .sum()
    }
    assert!(walk(Brief::fields()) > 150);
    assert_eq!(dsbench::brief::Call::defaults().attempts, Some(3));
    let d = dsbench::brief::Workload::defaults();
    assert_eq!(d.mix.as_ref().and_then(|m| m.read).map(dsbench::brief::units::Quantity::get), Some(0.95));
    let slo = dsbench::brief::Slo::defaults();
    assert_eq!(slo.alert_pairs.as_ref().map(Vec::len), Some(4));
}

/// A person sees it beside the entry, an editor beside the cursor: it says more than the name that stands there already.
#[test]
fn every_field_says_what_it_is() {
    fn walk(schema: &serde_json::Value, at: &str, seen: &mut usize) {
        match schema {
            serde_json::Value::Object(map) => {
                for (name, field) in map.get("properties").and_then(|p| p.as_object()).into_iter().flatten() {
                    if let Some(text) = field.get("description").and_then(|d| d.as_str()) {
                        let first = text.split('.').next().unwrap_or_default().to_lowercase();
                        assert_ne!(first.replace([' ', '-'], "_"), *name, "{at}.{name} is described by its name");
                        assert!(!first.is_empty(), "{at}.{name} is not described");
                        *seen += 1;
                    }
                }
                for (name, inner) in map {
                    walk(inner, &format!("{at}.{name}"), seen);
                }
            }
            serde_json::Value::Array(all) => all.iter().for_each(|inner| walk(inner, at, seen)),
            _ => {}
        }
    }
    let mut seen = 0;
    walk(&dsbench::brief::json_schema(), "", &mut seen);
    assert!(seen > 500, "only {seen} fields");
}

/// A brief keeps the version that an older program reads, until a value needs a newer one.
#[test]
fn the_version_of_the_format_follows_what_is_written() {
    let schema = |text: &str| read(text).schema;
    let after = |edits: &[Edit]| {
        let mut brief = read(EXAMPLE);
        let back = brief::apply(&mut brief, edits).unwrap();
        let text = brief::rewrite(EXAMPLE, edits).unwrap();
        assert!(read(&text) == brief, "{edits:?}: the text and the brief differ");
        brief::apply(&mut brief, &back).unwrap();
        assert!(brief == read(EXAMPLE), "{edits:?}: undo leaves {:?}", brief.schema);
        schema(&text)
    };
    let call = read(EXAMPLE).call.keys().next().expect("a call").to_string();
    let via = format!("call.{call}.via");
    assert_eq!(after(&[Edit::set("brief.title", "Another")]), Some(1));
    assert_eq!(after(&[Edit::set(via.as_str(), vec!["grpc"])]), Some(2), "a field of format 2");
    assert_eq!(after(&[Edit::append(via.as_str(), "grpc")]), Some(2));
    assert_eq!(after(&[Edit::set(format!("{via}[0]"), "grpc")]), Some(2), "an element of such a field");
    let table: Value = toml::from_str::<toml::Table>("external = true").unwrap().into();
    assert_eq!(after(&[Edit::set("service.bank", table)]), Some(2), "such a field in a table");
    let attempts = format!("call.{call}.attempts");
    assert_eq!(after(&[Edit::set(attempts.as_str(), 10)]), Some(1));
    assert_eq!(after(&[Edit::set(attempts.as_str(), 11)]), Some(2), "a number that format 1 refuses");
    assert_eq!(after(&[Edit::set(format!("call.{call}.timeout"), "1h")]), Some(2), "a duration that format 1 refuses");
    let idle = Edit::set(format!("call.{call}.idle_timeout"), "60s");
    assert_eq!(after(std::slice::from_ref(&idle)), Some(3), "a field of format 3");
    assert_eq!(after(&[Edit::set(attempts.as_str(), 11), idle.clone()]), Some(3), "format 2, then 3");
    assert_eq!(after(&[idle, Edit::set(attempts.as_str(), 11)]), Some(3), "format 3, then 2");
    assert_eq!(after(&[Edit::set("service.bank.liveness.after", "30s")]), Some(3), "a part of such a field");
    assert_eq!(after(&[Edit::set("dataset.log.replication.failover.arbiter", "provider")]), Some(3));
}

/// A brief that was written by hand keeps its format version.
#[test]
fn a_newer_value_under_schema_1_is_accepted_and_kept() {
    const TEXT: &str = "schema = 1\n\n[service.bank]\nexternal = true\n";
    let same = [Edit::set("service.bank.external", true)];
    assert_eq!(brief::rewrite(TEXT, &same).unwrap(), TEXT);
    assert_eq!(brief::migrate(TEXT), None);
    for edits in [vec![Edit::unset("service.bank.external")], vec![Edit::unset("service.bank")], same.to_vec()] {
        let mut brief = read(TEXT);
        let back = brief::apply(&mut brief, &edits).unwrap();
        assert_eq!(brief.schema, Some(1));
        brief::apply(&mut brief, &back).unwrap();
        assert!(brief == read(TEXT), "{edits:?}");
    }
}

/// The brief and the table of what products do know the same names.
#[test]
fn a_call_names_products_whose_retries_are_known() {
    use dsbench::analysis::retry::product::NAMES;
    assert_eq!(brief::ClientProduct::WORDS, NAMES);
    let text = "schema = 2\n[service.a]\n[service.b]\n[call.ab]\nfrom = \"a\"\nto = \"b\"\nvia = [\"grcp\"]\n";
    let problem = brief::read(text).unwrap_err()[0].to_string();
    assert!(problem.contains("expected one of envoy, istio") && problem.ends_with("did you mean `grpc`?"), "{problem}");
}

#[test]
fn an_edit_names_the_entity_whose_id_is_invalid() {
    for (path, entity, near) in [
        ("dataset.mail.operation.mark_sent.kind", "dataset.mail.operation.mark_sent", "mark-sent"),
        ("service.Orders.replicas", "service.Orders", "orders"),
        ("region.eu_west.zone.a", "region.eu_west", "eu-west"),
        ("call.get_cart", "call.get_cart", "get-cart"),
    ] {
        let mut edited = read("schema = 6");
        let problems = brief::apply(&mut edited, &[Edit::set(path, 3)]).unwrap_err();
        assert_eq!(problems[0].path, entity);
        assert_eq!(problems[0].help, Some(format!("did you mean `{near}`?")));
        assert!(edited == read("schema = 6"), "{path}");
    }
}
