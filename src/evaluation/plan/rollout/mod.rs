//! Proposes the phases between today and the target: an order of the differences in which each state holds.
//!
//! The phases of the author are the frame. `moves` completes the steps of each move, `units` groups the differences, and
//! `search` orders them. `phases` words them, `layout` fits the author's phases in, and `edits` writes the result.

mod edits;
mod layout;
mod moves;
mod phases;
mod search;
mod together;
mod units;

use super::Error;
use crate::evaluation::promises::{Promises, State};
use crate::evaluation::rules::course::Summary;
use crate::evaluation::rules::{Finding, Grade, Judged, Listed, Method};
use crate::model::brief::states::{Stage, Timeline};
use crate::model::brief::{Brief, Date, Edit, Id, PhaseKind, Value, with_edits};
use crate::model::system::resolved::Simulates;
use crate::text::number::roughly;
use layout::Layout;
use moves::{MovePlan, Reordering};

use crate::collect::CollectVec;

#[derive(Debug, Clone, serde::Serialize)]
pub(crate) struct Rollout {
    #[serde(flatten)]
    pub summary: Summary,
    /// The errors that no order avoids, each with its promise and its length.
    pub at_risk: Vec<String>,
    /// The fields to measure or to decide.
    pub waits_for: Vec<String>,
    /// The author's phases that have no counterpart, each with what else it states.
    pub replaces: Vec<String>,
    /// A sentence for each phase of the author that is postponed, split or replaced, and for a move that none of them places.
    pub notes: Vec<String>,
    pub edits: Vec<Edit>,
    /// The phases of `replaces`. An edit cannot write the comment that keeps them.
    #[serde(skip)]
    pub replaced: Vec<Id>,
    /// The errors that end before the target, which another order may avoid.
    #[serde(skip)]
    passing_errors: Vec<String>,
}

/// How far a proposal may depart from the author's order.
#[derive(Clone, Copy)]
struct Freedom {
    /// A difference may wait for one of a later phase.
    postpones: bool,
    reordering: Reordering,
}

/// The smallest departure first.
const FREEDOMS: [Freedom; 5] = [
    Freedom { postpones: false, reordering: Reordering::None },
    Freedom { postpones: true, reordering: Reordering::None },
    Freedom { postpones: false, reordering: Reordering::BeforeCutover },
    Freedom { postpones: false, reordering: Reordering::All },
    Freedom { postpones: true, reordering: Reordering::All },
];

fn no_difference() -> Error {
    Error::new(
        "the brief has no difference between today and its target",
        "state `added`, `removed`, `set` or a `move`; `dsbench reference change` shows how",
    )
}

/// The proposal with the fewest errors, and among those the one that is closest to the author's phases.
pub(crate) fn rollout(brief: &Brief, today: Option<Date>) -> Result<Rollout, Error> {
    let target =
        Some(brief.clone().at(Stage::Target)).filter(|target| target.stage().is_some()).ok_or_else(no_difference)?;
    let new_moves = units::missing_moves(&target);
    let target = edited(&target, &new_moves)?;
    let timeline = Timeline::new(&target);
    // A single phase has no order to depart from.
    let freedoms = if timeline.phases.len() > 1 { &FREEDOMS[..] } else { &FREEDOMS[..1] };
    let mut tried: Vec<Rollout> = Vec::new();
    'search: for freedom in freedoms {
        let complete = timeline.file.r#move.keys().filter(|id| timeline.ends_of(**id).is_some());
        let moves: Vec<MovePlan> = complete.map(|id| MovePlan::new(&timeline, *id, freedom.reordering)).collect_vec();
        if freedom.reordering != Reordering::None && moves.is_empty() || moves.iter().any(|plan| plan.prolongs_pause) {
            continue;
        }
        let units =
            Some(units::units(&timeline, &moves)).filter(|units| !units.is_empty()).ok_or_else(no_difference)?;
        // Arithmetic alone finds the order in most cases, and much sooner.
        for simulates in [Simulates::Never, Simulates::WithoutReasons] {
            let order = search::ordered(&timeline, &units, freedom.postpones, simulates);
            for splits in [false, true] {
                let layout = Layout::new(&timeline, &moves, &order, splits);
                let edits = layout.edits();
                if tried.iter().any(|other| other.edits == edits) {
                    continue;
                }
                let mut proposal = judged(&edited(&target, &edits)?, edits, today).ok_or_else(no_difference)?;
                proposal.explain(&layout, &moves, tried.first());
                let is_safe = proposal.passing_errors.is_empty();
                tried.push(proposal);
                if is_safe {
                    break 'search;
                }
            }
        }
    }
    let best = tried.into_iter().min_by_key(|proposal| proposal.at_risk.len()).ok_or_else(no_difference)?;
    Ok(Rollout { edits: [new_moves, best.edits].concat(), ..best })
}

fn edited(brief: &Brief, edits: &[Edit]) -> Result<Brief, Error> {
    with_edits(brief, edits)
        .map_err(|problems| Error::new(crate::text::join(problems, "and"), "split the change into several briefs"))
}

impl Rollout {
    /// Says what became of the author's phases. `in_their_order` is the proposal that postpones nothing.
    fn explain(&mut self, layout: &Layout<'_>, moves: &[MovePlan], in_their_order: Option<&Self>) {
        self.notes = layout.postponements();
        if let Some(theirs) = in_their_order.filter(|_| !self.notes.is_empty()) {
            let avoided = theirs.passing_errors.iter().filter(|error| !self.passing_errors.contains(error));
            self.notes.splice(..0, avoided.map(|error| format!("Your order fails {error}.")));
        }
        self.notes.extend(layout.splits());
        for plan in moves {
            self.notes.extend(layout.late_move(plan));
            for step in &plan.replaced {
                self.note_replaced(layout, &phases::of_step(layout.timeline, plan, step));
            }
        }
    }

    fn note_replaced(&mut self, layout: &Layout<'_>, step: &phases::Proposed<'_>) {
        let Some(id) = step.stated else { return };
        let mut note = if step.kind == Some(PhaseKind::DualWrite) {
            format!("{id} is replaced by a log of changes: dual writes need `versions`, `tombstones` and `repair`.")
        } else {
            format!("{id} is replaced by dual writes, because the move states `versions`, `tombstones` and `repair`.")
        };
        let others =
            layout.parts_of(id).into_iter().map(|index| &layout.phases[index]).filter(|part| part.kind.is_none());
        let others: Vec<&str> = others.map(|part| part.name.as_str()).collect_vec();
        if !others.is_empty() {
            note += &format!(" Its other changes are in {}.", crate::text::join(others, "and"));
        }
        for edit in layout.redirections(id) {
            if let (Edit::Set { path, .. }, Some(successor)) = (edit, layout.successor(id))
                && !path.starts_with("notes.")
            {
                note += &format!(" {path} now names {successor}.");
            }
        }
        self.notes.push(note);
        let Some(Value::Table(mut fields)) = layout.timeline.file.get(&format!("phase.{id}")) else { return };
        // The texts of an earlier proposal are not the author's.
        let proposed = step.safeguards.iter().flat_map(phases::Safeguards::fields).collect_vec();
        fields.retain(|field, value| {
            !["order", "kind", "move", "set"].contains(&field) && !proposed.contains(&(field, value.clone()))
        });
        if !fields.is_empty() {
            self.replaces.push(format!("{id} = {}", Value::Table(fields)));
            self.replaced.push(id);
        }
    }
}

fn judged(planned: &Brief, edits: Vec<Edit>, today: Option<Date>) -> Option<Rollout> {
    let judged = Judged::new(planned, Method::new(today, Simulates::WithoutReasons));
    let (report, promises) = (judged.report(), Promises::of_variant(&judged));
    let summary = Summary::new(&judged.system, &report.open)?;
    let errors = || report.open.iter().filter(|f| f.grade() == Grade::Error);
    let at_risk = errors().map(|f| {
        let promise = promises.broken_by(f.rule.id, &f.at).next().map(|own| format!("\"{}\" is at risk", own.text));
        let phase = summary.phases.iter().find(|own| f.is_passing() && f.phase().is_some_and(|id| *id == *own.id));
        let length = match phase {
            // A pause or a copy spans several phases, and its finding states its length.
            Some(_) if f.rule.id == "ROL-10" => "during the move".to_owned(),
            Some(phase) => phase
                .duration_ms
                .map_or_else(|| "until that phase ends".to_owned(), |ms| format!("for {}", roughly(ms))),
            None => "at the target, in any order".to_owned(),
        };
        format!("{} ({}). {} {length}.", f.text, f.rule.id, promise.as_deref().unwrap_or("That is so"))
    });
    let of_moves = promises
        .all()
        .iter()
        .filter(|own| own.at.kind == "move" && own.state == State::Open)
        .flat_map(|own| own.waits_for.clone());
    let fields: indexmap::IndexSet<_> =
        of_moves.chain(report.open.iter().filter(|f| f.is_passing()).flat_map(Finding::waits_for)).collect();
    Some(Rollout {
        at_risk: at_risk.collect_vec(),
        waits_for: fields.iter().map(ToString::to_string).collect_vec(),
        passing_errors: errors()
            .filter(|f| f.is_passing())
            .map(|f| format!("{} ({})", f.text, f.rule.id))
            .collect_vec(),
        replaces: Vec::new(),
        replaced: Vec::new(),
        notes: Vec::new(),
        summary,
        edits,
    })
}
