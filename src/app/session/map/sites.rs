//! The keys of the data on the map: moving replicas, losses and partitions, counterexamples and plans.

use crate::app::session::dialog::{Dialog, Pick, Purpose};
use crate::app::session::status::Status;
use crate::app::session::{Action, Effect, Error, Screen, Session, lists};
use crate::collect::CollectVec;
use crate::evaluation::map::sites::{Member, Role, Scenario, columns, members};
use crate::evaluation::model_check::scene::Scene;
use crate::evaluation::numbers::prelude::DatasetView;
use crate::evaluation::plan::Candidate;
use crate::evaluation::questions::Missing as _;
use crate::model::brief::{Edit, Id, Scheme, Value};
use crate::model::system::loss::Part;
use crate::text::capital;

#[derive(Debug, Clone)]
pub(crate) struct Sites {
    pub dataset: Id,
    pub scenario: Scenario,
    /// The member that moves with the cursor.
    held: Option<usize>,
    /// The step of the counterexample that is shown.
    pub step: Option<usize>,
}

/// The fields that state some members, with their number if that changes.
fn placed(d: &DatasetView<'_>, all: &[Member]) -> Vec<Edit> {
    let (r, path) = (d.replication(), |field: &str| format!("{}.replication.{field}", d.at));
    let zones =
        |is_arbiter: bool| all.iter().filter(move |m| (m.role == Role::Arbiter) == is_arbiter).map(|m| m.zone.text());
    let mut edits = vec![Edit::set(path("placement"), zones(false).collect_vec())];
    edits.extend(all.iter().find(|m| m.role == Role::Leader).map(|m| Edit::set(path("leader_home"), m.zone.text())));
    edits.extend(zones(true).next().map(|_| Edit::set(path("failover.arbiter_placement"), zones(true).collect_vec())));
    let count = all.iter().filter(|m| matches!(m.role, Role::Leader | Role::Replica)).count() as u64;
    if r.data_copies().value != Some(count) {
        let field = if r.scheme().value.is_some_and(Scheme::is_consensus) { "voters" } else { "n" };
        edits.push(Edit::set(path(field), i64::try_from(count).unwrap_or(1)));
    }
    edits
}

/// The next size of a quorum; after the largest comes 1.
fn next_quorum(d: &DatasetView<'_>, is_write: bool) -> Result<Vec<Edit>, &'static str> {
    let r = d.replication();
    let n = r.n().value.unwrap_or(1);
    let (field, now, most) = match (r.scheme().value.unwrap_or(Scheme::None), is_write) {
        (Scheme::LeaderlessQuorum, false) => ("r", r.r().value, n),
        (_, false) => return Err("Only leaderless replication has a read quorum."),
        (Scheme::SingleLeaderSemisync, _) => ("k", r.k().value, n.saturating_sub(1)),
        (scheme, _) if scheme.is_consensus() || scheme == Scheme::LeaderlessQuorum => ("w", r.w().value, n),
        _ => return Err("This scheme has no write quorum to choose."),
    };
    let next = i64::try_from(now.unwrap_or(0) % most.max(1) + 1).unwrap_or(1);
    Ok(vec![Edit::set(format!("{}.replication.{field}", d.at), Value::from(next))])
}

impl Session {
    pub(crate) fn shows_sites(&self) -> bool {
        self.screen == Screen::Overview && self.map.sites.is_some()
    }

    pub(super) fn sites_open(&mut self) {
        let facts = self.map_facts();
        let (w, graph) = (facts.system(), &facts.scene().graph);
        let selected = self.selected().and_then(|path| graph.dataset_of(&w, graph.part_at(path)?));
        match selected.or_else(|| w.datasets().min_by_key(|d| d.stated().replication().is_none())) {
            None => self.status = Status::plain("No data yet. Press a to add a database."),
            Some(d) if columns(&d).is_empty() => self.status = Status::plain("No regions yet. Press 2 to state them."),
            Some(d) => self.sites_show(&d),
        }
    }

    /// Shows a dataset with the cursor on its first replica.
    fn sites_show(&mut self, d: &DatasetView<'_>) {
        let first = members(d).into_iter().min_by_key(|member| member.role != Role::Leader).map(|member| member.zone);
        let at = |(i, column): (usize, &crate::evaluation::map::sites::Column)| {
            Some((i, column.zones.iter().position(|z| Some(*z) == first)?))
        };
        let scenario =
            Scenario { cursor: columns(d).iter().enumerate().find_map(at).or(Some((0, 0))), ..Scenario::default() };
        self.map.sites = Some(Sites { dataset: *d.id, scenario, held: None, step: None });
        (self.map.table, self.map.mode) = (None, super::Mode::Select);
    }

    /// Tab: the next dataset.
    pub(super) fn sites_turn(&mut self) {
        let facts = self.map_facts();
        let w = facts.system();
        let now =
            self.map.sites.as_ref().and_then(|sites| w.stated().dataset().get_index_of(&sites.dataset)).unwrap_or(0);
        if let Some(d) = w.datasets().nth(now + 1).or_else(|| w.datasets().next()) {
            self.sites_show(&d);
        }
    }

    /// Esc: ends a trial, then a loss or a counterexample, then the view.
    pub(super) fn sites_back(&mut self) {
        let Some(sites) = &mut self.map.sites else { return };
        let calm = Scenario { cursor: sites.scenario.cursor, ..Scenario::default() };
        (sites.held, sites.step) = (None, None);
        if self.map.trial.take().is_some() {
            self.status = Status::plain("Trial values discarded");
        } else if std::mem::replace(&mut sites.scenario, calm.clone()) == calm {
            self.map.sites = None;
        }
    }

    /// Adds edits to the trial values.
    fn sites_try(&mut self, edits: Vec<Edit>) {
        let mut all: Vec<Edit> = self.map.trial.iter().flat_map(|trial| trial.edits.clone()).collect_vec();
        all.retain(|old| edits.iter().all(|new| new.path() != old.path()));
        let is_stated = |edit: &Edit| matches!(edit, Edit::Set { path, value } if self.doc.brief().get(path).as_ref() == Some(value));
        all.extend(edits.into_iter().filter(|edit| !is_stated(edit)));
        if let Err(why) = self.map_try(all) {
            self.status = Status::problem(why);
        }
    }

    /// The brief with the trial values, also while a worker calculates their results.
    pub(crate) fn sites_brief(&self) -> std::sync::Arc<crate::model::brief::Brief> {
        let waiting = self.map.trial.as_ref().filter(|trial| trial.facts.is_none());
        let tried = waiting.and_then(|trial| crate::model::brief::with_edits(self.doc.brief(), &trial.edits).ok());
        tried.map_or_else(|| self.map_facts().shared(), std::sync::Arc::new)
    }

    pub(super) fn sites_move(&mut self, across: isize, down: isize) {
        let brief = self.sites_brief();
        let w = crate::model::system::System::new(&brief);
        let Some((sites, d)) = self.map.sites.as_mut().and_then(|sites| w.dataset(&sites.dataset).map(|d| (sites, d)))
        else {
            return;
        };
        let (all, (column, row)) = (columns(&d), sites.scenario.cursor.unwrap_or_default());
        let column = lists::moved(column, across, all.len());
        let zones = all.get(column).map_or(&[][..], |column| &column.zones);
        let row = lists::moved(row, down, zones.len());
        sites.scenario.cursor = Some((column, row));
        let mut moved = members(&d);
        if let Some((member, zone)) = sites.held.and_then(|held| moved.get_mut(held)).zip(zones.get(row)) {
            member.zone = *zone;
            self.sites_try(placed(&d, &moved));
        }
    }

    /// A click on a zone, counted box by box. A second one picks up its replica, or puts it down.
    pub(super) fn sites_point(&mut self, index: usize) {
        let brief = self.sites_brief();
        let w = crate::model::system::System::new(&brief);
        let Some((sites, d)) = self.map.sites.as_mut().and_then(|sites| w.dataset(&sites.dataset).map(|d| (sites, d)))
        else {
            return;
        };
        let rows = |(i, column): (usize, crate::evaluation::map::sites::Column)| {
            (0..column.zones.len()).map(move |row| (i, row))
        };
        let target = columns(&d).into_iter().enumerate().flat_map(rows).nth(index);
        if std::mem::replace(&mut sites.scenario.cursor, target) == target {
            self.sites_on(Action::Toggle);
        } else {
            self.sites_move(0, 0);
        }
    }

    /// The first violated claim about the dataset on screen, with its steps.
    pub(crate) fn sites_counterexample(&self) -> Option<(String, Vec<Scene>)> {
        let (facts, id) = (self.map_facts(), self.map.sites.as_ref()?.dataset);
        let own = facts.claims().iter().filter(|one| (one.claim.at.kind, one.claim.at.id) == ("dataset", Some(id)));
        own.into_iter().find_map(|one| Some((one.claim.text.clone(), one.scenes()?)))
    }

    pub(super) fn sites_on(&mut self, action: Action) -> Vec<Effect> {
        let (brief, steps) = (self.sites_brief(), self.sites_counterexample().map(|(_, steps)| steps));
        let w = crate::model::system::System::new(&brief);
        let Some((sites, d)) = self.map.sites.as_mut().and_then(|sites| w.dataset(&sites.dataset).map(|d| (sites, d)))
        else {
            self.map.sites = None;
            return Vec::new();
        };
        let (column, row) = sites.scenario.cursor.unwrap_or_default();
        let column = columns(&d).into_iter().nth(column);
        let (zone, mut all) = (column.as_ref().and_then(|column| column.zones.get(row).copied()), members(&d));
        let here = |roles: &[Role]| {
            all.iter().position(|m| Some(m.zone) == zone && (roles.is_empty() || roles.contains(&m.role)))
        };
        let edits = match (action, column) {
            (Action::Back | Action::Forward, _) => {
                self.sites_move(if action == Action::Forward { 1 } else { -1 }, 0);
                return Vec::new();
            }
            (Action::Accept, _) if self.map.trial.is_some() => {
                sites.held = None;
                return self.map_keep();
            }
            (Action::Accept, _) if self.finished => return vec![Effect::Export { force: false }],
            (Action::Data, _) => {
                (self.map.sites, self.map.trial) = (None, None);
                return Vec::new();
            }
            (Action::Plan, _) => return self.ask_design(d.id),
            (Action::Add, _) => {
                let hint = "A region such as eu-west-1, a city, or a name of your own".to_owned();
                let entry = self.entry("New region".into(), hint, String::new(), Purpose::NameRegion);
                self.dialogs.push(Dialog::Entry(entry));
                return Vec::new();
            }
            (Action::Toggle, _) => {
                let was_held = sites.held.is_some();
                sites.held = here(&[]).filter(|_| !was_held);
                Err(match sites.held {
                    Some(_) => "Move it with the arrow keys. Enter keeps the placement.",
                    None if was_held => "",
                    None => "This zone has no replica. Press + to add one.",
                })
            }
            (Action::Fail, Some(column)) => {
                let (lost, own) = (&mut sites.scenario.lost, zone.map(|zone| Part::Zone(zone.to_string())));
                let was = (own.as_ref().is_some_and(|own| lost.contains(own)), lost.contains(&column.part));
                lost.retain(|part| Some(part) != own.as_ref() && *part != column.part);
                lost.extend(match was {
                    (_, true) => None,
                    (true, _) => Some(column.part),
                    _ => own.or(Some(column.part)),
                });
                Err("")
            }
            (Action::Cut, Some(column)) => {
                let cut = &mut sites.scenario.cut;
                if cut.contains(&column.part) {
                    cut.retain(|part| *part != column.part);
                } else {
                    cut.push(column.part);
                }
                Err("")
            }
            (Action::Later | Action::Earlier, _) => {
                let steps = steps.unwrap_or_default();
                let by = if action == Action::Later { 1 } else { -1 };
                sites.step = Some(sites.step.map_or(0, |step| lists::moved(step, by, steps.len())))
                    .filter(|_| !steps.is_empty());
                sites.scenario.acting = sites.step.map(|step| steps[step].replicas());
                Err(if steps.is_empty() { "No claim about this dataset has a counterexample." } else { "" })
            }
            (Action::Lead, _) => match here(&[Role::Replica]).zip(all.iter().position(|m| m.role == Role::Leader)) {
                Some((new, old)) => {
                    (all[new].role, all[old].role) = (Role::Leader, Role::Replica);
                    Ok(placed(&d, &all))
                }
                None => Err("Select a zone with a replica that can lead."),
            },
            (Action::Increase, _) => zone.ok_or("This region has no zones.").map(|zone| {
                let after = all.iter().take_while(|m| matches!(m.role, Role::Leader | Role::Replica)).count();
                all.insert(after, Member { zone, role: Role::Replica });
                placed(&d, &all)
            }),
            (Action::Decrease, _) => here(&[Role::Replica]).ok_or("This zone has no replica that can go.").map(|i| {
                all.remove(i);
                placed(&d, &all)
            }),
            (Action::ReadQuorum | Action::WriteQuorum, _) => next_quorum(&d, action == Action::WriteQuorum),
            _ => Err(""),
        };
        match edits {
            Ok(edits) => self.sites_try(edits),
            Err(message) => self.status = Status::plain(message),
        }
        Vec::new()
    }

    pub(in crate::app::session) fn sites_add_region(&mut self, name: &str) -> Result<Vec<Effect>, Error> {
        let name = name.trim().to_lowercase().replace(' ', "-");
        let path = self.free_path("region", &name)?;
        self.map.trial = None;
        self.change(
            &format!("new region {name}"),
            &["a", "b", "c"].map(|zone| Edit::create(format!("{path}.zone.{zone}"))),
        )
    }

    /// Lists the designs for a dataset, or says why there is none.
    pub(in crate::app::session) fn ask_design(&mut self, dataset: &str) -> Vec<Effect> {
        let row = |design: &Candidate| (design.description.clone(), format!("{}.", capital(&design.in_numbers())));
        match &*self.facts.plan(self.doc.brief(), dataset) {
            Ok(plan) if !plan.designs.is_empty() => self.dialogs.push(Dialog::Pick(Pick {
                title: format!("Designs for {dataset}"),
                hint: plan.notes.first().cloned().unwrap_or_default(),
                items: plan.designs.iter().map(row).collect_vec(),
                purpose: Purpose::Design(dataset.to_owned()),
                ..Pick::default()
            })),
            Ok(plan) => self.status = Status::problem(plan.notes.first().cloned().unwrap_or_default()),
            Err(why) => self.status = Status::problem(why),
        }
        Vec::new()
    }

    pub(in crate::app::session) fn take_design(&mut self, dataset: &str, index: usize) -> Result<Vec<Effect>, Error> {
        let edits = self.facts.design(self.doc.brief(), dataset, index + 1).unwrap_or_default();
        self.map.trial = None;
        let effects = self.change(&format!("design of {dataset}"), &edits)?;
        let facts = self.map_facts();
        facts.system().dataset(dataset).iter().for_each(|d| self.sites_show(d));
        self.status = Status::good("The design is applied, and the others are recorded as options. Press z to undo.");
        Ok(effects)
    }
}
