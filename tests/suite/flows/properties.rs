//! Seeded designs: reductions and threads change no verdict, counterexamples replay, and damaged steps never panic.

use dsbench_flows::design::{Channel, Claim, Engine, Flow, Invariant, Literal, Lock, Ordering, Queue, Service, Store};
use dsbench_flows::limits::Limit;
use dsbench_flows::{Design, Options, Outcome, Reductions, Source, Verdict, compile, search, search_all};
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus as Random;

use crate::support::sweep::{is_exhaustive, sample};

const STEPS: &[&str] = &[
    "x = db: select n from t where id = :id",
    "x = db: select n from t where id = 1 for update",
    "x = db: select count(*) from t where due > now()",
    "x = db: update t set n = 1 where id = :id and n = 0",
    "db: update t set n = least(:x + 1, 2) where id = :id",
    "db: update t set owner = uuid(), due = now() + interval '5 seconds' where id = 1 and due is null",
    "db: insert into t (id, n) values (2, 1)",
    "db: delete from t where n = 1",
    "x = db: select n from t where id = 1 for update skip locked",
    "db: delete from t where id = :id",
    "x = cache: get k:{id}",
    "cache: set k:{id} 1 nx ex 30",
    "cache: del k:1",
    "bank: pay(n = id, key = id)",
    "bank: pay(n = id)",
    "x = coalesce(x, 0) + 1",
];
const BLOCKS: &[&str] =
    &["if x = 0:", "if x is null:", "retry 2:", "transaction db:", "transaction db serializable:", "lock l(id):"];
const CONDITIONS: &[&str] = &[
    "(select coalesce(sum(n), 0) from db.t) <= 1",
    "(select count(*) from bank.pay) <= (select count(*) from db.t where n > 0)",
    "(select count(*) from cache.keys) <= (select count(*) from db.t)",
    "(select count(*) from bank.pay) <= 1",
    "not exists (select 1 from bank.pay) or exists (select 1 from a.replies)",
    "(select count(*) from a.replies where result = 1) <= 1",
    "(select count(*) from a.replies) >= (select count(*) from db.t where n > 0)",
];

fn steps(random: &mut Random) -> String {
    let mut pick = |all: &[&'static str]| *all.choose(random).unwrap();
    let lines = [
        format!("x = 0\n{}\n  {}\n", pick(BLOCKS), pick(STEPS)),
        format!("  {}\n", pick(STEPS)),
        format!("{}\n", pick(STEPS)),
    ];
    lines[..random.random_range(1..=3)].concat()
}

fn design(random: &mut Random) -> Design {
    let flow = |name: &str, on: Option<&str>, runs, steps| Flow {
        name: name.into(),
        service: "api".into(),
        on: on.map(Into::into),
        with: Vec::new(),
        runs,
        steps,
    };
    let others = [(None, "id = 1\n", ""), (Some("q.go"), "", "q: go(id)\n"), (Some("call"), "", "api: b(id)\n")];
    let (on, start, link) = *others.choose(random).unwrap();
    let first = flow("a", None, random.random_range(1..=2), format!("{}{link}return x", steps(random)));
    let tables =
        "create table t (id int primary key, n int, owner text, due timestamp); insert into t (id, n) values (1, 0)";
    let engine = *[Engine::PostgreSql, Engine::MySql].choose(random).unwrap();
    let ordering = *[Ordering::None, Ordering::PerKey].choose(random).unwrap();
    Design {
        stores: vec![
            Store {
                name: "db".into(),
                tables: Some(tables.into()),
                engine,
                is_asynchronous: random.random_ratio(1, 5),
                ..Store::default()
            },
            Store { name: "cache".into(), evicts: random.random(), ..Store::default() },
        ],
        queues: vec![Queue { name: "q".into(), channel: Channel { ordering, ..Channel::default() } }],
        services: vec![
            Service { name: "api".into(), is_external: false },
            Service { name: "bank".into(), is_external: true },
        ],
        locks: vec![Lock { name: "l".into(), ttl: random.random::<bool>().then_some(10_000), ..Lock::default() }],
        flows: vec![
            Flow { with: vec![("id".into(), (1..=random.random_range(1..=2)).map(Literal::Int).collect())], ..first },
            flow("b", on, 1, format!("{start}{}", steps(random))),
            flow("unused", Some("call"), 1, "bank: pay(n = 1, key = 1)".into()),
        ],
        invariants: vec![Invariant {
            condition: (*CONDITIONS.choose(random).unwrap()).into(),
            claim: if random.random() { Claim::Eventually } else { Claim::Always },
            ..Invariant::default()
        }],
        ..Design::default()
    }
}

/// `FLOW_ROUNDS=100` tries a hundred times as many designs.
pub(super) fn seeds(usual: u64) -> std::ops::Range<u64> {
    0..usual * std::env::var("FLOW_ROUNDS").map_or(1, |rounds| rounds.parse().unwrap())
}

const OPTIONS: Options =
    Options { faults: 1, states: 8_000, bytes: 1 << 30, threads: 1, reductions: Reductions::ALL, stops_early: false };

/// The fewest faults that break the invariant; `usize::MAX` if none do, and `None` for a search that was cut off.
fn fewest_faults(outcome: &Outcome) -> Option<usize> {
    match &outcome.verdict {
        Verdict::Held => Some(usize::MAX),
        Verdict::Violated(ways) => Some(ways[0].faults.len()).filter(|&faults| faults == 0 || outcome.is_complete),
        Verdict::Inconclusive(Limit::NotReplayed) => panic!("a counterexample does not replay"),
        Verdict::Inconclusive(_) | Verdict::Mistake(_) => None,
    }
}

#[test]
fn every_reduction_and_any_number_of_threads_gives_the_verdict_of_the_plain_search() {
    let none = Reductions::NONE;
    let each = [
        Reductions::ALL,
        Reductions { sort_runs: true, ..none },
        Reductions { forget_dead_values: true, ..none },
        Reductions { merge_local_steps: true, ..none },
        Reductions { renumber: true, ..none },
        Reductions { merge_private_steps: true, ..none },
        Reductions { merge_lone_commits: true, ..none },
        Reductions { skip_unrelated_flows: true, ..none },
    ];
    let mut verdicts = std::collections::BTreeMap::<usize, usize>::new();
    for seed in sample(seeds(150), 3) {
        let design = design(&mut Random::seed_from_u64(seed));
        let program = compile(&design).unwrap_or_else(|error| panic!("{error} in {design:?}"));
        let run = |reductions, threads| search(&program, 0, &Options { threads, reductions, ..OPTIONS }, &mut |_| true);
        let plain = run(none, 1);
        assert_eq!(run(none, 2 + seed as usize % 3), plain, "seed {seed}");
        let Some(needed) = fewest_faults(&plain) else { continue };
        for reductions in each {
            assert_eq!(fewest_faults(&run(reductions, 1)), Some(needed), "seed {seed}, {reductions:?}: {design:?}");
        }
        *verdicts.entry(needed).or_default() += 1;
    }
    let is_varied = verdicts.len() == 3 && verdicts.values().sum::<usize>() >= 50;
    assert!(if is_exhaustive() { is_varied } else { !verdicts.is_empty() }, "{verdicts:?}");
}

#[test]
fn statements_by_key_have_the_same_results_without_the_order_of_their_waits() {
    let statements = [
        "select n from t where id = 1 for update",
        "select n from t where id = 2 for share",
        "update t set n = 1 - n where id = 1 returning n",
        "update t set n = 1 where id = 2 and n = 0",
        "insert into t values (2, 0) on conflict do nothing",
        "insert into t values (2, 0) on conflict (id) do update set n = 1 returning n",
        "delete from t where id = 1\n  db: insert into t values (1, 0)",
    ];
    let results = ["is null", "= 0", "= 1"];
    let never =
        |a, b| format!("not exists (select 1 from a.replies x, b.replies y where x.result {a} and y.result {b})");
    let conditions = results.iter().flat_map(|a| results.map(|b| never(a, b)));
    let invariants: Vec<_> = conditions.map(|condition| Invariant { condition, ..Invariant::default() }).collect();
    let tables = Some("create table t (id int primary key, n int); insert into t values (1, 0)".to_owned());
    let stores = vec![Store { name: "db".into(), tables, ..Store::default() }];
    let mut saved = 0;
    for seed in sample(seeds(20), 6) {
        let random = &mut Random::seed_from_u64(seed);
        let flows = [("a", 2), ("b", 1)].map(|(name, runs)| {
            let [first, second] = [(); 2].map(|()| statements.choose(random).unwrap());
            let steps = format!("transaction db:\n  x = db: {first}\n  db: {second}\nreturn x");
            Flow { name: name.into(), runs, steps, ..Flow::default() }
        });
        let design =
            Design { stores: stores.clone(), flows: flows.into(), invariants: invariants.clone(), ..Design::default() };
        let program = compile(&design).unwrap();
        for invariant in 0..invariants.len() {
            let [plain, reduced] = [false, true].map(|merge_private_steps| {
                let reductions = Reductions { merge_private_steps, ..Reductions::ALL };
                search(&program, invariant, &Options { faults: 0, reductions, ..OPTIONS }, &mut |_| true)
            });
            let found = |own: &Outcome| (fewest_faults(own), own.deadlocks.len());
            assert_eq!(found(&reduced), found(&plain), "seed {seed}: {:?}", design.flows);
            saved += usize::from(reduced.states < plain.states);
        }
    }
    assert!(saved > 0);
}

#[test]
fn a_lone_write_gives_the_verdict_of_the_same_write_in_a_transaction() {
    let mut compared = 0;
    for seed in seeds(if is_exhaustive() { 60 } else { 12 }) {
        let lone = design(&mut Random::seed_from_u64(seed));
        let mut wrapped = lone.clone();
        for flow in &mut wrapped.flows {
            let wrap = |line: &str| {
                let indent = &line[..line.len() - line.trim_start().len()];
                let is_lone = line.contains("db: ")
                    && !line.contains("select")
                    && (indent.is_empty() || !flow.steps.contains("transaction"));
                if is_lone { format!("{indent}transaction db:\n  {line}\n") } else { format!("{line}\n") }
            };
            flow.steps = flow.steps.lines().map(wrap).collect();
        }
        let verdict = |design| fewest_faults(&search(&compile(design).unwrap(), 0, &OPTIONS, &mut |_| true));
        if let [Some(a), Some(b)] = [&lone, &wrapped].map(verdict) {
            assert_eq!(a, b, "seed {seed}: {lone:?}");
            compared += 1;
        }
    }
    assert!(compared > 6, "{compared}");
}

#[test]
fn one_search_for_all_invariants_gives_the_verdict_of_each() {
    let mut shared = 0;
    for seed in sample(seeds(40), 4) {
        let random = &mut Random::seed_from_u64(seed);
        let design = Design { invariants: (0..4).flat_map(|_| design(random).invariants).collect(), ..design(random) };
        let program = compile(&design).unwrap();
        for (number, together) in search_all(&program, &[0, 1, 2, 3], &OPTIONS, &mut |_| true) {
            let alone = search(&program, number, &OPTIONS, &mut |_| true);
            assert_eq!(together.verdict, alone.verdict, "seed {seed}: {design:?}");
            shared += usize::from(together.states != alone.states);
        }
    }
    assert!(shared > 0 || !is_exhaustive());
}

const PIECES: &str = "\n|\n  |\t| |:|(|)|,|'|\"|#|--|/*|{|}|=|.|*|-|%|é|\u{0}|\u{f0000}|null|0|9223372036854775807|now()|uuid()|select |\
    from t | where | group by id| order by 1| limit | join t u on |count(*)| in (|case when |::int| returning *|.replica|try:|catch:|else:|\
    either:|or:|fail|for y in |y = | on conflict do nothing| interval '1 day'| unique| default | check (| like | not | skip locked";

#[test]
fn damaged_texts_give_a_result_or_an_error_within_the_text() {
    let pieces: Vec<&str> = PIECES.split('|').chain(["||"]).chain(STEPS.iter().copied()).collect();
    let mut searched = 0;
    for seed in seeds(1500) {
        let random = &mut Random::seed_from_u64(seed);
        let mut design = design(random);
        let (source, text) = match random.random_range(0..6) {
            0 => (Source::Tables(0), design.stores[0].tables.as_mut().unwrap()),
            1 => (Source::Condition(0), &mut design.invariants[0].condition),
            _ => (Source::Steps(0), &mut design.flows[0].steps),
        };
        for _ in 0..random.random_range(1..=3) {
            let borders = text
                .char_indices()
                .filter(|(_, c)| seed % 3 == 0 || !c.is_alphanumeric())
                .flat_map(|(i, c)| [i, i + c.len_utf8()]);
            let borders: Vec<usize> = borders.chain([text.len()]).collect();
            let from = random.random_range(0..borders.len());
            let to = (from + random.random_range(0..3)).min(borders.len() - 1);
            text.replace_range(borders[from]..borders[to], pieces.choose(random).unwrap());
        }
        let text = text.clone();
        let tried = std::panic::catch_unwind(|| {
            compile(&design)
                .map(|program| fewest_faults(&search(&program, 0, &Options { states: 200, ..OPTIONS }, &mut |_| true)))
        });
        match tried.unwrap_or_else(|_| panic!("seed {seed}: {text:?}")) {
            Ok(_) => searched += 1,
            Err(error) => {
                assert!(error.at.source != source || text.is_char_boundary(error.at.offset), "{error:?} in {text:?}");
            }
        }
    }
    assert!(searched > 20, "{searched}");
}

#[test]
fn a_sample_ends_before_the_server_chooses_between_equal_requests_that_wait() {
    for lock in [
        "select n from t where id = 1 for update",
        "update t set n = 1 where id = 1",
        "select n from t for no key update",
    ] {
        let tables = Some("create table t (id int primary key, n int); insert into t values (1, 0)".into());
        let steps = format!("transaction db:\n  db: {lock}\n  db: update t set n = 2");
        let design = Design {
            stores: vec![Store { name: "db".into(), tables, ..Store::default() }],
            flows: vec![Flow { name: "f".into(), runs: 3, steps, ..Flow::default() }],
            invariants: vec![Invariant {
                condition: "exists (select 1 from db.t where n < 3)".into(),
                ..Invariant::default()
            }],
            ..Design::default()
        };
        let mut contested = 0;
        for schedule in dsbench_flows::sample_schedules(&compile(&design).unwrap(), 0, 30) {
            let texts: Vec<String> = schedule.events.iter().map(|event| event.text.to_string()).collect();
            let commit = texts.iter().position(|text| text.contains("commit")).unwrap();
            if texts[..commit].iter().filter(|text| text.contains("waits for a lock")).count() == 2 {
                contested += 1;
                assert!(!texts[commit + 1..].iter().any(|text| text.starts_with("db:")), "{texts:?}");
            }
        }
        assert!(contested > 0, "{lock}");
    }
}
