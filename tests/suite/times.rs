//! Stated times and places that exclude one another.

use dsbench::brief::{self, Date};
use dsbench::findings::{Finding, Report, check_brief};

fn read(text: &str) -> brief::Brief {
    brief::read(&format!("schema = 1\n{text}")).unwrap_or_else(|p| panic!("{}\n{text}", p[0]))
}

fn report(brief: &brief::Brief) -> Report {
    check_brief(brief, "2026-11-24".parse::<Date>().ok())
}

/// The keys of the findings of a rule.
fn keys(rule: &str, text: &str) -> Vec<String> {
    report(&read(text)).open.iter().filter(|f| f.rule.id == rule).map(Finding::key).collect()
}

/// Each pair of MET-04: a brief with `{}` for the first time, what is wrong, what is right, and the field that is named.
#[test]
fn a_stated_time_is_not_longer_than_the_one_it_has_to_fit_into() {
    let call = "[service.a]\n[service.b]\n[call.ab]\nfrom = \"a\"\nto = \"b\"\n";
    let rows = [
        (format!("{call}backoff = {{ base = \"{{}}\", cap = \"1s\" }}"), "2s", "1s", "call.ab.backoff.base"),
        (format!("{call}timeout = \"1s\"\nhedge = {{ after = \"{{}}\" }}"), "1s", "200ms", "call.ab.hedge.after"),
        (
            format!("{call}deadline = {{ source = \"fixed\", value = \"1s\", reserve = \"{{}}\" }}"),
            "1s",
            "100ms",
            "call.ab.deadline.reserve",
        ),
        (
            format!("[dataset.d]\nretention = \"1d\"\n{call}idempotency = {{ store = \"d\", window = \"{{}}\" }}"),
            "2d",
            "1d",
            "call.ab.idempotency.window",
        ),
        (
            "[service.a]\n[queue.q]\non = \"a\"\ndelivery = \"at_least_once\"\nmax_age = \"1min\"\nvisibility = \"{}\""
                .into(),
            "5min",
            "30s",
            "queue.q.visibility",
        ),
        (
            "[dataset.d]\nstaleness_bound = \"5s\"\n[service.a]\n[cache.c]\non = \"a\"\nstore = \"d\"\nttl = \"{}\""
                .into(),
            "5min",
            "5s",
            "cache.c.ttl",
        ),
        ("[lock.l]\nttl = \"10s\"\nclient_margin = \"{}\"".into(), "10s", "2s", "lock.l.client_margin"),
        (
            "[dataset.d]\nrpo = \"1h\"\nbackup = { kind = \"snapshot\", interval = \"{}\" }\n\
             [dataset.d.replication]\nscheme = \"none\""
                .into(),
            "1d",
            "1h",
            "dataset.d.backup.interval",
        ),
        (
            "[dataset.d]\nrpo = \"1s\"\n[dataset.d.replication]\nscheme = \"single_leader_async\"\n\
             async_lag = { p99 = \"{}\" }"
                .into(),
            "30s",
            "1s",
            "dataset.d.replication.async_lag.p99",
        ),
        (
            "[service.a]\n[workload.w]\nentry_service = \"a\"\ndeadline = \"200ms\"\n\
             [slo.s]\nworkload = \"w\"\nsli = \"latency\"\nthreshold = \"{}\""
                .into(),
            "300ms",
            "200ms",
            "slo.s.threshold",
        ),
        (
            "[service.a]\n[service.b]\nservice_time = { mean = \"{}\" }\n[call.ab]\nfrom = \"a\"\nto = \"b\"\ntimeout = \"1s\"".into(),
            "2s",
            "100ms",
            "service.b.service_time",
        ),
        (
            "[dataset.d.replication]\nscheme = \"single_leader_async\"\nheartbeat = \"{}\"\nfailover = { detect = \"5s\" }".into(),
            "10s",
            "1s",
            "dataset.d.replication.heartbeat",
        ),
        (
            "[topology]\ntraffic_steering = { ttl = \"{}\", drain = \"5min\" }".into(),
            "1h",
            "60s",
            "topology.traffic_steering.ttl",
        ),
        (
            "[dataset.d]\nrto = \"5min\"\n[failure.f]\nmode = \"node_loss\"\nscope = [\"dataset.d\"]\ndetect = \"{}\"".into(),
            "10min",
            "5s",
            "failure.f.detect",
        ),
        (
            "[change_path.p]\nbake = \"30min\"\nstop = { time = \"{}\" }".into(),
            "2h",
            "5min",
            "change_path.p.stop.time",
        ),
        ("[clock]\nskew_bound = \"10ms\"\nskew_mean = \"{}\"".into(), "20ms", "5ms", "clock.skew_mean"),
        (
            "[failure.f]\nmode = \"node_loss\"\ndetect = \"{}\"\n[experiment.e]\nfailure = \"f\"\nduration = \"1min\""
                .into(),
            "10min",
            "5s",
            "failure.f.detect",
        ),
        (
            "[failure.f]\nmode = \"node_loss\"\nduration = { p50 = \"{}\", p99 = \"1h\" }".into(),
            "2h",
            "15min",
            "failure.f.duration.p50",
        ),
    ];
    for (text, wrong, right, field) in rows {
        let key = format!("MET-04/{field}");
        let text = |time: &str| text.replacen("\"{}\"", &format!("\"{time}\""), 1);
        assert_eq!(keys("MET-04", &text(wrong)), [key.as_str()], "{}", text(wrong));
        assert_eq!(keys("MET-04", &text(right)), Vec::<String>::new(), "{}", text(right));
        let mut mended = read(&text(wrong));
        let found = report(&mended).open.into_iter().find(|f| f.rule.id == "MET-04").expect("it was found above");
        let fix = found.fixes.first().unwrap_or_else(|| panic!("{key} suggests nothing"));
        brief::apply(&mut mended, &fix.edits).unwrap_or_else(|p| panic!("{key}: {}", p[0]));
        assert!(report(&mended).open.iter().all(|f| f.rule.id != "MET-04"), "{key}: `{}` does not settle it", fix.text);
    }
}

/// Work of 40 s, a lock of 30 s.
#[test]
fn a_lock_is_judged_by_what_is_stated() {
    let lock = |more: &str| format!("[lock.l]\npurpose = \"efficiency\"\nttl = \"30s\"\n{more}");
    for (more, outlived, late) in [
        ("hold_p99 = \"40s\"", 1, 0),
        ("hold_p99 = \"30s\"", 0, 0),
        ("hold_p99 = \"25s\"\nclient_margin = \"10s\"", 1, 0),
        ("hold_p99 = \"40s\"\nrenew = \"20s\"", 0, 0),
        ("hold_p99 = \"40s\"\nrenew = \"30s\"", 0, 1),
        ("renew = \"20s\"\nretry = \"15s\"", 0, 1),
        ("retry = \"15s\"", 0, 0),
    ] {
        let found = (keys("LCK-09", &lock(more)).len(), keys("LCK-05", &lock(more)).len());
        assert_eq!(found, (outlived, late), "{more}");
    }
}

/// A sender that takes long does not delay the consumer of what it sends.
#[test]
fn messages_are_compared_with_the_work_of_their_consumer() {
    let queue = |on: &str, more: &str| {
        format!(
            "[dataset.videos.operation.encode]\nkind = \"write\"\n[service.web]\nservice_time = {{ mean = \"50ms\" }}\n\
             [service.encoder]\nservice_time = {{ mean = \"45s\" }}\ndatasets = [\"videos\"]\n\
             [call.encode]\nfrom = \"web\"\nto = \"encoder\"\nasync = true\n\
             [queue.q]\non = \"{on}\"\nvisibility = \"30s\"\n{more}"
        )
    };
    for (on, more, count) in [
        ("encoder", "", 1),
        ("encode", "", 1),
        ("web", "", 0),
        ("encoder", "delivery = \"at_most_once\"", 0),
        ("encoder", "kind = \"in_memory\"", 0),
    ] {
        assert_eq!(keys("OVL-11", &queue(on, more)).len(), count, "{on} {more}");
    }
}

/// Only one side of a partition can have a majority.
#[test]
fn what_a_minority_is_to_do_is_held_against_the_quorum() {
    let dataset = |mode: &str, under: &str, replication: &str| {
        format!(
            "[dataset.d]\nclass = \"user_content\"\n{mode}\n[dataset.d.operation.r]\nkind = \"read\"\nconsistency = \"eventual\"\n\
             [dataset.d.operation.w]\nkind = \"write\"\nconsistency = \"eventual\"\n{under}\n[dataset.d.replication]\n{replication}"
        )
    };
    let raft = "scheme = \"consensus_raft\"\nvoters = 3\n";
    let quorum = "scheme = \"leaderless_quorum\"\nn = 3\nread_path = \"quorum\"\n";
    let (read_only, diverge) = ("degraded_mode = \"read_only\"", "under_partition = \"accept_diverge\"");
    let both = "cap_on_partition = \"AP\"";
    for (mode, under, replication, count) in [
        (read_only, "", format!("{raft}read_path = \"read_index\""), 1),
        // A default read path is no decision.
        (read_only, "", raft.to_owned(), 0),
        (read_only, "", format!("{raft}read_path = \"follower\""), 0),
        (read_only, "", format!("{quorum}r = 2\nw = 2"), 1),
        // One replica answers reads, and all three are needed for a write.
        (read_only, "", format!("{quorum}r = 1\nw = 3"), 0),
        (read_only, "", format!("{quorum}r = 2\nw = 2\nsloppy_quorum = true"), 0),
        (read_only, "", format!("{quorum}r = 1\nw = 1"), 0),
        ("", diverge, raft.to_owned(), 1),
        ("", diverge, format!("{quorum}r = 2\nw = 2"), 1),
        ("", diverge, format!("{quorum}r = 2\nw = 2\nsloppy_quorum = true"), 0),
        ("", diverge, format!("{quorum}r = 1\nw = 1"), 0),
        ("", diverge, "scheme = \"multi_leader_vc\"".to_owned(), 0),
        (both, "", raft.to_owned(), 1),
        // The write says it already.
        (both, diverge, raft.to_owned(), 1),
        (both, "", "scheme = \"multi_leader_vc\"".to_owned(), 0),
    ] {
        let text = dataset(mode, under, &replication);
        assert_eq!(keys("CON-18", &text).len(), count, "{text}");
    }
}

/// A replay of 14 days is a default, so keys of one day are no mistake until it is stated.
#[test]
fn keys_are_held_against_stated_repeats() {
    let queue = |more: &str| {
        format!(
            "[dataset.d.operation.w]\nkind = \"write\"\n[service.s]\ndatasets = [\"d\"]\n[queue.q]\non = \"s\"\n\
             delivery = \"at_least_once\"\noperations = [\"d.w\"]\nidempotency = {{ mode = \"keyed\", window = \"1d\" }}\n{more}"
        )
    };
    for (more, count) in [
        ("", 0),
        ("max_age = \"10min\"", 0),
        ("max_age = \"2d\"", 1),
        ("max_age = \"unbounded\"", 1),
        ("dlq_replay = \"7d\"", 1),
        ("max_receives = 10\nvisibility = \"4h\"", 1),
    ] {
        assert_eq!(keys("IDM-01", &queue(more)).len(), count, "{more}");
    }
    // 20 attempts with 10 minutes between them take three hours and more.
    let call = |window: &str| {
        format!(
            "[dataset.d.operation.w]\nkind = \"write\"\nidempotent = \"keyed\"\n[service.a]\n[service.b]\ndatasets = [\"d\"]\n\
             [call.ab]\nfrom = \"a\"\nto = \"b\"\nattempts = 20\ntimeout = \"1min\"\n\
             backoff = {{ kind = \"fixed\", base = \"10min\" }}\nidempotency = {{ window = \"{window}\" }}"
        )
    };
    assert_eq!(keys("IDM-01", &call("1h")), ["IDM-01/call.ab"]);
    assert_eq!(keys("IDM-01", &call("1d")), Vec::<String>::new());
}

#[test]
fn dates_count_days_across_leap_years_and_stay_within_the_years_of_toml() {
    for (date, days) in [("1969-12-31", -1), ("2000-02-29", 11_016), ("2026-11-24", 20_781), ("2100-03-01", 47_541)] {
        assert_eq!(date.parse::<Date>().unwrap().days(), days);
        assert_eq!(Date::from_days(days).to_string(), date);
    }
    assert_eq!([i64::MIN, i64::MAX].map(|days| Date::from_days(days).to_string()), ["0000-01-01", "9999-12-31"]);
}
