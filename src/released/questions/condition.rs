//! The conditions of the questions.

use crate::collect::CollectVec;
pub use crate::evaluation::questions::condition::*;

/// Every condition text of the registry.
pub fn all_texts() -> Vec<&'static str> {
    let mut out = super::quick::conditions().chain(super::required::GUIDED.map(|(_, when)| when)).collect_vec();
    for q in super::table::QUESTIONS {
        out.extend([q.asked_when, q.settled]);
        out.extend(q.recommend.iter().filter_map(|r| r.when));
        for set in q.sets {
            out.extend(set.when.into_iter().chain((!set.settled.is_empty()).then_some(set.settled)));
            out.extend(set.recommend.iter().filter_map(|r| r.when));
        }
        let writes =
            q.options.iter().flat_map(|o| o.writes.iter().chain(o.with.iter().copied().flatten())).chain(q.uses);
        out.extend(writes.flat_map(|w| w.when.into_iter().chain(w.pick)));
    }
    out.sort_unstable();
    out.dedup();
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_condition_of_the_registry_parses() {
        let texts = all_texts();
        assert!(texts.len() > 90, "only {} conditions found", texts.len());
        for text in texts {
            parse(text).unwrap_or_else(|e| panic!("{text}: {e}"));
            assert!(parsed(text).is_some());
        }
    }
}
