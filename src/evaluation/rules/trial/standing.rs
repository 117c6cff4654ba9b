//! The state of every goal, check and limit of a system. A fix can worsen one without a new finding, because a rule reports
//! each part only once, and only beyond its limit.

use foldhash::HashMap;

use crate::collect::CollectVec;
use crate::evaluation::numbers::checks::worksheet;
use crate::evaluation::numbers::latency::objective::floors;
use crate::evaluation::numbers::served::{Limit, World, healthy, tolerance::tolerance};
use crate::evaluation::numbers::sizing::{Relief, Subject, sizing};
use crate::evaluation::rules::{Fix, Rule, STOPPED, UNSERVED};
use crate::model::system::load::exceeds;
use crate::model::system::{FieldRef, System};
use crate::order::Order;
use crate::text::number::whole_percent;
use crate::text::{agree, join};

/// A use is worse if it grows by this factor, and then takes this share of its limit.
const WORSE: f64 = 1.05;
const NOTABLE: f64 = 0.5;
/// So much more of a workload has to fail.
const MORE_FAILING: f64 = 0.01;
/// The uses that a price names.
const NAMED: usize = 2;

#[derive(Debug, Clone, Copy, PartialEq)]
enum Measure {
    /// A row of the table of capacity.
    Limit(Subject),
    Check,
    /// The least time of a request over the threshold of its objective.
    Latency,
    /// The share of a workload that fails at the peak.
    Failing,
}

/// A need as a share of its limit.
#[derive(Debug, Clone, Copy)]
struct Use {
    at: FieldRef,
    /// Tells the rows of one part apart.
    field: FieldRef,
    measure: Measure,
    share: f64,
}

impl Use {
    fn is_worse_than(&self, before: f64) -> bool {
        match self.measure {
            Measure::Failing => self.share > before + MORE_FAILING,
            _ if exceeds(self.share, 1.0) && !exceeds(before, 1.0) => true,
            _ => self.share > WORSE * before && self.share > NOTABLE,
        }
    }

    fn in_words(&self, before: Option<f64>) -> String {
        let (name, share) = (
            format!("`{}`", self.at.name()),
            if self.share.is_finite() { whole_percent(self.share) } else { "far more than 100%".to_owned() },
        );
        let now = before.map_or_else(String::new, |before| format!(" (now {})", whole_percent(before)));
        match self.measure {
            Measure::Limit(subject) => format!("{name} ({subject}) is at {share} of its limit{now}"),
            Measure::Check => format!("the check {name} is at {share} of its limit{now}"),
            Measure::Latency => format!("a request takes {share} of the time that {name} allows{now}"),
            Measure::Failing => format!("{share} of the requests of {name} fail at the peak{now}"),
        }
    }
}

/// The uses that a fix worsens.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Price {
    pub text: String,
    /// Whether one of them is then beyond its limit, or fails requests.
    pub is_excessive: bool,
}

impl Price {
    pub fn added_to(&self, fix: &Fix) -> Fix {
        Fix { text: format!("{}; then {}", fix.text, self.text), ..fix.clone() }
    }
}

#[derive(Debug)]
pub(super) struct Standing {
    fails_at_peak: bool,
    /// The tolerated failures with a proven harm.
    harmful: Vec<FieldRef>,
    uses: Vec<Use>,
}

impl Standing {
    pub fn of(w: &System<'_>) -> Self {
        let is_proven = |limit: &Limit| limit.is_of_load() && limit.harm(w, &World::default()).trace.is_proven();
        let fails_at_peak = healthy(w).deciding().into_iter().any(is_proven);
        let mut own = Self { fails_at_peak, harmful: Vec::new(), uses: uses(w) };
        for failure in w.failures() {
            if tolerance(&failure).is_some_and(|found| found.harms.iter().any(|harm| harm.trace.is_proven())) {
                own.harmful.push(failure.at);
            }
        }
        own
    }

    /// The rule for a harm that an earlier state did not have.
    pub fn loss_since(&self, before: &Self) -> Option<&'static Rule> {
        if self.fails_at_peak && !before.fails_at_peak {
            Some(&UNSERVED)
        } else if self.harmful.iter().any(|failure| !before.harmful.contains(failure)) {
            Some(&STOPPED)
        } else {
            None
        }
    }

    pub fn price_since(&self, before: &Self) -> Option<Price> {
        let mut known: HashMap<(FieldRef, FieldRef), Vec<&Use>> = HashMap::default();
        for own in &before.uses {
            known.entry((own.at, own.field)).or_default().push(own);
        }
        let mut worse = Vec::new();
        for own in &self.uses {
            let alike = known.get(&(own.at, own.field)).map_or(&[][..], Vec::as_slice);
            // The label of a row can change with its number of instances.
            let old = alike.iter().find(|old| old.measure == own.measure).or(alike.first()).map(|old| old.share);
            // A limit that the fix brings is a price only if it is too small.
            if old.map_or(exceeds(own.share, 1.0), |old| own.is_worse_than(old)) {
                worse.push((own, old));
            }
        }
        let is_excessive = |(own, _): &(&Use, Option<f64>)| own.measure == Measure::Failing || exceeds(own.share, 1.0);
        worse.order_by(|a, b| is_excessive(b).cmp(&is_excessive(a)).then(b.0.share.total_cmp(&a.0.share)));
        let is_excessive = is_excessive(worse.first()?);
        let mut clauses = worse.iter().take(NAMED).map(|(own, old)| own.in_words(*old)).collect_vec();
        if let more @ 1.. = worse.len().saturating_sub(NAMED) {
            clauses.push(format!("{more} more {} closer", agree(more, "limit comes", "limits come")));
        }
        Some(Price { text: join(clauses, "and"), is_excessive })
    }
}

fn uses(w: &System<'_>) -> Vec<Use> {
    let mut all = Vec::new();
    for row in &sizing(w).rows {
        let need = match row.relief {
            // The row of the wait in that queue has the price.
            Some(Relief::Queue) => None,
            // A bulkhead is meant to be full in a failure.
            Some(Relief::Fallback) => row.usual,
            None => row.need,
        };
        if let (Some(need), Some(has)) = (need, row.has)
            && has > 0.0
            && row.trace.is_proven()
        {
            all.push(Use { at: row.at, field: row.field, measure: Measure::Limit(row.subject), share: need / has });
        }
    }
    let whole = |at: FieldRef, measure, share| Use { at, field: at, measure, share };
    for check in &worksheet(w).checks {
        all.extend(check.worst.as_ref().map(|worst| whole(check.at, Measure::Check, worst.outcome.usage)));
    }
    for slo in w.slos() {
        if let Some((floors, threshold)) = floors(&slo).zip(*slo.stated().threshold()) {
            all.push(whole(slo.at, Measure::Latency, floors.proven.ms / threshold.get()));
        }
    }
    for requests in &healthy(w).requests {
        all.push(whole(requests.workload, Measure::Failing, 1.0 - requests.good));
    }
    all
}
