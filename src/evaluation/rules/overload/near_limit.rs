//! OVL-09: the use of a resource exceeds its limit, or is about to.

use super::{PLANNED, counted, error_if, more_instances};
use crate::evaluation::numbers::served::{Limit, World};
use crate::evaluation::numbers::sizing::{Row, Subject, Weight, sizing};
use crate::evaluation::rules::allotment;
use crate::evaluation::rules::fix::MOST_GROWTH;
use crate::evaluation::rules::prelude::*;
use crate::model::brief::catalogue::stack::Aspect;
use crate::model::system::gates::{Copies, Gate};
use crate::model::system::load::exceeds;

rule!("OVL-09" "resource-near-its-limit" Error Justified Overload, "a resource exceeds its limit or is about to", topic Protection, scan IN_FILES, breaks [Load],
    headline "{owner} runs short of {resource}");

const IN_FILES: InFiles = InFiles {
    one: "clients can open more connections than {} accepts",
    many: "clients can open more connections than {} databases accept",
    or: ", or a connection pooler",
    worse: &[("replicas", 1.0), (".max_concurrency", 1.0), (".limit", -1.0)],
    ..InFiles::new(10, Proof::Files)
};

/// The smallest ratio of limit to use that leaves enough room.
const HEADROOM: f64 = 1.5;

/// One way in which a resource runs out.
struct Shortage {
    severity: Severity,
    /// The limit that would be used up.
    need: f64,
    text: Phrase,
    condition: Phrase,
    /// A change that needs no higher limit.
    repair: Option<(Phrase, Vec<Edit>)>,
    /// Whether a queue holds the excess.
    only_delays: bool,
    trace: Provenance,
}

/// A stated limit.
struct Resource<'a> {
    l: &'a LimitView<'a>,
    limit: f64,
    is_rate: bool,
    copies: Copies,
    trace: Provenance,
}

impl Resource<'_> {
    fn show(&self, amount: f64) -> String {
        if self.is_rate { per_s(amount) } else { show_short(amount) }
    }

    fn shortage(&self, severity: Severity, need: f64, text: Phrase, inputs: &Provenance) -> Shortage {
        let mut trace = self.trace.clone();
        trace.extend(inputs);
        let condition = phrase!("the peak use is above {}", self.show(self.limit));
        Shortage { severity, need, text, condition, repair: None, only_delays: false, trace }
    }

    /// The limit of all instances that an amount exceeds; an open point where their number or the scope decides.
    fn exceeded_by(&self, amount: f64, t: &mut Provenance) -> Option<f64> {
        let (least, most) = (self.limit * self.copies.least, self.limit * self.copies.most);
        if exceeds(amount, most) {
            return Some(most);
        }
        t.wait_for(self.copies.open.filter(|_| exceeds(amount, least))?);
        Some(least)
    }

    fn peak_use(&self) -> Option<f64> {
        match (*self.l.stated().peak_use())? {
            Or::A(count) => (!self.is_rate).then_some(count as f64),
            Or::B(rate) => self.is_rate.then(|| rate.get()),
        }
    }

    fn measured(&self) -> Option<Shortage> {
        let used = self.peak_use().filter(|used| self.limit < HEADROOM * used)?;
        let mut t = Provenance::new();
        t.take(self.l.peak_use());
        // A measured count cannot pass its limit, so one that reaches it has been cut off.
        let full = exceeds(used, self.limit) || !self.is_rate && used >= self.limit;
        let text = phrase!("{} of {} are in use at the peak", self.show(used), self.show(self.limit));
        Some(self.shortage(error_if(full), used, text, &t))
    }

    /// The use of each instance times the most instances.
    fn fleet(&self) -> Option<Shortage> {
        let (stated, peers) = (self.l.stated(), self.l.peers());
        let mut t = peers.trace;
        let implied =
            stated.grows_with().is_none() && (stated.per_peer_use().is_some() || stated.planned_fleet().is_some());
        let growth = if implied { Some(ResourceLimitGrowsWith::Fleet) } else { t.take(self.l.grows_with()) };
        let most = peers.most.filter(|_| growth == Some(ResourceLimitGrowsWith::Fleet))?;
        let each = match (*stated.per_peer_use(), self.peak_use()) {
            (Some(each), _) => {
                t.note(self.l.at.field("per_peer_use"), Origin::Stated, Shown::Number(each));
                each
            }
            (None, Some(used)) => {
                t.take(self.l.peak_use());
                used / peers.now.filter(|now| *now < most)?
            }
            (None, None) if !self.is_rate && stated.grows_with().is_some() => 1.0,
            _ => return None,
        };
        let all = Some(each * most).filter(|all| *all > 0.0 && !exceeds(self.limit, *all))?;
        let limit = self.show(self.limit);
        let text = match self.peak_use() {
            Some(used) => {
                phrase!(
                    "{} of {limit} are in use at the peak, and {most} instances need {}",
                    self.show(used),
                    self.show(all)
                )
            }
            None => phrase!(
                "{} x {} need {}, but the limit is {limit}",
                counted(most, "instance"),
                self.show(each),
                self.show(all)
            ),
        };
        let mut found = self.shortage(error_if(exceeds(all, self.limit)), all, text, &t);
        found.condition =
            phrase!("the use grows with the fleet, to more than {}", counted((self.limit / each).floor(), "instance"));
        Some(found)
    }

    /// The pools of all callers, which fill up at the latest when the callee slows down.
    fn pools(&self) -> Option<Shortage> {
        let mut t = Provenance::new();
        let pools = self.l.pools(&mut t);
        let all: f64 = pools.iter().map(|p| p.size * p.instances.least).sum();
        // A deployment usually rolls out all callers together.
        let rolling = all + pools.iter().map(|p| p.size * p.surge.0).sum::<f64>();
        let always = self.exceeded_by(all, &mut t);
        let Some(limit) = always.or_else(|| self.exceeded_by(rolling, &mut t)) else {
            let unknown = pools.iter().find(|p| p.instances.open.is_some())?;
            t.wait_for(unknown.instances.open?);
            let fit = counted(((self.limit * self.copies.least - all) / unknown.size).floor() + 1.0, "instance");
            let text = phrase!("{} connections suffice for {fit} with a pool of {}", self.limit, unknown.size);
            let condition = phrase!("more than {fit} of the caller run");
            return Some(Shortage { condition, ..self.shortage(Severity::Warn, self.limit, text, &t) });
        };
        let sum = match pools.as_slice() {
            [one] => phrase!("{} with a pool of {}", counted(one.instances.least, "instance"), one.size),
            several => phrase!("the pools of {} calls", several.len()),
        };
        let text = if always.is_none() {
            for p in &pools {
                t.extend(&p.surge.1);
            }
            phrase!("{sum} can open {all} connections, and {rolling} during a rollout, but the limit is {limit}")
        } else if rolling > all {
            phrase!("{sum} can open {all} connections, but the limit is {limit}; during a rollout {rolling}")
        } else {
            phrase!("{sum} can open {all} connections, but the limit is {limit}")
        };
        // A measured use below the limit shows that the pools are not full today.
        let grows = self.l.peers().most > self.l.peers().now;
        let severity = error_if(always.is_some() && (self.peak_use().is_none() || grows));
        let mut found = self.shortage(severity, rolling * self.limit / limit, text, &t);
        let smaller = |size: f64| (size * limit / rolling * 0.9).floor();
        found.repair = pools.iter().all(|p| smaller(p.size) >= 1.0).then(|| {
            let sizes = pools.iter().map(|p| smaller(p.size).to_string()).collect_vec();
            let edits = pools.iter().map(|p| set(&p.at, p.at.field, smaller(p.size) as i64));
            (phrase!("limit the pool of each instance to {}", sizes.joined(", ")), edits.collect_vec())
        });
        Some(found)
    }

    /// The rate against a quota, or rate times time against a count.
    fn load(&self) -> Option<Shortage> {
        let (load, times) = self.l.requests().filter(|_| self.l.stated().peak_use().is_none())?;
        let mut t = Provenance::new();
        let mut held = None;
        if !self.is_rate {
            t.extend(&times?.trace);
            held = Some(sizing(self.l.system()).usual_ms(self.l.limit().at)?);
        }
        let seconds = held.map_or(1.0, |ms| ms / 1000.0);
        let exceeded = self.exceeded_by(load.peak * seconds, &mut t);
        let limit = exceeded.unwrap_or(self.limit * self.copies.most);
        let room = if exceeded.is_some() || load.limited { 1.0 } else { HEADROOM };
        let rate = load.beyond(limit / seconds / room, &mut t)?;
        let used = match held {
            Some(ms) => phrase!("{} x {} = {} are in use", per_s(rate), show_ms(ms), show_short(rate * seconds)),
            None => phrase!("{} arrive", per_s(rate)),
        };
        let but = if exceeded.is_some() { "but" } else { "and" };
        let mut rows = sizing(self.l.system()).rows.iter();
        let only_delays =
            exceeded.is_some() && held.is_some() && rows.any(|row| row.field == self.l.limit().at && row.levels_peak());
        // SIZ-04 holds the wait of that backlog against its objective.
        let all = &sizing(self.l.system()).rows;
        let is_judged = all.iter().any(|row| row.field == self.l.limit().at && row.weight == Weight::Advice)
            && all.iter().any(|row| row.subject == Subject::BurstWait && row.field.kind == "slo");
        if only_delays && is_judged {
            return None;
        }
        let effect = if only_delays { ", so a backlog builds during the peak" } else { "" };
        let text = phrase!("{used} at the peak, {but} the limit is {}{effect}", self.show(limit));
        let severity = error_if(exceeded.is_some() && !only_delays);
        let mut found = self.shortage(severity, rate * seconds * self.limit / limit, text, &t);
        found.condition = match found.trace.deciding().first() {
            Some(input) if input.at.field == "scope" && input.at.kind == "limit" => {
                "all instances share the limit".into()
            }
            _ => phrase!("more than {} arrive at the peak", per_s(limit / seconds / room)),
        };
        found.repair = exceeded.and_then(|limit| self.shared_limiter(limit));
        found.only_delays = only_delays;
        Some(found)
    }

    /// The calls of a day against their quota.
    fn daily(&self) -> Option<Shortage> {
        let row =
            sizing(self.l.system()).rows.iter().find(|row| row.field == self.l.limit().at && row.is_exceeded())?;
        let [_, need, has] = row.cells();
        let text = phrase!("{} are {need} calls, but the quota is {has}", row.because);
        let found = self.shortage(Severity::Error, self.limit * row.need? / row.has?, text, &row.trace);
        Some(Shortage { condition: phrase!("the mean rate is above {}", per_s(self.limit)), ..found })
    }

    /// The limiters of the calls that count against a quota, each with the rate of all its instances.
    fn limiters(&self) -> Vec<(Gate, f64)> {
        let calls = if self.is_rate { self.l.calls() } else { Vec::new() };
        let gates = calls.iter().flat_map(CallView::limiters).filter_map(|l| l.gate());
        gates.filter(|g| g.held_ms.is_none()).map(|g| (g.clone(), g.limit * g.copies.least)).collect_vec()
    }

    fn shared_limiter(&self, limit: f64) -> Option<(Phrase, Vec<Edit>)> {
        let (gate, _) = self.limiters().pop().filter(|_| self.l.calls().len() == 1)?;
        let rate = Rate::base(limit).to_string();
        let edits = vec![set(&gate.at, "scope", "fleet"), set(&gate.at, "limit", rate.clone())];
        Some((phrase!("share one limit of {rate} between all instances"), edits))
    }

    /// Limiters that together let more through than the quota, whatever the load is today.
    fn allowance(&self) -> Option<Shortage> {
        let (limiters, mut t) = (self.limiters(), Provenance::new());
        let all: f64 = limiters.iter().map(|(_, rate)| rate).sum();
        let limit = self.exceeded_by(all, &mut t)?;
        for (gate, _) in &limiters {
            t.extend(&gate.trace);
        }
        if self.peak_use().is_none() && self.l.requests().is_none_or(|(load, _)| load.proven <= 0.0) {
            t.wait_for(self.l.at.field("peak_use"));
        }
        let text = phrase!("the limiters of all instances allow {}, but the limit is {}", per_s(all), per_s(limit));
        Some(Shortage { repair: self.shared_limiter(limit), ..self.shortage(Severity::Warn, all, text, &t) })
    }

    /// Threads that wait for a callee during a stated slowdown.
    fn stalled(&self) -> Option<Shortage> {
        let w = self.l.system();
        if *self.l.stated().kind() != Some(ResourceLimitKind::Threads) {
            return None;
        }
        for failure in w.failures().filter(|f| *f.stated().mode() == Some(FailureMode::DepSlow)) {
            if matches!(failure.stated().stance(), Some(Stance::FailStop | Stance::OutOfScope)) {
                continue;
            }
            let Some((worlds, _)) = World::of(&failure, &mut Provenance::new()) else { continue };
            for world in worlds {
                let result = served::served(w, &world);
                let is_own =
                    |limit: &&Limit| limit.gate() == Some(self.l.limit().at) && limit.exhausted_after().is_some();
                if let Some(limit) = result.limits.iter().find(is_own) {
                    let is_promised = *failure.stated().stance() == Some(Stance::TolerateTransparent);
                    return self.stalled_at(limit, &world, error_if(is_promised || limit.has_bystanders()));
                }
            }
        }
        None
    }

    fn stalled_at(&self, limit: &Limit, world: &World, severity: Severity) -> Option<Shortage> {
        let w = self.l.system();
        let (harm, call) = (limit.harm(w, world), limit.waiting_call(w)?);
        let mut found = self.shortage(severity, self.limit * harm.overuse?, harm.text, &harm.trace);
        if found.trace.deciding().iter().any(|input| input.at == call.max_pending().at) {
            found.condition = phrase!("calls wait while the pool of {} is full", call.at.named());
        }
        // A limit on one of the calls would leave the others in the same line.
        if w.limits().any(|l| l.sharers().iter().any(|own| own.id == call.id)) {
            let words = phrase!("give each callee its own pool, and reject the calls that find it full");
            found.repair = Some((words, Vec::new()));
            return found.need.is_finite().then_some(found);
        }
        let bulkhead = (self.limit / 2.0).floor().max(1.0) as i64;
        let is_timed = call.latency_p99().stated();
        found.repair = Some(match allotment::by_threads(w, &call) {
            Some(timeout) if !is_timed => (
                phrase!(
                    "lower the timeout of {} to {timeout}, at which it holds a quarter of the threads",
                    call.at.named()
                ),
                vec![set(&call.at, "timeout", timeout.to_string())],
            ),
            // Calls that wait for the pool would hold their threads too.
            _ => (
                phrase!("limit {} to {bulkhead} calls in flight, and reject further ones", call.at.named()),
                vec![set(&call.at, "max_concurrency", bulkhead), set(&call.at, "max_pending", 0)],
            ),
        });
        Some(found).filter(|found| found.need.is_finite())
    }
}

/// Then its single thread was not chosen.
fn has_one_thread_by_default(l: &LimitView<'_>) -> bool {
    let Some(service) = l.stated().service().as_ref().and_then(|id| l.system().service(id)) else { return false };
    let default = service.hosts().iter().find_map(|host| host.fact(Aspect::Threads)?.value()?.parse::<u64>().ok());
    default == Some(1)
}

fn check(rule: &'static Rule, l: &LimitView<'_>, out: &mut Out<'_>) {
    let mut trace = out.trace();
    let Some(limit) = out.needed(trace.take(l.limit()), rule, &l.at, &trace) else { return };
    let (limit, is_rate) = match limit {
        Or::A(count) => (count as f64, false),
        Or::B(rate) => (rate.get(), true),
    };
    let copies = l.copies(&mut trace);
    let r = Resource { l, limit, is_rate, copies: copies.unwrap_or(Copies::ONE), trace };
    let mut all = [r.fleet(), r.measured()].into_iter().flatten().collect_vec();
    if l.daily_quota().is_some() {
        all.extend(r.daily());
    } else if copies.is_some() {
        all.extend([r.pools().filter(|_| !is_rate), r.load(), r.stalled(), r.allowance()].into_iter().flatten());
    }
    let need = all.iter().map(|found| found.need).fold(limit, f64::max);
    let alone = all.iter().all(|found| found.repair.is_some());
    let Some(worst) = all.into_iter().min_by_key(|x| (x.trace.certainty(), std::cmp::Reverse(x.severity))) else {
        let loaded = l.requests().is_some_and(|(load, held)| load.proven > 0.0 && (is_rate || held.is_some()));
        let known = l.stated().peak_use().is_some() || l.stated().per_peer_use().is_some();
        if !loaded && !known && l.pools(&mut Provenance::new()).is_empty() {
            out.unjudged(rule, &[l.at], &Provenance { missing: vec![l.at.field("peak_use")], ..Provenance::new() });
        }
        return;
    };
    out.report_at(worst.severity, rule, &[&l.at], worst.trace, |finding| {
        let mut finding = finding.about(worst.text).fields(["limit"]).condition(worst.condition);
        if l.stated().peak_use().is_some() {
            finding = finding.fields(["peak_use"]);
        }
        if let Some(instances) = finding.waits_for().into_iter().find(|at| at.field == "replicas") {
            return finding.advise(phrase!("state {instances}"));
        }
        if worst.only_delays && worst.repair.is_none() && worst.need * HEADROOM / limit > MOST_GROWTH {
            return finding.advise("state how long a message may wait, as an objective on `queue_age`");
        }
        match worst.repair {
            Some((words, edits)) if alone => finding = finding.fix(1, words, edits),
            Some((words, _)) => finding = finding.advise(words),
            None => {}
        }
        if l.stated().peak_use().is_none() {
            finding = more_instances(finding, l, worst.need * HEADROOM / limit);
        }
        // One thread is a design: a machine for each job, or work that must not run in parallel.
        if limit == 1.0 && *l.stated().kind() == Some(ResourceLimitKind::Threads) && !has_one_thread_by_default(l) {
            // A number of instances is tried on the whole brief, and advice must not bring it back if it does harm.
            let has_number = finding.fixes.iter().any(|fix| !fix.edits.is_empty());
            return finding.advise(if has_number { "shorten the work" } else { "add instances, or shorten the work" });
        }
        let (per_day, need) = ((86_400.0 * need * HEADROOM).round(), (need * HEADROOM).ceil());
        // The limit also has to suffice after a tolerated loss.
        let rows = sizing(l.system()).rows.iter().filter(|row| row.field == l.limit().at && !row.by_failure.is_empty());
        let need = rows.filter_map(Row::least).filter(|least| least.is_finite()).fold(need, f64::max).ceil();
        let (value, shown) = match l.daily_quota().map(|_| format!("{per_day}/d")) {
            Some(daily) => (Value::from(daily.clone()), daily),
            None if is_rate => (Rate::base(need).to_string().into(), r.show(need)),
            None => (Value::from(need as i64), r.show(need)),
        };
        let each = match (l.stated().scope(), l.stated().service()) {
            (Some(LimitScope::Instance), Some(service)) => phrase!(" on each instance of {}", service.id),
            (Some(LimitScope::Instance), None) => phrase!(" on each instance"),
            _ => Phrase::new(),
        };
        let noun = if *l.stated().kind() == Some(ResourceLimitKind::Threads) { " threads" } else { "" };
        let words = phrase!("raise the limit to {shown}{noun}{each}, and alert at {}", Amount::Share(PLANNED));
        let is_consumer =
            l.stated().service().as_ref().and_then(|id| l.system().service(id)).is_some_and(|s| s.only_consumes());
        finding.set(1, words, "limit", value).advise(if is_consumer {
            "raise it together with the limits of its callees, or accept the backlog"
        } else if *l.stated().kind() == Some(ResourceLimitKind::Threads) {
            "add threads together with the limits of its callees, or shorten the requests"
        } else {
            "split the fleet into cells, each with its own limit"
        })
    });
}
