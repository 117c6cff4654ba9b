//! The target of a change in words: a new line of parts, and phrases for stores, counts and regions.

use super::Reading;
use super::services::{self, GraphWriter};
use crate::collect::CollectVec;
use crate::evaluation::questions::entry::id;
use crate::evaluation::questions::facts::{Known, ids};
use crate::evaluation::questions::graph::{Edge, Kind};
use crate::model::brief::states::Timeline;
use crate::model::brief::{Brief, Edit, Error, StoreProduct, Value, with_edits};
use crate::model::system::hazards::is_record;
use crate::text::join;

/// A counted thing, the kind of part that has it, and its field.
const COUNTS: [(&str, &str, &str); 6] = [
    ("shards", "dataset", "partitioning.shards"),
    ("nodes", "dataset", "partitioning.nodes"),
    ("voters", "dataset", "replication.voters"),
    ("replicas", "dataset", "replication.n"),
    ("partitions", "queue", "partitions"),
    ("instances", "service", "replicas"),
];
const EXPECTED: &str =
    "a line of parts, `move to STORE`, `add region NAME`, or a count such as `4 to 16 shards`; put `;` between several";

struct Target<'a> {
    work: GraphWriter<'a>,
    phase: &'static str,
}

pub(crate) fn read(brief: &Brief, text: &str) -> Result<Reading, Error> {
    let known = Known::new(brief);
    let work = GraphWriter { known: &known, brief: brief.clone(), out: Reading::default() };
    let mut own = Target { work, phase: Timeline::new(brief).last_phase() };
    own.work.create(format!("phase.{}.set", own.phase));
    let (line, phrases): (Vec<&str>, Vec<&str>) = text.split(';').partition(|piece| piece.contains(['>', '→']));
    if !line.is_empty() {
        own.line(&line.join(";"))?;
    }
    for phrase in phrases {
        own.phrase(phrase.trim())?;
    }
    if Timeline::new(&own.work.brief).alterations.is_empty() {
        return Err(Error::unexpected(text, "something that differs from today"));
    }
    Ok(own.work.out)
}

impl Target<'_> {
    fn line(&mut self, text: &str) -> Result<(), Error> {
        let (now, new) = (services::graph(&self.work.brief), services::read(&self.work.brief, text)?);
        let [gone, come] = [(&now, &new), (&new, &now)].map(|(one, other)| {
            one.in_table("dataset").filter(|name| other.in_table("dataset").all(|own| own != *name)).collect_vec()
        });
        for from in &gone {
            let is_successor = |to: &&&str| {
                gone.len() + come.len() == 2 || now.around(from, Kind::Dataset) == new.around(to, Kind::Dataset)
            };
            if let [to] = come.iter().filter(is_successor).collect_vec()[..] {
                self.move_data(from, to);
            }
        }
        self.work.replace(&new)
    }

    fn phrase(&mut self, text: &str) -> Result<(), Error> {
        let lower = text.to_lowercase();
        let words: Vec<&str> =
            lower.split([' ', ':', ',']).filter(|word| !["", "from", "the", "and"].contains(word)).collect_vec();
        match words[..] {
            [] => {}
            ["move" | "migrate", ref rest @ ..] => {
                let [from, to @ [_, ..]] = rest.splitn(2, |word| *word == "to").collect_vec()[..] else {
                    return Err(Error::unexpected(text, EXPECTED));
                };
                self.move_all(from, to)?;
            }
            [ref from @ .., "move", "to", to] => self.move_all(from, &[to])?,
            ["add", "separate", "region", new] => self.separate_region(&id(new)?, "primary")?,
            ["add", "separate", "region", new, "to", old] => self.separate_region(&id(new)?, &id(old)?)?,
            ["add", "region", new, "to", old, ref parts @ ..] => self.add_region(&id(new)?, &id(old)?, parts)?,
            ["add", "region", new, ref parts @ ..] => self.add_region(&id(new)?, "primary", parts)?,
            [ref name @ .., old, "to", new, what] if old.parse::<u32>().is_ok() => {
                self.count(name, old.parse().ok(), new, what)?;
            }
            [ref name @ .., "to", new, what] | [ref name @ .., new, what] => self.count(name, None, new, what)?,
            _ => return Err(Error::unexpected(text, EXPECTED)),
        }
        Ok(())
    }

    /// The named part; else the only one of its kind, or the first system of record.
    fn part(&mut self, kind: &str, name: &[&str]) -> Result<String, Error> {
        let all = ids(&self.work.brief, kind);
        let is_usual =
            |own: &str| all.len() == 1 || self.work.brief.dataset.get(own).is_some_and(is_record) && kind == "dataset";
        let found = all.iter().find(|own| if name.is_empty() { is_usual(own) } else { **own == name.join("-") });
        let chosen = found.filter(|_| name.is_empty() && all.len() > 1);
        self.work.out.says.extend(chosen.map(|own| format!("Read as a change of {own}. For another store, name it.")));
        let known = if all.is_empty() { "the brief has none".to_owned() } else { join(&all, "or") };
        found.cloned().ok_or_else(|| {
            Error::unexpected(
                if name.is_empty() { "a phrase without a name".to_owned() } else { name.join(" ") },
                format!("about one {kind}; put its name in front: {known}"),
            )
        })
    }

    /// `from` holds the words of one name, or several names.
    fn move_all(&mut self, from: &[&str], to: &[&str]) -> Result<(), Error> {
        let are_several = from.len() > 1 && from.iter().all(|name| self.work.brief.dataset.contains_key(name));
        for name in if are_several { from.chunks(1).collect_vec() } else { vec![from] } {
            let from = self.part("dataset", name)?;
            self.move_data(&from, &id(&crate::model::brief::to_id(&to.join(" ")))?);
        }
        Ok(())
    }

    fn move_data(&mut self, from: &str, to: &str) {
        if !self.work.brief.dataset.contains_key(to) {
            self.new_store(from, to, services::product(to));
        }
        self.work.set(format!("move.{from}.from"), from);
        self.work.set(format!("move.{from}.to"), to);
        if from != to {
            self.work.set(format!("dataset.{from}.removed"), self.phase);
        }
    }

    /// A value of today that is stated already stays.
    fn change(&mut self, path: String, old: Option<Value>, new: Value) -> Result<(), Error> {
        if let Some(old) = old.filter(|_| !self.work.brief.has(&path)) {
            self.work.set(path.clone(), old);
        }
        let at = format!("phase.{}.set", self.phase);
        let mut all = self.work.brief.get(&at).and_then(|all| all.as_table().cloned()).unwrap_or_default();
        all.insert(path, new);
        with_edits(&self.work.brief, &[Edit::set(&at, all.clone())])?;
        self.work.set(at, all);
        Ok(())
    }

    fn count(&mut self, name: &[&str], old: Option<i64>, new: &str, what: &str) -> Result<(), Error> {
        let found = COUNTS.iter().find(|(word, ..)| *word == what).zip(new.parse::<i64>().ok());
        let ((_, kind, field), new) = found.ok_or_else(|| Error::unexpected(format!("{new} {what}"), EXPECTED))?;
        let part = self.part(kind, name)?;
        self.change(format!("{kind}.{part}.{field}"), old.map(Value::from), new.into())?;
        let ends = self.work.known.brief.dataset.get(&part).zip(self.work.brief.dataset.get(&part));
        if ends.is_some_and(|(old, new)| old.needs_move_to(new)) {
            self.move_data(&part, &part);
        }
        Ok(())
    }

    /// Each part of today gets a twin there, with requests of its own, and no data is replicated.
    fn separate_region(&mut self, new: &str, first: &str) -> Result<(), Error> {
        let (today, mut both) = (services::graph(self.work.known.brief), services::graph(&self.work.brief));
        let (mut places, mut parts) = (Vec::new(), Vec::new());
        for node in &today.nodes {
            let name =
                if node.kind == Kind::External { node.name.clone() } else { id(&format!("{}-{new}", node.name))? };
            if node.kind == Kind::Dataset {
                self.new_store(
                    &node.name,
                    &name,
                    self.work.known.brief.dataset.get(&node.name).and_then(|own| own.product),
                );
            }
            parts.extend(matches!(node.kind, Kind::Service | Kind::Dataset).then(|| name.clone()));
            places.push(services::place(&mut both.nodes, &name, node.kind));
        }
        both.edges.extend(today.edges.iter().map(|edge| Edge {
            from: places[edge.from],
            to: places[edge.to],
            attempts: None,
        }));
        self.work.replace(&both)?;
        if let Some(entry) = today.entry() {
            self.work.set(format!("workload.{new}.entry_service"), format!("{entry}-{new}"));
            self.work.set(format!("workload.{new}.added"), self.phase);
        }
        self.add_region(new, first, &parts.iter().map(String::as_str).collect_vec())
    }

    /// With the operations of another one, which calls can then name.
    fn new_store(&mut self, like: &str, name: &str, product: Option<StoreProduct>) {
        self.work.create(format!("dataset.{name}"));
        if let Some(product) = product {
            self.work.set(format!("dataset.{name}.product"), product.word());
        }
        for operation in ids(&self.work.brief, &format!("dataset.{like}.operation")) {
            if let Some(kind) = self.work.brief.get(&format!("dataset.{like}.operation.{operation}.kind")) {
                self.work.set(format!("dataset.{name}.operation.{operation}.kind"), kind);
            }
        }
    }

    /// The named parts run there, or else all services and systems of record.
    fn add_region(&mut self, new: &str, first: &str, parts: &[&str]) -> Result<(), Error> {
        let mut regions = ids(&self.work.brief, "region");
        regions.extend(regions.is_empty().then(|| first.to_owned()));
        if regions.iter().any(|own| own == new) {
            return Err(Error::unexpected(new, "a region that the system does not have yet"));
        }
        for region in [&regions[0], new].into_iter().filter(|own| !self.work.known.brief.region.contains_key(own)) {
            for zone in
                ['a', 'b', 'c'].into_iter().take(crate::geography::region(region).map_or(3, |known| known.zones))
            {
                self.work.create(format!("region.{region}.zone.{zone}"));
            }
        }
        self.work.set(format!("region.{new}.added"), self.phase);
        let brief = self.work.brief.clone();
        let parts = parts.strip_prefix(&["for"]).unwrap_or(parts);
        if let Some(unknown) =
            parts.iter().find(|name| !brief.service.contains_key(name) && !brief.dataset.contains_key(name))
        {
            return Err(Error::unexpected(*unknown, "the name of a service or a store"));
        }
        let services = brief
            .service
            .iter()
            .filter(|(_, own)| !own.is_external())
            .map(|(id, own)| (id, format!("service.{id}.placement"), &own.added, true));
        let stores = brief
            .dataset
            .iter()
            .map(|(id, own)| (id, format!("dataset.{id}.replication.placement"), &own.added, is_record(own)));
        for (id, path, added, is_usual) in services.chain(stores) {
            let stated = brief.get(&path).and_then(|own| own.as_array().cloned());
            let old = stated.unwrap_or_else(|| regions.iter().map(|region| format!("{region}/*").into()).collect_vec());
            let there = vec![Value::from(format!("{new}/*"))];
            let both = if path.starts_with("service.") {
                [old.clone(), there.clone()].concat()
            } else {
                self.with_replica(&old, new)
            };
            match (parts.contains(&id.text()), parts.is_empty() && is_usual, added) {
                (false, false, _) => self.work.set(path, old),
                (true, _, Some(_)) => self.work.set(path, there),
                (.., Some(_)) => self.work.set(path, both),
                _ => self.change(path, Some(old.into()), both.into())?,
            }
        }
        Ok(())
    }

    /// Replicas take the zones in turn, so the new region takes the place of the last of three or more.
    fn with_replica(&self, placement: &[Value], new: &str) -> Vec<Value> {
        let zones = |pattern: &str| match pattern.strip_suffix("/*").filter(|region| *region != "*") {
            Some(region) => ids(&self.work.brief, &format!("region.{region}.zone"))
                .iter()
                .map(|zone| format!("{region}/{zone}").into())
                .collect_vec(),
            None => vec![Value::from(pattern)],
        };
        let mut all: Vec<Value> = placement.iter().filter_map(Value::as_str).flat_map(zones).collect_vec();
        all.truncate(all.len().saturating_sub(1).max(2));
        all.push(format!("{new}/a").into());
        all
    }
}
