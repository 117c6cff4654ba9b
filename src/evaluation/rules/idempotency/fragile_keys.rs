//! IDM-06: idempotency keys are less durable than the effect.

use super::relies_on_keys;
use crate::evaluation::rules::prelude::*;

rule!("IDM-06" "keys-weaker-than-effect" Warn Justified Data, "idempotency keys are less durable than the effect", suppressed_by ["IDM-02"], topic Idempotency, breaks [Once]);

/// Where an acknowledged write is, from the least to the most durable place.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Medium {
    Memory,
    SystemBuffer,
    Disk,
}

impl Medium {
    fn from_ack_level(level: AckLevel) -> Self {
        match level {
            AckLevel::LeaderMem | AckLevel::KMem => Self::Memory,
            AckLevel::LeaderReceived | AckLevel::KReceived => Self::SystemBuffer,
            AckLevel::LeaderFsync | AckLevel::KFsync | AckLevel::KApplied => Self::Disk,
        }
    }

    /// "on disk at 2 replicas of orders".
    fn describe(self, replicas: u64, id: Id) -> Phrase {
        let medium = match self {
            Self::Memory => "in memory",
            Self::SystemBuffer => "in the OS buffer",
            Self::Disk => "on disk",
        };
        let replicas = if replicas == 1 { "one replica".to_owned() } else { format!("{replicas} replicas") };
        phrase!("{medium} at {replicas} of {id}")
    }
}

/// Where an acknowledged write is, and on how many replicas.
fn durability(d: &DatasetView<'_>, t: &mut Provenance) -> Option<(Medium, u64)> {
    let r = d.replication();
    t.take(r.scheme())?;
    let replicas = t.mention(r.w())?;
    Some((Medium::from_ack_level(t.take(r.ack_level())?), replicas))
}

fn check(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    if !relies_on_keys(c.system(), c, &mut t) {
        return;
    }
    // A key that is committed with the effect is as durable as the effect.
    let raw = c.stated().idempotency().as_ref();
    if raw.is_some_and(|i| i.store.is_none() && i.atomic_with_effect == Some(true)) {
        return;
    }
    let Some(store) = t.take(c.idempotency_store()) else { return };
    t.take(c.operations());
    let effects: Vec<DatasetView<'_>> =
        c.carried().into_iter().filter(OperationView::writes).map(|o| o.dataset).collect_vec();
    let strongest = effects.iter().max_by_key(|d| durability(d, &mut Provenance::new()).unwrap_or((Medium::Memory, 0)));
    let Some(effect) = strongest else {
        if t.missing.is_empty() {
            t.missing.push(c.at.field("operations"));
        }
        out.unjudged(rule, std::slice::from_ref(&c.at), &t);
        return;
    };
    let mut of_effect = out.trace();
    let Some((medium, n)) = durability(effect, &mut of_effect) else { return };
    // Keys in memory are weaker than any store that writes to disk or replicates.
    t.include(&of_effect, matches!(store, Or::B(_)) || medium == Medium::Memory);
    let keys = match &store {
        Or::A(_) if medium == Medium::Memory && n <= 1 => return,
        Or::A(_) => "in memory".into(),
        Or::B(name) => {
            let Some(kept) = c.system().dataset(name).filter(|k| k.id != effect.id) else { return };
            let Some((kept_in, k)) = durability(&kept, &mut t) else { return };
            if kept_in >= medium && k >= n {
                return;
            }
            kept_in.describe(k, *kept.id)
        }
    };
    out.report(rule, &[&c.at], t, |finding| {
        let text =
            phrase!("a failover can lose the keys ({keys}) but keep the effect ({})", medium.describe(n, *effect.id));
        finding.about(text).fields(["idempotency.store"]).because(effect.at.field("replication.ack_level")).fix(
            2,
            "store the key with the effect, in the same transaction",
            vec![
                set(&c.at, "idempotency.store", effect.id.to_string()),
                set(&c.at, "idempotency.atomic_with_effect", true),
            ],
        )
    });
}
