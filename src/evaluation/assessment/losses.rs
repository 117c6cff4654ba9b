//! Describes the losses that a person chooses on the map; `numbers::served` calculates their effect.

use super::Assessment;
use super::failures::users;
use crate::collect::CollectVec;
use crate::evaluation::numbers::outcome::{self as of_data, Event, Lost, Writes};
use crate::evaluation::numbers::served::{Cause, Limit, Served, Stop, World, healthy, served};
use crate::evaluation::numbers::{Amount, FieldRef, Figure};
use crate::model::brief::{Id, Scheme};
use crate::model::system::System;
use crate::model::system::facts::DatasetView;
use crate::model::system::loss::RemainingReplicas;
use crate::order::Order;
use crate::text::number::{per_s, whole_percent};
use crate::text::{agree, count};

pub use crate::model::system::loss::Part;

impl Part {
    pub fn name(&self) -> String {
        match self {
            Self::Zone(zone) => format!("zone {zone}"),
            Self::Region(id) => format!("region {id}"),
            Self::Leader(id) => format!("leader of {id}"),
            Self::Service(id) | Self::Queue(id) => id.to_string(),
        }
    }
}

/// Something that the map can lose: a part whose loss the rules judge, a cache or a whole dataset.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Loss {
    Part(Part),
    Cache(Id),
    Dataset(Id),
}

impl Loss {
    pub fn name(&self) -> String {
        match self {
            Self::Part(part) => part.name(),
            Self::Cache(id) => format!("cache {id}"),
            Self::Dataset(id) => format!("all replicas of {id}"),
        }
    }

    /// The id of its row in the table of failures.
    fn failure_id(&self) -> String {
        match self {
            Self::Part(Part::Zone(zone)) => format!("lost/zone.{zone}"),
            Self::Part(Part::Region(id)) => format!("lost/region.{id}"),
            Self::Part(Part::Leader(id)) => format!("machine/dataset.{id}"),
            _ => format!("down/{}", self.path().unwrap_or_default()),
        }
    }

    /// Its entity; zones and regions have no box on the map.
    pub(crate) fn path(&self) -> Option<String> {
        match self {
            Self::Part(Part::Zone(_) | Part::Region(_)) => None,
            Self::Part(Part::Service(id)) => Some(format!("service.{id}")),
            Self::Part(Part::Queue(id)) => Some(format!("queue.{id}")),
            Self::Part(Part::Leader(id)) | Self::Dataset(id) => Some(format!("dataset.{id}")),
            Self::Cache(id) => Some(format!("cache.{id}")),
        }
    }
}

pub(crate) fn parts_of(lost: &[Loss]) -> Vec<Part> {
    lost.iter().filter_map(|loss| if let Loss::Part(part) = loss { Some(part.clone()) } else { None }).collect_vec()
}

/// The world without all these parts.
pub(crate) fn world_of(lost: &[Loss]) -> World {
    let (mut places, mut down) = (Vec::new(), Vec::new());
    for loss in lost {
        match loss {
            Loss::Part(Part::Service(id)) => down.push(FieldRef::entity("service", id)),
            Loss::Part(Part::Queue(id)) => down.push(FieldRef::entity("queue", id)),
            Loss::Cache(id) => down.push(FieldRef::entity("cache", id)),
            Loss::Dataset(id) => down.push(FieldRef::entity("dataset", id)),
            Loss::Part(place) => places.push(place.clone()),
        }
    }
    World { down, ..if places.is_empty() { World::default() } else { World::after(Event::Places(places)) } }
}

/// One consequence of a loss.
#[derive(Debug, Clone, PartialEq)]
pub struct Consequence {
    pub text: String,
    /// Data is lost, or requests keep failing.
    pub harmful: bool,
}

/// The system after a loss.
#[derive(Debug, Clone, Default, PartialEq)]
#[non_exhaustive]
pub struct Outcome {
    /// Harmful ones first.
    pub consequences: Vec<Consequence>,
    /// Services with their utilisation before and after, the highest first.
    pub load: Vec<(Id, f64, f64)>,
}

/// The table of failures in short: for each row its failures, and what users see.
pub fn summary(facts: &Assessment) -> Vec<(Vec<String>, Consequence)> {
    let short = |row: &super::failures::Row| {
        let effect = &row.effect;
        let data = if row.harms.is_empty() { String::new() } else { format!("; {}", effect.data) };
        (
            row.failures.iter().map(ToString::to_string).collect_vec(),
            Consequence { text: format!("{}{data}", effect.users), harmful: effect.is_harmful },
        )
    };
    facts.failures().iter().map(short).collect_vec()
}

/// The effect of losing all these parts at the same time.
pub fn outcome(w: &System<'_>, figures: &[Figure], lost: &[Part]) -> Outcome {
    outcome_of(w, figures, &lost.iter().cloned().map(Loss::Part).collect_vec())
}

/// Like [`outcome`], also for caches and datasets.
pub(crate) fn outcome_of(w: &System<'_>, figures: &[Figure], lost: &[Loss]) -> Outcome {
    if let [only] = lost
        && super::failures::dismissed::has(w, &only.failure_id())
    {
        let text = "not checked: its calculation is dismissed".to_owned();
        return Outcome { consequences: vec![Consequence { text, harmful: false }], load: Vec::new() };
    }
    let (world, parts, mut all) = (world_of(lost), parts_of(lost), Vec::new());
    let result = served(w, &world);
    let mut note = |harmful, text| all.push(Consequence { text, harmful });
    for text in users::failing(w, &world, &result) {
        note(true, text.into_string());
    }
    // The utilisation of services has its own line.
    let is_listed = |limit: &&Limit| {
        !matches!(limit.cause, Cause::Capacity { .. }) || w.network().parts[limit.part].kind != "service"
    };
    let stopped = result
        .limits
        .iter()
        .filter(|limit| !limit.is_needed && result.state.conditions[limit.part].stop == Some(Stop::NoInstance));
    result
        .deciding()
        .into_iter()
        .filter(is_listed)
        .chain(stopped)
        .for_each(|limit| note(true, limit.text(w).into_string()));
    for d in w.datasets().filter(|d| parts.iter().any(|part| part.is_place() || *part == Part::Leader(*d.id))) {
        describe_replicas(&d, figures, &parts, &mut note);
    }
    result
        .backlogs
        .iter()
        .filter_map(|backlog| backlog.queue.id)
        .for_each(|id| note(false, format!("messages wait in {id}")));
    for loss in lost {
        match loss {
            Loss::Part(Part::Queue(id)) => note(true, format!("producers cannot publish to {id}")),
            Loss::Cache(id) => note(false, misses(w, id, &result)),
            _ => {}
        }
    }
    let (load, growth) = load_after(w, &result);
    if let Some(more) = describe_load(&load, growth) {
        // Overload ranks below stopped data, and other load above a lost spare replica.
        all.insert(if more.harmful { all.len() } else { 0 }, more);
    }
    if all.is_empty() {
        let text = users::degraded(w, &result)
            .map_or_else(|| "no stated request needs it".to_owned(), |text| format!("no errors: {text}"));
        all.push(Consequence { text, harmful: false });
    }
    all.order_by_key(|c| !c.harmful);
    Outcome { consequences: all, load }
}

/// The load on the store of a cache that is lost.
fn misses(w: &System<'_>, cache: &str, result: &Served) -> String {
    let backing = w.cache(cache).and_then(|cache| cache.backing());
    let store = backing.and_then(|backing| backing.service.map(|s| s.at).or(backing.dataset.map(|d| d.at)));
    match store.and_then(|at| Some((at.id?, result.admitted[w.network().part(&at)?]))).filter(|(_, rate)| *rate > 0.0) {
        Some((store, rate)) => format!("all reads of {cache} go to {store}, which gets {}", per_s(rate)),
        None => format!("all reads of {cache} go to its store"),
    }
}

/// The services whose utilisation has grown, and the most that the load of any instance has.
fn load_after(w: &System<'_>, result: &Served) -> (Vec<(Id, f64, f64)>, f64) {
    let grown = |(part, s): (usize, crate::model::system::facts::ServiceView<'_>)| {
        Some((*s.id, healthy(w).utilisation[part]?, result.utilisation[part]?))
            .filter(|(_, now, after)| *after > 1.001 * now)
    };
    let mut load = w.services().enumerate().filter_map(grown).collect_vec();
    load.order_by(|a, b| b.2.total_cmp(&a.2));
    let left = result.state.conditions.iter().map(|own| own.left).filter(|left| *left > 0.0).fold(1.0, f64::min);
    (load, left.recip())
}

/// The busiest service after a loss, or how much the load grows where no utilisation is known.
fn describe_load(load: &[(Id, f64, f64)], growth: f64) -> Option<Consequence> {
    let Some(((id, _, used), rest)) = load.split_first() else {
        let text = format!("the other zones get up to {} more load", whole_percent(growth - 1.0));
        return (growth > 1.0).then_some(Consequence { text, harmful: false });
    };
    let others = match rest.iter().filter(|(.., used)| *used > 1.0).count() {
        0 => String::new(),
        n => format!("; {} {} overloaded", count(n, "more service"), agree(n, "is", "are")),
    };
    let text = format!("{id} runs at {} of its capacity{others}", whole_percent(*used));
    Some(Consequence { text, harmful: *used > 1.0 })
}

/// Notes the quorums and the failover of a dataset.
fn describe_replicas(d: &DatasetView<'_>, figures: &[Figure], lost: &[Part], note: &mut impl FnMut(bool, String)) {
    let (id, r) = (d.id, d.replication());
    let places: Vec<Part> = lost.iter().filter(|part| part.is_place()).cloned().collect_vec();
    let event = if d.is_opaque() && places.is_empty() { Event::Machines(1) } else { Event::Places(lost.to_vec()) };
    let outcome = of_data::Outcome::of(d, &event);
    if d.is_opaque() {
        if outcome.lost >= Lost::Recent {
            note(!d.is_cache(), format!("{id} loses {}", outcome.loss_in_words(d)));
        }
        return note(
            matches!(outcome.writes, Writes::Stop { .. } | Writes::ByHand),
            format!("writes to {id} {}", outcome.writes_in_words(d)),
        );
    }
    let Some(replicas) = RemainingReplicas::after(d, lost) else {
        return note(false, format!("the placement of {id} is not stated"));
    };
    let (left, total) = (replicas.left(), replicas.total());
    if let Writes::Stop { text, field: "replication.failover.arbiter_placement", .. } = &outcome.writes {
        return note(true, text.to_string());
    }
    if left == total {
        return;
    }
    if left == 0 {
        let lost = if d.is_cache() {
            format!("{id} is empty, so its reads miss")
        } else {
            format!("the data of {id} has no replica left")
        };
        return note(!d.is_cache(), lost);
    }
    let count = format!("{left} of {total} replicas");
    if let Some((reads, writes)) = replicas.stopped(d) {
        if r.scheme().value == Some(Scheme::LeaderlessQuorum) && *r.stated().sloppy_quorum() == Some(true) {
            return note(true, format!("{id} keeps {count}; with its sloppy quorum, reads can miss recent writes"));
        }
        let what = match (reads, writes) {
            (true, true) => "reads and writes of",
            (true, false) => "reads from",
            (false, _) => "writes to",
        };
        return note(true, format!("{what} {id} stop: {count} is no quorum"));
    }
    let is_synchronous = outcome.exposure.is_some_and(|exposure| exposure.acknowledging > 1);
    if is_synchronous && outcome.loss_inputs.is_proven() {
        note(true, format!("{id} can lose writes that only its lost replicas have acknowledged"));
    }
    if outcome.writes != Writes::Continue {
        let longest = figures.iter().find(|f| f.id == "D14" && f.part == "longest" && f.at == d.at);
        match longest.filter(|f| outcome.writes == Writes::AfterFailover && matches!(f.amount, Amount::Ms(_))) {
            // The monitors that decide a failover usually run beside the replicas, unless the brief places them.
            Some(_)
                if 2 * left < total
                    && r.scheme().value.is_some_and(Scheme::is_single_leader)
                    && !r.failover_arbiter_placement().stated() =>
            {
                note(true, format!("writes to {id} stop if its failover needs a majority of the replicas"));
            }
            Some(time) => note(false, format!("writes to {id} fail for up to {}", time.shown())),
            None => note(true, format!("writes to {id} stop until a new leader is promoted")),
        }
        if outcome.lost == Lost::Recent && !is_synchronous {
            let rebuilt = *d.stated().system_of_record() == Some(false);
            note(!rebuilt, format!("{id} can lose its most recent writes"));
        }
    }
    note(
        false,
        format!("{id} keeps {count}{}", if replicas.has_no_spare() { "; the next loss can stop it" } else { "" }),
    );
}

/// Whether the brief plans for a loss and tests it.
pub fn evidence(w: &System<'_>, part: &Part) -> String {
    let Some(failure) = part.failure(w) else { return "The brief does not list this failure.".into() };
    let tests = w.stated().experiment().iter().filter(|(_, e)| {
        e.failure.iter().flat_map(crate::evaluation::rules::required::tests_of).any(|f| f.as_str() == failure.id.text())
    });
    let tests: Vec<&str> = tests.map(|(id, _)| id.text()).collect_vec();
    let rate = failure.stated().rate().map_or_else(String::new, |rate| format!(", expected {rate}"));
    let tested =
        if tests.is_empty() { "No experiment tests it".into() } else { format!("Tested by {}", tests.join(", ")) };
    format!("Listed as {}{rate}. {tested}.", failure.at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::system::loss::parts;
    use crate::model::templates::DEMO;

    fn lose(text: &str, names: &[&str]) -> Vec<String> {
        let brief = crate::model::brief::read(text).unwrap();
        let w = System::new(&brief);
        let lost: Vec<Part> = parts(&w).into_iter().filter(|part| names.contains(&part.name().as_str())).collect();
        assert_eq!(lost.len(), names.len());
        outcome(&w, &crate::evaluation::numbers::derive_in(&w), &lost)
            .consequences
            .into_iter()
            .map(|c| c.text)
            .collect()
    }

    #[test]
    fn each_loss_names_its_consequences() {
        let (load, failover) = ("gateway runs at 45% of its capacity", "writes to orders fail for up to ~2s");
        let replicas = "orders keeps 2 of 3 replicas; the next loss can stop it";
        assert_eq!(lose(DEMO, &["zone home/a"]), [load, failover, replicas]);
        assert_eq!(lose(DEMO, &["zone home/b"]), [load, replicas]);
        assert_eq!(lose(DEMO, &["leader of orders"]), [failover, replicas]);
        assert_eq!(lose(DEMO, &["gateway"]), ["all requests fail"]);
        assert_eq!(
            lose(DEMO, &["payments"]),
            ["30% of the requests fail after 320ms", "orders runs at 48% of its capacity"]
        );
    }

    #[test]
    fn losses_add_up_unless_one_contains_the_other() {
        let stopped = "reads and writes of orders stop: 1 of 3 replicas is no quorum";
        assert_eq!(
            lose(DEMO, &["zone home/a", "zone home/b"]),
            ["all requests fail", stopped, "gateway runs at 90% of its capacity"]
        );
        assert_eq!(lose(DEMO, &["zone home/b", "leader of orders"])[1], stopped);
        assert_eq!(lose(DEMO, &["zone home/a", "leader of orders"]), lose(DEMO, &["zone home/a"]));
    }

    #[test]
    fn the_largest_zone_is_lost_and_all_overloads_are_counted() {
        let service = |name, replicas| {
            format!("[service.{name}]\nreplicas = {replicas}\nutil_peak = 0.7\nplacement = [\"eu/*\"]\n")
        };
        let zones = "schema = 1\n[region.eu.zone]\na = {}\nb = {}\nc = {}\n";
        let text = format!("{zones}{}{}", service("even", 6), service("uneven", 4));
        assert_eq!(lose(&text, &["zone eu/c"]), ["uneven runs at 140% of its capacity; 1 more service is overloaded"]);
        let rows = summary(&crate::evaluation::assessment::of(&crate::model::brief::read(&text).unwrap(), None));
        assert!(
            rows.iter().any(|(failures, effect)| effect.harmful && failures.contains(&"any zone fails".to_owned())),
            "{rows:?}"
        );
    }

    #[test]
    fn what_a_design_does_without_a_part_is_named() {
        let preset = |name| crate::model::templates::preset(name).unwrap().text;
        let two = ["zone home/a", "zone home/b"];
        assert!(lose(preset("dynamo-cart"), &two)[0].contains("sloppy quorum"));
        assert!(lose(preset("redis-sentinel"), &two)[0].contains("if its failover needs a majority"));
        let soft = "schema = 1\n[workload.w]\nentry_service = \"a\"\n[service.a]\n[service.b]\n\
                    [call.ab]\nfrom = \"a\"\nto = \"b\"\nfallback = \"cached\"\n";
        assert_eq!(lose(soft, &["b"]), ["no errors: callers respond without b"]);
    }

    #[test]
    fn regions_and_asynchronous_leaders_can_be_lost() {
        let preset = |name| crate::model::templates::preset(name).unwrap().text;
        let east = lose(preset("spanner-f1"), &["region east"]);
        assert!(east.contains(&"reads and writes of ads stop: 2 of 5 replicas is no quorum".to_owned()), "{east:?}");
        assert_eq!(
            lose(preset("redis-sentinel"), &["leader of sessions"])[0],
            "sessions can lose its most recent writes"
        );
    }
}
