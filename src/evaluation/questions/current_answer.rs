//! The current answer to a question, as labels or as the text that would be typed. A user who returns to the question
//! can keep it with Enter.

use super::{
    entry,
    facts::{Known, entity_of},
    free_text,
    record::{Choice, EntryKind},
    step::{State, Step, covers},
    walk::{Done, Record, Walk},
    writes::{self, Planned, What},
};
use crate::collect::CollectVec;

/// The current answer to a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Stands {
    /// The options that write the stated values.
    Labels(Vec<&'static str>),
    /// Free text as it would be typed under Other, because no option matches.
    Words(String),
}

impl Stands {
    /// The current answer; `None` while the question is open or not asked.
    pub fn of(known: &Known, walk: &Walk, step: &Step) -> Option<Self> {
        match &step.state {
            State::Open | State::Moot(_) => None,
            State::Unsure => Some(Self::Words("unsure".into())),
            State::Skipped => Some(skipped(known, step)),
            State::Answered => Some(stated(known, walk, step)),
        }
    }

    /// The labels, none where the answer is in words.
    pub fn labels(&self) -> &[&'static str] {
        match self {
            Self::Labels(labels) => labels,
            Self::Words(_) => &[],
        }
    }

    /// The free text; empty if the answer is in labels.
    pub fn words(&self) -> &str {
        match self {
            Self::Labels(_) => "",
            Self::Words(words) => words,
        }
    }

    /// In one line, for a prompt.
    pub fn shown(&self) -> String {
        match self {
            Self::Labels(labels) => labels.join(", "),
            Self::Words(words) => words.clone(),
        }
    }
}

/// The initial values of an option's entries: the stated value, else the suggested one.
pub fn entries(known: &Known, step: &Step, stands: Option<&Stands>, choice: &'static Choice) -> Vec<Planned> {
    let mut entries = step.entries(known, choice);
    let chosen = stands.is_some_and(|s| s.labels().contains(&choice.label));
    for planned in &mut entries {
        let now = if chosen { present(known, planned) } else { kept(known, step, choice, planned) };
        let shown = now.or_else(|| planned.what.entry().map(|(kind, text)| (kind, text.to_owned())));
        if let Some((kind, text)) = shown {
            planned.what = What::Entry(kind, text);
        }
    }
    entries
}

/// The stated value for an entry of an option, unless another option wrote it.
pub(super) fn kept(
    known: &Known,
    step: &Step,
    choice: &'static Choice,
    planned: &Planned,
) -> Option<(EntryKind, String)> {
    if planned.path.contains("{new}") {
        return None;
    }
    let (kind, text) = present(known, planned)?;
    let others = step.options().filter(|o| o.label != choice.label).flat_map(|o| step.plan(known, o));
    let mut writes = others.filter(|p| p.path == planned.path && matches!(p.what, What::Set(_)));
    (!writes.any(|p| writes::held(known, &p)) && entry::parse(kind, &text, None).is_ok()).then_some((kind, text))
}

fn present(known: &Known, planned: &Planned) -> Option<(EntryKind, String)> {
    let (kind, _) = planned.what.entry()?;
    let value = known.brief.get(&planned.path.replace(".{new}", ""))?;
    entry::typed(kind, &value).map(|text| (kind, text))
}

fn stated(known: &Known, walk: &Walk, step: &Step) -> Stands {
    // An entity may have grown since; its fields are looked at one by one.
    let untouched = |d: &Done| entity_of(&d.path) == Some(d.path.as_str()) || known.brief.get(&d.path) == d.after;
    let remembered = walk.get(&step.key()).filter(|r| r.done.iter().all(untouched));
    let fits = |label: &&'static str| {
        step.option(label).is_some_and(|o| step.plan(known, o).iter().all(|p| writes::held(known, p)))
    };
    if let Some(record) = remembered.filter(|r| !r.labels.is_empty()) {
        let labels = record.labels.iter().filter_map(|l| step.option(l)).map(|o| o.label).collect_vec();
        if labels.len() == record.labels.len() && labels.iter().all(fits) {
            return Stands::Labels(labels);
        }
    }
    let chosen = step.chosen(known);
    // Prefer typed text to an option that would write the same value.
    let own = || {
        remembered.is_some_and(|r| r.labels.is_empty() && says_more(known, step, &chosen, r))
            || states_more(known, step, &chosen)
    };
    // An example is the whole answer.
    let example = chosen.iter().any(|label| step.option(label).is_some_and(|o| o.typed));
    if !chosen.is_empty() && (step.multi() || example || !own()) {
        return Stands::Labels(chosen);
    }
    let words = free_text::words(known, step).unwrap_or_else(|| step.values_shown(known));
    if words.is_empty() { Stands::Labels(chosen) } else { Stands::Words(words) }
}

/// Whether free text changed something that the chosen options do not write.
fn says_more(known: &Known, step: &Step, chosen: &[&'static str], record: &Record) -> bool {
    let options = chosen.iter().filter_map(|l| step.option(l));
    let written: Vec<String> = options.flat_map(|o| step.plan(known, o)).map(|p| p.path).collect_vec();
    let new = |d: &&Done| !d.path.starts_with("notes") && !written.iter().any(|w| covers(&d.path, w));
    record.done.iter().any(|d| new(&d))
}

/// Whether a field is stated that only free text can write.
fn states_more(known: &Known, step: &Step, chosen: &[&'static str]) -> bool {
    let all = step.question.options.iter().flat_map(|o| step.plan(known, o));
    let decided: Vec<String> = all.filter(|p| p.what.entry().is_none()).map(|p| p.path).collect_vec();
    let options = chosen.iter().filter_map(|l| step.option(l));
    let written: Vec<String> = options.flat_map(|o| step.plan(known, o)).map(|p| p.path).collect_vec();
    let own = step.question.other.writes.iter().flat_map(|path| writes::targets(known, &step.names, None, path, None));
    !step.is_follow_up()
        && own.into_iter().any(|path| {
            known.brief.get(&path).is_some()
                && ![&decided, &written].iter().any(|all| all.iter().any(|w| covers(w, &path)))
        })
}

/// The option that left the row, else the reason.
fn skipped(known: &Known, step: &Step) -> Stands {
    let key = step.key_path(known);
    let row = known.brief.skipped.iter().find(|s| s.path.as_deref().is_some_and(|p| covers(p, &key)));
    let text = row.and_then(|s| s.text.as_deref()).unwrap_or_default();
    let later = row.is_none_or(|s| s.reason.is_none_or(|r| r.word() == "later"));
    let left = step.options().find(|o| later && (text == o.label || text.starts_with(&format!("{}: ", o.label))));
    if let Some(option) = left {
        return Stands::Labels(vec![option.label]);
    }
    let reads_as_later =
        text.is_empty() || ["later", "not yet", "unknown"].iter().any(|w| text.to_lowercase().starts_with(w));
    Stands::Words(match (later, text) {
        (true, "") => "skip".into(),
        (true, text) if !reads_as_later => format!("skip: later, {text}"),
        (_, text) => format!("skip: {text}"),
    })
}
