//! Random schedules of seeded transactions give the results, waits and errors of the server.

use std::fmt::Write;

use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus as Random;

const TABLES: &str = "create type size as enum ('small', 'medium', 'large');
create table p (id int primary key, code int unique, n int, size size);
create table c (id int primary key, p int references p KEY, n int);
create table log (id int, at timestamptz default now());
insert into p values (1, 10, 0, 'medium'), (2, 20, 0, 'small'); insert into c values (1, 1, 0);";
const KEYS: &[&str] = &[
    "",
    "on delete cascade on update cascade",
    "on delete set null",
    "on delete restrict",
    "deferrable initially deferred",
];

/// The statements of one group meet each other. `ID` is 1 or 2, and `MODE` any row lock.
const GROUPS: [&[&str]; 5] = [
    &[
        "insert into c values (ID + 1, ID, 0)",
        "update c set p = ID where id = 1",
        "update c set n = n + 1 where id = 1",
        "delete from c where id = 1",
        "delete from p where id = ID",
        "insert into p values (ID, 30, 5, 'large')",
        "update p set n = n + 1 where id = ID",
        "update p set id = 3 where id = ID",
        "select n from p where id = ID for MODE",
    ],
    &[
        "select code, n from p where id = 1 for MODE",
        "select id from p where id = 1 for no key update nowait",
        "select id from p order by id limit 1 for share skip locked",
        "insert into p (id) select ID + 1 on conflict do nothing",
        "update p set code = ID * 5 where id = 1",
        "update p set n = n + 1 where id = 1",
        "insert into p (id) values (1) on conflict on constraint p_pkey do update set n = p.n + 1",
    ],
    &[
        "with one as (select id from p where n = 0 order by id limit 1 for update skip locked) update p set n = 1 from one where p.id = one.id returning p.*",
        "update p set n = p.n + c.n + 1 from c where c.p = p.id and p.n = 0 returning p.n, c.n",
        "delete from c using p where c.p = p.id and p.n = 0",
        "with gone as (delete from c returning id) insert into log (id) select id from gone",
        "with u as (update p set n = n + 1 where id = ID returning id, n) select id, n from p union select * from u",
        "with u as (update c set n = 7) update p set n = (select sum(n) from c) where id = 1",
        "select p.n, c.n from c join p on p.id = c.p where c.n = 0 for MODE",
        "select p.n, c.n from c left join p on p.id = c.p for update of c",
        "update c set p = 2, n = n + 1 where id = any('{1,3}')",
        "select id from p order by id limit 1 offset 1 for update",
        "update p set n = v.n from (values (1, 4)) v (id, n) where v.id = p.id",
    ],
    &[
        "select pg_advisory_xact_lock(ID)",
        "select pg_advisory_xact_lock_shared(1)",
        "select pg_try_advisory_xact_lock(ID)",
        "select pg_advisory_xact_lock(1, hashtext('k' || ID))",
        "select pg_advisory_lock(1)",
        "select pg_try_advisory_lock(1)",
        "select pg_advisory_unlock(1)",
        "update p set n = n + 1 where id = 1 returning n",
    ],
    &[
        "insert into log (id) values (ID)",
        "select '2026-01-31T23:30:00.25Z'::timestamptz + interval 'ID hours', '2026-02-01'::timestamp < '2026-02-01 00:00:01'",
        "insert into log values (ID, clock_timestamp())",
        "select count(*) from log where at > now()",
        "select count(*) from log where at + make_interval(mins => ID) > now() + '00:01:30'::interval",
        "select id from log order by at desc, id limit 1",
        "update p set size = greatest(size, 'large') where size > 'small'",
        "select min(size), max(size), array_agg(distinct id) from p",
        "select id from p where (n, id) >= (0, ID) and id <> all(array[3]) order by size desc limit 1",
        "select unnest('{1,2}'::int[]), upper(unnest(array['a b']::text[]))",
    ],
];

fn steps(group: &[&str], db: &str, random: &mut Random) -> String {
    let [a, b, c] = [(); 3].map(|()| {
        let mut pick = |all: &[&str]| (*all.choose(random).unwrap()).to_owned();
        let modes = ["update", "no key update", "share", "key share"];
        format!("{db}: {}", pick(group).replace("ID", &pick(&["1", "1", "2"])).replace("MODE", &pick(&modes)))
    });
    let level = if random.random_ratio(1, 3) { "repeatable read" } else { "" };
    let body = match random.random_range(0..6) {
        0 => return format!("{a}\n{b}"),
        1 => format!("{db}: savepoint s\n  {a}\n  {db}: rollback to s\n  {b}"),
        2 => {
            format!("{a}\n  {db}: savepoint s\n  try:\n    {b}\n    {db}: release s\n  catch:\n    {db}: rollback to s")
        }
        _ => format!("{a}\n  {b}"),
    };
    format!("transaction {db} {level}:\n  {body}\n  {c}")
}

/// `FLOW_ROUNDS=100` tries a hundred times as many.
#[test]
fn schedules_that_pass_run_as_predicted() {
    for seed in 0..std::env::var("FLOW_ROUNDS").map_or(1, |rounds| rounds.parse().unwrap()) {
        let (random, mut text) = (&mut Random::seed_from_u64(seed), "schema = 6\n".to_owned());
        for (number, group) in GROUPS.iter().cycle().take(25).enumerate() {
            let tables = TABLES.replace("KEY", KEYS[number / GROUPS.len()]);
            writeln!(text, "dataset.db{number} = {{ product = 'postgresql', tables = {tables:?} }}").unwrap();
            for side in ["a", "b"] {
                writeln!(
                    text,
                    "flow.{side}{number} = {{ runs = 1, steps = {:?} }}",
                    steps(group, &format!("db{number}"), random)
                )
                .unwrap();
            }
            writeln!(
                text,
                "invariant.i{number}.always = '(select count(*) from a{number}.replies, b{number}.replies b) <= 1'"
            )
            .unwrap();
        }
        let all = super::replay::replays_with(&text, &["--faults", "0", "--samples", "4"]);
        let wrong: Vec<String> =
            all.iter().filter(|one| one["result"] != "as_predicted").map(ToString::to_string).collect();
        assert!(wrong.is_empty() && all.len() > 80, "seed {seed}:\n{}", wrong.join("\n"));
        for word in ["waits for a lock", "ERROR"] {
            assert!(all.iter().any(|one| one["steps"].to_string().contains(word)), "seed {seed} has no {word}");
        }
    }
}
