//! The estimated times against a plain sampling of the same call graphs, which uses nothing of the program.

use std::fmt::Write;

use dsbench::numbers::derive_in;
use dsbench::system::System;

use super::capacity;
use super::facts::threads;
use crate::support::random::Dice;
use crate::support::sweep::rounds;

/// The p99 of the standard normal.
const Z99: f64 = 2.326_348;
const TOLERANCE: f64 = 0.15;

struct Call {
    to: usize,
    count: f64,
    is_parallel: bool,
    /// After it, the caller goes on without the callee.
    timeout: Option<f64>,
    states_order: bool,
}

struct Service {
    median: f64,
    p99: f64,
    is_far: bool,
    states_tail: bool,
    calls: Vec<Call>,
}

/// Services call only later ones, and the first is the entry.
struct Graph {
    services: Vec<Service>,
    trip: f64,
}

impl Graph {
    /// `is_complete` says that its brief states every order and every tail.
    fn new(dice: &mut Dice, is_complete: bool) -> Self {
        let count = 2 + dice.below(6);
        let mut services = Vec::new();
        for own in 0..count {
            let median = *dice.pick(&[2.0, 5.0, 12.0, 30.0, 80.0, 200.0]);
            let mut calls = Vec::new();
            for to in own + 1..count {
                if to == own + 1 && own == 0 || dice.one_in(3) {
                    calls.push(Call {
                        to,
                        // With 2.5 calls, the median would be any time between that of two calls and that of three.
                        count: if own > 1 {
                            *dice.pick(&[0.3, 1.0, 2.0])
                        } else {
                            *dice.pick(&[0.1, 1.0, 1.0, 2.3, 4.0, 20.0])
                        },
                        is_parallel: dice.one_in(2),
                        timeout: dice.one_in(6).then_some(300.0),
                        states_order: is_complete || dice.one_in(2),
                    });
                }
            }
            let spread =
                if is_complete { *dice.pick(&[1.3, 2.0, 4.0, 10.0, 25.0]) } else { *dice.pick(&[1.3, 2.0, 4.0]) };
            let states_tail = is_complete || dice.one_in(2);
            services.push(Service {
                median,
                p99: median * spread,
                is_far: own > 0 && dice.one_in(5),
                states_tail,
                calls,
            });
        }
        Self { services, trip: *dice.pick(&[20.0, 70.0]) }
    }

    fn brief(&self) -> String {
        let mut text = format!(
            "schema = 7
            workload.users.entry_service = 's0'
            region = {{ near.zones = ['a'], far.zones = ['a'] }}
            topology.rtt = [{{ between = ['near/*', 'far/*'], p50 = '{}ms' }}, {{ between = ['*', '*'], p50 = '0.5ms' }}]\n",
            self.trip
        );
        for (own, service) in self.services.iter().enumerate() {
            // A latency includes the calls of its service, and a service time does not.
            let field = if service.calls.is_empty() { "latency" } else { "service_time" };
            writeln!(text, "service.s{own}.placement = ['{}/a']", if service.is_far { "far" } else { "near" }).unwrap();
            writeln!(text, "service.s{own}.{field}.p50 = '{}ms'", service.median).unwrap();
            if service.states_tail {
                writeln!(text, "service.s{own}.{field}.p99 = '{}ms'", service.p99).unwrap();
            }
            for call in &service.calls {
                let at = format!("call.s{own}-s{}", call.to);
                writeln!(text, "{at}.from = 's{own}'\n{at}.to = 's{}'\n{at}.per_request = {}", call.to, call.count)
                    .unwrap();
                if call.states_order {
                    writeln!(text, "{at}.parallel = {}", call.is_parallel).unwrap();
                }
                if let Some(ms) = call.timeout {
                    writeln!(text, "{at}.timeout = '{ms}ms'\n{at}.critical = false").unwrap();
                }
            }
        }
        text
    }

    fn sample(&self, service: usize, dice: &mut Dice) -> f64 {
        let own = &self.services[service];
        let normal = (-2.0 * uniform(dice).ln()).sqrt() * (std::f64::consts::TAU * uniform(dice)).cos();
        let mut sum = own.median * (own.p99 / own.median).powf(normal / Z99);
        let mut slowest = 0.0_f64;
        for call in &own.calls {
            let trip = if own.is_far == self.services[call.to].is_far { 0.5 } else { self.trip };
            for _ in 0..(call.count + uniform(dice)) as usize {
                let ms = (trip + self.sample(call.to, dice)).min(call.timeout.unwrap_or(f64::INFINITY));
                if call.is_parallel { slowest = slowest.max(ms) } else { sum += ms }
            }
        }
        sum + slowest
    }

    /// The median, the p99 and the mean.
    fn sampled(&self, dice: &mut Dice) -> [f64; 3] {
        const SAMPLES: usize = 20_000;
        let mut all: Vec<f64> = (0..SAMPLES).map(|_| self.sample(0, dice)).collect();
        all.sort_by(f64::total_cmp);
        [all[SAMPLES / 2], all[SAMPLES * 99 / 100], all.iter().sum::<f64>() / SAMPLES as f64]
    }

    /// Both ends of the median, and of the p99.
    fn estimated(&self) -> [[f64; 2]; 2] {
        let brief = dsbench::brief::read(&self.brief()).unwrap();
        let figures = derive_in(&System::new(&brief));
        let find = |part: &str| figures.iter().find(|own| own.id == "D62" && own.part == part)?.amount.number();
        [["", "long"], ["p99", "p99_long"]].map(|[short, long]| {
            let short = find(short).unwrap();
            [short, find(long).unwrap_or(short)]
        })
    }
}

fn uniform(dice: &mut Dice) -> f64 {
    (dice.below(1 << 30) as f64 + 0.5) / f64::from(1 << 30)
}

#[test]
#[allow(clippy::print_stdout, reason = "the README of the tests quotes these errors")]
fn the_median_and_the_p99_agree_with_a_sampling() {
    let mut errors = [Vec::new(), Vec::new()];
    for seed in 0..rounds(200, 6) {
        let mut dice = Dice::new(7919 * u64::from(seed) + 3);
        let graph = Graph::new(&mut dice, true);
        for ((sampled, [short, long]), errors) in
            graph.sampled(&mut dice).into_iter().zip(graph.estimated()).zip(&mut errors)
        {
            let error = (short / sampled - 1.0).abs();
            assert!(
                short == long && error <= TOLERANCE,
                "seed {seed}: {short} to {long}, sampled {sampled}\n{}",
                graph.brief()
            );
            errors.push(error);
        }
    }
    for (name, errors) in ["median", "p99"].iter().zip(errors) {
        let (mean, most) = (errors.iter().sum::<f64>() / errors.len() as f64, errors.iter().fold(0.0, |a, b| b.max(a)));
        println!("{name}: the error is {:.1}% on average, and at most {:.1}%", 100.0 * mean, 100.0 * most);
    }
}

#[test]
fn a_thread_is_held_for_a_time_between_the_sampled_median_and_mean() {
    for seed in 0..rounds(200, 6) {
        let mut dice = Dice::new(7919 * u64::from(seed) + 3);
        let graph = Graph::new(&mut dice, true);
        let [median, _, mean] = graph.sampled(&mut dice);
        let brief = graph.brief() + "workload.users.rate_peak = '1000/s'\n" + &threads("s0", 1_000_000);
        let ms = capacity(&brief, "service.s0", "threads")["need"].as_f64().unwrap();
        let holds = (1.0 - TOLERANCE) * median.min(mean) <= ms && ms <= (1.0 + TOLERANCE) * median.max(mean);
        assert!(holds, "seed {seed}: {ms}, sampled median {median} and mean {mean}\n{brief}");
    }
}

#[test]
fn without_an_order_or_a_tail_the_range_holds_the_sampled_time() {
    // The ends have two digits, and the sampling has its own error.
    const ROUNDING: f64 = 1.08;
    for seed in 0..rounds(200, 6) {
        let mut dice = Dice::new(7919 * u64::from(seed) + 5);
        let graph = Graph::new(&mut dice, false);
        for (sampled, [short, long]) in graph.sampled(&mut dice).into_iter().zip(graph.estimated()) {
            let holds = short <= ROUNDING * sampled && sampled <= ROUNDING * long;
            assert!(holds, "seed {seed}: {short} to {long}, sampled {sampled}\n{}", graph.brief());
        }
    }
}
