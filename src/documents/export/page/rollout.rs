//! Section 4: phases, tests and alerts. The author's own come first, and the others are marked as suggested.

use super::missing::Missing;
use super::{Page, numbered, paragraphs, table};
use crate::collect::{CollectVec, OptionalList};
use crate::documents::decision::of_phase;
use crate::documents::decision::typeset::authored;
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::assessment::ranking::Entry;
use crate::evaluation::assessment::tables::test_plan::{Test, burn_alert, general_tests, suggested};
use crate::model::brief::{AlertSeverity, Id, Rollback};
use crate::model::system::facts::PhaseView;
use crate::order::Order;
use crate::text::number::{percent, show_number};
use crate::text::{Phrase, agree, capital, join, phrase};

fn words(text: Option<&str>) -> String {
    text.map(markdown).unwrap_or_default()
}

pub(in crate::documents::export) fn phases(p: &Page<'_>) -> String {
    let table = super::course::phases(p).unwrap_or_else(|| of_traffic(p));
    if table.is_empty() { table } else { paragraphs([table, unplanned(p)]) }
}

/// Phases that are older than the fixes would otherwise read as the recommended plan.
fn unplanned(p: &Page<'_>) -> String {
    let has_phase = |id: &Id| p.system().written().change.get(id).is_some_and(|change| change.phase.is_some());
    let is_left =
        |entry: &&Entry<'_>| !entry.is_settled() && !entry.changes.is_empty() && !entry.changes.iter().any(has_phase);
    let numbers = p.entries().iter().filter(is_left).map(|entry| entry.number).collect_vec();
    if numbers.is_empty() {
        return String::new();
    }
    format!(
        "**No phase is named for the {} {}.**",
        agree(numbers.len(), "fix of risk", "fixes of risks"),
        join(&numbers, "and")
    )
}

fn of_traffic(p: &Page<'_>) -> String {
    let mut all: Vec<PhaseView<'_>> = p.system().phases().collect_vec();
    all.order_by_key(|phase| phase.order().value);
    let slo = p.design.objective();
    let mut rows = Vec::new();
    let mut missing = Missing::new("phase");
    for phase in &all {
        let stated = phase.stated();
        let name = code(phase.id);
        let traffic =
            [stated.share().map(|share| percent(share.get())), stated.bake().map(|bake| format!("for {bake}"))];
        let is_timed = stated.rollback().as_ref().is_some_and(|back| back.time.is_some()) && stated.share().is_some();
        let is_shown = p.is_unabridged || p.risks_named(|risk| risk.concerns(&phase.at, |_| true)).is_some();
        let cost = match &slo {
            Some(slo) if is_timed && is_shown => of_phase(phase, slo),
            _ => None,
        };
        let cost =
            cost.map(|cost| format!("{} of the error budget", percent(crate::text::number::rounded(cost.spent, 2))));
        missing.row();
        let back = missing.text("the rollback", &name, stated.rollback().as_ref().map(|back| rollback(p, back)));
        rows.push([
            name,
            p.cell(traffic.into_iter().flatten().collect_vec().join(" ")),
            stated.flag().as_deref().map(code).unwrap_or_default(),
            needed_changes(p, phase.id),
            words(stated.entry_gate().as_deref()),
            words(stated.exit_gate().as_deref()),
            back,
            cost.unwrap_or_default(),
        ]);
    }
    let shared = shared_rollback(rows.iter_mut().map(|row| &mut row[6]).collect_vec());
    let head =
        ["Phase", "Traffic", "Flag", "Needs first", "Entry gate", "Exit gate", "Rollback", "A total failure uses"];
    paragraphs([table(head, rows), shared, missing.line()])
}

/// Moves a rollback that all phases have out of their cells.
fn shared_rollback(cells: Vec<&mut String>) -> String {
    if cells.len() < 2 || cells[0].is_empty() || cells.iter().any(|cell| *cell != cells[0]) {
        return String::new();
    }
    let text = format!("Rollback in each phase: {}.", cells[0]);
    cells.into_iter().for_each(String::clear);
    text
}

/// The changes that a phase needs: by their risks, or else by their names.
pub(super) fn needed_changes(p: &Page<'_>, phase: &str) -> String {
    let changes = &p.system().written().change;
    let is_here = |id: &Id| changes.get(id).and_then(|own| own.phase.as_deref()).is_some_and(|own| own == phase);
    let mut whole = Vec::new();
    let mut partly = Vec::new();
    for entry in p.entries().iter().filter(|entry| entry.changes.iter().any(is_here)) {
        if entry.changes.iter().all(is_here) { whole.push(entry.number) } else { partly.push(entry.number) }
    }
    let mut parts = Vec::new();
    for (share, numbers) in [("the", whole), ("part of the", partly)].iter().filter(|(_, numbers)| !numbers.is_empty())
    {
        parts.push(format!(
            "{share} {} {}",
            agree(numbers.len(), "fix of risk", "fixes of risks"),
            join(numbers, "and")
        ));
    }
    for (id, change) in changes.iter().filter(|(id, _)| is_here(id)) {
        if change.after.is_some() && p.entries().iter().all(|entry| !entry.changes.contains(id)) {
            parts.push(format!("the change {}", code(id)));
        }
    }
    capital(&parts.join("; "))
}

pub(super) fn rollback(p: &Page<'_>, back: &Rollback) -> String {
    let parts = [
        back.how.as_deref().map(|how| markdown(how.trim_end_matches('.'))),
        back.time.map(|time| p.text(phrase!("within {time}"))),
        (back.data_safe == Some(true)).then(|| "without data loss".to_owned()),
        (back.point_of_no_return == Some(true)).then(|| "**point of no return**".to_owned()),
    ];
    parts.into_iter().flatten().collect_vec().join(", ")
}

fn planned(p: &Page<'_>) -> Vec<Test> {
    let general = if p.is_unabridged { usize::MAX } else { general_tests(p.system(), p.entries()) };
    suggested(p.system(), p.entries(), p.design.failures(), general)
}

pub(in crate::documents::export) fn tests(p: &Page<'_>) -> String {
    let w = p.system();
    let experiments = w.experiments().map(|experiment| {
        let stated = experiment.stated();
        let place = stated.env().map_or_else(String::new, |env| format!(" ({})", env.in_prose()));
        let action = stated.inject().as_deref().map_or_else(|| code(experiment.id), markdown);
        [
            action + &place,
            String::new(),
            words(stated.hypothesis().as_deref().or(stated.steady_state().as_deref())),
            words(stated.abort_when().as_deref()),
        ]
    });
    let loads = w.load_tests().map(|test| {
        let stated = test.stated();
        let load = stated.rate_multiple().map_or_else(
            || format!(" {}", code(test.id)),
            |times| format!(" at {} times the peak", show_number(times)),
        );
        let passes =
            if *stated.metastability_probe() == Some(true) { "The system recovers when the load falls" } else { "" };
        [format!("Load test{load}"), String::new(), passes.to_owned(), String::new()]
    });
    let mut own = experiments.chain(loads).collect_vec();
    let mut others = Vec::new();
    for test in planned(p) {
        let risks = capital(&numbered(test.risks).unwrap_or_default());
        let passes = p.cell(&test.passes_if);
        if test.is_stated {
            own.push([capital(&authored(test.action.trim_end_matches('.'))), risks, passes, String::new()]);
        } else {
            others.push([p.cell(&test.action), risks, passes]);
        }
    }
    paragraphs([
        table(["Test", "For", "Passes if", "Aborts when"], own),
        table(["Suggested test", "For", "Passes if"], others),
    ])
}

/// The alerts of the author, or else the suggested ones. As a block of its own, both.
pub(in crate::documents::export) fn alerts(p: &Page<'_>) -> String {
    let w = p.system();
    let own = w.alerts().map(|alert| {
        let stated = alert.stated();
        let subject = stated.metric().as_deref().or(stated.slo().as_deref());
        let subject = subject.filter(|name| *name != alert.id.text() || stated.threshold().is_none()).map(code);
        let condition = [
            subject,
            stated.threshold().as_deref().map(markdown),
            stated.r#for().map(|time| p.text(phrase!("for {time}"))),
        ];
        let severity = stated.severity().map(AlertSeverity::in_prose).unwrap_or_default();
        [
            code(alert.id),
            condition.into_iter().flatten().collect_vec().join(" "),
            p.cell(&severity),
            words(stated.runbook().as_deref()),
        ]
    });
    let burns = w.slos().filter_map(|slo| {
        let pairs = slo.stated().alert_pairs().elements();
        let pairs: Vec<String> =
            pairs.filter_map(|pair| Some(format!("{} for {}", show_number(pair.burn?), pair.long?))).collect_vec();
        let condition = (!pairs.is_empty()).then(|| p.cell(phrase!("a burn rate of {}", join(pairs, "or"))))?;
        Some([format!("Budget of {}", code(slo.id)), condition, String::new(), String::new()])
    });
    let stated = table(["Alert", "Fires at", "Severity", "Runbook"], burns.chain(own));
    let is_wanted = p.places("alerts") || p.is_unabridged;
    if !is_wanted && (!stated.is_empty() || w.written().ranks_risks()) {
        return stated;
    }
    let of_tests = planned(p).into_iter().map(|test| test.alert).filter(|alert| !alert.is_empty());
    let others: indexmap::IndexSet<Phrase> = burn_alert(w).map(Phrase::from).into_iter().chain(of_tests).collect();
    let label = agree(others.len(), "suggested alert", "suggested alerts");
    if others.is_empty() {
        return stated;
    }
    paragraphs([stated, p.sentence(phrase!("{label}: {}", Phrase::separated(&others, "; ")))])
}
