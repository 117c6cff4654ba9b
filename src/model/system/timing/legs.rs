//! The legs of a request that take a fixed time: round trips between regions, and the reads and commits of stores.

use foldhash::HashMap;

use super::commit::write_route;
use super::reading::Reading;
use crate::collect::CollectVec;
use crate::model::brief::{ReadPath, Scheme};
use crate::model::system::distance::between;
use crate::model::system::facts::{DatasetView, OperationView, ServiceView, WorkloadView, region_of};
use crate::model::system::loss::{Part, is_zone_up};
use crate::model::system::{Input, Known, Provenance, Shown, System};

/// Defaults up to this size are those of one region, ms.
const NEARBY_MS: f64 = 3.0;

/// A time in ms.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Leg {
    pub ms: f64,
    /// The part of it that comes from defaults.
    pub guessed: f64,
}

impl Leg {
    /// The same if the place of one of its ends is a default.
    pub fn unplaced(self) -> Self {
        Self { guessed: self.ms, ..self }
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Inputs {
    pub stated: Provenance,
    /// The defaults of the guessed parts.
    pub defaults: Provenance,
    /// The fields without which the reading does not hold.
    pub missing: Provenance,
    /// Whether a default adds to a time.
    pub has_guess: bool,
}

pub(super) struct Legs<'a> {
    w: &'a System<'a>,
    reading: Reading,
    lost: &'a [Part],
    trips: HashMap<(&'a str, &'a str), Leg>,
    pub inputs: Inputs,
}

impl<'a> Legs<'a> {
    pub fn new(w: &'a System<'a>, reading: Reading, lost: &'a [Part]) -> Self {
        Self { w, reading, lost, trips: HashMap::default(), inputs: Inputs::default() }
    }

    /// The time of a leg in this reading.
    pub fn counted(&mut self, leg: Leg) -> f64 {
        self.inputs.has_guess |= leg.guessed > 0.0;
        leg.ms + leg.guessed * (self.reading.defaults - 1.0)
    }

    /// The round trip between two regions: the shortest, or the longest for an upper bound.
    pub fn trip(&mut self, from: &'a str, to: &'a str) -> Leg {
        if let Some(known) = self.trips.get(&(from, to)) {
            return *known;
        }
        // An estimate between two regions is the same for all their zones.
        let by_zone = from == to || self.w.topology().stated().rtt().is_some();
        let mut best: Option<((bool, f64), f64, Provenance)> = None;
        let there = self.zones_in(to, by_zone);
        for a in self.zones_in(from, by_zone) {
            for b in &there {
                let mut t = Provenance::new();
                let ms = self.reading.of_trip(between(self.w, &a, b, &mut t));
                // A stated row between two zones stands for their regions.
                let rank = (t.any_assumed(), if self.reading.is_upper_bound() { -ms } else { ms });
                if best.as_ref().is_none_or(|(known, ..)| rank < *known) {
                    best = Some((rank, ms, t));
                }
            }
        }
        let leg = best.map(|(_, ms, t)| self.leg(ms, &t)).unwrap_or_default();
        self.trips.insert((from, to), leg);
        leg
    }

    fn zones_in(&self, region: &str, by_zone: bool) -> Vec<String> {
        match self.w.stated().region().get(region) {
            Some(own) if by_zone && !own.zone.is_empty() => {
                own.zone.keys().map(|zone| format!("{region}/{zone}")).collect_vec()
            }
            _ => vec![format!("{region}/")],
        }
    }

    /// Records the inputs of a time.
    fn leg(&mut self, ms: f64, t: &Provenance) -> Leg {
        let is_small = |input: &&Input| match input.shown {
            Shown::Ms(ms) => ms <= NEARBY_MS,
            _ => input.at.field == "replication.ack_level",
        };
        let deciding = t.deciding();
        self.inputs.stated.mention_all(t);
        if deciding.is_empty() {
            return Leg { ms, guessed: 0.0 };
        }
        self.inputs.defaults.extend(t);
        if deciding.iter().all(is_small) {
            return Leg { ms, guessed: ms.min(NEARBY_MS) };
        }
        if ms > NEARBY_MS && self.reading.is_upper_bound() {
            self.inputs.missing.extend(t);
        }
        Leg { ms, guessed: ms }
    }

    /// The regions in which a service gets requests, and whether they are known. The region is empty where the brief has none.
    pub fn regions(&mut self, s: &ServiceView<'a>) -> (Vec<&'a str>, bool) {
        let mut t = Provenance::new();
        let mut zones = s.zones(&mut t).unwrap_or_default();
        if let Some(serving) = s.serving_zones(self.lost).filter(|serving| !serving.is_empty()) {
            zones.retain(|zone| serving.contains(zone));
        }
        let mut regions: Vec<&str> = zones.iter().map(|zone| region_of(zone.text())).collect_vec();
        regions.dedup();
        let is_known = t.is_proven() || self.w.stated().region().len() < 2;
        if !is_known {
            self.inputs.defaults.extend(&t);
            if self.reading.is_upper_bound() {
                self.inputs.missing.extend(&t);
            }
        }
        (if regions.is_empty() { vec![""] } else { regions }, is_known)
    }

    /// The round trip to the nearest replica that may answer a read.
    pub fn read(&mut self, d: &DatasetView<'a>, region: &'a str) -> Leg {
        let r = d.replication();
        let is_awaited = d.stated().operation().is_empty() || d.operations().any(|o| o.hot_path().value == Some(true));
        if !is_awaited {
            return Leg::default();
        }
        let Some(placement) = r.stated().placement() else {
            if self.w.stated().region().len() > 1 && self.reading.is_upper_bound() {
                self.inputs.missing.wait_for(d.at.field("replication.placement"));
            }
            return Leg::default();
        };
        let is_nearby = |path: Known<ReadPath>| match path.value {
            Some(ReadPath::Follower | ReadPath::FollowerSession | ReadPath::Nearest) => true,
            _ => !path.stated() && !self.reading.is_upper_bound(),
        };
        let mut reads = d.operations().filter(OperationView::reads).peekable();
        let is_anywhere =
            if reads.peek().is_some() { reads.any(|o| is_nearby(o.read_path())) } else { is_nearby(r.read_path()) };
        let mut zones = self.w.zones_of(placement);
        if let Some(home) = r.leader_home().value
            && !is_anywhere
            && r.scheme().value.is_some_and(Scheme::has_leader)
            && is_zone_up(&home.id, self.lost)
        {
            zones = vec![home.id];
        }
        zones.retain(|zone| is_zone_up(zone, self.lost));
        self.inputs.stated.take(r.placement());
        let trips = zones.into_iter().map(|zone| self.trip(region, region_of(zone.text())));
        trips.reduce(|a, b| if b.ms < a.ms { b } else { a }).unwrap_or_default()
    }

    /// The share of the requests of a workload that wait for a commit, and its time.
    pub fn write(&mut self, d: &DatasetView<'a>, region: &str, workload: &WorkloadView<'_>) -> Option<(f64, Leg)> {
        let is_usual = |o: &OperationView<'_>| {
            o.stated().replication().as_ref().is_none_or(|r| r.scheme.is_none() && r.w.is_none())
        };
        d.operations().find(|o| o.writes() && o.hot_path().value == Some(true) && is_usual(o))?;
        let mut t = Provenance::new();
        let client = if region.is_empty() { None } else { Some(region) };
        let ms = write_route(self.w, d, client, (None, self.lost), &mut t)?.ok()?.commit.ms;
        let writes = workload.mix_writes();
        let share = if !writes.stated() && d.operations().all(|o| o.writes()) { 1.0 } else { t.num(writes)? };
        // The first replica of a stated placement is the plain reading of the leader's home.
        let mut inputs = Provenance::new();
        inputs.extend_except(&t, &["replication.leader_home"]);
        let leg = self.leg(ms, &inputs);
        (share > 0.0).then_some((share, leg))
    }
}
