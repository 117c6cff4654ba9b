//! The scenarios of the author, and the row that adds one.

use crate::app::cards::PAGE;
use crate::app::cards::rows::prelude::*;
use crate::app::cards::rows::sets::{self, Set};
use crate::evaluation::numbers::checks::{percent, worksheet};
use crate::evaluation::promises::tolerated_event;
use crate::evaluation::questions::graph::short_id;
use crate::model::brief::OwnScenario;

const GROWTH: &str = "at twice the load";
const SLOW: &str = "if a dependency is slow";

pub(super) fn rows(w: &System<'_>) -> Vec<Row> {
    let b = w.written();
    let mut rows = Vec::new();
    for (id, scenario) in b.scenario.iter().take(PAGE) {
        rows.extend(of_scenario(w, *id, scenario).into_iter().map(|row| row.drawn(View::Scenario(*id))));
    }
    let adder = Row::new("scenario", "Add a case", "In which situation must the limits hold?")
        .titled("Add a scenario: growth, a slow dependency, ...")
        .offers(&[
            (GROWTH, "All rates are doubled"),
            (SLOW, "You choose the time that grows"),
            ("on the busiest day", "You choose the values that differ"),
        ])
        .takes("its words, such as on 28 February", add)
        .adding(!b.scenario.is_empty());
    rows.push(adder.ranked(if b.check.is_empty() { Rank::Shown } else { Rank::Main }));
    rows
}

fn add(draft: &mut Draft, text: &str) -> Result<(), Error> {
    let name = short_id(text);
    // Names such as `growth` and `peak` have their own meaning in a formula.
    let name = if name.contains('-') { name } else { format!("{name}-case") };
    let at = format!("scenario.{}", parts::free_id(&draft.brief, "scenario", &name));
    draft.set(&format!("{at}.text"), text)?;
    if text == GROWTH { draft.set(&format!("{at}.load"), 2) } else { Ok(()) }
}

/// The highest use of any limit in a scenario.
fn highest_use(w: &System<'_>, at: &str) -> Option<f64> {
    let sheet = worksheet(w);
    let own = sheet.checks.iter().flat_map(|check| &check.outcomes).filter(|own| own.scenario == at);
    let built_in = sheet.built_in.iter().filter(|own| own.scenario_id == at);
    own.map(|own| own.usage).chain(built_in.map(|own| own.usage)).reduce(f64::max)
}

fn of_scenario(w: &System<'_>, id: Id, scenario: &OwnScenario) -> Vec<Row> {
    let b = w.written();
    let at = format!("scenario.{id}");
    let words = scenario.text.clone().unwrap_or_else(|| format!("in the scenario {id}"));
    let field = |field: &str, header, question: String| Row::field(b, format!("{at}.{field}"), header, question);
    let usage = highest_use(w, &at);
    let name = field("text", "Scenario", format!("Which words name the scenario {id} behind a result?"))
        .titled(crate::text::capital(&words))
        .owning([at.clone()])
        .ranked(Rank::Shown);
    let result = usage.map_or_else(|| "no effect yet".to_owned(), |usage| format!("up to {}", percent(usage)));
    let mut rows = vec![Row { result, is_bad: usage > Some(1.0), ..name }];
    let foremost = if words == SLOW { sets::times(b) } else { Vec::new() };
    let set = Set { path: format!("{at}.set"), stated: scenario.set.as_ref(), words: words.clone(), foremost };
    rows.extend(set.rows(b));
    let load = field("load", "Load", format!("By which further factor are all rates multiplied {words}?")).offers(&[
        ("1.5", "Half as much again"),
        ("2", "Twice the peak"),
        ("10", "Ten times the peak"),
    ]);
    rows.push(load.optional().nested());
    let mut during = field("during", "During", format!("Which failure happens at the same time, {words}?"));
    for failure in w.failures().filter(|failure| failure.stated().mode().is_some()) {
        during.choices.push(Choice::new(failure.id.text(), crate::text::capital(&tolerated_event(&failure))));
    }
    if !during.choices.is_empty() {
        rows.push(during.optional().nested());
    }
    let required = field("required", "Required", format!("Do the limits have to hold {words}?"))
        .words(b, &[("yes", "true", "A miss is an error"), ("no", "false", "A miss is only shown")]);
    rows.push(required.more().nested());
    rows
}
