//! Makes formulas and live text follow an entity that is renamed.

use dsbench_arithmetic::{Formula, Test};

use super::names::{Sheet, Term};
use super::text::{Subject, Tag, is_prose, placeholders};
use super::{UNKNOWN, Values, unused_name};
use crate::model::brief::short_forms::below;
use crate::model::brief::{Brief, Edit, Value};
use crate::order::Order;

/// The entity at `path` gets the name `to`.
pub(in crate::model::brief) struct Renaming<'a> {
    pub brief: &'a Brief,
    pub path: &'a str,
    pub to: &'a str,
}

impl Renaming<'_> {
    fn is(&self, table: &str, id: &str) -> bool {
        self.path.split_once('.') == Some((table, id))
    }

    fn name(&self, name: &str) -> Option<String> {
        let (id, suffix) = name.split_once('.')?;
        let is_meant = match Term::of(self.brief, name) {
            _ if Sheet::of(self.brief).meaning(name).is_some() => self.is("check", id),
            Some(Term::Field(field)) => {
                return Some(format!("{}.{}{}", self.path.rsplit_once('.')?.0, self.to, below(field, self.path)?));
            }
            term => term?.part().is_some_and(|(table, id)| self.is(table, &id)),
        };
        if is_meant { Some(format!("{}.{suffix}", self.to)) } else { None }
    }

    /// One of the author's values, renamed or as it is.
    pub fn value(&self, value: &Value) -> Value {
        match value.as_str().map(Formula::parse) {
            Some(Ok(formula)) => formula.renamed(&|name| self.name(name)).into(),
            _ => value.clone(),
        }
    }

    /// `None` if it stays as it is.
    pub fn test(&self, text: &str) -> Option<String> {
        Some(Test::parse(text).ok()?.usage.renamed(&|name| self.name(name))).filter(|new| new != text)
    }

    /// The same for the text of a field.
    pub fn prose(&self, path: &str, text: &str) -> Option<String> {
        if !self.brief.has_live_text() || !is_prose(path) {
            return None;
        }
        let mut new = text.to_owned();
        // From the end, so that the earlier offsets hold.
        for placeholder in placeholders(text).iter().rev().filter(|one| !one.is_in_code) {
            let Ok(query) = placeholder.query() else { continue };
            let mut replacements = Vec::new();
            for name in query.formulas().into_iter().flat_map(Formula::names) {
                replacements.extend(self.name(&name.key).map(|new| (name.span.clone(), new)));
            }
            if let Subject::Claim { check, span, .. } = &query.subject
                && self.is("check", check)
            {
                replacements.push((span.clone(), self.to.to_owned()));
            }
            for (word, span) in &query.tags {
                let (table, id) = match Tag::of(self.brief, word, 0) {
                    Ok(Tag::Failure(id)) => ("failure", id),
                    Ok(Tag::Scenario(id)) => ("scenario", id),
                    _ => continue,
                };
                if self.is(table, &id) {
                    replacements.push((span.end - id.len()..span.end, self.to.to_owned()));
                }
            }
            replacements.order_by_key(|(span, _)| span.start);
            for (span, name) in replacements.iter().rev() {
                new.replace_range(placeholder.start() + span.start..placeholder.start() + span.end, name);
            }
        }
        if new == text { None } else { Some(new) }
    }
}

/// The edits that keep a value or a test whose part is removed: each name of that part becomes a value that is not known.
/// In `text`, the part is called `probe`. `None` for any other field.
pub(in crate::model::brief) fn without_part(
    brief: &Brief,
    at: &str,
    text: &str,
    [probe, id]: [&str; 2],
) -> Option<Vec<Edit>> {
    let formula = if Values::is_path(at) {
        Formula::parse(text).ok()?
    } else if at.starts_with("check.") {
        Test::parse(text).ok()?.usage
    } else {
        return None;
    };
    if formula.as_name().is_some() {
        return Some(vec![Edit::set(at, UNKNOWN)]);
    }
    let new_name = |name: &str| {
        let field = name.rsplit('.').next()?;
        if name.contains(probe) {
            Some(unused_name(brief, &format!("former_{id}_{field}").replace('-', "_")))
        } else {
            None
        }
    };
    let mut edits = Vec::new();
    for name in formula.names().iter().filter_map(|name| new_name(&name.key)) {
        edits.push(Edit::set(format!("values.{name}"), UNKNOWN));
    }
    edits.push(Edit::set(at, formula.renamed(&new_name)));
    Some(edits)
}
