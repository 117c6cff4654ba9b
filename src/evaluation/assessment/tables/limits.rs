//! The table of limits: each check in its worst scenario, the built-in limits that a scenario or a change moves, and the same
//! with the changes and in each option.

use crate::evaluation::numbers::checks::live::filled;
use crate::evaluation::numbers::checks::{BuiltIn, Check, Outcome, Standing, Worksheet, Worst, percent, worksheet};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::{Counts, Judged, Listed, Method, for_variants};
use crate::order::Order;
use crate::text::{agree, count};

/// Each option is judged as a whole brief, so only the first ones are.
const MOST_OPTIONS: usize = 8;

/// A built-in limit that no scenario or variant takes to this use has its rows in the record alone.
const TIGHT: f64 = 0.8;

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
}

/// The brief with all its changes, or with one option.
#[derive(Debug, Clone)]
pub(crate) struct Variant {
    /// `None` for the changes.
    pub option: Option<String>,
    pub sheet: Worksheet,
    pub errors: usize,
    /// The headlines of the errors and warnings that it causes.
    pub new_problems: Vec<Phrase>,
    /// Why it cannot be calculated.
    pub problem: Option<String>,
}

impl Variant {
    pub fn heading(&self) -> String {
        self.option.clone().unwrap_or_else(|| "With the changes".to_owned())
    }

    /// "with the changes, the design has no error".
    pub fn sentence(&self) -> Phrase {
        let opening =
            self.option.as_ref().map_or(phrase!("with the changes"), |name| phrase!("with the option \"{name}\""));
        if let Some(problem) = &self.problem {
            return phrase!("{opening}, the brief is not valid: {problem}");
        }
        let errors = if self.errors == 0 { phrase!("no error") } else { count(self.errors, "error").into() };
        let new = match self.new_problems.len() {
            0 => Phrase::new(),
            n => phrase!("; {} new: {}", agree(n, "this is", "these are"), Phrase::listed(&self.new_problems, 3)),
        };
        phrase!("{opening}, the design has {errors}{new}")
    }
}

impl Limit {
    pub fn is_exceeded(&self) -> bool {
        self.usage.is_some_and(|usage| usage > 1.0)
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
        for limit in &sheet.built_in {
            // One row for each limit: its worst required scenario, or else the first that is not required.
            let first = || sheet.built_in.iter().find(|own| own.is_of(&limit.row));
            if sheet.worst_of(limit).or_else(first).is_some_and(|worst| std::ptr::eq(worst, limit)) {
                rows.extend(of_built_in(sheet, limit, &variants));
            }
        }
        let key = |row: &Limit| if row.is_open { 1.0 } else { row.usage.unwrap_or(0.0) };
        rows.order_by(|a, b| key(b).total_cmp(&key(a)));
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
        let mut variant =
            Variant { option, sheet: Worksheet::default(), errors: 0, new_problems: Vec::new(), problem: None };
        match brief.with_sets(&sets) {
            Ok(changed) => {
                let after = Judged::new(&changed, method);
                let new = after.new_problems(before.findings()).filter(|key| key.grade().is_proven());
                variant.new_problems = new.map(|key| key.rule.headline_for(&key.at, &after.system)).collect_vec();
                variant.new_problems.dedup();
                variant.errors = Counts::of(&after.findings().open).errors;
                variant.sheet = Worksheet::new(&after.system, w);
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
        name: check.text.as_str().into(),
        scenario: worst.map(|worst| worst.outcome.words.clone()).unwrap_or_default(),
        shown: worst.map(|worst| worst.outcome.shown.clone()).unwrap_or_default(),
        sides: worst.map(Worst::sides).unwrap_or_default().map(Phrase::from),
        usage: worst.map(|worst| worst.outcome.usage),
        remark,
        is_open: matches!(check.standing, Standing::Open(_)),
        threshold: worst.and_then(Worst::threshold).unwrap_or_default(),
        in_variants: variants.iter().map(|variant| in_variant(variant).unwrap_or_default()).collect_vec(),
    })
}

fn not_required(misses: &[impl std::fmt::Display]) -> Phrase {
    if misses.is_empty() { Phrase::new() } else { phrase!("not required: {}", Phrase::listed(misses, 3)) }
}

fn cell(before: &Check, after: &Check) -> Cell {
    let worst = match (&after.standing, &after.worst) {
        (Standing::Kept | Standing::Broken, Some(worst)) => worst,
        (Standing::Absent(_), _) => return Cell::default(),
        _ => return Cell { text: phrase!("open"), is_exceeded: false },
    };
    let outcome = &worst.outcome;
    let same = before.outcomes.iter().find(|own| own.scenario == outcome.scenario).or(before.outcomes.first());
    let is_elsewhere = before.worst.as_ref().is_none_or(|own| own.outcome.scenario != outcome.scenario);
    let mut text = if is_elsewhere { outcome.usage_in_words() } else { percent(outcome.usage).into() };
    if same.is_none_or(|same| same.limit.size != outcome.limit.size) {
        text += &phrase!(": {} of {}", outcome.shown[0], outcome.shown[1]);
    }
    Cell { text, is_exceeded: outcome.is_exceeded() }
}

/// `None` where the table of capacity says it all, or where the limit stays far.
fn of_built_in(sheet: &Worksheet, limit: &BuiltIn, variants: &[Variant]) -> Option<Limit> {
    let mut in_variants = Vec::new();
    let mut is_moved = false;
    let mut highest = limit.usage;
    for variant in variants {
        let Some(after) = variant.sheet.worst_of(limit) else {
            in_variants.push(Cell::default());
            continue;
        };
        let [_, need, has] = after.row.cells();
        let sides = if after.row.has == limit.row.has { Phrase::new() } else { phrase!(": {need} of {has}") };
        highest = highest.max(after.usage);
        is_moved |= percent(after.usage) != percent(limit.usage);
        in_variants.push(Cell { text: phrase!("{}{sides}", percent(after.usage)), is_exceeded: after.usage > 1.0 });
    }
    let optional = sheet.built_in.iter().filter(|own| !own.is_required && own.usage > 1.0 && own.is_of(&limit.row));
    let optional = optional.map(|miss| phrase!("{} {}", percent(miss.usage), miss.words)).collect_vec();
    let is_news = limit.scenario.is_some() || is_moved;
    if optional.is_empty() && (!is_news || highest < TIGHT) {
        return None;
    }
    let [_, need, has] = limit.row.cells();
    Some(Limit {
        at: limit.row.at,
        name: limit.row.title(),
        scenario: limit.words.clone(),
        sides: [phrase!("{need} ({})", limit.row.because), has.as_str().into()],
        shown: [need, has],
        usage: Some(limit.usage),
        remark: not_required(&optional),
        is_open: false,
        threshold: limit.threshold().unwrap_or_default(),
        in_variants,
    })
}
