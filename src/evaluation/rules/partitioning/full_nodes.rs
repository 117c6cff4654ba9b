//! PRT-12: the data does not fit on the nodes.

use crate::evaluation::rules::prelude::*;

rule!("PRT-12" "nodes-too-small" Error Justified Overload, "the data does not fit on the nodes", topic Partitioning);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let (p, room) = (d.partitioning(), d.system().topology().node_capacity_bytes());
    if p.stated().nodes().is_none() || d.stated().size().is_none() || !room.stated() {
        return;
    }
    let (mut t, field) = (out.trace(), room.at);
    let (Some(size), Some(nodes), Some(room)) = (t.take(d.size()), t.take(p.nodes()), t.take(room)) else { return };
    // Without a stated number of replicas, the data is stored at least once.
    let replicas = Some(d.replication().data_copies()).filter(Known::stated).and_then(|n| t.take(n)).unwrap_or(1);
    let total = size.get() * replicas.min(nodes) as f64;
    if total <= room.get() * nodes as f64 || room.get() <= 0.0 {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        let each = Size::natural(total / nodes as f64);
        let needed = (size.get() * replicas as f64 / (super::FULL * room.get())).ceil() as u64;
        finding
            .about(format!("each of {nodes} nodes must store {each} with all replicas, but a node holds only {room}"))
            .fields(["partitioning.nodes", "size"])
            .because(field)
            .set(3, format!("use {needed} nodes"), "partitioning.nodes", whole(needed))
            .advise("move old data to cheaper storage")
    });
}
