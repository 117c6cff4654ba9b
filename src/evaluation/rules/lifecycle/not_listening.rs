//! LIF-12: requests go to instances that do not listen.

use crate::evaluation::rules::prelude::*;

rule!("LIF-12" "instances-not-listening" Error Justified Outage, "requests go to instances that do not listen", topic Lifecycle, scan IN_FILES);

const IN_FILES: InFiles = InFiles {
    one: "the Service of {} also selects pods that declare no port",
    many: "{} Services also select pods that declare no port",
    in_pods: "add a label to the selector that only the listening pods have",
    ..InFiles::new(45, Proof::Never)
};

fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let Some(silent @ 1..) = *s.stated().not_listening() else { return };
    let mut t = out.trace();
    t.take(s.not_listening());
    let all = s.stated().replicas().filter(|all| *all >= silent);
    out.report(rule, &[&s.at], t, |finding| {
        let share = all.map_or_else(|| "some".to_owned(), |all| format!("{silent} of {all}"));
        finding
            .about(format!("{share} connections go to an instance that does not listen, and are refused"))
            .fields(["not_listening"])
            .set(1, "send requests only to the instances that listen", "not_listening", 0)
    });
}
