//! k6 scripts. A script is a plan in JSON, which holds all values of the brief, and the fixed code of `script.js`.

mod requests;
mod steps;

use indexmap::IndexMap;
use serde_json::{Value, json};

use super::entry::{server_of, workload_of};
use super::syntax::{budget, comment, decimal, json, rounded, time};
use super::{Input, Kind, Output, Question};
use crate::documents::decision::prose::thousands;
use crate::model::brief::record::Defaults;
use crate::model::brief::{ArrivalKind, LoadTest, LoadTestShape, Sli, Span};
use crate::model::system::facts::{LoadTestView, WorkloadView};
use crate::text::number::{per_s_grouped, show_short};
use crate::text::{agree, join};
use steps::{Profile, Step};

use crate::collect::CollectVec;

pub(super) const KIND: Kind = Kind {
    name: "load-test",
    title: "load test",
    about: "A k6 script that checks the objectives at the peak and after an overload",
    topic: "test_plan",
    command: "k6 run -e BASE_URL=https://HOST {file}",
    write,
};

/// The timeout of k6, for workloads without a deadline.
const TIMEOUT_MS: f64 = 60_000.0;
/// The latency from which virtual users are allocated if the brief states none.
const LATENCY_MS: f64 = 1000.0;
/// The most virtual users that a step adds by itself; k6 needs up to 5 MB for each.
const MAX_VUS: f64 = 10_000.0;

/// A threshold of k6 for the requests of one workload.
struct Limit {
    workload: &'static str,
    metric: &'static str,
    threshold: String,
    in_words: String,
}

fn write(input: &Input<'_>, out: &mut Output) {
    let system = input.system;
    if system.workloads().next().is_none() {
        let question = "Which requests reach the system, and how many at the peak?";
        let example = r#"{ rate_peak = "100/s", requests = [{ path = "/" }] }"#;
        return out.ask(Question::new("workload.main", question, example), None);
    }
    let stated: Vec<Option<LoadTestView<'_>>> = system.load_tests().map(Some).collect_vec();
    for test in if stated.is_empty() { vec![None] } else { stated } {
        let name = test.as_ref().map_or("recovery", |test| test.id.text());
        let Some(profile) = profile(test.as_ref(), out) else { continue };
        // A script has one address, so workloads with different entries get a script each.
        let only = test.as_ref().and_then(|test| test.workload().value);
        let mut groups: IndexMap<&str, Vec<WorkloadView<'_>>> = IndexMap::new();
        for workload in system.workloads().filter(|w| only.as_ref().is_none_or(|only| only.id == *w.id)) {
            groups.entry(server_of(&workload).map_or(workload.id.text(), |s| s.id.text())).or_default().push(workload);
        }
        for (entry, workloads) in &groups {
            let stem = if groups.len() == 1 { name.to_owned() } else { format!("{name}-{entry}") };
            script(&out.unused(&stem, "js"), workloads, &profile, out);
        }
    }
}

/// The profile of a load test; without one, a step that tests the recovery.
fn profile(test: Option<&LoadTestView<'_>>, out: &mut Output) -> Option<Profile> {
    let multiple = test.and_then(|t| t.rate_multiple().value).or(*Defaults::<LoadTest>::rate_multiple())?;
    let length_ms = test.and_then(|t| t.duration().value).or(*Defaults::<LoadTest>::duration())?.get();
    let shape = test.and_then(|t| t.shape().value).unwrap_or(LoadTestShape::Step);
    let probe = test.is_none_or(|t| t.metastability_probe().value == Some(true));
    if let Some(test) = test {
        if shape == LoadTestShape::Replay {
            out.note(format!("{} has no script: a replay needs recorded traffic.", test.id));
            return None;
        }
        for (zero, field, question, example) in [
            (multiple <= 0.0, "rate_multiple", "Which multiple of the peak load should the test send?", "2"),
            (length_ms <= 0.0, "duration", "How long should the test run?", r#""10min""#),
        ] {
            if zero {
                out.ask(Question::new(test.at.field(field), question, example), Some("it is 0".to_owned()));
            }
        }
    }
    (multiple > 0.0 && length_ms > 0.0).then_some(Profile { shape, multiple, length_ms, probe })
}

fn script(stem: &str, workloads: &[WorkloadView<'_>], profile: &Profile, out: &mut Output) -> Option<()> {
    let peaks: Vec<Option<f64>> = workloads.iter().map(|w| peak(w, out)).collect_vec();
    let sent = workloads.iter().map(|w| requests::of(w, out)).collect_vec();
    let limits = limits(workloads, out);
    let peaks: Vec<f64> = peaks.into_iter().collect::<Option<_>>()?;
    let (sent, limits) = (sent.into_iter().collect::<Option<Vec<_>>>()?, limits?);

    let peak: f64 = peaks.iter().sum();
    let timeout = |w: &WorkloadView<'_>| w.stated().deadline().map_or(TIMEOUT_MS, Span::get).ceil();
    let mut requests: Vec<Value> = Vec::new();
    for ((workload, rate), sent) in workloads.iter().zip(&peaks).zip(sent) {
        for (share, mut request) in sent {
            request["workload"] = workload.id.text().into();
            request["share"] = rounded(share * rate / peak).into();
            request["timeoutMs"] = (timeout(workload) as u64).into();
            requests.push(request);
        }
    }
    let burst_ms = workloads.iter().filter_map(|w| w.burst_length().value).map(Span::get).fold(0.0, f64::max);
    let steps = profile.steps(peak, burst_ms);
    let timeout_ms = workloads.iter().map(timeout).fold(0.0, f64::max);
    let latency_ms = workloads.iter().map(latency_ms).fold(0.0, f64::max).min(timeout_ms);
    let limit = |l: &Limit| json!({ "workload": l.workload, "metric": l.metric, "threshold": l.threshold });
    let plan = json!({
        "steps": steps.iter().map(Step::plan).collect_vec(),
        "limits": limits.iter().map(limit).collect_vec(),
        "requests": requests,
        "latencyMs": latency_ms.ceil() as u64,
        "timeoutMs": timeout_ms as u64,
        "maxVUs": MAX_VUS as u64,
    });

    let name = format!("{stem}.js");
    let highest = peak * profile.multiple;
    remarks(&name, workloads, profile, highest * latency_ms / 1000.0, out);
    let imports = "import exec from 'k6/execution';\nimport http from 'k6/http';";
    let header = comment("//", &header(&name, workloads, &steps, &limits));
    let text = format!("{header}\n{imports}\n\nconst PLAN = {};\n\n{}", json(&plan), include_str!("script.js"));
    let rates = if profile.multiple > 1.0 { vec![peak, highest, peak] } else { vec![highest] };
    let rates: Vec<String> = rates.into_iter().map(per_s_grouped).collect_vec();
    out.file(name, format!("{} in {}", rates.join(", then "), time(profile.length_ms)), text);
    Some(())
}

/// The peak rate. Its default is too high to send to a real system.
fn peak(workload: &WorkloadView<'_>, out: &mut Output) -> Option<f64> {
    let (peak, average) = (workload.rate_peak(), workload.rate_avg());
    let question = format!("How many requests of {} arrive at the peak?", workload.id);
    let rate = peak.value.filter(|_| peak.stated() || average.stated());
    let rate = out.need(rate, Question::new(peak.at, question, r#""100/s""#))?.get();
    if !peak.stated() {
        out.note(format!("{} is not stated, so the peak is three times the average.", peak.at));
    }
    Some(rate)
}

/// The latency that virtual users are allocated for: the p99 of the entry, else the threshold of an objective.
fn latency_ms(workload: &WorkloadView<'_>) -> f64 {
    let p99 = server_of(workload).and_then(|server| server.latency_p99().value);
    let slos = workload.system().slos().filter(|slo| workload_of(slo).is_some_and(|of| of.id == workload.id));
    let threshold = || slos.filter(|slo| slo.sli().value == Some(Sli::Latency)).find_map(|s| *s.stated().threshold());
    p99.or_else(threshold).map_or(LATENCY_MS, Span::get)
}

/// The thresholds from the objectives for availability and latency.
fn limits(workloads: &[WorkloadView<'_>], out: &mut Output) -> Option<Vec<Limit>> {
    let (mut all, mut complete) = (Vec::new(), true);
    for workload in workloads {
        let id = workload.id.text();
        let slos = workload.system().slos().filter(|slo| workload_of(slo).is_some_and(|of| of.id == workload.id));
        let (mut failed, mut slow): (Vec<f64>, Vec<f64>) = (Vec::new(), Vec::new());
        for slo in slos.filter(|slo| matches!(slo.sli().value, Some(Sli::Availability | Sli::Latency))) {
            let question = format!("Which share of events must be good for {}?", slo.id);
            let target =
                out.need(*slo.stated().objective(), Question::new(slo.at.field("objective"), question, r#""99.9%""#));
            complete &= target.is_some();
            if slo.sli().value == Some(Sli::Availability) {
                failed.extend(target.map(|target| budget(target.get())));
                continue;
            }
            let question =
                Question::new(slo.at.field("threshold"), "Up to which latency is a response good?", r#""250ms""#);
            let (Some(threshold), Some(target)) = (out.need(*slo.stated().threshold(), question), target) else {
                complete = false;
                continue;
            };
            let percentile = decimal(target.get() * 100.0);
            slow.push(budget(target.get()));
            all.push(Limit {
                workload: id,
                metric: "http_req_duration",
                threshold: format!("p({percentile})<={}", decimal(threshold.get())),
                in_words: format!("{id}: {percentile}% of the requests take at most {threshold}"),
            });
        }
        // A failed request is fast, so with only a latency objective a broken system would pass.
        let share = if failed.is_empty() { slow } else { failed }.into_iter().min_by(f64::total_cmp);
        all.extend(share.map(|share| Limit {
            workload: id,
            metric: "http_req_failed",
            threshold: format!("rate<={}", decimal(share)),
            in_words: format!("{id}: at most {}% of the requests fail", decimal(share * 100.0)),
        }));
    }
    if !complete {
        return None;
    }
    let unjudged =
        workloads.iter().map(|w| w.id).filter(|id| all.iter().all(|l| l.workload != id.text())).collect_vec();
    if all.is_empty() {
        let id = unjudged.first()?;
        let question =
            format!("Which availability or latency must {id} reach? The test needs an objective to pass or fail.");
        let example = format!(r#"{{ workload = "{id}", sli = "availability", objective = "99.9%" }}"#);
        out.ask(Question::new(format!("slo.{id}"), question, example), None);
        return None;
    }
    if !unjudged.is_empty() {
        let has = agree(unjudged.len(), "has no objective, so it adds", "have no objective, so they add");
        out.note(format!("{} {has} load but cannot fail the test.", join(&unjudged, "and")));
    }
    Some(all)
}

/// Notes on a test that proves less than it seems to, or that one machine cannot run.
fn remarks(name: &str, workloads: &[WorkloadView<'_>], profile: &Profile, users: f64, out: &mut Output) {
    if profile.probe && profile.multiple <= 1.0 {
        out.note(format!("{name} does not test the recovery, because its load does not exceed the peak."));
    } else if let Some(needed) =
        overload_multiple(workloads).filter(|needed| profile.probe && *needed > profile.multiple)
    {
        out.note(format!(
            "{name} may not cause an overload: it sends {} times the peak, but the stated capacities last up to {} \
             times. Raise rate_multiple of the load test.",
            show_short(profile.multiple),
            show_short(needed)
        ));
    }
    for workload in workloads.iter().filter(|w| w.arrival_kind().value == Some(ArrivalKind::Closed)) {
        out.note(format!(
            "The clients of {} wait for responses, but {name} keeps its rate, which is harsher.",
            workload.id
        ));
    }
    if users > MAX_VUS {
        out.note(format!(
            "{name} needs about {} virtual users. Run it on several machines, or lower RATE_SCALE.",
            thousands(users.round())
        ));
    }
}

/// The multiple of the peak at which the first service reaches its stated capacity. Loads of other workloads count
/// too, so the true multiple can only be higher.
fn overload_multiple(workloads: &[WorkloadView<'_>]) -> Option<f64> {
    let system = workloads.first()?.system();
    let places = system.workloads().enumerate().filter(|(_, w)| workloads.iter().any(|tested| tested.id == w.id));
    let reached: Vec<&Vec<bool>> = places.filter_map(|(i, _)| Some(&system.graph.reach.get(i)?.services)).collect_vec();
    let services = system.services().enumerate().filter(|(i, _)| reached.iter().any(|all| all.get(*i) == Some(&true)));
    let multiples = services.filter_map(|(_, s)| Some(s.capacity().value?.get() / s.load_peak()?));
    multiples.min_by(f64::total_cmp)
}

fn header(name: &str, workloads: &[WorkloadView<'_>], steps: &[Step], limits: &[Limit]) -> Vec<String> {
    let mut lines = vec![
        format!(
            "Load test of {}. Run it only against a system that you may overload:",
            join(workloads.iter().map(|w| w.id), "and")
        ),
        format!(" k6 run -e BASE_URL=https://HOST {name}"),
        "Steps:".to_owned(),
    ];
    lines.extend(steps.iter().map(|step| format!(" {}", step.in_words())));
    lines.push(
        "A judged step passes if k6 keeps its rate and these limits hold; otherwise k6 exits with 99:".to_owned(),
    );
    lines.extend(limits.iter().map(|limit| format!(" {}", limit.in_words)));
    lines.extend(
        [
            "Optional variables:",
            " RATE_SCALE: factor for all rates, such as 0.1 for a smaller environment",
            " TIME_SCALE: factor for the lengths of all steps",
            " VUS: virtual users of each step, if k6 drops iterations although the system is fast enough",
            " AUTHORIZATION: value of the Authorization header",
        ]
        .map(str::to_owned),
    );
    lines
}
