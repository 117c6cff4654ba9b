//! Moves the selection on the map. Left and Right alternate between parts and links; Up and Down stay with one of them.

use super::{Mode, Selection, View};
use crate::app::session::overview::Pane;
use crate::app::session::{Session, lists};
use crate::collect::CollectVec;
use crate::evaluation::map::Item;
use crate::order::Order;

impl View {
    /// The links that leave a part or reach it, from top to bottom by their other ends.
    fn links_at(&self, part: usize, leaving: bool) -> Vec<(usize, usize)> {
        let other = |(i, link): (usize, &crate::evaluation::map::Link)| {
            let (own, other) = if leaving { (link.from, link.to) } else { (link.to, link.from) };
            (own == part).then_some((i, other))
        };
        let mut links: Vec<(usize, usize)> = self.graph.links.iter().enumerate().filter_map(other).collect_vec();
        links.order_by_key(|(_, other)| (self.layout.port(*other), self.layout.boxes[*other].x));
        links
    }

    /// The nearest part in the next column to the right or to the left.
    fn beside(&self, part: usize, right: bool) -> Option<usize> {
        let (boxes, own) = (&self.layout.boxes, self.layout.boxes[part]);
        let others = (0..boxes.len()).filter(|i| boxes[*i].x != own.x && (boxes[*i].x > own.x) == right);
        others.min_by_key(|i| (boxes[*i].x.abs_diff(own.x), boxes[*i].y.abs_diff(own.y)))
    }

    fn sideways(&self, item: Item, right: bool, parts_only: bool) -> Option<Item> {
        match item {
            Item::Link(i) => Some(Item::Part(if right { self.graph.links[i].to } else { self.graph.links[i].from })),
            Item::Part(part) => {
                let distance = |(_, other): &(usize, usize)| self.layout.port(*other).abs_diff(self.layout.port(part));
                let link = self.links_at(part, right).into_iter().min_by_key(distance).filter(|_| !parts_only);
                link.map(|(i, _)| Item::Link(i)).or_else(|| self.beside(part, right).map(Item::Part))
            }
        }
    }

    fn vertically(&self, item: Item, by: isize, from_target: bool) -> Item {
        let all: Vec<Item> = match item {
            Item::Link(i) => {
                let link = &self.graph.links[i];
                let links = self.links_at(if from_target { link.to } else { link.from }, !from_target);
                links.into_iter().map(|(i, _)| Item::Link(i)).collect_vec()
            }
            Item::Part(part) => {
                let boxes = &self.layout.boxes;
                let mut column: Vec<usize> = (0..boxes.len()).filter(|i| boxes[*i].x == boxes[part].x).collect_vec();
                column.order_by_key(|i| boxes[*i].y);
                column.into_iter().map(Item::Part).collect_vec()
            }
        };
        let at = all.iter().position(|other| *other == item).unwrap_or(0);
        all.get(lists::moved(at, by, all.len())).copied().unwrap_or(item)
    }
}

impl Session {
    /// Selects an item of the whole graph, or nothing.
    pub(crate) fn map_select(&mut self, item: Option<Item>) {
        self.map.selected = item.map(|item| Selection::new(&self.map_facts().scene().graph, item));
        self.overview.pane = if item.is_some() { Pane::Load } else { Pane::First };
        if matches!(self.map.mode, Mode::Fields(_)) {
            self.map.mode = Mode::Select;
        }
    }

    /// Selects the item that shows an entity, also one that a worker has not analysed yet.
    pub(in crate::app::session) fn map_select_path(&mut self, path: String) {
        (self.map.selected, self.map.mode) = (Some(Selection { path, ends: None }), Mode::Select);
        self.overview.pane = Pane::Load;
    }

    /// Selects the first part whose name matches the filter; one with exactly that name comes first, and a call of that
    /// name last.
    pub(in crate::app::session) fn map_find(&mut self) {
        let (facts, filter) = (self.map_facts(), self.overview.filter.trim());
        let parts = &facts.scene().graph.parts;
        let exact = parts.iter().position(|part| part.name() == filter);
        let found = exact.or_else(|| parts.iter().position(|part| lists::matches(filter, &[part.name()])));
        if !filter.is_empty() && self.map.table.is_none() {
            let call = || facts.scene().graph.item_at(&format!("call.{filter}"));
            self.map_select(found.map(Item::Part).or_else(call));
        }
    }

    /// Moves the selection; the first move selects the entry.
    fn map_move(&mut self, next: impl FnOnce(&View, Item) -> Option<Item>) {
        let (view, facts) = (self.map_view(None), self.map_facts());
        let graph = &facts.scene().graph;
        let item = match self.map_item().and_then(|item| view.shown.inner(item)) {
            Some(item) => view.shown.outer(next(&view, item).unwrap_or(item)),
            None if graph.parts.is_empty() => return,
            None => Item::Part(graph.first()),
        };
        self.map_select(Some(item));
    }

    pub(super) fn map_sideways(&mut self, right: bool) {
        let parts_only = matches!(self.map.mode, Mode::Connect(_));
        self.map_move(|view, item| view.sideways(item, right, parts_only));
        self.map.from_target = !right;
        if let Some(Item::Part(_)) = self.map_item() {
            self.map.centre = self.selected().map(str::to_owned);
        }
    }

    /// One step moves within a column. Larger steps go through all parts in the order of the file.
    pub(super) fn map_vertically(&mut self, by: isize) {
        if by.abs() == 1 {
            let from_target = self.map.from_target;
            return self.map_move(|view, item| Some(view.vertically(item, by, from_target)));
        }
        let count = self.map_facts().scene().graph.parts.len();
        let by = if by.unsigned_abs() > usize::MAX / 8 { by } else { by.signum() };
        let at = match self.map_item() {
            Some(Item::Part(at)) => lists::moved(at, by, count),
            _ => lists::moved(0, by - 1, count),
        };
        self.map_select((count > 0).then_some(Item::Part(at)));
    }
}
