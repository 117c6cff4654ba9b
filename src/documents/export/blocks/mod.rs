//! The blocks of a document: the texts between markers, which dsbench keeps true while all else belongs to the author.

mod checksum;
mod examples;
mod markers;
mod parts;
mod stated;
mod update;
mod values;

use std::collections::BTreeMap;

pub(super) use checksum::{checksum, is_checksum, is_earlier_checksum};
pub(super) use markers::head_length;
pub(crate) use markers::{MarkerProblem, has_markers, skipped};
pub(super) use stated::stated;
pub(super) use update::update;
pub(crate) use update::{ChangedBlock, Update};

use super::links::{self, Link};
use super::page::{self, Page, opening, words};
use crate::model::brief::reader::did_you_mean;
use Origin::{OnlyOfPart, Topic, Writer};

/// One kind of block.
pub(super) struct BlockKind {
    pub name: &'static str,
    /// The words in bold at its start.
    label: &'static str,
    origin: Origin,
    /// The content for one part of the system, such as `call.shop-orders`.
    of_part: Option<fn(&Page<'_>, &str) -> String>,
    /// Whether an export names it where a file lacks it.
    is_expected: bool,
}

enum Origin {
    /// One of `page::TOPICS`, which are also the variables of templates.
    Topic(&'static str),
    Writer(fn(&Page<'_>) -> String),
    /// Too costly for a document that does not place it.
    OnRequest(fn(&Page<'_>) -> String),
    OnlyOfPart,
}

const fn block(name: &'static str, label: &'static str, origin: Origin) -> BlockKind {
    BlockKind { name, label, origin, of_part: None, is_expected: true }
}

impl BlockKind {
    const fn optional(self) -> Self {
        Self { is_expected: false, ..self }
    }

    const fn of_part(self, write: fn(&Page<'_>, &str) -> String) -> Self {
        Self { of_part: Some(write), ..self }
    }

    fn is_named(&self, name: &str) -> bool {
        name.replace('_', "-").eq_ignore_ascii_case(self.name)
    }
}

/// In the order of a new document.
pub(super) static BLOCKS: &[BlockKind] = &[
    block("title", "", Writer(opening::title)).optional(),
    block("incident", "", Writer(opening::incident)),
    block("status", "", Writer(opening::status)),
    block("problem", "", Writer(words::problem)),
    block("summary", "", Writer(words::summary)),
    block("change", "", Writer(super::page::course::change)),
    block("decisions", "", Writer(opening::decisions)),
    block("worst-problem", "", Writer(opening::worst_problem)),
    block("alternatives", "", Writer(words::alternatives)),
    block("inputs", "", Writer(opening::inputs)),
    block("record", "", Writer(opening::record)).optional(),
    block("goals", "Goals", Topic("goals")),
    block("promises", "Promises", Topic("promises")).of_part(parts::promises),
    block("cap-stance", "CAP stance", Topic("cap_stance")),
    block("consistency", "Consistency model", Topic("consistency_model")),
    block("failures", "Failure assumptions", Topic("failure_assumptions")),
    block("diagram", "", Topic("diagram")),
    block("flows", "How it works", Topic("flows")),
    block("replication", "Replication and quorums", Topic("replication")).of_part(parts::replication),
    block("sites", "", Topic("sites")),
    block("timeouts", "Timeouts and retries", Topic("timeouts_retries")).of_part(parts::timeouts),
    block("proposed-calls", "", Origin::OnRequest(super::page::proposals::calls)),
    block("idempotency", "Idempotency and transactions", Topic("idempotency_transactions")),
    block("partitioning", "Partitioning", Topic("partitioning")),
    block("shard-keys", "Shard keys", Writer(super::page::proposals::shard_keys)),
    block("locks", "Locks", Topic("locks")),
    block("queues", "Queues and caches", Topic("queues_caches")),
    block("overload", "Overload", Topic("overload")),
    block("backups", "Backups", Writer(words::backups)),
    block("request", "One request from end to end", Topic("request")),
    block("outages", "Outages", Writer(page::outages::outages)).of_part(page::outages::of_part),
    block("partitions", "Partition handling", Topic("partition_handling")),
    block("split-brain", "Split-brain prevention", Topic("split_brain")),
    block("degraded-modes", "Degraded modes", Topic("degraded_modes")),
    block("risks", "", Writer(words::risks)),
    block("calculated-risks", "", Writer(opening::calculated_risks)),
    block("phases", "Phases", Topic("phases")),
    block("tests", "Chaos and test plan", Topic("test_plan")),
    block("alerts", "Metrics and alerts", Topic("metrics_alerts")),
    block("slo-impact", "SLO impact", Topic("slo_impact")),
    block("changes", "", Topic("change_list")),
    block("numbers", "", OnlyOfPart).of_part(parts::numbers),
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Form {
    /// The markers have their lines to themselves.
    Block,
    /// The markers are inside a sentence or a cell.
    Inline,
}

/// The content of every block for one brief.
pub(super) struct Contents<'a> {
    page: &'a Page<'a>,
    pub topics: BTreeMap<&'static str, String>,
    blocks: BTreeMap<&'static str, String>,
}

impl<'a> Contents<'a> {
    pub(super) fn new(page: &'a Page<'a>, generated: &[Link]) -> Self {
        let mut topics = page::sections(page);
        links::add(&mut topics, generated);
        let mut blocks = BTreeMap::new();
        for kind in BLOCKS {
            let text = match kind.origin {
                Topic(name) => topics.get(name).cloned().unwrap_or_default(),
                Writer(write) => write(page),
                OnlyOfPart | Origin::OnRequest(_) => continue,
            };
            let is_labelled = !kind.label.is_empty() && !text.trim().is_empty();
            let text = if is_labelled { format!("**{}.** {text}", kind.label) } else { text };
            let text = if matches!(kind.origin, Topic(_)) { super::tidy(&text) } else { text };
            blocks.insert(kind.name, text.trim().to_owned());
        }
        Self { page, topics, blocks }
    }

    fn whole(&self, kind: &BlockKind) -> &str {
        self.blocks.get(kind.name).map_or("", String::as_str)
    }

    /// The content for the argument of a marker, or the fault of that argument with its repair.
    fn of(&self, argument: &str, form: Form) -> Result<String, String> {
        let (name, part) =
            argument.split_once(char::is_whitespace).map_or((argument, ""), |(name, part)| (name, part.trim()));
        if name.contains(['/', '.']) {
            return values::value(self.page, argument, form);
        }
        let Some(kind) = BLOCKS.iter().find(|kind| kind.is_named(name)) else {
            let near = did_you_mean(name, BLOCKS.iter().map(|kind| kind.name));
            return Err(format!(
                "there is no block `{name}`; {}",
                near.as_deref().unwrap_or("`dsbench explain blocks` lists them")
            ));
        };
        if form == Form::Inline {
            return Err(format!("`{name}` cannot be inside a line. Put each of its markers on a separate line"));
        }
        match (part, kind.of_part) {
            ("", _) if matches!(kind.origin, OnlyOfPart) => {
                Err(format!("`{name}` needs a part, as in `{name} dataset.orders`"))
            }
            ("", _) => Ok(if let Origin::OnRequest(write) = kind.origin {
                write(self.page)
            } else {
                self.whole(kind).to_owned()
            }),
            (_, None) => Err(format!("`{name}` takes no part. Delete `{part}`, or use `numbers {part}`")),
            (_, Some(write)) => {
                values::require(self.page, part)?;
                let text = write(self.page, part);
                if text.is_empty() {
                    return Err(format!("{part} has no {name}. Name another part, or delete the block"));
                }
                Ok(text.trim().to_owned())
            }
        }
    }

    /// Fills the empty markers of a rendered template.
    pub(super) fn filled(&self, template: &str, keeps_markers: bool) -> Result<String, Vec<MarkerProblem>> {
        let text = update(template, self)?.text;
        Ok(if keeps_markers { text } else { without_markers(&text) })
    }
}

/// A file without its front matter and its markers.
pub(super) fn as_read(text: &str) -> String {
    without_markers(&text[markers::head_length(text)..].replace('\r', ""))
}

/// A filled document as its readers see it.
fn without_markers(text: &str) -> String {
    let (mut out, mut copied) = (String::new(), 0);
    for marker in markers::find(text, 0) {
        out += &text[copied..marker.bytes.start];
        let rest = &text[marker.bytes.end..];
        let is_alone = out.is_empty() || out.ends_with('\n');
        copied = text.len() - if is_alone { rest.trim_start_matches('\n') } else { rest }.len();
    }
    out += &text[copied..];
    format!("{}\n", out.trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_lists_every_block_and_a_new_document_has_each_once() {
        let manual = include_str!("../../../../reference/blocks.md");
        let table = manual.split_once("| block |").unwrap().1.split("\n\n").next().unwrap();
        let listed = table.lines().filter_map(|row| row.split('`').nth(1));
        let usage = |kind: &BlockKind| match (&kind.origin, kind.of_part) {
            (OnlyOfPart, _) => format!("{} PART", kind.name),
            (_, Some(_)) => format!("{} [PART]", kind.name),
            _ => kind.name.to_owned(),
        };
        assert_eq!(listed.collect::<Vec<_>>(), BLOCKS.iter().map(usage).collect::<Vec<_>>());
        let templates: String = crate::documents::export::TEMPLATES.iter().map(|(_, text)| *text).collect();
        for kind in BLOCKS.iter().filter(|kind| matches!(kind.origin, Topic(_) | Writer(_))) {
            assert_eq!(templates.matches(&format!("dsbench: {} -->", kind.name)).count(), 1, "{}", kind.name);
        }
    }
}
