//! The options that a page compares: the design, small variants of how its main dataset is replicated, and options of
//! the brief.

use std::cmp::Ordering;

use super::choices::violated;
use super::design::{Design, number};
use super::prose::{self, OtherRows, count};
use super::typeset::task;
use super::variants::{Side, Variant, label, replaced, variants};
use crate::collect::CollectVec;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::rules::Judged;
use crate::evaluation::rules::{FindingSummaries, Listed, Touches};
use crate::model::brief::escape::{code, markdown};
use crate::model::brief::{CapStance, DesignOption, Edit, OptionVerdict, PromoteRule, Scheme};
use crate::model::system::System;
use crate::model::system::facts::DatasetView;
use crate::parallel::{self, PAIR};

/// The most columns between the name and the assessment.
const COLUMNS: usize = 3;

/// The columns in order of importance.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Column {
    /// Whether the worst risk remains.
    Risk,
    Latency,
    Partition,
    Lost,
    Failover,
    Losses,
    /// The write latency with one replica down.
    Degraded,
    Traffic,
}

const ALL: [Column; 8] = [
    Column::Risk,
    Column::Latency,
    Column::Partition,
    Column::Lost,
    Column::Failover,
    Column::Losses,
    Column::Degraded,
    Column::Traffic,
];

/// A value as printed, and its rank for comparison; lower is better.
#[derive(Debug, Clone, PartialEq)]
struct Cell {
    text: String,
    rank: f64,
}

#[derive(Debug, Clone)]
struct Row {
    name: String,
    cells: Vec<Option<Cell>>,
    replicas: u64,
    assessment: String,
    /// Whether it differs from the present design in nothing that is calculated.
    is_alike: bool,
    edits: Vec<Edit>,
    /// The rules with new findings.
    new: Vec<&'static str>,
    /// Whether the option is stated in the brief.
    stated: bool,
}

/// The options that were compared.
#[derive(Debug, Default, Clone)]
pub struct Options {
    /// The rows of the opening page, the present design first.
    shown: Vec<Row>,
    /// Every variant that was calculated.
    all: Vec<Row>,
    /// The head of each column.
    head: Vec<String>,
}

impl Row {
    fn same(&self, other: &Row) -> bool {
        let texts = |row: &Row| row.cells.iter().map(|c| c.as_ref().map(|c| c.text.clone())).collect_vec();
        texts(self) == texts(other)
    }
}

impl Options {
    /// The numbers of the stated options beside those of the design. `None` if they do not differ.
    pub fn table(&self) -> Option<String> {
        (self.shown.len() > 1).then(|| self.printed()).flatten()
    }

    /// The calculated variants with their changes and their assessments.
    pub fn assessed(&self) -> impl Iterator<Item = (&[Edit], &str)> {
        let variants = self.all.iter().filter(|r| !r.stated && !r.edits.is_empty());
        variants.map(|r| (r.edits.as_slice(), r.assessment.as_str()))
    }

    /// A head row, then every variant with its changes, values, assessment and new findings.
    pub fn rows(&self) -> Vec<Vec<String>> {
        if self.all.is_empty() {
            return Vec::new();
        }
        let used: Vec<usize> = (0..ALL.len()).filter(|i| self.all.iter().any(|r| r.cells[*i].is_some())).collect_vec();
        let row =
            |first: [String; 2], cells: Vec<String>, last: [String; 2]| [first.to_vec(), cells, last.to_vec()].concat();
        let head = used.iter().map(|i| self.head[*i].clone()).collect_vec();
        let told = |r: &Row| {
            let edits: Vec<String> = r.edits.iter().map(|e| code(&e.headline())).collect_vec();
            let cells =
                used.iter().map(|i| r.cells[*i].as_ref().map_or(String::new(), |c| c.text.clone())).collect_vec();
            row([r.name.clone(), edits.join(", ")], cells, [r.assessment.clone(), r.new.join(", ")])
        };
        let first = row(["Option".into(), "Change".into()], head, ["Assessment".into(), "New findings".into()]);
        std::iter::once(first).chain(self.all.iter().map(told)).collect_vec()
    }
}

/// The options of the brief, unless they are the designs of a placement, whose reasons hold their numbers.
fn own_options<'a>(design: &Design<'a>) -> impl Iterator<Item = &'a DesignOption> {
    let are_listed = design.data.as_ref().is_some_and(super::placement::is_planned);
    let data = design.data.clone();
    let is_of_another = move |o: &DesignOption| data.as_ref().is_some_and(|d| super::placement::is_of_another(d, o));
    design.system().stated().option().iter().filter(move |o| !are_listed && !is_of_another(o))
}

/// Compares the design of a dataset with small variants and with the options of the brief.
pub(crate) fn options(design: &Design<'_>, data: &DatasetView<'_>) -> Options {
    compared(design, data).unwrap_or_default()
}

fn compared(design: &Design<'_>, data: &DatasetView<'_>) -> Option<Options> {
    let about = design
        .risks()
        .first()
        .filter(|risk| risk.number == 1 && risk.concerns(&data.at, |finding| finding == risk.lead()));
    let mut compare = Compare { design, data, before: design.findings(), lead: about, present: None };
    let mut own = compare.row(label(data), &[], None)?;
    let assessment = if about.is_some() { "current design, with risk 1" } else { "chosen" };
    assessment.clone_into(&mut own.assessment);
    compare.present = Some(own.clone());
    let mut rows = vec![own];
    let recommended = about.and(design.recommended()).filter(|fix| !fix.edits.is_empty());
    let all = variants(data);
    let judged = parallel::map(all.len(), PAIR, |i| compare.variant(data, Some(&all[i]), &all[i].edits, &all[i].task));
    let tried: Vec<(&Variant, Row)> = all.iter().zip(judged).filter_map(|(v, row)| Some((v, row?))).collect_vec();
    if let Some(fix) = recommended {
        let condition = match replaced(design.system(), &fix.edits) {
            Some(product) => format!(", but replaces {product}"),
            None if fix.touches == Touches::Fact => ", if the application supports it".to_owned(),
            None => String::new(),
        };
        let known = tried.iter().find(|(v, _)| v.edits == fix.edits).map(|(_, row)| row.clone());
        if let Some(mut row) =
            known.or_else(|| compare.variant(data, None, &fix.edits, &task(design.system(), &design.risks()[0], fix)))
        {
            row.assessment = format!("recommended{condition}");
            rows.push(row);
        }
    }
    for option in own_options(design) {
        rows.extend(compare.of_brief(option));
    }
    for side in [Side::Stronger, Side::Weaker] {
        if side == Side::Weaker && about.is_some() {
            continue;
        }
        let fitting = tried.iter().filter(|(v, _)| v.side == side && recommended.is_none_or(|f| f.edits != v.edits));
        let found = fitting.map(|(_, row)| row).find(|row| {
            let solves = about.is_none() || row.cells[0].as_ref().is_none_or(|c| c.rank == 0.0);
            solves && !row.is_alike && rows.iter().all(|known| !known.same(row))
        });
        rows.extend(found.cloned());
    }
    let mut considered = rows.clone();
    // Variants that only dsbench has considered belong to the record.
    rows.retain(|row| row.stated || row.edits.is_empty());
    considered.extend(tried.into_iter().map(|(_, row)| row).filter(|row| rows.iter().all(|r| r.edits != row.edits)));
    Some(Options { shown: rows, all: considered, head: heads(data) })
}

struct Compare<'a> {
    design: &'a Design<'a>,
    data: &'a DatasetView<'a>,
    before: &'a FindingSummaries,
    lead: Option<&'a Risk>,
    /// The row of the unchanged design.
    present: Option<Row>,
}

impl Compare<'_> {
    /// The row of a changed design, assessed against the present one.
    fn variant(&self, data: &DatasetView<'_>, v: Option<&Variant>, edits: &[Edit], task: &str) -> Option<Row> {
        let brief = self.design.after(edits)?;
        let system = System::new(&brief);
        let changed = system.dataset(data.id)?;
        let consensus = |d: &DatasetView<'_>| d.replication().scheme().value.is_some_and(Scheme::is_consensus);
        let name = if consensus(&changed) && !consensus(data) {
            format!("Consensus with {} replicas", count(changed.replication().n().value?))
        } else {
            label(&changed)
        };
        let name = match v {
            _ if name != label(data) => name,
            Some(v) if !v.with.is_empty() => format!("The same with {}", v.with),
            _ => prose::capital(task),
        };
        self.row(name, edits, Some(data))
    }

    /// An option of the brief; one that was rejected keeps its reason.
    fn of_brief(&self, o: &DesignOption) -> Option<Row> {
        let (name, set) = (markdown(o.name.as_deref()?), o.set.as_ref()?);
        if o.verdict == Some(OptionVerdict::Chosen) {
            return None;
        }
        let mut row = self.row(name, &set.edits(), Some(self.data))?;
        row.stated = true;
        let because = o.because.as_deref().map(|b| markdown(b.trim_end_matches('.')));
        match (o.verdict, because) {
            (Some(OptionVerdict::Rejected), Some(because)) => row.assessment = format!("rejected: {because}"),
            (Some(OptionVerdict::Rejected), None) => "rejected".clone_into(&mut row.assessment),
            (_, Some(because)) => row.assessment = format!("{}; {because}", row.assessment),
            _ => {}
        }
        Some(row)
    }

    /// Numbers of the brief after some edits. `own` is the present dataset, against which a variant is assessed.
    fn row(&self, name: String, edits: &[Edit], own: Option<&DatasetView<'_>>) -> Option<Row> {
        self.design.try_change(edits, self.design.comparable_runs(), |tried| self.row_of(&tried, name, edits, own))?
    }

    fn row_of(&self, tried: &Judged<'_>, name: String, edits: &[Edit], own: Option<&DatasetView<'_>>) -> Option<Row> {
        let data = tried.system.dataset(self.data.id)?;
        let cells: Vec<Option<Cell>> = ALL.iter().map(|c| self.cell(*c, &data, tried)).collect_vec();
        let replicas = data.replication().n().value.unwrap_or(1);
        let mut new: Vec<&str> = tried.new_problems(self.before).map(|k| k.rule.id).collect_vec();
        new.dedup();
        let mut row = Row {
            name,
            cells,
            replicas,
            assessment: String::new(),
            is_alike: false,
            edits: edits.to_vec(),
            new,
            stated: false,
        };
        if let Some(own) = own {
            let assessment = self.assessment(tried, &row, own);
            row.is_alike = assessment.is_none();
            row.assessment = assessment.unwrap_or_else(|| "no calculated difference".to_owned());
        }
        Some(row)
    }

    fn cell(&self, column: Column, d: &DatasetView<'_>, tried: &Judged<'_>) -> Option<Cell> {
        let value = |id: &str, part: &str| number(tried.figures(), id, part, &d.at);
        let cell = |text: String, rank: f64| Some(Cell { text, rank });
        match column {
            Column::Risk => {
                let lead = self.lead?.lead();
                let remains = tried
                    .findings()
                    .open
                    .iter()
                    .any(|key| key.id() == (lead.rule.id, &lead.at[..]) && key.grade().is_proven());
                cell(if remains { "remains" } else { "removed" }.to_owned(), f64::from(remains))
            }
            Column::Latency => {
                let ms = value("D12", "commit")?;
                cell(prose::time(ms).cell(&OtherRows).to_owned(), ms)
            }
            Column::Degraded => {
                let ms = value("D12", "degraded")?;
                cell(prose::time(ms).cell(&OtherRows).to_owned(), ms)
            }
            Column::Partition => {
                let side = if d.replication().spans_regions() { "region" } else { "side" };
                let both = d.cap_stance() == Some(CapStance::Ap) && d.replication().scheme().value?.is_multi_writer();
                if both {
                    cell(format!("both {side}s accept writes"), 0.0)
                } else {
                    cell(format!("only one {side} accepts writes"), 1.0)
                }
            }
            Column::Lost => {
                let loses = failover_loses_writes(d)?;
                cell(if loses { "the most recent" } else { "none" }.to_owned(), if loses { 1.0 } else { 0.0 })
            }
            Column::Failover => {
                // A controller can take minutes to notice a failure, unlike the members of a group.
                let r = d.replication();
                (!r.scheme().value?.is_single_leader()
                    || r.failover_detect().stated()
                    || r.election_timeout().stated())
                .then_some(())?;
                let ms = value("D14", "longest")?;
                cell(prose::time(ms).cell(&OtherRows).to_owned(), ms)
            }
            Column::Losses => {
                let n = value("D10", "write-losses")?;
                cell(count(n as u64), -n)
            }
            Column::Traffic => {
                let bytes = value("D56", "egress").filter(|b| *b > 0.0)?;
                let text = crate::evaluation::numbers::Amount::Bytes(bytes).to_string();
                cell(format!("{text} in 30 days"), bytes)
            }
        }
    }

    /// The advantage of a variant and its cost; `None` if it has neither.
    fn assessment(&self, tried: &Judged<'_>, row: &Row, own: &DatasetView<'_>) -> Option<String> {
        let system = &tried.system;
        let broken = violated(self.design, tried, &row.edits);
        let error = tried.findings().errors_since(self.before).next();
        if let Some(first) = broken.first() {
            return Some(format!("{}: it breaks {first}", if error.is_some() { "rejected" } else { "insufficient" }));
        }
        if let Some(error) = error {
            return Some(format!("rejected: {}", error.rule.title));
        }
        let present = self.present.as_ref()?;
        let mut gain = None;
        let mut loss = None;
        for (i, column) in ALL.iter().enumerate() {
            let (Some(new), Some(old)) = (&row.cells[i], &present.cells[i]) else { continue };
            if new.text == old.text {
                continue;
            }
            let told = difference(*column, new, old);
            if new.rank < old.rank { gain = gain.or(told) } else { loss = loss.or(told) }
        }
        let n = own.replication().n().value.unwrap_or(1);
        let replicas = || Some(format!("needs {} replicas instead of {}", count(row.replicas), count(n)));
        match row.replicas.cmp(&n) {
            Ordering::Greater if loss.is_none() => loss = replicas(),
            Ordering::Less if gain.is_none() => gain = replicas(),
            _ => {}
        }
        if gain.is_some() {
            let scheme = |d: &DatasetView<'_>| d.replication().scheme().value;
            let migrates = system
                .dataset(own.id)
                .is_some_and(|d| scheme(&d).map(Scheme::is_consensus) != scheme(own).map(Scheme::is_consensus));
            loss = match (replaced(own.system(), &row.edits), loss) {
                (Some(product), Some(loss)) => Some(format!("replaces {product}, and {loss}")),
                (Some(product), None) => Some(format!("replaces {product}")),
                (None, None) if migrates => Some("needs another kind of database".to_owned()),
                (None, loss) => loss,
            };
        }
        match (gain, loss) {
            (Some(gain), Some(loss)) => Some(format!("possible: {gain}, but {loss}")),
            (Some(gain), None) => Some(format!("possible: {gain}; no calculated disadvantage")),
            (None, Some(loss)) => Some(format!("no advantage: {loss}")),
            (None, None) => None,
        }
    }
}

/// A difference in words, with both values.
fn difference(column: Column, new: &Cell, old: &Cell) -> Option<String> {
    Some(match column {
        Column::Risk if new.rank < old.rank => "removes risk 1".to_owned(),
        Column::Risk => return None,
        Column::Latency => format!("a write takes {} instead of {}", new.text, old.text),
        Column::Degraded => format!("with one replica down, a write takes {} instead of {}", new.text, old.text),
        Column::Partition => format!("{} during a partition", new.text),
        Column::Lost if new.rank > old.rank => "loses the most recent writes in a failover".to_owned(),
        Column::Lost => "loses no acknowledged writes".to_owned(),
        Column::Failover => format!("a failover takes {} instead of {}", new.text, old.text),
        Column::Losses => {
            let machines = crate::text::agree(-new.rank, "machine", "machines");
            format!("tolerates the loss of {} {machines} instead of {}", new.text, old.text)
        }
        Column::Traffic => format!("sends {} between regions instead of {}", new.text, old.text),
    })
}

/// Whether a failover can lose writes that were acknowledged.
fn failover_loses_writes(d: &DatasetView<'_>) -> Option<bool> {
    let r = d.replication();
    Some(match r.scheme().value? {
        Scheme::SingleLeaderAsync | Scheme::MultiLeaderLww | Scheme::MultiLeaderVc | Scheme::Crdt => true,
        Scheme::SingleLeaderSemisync => {
            r.failover_fence_old().value != Some(true) || r.failover_promote_rule().value == Some(PromoteRule::AnyAlive)
        }
        Scheme::None | Scheme::ExternalManaged | Scheme::Custom => return None,
        _ => false,
    })
}

fn heads(data: &DatasetView<'_>) -> Vec<String> {
    let head = |column: &Column| match column {
        Column::Risk => "Risk 1".to_owned(),
        Column::Latency => "Write latency".to_owned(),
        Column::Degraded => "Write latency, one replica down".to_owned(),
        Column::Partition => "During a partition".to_owned(),
        Column::Lost => "Writes lost in a failover".to_owned(),
        Column::Failover => {
            let rto = data.stated().rto().as_ref().and_then(|r| r.value().copied());
            let (r, name) = (data.replication(), "Maximum failover time");
            let is_timed = r.failover_detect().stated() || r.election_timeout().stated();
            let name = if is_timed { name.to_owned() } else { format!("{name}, with default timing") };
            rto.map_or(name.clone(), |rto| format!("{name} (RTO: {})", prose::stated_time(rto)))
        }
        Column::Losses => "Tolerated machine losses".to_owned(),
        Column::Traffic => "Traffic between regions".to_owned(),
    };
    ALL.iter().map(head).collect_vec()
}

impl Options {
    /// The table of the page: the first columns in which the options differ. None if it only repeats the decision.
    fn printed(&self) -> Option<String> {
        let rows = &self.shown;
        let differs = |i: &usize| {
            let mut cells = rows.iter().filter_map(|r| r.cells[*i].as_ref());
            rows[0].cells[*i].as_ref().is_some_and(|own| cells.any(|cell| cell.text != own.text))
        };
        let columns: Vec<usize> = (0..ALL.len()).filter(differs).take(COLUMNS).collect_vec();
        if columns.is_empty() {
            return None;
        }
        let heads = columns.iter().map(|i| self.head[*i].clone()).collect_vec();
        let line = |cells: Vec<String>| format!("| {} |", cells.join(" | "));
        let mut out =
            vec![line([vec!["Option".to_owned()], heads].concat()), format!("|{}", "---|".repeat(columns.len() + 1))];
        for (i, row) in rows.iter().enumerate() {
            let name = if i == 0 { "**This design**".to_owned() } else { row.name.clone() };
            let text = |cell: &Option<Cell>| cell.as_ref().map_or("not known", |cell| &cell.text).to_owned();
            let cells = columns.iter().map(|c| text(&row.cells[*c])).collect_vec();
            out.push(line([vec![name], cells].concat()));
        }
        Some(out.join("\n"))
    }
}
