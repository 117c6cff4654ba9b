//! The concrete cases of a failure mode.

use crate::evaluation::numbers::prelude::*;
use crate::model::system::loss::{Part, regions, zones};
use crate::text::{count, join};

/// One case of a failure.
#[derive(Debug, Clone)]
pub(crate) enum Event {
    /// Any machines, this many at once.
    Machines(u64),
    /// These zones or regions.
    Places(Vec<Part>),
    /// A place and all others cannot reach each other.
    Partition(Part, Vec<Part>),
    /// One machine cannot reach the others.
    Isolated,
}

impl Event {
    /// The start of a sentence on its effect: "without eu/a".
    pub fn opening(&self) -> String {
        match self {
            Self::Machines(1) => "without one machine".to_owned(),
            Self::Machines(n) => format!("without {n} machines"),
            Self::Places(lost) => {
                let kind = if matches!(lost[..], [Part::Region(_)]) { "region " } else { "" };
                format!("without {kind}{}", join(lost.iter().map(Part::id), "and"))
            }
            Self::Partition(place, _) => format!("while {} is cut off", place.id()),
            Self::Isolated => "while one machine is cut off".to_owned(),
        }
    }
}

/// The most combinations of places that are counted for one failure.
const MOST_CASES: usize = 500;

/// All ways to choose `n` of the places; `None` if there are too many.
fn combinations(places: &[Part], n: usize) -> Option<Vec<Vec<Part>>> {
    let mut chosen: Vec<Vec<usize>> = vec![Vec::new()];
    for _ in 0..n {
        let longer = |some: Vec<usize>| {
            (some.last().map_or(0, |last| last + 1)..places.len()).map(move |next| [&some[..], &[next]].concat())
        };
        chosen = chosen.into_iter().flat_map(longer).take(MOST_CASES + 1).collect();
        (chosen.len() <= MOST_CASES).then_some(())?;
    }
    Some(chosen.into_iter().map(|some| some.into_iter().map(|i| places[i].clone()).collect()).collect())
}

/// The cases of a failure, and all of them in words; `None` for a mode that has none to count.
pub(crate) fn events(failure: &FailureView<'_>, t: &mut Provenance) -> Option<(Vec<Event>, String)> {
    use FailureMode as M;
    let (w, at_once) = (failure.system(), t.take(failure.concurrent_max()).unwrap_or(1));
    let (places, kind) = match (*failure.stated().mode())? {
        M::ProcessCrash | M::OsCrash | M::PowerLoss | M::NodeLoss | M::DiskLoss => {
            let event = Event::Machines(at_once);
            return Some((vec![event.clone()], event.opening()));
        }
        M::PartitionFull => return Some(partitions(failure)),
        M::ZoneLoss => (zones(w), "zone"),
        M::RegionLoss => (regions(w), "region"),
        _ => return None,
    };
    let places: Vec<Part> = places.into_iter().filter(|place| failure.reaches(place)).collect();
    if places.is_empty() {
        t.wait_for(FieldRef::single("region", ""));
        return Some((Vec::new(), String::new()));
    }
    let n = usize::try_from(at_once).unwrap_or(usize::MAX).min(places.len());
    let events: Vec<Event> = combinations(&places, n)?.into_iter().map(Event::Places).collect();
    let words = match &events[..] {
        [only] => only.opening(),
        _ => format!(
            "without any {} of {}",
            if n == 1 { "one".into() } else { n.to_string() },
            count(places.len(), kind)
        ),
    };
    Some((events, words))
}

/// Each region against the others; within one region, each zone.
fn partitions(failure: &FailureView<'_>) -> (Vec<Event>, String) {
    let w = failure.system();
    let (places, kind) = if w.stated().region().len() > 1 { (regions(w), "region") } else { (zones(w), "zone") };
    if places.len() < 2 {
        return (vec![Event::Isolated], Event::Isolated.opening());
    }
    let others = |place: &Part| places.iter().filter(|other| *other != place).cloned().collect();
    let cut = places.iter().filter(|place| failure.reaches(place));
    (
        cut.map(|place| Event::Partition(place.clone(), others(place))).collect(),
        format!("while any one {kind} is cut off"),
    )
}
