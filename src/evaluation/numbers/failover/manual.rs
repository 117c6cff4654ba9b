//! A failover that a person makes.

use crate::evaluation::numbers::prelude::*;

/// The time to notice a failure and to promote a replica; `None` unless that of the promotion is stated.
pub(crate) fn manual_failover_ms(
    d: &DatasetView<'_>,
    failure: Option<&FailureView<'_>>,
    t: &mut Provenance,
) -> Option<f64> {
    let r = d.replication();
    let stated = r.stated().failover().as_ref().filter(|_| r.failover_mode().value == Some(FailoverMode::Manual))?;
    let promotion = stated.promotion?.get();
    t.note(d.at.field("replication.failover.promotion"), Origin::Stated, Shown::Ms(promotion));
    let detect = failure.and_then(|own| *own.stated().detect()).or(stated.detect);
    if let Some(failure) = failure.filter(|_| detect.is_none()) {
        t.wait_for(failure.at.field("detect"));
    }
    Some(promotion + detect.map_or(0.0, Span::get))
}
