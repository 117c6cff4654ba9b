//! Proposes the timeout, the attempts, the budget and the pool of all calls together.

mod listed;
mod pools;
mod waterfall;

use super::Error;
use super::sheet::Sheet;
use crate::collect::CollectVec;
use crate::evaluation::numbers::show_ms;
use crate::evaluation::rules::allotment::{Allotment, Allotted, Freedom};
use crate::evaluation::rules::{FindingSummary, Grade, Judged, Listed, Method, PromiseKind};
use crate::evaluation::simulation::evidence::{Outcome, evidence};
use crate::model::brief::{Brief, Date, DeadlineSource, Edit, Span, Value, with_edits};
use crate::model::system::System;
use crate::model::system::facts::CallView;
use crate::model::system::resolved::Simulates;
use crate::text::number::{show_short, whole_percent};
use crate::text::{join, some_of};

const BUDGET: f64 = 0.1;

#[derive(serde::Serialize)]
struct Row {
    call: &'static str,
    p99_ms: f64,
    timeout_ms: f64,
    attempts: u32,
    budget: Option<f64>,
    pool: Option<u64>,
    because: &'static str,
    setting: Option<String>,
}

/// The share that is one instance of a last callee, if the others can take its load. A short timeout alone would turn
/// each request to a slow instance into an error.
fn ejectable(c: &CallView<'_>, own: &Allotted) -> Option<f64> {
    let callee = c.callee().filter(|s| {
        own.is_last && !s.is_external() && !s.is_store() && !s.stores_data() && c.stated().outlier_ejection().is_none()
    })?;
    let all = callee.stated().replicas().filter(|all| *all > 2)? as f64;
    (callee.load().known_utilisation()? * all / (all - 1.0) <= 0.8).then(|| (100.0 / all).ceil() / 100.0)
}

fn edits(c: &CallView<'_>, own: &Allotted, pool: Option<u64>, passes_deadline: bool) -> Vec<Edit> {
    let time = |ms: f64| Value::from(Span::base(ms).to_string());
    let mut fields = vec![("timeout", time(own.timeout)), ("attempts", own.attempts.into())];
    fields.extend(pool.map(|size| ("max_concurrency", (size as i64).into())));
    if own.attempts > 1 {
        fields.extend([
            ("retry_on", vec!["connect_fail", "unavailable", "timeout"].into()),
            ("backoff.kind", "exponential".into()),
            ("backoff.base", time(own.backoff)),
            ("backoff.cap", time(own.backoff)),
            ("backoff.jitter", "full".into()),
            ("retry_budget.kind", "ratio".into()),
            ("retry_budget.fraction", whole_percent(BUDGET).into()),
        ]);
    }
    if let Some(share) = ejectable(c, own) {
        fields.extend([
            ("outlier_ejection.consecutive", 5.into()),
            ("outlier_ejection.base", "10s".into()),
            ("outlier_ejection.max", whole_percent(share).into()),
        ]);
    }
    if passes_deadline {
        fields.extend([("deadline.source", "inherit".into()), ("deadline.propagate", true.into())]);
    } else if c.deadline_source().value == Some(DeadlineSource::Fixed) {
        fields.push(("deadline.value", time(own.total())));
    }
    let all = fields.into_iter().map(|(field, value)| (format!("{}.{field}", c.at), value));
    all.filter(|(path, value)| c.system().written().get(path).as_ref() != Some(value))
        .map(|(path, value)| Edit::set(path, value))
        .collect_vec()
}

fn sheet(w: &System<'_>, times: &Allotment, passes_deadline: bool) -> Sheet {
    let mut table =
        vec![["call", "p99", "timeout", "attempts", "budget", "pool", "because"].map(String::from).to_vec()];
    let (pools, mut rows, mut all, mut notes) = (pools::pools(w, times), Vec::new(), Vec::new(), Vec::new());
    let mut missing = indexmap::IndexSet::new();
    for (place, (c, own)) in w.calls().zip(&times.calls).enumerate().filter(|(_, (_, own))| own.attempts > 0) {
        missing.extend(pools[place].err().map(|field| field.to_string()));
        let (pool, budget) = (pools[place].ok().map(|size| size as u64), (own.attempts > 1).then_some(BUDGET));
        let (name, because) = (w.graph.path_text(&[place]).into_string(), own.no_retry.unwrap_or("safe to repeat"));
        let setting = c.client().map(|product| {
            format!("{} = {}", product.setting.name, own.attempts - u32::from(!product.setting.counts_first))
        });
        notes.extend(
            c.client()
                .zip(setting.as_ref())
                .map(|(product, setting)| format!("{name} in {}: {setting}.", product.title)),
        );
        let [budget_text, pool_text] = [budget.map(whole_percent), pool.map(|size| size.to_string())]
            .map(|text| text.unwrap_or_else(|| "-".to_owned()));
        table.push(vec![
            name,
            show_ms(own.tail),
            show_ms(own.timeout),
            own.attempts.to_string(),
            budget_text,
            pool_text,
            because.to_owned(),
        ]);
        rows.push(Row {
            call: c.id.text(),
            p99_ms: own.tail,
            timeout_ms: own.timeout,
            attempts: own.attempts,
            budget,
            pool,
            because,
            setting,
        });
        all.extend(edits(&c, own, pool, passes_deadline));
    }
    notes.extend(
        passes_deadline.then(|| "Each call passes its deadline on, so that its callee drops expired work.".to_owned()),
    );
    notes.extend((!missing.is_empty()).then(|| format!("For the other pools, state {}.", some_of(missing, 4))));
    let ejecting = w.calls().zip(&times.calls).filter(|(c, own)| ejectable(c, own).is_some());
    let callees: indexmap::IndexSet<_> = ejecting.filter_map(|(c, _)| Some(*c.callee()?.id)).collect();
    notes.extend(
        (!callees.is_empty()).then(|| {
            format!("Callers eject one instance of {} for 10s after 5 failures in a row.", some_of(callees, 6))
        }),
    );
    let title = "Each p99 includes the round trip. A pool is that of one instance.".to_owned();
    Sheet { title, table, rows: serde_json::json!(rows), bars: waterfall::bars(w, times), notes, choices: vec![all] }
}

/// The largest product of attempts on a path, as far as budgets allow them.
fn amplification(w: &System<'_>) -> f64 {
    let mut most = vec![1.0_f64; w.graph.services.len()];
    w.graph
        .callers_first()
        .for_each(|link| most[link.to] = most[link.to].max(most[link.from] * link.retry.within_budget()));
    most.into_iter().fold(1.0, f64::max)
}

/// Adds the verdict on the brief with these values, and withdraws them if they fail.
fn judge(mut sheet: Sheet, before: &Judged<'_>, today: Option<Date>) -> Result<Sheet, Error> {
    let planned =
        with_edits(before.system.written(), &sheet.choices[0]).map_err(|all| Error::new(join(all, "and"), ""))?;
    let after = Judged::new(&planned, Method::new(today, Simulates::WithoutReasons));
    let (runs, [now, then]) =
        (evidence(&after.system), [before, &after].map(|own| show_short(amplification(&own.system))));
    let recovers = !runs.faults.is_empty()
        && runs.faults.iter().all(|own| matches!(own.outcome, Outcome::Recovers(..) | Outcome::Fits(_)));
    let recovery = match runs.collapse() {
        Some(_) => "It does not recover from every fault.",
        None if recovers => "It recovers from each fault that was tried.",
        None => "Its recovery is not proven; dsbench simulate shows more.",
    };
    sheet.notes.insert(0, format!("An outage multiplies the load by at most {then} (today {now}). {recovery}"));
    let errors = after.findings().open.iter().filter(|key| key.grade() == Grade::Error).collect_vec();
    let is_of_plan = |key: &&FindingSummary| {
        // Today's values are not simulated, so another rule may have reported the same overload.
        let overloads = |own: &FindingSummary| own.grade() == Grade::Error && own.rule.breaks == [PromiseKind::Load];
        let is_same =
            |old: &FindingSummary| old.id() == key.id() || old.at == key.at && overloads(old) && overloads(key);
        key.at.iter().any(|at| at.kind == "call") || !before.findings().open.iter().any(is_same)
    };
    if errors.iter().any(is_of_plan) || runs.collapse().is_some() {
        sheet.choices.clear();
    }
    if !errors.is_empty() {
        let worded = after.report().open.into_iter().filter(|f| f.grade() == Grade::Error);
        sheet.notes.extend(worded.map(|f| format!("An error remains: {} ({}).", f.text, f.rule.id)));
    }
    Ok(sheet)
}

pub(crate) fn calls(brief: &Brief, today: Option<Date>) -> Result<Sheet, Error> {
    let brief = brief.detached();
    let (new_calls, untimed) = listed::calls_to_datasets(&System::new(&brief));
    let brief = with_edits(&brief, &new_calls).map_err(|all| Error::new(join(all, "and"), ""))?;
    if !untimed.is_empty() && !System::new(&brief).calls().any(|c| c.is_awaited()) {
        return Err(Error::new("a timeout needs the latency of its callee", format!("state {}", some_of(&untimed, 8))));
    }
    let mut sheet = planned(&brief, today)?;
    sheet.choices.iter_mut().for_each(|edits| _ = edits.splice(..0, new_calls.iter().cloned()));
    let is_planned = !untimed.is_empty() && !sheet.table.is_empty();
    sheet
        .notes
        .extend(is_planned.then(|| format!("For the timeouts of the datasets, state {}.", some_of(&untimed, 4))));
    Ok(sheet)
}

fn planned(brief: &Brief, today: Option<Date>) -> Result<Sheet, Error> {
    let before = Judged::new(brief, Method::new(today, Simulates::Never));
    let (w, times) = (&before.system, Allotment::new(&before.system, Freedom::ALL));
    if !w.graph.cycle.is_empty() {
        return Err(Error::new(format!("the calls form a cycle: {}", w.graph.cycle_text()), "remove one of them"));
    } else if times.calls.iter().all(|own| own.attempts == 0) {
        return Err(Error::new("no service waits for another", "add a call with `from` and `to`"));
    } else if !times.missing.is_empty() {
        return Err(Error::new(
            "a timeout needs the latency of its callee",
            format!("state {}", some_of(&times.missing, 8)),
        ));
    } else if !times.shortfalls.is_empty() {
        let advice = "Extend the deadline, shorten that path, or mark the calls that run at the same time as parallel."
            .to_owned();
        return Ok(Sheet {
            title: "No timeouts fit.".to_owned(),
            notes: [times.shortfalls, vec![advice]].concat(),
            ..Sheet::default()
        });
    }
    // Passing deadlines on takes code, so settings alone are tried first. Long timeouts can keep an overload going.
    let first = judge(sheet(w, &times, false), &before, today)?;
    let tight = Freedom { outlasts_losses: false, ..Freedom::ALL };
    let others = [(tight, false), (tight, true), (Freedom { retries: false, ..tight }, true)]
        .into_iter()
        .filter(|_| first.choices.is_empty());
    let working = others
        .filter_map(|(freedom, passes_deadline)| {
            judge(sheet(w, &Allotment::new(w, freedom), passes_deadline), &before, today).ok()
        })
        .find(|own| !own.choices.is_empty());
    Ok(working.unwrap_or(first))
}
