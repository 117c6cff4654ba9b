//! The worksheet in full: values, formulas of fields, scenarios, and each result of each check.

use super::Source;
use crate::collect::{CollectVec, OptionalList};
use crate::documents::export::block::{Block, Table};
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::numbers::checks::live::values_at_peak;
use crate::evaluation::numbers::checks::{Standing, percent, worksheet};
use crate::model::brief::{Changes, entry};

pub fn limits(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    for table in ["values", "check", "scenario"] {
        s.mark_printed(table);
    }
    for table in [results(s), values(s), scenarios(s)] {
        block.table(&table);
    }
    block
}

fn results(s: &Source<'_>) -> Table {
    let sheet = worksheet(s.system);
    let mut table = Table::new(&["Limit", "Test", "Scenario", "Needs", "Has", "Use"]);
    for (check, stated) in sheet.checks.iter().zip(s.system.written().check.values()) {
        let mut first =
            vec![markdown(&check.text), stated.test.as_ref().map(|test| code(test.text())).unwrap_or_default()];
        let mut add = |cells: [String; 4]| {
            let start = std::mem::replace(&mut first, vec![String::new(); 2]);
            table.row(start.into_iter().chain(cells.iter().map(|text| markdown(text))).collect_vec());
        };
        for outcome in &check.outcomes {
            let [need, limit] = outcome.shown.clone();
            add([outcome.words.to_string(), need, limit, percent(outcome.usage)]);
        }
        if let Standing::Open(why) | Standing::Absent(why) = &check.standing {
            add([String::new(), String::new(), String::new(), format!("no result: {}", why.replace('`', ""))]);
        }
    }
    for limit in sheet.built_in.iter().filter(|limit| limit.scenario.is_some()) {
        let [_, need, has] = limit.row.cells();
        let cells =
            [&*limit.row.title(), &limit.row.because, &limit.words, &need, &has, &percent(limit.usage)].map(markdown);
        table.row(cells.into());
    }
    table
}

fn values(s: &Source<'_>) -> Table {
    let brief = s.system.written();
    let mut table = Table::new(&["Value", "Stated as", "At the peak"]);
    for ((_, value), result) in brief.values.iter().zip(values_at_peak(s.system)) {
        table.row(vec![code(&value.name), code(&entry::shown(&value.written)), markdown(&result.unwrap_or_default())]);
    }
    for (path, formula) in brief.formulas.iter() {
        let result = brief.get(path).map(|value| entry::shown(&value)).unwrap_or_default();
        table.row(vec![code(path), code(formula.text()), markdown(&result)]);
    }
    table
}

fn scenarios(s: &Source<'_>) -> Table {
    let mut table = Table::new(&["Scenario", "Text", "Load", "Sets", "During", "Required", "Only for"]);
    for (id, own) in &s.system.written().scenario {
        table.row(vec![
            code(id),
            own.text.as_deref().map(markdown).unwrap_or_default(),
            own.load.map(|load| format!("{load} times")).unwrap_or_default(),
            own.set.iter().flat_map(Changes::edits).map(|edit| code(&edit.to_string())).collect_vec().join(", "),
            own.during.as_deref().map(code).unwrap_or_default(),
            if own.required == Some(false) { "no" } else { "yes" }.to_owned(),
            own.checks.elements().map(|check| code(check)).collect_vec().join(", "),
        ]);
    }
    table
}
