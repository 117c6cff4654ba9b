//! The default content of a document, and the markers that choose other rows and columns.

use super::{FILE, RECEIPTS, folder};
use crate::examples::{assert_has, assert_lacks};
use crate::page::{document_of, unabridged};

const SOUND: &str = "schema = 6
brief.title = 'Shop'
region.eu.zones = ['a', 'b', 'c']
failure.zone = { mode = 'zone_loss', stance = 'tolerate_degraded' }
workload.web = { entry_service = 'api', rate_peak = '600/s' }
service.api = { replicas = 6, placement = ['eu/*'], instance_capacity = '250/s' }
service.stock = { replicas = 6, placement = ['eu/*'], instance_capacity = '1000/s' }
call.look = { from = 'api', to = 'stock', timeout = '200ms', attempts = 1, per_request = 0.5 }
call.count = { from = 'api', to = 'stock', timeout = '200ms', attempts = 1, per_request = 0.25 }
";

#[test]
fn a_sound_design_is_approved_with_its_tightest_limit() {
    let document = document_of(SOUND);
    assert_has(
        &document,
        &[
            "**Ready for approval: no risk was found in the stated values.** `api` runs out of capacity first, at 1.6",
            "| `api`, each instance | 150/s | 250/s | 60% without `eu/a` |",
            "Requests enter at `api`, which calls `stock`.",
            "**What holds.**",
        ],
    );
}

#[test]
fn silence_approves_nothing_and_a_need_without_a_limit_is_one_line() {
    let document = document_of(&SOUND.replace(", instance_capacity = '250/s'", ""));
    assert_has(
        &document,
        &["**No risk was found in the stated values.**", "**To confirm:** each instance of `api` handles 150/s."],
    );
}

#[test]
fn an_exceeded_limit_decides_the_verdict() {
    let document = document_of(&SOUND.replace("250/s", "120/s"));
    assert_has(
        &document,
        &[
            "**Not ready: one risk needs a decision.** The deciding limit is `api`, each instance: 150/s without `eu/a`, against 120/s.",
        ],
    );
}

#[test]
fn alike_calls_share_one_arrow_and_one_row() {
    let document = document_of(&format!("{SOUND}service.cart = {{}}\ncall.cart = {{ from = 'api', to = 'cart' }}\n"));
    assert_eq!(document.matches("s0 --> s1").count() + document.matches("| s1").count(), 1, "{document}");
    assert_has(
        &document,
        &["| `api` → `stock` | 450/s | 200 ms | 1 |", "Not stated: the timeout and the attempts of `api` → `cart`."],
    );
    assert_has(&unabridged(SOUND), &["`look` | 300/s |", "`count` | 150/s |"]);
}

#[test]
fn a_part_that_is_down_gets_no_row_for_that_alone() {
    let brief = format!(
        "{SOUND}service.tax = {{ external = true }}\ncall.tax = {{ from = 'api', to = 'tax', timeout = '200ms' }}\n"
    );
    assert_has(&unabridged(&brief), &["| `tax` is down | All requests fail"]);
    let document = document_of(&brief);
    assert_lacks(&document, &["is down"]);
    assert_has(&document, &["| Any zone fails |"]);
}

#[test]
fn no_example_has_a_cell_not_stated_or_an_empty_column() {
    let examples = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/examples/docs")).unwrap().flatten();
    let documents = examples.filter_map(|entry| std::fs::read_to_string(entry.path()).ok()).collect::<Vec<_>>();
    assert!(documents.len() >= 7);
    for table in documents.iter().flat_map(|text| text.split("\n\n")).filter(|text| text.starts_with('|')) {
        let rows: Vec<Vec<&str>> = table.lines().skip(2).map(|row| row.split('|').map(str::trim).collect()).collect();
        assert!(rows.iter().flatten().all(|cell| !cell.eq_ignore_ascii_case("not stated")), "{table}");
        assert!((1..rows[0].len() - 1).all(|column| rows.iter().any(|row| !row[column].is_empty())), "{table}");
    }
}

fn block(argument: &str) -> Result<String, String> {
    let folder = folder(&format!("{RECEIPTS}[[option]]\nname = 'More instances'\nset = {{ 'api.instances' = 9 }}\n"));
    let ran = folder
        .write("rfc.md", &format!("<!-- dsbench: {argument} -->\n<!-- /dsbench -->\n"))
        .run(&["export", FILE, "--into", "rfc.md"]);
    if ran.code == 0 { Ok(folder.read("rfc.md")) } else { Err(ran.err) }
}

#[test]
fn a_marker_chooses_the_rows_and_columns_of_the_limits() {
    let one = block("limits threads columns=needs,has").unwrap();
    assert_has(
        &one,
        &["| Limit | Needs | Has |\n|---|---|---|\n| Threads for provider calls | 90 threads | 80 threads |\n\n"],
    );
    assert_has(
        &block("limits service.mail columns=worst").unwrap(),
        &["| Limit | Use |\n|---|---|\n| `mail`, calls | **120%"],
    );
    assert_has(&block("limits thread").unwrap_err(), &["rfc.md:1", "did you mean `threads`"]);
    assert_has(&block("limits columns=cost").unwrap_err(), &["no column `cost`; use needs, has,"]);
}

#[test]
fn options_stand_side_by_side() {
    assert_has(
        &block("options").unwrap(),
        &["| Limit | As stated | More instances |", "| Threads for provider calls | **113%** | 50%"],
    );
}

#[test]
fn requests_that_a_provider_rejects_get_no_time() {
    let brief = "schema = 6
workload.fans = { entry_service = 'checkout', rate_peak = '36/s' }
service.checkout.replicas = 6
service.provider = { external = true, capacity = '50/s', latency.p50 = '2s' }
[call.charge]
from = 'checkout'
to = 'provider'
per_request = 2
timeout = '5s'
attempts = 3
retry_on = ['timeout', 'throttled']
backoff.kind = 'none'
max_concurrency = 32
";
    for (old, new) in
        [("", ""), ("external = true", "owner = 'external'"), ("per_request = 2", "per_request = 3"), ("'2s'", "'1s'")]
    {
        let document = document_of(&brief.replace(old, new));
        let row = document.lines().find(|line| line.starts_with("| The load is at its peak")).unwrap();
        assert!(row.contains("requests fail") && !row.contains("fail after"), "{new}: {row}");
    }
}

#[test]
fn a_store_behind_a_cache_keeps_its_row() {
    for product in ["rds_multi_az", "mongodb", "dynamodb"] {
        let store = format!(
            "{SOUND}dataset.db.product = '{product}'\ncall.db = {{ from = 'api', to = 'db', timeout = '1s', attempts = 1 }}\n"
        );
        assert_lacks(&document_of(&store), &["`db` hangs"]);
        assert_has(&document_of(&format!("{store}cache.hot = {{ on = 'api', store = 'db' }}\n")), &["`db` hangs"]);
    }
}
