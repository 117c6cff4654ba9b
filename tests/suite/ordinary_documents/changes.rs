//! The phases of a change.

use super::document;
use crate::cli_support::Sandbox;
use crate::examples::{assert_has, assert_lacks};
use crate::page::unabridged;
use crate::support::sweep::sample;

/// A queue replaces the call to a provider that is too small.
fn queued(share: &str, phase: &str) -> String {
    let more = format!(
        "[service.carrier]\nexternal = true\ncapacity = '1000/s'\n[service.sender]\nadded = 'build'\n\
         [queue.labels]\non = 'sender'\nkind = 'broker_queue'\nadded = 'build'\n\
         [call.direct]\nfrom = 'tracker'\nto = 'carrier'\ntimeout = 'none'\nremoved = 'all'\n\
         [call.enqueue]\nfrom = 'tracker'\nto = 'labels'\nadded = 'canary'\n\
         [call.later]\nfrom = 'sender'\nto = 'carrier'\ntimeout = '5s'\nadded = 'build'\n\
         [phase.build]\norder = 1\n[phase.all]\norder = 3\n\
         [phase.canary]\norder = 2\nkind = 'canary'\nshare = '{share}'\n{phase}"
    );
    document(&[("schema = 6", "schema = 6\nbrief.trigger = 'change'")], &more)
}

#[test]
fn a_stated_share_is_not_called_missing() {
    for share in sample(["1%", "5%", "50%"], 1) {
        let text = queued(share, "");
        assert_has(&text, &[&format!("{share} of the traffic")]);
        assert_lacks(&text, &["the share of"]);
    }
}

#[test]
fn a_phase_shows_its_flag_its_entry_gate_and_the_time_of_its_rollback() {
    let phase = "flag = 'async_labels'\nentry_gate = 'The queue is empty'\nrollback = { how = 'Turn the flag off', time = '5min' }";
    assert_has(
        &queued("5%", phase),
        &["| `async_labels` |", "| The queue is empty |", "| Turn the flag off, within 5 min |"],
    );
    assert_lacks(&queued("5%", ""), &["| Flag |", "Entry gate"]);
}

/// A second caller of the store starts before the first one stops.
fn pooled(accepted: u32, rpo: &str) -> String {
    let more = "[service.pooler]\nreplicas = 2\nadded = 'pooler'\n\
        [call.pooled]\nfrom = 'pooler'\nto = 'parcels'\nmax_concurrency = 30\nadded = 'pooler'\n\
        [call.new]\nfrom = 'tracker'\nto = 'pooler'\nadded = 'switch'\n\
        [phase.standby]\norder = 1\nset = { 'dataset.parcels.replication.n' = 2 }\n\
        [phase.pooler]\norder = 2\n[phase.switch]\norder = 3";
    let changes = [
        ("schema = 6", "schema = 6\nbrief.trigger = 'change'"),
        ("attempts = 1", "attempts = 1, max_concurrency = 50, removed = 'switch'"),
        ("rpo = \"0s\"", &format!("rpo = '{rpo}'\nmax_connections = {accepted}")),
        ("n = 3", "n = 1"),
        ("placement = [\"eu/a\", \"eu/b\", \"eu/c\"]", ""),
        ("zone_loss", "node_loss"),
    ];
    super::brief(&changes, more)
}

#[test]
fn a_problem_of_one_phase_is_prevented_in_the_phase_before() {
    for accepted in sample([310, 330, 350], 1) {
        let text = unabridged(&pooled(accepted, "1min"));
        assert_has(&text, &["**Broken** during the rollout", "*Fix:* already in phase `standby`, limit the pool"]);
        assert_lacks(&text, &["not enough", "contradict"]);
    }
}

#[test]
fn a_weaker_requirement_in_a_phase_is_no_change_of_the_design() {
    let (sandbox, brief) = (Sandbox::new(), pooled(500, "0s"));
    let report = sandbox.write("a.brief.toml", &brief).run(&["check", "a.brief.toml", "--all"]).out;
    assert_has(&report, &["accept the loss with an RPO of 5s (weakens a requirement)"]);
    let applied = sandbox.run(&["fix", "a.brief.toml", "--dry-run"]).out;
    assert_lacks(&applied, &["accept the loss"]);
}

#[test]
fn the_failover_of_a_new_store_stops_no_request_before_the_switch() {
    for product in sample(["aurora", "rds_multi_az", "cloud_sql"], 1) {
        let text = |rto: &str| {
            let more = format!(
                "[dataset.hosted]\nproduct = '{product}'\nreplication = {{ n = 2, placement = ['eu/a', 'eu/b'] }}\nadded = 'build'\n\
                 [move.all]\nfrom = 'parcels'\nto = 'hosted'\n[phase]\nbuild.order = 1\n\
                 pause = {{ order = 2, kind = 'pause_writes' }}\ncopy = {{ order = 3, kind = 'backfill' }}\n\
                 reads = {{ order = 4, kind = 'switch_reads' }}\nwrites = {{ order = 5, kind = 'switch_writes' }}"
            );
            document(&[("tolerate_degraded", "tolerate_transparent"), ("rpo = \"0s\"", rto)], &more)
        };
        assert_lacks(&text("rto = '5min'"), &["must be invisible"]);
        assert_has(&text(""), &["must be invisible"]);
    }
}

#[test]
fn a_move_to_another_database_asks_about_its_differences() {
    let cases = [
        ("mysql", "product = 'cloud_sql'\nengine = 'postgresql'", true, true),
        ("postgresql", "product = 'mongodb'", true, false),
        ("postgres", "product = 'patroni'", false, true),
    ];
    for (source, target, differs, has_sequences) in sample(cases, 3) {
        let more = format!(
            "[dataset.next]\n{target}\nadded = 'all'\n[move.rows]\nfrom = 'parcels'\nto = 'next'\n[phase.all]\norder = 1"
        );
        let brief = super::brief(&[("postgresql", source), ("rpo = \"0s\"", "removed = 'all'")], &more);
        assert_eq!(unabridged(&brief).contains("Are the schema and all queries tested on"), differs, "{target}");
        let sandbox = Sandbox::new();
        sandbox.write("a.brief.toml", &brief);
        let plan = sandbox.run(&["plan", "a.brief.toml", "--rollout", "--json"]).out;
        assert_has(&plan, &["has the last write of parcels"]);
        assert_eq!(plan.contains("its sequences are above all ids"), has_sequences, "{plan}");
    }
}
