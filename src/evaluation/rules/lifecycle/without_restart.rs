//! LIF-13: nothing restarts an instance that stops.

use crate::evaluation::rules::prelude::*;

rule!("LIF-13" "no-restart" Warn Justified Outage, "nothing restarts an instance that stops", topic Lifecycle, scan IN_FILES);

const IN_FILES: InFiles = InFiles {
    one: "nothing restarts {} after a crash or a reboot",
    many: "nothing restarts {} services after a crash or a reboot",
    detail: false,
    elsewhere: "restart: unless-stopped",
    ..InFiles::new(55, Proof::Never)
};

fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    if *s.stated().restart() != Some(false) {
        return;
    }
    let mut t = out.trace();
    t.take(s.restart());
    out.report(rule, &[&s.at], t, |finding| {
        finding
            .about("after a crash or a reboot, an instance stays down until a person starts it")
            .fields(["restart"])
            .set(0, "restart instances automatically", "restart", true)
    });
}
