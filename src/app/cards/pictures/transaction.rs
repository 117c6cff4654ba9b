//! The changes of a transaction after a crash at each point.

use super::canvas::{Picture, Tone, table, text, verdict};
use crate::collect::CollectVec;
use crate::model::brief::{Id, TxnProtocol};
use crate::model::system::System;

/// More would not fit beside the results.
const MOST_PARTS: usize = 6;

pub(super) fn crashes(w: &System<'_>, id: Id) -> Option<Picture> {
    let own = w.written().transaction.get(&id)?;
    let parts = own.participants.as_ref().filter(|all| (2..=MOST_PARTS).contains(&all.len()))?;
    let (mark, result, tone) = match own.protocol? {
        TxnProtocol::None => ("●", "half done, and nothing repairs it", Tone::Error),
        TxnProtocol::Outbox => ("●", "visible; the relay sends the rest", Tone::Warn),
        TxnProtocol::SagaOrchestrated | TxnProtocol::SagaChoreo => {
            ("●", "visible until resumed or compensated", Tone::Warn)
        }
        TxnProtocol::TwoPcXa => ("▒", "locked until the coordinator is back", Tone::Warn),
        _ => return None,
    };
    let line = |done: usize| {
        let marks = (0..parts.len())
            .map(|place| if place < done { (format!("{mark} "), tone) } else { ("○ ".to_owned(), Tone::Muted) });
        vec![text(format!("after {}", parts[done - 1].id), Tone::Plain), marks.collect_vec(), text(result, tone)]
    };
    let whole = vec![
        text("no crash", Tone::Plain),
        text("● ".repeat(parts.len()), Tone::Good),
        vec![("complete".to_owned(), Tone::Plain), verdict(true)],
    ];
    Some(Picture::new(
        "A crash: ● committed, ▒ prepared, ○ not begun",
        table((1..parts.len()).map(line).chain([whole]).collect_vec()),
    ))
}
