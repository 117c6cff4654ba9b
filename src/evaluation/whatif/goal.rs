//! The goals of a sweep: `no errors`, `warnings <= 3`, `no RTY-02`, `D20 <= 4x`, `write availability >= 99.99 %`. A
//! goal is parsed once against the present numbers and evaluated at every point.

use super::{Error, State};
use crate::collect::CollectVec;
use crate::evaluation::numbers::{Amount, Figure, former, number};
use crate::evaluation::rules::{RULES, Severity};
use crate::model::brief::{self, Fraction, Rate, Size, Span, split_number};
use crate::order::Order;
use crate::text::number::show_availability;

/// A condition on the numbers or findings of a brief.
#[derive(Debug, Clone, PartialEq)]
pub struct Goal {
    /// As it was typed.
    pub text: String,
    on: Subject,
    op: Op,
    to: Target,
}

#[derive(Debug, Clone, PartialEq)]
enum Subject {
    Count(Severity),
    Rule(&'static str),
    /// Calculated numbers by code, part and entity; `None` matches any.
    Figures {
        id: &'static str,
        part: Option<&'static str>,
        at: Option<String>,
        /// Selects the parts of the number that have the unit of the target.
        unit: Option<&'static str>,
    },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Op {
    Most,
    Least,
    Less,
    More,
    Is,
}

/// The right-hand side of a goal, in base units.
#[derive(Debug, Clone, PartialEq)]
enum Target {
    Number(f64),
    Word(String),
}

/// The result of a goal at one point.
#[derive(Debug, Clone, PartialEq)]
pub struct Met {
    pub met: bool,
    /// The worst matching value; empty if there is none.
    pub shown: String,
    /// The shortfall as a share of the target; 0 if the goal is met.
    pub short: f64,
}

const OPS: [(&str, Op); 6] =
    [("<=", Op::Most), (">=", Op::Least), ("=<", Op::Most), ("<", Op::Less), (">", Op::More), ("=", Op::Is)];

/// Parses goals joined by `and`. `figures` are the numbers of the unchanged brief.
pub fn read(figures: &[Figure], text: &str) -> Result<Vec<Goal>, Error> {
    let parts: Vec<&str> = text.split(" and ").map(str::trim).filter(|p| !p.is_empty()).collect_vec();
    if parts.is_empty() {
        return Err(Error::malformed(text, "the goal is empty; examples: `no errors`, `D20 <= 4x`"));
    }
    parts.into_iter().map(|part| one(figures, part)).collect()
}

fn one(figures: &[Figure], text: &str) -> Result<Goal, Error> {
    let goal = |on, op, to| Ok(Goal { text: text.to_owned(), on, op, to });
    let wrong = |why| Error::malformed(text, why);
    if let Some(what) = text.strip_prefix("no ").map(str::trim) {
        return match counted(what) {
            Some(on) => goal(on, Op::Most, Target::Number(0.0)),
            None => Err(wrong("expected `no errors`, `no warnings` or `no RULE` such as `no RTY-02`")),
        };
    }
    let Some((at, len, op)) = OPS
        .iter()
        .filter_map(|(sign, op)| text.find(sign).map(|at| (at, sign.len(), *op)))
        .min_by_key(|(at, len, _)| (*at, std::cmp::Reverse(*len)))
    else {
        return Err(wrong("expected `no errors`, or a number compared with a value, as in `D20 <= 4x`"));
    };
    let (name, value) = (text[..at].trim(), text[at + len..].trim());
    if value.is_empty() {
        return Err(wrong("the value to compare with is missing"));
    }
    if let Some(on) = counted(name) {
        let n = value.parse::<f64>().map_err(|_| brief::Error::unexpected(value, "a count"))?;
        return goal(on, op, Target::Number(n));
    }
    let on = named(figures, name)?;
    let named: Vec<&Figure> = figures.iter().filter(|f| on.is(f)).collect_vec();
    let Some(first) = named.first() else {
        return Err(wrong("the brief does not have this number yet; see `dsbench derive`"));
    };
    let example = named.iter().find(|f| target(&f.amount, value).is_ok()).unwrap_or(first);
    let to = target(&example.amount, value).map_err(|what| Error::malformed(text, format!("expected {what}")))?;
    let on = match on {
        Subject::Figures { id, part, at, .. } => Subject::Figures { id, part, at, unit: Some(example.amount.unit()) },
        counted => counted,
    };
    goal(on, op, to)
}

fn counted(what: &str) -> Option<Subject> {
    match what.to_lowercase().as_str() {
        "errors" | "error" => Some(Subject::Count(Severity::Error)),
        "warnings" | "warning" | "warn" => Some(Subject::Count(Severity::Warn)),
        "info" | "infos" => Some(Subject::Count(Severity::Info)),
        word => RULES.iter().find(|r| r.id.eq_ignore_ascii_case(word)).map(|r| Subject::Rule(r.id)),
    }
}

/// Resolves a name to numbers: `D22`, `D22#worst`, `D22/service.x#worst`, a check, or the words of a label.
fn named(figures: &[Figure], name: &str) -> Result<Subject, Error> {
    let unknown = |what, hint| Error::Unknown { name: name.to_owned(), what, hint };
    let (rest, part) = name.split_once('#').map_or((name, None), |(rest, part)| (rest, Some(part)));
    let (id, at) = rest.split_once('/').map_or((rest, None), |(id, at)| (id, Some(at)));
    if let Some(record) = number(id.trim()) {
        let part = match part {
            None => None,
            Some(part) => match figures.iter().find(|f| f.id == record.id && f.part == part) {
                Some(f) => Some(f.part),
                None => {
                    return Err(unknown(format!(": {} has no part `{part}`", record.id), parts(figures, record.id)));
                }
            },
        };
        let at = at.map(str::trim).filter(|a| !a.is_empty()).map(ToOwned::to_owned);
        if let Some(at) = &at
            && !figures.iter().any(|f| f.id == record.id && f.at.to_string() == *at)
        {
            let all: Vec<String> = figures.iter().filter(|f| f.id == record.id).map(|f| f.at.to_string()).collect_vec();
            return Err(unknown(format!(": {} does not apply to `{at}`", record.id), near(at, &all)));
        }
        return Ok(Subject::Figures { id: record.id, part, at, unit: None });
    }
    let check = name.strip_prefix("check.").unwrap_or(name).trim_end_matches(".use");
    if let Some(usage) = figures.iter().find(|f| f.at.kind == "check" && f.at.name() == check) {
        return Ok(Subject::Figures {
            id: usage.id,
            part: Some(usage.part),
            at: Some(usage.at.to_string()),
            unit: None,
        });
    }
    let fits: Vec<(Fit, &Figure)> = figures.iter().filter_map(|f| Some((fit(f, name)?, f))).collect_vec();
    let best = fits.iter().map(|(fit, _)| *fit).max();
    let mut kinds: Vec<(&'static str, &'static str)> =
        fits.iter().filter(|(fit, _)| Some(*fit) == best).map(|(_, f)| (f.id, f.part)).collect_vec();
    kinds.sort_unstable();
    kinds.dedup();
    match kinds.as_slice() {
        [(id, part)] => {
            let all: Vec<&Figure> = figures.iter().filter(|f| f.id == *id && f.part == *part).collect_vec();
            let named =
                all.iter().filter(|f| name.split_whitespace().any(|w| f.at.to_string().ends_with(&format!(".{w}"))));
            let at = named.map(|f| f.at.to_string()).next();
            Ok(Subject::Figures { id, part: Some(part), at, unit: None })
        }
        [] => {
            let all: Vec<String> = figures.iter().map(|f| f.label.to_owned()).collect_vec();
            Err(unknown(" is not a number of this brief".to_owned(), near(name, &all)))
        }
        many => {
            let numbers = many.iter().take(6).map(|(id, part)| key(id, part)).collect_vec();
            Err(Error::Ambiguous { name: name.to_owned(), numbers })
        }
    }
}

fn key(id: &str, part: &str) -> String {
    if part.is_empty() { id.to_owned() } else { format!("{id}#{part}") }
}

fn parts(figures: &[Figure], id: &str) -> String {
    let mut all: Vec<&str> = figures.iter().filter(|f| f.id == id && !f.part.is_empty()).map(|f| f.part).collect_vec();
    all.sort_unstable();
    all.dedup();
    if all.is_empty() { "it has none".to_owned() } else { format!("there are {}", all.join(", ")) }
}

fn near(name: &str, all: &[String]) -> String {
    let near = crate::model::brief::reader::nearest(name, all.iter().map(String::as_str));
    near.map_or_else(|| "`dsbench derive` lists all".to_owned(), |n| format!("did you mean `{n}`?"))
}

/// How well a name matches the label of a number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    /// Each word begins a word of a label.
    Words,
    /// A whole label.
    Label,
}

/// Compares a name with the current and former labels of a number; the name may include the entity.
fn fit(f: &Figure, name: &str) -> Option<Fit> {
    let place = f.at.to_string();
    let name = name.to_lowercase();
    let rest: Vec<&str> = name.split_whitespace().filter(|word| !place.ends_with(&format!(".{word}"))).collect_vec();
    let stem = |w: &str| w.chars().take(6).collect::<String>();
    let compare = |label: &str| {
        let label = label.to_lowercase();
        if label.split_whitespace().eq(rest.iter().copied()) {
            return Some(Fit::Label);
        }
        let words: Vec<&str> = label.split(|c: char| !c.is_alphanumeric()).collect_vec();
        let mut parts = rest.iter().flat_map(|w| w.split(|c: char| !c.is_alphanumeric())).filter(|p| !p.is_empty());
        parts.all(|p| words.iter().any(|l| l.starts_with(&stem(p)))).then_some(Fit::Words)
    };
    std::iter::once(f.label).chain(former(f.id, f.part)).filter_map(compare).max()
}

/// Parses a value in the unit of an amount; the error describes the expected input.
fn target(amount: &Amount, value: &str) -> Result<Target, String> {
    let number = |n: Result<f64, String>| n.map(Target::Number);
    match amount {
        Amount::Ms(_) => number(value.parse::<Span>().map(Span::get)),
        Amount::PerSecond(_) => number(value.parse::<Rate>().map(Rate::get)),
        Amount::Bytes(_) => number(value.parse::<Size>().map(Size::get)),
        Amount::Share(_) | Amount::Availability { .. } => number(value.parse::<Fraction>().map(Fraction::get)),
        Amount::Factor(_) | Amount::Count(_) => match split_number(value) {
            Some((x, "" | "x" | "%")) => Ok(Target::Number(x)),
            _ => Err("a number without a unit".to_owned()),
        },
        Amount::Word(_) | Amount::Undefined(_) => Ok(Target::Word(value.to_owned())),
    }
}

impl Subject {
    fn is(&self, f: &Figure) -> bool {
        match self {
            Subject::Figures { id, part, at, unit } => {
                f.id == *id
                    && part.is_none_or(|p| f.part == p)
                    && at.as_ref().is_none_or(|a| f.at.to_string() == *a)
                    && unit.is_none_or(|unit| f.amount.unit() == unit || matches!(f.amount, Amount::Undefined(_)))
            }
            _ => false,
        }
    }
}

impl Goal {
    /// Evaluates the goal. All matching numbers must meet it, and at least one must exist.
    pub fn judge(&self, state: &State) -> Met {
        let counted = |n: usize| {
            let (met, short) = (self.op.holds(n as f64, self.number()), self.op.short(n as f64, self.number()));
            Met { met, shown: n.to_string(), short: if met { 0.0 } else { short / self.number().abs().max(1.0) } }
        };
        match &self.on {
            Subject::Count(severity) => counted(state.count(*severity)),
            Subject::Rule(id) => counted(state.report.open.iter().filter(|f| f.rule.id == *id).count()),
            Subject::Figures { .. } => {
                let mut all: Vec<(&Figure, bool, f64)> = state
                    .figures
                    .iter()
                    .filter(|f| self.on.is(f))
                    .map(|f| {
                        let (met, short) = self.compare(&f.amount);
                        (f, met, short)
                    })
                    .collect_vec();
                // The number furthest from the goal is the one reported.
                all.order_by(|a, b| b.2.total_cmp(&a.2));
                let shown = all.first().map(|(f, ..)| f.shown()).unwrap_or_default();
                let met = !all.is_empty() && all.iter().all(|(_, met, _)| *met);
                let scale = match (&self.to, all.first().map(|(f, ..)| &f.amount)) {
                    (Target::Number(x), Some(Amount::Availability { .. })) => 1.0 - x,
                    (Target::Number(x), _) => x.abs(),
                    (Target::Word(_), _) => 1.0,
                };
                let short = all.first().map_or(1.0, |(.., short)| short / scale.max(f64::MIN_POSITIVE));
                Met { met, shown, short: if met { 0.0 } else { short.max(0.0) } }
            }
        }
    }

    fn number(&self) -> f64 {
        match &self.to {
            Target::Number(x) => *x,
            Target::Word(_) => f64::NAN,
        }
    }

    /// Whether an amount meets the goal, and its shortfall.
    fn compare(&self, amount: &Amount) -> (bool, f64) {
        match (&self.to, amount) {
            // Compares unavailabilities, because rounding would dominate near 100%.
            (Target::Number(x), Amount::Availability { down, .. }) => {
                let op = match self.op {
                    Op::Most => Op::Least,
                    Op::Least => Op::Most,
                    Op::Less => Op::More,
                    Op::More => Op::Less,
                    Op::Is => Op::Is,
                };
                (op.holds(*down, 1.0 - x), op.short(*down, 1.0 - x))
            }
            (Target::Number(x), other) => match other.number() {
                Some(value) => (self.op.holds(value, *x), self.op.short(value, *x)),
                None => (false, f64::INFINITY),
            },
            (Target::Word(word), other) => (other.to_string() == *word, 0.0),
        }
    }

    /// Whether the goal applies to this number.
    pub fn about(&self, figure: &Figure) -> bool {
        self.on.is(figure)
    }

    /// The heading of the goal's column.
    pub fn heading(&self) -> String {
        match &self.on {
            Subject::Count(severity) => severity.word().to_owned(),
            Subject::Rule(id) => (*id).to_owned(),
            Subject::Figures { id, part, .. } => key(id, part.unwrap_or_default()),
        }
    }

    /// The formatted target; an availability keeps all its nines.
    pub fn target(&self) -> String {
        match &self.to {
            Target::Number(x) if *x > 0.5 && *x < 1.0 => show_availability(*x, 1.0 - x),
            Target::Number(x) => crate::text::number::show_number(*x),
            Target::Word(word) => word.clone(),
        }
    }
}

impl Op {
    fn holds(self, a: f64, b: f64) -> bool {
        let slip = 1e-9 * b.abs().max(f64::MIN_POSITIVE);
        match self {
            Op::Most => a <= b + slip,
            Op::Least => a >= b - slip,
            Op::Less => a < b,
            Op::More => a > b,
            Op::Is => (a - b).abs() <= slip,
        }
    }

    /// The shortfall as a difference; negative if the condition holds with a margin.
    fn short(self, a: f64, b: f64) -> f64 {
        match self {
            Op::Most | Op::Less => a - b,
            Op::Least | Op::More => b - a,
            Op::Is => (a - b).abs(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::numbers::{Figures, NUMBERS, Part};
    use crate::model::system::{FieldRef, Provenance};

    const TEXT: &str = include_str!("../../../tests/data/briefs/example.brief.toml");

    fn judged(text: &str) -> Result<Vec<(bool, String)>, Error> {
        let state = State::of(&crate::model::brief::read(TEXT).unwrap(), None);
        let goals = read(&state.figures, text)?;
        Ok(goals.iter().map(|g| g.judge(&state)).map(|m| (m.met, m.shown)).collect())
    }

    #[test]
    fn counts_rules_and_numbers_are_goals() {
        let state = State::of(&crate::model::brief::read(TEXT).unwrap(), None);
        let errors = state.count(Severity::Error);
        assert_eq!(judged("no errors").unwrap(), [(errors == 0, errors.to_string())]);
        assert_eq!(
            judged("errors <= 99 and errors > 99").unwrap().iter().map(|m| m.0).collect::<Vec<_>>(),
            [true, false]
        );
        assert_eq!(judged("D22 <= 4x").unwrap().len(), 1);
        assert!(judged("D08/dataset.cart#write >= 99.99 %").unwrap()[0].0);
        assert!(!judged("D08/dataset.cart#write >= 99.99999999%").unwrap()[0].0);
    }

    #[test]
    fn a_label_in_words_names_its_number() {
        assert_eq!(
            judged("read/write overlap cart >= 1").unwrap(),
            judged("D10/dataset.cart#read-write >= 1").unwrap()
        );
        let by_words = judged("write availability cart >= 99.99%").unwrap();
        assert_eq!(by_words, judged("D08/dataset.cart#write >= 99.99%").unwrap());
    }

    /// One value for each part of each number.
    fn every_part() -> Vec<Figure> {
        let figure = |part: &Part| {
            let mut out = Figures::default();
            out.push(part, &FieldRef::single("service", "x"), Amount::Count(1.0), &Provenance::new());
            out.all.remove(0)
        };
        NUMBERS.iter().flat_map(|n| n.parts).map(figure).collect()
    }

    #[test]
    fn every_label_names_its_part_former_labels_too() {
        let figures = every_part();
        let mut seen = 0;
        for f in &figures {
            for label in std::iter::once(f.label).chain(former(f.id, f.part)) {
                seen += 1;
                // A label that is also the name of its number means all parts, as in `majority`.
                let part = number(label).is_none().then_some(f.part);
                let on = Subject::Figures { id: f.id, part, at: None, unit: None };
                assert_eq!(named(&figures, label), Ok(on), "{label}");
            }
        }
        assert!(seen > 240, "{seen}");
        assert!(judged("writes available cart >= 99.99 %").unwrap()[0].0);
    }

    #[test]
    fn mistakes_say_what_would_be_right() {
        let wrong = |text: &str| judged(text).unwrap_err().to_string();
        assert!(wrong("no mistakes").contains("no RULE"));
        assert!(wrong("D22").contains("D20 <= 4x"));
        assert!(wrong("D22 <=").contains("value to compare with is missing"));
        assert!(
            wrong("D01/slo.checkout-success#time <= 3").contains("a duration"),
            "{}",
            wrong("D01/slo.checkout-success#time <= 3")
        );
        assert!(wrong("D22/service.nobody <= 3x").contains("does not apply"));
        assert!(wrong("colour <= 3").contains("is not a number"));
        assert!(wrong("").contains("empty"));
    }
}
