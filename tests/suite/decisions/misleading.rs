//! Statements that would mislead a reviewer, each in several systems.

use super::{FILE, RECEIPTS, folder};
use crate::cli_support::Sandbox;
use crate::examples::{assert_has, assert_lacks};
use crate::page::{document_of, unabridged};

/// `api` sends 400/s to `back`.
const FRONT: &str = "schema = 7
region.eu.zones = ['a', 'b', 'c']
workload.web = { entry_service = 'api', rate_peak = '400/s' }
service.api = { replicas = 6, placement = ['eu/*'], instance_capacity = '200/s' }
call.look = { from = 'api', to = 'back', timeout = '300ms', attempts = 1 }
";
const BACK: &str = "service.back = { replicas = 4, instance_capacity = '1000/s' }\n";

#[track_caller]
fn line_with<'a>(document: &'a str, start: &str) -> &'a str {
    document.lines().find(|line| line.starts_with(start)).unwrap_or_else(|| panic!("no {start} in {document}"))
}

#[test]
fn a_failure_is_not_called_tolerated_while_requests_fail_without_it() {
    let by_quota =
        "service.back.external = true\nlimit.q = { service = 'back', kind = 'quota', limit = 'RATE', scope = 'fleet' }";
    for (mode, back) in [
        ("zone_loss", "service.back = { external = true, capacity = 'RATE' }"),
        ("node_loss", "dataset.back = { product = 'dynamodb', capacity = 'RATE' }"),
        ("zone_loss", by_quota),
    ] {
        let brief = format!("{FRONT}failure.loss = {{ mode = '{mode}', stance = 'tolerate_degraded' }}\n{back}");
        let short = document_of(&brief.replace("RATE", "300/s"));
        assert_has(line_with(&short, "| Survives"), &["Not checked: even without a failure", "`back`"]);
        let enough = document_of(&brief.replace("RATE", "900/s"));
        assert_has(line_with(&enough, "| Survives"), &["| Kept: "]);
    }
}

#[test]
fn no_search_of_steps_is_reported_without_a_flow() {
    for invariant in ["text = 'No payer is charged twice'", "always = 'select 1'", "always = '1 = 1'"] {
        assert_lacks(&document_of(&format!("{RECEIPTS}[invariant.once]\n{invariant}\n")), &["A search tried"]);
    }
}

#[test]
fn the_part_of_a_broken_check_is_not_said_to_hold() {
    for (test, broken, other) in [
        ("web.rate x 2 s <= api.instances x 10", "`api`", "`back`"),
        ("web.rate x 3 s <= back.instances x 10", "`back`", "`api`"),
        ("back.instances x 100 <= 300", "`back`", "`api`"),
    ] {
        let document = document_of(&format!("{FRONT}{BACK}check.own = {{ text = 'Own', test = '{test}' }}"));
        let holds = line_with(&document, "**What holds.**");
        assert_has(holds, &[other]);
        assert_lacks(holds, &[broken]);
    }
}

#[test]
fn a_value_that_a_phase_sets_is_no_work_in_the_change_list() {
    for (name, before, after) in [("share", "10%", "50%"), ("pool", "10", "20"), ("quota", "5/s", "9/s")] {
        let document = document_of(&format!(
            "{FRONT}{BACK}values.{name} = '{before}'
            phase.grow.set = {{ 'values.{name}' = '{after}', 'service.api.replicas' = 9 }}"
        ));
        let (phases, changes) = document.split_once("## 5 Change list").unwrap();
        assert_has(phases, &[&format!("`{name}`: from {before} to {after}")]);
        assert_has(changes, &["replicas from 6 to 9"]);
        assert_lacks(changes, &[&format!("`{name}`")]);
    }
}

#[test]
fn a_hosted_store_has_a_row_beside_ranked_risks_only_if_something_is_stated_about_it() {
    for product in ["sqs", "s3", "dynamodb"] {
        let store = format!("[dataset.jobs]\nproduct = '{product}'\n");
        let ranked = format!("{RECEIPTS}{store}");
        assert_lacks(&document_of(&ranked), &["| `jobs` |", "Replication and quorums"]);
        assert_has(&unabridged(&ranked), &["| `jobs` |"]);
        assert_has(&document_of(&format!("{ranked}retention = '4d'\n")), &["| `jobs` |", "keeps 4"]);
        assert_has(&document_of(&format!("{FRONT}{BACK}{store}")), &["| `jobs` |"]);
    }
}

#[test]
fn only_the_tests_that_the_document_prints_are_listed_for_dismissal() {
    for (mode, test) in [("zone_loss", "one zone out"), ("region_loss", "one region out")] {
        let plain = format!("{FRONT}{BACK}failure.loss = {{ mode = '{mode}', stance = 'tolerate_degraded' }}\n");
        let ranked = format!("{plain}risk.own.headline = 'Nobody is on call.'\n");
        for (brief, is_printed) in [(plain, true), (ranked, false)] {
            assert_eq!(document_of(&brief).contains(test), is_printed, "{brief}");
            assert_eq!(folder(&brief).run(&["dismiss", FILE]).ok().contains(test), is_printed, "{brief}");
        }
    }
}

#[test]
fn explain_knows_the_fields_of_a_table_and_of_a_list() {
    for (name, said) in [
        ("change", "`for`: Risks that it addresses"),
        ("goal", "`promises`"),
        ("option.verdict", "option[0].verdict"),
        ("dismissal.because", "dismissal[0].because"),
        ("waiver.approver", "waiver[0].approver"),
    ] {
        assert_has(&Sandbox::new().run(&["explain", name]).ok(), &[said]);
    }
}

#[test]
fn the_pools_of_two_calls_to_one_part_have_different_names() {
    for back in [
        "service.back = { external = true, latency.p50 = '100ms' }",
        "service.back = { replicas = 4, service_time.mean = '100ms' }",
        "dataset.back = { product = 'postgresql', service_time.mean = '100ms' }",
    ] {
        let pooled = FRONT.replace("attempts = 1", "attempts = 1, max_concurrency = 10");
        let second = "call.save = { from = 'api', to = 'back', timeout = '300ms', max_concurrency = 12 }";
        assert_has(&document_of(&format!("{pooled}{back}")), &["| `api`, each pool for `back` |"]);
        assert_has(
            &document_of(&format!("{pooled}{back}\n{second}")),
            &["| `api`, each pool for `back`, call `look` |", "| `api`, each pool for `back`, call `save` |"],
        );
    }
}
