//! Where the time of a request goes: the chain of calls that it ends with, charged to the services on it.

use indexmap::IndexMap;

use super::Name;
use super::flow::{Attempt, Flow, Origin, Visit};
use super::samples::{Samples, shown};
use crate::collect::CollectVec;
use crate::order::Order;
use crate::text::join;
use crate::text::number::whole_percent;

/// The most kinds of request that are described, and services for each.
const MOST: usize = 3;

impl Flow {
    /// Walks back from the end of a visit, each time to the call that ended last.
    fn charge(&self, visit: &Visit, times: &mut IndexMap<Name, f64>) {
        let is_awaited = |attempt: &&Attempt| !attempt.is_async && attempt.span.end().is_finite();
        let mut all: Vec<&Attempt> = self.attempts_of(visit).iter().filter(is_awaited).collect_vec();
        all.order_by(|a, b| b.span.end().total_cmp(&a.span.end()));
        let (mut until, mut left) = (f64::INFINITY, f64::from(visit.ms));
        for attempt in all {
            let ms = f64::from(attempt.span.ms).min(left);
            if attempt.span.end() > until + ms / 20.0 || ms <= 0.0 {
                continue;
            }
            let server = attempt.server.map(|i| &self.visits[i as usize]).filter(|own| f64::from(own.ms) <= 1.05 * ms);
            *times.entry(attempt.callee).or_default() += (ms - server.map_or(0.0, |own| f64::from(own.ms))).max(0.0);
            if let Some(server) = server {
                self.charge(server, times);
            }
            (until, left) = (attempt.span.start, left - ms);
        }
        *times.entry(visit.service).or_default() += left;
    }

    /// For the slowest kinds of request: "GET /search takes 456ms (65ms before): index 95% and gateway 5%."
    pub fn where_the_time_goes(&self, baseline: Option<&Self>) -> Vec<String> {
        let describe = |(kind, number): (&super::flow::RequestKind, u8)| {
            let (mut times, median) =
                (IndexMap::new(), self.roots(number).map(|root| root.ms).collect::<Samples>().median());
            self.roots(number).filter(|root| root.ms.is_finite()).for_each(|root| self.charge(root, &mut times));
            let total: f64 = times.values().sum();
            let mut times: Vec<(Name, f64)> = times.into_iter().filter(|(_, ms)| *ms >= 0.05 * total).collect_vec();
            times.order_by(|a, b| b.1.total_cmp(&a.1));
            let shares =
                times.iter().take(MOST).map(|(name, ms)| format!("{} {}", self.name(*name), whole_percent(ms / total)));
            let before = baseline.and_then(|old| {
                let same = |own: &super::flow::RequestKind| {
                    own.label == kind.label && old.name(own.service) == self.name(kind.service)
                };
                let median =
                    old.roots(old.kinds.iter().position(same)? as u8).map(|root| root.ms).collect::<Samples>().median();
                Some(format!(" ({} before)", shown(median)))
            });
            let failed = self.roots(number).filter(|root| root.failed).count() as f64 / kind.requests as f64;
            let failed =
                if failed > 0.0 { format!(", and {} fail", whole_percent(failed.max(0.01))) } else { String::new() };
            let label = if kind.label.contains(char::is_alphabetic) {
                kind.label.clone()
            } else {
                format!("A request to {}", self.name(kind.service))
            };
            let text = format!(
                "{label} takes {}{}{failed}: {}.",
                shown(median),
                before.unwrap_or_default(),
                join(shares, "and")
            );
            (total > 0.0).then_some((median, text))
        };
        let mut all: Vec<(f64, String)> = self.kinds.iter().zip(0..).filter_map(describe).collect_vec();
        all.order_by(|a, b| b.0.total_cmp(&a.0));
        all.into_iter().take(MOST).map(|(_, text)| text).collect_vec()
    }

    fn roots(&self, kind: u8) -> impl Iterator<Item = &Visit> {
        self.visits.iter().filter(move |visit| visit.origin == Origin::Outside && visit.kind == Some(kind))
    }
}
