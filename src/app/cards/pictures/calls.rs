//! The retries that reach each callee, the time of a request, and the timeouts against the time that is left.

use super::canvas::{Bar, Picture, Tone, bars, rate, time};
use crate::collect::CollectVec;
use crate::evaluation::assessment::tables::calls::{CallRow, calls};
use crate::evaluation::numbers::latency::budget::budgets;
use crate::evaluation::numbers::latency::waterfall::{Step, StepKind, Waterfall};
use crate::evaluation::questions::step::covers;
use crate::model::brief::Or;
use crate::model::system::wait::hard_limit;
use crate::model::system::{Provenance, System};
use crate::text::number::{percent, rounded, show_short};

fn awaited<'a>(w: &'a System<'_>) -> Vec<&'a CallRow> {
    calls(w).iter().filter(|row| row.at.kind == "call" && row.remark != "webhook").collect_vec()
}

fn is_at(row: &CallRow, path: &str) -> bool {
    covers(&row.at.to_string(), path)
}

/// The store that the call of a field goes to.
pub(super) fn callee(w: &System<'_>, path: &str) -> Option<&'static str> {
    awaited(w).into_iter().find(|row| is_at(row, path) && row.to.kind == "dataset").map(|row| &**row.to.name())
}

pub(super) fn amplification(w: &System<'_>, path: &str, cells: usize) -> Option<Picture> {
    let rows = Some(awaited(w)).filter(|rows| !rows.is_empty())?;
    let has_rates = rows.iter().all(|row| row.rates[0] > 0.0);
    let bar = |row: &&CallRow| {
        let times: f64 = row.factors.iter().map(|factor| f64::from(*factor)).product();
        let [usual, worst, budgeted] = if has_rates { row.rates } else { [1.0, times, times] };
        let tone = if row.factors.len() > 1 && budgeted > 2.0 * usual { Tone::Error } else { Tone::Warn };
        let stretches = vec![(usual, '█', Tone::Accent), (budgeted, '▒', tone), (worst, '·', Tone::Muted)];
        let mut bar = Bar::new(
            format!("{} → {}", row.from.name(), row.to.name()),
            stretches,
            if has_rates { rate(budgeted) } else { String::new() },
        );
        let factors: Vec<String> = row.factors.iter().map(|factor| format!(" x{factor}")).collect_vec();
        bar.value.push(if budgeted < 0.99 * worst {
            (" in budget".to_owned(), Tone::Good)
        } else {
            (factors.concat(), tone)
        });
        bar
    };
    let title = if rows.iter().all(|row| row.factors.is_empty()) {
        "Calls at the peak"
    } else {
        "Retry amplification: █ calls, ▒ retries in an outage"
    };
    let is_telling = has_rates || rows.iter().any(|row| !row.factors.is_empty());
    is_telling.then(|| {
        Picture::new(title, bars(rows.iter().map(bar).collect_vec(), cells))
            .around(rows.iter().position(|row| is_at(row, path)))
    })
}

/// The steps of a request on one time axis, for the first workload that makes the call of a field.
pub(super) fn request_time(w: &System<'_>, path: &str, cells: usize) -> Option<Picture> {
    let is_at = |step: &Step| match step.kind {
        StepKind::Call { call, .. } => w.call_at(call).is_some_and(|own| covers(&own.at.to_string(), path)),
        _ => false,
    };
    let mut timed = Vec::new();
    for budget in budgets(w) {
        let Some(x) = w.workload(budget.workload.name()) else { continue };
        timed.extend(Waterfall::new(&x).map(|waterfall| (budget, waterfall, x)));
    }
    let (budget, waterfall, x) = timed.iter().find(|(_, own, _)| own.steps.iter().any(is_at)).or(timed.first())?;
    let steps = &waterfall.steps;
    let mut all = steps.iter().map(step_bar).collect_vec();
    let total = |label: &str, short: f64, long: f64| {
        let value = match [short, long].map(|ms| time(rounded(ms, 2))) {
            [short, _] if !budget.untimed.is_empty() => format!("{short} or more"),
            [short, long] if short == long => short,
            [short, long] => format!("{short} to {long}"),
        };
        Bar::new(label, vec![(short, '█', Tone::Accent), (long, '▒', Tone::Muted)], value)
    };
    all.push(total("in all", waterfall.parallel_ms, waterfall.ms));
    if !budget.lacks_tail {
        all.push(total("p99", budget.p99.short, budget.p99.long));
    }
    if let Some(limit) = x.deadline().value {
        let name = if x.stated().deadline().is_some() { "deadline" } else { "latency goal" };
        all.push(Bar::new(name, vec![(limit.get(), '█', Tone::Good)], time(limit.get())));
    }
    let order = if budget.lacks_order { ", if its calls run in turn" } else { "" };
    let from = waterfall.region.map_or_else(String::new, |region| format!(" from {region}"));
    Some(
        Picture::new(format!("Time of a request of {}{from}{order}", x.id), bars(all, cells))
            .around(steps.iter().position(is_at)),
    )
}

fn step_bar(step: &Step) -> Bar {
    let name = match step.kind {
        StepKind::Clients(region) => format!("from {region}"),
        StepKind::Work(service) => service.to_string(),
        StepKind::Call { to, .. } => format!("→ {to}"),
        StepKind::Trip(_) => "round trip".to_owned(),
        StepKind::Rest { has_trips: false } => "slow responses".to_owned(),
        StepKind::Rest { has_trips: true } => "network, tails".to_owned(),
        StepKind::Read(dataset) => format!("read {dataset}"),
        StepKind::Write(dataset) => format!("commit {dataset}"),
    };
    let value = if step.count < 1.0 {
        format!("{} for {}", time(step.ms), percent(step.count))
    } else if step.count == 1.0 {
        time(step.ms)
    } else if step.in_turn {
        format!("{} x {} = {}", show_short(step.count), time(step.each_ms), time(step.ms))
    } else {
        format!("slowest of {}: {}", show_short(step.count), time(step.ms))
    };
    let (letter, tone) = if step.has_parts || step.count < 1.0 { ('▒', Tone::Muted) } else { ('█', Tone::Accent) };
    let stretches = vec![(step.start_ms, ' ', tone), (step.start_ms + step.ms, letter, tone)];
    Bar::new(" ".repeat(step.depth.min(4)) + &name, stretches, value)
}

pub(super) fn waterfall(w: &System<'_>, path: &str, cells: usize) -> Option<Picture> {
    let goal = |x: crate::model::system::facts::WorkloadView<'_>| {
        let (ms, name) =
            (x.deadline().value?.get(), if x.stated().deadline().is_some() { "deadline" } else { "latency goal" });
        Some(Bar::new(
            format!("{name} of {}", x.stated().entry_service().as_ref()?),
            vec![(ms, '█', Tone::Good)],
            time(ms),
        ))
    };
    let mut all: Vec<Bar> = w.workloads().filter_map(goal).take(2).collect_vec();
    let (mut focus, mut starts) = (None, foldhash::HashMap::<&str, f64>::default());
    for row in awaited(w).into_iter().filter(|row| row.remark != "message") {
        let Some(call) = w.call(row.at.name()).filter(|call| call.timeout().stated()) else { continue };
        let (label, start) = (
            format!("{} → {}", row.from.name(), row.to.name()),
            starts.get(&**row.from.name()).copied().unwrap_or(0.0),
        );
        focus = focus.or(is_at(row, path).then_some(all.len()));
        starts.entry(row.to.name()).or_insert(start);
        let Some(Or::A(timeout)) = call.timeout().value else {
            all.push(Bar::new(label, vec![(start, ' ', Tone::Plain), (f64::INFINITY, '▒', Tone::Error)], "no limit"));
            continue;
        };
        let (ms, attempts) = (timeout.get(), if call.attempts().stated() { call.retry().attempts } else { 1 });
        let (total, mut limit) = (ms * f64::from(attempts), Provenance::new());
        let is_late = hard_limit(w, &call, &mut limit).is_some_and(|(left, _)| total > left) && !limit.any_assumed();
        let tone = if is_late { Tone::Warn } else { Tone::Accent };
        let value = if attempts > 1 { format!("{attempts} x {} = {}", time(ms), time(total)) } else { time(ms) };
        all.push(Bar::new(label, vec![(start, ' ', tone), (start + ms, '█', tone), (start + total, '▒', tone)], value));
        if *call.stated().parallel() != Some(true) {
            starts.insert(row.from.name(), start + total);
        }
    }
    (!starts.is_empty())
        .then(|| Picture::new("Longest waits: █ first attempt, ▒ retries", bars(all, cells)).around(focus))
}
