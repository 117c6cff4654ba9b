//! Flat formats such as `.env` and `.properties`, and a quick filter for YAML that no format reads.

use std::borrow::Cow;
use std::sync::Arc;

use super::doc::{Doc, Unreadable};
use super::formats::{FORMATS, round_trips, traffic};
use super::properties;
use crate::collect::CollectVec;

/// A format whose files are not YAML.
#[derive(Clone, Copy, PartialEq)]
enum Flat {
    Env,
    Properties,
    Samples,
    Matrix,
    /// Settings of nginx or of any other program.
    Conf,
}

impl Flat {
    fn from_file_name(file: &str) -> Option<Self> {
        let name = file.rsplit('/').next().unwrap_or_default().to_ascii_lowercase();
        let name = name.trim_end_matches(".template").trim_end_matches(".tmpl");
        match name.rsplit('.').next() {
            Some("prom") => Some(Self::Samples),
            Some("csv") => Some(Self::Matrix),
            Some("properties") => Some(Self::Properties),
            Some("env") => Some(Self::Env),
            _ if name.starts_with(".env") => Some(Self::Env),
            Some("yaml" | "yml" | "json") => None,
            _ => {
                (name.contains(".conf") || matches!(name.rsplit('.').next(), Some("cnf" | "cf"))).then_some(Self::Conf)
            }
        }
    }
}

/// Whether the programs that read a file accept bytes that are not UTF-8. Java reads properties as ISO 8859-1.
pub(crate) fn may_be_latin_1(file: &str) -> bool {
    Flat::from_file_name(file).is_some() || file.rsplit('.').next() == Some("cfg")
}

/// Whether a file may hold the settings of nginx, by its name.
pub(super) fn is_conf(file: &str) -> bool {
    Flat::from_file_name(file) == Some(Flat::Conf) && !has_format(file)
}

/// Whether a file without one of the usual endings may hold a known format, by its name.
pub(crate) fn has_format(name: &str) -> bool {
    super::formats::PROJECTS.iter().any(|reader| (reader.owns)(name))
}

/// The documents of a file, each with its first line.
pub(super) fn documents<'t>(file: &str, text: &'t str) -> Vec<(u32, &'t str)> {
    match Flat::from_file_name(file) {
        _ if has_format(file) || super::stock::is_marker(file) => Vec::new(),
        None => super::split::documents(text),
        // Spring separates the documents of a properties file with a comment.
        Some(Flat::Properties) => {
            let (mut out, mut first, mut start, mut at) = (Vec::new(), 1, 0, 0);
            for (number, line) in (1..).zip(text.split_inclusive('\n')) {
                if matches!(line.trim_end(), "#---" | "!---") {
                    out.push((first, &text[start..at]));
                    (first, start) = (number, at);
                }
                at += line.len();
            }
            out.push((first, &text[start..]));
            out
        }
        Some(_) => vec![(1, text)],
    }
}

/// Reads a document in the format of its file; none if it cannot matter. A `private` file has rows in the map.
pub(super) fn parse<'t>(
    file: &Arc<str>,
    first: u32,
    text: &'t str,
    private: bool,
) -> Result<Option<Doc<'t>>, Unreadable> {
    let lines = (first..).zip(text.lines());
    Ok(Some(match Flat::from_file_name(file) {
        Some(Flat::Samples) => Doc::flat(file, traffic::samples(text)),
        Some(Flat::Matrix) => Doc::flat(file, round_trips::cells(text).into_iter()),
        Some(Flat::Properties) => Doc::flat(file, properties::entries(lines).into_iter()),
        Some(Flat::Env) => {
            Doc::flat(file, lines.filter_map(|(n, line)| variable(line).map(|(name, value)| (n, name.into(), value))))
        }
        // Most `.conf` files have a custom syntax, so a parse failure is not an error.
        Some(Flat::Conf) if !private => return Ok(Doc::parse(file, first, text).ok()),
        _ if !private && !may_matter(text) => return Ok(None),
        _ => Doc::parse(file, first, text)?,
    }))
}

/// `NAME=value  # comment`, `export NAME="value"`. A `.env` file is no shell script.
pub fn variable(line: &str) -> Option<(&str, Cow<'_, str>)> {
    let line = line.trim_start_matches('\u{feff}').trim();
    let (name, value) = line.strip_prefix("export ").unwrap_or(line).split_once('=')?;
    let (name, value) = (name.trim(), value.trim());
    if name.is_empty() || name.starts_with('#') || name.contains(char::is_whitespace) {
        return None;
    }
    let quoted = |quote: char| value.strip_prefix(quote).and_then(|rest| rest.split(quote).next());
    let value = quoted('"').or_else(|| quoted('\'')).unwrap_or_else(|| {
        let comment = value.match_indices('#').find(|(i, _)| *i == 0 || value[..*i].ends_with([' ', '\t']));
        value[..comment.map_or(value.len(), |(i, _)| i)].trim_end()
    });
    Some((name, Cow::Borrowed(value)))
}

/// Whether a name has one of these endings, in any letter case.
pub(crate) fn has_ending(name: &str, endings: &[&str]) -> bool {
    let name = name.to_ascii_lowercase();
    endings.iter().any(|end| name.ends_with(end))
}

/// The folder of a file; empty at the top.
pub(crate) fn folder_of(file: &str) -> &str {
    file.rsplit_once('/').map_or("", |(folder, _)| folder)
}

/// Resolves a path that a file in `folder` names, following `..`.
pub fn below(folder: &str, path: &str) -> String {
    let mut parts: Vec<&str> = folder.split('/').filter(|p| !p.is_empty()).collect_vec();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|p| *p != "..") => {
                parts.pop();
            }
            part => parts.push(part),
        }
    }
    parts.join("/")
}

/// Whether a document can matter: a Kubernetes resource of a kind that no format reads is not worth parsing.
fn may_matter(text: &str) -> bool {
    let top =
        |key: &str| text.lines().find_map(|l| l.strip_prefix(key)).map(|v| v.split('#').next().unwrap_or(v).trim());
    let (Some(kind), Some(version)) = (top("kind:"), top("apiVersion:")) else { return true };
    let kind = kind.trim_matches(['"', '\'']);
    let reads = |one: &&str| one.rsplit('/').next().is_some_and(|one| one.eq_ignore_ascii_case(kind));
    if kind == "CustomResourceDefinition" {
        return false;
    }
    // A platform-specific resource may start an image.
    let starts = || text.lines().any(|l| l.trim_start().starts_with("image:"));
    // The kind itself may be the damaged line.
    let damaged = !kind.chars().all(|c| c.is_ascii_alphanumeric()) || text.contains("\n<<<<<<<");
    kind.ends_with("List")
        || kind == "Template"
        || starts()
        || damaged
        || version.starts_with("apps/")
        || FORMATS.iter().any(|f| f.kinds.iter().any(&reads))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variables_are_read_as_compose_reads_them() {
        for (line, want) in [
            ("A=1", Some(("A", "1"))),
            ("export A = 1   # one", Some(("A", "1"))),
            ("A='x # y'", Some(("A", "x # y"))),
            ("A=\"x\" # y", Some(("A", "x"))),
            ("A=http://x/#top", Some(("A", "http://x/#top"))),
            ("A=", Some(("A", ""))),
            ("# A=1", None),
            ("nothing", None),
        ] {
            assert_eq!(variable(line).as_ref().map(|(n, v)| (*n, v.as_ref())), want, "{line}");
        }
    }
}
