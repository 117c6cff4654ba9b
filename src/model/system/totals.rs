//! Turns the values that a brief states for a site, an instance or a batch into the totals that calculations read.

use super::product_defaults::Running;
use crate::collect::{CollectVec, OptionalList};
use crate::formulas::shard_limit::Limits;
use crate::model::brief::{Brief, Call, Edit, Rate, ReadPath, Service, StoreProduct};

/// Whether a brief states any.
pub(super) fn are_needed(brief: &Brief) -> bool {
    brief.service.values().any(|s| s.sites.is_some() || s.instance_capacity.is_some())
        || brief.call.values().any(|call| call.batch.is_some())
        || brief.dataset.values().any(|d| d.replication.as_ref().is_some_and(|r| r.replica_reads.is_some()))
}

/// The instances that share the load without a failure.
fn instances(s: &Service) -> Option<u64> {
    let Some(sites) = &s.sites else { return s.replicas };
    sites.iter().find_map(|site| site.replicas)?;
    Some(sites.iter().filter(|site| site.standby != Some(true)).filter_map(|site| site.replicas).sum::<u64>().max(1))
}

/// Rewrites the edits that raise a total of a service into more instances, where the brief states no such total.
/// More instances raise the limit of autoscaling with them.
pub(crate) fn in_stated_terms(brief: &Brief, edits: &mut Vec<Edit>) {
    let mut raised = indexmap::IndexMap::<String, (&Service, u64)>::new();
    edits.retain(|edit| {
        let Some((id, s, needed)) = instances_for(brief, edit) else { return true };
        let known = &mut raised.entry(id.to_owned()).or_insert((s, needed)).1;
        *known = needed.max(*known);
        s.capacity.is_some() && edit.path().ends_with(".capacity")
    });
    for (id, (s, needed)) in raised {
        let set = |field: &str, count: u64| Edit::set(format!("service.{id}.{field}"), count as i64);
        let now = instances(s).unwrap_or(1);
        for (i, site) in s.sites.elements().enumerate() {
            let share = site.replicas.unwrap_or(1).saturating_mul(needed).div_ceil(now);
            edits.push(set(&format!("sites[{i}].replicas"), share));
        }
        edits.extend(s.sites.is_none().then(|| set("replicas", needed)));
        edits.extend(s.max_replicas.filter(|most| *most < needed).map(|_| set("max_replicas", needed)));
    }
}

/// The instances that an edit of a capacity asks for, if the brief states that of one instance.
pub(crate) fn instances_after(brief: &Brief, edit: &Edit) -> Option<u64> {
    instances_for(brief, edit).map(|(.., needed)| needed)
}

/// The service of such an edit, and the instances that it asks for.
fn instances_for<'a, 'b>(brief: &'a Brief, edit: &'b Edit) -> Option<(&'b str, &'a Service, u64)> {
    let Edit::Set { path, value } = edit else { return None };
    let (id, field) = path.strip_prefix("service.")?.split_once('.')?;
    let s = brief
        .service
        .get(id)
        .filter(|s| s.sites.is_some() || s.instance_capacity.is_some() || s.max_replicas.is_some())?;
    let needed = match field {
        "capacity" => Rate::parse(value.as_str()?).ok()?.get() / s.instance_capacity?.get(),
        "replicas" => value.as_integer()? as f64,
        _ => return None,
    };
    needed.is_finite().then(|| (id, s, (needed - 1e-9).ceil() as u64))
}

impl Running {
    pub(super) fn resolve_totals(&mut self, brief: &Brief) {
        for s in self.brief.service.values_mut() {
            if let Some(sites) = &s.sites {
                s.replicas = instances(s);
                s.placement = Some(sites.iter().filter_map(|site| site.place.clone()).collect_vec());
            }
            let active = if s.single_active == Some(true) { Some(1) } else { s.replicas };
            let of_instances = s.instance_capacity.zip(active).map(|(each, n)| Rate::base(each.get() * n as f64));
            s.capacity = s.capacity.into_iter().chain(of_instances).min_by(|a, b| a.get().total_cmp(&b.get()));
        }
        // Reads from a replica can be stale, which the rules learn from the read path.
        for replication in self.brief.dataset.values_mut().filter_map(|d| d.replication.as_mut()) {
            if replication.replica_reads.is_some_and(|share| share.get() > 0.0) {
                replication.read_path.get_or_insert(ReadPath::Follower);
            }
        }
        for call in self.brief.call.values_mut().filter(|call| call.batch.is_some()) {
            call.batch = call.batch.filter(|_| !counts_items(brief, call));
            if let Some(batch) = call.batch {
                call.per_request = Some(call.per_request.unwrap_or(1.0) / batch as f64);
            }
        }
    }
}

/// Whether the limits and the consumers of a callee count items, however many of them a call carries.
fn counts_items(brief: &Brief, call: &Call) -> bool {
    let is_metered = |product: StoreProduct| product.carries_messages() || Limits::of(product.word()).is_some();
    call.queue.is_some()
        || match call.to.as_ref().and_then(|to| brief.callee(to)) {
            Some(("queue", _)) => true,
            Some(("dataset", id)) => brief.dataset.get(&id).and_then(|d| d.product).is_some_and(is_metered),
            _ => false,
        }
}
