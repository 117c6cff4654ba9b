//! The tolerated losses of zones and regions that can take acknowledged writes with them.

use super::{Event, events};
use crate::evaluation::numbers::prelude::*;
use crate::model::system::loss::{Exposure, Part};

/// A case of a tolerated failure in which writes may exist only on the lost replicas.
pub(crate) struct ExposedWrites<'a> {
    pub failure: FailureView<'a>,
    pub lost: Vec<Part>,
    pub exposure: Exposure,
    pub trace: Provenance,
}

/// The most certain such case; without one, `t` receives the inputs that rule it out.
pub(crate) fn exposed_writes<'a>(d: &DatasetView<'a>, t: &mut Provenance) -> Option<ExposedWrites<'a>> {
    let mut found: Option<ExposedWrites<'a>> = None;
    for failure in d.system().failures().filter(|f| f.is_tolerated() && f.strikes(&d.at)) {
        let cases = events(&failure, &mut Provenance::new()).into_iter().flat_map(|(events, _)| events);
        for lost in cases.filter_map(|event| if let Event::Places(lost) = event { Some(lost) } else { None }) {
            let mut trace = Provenance::new();
            let Some(exposure) = d.exposure(&lost, &mut trace) else {
                t.extend(&trace);
                continue;
            };
            if found.as_ref().is_none_or(|first| !first.trace.is_proven() && trace.is_proven()) {
                found = Some(ExposedWrites { failure: failure.clone(), lost, exposure, trace });
            }
        }
    }
    found
}
