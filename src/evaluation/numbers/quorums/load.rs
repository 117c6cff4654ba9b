//! D57: the load of the busiest replica under the best choice of quorums.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Mutex;

use super::counted::counted;
use crate::evaluation::numbers::cache::ResultCache;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::quorum::{Error, Limits, Mix, Objective, Profile, Result, System as QuorumSystem};

number! {
    "D57" "quorum-load" "quorum load and capacity", compute;
    formula "minimum over all strategies of the maximum over replicas of: reads x P(a read uses it) + writes x P(a write uses it)";
    assumes "identical replicas; each operation contacts exactly one quorum; quorums are chosen by the optimal strategy";
    Lower "NAORWOOL";
    LOAD = "load" "busiest replica load" Lower "Share of all operations handled by the busiest replica when quorums are chosen optimally.";
    SPARE = "spare" "load with one failure spare" Lower "Busiest replica load when every chosen replica set must still contain a quorum after one failure.";
    CAPACITY = "capacity" "quorum throughput limit" Higher "Operations per second that the replicas can handle together with optimal quorums.";
}

/// The load that one operation puts on the busiest replica, for one quorum system and share of reads.
#[derive(Debug, Clone)]
struct Loads {
    /// Best strategy.
    best: f64,
    /// Every minimal quorum equally often; None where there are too many to list.
    even: Option<f64>,
    /// Best strategy among sets that still hold a quorum after any one of their members is lost.
    spare: Result<f64>,
}

/// Cached solutions, keyed by the quorum system and the mix.
static SOLVED: ResultCache<Result<Loads>> = ResultCache(Mutex::new(BTreeMap::new()));

/// The loads of a dataset's quorums at a share of reads; None where they are not counted and not written.
fn loads(d: &DatasetView<'_>, t: &mut Provenance, reads: f64) -> Option<Result<Loads>> {
    let r = d.replication();
    if let Some(pair) = r.stated().quorum() {
        let (read, write) = (pair.reads.as_ref()?, pair.writes.as_ref()?);
        let text = format!("reads {read}, writes {write}");
        t.note(r.at.field("replication.quorum"), Origin::Stated, Shown::Text(text.clone().into()));
        let mut hash = DefaultHasher::new();
        text.hash(&mut hash);
        let solve = |_, _| QuorumSystem::from_both(&read.0, &write.0).and_then(|s| solve(&s, reads));
        return Some(SOLVED.get(hash.finish(), reads.to_bits(), solve));
    }
    let (n, r, w) = counted(d, &r, t)?;
    if n == 0 || r > n || w > n {
        return None;
    }
    // With identical replicas in counted quorums, each takes an equal share by symmetry.
    let share = |more: u32| (reads * f64::from(r + more) + (1.0 - reads) * f64::from(w + more)) / f64::from(n);
    let spare = if r < n && w < n {
        Ok(share(1))
    } else {
        Err(Error::NoneSurvives { side: if r < n { "write" } else { "read" }, f: 1 })
    };
    Some(Ok(Loads { best: share(0), even: None, spare }))
}

fn solve(system: &QuorumSystem, reads: f64) -> Result<Loads> {
    let (like, mix) = (Profile::uniform(system.names().len()), Mix::fixed(reads)?);
    let least = |f| system.strategy(&like, &mix, Objective::Load, Limits::default(), f).map(|s| s.load(&like, &mix));
    let even = system.uniform_strategy(0).map(|s| s.load(&like, &mix)).ok();
    Ok(Loads { best: least(0)?, even, spare: least(1) })
}

/// Share of the operations that read, all workloads of a dataset taken together.
fn read_share(d: &DatasetView<'_>, t: &mut Provenance) -> Option<f64> {
    let (mut all, mut reads) = (0.0, 0.0);
    for x in d.workloads() {
        let (rate, writes) = (t.num(x.rate_peak())?, t.num(x.mix_writes())?);
        all += rate;
        reads += rate * (1.0 - writes).max(0.0);
    }
    (all > 0.0).then(|| reads / all)
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let w = d.system();
    let mut t = w.trace();
    let quorums = d.replication().stated();
    if quorums.quorum().is_none() && quorums.scheme().is_none() {
        return;
    }
    let Some(reads) = read_share(d, &mut t) else { return };
    let Some(found) = loads(d, &mut t, reads) else { return };
    let loads = match found {
        Ok(loads) => loads,
        Err(why) => {
            let amount = Amount::Undefined(why.to_string());
            out.push(&LOAD, &d.at, amount, &t);
            return;
        }
    };
    let f = out.push(&LOAD, &d.at, Amount::Share(loads.best), &t);
    f.tell(|| format!("of all operations; {} are reads", Amount::Share(reads)));
    if let Some(even) = loads.even.filter(|even| even - loads.best > 1e-9) {
        f.tell(|| format!("{} if all quorums are used equally often", Amount::Share(even)));
    }
    let (spare, why) = match loads.spare {
        Ok(load) => (Amount::Share(load), ""),
        Err(Error::NoneSurvives { .. }) => {
            (Amount::Word("none"), "no replica set still contains a quorum after a single failure")
        }
        Err(_) => (Amount::Undefined("too many replica sets to evaluate".to_owned()), ""),
    };
    out.push(&SPARE, &d.at, spare, &t).tell(|| why);
    let stated = w.stated().topology().as_ref().and_then(|x| x.node_capacity.as_ref()).is_some_and(|c| c.rps.is_some());
    if stated && let Some(node) = t.num(w.topology().node_capacity_rps()) {
        let carries = Amount::PerSecond(node / loads.best);
        let f = out.push(&CAPACITY, &d.at, carries, &t);
        // One group of replicas gets the whole load only without shards and caches.
        let cached = w.caches().any(|c| c.backing().is_none_or(|b| b.dataset.is_none_or(|store| store.id == d.id)));
        let whole = !cached && d.partitioning().shards().value == Some(1) && d.rate_peak().stated();
        f.aim(d.rate_peak().value.filter(|_| whole).map(|r| Amount::PerSecond(r.get())));
        f.tell(|| format!("at {}/s per replica; a hot shard or key may reach its limit earlier", show_short(node)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::system::System;

    fn figures(more: &str) -> Vec<crate::evaluation::numbers::Figure> {
        let text = format!(
            "schema = 1\n[topology]\nnode_capacity = {{ rps = \"1000/s\" }}\n[workload.x]\nentry_service = \"s\"\n\
             rate_peak = \"900/s\"\nmix = {{ read = 0.5, write = 0.5 }}\n[service.s]\ndatasets = [\"d\"]\n[dataset.d]\n\
             [dataset.d.replication]\nscheme = \"leaderless_quorum\"\n{more}"
        );
        let brief = crate::model::brief::read(&text).unwrap();
        let system = System::new(&brief);
        let mut out = Figures::default();
        (NUMBER.compute)(&system, &mut out);
        out.all
    }

    fn number(all: &[crate::evaluation::numbers::Figure], part: &str) -> f64 {
        all.iter().find(|f| f.part == part).unwrap_or_else(|| panic!("no {part}: {all:?}")).amount.number().unwrap()
    }

    #[test]
    fn a_grid_has_its_published_load() {
        // 2 x 3 at half reads: 5/12 by the quoracle library.
        let all = figures("quorum = { reads = \"a*b*c + d*e*f\", writes = \"(a + b + c)*(d + e + f)\" }\n");
        assert!((number(&all, "load") - 5.0 / 12.0).abs() < 1e-9, "{all:?}");
        assert!((number(&all, "capacity") - 2400.0).abs() < 1e-5);
    }

    #[test]
    fn counted_quorums_share_the_work_evenly() {
        let all = figures("n = 3\nr = 2\nw = 2\n");
        assert!((number(&all, "load") - 2.0 / 3.0).abs() < 1e-12);
        // One loss to spare: all three of them.
        assert!((number(&all, "spare") - 1.0).abs() < 1e-12);
        assert!((number(&all, "capacity") - 1500.0).abs() < 1e-9);
        let all = figures("n = 3\nr = 1\nw = 3\n");
        assert_eq!(all.iter().find(|f| f.part == "spare").unwrap().amount, Amount::Word("none"));
    }
}
