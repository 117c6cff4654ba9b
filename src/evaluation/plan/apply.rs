//! The edits that write a design, with the other candidates as the options that were considered.

use super::{Error, Plan};
use crate::collect::CollectVec;
use crate::model::brief::{Brief, Edit, Id, Value};
use crate::text::clip::marked;
use crate::text::{capital, count};

/// The limits of the name and the reason of an option.
const NAME: usize = 79;
const REASON: usize = 199;

impl Plan {
    /// The edits for the design with a number, counted from 1.
    pub(crate) fn edits(&self, brief: &Brief, number: usize) -> Result<Vec<Edit>, Error> {
        let chosen = number.checked_sub(1).and_then(|i| self.designs.get(i)).ok_or_else(|| {
            let message = format!("there is no design {number}: the plan has {}", count(self.designs.len(), "design"));
            Error::new(message, "run it without --apply to list them")
        })?;
        let path = format!("dataset.{}.replication", self.dataset);
        // An option is calculated again from its changes, if it needs no region or dataset that the brief will lack.
        let changes = |other: &Brief| {
            let fits = other
                .region
                .iter()
                .all(|(id, region)| chosen.brief.region.get(id).is_some_and(|own| own.zone.len() >= region.zone.len()));
            let value = other.get(&path).filter(|_| fits && other.dataset.len() == chosen.brief.dataset.len())?;
            Some(Value::Table([(path.clone(), value)].into_iter().collect()))
        };
        let mut options = vec![(chosen.name.clone(), "chosen", chosen.in_numbers(), None)];
        let is_replaced = |edit: &Edit| {
            edit.path().starts_with(&path)
                && brief.has(edit.path())
                && brief.get(edit.path()) != chosen.brief.get(edit.path())
        };
        if chosen.edits.iter().any(is_replaced) {
            let former = brief.get(&path).map(|value| Value::Table([(path.clone(), value)].into_iter().collect()));
            options.push((
                "the former design".to_owned(),
                "possible",
                "it was stated before the requirements were planned for".to_owned(),
                former,
            ));
        }
        for other in self.designs.iter().filter(|other| !std::ptr::eq(*other, chosen)) {
            let name = if other.shape == chosen.shape {
                format!("{}, led from {}", other.name, other.regions[0])
            } else {
                other.name.clone()
            };
            let replicas = (other.replicas != chosen.replicas).then(|| format!("{} replicas; ", other.replicas));
            let because = replicas.unwrap_or_default() + &other.in_numbers();
            options.push((name, "possible", because, changes(&other.brief)));
        }
        let rejected = self.rejected.iter().filter_map(|other| Some((other, other.brief.as_ref()?)));
        options.extend(
            rejected.map(|(other, tried)| (other.name.clone(), "rejected", other.reason.clone(), changes(tried))),
        );
        // The region of a client exists today.
        let has_clients = |id: &str| {
            chosen.brief.workload.keys().any(|own| chosen.brief.has(&format!("workload.{own}.client_regions.{id}")))
        };
        let new = chosen.brief.region.keys().filter(|id| !brief.region.contains_key(id) && !has_clients(id));
        let new: Vec<&str> = new.map(Id::text).collect_vec();
        let mut edits = brief.as_change(&self.dataset, &new, &chosen.edits).unwrap_or_else(|| chosen.edits.clone());
        let mut rows = Vec::new();
        for (name, verdict, because, set) in options {
            // The options of several datasets share one list.
            let name = if brief.dataset.len() > 1 { format!("{}: {name}", self.dataset) } else { capital(&name) };
            let texts = [
                ("name", marked(&name, NAME, "…")),
                ("verdict", verdict.into()),
                ("because", marked(&because, REASON, "…")),
            ];
            let mut row: toml::Table =
                texts.into_iter().map(|(key, text)| (key.to_owned(), Value::from(text))).collect();
            row.extend(set.map(|set| ("set".to_owned(), set)));
            rows.push(Value::Table(row));
        }
        // A second plan replaces the rows of the first. Other options stay, but only one can be chosen.
        let stated = brief.get("option").and_then(|all| all.as_array().cloned()).unwrap_or_default();
        for (i, old) in stated.iter().enumerate().rev() {
            if rows.iter().any(|row| row.get("name") == old.get("name")) {
                edits.push(Edit::unset(format!("option[{i}]")));
            } else if old.get("verdict").and_then(Value::as_str) == Some("chosen") && brief.dataset.len() == 1 {
                edits.push(Edit::set(format!("option[{i}].verdict"), "possible"));
            }
        }
        edits.extend(rows.into_iter().map(|row| Edit::append("option", row)));
        Ok(edits)
    }
}
