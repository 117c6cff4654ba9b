//! CHA-06: a counterexample as a finding. The rule is registered with the others, but only a search raises it.

use super::Checked;
use super::claim::Claim;
use crate::numbers::prelude::*;
use crate::rules::{CONTRADICTED, Finding, Touches};

/// One finding per entity with violated claims. It shows the shortest counterexample and names every violated claim.
pub fn findings(checked: &[Checked]) -> Vec<Finding> {
    let broken: Vec<(&Claim, &[String], &Checked)> =
        checked.iter().filter_map(|c| Some((&c.claim, c.steps()?, c))).collect();
    let mut out: Vec<Finding> = Vec::new();
    for (claim, ..) in &broken {
        if out.iter().any(|f| f.at[0] == claim.at) {
            continue;
        }
        let of: Vec<_> = broken.iter().filter(|(c, ..)| c.at == claim.at).collect();
        let words: Vec<&str> = of.iter().map(|(c, ..)| c.property.word()).collect();
        let Some((shortest, steps, _)) = of.iter().min_by_key(|(_, steps, _)| steps.len()) else { continue };
        let text = format!("{} violated: {}", words.join(", "), steps.join("; "));
        let mut trace = Provenance::new();
        for (c, ..) in &of {
            trace.extend(&c.trace);
        }
        let mut finding = CONTRADICTED.finding(&[&claim.at], text, trace);
        for path in &shortest.paths {
            finding = finding.because(*path);
        }
        for remedy in &of[0].2.remedies {
            let says = format!("{}: no violation in all {} states", remedy.text(), remedy.states);
            finding = finding.fix(1, says, remedy.edits.clone());
        }
        if claim.at.sub.is_some() {
            let weaker = vec![Edit::set(claim.at.field("consistency").to_string(), "eventual")];
            finding = finding.fix(2, "claim what the scheme provides: eventual consistency", weaker);
            finding.fixes.iter_mut().rev().take(1).for_each(|f| f.touches = Touches::Promise);
        }
        out.push(finding.advise("change the setting involved in these steps, or the claim"));
    }
    out
}
