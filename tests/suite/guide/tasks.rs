//! Seven problems that users come with. Each ends on its finding, with their numbers.

use super::keys::{LOCK, NEW, TRANSACTION, assert_documents, assert_shows, begun, document, session, type_text};
use crate::support::app::{app_with, walk};

#[test]
fn a_provider_below_the_objective() {
    let script = "Which parts = checkout -> payments -> stripe, postgres
        must succeed = 99.95%
        stripe promise = 99.9%
        payments call stripe = 1
        no answer from stripe = fails";
    assert_documents(
        &session(NEW, script),
        &["promises only 99.9%", "21.6 min too much downtime", "*Fix:* agree on a higher SLA with `stripe`"],
    );
}

#[test]
fn own_writes_with_quorums_that_do_not_overlap() {
    let script = "Which parts = api -> cassandra
        readers of = own
        replication factor = 3
        cassandra written = ONE
        cassandra read = ONE";
    assert_documents(&session(NEW, script), &["can miss their own writes", "66.7% of reads", "QUORUM"]);
}

#[test]
fn three_layers_of_retries() {
    let script = "Which parts = edge -> search -> ranking -> index
        index handle = 60%
        edge try = 3
        edge limit = none
        search try = 3
        search limit = none
        ranking try = 3
        ranking limit = none";
    assert_documents(&session(NEW, script), &["27 calls", "recovers only below 3.7%"]);
}

#[test]
fn a_lock_with_a_pause_beyond_its_ttl() {
    let script = "Which parts = scheduler -> payouts -> postgres
        Which locks = payout
        two processes = wrong data
        grants = Redis
        holder of payout change = postgres
        expire = 10s
        longest work = 2s
        stall = 15s
        fencing token = no";
    assert_documents(&session(LOCK, script), &["a pause of 15 s outlasts the ttl of 10 s"]);
}

#[test]
fn a_store_that_is_sized_for_cache_misses() {
    let script = "Which parts = api -> cache -> db
        at the peak = 3000/s
        writes? = 0%
        db handle = 500/s
        cache answer = 97%";
    assert_documents(&session(NEW, script), &["cannot handle a cold", "33.3 times as much"]);
}

#[test]
fn a_two_phase_commit_that_users_wait_for() {
    let script = "Which parts = transfers -> accounts -> postgres; transfers -> ledger -> mysql
        several parts together = transfer
        transfer change = accounts, ledger
        take effect together = two-phase commit
        requests wait = yes
        hold its locks = 50ms";
    assert_documents(&session(TRANSACTION, script), &["wo-phase commit", "each key to 20/s", "outbox"]);
}

#[test]
fn a_retry_storm_ends_on_a_rate_and_an_incident_note() {
    let mut app = app_with("");
    walk(&mut app, "<down><down><down><down><cr>/stays high<cr><cr>");
    assert_shows(&mut app, &["Is the original trigger gone"]);
    walk(&mut app, "y<down><cr>");
    for value in ["3000/s", "1000/s", "1000/s"] {
        type_text(&mut app, value);
        walk(&mut app, "<cr>");
    }
    assert_shows(&mut app, &["Shed load to 300/s"]);
    let note = document(&app);
    let opening = note.split("## 1 ").next().unwrap();
    for part in ["**Incident:", "**Cause.**", "**Mitigation.**", "Shed load to 300/s", "**Changes.**"] {
        assert!(opening.contains(part), "no {part}:\n{opening}");
    }
}

#[test]
fn tolerating_the_loss_of_a_region_leads_to_the_question_of_where() {
    let mut app = begun(NEW, "Which parts = api -> db\nWhich losses = region");
    assert_shows(&mut app, &["That takes a second region."]);
}

#[test]
fn each_job_of_the_requests_that_write_writes_too() {
    let script = "Which parts = api -> postgres, rabbitmq; rabbitmq -> worker -> s3
        at the peak = 200/s
        on average = 100/s
        highest load = 1 h
        writes? = 10%
        goes on to rabbitmq = 20/s
        s3 hold = 1 TB
        +s3 keep an item = 100 days
        an item of s3 = 1 MB";
    assert_documents(&session(NEW, script), &["10/s x 1 MB", "with peaks of 1 h"]);
}

#[test]
fn one_failure_loses_no_write_in_the_synchronous_mode_of_patroni() {
    for (mode, is_safe) in [("on", true), ("off", false)] {
        let mut app =
            begun(NEW, &format!("Which parts = api -> patroni:database\nmany replicas = 3\nsynchronous_mode = {mode}"));
        assert_eq!(super::keys::words(&mut app).contains("Lost: no acknowledged write"), is_safe);
    }
}

#[test]
fn the_picture_of_a_transaction_follows_its_protocol() {
    for (protocol, result) in
        [("separate steps", "half done"), ("saga", "or compensated"), ("two-phase commit", "locked until")]
    {
        let script = format!(
            "Which parts = api -> postgres, mysql\nseveral parts together = transfer
            transfer change = postgres, mysql\ntake effect together = {protocol}"
        );
        assert_shows(&mut begun(TRANSACTION, &script), &["after postgres", result]);
    }
}

#[test]
fn replicas_that_are_not_stated_prove_no_lost_write() {
    for product in ["postgres", "mysql", "mariadb"] {
        let script = format!("Which parts = api -> {product}\nreaders of = latest");
        assert_documents(&session(NEW, &script), &["No risk was found"]);
        assert_documents(&session(NEW, &format!("{script}\nmany replicas = 3")), &["can miss acknowledged writes"]);
    }
}

#[test]
fn text_behind_the_last_row_gets_a_message() {
    let mut app = begun(NEW, "Which parts = api -> db\nmany zones = 3");
    type_text(&mut app, "500");
    assert_shows(&mut app, &["No row takes this text"]);
}

#[test]
fn a_standby_region_is_taken_before_any_instance_is_counted() {
    for (parts, zones) in [("api -> mysql", 1), ("balancer -> api -> postgres", 3), ("balancer -> api -> dynamodb", 2)]
    {
        let script = format!(
            "Which parts = {parts}\nwhich regions = east, west\nmany zones = {zones}\nserve requests = active-standby
             at the peak = 600/s\nWhich losses = region\ninstances of api = 6 + 2\ninstance of api handle = 150/s"
        );
        assert_documents(
            &session(NEW, &script),
            &["| `api`, each instance | 100/s | **300/s**", "2 standby instances share 600/s"],
        );
    }
}

#[test]
fn the_zones_of_a_standby_are_no_reserve_for_a_lost_zone() {
    for (zones, most) in [(2, 45), (3, 60), (4, 67)] {
        let script = format!(
            "Which parts = api -> s3\nwhich regions = east, west\nmany zones = {zones}\nserve requests = standby
             at the peak = 600/s\nWhich losses = zone\napi handle = 80%"
        );
        let app = session(NEW, &script);
        let found = dsbench::findings::check_brief(app.session.doc.brief(), None).open;
        let fixes: Vec<&str> = found.iter().flat_map(|own| &own.fixes).map(|fix| fix.text.as_str()).collect();
        assert!(fixes.iter().any(|fix| fix.contains(&format!("at most {most}% utilisation"))), "{fixes:?}");
    }
}
