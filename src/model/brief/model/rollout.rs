//! The fields of phases, changes, change paths, risks: declarations only.

use super::prelude::*;
use crate::model::brief::scalars::MARKDOWN;

record! {
    /// Part of a phase: rollback.
    Rollback {
        /// How the change is rolled back.
        how: String = D range (1.0, 200.0);
        /// Duration of the rollback.
        time: Span = D range (0.0, f64::INFINITY);
        /// Whether data written in the meantime is kept.
        data_safe: bool = D default "false";
        /// Whether the phase is irreversible.
        point_of_no_return: bool = D default "false";
    }
}

record! {
    /// A phase of the rollout.
    Phase {
        /// Position among the phases.
        order: u64 = D range (1.0, 100.0) unstated "file order";
        /// Type of phase.
        kind: PhaseKind = D unstated "full" default r#""full""# suggest "shadow, canary, zone, region, full";
        /// Share of the traffic.
        share: Fraction = H range (0.0, 1.0) unstated "as suggested for its kind" remark "full 100%" suggest "shadow 0, canary 1 %, 10 %, 50 %, 100 %";
        /// Bake time: how long the phase is observed before the next one.
        bake: Span = H range (0.0, f64::INFINITY) unstated "60min" default r#""60min""# suggest "60min, 24h, 24h";
        /// Entry gate: what must hold before the phase starts.
        entry_gate: String = H range (1.0, 200.0) effect Recorded;
        /// Exit gate: metric and threshold that must hold before the next phase.
        exit_gate: String = H range (1.0, 200.0) remark "ROL-01 fires without it";
        /// Rollback procedure and its duration.
        rollback: Rollback = H remark "ROL-01 fires without it; where Q43 is unsure: time 15min, data_safe false, point_of_no_return false" suggest "flag off, 1min";
        /// Whether a backup is taken before the phase.
        backup_taken: bool = D unstated "false" default "false" suggest "true before data moves";
        /// Whether the phase was rehearsed.
        dry_run: bool = D unstated "false" default "false" suggest "true for one_way";
        /// Feature flag that controls the change.
        flag: String = O range (1.0, 80.0) unstated "none" effect Recorded;
        /// Values that hold from this phase on, by the paths of their fields.
        set: Changes = O since 5;
        /// Move that the phase belongs to.
        r#move: Ref<ToMove> = O since 5 unstated "the only move";
    }
}

record! {
    /// A move of data while it is in use.
    Move {
        /// Dataset that has the data today.
        from: Ref<ToDataset> = O;
        /// Dataset that gets it; the same one for other shards or servers.
        to: Ref<ToDataset> = O;
        /// Services that switch to the target.
        services: Vec<Ref<ToService>> = O since 6 unstated "those that a phase points at the target, else all users of the source";
        /// Measured speed of the backfill.
        copy_rate: Bandwidth = O range (1.0, f64::INFINITY) remark "the time of the move stays open without it";
        /// Measured rate at which the target applies logged changes.
        apply_rate: Rate = O range (0.001, f64::INFINITY) remark "the time of the move stays open without it";
        /// Time for which the source keeps its log of changes.
        log_retention: Span = O range (0.0, f64::INFINITY) remark "the time of the move stays open without it";
        /// Whether the target refuses a write that is older than its row.
        versions: bool = O unstated "false";
        /// Whether both stores keep the version of a deleted row, and the backfill copies it.
        tombstones: bool = O unstated "false";
        /// Whether a failed second write is repeated before the client gets its answer.
        repair: bool = O unstated "false";
        /// Whether the target has planner statistics and warm caches before it serves reads.
        warmed_up: bool = O remark "ROL-12 waits for it";
    }
}

record! {
    /// A change with its owner, guardrail and rollback.
    Change {
        /// Affected service, file or configuration key.
        target: Vec<String> = H effect Recorded;
        /// Type of change: code, configuration, schema, infrastructure or data.
        kind: ChangeKind = D unstated "code" default r#""code""# effect Recorded;
        /// Other affected areas: schema, quorum or clients.
        touches: Vec<Touches> = D unstated "by kind" remark "schema for schema, quorum for a replication field, else none";
        /// Number of voters changed in one step.
        voters_at_once: u64 = H when "if touches quorum" range (0.0, 1000.0) was (0.0, 15.0) unstated "2 if touches quorum, else moot" suggest "1 (Raft paper)";
        /// State before the change.
        before: String = O range (0.0, 200.0) effect Recorded;
        /// State after the change.
        after: String = O range (0.0, 200.0) effect Recorded;
        /// Values and fields that it changes; the brief is also calculated with those of all changes.
        set: Changes = O since 7;
        /// Person responsible for the change and its rollback.
        owner: String = H range (1.0, 80.0) remark "CHG-01 fires without it";
        /// Guardrail: what must not get worse, and where it is measured.
        guardrail: String = H range (1.0, 200.0) remark "CHG-02 fires without it";
        /// How the change is rolled back.
        rollback: String = H range (1.0, 200.0) remark "CHG-02 fires without it";
        /// Risk of the change.
        risk: ChangeRisk = D unstated "med" default r#""med""# effect Recorded;
        /// Whether the change can be undone.
        reversible: bool = D unstated "false" default "false";
        /// Changes that must come first.
        depends_on: Vec<Ref<ToChange>> = O unstated "none";
        /// Phase that includes the change.
        phase: Ref<ToPhase> = D unstated "the last";
        /// Findings that the change resolves.
        findings: Vec<Ref<ToFinding>> = O unstated "none";
        /// Risks that it addresses, in place of their suggested fixes.
        r#for: Vec<Ref<ToRisk>> = O since 7 unstated "those whose checks its `set` mends";
    }
}

record! {
    /// Part of a change_path: stop.
    Stop {
        /// How a change is stopped.
        how: String = D range (1.0, 200.0) effect Recorded;
        /// How long the stop takes.
        time: Span = D range (0.0, f64::INFINITY);
    }
}

record! {
    /// A deployment path to production.
    ChangePath {
        /// Type of deployment: releases, configuration, policy data, certificates and so on.
        kind: ChangePathKind = D effect Recorded;
        /// Number of zones or cells reached in one step.
        fault_domains_per_step: u64 = H range (1.0, f64::INFINITY) unstated "all" remark "ROL-06 fires without it" suggest "1";
        /// Bake time of each step.
        bake: Span = H range (0.0, f64::INFINITY) unstated "0s" default r#""0s""# suggest "30min";
        /// Whether the next step starts automatically.
        automatic: bool = D unstated "true" default "true" effect Recorded;
        /// How a bad deployment is stopped.
        stop: Stop = D;
    }
}

record! {
    /// A known risk.
    Risk {
        /// Its consequence, in one sentence.
        headline: String = O since 7 range (1.0, 200.0) effect Recorded;
        /// Checks that measure it; it is settled once they all hold.
        checks: Vec<Ref<ToCheck>> = O since 7 unstated "none";
        /// Findings that it stands for, each by its key or its rule.
        findings: Vec<Ref<ToStatement>> = O since 7 unstated "none";
        /// Why it is left as it is.
        accepted: String = O since 7 range (1.0, 400.0);
        /// How to reproduce it.
        test: String = O since 7 range (1.0, 400.0) unstated "a suggested test" effect Recorded;
        /// The result with which that test passes.
        passes_if: String = O since 7 range (1.0, 400.0) unstated "the limit of its check" effect Recorded;
        /// What sort of risk it is.
        kind: RiskKind = D effect Recorded;
        /// The event and its harm, in Markdown.
        text: String = H range (1.0, MARKDOWN) was (1.0, 200.0) effect Recorded;
        /// Likelihood, from 1 (low) to 5 (high).
        likelihood: u64 = D range (1.0, 5.0) unstated "3" default "3" effect Recorded;
        /// Impact, from 1 (low) to 5 (high).
        impact: u64 = D range (1.0, 5.0) unstated "3" default "3" effect Recorded;
        /// Measure that reduces the likelihood or the impact.
        mitigation: String = H range (1.0, MARKDOWN) was (1.0, 200.0) effect Recorded;
        /// Metric or alert that detects it.
        detection: String = H range (1.0, MARKDOWN) was (1.0, 200.0) effect Recorded;
        /// Person responsible for the risk.
        owner: String = D range (1.0, 80.0) effect Recorded;
        /// Risk that remains after the mitigation.
        residual: String = O range (0.0, MARKDOWN) was (0.0, 200.0) effect Recorded;
    }
}
