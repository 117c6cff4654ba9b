//! D08: the availability of read and write quorums when zones fail as well as nodes.

use crate::evaluation::numbers::copies::copies;
use crate::evaluation::numbers::prelude::*;

number! {
    "D08" "quorum-availability" "quorum availability with zone failures", compute;
    formula "live counts of the zones convolved, P(live >= quorum)";
    assumes "zones fail independently of one another, nodes independently within a live zone";
    Upper "FORD10";
    READ = "read" "read availability" Higher "Probability that enough replicas are up to serve a read.";
    WRITE = "write" "write availability" Higher "Probability that enough replicas are up to acknowledge a write.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let Some(c) = copies(d) else { return };
    for (part, answer, needs) in [(&READ, &c.read, c.reads), (&WRITE, &c.write, c.writes)] {
        let f = out.push(part, &d.at, answer.clone().map_or_else(Amount::Undefined, Amount::from), &c.trace);
        if let Some(needs) = needs {
            f.tell(|| format!("needs {} of {} replicas", needs.count(), c.n));
        }
        f.tell(|| c.sampled.as_deref().unwrap_or_default());
        f.tell(|| shared_fate(d.system()));
    }
}

/// Dependencies that zones share and that the number excludes.
fn shared_fate(w: &System<'_>) -> String {
    let stated = w.stated().topology().as_ref().and_then(|t| t.shared_fate.as_ref());
    let causes: Vec<&str> = stated.into_iter().flatten().filter_map(|s| s.cause.as_deref()).collect_vec();
    if causes.is_empty() {
        "excludes shared control plane, DNS and configuration".to_owned()
    } else {
        format!("excludes what all zones share: {}", causes.join(", "))
    }
}
