//! Review, diagnosis and coverage as modes of the session, driven by keys.

use dsbench::session::dialog::Dialog;
use dsbench::session::findings::{About, Row};
use dsbench::session::{Effect, Msg, Screen, review};
use dsbench::tui::app::App;

use crate::support::app::{EXAMPLE, app_with, press, shown};
use crate::support::sweep::sample;

fn text(app: &App) -> String {
    app.session.doc.text().expect("a text")
}

fn row(app: &App) -> review::Line {
    app.session.review_rows()[app.session.review.cursor].clone()
}

/// The first row about a finding that can be waived, under the cursor.
fn to_finding(app: &mut App) -> String {
    let fits = |l: &review::Line| l.waits && l.found.as_ref().is_some_and(|f| !f.unwaivable);
    let at = app.session.review_rows().iter().position(fits).expect("a finding to decide about");
    app.session.review.cursor = at;
    row(app).found.expect("a finding").key
}

#[test]
fn a_review_is_walked_from_what_waits_to_what_waits_and_ends_in_a_report() {
    let mut app = app_with(EXAMPLE);
    press(&mut app, "R");
    assert_eq!(app.session.screen, Screen::Review);
    press(&mut app, "<ctrl-u>Bo<cr>");
    assert!(row(&app).waits, "{:?}", row(&app));
    let key = to_finding(&mut app);
    press(&mut app, "dthe store does this by itself<cr>");
    assert!(text(&app).contains("decision = \"dispute\""), "{}", text(&app));
    assert!(row(&app).waits, "the cursor stays on what is decided");
    let disputed = app.session.review_rows().into_iter().find(|l| l.about == review::About::Finding(key.clone()));
    assert!(disputed.is_some_and(|l| l.state == "disputed" || l.waits));

    let late = to_finding(&mut app);
    press(&mut app, "pafter the load test, 2027-01-31<cr>");
    assert!(
        text(&app).contains("until = 2027-01-31") && text(&app).contains("note = \"after the load test\""),
        "{}",
        text(&app)
    );
    assert_ne!(late, key);

    let waived = to_finding(&mut app);
    press(&mut app, "xtoo short<cr>");
    assert!(shown(&mut app, 80, 24).contains("at least 40 characters"), "{}", shown(&mut app, 80, 24));
    press(&mut app, "<ctrl-u>accepted until the second site is there, seen by the owner<cr>");
    assert!(text(&app).contains(&format!("finding = \"{waived}\"")) && text(&app).contains("approver = \"Bo\""));

    let item =
        app.session.review_rows().iter().position(|l| l.about == review::About::Item("H01")).expect("a checklist");
    app.session.review.cursor = item;
    press(&mut app, "<cr>j<cr>nobody has read them<cr>");
    assert!(text(&app).contains("decision = \"no\"") && text(&app).contains("nobody has read them"), "{}", text(&app));
    press(&mut app, "vjj<cr>not yet<cr>");
    assert!(text(&app).contains("verdict = \"object\""), "{}", text(&app));
    let effects = press(&mut app, "r");
    let [Effect::Write { name, text: report }] = effects.as_slice() else { panic!("{effects:?}") };
    assert_eq!(name, "orders.review.md");
    for want in ["| Bo | objects | 2026-11-24 | not yet |", "disputed", "deferred", "H01", "## Expiry dates"] {
        assert!(report.contains(want), "{want} is not in the report:\n{report}");
    }
    press(&mut app, "zzzzz");
    assert_eq!(text(&app), EXAMPLE, "five undos take five decisions back");
}

/// On the findings screen, with the cursor on one that can be waived.
fn to_waivable(app: &mut App) -> String {
    press(app, "<f3>");
    let rows = &app.session.findings.rows;
    let waivable = |row: &Row| {
        let found = app.session.worst_of(row).filter(|f| row.about == About::Finding && !f.unwaivable);
        found.map(|f| f.key)
    };
    let (at, key) = rows.iter().enumerate().find_map(|(i, r)| Some((i, waivable(r)?))).expect("a waivable finding");
    app.session.findings.cursor = at;
    key
}

#[test]
fn the_session_signs_no_waiver_for_anybody() {
    let reason = "accepted until the second site is there, seen in the last game day";
    let mut app = app_with(EXAMPLE);
    let owner = app.session.doc.brief().get("brief.owner").and_then(|o| o.as_str().map(str::to_owned));
    let owner = owner.expect("the example has an owner");
    let key = to_waivable(&mut app);
    press(&mut app, "xtoo short<cr>");
    assert!(shown(&mut app, 80, 24).contains("at least 40 characters"), "{}", shown(&mut app, 80, 24));
    press(&mut app, &format!("<ctrl-u>{reason}<cr>"));
    assert_eq!(text(&app), EXAMPLE, "nobody has approved it yet");
    let screen = shown(&mut app, 120, 40);
    assert!(screen.contains("Approver of the waiver") && screen.contains(&owner), "{screen}");
    assert_eq!(app.field.text(), "", "the owner is named and does not sign");
    press(&mut app, "<cr>");
    assert!(shown(&mut app, 80, 24).contains("needs the name of the person"), "{}", shown(&mut app, 80, 24));
    assert_eq!(text(&app), EXAMPLE);
    // Esc leaves everything as it was; the reason is there the next time, and behind Shift-Tab.
    press(&mut app, "<esc>");
    assert!(app.session.dialogs.is_empty());
    assert_eq!(text(&app), EXAMPLE);
    press(&mut app, "x");
    assert_eq!(app.field.text(), reason);
    press(&mut app, "<cr>Ada<shift-tab>");
    assert_eq!(app.field.text(), reason);
    press(&mut app, ", 2027-01-31<cr>Ada Kim<cr>");
    let waived = text(&app);
    for want in [&format!("finding = \"{key}\""), "approver = \"Ada Kim\"", "expires = 2027-01-31", reason] {
        assert!(waived.contains(want), "{want} is not in\n{waived}");
    }
    assert!(app.session.dialogs.is_empty() && app.session.status.text.contains("approved by Ada Kim"));
    press(&mut app, "z");
    assert_eq!(text(&app), EXAMPLE);
}

#[test]
fn what_stands_below_a_question_names_its_keys_and_the_verdict_fits_its_box() {
    let mut app = app_with(EXAMPLE);
    press(&mut app, "R<ctrl-u>Ada<cr>");
    to_finding(&mut app);
    let screen = shown(&mut app, 80, 24);
    assert!(screen.contains("Suggested fix (f)"), "{screen}");
    assert!(!shown(&mut app, 200, 24).contains("Enter answer"), "a finding is not answered but gone to");
    press(&mut app, "x");
    let screen = shown(&mut app, 120, 40);
    assert!(screen.contains("Waive ") && screen.contains("Suggested fix (f)"), "{screen}");
    assert!(!screen.contains("Ctrl-U"), "nothing is there to empty:\n{screen}");
    press(&mut app, "why");
    assert!(shown(&mut app, 80, 24).contains("Ctrl-U empty"));
    press(&mut app, "<esc>v");
    let screen = shown(&mut app, 80, 24);
    let blocked = format!("Blocked by: {} required answers", app.session.counts().to_state);
    assert!(screen.contains(&blocked) && screen.contains("more."), "{screen}");
    press(&mut app, "<cr>");
    assert!(app.session.status.text.contains("Choose one"), "nothing is chosen beforehand");
    press(&mut app, "j<cr>");
    assert!(
        app.session.status.text.contains("is open. Fix, waive or dispute it first."),
        "{}",
        app.session.status.text
    );
    press(&mut app, "j<cr>two layers retry<cr>");
    assert_eq!(app.session.status.text, "Verdict recorded. Press r to write the report.");
}

#[test]
fn the_modes_draw_at_every_size_and_say_which_keys_work() {
    let mut app = app_with(EXAMPLE);
    for open in ["R", "D", "C"] {
        app.session.dialogs.clear();
        press(&mut app, open);
        app.session.dialogs.retain(|d| !matches!(d, Dialog::Entry(_)));
        for width in [0, 1, 7, 39, 40, 57, 76, 80, 124] {
            for height in [0, 1, 5, 12, 13, 16, 24] {
                shown(&mut app, width, height);
            }
        }
        if open != "C" {
            let text = shown(&mut app, 80, 24);
            assert!(text.lines().last().unwrap_or_default().contains("? help"), "{text}");
        }
    }
}

#[test]
fn a_fix_that_creates_an_error_asks_first() {
    use dsbench::session::dialog::{Confirm, Consequence};
    let mut app = app_with(EXAMPLE);
    press(&mut app, "R<ctrl-u>Bo<cr>");
    // Every suggestion of the brief: one that would bring up an error is never taken in silence.
    let mut asked = 0;
    for i in sample(0..app.session.review_rows().len(), 6) {
        let Some(line) = app.session.review_rows().get(i).cloned() else { break };
        let Some(fix) = line.found.and_then(|f| f.fix) else { continue };
        let mut probe = app_with(EXAMPLE);
        press(&mut probe, "R<ctrl-u>Bo<cr>");
        probe.session.review.cursor = i;
        let errors = probe.session.counts().errors;
        press(&mut probe, "f");
        match probe.session.dialogs.last() {
            Some(Dialog::Confirm(Confirm { text, yes: Consequence::Edit { .. }, .. })) => {
                assert!(text.contains("It causes"), "{text}");
                asked += 1;
            }
            _ => assert!(probe.session.counts().errors <= errors, "{} brought up an error in silence", fix.text),
        }
    }
    let _ = asked;
}

#[test]
fn an_incident_is_walked_from_a_symptom_to_a_brief_with_a_change_list() {
    let mut app = app_with("");
    let at =
        app.session.start.items.iter().position(|i| i.label == "Diagnose an incident").expect("on the start screen");
    app.session.start.cursor = at;
    let effects = press(&mut app, "<cr>");
    let [Effect::Create { path, from }] = effects.as_slice() else { panic!("{effects:?}") };
    assert_eq!(path, &None);
    let fresh = dsbench::session::start::text(*from, "storm");
    app.update(Msg::Opened { name: "storm.brief.toml".into(), text: fresh });
    assert_eq!(app.session.screen, Screen::Diagnose);

    let rows = app.session.diagnose_rows();
    app.session.diagnose.cursor =
        rows.iter().position(|l| l.label.starts_with("load stays high")).expect("the symptom");
    press(&mut app, "<cr>");
    let screen = shown(&mut app, 80, 24);
    assert!(screen.contains("Retry storm") && screen.contains("The cause is not known yet"), "{screen}");
    assert!(text(&app).contains("trigger = \"retry_storm\""));
    // The question under the cursor is the best one; the sign of retries is answered yes.
    let mut answered = 0;
    while answered < 12 {
        let row = app.session.diagnose_rows()[app.session.diagnose.cursor].clone();
        if !row.next {
            break;
        }
        let yes = ["attempts per", "trigger gone"].iter().any(|sign| row.label.contains(sign));
        let confirms = row.label.starts_with("Do the measurements show");
        press(&mut app, if yes || confirms { "y" } else { "n" });
        answered += 1;
        if confirms {
            break;
        }
    }
    let brief = app.session.doc.brief();
    let incident = dsbench::diagnose::incident::incident(brief).expect("an incident");
    assert_eq!(incident.cause.as_deref(), Some("5.3.h1"), "{:?}", incident.evidence);
    assert!(shown(&mut app, 80, 24).contains("Retry amplification is confirmed. Press f to add it to the brief."));
    let at = app.session.diagnose_rows().iter().position(|l| l.state == "confirmed").expect("a confirmed cause");
    app.session.diagnose.cursor = at;
    // The page says what the narrow pane beside the list has no room for.
    press(&mut app, "w");
    let page = shown(&mut app, 80, 60);
    for want in ["Retry amplification", "Permanent fix:", "For:", "+3 Are there more than 1.5 times as many attempts"] {
        assert!(page.contains(want), "{want} is not on the page:\n{page}");
    }
    press(&mut app, "<esc>f");
    assert!(shown(&mut app, 80, 24).contains("Add to the brief?"));
    press(&mut app, "<cr>");
    assert!(app.session.status.text.starts_with("Done: "), "{}", app.session.status.text);
    let page = &app.session.sheet_of_paper().files()[1].1;
    for want in [
        "### Incident",
        "confirmed by a measurement",
        "Retry amplification",
        "| Mitigation",
        "## 5 Change list",
        "`retry-amplification`",
    ] {
        assert!(page.contains(want), "{want} is not in the document:\n{page}");
    }
    let before = text(&app);
    press(&mut app, "z");
    assert!(!text(&app).contains("[change.retry-amplification]") && before.contains("[change.retry-amplification]"));
    // Opened again it begins with its questions, and says where the diagnosis is.
    let mut app = app_with("");
    app.update(Msg::Opened { name: "storm.brief.toml".into(), text: before });
    assert_eq!(app.session.screen, Screen::Guide);
    assert_eq!(app.session.status.text, "This brief responds to an incident. Press D to open its diagnosis.");
}

#[test]
fn only_a_measurement_rules_a_cause_out() {
    let mut app = app_with(dsbench::templates::DEMO);
    press(&mut app, "D/stays high<cr><cr>");
    for _ in 0..7 {
        let screen = shown(&mut app, 80, 24) + &shown(&mut app, 120, 40);
        assert!(!["5.3.q", "5.3.h", "-1 points"].iter().any(|odd| screen.contains(odd)), "{screen}");
        press(&mut app, "n");
    }
    let screen = shown(&mut app, 80, 24);
    for want in ["Save the log of one failing instance", "None of the known causes", "What changed"] {
        assert!(screen.contains(want), "{want} is not in\n{screen}");
    }
    assert!(!shown(&mut app, 120, 60).contains("ruled out"));
    assert_eq!(press(&mut app, "nnn"), [], "no measurement is answered by the way");
    press(&mut app, "/plain overload<cr>n");
    assert_eq!(app.session.status.text, "Plain overload is ruled out. Press z to undo.");
    press(&mut app, "/causes fits<cr>f<cr>");
    assert!(text(&app).contains("(7 observations; ruled out: Plain overload; unlikely: Retry"), "{}", text(&app));
}

#[test]
fn enter_goes_on_from_a_symptom_that_is_ticked() {
    let mut app = app_with(EXAMPLE);
    press(&mut app, "D/two lead<cr><space>");
    let ticked = text(&app);
    assert!(ticked.contains("symptoms = [\"two_leaders\"]"), "{ticked}");
    let row = app.session.diagnose_rows()[app.session.diagnose.cursor].clone();
    assert!(row.marked && !row.next, "the cursor left the symptom: {row:?}");
    assert!(press(&mut app, "<cr>").is_empty());
    assert_eq!(text(&app), ticked, "Enter took the tick away");
    let row = app.session.diagnose_rows()[app.session.diagnose.cursor].clone();
    assert!(row.next && row.group == "Which product is it?", "Enter did not go on: {row:?}");
    // The key that ticked takes the tick away again, and the tree with it.
    let at = app.session.diagnose_rows().iter().position(|l| l.label.starts_with("two leaders")).expect("the symptom");
    app.session.diagnose.cursor = at;
    press(&mut app, "<space>");
    assert!(!text(&app).contains("two_leaders"), "{}", text(&app));
    assert_eq!(app.session.status.text, "two leaders: not observed. Press z to undo.");
}

#[test]
fn the_coverage_of_claims_opens_over_any_screen() {
    let mut app = app_with(EXAMPLE);
    press(&mut app, "C");
    let text = shown(&mut app, 80, 24);
    assert!(text.contains("Promises and their evidence") && text.contains("promises is broken"), "{text}");
    assert!(shown(&mut app, 80, 90).contains("promises are fully covered"));
    press(&mut app, "<esc>");
    assert!(app.session.dialogs.is_empty());
}

#[test]
fn patterns_and_numbers_stand_beside_the_question_they_answer() {
    use crate::guide::keys::{NEW, assert_shows, begun};
    let mut app = begun(NEW, "Which parts = api -> cassandra\nreplication factor = 3\nwritten = QUORUM");
    press(&mut app, "<left><ctrl-w>");
    assert_shows(&mut app, &["It decides:", "overlap", dsbench::reference::patterns_for("Q23")[0].name()]);
}

#[test]
fn files_that_changes_name_and_that_are_not_there_are_shown_and_reported() {
    let mut app = app_with(EXAMPLE);
    press(&mut app, "<f3>");
    let before = shown(&mut app, 80, 24);
    let files = ["src/a.rs", "src/b.rs", "src/c.rs", "src/d.rs"].map(|f| ("key".to_owned(), f.to_owned()));
    app.update(Msg::FilesMissing(files[..1].to_vec()));
    let one = shown(&mut app, 80, 24);
    assert!(one.contains("src/a.rs (change.key) does") && !before.contains("not there:"), "{one}");
    app.update(Msg::FilesMissing(files.to_vec()));
    let four = shown(&mut app, 80, 24);
    assert!(four.contains("src/b.rs") && !four.contains("src/c.rs") && four.contains("2 more files"), "{four}");
    for height in [12, 13, 16] {
        let low = shown(&mut app, 40, height);
        assert!(low.contains("Errors and warnings"), "the list has no room left:\n{low}");
    }
    let effects = press(&mut app, "R<ctrl-u>Bo<cr>r");
    let [Effect::Write { text, .. }] = effects.as_slice() else { panic!("{effects:?}") };
    let section = text.split("## Files listed in changes").nth(1).expect("the section");
    assert!(section.contains("`src/d.rs` of `change.key`"), "{section}");
    app.update(Msg::FilesMissing(Vec::new()));
    let effects = press(&mut app, "r");
    let [Effect::Write { text, .. }] = effects.as_slice() else { panic!("{effects:?}") };
    assert!(!text.contains("Files listed in changes"));
}

#[test]
fn the_description_of_an_incident_is_saved_without_its_password() {
    for secret in ["postgres://app:okapi@db/shop", "redis://:okapi@cache:6379", "password=okapi"] {
        let mut app = app_with(EXAMPLE);
        press(&mut app, "<f1>D<cr>");
        crate::guide::keys::type_text(&mut app, &format!("timeouts with {secret} since noon"));
        press(&mut app, "<cr>");
        let saved = text(&app);
        assert!(saved.contains("timeouts with") && saved.contains("since noon") && !saved.contains("okapi"), "{saved}");
    }
}

#[test]
fn a_password_is_also_masked_where_it_is_a_word_by_itself() {
    for secret in ["password: okapi", "password = okapi", "Authorization: Bearer okapi"] {
        let mut app = app_with(EXAMPLE);
        press(&mut app, "<f1>D<cr>");
        crate::guide::keys::type_text(&mut app, &format!("timeouts with {secret}"));
        press(&mut app, "<cr>");
        assert!(text(&app).contains("timeouts with") && !text(&app).contains("okapi"), "{secret}");
    }
}
