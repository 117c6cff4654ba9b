//! Promises against the faults on real clusters that `reference/products.md` lists, and their order on random designs.

use rand::{RngExt, SeedableRng};

use super::Verdict;
use crate::support::sweep::{rounds, sample};

const RPO: &str = "no-loss/dataset.data";
const RTO: &str = "back-within/dataset.data";
const QUORUM: &str = "scheme = 'single_leader_semisync'\nk = 1\nack_level = 'k_fsync'";
const STRICT: &str = "scheme = 'single_leader_semisync'\nk = 1\nack_level = 'k_fsync'\nsync_degrade = false";
const MINIMUM: &str = "in_sync.min = 2";

/// The product, the region of each replica, and further settings.
type Design<'a> = (&'a str, &'a str, &'a str);

/// The loss of a region and a partition are tolerated, and the leader is in the region `a`.
fn cluster((product, sites, settings): Design<'_>, rpo: f64, rto: f64) -> String {
    let zones: Vec<String> =
        sites.char_indices().map(|(i, site)| format!("{site}/z{}", sites[..i].matches(site).count() % 2)).collect();
    let members = match product {
        "etcd" | "mongodb" | "atlas" => format!("voters = {}", sites.len() - settings.matches("witnesses").count()),
        "aurora" | "cloud_sql" | "elasticache" => format!("n = {}", sites.len()),
        _ => format!("n = {}\nfailover.arbiter_placement = ['a/z0', 'b/z0', 'c/z0']", sites.len()),
    };
    format!(
        "region = {{ a.zones = ['z0', 'z1'], b.zones = ['z0', 'z1'], c.zones = ['z0', 'z1'] }}
topology.rtt = [{{ between = ['a/*', 'b/*'], p50 = '12ms' }}, {{ between = ['*/*', 'c/*'], p50 = '68ms' }}]
failure.region = {{ mode = 'region_loss', stance = 'tolerate_degraded', concurrent_max = 1 }}
failure.cut = {{ mode = 'partition_full', stance = 'tolerate_degraded' }}
[dataset.data]\nproduct = '{product}'\nrpo = '{rpo}s'\nrto = '{rto}s'
[dataset.data.replication]\nplacement = {zones:?}\nleader_home = '{}'\nasync_lag.p99 = '200ms'\n{members}\n{settings}\n",
        zones[0]
    )
}

fn keeps(design: Design<'_>, promise: &str, rpo: f64, rto: f64) -> bool {
    Verdict::of(&cluster(design, rpo, rto)).kept().contains(&promise)
}

#[test]
fn an_rto_below_the_slowest_measured_failover_is_not_kept_and_half_as_much_again_is() {
    for (design, slowest) in sample(
        [
            (("etcd", "abc", ""), 2.2),
            (("etcd", "aabbc", ""), 1.9),
            (("patroni", "ab", ""), 37.0),
            (("patroni", "abc", STRICT), 37.0),
            (("redis_sentinel", "abc", MINIMUM), 33.0),
            (("mongodb", "abc", ""), 26.0),
            (("mongodb", "aabbc", ""), 23.0),
            (("mongodb", "abc", "witnesses = 1"), 25.0),
        ],
        1,
    ) {
        assert_eq!([slowest, 1.5 * slowest].map(|rto| keeps(design, RTO, 60.0, rto)), [false, true], "{design:?}");
    }
    Verdict::of(&cluster(("redis_sentinel", "abc", MINIMUM), 60.0, 60.0)).has(RTO, "kept", "split their vote");
}

#[test]
fn where_no_leader_came_back_neither_the_rto_nor_the_partition_is_kept() {
    for design in [("patroni", "aab", STRICT), ("patroni", "ab", STRICT), ("patroni", "aab", QUORUM)] {
        let verdict = Verdict::of(&cluster(design, 60.0, 600.0));
        assert!(!verdict.has("survives/failure.cut", "broken", "neither side").kept().contains(&RTO), "{design:?}");
    }
}

#[test]
fn the_writes_of_a_cut_off_leader_count_against_the_rpo() {
    for (design, lost) in sample(
        [
            (("patroni", "ab", ""), 19.0),
            (("redis_sentinel", "abc", MINIMUM), 11.0),
            (("redis_sentinel", "abbc", MINIMUM), 10.0),
        ],
        1,
    ) {
        assert_eq!([lost, 2.0 * lost].map(|rpo| keeps(design, RPO, rpo, 600.0)), [false, true], "{design:?}");
    }
    for (design, lost) in [
        (("redis_sentinel", "abc", ""), 3600.0),
        (("redis_sentinel", "aabbc", MINIMUM), 3600.0),
        (("mongodb", "abc", "w = 1"), 10.0),
        (("mongodb", "abc", "witnesses = 1"), 10.0),
        (("atlas", "abc", "witnesses = 1"), 10.0),
    ] {
        Verdict::of(&cluster(design, lost, 600.0)).has(RPO, "broken", "cut off");
    }
    for design in [("etcd", "abc", ""), ("etcd", "aabbc", ""), ("patroni", "abc", STRICT), ("mongodb", "abc", "")] {
        assert!(keeps(design, RPO, 0.0, 600.0), "{design:?}");
    }
}

#[test]
fn only_a_copy_that_is_left_is_evidence() {
    for design in [("patroni", "aa", ""), ("aurora", "aa", ""), ("etcd", "aaa", "")] {
        Verdict::of(&cluster(design, 3600.0, 600.0)).has(RPO, "broken", "all data");
    }
    for (sites, minimum, is_kept) in [("aabb", 2, false), ("aabbc", 2, false), ("aabbc", 3, true), ("abc", 2, true)] {
        assert_eq!(
            keeps(("kafka", sites, &format!("in_sync.min = {minimum}")), RPO, 0.0, 600.0),
            is_kept,
            "{sites} {minimum}"
        );
    }
}

#[test]
fn nothing_harder_turns_a_promise_to_kept_and_none_is_kept_beside_its_error() {
    let kinds = [
        ("etcd", ""),
        ("mongodb", ""),
        ("patroni", ""),
        ("patroni", STRICT),
        ("patroni", QUORUM),
        ("redis_sentinel", MINIMUM),
        ("kafka", MINIMUM),
        ("aurora", ""),
        ("cloud_sql", ""),
        ("elasticache", ""),
    ];
    let (mut rng, mut kept) = (rand_xoshiro::Xoshiro256PlusPlus::seed_from_u64(7), 0);
    for (product, settings) in sample(kinds.into_iter().cycle().take(50), 2) {
        let sites: String = (0..rng.random_range(2..6)).map(|_| ['a', 'b', 'c'][rng.random_range(0..3)]).collect();
        let (design, rpo, rto) =
            ((product, &*sites, settings), f64::from(rng.random_range(0..60)), f64::from(rng.random_range(2..150)));
        let mode = ["node_loss", "zone_loss", "region_loss"][rng.random_range(0..3)];
        let brief = |rpo, rto| cluster(design, rpo, rto).replace("region_loss", mode);
        let (text, before) = (brief(rpo, rto), Verdict::of(&brief(rpo, rto)));
        kept += before.kept().len();
        for harder in [
            brief(rpo / 4.0, rto / 2.0),
            brief(0.0, rto),
            text.replace("200ms", "20s"),
            text.replace("max = 1", "max = 2"),
            text.replace("degraded", "transparent"),
        ] {
            let after = Verdict::of(&harder);
            assert!(
                after.kept().iter().all(|id| before.kept().contains(id)),
                "{:?} {:?}\n{harder}",
                before.kept(),
                after.kept()
            );
            for error in after.0["findings"].as_array().unwrap().iter().filter(|finding| finding["grade"] == "error") {
                let disproves = |(word, id): (&str, &str)| {
                    error["text"].as_str().unwrap().contains(word) && after.kept().contains(&id)
                };
                assert!(![("RPO", RPO), ("RTO", RTO)].into_iter().any(disproves), "{error}\n{harder}");
            }
        }
    }
    assert!(kept > rounds(50, 0) as usize, "{kept}");
}

#[test]
fn the_map_and_the_document_show_what_the_cut_off_leader_does() {
    use crate::support::app::{app_with, press, shown};
    for (design, said) in [
        (("patroni", "ab", ""), "up to 30.2s of writes"),
        (("redis_sentinel", "aabbc", MINIMUM), "until the repair"),
        (("etcd", "abc", ""), "acknowledges nothing"),
    ] {
        let mut app = app_with(&format!("schema = 5\nservice.api.datasets = ['data']\n{}", cluster(design, 5.0, 60.0)));
        press(&mut app, "<f1>vc");
        let (screen, document) = (shown(&mut app, 80, 24), app.session.markdown());
        assert!(screen.contains(said) && screen.contains("new leader"), "{screen}");
        assert_eq!(document.contains("a leader that is cut off still acknowledges"), design.0 != "etcd", "{document}");
    }
}
