//! The lines that a patch may print. No list of secret names is complete, so a line has to be known to hold no secret:
//! it consists of punctuation, keys that open a block, and settings whose key and value both have a known form.

use std::ops::Range;

use super::quote::is_plain;
use crate::collect::CollectVec;
use crate::sources::secrets::names_a_secret;

/// Last words of keys whose value names a thing or a choice, and is no credential.
const NAMES: [&str; 32] = [
    "app",
    "architectures",
    "backend",
    "class",
    "component",
    "engine",
    "family",
    "handler",
    "host",
    "hostname",
    "identifier",
    "image",
    "kind",
    "memory",
    "mode",
    "name",
    "namespace",
    "operator",
    "path",
    "policy",
    "protocol",
    "region",
    "restart",
    "runtime",
    "scheme",
    "storage",
    "strategy",
    "tag",
    "tier",
    "type",
    "version",
    "zone",
];

/// Last words of keys whose value is a count or a measure. A number under another key may be a PIN.
const MEASURES: [&str; 34] = [
    "attempts",
    "available",
    "capacity",
    "concurrency",
    "connections",
    "count",
    "cpu",
    "days",
    "delay",
    "executions",
    "idle",
    "instances",
    "interval",
    "limit",
    "max",
    "min",
    "ms",
    "percent",
    "percentage",
    "period",
    "pool",
    "port",
    "processes",
    "replicas",
    "retention",
    "retries",
    "seconds",
    "size",
    "surge",
    "threads",
    "threshold",
    "timeout",
    "unavailable",
    "workers",
];

/// Starts of the addresses of databases, whose path is the name of a database and never a token.
const DATABASES: [&str; 6] =
    ["postgres://", "postgresql://", "mysql://", "mongodb://", "jdbc:postgresql://", "jdbc:mysql://"];

/// Words that open a block of Terraform, followed by its labels.
const BLOCKS: [&str; 6] = ["resource", "data", "module", "variable", "output", "dynamic"];

/// Stands for the value that the patch changes, which an import has read as a number or a known word.
const CHANGED: &str = "\0";

/// Whether a line of a file is known to hold no secret. `changed` are the bytes of the value that the patch changes.
pub(super) fn is_harmless(line: &str, changed: Option<Range<usize>>, file: &str) -> bool {
    if line.contains(CHANGED) {
        return false;
    }
    let mut line = line.to_owned();
    if let Some(bytes) = changed {
        line.replace_range(bytes, CHANGED);
    }
    let is_terraform = matches!(file.rsplit('.').next(), Some("tf" | "tofu"));
    let line = line.trim();
    if is_terraform && opens_block(line) {
        return true;
    }
    // Only brackets make a comma a separator; elsewhere it may be part of a password.
    match line.split_once(['{', '[']) {
        Some((key, inside)) if opens(key) => {
            inside.split([',', '{', '}', '[', ']']).all(|part| opens(part) || is_setting(part, is_terraform))
        }
        _ => {
            line.chars().all(|c| "-}]), ".contains(c))
                || opens(line) && !line.ends_with('=')
                || is_setting(line.strip_suffix(',').unwrap_or(line), is_terraform)
        }
    }
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || "_-./".contains(c))
}

/// Without the mark of a list item and without quotes.
fn bare(text: &str) -> &str {
    let text = text.trim();
    text.strip_prefix("- ").unwrap_or(text).trim().trim_matches(['"', '\''])
}

/// `resource "aws_sqs_queue" "jobs" {`, `scaling_config {`.
fn opens_block(line: &str) -> bool {
    let words: Vec<&str> = line.strip_suffix('{').unwrap_or_default().split_whitespace().map(bare).collect_vec();
    words.iter().all(|word| is_word(word))
        && words.first().is_some_and(|first| words.len() == 1 || BLOCKS.contains(first))
}

/// Whether a text is empty, or a key without a value.
fn opens(text: &str) -> bool {
    let text = text.trim();
    matches!(text, "" | "-")
        || text.strip_suffix([':', '=']).is_some_and(|key| is_word(bare(key)) && !names_a_secret(bare(key)))
}

/// `DB_POOL_SIZE` and `periodSeconds` end with `size` and `seconds`.
fn last_word(key: &str) -> String {
    let key = key.rsplit(['_', '-', '.', '/']).next().unwrap_or(key);
    let starts_word =
        |(i, c): &(usize, char)| c.is_ascii_uppercase() && key[..*i].ends_with(|c: char| c.is_ascii_lowercase());
    key[key.char_indices().rfind(starts_word).map_or(0, |(i, _)| i)..].to_ascii_lowercase()
}

fn is_setting(text: &str, is_terraform: bool) -> bool {
    let text = bare(text.trim().trim_end_matches(';'));
    let Some((key, written)) = text.split_once([':', '=']).or_else(|| text.split_once(' ')) else {
        return text == CHANGED || is_flag(text);
    };
    let (key, value) = (bare(key), bare(written));
    if !is_word(key) || names_a_secret(key) {
        return false;
    }
    let last = last_word(key);
    // An image and a type of CloudFormation have colons.
    let is_name =
        value.len() <= 80 && value.split(':').all(|part| part.is_empty() || is_word(part)) && !value.contains("//");
    let is_reference =
        is_terraform && !written.contains(['"', '<']) && is_word(value) && value.starts_with(char::is_alphabetic)
            || ["!Ref ", "!GetAtt "].iter().any(|tag| written.trim().strip_prefix(tag).is_some_and(is_word));
    let is_default = value.strip_prefix("${").and_then(|v| v.strip_suffix(":-\0}")).is_some_and(is_word);
    value.strip_prefix(CHANGED).is_some_and(str::is_empty)
        || is_default
        || is_flag(value)
        || is_reference
        || MEASURES.contains(&last.as_str()) && is_plain(value)
        || NAMES.contains(&last.as_str()) && is_name
        || is_database(value)
}

fn is_flag(value: &str) -> bool {
    ["true", "false", "null"].iter().any(|word| word.eq_ignore_ascii_case(value))
}

/// An address without a user, whose parameters are harmless settings.
fn is_database(value: &str) -> bool {
    let Some(rest) = DATABASES.iter().find_map(|scheme| value.strip_prefix(scheme)) else { return false };
    let (address, parameters) = rest.split_once('?').unwrap_or((rest, ""));
    let (host, name) = address.split_once('/').unwrap_or((address, "-"));
    let (host, port) = host.split_once(':').unwrap_or((host, "1"));
    let are_settings = parameters.split('&').all(|one| one.is_empty() || is_setting(one, false));
    is_word(host) && port.parse::<u16>().is_ok() && is_word(name) && are_settings
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `@20@` marks the value that the patch changes.
    fn prints(line: &str, file: &str) -> bool {
        let changed = line.find("@20@").map(|at| at..at + 2);
        is_harmless(&line.replace("@20@", "20"), changed, file)
    }

    #[test]
    fn structure_and_known_settings_are_printed() {
        for line in [
            "",
            "---",
            "  selector:",
            "  replicas: @20@\r\n",
            "- name: DB_PASSWORD",
            "  - { name: DB_POOL, value: \"@20@\" }",
            "  matchLabels: {app: db}",
            "    image: registry.example.org/shop/api:1.4",
            "  periodSeconds: 10",
            "      - DB_POOL_SIZE=@20@",
            "      DB_POOL: ${DB_POOL:-@20@}",
            "  \"Timeout\": 30,",
            "  },",
            "  Queue: !GetAtt Jobs.Arn",
            "  value: postgres://db:5432/shop?pool=@20@&connect_timeout=5",
            "keepalive_timeout @20@;",
        ] {
            assert!(prints(line, "a.yaml"), "{line}");
        }
        for line in
            ["resource \"aws_sqs_queue\" \"jobs\" {", "  role = aws_iam_role.a.arn", "  engine = \"postgres\"", "}"]
        {
            assert!(prints(line, "a.tf"), "{line}");
        }
    }

    #[test]
    fn everything_else_is_withheld() {
        for line in [
            "PGPASS: hunter",
            "dbPass: hunter",
            "- value: hunter",
            "  value: \"123456\"",
            "PIN=1234",
            "- { name: DB_PASSWORD, value: hunter }",
            "- { value: @20@, login: hunter }",
            "replicas: @20@ # hunter",
            "# hunter",
            "hunter",
            "aHVudGVyMg=",
            "MAGIC: a,name: hunter",
            "args: [\"--login\", \"hunter\"]",
            "url: postgres://shop:hunter@db/shop?pool=@20@",
            "url: postgres://db/shop?pool=@20@&pw=hunter",
            "path: https://hooks.example.org/hunter",
            "DB: Host=db;Login=hunter;Pool=@20@",
            "password_policy: a hunter",
            "role = hunter.two",
        ] {
            assert!(!prints(line, "a.yaml"), "{line}");
        }
        for line in ["  login = \"hunter\"", "  login = <<hunter", "  pin = 1234", "  a = f(\"hunter\") {"] {
            assert!(!prints(line, "a.tf"), "{line}");
        }
    }
}
