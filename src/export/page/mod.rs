//! The document for a design review: an opening page and five sections in short prose. It links to the record for all
//! other details.

mod architecture;
mod calls;
mod changes;
mod design;
mod differences;
mod focus;
mod grid;
mod incident;
mod opening;
mod request;
mod risks;
mod rollout;
mod sequence;
mod subject;

use std::collections::{BTreeMap, HashMap};

pub use differences::{Changed, changed};

use crate::decision::Argument;
use crate::decision::prose::others;
use crate::export::escape::{code, markdown};
use crate::model_check::claims::Checked;
use crate::numbers::Figure;
use crate::rules::Report;
use crate::system::{FieldRef, System};

/// The inputs of the document.
pub struct Page<'a> {
    /// The name of [`Self::system`] in earlier releases.
    #[doc(hidden)]
    pub world: &'a System<'a>,
    pub figures: &'a [Figure],
    pub report: &'a Report,
    /// The analysis behind the opening page.
    pub argument: &'a Argument<'a>,
    /// The path of the record, relative to the document.
    pub record: &'a str,
    /// The name of the brief.
    pub source: &'a str,
    by_number: HashMap<&'static str, HashMap<FieldRef, Vec<&'a Figure>>>,
}

impl<'a> Page<'a> {
    /// The brief with its defaults.
    #[inline]
    pub fn system(&self) -> &'a System<'a> {
        self.world
    }

    pub fn new(argument: &'a Argument<'a>, source: &'a str, record: &'a str) -> Self {
        let (system, figures, report) = (argument.design.system(), argument.design.figures, argument.design.report);
        let mut by_number: HashMap<&str, HashMap<FieldRef, Vec<&Figure>>> = HashMap::new();
        for f in figures {
            by_number.entry(f.id).or_default().entry(f.at).or_default().push(f);
        }
        Self { world: system, figures, report, argument, record, source, by_number }
    }

    /// The claims of the brief that were searched for violations; none while no search has run.
    pub fn checked(&self) -> &'a [Checked] {
        self.argument.design.checked
    }

    /// Whether basic answers about the design are missing.
    pub fn draft(&self) -> bool {
        self.argument.design.is_draft()
    }

    /// A calculated number by its code, its part and its entity.
    pub fn figure(&self, id: &str, part: &str, at: &FieldRef) -> Option<&'a Figure> {
        self.by_number.get(id)?.get(at)?.iter().copied().find(|f| f.part == part)
    }

    /// Like [`Self::figure`], but only the numeric value.
    pub fn value(&self, id: &str, part: &str, at: &FieldRef) -> Option<f64> {
        self.figure(id, part, at)?.amount.number()
    }

    /// A link to the record, or to one of its headings.
    pub fn link(&self, heading: &str) -> String {
        let hash = if heading.is_empty() { "" } else { "#" };
        format!("[the record]({}{hash}{heading})", self.record)
    }

    /// A sentence that counts the omitted items and links to them in the record.
    pub fn more(&self, n: usize, one: &str, many: &str, heading: &str) -> String {
        let (one, many) = (format!("{one} is"), format!("{many} are"));
        if n == 0 { String::new() } else { format!("{} in {}.", others(n, &one, &many), self.link(heading)) }
    }
}

type Topic = fn(&Page<'_>) -> String;

/// The topics by the names under which the templates place them, with the rules whose waivers belong there.
pub static TOPICS: &[(&str, Topic, &[&str])] = &[
    ("opening", opening::opening, &[]),
    ("goals", architecture::goals, &["SLO", "MET"]),
    ("diagram", |p| super::overview::overview(p.system()), &[]),
    ("request", request::request, &[]),
    ("cap_stance", architecture::cap_stance, &["CON-01", "CON-13", "CON-18"]),
    ("consistency_model", architecture::consistency_model, &["CON", "CLK"]),
    ("failure_assumptions", architecture::failure_assumptions, &["QUO-03", "QUO-04", "QUO-07"]),
    ("replication", design::replication, &["QUO", "DUR"]),
    ("timeouts_retries", calls::timeouts_retries, &["RTY", "DDL", "LIF"]),
    ("idempotency_transactions", calls::idempotency_transactions, &["IDM", "TXN"]),
    ("partitioning", design::partitioning, &["PRT"]),
    ("locks", design::locks, &["LCK"]),
    ("queues_caches", design::queues_caches, &["OVL-01", "OVL-05", "OVL-08", "OVL-10"]),
    ("overload", design::overload, &["OVL"]),
    ("partition_handling", risks::partition_handling, &[]),
    ("split_brain", risks::split_brain, &["FLV"]),
    ("degraded_modes", risks::degraded_modes, &[]),
    ("phases", rollout::phases, &["ROL"]),
    ("test_plan", rollout::test_plan, &["CHA"]),
    ("metrics_alerts", rollout::metrics_alerts, &["OBS"]),
    ("slo_impact", rollout::slo_impact, &[]),
    ("change_list", changes::change_list, &["CHG"]),
];

/// All topics as Markdown, each with its waivers and a final newline.
pub fn topics(page: &Page<'_>) -> BTreeMap<&'static str, String> {
    let mut waived = waivers(page);
    // The longest matching rule prefix decides the topic of a waiver.
    let mut places: Vec<(&str, &str)> =
        TOPICS.iter().flat_map(|(name, _, of)| of.iter().map(|rule| (*rule, *name))).collect();
    places.sort_by_key(|(rule, _)| std::cmp::Reverse(rule.len()));
    let place = |rule: &str| places.iter().find(|(of, _)| rule.starts_with(of)).map_or("change_list", |(_, name)| name);
    let mut ended = |(name, topic, _): &(&'static str, Topic, &[&str])| {
        let mut text = topic(page);
        let (here, later) = std::mem::take(&mut waived).into_iter().partition(|(rule, _)| place(rule) == *name);
        waived = later;
        for (_, waiver) in here as Vec<(String, String)> {
            let gap = if text.contains("\n\n") { "\n\n" } else { " " };
            text = if text.is_empty() { waiver } else { text + gap + &waiver };
        }
        (*name, if text.is_empty() { text } else { text + "\n" })
    };
    TOPICS.iter().map(&mut ended).collect()
}

/// The waivers of the brief as sentences, each with its rule.
fn waivers(page: &Page<'_>) -> Vec<(String, String)> {
    let told = page.system().stated().waiver().iter().filter_map(|waiver| {
        let finding = waiver.finding.as_ref()?;
        let (rule, about) = finding.split_once('/').unwrap_or((finding, ""));
        let title = crate::rules::rule(rule).map_or_else(|| code(rule), |r| r.title.to_owned());
        let names: Vec<&str> = about.split('+').filter_map(|at| at.split_once('.')).map(|(_, name)| name).collect();
        let of = if names.is_empty() { String::new() } else { format!(" ({})", crate::decision::prose::codes(&names)) };
        let until = waiver.expires.map_or_else(String::new, |d| format!(" until {d}"));
        let by = waiver.approver.as_deref().map_or_else(String::new, |by| format!(" by {}", markdown(by)));
        let why = waiver.justification.as_deref().map_or_else(
            || "not stated.".to_owned(),
            |text| {
                let end = if text.trim_end().ends_with(['.', '!', '?']) { "" } else { "." };
                format!("\"{}{end}\"", markdown(text.trim_end()))
            },
        );
        Some((rule.to_owned(), format!("Waived{until}{by}: {title}{of}. Reason: {why}")))
    });
    told.collect()
}
