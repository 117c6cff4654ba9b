//! Findings in groups, by rule; below the list, or beside it in a wide terminal, the worst case of the highlighted row, and the
//! effect of its fix before it is applied.

use ratatui::Frame;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use super::{AWAITED, WIDE, finding_sign, focused, hanging, marked, rows, wrapped};
use super::{promises, stack};
use crate::app::session::Action;
use crate::app::session::findings::{About, Part, Plan, Row};
use crate::app::session::fixes;
use crate::app::session::view_model::Touches;
use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::evaluation::assessment::difference::Difference;
use crate::evaluation::assessment::rows::{Fix, Found};
use crate::evaluation::rules::{Counts, Group, Listed, UNPLANNED, Unchecked, unchecked};
use crate::model::brief::{Brief, field_at};
use crate::text::{agree, count};
use crate::tui::app::{App, Moves};
use crate::tui::keymap::Context;
use crate::tui::layout;
use crate::tui::text;
use crate::tui::theme::{Role, Theme};
use crate::tui::widget::scroll;

pub(super) fn draw(app: &mut App, frame: &mut Frame, area: Rect) {
    let t = app.theme.clone();
    let total = app.session.findings.rows.len();
    let at = app.session.findings.cursor.min(total.saturating_sub(1));
    let row = app.session.findings.rows.get(at).cloned();
    let title = row.as_ref().map_or_else(String::new, |row| heading(app, row));
    let (list, detail) = if area.width >= WIDE {
        let main = area.width * 11 / 20;
        let side = Rect { x: area.x + main, width: area.width - main, ..area };
        let focus = focused(app);
        let inner = super::pane(frame, Rect { width: main, ..area }, "Findings", focus, &t);
        (inner, row.is_some().then(|| super::pane(frame, side, &title, false, &t)))
    } else if row.is_none() {
        (super::pane(frame, area, "Findings", focused(app), &t), None)
    } else {
        // The height is about half of the screen at most, and does not depend on the highlighted row.
        let most = usize::from(area.height.saturating_sub(3)) * 11 / 20;
        let height =
            (total + usize::from(missing_rows(app, most as u16)) + promise_lines(app, 0, most as u16, &t).len())
                .min(most.max(3)) as u16;
        let panes = [("Findings", height), (title.as_str(), 0)];
        let inner = stack::panes(frame, area, (if focused(app) { 0 } else { 9 }, 3), &panes, &t);
        (inner[0], inner.get(1).copied())
    };
    let promises = promise_lines(app, list.width, list.height, &t);
    let missing = missing_rows(app, list.height);
    let (top, list) = layout::cut_top(list, promises.len() as u16);
    scroll::draw(frame, top, &promises, 0, &t);
    let (above, list) = layout::cut_top(list, missing);
    missing_files(app, frame, above, &t);
    let Some(row) = row else {
        return scroll::draw(frame, list, &empty_list(app, list.width, &t), 0, &t);
    };
    let cells = usize::from(list.width);
    let focus = focused(app);
    let lines_of = |app: &App, i: usize, whole: bool| -> Vec<Line<'static>> {
        let own = app.session.findings.rows.get(i).map(|row| lines(app, row, (cells, whole), &t)).unwrap_or_default();
        own.into_iter().map(|line| marked(line, i == at, focus, &t)).collect_vec()
    };
    // Sentences are wrapped instead of cut if all rows fit that way.
    let height = usize::from(list.height);
    let whole = (0..total).filter(|_| total < height).map(|i| lines_of(app, i, true)).collect_vec();
    if (1..=height).contains(&whole.iter().map(Vec::len).sum()) {
        let ranges = whole.iter().scan(0, |end, own| Some(std::mem::replace(end, *end + own.len())..*end));
        super::list(app, frame, list, "findings", &whole.concat(), (0, 0));
        super::clickable(app, list, "findings", ranges);
    } else {
        rows(app, frame, list, "findings", (total, at), |app, i| lines_of(app, i, false).pop().unwrap_or_default());
    }
    if let Some(area) = detail {
        let lines = explained(app, &row, area, &t);
        scroll::draw(frame, area, &lines, 0, &t);
    }
}

/// The verdict on the promises and the first that are not kept, in at most a third of the rows.
fn promise_lines(app: &App, cells: u16, rows: u16, t: &Theme) -> Vec<Line<'static>> {
    let (facts, rows) = (&app.session.facts, usize::from(rows.saturating_sub(2) / 3));
    let (verdict, role) = promises::verdict(facts);
    let verdict = text::truncate(&verdict, usize::from(cells).saturating_sub(1), t.glyphs.ellipsis).into_owned();
    let hint = app
        .keymap
        .key_of(&[Context::Global], Action::OpenCoverage)
        .map_or_else(String::new, |key| format!("  {key} lists them"));
    let first = Line::from(vec![Span::styled(verdict, t.style(role)), Span::styled(hint, t.style(Role::Muted))]);
    let mut lines: Vec<Line<'static>> =
        [first].into_iter().chain(promises::not_kept(facts, cells.saturating_sub(1), rows, t)).take(rows).collect_vec();
    for line in &mut lines {
        line.spans.insert(0, Span::raw(" "));
    }
    lines
}

/// The text of an empty list.
fn empty_list(app: &App, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let (s, filter) = (&app.session, &app.session.findings.filter);
    if !filter.trim().is_empty() {
        let all = s.facts.keys.open.len() + s.facts.keys.waived.len();
        return wrapped(&super::no_match(filter, all, "finding"), cells, Role::Muted, t);
    }
    let unchecked = Unchecked::sentences(&unchecked(&s.facts.system(), &s.facts.report().not_judged));
    let mut lines = wrapped("No findings, and no answer is missing.", cells, Role::Text, t);
    lines.extend(wrapped(&unchecked, cells, Role::Text, t));
    lines
}

/// The line limit for missing files, so that the list keeps most of the room.
const MOST_MISSING: u16 = 3;

fn missing_rows(app: &App, height: u16) -> u16 {
    let all = u16::try_from(app.session.missing_files.len()).unwrap_or(u16::MAX);
    all.min(MOST_MISSING).min(height / 3)
}

/// Lists the files that changes name but that do not exist; these are not findings.
fn missing_files(app: &App, frame: &mut Frame, area: Rect, t: &Theme) {
    let all = &app.session.missing_files;
    let room = usize::from(area.height);
    for (y, (change, file)) in (area.top()..area.bottom()).zip(all) {
        let last = usize::from(y - area.y) + 1 == room;
        let words = match all.len() - room {
            _ if last && room == 1 && all.len() > 1 => format!("{} files listed in changes do not exist", all.len()),
            more @ 1.. if last => format!("{} more files listed in changes do not exist", more + 1),
            _ => format!("{file} (change.{change}) does not exist"),
        };
        let words = format!(" {} {}", t.glyphs.info, text::visible(&words));
        let words = text::truncate(&words, usize::from(area.width), t.glyphs.ellipsis);
        frame.buffer_mut().set_string(area.x, y, words, t.style(Role::Info));
    }
}

/// The counts at the right end of the heading of a part.
fn part_summary(app: &App, row: &Row) -> String {
    let answers = &app.session.findings.answers;
    let findings = count(row.of.len(), "finding");
    match row.part {
        Part::Open(Group::Defaults) if answers.settled > 0 && app.session.findings.filter.trim().is_empty() => {
            let n = answers.first.len();
            format!("{findings}; {} {} {}", count(n, "answer"), agree(n, "settles", "settle"), answers.settled)
        }
        Part::Open(Group::Missing) => {
            let n = Counts::of(app.session.keys_of(row));
            format!("{} required, {} optional", n.required, row.of.len() - n.required)
        }
        _ => findings,
    }
}

/// The lines of a row: one, unless its text stays `whole`.
fn lines(app: &App, row: &Row, (cells, whole): (usize, bool), t: &Theme) -> Vec<Line<'static>> {
    let fold = match row.open {
        Some(true) => t.glyphs.open,
        Some(false) => t.glyphs.closed,
        None => " ",
    };
    let spread = |lead: Vec<Span<'static>>, title: &str, note: String, role: Role| {
        let used: usize = lead.iter().map(Span::width).sum();
        let room = cells.saturating_sub(used);
        let note = if note.is_empty() || text::width(&note) + 12 > room { String::new() } else { format!("  {note} ") };
        let (title, width) = (text::visible(title), room.saturating_sub(text::width(&note)));
        let parts = if whole { text::wrap(&title, width.max(1)) } else { vec![&*title] };
        let padded = |part: &str, width| Span::styled(text::pad(part, width, t.glyphs.ellipsis), t.style(role));
        let mut spans = lead;
        spans.extend([padded(parts.first().unwrap_or(&""), width), Span::styled(note, t.style(Role::Muted))]);
        let rest = parts.iter().skip(1).map(|part| Line::from(vec![Span::raw(" ".repeat(used)), padded(part, room)]));
        [Line::from(spans)].into_iter().chain(rest).collect_vec()
    };
    if row.about == About::Part {
        let lead = vec![Span::styled(format!(" {fold} "), t.style(Role::Heading))];
        return spread(lead, app.session.title_of(row), part_summary(app, row), Role::Heading);
    }
    let keys = app.session.keys_of(row);
    let Some(key) = keys.first() else { return vec![Line::default()] };
    let waived = row.part == Part::Waived;
    let (sign, role) = finding_sign(&assessment::named(key, waived), t);
    if row.about == About::Field {
        let place = key.at.first();
        let path = place.map(ToString::to_string).unwrap_or_default();
        let doc = field_at(&path).map_or("", |f| f.doc).trim();
        let name = place
            .map_or_else(String::new, |at| if at.field.is_empty() { at.kind.to_owned() } else { at.field.to_owned() });
        let of = place.filter(|at| !at.field.is_empty() && at.id.is_some()).map_or("", |at| at.kind);
        let note = if of.is_empty() { String::new() } else { count(row.of.len(), of) };
        let lead = vec![Span::styled(format!("   {sign} "), t.style(role)), Span::raw(format!("{name}  "))];
        return spread(lead, doc.split(". ").next().unwrap_or_default().trim_end_matches('.'), note, Role::Muted);
    }
    let found = || app.session.worst_of(row);
    let words = match row.about {
        About::Rule => key.rule.title.to_owned(),
        // Its condition would fill the line.
        _ if key.is_conditional() => key.headline(&app.session.facts.system()).into_string(),
        _ => {
            found().and_then(|f| f.text.lines().next().map(str::to_owned)).unwrap_or_else(|| key.rule.title.to_owned())
        }
    };
    if row.depth > 1 {
        return spread(vec![Span::raw(" ".repeat(7))], &words, String::new(), Role::Text);
    }
    let count = if row.of.len() > 1 { format!("x{}", row.of.len()) } else { String::new() };
    let lead = vec![Span::styled(format!(" {fold} {sign} "), t.style(role))];
    let answer = match row.part {
        Part::Open(Group::Defaults) => app.session.findings.answers.for_rule(key.rule.id),
        _ => "",
    };
    let note = [answer, &count, key.rule.id].into_iter().filter(|part| !part.is_empty()).collect_vec().join(" ");
    spread(lead, &words, note, Role::Text)
}

/// The title of the pane that explains a row.
fn heading(app: &App, row: &Row) -> String {
    let keys = app.session.keys_of(row);
    match (row.about, keys.first()) {
        (About::Part, _) | (_, None) => app.session.title_of(row).to_owned(),
        (About::Field, Some(key)) => {
            key.at.first().map_or("", |at| if at.field.is_empty() { at.kind } else { at.field }).to_owned()
        }
        (_, Some(key)) => key.rule.title.to_owned(),
    }
}

/// The worst case of a row, its fix or answer, and the effect of that.
fn explained(app: &mut App, row: &Row, area: Rect, t: &Theme) -> Vec<Line<'static>> {
    let cells = area.width;
    let press = app.key_below(Action::Apply);
    let mut lines = Vec::new();
    let say = |text: &str, role| wrapped(text, cells, role, t);
    match row.about {
        About::Part => part(app, row, cells, &press, t),
        About::Field => {
            let keys = app.session.keys_of(row);
            let paths: Vec<String> = keys.iter().filter_map(|k| k.at.first()).map(ToString::to_string).collect_vec();
            let doc = paths.first().and_then(|p| field_at(p)).map_or("", |f| f.doc).trim();
            lines.extend(say(doc, Role::Text));
            lines.extend(say(&format!("Not stated: {}", paths.join(", ")), Role::Muted));
            lines.extend(say(&format!("{press}  answer once for all"), Role::Good));
            lines
        }
        About::Rule | About::Finding => {
            let Some(found) = app.session.worst_of(row) else { return lines };
            lines.extend(say(&found.text, Role::Text));
            if row.part == Part::Waived {
                lines.extend(say("Waived; see the reason in the brief.", Role::Muted));
                return lines;
            }
            if row.part == Part::Open(Group::Defaults) {
                let fields = app.session.findings.answers.for_rule(&found.rule).to_owned();
                let answer = if fields.is_empty() { "the values".to_owned() } else { fields.clone() };
                let all = if row.of.len() > 1 { " once for all" } else { "" };
                lines.extend(say(&format!("{press}  state {answer}{all}"), Role::Good));
                if fields.is_empty() {
                    lines.extend(say(&found.rests, Role::Assumed));
                }
                return lines;
            }
            let room = usize::from(area.height).saturating_sub(lines.len());
            let first = app.session.keys_of(row).first().copied();
            if let Some(decision) = first.and_then(|key| app.session.facts.decision_on(key.rule, &key.at)) {
                lines.extend(say(&format!("You have decided on this, as risk {}:", decision.risk), Role::Good));
                for line in &decision.lines {
                    lines.extend(say(&text::visible(line), Role::Good));
                }
            } else if row.about == About::Rule {
                lines.extend(all_fixed(app, row, &found, cells, room, t));
            } else {
                lines.extend(one_fixed(app, found, cells, room, t));
            }
            lines.extend(counterexample(app, row, cells, t));
            lines
        }
    }
}

/// The steps that violate a claim about the entity of a finding, once a search has found them.
fn counterexample(app: &App, row: &Row, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    if let Some(way) = app.session.keys_of(row).first().and_then(|key| app.session.facts.flows().way(key.id().1)) {
        let rows = way
            .story
            .columns(cells.into())
            .into_iter()
            .map(|row| Line::styled(row.replace(char::is_control, " "), t.style(Role::Text)));
        return std::iter::once(Line::default()).chain(rows).collect_vec();
    }
    let Some((claim, steps)) = app.session.keys_of(row).first().and_then(|key| app.session.violation_at(key)) else {
        return Vec::new();
    };
    let mut lines = vec![Line::default()];
    lines.extend(wrapped(&format!("Counterexample to the claim: {claim}"), cells, Role::Heading, t));
    for (i, step) in steps.iter().enumerate() {
        lines.extend(hanging(&format!("{:>2}. ", i + 1), step, cells, Role::Text, t));
    }
    lines
}

/// The description of a part, and the answers that settle most of its findings.
fn part(app: &App, row: &Row, cells: u16, press: &str, t: &Theme) -> Vec<Line<'static>> {
    let say = |text: &str, role| wrapped(text, cells, role, t);
    let answers = &app.session.findings.answers;
    match row.part {
        Part::Open(Group::Stated) => {
            let proven = app.session.keys_of(row).first().is_some_and(|k| k.grade().is_proven());
            let what = if proven {
                "The stated values prove these problems"
            } else {
                "Good practice, without a calculated harm"
            };
            say(&format!("{what}. {press} on a rule fixes all of its findings."), Role::Text)
        }
        Part::Open(Group::Defaults) => {
            let mut lines = say("Whether these are problems depends on an answer.", Role::Text);
            if !answers.first.is_empty() {
                lines.extend(say(&format!("{press}  state these fields:"), Role::Good));
                for (field, entities, findings) in &answers.first {
                    let row = format!("   {field:<18} {entities:<12} {}", count(*findings, "finding"));
                    lines.extend(say(&row, Role::Text));
                }
            }
            lines
        }
        Part::Open(Group::Missing) => {
            let mut lines = say("A review waits for the required answers, but not for the optional ones.", Role::Text);
            lines.extend(say(&format!("{press}  answer the questions"), Role::Good));
            lines
        }
        Part::Waived => say("These findings are accepted until a date. The reasons are in the brief.", Role::Muted),
    }
}

/// The fixes of all findings of a rule, and their effect together.
fn all_fixed(app: &mut App, row: &Row, found: &Found, cells: u16, room: usize, t: &Theme) -> Vec<Line<'static>> {
    let press = app.key_below(Action::Apply);
    let Some(rule) = app.session.keys_of(row).first().map(|k| k.rule.id) else { return Vec::new() };
    let brief = app.session.doc.shared();
    let Some(plan) = app.plan_of(rule) else { return wrapped(AWAITED, cells, Role::Muted, t) };
    if plan.edits.is_empty() {
        return wrapped("No automatic fix for all of them. Enter lists the findings.", cells, Role::Muted, t);
    }
    let Plan { edits, fixed, difference, touches, .. } = plan;
    let all = row.of.len();
    let how_many = if *fixed < all { format!("{fixed} of {all}") } else { format!("all {all}") };
    let text = format!("fix {how_many}: {}{}", fixes::in_words(&brief, edits), touches.says());
    let role = if *touches == Touches::Design { Role::Good } else { Role::Warn };
    let mut lines = hanging(&format!("{press}  "), &text, cells, role, t);
    let left = room.saturating_sub(lines.len());
    lines.extend(effect(difference, &found.rule, cells, left, t));
    lines
}

/// The fix of one finding and its effect.
fn one_fixed(app: &mut App, found: Found, cells: u16, room: usize, t: &Theme) -> Vec<Line<'static>> {
    let press = app.key_below(Action::Apply);
    let suggested = found.fix.is_some();
    let Found { key, rule, fix, .. } = app.session.with_tried_fix(found);
    let Some(fix) = fix else {
        let trying = suggested && app.session.works_beside() && app.session.facts.tried(&key).is_none();
        return wrapped(if trying { AWAITED } else { "No automatic fix." }, cells, Role::Muted, t);
    };
    let mut lines = offered(&press, &fix, app.session.doc.brief(), cells, t);
    let left = room.saturating_sub(lines.len());
    match app.effect_of(&key, &fix.edits) {
        Moves::This(difference) => lines.extend(effect(difference, &rule, cells, left, t)),
        Moves::Awaited => lines.extend(wrapped(AWAITED, cells, Role::Muted, t)),
        Moves::Refused(why) => lines.extend(wrapped(&why, cells, Role::Danger, t)),
    }
    lines
}

/// A fix and the key that applies it, with a caveat if it only states a fact or weakens a requirement.
pub(super) fn offered(press: &str, fix: &Fix, brief: &Brief, cells: u16, t: &Theme) -> Vec<Line<'static>> {
    let edits = fixes::in_words(brief, &fix.edits);
    // The edits are omitted if the text already names them.
    let whole = if fix.text.contains(" = ") { fix.text.clone() } else { format!("{} ({edits})", fix.text) };
    let key = format!("{press}  ");
    match fix.touches {
        Touches::Design => hanging(&key, &whole, cells, Role::Good, t),
        Touches::Promise => hanging(&key, &format!("weaken the requirement: {whole}"), cells, Role::Warn, t),
        Touches::Fact => {
            let mut lines = wrapped(&format!("To do: {}", fix.text), cells, Role::Text, t);
            lines.extend(hanging(&key, &format!("once that is true, record it: {edits}"), cells, Role::Assumed, t));
            lines
        }
    }
}

/// The line limit for the numbers that a fix changes.
const NUMBERS: usize = 6;

/// The effect of a fix: new findings, then numbers, those that get worse or miss their target first.
fn effect(d: &Difference, rule: &str, cells: u16, room: usize, t: &Theme) -> Vec<Line<'static>> {
    let mut lines = Vec::new();
    let appear = d.caused().iter().map(|f| f.rule.as_str()).collect_vec().join(", ");
    if !appear.is_empty() {
        lines.extend(wrapped(&format!(" causes {appear}"), cells, Role::Danger, t));
    }
    let others = d.go.iter().filter(|f| f.rule != rule && f.rule != UNPLANNED).count();
    let needed = d.still_needed().map_or_else(Vec::new, |text| hanging(" ", &text, cells, Role::Warn, t));
    let numbers = d.ranked();
    let room = room.saturating_sub(lines.len() + needed.len());
    let (end, mut shown) = (lines.len() + room.saturating_sub(1), 0);
    for n in numbers.iter().take(NUMBERS) {
        let judged = |sign: &str| format!("  {sign} target {}", n.target);
        let (role, verdict) = match (n.missed, n.improved) {
            (true, _) => (Role::Danger, judged(t.glyphs.error)),
            (_, Some(false)) => (Role::Danger, "  worse".to_owned()),
            _ if n.target.is_empty() => (Role::Text, String::new()),
            _ => (Role::Good, judged(t.glyphs.good)),
        };
        let values = format!("{} {} {}{verdict}", n.before, t.glyphs.arrow, n.after);
        let row = super::effect::pair(&n.label(), &values, role, cells, t);
        if lines.len() + row.len() > end {
            break;
        }
        lines.extend(row);
        shown += 1;
    }
    let rest = [
        (numbers.len() > shown)
            .then(|| numbers.len() - shown)
            .map(|n| format!("{} {}", count(n, "more number"), agree(n, "changes", "change"))),
        (others > 0).then(|| format!("also settles {}", count(others, "finding"))),
    ];
    let rest: Vec<String> = rest.into_iter().flatten().collect_vec();
    if !rest.is_empty() {
        lines.extend(hanging(" ", &rest.join("; "), cells, Role::Muted, t));
    }
    lines.extend(needed);
    lines
}
