//! CON-12: last write wins drops updates of data where each one counts.

use crate::evaluation::rules::prelude::*;

rule!(
    "CON-12" "last-writer-wins-on-value" Error Justified Data, "last write wins can lose updates", suppressed_by ["CON-15"], reads ["D42"], topic Conflicts, breaks [NoLoss, Invariant],
    headline "{part} can lose updates"
);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let policy = merge_rule(d);
    if policy.value != Some(ConflictPolicy::Lww) || d.concurrent_writers().value == Some(ConcurrentWriters::OnePerKey) {
        return;
    }
    let at = policy.at;
    t.take(policy);
    super::contended(d, &mut t);
    let counter = *d.stated().semantics() == Some(Semantics::Counter);
    let Some(class) = (if counter { t.mention(d.class()) } else { t.take(d.class()) }) else { return };
    let counts = matches!(class, DataClass::Money | DataClass::Inventory | DataClass::Identity | DataClass::Counter);
    // Other content counts if it is stated to exist nowhere else, and is changed in place.
    let is_record = class == DataClass::UserContent
        && *d.stated().system_of_record() == Some(true)
        && *d.stated().semantics() != Some(Semantics::AppendLog);
    if !counts && !counter && !is_record {
        return;
    }
    let lost = out.figure(rule, "D42", "hottest", &d.at).and_then(|f| match f.amount {
        Amount::Share(p) if p.is_finite() => Some(p),
        _ => None,
    });
    out.report(rule, &[&d.at], t, |finding| {
        let share = lost
            .map_or_else(String::new, |p| format!(" ({}% of the writes to the hottest key)", show_short(p * 100.0)));
        let mut finding = finding
            .about(format!("last write wins discards one of two concurrent acknowledged writes{share}"))
            .because(at)
            .fields(["class"]);
        if at.field == "conflict_policy" {
            if d.can_keep_versions() {
                let versions = "keep both versions and merge them";
                finding = finding.set(2, versions, "conflict_policy", "vector_clock_siblings");
            }
            finding = finding.set(2, "use a data type that merges automatically (CRDT)", "conflict_policy", "crdt");
        }
        finding.set(2, "allow one writer per key", "concurrent_writers", "one_per_key")
    });
}
