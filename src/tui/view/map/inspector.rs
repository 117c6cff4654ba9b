//! The selection of the map: its fields, its numbers and its findings.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use super::{Section, beside, offered, panel, stacked};
use crate::app::session::map::{Field, Mode};
use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::evaluation::map::{self, Item};
use crate::evaluation::numbers::by_distance;
use crate::evaluation::numbers::sizing::{Row, Verdict};
use crate::evaluation::rules::{Grade, Listed};
use crate::order::Order;
use crate::text::number::{compact_percent, compact_rate};
use crate::text::{count, some_of};
use crate::tui::app::{App, Moves};
use crate::tui::text;
use crate::tui::theme::{Role, Theme};
use crate::tui::view::effect::{difference_lines, finding_lines, number_lines, pair};
use crate::tui::view::{AWAITED, WIDE, finding_sign, focused, hanging, marked, rows, wrapped};

/// The limit of calculated numbers for one part.
const MOST_NUMBERS: usize = 16;

/// More numbers get a pane of their own in a wide terminal.
const FEW_NUMBERS: usize = 3;

pub(super) fn draw(app: &mut App, frame: &mut Frame, area: Rect, item: Item) {
    let t = app.theme.clone();
    let (left, rest) = beside(area, fields_width(area));
    fields(app, frame, left, item);
    let cells = |area: Rect| area.width.saturating_sub(3);
    let (middle, right) = beside(rest, rest.width * 9 / 20);
    let mut all = if area.width >= WIDE { numbers(app, item, cells(middle), &t) } else { Vec::new() };
    // A few numbers go below the findings, which then have the whole width.
    let is_split = all.len() > FEW_NUMBERS;
    let right = if is_split { right } else { rest };
    let rows = usize::from(area.height.saturating_sub(2));
    let findings = trial_effect(app, cells(right))
        .unwrap_or_else(|| ("Findings".into(), false, findings(app, (cells(right), rows), &t)));
    let section = |title: &str, all: &[Vec<Line<'static>>]| -> Section { (title.into(), false, all.concat()) };
    if is_split {
        // The numbers continue below the findings if there is room for some.
        let fitting = (1..=all.len()).take_while(|count| all[..*count].iter().map(Vec::len).sum::<usize>() <= rows);
        let fitting = fitting.count();
        let mut sections = vec![findings];
        if fitting < all.len() && sections[0].2.len() + 3 <= rows {
            sections.push(section("More numbers", &numbers(app, item, cells(right), &t)[fitting..]));
            all.truncate(fitting);
        }
        stacked(frame, middle, &[section("Numbers", &all)], &t);
        return stacked(frame, right, &sections, &t);
    }
    let has_findings = app.session.map.trial.is_some() || !app.session.map_findings().is_empty();
    let numbers = section("Numbers", &numbers(app, item, cells(rest), &t));
    stacked(frame, rest, &has_findings.then_some(findings).into_iter().chain([numbers]).collect_vec(), &t);
}

pub(in crate::tui::view) fn fields_width(area: Rect) -> u16 {
    if area.width < 70 { area.width } else { (area.width / 3).clamp(38, 44) }
}

/// The pane of the fields, which a value that is being typed covers.
pub(in crate::tui::view) fn fields(app: &mut App, frame: &mut Frame, area: Rect, item: Item) {
    let t = app.theme.clone();
    let at = if let Mode::Fields(row) = app.session.map.mode { Some(row) } else { None };
    let title = app.session.map_title(item, t.glyphs.arrow);
    let inner = panel(frame, area, &title, focused(app) && at.is_some(), &t);
    app.fields_of_map = area;
    let (all, facts) = (app.session.map_fields(), app.session.map_facts());
    let need = |field: &Field| facts.capacity().rows.iter().find_map(|row| row.least_for(&field.path));
    let needs: Vec<Option<String>> = all.iter().map(need).collect_vec();
    rows(app, frame, inner, "map fields", (all.len(), at.unwrap_or(0)), |_, i| {
        marked(field(&all[i], needs[i].as_deref(), usize::from(inner.width), &t), at == Some(i), true, &t)
    });
}

/// `need` is shown in the place of a value that is not stated.
fn field(field: &Field, need: Option<&str>, cells: usize, t: &Theme) -> Line<'static> {
    let room = cells.saturating_sub(text::width(&field.label) + 3);
    let (value, role) = match (&field.value, &field.tried) {
        (value, Some(tried)) => {
            let both = value.as_ref().map(|value| format!("{value} {} {tried}", t.glyphs.arrow));
            (both.filter(|both| text::width(both) <= room).unwrap_or_else(|| tried.clone()), Role::Changed)
        }
        (Some(value), None) if field.suggested => (format!("{value} (suggested)"), Role::Muted),
        (Some(value), None) => (value.clone(), Role::Text),
        (None, None) => (need.map_or_else(|| "not stated".to_owned(), |need| format!("needs {need}")), Role::Muted),
    };
    let value = text::pad_left(&text::visible(&value.replace('_', " ")), room, t.glyphs.ellipsis);
    Line::from(vec![Span::raw(format!(" {} ", field.label)), Span::styled(value, t.style(role)), Span::raw(" ")])
}

/// The numbers and findings that the trial values change.
fn trial_effect(app: &mut App, cells: u16) -> Option<Section> {
    let (trial, t) = (app.session.map.trial.clone()?, app.theme.clone());
    let lines = |d: &crate::evaluation::assessment::difference::Difference| {
        let mut lines = Vec::new();
        for (title, rows) in [("new", &d.appear), ("resolved", &d.go)] {
            for mut line in finding_lines(rows, cells, title, &t) {
                if title == "resolved" {
                    line.spans.iter_mut().for_each(|span| span.style = t.style(Role::Good));
                }
                lines.push(line);
            }
        }
        let numbers =
            crate::evaluation::assessment::difference::Difference { numbers: d.numbers.clone(), ..Default::default() };
        let mut numbers = difference_lines(&numbers, cells, &t);
        // Its last line is about findings, which were left out.
        numbers.truncate(numbers.len() - usize::from(!lines.is_empty()));
        lines.extend(numbers);
        lines
    };
    let lines = match &trial.facts {
        Some(facts) => lines(&assessment::effect(&app.session.facts, facts)),
        None => match app.effect_of(&format!("trial {:?}", trial.edits), &trial.edits) {
            Moves::This(difference) => lines(difference),
            Moves::Refused(why) => wrapped(&why, cells, Role::Danger, &t),
            Moves::Awaited => wrapped(AWAITED, cells, Role::Muted, &t),
        },
    };
    Some(("Effect of the trial values".into(), false, lines))
}

/// The needs, the load and the replicas, then the calculated numbers, those closest to their targets first; each with its lines.
fn numbers(app: &App, item: Item, cells: u16, t: &Theme) -> Vec<Vec<Line<'static>>> {
    let facts = app.session.map_facts();
    let (w, graph) = (facts.system(), &facts.scene().graph);
    let (table, name) = graph.path_of(item).split_once('.').unwrap_or_default();
    let is_part = |row: &&Row| row.at.kind == table && row.name() == name;
    let mut out = facts.capacity().rows.iter().filter(is_part).map(|row| need_lines(row, cells, t)).collect_vec();
    let load = match (table, item) {
        ("service", _) => w.service(name).and_then(|s| s.load().admitted),
        ("call", _) => w.call(name).and_then(|c| c.admitted_peak()),
        ("cache", _) => w.cache(name).and_then(|c| c.admitted_peak()),
        _ => None,
    };
    if let Some(load) = load.filter(|load| *load > 0.0 && map::is_rate_stated(&w)) {
        out.push(pair("load at the peak", &compact_rate(load), Role::Number, cells, t));
        let offered = w.service(name).filter(|_| table == "service").and_then(|s| s.load().offered);
        let offered = offered.filter(|offered| *offered > load).map(compact_rate);
        out.extend(offered.iter().map(|offered| pair("load before its limiter", offered, Role::Number, cells, t)));
    }
    if let Some(load) =
        graph.part_at(&format!("dataset.{name}")).filter(|_| table == "dataset" && map::is_rate_stated(&w))
    {
        let load = map::data_load(&w, graph, load, &[]).map(|load| format!("~{}", compact_rate(load)));
        out.extend(load.iter().map(|load| pair("load (one access per request)", load, Role::Number, cells, t)));
    }
    if let Some(cache) = w.cache(name).filter(|c| table == "cache" && c.stated().hit_ratio().is_some()) {
        out.push(pair("share that reaches the store", &compact_percent(cache.passing_share()), Role::Number, cells, t));
    }
    let replicas = graph.part_at(graph.path_of(item)).and_then(|part| map::replicas(&graph.dataset_of(&w, part)?));
    out.extend(replicas.iter().map(|all| replica_lines(all, cells, t)));
    let is_own =
        |f: &&crate::evaluation::numbers::Figure| f.at.kind == table && f.at.id.is_some_and(|id| id.text() == name);
    let mut figures = facts.figures.iter().filter(is_own).filter(|f| f.amount.number().is_some()).collect_vec();
    // Without a load, or for a store without its replication, such a number would describe only the defaults.
    let is_described = graph.has_values && (table != "dataset" || replicas.is_some());
    figures.retain(|f| is_described || !f.assumed());
    figures.order_by(|a, b| by_distance(a, b));
    out.extend(figures.into_iter().take(MOST_NUMBERS).map(|f| number_lines(&[assessment::number(f)], cells, t)));
    if out.is_empty() {
        let next =
            if graph.has_values { "They appear with the values." } else { "Give the first service a peak rate." };
        out.push(hanging(" ", &format!("No numbers yet. {next}"), cells, Role::Muted, t));
    }
    out
}

/// One row of the table of capacity, with its arithmetic.
fn need_lines(row: &Row, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let role = match row.verdict() {
        Verdict::Short => Role::Danger,
        Verdict::Risk => Role::Warn,
        Verdict::Open => Role::Number,
        Verdict::Enough => Role::Good,
    };
    let mut lines = hanging(" ", &row.headline(), cells, role, t);
    lines.extend(hanging("   ", &row.explanation(), cells, Role::Muted, t));
    lines
}

/// The replicas in their zones, and those that a write needs.
fn replica_lines(all: &map::Replicas, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let place =
        |(i, zone): (usize, &String)| if all.leader == Some(i) { format!("{zone} (leader)") } else { zone.clone() };
    let places = some_of(all.zones.iter().enumerate().map(place), 7);
    let places = if places.is_empty() { ", zones not stated".to_owned() } else { format!(" in {places}") };
    let tilde = if all.assumed { "~" } else { "" };
    let needs = match (all.confirm.filter(|_| all.count > 1), all.leader) {
        (None, _) => String::new(),
        (Some(1), Some(_)) => " A write needs only the leader.".to_owned(),
        (Some(n), _) if n as usize == all.count => " A write needs all of them.".to_owned(),
        (Some(n), Some(_)) => format!(" A write needs the leader and any {} more.", n.saturating_sub(1)),
        (Some(n), None) => format!(" A write needs any {n} of them."),
    };
    hanging(" ", &format!("{tilde}{}{places}.{needs}", count(all.count, "replica")), cells, Role::Text, t)
}

/// The worst finding with its fix, then the titles of the others.
fn findings(app: &App, (cells, rows): (u16, usize), t: &Theme) -> Vec<Line<'static>> {
    let (s, all) = (&app.session, app.session.map_findings());
    let Some(found) = s.map_finding() else {
        return hanging(" ", "No findings here.", cells, Role::Muted, t);
    };
    let is_open = all.first().is_some_and(|key| key.grade() == Grade::Open);
    let (sign, role) = finding_sign(&found, t);
    let found = if is_open { found } else { s.with_likely_fix(found) };
    let inner = cells.saturating_sub(1);
    let mut fix = match &found.fix {
        _ if is_open => hanging("f  ", "give the answer that settles it", inner, Role::Text, t),
        Some(fix) => offered(fix, s.doc.brief(), inner, t),
        None => hanging("f  ", "open the finding", inner, Role::Text, t),
    };
    for line in &mut fix {
        line.spans.insert(0, Span::raw(" "));
    }
    let mut out = hanging(&format!(" {sign} "), &found.title, cells, role, t);
    let sentence = hanging("   ", found.text.lines().next().unwrap_or_default(), cells, Role::Text, t);
    if out.len() + sentence.len() + fix.len() <= rows {
        out.extend(sentence);
    }
    out.extend(fix);
    let others =
        all.iter().skip(1).filter(|k| k.rule.id != found.rule).map(|k| assessment::named(k, false)).collect_vec();
    out.extend(finding_lines(&others, cells, "", t));
    out
}
