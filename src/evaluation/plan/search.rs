//! The best regions for a shape. Every site is tried as the leader, and the other regions by branch and bound.

use std::cmp::Ordering;

use super::problem::{Clients, Problem};
use super::products::Offer;
use super::shapes::Spread;
use crate::collect::CollectVec;
use crate::order::Order;
use crate::text::count;

/// Sites by their index: that of the leader, then the others in the order of the shape.
pub(super) type Group = Vec<usize>;

/// Compared in order; less is better. The first `DECIDING` values never fall when a site is replaced by a farther one.
type Cost = [f64; 5];
const DECIDING: usize = 2;

fn compare(a: &[f64], b: &[f64]) -> Ordering {
    a.iter().zip(b).map(|(a, b)| a.total_cmp(b)).find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
}

/// The writes that a placement is made fast for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Aim {
    Slowest,
    Mean,
}

struct Search<'a> {
    problem: &'a Problem,
    offer: &'a Offer,
    clients: &'a [Clients],
    aim: Aim,
}

impl Search<'_> {
    /// The time from a site until enough replicas have a write, without the first `skipped` regions of the group.
    fn wait(&self, group: &[usize], skipped: usize) -> f64 {
        let (shape, from) = (self.offer.shape, &self.problem.ms[group[skipped]]);
        let replicas = || group.iter().zip(shape.replicas).skip(skipped).filter(|(_, n)| **n > 0);
        let needed = shape.acknowledging.min(replicas().map(|(_, n)| n).sum());
        let within = |ms: f64| replicas().filter(|(site, _)| from[**site] <= ms).map(|(_, n)| n).sum::<usize>();
        replicas().map(|(site, _)| from[*site]).filter(|ms| within(*ms) >= needed).fold(f64::INFINITY, f64::min)
    }

    /// The round trip to a site for the farthest clients that count, and on average.
    fn reach(&self, site: usize) -> (f64, f64) {
        let beyond = |ms: f64| self.clients.iter().filter(|c| c.ms[site] >= ms).map(|c| c.share).sum::<f64>();
        let counting = self.clients.iter().map(|c| c.ms[site]);
        let counting = counting.filter(|ms| beyond(*ms) > self.problem.may_be_slow.unwrap_or(0.0) + 1e-9);
        let total: f64 = self.clients.iter().map(|c| c.share).sum();
        (counting.fold(0.0, f64::max), self.clients.iter().map(|c| c.share * c.ms[site]).sum::<f64>() / total)
    }

    fn cost(&self, group: &[usize]) -> Cost {
        let ((slowest, mean), wait) = (self.reach(group[0]), self.wait(group, 0));
        let (first, second) = if self.aim == Aim::Slowest { (slowest, mean) } else { (mean, slowest) };
        let outside = group.iter().filter(|site| !self.problem.sites[**site].may_store).count();
        let after_loss = group.get(1).map_or(0.0, |next| self.reach(*next).1 + self.wait(group, 1));
        let spread: f64 = group.iter().map(|site| self.problem.ms[group[0]][*site]).sum();
        [first + wait, second + wait, outside as f64, after_loss, spread]
    }

    /// Whether a site can take a position of the group.
    fn fits(&self, group: &[usize], site: usize) -> bool {
        let (one, position, offer) = (&self.problem.sites[site], group.len(), self.offer);
        let replicas = offer.shape.replicas[position];
        let own = self.problem.sites.iter().filter(|site| !site.is_added).count();
        let added = group.iter().filter(|site| self.problem.sites[**site].is_added).count() + usize::from(one.is_added);
        (one.may_store || replicas == 0)
            && (offer.design.among.is_empty() || offer.design.among.contains(&one.name))
            && (offer.shape.replicas.len() > 1 || one.zones.len() >= replicas)
            && added <= offer.shape.replicas.len().saturating_sub(own)
            && (!one.is_added || position > 0 && (position >= own || replicas > 0))
            && group.iter().all(|other| self.problem.ms[*other][site] <= offer.longest_ms || replicas == 0)
    }

    /// Completes a group from `rest`, the sites by their distance from the leader. Data goes to the nearer ones.
    fn complete(&self, group: &mut Group, rest: &[usize], all: &[usize], best: &mut Option<(Cost, Group)>) {
        let replicas = self.offer.shape.replicas;
        if group.len() == replicas.len() {
            let cost = self.cost(group);
            if best.as_ref().is_none_or(|(least, _)| compare(&cost, least).is_lt()) {
                *best = Some((cost, group.clone()));
            }
            return;
        }
        let rest = if replicas[group.len()] == 0 { all } else { rest };
        for (i, site) in rest.iter().enumerate() {
            // All later positions are at least as far away as this one.
            let bound: Group = group.iter().copied().chain(std::iter::repeat(*site)).take(replicas.len()).collect_vec();
            if best
                .as_ref()
                .is_some_and(|(least, _)| compare(&self.cost(&bound)[..DECIDING], &least[..DECIDING]).is_gt())
            {
                break;
            }
            if !group.contains(site) && self.fits(group, *site) {
                group.push(*site);
                self.complete(group, &rest[i + 1..], all, best);
                group.pop();
            }
        }
    }

    /// The best group with one of some leaders.
    fn best(&self, leaders: &[usize]) -> Option<Group> {
        let (sites, mut best) = (&self.problem.sites, None);
        if !self.offer.design.only_in.is_empty() {
            let index = |name: &String| sites.iter().position(|site| site.name == *name && site.may_store);
            let sets = self
                .offer
                .design
                .only_in
                .iter()
                .filter_map(|(_, set)| set.iter().map(index).collect::<Option<Group>>());
            let groups =
                sets.flat_map(|set| [vec![set[1], set[0], set[2]], set]).filter(|set| leaders.contains(&set[0]));
            return groups.min_by(|a, b| compare(&self.cost(a), &self.cost(b)));
        }
        let mut leaders: Vec<usize> = leaders.iter().copied().filter(|site| self.fits(&[], *site)).collect_vec();
        // A good leader first gives a tight bound.
        let mean: Vec<f64> = (0..sites.len()).map(|site| self.reach(site).1).collect_vec();
        leaders.order_by(|a, b| mean[*a].total_cmp(&mean[*b]));
        for leader in leaders {
            let others = by_distance(&self.problem.ms[leader]);
            self.complete(&mut vec![leader], &others, &others, &mut best);
        }
        best.map(|(_, group)| group)
    }
}

fn by_distance(ms: &[f64]) -> Vec<usize> {
    let mut all: Vec<usize> = (0..ms.len()).collect_vec();
    all.order_by(|a, b| ms[*a].total_cmp(&ms[*b]));
    all
}

/// The nearest site of some clients that may store the data.
pub(super) fn home_of(problem: &Problem, clients: &Clients) -> Option<usize> {
    by_distance(&clients.ms).into_iter().find(|i| problem.sites[*i].may_store && !problem.sites[*i].is_added)
}

/// The placements of a shape that are worth judging, each as its groups of replicas; none where the shape is pointless.
/// The error says why the sites cannot hold it.
pub(super) fn placements(problem: &Problem, offer: &Offer) -> Result<Vec<Vec<Group>>, String> {
    let shape = offer.shape;
    let mut homes: Vec<usize> = Vec::new();
    for home in problem.clients.iter().filter_map(|clients| home_of(problem, clients)) {
        homes.extend(Some(home).filter(|home| !homes.contains(home)));
    }
    let too_few = || {
        let storing =
            shape.replicas.iter().filter(|n| **n > 0).count().max(usize::from(shape.spread == Spread::NearClients) + 1);
        let allowed = problem.sites.iter().filter(|site| site.may_store).count();
        match () {
            () if allowed < storing => {
                format!("it stores data in {}, but only {allowed} can be used", count(storing, "region"))
            }
            () if problem.sites.len() < shape.replicas.len() => format!("it needs {} sites", shape.replicas.len()),
            () if storing == 1 => "no region that can be used has three zones".to_owned(),
            () if offer.longest_ms.is_finite() => format!("no regions are within {}ms of each other", offer.longest_ms),
            () => format!("{} does not offer it in the regions that can be used", problem.family.record.title),
        }
    };
    let search = |clients, aim| Search { problem, offer, clients, aim };
    match shape.spread {
        Spread::AroundLeader if shape.replicas.len() > 3 && problem.regions_lost < 2 => Ok(Vec::new()),
        Spread::AroundLeader => {
            let aims =
                if problem.may_be_slow.is_some() { [Aim::Slowest, Aim::Mean] } else { [Aim::Mean, Aim::Slowest] };
            let leaders: Vec<usize> = (0..problem.sites.len()).collect_vec();
            let best = |aim| Some(vec![search(&problem.clients, aim).best(&leaders)?]);
            let mut all = aims.into_iter().map(best).collect::<Option<Vec<_>>>().ok_or_else(too_few)?;
            all.dedup();
            Ok(all)
        }
        Spread::Homes if homes.len() < 2 => Ok(Vec::new()),
        Spread::Homes => {
            let groups = homes.iter().map(|home| {
                let own = problem.clients.iter().position(|clients| home_of(problem, clients) == Some(*home))?;
                search(&problem.clients[own..=own], Aim::Mean).best(&[*home])
            });
            let groups: Vec<Group> = groups.collect::<Option<_>>().ok_or_else(too_few)?;
            let added = |site: &&usize| problem.sites[**site].is_added;
            let added: std::collections::BTreeSet<_> = groups.iter().flatten().filter(added).collect();
            if added.len() > 1 {
                return Err(format!("it needs {} more than those given", count(added.len(), "region")));
            }
            Ok(vec![groups])
        }
        Spread::NearClients if homes.len() < 2 && problem.regions_lost == 0 => Ok(Vec::new()),
        Spread::NearClients => {
            let least = usize::try_from(problem.regions_lost).unwrap_or(usize::MAX).saturating_add(1);
            let near = by_distance(&problem.ms[*homes.first().ok_or_else(too_few)?]);
            let more: Vec<usize> =
                near.into_iter().filter(|i| problem.sites[*i].may_store && !homes.contains(i)).collect_vec();
            homes.extend(more.iter().take(least.saturating_sub(homes.len())));
            if homes.len() < 2 { Err(too_few()) } else { Ok(vec![vec![homes]]) }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::fmt::Write;

    use rand::{RngExt, SeedableRng};

    use super::*;
    use crate::evaluation::plan::Request;
    use crate::geography::REGIONS;
    use crate::model::system::System;

    /// Every sequence of different sites of a length.
    fn sequences(sites: usize, length: usize) -> Vec<Group> {
        let longer = |all: Vec<Group>, _| {
            let each = |some: Group| {
                (0..sites).filter(|i| !some.contains(i)).map(|i| [&some[..], &[i]].concat()).collect::<Vec<_>>()
            };
            all.into_iter().flat_map(each).collect()
        };
        (0..length).fold(vec![Vec::new()], longer)
    }

    #[test]
    fn the_search_finds_writes_as_fast_as_trying_everything() {
        let mut rng = rand_xoshiro::Xoshiro256PlusPlus::seed_from_u64(1);
        for round in 0..20 {
            let mut names = indexmap::IndexSet::new();
            while names.len() < 7 {
                names.insert(REGIONS[rng.random_range(0..34)].name);
            }
            let product = ["postgres", "etcd", "cassandra"][round % 3];
            let mut text = format!(
                "schema = 4\ndataset.d.product = '{product}'\n[workload.w]\ndatasets = ['d']\n\
                 client_regions = {{ {} = 0.7, {} = 0.2, {} = 0.1 }}\n",
                names[0], names[1], names[2]
            );
            names
                .iter()
                .for_each(|name| _ = writeln!(text, "[region.{name}]\nzone = {{ a = {{}}, b = {{}}, c = {{}} }}"));
            let brief = crate::model::brief::read(&text).unwrap();
            let problem = Problem::new(&System::new(&brief), Request::default()).unwrap();
            for offer in problem.family.offers.iter().filter(|offer| offer.shape.spread == Spread::AroundLeader) {
                for aim in [Aim::Slowest, Aim::Mean] {
                    let search = Search { problem: &problem, offer, clients: &problem.clients, aim };
                    let found = search.cost(&search.best(&[0, 1, 2, 3, 4, 5, 6]).unwrap());
                    let costs = sequences(7, offer.shape.replicas.len()).into_iter().map(|group| search.cost(&group));
                    let least = costs.min_by(|a, b| compare(a, b)).unwrap();
                    assert!(
                        compare(&found[..DECIDING], &least[..DECIDING]).is_eq(),
                        "{} {aim:?}\n{text}",
                        offer.shape.id
                    );
                }
            }
        }
    }
}
