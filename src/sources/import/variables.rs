//! The variables and settings that a workload really gets, after precedence.

use std::collections::{HashMap, HashSet};

use super::resources::{Resources, Text, Use, Variables, Workload};
use super::source::Place;
use crate::collect::CollectVec;
use crate::model::brief::Confidence;

/// A text under the name that the program sees.
#[derive(Debug, Clone, Copy)]
pub(super) struct Seen<'r> {
    pub name: &'r str,
    pub text: &'r Text,
    pub trust: Confidence,
    pub secret: bool,
    /// The set that the workload gets as a whole, if the text comes from one.
    pub set: Option<&'r str>,
}

impl Seen<'_> {
    /// The line that holds a byte of the text, which may be a whole settings file.
    pub(super) fn place_at(&self, offset: usize) -> Place {
        let Place { file, line } = self.text.place.clone();
        let below = self.text.text.as_bytes()[..offset].split(|byte| *byte == b'\n').count() as u32 - 1;
        Place { file, line: if line == 0 { 0 } else { line + below } }
    }
}

/// The sets of variables by their name.
pub(super) struct Sets<'r>(HashMap<&'r str, Vec<&'r Variables>>);

impl<'r> Sets<'r> {
    pub(super) fn new(found: &'r Resources) -> Self {
        let mut all: HashMap<&str, Vec<&Variables>> = HashMap::new();
        for map in &found.maps {
            all.entry(&map.name.name).or_default().push(map);
        }
        Self(all)
    }

    fn used(&self, workload: &Workload, used: &Use) -> Vec<&'r Variables> {
        let all = self.0.get(used.map.as_str()).into_iter().flatten().copied();
        all.filter(|map| map.name.near(&workload.name)).collect_vec()
    }

    /// Whether the files hold the set or the key that a workload uses.
    pub(super) fn has(&self, workload: &Workload, used: &Use) -> bool {
        let has_key =
            |map: &&Variables| used.key.as_ref().is_none_or(|(key, _)| map.texts.iter().any(|t| t.name == *key));
        self.used(workload, used).iter().any(has_key)
    }

    /// The texts of a workload. A variable of its own hides that of a set, and a later set hides an earlier one.
    pub(super) fn seen_by(&self, workload: &'r Workload) -> Vec<Seen<'r>> {
        let own = |text: &'r Text| Seen { name: &text.name, text, trust: text.trust, secret: false, set: None };
        let mut out: Vec<Seen<'r>> = workload.texts.iter().map(own).collect_vec();
        let mut taken: HashSet<&str> = workload.texts.iter().map(|text| text.name.as_str()).collect();
        taken.extend(workload.uses.iter().filter_map(|used| Some(used.key.as_ref()?.1.as_str())));
        let mut of_sets = Vec::new();
        for used in workload.uses.iter().rev() {
            for map in self.used(workload, used).into_iter().rev() {
                for text in map.texts.iter().rev() {
                    let (name, set) = match &used.key {
                        Some((key, name)) if *key == text.name => (name, None),
                        // The keys of a mounted set are files, which hide no variable.
                        None if used.is_mounted() || taken.insert(&text.name) => (&text.name, Some(&*used.map)),
                        _ => continue,
                    };
                    of_sets.push(Seen { name, text, trust: used.trust, secret: map.secret, set });
                }
            }
        }
        out.extend(of_sets.into_iter().rev());
        out
    }
}

/// The whole numbers after a key in a text, as in `max_connections = 150`, `--max-connections=150` or `Max Pool Size=9`.
/// Keys are compared in lower case and without separators. Each number comes with its offset.
pub(super) fn numbers_after(text: &str, keys: &[&str]) -> Vec<(u64, usize)> {
    let (mut out, mut start) = (Vec::new(), 0);
    for line in text.split_inclusive('\n') {
        let content = line.split(" #").next().filter(|line| !line.trim_start().starts_with(['#', ';'])).unwrap_or("");
        for (at, _) in content.match_indices(['=', ':', ' ']) {
            let rest = content[at + 1..].trim_start_matches([' ', '"', '\'']);
            let digits = rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len());
            let ends = rest[digits..].chars().next().is_none_or(|c| c.is_whitespace() || ";&,\"'}".contains(c));
            let Some(number) = rest[..digits].parse().ok().filter(|_| ends) else { continue };
            let before = content[..at].trim_end_matches([' ', '"', '\'']);
            let mut words = before.rsplit(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '_' | '-'));
            // ADO.NET writes a key as up to three words.
            let mut key = String::new();
            let known = words.by_ref().take(3).take_while(|word| !word.is_empty()).any(|word| {
                key = super::units::letters(word) + &key;
                keys.contains(&key.as_str())
            });
            if known {
                out.push((number, start + at));
            }
        }
        start += line.len();
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_found_after_its_key_in_every_spelling() {
        for (text, want) in [
            ("max_connections = 150", vec![150]),
            ("postgres -c max_connections=150 -c shared_buffers=1", vec![150]),
            ("--max-connections=150", vec![150]),
            ("max_connections: '150'", vec![150]),
            ("Host=db;Maximum Pool Size=9;Timeout=3", vec![9]),
            ("# max_connections = 150\nmax_connections = 80 # max_connections = 3", vec![80]),
            ("extra_max_connections = 5", vec![]),
            ("max_connections = 15k", vec![]),
        ] {
            let found = numbers_after(text, &["maxconnections", "maximumpoolsize"]);
            assert_eq!(found.iter().map(|(n, _)| *n).collect::<Vec<_>>(), want, "{text}");
        }
    }
}
