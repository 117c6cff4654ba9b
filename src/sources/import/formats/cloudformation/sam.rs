//! The transform of the Serverless Application Model: globals, and the resources that the events of a function create.

use std::collections::HashMap;

use crate::sources::import::formats::cloud::{Data, Kind, Resource, Val};

/// The APIs that SAM creates for events that name none.
#[derive(Default)]
pub(super) struct Implicit(HashMap<Kind, usize>);

/// The settings of a resource over the global ones: maps are merged, lists are joined, other values replaced.
fn merged(global: &Val, own: &Val) -> Val {
    match (&global.data, &own.data) {
        (_, Data::Null) => global.clone(),
        (Data::List(a), Data::List(b)) => Val::list(a.iter().chain(b.iter()).cloned(), own.place.clone()),
        (Data::Map(shared), Data::Map(pairs)) => {
            let pair = |(key, value): &(String, Val)| {
                (key.clone(), global.get(key).map_or_else(|| value.clone(), |g| merged(g, value)))
            };
            Val::map(shared.iter().cloned().chain(pairs.iter().map(pair)), own.place.clone())
        }
        _ => own.clone(),
    }
}

pub(super) fn function(all: &mut Vec<Resource>, i: usize, globals: Option<&Val>, implicit: &mut Implicit) {
    if let Some(global) = globals.and_then(|globals| globals.get("Function")) {
        all[i].settings = merged(global, &all[i].settings);
    }
    let (path, doubt, events) = (all[i].path.clone(), all[i].doubt.clone(), all[i].settings.get("Events").cloned());
    for (_, event) in events.iter().flat_map(Val::entries) {
        let place = event.place.clone();
        let function = Val::reference(i, place.clone());
        let properties = event.get("Properties").map_or(&[][..], Val::entries);
        let property = |key: &str| event.get("Properties").and_then(|all| all.get(key)).cloned();
        let mut add = |kind: Kind, path: Vec<String>, more: Vec<(&str, Val)>| {
            let pairs = properties.iter().cloned().chain(more.into_iter().map(|(key, value)| (key.to_owned(), value)));
            let settings = Val::map(pairs, place.clone());
            all.push(Resource { settings, doubt: doubt.clone(), ..Resource::new(kind, path, place.clone()) });
            all.len() - 1
        };
        match (event.word("Type").stated().as_deref(), property("Queue"), property("Topic")) {
            (Some("sqs"), Some(queue), _) => {
                add(Kind::EventSource, path.clone(), vec![("EventSourceArn", queue), ("FunctionName", function)]);
            }
            (Some("sns"), _, Some(topic)) => {
                add(Kind::Subscription, path.clone(), vec![("TopicArn", topic), ("Endpoint", function)]);
            }
            (Some(word @ ("api" | "httpapi")), ..) => {
                let (kind, name) = if word == "api" { (Kind::RestApi, "Api") } else { (Kind::HttpApi, "HttpApi") };
                let api = property("RestApiId").or_else(|| property("ApiId")).unwrap_or_else(|| {
                    let path = [&path[..path.len() - 1], &[name.to_owned()]].concat();
                    Val::reference(
                        *implicit.0.entry(kind).or_insert_with(|| add(kind, path, Vec::new())),
                        place.clone(),
                    )
                });
                add(Kind::Integration, path.clone(), vec![("ApiId", api), ("Uri", function)]);
            }
            _ => {}
        }
    }
}
