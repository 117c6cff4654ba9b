//! Steps of a saga that may have to be compensated.

use crate::evaluation::rules::prelude::*;

pub(crate) fn is_saga(x: &TransactionView<'_>) -> bool {
    matches!(*x.stated().protocol(), Some(TxnProtocol::SagaOrchestrated | TxnProtocol::SagaChoreo | TxnProtocol::Tcc))
}

/// The steps before the pivot, with their index. Only these are compensated.
pub(crate) fn undoable<'a>(x: &TransactionView<'a>) -> Vec<(usize, &'a Step)> {
    let steps = x.stated().steps().as_deref().unwrap_or_default();
    let pivot =
        x.stated().pivot_step().as_ref().and_then(|p| steps.iter().position(|s| s.id.as_deref() == Some(&p.id)));
    steps.iter().enumerate().take(pivot.unwrap_or(steps.len())).collect_vec()
}

/// The steps that a later failure compensates; no step can fail after the last one.
pub(crate) fn compensated<'a>(x: &TransactionView<'a>) -> Vec<(usize, &'a Step)> {
    let last = x.stated().steps().as_ref().map_or(0, Vec::len);
    undoable(x).into_iter().filter(|(i, _)| i + 1 < last).collect_vec()
}

/// The id of a step, or its position.
pub(crate) fn name(i: usize, step: &Step) -> String {
    step.id.clone().unwrap_or_else(|| format!("step {}", i + 1))
}

/// Writes a field of a step.
pub(crate) fn write(x: &TransactionView<'_>, i: usize, field: &str, value: impl Into<Value>) -> Edit {
    Edit::set(format!("{}[{i}].{field}", x.at.field("steps")), value)
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_steps_before_the_pivot_are_compensated() {
        let text = "schema = 1\n[dataset.d.operation.w]\nkind = \"write\"\n[service.a]\n[transaction.t]\noperations = [\"d.w\"]\n\
                    protocol = \"tcc\"\nsteps = [{ id = \"one\", on = \"a\" }, { id = \"two\", on = \"a\" }, { id = \"three\", on = \"a\" }]\n\
                    pivot_step = \"two\"\n";
        let brief = crate::model::brief::read(text).unwrap();
        let system = crate::model::system::System::new(&brief);
        let saga = system.transaction("t").unwrap();
        let ids: Vec<_> = super::undoable(&saga).iter().map(|(i, s)| super::name(*i, s)).collect();
        assert_eq!(ids, ["one"]);
        assert!(super::is_saga(&saga));
    }
}
