//! MET-03: many numbers are based on defaults.

use foldhash::HashMap;

use crate::evaluation::rules::prelude::*;
use crate::model::system::provenance::Walked;

rule!("MET-03" "mostly-assumed" Info Acknowledged Review, "many numbers are based on defaults", topic Brief);

fn check(rule: &'static Rule, _: &System<'_>, out: &mut Out<'_>) {
    let (all, assumed) = counted(out.figures);
    if all == 0 || assumed * 10 <= all * 3 {
        return;
    }
    out.report(rule, &[&FieldRef::single("brief", "")], Provenance::new(), |finding| {
        let share = 100 * assumed / all;
        finding
            .says(format!("{share}% of the inputs are defaults ({assumed} of {all})"))
            .advise("measure or state the inputs with the largest effect")
    });
}

/// Returns the number of distinct inputs of all numbers, and how many of them are defaults.
fn counted(figures: &[Figure]) -> (usize, usize) {
    let quick = foldhash::fast::RandomState::default();
    let mut inputs: HashMap<&FieldRef, bool> = HashMap::with_capacity_and_hasher(3 * figures.len(), quick);
    let mut walked = Walked::default();
    for figure in figures {
        figure.trace.inputs.walk(&mut walked, &mut |input| {
            if input.origin != Origin::Derived {
                *inputs.entry(&input.at).or_default() |= input.origin.assumed();
            }
        });
    }
    (inputs.len(), inputs.values().filter(|assumed| **assumed).count())
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;

    use super::*;
    use crate::evaluation::numbers::derive;

    /// Counting by place gives the same result as counting by name.
    #[test]
    fn every_input_counts_once() {
        for text in [
            include_str!("../../../../tests/data/briefs/example.brief.toml"),
            include_str!("../../../../tests/data/briefs/full.brief.toml"),
        ] {
            let brief = crate::model::brief::read(text).unwrap();
            let figures = derive(&brief);
            let inputs = figures.iter().flat_map(|f| f.trace.inputs.iter()).filter(|i| i.origin != Origin::Derived);
            let (mut all, mut assumed) = (HashSet::new(), HashSet::new());
            for input in inputs {
                all.insert(input.at.to_string());
                if input.origin.assumed() {
                    assumed.insert(input.at.to_string());
                }
            }
            assert_eq!(counted(&figures), (all.len(), assumed.len()));
        }
    }
}
