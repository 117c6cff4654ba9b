//! QUO-04: a loss of a zone removes the quorum, or the placement is incomplete.

use super::place::{judge, regions, whole};
use super::unplaced::unplaced;
use crate::evaluation::rules::prelude::*;

rule!(
    "QUO-04" "zone-holds-quorum" Error Justified Outage, "the loss of a zone can remove the quorum", suppressed_by ["QUO-03", "QUO-07"], topic LostPlace, breaks [Recovery, ZoneLoss],
    headline "the loss of a zone can stop {part}"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let zones: Vec<Vec<String>> = regions(w).into_iter().flatten().map(|zone| vec![zone]).collect_vec();
    judge(rule, w, out, FailureMode::ZoneLoss, whole, &zones);
    unplaced(rule, w, out);
}
