//! Model bounds: those of a `[model_check]` row, or by default up to five replicas, four operations and one fault.

use super::claim::NoModel;
use crate::evaluation::model_check::models::script::{self, Script};
use crate::evaluation::numbers::prelude::*;

/// The requested bounds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Scope {
    /// Most replicas.
    pub replicas: u8,
    /// Most operations of a script.
    pub operations: usize,
    /// Crashes, power losses.
    pub faults: u8,
}

/// How many replicas the models have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Size {
    /// As many as the brief, up to the bounds that it asks for.
    Full,
    /// Three replicas where that is equivalent, such as for a majority of five. Much faster to search.
    Small,
}

impl Scope {
    const USUAL: Self = Self { replicas: 5, operations: 4, faults: 1 };

    /// The same bounds for the smallest model.
    pub fn small(self) -> Self {
        Self { replicas: self.replicas.min(3), ..self }
    }

    /// The bounds of one row.
    pub fn of_row(row: &ModelCheck) -> Self {
        let Some(scope) = &row.scope else { return Self::USUAL };
        let small = |asked: Option<u64>, usual: u8| asked.map_or(usual, |x| u8::try_from(x).unwrap_or(u8::MAX));
        Self {
            replicas: small(scope.replicas, Self::USUAL.replicas),
            operations: scope.operations.map_or(Self::USUAL.operations, |x| usize::try_from(x).unwrap_or(usize::MAX)),
            faults: small(scope.faults, Self::USUAL.faults),
        }
    }

    /// The number of replicas to model out of `n`, at most `room`. It is at least `least`, because a smaller model
    /// would satisfy any claim vacuously.
    pub fn replicas(self, n: u64, least: u64, room: u64) -> Result<u8, NoModel> {
        let most = u64::from(self.replicas).min(room);
        if n > most && most < least {
            return Err(NoModel::TooLarge { size: format!("{n} replicas"), most });
        }
        Ok(n.min(most) as u8)
    }

    /// The bounds of the first row that is about a dataset or a lock.
    pub fn about(brief: &Brief, is: impl Fn(&ModelCheck) -> bool) -> Self {
        brief.model_check.iter().map(|(_, row)| row).find(|row| is(row)).map_or(Self::USUAL, Self::of_row)
    }
}

/// The scripts with reads that fit the bounds and the number of writers; always includes the shortest.
pub(super) fn scripts(scope: Scope, one_writer: bool) -> Vec<Script> {
    let suits = |s: &Script| script::length(s) <= scope.operations && (!one_writer || script::writers(s) <= 1);
    let all: Vec<Script> = script::ALL.into_iter().filter(suits).collect_vec();
    if all.is_empty() { vec![script::ONE_READER] } else { all }
}

/// Operations of the longest.
pub(super) fn longest(scripts: &[Script]) -> usize {
    scripts.iter().map(|s| script::length(s)).max().unwrap_or(0)
}

/// "1 fault", "3 replicas", "2 crashes", "2 reconfigurations".
pub(super) fn count(n: usize, what: &str) -> String {
    let (noun, rest) = what.split_once(' ').map_or((what, String::new()), |(noun, rest)| (noun, format!(" {rest}")));
    let ending = match noun {
        _ if n == 1 => "",
        noun if noun.ends_with('s') || noun.ends_with("sh") => "es",
        _ => "s",
    };
    format!("{n} {noun}{ending}{rest}")
}

#[cfg(test)]
mod tests {
    use super::count;

    #[test]
    fn counts_read_well() {
        let all = [count(1, "replica"), count(2, "crash"), count(2, "loss"), count(0, "reconfiguration")];
        assert_eq!(all, ["1 replica", "2 crashes", "2 losses", "0 reconfigurations"]);
    }
}
