//! The entities of a brief that each step uses.

use dsbench_flows::syntax::{Form, Item, Kind, Request, flatten};

use crate::collect::CollectVec;
use crate::model::brief::{FlowSteps, Id};
use crate::model::system::facts::CallView;
use crate::model::system::{FieldRef, System};

/// A step on a dataset, queue, service or lock.
#[derive(Debug)]
pub(crate) struct Use {
    pub flow: Id,
    pub service: Option<Id>,
    /// Whether a client or a caller starts its flow.
    pub is_in_request: bool,
    pub item: Item,
    pub part: FieldRef,
    /// The calls of the brief that carry it.
    pub calls: Vec<FieldRef>,
}

impl Use {
    pub fn is_at_replica(&self) -> bool {
        self.item.request().is_some_and(|request| request.at_replica)
    }

    pub fn is_transaction(&self) -> bool {
        matches!(self.item.kind, Kind::Transaction { .. })
    }

    pub fn is_write(&self) -> bool {
        self.item.request().is_some_and(Request::is_write)
    }

    /// Whether a call or message has the argument `key`; `None` for other steps.
    pub fn has_key(&self) -> Option<bool> {
        let Form::Named { arguments, .. } = &self.item.request()?.form else { return None };
        Some(arguments.iter().any(|(name, _)| name.name() == "key"))
    }
}

impl System<'_> {
    /// In the order of the flows and their steps.
    pub(crate) fn uses(&self) -> &[Use] {
        self.memo.uses.get_or_init(|| {
            let of_flow = self.written().flow.iter().flat_map(|(id, flow)| {
                let body = flow.body();
                flatten(&body).into_iter().filter_map(|item| self.use_of(*id, flow, item)).collect_vec()
            });
            of_flow.collect_vec()
        })
    }

    /// Whether a flow waits for this call and for another one, each in its turn.
    pub(crate) fn is_called_in_turn(&self, call: FieldRef) -> bool {
        let calls = || self.uses().iter().filter(|step| step.is_in_request && step.part.kind == "service");
        calls().any(|own| {
            own.calls.contains(&call) && calls().any(|other| other.flow == own.flow && other.item.line != own.item.line)
        })
    }

    fn use_of(&self, flow: Id, own: &FlowSteps, item: &Item) -> Option<Use> {
        let (service, is_in_request) =
            (own.service.as_ref().map(|service| service.id), own.on.as_ref().is_none_or(|on| on == "call"));
        let (name, kinds): (_, &[&'static str]) = match (&item.kind, item.request()) {
            (Kind::Transaction { store, .. }, _) => (store, &["dataset"]),
            (Kind::Lock { name, .. }, _) => (name, &["lock"]),
            (_, Some(request)) if matches!(request.form, Form::Command) => (&request.part, &["dataset", "service"]),
            (_, request) => (&request?.part, &["queue", "service"]),
        };
        let (kind, id) = kinds.iter().find_map(|kind| Some((*kind, self.written().part(kind, &name.name())?)))?;
        let carries = |call: &CallView<'_>| match (kind, &call.raw.queue) {
            ("queue", Some(queue)) => queue.id == id,
            ("service" | "dataset", None) => call.raw.to.as_deref() == Some(&*id),
            _ => false,
        };
        let calls =
            service.iter().flat_map(|from| self.calls_from(from)).filter(carries).map(|call| call.at).collect_vec();
        Some(Use { flow, service, is_in_request, item: item.clone(), part: FieldRef::entity(kind, &id), calls })
    }
}
