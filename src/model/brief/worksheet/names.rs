//! The names that a formula can use: values, the sides of checks, and the facts of the brief.

use dsbench_arithmetic::{Dimension, Formula, Meaning, Mistake, Quantity, Unit};

use super::Values;
use super::fields::numeric_types;
use crate::collect::CollectVec;
use crate::model::brief::path::{Named, named};
use crate::model::brief::reader::did_you_mean;
use crate::model::brief::units::{Dimension as _, FractionDim, GrowthDim, reading};
use crate::model::brief::{Brief, Id, Map, OwnCheck, Ty, Value, links};

/// The names that stand for formulas of the author.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Sheet<'a> {
    pub values: &'a Values,
    pub checks: &'a Map<OwnCheck>,
}

impl<'a> Sheet<'a> {
    pub fn of(brief: &'a Brief) -> Self {
        Self { values: &brief.values, checks: &brief.check }
    }

    /// `None` for any other name.
    pub fn meaning(self, name: &str) -> Option<Meaning<'a>> {
        let formula = if let Some(value) = self.values.get(Values::name_in(name).unwrap_or(name)) {
            value.formula.as_ref()
        } else {
            let (id, side) = name.split_once('.')?;
            let test = self.checks.get(id)?.test.as_ref();
            match side {
                "need" => test.map(|test| &test.0.need),
                "limit" => test.map(|test| &test.0.limit),
                "use" => test.map(|test| &test.0.usage),
                _ => return None,
            }
        };
        Some(formula.map_or(Meaning::Missing, Meaning::Formula))
    }

    /// The field that holds the formula of a name.
    pub fn path(self, name: &str) -> String {
        match (self.values.get(Values::name_in(name).unwrap_or(name)), name.split_once('.')) {
            (Some(value), _) => value.path(),
            (None, Some((check, _))) => format!("check.{check}.test"),
            (None, None) => name.to_owned(),
        }
    }
}

/// A fact of the brief.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Term<'n> {
    Rate(Id),
    MeanRate(Id),
    Instances(Id),
    Nodes(Id),
    /// With the table of its part.
    Load(&'static str, Id),
    Field(&'n str),
}

/// The words that can follow the name of a part or a check, with the tables that have them.
const SUFFIXES: [(&str, &[&str]); 8] = [
    ("rate", &["workload"]),
    ("mean_rate", &["workload"]),
    ("instances", &["service"]),
    ("nodes", &["dataset"]),
    ("load", &["service", "dataset", "cache", "queue"]),
    ("need", &["check"]),
    ("limit", &["check"]),
    ("use", &["check"]),
];

impl<'n> Term<'n> {
    /// `None` unless the brief has the part that a name in lower case is about.
    pub fn of(brief: &Brief, name: &'n str) -> Option<Self> {
        let (id, suffix) = name.split_once('.')?;
        let short = match suffix {
            "rate" => brief.workload.get_full(id).map(|(_, id, _)| Self::Rate(*id)),
            "mean_rate" => brief.workload.get_full(id).map(|(_, id, _)| Self::MeanRate(*id)),
            "instances" => brief.service.get_full(id).map(|(_, id, _)| Self::Instances(*id)),
            "nodes" => brief.dataset.get_full(id).map(|(_, id, _)| Self::Nodes(*id)),
            "load" => brief.callee(id).map(|(table, id)| Self::Load(table, id)),
            _ => None,
        };
        if short.is_none() && !types_at(name).is_empty() && absent_entity(brief, name).is_none() {
            return Some(Self::Field(name));
        }
        short
    }

    /// The table and the name of its part, unless it is a path.
    pub fn part(self) -> Option<(&'static str, Id)> {
        match self {
            Self::Rate(id) | Self::MeanRate(id) => Some(("workload", id)),
            Self::Instances(id) => Some(("service", id)),
            Self::Nodes(id) => Some(("dataset", id)),
            Self::Load(table, id) => Some((table, id)),
            Self::Field(_) => None,
        }
    }

    /// The field that states it, or usually does.
    pub fn path(self) -> Option<String> {
        Some(match self {
            Self::Rate(id) => format!("workload.{id}.rate_peak"),
            Self::MeanRate(id) => format!("workload.{id}.rate_avg"),
            Self::Instances(id) => format!("service.{id}.replicas"),
            Self::Nodes(id) => format!("dataset.{id}.replication.n"),
            Self::Load(..) => return None,
            Self::Field(path) => path.to_owned(),
        })
    }

    /// A quantity in its unit, which is enough to check a formula: the stated one, if there is one.
    pub(super) fn example(self, brief: &Brief) -> Quantity {
        let Some(path) = self.path() else { return Quantity::new(1.0, Dimension::RATE) };
        let example = match &types_at(&path)[..] {
            [Ty::Quantity { example, .. }] => number_at(&path, &(*example).into()),
            [Ty::Int | Ty::Number] => Some(Quantity::new(1.0, Dimension::NUMBER)),
            _ => None,
        };
        brief.get(&path).and_then(|value| number_at(&path, &value)).or(example).unwrap_or(Quantity::unitless(1.0))
    }
}

/// The numeric types that the field at a path can have.
pub(super) fn types_at(path: &str) -> Vec<Ty> {
    match named(path) {
        Ok(Named::Field(field)) if field.name == "schema" => Vec::new(),
        Ok(Named::Field(field)) => numeric_types((field.ty)()),
        Ok(Named::Element(ty)) => numeric_types(ty),
        _ => Vec::new(),
    }
}

/// The table and the name of the first entity on a path that the brief lacks.
fn absent_entity<'p>(brief: &Brief, path: &'p str) -> Option<(&'p str, &'p str)> {
    for (end, _) in path.match_indices('.') {
        let above = &path[..end];
        if matches!(named(above), Ok(Named::Entity { .. })) && !brief.has(above) {
            return above.rsplit_once('.');
        }
    }
    None
}

/// The value of a numeric field; `None` for a word such as "none".
pub(crate) fn number_at(path: &str, value: &Value) -> Option<Quantity> {
    let types = types_at(path);
    let text = match value {
        Value::String(text) => text.clone(),
        Value::Integer(_) | Value::Float(_) => value.to_string(),
        _ => return None,
    };
    // A growth is a share of today's load, so that `1 + growth` is a factor.
    if let [Ty::Quantity { name: name @ (FractionDim::NAME | GrowthDim::NAME), .. }] = types[..] {
        let percent = crate::text::number::show_number(100.0 * reading(name, &text)?.0);
        return Formula::parse(&format!("{percent}%")).ok()?.as_number().cloned();
    }
    if text == "unbounded" {
        return Some(Quantity::unitless(f64::INFINITY));
    }
    let mut quantity = Formula::parse(&text).ok()?.as_number()?.clone();
    quantity.dimension.get_or_insert(Dimension::NUMBER);
    Some(quantity)
}

/// The names that a formula can use, without the paths of fields.
pub(crate) fn names_of(brief: &Brief) -> Vec<String> {
    let mut all = brief.values.iter().map(|(_, value)| value.name.clone()).collect_vec();
    for (suffix, tables) in SUFFIXES {
        all.extend(tables.iter().flat_map(|table| brief.ids(table)).map(|id| format!("{id}.{suffix}")));
    }
    all
}

/// The mistake for a name that a brief does not have.
pub(super) fn unknown(brief: &Brief, name: &str, offset: usize) -> Mistake {
    let mistake = Mistake::new(
        offset,
        format!("the name `{}`", crate::text::clip::clip(name, 64)),
        "a value or a name of the brief",
    );
    let is_known = |name: &str| Sheet::of(brief).meaning(name).is_some() || Term::of(brief, name).is_some();
    for (at, _) in name.match_indices('-') {
        let left = &name[..at];
        let right = &name[at + 1..];
        let is_operand = |text: &str| is_known(text) || text.starts_with(|c: char| c.is_ascii_digit());
        if is_operand(left) && is_operand(right) {
            return mistake.help(format!("a minus needs spaces: `{left} - {right}`"));
        }
    }
    if let Some((table, id)) = absent_entity(brief, name) {
        let ids = links::ids(brief, table);
        let near = did_you_mean(id, ids.iter().map(String::as_str)).map(|near| format!("; {near}"));
        return mistake.help(format!("the brief has no {table}.{id}{}", near.unwrap_or_default()));
    }
    let all = names_of(brief);
    let part = name.split('.').next().unwrap_or(name);
    let of_part = all.iter().filter(|known| known.split_once('.').is_some_and(|(id, _)| id == part)).collect_vec();
    if !of_part.is_empty() {
        return mistake
            .help(format!("use {}", crate::text::join(of_part.iter().map(|known| format!("`{known}`")), "or")));
    }
    let help = match (did_you_mean(name, all.iter().map(String::as_str)), named(name)) {
        (_, Ok(_)) if name.contains('.') => "that field holds no number".to_owned(),
        (Some(near), _) => near,
        (None, Err(why)) if name.matches('.').count() > 1 => why.to_string(),
        _ if name.contains('.') => format!("the brief has no part or check `{part}`"),
        _ if Unit::parse(name).is_ok_and(|unit| unit.one().dimension != Some(Dimension::NUMBER)) => {
            format!("a unit needs a number, as in `1 {name}`")
        }
        _ => "state it in `[values]`".to_owned(),
    };
    mistake.help(help)
}
