//! `check` of a whole service, of independent flows and of a large schema. `BASELINE` names a program to compare with.

use std::process::Command;
use std::time::{Duration, Instant};

use super::{PROGRAM, Result};

/// A race in each flow, on its own table, and as `pg_dump` prints them some tables that no flow uses.
fn races(flows: usize, other_tables: usize) -> String {
    let own =
        (0..flows).map(|n| format!("create table t{n} (id int primary key, n int); insert into t{n} values (1, 1);\n"));
    let others = (0..other_tables).map(|n| {
        let columns: Vec<_> =
            (0..12).map(|c| format!("    column_{c} character varying(255) DEFAULT 'a'::text NOT NULL")).collect();
        format!(
            "--\n-- Name: o{n}; Type: TABLE\n--\nCREATE TABLE public.o{n} (id bigint, parent bigint,\n{});\n\
             CREATE SEQUENCE public.s{n} START WITH 1 INCREMENT BY 1 NO MINVALUE NO MAXVALUE CACHE 1;\n\
             ALTER TABLE ONLY public.o{n} ADD CONSTRAINT p{n} PRIMARY KEY (id);\n\
             CREATE INDEX i{n} ON public.o{n} USING btree (parent);\n\
             ALTER TABLE ONLY public.o{n} ADD CONSTRAINT f{n} FOREIGN KEY (parent) REFERENCES public.o0(id);\n",
            columns.join(",\n")
        )
    });
    let flows = (0..flows).map(|n| {
        format!(
            "[flow.f{n}]\nservice = 'api'\nsteps = '''\nn = db: select n from t{n} where id = 1\nif n > 0:\n  \
             db: update t{n} set n = n - 1 where id = 1'''\n[invariant.i{n}]\nalways = '(select n from db.t{n}) >= 0'\n"
        )
    });
    let tables: String = others.chain(own).collect();
    [format!("schema = 5\n[dataset.db]\nproduct = 'postgresql'\ntables = '''\n{tables}'''\n")]
        .into_iter()
        .chain(flows)
        .collect()
}

fn median(program: &str, text: &str) -> Result<Duration> {
    let (file, mut times) = (tempfile::NamedTempFile::with_suffix(".brief.toml")?, Vec::new());
    std::fs::write(&file, text)?;
    for _ in 0..5 {
        let start = Instant::now();
        Command::new(program).arg("check").arg(file.path()).output()?;
        times.push(start.elapsed());
    }
    times.sort();
    Ok(times[times.len() / 2])
}

pub fn run() -> Result<()> {
    let cases = [
        ("five flows", include_str!("shop.brief.toml").to_owned()),
        ("3 races", races(3, 0)),
        ("30 races", races(30, 0)),
        ("1 race", races(1, 0)),
        ("1 race, 500 tables", races(1, 500)),
    ];
    for (name, text) in cases {
        let baseline = std::env::var("BASELINE").ok().map(|program| median(&program, &text)).transpose()?;
        println!(
            "{name:<20} {:>8.2?}{}",
            median(PROGRAM, &text)?,
            baseline.map(|time| format!("  baseline {time:.2?}")).unwrap_or_default()
        );
    }
    Ok(())
}
