//! Calculates formulas from names. Each name is calculated once, and without recursion from name to name, so that a
//! long chain of values needs no stack.

use std::sync::Arc;

use foldhash::{HashMap, HashSet};

use crate::mistake::Mistake;
use crate::quantity::{Operator, Quantity};
use crate::syntax::{Formula, Function, Node, Test};

/// The meaning of a name.
#[derive(Debug)]
pub enum Meaning<'a> {
    Formula(&'a Formula),
    Given(Quantity),
    /// It has no value.
    Missing,
}

/// The names that formulas can use, in lower case.
pub trait Names {
    fn meaning(&self, name: &str) -> Meaning<'_>;
}

/// The reason why a formula has no value.
#[derive(Debug, Clone, PartialEq)]
pub enum Failure {
    /// The first name without a value; [`Calculation::inputs`] has the others.
    Missing(Arc<str>),
    /// A mistake in the formula of a name, or in the formula that was asked for.
    Mistake { name: Option<Arc<str>>, mistake: Arc<Mistake> },
    /// Each of these names uses the next, and the last one uses the first.
    Cycle(Arc<[Arc<str>]>),
}

#[derive(Debug)]
pub(crate) struct Known<'a> {
    pub result: Result<Quantity, Failure>,
    pub formula: Option<&'a Formula>,
}

/// The values of some names, as far as they were needed.
pub struct Calculation<'a> {
    names: &'a dyn Names,
    pub(crate) known: HashMap<Arc<str>, Known<'a>>,
}

/// A name whose formula waits for the names that it uses.
struct Pending<'a> {
    name: Arc<str>,
    formula: &'a Formula,
    /// How many of those are known.
    done: usize,
}

impl<'a> Calculation<'a> {
    pub fn new(names: &'a dyn Names) -> Self {
        Self { names, known: HashMap::default() }
    }

    pub fn value(&mut self, formula: &Formula) -> Result<Quantity, Failure> {
        for name in formula.names() {
            self.resolve(&name.key);
        }
        self.of_node(formula, &formula.root)
    }

    /// The value of a name in lower case.
    pub fn named(&mut self, name: &str) -> Result<Quantity, Failure> {
        if !self.known.contains_key(name) {
            self.resolve(&name.into());
        }
        self.result(name)
    }

    /// The need and the limit, if they can be compared.
    pub fn sides(&mut self, test: &Test) -> Result<[Quantity; 2], Failure> {
        let need = self.value(&test.need)?;
        let limit = self.value(&test.limit)?;
        need.fit(&limit, test.offset).map_err(failure)?;
        Ok([need, limit])
    }

    /// The names without a formula on which some formulas depend, each once, and with its value if it has one. A value
    /// that is a single number counts among them.
    pub fn inputs(&mut self, formulas: &[&Formula]) -> Vec<(Arc<str>, Option<Quantity>)> {
        let mut inputs = Vec::new();
        let mut met = HashSet::default();
        let mut open: Vec<Arc<str>> =
            formulas.iter().flat_map(|formula| formula.names()).rev().map(|name| Arc::clone(&name.key)).collect();
        while let Some(name) = open.pop() {
            if !met.insert(Arc::clone(&name)) {
                continue;
            }
            self.resolve(&name);
            let known = &self.known[&name];
            match known.formula {
                Some(formula) if formula.as_number().is_none() => {
                    open.extend(formula.names().iter().rev().map(|name| Arc::clone(&name.key)));
                }
                _ => inputs.push((name, known.result.clone().ok())),
            }
        }
        inputs
    }

    fn result(&self, name: &str) -> Result<Quantity, Failure> {
        match self.known.get(name) {
            Some(known) => known.result.clone(),
            None => Err(Failure::Missing(name.into())),
        }
    }

    fn resolve(&mut self, name: &Arc<str>) {
        let mut stack = Vec::<Pending<'a>>::new();
        let mut on_stack = HashSet::<Arc<str>>::default();
        let mut wanted = Some(Arc::clone(name));
        loop {
            if let Some(name) = wanted.take().filter(|name| !self.known.contains_key(name)) {
                if on_stack.contains(&name) {
                    self.close_cycle(&mut stack, &name);
                } else if let Some(formula) = self.look_up(&name) {
                    on_stack.insert(Arc::clone(&name));
                    stack.push(Pending { name, formula, done: 0 });
                }
            }
            let Some(top) = stack.last_mut() else { return };
            if let Some(next) = top.formula.names().get(top.done) {
                top.done += 1;
                wanted = Some(Arc::clone(&next.key));
            } else if let Some(Pending { name, formula, .. }) = stack.pop() {
                let mut result = self.of_node(formula, &formula.root);
                if let Err(Failure::Mistake { name: owner @ None, .. }) = &mut result {
                    *owner = Some(Arc::clone(&name));
                }
                self.known.insert(name, Known { result, formula: Some(formula) });
            }
        }
    }

    /// Returns the formula of a name, or else notes its value.
    fn look_up(&mut self, name: &Arc<str>) -> Option<&'a Formula> {
        let result = match self.names.meaning(name) {
            Meaning::Formula(formula) => return Some(formula),
            Meaning::Given(quantity) => Ok(quantity),
            Meaning::Missing => Err(Failure::Missing(Arc::clone(name))),
        };
        self.known.insert(Arc::clone(name), Known { result, formula: None });
        None
    }

    /// Fails all names from `first` to the top of the stack.
    fn close_cycle(&mut self, stack: &mut Vec<Pending<'a>>, first: &str) {
        let members = stack.split_off(stack.iter().rposition(|pending| *pending.name == *first).unwrap_or(0));
        let cycle = Failure::Cycle(members.iter().map(|member| Arc::clone(&member.name)).collect());
        for Pending { name, formula, .. } in members {
            self.known.insert(name, Known { result: Err(cycle.clone()), formula: Some(formula) });
        }
    }

    /// A part of a formula whose names are known.
    pub(crate) fn of_node(&self, formula: &Formula, node: &Node) -> Result<Quantity, Failure> {
        match node {
            Node::Number(quantity, _) => Ok(quantity.clone()),
            Node::Name(place) => self.result(&formula.names()[*place].key),
            Node::Negative(operand) => {
                let value = self.of_node(formula, operand)?;
                Ok(Quantity { size: -value.size, ..value })
            }
            Node::Operation { operator, offset, operands } => {
                let left = self.of_node(formula, &operands[0])?;
                let right = self.of_node(formula, &operands[1])?;
                left.combined(*operator, &right, *offset).map_err(failure)
            }
            Node::Call { function, offset, arguments } => {
                let mut result = self.of_node(formula, &arguments[0])?;
                for argument in &arguments[1..] {
                    let other = self.of_node(formula, argument)?;
                    result = extreme(*function, &result, &other, *offset).map_err(failure)?;
                }
                match function {
                    Function::Min | Function::Max => Ok(result),
                    Function::Ceil => result.whole(f64::ceil, function.name(), *offset).map_err(failure),
                    Function::Floor => result.whole(f64::floor, function.name(), *offset).map_err(failure),
                }
            }
            Node::Use(sides) => Ok(self.of_node(formula, &sides[0])?.use_of(&self.of_node(formula, &sides[1])?)),
        }
    }
}

/// The smaller or the larger of two, with the unit that their sum would have.
fn extreme(function: Function, left: &Quantity, right: &Quantity, offset: usize) -> Result<Quantity, Mistake> {
    let sum = left.combined(Operator::Add, right, offset)?;
    let is_left = (left.size <= right.size) == (function == Function::Min);
    Ok(Quantity { size: if is_left { left.size } else { right.size }, ..sum })
}

fn failure(mistake: Mistake) -> Failure {
    Failure::Mistake { name: None, mistake: Arc::new(mistake) }
}
