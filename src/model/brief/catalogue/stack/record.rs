//! The format of a file in `products/stack/`; `reference/stack.md` describes it for users.

use serde::Deserialize;

use crate::model::brief::catalogue::record::Parsed;
use crate::model::brief::{Jitter, NoneWord, RetryOn, Span, StoreProduct};
use crate::text::number::show_number;

/// A framework, server, proxy, job runner or client library.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Component {
    /// The words for it in `built_with`, the usual one first.
    pub names: Vec<String>,
    /// Those that mean nothing else as the name of a part.
    #[serde(default)]
    pub part_names: Vec<String>,
    /// Further words for it in `via`, which mean something else in `built_with`.
    #[serde(default)]
    pub via_names: Vec<String>,
    pub title: String,
    /// The releases that it describes.
    pub version: String,
    pub kind: ComponentKind,
    pub language: Option<Language>,
    /// Whether a cloud runs it, so that it has no instances or zones.
    #[serde(default, rename = "managed")]
    pub is_managed: bool,
    /// The server and the clients that usually come with it.
    #[serde(default)]
    pub uses: Vec<String>,
    #[serde(default)]
    pub calls: Vec<Callee>,
    /// For a slow provider: the time that fixes leave for a healthy call whose latency is not stated.
    pub usual_time: Option<Parsed<Span>>,
    #[serde(default)]
    pub retry: Retry,
    #[serde(default, rename = "fact")]
    pub facts: Vec<Fact>,
    #[serde(default, rename = "caveat")]
    pub caveats: Vec<Caveat>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ComponentKind {
    Framework,
    Server,
    Platform,
    Proxy,
    Jobs,
    /// The queues of a store, named `STORE_queue`. They apply to a consumer that has no job runner.
    Broker,
    Client,
    /// The client of one provider, which any service that calls this provider is taken to use.
    Provider,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Language {
    Python,
    Node,
    Ruby,
    Java,
    Go,
    Dotnet,
}

impl Language {
    pub fn title(self) -> &'static str {
        match self {
            Self::Python => "Python",
            Self::Node => "Node",
            Self::Ruby => "Ruby",
            Self::Java => "Java",
            Self::Go => "Go",
            Self::Dotnet => ".NET",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub(crate) enum Callee {
    Service,
    Store(StoreProduct),
}

impl TryFrom<String> for Callee {
    type Error = String;

    fn try_from(word: String) -> Result<Self, String> {
        if word == "service" {
            return Ok(Self::Service);
        }
        word.parse().map(Self::Store).map_err(|_| format!("`{word}` is neither `service` nor a store"))
    }
}

/// The way in which it retries. The number of attempts is a fact.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[allow(clippy::struct_excessive_bools, reason = "independent keys of the file")]
pub(crate) struct Retry {
    pub on: Vec<Parsed<RetryOn>>,
    /// Attempts where retries are switched on without a number.
    pub once_enabled: Option<u32>,
    pub backoff: Option<Backoff>,
    /// The first delay of Polly's own formula, in place of a backoff.
    pub polly: Option<Parsed<Span>>,
    /// The most retries in flight.
    pub at_once: Option<u32>,
    pub tokens: Option<Tokens>,
    /// The most attempts, whatever the setting says.
    pub ceiling: Option<u32>,
    pub zero_is_no_limit: bool,
    /// Whether each attempt goes to another server.
    pub other_server: bool,
    pub fixed_delays: bool,
    /// Whether a write that may have been executed is not sent again, or is recognised when it is.
    pub writes_once: bool,
    pub remark: String,
}

/// Without a factor, the delay is fixed.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Backoff {
    pub base: Parsed<Span>,
    pub factor: Option<f64>,
    pub cap: Option<Parsed<Span>>,
    pub jitter: Option<Parsed<Jitter>>,
}

#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Tokens {
    pub size: u32,
    pub cost: u32,
}

/// The value that a fact gives.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Aspect {
    Timeout,
    Deadline,
    Attempts,
    Pool,
    /// No field holds it, because the timeout of a call includes it.
    PoolWait,
    IdleTimeout,
    /// Requests or jobs at once in one instance; further ones wait.
    Threads,
    /// Requests at once in all instances; further ones are rejected.
    Concurrency,
    KeepAlive,
    TimeLimit,
    Deliveries,
    RetrySpan,
    Delivery,
    Visibility,
    /// Whether a job is kept after its last attempt.
    DeadLetters,
}

impl Aspect {
    /// The table and the field of a brief that hold it.
    pub fn field(self) -> Option<(&'static str, &'static str)> {
        Some(match self {
            Self::Timeout => ("call", "timeout"),
            Self::Deadline => ("call", "deadline.value"),
            Self::Attempts => ("call", "attempts"),
            Self::Pool => ("call", "max_concurrency"),
            Self::PoolWait => return None,
            Self::IdleTimeout => ("call", "idle_timeout"),
            Self::Threads | Self::Concurrency => ("limit", "limit"),
            Self::KeepAlive => ("service", "keep_alive"),
            Self::TimeLimit => ("service", "time_limit"),
            Self::Deliveries => ("queue", "max_receives"),
            Self::RetrySpan => ("queue", "retry_span"),
            Self::Delivery => ("queue", "delivery"),
            Self::Visibility => ("queue", "visibility"),
            Self::DeadLetters => ("queue", "dlq"),
        })
    }
}

/// The way in which a setting counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Unit {
    Count,
    /// Attempts without the first.
    Retries,
    Seconds,
    WholeSeconds,
    Milliseconds,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Threads {
    One,
    Several,
}

/// One statement of a source.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Fact {
    pub says: String,
    pub source: String,
    pub about: Option<Aspect>,
    /// As it is typed in a brief.
    pub default: Option<String>,
    pub setting: Option<String>,
    pub unit: Option<Unit>,
    /// The setting as it is written, with `{}` for its number; without one, `SETTING={}`.
    pub syntax: Option<String>,
    /// Whether a timeout limits only the silence between two reads.
    pub each_read: bool,
    /// Whether the callee enforces a timeout.
    pub by_server: bool,
    /// It holds only for the client in this language, for these callees, and with so many threads.
    pub language: Option<Language>,
    pub to: Vec<Parsed<StoreProduct>>,
    pub threads: Option<Threads>,
    /// Where it differs from that of its record.
    pub version: Option<String>,
    /// The release on which a test confirms the default.
    pub run: Option<String>,
}

impl Fact {
    /// Its default as a brief would state it. A brief has no word for a missing time limit or deadline.
    pub fn value(&self) -> Option<&str> {
        let default = self.default.as_deref()?;
        let lacks_word = matches!(self.about, Some(Aspect::TimeLimit | Aspect::Deadline));
        if lacks_word && default.parse::<NoneWord>().is_ok() { None } else { Some(default) }
    }

    /// Its setting with a count, or with a time in ms: `max_retries=0`. Only its name where its unit is not known.
    pub fn written(&self, value: Option<f64>) -> Option<String> {
        let name = self.setting.as_ref()?;
        let (Some(unit), Some(value)) = (self.unit, value) else {
            return Some(self.syntax.as_ref().filter(|text| !text.contains("{}")).unwrap_or(name).clone());
        };
        let number = match unit {
            Unit::Count => value,
            Unit::Retries => (value - 1.0).max(0.0),
            Unit::Seconds => value / 1000.0,
            // Zero would switch a timeout off.
            Unit::WholeSeconds => (value / 1000.0).floor().max(1.0),
            Unit::Milliseconds => value.floor().max(1.0),
        };
        let number = show_number(number).replace(',', "");
        Some(match &self.syntax {
            Some(syntax) => syntax.replace("{}", &number),
            None => format!("{name}={number}"),
        })
    }
}

/// A condition under which a row of the table of failures is right, and for which a brief has no field.
#[derive(Debug, PartialEq, Eq, Hash, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Caveat {
    pub during: Trouble,
    /// It follows "if".
    pub only_if: String,
    pub source: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Trouble {
    /// For a job runner: its broker is down.
    BrokerFails,
    /// For a job runner that acknowledges a job after its work.
    WorkerDies,
    /// For a client or a proxy.
    CalleeLosesInstance,
    CalleeHangs,
}
