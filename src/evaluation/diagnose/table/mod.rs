//! The data of the trees, the general questions and the triage. `rank` and `next` evaluate the answers.

mod backlog;
mod common;
mod divergence;
mod herd;
mod hot_partition;
pub(crate) mod precautions;
pub(crate) mod prompts;
mod quorum_loss;
mod retry_storm;
mod split_brain;
mod tail_latency;

use super::record::{Entry, Tree};

/// Every tree, in the order of their ids.
pub static TREES: [&Tree; 9] = [
    &split_brain::TREE,
    &hot_partition::TREE,
    &retry_storm::TREE,
    &tail_latency::TREE,
    &divergence::TREE,
    &quorum_loss::TREE,
    &herd::TREE,
    &backlog::TREE,
    &common::TREE,
];

/// The general questions; *yes* opens a tree. An answer also counts for the equivalent question of that tree.
pub static ENTRIES: [Entry; 6] = [
    Entry {
        id: "5.q1",
        text: "Is a resource at its configured limit (threads, connections, quota) while the CPU is not full?",
        opens: "5.8",
        same_as: Some("5.8.q6"),
    },
    Entry {
        id: "5.q2",
        text: "Do DNS lookups, or calls to the coordination or discovery service, fail or time out?",
        opens: "5.6",
        same_as: None,
    },
    Entry {
        id: "5.q3",
        text: "Did many clients, nodes or waiting requests return at the same time?",
        opens: "5.7",
        same_as: None,
    },
    Entry {
        id: "5.q4",
        text: "Did serving capacity drop before errors increased, with unchanged demand?",
        opens: "5.3",
        same_as: None,
    },
    Entry {
        id: "5.q5",
        text: "Do many requests wait for one lock while the CPU is not full?",
        opens: "5.4",
        same_as: Some("5.4.q8"),
    },
    Entry { id: "5.q6", text: "Did a node join, restart or get rebuilt shortly before?", opens: "5.5", same_as: None },
];
