//! Findings as the code quality report of GitLab.

use serde::Serialize;

use super::CheckRun;
use super::annotation::{Annotation, annotations};
use crate::app::report::list::LazyList;
use crate::evaluation::rules::Severity;

#[derive(Serialize)]
pub(crate) struct Issue<'a> {
    check_name: &'static str,
    description: String,
    severity: &'static str,
    fingerprint: String,
    location: Location<'a>,
}

#[derive(Serialize)]
struct Location<'a> {
    path: &'a str,
    lines: LineRange,
}

#[derive(Serialize)]
struct LineRange {
    begin: usize,
}

/// `root` is the current folder, because GitLab wants paths relative to the repository.
pub(crate) fn report<'a>(run: CheckRun<'a>, root: &'a str) -> LazyList<'a, Issue<'a>> {
    LazyList::new(move || annotations(run).map(move |annotation| issue(annotation, root)))
}

pub(crate) fn issue<'a>(mut annotation: Annotation<'a>, root: &str) -> Issue<'a> {
    let below = annotation.file.strip_prefix(root).filter(|_| !root.is_empty());
    let below = below.and_then(|rest| rest.strip_prefix(['/', '\\']));
    annotation.file = below.or_else(|| annotation.file.strip_prefix("./")).unwrap_or(annotation.file);
    let fingerprint = annotation.fingerprint();
    let Annotation { file, line, rule, severity, text, .. } = annotation;
    Issue {
        check_name: rule,
        description: text,
        severity: match severity {
            Severity::Error => "major",
            Severity::Warn => "minor",
            Severity::Info => "info",
        },
        fingerprint,
        location: Location { path: file, lines: LineRange { begin: line } },
    }
}
