//! The ways in which the instances of a service leave and return: probes, crashes, cold starts and autoscaling.

use dsbench_simulation::model::{ConsumerScaling, Instances, NEVER, Probe, SECOND, Scaling, Time, UNLIMITED, time};

use super::calls::span;
use super::stations::small;
use super::{Assumed, Design, Unstated, UnstatedKind};
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::refs::{Ref, ToParticipant};
use crate::model::brief::{LimitScope, Span};
use crate::model::system::facts::{QueueView, ServiceView};
use crate::model::system::{Known, System};

/// The timeout of a probe in Kubernetes.
const USUAL_TIMEOUT: Time = SECOND;

/// Everything but the dependencies of its probes; None for instances that stay as they are.
pub(super) fn instances_of(s: &ServiceView<'_>) -> Option<Instances> {
    let stated = s.stated();
    let probe = |after: Known<Span>, delay, timeout: Known<Span>| Probe {
        after: span(&after),
        delay,
        timeout: timeout.value.map_or(NEVER, |span| time(span.get())),
        needs: Vec::new(),
    };
    let liveness = stated.liveness().as_ref().filter(|p| p.after.is_some() || p.timeout.is_some());
    let acts = |p: &&crate::model::brief::Readiness| p.after.is_some() || p.timeout.is_some() || p.depends_on.is_some();
    let readiness = stated.readiness().as_ref().filter(|p| p.enabled != Some(false)).filter(acts);
    let scaling = stated.scaling().as_ref().and_then(|_| {
        let (target, most) = (s.scaling_target().value?.get(), small((*stated.max_replicas())?));
        Some(Scaling { target, delay: span(&s.scaling_delay()), most })
    });
    let all = Instances {
        startup: span(&s.startup()),
        warmup: stated.warmup().map_or(0, |span| time(span.get())),
        crashes_at: stated.crashes_at().map_or(UNLIMITED, small),
        liveness: liveness.map(|_| probe(s.liveness_after(), span(&s.liveness_delay()), s.liveness_timeout())),
        readiness: readiness.map(|_| probe(s.readiness_after(), 0, s.readiness_timeout())),
        scaling,
    };
    let can_leave = all.crashes_at != UNLIMITED || all.liveness.is_some() || all.readiness.is_some();
    (can_leave || all.warmup > 0 || all.scaling.is_some()).then_some(all)
}

/// The autoscaling of the consumers of a queue, up to the rate that the queue allows. `None` under a limit that all of them
/// share, which the model would let grow with them.
pub(super) fn consumer_scaling(q: &QueueView<'_>, s: &ServiceView<'_>) -> Option<ConsumerScaling> {
    let (w, capacity) = (s.system(), (*s.stated().capacity())?.get());
    let (most, delay_ms) = s.scale_out(&mut w.trace())?;
    let factor =
        q.throughput().into_iter().chain(q.thread_rate()).map(|found| found.per_s / capacity).fold(most, f64::min);
    let is_shared = w.limits_of(s.id).any(|l| l.scope().value == Some(LimitScope::Fleet));
    (factor > 1.0 && !is_shared).then(|| ConsumerScaling { delay: time(delay_ms), factor })
}

impl Design {
    /// The stations behind the names of services, queues and datasets. A dataset is down with the services that hold it.
    fn needed(&self, w: &System<'_>, own: usize, names: Option<&Vec<Ref<ToParticipant>>>) -> Vec<usize> {
        let stations = |name: &Ref<ToParticipant>| {
            let holds = |s: &ServiceView<'_>| s.stated().datasets().elements().any(|d| d.id == name.id);
            let holders = w.services().filter(|s| w.service(name).is_none() && holds(s)).map(|s| *s.id);
            holders.chain([name.id]).flat_map(|id| self.stations_named(&id)).collect_vec()
        };
        names.into_iter().flatten().flat_map(stations).filter(|station| *station != own).collect_vec()
    }

    /// Completes the probes, and notes those that do not say whether they wait behind requests.
    pub(super) fn add_probes(&mut self, w: &System<'_>, assumed: Assumed) {
        for (station, s) in w.services().enumerate() {
            let Some(mut all) = self.model.stations[station].instances.take() else { continue };
            let (liveness, readiness) = (s.stated().liveness(), s.stated().readiness());
            for (probe, needs, timeout) in [
                (&mut all.liveness, liveness.as_ref().and_then(|p| p.depends_on.as_ref()), s.liveness_timeout()),
                (&mut all.readiness, readiness.as_ref().and_then(|p| p.depends_on.as_ref()), s.readiness_timeout()),
            ] {
                let Some(probe) = probe else { continue };
                probe.needs = self.needed(w, station, needs);
                if timeout.value.is_none() && self.flow.worst[station] > 0.0 {
                    let kind = UnstatedKind::ProbeTimeout;
                    probe.timeout = if assumed.of(kind) > 0.0 { USUAL_TIMEOUT } else { NEVER };
                    self.unstated.push(Unstated { at: timeout.at, kind, station, value: None });
                }
            }
            self.model.stations[station].instances = Some(all);
        }
    }
}
