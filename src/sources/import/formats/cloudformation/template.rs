//! Expands a template into its resources: parameters, conditions, mappings, functions and nested stacks.

use std::collections::HashMap;

use super::sam;
use crate::collect::CollectVec;
use crate::sources::import::doc::{Node, UNKNOWN};
use crate::sources::import::formats::cloud::{Data, Kind, Resource, Val, environment_value};
use crate::sources::import::source::Place;
use crate::sources::import::text::{below, folder_of, has_ending};

/// Limits for stacks that contain themselves, and for conditions and outputs that refer to each other.
const MOST_STACKS: usize = 200;
const DEEPEST: usize = 96;

/// One use of a template.
struct Instance<'d> {
    root: Node<'d>,
    path: Vec<String>,
    /// The parameters that the parent stack passes.
    given: Option<(usize, Node<'d>)>,
    resources: HashMap<&'d str, usize>,
    children: HashMap<&'d str, usize>,
    conditions: HashMap<String, Val>,
}

pub(super) struct Expansion<'d> {
    templates: &'d [Node<'d>],
    environment: Option<&'d str>,
    /// The parameters of the root stack that files set.
    inputs: HashMap<String, Val>,
    instances: Vec<Instance<'d>>,
    pub resources: Vec<Resource>,
    depth: usize,
    fuel: usize,
}

/// The template of a nested stack: at its relative path, or with the longest common end of its URL.
pub(super) fn nested<'d>(templates: &[Node<'d>], stack: Node<'_>) -> Option<Node<'d>> {
    let location = stack.at("Properties.TemplateURL").or_else(|| stack.at("Properties.Location"))?;
    let text = Val::from_node(location).written();
    let url = text.split('"').rfind(|part| has_ending(part, &[".yaml", ".yml", ".json", ".template"]))?;
    let local = below(folder_of(stack.file()), url);
    let shared =
        |node: &Node<'_>| node.file().rsplit('/').zip(url.rsplit(['/', '}'])).take_while(|(a, b)| a == b).count();
    let others = templates.iter().filter(|node| node.file() != stack.file());
    others
        .clone()
        .find(|node| node.file() == local)
        .or_else(|| others.filter(|n| shared(n) > 0).max_by_key(|n| shared(n)))
        .copied()
}

pub(super) fn is_stack(resource: Node<'_>) -> bool {
    matches!(resource.text_at("Type"), Some("AWS::CloudFormation::Stack" | "AWS::Serverless::Application"))
}

pub(super) fn declared(root: Node<'_>) -> Vec<(&str, Node<'_>)> {
    root.get("Resources").map(Node::entries).unwrap_or_default()
}

impl<'d> Expansion<'d> {
    pub(super) fn new(
        templates: &'d [Node<'d>],
        root: Node<'d>,
        inputs: HashMap<String, Val>,
        environment: Option<&'d str>,
    ) -> Self {
        let mut all = Self {
            templates,
            environment,
            inputs,
            instances: Vec::new(),
            resources: Vec::new(),
            depth: 0,
            fuel: 1_000_000,
        };
        all.declare(root, Vec::new(), None);
        let mut doubts = vec![None; all.instances.len()];
        let mut absent = vec![false; all.instances.len()];
        for instance in 0..all.instances.len() {
            let root = all.instances[instance].root;
            let mut implicit = sam::Implicit::default();
            let globals = root.get("Globals").map(|globals| all.eval(globals, instance));
            for (name, node) in declared(root) {
                let condition = node.text_at("Condition").map(|name| all.condition(name, instance, node.place()));
                let skipped = absent[instance] || condition.as_ref().is_some_and(|c| c.as_bool() == Some(false));
                let doubt =
                    condition.filter(|c| c.as_bool().is_none()).map(|c| c.open()).or_else(|| doubts[instance].clone());
                if let Some(child) = all.instances[instance].children.get(name) {
                    (absent[*child], doubts[*child]) = (skipped, doubt);
                    continue;
                }
                let i = all.instances[instance].resources[name];
                if skipped {
                    all.resources[i].kind = Kind::Other;
                }
                if all.resources[i].kind != Kind::Other {
                    let settings = node.get("Properties").map(|properties| all.eval(properties, instance));
                    all.resources[i].settings = settings.unwrap_or_else(|| Val::new(Data::Null, node.place()));
                    all.resources[i].doubt = doubt;
                    if node.text_at("Type") == Some("AWS::Serverless::Function") {
                        sam::function(&mut all.resources, i, globals.as_ref(), &mut implicit);
                    }
                }
            }
        }
        all
    }

    pub(super) fn files(&self) -> impl Iterator<Item = std::sync::Arc<str>> {
        self.instances.iter().map(|instance| instance.root.place().file)
    }

    /// Gives every resource its number, so that any other one can refer to it.
    fn declare(&mut self, root: Node<'d>, path: Vec<String>, given: Option<(usize, Node<'d>)>) -> usize {
        let at = self.instances.len();
        let (resources, children, conditions) = (HashMap::new(), HashMap::new(), HashMap::new());
        self.instances.push(Instance { root, path, given, resources, children, conditions });
        for (name, node) in declared(root) {
            let path = [self.instances[at].path.clone(), vec![name.to_owned()]].concat();
            let child = is_stack(node).then(|| nested(self.templates, node)).flatten();
            if let Some(child) = child.filter(|_| self.instances.len() < MOST_STACKS) {
                let child = self.declare(child, path, Some((at, node)));
                self.instances[at].children.insert(name, child);
                continue;
            }
            let unread = is_stack(node) || name.starts_with("Fn::");
            let kind = if unread { Kind::Unread } else { Kind::from_type(node.text_at("Type").unwrap_or_default()) };
            self.instances[at].resources.insert(name, self.resources.len());
            self.resources.push(Resource::new(kind, path, node.key_place()));
        }
        at
    }

    pub(super) fn eval(&mut self, node: Node<'d>, instance: usize) -> Val {
        if self.depth > DEEPEST || self.fuel == 0 {
            return Val::unknown("the expression is too long to evaluate", node.place());
        }
        self.depth += 1;
        let entries = node.entries();
        let value = match (node.tag(), entries.as_slice()) {
            (Some(function), _) => {
                let argument = self.plain(node, instance);
                self.function(function, &argument, instance)
            }
            (None, [(key, inner)])
                if *key == "Ref" || key.starts_with("Fn::") || *key == "Condition" && !inner.is_map() =>
            {
                let argument = self.eval(*inner, instance);
                self.function(key.trim_start_matches("Fn::"), &argument, instance)
            }
            _ => self.plain(node, instance),
        };
        self.depth -= 1;
        self.fuel = self.fuel.saturating_sub(1 + value.weight() / 64);
        value
    }

    /// A node without its own tag.
    fn plain(&mut self, node: Node<'d>, instance: usize) -> Val {
        let place = node.place();
        if node.is_list() {
            let items: Vec<Val> = node.items().map(|item| self.eval(item, instance)).collect_vec();
            return Val::list(items, place);
        }
        if node.is_map() {
            let pair = |(key, value): (&str, Node<'d>)| match key {
                "Fn::Transform" => (UNKNOWN.to_string(), Val::unknown("a transform adds settings here", value.place())),
                _ => (key.to_owned(), self.eval(value, instance)),
            };
            return Val::map(node.entries().into_iter().map(pair), place);
        }
        Val::from_node(node)
    }

    fn function(&mut self, name: &str, argument: &Val, instance: usize) -> Val {
        let (args, place) = (argument.items(), argument.place.clone());
        let text = |i: usize| args.get(i)?.scalar();
        let truth = |holds: bool| Val::new(Data::Bool(holds), place.clone());
        let flags = || args.iter().map(Val::as_bool);
        let value = match name {
            "Ref" | "GetAtt" => args
                .iter()
                .map(Val::scalar)
                .collect::<Option<Vec<_>>>()
                .map(|parts| self.named(&parts.join("."), instance, &place)),
            "Sub" => args.first().map(|template| self.substituted(&template.written(), args.get(1), instance, &place)),
            "Join" => text(0)
                .zip(args.get(1).filter(|parts| parts.is_known()))
                .map(|(separator, parts)| parts.joined(&separator, place.clone())),
            "Split" => text(0)
                .zip(text(1))
                .map(|(by, all)| Val::list(all.split(&by).map(|part| Val::text(part, place.clone())), place.clone())),
            "Select" => args
                .get(1)
                .filter(|all| all.is_known())
                .and_then(|all| all.items().get(args[0].as_number()? as usize).cloned()),
            "FindInMap" => {
                let mappings = self.instances[instance].root.get("Mappings");
                let entry = mappings.and_then(|all| (0..3).try_fold(all, |node, i| node.get(&text(i)?)));
                let default =
                    || args.get(3).filter(|_| (0..3).all(|i| text(i).is_some()))?.get("DefaultValue").cloned();
                entry.map(Val::from_node).or_else(default)
            }
            "Condition" => text(0).map(|name| self.condition(&name, instance, place.clone())),
            "If" => text(0).map(|name| {
                let condition = self.condition(&name, instance, place.clone());
                let chosen = condition.as_bool().and_then(|holds| args.get(if holds { 1 } else { 2 }).cloned());
                chosen.unwrap_or_else(|| Val::derived(&[condition, argument.clone()], place.clone()))
            }),
            "Equals" => text(0).zip(text(1)).map(|(a, b)| truth(a == b)),
            "Not" => flags().next().flatten().map(|holds| truth(!holds)),
            "And" | "Or" => {
                let decides = name == "Or";
                let decided = flags().any(|flag| flag == Some(decides));
                (decided || flags().all(|flag| flag.is_some())).then(|| truth(decided == decides))
            }
            "ToJsonString" => Some(argument.clone()),
            "ImportValue" => Some(Val::unknown("another stack exports the value", place.clone())),
            _ => None,
        };
        value.unwrap_or_else(|| Val::derived(args, place))
    }

    fn condition(&mut self, name: &str, instance: usize, place: Place) -> Val {
        if let Some(known) = self.instances[instance].conditions.get(name) {
            return known.clone();
        }
        let unknown = Val::derived(&[], place);
        self.instances[instance].conditions.insert(name.to_owned(), unknown.clone());
        let node = self.instances[instance].root.get("Conditions").and_then(|all| all.get(name));
        let value = node.map_or(unknown, |node| self.eval(node, instance));
        self.instances[instance].conditions.insert(name.to_owned(), value.clone());
        value
    }

    /// A parameter, a resource, an attribute of one, or an output of a nested stack.
    fn named(&mut self, name: &str, instance: usize, place: &Place) -> Val {
        let (first, rest) = name.split_once('.').unwrap_or((name, ""));
        let here = &self.instances[instance];
        if let Some(parameter) = here.root.get("Parameters").and_then(|all| all.get(name)) {
            return self.parameter(name, parameter, instance);
        }
        if let Some(resource) = here.resources.get(first) {
            return Val::reference(*resource, place.clone());
        }
        let output = here.children.get(first).copied().and_then(|child| {
            let outputs = self.instances[child].root.get("Outputs")?;
            Some((outputs.get(rest.strip_prefix("Outputs.")?)?.get("Value")?, child))
        });
        match output {
            Some((value, child)) => self.eval(value, child),
            None if name == "AWS::NoValue" => Val::new(Data::Null, place.clone()),
            None => Val::unknown("the value is known only after a deployment", place.clone()),
        }
    }

    fn parameter(&mut self, name: &str, parameter: Node<'d>, instance: usize) -> Val {
        let unknown = || Val::unknown(format!("no file sets the parameter {name}"), parameter.key_place());
        // The value of such a parameter is a path in the parameter store.
        if parameter.text_at("Type").is_some_and(|kind| kind.starts_with("AWS::SSM::")) {
            return unknown();
        }
        let given = match self.instances[instance].given {
            Some((parent, stack)) => {
                stack.at("Properties.Parameters").and_then(|all| all.get(name)).map(|v| self.eval(v, parent))
            }
            None => self.inputs.get(name).cloned(),
        };
        let default = || {
            let node = parameter.get("Default")?;
            let (text, allowed) = (node.text().unwrap_or_default(), parameter.get("AllowedValues"));
            let allowed: Vec<&str> = allowed.into_iter().flat_map(Node::items).filter_map(Node::text).collect_vec();
            let value = if instance == 0 {
                environment_value(name, text, &allowed, self.environment)?
            } else {
                text.to_owned()
            };
            Some(Val::text(value, node.place()))
        };
        given.filter(|value| !value.is_null()).or_else(default).unwrap_or_else(unknown)
    }

    fn substituted(&mut self, template: &str, own: Option<&Val>, instance: usize, place: &Place) -> Val {
        let (mut parts, mut rest) = (Vec::new(), template);
        while let Some((before, name, after)) = rest
            .split_once("${")
            .and_then(|(before, inside)| inside.split_once('}').map(|(name, after)| (before, name, after)))
        {
            parts.extend((!before.is_empty()).then(|| Val::text(before, place.clone())));
            parts.push(
                own.and_then(|own| own.get(name)).cloned().unwrap_or_else(|| self.named(name.trim(), instance, place)),
            );
            rest = after;
        }
        if let ([only], "") = (parts.as_slice(), rest) {
            return only.clone();
        }
        parts.push(Val::text(rest, place.clone()));
        Val::list(parts, place.clone()).joined("", place.clone())
    }
}
