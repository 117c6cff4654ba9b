//! Public outages: each collapses as reported, and recovers with the change that its owners made.
//!
//! The comments of each brief in `tests/data/outages` give the source, the fault and the change.

use std::collections::BTreeSet;

use dsbench::brief::{self, Edit};
use dsbench::simulation::Verdict;

use super::quick;
use crate::support::sweep::sample;

#[test]
fn each_outage_outlasts_its_fault_and_ends_with_the_change_of_its_owners() {
    let folder = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/outages")).unwrap();
    let paths: BTreeSet<_> = folder.map(|entry| entry.unwrap().path()).collect();
    assert!(paths.iter().any(|path| path.ends_with("buildkite-2016.brief.toml")));
    for path in sample(paths, 1) {
        let (name, text) =
            (path.file_name().unwrap().to_str().unwrap().to_owned(), std::fs::read_to_string(&path).unwrap());
        let noted = |key: &'static str| text.lines().filter_map(move |line| line.strip_prefix(key));
        let (fault, mut brief) = (noted("# fault: ").next().unwrap(), brief::read(&text).unwrap());
        let before = quick(&brief, fault);
        // Its replacements could not start, which no field says. Without that, it is over after one start.
        let passes = name == "buildkite-2016.brief.toml";
        assert_eq!(before.verdict != Verdict::DoesNotRecover, passes, "{name}: {}", before.headline);
        assert!(!passes || before.recovery_ms > Some(180_000.0), "{name}: {}", before.headline);
        let edit = |change: &str| {
            let (path, value) = change.split_once(" = ").unwrap();
            Edit::set(path, format!("x = {value}").parse::<toml::Table>().unwrap().remove("x").unwrap())
        };
        brief::apply(&mut brief, &noted("# change: ").map(edit).collect::<Vec<_>>()).unwrap();
        let after = quick(&brief, fault);
        assert!(after.recovery_ms.is_some_and(|ms| ms < 120_000.0), "{name}: {}", after.headline);
    }
}
