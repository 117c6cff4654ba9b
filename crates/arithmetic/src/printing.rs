//! Prints a formula with numbers in place of its names. The printed text, calculated again, gives the printed result.

use crate::calculation::{Calculation, Meaning, Names};
use crate::quantity::{Operator, Quantity};
use crate::syntax::{Formula, Node};
use crate::unit::{ALL_DIGITS, DIGITS, Unit};

/// The formulas of names are written out while the line stays this short, and at most so many within each other.
const SHORT: usize = 64;
const MOST_EXPANSIONS: usize = 3;

/// The inner parts of a longer formula are printed as their results.
const LONG: usize = 120;
const MOST_DEPTH: usize = 12;

/// How tightly a text binds, which decides on its brackets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Binding {
    Sum,
    Product,
    Power,
    Operand,
}

#[derive(Clone, Copy)]
struct Detail {
    /// The levels of names whose formulas are written out.
    expansions: usize,
    /// The levels of operations that are shown.
    depth: usize,
}

struct Printer<'p, 'a> {
    calculation: &'p Calculation<'a>,
    unit_of: &'p dyn Fn(&str) -> Option<Unit>,
    digits: i32,
    longest: usize,
}

struct NoNames;

impl Names for NoNames {
    fn meaning(&self, _: &str) -> Meaning<'_> {
        Meaning::Missing
    }
}

impl Calculation<'_> {
    /// `60/s x (1.5 s + 90% x 0.5 s)`; `None` if that would be a single number.
    ///
    /// `show` prints the result, and `unit_of` gives the unit of a name. Its numbers have three digits, or as many more as
    /// that result needs.
    pub fn arithmetic(
        &mut self,
        formula: &Formula,
        show: &dyn Fn(&Quantity) -> String,
        unit_of: &dyn Fn(&str) -> Option<Unit>,
    ) -> Option<String> {
        let value = self.value(formula).ok()?;
        let result = show(&value);
        let formula = self.behind_aliases(formula);
        if matches!(formula.root, Node::Number(..) | Node::Name(_)) {
            return None;
        }
        let whole = (0..=MOST_EXPANSIONS).rev().map(|expansions| Detail { expansions, depth: usize::MAX });
        let abridged = (1..=MOST_DEPTH).rev().map(|depth| Detail { expansions: 0, depth });
        for detail in whole.chain(abridged) {
            let longest = if detail.expansions > 0 { SHORT } else { LONG };
            for digits in DIGITS..=ALL_DIGITS {
                let printer = Printer { calculation: self, unit_of, digits, longest };
                let Some((text, _)) = printer.node(formula, &formula.root, detail) else { break };
                let Ok(again) = Formula::parse(&text) else { break };
                // An operand that is "never" has no number to read again.
                let is_right = match Calculation::new(&NoNames).value(&again) {
                    Ok(again) => show(&Quantity { size: again.size, ..value.clone() }) == result,
                    Err(_) => value.is_never(),
                };
                if is_right {
                    return Some(text);
                }
            }
        }
        None
    }

    /// The formula that a chain of bare names leads to. The calculation has shown that the chain ends.
    fn behind_aliases<'f>(&'f self, mut formula: &'f Formula) -> &'f Formula {
        while let Some(name) = formula.as_name()
            && let Some(next) = self.known.get(name).and_then(|known| known.formula)
        {
            formula = next;
        }
        formula
    }
}

impl Printer<'_, '_> {
    /// `None` if the text gets too long.
    fn node(&self, formula: &Formula, node: &Node, detail: Detail) -> Option<(String, Binding)> {
        let inner = Detail { depth: detail.depth.saturating_sub(1), ..detail };
        let (text, binding) = match node {
            Node::Number(quantity, span) if span.is_empty() => (quantity.to_string(), Binding::Operand),
            Node::Number(_, span) => {
                (formula.text()[span.clone()].split_whitespace().collect::<Vec<_>>().join(" "), Binding::Operand)
            }
            Node::Name(place) => self.name(&formula.names()[*place].key, detail)?,
            _ if detail.depth == 0 => self.figure(&self.calculation.of_node(formula, node).ok()?, None),
            Node::Negative(operand) => {
                (format!("-{}", self.operand(formula, operand, inner, Binding::Operand)?), Binding::Sum)
            }
            Node::Operation { operator, operands, .. } => self.operation(formula, *operator, operands, inner)?,
            Node::Use(sides) => self.operation(formula, Operator::Divide, sides, inner)?,
            Node::Call { function, arguments, .. } => {
                let mut texts = Vec::new();
                for argument in arguments {
                    texts.push(self.node(formula, argument, inner)?.0);
                }
                (format!("{}({})", function.name(), texts.join(", ")), Binding::Operand)
            }
        };
        if text.len() > self.longest { None } else { Some((text, binding)) }
    }

    fn name(&self, name: &str, detail: Detail) -> Option<(String, Binding)> {
        let known = self.calculation.known.get(name)?;
        match known.formula {
            Some(formula) if detail.expansions > 0 && !matches!(formula.root, Node::Number(..) | Node::Name(_)) => {
                self.node(formula, &formula.root, Detail { expansions: detail.expansions - 1, ..detail })
            }
            _ => Some(self.figure(known.result.as_ref().ok()?, (self.unit_of)(name))),
        }
    }

    fn figure(&self, quantity: &Quantity, unit: Option<Unit>) -> (String, Binding) {
        let unit = unit.filter(|unit| quantity.fit(&unit.one(), 0).is_ok()).unwrap_or_else(|| quantity.unit());
        let text = unit.show_at_least(quantity, self.digits);
        let binding = if quantity.size < 0.0 {
            Binding::Sum
        } else if unit.is_product() {
            Binding::Product
        } else {
            Binding::Operand
        };
        (text, binding)
    }

    fn operation(
        &self,
        formula: &Formula,
        operator: Operator,
        [left, right]: &[Node; 2],
        detail: Detail,
    ) -> Option<(String, Binding)> {
        let (sign, binding, least_left, least_right) = match operator {
            Operator::Add => ('+', Binding::Sum, Binding::Sum, Binding::Product),
            Operator::Subtract => ('-', Binding::Sum, Binding::Sum, Binding::Product),
            Operator::Multiply => ('x', Binding::Product, Binding::Product, Binding::Power),
            Operator::Divide => ('/', Binding::Product, Binding::Product, Binding::Power),
            Operator::Power => ('^', Binding::Power, Binding::Operand, Binding::Operand),
        };
        let left = self.operand(formula, left, detail, least_left)?;
        let mut right = self.operand(formula, right, detail, least_right)?;
        // "3 TB / 250 MB/s" would read like two divisions.
        if operator == Operator::Divide && right.contains('/') && !right.ends_with(')') {
            right = format!("({right})");
        }
        Some((format!("{left} {sign} {right}"), binding))
    }

    /// In brackets if it binds less tightly than `least`.
    fn operand(&self, formula: &Formula, node: &Node, detail: Detail, least: Binding) -> Option<String> {
        let (text, binding) = self.node(formula, node, detail)?;
        Some(if binding < least { format!("({text})") } else { text })
    }
}
