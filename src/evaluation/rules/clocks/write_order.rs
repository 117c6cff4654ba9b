//! CLK-01: the order of writes depends on inaccurate clocks.

use super::ordering_clock;
use crate::evaluation::numbers::served::Model;
use crate::evaluation::rules::prelude::*;

rule!(
    "CLK-01" "time-decides-between-writes" Error Justified Data,
    "the order of writes depends on inaccurate clocks", reads ["D35"], topic Clocks, breaks [NoLoss, Consistency],
    headline "an older write to {part} can win",
    asks "Can two clients write one item of {part} at about the same time? Then their clocks decide which write is lost"
);

/// Highest acceptable `2 x clock skew x writes per second of the hottest key`.
const CONFLICTS_ALLOWED: f64 = 0.01;

/// Writes per second of the hottest key, if rates and keys are known.
fn hottest_writes(rule: &Rule, d: &DatasetView<'_>, out: &Out<'_>, t: &mut Provenance) -> Option<f64> {
    let mut most: Option<(f64, Provenance)> = None;
    for x in d.workloads() {
        let Some(share) = out.figure(rule, "D35", "top1", &x.at) else { continue };
        let Amount::Share(p1) = share.amount else { continue };
        let mut mine = Provenance::new();
        let (Some(rate), Some(writes)) = (mine.num(x.rate_peak()), mine.num(x.mix_writes())) else { continue };
        mine.extend(&share.trace);
        let w = d.system();
        let reaching = w.network().part(&d.at).and_then(|part| Model::of(w).writes_of(&x.at, part));
        let rate = rate * reaching.unwrap_or(writes) * p1;
        if most.as_ref().is_none_or(|(r, _)| rate > *r) {
            most = Some((rate, mine));
        }
    }
    let (rate, mine) = most?;
    t.extend(&mine);
    Some(rate)
}

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let led = d.replication().scheme().value.is_some_and(Scheme::has_leader);
    // The clock of a single writer orders its own writes.
    if !led && *d.stated().concurrent_writers() == Some(ConcurrentWriters::OnePerKey) {
        return by_coordinators(rule, d, out);
    }
    let mut t = out.trace();
    let Some(source) = ordering_clock(d, &mut t) else { return };
    let skew = d.system().clock().skew_bound();
    let unknown = skew.absent();
    let Some(eps) = t.num(skew) else { return };
    // A leader orders concurrent writes without a clock, and a single writer per key has none.
    let contended = !led && d.concurrent_writers().value != Some(ConcurrentWriters::OnePerKey);
    let rate = if contended { hottest_writes(rule, d, out, &mut t) } else { None };
    let busy = rate.filter(|rate| 2.0 * eps / 1000.0 * rate > CONFLICTS_ALLOWED);
    if busy.is_none() && !unknown {
        return;
    }
    out.report(rule, &[&d.at], t, |mut finding| {
        if unknown {
            finding = finding.because(FieldRef::single("clock", "skew_bound"));
        }
        finding = finding.fields(["replication.version_source"]);
        if let Some(rate) = busy {
            finding = finding
                .condition(format!("clocks can differ by more than {}", show_ms(CONFLICTS_ALLOWED * 500.0 / rate)))
                .about(format!(
                    "clocks can differ by {}{}, and the hottest key gets {} writes/s, so an older write can win",
                    show_ms(eps),
                    if unknown { " (default)" } else { "" },
                    show_short(rate)
                ));
        } else {
            let stated = vec![Edit::set("clock.skew_bound", "500ms"), Edit::set("clock.self_stop", "80%")];
            finding = finding
                .condition("two writes to one key can be closer in time than the clock skew")
                .about(format!("the {} orders writes, but the maximum clock skew is not stated", source.in_prose()))
                .fix(1, "limit the clock skew to 500ms, and shut a node down at 80% of it", stated);
        }
        if contended {
            finding = finding.set(
                2,
                "use logical versions, and compare-and-set for data that must not be lost",
                "replication.version_source",
                "logical",
            );
        }
        finding
    });
}

/// Without a leader, successive writes of one client can be stamped by different servers.
fn by_coordinators(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let (r, mut t) = (d.replication(), out.trace());
    let is_leaderless = r.scheme().value == Some(Scheme::LeaderlessQuorum);
    if !is_leaderless
        || *r.stated().version_source() != Some(VersionSource::ServerClock)
        || t.take(r.sticky_sessions()) == Some(true)
    {
        return;
    }
    t.take(r.version_source());
    let Some(skew) = t.num(d.system().clock().skew_bound()).filter(|ms| *ms > 0.0) else { return };
    out.report(rule, &[&d.at], t, |finding| {
        finding
            .about(format!(
                "the clocks of two coordinators can differ by {}, so the earlier write of one client can win",
                show_ms(skew)
            ))
            .fields(["replication.version_source"])
            .condition("two writes to one key can be closer in time than the clock skew")
            .set(1, "let the client stamp its writes", "replication.version_source", "client_clock")
    });
}
