//! The small panes of the screen Flows: an error, a fix, rows, invariants and help for typing.

use ratatui::text::{Line, Span};

use super::{Pane, title};
use crate::app::session::Action;
use crate::collect::CollectVec;
use crate::evaluation::flows::Conclusion;
use crate::evaluation::flows::sequence::Row;
use crate::model::brief::Edit;
use crate::model::system::FieldRef;
use crate::text::{capital, count};
use crate::tui::app::App;
use crate::tui::text;
use crate::tui::theme::Role;
use crate::tui::view::hanging;

const STEPS: [&str; 5] = [
    "x = db: select ... where id = :id",
    "n = db: update ...   stripe: charge(id, key = id)",
    "if n = 0:   else:   return 'no'   fail",
    "transaction db:   for id in db: select ...:",
    "v = redis: get k:{id}   kafka: paid(id)",
];
const TABLES: [&str; 2] =
    ["create table orders (id int primary key, status text);", "insert into orders values (1, 'new');"];

fn pane(app: &App, (words, role): (&str, Role), cells: u16, lines: Vec<Line<'static>>) -> Pane {
    Pane { name: "flow remark", title: title(words, role, cells, &app.theme), lines, ..Pane::default() }
}

fn say(app: &App, words: &str, role: Role, cells: u16) -> Vec<Line<'static>> {
    hanging(" ", words, cells, role, &app.theme)
}

pub(super) fn mistake(app: &App, shown: FieldRef, cells: u16) -> Option<Pane> {
    let own = app.session.flows.mistake.as_ref()?;
    // An empty text needs the help more than its error.
    if own.spot.field == shown && app.session.is_editing_flow() && app.area.text().trim().is_empty() {
        return None;
    }
    let lines = [say(app, &own.error.problem, Role::Danger, cells), say(app, &own.error.repair, Role::Text, cells)];
    Some(pane(app, (&format!("Error in {}", own.spot.field), Role::Danger), cells, lines.concat()))
}

fn changes(app: &App, edit: &Edit, cells: u16) -> Vec<Line<'static>> {
    let lines = edit.changed_lines(app.session.doc.brief()).unwrap_or_else(|| vec![format!("+ {edit}")]);
    let shown = lines.iter().flat_map(|line| {
        let (lead, code) = line.split_at(line.len() - line[1..].trim_start_matches(' ').len());
        hanging(
            &format!(" {lead}"),
            code,
            cells,
            if line.starts_with('-') { Role::Danger } else { Role::Good },
            &app.theme,
        )
    });
    shown.collect_vec()
}

pub(super) fn fix(app: &App, cells: u16, has_room: bool) -> Option<Pane> {
    let screen = &app.session.flows;
    screen.way().filter(|_| !app.session.doc.brief().invariant.is_empty() && screen.mistake.is_none())?;
    let Some(fix) = screen.fix().filter(|fix| !fix.edits.is_empty()) else {
        let words = screen.fix().map_or_else(|| "Trying small edits ...".to_owned(), |fix| capital(&fix.text));
        return Some(pane(app, ("Fix", Role::Heading), cells, say(app, &words, Role::Text, cells)));
    };
    let key = app.keymap.key_of(app.contexts(), Action::Apply).unwrap_or_else(|| app.key_below(Action::Apply));
    let short = format!("{key} fixes it: {}", screen.offer()?.task);
    let is_in_title = !has_room && text::width(&short) + 2 <= cells.into();
    let mut lines = if is_in_title { Vec::new() } else { say(app, &capital(&fix.text), Role::Text, cells) };
    lines.extend(has_room.then(Line::default));
    lines.extend(
        fix.edits.iter().filter(|edit| !edit.path().starts_with("change.")).flat_map(|edit| changes(app, edit, cells)),
    );
    Some(pane(app, (&if is_in_title { short } else { format!("{key} fixes it") }, Role::Good), cells, lines))
}

/// The committed rows after a step of the counterexample, the tables that it changed first.
pub(super) fn rows(app: &App, reached: Option<&Row>, cells: u16) -> Option<Pane> {
    let (screen, t) = (&app.session.flows, &app.theme);
    let events = &screen.way().filter(|_| !screen.draws_flow)?.1.story.events;
    let number = reached.map_or(events.len().checked_sub(1)?, |row| row.event);
    let mut tables = events[number].tables.iter().zip(events[number.saturating_sub(1)].tables.iter()).collect_vec();
    let widest = tables.iter().map(|(table, _)| text::width(&table.name)).max().unwrap_or(0);
    if tables.len() > 3 {
        crate::order::Order::order_by_key(&mut tables[..], |(now, before)| now.rows == before.rows);
    }
    let mut lines = Vec::new();
    for (table, before) in tables {
        let rows = table.rows.iter().map(|row| {
            let values: Vec<String> =
                table.columns.iter().zip(row).map(|(name, value)| format!("{name} = {value}")).collect_vec();
            (values.join(", "), if before.rows.contains(row) { Role::Text } else { Role::Changed })
        });
        let first = lines.len();
        for (words, role) in rows.chain(table.rows.is_empty().then(|| ("empty".to_owned(), Role::Muted))) {
            lines.extend(hanging(&" ".repeat(widest + 3), &words, cells, role, t));
        }
        lines[first].spans[0] =
            Span::styled(format!(" {:widest$}  ", text::visible(&table.name)), t.style(Role::Heading));
    }
    Some(pane(
        app,
        (if reached.is_some() { "Committed rows after this step" } else { "Committed rows at the end" }, Role::Heading),
        cells,
        lines,
    ))
}

pub(super) fn invariants(app: &App, cells: u16) -> Pane {
    let (screen, t, mut lines) = (&app.session.flows, &app.theme, Vec::new());
    if app.session.flows_work(Action::Yes) {
        let words = format!("These steps are a proposal. {} confirms that they are yours.", app.key_below(Action::Yes));
        lines.extend(say(app, &words, Role::Warn, cells));
    }
    for own in screen.searched.iter().flat_map(|own| own.flows.invariants.iter().chain(&own.flows.comparison)) {
        let (sign, role, words) = match &own.result {
            Conclusion::Held | Conclusion::Proposed(_) => {
                (t.glyphs.good, Role::Good, [&[format!("with {}", own.bounds)], &own.notes[..]].concat().join("; "))
            }
            Conclusion::Violated(_) if app.session.doc.brief().invariant.is_empty() => {
                ("?", Role::Warn, "no. Is this outcome allowed?".to_owned())
            }
            Conclusion::Violated(ways) => {
                (t.glyphs.error, Role::Danger, format!("{} to fail", count(ways.len(), "way")))
            }
            _ => ("?", Role::Warn, own.reservation().unwrap_or_default().to_owned()),
        };
        lines.extend(hanging(
            &format!(" {sign} "),
            &format!("{}: {words}", own.text),
            cells,
            if screen.is_current() { role } else { Role::Muted },
            t,
        ));
    }
    if app.session.doc.brief().invariant.is_empty() {
        let words = format!(
            "{} adds an invariant, for which faults and fixes are searched too.",
            app.key_below(Action::AddInvariant)
        );
        lines.extend(say(app, &words, Role::Text, cells));
    }
    pane(app, ("Invariants", Role::Heading), cells, lines)
}

fn table_heads(app: &App) -> Vec<String> {
    app.session.flows.searched.iter().flat_map(|own| own.flows.table_heads()).collect_vec()
}

/// The trigger and the variables of a flow, and the tables of all flows.
pub(super) fn setting(app: &App, shown: FieldRef, cells: u16) -> Option<Pane> {
    let stated = |field| Some(format!("{field} = {}", app.session.doc.brief().get(&shown.field(field).to_string())?));
    let all = ["on", "with", "runs", "within", "except"].into_iter().filter_map(stated).chain(table_heads(app));
    let lines = all.flat_map(|words| say(app, &words, Role::Muted, cells)).collect_vec();
    (!lines.is_empty()).then(|| pane(app, ("Variables and tables", Role::Heading), cells, lines))
}

pub(super) fn help(app: &App, shown: FieldRef, cells: u16) -> Option<Pane> {
    let words = match Some(shown.kind).filter(|_| app.session.is_editing_flow())? {
        "flow" => STEPS.join("\n"),
        "dataset" => TABLES.join("\n"),
        _ => {
            let (claim, _) = app.session.doc.brief().invariant.get(&shown.id?)?.conditions().next()?;
            format!("{}: {}\nYour tables: {}", claim.meaning(), claim.example(), table_heads(app).join(", "))
        }
    };
    Some(pane(app, ("Examples", Role::Heading), cells, say(app, &words, Role::Muted, cells)))
}
