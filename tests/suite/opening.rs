//! The opening page of a document: that it follows the brief, with its options.

use dsbench::brief::{self, Brief, Edit, apply};
use dsbench::decision::{Argument, Design, opening};
use dsbench::export::report;
use dsbench::model_check::claims::{check, claims};
use dsbench::numbers::{System, derive_in};
use dsbench::templates::DEMO;

use crate::page::{document_of, exported};
use crate::support::sweep::sample;

fn page(brief: &Brief) -> String {
    let world = System::new(brief);
    let figures = derive_in(&world);
    let report = report(&world, &figures, None);
    let checked = check(claims(&world, &figures), 200_000, &|| false, &mut |_, _| ());
    opening(&Argument::new(&Design::new(&world, &figures, &report, &checked, None)), "x.brief.toml", "x/record.md")
}

fn read(text: &str) -> Brief {
    brief::read(text).unwrap_or_else(|p| panic!("{}", p[0]))
}

/// The lines that differ between two pages.
fn changed(before: &str, after: &str) -> Vec<String> {
    after.lines().filter(|line| !before.lines().any(|old| old == *line)).map(str::to_owned).collect()
}

#[test]
fn only_the_sentence_that_depends_on_an_answer_follows_it() {
    let demo = read(DEMO);
    let before = page(&demo);
    for (edit, expected) in sample(
        [
            (Edit::set("brief.problem", "Orders are delivered twice."), "**Problem.** Orders are delivered twice."),
            (Edit::set("risk.double-charge.detection", "hourly reconciliation"), "*Detection:* hourly reconciliation"),
            (Edit::set("brief.reviewers", vec!["sre"]), "Reviewers: sre"),
        ],
        1,
    ) {
        let mut brief = demo.clone();
        apply(&mut brief, std::slice::from_ref(&edit)).unwrap();
        let lines = changed(&before, &page(&brief));
        assert!(lines.iter().any(|l| l.contains(expected)), "{edit}: {lines:?}");
        let most = if edit.path() == "brief.reviewers" { 2 } else { 1 };
        assert!(lines.len() <= most, "{edit} changes {lines:#?}");
    }
}

#[test]
fn an_option_of_the_brief_is_compared_and_a_rejected_one_is_never_recommended() {
    let mut brief = read(DEMO);
    let rows = "schema = 2\n[brief]\ntitle = \"x\"\n[dataset.orders]\n[[option]]\nname = \"Five voters\"\nset = { \"dataset.orders.replication.voters\" = 5 }\nverdict = \"rejected\"\nbecause = \"only three racks\"\n[[option]]\nname = \"A second region\"\nverdict = \"rejected\"\nbecause = \"too expensive\"\n";
    brief.option = read(rows).option;
    let text = page(&brief);
    assert!(
        text.contains("| Five voters |") && text.contains("- **Five voters** (rejected): only three racks."),
        "{text}"
    );
    assert!(text.contains("- **A second region** (rejected): too expensive."), "{text}");
}

#[test]
fn an_option_names_fields_that_exist_and_follows_a_new_name() {
    let text = |field: &str| {
        format!(
            "schema = 2\n[brief]\ntitle = \"x\"\n[dataset.orders]\n[[option]]\nname = \"a\"\nset = {{ \"{field}\" = 5 }}\n"
        )
    };
    let problems = brief::read(&text("dataset.gone.replication.voters")).unwrap_err();
    assert!(problems[0].to_string().contains("gone"), "{}", problems[0]);
    assert!(brief::read(&text("dataset.orders.replication.nonsense")).is_err());
    let mut brief = read(&text("dataset.orders.replication.voters"));
    apply(&mut brief, &[Edit::Rename { path: "dataset.orders".into(), to: "sales".into() }]).unwrap();
    assert_eq!(brief.option[0].set.as_ref().unwrap().0[0].0, "dataset.sales.replication.voters");
}

/// A system as the guided start writes it, with its dataset and what else differs.
fn system(dataset: &str, more: &str) -> String {
    let call = "deadline = { source = \"inherit\", propagate = true }\nfallback = \"fail_fast\"\ntimeout = \"400ms\"";
    format!(
        r#"schema = 2
[brief]
title = "Shop"
[workload.main]
entry_service = "web"
datasets = ["main"]
rate_peak = "100/s"
deadline = "1500ms"
[slo.up]
workload = "main"
sli = "availability"
objective = "99.9%"
window = "30d"
[failure.node]
mode = "node_loss"
stance = "tolerate_transparent"
concurrent_max = 1
[failure.zone]
mode = "zone_loss"
stance = "tolerate_transparent"
concurrent_max = 1
[region.home.zone.a]
[region.home.zone.b]
[region.home.zone.c]
[dataset.main]
class = "user_content"
rpo = "0s"
pacelc_else = "EC"
backup = {{ kind = "pitr" }}
cap_on_partition = "per_operation"
{dataset}
[service.web]
placement = ["*/*"]
[service.store]
datasets = ["main"]
placement = ["*/*"]
[service.search]
[service.loader]
[call.web-store]
from = "web"
to = "store"
operations = ["main.read", "main.write"]
attempts = 2
retry_on = ["connect_fail"]
retry_budget = {{ kind = "ratio", fraction = 0.1 }}
{call}
[call.web-search]
from = "web"
to = "search"
attempts = 1
{call}
[call.store-loader]
from = "store"
to = "loader"
async = true
queue = "jobs"
attempts = 1
{call}
[queue.jobs]
on = "loader"
[phase.canary]
kind = "canary"
entry_gate = "half of the error budget is left"
exit_gate = "every objective is met"
rollback = {{ how = "disable the flag", time = "1min", data_safe = true }}
{more}"#
    )
}

/// The operations of a dataset: what they promise, and what reads do during a partition.
fn operations(consistency: &str, reads: &str) -> String {
    format!(
        "[dataset.main.operation.read]\nkind = \"read\"\nconsistency = {consistency}\nunder_partition = \"{reads}\"\n\
         [dataset.main.operation.write]\nkind = \"write\"\nconsistency = {consistency}\nunder_partition = \"fail\"\n\
         idempotent = \"no\"\n[dataset.main.replication]\nplacement = [\"*/*\"]\n"
    )
}

fn cassandra(reads: u8) -> String {
    let own = operations("[\"ryw\", \"mr\"]", "stale_read");
    format!(
        "product = \"cassandra\"\ndegraded_mode = \"stale_serve\"\nconflict_policy = \"vector_clock_siblings\"\n{own}\
         scheme = \"leaderless_quorum\"\nn = 3\nr = {reads}\nw = 2\n"
    )
}

fn mysql() -> String {
    let own = operations("\"linearizable\"", "fail");
    format!(
        "product = \"mysql\"\ndegraded_mode = \"stale_serve\"\n{own}scheme = \"single_leader_semisync\"\nn = 3\nk = 1\n\
         sync_degrade = false\n\
         failover = {{ mode = \"auto\", promote_rule = \"most_advanced_after_fence\", fence_old = true }}\n"
    )
}

fn etcd() -> String {
    let own = operations("[\"ryw\", \"mr\"]", "stale_read");
    format!(
        "product = \"etcd\"\ndegraded_mode = \"reject\"\n{own}scheme = \"consensus_raft\"\nvoters = 3\n\
         [dataset.main.operation.read.replication]\nread_path = \"follower_session\"\nsession_token = \"epoch_index\"\n"
    )
}

/// The line of a text that contains some words.
fn line<'t>(text: &'t str, words: &str) -> &'t str {
    text.lines().find(|line| line.contains(words)).unwrap_or_else(|| panic!("no line with \"{words}\":\n{text}"))
}

#[test]
fn consensus_is_not_rejected_for_the_defaults_of_another_product() {
    for dataset in [cassandra(2), mysql()] {
        let (_, record) = exported(&system(&dataset, ""));
        let row = line(&record, "| Consensus with three replicas");
        assert!(!row.contains("rejected") && !row.contains("insufficient"), "{row}");
    }
}

#[test]
fn a_tolerated_failure_that_overloads_a_service_is_a_risk_and_breaks_its_goal() {
    let text = document_of(&system(&mysql(), "").replace("[service.store]", "[service.store]\nutil_peak = 0.8"));
    assert!(
        line(&text, "**`store` has too little capacity left after a failure.**").contains("from 80% to 120%"),
        "{text}"
    );
    assert!(text.lines().any(|row| row.contains("loss of one zone") && row.contains("**Broken**")), "{text}");
}

#[test]
fn a_read_is_stale_in_a_partition_only_if_it_needs_no_quorum() {
    let is_stale =
        |dataset: String| line(&document_of(&system(&dataset, "")), "**CAP stance.**").contains("stale data");
    assert_eq!([cassandra(2), cassandra(1), etcd()].map(is_stale), [false, true, true]);
}

#[test]
fn a_queue_stands_between_its_sender_and_its_consumer() {
    let text = crate::page::unabridged(&system(&mysql(), ""));
    assert!(text.contains("[[\"jobs<br/>queue") && text.contains("| `jobs` → `loader` (message) |"), "{text}");
    assert!(!line(&text, "| Availability |").contains("`loader`"), "{text}");
}
