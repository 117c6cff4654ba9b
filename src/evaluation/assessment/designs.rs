//! The plan for a dataset, which is calculated once for a state of a brief.

use std::sync::{Arc, Mutex, PoisonError};

use super::Assessment;
use crate::evaluation::plan::{self, Plan, Request};
use crate::model::brief::Brief;

pub(crate) type Planned = Arc<Result<Plan, plan::Error>>;

/// The plans so far, by dataset.
#[derive(Debug, Default)]
pub(super) struct Plans(Mutex<Vec<(String, Planned)>>);

impl Assessment {
    /// `brief` is the assessed one, or that one with later answers.
    pub(crate) fn plan(&self, brief: &Brief, dataset: &str) -> Planned {
        let planned =
            || Arc::new(plan::plan(brief, Request { dataset: Some(dataset), provider: None, today: self.today }));
        if brief != self.brief() {
            return planned();
        }
        let mut all = self.plans.0.lock().unwrap_or_else(PoisonError::into_inner);
        let at = all.iter().position(|(id, _)| id == dataset).unwrap_or_else(|| {
            all.push((dataset.to_owned(), planned()));
            all.len() - 1
        });
        Arc::clone(&all[at].1)
    }
}
