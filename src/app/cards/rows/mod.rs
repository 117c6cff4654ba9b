//! The rows of each kind of card. A row is declared once, with its question, its options and the field that it states.

pub(super) mod calls;
pub(super) mod coordination;
mod defaults;
mod dependent_settings;
mod dismissals;
pub(super) mod goals;
mod limits;
mod losses;
pub(super) mod missing;
mod openings;
mod product;
mod proposals;
mod queues;
mod replication;
mod requests;
pub(super) mod risks;
mod rollout;
mod services;
mod sets;
mod shard_key;
mod stores;
mod system;
mod write_share;

use super::{CardId, Rank, Row, Subject, Time, subjects};
use crate::evaluation::assessment::Assessment;
use crate::model::brief::Brief;
use crate::model::system::System;
use crate::model::system::stack::with_defaults;

/// Imports that all declarations share.
mod prelude {
    pub(super) use crate::app::cards::draft::Draft;
    pub(super) use crate::app::cards::pictures::View;
    pub(super) use crate::app::cards::row::{Choice, Rank, Row};
    pub(super) use crate::app::cards::typed::{Scope, Words};
    pub(super) use crate::app::cards::{counts, parts, places, stack, typed};
    pub(crate) use crate::collect::{CollectVec, OptionalList};
    pub(super) use crate::model::brief::{Brief, Edit, Error, Id, Value};
    pub(super) use crate::model::system::System;
}

pub(super) fn of(brief: &Brief, facts: &Assessment, id: &CardId) -> Vec<Row> {
    let mut rows = declared(brief, facts, &id.subject, id.time);
    if id.time == Time::Afterwards {
        let is_running = subjects(&Time::Today.state(brief)).contains(&id.subject);
        let today = if is_running { declared(brief, facts, &id.subject, Time::Today) } else { Vec::new() };
        for row in &mut rows {
            compare(row, &today, &id.subject);
        }
    }
    rows
}

fn declared(brief: &Brief, facts: &Assessment, subject: &Subject, time: Time) -> Vec<Row> {
    let state = time.state(brief);
    let w = if std::ptr::eq(&raw const *state, facts.brief()) { facts.system() } else { System::new(&state) };
    let mut rows = match subject {
        Subject::System if time == Time::Afterwards => system::afterwards(&w),
        Subject::System => system::rows(&w),
        Subject::Goals(id) => goals::rows(&w, *id),
        Subject::Services(page) => services::rows(&w, *page),
        Subject::Store(id) => stores::rows(&w, *id),
        Subject::Cache(id) => stores::of_cache(&w, *id),
        Subject::Queue(id) => queues::rows(&w, *id),
        Subject::Lock(id) => coordination::lock(&state, *id),
        Subject::Transaction(id) => coordination::transaction(&state, *id),
        Subject::Calls(page) => calls::rows(&w, *page),
        Subject::Limits => limits::rows(&w, facts.today()),
        Subject::Statements => dismissals::rows(facts),
        Subject::Risks => risks::own_words(&state),
        Subject::Rollout => rollout::rows(&state),
        Subject::Export => Vec::new(),
        Subject::Fields(paths) => return missing::rows_for(brief, facts, paths),
    };
    if let Subject::Services(_) | Subject::Calls(_) | Subject::Queue(_) = subject
        && let Some(brief) = with_defaults(&w)
    {
        let all = System::new(&brief);
        let confirmed = match subject {
            Subject::Services(page) => services::rows(&all, *page),
            Subject::Calls(page) => calls::rows(&all, *page),
            Subject::Queue(id) => queues::rows(&all, *id),
            _ => Vec::new(),
        };
        defaults::show(&mut rows, &confirmed, w.presumed());
    }
    for row in &mut rows {
        if row.time == Time::Today {
            row.time = time;
        }
        row.show_formula(&state);
    }
    rows
}

/// Enter visits only the rows that a change adds.
fn compare(row: &mut Row, today: &[Row], subject: &Subject) {
    let old = today.iter().find(|old| old.path == row.path && old.header == row.header);
    // An answer names its row by the question. The RPO has today's question, but is about the store that data moves to.
    if old.is_some() || today.iter().any(|other| other.question == row.question) {
        let mut letters = row.question.chars();
        row.question =
            format!("After the change, {}{}", letters.next().unwrap_or_default().to_lowercase(), letters.as_str());
    }
    let Some(old) = old else {
        // No deployment brings the largest customer, an objective or the threads of a new service; only their row is new.
        let describes = ["workload.", "slo.", "limit."].iter().any(|table| row.path.starts_with(table));
        row.time = if describes { Time::Any } else { row.time };
        return;
    };
    if old.value != row.value {
        row.before.clone_from(&old.value);
    }
    if row.is_visited() && old.is_visited() && *subject != Subject::System {
        (row.rank, row.recommended) = (Rank::Shown, None);
    }
}
