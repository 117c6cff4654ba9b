//! Parses a one-line description of a system: `web -> orders -> payments, postgres`.
//! `free_text::services` compares the result with a brief.

mod kinds;
mod names;
mod relays;
mod sentences;
mod text;

use crate::collect::CollectVec;
use crate::model::brief::Error;

pub use kinds::Kind;
use kinds::guess as kind;
pub(crate) use kinds::{is_worker, next_kind, provider_in};
pub(crate) use names::on_one_line;
pub use names::{Name, names, short_id};
pub(crate) use relays::Outbox;

/// The error for a queue without a consumer.
const CONSUMER: &str = "no service takes its messages; name one behind an arrow, as in `queue -> worker`";

/// Names of users, who are not part of the system: `users -> web` begins at `web`.
const PEOPLE: &str = "browser browsers client clients customer customers people user users visitor visitors";

/// A part of the system.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Node {
    /// Legal as the id of an entity.
    pub name: String,
    pub kind: Kind,
}

/// An arrow between two nodes, by their places in [`Graph::nodes`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Edge {
    pub from: usize,
    pub to: usize,
    /// Attempts of the call, where the text gives them (`web x3 -> api`).
    pub attempts: Option<i64>,
}

/// A call between two services, directly or through a queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Call<'a> {
    pub from: &'a str,
    pub to: &'a str,
    pub attempts: Option<i64>,
    pub queue: Option<&'a str>,
}

/// Everything that a text names, in the order of the text.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Graph {
    pub nodes: Vec<Node>,
    pub edges: Vec<Edge>,
}

impl Graph {
    /// Reads a text. `known` gives the kind of names that a brief already has.
    pub fn read(text: &str, known: &dyn Fn(&str) -> Option<Kind>) -> Result<Self, Error> {
        let (graph, _) = Self::parse(text, known, false)?;
        Ok(graph)
    }

    /// The same for a caller that stores outboxes and stacks, so that the text may have relays and `api:django`.
    pub(crate) fn read_with_outboxes(
        text: &str,
        known: &dyn Fn(&str) -> Option<Kind>,
    ) -> Result<(Self, Vec<Outbox>), Error> {
        Self::parse(text, known, true)
    }

    fn parse(text: &str, known: &dyn Fn(&str) -> Option<Kind>, has_relays: bool) -> Result<(Self, Vec<Outbox>), Error> {
        let mut graph = Self::default();
        let paths = names(&names::unfolded(&sentences::as_arrows(&on_one_line(text))))?;
        let named = || paths.iter().flatten().flatten();
        if !has_relays {
            named().try_for_each(Name::refuse_stack)?;
        }
        let callers = |steps: &Vec<Vec<Name>>| {
            let ends = steps.iter().take(steps.len() - 1).enumerate();
            ends.flat_map(|(i, step)| step[if i == 0 { 0 } else { step.len() - 1 }..].to_vec()).collect_vec()
        };
        let leading_on: Vec<Name> = paths.iter().flat_map(callers).collect_vec();
        // `redis -> sidekiq` holds jobs; in front of a database, or with "cache" in its name, it holds copies.
        let feeds_service = |id: &str| {
            let arrows = paths
                .iter()
                .flat_map(|steps| steps.windows(2))
                .filter(|pair| pair[0].last().is_some_and(|from| from.id == id));
            let begins_path = paths.iter().any(|steps| steps[0].iter().any(|own| own.id == id));
            let mut behind = arrows.flat_map(|pair| &pair[1]);
            let is_service = |to: &Name| to.kind.or(known(&to.id)).unwrap_or_else(|| kind(&to.id)) == Kind::Service;
            !id.split('-').any(|word| word.starts_with("memcache") || ["cache", "varnish"].contains(&word))
                && behind.all(|to| is_service(to) && (begins_path || is_worker(&to.id)))
        };
        let kind_of = |name: &Name| {
            // `[orders]` beside the service `orders` is another part; any other written kind holds for the whole text.
            let written = || named().filter(|other| other.id == name.id && !other.data).find_map(|other| other.kind);
            name.kind.or_else(written).unwrap_or_else(|| match known(&name.id).unwrap_or_else(|| kind(&name.id)) {
                Kind::Dataset if kinds::can_cache(&name.id) && leading_on.iter().any(|n| n.id == name.id) => {
                    if feeds_service(&name.id) {
                        Kind::Queue
                    } else {
                        Kind::Cache
                    }
                }
                Kind::Cache if !leading_on.iter().any(|n| n.id == name.id) => Kind::Dataset,
                kind => kind,
            })
        };
        for steps in &paths {
            let among =
                |data: bool| steps[0].iter().filter(|n| data == (n.data || kind(&n.id) == Kind::Dataset)).count();
            if steps.len() == 1 && among(false) > 1 && among(true) > 0 {
                let example = steps[0].iter().map(|n| n.id.as_str()).collect_vec().join(" -> ");
                return Err(Error::malformed(
                    &steps[0][0].id,
                    format!("who calls whom? For a chain write `{example}`"),
                ));
            }
            // All names in front of the first arrow call what follows; further on, an arrow starts at the name before
            // it.
            let mut callers: Vec<(usize, Option<i64>)> = Vec::new();
            for (i, step) in steps.iter().enumerate() {
                let mut next = Vec::new();
                for name in step {
                    let node = graph.node(&name.id, kind_of(name));
                    for (from, attempts) in &callers {
                        graph.link(*from, node, *attempts, has_relays)?;
                    }
                    if i > 0 {
                        next.clear();
                    }
                    next.push((node, name.attempts));
                }
                callers = next;
            }
            if let Some((last, _)) = callers.iter().find(|(_, attempts)| attempts.is_some()) {
                return Err(Error::malformed(&graph.nodes[*last].name, "makes no calls there, so it has no attempts"));
            }
        }
        graph.leave_out_people(known);
        let has_kind = |id: &str| named().any(|n| n.id == id && n.kind.is_some());
        let outboxes = graph.fold_relays(&|id| !has_relays || known(id).is_some() || has_kind(id))?;
        let decided = |id: &str| known(id) == Some(Kind::Dataset) || has_kind(id);
        graph.place_caches(&|id| known(id) == Some(Kind::Cache) || kinds::is_cache(id) && !decided(id))?;
        Ok((graph.complete()?, outboxes))
    }

    /// Puts each cache without an arrow in front of the database of its service, and removes the arrows that bypass a
    /// cache. A store that `is_cache` stays a database if its service has no other.
    fn place_caches(&mut self, is_cache: &dyn Fn(&str) -> bool) -> Result<(), Error> {
        for i in 0..self.nodes.len() {
            let Node { name, kind } = &self.nodes[i];
            let named = *kind == Kind::Cache;
            if !(named || *kind == Kind::Dataset && is_cache(name)) || self.edges.iter().any(|e| e.from == i) {
                continue;
            }
            let user = self.edges.iter().find(|e| e.to == i).map(|e| e.from);
            let beside = |e: &&Edge| Some(e.from) == user && e.to != i;
            let database =
                |to: &usize| self.nodes[*to].kind == Kind::Dataset && !kinds::can_cache(&self.nodes[*to].name);
            match self.edges.iter().filter(beside).map(|e| e.to).find(database) {
                Some(store) => {
                    self.nodes[i].kind = Kind::Cache;
                    self.edges.push(Edge { from: i, to: store, attempts: None });
                }
                None if named => {
                    return Err(Error::malformed(
                        name,
                        format!("a cache needs a store behind it, as in `{name} -> db`"),
                    ));
                }
                None => {}
            }
        }
        let into_cache = |e: &&Edge| self.nodes[e.to].kind == Kind::Cache;
        let bypasses = self.edges.iter().filter(into_cache).map(|e| (e.from, self.behind(e.to))).collect_vec();
        self.edges.retain(|e| !bypasses.contains(&(e.from, e.to)));
        Ok(())
    }

    /// The store behind a cache; any other part itself.
    fn behind(&self, node: usize) -> usize {
        let store = self.edges.iter().find(|e| e.from == node).filter(|_| self.nodes[node].kind == Kind::Cache);
        store.map_or(node, |e| e.to)
    }

    /// Each use of a cache: the cache, the service that asks it, and the store behind it.
    pub(crate) fn caches(&self) -> Vec<[&str; 3]> {
        let uses = self.edges.iter().filter(|e| self.nodes[e.to].kind == Kind::Cache);
        uses.map(|e| [e.to, e.from, self.behind(e.to)].map(|i| self.nodes[i].name.as_str())).collect_vec()
    }

    /// The names in one table of a brief, in the order of the text.
    pub(crate) fn in_table(&self, table: &str) -> impl Iterator<Item = &str> {
        self.nodes.iter().filter(move |n| n.kind.table() == table).map(|n| n.name.as_str())
    }

    /// Leaves out people in front of services, unless the brief has a service of that name or the text gives their
    /// attempts.
    fn leave_out_people(&mut self, known: &dyn Fn(&str) -> Option<Kind>) {
        let people = |graph: &Self, i: usize| {
            let name = graph.nodes[i].name.as_str();
            let calls = |e: &Edge| e.to != i && e.attempts.is_none() && graph.nodes[e.to].kind == Kind::Service;
            PEOPLE.split(' ').any(|word| word == name)
                && known(name).is_none()
                && graph.edges.iter().any(|e| e.from == i)
                && graph.edges.iter().all(|e| if e.from == i { calls(e) } else { e.to != i })
        };
        while let Some(gone) = (0..self.nodes.len()).find(|i| people(self, *i)) {
            self.remove(gone);
        }
    }

    fn remove(&mut self, gone: usize) {
        self.nodes.remove(gone);
        self.edges.retain(|e| e.from != gone && e.to != gone);
        for end in self.edges.iter_mut().flat_map(|e| [&mut e.from, &mut e.to]).filter(|end| **end > gone) {
            *end -= 1;
        }
    }

    fn node(&mut self, name: &str, kind: Kind) -> usize {
        // "dispatch" is short for the dispatch service.
        fn short(name: &str) -> &str {
            name.strip_suffix("-service").or_else(|| name.strip_suffix("-svc")).unwrap_or(name)
        }
        let same =
            |n: &Node| n.name == name || kind == Kind::Service && n.kind == kind && short(&n.name) == short(name);
        let found = self.nodes.iter().position(|n| same(n) && (n.kind == Kind::Dataset) == (kind == Kind::Dataset));
        found.unwrap_or_else(|| {
            self.nodes.push(Node { name: name.to_owned(), kind });
            self.nodes.len() - 1
        })
    }

    fn link(&mut self, from: usize, to: usize, attempts: Option<i64>, has_relays: bool) -> Result<(), Error> {
        let (caller, callee) = (&self.nodes[from], &self.nodes[to]);
        if from == to {
            return Err(Error::malformed(
                &caller.name,
                "a service cannot call itself; a semicolon starts another path",
            ));
        }
        match (caller.kind, callee.kind) {
            (Kind::Dataset, kind) if has_relays && (kind == Kind::Queue || kinds::is_relay(&callee.name)) => {}
            (Kind::Dataset, _) => {
                return Err(Error::malformed(
                    &caller.name,
                    "holds data and makes no calls; `;` starts another path, and a reader points at its store",
                ));
            }
            (Kind::Cache, Kind::Cache | Kind::Queue) => {
                return Err(Error::malformed(&caller.name, "a database or a service must follow a cache"));
            }
            (Kind::Cache, _) if self.edges.iter().any(|e| e.from == from && e.to != to) => {
                return Err(Error::malformed(&caller.name, "a cache has one store behind it; name a second cache"));
            }
            (Kind::Queue, Kind::Queue) => {
                let help = "a queue cannot feed a queue; name only the one that is read, as in `api -> sqs -> worker`";
                return Err(Error::malformed(&caller.name, help));
            }
            (Kind::Queue, Kind::Dataset | Kind::Cache) => {
                return Err(Error::malformed(&caller.name, CONSUMER));
            }
            _ => {}
        }
        match self.edges.iter_mut().find(|e| e.from == from && e.to == to) {
            Some(edge) => edge.attempts = attempts.or(edge.attempts),
            None => self.edges.push(Edge { from, to, attempts }),
        }
        Ok(())
    }

    /// Datasets that no service was named for belong to the first one.
    fn complete(mut self) -> Result<Self, Error> {
        let Some(first) = self.nodes.iter().position(|n| n.kind == Kind::Service) else {
            return Err(match self.nodes.first() {
                Some(node) => {
                    Error::malformed(&node.name, "no service uses it; put its name in front, as in `api -> db`")
                }
                None => Error::Empty("at least one service"),
            });
        };
        for (i, node) in self.nodes.iter().enumerate() {
            match node.kind {
                Kind::Dataset | Kind::Cache if !self.edges.iter().any(|e| e.to == i) => {
                    self.edges.push(Edge { from: first, to: i, attempts: None });
                }
                Kind::Queue if !self.edges.iter().any(|e| e.from == i) => {
                    return Err(Error::malformed(&node.name, CONSUMER));
                }
                _ => {}
            }
        }
        Ok(self)
    }

    /// The names of one kind, in the order of the text.
    pub fn of(&self, kind: Kind) -> impl Iterator<Item = &str> {
        self.nodes.iter().filter(move |n| n.kind == kind).map(|n| n.name.as_str())
    }

    /// The calls between services. A queue connects each of its producers with each of its consumers.
    pub fn calls(&self) -> Vec<Call<'_>> {
        let mut out = Vec::new();
        let name = |i: usize| self.nodes[i].name.as_str();
        for edge in &self.edges {
            let to = self.behind(edge.to);
            match self.nodes[to].kind {
                _ if !self.nodes[edge.from].kind.takes_calls() => {}
                Kind::Service | Kind::External => {
                    let (from, to) = (name(edge.from), name(to));
                    out.push(Call { from, to, attempts: edge.attempts, queue: None });
                }
                Kind::Queue => {
                    for behind in self.edges.iter().filter(|e| e.from == edge.to) {
                        let (from, to) = (name(edge.from), name(behind.to));
                        out.push(Call { from, to, attempts: edge.attempts, queue: Some(name(edge.to)) });
                    }
                }
                _ => {}
            }
        }
        out
    }

    /// The datasets that a service uses.
    pub fn datasets_of(&self, service: &str) -> Vec<&str> {
        let own = |e: &&Edge| self.nodes[e.from].name == service && self.nodes[e.from].kind.takes_calls();
        let used = self.edges.iter().filter(own).map(|e| &self.nodes[self.behind(e.to)]);
        let mut names: Vec<&str> = used.filter(|n| n.kind == Kind::Dataset).map(|n| n.name.as_str()).collect_vec();
        names.dedup();
        names
    }

    /// The names that call something of a kind, and those that it calls.
    pub fn around(&self, name: &str, kind: Kind) -> (Vec<&str>, Vec<&str>) {
        let here = |i: usize| self.nodes[i].name == name && self.nodes[i].kind.table() == kind.table();
        let list = |ends: &dyn Fn(&Edge) -> Option<usize>| {
            let mut names: Vec<&str> =
                self.edges.iter().filter_map(ends).map(|i| self.nodes[i].name.as_str()).collect_vec();
            names.sort_unstable();
            names
        };
        (list(&|e| here(e.to).then_some(e.from)), list(&|e| here(e.from).then_some(e.to)))
    }

    /// The datasets that requests can reach, in the order of the text.
    pub fn reached(&self) -> Vec<&str> {
        let mut seen = vec![false; self.nodes.len()];
        if let Some(entry) = self.entry().and_then(|name| self.nodes.iter().position(|n| n.name == name)) {
            self.reach(entry, &mut seen);
        }
        let nodes = self.nodes.iter().zip(seen).filter(|(n, seen)| *seen && n.kind == Kind::Dataset);
        nodes.map(|(n, _)| n.name.as_str()).collect_vec()
    }

    /// The services that take the messages of a queue.
    pub fn consumers(&self, queue: &str) -> Vec<&str> {
        let takes = |e: &&Edge| self.nodes[e.from].name == queue && self.nodes[e.from].kind == Kind::Queue;
        self.edges.iter().filter(takes).map(|e| self.nodes[e.to].name.as_str()).collect_vec()
    }

    /// Nodes that nothing points to, and the first node of each cycle that none of them reaches.
    fn roots(&self) -> Vec<usize> {
        let mut roots: Vec<usize> =
            (0..self.nodes.len()).filter(|i| !self.edges.iter().any(|e| e.to == *i)).collect_vec();
        let mut seen = vec![false; self.nodes.len()];
        for root in &roots {
            self.reach(*root, &mut seen);
        }
        while let Some(left) = seen.iter().position(|seen| !seen) {
            roots.push(left);
            self.reach(left, &mut seen);
        }
        roots
    }

    fn reach(&self, from: usize, seen: &mut [bool]) {
        let mut open = vec![from];
        while let Some(at) = open.pop() {
            if !std::mem::replace(&mut seen[at], true) {
                open.extend(self.edges.iter().filter(|e| e.from == at).map(|e| e.to));
            }
        }
    }

    /// The service where requests enter.
    pub fn entry(&self) -> Option<&str> {
        let service = |i: &usize| self.nodes[*i].kind.takes_calls();
        let first = self.roots().into_iter().find(service);
        first.map(|i| self.nodes[i].name.as_str()).or_else(|| self.of(Kind::Service).next())
    }

    /// Whether two graphs have the same names and arrows, in any order.
    pub fn same(&self, other: &Self) -> bool {
        fn sorted<T: Ord>(items: impl Iterator<Item = T>) -> Vec<T> {
            let mut items: Vec<T> = items.collect_vec();
            items.sort();
            items
        }
        let nodes = |g: &Self| sorted(g.nodes.iter().map(|n| (n.name.clone(), n.kind)));
        let edges = |g: &Self| {
            let name = |i: usize| (g.nodes[i].name.clone(), g.nodes[i].kind);
            sorted(g.edges.iter().map(|e| (name(e.from), name(e.to))))
        };
        nodes(self) == nodes(other) && edges(self) == edges(other)
    }
}

#[cfg(test)]
mod tests;
