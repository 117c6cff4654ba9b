//! SQS and SNS: who sends, who receives, and what happens to a message that is slow or fails.

use std::collections::{BTreeMap, HashSet};

use super::compute::Mention;
use super::{Cloud, Kind, Val};
use crate::collect::CollectVec;
use crate::model::brief::{Confidence, Value};
use crate::sources::import::formats::lookup::Lookup;
use crate::sources::import::resources::About;
use crate::sources::import::source::Place;

/// A service that receives from a queue, with the mapping of Lambda if there is one.
struct Consumer {
    service: usize,
    mapping: Option<usize>,
    place: Place,
}

pub(super) fn read(cloud: &mut Cloud<'_>, mentions: &[Mention]) {
    let stack = cloud.stack;
    let mut consumers: BTreeMap<usize, Consumer> = BTreeMap::new();
    for mapping in stack.of_kind(Kind::EventSource) {
        let Some(service) = stack.target(mapping, "function_name", Kind::Function) else { continue };
        if cloud.settings(mapping).boolean("enabled").get() == Ok(Some(false)) {
            continue;
        }
        for (queue, place) in stack.targets(mapping, "event_source_arn", |kind| kind == Kind::Queue) {
            consumers.entry(queue).or_insert(Consumer { service, mapping: Some(mapping), place });
        }
    }
    for Mention { service, channel, place } in mentions {
        if stack.resources[*service].kind == Kind::ContainerService && may_receive(cloud, *service, *channel) {
            consumers.entry(*channel).or_insert(Consumer { service: *service, mapping: None, place: place.clone() });
        }
    }
    let unassigned = stack.of_kind(Kind::Redrive).find(|r| stack.target(*r, "queue_url", Kind::Queue).is_none());
    let redrives: Vec<(usize, Lookup<Val>)> =
        stack.of_kind(Kind::Queue).map(|i| (i, redrive(cloud, i, unassigned))).collect_vec();
    let dead = redrives.iter().filter_map(|(_, policy)| policy.clone().stated());
    let dead: HashSet<usize> = dead.flat_map(|policy| stack.named(&policy, false)).collect();
    for (i, policy) in redrives.into_iter().filter(|(i, _)| !dead.contains(i) || consumers.contains_key(i)) {
        queue(cloud, i, consumers.get(&i), Some(policy).filter(|_| !dead.contains(&i)));
    }
    for Mention { service, channel, place } in mentions {
        for end in receivers(cloud, *channel) {
            let consumer = consumers.get(&end).map(|consumer| consumer.service);
            let to = consumer.unwrap_or(end);
            if to == *service || !cloud.workloads.contains_key(&to) {
                continue;
            }
            // A service that also calls the consumer directly waits for that call.
            if cloud.linked.contains(&(cloud.party(*service), cloud.party(to))) {
                continue;
            }
            let (about, id) = (cloud.link(*service, to, place.clone(), Confidence::High), cloud.reference(end));
            let mut fields = cloud.writer(about, *service, "AWS");
            fields.stated("async", true, place.clone());
            if consumer.is_some() {
                fields.stated("queue", id, place.clone());
            }
        }
    }
}

/// The queues and functions that get what is sent to a queue or topic.
fn receivers(cloud: &Cloud<'_>, channel: usize) -> Vec<usize> {
    let stack = cloud.stack;
    if stack.resources[channel].kind == Kind::Queue {
        return vec![channel];
    }
    let subscriptions = stack.referrers(channel, Kind::Subscription, "topic_arn").into_iter().chain([channel]);
    let ends =
        |i| stack.targets(i, "endpoint|Subscription.Endpoint", |kind| matches!(kind, Kind::Queue | Kind::Function));
    subscriptions.flat_map(ends).map(|(end, _)| end).collect_vec()
}

/// Whether the role of a task names the permission to receive from a queue. Senders often hold `sqs:*` too.
fn may_receive(cloud: &Cloud<'_>, service: usize, queue: usize) -> bool {
    let stack = cloud.stack;
    let task = stack.target(service, "task_definition", Kind::TaskDefinition);
    let Some(role) = task.and_then(|task| stack.target(task, "task_role_arn", Kind::Role)) else { return false };
    let mut open = stack.referrers(role, Kind::Policy, "role|roles|RoleName");
    open.push(role);
    let (mut seen, mut allowed) = (HashSet::new(), false);
    while let Some(i) = open.pop() {
        if !seen.insert(i) {
            continue;
        }
        let settings = cloud.settings(i);
        open.extend(
            settings.mentions().into_iter().filter(|i| stack.resources.get(*i).is_some_and(|r| r.kind == Kind::Policy)),
        );
        for document in
            settings.all("policy|inline_policy.policy").into_iter().map(Val::decoded).chain([settings.clone()])
        {
            document.walk(&mut |statement| {
                let receives = |action: &&Val| action.scalar().as_deref() == Some("sqs:ReceiveMessage");
                allowed |= statement.all("action|actions").iter().any(receives)
                    && statement.all("resource|resources").iter().any(|v| stack.named(v, false).contains(&queue));
            });
        }
    }
    allowed && stack.resources[queue].kind == Kind::Queue
}

/// The redrive policy of a queue, which Terraform may state in a resource of its own.
fn redrive(cloud: &Cloud<'_>, i: usize, unassigned: Option<usize>) -> Lookup<Val> {
    let stack = cloud.stack;
    let apart = stack.referrers(i, Kind::Redrive, "queue_url").first().copied();
    let unassigned = unassigned.and_then(|r| cloud.settings(r).find("queue_url").stated()).map(Val::open);
    let policy = cloud.settings(apart.unwrap_or(i)).find("redrive_policy").map(Val::decoded);
    // The state holds an empty text for a queue without a policy.
    let policy = policy.filter(|policy| !policy.is_known() || !policy.entries().is_empty());
    policy.unless(unassigned).unless(stack.unread_for(i))
}

pub(super) fn ordering(is_kept: bool) -> &'static str {
    if is_kept { "per_key" } else { "none" }
}

/// `policy` is none for a dead-letter queue, which needs no further one.
fn queue(cloud: &mut Cloud<'_>, i: usize, consumer: Option<&Consumer>, policy: Option<Lookup<Val>>) {
    let (settings, place) = (cloud.settings(i), cloud.place(i));
    let on = consumer.map(|consumer| (cloud.reference(consumer.service), consumer.place.clone()));
    let mapping = consumer.and_then(|consumer| consumer.mapping).map(|mapping| cloud.settings(mapping));
    let mut fields = cloud.writer(About::Entity(format!("queue.{}", cloud.reference(i))), i, "Amazon SQS");
    fields.stated("kind", "broker_queue", place);
    fields.set_or("visibility", settings.seconds("visibility_timeout_seconds|VisibilityTimeout").span(), "30s");
    fields.set_or("max_age", settings.seconds("message_retention_seconds|MessageRetentionPeriod").span(), "4d");
    fields.set_or("ordering", settings.boolean("fifo_queue").map(ordering), "none");
    let Some((service, place)) = on else { return };
    fields.stated("on", service, place);
    if let Some(mapping) = mapping {
        fields.set("consumers", mapping.count("scaling_config.maximum_concurrency").filter(|n| *n > 0).whole());
        fields.set_or("batch", mapping.count("batch_size").whole(), 10);
    }
    let Some(policy) = policy else { return };
    let receives = policy
        .clone()
        .and_then(|policy, place| policy.count("maxReceiveCount").or(|| Lookup::Stated(10, place)).whole());
    fields.set_or(
        "dlq",
        policy.and_then(|p, place| if p.is_known() { Lookup::Stated(true, place) } else { Lookup::Open(p.open()) }),
        false,
    );
    fields.set_or("max_receives", receives, Value::from("unbounded"));
}
