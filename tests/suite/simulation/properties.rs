//! Seeded properties over random systems that combine all mechanisms.

use dsbench::brief::{self, Edit};
use dsbench::simulation::{Control, Options, Verdict, default_faults, simulate};
use dsbench::system::System;
use dsbench_simulation::model::{
    Backoff, Balancing, Breaker, Broker, Budget, Cache, Call, Closed, Deadline, Dependency, Discipline, Disturbance,
    Effect, Ejection, Failure, Gate, Guards, Harm, Hedge, Instances, Jitter, Limit, Model, NEVER, Plan, Pool, Probe,
    RoundTrip, SECOND, Scaling, Station, Threads, UNLIMITED, Use, Workload, time,
};
use dsbench_simulation::{Tally, run};

use super::{lasting, simulated, with};
use crate::support::random::{Dice, places, value};

const FAILURES: [Failure; 4] = [Failure::ConnectFail, Failure::Unavailable, Failure::Throttled, Failure::Timeout];

fn gates(dice: &mut Dice) -> Vec<Gate> {
    let limit = *dice.pick(&[Limit::InFlight(4), Limit::PerSecond(20.0)]);
    let gate = Gate { limit, shared: dice.one_in(2), failure: Failure::Throttled };
    dice.one_in(4).then_some(gate).into_iter().collect()
}

fn instances(dice: &mut Dice) -> Instances {
    let probe = Probe { after: SECOND, delay: 2 * SECOND, timeout: time(200.0), needs: Vec::new() };
    Instances {
        startup: SECOND,
        warmup: *dice.pick(&[0, 3 * SECOND]),
        crashes_at: *dice.pick(&[UNLIMITED, 8]),
        liveness: dice.one_in(2).then(|| probe.clone()),
        readiness: dice.one_in(2).then_some(probe),
        scaling: dice.one_in(2).then_some(Scaling { target: 0.3, delay: SECOND, most: 5 }),
    }
}

fn station(dice: &mut Dice) -> Station {
    let codel = Discipline::Codel { target: time(20.0), interval: time(200.0) };
    let (servers, service_time) = *dice.pick(&[(UNLIMITED, 0), (1, time(10.0)), (3, time(50.0))]);
    Station {
        replicas: 1 + dice.below(3) as u32,
        servers,
        service_time,
        bound: *dice.pick(&[UNLIMITED, 0, 10]),
        shed_from: *dice.pick(&[UNLIMITED, UNLIMITED, 5]),
        discipline: *dice.pick(&[Discipline::Fifo, Discipline::Lifo, Discipline::AdaptiveLifo(time(50.0)), codel]),
        max_age: *dice.pick(&[NEVER, time(300.0)]),
        drops_abandoned: dice.one_in(3),
        balancing: *dice.pick(&[Balancing::Random, Balancing::RoundRobin, Balancing::BestOf(2), Balancing::Hash]),
        gates: gates(dice),
        threads: dice.one_in(3).then_some(Threads { each: 2, call_time: 0 }),
        broker: dice.one_in(5).then_some(Broker { deliveries: 2, delay: SECOND }),
        hot: *dice.pick(&[0.0, 0.5]),
        reject_cost: *dice.pick(&[0.0, 0.1]),
        blocks: dice.one_in(4),
        instances: dice.one_in(3).then(|| instances(dice)),
        ..Station::default()
    }
}

fn call(dice: &mut Dice, to: usize, is_broker: bool, cache: usize) -> Call {
    let breaker =
        Breaker { per_host: dice.one_in(2), window: 8, min_calls: 4, fail_rate: 0.5, open: SECOND, probes: 2 };
    let ratio = Budget::Ratio { fraction: 0.2, min_per_s: 1.0, ttl: 5 * SECOND };
    let awaited = [Dependency::Hard, Dependency::Hard, Dependency::Soft, Dependency::Async];
    Call {
        dependency: if is_broker { Dependency::Message } else { *dice.pick(&awaited) },
        cache: dice.one_in(3).then_some(cache),
        timeout: time(*dice.pick(&[30.0, 200.0, 900.0])),
        attempts: 1 + dice.below(3) as u32,
        retry_on: FAILURES.into_iter().filter(|_| !dice.one_in(4)).collect(),
        backoff: Backoff {
            base: time(*dice.pick(&[0.0, 50.0])),
            factor: 2.0,
            cap: SECOND,
            jitter: *dice.pick(&[Jitter::Between(0.0, 1.0), Jitter::Decorrelated]),
        },
        deadline: Deadline {
            own: *dice.pick(&[NEVER, time(500.0)]),
            reserve: dice.one_in(2).then_some(time(10.0)),
            min_remaining: time(*dice.pick(&[0.0, 5.0])),
            propagates: dice.one_in(2),
        },
        cancels: dice.one_in(2),
        hedge: dice.one_in(3).then(|| Hedge { after: time(20.0), max: 2, budget: dice.one_in(2).then_some(0.3) }),
        clients: 1 + dice.below(3) as u32,
        guards: Guards {
            budget: *dice.pick(&[None, Some(ratio), Some(Budget::Tokens { size: 20.0, cost: 2.0 })]),
            max_retries: dice.one_in(3).then_some(2),
            breaker: dice.one_in(3).then_some(breaker),
            ejection: dice.one_in(4).then_some(Ejection { consecutive: 2, length: SECOND, most: 2 }),
            pool: dice.one_in(3).then(|| Pool { size: 2, pending: *dice.pick(&[0, 3, UNLIMITED]) }),
            gates: gates(dice),
            throttle: dice.one_in(5).then_some(2.0),
        },
        network: dice.one_in(3).then_some(RoundTrip { median: time(25.0), sigma: 0.5 }).into_iter().collect(),
        ..Call::to(to)
    }
}

fn model(dice: &mut Dice) -> Model {
    let mut model = Model { stations: (0..2 + dice.below(3)).map(|_| station(dice)).collect(), ..Model::default() };
    for to in 1..model.stations.len() {
        for _ in 0..=dice.below(2) {
            model.stations[dice.below(to)].calls.push(model.calls.len());
            model.calls.push(call(dice, to, model.stations[to].broker.is_some(), model.caches.len()));
            model.caches.push(Cache {
                keys: 5,
                ttl: time(200.0),
                ttl_jitter: 0.1,
                warm: 0.5,
                coalesces: dice.one_in(2),
            });
        }
    }
    let uses = model.calls.iter().map(|_| Use { per_request: *dice.pick(&[0.5, 1.0, 1.5]), cacheable: 0.9 }).collect();
    let (deadline, cv) = (*dice.pick(&[NEVER, SECOND]), *dice.pick(&[0.0, 1.0, 2.0]));
    let closed = dice.one_in(4).then_some(Closed { clients: 40, think: SECOND });
    model.workloads.push(Workload {
        entry: 0,
        per_s: 20.0,
        closed,
        deadline,
        attempts: *dice.pick(&[1, 1, 3]),
        cv,
        entry_work: 1.0,
        measured: true,
        uses,
    });
    model
}

#[test]
fn every_request_ends_once_and_nothing_stays_in_flight() {
    let mut good = 0;
    for seed in 0..200 {
        let dice = &mut Dice::new(2 * seed + 1);
        let model = model(dice);
        let fails = Harm::Fails(0.7, *dice.pick(&FAILURES[..2]));
        let harm = *dice.pick(&[Harm::Capacity(0.0), Harm::Slow(8.0), fails, Harm::Silent(0.7), Harm::Lost(1)]);
        let fault = Disturbance {
            from: 2 * SECOND,
            until: 5 * SECOND,
            effect: Effect::Station(dice.below(model.stations.len()), harm),
        };
        let silence = Disturbance { from: 8 * SECOND, until: NEVER, effect: Effect::Load(0, 0.0) };
        let plan = Plan {
            disturbances: vec![fault, silence],
            fault: (fault.from, fault.until),
            seconds: 400,
            may_end_from: None,
            may_fail_from: None,
            max_events: 10_000_000,
            max_in_flight: 1_000_000,
        };
        let log = run(&model, &plan, seed, &|| false).unwrap();
        let all = Tally::sum(&log.seconds);
        assert_eq!((log.ended, log.unanswered, log.last_in_flight), (all.requests, 0, 0), "{seed}: {model:#?}");
        assert!(all.requests > 100 && log.seconds.iter().all(|second| second.good <= second.requests), "{seed}");
        assert!(log.stations.iter().all(|station| station.seconds[399].waiting == 0), "{seed}");
        good += all.good;
    }
    assert!(good > 5000, "the random systems hardly work: {good}");
}

#[test]
fn without_a_fault_and_an_overload_the_system_recovers() {
    for seed in 0..20 {
        let dice = &mut Dice::new(2 * seed + 1);
        let mut changes = "workload.pages.rate_peak = \"20/s\"\ncall.web-db.timeout = \"20s\"\n".to_owned();
        let mut names = vec!["db".to_owned()];
        for i in 0..=dice.below(4) {
            let (from, capacity, replicas) = (dice.pick(&names).clone(), 40 + dice.below(200), 1 + dice.below(3));
            let (attempts, cancels, timeout) = (1 + dice.below(4), dice.one_in(2), 10 - 2 * i);
            let policy =
                dice.pick(&["breaker.kind = \"rate\"", "retry_budget.kind = \"ratio\"", "max_concurrency = 50"]);
            changes += &format!(
                "service.s{i} = {{ capacity = \"{capacity}/s\", replicas = {replicas}, service_time.mean = \"50ms\" }}\n\
                 call.c{i} = {{ from = \"{from}\", to = \"s{i}\", timeout = \"{timeout}s\", attempts = {attempts}, \
                 retry_on = [\"timeout\"], cancel_propagation = {cancels}, {policy} }}\n"
            );
            names.push(format!("s{i}"));
        }
        let scenario = simulated(&with(&changes), "load,factor=1", &Options { seed, ..lasting(50, 1) });
        assert_eq!((scenario.verdict, scenario.runs[0].failed), (Verdict::Recovers, 0.0), "{changes}");
    }
}

#[test]
fn the_same_seed_gives_the_same_result_on_any_number_of_threads() {
    let brief = with(
        "call.web-db = { clients = 7, breaker.kind = \"rate\", backoff = { kind = \"fixed\", jitter = \"full\" } }",
    );
    let on = |threads, seed| simulated(&brief, "slow:db", &Options { threads, seed, ..lasting(50, 4) });
    assert_eq!(on(1, 1), on(3, 1));
    assert_eq!(on(1, 1).runs[1], on(2, 2).runs[0]);
    assert_ne!(on(1, 1).timeline, on(1, 9).timeline);
}

#[test]
fn memory_follows_the_requests_in_flight() {
    let stations = vec![
        Station { calls: vec![0], ..Station::default() },
        Station { servers: 4, service_time: time(10.0), ..Station::default() },
    ];
    let uses = vec![Use { per_request: 1.0, cacheable: 0.0 }];
    let workload = Workload {
        entry: 0,
        closed: None,
        per_s: 100.0,
        deadline: NEVER,
        attempts: 1,
        cv: 1.0,
        entry_work: 1.0,
        measured: true,
        uses,
    };
    let model = Model {
        stations,
        calls: vec![Call { timeout: 600 * SECOND, ..Call::to(1) }],
        caches: vec![],
        workloads: vec![workload],
    };
    let plan = Plan {
        disturbances: vec![],
        fault: (0, 0),
        seconds: 300,
        may_end_from: None,
        may_fail_from: None,
        max_events: u64::MAX,
        max_in_flight: 1000,
    };
    let log = run(&model, &plan, 1, &|| false).unwrap();
    assert!(log.ended > 29_000 && log.peak_in_flight < 60, "{} of {}", log.peak_in_flight, log.ended);
}

#[test]
fn any_values_of_a_brief_give_a_result_or_an_error() {
    let start = with(
        "workload.pages.rate_peak = \"10/s\"\nservice.mailer = {}\ncache.c.on = \"web-db\"\nlimiter.l.on = \"db\"\n\
         shed.s.on = \"db\"\nqueue.q = { on = \"mailer\", kind = \"broker_queue\" }\nqueue.r.on = \"db\"\n\
         failure.f.mode = \"overload\"\ncall.send = { from = \"db\", to = \"mailer\", async = true, queue = \"q\" }",
    );
    let tables = ["workload.", "service.", "call.", "queue.", "cache.", "limiter.", "shed.", "failure."];
    let mut fields = places(&start);
    fields.retain(|(path, _)| tables.iter().any(|table| path.starts_with(table)));
    let mut results = 0;
    for seed in 0..120 {
        let (dice, mut brief) = (&mut Dice::new(2 * seed + 1), start.clone());
        for _ in 0..25 {
            let (path, field) = dice.pick(&fields);
            if let Some(value) = value(dice, &brief, path, field) {
                // A value that does not fit its field leaves the brief as it is.
                let _ = brief::apply(&mut brief, &[Edit::set(path.clone(), value)]);
            }
        }
        let w = System::new(&brief);
        let (faults, options) = (default_faults(&w).0, Options { budget: 2000.0, ..lasting(110, 1) });
        if let Some(fault) = faults.get(dice.below(faults.len())) {
            results += usize::from(simulate(&w, fault, &options, &Control::NONE).is_ok());
        }
    }
    assert!(results > 40, "{results}");
}
