//! The options that write what is calculated, or start something outside the brief.

use super::{Noted, PendingAnswer};
use crate::collect::CollectVec;
use crate::evaluation::questions::{Error, facts::Known, record::Choice, step::Step};
use crate::model::brief::Edit;

pub(super) fn start(
    known: &Known,
    step: &Step,
    option: &'static Choice,
    work: &mut PendingAnswer,
) -> Result<(), Vec<Error>> {
    let Some(action) = option.action else { return Ok(()) };
    let suggested = match action.split_once(' ') {
        Some(("fix", rule)) => Some(known.missing.map(|missing| missing.fixes(rule)).unwrap_or_default()),
        Some(("propose", what)) => {
            let dataset = (what == "key").then_some(step.names.dataset.as_str());
            let (edits, remark) = known.missing.map(|planner| planner.settings(known.brief, dataset)).unzip();
            work.out.says.extend(remark);
            if edits.as_ref().is_none_or(Vec::is_empty) && !work.brief.has(&step.key_path(known)) {
                return super::unsure(known, step, work);
            }
            edits
        }
        Some(("brokers", how)) => Some(super::brokers::edits(known.brief, how)),
        _ => (action == "changes").then(|| super::changes::edits(known.brief)),
    };
    if let Some(edits) = suggested {
        for edit in edits {
            work.notes.push(Noted { path: edit.path().to_owned(), source: "preset", confidence: None });
            work.apply(edit)?;
        }
    } else if let Some(pattern) = crate::model::brief::flows::patterns::Pattern::named(action) {
        match pattern.edits(known.brief) {
            Ok(edits) => edits.into_iter().try_for_each(|edit| work.apply(edit))?,
            Err(taken) => work.out.says.push(taken.to_string()),
        }
        work.out
            .says
            .push("The steps are a proposal. Adapt and confirm them in the brief, or on the screen Flows.".to_owned());
    } else if let Some(how) = action.strip_prefix("rollout") {
        for path in known
            .brief
            .r#move
            .keys()
            .flat_map(|id| ["versions", "tombstones", "repair"].map(|field| format!("move.{id}.{field}")))
        {
            work.apply(if how.is_empty() { Edit::unset(path) } else { Edit::set(path, true) })?;
        }
        let Some((edits, remark)) = known.missing.map(|planner| planner.rollout(&work.brief)) else { return Ok(()) };
        work.out.says.push(remark);
        crate::model::brief::apply(&mut work.brief, &edits).map_err(crate::evaluation::questions::error::each)?;
        work.out.edits.extend(edits);
    } else if let Some(number) = option.design() {
        let Some(planner) = known.missing else { return Ok(()) };
        let edits = planner.design(known.brief, &step.names.dataset, number).ok_or_else(|| Error::UnknownOption {
            question: step.header(),
            option: option.label.to_owned(),
            options: step.on_offer(known).iter().map(|offer| offer.choice.label).collect_vec(),
        })?;
        edits.into_iter().try_for_each(|edit| work.apply(edit))?;
    } else {
        work.out.actions.push(action);
        if let Some(what) = action.strip_prefix("handoff ") {
            let about = if what == "planner" { "algorithm" } else { "design (or changes)" };
            work.out.says.push(format!("{}: dsbench handoff FILE --to clink --about {about}", option.label));
        }
    }
    Ok(())
}
