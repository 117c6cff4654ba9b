//! The protections of a station, and the design without each of them.

use dsbench_simulation::model::{Call, Discipline, Failure, Model, NEVER, UNLIMITED};

use super::build::{Design, Flow};

/// A protection of a call in words, and its removal.
type Removal = (&'static str, fn(&mut Call));

const OF_CALLS: [Removal; 5] = [
    ("the retry budget of", |call| (call.guards.budget, call.guards.max_retries) = (None, None)),
    ("the cancellation by", |call| call.cancels = false),
    ("the breaker of", |call| (call.guards.breaker, call.guards.ejection) = (None, None)),
    ("the limit on", |call| (call.guards.pool, call.guards.gates, call.guards.throttle) = (None, Vec::new(), None)),
    ("not retrying timeouts at", |call| {
        let is_new = call.attempts > 1 && !call.retry_on.contains(&Failure::Timeout);
        call.retry_on.extend(is_new.then_some(Failure::Timeout));
    }),
];

/// Each protection in words that follow "because of", with the design that lacks it.
pub(super) fn protections(design: &Design, station: usize) -> Vec<(String, Design)> {
    let mut all = Vec::new();
    let mut add = |words: String, remove: &dyn Fn(&mut Model)| {
        let mut model = design.model.clone();
        remove(&mut model);
        if model != design.model {
            all.push((words, Design { flow: Flow::new(&model), model, ..design.clone() }));
        }
    };
    let name = design.stations[station].name();
    add(format!("the short queue of {name}"), &|model| {
        (model.stations[station].bound, model.stations[station].max_age) = (UNLIMITED, NEVER);
    });
    add(format!("the order of the queue of {name}"), &|model| model.stations[station].discipline = Discipline::Fifo);
    add(format!("the limits of {name}"), &|model| {
        let own = &mut model.stations[station];
        (own.shed_from, own.gates, own.drops_abandoned) = (UNLIMITED, Vec::new(), false);
    });
    for call in design.calls_to(station) {
        for (words, remove) in OF_CALLS {
            add(format!("{words} {}", design.calls[call]), &|model| remove(&mut model.calls[call]));
        }
        if let Some(cache) = design.model.calls[call].cache {
            add(format!("the stampede guard of {}", design.caches[cache]), &|model| {
                model.caches[cache].coalesces = false;
            });
        }
    }
    add("clients that wait for their answers".to_owned(), &|model| {
        for workload in &mut model.workloads {
            workload.closed = None;
        }
    });
    all
}
