//! Rows for the answers that `check` requires and no card declares. `questions::fields` words them.

use super::prelude::*;
use crate::app::cards::{CardId, PAGE, Subject, Time, deck};
use crate::evaluation::assessment::Assessment;
use crate::evaluation::questions::{Known, fields};

/// Adds those of a card under its "More".
pub(in crate::app::cards) fn add(rows: &mut Vec<Row>, b: &Brief, facts: &Assessment, id: &CardId) {
    for path in stated(b, &id.subject).into_iter().filter(|_| id.time == Time::Today) {
        if rows.iter().all(|row| row.path != path) {
            rows.push(of_field(b, &path).more());
        }
    }
    for path in facts.required_answers() {
        // These have their row on the card of the goals.
        let is_elsewhere = !path.contains('.') || path == "brief.criticality";
        if !is_elsewhere
            && CardId::of_path(b, path) == *id
            && !rows.iter().any(|row| row.answers(path) && row.value.is_empty())
        {
            let row = of_field(b, path).more();
            rows.push(Row { trace: row.question.clone(), ..row });
        }
    }
}

/// Takes the rows out of "More" that an open point waits for.
pub(in crate::app::cards) fn show_awaited(rows: &mut [Row], facts: &Assessment) {
    if rows.iter().all(|row| row.rank != Rank::More) {
        return;
    }
    // A simulation can end at any time, and must not change the card between two keys.
    let open = facts.keys.open.iter().filter(|key| !key.rule.topic.is_simulated());
    let awaited: foldhash::HashSet<String> = open.flat_map(|key| &key.waits_for).map(ToString::to_string).collect();
    for row in rows.iter_mut().filter(|row| row.rank == Rank::More && !row.is_proposal) {
        if row.owns.iter().chain([&row.path]).any(|path| awaited.contains(path)) {
            row.rank = Rank::Shown;
        }
    }
}

/// Those that have their answer, and therefore stay on the card.
fn stated(b: &Brief, subject: &Subject) -> Vec<String> {
    let mut all = match subject {
        Subject::System => vec!["clock.skew_bound".to_owned()],
        Subject::Store(id) | Subject::Cache(id) => {
            let operations = b.dataset.get(id).into_iter().flat_map(|d| d.operation.keys());
            let fields = ["concurrent_writers", "conflict_policy", "system_of_record", "partitioning.shard_key"];
            let fields = fields.map(str::to_owned).into_iter();
            let of_operation = |own| ["idempotent", "consistency"].map(|field| format!("operation.{own}.{field}"));
            fields.chain(operations.flat_map(of_operation)).map(|field| format!("dataset.{id}.{field}")).collect_vec()
        }
        _ => Vec::new(),
    };
    all.retain(|path| b.has(path));
    all
}

/// The rows that state some fields.
pub(super) fn rows_for(b: &Brief, facts: &Assessment, paths: &[String]) -> Vec<Row> {
    let (mut cards, mut rows) = (Vec::<(CardId, Vec<Row>)>::new(), Vec::<Row>::new());
    let goals = deck(b).into_iter().find(|id| matches!(id.subject, Subject::Goals(_)));
    for path in paths.iter().take(5 * PAGE) {
        for id in std::iter::once(CardId::of_path(b, path)).chain(goals.clone()) {
            if cards.iter().all(|(known, _)| *known != id) {
                cards.push((id.clone(), super::of(b, facts, &id)));
            }
        }
        let is_missing = facts.required_answers().contains(path) && path.contains('.');
        let declared = cards
            .iter()
            .flat_map(|(_, rows)| rows)
            .find(|row| row.answers(path) && (row.value.is_empty() || !is_missing));
        let row = declared.cloned().unwrap_or_else(|| of_field(b, path));
        let is_placeholder = declared.is_none() && !path.contains('.');
        if !is_placeholder && rows.iter().all(|known| known.question != row.question) {
            rows.push(Row { cell: None, ..row }.ranked(Rank::Main));
        }
    }
    rows
}

fn of_field(b: &Brief, path: &str) -> Row {
    let step = fields::step_for(b, path);
    let listed = step.options().filter(|option| option.label != fields::UNKNOWN && option.skip.is_none());
    let options = listed.map(|option| (option.label, option.description.trim_end_matches('.'))).collect_vec();
    let label = step.chosen(&Known::new(b)).first().filter(|_| b.has(path)).map(|label| (*label).to_owned());
    let row = Row::new(path, step.header(), step.spoken(b))
        .showing(label.or_else(|| typed::stated(b, path)))
        .offers(&options);
    let path = path.to_owned();
    let row = row.takes(step.hint(b), move |draft, text| {
        if step.option(text).is_some() {
            return draft.answer(&step, text);
        }
        match typed::value(&path, text).map(|reading| draft.take(&path, reading)) {
            Ok(Ok(())) => Ok(()),
            // The question has further forms. If it refuses too, the row's own reader names the cause better.
            Err(why) if typed::is_amount(&path) => draft.answer(&step, text).map_err(|_| why),
            _ => draft.answer(&step, text),
        }
    });
    Row { time: Time::Any, ..row }
}
