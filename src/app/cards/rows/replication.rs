//! The rows of a store's replicas. Its product declares most of them, in the words of its manual.

use super::dependent_settings;
use super::prelude::*;
use crate::evaluation::numbers::outcome::{Event, Lost, Outcome, Writes, cases};
use crate::model::brief::catalogue::{Ability, Setting, SettingValue};
use crate::model::brief::{Arbiter, ReadPath, Scheme, StoreProduct};
use crate::model::system::consistency_levels::{self, Level};
use crate::model::system::facts::DatasetView;

pub(super) fn path_of(dataset: Id, queue: Id, field: &str) -> String {
    field
        .strip_prefix("queue.")
        .map_or_else(|| format!("dataset.{dataset}.{field}"), |field| format!("queue.{queue}.{field}"))
}

/// `queue` is the one whose messages the dataset holds.
pub(super) fn rows(d: &DatasetView<'_>, queue: Option<Id>) -> Vec<Row> {
    let (b, id) = (d.system().written(), *d.id);
    let product = d.stated().product().unwrap_or(StoreProduct::Other);
    let copies = places::replicas(b, id).map_or(0, |counts| counts.iter().sum());
    let applying = || product.settings().iter().filter(|own| applies(own, d, copies, queue));
    let row =
        |own: &'static Setting| if own.level.is_some() { level(d, own) } else { setting(d, own, queue.unwrap_or(id)) };
    let mut rows: Vec<Row> = applying().filter(|own| own.counts_instances()).map(row).collect_vec();
    if !product.can(Ability::NoInstances) {
        let mut own = members(d, !rows.is_empty(), queue.is_some());
        if copies > 0 && applying().any(Setting::places_all) {
            (own[0].header, own[0].rank) = ("Replicas", Rank::Shown);
            own[0].question = format!("How many replicas of each range does {id} keep in each region?");
        }
        rows.extend(own);
    }
    rows.extend(applying().filter(|own| !own.counts_instances()).map(row));
    rows.extend(timing(d, copies > 1, queue.is_some()));
    rows.into_iter().map(|row| row.drawn(View::Replicas)).collect_vec()
}

/// Whether the other settings of a dataset have the values for which its product declares this one.
pub(super) fn meets_conditions(setting: &Setting, w: &System<'_>, id: Id) -> bool {
    let holds = |(field, values): (&String, &Vec<String>)| {
        w.used()
            .get(&path_of(id, id, field))
            .is_some_and(|own| values.contains(&crate::model::brief::entry::shown(&own)))
    };
    setting.when.iter().all(holds) && !setting.unless.iter().any(holds)
}

fn applies(setting: &Setting, d: &DatasetView<'_>, copies: usize, queue: Option<Id>) -> bool {
    let (w, id) = (d.system(), *d.id);
    let is_for_part =
        |field: &str| if queue.is_some() { field != "replication.read_path" } else { !field.starts_with("queue.") };
    let is_stated = setting.fields().next().is_some_and(|field| w.written().has(&path_of(id, id, field)));
    (copies >= setting.replicas || is_stated)
        && w.written().region.len() >= setting.regions
        && meets_conditions(setting, w, id)
        && setting.fields().all(is_for_part)
}

fn question(d: &DatasetView<'_>, setting: &Setting) -> String {
    setting.question.replace("{}", d.id)
}

fn setting(d: &DatasetView<'_>, setting: &'static Setting, queue: Id) -> Row {
    let (w, id) = (d.system(), *d.id);
    let b = w.written();
    let used: Vec<usize> = places::replicas(b, id).into_iter().flatten().filter(|count| *count > 0).collect_vec();
    let home = used.first().copied();
    let choice = |own: &SettingValue| Choice {
        asks: None,
        label: own.label.clone(),
        effect: own.effect.clone(),
        aliases: own.aliases.clone(),
        set: own.set.iter().map(|(field, value)| (path_of(id, queue, field), value_for(d, value))).collect_vec(),
    };
    let choices: Vec<Choice> = setting.options.iter().map(choice).collect_vec();
    let path =
        path_of(id, queue, setting.fields().next().filter(|_| !setting.counts_instances()).unwrap_or("replication.n"));
    let is_stated = choices.iter().flat_map(|own| &own.set).any(|(path, _)| b.has(path))
        || setting.counts_instances() && home.is_some();
    let fitting = |brief: &Brief| {
        let fits = |(own, choice): &(&SettingValue, &Choice)| {
            // An import can state the scheme without the instances.
            choice.holds(brief)
                && (used.starts_with(&own.instances) && (!setting.places_all() || used == own.instances)
                    || used.is_empty() && is_stated && !own.set.is_empty())
        };
        let best = setting.options.iter().zip(&choices).rev().filter(fits).max_by_key(|(_, choice)| choice.set.len());
        best.map(|(own, _)| own.label.clone())
    };
    let (value, default) = (fitting(b).or_else(|| fitting(w.used())).filter(|_| is_stated), fitting(w.used()));
    let row = if setting.typed {
        Row::field(b, path, &setting.header, question(d, setting))
    } else {
        Row::new(path, &setting.header, question(d, setting))
    };
    let mut row = row.choosing(b, choices);
    row.former = setting.former.as_ref().map(|former| former.replace("{}", &id));
    row.value = match home.filter(|_| setting.counts_instances()) {
        Some(count) => value.unwrap_or_else(|| crate::text::count(count, "instance")),
        None => value.unwrap_or(row.value),
    };
    row.default = default.or_else(|| setting.default.clone()).unwrap_or_default();
    row.owns.extend(setting.counts_instances().then(|| format!("dataset.{id}.replication.placement")));
    let before = places::replicas(b, id);
    let dependent = dependent_settings::chosen(d, queue);
    row.ranked(if setting.more { Rank::More } else { Rank::Key }).decisive().then(move |draft, label| {
        dependent_settings::keep(draft, id, queue, &dependent)?;
        if setting.options.iter().any(|own| own.in_each_region.is_some()) {
            return place_in_each_region(draft, id, setting.options.iter().find(|own| own.label == label));
        }
        let mut counts = before.clone().unwrap_or_default();
        if let Some(own) = setting.options.iter().find(|own| own.label == label && !own.instances.is_empty()) {
            counts.retain(|_| !setting.places_all());
            counts.resize(draft.brief.region.len().max(1), 0);
            let home = counts.iter().position(|count| *count > 0).unwrap_or(0);
            counts.iter_mut().skip(home).zip(&own.instances).for_each(|(count, new)| *count = *new);
        } else if setting.fields().all(|field| !["replication.scheme", "replication.witnesses"].contains(&field)) {
            return Ok(());
        }
        if counts.is_empty() { Ok(()) } else { places::set_replicas(draft, id, &counts) }
    })
}

/// Only the option states these replicas, so they go when another one is chosen.
fn place_in_each_region(draft: &mut Draft, id: Id, option: Option<&SettingValue>) -> Result<(), Error> {
    if let Some(each) = option.and_then(|own| own.in_each_region) {
        return places::set_replicas(draft, id, &vec![each; draft.brief.region.len()]);
    }
    draft.unset(&format!("dataset.{id}.replication.voters"))
}

/// The catalogue writes "majority" for that share of the members.
fn value_for(d: &DatasetView<'_>, value: &Value) -> Value {
    let majority = d.replication().n().value.filter(|_| value.as_str() == Some("majority"));
    majority.map_or_else(|| value.clone(), |members| ((members / 2 + 1) as i64).into())
}

/// A consistency level, whose options say what they mean for these replicas.
fn level(d: &DatasetView<'_>, setting: &'static Setting) -> Row {
    let (b, id) = (d.system().written(), *d.id);
    let is_read = setting.level.as_deref() == Some("reads");
    let counts: Vec<u64> = places::replicas(b, id)
        .into_iter()
        .flatten()
        .filter(|count| *count > 0)
        .map(|count| count as u64)
        .collect_vec();
    let [reads, writes] = consistency_levels::in_use(d).unwrap_or([Level::Local(1); 2]);
    let (path, size) = (
        path_of(id, id, if is_read { "replication.quorum.reads" } else { "replication.quorum.writes" }),
        path_of(id, id, if is_read { "replication.r" } else { "replication.w" }),
    );
    let effect = |level: Level| {
        let (all, near) = (counts.iter().sum::<u64>(), counts.iter().copied().min().unwrap_or(0));
        let (size, is_remote) = match level {
            Level::Local(size) => (format!("{size} of {near}"), false),
            Level::Each(size) => (format!("{size} of {near} in each"), counts.len() > 1),
            Level::Any(size) => (format!("{size} of {all}"), size > near),
        };
        let sees = |is_same_region| level.overlap(writes, &counts, is_same_region) > 0;
        let outcome = match () {
            () if !is_read && is_remote => "Waits for another region",
            () if !is_read && level.size() == 1 => "A lost disk can lose the write",
            () if !is_read && level.size() == near => "One lost replica stops writes",
            () if !is_read => "Survives a lost replica",
            () if sees(counts.len() == 1) => "Sees every write",
            () if sees(true) => "Sees the writes of its region",
            () if is_remote => "Remote, and can miss a write",
            () => "Can miss a write",
        };
        format!("{size}. {outcome}")
    };
    let levels = setting.options.iter().filter_map(|own| Some((own, Level::named(&own.label, &counts)?)));
    let (mut levels, rare): (Vec<_>, Vec<_>) =
        levels.partition(|(_, level)| counts.len() > 1 || !matches!(level, Level::Each(_)));
    levels.extend(rare);
    let now = levels
        .iter()
        .find(|(_, level)| *level == if is_read { reads } else { writes })
        .map(|(own, _)| own.label.clone());
    let choices = levels
        .iter()
        .map(|(own, level)| Choice::new(&own.label, effect(*level)).sets(&path, &*own.label))
        .collect_vec();
    let mut row = Row::new(&path, &setting.header, question(d, setting)).choosing(b, choices);
    *if b.has(&size) && row.value.is_empty() { &mut row.value } else { &mut row.default } =
        now.or_else(|| typed::stated(b, &size)).unwrap_or_default();
    row.owns.push(size.clone());
    row.ranked(Rank::Key).decisive().then(move |draft, _| draft.unset(&size))
}

/// `is_counted` says that a setting states the instances of the first region.
fn members(d: &DatasetView<'_>, is_counted: bool, is_broker: bool) -> Vec<Row> {
    let (b, id) = (d.system().written(), *d.id);
    let (at, counts, regions) = (format!("dataset.{id}.replication"), places::replicas(b, id), places::regions(b));
    let scheme = places::scheme(b, id);
    let each = if regions.len() > 1 { " in each region" } else { "" };
    let question = match scheme {
        _ if is_counted => format!("How many instances does {id} have{each}, the primary included?"),
        Some(scheme) if scheme.is_multi_writer() || is_broker => {
            format!("What is the replication factor of {id}{each}?")
        }
        _ => format!("How many replicas of the data does {id} keep{each}, the primary included?"),
    };
    let shown = |counts: &Vec<usize>| match counts[..] {
        [only] => format!("{only}{}", if each.is_empty() { "" } else { " in all" }),
        _ if counts.iter().all(|count| *count == counts[0]) => format!("{}{each}", counts[0]),
        _ => counts.iter().zip(&regions).map(|(count, region)| format!("{count} in {region}")).collect_vec().join(", "),
    };
    let options: &[_] = match scheme {
        _ if regions.len() > 1 => &[
            ("1", "No spare within a region"),
            ("2", "One spare in each"),
            ("3", "A local majority survives one loss"),
        ],
        Some(scheme) if scheme.is_consensus() => {
            &[("1", "No spare"), ("3", "A majority survives one loss"), ("5", "A majority survives two")]
        }
        _ => &[("1", "No spare"), ("2", "One spare"), ("3", "Two spares")],
    };
    let mut rows = vec![
        Row::new(
            format!("{at}.{}", if is_counted { "voters" } else { "n" }),
            if is_counted { "Instances" } else { "Replicas" },
            question,
        )
        .showing(counts.as_ref().map(shown))
        .offers(options)
        .owning(["n", "voters", "placement"].map(|field| format!("{at}.{field}")))
        .takes(counts::expected(b), move |draft, text| {
            let text =
                if Words::new(text, "").is("no replica, no standby, none, standalone") { "1 in all" } else { text };
            // "majority" stays a majority.
            let members = |b: &Brief| {
                b.dataset
                    .get(&id)
                    .and_then(|d| d.replication.as_ref())
                    .and_then(|r| Some((r.voters? + r.witnesses.unwrap_or(0), r.w?)))
            };
            let was_majority = members(&draft.brief).is_some_and(|(all, w)| w > 1 && w == all / 2 + 1);
            places::set_replicas(
                draft,
                id,
                &counts::by_region(&draft.brief, &format!("dataset.{id}.replication.n"), text)?,
            )?;
            let now = members(&draft.brief).filter(|_| was_majority);
            now.map_or(Ok(()), |(all, _)| draft.set(&format!("dataset.{id}.replication.w"), (all / 2 + 1) as i64))
        })
        .ranked(if is_counted && (regions.len() < 2 || counts.is_none()) { Rank::Repeated } else { Rank::Key })
        .decisive(),
    ];
    if counts.is_some() && places::has_zones(b) {
        rows.push(
            super::services::zones(
                b,
                format!("{at}.placement"),
                format!("In which zone is each replica of {id}, the leader first?"),
            )
            .ranked(Rank::Shown),
        );
    }
    if regions.len() > 1 && !scheme.is_some_and(Scheme::is_multi_writer) {
        let path = format!("{at}.leader_home");
        rows.push(
            Row::field(b, &path, "Leader", format!("Where does the leader of {id} usually run?"))
                .takes("a region or a zone", move |draft, text| {
                    draft.set(&path, places::typed_zones(&draft.brief, text)?.join(""))
                })
                .more(),
        );
    }
    rows
}

fn timing(d: &DatasetView<'_>, is_replicated: bool, is_broker: bool) -> Vec<Row> {
    let (w, id, r) = (d.system(), *d.id, d.replication());
    let (b, at) = (w.written(), format!("dataset.{id}.replication"));
    let field = |field: &str, header, question: String| Row::field(b, format!("{at}.{field}"), header, question);
    let machine = Outcome::of(d, &Event::Machines(1));
    let has_leader = places::scheme(b, id).is_some_and(|scheme| !scheme.is_multi_writer());
    let reads_replicas =
        r.read_path().stated() && matches!(r.read_path().value, Some(ReadPath::Follower | ReadPath::Nearest));
    let loses = cases(d).iter().map(|case| &case.outcome).chain([&machine]).any(|outcome| outcome.lost == Lost::Recent);
    let lags = has_leader && !is_broker && (loses || reads_replicas) && is_replicated;
    let mut rows = vec![
        field("async_lag.p99", "Lag", format!("How far behind are the replicas of {id} at the peak?"))
            .offers(&[
                ("100 ms", "A replica that keeps up"),
                ("1 s", "Another region"),
                ("30 s", "Long transactions or bulk writes"),
            ])
            .when(lags),
    ];
    if has_leader && is_replicated && !is_broker {
        rows.push(
            field("replica_reads", "On replicas", format!("Which share of the reads of {id} do its replicas answer?"))
                .offers(&[("100%", "The leader only writes"), ("50%", "The leader answers the other half")])
                .more(),
        );
    }
    if has_leader && is_replicated {
        let is_manual = machine.writes == Writes::ByHand;
        let known = machine.longest_pause(d).map(|ms| crate::evaluation::numbers::outcome::pause_in_words(d, ms));
        let question = if d.is_opaque() {
            format!("How long does a failover of {id} take?")
        } else {
            format!("How long until the loss of the leader of {id} is noticed?")
        };
        let mut detect = field("failover.detect", if d.is_opaque() { "Failover" } else { "Detection" }, question)
            .when(known.is_none());
        detect.default = typed::stated(w.used(), &detect.path).unwrap_or_default();
        let whither = if r.spans_regions() && !is_manual { " in another region" } else { "" };
        let is_elected = places::scheme(b, id).is_some_and(Scheme::is_consensus);
        rows.extend([
            detect,
            field(
                "failover.promotion",
                "Promotion",
                format!("How long does it take to promote a replica of {id}{whither}?"),
            )
            .when(!is_elected && (is_manual || r.spans_regions())),
        ]);
        // An election has no promotion.
        rows.pop_if(|row| is_elected && row.value.is_empty());
        if matches!(r.arbiter(), Some(Arbiter::Coordinator | Arbiter::Monitors)) && !b.region.is_empty() {
            let row = super::services::zones(
                b,
                format!("{at}.failover.arbiter_placement"),
                format!("Where does each member of etcd, Sentinel or the like run that elects the leader of {id}?"),
            );
            rows.push(Row { header: "Arbiters", ..row }.when(b.region.len() > 1 && !is_broker));
        }
    }
    rows
}
