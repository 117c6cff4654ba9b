//! `plan --rollout`.

use dsbench::brief::{differences, read, record::record_value};

use super::{checked, errors, published};
use crate::cli_support::Sandbox;
use crate::support::random::Dice;
use crate::support::sweep::sample;

/// Each with what it adds to the brief, and what it sets.
pub(super) const DIFFERENCES: [(&str, &str); 7] = [
    (
        "dataset.db.removed = 'all'\ndataset.new = { product = 'mysql', added = 'all' }\nmove.rows = { from = 'db', to = 'new' }",
        "",
    ),
    ("dataset.big = { product = 'postgresql', partitioning.shards = 2 }", "'dataset.big.partitioning.shards' = 8"),
    ("region.us = { zone.a = {}, added = 'all' }", "'service.api.placement' = ['eu/*', 'us/*']"),
    ("dataset.etcd = { product = 'etcd', replication.voters = 3 }", "'dataset.etcd.replication.voters' = 5"),
    (
        "service.worker = {}\nqueue.a = { on = 'worker', removed = 'all' }\nqueue.b = { on = 'worker', added = 'all' }\n\
         call.jobs = { from = 'api', to = 'worker', async = true, queue = 'a' }",
        "'call.jobs.queue' = 'b'",
    ),
    ("service.legacy.removed = 'all'\ncall.legacy = { from = 'api', to = 'legacy', removed = 'all' }", ""),
    (
        "queue.log = { partitions = 3, offset_reset = 'latest' }",
        "'queue.log.partitions' = 6\n'queue.log.offset_reset' = 'earliest'",
    ),
];

/// The target without the way to it.
pub(super) fn target(text: &str) -> dsbench::brief::Brief {
    let mut all = record_value(&read(text).unwrap()).as_table().unwrap().clone();
    all.retain(|key, _| !["phase", "move", "change"].contains(&key));
    read(&all.to_string().lines().filter(|line| !line.starts_with("added")).collect::<Vec<_>>().join("\n")).unwrap()
}

#[test]
fn every_proposed_rollout_passes_and_ends_at_the_target() {
    for seed in sample(0..24, 1) {
        let (dice, folder) = (&mut Dice::new(seed), Sandbox::new());
        let (parts, sets): (Vec<_>, Vec<_>) = DIFFERENCES.into_iter().filter(|_| dice.below(2) == 0).unzip();
        let load = *dice.pick(&[100, 600, 2400]);
        let text = format!(
            "schema = 5\nregion.eu.zone = {{ a = {{}}, b = {{}}, c = {{}} }}\ndataset.db.product = 'postgresql'\n\
             workload.site = {{ entry_service = 'api', rate_peak = '500/s' }}\n\
             service.api = {{ capacity = '1500/s', datasets = ['db'], placement = ['eu/*'] }}\n{}\n\
             [phase.all.set]\n'workload.site.rate_peak' = '{load}/s'\n'service.api.capacity' = '{}/s'\n{}\n",
            parts.join("\n"),
            3 * load,
            sets.join("\n")
        );
        folder.write("a.toml", &text).run(&["plan", "a.toml", "--rollout", "--apply"]).ok();
        let planned = folder.read("a.toml");
        assert_eq!(errors(&planned), 0, "{planned}");
        assert!(differences(&target(&text), &target(&planned)).is_empty(), "{planned}");
        folder.run(&["plan", "a.toml", "--rollout", "--apply"]).ok();
        assert_eq!(checked(&folder.read("a.toml"))["changes"], checked(&planned)["changes"], "{planned}");
    }
}

#[test]
fn without_a_safe_order_the_promise_at_risk_is_named_and_nothing_is_written() {
    let ((_, text), folder) = (published("failed").remove(1), Sandbox::new());
    let said = folder.write("a.toml", &text).run(&["plan", "a.toml", "--rollout", "--apply"]).no();
    let said = said.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(said.contains("loss of one region\" is at risk until that phase ends"), "{said}");
    assert_eq!(folder.read("a.toml"), text);
}

#[test]
fn the_document_of_the_example_in_the_manual_is_about_the_change() {
    let example = include_str!("../../../reference/change.md").split("```").nth(1).unwrap().trim_start_matches("toml");
    let folder = Sandbox::new();
    let said = folder.write("a.brief.toml", example).run(&["plan", "a.brief.toml", "--rollout", "--apply"]).ok();
    assert!(said.contains("copy all rows to postgres (11h)"), "{said}");
    folder.run(&["export", "a.brief.toml"]).ok();
    let document = folder.read("docs/a.md");
    let (rest, list) = document.split_once("## 5 Change list").unwrap();
    assert!(list.contains("Remove the store `mongo`") && !list.contains("set up"), "{list}");
    assert!(!rest.contains("a rollback is not stated"), "{rest}");
    assert!(rest.contains("The point of no return is the phase `cleanup`"), "{rest}");
}

#[test]
fn a_phase_of_the_author_keeps_its_words_or_becomes_a_comment() {
    let head = super::MOVE.split("[phase]").next().unwrap().replace("\"log\"", "\"p0\"");
    for (kinds, replaced) in [
        ("dual_write backfill switch_reads switch_writes cleanup", Some(0)),
        ("backfill replicate catch_up switch_writes switch_reads", None),
        ("replicate backfill pause_writes catch_up compare compare switch_reads switch_writes", None),
    ] {
        let phase = |(i, kind)| format!("[phase.p{i}]\nkind = '{kind}'\nexit_gate = 'gate-{i}'\n");
        let (phases, folder) = (kinds.split(' ').enumerate().map(phase).collect::<String>(), Sandbox::new());
        let said =
            folder.write("a.toml", &format!("{head}{phases}")).run(&["plan", "a.toml", "--rollout", "--apply"]).ok();
        let planned = read(&folder.read("a.toml")).unwrap();
        for (i, kind) in kinds.split(' ').enumerate() {
            let stays = replaced != Some(i);
            assert_eq!(planned.get(&format!("phase.p{i}.kind")), stays.then(|| kind.into()), "{said}");
            assert_eq!(planned.get(&format!("phase.p{i}.exit_gate")), stays.then(|| format!("gate-{i}").into()));
            assert_eq!(said.contains(&format!("p{i} = {{ exit_gate = \"gate-{i}\" }}")), !stays, "{said}");
            assert_eq!(folder.read("a.toml").contains(&format!("# was: exit_gate = \"gate-{i}\"")), !stays);
        }
    }
}

#[test]
fn a_design_for_a_running_store_says_nothing_about_today() {
    for store in [
        "product = 'postgresql'",
        "product = 'mongodb'\nreplication.voters = 3",
        "product = 'cockroachdb'\nreplication.placement = ['us-east-1/*']",
    ] {
        let text = format!(
            "service.api.datasets = ['db']\n{}[region.us-east-1]\nzone = {{ a = {{}}, b = {{}}, c = {{}} }}\n[dataset.db]\n{store}\n",
            super::LAUNCH.replace("2400", "600")
        );
        let folder = Sandbox::new();
        folder
            .write("a.toml", &text)
            .run(&["plan", "a.toml", "--clients", "us-east-1", "--survive", "region", "--apply"])
            .ok();
        let [before, after] = [text, folder.read("a.toml")].map(|text| read(&text).unwrap());
        assert_eq!(after.as_filed().get("dataset.db.replication"), before.as_filed().get("dataset.db.replication"));
        assert!(after.has("dataset.db.replication.leader_home"), "{store}");
        assert!(after.has("service.api.placement") && !after.as_filed().has("service.api.placement"), "{store}");
        assert_eq!(after.as_filed().get("region.us-east-2.added"), Some("grow".into()), "{store}");
    }
}

#[test]
fn sound_dual_writes_keep_their_way_back_without_a_pause() {
    let head = super::MOVE.split("[phase]").next().unwrap();
    let folder = Sandbox::new();
    folder.write("a.toml", &format!("{head}versions = true\ntombstones = true\nrepair = true\n[phase.log]\n"));
    folder.run(&["plan", "a.toml", "--rollout", "--apply"]).ok();
    let planned = folder.read("a.toml");
    assert!(!planned.contains("pause_writes") && errors(&planned) == 0, "{planned}");
    for (old, new, words) in [
        ("versions = true", "", "both stores take writes"),
        ("tombstones = true", "", "both stores take writes"),
        ("replicate_back", "compare", "new writes reach only"),
    ] {
        assert!(checked(&planned.replace(old, new))["findings"].to_string().contains(words), "{old}");
    }
}
