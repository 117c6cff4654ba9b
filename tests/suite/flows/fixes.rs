//! Fixes by search: each kind of edit, and the edits that must not be offered.

use dsbench::api::PromiseState;

use super::{brief, on_tables, promise};
use crate::cli_support::Sandbox;
use crate::support::sweep::sample;

const COUNTED: &str = "always = '(select n from db.t) >= (select count(*) from f.replies)'";
const PAID_ONCE: &str = "once = 'bank.pay'";
const POSTGRESQL: &str = "product = 'postgresql'";

fn fixed(text: &str) -> String {
    let folder = Sandbox::new();
    folder.write("a.toml", text);
    folder.run(&["fix", "a.toml", "--rule", "FLW-01"]).ok();
    folder.read("a.toml")
}

#[test]
fn the_least_costly_edit_is_applied_and_listed_as_a_change() {
    let stored = "always = '(select count(*) from bank.pay) <= (select n from db.t)'";
    let cases = [
        ("n = db: select n from t\ndb: update t set n = :n + 1", COUNTED, "set n = n + 1"),
        (
            "transaction db:\n  n = db: SELECT n FROM t;  # read\n  db: UPDATE t SET n = 1 + :n",
            COUNTED,
            "FROM t for update;  # read",
        ),
        (
            "s = db: select s from t\nif s = 'new':\n\tdb: update t set s = 'x'\n\t\twhere id = 1\n\tbank: pay(n = 1)",
            PAID_ONCE,
            "id = 1 and s = 'new'",
        ),
        (
            "for id in db: select id from t where n = 0:\n  db: update t set n = 1 where id = :id\n  bank: pay(n = 1)",
            PAID_ONCE,
            ":id and n = 0",
        ),
        ("v = redis: get k\nif v is null:\n  redis: set k 1\n  bank: pay(n = 1)", PAID_ONCE, "set k 1 nx"),
        ("bank: pay(order_id = 1, key = uuid())", PAID_ONCE, "key = 1)"),
        (
            "db: update t set n = 1\nn = db.replica: select n from t\nreturn n",
            "always = '0 not in (select result from f.replies)'",
            "n = db: select",
        ),
        ("transaction db:\n  bank: pay(n = 1)\n  db: update t set n = n + 1", stored, "n + 1\nbank: pay"),
        ("bank: pay(n = 1)\ndb: update t set n = n + 1", stored, "n + 1\nbank: pay"),
        (
            "db: update t set n = 1\ndb: update t set s = 'x'",
            "temporary = \"db.t where n = 1 and s = 'new'\"",
            "transaction db:\n  db: update",
        ),
        (
            "either:\n  db: update t set s = 'paid'\nor:\n  db: update t set s = 'void'",
            "final = \"db.t where s = 'paid'\"",
            "'void' where s <> 'paid'",
        ),
        (
            "either:\n  id = 2\nor:\n  id = 3\nc = db: select count(*) from t where s = 'a'\nif c = 0:\n  db: insert into t values (:id, 0, 'a')",
            "once = 'db.t(s)'",
            "create unique index t_s on t (s)",
        ),
    ];
    for (steps, condition, edit) in sample(cases, 3) {
        let after = fixed(&(brief(POSTGRESQL, steps, condition) + "[brief]\nowner = 'shop'\n"));
        assert!(after.contains(edit) && after.contains(condition) && after.contains("keep-i"), "{edit} in {after}");
        assert_eq!(promise(&after).0, PromiseState::Kept, "{after}");
    }
}

#[test]
fn two_edits_are_combined_where_one_is_not_enough() {
    let more = "product = 'postgresql'\nreplication.scheme = 'single_leader_async'";
    let after = fixed(&brief(more, "n = db: select n from t\ndb: update t set n = :n + 1", COUNTED));
    assert!(after.contains("set n = n + 1") && after.contains("single_leader_semisync"), "{after}");
}

#[test]
fn a_conditional_write_comes_before_the_effect_that_it_guards() {
    let steps = "s = db: select s from t\nif s = 'new':\n  bank: pay(n = 1)\n  db: update t set s = 'x'\n  return 1";
    let after = fixed(&brief("product = 'dynamodb'", steps, "once = 'f.replies where result = 1'"));
    assert!(after.contains("where s = 'new'\n  if won = 0:\n    fail\n  bank: pay"), "{after}");
}

#[test]
fn no_fix_stops_the_work_or_relies_on_what_the_search_leaves_out() {
    let cases = [
        // Any two payments of one amount would become one.
        (POSTGRESQL, "bank: pay(amount = 5)", PAID_ONCE),
        // The key would drop the second instalment.
        (
            POSTGRESQL,
            "n = db: update t set n = n + 1 returning n\nretry 2:\n  bank: pay(order_id = 1, n)",
            "always = '(select count(*) from bank.pay) <= (select n from db.t)'",
        ),
        // A transaction of DynamoDB cannot read and then write.
        (
            "product = 'dynamodb'",
            "n = db: select n + 1 from t where id = 1\ndb: update t set n = :n where id = 1",
            COUNTED,
        ),
    ];
    for (more, steps, condition) in cases {
        let (text, folder) = (brief(more, steps, condition), Sandbox::new());
        assert_eq!(fixed(&text), text);
        folder.write("a.toml", &text);
        assert!(folder.run(&["check", "--all", "a.toml"]).no().contains("no small edit was found"), "{steps}");
    }
}

#[test]
fn the_document_draws_the_steps_and_keeps_their_text_as_text() {
    let steps = "if 1 = 1:\n  transaction db:\n    bank: pay(n = '<b>;%%{init}')\nelse:\n  pass  # ``` end";
    let folder = Sandbox::new();
    folder.write("a.brief.toml", &brief(POSTGRESQL, steps, PAID_ONCE));
    folder.run(&["export", "a.brief.toml"]).ok();
    let document = folder.read("docs/a.md");
    let diagram = "  alt if 1 = 1\n  critical transaction db\n  a0->>a1: pay(n = #39;#60;b#62;#59;#37;#37;#123;init#125;#39;)\n  end\n  \
        else otherwise\n  Note over a0: #96;#96;#96; end\n  end\n```";
    for part in [diagram, "holds a transaction on `db` until `bank` answers", "is violated without any fault"] {
        assert!(document.contains(part), "{part} in {document}");
    }
}

#[test]
fn a_unique_index_is_one_that_the_server_accepts() {
    for (product, kind, only, index) in [
        ("mysql", "longtext", "", "on t (e(191))"),
        ("mysql", "varchar(80)", "", "on t (e)"),
        ("postgresql", "text", "", "on t (e)"),
        ("postgresql", "text", " and gone is null", "on t (e) where gone is null"),
    ] {
        let steps = format!(
            "n = db: select count(*) from t where e = 'a'{only}\nif n = 0:\n  db: insert into t (e) values ('a')"
        );
        let after =
            fixed(&on_tables(product, &format!("create table t (e {kind}, gone int)"), &steps, "once = 'db.t(e)'"));
        assert!(after.contains(index) && promise(&after).0 == PromiseState::Kept, "{after}");
    }
}

#[test]
fn one_repair_of_two_invariants_names_both_and_is_one_change_with_or_without_an_owner() {
    let steps =
        "s = db: select s from t\nif s = 'new':\n  db: update t set s = 'x'\n  bank: pay(n = 1)\n  mail: send(n = 1)";
    let both = "text = 'Paid once'\nonce = 'bank.pay'\n[invariant.j]\ntext = 'Sent once'\nonce = 'mail.send'";
    for (product, about) in [(POSTGRESQL, ""), (POSTGRESQL, "[brief]\nowner = 'shop'"), ("product = 'mysql'", "")] {
        let text = brief(product, steps, both) + about;
        let document = crate::page::document_of(&text);
        assert!(document.contains("The steps also violate \"Sent once\""), "{document}");
        assert_eq!(dsbench::brief::read(&fixed(&text)).unwrap().change.len(), 1, "{text}");
    }
}

#[test]
fn a_fix_does_not_count_on_a_balance_that_covers_only_one_request() {
    use super::earned::{SPENDINGS, payout};
    for product in sample(["postgresql", "mysql"], 1) {
        let repaired = fixed(&payout(product, 5, &SPENDINGS[0].replace(" for update", ""), ""));
        assert_ne!(promise(&repaired.replace("(1, 5)", "(1, 6)")).0, PromiseState::Broken, "{repaired}");
    }
}
