//! `dsbench plan`: the designs that it finds, the briefs that it writes, and its refusals.

use rand::{RngExt, SeedableRng};

use crate::cli_support::Sandbox;
use crate::support::sweep::{rounds, sample};

fn words(line: &str) -> Vec<&str> {
    line.split(' ').collect()
}

/// The descriptions of the designs for some flags.
fn designs(flags: &str) -> Vec<String> {
    let plan = Sandbox::new().run(&words(&format!("plan --json {flags}"))).json();
    plan["designs"].as_array().unwrap().iter().map(|one| one["description"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn every_applied_plan_passes_the_check_of_its_design() {
    const REGIONS: [&str; 6] = ["us-east-1", "us-west-2", "eu-west-1", "eu-central-1", "ap-southeast-2", "sa-east-1"];
    let products = words("postgres mysql cockroachdb spanner etcd cassandra mongodb kafka redis dynamodb");
    let (mut rng, mut applied) = (rand_xoshiro::Xoshiro256PlusPlus::seed_from_u64(7), 0);
    for product in sample(products.iter().cycle().take(20), 1) {
        let mut pick = |all: &[&'static str]| all[rng.random_range(0..all.len())];
        let clients = format!("{},{}", pick(&REGIONS[..3]), pick(&REGIONS[3..]));
        let data = pick(&["--rpo 0", "--staleness 5s", "--rpo 10s --consistency eventual"]);
        let more =
            pick(&["--rto 5min", "--latency 400ms", "--writes 3000/s --shard-writes 1000/s", "--availability 99.9%"]);
        let flags =
            format!("--product {product} --clients {clients} --survive {} {data} {more}", pick(&["zone", "region"]));
        let sandbox = Sandbox::new();
        for number in 1..=2 {
            let ran = sandbox.run(&words(&format!("plan {number}.brief.toml --apply {number} {flags}")));
            if ran.code == 0 {
                let check = sandbox.run(&["check", "--design", &format!("{number}.brief.toml")]);
                assert_eq!(check.code, 0, "{number} of {flags}\n{}{}", check.out, check.err);
                applied += 1;
            } else {
                assert!(ran.code == 1 || ran.err.contains("there is no design 2"), "{flags}: {}", ran.err);
                assert!(!sandbox.exists(&format!("{number}.brief.toml")), "{flags}");
            }
        }
    }
    assert!(applied >= rounds(25, 1), "{applied}");
}

/// Each is the design of a page that `reference/plan.md` names, with its data centres as regions.
#[test]
fn the_designs_of_the_manuals_are_offered() {
    let three = "--regions us-east-1,us-east-2,ca-central-1 --clients us-east-1 --survive region --product";
    let arbiter = "Leader in us-east-1, synchronous standbys in us-east-2, an arbiter in ca-central-1";
    let cases = [
        (format!("{three} postgres --rpo 5s --consistency eventual"), arbiter),
        (format!("{three} kafka --rpo 5s --consistency eventual"), arbiter),
        (format!("{three} mongodb"), "Leader and a voter in us-east-1, two voters in us-east-2, one in ca-central-1"),
        (
            "--product spanner --clients europe-west1 --survive region --residency EU".to_owned(),
            "Leader and a voter in europe-west1, two voters in europe-west4, a witness in europe-north1",
        ),
        (
            "--product cockroachdb --clients us-east1,us-west1,europe-west1".to_owned(),
            "A home region for each tenant, in three zones of europe-west1, us-east1 and us-west1",
        ),
    ];
    for (flags, published) in cases {
        let found = designs(&flags);
        assert!(found.iter().any(|one| one == published), "{flags}: {found:?}");
    }
}

const TWO_REGIONS: &str = r#"schema = 3
# Agreed with the legal team.
workload.book = { entry_service = "api", client_regions = { east = 0.7, west = 0.3 } }
failure.region = { mode = "region_loss", stance = "tolerate_degraded", concurrent_max = 1 }
topology.rtt = [{ between = ["east/*", "west/*"], p50 = "40ms" }]
region.east.zone = { a = {}, b = {} }
region.west.zone = { a = {}, b = {} }
service.api = { datasets = ["seats"] }
[dataset.seats]
product = "postgres"
rpo = "0s"
operation.book = { kind = "write" }
[dataset.seats.replication]
scheme = "single_leader_async" # As it runs today.
fsync = { p50 = "3ms", p99 = "9ms" }
"#;

#[test]
fn two_regions_without_loss_get_a_third_site_and_keep_what_was_stated() {
    let sandbox = Sandbox::new();
    let out = sandbox.write("a.brief.toml", TWO_REGIONS).run(&words("plan a.brief.toml")).ok();
    assert!(
        out.contains("Two regions are not enough") && out.contains("in two regions: a write can be acknowledged by 2"),
        "{out}"
    );
    let plan = sandbox.run(&words("plan a.brief.toml --apply 1 --json")).json();
    assert_eq!(plan["designs"][0]["clients"][0]["write_ms"], 1.0 + 40.0 + 3.0);
    let text = sandbox.read("a.brief.toml");
    for kept in ["# Agreed with the legal team.", "p50 = \"3ms\"", "The former design", "[[option]]", "third/a"] {
        assert!(text.contains(kept), "{kept}: {text}");
    }
    sandbox.run(&words("check --design a.brief.toml")).ok();
}

#[test]
fn an_objective_below_physics_names_the_fastest_write_and_writes_nothing() {
    let sandbox = Sandbox::new();
    let out = sandbox.run(&words("plan --clients sydney,dublin --product etcd --latency 100ms --apply 1")).no();
    assert!(out.starts_with("No design is fast enough: the objective is 100ms"), "{out}");
    assert!(
        out.contains("raise the latency objective to more than 1") && !sandbox.exists("design.brief.toml"),
        "{out}"
    );
    let out = sandbox.run(&words("plan --clients eu-central-1 --survive region --residency DE")).no();
    assert!(out.contains("allow the data in other regions") && out.contains("only 1 can be used"), "{out}");
}

#[test]
fn wrong_input_is_named() {
    let refusal = |flags: &str| Sandbox::new().run(&words(&format!("plan {flags}"))).wrong();
    assert!(refusal("--clients us-eats-1").contains("did you mean `us-east-1`?"));
    assert!(refusal("--clients us-east-1=60%,eu-west-1=30%").contains("add up to 90%"));
    assert!(refusal("--clients us-east-1 --product s3").contains("postgresql, patroni, mysql"));
    assert!(refusal("--survive region").contains("--clients"));
}

#[test]
fn shards_leave_room_for_growth_and_split_a_hot_key() {
    let shards = |flags: &str| {
        let line = format!("plan --json --clients us-east-1 --writes 4000/s --shard-writes 1000/s {flags}");
        Sandbox::new().run(&words(&line)).json()["designs"][0]["shards"].clone()
    };
    assert_eq!(shards("--key-shape random_id")["count"], 5);
    assert_eq!(shards("--growth 100%/y")["count"], 20);
    let hot = shards("--skew single_key");
    assert!(hot["salts"].as_u64() >= Some(5) && hot["hottest_writes_per_s"].as_f64() < Some(1000.0), "{hot}");
}

#[test]
fn the_setup_names_the_settings_that_were_judged() {
    for (product, setting) in [
        ("mongodb", "read concern linearizable"),
        ("postgres", "synchronous_mode = "),
        ("msk", "unclean.leader.election.enable = false"),
        ("aurora", "instances in"),
        ("cloud_sql", "high availability"),
    ] {
        let plan = Sandbox::new().run(&words(&format!("plan --clients us-east-1 --product {product} --json"))).json();
        let all = plan["designs"].as_array().unwrap();
        assert!(!all.is_empty() && all.iter().all(|design| design.to_string().contains(setting)), "{plan:#}");
    }
}

#[test]
fn no_design_is_offered_whose_cut_off_leader_loses_more_than_the_rpo() {
    let offered = |rpo| {
        designs(&format!("--clients us-east-1 --product redis --survive region --consistency eventual --rpo {rpo}"))
            .join("; ")
    };
    assert!(offered("45s").contains("one more replica each") && !offered("45s").contains("an arbiter"));
    assert!(!offered("5s").contains("one more replica each"));
}
