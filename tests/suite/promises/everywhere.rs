//! Generated designs: every screen and output gives the same verdict, and none is green beside a known harm.

use serde_json::Value;

use crate::cli_support::Sandbox;
use crate::server::reply;
use crate::support::app::{app_with, press, shown};
use crate::support::random::Dice;
use crate::support::sweep::{is_exhaustive, sample};

/// A design, and whether its generator knows that it breaks a promise.
struct Design {
    text: String,
    is_flawed: bool,
}

/// The first choice three times in four, so that some designs are sound.
fn mostly<T: Copy>(dice: &mut Dice, choices: &[T]) -> T {
    if dice.one_in(4) { *dice.pick(&choices[1..]) } else { choices[0] }
}

fn design(seed: u64) -> Design {
    const SPREAD: &str = r#"["home/a", "home/b", "home/c"]"#;
    const CROWDED: &str = r#"["home/a", "home/a", "home/b"]"#;
    const RAFT: &str = r#"scheme = "consensus_raft", voters = 3, prevote = true, check_quorum = true"#;
    const ASYNC: &str = r#"scheme = "single_leader_async", n = 3, failover = { mode = "auto", fence_old = true }"#;
    const QUORUM: &str = r#"scheme = "leaderless_quorum", n = 3, r = 1, w = 1"#;
    let dice = &mut Dice::new(seed);
    let (scheme, replicas) = (mostly(dice, &[RAFT, ASYNC, QUORUM]), mostly(dice, &[SPREAD, CROWDED]));
    let reads = if scheme == RAFT { mostly(dice, &["read_index", "follower"]) } else { "nearest" };
    let (instances, capacity) = (mostly(dice, &[SPREAD, r#"["home/a"]"#]), mostly(dice, &[900, 250, 120]));
    let p99 = mostly(dice, &[80, 400]);
    let mut lines = vec![
        "schema = 3\nregion.home.zone = { a = {}, b = {}, c = {} }".to_owned(),
        r#"failure.zone = { mode = "zone_loss", stance = "tolerate_transparent" }"#.to_owned(),
        r#"workload.use = { entry_service = "api", datasets = ["items"], rate_peak = "200/s" }"#.to_owned(),
        r#"slo.fast = { workload = "use", sli = "latency", objective = "99%", threshold = "200ms" }"#.to_owned(),
        format!("[service.api]\ndatasets = [\"items\"]\nreplicas = 6\nplacement = {instances}"),
        format!("capacity = \"{capacity}/s\""),
        format!("latency = {{ p50 = \"20ms\", p99 = \"{p99}ms\" }}"),
        "[dataset.items]\nrpo = \"0s\"\noperation.put = { kind = \"write\", idempotent = \"natural\" }".to_owned(),
        r#"operation.get = { kind = "read", consistency = "linearizable" }"#.to_owned(),
        format!("replication = {{ {scheme}, placement = {replicas}, read_path = \"{reads}\" }}"),
    ];
    let harms = [scheme != RAFT, replicas == CROWDED, reads != "read_index", instances != SPREAD];
    let mut is_flawed = harms.contains(&true);
    // An answer that is left out can hide a harm, but never keeps a promise.
    if dice.one_in(6) {
        lines.drain(5..7);
    } else {
        is_flawed |= capacity < 300 || p99 > 200;
    }
    Design { text: lines.join("\n") + "\n", is_flawed }
}

fn listed<'a>(json: &'a Value, key: &str, file: &str) -> Vec<&'a Value> {
    json[key].as_array().unwrap().iter().filter(|item| item["file"].as_str().unwrap().ends_with(file)).collect()
}

#[test]
fn each_harm_breaks_a_promise_and_each_state_has_its_reason() {
    let (folder, designs): (_, Vec<Design>) = (Sandbox::new(), sample(0..120, 16).into_iter().map(design).collect());
    designs.iter().enumerate().for_each(|(i, design)| _ = folder.write(&format!("d{i}.brief.toml"), &design.text));
    let json: Value = serde_json::from_str(&folder.run(&["check", "--design", "--json", "."]).no()).unwrap();
    for (i, Design { text, is_flawed }) in designs.iter().enumerate() {
        let file = format!("d{i}.brief.toml");
        let (promises, findings) = (listed(&json, "promises", &file), listed(&json, "findings", &file));
        assert_eq!(promises.iter().any(|promise| promise["state"] == "broken"), *is_flawed, "{text}{promises:#?}");
        for promise in &promises {
            let breaks = |finding: &&Value| {
                finding["proven"] == true && finding["breaks"].as_array().unwrap().contains(&promise["id"])
            };
            let is_waiting = !promise["waits_for"].as_array().unwrap().is_empty();
            assert_eq!(findings.iter().any(breaks), promise["state"] == "broken", "{text}{promise:#}");
            assert_eq!(is_waiting, promise["state"] == "open", "{text}{promise:#}");
        }
    }
}

#[test]
fn no_output_is_green_while_another_knows_of_a_harm() {
    let one_line = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut greens = 0;
    for Design { text, is_flawed } in sample(0..16, 2).into_iter().map(design) {
        let folder = Sandbox::new();
        folder.write("d.brief.toml", &text);
        let check = one_line(&folder.run(&["check", "--design"]).out);
        let sentence = check.split_once("Design: ").unwrap().1.split_inclusive('.').nth(1).unwrap().trim();
        let is_green = check.contains("no problems found");
        assert!(sentence.contains("promises") && !(is_green && is_flawed), "{text}{check}");
        greens += usize::from(is_green);

        assert_eq!(folder.run(&["export"]).code, 0);
        let mut app = app_with(&text);
        press(&mut app, "<f3>");
        let screen = shown(&mut app, 120, 40);
        let server = reply(&folder, "check", r#"{"brief":"d.brief.toml"}"#).to_string();
        let (review, junit) = (folder.run(&["review"]).out, folder.run(&["check", "--format", "junit"]).out);
        for output in [&screen, &server, &review, &junit, &folder.read("docs/d/record.md")] {
            assert!(one_line(output).contains(sentence), "{sentence}\n{text}{output}");
        }
        let document = folder.read("docs/d.md");
        assert!(!(is_flawed && document.contains("Ready for approval")), "{text}{document}");
        for output in [&screen, &server, &review] {
            assert_eq!(output.to_lowercase().contains("no problems"), is_green, "{text}{output}");
        }
        assert_eq!(screen.lines().next().unwrap().contains(" + 5 promises kept"), is_green, "{text}{screen}");
        let is_violated = folder.run(&["verify", "--max-states", "20000"]).code == 1;
        assert!(!is_violated || sentence.contains("broken"), "{text}{check}");
    }
    assert!((1..16).contains(&greens) || !is_exhaustive(), "{greens} designs are green");
}
