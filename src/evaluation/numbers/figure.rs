//! [`Figure`]: one derived number with its unit, inputs and formatting. Previews, trial values and diffs all compare
//! two sets of them.

use std::cmp::Ordering;
use std::fmt;

use super::fact::FieldRef;
use super::provenance::Provenance;
use super::registry::number;
use crate::collect::CollectVec;
use crate::formulas::availability::Availability;
use crate::model::brief::units::significant;
pub use crate::model::brief::units::{show_ms, show_short};
use crate::model::brief::{Rate, Size};
use crate::text::number::percent;
pub use crate::text::number::show_availability;

/// A value with its unit.
#[derive(Debug, Clone, PartialEq)]
pub enum Amount {
    /// Milliseconds.
    Ms(f64),
    /// Per second.
    PerSecond(f64),
    /// A probability or share, 0..=1, shown in per cent.
    Share(f64),
    /// An availability, with its complement stored separately so that many nines stay exact.
    Availability { up: f64, down: f64 },
    /// A factor: "27x".
    Factor(f64),
    /// A plain number: a count, a count of losses.
    Count(f64),
    /// Bytes.
    Bytes(f64),
    /// A word such as "stable" or "yes".
    Word(&'static str),
    /// The formula does not apply; holds the user-facing reason.
    Undefined(String),
}

impl From<Availability> for Amount {
    fn from(a: Availability) -> Self {
        Self::Availability { up: a.up(), down: a.down() }
    }
}

impl Amount {
    /// The number behind it, for sorting, deltas and JSON. Availabilities give the fraction up.
    pub fn number(&self) -> Option<f64> {
        match self {
            Self::Ms(x) | Self::PerSecond(x) | Self::Share(x) | Self::Factor(x) | Self::Count(x) | Self::Bytes(x) => {
                Some(*x)
            }
            Self::Availability { up, .. } => Some(*up),
            Self::Word(_) | Self::Undefined(_) => None,
        }
    }

    /// The unit in JSON and tables.
    pub fn unit(&self) -> &'static str {
        match self {
            Self::Ms(_) => "ms",
            Self::PerSecond(_) => "/s",
            Self::Share(_) | Self::Availability { .. } => "fraction",
            Self::Factor(_) => "factor",
            Self::Count(_) => "count",
            Self::Bytes(_) => "bytes",
            Self::Word(_) | Self::Undefined(_) => "",
        }
    }
}

impl fmt::Display for Amount {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ms(x) => f.write_str(&show_ms(*x)),
            Self::PerSecond(x) => write!(f, "{}", Rate::base(significant(*x))),
            Self::Share(x) => f.write_str(&percent(*x)),
            Self::Availability { up, down } => f.write_str(&show_availability(*up, *down)),
            Self::Factor(x) => write!(f, "{}x", show_short(*x)),
            Self::Count(x) => f.write_str(&if (x.fract() == 0.0 || x.abs() >= 1000.0) && x.abs() < 1e15 {
                format!("{x:.0}")
            } else {
                show_short(*x)
            }),
            Self::Bytes(x) => {
                let natural = Size::natural(*x);
                write!(f, "{}", natural.with_number(significant(natural.number())))
            }
            Self::Word(word) => f.write_str(word),
            Self::Undefined(why) => f.write_str(why),
        }
    }
}

/// Which direction is better.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Better {
    /// Less is better.
    Lower,
    /// More is better.
    Higher,
    /// Neither: a fact.
    Neither,
}

/// One derived value.
#[derive(Debug, Clone, PartialEq)]
pub struct Figure {
    /// The number it is: `D20`.
    pub id: &'static str,
    /// Which part of that number: `worst`, `read`; empty when there is one.
    pub part: &'static str,
    /// The entity it is about.
    pub at: FieldRef,
    /// Its display label.
    pub label: &'static str,
    /// The value.
    pub amount: Amount,
    /// Which direction is better.
    pub better: Better,
    /// Its target, if the brief states one.
    pub target: Option<Amount>,
    /// Its inputs.
    pub trace: Provenance,
    /// A note on this value, such as the path that causes it or a limit that it reached.
    pub remark: Option<String>,
}

impl Figure {
    /// Its stable key: `D20/service.orders#worst`.
    pub fn key(&self) -> String {
        if self.part.is_empty() {
            format!("{}/{}", self.id, self.at)
        } else {
            format!("{}/{}#{}", self.id, self.at, self.part)
        }
    }

    /// Sets the target, if the brief states one.
    pub fn aim(&mut self, target: Option<Amount>) -> &mut Self {
        self.target = target;
        self
    }

    /// Adds a remark; several are joined.
    pub fn say(&mut self, remark: &str) -> &mut Self {
        self.tell(|| remark)
    }

    /// Like [`Self::say`], for a remark that is expensive to build.
    pub fn tell<T: Into<String>>(&mut self, remark: impl FnOnce() -> T) -> &mut Self {
        let remark = remark().into();
        if !remark.is_empty() {
            match &mut self.remark {
                Some(before) => {
                    before.push_str("; ");
                    before.push_str(&remark);
                }
                None => self.remark = Some(remark),
            }
        }
        self
    }

    /// Adds a remark that lists things by name, at most five.
    pub fn list<T>(&mut self, what: &str, mut all: impl Iterator<Item = T>, words: impl Fn(T) -> String) {
        let first: Vec<String> = all.by_ref().take(5).map(words).collect_vec();
        if !first.is_empty() {
            let more = if all.next().is_some() { ", ..." } else { "" };
            self.tell(|| format!("{what}: {}{more}", first.join(", ")));
        }
    }

    /// Its meaning in one sentence.
    pub fn meaning(&self) -> &'static str {
        let parts = number(self.id).map_or(&[][..], |n| n.parts);
        parts.iter().find(|p| p.key == self.part && p.label == self.label).map_or("", |p| p.meaning)
    }

    /// Whether any input is a default.
    pub fn assumed(&self) -> bool {
        self.trace.any_assumed()
    }

    /// Whether at least one input is stated.
    pub fn any_stated(&self) -> bool {
        self.trace.any_stated()
    }

    /// The value as text, marked `~` if it is based on a default. The reason for an undefined value is never marked.
    pub fn shown(&self) -> String {
        let value = !matches!(self.amount, Amount::Undefined(_));
        if value && self.assumed() { format!("~{}", self.amount) } else { self.amount.to_string() }
    }

    /// How far from its target, as a share of the target: negative when the target is met.
    pub fn distance(&self) -> Option<f64> {
        let (value, target) = (self.amount.number()?, self.target.as_ref()?.number()?);
        match (self.better, &self.amount, self.target.as_ref()?) {
            // Compare unavailability, because all availabilities are close to 1.
            (_, Amount::Availability { down, .. }, Amount::Availability { down: allowed, .. }) if *allowed > 0.0 => {
                Some(down / allowed - 1.0)
            }
            (Better::Higher, ..) if target != 0.0 => Some(1.0 - value / target),
            (..) if target != 0.0 => Some(value / target - 1.0),
            _ => None,
        }
    }
}

/// Misses first, then the nearest to its target; numbers without one last.
pub fn by_distance(a: &Figure, b: &Figure) -> Ordering {
    match (a.distance(), b.distance()) {
        (Some(x), Some(y)) => y.total_cmp(&x),
        (Some(_), None) => Ordering::Less,
        (None, Some(_)) => Ordering::Greater,
        (None, None) => Ordering::Equal,
    }
}

/// Orders values by distance from the target, then undefined ones, then the worse value first. Values are compared only
/// with those that get worse in the same direction, which keeps the order total.
pub fn worst_first(a: &Figure, b: &Figure) -> Ordering {
    let group = |f: &Figure| f.amount.number().map(|_| f.better as u8);
    let merit = |f: &Figure| match (f.amount.number(), f.better) {
        (Some(x), Better::Lower) => -x,
        (Some(x), Better::Higher) => x,
        _ => 0.0,
    };
    by_distance(a, b).then(group(a).cmp(&group(b))).then(merit(a).total_cmp(&merit(b)))
}

/// The change of one number between two briefs.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Change<'a> {
    /// Before, when it was there.
    pub before: Option<&'a Figure>,
    /// After, when it is there.
    pub after: Option<&'a Figure>,
    /// The latest of the two.
    latest: &'a Figure,
}

impl<'a> Change<'a> {
    /// The new value, or the old one if the number was removed.
    pub fn figure(&self) -> &'a Figure {
        self.latest
    }

    /// Whether it became better, worse, or neither.
    pub fn improved(&self) -> Option<bool> {
        let (before, after) = (self.before?, self.after?);
        let (a, b) = match (&before.amount, &after.amount) {
            (Amount::Availability { down: a, .. }, Amount::Availability { down: b, .. }) => (-a, -b),
            (a, b) => (a.number()?, b.number()?),
        };
        match after.better {
            Better::Lower if a != b => Some(b < a),
            Better::Higher if a != b => Some(b > a),
            _ => None,
        }
    }
}

/// The numbers that differ, in the order of the second set; removed ones come last.
pub fn changes<'a>(before: &'a [Figure], after: &'a [Figure]) -> Vec<Change<'a>> {
    type Key<'a> = (&'static str, &'static str, &'a FieldRef);
    type By<'a> = std::collections::HashMap<Key<'a>, &'a Figure, foldhash::fast::RandomState>;
    let same = |(a, b): &(&Figure, &Figure)| a.id == b.id && a.part == b.part && a.at == b.at;
    let moved = |was: &'a [Figure], is: &'a [Figure]| {
        let moved = was.iter().zip(is).filter(|(a, b)| a.amount != b.amount);
        moved.map(|(a, b)| Change { before: Some(a), after: Some(b), latest: b })
    };
    // Most changes add or remove few numbers, so the parts where both sets align need no search.
    let head = before.iter().zip(after).take_while(same).count();
    let (old_head, before) = before.split_at(head);
    let (new_head, after) = after.split_at(head);
    let tail = before.iter().rev().zip(after.iter().rev()).take_while(same).count();
    let (before, old_tail) = before.split_at(before.len() - tail);
    let (after, new_tail) = after.split_at(after.len() - tail);
    let mut out: Vec<Change<'a>> = moved(old_head, new_head).collect_vec();
    let by = |figures: &'a [Figure]| -> By<'a> { figures.iter().map(|f| ((f.id, f.part, &f.at), f)).collect() };
    let (old, new) = (by(before), by(after));
    for f in after {
        let was = old.get(&(f.id, f.part, &f.at)).copied();
        if was.is_none_or(|w| w.amount != f.amount) {
            out.push(Change { before: was, after: Some(f), latest: f });
        }
    }
    out.extend(moved(old_tail, new_tail));
    let gone = before.iter().filter(|f| !new.contains_key(&(f.id, f.part, &f.at)));
    out.extend(gone.map(|f| Change { before: Some(f), after: None, latest: f }));
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A sort panics on an order that is not total.
    #[test]
    fn the_order_of_unlike_numbers_is_total() {
        let brief = crate::model::brief::read(crate::model::templates::DEMO).unwrap();
        let all = crate::evaluation::numbers::derive_in(&crate::model::system::System::new(&brief));
        let mut sorted: Vec<&Figure> = all.iter().collect();
        sorted.sort_by(|a, b| worst_first(a, b));
        for (i, a) in sorted.iter().enumerate() {
            for b in &sorted[i..] {
                assert!(worst_first(a, b).is_le() && worst_first(b, a).is_ge(), "{} and {}", a.key(), b.key());
            }
        }
    }

    #[test]
    fn nines_show_where_people_look() {
        let show = |down: f64| show_availability(1.0 - down, down);
        assert_eq!(show(6.74e-6), "99.99933%");
        assert_eq!(show(1.5e-5), "99.9985%");
        assert_eq!(show(3e-9), "99.9999997%");
        assert_eq!(show(1e-12), "99.9999999999%");
        assert_eq!(show(0.0005), "99.95%");
        assert_eq!(show(0.25), "75%");
        assert_eq!(show(0.0), "100%");
        assert_eq!(show(0.009_999_99), "99%");
    }

    #[test]
    fn amounts_read_well() {
        assert_eq!(Amount::Ms(2_592_000.0).to_string(), "43.2min");
        assert_eq!(Amount::Ms(0.5).to_string(), "500us");
        assert_eq!(Amount::Ms(0.00143).to_string(), "1.43us");
        assert_eq!(Amount::Ms(0.000_825).to_string(), "0.825us");
        assert_eq!(Amount::Ms(1e-12).to_string(), "<0.001us");
        assert_eq!((Amount::Ms(999.96).to_string(), Amount::Ms(0.0).to_string()), ("1s".into(), "0ms".into()));
        assert_eq!(Amount::Factor(27.0).to_string(), "27x");
        assert_eq!(Amount::Share(0.666_666).to_string(), "66.7%");
        // A typical loss probability for three replicas; much smaller ones are not distinguished.
        assert_eq!(Amount::Share(4.504e-11).to_string(), "4.50e-9%");
        assert_eq!(Amount::Share(1e-15).to_string(), "1.00e-13%");
        assert_eq!(Amount::Share(1e-171).to_string(), "<1e-13%");
        assert_eq!(Amount::Share(0.0).to_string(), "0%");
        assert_eq!(Amount::Count(-1.0).to_string(), "-1");
        assert_eq!(Amount::Bytes(17.28e9).to_string(), "17.3 GB");
    }
}
