//! The phases of a change as lines of text, and the flag that chooses one state.

use super::output::wrapped;
use crate::collect::CollectVec;
use crate::evaluation::rules::course::Summary;
use crate::text::number::roughly;

#[derive(Debug, Clone, Default, clap::Args)]
pub struct At {
    /// For a brief of a change: the system today, or after this phase. Default: its target.
    #[arg(long, value_name = "today|PHASE")]
    at: Option<String>,
}

impl At {
    pub(crate) fn name(&self) -> Option<&str> {
        self.at.as_deref()
    }
}

pub(crate) fn lines(summary: &Summary, with_gates: bool) -> Vec<String> {
    let mut lines = Vec::new();
    for (number, phase) in (1..).zip(&summary.phases) {
        let rules = [("error", &phase.errors), ("see", &phase.doubts)].into_iter().filter(|(_, all)| !all.is_empty());
        let remarks: Vec<String> = phase
            .duration_ms
            .map(roughly)
            .into_iter()
            .chain(rules.map(|(word, all)| format!("{word} {}", all.join(", "))))
            .collect_vec();
        let remarks = if remarks.is_empty() { String::new() } else { format!(" ({})", remarks.join("; ")) };
        let mut head = wrapped(
            5,
            format!("{}{}{}{remarks}", phase.id, if phase.does.is_empty() { "" } else { ": " }, phase.does).split(' '),
        );
        head[0].replace_range(..3, &format!("{number:>3}"));
        lines.append(&mut head);
        for (label, text) in [("gate", &phase.gate), ("rollback", &phase.rollback)].into_iter().filter(|_| with_gates) {
            lines.extend(text.iter().flat_map(|text| wrapped(7, format!("{label}: {text}").split(' '))));
        }
    }
    lines.extend(summary.sentences().iter().flat_map(|text| wrapped(2, text.split(' '))));
    lines
}
