//! Goals that an author states only in part.

use super::document;
use crate::examples::assert_has;
use crate::page::exported;

#[test]
fn a_time_limit_without_its_percentile_stays_a_goal() {
    for (sli, words) in [("latency", "latency"), ("queue_age", "queue age"), ("freshness", "freshness")] {
        let text = document(&[], &format!("[slo.soon]\nworkload = 'scans'\nsli = '{sli}'\nthreshold = '5s'"));
        assert_has(&text, &[&format!("The {words} of scans is within 5 s"), "the objective of soon"]);
    }
}

#[test]
fn an_rpo_without_any_replication_names_the_default_that_breaks_it() {
    for product in ["postgresql", "mysql"] {
        let text = exported(&format!("schema = 6\ndataset.db = {{ product = '{product}', rpo = '0s' }}")).0;
        assert_has(&text, &["no replication is stated, and by default"]);
    }
}
