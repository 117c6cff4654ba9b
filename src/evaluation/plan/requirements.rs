//! Requirements by name, as flags and tools give them, each with the edits that state it in a brief.

use super::Error;
use super::problem::dataset;
use crate::collect::CollectVec;
use crate::evaluation::numbers::prelude::{DatasetView, OperationView};
use crate::geography::{self, REGIONS};
use crate::model::brief::units::Quantity;
use crate::model::brief::{self, Brief, Edit, Rate, Value, entry};
use crate::model::system::System;
use crate::model::system::clients::{read_shares, region_named};
use crate::text::number::{rounded, show_number};

pub(crate) struct Requirement {
    pub name: &'static str,
    pub value_name: &'static str,
    pub doc: &'static str,
    edits: fn(&Input<'_>) -> Result<Vec<Edit>, String>,
}

/// The text of one requirement, the dataset that it is about, and all requirements that are given.
struct Input<'a> {
    text: &'a str,
    d: &'a DatasetView<'a>,
    all: &'a [(String, String)],
}

const fn requirement(
    name: &'static str,
    value_name: &'static str,
    doc: &'static str,
    edits: fn(&Input<'_>) -> Result<Vec<Edit>, String>,
) -> Requirement {
    Requirement { name, value_name, doc, edits }
}

pub(crate) static REQUIREMENTS: &[Requirement] = &[
    requirement(
        "clients",
        "REGIONS",
        "Regions or cities of the clients: us-east-1=60%,eu-west-1=40%. Default share: equal",
        clients,
    ),
    requirement(
        "survive",
        "LOSS",
        "The loss to tolerate: zone, region or two-regions. Default without a file: zone",
        survive,
    ),
    requirement("rpo", "TIME", "The span of writes that may be lost. Default without a file: 0s", |x| {
        x.of_dataset("rpo")
    }),
    requirement("rto", "TIME", "The longest time until writes work again", |x| x.of_dataset("rto")),
    requirement("consistency", "LEVEL", "Such as causal or eventual. Default without a file: linearizable", |x| {
        x.d.operations().map(|o| set(format!("{}.consistency", o.at), x.text)).collect()
    }),
    requirement("staleness", "TIME", "Reads may be this old, so that replicas near the clients can serve them", |x| {
        let reads = x.d.operations().filter(|o: &OperationView<'_>| o.reads() && !o.writes());
        let claims = reads.map(|o| set(format!("{}.consistency", o.at), "eventual"));
        claims.chain([set(format!("{}.staleness_bound", x.d.at), x.text)]).collect()
    }),
    requirement("latency", "TIME", "99% of the requests end within this time, as clients measure it", |x| {
        x.objective("latency", &[("objective", "99%"), ("threshold", x.text), ("measured_at", "client")])
    }),
    requirement("availability", "SHARE", "The availability objective, such as 99.99%", |x| {
        x.objective("availability", &[("objective", x.text)])
    }),
    requirement("writes", "RATE", "Writes at the peak, such as 2000/s", load),
    requirement("reads", "RATE", "Reads at the peak", load),
    requirement("residency", "PLACES", "Where the data may be: regions, country codes such as DE, or EU", residency),
    requirement(
        "regions",
        "REGIONS",
        "The regions to choose from. Default: those of the brief, else of the provider",
        |x| {
            let names = x.list().map(|name| x.region(name)).collect::<Result<Vec<_>, _>>()?;
            let new = names
                .into_iter()
                .filter(|name| x.d.system().stated().region().get(name.as_str()).is_none_or(|r| r.zone.is_empty()));
            Ok(new
                .flat_map(|name| ["a", "b", "c"].map(|zone| Edit::create(format!("region.{name}.zone.{zone}"))))
                .collect_vec())
        },
    ),
    requirement("product", "NAME", "A store, such as postgres, aurora, cockroachdb, cassandra or kafka", |x| {
        x.of_dataset("product")
    }),
    requirement("size", "SIZE", "The size of the data, such as 2TB", |x| x.of_dataset("size")),
    requirement("growth", "GROWTH", "The growth of load and size, such as 50%/y; shards get room for two years", |x| {
        x.of_workload("growth")
    }),
    requirement("keys", "N", "The number of keys, from which the load of the hottest one follows", |x| {
        x.of_workload("key_count")
    }),
    requirement("skew", "KIND", "The popularity of keys: uniform, zipf, hotset, latest or single_key", |x| {
        x.of_workload("skew.kind")
    }),
    requirement("key-shape", "SHAPE", "The start of a key, such as random_id, tenant or timestamp_prefix", |x| {
        x.of_dataset("partitioning.key_shape")
    }),
    requirement("shard-writes", "RATE", "The writes that one shard can do", |x| {
        x.of_dataset("partitioning.shard_cap.rps_w")
    }),
    requirement("shard-size", "SIZE", "The data that one shard can hold", |x| {
        x.of_dataset("partitioning.shard_cap.bytes")
    }),
];

fn unambiguous(path: &str, text: &str) -> Result<(), String> {
    let doubts = brief::validate_edits::ambiguous(&[Edit::set(path, text)]);
    doubts.first().map_or(Ok(()), |doubt| Err(format!("found {}, expected {}", doubt.found, doubt.expected)))
}

/// Reads a text as the field at a path does.
fn set(path: String, text: &str) -> Result<Edit, String> {
    let field = brief::field_at(&path).ok_or_else(|| format!("{path} is no field"))?;
    let text = if text == "0" && matches!(field.name, "rpo" | "rto") { "0s" } else { text };
    unambiguous(&path, text)?;
    let value = entry::parse(&(field.ty)(), text)
        .or_else(|why| entry::parse(&(field.ty)(), &text.to_lowercase()).map_err(|_| why));
    Ok(Edit::set(path, value.map_err(|why| why.to_string())?))
}

impl Input<'_> {
    fn list(&self) -> impl Iterator<Item = &str> {
        self.text.split(',').map(str::trim).filter(|item| !item.is_empty())
    }

    fn of_dataset(&self, field: &str) -> Result<Vec<Edit>, String> {
        Ok(vec![set(format!("{}.{field}", self.d.at), self.text)?])
    }

    fn workload(&self) -> Result<&'static str, String> {
        match self.d.workloads().map(|x| x.id.text()).collect_vec()[..] {
            [one] => Ok(one),
            [] => Err(format!("no workload uses {}; add one to the brief", self.d.id)),
            _ => Err(format!("several workloads use {}; state it for each in the brief", self.d.id)),
        }
    }

    fn of_workload(&self, field: &str) -> Result<Vec<Edit>, String> {
        Ok(vec![set(format!("workload.{}.{field}", self.workload()?), self.text)?])
    }

    fn objective(&self, sli: &str, fields: &[(&str, &str)]) -> Result<Vec<Edit>, String> {
        let stated = super::problem::objectives(self.d)
            .into_iter()
            .find(|slo| slo.sli().value.is_some_and(|own| own.word() == sli));
        let id = stated.map_or(sli, |slo| slo.id.text());
        let own = [("workload", self.workload()?), ("sli", sli)];
        own.iter().chain(fields).map(|(field, text)| set(format!("slo.{id}.{field}"), text)).collect()
    }

    fn region(&self, name: &str) -> Result<String, String> {
        region_named(self.d.system().written(), name)
    }
}

fn clients(x: &Input<'_>) -> Result<Vec<Edit>, String> {
    let shares = read_shares(x.d.system().written(), x.text)?;
    Ok(vec![Edit::set(format!("workload.{}.client_regions", x.workload()?), shares)])
}

fn survive(x: &Input<'_>) -> Result<Vec<Edit>, String> {
    let (id, mode, at_once) = match x.text.to_lowercase().as_str() {
        "zone" => ("zone", "zone_loss", "1"),
        "region" => ("region", "region_loss", "1"),
        "two-regions" => ("region", "region_loss", "2"),
        _ => return Err(format!("found \"{}\", expected zone, region or two-regions", x.text)),
    };
    let stated = x.d.system().failures().find(|f| f.stated().mode().is_some_and(|own| own.word() == mode));
    let stance = stated.as_ref().filter(|f| f.is_tolerated()).and_then(|f| *f.stated().stance());
    let fields =
        [("mode", mode), ("stance", stance.map_or("tolerate_degraded", |s| s.word())), ("concurrent_max", at_once)];
    let id = stated.map_or(id, |f| f.id.text());
    let regional =
        x.d.system().failures().filter(|f| *f.stated().mode() == Some(crate::model::brief::FailureMode::RegionLoss));
    let larger = regional.filter(|f| mode == "zone_loss" && f.is_tolerated());
    let given_up = larger.map(|f| set(format!("failure.{}.stance", f.id), "out_of_scope"));
    fields.iter().map(|(field, text)| set(format!("failure.{id}.{field}"), text)).chain(given_up).collect()
}

fn load(x: &Input<'_>) -> Result<Vec<Edit>, String> {
    let rate = |text: &str| {
        Rate::parse(text).map(Quantity::get).map_err(|_| format!("found \"{text}\", expected a rate such as 2000/s"))
    };
    rate(x.text)?;
    unambiguous(&format!("workload.{}.rate_peak", x.workload()?), x.text)?;
    let given =
        |name: &str| x.all.iter().find(|(own, _)| own == name).and_then(|(_, text)| rate(text).ok()).unwrap_or(0.0);
    let (total, workload) = (given("writes") + given("reads"), x.workload()?);
    if total <= 0.0 {
        return Err("the rate has to be above 0".to_owned());
    }
    let writes = rounded(given("writes") / total, 6);
    let mix = [("read".to_owned(), rounded(1.0 - writes, 9).into()), ("write".to_owned(), writes.into())];
    Ok(vec![
        set(format!("workload.{workload}.rate_peak"), &format!("{}/s", show_number(total)))?,
        Edit::set(format!("workload.{workload}.mix"), Value::Table(mix.into_iter().collect())),
    ])
}

fn residency(x: &Input<'_>) -> Result<Vec<Edit>, String> {
    let mut allowed: indexmap::IndexSet<String> = indexmap::IndexSet::new();
    let given = |name: &str| x.all.iter().find(|(own, _)| own == name).map_or("", |(_, text)| text.as_str());
    let named = [given("regions"), given("clients")].into_iter().flat_map(|text| text.split([',', '=']));
    let product =
        given("product").to_lowercase().parse().ok().or(*x.d.stated().product()).and_then(super::products::Family::of);
    let own = x.d.system().stated().region().keys().map(|id| &**id);
    let provider =
        product.and_then(|family| family.provider).or(Some(given("provider")).filter(|name| !name.is_empty()));
    let provider = provider.or(named.chain(own).find_map(|name| Some(geography::region(name.trim())?.provider)));
    for item in x.list() {
        let inside =
            REGIONS.iter().filter(|r| r.provider == provider.unwrap_or(geography::PROVIDERS[0]) && r.place.is_in(item));
        let inside: Vec<String> = inside.map(|region| region.name.to_owned()).collect_vec();
        allowed.extend(if inside.is_empty() { vec![x.region(item)?] } else { inside });
    }
    let rule = [("allow".to_owned(), Value::from(allowed.into_iter().collect_vec()))];
    Ok(vec![Edit::set(format!("{}.residency", x.d.at), Value::Table(rule.into_iter().collect()))])
}

/// The edits for some requirements, each given by its name and its text. Other names only inform these.
pub(crate) fn edits(brief: &Brief, name: Option<&str>, given: &[(String, String)]) -> Result<Vec<Edit>, Error> {
    let w = System::new(brief);
    let (d, mut all) = (dataset(&w, name)?, Vec::new());
    for one in REQUIREMENTS {
        let Some((_, text)) = given.iter().find(|(name, _)| name == one.name) else { continue };
        let edits = (one.edits)(&Input { text: text.trim(), d: &d, all: given });
        all.extend(edits.map_err(|why| Error::new(format!("{}: {why}", one.name), ""))?);
    }
    Ok(all)
}
