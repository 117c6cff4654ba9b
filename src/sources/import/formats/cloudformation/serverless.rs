//! The Serverless Framework: its functions with their events, beside its own resources of CloudFormation. A variable
//! that is not a plain `${self:path}` leaves its setting open, and no plugin runs.

use std::collections::HashMap;

use super::sam;
use super::template::Expansion;
use crate::collect::CollectVec;
use crate::sources::import::doc::Node;
use crate::sources::import::formats::cloud::{Data, Kind, Resource, Val};
use crate::sources::import::source::Place;

pub(super) fn is_service(file: &str) -> bool {
    matches!(file.rsplit('/').next(), Some("serverless.yml" | "serverless.yaml"))
}

/// The keys at the top that the framework itself defines.
const OWN_KEYS: &str = "service app org provider functions resources layers plugins custom package params stages build \
    outputs state console dashboard licenseKey projectDir frameworkVersion useDotenv configValidationMode \
    deprecationNotificationMode disabledDeprecations variablesResolutionMode unresolvedVariablesNotificationMode";

/// The place of a part that only a plugin or a component can deploy. `is_empty` says that nothing else was found.
pub(super) fn of_plugins(root: Node<'_>, is_empty: bool) -> Option<Place> {
    let plugins = root.get("plugins").filter(|all| all.is_map() || all.items().next().is_some());
    let by = plugins.or_else(|| root.get("component"))?;
    // Such prefixes mark a block that only holds anchors.
    let is_foreign = |(key, node): &(&str, Node<'_>)| {
        node.is_map()
            && !key.starts_with("x-")
            && !key.starts_with(['.', '_'])
            && !OWN_KEYS.split_whitespace().any(|own| own == *key)
    };
    root.entries().into_iter().find(is_foreign).map(|(_, node)| node).or(is_empty.then_some(by)).map(Node::key_place)
}

/// A value with the settings that it refers to, for one stage.
fn resolved(value: &Val, root: Node<'_>, stage: &str) -> Val {
    let place = value.place.clone();
    match &value.data {
        Data::Map(pairs) => Val::map(pairs.iter().map(|(key, inner)| (key, resolved(inner, root, stage))), place),
        Data::List(items) => Val::list(items.iter().map(|inner| resolved(inner, root, stage)), place),
        Data::Text(text) => {
            let stages = ["${sls:stage}", "${opt:stage}", "${self:provider.stage}"];
            let text = stages.iter().fold(text.to_string(), |text, name| text.replace(name, stage));
            let target = text.strip_prefix("${self:").and_then(|rest| root.at(rest.strip_suffix('}')?));
            target.filter(|node| node.text().is_some()).map_or_else(|| value.clone(), Val::from_node)
        }
        _ => value.clone(),
    }
}

/// An event as SAM would state it.
fn event(kind: &str, value: &Val, provider: Option<&Val>) -> Option<Val> {
    let place = || value.place.clone();
    let (kind, key) = match kind {
        "sqs" => ("SQS", "Queue"),
        "sns" => ("SNS", "Topic"),
        "http" if value.boolean("async").stated() != Some(true) => ("Api", "Path"),
        "httpApi" => ("HttpApi", "Path"),
        _ => return None,
    };
    let own = value.entries().iter().filter(|(name, _)| ["batchSize", "enabled"].contains(&name.as_str())).cloned();
    let shared = || provider?.find("apiGateway.timeoutInMillis").stated().filter(|_| kind == "Api");
    let timeout = value.get("timeoutInMillis").or_else(shared).map(|ms| ("TimeoutInMillis".to_owned(), ms.clone()));
    let scaling = |most: &Val| ("ScalingConfig".to_owned(), Val::map([("MaximumConcurrency", most.clone())], place()));
    let own = own.chain(timeout).chain(value.get("maximumConcurrency").map(scaling));
    let properties = Val::map(own.chain([(key.to_owned(), value.get("arn").unwrap_or(value).clone())]), place());
    Some(Val::map([("Type", Val::text(kind, place())), ("Properties", properties)], place()))
}

/// The resources of a service, and the places of the parts that lie in other files. `lists` hold its functions.
pub(super) fn resources<'d>(root: Node<'d>, lists: &[Node<'d>], wanted: Option<&str>) -> (Vec<Resource>, Vec<Place>) {
    let templates = [];
    let own = root.get("resources").filter(|node| node.is_map());
    let mut expansion = Expansion::new(&templates, own.unwrap_or(root), HashMap::new(), wanted);
    let stage = wanted.unwrap_or(
        if root.at("custom").is_some_and(|all| Val::from_node(all).written().contains("\"production\"")) {
            "production"
        } else {
            "prod"
        },
    );
    let provider = root.get("provider").map(|node| expansion.eval(node, 0));
    let mut implicit = sam::Implicit::default();
    let functions = lists.iter().flat_map(|list| list.entries()).collect_vec();
    for (name, node) in &functions {
        let (function, place) = (expansion.eval(*node, 0), node.key_place());
        let shared = |key: &str| provider.as_ref().and_then(|all| all.get(key));
        let variables =
            [shared("environment"), function.get("environment")].into_iter().flatten().flat_map(Val::entries);
        let events = function
            .all("events")
            .into_iter()
            .flat_map(Val::entries)
            .filter_map(|(kind, value)| event(kind, value, provider.as_ref()));
        let usual = Val::new(Data::Number(6.0), place.clone());
        let settings = [
            ("timeout", function.get("timeout").or(shared("timeout")).cloned().or(Some(usual))),
            ("ReservedConcurrentExecutions", function.get("reservedConcurrency").cloned()),
            (
                "Environment",
                Some(Val::map([("Variables", Val::map(variables.cloned(), place.clone()))], place.clone())),
            ),
            ("Events", Some(Val::map(events.enumerate().map(|(i, one)| (i.to_string(), one)), place.clone()))),
        ];
        let settings = Val::map(settings.into_iter().filter_map(|(key, value)| Some((key, value?))), place.clone());
        expansion
            .resources
            .push(Resource { settings, ..Resource::new(Kind::Function, vec![(*name).to_owned()], place) });
        let at = expansion.resources.len() - 1;
        sam::function(&mut expansion.resources, at, None, &mut implicit);
    }
    let mut all = expansion.resources;
    for resource in &mut all {
        resource.settings = resolved(&resource.settings, root, stage);
    }
    let parts = lists.iter().copied().chain(root.get("resources")).chain(functions.iter().map(|(_, node)| *node));
    (all, parts.filter(|node| !node.is_map() && !node.is_null()).map(Node::place).collect_vec())
}
