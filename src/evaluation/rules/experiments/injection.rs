//! The failure to inject for each failure mode.

use crate::evaluation::rules::prelude::*;

/// The entry of the experiment catalogue for a failure mode, and what to inject.
pub fn injection(mode: FailureMode) -> (&'static str, &'static str) {
    use FailureMode as M;
    match mode {
        M::ProcessCrash => ("E01", "kill one instance with SIGKILL under load"),
        M::NodeLoss => ("E02", "power off one node under load"),
        M::ZoneLoss => ("E04", "isolate one zone from the network"),
        M::PartitionFull => ("E05", "partition the network into a majority and a minority"),
        M::PartitionPartial => ("E07", "drop the traffic in one direction"),
        M::LinkSlow => ("E08", "add 100 ms of latency to one link"),
        M::DepSlow => ("E08", "delay each response of the dependency by 100 ms"),
        M::MsgLoss | M::MsgDup | M::MsgReorder => ("E09", "drop, duplicate and reorder 5% of packets"),
        M::ClockStep | M::ClockDrift => ("E10", "step the clock of one node"),
        M::ProcessPause => ("E11", "pause the lock holder for longer than its lease"),
        M::DiskStall => ("E12", "delay all writes of one disk"),
        M::OsCrash | M::PowerLoss => ("E13", "cut the power of one replica and lose what it has not flushed"),
        M::DiskLoss | M::BitRot => ("E13", "wipe the disk of one replica"),
        M::DepDown => ("E14", "return errors for every request to the dependency"),
        M::Overload => ("E15", "send twice the peak load for ten minutes, then the peak load"),
        M::MembershipChange => ("E19", "replace a group member under load"),
        M::RegionLoss => ("E20", "disconnect one region and redirect its traffic"),
        M::ConfigPush | M::OperatorError => ("E22", "deploy a faulty change and roll it back"),
        _ => ("", "cause the failure itself, with the smallest possible scope"),
    }
}
