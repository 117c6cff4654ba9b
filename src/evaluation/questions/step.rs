//! One step of the guide: a question or a follow-up about particular entities, with its state.

use std::fmt::Write as _;

use crate::collect::{CollectVec, Opaque};
use crate::model::brief::{Brief, NoteSource, Value};

use super::{
    condition::{Context, Expr, Facts, Truth, parsed, why_false},
    facts::Known,
    fields,
    free_text::{self, services::describes},
    names::Names,
    record::{Choice, OptionSet, Question, Recommend, Scope, Skip, UNLISTED},
    writes::{self, Planned, What},
};

/// The most entities that a question names.
const NAMED: usize = 6;

/// The state of a step, derived from the brief alone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum State {
    Open,
    Answered,
    /// An open question covers it.
    Unsure,
    /// A skipped row covers it.
    Skipped,
    /// Other answers make it meaningless; the reason in words.
    Moot(String),
}

/// A question, or a follow-up of it, about particular entities.
#[derive(Debug, Clone)]
pub struct Step {
    pub question: &'static Question,
    /// The alternative set that is asked, or the follow-up.
    pub set: Option<&'static OptionSet>,
    pub names: Names,
    pub state: State,
}

impl Step {
    /// A main step with the alternative set that fits the brief, and its state.
    pub fn main(known: &Known, question: &'static Question, names: Names) -> Self {
        let alternatives = || question.sets.iter().filter(|s| !s.follows());
        let fits = |s: &&OptionSet| s.when.is_none_or(|w| writes::holds(known, &names, None, w, false));
        let set = alternatives().find(fits);
        let mut step = Self { question, set, names, state: State::Open };
        step.state = step.derive_state(known);
        step
    }

    /// A follow-up step and its state.
    pub fn follow_up(known: &Known, question: &'static Question, set: &'static OptionSet, names: Names) -> Self {
        let mut step = Self { question, set: Some(set), names, state: State::Open };
        step.state = step.derive_state(known);
        step
    }

    /// The same step for another state of the brief.
    #[must_use]
    pub fn refreshed(&self, known: &Known) -> Self {
        match self.set {
            Some(set) if set.follows() => Self::follow_up(known, self.question, set, self.names.clone()),
            _ => Self::main(known, self.question, self.names.clone()),
        }
    }

    pub fn is_follow_up(&self) -> bool {
        self.set.is_some_and(OptionSet::follows)
    }

    /// Stable key: `Q23/dataset.orders`, `Q18.operation/dataset.orders.operation.place`.
    pub fn key(&self) -> String {
        match self.set {
            Some(set) if set.follows() => format!("{}.{}/{}", self.question.id, set.name, self.names.entity),
            _ => format!("{}/{}", self.question.id, self.names.entity),
        }
    }

    pub fn header(&self) -> &'static str {
        self.set.and_then(|s| s.header).unwrap_or(self.question.header)
    }

    /// The question in full, about its entities.
    pub fn text(&self, brief: &Brief) -> String {
        self.fill(brief, self.template())
    }

    /// How free text is typed, with the names of the brief.
    pub(crate) fn hint(&self, brief: &Brief) -> String {
        self.names.fill(brief, self.question.other.hint)
    }

    fn fill(&self, brief: &Brief, template: &str) -> String {
        if self.names.also.is_empty() {
            let several = self.names.fields.len() > 1;
            return self.names.fill(brief, &if several { about_several(template) } else { template.to_owned() });
        }
        let scope = self.question.scope;
        let all = std::iter::once(self.names.id(scope)).chain(self.names.also.iter().map(String::as_str));
        let each = format!("each of {}", crate::text::listed(all, NAMED));
        self.names.fill(brief, &template.replace(&format!("{{{}}}", scope.table()), &each))
    }

    /// One step for each of the entities that share this one.
    pub(crate) fn members(&self) -> Vec<Self> {
        let first = Names { also: Vec::new(), ..self.names.clone() };
        let others = self.names.also.iter().map(|id| first.about(self.question.scope, id)).collect_vec();
        std::iter::once(first)
            .chain(others)
            .map(|names| Self { names, state: self.state.clone(), ..*self })
            .collect_vec()
    }

    /// The fields of its answer that were only suggested: a recommendation was accepted, and not confirmed since.
    pub(crate) fn suggested(&self, known: &Known) -> Vec<String> {
        if self.state != State::Answered || known.brief.notes.is_empty() {
            return Vec::new();
        }
        let chosen = self.chosen(known);
        let written = |one: &Self| {
            let options = one.options().filter(|option| chosen.contains(&option.label));
            options.flat_map(|option| [one.plan(known, option), one.beside(known, option)].concat()).collect_vec()
        };
        let preset =
            |path: &String| known.brief.notes.get(path).is_some_and(|note| note.source == Some(NoteSource::Preset));
        self.members().iter().flat_map(written).map(|planned| planned.path).filter(preset).collect_vec()
    }

    /// The question as shown on screen. Unlike `text`, it omits the id of a single workload, which the user may never
    /// have seen, and the longest path, because the answer counts for all. It names a call by its ends.
    pub fn spoken(&self, brief: &Brief) -> String {
        let mut template = self.template().replace(" along {chain}", "");
        if let Some(calls) = self.calls_by_ends(brief) {
            let slots = ["the call {subject}", "{subject}", "{call}"];
            template = slots.iter().fold(template, |text, slot| text.replace(slot, &calls));
        }
        let template = &template;
        if brief.workload.len() > 1 {
            return self.fill(brief, template);
        }
        self.fill(brief, &template.replace("{workload}", "the system"))
    }

    /// "the call from web to orders", unless one of its calls has an open end or shares both with another.
    fn calls_by_ends(&self, brief: &Brief) -> Option<String> {
        let ids: Vec<String> = match self.names.fields.first() {
            Some(field) if field.starts_with("call.") => {
                self.names.fields.iter().map(|f| super::names::named(f)).collect_vec()
            }
            Some(_) => return None,
            None => std::iter::once(&self.names.call).chain(&self.names.also).cloned().collect_vec(),
        };
        let ends =
            |call: &crate::model::brief::Call| Some(format!("{} to {}", call.from.as_deref()?, call.to.as_deref()?));
        let is_unique = |own: &String| brief.call.values().filter(|call| ends(call).as_ref() == Some(own)).count() == 1;
        let all = ids.iter().map(|id| ends(brief.call.get(id.as_str())?).filter(is_unique));
        let all: Vec<String> = all.collect::<Option<_>>()?;
        let calls = if all.len() == 1 { "the call" } else { "each of the calls" };
        Some(format!("{calls} from {}", crate::text::listed(&all, NAMED)))
    }

    /// The question with its placeholders.
    pub fn template(&self) -> &'static str {
        self.set.and_then(|s| s.text).unwrap_or(self.question.text)
    }

    /// Several labels may be ticked.
    pub fn multi(&self) -> bool {
        self.question.multi && !self.is_follow_up()
    }

    /// The options on offer, in the order of the registry.
    pub fn options(&self) -> impl Iterator<Item = &'static Choice> + use<> {
        let set = self.set;
        Opaque(self.question.options.iter().filter(move |o| match set {
            Some(set) => o.sets.contains(&set.name),
            None => o.sets.is_empty(),
        }))
    }

    /// The options on offer, then those that are accepted when their label is typed.
    pub(crate) fn accepted(&self) -> Vec<&'static Choice> {
        let mut all = self.options().collect_vec();
        for option in self.question.options.iter().filter(|o| !self.is_follow_up() && o.sets.contains(&UNLISTED)) {
            if !all.iter().any(|listed| listed.label == option.label) {
                all.push(option);
            }
        }
        all
    }

    /// The option of that label.
    pub fn option(&self, label: &str) -> Option<&'static Choice> {
        self.accepted().into_iter().find(|o| o.label == label)
    }

    /// The recommended label, or the recommended ticks.
    pub fn recommended(&self, known: &Known) -> &'static [&'static str] {
        let list: &'static [Recommend] = match self.set {
            Some(set) => set.recommend,
            None => self.question.recommend,
        };
        let fits = |r: &&Recommend| r.when.is_none_or(|w| writes::holds(known, &self.names, None, w, false));
        let exists = |r: &&Recommend| !r.labels.iter().any(|label| self.lacks(known, label));
        list.iter().filter(fits).find(exists).map_or(&[], |r| r.labels)
    }

    /// The writes of an option.
    pub fn plan(&self, known: &Known, choice: &'static Choice) -> Vec<Planned> {
        writes::plan(known, &self.names, self.question, choice.writes)
    }

    /// Values that come with an option, where none are stated.
    pub fn beside(&self, known: &Known, choice: &'static Choice) -> Vec<Planned> {
        choice.with.iter().flat_map(|group| writes::plan(known, &self.names, self.question, group)).collect_vec()
    }

    /// Values the numbers use while it is unsure, with the path of the open question first.
    pub fn uses(&self, known: &Known) -> Vec<Planned> {
        let all = writes::plan(known, &self.names, self.question, self.question.uses);
        if !self.is_follow_up() {
            return all;
        }
        // A follow-up is unsure about its own fields only.
        let own = self.own_paths(known);
        all.into_iter().filter(|p| own.contains(&p.path)).collect_vec()
    }

    /// Paths that the options of this step write.
    fn own_paths(&self, known: &Known) -> Vec<String> {
        self.options().flat_map(|o| self.plan(known, o)).map(|p| p.path).collect_vec()
    }

    /// The path an open question or a skipped row for this step names.
    pub fn key_path(&self, known: &Known) -> String {
        if !self.is_follow_up()
            && let Some(path) = self.question.open_at
        {
            return self.names.fill(known.brief, path);
        }
        if let Some(first) = self.uses(known).into_iter().next() {
            return first.path;
        }
        if self.is_follow_up() {
            return self.own_paths(known).into_iter().next().unwrap_or_else(|| self.names.entity.clone());
        }
        // No entity to write to: the table that would hold it.
        let pattern = self.question.uses.first().map_or(self.question.settled, |w| w.path);
        let above = pattern.split(".*").next().unwrap_or(pattern);
        let path = writes::targets(known, &self.names, None, above, None).into_iter().next();
        path.unwrap_or_else(|| self.names.entity.clone())
    }

    /// The paths that open questions and skipped rows for this step name: one, or one for each field that it is about.
    pub fn key_paths(&self, known: &Known) -> Vec<String> {
        if self.names.fields.is_empty() { vec![self.key_path(known)] } else { self.names.fields.clone() }
    }

    /// Paths of the skipped rows that options of this step write.
    pub fn skip_paths(&self, brief: &Brief) -> Vec<(String, &'static str)> {
        let rows = |o: &'static Choice| {
            let paths = o.skip.as_ref().map(|s| self.skipped_by(brief, s)).unwrap_or_default();
            paths.into_iter().map(|path| (path, o.label))
        };
        self.options().flat_map(rows).collect_vec()
    }

    /// The paths of the rows that an option leaves.
    pub fn skipped_by(&self, brief: &Brief, skip: &Skip) -> Vec<String> {
        if skip.path == fields::FIELDS { self.names.fields.clone() } else { vec![self.names.fill(brief, skip.path)] }
    }

    /// The fields and entities that the `settled` condition reads.
    pub fn decisive(&self, known: &Known) -> Vec<String> {
        let lookup = |name: &str| self.names.lookup(known.brief, name);
        let context = Context { facts: known, names: &lookup, base: None };
        let patterns = parsed(self.settled()).map(Expr::patterns).unwrap_or_default();
        patterns.into_iter().flat_map(|p| context.paths(p)).collect_vec()
    }

    /// An option with the values that it asks for, as it is typed: `Measured: 3000/s, 1000/s, 10 GB`.
    pub fn typed_as(&self, known: &Known, choice: &'static Choice) -> String {
        let entries = super::current_answer::entries(known, self, None, choice);
        let values = entries.iter().filter_map(|p| p.what.entry());
        let values = values.map(|(_, text)| if text.is_empty() { "..." } else { text }).collect_vec();
        format!("{}: {}", choice.label, values.join(", "))
    }

    fn settled(&self) -> &'static str {
        match self.set {
            Some(set) if set.follows() => set.settled,
            _ => self.question.settled,
        }
    }

    fn derive_state(&self, known: &Known) -> State {
        if !self.names.fields.is_empty() {
            return self.state_of_fields(known);
        }
        if !self.is_follow_up()
            && let Some(why) = self.why_moot(known)
        {
            return State::Moot(why);
        }
        if writes::holds(known, &self.names, None, self.settled(), false) {
            return State::Answered;
        }
        let brief = known.brief;
        if brief.skipped.is_empty() && brief.open_question.is_empty() && !self.marked(known) {
            return State::Open;
        }
        let key = self.key_path(known);
        let rows = || brief.skipped.iter().filter_map(|s| s.path.as_deref());
        let options = self.skip_paths(brief);
        if options.iter().any(|(path, _)| rows().any(|row| row == path)) || self.marked(known) {
            return State::Answered;
        }
        if brief.open_question.iter().any(|q| q.path.as_deref() == Some(key.as_str())) {
            return State::Unsure;
        }
        if rows().any(|row| covers(row, &key)) { State::Skipped } else { State::Open }
    }

    fn state_of_fields(&self, known: &Known) -> State {
        let brief = known.brief;
        let left: Vec<&String> =
            self.names.fields.iter().filter(|f| known.value(f).is_none() && !brief.has(f)).collect_vec();
        let open = |f: &&String| brief.open_question.iter().any(|q| q.path.as_deref().is_some_and(|p| covers(p, f)));
        let skipped = |f: &&String| brief.skipped.iter().any(|s| s.path.as_deref().is_some_and(|p| covers(p, f)));
        if left.is_empty() {
            State::Answered
        } else if left.iter().all(open) {
            State::Unsure
        } else if left.iter().all(skipped) {
            State::Skipped
        } else {
            State::Open
        }
    }

    /// Why the question is not asked, in words.
    fn why_moot(&self, known: &Known) -> Option<String> {
        let lookup = |name: &str| self.names.lookup(known.brief, name);
        let context = Context { facts: known, names: &lookup, base: None };
        let expr = parsed(self.question.asked_when)?;
        (context.eval(expr) == Truth::False).then(|| why_false(expr, &context))
    }

    /// A note that holds the label of an option that writes nothing but opens a follow-up.
    fn marked(&self, known: &Known) -> bool {
        self.mark(known).is_some()
    }

    /// The label kept in the mark note, see [`Step::mark_path`].
    pub fn mark(&self, known: &Known) -> Option<&'static str> {
        if known.brief.notes.is_empty() || self.is_follow_up() || !self.question.sets.iter().any(OptionSet::follows) {
            return None;
        }
        let note = known.brief.notes.get(&self.mark_path())?;
        let text = note.text.as_deref()?;
        self.options().find(|o| o.label == text && o.writes.is_empty()).map(|o| o.label)
    }

    /// Path of the note that remembers an answer which writes nothing by itself.
    pub fn mark_path(&self) -> String {
        match self.question.scope {
            Scope::Dataset => format!("dataset.{}.operation", self.names.dataset),
            _ => self.names.entity.clone(),
        }
    }

    /// The labels the brief shows as chosen: the option that fits it best, for multi all that fit. Empty: another
    /// value.
    pub fn chosen(&self, known: &Known) -> Vec<&'static str> {
        if let Some(label) = self.mark(known) {
            return vec![label];
        }
        let rows: Vec<&str> = known.brief.skipped.iter().filter_map(|s| s.path.as_deref()).collect_vec();
        let skipped = self.skip_paths(known.brief).into_iter().find(|(path, _)| rows.contains(&path.as_str()));
        if let Some((_, label)) = skipped {
            return vec![label];
        }
        if let Some(option) = self.options().find(|o| o.typed && describes(known.brief, o.description)) {
            return vec![option.label];
        }
        let mut fitting: Vec<(usize, &'static str)> = Vec::new();
        for option in self.options() {
            let plan = self.plan(known, option);
            let exact = plan.iter().filter(|p| p.what.entry().is_none()).count();
            if exact > 0 && plan.iter().all(|p| writes::held(known, p)) {
                fitting.push((exact, option.label));
            }
        }
        if self.multi() {
            return fitting.into_iter().map(|(_, label)| label).collect_vec();
        }
        let best = fitting.iter().map(|(n, _)| *n).max();
        fitting.into_iter().filter(|(n, _)| Some(*n) == best).map(|(_, label)| label).take(1).collect_vec()
    }

    /// The answer for a list of all answers: the labels, else the values of its fields; the default while it is unsure;
    /// the reason if it is skipped or moot; empty if it is open.
    pub fn shown_answer(&self, known: &Known) -> String {
        match &self.state {
            State::Open => return String::new(),
            State::Moot(why) => return why.clone(),
            State::Unsure => return self.default_used(known).unwrap_or_default(),
            State::Skipped => {
                let key = self.key_path(known);
                let row = known.brief.skipped.iter().find(|s| s.path.as_deref().is_some_and(|p| covers(p, &key)));
                return row.and_then(|s| s.text.clone()).unwrap_or_default();
            }
            State::Answered => {}
        }
        let labels = self.chosen(known);
        if !labels.is_empty() {
            return labels.join(", ");
        }
        free_text::words(known, self).map_or_else(|| self.values_shown(known), |words| self.in_prose(&words))
    }

    /// Makes typed text readable by adding field names and units.
    pub fn in_prose(&self, words: &str) -> String {
        let other = &self.question.other;
        match other.parses {
            "rate and mix" => match words.rsplit_once(' ').and_then(|(rate, mix)| Some((rate, mix.split_once('/')?))) {
                Some((rate, (reads, writes))) => format!("{rate}, {reads}% reads and {writes}% writes"),
                None => words.to_owned(),
            },
            "duration" | "percent" | "count" if !words.contains(' ') => {
                let field =
                    other.writes.first().map_or("", |path| path.split_once("}.").map_or(path, |(_, field)| field));
                // A name of one entity says nothing about the value.
                let field = field.rsplit('.').take(2).collect_vec();
                let name = match field.as_slice() {
                    ["time", table] => format!("{table} time"),
                    [name, ..] => name.replace('_', " "),
                    [] => return words.to_owned(),
                };
                format!("{name} {words}")
            }
            "list of failure modes" | "enum" => words.replace('_', " "),
            _ => words.to_owned(),
        }
    }

    /// The values of the fields of the question.
    pub fn values_shown(&self, known: &Known) -> String {
        let mut paths = self.own_paths(known);
        for path in self.question.other.writes {
            paths.extend(writes::targets(known, &self.names, None, path, None));
        }
        let mut seen: Vec<String> = Vec::new();
        for path in paths {
            let Some(value) = known.brief.get(&path) else { continue };
            let field = path.rsplit('.').next().unwrap_or_default();
            let text = format!("{field} {}", writes::shown(&value));
            if !seen.contains(&text) && !matches!(&value, Value::Table(t) if t.is_empty()) {
                seen.push(text);
            }
        }
        seen.join(", ")
    }

    /// The entity the question offers to create: its path, with the id that is proposed.
    pub fn offers(&self, brief: &Brief) -> Option<String> {
        let path = self.question.creates?;
        let Some(table) = path.strip_suffix(".{new}") else {
            let path = self.names.fill(brief, path);
            return (!brief.has(&path)).then_some(path);
        };
        let table = self.names.fill(brief, table);
        Some(format!("{table}.{}", super::names::free_id(brief, &table)))
    }

    /// The suggested values of the entries that an option opens, in order.
    pub fn entries(&self, known: &Known, choice: &'static Choice) -> Vec<Planned> {
        self.plan(known, choice).into_iter().filter(|p| p.what.entry().is_some()).collect_vec()
    }

    /// The default in use, as text for the open question.
    pub fn default_used(&self, known: &Known) -> Option<String> {
        let mut uses = self.uses(known);
        if !self.names.fields.is_empty() {
            uses.truncate(1);
        }
        let (first, rest) = uses.split_first()?;
        let say = |p: &Planned| match &p.what {
            What::Set(Value::Table(t)) if t.is_empty() => None,
            What::Set(v) | What::Add(v) => Some(writes::shown(v)),
            What::Entry(_, suggest) | What::Fact(_, suggest) => Some(suggest.clone()),
        };
        let mut out = say(first)?;
        for other in rest.iter().take(8) {
            let field = other.path.rsplit('.').next().unwrap_or_default();
            if let Some(value) = say(other) {
                let _ = write!(out, "; {field} {value}");
            }
        }
        Some(out)
    }
}

/// Whether a row about `row` also covers `path`.
pub fn covers(row: &str, path: &str) -> bool {
    path == row || path.strip_prefix(row).is_some_and(|rest| rest.starts_with('.'))
}

/// A question about several entities: "the lock {subject}" becomes "each of the locks {subject}".
fn about_several(template: &str) -> String {
    let Some((before, after)) = template.split_once("{subject}") else { return template.to_owned() };
    match before.rsplit_once("the ").map(|(start, noun)| (start, noun.trim_end())) {
        Some((start, noun)) if !noun.contains(' ') => {
            format!("{start}each of the {} {{subject}}{after}", crate::text::plural(noun))
        }
        _ => format!("{before}each of {{subject}}{after}"),
    }
}
