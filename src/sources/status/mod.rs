//! The status of the members of a store: the output of their commands, one file for each.
//!
//! ```text
//! text -> rows of named values -> a member with its role and its history
//!         rows                    postgresql, mysql, redis
//! ```
//!
//! A file may hold the commands too, with their passwords. Only positions are kept, and no text of it reaches an output.

mod gtid;
mod history;
mod mysql;
mod postgresql;
mod redis;
mod rows;

pub(crate) use history::{History, Surplus};

use crate::model::brief::StoreProduct;
use crate::text::join;
use rows::Output;

use crate::collect::CollectVec;

#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Role {
    Leader,
    Replica,
    /// It neither accepts writes nor has a source, as a leader that first aid has fenced.
    ReadOnly,
    Unknown,
}

/// One member, named by its file.
#[derive(Debug, Clone)]
pub(crate) struct Member {
    pub name: String,
    pub role: Role,
    /// Its data, with the part that it has received but not applied; `None` if its file does not show that.
    pub history: Option<History>,
    /// Whether `history` may lack the latest part, so that it proves a fork but no rank.
    pub is_partial: bool,
    /// Of a replica: whether it reports a link to a leader. A cut link still reads as up for some time.
    pub is_linked: bool,
    /// Whether it reports that no majority of the voters answers.
    pub sees_no_majority: bool,
    /// Equal for two files of the same server.
    server: Option<String>,
    /// Equal for the members of one cluster.
    cluster: Option<String>,
}

impl Member {
    fn new(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            role: Role::Unknown,
            history: None,
            is_partial: false,
            is_linked: false,
            sees_no_majority: false,
            server: None,
            cluster: None,
        }
    }
}

/// The members of one store.
#[derive(Debug, Clone)]
pub(crate) struct Members {
    pub product: StoreProduct,
    pub all: Vec<Member>,
    /// Sentences on members that need care.
    pub notes: Vec<String>,
    /// A sentence for each file that gives no member.
    pub left_out: Vec<String>,
}

#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    #[error("no file has the status of PostgreSQL, MySQL or Redis: {}", .0.join("; "))]
    Nothing(Vec<String>),
    #[error("the files are of different products: {0}")]
    Products(String),
    #[error("the files are of different clusters: {0}")]
    Clusters(String),
    #[error("{0} holds the status of several members, or of one at several times")]
    Several(String),
}

impl Error {
    pub fn hint(&self) -> &'static str {
        match self {
            Self::Nothing(_) => {
                "`dsbench diagnose --symptom split-brain --product NAME` prints the commands of a product"
            }
            Self::Several(_) => "give one file for each member, with its latest status",
            Self::Products(_) | Self::Clusters(_) => "give the files of one cluster at a time",
        }
    }
}

/// The files of one product, each with the name of its member.
type Files<'a> = [(&'a str, Output)];

struct Reader {
    product: StoreProduct,
    fits: fn(&Output) -> bool,
    read: fn(&Files<'_>) -> Members,
    /// A column that the status of one member has once.
    once: &'static str,
}

static READERS: [Reader; 3] = [
    Reader {
        product: StoreProduct::Postgresql,
        fits: postgresql::fits,
        read: postgresql::read,
        once: "pg_is_in_recovery",
    },
    Reader { product: StoreProduct::Mysql, fits: mysql::fits, read: mysql::read, once: "server_uuid" },
    Reader { product: StoreProduct::Redis, fits: redis::fits, read: redis::read, once: "master_replid" },
];

/// Products whose status is not read, with words that only their output has.
const OTHERS: [(&str, &[&str]); 9] = [
    ("MariaDB or Galera", &["wsrep_", "gtid_slave_pos", "gtid_binlog_", "using_gtid"]),
    ("Redis Cluster, without INFO replication", &["myself,", "cluster_slots_assigned"]),
    ("MongoDB", &["statestr", "rs.status"]),
    ("etcd", &["raftterm", "raft term", "etcdctl", "peer addrs"]),
    ("Kafka", &["kafka-", "log-end-offset", "isr:"]),
    ("Consul", &["raftprotocol", "consul "]),
    ("Cassandra", &["nodetool", "state=normal/leaving"]),
    ("RabbitMQ", &["rabbit@", "rabbitmqctl"]),
    ("Elasticsearch", &["prirep", "_cat/"]),
];

/// Why a file gives no member.
fn unread(name: &str, text: &str) -> String {
    let text = text.to_lowercase();
    let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
    match OTHERS.iter().find(|(_, words)| has(words)) {
        Some((product, _)) => format!("{name} looks like the output of {product}"),
        None if text.trim().is_empty() => format!("{name} is empty, as when a member does not answer"),
        None if has(&["noauth", "wrongpass", "access denied", "authentication failed", "permission denied"]) => {
            format!("{name} holds an error about access, and no status")
        }
        None if has(&["refused", "timed out", "timeout", "can't connect", "could not connect", "no route"]) => {
            format!("{name} holds a failed connection, and no status")
        }
        None => format!("{name} has no known status as a table or list with column names, or is cut off before it"),
    }
}

/// "a and b (PostgreSQL), against c (Redis)".
fn groups<'a, K: PartialEq>(all: impl Iterator<Item = (K, &'a str)>, label: impl Fn(&K) -> String) -> Option<String> {
    let mut groups: Vec<(K, Vec<&str>)> = Vec::new();
    for (key, name) in all {
        match groups.iter_mut().find(|(own, _)| *own == key) {
            Some((_, names)) => names.push(name),
            None => groups.push((key, vec![name])),
        }
    }
    let each = groups.iter().map(|(key, names)| format!("{}{}", join(names, "and"), label(key)));
    (groups.len() > 1).then(|| each.collect_vec().join(", against "))
}

/// Reads texts, each with the name of its member.
pub(crate) fn read(files: &[(String, String)]) -> Result<Members, Error> {
    let (mut known, mut left_out) = (Vec::new(), Vec::new());
    for (name, text) in files {
        let output = Output::read(text);
        match READERS.iter().find(|reader| (reader.fits)(&output)) {
            Some(reader) => known.push((reader, (name.as_str(), output))),
            None => left_out.push(unread(name, text)),
        }
    }
    let products = known.iter().map(|(reader, (name, _))| (reader.product, *name));
    if let Some(groups) = groups(products, |product| format!(" ({})", product.title())) {
        return Err(Error::Products(groups));
    }
    let (readers, outputs): (Vec<&Reader>, Vec<_>) = known.into_iter().unzip();
    let Some(reader) = readers.first() else { return Err(Error::Nothing(left_out)) };
    if let Some((name, _)) = outputs.iter().find(|(_, output)| output.with(reader.once).count() > 1) {
        return Err(Error::Several((*name).to_owned()));
    }
    let mut members = (reader.read)(&outputs);
    let clusters = members.all.iter().filter_map(|member| Some((member.cluster.as_ref()?, member.name.as_str())));
    if let Some(groups) = groups(clusters, |_| String::new()) {
        return Err(Error::Clusters(groups));
    }
    let cut = outputs.iter().filter(|(_, output)| output.is_cut_off);
    members.notes.extend(cut.map(|(name, _)| format!("{name} seems cut off; its unfinished end was left out.")));
    for member in std::mem::take(&mut members.all) {
        match members.all.iter().find(|other| other.server.is_some() && other.server == member.server) {
            Some(same) => left_out.push(format!("{} is the same server as {}", member.name, same.name)),
            None => members.all.push(member),
        }
    }
    members.left_out = left_out.into_iter().map(|why| format!("Left out: {why}.")).collect_vec();
    Ok(members)
}
