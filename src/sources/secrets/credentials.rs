//! Finds credentials in addresses, connection strings and command lines.

use std::ops::Range;

use crate::collect::CollectVec;
use crate::order::Order;

pub(super) const MASK: &str = "***";

/// Replaces a template expression such as `{{ .Values.port }}`, whose value no file states.
pub const UNKNOWN: char = '\u{fffc}';

/// Endings of names whose value is a credential, without separators.
const ENDINGS: [&str; 16] = [
    "password",
    "passwd",
    "pwd",
    "passphrase",
    "secret",
    "token",
    "credential",
    "credentials",
    "signature",
    "authorization",
    "apikey",
    "accesskey",
    "accountkey",
    "secretkey",
    "privatekey",
    "routingkey",
];

/// The same for words that also end harmless ones, such as `bypass`.
const LAST_WORDS: [&str; 5] = ["pass", "pw", "sig", "requirepass", "masterauth"];

/// Parameters of an address that hold a credential, although these words are harmless elsewhere.
const PARAMETERS: [&str; 8] = ["appid", "key", "key_id", "keyid", "auth", "code", "jwt", "sas"];

/// Programs that take a password after `-p`, `-P`, `-a` or `-w`.
const CLIENTS: [&str; 9] =
    ["mysql", "mariadb", "mongo", "redis-cli", "valkey-cli", "sqlcmd", "sshpass", "cqlsh", "ldapsearch"];

/// Whether the value of a variable, key or flag is a credential.
pub(crate) fn names_a_secret(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let letters: String = name.chars().filter(char::is_ascii_alphabetic).collect();
    let last = name.rsplit(['_', '-', '.']).next().unwrap_or_default();
    ENDINGS.iter().any(|end| letters.ends_with(end)) || LAST_WORDS.contains(&last)
}

/// A text with `***` for each credential. Where its end is in doubt, more is masked.
pub(super) fn masked(text: &str) -> String {
    let mut secrets = in_urls(text, true);
    secrets.extend(before_hosts(text));
    secrets.extend(after_keys(text));
    secrets.extend(after_flags(text));
    secrets.extend(in_labels(text));
    replaced(text, secrets)
}

/// Removes user names and passwords that could be mistaken for a host or hide one. In doubt, hosts are kept.
pub(crate) fn without_users(text: &str) -> String {
    let mut users = in_urls(text, false);
    users.extend(before_hosts(text));
    replaced(text, users)
}

fn replaced(text: &str, mut parts: Vec<Range<usize>>) -> String {
    parts.order_by_key(|part| part.start);
    let (mut out, mut at) = (String::with_capacity(text.len()), 0);
    for part in parts.into_iter().filter(|part| !part.is_empty()) {
        if part.start >= at {
            out.extend([&text[at..part.start], MASK]);
        }
        at = at.max(part.end);
    }
    out + &text[at..]
}

/// Whether a text starts with a port or a placeholder for one, and not with a password.
fn starts_with_port(text: &str) -> bool {
    let ends = |c: &char| "/?#;,&\"')".contains(*c) || c.is_whitespace();
    let port: String = text.chars().take(64).take_while(|c| !ends(c)).collect();
    port.parse::<u16>().is_ok() || port.starts_with(['$', UNKNOWN]) && !port.contains('@')
}

/// `scheme://user:password@host`, where the password may contain any character.
fn in_urls(text: &str, strict: bool) -> Vec<Range<usize>> {
    let (mut out, mut at) = (Vec::new(), 0);
    let last = text.rfind('@').unwrap_or(0);
    while let Some(start) = text[at..].find("://").map(|i| at + i + 3).filter(|start| *start <= last) {
        at = start;
        let rest = &text[start..];
        let url = &rest[..rest.find("://").unwrap_or(rest.len())];
        let ends = url.find(|c: char| "/?#;,&\"'@".contains(c) || c.is_whitespace()).unwrap_or(url.len());
        let after_colon = url[..ends].find(':').map(|colon| &url[colon + 1..]);
        let first = match (after_colon, url.find('@')) {
            (_, Some(first)) if first == ends => first,
            (Some(after), _) if !starts_with_port(after) => rest.find('@').unwrap_or(0),
            // `db:5432/a@b` is a host with a path, or a user whose password starts with digits.
            (Some(_), Some(first)) => {
                let between = &url[ends..first];
                let parameter = between.contains('=') || between.ends_with('/');
                if between.contains(|c: char| c == '"' || c.is_whitespace()) || parameter && !strict {
                    continue;
                }
                first
            }
            _ => continue,
        };
        let after = rest[first..].split("://").next().unwrap_or_default();
        let stop = after.find(|c: char| c.is_whitespace() || c == '"' || c == '=' && !strict).unwrap_or(after.len());
        at = start + first + after[..stop].rfind('@').unwrap_or(0);
        if !text[start..at].contains('\n') {
            out.push(start..at);
        }
    }
    out
}

/// The words of a text with their first byte.
fn words_with_offsets(text: &str, apart: fn(char) -> bool) -> impl Iterator<Item = (usize, &str)> {
    let words = text.split(apart).filter(|word| !word.is_empty());
    words.map(|word| (word.as_ptr().addr() - text.as_ptr().addr(), word))
}

/// `user:password@tcp(host)` and `jdbc:oracle:thin:user/password@host`, which have no `://`.
fn before_hosts(text: &str) -> Vec<Range<usize>> {
    let password = |(at, word): (usize, &str)| {
        let word = word.split("://").next().filter(|word| !word.starts_with("mailto:"))?;
        let colon = word.find(':')?;
        let (first, after) = (colon + word[colon..].find('@')?, &word[colon + 1..]);
        let host_first = starts_with_port(after) && word[colon..first].contains(['=', ',', ')']);
        let stop = first + word[first..].find(")/").unwrap_or(word.len() - first);
        (!host_first).then(|| at + colon + 1..at + word[..stop].rfind('@').unwrap_or(first))
    };
    words_with_offsets(text, |c| c.is_whitespace() || c == '"').filter_map(password).collect_vec()
}

/// The runs of random letters and digits in a text with a path, such as the token of a webhook.
pub(super) fn random_parts(text: &str) -> Vec<Range<usize>> {
    let mut out = Vec::new();
    for (at, word) in words_with_offsets(text, |c| !c.is_ascii_alphanumeric()) {
        if word.len() >= 16 && word.contains(|c: char| c.is_ascii_digit()) && text[..at].contains('/') {
            out.push(at..at + word.len());
        }
    }
    out
}

/// `instance="https://host/TOKEN"` and `dsn="user/password@host"`. Outside a label, a random path is a link to a page.
fn in_labels(text: &str) -> Vec<Range<usize>> {
    let mut out = Vec::new();
    for (at, value) in words_with_offsets(text, |c| c == '"') {
        if !text[..at].ends_with("=\"") && !text[..at].ends_with("~\"") {
            continue;
        }
        out.extend(random_parts(value).into_iter().map(|part| at + part.start..at + part.end));
        if let (Some(slash), Some(host)) = (value.find('/'), value.rfind('@'))
            && slash > 0
            && !value[..slash].contains(':')
        {
            out.push(at + slash + 1..at + host);
        }
    }
    out
}

fn in_name(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.')
}

/// `Password=value`, `?token=value`, `password="value"`, `password: value`.
fn after_keys(text: &str) -> Vec<Range<usize>> {
    let mut out: Vec<Range<usize>> = Vec::new();
    for (at, name) in words_with_offsets(text, |c| !in_name(c)) {
        let rest = text[at + name.len()..].trim_start_matches(['"', '\'']).trim_start();
        let value = ["=~", "!=", "!~", "=", ":"].iter().find_map(|sign| rest.strip_prefix(sign));
        // `tokens == 0` and `tokens != 0` compare numbers.
        let compares = rest.starts_with("==") || rest.starts_with('!') && !value.is_some_and(|v| v.starts_with('"'));
        let host = rest.strip_prefix(':').is_some_and(starts_with_port) && text[..at].ends_with(['/', '@']);
        let open = out.last().is_none_or(|last| last.end <= at);
        let in_query =
            text[..at].ends_with(['?', '&']) && PARAMETERS.iter().any(|end| name.to_ascii_lowercase().ends_with(end));
        if let Some(value) = value.filter(|_| open && !compares && !host && (in_query || names_a_secret(name))) {
            out.push(value_at(text, text.len() - value.trim_start().len()));
        }
    }
    out
}

/// `--password value`, `-pvalue`, `-u user:password`, `Bearer value`.
fn after_flags(text: &str) -> Vec<Range<usize>> {
    let (mut out, mut client) = (Vec::<Range<usize>>::new(), false);
    let mut words = words_with_offsets(text, char::is_whitespace).peekable();
    while let Some((at, word)) = words.next() {
        client |= CLIENTS.iter().any(|name| word.contains(name));
        let short = client && ["-p", "-P", "-a", "-w"].iter().any(|flag| word.starts_with(flag));
        let next = words.peek().copied();
        let user = matches!(word, "-u" | "--user") && next.is_some_and(|(_, next)| next.contains(':'));
        let long = word.starts_with('-') && word.chars().all(in_name) && names_a_secret(word);
        let start = if short && word.len() > 2 && !long {
            Some(at + 2)
        } else {
            next.filter(|_| short || user || long || word == "Bearer").map(|(at, _)| at)
        };
        if let Some(start) = start.filter(|start| out.last().is_none_or(|last| last.end <= *start)) {
            out.push(value_at(text, start));
        }
    }
    out
}

/// The value that starts at a byte: up to its closing quote, else up to the next key or flag.
fn value_at(text: &str, start: usize) -> Range<usize> {
    let rest = &text[start..];
    if let Some(open) = rest.chars().next().filter(|c| matches!(c, '"' | '\'' | '{')) {
        let close = if open == '{' { '}' } else { open };
        let mut letters = rest.char_indices().skip(1).peekable();
        while let Some((i, c)) = letters.next() {
            // A quote inside is escaped or doubled.
            if c == '\\' || c == close && letters.peek().is_some_and(|(_, next)| *next == close) {
                letters.next();
            } else if c == close {
                return start + 1..start + i;
            }
        }
        return start..text.len();
    }
    let ends = |(i, c): &(usize, char)| {
        let after = &rest[i + c.len_utf8()..];
        let key = || after.starts_with(char::is_alphabetic) && after.trim_start_matches(in_name).starts_with('=');
        *c == '\n' || matches!(c, ';' | '&' | ' ') && key() || *c == ' ' && after.starts_with('-')
    };
    start..rest.char_indices().find(ends).map_or(text.len(), |(i, _)| start + i)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn credentials_are_masked_and_the_text_around_them_is_kept() {
        for (text, want) in [
            ("https://ops:p@s/s#w,d@wiki/page", "https://***@wiki/page"),
            ("https://ops:12/a=b@wiki/page", "https://***@wiki/page"),
            ("https://abc123@git/repo", "https://***@git/repo"),
            ("https://wiki/page?api_key=a&b&page=2", "https://wiki/page?api_key=***&page=2"),
            ("up{dsn=\"root:a/b@tcp(db:3306)/\"} == 0", "up{dsn=\"root:***@tcp(db:3306)/\"} == 0"),
            ("up{password=\"a\\\"b\"} == 0", "up{password=\"***\"} == 0"),
            ("Server=db;Pwd={a;b=}}c};User=sa", "Server=db;Pwd={***};User=sa"),
            ("mysql -uroot -pa:b -h db", "mysql -uroot -p*** -h db"),
            ("tool --db-password 'a b' now", "tool --db-password '***' now"),
            (
                "up{instance=\"https://hooks/T1/Zq7Kx9mPw2Lr8Tv4Bn6Y\"} == 0",
                "up{instance=\"https://hooks/T1/***\"} == 0",
            ),
            ("up{dsn=\"app/ab@db\"} == 0", "up{dsn=\"app/***@db\"} == 0"),
            ("https://weather/?appid=ab&city=x", "https://weather/?appid=***&city=x"),
            ("curl -u ops:ab -s wiki", "curl -u *** -s wiki"),
        ] {
            assert_eq!(masked(text), want);
        }
    }

    #[test]
    fn texts_without_credentials_stay() {
        for text in [
            "https://wiki/@team/reset-password#step:2",
            "http://token:8080/page",
            "https://wiki/d/Zq7Kx9mPw2Lr8Tv4Bn6Y",
            "mailto:ops@example.org",
            "vault_token == 0 or vault_token != 1",
            "job:errors:rate5m{instance=\"http://a:80\",owner=\"a@b\"} @ end() > 1",
            "kubectl logs -p front",
        ] {
            assert_eq!(masked(text), text);
        }
    }
}
