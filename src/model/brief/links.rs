//! Checks that references resolve, and updates them when an entity is renamed.

use super::callee::{CALLEES, qualified};
use super::edit::Edit;
use super::path::{Named, named};
use super::reader::{Reference, did_you_mean};
use super::record::{Inside, Record, Slot, Ty};
use super::scalars::Changes;
use super::worksheet::{CheckTest, Renaming};
use super::{Brief, Error, Value};
use crate::collect::CollectVec;
use crate::model::brief::Values;
use crate::order::Order;

/// For a dangling reference, returns what was expected and the nearest valid name.
pub fn dangling(brief: &Brief, reference: &Reference) -> Option<(String, Option<String>)> {
    let target = reference.target.as_str();
    match reference.kinds {
        // A round trip can lead to clients, or to a region that a plan may choose.
        // The table of places is read on first use, so the brief's own zones come first.
        ["zone"] if reference.path.starts_with("topology.rtt") => {
            let problem = zone(brief, target)?;
            (!target.strip_suffix("/*").is_some_and(is_place)).then_some(problem)
        }
        ["zone"] => zone(brief, target),
        // Clients and residency rules can name a known place in which nothing runs.
        ["region"] if brief.region.get(target).is_none() => {
            let names = brief.region.keys().map(ToString::to_string).chain(crate::geography::names().map(String::from));
            (!is_place(target)).then(|| ("the id of a region".to_owned(), hint(target, &names.collect_vec())))
        }
        ["operation"] => {
            let known = |(d, o): (&str, &str)| brief.dataset.get(d).is_some_and(|set| set.operation.get(o).is_some());
            if target.split_once('.').is_some_and(known) {
                return None;
            }
            let all = brief.dataset.iter().flat_map(|(d, set)| set.operation.keys().map(move |o| format!("{d}.{o}")));
            let all: Vec<String> = all.collect_vec();
            Some(("an operation, written as DATASET.OPERATION".to_owned(), hint(target, &all)))
        }
        ["an operation of this dataset"] => {
            let dataset = reference.path.strip_prefix("dataset.").and_then(|p| p.split('.').next()).unwrap_or_default();
            let all: Vec<String> = brief
                .dataset
                .get(dataset)
                .map(|d| d.operation.keys().map(ToString::to_string).collect_vec())
                .unwrap_or_default();
            (!all.iter().any(|o| o == target))
                .then(|| (format!("an operation of dataset.{dataset}"), hint(target, &all)))
        }
        ["step"] => {
            let transaction =
                reference.path.strip_prefix("transaction.").and_then(|p| p.split('.').next()).unwrap_or_default();
            let steps = brief.transaction.get(transaction).and_then(|t| t.steps.as_ref());
            let all: Vec<String> =
                steps.map(|s| s.iter().filter_map(|s| s.id.clone()).collect_vec()).unwrap_or_default();
            (!all.iter().any(|s| s == target))
                .then(|| (format!("the id of a step of transaction.{transaction}"), hint(target, &all)))
        }
        ["scope"] => match target.split_once('.') {
            Some((kind @ ("dataset" | "service"), id)) => entity(brief, &[kind], id),
            _ if target.contains('/') => zone(brief, target),
            _ => {
                let name = target.rsplit('.').next().unwrap_or(target);
                let meant = [
                    ("service", format!("service.{name}")),
                    ("dataset", format!("dataset.{name}")),
                    ("region", format!("{name}/*")),
                ];
                let meant = meant.into_iter().find(|(table, _)| brief.ids(table).any(|id| id.text() == name));
                Some((
                    "service.ID, dataset.ID or a zone, written REGION/ZONE".to_owned(),
                    meant.map(|(_, text)| format!("did you mean `{text}`?")),
                ))
            }
        },
        ["entity"] => match target.split_once('.') {
            Some((kind, id)) if matches!(kind, "dataset" | "service" | "call" | "queue" | "lock") => {
                entity(brief, &[kind], id)
            }
            _ => Some(("dataset.ID, service.ID, call.ID, queue.ID or lock.ID".to_owned(), None)),
        },
        ["path"] => {
            if let Some(name) = Values::name_in(target) {
                if brief.values.get(&name.to_lowercase()).is_some() {
                    return None;
                }
                let all = brief.values.iter().map(|(_, value)| value.name.clone()).collect_vec();
                Some(("a name of `[values]`, or a path".to_owned(), hint(name, &all)))
            } else if let Err(why) = named(target) {
                Some(("a path of this file".to_owned(), Some(why.to_string())))
            } else {
                let mut steps = target.splitn(3, '.');
                let (top, id) = (steps.next().unwrap_or_default(), steps.next().unwrap_or_default());
                let is_map = (brief as &dyn Slot).child(top).is_some_and(|s| matches!(s.inside(), Inside::Entities(_)));
                if is_map && !id.is_empty() && !id.contains('[') {
                    entity_or_new(brief, reference, top, id)
                } else {
                    None
                }
            }
        }
        ["finding"] => {
            let legal = target.split_once('/').is_some_and(|(rule, at)| {
                rule.split_once('-').is_some_and(|(family, n)| {
                    !family.is_empty()
                        && family.chars().all(|c| c.is_ascii_uppercase())
                        && !n.is_empty()
                        && n.chars().all(|c| c.is_ascii_digit())
                }) && !at.is_empty()
            });
            (!legal).then(|| ("a finding, written RULE/ENTITY such as \"RTY-01/call.gateway-orders\"".to_owned(), None))
        }
        [] | ["quorum" | "percentile"] => None,
        CALLEES if reference.path.split('.').nth(1).is_some_and(|call| brief.is_short_form(call)) => {
            entity(brief, &["service"], target)
        }
        CALLEES => match qualified(target) {
            Some((table, id)) => entity(brief, &[table], id),
            None => entity(brief, CALLEES, target)
                .map(|(_, hint)| ("the id of a service, dataset, cache or queue".to_owned(), hint)),
        },
        kinds => entity(brief, kinds, target),
    }
}

fn hint(target: &str, all: &[String]) -> Option<String> {
    did_you_mean(target, all.iter().map(String::as_str)).or_else(|| match all.len() {
        0 => Some("the brief has none".to_owned()),
        1..=8 => Some(format!("the brief has {}", all.join(", "))),
        n => Some(format!("the brief has {n}")),
    })
}

/// The ids of every entity of a kind.
pub fn ids(brief: &Brief, kind: &str) -> Vec<String> {
    brief.ids(kind).map(ToString::to_string).collect_vec()
}

fn entity(brief: &Brief, kinds: &[&str], id: &str) -> Option<(String, Option<String>)> {
    let top: &dyn Slot = brief;
    if kinds.iter().any(|kind| {
        top.child(kind).is_some_and(|table| table.child(id).is_some()) || brief.has(&format!("{kind}.{id}"))
    }) {
        return None;
    }
    let all: Vec<String> = kinds.iter().flat_map(|kind| ids(brief, kind)).collect_vec();
    Some((format!("the id of a {}", kinds.join(" or ")), hint(id, &all)))
}

/// Open questions and skipped rows may name an entity that does not exist, such as a skipped latency objective.
fn entity_or_new(brief: &Brief, at: &Reference, kind: &str, id: &str) -> Option<(String, Option<String>)> {
    let may_be_new = at.path.starts_with("open_question") || at.path.starts_with("skipped");
    if kind == "notes" || (may_be_new && super::is_id(id)) { None } else { entity(brief, &[kind], id) }
}

fn is_place(id: &str) -> bool {
    super::is_id(id) && crate::geography::place(id).is_some()
}

fn zone(brief: &Brief, target: &str) -> Option<(String, Option<String>)> {
    let known = target.split_once('/').is_some_and(|(region, zone)| match brief.region.get(region) {
        Some(region) => zone == "*" || region.zone.contains_key(zone),
        None => target == "*/*",
    });
    let all = brief.region.iter().flat_map(|(r, region)| region.zone.keys().map(move |z| format!("{r}/{z}")));
    let help = |all: Vec<String>| {
        let how = if all.is_empty() { "; add them as region.NAME.zones = [\"a\", \"b\"]" } else { "" };
        hint(target, &all).map(|hint| hint + how)
    };
    (!known).then(|| ("a zone, written REGION/ZONE".to_owned(), help(all.collect_vec())))
}

/// The edits that keep every reference when an entity is renamed; an error when the path names no entity.
pub fn following(brief: &Brief, path: &str, to: &str) -> Result<Vec<Edit>, Error> {
    edits_after(brief, path, to, Some(Renaming { brief, path, to }))
}

/// The same without those of formulas, which are the author's words: they neither go with a part nor pass to another.
pub(super) fn references(brief: &Brief, path: &str, to: &str) -> Result<Vec<Edit>, Error> {
    edits_after(brief, path, to, None)
}

fn edits_after(brief: &Brief, path: &str, to: &str, formulas: Option<Renaming<'_>>) -> Result<Vec<Edit>, Error> {
    let Named::Entity { kind, id, .. } = named(path)? else {
        return Err(Error::unexpected(path, "an entity; only entities can be renamed"));
    };
    if !brief.has(path) {
        return Err(Error::Missing(path.to_owned()));
    }
    let owner = path.split('.').nth(1).unwrap_or_default();
    let change = Change {
        brief,
        formulas,
        kind,
        owner,
        id: &id,
        to,
        path,
        renamed: format!("{}.{to}", path.rsplit_once('.').map_or("", |(a, _)| a)),
    };
    let mut edits = super::flows::renamed_in_steps(brief, kind, &id, to);
    if let Value::Table(table) = super::record::record_value(brief) {
        for (key, value) in &table {
            if let Some(field) = Brief::fields().iter().find(|f| f.name == key) {
                change.walk(key, &(field.ty)(), value, &mut edits);
            }
        }
    }
    Ok(edits)
}

const PROBE: &str = "removed-entity";

/// The edits that let the formulas which name an entity outlive it.
pub(crate) fn formulas_without(brief: &Brief, path: &str) -> Vec<Edit> {
    let id = path.rsplit('.').next().unwrap_or(path);
    let mut edits = Vec::new();
    for edit in following(brief, path, PROBE).unwrap_or_default() {
        if let Edit::Set { path: at, value: Value::String(text) } = edit {
            edits.extend(super::worksheet::without_part(brief, &at, &text, [PROBE, id]).unwrap_or_default());
        }
    }
    edits
}

/// Edits that remove every reference to an entity. Rows are removed last to first, so that their indices stay
/// valid.
pub(crate) fn without(brief: &Brief, path: &str) -> Vec<Edit> {
    // A trial rename finds all references.
    let Ok(follow) = references(brief, path, PROBE) else { return Vec::new() };
    let mut rows: Vec<String> = Vec::new();
    let mut out: Vec<Edit> = Vec::new();
    for edit in follow {
        match edit {
            Edit::Unset { .. } => out.push(edit),
            Edit::Set { path: at, .. } if at.starts_with("notes.") => {}
            Edit::Set { path: at, value } => {
                let inside = |p: &str| p.contains(PROBE);
                if inside(&at) {
                    continue; // The reference is inside the removed entity.
                }
                let row = ["open_question", "skipped", "waiver", "dismissal"]
                    .iter()
                    .any(|r| at.starts_with(&format!("{r}[")));
                if row {
                    rows.push(at.split('.').next().unwrap_or_default().to_owned());
                    continue;
                }
                let left = match value {
                    Value::Array(list) => {
                        let keep: Vec<Value> =
                            list.into_iter().filter(|v| !v.as_str().is_some_and(inside)).collect_vec();
                        (!keep.is_empty()).then_some(Value::Array(keep))
                    }
                    Value::Table(mut keep) => {
                        keep.retain(|key, value| {
                            if let Value::Array(list) = value {
                                list.retain(|own| !own.as_str().is_some_and(inside));
                            }
                            !inside(key) && !inside(&value.to_string())
                        });
                        (!keep.is_empty()).then_some(Value::Table(keep))
                    }
                    _ => None,
                };
                out.push(left.map_or_else(|| Edit::unset(at.clone()), |v| Edit::set(at.clone(), v)));
            }
            _ => {}
        }
    }
    rows.order_by_key(|r| std::cmp::Reverse((r.split('[').next().map(str::to_owned), r.len(), r.clone())));
    rows.dedup();
    out.extend(rows.into_iter().map(Edit::unset));
    out
}

struct Change<'a> {
    brief: &'a Brief,
    formulas: Option<Renaming<'a>>,
    kind: &'a str,
    owner: &'a str,
    id: &'a str,
    to: &'a str,
    path: &'a str,
    renamed: String,
}

impl Change<'_> {
    /// Finds references below a value and writes the edits that follow; paths are those after the rename.
    fn walk(&self, path: &str, ty: &Ty, value: &Value, edits: &mut Vec<Edit>) {
        match (ty, value) {
            (Ty::Record(fields), Value::Table(table)) => {
                for (key, inner) in table {
                    if let Some(field) = fields.iter().find(|f| f.name == key) {
                        self.walk(&format!("{path}.{key}"), &(field.ty)(), inner, edits);
                    }
                }
            }
            (Ty::Map(fields), Value::Table(table)) => {
                for (key, inner) in table {
                    let here = if key.contains('.') { format!("{path}.\"{key}\"") } else { format!("{path}.{key}") };
                    if path == "notes" && self.path_like(key).is_some_and(|new| new != *key) {
                        let new = self.path_like(key).unwrap_or_default();
                        edits.push(Edit::unset(here));
                        edits.push(Edit::set(format!("notes.\"{new}\""), inner.clone()));
                        continue;
                    }
                    let here = if here == self.path { self.renamed.clone() } else { here };
                    self.walk(&here, &Ty::Record(fields), inner, edits);
                }
            }
            (Ty::Form { name: Changes::NAME, .. }, Value::Table(table)) => {
                let new = |(key, value): (&String, &Value)| {
                    (self.path_like(key).unwrap_or_else(|| key.clone()), self.within(key, value))
                };
                let renamed: toml::Table = table.iter().map(new).collect();
                if renamed != *table {
                    edits.push(Edit::set(path, Value::Table(renamed)));
                }
            }
            (Ty::Shares(_), Value::Table(table)) if path == "values" => {
                for (name, old) in table {
                    let path = format!("values.{name}");
                    let new = self.within(&path, old);
                    if new != *old {
                        edits.push(Edit::set(path, new));
                    }
                }
            }
            (Ty::Shares(_), Value::Table(table)) if self.kind == "region" && table.contains_key(self.id) => {
                let shares: toml::Table = table
                    .iter()
                    .map(|(k, v)| (if k == self.id { self.to.to_owned() } else { k.clone() }, v.clone()))
                    .collect();
                edits.push(Edit::set(path, Value::Table(shares)));
            }
            (Ty::List(of), Value::Array(list)) => {
                if let Some(new) = self.list(path, of, list) {
                    edits.push(Edit::set(path, Value::Array(new)));
                } else {
                    for (i, inner) in list.iter().enumerate() {
                        self.walk(&format!("{path}[{i}]"), of, inner, edits);
                    }
                }
            }
            (Ty::Either(a, b), value) => {
                let before = edits.len();
                self.walk(path, a, value, edits);
                if edits.len() == before {
                    self.walk(path, b, value, edits);
                }
            }
            (ty, Value::String(text)) => {
                if let Some(new) = self.text(path, ty, text) {
                    edits.push(Edit::set(path, new));
                }
            }
            _ => {}
        }
    }

    /// The value that a phase or an option gives a field, with its references renamed.
    fn within(&self, path: &str, value: &Value) -> Value {
        if Values::is_path(path)
            && let Some(formulas) = &self.formulas
        {
            return formulas.value(value);
        }
        let mut edits = Vec::new();
        if let Some(field) = super::field_at(path) {
            self.walk(path, &(field.ty)(), value, &mut edits);
        }
        let inner = |whole: &Value, edit: &Edit| {
            let Edit::Set { path: own, value } = edit else { return None };
            let (above, steps) = (super::Path::parse(path).ok()?, super::Path::parse(own).ok()?);
            super::edit::put(Some(whole.clone()), steps.0.get(above.0.len()..)?, value)
        };
        edits.iter().fold(value.clone(), |whole, edit| inner(&whole, edit).unwrap_or(whole))
    }

    fn list(&self, path: &str, of: &Ty, list: &[Value]) -> Option<Vec<Value>> {
        let new: Vec<Value> = list
            .iter()
            .map(|v| match v {
                Value::String(text) => Value::String(self.text(path, of, text).unwrap_or_else(|| text.clone())),
                other => other.clone(),
            })
            .collect_vec();
        (new != list).then_some(new)
    }

    fn path_like(&self, text: &str) -> Option<String> {
        let rest = text.strip_prefix(self.path)?;
        (rest.is_empty() || rest.starts_with(['.', '[', '#'])).then(|| format!("{}{rest}", self.renamed))
    }

    /// The new text of a reference to the renamed entity.
    fn text(&self, path: &str, ty: &Ty, text: &str) -> Option<String> {
        match ty {
            Ty::Text => self.formulas.as_ref()?.prose(path, text),
            Ty::Form { name: CheckTest::NAME, .. } => self.formulas.as_ref()?.test(text),
            Ty::Id(["an operation of this dataset"]) => {
                let here = path.strip_prefix("dataset.")?.split('.').next()?;
                (self.kind == "operation" && here == self.owner && text == self.id).then(|| self.to.to_owned())
            }
            Ty::Id(CALLEES) => {
                let is_meant =
                    self.brief.callee(text).is_some_and(|(table, id)| (table, id.text()) == (self.kind, self.id));
                is_meant.then(|| self.brief.callee_name(self.kind, self.to))
            }
            Ty::Id(kinds) => (kinds.contains(&self.kind) && text == self.id).then(|| self.to.to_owned()),
            Ty::Form { name: "an operation", .. } => match (self.kind, text.split_once('.')?) {
                ("dataset", (dataset, op)) if dataset == self.id => Some(format!("{}.{op}", self.to)),
                ("operation", (dataset, op)) if dataset == self.owner && op == self.id => {
                    Some(format!("{dataset}.{}", self.to))
                }
                _ => None,
            },
            Ty::Form { name: "a zone", .. } => self.zone(text),
            Ty::Form { name: "a dataset, a service or a zone", .. } => self.zone(text).or_else(|| self.path_like(text)),
            Ty::Form { name: "an entity" | "a path", .. } => self.path_like(text),
            Ty::Form { name: "a finding" | "a statement", .. } => {
                let Some((rule, at)) = text.split_once('/') else { return self.path_like(text) };
                let parts: Vec<String> =
                    at.split('+').map(|p| self.path_like(p).unwrap_or_else(|| p.to_owned())).collect_vec();
                let new = format!("{rule}/{}", parts.join("+"));
                (new != text).then_some(new)
            }
            _ => None,
        }
    }

    fn zone(&self, text: &str) -> Option<String> {
        match (self.kind, text.split_once('/')?) {
            ("region", (region, zone)) if region == self.id => Some(format!("{}/{zone}", self.to)),
            ("zone", (region, zone)) if region == self.owner && zone == self.id => {
                Some(format!("{region}/{}", self.to))
            }
            _ => None,
        }
    }
}
