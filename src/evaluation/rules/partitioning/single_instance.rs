//! PRT-11: requests depend on the only instance of a service.

use crate::evaluation::rules::losses::Loss;
use crate::evaluation::rules::paths::on_request_paths;
use crate::evaluation::rules::prelude::*;

rule!(
    "PRT-11" "single-instance" Error Justified Outage,
    "a service on the request path has one instance", suppressed_by ["PRT-09"], topic Partitioning, scan IN_FILES, breaks [MachineLoss, ZoneLoss],
    headline "{part} is a single point of failure"
);

const IN_FILES: InFiles = InFiles {
    one: "requests need the only instance of {}",
    many: "{} services on a request path have one instance",
    detail: false,
    of_machines: true,
    applies: Parts::ProgramsOnPath,
    in_pods: "replicas: 2, if the program can run twice",
    ..InFiles::new(50, Proof::Never)
};

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if !w.services().any(|s| *s.stated().replicas() == Some(1)) {
        return;
    }
    for (x, s, share) in on_request_paths(w).into_iter().filter(|(_, s, _)| *s.stated().replicas() == Some(1)) {
        report(rule, &x, &s, share, out);
    }
}

/// The loss that takes the instance away: one that must be tolerated, else that of its machine.
fn loss<'a>(s: &ServiceView<'a>, t: &mut Provenance) -> Option<Loss<'a>> {
    let outage = s.system().failure_of(&[FailureMode::DepDown], &s.at).filter(|f| f.stated().scope().is_some());
    if outage.is_some_and(|f| matches!(f.stated().stance(), Some(Stance::FailStop | Stance::OutOfScope))) {
        return None;
    }
    let machine = Loss::expected(s.system(), FailureMode::NodeLoss, &s.at, t)?;
    if machine.tolerated {
        return Some(machine);
    }
    let mut others = [FailureMode::ProcessCrash, FailureMode::ZoneLoss].into_iter();
    others.find_map(|mode| Loss::expected(s.system(), mode, &s.at, t).filter(|loss| loss.tolerated)).or(Some(machine))
}

fn report(rule: &'static Rule, x: &WorkloadView<'_>, s: &ServiceView<'_>, share: f64, out: &mut Out<'_>) {
    let mut t = out.trace();
    t.take(s.replicas());
    let Some(loss) = loss(s, &mut t) else { return };
    out.report_at(loss.severity(), rule, &[&s.at], t, |finding| {
        let who = if share < 1.0 {
            phrase!("{}% of the requests of {} need", show_short(share * 100.0), x.id)
        } else {
            phrase!("every request of {} needs", x.id)
        };
        let effect = if loss.tolerated { "but its loss must be tolerated" } else { "so one lost machine is an outage" };
        let finding = finding.says(phrase!("{who} the only instance of {}, {effect}", s.id)).fields(["replicas"]);
        let finding = if *s.stated().exclusive_volume() == Some(true) {
            finding.advise("move its data off the volume that only one machine can mount, then run 2 instances")
        } else if s.has_one_active() {
            finding.fix(3, "add a standby in another zone, which takes over", vec![set(&s.at, "replicas", 2)])
        } else {
            finding.fix(3, "run 2 instances, in different zones", vec![set(&s.at, "replicas", 2)])
        };
        loss.accepted(s.system(), finding, phrase!("accept that requests fail while {} is replaced", s.id))
    });
}
