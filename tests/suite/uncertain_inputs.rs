//! The table of the record that says which input would change the verdict.

use std::fmt::Write;

use dsbench::templates::DEMO;

use crate::cli_support::Sandbox;
use crate::examples::{assert_has, assert_lacks};

/// The rows on capacities, for the demo with ten times its capacities and a service that gets 100/s for each given one.
fn capacities(per_s: &[u32]) -> String {
    let mut brief =
        DEMO.replace("capacity = \"3000/s\"", "capacity = \"30000/s\"").replace("\"1200/s\"", "\"12000/s\"");
    for (i, capacity) in per_s.iter().enumerate() {
        writeln!(brief, "\n[service.s{i}]\nreplicas = 6\ncapacity = '{capacity}/s'").unwrap();
        writeln!(brief, "[workload.w{i}]\nentry_service = 's{i}'\nrate_peak = '100/s'").unwrap();
    }
    let folder = Sandbox::new();
    folder.write("a.brief.toml", &brief);
    folder.run(&["export", "a.brief.toml"]).ok();
    let record = folder.read("docs/a/record.md");
    let rows = record.lines().filter(|line| line.starts_with("| capacity of"));
    rows.map(|row| row.split_whitespace().collect::<Vec<_>>().join(" ")).collect::<Vec<_>>().join("\n")
}

#[test]
fn ample_capacities_are_all_listed_although_each_could_not_be_tried_alone() {
    let rows = capacities(&(1000..1060).collect::<Vec<_>>());
    assert_eq!(rows.matches("none in this range").count(), 62, "{rows}");
}

#[test]
fn a_tight_capacity_is_found_among_ample_ones() {
    for place in [0, 2, 4] {
        let mut per_s = [1000, 1100, 1300, 1400, 1500];
        per_s[place] = 200;
        let rows = capacities(&per_s);
        assert_has(&rows, &[&format!("Below 100 requests/s, the peak load overloads `s{place}`.")]);
        assert_eq!(rows.matches("none in this range").count(), 6, "{rows}");
    }
}

#[test]
fn a_value_that_the_recommended_fix_replaces_is_no_turning_point() {
    for short in [60, 80, 95] {
        let rows = capacities(&[short]);
        assert_has(&rows, &["capacity of `payments`"]);
        assert_lacks(&rows, &[&format!("Below {short} requests/s")]);
    }
}
