//! Times and intervals that a mapper sends as parameters.

use dsbench::api::PromiseState::{Broken, Kept};

use super::{on_tables, promise};
use crate::cli_support::Sandbox;

const TABLES: &str =
    "create table t (id int primary key, n int, at timestamp(6)); insert into t values (1, 0, current_timestamp(6))";

fn brief(product: &str, with: &str, steps: &str, condition: &str) -> String {
    on_tables(product, TABLES, steps, condition).replace("[flow.f]", &format!("[flow.f]\nwith = {{ {with} }}"))
}

#[test]
fn each_spelling_of_an_interval_has_its_length() {
    for (product, with, interval) in [
        ("postgresql", "ttl = 90", "make_interval(secs => :ttl)"),
        ("postgresql", "ttl = 30", "make_interval(mins => 1, secs => :ttl::int)"),
        ("postgresql", "ttl = 90", ":ttl * interval '1 second'"),
        ("postgresql", "ttl = 3", "'30 seconds'::interval * :ttl::float"),
        ("postgresql", "ttl = 90", "(:ttl || ' seconds')::interval"),
        ("postgresql", "ttl = '90 seconds'", ":ttl::interval"),
        ("postgresql", "", "'00:01:30'::interval"),
        ("mysql", "ttl = 90", "interval :ttl second"),
    ] {
        for (seconds, state) in [(89, Broken), (91, Kept)] {
            let steps = format!(
                "db: update t set n = 1\ndb: update t set n = 9 where at + {interval} > at + interval '{seconds} seconds'"
            );
            let found = promise(&brief(product, with, &steps, "always = '(select n from db.t) <> 9'"));
            assert_eq!(found.0, state, "{interval}: {found:?}");
        }
    }
}

#[test]
fn bookings_between_fixed_times_can_overlap() {
    let always = "always = 'not exists (select 1 from db.b x, db.b y where x.id < y.id and x.s < y.e and y.s < x.e)'";
    for (product, kind, [start, end], times) in [
        (
            "postgresql",
            "timestamptz",
            [":s", ":s + interval '1 hour'"],
            "'2026-01-31T23:30:00Z', '2026-02-01 00:15:00+00'",
        ),
        ("postgresql", "timestamp(3)", [":s::timestamp", "'2026-02-02'"], "'2026-02-01 09:00:00.250', '2026-02-01'"),
        ("mysql", "datetime", [":s", "date_add(:s, interval 30 minute)"], "'2026-02-01 09:00', '2026-02-01 09:29:59'"),
    ] {
        let tables = format!(
            "create table room (id int primary key); insert into room values (1); create table b (id serial primary key, s {kind}, e {kind})"
        );
        for (lock, state) in [("pass", Broken), ("db: select id from room where id = 1 for update", Kept)] {
            let steps = format!(
                "transaction db:\n  {lock}\n  n = db: select count(*) from b where s < {end} and e > {start}\n  \
                 if n = 0:\n    db: insert into b (s, e) values ({start}, {end})"
            );
            let text = on_tables(product, &tables, &steps, always);
            let found = promise(&text.replace("[flow.f]", &format!("[flow.f]\nwith.s = [{times}]")));
            assert_eq!(found.0, state, "{kind}: {found:?}");
        }
    }
}

#[test]
fn a_fixed_time_is_stored_in_one_spelling() {
    for value in [
        ":sent",
        ":sent::timestamptz",
        "coalesce(:sent, now())",
        "case when n = 0 then :sent end",
        "'2026-01-01T10:00:00.000Z'",
    ] {
        let (steps, always) =
            (format!("db: update t set at = {value}"), "always = \"(select at from db.t) <> '2026-01-01 10:00:00'\"");
        assert_eq!(promise(&brief("postgresql", "sent = '2026-01-01 10:00'", &steps, always)).0, Broken, "{value}");
    }
}

#[test]
fn a_time_or_interval_that_is_not_known_decides_nothing() {
    let (sent, expired) = ("sent = '2026-01-01 10:00'", "db: delete from t where at + :ttl * interval '1 s' < now()");
    for (with, steps, words) in [
        (sent, "db: delete from t where at < :sent", "'2026-01-01 10:00:00' is compared with the clock"),
        (sent, "db: update t set at = :sent\ndb: delete from t where at < now()", "the fixed time"),
        (sent, "db: delete from t where at < coalesce(:sent, now())", "the fixed time"),
        (sent, "db: delete from t where now() > least(:sent, at)", "the fixed time"),
        (sent, "db: insert into t values (2, 0, :sent)\ndb: select id from t order by at", "the fixed time"),
        (sent, "db: insert into t values (2, 0, :sent)\ndb: select max(at) from t", "the fixed time"),
        ("sent = '2026-01-01 10:00-05'", "db: update t set at = :sent", "in UTC"),
        ("", "db: delete from t where at < '2026-01-01 10:00+02'", "in UTC"),
        ("price = 9.99", "pass", "a whole number"),
        ("price = [9.99]", "pass", "a whole number"),
        ("ttl = [1, 2]", expired, "one value in `with`"),
        ("ttl = 1", &format!("ttl = ttl * 2\n{expired}"), "one value in `with`"),
    ] {
        let text = brief("postgresql", with, steps, "once = 'db.t(id)'");
        let error = Sandbox::new().write("a.toml", &text).run(&["verify", "a.toml"]).wrong();
        assert!(error.contains(words), "{steps}: {error}");
    }
}
