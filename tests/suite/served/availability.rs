//! The parts and the outages that count against an objective: each case once flawed and once sound.

use super::worlds::{OPTIONAL, RECS, differ};

const UP: &str = "[slo.up]\nworkload = 'web'\nsli = 'availability'\nobjective = '99.9%'\n";

#[test]
fn a_sender_needs_its_broker() {
    let queue = "[call.send]\nfrom = 'api'\nto = 'jobs'\nattempts = 1\n[service.worker]\n[queue.jobs]\non = 'worker'\n\
                 kind = 'broker_queue'\n[dataset.jobs]\nproduct = 'sqs'\navailability = '{}'\n";
    differ("objective/slo.up", &format!("{queue}{UP}"), ["99.7%", "99.99%"], "jobs");
}

#[test]
fn a_probe_makes_an_optional_part_count() {
    let probes = "{}.depends_on = ['recs']\n";
    let recs = RECS.replace("99.99%", "99.5%");
    for probe in ["readiness", "liveness"] {
        let text = format!("{}{}{OPTIONAL}{UP}", probes.replace("{}", probe), recs.replace("99.5%", "{}"));
        differ("objective/slo.up", &text, ["99.5%", "99.99%"], "recs");
    }
}

#[test]
fn a_rare_call_that_takes_all_threads_costs_more_than_its_share() {
    let text = "[service.pay]\nexternal = true\navailability = '99.6%'\n[call.pay]\nfrom = 'api'\nto = 'pay'\nattempts = 1\n\
                per_request = 0.1\ntimeout = '{}'\n[limit.threads]\nservice = 'api'\nkind = 'threads'\nlimit = 20\nscope = 'instance'\n\
                [failure.f]\nmode = 'dep_slow'\nscope = ['service.pay']\nstance = 'tolerate_degraded'\nrate = '10/y'\nduration.p50 = '3h'\n";
    differ("objective/slo.up", &format!("{text}{UP}"), ["60s", "300ms"], "stated outages");
}

#[test]
fn an_outage_counts_without_a_stance() {
    let text = "[failure.f]\nmode = 'region_loss'\nrate = '{}/y'\nduration.p50 = '8h'\n";
    differ("objective/slo.up", &format!("{text}{UP}"), ["3", "0.1"], "stated outages");
}

const PROMOTED: &str = "schema = 6
region.eu.zone = { a.availability = '99.999%', b.availability = '99.999%' }
topology.node_availability = '99.8%'
workload.web = { entry_service = 'api', rate_peak = '100/s', mix.write = 1.0 }
slo.up = { workload = 'web', sli = 'availability', objective = '99.9%' }
service.api = { replicas = 4, capacity = '1000/s', availability = '99.99%', datasets = ['db'] }
failure.node = { mode = 'node_loss', stance = 'tolerate_degraded', rate = '4/y', detect = '5min' }
dataset.db.product = 'postgresql'
dataset.db.replication = { scheme = 'single_leader_async', n = 2, placement = ['eu/a', 'eu/b'], leader_home = 'eu/a', failover = { mode = 'manual', promotion = '15min' } }
";

#[test]
fn a_manual_failover_costs_its_stated_time_at_each_loss() {
    for (from, to, state, evidence) in [
        // 4 x 20min a year, beside 0.01% of the service and 0.001% of the zone.
        ("postgresql", "postgresql", "kept", "99.973%"),
        ("postgresql", "mysql", "kept", "99.973%"),
        ("detect = '5min'", "detect = '5min', repair = '4h'", "kept", "99.973%"),
        ("'15min'", "'3h'", "broken", "db 99.86%"),
        ("'4/y'", "'40/y'", "broken", "db 99.85%"),
        (", promotion = '15min'", "", "broken", "db 99.8%"),
        (", detect = '5min'", "", "open", "failure.node.detect"),
        ("failure.node", "# failure.node", "open", "failure.node-loss.rate"),
    ] {
        let found = super::promise(&PROMOTED.replace(from, to), "objective/slo.up");
        assert!(found.0 == state && found.1.contains(evidence), "{to}: {found:?}");
    }
}
