//! The names of services, instances and operations, which are the only texts of a trace that reach an output.

use foldhash::HashMap;

use super::attributes::hash;
use super::{Name, Traces, UNNAMED};
use crate::collect::CollectVec;
use crate::sources::secrets::{Masked, host_of, names_a_secret};
use crate::text::clip::head;

/// The most characters of a name.
const LONGEST: usize = 80;

impl Traces {
    /// A text that cannot be shown gets a numbered name, so that two of them stay apart.
    pub(super) fn name(&mut self, text: &str) -> Name {
        let text = text.trim();
        if let Some(known) = self.names.get_index_of(text) {
            return known as Name;
        }
        let number = self.stand_ins.len() + 1;
        if let Some(name) = Masked::name(text) {
            return self.names.insert_full(Masked::text(head(&name, LONGEST))).0 as Name;
        }
        let stand_in = || self.names.insert_full(Masked::text(&format!("masked{number}"))).0 as Name;
        *self.stand_ins.entry(hash(text)).or_insert_with(stand_in)
    }

    /// Some clients state the whole address of a service as its name; its host then names it.
    pub(super) fn service(&mut self, text: &str) -> Name {
        let host = if text.contains("://") { host_of(text).map_or("", service_of) } else { "" };
        self.name(if host.is_empty() { text } else { host })
    }

    /// A service with its environment and namespace: `shop.api`.
    pub(super) fn scoped(&mut self, service: Name, scope: &[&str]) -> Name {
        let mut parts: Vec<&str> = scope.iter().copied().filter(|part| !part.is_empty()).collect_vec();
        if parts.is_empty() || service == UNNAMED || self.scoped.contains_key(&service) {
            return service;
        }
        parts.dedup();
        let whole = self.name(&format!("{}.{}", parts.join("."), &*self.names[service as usize]));
        self.scoped.insert(whole, service);
        whole
    }

    /// Only services that share their name with another keep their scope.
    pub(super) fn shorten_unique_names(&mut self) {
        let mut scopes: HashMap<Name, usize> = HashMap::default();
        self.scoped.values().for_each(|service| *scopes.entry(*service).or_default() += 1);
        self.scoped.retain(|_, service| scopes[service] == 1);
        for span in &mut self.spans {
            span.service = self.scoped.get(&span.service).copied().unwrap_or(span.service);
        }
    }

    /// A Deployment adds two parts to the names of its pods.
    pub(super) fn deployment_of(&mut self, pod: Name) -> Name {
        let pod = self.names[pod as usize].clone();
        self.name(pod.rsplitn(3, '-').last().unwrap_or_default())
    }

    /// The same for all names that differ only in their values.
    pub(super) fn operation(&mut self, name: &str, is_route: bool) -> u32 {
        let parts = without_query(name).split(['/', ' ']).filter(|part| !is_value(part));
        let key = parts.fold(0, |before, part| hash((before, part)));
        *self.operations.entry(key).or_insert_with(|| {
            self.labels.push(Masked::text(head(&label(name, is_route), LONGEST)));
            self.labels.len() as u32 - 1
        })
    }
}

/// The service behind a host: `orders` of `orders.shop.svc`, `stripe` of `api.stripe.com`. An address has none.
pub(super) fn service_of(host: &str) -> &str {
    let host = host.split(':').next().unwrap_or(host);
    let is_inside =
        !host.contains('.') || [".svc", ".internal", ".local", ".consul"].iter().any(|end| host.contains(end));
    let name = if is_inside { host.split('.').next() } else { host.rsplit('.').nth(1) }.unwrap_or_default();
    let is_name = name.starts_with(|c: char| c.is_ascii_alphabetic()) && name != "localhost";
    if is_name { name } else { "" }
}

fn without_query(name: &str) -> &str {
    name.split('?').next().unwrap_or(name)
}

/// Whether a word of a name may be a value: a number, a hash, an address or something quoted.
fn is_value(word: &str) -> bool {
    let digits = word.bytes().filter(u8::is_ascii_digit).count();
    digits > 1 || digits == word.len() || word.contains(['@', '=', '\'', '"', '%', '(', ','])
}

/// The label of an operation. Only a route is meant to be a template, so a path without one keeps its first part.
fn label(name: &str, is_route: bool) -> String {
    let name = Masked::text(name);
    let name = without_query(&name);
    if is_route {
        return template(name);
    }
    let Some((method, path)) = name.split_once('/') else { return first_words(name) };
    let parts = path.split('/').take_while(|part| !is_value(part) && !part.contains(' '));
    // The name of a method of gRPC follows that of its package and service.
    let kept = if path.split('/').next().is_some_and(|first| first.contains('.')) { 2 } else { 1 };
    format!("{} /{}", first_words(method), parts.take(kept).collect_vec().join("/")).trim().to_owned()
}

/// Up to three words, which end before the first value.
fn first_words(text: &str) -> String {
    let mut words = Vec::new();
    for word in text.split_whitespace().take_while(|word| !is_value(word)).take(3) {
        words.push(word);
        // `AUTH` is the command of Redis that takes a password.
        if names_a_secret(word) || word == "AUTH" {
            break;
        }
    }
    words.join(" ")
}

/// A route with `*` for each value, because some services state the path of the request as its route.
fn template(route: &str) -> String {
    let mut out = String::new();
    for piece in route.split_inclusive(['/', ' ']) {
        let part = piece.trim_end_matches(['/', ' ']);
        let is_parameter = part.starts_with(['{', ':', '<']) && !part.contains(['@', '"']);
        let is_version = part.strip_prefix('v').is_some_and(|rest| {
            ["alpha", "beta", "."]
                .iter()
                .fold(rest.to_owned(), |rest, word| rest.replace(word, ""))
                .parse::<u16>()
                .is_ok()
        });
        let is_shown = part.is_empty() || is_parameter || is_version || !is_value(part);
        out.extend([if is_shown { part } else { "*" }, &piece[part.len()..]]);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_route_keeps_its_words_and_parameters_but_no_value() {
        for (route, want) in [
            ("GET /users/kim@example.com/cart", "GET /users/*/cart"),
            ("GET /users/kim%40example.com", "GET /users/*"),
            ("POST /reset/9f3ab2c7", "POST /reset/*"),
            ("GET /v1beta1/orders/{id:[0-9]+}", "GET /v1beta1/orders/{id:[0-9]+}"),
            ("GET /reset/:token/confirm", "GET /reset/:token/confirm"),
        ] {
            assert_eq!(label(route, true), want);
        }
    }

    #[test]
    fn names_that_cannot_be_shown_stay_apart() {
        let mut traces = Traces::default();
        let [first, second, again] = ["1@host", "2@host", "1@host"].map(|text| traces.name(text));
        assert!(first != second && first == again);
        assert_eq!(traces.service("postgres://app:okapi@ledger:5432/shop"), traces.service("ledger"));
    }
}
