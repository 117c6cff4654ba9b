//! The headline of a finding and the question of an open point, from the patterns in the record of their rule.

use indexmap::IndexSet;

use super::{Finding, Rule};
use crate::collect::CollectVec;
use crate::evaluation::numbers::checks::worksheet;
use crate::model::brief::ResourceLimitKind;
use crate::model::system::facts::CallView;
use crate::model::system::{FieldRef, System};
use crate::text::listed;

/// The most parts that one question names.
const NAMED: usize = 3;

/// The name of an entity; an operation has that of its dataset in front.
pub(crate) fn name_of(at: &FieldRef) -> Option<String> {
    let id = at.id?;
    Some(at.sub.map_or_else(|| id.to_string(), |operation| format!("{id}.{operation}")))
}

/// The call of a finding that is nearest to the part that fails: the last one whose callee makes none of the others.
pub(crate) fn deepest_call<'a>(at: &[FieldRef], w: &'a System<'a>) -> Option<CallView<'a>> {
    let calls = || at.iter().filter(|at| at.kind == "call").filter_map(|at| w.call(at.name()));
    let goes_on = |call: &CallView<'_>| calls().any(|next| next.caller().map(|s| s.id) == call.callee().map(|s| s.id));
    calls().rfind(|call| !goes_on(call)).or_else(|| calls().next_back())
}

/// The part that a placeholder stands for among the entities of one finding.
fn part_for(placeholder: &str, at: &[FieldRef], w: &System<'_>) -> Option<String> {
    let mut calls = at.iter().filter(|at| at.kind == "call").filter_map(|at| w.call(at.name()));
    let limit = || w.limit(at.iter().find(|at| at.kind == "limit")?.name());
    let id = match placeholder {
        "{part}" | "{parts}" => return name_of(at.first()?),
        "{check}" => return Some(format!("\"{}\"", worksheet(w).check(at.first()?.name())?.text)),
        "{owner}" => return Some(limit()?.stated().service().as_ref()?.id.to_string()),
        "{resource}" => {
            return Some(
                match (*limit()?.stated().kind())? {
                    ResourceLimitKind::Pool => "connections",
                    ResourceLimitKind::Partition => "partitions",
                    other => other.word(),
                }
                .to_owned(),
            );
        }
        "{caller}" => calls.next()?.caller()?.id,
        _ => match deepest_call(at, w) {
            Some(call) => call.callee()?.id,
            None => w.queue(at.iter().find(|at| at.kind == "queue")?.name())?.consumer()?.id,
        },
    };
    Some(id.to_string())
}

/// `None` if there is no pattern, or if the entities lack a part that it names.
fn filled(pattern: &str, findings: &[&[FieldRef]], w: &System<'_>) -> Option<String> {
    let mut text = Some(pattern.to_owned()).filter(|pattern| !pattern.is_empty())?;
    for placeholder in ["{part}", "{parts}", "{caller}", "{callee}", "{owner}", "{resource}", "{check}"] {
        if text.contains(placeholder) {
            let names: IndexSet<String> =
                findings.iter().map(|at| part_for(placeholder, at, w)).collect::<Option<_>>()?;
            text = text.replace(placeholder, &listed(names, NAMED));
        }
    }
    Some(text)
}

impl Rule {
    /// The harm of a finding about these entities: "retries multiply the load on payments".
    pub(crate) fn headline_for(&self, at: &[FieldRef], w: &System<'_>) -> String {
        filled(self.headline, &[at], w).unwrap_or_else(|| self.title.to_owned())
    }
}

/// The question that settles some open points of one rule, if that rule has one.
pub(crate) fn question_for(findings: &[&Finding], w: &System<'_>) -> Option<String> {
    let first = findings.first()?;
    let pattern = first.rule.question;
    if pattern.contains("{condition}") {
        // Each finding has its own threshold.
        return Some(filled(pattern, &[&first.at], w)?.replace("{condition}", &first.holds_if()?));
    }
    let asked = if pattern.contains("{parts}") { findings } else { &findings[..1] };
    filled(pattern, &asked.iter().map(|finding| &finding.at[..]).collect_vec(), w)
}
