//! The load and the objectives of one entry, and the failures that the system must survive.

use super::prelude::*;
use crate::model::brief::{FailureMode, Sli};
use crate::text::number::exact_percent;

/// Those of a brief, or a new one for services without any, as after an import.
pub(in crate::app::cards) fn workloads(b: &Brief) -> impl Iterator<Item = Id> {
    b.workload.keys().copied().chain((b.workload.is_empty() && !b.service.is_empty()).then(|| Id::from("clients")))
}

/// Its entry, unless another workload enters there too.
pub(in crate::app::cards) fn name(b: &Brief, workload: Id) -> Id {
    let entry = b.workload.get(&workload).and_then(|own| own.entry_service.as_ref());
    let is_alone = b.workload.values().filter(|own| own.entry_service.as_ref() == entry).count() == 1;
    entry.filter(|_| is_alone).map_or(workload, |entry| entry.id)
}

pub(super) fn rows(w: &System<'_>, id: Id) -> Vec<Row> {
    let (b, at) = (w.written(), format!("workload.{id}"));
    let entry =
        (!b.has(&format!("{at}.entry_service"))).then(|| parts::entry(b)).flatten().filter(|_| b.workload.len() < 2);
    let name = match b.workload.get(&id).and_then(|own| own.entry_service.as_ref()) {
        Some(shared) if shared.id != name(b, id) => Id::from(&*format!("{} ({id})", shared.id)),
        _ => entry.unwrap_or_else(|| name(b, id)),
    };
    let field = |field: &str, header, question: String| Row::field(b, format!("{at}.{field}"), header, question);
    let available = objective_at(b, id, Sli::Availability, "available");
    let has_burst = b.workload.get(&id).and_then(|own| own.burst.as_ref()?.ratio) > Some(1.0);
    let is_queued = !b.queue.is_empty() && b.has(&format!("{at}.rate_peak"));
    let with_peak = if b.has(&format!("{at}.rate_peak")) { Rank::Shown } else { Rank::More };
    let mut length = field(
        "burst.length",
        if has_burst { "Burst lasts" } else { "Peak lasts" },
        format!("For how long does {name} get its highest load?"),
    );
    length.identity.push((format!("{at}.burst.ratio"), 1.into()));
    let mut rows = vec![
        field("rate_peak", "Peak load", format!("How many requests or events reach {name} at the peak?"))
            .offers(&[
                ("100/s", "360,000 an hour"),
                ("1,000/s", "3.6 million an hour"),
                ("10,000/s", "36 million an hour"),
            ])
            .expecting("a rate, such as 20k/s or 300/min")
            .then(move |draft, _| {
                let peak = typed::stated(&draft.brief, &format!("workload.{id}.rate_peak")).unwrap_or_default();
                if peak.ends_with("/d") {
                    draft
                        .readings
                        .push("Read as spread evenly over the day; a real peak is usually higher.".to_owned());
                }
                Ok(())
            })
            .ranked(Rank::Key),
        field("rate_avg", "Mean load", format!("How many reach {name} on average?")).ranked(if is_queued {
            Rank::Main
        } else {
            with_peak
        }),
        length.expecting("a duration, such as 10 min").when(has_burst || is_queued),
        super::write_share::row(b, id, name),
        Row::field(
            b,
            format!("{available}.objective"),
            "Availability",
            format!("Which share of the requests to {name} must succeed?"),
        )
        .offers(&[
            ("99.9%", "43 min of downtime in 30 days"),
            ("99.95%", "22 min"),
            ("99.99%", "4.3 min, too short for a person to react"),
        ])
        .within(&available, &[("workload", &id), ("sli", "availability")])
        .owning([available])
        .settling("goal")
        .settling(format!("{at}.objective"))
        .ranked(Rank::Key),
        threshold(b, id, Sli::Latency, "Latency", format!("Within which time must {name} answer 99% of them?"))
            .offers(&[
                ("100 ms", "Little room for a call to another region"),
                ("300 ms", "An interactive API"),
                ("1 s", "A page, or a call to a provider"),
            ])
            .expecting("a duration, or p95 200 ms"),
    ];
    // A row that Enter passes would stand between an answer and the next question.
    if b.queue.is_empty() {
        rows[1..].rotate_left(1);
    }
    rows.extend(super::calls::shares(w, id).filter(|_| b.has(&format!("{at}.rate_peak"))));
    if workloads(b).next() == Some(id) {
        rows.extend(of_system(w));
    }

    rows.extend([
        field("burst.ratio", "Burst", format!("How many times its peak does {name} get in a burst?"))
            .ranked(if has_burst { Rank::Shown } else { Rank::Repeated }),
        field("growth", "Growth", format!("How much does the load of {name} grow in a year?"))
            .expecting("a percentage, or 2x")
            .ranked(with_peak),
        field("req_bytes.p50", "Request size", format!("How large is a request or an event at {name}?"))
            .expecting("a size, such as 1 kB")
            .more(),
        field("deadline", "Deadline", format!("After which time do the clients of {name} give up?")).more(),
        field("attempts", "Attempts", format!("How often does a client of {name} try a request, the first included?"))
            .offers(&[("1", "No retry"), ("3", "Two retries, as in many SDKs")])
            .more(),
        Row::new(format!("{at}.entry_service"), "Name", format!("What does the document call the traffic of {name}?"))
            .showing(Some(id.to_string()))
            .takes("a name, such as users or events", move |draft, text| {
                let [name] = &typed::names(text)?[..] else {
                    return Err(Error::unexpected(text, "one name; list kinds of request on the first card"));
                };
                draft.rename(&format!("workload.{id}"), name)
            })
            .owning([])
            .ranked(Rank::Repeated),
    ]);
    rows.push(clients(b, id, name).when(is_for_regions(b)));
    if b.region.len() > 1 {
        rows.extend([field("pinned", "Pinned", format!("Does each user of {name} stay in one region?"))
            .words(b, &[("yes", "true", "Until that region fails"), ("no", "false", "A request can reach any region")])
            .more()]);
    }
    for row in rows.iter_mut().filter(|row| row.path.starts_with("workload.") || row.path.starts_with("slo.")) {
        row.identity.splice(0..0, entry.map(|entry| (format!("{at}.entry_service"), entry.text().into())));
    }
    rows
}

pub(super) fn is_for_regions(b: &Brief) -> bool {
    crate::app::cards::trigger(b) == Some(crate::model::brief::Trigger::MultiRegion)
}

fn clients(b: &Brief, id: Id, name: Id) -> Row {
    let shares = b.workload.get(&id).and_then(|own| own.client_regions.as_ref());
    let shown = shares.map(|all| {
        all.0.iter().map(|(region, share)| format!("{region} {}", exact_percent(share.get()))).collect_vec()
    });
    let regions =
        Some(places::regions(b)).filter(|all| all.len() > 1).unwrap_or_else(|| vec!["us-east-1", "eu-west-1"]);
    Row::new(
        format!("workload.{id}.client_regions"),
        "Clients",
        format!("Which share of the clients of {name} is in each region?"),
    )
    .showing(shown.map(|all| all.join(", ")))
    .takes(format!("{} 60%, {} 40%", regions[0], regions[1]), move |draft, text| {
        // `60/40` is in the order of the regions.
        let numbers: Vec<&str> = text.split(['/', ':']).map(|share| share.trim().trim_end_matches('%')).collect_vec();
        let names = places::regions(&draft.brief);
        let is_bare = numbers.len() == names.len() && numbers.iter().all(|share| share.parse::<f64>().is_ok());
        let named =
            names.iter().zip(&numbers).map(|(region, share)| format!("{region} {share}%")).collect_vec().join(", ");
        let shares = crate::model::system::clients::read_shares(&draft.brief, if is_bare { &named } else { text })
            .map_err(|why| Error::malformed(text, why))?;
        draft.set(&format!("workload.{id}.client_regions"), shares)
    })
}

/// The objective of a workload for an indicator, or the place for a new one.
fn objective_at(b: &Brief, workload: Id, sli: Sli, name: &str) -> String {
    let stated = b
        .slo
        .iter()
        .find(|(_, slo)| slo.workload.as_deref() == Some(&workload) && slo.sli.unwrap_or(Sli::Availability) == sli);
    let name = if b.workload.len() > 1 { format!("{}-{name}", self::name(b, workload)) } else { name.to_owned() };
    format!("slo.{}", stated.map_or_else(|| parts::free_id(b, "slo", &name), |(id, _)| id.to_string()))
}

/// A time that 99% stay within, unless another percentile is typed.
pub(super) fn threshold(b: &Brief, workload: Id, sli: Sli, header: &str, question: String) -> Row {
    let at = objective_at(b, workload, sli, if sli == Sli::Latency { "fast" } else { "fresh" });
    let share = typed::stated(b, &format!("{at}.objective")).filter(|share| share != "99%");
    let prefix = share.map_or_else(String::new, |share| format!("p{} ", share.trim_end_matches('%')));
    Row::new(format!("{at}.threshold"), header, question)
        .showing(typed::stated(b, &format!("{at}.threshold")).map(|time| prefix + &time))
        .within(&at, &[("workload", &workload), ("sli", sli.word())])
        .owning([at.clone()])
        .takes("a duration", move |draft, text| {
            let mut words = Words::new(text, "a duration, or p95 200 ms");
            let share = percentile(&mut words)?.unwrap_or(99.0);
            draft.enter(&format!("{at}.objective"), &format!("{share}%"))?;
            draft.enter_words(&format!("{at}.threshold"), words)
        })
}

/// Removes `p95`, `at the 95th percentile` or `for 95% of requests`, and returns the 95.
fn percentile(words: &mut Words) -> Result<Option<f64>, Error> {
    let mut found = None;
    let mut kept = Vec::new();
    let mut rest = words.rest();
    while let [first, behind @ ..] = rest {
        let mut after = words.with(behind);
        let is_share = first.number.is_some() && after.take("%, th, th percentile, percentile");
        rest = &rest[rest.len() - after.rest().len()..];
        match if is_share { first.number } else { first.percentile() } {
            Some(_) if found.is_some() => return Err(Error::malformed(&first.typed, "a row takes one percentile")),
            Some(share) => found = Some(share),
            None => kept.push(first.clone()),
        }
    }
    *words = words.with(&kept);
    if found.is_some() {
        words.remove("at the, @, for, in, of requests, of the requests, of them, of messages");
        words.remove_last("at");
    }
    Ok(found)
}

fn of_system(w: &System<'_>) -> Vec<Row> {
    let b = w.written();
    let mut rows = vec![super::losses::row(b)];
    if let Some((id, _)) = b.failure.iter().find(|(_, own)| own.mode == Some(FailureMode::RegionLoss)) {
        let question = "How long until the loss of a region is noticed and the switch begins?";
        rows.push(
            Row::field(b, format!("failure.{id}.detect"), "Noticed in", question)
                .offers(&[("1 min", "Health checks"), ("15 min", "A person is paged")]),
        );
    }
    let rpo = [
        ("0 s", "Needs synchronous replication"),
        ("1 min", "Allows asynchronous replicas"),
        ("1 day", "Allows a nightly backup"),
    ];
    let rto = [
        ("1 min", "Needs an automatic failover"),
        ("15 min", "A person can promote a replica"),
        ("4 h", "Leaves time for a restore"),
    ];
    rows.extend(
        recovery(w, "rpo", "RPO", "How much acknowledged data may a failure lose, as a time?")
            .map(|row| row.offers(&rpo)),
    );
    rows.extend(
        recovery(w, "rto", "RTO", "Within which time must the data be usable again?").map(|row| row.offers(&rto)),
    );
    let tiers = [
        ("tier 0", "tier0", "Money or safety is at risk"),
        ("tier 1", "tier1", "Users cannot work"),
        ("tier 2", "tier2", "One feature is degraded"),
        ("tier 3", "tier3", "Internal work is delayed"),
    ];
    rows.push(Row::field(b, "brief.criticality", "Impact", "How bad is an outage of an hour?").words(b, &tiers));
    rows
}

/// The stores whose data cannot be rebuilt from another.
pub(super) fn durable(w: &System<'_>) -> Vec<Id> {
    let is_index =
        |product: crate::model::brief::StoreProduct| product.kind() == crate::model::brief::catalogue::Kind::Search;
    let own = w.datasets().filter(|d| {
        !d.is_cache() && d.stated().system_of_record().unwrap_or(!d.stated().product().is_some_and(is_index))
    });
    own.map(|d| *d.id).collect_vec()
}

/// The RPO or the RTO that the card of the goals shows.
pub(super) fn common(w: &System<'_>, field: &str) -> Option<String> {
    durable(w).iter().find_map(|id| typed::stated(w.written(), &format!("dataset.{id}.{field}")))
}

/// One value for all stores that have no other.
fn recovery(w: &System<'_>, field: &str, header: &str, question: &str) -> Option<Row> {
    let value = common(w, field);
    let follows = |path: &String| typed::stated(w.written(), path).is_none_or(|own| Some(own) == value);
    let paths: Vec<String> = durable(w).iter().map(|id| format!("dataset.{id}.{field}")).filter(follows).collect_vec();
    let some = if paths.iter().all(|path| w.written().has(path)) { "" } else { " for some stores" };
    let row = Row::new(paths.first()?, header, question).showing(value.map(|value| value + some)).owning(paths.clone());
    Some(
        row.takes("a duration", move |draft, text| paths.iter().try_for_each(|path| draft.enter(path, as_limit(text)))),
    )
}

/// For a loss or an outage, "none" is the strictest limit, and not the lack of one.
pub(super) fn as_limit(text: &str) -> &str {
    let is_none = Words::new(text, "").is("none, no, nothing, never, no loss, no data loss, no downtime");
    if is_none { "0s" } else { text }
}
