//! The entities that a short document names first.

use crate::documents::decision::class_rank;
use crate::model::brief::{Id, Scheme, Size};
use crate::model::system::System;
use crate::model::system::facts::DatasetView;
use crate::order::Order;

/// The datasets, the most important one first: by class, system of record, size and name.
pub fn datasets<'a>(w: &'a System<'a>) -> Vec<DatasetView<'a>> {
    let mut all: Vec<DatasetView<'a>> = w.datasets().collect();
    all.order_by(|a, b| {
        let rank = |d: &DatasetView<'_>| (class_rank(d), *d.stated().system_of_record() != Some(true));
        let size = |d: &DatasetView<'_>| d.stated().size().map_or(0.0, Size::get);
        rank(a).cmp(&rank(b)).then(size(b).total_cmp(&size(a))).then_with(|| a.id.cmp(b.id))
    });
    all
}

/// The datasets that lack an answer about partitions. A broker needs none beside a store: its acknowledgements decide.
pub(super) fn lacking<'a>(data: &[DatasetView<'a>], lacks: impl Fn(&DatasetView<'a>) -> bool) -> Vec<&'a Id> {
    let has_store = data.iter().any(|d| !d.is_broker());
    data.iter().filter(|d| lacks(d) && !(has_store && d.is_broker())).map(|d| d.id).collect()
}

/// The replication scheme, unless it is only the usual one of a product that the brief names and says no more about.
pub(super) fn scheme(d: &DatasetView<'_>) -> Option<Scheme> {
    let r = d.replication();
    r.scheme().value.filter(|_| r.is_described())
}
