//! The few answers that can change the result most, each as a question with the value that decides it.

use super::risks::Risk;
use super::tables::calls::{CallRow, Repeat, calls};
use super::tables::error_budget;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::sizing::{Resource, Row, Subject, Verdict, Weight, sizing};
use crate::evaluation::rules::dismissed::{dismissed, is_row_dismissed};
use crate::evaluation::rules::wording::question_for;
use crate::evaluation::rules::{Concern, Finding, Grade, Listed, PromiseKind, Topic, by_rule, covering_risk};
use crate::model::system::Certainty;
use crate::model::system::callees::EdgeKind;

const MOST: usize = 5;
/// From this size of a node on, compression decides whether a design is affordable.
const LARGE_BYTES: f64 = 10e12;

/// A question without a full stop.
#[derive(Debug, Clone)]
pub(crate) struct Question {
    /// Its id as a statement. That of an open point is the key of its finding, or its rule if there are several.
    pub id: String,
    pub text: Phrase,
    /// The fields that answer it, where they are known.
    pub fields: Vec<FieldRef>,
}

/// The first questions that are not dismissed.
pub(crate) fn open_questions(w: &System<'_>, findings: &[Finding], risks: &[Risk]) -> Vec<Question> {
    let mut all = all_questions(w, findings, risks);
    all.retain(|question| !w.dismisses_words(&question.id, &question.text));
    all.truncate(MOST);
    all
}

/// Those about data come first.
pub(crate) fn all_questions(w: &System<'_>, findings: &[Finding], listed: &[Risk]) -> Vec<Question> {
    // A dismissed risk must not return as a question.
    let with_dismissed: Vec<Risk>;
    let risks = if dismissed(w).is_empty() {
        listed
    } else {
        with_dismissed = listed.iter().cloned().chain(dismissed(w).iter().map(Risk::of_dismissed)).collect_vec();
        &with_dismissed
    };
    let is_asked = |finding: &&Finding| {
        finding.grade() == Grade::Open && !finding.is_conditional() && is_worth_asking(w, finding, risks)
    };
    let (of_data, others): (Vec<_>, Vec<_>) =
        by_rule(findings.iter().filter(is_asked)).into_iter().partition(|group| group[0].rule.concern == Concern::Data);
    let of_rule = |group: &Vec<&Finding>| {
        let id = if let [only] = group[..] { only.key() } else { group[0].rule.id.to_owned() };
        let fields = group.iter().flat_map(|finding| finding.waits_for()).collect_vec();
        Some(Question { id, text: question_for(group, w)?, fields })
    };
    let named = |(name, text): (&str, Option<Phrase>)| {
        Some(Question { id: format!("question/{name}"), text: text?, fields: Vec::new() })
    };
    let mut all = Vec::from_iter(named(("hot-partition", hot_partition(w, listed))));
    all.extend(of_data.iter().filter_map(of_rule));
    all.extend(guessed_clients(w, findings));
    let disks = sizing(w).rows.iter().filter(|row| row.resource == Resource::Disk && !is_row_dismissed(w, row));
    all.extend(disks.filter_map(|row| named((&format!("{}#disk", row.at), row.question_on_disk()))).take(2));
    let urgent = [
        ("cache-store", cache_without_store(w)),
        ("second-cache", second_cache(w)),
        ("shortage", shortage(w, risks)),
        ("repeated-write", repeated_write(w, risks)),
        ("other-database", other_database(w)),
        ("pause", pause(w)),
        ("webhook", webhook(w)),
        ("moving-traffic", moving_traffic(w)),
    ];
    all.extend(urgent.into_iter().filter_map(named));
    all.extend(others.iter().filter_map(of_rule));
    let last = [
        ("outbox", beside_outbox(w)),
        ("old-backup", old_backup(w)),
        ("restore", restore(w)),
        ("repair", repair(w)),
        ("compression", compression(w)),
        ("poison-message", poison(w)),
    ];
    all.extend(last.into_iter().filter_map(named));
    all
}

/// One for each call whose client is guessed, with the worst finding on its defaults.
fn guessed_clients(w: &System<'_>, findings: &[Finding]) -> Vec<Question> {
    let mut all: Vec<Question> = Vec::new();
    for finding in findings.iter().filter(|finding| finding.certainty() == Certainty::Guessed) {
        let fields = finding.waits_for();
        let is_of_same_call = |asked: &FieldRef| fields.iter().any(|at| (at.kind, at.id) == (asked.kind, asked.id));
        let is_asked = all.iter().flat_map(|question| &question.fields).any(is_of_same_call);
        if is_asked || covering_risk(w.written(), finding.rule, &finding.at).is_some() {
            continue;
        }
        if let Some(text) = finding.question_on_client() {
            all.push(Question { id: finding.key(), text, fields });
        }
    }
    all
}

/// A risk or a question of the author needs no twin.
fn is_worth_asking(w: &System<'_>, finding: &Finding, risks: &[Risk]) -> bool {
    let fields = finding.waits_for();
    let is_of_author = |field: &FieldRef| {
        w.stated().open_question().iter().any(|own| own.path.as_ref().is_some_and(|path| field.reads(path)))
    };
    let is_in_risk = finding.rule.topic.is_simulated()
        && finding.at.iter().any(|at| risks.iter().any(|risk| risk.concerns(at, |own| own.rule.topic.is_simulated())));
    // The name of a client settles which failures it retries, but not whether a provider takes a repeat.
    let is_of_repeat = finding.rule.id == "IDM-08";
    let is_of_product = finding.certainty() == Certainty::Product && !is_of_repeat;
    // Its question is whether a repeat is harmless, which the author may have denied already.
    if is_of_repeat && fields.iter().all(|at| at.field != "idempotency.mode") {
        return false;
    }
    // The table of calls names the timeouts that are missing.
    let is_in_table = finding.rule.topic == Topic::LongWait && fields.iter().all(|at| at.field == "timeout");
    let is_covered = covering_risk(w.written(), finding.rule, &finding.at).is_some();
    !is_of_product && !is_in_risk && !is_in_table && !is_covered && !fields.iter().any(is_of_author)
}

fn hot_partition(w: &System<'_>, risks: &[Risk]) -> Option<Phrase> {
    let rows = &sizing(w).rows;
    let hot = rows.iter().find(|row| row.resource == Resource::Partition && row.is_risk)?;
    let is_about = |risk: &&Risk| risk.concerns(&hot.at, |finding| finding.rule.topic == Topic::Partitioning);
    let number = risks.iter().find(is_about)?.number;
    let consumer = w.queue(hot.name()).or_else(|| w.dataset(hot.name())?.queue()).and_then(|q| q.worker());
    let busiest =
        consumer.and_then(|s| rows.iter().find(|row| row.at == s.at && matches!(row.subject, Subject::Busiest(_))));
    let (unit, row) = busiest.map_or(("partition", hot), |row| ("instance", row));
    // A shard has one row for its reads and one for its writes.
    let alike = rows.iter().filter(|other| {
        (other.at, other.resource) == (row.at, row.resource) && (busiest.is_none() || other.subject == row.subject)
    });
    let load = row.measure.show(row.measure.at_least(alike.filter_map(|other| other.need).sum()));
    Some(phrase!("Can one {unit} of {} handle {load}? If so, risk {number} does no harm", row.name()))
}

/// A stated hit ratio that lowers no load, because the brief does not say whose.
fn cache_without_store(w: &System<'_>) -> Option<Phrase> {
    w.caches().filter(|cache| cache.stated().hit_ratio().is_some()).find_map(|cache| {
        let is_in_service = cache.stated().on().as_ref().map(|on| w.service(on).is_some());
        let is_implied = cache.backing().is_some_and(|backing| backing.calls.is_empty());
        let (question, field) = match is_in_service {
            None => ("service reads through", "on"),
            Some(true) if cache.stated().store().is_none() && !is_implied => ("store is behind", "store"),
            _ => return None,
        };
        Some(phrase!("Which {question} {}? Until its `{field}` says so, its hits lower no load", cache.id))
    })
}

/// A cache whose misses go to another cache. That is rare, and authors often mean the place where it runs.
fn second_cache(w: &System<'_>) -> Option<Phrase> {
    let (cache, store) = w
        .caches()
        .find_map(|cache| Some((*cache.id, w.dataset(cache.named_store()?).filter(DatasetView::is_cache)?)))?;
    Some(phrase!(
        "Is {cache} a second cache, in front of {0}? All loads assume so. If it runs on {0}, its `store` has to name the database",
        store.id
    ))
}

/// A stated supply that falls short in a case which the brief does not promise to tolerate, such as an empty cache.
fn shortage(w: &System<'_>, risks: &[Risk]) -> Option<Phrase> {
    let mut findings = risks.iter().flat_map(|risk| &risk.findings);
    findings.all(|finding| finding.rule.topic != Topic::ColdCache).then_some(())?;
    let is_short = |row: &&Row| {
        // The excess of a consumer waits in its queue.
        row.weight == Weight::Advice
            && row.verdict() == Verdict::Short
            && row.resource == Resource::Requests
            && !row.levels_peak()
            && !is_row_dismissed(w, row)
    };
    let row = sizing(w).rows.iter().find(is_short)?;
    Some(phrase!(
        "Does {} have to carry more than its {}? {}",
        row.name(),
        row.cells()[2],
        crate::text::capital(&row.because)
    ))
}

/// A write with several attempts that is not known to be safe, where no risk says so yet.
fn repeated_write(w: &System<'_>, risks: &[Risk]) -> Option<Phrase> {
    let is_told = |at: &FieldRef| {
        risks.iter().any(|risk| risk.concerns(at, |finding| finding.rule.breaks.contains(&PromiseKind::Once)))
    };
    let is_doubtful = |row: &CallRow| {
        matches!(row.repeat, Repeat::Unsafe | Repeat::NotStated) && row.remark.is_empty() && !is_told(&row.at)
    };
    let writes = w
        .workloads()
        .any(|x| x.stated().mix().as_ref().is_none_or(|mix| mix.read.is_none_or(|reads| reads.get() < 1.0)));
    let is_covered = |row: &CallRow| {
        w.queues().any(|q| {
            q.worker().is_some_and(|s| s.at == row.from) && q.idempotency_mode().value != Some(IdempotencyMode::None)
        })
    };
    let retries = |row: &CallRow| {
        w.call(row.at.name()).is_some_and(|call| {
            // IDM-08 asks whether a provider is safe to call twice.
            call.callee().is_some_and(|callee| !callee.is_external() || call.idempotency_mode().stated())
                && !call.retry_on().stated()
                && call.stated_retries().is_some()
        })
    };
    let rows: Vec<&CallRow> =
        calls(w).iter().filter(|row| writes && is_doubtful(row) && retries(row) && !is_covered(row)).collect_vec();
    if let Some(row) = rows.iter().find(|row| row.repeat == Repeat::Unsafe) {
        return Some(phrase!(
            "Does {} retry after a timeout? It is not safe to repeat, so each retry could take effect again",
            row.at.named()
        ));
    }
    let names = Phrase::listed(rows.iter().map(|row| row.at.named()), 3);
    (!rows.is_empty()).then(|| {
        phrase!(
            "Are the calls over {names} safe to repeat? If they write, each retry after a timeout can take effect again"
        )
    })
}

/// A move between two databases, whose differences no comparison of rows shows.
fn other_database(w: &System<'_>) -> Option<Phrase> {
    let file = w.written().as_filed();
    file.r#move.values().find_map(|own| {
        let [from, to] = [&own.from, &own.to].map(|end| file.dataset.get(&end.as_ref()?.id)?.database());
        let (from, to) = from.zip(to).filter(|(from, to)| from != to && !to.carries_messages())?;
        Some(phrase!(
            "Are the schema and all queries tested on {}? Types, sort order and isolation can differ from {}",
            to.title(),
            from.title()
        ))
    })
}

/// The pause of a move, unless its length is stated.
fn pause(w: &System<'_>) -> Option<Phrase> {
    let (id, _) = w
        .written()
        .as_filed()
        .phase
        .iter()
        .find(|(_, phase)| phase.kind == Some(PhaseKind::PauseWrites) && phase.bake.is_none())?;
    let budget = error_budget(w).map_or_else(Phrase::new, |(allowed, window)| {
        phrase!(", and the error budget is {}", show_ms(allowed * window))
    });
    Some(phrase!(
        "How long do writes pause from the phase {id} until the switch? All of them fail or wait meanwhile{budget}"
    ))
}

fn webhook(w: &System<'_>) -> Option<Phrase> {
    let call = w.calls().find(|call| call.kind() == EdgeKind::Webhook && !call.idempotency_mode().stated())?;
    let sender = call.caller()?;
    let known = sender.provider().map_or_else(Phrase::new, |provider| phrase!(" {} does both", provider.title));
    Some(phrase!("Is the webhook of {} safe to receive twice, and out of order?{known}", sender.id))
}

/// The time in which traffic has to leave a lost region.
fn moving_traffic(w: &System<'_>) -> Option<Phrase> {
    let is_steered = w.stated().topology().as_ref().is_some_and(|topology| topology.traffic_steering.is_some());
    w.failures().find(|failure| {
        failure.is_tolerated() && *failure.stated().mode() == Some(FailureMode::RegionLoss) && !is_steered
    })?;
    let (allowed, window) = error_budget(w)?;
    let x = w.workloads().next()?;
    let entry = w.service(x.stated().entry_service().as_ref()?).filter(|s| s.placement().stated())?;
    let zones = entry.zones(&mut Provenance::new())?;
    let regions = zones.iter().map(|zone| region_of(zone)).collect::<indexmap::IndexSet<_>>().len();
    let stated =
        x.stated().client_regions().as_ref().and_then(|all| all.0.values().map(|share| share.get()).reduce(f64::max));
    let has_standby = entry.stated().sites().elements().any(|site| site.standby == Some(true));
    let lost = if has_standby { 1.0 } else { stated.unwrap_or(1.0 / regions as f64) };
    (regions > 1).then(|| {
        phrase!(
            "How long does traffic take to leave a failed region? A move of {} uses up the error budget, with {} of the requests failing",
 show_ms(allowed * window / lost), crate::text::number::whole_percent(lost)
        )
    })
}

/// A request that still waits for the broker of an outbox. Often the call was not moved to the relay.
fn beside_outbox(w: &System<'_>) -> Option<Phrase> {
    let relayed = w.transactions().filter(|x| x.stated().outbox().as_ref().is_some_and(|own| own.via.is_some()));
    let parts: Vec<Id> =
        relayed.flat_map(|x| x.stated().participants().clone().unwrap_or_default()).map(|part| part.id).collect_vec();
    w.calls().find_map(|call| {
        let (broker, caller) = (call.broker().filter(|q| parts.contains(q.id))?, call.caller()?);
        let is_entry = w.workloads().any(|x| x.stated().entry_service().as_ref().is_some_and(|s| s.id == *caller.id));
        is_entry.then(|| {
            phrase!(
                "Does {} send to {} itself, beside the outbox? The tables count that call in its requests",
                caller.id,
                broker.id
            )
        })
    })
}

/// A backup that misses the RPO after a mistake, which the brief does not promise to tolerate.
fn old_backup(w: &System<'_>) -> Option<Phrase> {
    let row =
        sizing(w).problems(&[Resource::DataLoss]).find(|row| row.weight == Weight::Advice && row.has_restore())?;
    Some(phrase!(
        "Does the RPO of {} cover a deletion by mistake? A restore loses up to {}, so it would need point-in-time recovery",
        row.name(),
        show_ms(row.need?)
    ))
}

fn restore(w: &System<'_>) -> Option<Phrase> {
    let row = sizing(w).rows.iter().find(|row| row.doubt.is_some_and(|field| field.field == "backup.restore_time"))?;
    let d = w.dataset(row.name())?;
    let (size, rto) = ((*d.stated().size())?, *d.stated().rto().as_ref()?.value()?);
    Some(phrase!(
        "How long does a restore of {} take ({size})? Replicas do not undo a bad delete, and the RTO is {rto}",
        d.id
    ))
}

fn repair(w: &System<'_>) -> Option<Phrase> {
    let of = |d: DatasetView<'_>| {
        let (r, grace) = (d.replication(), d.replication().tombstone_grace());
        let is_open =
            grace.stated() && !r.anti_entropy_interval().stated() && r.is_described() && r.n().value > Some(1);
        let grace = grace.value.filter(|_| is_open)?;
        Some(phrase!(
            "Does a repair of {} finish within {grace}, the life of a tombstone? Otherwise deleted rows can return",
            d.id
        ))
    };
    w.datasets().find_map(of)
}

fn compression(w: &System<'_>) -> Option<Phrase> {
    // A stated size is that on disk, and a serverless store bills uncompressed items.
    let is_calculated = |name: &str| {
        w.dataset(name)
            .is_some_and(|d| d.stated().size().is_none() && !d.replication().can(catalogue::Ability::NoInstances))
    };
    let disks = sizing(w)
        .rows
        .iter()
        .filter(|row| row.resource == Resource::Disk && row.has.is_none() && is_calculated(row.name()));
    let (bytes, row) = disks.filter_map(|row| Some((row.need?, row))).max_by(|a, b| a.0.total_cmp(&b.0))?;
    (bytes >= LARGE_BYTES).then(|| {
        let holder = if row.subject == Subject::Plain("data") { "it still takes" } else { "each node still holds" };
        phrase!(
            "How well does the data of {} compress? At 10 to 1, {holder} {}",
            row.name(),
            row.measure.show(bytes / 10.0)
        )
    })
}

fn poison(w: &System<'_>) -> Option<Phrase> {
    let is_open = |q: &QueueView<'_>| {
        q.is_log() && q.worker().is_some() && q.stated().dlq().is_none() && q.stated().max_receives().is_none()
    };
    let q = w.queues().find(|q| is_open(q) && q.delivery().value == Some(Delivery::AtLeastOnce))?;
    Some(phrase!(
        "Where does a message of {} go that always fails? Without a dead-letter queue, it blocks its partition",
        q.id
    ))
}
