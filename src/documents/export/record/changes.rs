//! Section 5: the change list, the affected files, and the deployment paths.

use std::collections::BTreeMap;

use super::Source;
use crate::collect::{CollectVec, OptionalList};
use crate::documents::export::block::{Block, Table};
use crate::documents::export::cell::{field, known, stated};
use crate::documents::export::escape::{code, markdown};
use crate::documents::export::rest::Place;

/// Each change with its owner, guardrail and rollback.
pub fn change_list(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    if w.stated().change().is_empty() {
        block.text("**not stated** (Q47): no changes, so none has an owner.");
    }
    let mut table = Table::new(&[
        "Change",
        "Affects",
        "Kind",
        "Touches",
        "Voters changed at once",
        "Depends on",
        "Owner",
        "Guardrail",
        "Rollback",
        "Reversible",
        "Risk",
        "Phase",
        "Resolves findings",
    ]);
    let mut details: Vec<String> = Vec::new();
    for c in w.changes() {
        let at = |f: &str| format!("{}.{f}", c.at);
        let (cell, written) = (|f: &str| field(s, &at(f)), |f: &str| stated(s, &at(f)));
        let names = |list: &[String]| list.iter().map(|t| code(t)).collect_vec().join(", ");
        let (missing, targets) = (cell("target"), names(c.stated().target().as_deref().unwrap_or_default()));
        let findings: Vec<String> = c.stated().findings().elements().map(|f| code(f)).collect_vec();
        s.mark_rows_printed(&at("findings"), c.stated().findings().as_ref());
        let phase = c.stated().phase().as_ref().map_or_else(String::new, |p| code(p));
        s.mark_printed(&at("phase"));
        table.row(vec![
            code(c.id),
            if targets.is_empty() { missing } else { targets },
            known(s, &c.kind()),
            written("touches"),
            written("voters_at_once"),
            written("depends_on"),
            cell("owner"),
            cell("guardrail"),
            cell("rollback"),
            known(s, &c.reversible()),
            written("risk"),
            phase,
            findings.join(", "),
        ]);
        let quoted = |word: &str, text: String| if text.is_empty() { text } else { format!(" {word} \"{text}\"") };
        let change = quoted("from", written("before")) + &quoted("to", written("after"));
        if !change.is_empty() {
            details.push(format!("{}:{change}", code(c.id)));
        }
    }
    block.table(&table);
    block.rest([Place::each("change")]);
    block.list(&details);
    block
}

/// The affected services and files, each with its changes and its owner.
pub fn files(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let mut by_target: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for c in s.system.changes() {
        for target in c.stated().target().elements() {
            by_target.entry(target).or_default().push(code(c.id));
        }
    }
    let mut table = Table::new(&["Service or file", "Changed by", "Owner"]);
    for (target, changes) in by_target {
        let owner =
            s.system.stated().service().get(target).and_then(|v| v.owner.as_deref()).map_or(String::new(), markdown);
        table.row(vec![code(target), changes.join(", "), owner]);
    }
    block.table(&table);
    block
}

/// How fast each kind of change can spread, and how it is stopped.
pub fn change_paths(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    let mut table = Table::new(&[
        "Change path",
        "Kind",
        "Failure domains at once",
        "Bake time",
        "Automatic",
        "Stop mechanism",
        "Stop time",
    ])
    .caption("Deployment paths:");
    for c in w.change_paths() {
        let cell = |f: &str| field(s, &format!("{}.{f}", c.at));
        table.row(vec![
            code(c.id),
            cell("kind"),
            cell("fault_domains_per_step"),
            known(s, &c.bake()),
            known(s, &c.automatic()),
            cell("stop.how"),
            cell("stop.time"),
        ]);
    }
    block.table(&table);
    block.rest([Place::each("change_path")]);
    // The last section lists any field that no other part covers, such as those of a newly added table.
    block.rest([Place::one("")]);
    block
}
