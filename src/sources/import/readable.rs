//! The last step of an import: removes and reports values that a brief cannot hold, so that the rest can be written.

use super::merge::{Choices, merge};
use super::{Found, Remark, RemarkKind};
use crate::model::brief::{Brief, Edit, Problem, apply, misfits, unresolved};

/// Takes out values and questions until a brief of the others can be read.
pub(super) fn keep(found: &mut Found) {
    for remark in &mut found.remarks {
        remark.question.take_if(|(path, _)| !can_be_asked(path));
    }
    // Removing a value can leave a dangling reference, so repeat.
    loop {
        let before = found.values.len();
        for problem in problems(found) {
            let rejected = |path: &str| within(&problem.path, path) || within(path, &problem.path);
            for value in found.values.extract_if(.., |value| rejected(&value.path)) {
                found.remarks.push(Remark {
                    kind: RemarkKind::LeftOut,
                    what: value.path,
                    text: format!(
                        "{} gives {}, expected {}. State the value in the brief",
                        value.source, problem.found, problem.expected
                    ),
                    question: None,
                });
            }
        }
        if found.values.len() == before {
            return;
        }
    }
}

fn problems(found: &Found) -> Vec<Problem> {
    let mut brief = Brief { schema: Some(crate::model::brief::read::SCHEMA), ..Brief::default() };
    let mut edits = merge(&brief, found, &Choices::default()).edits;
    // Notes only repeat the paths of the values.
    edits.retain(|edit| !edit.path().starts_with("notes."));
    apply(&mut brief, &edits).err().unwrap_or_else(|| misfits(&brief, &edits))
}

fn can_be_asked(path: &str) -> bool {
    let row = [("path".to_owned(), path.into()), ("text".to_owned(), "?".into())];
    let (mut brief, edits) = (Brief::default(), [Edit::append("open_question", toml::Table::from_iter(row))]);
    apply(&mut brief, &edits).is_ok() && unresolved(&brief, &edits).is_empty()
}

fn within(path: &str, above: &str) -> bool {
    path.strip_prefix(above).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}
