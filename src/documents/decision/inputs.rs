//! Sensitivity of the verdict: each uncertain input is moved to both ends of its plausible range, and the brief is
//! checked again.

use super::design::Design;
use super::prose::{self, Number, Stated};
use super::typeset::typeset;
use crate::collect::CollectVec;
use crate::evaluation::numbers::sizing::{Resource, Row, sizing};
use crate::evaluation::rules::Judged;
use crate::evaluation::rules::{FindingSummary, Severity, Topic};
use crate::model::brief::{Confidence, Edit, NoteSource, Value};
use crate::model::system::resolved::Simulates;
use crate::model::system::{FieldRef, System};
use crate::order::Order;
use crate::parallel::{self, PAIR};

/// The most bisection steps. The search ends as soon as the two printed digits of a turning point are settled.
const STEPS: usize = 11;
/// The most variants of one value: its default written out, and both ends with their bisections.
const MOST_OF_ONE: usize = 1 + 2 * (1 + STEPS);

/// The fewest capacities that are tried together first.
const TOGETHER: usize = 4;

/// The most variants to calculate; fewer for a large brief, because each is a full check.
fn variant_limit(system: &System<'_>) -> usize {
    (12_000 / (system.stated().call().len() + system.stated().service().len() + 30)).min(400)
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Quantity {
    PeakRate,
    Capacity,
    Availability,
    ClockSkew,
    FailureDuration,
}

impl Quantity {
    fn words(self) -> &'static str {
        match self {
            Self::PeakRate => "peak rate",
            Self::Capacity => "capacity",
            Self::Availability => "availability",
            Self::ClockSkew => "maximum clock skew",
            Self::FailureDuration => "typical duration of the failure",
        }
    }
}

/// How a value is scaled and written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Unit {
    Rate,
    /// The unavailability is scaled, not the availability.
    Availability,
    Time,
}

impl Unit {
    fn scaled(self, value: f64, factor: f64) -> f64 {
        match self {
            Self::Availability => (1.0 - (1.0 - value) * factor).clamp(0.0, 1.0),
            _ => value * factor,
        }
    }

    fn written(self, value: f64) -> Value {
        Value::from(match self {
            Self::Rate => format!("{}/s", (value * 1e6).round() / 1e6),
            Self::Availability => format!("{}%", (value * 1e12).round() / 1e10),
            Self::Time => format!("{}ms", (value * 1e6).round() / 1e6),
        })
    }

    fn number(self, value: f64, down: f64) -> Number {
        match self {
            Self::Rate => prose::rate(value, "requests"),
            Self::Availability => prose::availability(1.0 - value, down),
            Self::Time => prose::time(value),
        }
    }
}

/// Equal values with the same source, which are varied together.
struct UncertainValue {
    what: Quantity,
    names: Vec<&'static str>,
    paths: Vec<String>,
    unit: Unit,
    value: f64,
    /// As the brief writes it.
    shown: Stated,
    /// The plausible range is the value divided and multiplied by this.
    factor: f64,
    source: Source,
    stated: bool,
}

impl UncertainValue {
    /// The edits that multiply or divide it by a factor.
    fn edits(&self, up: bool, factor: f64) -> Vec<Edit> {
        let value = self.unit.written(self.unit.scaled(self.value, if up { factor } else { 1.0 / factor }));
        self.paths.iter().map(|path| Edit::set(path, value.clone())).collect_vec()
    }

    fn with_turn(&self, turn: Option<TurningPoint>) -> Input {
        let end = |factor: f64| self.unit.number(self.unit.scaled(self.value, factor), 1.0 - self.value);
        Input {
            range: [end(1.0 / self.factor), end(self.factor)],
            what: self.what,
            names: self.names.clone(),
            shown: self.shown.clone(),
            source: self.source,
            turn,
        }
    }
}

/// The source of a value as a verb phrase.
type Source = &'static str;

/// An uncertain input and its effect on the verdict.
#[derive(Debug, Clone)]
pub struct Input {
    what: Quantity,
    names: Vec<&'static str>,
    shown: Stated,
    source: Source,
    /// The ends of the plausible range.
    pub range: [Number; 2],
    /// Where the verdict changes, if it does.
    pub turn: Option<TurningPoint>,
}

/// The value of an input at which the verdict changes.
#[derive(Debug, Clone)]
pub struct TurningPoint {
    /// "Above" or "Below".
    side: &'static str,
    at: Number,
    /// The finding that appears or disappears.
    headline: String,
    appears: bool,
    /// The distance from the present value, from 0 (none) to 1 (the end of the plausible range).
    margin: f64,
}

impl Input {
    /// "capacity of `orders`".
    pub fn name(&self) -> String {
        // The guided start names its only workload `main`; the author has never seen that name.
        if self.names.is_empty() || (self.what == Quantity::PeakRate && matches!(self.names[..], ["main" | "traffic"]))
        {
            self.what.words().to_owned()
        } else {
            format!("{} of {}", self.what.words(), prose::names(&self.names, 3))
        }
    }

    /// The value as the brief writes it.
    pub fn value(&self) -> &Stated {
        &self.shown
    }

    /// "has no stated source".
    pub fn source(&self) -> &'static str {
        self.source
    }
}

/// The sides of a turning point.
const ABOVE: &str = "Above";
const BELOW: &str = "Below";

impl TurningPoint {
    /// "Below 900 requests/s, the peak load overloads `orders`."
    pub fn says(&self, value: &Stated) -> String {
        format!("{} {}, {}.", self.side, self.at.beside(value), self.consequence())
    }

    fn consequence(&self) -> String {
        if self.appears { self.headline.clone() } else { format!("it is no longer true that {}", self.headline) }
    }
}

/// The uncertain inputs, each with its plausible range; those that can change the verdict first. The recommended fix is
/// applied before. A draft has none.
pub(crate) fn inputs(design: &Design<'_>) -> Vec<Input> {
    if design.is_draft() {
        return Vec::new();
    }
    let system = design.system();
    // A stated utilisation would hide a change of the capacity.
    let measured = system.services().filter(|s| s.stated().capacity().is_some() && s.stated().util_peak().is_some());
    let mut basis: Vec<Edit> = design.recommended().map(|fix| fix.edits.clone()).unwrap_or_default();
    basis.extend(measured.map(|s| Edit::unset(s.at.field("util_peak").to_string())));
    let Some(stated) = verdict(design, &basis) else { return Vec::new() };
    let (values, mut left, mut found) = (uncertain_values(design, &basis), variant_limit(system), Vec::new());
    let (steady, values) = split_ample(design, &basis, &stated, values);
    let mut rest = &values[..];
    while left >= STEPS + 3 && !rest.is_empty() {
        // As many run side by side as fit the limit in the worst case, so that the result does not depend on the threads.
        let (batch, later) = rest.split_at((left / MOST_OF_ONE).clamp(1, rest.len()));
        let varied = parallel::map(batch.len(), PAIR, |i| varied(design, &basis, &stated, &batch[i], left));
        for (input, variants) in varied {
            found.extend(input);
            left -= variants;
        }
        rest = later;
    }
    found.extend(steady.iter().map(|value| value.with_turn(None)));
    let margin = |i: &Input| i.turn.as_ref().map_or(f64::INFINITY, |t| t.margin);
    found.order_by(|a, b| margin(a).total_cmp(&margin(b)));
    found
}

/// Takes out the capacities if they change nothing even together, which two variants show for any number of them.
///
/// Less capacity mends no finding, and more causes none, unless an overloaded service shields those behind it.
fn split_ample(
    design: &Design<'_>,
    basis: &[Edit],
    stated: &Verdict,
    values: Vec<UncertainValue>,
) -> (Vec<UncertainValue>, Vec<UncertainValue>) {
    let capacities = values.iter().filter(|value| value.what == Quantity::Capacity).collect_vec();
    let changes_nothing = |up: bool| {
        let mut edits = basis.to_vec();
        for capacity in &capacities {
            edits.extend(capacity.edits(up, capacity.factor));
        }
        let is_same = design.try_change(&edits, Simulates::Never, |tried| {
            let is_overloaded = |row: &Row| row.resource == Resource::Requests && row.is_exceeded();
            !sizing(&tried.system).rows.iter().any(is_overloaded) && first_difference(design, stated, &tried).is_none()
        });
        is_same == Some(true)
    };
    if capacities.len() >= TOGETHER && changes_nothing(false) && changes_nothing(true) {
        values.into_iter().partition(|value| value.what == Quantity::Capacity)
    } else {
        (Vec::new(), values)
    }
}

/// The effect of one value on the verdict, and the variants that this took: at most `limit`.
fn varied(
    design: &Design<'_>,
    basis: &[Edit],
    stated: &Verdict,
    fact: &UncertainValue,
    limit: usize,
) -> (Option<Input>, usize) {
    // Stating a default can resolve findings by itself, so compare with the default written out.
    let (before, mut variants) = if fact.stated {
        (Some(stated.clone()), 0)
    } else {
        let value = fact.unit.written(fact.value);
        let written: Vec<Edit> = fact.paths.iter().map(|path| Edit::set(path, value.clone())).collect_vec();
        (verdict(design, &[basis, &written].concat()), 1)
    };
    let Some(before) = before else { return (None, variants) };
    let mut turn: Option<TurningPoint> = None;
    for up in [false, true] {
        if variants + STEPS >= limit {
            break;
        }
        variants += 1;
        let Some(end) = verdict_change(design, basis, fact, up, fact.factor, &before) else { continue };
        variants += STEPS;
        let point = turning_point(design, basis, fact, up, &before, end);
        turn = point.into_iter().chain(turn).min_by(|a, b| a.margin.total_cmp(&b.margin));
    }
    (Some(fact.with_turn(turn)), variants)
}

/// The findings that decide the verdict: serious findings in stated and in default values.
type Verdict = Vec<FindingSummary>;

fn decides(k: &FindingSummary) -> bool {
    let harm = k.rule.harm();
    let serious = k.severity == Severity::Error && harm <= 2 || k.severity == Severity::Warn && harm == 1;
    // A contradiction marks values that cannot be true together, which a changed input always can cause.
    // The load after a lost zone has its own clause.
    serious && !k.rule.reports_missing() && !matches!(k.rule.topic, Topic::Contradiction | Topic::Survivors)
}

/// The turning points of all inputs take hundreds of variants, so both sides are judged without a simulation.
fn verdict(design: &Design<'_>, edits: &[Edit]) -> Option<Verdict> {
    design.try_change(edits, Simulates::Never, |tried| {
        tried.of_design().open.iter().filter(|key| decides(key)).cloned().collect_vec()
    })
}

/// The finding that a changed input causes or resolves.
struct VerdictChange {
    headline: String,
    appears: bool,
}

/// The first finding that appears or disappears when an input is changed by a factor.
fn verdict_change(
    design: &Design<'_>,
    basis: &[Edit],
    input: &UncertainValue,
    up: bool,
    factor: f64,
    before: &Verdict,
) -> Option<VerdictChange> {
    let edits = [basis, &input.edits(up, factor)].concat();
    design.try_change(&edits, Simulates::Never, |tried| first_difference(design, before, &tried))?
}

fn first_difference(design: &Design<'_>, before: &Verdict, tried: &Judged<'_>) -> Option<VerdictChange> {
    let same = |a: &FindingSummary, b: &FindingSummary| a.rule == b.rule && a.at == b.at;
    let after = tried.of_design().open;
    let new = after.iter().find(|k| decides(k) && !before.iter().any(|b| same(b, k)));
    let gone = before.iter().find(|b| !after.iter().any(|k| same(b, k)));
    let (key, appears) = new.map(|k| (k, true)).or_else(|| gone.map(|k| (k, false)))?;
    Some(VerdictChange { headline: typeset(design.system(), key.rule.headline_for(&key.at, design.system())), appears })
}

fn turning_point(
    design: &Design<'_>,
    basis: &[Edit],
    input: &UncertainValue,
    up: bool,
    before: &Verdict,
    end: VerdictChange,
) -> Option<TurningPoint> {
    let (mut low, mut high, mut turn) = (1.0_f64, input.factor, end);
    let printed = |factor: f64| {
        input.unit.number(input.unit.scaled(input.value, if up { factor } else { 1.0 / factor }), 1.0 - input.value)
    };
    for _ in 0..STEPS {
        if high < input.factor && printed(low) == printed(high) {
            break;
        }
        let middle = (low * high).sqrt();
        match verdict_change(design, basis, input, up, middle, before) {
            Some(found) => (high, turn) = (middle, found),
            None => low = middle,
        }
    }
    let margin = high.ln() / input.factor.ln();
    // An availability is better the higher it is, so its unavailability moves the other way.
    let above = up != (input.unit == Unit::Availability);
    (margin < 1.0).then(|| TurningPoint {
        side: if above { ABOVE } else { BELOW },
        at: printed(high),
        headline: turn.headline,
        appears: turn.appears,
        margin,
    })
}

/// The factor of a value's plausible range, and its source.
fn certainty(design: &Design<'_>, at: &FieldRef, stated: bool) -> (f64, Source) {
    if !stated {
        return (5.0, "is a default");
    }
    let notes = design.system().stated().notes();
    let Some(note) = notes.get(&at.to_string()) else {
        return (3.0, "has no stated source");
    };
    match (note.source, note.confidence) {
        (Some(NoteSource::Measured), Some(Confidence::High)) => (1.25, "was measured"),
        (Some(NoteSource::Measured), Some(Confidence::Med)) => (2.0, "was measured with medium confidence"),
        (Some(NoteSource::Measured), _) => (3.0, "was measured with low confidence"),
        (Some(NoteSource::Vendor), Some(Confidence::High)) => (2.0, "is promised by the vendor"),
        (Some(NoteSource::Vendor), _) => (3.0, "is an estimate of the vendor"),
        (Some(NoteSource::Preset), _) => (5.0, "is a suggested value"),
        (Some(NoteSource::Agent), _) => (3.0, "was suggested by an agent"),
        _ => (3.0, "has no stated source"),
    }
}

/// The most important fields come first, because the limit on variants may cut the list short.
fn uncertain_values(design: &Design<'_>, basis: &[Edit]) -> Vec<UncertainValue> {
    let system = design.system();
    let mut inputs: Vec<UncertainValue> = Vec::new();
    let mut add = |what: Quantity,
                   name: Option<&'static str>,
                   at: FieldRef,
                   unit: Unit,
                   value: f64,
                   shown: Stated,
                   stated: bool| {
        let (factor, source) = certainty(design, &at, stated);
        let path = at.to_string();
        // Varying a value that the recommended fix replaces would only undo that fix.
        if basis.iter().any(|edit| edit.path() == path) {
            return;
        }
        let same =
            |i: &&mut UncertainValue| i.what == what && i.source == source && i.value.to_bits() == value.to_bits();
        if let (Some(known), Some(name)) = (inputs.iter_mut().find(same), name) {
            known.names.push(name);
            known.paths.push(path);
            return;
        }
        inputs.push(UncertainValue {
            what,
            names: name.into_iter().collect_vec(),
            paths: vec![path],
            unit,
            value,
            shown,
            factor,
            source,
            stated,
        });
    };
    for w in system.workloads() {
        let peak = w.rate_peak();
        if let Some(rate) = peak.value.filter(|r| r.get() > 0.0) {
            add(
                Quantity::PeakRate,
                Some(w.id.text()),
                peak.at,
                Unit::Rate,
                rate.get(),
                prose::stated_rate(rate, "requests"),
                peak.stated(),
            );
        }
    }
    for s in system.services() {
        if let Some(rate) = s.stated().capacity().filter(|r| r.get() > 0.0) {
            let at = s.at.field("capacity");
            add(
                Quantity::Capacity,
                Some(s.id.text()),
                at,
                Unit::Rate,
                rate.get(),
                prose::stated_rate(rate, "requests"),
                true,
            );
        }
    }
    for s in system.services() {
        let up = s.availability();
        if let Some(share) = up.value.filter(|_| !up.absent() || !s.is_external()) {
            add(
                Quantity::Availability,
                Some(s.id.text()),
                up.at,
                Unit::Availability,
                share.get(),
                prose::stated_share(share),
                up.stated(),
            );
        }
    }
    let clock = system.clock();
    let skew = clock.skew_bound();
    if let Some(ms) = skew.value {
        add(Quantity::ClockSkew, None, skew.at, Unit::Time, ms.get(), prose::stated_time(ms), skew.stated());
    }
    for f in system.failures() {
        let lasts = f.duration_p50();
        if let (Some(ms), true) = (lasts.value, lasts.stated()) {
            let shown = prose::stated_time(ms);
            add(Quantity::FailureDuration, Some(f.id.text()), lasts.at, Unit::Time, ms.get(), shown, true);
        }
    }
    inputs
}
