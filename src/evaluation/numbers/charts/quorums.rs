//! Availability and guarantees of a dataset by the sizes of its quorums, for schemes in which these sizes are a choice.

use super::{Axis, Cell, Chart, Drawn, Grade, Heat, Here, Picture, Unit, axis, quick};
use crate::evaluation::numbers::copies::{by_count, copies};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::quorums::counted;

/// Availability by R and W, where reads ask a quorum.
pub(super) static QUORUM_SIZES: Chart = Chart {
    id: "quorum-sizes",
    title: "Availability of {} by read and write quorum",
    kind: "dataset",
    number: "D08",
    x: axis("W", Unit::Count),
    y: axis("R", Unit::Count),
    cell: Some(Axis { name: "the lower of read and write availability", unit: Unit::Down, log: true }),
    slow: false,
    key: quick,
    draw: reads,
};

/// Availability of a consensus group by its election quorum and W.
pub(super) static ELECTION_SIZES: Chart = Chart {
    id: "election-sizes",
    title: "Availability of {} by election and write quorum",
    y: axis("E", Unit::Count),
    cell: Some(Axis { name: "write availability", unit: Unit::Down, log: true }),
    draw: elections,
    ..QUORUM_SIZES
};

const FAILURES: &str = "Includes node and zone failures, but no dependencies shared by all zones.";

fn reads(w: &System<'_>, at: &FieldRef, _: u32) -> Option<Picture> {
    let d = w.dataset(at.id.as_deref()?)?;
    let replication = d.replication();
    counted(&d, &replication, &mut Provenance::new())?;
    let by_quorum = |path: Option<ReadPath>| path.is_none_or(|path| path == ReadPath::Quorum);
    let found = copies(&d).filter(|_| by_quorum(*replication.stated().read_path()))?;
    let (n, r, w) = (found.n, found.reads?.count(), found.writes?.count());
    // With these settings, a read can miss a write although R + W > N.
    let caveat = if *replication.stated().sloppy_quorum() == Some(true) {
        Some(("stale after a failure", "a sloppy quorum may use other nodes"))
    } else if replication.counts_in_region() {
        Some(("stale across regions", "each region counts its own quorum"))
    } else if *replication.stated().rejoin() == Some(Rejoin::VoteImmediately) {
        Some(("stale after a failure", "a replica that lost its data counts at once"))
    } else {
        None
    };
    let flaw = |r: usize, w: usize| match caveat {
        _ if r + w <= n => Some((Grade::Bad, "stale reads possible")),
        caveat => caveat.map(|(short, _)| (Grade::Weak, short)),
    };
    let choice = if r == w {
        format!("Reading and writing {r} of {n} replicas")
    } else {
        format!("Reading {r} and writing {w} of {n} replicas")
    };
    let mut picture = map(&d, "R", (r, w), flaw)?;
    picture.result = match caveat {
        _ if r + w <= n => format!("{choice} can return stale data; reads would need {} replicas.", n + 1 - w),
        Some((_, why)) => format!("{choice} can still return stale data: {why}."),
        None => sound(&picture, &choice, n - r.max(w), "returns no stale data"),
    };
    picture.notes.insert(0, "R + W > N: read and write quorums overlap.".to_owned());
    Some(unless_overridden(&d, picture))
}

fn elections(w: &System<'_>, at: &FieldRef, _: u32) -> Option<Picture> {
    let d = w.dataset(at.id.as_deref()?)?;
    let replication = d.replication();
    let scheme = replication.scheme().value.filter(|s| s.is_consensus() && *s != Scheme::ConsensusBft)?;
    let size = |known: Option<u64>| usize::try_from(known?).ok();
    let (n, e, w) = (copies(&d)?.n, size(replication.election_quorum().value)?, size(replication.w().value)?);
    // In Multi-Paxos, each ballot belongs to one proposer, so two elections need no common voter.
    let apart = |e: usize, w: usize| e + w <= n || (2 * e <= n && scheme != Scheme::ConsensusMultipaxos);
    let mut picture = map(&d, "E", (e, w), |e, w| apart(e, w).then_some((Grade::Bad, "no quorum overlap")))?;
    let choice = format!("Electing with {e} and writing to {w} of {n} replicas");
    picture.result = if apart(e, w) {
        format!("{choice} can lose acknowledged writes: the quorums may not overlap.")
    } else {
        sound(&picture, &choice, n - e.max(w), "keeps the quorums overlapping")
    };
    picture.notes.insert(0, "E + W > N: each election includes a replica with the latest write.".to_owned());
    Some(unless_overridden(&d, picture))
}

/// The cells for all sizes of two quorums, without a result; `flaw` names a guarantee that a pair of sizes lacks.
fn map(
    d: &DatasetView<'_>,
    name: &str,
    (row, column): (usize, usize),
    flaw: impl Fn(usize, usize) -> Option<(Grade, &'static str)>,
) -> Option<Picture> {
    let up = by_count(d).filter(|up| row.min(column) >= 1 && row.max(column) <= up.len())?;
    let n = up.len();
    let cell = |(a, b): (usize, usize)| {
        let (grade, reason) = match (flaw(a, b), n - a.max(b)) {
            (Some((grade, reason)), _) => (grade, reason.to_owned()),
            (None, 0) => (Grade::Weak, "no loss tolerated".to_owned()),
            (None, lost) => (Grade::Good, format!("{lost} may be lost")),
        };
        let worse = up[a.max(b) - 1];
        Cell { value: worse.down(), text: show_availability(worse.up(), worse.down()), grade, reason }
    };
    let cells = (1..=n).flat_map(|a| (1..=n).map(move |b| (a, b))).map(cell).collect_vec();
    let sizes: Vec<f64> = (1..=n).map(|k| k as f64).collect_vec();
    Some(Picture {
        at: d.at,
        result: String::new(),
        drawn: Drawn::Heat(Heat { columns: sizes.clone(), rows: sizes, cells }),
        here: Some(Here { x: column as f64, y: row as f64, text: format!("{name} = {row}, W = {column}") }),
        limit: None,
        used: 0.0,
        notes: vec![FAILURES.to_owned()],
    })
}

/// The result for a choice that has its guarantee and tolerates the loss of so many replicas.
fn sound(picture: &Picture, choice: &str, lost: usize, guarantee: &str) -> String {
    let good = |heat: &Heat| heat.cells.iter().filter(|c| c.grade == Grade::Good).count();
    match (&picture.drawn, lost) {
        (_, 0) => format!("{choice} {guarantee}, but the loss of 1 replica stops it."),
        (Drawn::Heat(heat), _) if good(heat) == 1 => {
            format!("{choice} is the only choice that tolerates a loss and {guarantee}.")
        }
        _ => format!("{choice} tolerates the loss of {lost} and {guarantee}."),
    }
}

/// Names an operation for which the result does not hold.
fn unless_overridden(d: &DatasetView<'_>, mut picture: Picture) -> Picture {
    let r = d.replication();
    let leaderless = !r.scheme().value.is_some_and(Scheme::is_consensus);
    let differs = |o: &OperationView<'_>| {
        let reads = o.r().value != r.r().value || o.read_path().value != r.read_path().value;
        o.scheme().value != r.scheme().value
            || (o.writes() && o.w().value != r.w().value)
            || (o.reads() && leaderless && reads)
    };
    let names: Vec<String> = d.operations().filter(differs).map(|o| o.id.to_string()).collect_vec();
    if !names.is_empty() {
        picture.result = format!("{} Other settings apply to {}.", picture.result, names.join(", "));
    }
    picture
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The charts of a dataset with three replicas in three zones.
    fn pictures(scheme: &str, more: &str) -> Vec<(&'static str, Picture)> {
        let text = format!(
            "schema = 1\n[region.eu.zone.a]\n[region.eu.zone.b]\n[region.eu.zone.c]\n[dataset.d.replication]\n\
             scheme = \"{scheme}\"\nn = 3\n{more}\n"
        );
        let brief = crate::model::brief::read(&text).unwrap();
        let system = System::new(&brief);
        let at = system.dataset("d").unwrap().at;
        [&QUORUM_SIZES, &ELECTION_SIZES].iter().filter_map(|c| Some((c.id, c.draw(&system, &at)?))).collect()
    }

    fn grades(picture: &Picture) -> String {
        let Drawn::Heat(heat) = &picture.drawn else { panic!("{picture:?}") };
        heat.cells.iter().map(|c| ["+", "o", "-"][c.grade as usize]).collect()
    }

    #[test]
    fn quorum_sizes_trade_reads_for_writes() {
        let [("quorum-sizes", picture)] = &pictures("leaderless_quorum", "r = 2\nw = 2")[..] else { panic!() };
        assert_eq!(grades(picture), "--o-+oooo");
        let Drawn::Heat(heat) = &picture.drawn else { panic!("{picture:?}") };
        let at = |r: usize, w: usize| heat.cells[(r - 1) * 3 + w - 1].value;
        assert!((at(2, 2) / 6.74e-6 - 1.0).abs() < 0.01, "{}", at(2, 2));
        assert!(at(1, 3) > at(2, 2), "all three replicas are up less often than two of them");
        assert_eq!(picture.here.as_ref().unwrap().text, "R = 2, W = 2");
        assert!(picture.result.ends_with("is the only choice that tolerates a loss and returns no stale data."));
    }

    #[test]
    fn there_is_no_map_where_quorums_are_no_choice() {
        for scheme in ["single_leader_async", "single_leader_semisync", "chain", "multi_leader_lww", "consensus_bft"] {
            assert_eq!(pictures(scheme, ""), [], "{scheme}");
        }
        assert_eq!(pictures("leaderless_quorum", "read_path = \"nearest\""), []);
    }

    #[test]
    fn a_consensus_group_is_judged_by_its_elections_and_not_by_its_reads() {
        let [("election-sizes", raft)] = &pictures("consensus_raft", "read_path = \"follower\"")[..] else { panic!() };
        assert!(grades(raft) == "----+oooo" && !raft.result.contains("stale"), "{raft:?}");
        assert_eq!(grades(&pictures("consensus_multipaxos", "")[0].1), "--o-+oooo");
        assert!(pictures("consensus_raft", "w = 1\nelection_quorum = 2")[0].1.result.contains("can lose"));
    }

    #[test]
    fn fresh_reads_are_claimed_only_where_the_overlap_gives_them() {
        let sloppy = &pictures("leaderless_quorum", "sloppy_quorum = true")[0].1;
        assert!(sloppy.result.contains("can still return stale data") && !grades(sloppy).contains('+'), "{sloppy:?}");
        let own = "[dataset.d.operation.peek]\nkind = \"read\"\nreplication = { r = 1 }";
        assert!(pictures("leaderless_quorum", own)[0].1.result.ends_with("Other settings apply to peek."));
    }
}
