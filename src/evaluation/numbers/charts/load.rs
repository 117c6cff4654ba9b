//! Queue wait by utilisation, and the hottest shard by the number of shards.

use super::{Chart, Drawn, Here, Limit, Line, Picture, Unit, axis, log_axis, quick, reaches, steps};
use crate::evaluation::numbers::partitioning::hottest_writes;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::queues::pool;
use crate::formulas::queueing::mmc;
use crate::formulas::zipf;
use crate::text;

/// Queue wait by utilisation.
pub(super) static WAIT: Chart = Chart {
    id: "wait",
    title: "Queue wait at {} by utilisation",
    kind: "service",
    number: "D28",
    x: axis("utilisation", Unit::Share),
    y: axis("wait", Unit::Ms),
    cell: None,
    slow: false,
    key: quick,
    draw: wait,
};

/// The wait grows without bound towards full utilisation, so the lines end before it.
const END: f64 = 0.95;

fn wait(w: &System<'_>, at: &FieldRef, count: u32) -> Option<Picture> {
    let name = at.id.as_deref()?;
    let s = w.service(name)?;
    let p = pool(&s, &mut Provenance::new())?;
    let full = f64::from(p.servers) * 1000.0 / p.service;
    if !full.is_finite() {
        return None;
    }
    let (mut mean, mut p99) = (Vec::new(), Vec::new());
    for utilisation in steps(0.0, END, count) {
        let (m, p) = if utilisation > 0.0 {
            let queue = mmc(utilisation * full, p.service, p.servers).ok()?;
            (queue.mean_wait_ms, queue.wait_percentile_ms(0.99).ok()?)
        } else {
            (0.0, 0.0)
        };
        mean.push((utilisation, m));
        p99.push((utilisation, p));
    }
    let now = p.arrivals / full;
    let at_peak = p.queue.as_ref().ok().and_then(|q| q.wait_percentile_ms(0.99).ok());
    let service = w.graph.index.get(name).copied();
    let timeouts = w.calls().enumerate().filter(|(i, _)| w.graph.ends[*i].map(|(_, to)| to) == service);
    let timeouts = timeouts.filter_map(|(_, c)| match c.stated().timeout() {
        Some(Or::A(timeout)) => Some(timeout.get()),
        _ => None,
    });
    // A timeout far above the lines would flatten them.
    let most = p99.last().map_or(0.0, |p| p.1);
    let timeout = timeouts.min_by(f64::total_cmp);
    let limit = timeout.filter(|t| *t <= 2.0 * most).map(|value| Limit { value, name: "timeout of the caller" });
    let (show, peak) = (|ms: f64| Unit::Ms.show(ms), Unit::Share.show(now));
    let result = match (at_peak, limit.as_ref().and_then(|l| reaches(&p99, l.value).map(|x| (x, l.value)))) {
        (None, _) => format!("{name} is overloaded at the peak: it needs {peak} of its capacity."),
        (Some(_), Some((x, timeout))) => {
            let x = Unit::Share.show((x * 100.0).floor() / 100.0);
            format!(
                "Above {x} utilisation, 1 in 100 requests times out in the queue ({}). Peak: {peak}.",
                show(timeout)
            )
        }
        (Some(_), None) => match reaches(&p99, p.service) {
            Some(x) => {
                let x = Unit::Share.show((x * 100.0).floor() / 100.0);
                format!("Requests start to queue above {x} utilisation. Peak: {peak}.")
            }
            None => format!("Requests hardly queue, even at {} utilisation. Peak: {peak}.", Unit::Share.show(END)),
        },
    };
    let here = p.queue.as_ref().ok().filter(|_| now <= END);
    let here = here.map(|q| Here { x: now, y: q.mean_wait_ms, text: format!("peak {peak}") });
    let used = match (at_peak, &limit) {
        (None, _) => now.max(1.01),
        (Some(ms), Some(limit)) => ms / limit.value,
        (Some(_), None) => 0.0,
    };
    let servers = text::count(p.servers, "server");
    Some(Picture {
        at: *at,
        result,
        drawn: Drawn::Lines(vec![
            Line { name: "1 in 100 waits longer".to_owned(), points: p99 },
            Line { name: "mean".to_owned(), points: mean },
        ]),
        here,
        limit,
        used,
        notes: vec![format!("{servers} with one shared queue; requests arrive at random.")],
    })
}

/// Hottest shard by the number of shards.
pub(super) static SHARDS: Chart = Chart {
    id: "shard-load",
    title: "Writes to the hottest shard of {} by shard count",
    kind: "dataset",
    number: "D36",
    x: log_axis("shards", Unit::Count),
    y: log_axis("writes", Unit::PerSecond),
    cell: None,
    slow: false,
    key: quick,
    draw: shards,
};

fn shards(w: &System<'_>, at: &FieldRef, count: u32) -> Option<Picture> {
    let name = at.id.as_deref()?;
    let d = w.dataset(name)?;
    let p = d.partitioning();
    let now = (*p.stated().shards())?;
    let hot = hottest_writes(w, &d, &mut Provenance::new())?;
    let share = hot.share / hot.salts as f64;
    // Doubled from one shard on, to eight times the present number.
    let last = 12.min(64 - now.saturating_mul(8).max(16).leading_zeros() - 1);
    let mut counts: Vec<u64> =
        steps(0.0, f64::from(last), count.min(last)).map(|i| 1 << i.round() as u32).collect_vec();
    if let Err(place) = counts.binary_search(&now) {
        counts.insert(place, now);
    }
    let (mut hottest, mut mean) = (Vec::new(), Vec::new());
    let (mut floor, mut here) = (0.0, None);
    for s in counts {
        let load = zipf::hot_shard(hot.writes_per_s, share, s).ok()?;
        hottest.push((s as f64, load.hottest_per_s));
        mean.push((s as f64, load.mean_per_s));
        floor = load.floor_per_s;
        if s == now {
            let text = format!("now: {}", text::count(s, "shard"));
            here = Some(Here { x: s as f64, y: load.hottest_per_s, text });
        }
    }
    let cap = p.shard_cap_rps_w();
    let limit = cap.value.filter(|_| cap.stated()).map(|c| Limit { value: c.get(), name: "shard capacity" });
    let loaded = here.as_ref().map_or(0.0, |h| h.y);
    let show = |x: f64| Unit::PerSecond.show(x);
    let result = match &limit {
        Some(cap) if floor > cap.value => {
            format!(
                "More shards cannot help: one key alone gets {} of {}. Split that key.",
                show(floor),
                show(cap.value)
            )
        }
        Some(cap) if loaded > cap.value => match hottest.iter().find(|p| p.1 <= cap.value) {
            Some((enough, _)) => {
                format!("{enough} shards are needed: the hottest gets {} of {}.", show(loaded), show(cap.value))
            }
            None => format!("The hottest shard is overloaded: {} of {}.", show(loaded), show(cap.value)),
        },
        Some(cap) => format!("The hottest shard gets {} of {}.", show(loaded), show(cap.value)),
        None => format!("The hottest shard gets {}; one key alone gets {}.", show(loaded), show(floor)),
    };
    let used = limit.as_ref().map_or(0.0, |l| loaded / l.value);
    Some(Picture {
        at: *at,
        result,
        drawn: Drawn::Lines(vec![
            Line { name: "hottest shard".to_owned(), points: hottest },
            Line { name: "mean of all shards".to_owned(), points: mean },
        ]),
        here,
        limit,
        used,
        notes: vec![format!("More shards do not reduce the load of the hottest key: {}.", show(floor))],
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waits_rise_with_utilisation() {
        let text = "schema = 1\n[workload.w]\nentry_service = \"a\"\nrate_peak = \"80/s\"\n[service.a]\ncapacity = \"100/s\"\n\
                    service_time = { mean = \"100ms\" }\n";
        let brief = crate::model::brief::read(text).unwrap();
        let system = System::new(&brief);
        let picture = wait(&system, &system.service("a").unwrap().at, 19).unwrap();
        let Drawn::Lines(lines) = &picture.drawn else { panic!("{picture:?}") };
        let at80 = |i: usize| lines[i].points.iter().find(|p| (p.0 - 0.8).abs() < 1e-9).unwrap().1;
        assert!((at80(1) - 20.46).abs() < 0.005 && (at80(0) - 185.6).abs() < 0.05);
        assert!(lines[1].points.windows(2).all(|p| p[1].1 > p[0].1));
        let here = picture.here.unwrap();
        assert!((here.x - 0.8).abs() < 1e-12 && (here.y - 20.46).abs() < 0.005, "{here:?}");
    }

    #[test]
    fn more_shards_do_not_get_below_the_hottest_key() {
        let brief = crate::model::brief::read(include_str!("../../../../tests/data/briefs/full.brief.toml")).unwrap();
        let system = System::new(&brief);
        let picture = system.datasets().find_map(|d| shards(&system, &d.at, 12)).unwrap();
        let Drawn::Lines(lines) = &picture.drawn else { panic!("{picture:?}") };
        let hottest = &lines[0].points;
        assert!(hottest.windows(2).all(|p| p[1].1 <= p[0].1 && p[1].0 > p[0].0));
        let d = system.datasets().find(|d| d.at == picture.at).unwrap();
        let hot = hottest_writes(&system, &d, &mut Provenance::new()).unwrap();
        let alone = hot.writes_per_s * hot.share / hot.salts as f64;
        assert!(hottest.iter().all(|h| h.1 >= alone), "{hottest:?} below {alone}");
        let here = picture.here.unwrap();
        assert!(hottest.contains(&(here.x, here.y)), "the design stands on its line");
    }
}
