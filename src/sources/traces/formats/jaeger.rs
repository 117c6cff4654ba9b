//! The JSON of Jaeger's query service and of its user interface.

use std::collections::BTreeMap;

use serde::Deserialize;

use super::{Attribute, List, Scalar, pairs};
use crate::collect::OptionalList;
use crate::sources::traces::attributes::Process;
use crate::sources::traces::{Line, Span, Traces};

#[derive(Deserialize, Default)]
#[serde(default, bound(deserialize = "'de: 'a"))]
pub(super) struct Trace<'a> {
    spans: List<Record<'a>>,
    processes: Option<BTreeMap<String, Source<'a>>>,
}

#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase", bound(deserialize = "'de: 'a"))]
struct Source<'a> {
    service_name: Scalar<'a>,
    tags: List<Attribute<'a>>,
}

#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase", bound(deserialize = "'de: 'a"))]
struct Record<'a> {
    #[serde(rename = "traceID")]
    trace: Scalar<'a>,
    #[serde(rename = "spanID")]
    id: Scalar<'a>,
    #[serde(rename = "parentSpanID")]
    parent: Scalar<'a>,
    #[serde(rename = "processID")]
    process: Scalar<'a>,
    operation_name: Scalar<'a>,
    references: List<Reference<'a>>,
    start_time: Scalar<'a>,
    duration: Scalar<'a>,
    tags: List<Attribute<'a>>,
}

#[derive(Deserialize, Default)]
#[serde(default, bound(deserialize = "'de: 'a"))]
struct Reference<'a> {
    #[serde(rename = "refType")]
    kind: Scalar<'a>,
    #[serde(rename = "traceID")]
    trace: Scalar<'a>,
    #[serde(rename = "spanID")]
    id: Scalar<'a>,
}

pub(super) fn add(traces: &mut Traces, trace: &Trace<'_>, line: Line) {
    let sources = trace.processes.iter().flatten();
    let processes: BTreeMap<&str, Process> = sources
        .map(|(id, own)| (id.as_str(), Process::new(traces, own.service_name.word(), pairs(own.tags.as_deref()))))
        .collect();
    for record in trace.spans.elements() {
        let (trace, references) = (record.trace.id(), || record.references.elements());
        let follows = |reference: &Reference<'_>| reference.kind.word() == "FOLLOWS_FROM";
        let is_here = |reference: &&Reference<'_>| [0, trace].contains(&reference.trace.id());
        let parent = references().filter(is_here).min_by_key(|reference| follows(reference));
        let mut span = Span {
            trace,
            id: record.id.id(),
            parent: parent.map_or(&record.parent, |reference| &reference.id).id(),
            link: references().find(|reference| follows(reference)).map_or(0, |reference| reference.id.id()),
            follows: parent.is_some_and(follows),
            line,
            ..processes.get(record.process.word()).copied().unwrap_or_default().span()
        };
        traces.time(&mut span, record.start_time.nanos(), record.duration.nanos());
        traces.describe(&mut span, record.operation_name.word(), pairs(record.tags.as_deref()));
        traces.add(span);
    }
}
