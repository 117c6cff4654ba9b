//! Unwraps the JSON around a reply: its text, its structured comments and any error of the tool. Code fences, trailing
//! commas and line breaks in strings are tolerated, because models write them.

use serde_json::{Deserializer, Value as Json};

use super::prompt::line;
use super::reply::{LONGEST, LONGEST_PLACE, Point, Reply};
use crate::collect::CollectVec;

/// The deepest nesting of envelopes.
const MOST_DEPTH: usize = 5;

/// Returns the text inside the envelopes and stores their metadata in `reply`. Plain text is returned as it is.
pub(super) fn open(text: &str, reply: &mut Reply) -> String {
    unwrapped(text.trim_start_matches('\u{feff}'), reply, 0)
}

fn unwrapped(text: &str, reply: &mut Reply, depth: usize) -> String {
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let text = text.trim();
    if depth < MOST_DEPTH {
        for (before, inner, after) in [Some(("", text, "")), fenced(text), lines(text)].into_iter().flatten() {
            // A JSON example inside a review is not an envelope.
            if is_chatter(before)
                && is_chatter(after)
                && let Some(inside) = json(inner).and_then(|json| opened(&json, reply, depth))
            {
                return [before, &inside, after].join("\n").trim().to_owned();
            }
        }
    }
    text.to_owned()
}

/// Whether the text around an envelope is only a short remark or a client message, and not a review.
fn is_chatter(text: &str) -> bool {
    text.len() <= LONGEST && super::reply::points(text).is_empty()
}

/// A JSON document, or several as one list; also with trailing commas or with line breaks inside a string.
fn json(text: &str) -> Option<Json> {
    if !text.starts_with(['{', '[', '"']) {
        return None;
    }
    let log = || Deserializer::from_str(text).into_iter().collect::<Result<Vec<Json>, _>>().map(Json::Array);
    serde_json::from_str(text).or_else(|_| serde_json::from_str(&repaired(text))).or_else(|_| log()).ok()
}

/// Parses JSON from another program, tolerating a code fence and trailing commas.
pub fn document(text: &str) -> Option<Json> {
    json(text.trim()).or_else(|| json(fenced(text)?.1))
}

fn repaired(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let (mut quoted, mut escaped) = (false, false);
    for (at, c) in text.char_indices() {
        match c {
            _ if escaped => escaped = false,
            '\\' if quoted => escaped = true,
            '"' => quoted = !quoted,
            '\n' if quoted => {
                out.push_str("\\n");
                continue;
            }
            '\t' if quoted => {
                out.push_str("\\t");
                continue;
            }
            ',' if !quoted && text[at + 1..].trim_start().starts_with(['}', ']']) => continue,
            _ => {}
        }
        out.push(c);
    }
    out
}

/// The text before, inside and after a code fence. A fence inside the JSON is part of it, so the last one closes.
fn fenced(text: &str) -> Option<(&str, &str, &str)> {
    const FENCE: &str = "```";
    let (before, rest) = text.split_once(FENCE)?;
    let (_, rest) = rest.split_once('\n')?;
    let (inner, after) = rest.rsplit_once(FENCE).unwrap_or((rest, ""));
    Some((before.trim(), inner.trim(), after.trim()))
}

/// The lines from the first to the last that look like JSON: some clients write messages before them.
fn lines(text: &str) -> Option<(&str, &str, &str)> {
    let start = text.find("\n{").map(|at| at + 1)?;
    let end = text.rfind('}').filter(|end| *end > start)? + 1;
    Some((text[..start].trim(), &text[start..end], text[end..].trim()))
}

fn opened(json: &Json, reply: &mut Reply, depth: usize) -> Option<String> {
    match json {
        Json::String(text) => Some(unwrapped(text, reply, depth + 1)),
        Json::Array(parts) => {
            // A log of messages ends with the result; a message has parts, some of them text.
            let result = parts.iter().rfind(|p| string_field(p, "type") == "result");
            if let Some(result) = result {
                return opened(result, reply, depth);
            }
            if parts.iter().any(|p| p.get("severity").is_some()) && read_comments(parts, reply) {
                return Some(String::new());
            }
            let texts = parts.iter().filter_map(|p| p.get("text").and_then(Json::as_str));
            let whole = texts.collect_vec().join("\n");
            match parts.as_slice() {
                _ if !whole.is_empty() => Some(unwrapped(&whole, reply, depth + 1)),
                [only] => opened(only, reply, depth),
                _ => read_comments(parts, reply).then(String::new),
            }
        }
        Json::Object(map) => {
            read_metadata(json, reply);
            let failed = failure(json);
            let inner = ["content", "result", "response", "plan_summary", "summary", "text"];
            let found = inner.iter().find_map(|key| map.get(*key).filter(|v| v.is_string() || v.is_array()));
            let text = found.and_then(|found| opened(found, reply, depth));
            if let Some(why) = failed {
                // A nested envelope may already have set a more specific error.
                let text = text.unwrap_or_default();
                let said = [why.as_str(), &text, string_field(json, "subtype"), "no reason is given"];
                let said = said.into_iter().find(|t| !t.trim().is_empty()).unwrap_or_default();
                reply.error.get_or_insert_with(|| line(said, LONGEST));
                return Some(text);
            }
            let lists = ["points", "findings", "issues", "comments"];
            let points = lists.iter().filter_map(|key| map.get(*key).and_then(Json::as_array));
            let any = points.filter(|list| read_comments(list, reply)).count() > 0;
            let verdict = map.get("verdict").and_then(Json::as_str).map(|v| format!("VERDICT: {v}"));
            (text.is_some() || verdict.is_some() || any)
                .then(|| [text, verdict].into_iter().flatten().collect_vec().join("\n"))
        }
        _ => None,
    }
}

fn read_metadata(json: &Json, reply: &mut Reply) {
    let text = |path: &str| json.pointer(path).and_then(Json::as_str).map(|t| line(t, 80));
    if let Some(cli) = text("/metadata/cli_name") {
        reply.cli = cli;
    }
    if let Some(role) = text("/metadata/role") {
        reply.role = role;
    }
    if let Some(id) = text("/continuation_offer/continuation_id") {
        reply.continuation = id;
    }
    reply.exit = json.pointer("/metadata/return_code").and_then(Json::as_i64).or(reply.exit);
}

fn string_field<'a>(json: &'a Json, key: &str) -> &'a str {
    json.get(key).and_then(Json::as_str).unwrap_or_default()
}

/// The error message if the tool failed; empty if the text of the reply is the message.
fn failure(json: &Json) -> Option<String> {
    let reason = |error: &Json| match error {
        Json::String(text) => text.clone(),
        Json::Object(_) if !string_field(error, "message").is_empty() => string_field(error, "message").to_owned(),
        Json::Array(all) => all.iter().filter_map(Json::as_str).collect_vec().join("; "),
        _ => error.to_string(),
    };
    let error = json.get("error").filter(|e| !matches!(e, Json::Null | Json::Bool(false)) && e.as_str() != Some(""));
    let failed = error.is_some()
        || matches!(string_field(json, "status"), "error" | "failed" | "resend_prompt")
        || json.get("is_error").is_some_and(|e| e == true)
        || string_field(json, "subtype").starts_with("error_")
        || string_field(json, "type") == "error";
    let said = error.filter(|e| !e.is_boolean()).or_else(|| json.get("errors"));
    failed.then(|| said.map_or_else(|| string_field(json, "message").to_owned(), reason))
}

/// Adds the objects that have a text as comments, and returns whether there were any.
fn read_comments(items: &[Json], reply: &mut Reply) -> bool {
    let before = reply.points.len();
    for item in items {
        let first =
            |keys: &[&str]| keys.iter().find_map(|key| item.get(*key).and_then(Json::as_str)).unwrap_or_default();
        let text = first(&["text", "message", "description", "issue", "title"]);
        if text.trim().is_empty() {
            continue;
        }
        let mut place = first(&["place", "location", "path", "file"]).to_owned();
        if let Some(n) = item.get("line").and_then(Json::as_u64).filter(|_| !place.is_empty()) {
            place = format!("{place}:{n}");
        }
        reply.points.push(Point {
            severity: first(&["severity", "level"]).to_ascii_lowercase().parse().ok(),
            place: line(&place, LONGEST_PLACE),
            text: line(text, LONGEST),
            impact: line(first(&["impact"]), LONGEST),
            fix: line(first(&["fix", "suggestion", "recommendation"]), LONGEST),
        });
    }
    reply.points.len() > before
}

#[cfg(test)]
mod tests {
    use super::super::reply::parse;
    use crate::model::brief::{PointSeverity, ReviewNoteVerdict};

    const REVIEW: &str = r#"{"status":"success","content":"Verdict: object\n\nHigh: a is wrong\n\nLow: b is late"}"#;

    #[test]
    fn a_reply_reads_the_same_however_its_json_is_wrapped() {
        let plain = parse(REVIEW);
        assert_eq!((plain.verdict, plain.points.len()), (Some(ReviewNoteVerdict::Object), 2));
        let comma = REVIEW.replace("\"}", "\",\n}");
        let breaks = REVIEW.replace("\\n", "\n");
        for text in [
            format!("```json\n{REVIEW}\n```\n"),
            format!("Here is my review.\n\n```\n{REVIEW}\n```"),
            format!("```json\n{REVIEW}"),
            format!("```json\n{comma}\n```"),
            format!("[{REVIEW},]"),
            format!("Loaded cached credentials.\n{REVIEW}\n"),
            format!("{{\"type\":\"system\"}}\n{{\"type\":\"result\",{}\n", &REVIEW[1..]),
            comma.clone(),
            breaks.clone(),
            breaks.replace('\n', "\r\n"),
            REVIEW.replace("\\n", "\\r"),
            "Verdict: object\r\rHigh: a is wrong\r\rLow: b is late\r".to_owned(),
        ] {
            let reply = parse(&text);
            assert_eq!((reply.verdict, reply.points), (plain.verdict, plain.points.clone()), "{text:?}");
        }
    }

    #[test]
    fn an_example_inside_a_review_is_no_envelope() {
        let text = "High: a.rs:1 - the error is swallowed\n\n```json\n{\"error\": \"lost\", \"text\": \"x\"}\n```\n";
        let reply = parse(text);
        assert_eq!((reply.error, reply.points.len()), (None, 1));
        // The same example inside an envelope in a fence.
        let content = serde_json::to_string(text).unwrap();
        let reply = parse(&format!("```json\n{{\"status\":\"success\",\"content\":{content}}}\n```\n"));
        assert_eq!((reply.error, reply.points.len()), (None, 1));
    }

    #[test]
    fn points_that_come_as_data_are_points() {
        let text = r#"{"verdict": "object", "points": [
            {"severity": "High", "file": "a.brief.toml", "line": 12, "message": "two leaders", "impact": "lost writes", "suggestion": "fence"},
            {"severity": "nit", "text": "a name is odd"}, {"severity": "low"}]}"#;
        let reply = parse(text);
        assert_eq!((reply.verdict, reply.points.len()), (Some(ReviewNoteVerdict::Object), 2), "{reply:?}");
        let first = &reply.points[0];
        assert_eq!((first.severity.map(PointSeverity::word), first.place.as_str()), (Some("high"), "a.brief.toml:12"));
        assert_eq!((first.impact.as_str(), first.fix.as_str()), ("lost writes", "fence"));
        assert_eq!(reply.points[1].severity, None, "an unknown severity is not replaced by another");
        let list = parse(r#"[{"severity": "low", "text": "one"}, {"severity": "high", "text": "two"}]"#).points;
        assert_eq!(
            list.iter().map(|p| p.severity.map_or("", PointSeverity::word)).collect::<Vec<_>>(),
            ["low", "high"]
        );
    }

    #[test]
    fn a_tool_that_failed_gives_no_review() {
        for (text, why) in [
            (r#"{"status":"error","content":"High: the command was not found"}"#, "High: the command was not found"),
            (
                r#"{"type":"result","subtype":"success","is_error":true,"result":"API Error: 529 overloaded"}"#,
                "API Error: 529 overloaded",
            ),
            (r#"{"type":"result","subtype":"error_max_turns","is_error":true}"#, "error_max_turns"),
            (
                r#"{"type":"result","subtype":"error_during_execution","errors":["no disk", "no net"]}"#,
                "no disk; no net",
            ),
            (r#"{"type":"error","message":"stream disconnected"}"#, "stream disconnected"),
            (
                r#"{"session_id":"1","response":null,"error":{"type":"ApiError","message":"quota exceeded","code":429}}"#,
                "quota exceeded",
            ),
            (r#"{"error":"not logged in"}"#, "not logged in"),
            (r#"{"status":"success","content":"{\"is_error\":true,\"result\":\"no network\"}"}"#, "no network"),
            (r#"[{"type":"system"},{"type":"result","is_error":true}]"#, "no reason is given"),
        ] {
            let reply = parse(text);
            assert_eq!(reply.error.as_deref(), Some(why), "{text}");
            assert!(reply.points.is_empty(), "{text}: {:?}", reply.points);
        }
        let fine = parse(r#"{"session_id":"1","response":"Low: b:2 - y","error":null}"#);
        assert_eq!((fine.error, fine.points.len()), (None, 1));
    }
}
