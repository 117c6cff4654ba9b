//! The output of rules: findings with their inputs, arithmetic and fixes, and the checks that could not be made.

use std::collections::{HashMap, HashSet};
use std::fmt::Display;
use std::ops::Range;
use std::sync::Arc;

use super::breaks::PromiseKind;
use super::claims::set;
use super::fix::{Fix, FixWords, Touches};
use super::grouped::Listed;
use super::keys::FindingSummary;
use super::merge::Located;
use super::rule::{Rule, Severity, Waivable};
use super::verdict::Grade;
use super::wording::name_of;
use crate::collect::{CollectVec, Opaque};
use crate::evaluation::flows::{Excerpt, Story};
use crate::evaluation::numbers::Figure;
use crate::model::brief::{Date, Edit, Span, Value};
use crate::model::system::{FieldRef, Input, Provenance};
use crate::text::{Phrase, phrase};

/// A problem that a rule found.
#[derive(Debug, Clone, PartialEq)]
pub struct Finding {
    /// The rule.
    pub rule: &'static Rule,
    /// The severity of this finding.
    pub severity: Severity,
    /// Whether this one can be waived: as its rule says, or never.
    pub waivable: Waivable,
    /// The entities it is about, in the order of its key.
    pub at: Vec<FieldRef>,
    /// The message with its arithmetic.
    pub text: String,
    /// The answers that contradict each other: field paths, the one to change first.
    pub paths: Vec<FieldRef>,
    /// Suggested fixes, smallest and most reversible first.
    pub fixes: Vec<Fix>,
    /// Its inputs.
    pub trace: Provenance,
}

/// The text of a finding with its names marked. The released fields of a finding hold plain text.
#[derive(Clone, Default)]
struct Message {
    /// "in phase 2"; may be empty, as the subject.
    time: Phrase,
    subject: Phrase,
    statement: Phrase,
}

impl Message {
    fn in_full(&self) -> Phrase {
        let parts = [&self.time, &self.subject, &self.statement];
        Phrase::separated(parts.into_iter().filter(|part| !part.is_empty()), ": ")
    }
}

impl Finding {
    /// Its stable key: `RTY-02/call.gateway-orders+call.orders-payments`.
    pub fn key(&self) -> String {
        super::keys::key_text(self.rule, &self.at)
    }

    /// The fields whose defaults it is based on.
    pub fn rests_on(&self) -> Vec<String> {
        self.trace.assumed().map(|i| i.at.to_string()).collect_vec()
    }

    /// Whether it is based on defaults alone. Stating the values may resolve it, so it is shown separately.
    pub fn only_assumed(&self) -> bool {
        self.trace.only_assumed()
    }

    /// The fields that an open point waits for; none for other findings.
    pub fn waits_for(&self) -> Vec<FieldRef> {
        let open = self.grade() == Grade::Open;
        if open { self.trace.deciding().iter().map(|input| input.at).collect_vec() } else { Vec::new() }
    }

    /// The threshold of an open point, where its rule gives one: "its capacity is below 2,700/s".
    pub fn threshold(&self) -> Option<&str> {
        self.trace.threshold().map(Phrase::as_str)
    }

    /// The condition under which an open point is a problem: its threshold, else the defaults that decide it.
    pub fn holds_if(&self) -> Option<String> {
        self.premise().map(Phrase::into_string)
    }

    /// The same with the names marked.
    pub(crate) fn premise(&self) -> Option<Phrase> {
        let by_defaults = || {
            let deciding = self.trace.deciding();
            let values = deciding.iter().filter(|input| input.origin.assumed());
            let values =
                values.map(|input| (input.at.field, input.shown.to_string())).filter(|(_, value)| !value.is_empty());
            let values: Vec<String> = values.map(|(field, value)| format!("{field} is {value}")).collect_vec();
            (!values.is_empty()).then(|| Phrase::separated(values, " and "))
        };
        (self.grade() == Grade::Open).then(|| self.trace.threshold().cloned().or_else(by_defaults)).flatten()
    }

    /// The message, and for an open point its condition and the answer that it waits for.
    pub(crate) fn with_condition(&self) -> String {
        let Some(field) = self.waits_for().into_iter().next() else { return self.text.clone() };
        if self.is_conditional() {
            return self.text.clone();
        }
        let condition = self.holds_if().map_or_else(String::new, |condition| format!("only if {condition}; "));
        format!("{} ({condition}{field} is not stated)", self.text)
    }

    /// Sets the threshold that is shown if the finding is an open point; it follows the word "if".
    #[must_use]
    pub fn condition(mut self, text: impl Into<Phrase>) -> Self {
        self.trace.set_threshold(text.into());
        self
    }

    /// Names the step that it is about.
    #[must_use]
    pub(super) fn quoting(mut self, excerpt: Excerpt) -> Self {
        self.paths.push(excerpt.spot.field);
        self.trace.attach(excerpt);
        self
    }

    pub(crate) fn excerpt(&self) -> Option<&Excerpt> {
        self.trace.attached()
    }

    /// The counterexample, for a finding about flows.
    pub(crate) fn story(&self) -> Option<&Story> {
        self.excerpt().and_then(|own| own.story.as_ref()).or_else(|| self.trace.attached()).map(|story| &**story)
    }

    /// Sets the message.
    #[must_use]
    pub fn says(self, text: impl Into<Phrase>) -> Self {
        self.with_message(Message { statement: text.into(), ..Message::default() })
    }

    /// The default rate of a workload lets a rule raise its question, but no figure that follows from it means anything.
    fn without_default_rate(mut self) -> Self {
        let is_default_rate = |input: &&Input| input.at.field == "rate_peak" && input.origin.assumed();
        let Some(rate) = self.trace.deciding().into_iter().find(is_default_rate).map(|input| input.at) else {
            return self;
        };
        // A mean rate that is stated proves a part of the load, and the default then follows from it.
        if self.trace.inputs.iter().any(|input| input.at == rate.field("rate_avg") && !input.origin.assumed()) {
            return self;
        }
        self.fixes.clear();
        self.about(phrase!("that depends on the peak rate of {}", rate.name())).advise(phrase!("state {rate}"))
    }

    /// Puts the time at which it applies in front of its message.
    pub(super) fn at_time(self, time: Phrase) -> Self {
        let message = Message { time, ..self.parts_of_message() };
        self.with_message(message)
    }

    pub(super) fn without_subject(self) -> Self {
        let message = Message { subject: Phrase::new(), ..self.parts_of_message() };
        self.with_message(message)
    }

    /// Adds to the end of its message.
    pub(super) fn and_says(self, more: &Phrase) -> Self {
        let mut message = self.parts_of_message();
        message.statement += more;
        self.with_message(message)
    }

    fn with_message(mut self, message: Message) -> Self {
        self.text = message.in_full().into_string();
        self.trace.attach(message);
        self
    }

    fn parts_of_message(&self) -> Message {
        // Other programs can write to `text`.
        let attached = self.trace.attachments::<Message>().find(|message| *message.in_full() == self.text);
        attached.cloned().unwrap_or_else(|| Message { statement: Phrase::from(&self.text), ..Message::default() })
    }

    /// Its message for a place that has named its first entity already.
    pub(crate) fn message_without_subject(&self) -> Phrase {
        Message { subject: Phrase::new(), ..self.parts_of_message() }.in_full()
    }

    /// Whether the message of another finding begins with all that it states.
    pub(crate) fn is_stated_by(&self, other: &Self) -> bool {
        other.parts_of_message().statement.starts_with(self.parts_of_message().statement.as_str())
    }

    /// Its message with the names marked.
    pub(crate) fn message(&self) -> Phrase {
        self.parts_of_message().in_full()
    }

    /// Sets a message that begins with the name of its first entity: `orders: TEXT`.
    #[must_use]
    pub fn about(self, text: impl Display) -> Self {
        let subject = name_of(&self.at[0]).unwrap_or_else(|| Phrase::from(self.at[0].kind));
        self.with_message(Message { time: Phrase::new(), subject, statement: Phrase::of(text) })
    }

    /// Names an answer that takes part in the contradiction.
    #[must_use]
    pub fn because(mut self, at: FieldRef) -> Self {
        self.paths.push(at);
        self
    }

    /// Names fields of its first entity that take part in the contradiction.
    #[must_use]
    pub fn fields(mut self, fields: impl IntoIterator<Item = &'static str>) -> Self {
        let at = self.at[0];
        self.paths.extend(fields.into_iter().map(|field| at.field(field)));
        self
    }

    /// Suggests a fix; keep them ordered by weight.
    #[must_use]
    pub fn fix(mut self, weight: u8, text: impl Into<Phrase>, edits: Vec<Edit>) -> Self {
        let words = FixWords { action: text.into(), ..FixWords::default() };
        self.fixes.push(Fix { text: words.in_full().into_string(), edits, weight, touches: Touches::Design });
        self.trace.attach(words);
        self
    }

    /// Adds the price or the effect of the last fix, which a list of tasks leaves out.
    #[must_use]
    pub(super) fn at_price(mut self, price: impl Into<Phrase>) -> Self {
        if let Some(last) = self.fixes.len().checked_sub(1) {
            let words = FixWords { price: price.into(), ..self.words_of(&self.fixes[last]) };
            self.reword_fix(last, words);
        }
        self
    }

    /// Marks the last fix as giving up something that users get today, although no field states that.
    #[must_use]
    pub(super) fn weakening(mut self) -> Self {
        if let Some(last) = self.fixes.last_mut() {
            last.touches = Touches::Promise;
        }
        self
    }

    pub(super) fn reword_fix(&mut self, place: usize, words: FixWords) {
        self.fixes[place].text = words.in_full().into_string();
        self.trace.attach(words);
    }

    /// The parts of the text of one of its fixes.
    pub(crate) fn words_of(&self, fix: &Fix) -> FixWords {
        FixWords::among(self.trace.attachments(), fix)
    }

    /// Suggests a fix that writes one field of its first entity.
    #[must_use]
    pub fn set(self, weight: u8, text: impl Into<Phrase>, field: &'static str, value: impl Into<Value>) -> Self {
        let edit = set(&self.at[0], field, value);
        self.fix(weight, text, vec![edit])
    }

    /// Suggests a fix that no edit can make: words only.
    #[must_use]
    pub fn advise(self, text: impl Into<Phrase>) -> Self {
        self.fix(3, text, Vec::new())
    }
}

/// A rule that could not be checked on an entity, and the inputs that it lacks.
#[derive(Debug, Clone, PartialEq)]
pub struct NotJudged {
    /// The rule.
    pub rule: &'static Rule,
    /// The entities.
    pub at: Vec<FieldRef>,
    /// The fields that are missing.
    pub needs: Vec<FieldRef>,
}

impl NotJudged {
    /// "not judged: SLO-04 needs dataset.orders.replication.placement".
    pub fn text(&self) -> String {
        let needs: Vec<String> = self.needs.iter().map(ToString::to_string).collect_vec();
        format!("not checked: {} needs {}", self.rule.id, needs.join(", "))
    }
}

/// The level of detail to collect for findings.
#[derive(Debug, Clone, Copy)]
pub enum Detail<'a> {
    /// Messages, fixes and inputs.
    Full,
    /// Summaries only.
    Keys,
    /// Full detail for these findings only; the others are already known.
    Only(&'a Wanted<'a>),
}

/// The findings whose text is requested, by rule.
pub type Wanted<'a> = HashMap<&'static str, HashSet<&'a [FieldRef]>>;

/// Collects findings while rules run.
pub struct Out<'a> {
    /// Findings so far, as far as they are wanted in full.
    pub findings: Vec<Finding>,
    /// Findings so far or known before, where not all of them are wanted in full.
    pub(super) keys: Vec<FindingSummary>,
    /// The checks that could not be made.
    pub not_judged: Vec<NotJudged>,
    /// The derived numbers of the brief.
    pub(super) figures: &'a [Figure],
    /// The range in `figures` of each number's values, which are contiguous.
    runs: Arc<[(&'static str, Range<usize>)]>,
    /// Today, for rules that look at dates; such rules are silent without it.
    pub today: Option<Date>,
    detail: Detail<'a>,
}

impl<'a> Out<'a> {
    /// An empty collector for findings in full.
    pub fn new(figures: &'a [Figure], today: Option<Date>) -> Self {
        Self::with(figures, today, Detail::Full)
    }

    /// An empty collector with the given level of detail.
    pub fn with(figures: &'a [Figure], today: Option<Date>, detail: Detail<'a>) -> Self {
        let mut runs: Vec<(&'static str, Range<usize>)> = Vec::new();
        for (i, figure) in figures.iter().enumerate() {
            match runs.last_mut() {
                Some((id, run)) if *id == figure.id => run.end = i + 1,
                _ => runs.push((figure.id, i..i + 1)),
            }
        }
        let runs = runs.into();
        Self { findings: Vec::new(), keys: Vec::new(), not_judged: Vec::new(), figures, runs, today, detail }
    }

    /// A separate collector for one rule, starting from the summaries in `before`.
    pub(super) fn apart(&self, before: Vec<FindingSummary>) -> Self {
        let runs = Arc::clone(&self.runs);
        Self { findings: Vec::new(), keys: before, not_judged: Vec::new(), runs, ..*self }
    }

    /// A new record for the inputs of a check.
    pub fn trace(&self) -> Provenance {
        Provenance::new()
    }

    /// Reports a finding about these entities. `inputs` holds everything that it is based on. `words` adds its message,
    /// the contradicting answers and the fixes, and runs only if they are requested.
    pub fn report(
        &mut self,
        rule: &'static Rule,
        at: &[&FieldRef],
        inputs: Provenance,
        words: impl FnOnce(Finding) -> Finding,
    ) {
        self.report_as((rule.severity, rule.waivable), rule, at, inputs, words);
    }

    /// The same with a lower severity than that of the rule.
    pub(super) fn report_at(
        &mut self,
        severity: Severity,
        rule: &'static Rule,
        at: &[&FieldRef],
        inputs: Provenance,
        words: impl FnOnce(Finding) -> Finding,
    ) {
        self.report_as((severity, rule.waivable), rule, at, inputs, words);
    }

    /// The same with a severity and a waiver that differ from those of the rule.
    pub fn report_as(
        &mut self,
        grade: (Severity, Waivable),
        rule: &'static Rule,
        at: &[&FieldRef],
        inputs: Provenance,
        words: impl FnOnce(Finding) -> Finding,
    ) {
        if let Some(finding) = self.note(grade, rule, at, inputs) {
            self.word(finding, words);
        }
    }

    /// Keeps the code for messages out of the code that decides, which runs at each key press.
    #[cold]
    #[inline(never)]
    fn word(&mut self, finding: Finding, words: impl FnOnce(Finding) -> Finding) {
        self.findings.push(words(finding).without_default_rate());
    }

    /// Notes a finding, and returns it if its text is requested.
    fn note(
        &mut self,
        (severity, waivable): (Severity, Waivable),
        rule: &'static Rule,
        at: &[&FieldRef],
        mut inputs: Provenance,
    ) -> Option<Finding> {
        debug_assert!(severity <= rule.severity, "a finding of {} is worse than its rule", rule.id);
        let severity = rule.on_inputs(severity, &inputs);
        let wanted = match self.detail {
            Detail::Full => true,
            Detail::Keys => {
                self.keys.push(FindingSummary::new((severity, waivable), rule, at, &inputs));
                false
            }
            Detail::Only(wanted) => {
                let at: Vec<FieldRef> = at.iter().map(|at| **at).collect_vec();
                wanted.get(rule.id).is_some_and(|of| of.contains(at.as_slice()))
            }
        };
        inputs.missing.clear();
        wanted.then(|| Finding { severity, waivable, ..rule.finding(at, "", inputs) })
    }

    /// The findings of earlier rules; only for rules that declare `looks_back`.
    pub(super) fn so_far(&self, rule: &Rule) -> impl Iterator<Item = &dyn Located> {
        debug_assert!(rule.looks_back, "{} does not say that it looks back", rule.id);
        let full = matches!(self.detail, Detail::Full);
        let findings = self.findings.iter().filter(move |_| full).map(|f| f as &dyn Located);
        Opaque(findings.chain(self.keys.iter().map(|k| k as &dyn Located)))
    }

    /// Whether an earlier rule that breaks one of these kinds of promise has reported an entity, with this grade or worse.
    pub(super) fn has_reported(
        &self,
        rule: &Rule,
        kinds: &[PromiseKind],
        grade: Grade,
        about: &dyn Fn(&FieldRef) -> bool,
    ) -> bool {
        let breaks = |f: &&dyn Located| f.rule().breaks.iter().any(|kind| kinds.contains(kind));
        self.so_far(rule).filter(breaks).any(|f| f.grade() <= grade.max(Grade::Warning) && f.at().iter().any(about))
    }

    /// The entities of the earlier problems whose rule `is_alike` accepts, each with the worst of their grades.
    pub(super) fn reported(&self, rule: &Rule, is_alike: &dyn Fn(&Rule) -> bool) -> foldhash::HashMap<FieldRef, Grade> {
        let mut all = foldhash::HashMap::default();
        for finding in self.so_far(rule).filter(|f| is_alike(f.rule()) && f.grade().is_problem()) {
            for at in finding.at() {
                let grade = all.entry(FieldRef { sub: None, ..at.field("") }).or_insert(finding.grade());
                *grade = finding.grade().min(*grade);
            }
        }
        all
    }

    /// Records that a rule could not be checked, if its trace has missing inputs.
    pub fn unjudged(&mut self, rule: &'static Rule, at: &[FieldRef], trace: &Provenance) {
        if !trace.missing.is_empty() && !matches!(self.detail, Detail::Keys) {
            self.not_judged.push(NotJudged { rule, at: at.to_vec(), needs: trace.missing.clone() });
        }
    }

    /// Returns an input that a rule needs; if it is missing, records that the rule could not be checked on the entity.
    pub(super) fn needed<T>(
        &mut self,
        found: Option<T>,
        rule: &'static Rule,
        at: &FieldRef,
        trace: &Provenance,
    ) -> Option<T> {
        if found.is_none() {
            self.unjudged(rule, std::slice::from_ref(at), trace);
        }
        found
    }

    /// The values of one part of a number, which the rule must list in `reads`.
    pub fn figures_of(&self, rule: &Rule, id: &str, part: &str) -> impl Iterator<Item = &'a Figure> {
        debug_assert!(rule.reads.contains(&id), "{} does not say that it reads {id}", rule.id);
        let figures = self.figures;
        let runs = self.runs.iter().filter(move |(of, _)| *of == id).map(|(_, run)| run.clone());
        Opaque(runs.flat_map(move |run| &figures[run]).filter(move |f| f.part == part))
    }

    /// A value by number, part and entity.
    pub fn figure(&self, rule: &Rule, id: &str, part: &str, at: &FieldRef) -> Option<&'a Figure> {
        self.figures_of(rule, id, part).find(|f| f.at == *at)
    }
}

/// A length of time as a fix writes it: a whole number of the largest unit that keeps it whole, rounded to seconds from
/// one second on (up or down as the fix needs).
pub(super) fn round_span(ms: f64, up: bool) -> String {
    let whole = |x: f64| if up { (x - 1e-9).ceil() } else { (x + 1e-9).floor() };
    if ms < 1000.0 {
        return format!("{}ms", whole(ms));
    }
    // Prefer a round value, such as 4 minutes over 4 minutes 19 seconds.
    let step = [(86_400_000.0, "d"), (3_600_000.0, "h"), (60_000.0, "min")];
    match step.into_iter().find(|(unit, _)| ms >= 3.0 * unit) {
        Some((unit, name)) => format!("{}{name}", whole(ms / unit)),
        None => format!("{}s", whole(ms / 1000.0)),
    }
}

/// A length of time in a unit that shows it exactly: 62s, and not 1.0333...min.
pub(super) fn exact_span(ms: f64) -> Span {
    let units = [(86_400_000.0, "d"), (3_600_000.0, "h"), (60_000.0, "min"), (1000.0, "s")];
    let fitting = units.into_iter().find(|(unit, _)| ms >= *unit && ms % (unit / 1000.0) == 0.0);
    fitting
        .and_then(|(unit, name)| Span::parse(&format!("{}{name}", ms / unit)).ok())
        .unwrap_or_else(|| Span::natural(ms))
}

/// A length of time for a fix, rounded up to about two digits.
pub(super) fn rounded_up(ms: f64) -> Span {
    let step = match ms {
        x if x < 100.0 => 1.0,
        x if x < 1000.0 => 10.0,
        x if x < 10_000.0 => 100.0,
        x if x < 60_000.0 => 1000.0,
        x if x < 3_600_000.0 => 60_000.0,
        x if x < 86_400_000.0 => 3_600_000.0,
        _ => 86_400_000.0,
    };
    // Binary fractions can lie slightly above the round number that they represent.
    Span::natural((ms / step - 1e-9).ceil() * step)
}

impl Rule {
    /// A finding that a missing answer could settle is not an error.
    fn on_inputs(&self, severity: Severity, inputs: &Provenance) -> Severity {
        if inputs.is_proven() || self.reports_missing() { severity } else { severity.min(Severity::Warn) }
    }

    /// A finding of this rule.
    pub fn finding(&'static self, at: &[&FieldRef], text: impl Into<String>, trace: Provenance) -> Finding {
        Finding {
            rule: self,
            severity: self.severity,
            waivable: self.waivable,
            at: at.iter().map(|a| **a).collect_vec(),
            text: text.into(),
            paths: Vec::new(),
            fixes: Vec::new(),
            trace,
        }
    }
}
