//! Undoes the previous answer to a step, removes its rows, and records answers that wrote no value.

use crate::collect::CollectVec;
use crate::model::brief::{Edit, Value};

use crate::evaluation::questions::{
    Error,
    condition::Facts,
    facts::{Known, entity_of},
    record::OptionSet,
    step::{State, Step},
    walk::{Done, Walk},
    writes::{self, What},
};

use super::{PendingAnswer, SkipReason, note_path, unsure};
use crate::order::Order;

/// Undoes the writes of the previous answer, except for values edited since.
pub(super) fn take_back(known: &Known, walk: &Walk, step: &Step, work: &mut PendingAnswer) -> Result<(), Vec<Error>> {
    // A question about one field returns under the same key for other entities, whose answer replaces nothing.
    let remembered = walk.get(&step.key()).filter(|_| step.names.fields.is_empty());
    let done = remembered.map_or_else(|| inferred(known, step), |r| r.done.clone());
    for done in done.iter().rev() {
        let now = work.brief.get(&done.path);
        let entity = entity_of(&done.path) == Some(done.path.as_str());
        let emptied = entity && done.before.is_none() && matches!(&now, Some(Value::Table(t)) if t.is_empty());
        if now == done.after || emptied {
            match &done.before {
                Some(before) => work.apply(Edit::set(&done.path, before.clone()))?,
                None if now.is_some() || work.brief.has(&done.path) => work.apply(Edit::unset(&done.path))?,
                None => {}
            }
        }
    }
    for (path, to) in remembered.iter().flat_map(|r| r.renames.iter().rev()) {
        let (table, id) = path.split_once('.').unwrap_or(("", path));
        let now = format!("{table}.{to}");
        if work.brief.has(&now) && !work.brief.has(path) {
            work.apply(Edit::Rename { path: now, to: id.to_owned() })?;
        }
    }
    Ok(())
}

/// Infers the writes of an answer from an earlier session: the values of the chosen option that a note attributes to
/// it.
fn inferred(known: &Known, step: &Step) -> Vec<Done> {
    let chosen = step.chosen(known);
    let noted = |path: &str, sources: &[&str]| {
        known.brief.notes.get(path).is_some_and(|n| n.source.is_some_and(|s| sources.contains(&s.word())))
    };
    let mut written: Vec<String> = Vec::new();
    for option in step.options().filter(|o| chosen.contains(&o.label)) {
        // The value may have been edited without updating the note.
        let own =
            step.plan(known, option).into_iter().filter(|p| matches!(p.what, What::Set(_)) && writes::held(known, p));
        written.extend(own.map(|p| p.path).filter(|path| noted(path, &["preset", "user"])));
        let beside = step.beside(known, option).into_iter().filter(|p| writes::held(known, p));
        written.extend(beside.map(|p| p.path).filter(|path| noted(path, &["preset"])));
    }

    let mut out = Vec::new();
    for path in written {
        let entity = entity_of(&path).unwrap_or_default().to_string();
        if !entity.is_empty() && !step.names.entity.starts_with(&entity) {
            // The entity is removed only if it is empty by then.
            out.push(Done { path: entity, before: None, after: None });
        }
        for path in [note_path(&path), path] {
            out.push(Done { after: known.brief.get(&path), before: None, path });
        }
    }
    // Entities first, so that the reverse order reaches them last.
    out.order_by_key(|d| entity_of(&d.path) != Some(d.path.as_str()));
    out.dedup_by(|a, b| a.path == b.path);
    out
}

/// Removes the rows and marks an earlier answer to this step left.
pub(super) fn clear_rows(known: &Known, step: &Step, work: &mut PendingAnswer) -> Result<(), Vec<Error>> {
    let known = known.with(known.brief);
    let mut paths: Vec<String> = step.skip_paths(known.brief).into_iter().map(|(path, _)| path).collect_vec();
    paths.extend(step.key_paths(&known));
    let find = |path: Option<&str>| path.is_some_and(|p| paths.iter().any(|x| x == p));
    for i in (0..known.brief.open_question.len()).rev() {
        if find(known.brief.open_question[i].path.as_deref()) {
            work.apply(Edit::unset(format!("open_question[{i}]")))?;
        }
    }
    for i in (0..known.brief.skipped.len()).rev() {
        if find(known.brief.skipped[i].path.as_deref()) {
            work.apply(Edit::unset(format!("skipped[{i}]")))?;
        }
    }
    if step.mark(&known).is_some() {
        work.apply(Edit::unset(note_path(&step.mark_path())))?;
    }
    Ok(())
}

/// Records an answer that wrote nothing, so that a later session does not ask again. It leaves a note with its label if
/// it opens a follow-up, an open question if its value was not typed, and otherwise a skipped row.
pub(super) fn leave_trace(known: &Known, step: &Step, work: &mut PendingAnswer) -> Result<(), Vec<Error>> {
    let labels = work.out.record.labels.clone();
    if labels.is_empty() {
        return Ok(());
    }
    let after = Known::new(&work.brief);
    let step = step.refreshed(&after);
    let wanting = !work.wanting.is_empty();
    if step.state != State::Open && !(wanting && !work.wrote && matches!(step.state, State::Moot(_))) {
        return Ok(());
    }
    let opens = |s: &OptionSet| s.follows() && labels.iter().any(|l| s.after.contains(&l.as_str()));
    let label = labels.join(", ");
    if step.question.sets.iter().any(opens) {
        let path = step.mark_path();
        let repeated = step.question.sets.iter().any(|s| opens(s) && s.scope.is_some());
        if repeated && after.exists(&path) {
            work.note(&path, "user", None, &label)?;
        }
        return Ok(());
    }
    if wanting {
        return unsure(known, &step, work);
    }
    let path = step.key_path(&after);
    let actions = work.out.actions.iter().any(|a| a.starts_with("handoff"));
    let text = if actions { format!("{label}: started, no reply yet") } else { label };
    let text = work.with_remark(&text);
    work.skip(&path, SkipReason::Later, &text)
}
