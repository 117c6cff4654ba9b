//! The phases of the rollout, the change list, and the tests and alerts.

use super::prelude::*;
use super::proposals::PROPOSED;
use super::system::{set_ids, set_names};
use crate::evaluation::questions::Missing;
use crate::evaluation::questions::free_text::own_phases;
use crate::evaluation::questions::graph::short_id;
use crate::evaluation::{assessment, plan};
use crate::model::brief::PhaseKind;
use crate::model::brief::states::Timeline;

pub(super) fn rows(b: &Brief) -> Vec<Row> {
    let phases = Timeline::new(b).phases;
    // The cards collect a change in one phase without any safeguard, until its phases are planned.
    let is_planned = phases.len() > 1
        || b.phase.values().any(|own| own.exit_gate.is_some() || own.kind.is_some() || !b.is_of_change());
    let mut rows = vec![order(b, phases.clone(), is_planned)];
    rows.extend(phases.iter().filter(|_| is_planned).flat_map(|id| phase(b, *id)));
    rows.extend(b.r#move.keys().flat_map(|id| of_move(b, *id)));
    rows.push(changes(b));
    rows.extend(b.change.keys().flat_map(|id| change(b, *id)));
    if !b.failure.is_empty() {
        rows.push(safeguard(b, "experiment", "Tests", "Is each loss that the system must survive tested?", "CHA-01"));
        rows.push(safeguard(b, "metric", "Alerts", "Does each such loss raise an alert?", "OBS-03"));
    }
    rows
}

fn listed(ids: impl IntoIterator<Item = impl ToString>) -> String {
    ids.into_iter().map(|id| id.to_string()).collect_vec().join(", ")
}

fn order(b: &Brief, now: Vec<Id>, is_planned: bool) -> Row {
    let row = Row::new("phase", "Phases", "In which phases does it reach production?")
        .showing(is_planned.then(|| listed(&now)))
        .owning([]);
    let row = if b.is_of_change() {
        row.offers(&[(PROPOSED, "An order to review, with gates and rollbacks")])
            .recommends((!is_planned).then_some(PROPOSED))
    } else {
        row.offers(&[
            ("canary, full", "A small share first"),
            ("shadow, canary, full", "Copies of requests first"),
            ("full", "All at once"),
        ])
    };
    Row { adds_rows: true, ..row }.decisive().takes("their names or shares, with commas", move |draft, text| {
        if text == PROPOSED {
            let proposal = plan::rollout::rollout(&draft.brief, None).map_err(|why| Error::Syntax(why.message))?;
            if !proposal.replaced.is_empty() {
                let phases = listed(&proposal.replaced);
                return Err(Error::Syntax(format!(
                    "it would replace your {phases}; `dsbench plan --rollout --apply` keeps a copy"
                )));
            }
            return draft.apply(proposal.edits);
        }
        if !is_planned && draft.brief.is_of_change() {
            // The column "Step" shows which step of a move each name was read as.
            let is_cutover = |name: &str| {
                ["cutover", "switch", "switchreadsandwrites"].contains(&&*typed::bare(name))
                    && !draft.brief.r#move.is_empty()
            };
            let names = text.split(if text.contains(';') { ';' } else { ',' });
            let names: Vec<&str> =
                names.map(|name| if is_cutover(name) { "switch reads; switch writes" } else { name }).collect_vec();
            let phases = own_phases::read(&draft.brief, &names.join(";"))?;
            return draft.write(phases);
        }
        let differences = Timeline::new(&draft.brief).rows().len();
        let names = set_phases(draft, &now, text)?;
        if Timeline::new(&draft.brief).rows().len() < differences {
            return Err(Error::malformed(text, "it leaves out a phase that makes a part of the change"));
        }
        let is_ordered = Timeline::new(&draft.brief).phases.iter().map(Id::text).eq(&names);
        for (name, number) in names.iter().zip(1..) {
            if let Ok(kind) = name.replace('-', "_").parse::<PhaseKind>() {
                draft.fill(&format!("phase.{name}.kind"), kind.word())?;
            }
            draft.apply((!is_ordered).then(|| Edit::set(format!("phase.{name}.order"), number)))?;
        }
        Ok(())
    })
}

/// Takes plain names, and also phrases such as `10% in week 1`. Returns the ids.
fn set_phases(draft: &mut Draft, now: &[Id], text: &str) -> Result<Vec<String>, Error> {
    if !text.contains('%') && (typed::names(text).is_ok() || !text.contains(' ')) {
        return set_names(draft, "phase", now, text);
    }
    let mut phases = indexmap::IndexMap::new();
    for phrase in text.split([',', ';']).map(str::trim).filter(|phrase| !phrase.is_empty()) {
        let (shares, words): (Vec<&str>, Vec<&str>) = phrase.split_whitespace().partition(|word| word.ends_with('%'));
        let words = words.into_iter().skip_while(|word| ["in", "of", "on", "from", "at", "then"].contains(word));
        let words = words.collect_vec().join(" ");
        let name = if words.contains(char::is_alphanumeric) { short_id(&words) } else { String::new() };
        let id = match shares[..] {
            [] => name,
            [_] if name.starts_with(char::is_alphabetic) && !phases.contains_key(&name) => name,
            [share] => short_id(&format!("at {} percent {name}", share.trim_end_matches('%').replace('.', "-"))),
            _ => return Err(Error::unexpected(phrase, "one phase; put a comma between two shares")),
        };
        if id.is_empty() || phases.insert(id, shares.first().copied()).is_some() {
            return Err(Error::unexpected(phrase, "the name of another phase"));
        }
    }
    let ids = phases.keys().cloned().collect_vec();
    set_ids(draft, "phase", now, &ids)?;
    for (id, share) in phases {
        if let Some(share) = share {
            draft.enter(&format!("phase.{id}.share"), share)?;
        }
    }
    Ok(ids)
}

fn phase(b: &Brief, id: Id) -> Vec<Row> {
    let field = |field: &str, header, question: String| {
        Row::field(b, format!("phase.{id}.{field}"), header, question).in_line("phases", &id)
    };
    // Enter passes what a proposal has filled in.
    let rank = if b.is_of_change() && b.has(&format!("phase.{id}.exit_gate")) && b.has(&format!("phase.{id}.rollback"))
    {
        Rank::Shown
    } else {
        Rank::Main
    };
    let steps = [
        ("replicate", "replicate", "The target follows the log of the source"),
        ("backfill", "backfill", "The existing data is copied"),
        ("switch reads", "switch_reads", "Reads go to the target"),
        ("switch writes", "switch_writes", "Writes go to the target"),
    ];
    let mut rows = Vec::from_iter((!b.r#move.is_empty()).then(|| {
        let row = field("kind", "Step", format!("Which step of the move is the phase {id}?"))
            .words(b, &steps)
            .expecting("dual write, compare, pause writes, cleanup");
        let is_its_name = typed::bare(&row.value) == typed::bare(&id);
        row.ranked(if is_its_name { Rank::Repeated } else { rank })
    }));
    rows.extend([
        field("share", "Traffic", format!("How much of the traffic does the phase {id} get?"))
            .offers(&[("1%", "A fault reaches few users"), ("10%", "A fault shows sooner"), ("100%", "All users")])
            .ranked(rank),
        if b.phase.get(&id).is_some_and(|own| own.kind == Some(PhaseKind::PauseWrites)) {
            field("bake", "Time", format!("How long do writes stop, from {id} until they are switched?"))
                .offers(&[("30 s", "A scripted switch"), ("5 min", "A switch by hand")])
        } else {
            field("bake", "Time", format!("How long is the phase {id} observed?"))
                .offers(&[("1 h", "Shows obvious faults"), ("1 day", "Includes a daily peak")])
                .ranked(rank)
        },
        field("exit_gate", "Exit gate", format!("What must be true before the phase {id} ends?"))
            .expecting("a metric and its limit")
            .ranked(rank),
        field("rollback.how", "Rollback", format!("By which action is the phase {id} rolled back?"))
            .expecting("an action, such as Turn the flag off")
            .ranked(rank),
        field("rollback.time", "Back in", format!("How long does the rollback of the phase {id} take?")).more(),
        field("entry_gate", "Entry gate", format!("What must be true before the phase {id} starts?")).more(),
        field(
            "rollback.data_safe",
            "Keeps data",
            format!("Does the rollback of {id} keep what was written meanwhile?"),
        )
        .words(b, &[("yes", "true", "No write is lost"), ("no", "false", "Those writes are lost")])
        .more(),
        field("rollback.point_of_no_return", "Final", format!("Is the phase {id} the point of no return?"))
            .words(b, &[("yes", "true", "It cannot be rolled back"), ("no", "false", "It can be rolled back")])
            .more(),
        field("backup_taken", "Backup", format!("Is there a fresh backup before the phase {id}?"))
            .words(b, &[("yes", "true", "A restore remains possible"), ("no", "false", "Only the rollback remains")])
            .more(),
    ]);
    rows
}

fn of_move(b: &Brief, id: Id) -> [Row; 4] {
    let field = |field: &str, header, question: String| Row::field(b, format!("move.{id}.{field}"), header, question);
    [
        field("copy_rate", "Copy rate", format!("How fast is the existing data of {id} copied?")),
        field("apply_rate", "Apply rate", format!("How many logged changes of {id} can the target apply?")),
        field("log_retention", "Log kept", format!("How long does {id} keep its log of changes during the move?"))
            .expecting("a duration, such as 3 days"),
        field(
            "warmed_up",
            "Warmed up",
            format!("Does the target of {id} have statistics and warm caches before it serves?"),
        )
        .words(b, &[("yes", "true", "It is as fast as the source"), ("no", "false", "Its first queries are slow")]),
    ]
}

fn changes(b: &Brief) -> Row {
    let now: Vec<Id> = b.change.keys().copied().collect_vec();
    let row = Row::new("change", "Changes", "Which work goes on the change list, beside the fixes of the risks?")
        .showing(Some(listed(&now)));
    row.owning(now.iter().map(|id| format!("change.{id}"))).when(!b.is_of_change()).decisive().takes(
        "a few words for each, with commas",
        move |draft, text| {
            let words: Vec<&str> =
                text.split([',', ';']).map(str::trim).filter(|words| !words.is_empty()).collect_vec();
            let ids = listed(words.iter().map(|words| short_id(words)));
            for (id, words) in set_names(draft, "change", &now, &ids)?
                .iter()
                .zip(words)
                .filter(|(id, _)| !now.iter().any(|own| **own == ***id))
            {
                draft.set(&format!("change.{id}.after"), words)?;
            }
            Ok(())
        },
    )
}

fn change(b: &Brief, id: Id) -> Vec<Row> {
    let field = |field: &str, header, question: String| {
        Row::field(b, format!("change.{id}.{field}"), header, question).in_line("changes", &id)
    };
    let owner = typed::stated(b, "brief.owner");
    let mut rows = vec![
        field("target", "Where", format!("Which part or file does the change {id} touch?")),
        field("owner", "Owner", format!("Who makes the change {id}?"))
            .offers(&Vec::from_iter(owner.as_deref().map(|owner| (owner, "The owner of the design"))))
            .recommends(owner.as_deref()),
        field("guardrail", "Guardrail", format!("What must not get worse with the change {id}?")),
        field("rollback", "Rollback", format!("How can the change {id} be rolled back?")),
    ];
    if !b.phase.is_empty() && !b.is_of_change() {
        let mut phase = field("phase", "Phase", format!("Which phase is the first that needs the change {id}?"));
        phase.choices.extend(b.phase.keys().map(|name| Choice::new(name.text(), "It waits for the change")));
        rows.insert(0, phase.expecting("").optional());
    }
    rows
}

/// Adds what the fixes of a rule propose: an experiment or an alert for each tolerated failure.
fn safeguard(b: &Brief, table: &str, header: &str, question: &str, rule: &'static str) -> Row {
    let row =
        Row::new(table, header, question).offers(&[("plan them", "Adds one for each; a review needs them")]).owning([]);
    row.showing(Some(listed(crate::model::brief::links::ids(b, table)))).takes("", move |draft, text| {
        if !["planthem", "yes"].contains(&&*typed::bare(text)) {
            return Err(Error::unexpected(text, "an option"));
        }
        draft.apply(Missing::fixes(&assessment::at_once(std::sync::Arc::new(draft.brief.clone()), None), rule))
    })
}
