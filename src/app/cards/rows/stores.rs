//! The card of a database, and that of a cache.

use super::prelude::*;
use super::{goals, replication, services};
use crate::evaluation::numbers::outcome::{Event, Lost, Outcome};
use crate::model::brief::catalogue::{Ability, Kind};
use crate::model::brief::{ReadPath, Scheme, StoreProduct};
use crate::model::system::Provenance;
use crate::model::system::facts::{DatasetView, OperationView};

pub(super) fn rows(w: &System<'_>, id: Id) -> Vec<Row> {
    let Some(d) = w.dataset(&id) else { return Vec::new() };
    let examples = [
        ("PostgreSQL", "Relational, with one primary"),
        ("MySQL", "Relational, with one primary"),
        ("MongoDB", "Documents, in a replica set"),
        ("DynamoDB", "Keys and values, run by AWS"),
    ];
    let mut rows = vec![
        super::product::row(w.written(), id, &examples),
        consistency(&d),
        super::proposals::replicas(w.written(), id),
    ];
    rows.extend(replication::rows(&d, None));
    rows.extend(stance(&d));
    rows.extend(d.partitioning().stated().candidates().is_some().then(|| super::proposals::shard_key(w.written(), id)));
    rows.extend(shards(&d));
    rows.extend(supply(&d).into_iter().map(|row| row.drawn(View::Capacity)));
    rows.extend(backup(&d).into_iter().map(|row| row.drawn(View::Capacity)));
    rows.extend(own_goals(w, id));
    rows
}

fn kind(d: &DatasetView<'_>) -> Kind {
    d.stated().product().map_or(Kind::Other, StoreProduct::kind)
}

fn has_nodes(d: &DatasetView<'_>) -> bool {
    !d.stated().product().is_some_and(|product| product.can(Ability::NoInstances))
}

fn consistency(d: &DatasetView<'_>) -> Row {
    let (b, id) = (d.system().written(), *d.id);
    let read = d.operations().find(OperationView::reads).map_or("read", |own| own.id.text());
    let at = format!("dataset.{id}.operation.{read}");
    let choice = |label, effect, value: Value| Choice::new(label, effect).sets(format!("{at}.consistency"), value);
    let choices = vec![
        choice("the latest write", "Linearizable: a balance, or stock", "linearizable".into())
            .or("strong, linearizable, strongly consistent, strong consistency"),
        choice("their own writes", "Read-your-writes: a profile, or a cart", vec!["ryw"].into())
            .or("ryw, read your writes, read own writes, read your own writes, session"),
        choice("may be stale", "Eventual: a feed, or a report", "eventual".into())
            .or("eventual, eventually consistent, eventual consistency, stale is fine, stale is ok"),
    ];
    let row = Row::new(
        format!("{at}.consistency"),
        "Readers see",
        match b.cache.iter().find(|(_, cache)| cache.store.as_deref() == Some(&id)) {
            Some((cache, _)) => format!("What must the readers of {id} see, also through {cache}?"),
            None => format!("What must the readers of {id} see, whatever its settings are?"),
        },
    )
    .choosing(b, choices)
    .within(&at, &[("kind", "read")]);
    let row = if d.operations().next().is_some() {
        row
    } else {
        row.within(&format!("dataset.{id}.operation.write"), &[("kind", "write")])
    };
    row.ranked(Rank::Key).drawn(View::Replicas)
}

/// The CAP stance. The one that the settings give is recommended.
fn stance(d: &DatasetView<'_>) -> Option<Row> {
    let (b, id, r) = (d.system().written(), *d.id, d.replication());
    let choice = |label, effect, values: [&str; 3]| {
        let fields = ["cap_on_partition", "pacelc_else", "degraded_mode"].into_iter().zip(values);
        fields.fold(Choice::new(label, effect), |choice, (field, value)| {
            choice.sets(format!("dataset.{id}.{field}"), value)
        })
    };
    let choices = vec![
        choice("CP", "Rejects; consistency first", ["CP", "EC", "reject"]).or("consistent, consistency"),
        choice("CP, fast", "Rejects; otherwise latency first", ["CP", "EL", "reject"]),
        choice("AP", "Serves stale data; latency first", ["AP", "EL", "stale_serve"]).or("available, availability"),
    ];
    let is_replicated = places::replicas(b, id).is_some_and(|counts| counts.iter().sum::<usize>() > 1)
        || !has_nodes(d) && d.operations().next().is_some();
    let reads_replicas =
        r.read_path().stated() && matches!(r.read_path().value, Some(ReadPath::Follower | ReadPath::Nearest));
    let follows = places::scheme(b, id).and_then(|scheme| match () {
        () if d.write_majority(&mut Provenance::new()).is_some() && !reads_replicas => Some("CP"),
        () if scheme.is_multi_writer() => {
            (r.counts_in_region() || r.w().value == Some(1) || scheme != Scheme::LeaderlessQuorum)
                .then_some("AP")
                .filter(|_| r.stated().quorum().is_none())
        }
        () if Outcome::of(d, &Event::Isolated).lost != Lost::Nothing => None,
        () if reads_replicas || Outcome::of(d, &Event::Machines(1)).lost == Lost::Recent => Some("CP, fast"),
        () => Some("CP"),
    });
    let question = format!("What does a cut-off replica of {id} do with a request?");
    let row = Row::new(format!("dataset.{id}.cap_on_partition"), "CAP stance", question).choosing(b, choices);
    (!d.is_cache()).then(|| row.recommends(follows.filter(|_| is_replicated)).when(is_replicated).drawn(View::Replicas))
}

fn shards(d: &DatasetView<'_>) -> Vec<Row> {
    let (b, id) = (d.system().written(), *d.id);
    let at = format!("dataset.{id}.partitioning");
    let has_ring = matches!(kind(d), Kind::WideColumn | Kind::DistributedSql);
    let is_split = *d.partitioning().stated().shards() > Some(1);
    let mut rows = vec![
        Row::field(b, format!("{at}.shards"), "Shards", format!("Into how many shards is {id} split?"))
            .offers(&[("1", "Each replica has all the data"), ("4", "Each has a quarter, if the keys are even")])
            .when(has_nodes(d) && !has_ring && kind(d) != Kind::Coordination)
            .decisive(),
        nodes(b, id, "Nodes", format!("How many nodes does {id} have in all?"))
            .when(has_nodes(d) && (has_ring || kind(d) == Kind::Search)),
    ];
    rows.extend(key(
        d.system(),
        id,
        is_split || has_ring && b.has(&format!("{at}.nodes")) || kind(d) == Kind::KeyValue,
    ));
    rows.into_iter().map(|row| row.drawn(View::Partitions)).collect_vec()
}

pub(super) fn nodes(b: &Brief, id: Id, header: &str, question: String) -> Row {
    let path = format!("dataset.{id}.partitioning.nodes");
    Row::field(b, &path, header, question).takes("a number", move |draft, text| {
        let mut words = Words::new(text, "a number");
        // Unlike a number of replicas, one number alone is the total.
        if words.remove_scope().is_none() && words.rest().iter().filter(|token| token.number.is_some()).count() < 2 {
            return draft.enter(&path, text);
        }
        draft.set(&path, counts::by_region(&draft.brief, &path, text)?.iter().sum::<usize>() as i64)
    })
}

/// The workload with the highest rate among those that reach a part.
pub(super) fn main_workload(w: &System<'_>, part: Id) -> Option<Id> {
    let b = w.written();
    let consumers = b
        .queue
        .iter()
        .filter(|(id, _)| **id == part || parts::broker(b, **id) == part)
        .filter_map(|(_, own)| own.on.as_deref());
    let consumers: Vec<&str> = consumers.collect_vec();
    let reaches = |place: usize| {
        w.graph.reach[place].datasets.contains(&part) || consumers.iter().any(|own| w.graph.reaches(place, own))
    };
    let all = b.workload.iter().enumerate().filter(|(place, _)| reaches(*place));
    all.min_by_key(|(_, (_, own))| std::cmp::Reverse(own.rate_peak.map(|rate| rate.get() as u64)))
        .map(|(_, (id, _))| *id)
}

/// The size of the requests that reach a part, as an option for that of its items.
pub(super) fn request_size(w: &System<'_>, id: Id) -> Option<Choice> {
    let size = typed::stated(w.written(), &format!("workload.{}.req_bytes.p50", main_workload(w, id)?))?;
    Some(Choice::new(size, "As large as a request"))
}

/// The key of the shards or partitions, and the share of its largest value.
pub(super) fn key(w: &System<'_>, id: Id, matters: bool) -> Vec<Row> {
    let (b, at) = (w.written(), format!("dataset.{id}.partitioning"));
    let has_key = b.has(&format!("{at}.shard_key"));
    let mut rows = vec![
        Row::field(b, format!("{at}.shard_key"), "Key", format!("Which field decides where an item of {id} goes?"))
            .takes("a name, such as tenant_id", move |draft, text| {
                draft.enter(&format!("dataset.{id}.partitioning.shard_key"), super::shard_key::columns(text)?)
            })
            .when(matters)
            .decisive(),
    ];
    if let Some(workload) = main_workload(w, id).filter(|_| has_key) {
        let at = format!("workload.{workload}.skew");
        let shown = typed::stated(b, &format!("{at}.kind")).map(|kind| match &*kind {
            "uniform" => "even".to_owned(),
            "single key" => typed::stated(b, &format!("{at}.hot_share")).unwrap_or(kind),
            _ => kind,
        });
        let row = Row::new(&at, "Largest key", format!("Which share of the load of {id} has its largest key?"))
            .showing(shown);
        rows.push(
            row.offers(&[("even", "No key stands out"), ("5%", "A large customer"), ("20%", "One that dominates")])
                .takes("a percentage", move |draft, text| {
                    let words = Words::new(text, "a percentage, or the rate at the peak");
                    if words.clone().is("even, evenly, uniform, none, no hot key") {
                        return draft.set(&at, toml::Table::from_iter([("kind".to_owned(), "uniform".into())]));
                    }
                    draft.set(&format!("{at}.kind"), "single_key")?;
                    let path = format!("{at}.hot_share");
                    let Some(rate) = typed::rate(&words) else { return draft.enter_words(&path, words) };
                    let share = draft.share_of_peak(workload, rate?)?;
                    draft.enter(&path, &format!("{}%", 100.0 * share))
                }),
        );
    }
    let orders = [
        ("random", "random_id", "Hashed, or a random id"),
        ("by time", "timestamp_prefix", "New items share one range"),
        ("counting up", "auto_increment", "New items share one range"),
    ];
    rows.extend(has_key.then(|| {
        Row::field(b, format!("{at}.key_shape"), "Key order", format!("In which order do the keys of {id} arrive?"))
            .words(b, &orders)
            .more()
    }));
    rows
}

/// How full it is.
fn supply(d: &DatasetView<'_>) -> Vec<Row> {
    let (b, id) = (d.system().written(), *d.id);
    let at = format!("dataset.{id}");
    let field = |field: &str, header, question: String| Row::field(b, format!("{at}.{field}"), header, question);
    let has = |field: &str| b.has(&format!("{at}.{field}"));
    let is_spread =
        has("partitioning.nodes") || places::replicas(b, id).is_some() || *d.partitioning().stated().shards() > Some(1);
    let whose = if is_spread { format!("one node of {id}") } else { id.to_string() };
    let medium = if kind(d) == Kind::InMemory { "Memory" } else { "Disk" };
    let is_by_item = matches!(kind(d), Kind::KeyValue | Kind::WideColumn | Kind::Document) && has("size")
        || kind(d) == Kind::KeyValue
        || has("retention");
    vec![
        field("size", "Size", format!("How much data does {id} hold, without replicas?")).decisive(),
        field("retention", "Retention", format!("How long does {id} keep an item?"))
            .expecting("a duration, such as 90 days")
            .ranked(match kind(d) {
                Kind::Analytics | Kind::Search => Rank::Main,
                Kind::KeyValue if has("item_bytes") => Rank::Main,
                Kind::WideColumn if has("replication") && has("size") => Rank::Shown,
                Kind::WideColumn if has("replication") => Rank::Main,
                _ => Rank::More,
            }),
        field("item_bytes.p50", "Item size", format!("How large is a row or an item of {id}?"))
            .expecting("a size, such as 2 kB")
            .when(is_by_item)
            .offering(request_size(d.system(), id)),
        field("disk", medium, format!("How much {} does one node of {id} have?", medium.to_lowercase()))
            .when(has_nodes(d) && (has("size") || has("retention"))),
        growth(b, id).when(has("disk") && !has("retention")),
        services::capacity(
            b,
            &at,
            ("node_capacity", is_spread),
            format!("How many reads and writes can {whose} handle?"),
        )
        .when(kind(d) != Kind::Objects),
        field("partitioning.shard_cap.rps_w", "Write limit", format!("How many writes can one shard of {id} handle?"))
            .more(),
        field("max_connections", "Connections", format!("How many connections does {id} accept?"))
            .offers(&[("100", "The default of PostgreSQL"), ("151", "The default of MySQL")])
            .when(kind(d) == Kind::Relational),
        field("latency.p50", "Query time", format!("How long does {id} usually take to answer?")).more(),
        field("availability", "Uptime", format!("Which availability does the store {id} have today?")).more(),
        field(
            "replication.log_size",
            "Log size",
            format!("How much log (oplog, WAL) does {id} keep for a reader that is behind?"),
        )
        .more(),
        field("replication.log_rate", "Log rate", format!("How fast does {id} write that log?"))
            .expecting("a rate, such as 10 GB/h")
            .when(has("replication.log_size")),
    ]
}

/// Also takes a share of its size: `50% a year`.
fn growth(b: &Brief, id: Id) -> Row {
    let path = format!("dataset.{id}.growth");
    Row::field(b, &path, "Growth", format!("How fast does the data of {id} grow?")).takes(
        typed::expected(&path),
        move |draft, text| {
            let mut words = typed::words(&path, text);
            let size = draft.brief.dataset.get(&id).and_then(|d| d.size);
            let Some((share, period)) = words.split("%") else { return draft.enter_words(&path, words) };
            let size = size.ok_or_else(|| Error::Syntax("a percentage needs the size first".to_owned()))?;
            let percent = Words::new("%", "");
            let share = typed::share(share.with(&[share.rest(), percent.rest()].concat()))?;
            let added = crate::text::number::rounded(share * size.get() / 1e9, 6);
            let added = Words::new(&format!("{added} GB{}", if period.is_done() { "/y" } else { "" }), "");
            draft.enter_words(&path, period.with(&[added.rest(), period.rest()].concat()))
        },
    )
}

pub(super) fn backup(d: &DatasetView<'_>) -> Vec<Row> {
    let (b, id) = (d.system().written(), *d.id);
    let at = format!("dataset.{id}.backup");
    let [kind, interval] = ["kind", "interval"].map(|field| format!("{at}.{field}"));
    let is_taken = typed::stated(b, &kind).is_some_and(|kind| kind != "none");
    let choices = vec![
        Choice::new("point in time", "Restores to any moment")
            .sets(&kind, "pitr")
            .or("pitr, continuous, point-in-time recovery"),
        Choice::new("daily", "A snapshot; a restore loses up to a day").sets(&kind, "snapshot").sets(&interval, "1d"),
        Choice::new("none", "Replicas copy a deletion by mistake too")
            .sets(&kind, "none")
            .or("no, no backup, no backups, not backed up"),
    ];
    let shown = typed::stated(b, &interval).map(|time| format!("every {time}")).or_else(|| typed::stated(b, &kind));
    let row = Row::new(&kind, "Backup", format!("How is the data of {id} backed up?")).showing(shown).takes(
        "the time between snapshots, such as 6 h",
        move |draft, text| {
            let mut words = Words::new(text, "the time between snapshots, such as 6 h, or PITR");
            let keeps_log = words.remove(
                "pitr, point in time, point in time recovery, continuous, wal, wal archiving, wal archive, binlog, oplog",
            );
            words.remove("snapshot, backup, base backup, dump, pg dump, full, automated, automatic, enabled");
            if keeps_log {
                words.remove("+, and, with, plus");
                words.remove_punctuation();
                // With the log, the time between snapshots does not limit the loss. `7 days` would be a retention.
                if !words.is_done() {
                    let is_interval = words.clone().take("every, hourly, daily, nightly, weekly");
                    typed::read(&interval, words)?;
                    if !is_interval {
                        return Err(Error::unexpected(text, "only the kind of backup; no row states its retention"));
                    }
                    draft.readings.push("With the log, the time between snapshots changes no result.".to_owned());
                }
                draft.set(&kind, "pitr")?;
                return draft.unset(&interval);
            }
            draft.set(&kind, "snapshot")?;
            draft.enter_words(&interval, words)
        },
    );
    vec![
        row.choosing(b, choices).when(!d.is_cache()).decisive(),
        Row::field(b, format!("{at}.restore_time"), "Restore", format!("How long does a restore of {id} take?"))
            .expecting("a duration, such as 2 h")
            .when(is_taken),
    ]
}

/// An RPO and an RTO that differ from those of the other stores.
pub(super) fn own_goals(w: &System<'_>, id: Id) -> [Row; 2] {
    [
        ("rpo", "Own RPO", format!("How much acknowledged data may {id} lose, as a time?")),
        ("rto", "Own RTO", format!("Within which time must {id} be usable again?")),
    ]
    .map(|(field, header, question)| {
        let (path, common) = (format!("dataset.{id}.{field}"), goals::common(w, field));
        let row = Row::field(w.written(), &path, header, question)
            .takes("a duration", move |draft, text| draft.enter(&path, goals::as_limit(text)));
        match common {
            Some(common) if common == row.value => row.ranked(Rank::Repeated),
            Some(common) if goals::durable(w).contains(&id) => row.offers(&[(&common, "As for the other stores")]),
            _ => row.more(),
        }
    })
}

pub(super) fn of_cache(w: &System<'_>, id: Id) -> Vec<Row> {
    let b = w.written();
    let field = |field: &str, header, question: String| Row::field(b, format!("cache.{id}.{field}"), header, question);
    let is_called = b.call.values().any(|call| call.to.as_deref() == Some(&id)) && parts::holders(b).contains(&id);
    let mut rows = Vec::from_iter(is_called.then(|| {
        super::product::row(
            b,
            id,
            &[("Redis", "Can have replicas"), ("Memcached", "No replicas"), ("ElastiCache", "Run by AWS")],
        )
    }));
    rows.extend([
        field("hit_ratio", "Hit ratio", format!("Which share of the reads does {id} answer?")).offers(&[
            ("80%", "Empty, it sends 5 times the reads to its store"),
            ("90%", "10 times"),
            ("99%", "100 times"),
        ]),
        field("ttl", "TTL", format!("After which time does an entry of {id} expire?")).offers(&[
            ("1 min", "Stale for up to a minute"),
            ("1 h", "Stale for up to an hour"),
            ("unlimited", "Until it is evicted or replaced"),
        ]),
        field("invalidation", "On a write", format!("What does a write do to its entry in {id}?")).words(
            b,
            &[
                ("nothing", "none", "Reads are stale until the TTL"),
                ("deletes it", "on_write", "Or replaces it: an invalidation"),
                ("new version", "versioned", "Each read checks the version"),
            ],
        ),
        field("stampede_guard", "Coalescing", format!("Do concurrent misses of one entry of {id} share a fetch?"))
            .words(
                b,
                &[("yes", "single_flight", "One fetch for each entry"), ("no", "none", "Each miss reaches the store")],
            ),
    ]);
    if let Some(d) = w.dataset(&id).filter(|_| parts::holders(b).contains(&id)) {
        rows.push(Row::field(
            b,
            format!("dataset.{id}.partitioning.shards"),
            "Shards",
            format!("Over how many nodes are the entries of {id} split?"),
        ));
        // A cache can lose its entries, so only the number of its nodes matters at first.
        rows.extend(
            replication::rows(&d, None)
                .into_iter()
                .enumerate()
                .map(|(place, row)| if place > 0 && row.is_visited() { row.more() } else { row }),
        );
    }
    rows
}
