//! Calculators about shards: hot keys, rings, moving data.

use crate::app::tasks::calc::prelude::*;
use crate::formulas::placement::{Skewed, fullest_shard};
use crate::formulas::{bins, rebalance, ring, zipf};

/// `calc hot-key`.
pub static HOT_KEY: Calculator = Calculator {
    name: "hot-key",
    about: "Calculate the load of the hottest key and shard (Zipf distribution), and the required salts",
    flags: &[
        required("keys", Count, "Distinct keys"),
        with_default("theta", Number, "0.99", "Zipf exponent; 0 is uniform"),
        with_default("top", Share, "1%", "Number of top keys; calculates their share of requests"),
        optional("rate", Rate, "Requests per second; calculates the load of the hottest shard"),
        with_default("shards", Count, "1", "Shards"),
        optional("capacity", Rate, "Capacity of a shard; calculates the required salts"),
        with_default("fill", Share, "80%", "Maximum utilisation of a shard"),
        optional("tokens", Count, "Random tokens per shard; default: equal shards"),
        with_default("trials", Count, "200", "Number of simulated placements"),
        with_default("seed", Count, "1", "Seed for the simulation"),
    ],
    results: &[
        ("hottest_key", "fraction", "hottest key share"),
        ("top_keys", "count", "top keys"),
        ("top_share", "fraction", "top keys share"),
        ("hottest_shard_per_s", "/s", "load of the hottest shard"),
        ("mean_shard_per_s", "/s", "mean shard load"),
        ("imbalance", "factor", "hottest shard vs mean"),
        ("placed_imbalance", "factor", "hottest shard vs mean, random placement"),
        ("placed_p05", "factor", "5th percentile of placements"),
        ("placed_p95", "factor", "95th percentile of placements"),
        ("floor_per_s", "/s", "load of the hottest key alone (lower bound)"),
        ("salts", "count", "required salts"),
    ],
    numbers: &["D35", "D36"],
    example: "--keys 50000000 --theta 0.99 --rate 1200/s --shards 64 --capacity 100/s",
    run: hot_key,
};

fn hot_key(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (keys, theta) = (x.big("keys")?, x.num("theta")?);
    let p1 = zipf::key_share(keys, theta, 1)?;
    out.put("hottest_key", p1);
    let top = zipf::keys_in(keys, x.num("top")?)?;
    out.put("top_keys", top as f64);
    out.put("top_share", zipf::top_share(keys, theta, top)?);
    if let Some(rate) = x.opt("rate") {
        let shards = x.big("shards")?;
        let hot = zipf::hot_shard(rate, p1, shards)?;
        out.put("hottest_shard_per_s", hot.hottest_per_s);
        out.put("mean_shard_per_s", hot.mean_per_s);
        out.put("imbalance", hot.imbalance);
        if shards > 1 {
            let tokens = if x.has("tokens") { Some(x.big("tokens")?) } else { None };
            let _progress = Progress::start("sampling");
            let placed =
                fullest_shard(&Skewed { keys, exponent: theta, shards, tokens }, x.count("trials")?, x.big("seed")?)?;
            out.put("placed_imbalance", placed.mean);
            out.put("placed_p05", placed.p05);
            out.put("placed_p95", placed.p95);
        }
        out.put("floor_per_s", hot.floor_per_s);
        if let Some(capacity) = x.opt("capacity") {
            let salts = zipf::salts(rate, p1, shards, capacity, x.num("fill")?)?.map(|n| n as f64);
            out.put("salts", salts.ok_or("none: the other keys alone exceed the shard's capacity; add shards first"));
        }
    }
    Ok(())
}

/// `calc ring`.
pub static RING: Calculator = Calculator {
    name: "ring",
    about: "Calculate how unevenly a consistent-hash ring distributes keys",
    flags: &[
        required("nodes", Count, "Nodes"),
        with_default("vnodes", Count, "16", "Virtual nodes (tokens) per node"),
        with_default("trials", Count, "200", "Number of simulated placements"),
        with_default("seed", Count, "1", "Seed for the simulation"),
    ],
    results: &[
        ("share_sd", "fraction", "standard deviation of a node's share, relative to the mean"),
        ("max_over_mean", "factor", "fullest node vs mean"),
        ("max_sd", "fraction", "variation between placements"),
        ("max_p05", "factor", "fullest node, 5th percentile of placements"),
        ("max_p95", "factor", "fullest node, 95th percentile of placements"),
        ("trials", "count", "placements drawn"),
    ],
    numbers: &["D38"],
    example: "--nodes 12 --vnodes 16",
    run: ring_of,
};

fn ring_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (nodes, tokens) = (x.big("nodes")?, x.big("vnodes")?);
    let i = ring::imbalance(nodes, tokens)?;
    out.put("share_sd", i.share_sd);
    out.put("max_over_mean", i.max_over_mean);
    out.put("max_sd", i.max_sd);
    let _progress = Progress::start("sampling");
    let s = ring::spread(nodes, tokens, x.count("trials")?, x.big("seed")?)?;
    out.put("max_p05", s.p05);
    out.put("max_p95", s.p95);
    out.put("trials", f64::from(s.trials));
    Ok(())
}

/// `calc bins`.
pub static BINS: Calculator = Calculator {
    name: "bins",
    about: "Calculate the load of the fullest bin with random or best-of-several placement",
    flags: &[
        required("bins", Count, "Bins: nodes, shards, servers"),
        required("balls", Count, "Items placed"),
        with_default("choices", Count, "1", "Candidates compared per item; the emptiest is chosen"),
        optional("utilisation", Share, "Utilisation of servers selected this way; calculates the time in the system"),
        with_default("seed", Count, "1", "Seed where it is simulated"),
    ],
    results: &[
        ("mean", "count", "mean items per bin"),
        ("fullest", "count", "items in the fullest bin"),
        ("imbalance", "factor", "fullest bin vs mean"),
        ("time_in_system", "factor", "time in the system, in service times"),
    ],
    numbers: &["D37"],
    example: "--bins 100 --balls 100000 --choices 2",
    run: bins_of,
};

fn bins_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (bins, balls, choices) = (x.big("bins")?, x.big("balls")?, x.count("choices")?);
    let _progress = Progress::start("sampling");
    let full = bins::fullest(bins, balls, choices, x.big("seed")?)?;
    out.put("mean", balls as f64 / bins as f64);
    out.put("fullest", full.load);
    out.put("imbalance", full.imbalance);
    if let Some(utilisation) = x.opt("utilisation") {
        out.put("time_in_system", bins::time_in_system(utilisation, choices)?);
    }
    Ok(())
}

/// `calc rebalance`.
pub static REBALANCE: Calculator = Calculator {
    name: "rebalance",
    about: "Calculate how much data moves when nodes are added or removed, and how long it takes",
    flags: &[
        required("before", Count, "Nodes before"),
        required("after", Count, "Nodes after"),
        optional("size", Size, "Total data size, including replicas"),
        with_default("throttle", Size, "50 MB", "Transfer rate per source"),
        optional("sources", Count, "Nodes that send in parallel; default: the smaller number of nodes"),
    ],
    results: &[
        ("consistent_fraction", "fraction", "data moved, consistent hashing"),
        ("modulo_fraction", "fraction", "data moved, hash modulo n"),
        ("moved_bytes", "bytes", "data moved with consistent hashing"),
        ("duration_ms", "ms", "transfer time"),
        ("load_after_loss_spread", "factor", "load per node after a node failure, spread evenly"),
        ("load_after_loss_successor", "factor", "load of the successor if it takes everything"),
    ],
    numbers: &["D39"],
    example: "--before 12 --after 13 --size \"2 TB\"",
    run: rebalance_of,
};

fn rebalance_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (before, after) = (x.big("before")?, x.big("after")?);
    let moved = rebalance::moved(before, after)?;
    out.put("consistent_fraction", moved.consistent);
    out.put("modulo_fraction", moved.modulo);
    if let Some(size) = x.opt("size") {
        let bytes = size * moved.consistent;
        let sources = if x.has("sources") { x.big("sources")? } else { before.min(after) };
        out.put("moved_bytes", bytes);
        out.put("duration_ms", rebalance::duration_ms(bytes, x.num("throttle")?, sources)?);
    }
    if before >= 2 {
        let loss = rebalance::after_loss(before)?;
        out.put("load_after_loss_spread", loss.spread);
        out.put("load_after_loss_successor", loss.single_successor);
    }
    Ok(())
}
