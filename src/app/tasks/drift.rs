//! The consequences of the differences between a brief and the traces of its system.

use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::evaluation::promises;
use crate::evaluation::rules::{self, Listed as _};
use crate::model::brief::{Brief, Date};
use crate::sources::import::merge::State;
use crate::sources::import::{Choices, Found, merge};
use crate::text::number::show_short;

/// The most new problems that are named.
const PROBLEMS: usize = 3;

/// The load that retries add, the promises that break and the new problems, if the measured values replace the stated
/// ones. Empty if they agree.
pub(crate) fn consequences(brief: &Brief, found: &Found, today: Date) -> Vec<String> {
    let rows = merge(brief, found, &Choices::default()).rows;
    let is_traced =
        |row: &&merge::Row| row.source.as_ref().and_then(|source| found.measured.of(&row.path, source)).is_some();
    let drifted =
        rows.iter().filter(is_traced).filter(|row| matches!(row.state, State::Differs | State::Updated)).collect_vec();
    let take = drifted.iter().map(|row| row.path.clone()).collect_vec();
    let running = merge(brief, found, &Choices { take, ..Choices::default() }).applied(brief);
    let Some(running) = running.ok().filter(|_| !drifted.is_empty()) else { return Vec::new() };
    let (before, after) = (assessment::of(brief, Some(today)), assessment::of_own(running, Some(today)));
    let (old, new) = (before.system(), after.system());
    let load = |row: &&merge::Row| {
        let call = brief.call.get(row.path.strip_prefix("call.")?.strip_suffix(".attempts")?)?;
        let (to, attempts) = (call.to.as_ref()?, row.value.as_ref()?.as_integer()?);
        let was = old.graph.budgeted_at(to).unwrap_or(1.0);
        match new.graph.budgeted_at(to) {
            Some(now) => (now > was).then(|| {
                format!("{to} receives up to {} times its load when it fails, not {}", show_short(now), show_short(was))
            }),
            None => (call.retry_budget.is_none() && Some(attempts) > row.before.as_ref()?.as_integer()).then(|| {
                format!("{to} receives {attempts} times these calls when it fails, and more if callers above retry")
            }),
        }
    };
    let mut all: indexmap::IndexSet<String> = drifted.iter().filter_map(load).collect();
    let is_broken = |promise: &&promises::Promise| promise.state == promises::State::Broken;
    let was_broken = |id: &str| before.promises().all().iter().filter(is_broken).any(|promise| promise.id == id);
    let broken = after.promises().all().iter().filter(is_broken).filter(|promise| !was_broken(&promise.id));
    all.extend(broken.map(|promise| format!("the promise breaks that {}: {}", promise.text, promise.reason())));
    let mut appear = rules::moved(&before.keys, &after.keys).0;
    appear.retain(|key| key.grade().is_problem());
    appear.truncate(PROBLEMS);
    let problem =
        |finding: rules::Finding| format!("{} ({})", finding.text.lines().next().unwrap_or_default(), finding.rule.id);
    all.extend(after.in_full(&appear).into_iter().map(problem));
    if all.is_empty() {
        vec!["no promise breaks, and no problem is new".to_owned()]
    } else {
        all.into_iter().collect_vec()
    }
}
