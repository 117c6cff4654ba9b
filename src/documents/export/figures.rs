//! Tables of calculated numbers. The body shows those with a stated input, and the appendix shows all; long tables keep
//! only the worst rows.

use indexmap::IndexMap;

use super::block::{Block, Table};
use super::cell::{assumptions, entity};
use super::escape::{code, markdown};
use crate::collect::CollectVec;
use crate::evaluation::numbers::{Figure, worst_first};
use crate::model::system::FieldRef;
use crate::model::system::fact::Input;
use crate::order::Order;

/// The numbers of an entity that have one of these codes and at least one stated input.
pub fn for_entity<'a>(figures: &'a [Figure], at: &FieldRef, ids: &[&str]) -> Vec<&'a Figure> {
    figures.iter().filter(|f| f.at == *at && ids.contains(&f.id) && f.any_stated()).collect_vec()
}

/// Adds a table with the caption "Calculated".
pub fn add_calculated(block: &mut Block, figures: &[&Figure]) {
    let caption = match common_entity(figures) {
        Some(at) => format!("Calculated for {}:", entity(at)),
        None => "Calculated:".to_owned(),
    };
    table(block, &caption, figures);
}

fn common_entity<'a>(figures: &[&'a Figure]) -> Option<&'a FieldRef> {
    let first = &figures.first()?.at;
    figures.iter().all(|f| f.at == *first).then_some(first)
}

/// The most rows in one table of the body.
const MOST_IN_BODY: usize = 60;

/// Adds a table of numbers with a footnote on their defaults, or nothing if there are none. Rows name their entity
/// unless the caption does.
pub fn table(block: &mut Block, caption: &str, figures: &[&Figure]) {
    if figures.is_empty() {
        return;
    }
    let mut of: IndexMap<&str, Vec<&Figure>> = IndexMap::new();
    for f in figures {
        of.entry(f.id).or_default().push(f);
    }
    let most = if figures.len() > MOST_IN_BODY { (MOST_IN_BODY / of.len()).max(1) } else { usize::MAX };
    let listed: Vec<&Figure> = of.values().flat_map(|all| worst(all, most)).collect_vec();
    let named = common_entity(figures).is_some_and(|at| caption.contains(&entity(at)));
    let head = ["About", "Number", "Value", "Target", "Notes"];
    let mut table = Table::new(if named { &head[1..] } else { &head }).caption(caption);
    for f in &listed {
        let target = f.target.as_ref().map_or(String::new(), ToString::to_string);
        let remark = f.remark.as_deref().map_or(String::new(), markdown);
        let mut row = if named { Vec::new() } else { vec![entity(&f.at)] };
        row.push(format!("{} ({})", markdown(f.label), f.id));
        row.extend([markdown(&f.shown()).replace("\\~", "~"), markdown(&target), remark]);
        table.row(row);
    }
    block.table(&table);
    if listed.len() < figures.len() {
        let ids: Vec<String> = of.keys().map(|id| format!("--only {id}")).collect_vec();
        let more = figures.len() - listed.len();
        block.text(format!(
            "{more} less critical rows omitted; list them with {}.",
            code(&format!("derive {}", ids.join(" ")))
        ));
    }
    block.text(assumptions(&listed));
}

/// The most rows for one number, and inputs for one row, in the appendix. Code hosts do not render huge tables.
const MOST: usize = 24;

/// Every number with its inputs; for a number with many rows, the worst ones and the command that lists the others.
pub fn appendix(figures: &[Figure]) -> Block {
    let mut block = Block::new();
    if figures.is_empty() {
        block.text("No numbers yet: the brief does not state the inputs they need.");
        return block;
    }
    let mut of: IndexMap<&str, Vec<&Figure>> = IndexMap::new();
    for f in figures {
        of.entry(f.id).or_default().push(f);
    }
    let mut table = Table::new(&["Number", "About", "Value", "Inputs"]);
    for (id, all) in &of {
        for f in worst(all, MOST) {
            let value = markdown(&f.shown()).replace("\\~", "~");
            table.row(vec![format!("{id} {}", markdown(f.label)), code(&f.at.to_string()), value, inputs_cell(f)]);
        }
        if all.len() > MOST {
            let more = format!(
                "{} more rows omitted; list them with {}",
                all.len() - MOST,
                code(&format!("derive --only {id}"))
            );
            table.row(vec![(*id).to_owned(), more]);
        }
    }
    block.table(&table);
    let mut used = Table::new(&["Number", "Formula", "Assumptions", "Accuracy", "Source"]).caption("Formulas:");
    for number in crate::evaluation::numbers::NUMBERS.iter().filter(|n| of.contains_key(n.id)) {
        used.row(vec![
            format!("{} {}", number.id, markdown(&number.title())),
            markdown(number.formula),
            markdown(number.assumes),
            number.direction.words().to_owned(),
            markdown(number.source),
        ]);
    }
    block.table(&used);
    block
}

/// The `most` worst rows, in their original order.
fn worst<'a>(all: &[&'a Figure], most: usize) -> Vec<&'a Figure> {
    let mut places: Vec<usize> = (0..all.len()).collect_vec();
    if all.len() > most {
        places.order_by(|a, b| worst_first(all[*a], all[*b]));
        places.truncate(most);
        places.sort_unstable();
    }
    places.into_iter().map(|i| all[i]).collect_vec()
}

fn inputs_cell(f: &Figure) -> String {
    let input = |i: &Input| {
        let mark = if i.origin.assumed() { "~" } else { "" };
        format!("{} = {mark}{}", code(&i.at.to_string()), markdown(&i.shown.to_string()))
    };
    let mut list: Vec<String> = f.trace.inputs.iter().take(MOST).map(input).collect_vec();
    if f.trace.inputs.len() > MOST {
        list.push(format!("and {} more", f.trace.inputs.len() - MOST));
    }
    list.join(", ")
}
