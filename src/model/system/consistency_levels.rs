//! Consistency levels such as `QUORUM`, which a brief may state in place of the sizes of its quorums.

use super::facts::{majority, region_of};
use super::product_defaults::Running;
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::{Brief, Edit, QuorumPair, QuorumScope, QuorumText, Replication};

/// The levels of Cassandra, the most usual first.
const NAMES: [&str; 8] = ["LOCAL_QUORUM", "LOCAL_ONE", "QUORUM", "ONE", "ALL", "TWO", "THREE", "EACH_QUORUM"];

/// The replicas that a read or a write waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Level {
    /// So many of the client's region.
    Local(u64),
    /// So many in every region.
    Each(u64),
    Any(u64),
}

impl Level {
    /// `counts` are the replicas of each region that has some.
    pub fn named(name: &str, counts: &[u64]) -> Option<Self> {
        let all: u64 = counts.iter().sum();
        let near = majority(all.div_ceil(counts.len().max(1) as u64));
        let levels = [
            Self::Local(near),
            Self::Local(1),
            Self::Any(majority(all)),
            Self::Any(1),
            Self::Any(all),
            Self::Any(2),
            Self::Any(3),
            Self::Each(near),
        ];
        NAMES.iter().position(|own| own.eq_ignore_ascii_case(name.trim())).map(|place| levels[place])
    }

    pub fn is_name(text: &str) -> bool {
        NAMES.iter().any(|name| name.eq_ignore_ascii_case(text.trim()))
    }

    pub fn size(self) -> u64 {
        let (Self::Local(size) | Self::Each(size) | Self::Any(size)) = self;
        size
    }

    /// Its size, that of another level, and the replicas that both choose from; `None` if they ask different regions.
    pub fn terms(self, other: Self, counts: &[u64], is_same_region: bool) -> Option<[u64; 3]> {
        let total = |level: Self| level.size() * if matches!(level, Self::Each(_)) { counts.len() as u64 } else { 1 };
        match (self, other) {
            (Self::Local(_), Self::Local(_)) if !is_same_region => None,
            (Self::Any(_), _) | (_, Self::Any(_)) => Some([total(self), total(other), counts.iter().sum()]),
            _ => Some([self.size(), other.size(), *counts.iter().max()?]),
        }
    }

    /// R + W - N, which is positive if the two always share a replica.
    pub fn overlap(self, other: Self, counts: &[u64], is_same_region: bool) -> i64 {
        self.terms(other, counts, is_same_region).map_or(0, |[own, other, all]| (own + other) as i64 - all as i64)
    }

    /// As an expression over replicas that are named after their regions.
    fn expression(self, regions: &[(&str, u64)]) -> String {
        let names = |(region, count): &(&str, u64)| {
            (1..=*count).map(|number| format!("{}_{number}", region.replace('-', "_"))).collect_vec().join(", ")
        };
        let local = regions.iter().map(|own| format!("choose({}, [{}])", self.size().min(majority(own.1)), names(own)));
        match self {
            Self::Local(_) => local.collect_vec().join(" + "),
            Self::Each(_) => local.collect_vec().join(" * "),
            Self::Any(size) => {
                format!("choose({size}, [{}])", regions.iter().map(names).collect_vec().join(", "))
            }
        }
    }
}

/// The replicas of each region; evenly spread over a pattern, and all in the first region without a placement.
fn regions<'a>(brief: &'a Brief, r: &'a Replication) -> Option<Vec<(&'a str, u64)>> {
    let mut listed: Vec<&str> = r.placement.elements().map(|zone| region_of(&zone.id)).collect_vec();
    let all = brief.region.keys().map(crate::model::brief::Id::text);
    if listed.is_empty() {
        listed = all.take(1).collect_vec();
    } else if listed.contains(&"*") {
        listed = all.collect_vec();
    }
    listed.extend(listed.is_empty().then_some("replica"));
    let mut counts = indexmap::IndexMap::<&str, u64>::new();
    listed.into_iter().cycle().take(r.n? as usize).for_each(|region| *counts.entry(region).or_default() += 1);
    Some(counts.into_iter().collect_vec())
}

fn counts(brief: &Brief, r: &Replication) -> Option<Vec<u64>> {
    Some(regions(brief, r)?.into_iter().map(|(_, count)| count).collect_vec())
}

/// The levels of reads and of writes: by their names, or else by the sizes of the quorums.
fn levels(brief: &Brief, r: &Replication) -> Option<[Level; 2]> {
    let (counts, pair) = (counts(brief, r)?, r.quorum.clone().unwrap_or_default());
    let by_size = if r.quorum_scope == Some(QuorumScope::Local) { Level::Local } else { Level::Any };
    let [reads, writes] = [(pair.reads, r.r), (pair.writes, r.w)].map(|(name, size)| match name {
        Some(name) => Level::named(&name.0, &counts),
        None => size.map(by_size),
    });
    Some([reads?, writes?])
}

/// The same if the brief names one.
fn stated(brief: &Brief, r: &Replication) -> Option<[Level; 2]> {
    r.quorum.as_ref().and_then(|_| levels(brief, r))
}

/// The levels of a leaderless store, with the defaults of its product.
pub(crate) fn in_use(d: &super::facts::DatasetView<'_>) -> Option<[Level; 2]> {
    let brief = d.system().written();
    let written = brief.dataset.get(d.id)?.replication.as_ref()?;
    let usual = || d.raw.product?.default_of("replication.quorum_scope")?.parse().ok();
    let (quorum, quorum_scope) = (written.quorum.clone(), written.quorum_scope.or_else(usual));
    levels(brief, &Replication { quorum, quorum_scope, ..d.raw.replication.clone()? })
}

impl Running {
    pub(super) fn resolve_consistency_levels(&mut self, brief: &Brief) {
        for r in self.brief.dataset.values_mut().filter_map(|dataset| dataset.replication.as_mut()) {
            let Some((both, regions)) = stated(brief, r).zip(regions(brief, r)) else { continue };
            if regions.len() > 1 && both.iter().any(|level| matches!(level, Level::Each(_))) {
                let [reads, writes] = both.map(|level| Some(QuorumText(level.expression(&regions))));
                let [r_size, w_size] =
                    both.map(|level| level.terms(Level::Any(0), &vec![0; regions.len()], true).map(|[size, ..]| size));
                (r.r, r.w, r.quorum, r.quorum_scope) =
                    (r_size, w_size, Some(QuorumPair { reads, writes }), Some(QuorumScope::Global));
                continue;
            }
            // A level that needs more replicas than one region has is counted over all of them, and the other with it.
            let fits = |level: &Level| regions.iter().any(|(_, count)| level.size() <= *count);
            let is_local = both.iter().any(|level| matches!(level, Level::Local(_))) && both.iter().all(fits);
            (r.r, r.w, r.quorum) = (Some(both[0].size()), Some(both[1].size()), None);
            r.quorum_scope = Some(if is_local { QuorumScope::Local } else { QuorumScope::Global });
        }
    }
}

/// Rewrites the edits of quorum sizes into levels where the brief states levels, because those would override them.
pub(crate) fn in_stated_levels(brief: &Brief, edits: &mut Vec<Edit>) {
    let datasets = edits.iter().filter_map(|edit| Some(edit.path().strip_prefix("dataset.")?.split_once('.')?.0));
    let datasets: indexmap::IndexSet<String> = datasets.map(str::to_owned).collect();
    for id in datasets {
        let path = |field: &str| format!("dataset.{id}.replication.{field}");
        let new = |field: &str| {
            edits.iter().find_map(|edit| match edit {
                Edit::Set { path: own, value } if *own == path(field) => Some(value.clone()),
                _ => None,
            })
        };
        let Some(r) = brief.dataset.get(&id).and_then(|dataset| dataset.replication.as_ref()) else { continue };
        let n = new("n").and_then(|n| u64::try_from(n.as_integer()?).ok()).or(r.n);
        let Some((pair, counts)) = r.quorum.as_ref().zip(counts(brief, &Replication { n, ..r.clone() })) else {
            continue;
        };
        let old: Option<Vec<Level>> =
            pair.reads.iter().chain(&pair.writes).map(|name| Level::named(&name.0, &counts)).collect();
        let Some(old) = old else { continue };
        let was_local = old.iter().any(|level| matches!(level, Level::Local(_)));
        let is_local = new("quorum_scope").map_or(was_local, |scope| scope.as_str() == Some("local"));
        let rewritten = |(size, level): (&str, &str)| {
            let size = u64::try_from(new(size)?.as_integer()?).ok()?;
            let fits = |own| own == Level::Any(size) || is_local && own == Level::Local(size);
            let word = NAMES.iter().find(|name| Level::named(name, &counts).is_some_and(fits))?;
            Some(Edit::set(path(level), *word))
        };
        let pairs = [("r", "quorum.reads"), ("w", "quorum.writes")];
        let rewritten: Option<Vec<Edit>> =
            pairs.into_iter().filter(|(size, _)| new(size).is_some()).map(rewritten).collect();
        if let Some(rewritten) = rewritten.filter(|all| !all.is_empty()) {
            edits.retain(|edit| ["r", "w", "quorum_scope"].iter().all(|field| edit.path() != path(field)));
            edits.extend(rewritten);
        }
    }
}
