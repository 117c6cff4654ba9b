//! The answer to a question that several parts share.

use super::{Answered, Given, remarked};
use crate::collect::CollectVec;
use crate::evaluation::questions::{Error, Known, Step, Walk, answer_text};
use crate::model::brief::Brief;

pub(super) fn for_each(
    known: &Known,
    walk: &Walk,
    step: &Step,
    given: &Given,
    remark: &str,
) -> Result<(Answered, Brief), Vec<Error>> {
    let (mut all, mut brief) = (Answered::default(), known.brief.clone());
    for (member, given) in answers(step, given)? {
        let now = known.with(&brief);
        let (one, next) = remarked(&now, walk, &member.refreshed(&now), &given, remark)?;
        brief = next;
        all.edits.extend(one.edits);
        all.record.done.extend(one.record.done);
        (all.record.labels, all.says) = (one.record.labels, one.says);
    }
    Ok((all, brief))
}

/// All parts get the same answer, unless the text names parts; the others then stay open.
fn answers(step: &Step, given: &Given) -> Result<Vec<(Step, Given)>, Error> {
    let members = Vec::from_iter(step.members());
    let keys: Vec<String> = members.iter().map(Step::key).collect_vec();
    let names: Vec<&str> = keys.iter().filter_map(|key| key.rsplit('.').next()).collect_vec();
    let each = if let Given::Other(text) = given { answer_text::by_part(text, &names) } else { None };
    let Some(each) = each else { return Ok(members.into_iter().map(|member| (member, given.clone())).collect_vec()) };
    each.into_iter().map(|(i, text)| Ok((members[i].clone(), answer_text::understand(&members[i], text)?))).collect()
}
