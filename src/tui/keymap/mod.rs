//! Maps keys to actions, applies the user's bindings, and generates the help and the manual page from the table.

mod table;

pub use crate::app::session::Action;
pub use table::{BINDINGS, Binding};

use std::collections::BTreeMap;
use std::fmt::Write;

use super::key::Key;
use crate::collect::{CollectVec, Opaque};

macro_rules! contexts {
    ($($name:ident = $word:literal, $title:literal;)*) => {
        /// The scope of a binding. The focus selects the contexts to search, the innermost first.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
        pub enum Context { $($name,)* }

        impl Context {
            pub const ALL: &'static [Context] = &[$(Context::$name,)*];

            /// The name in the configuration file.
            pub fn word(self) -> &'static str {
                match self { $(Context::$name => $word,)* }
            }

            /// The heading in help and in the manual.
            pub fn title(self) -> &'static str {
                match self { $(Context::$name => $title,)* }
            }
        }
    };
}

contexts! {
    Overview = "overview", "Map";
    Sites = "data", "Data on the map";
    Guide = "guide", "Guide";
    Outline = "workbench", "All fields";
    Numbers = "numbers", "Numbers";
    Findings = "findings", "Findings";
    Simulate = "simulate", "Simulate";
    Flows = "flows", "Flows";
    FlowEditor = "flow-editor", "Editor of flows";
    Lab = "lab", "Lab";
    Brief = "brief", "Document";
    Reference = "reference", "Reference";
    Review = "review", "Review";
    Diagnose = "diagnose", "Diagnose";
    Start = "start", "Start screen";
    Compared = "compare", "Variants";
    Explored = "explored", "Results of a search";
    Changes = "changes", "Changes of this session";
    Sheet = "charts", "Charts";
    ExportPanel = "export-panel", "Preview of an export";
    Pick = "pick", "Selection list";
    List = "list", "Lists";
    Confirm = "confirm", "Confirmation";
    Page = "page", "Pages and the document";
    Pager = "pager", "Dialogs";
    Text = "text", "Text field";
    Area = "area", "Multi-line text field";
    PaletteBox = "palette", "Palette";
    Global = "global", "All screens (except text fields)";
    Always = "always", "Always";
}

/// The table of bindings with the user's overrides applied.
#[derive(Debug, Clone)]
pub struct Keymap {
    rows: Vec<Row>,
}

/// A binding with its parsed keys.
#[derive(Debug, Clone)]
struct Row {
    binding: &'static Binding,
    keys: Vec<Key>,
}

impl Row {
    fn parts(&self) -> (&Binding, &[Key]) {
        (self.binding, &self.keys)
    }
}

impl Default for Keymap {
    fn default() -> Keymap {
        let parse = |binding: &Binding| binding.keys.iter().filter_map(|k| k.parse().ok()).collect_vec();
        Keymap { rows: BINDINGS.iter().map(|binding| Row { binding, keys: parse(binding) }).collect_vec() }
    }
}

impl Keymap {
    /// The table with some bindings given other keys. `own` maps `context.action` to key names, as in
    /// `"guide.accept" -> ["enter", "ctrl-j"]`; an empty list switches the binding off. All mistakes are reported.
    pub fn with(own: &BTreeMap<String, Vec<String>>) -> Result<Keymap, Vec<String>> {
        let mut map = Keymap::default();
        if own.is_empty() {
            return Ok(map);
        }
        let mut problems = Vec::new();
        for (name, keys) in own {
            let Some((context, action)) = name.split_once('.') else {
                problems.push(format!("keys.{name}: expected `context.action`, for example `guide.accept`"));
                continue;
            };
            let Some(row) =
                map.rows.iter_mut().find(|r| r.binding.context.word() == context && r.binding.action.word() == action)
            else {
                problems.push(format!("keys.{name}: unknown binding; reference/keys.md lists all of them"));
                continue;
            };
            let mut parsed = Vec::new();
            for key in keys {
                match key.parse() {
                    Ok(key) => parsed.push(key),
                    Err(why) => problems.push(format!("keys.{name}: {why}")),
                }
            }
            row.keys = parsed;
        }
        problems.extend(map.clashes());
        if problems.is_empty() { Ok(map) } else { Err(problems) }
    }

    /// Keys that mean two things in one context.
    fn clashes(&self) -> Vec<String> {
        let mut seen: BTreeMap<(Context, Key), Action> = BTreeMap::new();
        let mut out = Vec::new();
        for (row, keys) in self.rows.iter().map(Row::parts) {
            for key in keys {
                if let Some(first) = seen.insert((row.context, *key), row.action) {
                    let context = row.context.word();
                    out.push(format!(
                        "keys.{context}: `{key}` is assigned to both {} and {}",
                        first.word(),
                        row.action.word()
                    ));
                }
            }
        }
        out
    }

    /// The action of a key in the first of these contexts that binds it.
    pub fn find(&self, contexts: &[Context], key: Key) -> Option<Action> {
        self.binding(contexts, key).map(|row| row.action)
    }

    fn binding(&self, contexts: &[Context], key: Key) -> Option<&Binding> {
        let of = |context: &Context| self.rows_in(*context).find(|(_, keys)| keys.contains(&key));
        contexts.iter().find_map(of).map(|(row, _)| row)
    }

    fn rows_in(&self, context: Context) -> impl Iterator<Item = (&Binding, &[Key])> {
        Opaque(self.rows.iter().filter(move |row| row.binding.context == context).map(Row::parts))
    }

    /// The bindings of these contexts that a key reaches: a row whose every key is taken by an inner context is left out.
    pub fn reachable<'a>(&'a self, contexts: &'a [Context]) -> impl Iterator<Item = (&'a Binding, &'a [Key])> {
        self.rows_of(contexts).filter(|(row, keys)| self.reaches(contexts, row, keys))
    }

    fn rows_of<'a>(&'a self, contexts: &'a [Context]) -> impl Iterator<Item = (&'a Binding, &'a [Key])> {
        contexts.iter().flat_map(|context| self.rows_in(*context))
    }

    fn reaches(&self, contexts: &[Context], row: &Binding, keys: &[Key]) -> bool {
        keys.iter().any(|key| self.binding(contexts, *key).is_some_and(|found| found.context == row.context))
    }

    /// The hints of the footer, most specific first: the first key of each binding that has a short text.
    pub fn hints(&self, contexts: &[Context], works: impl Fn(Action) -> bool) -> Vec<(String, &'static str)> {
        self.worded(contexts, |action, short| works(action).then_some(short))
    }

    /// Like [`Self::hints`], for a screen whose words depend on its state; `word` omits a hint with `None`.
    pub(crate) fn worded(
        &self,
        contexts: &[Context],
        word: impl Fn(Action, &'static str) -> Option<&'static str>,
    ) -> Vec<(String, &'static str)> {
        let mut out: Vec<(String, &'static str)> = Vec::new();
        let hinted = self.rows_of(contexts).filter(|(row, _)| !row.short.is_empty());
        for (row, keys) in hinted.filter(|(row, keys)| self.reaches(contexts, row, keys)) {
            let Some((key, word)) = keys.first().map(|key| label(*key)).zip(word(row.action, row.short)) else {
                continue;
            };
            // On a map, all four arrow keys work together.
            let is_map = matches!(row.context, Context::Overview | Context::Sites | Context::Simulate);
            let key = if is_map && key == "Right" { "Arrows".to_owned() } else { key };
            if !out.iter().any(|(known, short)| *short == word || *known == key) {
                out.push((key, word));
            }
        }
        out
    }

    /// The first key for an action in these contexts, as it is shown.
    pub fn key_of(&self, contexts: &[Context], action: Action) -> Option<String> {
        self.reachable(contexts)
            .find(|(row, _)| row.action == action)
            .and_then(|(_, keys)| keys.first().map(|k| label(*k)))
    }

    /// The page of the manual: every context, every binding.
    pub fn page(&self) -> String {
        let mut out = String::from(
            "# Keys\n\nThis page is generated from the key bindings. To assign other keys, use the name in the last \
              column in the configuration file:\n\n```toml\n[keys]\n\"guide.accept\" = [\"enter\", \
              \"ctrl-j\"]\n```\n",
        );
        for context in Context::ALL {
            let _ = write!(out, "\n## {}\n\n| keys | action | name |\n|---|---|---|\n", context.title());
            for (row, keys) in self.rows_in(*context) {
                let keys: Vec<String> =
                    keys.iter().map(|k| format!("`{}`", label(*k).replace('|', "\\|"))).collect_vec();
                let _ = writeln!(
                    out,
                    "| {} | {} | `{}.{}` |",
                    keys.join(", "),
                    row.long,
                    context.word(),
                    row.action.word()
                );
            }
        }
        out
    }
}

/// The display name of a key: `Enter`, `Ctrl-P`, `a`.
pub fn label(key: Key) -> String {
    let name = key.to_string();
    if name.chars().count() == 1 {
        return name;
    }
    let capital = |part: &str| {
        let mut chars = part.chars();
        chars.next().map(|c| c.to_uppercase().chain(chars).collect::<String>()).unwrap_or_default()
    };
    let name = name.split('-').map(capital).collect_vec().join("-");
    name.replace("Pageup", "PageUp").replace("Pagedown", "PageDown")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_key_of_the_table_reads_and_means_one_thing_in_its_context() {
        for row in BINDINGS {
            for key in row.keys {
                let read = key.parse::<Key>();
                assert_eq!(read.map(|k| k.to_string()), Ok((*key).to_string()), "{:?}", row.action);
            }
            assert!(row.long.is_ascii() && !row.long.ends_with('.'), "{}", row.long);
            assert!(row.short.split_whitespace().count() <= 3);
        }
        assert_eq!(Keymap::default().clashes(), Vec::<String>::new());
    }

    #[test]
    fn every_action_can_be_reached_and_every_context_has_bindings() {
        for action in Action::ALL {
            assert!(BINDINGS.iter().any(|row| row.action == *action), "no key for {}", action.word());
            assert_eq!(Action::named(action.word()), Some(*action));
        }
        for context in Context::ALL {
            assert!(BINDINGS.iter().any(|row| row.context == *context), "{} is empty", context.word());
        }
        let mut names: Vec<String> =
            BINDINGS.iter().map(|r| format!("{}.{}", r.context.word(), r.action.word())).collect();
        names.sort();
        let all = names.len();
        names.dedup();
        assert_eq!(names.len(), all, "two rows with one name cannot be remapped");
    }

    #[test]
    fn a_text_field_keeps_every_key_a_person_types_with() {
        let map = Keymap::default();
        for c in (' '..='~').chain(['\u{e9}', '\u{6f22}']) {
            let key = Key::plain(super::super::key::Code::Char(c));
            assert_eq!(map.find(&[Context::Text, Context::Always], key), None, "{c} is taken from the text field");
            assert_eq!(map.find(&[Context::Area, Context::Always], key), None, "{c} is taken from the text area");
        }
        for key in ["left", "right", "home", "end", "backspace", "delete"] {
            assert_eq!(map.find(&[Context::Text, Context::Always], key.parse().unwrap()), None, "{key}");
        }
        assert_eq!(map.find(&[Context::Text, Context::Always], "f4".parse().unwrap()), Some(Action::ScreenSimulate));
        assert_eq!(map.find(&[Context::Area, Context::Always], "enter".parse().unwrap()), None);
    }

    #[test]
    fn the_inner_context_wins_and_the_footer_does_not_show_the_outer_one() {
        let map = Keymap::default();
        let contexts = [Context::Outline, Context::List, Context::Global, Context::Always];
        assert_eq!(map.find(&contexts, "a".parse().unwrap()), Some(Action::Add));
        let shown: Vec<Action> = map.reachable(&contexts).map(|(row, _)| row.action).collect();
        assert!(shown.contains(&Action::Add) && !shown.contains(&Action::Answers));
        let hints = map.hints(&contexts, |a| a != Action::Rename);
        assert!(hints.contains(&("Enter".into(), "edit")));
        assert!(!hints.iter().any(|(_, short)| *short == "rename"), "a key that does nothing is advertised");
    }

    #[test]
    fn own_keys_replace_the_defaults_and_mistakes_are_all_named() {
        let own = |rows: &[(&str, &[&str])]| {
            rows.iter().map(|(n, k)| ((*n).to_string(), k.iter().map(|k| (*k).to_string()).collect())).collect()
        };
        let map = Keymap::with(&own(&[("guide.accept", &["ctrl-j"])])).unwrap();
        assert_eq!(map.find(&[Context::Guide], "ctrl-j".parse().unwrap()), Some(Action::Accept));
        assert_eq!(map.find(&[Context::Guide], "enter".parse().unwrap()), None);
        let problems =
            Keymap::with(&own(&[("guide.accept", &["ctrl-u"]), ("guide.nope", &[]), ("guide.skip", &["hyper-x"])]))
                .unwrap_err();
        assert_eq!(problems.len(), 3, "{problems:?}");
    }
}
