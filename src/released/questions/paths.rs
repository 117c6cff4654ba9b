//! The paths through the questions: which come first for a trigger, which diagnosis precedes them, what follows.

#[derive(Debug)]
pub struct PathOf {
    pub name: &'static str,
    /// Walks the questions of another path.
    pub same_as: Option<&'static str>,
    /// The path that follows for what is still open.
    pub then: Option<&'static str>,
    /// Diagnose trees that come first.
    pub diagnose: &'static [&'static str],
    /// Ids, in the order in which they are asked.
    pub questions: &'static [&'static str],
}

const fn path(
    name: &'static str,
    then: Option<&'static str>,
    diagnose: &'static [&'static str],
    questions: &'static [&'static str],
) -> PathOf {
    PathOf { name, same_as: None, then, diagnose, questions }
}

const FULL: Option<&str> = Some("full");

const EVERY: &[&str] = &[
    "Q79", "Q49", "Q50", "Q77", "Q02", "Q03", "Q04", "Q05", "Q52", "Q09", "Q53", "Q54", "Q10", "Q11", "Q08", "Q13",
    "Q51", "Q16", "Q17", "Q12", "Q18", "Q20", "Q21", "Q61", "Q66", "Q14", "Q15", "Q27", "Q68", "Q67", "Q22", "Q23",
    "Q19", "Q24", "Q25", "Q71", "Q26", "Q28", "Q29", "Q31", "Q32", "Q33", "Q30", "Q60", "Q63", "Q34", "Q35", "Q62",
    "Q36", "Q38", "Q06", "Q07", "Q39", "Q40", "Q41", "Q37", "Q55", "Q56", "Q57", "Q42", "Q58", "Q59", "Q72", "Q76",
    "Q46", "Q45", "Q64", "Q65", "Q70", "Q78", "Q43", "Q44", "Q69", "Q47", "Q73", "Q80", "Q74", "Q75", "Q48",
];
/// `quick` chooses twelve of these.
const QUICK: &[&str] = &super::quick::IDS;
const REGIONS: &[&str] =
    &["Q49", "Q50", "Q66", "Q14", "Q02", "Q13", "Q10", "Q16", "Q17", "Q18", "Q20", "Q27", "Q68", "Q67"];
const DIVERGENCE: &[&str] =
    &["Q04", "Q49", "Q50", "Q16", "Q17", "Q18", "Q20", "Q22", "Q23", "Q19", "Q24", "Q26", "Q37"];
const SPLIT_BRAIN: &[&str] =
    &["Q04", "Q49", "Q50", "Q16", "Q17", "Q18", "Q20", "Q22", "Q23", "Q19", "Q24", "Q25", "Q26", "Q37"];
const SURGE: &[&str] = &["Q04", "Q49", "Q50", "Q28", "Q29", "Q31", "Q32", "Q33", "Q30", "Q34", "Q35", "Q36"];
const HOT_PARTITION: &[&str] = &["Q04", "Q49", "Q50", "Q05", "Q06", "Q07", "Q38", "Q39", "Q40", "Q41"];
const SLO_MISS: &[&str] =
    &["Q04", "Q49", "Q50", "Q05", "Q10", "Q06", "Q07", "Q08", "Q12", "Q28", "Q31", "Q34", "Q35", "Q36"];
const LOCK: &[&str] = &["Q49", "Q50", "Q37", "Q55", "Q56", "Q57", "Q76"];
const TRANSACTION: &[&str] = &["Q49", "Q50", "Q42", "Q58", "Q59", "Q72", "Q21", "Q76"];
const IDEMPOTENCY: &[&str] = &["Q49", "Q50", "Q16", "Q29", "Q30", "Q60", "Q59", "Q76"];
/// `change` keeps those about what differs.
const CHANGE: &[&str] = &[
    "Q79", "Q50", "Q77", "Q05", "Q09", "Q13", "Q51", "Q66", "Q67", "Q22", "Q25", "Q38", "Q29", "Q60", "Q78", "Q64",
    "Q65", "Q69", "Q47", "Q73", "Q03", "Q80", "Q74", "Q75",
];

/// The questions for some fields: no path that is walked from its start.
pub(super) static FIELDS: PathOf = path("fields", None, &[], &[]);

/// The questions that a review waits for; `required` chooses them.
pub(super) static REQUIRED: PathOf = path("required", FULL, &[], &[]);

/// All paths; those after `full` are named after the triggers.
pub static PATHS: [PathOf; 20] = [
    path("start", None, &[], &["Q01"]),
    path("quick", FULL, &[], QUICK),
    path("full", None, &[], EVERY),
    PathOf { name: "early_design", same_as: Some("quick"), then: FULL, diagnose: &[], questions: QUICK },
    path("multi_region", FULL, &[], REGIONS),
    path("incident_divergence", FULL, &["5.5"], DIVERGENCE),
    path("split_brain", FULL, &["5.1", "5.5"], SPLIT_BRAIN),
    path("incident_quorum_loss", FULL, &["5.6"], &["Q04", "Q49", "Q50", "Q14", "Q22", "Q23", "Q25"]),
    path("incident_herd", FULL, &["5.7", "5.3"], SURGE),
    path("retry_storm", FULL, &["5.3", "5.7"], SURGE),
    path("hot_partition", FULL, &["5.2"], HOT_PARTITION),
    path("slo_miss_tail", FULL, &["5.4"], SLO_MISS),
    path("slo_miss_backlog", FULL, &["5.8"], SLO_MISS),
    path("slo_miss_saturation", FULL, &["5.8"], SLO_MISS),
    path("pre_lock", FULL, &[], LOCK),
    path("pre_txn", FULL, &[], TRANSACTION),
    path("pre_idempotency", FULL, &[], IDEMPOTENCY),
    path("change", FULL, &[], CHANGE),
    PathOf { name: "review", same_as: FULL, then: None, diagnose: &[], questions: EVERY },
    // Resolved by the trigger the brief states; `early_design` where it states none.
    PathOf { name: "trigger", same_as: Some("{brief.trigger}"), then: None, diagnose: &[], questions: &[] },
];

/// A path by name; `trigger` becomes the one the brief's trigger names.
pub fn find(name: &str, trigger: Option<&str>) -> Option<&'static PathOf> {
    if name == REQUIRED.name {
        return Some(&REQUIRED);
    }
    let name = if name == "trigger" { trigger.unwrap_or("early_design") } else { name };
    PATHS.iter().find(|p| p.name == name && p.name != "trigger")
}

impl PathOf {
    /// The name of the path whose questions are asked.
    pub fn walked(&self) -> &'static str {
        self.same_as.unwrap_or(self.name)
    }
}
