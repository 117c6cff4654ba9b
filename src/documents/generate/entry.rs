//! The place at which an objective is measured and a load test enters: the workload and its first server.

use crate::model::brief::ServiceRole;
use crate::model::system::facts::{ServiceView, SloView, WorkloadView};

/// The workload of an objective: the stated one, else the only one of the brief.
pub(super) fn workload_of<'a>(slo: &SloView<'a>) -> Option<WorkloadView<'a>> {
    match slo.workload().value {
        Some(id) => slo.system().workload(&id),
        None => only(slo.system().workloads()),
    }
}

/// The first server of a workload: its entry service, or the only callee if the entry is a client.
pub(super) fn server_of<'a>(workload: &WorkloadView<'a>) -> Option<ServiceView<'a>> {
    let entry = workload.system().service(&workload.entry_service().value?)?;
    if !is_client(&entry) {
        return Some(entry);
    }
    only(workload.system().calls_from(entry.id).filter(|call| call.made_for(workload.id)))?.callee()
}

/// Whether a service is an app or a device outside the system.
pub(super) fn is_client(service: &ServiceView<'_>) -> bool {
    service.role().value == Some(ServiceRole::Client)
}

fn only<T>(mut all: impl Iterator<Item = T>) -> Option<T> {
    all.next().filter(|_| all.next().is_none())
}
