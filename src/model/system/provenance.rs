//! The inputs of a result, recorded during the calculation and listed on demand.

use std::any::Any;
use std::fmt;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

use foldhash::HashSet;

use super::fact::{FieldRef, Input, Known, Origin, Show, Shown};
use super::unstated::Certainty;
use crate::collect::{CollectVec, Opaque};
use crate::model::brief::units::{Dimension, Quantity};
use crate::text::Phrase;

/// Inputs in the order of their use.
/// Combined lists share their parts, so recording takes constant time; duplicates are removed when the list is read.
#[derive(Clone, Default)]
pub struct Inputs {
    parts: Option<Arc<Vec<Part>>>,
    /// Whether an input is stated.
    stated: bool,
    /// Whether an input is a default.
    assumed: bool,
    /// The certainty of the least certain deciding input.
    certainty: Certainty,
    /// The nesting depth of the lists.
    depth: u8,
}

#[derive(Clone)]
enum Part {
    One(Input),
    /// The default of a component, which decides the result whatever its field.
    Presumed(Input),
    All(Inputs),
    /// Inputs that appear in a message but cannot change the result.
    Mentioned(Inputs),
    /// The values of the deciding inputs for which the result holds, in words.
    Threshold(Box<Phrase>),
    /// Evidence of a higher layer, such as a counterexample.
    Attached(Arc<dyn Any + Send + Sync + RefUnwindSafe>),
}

/// Deeper lists are copied, because lists are walked and dropped by recursion.
const DEEPEST: u8 = 100;

/// Shared lists up to this length are copied instead of nested.
const SHORT: usize = 4;

/// The addresses of the lists that a walk has visited.
pub type Walked = HashSet<usize>;

impl Inputs {
    pub fn is_empty(&self) -> bool {
        self.parts.is_none()
    }

    /// The number of distinct inputs, in linear time.
    pub fn len(&self) -> usize {
        self.iter().len()
    }

    /// The distinct inputs in the order of their first use.
    pub fn iter(&self) -> std::vec::IntoIter<&Input> {
        let mut all = Vec::new();
        self.walk(&mut Walked::default(), &mut |input| all.push(input));
        if all.len() > 16 {
            let mut met: HashSet<&Input> = HashSet::default();
            all.retain(|input| met.insert(input));
        } else {
            let mut once: Vec<&Input> = Vec::with_capacity(all.len());
            for input in all {
                if !once.contains(&input) {
                    once.push(input);
                }
            }
            all = once;
        }
        all.into_iter()
    }

    /// Visits the inputs of all lists that are not in `walked`; an input can be visited several times.
    pub fn walk<'a>(&'a self, walked: &mut Walked, each: &mut impl FnMut(&'a Input)) {
        let Some(parts) = &self.parts else { return };
        if !walked.insert(Arc::as_ptr(parts).addr()) {
            return;
        }
        for part in parts.iter() {
            match part {
                Part::One(input) | Part::Presumed(input) => each(input),
                Part::All(inputs) | Part::Mentioned(inputs) => inputs.walk(walked, each),
                Part::Threshold(_) | Part::Attached(_) => {}
            }
        }
    }

    /// Adds the inputs that leave the result open, each field once.
    fn deciding<'a>(&'a self, walked: &mut Walked, found: &mut indexmap::IndexMap<FieldRef, &'a Input>) {
        let Some(parts) = self.parts.as_ref().filter(|_| self.certainty != Certainty::Proven) else { return };
        if !walked.insert(Arc::as_ptr(parts).addr()) {
            return;
        }
        for part in parts.iter() {
            match part {
                Part::One(input) if input.certainty() != Certainty::Proven => _ = found.insert(input.at, input),
                Part::Presumed(input) => _ = found.insert(input.at, input),
                Part::All(inputs) => inputs.deciding(walked, found),
                Part::One(_) | Part::Mentioned(_) | Part::Threshold(_) | Part::Attached(_) => {}
            }
        }
    }

    /// The same inputs in at most two levels.
    fn flattened(&self) -> Self {
        let (mut all, mut deciding) = (Self::default(), indexmap::IndexMap::new());
        self.iter().for_each(|input| all.push(Part::One(input.clone())));
        self.deciding(&mut Walked::default(), &mut deciding);
        let mut flat = Self { depth: 1, ..Self::default() };
        flat.push(Part::Mentioned(all));
        deciding.into_values().for_each(|input| flat.push(Part::One(input.clone())));
        flat
    }

    /// Adds a part without changing the lists that share this one.
    fn push(&mut self, part: Part) {
        let (stated, assumed, certainty) = match &part {
            Part::One(input) => (input.origin.stated(), input.origin.assumed(), input.certainty()),
            Part::Presumed(_) => (false, true, Certainty::Conditional),
            Part::All(inputs) => (inputs.stated, inputs.assumed, inputs.certainty),
            Part::Mentioned(inputs) => (inputs.stated, inputs.assumed, Certainty::Proven),
            Part::Threshold(_) | Part::Attached(_) => (false, false, Certainty::Proven),
        };
        self.certainty = self.certainty.max(certainty);
        self.stated |= stated;
        self.assumed |= assumed;
        let parts = self.parts.get_or_insert_default();
        let is_shared = parts.len() > SHORT && self.depth < DEEPEST && Arc::strong_count(parts) > 1;
        // Attachments are only looked for at the top.
        if is_shared && !parts.iter().any(|part| matches!(part, Part::Attached(_))) {
            // Nesting a shared list avoids copying it.
            let shared = Part::All(self.clone());
            (self.parts, self.depth) = (Some(Arc::new(vec![shared])), self.depth + 1);
        }
        let parts = Arc::make_mut(self.parts.get_or_insert_default());
        // Most lists are short, and a large brief has some ten thousand.
        if parts.len() == parts.capacity() {
            parts.reserve_exact(parts.len().max(3));
        }
        parts.push(part);
    }

    fn extend(&mut self, other: &Self) {
        if self.is_empty() {
            self.clone_from(other);
        } else {
            self.nest(other, Part::All);
        }
    }

    fn nest(&mut self, other: &Self, part: fn(Self) -> Part) {
        if !other.is_empty() {
            let other = if other.depth >= DEEPEST { other.flattened() } else { other.clone() };
            self.depth = self.depth.max(other.depth + 1);
            self.push(part(other));
        }
    }
}

impl<'a> IntoIterator for &'a Inputs {
    type Item = &'a Input;
    type IntoIter = std::vec::IntoIter<&'a Input>;
    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl PartialEq for Inputs {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl fmt::Debug for Inputs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

/// The inputs of a result and the fields that it lacks.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Provenance {
    pub inputs: Inputs,
    /// Required fields with neither a value nor a default.
    pub missing: Vec<FieldRef>,
}

impl Provenance {
    pub fn new() -> Self {
        Self::default()
    }

    /// The provenance of a finding that is based on defaults alone and does not list them.
    pub fn unlisted_defaults() -> Self {
        Self { inputs: Inputs { assumed: true, ..Inputs::default() }, missing: Vec::new() }
    }

    /// The provenance of a finding whose inputs are not listed.
    pub(crate) fn unlisted(only_defaults: bool, certainty: Certainty) -> Self {
        Self { inputs: Inputs { assumed: only_defaults, certainty, ..Inputs::default() }, missing: Vec::new() }
    }

    /// Uses a fact that cannot change the result, whatever its value.
    pub(crate) fn mention<T: Show>(&mut self, known: Known<T>) -> Option<T> {
        let mut one = Self::new();
        let value = one.take(known);
        self.mention_all(&one);
        value
    }

    /// Adds inputs that cannot change the result.
    pub(crate) fn mention_all(&mut self, other: &Self) {
        self.inputs.nest(&other.inputs, Part::Mentioned);
    }

    /// Adds inputs that either decide the result or are only mentioned.
    pub(crate) fn include(&mut self, other: &Self, decides: bool) {
        if decides { self.extend(other) } else { self.mention_all(other) }
    }

    /// Adds inputs; those of `fields` are only mentioned.
    pub(crate) fn extend_except(&mut self, other: &Self, fields: &[&str]) {
        self.mention_all(other);
        let deciding = other.deciding().into_iter().filter(|input| !fields.contains(&input.at.field));
        deciding.for_each(|input| self.inputs.push(Part::One(input.clone())));
    }

    /// Adds the inputs other than those of `fields`.
    pub(crate) fn extend_without(&mut self, other: &Self, fields: &[&str]) {
        let kept = other.inputs.iter().filter(|input| !fields.contains(&input.at.field));
        let deciding = other.deciding();
        for input in kept {
            let mut one = Self::new();
            one.inputs.push(Part::One(input.clone()));
            self.include(&one, deciding.contains(&input));
        }
    }

    /// The same result for a brief that lacks some of its stated inputs: the `deciding` ones, and `others` that come with them.
    pub(crate) fn presuming(&self, deciding: &dyn Fn(&FieldRef) -> bool, others: &dyn Fn(&FieldRef) -> bool) -> Self {
        let mut all = Self::new();
        let mut mentioned = Self::new();
        for input in &self.inputs {
            let as_default = Input { origin: Origin::Assumed, ..input.clone() };
            if deciding(&input.at) {
                all.inputs.push(Part::Presumed(as_default));
            } else {
                mentioned.inputs.push(Part::One(if others(&input.at) { as_default } else { input.clone() }));
            }
        }
        all.mention_all(&mentioned);
        for part in self.inputs.parts.iter().flat_map(|parts| parts.iter()) {
            if matches!(part, Part::Attached(_)) {
                all.inputs.push(part.clone());
            }
        }
        all
    }

    /// Notes a field that a conditional result waits for.
    pub(crate) fn presume(&mut self, at: FieldRef) {
        self.inputs.push(Part::Presumed(Input { at, origin: Origin::Assumed, shown: Shown::None }));
    }

    /// Notes that the brief names none of the components whose defaults a conditional result presumes.
    pub(crate) fn mark_as_guessed(&mut self) {
        self.inputs.certainty = self.inputs.certainty.max(Certainty::Guessed);
    }

    /// Marks all inputs so far as unable to change the result, because a stated value settles it alone.
    pub(crate) fn settle(&mut self) {
        let all = std::mem::take(self);
        self.mention_all(&all);
    }

    /// Adds reasons that are each sufficient for the result; the most certain one decides.
    pub(crate) fn any_of<'a>(&mut self, reasons: impl IntoIterator<Item = &'a Self, IntoIter: Clone>) {
        let reasons = reasons.into_iter().enumerate();
        let best = reasons.clone().min_by_key(|(_, reason)| reason.certainty()).map(|(i, _)| i);
        reasons.for_each(|(i, reason)| self.include(reason, Some(i) == best));
    }

    /// Notes that the result depends on a field that has neither a value nor a default.
    pub(crate) fn wait_for(&mut self, at: FieldRef) {
        self.note(at, Origin::Missing, Shown::None);
    }

    /// Like [`Self::take`], except that a missing value leaves the result open.
    pub(crate) fn require<T: Show>(&mut self, known: Known<T>) -> Option<T> {
        if known.value.is_none() {
            self.wait_for(known.at);
            return None;
        }
        self.take(known)
    }

    /// Notes for which values of the deciding inputs the result holds.
    pub(crate) fn set_threshold(&mut self, text: Phrase) {
        if !self.is_proven() {
            self.inputs.push(Part::Threshold(Box::new(text)));
        }
    }

    pub(crate) fn threshold(&self) -> Option<&Phrase> {
        self.inputs.parts.as_ref()?.iter().rev().find_map(|part| match part {
            Part::Threshold(text) => Some(&**text),
            _ => None,
        })
    }

    pub(crate) fn attach(&mut self, evidence: impl Any + Send + Sync + RefUnwindSafe) {
        self.inputs.push(Part::Attached(Arc::new(evidence)));
    }

    pub(crate) fn attached<T: Any>(&self) -> Option<&T> {
        self.attachments().next()
    }

    pub(crate) fn attachments<T: Any>(&self) -> impl Iterator<Item = &T> {
        self.inputs.parts.iter().flat_map(|parts| parts.iter()).filter_map(|part| match part {
            Part::Attached(evidence) => (&**evidence as &dyn Any).downcast_ref(),
            _ => None,
        })
    }

    /// How far the stated values settle the result.
    pub(crate) fn certainty(&self) -> Certainty {
        self.inputs.certainty
    }

    /// Whether no missing answer can change the result.
    pub(crate) fn is_proven(&self) -> bool {
        self.certainty() == Certainty::Proven
    }

    /// The inputs that are not stated and can change the result.
    pub(crate) fn deciding(&self) -> Vec<&Input> {
        let mut found = indexmap::IndexMap::new();
        self.inputs.deciding(&mut Walked::default(), &mut found);
        found.into_values().collect_vec()
    }

    /// Returns a value and records it as an input, or records that it is missing.
    pub fn take<T: Show>(&mut self, known: Known<T>) -> Option<T> {
        match &known.value {
            None => self.lack(known.at, known.origin),
            Some(value) => self.note(known.at, known.origin, value.shown()),
        }
        known.value
    }

    /// Records a missing field once. A field skipped as not applicable is not missing.
    fn lack(&mut self, at: FieldRef, origin: Origin) {
        if origin != Origin::NotApplicable && !self.missing.contains(&at) {
            self.missing.push(at);
        }
    }

    /// Uses a quantity in its base unit.
    pub fn num<D: Dimension>(&mut self, known: Known<Quantity<D>>) -> Option<f64>
    where
        Quantity<D>: Show,
    {
        self.take(known).map(Quantity::get)
    }

    /// Records an input directly, such as the absence of a table.
    pub fn note(&mut self, at: FieldRef, origin: Origin, shown: Shown) {
        self.inputs.push(Part::One(Input { at, origin, shown }));
    }

    /// Adds the inputs and the missing fields of another result.
    pub fn extend(&mut self, other: &Provenance) {
        self.inputs.extend(&other.inputs);
        for at in &other.missing {
            if !self.missing.contains(at) {
                self.missing.push(*at);
            }
        }
    }

    /// The inputs that are defaults.
    pub fn assumed(&self) -> impl Iterator<Item = &Input> {
        Opaque(self.inputs.iter().filter(|i| i.origin.assumed()))
    }

    /// Whether at least one input was stated.
    pub fn any_stated(&self) -> bool {
        self.inputs.stated
    }

    /// Whether at least one input is a default.
    pub fn any_assumed(&self) -> bool {
        self.inputs.assumed
    }

    /// Whether the result is based on defaults and on no stated value.
    pub fn only_assumed(&self) -> bool {
        !self.any_stated() && self.any_assumed()
    }
}

/// The distinct defaults among the inputs of some results, in the order of their first use.
pub fn assumed_in<'a>(traces: impl IntoIterator<Item = &'a Provenance>) -> Vec<&'a Input> {
    let (mut walked, mut met) = (Walked::default(), HashSet::default());
    let mut all = Vec::new();
    for trace in traces {
        trace.inputs.walk(&mut walked, &mut |input| {
            if input.origin.assumed() && met.insert(input) {
                all.push(input);
            }
        });
    }
    all
}

// The name of earlier releases.
#[doc(hidden)]
pub use self::Provenance as Trace;
