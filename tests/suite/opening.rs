//! The opening page of a document: its length and its words, that it agrees with `check`, and that it follows the brief.

use std::sync::LazyLock;

use dsbench::brief::{self, Brief, Edit, apply};
use dsbench::decision::{Argument, Design, opening};
use dsbench::export::report;
use dsbench::model_check::claims::{check, claims};
use dsbench::numbers::{System, derive_in};
use dsbench::rules::{Severity, check_brief};
use dsbench::templates::{DEMO, PRESETS};

use crate::page::exported;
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

/// A chain of services behind one entry, with some datasets, of which nothing but the names and the load is known.
fn large(services: usize, datasets: usize) -> Brief {
    use std::fmt::Write;
    let mut text = String::from(
        "schema = 1\n[brief]\ntitle = \"Large system\"\n[workload.web]\nentry_service = \"s0\"\nrate_peak = \"500/s\"\n[region.home.zone.a]\n[region.home.zone.b]\n[region.home.zone.c]\n",
    );
    for d in 0..datasets {
        let _ = write!(
            text,
            "[dataset.d{d}]\nclass = \"money\"\nsize = \"{} GB\"\ncap_on_partition = \"CP\"\nrpo = \"0s\"\n[dataset.d{d}.operation.read]\nkind = \"read\"\nconsistency = \"linearizable\"\nunder_partition = \"fail\"\n[dataset.d{d}.operation.write]\nkind = \"write\"\nconsistency = \"linearizable\"\nunder_partition = \"fail\"\n[dataset.d{d}.replication]\nscheme = \"consensus_raft\"\nvoters = 3\nplacement = [\"home/a\", \"home/b\", \"home/c\"]\n",
            d + 1
        );
    }
    for s in 0..services {
        let data = if s > 0 && s <= datasets { format!("datasets = [\"d{}\"]\n", s - 1) } else { String::new() };
        let _ = write!(text, "[service.s{s}]\ncapacity = \"1000/s\"\n{data}");
        if s > 0 {
            let from = (s - 1) / 2;
            let _ = write!(
                text,
                "[call.c{s}]\nfrom = \"s{from}\"\nto = \"s{s}\"\ntimeout = \"{}ms\"\nattempts = 3\n",
                2000 / (s + 1)
            );
        }
    }
    read(&text)
}

/// Briefs by name, each with its page.
static PAGES: LazyLock<Vec<(String, Brief, String)>> = LazyLock::new(|| {
    let presets = PRESETS.iter().map(|p| (p.name, read(p.text)));
    let half = read(&dsbench::questions::skeleton("early_design", "Half"));
    let all = presets.chain([("demo", read(DEMO)), ("half-answered", half), ("large", large(40, 8))]);
    all.map(|(name, brief)| (name.to_owned(), brief.clone(), page(&brief))).collect()
});

/// The text without what the brief says itself, and without the steps of a counterexample and charts.
fn own_words(page: &str) -> String {
    let steps = |line: &&str| !line.contains("Client ") && !line.contains("Node ");
    let page = crate::page::prose_of(page);
    let text: Vec<&str> = page.lines().filter(steps).collect();
    text.join("\n")
}

#[test]
fn a_page_is_short_and_says_nothing_in_codes() {
    for (name, _, text) in PAGES.iter() {
        let words = text.split_whitespace().count();
        let most = if text.contains("Not ready for review") { 330 } else { 700 };
        assert!(words <= most, "{name}: {words} words\n{text}");
        assert!(text.matches("|---").count() <= 6, "{name}: more than one table\n{text}");
        assert!(!text.contains("\n## "), "{name}: a heading of the second level");
        for word in ["~", "n/a", "TBD", "unknown", "nobody", "  ", "..", " ."] {
            assert!(!own_words(text).contains(word), "{name} says `{word}`\n{text}");
        }
        let code = regex_like(text);
        assert!(code.is_none(), "{name} names {}\n{text}", code.unwrap_or_default());
    }
}

/// A code of a rule or a number, or the path of a field.
fn regex_like(text: &str) -> Option<String> {
    let words = text.split(|c: char| !(c.is_alphanumeric() || "-_.".contains(c)));
    let rule = |w: &str| {
        let (family, n) = w.split_once('-').unwrap_or_default();
        family.len() == 3 && family.chars().all(|c| c.is_ascii_uppercase()) && n.len() == 2 && n.parse::<u8>().is_ok()
    };
    let number = |w: &str| w.len() == 3 && w.starts_with('D') && w[1..].parse::<u8>().is_ok();
    let field =
        |w: &str| ["dataset.", "service.", "call.", "workload."].iter().any(|k| w.starts_with(k) && w.len() > k.len());
    words.map(str::to_owned).find(|w| rule(w) || number(w) || field(w))
}

#[test]
fn sentences_are_short() {
    for (name, _, text) in PAGES.iter() {
        for line in own_words(text).lines().filter(|l| !l.starts_with(['|', '#'])) {
            for sentence in line.split_inclusive(['.', '?', ':']).filter(|s| !s.contains('"')) {
                let words = sentence.split_whitespace().count();
                assert!(words <= 30, "{name}: {words} words: {sentence}");
            }
        }
    }
}

#[test]
fn the_verdict_agrees_with_the_findings() {
    for (name, brief, text) in sample(PAGES.iter(), 4) {
        let open = check_brief(brief, None).open.iter().filter(|f| f.severity == Severity::Error).count();
        let ready = text.contains("**Ready for review.**") || text.contains("**Approved by");
        assert_eq!(ready, open == 0 && !text.contains("**Counterexample.**"), "{name}\n{text}");
    }
}

/// The lines that differ between two pages.
fn changed(before: &str, after: &str) -> Vec<String> {
    after.lines().filter(|line| !before.lines().any(|old| old == *line)).map(str::to_owned).collect()
}

#[test]
fn only_the_sentence_that_depends_on_an_answer_follows_it() {
    let demo = read(DEMO);
    let before = page(&demo);
    for (edit, expected) in [
        (Edit::set("brief.problem", "Orders are delivered twice."), "**Problem.** Orders are delivered twice."),
        (Edit::set("risk.double-charge.detection", "hourly reconciliation"), "Detection: hourly reconciliation"),
        (Edit::set("brief.reviewers", vec!["sre"]), "Reviewers: sre"),
    ] {
        let mut brief = demo.clone();
        apply(&mut brief, std::slice::from_ref(&edit)).unwrap();
        let lines = changed(&before, &page(&brief));
        assert!(lines.iter().any(|l| l.contains(expected)), "{edit}: {lines:?}");
        let most = if edit.path() == "brief.reviewers" { 2 } else { 1 };
        assert!(lines.len() <= most, "{edit} changes {lines:#?}");
    }
}

#[test]
fn a_page_is_the_same_each_time() {
    for (name, brief, text) in sample(PAGES.iter(), 4) {
        assert_eq!(page(brief), *text, "{name}");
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
fn a_reason_is_not_the_opposite_of_its_decision() {
    for dataset in [cassandra(2), mysql(), etcd()] {
        let (text, _) = exported(&system(&dataset, ""));
        assert!(line(&text, "- During a network partition").contains("rejects"), "{text}");
        assert!(!text.contains("must continue on both sides"), "{text}");
    }
    // The leader alone acknowledges a write, so a failover can lose it.
    let alone = mysql().replace("semisync", "async").replace("k = 1\nsync_degrade = false\n", "");
    let (text, _) = exported(
        &system(&alone, "").replace("rpo = \"0s\"", "rpo = \"unbounded\"").replace("linearizable", "eventual"),
    );
    assert!(line(&text, "- `main` has three replicas").contains("as soon as the leader has it"), "{text}");
    assert!(!text.contains("Acknowledged writes must not be lost"), "{text}");
}

#[test]
fn a_partition_has_the_same_effect_in_each_section() {
    let old = ["stale data", "stale reads", "old data"];
    let (text, _) = exported(&system(&cassandra(2), ""));
    assert!(text.contains("A side with fewer than two replicas of `main` rejects `read` and `write`."), "{text}");
    assert!(!old.iter().any(|words| text.contains(words)), "{text}");
    for dataset in [cassandra(1), etcd()] {
        let (text, _) = exported(&system(&dataset, ""));
        assert!(old.iter().all(|words| text.contains(words)), "{text}");
        assert!(!text.contains("rejects requests") && !text.contains("Before each read"), "{text}");
    }
}

#[test]
fn a_warning_about_a_tolerated_failure_is_a_main_risk() {
    let text = system(&mysql(), "").replace("[service.store]", "[service.store]\nutil_peak = 0.8");
    let (text, _) = exported(&text);
    let risk = line(&text, "**Worst problem: with a zone down, `store`");
    assert!(risk.contains("from 80% to 120%"), "{risk}");
    let failures = line(&text, "**Failure assumptions.**");
    assert!(
        failures.contains("not tolerated by this design: the loss of one machine; the loss of one zone"),
        "{failures}"
    );
}

#[test]
fn another_company_that_uses_the_error_budget_is_a_main_risk() {
    let other = |up: &str| format!("[service.search]\nexternal = true\navailability = \"{up}\"");
    let risk = |up: &str| {
        let (text, _) = exported(&system(&mysql(), "").replace("[service.search]", &other(up)));
        text.lines().find(|line| line.contains("**The external service `search` fails.**")).map(str::to_owned)
    };
    assert!(risk("99.95%").is_some_and(|line| line.contains("of 99.95%, this uses 50% of the error budget")));
    assert_eq!(risk("99.999%"), None);
}

#[test]
fn a_failed_phase_has_one_cost() {
    let (text, _) = exported(dsbench::templates::DEMO.replace("attempts = 3", "attempts = 1").as_str());
    let risk = line(&text, "A faulty release reaches users in the phase");
    let used = risk.split_once(" of the error budget").unwrap().0.rsplit(' ').next().unwrap();
    let row = line(&text, "| `canary`");
    assert!(row.contains(&format!("| {used} |")) && row.contains("3.6 h") && risk.contains("3.6 hours"), "{text}");
}

#[test]
fn a_queue_is_named_and_nobody_waits_for_what_is_behind_it() {
    let (text, _) = exported(&system(&mysql(), ""));
    assert!(text.contains("`web` receives up to 100 requests/s and calls `search` and `store`."), "{text}");
    assert!(text.contains("`store` sends messages to `loader` through `jobs`."), "{text}");
    assert!(text.contains("[[\"jobs<br/>queue"), "{text}");
    assert!(text.contains("If `store` or `search` is down, requests that need it fail immediately. If `loader` is down, its messages wait in `jobs`."), "{text}");
}

#[test]
fn the_numbers_in_a_comparison_differ() {
    let up =
        |of: &str| format!("availability = \"{of}\"\n[service.search]\navailability = \"99.9999%\"\n[service.loader]");
    let text = system(&mysql(), "")
        .replace("[service.web]", "[service.web]\navailability = \"99.8995%\"")
        .replace("[service.search]\n[service.loader]", &up("99.9999%"));
    let (text, _) = exported(&text);
    let (_, compared) = line(&text, "of downtime in 30 days").split_once("This is ").unwrap();
    let (is, allowed) = compared.split_once(" of downtime in 30 days instead of ").unwrap();
    assert_ne!(is, allowed.trim_end_matches('.'), "{text}");
}
