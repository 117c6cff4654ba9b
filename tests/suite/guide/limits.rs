//! The card of limits, and formulas in rows.

use dsbench::session::Screen;
use dsbench::tui::app::App;

use super::keys::{NEW, answer, assert_shows, begun, document, go_to, session, type_text, words};
use crate::examples::{assert_has, assert_lacks};
use crate::support::app::walk;

pub const PAYMENTS: &str = "Which parts = api -> mail:external
    which regions = eu
    many zones = 2
    at the peak = 60/s
    Which losses = zone
    instances of api = 4
    api handle = 100/s
    reject your calls = 50/s";

pub const THREADS: &str = "could decide = threads
    take a thread = clients.rate
    does one hold it = 1.95 s
    share the requests = api.instances
    does one instance have = 50";

pub fn text(app: &App) -> String {
    app.session.doc.text().unwrap()
}

/// Each file has the answers, an empty line, and then a line for each passage of the document.
#[test]
fn three_systems_reach_their_documents_without_a_formula() {
    for name in ["daily-billing", "card-payments", "event-ingest"] {
        let file = format!("{}/tests/data/walks/{name}.txt", env!("CARGO_MANIFEST_DIR"));
        let file = std::fs::read_to_string(file).unwrap();
        let (script, passages) = file.split_once("\n\n").unwrap();
        assert_lacks(script, &[" x ", " / ", " + ", "<="]);
        let document = document(&session(NEW, script));
        let document = dsbench::export::unwrapped(&document).split(' ').filter(|word| !word.is_empty());
        assert_has(&document.collect::<Vec<_>>().join(" "), &passages.lines().collect::<Vec<_>>());
    }
}

#[test]
fn the_bar_crosses_its_limit_without_a_zone_before_the_answer_is_stored() {
    let mut app = begun(NEW, &format!("{PAYMENTS}\n{}", THREADS.rsplit_once('\n').unwrap().0));
    go_to(&mut app, "does one instance have");
    let before = text(&app);
    type_text(&mut app, "50");
    assert_shows(&mut app, &["60/s x 1.95 s = 117", "117 of 200 +", "117 of 100 x", "117%"]);
    type_text(&mut app, "0");
    assert_shows(&mut app, &["117 of 1,000 +"]);
    assert_eq!(text(&app), before);
}

#[test]
fn the_templates_that_fit_come_first() {
    for (parts, first) in [("api -> stripe", "quota"), ("api -> sqs -> worker", "job"), ("api -> postgres", "threads")]
    {
        let mut app = begun(NEW, &format!("Which parts = {parts}"));
        go_to(&mut app, "could decide");
        assert_eq!(app.session.guide.step().unwrap().options[0].label, first);
    }
}

#[test]
fn a_number_without_its_unit_is_refused_at_its_own_question() {
    for (template, question, wanted) in
        [("job", "How fast", "a rate"), ("threads", "hold it", "a duration"), ("space", "on disk", "such as")]
    {
        let mut app = begun(NEW, &format!("{PAYMENTS}\ncould decide = {template}"));
        go_to(&mut app, question);
        walk(&mut app, "85<cr>");
        let error = app.session.line().and_then(|entry| entry.error.clone()).unwrap();
        assert!(error.contains("`85` is not") && error.contains(wanted), "{error}");
    }
}

#[test]
fn a_typed_test_completes_its_names_and_asks_for_new_ones() {
    let mut app = begun(NEW, PAYMENTS);
    go_to(&mut app, "could decide");
    app.paste("clients.rate x authorise <= api.inst");
    assert_shows(&mut app, &["api.instances 4 (Tab)"]);
    walk(&mut app, "<tab>");
    type_text(&mut app, " x 50");
    walk(&mut app, "<cr>");
    answer(&mut app, "call this limit = Threads\nWhat is authorise = 2 s");
    assert_has(&text(&app), &["authorise = \"2 s\"", "clients.rate x authorise <= api.instances x 50"]);
    assert_shows(&mut app, &["Threads 120 of 100 120% x"]);
}

#[test]
fn an_unfinished_formula_says_what_is_expected_and_keeps_the_last_result() {
    for (rest, expected) in [(" x", "expected a number, a name or `(`"), (" x (2", "`)`"), (" + 2/s", "a duration")] {
        let mut app = begun(NEW, &format!("{PAYMENTS}\n{THREADS}"));
        walk(&mut app, "<left><left><left>");
        type_text(&mut app, "3 s");
        app.paste(rest);
        assert_shows(&mut app, &[expected, "60/s x 3 s = 180"]);
    }
}

#[test]
fn a_named_value_shows_its_result_and_any_numeric_row_can_use_it() {
    let mut app = begun(NEW, PAYMENTS);
    go_to(&mut app, "could decide");
    app.paste("pods = 2 x 3");
    assert_shows(&mut app, &["= 6"]);
    walk(&mut app, "<cr>");
    assert_shows(&mut app, &["pods 2 x 3 = 6"]);
    walk(&mut app, &"<pageup>".repeat(9));
    answer(
        &mut app,
        "at the peak = 209M/day x 2\nanswer 99% = 3 x 100 ms\ninstances of api = pods + 2\napi handle = pods x 50/s",
    );
    assert_has(
        &text(&app),
        &[
            "rate_peak = \"= 209M/day x 2\"",
            "\"= 3 x 100 ms\"",
            "replicas = \"= pods + 2\"",
            "instance_capacity = \"= pods x 50/s\"",
        ],
    );
    assert_eq!(app.session.doc.brief().service.get("api").unwrap().replicas, Some(8));
}

#[test]
fn editing_a_built_in_limit_replaces_it_by_a_check_with_the_same_result() {
    for (more, keys, test, usage) in [
        ("", "<home>", "mail.load <= service.mail.capacity", "120%"),
        ("", "<home><right>", "api.load / api.instances <= service.api.instance_capacity", "30%"),
        ("<pageup><pageup>", "<home>", "api.load x time / api.instances <= limit.api-threads.limit", "300%"),
    ] {
        let mut app = begun(NEW, PAYMENTS);
        go_to(&mut app, "could decide");
        if !more.is_empty() {
            walk(&mut app, more);
            answer(&mut app, "at once = 2\nwork on a request = 200 ms");
            go_to(&mut app, "could decide");
        }
        walk(&mut app, keys);
        walk(&mut app, "<down><cr>");
        assert_has(&text(&app), &[test, "replaces it."]);
        assert_eq!(
            words(&mut app).matches(&format!(" {usage}")).count(),
            2,
            "one row and one bar:\n{}",
            words(&mut app)
        );
    }
}

#[test]
fn deleting_what_a_formula_uses_asks_first() {
    let start = format!("{PAYMENTS}\n{THREADS}");
    for (keys, asked, afterwards) in [
        ("<left><delete>", "A formula uses threads.", "threads = \"?\""),
        ("<left><left><left><left><left><delete>", "This removes the limit threads", "[service.api]"),
    ] {
        let mut app = begun(NEW, &start);
        let before = text(&app);
        walk(&mut app, keys);
        assert_shows(&mut app, &[asked]);
        assert_eq!(text(&app), before);
        walk(&mut app, "y");
        assert!(text(&app) != before && text(&app).contains(afterwards), "{}", text(&app));
    }
}

#[test]
fn a_check_outlives_the_part_that_it_names() {
    for (test, kept) in [
        ("mail.load <= 40/s", "former_mail_load <= 40/s"),
        ("clients.rate <= service.mail.capacity", "clients.rate <= former_mail_capacity"),
    ] {
        let mut app = begun(NEW, PAYMENTS);
        go_to(&mut app, "could decide");
        app.paste(test);
        walk(&mut app, &format!("<cr>{}", "<pageup>".repeat(9)));
        go_to(&mut app, "Which parts");
        walk(&mut app, "api<cr>");
        assert_shows(&mut app, &["A formula uses mail."]);
        assert_has(&text(&app), &[test]);
        walk(&mut app, "y");
        assert_has(&text(&app), &[kept, "= \"?\""]);
        assert_eq!(app.session.screen, Screen::Guide);
    }
}

#[test]
fn a_typed_test_takes_its_words_and_a_goal() {
    for line in ["Memory of a node: 5 GB <= 16 GB", "Memory of a node = 5 GB <= 16 GB"] {
        let mut app = begun(NEW, PAYMENTS);
        go_to(&mut app, "could decide");
        app.paste(line);
        walk(&mut app, "<cr>");
        answer(&mut app, "+Which goal = A full node fits its memory");
        let document = document(&app);
        assert_has(
            dsbench::export::unwrapped(&document),
            &["Memory of a node", "A full node fits its memory", "5 GB, against 16 GB"],
        );
    }
}

#[test]
fn a_formula_with_the_wrong_unit_is_refused_at_its_own_question() {
    let mut app = begun(NEW, &format!("{PAYMENTS}\ncould decide = quota"));
    go_to(&mut app, "How often does a user");
    app.paste("1,000 tokens + 800 tokens");
    walk(&mut app, "<cr>");
    assert_shows(&mut app, &["is not a rate"]);
}

#[test]
fn a_slow_dependency_offers_the_stated_times() {
    let script = format!("{PAYMENTS}\nusually take = 200 ms\n{THREADS}\nsituation = if a dependency is slow");
    let mut app = begun(NEW, &script);
    go_to(&mut app, "value is different");
    assert_eq!(app.session.guide.step().unwrap().options[0].label, "service.mail.latency.p50");
}

#[test]
fn a_scenario_does_not_hide_that_the_stated_values_fail() {
    let threads = THREADS.replace("have = 50", "have = 25");
    let app = begun(NEW, &format!("{PAYMENTS}\n{threads}"));
    assert_has(dsbench::export::unwrapped(&document(&app)), &["even without that, it needs 117% of the limit"]);
}

#[test]
fn a_limit_that_holds_has_the_same_use_on_the_card_and_in_the_document() {
    let threads = THREADS.replace("have = 50", "have = 500");
    let mut app = begun(NEW, &format!("{PAYMENTS}\n{threads}\nsituation = on the busiest day\nfactor = 3"));
    assert_shows(&mut app, &["45/s of 100/s 45%"]);
    assert_has(dsbench::export::unwrapped(&document(&app)), &["`api`, each instance (45%)"]);
}
