//! Text from outside, in the only form in which it may be kept for an output.

mod credentials;

use std::borrow::Borrow;
use std::fmt;
use std::ops::Deref;

pub use credentials::UNKNOWN;
use credentials::{MASK, masked, random_parts};

use crate::collect::CollectVec;
pub(crate) use credentials::{names_a_secret, without_users};

/// A text without credentials. Every constructor masks, and the original is not kept.
///
/// Make it from the whole text: a credential cannot be recognised once it is cut or spelled as an id.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, serde::Serialize)]
pub(crate) struct Masked(String);

impl Masked {
    /// Free text. Where the end of a credential is in doubt, more is masked.
    pub(crate) fn text(text: &str) -> Self {
        Self(masked(text))
    }

    /// A message of the program that quotes names from outside. Each word is judged alone, because the words after a
    /// name such as `auth-token:` are no credential.
    pub(crate) fn message(text: &str) -> Self {
        Self(text.split(' ').map(masked).collect_vec().join(" "))
    }

    /// Sentences that a person has typed. A credential within one word ends with that word, so that the rest stays.
    pub(crate) fn prose(text: &str) -> Self {
        let words: Vec<&str> = text.split(' ').collect_vec();
        let pieces = words.split_inclusive(|word| masked(word) != *word).map(|piece| masked(&piece.join(" ")));
        Self(pieces.collect_vec().join(" "))
    }

    /// The path or the address of a file. Only scheme and host of an address stay, because a token can be anywhere else.
    pub(crate) fn location(text: &str) -> Self {
        match text.split_once("://") {
            Some((scheme, _)) => Self(format!("{}://{}/...", masked(scheme), host_of(text).unwrap_or(MASK))),
            None => Self::text(text.split('?').next().unwrap_or_default()),
        }
    }

    /// The name of a service or an instance; `None` if it may hold a credential or a mail address.
    pub(crate) fn name(text: &str) -> Option<Self> {
        // A package of npm starts with `@`, and often names its service.
        let name = text.strip_prefix('@').unwrap_or(text);
        let name = name.rsplit_once('@').filter(|(_, suffix)| is_qualifier(suffix)).map_or(name, |(name, _)| name);
        let has_value = name.contains(['@', '=', '?', '%']) || name.contains("://") || !random_parts(name).is_empty();
        (!has_value && masked(text) == text).then(|| Self(text.to_owned()))
    }
}

/// Whether the text after the `@` of a name is a version or a provider of Traefik, and so no host.
fn is_qualifier(suffix: &str) -> bool {
    let is_version = suffix.split('.').count() <= 3 && suffix.split('.').all(|part| part.parse::<u16>().is_ok());
    is_version || ["docker", "file", "internal", "kubernetes", "kubernetescrd"].contains(&suffix)
}

/// The host of an address with its port; `None` where it could be a part of a credential.
pub(crate) fn host_of(address: &str) -> Option<&str> {
    let rest = address.split_once("://").map_or(address, |(_, rest)| rest);
    let (authority, path) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
    // A password with a slash continues in what seems to be the path.
    if authority.contains('@') && path.contains('@') || address[..address.len() - rest.len()].contains(['=', '@', ' '])
    {
        return None;
    }
    let host = authority.rsplit('@').next()?;
    let (name, port) = host.rsplit_once(':').filter(|_| !host.ends_with(']')).unwrap_or((host, "0"));
    let is_name = name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    let is_ipv6 = host.chars().all(|c| c.is_ascii_hexdigit() || "[]:".contains(c)) && name.contains(':');
    (!authority.contains(' ') && (is_ipv6 || is_name && port.parse::<u16>().is_ok())).then_some(host)
}

impl Deref for Masked {
    type Target = str;

    fn deref(&self) -> &str {
        &self.0
    }
}

impl Borrow<str> for Masked {
    fn borrow(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for Masked {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl From<Masked> for String {
    fn from(text: Masked) -> Self {
        text.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_location_keeps_no_more_than_its_host() {
        for (text, want) in [
            ("https://ci:okapi@git.example.org/values.yaml", "https://git.example.org/..."),
            ("https://files.example.org:8443/okapi/values.yaml?t=okapi", "https://files.example.org:8443/..."),
            ("git::https://ci:a@okapi/b@git/config.git@values.yaml", "git::https://***/..."),
            ("s3://id:okapi/b@bucket/values.yaml", "s3://***/..."),
            ("ci:okapi@git/values.yaml?t=okapi", "ci:***@git/values.yaml"),
            ("sizes/prod.yaml", "sizes/prod.yaml"),
        ] {
            assert_eq!(&*Masked::location(text), want);
        }
    }

    #[test]
    fn usual_names_and_messages_stay() {
        for name in [
            "auth-token",
            "@shop/orders",
            "orders@1.2.3",
            "api@docker",
            "unknown_service:java",
            "db:5432",
            "Order API",
            "Bücher",
        ] {
            assert_eq!(Masked::name(name).as_deref(), Some(name));
        }
        let message = "auth-token: it runs once, see secret.yaml:3";
        assert_eq!(&*Masked::message(message), message);
    }
}
