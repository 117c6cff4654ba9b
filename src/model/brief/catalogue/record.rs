//! The format of the file of a product; `reference/products.md` describes it for users.

use std::str::FromStr;

use indexmap::IndexMap;
use serde::Deserialize;

use super::condition::Condition;
use crate::collect::CollectVec;
use crate::model::brief::{Arbiter, Fraction, Isolation, LockProvider, Rate, Scheme, Span, StoreProduct};

use crate::model::brief::{Brief, Value};

/// A value that is written as in a brief.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Parsed<T>(pub T);

impl<'de, T: FromStr> Deserialize<'de> for Parsed<T> {
    fn deserialize<D: serde::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let text = String::deserialize(from)?;
        text.parse().map(Self).map_err(|_| serde::de::Error::custom(format!("`{text}` is no value of this key")))
    }
}

impl Parsed<Span> {
    pub fn ms(self) -> f64 {
        self.0.get()
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Product {
    pub names: Vec<Parsed<StoreProduct>>,
    pub title: String,
    /// The titles of the names that are forks of it.
    #[serde(default)]
    pub forks: Vec<String>,
    /// The releases that it describes.
    pub version: String,
    #[serde(deserialize_with = "word")]
    pub kind: Kind,
    /// The cloud of a hosted product, or `any`.
    pub provider: Option<String>,
    /// The product whose abilities and isolation levels it has.
    pub engine: Option<Parsed<StoreProduct>>,
    /// Whether the defaults, timers and designs of the engine hold too.
    #[serde(default)]
    pub replicates_like_engine: bool,
    /// Whether replicas without a vote can be added anywhere, to serve stale reads.
    #[serde(default)]
    pub read_replicas: bool,
    #[serde(default, rename = "fact")]
    pub facts: Vec<Fact>,
    /// The words of the product for `field` or `field=value` of a replication; `{}` is the value.
    #[serde(default)]
    pub setup: IndexMap<String, String>,
    /// Like `setup`, but only the words that are true of every deployment with that value. Documents show these.
    #[serde(default)]
    pub settings: IndexMap<String, String>,
    #[serde(default, rename = "design")]
    pub designs: Vec<Design>,
    /// The products that run it for their users, which its card offers.
    #[serde(default)]
    pub hosts: Vec<Parsed<StoreProduct>>,
    #[serde(default, rename = "row")]
    pub rows: Vec<super::Setting>,
    #[serde(default)]
    pub first_aid: Vec<super::AidStep>,
    /// The commands whose output `diagnose --status` reads.
    pub status: Option<super::first_aid::StatusCommands>,
}

fn word<'de, D: serde::Deserializer<'de>>(from: D) -> Result<Kind, D::Error> {
    Parsed::deserialize(from).map(|kind| kind.0)
}

crate::words! {
    /// The kind of a store. A `log` has partitions that one consumer reads each; the consumers of a `queue` share it.
    Kind {
        Relational = "relational", DistributedSql = "distributed_sql", Document = "document", KeyValue = "key_value",
        WideColumn = "wide_column", InMemory = "in_memory", Cache = "cache", Coordination = "coordination", Log = "log",
        Queue = "queue", Objects = "objects", Search = "search", Analytics = "analytics", Warehouse = "warehouse",
        Other = "other"
    }

    Ability {
        Transactions = "transactions",
        UniqueColumns = "unique_columns",
        ConditionalWrites = "conditional_writes",
        /// An outside coordinator can prepare a transaction.
        Prepare = "prepare",
        OnlyCommittedReads = "only_committed_reads",
        /// A read returns the latest write unless it asks for less.
        LatestReads = "latest_reads",
        SessionReads = "session_reads",
        EpochInSession = "epoch_in_session",
        DelayedSearch = "delayed_search",
        /// A secondary index lags even where reads are strong.
        DelayedIndexes = "delayed_indexes",
        /// One update or delete can choose its rows by a condition.
        SearchedWrites = "searched_writes",
        KeepsVersions = "keeps_versions",
        ClientTimestamps = "client_timestamps",
        LeaseByClock = "lease_by_clock",
        RangeShards = "range_shards",
        Evicts = "evicts",
        /// The broker itself sets a message aside after failed deliveries.
        DeadLetters = "dead_letters",
        /// It can flush a write to disk before it acknowledges it.
        Flush = "flush",
        Failover = "failover",
        /// The leader stops waiting for standbys that are down.
        GoesOnAlone = "goes_on_alone",
        PromotesOnlySynchronous = "promotes_only_synchronous",
        /// All instances of a region use one replicated volume.
        SharedStorage = "shared_storage",
        /// Its provider keeps one synchronous standby, if asked to.
        OneStandby = "one_standby",
        AlwaysStandby = "always_standby",
        /// Its synchronous standby answers reads.
        StandbyReads = "standby_reads",
        /// Its provider moves a single instance to another machine of its zone, with every committed write.
        ReplacesMachine = "replaces_machine",
        /// Customers do not notice the loss of a machine.
        HidesMachines = "hides_machines",
        /// Nor that of a zone.
        NoInstances = "no_instances",
        /// A write is in several zones when it is acknowledged.
        WritesInZones = "writes_in_zones",
        WritesInRegions = "writes_in_regions",
        /// Other zones get a write later, and a person switches to them.
        AsynchronousZones = "asynchronous_zones",
        AsynchronousRegions = "asynchronous_regions"
    }
}

/// One statement of a source, with the values that calculations read.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Fact {
    pub says: String,
    pub when: Option<Condition>,
    pub source: String,
    defaults: IndexMap<String, String>,
    pub can: Vec<Parsed<Ability>>,
    pub cannot: Vec<Parsed<Ability>>,
    pub schemes: Vec<Parsed<Scheme>>,
    /// The behaviour of the levels whose names mislead.
    pub isolation: IndexMap<String, Parsed<Isolation>>,
    /// The behaviour of a transaction that names no level; flows need it.
    pub default_isolation: Option<Parsed<Isolation>>,
    pub lock: Option<Parsed<LockProvider>>,
    pub arbiter: Option<Parsed<Arbiter>>,
    /// The range that a provider gives for a whole failover.
    pub failover: Option<[Parsed<Span>; 2]>,
    /// The most by which a failover is shorter, and longer, than its timers.
    pub failover_earlier: Option<Parsed<Span>>,
    pub failover_later: Option<Parsed<Span>>,
    pub rare: Option<RareCase>,
    /// The most by which a cut-off leader outlasts its timer.
    pub fence_later: Option<Parsed<Span>>,
    /// The time until a leader notices that it has too few replicas, and the setting for their number.
    pub minimum_binds_after: Option<Parsed<Span>>,
    pub minimum_setting: Option<String>,
    /// The setting that lets its leader wait for a standby, and the one that keeps it waiting when none answers.
    pub synchronous_setting: Option<String>,
    pub strict_setting: Option<String>,
    /// How a store without a unique index drops duplicates; it follows "but".
    pub deduplicates: Option<String>,
    /// The library whose defaults a call to its queue has, unless the call states another or its own values.
    pub client: Option<Parsed<crate::model::brief::ClientProduct>>,
    /// The time until the messages of a lost consumer go to another, and the setting for it.
    pub consumer_timeout: Option<(Parsed<Span>, String)>,
    pub limit: Option<Limit>,
    pub sla: Option<Parsed<Fraction>>,
}

impl Fact {
    pub fn ability(&self, ability: Ability) -> Option<bool> {
        let lists = |all: &[Parsed<Ability>]| all.iter().any(|own| own.0 == ability);
        lists(&self.can).then_some(true).or(lists(&self.cannot).then_some(false))
    }

    pub fn defaults(&self) -> impl Iterator<Item = (&str, &str)> {
        self.defaults.iter().map(|(field, value)| (field.as_str(), value.as_str()))
    }
}

/// A failover that exceeds the usual bound.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RareCase {
    pub adds: Parsed<Span>,
    /// It follows "if".
    pub cause: String,
}

/// The rates of small items that the smallest usual deployment takes.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Limit {
    pub reads: Parsed<Rate>,
    pub writes: Parsed<Rate>,
    pub writes_per_key: Option<Parsed<Rate>>,
    /// Whether each rate uses the whole capacity, so that reads and writes add up.
    #[serde(default, rename = "shared")]
    pub is_shared: bool,
}

/// Shapes that `plan` can build with the product, and their settings.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Design {
    pub shapes: Vec<String>,
    /// The numbers of replicas and their zones follow from the shape.
    pub replication: toml::Table,
    /// The part of the setup that no field holds.
    pub setup: String,
    /// It follows "only if".
    pub condition: String,
    /// The sets of regions that it is limited to, each with its name. The last region of a set cannot lead.
    pub only_in: Vec<(String, [String; 3])>,
    /// The regions among which it can choose freely; empty for all.
    pub among: Vec<String>,
    pub longest_round_trip: Option<Parsed<Span>>,
}

/// The entries of a table such as `setup` that fit the replication of a dataset, with its values.
pub(crate) fn product_words(table: &IndexMap<String, String>, brief: &Brief, dataset: &str) -> Vec<String> {
    let plain = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let setting = |(key, words): (&String, &String)| {
        let (field, wanted) = key.split_once('=').map_or((key.as_str(), None), |(field, value)| (field, Some(value)));
        let value = match brief.get(&format!("dataset.{dataset}.replication.{field}"))? {
            Value::Array(all) => crate::text::join(all.iter().map(plain), "and"),
            one => plain(&one),
        };
        wanted.is_none_or(|wanted| wanted == value).then(|| words.replace("{}", &value))
    };
    table.iter().filter_map(setting).collect_vec()
}
