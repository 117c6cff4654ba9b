//! TXN-04: intermediate states of a saga are visible.

use super::saga::{is_saga, undoable, write};
use crate::evaluation::rules::prelude::*;
use crate::model::brief::refs::{Ref, ToOwnOperation};

rule!("TXN-04" "saga-without-isolation" Warn Justified Data, "intermediate states of a saga are visible", topic Transactions);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for x in w.transactions().filter(is_saga) {
        let Some(steps) = x.stated().steps().as_ref().filter(|s| s.len() > 1) else { continue };
        let open: Vec<(usize, &Step)> =
            undoable(&x).into_iter().filter(|(_, s)| s.semantic_lock != Some(true)).collect_vec();
        if open.is_empty() {
            continue;
        }
        let mut t = out.trace();
        t.take(x.protocol());
        let Some(operations) = out.needed(t.take(x.operations()), rule, &x.at, &t) else { continue };
        let touched = |d: &str, own: Option<&Vec<Ref<ToOwnOperation>>>| {
            operations
                .iter()
                .filter_map(|o| o.split_once('.'))
                .any(|(set, operation)| set == d && own.is_none_or(|list| list.iter().any(|o| **o == *operation)))
        };
        let wide = w.datasets().find_map(|d| {
            let invariant = d.stated().invariants().elements().find(|i| {
                matches!(i.scope, Some(InvariantScope::Shard | InvariantScope::CrossShard | InvariantScope::Global))
                    // Escrow reserves quotas in advance, so concurrent requests cannot break the invariant.
                    && i.guard != Some(InvariantGuard::Escrow)
                    && touched(d.id, i.operations.as_ref())
            })?;
            Some((d.at.field("invariants"), invariant.text.clone().unwrap_or_default()))
        });
        let Some((at, invariant)) = wide else { continue };
        t.note(at, Origin::Stated, Shown::Text(invariant.as_str().into()));
        t.note(x.at.field("steps"), Origin::Stated, Shown::Count(steps.len() as u64));
        out.report(rule, &[&x.at], t, |finding| {
            let visible: f64 = steps.iter().filter_map(|s| s.latency).map(Span::get).sum();
            let seen = if visible > 0.0 { format!(" for {}", show_ms(visible)) } else { String::new() };
            let text =
                phrase!("{}: other requests can see its intermediate state{seen} and break \"{invariant}\"", x.id);
            let edits = open.iter().map(|(i, _)| write(&x, *i, "semantic_lock", true)).collect_vec();
            finding
                .says(text)
                .fields(["steps"])
                .because(at)
                .fix(2, "mark pending data, and make readers and other sagas check the mark", edits)
                .advise("use steps that commute, and protect the invariant with escrow")
        });
    }
}
