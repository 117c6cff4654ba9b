//! The simulation: agreement with formulas, each mechanism, seeded properties, the command and the document.

mod agreement;
mod command;
mod document;
mod instances;
mod limits;
mod mechanisms;
mod outages;
mod properties;
mod providers;
mod search;
mod theory;
mod threads;
mod unstated;
mod verdict;

use dsbench::brief::{self, Brief};
use dsbench::simulation::{Control, Fault, Measured, Options, Scenario, simulate};
use dsbench::system::System;

/// A client with 80 requests/s and a database that can do 100/s. It retries once, and abandoned work is done in full.
const BASE: &str = r#"
schema = 4
[workload.pages]
entry_service = "web"
rate_peak = "80/s"
[service.web]
role = "client"
[service.db]
replicas = 1
capacity = "100/s"
service_time = { mean = "20ms" }
[call.web-db]
from = "web"
to = "db"
timeout = "1s"
attempts = 2
retry_on = ["connect_fail", "unavailable", "timeout"]
backoff = { kind = "none" }
cancel_propagation = false
"#;

/// The text of [`BASE`] with the values of another TOML text.
fn text_with(changes: &str) -> String {
    fn merge(into: &mut toml::Table, from: toml::Table) {
        for (key, value) in from {
            match (into.get_mut(&key), value) {
                (Some(toml::Value::Table(into)), toml::Value::Table(from)) => merge(into, from),
                (_, value) => _ = into.insert(key, value),
            }
        }
    }
    let mut all: toml::Table = BASE.parse().unwrap();
    merge(&mut all, changes.parse().unwrap());
    all.to_string()
}

fn with(changes: &str) -> Brief {
    brief::read(&text_with(changes)).unwrap()
}

fn lasting(seconds: u32, seeds: u32) -> Options {
    Options { duration_ms: Some(f64::from(seconds) * 1000.0), seeds, threads: 1, ..Options::default() }
}

fn simulated(brief: &Brief, fault: &str, options: &Options) -> Scenario {
    let w = System::new(brief);
    simulate(&w, &Fault::parse(&w, fault).unwrap(), options, &Control::NONE).unwrap()
}

/// The runs that the command makes without options.
fn quick(brief: &Brief, fault: &str) -> Scenario {
    simulated(brief, fault, &Options { seeds: 0, threads: 1, ..Options::default() })
}

/// The mean of a series over some seconds.
fn during(series: &[f64], seconds: std::ops::Range<usize>) -> f64 {
    series[seconds.clone()].iter().sum::<f64>() / seconds.len() as f64
}

/// Three runs of 90 s.
fn run(changes: &str, fault: &str) -> Scenario {
    simulated(&with(changes), fault, &lasting(90, 3))
}

fn mean(scenario: &Scenario, of: fn(&Measured) -> f64) -> f64 {
    scenario.runs.iter().map(of).sum::<f64>() / scenario.runs.len() as f64
}

#[track_caller]
fn assert_near(found: f64, expected: f64, tolerance: f64) {
    assert!((found - expected).abs() <= tolerance * expected, "{found} is not within {tolerance} of {expected}");
}
