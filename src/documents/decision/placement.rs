//! The case for a placement in several regions: its price for the clients.

use super::prose;
use crate::collect::CollectVec;
use crate::evaluation::numbers::latency::access::Times;
use crate::model::brief::escape::code;
use crate::model::brief::{DesignOption, OptionVerdict};
use crate::model::system::facts::DatasetView;

/// The most regions of clients in a sentence.
const CLIENTS: usize = 3;

fn is_placed(d: &DatasetView<'_>) -> bool {
    d.replication().stated().placement().is_some() && d.replication().spans_regions()
}

/// "A write takes about 14 ms from `us-east-1` and 90 ms from `eu-west-1`."
pub(crate) fn price(d: &DatasetView<'_>) -> Option<String> {
    is_placed(d).then_some(())?;
    let times = Times::by_region(d)?;
    let ms = |t: &Times| format!("{} ms", t.write_ms.round().max(1.0));
    let slowest_read = times.iter().map(|t| t.read_ms).fold(0.0, f64::max);
    let all = match &times[..] {
        [first, _, ..] if times.iter().all(|t| ms(t) == ms(first)) => {
            format!("{} from each region, and a read up to {} ms", ms(first), slowest_read.round().max(1.0))
        }
        _ => prose::list(
            &times.iter().take(CLIENTS).map(|t| format!("{} from {}", ms(t), code(&t.region))).collect_vec(),
        ),
    };
    let write = if times.iter().any(|t| t.estimated) { "With estimated round trips, a write" } else { "A write" };
    Some(format!("{write} takes about {all}."))
}

/// The options of several datasets share one list, and begin with the name of theirs.
pub(super) fn is_of_another(d: &DatasetView<'_>, option: &DesignOption) -> bool {
    let owner = option.name.as_deref().and_then(|name| name.split_once(": "));
    owner.is_some_and(|(id, _)| d.system().dataset(id).is_some() && id != d.id.text())
}

/// Whether the options of the brief are the designs of a placement.
pub(super) fn is_planned(d: &DatasetView<'_>) -> bool {
    let stated = d.system().stated();
    let has_a_choice = d.replication().stated().placement().is_some() && stated.region().len() > 1;
    has_a_choice
        && stated
            .option()
            .iter()
            .any(|option| option.verdict == Some(OptionVerdict::Chosen) && !is_of_another(d, option))
}
