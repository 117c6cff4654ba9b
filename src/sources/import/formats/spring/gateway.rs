//! Spring Cloud Gateway and Zuul: routes with their timeouts and filters.

use super::{duration, first_host, resilience4j};
use crate::collect::CollectVec;
use crate::formulas::backoff::{Backoff, Jitter};
use crate::model::brief::Confidence;
use crate::sources::import::formats::lookup::{Lookup, Open};
use crate::sources::import::formats::open::Writer;
use crate::sources::import::resources::{self, About, Link, Name, Party, Rank, Remark, RemarkKind, Resources};
use crate::sources::import::settings::Settings;
use crate::sources::import::source::Place;
use crate::sources::import::units::{backoff, count, number};

const PRODUCT: &str = "Spring Cloud Gateway";

/// The arguments of `Retry=3,BAD_GATEWAY,GET` in their order.
const SHORT_RETRY: [&str; 9] = [
    "retries",
    "statuses",
    "methods",
    "backoff.first-backoff",
    "backoff.max-backoff",
    "backoff.factor",
    "backoff.based-on-previous-value",
    "jitter.random-factor",
    "timeout",
];

/// A filter with its arguments, from the long or the short form.
fn filter(stated: &Settings) -> Option<(String, Settings, Place)> {
    let first = stated.get("name").or_else(|| stated.get(""))?;
    let (name, short) = first.text.split_once('=').unwrap_or((&first.text, ""));
    let keys: &[&str] = if name == "Retry" { &SHORT_RETRY } else { &["name"] };
    let argument = |(key, text): (&&str, &str)| {
        let (key, text) = text.split_once('=').unwrap_or((key, text));
        resources::Setting { key: key.trim().to_owned(), text: text.trim().to_owned(), place: first.place.clone() }
    };
    let mut args = stated.within("args");
    args.add_below(&keys.iter().zip(short.split_terminator(',')).map(argument).collect_vec(), false);
    Some((name.to_owned(), args, first.place.clone()))
}

pub(super) fn read(settings: &Settings, owner: &Party, out: &mut Resources) {
    for part in ["", ".server.webflux", ".server.webmvc", ".mvc"] {
        let gateway = settings.within(&format!("spring.cloud.gateway{part}"));
        for (_, route) in gateway.below("routes") {
            let Some((to, place)) = route.get("uri").and_then(|uri| Some((first_host(&uri.text)?, uri.place.clone())))
            else {
                continue;
            };
            let about = About::Calls { from: Some(owner.clone()), to };
            let mut fields = Writer::new(&mut out.facts, about.clone(), Rank::Route, PRODUCT, place);
            // A negative time of a route switches the global one off.
            let time = |key: &str| {
                let own = route.read(&format!("metadata.{key}"), duration);
                own.or(|| gateway.read(&format!("httpclient.{key}"), duration)).filter(|ms| *ms > 0.0).span()
            };
            fields.set("timeout", time("response-timeout"));
            fields.set("connect_timeout", time("connect-timeout"));
            let filters = gateway.below("default-filters").into_iter().chain(route.below("filters"));
            let filters = filters.filter_map(|(_, stated)| filter(&stated)).collect_vec();
            let mut retrying = filters.iter().filter(|(name, ..)| name == "Retry");
            match (retrying.next(), retrying.next()) {
                (Some((_, args, place)), None) => retries(args, part.ends_with("mvc"), &about, place, out),
                (_, Some((.., place))) => {
                    fields.open("attempts", Open::new(place.clone(), "two Retry filters multiply their attempts"));
                }
                _ => {}
            }
            for (_, args, place) in filters.iter().filter(|(name, ..)| name == "CircuitBreaker") {
                let name =
                    args.text("name").or_else(|| args.text("id")).or_else(|| route.text("id")).unwrap_or_default();
                resilience4j::breaker(settings, name, &about, place, out);
            }
        }
    }
    for (name, route) in settings.below("zuul.routes") {
        let Some(named) = route.get("service-id").or_else(|| route.get("url")).or_else(|| route.get("")) else {
            continue;
        };
        let to = Party::Name(Name::new("", route.text("service-id").unwrap_or(&name)));
        out.links.push(Link {
            from: owner.clone(),
            to,
            port: None,
            place: named.place.clone(),
            confidence: Confidence::High,
        });
    }
}

fn retries(args: &Settings, mvc: bool, about: &About, place: &Place, out: &mut Resources) {
    let mut fields = Writer::new(&mut out.facts, about.clone(), Rank::Route, PRODUCT, place.clone());
    // The server for WebMVC counts the first attempt among the retries.
    let attempts =
        args.read("retries", count).or(|| Lookup::Stated(3, place.clone())).map(|n| if mvc { n.max(1) } else { n + 1 });
    fields.set("attempts", attempts.clone().whole());
    match args.within("exceptions").place() {
        Some(place) => fields.open("retry_on", Open::new(place, "the exceptions are not read")),
        None => fields.stated("retry_on", vec!["connect_fail", "unavailable_after_send", "timeout"], place.clone()),
    }
    let delays = args.within("backoff").place().map_or(Lookup::Absent, |_| {
        Lookup::combined(|| {
            let base = args.read("backoff.first-backoff", duration).value_or(5.0)?;
            let (factor, cap) =
                (args.read("backoff.factor", number).value_or(2.0)?, args.read("backoff.max-backoff", duration).get()?);
            let jitter = if args.within("jitter").place().is_some() { Jitter::PlusMinus(20) } else { Jitter::None };
            Ok(Lookup::Stated(
                backoff(&resilience4j::growing(base, factor, cap, attempts.value_or(1)?, jitter)),
                place.clone(),
            ))
        })
    });
    fields.set_or("backoff", delays, backoff(&Backoff::NONE));
    if args.within("methods").iter().any(|methods| methods.text.contains("POST"))
        && let About::Calls { from: Some(Party::Owner(file)), .. } = about
    {
        let remark = Remark {
            kind: RemarkKind::Unclear,
            what: format!("retries of POST in {file}"),
            text: "A retry can repeat a POST that took effect. May it run twice?".into(),
            question: None,
        };
        out.asked.push((about.clone(), "idempotency.mode", remark));
    }
}
