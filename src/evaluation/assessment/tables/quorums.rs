//! The quorums of a leaderless store with their overlap, beside the two nearest alternatives.

use super::{longest_round_trip, replicas_by_region};
use crate::evaluation::numbers::prelude::*;
use crate::model::brief::catalogue::Kind;
use crate::model::system::consistency_levels::{self, Level};

#[derive(Debug)]
pub(crate) struct Comparison {
    pub at: FieldRef,
    pub head: Vec<String>,
    /// The chosen quorums come first.
    pub rows: Vec<Vec<String>>,
    /// Whether those are only the defaults of its product.
    pub is_default: bool,
}

struct Layout {
    all: u64,
    /// The replicas of the smallest and of the largest region; `all` for a store in one region.
    fewest: u64,
    most: u64,
    /// Whether its product names quorums as Cassandra does.
    has_levels: bool,
}

pub(crate) fn comparisons(w: &System<'_>) -> Vec<Comparison> {
    w.datasets().filter_map(|d| comparison(&d)).collect_vec()
}

fn comparison(d: &DatasetView<'_>) -> Option<Comparison> {
    let (r, kind) = (d.replication(), d.stated().product().map(StoreProduct::kind));
    // An analytical store has no read quorum to choose.
    let is_counted = r.scheme().value == Some(Scheme::LeaderlessQuorum)
        && r.stated().quorum().is_none()
        && kind != Some(Kind::Analytics);
    let all = r.n().value.filter(|n| is_counted && *n > 1 && r.n().stated() && r.r().stated() && r.w().stated())?;
    let regions = replicas_by_region(d);
    let layout = Layout {
        all,
        fewest: regions.values().copied().min().unwrap_or(all),
        most: regions.values().copied().max().unwrap_or(all),
        has_levels: kind == Some(Kind::WideColumn),
    };
    // The weakest operation decides what a reader can miss.
    let writes = d.operations().filter(OperationView::writes).filter_map(|o| o.w().value).min().or(r.w().value)?;
    let reads = d.operations().filter(OperationView::reads).filter_map(|o| o.r().value).min().or(r.r().value)?;
    let scoped =
        |size| if r.counts_in_region() && size <= layout.fewest { Level::Local(size) } else { Level::Any(size) };
    let (chosen, half) = ((scoped(writes), scoped(reads)), Level::Any(majority(all)));
    let mut head = vec!["Writes, reads".to_owned(), "Overlap, W + R - N".to_owned()];
    let usual = if regions.len() > 1 {
        let near = majority(layout.fewest);
        head.push(
            longest_round_trip(d.system())
                .map_or_else(|| "Waits for another region".to_owned(), |trip| format!("Waits {trip}")),
        );
        head.push("Without a region".to_owned());
        [(Level::Local(near), Level::Local(near)), (Level::Each(near), Level::Local(near)), (half, half)]
    } else {
        head.push("Replicas that may be down".to_owned());
        [(half, half), (Level::Any(1), Level::Any(1)), (Level::Any(all), Level::Any(1))]
    };
    let pairs = std::iter::once(chosen).chain(usual.into_iter().filter(|pair| *pair != chosen).take(2));
    let mut rows: Vec<Vec<String>> = pairs.map(|(write, read)| layout.row(write, read)).collect_vec();
    let is_of_dataset = (Some(writes), Some(reads)) == (r.w().value, r.r().value);
    if let Some([read, write]) = consistency_levels::in_use(d).filter(|_| is_of_dataset && layout.has_levels) {
        let write = level_name(d, ["quorum.writes", "w"], write, &layout).unwrap_or_else(|| layout.name(chosen.0));
        let read = level_name(d, ["quorum.reads", "r"], read, &layout).unwrap_or_else(|| layout.name(chosen.1));
        rows[0][0] = format!("{write}, {read}");
    }
    if *r.stated().sloppy_quorum() == Some(true) {
        rows[0][1] += ", but not while fallback nodes stand in";
    }
    let is_written = |field: &str| d.system().written().has(&format!("{}.replication.{field}", d.at));
    let is_default = is_of_dataset && !["r", "w", "quorum"].into_iter().any(is_written);
    Some(Comparison { at: d.at, head, rows, is_default })
}

/// The author's name of a level, or the default of the product; `None` if only its size is stated. In one region
/// `LOCAL_QUORUM` and `QUORUM` have the same size, so the size cannot give the name.
fn level_name(d: &DatasetView<'_>, [name, size]: [&str; 2], in_use: Level, layout: &Layout) -> Option<String> {
    let written = |field: &str| d.system().written().get(&format!("{}.replication.{field}", d.at));
    match written(name) {
        Some(name) => Some(format!("`{}`", name.as_str()?.trim().to_uppercase())),
        None if written(size).is_some() => None,
        None => Some(layout.name(in_use)),
    }
}

impl Layout {
    fn name(&self, quorum: Level) -> String {
        let level = match quorum {
            Level::Any(1) => "ONE",
            Level::Any(size) if size == majority(self.all) => "QUORUM",
            Level::Any(size) if size == self.all => "ALL",
            Level::Local(1) => "LOCAL_ONE",
            Level::Local(size) if size == majority(self.fewest) => "LOCAL_QUORUM",
            Level::Each(_) => "EACH_QUORUM",
            _ => "",
        };
        match quorum {
            _ if self.has_levels && !level.is_empty() => format!("`{level}`"),
            Level::Any(size) => format!("{size} of {}", self.all),
            Level::Local(size) => format!("{size} local"),
            Level::Each(size) => format!("{size} in each region"),
        }
    }

    fn row(&self, write: Level, read: Level) -> Vec<String> {
        let sum = |n: u64| match (write.size() + read.size()).checked_sub(n).filter(|shared| *shared > 0) {
            Some(shared) => format!("{} + {} - {n} = {shared}", write.size(), read.size()),
            None => format!(
                "{} + {} - {n} = {}: none",
                write.size(),
                read.size(),
                (write.size() + read.size()) as i64 - n as i64
            ),
        };
        let overlap = match (write, read) {
            (Level::Local(_), Level::Local(_)) => format!("{} in one region, none across", sum(self.fewest)),
            (Level::Each(_), _) => format!("{} in each region", sum(self.fewest)),
            _ => sum(self.all),
        };
        let mut row = vec![format!("{}, {}", self.name(write), self.name(read)), overlap];
        if self.most == self.all {
            let spare = |quorum: Level| self.all.saturating_sub(quorum.size());
            row.push(format!("{} for writes, {} for reads", spare(write), spare(read)));
            return row;
        }
        let which = |applies: &dyn Fn(Level) -> bool, words: [&'static str; 4]| {
            words[usize::from(applies(write)) + 2 * usize::from(applies(read))]
        };
        let is_remote = |quorum: Level| matches!(quorum, Level::Each(_)) || quorum.size() > self.fewest;
        row.push(which(&is_remote, ["never", "writes", "reads", "always"]).to_owned());
        let left = self.all - self.most;
        let fails =
            |quorum: Level| matches!(quorum, Level::Each(_)) || matches!(quorum, Level::Any(size) if size > left);
        let needed = write.size().max(read.size());
        let lack = if needed > left { format!(": {left} left, {needed} needed") } else { String::new() };
        row.push(format!("{}{lack}", which(&fails, ["works", "writes fail", "reads fail", "all fails"])));
        row
    }
}
