//! The loss of a machine or a zone as rules treat it: it happens whether the brief mentions it or not.

use super::claims::{set, table};
use super::out::Finding;
use super::rule::Severity;
use crate::model::brief::{Edit, FailureMode, Stance, Value};
use crate::model::system::facts::FailureView;
use crate::model::system::{FieldRef, Origin, Provenance, System};
use crate::text::Phrase;

/// A loss that the brief does not accept.
pub(super) struct Loss<'a> {
    mode: FailureMode,
    /// The failure that describes it, with or without a stance.
    pub failure: Option<FailureView<'a>>,
    /// Whether the brief promises to tolerate it.
    pub tolerated: bool,
}

impl<'a> Loss<'a> {
    /// None if the brief accepts the loss for this entity, or does not mention the loss of a region.
    pub fn expected(w: &'a System<'a>, mode: FailureMode, entity: &FieldRef, t: &mut Provenance) -> Option<Self> {
        let failure = w.failure_of(&[mode], entity);
        let stance = failure.as_ref().map(FailureView::stance).filter(|stance| !stance.absent());
        let Some(stance) = stance else {
            let common = matches!(mode, FailureMode::NodeLoss | FailureMode::ZoneLoss);
            return common.then_some(Self { mode, failure, tolerated: false });
        };
        let tolerant = matches!(stance.value, Some(Stance::TolerateTransparent | Stance::TolerateDegraded));
        (tolerant && stance.origin != Origin::NotApplicable).then(|| {
            t.take(stance);
            Self { mode, failure, tolerated: true }
        })
    }

    /// A broken promise is an error; a loss that the brief does not mention is a warning.
    pub fn severity(&self) -> Severity {
        if self.tolerated { Severity::Error } else { Severity::Warn }
    }

    /// Adds the fix that accepts the loss for the entity of a finding.
    pub fn accepted(&self, w: &System<'_>, finding: Finding, text: impl Into<Phrase>) -> Finding {
        if let Some(failure) = &self.failure {
            let edits = vec![set(&failure.at, "stance", "fail_stop")];
            return finding.because(failure.at.field("stance")).fix(0, text, edits);
        }
        let (entity, mode) = (finding.at[0], self.mode.word());
        let id = format!("{}-{}", entity.id.as_deref().unwrap_or(entity.kind), mode.replace('_', "-"));
        if !crate::model::brief::is_id(&id) || w.stated().failure().contains_key(id.as_str()) {
            return finding;
        }
        let scope = Value::Array(vec![entity.to_string().into()]);
        let row = table([("mode", mode.into()), ("scope", scope), ("stance", "fail_stop".into())]);
        finding.fix(0, text, vec![Edit::set(format!("failure.{id}"), row)])
    }
}
