//! Generated designs with stores, caches, queues, retries and shared parts, judged by the simulation.
//!
//! `FIRST_SEED` chooses other designs.

use std::fmt::Write;

use dsbench::simulation::{Control, Fault, Options, simulate};

use super::promise;
use crate::support::random::Dice;
use crate::support::sweep::rounds;

struct Design {
    text: String,
    dice: Dice,
    /// The parts whose callers respond without them, as a scope and as the name of a fault.
    optional: Vec<(String, String)>,
}

impl Design {
    fn state(&mut self, table: &str, fields: &str) {
        writeln!(self.text, "{table} = {{ {fields} }}").unwrap();
    }

    fn pick<T: Copy>(&mut self, list: &[T]) -> T {
        *self.dice.pick(list)
    }

    fn service(&mut self, name: &str, more: &str) {
        let placement = self.pick(&["'eu/*'", "'eu/*'", "'eu/*'", "'eu/*'", "'eu/a', 'eu/b'"]);
        let capacity = self.pick(&[350, 600, 1000, 1000, 2000, 2000]);
        let fields = format!(
            "replicas = 6, capacity = '{capacity}/s', service_time.mean = '12ms', placement = [{placement}]{more}"
        );
        self.state(&format!("service.{name}"), &fields);
        if self.dice.one_in(8) {
            let limit = self.pick(&[42, 110, 200]);
            self.state(
                &format!("limiter.{name}"),
                &format!("on = '{name}', kind = 'token_bucket', scope = 'instance', limit = '{limit}/s'"),
            );
        }
        if self.dice.one_in(4) {
            let limit = self.pick(&[12, 50, 200]);
            self.state(
                &format!("limit.{name}"),
                &format!("service = '{name}', kind = 'threads', scope = 'instance', limit = {limit}"),
            );
        }
    }

    fn call(&mut self, from: &str, (table, to): (&str, &str), timeout: u32) {
        let mut fields =
            format!("from = '{from}', to = '{to}', timeout = '{timeout}ms', hidden_retries = 'known', parallel = true");
        fields += self.pick(&[", attempts = 1", ", attempts = 1", ", attempts = 2, retry_on = ['connect_fail', 'unavailable', 'timeout'], idempotency.mode = 'natural', backoff = { kind = 'fixed', base = '10ms', jitter = 'full' }"]);
        if fields.contains("retry_on") && !self.dice.one_in(3) {
            fields += ", retry_budget = { kind = 'ratio', fraction = 0.1, min_rate = '1/s' }";
        }
        fields += self.pick(&["", "", "", ", per_request = 0.3"]);
        if self.dice.one_in(2) {
            fields += ", critical = false, fallback = 'default'";
            self.optional.push((format!("{table}.{to}"), to.to_owned()));
            fields += self.pick(&["", "", ", max_concurrency = 5, max_pending = 0"]);
        }
        self.state(&format!("call.{from}-{to}"), &fields);
    }
}

/// A brief with one tolerated failure, and the simulated faults that it stands for.
fn design(seed: u32) -> (String, Vec<String>) {
    let mut d = Design {
        text: "schema = 6\nregion.eu.zones = ['a', 'b', 'c']\n".to_owned(),
        dice: Dice::new(2 * u64::from(seed) + 1),
        optional: Vec::new(),
    };
    let deadline = d.pick(&["1s", "3s", "3s"]);
    d.state(
        "workload.web",
        &format!(
            "entry_service = 'api', rate_peak = '200/s', mix = {{ read = 0.8, write = 0.2 }}, deadline = '{deadline}'"
        ),
    );
    let mut services = vec!["api", "left"];
    d.service("api", "");
    d.service("left", "");
    d.call("api", ("service", "left"), 800);
    if d.dice.one_in(2) {
        services.extend(["right", "shared"]);
        d.service("right", "");
        d.service("shared", "");
        d.call("api", ("service", "right"), 800);
        d.call("left", ("service", "shared"), 350);
        d.call("right", ("service", "shared"), 350);
    }
    let capacity = d.pick(&[300, 500, 1000, 3000]);
    d.state("dataset.db", &format!("product = 'dynamodb', capacity = '{capacity}/s', service_time.mean = '10ms'"));
    d.call("left", ("dataset", "db"), 350);
    if d.dice.one_in(2) {
        d.state("cache.rows", "on = 'left', store = 'db', hit_ratio = 0.8");
    }
    if d.dice.one_in(2) {
        let is_user = d.dice.one_in(2);
        d.service("worker", if is_user { ", datasets = ['db']" } else { "" });
        d.state("dataset.jobs", "product = 'sqs'");
        d.state("queue.jobs", "on = 'worker', kind = 'broker_queue', max_age = '4d'");
        d.state("call.enqueue", "from = 'api', to = 'jobs', timeout = '300ms', attempts = 1, per_request = 0.5");
        d.optional.push(("service.worker".to_owned(), "worker".to_owned()));
    }
    let mode = d.pick(&["zone_loss", "node_loss", "overload", "overload", "dep_down", "dep_slow", "dep_slow"]);
    let (scope, name) = if d.optional.is_empty() {
        ("service.left".to_owned(), "left".to_owned())
    } else {
        d.dice.pick(&d.optional).clone()
    };
    let (details, faults) = match mode {
        "zone_loss" => ("detect = '2s'".to_owned(), vec!["zone:eu/a".to_owned()]),
        "node_loss" => ("detect = '2s'".to_owned(), services.iter().map(|name| format!("instance:{name}")).collect()),
        "overload" => ("magnitude = 2".to_owned(), vec!["load,factor=2".to_owned()]),
        "dep_down" => (format!("scope = ['{scope}']"), vec![format!("refuses:{name}")]),
        _ => (format!("scope = ['{scope}'], magnitude = 100"), vec![format!("slow:{name},factor=100")]),
    };
    d.state(
        "failure.f",
        &format!(
            "mode = '{mode}', stance = 'tolerate_transparent', duration = {{ p50 = '1min', p99 = '1h' }}, {details}"
        ),
    );
    (d.text, faults)
}

/// The share of good requests in the second half of a fault.
pub fn simulated(brief: &str, fault: &str) -> f64 {
    let brief = dsbench::brief::read(brief).unwrap();
    let w = dsbench::system::System::new(&brief);
    let fault = Fault::parse(&w, &format!("{fault},length=40s")).unwrap();
    // A run with a stated length has the full size.
    let options = Options { seeds: 1, duration_ms: Some(fault.end_ms() + 30_000.0), ..Options::default() };
    let line = simulate(&w, &fault, &options, &Control::NONE).unwrap().timeline;
    let (begin, end) = (line.fault_ms.0 / 1000.0, line.fault_ms.1 / 1000.0);
    let sum = |each_second: &[f64]| each_second[begin.midpoint(end) as usize..(end - 3.0) as usize].iter().sum::<f64>();
    sum(&line.good) / sum(&line.requests)
}

#[test]
fn a_design_that_fails_in_the_simulation_is_broken_and_nearly_every_other_is_kept() {
    let (mut failing, mut sound, mut refused, mut missed) = (0, 0, Vec::new(), Vec::new());
    let (first, count) = (std::env::var("FIRST_SEED").map_or(0, |seed| seed.parse().unwrap()), rounds(120, 32));
    for seed in first..first + count {
        let (brief, faults) = design(seed);
        let share = faults.iter().map(|fault| simulated(&brief, fault)).fold(1.0, f64::min);
        let (state, evidence) = promise(&brief, "survives/failure.f");
        let told = format!("seed {seed}: {share:.2} are served; {state}: {evidence}\n{brief}");
        if share < 0.95 {
            failing += 1;
            missed.extend((state != "broken").then_some(told));
        } else {
            sound += 1;
            refused.extend((state != "kept").then_some(told));
        }
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
    assert!(failing >= count / 8, "only {failing} designs fail");
    assert!(20 * refused.len() <= sound, "{} of {sound} are not kept:\n{}", refused.len(), refused.join("\n"));
}
