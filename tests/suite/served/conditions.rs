//! A statement that is based on an unstated value says so.

use serde_json::json;

use super::worlds::{BASE, OPTIONAL, RECS};
use super::{assert_says, finding, promise, row};
use crate::page::document_of;

const DB: &str = "[dataset.db]\nproduct = 'dynamodb'\n[call.db]\nfrom = 'api'\nto = 'db'\ntimeout = '1s'\n";

#[test]
fn the_rows_of_both_regions_name_the_place_that_they_assume() {
    let brief = format!("{}[region.us]\nzones = ['a']\n", BASE.replace("placement = ['eu/*']\n", ""));
    for region in ["eu", "us"] {
        let lost = row(&brief, &format!("lost/region.{region}"));
        assert_says(&lost["users"], "(if api runs only in eu)");
        assert_eq!(lost["assumed"], json!(["service.api.placement"]));
    }
    assert!(document_of(&brief).contains("the instances of `api` spread over the zones of the first region"));
}

#[test]
fn a_cache_without_a_hit_ratio_and_a_call_without_attempts_are_assumptions() {
    let cache = "[cache.hot]\non = 'api'\nstore = 'db'\n";
    let hang = row(&format!("{BASE}{DB}{cache}"), "hangs/dataset.db");
    assert_says(&hang["users"], "(if the cache hot answers none of them)");
    assert_eq!(
        (&hang["assumed"], &hang["good"]),
        (&json!(["cache.hot.hit_ratio", "call.db.attempts"]), &json!([0.0, 1.0]))
    );
    let stated = row(&format!("{BASE}{DB}attempts = 1\n{cache}hit_ratio = 0.5\n"), "hangs/dataset.db");
    assert_eq!((&stated["assumed"], &stated["good"]), (&json!([]), &json!([0.4, 0.4])));
}

#[test]
fn unknown_retries_and_the_wait_for_a_full_pool_are_conditions() {
    let unsure = format!("{BASE}{RECS}{OPTIONAL}timeout = '100ms'\nhidden_retries = 'unknown'\n");
    assert_says(&row(&unsure, "down/service.recs")["users"], "(if the client of recs does not retry)");
    let pooled = |more: &str| {
        row(&format!("{BASE}{DB}attempts = 1\nper_request = 0.2\nmax_concurrency = 5\n{more}"), "hangs/dataset.db")
    };
    assert_says(&pooled("")["users"], "includes the wait for its pool, which is full");
    assert_eq!(pooled("max_pending = 0\n")["assumed"], json!([]));
    let second =
        "[call.more]\nfrom = 'api'\nto = 'db'\ntimeout = '1s'\nattempts = 1\nper_request = 0.2\nmax_concurrency = 5\n";
    assert_says(
        &pooled(second)["users"],
        "(if the timeout of each call from api to db includes the wait for its pool, which is full)",
    );
}

#[test]
fn no_finding_has_a_figure_from_the_default_rate_of_a_workload() {
    let unrated = BASE.replace("rate_peak = '300/s', ", "");
    let (grade, text) = finding(&unrated, "OVL-02/service.api").unwrap();
    assert_eq!((grade.as_str(), text.as_str()), ("open", "api: that depends on the peak rate of web"));
}

#[test]
fn a_product_alone_promises_no_failover() {
    let recovery = |replicas: &str| {
        promise(&format!("{BASE}[dataset.db]\nproduct = 'mongodb'\nrto = '1h'\n{replicas}"), "back-within/dataset.db").0
    };
    assert_eq!([recovery(""), recovery("replication.n = 3\n")], ["open", "kept"]);
}

#[test]
fn the_attempts_of_a_call_that_must_not_be_repeated_are_asked_for() {
    let grade = |more: &str| {
        let call = "[call.pay]\nfrom = 'api'\nto = 'psp'\nidempotency.mode = 'none'\n";
        finding(&format!("{BASE}[service.psp]\nexternal = true\n{call}{more}"), "IDM-08/call.pay")
            .map(|(grade, _)| grade)
    };
    let grades = ["", "via = ['dotnet']\n", "attempts = 1\n"].map(grade);
    assert_eq!(grades.each_ref().map(Option::as_deref), [Some("open"), Some("error"), None]);
}
