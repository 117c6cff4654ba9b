//! Overlays on the values of the map: the path of one kind of request, a loss, or the matches of a filter.

use crate::app::session::{Session, lists};
use crate::collect::CollectVec;
use crate::evaluation::assessment::Assessment;
use crate::evaluation::assessment::losses::{self, Loss, Part};
use crate::evaluation::map::{self, Graph, Item, Kind, LinkKind, Look, Mark, Row, Tone};
use crate::evaluation::numbers::served::{Served, healthy, served};
use crate::model::system::System;
use crate::model::system::loss::RemainingReplicas;
use crate::text::number::{compact_percent, compact_rate};

impl Session {
    /// The look of the whole map, as the session shows it now.
    pub(crate) fn map_look(&self) -> Look {
        let facts = self.map_facts();
        let scene = facts.scene();
        if let Some(lost) = self.lost() {
            return after_loss(&facts, &lost);
        }
        let mut look = scene.look.clone();
        if let Some(request) = &self.map.request {
            light(&facts.system(), &scene.graph, request, &mut look);
        }
        for (part, card) in scene.graph.parts.iter().zip(&mut look.cards) {
            if !lists::matches(&self.overview.filter, &[part.name()]) {
                card.tone = Some(Tone::Muted);
            }
            if self.map.mode == super::Mode::Connect(part.path.clone()) {
                card.tone = Some(Tone::Accent);
            }
        }
        look
    }
}

/// Lights the parts and links that the requests of a workload pass, with the load that they cause.
fn light(w: &System<'_>, graph: &Graph, request: &str, look: &mut Look) {
    let Some((at, workload)) = w.workloads().enumerate().find(|(_, x)| x.id.text() == request) else { return };
    let reach = &w.graph.reach[at];
    let is_passed = |link: &map::Link| match (link.call().and_then(|id| w.call(id)), &graph.parts[link.to]) {
        (Some(call), _) => call.made_for(workload.id),
        (None, to) if to.table() == "dataset" => reach.datasets.iter().any(|d| d.text() == to.name()),
        (None, to) => to.table() != "service" || reach.services[link.to],
    };
    let mut lit = vec![false; graph.parts.len()];
    let mut next: Vec<usize> = reach.entry.into_iter().collect_vec();
    look.labels.iter_mut().for_each(|label| label.tone = Some(Tone::Muted));
    while let Some(part) = next.pop() {
        if !std::mem::replace(&mut lit[part], true) {
            for (i, link) in graph.links.iter().enumerate().filter(|(_, link)| link.from == part && is_passed(link)) {
                look.labels[i].tone = Some(Tone::Accent);
                next.push(link.to);
            }
        }
    }
    for label in &mut look.labels {
        // Shares count all requests, so they would be misread as those of this kind.
        label.texts.iter_mut().filter(|text| text.contains('%')).for_each(String::clear);
        if label.tone == Some(Tone::Muted) {
            label.texts = Default::default();
        }
    }
    let mut loads = w.graph.flow_of(at).zip(reach.entry).map_or_else(Vec::new, |(flow, entry)| flow.for_one(entry));
    // Only services have the same number in the call graph and on the map.
    loads.truncate(w.stated().service().len());
    let tilde = if workload.rate_peak().stated() { "" } else { "~" };
    for (i, card) in look.cards.iter_mut().enumerate() {
        let passes = w.service_at(i).and_then(|s| Some(s.load().admitted? / s.load_peak()?)).unwrap_or(1.0);
        let load =
            loads.get(i).filter(|_| lit[i]).map(|each| format!("{tilde}{}", compact_rate(each * reach.rate * passes)));
        card.rows = load.into_iter().map(|load| Row::text(load, Tone::Plain)).collect_vec();
        card.tone = Some(if lit[i] { Tone::Accent } else { Tone::Muted });
    }
}

/// The map after a loss: the parts that are down, those that fail with them, and those that take their load.
fn after_loss(facts: &Assessment, lost: &[Loss]) -> Look {
    let (w, graph) = (facts.system(), &facts.scene().graph);
    let mut look = facts.scene().look.unmarked();
    // The load under other failures would be mistaken for an effect of this one.
    look.cards.iter_mut().for_each(|card| card.rows.retain(|row| row.bar.is_some() || row.value.is_empty()));
    let parts = losses::parts_of(lost);
    let mut down = vec![false; graph.parts.len()];
    for part in lost.iter().filter(|loss| !matches!(loss, Loss::Part(Part::Leader(_)))).filter_map(Loss::path) {
        if let Some(Item::Part(i)) = graph.item_at(&part) {
            down[i] = true;
        }
    }
    let result = served(&w, &losses::world_of(lost));
    for (down, condition) in down.iter_mut().zip(&result.state.conditions).take(w.stated().service().len()) {
        *down |= condition.stop.is_some();
    }
    let cold: Vec<usize> = (0..down.len()).filter(|i| down[*i] && graph.parts[*i].table() == "cache").collect_vec();
    let up: Vec<usize> = (0..graph.parts.len()).filter(|i| !down[*i]).collect_vec();
    for i in up {
        let Some(d) = graph.dataset_of(&w, i) else { continue };
        let (warm, load) = (map::data_load(&w, graph, i, &[]), map::data_load(&w, graph, i, &cold));
        if let Some((load, row)) = load.filter(|_| load != warm).zip(look.cards[i].rows.first_mut()) {
            *row = Row::text(format!("~{}", compact_rate(load)), Tone::Warn);
        }
        let Some((all, left)) = map::replicas(&d).zip(RemainingReplicas::after(&d, &parts)) else { continue };
        let is_up = |i: usize| {
            let is_lost = |part: &Part| match part {
                Part::Zone(zone) => all.zones.get(i) == Some(zone),
                Part::Region(id) => all.zones.get(i).is_some_and(|zone| zone.split('/').next() == Some(id.text())),
                Part::Leader(id) => id == d.id && all.leader == Some(i),
                _ => false,
            };
            !parts.iter().any(is_lost)
        };
        if left.left() < left.total() {
            down[i] = left.left() == 0 || left.stopped(&d).is_some();
            let state = match (down[i], left.is_leader_lost() && all.leader.is_some()) {
                (true, _) => "no quorum",
                (false, true) => "new leader",
                (false, false) => "has a quorum",
            };
            let tone = if down[i] { Tone::Error } else { Tone::Warn };
            let dots = Row::text(format!("{} {} of {}", all.dots(is_up), left.left(), left.total()), tone);
            look.cards[i].rows = if left.left() == 0 { Vec::new() } else { vec![dots, Row::text(state, tone)] };
        }
    }
    for (id, now, after) in losses::outcome_of(&w, &facts.figures, lost).load {
        if let Some(card) = w.graph.index.get(&id).map(|i| &mut look.cards[*i]) {
            let was = Row::text(format!("was {}", compact_percent(now)), Tone::Muted);
            card.rows = vec![Row::usage(after, false), was];
        }
    }
    // A box without rows shows the effect by its colour.
    for card in &mut look.cards {
        card.tone = card.rows.iter().map(|row| row.tone).max().filter(|tone| *tone >= Tone::Warn);
    }
    spread(&w, graph, &down, &result, &mut look);
    look
}

/// Marks the parts that are down, and those whose requests fail or lack them.
fn spread(w: &System<'_>, graph: &Graph, down: &[bool], result: &Served, look: &mut Look) {
    // The share of its requests that a service fails, beyond those without a loss.
    let failing =
        |part: usize| if part < w.stated().service().len() { healthy(w).good[part] - result.good[part] } else { 0.0 };
    for card in look.cards.iter_mut().zip(down).filter_map(|(card, is_down)| is_down.then_some(card)) {
        if card.rows.first().is_none_or(|row| row.tone != Tone::Error) {
            card.rows = vec![Row::new("", "down", Tone::Error)];
        }
        card.mark = Some(Mark::Error);
    }
    let is_cache = |part: usize| graph.parts[part].table() == "cache";
    // A cache fails the reads that its store fails.
    let is_struck = |part: usize| down[part] || failing(part) > 1e-3;
    let behind = |cache: usize| graph.links.iter().any(|link| link.from == cache && is_struck(link.to));
    for (i, link) in graph
        .links
        .iter()
        .enumerate()
        .filter(|(_, link)| if is_cache(link.to) { behind(link.to) } else { is_struck(link.to) })
    {
        let (word, tone) = match link.kind {
            _ if failing(link.from) > 0.995 => ("fails", Tone::Error),
            _ if failing(link.from) > 1e-3 => ("some fail", Tone::Error),
            LinkKind::Message if graph.parts[link.from].kind == Kind::Queue => ("fills", Tone::Warn),
            _ => ("degraded", Tone::Warn),
        };
        look.labels[i].tone = Some(tone);
        let card = &mut look.cards[link.from];
        // The bar of an overloaded service says more.
        if !down[link.from] && card.tone != Some(Tone::Error) {
            (card.rows, card.tone, card.mark) = (vec![Row::new("", word, tone)], Some(tone), Some(Mark::Warning));
        }
    }
}
