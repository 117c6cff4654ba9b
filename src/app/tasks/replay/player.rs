//! Sends the statements of a counterexample in their order, with one connection for each run.

use std::collections::HashMap;
use std::collections::hash_map::Entry;

use dsbench_flows::design::Level;
use dsbench_flows::printing::{Value, definitions, print};
use dsbench_flows::script::{Command, Datum, Expected, Sent};
use dsbench_flows::{Actor, Program, TableRows};
use indexmap::IndexMap;

use super::psql::{Psql, Reply, Rows};
use super::{Error, Server};
use crate::app::report::replay::{Replay, ReplayResult, ReplayedStep, ReplayedTable};
use crate::collect::CollectVec;
use crate::evaluation::flows::Story;
use crate::text::count;

/// Uuids count up, as those of the prediction do.
const BEFORE_TABLES: [&str; 2] = [
    "create sequence dsbench_uuids",
    "create function uuid() returns uuid language sql as $$ select lpad(nextval('dsbench_uuids')::text, 32, '0')::uuid $$",
];
/// Serials go on behind the stated ids, as after a restore.
const AFTER_TABLES: &str = "do $$ declare c record; begin for c in select table_name t, column_name n, \
    pg_get_serial_sequence(quote_ident(table_name), column_name) s from information_schema.columns where table_schema = 'public' loop \
    if c.s is not null then execute format('select setval(%L, max(%I)) from %I where %2$I > 0', c.s, c.n, c.t); end if; end loop; end $$";

struct Database {
    name: String,
    observer: Psql,
}

struct Connection {
    psql: Psql,
    pid: String,
    is_in_transaction: bool,
    /// Whether its statement has taken locks that it takes only later in the model.
    is_ahead: bool,
    level: Level,
    /// Whether its last statement failed in a serializable transaction, for the sake of another one.
    was_given_up: bool,
    /// The statement that has begun, and its reply if that has come.
    pending: Option<(String, Option<Reply>)>,
}

struct Player<'a> {
    server: &'a Server,
    databases: IndexMap<usize, Database>,
    connections: HashMap<(Actor, usize), Connection>,
    /// The variables that hold a time of the server.
    times: HashMap<(Actor, String), String>,
}

/// A statement, its result in words, and whether that was predicted.
type Played = (String, String, bool);

fn fits(predicted: &Datum, real: Option<&str>) -> bool {
    match (predicted, real) {
        (Datum::Opaque, _) | (Datum::Null, None) | (Datum::Time(_), Some(_)) => true,
        (Datum::Bool(flag), Some(text)) => text == if *flag { "t" } else { "f" },
        (Datum::Int(number), Some(text)) => text.parse() == Ok(*number as f64),
        (Datum::Text(own), Some(text)) => {
            let json = |text: &str| serde_json::from_str::<serde_json::Value>(text).ok();
            // A fixed time is a text here, and the server adds its zone.
            own.trim_end() == text.trim_end()
                || text.strip_suffix("+00") == Some(own)
                || json(own).is_some_and(|own| Some(own) == json(text))
        }
        _ => false,
    }
}

/// In any order.
fn same_rows(predicted: &[Vec<Datum>], real: &Rows) -> bool {
    let mut left = real.iter().collect_vec();
    predicted.len() == real.len()
        && predicted.iter().all(|row| {
            let place =
                left.iter().position(|real| row.iter().zip(*real).all(|(own, real)| fits(own, real.as_deref())));
            place.map(|place| left.swap_remove(place)).is_some()
        })
}

fn judged(reply: &Reply, expected: &Expected) -> (String, bool) {
    let row = |row: &Vec<Option<String>>| {
        format!("({})", row.iter().map(|cell| cell.as_deref().unwrap_or("null")).collect_vec().join(", "))
    };
    match (&reply.error, expected) {
        (Some(why), Expected::Failure(states)) => (format!("ERROR: {why}"), states.contains(&&*reply.sql_state)),
        (Some(why), _) => (format!("ERROR: {why}"), *expected == Expected::Deadlock && reply.sql_state == "40P01"),
        (None, Expected::Rows(rows)) => {
            let words = if reply.rows.is_empty() {
                "no row".to_owned()
            } else {
                reply.rows.iter().map(row).collect_vec().join(", ")
            };
            (words, same_rows(rows, &reply.rows))
        }
        (None, _) => (count(reply.count, "row"), *expected == Expected::Count(reply.count)),
    }
}

impl Connection {
    fn run(&mut self, statement: &str) -> Result<String, Error> {
        self.psql.query(statement).map(|_| statement.to_owned())
    }

    fn begin(&mut self, level: Level) -> Result<String, Error> {
        (self.is_in_transaction, self.level) = (true, level);
        self.run(&format!("BEGIN ISOLATION LEVEL {}", level.words().to_uppercase()))
    }

    /// Only the predicted victim of a deadlock looks for it.
    fn send(&mut self, begin: Option<String>, statement: &str, is_victim: bool) -> Result<(), Error> {
        if is_victim {
            self.run("select dsbench_detect_deadlock()")?;
        }
        self.pending = Some((begin.map(|begin| begin + "; ").unwrap_or_default() + statement, None));
        self.psql.send(statement)
    }

    /// With the reply, once the statement has ended in the model too.
    fn result(&mut self, expected: &Expected, observer: &mut Psql) -> Result<(Played, Option<Reply>), Error> {
        let (text, mut reply) = self.pending.take().unwrap_or_default();
        if reply.is_none() {
            let blockers = format!("select pg_blocking_pids({})", self.pid);
            reply =
                self.psql.receive(&mut || Ok(*expected != Expected::Deadlock && observer.value(&blockers)? != "{}"))?;
        }
        if let Some(done) = reply.take_if(|_| *expected != Expected::Pending) {
            let (words, is_predicted) = judged(&done, expected);
            self.was_given_up = self.level == Level::Serializable && done.sql_state == "40001";
            return Ok(((text, words, is_predicted), Some(done)));
        }
        let words = if reply.is_some() { "not committed yet" } else { "waits for a lock" };
        self.pending = Some((text.clone(), reply));
        Ok(((text, words.to_owned(), expected.is_pending()), None))
    }

    fn roll_back(&mut self, observer: &mut Psql) -> Result<String, Error> {
        if let Some((_, None)) = self.pending.take() {
            observer.query(&format!("select pg_cancel_backend({})", self.pid))?;
            self.psql.receive(&mut || Ok(false))?;
        }
        (self.is_in_transaction, self.is_ahead) = (false, false);
        self.run("ROLLBACK")
    }
}

impl Player<'_> {
    fn connect(&mut self, actor: Actor, store: usize) -> Result<(&mut Connection, &mut Psql), Error> {
        let database = &mut self.databases[&store];
        let connection = match self.connections.entry((actor, store)) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(free) => {
                let mut psql = self.server.connect("flow", &database.name)?;
                free.insert(Connection {
                    pid: psql.value("select pg_backend_pid()")?,
                    psql,
                    is_in_transaction: false,
                    is_ahead: false,
                    level: Level::default(),
                    was_given_up: false,
                    pending: None,
                })
            }
        };
        Ok((connection, &mut database.observer))
    }

    fn printed(&self, actor: Actor, sent: &Sent) -> Result<String, Error> {
        let times = &self.times;
        let value_of = |name: &str| {
            let (name, value) = sent.variables.iter().find(|(own, _)| own == name)?;
            let real = times.get(&(actor, name.clone())).filter(|_| matches!(value, Datum::Time(_)));
            Some(real.map_or_else(|| Value::Plain(value.clone()), |text| Value::Timestamp(text.clone())))
        };
        Ok(print(&sent.text, &value_of)?)
    }

    fn statement(&mut self, actor: Actor, sent: &Sent, is_victim: bool) -> Result<Played, Error> {
        let text = self.printed(actor, sent)?;
        let (own, observer) = self.connect(actor, sent.store)?;
        if own.pending.is_none() {
            observer.query(&format!("select setval('dsbench_uuids', {} + 1, false)", sent.generated))?;
            // A transaction holds back a single statement that ends in a later step.
            let level =
                sent.level.or(sent.result.is_pending().then(Default::default)).filter(|_| !own.is_in_transaction);
            let begin = level.map(|level| own.begin(level)).transpose()?;
            own.send(begin, &text, is_victim)?;
        }
        let (played, done) = own.result(&sent.result, observer)?;
        own.is_ahead = sent.is_before_locks;
        let Some(done) = done else { return Ok(played) };
        if sent.level.is_none()
            && std::mem::take(&mut own.is_in_transaction)
            && let commit @ Reply { error: Some(_), .. } = own.psql.attempt("COMMIT")?
        {
            let (words, is_predicted) = judged(&commit, &sent.result);
            return Ok((played.0, words, is_predicted));
        }
        let cells = sent.binds.iter().zip(done.rows.first().into_iter().flatten());
        self.times.extend(cells.filter_map(|(name, cell)| Some(((actor, name.clone()), cell.clone()?))));
        Ok(played)
    }

    /// `None` if no statement is sent. `is_victim` tells whether a deadlock is to end this command.
    fn command(&mut self, actor: Actor, command: &Command, is_victim: bool) -> Result<Option<Played>, Error> {
        let store = match *command {
            Command::Statement(ref sent) => {
                return self
                    .databases
                    .contains_key(&sent.store)
                    .then(|| self.statement(actor, sent, is_victim))
                    .transpose();
            }
            Command::ReadClock(ref variable, ms) => {
                let time = self.databases[0].observer.value(&format!("select now() + interval '{ms} milliseconds'"))?;
                self.times.insert((actor, variable.clone()), time);
                return Ok(None);
            }
            Command::Begin(store, _)
            | Command::Commit(store, _)
            | Command::Rollback(store)
            | Command::UnlockAll(store) => store,
        };
        if !self.databases.contains_key(&store) {
            return Ok(None);
        }
        let (own, observer) = self.connect(actor, store)?;
        let sent = match command {
            Command::Begin(_, level) => own.begin(*level)?,
            Command::UnlockAll(_) => own.run("SELECT pg_advisory_unlock_all()")?,
            _ if !own.is_in_transaction => return Ok(None),
            Command::Commit(_, expected) => {
                if own.pending.is_none() {
                    own.send(None, "COMMIT", is_victim)?;
                }
                let ((text, words, is_predicted), done) = own.result(expected, observer)?;
                own.is_in_transaction = done.is_none();
                return Ok(Some((
                    text,
                    if done.is_some_and(|done| done.error.is_none()) { String::new() } else { words },
                    is_predicted,
                )));
            }
            _ => own.roll_back(observer)?,
        };
        Ok(Some((sent, String::new(), true)))
    }

    /// `None` for a table of the model.
    fn rows(&mut self, table: &TableRows) -> Result<Option<Rows>, Error> {
        let Some(database) = table.store.and_then(|store| self.databases.get_mut(&store)) else { return Ok(None) };
        // Printing the tables has refused names with quotes.
        let rows = database.observer.query(&format!("select * from {} order by 1", table.path))?;
        Ok(Some(
            rows.iter()
                .map(|row| table.places.iter().map(|&place| row.get(place).cloned().flatten()).collect_vec())
                .collect_vec(),
        ))
    }
}

fn database(server: &mut Server, program: &Program, store: usize) -> Result<Database, Error> {
    let (tables, name) = (definitions(program, store)?, server.database()?);
    let mut observer = server.connect("flow", &name)?;
    BEFORE_TABLES.iter().try_for_each(|statement| observer.query(statement).map(drop))?;
    for definition in tables {
        if let Some(why) = observer.attempt(&definition.sql)?.error.filter(|_| !definition.may_fail) {
            return Err(Error::Refused(why));
        }
    }
    observer.query(AFTER_TABLES)?;
    Ok(Database { name, observer })
}

/// Whether these commands of one run go on to commit its open transaction.
fn commits<'a>(mut commands: impl Iterator<Item = &'a Command>) -> bool {
    let end = commands.find(|own| matches!(own, Command::Commit(..) | Command::Rollback(_)));
    matches!(end, Some(Command::Commit(_, Expected::Count(_))))
}

pub(super) fn play(server: &mut Server, program: &Program, stores: &[usize], story: &Story) -> Result<Replay, Error> {
    let databases =
        stores.iter().map(|&store| Ok((store, database(server, program, store)?))).collect::<Result<_, Error>>()?;
    let mut player = Player { server, databases, connections: HashMap::new(), times: HashMap::new() };
    let mut replay = Replay { version: Some(server.version.clone()), ..Replay::default() };
    let mut commands = story.events.iter().flat_map(|event| &event.commands);
    'events: for (number, event) in (1..).zip(&story.events) {
        let before = replay.steps.len();
        for (actor, command) in &event.commands {
            let mut results = commands.clone().filter(|(own, _)| own == actor).map(|(_, own)| own.result());
            let is_victim =
                results.find(|own| !own.is_some_and(Expected::is_pending)).flatten() == Some(&Expected::Deadlock);
            commands.next();
            let goes_on = matches!(command, Command::Statement(sent) if player.connections.get(&(*actor, sent.store)).is_some_and(|own| own.pending.is_some()));
            let was_ahead = player.connections.values().any(|own| own.is_ahead);
            let Some((sql, result, is_predicted)) = player.command(*actor, command, is_victim)? else { continue };
            replay.steps.push(ReplayedStep { number, run: story.short_name(*actor), sql: Some(sql), result, goes_on });
            if !is_predicted {
                if was_ahead || player.connections.values().any(|own| own.is_ahead) {
                    return Err(Error::CannotPause);
                }
                let was_given_up =
                    player.connections.iter().any(|((own, _), connection)| own == actor && connection.was_given_up);
                if was_given_up
                    && !commits(
                        std::iter::once(command).chain(commands.filter(|(own, _)| own == actor).map(|(_, own)| own)),
                    )
                {
                    return Err(Error::FailedEarly);
                }
                replay.why = Some(format!("step {number} was predicted as \"{}\"", event.text));
                break 'events;
            }
        }
        if replay.steps.len() == before || event.fault.is_some() {
            let run = event.actor.map(|actor| story.short_names[actor].clone());
            replay.steps.push(ReplayedStep { number, run, sql: None, result: event.text.to_string(), goes_on: false });
        }
    }
    for table in story.events.last().into_iter().flat_map(|last| last.tables.iter()) {
        let Some(rows) = player.rows(table)? else { continue };
        if !same_rows(&table.values, &rows) {
            replay.why.get_or_insert_with(|| format!("other rows were predicted for {}", table.name));
        }
        replay.tables.push(ReplayedTable { name: table.name.clone(), columns: table.columns.clone(), rows });
    }
    replay.result = if replay.why.is_some() { ReplayResult::Differs } else { ReplayResult::AsPredicted };
    Ok(replay)
}
