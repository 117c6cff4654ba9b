//! The data of a system in its regions and zones: replicas, quorums, locks, instances and shards, also after a loss.

mod paint;

pub(crate) use paint::{Picture, picture};

use crate::collect::CollectVec;
use crate::evaluation::numbers::latency::access::clients;
use crate::evaluation::numbers::outcome::Event;
use crate::evaluation::numbers::prelude::{DatasetView, region_of};
use crate::model::brief::{Id, Scheme};
use crate::model::system::Provenance;
use crate::model::system::loss::Part;
use crate::order::Order;

/// A box of the picture: a region, or in a system with only one, a zone.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Column {
    pub part: Part,
    pub zones: Vec<Id>,
}

impl Column {
    pub fn region(&self) -> &str {
        region_of(self.part.id())
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    Leader,
    Replica,
    Witness,
    /// A replica without a vote.
    Reader,
    Arbiter,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Member {
    pub zone: Id,
    pub role: Role,
}

/// The state of the picture beyond the brief.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Scenario {
    pub lost: Vec<Part>,
    /// The columns on one side of a network partition.
    pub cut: Vec<Part>,
    /// A column and one of its zones; requests start there.
    pub cursor: Option<(usize, usize)>,
    /// While a counterexample plays: the replicas that take part in its step, counted from the leader.
    pub acting: Option<Vec<u32>>,
}

impl Scenario {
    /// The loss or the partition. Beside a loss, the parts that are cut off count as lost too.
    pub fn event(&self, all: &[Column]) -> Event {
        if self.cut.is_empty() || !self.lost.is_empty() {
            return Event::Places([&self.lost[..], &self.cut].concat());
        }
        let others = all.iter().map(|column| column.part.clone()).filter(|part| !self.cut.contains(part));
        Event::Partition(self.cut.clone(), others.collect_vec())
    }

    /// The parts that the clients of a column cannot reach.
    pub fn unreachable(&self, all: &[Column], from: &Column) -> Vec<Part> {
        let is_inside = self.cut.contains(&from.part);
        let beyond = all.iter().map(|column| &column.part).filter(|part| self.cut.contains(part) != is_inside);
        self.lost.iter().chain(beyond).cloned().collect_vec()
    }
}

/// The boxes from west to east, if their places are known; else in the order of the brief.
pub(crate) fn columns(d: &DatasetView<'_>) -> Vec<Column> {
    let w = d.system();
    let zones = |id: &Id| w.zones_of(&[crate::model::brief::refs::Ref::new(&format!("{id}/*"))]);
    let mut ids: Vec<Id> = w.stated().region().keys().copied().collect_vec();
    for (region, _) in clients(d) {
        ids.extend(Some(Id::from(region)).filter(|id| !ids.contains(id)));
    }
    if let [only] = &ids[..] {
        return zones(only)
            .into_iter()
            .map(|zone| Column { part: Part::Zone(zone.to_string()), zones: vec![zone] })
            .collect_vec();
    }
    let east = |id: &Id| w.place_of(id).and_then(|(_, lon)| lon.value).or(w.city_of(id).map(|city| city.at.1));
    if ids.iter().all(|id| east(id).is_some()) {
        ids.order_by(|a, b| east(a).unwrap_or(0.0).total_cmp(&east(b).unwrap_or(0.0)));
    }
    ids.iter().map(|id| Column { part: Part::Region(*id), zones: zones(id) }).collect_vec()
}

/// The replicas in the order of the placement, then the members of the arbiter.
pub(crate) fn members(d: &DatasetView<'_>) -> Vec<Member> {
    let (w, r) = (d.system(), d.replication());
    let listed = w.zones_of(&r.placement().value.unwrap_or_default());
    let mut zones = r.zones(&mut Provenance::new()).and_then(Result::ok).unwrap_or_else(|| listed.clone());
    let (voting, learners) = (zones.len(), usize::try_from(r.stated().learners().unwrap_or(0)).unwrap_or(0));
    zones.extend(listed.iter().skip(voting).take(learners));
    let home = r.leader_home().value.filter(|_| r.scheme().value.is_some_and(Scheme::has_leader));
    let leader = home.and_then(|home| zones.iter().position(|zone| *zone == home.id));
    let role = |i: usize| match () {
        () if Some(i) == leader => Role::Leader,
        () if i >= voting => Role::Reader,
        () if !d.is_opaque() && r.data_copies().value.is_some_and(|data| i as u64 >= data) => Role::Witness,
        () => Role::Replica,
    };
    let arbiters = w.zones_of(&r.failover_arbiter_placement().value.unwrap_or_default());
    let replicas = zones.iter().enumerate().map(|(i, zone)| Member { zone: *zone, role: role(i) });
    replicas.chain(arbiters.into_iter().map(|zone| Member { zone, role: Role::Arbiter })).collect_vec()
}
