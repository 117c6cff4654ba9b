//! The way from an entry to each service, as the imported calls give it.

use std::collections::{HashMap, HashSet, VecDeque};

use crate::collect::CollectVec;
use crate::evaluation::rules::in_files::Parts;
use crate::sources::import::Found;

pub(super) struct Reach {
    /// The caller on the shortest way from an entry; None for an entry.
    before: HashMap<String, Option<String>>,
    stores: HashSet<String>,
    called: HashSet<String>,
    /// Whether the files show the client of any store.
    knows_clients: bool,
}

impl Reach {
    pub(super) fn new(found: &Found) -> Self {
        let field = |kind: &'static str, field: &'static str| {
            let values = found.values.iter();
            values.filter_map(move |v| {
                Some((v.path.strip_prefix(kind)?.strip_suffix(field)?, v.value.as_str().unwrap_or("")))
            })
        };
        let callers: HashMap<&str, &str> = field("call.", ".from").collect();
        let mut callees: HashMap<&str, Vec<&str>> = HashMap::new();
        for (call, to) in field("call.", ".to").filter(|(call, _)| !found.scope.unproven.contains(*call)) {
            callees.entry(callers.get(call).copied().unwrap_or_default()).or_default().push(to);
        }
        let mut open: VecDeque<(&str, Option<&str>)> =
            field("workload.", ".entry_service").map(|(_, id)| (id, None)).collect();
        let mut before = HashMap::new();
        while let Some((id, caller)) = open.pop_front() {
            if !before.contains_key(id) {
                before.insert(id.to_owned(), caller.map(ToOwned::to_owned));
                open.extend(callees.get(id).into_iter().flatten().map(|to| (*to, Some(id))));
            }
        }
        let stores: HashSet<String> = field("service.", ".datasets").map(|(id, _)| id.to_owned()).collect();
        let called: HashSet<String> = field("call.", ".to").map(|(_, to)| to.to_owned()).collect();
        Self { knows_clients: !stores.is_disjoint(&called), before, stores, called }
    }

    pub(super) fn includes(&self, parts: Parts, id: &str) -> bool {
        match parts {
            Parts::All => true,
            Parts::UsedStores => self.is_used(id),
            Parts::OnPath => self.is_on_path(id),
            Parts::ProgramsOnPath => self.is_on_path(id) && !self.is_store(id),
        }
    }

    pub(super) fn is_on_path(&self, id: &str) -> bool {
        self.before.contains_key(id)
    }

    pub(super) fn is_store(&self, id: &str) -> bool {
        self.stores.contains(id)
    }

    /// Whether a store has a client. Where the files show none for any store, the addresses are elsewhere.
    fn is_used(&self, id: &str) -> bool {
        self.called.contains(id) || !self.knows_clients
    }

    /// The services from an entry to this one; empty if there is no way.
    pub(super) fn path_to(&self, id: &str) -> Vec<String> {
        let first = self.is_on_path(id).then(|| id.to_owned());
        let mut path: Vec<String> = std::iter::successors(first, |id| self.before.get(id)?.clone()).collect_vec();
        path.reverse();
        path
    }
}
