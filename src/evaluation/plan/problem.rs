//! The input of the search: the clients, the sites that can hold replicas, and the round trips between them.

use super::products::Family;
use super::{Candidate, Error, Request};
use crate::collect::CollectVec;
use crate::evaluation::numbers::distance::between;
use crate::evaluation::numbers::latency::access::clients;
use crate::evaluation::numbers::prelude::DatasetView;
use crate::geography::{self, PROVIDERS, REGIONS};
use crate::model::brief::{FailureMode, Id, Or, Sli};
use crate::model::system::{Provenance, System};
use crate::text::number::whole_percent;
use crate::text::{count, join, some_of};

/// The site that is added to two regions whose places are not known.
const THIRD: &str = "third";

/// A region that can hold replicas or an arbiter.
#[derive(Debug, Clone)]
pub(super) struct Site {
    pub name: String,
    pub zones: Vec<String>,
    /// Whether the residency of the data allows it.
    pub may_store: bool,
    /// Whether it is a third site beyond the regions of the brief.
    pub is_added: bool,
}

#[derive(Debug, Clone)]
pub(super) struct Clients {
    pub region: String,
    pub share: f64,
    /// The round trip to each site, ms.
    pub ms: Vec<f64>,
}

#[derive(Debug, Clone)]
pub(super) struct Problem {
    pub dataset: Id,
    pub family: Family,
    pub sites: Vec<Site>,
    /// The round trips between the sites, ms.
    pub ms: Vec<Vec<f64>>,
    /// The largest share first.
    pub clients: Vec<Clients>,
    /// The regions that may be lost at once.
    pub regions_lost: u64,
    /// The share of the requests that the latency objective lets be slow; `None` without an objective.
    pub may_be_slow: Option<f64>,
    pub requirements: Vec<String>,
    other_datasets: Vec<Id>,
}

/// The dataset that a request is about.
pub(super) fn dataset<'w>(w: &'w System<'w>, name: Option<&str>) -> Result<DatasetView<'w>, Error> {
    let ids = || w.datasets().map(|d| d.id.text());
    let found = match name {
        Some(name) => w.dataset(name),
        None => w.datasets().min_by_key(|d| (*d.stated().system_of_record() != Some(true), d.is_cache())),
    };
    found.ok_or_else(|| match name.filter(|_| ids().next().is_some()) {
        Some(name) => {
            Error::new(format!("the brief has no dataset \"{name}\""), format!("it has {}", some_of(ids(), 8)))
        }
        None => Error::new("the brief has no dataset to place", "add a table such as [dataset.orders]"),
    })
}

fn sites(d: &DatasetView<'_>, provider: Option<&str>, is_open: bool, needed: usize) -> Vec<Site> {
    let w = d.system();
    let rule = d.stated().residency().as_ref().and_then(Or::value);
    let may_store = |name: &str| {
        let lists = |all: &Vec<crate::model::brief::refs::Ref<_>>| all.iter().any(|region| region.id.text() == name);
        rule.is_none_or(|rule| rule.allow.as_ref().is_none_or(lists) && !rule.deny.as_ref().is_some_and(lists))
    };
    let site = |name: &str, zones: Vec<String>, is_added| Site {
        name: name.into(),
        zones,
        may_store: may_store(name),
        is_added,
    };
    let letters = |zones: usize| ["a", "b", "c"].into_iter().take(zones).map(String::from).collect_vec();
    let declared = w.stated().region().iter().filter(|(_, region)| !region.zone.is_empty());
    let mut all: Vec<Site> = declared
        .map(|(id, region)| site(id, region.zone.keys().map(ToString::to_string).collect_vec(), false))
        .collect_vec();
    let is_named = |id: &Id| w.city_of(id).is_some();
    if all.is_empty() {
        // Regions without a known place say nothing about those of a provider.
        all.extend(w.stated().region().keys().filter(|id| !is_named(id)).map(|id| site(id, letters(3), false)));
    }
    let is_added = !all.is_empty() && !is_open;
    if is_added && all.len() >= needed {
        return all;
    }
    if !is_open && !w.stated().region().keys().all(is_named) {
        all.extend((all.len() == 2).then(|| site(THIRD, letters(3), true)));
        return all;
    }
    let is_taken = |name: &str| {
        all.iter().any(|one| {
            one.name == name
                || w.stated().region().get(one.name.as_str()).is_some_and(|r| r.name.as_deref() == Some(name))
        })
    };
    let more = REGIONS.iter().filter(|r| r.provider == provider.unwrap_or(PROVIDERS[0]) && !is_taken(r.name));
    // A region without zones is searched only where clients are.
    let more = more.filter(|r| r.zones > 1 || clients(d).iter().any(|(name, _)| name == r.name));
    let more: Vec<Site> = more.map(|r| site(r.name, letters(r.zones), is_added)).collect_vec();
    all.extend(more);
    all
}

/// The stated requirements, each as a phrase.
fn requirements(d: &DatasetView<'_>, clients: &[(String, f64)]) -> Vec<String> {
    let w = d.system();
    let shares = clients.iter().map(|(region, share)| format!("{region} ({})", whole_percent(*share)));
    let mut all = vec![format!("clients in {}", join(shares, "and"))];
    let losses =
        crate::model::system::loss::tolerated_losses(w).into_iter().filter(|f| f.is_tolerated() && f.strikes(&d.at));
    let worst = losses.max_by_key(|f| f.stated().mode().map(crate::evaluation::rules::PromiseKind::of_failure));
    all.push(worst.map_or("no failure to tolerate is stated".into(), |f| format!("tolerates {}", f.event())));
    all.extend(d.stated().rpo().map(|rpo| format!("RPO {rpo}")));
    all.extend(d.stated().rto().map(|rto| format!("RTO {rto}")));
    let claims: indexmap::IndexSet<String> =
        d.operations().filter_map(|o| Some(o.claimed().value?.in_prose())).collect();
    all.extend(claims);
    for slo in objectives(d) {
        all.extend(slo.stated().objective().map(|share| match slo.stated().threshold() {
            Some(limit) => format!("{share} within {limit}"),
            None => format!("{share} available"),
        }));
    }
    let allowed = d.stated().residency().as_ref().and_then(Or::value).and_then(|rule| rule.allow.as_ref());
    all.extend(allowed.map(|regions| format!("stored only in {}", some_of(regions, 4))));
    all
}

/// The objectives of the workloads of a dataset.
pub(super) fn objectives<'w>(d: &DatasetView<'w>) -> Vec<crate::evaluation::numbers::prelude::SloView<'w>> {
    let is_ours = |id: &Id| d.workloads().any(|x| x.id == id);
    d.system().slos().filter(|slo| slo.stated().workload().as_ref().is_some_and(|x| is_ours(&x.id))).collect_vec()
}

impl Problem {
    pub fn new(w: &System<'_>, request: Request<'_>) -> Result<Self, Error> {
        let d = dataset(w, request.dataset)?;
        let product = d.stated().product().unwrap_or(crate::model::brief::StoreProduct::Other);
        let family = Family::of(product).ok_or_else(|| {
            let hint = format!("name one of {} with --product, or no product", join(Family::names(), "or"));
            Error::new(format!("the designs of {product} are not known"), hint)
        })?;
        let clients = clients(&d);
        if clients.is_empty() {
            let hint = "state client_regions of a workload that uses it, or give --clients us-east-1=60%,eu-west-1=40%";
            return Err(Error::new(format!("the clients of {} are not stated", d.id), hint));
        }
        if let Some(name) = request.provider.filter(|name| !PROVIDERS.contains(name)) {
            return Err(Error::new(format!("unknown provider \"{name}\""), format!("use {}", join(PROVIDERS, "or"))));
        }
        if let Some((own, _)) = family.provider.zip(request.provider).filter(|(own, asked)| own != asked) {
            return Err(Error::new(format!("{} runs only on {own}", family.record.title), "leave out --provider"));
        }
        let of_region = |id: &str| {
            let name = w.stated().region().get(id).and_then(|region| region.name.as_deref());
            Some(geography::region(name.unwrap_or(id))?.provider)
        };
        let named = w.stated().region().keys().map(|id| &**id).chain(clients.iter().map(|(id, _)| id.as_str()));
        let provider = family.provider.or(request.provider).or(named.into_iter().find_map(of_region));
        let losses = w.failures().filter(|f| f.is_tolerated() && f.strikes(&d.at));
        let losses = losses.filter(|f| *f.stated().mode() == Some(FailureMode::RegionLoss));
        let regions_lost = losses.map(|f| f.stated().concurrent_max().unwrap_or(1)).max().unwrap_or(0);
        let sites = sites(&d, provider, request.provider.is_some(), if regions_lost > 0 { 3 } else { 1 });
        let zone = |site: &Site| format!("{}/{}", site.name, site.zones[0]);
        let from = |here: &str| -> Vec<f64> {
            sites.iter().map(|site| between(w, here, &zone(site), &mut Provenance::new()).p50).collect_vec()
        };
        let title = family.record.title.clone();
        let latency = objectives(&d).into_iter().filter(|slo| *slo.stated().sli() == Some(Sli::Latency));
        Ok(Self {
            dataset: *d.id,
            family,
            ms: sites.iter().map(|site| from(&zone(site))).collect_vec(),
            requirements: d
                .stated()
                .product()
                .map(|_| title)
                .into_iter()
                .chain(requirements(&d, &clients))
                .collect_vec(),
            clients: clients
                .into_iter()
                .map(|(region, share)| Clients { ms: from(&format!("{region}/")), region, share })
                .collect_vec(),
            sites,
            regions_lost,
            may_be_slow: latency.filter_map(|slo| Some(1.0 - slo.objective().value?.get())).reduce(f64::min),
            other_datasets: w
                .datasets()
                .filter(|other| other.at != d.at && !other.is_cache())
                .map(|d| *d.id)
                .collect_vec(),
        })
    }

    /// Sentences on the designs as a whole.
    pub fn notes(&self, designs: &[Candidate]) -> Vec<String> {
        let mut all = Vec::new();
        if !designs.is_empty() && designs.iter().all(|design| design.adds_site) {
            let own = self.sites.iter().filter(|site| !site.is_added).count();
            all.push(if own == 2 {
                "Two regions are not enough: neither can tell the loss of the other from a broken link, so a third site \
                 has to decide."
                    .to_owned()
            } else {
                format!("The brief has {}, so each design adds more.", count(own, "region"))
            });
        }
        all
    }

    /// The sentence on the datasets that another plan has to place.
    pub fn not_planned(&self) -> Option<String> {
        let others = Some(&self.other_datasets).filter(|all| !all.is_empty())?;
        Some(format!("Not planned here: {}. Choose one with --dataset.", some_of(others, 4)))
    }
}
