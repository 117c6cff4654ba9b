//! The replication lag that calculations use.

use crate::evaluation::numbers::prelude::*;

/// The lag to use: p99, else the stated maximum, else the median.
pub(crate) fn lag_of(d: &DatasetView<'_>, t: &mut Provenance) -> Option<(f64, &'static str)> {
    let r = d.replication();
    if let Some(p99) = r.async_lag_p99().value {
        t.take(r.async_lag_p99());
        return Some((p99.base(), "based on the p99 replication lag"));
    }
    if let Some(Or::A(max)) = r.async_lag_max().value {
        t.take(r.async_lag_max());
        return Some((max.base(), "based on the maximum replication lag"));
    }
    t.num(r.async_lag_p50())
        .map(|p50| (p50, "based on the median replication lag; lag is usually higher when a leader fails"))
}
