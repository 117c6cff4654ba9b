//! The values that the names of the brief have in one world of a scenario. None is a general default.

use std::cell::{Cell, OnceCell};

use dsbench_arithmetic::{Calculation, Dimension, Formula, Meaning, Names, Quantity};

use super::scenario::Setting;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Demand, Model, World, instance_inputs, load_inputs, losses};
use crate::model::brief::path::{Named, named};
use crate::model::brief::worksheet::{Term, number_at};
use crate::model::system::loss::{Part, RemainingReplicas, is_zone_up};

pub(super) struct Facts<'a> {
    pub setting: &'a Setting<'a>,
    world: usize,
    /// The factor on the peak, in the place of that of the scenario.
    trial_load: Option<f64>,
    trial_demand: OnceCell<Demand>,
    /// Whether a value was given that an unstated field can make worse.
    has_doubt: Cell<bool>,
}

/// The rates that grow with the load. A test on both kinds is one at the peak.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum RateKind {
    Mean,
    Peak,
}

impl RateKind {
    fn of(term: Term<'_>) -> Option<Self> {
        match term {
            Term::Rate(_) | Term::Load(..) => Some(Self::Peak),
            Term::MeanRate(_) => Some(Self::Mean),
            Term::Instances(_) | Term::Nodes(_) => None,
            Term::Field(path) => match (path.split('.').next()?, path.rsplit('.').next()?) {
                ("workload", "rate_peak") | ("queue", "rate_in") => Some(Self::Peak),
                ("workload", "rate_avg") => Some(Self::Mean),
                _ => None,
            },
        }
    }

    pub(super) fn words(self) -> &'static str {
        match self {
            Self::Mean => "the mean rate",
            Self::Peak => "the peak",
        }
    }
}

/// All that some formulas depend on.
#[derive(Debug, Clone, Default)]
pub(super) struct Inputs {
    pub trace: Provenance,
    /// The names without a value.
    pub missing: Vec<String>,
    /// The names of parts that this state of a change does not have.
    pub absent: Vec<String>,
    pub rate: Option<RateKind>,
    /// It grows as instances and nodes are lost, and as load is added.
    pub strain: f64,
}

impl Names for Facts<'_> {
    fn meaning(&self, name: &str) -> Meaning<'_> {
        if let Some(meaning) = self.setting.sheet.meaning(name) {
            return meaning;
        }
        let mut t = Provenance::new();
        let value = Term::of(self.setting.w.written(), name).and_then(|term| self.value(term, &mut t));
        if !t.is_proven() {
            self.has_doubt.set(true);
        }
        value.map_or(Meaning::Missing, Meaning::Given)
    }
}

impl<'a> Facts<'a> {
    pub fn new(setting: &'a Setting<'a>, world: usize) -> Self {
        Self { setting, world, trial_load: None, trial_demand: OnceCell::new(), has_doubt: Cell::new(false) }
    }

    /// The same at another multiple of the peak.
    pub fn at_load(&self, load: f64) -> Self {
        Self { trial_load: Some(load), ..Self::new(self.setting, self.world) }
    }

    pub fn world(&self) -> &'a World {
        &self.setting.worlds[self.world]
    }

    /// The factor on the peak.
    pub fn load(&self) -> f64 {
        self.trial_load.unwrap_or(self.setting.load * self.world().load)
    }

    /// A passing overload leaves the mean as it is.
    fn mean_load(&self) -> f64 {
        self.trial_load.unwrap_or(self.setting.load)
    }

    pub fn has_doubt(&self) -> bool {
        self.has_doubt.get()
    }

    pub fn inputs(&self, calculation: &mut Calculation<'_>, formulas: &[&Formula]) -> Inputs {
        let mut inputs = Inputs::default();
        for (name, value) in calculation.inputs(formulas) {
            if self.setting.sheet.meaning(&name).is_some() {
                let at = field_ref(&self.setting.sheet.path(&name));
                match &value {
                    // Without commas, so that a trial can read the number.
                    Some(value) => {
                        inputs.trace.note(at, Origin::Stated, Shown::Text(value.to_string().replace(',', "").into()));
                    }
                    None => inputs.trace.wait_for(at),
                }
            } else if let Some(term) = Term::of(self.setting.w.written(), &name) {
                self.value(term, &mut inputs.trace);
                let size = value.as_ref().map_or(0.0, |value| value.size).ln_1p();
                inputs.rate = inputs.rate.max(RateKind::of(term));
                if matches!(term, Term::Instances(_) | Term::Nodes(_)) {
                    inputs.strain -= size;
                } else if RateKind::of(term).is_some() {
                    inputs.strain += size;
                }
            } else {
                inputs.absent.push(name.to_string());
            }
            if value.is_none() {
                inputs.missing.push(name.to_string());
            }
        }
        inputs
    }

    /// Without a value, `t` waits for the field that would give one.
    fn value(&self, term: Term<'_>, t: &mut Provenance) -> Option<Quantity> {
        let w = self.setting.w;
        let count = |count: u64| Quantity::new(count as f64, Dimension::NUMBER);
        if RateKind::of(term) == Some(RateKind::Peak)
            && let Some(magnitude) = self.setting.lacks_load
        {
            t.wait_for(magnitude);
            return None;
        }
        match term {
            Term::Rate(id) => self.field(&format!("workload.{id}.rate_peak"), t),
            Term::MeanRate(id) => self.field(&format!("workload.{id}.rate_avg"), t),
            Term::Field(path) => self.field(path, t),
            Term::Instances(id) => self.instances(&w.service(&id)?, t).map(count),
            Term::Nodes(id) => self.nodes(&w.dataset(&id)?, t).map(count),
            Term::Load(table, id) => self.arrivals(FieldRef::entity(table, &id), t),
        }
    }

    /// The factor of the scenario on a field, if it is one of the rates that make up the load.
    fn factor_on(&self, path: &str) -> Option<f64> {
        match RateKind::of(Term::Field(path))? {
            RateKind::Peak => Some(self.load()),
            RateKind::Mean => Some(self.mean_load()),
        }
    }

    fn field(&self, path: &str, t: &mut Provenance) -> Option<Quantity> {
        let w = self.setting.w;
        let at = field_ref(path);
        let written = w.written().get(path).or_else(|| w.used().get(path));
        let Some((mut quantity, written)) = written.and_then(|value| Some((number_at(path, &value)?, value))) else {
            t.wait_for(at);
            return None;
        };
        t.note(at, Origin::Stated, Shown::Text(entry::shown(&written).into()));
        let factor = self.factor_on(path);
        let exact = w.written().formulas.exact(path);
        // A growth can be stated for any period, and is a share of one year here.
        if let Some(exact) = exact
            && at.field != "growth"
        {
            quantity.size = exact;
        }
        let is_calculated = exact.is_some() || self.setting.is_grown && factor.is_some();
        Some(if is_calculated { quantity.calculated() } else { quantity }.scaled(factor.unwrap_or(1.0)))
    }

    fn instances(&self, s: &ServiceView<'_>, t: &mut Provenance) -> Option<u64> {
        let all = stated(s.replicas(), t)?;
        if s.is_external() && s.stated().placement().is_none() {
            return Some(all);
        }
        self.require_places(t)?;
        let (places, machines, cut) = losses(self.world(), &s.at);
        if places.is_empty() && machines == 0 && cut.is_none() {
            return Some(all);
        }
        let inputs = instance_inputs(s, self.world());
        t.extend(&inputs);
        // Within one region no placement loses fewer than an even one, so that gives a bound.
        if !inputs.is_proven() && s.system().stated().region().len() > 1 {
            return None;
        }
        if s.runs_on_standby(&places) {
            return Some(s.instances_without(&places, true).saturating_sub(machines));
        }
        let part = s.system().network().part(&s.at)?;
        Some((all as f64 * self.setting.demand(self.world).state.conditions[part].left).round() as u64)
    }

    fn nodes(&self, d: &DatasetView<'_>, t: &mut Provenance) -> Option<u64> {
        let r = d.replication();
        let p = d.partitioning();
        // Several shards can share their nodes, so their number says nothing.
        let is_sharded = p.stated().nodes().is_some() || *p.stated().shards() > Some(1);
        let all = if is_sharded {
            stated(p.nodes(), t)?
        } else if r.stated().voters().is_some() {
            t.take(r.voters())?
        } else if let Some(n) = *r.stated().n() {
            t.note(d.at.field("replication.n"), Origin::Stated, Shown::Text(n.to_string().into()));
            n.saturating_sub(r.stated().witnesses().unwrap_or(0))
        } else {
            stated(r.n(), t)?
        };
        self.require_places(t)?;
        let (mut places, machines, cut) = losses(self.world(), &d.at);
        if cut.is_some() {
            places.extend_from_slice(&self.setting.demand(self.world).state.abandoned);
        }
        places.retain(Part::is_place);
        if places.is_empty() {
            return Some(all.saturating_sub(machines));
        }
        let zones = d.system().zones_of(&stated(r.placement(), t)?);
        let left = if is_sharded && !zones.is_empty() {
            let up = zones.iter().filter(|zone| is_zone_up(zone, &places)).count() as u64;
            crate::formulas::capacity::instances_left(all, zones.len() as u64, zones.len() as u64 - up)
        } else if let Some(replicas) = RemainingReplicas::after(d, &places) {
            replicas.left_among(all as usize) as u64
        } else {
            t.wait_for(d.at.field("replication.placement"));
            return None;
        };
        Some(left.saturating_sub(machines))
    }

    fn require_places(&self, t: &mut Provenance) -> Option<()> {
        if self.setting.lacks_places {
            t.wait_for(FieldRef::single("region", ""));
            return None;
        }
        Some(())
    }

    /// First attempts, before any limiter of the part itself.
    fn arrivals(&self, at: FieldRef, t: &mut Provenance) -> Option<Quantity> {
        let w = self.setting.w;
        let part = w.network().part(&at)?;
        let mut inputs = Provenance::new();
        load_inputs(w, part, &mut inputs);
        let mut sources = Model::of(w).sources_of(part).peekable();
        if sources.peek().is_none() {
            let without_entry = w.workloads().find(|x| x.stated().entry_service().is_none());
            let table = if w.workloads().next().is_none() { "workload" } else { "call" };
            inputs.wait_for(without_entry.map_or(FieldRef::single(table, ""), |x| x.at.field("entry_service")));
        }
        for x in sources.filter(|at| at.kind == "workload").filter_map(|at| w.workload(at.name())) {
            stated(x.rate_peak(), &mut inputs);
        }
        t.extend(&inputs);
        if !inputs.is_proven() {
            return None;
        }
        let demand = match self.trial_load {
            Some(load) => self.trial_demand.get_or_init(|| self.setting.demand_at(self.world, load)),
            None => self.setting.demand(self.world),
        };
        Some(Quantity::new(demand.parts[part].offered, Dimension::RATE))
    }
}

/// A stated value, or the default of a named product.
fn stated<T: fact::Show>(known: Known<T>, t: &mut Provenance) -> Option<T> {
    if known.stated() {
        return t.take(known);
    }
    t.wait_for(known.at);
    None
}

/// The reference for a path. Its parts are interned as names are.
fn field_ref(path: &str) -> FieldRef {
    let text = |part: &str| Id::from(part).text();
    let (table, rest) = path.split_once('.').unwrap_or((path, ""));
    let (id, field) = rest.split_once('.').unwrap_or((rest, ""));
    if table == "values"
        || matches!(named(&path[..(table.len() + 1 + id.len()).min(path.len())]), Ok(Named::Entity { .. }))
    {
        FieldRef::entity(text(table), &id.into()).field(text(field))
    } else {
        FieldRef::single(text(table), text(rest))
    }
}
