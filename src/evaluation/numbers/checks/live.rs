//! Answers the figures and the claims of a text, and a line for `calc`.

use std::sync::Arc;

use dsbench_arithmetic::{Calculation, Formula, Meaning, Quantity, Test};

use super::check::{Doubt, Trial, Worst};
use super::facts::Facts;
use super::scenario::{Scenario, Setting};
use super::units::{Units, digits_apart, fitting, percent};
use super::{Standing, with_changes, worksheet};
use crate::evaluation::numbers::prelude::*;
use crate::model::brief::worksheet::{Query, Subject, Tag, live_texts, placeholders};
use crate::model::system::memo::Memo;

/// A calculated formula.
#[derive(Debug, Clone)]
pub(crate) struct Answer {
    pub quantity: Quantity,
    pub shown: String,
    pub arithmetic: Option<String>,
}

impl Answer {
    /// "150/s x 12 s = 1,800".
    pub fn in_full(&self) -> String {
        match &self.arithmetic {
            Some(arithmetic) => format!("{arithmetic} = {}", self.shown),
            None => self.shown.clone(),
        }
    }
}

fn scenario_of<'a>(w: &'a System<'_>, query: &Query) -> Result<Scenario<'a>, String> {
    let mut tags = query.tags_in(w.written().as_filed()).map_err(|mistake| mistake.to_string())?;
    if tags.contains(&Tag::Worst) {
        let id = query.check_in(w.written()).ok_or("`@worst` needs a check")?;
        tags.push(worst_of(w, id, &tags));
    }
    Ok(Scenario::of_tags(w.written(), &tags))
}

/// The required scenario in which a check has its highest use, together with some tags.
fn worst_of(w: &System<'_>, id: Id, tags: &[Tag]) -> Tag {
    let mut worst = Tag::Peak;
    let mut highest = f64::NEG_INFINITY;
    let Some(test) = w.written().check.get(&id).and_then(|check| check.test.as_ref()) else { return worst };
    for scenario in Scenario::all(w).iter().filter(|scenario| scenario.is_required && scenario.covers(id)) {
        let both = Scenario::of_tags(w.written(), &[tags, &[scenario.kind]].concat());
        if let Ok(usage) = both.enter(w, |setting| Trial::all(setting, &[&test.0])[0].usage())
            && usage > highest
        {
            (worst, highest) = (scenario.kind, usage);
        }
    }
    worst
}

/// The answers to the formulas of a query: one, or the need and the limit. The error says why there is none.
pub(crate) fn answers(w: &System<'_>, query: &Query) -> Result<Vec<Answer>, String> {
    let found = answers_in(w, &scenario_of(w, query)?, query);
    if found.is_err() {
        // It may be about a part that a change removes.
        for state in w.written().earlier_states() {
            let earlier = System::new(&state);
            if let Ok(answers) = answers_in(&earlier, &scenario_of(&earlier, query)?, query) {
                return Ok(answers);
            }
        }
    }
    found
}

fn answers_in(w: &System<'_>, scenario: &Scenario<'_>, query: &Query) -> Result<Vec<Answer>, String> {
    let entered = Units::of(w, |units| {
        scenario.enter(w, |setting| match &query.subject {
            Subject::Figure(formula) => figure(setting, formula, query, units).map(|answer| vec![answer]),
            Subject::Test(test) => sides(setting, test, query, units),
            Subject::Claim { .. } => Ok(Vec::new()),
        })
    });
    entered.map_err(|problems| Doubt::of_problems(&problems)).and_then(|answers| answers).map_err(|doubt| doubt.words())
}

fn figure(setting: &Setting<'_>, formula: &Formula, query: &Query, units: &Units<'_>) -> Result<Answer, Doubt> {
    let facts = Facts::new(setting, worst_world(setting, formula));
    let mut calculation = Calculation::new(&facts);
    let quantity = match calculation.value(formula) {
        Ok(quantity) => quantity,
        Err(failure) => {
            let doubt = Doubt::new(&facts, &mut calculation, formula, Some(&failure));
            return Err(doubt.unwrap_or(Doubt::Invalid(String::new())));
        }
    };
    let mut unit = query.format.unit.clone().unwrap_or_else(|| units.of_formula(formula, &quantity));
    if query.format.hides_unit {
        unit = unit.hidden();
    }
    let show = |value: &Quantity| match query.format.digits {
        Some(digits) => unit.show_exactly(value, digits),
        None => unit.show(value),
    };
    let arithmetic = calculation.arithmetic(formula, &show, &|name| units.of_name(name));
    let shown =
        if query.format.is_time_of_day && !quantity.is_never() { time_of_day(quantity.size) } else { show(&quantity) };
    Ok(Answer { quantity, shown, arithmetic })
}

/// "02:20" for the seconds since a midnight, with the days if it falls on another one.
fn time_of_day(seconds: f64) -> String {
    const DAY: i64 = 24 * 60;
    let minutes = (seconds / 60.0).round() as i64;
    let clock = format!("{:02}:{:02}", minutes.rem_euclid(DAY) / 60, minutes.rem_euclid(60));
    match minutes.div_euclid(DAY) {
        0 => clock,
        1 => format!("{clock} the next day"),
        -1 => format!("{clock} the day before"),
        days @ 2.. => format!("{clock}, {days} days later"),
        days => format!("{clock}, {} days earlier", days.unsigned_abs()),
    }
}

/// That of a check which the formula names, so that text and table agree; else the one that strains its parts most.
fn worst_world(setting: &Setting<'_>, formula: &Formula) -> usize {
    if setting.worlds.len() == 1 {
        return 0;
    }
    for name in
        formula.names().iter().filter(|name| matches!(setting.sheet.meaning(&name.key), Some(Meaning::Formula(_))))
    {
        if let Some((id, _)) = name.key.split_once('.')
            && let Some(test) = setting.sheet.checks.get(id).and_then(|check| check.test.as_ref())
        {
            return Trial::all(setting, &[&test.0])[0].world;
        }
    }
    let mut worst = 0;
    let mut most = f64::NEG_INFINITY;
    for world in 0..setting.worlds.len() {
        let facts = Facts::new(setting, world);
        let strain = facts.inputs(&mut Calculation::new(&facts), &[formula]).strain;
        if strain > most {
            (worst, most) = (world, strain);
        }
    }
    worst
}

fn sides(setting: &Setting<'_>, test: &Test, query: &Query, units: &Units<'_>) -> Result<Vec<Answer>, Doubt> {
    let trial = Trial::all(setting, &[test]).remove(0);
    let is_exceeded = trial.usage() > 1.0;
    let sides = match (trial.sides, trial.doubt) {
        (Some(sides), doubt) if is_exceeded || doubt.is_none() => sides,
        (_, doubt) => return Err(doubt.unwrap_or(Doubt::Invalid(String::new()))),
    };
    let both = match &query.format.unit {
        Some(unit) => [unit.clone(), unit.clone()],
        None => units.of_test(test, &sides),
    };
    let digits = query.format.digits.unwrap_or_else(|| digits_apart(&both[0], &sides[0], &sides[1]));
    let facts = Facts::new(setting, trial.world);
    let mut calculation = Calculation::new(&facts);
    let mut answers = Vec::new();
    for ((formula, quantity), unit) in [&test.need, &test.limit].into_iter().zip(sides).zip(both) {
        let show = |value: &Quantity| unit.show_at_least(value, digits);
        let arithmetic = calculation.arithmetic(formula, &show, &|name| units.of_name(name));
        answers.push(Answer { shown: show(&quantity), quantity, arithmetic });
    }
    Ok(answers)
}

/// Each value of the author behind its arithmetic, in the order of the file; `None` for one that is not known.
pub(crate) fn values_at_peak(w: &System<'_>) -> Vec<Option<String>> {
    at_peak(w).iter().map(|answer| answer.as_ref().map(Answer::in_full)).collect_vec()
}

/// The same without the arithmetic.
pub(crate) fn results_at_peak(w: &System<'_>) -> Vec<Option<String>> {
    at_peak(w).into_iter().map(|answer| Some(answer?.shown)).collect_vec()
}

fn at_peak(w: &System<'_>) -> Vec<Option<Answer>> {
    if w.written().values.is_empty() {
        return Vec::new();
    }
    let setting = Setting::new(w, &w.written().values, &Scenario::peak());
    let facts = Facts::new(&setting, 0);
    let mut calculation = Calculation::new(&facts);
    Units::of(w, |units| {
        let mut all = Vec::new();
        for (name, value) in w.written().values.iter() {
            let (Some(formula), Ok(quantity)) = (&value.formula, calculation.named(name)) else {
                all.push(None);
                continue;
            };
            let unit = fitting(units.of_name(name), &quantity);
            let arithmetic = calculation.arithmetic(formula, &|value| unit.show(value), &|name| units.of_name(name));
            all.push(Some(Answer { shown: unit.show(&quantity), quantity, arithmetic }));
        }
        all
    })
}

/// The text that takes the place of a figure or a claim.
pub(crate) fn printed(w: &System<'_>, query: &Query) -> String {
    if !matches!(query.subject, Subject::Figure(_)) {
        return String::new();
    }
    match answers(w, query) {
        Ok(answers) => answers.into_iter().map(|answer| answer.shown).collect(),
        Err(why) => format!("(not known: {})", why.replace('`', "")),
    }
}

/// Why a claim is not true; `None` if it is, and for a figure.
pub(crate) fn refutation(w: &System<'_>, query: &Query) -> Option<String> {
    let Subject::Claim { holds, check: id, .. } = &query.subject else { return None };
    let tags = query.tags_in(w.written().as_filed()).ok()?;
    let found = if tags.iter().all(|tag| *tag == Tag::Changed) {
        let sheet = if tags.is_empty() { None } else { with_changes(w) };
        let check = sheet.unwrap_or_else(|| worksheet(w)).check(id)?;
        let worst = check.worst.as_ref().map(Worst::comparison).unwrap_or_default().into_string();
        match &check.standing {
            Standing::Kept => Ok((true, worst)),
            Standing::Broken => Ok((false, worst)),
            Standing::Open(why) | Standing::Absent(why) => Err(why.clone()),
        }
    } else {
        in_scenario(w, id, query)
    };
    let verb = |holds: bool| if holds { "holds" } else { "fails" };
    let claim = query.tags.iter().fold(format!("{} {id}", verb(*holds)), |text, (tag, _)| format!("{text} @{tag}"));
    match found {
        Ok((is_kept, _)) if is_kept == *holds => None,
        Ok((_, comparison)) => Some(format!("the claim `{claim}` is false: {comparison}")),
        Err(why) => Some(format!("the claim `{claim}` cannot be confirmed: {why}")),
    }
}

/// Whether a check holds in the scenario of a query, with its two sides in words.
fn in_scenario(w: &System<'_>, id: &str, query: &Query) -> Result<(bool, String), String> {
    let test = w.written().check.get(id).and_then(|check| check.test.as_ref()).ok_or("the check has no test")?;
    let mut tags = query.tags_in(w.written().as_filed()).map_err(|mistake| mistake.to_string())?;
    // A claim about an option holds in all its scenarios, as one about the brief does.
    if tags.contains(&Tag::Worst) || tags.iter().all(|tag| matches!(tag, Tag::Changed | Tag::Option(_))) {
        tags.push(worst_of(w, id.into(), &tags));
    }
    let query = Query { subject: Subject::Test(Box::new((*test.0).clone())), ..query.clone() };
    let [need, limit] = &answers_in(w, &Scenario::of_tags(w.written(), &tags), &query)?[..] else {
        return Err(String::new());
    };
    let usage = need.quantity.use_of(&limit.quantity).size;
    Ok((
        usage <= 1.0,
        format!("it needs {}, and the limit is {} ({})", need.in_full(), limit.in_full(), percent(usage)),
    ))
}

/// A text of the brief with its figures, and without its claims.
pub(crate) fn filled(w: &System<'_>, text: &str, is_markdown: bool) -> String {
    if !w.written().has_live_text() {
        return text.to_owned();
    }
    let mut out = String::new();
    let mut copied = 0;
    for placeholder in placeholders(text).iter().filter(|one| !one.is_in_code) {
        let Ok(query) = placeholder.query() else { continue };
        let figure = printed(w, &query);
        let before = &text[copied..placeholder.span.start];
        // A claim takes its space along.
        out += if figure.is_empty() { before.strip_suffix(' ').unwrap_or(before) } else { before };
        out += &if is_markdown { escape::markdown(&figure) } else { figure };
        copied = placeholder.span.end;
    }
    (out + &text[copied..]).trim().to_owned()
}

/// The brief with all its texts filled in; `None` if they hold no figure and no claim.
pub(crate) fn filled_brief(w: &System<'_>) -> Option<Brief> {
    let mut texts = live_texts(w.written().as_filed());
    for (path, text) in &mut texts {
        *text = filled(w, text, field_at(path).is_some_and(Field::is_markdown));
    }
    if texts.is_empty() { None } else { Some(w.written().with_texts(&texts)) }
}

/// Renders from a brief whose texts have their figures in the place of their formulas.
pub(crate) fn with_figures<T>(w: &System<'_>, render: impl FnOnce(&System<'_>) -> T) -> T {
    match filled_brief(w) {
        Some(filled) => {
            let memo = Memo { dismissed: Arc::clone(&w.memo.dismissed), ..Memo::default() };
            let mut system = System::new(&filled);
            system.memo = Arc::new(memo);
            render(&system)
        }
        None => render(w),
    }
}

/// A claim in a text of the brief that is not true.
#[derive(Debug, Clone)]
pub(crate) struct FalseClaim {
    pub path: String,
    /// Its byte within that text.
    pub offset: usize,
    pub reason: String,
}

pub(crate) fn false_claims(w: &System<'_>) -> Vec<FalseClaim> {
    let mut all = Vec::new();
    for (path, text) in live_texts(w.written().as_filed()) {
        for placeholder in placeholders(&text).iter().filter(|one| !one.is_in_code) {
            let reason = placeholder.query().ok().and_then(|query| refutation(w, &query));
            all.extend(reason.map(|reason| FalseClaim { path: path.clone(), offset: placeholder.span.start, reason }));
        }
    }
    all
}
