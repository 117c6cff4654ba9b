//! QUO-11: a witness is counted as a replica.

use crate::evaluation::rules::prelude::*;

rule!("QUO-11" "witness-counted-as-copy" Warn Justified Data, "a witness is counted as a replica", topic Replication);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for d in w.datasets().filter(|d| d.replication().stated().witnesses().is_some_and(|x| x > 0)) {
        let mut t = out.trace();
        let r = d.replication();
        if !t.take(r.scheme()).is_some_and(Scheme::is_consensus) {
            continue;
        }
        let (Some(voters), Some(witnesses), Some(commit)) = (t.take(r.voters()), t.take(r.witnesses()), t.take(r.w()))
        else {
            continue;
        };
        let copies = d.stated().durability().as_ref().and_then(|x| x.copies).filter(|c| *c > voters);
        let acknowledging = t.take(r.acknowledging()).unwrap_or(voters);
        let voting = acknowledging.saturating_sub(voters);
        let least = commit.saturating_sub(voting);
        if copies.is_some() {
            t.take(d.durability_copies());
        }
        if copies.is_none() && least >= 2 {
            continue;
        }
        out.report(rule, &[&d.at], t, |mut finding| {
            let (mut why, mut edits) = (Vec::new(), Vec::new());
            if least < 2 {
                finding = finding.fields(["replication.w"]);
            }
            if let Some(copies) = copies {
                why.push(format!("{copies} replicas are counted, but only {voters} hold data"));
                edits.push(set(&d.at, "durability.copies", whole(voters)));
                finding = finding.fields(["durability.copies"]);
            }
            if least < 2 {
                why.push(format!(
                    "a write acknowledged by {commit} of {} voters can be stored on only {least}",
                    voters + witnesses
                ));
                edits.push(set(&d.at, "replication.w", whole(voting + 2)));
            }
            finding = finding.about(why.join("; ")).fields(["replication.witnesses"]);
            if voters >= 2 {
                let words = if least < 2 { "wait for two replicas with data" } else { "count only replicas with data" };
                finding = finding.fix(1, words, edits);
            }
            finding.advise("add a voter with data")
        });
    }
}
