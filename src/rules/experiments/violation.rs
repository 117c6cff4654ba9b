//! CHA-06: the model check found a violation of a claim.

use crate::rules::prelude::*;

rule!("CHA-06" "model-check-contradicts" Warn Never Data, "the model check found a violation of a claim", topic Experiments);

/// Reports nothing: a search takes too long for interactive checks, so `dsbench verify` adds these findings.
fn check(_: &'static Rule, _: &System<'_>, _: &mut Out<'_>) {}
