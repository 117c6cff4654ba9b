//! The Lab and what hangs on it: variants pinned and compared, options considered, sweeps; and the lists of changes and of
//! files to be written.

use std::ops::ControlFlow;

use dsbench::explore;
use dsbench::session::dialog::Dialog;
use dsbench::session::exporting::{self, There};
use dsbench::session::outline::Typed;
use dsbench::session::{Effect, Focus, Msg, Screen};
use dsbench::tui::app::App;

use crate::support::app::{EXAMPLE, app_with, press, shown};
use crate::support::sweep::sample;

fn app() -> App {
    app_with(EXAMPLE)
}

/// The Lab with the cursor on a field.
fn at(path: &str) -> App {
    let mut app = app();
    press(&mut app, "<f8>");
    app.session.lab.unfolded = true;
    app.session.lab.cursor = app.session.lab.knobs.iter().position(|k| k.path == path).expect("a knob");
    app
}

const W: &str = "dataset.cart.replication.w";

#[test]
fn the_lab_starts_with_the_number_furthest_from_its_target() {
    let mut app = app_with(dsbench::templates::DEMO);
    press(&mut app, "<f8>");
    let figure = app.session.lab_figure().expect("a number").clone();
    let distances = app.session.facts.figures.iter().filter_map(dsbench::numbers::Figure::distance);
    assert_eq!(figure.distance(), distances.max_by(f64::total_cmp));
    let text = shown(&mut app, 80, 24);
    assert!(text.contains(&format!("Lab: {} of {}", figure.label, figure.at.id.unwrap())), "{text}");
    assert!(text.contains("fields do not change it"), "{text}");
    // The top field improves the number, and so does its step as it is shown.
    let (next, result) = app.session.lab.knobs[0].step.clone().expect("a step");
    press(&mut app, if next.as_integer() < Some(3) { "h" } else { "l" });
    assert_eq!(app.session.lab.knobs[0].nudged, Some(next));
    let moved = app.session.lab.outcome.clone().expect("an outcome").expect("a valid value");
    let after = moved.numbers.iter().find(|n| n.key == figure.key()).map(|n| n.after.clone());
    assert_eq!(after, Some(result.to_string()), "the trial gives another result than the step");
    assert!(!app.session.doc.dirty());
    press(&mut app, "<bs>");
    assert_eq!(app.session.nudges(), []);
}

/// No key waits for a large brief: its fields are sorted when a worker knows their effects.
#[test]
fn the_fields_of_a_large_brief_are_sorted_by_a_worker() {
    let service = |i: u32| {
        format!("[service.s{i}]\ncapacity = \"100/s\"\n[call.c{i}]\nfrom = \"edge\"\nto = \"s{i}\"\nattempts = 3\n")
    };
    let services = (0..120).map(service).collect::<String>();
    let text =
        format!("schema = 1\n[workload.w]\nentry_service = \"edge\"\nrate_peak = \"90/s\"\n[service.edge]\n{services}");
    let mut app = app_with(&text);
    app.session.beside = true;
    assert!(app.session.works_beside());
    let effects = press(&mut app, "<f8>");
    let [Effect::Steps { brief, figure, state }] = effects.as_slice() else { panic!("{effects:?}") };
    assert!(app.session.lab_awaits());
    shown(&mut app, 80, 24);
    let found = explore::steps::steps(brief, figure);
    app.update(Msg::Steps { state: *state, figure: figure.clone(), found });
    assert!(!app.session.lab_awaits() && app.session.lab_listed() < 10);
    assert!(app.session.lab.knobs[0].path.ends_with(".attempts"), "{:?}", app.session.lab.knobs[0]);
    assert_eq!(press(&mut app, "j"), [], "they are asked for once");
}

#[test]
fn another_number_sorts_the_fields_anew_and_folded_fields_can_be_listed() {
    let mut app = app_with(dsbench::templates::DEMO);
    press(&mut app, "<f8>");
    let first = app.session.lab.knobs[0].path.clone();
    press(&mut app, "o");
    let Some(Dialog::Pick(pick)) = app.session.dialogs.last() else { panic!("no list") };
    let place = pick.items.iter().position(|(name, _)| name.contains("error budget")).expect("an error budget");
    press(&mut app, &format!("{}<cr>", "j".repeat(place)));
    assert!(app.session.lab.knobs[0].path.starts_with("slo."), "{:?}", app.session.lab.knobs[0]);
    assert_ne!(app.session.lab.knobs[0].path, first);
    let listed = app.session.lab_listed();
    press(&mut app, "Gl");
    assert_eq!(app.session.lab_listed(), app.session.lab.knobs.len());
    assert!(listed < app.session.lab_listed());
}

#[test]
fn variants_stand_beside_each_other_and_one_is_kept() {
    let mut app = at(W);
    press(&mut app, "lp");
    press(&mut app, "hp");
    assert!(!app.session.doc.dirty(), "pinning wrote into the brief");
    assert_eq!(app.session.lab.pins.iter().map(|v| v.name.as_str()).collect::<Vec<_>>(), ["A", "B"]);
    press(&mut app, "c");
    let text = shown(&mut app, 80, 24);
    assert!(text.contains("Variants") && text.contains("read/write overlap"), "{text}");
    let row = text.lines().find(|l| l.contains("read/write overlap")).expect("a row").to_owned();
    let numbers: Vec<&str> = row.split([' ', '|']).filter(|w| w.parse::<i32>().is_ok()).collect();
    assert_eq!(numbers, ["1", "2", "0"], "now, A and B: {row}");
    let effects = press(&mut app, "l<cr>");
    assert!(matches!(effects.as_slice(), [Effect::Journal(_)]), "{effects:?}");
    assert_eq!(app.session.doc.brief().get(W).map(|v| v.to_string()), Some("1".into()), "B is W = 1");
    press(&mut app, "z");
    assert_eq!(app.session.doc.brief().get(W).map(|v| v.to_string()), Some("2".into()));
}

#[test]
fn the_comparison_goes_into_the_brief_and_the_document_as_options_considered() {
    let mut app = at(W);
    press(&mut app, "lphpc");
    press(&mut app, "o");
    let text = shown(&mut app, 80, 24);
    assert!(text.contains("A as the chosen") && text.contains("2 -> 3"), "what it means is said first: {text}");
    press(&mut app, "n");
    assert!(app.session.doc.brief().review_note.is_empty(), "no is no");
    press(&mut app, "oy");
    let brief = app.session.doc.brief();
    let note = brief.review_note.iter().next().expect("a review note");
    let points = note.points.as_ref().expect("points");
    assert_eq!(points.len(), 3, "as it stood, A, B");
    assert!(points[0].text.as_ref().is_some_and(|t| t.starts_with("Previous design: ")), "{points:?}");
    let accepted: Vec<Option<bool>> = points.iter().map(|p| p.accepted).collect();
    assert_eq!(accepted, [Some(false), Some(true), Some(false)], "A was highlighted");
    assert!(points[1].text.as_ref().is_some_and(|t| t.contains("2 -> 3") && t.contains("overlap")), "{points:?}");
    assert_eq!(brief.get(W).map(|v| v.to_string()), Some("3".into()), "the chosen option is not in the brief");
    let text = app.session.doc.text().expect("a text");
    dsbench::brief::read(&text).unwrap_or_else(|p| panic!("{p:?}"));
    let record = |app: &App| app.session.sheet_of_paper().files()[1].1.clone();
    let chosen = record(&app);
    assert!(chosen.contains("### Options considered") && chosen.contains("**yes**"));
    press(&mut app, "z");
    assert!(!app.session.doc.dirty(), "it is one change");
    assert!(!record(&app).contains("**yes**"), "a brief without one says nothing of it");
}

/// Runs the sweep that an effect asks for, as the shell does.
fn swept(app: &mut App, effects: &[Effect]) {
    let Some(Effect::Explore { ticket, brief, plan, today }) = effects.last() else {
        panic!("no sweep was asked for: {effects:?}")
    };
    app.update(Msg::Exploring { ticket: *ticket, done: 1, millis: 10 });
    assert!(shown(app, 80, 24).contains("combinations"), "progress is not shown");
    let outcome = explore::run(brief, plan, *today, &mut |_, _| ControlFlow::Continue(())).expect("an outcome");
    app.update(Msg::Explored { ticket: *ticket, outcome });
}

#[test]
fn a_sweep_from_the_lab_finds_a_change_that_becomes_a_nudge() {
    let mut app = at(W);
    press(&mut app, "x");
    let effects = press(&mut app, "<ctrl-u>D10/dataset.cart#read-write >= 2<cr>");
    swept(&mut app, &effects);
    assert_eq!(app.session.focus(), Focus::Explored);
    let text = shown(&mut app, 80, 24);
    assert!(text.contains("Smallest changes that reach the goal"), "{text}");
    press(&mut app, "<cr>");
    let nudged = app.session.lab.knobs.iter().find(|k| k.path == W).and_then(|k| k.nudged.clone());
    assert_eq!(nudged.map(|v| v.to_string()), Some("3".into()));
    assert!(!app.session.doc.dirty());
}

#[test]
fn every_decision_is_searched_on_one_key_and_the_smallest_change_is_shown() {
    let mut app = app();
    app.session.open("small.brief.toml", crate::explore::SMALL).unwrap_or_else(|p| panic!("{p:?}"));
    press(&mut app, "<f8>X");
    let effects = press(&mut app, "<ctrl-u>no errors<cr>");
    swept(&mut app, &effects);
    let text = shown(&mut app, 80, 24);
    assert!(text.contains("Smallest changes that reach the goal") && text.contains("attempts"), "{text}");
    press(&mut app, "<cr>");
    assert!(app.session.lab.outcome.as_ref().is_some_and(|o| o.as_ref().is_ok_and(|d| !d.go.is_empty())));
}

#[test]
fn where_nothing_reaches_the_goal_the_nearest_comes_first() {
    let mut app = at(W);
    press(&mut app, "x");
    let effects = press(&mut app, "<ctrl-u>D10/dataset.cart#read-write >= 9<cr>");
    swept(&mut app, &effects);
    let text = shown(&mut app, 80, 24);
    assert!(text.contains("No result reaches the goal; closest first"), "{text}");
    let rows = app.session.lab.job.as_ref().expect("a sweep").rows();
    // More answers than there are copies is no quorum: such rows have no number and come last.
    let value = |p: &&explore::Point| p.result.as_ref().expect("not refused").goals[0].shown.parse::<i64>().ok();
    let values: Vec<Option<i64>> = rows.iter().map(value).collect();
    let shown: Vec<i64> = values.iter().map_while(|v| *v).collect();
    assert!(values[shown.len()..].iter().all(Option::is_none), "{values:?}");
    assert!(shown.is_sorted_by(|a, b| a >= b) && shown[0] > shown[shown.len() - 1], "{shown:?}");
}

#[test]
fn a_sweep_is_stopped_and_a_late_message_of_it_is_not_believed() {
    let mut app = at(W);
    press(&mut app, "x");
    let effects = press(&mut app, "<ctrl-u>no errors<cr>");
    let Some(Effect::Explore { ticket, .. }) = effects.last() else { panic!("{effects:?}") };
    let ticket = *ticket;
    assert_eq!(press(&mut app, "<esc>"), [Effect::Stop]);
    app.update(Msg::Explored { ticket, outcome: explore::Outcome::default() });
    assert_ne!(app.session.focus(), Focus::Explored, "a stopped sweep came back");
}

#[test]
fn what_was_found_for_an_earlier_brief_says_so() {
    let mut app = at(W);
    press(&mut app, "x");
    let effects = press(&mut app, "<ctrl-u>D10/dataset.cart#read-write >= 2<cr>");
    press(&mut app, "l<cr>");
    swept(&mut app, &effects);
    assert!(app.session.explored_is_stale());
    assert!(shown(&mut app, 80, 24).contains("earlier version"), "a stale result is shown as current");
}

#[test]
fn a_wrong_goal_stays_in_the_entry_with_its_error() {
    let mut app = at(W);
    press(&mut app, "x<ctrl-u>colour = blue<cr>");
    let Some(Dialog::Entry(entry)) = app.session.dialogs.last() else { panic!("the entry is gone") };
    assert!(entry.error.as_ref().is_some_and(|e| e.contains("colour")), "{entry:?}");
}

#[test]
fn the_history_goes_to_any_place_and_back() {
    let mut app = at(W);
    press(&mut app, "l<cr>h<cr>h<cr>");
    assert_eq!(app.session.doc.changes().len(), 3);
    press(&mut app, "H<home><cr>");
    assert!(!app.session.doc.dirty(), "the first row is the brief initial state");
    press(&mut app, "H<end><cr>");
    assert_eq!(app.session.doc.brief().get(W).map(|v| v.to_string()), Some("1".into()));
}

#[test]
fn the_export_panel_shows_what_would_change_and_writes_over_only_when_told() {
    let mut app = app();
    assert_eq!(press(&mut app, "<f5>p"), [Effect::LookExport]);
    app.update(Msg::ExportSeen(vec![exporting::target(
        "docs/orders.md".into(),
        Ok(Some("# mine\n".into())),
        "# ours\n",
    )]));
    let Some(Dialog::Export(panel)) = app.session.dialogs.last() else { panic!("no panel") };
    assert_eq!(panel.targets[0].there, There::Foreign);
    let text = shown(&mut app, 80, 24);
    assert!(text.contains("not written: not created by dsbench") && text.contains("- # mine"), "{text}");
    assert_eq!(press(&mut app, "<cr>"), [], "it was written although it is refused");
    assert_eq!(press(&mut app, "O"), [Effect::Export { force: true }]);
}

#[test]
fn a_file_changed_by_another_program_is_compared_kept_or_taken() {
    let mut app = at(W);
    press(&mut app, "l<cr>");
    app.update(Msg::Conflict);
    assert_eq!(press(&mut app, "<cr>"), [Effect::LookTheirs]);
    app.update(Msg::Theirs(EXAMPLE.replace("Checkout", "Till")));
    let text = shown(&mut app, 100, 30);
    assert!(text.contains("- title = \"Till\"") && text.contains("+ title = \"Checkout\""), "{text}");
    press(&mut app, "<esc>");
    assert_eq!(app.session.focus(), Focus::Pick, "the question is gone with the page");
    assert_eq!(press(&mut app, "j<cr>"), [Effect::Save { over: true }]);
    app.update(Msg::ChangedOutside);
    assert_eq!(press(&mut app, "jj<cr>"), [Effect::Reload]);
}

#[test]
fn an_entity_is_removed_with_what_names_it_and_comes_back_whole() {
    let mut app = app();
    press(&mut app, "<f6>:dataset.orders.size<cr>");
    app.session.outline.cursor =
        app.session.outline.rows.iter().position(|r| r.path == "dataset.orders").expect("a row");
    press(&mut app, "d");
    assert!(shown(&mut app, 80, 24).contains("Used by"), "{}", shown(&mut app, 80, 24));
    press(&mut app, "<cr>");
    assert!(!app.session.doc.brief().has("dataset.orders"), "{}", app.session.status.text);
    let text = app.session.doc.text().expect("a text");
    dsbench::brief::read(&text).unwrap_or_else(|p| panic!("the brief cannot be read any more: {p:?}"));
    press(&mut app, "z");
    assert_eq!(app.session.doc.text().expect("a text"), EXAMPLE);
}

#[test]
fn a_row_of_a_list_is_added_filled_copied_and_removed() {
    let mut app = app();
    press(&mut app, "<f6>");
    let row = |app: &App, path: &str| app.session.outline.rows.iter().position(|r| r.path == path);
    app.session.outline.cursor = row(&app, "open_question").expect("a section");
    press(&mut app, "a");
    let item = row(&app, "open_question[1]").unwrap_or_else(|| panic!("no row: {}", app.session.status.text));
    app.session.outline.cursor = row(&app, "open_question[1].text")
        .unwrap_or_else(|| panic!("its fields are not open: {:#?}", app.session.outline));
    press(&mut app, "<cr>Who owns it?<tab>");
    let text = app.session.doc.brief().get("open_question[1].text");
    assert_eq!(text.and_then(|v| v.as_str().map(str::to_owned)), Some("Who owns it?".into()));
    app.session.outline.cursor = item;
    press(&mut app, "<ctrl-d>");
    assert!(app.session.doc.brief().get("open_question[2].text").is_some(), "{}", app.session.status.text);
    app.session.outline.cursor = row(&app, "open_question[2]").expect("the copy");
    press(&mut app, "d<cr>");
    assert!(app.session.doc.brief().get("open_question[2]").is_none());
}

#[test]
fn words_and_names_are_picked_several_where_the_field_is_a_list() {
    let mut app = app();
    press(&mut app, ":workload.place-order.datasets<cr><cr>");
    assert_eq!(app.session.focus(), Focus::Pick);
    assert!(shown(&mut app, 80, 24).contains("[x] orders"));
    press(&mut app, "<space><cr>");
    let left = app.session.doc.brief().get("workload.place-order.datasets").map(|v| v.to_string());
    assert!(left.as_ref().is_some_and(|v| !v.contains("orders") && v.contains("cart")), "{left:?}");
}

#[test]
fn a_stated_value_is_noted_with_where_it_comes_from() {
    let mut app = app();
    press(&mut app, ":call.gateway-orders.timeout<cr>");
    press(&mut app, "nj<cr>October, edge logs<cr>");
    let text = app.session.doc.text().expect("a text");
    let brief = dsbench::brief::read(&text).unwrap_or_else(|p| panic!("{p:?}\n{text}"));
    let note =
        |field: &str| brief.get(&format!("notes.\"call.gateway-orders.timeout\".{field}")).map(|v| v.to_string());
    assert_eq!(note("source"), Some("\"measured\"".into()));
    assert_eq!(note("text"), Some("\"October, edge logs\"".into()));
}

#[test]
fn what_moves_a_number_is_asked_of_a_worker_and_read_as_a_page() {
    let mut app = app();
    press(&mut app, "<f7>");
    let at = app.session.numbers_shown().iter().position(|f| f.key() == "D24/call.gateway-orders#worst");
    app.session.numbers.cursor = at.expect("a number");
    let effects = press(&mut app, "i");
    let [Effect::Influence { brief, figure }] = effects.as_slice() else { panic!("{effects:?}") };
    let found = dsbench::numbers::sensitivity::sensitivity(brief, figure);
    app.update(Msg::Influence { figure: figure.clone(), found });
    let text = shown(&mut app, 120, 30);
    assert!(text.contains("gateway-orders.timeout") && text.contains("10 % less"), "{text}");
}

#[test]
fn a_value_being_typed_says_what_it_would_change() {
    let mut app = app();
    press(&mut app, ":call.gateway-orders.timeout<cr><cr><ctrl-u>30");
    let Some(Dialog::Entry(entry)) = app.session.dialogs.last() else { panic!("no entry") };
    assert!(entry.error.is_some(), "a bare number passes without a word");
    press(&mut app, "0ms");
    let Some(Dialog::Entry(entry)) = app.session.dialogs.last() else { panic!("no entry") };
    assert_eq!(entry.error, None);
    let Some(Typed::Tried(Ok(moved))) = &app.session.outline.preview else { panic!("no preview") };
    assert!(!moved.numbers.is_empty());
    assert!(!app.session.doc.dirty());
}

#[test]
fn the_new_views_draw_at_every_size() {
    let mut app = at(W);
    press(&mut app, "lphp");
    let found = exporting::target("docs/orders.md".into(), Ok(Some("x\n".into())), "# ours\n");
    for open in ["<f8>c", "H", "<f8>x", "<f5>p", "<f5><tab>", "<f5><tab>", "<f7>c", "<f7>ct", "<f7>cll", "<f7>cllll"] {
        app.session.dialogs.clear();
        press(&mut app, open);
        if open == "<f5>p" {
            app.update(Msg::ExportSeen(vec![found.clone()]));
        }
        for width in sample([0, 1, 7, 39, 40, 57, 76, 80, 124, 200], 1) {
            for height in [0, 1, 5, 12, 13, 16, 24, 60] {
                shown(&mut app, width, height);
            }
        }
    }
}

#[test]
fn charts_are_walked_and_read_as_tables_with_the_design_marked() {
    let mut app = app();
    press(&mut app, "<f7>");
    app.session.numbers.cursor = 0;
    press(&mut app, "c");
    assert_eq!(app.session.focus(), Focus::Charts);
    app.session.charts.list.cursor = 0;
    let mut titles = Vec::new();
    loop {
        let chart = shown(&mut app, 80, 24);
        let title = chart.lines().nth(2).unwrap_or_default().to_owned();
        assert!(!titles.contains(&title), "{title} comes twice");
        titles.push(title);
        press(&mut app, "t");
        assert_ne!(shown(&mut app, 80, 24), chart, "the table looks like the chart");
        press(&mut app, "t");
        assert_eq!(shown(&mut app, 80, 24), chart);
        press(&mut app, "l");
        if !app.session.status.text.is_empty() {
            break;
        }
    }
    assert!(titles.len() > 4, "{titles:#?}");
    assert!(titles.iter().any(|t| t.contains("Availability of cart by read and write quorum")), "{titles:#?}");
}

/// Charts are a view of the numbers: every key of the screens works there.
#[test]
fn digits_the_filter_and_esc_work_in_charts() {
    let mut app = app();
    press(&mut app, "<f7>c");
    press(&mut app, "<f3>");
    assert_eq!(app.session.focus(), Focus::Screen(Screen::Findings));
    press(&mut app, "<f7>");
    assert_eq!(app.session.focus(), Focus::Screen(Screen::Numbers), "the table comes first");
    press(&mut app, "c/budget<cr>");
    assert!(shown(&mut app, 80, 24).contains("Error budget of checkout-success by cause  1 of 1"));
    press(&mut app, "<esc>");
    assert!(app.session.charts_shown().len() > 1 && app.session.charts.open, "Esc clears the filter first");
    press(&mut app, "<esc>");
    assert_eq!(app.session.focus(), Focus::Screen(Screen::Numbers));
}

/// `c` on a number shows the chart of that number.
#[test]
fn the_chart_of_the_highlighted_number_comes_first() {
    let mut app = app();
    press(&mut app, "<f7>");
    let at = app.session.numbers_shown().iter().position(|f| f.key() == "D08/dataset.cart#read");
    app.session.numbers.cursor = at.expect("a number");
    press(&mut app, "c");
    let text = shown(&mut app, 80, 24);
    assert!(text.contains("Availability of cart by read and write quorum"), "{text}");
}

#[test]
fn a_chart_that_crosses_its_limit_comes_first_and_shows_the_fix() {
    let mut app = app_with(dsbench::templates::DEMO);
    press(&mut app, "<f7>c");
    app.session.charts.list.cursor = 0;
    let text = shown(&mut app, 80, 24);
    assert!(text.contains("Load on payments when calls fail  1 of "), "{text}");
    assert!(text.contains("are enough to overload payments.") && text.contains("after the fix (f)"), "{text}");
    press(&mut app, "f");
    assert!(app.session.doc.dirty() && app.session.charts.open, "f applies the fix and stays");
}

#[test]
fn a_slow_chart_is_drawn_by_a_worker_and_again_when_what_it_rests_on_changes() {
    use dsbench::numbers::System;
    use dsbench::numbers::charts::CHARTS;
    let text = EXAMPLE.replacen("r = 2", "r = 1", 1).replacen("w = 2", "w = 1", 1);
    let mut app = app();
    app.session.open("orders.brief.toml", &text).unwrap_or_else(|p| panic!("{p:?}"));
    let world = System::new(app.session.doc.brief());
    let Some(chart) = CHARTS.iter().find(|c| c.slow) else { return };
    let at = chart.entities(&world).into_iter().find(|at| chart.key(&world, at).is_some()).expect("quorums that miss");
    let place = app.session.charts_shown().iter().position(|(c, a)| c.id == chart.id && *a == at).expect("a chart");
    press(&mut app, "<f7>c");
    app.session.charts.list.cursor = place - 1;
    let effects = press(&mut app, "l");
    let [Effect::Draw { brief, chart: id, at, key }] = effects.as_slice() else { panic!("{effects:?}") };
    assert!(shown(&mut app, 80, 24).contains("by simulation"), "nothing says that it is on its way");
    let picture = chart.draw(&System::new(brief), at);
    assert!(picture.is_some());
    let picture = picture.map(Box::new);
    app.update(Msg::ChartDrawn { chart: id, at: *at, key: *key, picture });
    assert!(
        shown(&mut app, 80, 24).contains(&chart.title_of(at)) && !shown(&mut app, 80, 24).contains("by simulation")
    );
}

/// Two claims of the example with a false one among them: what a worker would hand back.
fn searched(text: &str) -> Vec<dsbench::machines::Checked> {
    let brief = dsbench::brief::read(text).unwrap();
    let world = dsbench::numbers::System::new(&brief);
    let claims = dsbench::machines::claims(&world, &dsbench::numbers::derive_in(&world));
    dsbench::machines::check(claims, 100_000, &|| false, &mut |_, _| ())
}

#[test]
fn a_search_from_the_lab_tells_the_steps_that_break_a_claim_and_is_kept_until_the_brief_changes() {
    let text = include_str!("../data/briefs/lost-write.brief.toml");
    let mut app = app_with(text);
    let asked = |effects: &[Effect]| {
        effects.iter().find_map(|e| if let Effect::Verify { ticket, .. } = e { Some(*ticket) } else { None })
    };
    press(&mut app, "<f8>");
    let ticket = asked(&press(&mut app, "v")).expect("a search");
    app.update(Msg::Verifying { ticket, done: 1, of: 2 });
    assert!(shown(&mut app, 120, 30).contains("1 of 2 models"));
    app.update(Msg::Verified { ticket: ticket + 1, found: Vec::new() });
    assert!(app.session.dialogs.is_empty(), "an answer to another search is believed");
    app.update(Msg::Verified { ticket, found: searched(text) });
    let page = shown(&mut app, 100, 30);
    assert!(page.contains("Violated: orders.place is linearizable"), "{page}");
    assert!(page.contains("1. client 1 writes value 1 at node 0, which acknowledges it at once"), "{page}");
    press(&mut app, "<esc>");
    assert_eq!(asked(&press(&mut app, "v")), None, "the same brief is searched again");
    assert!(shown(&mut app, 100, 30).contains("Violated: orders.place"));
    press(&mut app, "<esc>");
    let edit = dsbench::brief::Edit::set("dataset.orders.replication.failover.mode", "none");
    assert_eq!(app.session.doc.apply("failover", &[edit]), Ok(true));
    let ticket = asked(&press(&mut app, "v")).expect("a search of the changed brief");
    assert!(press(&mut app, "<esc>").contains(&Effect::Stop), "a search cannot be stopped");
    app.update(Msg::Verified { ticket, found: searched(text) });
    assert!(app.session.dialogs.is_empty(), "a stopped search came back");
}

/// Options of which no number moves end with their counts, not in the middle of a list.
#[test]
fn options_that_move_no_number_end_with_their_counts() {
    let mut app = at("failure.node.concurrent_max");
    press(&mut app, "lpco<cr>");
    let notes: Vec<_> = app.session.doc.brief().review_note.iter().flat_map(|n| n.points.iter().flatten()).collect();
    assert!(!notes.is_empty());
    for note in notes {
        let text = note.text.as_deref().unwrap_or_default();
        assert!(!text.trim_end().ends_with(';'), "{text:?}");
    }
}

/// The actions of the Lab are found by name from every screen.
#[test]
fn the_palette_searches_and_explores_from_every_screen() {
    for screen in ["<f2>", "<f3>", "<f5>"] {
        let mut app = app();
        press(&mut app, screen);
        let effects = press(&mut app, ":verify<cr>");
        assert!(effects.iter().any(|e| matches!(e, Effect::Verify { .. })), "{screen}: {effects:?}");
        press(&mut app, ":explore<cr>");
        assert!(matches!(app.session.dialogs.last(), Some(Dialog::Entry(_))), "{screen}: no goal is asked for");
    }
}
