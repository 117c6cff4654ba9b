//! A flow or a counterexample as a sequence diagram, for the screen and the document.

use dsbench_flows::syntax::{Form, Item, Kind, Piece, Request};
use indexmap::IndexSet;

use super::{Spot, Story};
use crate::collect::CollectVec;
use crate::model::brief::{FlowSteps, Id};
use crate::model::system::FieldRef;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Sequence {
    /// The names of the runs, and then those of the parts.
    pub lanes: Vec<String>,
    pub runs: usize,
    pub rows: Vec<Row>,
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Row {
    pub shape: Shape,
    pub text: String,
    /// Its lane; `None` for time, and for parts that act by themselves.
    pub run: Option<usize>,
    pub spot: Option<Spot>,
    /// The frames around it.
    pub depth: usize,
    /// Its number in the counterexample.
    pub event: usize,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Shape {
    /// An arrow to this lane.
    Request(usize),
    /// An arrow from this lane.
    Reply(usize),
    Note,
    Fault,
    Open(Frame),
    /// The next branch of a choice.
    Else,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Frame {
    Optional,
    Choice,
    Loop,
    /// A transaction or a lock.
    Critical,
}

struct Builder {
    field: FieldRef,
    parts: IndexSet<String>,
    depth: usize,
    rows: Vec<Row>,
}

impl Builder {
    fn add(&mut self, item: &Item, shape: Shape, text: String) {
        self.rows.push(Row {
            shape,
            text,
            run: Some(0),
            depth: self.depth,
            event: 0,
            spot: Some(Spot { field: self.field, offset: item.line.at.offset }),
        });
    }

    fn request(&mut self, item: &Item, request: &Request) {
        let name = request.part.name() + if request.at_replica { ".replica" } else { "" };
        let lane = 1 + self.parts.insert_full(name).0;
        // A later condition names the result of a write or a call, while a read can name its columns itself.
        let is_read = matches!(request.form, Form::Command) && request.verb() == "select";
        let selected: Vec<String> =
            request.text.identifiers().iter().map(Piece::name).take_while(|word| word != "from").collect_vec();
        let is_evident = item.binds.iter().all(|own| is_read && selected.contains(&own.name()));
        let names: Vec<&str> = item.binds.iter().map(|own| own.text.as_str()).collect_vec();
        let result = if is_evident { String::new() } else { names.join(", ") + " = " };
        self.add(
            item,
            Shape::Request(lane),
            item.label.clone().unwrap_or_else(|| result + &request.text.on_one_line()),
        );
    }

    fn block(&mut self, items: &[Item]) {
        for item in items {
            let written =
                || item.label.clone().unwrap_or_else(|| item.line.on_one_line().trim_end_matches(':').to_owned());
            item.request().into_iter().for_each(|request| self.request(item, request));
            let (frame, text, otherwise) = match &item.kind {
                Kind::Request(_) => continue,
                Kind::Assign(_) | Kind::Return(_) | Kind::Fail | Kind::Pass => {
                    self.add(item, Shape::Note, written());
                    continue;
                }
                Kind::If(_, _, second) if second.is_empty() => (Frame::Optional, written(), ""),
                Kind::If(..) => (Frame::Choice, written(), "otherwise"),
                Kind::Try(..) => (Frame::Choice, written(), "after a failure"),
                Kind::Either(_) => (Frame::Choice, written(), "or"),
                Kind::For(..) => (Frame::Loop, "for each row".to_owned(), ""),
                Kind::Retry(attempts, _) => (Frame::Loop, format!("up to {attempts} attempts"), ""),
                Kind::Transaction { .. } | Kind::Lock { .. } => (Frame::Critical, written(), ""),
            };
            self.add(item, Shape::Open(frame), text);
            for (place, block) in item.blocks().into_iter().filter(|block| !block.is_empty()).enumerate() {
                if place > 0 {
                    self.add(item, Shape::Else, otherwise.to_owned());
                }
                self.depth += 1;
                self.block(block);
                self.depth -= 1;
            }
        }
    }
}

impl Sequence {
    /// Without rows if the steps have a syntax error.
    pub fn of_flow(id: Id, flow: &FlowSteps) -> Self {
        let mut built = Builder {
            field: FieldRef::entity("flow", &id).field("steps"),
            parts: IndexSet::new(),
            depth: 0,
            rows: Vec::new(),
        };
        built.block(&flow.body());
        let own = flow.service.as_ref().map_or(id, |service| service.id).to_string();
        let parts = built.parts.into_iter().map(|part| if part == own { part + " (store)" } else { part });
        Self { lanes: std::iter::once(own.clone()).chain(parts).collect_vec(), runs: 1, rows: built.rows }
    }

    /// With one row for each event, but the values with which a run starts go behind its first step.
    pub fn of_story(story: &Story) -> Self {
        let (mut parts, runs) = (IndexSet::new(), story.actors.len());
        let start = |number: usize| {
            let (own, next) = (&story.events[number], story.events.get(number + 1)?);
            if own.actor == next.actor { own.start_values.as_deref() } else { None }
        };
        let mut rows = Vec::new();
        for (number, event) in story.events.iter().enumerate() {
            if start(number).is_some() {
                continue;
            }
            let (shape, mut text) = match &event.text.part {
                _ if event.fault.is_some() => (Shape::Fault, event.text.to_string()),
                Some(part) if event.spot.is_some() => {
                    let lane = runs + parts.insert_full(part.clone()).0;
                    (if event.is_read { Shape::Reply(lane) } else { Shape::Request(lane) }, event.text.action.clone())
                }
                _ => (Shape::Note, event.text.to_string()),
            };
            if let Some(values) = number.checked_sub(1).and_then(start) {
                text = format!("{text} (with {values})");
            }
            rows.push(Row { shape, text, depth: 0, event: number, run: event.actor, spot: event.spot });
        }
        Self { lanes: story.short_names.iter().cloned().chain(parts).collect_vec(), runs, rows }
    }
}
