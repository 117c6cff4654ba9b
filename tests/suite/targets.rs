//! Any number that misses its target has a finding, in every brief of the repository.

use std::fs;
use std::path::{Path, PathBuf};

use dsbench::brief;
use dsbench::findings::{Finding, check};
use dsbench::numbers::{FieldRef, Figure, System, derive_in};
use dsbench::rules::rule;

use crate::support::sweep::{rounds, sample};

/// Every number that can have a target, with the rules that report a miss.
const REPORTED_BY: &[(&str, &[&str])] = &[
    ("D03", &["SLO-06"]),
    ("D04", &["SLO-02"]),
    ("D09", &["QUO-07"]),
    ("D10", &["QUO-01", "QUO-07", "CON-04", "CON-05"]),
    ("D14", &["FLV-06", "FLV-12"]),
    ("D16", &["FLV-02", "CON-15", "MET-04", "SLO-15"]),
    ("D17", &["DUR-02"]),
    ("D19", &["PRT-09", "OVL-02"]),
    ("D20", &["RTY-02", "RTY-04", "RTY-05", "OVL-02"]),
    ("D23", &["RTY-02", "RTY-04", "RTY-05", "OVL-02"]),
    ("D24", &["DDL-01", "DDL-02"]),
    ("D26", &["DDL-01", "DDL-02"]),
    ("D27", &["RTY-11"]),
    ("D28", &["OVL-02", "OVL-14"]),
    ("D29", &["OVL-08"]),
    ("D30", &["OVL-08"]),
    ("D31", &["OVL-14"]),
    ("D34", &["RTY-10"]),
    ("D36", &["PRT-02", "PRT-03"]),
    ("D40", &["LCK-02"]),
    ("D41", &["LCK-07"]),
    ("D46", &["IDM-01"]),
    ("D48", &["OVL-05"]),
    ("D50", &["ROL-03"]),
    ("D52", &["QUO-07", "DUR-04", "FLV-02"]),
    ("D55", &["CON-14"]),
    ("D57", &["OVL-17"]),
    ("D59", &["OVL-16", "OVL-02"]),
    ("D60", &["SLO-17", "SLO-04", "SLO-11", "PRM-02"]),
    ("D61", &["LIM-01"]),
];

fn briefs(folder: &Path, found: &mut Vec<PathBuf>) {
    for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            briefs(&path, found);
        } else if path.to_string_lossy().ends_with("brief.toml") {
            found.push(path);
        }
    }
}

/// Whether a finding is of one of these rules, or of one that they are merged into.
fn reports(rules: &[&str], finding: &Finding) -> bool {
    let id = finding.rule.id;
    rules.iter().any(|name| *name == id || rule(name).unwrap().suppressed_by.contains(&id))
}

/// Whether a finding names the entity of a number, or a call or objective that belongs to it.
fn concerns(w: &System<'_>, finding: &Finding, number: &Figure) -> bool {
    let same = |at: &FieldRef| at.kind == number.at.kind && at.id == number.at.id;
    let owner = |at: &FieldRef| match at.kind {
        "call" => w.call(&at.id?)?.callee().map(|s| s.at),
        "slo" => w.workload(w.slo(&at.id?)?.stated().workload().as_ref()?).map(|x| x.at),
        _ => None,
    };
    let inputs = finding.trace.inputs.iter().map(|input| &input.at);
    let causes = |at: &FieldRef| at.kind == "call" && number.trace.inputs.iter().any(|i| i.at.field("") == *at);
    finding.at.iter().chain(&finding.paths).chain(inputs).any(same)
        || finding.at.iter().any(|at| owner(at).as_ref().is_some_and(same) || causes(at))
}

#[test]
fn a_number_that_misses_its_target_has_a_finding() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut paths = Vec::new();
    for folder in ["tests/data", "templates"] {
        briefs(&root.join(folder), &mut paths);
    }
    let (mut missed, mut wrong) = (0, Vec::new());
    for path in sample(paths, 40) {
        let Ok(brief) = brief::read(&fs::read_to_string(&path).unwrap()) else { continue };
        // A dismissal removes the finding, and keeps the number.
        if !brief.dismissal.is_empty() {
            continue;
        }
        let world = System::new(&brief);
        let numbers = derive_in(&world);
        let report = check(&world, &numbers, None);
        let name = path.strip_prefix(root).unwrap().display();
        for number in numbers.iter().filter(|f| f.target.is_some()) {
            let Some((_, rules)) = REPORTED_BY.iter().find(|(id, _)| *id == number.id) else {
                wrong.push(format!("{} has a target, but no rule reports a miss", number.id));
                continue;
            };
            if number.distance().is_none_or(|distance| distance <= 1e-9) {
                continue;
            }
            missed += 1;
            let mut findings = report.open.iter().chain(report.waived.iter().map(|(finding, _)| finding));
            if !findings.any(|f| reports(rules, f) && concerns(&world, f, number)) {
                wrong.push(format!("{name}: {} is {}, target {:?}", number.key(), number.shown(), number.target));
            }
        }
    }
    wrong.sort();
    wrong.dedup();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(missed > rounds(30, 0), "only {missed} numbers miss their target");
}
