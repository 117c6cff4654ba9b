//! The headline of a finding and the question of an open point, from the patterns in the record of their rule.

use indexmap::IndexSet;

use super::{Finding, Rule};
use crate::collect::CollectVec;
use crate::evaluation::numbers::checks::worksheet;
use crate::model::brief::ResourceLimitKind;
use crate::model::system::facts::CallView;
use crate::model::system::{FieldRef, System};
use crate::text::{Named, Phrase, phrase};

/// The most parts that one question names.
const NAMED: usize = 3;

/// The name of an entity; an operation has that of its dataset in front.
pub(crate) fn name_of(at: &FieldRef) -> Option<Phrase> {
    let id = at.id?;
    match at.sub {
        Some(operation) => Some(Phrase::of(Named(format!("{id}.{operation}")))),
        None => Some(Phrase::of(at.named())),
    }
}

/// The same, but a call goes by its id where another one connects the same two parts.
pub(crate) fn unique_name_of(at: &FieldRef, w: &System<'_>) -> Option<Phrase> {
    if let Some(call) = w.call(at.name()).filter(|call| call.at == *at)
        && let Some(caller) = call.caller()
        && w.calls_from(caller.id).filter(|own| own.stated().to() == call.stated().to()).count() > 1
    {
        return Some(Phrase::of(Named(call.id.to_string())));
    }
    name_of(at)
}

/// The call of a finding that is nearest to the part that fails: the last one whose callee makes none of the others.
pub(crate) fn deepest_call<'a>(at: &[FieldRef], w: &'a System<'a>) -> Option<CallView<'a>> {
    let calls = || at.iter().filter(|at| at.kind == "call").filter_map(|at| w.call(at.name()));
    let goes_on = |call: &CallView<'_>| calls().any(|next| next.caller().map(|s| s.id) == call.callee().map(|s| s.id));
    calls().rfind(|call| !goes_on(call)).or_else(|| calls().next_back())
}

/// The part that a placeholder stands for among the entities of one finding.
fn part_for(placeholder: &str, at: &[FieldRef], w: &System<'_>) -> Option<Phrase> {
    let mut calls = at.iter().filter(|at| at.kind == "call").filter_map(|at| w.call(at.name()));
    let limit = || w.limit(at.iter().find(|at| at.kind == "limit")?.name());
    let id = match placeholder {
        "{part}" | "{parts}" => return name_of(at.first()?),
        "{check}" => return Some(phrase!("\"{}\"", worksheet(w).check(at.first()?.name())?.text)),
        "{owner}" => return Some(Phrase::of(limit()?.stated().service().as_ref()?)),
        "{resource}" => {
            return Some(
                match (*limit()?.stated().kind())? {
                    ResourceLimitKind::Pool => "connections",
                    ResourceLimitKind::Partition => "partitions",
                    other => other.word(),
                }
                .into(),
            );
        }
        "{caller}" => calls.next()?.caller()?.id,
        // The callee of a message is its consumer, but the sender waits for the broker.
        "{awaited}" => {
            let call = calls.next()?;
            if call.is_to_broker() { call.broker()?.id } else { call.callee()?.id }
        }
        _ => match deepest_call(at, w) {
            Some(call) => call.callee()?.id,
            None => w.queue(at.iter().find(|at| at.kind == "queue")?.name())?.consumer()?.id,
        },
    };
    Some(Phrase::of(id))
}

/// `None` if there is no pattern, or if the entities lack a part that it names.
fn filled(pattern: &str, findings: &[&[FieldRef]], condition: Option<&Phrase>, w: &System<'_>) -> Option<Phrase> {
    if pattern.is_empty() {
        return None;
    }
    let mut text = Phrase::new();
    let mut rest = pattern;
    while let Some((start, end)) = rest.find('{').zip(rest.find('}')) {
        text += &rest[..start];
        let placeholder = &rest[start..=end];
        if placeholder == "{condition}" {
            text += condition?;
        } else {
            let mut names = IndexSet::new();
            for at in findings {
                names.insert(part_for(placeholder, at, w)?);
            }
            text += &Phrase::listed(names, NAMED);
        }
        rest = &rest[end + 1..];
    }
    Some(text + rest)
}

impl Rule {
    /// The harm of a finding about these entities: "retries multiply the load on payments".
    pub(crate) fn headline_for(&self, at: &[FieldRef], w: &System<'_>) -> Phrase {
        filled(self.headline, &[at], None, w).unwrap_or_else(|| self.title.into())
    }
}

/// The question that settles some open points of one rule, if that rule has one.
pub(crate) fn question_for(findings: &[&Finding], w: &System<'_>) -> Option<Phrase> {
    let first = findings.first()?;
    let pattern = first.rule.question;
    if pattern.contains("{condition}") {
        // Each finding has its own threshold.
        return filled(pattern, &[&first.at], first.premise().as_ref(), w);
    }
    let asked = if pattern.contains("{parts}") { findings } else { &findings[..1] };
    filled(pattern, &asked.iter().map(|finding| &finding.at[..]).collect_vec(), None, w)
}
