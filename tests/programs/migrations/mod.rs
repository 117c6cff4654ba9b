//! After a random history of migrations, the model accepts the same rows as a real server.
//!
//! Each line of the text files is a migration, and the first line of a product creates `t`. `{a|b}` is a choice, and `NAME` is
//! one that the server has given to a constraint or an index. Statements that the server refuses are left out.

use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdout, Command, Stdio};

use dsbench::api::{self, PromiseState};
use rand::SeedableRng;
use rand::seq::IndexedRandom;
use rand_xoshiro::Xoshiro256PlusPlus as Random;

use crate::servers::{with_mysql, with_postgresql};

const HISTORIES: u64 = 150;
const MIGRATIONS: usize = 8;
const OTHER_TABLES: &str = "create table p (id int primary key); create table u (id int, a int, b int, c int)";
/// Each is refused by another key, `not null`, check or foreign key.
const ROWS: &str = "(1,1,1,1),(1,2,2,2) (1,1,1,1),(2,1,2,2) (1,1,1,1),(2,2,1,2) (1,1,1,1),(2,2,2,1) (1,1,1,1),(2,1,1,2) \
    (1,1,1,1),(2,2,1,1) (null,1,1,1) (1,null,1,1) (1,1,null,1) (1,1,1,null) (1,0,1,1) (1,1,0,1) (1,1,1,0) (1,0,0,1) (1,9,1,1) (1,1,9,1)";

struct Product {
    name: &'static str,
    migrations: &'static str,
    reset: &'static str,
    names: &'static str,
}

struct Client {
    shell: Child,
    output: BufReader<ChildStdout>,
}

impl Client {
    fn start(mut command: Command) -> Self {
        let mut shell = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        Self { output: BufReader::new(shell.stdout.take().unwrap()), shell }
    }

    /// `None` if the server refuses it.
    fn run(&mut self, sql: &str) -> Option<Vec<String>> {
        writeln!(self.shell.stdin.as_ref().unwrap(), "{sql};\nselect 'END';").unwrap();
        let mut lines = (&mut self.output).lines();
        let lines = std::iter::repeat_with(|| lines.next().expect("the server has ended").unwrap());
        let lines: Vec<String> = lines.take_while(|line| line != "END").collect();
        lines.iter().all(|line| !line.contains("ERROR")).then_some(lines)
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        // This closes its input, which ends the script and the server.
        _ = self.shell.wait();
    }
}

fn chosen(template: &str, random: &mut Random) -> String {
    let parts = template.split(['{', '}']).map(|part| *part.split('|').collect::<Vec<_>>().choose(random).unwrap());
    parts.collect()
}

/// Runs a new history, and gives its text.
fn migrate(product: &Product, client: &mut Client, random: &mut Random) -> String {
    let all: Vec<&str> = product.migrations.lines().chain(include_str!("common.txt").lines()).collect();
    let mut templates = vec![OTHER_TABLES, all[0]];
    templates.extend((0..MIGRATIONS).map(|_| all[1..].choose(random).unwrap()));
    templates.push("insert into p values (0), (1), (2)");
    client.run(product.reset).unwrap();
    let mut history = Vec::new();
    for template in templates {
        let migration = chosen(template, random);
        for statement in if migration.starts_with("do") { vec![&*migration] } else { migration.split("; ").collect() } {
            let names = if statement.contains("NAME") { client.run(product.names).unwrap() } else { Vec::new() };
            let statement = statement.replace("NAME", names.choose(random).map_or("k", String::as_str));
            history.extend(client.run(&statement).map(|_| statement));
        }
    }
    history.join(";\n")
}

fn compare(product: &Product, server: Command) {
    let (mut client, mut compared) = (Client::start(server), [0; 2]);
    for seed in 0..HISTORIES {
        let history = migrate(product, &mut client, &mut Random::seed_from_u64(seed));
        if client.run("select id, a, b, c from t").is_none() {
            continue;
        }
        for rows in ROWS.split(' ') {
            let insert = format!("insert into t (id, a, b, c) values {rows}");
            let is_accepted = client.run(&format!("{insert}; delete from t")).is_some();
            let brief = format!(
                "schema = 6\ndataset.db = {{ product = '{}', tables = {history:?} }}\n\
                 flow.f = {{ runs = 1, steps = 'db: {insert}' }}\ninvariant.i.always = 'not exists (select 1 from db.t)'",
                product.name
            );
            let found = api::verify_flows(&api::read(&brief).unwrap(), 0).remove(0);
            let expected = if is_accepted { PromiseState::Broken } else { PromiseState::Open };
            assert_eq!(found.state, expected, "{history};\n{insert}\n{found:?}");
            compared[usize::from(is_accepted)] += 1;
        }
    }
    assert!(compared.iter().all(|count| *count > 360), "{compared:?}");
}

#[test]
fn a_history_leaves_the_constraints_that_it_leaves_in_postgresql() {
    let product = Product {
        name: "postgresql",
        migrations: include_str!("postgresql.txt"),
        reset: "reset all; drop schema if exists public, s cascade; create schema public",
        names: "select conname from pg_constraint where conrelid = to_regclass('t') \
                union select indexname from pg_indexes where tablename = 't' order by 1",
    };
    let folder = tempfile::tempdir_in("/tmp").unwrap();
    compare(&product, with_postgresql(folder.path(), "psql -qXAt postgres 2>&1"));
}

#[test]
fn a_history_leaves_the_constraints_that_it_leaves_in_mysql() {
    let product = Product {
        name: "mysql",
        migrations: include_str!("mysql.txt"),
        reset: "drop database if exists d; create database d; use d",
        names: "select concat('`', constraint_name, '`') from information_schema.table_constraints where table_name = 't' \
                union select concat('`', index_name, '`') from information_schema.statistics where table_name = 't' order by 1",
    };
    let folder = tempfile::tempdir_in("/tmp").unwrap();
    compare(&product, with_mysql(folder.path(), "mysql --no-defaults -u root --protocol=socket -BNnf 2>&1"));
}
