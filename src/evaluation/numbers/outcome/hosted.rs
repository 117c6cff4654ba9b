//! The outcome for a store whose replicas only its provider knows, from the guarantees in its record.

use super::replicas::{Count, has_region};
use super::{Event, Lost, Writes};
use crate::evaluation::numbers::prelude::*;
use crate::model::brief::catalogue::Ability;
use crate::model::system::loss::{Part, is_zone_up};

impl Count<'_, '_> {
    pub fn hosted(&mut self, event: &Event) -> Option<Writes> {
        let writes = match event {
            Event::Places(lost) if has_region(lost) => self.hosted_places(lost),
            // No provider in the catalogue replaces a region that is only cut off, unless a quorum spans regions.
            Event::Partition(side, _) if has_region(side) => {
                self.out.inputs.require(self.d.product()).map(|_| self.untouched())
            }
            Event::Places(lost) => self.hosted_zones(lost),
            Event::Machines(lost) => self.hosted_machines(*lost),
            // The only instance stays in its zone, on one side of the partition.
            Event::Partition(..) if self.r.deployment().instances() == 1 && self.r.can(Ability::ReplacesMachine) => {
                self.out.inputs.require(self.r.placement()).map(|_| self.untouched())
            }
            Event::Partition(..) | Event::Isolated => self.hosted_machines(1),
        };
        if writes.is_some() || self.out.lost != Lost::Nothing || !matches!(event, Event::Places(_)) {
            self.out.loss_inputs.extend(&self.out.inputs);
        }
        writes
    }

    fn untouched(&mut self) -> Writes {
        self.out.lost = Lost::Nothing;
        Writes::Continue
    }

    fn hosted_machines(&mut self, lost: u64) -> Option<Writes> {
        let product = self.out.inputs.require(self.d.product())?;
        if self.r.can(Ability::NoInstances) || self.r.can(Ability::HidesMachines) {
            return Some(self.untouched());
        }
        let instances = match self.r.deployment().instances() {
            0 if self.r.can(Ability::AlwaysStandby) => 2,
            stated => stated as u64,
        };
        let is_moved = self.r.can(Ability::ReplacesMachine);
        if is_moved || self.r.can(Ability::WritesInZones) && (lost < 2 || self.r.can(Ability::SharedStorage)) {
            self.out.lost = Lost::Nothing;
        } else if product.is_only_asynchronous() {
            self.out.lost = Lost::Recent;
        } else if product.is_hosted() && self.r.stated().placement().is_none() {
            self.out.loss_inputs.wait_for(self.d.at.field("replication.placement"));
        }
        let is_created_again = instances == 1 && (is_moved || self.r.can(Ability::SharedStorage));
        if instances == 0 {
            self.out.inputs.wait_for(self.d.at.field("replication.n"));
            return None;
        }
        if instances <= lost && !is_created_again {
            return Some(self.no_replica("replication.n"));
        }
        self.out.left = (instances > lost).then(|| (instances - lost, instances));
        Some(if self.r.failover_mode().value == Some(FailoverMode::Auto) {
            Writes::AfterFailover
        } else {
            Writes::ByHand
        })
    }

    fn hosted_zones(&mut self, lost: &[Part]) -> Option<Writes> {
        self.out.inputs.require(self.d.product())?;
        if lost.len() > 1 {
            return Some(Writes::Uncovered(phrase!(
                "the provider of {} promises nothing for several zones at once",
                self.d.id
            )));
        }
        if self.r.can(Ability::NoInstances)
            || self.r.can(Ability::AlwaysStandby) && self.r.stated().placement().is_none()
        {
            return self.hosted_machines(1);
        }
        if self.r.stated().placement().is_none() {
            self.out.inputs.wait_for(self.d.at.field("replication.placement"));
            // Its storage is in several zones, wherever its instances run.
            if self.r.can(Ability::SharedStorage) && self.r.can(Ability::WritesInZones) {
                self.out.lost = Lost::Nothing;
            }
            return None;
        }
        self.hosted_places(lost)
    }

    fn hosted_places(&mut self, lost: &[Part]) -> Option<Writes> {
        self.out.inputs.require(self.r.placement())?;
        let (zones, is_region) = (self.r.zones(&mut Provenance::new())?.ok()?, has_region(lost));
        let home = self.r.leader_home().value?;
        let is_near = |zone: &&Id| is_region || region_of(zone) == region_of(&home);
        if zones.iter().filter(is_near).all(|zone| is_zone_up(zone, lost))
            || is_region && self.r.can(Ability::WritesInRegions) && lost.len() == 1
        {
            return Some(self.untouched());
        }
        if !zones.iter().any(|zone| is_zone_up(zone, lost)) {
            self.lose_all(is_region);
            return Some(self.no_replica("replication.placement"));
        }
        let has_standby = zones.iter().filter(is_near).any(|zone| is_zone_up(zone, lost));
        if !is_region && has_standby && !self.r.can(Ability::AsynchronousZones) {
            let writes = self.hosted_machines(1)?;
            let keeps_leader = self.r.stated().leader_home().is_some() && is_zone_up(&home, lost);
            return Some(if keeps_leader { self.untouched() } else { writes });
        }
        if !self.r.can(Ability::AsynchronousRegions) {
            return Some(Writes::Uncovered(phrase!(
                "the provider of {} decides its failover to another region",
                self.d.id
            )));
        }
        if is_zone_up(&home, lost) {
            return Some(self.untouched());
        }
        self.out.lost = if !is_region && self.r.can(Ability::SharedStorage) { Lost::Nothing } else { Lost::Recent };
        Some(Writes::ByHand)
    }
}
