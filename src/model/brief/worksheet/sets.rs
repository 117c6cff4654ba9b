//! The `set` of a scenario, a change or an option: its keys, and the brief that results from it.

use super::Values;
use super::fields::read_formulas;
use super::mistakes::Located;
use super::values::NamedValue;
use crate::collect::CollectVec;
use crate::model::brief::edit::apply_plainly;
use crate::model::brief::path::{Named, named};
use crate::model::brief::reader::Node;
use crate::model::brief::states::entity_of;
use crate::model::brief::{Brief, Changes, Edit, Problem, Ty, Value};

/// The names of formulas that a `set` can have as keys, each with its table and its field.
const SHORT_KEYS: [(&str, &str, &str); 4] = [
    ("rate", "workload", "rate_peak"),
    ("mean_rate", "workload", "rate_avg"),
    ("instances", "service", "replicas"),
    ("nodes", "dataset", "partitioning.nodes"),
];

/// Adds the paths that one key of a `set` stands for, each with its value.
///
/// TOML reads `service.api.replicas = 3` as nested tables. Phases and options replace a table as a whole, as they did in
/// earlier formats; where `merges`, only its fields are set.
pub(in crate::model::brief) fn set_entries<'n, 'i>(
    key: &str,
    item: &'n Node<'i>,
    merges: bool,
    all: &mut Vec<(String, &'n Node<'i>)>,
) {
    let what = named(key);
    if let Some(table) = item.get_ref().as_table() {
        let has_fields = match &what {
            Ok(Named::Field(field)) => matches!((field.ty)(), Ty::Record(_) | Ty::Map(_)) && merges || key == "values",
            Ok(Named::Entity { .. }) => merges,
            Ok(Named::Element(_)) => false,
            Err(_) => !key.contains('.'),
        };
        if has_fields && !table.is_empty() {
            for (inner, item) in table {
                set_entries(&format!("{key}.{}", inner.get_ref()), item, merges, all);
            }
            return;
        }
    }
    let is_single = !item.get_ref().is_table() && !item.get_ref().is_array();
    let path = match key.split_once('.') {
        None if is_single && key != "schema" => format!("values.{key}"),
        Some((id, suffix)) if is_single && !matches!(what, Ok(Named::Field(_) | Named::Element(_))) => {
            match SHORT_KEYS.iter().find(|(own, ..)| *own == suffix) {
                Some((_, table, field)) => format!("{table}.{id}.{field}"),
                None => key.to_owned(),
            }
        }
        _ => key.to_owned(),
    };
    all.push((path, item));
}

impl Changes {
    pub(crate) fn has_fields(&self) -> bool {
        self.0.iter().any(|(path, _)| !Values::is_path(path))
    }
}

impl Values {
    /// With the values of some sets; a later one wins. In `daily = "daily x 1.5"`, the name means the value before.
    pub(crate) fn with_sets(&self, sets: &[&Changes]) -> Result<Self, Vec<Problem>> {
        let mut values = self.clone();
        for (path, written) in sets.iter().flat_map(|set| &set.0) {
            let Some(name) = Values::name_in(path) else { continue };
            let key = name.to_lowercase();
            let name = values.get(&key).map_or(name, |old| &old.name).to_owned();
            let mut new = NamedValue::new(&name, written.clone());
            if let Ok(NamedValue { formula: Some(formula), .. }) = &new
                && let Some(old) = values.get(&key).and_then(|old| old.formula.as_ref())
                && formula.names().iter().any(|own| *own.key == key)
            {
                let before = format!("({})", old.text().trim_start().trim_start_matches('='));
                let text = formula.renamed(&|own| if own == key { Some(before.clone()) } else { None });
                new = NamedValue::new(&name, Value::String(text));
            }
            values.insert(new.map_err(|mistake| vec![Located::new(path, "", mistake).problem()])?);
        }
        Ok(values)
    }
}

impl Brief {
    /// This state alone, with some sets applied; a later one wins. Its changes have no sets left.
    pub(crate) fn with_sets(&self, sets: &[&Changes]) -> Result<Self, Vec<Problem>> {
        let mut brief = self.detached();
        brief.change.values_mut().for_each(|change| change.set = None);
        brief.values = self.values.with_sets(sets)?;
        let mistakes = read_formulas(&mut brief, &[]);
        if !mistakes.is_empty() {
            return Err(mistakes.into_iter().map(Located::problem).collect_vec());
        }
        for (path, value) in sets.iter().flat_map(|set| &set.0) {
            // A part that this phase does not have stays absent.
            let is_absent = matches!(named(entity_of(path)), Ok(Named::Entity { .. })) && !self.has(entity_of(path));
            if !Values::is_path(path) && !is_absent {
                apply_plainly(&mut brief, &[Edit::set(path, value.clone())])?;
            }
        }
        Ok(brief)
    }

    /// The sets of all changes, in the order of the file.
    pub(crate) fn sets_of_changes(&self) -> Vec<&Changes> {
        self.change.values().filter_map(|change| change.set.as_ref()).filter(|set| !set.0.is_empty()).collect_vec()
    }

    /// Every set with its path.
    pub(crate) fn sets(&self) -> Vec<(String, &Changes)> {
        let mut all = Vec::new();
        all.extend(
            self.scenario.iter().filter_map(|(id, own)| Some((format!("scenario.{id}.set"), own.set.as_ref()?))),
        );
        all.extend(self.change.iter().filter_map(|(id, own)| Some((format!("change.{id}.set"), own.set.as_ref()?))));
        all.extend(self.phase.iter().filter_map(|(id, own)| Some((format!("phase.{id}.set"), own.set.as_ref()?))));
        all.extend(
            self.option.iter().enumerate().filter_map(|(i, own)| Some((format!("option[{i}].set"), own.set.as_ref()?))),
        );
        all
    }
}
