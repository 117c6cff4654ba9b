//! The answers, rates and products that a description states outright. Its other words only rank the trees.

use indexmap::IndexSet;

use super::commands;
use super::shedding::Load;
use super::symptoms::keywords;
use super::table::prompts::KIND;
use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;
use crate::model::brief::catalogue::IncidentKind;

/// An id, its answer, and the phrases that give it. The words of a phrase are the starts of words of one clause, in
/// order and close to each other.
const PHRASES: &[(&str, &str, &[&str])] = &[
    ("changed", "nothing", &["nothing chang", "changed nothing", "no recent chang", "no changes", "no known chang"]),
    (
        "5.9.q2",
        "yes",
        &[
            "cert expir",
            "expired cert",
            "x509",
            "handshake fail",
            "handshake error",
            "cert error",
            "cert invalid",
            "cert verif fail",
        ],
    ),
    (
        "5.9.q3",
        "yes",
        &[
            "nxdomain",
            "servfail",
            "no such host",
            "dns fail",
            "dns tim",
            "dns error",
            "cannot resolve",
            "not resolve",
            "t resolve",
            "fail resolve",
            "unknownhost",
        ],
    ),
    (
        "5.9.q4",
        "yes",
        &["disk full", "full disk", "no space left", "enospc", "out of disk", "volume full", "out of inode"],
    ),
    ("5.9.q5", "yes", &["quota exceed", "quota reach", "quota exhaust", "exceed quota"]),
    ("5.9.q8", "yes", &["out of memory", "oomkill", "oom", "outofmemory"]),
    ("5.4.q7", "yes", &["retransmi", "packet loss"]),
    ("5.8.q6", "yes", &["too many connections", "too many clients", "too many open files", "pool exhaust"]),
    ("5.4.q8", "yes", &["lock wait", "wait for lock", "wait on lock"]),
    ("where", "zone", &["one zone", "single zone"]),
    ("where", "key", &["one tenant", "one customer", "one key", "single tenant", "single customer"]),
    (
        "where",
        "host",
        &[
            "one host",
            "one shard",
            "one node",
            "one instance",
            "one pod",
            "one replica",
            "one broker",
            "slow shard",
            "single host",
        ],
    ),
    ("where", "everywhere", &["every host", "all hosts", "everywhere", "all regions"]),
];

/// The words that name a kind of incident, the most harmful first. They follow each other without a gap, and a word
/// that ends in `*` stands for all that begin so. `LEADER` is a leader, master or primary.
const KINDS: [(IncidentKind, &[&str]); 8] = [
    (
        IncidentKind::SplitBrain,
        &[
            "split brain*",
            "splitbrain*",
            "brain split*",
            "two LEADERS",
            "2 LEADERS",
            "two active LEADERS",
            "multiple LEADERS",
            "both LEADERS",
            "both are LEADER",
            "both are LEADERS",
            "second LEADER",
            "more than one LEADER",
            "both * are LEADER",
            "both * are LEADERS",
            "both became LEADER",
            "both * became LEADER",
            "both * * role master",
            "both accept* writes",
            "both * accept* writes",
            "both * * accept* writes",
            "both * tak* writes",
        ],
    ),
    (
        IncidentKind::QuorumLoss,
        &[
            "quorum los*",
            "quorum is lost",
            "quorum was lost",
            "lost quorum",
            "lost its quorum",
            "lost the quorum",
            "loss of quorum",
            "no quorum",
            "noquorum",
            "without quorum",
            "without a quorum",
            "no LEADER",
            "no cluster LEADER",
            "no known LEADER",
            "no elected LEADER",
            "without a LEADER",
            "no majority",
            "lost * majority",
            "master not discovered",
            "cannot elect",
            "t elect",
            "t reelect",
            "unable to elect",
            "cannot achieve consistency",
            "leader not available",
        ],
    ),
    (
        IncidentKind::Divergence,
        &["diverg*", "errant transaction*", "errant gtid*", "data is inconsistent", "inconsistent data"],
    ),
    (
        IncidentKind::HotKey,
        &[
            "hot key*",
            "hotkey*",
            "hot partition*",
            "hot shard*",
            "hot row*",
            "hot spot*",
            "hotspot*",
            "key is hot",
            "partition is hot",
            "shard is hot",
        ],
    ),
    (IncidentKind::RetryStorm, &["retry storm*"]),
    (IncidentKind::ThunderingHerd, &["thundering herd*", "stampede*"]),
    (
        IncidentKind::Backlog,
        &[
            "backlog*",
            "consumer lag*",
            "group lag*",
            "replication lag*",
            "replica lag*",
            "lag grow*",
            "lag is grow*",
            "lag keeps",
            "lag increas*",
            "lag is increas*",
            "queue grow*",
            "queue is grow*",
            "queue keeps grow*",
            "pile up",
            "piles up",
            "piling up",
            "piled up",
            "iterator age",
        ],
    ),
    (IncidentKind::TailLatency, &["tail latenc*", "p99 spike*"]),
];

/// These describe divergence if their clause also names the members of a store.
const DIFFERENCES: [&str; 8] = [
    "different value*",
    "different data",
    "different row*",
    "different result*",
    "value* differ*",
    "data differ*",
    "row* differ*",
    "checksum* differ*",
];
const REPLICAS: [&str; 3] = ["replica", "replicas", "standby*"];
/// These mean replicas only beside the name of a store: a team has members too.
const MEMBERS: [&str; 3] = ["member*", "nodes", "follower*"];

/// With these words in its clause, "two masters" counts the ones that failed.
const LOSSES: [&str; 9] = ["down", "lost", "dead", "died", "crashed", "failed", "killed", "stopped", "restarted"];

/// With these in a description, "two masters" is its design.
const DESIGNS: [&str; 8] =
    ["design*", "shard*", "one for", "one per", "master master", "multi master", "galera", "partitions"];

/// With these in its clause, a kind is asked about, denied or of the past.
const DOUBTS: [&str; 14] = [
    "if",
    "could",
    "would",
    "will",
    "might",
    "is this",
    "is it",
    "rule* out",
    "dont",
    "avoid*",
    "prevent*",
    "last week",
    "last month",
    "last year",
];

/// Phrases that hold the words of a kind, and mean something else.
const HOMONYMS: [&str; 7] = [
    "primary key*",
    "primary index*",
    "master key*",
    "product backlog",
    "syn backlog",
    "tcp backlog",
    "listen backlog",
];

/// With these in its clause, a change may be a failover, which must not be undone like a release.
const FAILOVERS: [&str; 5] = ["failover*", "failed over", "promot*", "to LEADER", "stepped down"];

/// With these in its clause, a product is named as not the failing one.
const HEALTHY: [&str; 3] = ["fine", "healthy", "ok"];

/// The changes, by their words, which are written as those of the kinds. A lock is released too, and a log shipped.
const CHANGES: [(&str, &[&str]); 4] = [
    ("migration", &["migration*", "backfill*"]),
    ("infrastructure", &["upgrad*", "maintenance"]),
    (
        "setting",
        &[
            "config",
            "configs",
            "configuration",
            "setting",
            "settings",
            "flag",
            "flags",
            "cert* rotat*",
            "key rotat*",
            "secret rotat*",
            "password rotat*",
            "we rotated",
        ],
    ),
    (
        "deploy",
        &[
            "deploy*",
            "rollout*",
            "the release",
            "a release",
            "last release",
            "new release",
            "s release",
            "bad release",
            "we released",
            "we shipped",
        ],
    ),
];

/// Everyday words, by their start, with the words of the trees for them.
const SYNONYMS: [(&str, &str); 12] = [
    ("ssl", "certificate"),
    ("tls", "certificate"),
    ("cert", "certificate"),
    ("volume", "disk"),
    ("storage", "disk"),
    ("crash", "killed"),
    ("throttl", "quota"),
    ("429", "quota"),
    ("resol", "dns"),
    ("pool", "connections"),
    ("query", "queries"),
    ("primary", "leader"),
];

/// A change counts only with a word that puts it before the incident.
const EARLIER: [&str; 10] =
    ["before", "during", "since", "after", "ago", "just", "earlier", "following", "bad", "broke"];

const NEGATIONS: [&str; 9] = ["no", "not", "nothing", "none", "without", "never", "t", "neither", "unlikely"];

fn clauses(text: &str) -> Vec<String> {
    let marks = [", ", "; ", ". ", ": ", "\n", " but ", " where ", " while ", " although ", "(", ")"];
    let text = text.to_lowercase().replace(" instead of ", "\nusually ").replace(" up from ", "\nusually ");
    marks.iter().fold(text, |text, mark| text.replace(mark, "\n")).lines().map(str::to_owned).collect_vec()
}

/// The clauses that are no question and no false alarm.
fn statements(text: &str) -> Vec<String> {
    let mut all = clauses(&text.replace("? ", "?\n"));
    all.retain(|clause| !clause.trim_end().ends_with('?') && !clause.contains("false alarm"));
    all
}

fn words(text: &str) -> Vec<&str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect_vec()
}

/// Whether a clause has a phrase, and does not deny it.
fn says(clause: &[&str], phrase: &str) -> bool {
    let is = |word: &str, start: &str| {
        if start.len() <= 3 && start != "pod" { word == start } else { word.starts_with(start) }
    };
    // "One" has to count the very thing: "one of the hosts", but not "one service on all hosts".
    let reach = if phrase.starts_with("one ") || phrase.starts_with("single ") { 2 } else { 3 };
    let from = |first: usize| {
        let mut parts = phrase.split(' ');
        parts.next().filter(|start| is(clause[first], start))?;
        let next = |at: usize, start| {
            let reach = reach + 2 * usize::from(clause.get(at + 1) == Some(&"of"));
            (at + 1..clause.len()).take(reach).find(|i| is(clause[*i], start))
        };
        let last = parts.try_fold(first, next)?;
        let denials = clause[..=last].iter().filter(|word| NEGATIONS.contains(word)).count();
        (denials == phrase.split(' ').filter(|word| NEGATIONS.contains(word)).count()).then_some(())
    };
    (0..clause.len()).any(|first| from(first).is_some())
}

/// Where a clause has the words of a phrase without a gap.
fn position(clause: &[&str], phrase: &str) -> Option<usize> {
    let parts: Vec<&str> = phrase.split(' ').collect_vec();
    let is = |(word, part): (&&str, &&str)| match *part {
        "LEADER" => ["leader", "master", "primary"].contains(word),
        "LEADERS" => ["leaders", "masters", "primaries"].contains(word),
        _ => part.strip_suffix('*').map_or(word == part, |start| word.starts_with(start)),
    };
    clause.windows(parts.len()).position(|words| words.iter().zip(&parts).all(is))
}

fn has_any(words: &[&str], phrases: &[&str]) -> bool {
    phrases.iter().any(|phrase| position(words, phrase).is_some())
}

/// The most harmful kind that a description states.
fn kind(text: &str) -> Option<IncidentKind> {
    let (all, lower) = (statements(text), text.to_lowercase());
    let is_by_design = has_any(&words(&lower), &DESIGNS);
    let states = |clause: &[&str], phrase: &str| {
        let counts_leaders = phrase.contains("LEADERS");
        position(clause, phrase).is_some_and(|at| {
            !(counts_leaders && (is_by_design || has_any(clause, &LOSSES))
                || has_any(&clause[at.saturating_sub(3)..at], &NEGATIONS)
                || has_any(clause, &DOUBTS)
                || has_any(clause, &HOMONYMS))
        })
    };
    let is_stated = |phrase: &&str| all.iter().any(|clause| states(&words(clause), phrase));
    let members_differ = |clause: &String| {
        let clause = words(clause);
        let names_replicas = has_any(&clause, &REPLICAS) || has_any(&clause, &MEMBERS) && !stores(text).is_empty();
        names_replicas && DIFFERENCES.iter().any(|phrase| states(&clause, phrase))
    };
    // A named kind comes first: members also differ while one of them lags.
    let named = KINDS.iter().find(|(_, phrases)| phrases.iter().any(is_stated)).map(|(kind, _)| *kind);
    named.or_else(|| all.iter().any(members_differ).then_some(IncidentKind::Divergence))
}

/// "Nothing works since the deploy" names a change, and "no deploy since Monday" denies one.
fn says_change(clause: &[&str], phrases: &[&str]) -> bool {
    let Some(change) = phrases.iter().filter_map(|phrase| position(clause, phrase)).min() else { return false };
    let Some(earlier) = clause.iter().position(|word| EARLIER.contains(word)) else { return false };
    let is_old = clause.iter().any(|word| ["days", "week", "weeks", "month", "months", "year", "years"].contains(word))
        && clause[earlier] != "since";
    // In "the deployment fails since 03:00", the word names a part and no change.
    let is_part = earlier > change && clause[earlier] == "since" && clause[change].starts_with("deployment");
    !is_old
        && !is_part
        && !clause[if earlier < change { earlier } else { 0 }..change].iter().any(|word| NEGATIONS.contains(word))
}

/// The answers that a description gives, as ids and words.
pub(super) fn answers(text: &str) -> Vec<(&'static str, &'static str)> {
    let lower = text.to_lowercase();
    let has = |phrases: &[&str]| phrases.iter().any(|phrase| lower.contains(phrase));
    let is_undone = has(&["rolled back", "rolled it back", "reverted", "the rollback"])
        && has(&["still", "continu", "persist", "not help", "n't help"]);
    let mut found = if is_undone { vec![("5.9.h1", "no")] } else { Vec::new() };
    found.extend(kind(text).map(|kind| (KIND, kind.word())));
    for clause in statements(text) {
        let clause = words(&clause);
        let changes =
            CHANGES.iter().filter(|(_, phrases)| says_change(&clause, phrases) && !has_any(&clause, &FAILOVERS));
        found.extend(changes.map(|(word, _)| ("changed", *word)));
        let said = PHRASES.iter().filter(|(.., phrases)| phrases.iter().any(|phrase| says(&clause, phrase)));
        found.extend(said.map(|(id, word, _)| (*id, *word)));
    }
    found
}

/// The rates of "4,200/s, usually 600/s, completes 1,000/s". The words around each say which it is.
pub(super) fn load(text: &str) -> Load {
    let units = [" requests per second", " requests/s", " req/s", " per second", " rps", " qps", "rps", "qps", "/sec"];
    let mut load = Load::default();
    for clause in clauses(text).iter().flat_map(|clause| clause.split(" and ")) {
        let clause = units.iter().fold(clause.to_owned(), |text, unit| text.replace(unit, "/s"));
        let pieces: Vec<&str> = clause.split("/s").collect_vec();
        for (i, piece) in pieces.iter().enumerate().take(pieces.len() - 1) {
            let (before, number) = piece.trim_end().rsplit_once(' ').unwrap_or(("", piece));
            let (digits, unit) = number.strip_suffix('k').map_or((number, 1.0), |digits| (digits, 1000.0));
            let Some(rate) = digits
                .trim_start_matches('~')
                .replace(',', "")
                .parse::<f64>()
                .ok()
                .filter(|n| n.is_normal() && *n > 0.0)
            else {
                continue;
            };
            let around = format!("{before} {}", if i + 2 == pieces.len() { pieces[i + 1] } else { "" });
            let has =
                |starts: &[&str]| words(&around).iter().any(|word| starts.iter().any(|start| word.starts_with(start)));
            let slot = match () {
                () if has(&["error", "fail", "timeout"]) => continue,
                () if has(&["complet", "handle", "serves", "served", "capacity", "succe", "process"]) => {
                    &mut load.completes
                }
                () if has(&["usual", "normal", "baseline", "typical"]) => &mut load.usual,
                () => &mut load.rate,
            };
            slot.get_or_insert(rate * unit);
        }
    }
    load
}

/// The starts of the telling words of a text, so that "retransmits" meets "retransmissions".
pub(super) fn stems(text: &str) -> IndexSet<String> {
    let own: Vec<String> = keywords(text).collect_vec();
    let more = SYNONYMS
        .iter()
        .filter(|(start, _)| own.iter().any(|word| word.starts_with(start)))
        .flat_map(|(_, word)| keywords(word));
    own.iter().cloned().chain(more).map(|word| word.chars().take(6).collect()).collect()
}

pub(super) fn products(text: &str) -> Vec<&'static str> {
    words(text).into_iter().filter_map(commands::product).collect_vec()
}

pub(super) fn stores(text: &str) -> Vec<StoreProduct> {
    let named = |clause: &String| {
        let words = Some(words(clause)).filter(|words| !has_any(words, &HEALTHY) || has_any(words, &NEGATIONS));
        words.into_iter().flatten().filter_map(StoreProduct::named).collect_vec()
    };
    clauses(text).iter().flat_map(named).filter(|store| *store != StoreProduct::Other).collect_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_is_stated_is_an_answer() {
        for (text, want) in [
            ("502s since the deploy five minutes ago", &[("changed", "deploy")][..]),
            ("nothing works after the config push", &[("changed", "setting")]),
            ("bad deploy", &[("changed", "deploy")]),
            ("no deploy since Monday", &[]),
            ("the deployment has three pods", &[]),
            ("the disk is not full", &[]),
            ("writes fail since the standby was promoted", &[]),
            ("errors since the replica was upgraded to primary", &[]),
            ("errors since the failover to the standby deployment", &[]),
            ("timeouts after the lock was released", &[]),
            ("errors since the node was flagged as down", &[]),
            ("slow since the logs were rotated", &[]),
            ("500s since today's release", &[("changed", "deploy")]),
            ("We have a Split-Brain", &[("kind", "split_brain")]),
            ("this is not a split brain", &[]),
            ("two masters are down", &[]),
            ("consumer lag grows, and there is no cluster leader", &[("kind", "quorum_loss")]),
            ("no errors on the leader", &[]),
            ("split brain ruled out, the store is slow", &[]),
            ("could this be split brain?", &[]),
            ("two primaries, one for orders and one for billing", &[]),
            ("the table has no primary key", &[]),
            ("cert expired? no, it is valid", &[]),
            ("the disk full alert was a false alarm", &[]),
            ("both postgres nodes accept writes", &[("kind", "split_brain")]),
            ("both nodes say role:master", &[("kind", "split_brain")]),
            ("writes fail: no space left on device", &[("5.9.q4", "yes")]),
            ("one of the shards is slow", &[("where", "host")]),
            ("the certificate has expired", &[("5.9.q2", "yes")]),
        ] {
            assert_eq!(answers(text), want, "{text}");
        }
    }

    #[test]
    fn rates_are_told_by_the_words_around_them() {
        let want = Load { rate: Some(4200.0), usual: Some(600.0), completes: Some(1000.0), attempts: None };
        for text in [
            "4,200/s, usually 600/s, completes 1,000/s",
            "A service receives 4,200/s where 600/s are usual, and completes 1,000/s.",
            "it can handle 1k rps but gets 4200 req/s instead of 600 req/s, with 3000/s errors",
        ] {
            assert_eq!(load(text), want, "{text}");
        }
    }
}
