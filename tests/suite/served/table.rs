//! The table of failures of three ordinary systems.

use super::json;
use crate::cli_support::Sandbox;

const PROFILES: &str = include_str!("../../data/failures/profiles.brief.toml");
const INVOICING: &str = include_str!("../../data/failures/invoicing.brief.toml");
const ANALYTICS: &str = include_str!("../../data/failures/analytics.brief.toml");

/// Each expected row is a part of its failure, of what users see, and of what happens to the data.
#[track_caller]
fn has_rows(brief: &str, expected: &[[&str; 3]]) {
    let checked = json(&["check", "--all", "--design"], brief);
    let rows = checked["failures"].as_array().unwrap();
    for words in expected {
        let fits = |row: &serde_json::Value| {
            ["if", "users", "data"].iter().zip(words).all(|(key, words)| row[key].to_string().contains(words))
        };
        assert!(rows.iter().any(fits), "no {words:?} in {rows:#?}");
    }
}

#[test]
fn profiles_in_two_data_centres() {
    has_rows(
        PROFILES,
        &[
            ["a machine of cassandra fails", "no errors", "no loss"],
            ["two machines of cassandra fail", "errors for the keys that lose their quorum", ""],
            [
                "any region fails",
                "50% of the requests fail until traffic moves",
                "can lose the writes that are not yet replicated",
            ],
            ["any region is cut off", "both sides go on, with stale reads", "the later timestamp wins"],
            ["cassandra hangs", "all requests fail after 1.2s", "a write that timed out may still take effect"],
        ],
    );
}

#[test]
fn invoicing_with_jobs_and_a_provider() {
    has_rows(
        INVOICING,
        &[
            [
                "the leader of postgres fails",
                "resume after 1min to 2min",
                "no loss, but a write without a reply may have happened",
            ],
            ["a machine of redis fails", "2% of the requests fail", "all messages that wait in redis are lost"],
            ["postgres hangs", "all requests wait for a thread after 400ms", "no loss"],
            ["redis hangs", "all requests wait for a thread after 20s", "no loss"],
            ["stripe is down", "2% of the requests fail; messages wait in redis", "given up after 26 deliveries"],
            ["stripe hangs", "all requests wait for a thread after 20s", "calls to stripe can take effect twice"],
            ["region eu fails", "all requests fail", ""],
            ["zone eu/c is cut off", "2% of the requests fail", ""],
        ],
    );
}

#[test]
fn analytics_through_a_log() {
    has_rows(
        ANALYTICS,
        &[
            ["a machine of kafka fails", "up to 47% of the writes to kafka resume after about 9s", "no loss"],
            ["two machines of kafka fail", "all requests of events fail", ""],
            ["an instance of ingester fails", "unfinished messages of kafka are late", "can take effect twice"],
            [
                "clickhouse is down",
                "all requests of queries fail; messages wait in kafka",
                "no loss in kafka unless it lasts 72h",
            ],
            [
                "a machine of clickhouse fails",
                "no errors",
                "clickhouse can lose the writes that are not yet replicated",
            ],
        ],
    );
}

#[test]
fn the_text_lists_it_only_with_all() {
    let check = |words: &[&str]| Sandbox::new().run_with(&[&["check", "-"], words].concat(), INVOICING).out;
    assert!(
        check(&["--all"])
            .contains("  If stripe hangs\n    users see  at the peak, all requests wait for a thread after 20s;")
    );
    assert!(check(&["--all"]).contains("    because    3 calls/s to stripe wait 80s each and need 240 threads"));
    assert!(!check(&[]).contains("users see") && !check(&["--json"]).contains("\"failures\""));
}

#[test]
fn an_overload_at_the_peak_is_one_row_and_hides_no_other() {
    let overloaded = INVOICING.replace("[service.rails]", "[service.rails]\ncapacity = '100/s'");
    has_rows(
        &overloaded,
        &[["the load is at its peak", "% of the requests fail", ""], ["stripe is down", "2% of the requests fail", ""]],
    );
}

#[test]
fn a_harm_that_the_brief_promises_to_tolerate_comes_first() {
    let checked = json(&["check", "--all", "--design"], INVOICING);
    assert!(checked["failures"][0]["if"].to_string().contains("zone eu/c fails"), "{:#}", checked["failures"][0]);
}

#[test]
fn a_request_does_without_its_store_only_if_all_its_lookups_hit() {
    // 1 - 0.8^lookups.
    for (lookups, percent) in [(1, 20), (2, 36), (5, 67), (10, 89)] {
        let brief = format!(
            "schema = 6
             workload.web = {{ entry_service = 'api', rate_peak = '100/s', mix.read = 1.0 }}
             service.api.capacity = '1000/s'
             cache.items = {{ on = 'api', store = 'db', hit_ratio = '80%' }}
             call.get = {{ from = 'api', to = 'db', per_request = {lookups}, timeout = '1s', attempts = 1 }}
             dataset.db = {{ product = 'mysql', availability = '99.9%' }}"
        );
        has_rows(&brief, &[["db is down", &format!("{percent}% of the requests fail"), ""]]);
        let availability = json(&["derive", "--only", "D04"], &brief).to_string();
        assert!(availability.contains(&format!("db ({percent}")), "{availability}");
    }
}
