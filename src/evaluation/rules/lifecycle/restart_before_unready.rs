//! LIF-05: the liveness probe acts no later than the readiness probe.

use super::{expected, seconds};
use crate::evaluation::rules::prelude::*;

rule!("LIF-05" "restart-before-unready" Error Justified Outage, "a slow instance is restarted while it still receives requests", topic Lifecycle, scan IN_FILES);

const IN_FILES: InFiles = InFiles {
    one: "liveness restarts {} before readiness can relieve it",
    many: "liveness restarts {} services before readiness can relieve them",
    applies: Parts::ProgramsOnPath,
    in_pods: "a higher failureThreshold in the livenessProbe",
    ..InFiles::new(140, Proof::Never)
};

/// Failures during which a healthy instance misses its probes.
const STALLS: [FailureMode; 2] = [FailureMode::Overload, FailureMode::ProcessPause];

fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let (Some(liveness), Some(readiness)) = (s.stated().liveness(), s.stated().readiness()) else { return };
    if readiness.enabled == Some(false) {
        return;
    }
    let mut t = out.trace();
    let both = t.num(s.liveness_after()).zip(t.num(s.readiness_after()));
    let Some((restart, unready)) = out.needed(both, rule, &s.at, &t) else { return };
    // Different checks need not fail together, so equal times prove nothing.
    if restart > unready || restart == unready && liveness.separate == Some(true) {
        return;
    }
    let lasts = |f: &FailureView<'_>| {
        let longest = f.stated().duration().as_ref().and_then(|d| d.p99.or(d.p50));
        // A failure with only its detection time describes the probe, and does not say that a stall is expected.
        let only_detected = f.stated().detect().is_some() && f.stated().stance().is_none();
        longest.map_or(!only_detected, |duration| duration.get() >= restart)
    };
    let stall = expected(s.system(), &STALLS, s.at).find(lasts);
    if let Some(failure) = &stall {
        t.take(failure.mode());
    }
    out.report_at(if stall.is_some() { Severity::Error } else { Severity::Warn }, rule, &[&s.at], t, |finding| {
        let stops = if restart == unready {
            "just as readiness stops its requests".to_owned()
        } else {
            format!("but readiness stops its requests only after {}", seconds(unready))
        };
        let text =
            format!("liveness restarts a slow instance after {}, {stops}; the restart drops them", seconds(restart));
        let later = round_span((3.0 * unready).max(1000.0), true);
        finding.about(text).fields(["liveness.after", "readiness.after"]).set(
            0,
            format!("restart only after {later}, so that an instance can recover without load"),
            "liveness.after",
            later,
        )
    });
}
