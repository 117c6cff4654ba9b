//! Evaluates the expressions of Terraform. One that needs a provider or an unknown function is unknown, never wrong.

use hcl_edit::Decorated;
use hcl_edit::expr::{
    BinaryOp, BinaryOperator, Expression, ForExpr, FuncCall, ObjectKey, Traversal, TraversalOperator, UnaryOperator,
};
use hcl_edit::template::{Directive, Element, Template};

use super::functions;
use super::graph::{Graph, Scope};
use super::syntax::Lines;
use crate::collect::CollectVec;
use crate::order::Order;
use crate::sources::import::formats::cloud::{Data, Val};
use crate::sources::import::source::Place;
use crate::sources::import::text::below;

/// The limit on nested evaluations, which keeps a long chain of locals within the stack of a thread.
const DEEPEST: usize = 96;

/// Starts a path that is relative to the folder of the import, and not to the root module.
const BASE: &str = "/\u{e002}";

/// The keys and values of a list or map.
pub(super) fn elements(value: &Val) -> Option<Vec<(Val, Val)>> {
    let place = || value.place.clone();
    match &value.data {
        Data::List(items) => {
            Some((0..).map(|i| Val::new(Data::Number(f64::from(i)), place())).zip(items.to_vec()).collect_vec())
        }
        Data::Map(pairs) => {
            let mut pairs = pairs.to_vec();
            pairs.order_by(|a, b| a.0.cmp(&b.0));
            Some(pairs.into_iter().map(|(key, value)| (Val::text(key, place()), value)).collect_vec())
        }
        _ => None,
    }
}

impl Graph<'_> {
    pub(super) fn eval(&mut self, expression: &Expression, scope: &Scope) -> Val {
        let place = self.place(scope, expression);
        if self.fuel == 0 || self.depth > DEEPEST {
            return Val::unknown("the expression is too long to evaluate", place);
        }
        self.depth += 1;
        let value = self.evaluated(expression, scope, place);
        self.depth -= 1;
        self.fuel = self.fuel.saturating_sub(1 + value.weight() / 64);
        value
    }

    fn evaluated(&mut self, expression: &Expression, scope: &Scope, place: Place) -> Val {
        match expression {
            Expression::Null(_) => Val::new(Data::Null, place),
            Expression::Bool(flag) => Val::new(Data::Bool(*flag.value()), place),
            Expression::Number(n) => Val::new(Data::Number(n.value().as_f64().unwrap_or_default()), place),
            Expression::String(text) => Val::text(text.as_str(), place),
            Expression::Array(items) => Val::list(items.iter().map(|item| self.eval(item, scope)), place),
            Expression::Object(object) => self.object(object, scope, place),
            Expression::StringTemplate(template) => self.template(template, scope, place),
            Expression::HeredocTemplate(heredoc) => {
                self.template(&heredoc.template, scope, Place { line: place.line + 1, ..place })
            }
            Expression::Parenthesis(inner) => self.eval(inner.inner(), scope),
            Expression::Variable(name) => self.bound(name.as_str(), scope, place),
            Expression::Conditional(choice) => {
                let condition = self.eval(&choice.cond_expr, scope);
                self.conditional(condition, [&choice.true_expr, &choice.false_expr], scope, place)
            }
            Expression::FuncCall(call) => self.call(call, scope, place),
            Expression::Traversal(traversal) => self.traversal(traversal, scope, &place),
            Expression::UnaryOp(operation) => {
                let value = self.eval(&operation.expr, scope);
                let data = match operation.operator.value() {
                    UnaryOperator::Neg => value.as_number().map(|n| Data::Number(-n)),
                    UnaryOperator::Not => value.as_bool().map(|flag| Data::Bool(!flag)),
                };
                known(data, &[value], place)
            }
            Expression::BinaryOp(operation) => self.binary(operation, scope, place),
            Expression::ForExpr(each) => self.each(each, scope, place),
        }
    }

    fn bound(&mut self, name: &str, scope: &Scope, place: Place) -> Val {
        match scope.names.iter().rfind(|(bound, _)| bound == name) {
            Some((_, value)) => value.clone(),
            None if name == "var" => self.all_inputs(scope.instance, place),
            None => Val::derived(&[], place),
        }
    }

    fn conditional(&mut self, condition: Val, [yes, no]: [&Expression; 2], scope: &Scope, place: Place) -> Val {
        if let Some(holds) = condition.as_bool() {
            return self.eval(if holds { yes } else { no }, scope);
        }
        let (yes, no) = (self.eval(yes, scope), self.eval(no, scope));
        if equal(&yes, &no) == Some(true) {
            return yes;
        }
        let cause = Val::derived(&[condition], place.clone());
        Val::derived(&[cause, yes, no], place)
    }

    fn object(&mut self, object: &hcl_edit::expr::Object, scope: &Scope, place: Place) -> Val {
        let mut pairs = Vec::new();
        for (key, value) in object {
            let key = match key {
                ObjectKey::Ident(name) => name.as_str().to_owned(),
                ObjectKey::Expression(key) => self.eval(key, scope).written(),
            };
            pairs.push((key, self.eval(value.expr(), scope)));
        }
        Val::map(pairs, place)
    }

    fn template(&mut self, template: &Template, scope: &Scope, place: Place) -> Val {
        // A template of one interpolation is its value, not a text.
        if let (1, Some(Element::Interpolation(only))) = (template.len(), template.get(0)) {
            return self.eval(&only.expr, scope);
        }
        let mut parts = Vec::new();
        for element in template {
            parts.push(match element {
                Element::Literal(text) => Val::text(text.as_str(), place.clone()),
                Element::Interpolation(inner) => self.eval(&inner.expr, scope),
                Element::Directive(directive) => self.directive(directive, scope, place.clone()),
            });
        }
        if parts.iter().any(Val::fails) {
            return Val::failure(place);
        }
        Val::list(parts, place.clone()).joined("", place)
    }

    fn directive(&mut self, directive: &Directive, scope: &Scope, place: Place) -> Val {
        match directive {
            Directive::If(choice) => {
                let condition = self.eval(&choice.if_expr.cond_expr, scope);
                match (condition.as_bool(), &choice.else_expr) {
                    (Some(true), _) => self.template(&choice.if_expr.template, scope, place),
                    (Some(false), Some(other)) => self.template(&other.template, scope, place),
                    (Some(false), None) => Val::text("", place),
                    (None, _) => Val::derived(&[condition], place),
                }
            }
            Directive::For(each) => {
                let head = &each.for_expr;
                let all = self.eval(&head.collection_expr, scope);
                let Some(pairs) = elements(&all) else { return Val::derived(&[all], place) };
                let names = (head.key_var.as_ref().map(|name| name.as_str()), head.value_var.as_str());
                let part = |pair| self.template(&head.template, &with_names(scope, names, pair), place.clone());
                Val::list(pairs.into_iter().map(part), place.clone()).joined("", place.clone())
            }
        }
    }

    fn each(&mut self, each: &ForExpr, scope: &Scope, place: Place) -> Val {
        let all = self.eval(&each.intro.collection_expr, scope);
        let names = (each.intro.key_var.as_ref().map(|name| name.as_str()), each.intro.value_var.as_str());
        let pairs = elements(&all);
        let mut unknown =
            if pairs.is_none() { vec![Val::derived(std::slice::from_ref(&all), place.clone())] } else { Vec::new() };
        let (mut keys, mut values) = (Vec::new(), Vec::new());
        for pair in pairs.unwrap_or_else(|| vec![(all.clone(), all.clone())]) {
            if self.fuel == 0 {
                return Val::derived(&[], place);
            }
            let scope = with_names(scope, names, pair);
            match each.cond.as_ref().map(|cond| self.eval(&cond.expr, &scope)) {
                Some(condition) if condition.as_bool() == Some(false) => continue,
                Some(condition) if condition.as_bool().is_none() => unknown.push(condition),
                _ => {}
            }
            keys.extend(each.key_expr.as_ref().map(|key| self.eval(key, &scope)));
            values.push(self.eval(&each.value_expr, &scope));
        }
        unknown.extend(keys.iter().filter(|key| key.scalar().is_none()).cloned());
        if !unknown.is_empty() || each.grouping {
            unknown.extend(values);
            return Val::derived(&unknown, place);
        }
        if each.key_expr.is_some() {
            Val::map(keys.iter().map(Val::written).zip(values), place)
        } else {
            Val::list(values, place)
        }
    }

    fn binary(&mut self, operation: &BinaryOp, scope: &Scope, place: Place) -> Val {
        let (a, b) = (self.eval(&operation.lhs_expr, scope), self.eval(&operation.rhs_expr, scope));
        let numbers = a.as_number().zip(b.as_number());
        let compare = |holds: fn(&f64, &f64) -> bool| numbers.map(|(a, b)| Data::Bool(holds(&a, &b)));
        let compute =
            |op: fn(f64, f64) -> f64| numbers.map(|(a, b)| op(a, b)).filter(|n| n.is_finite()).map(Data::Number);
        let logic = |decides: bool| match (a.as_bool(), b.as_bool()) {
            (Some(one), _) | (_, Some(one)) if one == decides => Some(Data::Bool(decides)),
            (Some(_), Some(_)) => Some(Data::Bool(!decides)),
            _ => None,
        };
        let data = match operation.operator.value() {
            BinaryOperator::Eq => equal(&a, &b).map(Data::Bool),
            BinaryOperator::NotEq => equal(&a, &b).map(|same| Data::Bool(!same)),
            BinaryOperator::LessEq => compare(f64::le),
            BinaryOperator::GreaterEq => compare(f64::ge),
            BinaryOperator::Less => compare(f64::lt),
            BinaryOperator::Greater => compare(f64::gt),
            BinaryOperator::Plus => compute(|a, b| a + b),
            BinaryOperator::Minus => compute(|a, b| a - b),
            BinaryOperator::Mul => compute(|a, b| a * b),
            BinaryOperator::Div => compute(|a, b| a / b),
            BinaryOperator::Mod => compute(|a, b| a % b),
            BinaryOperator::And => logic(false),
            BinaryOperator::Or => logic(true),
        };
        known(data, &[a, b], place)
    }

    fn traversal(&mut self, traversal: &Traversal, scope: &Scope, place: &Place) -> Val {
        let steps = traversal.operators.as_slice();
        let key = |i: usize| match steps.get(i).map(Decorated::value) {
            Some(TraversalOperator::GetAttr(key)) => key.as_str(),
            _ => "",
        };
        let root = traversal.expr.as_variable().map(hcl_edit::Ident::as_str);
        let (start, taken) = match root.filter(|root| scope.names.iter().all(|(bound, _)| bound != root)) {
            None => (self.eval(&traversal.expr, scope), 0),
            Some("path") => {
                let folder = self.folder(if key(0) == "module" { scope.instance } else { 0 });
                (Val::text(format!("{BASE}/{folder}"), place.clone()), 1)
            }
            Some("terraform") => match self.workspace {
                Some(name) => (Val::text(name, place.clone()), 1),
                None => (Val::unknown("it depends on the workspace, which --env names", place.clone()), 1),
            },
            Some("data") => (self.named(scope.instance, &format!("data.{}.{}", key(0), key(1)), place.clone()), 2),
            Some(root) => (self.named(scope.instance, &format!("{root}.{}", key(0)), place.clone()), 1),
        };
        self.steps(start, steps.get(taken..).unwrap_or_default(), scope, place)
    }

    fn steps(&mut self, mut value: Val, steps: &[Decorated<TraversalOperator>], scope: &Scope, place: &Place) -> Val {
        for (i, step) in steps.iter().enumerate() {
            let key = match step.value() {
                TraversalOperator::GetAttr(key) => Val::text(key.as_str(), place.clone()),
                TraversalOperator::Index(key) => {
                    let key = self.eval(key, scope);
                    // Where `count` or `for_each` is unknown, one instance replaces all.
                    if matches!(value.data, Data::Resource(_) | Data::Module(_)) {
                        continue;
                    }
                    key
                }
                TraversalOperator::LegacyIndex(_) if matches!(value.data, Data::Resource(_) | Data::Module(_)) => {
                    continue;
                }
                TraversalOperator::LegacyIndex(n) => Val::new(Data::Number(*n.value() as f64), place.clone()),
                _ if matches!(value.data, Data::Unknown(_)) || self.depth > DEEPEST => {
                    return Val::derived(&[value], place.clone());
                }
                splat => {
                    // After `.*`, an index applies to the list and not to its elements.
                    let inside = |step: &&Decorated<TraversalOperator>| {
                        matches!(splat, TraversalOperator::FullSplat(_))
                            || !matches!(step.value(), TraversalOperator::Index(_))
                    };
                    let (each, rest) = steps[i + 1..].split_at(steps[i + 1..].iter().take_while(inside).count());
                    self.depth += 1;
                    let all = Val::list(
                        value.items().iter().map(|item| self.steps(item.clone(), each, scope, place)),
                        place.clone(),
                    );
                    let value = self.steps(all, rest, scope, place);
                    self.depth -= 1;
                    return value;
                }
            };
            value = self.index(value, key, place.clone());
        }
        value
    }

    fn index(&mut self, value: Val, key: Val, place: Place) -> Val {
        let Some(name) = key.scalar() else { return Val::derived(&[key, value], place) };
        let found = match &value.data {
            Data::Resource(resource) => return self.resource_attribute(*resource, &name, place),
            Data::Module(instance) => {
                let output = self.named(*instance, &format!("output.{name}"), place.clone());
                return if output.mentions().is_empty() || !matches!(output.data, Data::Text(_)) {
                    output
                } else {
                    output.at(place)
                };
            }
            Data::Map(_) => value.get(&name),
            Data::List(items) => name.parse().ok().and_then(|i: usize| items.get(i)),
            // A part of an attribute of a resource still refers to it.
            _ if !value.is_known() => return value,
            _ => None,
        };
        found.cloned().unwrap_or_else(|| Val::failure(place))
    }

    fn call(&mut self, call: &FuncCall, scope: &Scope, place: Place) -> Val {
        let mut args: Vec<Val> = call.args.iter().map(|arg| self.eval(arg, scope)).collect_vec();
        if call.args.expand_final() {
            let Some(last) = args.pop_if(|last| last.is_known()) else { return Val::derived(&args, place) };
            args.extend_from_slice(last.items());
        }
        let value = match call.name.name.as_str() {
            _ if !call.name.namespace.is_empty() => None,
            name @ ("file" | "templatefile") => self.file(&args, name == "templatefile", scope),
            name => functions::call(name, &args, &place),
        };
        value.unwrap_or_else(|| Val::derived(&args, place))
    }

    /// The text of a file among those of the import. No other file is opened.
    fn file(&mut self, args: &[Val], template: bool, scope: &Scope) -> Option<Val> {
        let path = args.first()?.scalar()?;
        let path = path.strip_prefix(BASE).map_or_else(|| below(self.folder(0), &path), |path| below("", path));
        let files = self.sources.files;
        let file = &files[files.binary_search_by(|file| (*file.name).cmp(&path)).ok()?];
        self.read.push(file.name.clone());
        let start = Place { file: file.name.clone(), line: 1 };
        if !template {
            return Some(Val::text(file.text, start));
        }
        self.fuel = self.fuel.saturating_sub(file.text.len() / 8);
        let names = args.get(1).filter(|names| names.is_known())?.entries().to_vec();
        let scope = Scope { instance: scope.instance, lines: Lines::new(&file.name, file.text), names };
        Some(self.template(&hcl_edit::parser::parse_template(file.text).ok()?, &scope, start))
    }
}

fn known(data: Option<Data>, inputs: &[Val], place: Place) -> Val {
    match data {
        Some(data) => Val::new(data, place),
        None => Val::derived(inputs, place),
    }
}

fn with_names(scope: &Scope, (key, value): (Option<&str>, &str), pair: (Val, Val)) -> Scope {
    let mut scope = scope.clone();
    scope.names.extend(key.map(|key| (key.to_owned(), pair.0)));
    scope.names.push((value.to_owned(), pair.1));
    scope
}

/// Whether two values are equal, if that is known.
pub(super) fn equal(a: &Val, b: &Val) -> Option<bool> {
    let unknown = |value: &Val| matches!(value.data, Data::Unknown(_));
    let mut all_known = true;
    for value in [a, b] {
        value.walk(&mut |inner| all_known &= inner.is_known());
    }
    match () {
        () if unknown(a) || unknown(b) => None,
        () if all_known => Some(a.is_null() == b.is_null() && a.written() == b.written()),
        // A reference to a resource is neither null nor empty.
        () => (a.is_empty() || b.is_empty()).then_some(false),
    }
}
