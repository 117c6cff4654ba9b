//! The error budget by cause.

use super::{Chart, Drawn, Limit, Picture, Unit, axis, quick};
use crate::evaluation::numbers::availability::stated_factors;
use crate::evaluation::numbers::failover::YEARLY_COST;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::registry::Figures;
use crate::formulas::failover::YEAR_MS;
use crate::model::system::resolved::entity;
use crate::order::Order;

/// The error budget by cause.
pub(super) static BUDGET: Chart = Chart {
    id: "budget",
    title: "Error budget of {} by cause",
    kind: "slo",
    number: "D04",
    x: axis("cause", Unit::Names),
    y: axis("share of the error budget", Unit::Share),
    cell: None,
    slow: false,
    key: quick,
    draw,
};

fn draw(w: &System<'_>, at: &FieldRef, _: u32) -> Option<Picture> {
    let s = w.slo(at.id.as_deref()?)?;
    let x = s.stated().workload().as_ref().and_then(|id| w.workload(id))?;
    let allowed = 1.0 - s.objective().value?.get();
    if s.stated().sli().is_some_and(|sli| sli != crate::model::brief::Sli::Availability) || allowed <= 0.0 {
        return None;
    }
    let mut inputs = Provenance::new();
    let found = stated_factors(w, &x, &mut inputs)?;
    let mut bars: Vec<(String, f64)> =
        found.parts.iter().map(|part| (found.called(part), part.cost() / allowed)).collect_vec();
    let mut cost = Figures::default();
    (YEARLY_COST.compute)(w, &mut cost);
    for d in x.datasets().value.unwrap_or_default() {
        let place = entity("dataset", &d.id);
        let yearly = cost.all.iter().find(|f| f.part == "year" && f.at == place);
        if let Some(Amount::Ms(ms)) = yearly.map(|f| &f.amount) {
            bars.push((format!("failover of {}", d.id), ms / YEAR_MS / allowed));
        }
    }
    bars.order_by(|a, b| b.1.total_cmp(&a.1));
    let sum: f64 = bars.iter().map(|b| b.1).sum();
    let (total, most) = (Unit::Share.show(sum), &bars.first()?.0);
    let unstated = found.unstated.iter().map(|(name, _)| *name);
    let without: Vec<&str> = unstated.chain(found.without.iter().map(|x| x.name)).collect_vec();
    let causes = if without.is_empty() { "All causes together" } else { "The known causes" };
    let largest = if sum > 1.0 { format!("; the largest is {most}") } else { String::new() };
    let result = format!("{causes} use {total} of the error budget{largest}.");
    let notes =
        if without.is_empty() { Vec::new() } else { vec![format!("Availability unknown: {}.", without.join(", "))] };
    // A limit far beyond the longest bar would leave all bars empty.
    let limit = (bars[0].1 >= 0.25).then_some(Limit { value: 1.0, name: "error budget" });
    Some(Picture { at: *at, result, drawn: Drawn::Bars(bars), here: None, limit, used: sum, notes })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::brief::{Brief, Edit};

    fn example(edits: &[Edit]) -> Brief {
        let mut brief =
            crate::model::brief::read(include_str!("../../../../tests/data/briefs/example.brief.toml")).unwrap();
        crate::model::brief::apply(&mut brief, edits).unwrap();
        brief
    }

    #[test]
    fn a_default_availability_uses_no_budget() {
        let brief = example(&[]);
        let system = System::new(&brief);
        let picture = draw(&system, &system.slo("checkout-success").unwrap().at, 1).unwrap();
        assert_eq!(picture.result, "The known causes use 55.4% of the error budget.");
        assert_eq!(picture.notes, ["Availability unknown: gateway, cart."]);
    }

    #[test]
    fn bars_far_below_the_budget_are_compared_with_each_other() {
        let limit = |objective: &str| {
            let brief = example(&[Edit::set("slo.checkout-success.objective", objective)]);
            let system = System::new(&brief);
            draw(&system, &system.slo("checkout-success").unwrap().at, 1).unwrap().limit.is_some()
        };
        assert_eq!((limit("99.95%"), limit("99%")), (true, false));
    }

    #[test]
    fn the_budget_is_spent_by_the_weakest_first() {
        let brief = example(&[Edit::set("service.gateway.availability", "99.9%")]);
        let system = System::new(&brief);
        let picture = draw(&system, &system.slo("checkout-success").unwrap().at, 1).unwrap();
        let Drawn::Bars(bars) = &picture.drawn else { panic!("{picture:?}") };
        assert!((bars[0].1 - 2.0).abs() < 1e-9, "99.9% spends twice what 99.95% allows: {bars:?}");
        assert!(bars.windows(2).all(|b| b[0].1 >= b[1].1));
        let failover = bars.iter().find(|b| b.0 == "failover of orders").unwrap();
        // 0.05% of a year is 15,768 s; the election alone costs 15 s of it.
        let figures = crate::evaluation::numbers::derive_in(&system);
        let yearly = figures.iter().find(|f| f.key() == "D03/dataset.orders#year").unwrap().amount.number().unwrap();
        assert!((failover.1 - yearly / 15_768_000.0).abs() < 1e-9, "{failover:?}, {yearly} ms a year");
        assert!(failover.1 > 0.0);
    }

    #[test]
    fn a_service_and_a_dataset_of_one_name_are_told_apart() {
        let brief = example(&[Edit::set("service.gateway.availability", "99.9%")]);
        assert!(brief.service.get("orders").is_some() && brief.dataset.get("orders").is_some());
        let system = System::new(&brief);
        let picture = draw(&system, &system.slo("checkout-success").unwrap().at, 1).unwrap();
        let Drawn::Bars(bars) = &picture.drawn else { panic!("{picture:?}") };
        let names: std::collections::BTreeSet<&str> = bars.iter().map(|b| b.0.as_str()).collect();
        assert_eq!(names.len(), bars.len(), "two bars are called the same: {bars:?}");
        for name in ["service orders", "dataset orders", "gateway", "cart"] {
            assert!(names.contains(name), "no bar is called {name}: {names:?}");
        }
    }
}
