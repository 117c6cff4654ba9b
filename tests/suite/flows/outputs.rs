//! One counterexample in every output, waivers, and flows as part of a brief that is edited.

use dsbench::api::{self, PromiseState};
use dsbench::brief::{Edit, rewrite};
use serde_json::Value;

use super::{brief, manual_block, on_tables, promise, seat};
use crate::cli_support::Sandbox;

const FILE: &str = "seat.brief.toml";

fn folder(text: &str) -> Sandbox {
    let folder = Sandbox::new();
    folder.write(FILE, text);
    folder
}

fn json(folder: &Sandbox, args: &[&str]) -> Value {
    serde_json::from_str(&folder.run(args).out).unwrap()
}

#[test]
fn the_manual_shows_the_real_output_and_a_repair_that_holds() {
    let printed = folder(seat()).run(&["check", "--design", FILE]).no();
    assert!(printed.starts_with(manual_block("text")), "{printed}");
    let repaired = seat()
        .replace("  db: update", "  won = db: update")
        .replace("7\n  mail", "7 and guest is null\nif won = 1:\n  mail");
    assert_eq!(promise(&repaired).0, PromiseState::Kept);
}

#[test]
fn every_output_has_the_same_steps_at_the_same_line() {
    let folder = folder(seat());
    let steps = &api::verify_flows(&api::read(seat()).unwrap(), 1)[0].counterexamples[0];
    let line = seat().lines().position(|line| line.contains("mail: ticket")).unwrap() + 1;
    let verified = json(&folder, &["verify", FILE, "--json"]);
    assert_eq!(verified["claims"][0]["entity"], "invariant.one-ticket");
    assert_eq!(verified["claims"][0]["counterexample"], Value::from(steps.clone()));
    assert_eq!(verified["findings"][0]["line"], line);

    let result = &json(&folder, &["check", FILE, "--format", "sarif"])["runs"][0]["results"][0];
    assert_eq!(
        result["locations"][0]["physicalLocation"]["region"],
        serde_json::json!({ "startLine": line, "startColumn": 3 })
    );
    let for_agents =
        ["check", "verify"].map(|tool| crate::server::reply(&folder, tool, &format!(r#"{{"brief": "{FILE}"}}"#)));
    for output in for_agents.iter().chain([result]).map(Value::to_string) {
        assert!(steps.iter().all(|step| output.contains(step)), "{output}");
    }
    let record = &api::export(&api::read(seat()).unwrap(), "seat").unwrap()[1].text;
    assert!(record.contains(steps.last().unwrap()) && record.contains("if taken is null:\n  db: update"), "{record}");
}

#[test]
fn a_waiver_accepts_one_way_to_fail_and_outlasts_a_new_line() {
    let keys = |text: &str| -> Vec<String> {
        api::check(&api::read(text).unwrap(), None)
            .open
            .iter()
            .filter(|f| f.rule.id == "FLW-01")
            .map(api::Finding::key)
            .collect()
    };
    let waiver = |key: &String| {
        let reason = "The box office refunds the second ticket on the same day.";
        format!(
            "[[waiver]]\nfinding = '{key}'\njustification = '{reason}'\napprover = 'sales'\ngranted = 2026-11-01\nexpires = 2026-12-31\n"
        )
    };
    let mails_first = seat()
        .replace("  db: update", "  mail: ticket(seat = 7)\n  db: update")
        .replace("\n  mail: ticket(seat = 7)\"", "\"");
    let (all, edited) = (keys(&mails_first), mails_first.replace("taken = ", "unused = 1\ntaken = "));
    assert_eq!(keys(seat()).len(), 1, "a fault that only adds a request is no further way");
    assert!(all.len() > 1);
    assert_eq!(keys(&(edited.clone() + &waiver(&all[0]))), all[1..]);
    let accepted = edited + &all.iter().map(waiver).collect::<String>();
    assert_eq!(promise(&accepted).0, PromiseState::Broken);
    folder(&accepted).run(&["verify", FILE, "--as-of", "2026-11-24"]).ok();
    folder(&accepted).run(&["verify", FILE, "--as-of", "2027-01-01"]).no();
}

#[test]
fn a_search_beyond_its_limits_is_inconclusive() {
    let folder = folder(include_str!("../../../benches/flows/stock.brief.toml"));
    for (flag, why) in [("--max-states=50", "too many states"), ("--max-memory=1", "the memory limit")] {
        let claim = &json(&folder, &["verify", FILE, "--json", flag])["claims"][0];
        assert!(claim["verdict"] == "inconclusive" && claim["why_not"].as_str().unwrap().starts_with(why), "{claim}");
    }
}

#[test]
fn implied_parts_count_and_can_be_edited_and_renamed() {
    let read = api::read(seat()).unwrap();
    assert_eq!(read.service.get("mail").unwrap().external, Some(true));
    let edited = api::read(&rewrite(seat(), &[Edit::set("call.tickets-mail.timeout", "1s")]).unwrap()).unwrap();
    assert_eq!((edited.call.len(), edited.call.get("tickets-mail").unwrap().to.as_deref()), (1, Some("mail")));
    for (path, written) in
        [("service.mail", "new_name: ticket"), ("dataset.db", "new_name: select"), ("flow.book", "[flow.new-name]")]
    {
        let renamed = rewrite(seat(), &[Edit::Rename { path: path.into(), to: "new-name".into() }]).unwrap();
        assert!(renamed.contains(written) && promise(&renamed).0 == PromiseState::Broken, "{renamed}");
        assert_eq!(api::read(&renamed).unwrap().service.len(), 2);
    }
}

#[test]
fn the_document_has_both_reads_of_a_long_race_and_the_names_that_steps_bind() {
    let tables = "create table t (id int primary key, title text not null, free int); create table u (who text); insert into t (id, free) values (1, 1)";
    let steps = "transaction db:\n  e, i = db: select free, id from t\n  if e > 0:\n    db: insert into u values ('a')\n    \
        db: insert into u values ('b')\n    db: update t set free = free - 1 where id = :i";
    let text = on_tables("postgresql", tables, steps, "always = '(select free from db.t) >= 0'");
    let page = &api::export(&api::read(&text).unwrap(), "a").unwrap()[0].text;
    assert_eq!(page.matches("e is 1").count(), 2, "{page}");
    assert!(page.contains("e, i = select") && !page.contains("more steps") && !page.contains("= ?"), "{page}");
}

#[test]
fn verify_tells_what_the_driver_decides_and_counts_an_open_promise() {
    let verify = |test: &str| {
        let steps = format!("n = db: update t set s = 'paid'\nif n = {test}:\n  mail: send(to = 1)");
        folder(&brief("product = 'mysql'", &steps, "once = 'mail.send'")).run(&["verify", FILE])
    };
    assert!(verify("1").ok().contains("1 held (1 still open), 0 violated"));
    assert!(verify("0").no().contains("JDBC"));
}
