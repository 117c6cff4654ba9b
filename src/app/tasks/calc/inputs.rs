//! The flags of one calculation, read: every wrong value is reported, not only the first.

use std::cell::Cell;

use super::flag::{Flag, Need, Value};
use crate::app::report::calc::{OneOrMany, Values, number};
use crate::app::report::figure::Scalar;
use crate::app::tasks::failure::Failure;
use crate::collect::CollectVec;
use crate::formulas::availability::Availability;

/// The parsed flags, with defaults filled in.
#[derive(Debug, Default)]
pub struct Inputs {
    values: Vec<(&'static Flag, Vec<Value>)>,
    /// The flags that were typed, and whether the calculation asked for them.
    typed: Vec<(&'static str, Cell<bool>)>,
}

impl Inputs {
    /// Reads the values typed, by flag.
    pub fn read(flags: &'static [Flag], typed: &[(String, String)]) -> Result<Self, Failure> {
        let mut inputs = Self::default();
        let mut problems = Vec::new();
        for flag in flags {
            let given = typed.iter().find(|(name, _)| name == flag.name).map(|(_, text)| text.as_str());
            let ((Some(text), _) | (None, Need::Default(text))) = (given, flag.need) else { continue };
            let parts: Vec<&str> = if flag.list { text.split(',').collect_vec() } else { vec![text] };
            let mut values = Vec::new();
            for part in parts {
                match flag.kind.read(part) {
                    Ok(value) => values.push(value),
                    Err(expected) => {
                        problems.push(format!("error: --{}: found \"{part}\", expected {expected}", flag.name));
                    }
                }
            }
            inputs.values.push((flag, values));
            inputs.typed.extend(given.map(|_| (flag.name, Cell::new(false))));
        }
        if problems.is_empty() { Ok(inputs) } else { Err(Failure::at(problems)) }
    }

    fn values(&self, name: &str) -> Option<&[Value]> {
        self.typed(name);
        self.values.iter().find(|(flag, _)| flag.name == name).map(|(_, values)| values.as_slice())
    }

    /// Whether it was given or has a default.
    pub fn has(&self, name: &str) -> bool {
        self.values(name).is_some()
    }

    /// Whether it was typed, so that it is not a default.
    pub fn typed(&self, name: &str) -> bool {
        let typed = self.typed.iter().find(|(flag, _)| *flag == name);
        typed.inspect(|(_, used)| used.set(true)).is_some()
    }

    /// The flags that were typed and did not matter.
    pub fn unused(&self) -> impl Iterator<Item = &'static str> {
        self.typed.iter().filter(|(_, used)| !used.get()).map(|(flag, _)| *flag)
    }

    /// A number in its base unit, when given.
    pub fn opt(&self, name: &str) -> Option<f64> {
        match self.values(name)? {
            [Value::Number(x), ..] => Some(*x),
            _ => None,
        }
    }

    /// A number in its base unit.
    pub fn num(&self, name: &'static str) -> Result<f64, Failure> {
        self.opt(name).ok_or_else(|| missing(name))
    }

    /// A whole number.
    pub fn count(&self, name: &'static str) -> Result<u32, Failure> {
        whole(name, self.num(name)?)
    }

    /// A whole number that may be large.
    pub fn big(&self, name: &'static str) -> Result<u64, Failure> {
        self.num(name).map(|x| x as u64)
    }

    /// Several numbers.
    pub fn list(&self, name: &str) -> Vec<f64> {
        let number = |v: &Value| match v {
            Value::Number(x) => Some(*x),
            Value::Text(_) => None,
        };
        self.values(name).unwrap_or_default().iter().filter_map(number).collect_vec()
    }

    /// One value for all of `n` things, or one for each.
    pub fn each(&self, name: &str, n: usize, thing: &str) -> Result<Vec<f64>, Failure> {
        match self.list(name)[..] {
            [one] => Ok(vec![one; n]),
            ref all if all.len() == n => Ok(all.to_vec()),
            ref all => Err(Failure::new(format_args!(
                "--{name}: found {} values, expected 1 or {n}, one for each {thing}",
                all.len()
            ))),
        }
    }

    /// Several whole numbers.
    pub fn counts(&self, name: &'static str) -> Result<Vec<u32>, Failure> {
        self.list(name).into_iter().map(|x| whole(name, x)).collect()
    }

    /// Several availabilities.
    pub fn availabilities(&self, name: &str) -> Result<Vec<Availability>, Failure> {
        Ok(self.list(name).into_iter().map(Availability::new).collect::<Result<_, _>>()?)
    }

    /// Text, when given.
    pub fn text(&self, name: &str) -> Option<&str> {
        match self.values(name)? {
            [Value::Text(t), ..] => Some(t),
            _ => None,
        }
    }

    /// Several texts.
    pub fn texts(&self, name: &str) -> Vec<String> {
        let text = |v: &'_ Value| if let Value::Text(t) = v { Some(t.clone()) } else { None };
        self.values(name).unwrap_or_default().iter().filter_map(text).collect_vec()
    }

    /// The inputs in JSON, in base units.
    pub fn json(&self) -> serde_json::Value {
        crate::app::report::to_value(&self.for_report())
    }

    pub(crate) fn for_report(&self) -> Values<'_> {
        let mut by_flag = Values::new();
        for (flag, values) in &self.values {
            let mut scalars = values.iter().map(|value| match value {
                Value::Number(x) => number(*x),
                Value::Text(text) => Scalar::Text(text),
            });
            let value = if flag.list {
                OneOrMany::Many(scalars.collect_vec())
            } else {
                OneOrMany::One(scalars.next().unwrap_or(Scalar::Undefined))
            };
            by_flag.insert(flag.name, value);
        }
        by_flag
    }
}

/// A flag that this calculation needs.
pub fn missing(name: &str) -> Failure {
    Failure::new(format_args!("--{name} is missing"))
}

pub(super) fn whole(name: &str, x: f64) -> Result<u32, Failure> {
    if x > f64::from(u32::MAX) {
        return Err(Failure::new(format_args!("--{name}: found {x}, expected at most {}", u32::MAX)));
    }
    Ok(x as u32)
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::app::tasks::calc::Calculator;

    /// The inputs of a calculator's own example.
    pub(in crate::app::tasks::calc) fn from_example(c: &'static Calculator) -> Inputs {
        of(c, c.example)
    }

    pub(in crate::app::tasks::calc) fn of(c: &'static Calculator, line: &str) -> Inputs {
        let mut typed = Vec::new();
        for part in line.split("--").filter(|p| !p.trim().is_empty()) {
            let (name, value) = part.trim().split_once(' ').unwrap_or_else(|| panic!("{}: --{part}", c.name));
            assert!(c.flags.iter().any(|f| f.name == name), "{}: no flag --{name}", c.name);
            typed.push((name.to_owned(), value.trim_matches('"').to_owned()));
        }
        Inputs::read(c.flags, &typed).unwrap_or_else(|e| panic!("{}: {:?}", c.name, e.lines))
    }

    #[test]
    fn every_wrong_value_is_reported() {
        let typed = [("ttl".to_owned(), "10".to_owned()), ("margin".to_owned(), "x".to_owned())];
        let e = Inputs::read(crate::app::tasks::calc::timing::LEASE.flags, &typed).unwrap_err();
        assert_eq!(e.lines.len(), 2, "{:?}", e.lines);
        assert!(e.lines[0].contains("--ttl") && e.lines[0].contains("add a unit"), "{}", e.lines[0]);
    }
}
