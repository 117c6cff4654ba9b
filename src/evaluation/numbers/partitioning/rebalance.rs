//! D39: the data that moves to a new node, and how long that takes.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::rebalance;

number! {
    "D39" "rebalance" "rebalance", compute;
    formula "moved 1/(n+1) by consistent hashing, 1 - 1/(n+1) by modulo; time = bytes / (throttle x sources)";
    assumes "the transfer runs at its full throttle; sources send in parallel";
    Lower "KARGER97";
    MOVED = "moved" "data moved per new node" Lower "Share of the data that moves when a node is added.";
    TIME = "time" "rebalance time" Lower "Time to move that data.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let p = d.partitioning();
    let Some(nodes) = *p.stated().nodes() else { return };
    let mut t = d.system().trace();
    let share = if let Some(stated) = t_stated(p.rebalance_moved(), &mut t) {
        Ok(stated)
    } else {
        t.take(p.nodes());
        let modulo = t.take(p.scheme()) == Some(PartitionScheme::HashMod);
        rebalance::moved(nodes, nodes + 1).map(|m| if modulo { m.modulo } else { m.consistent })
    };
    let moved = or_undefined(share.clone().map(Amount::Share));
    let f = out.push(&MOVED, &d.at, moved, &t);
    f.tell(|| format!("from {nodes} to {} nodes", nodes + 1));
    if d.stated().size().is_none() {
        return;
    }
    let (Ok(share), Some(size), Some(throttle), Some(parallel)) =
        (share, t.num(d.size()), t.take(p.rebalance_throttle()), t.take(p.rebalance_max_parallel()))
    else {
        return;
    };
    let throttled = match throttle {
        Or::A(speed) => Some(speed.get() * parallel as f64),
        Or::B(_) => None,
    };
    // All of it arrives through the network interface of the new node.
    let nic = Some(d.system().topology().node_capacity_nic()).filter(Known::stated).and_then(|nic| t.num(nic));
    let amount = match throttled.into_iter().chain(nic).reduce(f64::min) {
        Some(speed) => or_undefined(rebalance::duration_ms(size * share, speed, 1).map(Amount::Ms)),
        None => Amount::Undefined("not throttled: limited only by the network".to_owned()),
    };
    let f = out.push(&TIME, &d.at, amount, &t);
    f.say("redundancy or headroom is reduced meanwhile");
}

fn t_stated(known: Known<crate::model::brief::Fraction>, t: &mut Provenance) -> Option<f64> {
    if known.stated() { t.num(known) } else { None }
}
