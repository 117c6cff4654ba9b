//! D20 on a timeline: the attempts that reach the last service of a path when it does not answer. Outer timeouts end
//! inner attempts, or leave them running after the caller has given up; only what is listed is retried. The product of
//! attempts is the bound.

use super::amplification::HANG;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::retry::timeline::{Tier, timeline};
use crate::model::system::resolved::entity;
use crate::model::system::wait::wait_of;
use crate::order::Order;

/// Paths that are simulated, the most amplified first.
const MOST_PATHS: usize = 5;
/// Calls of a path: each more makes it three times the work.
const MOST_TIERS: usize = 7;

/// The worst path to a service that makes no calls.
pub(super) struct Path {
    /// Its place among the services.
    pub service: usize,
    /// Calls from the entry down, by their number in the file.
    pub calls: Vec<usize>,
    /// The product of attempts and calls per request.
    pub factor: f64,
}

/// One call as a tier; None where it has no timeout.
fn tier(c: &CallView<'_>, t: &mut Provenance) -> Option<Tier> {
    let wait = wait_of(c, t)?;
    let on = t.take(c.retry_on())?;
    let cancels = t.take(c.cancel_propagation())?;
    let lists = |what: &[RetryOn]| what.iter().any(|x| on.contains(x));
    Some(Tier {
        attempts: wait.attempts,
        timeout_ms: wait.timeout?,
        backoff: wait.backoff,
        retries_timeout: lists(&[RetryOn::Timeout]),
        // A tier below that gave up answers that it is unavailable, after the request was sent.
        retries_failure: lists(&[RetryOn::Unavailable, RetryOn::UnavailableAfterSend, RetryOn::Other]),
        cancels,
    })
}

/// Pushes one number for each path on which timeouts are stated.
pub(super) fn push(w: &System<'_>, mut paths: Vec<Path>, out: &mut Figures) {
    let stated = |n: &usize| w.stated().call().get_index(*n).is_some_and(|(_, c)| matches!(c.timeout, Some(Or::A(_))));
    paths.retain(|p| (2..=MOST_TIERS).contains(&p.calls.len()) && p.calls.iter().all(stated));
    paths.order_by(|a, b| b.factor.total_cmp(&a.factor).then(a.service.cmp(&b.service)));
    for path in paths.into_iter().take(MOST_PATHS) {
        let mut t = w.trace();
        let views: Vec<CallView<'_>> = path.calls.iter().filter_map(|n| w.call_at(*n)).collect_vec();
        let Some(tiers) = views.iter().map(|c| tier(c, &mut t)).collect::<Option<Vec<_>>>() else { continue };
        let times: f64 = views.iter().map(|c| c.stated().per_request().unwrap_or(1.0)).product();
        let found = timeline(&tiers, None);
        let at = entity("service", &w.graph.services[path.service]);
        let calls = or_undefined(found.clone().map(|x| Amount::Factor(x.calls * times)));
        let f = out.push(&HANG, &at, calls, &t);
        let Ok(x) = found else { continue };
        f.tell(|| format!("upper bound {} (product of all attempts)", Amount::Factor(x.bound * times)));
        if x.orphans > 0.0 {
            f.tell(|| {
                format!(
                    "{} start after the caller has given up; the last one ends after {}, the caller gets its answer after {}",
                    show_short(x.orphans * times),
                    show_ms(x.quiet_ms),
                    show_ms(x.answered_ms)
                )
            });
        }
        let names = |i: &usize| format!("{} and {}", views[*i].id, views[*i + 1].id);
        let races: Vec<String> = x.races.iter().map(names).collect_vec();
        if !races.is_empty() {
            f.tell(|| format!("race: {} reach their timeouts at the same time", races.join(", ")));
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::evaluation::numbers::{Figure, derive};

    fn figure(outer: &str, inner: &str) -> Figure {
        let text = format!(
            "schema = 1\n[workload.x]\nentry_service = \"a\"\nrate_peak = \"10/s\"\n[service.a]\n[service.b]\n[service.c]\n\
             [call.ab]\nfrom = \"a\"\nto = \"b\"\nattempts = 3\nbackoff = {{ kind = \"none\" }}\n{outer}\n\
             [call.bc]\nfrom = \"b\"\nto = \"c\"\nattempts = 3\nbackoff = {{ kind = \"none\" }}\n{inner}\n"
        );
        let brief = crate::model::brief::read(&text).unwrap();
        derive(&brief).into_iter().find(|f| f.key() == "D20/service.c#hang").unwrap()
    }

    #[test]
    fn an_outer_timeout_ends_inner_attempts() {
        let on = "retry_on = [\"timeout\", \"unavailable\"]";
        // Three inner attempts of 400 ms in an outer second: the third is cut short, and still was a call.
        let f = figure(&format!("timeout = \"1s\"\n{on}"), &format!("timeout = \"400ms\"\n{on}"));
        assert_eq!(f.amount.number(), Some(9.0));
        // In 700 ms there is room for two.
        let f = figure(&format!("timeout = \"700ms\"\n{on}"), &format!("timeout = \"400ms\"\n{on}"));
        assert_eq!(f.amount.number(), Some(6.0));
        assert!(f.remark.as_deref().unwrap().contains("upper bound 9x"), "{:?}", f.remark);
    }

    #[test]
    fn what_is_not_listed_is_not_retried() {
        let f =
            figure("timeout = \"2s\"\nretry_on = [\"connect_fail\"]", "timeout = \"400ms\"\nretry_on = [\"timeout\"]");
        assert_eq!(f.amount.number(), Some(3.0), "the answer of the inner tier ends the outer one");
    }

    #[test]
    fn equal_timeouts_are_a_race_and_uncancelled_work_goes_on() {
        let on = "retry_on = [\"timeout\"]\ncancel_propagation = false";
        let f = figure(&format!("timeout = \"1200ms\"\n{on}"), &format!("timeout = \"400ms\"\n{on}"));
        assert!(f.remark.as_deref().unwrap().contains("race: ab and bc"), "{:?}", f.remark);
        let f = figure(&format!("timeout = \"500ms\"\n{on}"), &format!("timeout = \"400ms\"\n{on}"));
        assert_eq!(f.amount.number(), Some(9.0));
        assert!(f.remark.as_deref().unwrap().contains("3 start after the caller has given up"), "{:?}", f.remark);
    }
}
