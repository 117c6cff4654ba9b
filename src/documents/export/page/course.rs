//! The parts of the document whose subject is the change of a running system.

use super::rollout::{needed_changes, rollback};
use super::{Page, paragraphs, table};
use crate::collect::{CollectVec, OptionalList};
use crate::documents::decision::prose::{count, counted};
use crate::documents::export::escape::{code, markdown};
use crate::documents::export::overview::overview;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::assessment::statements::Picture;
use crate::evaluation::rules::course::{Summary, course};
use crate::model::brief::states::{Row, RowKind, Timeline};
use crate::model::brief::{Change, Id, PhaseKind, Rollback};
use crate::model::system::System;
use crate::text::number::roughly;
use crate::text::{NamedIn, Phrase, join, phrase};

/// The most differences on the first page.
const LISTED: usize = 8;
/// The most edits of fields among them.
const EDITS: usize = 3;

/// A value of the worksheet describes a phase, and is no work that someone has to do.
fn is_of_value(row: &Row) -> bool {
    row.table() == "values"
}

/// The way in which writes reach the target of a move.
fn method(p: &Page<'_>, timeline: &Timeline<'_>, id: Id) -> Option<String> {
    let (own, [from, to]) = (timeline.file.r#move.get(&id)?, timeline.names_of(id));
    let has = |kind| timeline.steps_of(id).iter().any(|(_, own)| *own == kind);
    let is_dual = |flag| has(PhaseKind::DualWrite) && flag == Some(true);
    let size = own
        .from
        .as_ref()
        .and_then(|from| timeline.file.dataset.get(&from.id))
        .and_then(|d| d.size)
        .map_or_else(|| "the data".to_owned(), |size| size.to_string());
    let copy = own.copy_rate.map(|rate| format!("The copy of {size} runs at {rate}"));
    let log = [
        own.log_retention.map(|kept| format!("is kept for {kept}")),
        own.apply_rate.map(|rate| format!("is applied at {rate}")),
    ];
    let log = Some(join(log.into_iter().flatten(), "and"))
        .filter(|text| !text.is_empty())
        .map_or_else(String::new, |text| format!(", which {text}"));
    let parts = [
        (copy.is_some(), copy.map(Phrase::from).unwrap_or_default()),
        (has(PhaseKind::Replicate), phrase!("Changes follow through the log of {from}{log}")),
        (has(PhaseKind::DualWrite), phrase!("The application writes to {from}, and then to {to}")),
        (
            is_dual(own.versions),
            "Each row has a version, so that neither the copy nor a late write replaces a newer one".into(),
        ),
        (
            is_dual(own.tombstones),
            "A delete leaves a tombstone in both stores, which is copied too, so that the row cannot come back".into(),
        ),
        (is_dual(own.repair), "A second write that fails is repeated before the client gets its answer".into()),
        (has(PhaseKind::PauseWrites), "Writes pause for the switch".into()),
        (has(PhaseKind::ReplicateBack), phrase!("Later changes flow back to {from}, for a rollback")),
    ];
    Some(parts.iter().filter(|(applies, _)| *applies).map(|(_, text)| p.sentence(text)).collect_vec().join(" "))
}

/// The difference between today and the target, its length and its point of no return.
pub fn change(p: &Page<'_>) -> String {
    let Some(summary) = Summary::new(p.system(), &p.design.report.open) else { return String::new() };
    let timeline = Timeline::new(p.system().written());
    let mut rows = timeline.rows();
    let mut edited = indexmap::IndexSet::new();
    // Beside a part that comes, goes or moves, or in great number, the edits of fields are details.
    let is_edit = |row: &Row| row.kind == RowKind::Changed;
    if !p.is_unabridged {
        rows.retain(|row| !is_of_value(row));
        if rows.len() > EDITS || !rows.iter().all(is_edit) {
            edited
                .extend(rows.iter().filter(|row| is_edit(row)).map(|row| Phrase::of(NamedIn(row.table(), row.name()))));
            rows.retain(|row| !is_edit(row));
        }
    }
    let item = |row: &Row| {
        let how = row.part.strip_prefix("move.").and_then(|id| method(p, &timeline, Id::from(id)));
        format!("- {} {}", p.sentence(&row.words), how.unwrap_or_default()).trim_end().to_owned()
    };
    let mut items: Vec<String> = rows.iter().take(LISTED).map(item).collect_vec();
    if rows.len() > LISTED {
        items.push(format!("- The change list has {} more.", count((rows.len() - LISTED) as u64)));
    }
    if !edited.is_empty() {
        let parts = Phrase::listed(edited, 4);
        items.push(format!("- {}", p.sentence(phrase!("the change list has the new settings of {parts}"))));
    }
    // The problems that remain are among the risks.
    let facts: Vec<String> = summary.achievements().iter().map(|text| p.sentence(text)).collect_vec();
    let phases = counted(summary.phases.len() as u64, "phase");
    paragraphs([
        if items.is_empty() { String::new() } else { format!("**What changes**, over {phases}:") },
        items.join("\n"),
        facts.join(" "),
    ])
}

/// The diagram of the system, behind that of today where they differ.
pub(in crate::documents::export) fn diagrams(p: &Page<'_>) -> String {
    if Picture::Diagram.is_dismissed(p.system()) {
        return String::new();
    }
    // The list of differences has the numbers, so only other parts or calls need a second diagram.
    let shape = |diagram: &str| {
        diagram.lines().map(|line| line.split(['<', '|']).next().unwrap_or(line).to_owned()).collect_vec()
    };
    // Two parts need no diagram, unless a move replaces one.
    let least = if p.system().written().as_filed().r#move.is_empty() { 3 } else { 2 };
    let target = overview(p.system(), least);
    match course(p.system()).map(|own| overview(&System::new(&own.states[0]), least)) {
        Some(today) if shape(&today) != shape(&target) && !today.is_empty() && !target.is_empty() => {
            format!("Today:\n\n{today}\n\nAfterwards:\n\n{target}")
        }
        _ => target,
    }
}

pub(super) fn phases(p: &Page<'_>) -> Option<String> {
    let summary = Summary::new(p.system(), &p.design.report.open).filter(|own| !own.phases.is_empty())?;
    let rows = summary.phases.iter().map(|phase| {
        let stated = p.system().written().as_filed().phase.get(phase.id).cloned().unwrap_or_default();
        let [entry, exit] =
            [&stated.entry_gate, &phase.gate].map(|text| text.as_deref().map(markdown).unwrap_or_default());
        let is_final = summary.point_of_no_return.as_ref().is_some_and(|own| own.phase == phase.id);
        // Whether a rollback loses data is calculated here, and not taken from the author.
        let back =
            Rollback { data_safe: None, point_of_no_return: Some(is_final), ..stated.rollback.unwrap_or_default() };
        let is_here = |risk: &Risk| {
            risk.findings.iter().any(|finding| {
                // A problem of the target only becomes visible in some phase.
                let is_of_rollout = finding.is_passing() || finding.rule.id.starts_with("ROL-");
                is_of_rollout && finding.phase().is_some_and(|id| id.text() == phase.id)
            })
        };
        let risks = p.risks_named(is_here).map(|risks| format!("**{}**", crate::text::capital(&risks)));
        let time = phase.duration_ms.map(|ms| p.cell(roughly(ms)));
        let (step, flag) = (p.cell(&phase.does), stated.flag.as_deref().map(code).unwrap_or_default());
        [
            code(phase.id),
            step,
            flag,
            time.unwrap_or_default(),
            needed_changes(p, phase.id),
            entry,
            exit,
            rollback(p, &back),
            risks.unwrap_or_default(),
        ]
    });
    Some(table(["Phase", "Step", "Flag", "Takes", "Needs first", "Entry gate", "Exit gate", "Rollback", "Risk"], rows))
}

/// Each difference between today and the target as a change. A stated change of the same part and phase is taken out of
/// `stated` and adds to it; the phase supplies the rest.
pub(super) fn differences(p: &Page<'_>, stated: &mut Vec<(&Id, &Change)>) -> Vec<(String, Change)> {
    let brief = p.system().written();
    let mut rows = if brief.is_of_change() { Timeline::new(brief).rows() } else { Vec::new() };
    rows.retain(|row| !is_of_value(row));
    let change = |row: &Row| {
        let fits = |own: &Change| {
            (own.after.is_none() || own.phase.as_ref().is_none_or(|phase| Some(phase.id) == row.phase))
                && own.target.elements().any(|name| name == row.name())
        };
        let own = stated
            .iter()
            .position(|(_, own)| fits(own))
            .map(|place| stated.remove(place).1.clone())
            .unwrap_or_default();
        let of_phase = |field: &str| brief.get(&format!("phase.{}.{field}", row.phase?))?.as_str().map(str::to_owned);
        let text =
            p.cell(&row.words) + &own.after.as_deref().map(|text| format!("; {}", markdown(text))).unwrap_or_default();
        let files: indexmap::IndexSet<String> =
            row.files.iter().chain(own.target.elements()).filter(|name| *name != row.name()).cloned().collect();
        let change = Change {
            target: Some(Vec::from_iter(files)),
            phase: row.phase.map(|id| crate::model::brief::refs::Ref::new(&id)),
            owner: own.owner.or_else(|| p.system().head().stated().owner().clone()),
            guardrail: own.guardrail.or_else(|| of_phase("exit_gate")),
            rollback: own.rollback.or_else(|| of_phase("rollback.how")),
            ..own
        };
        (text, change)
    };
    let mut all: Vec<(String, Change)> = rows.iter().map(change).collect_vec();
    // The differences of one phase share its gate and its rollback.
    all.dedup_by(|(text, own), (first, earlier)| {
        let is_alike = own == earlier;
        if is_alike {
            *first += &format!(". {text}");
        }
        is_alike
    });
    all
}
