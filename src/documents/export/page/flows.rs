//! Section 2, the mechanism: each flow as a sequence diagram, and the accepted ways to fail.

use dsbench_flows::syntax::flatten;

use super::Page;
use crate::collect::CollectVec;
use crate::documents::decision::prose::{Paragraph, codes, quoted};
use crate::documents::export::escape::{code, markdown, mermaid};
use crate::evaluation::flows::sequence::{Frame, Sequence, Shape};
use crate::evaluation::flows::{Judged, bounded};
use crate::model::brief::{FlowSteps, Id};
use crate::text::agree;

/// The most flows that are drawn.
const MOST: usize = 6;
const LABEL_WIDTH: usize = 48;

pub(in crate::documents::export) fn flows(p: &Page<'_>) -> String {
    let (all, searched) = (&p.system().written().flow, bounded(p.system()));
    let mut parts = Vec::new();
    for (id, flow) in all.iter().take(MOST) {
        parts.extend([introduction(p, *id, flow), diagram(&Sequence::of_flow(*id, flow))]);
    }
    parts.push(p.more(all.len().saturating_sub(MOST), "flow", "flows"));
    if !all.is_empty()
        && let Some(first) = searched.invariants.first()
    {
        let bounds = p.text(&first.bounds);
        let scope = if !bounds.is_empty() && searched.invariants.iter().all(|own| own.bounds == first.bounds) {
            format!(" with {bounds}")
        } else {
            String::new()
        };
        parts.push(format!(
            "A search tried the orders of these steps{scope}. It checks the steps as written, not the code."
        ));
        parts.extend(searched.invariants.iter().flat_map(|own| accepted(p, own)));
    }
    parts.retain(|part| !part.is_empty());
    parts.join("\n\n")
}

fn introduction(p: &Page<'_>, id: Id, flow: &FlowSteps) -> String {
    let when = match flow.on.as_deref() {
        None => "for each request".to_owned(),
        Some("timer") => "on a timer".to_owned(),
        Some("call") => "when another flow calls it".to_owned(),
        Some(source) => format!("for each {}", code(source)),
    };
    let mut out = Paragraph::default();
    out.say(format!("{} runs {when}.", code(&id)));
    if flow.proposed == Some(true) {
        out.say("Its steps come from a pattern, and are not confirmed.");
    }
    let steps = || p.system().uses().iter().filter(|step| step.flow == id);
    for holder in steps().filter(|step| step.is_transaction() || step.part.kind == "lock") {
        let inside = flatten(std::slice::from_ref(&holder.item));
        let calls =
            steps().filter(|step| step.part.kind == "service" && inside.iter().any(|item| item.line == step.item.line));
        let callees: indexmap::IndexSet<&str> = calls.filter_map(|step| Some(step.part.id?.text())).collect();
        if let Some(held) = holder.part.id.filter(|_| !callees.is_empty()) {
            let (what, verb) = (
                if holder.is_transaction() { "a transaction on" } else { "the lock" },
                agree(callees.len(), "answers", "answer"),
            );
            out.say(format!("It holds {what} {} until {} {verb}.", code(&held), codes(&Vec::from_iter(callees))));
        }
    }
    out.end()
}

fn diagram(sequence: &Sequence) -> String {
    if sequence.rows.is_empty() {
        return "Its steps have an error, and are not drawn.".to_owned();
    }
    let lanes =
        sequence.lanes.iter().enumerate().map(|(lane, name)| format!("participant a{lane} as {}", mermaid(name)));
    let rows = sequence.rows.iter().enumerate().map(|(place, row)| {
        let open = sequence.rows.get(place + 1).map_or(0, |next| next.depth + usize::from(next.shape == Shape::Else));
        // Mermaid reads `%%` as a comment or a directive, and `wrap:` as an option.
        let text = wrapped_at(&row.text, LABEL_WIDTH).replace('%', "#37;").replace("wrap:", "wrap#58;");
        let line = match row.shape {
            Shape::Request(lane) => format!("a0->>a{lane}: {text}"),
            Shape::Reply(lane) => format!("a{lane}-->>a0: {text}"),
            Shape::Note | Shape::Fault => format!("Note over a0: {text}"),
            Shape::Open(Frame::Optional) => format!("opt {text}"),
            Shape::Open(Frame::Choice) => format!("alt {text}"),
            Shape::Open(Frame::Loop) => format!("loop {text}"),
            Shape::Open(Frame::Critical) => format!("critical {text}"),
            Shape::Else => format!("else {text}"),
        };
        line + &"\n  end".repeat(row.depth.saturating_sub(open))
    });
    format!("```mermaid\nsequenceDiagram\n  {}\n```", lanes.chain(rows).collect_vec().join("\n  "))
}

/// The ways to violate an invariant that the author has accepted, each with its reason.
fn accepted(p: &Page<'_>, own: &Judged) -> Vec<String> {
    let told = own.ways().iter().filter_map(|way| {
        let waiver = own.waiver(way, p.system().written())?;
        let what = format!("{} is violated {}.", quoted(&own.text), markdown(&way.cause));
        Some(format!("{what} {}", super::words::terms(waiver)))
    });
    told.collect_vec()
}

/// A label with line breaks, so that a long step does not widen the diagram.
fn wrapped_at(text: &str, width: usize) -> String {
    let mut lines = vec![String::new()];
    for word in text.split(' ') {
        match lines.last_mut().filter(|line| line.is_empty() || line.len() + word.len() < width) {
            Some(line) => line.extend([if line.is_empty() { "" } else { " " }, word]),
            None => lines.push(word.to_owned()),
        }
    }
    lines.iter().map(|line| mermaid(line)).collect_vec().join("<br/>")
}
