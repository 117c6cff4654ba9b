//! Finds the mistakes of a worksheet without calculating the system: unknown names, cycles, and units that do not fit.

use dsbench_arithmetic::{Calculation, Failure, Formula, Meaning, Mistake, Names, Quantity, Test};

use super::names::{Sheet, Term, unknown};
use super::text::{Query, Subject, Tag, live_texts, placeholders};
use super::values::NamedValue;
use crate::collect::CollectVec;
use crate::model::brief::Values;
use crate::model::brief::reader::{clip, did_you_mean, nearest};
use crate::model::brief::{Brief, Changes, Id, Problem, constraints};

/// Each unknown name is compared with all known ones, so a long list of them would take long.
const MOST: usize = 50;

/// A mistake in the text of a field.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::model::brief) struct Located {
    pub path: String,
    /// The text in which the offset of the mistake counts.
    pub text: String,
    pub mistake: Mistake,
}

impl Located {
    pub(super) fn new(path: &str, text: &str, mistake: Mistake) -> Self {
        Self { path: path.to_owned(), text: text.to_owned(), mistake }
    }

    pub fn problem(self) -> Problem {
        Problem::new(&self.path, self.mistake.found, self.mistake.expected, self.mistake.help)
    }
}

/// The names of a brief, each with an example in its unit in the place of its value.
pub(crate) struct Validation<'a> {
    brief: &'a Brief,
    sheet: Sheet<'a>,
}

impl Names for Validation<'_> {
    fn meaning(&self, name: &str) -> Meaning<'_> {
        match self.sheet.meaning(name) {
            Some(Meaning::Missing) => Meaning::Given(Quantity::unitless(1.0)),
            Some(meaning) => meaning,
            None => {
                Term::of(self.brief, name).map_or(Meaning::Missing, |term| Meaning::Given(term.example(self.brief)))
            }
        }
    }
}

impl<'a> Validation<'a> {
    pub fn new(brief: &'a Brief) -> Self {
        Self { brief: brief.as_filed(), sheet: Sheet::of(brief.as_filed()) }
    }

    fn names(&self, formula: &Formula) -> Result<(), Mistake> {
        for name in formula.names() {
            if self.sheet.meaning(&name.key).is_none() && Term::of(self.brief, &name.key).is_none() {
                let mistake = unknown(self.brief, &name.key, name.span.start);
                let is_meant_as_unit =
                    formula.text()[..name.span.start].ends_with('/') && !name.key.contains(['.', '_']);
                let values = self.sheet.values.iter().map(|(key, _)| key);
                if is_meant_as_unit && nearest(&name.key, values).is_none() {
                    return Err(
                        mistake.help("only time and data can follow a slash, as in `/GB/month`; leave out a noun")
                    );
                }
                return Err(mistake);
            }
        }
        Ok(())
    }

    /// The first mistake of a figure, a claim or a line for `calc`.
    pub fn query(&self, query: &Query) -> Result<(), Mistake> {
        self.query_with(query, &mut Calculation::new(self))
    }

    fn query_with(&self, query: &Query, calculation: &mut Calculation<'_>) -> Result<(), Mistake> {
        let tags = query.tags_in(self.brief)?;
        for formula in query.formulas() {
            self.names(formula)?;
        }
        if tags.contains(&Tag::Worst) && query.check_in(self.brief).is_none() && !query.formulas().is_empty() {
            return Err(Mistake::new(
                0,
                "`@worst` without a check",
                "a formula with `CHECK.need`, `CHECK.limit` or `CHECK.use`",
            ));
        }
        let result = match &query.subject {
            Subject::Figure(formula) => calculation.value(formula),
            Subject::Test(test) => calculation.sides(test).map(|[need, _]| need),
            Subject::Claim { check, .. } if self.brief.check.contains_key(check) => return Ok(()),
            Subject::Claim { check, span, .. } => {
                let mistake = Mistake::new(span.start, format!("`{}`", clip(check)), "the name of a check");
                let near = did_you_mean(check, self.brief.check.keys().map(Id::text));
                let how = "add it as a `[check]`; on the card Limits, `edit` turns a built-in limit into one";
                return Err(mistake.help(near.unwrap_or_else(|| how.to_owned())));
            }
        };
        match (result, &query.format.unit) {
            (Ok(quantity), Some(unit)) if query.format.is_time_of_day => {
                let expected = "the time since midnight, as in `22 h + 90 min`";
                let no_time = |_| Mistake::new(query.unit_offset, quantity.to_string(), expected);
                quantity.fit(&unit.one(), query.unit_offset).map_err(no_time)
            }
            (Ok(quantity), Some(unit)) => quantity.fit(&unit.one(), query.unit_offset),
            (Err(Failure::Mistake { name: None, mistake }), _) => Err((*mistake).clone()),
            // A mistake behind a name is reported at its own line.
            _ => Ok(()),
        }
    }

    fn formula(&self, path: &str, formula: &Formula, result: Result<(), Failure>) -> Option<Located> {
        match (self.names(formula), result) {
            (Err(mistake), _) => Some(Located::new(path, formula.text(), mistake)),
            (Ok(()), Ok(()) | Err(Failure::Missing(_))) => None,
            (Ok(()), Err(failure)) => Some(explained(self.sheet, path, formula.text(), &failure)),
        }
    }

    fn test(&self, id: Id, test: &Test, calculation: &mut Calculation<'_>) -> Option<Located> {
        let path = format!("check.{id}.test");
        self.formula(&path, &test.usage, calculation.sides(test).map(drop))
    }

    /// Those of the values and the checks, each once.
    fn of_sheet(&self) -> Vec<Located> {
        let mut calculation = Calculation::new(self);
        let mut all = Vec::new();
        for (key, value) in self.sheet.values.iter() {
            let Some(formula) = &value.formula else { continue };
            add(&mut all, self.formula(&value.path(), formula, calculation.named(key).map(drop)));
            if all.len() == MOST {
                return all;
            }
        }
        for (id, check) in self.sheet.checks {
            add(&mut all, check.test.as_ref().and_then(|test| self.test(*id, &test.0, &mut calculation)));
            if all.len() == MOST {
                break;
            }
        }
        all
    }

    /// The first mistake that a set brings into a sound worksheet.
    fn of_set(&self, path: &str, set: &Changes) -> Option<Located> {
        for (field, written) in &set.0 {
            let value = Values::name_in(field).and_then(|name| NamedValue::new(name, written.clone()).ok());
            if let Some(formula) = value.and_then(|value| value.formula)
                && let Err(mistake) = self.names(&formula)
            {
                return Some(Located::new(path, formula.text(), mistake));
            }
        }
        let at_set = |cause: Problem| {
            let help = cause.help.map_or_else(String::new, |help| format!("; {help}"));
            let mistake = Mistake::new(0, cause.found, cause.expected).help(format!("that is at {}{help}", cause.path));
            Located::new(path, "", mistake)
        };
        let changed = match self.brief.with_sets(&[set]) {
            Ok(changed) => changed,
            Err(problems) => return problems.into_iter().next().map(at_set),
        };
        // A phase or an option can be valid only together with others.
        if (path.starts_with("scenario.") || path.starts_with("change."))
            && let Some((field, found, expected)) = constraints::broken(&changed).into_iter().next()
        {
            return Some(at_set(Problem::new(&field, found, expected, None)));
        }
        let validation = Validation { brief: &changed, sheet: Sheet::of(&changed) };
        validation.of_sheet().into_iter().next().map(|cause| at_set(cause.problem()))
    }

    fn of_texts(&self, all: &mut Vec<Located>) {
        let mut calculation = Calculation::new(self);
        for (path, text) in live_texts(self.brief) {
            for placeholder in placeholders(&text).iter().filter(|one| !one.is_in_code) {
                let checked = placeholder.query().and_then(|query| {
                    self.query_with(&query, &mut calculation).map_err(|mistake| mistake.behind(placeholder.start()))
                });
                if let Err(mistake) = checked
                    && all.len() < MOST
                {
                    all.push(Located::new(&path, &text, mistake));
                }
            }
        }
    }
}

fn add(all: &mut Vec<Located>, new: Option<Located>) {
    all.extend(new.filter(|new| !all.contains(new)));
}

/// A failure at the formula that causes it; that is the one at `path` unless it lies behind a name.
pub(super) fn explained(sheet: Sheet<'_>, path: &str, text: &str, failure: &Failure) -> Located {
    let (name, mistake) = match failure {
        Failure::Missing(name) => (None, Mistake::new(0, format!("`{name}`"), "a name with a value")),
        Failure::Mistake { name, mistake } => (name.as_deref(), (**mistake).clone()),
        Failure::Cycle(members) => {
            const NAMED: usize = 8;
            let mut names = members.iter().take(NAMED).map(ToString::to_string).collect_vec();
            if members.len() > NAMED {
                names.push(format!("{} more", members.len() - NAMED));
            }
            let found = format!("the cycle {} -> {}", names.join(" -> "), members[0]);
            (Some(&*members[0]), Mistake::new(0, found, "values that do not depend on themselves"))
        }
    };
    match name.map(|name| (name, sheet.meaning(name))) {
        Some((name, Some(Meaning::Formula(formula)))) => Located::new(&sheet.path(name), formula.text(), mistake),
        _ => Located::new(path, text, mistake),
    }
}

pub(in crate::model::brief) fn mistakes(brief: &Brief) -> Vec<Located> {
    if !brief.has_live_text() {
        return Vec::new();
    }
    let validation = Validation::new(brief);
    let mut all = validation.of_sheet();
    for name in Tag::RESERVED.into_iter().filter(|name| brief.scenario.contains_key(name)) {
        let mistake = Mistake::new(0, format!("a scenario named `{name}`"), "another name");
        all.push(Located::new(&format!("scenario.{name}"), "", mistake.help(format!("`@{name}` has its own meaning"))));
    }
    if all.is_empty() {
        for (path, set) in brief.as_filed().sets() {
            all.extend(validation.of_set(&path, set));
        }
        validation.of_texts(&mut all);
    }
    all
}
