//! Headlines about datasets: stale reads, lost writes, quorums and leaders.

use super::super::case::{Case, tolerance};
use super::super::design::decisive_places;
use super::super::prose::{self, capital, count};
use super::{NO_LOSS, RiskText};
use crate::evaluation::rules::Topic;
use crate::model::brief::escape::{code, markdown};
use crate::model::brief::{ConflictPolicy, FailureMode, ReadPath, Scheme, VersionSource};
use crate::model::system::FieldRef;
use crate::model::system::facts::OperationView;
use crate::text::agree;

pub(super) fn own_writes(c: &Case<'_>) -> Option<RiskText> {
    let d = c.data()?;
    let name = code(d.id);
    let clocks = match d.replication().version_source().value {
        _ if *d.stated().conflict_policy() != Some(ConflictPolicy::Lww) => None,
        Some(VersionSource::ClientClock) => Some("Client clocks"),
        Some(VersionSource::ServerClock) => Some("Server clocks"),
        _ => None,
    };
    let by_clock = clocks.is_some();
    let fallback = *d.replication().stated().sloppy_quorum() == Some(true);
    let led = d.replication().scheme().value.is_some_and(Scheme::is_single_leader);
    let behind = matches!(d.replication().read_path().value, Some(ReadPath::Follower | ReadPath::Nearest));
    let consequence = if let Some(clocks) = clocks {
        let unknown = if c.system.clock().skew_bound().stated() { "" } else { ", and their skew is not stated" };
        format!("{clocks} decide which write survives{unknown}.")
    } else if fallback {
        "While replicas are down, writes go to fallback nodes that reads do not ask.".to_owned()
    } else if led && !behind {
        "After a failover, the new leader may lack the latest writes.".to_owned()
    } else {
        "Reads and writes may use different replicas.".to_owned()
    };
    Some(RiskText {
        headline: format!("users may miss their own writes to {name}"),
        consequence,
        requirement: "users must see their own writes".to_owned(),
        question: if by_clock {
            format!("How should concurrent writes to one key of {name} be resolved?")
        } else if fallback {
            format!("What matters more for {name}: that writes always succeed, or that users see them at once?")
        } else if led {
            format!("How should {name} be replicated and read?")
        } else {
            format!("How many replicas of {name} should answer a read?")
        },
        task: if by_clock {
            format!("how concurrent writes to one key of {name} are resolved")
        } else if fallback {
            format!("whether users of {name} may miss their own writes while replicas are down")
        } else if led {
            format!("how {name} is replicated and read")
        } else {
            format!("how many replicas of {name} answer a read")
        },
    })
}

pub(super) fn must_see(c: &Case<'_>) -> Option<String> {
    let weaker = |at: &FieldRef| {
        let claimed = c.system.dataset(&at.id?)?.operations().find(|o| Some(o.id) == at.sub.as_ref())?.claimed().value;
        claimed.map(|claim| !claim.linearizable())
    };
    let sees = if c.places().iter().filter_map(weaker).any(|weaker| weaker) {
        "must not read old data"
    } else {
        "must see every acknowledged write"
    };
    Some(format!("{} {sees}", c.reading()?))
}

pub(super) fn both_claimed(c: &Case<'_>) -> Option<RiskText> {
    let ops = c.operations()?;
    let claim = if ops.contains(" and ") { "claim" } else { "claims" };
    Some(RiskText {
        headline: format!("{ops} {claim} consistency and availability during a network partition"),
        consequence: "Only one of them is possible.".to_owned(),
        requirement: must_see(c)?,
        question: format!("What should {ops} do during a network partition: reject requests or return old data?"),
        task: format!("what {ops} should do during a network partition"),
    })
}

pub(super) fn unavailable(c: &Case<'_>) -> Option<RiskText> {
    // A finding about the whole dataset is about its reads.
    let named = c.places().iter().any(|at| at.sub.is_some());
    let ops = if named { c.operations()? } else { format!("reads from {}", code(c.data()?.id)) };
    Some(RiskText {
        headline: format!("{ops} cannot continue during a network partition as stated"),
        consequence: "Each request needs a quorum, which the minority side does not have.".to_owned(),
        requirement: format!("{ops} must continue on both sides of a network partition"),
        question: format!("What should {ops} do during a network partition?"),
        task: format!("what {ops} should do during a network partition"),
    })
}

pub(super) fn missed_writes(c: &Case<'_>) -> Option<RiskText> {
    let (ops, d) = (c.reading()?, c.data()?);
    let scheme = d.replication().scheme().value;
    let single = scheme.is_some_and(crate::model::brief::Scheme::is_single_leader);
    let when = if single && !c.has("CON-03") { "After a failover" } else { "From another replica" };
    let they = if ops.contains(" and ") { "they" } else { "it" };
    Some(RiskText {
        headline: format!("{ops} may miss acknowledged writes"),
        consequence: format!("{when}, {they} may read an older value."),
        requirement: must_see(c)?,
        question: format!("How should {} be replicated and read?", code(d.id)),
        task: format!("how {} is replicated and read", code(d.id)),
    })
}

pub(super) fn invariant(c: &Case<'_>) -> Option<RiskText> {
    let d = c.data()?;
    let text = d.stated().invariants().iter().flatten().find_map(|i| i.text.as_deref())?;
    let text = format!("\"{}\"", markdown(text));
    Some(RiskText {
        headline: format!("the invariant {text} is not enforced"),
        consequence: "Two concurrent requests can violate it.".to_owned(),
        requirement: format!("{text} must always hold"),
        question: format!("Which component should enforce the invariant {text}?"),
        task: format!("which component enforces the invariant {text}"),
    })
}

pub(super) fn conflicts(c: &Case<'_>) -> Option<RiskText> {
    let name = code(c.data()?.id);
    Some(RiskText {
        headline: format!("concurrent writes to {name} can be lost"),
        consequence: "Both clients get an acknowledgement, but only one write survives.".to_owned(),
        requirement: "concurrent writes must not overwrite each other".to_owned(),
        question: format!("How should concurrent writes to one key of {name} be resolved?"),
        task: format!("how concurrent writes to one key of {name} are resolved"),
    })
}

pub(super) fn lost_writes(c: &Case<'_>) -> Option<RiskText> {
    let d = c.data()?;
    let failure = match () {
        () if c.is_about(Topic::PowerFailure) => "A power failure",
        () if c.is_about(Topic::InSyncSet) => "The loss of the last in-sync replica",
        () if c.is_about(Topic::Elections) => "An election",
        () => "The loss of the leader",
    };
    Some(RiskText {
        headline: format!("{} can lose acknowledged writes", code(d.id)),
        consequence: format!("{failure} right after the acknowledgement is enough."),
        requirement: NO_LOSS.to_owned(),
        question: format!("When should a write to {} be acknowledged?", code(d.id)),
        task: format!("when a write to {} is acknowledged", code(d.id)),
    })
}

pub(super) fn lost_place(c: &Case<'_>) -> Option<RiskText> {
    let d = c.data()?;
    let name = code(d.id);
    let (what, left, of, need, how) = if c.is_about(Topic::LostPlace) {
        let kind = if c.has("QUO-03") { "region" } else { "zone" };
        let mode = if kind == "region" { FailureMode::RegionLoss } else { FailureMode::ZoneLoss };
        let place = decisive_places(&d).into_iter().filter(|p| p.kind == kind).max_by_key(|p| p.here)?;
        let how = tolerance(c.system.stance_on(mode, &d.at).value);
        (format!("the {kind} {}", code(&place.name)), place.of - place.here, place.of, place.need, how)
    } else {
        let (lost, what, how) = c.tolerated_machines(&d)?;
        let of = d.replication().n().value?;
        let need = d.quorums(&mut crate::model::system::Provenance::new()).and_then(|q| q.most()).unwrap_or(1);
        (what, of.saturating_sub(lost), of, need, how)
    };
    let remain = agree(left, "remains", "remain");
    let consequence = if of == 1 {
        "There is only one replica.".to_owned()
    } else {
        let left = if left == 0 { "None".to_owned() } else { capital(&count(left)) };
        format!("{left} of {} replicas {remain}, but a quorum needs {}.", count(of), count(need))
    };
    Some(RiskText {
        headline: format!("the loss of {what} stops {name}"),
        consequence,
        requirement: format!("the loss of {what} must be {how}"),
        question: format!("How many replicas should {name} have, and where?"),
        task: format!("how many replicas {name} has, and where"),
    })
}

pub(super) fn two_leaders(c: &Case<'_>) -> Option<RiskText> {
    let lock = c.ids("lock").first().copied();
    let (name, who) = match lock {
        Some(id) => (code(id), "holder"),
        None => (code(c.data()?.id), "leader"),
    };
    Some(RiskText {
        headline: format!("{name} can have two active {who}s"),
        consequence: if lock.is_some() && c.is_about(Topic::TwoHolders) {
            String::new()
        } else {
            format!("After a pause, the old {who} continues to write.")
        },
        requirement: format!("only one {who} may write"),
        question: format!("How should the old {who} of {name} be fenced?"),
        task: format!("how the old {who} of {name} is fenced"),
    })
}

pub(super) fn repeated(c: &Case<'_>) -> Option<RiskText> {
    let d = c.system.dataset(c.ids("dataset").first()?)?;
    let writes: Vec<&str> = d.operations().filter(OperationView::writes).map(|o| o.id.text()).collect();
    let ops = format!("{} on {}", prose::names(&writes, 2), code(d.id));
    Some(RiskText {
        headline: format!("a client that repeats {ops} executes it twice"),
        consequence: "After a timeout, users and apps try again, and no idempotency key identifies the repetition."
            .to_owned(),
        requirement: format!("{ops} must not be executed twice"),
        question: format!("How should repetitions of {ops} be detected?"),
        task: format!("how repetitions of {ops} are detected"),
    })
}

pub(super) fn slow_failover(c: &Case<'_>) -> Option<RiskText> {
    let d = c.data()?;
    let name = code(d.id);
    let longest = prose::time(c.number("D14", "longest", &d.at)?);
    let rto = prose::stated_time(d.stated().rto().as_ref()?.value().copied()?);
    let r = d.replication();
    let steps = [
        ("The detection of the failure", r.failover_detect()),
        ("The catch-up of the new leader", r.failover_catch_up()),
    ];
    let slowest = steps
        .into_iter()
        .filter_map(|(name, t)| Some((name, t.value?)))
        .reduce(|a, b| if b.1.get() > a.1.get() { b } else { a })?;
    Some(RiskText {
        headline: format!("a failover of {name} takes longer than its RTO"),
        // Where clients are slow to find the new leader, the message of the finding has that time.
        consequence: if c.number("D14", "longest", &d.at)? <= d.stated().rto().as_ref()?.value()?.get() {
            String::new()
        } else {
            let (step, time) = (slowest.0, prose::stated_time(slowest.1));
            format!("It takes up to {}, but the RTO is {rto}. {step} alone takes {time}.", longest.beside(&rto))
        },
        requirement: format!("{name} must recover within {rto}"),
        question: format!("How should the failover of {name} be shortened?"),
        task: format!("how to shorten the failover of {name}"),
    })
}
