//! The quorums of a leaderless store with their overlap, beside the two nearest alternatives.

use super::{longest_round_trip, replicas_by_region};
use crate::evaluation::numbers::prelude::*;
use crate::model::brief::catalogue::Kind;

#[derive(Debug)]
pub(crate) struct Comparison {
    pub at: FieldRef,
    pub head: Vec<String>,
    /// The chosen quorums come first.
    pub rows: Vec<Vec<String>>,
    /// Whether those are only the defaults of its product.
    pub is_default: bool,
}

/// The replicas that a read or a write waits for.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Quorum {
    /// Any of all replicas.
    Global(u64),
    /// Those of the client's region.
    Local(u64),
    /// So many in every region.
    Each(u64),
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
        |size| if r.counts_in_region() && size <= layout.fewest { Quorum::Local(size) } else { Quorum::Global(size) };
    let (chosen, half) = ((scoped(writes), scoped(reads)), Quorum::Global(majority(all)));
    let mut head = vec!["Writes, reads".to_owned(), "Overlap, W + R - N".to_owned()];
    let usual = if regions.len() > 1 {
        let near = majority(layout.fewest);
        head.push(
            longest_round_trip(d.system())
                .map_or_else(|| "Waits for another region".to_owned(), |trip| format!("Waits {trip}")),
        );
        head.push("Without a region".to_owned());
        [(Quorum::Local(near), Quorum::Local(near)), (Quorum::Each(near), Quorum::Local(near)), (half, half)]
    } else {
        head.push("Replicas that may be down".to_owned());
        [(half, half), (Quorum::Global(1), Quorum::Global(1)), (Quorum::Global(all), Quorum::Global(1))]
    };
    let pairs = std::iter::once(chosen).chain(usual.into_iter().filter(|pair| *pair != chosen).take(2));
    let mut rows: Vec<Vec<String>> = pairs.map(|(write, read)| layout.row(write, read)).collect_vec();
    // In one region, LOCAL_QUORUM and QUORUM are the same; the author's names stay.
    let named =
        |side| Some(d.system().written().get(&format!("{}.replication.quorum.{side}", d.at))?.as_str()?.to_uppercase());
    if let Some((write, read)) =
        named("writes").zip(named("reads")).filter(|_| (Some(writes), Some(reads)) == (r.w().value, r.r().value))
    {
        rows[0][0] = format!("`{write}`, `{read}`");
    }
    if *r.stated().sloppy_quorum() == Some(true) {
        rows[0][1] += ", but not while fallback nodes stand in";
    }
    let is_written = |field: &str| d.system().written().has(&format!("{}.replication.{field}", d.at));
    let is_of_dataset = (Some(writes), Some(reads)) == (r.w().value, r.r().value);
    let is_default = is_of_dataset && !["r", "w", "quorum"].into_iter().any(is_written);
    Some(Comparison { at: d.at, head, rows, is_default })
}

impl Quorum {
    fn size(self) -> u64 {
        let (Self::Global(size) | Self::Local(size) | Self::Each(size)) = self;
        size
    }
}

impl Layout {
    fn name(&self, quorum: Quorum) -> String {
        let level = match quorum {
            Quorum::Global(1) => "ONE",
            Quorum::Global(size) if size == majority(self.all) => "QUORUM",
            Quorum::Global(size) if size == self.all => "ALL",
            Quorum::Local(1) => "LOCAL_ONE",
            Quorum::Local(size) if size == majority(self.fewest) => "LOCAL_QUORUM",
            Quorum::Each(_) => "EACH_QUORUM",
            _ => "",
        };
        match quorum {
            _ if self.has_levels && !level.is_empty() => format!("`{level}`"),
            Quorum::Global(size) => format!("{size} of {}", self.all),
            Quorum::Local(size) => format!("{size} local"),
            Quorum::Each(size) => format!("{size} in each region"),
        }
    }

    fn row(&self, write: Quorum, read: Quorum) -> Vec<String> {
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
            (Quorum::Local(_), Quorum::Local(_)) => format!("{} in one region, none across", sum(self.fewest)),
            (Quorum::Each(_), _) => format!("{} in each region", sum(self.fewest)),
            _ => sum(self.all),
        };
        let mut row = vec![format!("{}, {}", self.name(write), self.name(read)), overlap];
        if self.most == self.all {
            let spare = |quorum: Quorum| self.all.saturating_sub(quorum.size());
            row.push(format!("{} for writes, {} for reads", spare(write), spare(read)));
            return row;
        }
        let which = |applies: &dyn Fn(Quorum) -> bool, words: [&'static str; 4]| {
            words[usize::from(applies(write)) + 2 * usize::from(applies(read))]
        };
        let is_remote = |quorum: Quorum| matches!(quorum, Quorum::Each(_)) || quorum.size() > self.fewest;
        row.push(which(&is_remote, ["never", "writes", "reads", "always"]).to_owned());
        let left = self.all - self.most;
        let fails =
            |quorum: Quorum| matches!(quorum, Quorum::Each(_)) || matches!(quorum, Quorum::Global(size) if size > left);
        let needed = write.size().max(read.size());
        let lack = if needed > left { format!(": {left} left, {needed} needed") } else { String::new() };
        row.push(format!("{}{lack}", which(&fails, ["works", "writes fail", "reads fail", "all fails"])));
        row
    }
}
