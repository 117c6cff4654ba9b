//! The screen Flows: the texts of flows, their search on a worker, and a walk through a counterexample.

mod adding;
mod input;
mod job;

pub use job::{Job, Searched};

use std::sync::Arc;

use super::dialog::{Dialog, Entry, Purpose};
use super::{Effect, Screen, Session};
use crate::collect::CollectVec;
use crate::evaluation::flows::sequence::Sequence;
use crate::evaluation::flows::{Judged, Mistake, Way};
use crate::evaluation::rules::Fix;
use crate::model::brief::Edit;
use crate::model::system::FieldRef;

#[derive(Debug, Default)]
pub(crate) struct FlowScreen {
    selected: Option<FieldRef>,
    /// These two count on, and wrap where they are used.
    way: usize,
    fix: usize,
    /// The row of the counterexample that the walk has reached.
    pub step: Option<usize>,
    /// Whether the flow is drawn although there is a counterexample.
    pub draws_flow: bool,
    /// The last search of texts without an error.
    pub searched: Option<Searched>,
    pub mistake: Option<Mistake>,
    /// The ticket of the last search, and its version of the brief.
    asked: Option<(u64, u64)>,
    pub is_searching: bool,
    /// The version of the brief after the last key in the editor, while the next one joins its undo step.
    typed: Option<u64>,
    /// Whether the other screens lack the results of what was typed.
    is_refresh_due: bool,
}

impl FlowScreen {
    /// The ways to fail that are not waived, the fewest faults first.
    fn ways(&self) -> Vec<(&Judged, &Way)> {
        let Some(Searched { flows, brief, .. }) = &self.searched else { return Vec::new() };
        let all = flows
            .invariants
            .iter()
            .chain(&flows.comparison)
            .flat_map(|own| own.ways().iter().map(move |way| (own, way)));
        let mut open = all.filter(|(own, way)| own.waiver(way, brief).is_none()).collect_vec();
        crate::order::Order::order_by_key(&mut open[..], |(_, way)| way.faults.len());
        open
    }

    /// The place of the shown way, and their number.
    pub fn way_number(&self) -> (usize, usize) {
        let all = self.ways().len();
        (self.way % all.max(1), all)
    }

    pub fn way(&self) -> Option<(&Judged, &Way)> {
        self.ways().get(self.way_number().0).copied()
    }

    pub fn is_current(&self) -> bool {
        !self.is_searching && self.mistake.is_none()
    }

    /// `None` while they are searched.
    pub fn fixes(&self) -> Option<&[job::Offer]> {
        let (invariant, _) = self.way().filter(|_| self.is_current())?;
        self.searched.as_ref()?.fixes.as_ref()?.get(&invariant.at).map(Vec::as_slice)
    }

    pub fn fix(&self) -> Option<&Fix> {
        self.offer().map(|offer| &offer.fix)
    }

    pub fn offer(&self) -> Option<&job::Offer> {
        self.fixes().and_then(|all| all.get(self.fix % all.len().max(1)))
    }
}

/// Whether an entry of the journal takes back an earlier key in the editor and writes the text anew.
pub(crate) fn continues_typing(edits: &[Edit]) -> bool {
    let texts = edits.iter().filter(|edit| edit.is_of_code() || edit.path().starts_with("invariant.")).map(Edit::path);
    matches!(texts.collect_vec()[..], [back, forth] if back == forth)
}

impl Session {
    /// The fields that the editor can show: steps, then tables, then conditions.
    pub(crate) fn flow_texts(&self) -> Vec<FieldRef> {
        let brief = self.doc.brief();
        let steps = brief.flow.keys().map(|id| FieldRef::entity("flow", id).field("steps"));
        let tables = brief
            .dataset
            .iter()
            .filter(|(_, own)| own.tables.is_some())
            .map(|(id, _)| FieldRef::entity("dataset", id).field("tables"));
        let conditions = brief.invariant.iter().map(|(id, own)| {
            FieldRef::entity("invariant", id)
                .field(own.conditions().next().map(|(claim, _)| claim).unwrap_or_default().word())
        });
        steps.chain(tables).chain(conditions).collect_vec()
    }

    /// The field on screen, with its text.
    pub(crate) fn flow_text(&self) -> Option<(FieldRef, String)> {
        let all = self.flow_texts();
        let field = self.flows.selected.filter(|own| all.contains(own)).or(all.first().copied())?;
        let value = self.doc.brief().get(&field.to_string());
        Some((field, value.as_ref().and_then(|text| text.as_str()).unwrap_or_default().to_owned()))
    }

    pub(crate) fn is_editing_flow(&self) -> bool {
        matches!(self.dialogs.last(), Some(Dialog::Entry(Entry { purpose: Purpose::FlowText(_), .. })))
    }

    /// The counterexample, or else the flow on screen as it was last searched.
    pub(crate) fn flow_diagram(&self) -> Sequence {
        if let Some((_, way)) = self.flows.way().filter(|_| !self.flows.draws_flow) {
            return Sequence::of_story(&way.story);
        }
        let flows = &self.flows.searched.as_ref().map_or(self.doc.brief(), |own| &own.brief).flow;
        let selected = self.flows.selected.filter(|field| field.kind == "flow").and_then(|field| field.id);
        let shown = flows.iter().find(|(id, _)| Some(**id) == selected).or(flows.iter().next());
        shown.map(|(id, flow)| Sequence::of_flow(*id, flow)).unwrap_or_default()
    }

    /// Starts the search for a changed brief, and brings the other screens up to date once the editor is closed.
    pub(super) fn search_flows_if_due(&mut self) -> Option<Effect> {
        if !self.is_editing_flow() {
            self.flows.typed = None;
            self.refresh_after_typing();
        }
        let version = self.doc.version();
        if self.screen != Screen::Flows || self.flows.asked.is_some_and(|(_, asked)| asked == version) {
            return None;
        }
        self.tickets += 1;
        let (ticket, job) = (self.tickets, Job { brief: self.doc.shared() });
        (self.flows.asked, self.flows.is_searching, self.flows.step, self.flows.fix) =
            (Some((ticket, version)), true, None, 0);
        if self.beside {
            return Some(Effect::SearchFlows { ticket, job });
        }
        job.run(&|| true, &mut |searched| self.receive_flows(ticket, searched));
        None
    }

    fn refresh_after_typing(&mut self) {
        if std::mem::take(&mut self.flows.is_refresh_due) {
            // A worker takes the results of a brief that is being typed in, however small it is.
            if self.beside && self.is_editing_flow() {
                self.old = true;
                self.refresh_screens();
            } else {
                self.refresh();
            }
        }
    }

    pub(super) fn receive_flows(&mut self, ticket: u64, searched: Searched) {
        if self.flows.asked.is_none_or(|(asked, _)| asked != ticket) {
            return;
        }
        if searched.fixes.is_some() {
            self.refresh_after_typing();
        }
        (self.flows.is_searching, self.flows.mistake) = (false, searched.flows.mistake.clone());
        if self.flows.mistake.is_none() {
            if self.flows.searched.as_ref().is_none_or(|old| !Arc::ptr_eq(&old.flows, &searched.flows)) {
                (self.flows.way, self.flows.step) = (0, None);
            }
            self.flows.searched = Some(searched);
        }
    }
}
