//! Rules mark which inputs decide a finding. These tests vary the defaults of every finding over their ranges, in the briefs of
//! each rule and in the same briefs with one field removed, and fail where a mark is wrong.

use std::collections::BTreeSet;
use std::path::Path;

use dsbench::brief::path::field_at;
use dsbench::brief::record::Ty;
use dsbench::brief::{self, Brief, Edit, Value, apply};
use dsbench::numbers::{System, derive_in};
use dsbench::rules::{Finding, Grade, Listed, Out, RULES, Rule};
use dsbench::system::{Certainty, Input, Origin, Shown};

use crate::support::sweep::{rounds, sample};

/// The findings of one rule, before they are merged or waived.
fn findings(rule: &'static Rule, brief: &Brief) -> Vec<Finding> {
    let world = System::new(brief);
    let figures = if rule.reads.is_empty() { Vec::new() } else { derive_in(&world) };
    let mut out = Out::new(&figures, None);
    (rule.check)(rule, &world, &mut out);
    out.findings
}

fn edited(brief: &Brief, edits: &[Edit]) -> Option<Brief> {
    let mut after = brief.clone();
    (apply(&mut after, edits).is_ok() && brief::misfits(&after, edits).is_empty()).then_some(after)
}

/// The briefs on which a rule fires: its own, and the flawed designs of the pairs.
fn briefs(rule: &'static Rule, pairs: &[Brief]) -> Vec<Brief> {
    let own = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/data/rules/{}/fires.brief.toml", rule.id));
    let own = std::fs::read_to_string(own).ok().map(|text| brief::read(&text).unwrap());
    let mut all = Vec::new();
    for whole in own.iter().chain(pairs) {
        let found = findings(rule, whole);
        let stated = found.iter().flat_map(|f| f.trace.inputs.iter()).filter(|input| input.origin == Origin::Stated);
        let stated: BTreeSet<String> = stated.map(|input| input.at.to_string()).collect();
        all.extend(stated.into_iter().filter_map(|path| edited(whole, &[Edit::unset(path)])));
        all.extend((!found.is_empty()).then(|| whole.clone()));
    }
    all
}

fn words(ty: &Ty) -> Vec<Value> {
    match ty {
        Ty::Words(words) => words.iter().map(|word| Value::from(*word)).collect(),
        Ty::Bool => vec![true.into(), false.into()],
        Ty::Either(a, b) => [words(a), words(b)].concat(),
        Ty::Quantity { example, .. } => vec![Value::from(example.trim_matches('"'))],
        _ => Vec::new(),
    }
}

/// Plausible values of a field: all its words, and a quantity over several orders of magnitude.
fn range(input: &Input) -> Vec<Value> {
    let scaled =
        |x: f64, unit: &str| [0.0001, 0.5, 2.0, 100.0].map(|f| Value::from(format!("{}{unit}", x * f))).to_vec();
    let several = matches!(input.at.field, "replication.n" | "replication.voters" | "clients");
    let numbers = match input.shown {
        Shown::Ms(ms) if ms > 0.0 => scaled(ms, "ms"),
        Shown::Ms(_) | Shown::Word("unbounded") => ["1ms", "1s", "1h"].map(Value::from).to_vec(),
        Shown::PerSecond(rate) => scaled(rate, "/s"),
        Shown::Count(_) if several => [2, 3, 5, 7].map(Value::from).to_vec(),
        Shown::Count(_) if matches!(input.at.field, "replication.r" | "replication.w") => {
            [1, 2, 3].map(Value::from).to_vec()
        }
        Shown::Count(_) => [1, 2, 3, 5, 64].map(Value::from).to_vec(),
        Shown::Share(_) => [0.01, 0.5, 0.99, 0.999_999].map(Value::from).to_vec(),
        Shown::Number(x) => [x / 2.0, x * 2.0, (x * 1e12).min(0.5)].map(Value::from).to_vec(),
        _ => Vec::new(),
    };
    let ty = field_at(&input.at.to_string()).map(|field| (field.ty)());
    [numbers, ty.as_ref().map_or_else(Vec::new, words)].concat()
}

/// Whether the rule still reports the entity after some edits; None if they do not fit the brief or contradict it.
fn remains(finding: &Finding, brief: &Brief, edits: &[Edit]) -> Option<bool> {
    let harm = |f: &Finding| f.at.iter().any(|at| finding.at.contains(at)) && f.grade().is_problem();
    let contradictions = |brief: &Brief| findings(dsbench::rules::rule("MET-04").unwrap(), brief).len();
    let after = edited(brief, edits).filter(|after| contradictions(after) <= contradictions(brief));
    after.map(|after| findings(finding.rule, &after).iter().any(harm))
}

/// An edit for each value of the range of an input.
fn answers(input: &Input) -> Vec<Edit> {
    range(input)
        .into_iter()
        .filter(|value| value.as_str() != Some(&input.shown.to_string()))
        .map(|value| Edit::set(input.at.to_string(), value))
        .collect()
}

/// Visits every finding about the design, with its brief.
fn each(mut visit: impl FnMut(&Finding, &Brief)) {
    let pairs: Vec<Brief> = crate::pairs::all().iter().map(|pair| brief::read(&pair.flawed).unwrap()).collect();
    for rule in sample(RULES.iter().filter(|rule| !rule.reports_missing()), 12) {
        for brief in briefs(rule, &pairs) {
            for finding in &findings(rule, &brief) {
                visit(finding, &brief);
            }
        }
    }
}

fn expect_none(wrong: BTreeSet<String>) {
    assert!(wrong.is_empty(), "\n{}", Vec::from_iter(wrong).join("\n"));
}

#[test]
fn no_default_can_change_a_proven_finding() {
    let (mut wrong, mut varied) = (BTreeSet::new(), 0);
    each(|finding, brief| {
        let mentioned = finding.trace.assumed().filter(|input| input.certainty() != Certainty::Proven);
        for input in mentioned.filter(|_| finding.grade().is_proven()) {
            varied += 1;
            let gone = answers(input)
                .into_iter()
                .find(|edit| remains(finding, brief, std::slice::from_ref(edit)) == Some(false));
            wrong.extend(gone.map(|edit| format!("{} is gone with {edit}", finding.rule.id)));
        }
    });
    assert!(varied > rounds(40, 0), "only {varied} defaults were varied");
    expect_none(wrong);
}

#[test]
fn an_answer_can_settle_every_open_point() {
    let (mut wrong, mut open) = (BTreeSet::new(), 0);
    each(|finding, brief| {
        let awaited = finding.waits_for();
        let deciding: Vec<&Input> = finding.trace.inputs.iter().filter(|input| awaited.contains(&input.at)).collect();
        let fitting = |input: &&Input| {
            answers(input).into_iter().filter(|edit| edited(brief, std::slice::from_ref(edit)).is_some()).collect()
        };
        let answers: Vec<Vec<Edit>> = deciding.iter().map(fitting).collect();
        // Lists, tables and fields without a default have no range here.
        if awaited.is_empty()
            || answers.iter().any(Vec::is_empty)
            || deciding.iter().any(|input| input.origin == Origin::Missing)
        {
            return;
        }
        open += 1;
        let smallest: Vec<Edit> = answers.iter().map(|edits| edits[0].clone()).collect();
        let mut trials = answers.iter().flatten().map(std::slice::from_ref).chain([&smallest[..]]);
        if trials.all(|edits| remains(finding, brief, edits) != Some(false)) {
            let fields: Vec<&str> = awaited.iter().map(|at| at.field).collect();
            wrong.insert(format!("{} holds for every value of {}", finding.rule.id, fields.join(", ")));
        }
    });
    assert!(open > rounds(60, 0), "only {open} open points were varied");
    expect_none(wrong);
}

#[test]
fn an_open_point_names_its_answer_and_its_threshold_and_every_page_names_its_grades() {
    let mut wrong = BTreeSet::new();
    each(|finding, _| {
        let (rule, grade) = (finding.rule, finding.grade());
        let word = match grade {
            Grade::Error => "error",
            Grade::Warning => "warning",
            Grade::Open => "open point",
            _ => "advice",
        };
        let gives = rule.page.split_once("\nGives: ").and_then(|(_, rest)| rest.split("\n\n").next());
        if !gives.is_some_and(|gives| gives.replace('\n', " ").contains(word)) {
            wrong.insert(format!(
                "the page of {} does not name: {word} {:?}",
                rule.id,
                finding.waits_for().first().map(|at| at.field)
            ));
        }
        let awaited = finding.waits_for();
        let measured = |input: &&Input| matches!(input.shown, Shown::Ms(_) | Shown::PerSecond(_) | Shown::Share(_));
        let quantity = finding.trace.inputs.iter().filter(measured).any(|input| awaited.contains(&input.at));
        if grade == Grade::Open && (finding.holds_if().is_none() || quantity && finding.threshold().is_none()) {
            wrong.insert(format!("{} has no threshold for {}", rule.id, awaited[0].field));
        }
    });
    expect_none(wrong);
}
