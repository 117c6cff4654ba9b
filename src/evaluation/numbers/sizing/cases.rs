//! The worlds that the parts are sized for, each with its demand.

use crate::collect::Opaque;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{
    Demand, Model, World, behind_lost_caches, burst_demand, demand, load_inputs, lost_together, mean_demand, needs_mix,
};
use crate::model::system::load::exceeds;

/// The limit of Amazon SQS, and about the default of Kafka's `message.max.bytes`.
const LARGEST_MESSAGE: f64 = 1_048_576.0;

/// Requests can wait through a shorter burst, which D59 calculates.
const LONG_BURST_MS: f64 = 60_000.0;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Peak,
    Transparent,
    Degraded,
    /// A stated burst of a workload, which a part may answer by rejecting requests. `is_alone` marks one of several.
    Burst {
        workload: Id,
        is_alone: bool,
    },
    /// Every cache starts empty at some time, whatever the brief tolerates.
    Cold,
}

#[derive(Debug)]
pub(super) struct Case {
    pub kind: Kind,
    pub failure: Option<FieldRef>,
    pub world: World,
    pub demand: Demand,
    /// The parts behind a cache that its failure takes along, each with that cache.
    pub uncached: Vec<(FieldRef, Id)>,
}

impl Case {
    pub fn opening(&self) -> Option<Phrase> {
        match (self.kind, &self.world.down[..]) {
            (Kind::Peak, _) => None,
            (Kind::Burst { workload, is_alone }, _) => {
                let alone = if is_alone { " alone" } else { "" };
                Some(phrase!("in a burst of {workload}{alone} to {} times its peak", show_short(self.world.load)))
            }
            (Kind::Cold, [cache]) => Some(phrase!("while {} is empty", cache.id?)),
            (Kind::Cold, _) => Some(phrase!("while the caches are empty")),
            // "At 2 times the peak" would repeat the words for the load that reaches a limit.
            _ if self.world.is_only_overloaded() => {
                Some(phrase!("in an overload of {} times the peak", show_short(self.world.load)))
            }
            _ => Some(self.world.opening()),
        }
    }

    /// Whether a part may reject the requests that it cannot process.
    pub fn allows_rejection(&self) -> bool {
        matches!(self.kind, Kind::Degraded | Kind::Burst { .. })
    }

    /// The share of the instances of a part that are left; `None` if it answers nothing.
    pub fn left(&self, part: usize) -> Option<f64> {
        let condition = self.demand.state.conditions[part];
        condition.stop.is_none().then_some(condition.left)
    }
}

/// The highest of some need over all cases.
pub(super) struct Worst<'a> {
    pub usual: Option<f64>,
    pub need: f64,
    pub case: &'a Case,
    pub by_failure: Vec<(Option<FieldRef>, f64)>,
}

pub(super) struct Cases<'a> {
    pub w: &'a System<'a>,
    pub model: &'a Model,
    /// The peak comes first.
    pub all: Vec<Case>,
    pub mean: Demand,
    /// For each part, the edges that lead to it.
    pub incoming: Vec<Vec<usize>>,
    /// The queues and caches that a dataset holds, each with that dataset.
    held: Vec<(usize, usize)>,
}

/// Whether a failure says which world it means. The others would size the parts for a default.
pub(crate) fn is_specific(failure: &FailureView<'_>) -> bool {
    match failure.stated().mode() {
        Some(FailureMode::DepDown | FailureMode::DepSlow) => failure.stated().scope().is_some(),
        Some(FailureMode::Overload) => failure.stated().magnitude().is_some(),
        _ => true,
    }
}

impl<'a> Cases<'a> {
    pub fn new(w: &'a System<'a>) -> Self {
        // A default hit ratio would be printed as a need, so such a cache counts as empty.
        let (measured, unmeasured): (Vec<_>, Vec<_>) = w.caches().partition(|c| c.stated().hit_ratio().is_some());
        let base = World { down: unmeasured.iter().map(|c| c.at).collect_vec(), ..World::default() };
        let case = |kind, failure, world: World| {
            let whole = world.and(&base);
            let demand = demand(w, &whole);
            Case { kind, failure, uncached: behind_lost_caches(w, &whole, &demand.state), demand, world }
        };
        let mut all = vec![case(Kind::Peak, None, World::default())];
        for failure in w.failures().filter(|f| f.is_tolerated() && is_specific(f)) {
            let is_degraded = *failure.stated().stance() == Some(Stance::TolerateDegraded);
            let worlds = World::of(&failure, &mut Provenance::new()).into_iter().flat_map(|(worlds, _)| worlds);
            let kind = if is_degraded { Kind::Degraded } else { Kind::Transparent };
            all.extend(worlds.filter(|world| !world.is_one_reading).map(|world| case(kind, Some(failure.at), world)));
        }
        let is_alone = w.workloads().filter(|x| x.stated().burst().is_some()).count() > 1;
        for x in w.workloads() {
            let long = x
                .stated()
                .burst()
                .as_ref()
                .filter(|burst| burst.length.is_some_and(|length| length.get() >= LONG_BURST_MS));
            all.extend(long.and_then(|burst| burst.ratio).map(|load| Case {
                kind: Kind::Burst { workload: *x.id, is_alone },
                failure: None,
                world: World { load, ..World::default() },
                demand: burst_demand(w, &base, x.at, load),
                uncached: Vec::new(),
            }));
        }
        let measured = measured.iter().map(|c| c.at).collect_vec();
        for caches in lost_together(&measured) {
            all.push(case(Kind::Cold, None, World { down: caches.to_vec(), ..World::default() }));
        }
        let (model, network) = (Model::of(w), w.network());
        let mut incoming = vec![Vec::new(); network.parts.len()];
        network.edges.iter().enumerate().for_each(|(number, edge)| incoming[edge.to].push(number));
        let held = (0..incoming.len()).filter_map(|part| Some((part, model.holder(part)?))).collect_vec();
        Self { w, model, all, mean: mean_demand(w), incoming, held }
    }

    pub fn peak(&self) -> &Demand {
        &self.all[0].demand
    }

    /// `None` unless some case has a need above 0. The first of equal cases counts.
    pub fn worst(&self, need: impl Fn(&Case) -> Option<f64>) -> Option<Worst<'_>> {
        let (mut most, mut usual, mut by_failure) = (None::<(f64, &Case)>, None, Vec::<(Option<FieldRef>, f64)>::new());
        for (need, case) in self.all.iter().filter_map(|case| Some((need(case).filter(|need| *need > 0.0)?, case))) {
            usual = usual.or((case.kind == Kind::Peak).then_some(need));
            match by_failure.last_mut() {
                _ if matches!(case.kind, Kind::Cold | Kind::Burst { .. }) => {}
                Some((last, known)) if *last == case.failure => *known = known.max(need),
                _ => by_failure.push((case.failure, need)),
            }
            if most.is_none_or(|(known, _)| exceeds(need, known)) {
                most = Some((need, case));
            }
        }
        most.map(|(need, case)| Worst { usual, need, case, by_failure })
    }

    /// The workloads whose requests arrive at a part.
    pub fn workloads(&self, part: usize) -> impl Iterator<Item = WorkloadView<'a>> {
        let w = self.w;
        Opaque(self.model.sources_of(part).filter(|at| at.kind == "workload").filter_map(move |at| w.workload(&at.id?)))
    }

    /// The yearly growth of the requests or the writes of a part: that of its workloads, by their share of today's.
    pub fn growth(&self, part: usize, of_writes: bool) -> Option<f64> {
        self.workloads(part).find(|x| x.stated().growth().is_some())?;
        let (mut added, mut all) = (0.0, 0.0);
        for x in self.workloads(part) {
            let only_writes = of_writes && x.stated().mix().is_some() && self.is_called(part);
            let share = x.mix_writes().value.filter(|_| only_writes).map_or(1.0, Fraction::get);
            let stated = x.stated().rate_peak().or(*x.stated().rate_avg()).map_or(1.0, Rate::get);
            let per_s =
                stated * share * self.model.share_of(&x.at, self.held_by(part).next().unwrap_or(part)).max(1e-9);
            (added, all) = (added + per_s * x.stated().growth().map_or(0.0, Growth::get), all + per_s);
        }
        Some(added / all).filter(|growth| *growth > 0.0)
    }

    /// The rates behind the load of a part, and a peak that is not stated.
    pub fn inputs(&self, part: usize) -> (Provenance, Option<FieldRef>) {
        let mut t = Provenance::new();
        load_inputs(self.w, part, &mut t);
        (t, self.workloads(part).find(|x| x.stated().rate_peak().is_none()).map(|x| x.at.field("rate_peak")))
    }

    /// A mean rate that the mean load of a part lacks; for a dataset, its mean writes.
    pub fn unstated_mean(&self, part: usize) -> Option<FieldRef> {
        let is_stated =
            |at: &FieldRef| at.id.and_then(|id| self.w.workload(&id)).is_some_and(|x| x.stated().rate_avg().is_some());
        let only_reads = |at: &FieldRef| {
            let x = at
                .id
                .and_then(|id| self.w.workload(&id))
                .filter(|x| x.stated().mix().is_some() && self.is_called(part));
            self.model.at(part).kind == "dataset"
                && x.is_some_and(|x| x.mix_writes().value.is_some_and(|writes| writes.get() == 0.0))
        };
        let lacking =
            self.model.sources_of(part).find(|at| at.kind != "workload" || !is_stated(at) && !only_reads(at))?;
        Some(lacking.field(if lacking.kind == "workload" { "rate_avg" } else { "rate_in" }))
    }

    /// A mix without which the reads and the writes of a dataset are not known. A broker gets only messages.
    pub fn unstated_mix(&self, part: usize) -> Option<FieldRef> {
        let unstated = self.workloads(part).find(|x| x.stated().mix().is_none() && self.is_called(part))?;
        needs_mix(self.w, &self.model.at(part)).then(|| unstated.at.field("mix"))
    }

    /// The remark for a load that includes the hits of the cache before an edge.
    pub fn uncounted_cache(&self, edge: usize) -> Option<Phrase> {
        self.model.caches_of_edge(edge).first()?;
        let field = self.w.call_at(self.w.network().edges[edge].call?)?.uncounted_cache()?;
        Some(phrase!("the cache {} counts as empty until its `{}` is stated", field.id?, field.field))
    }

    pub fn is_called(&self, part: usize) -> bool {
        !self.incoming[part].is_empty()
    }

    pub fn held_by(&self, dataset: usize) -> impl Iterator<Item = usize> {
        self.held.iter().filter(move |(_, holder)| *holder == dataset).map(|(part, _)| *part)
    }

    /// The queues of a service that gets nothing but their messages; otherwise none.
    pub fn inboxes(&self, part: usize) -> Vec<usize> {
        let network = self.w.network();
        let callers: Vec<usize> = self.incoming[part].iter().map(|edge| network.edges[*edge].from).collect_vec();
        if callers.iter().all(|from| network.parts[*from].kind == "queue") { callers } else { Vec::new() }
    }

    /// The load that a part gets at today's peak. It is below the `sized` one where a consumer in front of it cannot
    /// keep up with the mean yet.
    pub fn sent_today(&self, part: usize, sized: f64) -> f64 {
        let mut callers = self.incoming[part].iter().map(|edge| self.w.network().edges[*edge].from);
        let is_behind = callers.any(|from| {
            self.is_sized_up(from) || self.inboxes(from).into_iter().any(|queue| self.holds_back(&self.all[0], queue))
        });
        if !is_behind {
            return sized;
        }
        let load = self.w.nodes().find(|node| node.at == self.model.at(part)).and_then(|node| node.admitted());
        load.map_or(sized, |load| load.peak.min(sized))
    }

    /// Whether a consumer is sized for more messages than it can take today.
    pub fn is_sized_up(&self, part: usize) -> bool {
        let consumer = self.w.service_at(part).filter(|s| s.at == self.model.at(part));
        let Some(today) = consumer.and_then(|s| s.admitted()) else { return false };
        !self.inboxes(part).is_empty() && exceeds(self.peak().parts[part].admitted, today.peak)
    }

    /// Whether a queue gets more messages in a case than its consumers take.
    pub fn holds_back(&self, case: &Case, queue: usize) -> bool {
        self.w
            .network()
            .leaving(queue)
            .any(|edge| exceeds(case.demand.parts[queue].admitted, case.demand.edges[edge].0))
    }

    /// The queue of a service that gets nothing but its messages.
    pub fn only_inbox(&self, part: usize) -> Option<QueueView<'a>> {
        let [queue] = self.inboxes(part)[..] else { return None };
        self.w.queue(&self.model.at(queue).id?)
    }

    /// The strictest objective on the age of the messages that reach a part, with its threshold in ms.
    pub fn freshness(&self, part: usize) -> Option<(SloView<'a>, f64)> {
        let applies = |slo: &SloView<'_>| {
            matches!(slo.stated().sli(), Some(Sli::Freshness | Sli::QueueAge))
                && slo.stated().workload().as_ref().is_some_and(|own| self.workloads(part).any(|x| *x.id == own.id))
        };
        let timed = self.w.slos().filter(applies).filter_map(|slo| Some(((*slo.stated().threshold())?.get(), slo)));
        timed.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(ms, slo)| (slo, ms))
    }

    /// The stated size of an item of a dataset, else that of the requests which write it, if they agree.
    pub fn item_bytes(&self, part: usize, d: &DatasetView<'_>, t: &mut Provenance) -> Option<f64> {
        let sizes = self.workloads(part).map(|x| x.req_bytes_p50()).filter(Known::stated).collect_vec();
        let agreed = sizes.first().filter(|first| sizes.iter().all(|size| size.value == first.value)).cloned();
        // Brokers reject larger messages by default, so those carry a reference.
        let agreed =
            agreed.filter(|size| !d.is_broker() || size.value.is_some_and(|size| size.get() <= LARGEST_MESSAGE));
        t.num(Some(d.item_bytes_p50()).filter(Known::stated).or(agreed)?).filter(|bytes| *bytes > 0.0)
    }
}
