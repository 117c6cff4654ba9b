//! The proposals of `plan` as blocks.

use super::Page;
use crate::documents::export::escape::markdown;
use crate::evaluation::plan::{self, Error, sheet::Sheet};

fn shown(found: Result<Sheet, Error>) -> String {
    found.map_or_else(
        |why| markdown(&format!("{}; {}.", crate::text::capital(&why.message), why.hint)),
        |sheet| sheet.markdown(),
    )
}

pub fn calls(p: &Page<'_>) -> String {
    format!("**Proposed timeouts, retries and pools.** {}", shown(plan::calls::calls(p.system().written(), None)))
}

pub fn shard_keys(p: &Page<'_>) -> String {
    let compared = p.system().datasets().filter(|d| d.partitioning().stated().candidates().is_some());
    super::paragraphs(compared.map(|d| shown(plan::shard_keys::shard_keys(p.system().written(), Some(d.id)))))
}
