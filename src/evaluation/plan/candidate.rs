//! A placement as a real brief, the verdict on it, and the numbers by which designs are compared.

use std::cmp::Ordering;

use indexmap::IndexSet;

use super::problem::Problem;
use super::products::Offer;
use super::search::{Group, home_of, placements};
use super::shapes::Spread;
use super::{Rejected, Shards, edits, homes, shards};
use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::numbers::latency::access::{Recovery, Times};
use crate::evaluation::numbers::outcome::{Event, Lost, Outcome};
use crate::evaluation::numbers::prelude::{DatasetView, region_of};
use crate::evaluation::numbers::{self, Figure};
use crate::evaluation::promises::{Promises, State};
use crate::evaluation::rules::{
    self, Concern, FindingSummaries, FindingSummary, Grade, Judged, Listed, Method, PromiseKind, Severity,
};
use crate::model::brief::with_edits;
use crate::model::brief::{Brief, Date, Edit, Id, InvariantScope};
use crate::model::system::loss::Part;
use crate::model::system::resolved::Simulates;
use crate::model::system::{Provenance, System};

#[derive(Debug, Clone)]
pub(crate) struct Candidate {
    pub shape: &'static str,
    /// Its shape in a few words.
    pub name: String,
    /// The design with its regions.
    pub description: String,
    pub setup: String,
    pub condition: &'static str,
    pub replicas: usize,
    /// The regions that it uses; that of the leader first.
    pub regions: Vec<String>,
    pub times: Vec<Times>,
    pub recovery: Recovery,
    /// Whether the loss of a region can take acknowledged writes with it.
    pub loses_writes: bool,
    /// The price of its traffic and storage for 30 days, with the currency.
    pub price: Option<(f64, String)>,
    pub shards: Option<Shards>,
    /// Its warnings, and the promises that no method checks.
    pub caveats: Vec<String>,
    pub edits: Vec<Edit>,
    pub(super) brief: Brief,
    pub(super) datasets: Vec<Id>,
    pub adds_site: bool,
    /// The longest time that a latency objective covers, ms.
    pub(super) request_ms: f64,
    storing_regions: usize,
    machines_tolerated: u64,
}

impl Candidate {
    pub(super) fn mean(&self, of: fn(&Times) -> f64) -> f64 {
        self.times.iter().map(|times| times.share * of(times)).sum()
    }

    /// "a write takes about 14ms from us-east-1 and 90ms from eu-west-1", with its condition.
    pub fn in_numbers(&self) -> String {
        let each =
            self.times.iter().map(|t| format!("{} from {}", numbers::show_ms(t.write_ms.round().max(1.0)), t.region));
        let condition = if self.condition.is_empty() { String::new() } else { format!(", only if {}", self.condition) };
        format!("a write takes about {}{condition}", crate::text::join(each.take(3), "and"))
    }

    pub(super) fn slowest(&self) -> Option<&Times> {
        self.times.iter().max_by(|a, b| a.write_ms.total_cmp(&b.write_ms))
    }

    /// The order of designs: those that need no assumption, then those with fewer regions and replicas.
    pub(super) fn simpler(&self, other: &Self) -> Ordering {
        let key = |c: &Self| (!c.condition.is_empty(), c.caveats.len(), c.regions.len(), c.replicas);
        key(self).cmp(&key(other))
    }

    /// Whether it is at least as good in every respect. Times within a tenth or 3 ms are the same.
    pub(super) fn is_as_good_as(&self, other: &Self) -> bool {
        let times = |c: &Self| [c.slowest().map_or(0.0, |t| t.write_ms), c.mean(|t| t.write_ms), c.mean(|t| t.read_ms)];
        let counts = |c: &Self| {
            let recovery = usize::from(c.recovery >= Recovery::ByHand) + usize::from(c.recovery == Recovery::None);
            [
                c.replicas,
                c.regions.len(),
                c.storing_regions,
                recovery,
                c.loses_writes.into(),
                c.condition.len().min(1),
                c.caveats.len(),
            ]
        };
        times(self).iter().zip(times(other)).all(|(own, theirs)| *own <= theirs + (theirs / 10.0).max(3.0))
            && counts(self).iter().zip(counts(other)).all(|(own, theirs)| *own <= theirs)
            && self.machines_tolerated >= other.machines_tolerated
    }
}

const MANY_HOMES: usize = 5;

pub(super) struct Judge<'a> {
    brief: &'a Brief,
    problem: &'a Problem,
    today: Option<Date>,
    /// The findings of the brief as it is.
    before: FindingSummaries,
}

/// The results of a brief that passes.
pub(super) struct Passed {
    figures: Vec<Figure>,
    caveats: Vec<String>,
}

impl<'a> Judge<'a> {
    pub fn new(brief: &'a Brief, problem: &'a Problem, today: Option<Date>) -> Self {
        let present = Judged::new(brief, Method::new(today, Simulates::WithoutReasons).with_samples());
        Self { brief, problem, today, before: present.findings().clone() }
    }

    /// The verdict of `check` on a brief, as far as the placement of some datasets decides it.
    pub fn verdict(
        &self,
        name: &str,
        brief: &Brief,
        datasets: &[Id],
        simulates: Simulates,
    ) -> Result<Passed, Box<Rejected>> {
        let judged = Judged::new(brief, Method::new(self.today, simulates).with_samples());
        let is_ours = |at: &crate::model::system::FieldRef| {
            at.kind == "dataset" && at.id.is_some_and(|id| datasets.contains(&id))
        };
        let is_related = |key: &&FindingSummary| {
            let is_new = self.before.open.iter().all(|old| old.id() != key.id() || old.grade() > key.grade());
            let is_elsewhere = key.at.iter().any(|at| at.kind == "dataset");
            key.at.iter().any(is_ours) || !is_elsewhere && (is_new || key.rule.concern == Concern::Latency)
        };
        // A missed latency objective is an open point while round trips are estimates, but no reason to offer the design.
        let is_estimated = |key: &FindingSummary| key.waits_for.iter().any(|at| at.field == "rtt");
        let is_missed =
            |key: &FindingSummary| key.rule.concern == Concern::Latency && key.rule.severity == Severity::Error;
        let rejects = |key: &&FindingSummary| key.grade() == Grade::Error || is_missed(key) && is_estimated(key);
        let related = || judged.findings().open.iter().filter(is_related);
        if let Some(key) =
            related().filter(rejects).min_by_key(|key| (key.rule.concern == Concern::Latency, rules::rank(*key)))
        {
            let text = judged.in_full(key).map(|finding| finding.text);
            let text = text.unwrap_or_else(|| key.rule.title.to_owned());
            let (line, subject) = (text.lines().next().unwrap_or_default(), key.at.first().and_then(|at| at.id));
            let reason = subject.and_then(|id| line.strip_prefix(&format!("{id}: "))).unwrap_or(line).to_owned();
            return Err(Box::new(Rejected {
                name: name.to_owned(),
                reason,
                rule: Some(key.rule.id),
                brief: Some(brief.clone()),
            }));
        }
        let warnings = related().filter(|key| key.grade() == Grade::Warning);
        let mut caveats: IndexSet<String> =
            warnings.map(|key| format!("{} ({})", key.rule.title, key.rule.id)).collect();
        for promise in Promises::of_variant(&judged).all().iter().filter(|promise| is_ours(&promise.at)) {
            if promise.state == State::NotChecked && matches!(promise.kind, PromiseKind::NoLoss | PromiseKind::Recovery)
            {
                caveats.insert(promise.evidence.to_string());
            }
        }
        Ok(Passed { figures: judged.into_figures(), caveats: caveats.into_iter().collect_vec() })
    }

    /// The best placements of a shape, judged.
    pub fn offer(&self, offer: &Offer) -> Vec<Result<Candidate, Box<Rejected>>> {
        let unplaced =
            |reason: String| Box::new(Rejected { name: offer.shape.name.to_owned(), reason, rule: None, brief: None });
        let dataset = self.brief.dataset.get(&self.problem.dataset);
        let global =
            dataset.iter().flat_map(|d| d.invariants.elements()).any(|x| x.scope == Some(InvariantScope::Global));
        match placements(self.problem, offer) {
            Ok(all) if offer.shape.spread == Spread::Homes && global && !all.is_empty() => {
                vec![Err(unplaced("an invariant spans all data, so no home can enforce it alone".to_owned()))]
            }
            Ok(all) => all
                .iter()
                .map(|groups| {
                    // Homes are independent, so among many the one with the farthest neighbour can reject them all at little cost.
                    let reach = |group: &&Group| group.get(1).map_or(0.0, |next| self.problem.ms[group[0]][*next]);
                    let is_divisible = self.brief.workload.len() == 1 && groups.len() > MANY_HOMES;
                    if let Some(widest) =
                        groups.iter().max_by(|a, b| reach(a).total_cmp(&reach(b))).filter(|_| is_divisible)
                    {
                        let (brief, _, datasets) = self.built(offer, std::slice::from_ref(widest)).map_err(unplaced)?;
                        self.verdict(offer.shape.name, &brief, &datasets, Simulates::Never)?;
                    }
                    self.candidate(offer, groups, self.built(offer, groups).map_err(unplaced)?)
                })
                .collect_vec(),
            Err(reason) => vec![Err(unplaced(reason))],
        }
    }

    /// The brief with a placement, its edits, and its datasets.
    fn built(&self, offer: &Offer, groups: &[Group]) -> Result<(Brief, Vec<Edit>, Vec<Id>), String> {
        let (problem, w) = (self.problem, System::new(self.brief));
        let d = w.dataset(&problem.dataset).ok_or("the dataset is missing")?;
        let readers = || groups.iter().flat_map(|group| edits::read_sites(problem, &d, offer, group));
        // Services run beside the replicas that can lead, and beside those near clients.
        let is_near_clients =
            |site: &usize| problem.clients.iter().any(|clients| home_of(problem, clients) == Some(*site));
        let leading = usize::try_from(problem.regions_lost).unwrap_or(usize::MAX).max(1);
        let storing =
            groups.iter().flat_map(|group| edits::counts(offer, group).enumerate()).filter(|(_, (_, n))| *n > 0);
        let storing =
            storing.filter(|(i, (site, _))| *i <= leading || is_near_clients(site)).map(|(_, (site, _))| site);
        let serving: Vec<usize> = storing.chain(readers()).collect::<IndexSet<_>>().into_iter().collect_vec();
        let sites: Vec<usize> =
            groups.concat().into_iter().chain(readers()).collect::<IndexSet<_>>().into_iter().collect_vec();
        let mut all = [edits::regions(problem, self.brief, &sites), edits::services(problem, &w, &serving)].concat();
        let mut datasets = vec![problem.dataset];
        if offer.shape.spread == Spread::Homes {
            let split;
            (split, datasets) = homes::split(problem, &d, &groups.iter().map(|group| group[0]).collect_vec());
            all.extend(split);
        }
        let prepared = with_edits(self.brief, &all).map_err(refusal)?;
        let w = System::new(&prepared);
        let each = datasets.iter().filter_map(|id| w.dataset(id)).zip(groups);
        let placed: Vec<Edit> = each
            .flat_map(|(d, group)| [edits::replication(problem, &d, offer, group), shards::edits(&d)].concat())
            .collect_vec();
        let brief = with_edits(&prepared, &placed).map_err(refusal)?;
        Ok((brief, [all, placed].concat(), datasets))
    }

    fn candidate(
        &self,
        offer: &Offer,
        groups: &[Group],
        (brief, edits, datasets): (Brief, Vec<Edit>, Vec<Id>),
    ) -> Result<Candidate, Box<Rejected>> {
        let (problem, shape) = (self.problem, offer.shape);
        let Passed { figures, mut caveats } = self.verdict(shape.name, &brief, &datasets, Simulates::Never)?;
        let w = System::new(&brief);
        let views: Vec<DatasetView<'_>> = datasets.iter().filter_map(|id| w.dataset(id)).collect_vec();
        let names: Vec<Vec<&str>> =
            groups.iter().map(|group| group.iter().map(|i| &*problem.sites[*i].name).collect_vec()).collect_vec();
        let zones: Vec<Id> =
            views.iter().flat_map(|d| w.zones_of(&d.replication().placement().value.unwrap_or_default())).collect_vec();
        let storing: IndexSet<&str> = zones.iter().map(|zone| region_of(zone)).collect();
        let regions: IndexSet<&str> = names.concat().into_iter().chain(storing.iter().copied()).collect();
        let readers = &regions.as_slice()[names.concat().iter().collect::<IndexSet<_>>().len()..];
        let readers = if readers.is_empty() {
            String::new()
        } else {
            format!("; a read replica in {}", crate::text::join(readers, "and"))
        };
        let fixed = offer
            .design
            .only_in
            .iter()
            .find(|(_, set)| set.iter().all(|name| regions.contains(name.as_str())) && set[2] == names[0][2]);
        let times = problem.clients.iter().filter_map(|clients| {
            let own = groups.iter().position(|group| Some(group[0]) == home_of(problem, clients)).unwrap_or(0);
            Times::of(&views[own], &clients.region, clients.share)
        });
        let (first, lost) = (&views[0], [Part::Region(names[0][0].into())]);
        let cut = Outcome::of(first, &Event::cut(&w, lost[0].clone()));
        if cut.lost == Lost::Recent {
            let reason = format!("if {} is cut off and not down, it loses {}", names[0][0], cut.loss_in_words(first));
            if matches!(*first.stated().rpo(), Some(crate::model::brief::Or::A(rpo)) if cut.lost_ms(first) > rpo.get())
            {
                return Err(Box::new(Rejected { name: shape.name.to_owned(), reason, rule: None, brief: None }));
            }
            caveats.push(reason);
        }
        let own = &offer.design.setup;
        let setup = [
            fixed.map_or_else(|| own.clone(), |(name, _)| format!("{own} {name}")),
            problem.family.settings(w.written(), first.id),
        ];
        let prices = views.iter().filter_map(numbers::cost::monthly_price);
        let requests = figures.iter().filter(|f| (f.id, f.part) == ("D60", "")).filter_map(|f| f.amount.number());
        Ok(Candidate {
            shape: shape.id,
            name: shape.name.to_owned(),
            description: shape.describe(&names) + &readers,
            setup: setup.into_iter().filter(|part| !part.is_empty()).collect_vec().join("; "),
            condition: offer.condition,
            replicas: zones.len(),
            storing_regions: storing.len(),
            regions: regions.iter().map(ToString::to_string).collect_vec(),
            times: times.collect_vec(),
            recovery: Recovery::after(first, &lost),
            loses_writes: Outcome::of(first, &Event::Places(lost.to_vec())).lost >= Lost::Recent,
            price: prices.reduce(|(sum, unit), (more, _)| (sum + more, unit)),
            shards: Shards::of(first, &figures),
            machines_tolerated: first.quorums(&mut Provenance::new()).map_or(1, |quorums| quorums.tolerance()),
            adds_site: groups.concat().iter().any(|site| problem.sites[*site].is_added),
            request_ms: requests.fold(0.0, f64::max),
            caveats,
            edits,
            datasets,
            brief: brief.clone(),
        })
    }
}

fn refusal(problems: Vec<crate::model::brief::Problem>) -> String {
    crate::text::join(problems, "and")
}
