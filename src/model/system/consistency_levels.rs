//! Consistency levels such as `QUORUM`, which a brief may state in place of the sizes of its quorums.

use foldhash::HashSet;

use super::facts::{majority, region_of};
use super::product_defaults::Running;
use crate::model::brief::{Brief, Edit, QuorumScope, Replication};

/// The replicas that a level asks for, and whether they are those of one region.
type Level = (u64, bool);

/// The levels of Cassandra for a dataset, the most usual first.
fn levels(brief: &Brief, r: &Replication) -> Option<[(&'static str, Level); 7]> {
    let regions: HashSet<&str> = r.placement.iter().flatten().map(|z| region_of(&z.id)).collect();
    let regions = if regions.is_empty() { brief.region.len() } else { regions.len() }.max(1) as u64;
    let n = r.n?;
    Some([
        ("LOCAL_QUORUM", (majority(n.div_ceil(regions)), true)),
        ("LOCAL_ONE", (1, true)),
        ("QUORUM", (majority(n), false)),
        ("ONE", (1, false)),
        ("ALL", (n, false)),
        ("TWO", (2, false)),
        ("THREE", (3, false)),
    ])
}

/// The stated levels of reads and of writes.
fn stated(brief: &Brief, r: &Replication) -> Option<[Level; 2]> {
    let (pair, all) = (r.quorum.as_ref()?, levels(brief, r)?);
    let [reads, writes] = [&pair.reads, &pair.writes].map(|text| {
        let word = text.as_ref()?.0.trim();
        all.iter().find(|(name, _)| name.eq_ignore_ascii_case(word)).map(|(_, level)| *level)
    });
    Some([reads?, writes?])
}

impl Running {
    pub(super) fn resolve_consistency_levels(&mut self, brief: &Brief) {
        for r in self.brief.dataset.values_mut().filter_map(|dataset| dataset.replication.as_mut()) {
            if let Some([(reads, near), (writes, also)]) = stated(brief, r) {
                (r.r, r.w, r.quorum) = (Some(reads), Some(writes), None);
                r.quorum_scope = Some(if near || also { QuorumScope::Local } else { QuorumScope::Global });
            }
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
        let Some((old, all)) = stated(brief, r).zip(levels(brief, &Replication { n, ..r.clone() })) else { continue };
        let is_local = new("quorum_scope").map_or(old[0].1 || old[1].1, |scope| scope.as_str() == Some("local"));
        let rewritten = |(size, level): (&str, &str)| {
            let size = u64::try_from(new(size)?.as_integer()?).ok()?;
            let (word, _) = all.iter().find(|(_, (own, near))| *own == size && (is_local || !near))?;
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
