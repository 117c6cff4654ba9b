//! The built-in limits that have a result, and the copy of one as a check of the author.

use crate::app::cards::formulas;
use crate::app::cards::rows::dismissals::{self, Dismisser};
use crate::app::cards::rows::prelude::*;
use crate::documents::decision::typeset::{plain_sentence, spaced};
use crate::evaluation::assessment::tables::capacity::main_rows;
use crate::evaluation::numbers::checks::{percent, worksheet};
use crate::evaluation::numbers::sizing::{self, Measure, Member, Resource, Subject};
use crate::model::brief::Date;
use crate::model::brief::worksheet::{number_at, unused_name};
use crate::order::Order;
use crate::text::number::{rounded, show_number};

/// The most that are in sight; the others are under "More".
const TIGHTEST: usize = 4;
const EDIT: &str = "edit";

fn usage(row: &sizing::Row) -> Option<f64> {
    let (need, has) = row.need.zip(row.has)?;
    Some(if need == has { 1.0 } else { need / has })
}

pub(super) fn rows(w: &System<'_>, today: Option<Date>) -> Vec<Row> {
    let mut all = main_rows(w).into_iter().filter_map(|row| Some((row, usage(row)?))).collect_vec();
    all.order_by(|a, b| b.1.total_cmp(&a.1));
    let mut rows: Vec<Row> = Vec::new();
    for (limit, usage) in all.into_iter().take(crate::app::cards::PAGE) {
        let row = of_limit(w, limit, usage, today);
        // The pools of two calls to one part are one statement.
        if rows.iter().all(|known| known.key() != row.key()) {
            let rank = if rows.len() < TIGHTEST || row.is_bad { Rank::Shown } else { Rank::Repeated };
            rows.push(row.ranked(rank));
        }
    }
    rows
}

fn of_limit(w: &System<'_>, limit: &sizing::Row, usage: f64, today: Option<Date>) -> Row {
    let in_scenarios = worksheet(w).built_in.iter().filter(|own| own.is_required && own.is_of(limit));
    let (worst, usage) =
        in_scenarios.fold((limit, usage), |worst, own| if own.usage > worst.1 { (&own.row, own.usage) } else { worst });
    let [_, need, has] = worst.cells();
    let title = spaced(&limit.title().replace('`', ""));
    let arithmetic = plain_sentence(w, worst.arithmetic());
    let choices =
        vec![Choice::new(EDIT, "Copies it into a check of your own, which replaces it"), dismissals::choice()];
    let dismisser = Dismisser::new(vec![limit.id()], today);
    let (copied, name) = (Original::of(limit), title.clone());
    let row = Row::new("dismissal", "Built in", format!("Does the limit \"{title}\" apply as it is calculated?"))
        .titled(title)
        .showing(Some(percent(usage)))
        .identified(limit.id())
        .drawn(View::Limit(Id::from(&*limit.id())))
        .deciding(choices, move |draft, label, reason| {
            if label != EDIT {
                return dismisser.write(draft, reason);
            }
            let id = parts::free_id(&draft.brief, "check", &name);
            dismisser.write(draft, &format!("The check {id} replaces it."))?;
            copied.write(draft, &id, &name)
        });
    let result = spaced(&format!("{need} of {has}  {:>4}", percent(usage)));
    Row { result, is_bad: usage > 1.0 || limit.is_problem(), note: arithmetic, ..row }
}

/// The terms of a built-in limit that a formula can name.
struct Original {
    measure: Measure,
    /// The load that its need follows, and the instances that share it.
    load: Option<String>,
    instances: Option<String>,
    usual: f64,
    need: f64,
    has: f64,
    field: String,
}

impl Original {
    fn of(row: &sizing::Row) -> Self {
        let follows_load = matches!(row.resource, Resource::Requests | Resource::Partition | Resource::Threads)
            || row.resource == Resource::RateLimit && row.measure == Measure::Rate;
        let part = match row.subject {
            Subject::Gate { callee: Some(callee), .. } => callee.to_string(),
            _ => row.name().to_string(),
        };
        let is_each = matches!(row.subject, Subject::Each(Member::Instance) | Subject::Gate { is_each: true, .. });
        let need = row.need.unwrap_or_default();
        Self {
            measure: row.measure,
            load: if follows_load { Some(format!("{part}.load")) } else { None },
            instances: if is_each { Some(format!("{}.instances", row.name())) } else { None },
            usual: row.usual.unwrap_or(need),
            need,
            has: row.has.unwrap_or_default(),
            field: row.field.to_string(),
        }
    }

    fn amount(&self, size: f64) -> String {
        let number = show_number(rounded(size, 6));
        match self.measure {
            Measure::Rate => format!("{number}/s"),
            Measure::Count => number,
            Measure::Bytes | Measure::Bandwidth | Measure::Time => spaced(&self.measure.show(size)),
        }
    }

    /// A need that follows the load and the instances, with what else it depends on as one value.
    fn need(&self, draft: &mut Draft) -> Result<String, Error> {
        let each = self.instances.as_ref().map(|name| format!(" / {name}")).unwrap_or_default();
        let base =
            self.load.as_ref().and_then(|load| formulas::result(&System::new(&draft.brief), &format!("{load}{each}")));
        let (Some(load), Some(base)) = (&self.load, base.filter(|own| own.quantity.size > 0.0)) else {
            return new_value(draft, "need", self.amount(self.need));
        };
        let factor = self.usual / base.quantity.size;
        let name = match self.measure {
            Measure::Count => new_value(draft, "time", format!("{} ms", show_number(rounded(1000.0 * factor, 4))))?,
            _ if (factor - 1.0).abs() < 1e-6 => return Ok(format!("{load}{each}")),
            _ => new_value(draft, "share", format!("{}%", show_number(rounded(100.0 * factor, 4))))?,
        };
        Ok(format!("{load} x {name}{each}"))
    }

    fn write(&self, draft: &mut Draft, id: &str, title: &str) -> Result<(), Error> {
        let need = self.need(draft)?;
        let stated = draft.brief.get(&self.field).and_then(|value| number_at(&self.field, &value));
        let base_unit = if self.measure == Measure::Time { 1000.0 } else { 1.0 };
        let limit = if stated.is_some_and(|own| (base_unit * own.size - self.has).abs() <= 1e-6 * self.has) {
            self.field.clone()
        } else {
            new_value(draft, "limit", self.amount(self.has))?
        };
        draft.set(&format!("check.{id}.text"), title)?;
        draft.set(&format!("check.{id}.test"), format!("{need} <= {limit}"))?;
        let copy =
            worksheet(&System::new(&draft.brief)).check(id).and_then(|own| Some(own.worst.as_ref()?.outcome.usage));
        let original = percent(self.need / self.has);
        if copy.is_none_or(|copy| percent(copy) != original) {
            draft.remarks.push(format!("The built-in limit had {original}, in a case that this check lacks."));
        }
        Ok(())
    }
}

fn new_value(draft: &mut Draft, name: &str, text: String) -> Result<String, Error> {
    let name = unused_name(&draft.brief, name);
    draft.set(&format!("values.{name}"), text)?;
    Ok(name)
}
