//! The table of limits: each check in its worst scenario, the built-in limits that a scenario or a change moves, and the same
//! with the changes and in each option.

use crate::evaluation::numbers::checks::live::filled;
use crate::evaluation::numbers::checks::{BuiltIn, Check, Outcome, Standing, Worksheet, Worst, percent, worksheet};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::sizing::{Row, Verdict};
use crate::evaluation::promises::{Promises, State};
use crate::evaluation::rules::dismissed::is_row_dismissed;
use crate::evaluation::rules::{Counts, Judged, Listed, Method, for_variants};
use crate::order::Order;
use crate::text::{Authored, agree, count};

/// Each option is judged as a whole brief, so only the first ones are.
const MOST_OPTIONS: usize = 8;

/// A built-in limit that no scenario or variant takes to this use has its rows in the record alone.
pub(super) const TIGHT: f64 = 0.8;

#[derive(Debug, Clone, Default)]
pub(crate) struct Limits {
    /// Those that are exceeded, then the open ones, then the others by their use.
    pub rows: Vec<Limit>,
    pub variants: Vec<Variant>,
}

#[derive(Debug, Clone)]
pub(crate) struct Limit {
    pub at: FieldRef,
    pub name: Phrase,
    /// The worst scenario; empty if it has no bearing.
    pub scenario: Phrase,
    /// The need and the limit.
    pub shown: [String; 2],
    /// The same behind their arithmetic.
    pub sides: [Phrase; 2],
    /// The arithmetic alone, and for a check its use in the other scenarios that matter.
    pub because: Phrase,
    /// The row of the table of capacity; `None` for a check.
    pub row: Option<Row>,
    /// `None` without a result.
    pub usage: Option<f64>,
    /// Why it is open, or where it is missed although that is allowed.
    pub remark: Phrase,
    pub is_open: bool,
    /// "1.71 times the peak".
    pub threshold: String,
    /// Its use in each variant, with both sides where the limit moves.
    pub in_variants: Vec<Cell>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Cell {
    pub text: Phrase,
    pub is_exceeded: bool,
    /// Whether it differs from the brief as stated, in the printed digits.
    pub is_moved: bool,
}

/// The brief with all its changes, or with one option.
#[derive(Debug, Clone)]
pub(crate) struct Variant {
    /// `None` for the changes.
    pub option: Option<String>,
    pub sheet: Worksheet,
    pub errors: usize,
    /// The state of each promise with the changes, by its id.
    pub promises: Vec<(String, State)>,
    /// The headlines of the errors and warnings that it causes.
    pub new_problems: Vec<Phrase>,
    /// Why it cannot be calculated.
    pub problem: Option<String>,
}

impl Variant {
    pub fn heading(&self) -> String {
        self.option.clone().unwrap_or_else(|| "With the changes".to_owned())
    }

    fn opening(&self) -> Phrase {
        self.option.as_ref().map_or(phrase!("with the changes"), |name| phrase!("with the option \"{name}\""))
    }

    /// A sentence on the problems that it causes, if there are any.
    pub fn harm(&self) -> Option<Phrase> {
        if self.problem.is_some() {
            return Some(self.sentence());
        }
        let new = &self.new_problems;
        let are = agree(new.len(), "this problem is", "these problems are");
        if new.is_empty() {
            return None;
        }
        Some(phrase!("{}, {are} new: {}", self.opening(), Phrase::listed(new, 3)))
    }

    /// "with the changes, the rules find no error".
    pub fn sentence(&self) -> Phrase {
        let opening = self.opening();
        if let Some(problem) = &self.problem {
            return phrase!("{opening}, the brief is not valid: {problem}");
        }
        let errors = if self.errors == 0 { phrase!("no error") } else { count(self.errors, "error").into() };
        let new = match self.new_problems.len() {
            0 => Phrase::new(),
            n => phrase!("; {} new: {}", agree(n, "this is", "these are"), Phrase::listed(&self.new_problems, 3)),
        };
        phrase!("{opening}, the rules find {errors}{new}")
    }
}

impl Limit {
    pub fn is_exceeded(&self) -> bool {
        self.usage.is_some_and(|usage| usage > 1.0)
    }

    /// The higher, the earlier in the table. One that is open or a hazard in itself follows those that are exceeded.
    pub fn rank(&self) -> f64 {
        let usage = self.usage.unwrap_or(0.0);
        if self.is_open || self.row.as_ref().is_some_and(|row| row.is_risk) { usage.max(1.0) } else { usage }
    }

    pub fn need(&self) -> Phrase {
        self.quantity(&self.shown[0])
    }

    pub fn supply(&self) -> Phrase {
        self.quantity(&self.shown[1])
    }

    /// That of a check is in the units of its author.
    fn quantity(&self, shown: &str) -> Phrase {
        if self.row.is_some() { shown.into() } else { Phrase::of(Authored(shown)) }
    }

    /// Whether a value that is not stated can raise its need.
    pub fn is_lower_bound(&self) -> bool {
        self.row.as_ref().is_some_and(|row| row.doubt.is_some() && !row.is_exceeded() || row.is_lower_bound())
    }

    /// Whether stated values show that it holds.
    pub fn holds(&self) -> bool {
        match &self.row {
            Some(row) => row.verdict() == Verdict::Enough && !row.may_fill_within_a_year(),
            None => !self.is_open && !self.is_exceeded(),
        }
    }

    /// "117%", or "open".
    pub fn usage_in_words(&self) -> String {
        match self.usage {
            Some(usage) if !self.is_open => percent(usage),
            _ => "open".to_owned(),
        }
    }
}

/// Empty for a brief of a format without a worksheet.
pub(crate) fn limits<'a>(w: &'a System<'_>, figures: &[Figure], today: Option<Date>) -> &'a Limits {
    w.memo
        .limits
        .get_or_init(|| if w.written().has_live_text() { Limits::new(w, figures, today) } else { Limits::default() })
}

impl Limits {
    pub fn new(w: &System<'_>, figures: &[Figure], today: Option<Date>) -> Self {
        let sheet = worksheet(w);
        let variants = variants(w, figures, today);
        let mut rows = sheet.checks.iter().filter_map(|check| of_check(check, &variants)).collect_vec();
        for limit in sheet.built_in.iter().filter(|limit| !is_row_dismissed(w, &limit.row)) {
            // One row for each limit: its worst required scenario, or else the first that is not required.
            let first = || sheet.built_in.iter().find(|own| own.is_of(&limit.row));
            if sheet.worst_of(limit).or_else(first).is_some_and(|worst| std::ptr::eq(worst, limit)) {
                rows.extend(of_built_in(w, limit, &variants));
            }
        }
        rows.order_by(|a, b| b.rank().total_cmp(&a.rank()));
        Self { rows, variants }
    }

    /// Each row in one line, and then the verdict on each variant.
    pub fn lines(&self) -> impl Iterator<Item = Phrase> {
        let line = |row: &Limit| {
            let mut parts =
                vec![phrase!("{} ({}): {} {}", row.name, row.at, row.usage_in_words(), row.scenario).trim_end().into()];
            if row.usage.is_some() {
                parts.push(phrase!("needs {}, has {}", row.sides[0], row.sides[1]));
            }
            if !row.threshold.is_empty() {
                parts.push(phrase!("reached at {}", row.threshold));
            }
            parts.push(row.remark.clone());
            for (variant, cell) in self.variants.iter().zip(&row.in_variants).filter(|(_, cell)| !cell.text.is_empty())
            {
                parts.push(phrase!("{}: {}", variant.heading(), cell.text));
            }
            parts.retain(|part| !part.is_empty());
            parts.joined("; ")
        };
        self.rows.iter().map(line).chain(self.variants.iter().map(Variant::sentence))
    }
}

fn variants(w: &System<'_>, figures: &[Figure], today: Option<Date>) -> Vec<Variant> {
    let brief = w.written();
    let mut all = Vec::new();
    let changes = brief.sets_of_changes();
    if !changes.is_empty() {
        all.push((None, changes));
    }
    for (place, option) in brief.option.iter().enumerate().take(MOST_OPTIONS) {
        let name =
            || option.name.as_deref().map_or_else(|| format!("Option {}", place + 1), |name| filled(w, name, false));
        all.extend(option.set.as_ref().filter(|set| !set.0.is_empty()).map(|set| (Some(name()), vec![set])));
    }
    if all.is_empty() {
        return Vec::new();
    }
    let method = Method::new(today, for_variants(w, figures, today));
    let unchanged = brief.with_sets(&[]).unwrap_or_default();
    let before = Judged::new(&unchanged, method);
    let mut variants = Vec::new();
    for (option, sets) in all {
        let mut variant = Variant {
            option,
            sheet: Worksheet::default(),
            errors: 0,
            promises: Vec::new(),
            new_problems: Vec::new(),
            problem: None,
        };
        match brief.with_sets(&sets) {
            Ok(changed) => {
                let after = Judged::new(&changed, method);
                let new = after.new_problems(before.findings()).filter(|key| key.grade().is_proven());
                variant.new_problems = new.map(|key| key.rule.headline_for(&key.at, &after.system)).collect_vec();
                variant.new_problems.dedup();
                variant.errors = Counts::of(&after.findings().open).errors;
                variant.sheet = Worksheet::new(&after.system, w);
                if variant.option.is_none() {
                    let promises = Promises::of_variant(&after);
                    variant.promises = promises.all().iter().map(|own| (own.id.clone(), own.state)).collect_vec();
                }
            }
            Err(problems) => variant.problem = problems.first().map(Problem::words),
        }
        variants.push(variant);
    }
    variants
}

fn of_check(check: &Check, variants: &[Variant]) -> Option<Limit> {
    let optional = check.other_misses().filter(|miss| !miss.is_required).map(Outcome::usage_in_words).collect_vec();
    let remark = match &check.standing {
        Standing::Absent(_) => return None,
        Standing::Open(why) => why.into(),
        Standing::Kept | Standing::Broken => not_required(&optional),
    };
    let in_variant = |variant: &Variant| variant.sheet.check(check.at.name()).map(|after| cell(check, after));
    let worst = check.worst.as_ref();
    Some(Limit {
        at: check.at,
        name: Phrase::of(Authored(&check.text)),
        scenario: worst.map(|worst| check.scenario_of(&worst.outcome)).unwrap_or_default(),
        shown: worst.map(|worst| worst.outcome.shown.clone()).unwrap_or_default(),
        sides: worst.map(Worst::sides).unwrap_or_default().map(Phrase::from),
        because: reasons(check),
        row: None,
        usage: worst.map(|worst| worst.outcome.usage),
        remark,
        is_open: matches!(check.standing, Standing::Open(_)),
        threshold: worst.and_then(Worst::threshold).unwrap_or_default(),
        in_variants: variants.iter().map(|variant| in_variant(variant).unwrap_or_default()).collect_vec(),
    })
}

fn reasons(check: &Check) -> Phrase {
    const OTHERS: usize = 2;
    let Some(worst) = &check.worst else { return Phrase::new() };
    let mut parts = Vec::new();
    for (side, arithmetic) in worst.sides().into_iter().zip(&worst.arithmetic) {
        if arithmetic.is_some() {
            parts.push(Phrase::of(Authored(side)));
        }
    }
    let is_miss = |outcome: &&Outcome| outcome.is_required && outcome.is_exceeded() && !outcome.is_at_peak();
    let others = || check.other_outcomes().filter(|outcome| percent(outcome.usage) != percent(worst.outcome.usage));
    let misses = others().filter(is_miss).take(OTHERS);
    let usual = others().filter(|outcome| outcome.is_at_peak());
    let arithmetic = parts.joined("; ");
    let in_words = |outcome: &Outcome| {
        let when = if check.scenario_of(outcome).is_empty() { phrase!("otherwise") } else { outcome.words.clone() };
        // Without arithmetic, the two sides in the other scenarios are what explains the result.
        if arithmetic.is_empty() {
            let [need, limit] = outcome.shown.each_ref().map(Authored);
            let has_same_limit = outcome.shown[1] == worst.outcome.shown[1];
            if has_same_limit { phrase!("{need} {when}") } else { phrase!("{need} of {limit} {when}") }
        } else {
            phrase!("{} {when}", percent(outcome.usage))
        }
    };
    let others = Phrase::join(misses.chain(usual).map(in_words), "and");
    match (arithmetic.is_empty(), others.is_empty()) {
        (_, true) => arithmetic,
        (true, false) => phrase!("It needs {others}"),
        (false, false) => phrase!("{arithmetic}. Its use is {others}"),
    }
}

fn not_required(misses: &[impl std::fmt::Display]) -> Phrase {
    if misses.is_empty() { Phrase::new() } else { phrase!("not required: {}", Phrase::listed(misses, 3)) }
}

fn cell(before: &Check, after: &Check) -> Cell {
    let was_open = matches!(before.standing, Standing::Open(_));
    let worst = match (&after.standing, &after.worst) {
        (Standing::Kept | Standing::Broken, Some(worst)) => worst,
        (Standing::Absent(_), _) => return Cell::default(),
        _ => return Cell { text: phrase!("open"), is_exceeded: false, is_moved: !was_open },
    };
    let outcome = &worst.outcome;
    let same = before.outcomes.iter().find(|own| own.scenario == outcome.scenario).or(before.outcomes.first());
    let is_elsewhere = before.worst.as_ref().is_none_or(|own| own.outcome.scenario != outcome.scenario);
    let mut text = if is_elsewhere { outcome.usage_in_words() } else { percent(outcome.usage).into() };
    let has_other_limit = same.is_none_or(|same| same.limit.size != outcome.limit.size);
    if has_other_limit {
        text += &phrase!(": {} of {}", outcome.shown[0], outcome.shown[1]);
    }
    let has_other_use = before.worst.as_ref().is_none_or(|own| percent(own.outcome.usage) != percent(outcome.usage));
    Cell {
        text,
        is_exceeded: outcome.is_exceeded(),
        is_moved: was_open || is_elsewhere || has_other_limit || has_other_use,
    }
}

/// `None` where the table of capacity says it all, or where the limit stays far.
fn of_built_in(w: &System<'_>, limit: &BuiltIn, variants: &[Variant]) -> Option<Limit> {
    let sheet = worksheet(w);
    let mut in_variants = Vec::new();
    let mut is_moved = false;
    let mut highest = limit.usage;
    for variant in variants {
        let Some(after) = variant.sheet.worst_of(limit) else {
            in_variants.push(Cell::default());
            continue;
        };
        let [_, need, has] = after.row.cells();
        let has_other_limit = after.row.has != limit.row.has;
        let has_other_use = percent(after.usage) != percent(limit.usage);
        let sides = if has_other_limit { phrase!(": {need} of {has}") } else { Phrase::new() };
        highest = highest.max(after.usage);
        is_moved |= has_other_use;
        in_variants.push(Cell {
            text: phrase!("{}{sides}", percent(after.usage)),
            is_exceeded: after.usage > 1.0,
            is_moved: has_other_limit || has_other_use,
        });
    }
    let optional = sheet.built_in.iter().filter(|own| !own.is_required && own.usage > 1.0 && own.is_of(&limit.row));
    let optional = optional.map(|miss| phrase!("{} {}", percent(miss.usage), miss.words)).collect_vec();
    let is_news = limit.scenario.is_some() || is_moved;
    if optional.is_empty() && (!is_news || highest < TIGHT) {
        return None;
    }
    let own = super::capacity::limit_of(&limit.row, variants.len());
    let has_failure = w.written().scenario.get(&limit.scenario_id).is_some_and(|own| own.during.is_some());
    let scenario = match (&limit.scenario, &limit.row.runs_out_in) {
        (None, _) => own.scenario.clone(),
        (Some(_), Some(case)) if own.scenario == *case && !has_failure => phrase!("{}, {case}", limit.words),
        (Some(_), _) => limit.words.clone(),
    };
    Some(Limit {
        scenario,
        usage: Some(limit.usage),
        remark: not_required(&optional),
        threshold: limit.threshold().unwrap_or_default(),
        in_variants,
        ..own
    })
}
