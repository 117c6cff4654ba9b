//! The remaining fields: stated values that no table prints, and missing answers that no cell reports. They are listed
//! below the related part, and come from the field tables so that none is forgotten.

use std::collections::HashMap;

use indexmap::IndexMap;

use super::cell::value_text;
use super::escape::{code, markdown};
use super::source::{Printed, Source};
use crate::collect::CollectVec;
use crate::model::brief::record::{Fields, Inside, Slot};

/// Tables that the appendices print, and the format number, which is in the front matter.
const ELSEWHERE: [&str; 9] =
    ["schema", "option", "open_question", "skipped", "waiver", "dismissal", "review_note", "review", "notes"];

/// A table or entity kind whose remaining fields one part of the record lists.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Place {
    /// The path of the table or kind; empty for all fields that no other place covers.
    at: String,
    /// For a kind, the prefix of its entity ids.
    each: Option<String>,
}

impl Place {
    /// One table.
    pub fn one(at: impl Into<String>) -> Self {
        Self { at: at.into(), each: None }
    }

    /// Every entity of a kind.
    pub fn each(at: impl Into<String>) -> Self {
        Self { at: at.into(), each: Some(String::new()) }
    }

    /// The entities inside another, with its name in front of theirs.
    pub fn within(at: impl Into<String>, name: &str) -> Self {
        Self { at: at.into(), each: Some(format!("{name}.")) }
    }
}

/// One text for each remaining field, by entity; a plain table has an empty name.
type Fieldwise = IndexMap<String, Vec<String>>;

/// The remaining fields of a brief, by place.
#[derive(Debug, Default)]
pub struct Rest {
    also: HashMap<String, Fieldwise>,
    missing: HashMap<String, Fieldwise>,
    /// How many entities there are at a place.
    count: HashMap<String, usize>,
}

impl Rest {
    /// Collects the remaining fields; all parts must be built first.
    pub fn new<'p>(s: &Source<'_>, places: impl Iterator<Item = &'p Place>) -> Self {
        let places: HashMap<&str, &Place> = places.map(|p| (p.at.as_str(), p)).collect();
        let mut rest = Self::default();
        let mut walk = Walk { s, places: &places, rest: &mut rest };
        walk.record(s.system.written(), &mut String::new(), &Position { place: "", base: 0, entity: "" });
        rest.passed_over(s, &places);
        rest
    }

    /// Collects the missing answers that no cell reports.
    fn passed_over(&mut self, s: &Source<'_>, places: &HashMap<&str, &Place>) {
        for required in s.required.iter().filter(|r| !r.met && r.path.contains('.')) {
            let path = required.path.as_str();
            let mut above = path;
            let mut whole = s.printed(path) != Printed::Nothing;
            let place = loop {
                let Some(dot) = above.rfind('.') else { break None };
                above = &above[..dot];
                whole |= s.printed(above) == Printed::Whole;
                if let Some(place) = places.get(above) {
                    break Some(place);
                }
            };
            if whole {
                continue;
            }
            let at = place.map_or("", |p| p.at.as_str());
            let inside = if at.is_empty() { path } else { &path[at.len() + 1..] };
            let (entity, field) = match place {
                Some(Place { each: Some(_), .. }) => inside.split_once('.').unwrap_or((inside, "")),
                _ => ("", inside),
            };
            let fields = self.missing.entry(at.to_owned()).or_default().entry(entity.to_owned()).or_default();
            fields.push(code(field));
        }
    }

    /// The remaining stated values and the missing answers of these places, as Markdown.
    pub fn render(&self, places: &[Place]) -> String {
        let total = places.iter().map(|p| self.count.get(&p.at).copied().unwrap_or_default()).sum();
        // The author's text can end in a full stop of its own.
        let in_one_sentence = |fields: &[String]| {
            fields.iter().map(|text| text.strip_suffix('.').unwrap_or(text)).collect_vec().join("; ")
        };
        let texts = [
            field_list(places, &self.also, total, "Also", in_one_sentence),
            field_list(places, &self.missing, total, "Also required, **not stated**", |fields| fields.join(", ")),
        ];
        texts.into_iter().filter(|t| !t.is_empty()).collect_vec().join("\n")
    }
}

/// One line if all entities have the same fields, otherwise one line for each group of equal entities.
fn field_list(
    places: &[Place],
    all: &HashMap<String, Fieldwise>,
    total: usize,
    head: &str,
    join: impl Fn(&[String]) -> String,
) -> String {
    let mut alike: IndexMap<String, Vec<String>> = IndexMap::new();
    for place in places {
        for (entity, fields) in all.get(&place.at).into_iter().flatten() {
            let name = place.each.as_ref().map(|before| code(&format!("{before}{entity}")));
            alike.entry(join(fields)).or_default().extend(name);
        }
    }
    let of = |names: &[String]| match names {
        [] => String::new(),
        [_, _] if total == 2 => " for both".to_owned(),
        [_, _, ..] if names.len() == total => format!(" for all {total}"),
        names => format!(" for {}", names.join(", ")),
    };
    match alike.first() {
        None => String::new(),
        Some((text, names)) if alike.len() == 1 => {
            format!("{head}{}: {text}.\n", of(names))
        }
        Some(_) => {
            let lines: Vec<String> =
                alike.iter().map(|(text, names)| format!("- {}: {text}", names.join(", "))).collect_vec();
            format!("{head}:\n\n{}\n", lines.join("\n"))
        }
    }
}

/// Whether more than one field of a table is stated.
fn several(record: &dyn Fields) -> bool {
    (0..record.table().len()).filter(|i| record.slot(*i).is_set()).nth(1).is_some()
}

/// The state of a walk: the place that lists the current fields, and the length of the path prefix to omit.
#[derive(Clone, Copy)]
struct Position<'p> {
    place: &'p str,
    base: usize,
    entity: &'p str,
}

struct Walk<'a> {
    s: &'a Source<'a>,
    places: &'a HashMap<&'a str, &'a Place>,
    rest: &'a mut Rest,
}

impl Walk<'_> {
    fn record(&mut self, record: &dyn Fields, path: &mut String, at: &Position<'_>) {
        for (i, field) in record.table().iter().enumerate() {
            let slot = record.slot(i);
            if !slot.is_set() || (path.is_empty() && ELSEWHERE.contains(&field.name)) {
                continue;
            }
            let keep = path.len();
            if keep > 0 {
                path.push('.');
            }
            path.push_str(field.name);
            let place = self.places.get(path.as_str()).copied();
            match slot.inside() {
                Inside::Entities(_) => self.entities(slot, path, at, place),
                Inside::Fields(inner) => match (place, self.s.printed(path)) {
                    (_, Printed::Whole) => {}
                    (Some(place), _) => {
                        self.record(inner, path, &Position { place: &place.at, base: place.at.len() + 1, entity: "" });
                    }
                    (None, Printed::Nothing) if several(inner) => self.say(slot, field, path, at),
                    (None, _) => self.record(inner, path, at),
                },
                Inside::Leaf if self.s.printed(path) == Printed::Nothing => self.say(slot, field, path, at),
                Inside::Leaf => {}
            }
            path.truncate(keep);
        }
    }

    fn entities(&mut self, all: &dyn Slot, path: &mut String, at: &Position<'_>, place: Option<&Place>) {
        let keep = path.len();
        if let Some(place) = place {
            self.rest.count.insert(place.at.clone(), all.entities().count());
        }
        for (id, one) in all.entities() {
            path.push('.');
            path.push_str(id);
            let own = self.places.get(path.as_str()).copied();
            let here = match (own, place) {
                (Some(own), _) => Position { place: &own.at, base: path.len() + 1, entity: "" },
                (None, Some(place)) => Position { place: &place.at, base: path.len() + 1, entity: id },
                (None, None) => *at,
            };
            if let Inside::Fields(inner) = one.inside() {
                self.record(inner, path, &here);
            }
            path.truncate(keep);
        }
    }

    fn say(&mut self, slot: &dyn Slot, field: &crate::model::brief::Field, path: &str, at: &Position<'_>) {
        let Some(value) = slot.value() else { return };
        let text = format!("{} {}", code(&path[at.base..]), markdown(&value_text(&(field.ty)(), &value)));
        let of = self.rest.also.entry(at.place.to_owned()).or_default();
        of.entry(at.entity.to_owned()).or_default().push(text);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::rules::Report;
    use crate::evaluation::rules::required::required;
    use crate::model::system::System;

    const CALLS: &str = "schema = 1\n[service.a]\n[service.b]\n[call.one]\nfrom = \"a\"\nto = \"b\"\nper_request = 2\n\
                         [call.two]\nfrom = \"a\"\nto = \"b\"\nper_request = 2\n";

    /// The remaining fields after those in `said` are printed.
    fn left(text: &str, said: &[&str], places: &[Place]) -> String {
        let brief = crate::model::brief::read(text).unwrap();
        let system = System::new(&brief);
        let required = required(&system);
        let report = Report::default();
        let source = Source::new(&system, &[], &report, &required, &[], &[]);
        for path in said {
            source.mark_printed(path);
        }
        Rest::new(&source, places.iter()).render(places)
    }

    #[test]
    fn what_is_the_same_of_all_is_said_once() {
        let both = ["from", "to", "operations", "critical", "attempts", "backoff", "deadline", "retry_budget"];
        let said: Vec<String> = ["one", "two"].iter().flat_map(|c| both.map(|f| format!("call.{c}.{f}"))).collect();
        let said: Vec<&str> = said.iter().map(String::as_str).collect();
        let calls = [Place::each("call")];
        assert_eq!(
            left(CALLS, &said, &calls),
            "Also for both: `per_request` 2.\n\nAlso required, **not stated** for both: `timeout`.\n"
        );
        let other = format!("{CALLS}hedge = {{ after = \"p95\", max = 1 }}\ntimeout = \"1s\"\n");
        let timed: Vec<&str> = said.iter().copied().chain(["call.two.timeout"]).collect();
        assert_eq!(
            left(&other, &timed, &calls),
            "Also:\n\n- `one`: `per_request` 2\n- `two`: `per_request` 2; `hedge` after p95, max 1\n\n\
             Also required, **not stated** for `one`: `timeout`.\n"
        );
    }

    #[test]
    fn a_table_of_which_something_is_said_gives_the_rest_of_its_fields() {
        let text = "schema = 1\n[clock]\nsync = \"ntp\"\nskew_bound = \"5ms\"\nself_stop = \"80%\"\n";
        let clock = [Place::one("clock")];
        assert_eq!(left(text, &["clock.sync", "clock.skew_bound"], &clock), "Also: `self_stop` 80%.\n");
        assert_eq!(left(text, &["clock"], &clock), "");
        let text = "schema = 1\n[dataset.d]\nbackup = { kind = \"pitr\", interval = \"5min\" }\n";
        let said = left(text, &["dataset.d.backup.kind"], &[Place::one("dataset.d")]);
        assert!(said.starts_with("Also: `backup.interval` 5min.\n"), "{said}");
    }

    #[test]
    fn what_no_part_has_claimed_is_said_at_the_end() {
        let said = left(CALLS, &[], &[Place::each("service"), Place::one("")]);
        assert!(said.contains("`call.one.per_request` 2; ") && said.contains("`call.two.from` a"), "{said}");
        // In a full record the catch-all place is empty, because each kind has a part.
        let brief = crate::model::brief::read(include_str!("../../../tests/data/briefs/full.brief.toml")).unwrap();
        let system = System::new(&brief);
        let (required, report) = (required(&system), Report::default());
        let source = Source::new(&system, &[], &report, &required, &[], &[]);
        let blocks: Vec<_> = super::super::record::PARTS.iter().map(|(_, part)| part(&source)).collect();
        let rest = Rest::new(&source, blocks.iter().flat_map(super::super::block::Block::places));
        assert_eq!(rest.render(&[Place::one("")]), "");
    }
}
