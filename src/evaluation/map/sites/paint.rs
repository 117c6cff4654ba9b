//! Draws the boxes side by side, the links of a write as arcs below them, and its arithmetic at the bottom.

use super::{Column, Member, Role, Scenario, columns, members};
use crate::collect::CollectVec;
use crate::evaluation::map::pen::{Pen, nth};
use crate::evaluation::map::{Canvas, Tone};
use crate::evaluation::numbers::distance::between;
use crate::evaluation::numbers::latency::access::{Recovery, Times, clients, route};
use crate::evaluation::numbers::outcome::{Lost, Outcome, Writes};
use crate::evaluation::numbers::prelude::{Amount, DatasetView, Figure, Scheme};
use crate::model::brief::Rate;
use crate::model::system::Provenance;
use crate::model::system::loss::{Part, is_zone_up};
use crate::model::system::timing::Route;
use crate::text::clip::{truncate, width};
use crate::text::number::{compact_rate, whole_percent};

/// The narrowest and the widest box, and the most shards in the strip.
const BOX: (usize, usize) = (14, 34);
const STRIP: usize = 32;

/// The directions of a line, as the pens index their characters.
const UP: usize = 1;
const DOWN: usize = 2;
const LEFT: usize = 4;
const RIGHT: usize = 8;

type Text = (String, Tone);

fn ms(time: f64, is_estimated: bool) -> String {
    format!("{}{}ms", if is_estimated { "~" } else { "" }, time.round().max(1.0))
}

/// The first text that fits, else the start of the last one.
fn fitting(texts: &[String], room: usize) -> String {
    let last = || truncate(texts.last().map_or("", String::as_str), room, "…").into_owned();
    texts.iter().find(|text| width(text) <= room).cloned().unwrap_or_else(last)
}

/// The name of a region with its long words shortened: `ap-se-2`.
fn abbreviated(name: &str) -> String {
    let words = [
        ("southeast", "se"),
        ("northeast", "ne"),
        ("southwest", "sw"),
        ("northamerica", "na"),
        ("southamerica", "sa"),
        ("australia", "au"),
        ("europe", "eu"),
    ];
    words.iter().fold(name.to_owned(), |name, (long, short)| name.replace(long, short))
}

struct Painter<'a> {
    d: &'a DatasetView<'a>,
    scenario: &'a Scenario,
    columns: Vec<Column>,
    members: Vec<Member>,
    clients: Vec<(String, f64)>,
    /// The way of a write from each column.
    routes: Vec<Option<Route>>,
    /// The column whose write is drawn.
    from: Option<usize>,
    has_awaited_link: bool,
    /// Whether the round trips of a write are estimates.
    is_estimated: bool,
    pen: &'static Pen,
    canvas: Canvas,
    /// The width of a box, and the distance from one to the next.
    size: (usize, usize),
}

impl Painter<'_> {
    fn write(&mut self, at: (usize, usize), text: &str, tone: Tone) {
        self.canvas.write(at, &self.pen.spell(text), tone);
    }

    fn is_disturbed(&self) -> bool {
        !self.scenario.lost.is_empty() || !self.scenario.cut.is_empty()
    }

    /// Whether the write that is drawn waits for the replicas of a zone.
    fn is_in_quorum(&self, zone: &str) -> bool {
        let Some((from, route)) = self.from.and_then(|from| Some((from, self.routes[from].as_ref()?))) else {
            return false;
        };
        let trip = between(self.d.system(), &route.first, zone, &mut Provenance::new()).p50;
        is_zone_up(zone, &self.scenario.unreachable(&self.columns, &self.columns[from]))
            && (route.first.text() == zone || trip <= route.commit.ms - route.to_first - route.flush + 1e-6)
    }

    /// The meaning of the signs that have no word beside them.
    fn legend(&mut self, y: usize) {
        let has_arbiter = self.members.iter().any(|member| member.role == Role::Arbiter);
        let entries = [
            ("●", "replica", Tone::Plain, true),
            ("△", "arbiter", Tone::Muted, has_arbiter),
            ("━", "a write waits for this link", Tone::Accent, self.has_awaited_link),
        ];
        let mut x = 0;
        for (sign, words, tone, _) in entries.into_iter().filter(|(.., is_drawn)| *is_drawn) {
            self.write((x, y), sign, tone);
            self.write((x + 2, y), words, Tone::Muted);
            x += words.len() + 5;
        }
    }

    /// The signs of the members in a zone, then words for them and for the other parts there.
    fn zone_row(&self, column: usize, zone: &str) -> Vec<Text> {
        let (w, has_leader) = (self.d.system(), self.d.replication().scheme().value.is_some_and(Scheme::has_leader));
        let is_up = is_zone_up(zone, &self.scenario.lost);
        let leads = has_leader && self.routes[column].as_ref().is_some_and(|route| route.first.text() == zone);
        let leader = self.members.iter().position(|member| member.role == Role::Leader).unwrap_or(0);
        let lit = if self.is_in_quorum(zone) { Tone::Accent } else { Tone::Plain };
        let (mut signs, mut words): (Vec<Text>, Vec<Text>) = (Vec::new(), Vec::new());
        for (i, member) in self.members.iter().enumerate().filter(|(_, member)| member.zone.text() == zone) {
            let (sign, word, tone) = match member.role {
                _ if !is_up => ("✗", "", Tone::Error),
                Role::Leader if leads || !self.is_disturbed() => ("◆", "leader", Tone::Accent),
                Role::Replica if leads && signs.is_empty() && self.is_disturbed() => ("◆", "new leader", Tone::Warn),
                Role::Leader | Role::Replica => ("●", "", lit),
                Role::Witness => ("○", "witness", lit),
                Role::Reader => ("○", "reads", Tone::Plain),
                Role::Arbiter => ("△", if signs.is_empty() { "arbiter" } else { "" }, Tone::Muted),
            };
            let node = if i == leader { 0 } else { i + usize::from(i < leader) } as u32;
            signs.push(match self.scenario.acting.as_ref().filter(|_| member.role != Role::Arbiter) {
                Some(acting) => {
                    (format!("● node {node}"), if acting.contains(&node) { Tone::Selected } else { Tone::Muted })
                }
                None => (sign.to_owned(), tone),
            });
            words.extend((!word.is_empty() && self.scenario.acting.is_none()).then(|| (word.to_owned(), tone)));
        }
        let is_kept_here = |lock: &crate::evaluation::numbers::prelude::LockView<'_>| {
            leads && lock.stated().store().as_ref().is_some_and(|store| store.id == *self.d.id)
        };
        words.extend(w.locks().filter(is_kept_here).map(|lock| (format!("lock {}", lock.id), Tone::Plain)));
        let runs_here =
            |s: &crate::evaluation::numbers::prelude::ServiceView<'_>| s.placement().stated() && s.occupies(zone);
        words.extend(w.services().filter(runs_here).take(8).map(|s| (s.id.to_string(), Tone::Muted)));
        // Keeps the services of all zones below each other.
        if signs.is_empty() && self.members.iter().any(|member| self.columns[column].zones.contains(&member.zone)) {
            signs.push((" ".to_owned(), Tone::Plain));
        }
        signs.into_iter().chain(words.into_iter().filter(|_| is_up)).collect_vec()
    }

    /// The times of the clients of a column, or their fate.
    fn status(&self, i: usize, room: usize) -> Text {
        let column = &self.columns[i];
        let share = self.clients.iter().find(|(region, _)| region == column.region());
        if self.is_disturbed() {
            let unreachable = self.scenario.unreachable(&self.columns, column);
            let outcome = Outcome::of(self.d, &self.scenario.event(&self.columns));
            let has_leader = self
                .d
                .replication()
                .leader_home()
                .value
                .is_some_and(|home| !unreachable.iter().any(|part| part.contains(&home)));
            let is_inside = self.scenario.cut.contains(&column.part);
            let (texts, tone) = match (&self.routes[i], Recovery::after(self.d, &unreachable)) {
                _ if self.scenario.lost.contains(&column.part) => (vec!["down".to_owned()], Tone::Error),
                _ if has_leader && outcome.old_leader_ms.is_infinite() => {
                    (vec!["writes, all lost".to_owned(), "loses".to_owned()], Tone::Error)
                }
                _ if has_leader && outcome.old_leader_ms > 0.0 => {
                    let time = crate::evaluation::numbers::show_ms(outcome.old_leader_ms);
                    let (long, short) =
                        if outcome.lost == Lost::Recent { ("lost", "loses") } else { ("stops", "stops in") };
                    (vec![format!("writes {time}, {long}"), format!("{short} {time}"), long.to_owned()], Tone::Error)
                }
                (None, Recovery::Automatic(_))
                    if self.d.is_opaque() && (!is_inside || outcome.writes == Writes::Continue && has_leader) =>
                {
                    (vec!["serves".to_owned()], Tone::Good)
                }
                (_, Recovery::ByHand) => (vec!["waits for a person".to_owned(), "waits".to_owned()], Tone::Warn),
                (Some(route), _) => {
                    let time = ms(route.commit.ms, self.is_estimated);
                    (vec![format!("serves, write {time}"), "serves".to_owned()], Tone::Good)
                }
                (None, _) => (vec!["writes wait".to_owned(), "waits".to_owned()], Tone::Error),
            };
            return (fitting(&texts, room), tone);
        }
        let times = share
            .filter(|_| matches!(column.part, Part::Region(_)))
            .and_then(|(region, share)| Times::of(self.d, region, *share));
        let texts = times.map(|t| {
            let write = ms(t.write_ms, self.is_estimated);
            vec![format!("write {write}, read {}", ms(t.read_ms, self.is_estimated)), format!("write {write}"), write]
        });
        (fitting(&texts.unwrap_or_default(), room), Tone::Title)
    }

    /// Draws a box with so many rows inside.
    fn column(&mut self, i: usize, rows: usize) {
        let (column, (cells, step)) = (self.columns[i].clone(), self.size);
        let (x, room, frame) =
            (i * step, cells - 3, self.pen.frames[usize::from(self.scenario.cut.contains(&column.part))]);
        let tone = if self.scenario.lost.contains(&column.part) { Tone::Error } else { Tone::Muted };
        let edge = |left, right| {
            format!("{}{}{}", nth(frame, left), nth(frame, 4).to_string().repeat(cells - 2), nth(frame, right))
        };
        self.write((x, 0), &edge(0, 1), tone);
        self.write((x, rows + 1), &edge(2, 3), tone);
        for (x, y) in (1..=rows).flat_map(|y| [(x, y), (x + cells - 1, y)]) {
            self.canvas.set((x, y), nth(frame, 5), tone);
        }
        let name = column.part.id();
        self.write(
            (x + 1, 0),
            &fitting(
                &[format!(" {name} "), name.to_owned(), format!(" {} ", abbreviated(name)), abbreviated(name)],
                cells - 2,
            ),
            Tone::Title,
        );
        let is_region = matches!(column.part, Part::Region(_));
        if is_region {
            let city = self.d.system().city_of(name).map_or("", |city| city.name);
            let is_stated = self.d.system().stated().workload().values().any(|own| own.client_regions.is_some());
            let share = self
                .clients
                .iter()
                .find(|(region, _)| is_stated && region == name)
                .map(|(_, share)| whole_percent(*share));
            let texts = share.as_ref().map_or(vec![city.to_owned()], |share| {
                let both =
                    if city.is_empty() { format!("{share} of clients") } else { format!("{city}, {share} of clients") };
                vec![both, format!("{share} of clients"), format!("{share} clients"), share.clone()]
            });
            self.write((x + 2, 1), &fitting(&texts, room), if share.is_some() { Tone::Plain } else { Tone::Muted });
        }
        for (row, zone) in column.zones.iter().enumerate() {
            let (y, is_here) = (1 + usize::from(is_region) + row, self.scenario.cursor == Some((i, row)));
            let label = truncate(zone.split_once('/').map_or("", |(_, name)| name), 4, "…").into_owned();
            self.write(
                (x + 1, y),
                &format!("{}{label}", if is_here { self.pen.arrow } else { ' ' }),
                if is_here { Tone::Selected } else { Tone::Muted },
            );
            let (mut y, mut used) = (y, width(&label) + 1);
            for (text, tone) in self.zone_row(i, zone) {
                // The box of a single zone has more rows for its parts.
                if used + width(&text) > room && !is_region && y + 1 < rows {
                    (y, used) = (y + 1, width(&label) + 1);
                }
                if used + width(&text) > room {
                    self.write((x + 2 + used, y), if used < room { "…" } else { "" }, Tone::Muted);
                    break;
                }
                self.write((x + 2 + used, y), &text, tone);
                used += width(&text) + 1;
            }
        }
        let (text, tone) = self.status(i, room);
        self.write((x + 2, rows), &text, tone);
    }

    /// Joins the column of the leader or coordinator with the others that matter. Returns the rows that this takes.
    fn arcs(&mut self, from: usize, top: usize) -> usize {
        let Some(route) = self.routes[from].clone() else { return 0 };
        let Some(hub) = self.columns.iter().position(|column| column.zones.contains(&route.first)) else { return 0 };
        let unreachable = self.scenario.unreachable(&self.columns, &self.columns[from]);
        let has = |i: usize, is: fn(Role) -> bool| {
            self.members.iter().any(|m| is(m.role) && self.columns[i].zones.contains(&m.zone))
        };
        let has_clients = |i: usize| self.clients.iter().any(|(region, _)| *region == self.columns[i].part.id());
        let matters = |i: &usize| {
            (has(*i, |_| true) || has_clients(*i) || *i == from) && !unreachable.contains(&self.columns[*i].part)
        };
        let left: Vec<usize> = (0..hub).rev().filter(matters).collect_vec();
        let right: Vec<usize> = (hub + 1..self.columns.len()).filter(matters).collect_vec();
        let wait = route.commit.ms - route.to_first - route.flush;
        let depths = left.iter().enumerate().chain(right.iter().enumerate().rev());
        let links = depths
            .map(|(depth, i)| (*i, depth, has(*i, |role| matches!(role, Role::Replica | Role::Leader | Role::Witness))))
            .collect_vec();
        let middle = |i: usize, size: (usize, usize)| i * size.1 + size.0 / 2;
        let gap = if 2 * links.len() + 2 <= self.size.0 { 2 } else { 1 };
        let first = middle(hub, self.size).saturating_sub(gap * links.len().saturating_sub(1) / 2);
        for (n, (i, depth, votes)) in links.into_iter().enumerate() {
            let (column, mut t) = (&self.columns[i], Provenance::new());
            let zone = column.zones.first().map_or(format!("{}/", column.region()), ToString::to_string);
            let trip = between(self.d.system(), &route.first, &zone, &mut t).p50;
            let is_awaited = votes && trip <= wait + 1e-6;
            self.has_awaited_link |= is_awaited;
            let (lines, tone) = match () {
                () if is_awaited => (self.pen.heavy, Tone::Accent),
                () if i == from => (self.pen.light, Tone::Accent),
                () => (self.pen.light, Tone::Muted),
            };
            let (stem, end, y) = (first + gap * n, middle(i, self.size), top + 1 + depth);
            let (a, b) = (stem.min(end), stem.max(end));
            (a..=b).for_each(|x| self.canvas.set((x, y), nth(lines, LEFT | RIGHT), tone));
            for (x, onward) in [(a, RIGHT), (b, LEFT)] {
                self.canvas.set((x, top), nth(self.pen.light, LEFT | RIGHT | DOWN), tone);
                (top + 1..y).for_each(|y| self.canvas.set((x, y), nth(lines, UP | DOWN), tone));
                self.canvas.set((x, y), nth(lines, UP | onward), tone);
            }
            let label = format!(" {} ", ms(trip, t.any_assumed()));
            let near_end = self.size.1.min(b - a).saturating_sub(width(&label)) / 2 + 1;
            self.write(
                (if end == a { a + near_end } else { (b + 1).saturating_sub(near_end + width(&label)) }, y),
                &label,
                tone,
            );
        }
        left.len().max(right.len())
    }

    /// The arithmetic of a write from a column, from the longest wording to the shortest.
    fn sum(&self, from: usize) -> Vec<String> {
        let (column, t) = (&self.columns[from], &mut Provenance::new());
        let Some(route) = &self.routes[from] else { return Vec::new() };
        let r = self.d.replication();
        let is_local =
            |member: &&Member| column.zones.contains(&member.zone) && is_zone_up(&member.zone, &self.scenario.lost);
        let local = Some(self.members.iter().filter(is_local).count()).filter(|n| *n > 0 && r.counts_in_region());
        let all = local.unwrap_or(route.others.len() + 1) as u64;
        let needed = self.d.acknowledging_replicas(t).unwrap_or(1).min(all);
        let first = if r.scheme().value.is_some_and(Scheme::has_leader) { "the leader" } else { "a replica" };
        let (wait, mut terms) =
            (route.commit.ms - route.to_first - route.flush, vec![(route.to_first, format!("to {first}"))]);
        terms.extend((needed > 1).then(|| (wait, format!("for {needed} of {all}"))));
        terms.extend((route.flush > 0.0).then(|| (route.flush, "to disk".to_owned())));
        let terms: Vec<String> =
            terms.into_iter().map(|(time, what)| format!("{} {what}", ms(time, false))).collect_vec();
        let (terms, total) = (terms.join(" + "), ms(route.commit.ms, self.is_estimated));
        let region = column.region();
        vec![
            format!("A write from {region}: {terms} = {total}"),
            format!("{region}: {terms} = {total}"),
            format!("A write: {total}"),
        ]
    }

    /// The writes of each shard as bars, as D36 assumes them: one has the hottest key, and the others are even.
    fn shards(&mut self, figures: &[Figure], y: usize) -> bool {
        let (p, t) = (self.d.partitioning(), &mut Provenance::new());
        let Some(count) = p.stated().shards().filter(|count| *count > 1) else { return false };
        let writes: f64 = self
            .d
            .workloads()
            .filter_map(|x| Some(x.stated().rate_peak().as_ref()?.get() * t.num(x.mix_writes())?))
            .sum();
        let hot = figures.iter().find(|f| (f.id, f.part, f.at) == ("D36", "writes", self.d.at));
        let hottest = hot.and_then(|f| if let Amount::PerSecond(rate) = f.amount { Some(rate) } else { None });
        let (most, cap) = (hottest.unwrap_or(writes / count as f64), p.shard_cap_rps_w());
        let limit = cap.value.filter(|_| cap.stated()).map(Rate::get);
        let bar = |rate: f64| {
            nth("▁▂▃▄▅▆▇█", (7.0 * rate / most.max(limit.unwrap_or(0.0)).max(1e-9)).round().clamp(0.0, 7.0) as usize)
        };
        let (shown, lead) = (STRIP.min(count as usize), format!("{count} shards  "));
        self.write((0, y), &lead, Tone::Plain);
        self.write((lead.len(), y), &bar((writes - most) / (count - 1) as f64).to_string().repeat(shown), Tone::Muted);
        let tone = if limit.is_some_and(|limit| most > limit) { Tone::Error } else { Tone::Plain };
        self.write((lead.len() + shown / 2, y), &bar(most).to_string(), tone);
        let of = limit.map(|limit| format!(" of {}", compact_rate(limit))).unwrap_or_default();
        let which = if hottest.is_some() { "hottest" } else { "each" };
        let is_known = self.d.workloads().all(|x| x.stated().mix().is_some());
        let text =
            if most > 0.0 && is_known { format!("{which}: {}{of} writes", compact_rate(most)) } else { String::new() };
        self.write((lead.len() + shown + 2, y), &text, tone);
        true
    }
}

pub(crate) struct Picture {
    pub canvas: Canvas,
    /// More than the room only if the boxes cannot be narrower.
    pub width: usize,
    /// The columns and the row of each zone, box by box.
    pub zones: Vec<(std::ops::Range<usize>, usize)>,
}

pub(crate) fn picture(
    d: &DatasetView<'_>,
    figures: &[Figure],
    scenario: &Scenario,
    room: usize,
    unicode: bool,
) -> Picture {
    let (columns, members, clients) = (columns(d), members(d), clients(d));
    let count = columns.len().max(1);
    let gap = if count * 22 <= room { 2 } else { 1 };
    let cells = ((room + gap) / count).saturating_sub(gap).clamp(BOX.0, BOX.1);
    let header = usize::from(columns.iter().any(|column| matches!(column.part, Part::Region(_))));
    let rows =
        header + 1 + if header == 0 { 3 } else { columns.iter().map(|column| column.zones.len()).max().unwrap_or(0) };
    let mut t = Provenance::new();
    let routes = columns
        .iter()
        .map(|column| route(d, column.region(), &scenario.unreachable(&columns, column), &mut t))
        .collect_vec();
    let whole = count * (cells + gap) - gap;
    let farthest = |(region, _): &(String, f64)| columns.iter().position(|column| column.region() == region);
    let mut painter = Painter {
        d,
        scenario,
        routes,
        from: None,
        has_awaited_link: false,
        members,
        is_estimated: t.assumed().any(|input| input.at.field == "rtt"),
        pen: Pen::of(unicode),
        canvas: Canvas::new(whole.max(room), rows + count + 6),
        size: (cells, cells + gap),
        clients: clients.clone(),
        columns: columns.clone(),
    };
    let time = |i: &usize| painter.routes[*i].as_ref().map_or(0.0, |route| route.commit.ms);
    let slowest = clients.iter().filter_map(farthest).max_by(|a, b| time(a).total_cmp(&time(b)));
    let serving = |i: &usize| painter.routes.get(*i).is_some_and(Option::is_some);
    let from = scenario.cursor.map(|(column, _)| column).or(slowest).filter(serving).or((0..count).find(serving));
    painter.from = from;
    (0..columns.len()).for_each(|i| painter.column(i, rows));
    let mut y = rows + 2 + from.map_or(0, |from| painter.arcs(from, rows + 1));
    if let Some(from) = from {
        let text = fitting(&painter.sum(from), room);
        painter.write((0, y), &text, Tone::Plain);
        y += 1;
        if let Some(times) = Times::of(d, columns[from].region(), 1.0).filter(|_| !painter.is_disturbed()) {
            painter.write(
                (0, y),
                &format!("A read from {}: {}", times.region, ms(times.read_ms, painter.is_estimated)),
                Tone::Plain,
            );
            y += 1;
        }
    }
    y += usize::from(painter.shards(figures, y));
    painter.legend(y);
    painter.canvas.keep_rows(y + 1);
    let zones = columns.iter().enumerate().flat_map(|(i, column)| {
        (0..column.zones.len()).map(move |row| (i * (cells + gap)..i * (cells + gap) + cells, 1 + header + row))
    });
    Picture { canvas: painter.canvas, width: whole, zones: zones.collect_vec() }
}
