//! Tests with their alerts: one for each risk that a test can reproduce, then one for each main failure.

use super::error_budget;
use crate::evaluation::assessment::failures::{Kind, Row};
use crate::evaluation::assessment::ranking::Entry;
use crate::evaluation::assessment::risks::is_unsafe_repeat;
use crate::evaluation::numbers::checks::{Check, RateKind, before_later_changes, with_changes};
use crate::evaluation::numbers::failover::leader_search_ms;
use crate::evaluation::numbers::outcome::{Event, Lost, Outcome, Writes, can_take_longer, is_promoted_by_hand};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Model, hot_share, workloads_of};
use crate::evaluation::numbers::sizing::{Subject, sizing};
use crate::evaluation::rules::wording::deepest_call;
use crate::evaluation::rules::{Finding, PromiseKind, Topic};
use crate::text::number::{per_s, percent, whole_percent};
use crate::text::{Authored, slug};

const MOST: usize = 6;
/// The most tests that reproduce no risk, in a design without risks.
const GENERAL: usize = 3;
/// The share of a limit at which an alert is suggested.
const NEARLY: f64 = 0.8;
/// The first alert of the Google SRE workbook fires when an hour has used this share of the error budget.
const BURNT: f64 = 0.02;
const HOUR_MS: f64 = 3_600_000.0;

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Test {
    pub action: Phrase,
    /// These two may be empty.
    pub passes_if: Phrase,
    pub alert: Phrase,
    /// The numbers of the risks that it reproduces.
    pub risks: Vec<usize>,
    /// Whether the author has written it.
    pub is_stated: bool,
    /// The failure that it injects.
    mode: Option<FailureMode>,
}

fn test(mode: FailureMode, action: Phrase, passes_if: impl Into<Phrase>, alert: impl Into<Phrase>) -> Test {
    let passes_if = passes_if.into();
    let alert = alert.into();
    Test { action, passes_if, alert, risks: Vec::new(), is_stated: false, mode: Some(mode) }
}

impl Test {
    /// Its id as a statement.
    pub fn id(&self) -> String {
        format!("test/{}", slug(&self.action))
    }

    pub fn statement(&self) -> Phrase {
        phrase!("{}; it passes if {}", self.action, self.passes_if)
    }
}

/// The number of tests that reproduce no risk, among those that a document prints by default.
pub(crate) fn general_tests(w: &System<'_>, entries: &[Entry<'_>]) -> usize {
    if w.written().ranks_risks() {
        // An author who has ranked the risks has also said what is worth a test.
        0
    } else if entries.iter().any(|entry| entry.calculated.is_some()) {
        1
    } else {
        GENERAL
    }
}

/// The tests that are not dismissed: those of the risks, and at most `general` others.
pub(crate) fn suggested(w: &System<'_>, entries: &[Entry<'_>], failures: &[Row], general: usize) -> Vec<Test> {
    let mut all = all_tests(w, entries, failures);
    let mut others = 0;
    let mut calculated = 0;
    all.retain(|test| {
        if test.is_stated {
            return true;
        }
        others += usize::from(test.risks.is_empty());
        calculated += 1;
        (!test.risks.is_empty() || others <= general) && calculated <= MOST
    });
    // A dismissed test leaves no room for another.
    all.retain(|test| test.is_stated || !w.dismisses_words(&test.id(), &test.statement()));
    all
}

/// Failures for which the brief has an experiment get no suggestion.
pub(crate) fn all_tests(w: &System<'_>, entries: &[Entry<'_>], failures: &[Row]) -> Vec<Test> {
    let of_risks = entries.iter().filter_map(|entry| Some(Test { risks: vec![entry.number], ..of_risk(w, entry)? }));
    let causes = failures.iter().flat_map(|row| &row.causes);
    let of_failures = causes.filter_map(|(kind, part)| of_failure(w, *kind, (*part)?));
    let mut all: Vec<Test> = Vec::new();
    for test in of_risks.chain(of_move(w)).chain(of_place(w)).chain(of_failures) {
        let is_same =
            |known: &&mut Test| known.action == test.action && (!test.is_stated || known.passes_if == test.passes_if);
        if let Some(known) = all.iter_mut().find(is_same) {
            known.risks.extend(test.risks);
        } else if !test.mode.is_some_and(|mode| has_experiment(w, mode)) {
            all.push(test);
        }
    }
    all
}

/// The test of its author, else its check in the scenario that breaks it, else the fault behind its finding.
fn of_risk(w: &System<'_>, entry: &Entry<'_>) -> Option<Test> {
    let check = entry.checks.first().copied();
    let stated = entry.own.and_then(|(_, own)| own.passes_if.as_deref()).map(|text| Phrase::of(Authored(text)));
    if let Some(action) = entry.own.and_then(|(_, own)| own.test.as_deref()) {
        let of_check = check.map(|check| phrase!("{}: {}", Authored(&check.text), pass_mark(w, entry, check)));
        let passes_if = stated.or(of_check).unwrap_or_default();
        let action = Phrase::of(Authored(action));
        return Some(Test { action, passes_if, alert: Phrase::new(), risks: Vec::new(), is_stated: true, mode: None });
    }
    let of_checks = || entry.checks.iter().find_map(|check| of_check(w, entry, check));
    let suggested = of_checks().or_else(|| of_finding(w, entry.calculated?.lead()));
    let Some(passes_if) = stated else {
        return if entry.is_accepted() || entry.is_settled() { None } else { suggested };
    };
    let action = suggested.map_or_else(|| phrase!("reproduce risk {}", entry.number), |test| test.action);
    Some(Test { action, passes_if, alert: Phrase::new(), risks: Vec::new(), is_stated: true, mode: None })
}

/// `None` for arithmetic that no run can show: on settings alone, or on the mean of a long time.
fn of_check(w: &System<'_>, entry: &Entry<'_>, check: &Check) -> Option<Test> {
    let rate = check.worst.as_ref()?.rate;
    let outcome = check.decisive()?;
    if rate == Some(RateKind::Mean) || rate.is_none() && outcome.is_at_peak() {
        return None;
    }
    let case = if outcome.is_at_peak() {
        phrase!("run the peak load")
    } else {
        phrase!("reproduce the scenario \"{}\"", outcome.words)
    };
    let action = phrase!("{case}, and measure \"{}\"", Authored(&check.text));
    Some(Test { mode: None, ..test(FailureMode::Overload, action, pass_mark(w, entry, check), "") })
}

/// The limit of a check once the changes of its risk are made, beside the need that is calculated for then.
fn pass_mark(w: &System<'_>, entry: &Entry<'_>, check: &Check) -> Phrase {
    let Some(before) = check.decisive() else { return Phrase::new() };
    let earlier = before_later_changes(w, &entry.changes);
    let changed = earlier.as_ref().or(with_changes(w)).and_then(|sheet| sheet.check(check.at.name()));
    // A scenario that no longer differs from the peak has no result of its own.
    let after =
        changed.and_then(|own| own.outcomes.iter().find(|o| o.scenario == before.scenario).or(own.outcomes.first()));
    let outcome = after.unwrap_or(before);
    let [need, limit] = outcome.shown.each_ref().map(Authored);
    if outcome.is_exceeded() || outcome.shown[0] == outcome.shown[1] {
        phrase!("at most {limit}")
    } else {
        phrase!("at most {limit} (calculated: {need})")
    }
}

fn has_experiment(w: &System<'_>, mode: FailureMode) -> bool {
    let tested = w
        .experiments()
        .filter_map(|e| e.stated().failure().as_ref())
        .flat_map(crate::evaluation::rules::required::tests_of);
    tested.filter_map(|id| w.failure(&id)).any(|failure| *failure.stated().mode() == Some(mode))
}

/// Any failure of requests shows in the burn rate of their objective.
pub(crate) fn burn_alert(w: &System<'_>) -> Option<String> {
    let (allowed, window) = error_budget(w).filter(|_| w.slos().all(|slo| slo.stated().alert_pairs().is_none()))?;
    let rate = Some(allowed * BURNT * window / HOUR_MS).filter(|rate| *rate < 1.0)?;
    Some(format!("errors above {} for 1h (2% of the budget)", percent(rate)))
}

fn latency_objective(w: &System<'_>) -> Option<(Fraction, Span)> {
    let mut objectives = w.slos().filter(|slo| slo.sli().value == Some(Sli::Latency));
    objectives.find_map(|slo| slo.stated().objective().zip(*slo.stated().threshold()))
}

/// The strictest limit on the age of the messages of a queue, by the objectives of the workloads that send them.
fn age_limit(q: &QueueView<'_>) -> Option<Span> {
    let w = q.system();
    let part = w.network().part(&q.at)?;
    let mut limits = Vec::new();
    for slo in w.slos().filter(|slo| matches!(slo.sli().value, Some(Sli::Freshness | Sli::QueueAge))) {
        let workload = slo.stated().workload().as_ref().and_then(|id| w.workload(id));
        if workload.is_none_or(|x| Model::of(w).reaches(&x.at, part)) {
            limits.extend(*slo.stated().threshold());
        }
    }
    limits.into_iter().min_by(|a, b| a.get().total_cmp(&b.get()))
}

fn latency_holds(w: &System<'_>) -> String {
    if w.stated().workload().len() > 1 && latency_objective(w).is_some() {
        return "the latency objectives hold".to_owned();
    }
    latency_objective(w).map_or_else(
        || "errors and latency are at their usual level".to_owned(),
        |(share, limit)| format!("{share} of the requests end within {limit}"),
    )
}

fn of_finding(w: &System<'_>, finding: &Finding) -> Option<Test> {
    let (at, topic) = (*finding.at.first().filter(|_| !finding.is_passing())?, finding.rule.topic);
    let call = deepest_call(&finding.at, w);
    let ends = call.as_ref().and_then(|call| Some((call.caller()?, call.callee()?)));
    let is_once = finding.rule.breaks.contains(&PromiseKind::Once);
    Some(match (ends, at.kind) {
        (Some((from, to)), _) if is_once => test(
            FailureMode::MsgDup,
            phrase!("drop the reply of {} to {}", to.id, from.id),
            "the call takes effect once",
            "",
        ),
        // A stall holds the workers of a consumer, and so sends fewer calls.
        (Some((from, to)), _) if topic == Topic::RetryLoad && from.only_consumes() => test(
            FailureMode::DepDown,
            phrase!("fail all calls to {} for 1min at the peak", to.id),
            "calls succeed again at once, and the backlog drains",
            "retries above 10% of the calls",
        ),
        (Some((_, to)), _) if matches!(topic, Topic::MultipliedRetries | Topic::RetryLoad) => test(
            FailureMode::DepSlow,
            phrase!("stall {} for 1min at the peak", to.id),
            "errors end with the stall",
            "retries above 10% of the calls",
        ),
        (Some((from, to)), _) if topic == Topic::LongWait => {
            let share = call.as_ref().and_then(|call| *call.stated().per_request());
            let passes = if share.is_some_and(|share| share < 1.0) {
                "requests that do not call it keep their objectives"
            } else if call.as_ref().is_some_and(CallView::is_optional) {
                "requests succeed without it"
            } else {
                "its callers give up in time, and recover when it returns"
            };
            test(
                FailureMode::DepSlow,
                phrase!("let {} hang for 2min", to.id),
                passes,
                busy_threads(&from).unwrap_or_default(),
            )
        }
        (None, "queue") if is_once && !is_unsafe_repeat(finding) => {
            let action = phrase!("let {} take its longest time for a message", w.queue(at.name())?.worker()?.id);
            test(FailureMode::MsgDup, action, "the message is delivered once", "")
        }
        (None, "queue") if is_once => {
            let action = phrase!("kill {} before it acknowledges its work", w.queue(at.name())?.worker()?.id);
            test(FailureMode::MsgDup, action, "each message takes effect once", "")
        }
        (None, "transaction") if topic == Topic::TornChange => test(
            FailureMode::MsgDup,
            phrase!("crash the sender between the two steps of `{}`", at.name()),
            "both steps take effect, or neither",
            "",
        ),
        (None, "dataset") if finding.rule.breaks.contains(&PromiseKind::NoLoss) || topic == Topic::LostMachine => {
            return of_machine(&w.dataset(at.name())?);
        }
        (None, "dataset" | "queue") if topic == Topic::Partitioning => return of_hot_key(&w.dataset(at.name())?),
        _ => return None,
    })
}

fn busy_threads(s: &ServiceView<'_>) -> Option<Phrase> {
    let limit = s.system().threads_of(s.id)?;
    let instances = if *limit.stated().scope() == Some(LimitScope::Instance) { (*s.stated().replicas())? } else { 1 };
    let all = limit.stated().limit().as_ref()?.value()? * instances;
    Some(phrase!("more than {} of {all} threads busy in {}", (NEARLY * all as f64).floor(), s.id))
}

fn of_hot_key(d: &DatasetView<'_>) -> Option<Test> {
    let (w, hot) = (d.system(), Some(hot_share(workloads_of(d))).filter(|hot| *hot > 0.0)?);
    let peak: f64 = workloads_of(d).map(|x| x.stated().rate_peak().map(Rate::get)).sum::<Option<f64>>()?;
    let action = phrase!("send {}, {} with one key", per_s(peak), whole_percent(hot));
    Some(match d.queue().and_then(|q| age_limit(&q)) {
        Some(limit) => {
            let alert = phrase!("lag of any partition above {} (half the target)", show_ms(limit.get() / 2.0));
            test(FailureMode::Overload, action, phrase!("the lag stays below {limit}"), alert)
        }
        None => test(FailureMode::Overload, action, latency_holds(w), ""),
    })
}

/// The rehearsal of a move of data.
fn of_move(w: &System<'_>) -> Option<Test> {
    w.written().as_filed().r#move.values().next()?;
    let (action, passes) =
        ("rehearse the switch and its rollback on a copy, under load", "both stores agree, and no write is missing");
    let has_log = w.written().as_filed().phase.values().any(|phase| phase.kind == Some(PhaseKind::Replicate));
    let alert = if has_log {
        "lag of the target above half the retention of the log"
    } else {
        "items that differ between the two stores"
    };
    Some(test(FailureMode::MsgLoss, action.into(), passes, alert))
}

/// The loss of the largest place that has to be tolerated.
fn of_place(w: &System<'_>) -> Option<Test> {
    let is_tolerated =
        |mode| w.failures().any(|failure| failure.is_tolerated() && *failure.stated().mode() == Some(mode));
    let places = [(FailureMode::RegionLoss, "region"), (FailureMode::ZoneLoss, "zone")];
    let (mode, place) = places.into_iter().find(|(mode, _)| is_tolerated(*mode))?;
    let has_standby = w
        .services()
        .flat_map(|s| s.stated().sites().clone().unwrap_or_default())
        .any(|site| site.standby == Some(true));
    let which = if has_standby && mode == FailureMode::RegionLoss { "the active" } else { "one" };
    let rto = w
        .datasets()
        .filter_map(|d| d.stated().rto().as_ref()?.value().copied())
        .max_by(|a, b| a.get().total_cmp(&b.get()));
    // Within a region, the stores fail over by themselves, and their RTO is too lenient.
    let pause = |d: DatasetView<'_>| {
        Some(Outcome::of(&d, &Event::Machines(1)).longest_pause(&d)? + leader_search_ms(&d, &mut Provenance::new()))
    };
    let has_no_bound = |d: DatasetView<'_>| {
        let outcome = Outcome::of(&d, &Event::Machines(1));
        d.replication().is_described() && is_promoted_by_hand(&d)
            || matches!(outcome.writes, Writes::AfterFailover | Writes::ByHand) && outcome.longest_pause(&d).is_none()
    };
    let limit = if mode == FailureMode::RegionLoss {
        rto.map(|rto| format!("at most {rto}"))
    } else if w.datasets().filter(|d| !d.is_cache()).any(has_no_bound) {
        None
    } else {
        let bound = if w.datasets().any(|d| can_take_longer(&d)) { "about" } else { "at most" };
        w.datasets().filter_map(pause).reduce(f64::max).map(|ms| format!("{bound} {}", show_ms(ms)))
    };
    let after = limit.map_or_else(|| "after the switch".to_owned(), |limit| format!("after {limit}"));
    Some(test(mode, phrase!("take {which} {place} out at the peak"), format!("{after}, {}", latency_holds(w)), ""))
}

fn of_failure(w: &System<'_>, kind: Kind, part: FieldRef) -> Option<Test> {
    match kind {
        Kind::Machine => of_machine(&w.dataset(part.name())?),
        Kind::Down if part.kind == "dataset" => of_backlog(w, part),
        _ => None,
    }
}

fn of_machine(d: &DatasetView<'_>) -> Option<Test> {
    let (r, id, outcome) = (d.replication(), d.id, Outcome::of(d, &Event::Machines(1)));
    let is_broker = d.queue().is_some();
    if !r.is_described() || d.is_cache() && !is_broker {
        return None;
    }
    let kept = if is_broker { "no acknowledged message is missing" } else { "no acknowledged write is missing" };
    let promises_all = matches!(d.stated().rpo(), Some(Or::A(rpo)) if rpo.get() == 0.0);
    let (action, passes, alert) = match outcome.writes {
        Writes::Stop { .. } if outcome.lost == Lost::All && is_broker => (
            phrase!("replace the node of {id} while messages wait"),
            phrase!("every message is processed"),
            phrase!("age of the oldest message"),
        ),
        Writes::AfterFailover if is_broker => {
            let least = r.in_sync_min().value.filter(|least| r.waits_for_all_in_sync() && r.n().value > Some(*least));
            let alert = least.map_or_else(Phrase::new, |least| {
                phrase!("a partition has only {}", crate::text::count(least, "in-sync replica"))
            });
            (phrase!("stop one node of {id}"), kept.into(), alert)
        }
        Writes::AfterFailover | Writes::ByHand => {
            let search = leader_search_ms(d, &mut Provenance::new());
            let exception = outcome.shown_pause(d).map(|time| time.exception()).unwrap_or_default();
            let about = if can_take_longer(d) { "about " } else { "" };
            let pause = outcome.longest_pause(d).map(|ms| phrase!("{about}{}{exception}", show_ms(ms + search)));
            let limit = pause.or_else(|| d.stated().rto().as_ref().and_then(Or::value).map(Phrase::of));
            let result = if Model::of(d.system()).is_behind_queue(&d.at) { "writes resume" } else { "errors end" };
            let ends = limit.map_or_else(|| phrase!("writes resume"), |limit| phrase!("{result} within {limit}"));
            let passes = if promises_all { phrase!("{ends}, and {kept}") } else { ends };
            (phrase!("force a failover of {id}"), passes, Phrase::new())
        }
        // The machines of a provider cannot be stopped.
        Writes::Continue if !d.is_opaque() => {
            let hints = r.hinted_handoff_max().value.filter(|_| r.hinted_handoff_max().stated());
            let alert =
                hints.map_or_else(Phrase::new, |kept| phrase!("a node is down for over {}", show_ms(kept.get() / 3.0)));
            (phrase!("stop one node of {id}"), if promises_all { kept } else { "no request fails" }.into(), alert)
        }
        _ => return None,
    };
    Some(test(FailureMode::NodeLoss, action, passes, alert))
}

/// The outage of a store that a consumer writes, so that its queue fills.
fn of_backlog(w: &System<'_>, store: FieldRef) -> Option<Test> {
    let feeds = |q: &QueueView<'_>| q.worker().is_some_and(|s| s.calls_dataset(Id::from(&**store.name())));
    let q = w.queues().find(feeds)?;
    let is_needed = |x: WorkloadView<'_>| {
        let needs = |at: &FieldRef| w.network().part(at).is_some_and(|part| Model::of(w).needs(&x.at, part));
        needs(&store) && needs(&q.at)
    };
    // No backlog builds up if the senders need the store too.
    let mut rows = sizing(w).rows.iter().filter(|row| row.at == q.at && !w.workloads().any(is_needed));
    let (ms, row) = rows.find_map(|row| if let Subject::Outage(ms) = row.subject { Some((ms, row)) } else { None })?;
    // A best case is no pass mark.
    let drain = if row.drains_at_best { None } else { row.drains_in };
    let passes = drain.map_or_else(
        || phrase!("the backlog drains"),
        |ms| phrase!("the backlog drains in {} at the usual load", crate::text::number::roughly(ms)),
    );
    let target = age_limit(&q).map(|limit| (limit, "target"));
    let kept = q.retention().and_then(|kept| Some((kept.value?, "retention")));
    let half = |(limit, name): (Span, &str)| phrase!("above {} (half the {name})", show_ms(limit.get() / 2.0));
    let limits: Vec<Phrase> = target.into_iter().chain(kept).map(half).collect_vec();
    let alert = if limits.is_empty() { Phrase::new() } else { phrase!("oldest message {}", limits.joined(", and ")) };
    Some(test(FailureMode::DepDown, phrase!("stop {} for {}", store.name(), show_ms(ms)), passes, alert))
}
