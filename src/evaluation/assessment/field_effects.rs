//! Tests that each field does what it declares: it is simulated, calculated, or only recorded.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::LazyLock;

use crate::evaluation::model_check::claims::claims;
use crate::evaluation::numbers::sizing::Row;
use crate::evaluation::rules::Topic;
use crate::model::brief::effect::Effect;
use crate::model::brief::stated::{StatedValue, stated_values};
use crate::model::brief::states::Timeline;
use crate::model::brief::{Brief, Edit, Field, Ty, Value, apply, read};
use crate::model::system::{Provenance, System};
use crate::sweep::sample;

/// The full brief, which states every field, and the others of the tests, in which single fields decide.
static BRIEFS: LazyLock<Vec<(Brief, Vec<StatedValue>)>> = LazyLock::new(|| {
    fn texts(folder: &Path, all: &mut Vec<String>) {
        for path in folder.read_dir().unwrap().map(|entry| entry.unwrap().path()) {
            if path.is_dir() {
                texts(&path, all);
            } else if path.to_string_lossy().ends_with(".brief.toml") {
                all.push(std::fs::read_to_string(&path).unwrap());
            }
        }
    }
    let data = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data");
    let mut all = Vec::new();
    for folder in ["briefs", "rules", "pairs", "designs", "effects", "flows", "changes", "capacity"] {
        texts(&data.join(folder), &mut all);
    }
    all.sort_by(|a, b| (a.len(), a).cmp(&(b.len(), b)));
    let edits: toml::Table = include_str!("../../../tests/data/effects/edits.toml").parse().unwrap();
    let edited = edits.iter().map(|(name, values)| {
        let mut brief = read(&std::fs::read_to_string(data.join(format!("{name}.brief.toml"))).unwrap()).unwrap();
        let edits = values.as_table().unwrap().iter().map(|(path, value)| Edit::set(path.clone(), value.clone()));
        apply(&mut brief, &edits.collect::<Vec<_>>()).unwrap();
        brief
    });
    let briefs = edited.chain(all.iter().filter_map(|text| read(text).ok()));
    briefs.map(|brief| (brief.clone(), stated_values(brief.as_filed()))).collect()
});

/// Numbers and findings with their inputs, and claims. That an answer is missing is no effect of its value.
fn results(brief: &Brief) -> String {
    let found = super::of_beside(brief.clone(), "2026-11-24".parse().ok());
    let system = found.system();
    let inputs = |trace: &Provenance| trace.inputs.iter().map(|input| input.at).collect::<Vec<_>>();
    let numbers = found.figures.iter().map(|f| (f.id, f.part, f.at, &f.amount, &f.target, &f.remark, inputs(&f.trace)));
    let keys: Vec<_> =
        found.keys.open.iter().filter(|k| k.rule.topic != Topic::Brief || k.rule.id == "MET-01").collect();
    let findings =
        found.in_full_of(&system, &keys).into_iter().map(|f| (f.key(), f.severity, inputs(&f.trace), f.text));
    let claims = claims(&system, &found.figures).into_iter().map(|claim| claim.case);
    let needs: Vec<_> = found.capacity().rows.iter().map(Row::sentence).collect();
    let samples: Vec<_> = found.unsampled.iter().map(|q| q.key).collect();
    let invariants: Vec<_> = found.flows().invariants.iter().map(|own| (&own.result, own.states)).collect();
    let keys = crate::evaluation::plan::shard_keys::shard_keys(brief, None).ok();
    let states = crate::evaluation::rules::course(&system).map(|own| (&own.moves, Timeline::new(brief).alterations));
    let promises: Vec<_> =
        found.promises().all().iter().filter(|own| own.at.kind == "invariant").map(|own| own.state).collect();
    let variants: Vec<_> = found.limits().variants.iter().map(|variant| variant.errors).collect();
    let decisions = |results: super::statements::Results<'_>| {
        let entries = super::ranking::entries(results.w, results.risks);
        let dismissed = results.dismissals().iter().map(|own| own.is_in_effect).collect::<Vec<_>>();
        format!("{:?}{dismissed:?}", entries.iter().map(|own| (own.checks.len(), &own.changes)).collect::<Vec<_>>())
    };
    let risks = if brief.ranks_risks() { found.with_results(decisions) } else { String::new() };
    format!(
        "{risks}{:?}{:?}{:?}{variants:?}{samples:?}{invariants:?}{promises:?}{states:?}{keys:?}{needs:?}",
        numbers.collect::<Vec<_>>(),
        findings.collect::<Vec<_>>(),
        claims.collect::<Vec<_>>()
    )
}

fn model(brief: &Brief) -> String {
    crate::evaluation::simulation::model_text(&System::new(brief))
}

/// Edits that give a field another value, or none.
fn changes(one: &StatedValue) -> Vec<Edit> {
    fn words(ty: &Ty) -> Vec<Value> {
        match ty {
            Ty::Words(all) => all.iter().map(|word| Value::from(*word)).collect(),
            Ty::Either(a, b) => [words(a), words(b)].concat(),
            _ => Vec::new(),
        }
    }
    let scaled = |by: f64| match &one.value {
        Value::Integer(n) => Some(Value::Integer((*n as f64 * by).ceil() as i64)),
        Value::Float(x) => Some(Value::Float(x * by)),
        Value::Datetime(_) => "2026-01-01".parse().ok().map(Value::Datetime),
        Value::Boolean(yes) => Some(Value::Boolean(!yes)),
        Value::String(text) => {
            let (number, unit) = text.split_at(text.find(|c: char| !c.is_ascii_digit() && c != '.')?);
            Some(format!("{}{unit}", number.parse::<f64>().ok()? * by).into())
        }
        _ => None,
    };
    let mut values: Vec<Value> = [0.01, 100.0].into_iter().filter_map(scaled).chain(words(&(one.field.ty)())).collect();
    values.dedup();
    let others = values.into_iter().filter(|value| *value != one.value).map(|value| Edit::set(one.path.clone(), value));
    std::iter::once(Edit::unset(one.path.clone())).chain(others).collect()
}

/// Whether a change of one value changes what `observe` gives.
fn decides(brief: &Brief, one: &StatedValue, observe: fn(&Brief) -> String) -> bool {
    let before = observe(brief);
    changes(one).into_iter().any(|edit| {
        let mut changed = brief.clone();
        changed.apply_filed(&[edit]).is_ok() && observe(&changed) != before
    })
}

/// The stated values of each field that has this effect, by the address of the field.
fn declared(effect: Effect) -> Vec<Vec<(&'static Brief, &'static StatedValue)>> {
    let mut all: BTreeMap<*const Field, Vec<_>> = BTreeMap::new();
    for (brief, values) in BRIEFS.iter() {
        for one in values.iter().filter(|one| one.field.effect == effect) {
            all.entry(std::ptr::from_ref(one.field)).or_default().push((brief, one));
        }
    }
    all.into_values().collect()
}

/// The fields that declare an effect and have it in no brief.
fn without_effect(effect: Effect, observe: fn(&Brief) -> String) -> Vec<&'static str> {
    let idle = sample(declared(effect), 20)
        .into_iter()
        .filter(|uses| !uses.iter().any(|(brief, one)| decides(brief, one, observe)));
    idle.map(|uses| uses[0].1.path.as_str()).collect()
}

/// The fields that declare less than this effect and have it. They are changed together, which is much faster.
fn with_hidden_effect(effect: Effect, observe: fn(&Brief) -> String) -> BTreeSet<&'static str> {
    let (mut found, mut known) = (BTreeSet::new(), BTreeSet::new());
    for (brief, values) in sample(BRIEFS.iter(), 30) {
        let lesser =
            values.iter().filter(|one| one.field.effect < effect && !known.contains(&std::ptr::from_ref(one.field)));
        let lesser: Vec<&StatedValue> = lesser.collect();
        let mut changed = brief.clone();
        for one in &lesser {
            let _ = changes(one).into_iter().rev().any(|edit| changed.apply_filed(&[edit]).is_ok());
        }
        if !lesser.is_empty() && observe(&changed) != observe(brief) {
            for one in lesser.into_iter().filter(|one| decides(brief, one, observe)) {
                found.insert(one.path.as_str());
                known.insert(std::ptr::from_ref(one.field));
            }
        }
    }
    found
}

#[test]
fn a_calculated_field_changes_a_number_a_finding_or_a_claim() {
    let idle = without_effect(Effect::Calculated, results);
    assert!(idle.is_empty(), "declare `effect Recorded`, or show the effect in tests/data/effects: {idle:?}");
}

#[test]
fn a_recorded_field_changes_none_of_them() {
    let used = with_hidden_effect(Effect::Calculated, results);
    assert!(used.is_empty(), "remove `effect Recorded`: {used:?}");
}

#[test]
fn a_simulated_field_changes_the_model() {
    let idle = without_effect(Effect::Simulated, model);
    assert!(idle.is_empty(), "remove `effect Simulated`, or show the effect in tests/data/effects: {idle:?}");
}

#[test]
fn no_other_field_changes_the_model() {
    let mut used = with_hidden_effect(Effect::Simulated, model);
    // These choose the state that is simulated.
    used.retain(|path| !path.starts_with("move.") && !matches!(path.rsplit('.').next(), Some("removed" | "set")));
    assert!(used.is_empty(), "declare `effect Simulated`: {used:?}");
}
