//! A brief with the results that its document prints.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};

use super::options::{Options, options};
use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::assessment::risks::{Risk, risks};
use crate::evaluation::assessment::statements::{Dismissed, Results};
use crate::evaluation::assessment::{Assessment, failures, without_dismissed_rows};
use crate::evaluation::model_check::claims::Checked;
use crate::evaluation::numbers::Figure;
use crate::evaluation::promises::Promises;
use crate::evaluation::rules::required::{Awaited, unanswered};
use crate::evaluation::rules::{FindingSummaries, Judged, Method, Report, for_variants, try_change};
use crate::evaluation::rules::{Fix, Touches};
use crate::model::brief::{Brief, CapStance, DataClass, Date, Edit, Sli, with_edits};
use crate::model::system::facts::{CallView, DatasetView, ServiceView, SloView, WorkloadView};
use crate::model::system::resolved::Simulates;
use crate::model::system::{FieldRef, Origin, System};

#[derive(Debug)]
pub struct Design<'a> {
    /// The name of [`Self::system`] in earlier releases.
    #[doc(hidden)]
    pub world: &'a System<'a>,
    pub figures: &'a [Figure],
    pub report: &'a Report,
    pub today: Option<Date>,
    /// The claims that a model can check, with their results.
    pub checked: &'a [Checked],
    /// The dataset that matters most.
    pub data: Option<DatasetView<'a>>,
    /// The workload with the highest peak.
    pub workload: Option<WorkloadView<'a>>,
    /// The calls of the longest path on which that workload depends.
    pub path: Vec<CallView<'a>>,
    /// The required answers that are missing.
    pub missing: Vec<String>,
    /// Those of the assessment, unless a client of the library has made the design without one.
    findings: Option<&'a FindingSummaries>,
    promises: OnceLock<Promises>,
    dismissals: OnceLock<Vec<Dismissed>>,
    own_findings: OnceLock<FindingSummaries>,
    risks: OnceLock<Vec<Risk>>,
    failures: OnceLock<Vec<failures::Row>>,
    options: OnceLock<Options>,
    variants: AtomicUsize,
    simulates: OnceLock<Simulates>,
}

impl<'a> Design<'a> {
    /// The brief with its defaults.
    #[inline]
    pub fn system(&self) -> &'a System<'a> {
        self.world
    }

    pub fn new(
        system: &'a System<'a>,
        figures: &'a [Figure],
        report: &'a Report,
        checked: &'a [Checked],
        today: Option<Date>,
    ) -> Self {
        let workload = system.workloads().reduce(|best, w| if peak(&w) > peak(&best) { w } else { best });
        Self {
            world: system,
            figures,
            report,
            today,
            checked,
            data: main_dataset(system),
            path: workload.as_ref().map(|w| main_path(system, w)).unwrap_or_default(),
            workload,
            missing: unanswered(system, &awaited(report)).0,
            findings: None,
            promises: OnceLock::new(),
            dismissals: OnceLock::new(),
            own_findings: OnceLock::new(),
            risks: OnceLock::new(),
            failures: OnceLock::new(),
            options: OnceLock::new(),
            variants: AtomicUsize::new(0),
            simulates: OnceLock::new(),
        }
    }

    /// The design of an assessment, with the findings that the page may print.
    pub(crate) fn of(assessment: &'a Assessment, system: &'a System<'a>, report: &'a Report) -> Self {
        let design = Self::new(system, &assessment.figures, report, assessment.claims(), None);
        Self { findings: Some(&assessment.keys), promises: assessment.promises_in(system).clone().into(), ..design }
    }

    pub(crate) fn promises(&self) -> &Promises {
        let w = self.system();
        self.promises.get_or_init(|| without_dismissed_rows(w, Promises::of_report(w, self.figures, self.report)))
    }

    pub(crate) fn dismissals(&self) -> &[Dismissed] {
        if !self.system().has_dismissals() {
            return &[];
        }
        self.dismissals.get_or_init(|| {
            let (w, figures, Report { open, waived, .. }) = (self.system(), self.figures, self.report);
            Results { w, figures, open, waived, promises: self.promises(), risks: self.risks() }.dismissals()
        })
    }

    /// A calculated number with its inputs.
    pub fn figure(&self, id: &str, part: &str, at: &FieldRef) -> Option<&'a Figure> {
        self.figures.iter().find(|f| f.id == id && f.part == part && f.at == *at)
    }

    /// A calculated number.
    pub fn number(&self, id: &str, part: &str, at: &FieldRef) -> Option<f64> {
        self.figure(id, part, at)?.amount.number()
    }

    /// The entry service of the main workload.
    pub fn entry(&self) -> Option<ServiceView<'a>> {
        self.system().service(&self.workload.as_ref()?.stated().entry_service().as_ref()?.id)
    }

    /// The strictest objective for availability.
    pub fn objective(&self) -> Option<SloView<'a>> {
        let stated = self.system().slos().filter(|s| s.sli().value == Some(Sli::Availability));
        let down = |s: &SloView<'_>| s.stated().objective().map_or(1.0, |o| 1.0 - o.get());
        stated.filter(|s| s.stated().objective().is_some()).min_by(|a, b| down(a).total_cmp(&down(b)))
    }

    /// Whether the basic answers about the main dataset are missing.
    pub fn is_draft(&self) -> bool {
        let open = |stated: bool, at: FieldRef| !stated && self.system().set_aside(&at) != Some(Origin::NotApplicable);
        let Some(d) = &self.data else { return true };
        let r = d.replication();
        let (class, scheme, n, placed) = (d.class(), r.scheme(), r.n(), r.placement());
        // A CAP stance on the dataset answers this for all its operations.
        let stance = matches!(d.stated().cap_on_partition(), Some(CapStance::Cp | CapStance::Ap));
        let undecided = d.operations().any(|o| {
            open(o.claimed().stated(), o.at.field("consistency"))
                || (!stance && open(o.under_partition().stated(), o.at.field("under_partition")))
        });

        open(class.stated(), class.at)
            || open(scheme.stated(), scheme.at)
            || (!d.is_managed() && (open(n.stated(), n.at) || n.value > Some(1) && open(placed.stated(), placed.at)))
            || d.stated().operation().is_empty()
            || undecided
    }

    /// The errors and warnings with their fixes, the worst first.
    pub(crate) fn risks(&self) -> &[Risk] {
        self.risks.get_or_init(|| risks(self.system().written(), &self.report.open, self.findings(), self.today))
    }

    /// The fix of the worst risk, unless it only weakens a promise.
    pub(crate) fn recommended(&self) -> Option<&Fix> {
        self.risks().first().filter(|risk| risk.number == 1)?.fix.as_ref().filter(|fix| fix.touches != Touches::Promise)
    }

    /// The main rows of the table of failures.
    pub(crate) fn failures(&self) -> &[failures::Row] {
        self.failures.get_or_init(|| failures::main_rows(self.system()))
    }

    /// The main dataset beside its variants and the options of the brief.
    pub(crate) fn options(&self) -> &Options {
        self.options.get_or_init(|| {
            self.data.as_ref().filter(|_| !self.is_draft()).map(|data| options(self, data)).unwrap_or_default()
        })
    }

    /// The same brief after some edits; None where they cannot be applied.
    pub fn after(&self, edits: &[Edit]) -> Option<Brief> {
        self.variants.fetch_add(1, Ordering::Relaxed);
        with_edits(self.system().written(), edits).ok()
    }

    /// Reads the results of the brief after some edits; `None` where they cannot be applied.
    pub(crate) fn try_change<T>(
        &self,
        edits: &[Edit],
        simulates: Simulates,
        read: impl FnOnce(Judged<'_>) -> T,
    ) -> Option<T> {
        self.variants.fetch_add(1, Ordering::Relaxed);
        try_change(self.system().written(), edits, Method::new(self.today, simulates), read).ok()
    }

    /// The fewest runs with which the findings of a variant can be compared with those of the brief.
    pub(super) fn comparable_runs(&self) -> Simulates {
        *self.simulates.get_or_init(|| for_variants(self.system(), self.figures, self.today))
    }

    /// How many variants of the brief have been made.
    pub fn variants(&self) -> usize {
        self.variants.load(Ordering::Relaxed)
    }

    /// The findings of the brief itself, comparable with those of a changed one.
    pub fn keys(&self) -> FindingSummaries {
        self.findings().clone()
    }

    pub(crate) fn findings(&self) -> &FindingSummaries {
        let judged = || {
            Judged::new(self.system().written(), Method::new(self.today, self.system().simulates)).findings().clone()
        };
        self.findings.unwrap_or_else(|| self.own_findings.get_or_init(judged))
    }
}

/// Looks up a calculated number by code, part and entity.
pub fn number(figures: &[Figure], id: &str, part: &str, at: &FieldRef) -> Option<f64> {
    figures.iter().find(|f| f.id == id && f.part == part && f.at == *at).and_then(|f| f.amount.number())
}

fn peak(w: &WorkloadView<'_>) -> f64 {
    w.rate_peak().value.map_or(0.0, crate::model::brief::units::Quantity::get)
}

/// Data classes by the harm of a wrong or lost value, the highest first.
const CLASSES: [DataClass; 11] = [
    DataClass::Money,
    DataClass::Inventory,
    DataClass::Identity,
    DataClass::Config,
    DataClass::Counter,
    DataClass::UserContent,
    DataClass::Log,
    DataClass::Session,
    DataClass::Index,
    DataClass::Telemetry,
    DataClass::Cache,
];

/// The position of the dataset's class in `CLASSES`; last if the class is not stated.
fn class_rank(d: &DatasetView<'_>) -> usize {
    d.stated().class().and_then(|class| CLASSES.iter().position(|c| *c == class)).unwrap_or(CLASSES.len())
}

fn main_dataset<'a>(system: &'a System<'a>) -> Option<DatasetView<'a>> {
    let brief = system.stated();
    let consumers: foldhash::HashSet<_> =
        brief.call().values().filter(|c| c.queue.is_some()).filter_map(|c| Some(c.to.as_ref()?.id)).collect();
    let served = brief.service().iter().filter(|(id, _)| !consumers.contains(*id));
    // Of two alike stores, the one that requests wait for matters more than one behind a queue.
    let awaited: foldhash::HashSet<_> = served.flat_map(|(_, s)| s.datasets.elements().map(|d| d.id)).collect();
    let rank = |d: &DatasetView<'_>| {
        let size = d.stated().size().map_or(0.0, |s| -s.get());
        // A coordination service or a broker only supports the other stores.
        let supports = d.stated().product().is_some_and(crate::model::brief::StoreProduct::coordinates)
            || system.queue(d.id).is_some();
        (
            (supports, class_rank(d)),
            *d.stated().system_of_record() != Some(true),
            size,
            (!awaited.contains(d.id), *d.id),
        )
    };
    system.datasets().min_by(|a, b| {
        let (a, b) = (rank(a), rank(b));
        (a.0, a.1).cmp(&(b.0, b.1)).then(a.2.total_cmp(&b.2)).then(a.3.cmp(&b.3))
    })
}

/// The longest chain of hard dependencies from the entry service of a workload.
fn main_path<'a>(system: &'a System<'a>, workload: &WorkloadView<'a>) -> Vec<CallView<'a>> {
    let graph = &system.graph;
    let entry = workload.stated().entry_service().as_ref().and_then(|s| graph.index.get(&s.id));
    let (Some(entry), true) = (entry, graph.cycle.is_empty()) else { return Vec::new() };
    // Links are in topological order, so the best path to a caller is known before its calls are visited.
    let mut best: Vec<Option<Vec<usize>>> = vec![None; graph.services.len()];
    best[*entry] = Some(Vec::new());
    let name = |way: &[usize]| -> Vec<&str> {
        way.iter().filter_map(|n| system.call_at(*n)?.stated().to().as_ref().map(|s| s.id.text())).collect_vec()
    };
    for link in &graph.links {
        let (Some(before), Some(call)) = (&best[link.from], system.call_at(link.call)) else { continue };
        let hard = *call.stated().critical() != Some(false)
            && *call.stated().r#async() != Some(true)
            && call.client_avail_dependency().value.is_none_or(|d| d.word() == "hard");
        if !hard || !call.made_for(workload.id) {
            continue;
        }
        let mut way = before.clone();
        way.push(link.call);
        let better =
            |known: &Vec<usize>| way.len() > known.len() || (way.len() == known.len() && name(&way) < name(known));
        if best[link.to].as_ref().is_none_or(better) {
            best[link.to] = Some(way);
        }
    }
    let longest = best.into_iter().flatten().reduce(|a, b| {
        let longer = b.len() > a.len() || (b.len() == a.len() && name(&b) < name(&a));
        if longer { b } else { a }
    });
    longest.unwrap_or_default().into_iter().filter_map(|n| system.call_at(n)).collect_vec()
}

/// The fields that the open points of a report depend on.
pub(super) fn awaited(report: &Report) -> Awaited {
    report.open.iter().flat_map(crate::evaluation::rules::Finding::waits_for).collect()
}
