//! The text of a new brief: entities without values, so that every question has something to write to.

use std::sync::LazyLock;

use crate::model::brief::{Brief, Value};

/// The title of a brief that was not named.
pub const UNTITLED: &str = "Untitled";

const TEMPLATE: &str = include_str!("../../../templates/skeleton.brief.toml");

/// A commented, valid brief. `trigger` is a word of `brief.trigger`; the title is cut to its 80 characters, and a blank
/// one becomes "Untitled".
pub fn skeleton(trigger: &str, title: &str) -> String {
    filled(TEMPLATE, trigger, title)
}

/// The same without entities, for the guide, which asks for them first.
pub(crate) fn blank(trigger: &str, title: &str) -> String {
    filled(include_str!("../../../templates/blank.brief.toml"), trigger, title)
}

/// The same with one service and one dataset, for requirements that are given as flags.
pub(crate) fn for_plan(title: &str) -> String {
    filled(include_str!("../../../templates/plan.brief.toml"), "multi_region", title)
}

fn filled(template: &str, trigger: &str, title: &str) -> String {
    let title: String = title.trim().chars().filter(|c| !c.is_control()).take(80).collect();
    let title = if title.trim().is_empty() { UNTITLED.to_string() } else { title };
    let title = Value::String(title).to_string();
    template.replace("\"{title}\"", &title).replace("{trigger}", trigger)
}

/// Whether an entity still has exactly the fields of the skeleton and no note. The entities that it refers to may have
/// been renamed.
pub fn untouched(brief: &Brief, path: &str) -> bool {
    static BEGUN: LazyLock<toml::Table> = LazyLock::new(|| skeleton("early_design", "New").parse().unwrap_or_default());
    if !brief.has(path) {
        return false;
    }
    let begun = path.split('.').try_fold(None, |at: Option<&Value>, key| {
        Some(Some(at.map_or_else(|| BEGUN.get(key), |value| value.get(key))?))
    });
    let (Some(Some(Value::Table(begun))), Some(Value::Table(now))) = (begun, brief.get(path)) else { return false };
    let noted = |of: &str| of.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
    begun.len() == now.len() && begun.keys().all(|key| now.contains_key(key)) && !brief.notes.keys().any(|of| noted(of))
}

/// The path and new name of the placeholder region, if it is unchanged and not among `regions`. It takes the first
/// name.
pub fn region_to_name(brief: &Brief, regions: &[String]) -> Option<(String, String)> {
    let [first, ..] = regions else { return None };
    // The guide calls the region of a system `primary` until it is asked for.
    let is_bare =
        |path: &str| brief.get(path).is_some_and(|region| region.as_table().is_some_and(|all| all.keys().eq(["zone"])));
    let zones = super::facts::ids(brief, "region.home.zone");
    let is_skeleton = || {
        untouched(brief, "region.home")
            && zones.iter().all(|zone| untouched(brief, &format!("region.home.zone.{zone}")))
    };
    let id = if brief.region.len() == 1 && is_bare("region.primary") {
        "primary"
    } else {
        is_skeleton().then_some("home")?
    };
    let named = regions.iter().any(|r| r == id) || brief.has(&format!("region.{first}"));
    (!named).then(|| (format!("region.{id}"), first.clone()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::brief::{Trigger, read};

    #[test]
    fn it_is_valid_for_every_trigger_and_any_title() {
        for trigger in Trigger::WORDS {
            for title in ["Shop", "", "a \"quoted\" \\ title", "日本 {trigger}", &"long ".repeat(40)] {
                let text = skeleton(trigger, title);
                let brief = read(&text).unwrap_or_else(|e| panic!("{trigger} {title}: {e:?}"));
                assert_eq!(brief.brief.and_then(|b| b.trigger).map(Trigger::word), Some(*trigger));
            }
        }
    }

    #[test]
    fn it_states_structure_and_no_figures() {
        let brief = read(&skeleton("early_design", "Shop")).unwrap();
        assert!(brief.get("workload.main.rate_peak").is_none());
        assert!(brief.get("dataset.main.class").is_none());
        assert!(brief.get("call.front-back.attempts").is_none());
        assert!(brief.has("region.home.zone.c"));
    }
}
