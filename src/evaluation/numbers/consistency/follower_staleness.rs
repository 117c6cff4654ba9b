//! D55: the staleness of follower reads.

use crate::evaluation::numbers::failover::lag_of;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::replicas;

number! {
    "D55" "follower-staleness" "follower read staleness", compute;
    formula "read time - commit time of what is applied, a bound only while the leader was heard";
    assumes "the follower knows when it last heard from the leader";
    Estimate "PBS";
    VALUE = "" "follower read staleness" Lower "Age of the data that a follower may return.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let from_copy = |p| matches!(p, Some(ReadPath::Follower | ReadPath::FollowerSession | ReadPath::Nearest));
    let own = d.operations().find(|o| from_copy(o.stated().replication().as_ref().and_then(|r| r.read_path)));
    let whole = from_copy(d.stated().replication().as_ref().and_then(|r| r.read_path));
    if own.is_none() && !whole {
        return;
    }
    let mut t = d.system().trace();
    match own {
        Some(o) if !whole => t.take(o.read_path()),
        _ => t.take(d.replication().read_path()),
    };
    let r = d.replication();
    let Some((lag, which)) = lag_of(d, &mut t) else { return };
    let (Some(beat), Some(bound)) = (t.num(r.heartbeat()), t.num(r.election_timeout())) else { return };
    let amount = match replicas::follower_staleness_ms(lag, beat, bound) {
        Ok(Some(ms)) => Amount::Ms(ms),
        Ok(None) => Amount::Undefined("unbounded: the follower hears from the leader too rarely".to_owned()),
        Err(why) => Amount::Undefined(why.to_string()),
    };
    let f = out.push(&VALUE, &d.at, amount, &t);
    f.tell(|| which);
    if let Some(Or::A(bound)) = *d.stated().staleness_bound() {
        f.aim(Some(Amount::Ms(bound.get())));
    }
}
