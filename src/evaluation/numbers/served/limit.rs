//! The limits that keep requests from being served, with their arithmetic and their inputs.

use super::causes::Lacking;
use super::gate::{Gate, GateKind, Passage, Unit};
use super::model::Model;
use super::reply::Stall;
use super::state::{Stop, instance_inputs, is_own};
use super::stores::{Ceiling, LimitedUnit};
use super::world::{Slowdown, World};
use crate::evaluation::numbers::prelude::*;
use crate::text::number::{amount, per_s, percent, significant, whole_percent};

#[derive(Debug, Clone, Copy)]
pub(crate) enum Cause {
    Stopped(Stop),
    /// `is_bounded` says that the excess is rejected, and does not queue until all requests time out.
    Capacity {
        per_s: f64,
        utilisation: f64,
        is_bounded: bool,
        /// Whether the rate exceeds that of first attempts, which the table of capacity shows.
        has_retries: bool,
    },
    /// `stall` is what holds most of its slots. `is_moot` says that the rejected requests would fail anyway.
    Gate {
        gate: Gate,
        passage: Passage,
        per_s: f64,
        ms: f64,
        stall: Option<Stall>,
        is_moot: bool,
    },
    Ceiling {
        ceiling: Ceiling,
        per_s: f64,
    },
    /// Good responses come after a timeout or a deadline, because they wait for one call.
    TooLate {
        stall: Stall,
        ms: f64,
        timeout: f64,
    },
    /// Responses with this mean time exceed a timeout or a deadline.
    Timeouts {
        ms: f64,
        timeout: f64,
    },
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Limit {
    /// The part that has it, or the caller of the edge that does.
    pub part: usize,
    pub edge: Option<usize>,
    pub cause: Cause,
    /// The share of the requests there that it fails.
    pub lost: f64,
    /// The calls of its edge for one request.
    pub calls: f64,
    /// Whether the mean load fits, and only its random variation fails requests.
    pub is_chance: bool,
    /// Whether requests of users fail with them.
    pub is_needed: bool,
    /// The part, with its utilisation, whose queue makes the requests wait although they can do without it.
    pub behind: Option<(usize, f64)>,
}

/// A part that does not serve its requests in a world.
#[derive(Debug, Clone)]
pub(crate) struct Harm {
    pub at: FieldRef,
    /// The world and its effect: "without eu, no replica of orders is left".
    pub text: Phrase,
    /// The field to change.
    pub field: FieldRef,
    pub lacks: Lacking,
    /// The use of a gate that is too small, as a multiple of its size.
    pub overuse: Option<f64>,
    /// Whether stated rates and counts alone show that requests fail for as long as the world lasts.
    pub is_outage: bool,
    /// Whether a lost part fails every request in the same world, so that users do not see it.
    pub is_hidden: bool,
    pub trace: Provenance,
}

/// Timeouts of a few minutes are set in seconds.
fn show_wait(ms: f64) -> String {
    if (60_000.0..300_000.0).contains(&ms) { format!("{}s", (ms / 1000.0).round()) } else { show_ms(ms) }
}

fn call_of<'a>(w: &'a System<'a>, edge: usize) -> Option<CallView<'a>> {
    w.call_at(w.network().edges.get(edge)?.call?)
}

/// The part that an edge leads to.
fn callee_of(w: &System<'_>, edge: usize) -> Option<FieldRef> {
    Some(w.network().parts[w.network().edges.get(edge)?.to])
}

impl Limit {
    /// Whether it is one of load, which more capacity ends.
    pub fn is_of_load(&self) -> bool {
        matches!(self.cause, Cause::Capacity { .. } | Cause::Gate { .. } | Cause::Ceiling { .. })
    }

    pub fn is_overload(&self) -> bool {
        matches!(self.cause, Cause::Capacity { .. })
    }

    /// Whether its part can just process its load, so that chance decides how long its queue gets.
    pub(super) fn is_saturation(&self) -> bool {
        self.is_overload() && self.lost <= 0.0
    }

    /// Whether a rate alone exceeds it, however long the requests take.
    pub(super) fn is_of_rate(&self) -> bool {
        self.is_of_load() && !matches!(self.cause, Cause::Gate { gate, .. } if gate.counts_time())
    }

    /// Whether it rejects requests quickly and deliberately, so that the others are served.
    pub fn is_controlled(&self) -> bool {
        match self.cause {
            Cause::Capacity { is_bounded, .. } => is_bounded && self.lost < 1.0,
            Cause::Gate { gate, stall, is_moot, .. } => {
                is_moot || gate.unit != Unit::Fatal && stall.is_none_or(|stall| stall.edge == usize::MAX)
            }
            Cause::Stopped(_) | Cause::Ceiling { .. } => false,
            Cause::TooLate { .. } | Cause::Timeouts { .. } => true,
        }
    }

    /// Whether it is a pool for which requests wait that would otherwise succeed.
    pub(super) fn is_full_pool(&self) -> bool {
        matches!(self.cause, Cause::Gate { gate, is_moot: false, .. } if gate.unit == Unit::Pool && !self.is_chance)
    }

    pub(super) fn is_shared_pool(&self) -> bool {
        matches!(self.cause, Cause::Gate { gate, .. } if gate.kind == GateKind::SharedPool)
    }

    /// Whether it is full of requests that never end.
    pub(super) fn waits_for_ever(&self) -> bool {
        matches!(self.cause, Cause::Gate { passage, .. } if passage.need.is_infinite())
    }

    /// The time after which calls that wait have taken all threads of its part, ms.
    pub fn exhausted_after(&self) -> Option<f64> {
        match self.cause {
            Cause::Gate { passage, per_s, stall: Some(stall), .. } if !self.is_chance && stall.edge != usize::MAX => {
                Some(significant(1000.0 * passage.supply / (per_s * stall.share)))
            }
            _ => None,
        }
    }

    /// Whether the brief says that a request which finds it full fails at once.
    pub fn rejects(&self) -> bool {
        let Cause::Gate { gate, .. } = self.cause else { return false };
        matches!(gate.kind, GateKind::Limiter | GateKind::Resource { rejects: true })
    }

    /// Whether it is full only by chance, and the requests that find it so may wait.
    pub(super) fn may_only_delay(&self) -> bool {
        self.is_chance && matches!(self.cause, Cause::Gate { gate, .. } if gate.may_queue())
    }

    /// Whether it is a resource that all requests of its part share.
    pub fn is_shared_resource(&self) -> bool {
        let Cause::Gate { gate, .. } = self.cause else { return false };
        self.edge.is_none() && matches!(gate.kind, GateKind::Resource { .. })
    }

    /// Whether calls that wait fill it, and so hold up requests that would succeed.
    pub fn has_bystanders(&self) -> bool {
        matches!(self.cause, Cause::Gate { is_moot: false, .. }) && self.exhausted_after().is_some()
    }

    /// The field that states the size of its gate.
    pub fn gate(&self) -> Option<FieldRef> {
        if let Cause::Gate { gate, .. } = self.cause { Some(gate.at) } else { None }
    }

    /// The size of its gate, on all instances that are left.
    pub fn supply(&self) -> Option<f64> {
        if let Cause::Gate { passage, .. } = self.cause { Some(passage.supply) } else { None }
    }

    /// The call whose waits fill it.
    pub fn waiting_call<'a>(&self, w: &'a System<'a>) -> Option<CallView<'a>> {
        let Cause::Gate { stall: Some(stall), .. } = self.cause else { return None };
        call_of(w, stall.edge)
    }

    /// The slots that those calls need if none waits for longer than some time.
    pub fn held_by_stall(&self, longest_ms: f64) -> f64 {
        match self.cause {
            Cause::Gate { per_s, stall: Some(stall), .. } => per_s * stall.share * stall.ms.min(longest_ms) / 1000.0,
            _ => 0.0,
        }
    }

    /// Its arithmetic: "api gets 300/s, and its limiter admits 240/s".
    pub fn text(&self, w: &System<'_>) -> Phrase {
        self.text_for(w, None)
    }

    /// The same for requests that wait for a part further down than their callee.
    pub fn text_for(&self, w: &System<'_>, awaited: Option<&Name>) -> Phrase {
        let text = self.arithmetic(w, awaited);
        let Some((part, utilisation)) = self.behind else { return text };
        phrase!("{} runs at {} of its capacity, so {text}", w.network().parts[part].name(), whole_percent(utilisation))
    }

    /// Its need and its supply alone, for a list of several limits.
    pub fn in_brief(&self, w: &System<'_>) -> Phrase {
        let id = w.network().parts[self.part].name();
        match self.cause {
            Cause::Capacity { utilisation, .. } => phrase!("{id} is at {} of its capacity", whole_percent(utilisation)),
            Cause::Gate { gate, passage, .. } if gate.counts_time() && passage.need.is_finite() => {
                let owner = match self.edge.and_then(|edge| callee_of(w, edge)) {
                    Some(_) if gate.kind == GateKind::SharedPool => phrase!("the shared pool of {id}"),
                    Some(callee) if passage.farthest.is_some() => {
                        phrase!("in the farthest region, the pool of {id} for {}", callee.name())
                    }
                    Some(callee) => phrase!("the pool of {id} for {}", callee.name()),
                    None => Phrase::of(id),
                };
                let noun = gate.noun;
                let supply = amount(passage.supply);
                if self.is_chance {
                    phrase!("{} find none of the {supply} {noun} of {owner} free", whole_percent(self.lost))
                } else {
                    phrase!("{owner} needs {} {noun} and has {supply}", amount(passage.need.ceil()))
                }
            }
            _ => self.text(w),
        }
    }

    fn arithmetic(&self, w: &System<'_>, awaited: Option<&Name>) -> Phrase {
        let parts = &w.network().parts;
        let id = parts[self.part].name();
        let to = |edge: usize| callee_of(w, edge).as_ref().map_or(Name::NONE, FieldRef::name);
        let waiter = |timeout: f64| match self.edge {
            Some(_) => phrase!("{id} waits {}", show_ms(timeout)),
            None => phrase!("requests to {id} end after {}", show_ms(timeout)),
        };
        match self.cause {
            Cause::Stopped(Stop::Unready(needed)) => {
                phrase!("no instance of {id} is ready, because its probe needs {}", parts[needed].name())
            }
            Cause::Stopped(Stop::Unreachable) => phrase!("{id} is cut off from the parts that it works with"),
            Cause::Stopped(_) => phrase!("no instance of {id} is left"),
            Cause::Capacity { per_s: rate, utilisation, has_retries, .. } => {
                let rates = if rate > 0.0 {
                    let retries = if has_retries { " with retries" } else { "" };
                    phrase!(": it gets {}{retries}, and handles {}", per_s(rate), per_s(rate / utilisation))
                } else {
                    Phrase::new()
                };
                let detail = if self.is_saturation() {
                    ", where its queue can grow without bound"
                } else if utilisation <= 1.0 {
                    ", above its threshold for shedding"
                } else {
                    &rates
                };
                phrase!("{id} runs at {} of its capacity{detail}", whole_percent(utilisation))
            }
            Cause::Gate { gate, passage, per_s: rate, ms, stall, .. } => {
                let Passage { need, supply, .. } = passage;
                let (subject, has) = match self.edge {
                    Some(_) if gate.kind == GateKind::SharedPool => {
                        (phrase!("{id} makes {}", per_s(rate)), phrase!("the shared pool of {id}"))
                    }
                    Some(edge) => (phrase!("{id} calls {} at {}", to(edge), per_s(rate)), Phrase::from("the pool")),
                    None => (phrase!("{id} gets {}", per_s(rate)), Phrase::of(id)),
                };
                let noun = gate.noun;
                let limit = if gate.kind == GateKind::Limiter { "limiter" } else { "quota" };
                let stall = stall.filter(|stall| stall.edge != usize::MAX && !self.is_chance);
                let has_other_work =
                    stall.is_some_and(|stall| need.ceil() > (rate * stall.share * stall.ms / 1000.0).ceil());
                let (calls, ms) = match stall {
                    Some(stall) if awaited.is_some() => (
                        phrase!("{} requests/s that need {}", amount(rate * stall.share), awaited.unwrap_or(id)),
                        stall.ms,
                    ),
                    Some(stall) if !Model::of(w).sharers(stall.edge).is_empty() => {
                        (phrase!("{} requests/s that need its shared pool", amount(rate * stall.share)), stall.ms)
                    }
                    Some(stall) => {
                        (phrase!("{} calls/s to {}", show_short(rate * stall.share), to(stall.edge)), stall.ms)
                    }
                    None => match passage.farthest {
                        Some(far) => {
                            (phrase!("{} requests/s in the farthest region", show_short(rate * far.share)), far.ms)
                        }
                        None if gate.kind == GateKind::SharedPool => (phrase!("{} calls/s", show_short(rate)), ms),
                        None => (phrase!("{} requests/s", show_short(rate)), ms),
                    },
                };
                match gate.unit {
                    Unit::PerSecond => phrase!("{subject}, and its {limit} admits {}", per_s(supply)),
                    Unit::Measured(_) => phrase!("{id} needs {} {noun}, and has {}", amount(need), amount(supply)),
                    _ if need.is_infinite() => {
                        phrase!("{calls} wait {}, and take all {} {noun} of {has}", w.without_timeout(), amount(supply))
                    }
                    _ if self.is_chance => phrase!(
                        "{calls} keep {} of the {} {noun} of {has} busy, and {} find none free, which fails them unless they can wait",
                        amount(need),
                        amount(supply),
                        percent(self.lost)
                    ),
                    // Their wait grows until the threads hold back just enough of the load, so it is no input.
                    _ if self.behind.is_some() && stall.is_none() => {
                        phrase!("requests wait for it, and take all {} {noun} of {has}", amount(supply))
                    }
                    _ if has_other_work => phrase!(
                        "{calls} wait {} each; with its other work, {has} needs {} {noun} and has {}",
                        show_wait(ms),
                        amount(need.ceil()),
                        amount(supply)
                    ),
                    _ => phrase!(
                        "{calls} wait {} each and need {} {noun}; {has} has {}",
                        show_wait(ms),
                        amount(need.ceil()),
                        amount(supply)
                    ),
                }
            }
            Cause::Ceiling { ceiling, per_s: rate } => {
                let unit = match ceiling.unit {
                    LimitedUnit::Dataset => "",
                    LimitedUnit::Node => "a node of ",
                    LimitedUnit::Shard => "a shard of ",
                    LimitedUnit::Item => "one item of ",
                };
                let counts = if ceiling.counts.is_empty() { Phrase::new() } else { phrase!(" of {}", ceiling.counts) };
                phrase!("{unit}{id} gets {}{counts}, and handles {}", per_s(rate), per_s(ceiling.per_s))
            }
            Cause::TooLate { stall, ms, timeout } => {
                let slow = callee_of(w, stall.edge).or(self.edge.and_then(|edge| callee_of(w, edge)));
                let time = if stall.ms.is_finite() {
                    phrase!("makes a request take {}", show_wait(ms))
                } else {
                    phrase!("has no timeout")
                };
                phrase!("a call to {} {time}, but {}", slow.as_ref().map_or(id, FieldRef::name), waiter(timeout))
            }
            Cause::Timeouts { ms, timeout } => {
                let slow = self.edge.map_or(id, to);
                let mean =
                    if ms > 0.0 { phrase!("{slow} takes {} on average, but ", show_ms(ms)) } else { Phrase::new() };
                phrase!("{mean}{}, so {} of the calls to {slow} time out", waiter(timeout), percent(self.lost))
            }
        }
    }

    pub fn harm(&self, w: &System<'_>, world: &World) -> Harm {
        let part = w.network().parts[self.part];
        let own = self.edge.and_then(|edge| call_of(w, edge));
        let mut t = Provenance::new();
        let service = w.service_at(self.part).filter(|s| s.at == part);
        if let Some(s) = service.as_ref().filter(|s| is_own(s)) {
            t.extend(&instance_inputs(s, world));
        }
        if self.is_of_load() && service.as_ref().is_none_or(|s| s.stated().util_peak().is_none()) {
            load_inputs(w, self.part, &mut t);
        }
        if matches!(self.cause, Cause::Stopped(Stop::Unreachable)) {
            placements(w, world, &mut t);
        }
        let of_call = |call: Option<CallView<'_>>, t: &mut Provenance| {
            let call = call?;
            t.require(call.timeout());
            Some((call.at, call.at.field("timeout")))
        };
        let (at, field) = match self.cause {
            Cause::Stopped(Stop::Unready(_)) => {
                let is_readiness = service
                    .is_some_and(|s| s.stated().readiness().as_ref().is_some_and(|probe| probe.depends_on.is_some()));
                (part, part.field(if is_readiness { "readiness.depends_on" } else { "liveness.depends_on" }))
            }
            Cause::Stopped(_) if part.kind == "dataset" => (part, part.field("replication.placement")),
            Cause::Stopped(_)
                if world.events.iter().all(|(event, _)| matches!(event, super::super::outcome::Event::Machines(_))) =>
            {
                (part, part.field("replicas"))
            }
            Cause::Stopped(_) => (part, part.field("placement")),
            Cause::Capacity { .. } => (part, part.field("capacity")),
            Cause::Gate { gate, stall, .. } => {
                let waiting =
                    stall.and_then(|stall| call_of(w, stall.edge)).or(own.clone().filter(|_| gate.counts_time()));
                if let Some(pooled) =
                    waiting.as_ref().filter(|call| own.is_none() && call.stated().max_concurrency().is_some())
                {
                    t.take(pooled.max_pending());
                }
                of_call(waiting.filter(|_| !world.slow.is_empty()), &mut t);
                (own.filter(|_| gate.kind != GateKind::SharedPool).map_or(part, |call| call.at), gate.at)
            }
            Cause::Ceiling { ceiling, .. } => {
                let d = part.id.and_then(|id| w.dataset(&id));
                let reads = |x: WorkloadView<'_>| x.mix_writes().value.is_none_or(|writes| writes.get() < 1.0);
                for x in d.iter().flat_map(DatasetView::workloads) {
                    t.take(x.mix_writes());
                }
                if let Some(d) = d.filter(|_| ceiling.unit == LimitedUnit::Node) {
                    d.uncounted_nodes().into_iter().for_each(|nodes| t.wait_for(nodes));
                    if d.workloads().any(reads) {
                        t.take(d.replication().read_path());
                    }
                }
                (part, ceiling.at)
            }
            Cause::TooLate { stall, .. } => of_call(call_of(w, stall.edge).or(own), &mut t).unwrap_or((part, part)),
            Cause::Timeouts { .. } => of_call(own, &mut t).unwrap_or((part, part)),
        };
        // A short timeout keeps requests from waiting for a part that they can do without.
        if let Some((behind, _)) = self.behind {
            for (edge, _) in w.network().edges.iter().enumerate().filter(|(_, edge)| edge.to == behind) {
                of_call(call_of(w, edge), &mut t);
            }
        }
        // A factor says nothing without the time that it multiplies.
        for (slow, _) in world.slow.iter().filter(|(_, how)| matches!(how, Slowdown::Factor(_))) {
            let timed = w.network().part(slow).map(|slow| &Model::of(w).parts[slow]);
            if timed.is_some_and(|own| !own.is_timed()) {
                t.wait_for(slow.field("latency.p50"));
            }
        }
        let overuse = match self.cause {
            Cause::Gate { passage, .. } if !self.is_chance => Some(passage.need / passage.supply),
            _ => None,
        };
        let is_outage = !self.is_chance && !matches!(self.cause, Cause::Timeouts { .. });
        Harm {
            at,
            text: phrase!("{}, {}", world.opening(), self.text(w)),
            field,
            lacks: self.lacks(),
            overuse,
            is_outage,
            is_hidden: false,
            trace: t,
        }
    }
}

/// Adds the stated rates that reach a part, and the hit ratios without which they are only upper bounds.
pub(crate) fn load_inputs(w: &System<'_>, part: usize, t: &mut Provenance) {
    let model = Model::of(w);
    for source in model.sources.iter().filter(|source| source.reaches[part] && source.per_s > 0.0) {
        let id = source.at.name();
        match w.workload(id).filter(|_| source.is_workload()) {
            Some(x) => t.take(if x.stated().rate_peak().is_some() { x.rate_peak() } else { x.rate_avg() }),
            None => w.queue(id).and_then(|q| t.take(q.rate_in())),
        };
    }
    if let Some(load) = w.service_at(part).filter(|s| s.at == model.at[part]).and_then(|s| s.offered()) {
        load.trace.deciding().iter().filter(|input| input.at.kind == "cache").for_each(|input| t.wait_for(input.at));
    } else {
        for (edge, link) in model.links.iter().enumerate().filter(|(_, link)| link.edge.to == part) {
            let caches = model.caches_of_edge(edge).iter().filter_map(|cache| w.cache(model.at[*cache].name()));
            let uncounted = link.edge.call.and_then(|number| w.call_at(number)?.uncounted_cache());
            let unstated = caches.filter(|c| c.stated().hit_ratio().is_none()).map(|c| c.at.field("hit_ratio"));
            unstated.chain(uncounted).for_each(|field| t.wait_for(field));
        }
    }
}

/// Adds the placements that decide which side of a partition serves the requests.
fn placements(w: &System<'_>, world: &World, t: &mut Provenance) {
    let is_needed = |at: &FieldRef| w.network().part(at).is_some_and(|part| Model::of(w).is_needed[part]);
    w.services().filter(|s| is_own(s) && is_needed(&s.at)).for_each(|s| t.extend(&instance_inputs(&s, world)));
    w.datasets()
        .filter(|d| !d.is_opaque() && is_needed(&d.at))
        .for_each(|d| _ = t.require(d.replication().placement()));
}
