//! The report of `presets`.

use serde::Serialize;

use crate::collect::CollectVec;
use crate::model::templates::{PRESETS, Preset};

#[derive(Serialize)]
pub(crate) struct PresetsReport {
    schema: &'static str,
    presets: Vec<PresetEntry>,
}

#[derive(Serialize)]
struct PresetEntry {
    name: &'static str,
    about: &'static str,
    text: Option<&'static str>,
}

/// One preset with its text, or else all of them without.
pub(crate) fn report(selected: Option<&Preset>) -> PresetsReport {
    let entry = |p: &Preset| PresetEntry { name: p.name, about: p.about, text: selected.map(|p| p.text) };
    let presets = selected.map_or_else(|| PRESETS.iter().map(entry).collect_vec(), |preset| vec![entry(preset)]);
    PresetsReport { schema: "dsbench/presets/1", presets }
}
