//! The case for a placement in several regions: its price for the clients, and the designs that lost against it.

use super::prose::{self, capital};
use crate::evaluation::numbers::latency::access::{Times, clients};
use crate::model::brief::escape::{code, markdown};
use crate::model::brief::{DesignOption, OptionVerdict};
use crate::model::system::facts::DatasetView;

/// The most regions of clients in a sentence.
const CLIENTS: usize = 3;
/// The most designs of each verdict in the table.
const ROWS: usize = 3;

fn is_placed(d: &DatasetView<'_>) -> bool {
    d.replication().stated().placement().is_some() && d.replication().spans_regions()
}

/// "A write takes about 14 ms from `us-east-1` and 90 ms from `eu-west-1`."
pub(super) fn price(d: &DatasetView<'_>) -> Option<String> {
    is_placed(d).then_some(())?;
    let clients = if d.workloads().any(|x| x.stated().client_regions().is_some()) {
        clients(d)
    } else {
        let zones = d.system().zones_of(d.replication().stated().placement().as_ref()?);
        let regions: indexmap::IndexSet<_> =
            zones.iter().map(|zone| crate::model::system::facts::region_of(zone)).collect();
        regions.into_iter().map(|region| (region.to_owned(), 1.0)).collect()
    };
    let times = clients.iter().take(CLIENTS).map(|(region, share)| Times::of(d, region, *share));
    let times: Vec<Times> = times.collect::<Option<_>>()?;
    let ms = |t: &Times| format!("{} ms", t.write_ms.round().max(1.0));
    let slowest_read = times.iter().map(|t| t.read_ms).fold(0.0, f64::max);
    let all = match &times[..] {
        [first, _, ..] if clients.len() <= CLIENTS && times.iter().all(|t| ms(t) == ms(first)) => {
            format!("{} from each region, and a read up to {} ms", ms(first), slowest_read.round().max(1.0))
        }
        _ => prose::list(&times.iter().map(|t| format!("{} from {}", ms(t), code(&t.region))).collect::<Vec<_>>()),
    };
    let write = if times.iter().any(|t| t.estimated) { "With estimated round trips, a write" } else { "A write" };
    Some(format!("{write} takes about {all}."))
}

/// The options of several datasets share one list, and begin with the name of theirs.
pub(super) fn is_of_another(d: &DatasetView<'_>, option: &DesignOption) -> bool {
    let owner = option.name.as_deref().and_then(|name| name.split_once(": "));
    owner.is_some_and(|(id, _)| d.system().dataset(id).is_some() && id != d.id.text())
}

/// The options that were recorded beside a chosen one, with their reasons.
pub(super) fn other_designs(d: &DatasetView<'_>) -> Option<String> {
    let (w, own) = (d.system(), format!("{}: ", d.id));
    let with = |verdict| w.stated().option().iter().filter(move |o| o.verdict == Some(verdict) && !is_of_another(d, o));
    let has_a_choice = d.replication().stated().placement().is_some() && w.stated().region().len() > 1;
    with(OptionVerdict::Chosen).next().filter(|_| has_a_choice)?;
    let row = |o: &DesignOption| {
        let (name, because) = (o.name.as_deref()?, o.because.as_deref()?.trim_end_matches('.'));
        let name = capital(&markdown(name.strip_prefix(&own).unwrap_or(name)));
        Some(format!("| {name} | {}: {} |", o.verdict?.word(), prose::typeset(because)))
    };
    let rows =
        [OptionVerdict::Possible, OptionVerdict::Rejected].map(|verdict| with(verdict).filter_map(row).take(ROWS));
    let rows: Vec<String> = rows.into_iter().flatten().collect();
    (!rows.is_empty())
        .then(|| format!("| Other designs for {} | Assessment |\n|---|---|\n{}", code(d.id), rows.join("\n")))
}
