//! OTLP as JSON, also as Jaeger's API v3 and Tempo write it.

use serde::Deserialize;

use super::{Attribute, List, Scalar, pairs};
use crate::collect::OptionalList;
use crate::sources::traces::attributes::{Process, kind};
use crate::sources::traces::{Kind, Line, Span, Traces};

#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase", bound(deserialize = "'de: 'a"))]
pub(super) struct Resource<'a> {
    resource: Option<Described<'a>>,
    #[serde(alias = "instrumentationLibrarySpans")]
    scope_spans: List<Scope<'a>>,
}

#[derive(Deserialize, Default)]
#[serde(default, bound(deserialize = "'de: 'a"))]
struct Described<'a> {
    attributes: List<Attribute<'a>>,
}

#[derive(Deserialize, Default)]
#[serde(default, bound(deserialize = "'de: 'a"))]
struct Scope<'a> {
    spans: List<Record<'a>>,
}

#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase", bound(deserialize = "'de: 'a"))]
struct Record<'a> {
    trace_id: Scalar<'a>,
    span_id: Scalar<'a>,
    parent_span_id: Scalar<'a>,
    trace_state: Scalar<'a>,
    name: Scalar<'a>,
    kind: Scalar<'a>,
    start_time_unix_nano: Scalar<'a>,
    end_time_unix_nano: Scalar<'a>,
    attributes: List<Attribute<'a>>,
    links: List<Link<'a>>,
    status: Option<Status<'a>>,
}

#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase", bound(deserialize = "'de: 'a"))]
struct Link<'a> {
    span_id: Scalar<'a>,
}

#[derive(Deserialize, Default)]
#[serde(default, bound(deserialize = "'de: 'a"))]
struct Status<'a> {
    code: Scalar<'a>,
}

/// The probability of `ot=th:HEX`, whose 14 digits are the share of the traces that is dropped.
fn probability(state: &str) -> Option<f64> {
    let digits = state.split_once("th:")?.1.split([';', ',']).next()?;
    Some(1.0 - u64::from_str_radix(&format!("{digits:0<14}"), 16).ok()? as f64 / 2f64.powi(56))
}

pub(super) fn add(traces: &mut Traces, resource: &Resource<'_>, line: Line) {
    const KINDS: [Kind; 6] =
        [Kind::Unstated, Kind::Internal, Kind::Server, Kind::Client, Kind::Producer, Kind::Consumer];
    let process = Process::new(traces, "", resource.resource.iter().flat_map(|own| pairs(own.attributes.as_deref())));
    for record in resource.scope_spans.elements().flat_map(|scope| scope.spans.elements()) {
        let numbered = record.kind.whole().and_then(|n| KINDS.get(usize::try_from(n).ok()?).copied());
        let is_error = |status: &Status<'_>| status.code.whole() == Some(2) || status.code.word().ends_with("ERROR");
        let mut span = Span {
            trace: record.trace_id.id(),
            id: record.span_id.id(),
            parent: record.parent_span_id.id(),
            link: record.links.elements().next().map_or(0, |link| link.span_id.id()),
            kind: numbered.unwrap_or_else(|| kind(record.kind.word())),
            failed: record.status.as_ref().is_some_and(is_error),
            line,
            ..process.span()
        };
        let start = record.start_time_unix_nano.whole();
        let length = record.end_time_unix_nano.whole().zip(start).and_then(|(end, start)| end.checked_sub(start));
        traces.time(&mut span, start, length);
        traces.describe(&mut span, record.name.word(), pairs(record.attributes.as_deref()));
        traces.keeps(probability(record.trace_state.word()).unwrap_or(1.0));
        traces.add(span);
    }
}
