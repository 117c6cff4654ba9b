//! The requests and the bytes that a dataset, its nodes and its shards have to carry.

use super::cases::{Case, Cases, Kind};
use super::measure::{Measure, bytes, number, rate};
use super::row::{Resource, Row};
use super::services::from_callers;
use super::storage::nodes;
use super::{Member, Subject};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{
    Division, LostReplicas, MODEST_RATE, NodeShare, division, item_ceiling, losses, spread_reads,
};
use crate::model::system::load::exceeds;
use crate::model::system::loss::Part;
use crate::text::count;
use crate::text::number::{percent, rounded};

/// A partition with more than this multiple of the mean load is a risk until its capacity is stated.
pub(super) const HOT: f64 = 3.0;

/// One dataset with its division for each number of lost replicas that a case has.
struct Store<'a> {
    cases: &'a Cases<'a>,
    part: usize,
    d: &'a DatasetView<'a>,
    divisions: Vec<(LostReplicas, Division)>,
}

fn lost(case: &Case, part: usize) -> LostReplicas {
    let struck = case.demand.state.datasets.iter().find(|struck| struck.part == part);
    struck.map(|struck| struck.lost).unwrap_or_default()
}

pub(super) fn load(cases: &Cases<'_>, part: usize, d: &DatasetView<'_>) -> Vec<Row> {
    if cases.all.iter().all(|case| case.demand.parts[part].admitted <= 0.0) {
        return Vec::new();
    }
    let counts: indexmap::IndexSet<_> = cases.all.iter().map(|case| lost(case, part)).collect();
    let store =
        Store { cases, part, d, divisions: counts.into_iter().map(|lost| (lost, division(d, lost))).collect_vec() };
    // A search without a routing key asks every shard, so its load does not divide.
    let is_search =
        d.stated().product().is_some_and(|product| product.kind() == crate::model::brief::catalogue::Kind::Search);
    let asks_all =
        is_search && d.partitioning().stated().shard_key().is_none() && d.partitioning().stated().shards() > &Some(1);
    let is_mixed = cases.unstated_mix(part).is_none();
    // The measured capacity of a node includes its part in the searches of others.
    let node = ((is_mixed || store.has_one_busy_node()) && (!asks_all || d.stated().node_capacity().is_some()))
        .then(|| store.node())
        .flatten();
    let whole = (node.is_none() || d.stated().capacity().is_some()).then(|| store.whole(node.is_none())).flatten();
    let split = [store.shard(0), store.shard(1), store.item(), store.network(), super::quotas::readers(cases, part, d)];
    let split =
        split.into_iter().flatten().chain(super::quotas::units(cases, part, d)).filter(|_| is_mixed && !asks_all);
    whole.into_iter().chain(node).chain(split).collect_vec()
}

impl Store<'_> {
    fn division(&self, case: &Case) -> Option<&Division> {
        let lost = lost(case, self.part);
        case.left(self.part).and(self.divisions.iter().find(|(own, _)| *own == lost)).map(|(_, division)| division)
    }

    fn row(&self, resource: Resource, subject: impl Into<Subject>, measure: Measure, field: FieldRef) -> Row {
        let (trace, doubt) = self.cases.inputs(self.part);
        Row { doubt, trace, ..Row::new(self.d.at, resource, subject, measure, field) }
    }

    /// The supply that follows from a stated utilisation at a usual load.
    fn by_use(&self, usual: Option<f64>) -> Option<(f64, FieldRef)> {
        let used = self.d.stated().util_peak().map(Fraction::get).filter(|used| *used > 0.0)?;
        Some((usual? / used, self.d.at.field("util_peak")))
    }

    fn supplied(mut row: Row, stated: [Option<(f64, FieldRef)>; 2]) -> (Row, Option<f64>) {
        let Some((has, field)) = stated.into_iter().flatten().min_by(|a, b| a.0.total_cmp(&b.0)) else {
            return (row, None);
        };
        row.trace.note(field, Origin::Stated, Shown::Text(row.measure.show(has).into()));
        (Row { field, ..row }, Some(has))
    }

    fn whole(&self, has_no_node: bool) -> Option<Row> {
        let (cases, part, field) = (self.cases, self.part, self.d.at.field("capacity"));
        let mut worst = cases.worst(|case| case.left(part).map(|_| case.demand.parts[part].admitted))?;
        worst.usual = worst.usual.map(|usual| cases.sent_today(part, usual));
        let stated = [
            self.d.stated().capacity().map(|most| (most.get(), field)),
            self.by_use(worst.usual).filter(|_| has_no_node),
        ];
        let subject = if cases.is_called(part) { "all requests" } else { "all messages" };
        let ((row, has), arithmetic) = (
            Self::supplied(self.row(Resource::Requests, subject, Measure::Rate, field), stated),
            from_callers(cases, worst.case, part),
        );
        let (p, writes) = (self.d.partitioning(), worst.case.demand.parts[part].written);
        let is_uncounted = p.shard_cap_rps_w().stated() && p.stated().shards().is_none() && !cases.is_called(part);
        let each = p.shard_cap_rps_w().value.map(Rate::get).filter(|each| is_uncounted && *each > 0.0);
        let shards = each.map(|each| {
            phrase!("at {} a shard, that takes {}", rate(each), count(number((writes / each).ceil()), "shard"))
        });
        let units = super::quotas::in_units(cases, worst.case, part, self.d);
        let remarks = shards.into_iter().chain(units.map(Phrase::from)).chain(self.batches(worst.case)).collect_vec();
        Some(Row { remarks, ..row }.needing(worst, has, &arithmetic))
    }

    /// Some stores are sized by items and not by calls.
    fn batches(&self, case: &Case) -> Option<Phrase> {
        let own = case.demand.parts[self.part];
        (exceeds(own.written, own.operations[1]) && self.cases.unstated_mix(self.part).is_none())
            .then(|| phrase!("with their batches, the writes carry {} items/s", number(own.written)))
    }

    fn on_node(&self, case: &Case) -> Option<(NodeShare, [f64; 2])> {
        Some((self.division(case)?.node?, case.demand.parts[self.part].operations))
    }

    /// Whether one node with a stated capacity gets every read and every write, so that their shares do not matter.
    fn has_one_busy_node(&self) -> bool {
        self.d.node_rate().stated()
            && self.divisions.iter().all(|(_, own)| own.node.is_some_and(|node| node.weights == [1.0; 2]))
    }

    /// Left out where one node gets all requests and states nothing, because it would repeat the whole.
    fn node(&self) -> Option<Row> {
        let (d, rate_of_node) = (self.d, self.d.node_rate());
        let first = self.on_node(&self.cases.all[0])?.0;
        let is_shard = d.partitioning().stated().nodes().is_none() && spread_reads(d) == 0.0;
        let is_divided = first.groups > 1.0 || spread_reads(d) > 0.0 && first.weights[0] < 1.0;
        (rate_of_node.stated() || is_divided && nodes(d).is_some() && !is_shard).then_some(())?;
        let worst = self.cases.worst(|case| {
            let (node, [reads, writes]) = self.on_node(case)?;
            Some(reads * node.weights[0] + writes * node.weights[1])
        })?;
        let (node, [reads, writes]) = self.on_node(worst.case)?;
        let (all, asked) = (node.groups * node.left, d.replication().r().value.unwrap_or(1) as f64);
        let is_equal = |a: f64, b: f64| !exceeds(a, b) && !exceeds(b, a);
        let is_even =
            (reads == 0.0 || is_equal(node.weights[0] * all, asked)) && is_equal(node.weights[1] * all, node.left);
        // A lost machine takes a replica from some items only, so the nodes that are left do not share its load evenly.
        let is_even = is_even
            && (nodes(d).is_none_or(|nodes| nodes == node.groups * first.left))
            && all.fract() == 0.0
            && (node.groups <= 1.0 || losses(&worst.case.world, &d.at).1 == 0);
        let terms = [(reads, "reads", node.weights[0], asked), (writes, "writes", node.weights[1], node.left)];
        let terms =
            terms.into_iter().filter(|(per_s, ..)| *per_s > 0.0).map(|(per_s, kind, weight, copies)| match () {
                () if is_even && copies > 1.0 => phrase!("{} {kind} x {copies}", number(per_s)),
                () if is_even || is_equal(weight, 1.0) => phrase!("{} {kind}", number(per_s)),
                () if weight > 1.0 => {
                    phrase!("{} {kind} x {}, because each asks several of its shards", number(per_s), number(weight))
                }
                () if node.is_even && is_equal(weight.recip(), weight.recip().round()) => {
                    phrase!("{} {kind} / {} nodes", number(per_s), weight.recip().round())
                }
                () => phrase!("{} of {} {kind}", percent(weight), number(per_s)),
            });
        let is_mixed = self.cases.unstated_mix(self.part).is_none();
        let sum = if is_mixed { terms.joined(" + ") } else { phrase!("{} reads and writes", number(reads + writes)) };
        let (subject, arithmetic) = if is_even {
            (Subject::Each(Member::Node), phrase!("({sum}) / {}", count(all, "node")))
        } else {
            (Subject::Busiest(Member::Node), sum)
        };
        let stated = [rate_of_node.value.map(|most| (most.get(), rate_of_node.at)), self.by_use(worst.usual)];
        let (mut row, has) =
            Self::supplied(self.row(Resource::Requests, subject, Measure::Rate, rate_of_node.at), stated);
        row.trace.mention(d.replication().data_copies());
        // Without a placement, it is not known how many replicas share the reads after the loss of a place.
        let loses_place = self.cases.all.iter().any(|case| losses(&case.world, &d.at).0.iter().any(Part::is_place));
        if loses_place && reads > 0.0 && spread_reads(d) > 0.0 && !d.replication().placement().stated() {
            row.doubt = row.doubt.or(Some(d.at.field("replication.placement")));
        }
        if reads > 0.0 && node.left > 1.0 && spread_reads(d) == 0.0 && has.is_some_and(|has| exceeds(worst.need, has)) {
            row.trace.take(d.replication().read_path());
        }
        let too_few = d.uncounted_nodes().zip(has.filter(|has| *has > 0.0 && exceeds(worst.need, *has)));
        if let Some((field, has)) = too_few {
            let nodes = ((reads * asked + writes * first.left) / has).ceil().max(first.left + 1.0);
            row.trace.wait_for(field);
            row.remarks.push(phrase!("at {} a node, that takes {} or more", rate(has), count(number(nodes), "node")));
        }
        if node.groups > 1.0 && d.replication().spans_regions() && !is_even {
            row.remarks.push(phrase!("that holds if each region has nodes in proportion to its replicas"));
        }
        row.remarks.extend(self.batches(worst.case));
        Some(row.needing(worst, has, &arithmetic))
    }

    /// `kind` is 0 for reads and 1 for writes.
    fn shard(&self, kind: usize) -> Option<Row> {
        let (cases, d, p) = (self.cases, self.d, self.d.partitioning());
        let Division { shards, hot, busiest, .. } = self.divisions.first()?.1;
        let cap = if kind == 0 { p.shard_cap_rps_r() } else { p.shard_cap_rps_w() };
        // The limit of a product says nothing until its shards are counted.
        let has = cap
            .value
            .filter(|_| cap.origin == Origin::Stated || cap.stated() && p.stated().shards().is_some())
            .map(|most| (most.get(), cap.at));
        if has.is_none() && p.stated().shards().is_none() {
            return self.key(kind, &cap);
        }
        (has.is_some() || shards > 1.0).then_some(())?;
        let of = |case: &Case| case.demand.parts[self.part].operations[kind];
        let worst = cases.worst(|case| case.left(self.part).map(|_| of(case) * busiest[kind]))?;
        let (all, times, is_broker) = (of(worst.case), busiest[kind] * shards, !cases.is_called(self.part));
        let member = if is_broker { Member::Partition } else { Member::Shard };
        let (noun, is_uneven) = (member.noun(), exceeds(times, 1.0));
        let is_keyed = hot[kind] > 0.0 && !exceeds(times, hot[kind] * shards + 1.0 - hot[kind]);
        let arithmetic = match hot[kind] {
            share if is_keyed => {
                phrase!(
                    "{} of one key + {} / {}",
                    rate(all * share),
                    rate(all * (1.0 - share)),
                    count(number(shards), noun)
                )
            }
            _ if is_uneven => phrase!("{} of {}, because some ask several {noun}s", percent(busiest[kind]), rate(all)),
            _ => phrase!("{} / {}", rate(all), count(number(shards), noun)),
        };
        let subject = match (is_broker, is_uneven) {
            (true, true) => Subject::Busiest(member),
            (true, false) => Subject::Each(member),
            (false, true) => Subject::OfBusiest(["reads", "writes"][kind], member),
            (false, false) => ["reads of each shard", "writes of each shard"][kind].into(),
        };
        let (row, has) = Self::supplied(self.row(Resource::Partition, subject, Measure::Rate, cap.at), [has, None]);
        let is_hot =
            hot[kind] > 0.0 && exceeds(hot[kind] * shards + 1.0 - hot[kind], HOT) && worst.case.kind != Kind::Cold;
        let mut row = row.needing(worst, has, &arithmetic);
        row.mean = Some(all / shards);
        row.remarks.extend(is_keyed.then(|| phrase!("{} times the mean", number(rounded(times, 2)))));
        row.remarks.extend((has.is_some() && cap.origin != Origin::Stated).then(|| self.documented()));
        let consumer = d.queue().and_then(|q| q.worker());
        let is_measured = match consumer {
            Some(s) => s.load().is_known || d.queue().is_some_and(|q| q.throughput().is_some()),
            None => {
                d.node_rate().stated()
                    || d.stated().util_peak().is_some()
                    || cap.stated()
                    || row.need < Some(MODEST_RATE)
            }
        };
        row.is_risk = is_hot && has.is_none() && !is_measured;
        Some(row)
    }

    fn documented(&self) -> Phrase {
        let size = self.d.stated().item_bytes().as_ref().and_then(|size| size.p50);
        phrase!(
            "the limit is that of {}{}",
            self.d.product_title(),
            size.map_or_else(Phrase::new, |size| phrase!(" for items of {size}"))
        )
    }

    /// A provider splits a table as needed, but one key stays within the limit of one shard.
    fn key(&self, kind: usize, cap: &Known<Rate>) -> Option<Row> {
        let (has, hot) = (cap.value.filter(|_| cap.stated())?.get(), self.divisions.first()?.1.hot[kind]);
        let all = |case: &Case| case.demand.parts[self.part].operations[kind];
        let worst = self.cases.worst(|case| Some(all(case) * hot))?;
        let (arithmetic, subject) = (
            phrase!("{} of {}", percent(hot), rate(all(worst.case))),
            ["reads of the hottest key", "writes of the hottest key"][kind],
        );
        let row =
            Row { remarks: vec![self.documented()], ..self.row(Resource::Partition, subject, Measure::Rate, cap.at) };
        Some(row.needing(worst, Some(has), &arithmetic))
    }

    /// The writes to one item, where the product documents their limit.
    fn item(&self) -> Option<Row> {
        let ceiling = item_ceiling(self.d, self.divisions.first()?.1.hot[1])?;
        let worst = self.cases.worst(|case| Some(ceiling.load(case.demand.parts[self.part].operations)))?;
        let arithmetic = format!("{} of the writes have one key", percent(ceiling.weights[1]));
        Some(self.row(Resource::Partition, "writes of one item", Measure::Rate, ceiling.at).needing(
            worst,
            Some(ceiling.per_s),
            &arithmetic,
        ))
    }

    /// For a broker or an object store, which are limited by bytes and not by requests, and wherever the bandwidth of a node is stated.
    fn network(&self) -> Option<Row> {
        let (cases, d, nic) = (self.cases, self.d, self.d.system().topology().node_capacity_nic());
        let moves_bytes = |product: StoreProduct| product.carries_messages() || product.stores_objects();
        let is_broker = !cases.is_called(self.part) || d.stated().product().is_some_and(moves_bytes);
        let mut row = self.row(Resource::Bandwidth, "", Measure::Bandwidth, nic.at);
        let size =
            cases.item_bytes(self.part, d, &mut row.trace).filter(|_| is_broker || nic.stated() && !d.is_opaque())?;
        let written = |case: &Case| case.demand.parts[self.part].written;
        let Some(all) = nodes(d).filter(|_| !d.is_opaque()) else {
            let worst = cases.worst(|case| Some(written(case) * size)).filter(|_| is_broker)?;
            let arithmetic = format!("{} x {}", rate(written(worst.case)), bytes(size));
            return Some(Row { subject: "all writes".into(), ..row }.needing(worst, None, &arithmetic));
        };
        let worst = cases.worst(|case| {
            let (node, [reads, _]) = self.on_node(case)?;
            Some(size * (reads * node.weights[0] + written(case) * node.weights[1] * node.sent))
        })?;
        let ((node, [reads, _]), total) = (self.on_node(worst.case)?, size * written(worst.case));
        let is_even = reads == 0.0 && !exceeds(worst.need * all, total * node.left);
        let (subject, arithmetic) = if is_even {
            (
                "writes of each node",
                format!(
                    "{} x {} / {}",
                    Measure::Bandwidth.show(total),
                    count(node.left, "replica"),
                    count(all, "node")
                ),
            )
        } else if reads == 0.0 && node.sent == node.left - 1.0 && node.sent > 1.0 {
            let each = rate(worst.need / size / node.sent);
            ("traffic of the busiest node", format!("it sends {each} x {} to {} followers", bytes(size), node.sent))
        } else {
            ("traffic of the busiest node", format!("it sends or stores {} x {}", rate(worst.need / size), bytes(size)))
        };
        let has = nic.stated().then(|| row.trace.num(nic)).flatten();
        if is_even && super::storage::copies(d).is_none() {
            row.doubt = row.doubt.or(Some(d.at.field("replication.n")));
        }
        Some(Row { subject: subject.into(), ..row }.needing(worst, has, &arithmetic))
    }
}
