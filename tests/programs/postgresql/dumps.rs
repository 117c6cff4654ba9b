//! The `pg_dump` of a sample, beside an unrelated schema, gives the verdict of the sample.

use std::path::Path;

use dsbench::api;
use rand::SeedableRng;
use rand::seq::IndexedRandom;
use rand_xoshiro::Xoshiro256PlusPlus as Random;

const UNRELATED: &[&str] = &[
    "create table z_a (id int generated always as identity primary key, body jsonb); create table z_b (a int references z_a, r tsrange, exclude using gist (r with &&));",
    "create table z_c (n int); create function z_f() returns trigger language plpgsql as $f$ begin return new; end; $f$; create trigger t before insert on z_c for each row execute function z_f();",
    "create table z_d (at date not null) partition by range (at); create table z_e partition of z_d default; create index on z_d (at);",
    "create schema z; create table z.jobs (v tsvector); comment on table z.jobs is 'it''s; \"odd\"'; create materialized view z.m as select 1 n; create unique index on z.m (n);",
    "create domain z_g as text check (value ~ ';'); create table z_h (g z_g); alter table z_h enable row level security; create policy p on z_h using (true);",
    "create function z_i(n int) returns int begin atomic select case when n > 0 then 1 end; end; create view z_j as select z_i(1);",
];

const SCRIPT: &str = r#"for file in *.sql; do createdb "$file"; psql -qX -v ON_ERROR_STOP=1 -f "$file" "$file"; pg_dump -s -f "$file.dump" "$file"; done"#;

fn dump_all(folder: &Path) {
    let done = crate::servers::with_postgresql(folder, SCRIPT).output().unwrap();
    assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
}

fn verdicts(brief: &toml::Table) -> Vec<api::PromiseState> {
    api::verify_flows(&api::read(&brief.to_string()).unwrap(), 1).iter().map(|found| found.state).collect()
}

#[test]
fn a_dump_gives_the_verdict_of_its_sample() {
    let (folder, random) = (tempfile::tempdir_in("/tmp").unwrap(), &mut Random::seed_from_u64(1));
    let files = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/flows").read_dir().unwrap();
    let texts: std::collections::BTreeSet<String> =
        files.map(|entry| std::fs::read_to_string(entry.unwrap().path()).unwrap()).collect();
    let samples = texts.iter().filter_map(|text| {
        let brief: toml::Table = text.parse().ok()?;
        let db = brief.get("dataset")?.get("db").filter(|db| db["product"].as_str() == Some("postgresql"))?;
        Some((db.get("tables")?.as_str()?.to_owned(), brief))
    });
    let samples: Vec<_> = samples.collect();
    assert!(samples.len() > 20);
    for (number, (tables, _)) in samples.iter().enumerate() {
        let others: String = UNRELATED.sample(random, 3).copied().collect();
        std::fs::write(
            folder.path().join(format!("{number}.sql")),
            others + &tables.replace(" uuid()", " gen_random_uuid()"),
        )
        .unwrap();
    }
    dump_all(folder.path());
    for (number, (tables, mut brief)) in samples.into_iter().enumerate() {
        let (before, dump) =
            (verdicts(&brief), std::fs::read_to_string(folder.path().join(format!("{number}.sql.dump"))).unwrap());
        let rows: String = tables.split_inclusive(';').filter(|own| own.trim_start().starts_with("insert")).collect();
        brief["dataset"]["db"]["tables"] = (dump + &rows).into();
        assert_eq!(verdicts(&brief), before, "{brief}");
    }
}

#[test]
fn a_migration_can_drop_a_key_by_the_name_that_the_server_gave_it() {
    let long = "a_column_with_a_name_that_is_longer_than_most_of_them_ever_are";
    let tables = format!(
        "create table t (a text unique, b int check (b > 1), c int check (c > b), {long} int unique, check (b > 2), unique (b) include (c));
        create unique index on t (a); create unique index on t (a desc); create unique index on t using btree (lower(a), lower(a || 'x'));
        create unique index on t ((b + 1), (c::text)); create unique index on t (b, {long}) where b > 0;"
    );
    let folder = tempfile::tempdir_in("/tmp").unwrap();
    std::fs::write(folder.path().join("a.sql"), &tables).unwrap();
    dump_all(folder.path());
    let dump = std::fs::read_to_string(folder.path().join("a.sql.dump")).unwrap();
    let words: Vec<&str> = dump.split_whitespace().collect();
    let drops = words.windows(2).filter_map(|pair| match pair[0] {
        "CONSTRAINT" => Some(format!("alter table t drop constraint {};", pair[1])),
        "INDEX" => Some(format!("drop index {};", pair[1])),
        _ => None,
    });
    let drops: Vec<String> = drops.collect();
    assert_eq!(drops.len(), 11);
    let brief = format!(
        "schema = 6\ndataset.db = {{ product = 'postgresql', tables = {:?} }}\n\
         flow.f.steps = \"db: insert into t values ('a', 1, 1, 1)\"\ninvariant.i.once = 'db.t'",
        tables + &drops.concat()
    );
    assert_eq!(verdicts(&brief.parse().unwrap()), [api::PromiseState::Broken], "{drops:#?}");
}
