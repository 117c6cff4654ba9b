//! The effect of a field, as its declaration states it.

/// The results that depend on the value of a field. A test changes each field to check this.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Effect {
    /// No number, finding about the design or simulation depends on it.
    Recorded,
    /// A number, a finding or a claim depends on it.
    Calculated,
    /// The model of a simulation depends on it.
    Simulated,
}

/// The values of a field that can affect recovery from overload, but that a simulation leaves out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Omitted {
    /// These values; usually none.
    Only(&'static [&'static str]),
    /// All but these values.
    Except(&'static [&'static str]),
}

impl Omitted {
    /// Whether it covers a value as a brief writes it.
    pub(crate) fn covers(self, value: &str) -> bool {
        match self {
            Self::Only(values) => values.contains(&value),
            Self::Except(values) => !values.contains(&value),
        }
    }
}
