//! Expands a root module into its resources: variables, locals, `count`, `for_each` and the modules that it calls.
//!
//! Each name is evaluated on its first use, so the order of the blocks does not matter.

use std::collections::{BTreeMap, HashMap};
use std::rc::Rc;

use hcl_edit::expr::Expression;
use hcl_edit::structure::{Block, Body, Structure};

use super::registry;
use super::syntax::{Blocks, Lines, Module, attribute};
use crate::collect::CollectVec;
use crate::sources::import::File;
use crate::sources::import::formats::cloud::{Data, Kind, Resource, Val, environment_value};
use crate::sources::import::formats::lookup::Open;
use crate::sources::import::source::Place;
use crate::sources::import::text::below;

/// Limits for modules that call themselves and for large counts.
const MOST_RESOURCES: usize = 20_000;
const MOST_COPIES: usize = 500;
const DEEPEST_MODULE: usize = 12;

/// Arguments of a module that are no inputs.
const META: [&str; 6] = ["source", "version", "count", "for_each", "providers", "depends_on"];

/// Where an expression is evaluated.
#[derive(Clone)]
pub(super) struct Scope {
    pub instance: usize,
    pub lines: Rc<Lines>,
    /// `each`, `count` and the names of `for`; later ones hide earlier ones.
    pub names: Vec<(String, Val)>,
}

impl Scope {
    fn within(&self, lines: &Rc<Lines>) -> Self {
        Self { lines: lines.clone(), ..self.clone() }
    }
}

/// One use of a module.
struct Instance<'m> {
    module: &'m Module,
    path: Vec<String>,
    call: Option<(&'m Blocks, Scope)>,
    /// For a module of the registry, the line of its call, which replaces all lines of its outline.
    outline: Option<Place>,
    doubt: Option<Open>,
}

/// The inputs that all root modules share.
pub(super) struct Sources<'m> {
    pub modules: &'m BTreeMap<String, Module>,
    pub registry: &'m BTreeMap<&'static str, Module>,
    pub files: &'m [File<'m>],
    pub environment: Option<&'m str>,
}

pub(super) struct Graph<'m> {
    pub sources: &'m Sources<'m>,
    /// The values of the variables of the root module.
    pub inputs: HashMap<String, Val>,
    pub workspace: Option<&'m str>,
    instances: Vec<Instance<'m>>,
    pub resources: Vec<Resource>,
    bodies: Vec<Option<(&'m Blocks, Scope)>>,
    known: HashMap<(usize, String), Val>,
    /// Templates and documents that expressions read.
    pub read: Vec<std::sync::Arc<str>>,
    /// The expressions that may still be evaluated, and those in progress.
    pub fuel: usize,
    pub depth: usize,
}

impl<'m> Graph<'m> {
    pub(super) fn new(sources: &'m Sources<'m>, root: &'m Module) -> Self {
        Self {
            sources,
            inputs: HashMap::new(),
            workspace: sources.environment,
            instances: vec![Instance { module: root, path: Vec::new(), call: None, outline: None, doubt: None }],
            resources: Vec::new(),
            bodies: Vec::new(),
            known: HashMap::new(),
            read: Vec::new(),
            fuel: 2_000_000,
            depth: 0,
        }
    }

    /// Creates all resources, and evaluates the settings of those that matter.
    pub(super) fn expand(&mut self) {
        let mut next = 0;
        while let Some(module) = self.instances.get(next).map(|instance| instance.module) {
            let others = if next == 0 { module.other_environments(self.sources.environment) } else { Vec::new() };
            for (name, blocks) in &module.blocks {
                let (kind, label) = name.rsplit_once('.').unwrap_or_default();
                if kind == "module" && !others.contains(&label) || Kind::from_type(kind) != Kind::Other {
                    self.named(next, name, blocks[0].1.place(&blocks[0].0));
                }
            }
            next += 1;
        }
        let mut next = 0;
        while let Some(body) = self.bodies.get(next).cloned() {
            if let Some((blocks, scope)) = body.filter(|_| self.resources[next].kind != Kind::Other) {
                let all = blocks.iter().rev().map(|(block, lines)| self.body(&block.body, &scope.within(lines)));
                let pairs: Vec<(String, Val)> = all.flatten().collect_vec();
                self.resources[next].settings = Val::map(pairs, self.resources[next].place.clone());
            }
            next += 1;
        }
    }

    /// The local modules in use.
    pub(super) fn modules(&self) -> impl Iterator<Item = &'m Module> {
        self.instances.iter().filter(|instance| instance.outline.is_none()).map(|instance| instance.module)
    }

    pub(super) fn place(&self, scope: &Scope, item: &impl hcl_edit::Span) -> Place {
        self.instances[scope.instance].outline.clone().unwrap_or_else(|| scope.lines.place(item))
    }

    /// The folder of a module, from that of the root module.
    pub(super) fn folder(&self, instance: usize) -> &'m str {
        &self.instances[instance].module.folder
    }

    /// The value of `var.size`, `local.tags`, `module.db`, `output.url` or a resource.
    pub(super) fn named(&mut self, instance: usize, name: &str, used: Place) -> Val {
        let key = (instance, name.to_owned());
        if let Some(value) = self.known.get(&key) {
            return value.clone();
        }
        self.known.insert(key.clone(), Val::unknown("the value depends on itself", used.clone()));
        let module = self.instances[instance].module;
        let scope = |lines: &Rc<Lines>| Scope { instance, lines: lines.clone(), names: Vec::new() };
        let (kind, label) = name.rsplit_once('.').unwrap_or_default();
        let value = match (kind, module.blocks.get(name)) {
            ("var", blocks) => Some(self.variable(instance, label, blocks, used.clone())),
            ("local", _) => module.locals.get(label).map(|(value, lines)| self.eval(value, &scope(lines))),
            ("output", blocks) => {
                // An outline has one output for all that are addresses of its main resource.
                let blocks = blocks.or_else(|| module.blocks.get("output.*").filter(|_| registry::is_address(label)));
                blocks.and_then(|b| attribute(b, "value")).map(|(value, lines)| self.eval(value, &scope(lines)))
            }
            (_, blocks) => blocks.map(|blocks| self.copies(kind, label, blocks, &scope(&blocks[0].1))),
        };
        let value = value.unwrap_or_else(|| Val::unknown(format!("no file that was read defines {name}"), used));
        self.known.insert(key, value.clone());
        value
    }

    /// All inputs of the outline of a module of the registry.
    pub(super) fn all_inputs(&mut self, instance: usize, place: Place) -> Val {
        let call = self.instances[instance].call.as_ref().map(|(blocks, _)| *blocks);
        let keys = call.into_iter().flatten().flat_map(|(block, _)| block.body.attributes()).map(|a| a.key.as_str());
        let inputs = keys.filter(|key| !META.contains(key));
        let pairs = inputs.map(|key| (key, self.named(instance, &format!("var.{key}"), place.clone()))).collect_vec();
        Val::map(pairs, place)
    }

    fn variable(&mut self, instance: usize, name: &str, blocks: Option<&'m Blocks>, used: Place) -> Val {
        let given = match self.instances[instance].call.clone() {
            Some((call, outer)) => attribute(call, name).map(|(value, lines)| self.eval(value, &outer.within(lines))),
            None => self.inputs.get(name).cloned(),
        };
        if self.instances[instance].outline.is_some() {
            return given.unwrap_or_else(|| Val::new(Data::Null, used));
        }
        let scope = |lines: &Rc<Lines>| Scope { instance, lines: lines.clone(), names: Vec::new() };
        let setting = |key: &str| blocks.and_then(|blocks| attribute(blocks, key));
        let nullable = setting("nullable").is_none_or(|(value, _)| value.as_bool() != Some(false));
        let value = given.filter(|value| nullable || !value.is_null()).or_else(|| {
            let default = setting("default").map(|(value, lines)| self.eval(value, &scope(lines)))?;
            let Some(text) = default.scalar().filter(|_| instance == 0) else { return Some(default) };
            let value = environment_value(name, &text, &[], self.sources.environment)?;
            Some(if value == text { default } else { Val::text(value, default.place) })
        });
        let declared = blocks.map_or(used, |blocks| blocks[0].1.place(&blocks[0].0));
        let value = value.unwrap_or_else(|| Val::unknown(format!("no file sets var.{name}"), declared));
        match setting("type") {
            Some((kind, lines)) => self.typed(value, kind, &scope(lines)),
            None => value,
        }
    }

    /// Fills in the attributes that a type declares as `optional`.
    fn typed(&mut self, value: Val, kind: &Expression, scope: &Scope) -> Val {
        let Some((call, inner)) = kind.as_func_call().and_then(|call| Some((call, call.args.get(0)?))) else {
            return value;
        };
        let place = value.place.clone();
        match (call.name.name.as_str(), &value.data) {
            ("optional", Data::Null) => match call.args.get(1).map(|default| self.eval(default, scope)) {
                Some(default) => self.typed(default, inner, scope),
                None => value,
            },
            ("optional", _) => self.typed(value, inner, scope),
            ("list" | "set", Data::List(items)) => {
                Val::list(items.iter().map(|item| self.typed(item.clone(), inner, scope)), place)
            }
            ("map", Data::Map(pairs)) => {
                Val::map(pairs.iter().map(|(key, item)| (key, self.typed(item.clone(), inner, scope))), place)
            }
            ("object", Data::Map(pairs)) => {
                let mut pairs = pairs.to_vec();
                for (key, kind) in inner.as_object().into_iter().flatten() {
                    let Some(key) = key.as_ident().map(hcl_edit::Ident::as_str) else { continue };
                    let item = value.get(key).cloned().unwrap_or_else(|| Val::new(Data::Null, place.clone()));
                    pairs.push((key.to_owned(), self.typed(item, kind.expr(), scope)));
                }
                Val::map(pairs, place)
            }
            _ => value,
        }
    }

    /// The instances of a resource or module: one, a list for `count`, or a map for `for_each`.
    fn copies(&mut self, kind: &str, label: &str, blocks: &'m Blocks, scope: &Scope) -> Val {
        let place = self.place(scope, &blocks[0].0);
        let mut meta = |key: &str| attribute(blocks, key).map(|(value, lines)| self.eval(value, &scope.within(lines)));
        let (count, each) = (meta("count"), meta("for_each"));
        let mut one = |key: Option<&str>, name: &str, value: Val, doubt: Option<Open>| {
            let mut scope = scope.clone();
            scope.names.push((name.to_owned(), value));
            let mut path = self.instances[scope.instance].path.clone();
            path.push(label.to_owned());
            path.extend(key.map(ToOwned::to_owned));
            let doubt = doubt.or_else(|| self.instances[scope.instance].doubt.clone());
            self.create(kind, path, blocks, scope, doubt)
        };
        let pair = |key: Val, value: Val| Val::map([("key", key), ("value", value)], place.clone());
        if let Some(count) = count {
            let Some(n) = count.as_number().filter(|n| *n <= MOST_COPIES as f64) else {
                return one(None, "count", count.clone(), Some(count.open()));
            };
            let copy = |i: usize| {
                let index = Val::map([("index", Val::new(Data::Number(i as f64), place.clone()))], place.clone());
                one((n > 1.0).then(|| format!("{label}-{i}")).as_deref(), "count", index, None)
            };
            return Val::list((0..n as usize).map(copy), place.clone());
        }
        let Some(each) = each else { return one(None, "", Val::new(Data::Null, place.clone()), None) };
        let pairs: Option<Vec<(String, Val)>> = match &each.data {
            Data::Map(pairs) => Some(pairs.to_vec()),
            Data::List(items) => items.iter().map(|item| Some((item.scalar()?, item.clone()))).collect(),
            _ => None,
        };
        let Some(pairs) = pairs.filter(|pairs| pairs.len() <= MOST_COPIES) else {
            let unknown = Val::derived(std::slice::from_ref(&each), place.clone());
            return one(None, "each", unknown, Some(each.open()));
        };
        let copy = |(key, value): (String, Val)| {
            let copy = one(Some(&key), "each", pair(Val::text(&*key, place.clone()), value), None);
            (key, copy)
        };
        Val::map(pairs.into_iter().map(copy), place.clone())
    }

    fn create(&mut self, kind: &str, path: Vec<String>, blocks: &'m Blocks, scope: Scope, doubt: Option<Open>) -> Val {
        let place = self.place(&scope, &blocks[0].0);
        if self.resources.len() + self.instances.len() > MOST_RESOURCES {
            self.fuel = 0;
            return Val::unknown("the module has too many resources", place);
        }
        let mut kind = if kind == "module" { Kind::Unread } else { Kind::from_type(kind) };
        if kind == Kind::Unread {
            let source = attribute(blocks, "source").and_then(|(source, _)| source.as_str()).unwrap_or_default();
            let local = source.starts_with('.').then(|| below(self.folder(scope.instance), source));
            let local = local.and_then(|folder| self.sources.modules.get(&folder));
            let outline = registry::name(source).and_then(|name| self.sources.registry.get(name.as_str()));
            if let Some(module) = local.or(outline).filter(|_| path.len() < 2 * DEEPEST_MODULE) {
                let outline = local.is_none().then(|| place.clone());
                self.instances.push(Instance { module, path, call: Some((blocks, scope)), outline, doubt });
                return Val::new(Data::Module(self.instances.len() - 1), place);
            }
            if registry::runs_nothing(source) {
                kind = Kind::Other;
            }
        }
        self.resources.push(Resource { doubt, ..Resource::new(kind, path, place.clone()) });
        self.bodies.push(Some((blocks, scope)));
        Val::new(Data::Resource(self.resources.len() - 1), place)
    }

    /// An attribute of a resource: a number or truth value that it states, else a reference to it.
    pub(super) fn resource_attribute(&mut self, resource: usize, key: &str, place: Place) -> Val {
        let body = self.bodies[resource].clone().filter(|_| self.resources[resource].kind != Kind::Unread);
        let stated = body.and_then(|(blocks, scope)| {
            let (value, lines) = attribute(blocks, key)?;
            Some(self.eval(value, &scope.within(lines)))
        });
        let other = self.resources[resource].kind == Kind::Other;
        let usable = |value: &Val| matches!(value.data, Data::Number(_) | Data::Bool(_)) || other && value.is_known();
        stated.filter(usable).unwrap_or_else(|| Val::reference(resource, place))
    }

    /// The attributes of a block, and a list for each type of block within it.
    fn body(&mut self, body: &Body, scope: &Scope) -> Vec<(String, Val)> {
        let (mut out, mut nested) = (Vec::new(), BTreeMap::<&str, Vec<Val>>::new());
        for structure in body {
            match structure {
                Structure::Attribute(one) => match one.key.as_str() {
                    "tags" | "depends_on" | "for_each" | "provider" | "providers" | "source" => {}
                    "ignore_changes" => {
                        let names =
                            one.value.as_array().map_or_else(|| vec![&one.value], |all| all.iter().collect_vec());
                        let place = self.place(scope, one);
                        let names = names.into_iter().filter_map(Expression::as_variable);
                        let names = Val::list(names.map(|name| Val::text(name.as_str(), place.clone())), place.clone());
                        out.push(("ignore_changes".to_owned(), names));
                    }
                    // In an outline, this passes the inputs on that have the name of an attribute.
                    "_" => out.extend(self.eval(&one.value, scope).entries().iter().cloned()),
                    key => out.push((key.to_owned(), self.eval(&one.value, scope))),
                },
                Structure::Block(block) if block.ident.as_str() == "dynamic" => {
                    let name = block.labels.first().map_or("", |label| label.as_str());
                    nested.entry(name).or_default().extend(self.dynamic(name, block, scope));
                }
                Structure::Block(block) => {
                    let value = Val::map(self.body(&block.body, scope), self.place(scope, block));
                    nested.entry(block.ident.as_str()).or_default().push(value);
                }
            }
        }
        let lists = nested.into_iter().filter_map(|(name, all)| Some((name, all.first()?.place.clone(), all)));
        out.extend(lists.map(|(name, place, all)| (name.to_owned(), Val::list(all, place))));
        out
    }

    fn dynamic(&mut self, name: &str, block: &Block, scope: &Scope) -> Vec<Val> {
        let (Some(each), Some(content)) =
            (block.body.get_attribute("for_each"), block.body.get_blocks("content").next())
        else {
            return Vec::new();
        };
        let iterator = block.body.get_attribute("iterator").and_then(|one| one.value.as_variable());
        let (each, place) = (self.eval(&each.value, scope), self.place(scope, content));
        let mut one = |element: Val| {
            let mut scope = scope.clone();
            scope.names.push((iterator.map_or(name, |name| name.as_str()).to_owned(), element));
            Val::map(self.body(&content.body, &scope), place.clone())
        };
        match super::expression::elements(&each) {
            Some(all) => all
                .into_iter()
                .take(MOST_COPIES)
                .map(|(k, v)| one(Val::map([("key", k), ("value", v)], place.clone())))
                .collect_vec(),
            None => vec![Val::derived(&[each.clone(), one(each)], place.clone())],
        }
    }
}
