//! Tracks unread files. Their content is unknown, so they cause no removal, no default and no passed check.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

use super::doc::{TOO_DEEP, TOO_MANY_ALIASES, Unreadable};
use super::merge::{by_import, split, text_of};
use super::{Found, Imported, Remark, RemarkKind, Source};
use crate::model::brief::Brief;
use crate::text::count;

impl Found {
    /// Whether every file, document and folder was read.
    pub(crate) fn is_complete(&self) -> bool {
        self.not_read().next().is_none()
    }

    /// The remarks about unread files.
    pub(crate) fn not_read(&self) -> impl Iterator<Item = &Remark> {
        self.remarks.iter().filter(|remark| remark.kind == RemarkKind::NotRead)
    }

    /// Notes a file or folder that could not be read.
    pub(crate) fn missed(&mut self, name: String, why: String) {
        self.unread.push(name.as_str().into());
        let mut remark = super::stock::not_read(name, why);
        super::masking::remark(&mut remark);
        self.remarks.push(remark);
    }

    /// Notes documents that could not be read, one remark for each reason. `documents` counts those of a file.
    pub(super) fn broken(
        &mut self,
        all: &[(Arc<str>, Unreadable)],
        documents: impl Fn(&str) -> usize,
        is_template: impl Fn(&str) -> bool,
    ) {
        let mut reasons: BTreeMap<&str, Vec<&(Arc<str>, Unreadable)>> = BTreeMap::new();
        for one in all {
            reasons.entry(&one.1.reason).or_default().push(one);
            self.unread.push(one.0.clone());
        }
        self.unread.dedup();
        for (reason, same) in reasons {
            let (file, why) = same[0];
            let rest = match same.len() - 1 {
                0 if documents(file) > all.iter().filter(|(other, _)| other == file).count() => {
                    "; the other documents of the file were read".to_owned()
                }
                0 => String::new(),
                more => format!("; the same in {}", count(more, "more place")),
            };
            self.remarks.push(Remark {
                kind: RemarkKind::NotRead,
                what: format!("{file}:{}:{}", why.line, why.column),
                text: match reason {
                    TOO_DEEP | TOO_MANY_ALIASES => format!("{reason}{rest}"),
                    // The reason has its own advice.
                    _ if reason.contains("; import ") => format!("{reason}{rest}"),
                    _ if is_template(file) => format!("it is a template{rest}. Give its output: dsbench scan -"),
                    _ => format!("{reason}. Correct this line{rest}"),
                },
                question: None,
            });
        }
    }
}

/// Entities of a brief whose values may come from unread files. `values` holds the imported values of each entity.
pub(super) fn in_doubt<'b>(
    brief: &'b Brief,
    found: &Found,
    values: &HashMap<&str, Vec<&Imported>>,
) -> HashSet<&'b str> {
    if found.is_complete() {
        return HashSet::new();
    }
    let mut out = HashSet::new();
    for (path, note) in brief.notes.iter().filter(|(_, note)| by_import(note)) {
        let (entity, _) = split(path);
        let (Some(now), Some(text)) = (values.get(entity), note.text.as_deref()) else { continue };
        let defaults = |v: &&Imported| {
            matches!(v.source, Source::Default { .. })
                && !brief.get(&v.path).is_some_and(|old| super::merge::same(&old, &v.value))
        };
        let same_lines = now.iter().any(|v| text_of(&v.source) == text);
        // A note lists only the first of many places.
        let from_unread = found.unread.iter().any(|name| text.contains(&**name)) || text.ends_with(" more");
        let moved = !now.iter().filter_map(|v| v.source.place()).any(|place| text.contains(&*place.file));
        if now.iter().any(defaults) || !same_lines && (from_unread || moved) {
            out.insert(entity);
        }
    }
    out
}
