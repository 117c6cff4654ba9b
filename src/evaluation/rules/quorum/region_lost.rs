//! QUO-03: a tolerated loss of a region removes the quorum.

use super::place::{judge, regions};
use crate::evaluation::rules::prelude::*;

rule!(
    "QUO-03" "region-holds-quorum" Error Never Outage, "a tolerated region loss removes the quorum", topic LostPlace, breaks [Recovery, RegionLoss],
    headline "the loss of a region stops {part}"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    judge(rule, w, out, FailureMode::RegionLoss, region_of, &regions(w));
}
