//! The services and datasets that a composite availability is made of.

use crate::evaluation::numbers::copies::{Copies, all_copies};
use crate::evaluation::numbers::needs::dependencies;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::availability as av;
use crate::formulas::availability::Availability;

/// A service or dataset that a composite availability is made of.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Factor<'a> {
    kind: &'static str,
    /// Its name.
    pub name: &'a str,
    /// Its availability.
    pub up: Availability,
    /// The share of the requests that need it.
    pub share: f64,
}

impl Factor<'_> {
    pub fn is_service(&self) -> bool {
        self.kind == "service"
    }

    /// Whether it is calculated from replicas, and not measured or promised.
    pub fn is_calculated(&self) -> bool {
        self.kind == "dataset"
    }

    /// The share of all requests that it fails.
    pub fn cost(&self) -> f64 {
        self.share * self.up.down()
    }
}

/// The parts of a composite availability.
pub(crate) struct Factors<'a> {
    /// Each service and dataset, with its availability.
    pub parts: Vec<Factor<'a>>,
    /// Datasets whose availability is unknown.
    pub without: Vec<Unknown<'a>>,
    /// Soft dependencies, which are excluded because requests succeed without them.
    pub soft: Vec<&'a str>,
    /// Services excluded because their availability is not stated, with the share of requests that need each.
    pub unstated: Vec<(&'a str, f64)>,
}

impl Factors<'_> {
    /// The label of a part: its name, with its kind where a service and a dataset have the same.
    pub fn called(&self, part: &Factor<'_>) -> String {
        let alike = self.parts.iter().filter(|p| p.name == part.name).count();
        if alike > 1 { format!("{} {}", part.kind, part.name) } else { part.name.to_owned() }
    }

    /// The part that costs the most availability, in words.
    pub fn weakest(&self) -> Option<Phrase> {
        let part = self.parts.iter().max_by(|a, b| a.cost().total_cmp(&b.cost()))?;
        let has_namesake = self.parts.iter().filter(|other| other.name == part.name).count() > 1;
        let name =
            if has_namesake { phrase!("{} {}", part.kind, Named(part.name)) } else { Phrase::of(Named(part.name)) };
        let up = show_availability(part.up.up(), part.up.down());
        let by = needed_by(part.share);
        Some(match self.parts.len() {
            1 => phrase!("{name} alone has {up}{by}"),
            n => phrase!("weakest of {n}: {name} {up}{by}"),
        })
    }
}

/// A dataset whose availability cannot be calculated.
pub(crate) struct Unknown<'a> {
    /// Its name.
    pub name: &'a str,
    /// Why, in the user's words.
    pub why: String,
    /// The field to change.
    pub at: FieldRef,
}

impl<'a> Unknown<'a> {
    /// A dataset whose replicas cannot even be counted.
    fn uncounted(d: &DatasetView<'a>) -> Self {
        let r = d.replication();
        let elsewhere = r.stated().scheme().filter(|s| matches!(s, Scheme::ExternalManaged | Scheme::Custom));
        let (why, field) = match elsewhere {
            Some(_) => (format!("the availability of {} is not stated", d.id), "availability"),
            None => (format!("the placement of {} is not stated", d.id), "replication.placement"),
        };
        Self { name: d.id, why, at: d.at.field(field) }
    }
}

/// The factors of a workload's composite availability; None when its entry or an availability is not known.
pub(crate) fn factors<'a>(
    w: &'a System<'a>,
    workload: &WorkloadView<'a>,
    all: &[Option<Copies>],
    t: &mut Provenance,
) -> Option<Factors<'a>> {
    gathered(w, workload, all, t, false)
}

/// The same without the services whose availability is not stated, which are assumed to meet any requirement.
pub(crate) fn stated_factors<'a>(
    w: &'a System<'a>,
    workload: &WorkloadView<'a>,
    t: &mut Provenance,
) -> Option<Factors<'a>> {
    gathered(w, workload, all_copies(w), t, true)
}

fn gathered<'a>(
    w: &'a System<'a>,
    workload: &WorkloadView<'a>,
    all: &[Option<Copies>],
    t: &mut Provenance,
    only_stated: bool,
) -> Option<Factors<'a>> {
    let needs = dependencies(w, workload)?;
    t.take(workload.entry_service());
    let mut found = Factors { parts: Vec::new(), without: Vec::new(), soft: needs.soft.clone(), unstated: Vec::new() };
    for need in &needs.services {
        // A client app or device is outside the service being offered.
        if *need.service.stated().role() == Some(ServiceRole::Client) {
            continue;
        }
        let known = need.service.availability();
        if only_stated && !known.stated() {
            found.unstated.push((need.service.id, need.share));
            continue;
        }
        if let Some(call) = &need.call {
            t.take(call.client_avail_dependency());
        }
        let up = Availability::new(t.take(known)?.get()).ok()?;
        found.parts.push(Factor { kind: "service", name: need.service.id.as_ref(), up, share: need.share });
    }
    t.extend(needs.shares);
    let writes = t.num(workload.mix_writes()).is_some_and(|x| x > 0.0);
    for (place, share) in needs.datasets {
        let Some((name, _)) = w.stated().dataset().get_index(*place) else { continue };
        if let Some(promised) = w.dataset(name).map(|d| d.availability()).filter(|known| known.value.is_some()) {
            let up = Availability::new(t.take(promised)?.get()).ok()?;
            found.parts.push(Factor { kind: "store", name, up, share: *share });
            continue;
        }
        let Some(c) = &all[*place] else {
            found.without.extend(w.dataset(name).map(|d| Unknown::uncounted(&d)));
            continue;
        };
        // Replicas without a stated placement count as being in one zone, which says nothing about the design.
        let unplaced =
            |d: DatasetView<'_>| d.replication().n().value > Some(1) && d.replication().stated().placement().is_none();
        if only_stated && !found.unstated.is_empty() && w.dataset(name).is_some_and(unplaced) {
            found.without.extend(w.dataset(name).map(|d| Unknown::uncounted(&d)));
            continue;
        }
        t.extend(&c.trace);
        match (&c.read, &c.write) {
            (Ok(read), Ok(write)) => {
                let worse = if writes && write.down() > read.down() { *write } else { *read };
                found.parts.push(Factor { kind: "dataset", name, up: worse, share: *share });
            }
            (Err(why), _) | (_, Err(why)) => {
                let at = FieldRef::entity("dataset", name).field("replication.placement");
                found.without.push(Unknown { name, why: format!("{name}: {why}"), at });
            }
        }
    }
    Some(found).filter(|f| only_stated || !f.parts.is_empty())
}

/// The requirement of an objective on the services whose availability is not stated, in words; None where all are
/// stated, or where the stated ones alone miss it.
pub(crate) fn needed(w: &System<'_>, workload: &WorkloadView<'_>, objective: f64) -> Option<Phrase> {
    let found = stated_factors(w, workload, &mut Provenance::new()).filter(|found| !found.unstated.is_empty())?;
    let left = 1.0 - objective - composite(&found.parts).map_or(0.0, Availability::down);
    // The rest of the budget, in equal parts.
    let each = left / found.unstated.iter().map(|(_, share)| share).sum::<f64>();
    // Rounded so that the printed value is enough.
    let digit = 10_f64.powf(each.log10().floor() - 1.0);
    let up = Availability::from_down(((each / digit + 1e-6).floor() * digit).min(1.0)).ok().filter(|_| left > 0.0)?;
    let who = match found.unstated.as_slice() {
        [(one, _)] => phrase!("{} needs", Named(one)),
        few if few.len() < 4 => phrase!("{} need", few.iter().map(|(name, _)| Named(name)).joined(", ")),
        many => phrase!("each of {} services needs", many.len()),
    };
    Some(phrase!("{who} {}", show_availability(up.up(), up.down())))
}

/// The availability of a request that may need all of these parts.
pub(crate) fn composite(parts: &[Factor<'_>]) -> crate::formulas::Result<Availability> {
    let shares: Vec<(Availability, f64)> = parts.iter().map(|p| (p.up, p.share)).collect_vec();
    av::needed_by(&shares)
}

/// A suffix for a part's name when only some requests need it.
pub(crate) fn needed_by(share: f64) -> String {
    if share < 1.0 { format!(", needed by {}% of requests", show_short(share * 100.0)) } else { String::new() }
}
