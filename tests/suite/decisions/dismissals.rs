//! A dismissed statement leaves every output, stays in the record, and returns with other inputs.

use super::{FILE, RECEIPTS, changed, folder, risks};
use crate::cli_support::Sandbox;
use crate::examples::{assert_has, assert_lacks};

const REASON: &str = "The provider queues the excess.";

fn exported(folder: &Sandbox) -> String {
    folder.run(&["export", FILE]).ok();
    folder.read("docs/a.md")
}

fn without_mail() -> Sandbox {
    let folder = folder(RECEIPTS);
    let said = folder.run(&["dismiss", FILE, "3", "--because", REASON]).ok();
    assert_has(&said, &["OVL-02/service.mail", "limit/service.mail#calls"]);
    folder
}

#[test]
fn a_risk_takes_its_row_its_fix_and_its_first_limit_with_it() {
    assert_has(&exported(&folder(RECEIPTS)), &["| `mail`, calls |", "86/s", "dismissed one calculated statement as"]);
    let folder = without_mail();
    let document = exported(&folder);
    assert_eq!(risks(&document).len(), 2);
    assert_lacks(&document, &["`mail`, calls", "86/s", "isk 3", REASON]);
    assert_has(&document, &["dismissed two calculated statements as"]);
    assert_has(&folder.read("docs/a/record.md"), &["`OVL-02/service.mail`", REASON]);
    let checked = folder.run(&["check", FILE]).no();
    assert_lacks(&checked, &["OVL-02", "mail reaches"]);
    assert_has(&checked, &["2 dismissed"]);
    assert_has(&folder.run(&["check", FILE, "--all"]).no(), &["Dismissed", "OVL-02/service.mail:", "queues the"]);
}

#[test]
fn a_row_takes_its_risk_with_it() {
    let folder = folder(RECEIPTS);
    folder.run(&["dismiss", FILE, "limit/service.mail#calls", "--because", REASON]).ok();
    assert_lacks(&exported(&folder), &["overloads `mail`", "`mail`, calls"]);
}

#[test]
fn the_goal_that_it_broke_is_not_checked() {
    let state = |folder: &Sandbox| {
        let report: serde_json::Value = serde_json::from_str(&folder.run(&["check", FILE, "--json"]).no()).unwrap();
        report["promises"].as_array().unwrap().iter().find(|own| own["id"] == "peak/workload.payments").unwrap()["state"].clone()
    };
    assert_eq!([state(&folder(RECEIPTS)), state(&without_mail())], ["broken", "not_checked"]);
}

#[test]
fn it_returns_when_an_input_changes_and_stays_when_another_value_does() {
    let folder = without_mail();
    let brief = folder.read(FILE);
    folder.write(
        FILE,
        &brief.replace("replicas = 4", "replicas = 5").replace("title = \"Receipts\"", "title = \"Mail\""),
    );
    assert_lacks(&exported(&folder), &["overloads `mail`"]);
    folder.write(FILE, &brief.replace("capacity = \"50/s\"", "capacity = \"40/s\""));
    assert_has(
        &folder.run(&["export", FILE]).err,
        &["`OVL-02/service.mail` has returned, because its inputs have changed"],
    );
    assert_has(&folder.read("docs/a.md"), &["overloads `mail`", "dismissed one calculated statement as"]);
    folder.run(&["dismiss", FILE, "OVL-02/service.mail", "--because", "Still so."]).ok();
    assert_eq!(folder.read(FILE).matches("OVL-02").count(), 1);
    assert_lacks(&exported(&folder), &["overloads `mail`"]);
}

#[test]
fn one_whose_statement_is_gone_is_a_warning() {
    let sound = "schema = 7\n[[dismissal]]\nstatement = 'OVL-02/service.mail'\nbecause = 'It queues.'\n";
    let folder = folder(sound);
    assert_has(
        &folder.run(&["check", FILE, "--design"]).ok(),
        &["warning: a.brief.toml:3: `OVL-02/service.mail` names no"],
    );
    folder.run(&["check", FILE, "--design", "--deny", "warn"]).no();
    assert_has(
        &folder.run(&["check", FILE, "--design", "--format", "github"]).ok(),
        &["::warning file=a.brief.toml,line=3"],
    );
    let report = folder.run(&["check", FILE, "--design", "--json"]).json();
    assert_eq!((&report["dismissals"][0]["in_effect"], &report["notices"][0]["line"]), (&false.into(), &3.into()));
}

#[test]
fn it_needs_a_reason_and_cannot_silence_a_check_of_the_author() {
    let silent = changed("because = \"The provider answers or fails within 5 s.\"", "");
    assert_has(&crate::page::document_of(&silent), &["after its own caller has given up"]);
    let folder = folder(RECEIPTS);
    assert_has(&folder.run(&["dismiss", FILE, "3", "--because", " "]).wrong(), &["give the reason"]);
    let refused = folder.run(&["dismiss", FILE, "LIM-01/check.threads", "--because", "No."]).wrong();
    assert_has(&refused, &["cannot be dismissed"]);
    assert_eq!(folder.read(FILE), RECEIPTS);
}

#[test]
fn a_goal_of_the_author_is_not_kept_by_a_dismissal() {
    let goal = "[goal.load]\ntext = 'The peak is served'\nchecks = ['threads']\npromises = ['workload.payments']\n";
    let folder = folder(&(changed("pool = \"20 threads\"", "pool = \"30 threads\"") + goal));
    assert_has(&exported(&folder), &["| The peak is served | **Broken**"]);
    folder.run(&["dismiss", FILE, "OVL-02/service.mail", "--because", REASON]).ok();
    assert_has(&exported(&folder), &["| The peak is served | Not checked |"]);
}

#[test]
fn a_limit_does_not_hold_because_its_worst_scenario_is_dismissed() {
    let brief = "schema = 7\nworkload.web = { entry_service = 'api', rate_peak = '90/s' }\nservice.api.capacity = '100/s'\nscenario.sale.load = 2\n";
    let folder = folder(brief);
    assert_has(&exported(&folder), &["**180%"]);
    folder.run(&["dismiss", FILE, "1", "--because", "A sale brings more instances."]).ok();
    assert_lacks(&exported(&folder), &["180%", "every calculated scenario", "Ready for approval"]);
}

#[test]
fn a_picture_can_go_too() {
    let folder = folder(RECEIPTS);
    assert_has(&exported(&folder), &["```mermaid"]);
    folder.run(&["dismiss", FILE, "picture/diagram", "--because", "The wiki has one."]).ok();
    assert_lacks(&exported(&folder), &["```mermaid"]);
}

#[cfg(feature = "tui")]
#[test]
fn the_map_agrees() {
    use crate::support::app::{app_with, shown, walk};
    let screen = |brief: &str| {
        let mut app = app_with(brief);
        walk(&mut app, "<f1>");
        shown(&mut app, 160, 50)
    };
    assert_has(&screen(RECEIPTS), &["mail reaches its rate limit"]);
    assert_lacks(&screen(&without_mail().read(FILE)), &["mail reaches", "overloads mail", "120%"]);
}

#[cfg(feature = "mcp")]
#[test]
fn an_agent_lists_and_dismisses_statements() {
    use serde_json::json;
    let folder = folder(RECEIPTS);
    let call = |tool: &str, arguments: serde_json::Value| {
        crate::server::reply(&folder, tool, &arguments.to_string())["result"]["structuredContent"].take()
    };
    let listed = call("check", json!({ "brief": FILE, "scope": "statements" }));
    assert_eq!(listed["statements"][1]["id"], "OVL-02/service.mail");
    call("set", json!({ "brief": FILE, "source": "agent", "dismiss": "OVL-02/service.mail", "reason": REASON }));
    let checked = call("check", json!({ "brief": FILE }));
    assert_eq!(checked["dismissed"][1], format!("OVL-02/service.mail: {REASON}"));
    assert_lacks(&format!("{}{}", checked["findings"], checked["first_limit"]), &["OVL-02", "mail reaches"]);
}

#[test]
fn a_row_on_a_backlog_does_not_take_the_risk_of_duplicates_with_it() {
    let brief = "schema = 7
workload.jobs = { entry_service = 'api', rate_peak = '100/s', rate_avg = '10/s', burst = { ratio = 1, length = '1h' } }
service.api.replicas = 2
service.worker = { replicas = 2, service_time.mean = '2s' }
call.send = { from = 'api', to = 'worker', async = true, queue = 'tasks' }
queue.tasks = { on = 'worker', consumers = 40, visibility = '1s', idempotency.mode = 'none', LIMIT }
";
    for (limit, row) in
        [("bound = 1000", "backlog"), ("max_age = '10min'", "wait"), ("bound = 50, max_age = '1min'", "backlog")]
    {
        let folder = folder(&brief.replace("LIMIT", limit));
        let id = format!("limit/queue.tasks#{row}-after-a-burst");
        folder.run(&["dismiss", FILE, &id, "--because", "The burst is paced."]).ok();
        let left = folder.run(&["dismiss", FILE]).ok();
        assert_has(&left, &["OVL-11/queue.tasks"]);
        assert_lacks(&left, &["OVL-16/queue.tasks"]);
    }
}
