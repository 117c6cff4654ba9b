//! Calculators for distributed replicas: commits over distances, partitions, prices of regions, spare zones, failure
//! detectors.

use crate::app::tasks::calc::prelude::*;
use crate::formulas::{capacity, latency, replicas, suspicion};
use crate::geography;

/// `calc rtt`.
pub(super) static RTT: Calculator = Calculator {
    name: "rtt",
    about: "Estimate the round trip between two regions or cities, along the main cable routes",
    flags: &[
        required("from", Text, "A region of AWS, Google Cloud or Azure, or a city"),
        required("to", Text, "The other region or city"),
    ],
    results: &[
        ("rtt_ms", "ms", "estimated round trip"),
        ("rtt_floor_ms", "ms", "minimum round trip"),
        ("route_km", "km", "length of the cable route, km"),
    ],
    numbers: &["D13"],
    example: "--from us-east-1 --to eu-west-1",
    run: rtt_of,
};

fn rtt_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let at = |flag: &'static str| {
        let name = x.text(flag).unwrap_or_default();
        let unknown = || Failure::new(format_args!("--{flag}: unknown region or city \"{name}\""));
        let found = geography::place(name).map(|place| place.at);
        found
            .ok_or_else(|| unknown().near(name, geography::names(), "name a region such as us-east-1, or a large city"))
    };
    let (from, to) = (at("from")?, at("to")?);
    out.put("rtt_ms", geography::round_trip_ms(from, to));
    out.put("rtt_floor_ms", latency::rtt_floor_ms(latency::great_circle_km(from, to)?)?);
    out.put("route_km", geography::route_km(from, to).round());
    Ok(())
}

/// `calc commit`.
pub static COMMIT: Calculator = Calculator {
    name: "commit",
    about: "Calculate the commit latency of a replicated write, also after losing the nearest replica",
    flags: &[
        with_default("client-rtt", Span, "0ms", "Round trip from the client to the leader or coordinator"),
        optional("rtts", Span, "Round trips from there to each other replica (leaderless: to each replica)").many(),
        optional("quorum", Count, "Replicas that must confirm, including the leader; default: a majority"),
        with_default("fsync", Span, "0ms", "Time to flush the write"),
        with_default("kind", Words(&["leader", "leaderless", "fast"]), "leader", "Replication style"),
        optional("km", Number, "Distance in km; calculates the minimum round trip through fibre"),
        optional("from", Number, "Latitude and longitude of one place, in degrees; with --to").many(),
        optional("to", Number, "Latitude and longitude of the other").many(),
    ],
    results: &[
        ("commit_ms", "ms", "commit"),
        ("nearest_lost_ms", "ms", "commit latency after losing the nearest replica"),
        ("quorum", "count", "replicas that must confirm"),
        ("distance_km", "km", "great-circle distance, km"),
        ("rtt_floor_ms", "ms", "minimum round trip"),
    ],
    numbers: &["D12", "D13"],
    example: "--rtts 1ms,60ms,70ms,150ms --quorum 3",
    run: commit_of,
};

fn place(x: &Inputs, name: &'static str) -> Result<(f64, f64), Failure> {
    match x.list(name)[..] {
        [lat, lon] => Ok((lat, lon)),
        _ => Err(Failure::new(format_args!("--{name}: expected latitude and longitude, such as 52.5,13.4"))),
    }
}

fn commit_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let rtts = x.list("rtts");
    if !rtts.is_empty() {
        let (client, fsync) = (x.num("client-rtt")?, x.num("fsync")?);
        let leaderless = x.text("kind") == Some("leaderless");
        let copies = if leaderless { rtts.len() } else { rtts.len() + 1 };
        let fast = x.text("kind") == Some("fast");
        let quorum = if fast {
            latency::fast_quorum(u32::try_from(copies).unwrap_or(u32::MAX))? as usize
        } else if x.has("quorum") {
            x.count("quorum")? as usize
        } else {
            copies / 2 + 1
        };
        let found = if fast {
            latency::fast_commit(client, &rtts, fsync)?
        } else if leaderless {
            latency::leaderless_commit(client, &rtts, quorum, fsync)?
        } else {
            latency::leader_commit(client, &rtts, quorum, fsync)?
        };
        out.put("commit_ms", found.ms);
        out.put("nearest_lost_ms", found.nearest_lost_ms.ok_or("none: no quorum remains"));
        out.put("quorum", quorum as f64);
    }
    let km = match (x.opt("km"), x.has("from") || x.has("to")) {
        (_, true) => {
            let km = latency::great_circle_km(place(x, "from")?, place(x, "to")?)?;
            out.put("distance_km", km);
            Some(km)
        }
        (km, false) => km,
    };
    if let Some(km) = km {
        out.put("rtt_floor_ms", latency::rtt_floor_ms(km)?);
    }
    if out.all.is_empty() {
        return Err(Failure::new("nothing to calculate: use --rtts, --km, or --from with --to"));
    }
    Ok(())
}

/// `calc suspicion`.
pub static SUSPICION: Calculator = Calculator {
    name: "suspicion",
    about: "Calculate how often a failure detector suspects a healthy node",
    flags: &[
        with_default("loss", Share, "1%", "Share of heartbeats lost independently"),
        with_default("timeout", Span, "1s", "Time without a heartbeat before a node is suspected"),
        with_default("heartbeat", Span, "100ms", "Heartbeat interval"),
        optional("phi", Number, "Threshold of a phi accrual detector"),
    ],
    results: &[
        ("heartbeats", "count", "consecutive lost heartbeats required"),
        ("per_window", "fraction", "false suspicion probability per window"),
        ("per_hour", "count", "false suspicions per hour"),
        ("phi_wrong", "fraction", "false suspicion probability (phi)"),
    ],
    numbers: &["D15"],
    example: "--loss 1% --timeout 300ms --heartbeat 100ms --phi 8",
    run: suspicion_of,
};

fn suspicion_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let s = suspicion::heartbeat(x.num("loss")?, x.num("timeout")?, x.num("heartbeat")?)?;
    out.put("heartbeats", f64::from(s.heartbeats));
    out.put("per_window", s.per_window);
    out.put("per_hour", s.per_hour);
    if let Some(phi) = x.opt("phi") {
        out.put("phi_wrong", suspicion::phi(phi)?);
    }
    Ok(())
}

/// `calc zones`.
pub static ZONES: Calculator = Calculator {
    name: "zones",
    about: "Calculate the spare capacity needed to tolerate the loss of zones",
    flags: &[
        optional("zones", Count, "Number of equal zones"),
        with_default("lost", Count, "1", "Zones that may fail at the same time"),
        with_default("target", Share, "100%", "Maximum utilisation after the failure"),
        optional("capacities", Number, "Capacity of each zone, if they differ; the largest one fails").many(),
        optional("utilisation", Share, "Normal utilisation; calculates the utilisation after the failure"),
    ],
    results: &[
        ("factor", "factor", "capacity relative to the load"),
        ("max_utilisation", "fraction", "maximum normal utilisation"),
        ("share_left", "fraction", "remaining capacity"),
        ("utilisation_after", "fraction", "utilisation after the failure"),
    ],
    numbers: &["D19"],
    example: "--zones 3 --lost 1 --target 80% --utilisation 50%",
    run: zones_of,
};

fn zones_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let capacities = x.list("capacities");
    let left = if x.has("zones") {
        let o = capacity::overprovision(x.count("zones")?, x.count("lost")?, x.num("target")?)?;
        out.put("factor", o.factor);
        out.put("max_utilisation", o.max_utilisation);
        1.0 / o.factor
    } else if capacities.is_empty() {
        return Err(Failure::new("nothing to calculate: use --zones or --capacities"));
    } else {
        let left = capacity::share_without_largest(&capacities)?;
        if left > 0.0 {
            out.put("factor", 1.0 / left);
        }
        out.put("max_utilisation", x.num("target")? * left);
        left
    };
    out.put("share_left", left);
    if let Some(now) = x.opt("utilisation") {
        let after = capacity::utilisation_after_loss(now, left)?;
        out.put("utilisation_after", after);
    }
    Ok(())
}

/// `calc partition`.
pub static PARTITION: Calculator = Calculator {
    name: "partition",
    about: "Calculate how many requests a consistent system rejects during a partition",
    flags: &[
        required("rate", Rate, "Requests per second"),
        required("duration", Span, "Duration of the partition"),
        required("minority", Share, "Share of clients on the minority side"),
        with_default("leader-in-minority", Words(&["yes", "no"]), "no", "Whether the leader was on the minority side"),
        with_default("failover", Span, "0ms", "Time until the majority side has a leader"),
    ],
    results: &[("refused", "count", "requests rejected"), ("refused_share", "fraction", "share of all requests")],
    numbers: &["D54"],
    example: "--rate 1000/s --duration 5min --minority 20% --leader-in-minority yes --failover 10s",
    run: partition_of,
};

fn partition_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (rate, duration) = (x.num("rate")?, x.num("duration")?);
    let there = x.text("leader-in-minority") == Some("yes");
    let refused = replicas::partition_cost(rate, duration, x.num("minority")?, there, x.num("failover")?)?;
    out.put("refused", refused);
    let all = rate * duration / 1000.0;
    if all > 0.0 {
        out.put("refused_share", refused / all);
    }
    Ok(())
}

/// `calc regions`.
pub static REGIONS: Calculator = Calculator {
    name: "regions",
    about: "Calculate traffic, storage and cost of replicas in several regions",
    flags: &[
        required("write-bytes", Size, "Bytes written per second"),
        required("regions", Count, "Regions with replicas"),
        with_default("egress", Number, "0", "Price per gigabyte between regions"),
        with_default("size", Size, "0 B", "Data size without replicas"),
        optional("copies", Count, "Number of replicas; default: one per region"),
    ],
    results: &[
        ("egress_bytes_per_s", "bytes", "traffic between regions"),
        ("egress_cost", "price", "price for 30 days"),
        ("stored_bytes", "bytes", "total stored data"),
    ],
    numbers: &["D56"],
    example: "--write-bytes \"2 MB\" --regions 3 --egress 0.02 --size \"400 GB\"",
    run: regions_of,
};

fn regions_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let regions = x.count("regions")?;
    let copies = if x.has("copies") { x.count("copies")? } else { regions };
    let c = replicas::region_cost(x.num("write-bytes")?, regions, x.num("egress")?, x.num("size")?, copies)?;
    out.put("egress_bytes_per_s", c.egress_bytes_per_s);
    out.put("egress_cost", c.egress_cost);
    out.put("stored_bytes", c.stored_bytes);
    Ok(())
}
