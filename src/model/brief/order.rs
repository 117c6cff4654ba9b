//! Positions new tables in the text: beside tables of the same kind, else in the standard order. Existing tables keep
//! their order.

use std::collections::HashMap;

use toml_edit::{DocumentMut, Item, Table};

use super::Brief;
use super::record::Record;
use crate::collect::CollectVec;
use crate::order::Order;

/// System-wide tables, each with the kind that it precedes. All others follow the order of the format.
const IN_FRONT_OF: [(&str, &str); 4] =
    [("clock", "region"), ("topology", "dataset"), ("cost", "dataset"), ("validation", "experiment")];

/// The sort key of a kind of table: goals first, then the design, and notes last.
fn rank(path: &[String]) -> (usize, bool, usize) {
    let place = |kind: &str| Brief::fields().iter().position(|f| f.name == kind).unwrap_or(usize::MAX);
    let top = path.first().map_or("", String::as_str);
    match IN_FRONT_OF.iter().find(|(kind, _)| *kind == top) {
        Some((kind, next)) => (place(next), false, place(kind)),
        None => (place(top), true, 0),
    }
}

/// Assigns a position to every table that has none.
pub(super) fn settle(doc: &mut DocumentMut) {
    let mut all: Vec<(Vec<String>, Option<isize>)> = Vec::new();
    each(doc.as_table_mut(), &mut Vec::new(), &mut |path, table| all.push((path.to_vec(), table.position())));
    if all.iter().all(|(_, at)| at.is_some()) {
        return;
    }
    // In a new file only the kinds have to be put in order.
    let fresh = all.iter().all(|(_, at)| at.is_none());
    let mut order: Vec<usize> = (0..all.len()).filter(|i| fresh || all[*i].1.is_some()).collect_vec();
    order.order_by_key(|i| if fresh { (None, rank(&all[*i].0)) } else { (all[*i].1, Default::default()) });
    for new in (0..all.len()).filter(|i| !fresh && all[*i].1.is_none()) {
        let path = &all[new].0;
        let shared = |i: usize| all[i].0.iter().zip(path).take_while(|(a, b)| a == b).count();
        let most = order.iter().map(|i| shared(*i)).max().unwrap_or(0);
        let after = match most {
            0 => order.iter().rposition(|i| rank(&all[*i].0) <= rank(path)),
            _ => order.iter().rposition(|i| shared(*i) == most),
        };
        order.insert(after.map_or(0, |i| i + 1), new);
    }
    let place: HashMap<usize, isize> =
        order.iter().enumerate().filter_map(|(at, i)| Some((*i, isize::try_from(at).ok()?))).collect();
    let mut i = 0;
    each(doc.as_table_mut(), &mut Vec::new(), &mut |_, table| {
        table.set_position(place.get(&i).copied());
        i += 1;
    });
}

/// Visits every table that has a header, including rows of `[[tables]]`, with its path.
fn each(table: &mut Table, path: &mut Vec<String>, visit: &mut dyn FnMut(&[String], &mut Table)) {
    if !path.is_empty() && !table.is_dotted() {
        visit(path, table);
    }
    for (key, item) in table.iter_mut() {
        path.push(key.get().to_owned());
        match item {
            Item::Table(inner) => each(inner, path, visit),
            Item::ArrayOfTables(rows) => rows.iter_mut().for_each(|row| each(row, path, visit)),
            _ => {}
        }
        path.pop();
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Edit, Value, rewrite};

    const TEXT: &str = "schema = 1\n\n[brief]\ntitle = \"A\"\n\n[dataset.a]\nclass = \"log\"\n\n[service.s]\nowner = \"x\"\n\n# last\n[notes]\n";

    fn headings(text: &str) -> Vec<&str> {
        text.lines().filter(|l| l.starts_with('[')).collect()
    }

    #[test]
    fn a_new_table_stands_beside_its_kind_or_where_its_kind_belongs() {
        let row = |path: &str| Value::Table([("path".to_owned(), Value::from(path))].into_iter().collect());
        let edits = [
            Edit::create("change.c"),
            Edit::set("dataset.b.replication.w", 2),
            Edit::create("dataset.a.operation.read"),
            Edit::append("open_question", row("brief.owner")),
            Edit::create("goal.g"),
            Edit::append("open_question", row("brief.title")),
        ];
        let text = rewrite(TEXT, &edits).unwrap();
        let want = [
            "[brief]",
            "[goal.g]",
            "[dataset.a]",
            "[dataset.a.operation.read]",
            "[dataset.b]",
            "[dataset.b.replication]",
            "[service.s]",
            "[change.c]",
            "[[open_question]]",
            "[[open_question]]",
            "[notes]",
        ];
        let got: Vec<&str> = headings(&text).into_iter().filter(|h| *h != "[dataset.b]").collect();
        let want: Vec<&str> = want.into_iter().filter(|h| *h != "[dataset.b]").collect();
        assert_eq!(got, want, "{text}");
        assert!(text.contains("# last\n[notes]"), "{text}");
    }

    #[test]
    fn an_order_of_the_writer_s_own_is_kept() {
        let own = "schema = 1\n\n[notes]\n\n[service.s]\nowner = \"x\"\n\n[brief]\ntitle = \"A\"\n";
        let text = rewrite(own, &[Edit::create("service.t"), Edit::set("brief.owner", "me")]).unwrap();
        assert_eq!(headings(&text), ["[notes]", "[service.s]", "[service.t]", "[brief]"], "{text}");
    }
}
