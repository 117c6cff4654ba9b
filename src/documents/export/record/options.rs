//! The options that were considered, and the uncertain inputs of the design.

use super::Source;
use crate::collect::{CollectVec, OptionalList};
use crate::documents::export::block::{Block, Table};
use crate::documents::export::escape::{code, markdown};

/// The prompt of a review note that stores a comparison of options.
pub const OPTIONS: &str = "options considered";

/// The comparisons and options of the brief, and the calculated variants.
pub fn options(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    for note in s.system.stated().review_note().iter().filter(|n| n.prompt.as_deref() == Some(OPTIONS)) {
        let mut table = Table::new(&["Option", "Description", "Chosen"]);
        for point in note.points.elements() {
            table.row(vec![
                point.text.as_deref().map_or(String::new(), markdown),
                point.path.as_ref().map_or(String::new(), |p| code(p)),
                if point.accepted == Some(true) { "**yes**" } else { "no" }.to_owned(),
            ]);
        }
        block.table(&table);
    }
    let options = s.system.stated().option();
    let mut table = Table::new(&["Option", "Changes", "Verdict", "Reason"]);
    for o in options.iter() {
        let changes = o.set.iter().flat_map(crate::model::brief::Changes::edits).map(|edit| code(&edit.to_string()));
        table.row(vec![
            o.name.as_deref().map_or(String::new(), markdown),
            changes.collect_vec().join(", "),
            o.verdict.map_or(String::new(), crate::model::brief::OptionVerdict::in_prose),
            o.because.as_deref().map_or(String::new(), markdown),
        ]);
    }
    if !options.is_empty() {
        block.table(&table);
    }
    if let Some([head, rows @ ..]) = s.design.map(|design| design.options().rows()).as_deref() {
        let head: Vec<&str> = head.iter().map(String::as_str).collect_vec();
        let mut table = Table::new(&head).caption("Variants of how the main dataset is replicated:");
        for row in rows {
            table.row(row.clone());
        }
        block.table(&table);
    }
    block
}

/// The uncertain inputs, each with its source, its plausible range and its turning point.
pub fn inputs(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let Some(design) = s.design else { return block };
    let mut table = Table::new(&["Input", "Value", "Source", "Plausible range", "Change of the verdict"]);
    for input in &crate::documents::decision::inputs::inputs(design) {
        let [from, to] = &input.range;
        let turn = input.turn.as_ref().map_or_else(|| "none in this range".to_owned(), |turn| turn.says(input.value()));
        let range = format!("{} to {}", from.beside(to), to.beside(from));
        table.row(vec![input.name(), input.value().to_string(), input.source().to_owned(), range, turn]);
    }
    if !table.rows.is_empty() {
        if design.recommended().is_some() {
            block.text("Each value is tried together with the recommended change.");
        }
        block.table(&table);
    }
    block
}
