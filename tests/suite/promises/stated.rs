//! Stated values that decide a finding, each in several forms.

use super::Verdict;
use crate::cli_support::Sandbox;

fn reports(brief: &str, rule: &str) -> bool {
    Verdict::of(brief).0["findings"].as_array().unwrap().iter().any(|finding| finding["rule"] == rule)
}

#[test]
fn one_writer_meets_the_clocks_of_several_coordinators() {
    for (product, clock, is_sticky, fires) in [
        ("scylladb", "server", false, true),
        ("cassandra", "server", false, true),
        ("cassandra", "server", true, false),
        ("cassandra", "client", false, false),
    ] {
        let brief = format!(
            "clock.skew_bound = '1s'\n[dataset.d]\nproduct = '{product}'\nconcurrent_writers = 'one_per_key'\nreplication = {{ version_source = '{clock}_clock', sticky_sessions = {is_sticky} }}"
        );
        assert_eq!(reports(&brief, "CLK-01"), fires, "{brief}");
    }
}

#[test]
fn a_single_key_gets_its_stated_share() {
    for (share, fires) in [(", hot_share = 0.1", false), (", hot_share = '60%'", true), ("", true)] {
        let brief = format!(
            "[workload.w]\ndatasets = ['d']\nrate_peak = '3000/s'\nmix.write = 1\nskew = {{ kind = 'single_key'{share} }}\n[dataset.d.partitioning]\nshards = 20\nshard_cap.rps_w = '1000/s'"
        );
        assert_eq!(reports(&brief, "PRT-03"), fires, "{brief}");
    }
}

#[test]
fn a_new_broker_moves_no_keys() {
    for (product, fires) in [("kafka", false), ("msk", false), ("redpanda", false), ("mysql", true)] {
        let brief = format!(
            "workload.w = {{ datasets = ['d'], growth = '80%/y' }}\n[dataset.d]\nproduct = '{product}'\npartitioning = {{ scheme = 'hash_mod', shards = 8, nodes = 4 }}"
        );
        assert_eq!(reports(&brief, "PRT-04"), fires, "{brief}");
    }
}

#[test]
fn a_p99_at_the_threshold_decides_a_fan_out() {
    for (calls, slow) in [(10, "9.56%"), (40, "33.1%"), (100, "63.4%")] {
        let brief = format!(
            "workload.w = {{ entry_service = 'a', fan_out = {calls} }}\nslo.s = {{ workload = 'w', sli = 'latency', objective = '99%', threshold = '80ms' }}\nservice = {{ a = {{}}, b.latency.p99 = '80ms' }}\ncall.c = {{ from = 'a', to = 'b' }}"
        );
        assert!(Verdict::of(&brief).finding("SLO-05")["text"].as_str().unwrap().contains(slow), "{brief}");
    }
}

#[test]
fn a_new_timeout_covers_the_p99_of_the_round_trip() {
    for (p99, timeout) in [(190, "1800ms"), (290, "2600ms"), (490, "4400ms")] {
        let brief = format!(
            "region = {{ x.zones = ['a'], y.zones = ['a'] }}\ntopology.rtt = [{{ between = ['x/*', 'y/*'], p50 = '120ms', p99 = '{p99}ms' }}]\nservice.a.placement = ['x/a']\nservice.b = {{ placement = ['y/a'], latency.p99 = '5ms' }}\ncall.c = {{ from = 'a', to = 'b', timeout = '90ms' }}"
        );
        let verdict = Verdict::of(&brief);
        assert!(
            verdict.fixes().iter().any(|fix| fix.starts_with(&format!("raise the timeout to {timeout}"))),
            "{:?}",
            verdict.fixes()
        );
    }
}

#[test]
fn a_long_name_leads_to_its_abbreviation() {
    for (long, short) in [("read_modify_write", "rmw"), ("Read-Modify-Write", "rmw"), ("check and set", "cas")] {
        let ran =
            Sandbox::new().run_with(&["check", "-"], &format!("schema = 5\ndataset.d.operation.o.kind = '{long}'\n"));
        assert!(ran.err.contains(&format!("did you mean `{short}`")), "{}", ran.err);
    }
}
