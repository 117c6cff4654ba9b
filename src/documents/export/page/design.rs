//! Section 2, data and load: replication, partitioning, locks, queues and caches, overload.

use super::grid::{OPEN, grid};
use super::subject::{Subject, shared};
use super::{Page, focus};
use crate::documents::decision::prose::{
    Paragraph, beside, capital, codes, count, list, not_stated, rate, share, stated_rate, stated_share, stated_time,
    thousands, time,
};
use crate::documents::export::block::Table;
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::numbers::{Amount, Figure};
use crate::model::brief::{CapStance, Id, Or, ReadPath, Scheme, ShedKind};
use crate::model::system::Shown;
use crate::model::system::facts::{DatasetView, OperationView, ReplicationView, ServiceView};

/// With at least this many different designs, datasets are compared in a table.
const TABLE_FROM: usize = 4;

/// The most rows or sentences for one topic.
const MOST: usize = 8;

/// The placement and the quorums of the replicas.
pub fn replication(p: &Page<'_>) -> String {
    let data = focus::datasets(p.system());
    if data.is_empty() {
        return not_stated(&["the datasets and their replication"]);
    }
    let told = shared(&data, |d, who| replication_text(p, d, who));
    let mut out = Paragraph::default();
    let mut table = String::new();
    if let [only] = told.as_slice() {
        out.say(only);
    } else if told.len() < TABLE_FROM {
        table = told.iter().fold(String::new(), |list, text| format!("{list}\n- {text}"));
        if !table.is_empty() {
            table.insert(0, '\n');
        }
    } else {
        out.say(replication_text(p, &data[0], &Subject::new(&[data[0].id])));
        table = format!("\n\n{}", compared(p, &data));
    }
    let mut groups: Vec<(Vec<&Id>, Vec<&str>)> = Vec::new();
    let mut lacking = |name: &'static str, lacks: &dyn Fn(&DatasetView<'_>) -> bool| {
        let ids: Vec<&Id> = data.iter().filter(|d| lacks(d)).map(|d| d.id).collect();
        match groups.iter_mut().find(|(same, _)| *same == ids) {
            _ if ids.is_empty() => {}
            Some((_, names)) => names.push(name),
            None => groups.push((ids, vec![name])),
        }
    };
    let placed = |d: &DatasetView<'_>| d.stated().replication().as_ref().is_some_and(|r| r.placement.is_some());
    let several = |d: &DatasetView<'_>| {
        d.replication().n().value.unwrap_or(1) > 1 && !is_external_or_custom(d) && focus::scheme(d).is_some()
    };
    // Without a leader, the read quorum says where reads go.
    let led = |d: &DatasetView<'_>| d.replication().scheme().value != Some(Scheme::LeaderlessQuorum);
    lacking("the replication scheme", &|d| focus::scheme(d).is_none());
    lacking("the placement", &|d| several(d) && !placed(d));
    lacking("the read path", &|d| several(d) && led(d) && !d.replication().read_path().stated());
    let of = |ids: &[&Id]| if ids.len() == data.len() { String::new() } else { format!(" of {}", codes(ids)) };
    out.say(not_stated(&groups.iter().map(|(ids, names)| list(names) + &of(ids)).collect::<Vec<_>>()));
    if out.is_empty() && !table.is_empty() {
        out.say("For each store:");
    }
    out.end() + &table
}

fn is_external_or_custom(d: &DatasetView<'_>) -> bool {
    matches!(d.replication().scheme().value, Some(Scheme::ExternalManaged | Scheme::Custom))
}

fn replication_text(p: &Page<'_>, d: &DatasetView<'_>, who: &Subject) -> String {
    let r = d.replication();
    let Some(scheme) = focus::scheme(d) else { return String::new() };
    let mut out = Paragraph::default();
    match scheme {
        Scheme::None => {
            out.say(format!("{} a single copy.", who.verb("has", "each have")));
            return out.end();
        }
        Scheme::ExternalManaged => {
            out.say(format!("{} replicated by the provider.", who.verb("is", "are")));
            return out.end();
        }
        _ => {}
    }
    let n = r.n().value.unwrap_or(3);
    out.say(place(p, &r, n, who));

    quorums(d, &r, scheme, n, &mut out);
    for (path, operations) in read_paths(d) {
        let only = if operations.is_empty() { String::new() } else { format!(" ({})", codes(&operations)) };
        out.say(reads(path).replacen('.', &format!("{only}."), 1));
    }
    out.end()
}

/// The stated read paths, each with its operations if there are several paths.
pub fn read_paths(d: &DatasetView<'_>) -> Vec<(ReadPath, Vec<&'static str>)> {
    let mut all: Vec<(ReadPath, Vec<&'static str>)> = Vec::new();
    for o in d.operations().filter(OperationView::reads) {
        let Some(path) = o.read_path().value.filter(|_| o.read_path().stated()) else { continue };
        match all.iter_mut().find(|(known, _)| *known == path) {
            Some((_, operations)) => operations.push(o.id.text()),
            None => all.push((path, vec![o.id.text()])),
        }
    }
    if let [(_, operations)] = all.as_mut_slice() {
        operations.clear();
    }
    let path = d.replication().read_path();
    if d.operations().next().is_none() {
        all.extend(path.value.filter(|_| path.stated()).map(|path| (path, Vec::new())));
    }
    all
}

/// "`orders` has one replica in each of `home/a`, `home/b` and `home/c`."
fn place(p: &Page<'_>, r: &ReplicationView<'_>, n: u64, who: &Subject) -> String {
    let stated = r.stated().placement().clone().filter(|_| r.placement_short().is_none());
    let zones: Vec<Id> = stated.map(|z| p.system().zones_of(&z)).unwrap_or_default();
    let mut distinct: Vec<Id> =
        zones.iter().copied().cycle().take(usize::try_from(n).unwrap_or(usize::MAX).min(1_000)).collect();
    distinct.sort_unstable();
    distinct.dedup();
    let has = who.verb("has", "each have");
    match distinct.as_slice() {
        [] => format!("{has} {} replicas.", count(n)),
        [one] => format!("{has} {} replicas in the zone {}.", count(n), code(one)),
        all if all.len() as u64 == n => format!("{has} one replica in each of {}.", codes(all)),
        all => format!("{has} {} replicas in {}.", count(n), codes(all)),
    }
}

/// The write, election and read quorums, and whether they overlap.
fn quorums(d: &DatasetView<'_>, r: &ReplicationView<'_>, scheme: Scheme, n: u64, out: &mut Paragraph) {
    let (Some(w), Some(e)) = (r.w().value, r.election_quorum().value) else { return };
    match scheme {
        s if s.is_consensus() => {
            out.say(format!(
                "{} of {} replicas acknowledge a write, and {} elect a leader.",
                capital(&count(w)),
                count(n),
                count(e)
            ));
        }
        Scheme::SingleLeaderAsync => out.say("The leader acknowledges a write before the other replicas have it."),
        Scheme::SingleLeaderSemisync | Scheme::SingleLeaderSyncall if w >= n => {
            out.say("A write is acknowledged after all replicas have it.");
        }
        Scheme::SingleLeaderSyncall => out.say(match w {
            1 => "A write waits for all in-sync replicas, which can be the leader alone.".to_owned(),
            _ => format!("A write waits for all in-sync replicas, and fails if there are fewer than {}.", count(w)),
        }),
        Scheme::SingleLeaderSemisync => {
            out.say(format!("A write is acknowledged after {} of {} replicas have it.", count(w), count(n)));
        }
        Scheme::LeaderlessQuorum => {
            let Some(read) = r.r().value else { return };
            let local = r.counts_in_region();
            let counted = d.counted_copies().value.unwrap_or(n);
            let (of, place) = if local { (counted, " in the client's region") } else { (n, "") };
            let need = if read == w {
                format!("Reads and writes need {}", count(w))
            } else {
                format!("Reads need {} and writes {}", count(read), count(w))
            };
            out.say(format!("{need} of the {} replicas{place}.", count(of)));
            if *r.stated().sloppy_quorum() == Some(true) {
                out.say("Fallback nodes may stand in for replicas that are down, so a read can miss the latest write.");
                return;
            }
            out.say(match (read + w > of, local) {
                (true, true) => "The read and write quorums overlap within a region, but not across regions.",
                (true, false) => {
                    "The read and write quorums overlap, so each read meets the latest acknowledged write."
                }
                (false, _) => "The read and write quorums do not always overlap, so a read can miss the latest write.",
            });
        }
        Scheme::Chain => out.say("A write passes along the chain and is acknowledged by the last replica."),
        Scheme::MultiLeaderLww | Scheme::MultiLeaderVc | Scheme::Crdt => {
            out.say("Each site accepts writes and sends them to the others later.");
        }
        Scheme::MultiLeaderCertified => {
            out.say("Each site accepts writes, and all sites certify them before they commit.");
        }
        _ => {}
    }
}

fn reads(path: ReadPath) -> &'static str {
    match path {
        ReadPath::LeaderLocal => "The leader serves reads without asking the other replicas.",
        ReadPath::LeaderLease => "The leader serves reads while its lease is valid.",
        ReadPath::ReadIndex => "Before each read, the leader confirms its role with a quorum.",
        ReadPath::Quorum => "",
        ReadPath::Follower => "Followers serve reads, which may be stale.",
        ReadPath::FollowerSession => "Followers serve reads after they have caught up with the client's session.",
        ReadPath::Nearest => "The nearest replica serves reads, which may be stale.",
    }
}

pub(in crate::documents::export) fn replication_of(p: &Page<'_>, dataset: DatasetView<'_>) -> String {
    shared(&[dataset], |d, who| replication_text(p, d, who)).concat()
}

fn compared(p: &Page<'_>, data: &[DatasetView<'_>]) -> String {
    let mut table = Table::new(&["Dataset", "Replicas", "Write quorum", "RPO", "During a partition"]);
    for d in data.iter().take(MOST) {
        let r = d.replication();
        let counted = !is_external_or_custom(d) && focus::scheme(d).is_some();
        let unknown = if focus::scheme(d) == Some(Scheme::ExternalManaged) { "managed" } else { OPEN };
        let number = |n: Option<u64>| n.filter(|_| counted).map_or_else(|| unknown.to_owned(), |n| n.to_string());
        let rpo = match d.stated().rpo() {
            Some(Or::A(rpo)) => stated_time(*rpo).cell().to_owned(),
            Some(Or::B(_)) => "unbounded".to_owned(),
            None => OPEN.to_owned(),
        };
        let stance = match d.cap_stance() {
            Some(CapStance::Cp) => "rejects requests",
            Some(CapStance::Ap) => "accepts requests on both sides",
            Some(CapStance::PerOperation) => "depends on the operation",
            None => OPEN,
        };
        table.row(vec![code(d.id), number(r.n().value), number(r.w().value), rpo, stance.to_owned()]);
    }
    let more = p.more(data.len().saturating_sub(MOST), "dataset", "datasets", "replication-and-quorums");
    if more.is_empty() { grid(table, "datasets") } else { format!("{}\n{more}", grid(table, "datasets")) }
}

/// The load of the hottest shard and its capacity. Empty without partitioning.
pub fn partitioning(p: &Page<'_>) -> String {
    let mut out = Paragraph::default();
    for d in focus::datasets(p.system()).iter().filter(|d| d.stated().partitioning().is_some()).take(MOST) {
        let split = d.partitioning();
        if *split.stated().shards() == Some(1) {
            out.say(format!("{} is not sharded.", code(d.id)));
        } else if let Some(shards) = split.stated().shards() {
            let by = split.stated().shard_key().as_ref().filter(|k| !k.is_empty());
            let by = by
                .map_or_else(String::new, |k| format!(" by {}", list(&k.iter().map(|k| code(k)).collect::<Vec<_>>())));
            out.say(format!("{} is split into {} shards{by}.", code(d.id), thousands(*shards as f64)));
        }
        let loads = ["writes", "reads"].iter().filter_map(|part| match p.figure("D36", part, &d.at) {
            Some(Figure { amount: Amount::PerSecond(load), target: Some(Amount::PerSecond(most)), .. }) => {
                Some((*load, *most, *part))
            }
            _ => None,
        });
        let loads = loads.filter(|_| split.stated().shard_cap().is_some());
        if let Some((load, most, part)) = loads.max_by(|a, b| (a.0 / a.1).total_cmp(&(b.0 / b.1))) {
            out.say(beside(Some(rate(load, part)), Some(rate(most, part)), |load, most| {
                let who = if split.stated().shards().is_some_and(|n| n > 1) {
                    "Its hottest shard".to_owned()
                } else {
                    code(d.id)
                };
                format!("{who} receives {load} and can handle {most}.")
            }));
        }
    }
    out.end()
}

/// The margin of each lease beside the one that is needed. Empty where there are no locks.
pub fn locks(p: &Page<'_>) -> String {
    let mut out = Paragraph::default();
    for l in p.system().locks().take(MOST) {
        let margin = l.stated().client_margin().map(stated_time);
        let needed = p.value("D40", "needed", &l.at).map(time);
        let protects: Vec<&str> = l.stated().protects().iter().flatten().map(|r| r.id.text()).collect();
        let protects = if protects.is_empty() { String::new() } else { format!(" protects {}", codes(&protects)) };
        let timing =
            beside(needed, margin, |needed, margin| format!(" has a lease margin of {margin} (required: {needed})"));
        let and = if protects.is_empty() || timing.is_empty() { "" } else { " and" };
        if !protects.is_empty() || !timing.is_empty() {
            out.say(format!("{}{protects}{and}{timing}.", code(l.id)));
        }
        let lease = l.stated().ttl().as_ref().and_then(|ttl| ttl.value().copied());
        let lease = lease.map(|ttl| format!("expires after {}", stated_time(ttl)));
        let held = l.stated().hold_p99().map(|held| format!("is held for {} (p99)", stated_time(held)));
        let token = l.stated().fencing().as_ref().and_then(|f| f.token);
        let fenced = token.map(|t| if t.word() == "none" { "has no fencing token" } else { "has a fencing token" });
        let kept = l.stated().store().as_ref().map(|store| format!("is granted by {}", code(store)));
        let facts: Vec<String> = kept.into_iter().chain(lease).chain(held).chain(fenced.map(str::to_owned)).collect();
        let who =
            if protects.is_empty() && timing.is_empty() { format!("The lock {}", code(l.id)) } else { "It".to_owned() };
        if !facts.is_empty() {
            out.say(format!("{who} {}.", list(&facts)));
        } else if who != "It" {
            out.say(format!("Not stated: what {} protects, its TTL and its fencing.", code(l.id)));
        }
    }
    out.say(p.more(p.system().locks().count().saturating_sub(MOST), "lock", "locks", "locks"));
    out.end()
}

/// The drain time of queues, and the load behind an empty cache. Empty without queues and caches.
pub fn queues_caches(p: &Page<'_>) -> String {
    let mut out = Paragraph::default();
    super::queues::queues(p, &mut out);
    for c in p.system().caches().take(MOST) {
        let Some(f) = p.figure("D48", "load", &c.at) else { continue };
        let per_second = |amount: Option<&Amount>| match amount {
            Some(Amount::PerSecond(x)) => Some(rate(*x, "requests")),
            _ => None,
        };
        let store = c.stated().store().as_ref().map_or_else(|| "its store".to_owned(), |store| code(store));
        let hits = c.stated().hit_ratio().map(stated_share);
        let with = hits.as_ref().map_or_else(String::new, |hits| format!(", which answers {hits} of the reads,"));
        let (load, empty) =
            (per_second(Some(&f.amount)), format!("If {}{with} is empty, {store} receives", code(c.id)));
        out.say(match per_second(f.target.as_ref()) {
            Some(most) => beside(load, Some(most), |load, most| format!("{empty} {load} and can handle {most}.")),
            None => format!("{empty} all reads; its capacity is not stated."),
        });
    }
    out.end()
}

/// The utilisation of the busiest service, also with one zone down, and load shedding.
pub fn overload(p: &Page<'_>) -> String {
    let mut out = Paragraph::default();
    let w = p.system();
    let stated = |s: &ServiceView<'_>| s.stated().capacity().is_some() || s.stated().util_peak().is_some();
    let known = w.services().filter(stated).filter_map(|s| Some((p.value("D28", "utilisation", &s.at)?, s)));
    let known: Vec<(f64, ServiceView<'_>)> = known.collect();
    let peak = known.iter().map(|(now, _)| *now).fold(0.0, f64::max);
    let tied: Vec<_> = known.iter().filter(|(now, _)| !crate::model::system::admitted::exceeds(peak, *now)).collect();
    let after = |s: &ServiceView<'_>| p.value("D19", "lost", &s.at).unwrap_or_default();
    let highest = tied.iter().max_by(|a, b| after(&a.1).total_cmp(&after(&b.1)).then_with(|| b.1.id.cmp(a.1.id)));
    if let Some((now, s)) = highest {
        // Without a stated placement, the effect of a zone loss is not known.
        let lost = p.value("D19", "lost", &s.at).filter(|_| s.stated().placement().is_some()).map(share);
        let now = share(*now);
        let is_compared = w.stated().service().len() > 1 && w.services().all(|s| stated(&s) || !s.needs_capacity());
        let most = if is_compared { "has the highest utilisation:" } else { "has a utilisation of" };
        let text = match (lost, s.stated().capacity()) {
            (Some(lost), _) => format!("{}, or {} with one zone down", now.beside(&lost), lost.beside(&now)),
            (None, Some(capacity)) if tied.len() == 1 => {
                let capacity = stated_rate(*capacity, "requests");
                format!("{} of its capacity of {capacity}", now.beside(&capacity))
            }
            // The utilisation itself is stated.
            (None, _) => format!("{} of its capacity", now.beside(&now)),
        };
        let bound = if s.load_is_upper_bound() { "up to " } else { "" };
        out.say(match tied.len() {
            1 => format!("At peak load, {} {most} {bound}{text}.", code(s.id)),
            _ if known.len() < w.services().filter(|s| !s.is_external()).count() => {
                format!("At peak load, no service with a known utilisation runs above {text}.")
            }
            _ => format!("At peak load, no service runs above {text}."),
        });
    }
    let shedding: Vec<_> = w.sheds().filter(|s| !matches!(s.stated().kind(), None | Some(ShedKind::None))).collect();
    let mut alike: indexmap::IndexMap<(String, String), Vec<&str>> = indexmap::IndexMap::new();
    for (s, on) in shedding.iter().filter_map(|s| Some((s, s.stated().on().as_ref()?))) {
        let class = s.stated().order().as_ref().and_then(|order| order.first()).filter(|class| *class != "sheddable");
        let first = match (class, s.stated().kind()) {
            (Some(class), _) => format!("\"{}\" requests", markdown(class)),
            (None, Some(ShedKind::Priority)) => "the least important requests".to_owned(),
            _ => "requests".to_owned(),
        };
        let at = s.stated().threshold().map_or_else(String::new, |t| format!("At {}, ", Shown::Share(t.get())));
        alike.entry((at, first)).or_default().push(on.id.text());
    }
    for ((at, first), all) in alike.iter().take(3) {
        out.say(format!("{at}{} to shed {first}.", super::subject::Subject::new(all).verb("starts", "start")));
    }
    let bare: Vec<&Id> =
        w.services().filter(|s| !stated(s) && s.needs_capacity() && !s.has_rate_of_queue()).map(|s| s.id).collect();
    let mut missing = Vec::new();
    if shedding.is_empty() {
        missing.push("load shedding".to_owned());
    }
    if !bare.is_empty() {
        missing.push(format!("the capacity of {}", codes(&bare)));
    }
    out.say(not_stated(&missing));
    out.end()
}
