//! The table of promises, for the document and the record.

use super::block::Table;
use crate::collect::CollectVec;
use crate::documents::decision::prose::typeset;
use crate::evaluation::promises::{Promise, Promises, State};
use crate::text::Phrase;

/// The promises with their states and their `reason`.
pub(super) fn table<'a>(promises: impl Iterator<Item = &'a Promise>, reason: fn(&Promise) -> Phrase) -> Table {
    let mut table = Table::new(&["Promise", "State", "Evidence"]);
    for promise in promises {
        let state = promise.state.words();
        let evidence = match &promise.waits_for[..] {
            [] => typeset(&reason(promise)),
            fields => {
                let paths: Vec<String> = fields.iter().map(ToString::to_string).collect_vec();
                format!("not stated: {}", typeset(&crate::model::brief::field_names::fields_in_words(&paths)))
            }
        };
        table.row(vec![
            typeset(&promise.text),
            if promise.state == State::Broken { format!("**{state}**") } else { state.to_owned() },
            evidence,
        ]);
    }
    table
}

/// The table of all promises as Markdown.
pub(crate) fn markdown_table(promises: &Promises) -> String {
    table(promises.all().iter(), Promise::reason).render()
}
