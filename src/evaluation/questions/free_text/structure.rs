//! Readings that change structure: quorums, goals, rules, keys.

use crate::collect::CollectVec;
use crate::model::brief::{Error, Value};

use super::{Reading, Subject, entry, id_for, skeleton, word_at};
use crate::text::clip::whole_parts;

/// Free text, kept as a goal, a rule, a question, or as itself.
pub(super) fn text(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    match at.step.question.id {
        "Q03" => at
            .text
            .split(';')
            .map(str::trim)
            .filter(|text| !text.is_empty())
            .try_for_each(|text| goal(&Subject { text, ..*at }, &mut out))?,
        "Q49" => purpose(at, &mut out)?,
        "Q79" => out.set("brief.title", within(at.text, 80)?),
        "Q21" => invariant(at, &mut out)?,
        "Q46" => out.set("validation.correlation_id", within(at.text, 80)?),
        "Q48" => {
            let note = [("prompt".to_string(), Value::String(within(at.text, 400)?.into()))];
            out.add("review_note", Value::Table(note.into_iter().collect()));
        }
        _ => return Err(Error::unexpected(at.text, "one of the options")),
    }
    Ok(out)
}

/// "spool: One instance, kafka: Three replicas".
pub(super) fn brokers(at: &Subject) -> Result<Reading, Error> {
    use crate::evaluation::questions::{answer, answer_text, parts};
    let queues: Vec<&str> = parts::brokers(at.known.brief).into_iter().map(|id| id.text()).collect_vec();
    let each =
        answer_text::by_part(at.text, &queues).ok_or_else(|| Error::unexpected(at.text, "one of the options"))?;
    let mut out = Reading::default();
    for (position, text) in each {
        let option = answer_text::meant(at.step, text).and_then(|(labels, _)| at.step.option(labels.first()?));
        let how = option.and_then(|option| option.action?.strip_prefix("brokers "));
        let (id, how) = (queues[position], how.ok_or_else(|| Error::unexpected(text, "one of the options"))?);
        out.set(format!("dataset.{id}"), answer::brokers::dataset(at.known.brief, id, how));
    }
    Ok(out)
}

pub(super) fn within(text: &str, most: usize) -> Result<&str, Error> {
    let length = text.chars().count();
    if length <= most { Ok(text) } else { Err(Error::TooLong { most, length }) }
}

/// A title has room for 80 characters; a longer text ends with its first sentence, else a clause, else a word.
fn shortened(text: &str) -> String {
    let title = whole_parts(text, 80, " ");
    let end = title.find(". ").or_else(|| title.find("; ")).or_else(|| title.rfind(", "));
    let title = end.filter(|_| title.len() < text.len()).map_or(title, |end| &title[..end]);
    if title.len() < text.len() { title.trim_end_matches([',', ';', ':']) } else { title }.to_owned()
}

/// The purpose; also the title until that is edited.
fn purpose(at: &Subject, out: &mut Reading) -> Result<(), Error> {
    let purpose = within(at.text, 120)?;
    if purpose.contains(char::is_control) {
        return Err(Error::unexpected(purpose, "a single line"));
    }
    let head = at.known.brief.brief.as_ref();
    let title = head.and_then(|b| b.title.as_deref());
    if title.is_none_or(|t| t == skeleton::UNTITLED || Some(t) == head.and_then(|b| b.purpose.as_deref())) {
        out.set("brief.title", shortened(purpose));
    }
    out.set("brief.purpose", purpose);
    Ok(())
}

/// `goal: measure, target`.
fn goal(at: &Subject, out: &mut Reading) -> Result<(), Error> {
    let (text, rest) = at.text.split_once(':').map_or((at.text, ""), |(t, r)| (t.trim(), r.trim()));
    let id = id_for(at.known, "goal", text);
    out.set(format!("goal.{id}.text"), within(text, 200)?);
    let (measure, target) =
        rest.rsplit_once(", ").or(rest.rsplit_once('=')).map_or((rest, ""), |(m, t)| (m.trim(), t.trim()));
    if !measure.is_empty() {
        out.set(format!("goal.{id}.measure"), within(measure, 200)?);
    }
    if !target.is_empty() {
        out.set(format!("goal.{id}.target"), within(target, 80)?);
    }
    if rest.is_empty() {
        out.says.push(format!("goal.{id} has no measure yet; add one after a colon"));
    }
    Ok(())
}

/// `rule: scope`.
fn invariant(at: &Subject, out: &mut Reading) -> Result<(), Error> {
    let scopes = ["key", "shard", "cross_shard", "global"];
    let (text, scope) = match at.text.rsplit_once(':') {
        Some((text, scope)) => {
            let scope = scope.trim().replace([' ', '-'], "_");
            if !scopes.contains(&scope.as_str()) {
                return Err(Error::unexpected(scope, format!("a scope: {}", scopes.join(", "))));
            }
            (text.trim(), Some(scope))
        }
        None => (at.text, None),
    };
    let rule = [("text", Some(within(text, 200)?.to_string())), ("scope", scope)];
    let table = rule.into_iter().filter_map(|(k, v)| Some((k.to_string(), Value::String(v?)))).collect();
    out.add(at.path("dataset.{dataset}.invariants"), Value::Table(table));
    Ok(())
}

/// `tenant_id order_id, hash_range`: fields, then how they place data.
pub(super) fn fields_and_scheme(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    let (fields, scheme) = at.text.split_once(',').map_or((at.text, None), |(f, s)| (f, Some(s.trim())));
    let fields = entry::list(fields);
    if fields.is_empty() || fields.len() > 8 {
        return Err(Error::unexpected(at.text, "a key of 1 to 8 fields"));
    }
    let path = |field: &str| at.path(&format!("dataset.{{dataset}}.partitioning.{field}"));
    out.set(path("shard_key"), entry::texts(fields));
    if let Some(scheme) = scheme.filter(|s| !s.is_empty()) {
        let scheme = if ["hash", "hashed"].contains(&&*scheme.to_lowercase()) { "consistent_hash" } else { scheme };
        out.set(path("scheme"), word_at(&path("scheme"), scheme)?);
    }
    Ok(out)
}

/// A word of `replication.scheme`, or a quorum, which implies the scheme: `N3 R1 W1`, `5 voters`, `any 1 of 2`.
pub(super) fn replication(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    match at.text.to_lowercase().trim_end_matches(" replication") {
        "async" | "asynchronous" => at.like("Leader with async standby", &mut out),
        "sync" | "synchronous" => at.like("Leader with sync standby", &mut out),
        "managed" => at.like("Managed by the provider", &mut out),
        "raft" | "paxos" => at.like("Consensus group", &mut out),
        _ => {
            let Ok(numbers) = quorum(at) else { return super::values::word(at) };
            let has = |field: &str| numbers.writes.iter().any(|planned| planned.path.ends_with(field));
            let scheme = match () {
                () if has(".voters") => "consensus_raft",
                () if has(".k") => "single_leader_semisync",
                () if has(".r") || has(".w") || has(".quorum.reads") => "leaderless_quorum",
                () => return Err(Error::malformed(at.text, "say how many replicas must respond, as in N3 R2 W2")),
            };
            out = numbers;
            at.put(&mut out, at.field(), scheme);
        }
    }
    Ok(out)
}

/// `N5 W4 R2`, `6 voters w3 e4`, `any 2 of 3`, or `reads EXPR writes EXPR`.
pub(super) fn quorum(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    let field = |name: &str| at.path(&format!("dataset.{{dataset}}.replication.{name}"));
    let text = at.text.trim();
    let lower = text.to_lowercase();
    if let Some(rest) = lower.strip_prefix("reads ").map(|_| &text["reads ".len()..]) {
        let missing = || Error::malformed(text, "`writes` and its expression are missing");
        let at_writes = rest.to_lowercase().find(" writes ").ok_or_else(missing)?;
        let (reads, writes) = (rest[..at_writes].trim(), rest[at_writes + " writes ".len()..].trim());
        out.set(field("quorum.reads"), reads);
        out.set(field("quorum.writes"), writes);
        return Ok(out);
    }
    if let Some(rest) = lower.strip_prefix("any ") {
        let (k, n) =
            rest.split_once(" of ").ok_or_else(|| Error::malformed(text, "expected, for example, any 2 of 3"))?;
        let (k, standbys) = (entry::count(k.trim())?, entry::count(n.trim())?);
        if !(1..=standbys).contains(&k) {
            return Err(Error::malformed(text, format!("{k} of {standbys} standbys is not possible")));
        }
        out.set(field("n"), standbys + 1);
        out.set(field("k"), k);
        return Ok(out);
    }
    let mut words = lower.split([' ', ',']).filter(|w| !w.is_empty()).peekable();
    while let Some(word) = words.next() {
        if let Ok(n) = entry::count(word) {
            let unit = words.next().unwrap_or_default();
            if !matches!(unit, "voters" | "voter") {
                return Err(Error::malformed(word, "expected, for example, 5 voters"));
            }
            out.set(field("voters"), n);
            continue;
        }
        let (letter, number) = word.split_at(word.chars().next().map_or(0, char::len_utf8));
        let number = number.trim_start_matches('=');
        let name = match letter {
            "n" => "n",
            "r" => "r",
            "w" => "w",
            "k" => "k",
            "e" => "election_quorum",
            _ => return Err(Error::unexpected(word, "N, R, W, K or E with a number, nor a number of voters")),
        };
        let number =
            entry::count(number).map_err(|_| Error::malformed(word, format!("a number must follow {letter}")))?;
        out.set(field(name), number);
    }
    if out.writes.is_empty() { Err(Error::unexpected(text, "a quorum")) } else { Ok(out) }
}
