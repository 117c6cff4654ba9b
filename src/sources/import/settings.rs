//! Settings of a program in layers, such as a file, its profiles and the variables of the container.

use std::collections::HashSet;

use super::doc::{DEPTH, Node};
use super::formats::lookup::{Lookup, Open, misspelt};
use super::resources::{self, Resources, Text, Workload};
use super::source::Place;
use super::text::folder_of;
use super::units::{letters, same_letters};
use crate::collect::CollectVec;

/// One value and the keys that lead to it; an element of a list has its number as a key.
#[derive(Debug, Clone)]
pub(super) struct Setting {
    pub path: Vec<String>,
    pub text: String,
    pub place: Place,
    /// The path without case and separators, as programs compare it with the name of a variable.
    key: String,
}

impl Setting {
    fn new(path: Vec<String>, text: &str, place: &Place) -> Self {
        Self { key: letters(&path.concat()), path, text: text.to_owned(), place: place.clone() }
    }

    /// The keys before the first number, if it is in a list.
    fn list(&self) -> Option<String> {
        let end = self.path.iter().position(|key| key.parse::<u32>().is_ok())?;
        Some(letters(&self.path[..end].concat()))
    }
}

/// The values that take effect.
#[derive(Debug, Clone, Default)]
pub(super) struct Settings(Vec<Setting>);

/// The limits on values and on the bytes of one, because aliases and placeholders multiply.
const MOST: usize = 20_000;
const LONGEST: usize = 1 << 16;

/// The values of a document, for [`Settings::add_below`].
pub(super) fn flattened(root: Node<'_>) -> Vec<resources::Setting> {
    fn walk(node: Node<'_>, depth: usize, key: &str, out: &mut Vec<resources::Setting>) {
        if out.len() >= MOST || depth > DEPTH {
            return;
        }
        out.extend(node.text().map(|text| resources::Setting {
            key: key.to_owned(),
            text: text.to_owned(),
            place: node.place(),
        }));
        let items = node.items().enumerate().map(|(i, item)| (i.to_string(), item));
        // Of equal keys, the last counts.
        let mut entries = node.entries();
        let mut seen = HashSet::new();
        entries.reverse();
        entries.retain(|(name, _)| seen.insert(*name));
        for (name, value) in entries.into_iter().rev().map(|(name, value)| (name.to_owned(), value)).chain(items) {
            walk(value, depth + 1, &format!("{key}.{name}"), out);
        }
    }
    let mut out = Vec::new();
    walk(root, 0, "", &mut out);
    out
}

/// The keys of `routes[0].uri` or `Routes:0:Uri`.
fn keys(path: &str) -> Vec<String> {
    path.split(['.', '[', ']', ':']).filter(|key| !key.is_empty()).map(ToOwned::to_owned).collect_vec()
}

impl Settings {
    /// The variables of a container, whose names separate keys with `separator`.
    pub(super) fn from_variables(variables: &[Text], separator: &str) -> Self {
        let setting = |text: &Text| Setting::new(keys(&text.name.replace(separator, ".")), &text.text, &text.place);
        Self(variables.iter().map(setting).collect_vec())
    }

    /// Adds a layer of lower precedence. With `whole_lists`, a list hides all elements of the same list below it.
    pub(super) fn add_below(&mut self, layer: &[resources::Setting], whole_lists: bool) {
        let taken: HashSet<String> = self.0.iter().map(|setting| setting.key.clone()).collect();
        let lists: HashSet<String> = self.0.iter().filter(|_| whole_lists).filter_map(Setting::list).collect();
        let layer = layer.iter().map(|one| Setting::new(keys(&one.key), &one.text, &one.place));
        self.0.extend(
            layer.filter(|one| !taken.contains(&one.key) && one.list().is_none_or(|list| !lists.contains(&list))),
        );
    }

    /// Replaces `${other.key}` and `${VARIABLE:default}` as Spring does. One without a value stays.
    pub(super) fn fill_placeholders(&mut self) {
        for i in 0..self.0.len() {
            let (mut text, mut place) = (self.0[i].text.clone(), self.0[i].place.clone());
            let mut before = text.len();
            // The last placeholder contains no other one.
            for _ in 0..DEPTH {
                let Some(start) = text[..before].rfind("${").filter(|_| text.len() < LONGEST) else { break };
                let Some(end) = text[start..].find('}').map(|end| start + end) else { break };
                let inside = &text[start + 2..end];
                let (name, default) =
                    inside.split_once(':').map_or((inside, None), |(name, default)| (name, Some(default)));
                let set = self.get(name).filter(|other| other.key != self.0[i].key);
                before = start;
                if let Some(value) = set.map(|other| other.text.as_str()).or(default).map(ToOwned::to_owned) {
                    place =
                        set.filter(|_| start == 0 && end + 1 == text.len()).map_or(place, |other| other.place.clone());
                    before += value.len();
                    text.replace_range(start..=end, &value);
                }
            }
            (self.0[i].text, self.0[i].place) = (text, place);
        }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Setting> {
        self.0.iter()
    }

    /// The value at `a.b.c`, however its keys are written: `read-timeout` is `readTimeout`.
    pub(super) fn get(&self, path: &str) -> Option<&Setting> {
        let key = letters(&keys(path).concat());
        self.0.iter().find(|setting| setting.key == key)
    }

    pub(super) fn text(&self, path: &str) -> Option<&str> {
        self.get(path).map(|setting| setting.text.as_str())
    }

    /// The value at a path as `parse` reads it. It is open if it cannot be read, or if only a misspelling is there.
    pub(super) fn read<T>(&self, path: &str, parse: impl Fn(&str) -> Option<T>) -> Lookup<T> {
        let Some(Setting { text, place, .. }) = self.get(path) else {
            let wanted = keys(path);
            let slip = |one: &&Setting| match (one.path.split_last(), wanted.split_last()) {
                (Some((last, block)), Some((key, around))) => {
                    misspelt(last, key) && same_letters(&block.concat(), &around.concat())
                }
                _ => false,
            };
            return Lookup::Absent.unless(
                self.0.iter().find(slip).map(|one| Open::new(one.place.clone(), format!("this key may mean {path}"))),
            );
        };
        Lookup::parsed(text, place, parse)
    }

    /// The settings below a path, without it.
    pub(super) fn within(&self, path: &str) -> Self {
        let wanted = keys(path);
        let inside = |one: &&Setting| {
            one.path.len() >= wanted.len() && one.path.iter().zip(&wanted).all(|(a, b)| same_letters(a, b))
        };
        Self(
            self.0
                .iter()
                .filter(inside)
                .map(|one| Setting::new(one.path[wanted.len()..].to_vec(), &one.text, &one.place))
                .collect_vec(),
        )
    }

    /// The settings below a path, grouped by the next key: the routes below `routes`.
    pub(super) fn below(&self, path: &str) -> Vec<(String, Self)> {
        let mut out: Vec<(String, Self)> = Vec::new();
        for setting in self.within(path).0 {
            let Some((key, rest)) = setting.path.split_first() else { continue };
            let rest = Setting::new(rest.to_vec(), &setting.text, &setting.place);
            match out.iter_mut().find(|(other, _)| same_letters(other, key)) {
                Some((_, inside)) => inside.0.push(rest),
                None => out.push((key.clone(), Self(vec![rest]))),
            }
        }
        out
    }

    /// The line of the first setting.
    pub(super) fn place(&self) -> Option<Place> {
        self.0.first().map(|setting| setting.place.clone())
    }
}

/// The variables of the workload that reads a settings file: the one that the file names, that mounts it or is built
/// from its folder, or that the nearest folder is named after. Those with precedence come first.
pub(super) fn variables_of(found: &Resources, file: &str, name: Option<&str>) -> Vec<Text> {
    let named = |name: &str| found.workloads.iter().find(|w| same_letters(&w.name.name, &name.replace('.', "")));
    let holds = |w: &Workload| {
        w.files.iter().filter(|path| file == *path || file.starts_with(&format!("{path}/"))).map(String::len).max()
    };
    let mounts = || found.workloads.iter().filter(|w| holds(w).is_some()).max_by_key(|w| holds(w));
    let Some(workload) = name.and_then(named).or_else(mounts).or_else(|| folder_of(file).rsplit('/').find_map(named))
    else {
        return Vec::new();
    };
    let mut out: Vec<Text> = workload.texts.iter().rev().filter(|text| !text.name.is_empty()).cloned().collect_vec();
    for used in workload.uses.iter().rev() {
        let maps = found.maps.iter().filter(|map| map.name.name == used.map && map.name.near(&workload.name));
        for text in maps.flat_map(|map| &map.texts) {
            match &used.key {
                Some((key, name)) if *key == text.name => out.push(Text { name: name.clone(), ..text.clone() }),
                Some(_) => {}
                None => out.push(text.clone()),
            }
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sources::import::doc::Doc;

    #[test]
    fn both_spellings_give_the_same() {
        for text in [
            "shop:\n  readTimeout: 5\n  routes:\n    - uri: a\n    - uri: b",
            "shop.read-timeout: 5\nshop.routes[0].uri: a\nshop.routes[1].uri: b",
        ] {
            let mut settings = Settings::default();
            settings.add_below(&flattened(Doc::parse(&"x.yml".into(), 1, text).unwrap().root()), true);
            assert_eq!(settings.text("shop.read-timeout"), Some("5"));
            let routes = settings.below("shop.routes");
            assert_eq!(routes.iter().filter_map(|(_, r)| r.text("uri")).collect::<Vec<_>>(), ["a", "b"]);
        }
    }
}
