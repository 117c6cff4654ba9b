//! The worlds that a failure of the brief stands for.

use super::interruption::NOTICED_MS;
use crate::evaluation::numbers::outcome::{Event, events};
use crate::evaluation::numbers::prelude::*;
pub(crate) use crate::model::system::timing::Slowdown;

/// The factor of an overload that states none, as in the simulation.
const USUAL_OVERLOAD: f64 = 2.0;
/// The most worlds of one failure.
const MOST_WORLDS: usize = 500;
/// More caches than these are lost together, and not one by one.
const MOST_CACHES: usize = 12;
/// The most dependencies that are tried one by one for a failure without a scope.
const MOST_DEPENDENCIES: usize = 100;

/// The parts that an event strikes.
#[derive(Debug, Clone)]
pub(crate) enum Scope {
    Only(Vec<FieldRef>),
    Except(Vec<FieldRef>),
}

impl Scope {
    const ALL: Self = Self::Except(Vec::new());

    pub fn has(&self, part: &FieldRef) -> bool {
        match self {
            Self::Only(parts) => parts.contains(part),
            Self::Except(parts) => !parts.contains(part),
        }
    }

    fn without(&self, spared: &[FieldRef]) -> Self {
        match self {
            Self::Only(parts) => Self::Only(parts.iter().copied().filter(|part| !spared.contains(part)).collect_vec()),
            Self::Except(parts) => Self::Except([parts, spared].concat()),
        }
    }
}

/// The system with some parts gone, slow, cut off or more loaded.
#[derive(Debug, Clone)]
pub(crate) struct World {
    /// Lost machines and places, and partitions.
    pub events: Vec<(Event, Scope)>,
    /// Parts that refuse every call.
    pub down: Vec<FieldRef>,
    pub slow: Vec<(FieldRef, Slowdown)>,
    /// The load, as a multiple of the peak.
    pub load: f64,
    /// Whether it takes the machines that fail with a place to be outside that place, which the brief does not say.
    pub is_one_reading: bool,
}

impl Default for World {
    fn default() -> Self {
        Self { events: Vec::new(), down: Vec::new(), slow: Vec::new(), load: 1.0, is_one_reading: false }
    }
}

impl World {
    pub fn after(event: Event) -> Self {
        Self { events: vec![(event, Scope::ALL)], ..Self::default() }
    }

    pub fn within(event: Event, scope: Scope) -> Self {
        Self { events: vec![(event, scope)], ..Self::default() }
    }

    /// The same loss of machines for one part alone, if that is all that happens and the part is struck.
    pub fn machines_of(&self, part: FieldRef) -> Option<Self> {
        let [(event @ Event::Machines(_), scope)] = &self.events[..] else { return None };
        if !scope.has(&part) {
            return None;
        }
        Some(Self { events: vec![(event.clone(), Scope::Only(vec![part]))], ..self.clone() })
    }

    /// Both at once.
    pub fn and(&self, other: &Self) -> Self {
        Self {
            events: [&self.events[..], &other.events].concat(),
            down: [&self.down[..], &other.down].concat(),
            slow: [&self.slow[..], &other.slow].concat(),
            load: self.load * other.load,
            is_one_reading: self.is_one_reading || other.is_one_reading,
        }
    }

    pub fn is_only_overloaded(&self) -> bool {
        self.load > 1.0 && self.events.is_empty() && self.down.is_empty() && self.slow.is_empty()
    }

    /// Whether a part is itself down or slow.
    pub fn names(&self, part: &FieldRef) -> bool {
        self.down.contains(part) || self.slow.iter().any(|(slow, _)| slow == part)
    }

    /// The start of a sentence on its effect: "without eu/a and at 2 times the peak".
    pub fn opening(&self) -> Phrase {
        let name = |part: &FieldRef| part.name();
        let slow = self.slow.iter().map(|(part, how)| match how {
            Slowdown::Factor(factor) => phrase!("while {} is {} times slower", name(part), show_short(*factor)),
            Slowdown::Delay(ms) => phrase!("while {} is {} slower", name(part), show_ms(*ms)),
            Slowdown::Hang => phrase!("while {} hangs", name(part)),
        });
        let all: Vec<Phrase> = (self.events.iter().map(|(event, _)| event.opening()))
            .chain(self.down.iter().map(|part| phrase!("while {} is down", name(part))))
            .chain(slow)
            .chain((self.load > 1.0).then(|| phrase!("at {} times the peak", show_short(self.load))))
            .collect_vec();
        if all.is_empty() { phrase!("at the peak") } else { Phrase::join(all, "and") }
    }

    /// The cases of a failure, each with the failures that are stated to come with it, and all cases in words. `None` for a
    /// mode in which nothing is lost, separated, slow or overloaded.
    pub fn of(failure: &FailureView<'_>, t: &mut Provenance) -> Option<(Vec<Self>, Phrase)> {
        let (mut worlds, mut words) = Self::alone(failure, t)?;
        let lists = |a: &FailureView<'_>, b: &FailureView<'_>| {
            a.stated().correlated_with().elements().any(|own| own.id == *b.id)
        };
        for other in failure.system().failures().filter(|other| other.id != failure.id) {
            let is_expected = *other.stated().stance() != Some(Stance::OutOfScope);
            let together = is_expected && (lists(failure, &other) || lists(&other, failure));
            let Some((more, also)) =
                together.then(|| Self::alone(&other, t)).flatten().filter(|(more, _)| !more.is_empty())
            else {
                continue;
            };
            let loses = |all: &[Self], is: fn(&Event) -> bool| {
                all.iter().flat_map(|own| &own.events).any(|(event, _)| is(event))
            };
            let (machines, places) =
                (|own: &Event| matches!(own, Event::Machines(_)), |own: &Event| matches!(own, Event::Places(_)));
            // A lost zone takes its machines along, and not the other way round.
            if loses(&worlds, machines) && loses(&more, places) {
                continue;
            }
            if worlds.len() * more.len() > MOST_WORLDS {
                return None;
            }
            let both: Vec<Self> = worlds.iter().flat_map(|own| more.iter().map(|other| own.and(other))).collect_vec();
            if loses(&worlds, places) && loses(&more, machines) {
                worlds.extend(both.into_iter().map(|own| Self { is_one_reading: true, ..own }));
            } else {
                (worlds, words) = (both, phrase!("{words} and {also}"));
            }
        }
        Some((worlds, words))
    }

    /// The same without the failures that come with it.
    pub(super) fn alone(failure: &FailureView<'_>, t: &mut Provenance) -> Option<(Vec<Self>, Phrase)> {
        let (w, factor) = (failure.system(), failure.factor().filter(|factor| *factor > 1.0));
        let slowdown = match failure.stated().magnitude() {
            Some(Or::A(delay)) => Slowdown::Delay(delay.get()),
            // Without a stated magnitude, the callee may be slower than any timeout.
            _ => factor.map_or(Slowdown::Hang, Slowdown::Factor),
        };
        let together = failure.stated().concurrent_max().unwrap_or(1) as usize;
        let each = |world: &dyn Fn(FieldRef) -> Self, t: &mut Provenance| {
            Self::together(&dependencies_of(failure, t).into_iter().map(world).collect_vec(), together)
        };
        let scope = match failure.stated().scope() {
            Some(_) => Scope::Only(w.network().parts.iter().copied().filter(|at| failure.strikes(at)).collect_vec()),
            None => Scope::ALL,
        };
        let worlds: Vec<Self> = match (*failure.stated().mode())? {
            FailureMode::Overload => vec![Self { load: factor.unwrap_or(USUAL_OVERLOAD), ..Self::default() }],
            FailureMode::DepDown => each(&|part| Self { down: vec![part], ..Self::default() }, t)?,
            FailureMode::DepSlow => each(&|part| Self { slow: vec![(part, slowdown)], ..Self::default() }, t)?,
            // For its callers, a process that pauses for long is a lost one.
            FailureMode::ProcessPause => {
                failure.length(None).filter(|(ms, ..)| *ms > NOTICED_MS)?;
                Self::cases_of(w, &Event::Machines(together as u64), &scope)
            }
            _ => {
                let (events, words) = events(failure, t)?;
                let worlds = events.iter().flat_map(|event| Self::cases_of(w, event, &scope));
                return Some((worlds.collect_vec(), words));
            }
        };
        let words = match &worlds[..] {
            [only] => only.opening(),
            [first, ..] if !first.events.is_empty() => first.opening(),
            _ if together > 1 => phrase!("while any {together} dependencies fail"),
            _ => phrase!("while any one dependency fails"),
        };
        Some((worlds, words))
    }

    /// One world stands for the loss of a machine of any part, so that a large system takes a single walk. A cache is
    /// lost by itself, because its misses would add to the load of the parts that have fewer instances.
    fn cases_of(w: &System<'_>, event: &Event, scope: &Scope) -> Vec<Self> {
        let mut caches = Vec::new();
        if matches!(event, Event::Machines(_)) {
            caches.extend(w.datasets().filter(|d| d.is_cache() && scope.has(&d.at)).map(|d| d.at));
        }
        let mut worlds = vec![Self::within(event.clone(), scope.without(&caches))];
        for lost in lost_together(&caches) {
            worlds.push(Self::within(event.clone(), Scope::Only(lost.to_vec())));
        }
        worlds
    }

    /// Each choice of so many worlds at once; `None` where those are too many.
    fn together(single: &[Self], count: usize) -> Option<Vec<Self>> {
        let mut all: Vec<(usize, Self)> = single.iter().cloned().enumerate().collect_vec();
        for _ in 1..count.min(single.len()) {
            let longer = |(last, own): &(usize, Self)| {
                single.iter().enumerate().skip(last + 1).map(|(next, other)| (next, own.and(other))).collect_vec()
            };
            all = all.iter().flat_map(longer).collect_vec();
            if all.len() > MOST_WORLDS {
                return None;
            }
        }
        Some(all.into_iter().map(|(_, world)| world).collect_vec())
    }
}

/// The groups in which caches are lost, one world for each.
pub(crate) fn lost_together(caches: &[FieldRef]) -> std::slice::Chunks<'_, FieldRef> {
    caches.chunks(if caches.len() > MOST_CACHES { caches.len() } else { 1 })
}

/// The parts that a failure names; without a scope, all that receive calls.
fn dependencies_of(failure: &FailureView<'_>, t: &mut Provenance) -> Vec<FieldRef> {
    let w = failure.system();
    if failure.stated().scope().is_some() {
        return w
            .services()
            .map(|s| s.at)
            .chain(w.datasets().map(|d| d.at))
            .filter(|at| failure.names(at))
            .collect_vec();
    }
    let mut all: Vec<FieldRef> =
        w.nodes().filter(|node| w.calls_to(node.id).any(|call| call.is_awaited())).map(|node| node.at).collect_vec();
    if all.len() > MOST_DEPENDENCIES {
        t.wait_for(failure.at.field("scope"));
        all.clear();
    }
    all
}
