//! Generated scripts under k6, against a server on loopback. A run of the parcel tracker takes five seconds.

use std::collections::BTreeSet;

use super::server::Server;
use super::{AWKWARD, Folder, PARCELS, text};

/// The exit code of k6 for a crossed threshold.
const CROSSED: i32 = 99;
const QUIET: [&str; 6] = ["run", "--quiet", "--no-usage-report", "--no-color", "--address", ""];

/// Runs `surge.js` with steps of about a second; returns the exit code and the metrics whose thresholds were crossed.
fn run(brief: &str, server: &Server, variables: &[&str]) -> (i32, String) {
    let folder = Folder::with(brief);
    folder.generate("load-test");
    let url = format!("BASE_URL=http://{}/", server.address);
    let variables = [url.as_str(), "TIME_SCALE=0.04"].into_iter().chain(variables.iter().copied());
    let args: Vec<&str> = QUIET.into_iter().chain(variables.flat_map(|v| ["-e", v])).chain(["surge.js"]).collect();
    let output = folder.run("k6", &args);
    let crossed = text(&output).lines().filter(|line| line.contains("level=error")).collect::<Vec<_>>().join("\n");
    (output.status.code().unwrap(), crossed)
}

#[test]
fn a_healthy_server_passes_and_receives_the_rates_and_the_mix() {
    let server = Server::start(|_| (200, 0));
    assert_eq!(run(PARCELS, &server, &["AUTHORIZATION=Bearer t", "VUS=60"]), (0, String::new()));
    let all = server.requests();
    // A second that rises to 20/s, three at 20/s, and 1.2 at 40/s.
    assert!((110..=122).contains(&all.len()), "{}", all.len());
    let share = |start: &str| all.iter().filter(|r| r.path.starts_with(start)).count() as f64 / all.len() as f64;
    for (start, expected) in [("/parcels/", 0.6), ("/parcels?late", 0.15), ("/scans", 0.25)] {
        assert!((share(start) - expected).abs() < 0.05, "{start}: {}", share(start));
    }
    let keys: Vec<u64> =
        all.iter().filter_map(|r| r.path.strip_prefix("/parcels/")).map(|k| k.parse().unwrap()).collect();
    assert!(keys.iter().all(|key| (1..=1000).contains(key)));
    assert!(keys.iter().filter(|key| **key <= 100).count() * 2 > keys.len(), "the hot keys are not preferred");
    let writes: Vec<_> = all.iter().filter(|request| request.method == "POST").collect();
    assert_eq!(writes.iter().map(|request| &request.body).collect::<BTreeSet<_>>().len(), writes.len());
    let id = serde_json::from_str::<serde_json::Value>(&writes[0].body).unwrap()["scan"].as_str().unwrap().to_owned();
    for header in [&format!("Idempotency-Key: {id}"), "Content-Type: application/json", "Authorization: Bearer t"] {
        assert!(writes[0].headers.iter().any(|line| line == header), "{header}: {:?}", writes[0].headers);
    }
}

#[test]
fn a_slow_server_fails() {
    let (code, crossed) = run(PARCELS, &Server::start(|_| (200, 1200)), &["VUS=100"]);
    assert!(code == CROSSED && crossed.contains("http_req_duration{scenario:peak,workload:lookups}"), "{crossed}");
    assert!(!crossed.contains("http_req_failed"), "{crossed}");
}

#[test]
fn a_failing_server_fails() {
    let (code, crossed) = run(PARCELS, &Server::start(|n| (if n % 4 == 0 { 503 } else { 200 }, 0)), &[]);
    assert!(code == CROSSED && crossed.contains("http_req_failed{scenario:peak"), "{crossed}");
}

#[test]
fn a_redirect_is_a_failure_and_is_not_followed() {
    let server = Server::start(|_| (302, 0));
    let (code, crossed) = run(PARCELS, &server, &[]);
    assert!(code == CROSSED && crossed.contains("http_req_failed"), "{crossed}");
    assert!(server.requests().iter().all(|request| request.path != "/elsewhere"));
}

#[test]
fn too_few_virtual_users_fail() {
    let (code, crossed) = run(PARCELS, &Server::start(|_| (200, 200)), &["VUS=1"]);
    assert!(code == CROSSED && crossed.contains("dropped_iterations{scenario:peak}"), "{crossed}");
}

/// The overload consists of about the requests 31 to 78.
#[test]
fn errors_during_the_overload_pass_only_if_they_end() {
    let recovers = Server::start(|n| (if (45..70).contains(&n) { 503 } else { 200 }, 0));
    assert_eq!(run(PARCELS, &recovers, &["VUS=60"]), (0, String::new()));
    let (code, crossed) = run(PARCELS, &Server::start(|n| (if n >= 45 { 503 } else { 200 }, 0)), &["VUS=60"]);
    assert!(code == CROSSED && crossed.contains("http_req_failed{scenario:recovery"), "{crossed}");
    assert!(!crossed.contains("scenario:peak"), "{crossed}");
}

#[test]
fn without_an_address_nothing_runs() {
    let folder = Folder::with(dsbench::templates::DEMO);
    folder.generate("load-test");
    let output = folder.run("k6", &[&QUIET[..], &["recovery.js"]].concat());
    assert!(!output.status.success() && text(&output).contains("Set BASE_URL"), "{}", text(&output));
}

#[test]
fn texts_of_the_brief_arrive_unchanged_at_any_rate() {
    let brief = format!(
        "schema = 3\nbrief.title = {AWKWARD}\nslo.up.objective = \"99%\"\n\
         load_test.surge = {{ rate_multiple = 1, duration = \"100s\" }}\n\
         [workload.rare]\nrate_peak = \"0.7/s\"\nkey_count = 1\n\
         requests = [{{ method = \"PUT\", path = \"/a b/{{key}}\", body = {AWKWARD} }}]"
    );
    let server = Server::start(|_| (200, 0));
    assert_eq!(run(&brief, &server, &[]), (0, String::new()));
    let request = &server.requests()[0];
    let body: toml::Table = format!("v = {AWKWARD}").parse().unwrap();
    assert_eq!((request.path.as_str(), Some(request.body.as_str())), ("/a%20b/1", body["v"].as_str()));
}
