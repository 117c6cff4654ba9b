//! Tables of the document: no column that is the same in all rows, no empty cell, and no table with a single row.

use crate::documents::decision::prose::{Paragraph, count, list, lower_first, not_stated};
use crate::documents::export::block::Table;

/// The content of a cell without a value.
pub const OPEN: &str = "not stated";

/// A table of some entities ("phases") as Markdown. Columns with the same value in all rows become a sentence above it,
/// and so does a single row.
pub fn grid(mut table: Table, what: &str) -> String {
    for cell in table.rows.iter_mut().flatten().filter(|cell| cell.is_empty()) {
        OPEN.clone_into(cell);
    }
    let bare = |row: &Vec<String>| row[1..].iter().all(|cell| cell == OPEN);
    let silent: Vec<String> = table.rows.iter().filter(|row| bare(row)).map(|row| row[0].clone()).collect();
    if silent.len() < table.rows.len() {
        table.rows.retain(|row| !bare(row));
    }
    let alike = |c: &usize| table.rows.iter().all(|row| row.get(*c) == table.rows[0].get(*c));
    let shared: Vec<usize> = (1..table.head.len()).filter(|c| !table.rows.is_empty() && alike(c)).collect();
    let (mut said, mut missing) = (Vec::new(), Vec::new());
    for c in &shared {
        match table.rows[0][*c].as_str() {
            OPEN => missing.push(lower_first(&table.head[*c])),
            value => said.push(format!("{} {value}", lower_first(&table.head[*c]))),
        }
    }
    let above = match (table.rows.as_slice(), said.is_empty()) {
        ([], _) => return String::new(),
        ([row], false) => format!("{}: {}.", row[0], said.join(", ")),
        (_, true) => String::new(),
        ([_, _], _) => format!("Both {what}: {}.", said.join(", ")),
        (rows, _) => format!("All {} {what}: {}.", count(rows.len() as u64), said.join(", ")),
    };
    let nothing = if silent.is_empty() || missing.len() + 1 == table.head.len() {
        String::new()
    } else {
        format!("Nothing is stated for {}.", list(&silent))
    };
    let mut text = Paragraph::default();
    for said in [above, nothing, not_stated(&missing)] {
        text.say(said);
    }
    let above = text.end();
    if table.rows.len() == 1 || shared.len() + 1 == table.head.len() {
        return above;
    }
    let keep = |cells: &[String]| -> Vec<String> {
        cells.iter().enumerate().filter(|(c, _)| !shared.contains(c)).map(|(_, cell)| cell.clone()).collect()
    };
    let rows = table.rows.iter().map(|row| keep(row)).collect();
    let text = Table { caption: String::new(), head: keep(&table.head), rows }.render();
    if above.is_empty() { text } else { format!("{above}\n\n{text}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_all_rows_share_is_said_once() {
        let table = |rows: &[[&str; 3]]| {
            let mut table = Table::new(&["Phase", "Traffic", "Owner"]);
            for row in rows {
                table.row(row.iter().map(|c| (*c).to_owned()).collect());
            }
            grid(table, "phases")
        };
        let text = table(&[["a", "1%", ""], ["b", "5%", ""]]);
        assert!(text.starts_with("Not stated: owner.\n\n| Phase | Traffic |\n"), "{text}");
        let text = table(&[["a", "1%", "x"], ["b", "1%", "y"]]);
        assert!(text.starts_with("Both phases: traffic 1%.\n\n| Phase | Owner |\n"), "{text}");
        assert_eq!(table(&[["a", "1%", ""]]), "a: traffic 1%. Not stated: owner.");
        assert_eq!(table(&[]), "");
    }
}
