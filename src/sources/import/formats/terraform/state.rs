//! The output of `terraform show -json` for a state or a plan, in which Terraform has evaluated everything.

use std::collections::HashMap;

use crate::collect::CollectVec;
use crate::order::Order;
use crate::sources::import::doc::Node;
use crate::sources::import::formats::cloud::{Kind, Resource, Val};

pub(super) fn fits(node: Node<'_>) -> bool {
    node.get("terraform_version").is_some() && root(node).is_some()
}

fn root(node: Node<'_>) -> Option<Node<'_>> {
    node.at("planned_values.root_module").or_else(|| node.at("values.root_module"))
}

/// The steps of `module.db["eu"].aws_db_instance.this[0]`, each with its key.
fn steps(address: &str) -> Vec<(&str, Option<&str>)> {
    let (mut out, mut rest) = (Vec::new(), address);
    while !rest.is_empty() {
        let (name, after) = rest.split_at(rest.find(['.', '[']).unwrap_or(rest.len()));
        let key = after.strip_prefix('[').map(|inside| inside.split_once(']').unwrap_or((inside, "")));
        out.push((name, key.map(|(key, _)| key)));
        rest = key.map_or(after, |(_, after)| after).trim_start_matches('.');
    }
    out
}

pub(super) fn resources(node: Node<'_>) -> Vec<Resource> {
    let (mut all, mut open) = (Vec::new(), Vec::from_iter(root(node)));
    while let Some(module) = open.pop() {
        all.extend(module.list("resources").filter(|one| one.text_at("mode") != Some("data")));
        open.extend(module.list("child_modules"));
    }
    all.order_by_key(|one| one.place().line);
    let mut plan = Plan::default();
    for (i, one) in all.iter().enumerate() {
        let address = one.text_at("address").unwrap_or_default();
        plan.instances.entry(address.to_owned()).or_default().push(i);
        if let Some((without_key, _)) = address.strip_suffix(']').and_then(|address| address.rsplit_once('[')) {
            plan.instances.entry(without_key.to_owned()).or_default().push(i);
        }
    }
    let resource = |one: &Node<'_>| {
        let steps = steps(one.text_at("address").unwrap_or_default());
        let names = steps.iter().skip(1).step_by(2).flat_map(|(name, key)| {
            let key = key.filter(|key| *key != "0");
            let key =
                key.map(
                    |key| if key.starts_with('"') { key.trim_matches('"').to_owned() } else { format!("{name}-{key}") },
                );
            [Some((*name).to_owned()), key]
        });
        let kind = Kind::from_type(one.text_at("type").unwrap_or_default());
        let mut resource = Resource::new(kind, names.flatten().collect_vec(), one.place());
        if let Some(values) = one.get("values").filter(|_| kind != Kind::Other) {
            resource.settings = Val::from_node(values);
            if let Some(configuration) = node.at("configuration.root_module") {
                resource.settings = plan.completed(&resource.settings, configuration, &steps);
            }
        }
        resource
    };
    all.iter().map(resource).collect_vec()
}

/// A plan omits the values that are known only after it is applied. Its configuration says what they refer to.
#[derive(Default)]
struct Plan {
    /// The resources of each address, with and without its key.
    instances: HashMap<String, Vec<usize>>,
}

/// A module of the configuration with its address, and the call that gives its inputs.
type Level<'d> = (Node<'d>, String, Option<Node<'d>>);

/// The limit on steps through the inputs and outputs of modules.
const HOPS: usize = 6;

impl Plan {
    fn completed(&self, values: &Val, root: Node<'_>, steps: &[(&str, Option<&str>)]) -> Val {
        let mut levels: Vec<Level<'_>> = vec![(root, String::new(), None)];
        let mut pairs = steps.chunks_exact(2);
        let Some([(kind, _), (name, key)]) = pairs.next_back() else { return values.clone() };
        for pair in pairs {
            let Some(level) = child(&levels, pair[1]) else { return values.clone() };
            levels.push(level);
        }
        let address = format!("{kind}.{name}");
        let block = levels
            .last()
            .and_then(|(module, ..)| module.list("resources").find(|r| r.text_at("address") == Some(&address)));
        match block.and_then(|block| block.get("expressions")) {
            Some(expressions) => self.merged(values, expressions, &levels, *key),
            None => values.clone(),
        }
    }

    fn merged(&self, values: &Val, expressions: Node<'_>, levels: &[Level<'_>], key: Option<&str>) -> Val {
        let mut pairs = values.entries().to_vec();
        for (name, expression) in expressions.entries() {
            let place = values.place.clone();
            let references = || {
                let all = self.references(expression, levels, key, HOPS).into_iter();
                let cause = Val::unknown("the value is known only after a deployment", place.clone());
                Val::derived(
                    &std::iter::once(cause).chain(all.map(|i| Val::reference(i, place.clone()))).collect_vec(),
                    place.clone(),
                )
            };
            let value = match values.get(name) {
                Some(blocks) if expression.is_list() => {
                    let blocks = blocks.items().iter().zip(expression.items());
                    Val::list(blocks.map(|(block, inner)| self.merged(block, inner, levels, key)), place.clone())
                }
                // A map lacks the keys whose values are unknown.
                Some(map) if !map.entries().is_empty() => {
                    Val::map(map.entries().iter().cloned().chain([(String::new(), references())]), place.clone())
                }
                Some(value) if !value.is_null() && value.written() != "{}" => continue,
                _ if expression.get("references").is_none() => continue,
                Some(_) if self.references(expression, levels, key, HOPS).is_empty() => continue,
                _ => references(),
            };
            pairs.push((name.to_owned(), value));
        }
        Val::map(pairs, values.place.clone())
    }

    fn references(&self, expression: Node<'_>, levels: &[Level<'_>], key: Option<&str>, hops: usize) -> Vec<usize> {
        let (Some(hops), Some(((_, prefix, call), outer))) = (hops.checked_sub(1), levels.split_last()) else {
            return Vec::new();
        };
        let texts: Vec<&str> = expression.list("references").filter_map(Node::text).take(64).collect_vec();
        // Terraform lists each reference again without its last step.
        let is_prefix = |text: &str| {
            texts.iter().any(|other| other.strip_prefix(text).is_some_and(|rest| rest.starts_with(['.', '['])))
        };
        let mut out = Vec::new();
        for text in texts.iter().filter(|text| !is_prefix(text)) {
            match steps(text).as_slice() {
                [("var", _), (name, _), ..] => {
                    let input = call.and_then(|call| call.get("expressions")?.get(name));
                    out.extend(input.into_iter().flat_map(|input| self.references(input, outer, None, hops)));
                }
                [("module", _), module, (output, _), ..] => {
                    let Some(level) = child(levels, *module) else { continue };
                    let Some(value) = level.0.get("outputs").and_then(|all| all.get(output)?.get("expression")) else {
                        continue;
                    };
                    out.extend(self.references(value, &[levels, &[level]].concat(), None, hops));
                }
                [(kind, _), (name, own), ..] => {
                    let address = format!("{prefix}{kind}.{name}");
                    let keyed = own.or(key).and_then(|key| self.instances.get(&format!("{address}[{key}]")));
                    out.extend(keyed.or_else(|| self.instances.get(&address)).into_iter().flatten());
                }
                _ => {}
            }
        }
        out
    }
}

fn child<'d>(levels: &[Level<'d>], (name, key): (&str, Option<&str>)) -> Option<Level<'d>> {
    let (module, prefix, _) = levels.last()?;
    let call = module.get("module_calls")?.get(name)?;
    let key = key.map(|key| format!("[{key}]")).unwrap_or_default();
    Some((call.get("module")?, format!("{prefix}module.{name}{key}."), Some(call)))
}
