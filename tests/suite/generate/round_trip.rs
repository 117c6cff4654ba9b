//! `import` reads the objectives back from generated rules.

use super::{PARCELS, Run};

#[test]
fn import_reads_each_objective_back() {
    let run = Run::of("alerts", PARCELS);
    let ran = run.folder.run(&["import", "out", "--brief", "back.brief.toml"]);
    assert_eq!(ran.code, 0, "{}{}", ran.out, ran.err);
    let brief = dsbench::brief::read(&run.folder.read("back.brief.toml")).unwrap();
    let value = |path: &str| brief.get(path).unwrap_or_else(|| panic!("{path}")).to_string();
    for (path, expected) in [
        ("lookups.objective", "99.5%"),
        ("lookups.window", "28d"),
        ("lookups.sli", "availability"),
        ("fast-lookups.sli", "latency"),
        ("fast-lookups.threshold", "1s"),
        ("fast-lookups.alert_pairs[0].long", "1h"),
        ("fast-lookups.alert_pairs[0].short", "5min"),
        ("fresh-status.window", "7d"),
    ] {
        assert_eq!(value(&format!("slo.{path}")), format!("\"{expected}\""), "{path}");
    }
    let burns: Vec<_> = brief.slo.get("scans").unwrap().alert_pairs.iter().flatten().filter_map(|p| p.burn).collect();
    assert_eq!((brief.slo.len(), burns), (4, vec![14.4, 6.0, 3.0, 1.0]));
}
