//! The replicas that remain after a loss, and whether they still form a quorum.

use super::{Part, is_zone_up};
use crate::collect::CollectVec;
use crate::model::brief::{ReadPath, Scheme, UnderPartition};
use crate::model::system::facts::{DatasetView, FailureView, OperationView, region_of};
use crate::model::system::replicas::{Purpose, Quorum, Quorums};
use crate::model::system::{Provenance, System};

/// The quorums that the replicas which are `up` cannot form.
fn missed_quorums(quorums: &[Quorum], up: impl Fn(usize) -> bool) -> impl Iterator<Item = &Quorum> {
    quorums.iter().filter(move |q| !q.need.holds(&up))
}

/// The replicas of a dataset after a loss.
pub(crate) struct RemainingReplicas {
    up: Vec<bool>,
    /// The index of the replica that leads before the loss.
    leader: usize,
    quorums: Vec<Quorum>,
}

impl RemainingReplicas {
    /// `None` if the placement of the replicas is unknown.
    pub fn after(d: &DatasetView<'_>, lost: &[Part]) -> Option<Self> {
        let r = d.replication();
        let zones = r.zones(&mut Provenance::new())?.ok()?;
        let mut up: Vec<bool> = zones.iter().map(|zone| is_zone_up(zone, lost)).collect_vec();
        let leader = r.leader_home().value.and_then(|home| zones.iter().position(|zone| *zone == home.id)).unwrap_or(0);
        if let Some(up) = up.get_mut(leader).filter(|_| lost.contains(&Part::Leader(*d.id))) {
            *up = false;
        }
        let quorums = up.contains(&false).then(|| d.quorums(&mut Provenance::new())).flatten();
        Some(Self { up, leader, quorums: quorums.map_or_else(Vec::new, |q| q.all) })
    }

    /// The number of replicas before the loss.
    pub fn total(&self) -> usize {
        self.up.len()
    }

    pub fn left(&self) -> usize {
        self.up.iter().filter(|up| **up).count()
    }

    /// The same among the first replicas, which hold the data.
    pub fn left_among(&self, first: usize) -> usize {
        self.up.iter().take(first).filter(|up| **up).count()
    }

    pub fn is_leader_lost(&self) -> bool {
        self.up.get(self.leader) == Some(&false)
    }

    /// Whether reads stop, and whether writes stop; `None` while every quorum holds.
    pub fn stopped(&self, d: &DatasetView<'_>) -> Option<(bool, bool)> {
        let missed: Vec<Purpose> = missed_quorums(&self.quorums, |i| self.is_up(i)).map(|q| q.purpose).collect_vec();
        (!missed.is_empty()).then(|| {
            let reads = missed.contains(&Purpose::Read) || d.operations().any(|o| o.reads() && needs_leader(&o));
            (reads, missed.iter().any(|purpose| *purpose != Purpose::Read))
        })
    }

    /// Whether the loss of one more replica can stop the dataset.
    pub fn has_no_spare(&self) -> bool {
        let is_needed = |next: usize| missed_quorums(&self.quorums, |i| i != next && self.is_up(i)).next().is_some();
        self.left() == 1 || (0..self.total()).any(is_needed)
    }

    /// Replicas without a zone stay up.
    fn is_up(&self, replica: usize) -> bool {
        self.up.get(replica).is_none_or(|up| *up)
    }
}

/// Whether a read stops together with the writes: it is stated to fail, or a consensus group has to confirm its leader.
fn needs_leader(read: &OperationView<'_>) -> bool {
    let confirmed =
        matches!(read.read_path().value, Some(ReadPath::ReadIndex | ReadPath::LeaderLease | ReadPath::Quorum));
    match (read.dataset.replication().scheme().value, *read.stated().under_partition()) {
        (Some(scheme), Some(stated)) => scheme.has_leader() && stated == UnderPartition::Fail,
        (scheme, _) => confirmed && scheme.is_some_and(Scheme::is_consensus),
    }
}

/// A zone or region whose loss removes a quorum.
pub(crate) struct LostQuorum<'a> {
    pub place: &'a str,
    pub quorum: &'a Quorum,
    /// The replicas there.
    pub replicas: Vec<usize>,
}

/// The affected place with the most replicas among those whose loss removes a quorum. Replicas without a zone stay up.
pub(crate) fn worst_place<'a>(
    quorums: &'a Quorums,
    zones: &'a [String],
    place_of: fn(&str) -> &str,
    failure: Option<&FailureView<'_>>,
) -> Option<LostQuorum<'a>> {
    let mut places: Vec<(&str, Vec<usize>)> = Vec::new();
    for (i, zone) in zones.iter().enumerate() {
        let place = place_of(zone);
        match places.iter_mut().find(|(p, _)| *p == place) {
            Some((_, there)) => there.push(i),
            None => places.push((place, vec![i])),
        }
    }
    let scope = failure.iter().flat_map(|f| f.stated().scope()).flatten().filter(|s| s.contains('/')).collect_vec();
    let struck =
        |place: &str| scope.is_empty() || scope.iter().any(|s| place == &***s || region_of(s) == region_of(place));
    let mut worst: Option<LostQuorum<'a>> = None;
    for (place, replicas) in places.into_iter().filter(|(place, _)| struck(place)) {
        let stopped = missed_quorums(&quorums.all, |i| !replicas.contains(&i)).next();
        // Ties go to the first place, so that the message is deterministic.
        if let Some(quorum) = stopped
            && worst.as_ref().is_none_or(|w| w.replicas.len() < replicas.len())
        {
            worst = Some(LostQuorum { place, quorum, replicas });
        }
    }
    worst.filter(|_| quorums.count > 1)
}

/// The stated zones of the replicas; fewer than `count` if the placement names fewer.
pub(crate) fn stated_zones(w: &System<'_>, d: &DatasetView<'_>, count: usize) -> Option<Vec<String>> {
    let stated = d.replication().stated().placement().as_ref()?;
    let zones = w.zones_of(stated).into_iter().map(|z| z.to_string());
    let pattern = stated.iter().any(|z| z.ends_with('*'));
    Some(if pattern {
        zones.collect_vec().into_iter().cycle().take(count).collect_vec()
    } else {
        zones.take(count).collect_vec()
    })
}
