//! Seven problems that users come with. Each ends on its finding, with their numbers.

use super::keys::Say::{Label, Other, Text, Values};
use super::keys::{LOCK, NEW, TRANSACTION, assert_shows, document, session, type_text};
use crate::support::app::{app_with, walk};

const PARTS: &str = "Which services";

#[test]
fn a_provider_below_the_objective() {
    let mut app = session(
        NEW,
        &[
            (PARTS, Text("checkout -> payments -> stripe, postgres")),
            ("availability objective", Label("99.95%")),
            ("does stripe promise", Label("99.9%")),
            ("need stripe", Label("Every request")),
        ],
    );
    assert_shows(
        &mut app,
        &["x an objective exceeds", "promises only 99.9%", "21.6 min too much downtime", "queue the call to stripe"],
    );
    assert!(document(&app).contains("*Fix:* queue the call to `stripe`"), "{}", document(&app));
}

#[test]
fn own_writes_with_quorums_that_do_not_overlap() {
    let mut app = session(NEW, &[(PARTS, Text("api -> cassandra")), ("replication scheme", Other("N3 R1 W1"))]);
    assert_shows(
        &mut app,
        &[
            "x clients can miss their own writes",
            "66.7% of reads",
            "quorums of 2 for reads and writes",
            "waits for 2 of 3 replicas",
        ],
    );
}

#[test]
fn three_layers_of_retries() {
    let mut app = session(
        NEW,
        &[
            (PARTS, Text("edge -> search -> ranking -> index")),
            ("retries failed calls", Label("Several layers")),
            ("limits the retries", Label("No")),
            ("How busy", Label("60%")),
        ],
    );
    assert_shows(&mut app, &["x retries multiply", "27 calls", "recovers only below 3.7%"]);
}

#[test]
fn a_lock_with_a_pause_beyond_its_ttl() {
    let mut app = session(
        LOCK,
        &[
            (PARTS, Text("scheduler -> payouts -> postgres")),
            ("What grants", Label("Redis")),
            ("TTL", Text("ttl 10s, work 2s, pause 15s")),
            ("former holder", Label("No")),
        ],
    );
    assert_shows(&mut app, &["x a correctness lock has no fencing token", "a pause of 15s outlasts the ttl of 10s"]);
    assert!(document(&app).contains("a pause of 15 s outlasts the ttl of 10 s"), "{}", document(&app));
}

#[test]
fn a_store_that_is_sized_for_cache_misses() {
    let script =
        [(PARTS, Text("api -> cache -> db")), ("peak request rate", Text("3000/s")), ("hit ratio", Text("97%, 500/s"))];
    assert_shows(&mut session(NEW, &script), &["x the backing store cannot handle a cold cache", "33.3 times as much"]);
}

#[test]
fn a_two_phase_commit_that_users_wait_for() {
    let mut app = session(
        TRANSACTION,
        &[
            (PARTS, Text("transfers -> accounts -> postgres; transfers -> ledger -> mysql")),
            ("several services or stores", Label("Two-phase commit")),
            ("Do users wait", Values(&["accounts ledger", "50ms"])),
        ],
    );
    assert_shows(&mut app, &["x two-phase commit", "99.8%", "each key to 20/s", "outbox"]);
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
    let mut app = crate::support::app::app_with("");
    let mut asked = Vec::new();
    crate::support::app::walk(&mut app, NEW);
    while let Some(step) = super::keys::question(&app).and(app.session.guide.step().cloned()) {
        if let Some(region) = step.options.iter().position(|option| step.multi && option.label == "Region") {
            app.session.guide.ticks[region] = true;
            asked.clear();
        }
        asked.push(step.id);
        crate::support::app::walk(&mut app, "<cr>");
        if asked.len() > 12 || asked.last().is_some_and(|id| id == "Q14") {
            break;
        }
    }
    assert_eq!(asked, ["Q13", "Q14"]);
}
