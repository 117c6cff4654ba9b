//! Checks that an edited brief could be read back from its file. Edits validate single values; constraints between
//! fields and references are checked here, before an edit is accepted.

use super::edit::unresolved;
use super::path::{Named, named};
use super::read::long_form_problems;
use super::record::{Field, Ty};
use super::{Brief, Edit, Problem, Value, constraints};
use crate::collect::CollectVec;

/// The problems and warnings that reading the saved brief would report. `brief` has the edits applied already.
pub fn misfits(brief: &Brief, edits: &[Edit]) -> Vec<Problem> {
    let (brief, doubts) = (brief.as_filed(), ambiguous(edits));
    if !doubts.is_empty() {
        return doubts;
    }
    // It would be back at the next reading.
    let is_edited = |implied: &Edit| edits.iter().any(|edit| edit.path() == implied.path());
    if let Some(implied) = super::flows::implied_parts(brief).into_iter().find(is_edited) {
        return vec![Problem::new(
            implied.path(),
            "the removal of a part that a flow uses",
            "a change of that flow first",
            None,
        )];
    }
    // A removed name may be referenced anywhere, so this rare case checks the whole brief.
    if edits.iter().any(takes_names) {
        return whole(brief);
    }
    let mut problems = unresolved(brief, edits);
    let broken = constraints::broken(brief).into_iter();
    problems.extend(broken.map(|(path, found, expected)| Problem::new(&path, found, expected, None)));
    problems.extend(super::worksheet::mistakes(brief).into_iter().map(super::worksheet::Located::problem));
    problems
}

/// A stored value such as `12.000/s` is read with a warning, but a new one is not written.
pub(crate) fn ambiguous(edits: &[Edit]) -> Vec<Problem> {
    let read = |edit: &Edit| match edit {
        Edit::Set { path, value } => super::format::reread(path, value.clone()),
        _ => None,
    };
    let doubts = edits.iter().filter_map(read).flat_map(|reader| reader.doubts);
    doubts.map(|doubt| Problem { help: None, ..doubt.problem }).collect_vec()
}

/// Whether an edit can remove the target of a reference: an entity, or the steps of a transaction.
fn takes_names(edit: &Edit) -> bool {
    let what = named(edit.path());
    if matches!(&what, Ok(Named::Entity { kind: "notes", .. })) {
        return false;
    }
    let steps = edit.path().contains(".steps");
    match (edit, what) {
        (Edit::Append { .. }, _) => false,
        (Edit::Set { value, .. }, Ok(Named::Entity { .. })) => {
            steps || matches!(value, Value::Table(t) if !t.is_empty())
        }
        (Edit::Set { .. }, _) | (Edit::Unset { .. }, Ok(Named::Element(_))) => steps,
        (Edit::Unset { .. }, Ok(Named::Field(field))) => steps || holds_names(field),
        _ => true,
    }
}

/// Whether a field contains entities or steps.
fn holds_names(field: &Field) -> bool {
    let inside = |ty: Ty| match ty {
        Ty::Map(_) => true,
        Ty::Record(fields) => fields.iter().any(holds_names),
        _ => false,
    };
    field.name == "steps" || inside((field.ty)())
}

fn whole(brief: &Brief) -> Vec<Problem> {
    let Ok(text) = toml::to_string(&brief.written_value()) else { return Vec::new() };
    long_form_problems(&text).into_iter().map(|p| Problem { line: 0, column: 0, ..p }).collect_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_others_name_is_looked_for_everywhere_and_nothing_else_is() {
        let table = |key: &str| Value::Table(toml::Table::from_iter([(key.to_owned(), "x".into())]));
        for edit in [
            Edit::unset("dataset.orders"),
            Edit::unset("dataset.orders.operation"),
            Edit::unset("region.eu"),
            Edit::unset("transaction.pay.steps"),
            Edit::unset("transaction.pay.steps[0].id"),
            Edit::set("transaction.pay.steps[0].id", "x"),
            Edit::set("dataset.orders", table("class")),
            Edit::Rename { path: "service.a".into(), to: "b".into() },
        ] {
            assert!(takes_names(&edit), "{edit:?}");
        }
        for edit in [
            Edit::unset("dataset.orders.replication.w"),
            Edit::unset("dataset.orders.replication"),
            Edit::unset("open_question[1]"),
            Edit::unset("notes.\"brief.title\""),
            Edit::set("notes.\"brief.title\"", table("source")),
            Edit::set("dataset.orders.class", "money"),
            Edit::create("dataset.orders"),
        ] {
            assert!(!takes_names(&edit), "{edit:?}");
        }
    }

    #[test]
    fn a_name_that_is_used_does_not_go() {
        let text = include_str!("../../../tests/data/briefs/example.brief.toml");
        let brief = crate::model::brief::read(text).unwrap();
        for path in ["dataset.orders", "dataset.orders.operation", "region.eu.zone.a", "region.eu.zone"] {
            let (mut next, edits) = (brief.clone(), [Edit::unset(path)]);
            super::super::apply(&mut next, &edits).unwrap();
            assert!(!misfits(&next, &edits).is_empty(), "{path}");
        }
        let (mut next, edits) = (brief.clone(), [Edit::unset("dataset.orders.replication.leader_home")]);
        super::super::apply(&mut next, &edits).unwrap();
        assert_eq!(misfits(&next, &edits), []);
        assert!(whole(&next).is_empty());
    }
}
