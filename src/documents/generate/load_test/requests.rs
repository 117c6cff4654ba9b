//! The HTTP requests of a workload, with their shares of its mix.

use serde_json::{Map, Value, json};

use crate::collect::{CollectVec, OptionalList};
use crate::documents::generate::syntax::{decimal, json_string};
use crate::documents::generate::{Output, Question};
use crate::model::brief::{Fraction, HttpMethod, HttpRequest, RequestKind, SkewKind};
use crate::model::system::facts::WorkloadView;

const KEY: &str = "{key}";
const READ: &str = r#"{ path = "/items/{key}" }"#;

/// Each request for the plan of the script, with its share of the workload.
pub(super) fn of(workload: &WorkloadView<'_>, out: &mut Output) -> Option<Vec<(f64, Value)>> {
    let (id, at) = (workload.id, workload.at.field("requests"));
    let stated = workload.stated().requests().as_deref().filter(|all| !all.is_empty());
    let Some(stated) = stated else {
        let kinds = mix(workload).unwrap_or_else(|| vec![(RequestKind::Read, 1.0)]);
        let examples: Vec<String> = kinds.iter().map(|(kind, _)| example(*kind)).collect_vec();
        let question = format!("Which HTTP requests does {id} consist of?");
        out.ask(Question::new(at, question, format!("[{}]", examples.join(", "))), None);
        return None;
    };
    let first = kind(&stated[0]);
    let single = stated.iter().all(|request| kind(request) == first).then(|| vec![(first, 1.0)]);
    let question = format!("Which shares of the requests of {id} read and write?");
    let question = Question::new(workload.at.field("mix"), question, "{ read = 0.9, write = 0.1 }");
    let mix = out.need(mix(workload).or(single), question)?;

    let mut all: Vec<Option<(f64, Value)>> = Vec::new();
    let mut absent = 0;
    for (of, share) in &mix {
        let requests = stated.iter().enumerate().filter(|(_, request)| kind(request) == *of).collect_vec();
        if requests.is_empty() {
            let question =
                format!("{}% of the mix of {id} is {of}. Which request represents it?", decimal(share * 100.0));
            out.ask(Question::new(format!("{at}[{}]", stated.len() + absent), question, example(*of)), None);
            absent += 1;
        }
        for (i, request) in &requests {
            let plan = plan(workload, &format!("{at}[{i}]"), request, out);
            all.push(plan.map(|plan| (share / requests.len() as f64, plan)));
        }
    }
    for (i, request) in stated.iter().enumerate().filter(|(_, r)| mix.iter().all(|(of, _)| *of != kind(r))) {
        out.note(format!("{at}[{i}] is not sent, because the mix has no share for {}.", kind(request)));
    }
    all.into_iter().collect::<Option<_>>().filter(|_| absent == 0)
}

/// The kinds with a stated share above 0.
fn mix(workload: &WorkloadView<'_>) -> Option<Vec<(RequestKind, f64)>> {
    let mix = workload.stated().mix().as_ref()?;
    let shares = [mix.read, mix.write, mix.cas, mix.scan, mix.delete].map(|share| share.map_or(0.0, Fraction::get));
    Some(RequestKind::ALL.iter().copied().zip(shares).filter(|(_, share)| *share > 0.0).collect_vec())
}

fn kind(request: &HttpRequest) -> RequestKind {
    request.kind.unwrap_or(match request.method {
        None | Some(HttpMethod::Get | HttpMethod::Head) => RequestKind::Read,
        Some(HttpMethod::Delete) => RequestKind::Delete,
        Some(_) => RequestKind::Write,
    })
}

fn example(kind: RequestKind) -> String {
    match kind {
        RequestKind::Read => READ.to_owned(),
        RequestKind::Write => r#"{ method = "POST", path = "/items", body = '{"id": "{id}"}' }"#.to_owned(),
        RequestKind::Cas => r#"{ kind = "cas", method = "PUT", path = "/items/{key}" }"#.to_owned(),
        RequestKind::Scan => r#"{ kind = "scan", path = "/items" }"#.to_owned(),
        RequestKind::Delete => r#"{ method = "DELETE", path = "/items/{key}" }"#.to_owned(),
    }
}

fn plan(workload: &WorkloadView<'_>, at: &str, request: &HttpRequest, out: &mut Output) -> Option<Value> {
    let question = Question::new(format!("{at}.path"), "Which path does the request have?", r#""/items/{key}""#);
    let path = out.parsed(request.path.as_deref(), path, question);
    let mut headers = Map::new();
    let mut complete = true;
    for text in request.headers.elements() {
        let question =
            Question::new(format!("{at}.headers"), "Which headers does the request have?", r#"["Accept: text/html"]"#);
        match out.parsed(Some(text), header, question) {
            Some((name, value)) => _ = headers.insert(name, value.into()),
            None => complete = false,
        }
    }
    if request.body.is_some() && !headers.keys().any(|name| name.eq_ignore_ascii_case("content-type")) {
        headers.insert("Content-Type".to_owned(), "application/json".into());
    }
    let mut texts = request.path.iter().chain(&request.body).chain(request.headers.elements());
    let keys = if texts.any(|text| text.contains(KEY)) { Some(keys(workload, out)?) } else { None };
    let method = request.method.unwrap_or(HttpMethod::Get).word();
    let mut plan = json!({ "method": method, "path": path.filter(|_| complete)?, "headers": headers });
    if let Some(body) = &request.body {
        plan["body"] = body.as_str().into();
    }
    if let Some(codes) = request.expect.as_deref().filter(|codes| !codes.is_empty()) {
        plan["expect"] = codes.into();
    }
    if let Some(keys) = keys {
        plan["keys"] = keys;
    }
    Some(plan)
}

/// Any other start than a slash could change the host that the address names.
fn path(text: &str) -> Result<String, String> {
    if !text.starts_with('/') {
        Err(format!("{} does not start with /; the address comes from BASE_URL", json_string(text)))
    } else if text.contains(char::is_control) {
        Err("it contains a control character".to_owned())
    } else {
        Ok(text.replace(' ', "%20"))
    }
}

fn header(text: &str) -> Result<(String, String), String> {
    let token = |name: &str| !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    let parts = text.split_once(':').filter(|(name, value)| token(name) && !value.contains(char::is_control));
    let (name, value) = parts.ok_or_else(|| format!("{} is not a valid Name: value", json_string(text)))?;
    Ok((name.to_owned(), value.trim().to_owned()))
}

/// The number of keys and their popularity.
fn keys(workload: &WorkloadView<'_>, out: &mut Output) -> Option<Value> {
    let question = format!("How many keys does {} use? {KEY} is a number from 1 to this count.", workload.id);
    let count =
        out.need(workload.key_count().value, Question::new(workload.at.field("key_count"), question, "100000"))?;
    let kind = workload.skew_kind().value.unwrap_or(SkewKind::Uniform);
    let mut keys = json!({ "count": count, "kind": kind.word() });
    match kind {
        SkewKind::Zipf | SkewKind::Latest => keys["theta"] = workload.skew_theta().value.unwrap_or(0.0).into(),
        SkewKind::Hotset => {
            keys["hotFraction"] = workload.skew_hot_fraction().value.map_or(1.0, Fraction::get).into();
            keys["hotShare"] = workload.skew_hot_share().value.map_or(1.0, Fraction::get).into();
        }
        SkewKind::Uniform | SkewKind::SingleKey => {}
    }
    Some(keys)
}
