//! The workloads and the messages from outside, each with what its requests need and how long they wait.

use super::model::Link;
use super::path_times::PathTimes;
use super::policy::Policy;
use crate::evaluation::numbers::prelude::*;
use crate::model::system::callees::EdgeKind;
use crate::model::system::load::{self, Routes, Use};

/// A source of the routes, with the facts that decide its responses.
#[derive(Debug)]
pub(super) struct Source {
    pub at: FieldRef,
    pub entry: usize,
    /// The rate that stated values prove; 0 if there is none.
    pub per_s: f64,
    /// Its stated mean rate.
    pub mean_per_s: Option<f64>,
    pub policy: Policy,
    /// The coefficient of variation of its service times.
    pub variation: f64,
    /// Its own service time at its entry, unless that service states one.
    pub work_ms: Option<f64>,
    /// By edge.
    pub uses: Vec<Use>,
    /// By part: whether its requests arrive there, and whether they fail without it.
    pub reaches: Vec<bool>,
    pub needs: Vec<bool>,
    pub path: PathTimes,
}

impl Source {
    pub fn new(w: &System<'_>, routes: &Routes, route: &load::Source, links: &[Link]) -> Self {
        let is_needed = |edge: usize| links[edge].edge.kind == EdgeKind::Waits && !links[edge].policy.is_optional;
        let mut own = Self {
            at: route.at,
            entry: route.entry,
            per_s: route.proven,
            mean_per_s: route.mean,
            policy: Policy::default(),
            variation: 1.0,
            work_ms: None,
            uses: route.uses.clone(),
            reaches: routes.reached(route, &|_| true),
            needs: routes.reached(route, &is_needed),
            path: PathTimes::new(w, route.at, links),
        };
        if let Some(x) = w.workload(route.at.name()).filter(|x| x.at == route.at) {
            own.policy = Policy::of_clients(&x);
            own.variation = x.service_cv().value.unwrap_or(1.0);
            let entry = w.service_at(route.entry).filter(|s| s.at == w.network().parts[route.entry]);
            if entry.is_some_and(|s| !s.service_time_mean().stated()) {
                own.work_ms = x.service_time_mean().value.map(Span::get);
            }
        }
        own
    }

    pub fn is_workload(&self) -> bool {
        self.at.kind == "workload"
    }
}
