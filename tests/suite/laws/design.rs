//! Ordinary systems of three to seven parts, with several workloads, limiters and phases.

use std::fmt::Display;

use indexmap::IndexMap;

use crate::support::random::Dice;

/// A brief as the TOML value of each path.
#[derive(Clone, Default)]
pub struct Design(IndexMap<String, String>);

impl Design {
    pub fn new(seed: u32) -> Self {
        let mut dice = Dice::new(7919 * u64::from(seed) + 1);
        let regions: &[&str] = if dice.one_in(3) { &["eu", "us"] } else { &["eu"] };
        let rate = *dice.pick(&[120, 300, 600, 2000]);
        let mut writer = Writer { design: Self::default(), dice, regions, rate };
        writer.goals();
        writer.parts();
        writer.design
    }

    pub fn text(&self) -> String {
        let lines = self.0.iter().map(|(path, value)| format!("{path} = {value}\n"));
        format!("schema = 6\n{}", lines.collect::<String>())
    }

    pub fn get(&self, path: &str) -> Option<&str> {
        self.0.get(path).map(String::as_str)
    }

    pub fn with(mut self, path: &str, value: impl Display) -> Self {
        self.0.insert(path.to_owned(), value.to_string());
        self
    }

    pub fn without(mut self, path: &str) -> Self {
        self.0.retain(|own, _| own != path && !own.starts_with(&format!("{path}.")));
        self
    }

    /// The paths of the entities of a kind.
    pub fn entities(&self, kind: &str) -> Vec<String> {
        let mut all = indexmap::IndexSet::new();
        for path in self.0.keys() {
            if let [own, name, ..] = path.split('.').collect::<Vec<_>>()[..]
                && own == kind
            {
                all.insert(format!("{kind}.{name}"));
            }
        }
        all.into_iter().collect()
    }

    /// Multiplies the counts and the rates in some fields.
    pub fn times(mut self, factor: f64, fields: &[&str]) -> Self {
        for (path, value) in &mut self.0 {
            if !fields.iter().any(|field| path.ends_with(&format!(".{field}"))) {
                continue;
            }
            *value = match value.trim_matches('\'').strip_suffix("/s") {
                Some(rate) => format!("'{}/s'", factor * rate.parse::<f64>().unwrap()),
                None => (factor * value.parse::<f64>().unwrap()).to_string(),
            };
        }
        self
    }

    /// The same facts from the last to the first. The regions keep their order, which a default depends on.
    pub fn reversed(mut self) -> Self {
        self.0.reverse();
        let regions: Vec<String> = self.0.keys().filter(|path| path.starts_with("region.")).cloned().collect();
        for path in regions {
            self.0.move_index(self.0.get_index_of(&path).unwrap(), 0);
        }
        self
    }

    pub fn with_us_first(mut self) -> Self {
        if let Some(place) = self.0.get_index_of("region.us.zones") {
            self.0.move_index(place, 0);
        }
        self
    }
}

struct Writer<'a> {
    design: Design,
    dice: Dice,
    regions: &'a [&'a str],
    rate: u32,
}

impl Writer<'_> {
    fn state(&mut self, entity: &str, field: &str, value: impl Display) {
        self.design.0.insert(format!("{entity}.{field}"), value.to_string());
    }

    fn one_of(&mut self, entity: &str, field: &str, values: &[impl Display]) {
        let value = self.dice.pick(values).to_string();
        self.state(entity, field, value);
    }

    /// Leaves the field unstated in one of three briefs.
    fn mostly(&mut self, entity: &str, field: &str, values: &[impl Display]) {
        if !self.dice.one_in(3) {
            self.one_of(entity, field, values);
        }
    }

    fn goals(&mut self) {
        for region in self.regions {
            self.state(&format!("region.{region}"), "zones", "['a', 'b', 'c']");
        }
        self.state("workload.visitors", "entry_service", "'front'");
        self.state("workload.visitors", "rate_peak", format!("'{}/s'", self.rate));
        self.mostly("workload.visitors", "mix", &["{ read = 0.5, write = 0.5 }", "{ read = 0.9, write = 0.1 }"]);
        self.mostly("workload.visitors", "deadline", &["'5s'", "'20s'"]);
        if self.dice.one_in(2) {
            self.state("workload.staff", "entry_service", "'front'");
            self.state("workload.staff", "rate_peak", format!("'{}/s'", self.rate / 20));
        }
        let modes = [("host", "node_loss"), ("site", "zone_loss"), ("area", "region_loss")];
        for (name, mode) in &modes[..=self.regions.len()] {
            if !self.dice.one_in(4) {
                self.state(&format!("failure.{name}"), "mode", format!("'{mode}'"));
                self.one_of(&format!("failure.{name}"), "stance", &["'tolerate_transparent'", "'tolerate_degraded'"]);
            }
        }
    }

    fn parts(&mut self) {
        self.service("front");
        let mut last = "front";
        if self.dice.one_in(2) {
            last = "orders";
            self.service(last);
            self.call("front", last, &["'1s'", "'3s'"]);
        }
        self.database("maindb", last);
        if self.dice.one_in(2) {
            self.state("service.taxapi", "external", true);
            let call = self.call(last, "taxapi", &["'2s'", "'10s'"]);
            match self.design.get("workload.staff.rate_peak") {
                Some(_) => self.state(&call, "workloads", "['staff']"),
                None => self.one_of(&call, "per_request", &[0.02, 0.1]),
            }
        }
        if self.dice.one_in(3) {
            self.state("cache.hotset", "on", format!("'{last}'"));
            self.state("cache.hotset", "store", "'maindb'");
            self.mostly("cache.hotset", "hit_ratio", &[0.8, 0.95]);
            self.call(last, "hotset", &["'50ms'"]);
        }
        if self.dice.one_in(3) {
            self.service("ranker");
            let call = self.call("front", "ranker", &["'200ms'", "'1s'"]);
            self.state(&call, "critical", false);
        }
        if self.dice.one_in(3) {
            self.service("worker");
            self.one_of("dataset.jobs", "product", &["'kafka'", "'sqs'"]);
            self.state("queue.jobs", "on", "'worker'");
            let call = self.call(last, "jobs", &["'1s'"]);
            self.state(&call, "per_request", 0.2);
        }
        if self.dice.one_in(4) {
            self.state("phase.tune", "order", 1);
            self.state("phase.tune", "set", "{ 'service.front.service_time.mean' = '10ms' }");
        }
    }

    fn service(&mut self, name: &str) {
        let at = format!("service.{name}");
        let replicas = *self.dice.pick(&[6, 12]);
        self.state(&at, "replicas", replicas);
        let everywhere = format!("{:?}", self.regions.iter().map(|region| format!("{region}/*")).collect::<Vec<_>>());
        self.mostly(&at, "placement", &[&*everywhere, &*everywhere, "['eu/a', 'eu/b']"]);
        self.mostly(&at, "service_time.mean", &["'5ms'", "'20ms'"]);
        self.mostly(
            &at,
            "instance_capacity",
            &[13, 18, 30, 50].map(|k| format!("'{}/s'", self.rate * k / replicas / 10)),
        );
        if self.dice.one_in(2) {
            let limit = format!("limit.{name}-threads");
            for (field, word) in [("service", name), ("kind", "threads"), ("scope", "instance")] {
                self.state(&limit, field, format!("'{word}'"));
            }
            self.one_of(&limit, "limit", &[16, 50, 200]);
        }
        if self.dice.one_in(5) {
            let limiter = format!("limiter.{name}-rate");
            for (field, word) in [("on", name), ("kind", "token_bucket"), ("scope", "instance")] {
                self.state(&limiter, field, format!("'{word}'"));
            }
            self.one_of(&limiter, "limit", &[14, 40].map(|k| format!("'{}/s'", self.rate * k / replicas / 10)));
        }
    }

    fn call(&mut self, from: &str, to: &str, timeouts: &[&str]) -> String {
        let at = format!("call.{from}-{to}");
        self.state(&at, "from", format!("'{from}'"));
        self.state(&at, "to", format!("'{to}'"));
        self.mostly(&at, "timeout", timeouts);
        self.mostly(&at, "attempts", &[1, 1, 2]);
        at
    }

    fn database(&mut self, name: &str, caller: &str) {
        let at = format!("dataset.{name}");
        let (product, copies) = *self.dice.pick(&[("postgresql", 1), ("postgresql", 2), ("aurora", 3), ("mongodb", 3)]);
        self.state(&at, "product", format!("'{product}'"));
        self.state(&at, "replication.n", copies);
        self.mostly(&at, "replication.placement", &[format!("{:?}", &["eu/a", "eu/b", "eu/c"][..copies])]);
        if product == "postgresql" && copies > 1 {
            self.one_of(&at, "replication.failover.mode", &["'manual'", "'auto'"]);
        }
        self.mostly(&at, "rpo", &["'0s'", "'5min'"]);
        self.mostly(&at, "latency.p99", &["'10ms'"]);
        self.mostly(&at, "capacity", &[4, 10].map(|k| format!("'{}/s'", self.rate * k)));
        let call = self.call(caller, name, &["'200ms'", "'1s'", "'5s'"]);
        if self.dice.one_in(2) {
            self.one_of(&call, "max_concurrency", &[10, 20]);
        }
    }
}
