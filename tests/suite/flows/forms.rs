//! Short forms of invariants, the comparison with one request at a time, and the patterns.

use dsbench::api::{
    self,
    PromiseState::{Broken, Kept, Open},
};

use super::{brief, promise};
use crate::cli_support::Sandbox;
use crate::support::sweep::sample;

const PAY: &str = "db: update t set s = 'paid' where s = 'new'";

#[test]
fn each_short_form_tells_a_flawed_flow_from_a_sound_one() {
    let either = |filter| format!("either:\n  {PAY}\nor:\n  db: update t set s = 'void' {filter}");
    let job = format!("[flow.job]\non = 'timer'\nsteps = \"{PAY}\"");
    let cases = [
        ("once = 'bank.pay(n)'", "bank: pay(n = 1)".to_owned(), "", Broken),
        ("once = 'bank.pay(n)'", "bank: pay(n = uuid())".into(), "", Kept),
        ("once = 'bank.pay'", "bank: pay(n = uuid())".into(), "", Broken),
        ("once = 'bank.pay WHERE n > 1'", "bank: pay(n = 1)\nbank: pay(n = 2, key = 2)".into(), "", Kept),
        ("final = \"db.t where s in ('paid', 'void')\"", either(""), "", Broken),
        ("final = \"db.t where s in ('paid', 'void')\"", either("where s = 'new'"), "", Kept),
        ("final = \"db.t where s = 'paid'\"", format!("{PAY}\ndb: update t set n = 1"), "", Kept),
        ("final = \"db.t(n) where s = 'paid'\"", format!("{PAY}\ndb: update t set n = 1"), "", Broken),
        ("final = \"db.t where s = 'paid'\"", format!("{PAY}\ndb: delete from t"), "", Broken),
        ("final = \"db.t where s = 'paid'\"", PAY.into(), "replication.scheme = 'single_leader_async'", Broken),
        ("final = \"db.t where s = 'payed'\"", PAY.into(), "", Open),
        ("temporary = \"db.t where s = 'new'\"", PAY.into(), "", Broken),
        ("temporary = \"db.t where s = 'new'\"", PAY.into(), &job, Kept),
        ("copy = 'cache.keys(value) of db.t(s)'", "s = db: select s from t\ncache: set k :s".into(), "", Kept),
        ("copy = 'redis.keys(value) of db.t(s)'", "s = db: select s from t\nredis: set k :s".into(), "", Broken),
        (
            "copy = 'cache.keys(value) of db.t(s)'",
            format!("s = db: select s from t\ncache: set k :s\n{PAY}"),
            "",
            Broken,
        ),
    ];
    for (condition, steps, more, state) in cases {
        assert_eq!(promise(&brief(more, &steps, condition)).0, state, "{condition} after {steps}");
    }
}

#[test]
fn an_error_in_a_short_form_is_at_the_word_that_its_author_wrote() {
    let folder = Sandbox::new();
    for (condition, word) in [
        ("once = 'db.t(n, ss)'", "ss"),
        ("temporary = 'db.t where nn = 1'", "nn"),
        ("copy = 'db.t(n) of db.t(idd)'", "idd"),
    ] {
        folder.write("a.toml", &brief("", PAY, condition));
        let printed = folder.run(&["check", "a.toml"]).no();
        assert!(printed.contains(&format!("a.toml:8:{}", condition.find(word).unwrap() + 1)), "{printed}");
    }
}

#[test]
fn without_an_invariant_only_an_outcome_of_overlap_is_an_open_point() {
    let lost_update = "n = db: select n from t\nwon = db: update t set n = :n + 1";
    let cases = [
        (lost_update.to_owned(), true),
        (format!("{lost_update} where n = :n"), true),
        (format!("{lost_update} where n = :n\nif won = 0:\n  return 'busy'"), false),
        ("db: update t set n = n + 1, s = uuid()\nbank: pay(n = 1)".to_owned(), false),
    ];
    let folder = Sandbox::new();
    for (steps, is_reported) in cases {
        folder.write("a.toml", &brief("", &steps, "").replace("[invariant.i]", ""));
        assert_eq!(folder.run(&["check", "--all", "a.toml"]).out.contains("open FLW-04"), is_reported, "{steps}");
    }
}

/// Each with the text that protects it.
const PATTERNS: [(&str, &str); 9] = [
    ("idempotency-key", ", key = order_id"),
    ("outbox-inbox", "  db: insert into outbox values (:id)\n"),
    ("cache-aside", " ex 60"),
    ("expiring-hold", "status = 'held' and "),
    ("job-leases", ", key = job_id"),
    ("fenced-lock", " and fence = :token"),
    ("saga-steps", " and status = 'open'"),
    ("webhook", " and event_id < :id"),
    ("optimistic-update", " and version = :seen"),
];

#[test]
fn each_pattern_holds_with_two_faults_once_it_is_confirmed_and_needs_its_protection() {
    let folder = Sandbox::new();
    let states = |text: &str, faults| {
        api::verify_flows(&api::read(text).unwrap(), faults).into_iter().map(|own| own.state).collect::<Vec<_>>()
    };
    for (name, protection) in sample(PATTERNS, 3) {
        folder.run(&["new", "--force", "a.toml", name]).ok();
        let proposed = folder.read("a.toml");
        let confirmed = proposed.replace("proposed = true", "");
        assert!(states(&proposed, 1).iter().all(|state| *state == Open), "{name}");
        assert!(states(&confirmed, 2).iter().all(|state| *state == Kept), "{name}");
        assert!(states(&confirmed.replace(protection, ""), 1).contains(&Broken), "{name}");
    }
}

#[test]
fn the_guide_adds_each_pattern_under_the_names_and_in_the_dialect_of_the_brief() {
    let offers = [
        ("pre_lock", ["Write under a lock", "Hold and confirm", "Update without a lock"]),
        ("pre_txn", ["Publish with the write", "Change two services", "Cache a row"]),
        ("pre_idempotency", ["Charge a card once", "Handle a webhook", "Run each job once"]),
    ];
    let folder = Sandbox::new();
    let offered = offers.iter().flat_map(|(trigger, labels)| labels.map(|label| (trigger, label)));
    for (trigger, label) in sample(offered, 2) {
        let parts =
            "service.my-api.datasets = ['main-db']\nservice.my-psp.external = true\ndataset.main-db.product = 'mysql'";
        folder.write("a.toml", &format!("schema = 4\nbrief.trigger = '{trigger}'\n{parts}\n"));
        folder.write(
            "a.json",
            &format!(r#"{{"answers": {{"Which of these mechanisms is nearest to yours?": "{label}"}}}}"#),
        );
        let said = folder.run(&["answer", "a.toml", "a.json"]).err;
        assert!(said.starts_with("The steps are a proposal"), "{label}: {said}");
        let text = folder.read("a.toml");
        assert!(text.contains("main_db: ") && !text.contains("stripe") && !text.contains("shop"), "{text}");
        let (state, evidence) = promise(&text.replace("proposed = true", "proposed = false"));
        assert_eq!(state, Kept, "{label}: {evidence}");
    }
}
