//! The deployments for which a fact holds.

use std::fmt;
use std::str::FromStr;

use indexmap::IndexSet;
use serde::Deserialize;

use super::record::{Fact, Parsed};
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::{Arbiter, Brief, Replication, Scheme};

/// `2` or `2+`.
#[derive(Debug, Clone, Copy)]
struct Count {
    least: usize,
    or_more: bool,
}

impl FromStr for Count {
    type Err = std::num::ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Ok(Self { least: text.trim_end_matches('+').parse()?, or_more: text.ends_with('+') })
    }
}

/// All its keys must hold, and none does for a value that the brief leaves open.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Condition {
    /// Instances and zones are those of the region of the leader.
    instances: Option<Parsed<Count>>,
    zones: Option<Parsed<Count>>,
    regions: Option<Parsed<Count>>,
    scheme: Option<Parsed<Scheme>>,
    arbiter: Option<Parsed<Arbiter>>,
    /// A witness votes, and the other voters are just a majority or fewer.
    majority_needs_all_data: bool,
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let counted = |count: Option<Parsed<Count>>, noun| {
            count.map(|Parsed(n)| crate::text::count(n.least, noun) + if n.or_more { " or more" } else { "" })
        };
        let all = [
            counted(self.instances, "instance"),
            counted(self.zones, "zone"),
            counted(self.regions, "region"),
            self.scheme.map(|scheme| format!("the scheme `{}`", scheme.0)),
            self.arbiter.map(|arbiter| format!("the arbiter `{}`", arbiter.0)),
            self.majority_needs_all_data.then(|| "a witness and no spare voter".to_owned()),
        ];
        f.write_str(&crate::text::join(all.into_iter().flatten(), "and"))
    }
}

/// The stated replication of a dataset, as conditions see it.
#[derive(Clone, Copy)]
pub(crate) struct Deployment<'a> {
    pub brief: &'a Brief,
    pub replication: &'a Replication,
}

impl<'a> Deployment<'a> {
    /// The number of instances, whichever field states it.
    fn members(self) -> Option<usize> {
        let r = self.replication;
        let voting = r.voters.map(|voters| voters + r.witnesses.unwrap_or(0));
        let single = (r.scheme == Some(Scheme::None)).then_some(1);
        r.n.or(voting).or(single).map(|members| members as usize)
    }

    fn majority_needs_all_data(self) -> bool {
        let r = self.replication;
        let witnesses = r.witnesses.unwrap_or(0);
        let listed = Some(self.places().len() as u64).filter(|listed| *listed > 0);
        // Without any count, the group has the three voters that all other results take.
        let with_data = r.voters.or(r.n.or(listed).map(|members| members.saturating_sub(witnesses))).unwrap_or(3);
        witnesses > 0 && with_data <= with_data.midpoint(witnesses) + 1
    }

    /// The region and the zone of each instance; a pattern without a number stands for one in each of its zones.
    fn places(self) -> Vec<(&'a str, &'a str)> {
        let mut all = Vec::new();
        for (region, zone) in self.replication.placement.elements().filter_map(|name| name.split_once('/')) {
            for (id, own) in self.brief.region.iter().filter(|(id, _)| ["*", id.text()].contains(&region)) {
                all.extend(
                    own.zone.keys().filter(|own| ["*", own.text()].contains(&zone)).map(|own| (id.text(), own.text())),
                );
            }
        }
        let stated = self.members().unwrap_or(all.len());
        all.into_iter().cycle().take(stated).collect_vec()
    }

    fn home_zones(self) -> Vec<&'a str> {
        let (all, home) = (self.places(), self.replication.leader_home.as_ref());
        let home = home.and_then(|home| home.split('/').next()).or(all.first().map(|(region, _)| *region));
        all.into_iter().filter(|(region, _)| Some(*region) == home).map(|(_, zone)| zone).collect_vec()
    }

    /// The instances in the region of the leader; 0 if that is not stated.
    pub fn instances(self) -> usize {
        match self.replication.placement {
            Some(_) => self.home_zones().len(),
            None => self.members().unwrap_or(0),
        }
    }

    /// A provider that is left to place the instances puts each in its own zone.
    fn zones(self) -> usize {
        if self.replication.placement.is_none() && self.replication.scheme == Some(Scheme::ExternalManaged) {
            return self.instances();
        }
        // So does one of a cluster, as far as the first region has zones.
        if self.replication.placement.is_none()
            && self.replication.scheme.is_none_or(|own| own == Scheme::SingleLeaderSyncall)
        {
            return self.instances().min(self.brief.region.values().next().map_or(0, |region| region.zone.len()));
        }
        self.home_zones().into_iter().collect::<IndexSet<_>>().len()
    }

    pub fn meets(self, fact: &Fact) -> bool {
        let (Some(when), r) = (&fact.when, self.replication) else { return true };
        let has = |wanted: Option<Parsed<Count>>, count: &dyn Fn() -> usize| {
            wanted.is_none_or(|Parsed(n)| if n.or_more { count() >= n.least } else { count() == n.least })
        };
        when.scheme.is_none_or(|scheme| r.scheme == Some(scheme.0))
            && when.arbiter.is_none_or(|arbiter| r.failover.as_ref().and_then(|f| f.arbiter) == Some(arbiter.0))
            && (!when.majority_needs_all_data || self.majority_needs_all_data())
            && has(when.instances, &|| self.instances())
            && has(when.zones, &|| self.zones())
            && has(when.regions, &|| self.places().into_iter().map(|(region, _)| region).collect::<IndexSet<_>>().len())
    }
}
