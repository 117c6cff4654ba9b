//! The kinds of parts: guessed from their names, or written behind them as in `ledger:database`.

use crate::model::brief::catalogue::stack::{Component, ComponentKind};
use crate::model::brief::{Error, StoreProduct, to_id};

/// Names whose last word is one of these hold data, like those that end in the name of a store in [`StoreProduct`].
const STORES: &str = "bucket cache cloudsql cockroach cosmos couchdb database datastore db dynamo elastic influx lake milvus mssql \
    neon pg pgvector pinecone planetscale qdrant questdb redshift scylla snowflake solr sqlite storage supabase timescale \
    timescaledb typesense warehouse weaviate yugabyte";
/// The same for messages.
const QUEUES: &str = "activemq broker bus eventbridge eventhub eventhubs mq queue redpanda servicebus sns stream topic";
/// The same for services of other companies.
const PROVIDERS: &str = "adyen algolia anthropic apns auth0 avalara braintree checkr cognito datadog dhl docusign \
    easypost external fcm fedex hubspot klarna mailchimp mailgun mapbox mollie okta onfido openai partner paypal plaid \
    postmark provider psp recaptcha salesforce sendgrid ses shippo shopify slack stripe twilio ups usps vendor vonage \
    worldpay zendesk";
/// Stores that are caches whenever they have a store behind them.
const CACHES: &str = "cache elasticache memcache memcached varnish";
/// Stores that are caches only if an arrow leads on from them.
const CACHES_IN_A_CHAIN: &str = "dragonfly hazelcast redis valkey";

/// Names that contain one of these take their work from a queue.
const WORKERS: &str = "celery consumer job resque sidekiq worker";

pub(super) const EXPECTED: &str = "a kind is service, external, database, cache or queue";

/// The most letters by which a misspelt kind differs.
const MISSPELT: usize = 2;

pub(crate) fn is_worker(name: &str) -> bool {
    WORKERS.split(' ').any(|word| name.contains(word))
}

/// The kind of a name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    Service,
    Queue,
    Dataset,
    /// A service that another company runs.
    External,
    /// A cache in front of a database or a service.
    Cache,
}

/// The kinds with their words, in the order in which a key steps through them.
const WORDS: [(Kind, &str); 5] = [
    (Kind::Service, "service"),
    (Kind::External, "external"),
    (Kind::Dataset, "database"),
    (Kind::Cache, "cache"),
    (Kind::Queue, "queue"),
];

impl Kind {
    pub(crate) fn word(self) -> &'static str {
        WORDS.iter().find(|(kind, _)| *kind == self).map_or("", |(_, word)| word)
    }

    /// The table of a brief that holds parts of this kind.
    pub(crate) fn table(self) -> &'static str {
        match self {
            Self::Service | Self::External => "service",
            Self::Queue => "queue",
            Self::Dataset => "dataset",
            Self::Cache => "cache",
        }
    }

    /// Whether it is a service, of this company or another.
    pub(crate) fn takes_calls(self) -> bool {
        matches!(self, Self::Service | Self::External)
    }

    fn next(self) -> Self {
        let at = WORDS.iter().position(|(kind, _)| *kind == self).unwrap_or_default();
        WORDS[(at + 1) % WORDS.len()].0
    }
}

fn ends_in(id: &str, words: &str) -> bool {
    let last = id.rsplit('-').next().unwrap_or(id);
    let bare = last.trim_end_matches(|c: char| c.is_ascii_digit());
    words.split(' ').any(|word| word == last || word == bare)
}

/// The kind of a name by its end: `orders-db`, `mysql8` and `sql-server` hold data.
pub(super) fn guess(id: &str) -> Kind {
    let last = id.rsplit('-').next().unwrap_or(id);
    let bare = last.trim_end_matches(|c: char| c.is_ascii_digit());
    let product = [&id.replace('-', "_"), last, bare].into_iter().find_map(|name| name.parse::<StoreProduct>().ok());
    match product.filter(|product| *product != StoreProduct::Other) {
        Some(product) if product.carries_messages() => Kind::Queue,
        Some(_) => Kind::Dataset,
        None if ends_in(id, STORES) || bare.ends_with("db") || is_cache(id) => Kind::Dataset,
        None if ends_in(id, QUEUES) => Kind::Queue,
        None if ends_in(id.strip_suffix("-api").unwrap_or(id), PROVIDERS) => Kind::External,
        None => Kind::Service,
    }
}

/// The company that a name implies.
pub(crate) fn provider_in(id: &str) -> Option<&str> {
    let is_company = |word: &&str| !["external", "partner", "provider", "psp", "vendor"].contains(word);
    id.split('-').filter(is_company).find(|word| ends_in(word, PROVIDERS))
}

/// The kind that a word names.
pub(super) fn named(word: &str) -> Option<Kind> {
    let word = if word.eq_ignore_ascii_case("db") { "database" } else { word };
    WORDS.iter().find(|(_, known)| known.eq_ignore_ascii_case(word)).map(|(kind, _)| *kind)
}

/// Whether a store is a cache by its name alone.
pub(super) fn is_cache(id: &str) -> bool {
    ends_in(id, CACHES)
}

/// Whether a service passes the changes of a store on to a queue, by its name.
pub(super) fn is_relay(id: &str) -> bool {
    id.starts_with("outbox-") || ends_in(id, "cdc changefeed debezium outbox poller relay")
}

/// Whether a store can be a cache.
pub(super) fn can_cache(id: &str) -> bool {
    is_cache(id) || ends_in(id, CACHES_IN_A_CHAIN)
}

/// Splits what a service is built with off its name: `api:django`, `api (Spring Boot)`. It may be unknown, but not a
/// misspelt kind, a port or a store.
pub(super) fn split_component(text: &str) -> (&str, Option<&str>) {
    if let Some((name, word)) = text.strip_suffix(')').and_then(|text| text.rsplit_once('('))
        && Component::named(word).is_some()
    {
        return (name.trim_end(), Some(word.trim()));
    }
    let Some((name, word)) = text.rsplit_once(':') else { return (text, None) };
    let word = word.trim();
    if word.contains('+') {
        return (name.trim_end(), Some(word));
    }
    let lower = word.to_lowercase();
    let resembles = |known: &str| known.starts_with(&lower) || strsim::osa_distance(known, &lower) <= MISSPELT;
    let is_name =
        word.starts_with(char::is_alphabetic) && word.chars().all(|c| c.is_alphanumeric() || "-_.".contains(c));
    let is_other = !is_name || guess(&lower) != Kind::Service || WORDS.iter().any(|(_, known)| resembles(known));
    if is_other && Component::named(word).is_none() { (text, None) } else { (name.trim_end(), Some(word)) }
}

/// The kind of a part that is built with a known component.
pub(super) fn of_component(name: &str) -> Option<Kind> {
    let is_provider = Component::named(name.split('+').next()?)?.kind == ComponentKind::Provider;
    Some(if is_provider { Kind::External } else { Kind::Service })
}

/// Splits the kind off a name: `ledger:database`, `payments (external)`.
pub(super) fn split(text: &str) -> Result<(&str, Option<Kind>), Error> {
    if let Some((name, word)) = text.strip_suffix(')').and_then(|text| text.rsplit_once('('))
        && let Some(kind) = named(word.trim())
    {
        return Ok((name.trim_end(), Some(kind)));
    }
    let Some((name, word)) = text.rsplit_once(':') else { return Ok((text, None)) };
    let word = word.trim().to_lowercase();
    // A word that is still being typed counts once it is unique.
    let mut fitting =
        WORDS.iter().filter(|(_, known)| known.starts_with(&word) || word == "db" && *known == "database");
    match (fitting.next(), fitting.next()) {
        _ if word.is_empty() => Ok((name.trim_end(), None)),
        (Some((kind, _)), None) => Ok((name.trim_end(), Some(*kind))),
        _ => Err(Error::malformed(text, EXPECTED)),
    }
}

/// Gives the name at or before byte `cursor` its next kind; `now` tells the kind that a name has without one written.
/// Returns the text and the end of that name in it.
pub(crate) fn next_kind(text: &str, cursor: usize, now: &dyn Fn(&str) -> Kind) -> Option<(String, usize)> {
    let masked = text.replace("-->", ">>>").replace("->", ">>").replace("=>", ">>");
    let separates = |c: char| matches!(c, '>' | ',' | ';' | '&' | '+' | '→' | '⇒' | '\n');
    let before = masked.get(..cursor.min(text.len()))?;
    let inside = masked[before.len()..].split(separates).next().unwrap_or_default();
    let end = masked[..before.len() + inside.len()].trim_end_matches(|c: char| separates(c) || c == ' ').len();
    let name = masked[..end].rsplit(separates).next()?.trim_start();
    let start = end - name.len();
    let attempts = name.rsplit_once(' ').filter(|(_, last)| super::names::attempts_in(last).is_some());
    let name = attempts.map_or(name, |(name, _)| name);
    let (bare, written) = split(name).ok()?;
    let in_brackets = bare.strip_prefix('[').and_then(|bare| bare.strip_suffix(']'));
    let (bare, written) = in_brackets.map_or((bare, written), |bare| (bare, Some(Kind::Dataset)));
    let id = Some(to_id(&super::names::plain(bare))).filter(|id| !id.is_empty())?;
    let next = written.unwrap_or_else(|| now(&id)).next();
    let changed = format!("{}{bare}:{}", &text[..start], next.word());
    Some((format!("{changed}{}", &text[start + name.len()..]), changed.len()))
}
