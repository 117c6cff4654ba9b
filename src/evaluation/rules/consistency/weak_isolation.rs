//! CON-16: the isolation level of a transaction is weaker than its operations claim.

use super::isolation::{anomaly, asked, gives, least_for, strength};
use crate::evaluation::rules::prelude::*;
use crate::text::agree;

rule!("CON-16" "isolation-below-claim" Error Never Data, "the isolation level is weaker than claimed", topic Consistency, breaks [Consistency]);

fn check(rule: &'static Rule, x: &TransactionView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let Some(isolation) = t.take(x.isolation()) else { return };
    let carried = x.carried();
    let claims = carried.iter().filter_map(|o| Some((asked(o.stated().consistency().as_ref()?)?, o))).collect_vec();
    let unmet = claims.iter().filter(|(claim, _)| !gives(isolation, *claim)).collect_vec();
    let Some((most, _)) = unmet.iter().max_by_key(|(claim, _)| strength(*claim)) else { return };
    for (_, o) in &unmet {
        t.take(o.claimed());
    }
    out.report(rule, &[&x.at], t, |finding| {
        let names: Vec<Phrase> = unmet.iter().map(|(_, o)| named(o)).collect_vec();
        let text = phrase!(
            "{} {} {}, but {} uses {}, which allows {}",
            names.iter().joined(", "),
            agree(names.len(), "claims", "claim"),
            most.in_prose(),
            x.id,
            isolation.in_prose(),
            anomaly(isolation)
        );
        let mut finding = finding.says(text).fields(["isolation"]);
        for (_, o) in &unmet {
            finding = finding.because(o.at.field("consistency"));
        }
        // The suggested level provides the claims that are met today as well.
        let all: Vec<Isolation> = claims.iter().map(|(claim, _)| *claim).collect_vec();
        let raised = least_for(&all);
        let lower = unmet.iter().map(|(_, o)| set(&o.at, "consistency", isolation.word())).collect_vec();
        finding
            .set(1, format!("use {} isolation for this transaction", raised.in_prose()), "isolation", raised.word())
            .fix(2, format!("claim {} only", isolation.in_prose()), lower)
    });
}
