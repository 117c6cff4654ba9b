//! The effect of products and stated fields on a search, and the promises that a search leaves open.

use dsbench::api::{self, PromiseState::*};

use super::{brief, promise};

const AT_MOST_ONE: &str = "always = '(select n from db.t) <= 1'";
const SET: &str = "db: update t set n = 1 where id = 1";
const TEST_THEN_ADD: &str =
    "  n = db: select n from t where id = 1\n  if n = 0:\n    db: update t set n = n + 1 where id = 1";

#[test]
fn a_transaction_has_the_isolation_of_its_product() {
    let cases = [
        ("product = 'postgresql'", "", Broken),
        ("product = 'postgresql'", "repeatable read", Kept),
        ("product = 'patroni'\nreplication.n = 1", "repeatable read", Kept),
        ("product = 'mysql'", "repeatable read", Broken),
        ("product = 'mariadb'", "", Broken),
        ("product = 'aurora'\nengine = 'mysql'", "repeatable read", Broken),
        ("product = 'aurora'", "repeatable read", Open),
        ("product = 'cockroachdb'", "", Kept),
        ("product = 'sql_server'", "serializable", Open),
        ("", "", Open),
    ];
    for (store, level, state) in cases {
        let found = promise(&brief(store, &format!("transaction db {level}:\n{TEST_THEN_ADD}"), AT_MOST_ONE));
        assert_eq!(found.0, state, "{store} at {level}: {found:?}");
    }
}

#[test]
fn reads_lag_where_the_brief_or_the_product_says_so() {
    let cases = [
        ("product = 'postgresql'", "id", Kept),
        ("product = 'postgresql'\nreplication.read_path = 'follower'", "id", Broken),
        ("operation.get = { kind = 'read', replication.read_path = 'follower' }", "id", Broken),
        ("product = 'dynamodb'", "id", Broken),
        ("product = 'dynamodb'\nconsistency = 'linearizable'", "id", Kept),
        ("product = 'elasticsearch'", "n", Broken),
    ];
    for (store, column, state) in cases {
        let steps = format!("{SET}\nn = db: select n from t where {column} = 1\nreturn coalesce(n, 0)");
        let found = promise(&brief(store, &steps, "always = 'not exists (select 1 from f.replies where result = 0)'"));
        assert_eq!(found.0, state, "{store}: {found:?}");
    }
}

#[test]
fn a_failover_needs_an_asynchronous_replica() {
    let stays = "always = 'not exists (select 1 from f.replies) or (select n from db.t) = 1'";
    let cases = [
        ("{}", Kept),
        ("{ n = 2 }", Broken),
        ("{ n = 2, failover.mode = 'none' }", Kept),
        ("{ scheme = 'single_leader_semisync' }", Kept),
    ];
    for (replication, state) in cases {
        assert_eq!(
            promise(&brief(&format!("product = 'postgresql'\nreplication = {replication}"), SET, stays)).0,
            state,
            "{replication}"
        );
    }
}

#[test]
fn a_queue_loses_a_message_where_its_fields_let_it() {
    let handled = "eventually = 'not exists (select 1 from f.replies) or (select n from db.t) = 1'";
    for (field, state) in
        [("", Kept), ("kind = 'in_memory'", Broken), ("max_age = '1h'", Broken), ("max_receives = 1", Broken)]
    {
        let more = format!("[queue.q]\n{field}\n[flow.g]\non = 'q.go'\nsteps = '{SET}'");
        assert_eq!(promise(&brief(&more, "q: go(id = 1)", handled)).0, state, "{field}");
    }
}

#[test]
fn a_stated_field_that_the_search_leaves_out_is_named() {
    let call = |field: &str| format!("[call.c]\nfrom = 'api'\nto = 'bank'\n{field}");
    let cases = [
        (call("hedge.after = '5ms'"), "call.c.hedge"),
        (call("fallback = 'default'"), "call.c.fallback"),
        ("replication.scheme = 'multi_leader_lww'".to_owned(), "dataset.db.replication.scheme"),
        ("retention = '1d'".to_owned(), "dataset.db.retention"),
    ];
    for (more, field) in cases {
        let found = promise(&brief(&more, &format!("bank: pay(n = 1)\n{SET}"), AT_MOST_ONE));
        assert_eq!(found, (NotChecked, format!("the search does not model {field}")));
    }
    assert_eq!(
        promise(&brief("[lock.l]", &format!("lock l:\n{TEST_THEN_ADD}"), AT_MOST_ONE)),
        (Open, "state lock.l.ttl".into())
    );
}

#[test]
fn an_invariant_that_cannot_fail_keeps_no_promise() {
    let misspelt = "always = \"not exists (select 1 from db.t where s = 'denyed')\"";
    let cases = [
        ("db: select n from t", AT_MOST_ONE, "no flow changes db.t"),
        ("db: update t set n = 1\nfail", AT_MOST_ONE, "no request of f can succeed"),
        (
            "db: update t set s = 'denied'",
            misspelt,
            "no step or table gives the text 'denyed'; the nearest is 'denied'",
        ),
    ];
    for (steps, condition, why) in cases {
        assert_eq!(promise(&brief("", steps, condition)), (Open, why.to_owned()));
    }
    let (state, evidence) = promise(&brief("", &format!("n = {SET}\nif n = 2:\n  db: delete from t"), AT_MOST_ONE));
    assert!(
        state == Kept
            && evidence.contains("2 requests and 1 fault")
            && evidence.ends_with("never ran: \"db: delete t\" in f"),
        "{evidence}"
    );
}

#[test]
fn a_version_in_whole_seconds_keeps_no_promise() {
    let steps = "n, seen = db: select n, s from t\nif n = 0:\n  db: update t set n = n + 1, s = current_timestamp(6) where s = :seen";
    for (product, kind, state) in [
        ("mysql", "datetime", Open),
        ("mysql", "datetime(6)", Kept),
        ("postgresql", "timestamp(0)", Open),
        ("postgresql", "timestamp", Kept),
    ] {
        let text = brief(&format!("product = '{product}'"), steps, AT_MOST_ONE).replace("s text", &format!("s {kind}"));
        assert_eq!(promise(&text.replace("'new'", "current_timestamp(6)")).0, state, "{kind}");
    }
}

#[test]
fn a_schema_can_be_pasted_from_a_dump() {
    let dumps = [
        (
            "postgresql",
            "SET statement_timeout = 0; CREATE TYPE public.st AS ENUM ('a'); CREATE SEQUENCE public.q START WITH 1; \
          CREATE TABLE public.u (id bigint NOT NULL, s public.st DEFAULT 'a'::public.st, d date DEFAULT CURRENT_DATE NOT NULL); \
          ALTER TABLE public.u OWNER TO app; ALTER TABLE ONLY public.u ALTER COLUMN id SET DEFAULT nextval('public.q'::regclass); \
          ALTER TABLE ONLY public.u ADD CONSTRAINT k PRIMARY KEY (id); ALTER TABLE u ADD COLUMN n int UNIQUE;",
        ),
        (
            "mysql",
            "CREATE TABLE `u` (`id` bigint NOT NULL AUTO_INCREMENT, `n` int, `s` varchar(9) COLLATE utf8mb4_unicode_ci, \
          `d` datetime(6) DEFAULT NOW(6) ON UPDATE CURRENT_TIMESTAMP(6), PRIMARY KEY (`id`), UNIQUE KEY `k` (`n`)) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4;",
        ),
    ];
    for (product, dump) in dumps {
        let more = format!("[dataset.main]\nproduct = '{product}'\ntables = {dump:?}");
        let state = |steps| promise(&brief(&more, steps, "always = '(select count(*) from main.u) <= 1'")).0;
        assert_eq!(
            (
                state("main: insert into u (n) values (1)"),
                state("main: insert into u (n) values (1)\nmain: delete from u where d = d")
            ),
            (Kept, NotChecked),
            "{product}"
        );
    }
}

#[test]
fn a_timer_that_adds_rows_for_ever_is_not_checked() {
    let timer = "[flow.g]\non = 'timer'\nruns = 1\nsteps = 'db: insert into t select max(id) + 1, 0, null from t'";
    let (state, why) = promise(&brief(timer, SET, "always = '(select max(n) from db.t) <= 1'"));
    assert!(state == NotChecked && why.starts_with("db.t grows by more than 24 rows; add a key"), "{why}");
}

#[test]
fn steps_outrank_the_fields_that_declare_a_protection() {
    let cases = [
        ("[lock.l]\nfencing.token = 'monotonic'", format!("lock l:\n  {SET}"), "lock.l"),
        ("consistency = 'linearizable'", "db.replica: select n from t".to_owned(), "dataset.db.operation.read"),
        (
            "[transaction.x]\nprotocol = 'outbox'\nparticipants = ['db', 'kafka']",
            format!("{SET}\nkafka: go(id = 1)"),
            "transaction.x",
        ),
    ];
    let keys =
        |text: &str| api::check(&api::read(text).unwrap(), None).open.iter().map(api::Finding::key).collect::<Vec<_>>();
    for (more, steps, entity) in cases {
        assert!(keys(&brief(more, &steps, AT_MOST_ONE)).contains(&format!("FLW-03/{entity}")), "{more}");
    }
    let asks_for_token =
        |steps: &str| keys(&brief("[lock.l]\nttl = '5s'", steps, AT_MOST_ONE)).contains(&"LCK-01/lock.l".to_owned());
    assert!(asks_for_token(SET) && !asks_for_token(&format!("lock l:\n  {SET}")));
}
