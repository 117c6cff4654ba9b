//! The stated fields on the path of a request that the calculation neither reads nor can rule out.

use std::sync::LazyLock;

use super::gate::Gate;
use super::model::Model;
use crate::evaluation::numbers::prelude::*;
use crate::model::brief::effect::Effect;
use crate::model::brief::record::Record;

/// The tables whose entities lie on the path of a request.
const ON_A_PATH: [&str; 9] = ["workload", "service", "call", "dataset", "queue", "cache", "limiter", "shed", "limit"];

/// The fields of those tables that declare no bearing.
static UNREAD: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
    let tables = Brief::fields().iter().filter(|table| ON_A_PATH.contains(&table.name));
    let fields = tables
        .flat_map(|table| (table.ty)().inner_fields().unwrap_or_default().iter().map(|field| (table.name, field)));
    let unread =
        fields.filter(|(_, field)| field.served.is_none() && field.effect != Effect::Recorded && !field.repeated);
    unread.map(|(table, field)| (table, field.name)).collect_vec()
});

/// The first such field of the parts that `is_on_path` accepts by their number, or of what belongs to those parts.
pub(crate) fn unread(w: &System<'_>, is_on_path: &dyn Fn(usize) -> bool) -> Option<FieldRef> {
    let brief = w.written();
    let belongs = |at: &FieldRef| {
        let host = ["from", "on", "service", "entry_service"]
            .into_iter()
            .find_map(|field| brief.get(&at.field(field).to_string()));
        let host =
            host.and_then(|host| Some(w.service(host.as_str()?).or_else(|| w.call(host.as_str()?)?.caller())?.at));
        w.network().part(at).or_else(|| w.network().part(&host?)).is_some_and(is_on_path)
    };
    let fields =
        UNREAD.iter().flat_map(|(table, field)| brief.ids(table).map(|id| FieldRef::entity(table, id).field(field)));
    let mut stated = fields.filter(|at| brief.has(&at.to_string()));
    stated
        .find(|at| belongs(&at.field("")))
        .or_else(|| unexplained_fan_out(w, is_on_path))
        .or_else(|| pool_without_a_call(w, is_on_path))
}

/// The fan-out of a workload that no part on its path has, so that its calls are missing from the load.
fn unexplained_fan_out(w: &System<'_>, is_on_path: &dyn Fn(usize) -> bool) -> Option<FieldRef> {
    let model = Model::of(w);
    model.sources.iter().filter(|source| source.is_workload() && is_on_path(source.entry)).find_map(|source| {
        let stated = (*w.workload(&source.at.id?)?.stated().fan_out())? as f64;
        let reached = model.parts.iter().zip(&source.reaches).filter(|(_, is_reached)| **is_reached);
        let widest = reached
            .map(|(part, _)| source.uses[part.edges.clone()].iter().map(|own| own.cold).sum())
            .fold(1.0, f64::max);
        (widest < stated).then(|| source.at.field("fan_out"))
    })
}

/// A pool of a service with several callees, which may belong to any of them.
fn pool_without_a_call(w: &System<'_>, is_on_path: &dyn Fn(usize) -> bool) -> Option<FieldRef> {
    let mut limits =
        w.services().enumerate().filter(|(part, _)| is_on_path(*part)).flat_map(|(_, s)| w.limits_of(s.id));
    let is_pool =
        |l: &LimitView<'_>| *l.stated().kind() == Some(ResourceLimitKind::Pool) && l.stated().limit().is_some();
    limits.find(|l| is_pool(l) && Gate::of_limit(l).is_none()).map(|l| l.at.field("limit"))
}
