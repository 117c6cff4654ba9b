//! The mean rates of a model, which size a run before it starts.

use dsbench_simulation::model::{Budget, Call, Dependency, Gate, Limit, Model, NEVER, Time};

use crate::collect::CollectVec;

/// More attempts of one call rarely fit into a run.
const MOST_ATTEMPTS: u32 = 100;

#[derive(Debug, Clone, Default, PartialEq)]
pub(in crate::evaluation::simulation) struct Flow {
    /// Requests per second at each station, with warm caches and without retries.
    pub normal: Vec<f64>,
    /// The part of that which passes the rate limits and the brokers on its way.
    pub admitted: Vec<f64>,
    /// `normal` with empty caches, when every attempt fails.
    pub worst: Vec<f64>,
    /// `worst` as far as retry budgets allow it for long.
    pub budgeted: Vec<f64>,
    /// The most stations with a wait on one path.
    pub depth: usize,
    /// Attempts of each call per second, with warm caches and without retries.
    pub sent: Vec<f64>,
    /// The shortest timeout or deadline above each station.
    pub patience: Vec<Time>,
    /// Uses of each call per second before its cache, if the caches above it are empty.
    pub lookups: Vec<f64>,
}

/// The stations, each before those that it calls.
fn callers_first(model: &Model) -> Vec<usize> {
    let mut callers = vec![0_usize; model.stations.len()];
    let callees = |station: usize| model.stations[station].calls.iter().map(|call| model.calls[*call].to);
    (0..callers.len()).flat_map(callees).for_each(|to| callers[to] += 1);
    let mut order: Vec<usize> = (0..callers.len()).filter(|i| callers[*i] == 0).collect_vec();
    let mut next = 0;
    while let Some(&station) = order.get(next) {
        for to in callees(station) {
            callers[to] -= 1;
            order.extend((callers[to] == 0).then_some(to));
        }
        next += 1;
    }
    order
}

/// The lowest rate limit among the gates of so many replicas or clients.
pub(in crate::evaluation::simulation) fn rate_limit(gates: &[Gate], copies: u32) -> f64 {
    let rate = |gate: &Gate| match gate.limit {
        Limit::PerSecond(rate) if gate.shared => rate,
        Limit::PerSecond(rate) => rate * f64::from(copies),
        Limit::InFlight(_) => f64::INFINITY,
    };
    gates.iter().map(rate).fold(f64::INFINITY, f64::min)
}

pub(in crate::evaluation::simulation) fn is_awaited(call: &Call) -> bool {
    matches!(call.dependency, Dependency::Hard | Dependency::Soft)
}

/// The attempts per second that so many calls can cause for long. A token bucket takes long to empty, so it does not count.
fn within_budget(call: &Call, per_s: f64) -> f64 {
    let all = per_s * f64::from(call.attempts.min(MOST_ATTEMPTS));
    let retried = match call.guards.budget {
        Some(Budget::Ratio { fraction, min_per_s, .. }) => {
            all.min(per_s * (1.0 + fraction) + min_per_s * f64::from(call.clients))
        }
        _ => all,
    };
    retried * call.hedge.map_or(1.0, |hedge| 1.0 + hedge.budget.unwrap_or(f64::INFINITY).min(hedge.max.into()))
}

impl Flow {
    pub fn new(model: &Model) -> Self {
        let n = model.stations.len();
        let (normal, worst, lookups) = (vec![0.0; n], vec![0.0; n], vec![0.0; model.calls.len()]);
        let mut flow =
            Self { normal, admitted: vec![0.0; n], worst, patience: vec![NEVER; n], lookups, ..Self::default() };
        let order = callers_first(model);
        let mut sent = vec![0.0; model.calls.len()];
        for workload in &model.workloads {
            let (mut normal, mut cold, mut worst) = (vec![0.0; n], vec![0.0; n], vec![0.0; n]);
            let entry = workload.entry;
            (normal[entry], cold[entry], worst[entry]) = (workload.per_s, workload.per_s, workload.per_s);
            worst[entry] *= f64::from(workload.attempts.clamp(1, MOST_ATTEMPTS));
            flow.patience[entry] = flow.patience[entry].min(workload.deadline);
            for &from in &order {
                worst[from] *= model.stations[from].broker.map_or(1.0, |b| b.deliveries.min(MOST_ATTEMPTS).into());
                flow.normal[from] += normal[from];
                flow.worst[from] += worst[from];
                for &index in &model.stations[from].calls {
                    let (call, used) = (&model.calls[index], workload.uses[index]);
                    if cold[from] == 0.0 || used.per_request == 0.0 {
                        continue;
                    }
                    let hits = call.cache.map_or(0.0, |cache| used.cacheable * model.caches[cache].warm);
                    let attempts = call.attempts.saturating_mul(1 + call.hedge.map_or(0, |hedge| hedge.max));
                    flow.lookups[index] += cold[from] * used.per_request;
                    cold[call.to] += cold[from] * used.per_request;
                    let misses = normal[from] * used.per_request * (1.0 - hits);
                    normal[call.to] += misses;
                    sent[index] += misses;
                    let most = worst[from] * used.per_request * f64::from(attempts.min(MOST_ATTEMPTS));
                    worst[call.to] = (worst[call.to] + most).min(1e100);
                    let above = if is_awaited(call) { flow.patience[from] } else { NEVER };
                    flow.patience[call.to] = flow.patience[call.to].min(above).min(call.timeout).min(call.deadline.own);
                }
            }
        }
        flow.admit(model, &order, &sent);
        flow.sent = sent;
        flow.limit_retries(model, &order);
        flow
    }

    /// Fills `budgeted` and `depth`.
    fn limit_retries(&mut self, model: &Model, order: &[usize]) {
        let n = model.stations.len();
        let (mut cold, mut depth) = (vec![0.0; n], vec![0; n]);
        self.budgeted = vec![0.0; n];
        for workload in &model.workloads {
            cold[workload.entry] += workload.per_s;
            self.budgeted[workload.entry] += workload.per_s * f64::from(workload.attempts.clamp(1, MOST_ATTEMPTS));
        }
        for &from in order {
            let station = &model.stations[from];
            self.budgeted[from] *= station.broker.map_or(1.0, |b| b.deliveries.min(MOST_ATTEMPTS).into());
            // A service that is both called and a consumer makes its calls at two stations, and each counts them all.
            let growth = self.budgeted[from] / cold[from].max(1e-12);
            let is_reached = cold[from] > 0.0;
            for &index in station.calls.iter().filter(|index| is_reached && self.lookups[**index] > 0.0) {
                let call = &model.calls[index];
                cold[call.to] += self.lookups[index];
                self.budgeted[call.to] += within_budget(call, self.lookups[index] * growth).min(1e100);
                depth[call.to] = depth[call.to].max(if is_awaited(call) { depth[from] + 1 } else { 0 });
            }
        }
        self.depth = depth.into_iter().max().unwrap_or(0);
    }

    /// For each station, the mean time for which a request waits for its calls while no queue forms, ns.
    pub fn waits(&self, model: &Model) -> Vec<f64> {
        let mut waits = vec![0.0_f64; model.stations.len()];
        for from in callers_first(model).into_iter().rev().filter(|from| self.normal[*from] > 0.0) {
            let (mut in_turn, mut slowest) = (0.0, 0.0_f64);
            for (index, call) in model.stations[from].calls.iter().map(|i| (*i, &model.calls[*i])) {
                let callee = &model.stations[call.to];
                let trip = call.network.iter().map(|route| route.median).max().unwrap_or(0);
                let time = trip as f64 + callee.service_time as f64 * call.work + waits[call.to];
                let (made, time) = (self.sent[index] / self.normal[from], time.min(call.timeout as f64));
                if call.in_turn {
                    in_turn += made * time;
                } else if is_awaited(call) {
                    slowest = slowest.max(made.min(1.0) * time);
                }
            }
            waits[from] = in_turn + slowest;
        }
        waits
    }

    /// Fills `admitted`. `sent` is the rate of each call without any limit.
    fn admit(&mut self, model: &Model, order: &[usize], sent: &[f64]) {
        for workload in &model.workloads {
            self.admitted[workload.entry] += workload.per_s;
        }
        for &from in order.iter().filter(|from| self.normal[**from] > 0.0) {
            let station = &model.stations[from];
            self.admitted[from] = self.admitted[from].min(rate_limit(&station.gates, station.replicas));
            let consumed = station.broker.and(station.capacity()).unwrap_or(f64::INFINITY);
            let share = self.admitted[from].min(consumed) / self.normal[from];
            for &index in &station.calls {
                let call = &model.calls[index];
                self.admitted[call.to] += (sent[index] * share).min(rate_limit(&call.guards.gates, call.clients));
            }
        }
    }
}
