//! The load on a service when calls to it fail and are retried.

use super::{Chart, Drawn, Limit, Line, Picture, Unit, axis, quick, reaches, steps};
use crate::evaluation::numbers::prelude::*;

/// Load by the share of calls that fail.
pub(super) static LOAD: Chart = Chart {
    id: "amplification",
    title: "Load on {} when calls fail",
    kind: "service",
    number: "D20",
    x: axis("share of calls that fail", Unit::Share),
    y: axis("requests", Unit::PerSecond),
    cell: None,
    slow: false,
    key: quick,
    draw,
};

fn draw(w: &System<'_>, at: &FieldRef, count: u32) -> Option<Picture> {
    let service = *w.graph.index.get(at.id.as_deref()?)?;
    let loads = w.graph.loads.as_ref().filter(|l| l.base[service] > 0.0)?;
    if w.graph.incoming[service].is_empty() {
        return None;
    }
    let flows = || w.graph.flows.iter().filter(|f| !f.workloads.is_empty());
    let line = |budgets: bool| -> Vec<(f64, f64)> {
        let load = |failing: f64| flows().map(|f| f.load_if(service, failing, budgets)).sum();
        steps(0.0, 1.0, count).map(|failing| (failing, load(failing))).collect_vec()
    };
    let free = line(false);
    let limit = w.service_at(service).and_then(|s| *s.stated().capacity());
    let limit = limit.map(|c| Limit { value: c.get(), name: "capacity" });
    let (worst, budgeted) = (loads.worst[service], loads.budgeted[service]);
    let held = (budgeted < worst * 0.99).then(|| line(true));
    let result = result(at, &free, held.as_deref(), limit.as_ref());
    let name = if held.is_some() { "now, without retry budgets" } else { "now" };
    let mut lines = vec![Line { name: name.to_owned(), points: free }];
    lines.extend(held.map(|points| Line { name: "now, with retry budgets".to_owned(), points }));
    Some(Picture {
        at: *at,
        result,
        drawn: Drawn::Lines(lines),
        here: None,
        used: limit.as_ref().map_or(0.0, |l| worst / l.value),
        limit,
        notes: vec!["Attempts fail independently, and every failed attempt is retried.".to_owned()],
    })
}

fn result(at: &FieldRef, free: &[(f64, f64)], held: Option<&[(f64, f64)]>, limit: Option<&Limit>) -> String {
    let name = at.id.as_deref().unwrap_or_default();
    let show = |x: f64| Amount::PerSecond(x).to_string();
    let end = |points: &[(f64, f64)]| points.last().map_or(0.0, |p| p.1);
    let (first, last) = (free.first().map_or(0.0, |p| p.1), end(free));
    let Some(limit) = limit else {
        let times = Amount::Factor(last / first);
        return format!("If all calls to {name} fail, retries multiply its load: {times}, {}.", show(last));
    };
    let cap = limit.value;
    let enough = |points: &[(f64, f64)]| reaches(points, cap * (1.0 + 1e-9)).map(|x| (x * 100.0 - 1e-3).ceil());
    match (enough(free), held.map(|held| (enough(held), end(held)))) {
        _ if first > cap => {
            format!("{name} is overloaded even if no call fails: {} of {}.", show(first), show(cap))
        }
        (None, _) => format!("Retries cannot overload {name}: at most {} of {}.", show(last), show(cap)),
        (Some(share), Some((None, _))) => {
            format!("Without retry budgets, {share}% failed calls are enough to overload {name}.")
        }
        (Some(_), Some((Some(share), _))) => {
            format!("Even with retry budgets, {share}% failed calls are enough to overload {name}.")
        }
        (Some(share), None) => {
            format!("{share}% failed calls are enough to overload {name}. Its capacity is {}.", show(cap))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::numbers::derive_in;

    fn pictures(text: &str) -> Vec<(Picture, Vec<crate::evaluation::numbers::Figure>)> {
        let brief = crate::model::brief::read(text).unwrap();
        let system = System::new(&brief);
        let figures = derive_in(&system);
        let drawn = LOAD.entities(&system).into_iter().filter_map(|at| LOAD.draw(&system, &at));
        drawn.map(|p| (p, figures.clone())).collect()
    }

    /// The chart ends where the table of numbers says.
    #[test]
    fn the_lines_end_at_the_numbers_of_the_table() {
        let briefs = [include_str!("../../../../tests/data/briefs/example.brief.toml"), crate::model::templates::DEMO];
        let mut compared = 0;
        for (picture, figures) in briefs.into_iter().flat_map(pictures) {
            let number = |part: &str| {
                let is =
                    |f: &&crate::evaluation::numbers::Figure| f.id == "D20" && f.part == part && f.at == picture.at;
                figures.iter().find(is).and_then(|f| f.amount.number()).unwrap()
            };
            let Drawn::Lines(lines) = &picture.drawn else { panic!("{picture:?}") };
            let ends: Vec<f64> = lines.iter().map(|l| l.points.last().unwrap().1).collect();
            let first = lines[0].points[0].1;
            assert!((ends[0] / number("load") - 1.0).abs() < 1e-9, "{picture:?}");
            if let Some(held) = ends.get(1) {
                assert!((held / first / number("budgeted") - 1.0).abs() < 1e-9, "{picture:?}");
                compared += 1;
            }
            assert!(lines.iter().all(|l| l.points.windows(2).all(|p| p[1].1 >= p[0].1 - 1e-9)));
        }
        assert!(compared > 1, "{compared} lines with retry budgets");
    }

    fn result_of(attempts: u32, budget: &str, capacity: &str) -> String {
        picture_of(attempts, budget, capacity).result
    }

    fn picture_of(attempts: u32, budget: &str, capacity: &str) -> Picture {
        let text = format!(
            "schema = 1\n[workload.w]\nentry_service = \"a\"\nrate_peak = \"100/s\"\n[service.a]\n[service.b]\n{capacity}\n\
             [call.ab]\nfrom = \"a\"\nto = \"b\"\nattempts = {attempts}\n{budget}\n"
        );
        pictures(&text).remove(0).0
    }

    #[test]
    fn a_line_far_above_the_limit_is_cut_and_says_where_it_ends() {
        let seen = |attempts| picture_of(attempts, "", "capacity = \"200/s\"").in_sight(&LOAD).remove(0);
        let (cut, whole) = (seen(10), seen(5));
        let (x, y) = *cut.points.last().unwrap();
        assert!(cut.name == "now, up to 1000/s" && y == 600.0 && (0.85..0.9).contains(&x), "{cut:?}");
        assert_eq!((whole.name.as_str(), whole.points.last()), ("now", Some(&(1.0, 500.0))));
    }

    #[test]
    fn the_result_says_what_overloads_the_service() {
        let budget = "retry_budget = { kind = \"ratio\", fraction = 0.1 }";
        let cap = |n: u32| format!("capacity = \"{n}/s\"");
        // Two attempts: 1 + q times the load.
        assert_eq!(result_of(2, "", &cap(150)), "50% failed calls are enough to overload b. Its capacity is 150/s.");
        let held = "Without retry budgets, 50% failed calls are enough to overload b.";
        assert_eq!(result_of(2, budget, &cap(150)), held);
        let late = "Even with retry budgets, 5% failed calls are enough to overload b.";
        assert_eq!(result_of(2, budget, &cap(105)), late);
        assert_eq!(result_of(2, "", &cap(250)), "Retries cannot overload b: at most 200/s of 250/s.");
        assert_eq!(result_of(2, "", &cap(50)), "b is overloaded even if no call fails: 100/s of 50/s.");
        assert_eq!(result_of(2, "", ""), "If all calls to b fail, retries multiply its load: 2x, 200/s.");
    }
}
