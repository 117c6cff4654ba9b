//! Findings as annotations of a GitHub workflow: `::error file=F,line=N,col=N,title=KEY::TEXT`.

use crate::app::report::check::CheckRun;
use crate::app::report::check::annotation::notices;
use crate::app::report::finding::position;
use crate::cli::prelude::*;
use crate::evaluation::promises::State;
use crate::evaluation::rules::Severity;

pub fn write(run: CheckRun<'_>, out: &mut Out) -> io::Result<()> {
    for file in run.unreadable {
        for problem in &file.problems {
            let at = location(problem.line.zip(problem.column));
            writeln!(out, "::error file={}{at}::{}", escape_property(&file.name), escape_data(&problem.text))?;
        }
    }
    // GitHub shows only the first annotations of a step, so the design of all files comes before the gaps of any.
    let mut gaps = Vec::new();
    for c in run.briefs {
        for f in run.complete_new_findings(c) {
            let text = format!("{}: {}{}", f.rule.title, f.with_condition(), c.fix_lines(&f, "fix"));
            let line = command(f.severity, c.name, position(&f, &c.lines), &f.key(), &(text + &c.breaks_line(&f)));

            if f.rule.reports_missing() {
                gaps.push(line);
            } else {
                writeln!(out, "{line}")?;
            }
        }
    }
    for own in notices(run) {
        writeln!(out, "{}", command(own.severity, own.file, Some((own.line, own.column)), &own.key, &own.text))?;
    }
    gaps.iter().try_for_each(|line| writeln!(out, "{line}"))?;
    for c in run.briefs.iter().filter(|c| c.promises.all().iter().any(|promise| promise.state != State::Kept)) {
        writeln!(out, "{}", command(Severity::Info, c.name, None, "promises", &c.promises.tally().sentence()))?;
    }
    Ok(())
}

/// The annotations of each level that GitHub shows for one step.
const SHOWN: usize = 10;

/// Says in the log how many annotations GitHub leaves out. Not for `check`, whose released output is annotations only.
pub(crate) fn count_hidden(levels: &[Severity], out: &mut Out) -> io::Result<()> {
    let beyond = |level| levels.iter().filter(|one| **one == level).count().saturating_sub(SHOWN);
    match beyond(Severity::Error) + beyond(Severity::Warn) + beyond(Severity::Info) {
        0 => Ok(()),
        more => writeln!(out, "GitHub shows {SHOWN} annotations of each level; this log has {more} more."),
    }
}

/// The workflow command for one annotation.
pub(crate) fn command(
    severity: Severity,
    file: &str,
    position: Option<(usize, usize)>,
    title: &str,
    text: &str,
) -> String {
    let level = match severity {
        Severity::Error => "error",
        Severity::Warn => "warning",
        Severity::Info => "notice",
    };
    let (file, title) = (escape_property(file), escape_property(title));
    format!("::{level} file={file}{},title={title}::{}", location(position), escape_data(text))
}

fn location(position: Option<(usize, usize)>) -> String {
    position.map_or_else(String::new, |(line, column)| format!(",line={line},col={column}"))
}

fn escape_data(text: &str) -> String {
    clean(&text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A")).into_owned()
}

fn escape_property(text: &str) -> String {
    escape_data(text).replace(':', "%3A").replace(',', "%2C")
}
