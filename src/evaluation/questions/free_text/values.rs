//! Parsers for free text that sets one or a few existing fields.

use crate::collect::CollectVec;
use crate::evaluation::questions::names::named;
use crate::model::brief::{
    self, Error, Field, Fraction, Rate, Size, Span, Ty, Value, field_at, split_number,
    typed::{self, two_ways},
};

use super::{Reading, Subject, entry, parts, word_at};

/// Other text of a follow-up: the word of its field, or a deadline.
pub(super) fn follow_up(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    let set = at.step.set.map(|s| s.name).unwrap_or_default();
    match (at.step.question.id, set) {
        ("Q01", _) => return trigger(at),
        ("Q05", _) => out.set(at.path("workload.{workload}.mix"), mix(at.text)?),
        ("Q28", _) => {
            out.set(at.path("call.{call}.deadline.source"), "fixed");
            out.set(at.path("call.{call}.deadline.value"), span(at.text)?);
        }
        ("Q18", _) => put_word(at, &mut out, "dataset.{dataset}.operation.{operation}.under_partition")?,
        ("Q30", _) => put_word(at, &mut out, "dataset.{dataset}.operation.{operation}.idempotent")?,
        _ => return Err(Error::unexpected(at.text, "one of the options")),
    }
    Ok(out)
}

fn put_word(at: &Subject, out: &mut Reading, path: &str) -> Result<(), Error> {
    for path in at.paths(path, None) {
        let word = word_at(&path, at.text)?;
        out.set(path, word);
    }
    Ok(())
}

pub(super) fn trigger(at: &Subject) -> Result<Reading, Error> {
    Ok(at.only("brief.trigger", word_at("brief.trigger", at.text)?))
}

/// A word for the first path of the question; some words also need a related field.
pub(super) fn word(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    put_word(at, &mut out, at.field())?;
    if at.step.question.id == "Q34" {
        out.set(at.path("shed.{service}.on"), at.step.names.service.clone());
    }
    Ok(out)
}

fn span(text: &str) -> Result<String, Error> {
    if matches!(text, "unbounded" | "none") {
        return Ok(text.into());
    }
    entry::quantity::<Span>(text).map(|s| s.to_string())
}

fn rate(text: &str) -> Result<String, Error> {
    entry::quantity::<Rate>(text).map(|r| r.to_string())
}

/// The value of a required field: one for all entities that lack it, or each with the name of its entity.
pub(super) fn field(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    let fields = &at.step.names.fields;
    let each: Option<Vec<(&String, &str)>> = parts(at.text)
        .into_iter()
        .map(|part| {
            let (name, value) = part.split_once(':')?;
            Some((fields.iter().find(|f| named(f) == name.trim())?, value.trim()))
        })
        .collect();
    let each = each.filter(|each| fields.len() > 1 && !each.is_empty());
    for (path, text) in each.unwrap_or_else(|| fields.iter().map(|f| (f, at.text)).collect_vec()) {
        let Some(field) = field_at(path) else {
            // A kind of entity that the brief has none of.
            for id in entry::ids(text)? {
                out.create(format!("{path}.{id}"));
            }
            continue;
        };
        if let Some(queue) = path.strip_suffix(".max_receives").filter(|_| names_dead_letters(text)) {
            out.set(path.clone(), entry::count(text.split([' ', ',']).next().unwrap_or(text))?);
            out.set(format!("{queue}.dlq"), true);
            continue;
        }
        if field.name == "mix" && !text.contains('=') {
            // The question asks for the share of reads.
            let is_bare = text.trim_end_matches('%').parse::<f64>().is_ok();
            out.set(
                path.clone(),
                mix(&if is_bare { format!("{}% reads", text.trim_end_matches('%')) } else { text.into() })?,
            );
            continue;
        }
        typed::certain(field, text)?;
        if field.name == "steps" && !text.contains('{') {
            out.set(path.clone(), steps(at.known.brief, text));
            continue;
        }
        if field.name == "availability" && text.trim().trim_end_matches('%').parse() == Ok(0.0) {
            return Err(Error::unexpected(text, "the share of time that it works, such as 99.95%"));
        }
        let ty = (field.ty)();
        match ty.fields().and_then(<[_]>::first) {
            // A bare value sets the first field of a table: `pitr` means `kind = "pitr"`.
            Some(first) if !text.contains('=') => {
                let path = format!("{path}.{}", first.name);
                let value = value_of(first, &path, text)?;
                out.set(path, value);
            }
            _ => out.set(path.clone(), value_of(field, path, text)?),
        }
    }
    Ok(out)
}

/// `5, then DLQ`.
fn names_dead_letters(text: &str) -> bool {
    let text = text.to_lowercase();
    text.contains("then") && (text.contains("dlq") || text.contains("dead"))
}

fn value_of(field: &Field, path: &str, text: &str) -> Result<Value, Error> {
    match ((field.ty)(), text.to_lowercase().as_str()) {
        (Ty::Bool, "yes") => Ok(Value::Boolean(true)),
        (Ty::Bool, "no") => Ok(Value::Boolean(false)),
        (Ty::Words(_), _) => word_at(path, text).map(Value::String),
        (ty, _) => brief::entry::parse(&ty, text),
    }
}

/// `reserve at stock (undo: release), charge`: the steps of a saga, each with its service and its compensation.
fn steps(brief: &brief::Brief, text: &str) -> Value {
    let step = |part: &str| {
        let (name, undo) = part.split_once('(').map_or((part, None), |(name, undo)| (name, Some(undo)));
        let undo = undo
            .map(|undo| undo.trim_end_matches([')', ' ']).trim_start_matches("undo").trim_start_matches([':', ' ']));
        let placed = [" at ", " on ", " in "].iter().filter_map(|word| name.trim().rsplit_once(word));
        let mut placed = placed.filter(|(_, service)| brief.service.contains_key(service));
        let (name, service) = placed.next().map_or((name, None), |(name, service)| (name, Some(service)));
        let fields = [("id", Some(name.trim())), ("on", service), ("compensation", undo)].into_iter();
        Value::Table(fields.filter_map(|(key, text)| Some((key.to_owned(), text?.into()))).collect())
    };
    Value::Array(parts(text).into_iter().map(step).collect_vec())
}

/// `20% reads, 80% writes` or `100% writes`, as parts of a hundred.
fn named_shares(text: &str) -> Option<Vec<f64>> {
    let of = |kind: &str| {
        let (before, _) = text.split_once(kind)?;
        before.trim_end().strip_suffix('%')?.rsplit([' ', ',']).next()?.parse::<f64>().ok()
    };
    let (reads, writes) = (of("read"), of("write"));
    Some(vec![reads.or(writes.map(|w| 100.0 - w))?, writes.or(reads.map(|r| 100.0 - r))?])
}

/// `70/30`, `70/20/10` as read, write, compare-and-set; parts of a hundred or of one.
fn mix(text: &str) -> Result<Value, Error> {
    let wrong = || Error::unexpected(text, "a read/write mix; use two or three parts of 100, such as 70/30");
    let shares: Option<Vec<f64>> = text.split('/').map(|p| p.trim().trim_end_matches('%').parse().ok()).collect();
    let shares = shares.or_else(|| named_shares(text)).filter(|s| (2..=3).contains(&s.len())).ok_or_else(wrong)?;
    let sum: f64 = shares.iter().sum();
    let whole = if (sum - 1.0).abs() < 1e-9 { 1.0 } else { 100.0 };
    if shares.iter().any(|s| !s.is_finite() || *s < 0.0) || (sum - whole).abs() > 1e-6 {
        return Err(Error::malformed(text, format!("the parts add up to {sum}; use parts of 100, such as 70/30")));
    }
    // Divided as a person would write it: 70/30 is 0.7 and 0.3, not 0.7000000000000001.
    let share = |s: f64| (s / whole * 1e6).round() / 1e6;
    let fields = ["read", "write", "cas"].iter().zip(&shares);
    Ok(Value::Table(fields.map(|(k, s)| ((*k).to_string(), Value::Float(share(*s)))).collect()))
}

/// `800 writes/s` or `3000 reads/s, 800 writes/s`: the rate of both together, and their mix.
fn reads_and_writes(text: &str) -> Option<(String, Value)> {
    let (mut reads, mut writes) = (0.0, 0.0);
    for part in parts(&text.replace(" and ", ", ")) {
        let (rate, thing) = entry::counted(part)?;
        let sum = match thing.to_lowercase().trim_end_matches('s') {
            "read" => &mut reads,
            "write" => &mut writes,
            _ => return None,
        };
        *sum += entry::quantity::<Rate>(&rate).ok()?.get();
    }
    let all: f64 = reads + writes;
    let read = (reads / all * 1e4).round() / 100.0;
    Some((Rate::base(all).to_string(), mix(&format!("{read}/{}", 100.0 - read)).ok()?))
}

pub(super) fn rate_and_mix(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    if let Some((rate, mix)) = reads_and_writes(at.text) {
        out.set(at.path("workload.{workload}.rate_peak"), rate);
        out.set(at.path("workload.{workload}.mix"), mix);
        return Ok(out);
    }
    // `150/s, 80% reads`.
    let named =
        at.text.split_once(", ").map(|(rate, mix)| (rate, mix.replace("half are", "50%").replace("half", "50%")));
    if let Some((peak, shares)) = named.filter(|(_, mix)| named_shares(mix).is_some()) {
        out.set(at.path("workload.{workload}.rate_peak"), rate(peak)?);
        out.set(at.path("workload.{workload}.mix"), mix(&shares)?);
        return Ok(out);
    }
    // The mix is the last word if it begins with a number; the rate may contain spaces.
    let shares = |t: &str| t.contains('/') && t.split('/').all(|p| p.starts_with(|c: char| c.is_ascii_digit()));
    let (rate_text, mix_text) = match at.text.rsplit_once(char::is_whitespace) {
        Some((rate, last)) if shares(last) => (rate.trim_end_matches([' ', ',']), Some(last)),
        _ => (at.text, None),
    };
    // A bare number means requests per second, as the preview shows.
    let per_second = rate_text.parse::<f64>().is_ok().then(|| format!("{rate_text}/s"));
    out.set(at.path("workload.{workload}.rate_peak"), rate(per_second.as_deref().unwrap_or(rate_text))?);
    if let Some(text) = mix_text {
        out.set(at.path("workload.{workload}.mix"), mix(text)?);
    }
    Ok(out)
}

/// The exponent of Zipf's law; it says that the skew is of that kind.
pub(super) fn theta(at: &Subject) -> Result<Reading, Error> {
    let theta: f64 = at.text.parse().map_err(|_| Error::unexpected(at.text, "a number"))?;
    if !(0.0..=2.0).contains(&theta) {
        return Err(Error::unexpected(at.text, "a number from 0 to 2"));
    }
    let mut out = Reading::default();
    out.set(at.path("workload.{workload}.skew.kind"), "zipf");
    out.set(at.path("workload.{workload}.skew.theta"), theta);
    Ok(out)
}

pub(super) fn count(at: &Subject) -> Result<Reading, Error> {
    Ok(at.only(at.field(), entry::count(at.text)?))
}

/// The share of a caller's requests that make a call.
pub(super) fn share_of_requests(at: &Subject) -> Result<Reading, Error> {
    let mut out =
        at.only("call.{call}.per_request", entry::parse(super::super::record::EntryKind::Ratio, at.text, None)?);
    at.put(&mut out, "call.{call}.critical", true);
    Ok(out)
}

/// The percentage of "three nines" or "4 nines".
fn nines(text: &str) -> Option<&'static str> {
    const ALL: [(&str, &str, &str); 4] =
        [("two", "2", "99%"), ("three", "3", "99.9%"), ("four", "4", "99.99%"), ("five", "5", "99.999%")];
    let text = text.to_lowercase();
    let (count, _) = text.split_once(" nines").filter(|(_, rest)| !rest.contains("half"))?;
    ALL.iter().find(|(word, digit, _)| [*word, *digit].contains(&count.trim())).map(|(.., share)| *share)
}

pub(super) fn percent(at: &Subject) -> Result<Reading, Error> {
    // An availability is never meant as a fraction above 1.
    let bare = matches!(at.step.question.id, "Q09" | "Q53") && at.text.parse::<f64>().is_ok_and(|n| n > 1.0);
    let text = nines(at.text).map_or_else(|| format!("{}{}", at.text, if bare { "%" } else { "" }), str::to_owned);
    let share = entry::fraction(&text)?;
    let mut out = Reading::default();
    match at.step.question.id {
        "Q09" => at.like("99.9%", &mut out),
        "Q32" => at.like("10% budget", &mut out),
        "Q36" => out.set(at.path("cache.{cache}.on"), at.step.names.service.clone()),
        _ => {}
    }
    at.put(&mut out, at.field(), share);
    Ok(out)
}

pub(super) fn duration(at: &Subject) -> Result<Reading, Error> {
    let span = span(at.text)?;
    if at.step.question.id == "Q30" {
        let mut out = Reading::default();
        at.like("Key with stored result", &mut out);
        for path in at.paths("call.*.idempotency.window", Some("touches({dataset})")) {
            out.writes.retain(|p| p.path != path);
            out.set(path, span.clone());
        }
        return Ok(out);
    }
    Ok(at.only(at.field(), span))
}

/// `p99.9 200ms`: the share that must be within the threshold.
pub(super) fn percentile(at: &Subject) -> Result<Reading, Error> {
    let wrong = || Error::unexpected(at.text, "a percentile and a duration");
    let text = at.text.replace(['<', '=', '\u{2264}'], " ");
    let (p, limit) = text.split_once(' ').ok_or_else(wrong)?;
    let p = p.trim_start_matches(['p', 'P']).trim_end_matches('%');
    // `p999` means p99.9.
    let nines = p.len() > 2 && p.chars().all(|c| c == '9');
    let p = if nines { &format!("99.{}", &p[2..]) } else { p };
    let percent: f64 = p.parse().map_err(|_| wrong())?;
    if !(50.0..100.0).contains(&percent) {
        return Err(Error::unexpected(at.text, "a percentile from p50 to below p100, with a duration"));
    }
    let mut out = Reading::default();
    at.like("p99 300 ms", &mut out);
    let share: Fraction = format!("{p}%").parse().map_err(|_| wrong())?;
    at.put(&mut out, "slo.{latency_slo}.objective", share.to_string());
    at.put(&mut out, "slo.{latency_slo}.threshold", span(limit.trim())?);
    Ok(out)
}

pub(super) fn bandwidth(at: &Subject) -> Result<Reading, Error> {
    let value = if at.text == "none" { Value::String("none".into()) } else { entry::bandwidth(at.text)? };
    Ok(at.only(at.field(), value))
}

/// A bound of a queue: how long, how many, or how much.
pub(super) fn bound(at: &Subject) -> Result<Reading, Error> {
    let text = at.text;
    two_ways(text).map_or(Ok(()), Err)?;
    let value = if text == "unbounded" {
        Value::String(text.into())
    } else if let Ok(count) = entry::count(text) {
        Value::Integer(count)
    } else if let Ok(span) = text.parse::<Span>() {
        Value::String(span.to_string())
    } else if let Ok(size) = text.parse::<Size>() {
        Value::String(size.to_string())
    } else {
        return Err(Error::unexpected(text, "a duration, a number of items or a size"));
    };
    let mut out = Reading::default();
    let queue = at.path("queue.{queue}");
    if !at.known.brief.has(&queue) {
        out.set(format!("{queue}.on"), at.step.names.fill(at.known.brief, "{entry_service}"));
    }
    out.set(format!("{queue}.bound"), value);
    Ok(out)
}

/// A level, session guarantees, or `bounded 5s`.
pub(super) fn consistency(at: &Subject) -> Result<Reading, Error> {
    let text = at.text.to_lowercase();
    let session = entry::list(&text);
    let guarantees = ["ryw", "mr", "mw", "wfr"];
    let value = if let Some(bound) = text.strip_prefix("bounded") {
        let bound = span(bound.trim().trim_start_matches('=').trim())?;
        Value::Table([("bounded".to_string(), Value::String(bound))].into_iter().collect())
    } else if !session.is_empty() && session.iter().all(|g| guarantees.contains(g)) {
        entry::texts(session)
    } else {
        let any = "dataset.main.operation.main.consistency";
        let level = word_at(any, &text).map_err(|why| match why {
            Error::Unexpected { found, expected } => {
                Error::unexpected(found, expected + ", nor bounded 5s, nor a list of ryw, mr, mw, wfr")
            }
            why => why,
        })?;
        Value::String(level)
    };
    Ok(at.only("dataset.{dataset}.operation.{operation}.consistency", value))
}

/// `CP`, `AP`, `CP/EL`, `per operation`.
pub(super) fn stance(at: &Subject) -> Result<Reading, Error> {
    let text = at.text.to_uppercase().replace([' ', '-'], "_");
    let (partition, otherwise) = match text.split_once('/') {
        Some((p, e)) => (p.trim_matches('_').to_string(), Some(e.trim_matches('_').to_string())),
        None => (text, None),
    };
    let partition = match partition.as_str() {
        "CP" | "PC" => "CP",
        "AP" | "PA" => "AP",
        "PER_OPERATION" => "per_operation",
        _ => {
            let expected = "a stance: use CP, AP or per_operation, optionally with /EC or /EL";
            return Err(Error::unexpected(at.text, expected));
        }
    };
    let mut out = Reading::default();
    out.set(at.path("dataset.{dataset}.cap_on_partition"), partition);
    match otherwise.as_deref() {
        None => {}
        Some(e @ ("EC" | "EL")) => out.set(at.path("dataset.{dataset}.pacelc_else"), e),
        Some(e) => return Err(Error::unexpected(e, "EC or EL")),
    }
    Ok(out)
}

/// `50ms x2 up to 2s full`: base, factor, cap, jitter; all but the base may be left out.
pub(super) fn backoff(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    let path = |field: &str| at.path(&format!("call.{{call}}.backoff.{field}"));
    let words = at.text.split_whitespace().filter(|w| !matches!(*w, "up" | "to" | "max" | "jitter"));
    let mut spans = 0;
    let mut factor = None;
    for word in words {
        if let Some(number) = word.strip_prefix(['x', '×']) {
            let f: f64 = number.parse().map_err(|_| Error::unexpected(word, "a factor such as x2"))?;
            factor = Some(f);
            out.set(path("factor"), f);
        } else if split_number(word).is_some() {
            let field =
                ["base", "cap"].get(spans).ok_or_else(|| Error::malformed(word, "base and cap are already set"))?;
            out.set(path(field), span(word)?);
            spans += 1;
        } else {
            let jitter = path("jitter");
            let word = word_at(&jitter, word)?;
            out.set(jitter, word);
        }
    }
    if spans == 0 {
        return Err(Error::malformed(at.text, "the base delay is missing"));
    }
    let growing = factor.is_some_and(|f| f > 1.0) || spans > 1;
    out.set(path("kind"), if growing { "exponential" } else { "fixed" });
    Ok(out)
}
