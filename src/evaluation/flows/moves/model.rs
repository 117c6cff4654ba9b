//! A move as flows for the search: writers with updates and deletes, the copier, both logs, and the operator.
//!
//! One row of the table `w` holds all. `src` and `dst` are the versions of one item in the two stores, odd for a deleted
//! one. A writer follows the current phase or the one before, and a phase ends only once no writer is behind it.

use std::sync::{Mutex, PoisonError};

use dsbench_flows::design::{Flow, Invariant, Literal, Store};
use dsbench_flows::{self as engine, Counterexample, Design, Options, Program, Verdict};

use crate::collect::CollectVec;
use crate::evaluation::flows::{Depth, Story};
use crate::model::brief::{Id, PhaseKind};
use crate::text::Phrase;

#[derive(Debug, Clone, PartialEq)]
pub(super) struct Method {
    pub kinds: Vec<PhaseKind>,
    pub versions: bool,
    pub tombstones: bool,
    pub repair: bool,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Claim {
    /// Whenever nothing is under way, the stores that serve reads have the last write.
    Converges,
    /// They have each acknowledged write at all times.
    FreshReads,
    /// The source gets the last write for as long as it exists.
    WayBack,
}

const TABLE: &str = "create table w (id int primary key, phase int, behind int, abreast int, clock int, acked int, deleted int, \
    src int, dst int, log int, back int); insert into w values (1, 0, 0, 0, 2, 2, 0, 2, 1, 0, 0)";
const NEVER: usize = 999;

impl Method {
    /// Phases count from 1.
    fn numbers(&self, kind: PhaseKind) -> impl Iterator<Item = usize> {
        (1..).zip(&self.kinds).filter(move |(_, own)| **own == kind).map(|(number, _)| number)
    }

    fn first(&self, kind: PhaseKind) -> usize {
        self.numbers(kind).next().unwrap_or(NEVER)
    }

    fn list(&self, kind: PhaseKind) -> String {
        self.numbers(kind).fold(NEVER.to_string(), |all, number| format!("{all}, {number}"))
    }

    /// The value of `dst` after it is sent a version.
    fn written(&self, version: &str) -> String {
        match (self.versions, self.tombstones) {
            (true, true) => format!("greatest(dst, {version})"),
            (true, false) => format!("case when dst % 2 = 1 then {version} else greatest(dst, {version}) end"),
            (false, _) => version.to_owned(),
        }
    }

    fn writer(&self) -> String {
        let [pause, switch, dual] =
            [PhaseKind::PauseWrites, PhaseKind::SwitchWrites, PhaseKind::DualWrite].map(|kind| self.first(kind));
        let write = |store: &str, log: &str, kind| {
            format!(
                "v = db: update w set clock = clock + 2, {store} = clock + 2 + :del, deleted = greatest(deleted, :del * (clock + 3)), \
                 {log} = case when phase > {} then clock + 2 + :del else {log} end returning {store}  # {store}",
                self.first(kind)
            )
        };
        let second = format!("db: update w set dst = {}  # second", self.written(":v"));
        let failed = if self.repair { &second } else { "db: update w set dst = dst  # failed" };
        let lines = [
            format!(
                "c = db: update w set behind = behind + :late, abreast = abreast + 1 - :late where phase >= :late \
                 and not (phase - :late >= {pause} and phase - :late < {switch}) returning phase - :late  # begin"
            ),
            "if c is null:\n  return".to_owned(),
            format!("if c >= {switch}:\n  {}", write("dst", "back", PhaseKind::ReplicateBack)),
            format!("else:\n  {}", write("src", "log", PhaseKind::Replicate)),
            format!("  if c >= {dual}:\n    either:\n      {second}\n    or:\n      {failed}"),
            "db: update w set acked = greatest(acked, :v), behind = behind - (phase - :c), abreast = abreast - 1 + (phase - :c)  # acked".to_owned(),
        ];
        lines.join("\n")
    }

    fn condition(&self, claim: Claim) -> String {
        let [reads, cleanup] = [PhaseKind::SwitchReads, PhaseKind::Cleanup].map(|kind| self.first(kind));
        let has = |store: &str| format!("({store} >= acked or {store} % 2 = 1 and deleted >= acked)");
        let is_busy = format!("behind + abreast > 0 or log + back > 0 and phase < {cleanup}");
        // The target must be right at the end even if no phase switches to it.
        let from = if claim == Claim::Converges && self.first(PhaseKind::Backfill) < NEVER {
            reads.min(self.kinds.len() + 1)
        } else {
            reads
        };
        let serving = format!("(phase < {from} or {}) and (phase > {reads} or {})", has("dst"), has("src"));
        let holds = match claim {
            Claim::Converges => format!("{is_busy} or phase < {from} or {}", has("dst")),
            Claim::FreshReads => serving,
            Claim::WayBack => format!("{is_busy} or phase >= {cleanup} or {}", has("src")),
        };
        format!("exists (select 1 from db.w where {holds})")
    }

    fn design(&self, claim: Claim) -> Design {
        let (backfills, cleanup) = (self.list(PhaseKind::Backfill), self.first(PhaseKind::Cleanup));
        let next = "db: update w set phase = phase + 1, behind = abreast, abreast = 0 where behind = 0";
        let operator = format!(
            "{next} and phase <= {} and phase not in ({backfills}) and (log = 0 or phase not in ({}))  # phase",
            self.kinds.len(),
            self.list(PhaseKind::CatchUp)
        );
        let copier = format!(
            "v = db: select src from w where phase in ({backfills}) and behind = 0  # read\nif v is not null:\n  \
             db: update w set dst = case when :v % 2 = 1 and {} then dst else {} end  # copy\n  {next}  # phase",
            !self.tombstones,
            self.written(":v")
        );
        let copied = self.numbers(PhaseKind::Backfill).next().unwrap_or(0);
        let log = format!(
            "db: update w set dst = {}, log = 0 where log > 0 and phase > {copied} and phase not in ({backfills}) and phase < {cleanup}  # log",
            self.written("log")
        );
        // A newer dual write that the target has taken follows in its log, so the source ends on that one.
        let returned = if self.versions && self.tombstones && self.repair { "greatest(src, back)" } else { "back" };
        let back = format!("db: update w set src = {returned}, back = 0 where back > 0  # back");
        let timers = [operator, copier, log, back].map(|steps| Flow {
            on: Some("timer".into()),
            runs: 1,
            steps,
            ..Flow::default()
        });
        let choice = |name: &str| (name.to_owned(), vec![Literal::Int(0), Literal::Int(1)]);
        let writer = Flow {
            name: "writer".into(),
            with: vec![choice("del"), choice("late")],
            runs: 2,
            steps: self.writer(),
            ..Flow::default()
        };
        Design {
            stores: vec![Store { name: "db".into(), tables: Some(TABLE.into()), ..Store::default() }],
            flows: std::iter::once(writer).chain(timers).collect_vec(),
            invariants: vec![Invariant { condition: self.condition(claim), ..Invariant::default() }],
            ..Design::default()
        }
    }
}

/// A counterexample without the names of the brief.
#[derive(Debug, Clone)]
pub(super) struct Run {
    /// The actor, the words with `{from}` and `{to}`, and the phase from 1.
    events: Vec<(String, String, usize)>,
    /// The last phase in which an item is written, or else the one that shows the harm; from 0.
    pub harm: usize,
}

impl Run {
    fn new(program: &Program, found: &Counterexample, claim: Claim) -> Self {
        let (mut events, mut last_write, mut phase) = (Vec::new(), None, 0);
        let mut carried = std::collections::HashMap::new();
        for (event, actor) in found.events.iter().filter_map(|event| Some((event, event.actor?))) {
            let Some(label) = event.step.and_then(|step| program.steps[step].label.as_deref()) else { continue };
            let value = |name: &str| {
                let table = &event.tables[0];
                table
                    .columns
                    .iter()
                    .position(|own| own == name)
                    .and_then(|column| table.rows[0][column].parse().ok())
                    .unwrap_or(0_usize)
            };
            if matches!(label, "src" | "dst" | "read") {
                carried.insert(actor, value(if label == "dst" { "dst" } else { "src" }));
            }
            let version = carried.get(&actor).copied().unwrap_or(0);
            let item = if version % 2 == 1 { "a delete".to_owned() } else { format!("version {}", version / 2) };
            let writer = || format!("writer {}", actor.number + 1);
            let (who, words) = match label {
                "src" => (writer(), format!("writes {item} to {{from}}")),
                "dst" | "second" => (writer(), format!("writes {item} to {{to}}")),
                "failed" => (writer(), "fails to write to {to}".to_owned()),
                "acked" => (writer(), "gets its acknowledgement".to_owned()),
                "read" => ("copy".to_owned(), format!("reads {item} from {{from}}")),
                "copy" if version % 2 == 0 => ("copy".to_owned(), format!("writes {item} to {{to}}")),
                "log" => ("log".to_owned(), "applies the last change of {from} to {to}".to_owned()),
                "back" => ("log".to_owned(), "applies the last change of {to} to {from}".to_owned()),
                _ => (String::new(), String::new()),
            };
            phase = value("phase");
            last_write =
                if matches!(label, "src" | "dst" | "second" | "failed" | "log") { Some(phase) } else { last_write };
            events.push((who, words, phase));
        }
        Self { events, harm: last_write.filter(|_| claim == Claim::Converges).unwrap_or(phase).saturating_sub(1) }
    }

    pub fn story(&self, [from, to]: &[Phrase; 2], phases: &[Id], end: &str) -> Story {
        let (mut told, mut all) = (0, Vec::new());
        for (place, (who, words, phase)) in self.events.iter().enumerate() {
            if *phase > told && (!words.is_empty() || place + 1 == self.events.len()) {
                told = *phase;
                all.push((
                    None,
                    phases
                        .get(phase - 1)
                        .map_or_else(|| "after the last phase".to_owned(), |id| format!("in phase {id}")),
                ));
            }
            all.extend(
                (!words.is_empty()).then(|| (Some(who.clone()), words.replace("{from}", from).replace("{to}", to))),
            );
        }
        Story::told(all, end)
    }
}

type Searched = Result<Option<Run>, String>;

/// A process meets few methods, and judges each for many variants of a brief.
static KNOWN: Mutex<Vec<(Method, Claim, Searched)>> = Mutex::new(Vec::new());

/// The error is why there is no result.
pub(super) fn search(method: &Method, claim: Claim) -> Searched {
    let known = || KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((.., found)) = known().iter().find(|(own, asked, _)| own == method && *asked == claim) {
        return found.clone();
    }
    let program = engine::compile(&method.design(claim)).map_err(|error| error.problem)?;
    let options = Options { faults: 0, stops_early: true, ..Depth::CHECK.options(crate::parallel::cores()) };
    let found = match engine::verdict(&program, 0, &options) {
        Verdict::Held => Ok(None),
        Verdict::Violated(ways) => Ok(Some(Run::new(&program, &ways[0], claim))),
        Verdict::Inconclusive(_) | Verdict::Mistake(_) => Err("it has too many phases for the search".to_owned()),
    };
    known().push((method.clone(), claim, found.clone()));
    found
}
