//! A row, its goal and its risk name the deepest cause.

use serde_json::json;

use super::worlds::{BASE, OPTIONAL, RECS, TOLERATES, ZONE};
use super::{assert_says, finding, promise, row};

const MACHINE: &str = "[failure.f]\nmode = 'node_loss'\nstance = 'tolerate_transparent'\n";

fn threads(service: &str, each: u32) -> String {
    format!("[limit.{service}]\nservice = '{service}'\nkind = 'threads'\nscope = 'instance'\nlimit = {each}\n")
}

#[test]
fn the_pool_and_the_threads_in_front_of_a_lost_store_are_no_cause() {
    for (product, more) in [("postgresql", "max_concurrency = 20\n".to_owned()), ("mongodb", threads("api", 50))] {
        let store = format!("[dataset.db]\nproduct = '{product}'\nreplication.n = 1\nlatency.p99 = '10ms'\n");
        let call = "[call.db]\nfrom = 'api'\nto = 'db'\ntimeout = '2s'\nattempts = 1\n";
        let brief = format!("{BASE}{MACHINE}{store}{call}{more}");
        assert_eq!(row(&brief, "machine/dataset.db")["cause"], json!({"part": "dataset.db", "lacks": "availability"}));
        assert!(promise(&brief, TOLERATES).1.contains("no replica of db is left"), "{product}");
        assert_eq!([finding(&brief, "PRM-01/call.db"), finding(&brief, "PRM-01/service.api")], [None, None]);
    }
}

#[test]
fn of_two_overloaded_services_in_turn_the_tighter_one_explains_the_share() {
    let call = "[call.recs]\nfrom = 'api'\nto = 'recs'\ntimeout = '1s'\nattempts = 1\n";
    let brief = format!("{}{}{call}{ZONE}", BASE.replace("1500/s", "405/s"), RECS.replace("1500/s", "360/s"));
    let lost = row(&brief, "lost/zone.eu/a");
    assert_eq!(lost["cause"], json!({"part": "service.recs", "lacks": "throughput"}));
    assert_says(&lost["because"], "runs at 125% of its capacity: it gets 300/s, and handles 240/s");
}

#[test]
fn a_hang_is_a_risk_only_if_it_holds_up_other_requests() {
    let hang = |call: &str, timeout: &str| {
        let brief = format!("{BASE}{RECS}{}{call}timeout = '{timeout}'\n", threads("api", 20));
        finding(&brief, "OVL-25/call.recs").map(|(_, text)| text)
    };
    let needed = OPTIONAL.replace("fallback = 'default'\n", "");
    assert!(hang(OPTIONAL, "1s").unwrap().starts_with("300 calls/s to recs wait 1s each"));
    assert!(hang(&format!("{needed}per_request = 0.5\n"), "1500ms").unwrap().starts_with("150 calls/s"));
    assert_eq!([hang(OPTIONAL, "100ms"), hang(&needed, "1s")], [None, None]);
}

#[test]
fn the_threads_that_fill_first_are_the_limit_and_fill_at_the_rate_of_first_attempts() {
    let outer = "[call.recs]\nfrom = 'api'\nto = 'recs'\ntimeout = '1500ms'\nattempts = 3\nretry_on = ['timeout']\n";
    let inner = "[service.tax]\nexternal = true\n[call.tax]\nfrom = 'recs'\nto = 'tax'\n";
    let brief = format!("{BASE}{RECS}{outer}{inner}{}{}", threads("api", 50), threads("recs", 10));
    // 60 threads / 300 calls a second
    assert_says(&row(&brief, "hangs/service.tax")["users"], "wait for a thread after 200ms");
}

#[test]
fn one_risk_has_the_numbers_of_each_failure_that_cites_it() {
    let area = "[failure.area]\nmode = 'region_loss'\nstance = 'tolerate_transparent'\n[region.us]\nzones = ['a']\n";
    let brief = format!("{}{ZONE}{area}", BASE.replace("1500/s", "400/s"));
    let (_, text) = finding(&brief, "PRT-09/service.api").unwrap();
    assert!(
        text.contains("only 1 region") && text.contains("1 of 3 zones raises utilisation from 75% to 113%"),
        "{text}"
    );
}

#[test]
fn the_leader_of_a_database_stops_without_its_coordinator_and_that_of_a_broker_goes_on() {
    let brief = |product: &str, coordinator: &str| {
        format!(
            "{BASE}[dataset.lease]\nproduct = '{coordinator}'\n[dataset.db]\nproduct = '{product}'\n\
             replication = {{ n = 3, failover = {{ mode = 'auto', arbiter = 'coordinator' }} }}\n\
             [call.db]\nfrom = 'api'\nto = 'db'\ntimeout = '1s'\nattempts = 1\n\
             [failure.f]\nmode = 'dep_down'\nscope = ['dataset.lease']\nstance = 'tolerate_transparent'\n"
        )
    };
    for coordinator in ["etcd", "zookeeper"] {
        let (state, evidence) = promise(&brief("patroni", coordinator), TOLERATES);
        assert!(state == "broken" && evidence.contains("cannot renew its lease at lease"), "{state}: {evidence}");
    }
    assert_ne!(promise(&brief("kafka", "zookeeper"), TOLERATES).0, "broken");
}

#[test]
fn a_lock_outlasts_its_lost_holder_until_it_expires() {
    let brief = |provider: &str, ttl: &str| {
        format!(
            "{BASE}[dataset.locks]\nproduct = 'redis'\n[call.locks]\nfrom = 'api'\nto = 'locks'\ntimeout = '1s'\n\
             [lock.job]\npurpose = 'efficiency'\nprovider = '{provider}'\nstore = 'locks'\nttl = '{ttl}'\n"
        )
    };
    let users = |ttl| row(&brief("redis_single", ttl), "instance/service.api")["users"].clone();
    assert_says(&users("30s"), "holds the lock job, its work stops for up to 30s");
    assert_says(&users("unbounded"), "until a person releases it");
    let is_reported = |provider, ttl| finding(&brief(provider, ttl), "LCK-07/lock.job").is_some();
    assert!(
        is_reported("redis_multi", "unbounded") && !is_reported("redis_multi", "1h") && !is_reported("zk", "unbounded")
    );
}
