//! The rules that configuration files can decide, in the order of listing, with the words of those files.

use super::reach::Reach;

/// The evidence that makes a finding of a rule count.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Proof {
    /// Settings and the defaults of their products can prove an error.
    Files,
    /// Only settings can, because programs often replace the defaults.
    Stated,
    /// The harm needs an event that no file states, so it is a warning at most.
    Never,
    /// It is a warning although an answer could settle it.
    Likely,
    /// It is listed even as advice.
    Advice,
}

/// A rule as a scan reports it.
pub(super) struct Check {
    pub rule: &'static str,
    pub proof: Proof,
    /// The title for one entity and for several; `{}` is the name or the number. Empty for that of the rule.
    pub one: &'static str,
    pub many: &'static str,
    /// Whether the message of the rule adds to the title.
    pub detail: bool,
    /// Whether it is about the loss of a machine, which compose cannot survive in any case.
    pub of_machines: bool,
    /// Whether it counts for the entity with this id.
    pub applies: fn(&Reach, &str) -> bool,
    /// Fixes that replace a value by a word: a part of the key, the value and its replacement.
    pub swaps: &'static [(&'static str, &'static str, &'static str)],
    /// The end of a fix that changes a value.
    pub or: &'static str,
    /// The fix where no value can be changed, for Kubernetes and for other platforms.
    pub in_pods: &'static str,
    pub elsewhere: &'static str,
}

const fn check(rule: &'static str, proof: Proof, one: &'static str, many: &'static str) -> Check {
    let (swaps, applies) = (&[], |_: &Reach, _: &str| true);
    Check {
        rule,
        proof,
        one,
        many,
        detail: true,
        of_machines: false,
        applies,
        swaps,
        or: "",
        in_pods: "",
        elsewhere: "",
    }
}

pub(super) static CHECKS: &[Check] = &[
    Check {
        or: ", or a connection pooler",
        ..check(
            "OVL-09",
            Proof::Files,
            "clients can open more connections than {} accepts",
            "clients can open more connections than {} databases accept",
        )
    },
    check(
        "OVL-11",
        Proof::Files,
        "{} redelivers messages that are still processed",
        "{} queues redeliver messages that are still processed",
    ),
    check("OVL-20", Proof::Files, "the consumer of {} is throttled", "the consumers of {} queues are throttled"),
    Check {
        detail: false,
        swaps: &[("retention", "0", "7"), ("enabled", "false", "true"), ("recovery", "false", "true")],
        elsewhere: "turn on backups, unless another store can rebuild the data",
        ..check("DUR-03", Proof::Likely, "the backups of {} are turned off", "the backups of {} stores are turned off")
    },
    Check {
        detail: false,
        of_machines: true,
        applies: |reach, id| !reach.is_store(id),
        in_pods: "replicas: 2, if the program can run twice",
        ..check(
            "PRT-11",
            Proof::Never,
            "requests need the only instance of {}",
            "{} services on a request path have one instance",
        )
    },
    Check {
        detail: false,
        of_machines: true,
        applies: Reach::is_used,
        swaps: &[("multi", "false", "true")],
        in_pods: "add a standby with automatic failover, or use a managed store",
        elsewhere: "add a standby in another zone, with automatic failover",
        ..check(
            "FLV-09",
            Proof::Never,
            "{} has one copy, so one lost machine stops it",
            "{} stores have one copy, so one lost machine stops them",
        )
    },
    Check {
        detail: false,
        of_machines: true,
        applies: Reach::is_used,
        swaps: &[("failover", "false", "true")],
        elsewhere: "turn on automatic failover, such as Sentinel for Redis",
        ..check(
            "FLV-11",
            Proof::Never,
            "{} has replicas, but none takes over from a lost primary",
            "{} stores have replicas, but no failover",
        )
    },
    Check {
        in_pods: "maxUnavailable: 1, with at least 2 replicas",
        ..check(
            "LIF-08",
            Proof::Files,
            "the disruption budget of {} does not fit its instances",
            "the disruption budgets of {} services do not fit their instances",
        )
    },
    Check {
        swaps: &[("type", "Recreate", "RollingUpdate")],
        or: ", if two versions can run together",
        in_pods: "maxUnavailable: 0 and maxSurge: 1",
        ..check("LIF-09", Proof::Never, "every rollout stops {}", "every rollout stops {} services")
    },
    Check {
        in_pods: "strategy: { type: Recreate }",
        ..check(
            "LIF-10",
            Proof::Never,
            "{} can start two instances on one volume",
            "{} services can start two instances on one volume",
        )
    },
    Check {
        applies: Reach::is_on_path,
        in_pods: "a terminationGracePeriodSeconds above the sleep and the longest request",
        ..check(
            "LIF-03",
            Proof::Files,
            "{} is killed before it stops serving",
            "{} services are killed before they stop serving",
        )
    },
    Check {
        detail: false,
        in_pods: "add a readinessProbe; without it, requests fail in every rollout",
        ..check(
            "LIF-11",
            Proof::Never,
            "{} gets requests before it is ready",
            "{} services get requests before they are ready",
        )
    },
    Check {
        applies: |reach, id| reach.is_on_path(id) && !reach.is_store(id),
        in_pods: "a higher failureThreshold in the livenessProbe",
        ..check(
            "LIF-05",
            Proof::Never,
            "liveness restarts {} before readiness can relieve it",
            "liveness restarts {} services before readiness can relieve them",
        )
    },
    check("LIF-01", Proof::Stated, "", ""),
    check("DDL-01", Proof::Stated, "", ""),
    check("DDL-02", Proof::Stated, "", ""),
    check(
        "DDL-08",
        Proof::Never,
        "{} works longer than its caller waits",
        "{} services work longer than their callers wait",
    ),
    check("RTY-02", Proof::Stated, "", ""),
    check(
        "OVL-10",
        Proof::Never,
        "{} cannot set a failing message aside",
        "{} queues cannot set a failing message aside",
    ),
    check("OVL-15", Proof::Stated, "", ""),
    check("QUO-14", Proof::Stated, "", ""),
    check("QUO-07", Proof::Never, "", ""),
    Check {
        detail: false,
        in_pods: "topologySpreadConstraints on topology.kubernetes.io/zone",
        ..check(
            "PRT-13",
            Proof::Advice,
            "all instances of {} may share a machine",
            "{} services may have all their instances on one machine",
        )
    },
];

/// A text in the words of Kubernetes.
pub(super) fn in_cluster(text: &str) -> String {
    let word = |word: &str| {
        let bare = word.trim_end_matches([',', ';']);
        let other = match bare {
            "instance" => "pod",
            "instances" => "pods",
            "machine" => "node",
            "machines" => "nodes",
            _ => bare,
        };
        format!("{other}{}", &word[bare.len()..])
    };
    text.split(' ').map(word).collect::<Vec<_>>().join(" ").replace("an pod", "a pod")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_check_is_a_rule_that_runs_alone_and_is_in_the_manual() {
        for check in CHECKS {
            let rule = crate::rules::rule(check.rule).unwrap();
            assert!(rule.reads.is_empty() && !rule.looks_back, "{}", check.rule);
            assert!(include_str!("../../reference/scan.md").contains(check.rule), "{}", check.rule);
        }
    }
}
