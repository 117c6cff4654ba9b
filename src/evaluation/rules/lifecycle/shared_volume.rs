//! LIF-10: two instances need a volume that only one machine can mount.

use crate::evaluation::rules::prelude::*;

rule!("LIF-10" "two-instances-one-volume" Warn Justified Outage, "two instances need a volume that only one machine can mount", topic Lifecycle, scan IN_FILES);

const IN_FILES: InFiles = InFiles {
    one: "{} can start two instances on one volume",
    many: "{} services can start two instances on one volume",
    in_pods: "strategy: { type: Recreate }",
    ..InFiles::new(110, Proof::Never)
};

fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    if *s.stated().exclusive_volume() != Some(true) {
        return;
    }
    let mut t = out.trace();
    t.take(s.exclusive_volume());
    let Some(most) = out.needed(t.take(s.max_replicas()), rule, &s.at, &t) else { return };
    if most > 1 {
        return out.report(rule, &[&s.at], t, |finding| {
            finding
                .about(format!(
                    "{most} instances share a ReadWriteOnce volume, which one machine can mount; on another machine they never start"
                ))
                .because(s.max_replicas().at)
                .fields(["exclusive_volume"])
                .advise("give each instance a volume, or use storage that several machines can mount")
        });
    }
    if s.stopped_first(1, &mut t) != Some(0) {
        return;
    }
    out.report(rule, &[&s.at], t, |finding| {
        let edits = vec![set(&s.at, "update.surge", 0), set(&s.at, "update.unavailable", 1)];
        finding
            .about(
                "a rollout starts a second instance; it hangs on another machine, and shares the files on the same one",
            )
            .fields(["update.unavailable", "exclusive_volume"])
            .fix(0, "stop the old instance before the new one starts", edits)
    });
}
