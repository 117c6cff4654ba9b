//! Private formats: the rows of `import.map.toml` lead from a key of a file to a field of the brief.
//!
//! ```toml
//! [[row]]
//! files = "services/*/config.yaml"
//! key = "upstreams.*.timeout_ms"
//! field = "call.{dir}-{1}.timeout"   # creates the call from {dir} to {1}
//! unit = "ms"                        # for numbers without a unit
//! add = 1                            # to the number, such as the first attempt
//!
//! [severity]                         # the team's words for alerts
//! major = "ticket"
//! ```

use std::collections::HashMap;

use serde::Deserialize;

use super::doc::Node;
use super::ids::draft;
use super::resources::{About, Fact, Link, Name, Party, Rank, Resources};
use super::units::number;
use crate::collect::CollectVec;
use crate::model::brief::{Confidence, Value, to_id};
use crate::sources::secrets::names_a_secret;

/// A whole file of rows.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Map {
    #[serde(default)]
    row: Vec<Row>,
    /// The words of a team for the urgency of alerts, each with `page`, `ticket` or `info`.
    #[serde(default)]
    pub severity: HashMap<String, String>,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct Row {
    /// Paths of files; `*` matches a part of a name, `**` folders.
    files: String,
    /// The path of a value; `*` matches any key or element.
    key: String,
    /// The field of the brief. `{1}` is the match of the first `*` in `key`, `{dir}` the folder and `{file}` the file
    /// name.
    field: String,
    unit: Option<String>,
    add: Option<i64>,
}

impl Map {
    /// Reads the rows. The error names the line.
    pub fn parse(text: &str) -> Result<Self, String> {
        let map: Self = toml::from_str(text).map_err(|e| e.to_string().trim_end().to_owned())?;
        match map.severity.iter().find(|(_, known)| !matches!(known.as_str(), "page" | "ticket" | "info")) {
            Some((word, found)) => {
                Err(format!("severity.{word}: found \"{found}\", expected one of page, ticket, info"))
            }
            None => Ok(map),
        }
    }

    /// Whether some row is about a file.
    pub fn has(&self, file: &str) -> bool {
        self.row.iter().any(|row| matches(&row.files, file))
    }

    /// Adds what the rows find in a document.
    pub fn read(&self, root: Node<'_>, out: &mut Resources) {
        let file = root.file();
        let (folder, name) = file.rsplit_once('/').unwrap_or(("", file));
        let dir = folder.rsplit('/').next().unwrap_or_default();
        let stem = name.split('.').next().unwrap_or(name);
        for row in self.row.iter().filter(|row| matches(&row.files, file)) {
            let keys: Vec<&str> = row.key.split('.').collect_vec();
            walk(root, &keys, &mut Vec::new(), &mut |node, stars| {
                let fill = |text: &str| {
                    let mut text = text.replace("{dir}", dir).replace("{file}", stem);
                    for (i, star) in stars.iter().enumerate() {
                        text = text.replace(&format!("{{{}}}", i + 1), star);
                    }
                    text
                };
                row.add_fact(node, &fill, out);
            });
        }
    }
}

/// Follows keys to values; `stars` holds the match of each `*`.
fn walk(node: Node<'_>, keys: &[&str], stars: &mut Vec<String>, found: &mut impl FnMut(Node<'_>, &[String])) {
    let Some((key, rest)) = keys.split_first() else { return found(node, stars) };
    if *key != "*" {
        if let Some(next) = node.get(key) {
            walk(next, rest, stars, found);
        }
        return;
    }
    let items = node.items().enumerate().map(|(i, item)| (i.to_string(), item));
    // A wildcard also matches keys that the author of the row did not think of.
    let entries = node.entries().into_iter().filter(|(key, _)| !rest.is_empty() || !names_a_secret(key));
    let entries = entries.map(|(key, value)| (key.to_owned(), value));
    for (star, next) in entries.chain(items) {
        stars.push(star);
        walk(next, rest, stars, found);
        stars.pop();
    }
}

impl Row {
    fn add_fact(&self, node: Node<'_>, fill: &impl Fn(&str) -> String, out: &mut Resources) {
        let Some(text) = node.text() else { return };
        let value = match (number(text).map(|n| n + self.add.unwrap_or(0) as f64), &self.unit) {
            (Some(n), Some(unit)) => Value::String(format!("{n}{unit}")),
            (Some(n), None) if n.fract() == 0.0 && n.abs() < 1e15 => Value::Integer(n as i64),
            (Some(n), None) => Value::Float(n),
            (None, _) => Value::String(text.to_owned()),
        };
        let mut parts = self.field.splitn(3, '.');
        let (Some(kind), Some(id), Some(field)) = (parts.next(), parts.next(), parts.next()) else { return };
        let about = match (kind, id.split_once('-')) {
            ("call", Some((from, to))) => {
                let party = |text: &str| Party::Name(Name::new("", &fill(text)));
                let (from, to) = (party(from), party(to));
                out.links.push(Link {
                    from: from.clone(),
                    to: to.clone(),
                    port: None,
                    place: node.place(),
                    confidence: Confidence::High,
                });
                About::Calls { from: Some(from), to }
            }
            ("service", _) => About::Service(Party::Name(Name::new("", &fill(id)))),
            _ if to_id(&fill(id)).is_empty() => About::Entity(format!("{kind}.{}", draft(&fill(id)))),
            // A row may add to an entity of another format, so equal ids are one entity.
            _ => About::Entity(format!("{kind}.{}", to_id(&fill(id)))),
        };
        out.facts.push(Fact::stated(about, field.to_owned(), value, node.place(), Rank::Client));
    }
}

/// Whether a path fits a pattern: `*` within a name, `**` across folders.
fn matches(pattern: &str, path: &str) -> bool {
    let Some(star) = pattern.find('*') else { return pattern == path };
    let (before, rest) = pattern.split_at(star);
    let Some(path) = path.strip_prefix(before) else { return false };
    let (across, rest) = rest.strip_prefix("**").map_or((false, &rest[1..]), |rest| (true, rest));
    // `**/` also matches no folder at all.
    if across && rest.strip_prefix('/').is_some_and(|rest| matches(rest, path)) {
        return true;
    }
    let ends = path.char_indices().map(|(i, _)| i).chain([path.len()]);
    ends.take_while(|end| across || !path[..*end].contains('/')).any(|end| matches(rest, &path[end..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_cover_names_and_folders() {
        for (pattern, path, want) in [
            ("services/*/config.yaml", "services/orders/config.yaml", true),
            ("services/*/config.yaml", "services/a/b/config.yaml", false),
            ("**/config.yaml", "services/a/b/config.yaml", true),
            ("**/config.yaml", "config.yaml", true),
            ("*.json", "a.json", true),
            ("*.json", "a/b.json", false),
            ("a", "b", false),
        ] {
            assert_eq!(matches(pattern, path), want, "{pattern} {path}");
        }
    }
}
