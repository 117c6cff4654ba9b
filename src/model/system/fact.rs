//! A value in use, with its field and its origin.

use std::fmt::{self, Write};

use super::product_defaults::Maker;
use crate::model::brief::names::Name;
use crate::model::brief::units::{Dimension, Quantity};
use crate::model::brief::words::Word;
use crate::model::brief::{
    Bandwidth, Consistency, DataGrowth, Date, Drift, Fraction, Growth, Id, Or, Rate, Size, Span,
};
use crate::text::number::{show_number, show_short};
use crate::text::{Mark, write_marked};

/// A reference to an entity or a field; cheap to copy, and formatted only for display.
#[derive(Debug, Clone, Copy, Eq)]
pub struct FieldRef {
    /// The table: `dataset`, or `clock` for a singleton.
    pub kind: &'static str,
    /// The entity; empty for a singleton.
    pub id: Option<Id>,
    /// A nested entity: the operation of a dataset, or the zone of a region.
    pub sub: Option<Id>,
    /// The field, with a table in front where it is nested: `replication.w`. Empty for the entity itself.
    pub field: &'static str,
}

impl PartialEq for FieldRef {
    /// Compares first the parts that differ most often, because lists of inputs are searched with it.
    #[inline]
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id && same(self.field, other.field) && self.sub == other.sub && same(self.kind, other.kind)
    }
}

/// Compares addresses first, because equal strings are usually the same literal.
#[inline]
fn same(a: &'static str, b: &'static str) -> bool {
    std::ptr::eq(a, b) || a == b
}

impl std::hash::Hash for FieldRef {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        // Names are interned, so their address identifies them; for the other parts the length is enough.
        let place = |id: Option<&Id>| id.map_or(0, Id::address);
        state.write_usize(place(self.id.as_ref()));
        state.write_usize(place(self.sub.as_ref()) ^ (self.field.len() << 8) ^ self.kind.len());
    }
}

impl FieldRef {
    /// The name of its entity; empty for a table that has only one.
    pub(crate) fn name(&self) -> &'static Name {
        self.id.map_or(Name::NONE, Id::name)
    }

    /// The same for a sentence.
    pub(crate) fn named(&self) -> crate::text::NamedIn<'static, &'static Name> {
        crate::text::NamedIn(self.kind, self.name())
    }

    #[inline]
    pub fn entity(kind: &'static str, id: &Id) -> Self {
        Self { kind, id: Some(*id), sub: None, field: "" }
    }

    /// A field of a singleton table.
    #[inline]
    pub fn single(kind: &'static str, field: &'static str) -> Self {
        Self { kind, id: None, sub: None, field }
    }

    /// A field of the same entity.
    #[must_use]
    #[inline]
    pub fn field(&self, field: &'static str) -> Self {
        Self { field, ..*self }
    }

    /// A nested entity.
    #[must_use]
    pub fn sub(&self, id: &Id) -> Self {
        Self { sub: Some(*id), field: "", ..*self }
    }

    /// Whether a path names this place or a table above it.
    pub(super) fn is_within(&self, path: &str) -> bool {
        let entity = [
            Some(self.kind),
            self.id.map(|id| id.text()),
            self.sub.map(|_| self.nested()),
            self.sub.map(|id| id.text()),
        ];
        let mut rest = path;
        for step in entity.into_iter().flatten() {
            match rest.strip_prefix(step).map(|after| (after, after.strip_prefix('.'))) {
                Some(("", _)) => return true,
                Some((_, Some(after))) => rest = after,
                _ => return false,
            }
        }
        self.field.strip_prefix(rest).is_some_and(|below| below.is_empty() || below.starts_with('.'))
    }

    /// The name of the table that holds nested entities.
    fn nested(&self) -> &'static str {
        if self.kind == "region" { "zone" } else { "operation" }
    }

    /// Whether `text` equals its displayed form, without allocating.
    pub fn reads(&self, text: &str) -> bool {
        let part = |rest: &mut &str, word: &str| rest.strip_prefix(word).map(|r| *rest = r).is_some();
        let mut rest = text;
        let id = |rest: &mut &str, id: &Id| part(rest, ".") && part(rest, id);
        part(&mut rest, self.kind)
            && self.id.as_ref().is_none_or(|i| id(&mut rest, i))
            && self
                .sub
                .as_ref()
                .is_none_or(|i| part(&mut rest, ".") && part(&mut rest, self.nested()) && id(&mut rest, i))
            && (self.field.is_empty() || (part(&mut rest, ".") && part(&mut rest, self.field)))
            && rest.is_empty()
    }
}

impl fmt::Display for FieldRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_marked(Mark::Path, || {
            f.write_str(self.kind)?;
            if let Some(id) = &self.id {
                f.write_str(".")?;
                f.write_str(id)?;
            }
            if let Some(id) = &self.sub {
                write!(f, ".{}.{}", self.nested(), id.text())?;
            }
            if !self.field.is_empty() {
                f.write_str(".")?;
                f.write_str(self.field)?;
            }
            Ok(())
        })
    }
}

/// Where a value comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// Stated in the brief.
    Stated,
    /// The default of a named product, which counts as stated because it is in effect.
    Product(Maker),
    /// The default of a field with an open question.
    Unsure,
    /// The default of a field that is not stated.
    Assumed,
    /// Calculated from other values.
    Derived,
    /// Not stated, and without a default.
    Missing,
    /// Skipped as not applicable.
    NotApplicable,
}

impl Origin {
    /// Whether the value is a default.
    #[inline]
    pub fn assumed(self) -> bool {
        matches!(self, Self::Assumed | Self::Unsure)
    }

    /// Whether the value is stated or the default of a named product.
    #[inline]
    pub fn stated(self) -> bool {
        matches!(self, Self::Stated | Self::Product(_))
    }

    /// The origin as text for display.
    pub fn words(self) -> String {
        match self {
            Self::Product(maker) => format!("default of {} ({})", maker.name(), maker.source()),
            Self::Assumed => "default".to_owned(),
            Self::NotApplicable => "not applicable".to_owned(),
            _ => self.word().to_owned(),
        }
    }

    /// The word in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Self::Stated => "stated",
            Self::Product(_) => "product",
            Self::Unsure => "unsure",
            Self::Assumed => "assumed",
            Self::Derived => "derived",
            Self::Missing => "missing",
            Self::NotApplicable => "not_applicable",
        }
    }
}

/// A value with its unit, formatted only for display.
#[derive(Debug, Clone, PartialEq)]
pub enum Shown {
    /// No value.
    None,
    /// A plain number.
    Number(f64),
    /// A count.
    Count(u64),
    /// Milliseconds.
    Ms(f64),
    /// Per second.
    PerSecond(f64),
    /// 0..=1, shown in per cent.
    Share(f64),
    /// Bytes.
    Bytes(f64),
    /// A word of the file.
    Word(&'static str),
    /// Any text.
    Text(Box<str>),
}

impl fmt::Display for Shown {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::None => f.write_str("none"),
            Self::Number(x) => f.write_str(&show_number(*x)),
            Self::Count(n) => write!(f, "{n}"),
            Self::Ms(x) if *x == 0.0 => f.write_str("0s"),
            Self::Ms(x) => write!(f, "{}", rounded(Span::natural(*x))),
            // Rare events are counted by the year.
            Self::PerSecond(x) if *x > 0.0 && *x < 1e-4 => {
                write!(f, "{}/y", show_short(*x * 31_536_000.0))
            }
            Self::PerSecond(x) => write!(f, "{}", rounded(Rate::base(*x))),
            Self::Share(x) => write!(f, "{}%", show_number(x * 100.0)),
            Self::Bytes(x) => write!(f, "{}", exact_size(*x)),
            Self::Word(w) => f.write_str(w),
            Self::Text(t) => f.write_str(t),
        }
    }
}

/// Rounds to six significant digits, which is enough for a calculated value.
fn rounded<D: Dimension>(q: Quantity<D>) -> Quantity<D> {
    let x = q.number();
    if x == 0.0 {
        return q;
    }
    let factor = 10f64.powi(5 - x.abs().log10().floor() as i32);
    q.with_number((x * factor).round() / factor)
}

/// A size that was written in a binary unit gets that unit back: "2 TiB", and not "2.19902 TB".
fn exact_size(bytes: f64) -> Size {
    let decimal = rounded(Size::natural(bytes));
    let binary =
        ["PiB", "TiB", "GiB", "MiB", "KiB"].into_iter().filter_map(|unit| Size::parse(&format!("1 {unit}")).ok());
    let fitting = binary.filter(|one| one.get() <= bytes).map(|one| rounded(one.with_number(bytes / one.get())));
    let is_exact = |size: &Size| (size.get() - bytes).abs() <= 1e-12 * bytes;
    std::iter::once(decimal).chain(fitting).find(is_exact).unwrap_or(decimal)
}

/// Conversion of a field's value for a list of inputs.
pub trait Show {
    /// The value, unformatted.
    fn shown(&self) -> Shown;
}

macro_rules! show {
    ($($ty:ty => |$v:ident| $e:expr;)+) => { $( impl Show for $ty { fn shown(&self) -> Shown { let $v = self; $e } } )+ };
}
show! {
    bool => |b| Shown::Word(if *b { "yes" } else { "no" });
    u64 => |n| Shown::Count(*n);
    f64 => |x| Shown::Number(*x);
    String => |t| Shown::Text(t.as_str().into());
    Fraction => |x| Shown::Share(x.get());
    Consistency => |c| Shown::Text(c.to_string().into());
    Date => |d| Shown::Text(d.to_string().into());
    Id => |id| Shown::Word(id.text());
    Span => |x| Shown::Ms(x.get());
    Rate => |x| Shown::PerSecond(x.get());
    Size => |x| Shown::Bytes(x.get());
    Drift => |x| Shown::Text(x.to_string().into());
    Bandwidth => |x| Shown::Text(x.to_string().into());
    DataGrowth => |x| Shown::Text(x.to_string().into());
    Growth => |x| Shown::Text(x.to_string().into());
}

impl<A: Show, B: Show> Show for Or<A, B> {
    fn shown(&self) -> Shown {
        match self {
            Or::A(a) => a.shown(),
            Or::B(b) => b.shown(),
        }
    }
}
impl<T: Show> Show for Vec<T> {
    fn shown(&self) -> Shown {
        match self.as_slice() {
            [one] => one.shown(),
            several => {
                let mut text = String::with_capacity(8 * several.len());
                for (i, value) in several.iter().enumerate() {
                    text.push_str(if i > 0 { ", " } else { "" });
                    match value.shown() {
                        Shown::Word(word) => text.push_str(word),
                        other => _ = write!(text, "{other}"),
                    }
                }
                Shown::Text(text.into())
            }
        }
    }
}
impl<K> Show for crate::model::brief::refs::Ref<K> {
    fn shown(&self) -> Shown {
        Shown::Word(self.id.text())
    }
}

impl<T: Word> Show for T {
    fn shown(&self) -> Shown {
        Shown::Word(self.word())
    }
}

/// Base-unit values of quantities, so that formulas read plainly.
pub trait Base {
    /// The value in the base unit.
    fn base(&self) -> f64;
}
impl<D: Dimension> Base for Quantity<D> {
    fn base(&self) -> f64 {
        self.get()
    }
}

/// One input of a number or a finding.
#[derive(Debug, Clone, PartialEq)]
pub struct Input {
    pub at: FieldRef,
    pub origin: Origin,
    /// The value used.
    pub shown: Shown,
}

// A value that is shown is never NaN.
impl Eq for Input {}

impl std::hash::Hash for Input {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        self.at.hash(state);
    }
}

/// An optional value with its field and its origin.
#[derive(Debug, Clone, PartialEq)]
pub struct Known<T> {
    pub value: Option<T>,
    /// The field that holds it.
    pub at: FieldRef,
    pub origin: Origin,
}

impl<T> Known<T> {
    /// A value that follows from others.
    pub fn derived(value: T, at: FieldRef) -> Self {
        Self { value: Some(value), at, origin: Origin::Derived }
    }

    /// Whether it is stated.
    #[inline]
    pub fn stated(&self) -> bool {
        self.origin.stated()
    }

    /// Whether it is neither stated nor skipped as not applicable.
    pub fn absent(&self) -> bool {
        !self.stated() && self.origin != Origin::NotApplicable
    }

    /// Converts the value and keeps its field and origin.
    pub fn map<U>(self, f: impl FnOnce(T) -> U) -> Known<U> {
        Known { value: self.value.map(f), at: self.at, origin: self.origin }
    }

    /// Applies a default that depends on other fields, if the field table has none.
    #[must_use]
    pub fn or_assume(mut self, default: Option<T>) -> Self {
        if self.value.is_none() && self.origin != Origin::NotApplicable && default.is_some() {
            self.value = default;
            if self.origin == Origin::Missing {
                self.origin = Origin::Assumed;
            }
        }
        self
    }
}

// The name of earlier releases.
#[doc(hidden)]
pub use self::FieldRef as At;
