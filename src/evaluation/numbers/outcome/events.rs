//! The concrete cases of a failure mode.

use crate::evaluation::numbers::prelude::*;
use crate::model::system::loss::{Part, regions, zones};
use crate::text::count;

/// One case of a failure.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Event {
    /// Any machines, this many at once.
    Machines(u64),
    /// These zones or regions.
    Places(Vec<Part>),
    /// Some places and all others cannot reach each other.
    Partition(Vec<Part>, Vec<Part>),
    /// One machine cannot reach the others.
    Isolated,
}

impl Event {
    /// Whether a whole region is lost.
    pub fn has_region(&self) -> bool {
        matches!(self, Self::Places(lost) if lost.iter().any(|place| matches!(place, Part::Region(_))))
    }

    /// Whether a whole region is lost or cut off.
    pub fn is_of_region(&self) -> bool {
        match self {
            Self::Places(places) | Self::Partition(places, _) => {
                places.iter().any(|own| matches!(own, Part::Region(_)))
            }
            Self::Machines(_) | Self::Isolated => false,
        }
    }

    /// A zone or a region against all others.
    pub fn cut(w: &System<'_>, place: Part) -> Self {
        let mut others = if matches!(place, Part::Region(_)) { regions(w) } else { zones(w) };
        others.retain(|other| *other != place);
        Self::Partition(vec![place], others)
    }

    /// The start of a sentence on its effect: "without eu/a".
    pub fn opening(&self) -> Phrase {
        match self {
            Self::Machines(1) => phrase!("without one machine"),
            Self::Machines(n) => phrase!("without {n} machines"),
            Self::Places(lost) => {
                let kind = if matches!(lost[..], [Part::Region(_)]) { "region " } else { "" };
                phrase!("without {kind}{}", Phrase::join(lost.iter().map(|place| Named(place.id())), "and"))
            }
            Self::Partition(place, _) => phrase!(
                "while {} {} cut off",
                Phrase::join(place.iter().map(|place| Named(place.id())), "and"),
                crate::text::agree(place.len(), "is", "are")
            ),
            Self::Isolated => phrase!("while one machine is cut off"),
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
        chosen = chosen.into_iter().flat_map(longer).take(MOST_CASES + 1).collect_vec();
        (chosen.len() <= MOST_CASES).then_some(())?;
    }
    Some(chosen.into_iter().map(|some| some.into_iter().map(|i| places[i].clone()).collect_vec()).collect_vec())
}

/// The cases of a failure, and all of them in words; `None` for a mode that has none to count.
pub(crate) fn events(failure: &FailureView<'_>, t: &mut Provenance) -> Option<(Vec<Event>, Phrase)> {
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
    let places: Vec<Part> = places.into_iter().filter(|place| failure.reaches(place)).collect_vec();
    if places.is_empty() {
        t.wait_for(FieldRef::single("region", ""));
        return Some((Vec::new(), Phrase::new()));
    }
    let n = usize::try_from(at_once).unwrap_or(usize::MAX).min(places.len());
    let events: Vec<Event> =
        combinations(&places, n)?.into_iter().map(|lost| Event::Places(with_shared_fate(w, lost))).collect_vec();
    let words = match &events[..] {
        [only] => only.opening(),
        _ => phrase!(
            "without any {} of {}",
            if n == 1 { "one".into() } else { n.to_string() },
            count(places.len(), kind)
        ),
    };
    Some((events, words))
}

/// Each region against the others; within one region, each zone.
fn partitions(failure: &FailureView<'_>) -> (Vec<Event>, Phrase) {
    let w = failure.system();
    let (places, kind) = if w.stated().region().len() > 1 { (regions(w), "region") } else { (zones(w), "zone") };
    if places.len() < 2 {
        return (vec![Event::Isolated], Event::Isolated.opening());
    }
    let cut = places.iter().filter(|place| failure.reaches(place));
    (cut.map(|place| Event::cut(w, place.clone())).collect_vec(), phrase!("while any one {kind} is cut off"))
}

/// Some places with the zones that fail together with them. A cause that takes a whole region is the loss of that region.
fn with_shared_fate(w: &System<'_>, mut lost: Vec<Part>) -> Vec<Part> {
    for row in w.stated().topology().iter().flat_map(|topology| topology.shared_fate.elements()) {
        let shared: Vec<Part> = w
            .zones_of(row.zones.as_deref().unwrap_or_default())
            .iter()
            .map(|zone| Part::Zone(zone.to_string()))
            .collect_vec();
        let is_gone =
            |zone: &Part| lost.iter().any(|place| matches!(place, Part::Region(_)) && place.contains(zone.id()));
        if shared.iter().any(is_gone) {
            let elsewhere = shared.iter().filter(|zone| !is_gone(zone) && !lost.contains(zone)).cloned().collect_vec();
            lost.extend(elsewhere);
            continue;
        }
        let Some(first) = lost.iter().find(|zone| shared.contains(zone)) else { continue };
        if zones(w).iter().any(|zone| region_of(zone.id()) == region_of(first.id()) && !shared.contains(zone)) {
            lost.retain(|zone| !shared.contains(zone));
            lost.extend(shared);
        }
    }
    lost
}
