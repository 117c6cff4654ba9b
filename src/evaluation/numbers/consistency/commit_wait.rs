//! D43: how long a commit waits for the uncertainty of the clocks.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::lease;

number! {
    "D43" "commit-wait" "commit wait", compute;
    formula "2 x mean eps";
    assumes "the clock bound holds; the wait overlaps with replication";
    Lower "SPANNER";
    VALUE = "" "commit wait" Lower "Time that a commit waits until its timestamp is in the past on every clock.";
}

/// Mean uncertainty of TrueTime, ms [SPANNER].
const TRUETIME_MS: f64 = 4.0;

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let Some(raw) = d.stated().replication() else { return };
    if raw.commit_wait != Some(true) && raw.version_source != Some(VersionSource::Truetime) {
        return;
    }
    let mut t = d.system().trace();
    let r = d.replication();
    if raw.commit_wait == Some(true) {
        t.take(r.commit_wait());
    } else {
        t.take(r.version_source());
    }
    let skew = d.system().clock().skew_mean();
    // TrueTime keeps its uncertainty far below that of other clocks.
    let eps = if skew.origin.assumed() && r.version_source().value == Some(VersionSource::Truetime) {
        t.note(skew.at, Origin::Assumed, Shown::Ms(TRUETIME_MS));
        TRUETIME_MS
    } else {
        let Some(eps) = t.num(skew) else { return };
        eps
    };
    let wait = or_undefined(lease::commit_wait_ms(eps).map(Amount::Ms));
    out.push(&VALUE, &d.at, wait, &t).say("locks are held during the wait");
}
