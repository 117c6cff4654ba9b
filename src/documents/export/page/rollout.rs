//! Section 4: phases, tests and alerts. The author's own come first, and the others are marked as suggested.

use super::{Page, paragraphs, table};
use crate::collect::{CollectVec, OptionalList};
use crate::documents::decision::of_phase;
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::assessment::tables::Cell;
use crate::evaluation::assessment::tables::test_plan::{Test, suggested};
use crate::model::brief::{AlertSeverity, Rollback};
use crate::model::system::facts::PhaseView;
use crate::order::Order;
use crate::text::number::{percent, show_number};
use crate::text::{join, phrase};

fn words(text: Option<&str>) -> String {
    text.map(markdown).unwrap_or_default()
}

pub(in crate::documents::export) fn phases(p: &Page<'_>) -> String {
    if let Some(text) = super::course::phases(p) {
        return text;
    }
    let mut all: Vec<PhaseView<'_>> = p.system().phases().collect_vec();
    all.order_by_key(|phase| phase.order().value);
    let slo = p.design.objective();
    let rows = all.iter().map(|phase| {
        let stated = phase.stated();
        let traffic =
            [stated.share().map(|share| percent(share.get())), stated.bake().map(|bake| format!("for {bake}"))];
        let is_timed = stated.rollback().as_ref().is_some_and(|back| back.time.is_some()) && stated.share().is_some();
        let cost = slo.as_ref().filter(|_| is_timed).and_then(|slo| of_phase(phase, slo));
        let cost =
            cost.map(|cost| format!("{} of the error budget", percent(crate::text::number::rounded(cost.spent, 2))));
        [
            code(phase.id),
            p.cell(traffic.into_iter().flatten().collect_vec().join(" ")),
            stated.flag().as_deref().map(code).unwrap_or_default(),
            words(stated.entry_gate().as_deref()),
            words(stated.exit_gate().as_deref()),
            stated.rollback().as_ref().map_or_else(|| Cell::NotStated.to_string(), |back| rollback(p, back)),
            cost.unwrap_or_default(),
        ]
    });
    table(["Phase", "Traffic", "Flag", "Entry gate", "Exit gate", "Rollback", "A total failure uses"], rows)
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

fn suggestions(p: &Page<'_>) -> Vec<Test> {
    suggested(p.system(), p.design.risks(), p.design.failures())
}

pub(in crate::documents::export) fn tests(p: &Page<'_>) -> String {
    let w = p.system();
    let experiments = w.experiments().map(|experiment| {
        let stated = experiment.stated();
        let place = stated.env().map_or_else(String::new, |env| format!(" ({})", env.in_prose()));
        let action = stated.inject().as_deref().map_or_else(|| code(experiment.id), markdown);
        [
            action + &place,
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
        [format!("Load test{load}"), passes.to_owned(), String::new()]
    });
    let alert = |test: &Test| if p.places("alerts") { String::new() } else { p.cell(&test.alert) };
    let others = suggestions(p).into_iter().map(|test| [p.cell(&test.action), p.cell(&test.passes_if), alert(&test)]);
    paragraphs([
        table(["Test", "Passes if", "Aborts when"], experiments.chain(loads)),
        table(["Suggested test", "Passes if", "Suggested alert"], others),
    ])
}

/// The alerts of the author. As a block of its own, also the suggested ones.
pub(in crate::documents::export) fn alerts(p: &Page<'_>) -> String {
    let w = p.system();
    let own = w.alerts().map(|alert| {
        let stated = alert.stated();
        let subject = stated.metric().as_deref().or(stated.slo().as_deref()).map(code);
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
    let others = if p.places("alerts") { suggestions(p) } else { Vec::new() };
    let others = others.iter().filter(|test| !test.alert.is_empty()).map(|test| [p.cell(&test.alert)]);
    paragraphs([
        table(["Alert", "Fires at", "Severity", "Runbook"], burns.chain(own)),
        table(["Suggested alert"], others),
    ])
}
