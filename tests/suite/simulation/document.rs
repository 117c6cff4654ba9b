//! The simulation in the document, and the demo's mistake.

use dsbench::brief;
use dsbench::simulation::{Options, Verdict};
use dsbench::templates::DEMO;

use super::{assert_near, lasting, mean, simulated, text_with};
use crate::cli_support::Sandbox;

/// The main risks of a document with the chart below them.
fn main_risks(brief: &str) -> String {
    let sandbox = Sandbox::new();
    sandbox.write("x.brief.toml", brief).run(&["export", "x.brief.toml"]).ok();
    let document = sandbox.read("docs/x.md");
    let block = |start| document.split_once(start).unwrap().1.split("<!--").next().unwrap();
    ["dsbench: status -->", "dsbench: failure-modes -->"].map(block).concat()
}

#[test]
fn the_mistake_of_the_demo_fails_and_its_fix_holds() {
    let mut brief = brief::read(DEMO).unwrap();
    let options = Options { budget: 1e5, ..lasting(90, 4) };
    let mistake = simulated(&brief, "capacity:payments", &options);
    assert_eq!(mistake.verdict, Verdict::DoesNotRecover);
    // Three of ten requests place an order, and each of those causes nine calls.
    assert_near(mean(&mistake, |run| run.end_amplification), 0.3 * 9.0, 0.1);
    brief::apply(&mut brief, &[brief::Edit::set("call.gateway-orders.attempts", 1)]).unwrap();
    assert_eq!(simulated(&brief, "capacity:payments", &options).verdict, Verdict::Recovers);

    let risks = main_risks(DEMO);
    let first = risks.lines().find(|line| line.starts_with("**Risk 1 in a simulation")).unwrap();
    let result = "does not recover after `payments` hangs for ten seconds. With the fix, it recovers.";
    assert!(first.ends_with(result), "{risks}");
    let last_bar = |design: &str| {
        let row = risks.lines().find(|line| line.starts_with(design)).unwrap();
        row.chars().rfind(|c| ('▁'..='█').contains(c)).unwrap()
    };
    assert!(last_bar("as designed") < '█' && last_bar("with the fix") == '█', "{risks}");
}

#[test]
fn only_a_design_that_is_known_not_to_recover_has_that_risk() {
    let flawed = main_risks(&text_with(""));
    assert!(
        flawed.contains("does not recover after `db` hangs for ten seconds") && flawed.contains("calls to db"),
        "{flawed}"
    );
    let cached = "workload.pages = { rate_peak = \"400/s\", key_count = 5000 }\ncache.pages = { on = \"web-db\", hit_ratio = 0.95 }";
    assert!(main_risks(&text_with(cached)).contains("does not recover after the cache `pages` is emptied"));
    let guessed = text_with("").replace("timeout = \"1s\"\n", "");
    for sound in [text_with("queue.db = { on = \"db\", kind = \"in_memory\", bound = 50 }"), guessed] {
        assert!(!main_risks(&sound).contains("does not recover after"), "{sound}");
    }
}
