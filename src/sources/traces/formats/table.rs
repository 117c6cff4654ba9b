//! Spans as CSV with a header, as a query of a trace store exports them. Times are nanoseconds.

use std::io::{self, BufRead};

use super::id;
use crate::collect::CollectVec;
use crate::sources::traces::{Span, Traces};

/// A column without letter case and separators.
fn plain(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).collect::<String>().to_ascii_lowercase()
}

/// For a flag, a status of OpenTelemetry as a word or as its number, or one of HTTP.
fn has_failed(cell: &str, is_flag: bool) -> bool {
    match cell.parse::<u16>() {
        Ok(number) => matches!((number, is_flag), (1.., true) | (2 | 408 | 429 | 500.., false)),
        Err(_) => ["error", "status_code_error", "true"].iter().any(|word| word.eq_ignore_ascii_case(cell)),
    }
}

pub(in crate::sources::traces) fn fits(head: &[u8]) -> bool {
    let line = head.split(|byte| *byte == b'\n').next().unwrap_or_default();
    let columns: Vec<String> =
        String::from_utf8_lossy(&line[..line.len().min(1000)]).split(',').map(plain).collect_vec();
    ["traceid", "spanid"].iter().all(|name| columns.iter().any(|own| own == name))
}

pub(in crate::sources::traces) fn read(traces: &mut Traces, file: u32, bytes: impl BufRead) -> io::Result<()> {
    let mut reader = csv::Reader::from_reader(bytes);
    let header: Vec<String> =
        reader.byte_headers()?.iter().map(|name| plain(&String::from_utf8_lossy(name))).collect_vec();
    let names: [&[&str]; 10] = [
        &["traceid"],
        &["spanid"],
        &["parentid", "parentspanid"],
        &["servicename", "service"],
        &["podname"],
        &["operationname", "spanname", "name"],
        &["starttimeunixnano"],
        &["endtimeunixnano"],
        &["statuscode", "status", "otelstatuscode", "httpstatuscode", "error", "haserror"],
        &["spankind", "kind"],
    ];
    let columns = names.map(|names| header.iter().position(|own| names.contains(&own.as_str())));
    for (column, what) in [(6, "times"), (7, "times"), (8, "errors")] {
        if columns[column].is_none() {
            traces.leave_out(format!("{what}, for which the table has no known column"));
        }
    }
    let is_flag = columns[8].is_some_and(|i| header[i].ends_with("error"));
    let mut row = csv::StringRecord::new();
    loop {
        match reader.read_record(&mut row) {
            Ok(true) => {}
            Ok(false) => return Ok(()),
            Err(error) if error.is_io_error() => return Err(error.into()),
            Err(_) => {
                traces.left_out.unreadable += 1;
                continue;
            }
        }
        let [trace, own, parent, service, pod, name, start, end, status, kind] =
            columns.map(|i| i.and_then(|i| row.get(i)).unwrap_or(""));
        let instance = traces.name(pod);
        let service = if service.is_empty() { traces.deployment_of(instance) } else { traces.service(service) };
        let mut span = Span {
            trace: id(trace),
            id: id(own),
            parent: if parent == "root" { 0 } else { id(parent) },
            service,
            instance,
            kind: crate::sources::traces::attributes::kind(kind),
            failed: has_failed(status, is_flag),
            line: (file, row.position().map_or(0, |at| at.line() as u32)),
            ..Span::default()
        };
        let (start, end) = (start.parse::<u64>().ok(), end.parse::<u64>().ok());
        traces.time(&mut span, start, end.zip(start).and_then(|(end, start)| end.checked_sub(start)));
        traces.describe(&mut span, name, std::iter::empty());
        traces.add(span);
    }
}
