//! Choosing and applying the fix of one finding. A fix that causes an error needs confirmation.

use std::collections::BTreeSet;

use crate::app::session::dialog::{Confirm, Consequence, Dialog, Pick, Purpose};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::{Screen, Session, entry};
use crate::collect::CollectVec;
use crate::evaluation::assessment::difference::Difference;
use crate::evaluation::assessment::rows::Severity;
use crate::evaluation::questions::facts::entity_of;
use crate::evaluation::rules::Fix;
use crate::model::brief::{Brief, Edit};
use crate::text::count;

/// Numbers named beside a fix.
const NAMED: usize = 1;

impl Session {
    /// The fixes of an open finding that have edits, smallest first.
    pub fn fixes_of(&self, key: &str) -> Vec<Fix> {
        let mut fixes = self.facts.fixes(key);
        fixes.retain(|f| !f.edits.is_empty());
        fixes
    }

    /// Lists all fixes of a finding with their effects.
    pub(in crate::app::session) fn ask_fixes(&mut self, key: &str) {
        let fixes = self.fixes_of(key);
        if fixes.is_empty() {
            self.status = Status::plain("No automatic fix. See the advice next to the finding.");
            return;
        }
        let effect = |f: &Fix| self.difference_of(&f.edits).map_or_else(|why| why.to_string(), |d| summary(&d, key));
        let items = fixes.iter().map(|f| (f.says(), effect(f))).collect_vec();
        self.dialogs.push(Dialog::Pick(Pick {
            title: format!("Fixes for {}", key.split('/').next().unwrap_or(key)),
            hint: "Smallest and most reversible first".into(),
            items,
            cursor: 0,
            ticks: None,
            barred: Vec::new(),
            purpose: Purpose::Fix(key.to_owned()),
        }));
    }

    /// Applies the fix with this text.
    pub(in crate::app::session) fn fix_picked(&mut self, key: &str, text: &str) -> Vec<Effect> {
        let Some(fix) = self.fixes_of(key).into_iter().find(|f| f.says() == text) else { return Vec::new() };
        if self.screen == Screen::Review {
            return self.review_take(key, &fix);
        }
        self.take_fix(&format!("fix of {key}"), &fix.text, fix.edits)
    }

    /// Applies a fix, or asks first if it causes an error.
    pub(in crate::app::session) fn take_fix(&mut self, what: &str, says: &str, edits: Vec<Edit>) -> Vec<Effect> {
        let difference = self.difference_of(&edits).unwrap_or_default();
        let errors = difference.caused().into_iter().filter(|f| f.severity == Severity::Error);
        let created: Vec<String> = errors.map(|f| format!("{} ({})", f.rule, f.title)).collect_vec();
        if !created.is_empty() {
            self.dialogs.push(Dialog::Confirm(Confirm {
                title: "This fix causes a new error".into(),
                text: format!("{says}. It causes {}. Apply it anyway?", created.join(", ")),
                yes: Consequence::Edit { what: what.to_owned(), edits },
            }));
            return Vec::new();
        }
        let effects = self.change_or_report(what, &edits);
        if effects.iter().any(|e| matches!(e, Effect::Journal(_))) {
            let missed = difference.ranked().first().filter(|n| n.missed).map(|n| format!(" {}.", n.words()));
            self.status = Status::good(format!("{says}.{} Press z to undo.", missed.unwrap_or_default()));
        }
        effects
    }
}

/// Summarises edits, grouping equal ones: `attempts 3 to 1 at 5 calls`.
pub fn in_words(brief: &Brief, edits: &[Edit]) -> String {
    struct EditGroup<'a> {
        field: String,
        value: String,
        of: &'a str,
        /// The values before; several are not named.
        before: BTreeSet<String>,
        entities: Vec<&'a str>,
    }
    let mut kinds: Vec<EditGroup<'_>> = Vec::new();
    for edit in edits {
        let path = edit.path();
        let entity = entity_of(path).unwrap_or_default();
        let field = path[entity.len()..].trim_start_matches('.').to_owned();
        let of = path.split(['.', '[']).next().unwrap_or_default();
        let now = brief.get(path).map(|v| entry::shown(&v)).unwrap_or_default();
        let (field, value) = match edit {
            _ if edit.changed_lines(brief).is_some() => (format!("edit the {field}"), String::new()),
            Edit::Set { value, .. } if !field.is_empty() && !value.is_table() => (field, entry::shown(value)),
            Edit::Unset { .. } => (format!("remove {}", if field.is_empty() { of } else { &field }), String::new()),
            _ => (format!("add {}", if field.is_empty() { of } else { &field }), String::new()),
        };
        if !value.is_empty() && value == now {
            continue;
        }
        let same = |k: &&mut EditGroup<'_>| k.field == field && k.value == value && k.of == of;
        match kinds.iter_mut().find(same) {
            Some(kind) => {
                kind.before.insert(now);
                kind.entities.push(entity);
            }
            None => kinds.push(EditGroup { field, value, of, before: [now].into(), entities: vec![entity] }),
        }
    }
    let one = |k: &EditGroup<'_>| {
        let before: Vec<&str> = k.before.iter().map(String::as_str).collect_vec();
        let what = match (k.value.as_str(), before.as_slice()) {
            ("", _) => k.field.clone(),
            (value, [] | [""]) => format!("{} = {value}", k.field),
            (value, [before]) => format!("{} {before} to {value}", k.field),
            (value, _) => format!("{} to {value}", k.field),
        };
        match k.entities.as_slice() {
            [] | [""] => what,
            [one] => format!("{what} at {}", one.split_once('.').map_or(*one, |(_, name)| name)),
            many => format!("{what} at {} {}s", many.len(), k.of),
        }
    };
    kinds.iter().map(one).collect_vec().join("; ")
}

/// The effect of a fix, in one line.
fn summary(d: &Difference, key: &str) -> String {
    let mut parts: Vec<String> = d.ranked().iter().take(NAMED).map(|n| n.words()).collect_vec();
    let others = d.go.iter().filter(|f| f.key != key).count();
    if others > 0 {
        parts.push(format!("Settles {}", count(others, "more finding")));
    }
    let new: Vec<String> = d.caused().iter().map(|f| format!("{} {}", f.severity.word(), f.rule)).collect_vec();
    if !new.is_empty() {
        parts.push(format!("Causes {}", new.join(", ")));
    }
    if !d.go.iter().any(|f| f.key == key) {
        parts.push("Does not settle the finding by itself".to_owned());
    }
    if parts.is_empty() { "No numbers change.".to_owned() } else { format!("{}.", parts.join(". ")) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::brief::Value;

    const TEXT: &str = "schema = 1\n[dataset.a]\ncap_on_partition = \"CP\"\npacelc_else = \"EC\"\n[dataset.a.replication]\nscheme = \"leaderless_quorum\"\n";

    #[test]
    fn edits_of_one_kind_are_said_together() {
        let call = |i: u32| format!("[call.c{i}]\nattempts = {i}\n");
        let brief =
            crate::model::brief::read(&format!("schema = 1\n{}", (1..5).map(call).collect::<String>())).unwrap();
        let set = |i: u32| Edit::set(format!("call.c{i}.attempts"), 1);
        let all: Vec<Edit> = (1..5).map(set).collect();
        assert_eq!(in_words(&brief, &all), "attempts to 1 at 3 calls", "one has that value already");
        assert_eq!(in_words(&brief, &all[..2]), "attempts 2 to 1 at c2");
        let new = [Edit::set("call.c1.timeout", "1s"), Edit::unset("call.c2.attempts")];
        assert_eq!(in_words(&brief, &new), "timeout = 1s at c1; remove attempts at c2");
    }

    #[test]
    fn a_fix_that_creates_an_error_asks_and_no_leaves_everything() {
        let mut s = Session::new("2026-11-24".parse().unwrap(), &[], None, &[]);
        s.open("a.brief.toml", TEXT).unwrap();
        let bad = vec![Edit::unset("dataset.a.cap_on_partition")];
        let effects = s.take_fix("fix", "says nothing of partitions", bad.clone());
        assert!(effects.is_empty() && !s.doc.dirty());
        match s.dialogs.last() {
            Some(Dialog::Confirm(c)) => assert!(c.text.contains("CON-13"), "{}", c.text),
            other => panic!("nothing is asked: {other:?}"),
        }
        s.dialogs.clear();
        let good = vec![Edit::set("dataset.a.class", Value::from("log"))];
        assert!(!s.take_fix("fix", "a class", good).is_empty() && s.doc.dirty());
    }
}
