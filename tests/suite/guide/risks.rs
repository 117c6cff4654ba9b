//! The decisions on risks: on their card, from the preview, and without a screen.

use dsbench::session::Screen;
use dsbench::tui::app::App;
use serde_json::json;

use super::keys::{NEW, answer, assert_shows, begun, document, go_to, type_text, words};
use super::limits::{PAYMENTS, THREADS, text};
use crate::cli_support::Sandbox;
use crate::examples::{assert_has, assert_lacks};
use crate::support::app::{shown, walk};

const MAIL: &str = "overloads mail";
const OWN: &str = "exceeds its limit";

/// Two risks: the threads of the author, and the quota of `mail`.
fn two_risks() -> App {
    begun(NEW, &format!("{PAYMENTS}\n{THREADS}"))
}

fn headlines(app: &App) -> Vec<String> {
    let document = document(app);
    let numbered = document.lines().filter(|line| line.starts_with(|c: char| c.is_ascii_digit()));
    numbered.filter_map(|line| Some(line.split("**").nth(1)?.to_owned())).collect()
}

#[test]
fn a_decision_reaches_the_document_and_keeps_the_numbers_of_all_risks() {
    for (decision, said) in [
        ("accept: Payers can download them", "*Accepted:* Payers can download them."),
        ("change: Queue the receipts", "*Fix:* Queue the receipts."),
    ] {
        for risk in [MAIL, OWN] {
            let mut app = two_risks();
            let before = headlines(&app);
            answer(&mut app, &format!("{risk} = {decision}"));
            assert_has(&document(&app), &[said]);
            assert_eq!(headlines(&app), before);
            assert_shows(&mut app, &["2 risks", "one risk needs a decision"]);
        }
    }
}

#[test]
fn an_option_that_needs_words_opens_the_field_for_them() {
    let mut app = two_risks();
    go_to(&mut app, OWN);
    walk(&mut app, "<down><down><cr><cr>");
    assert_shows(&mut app, &["type `accept:` and then the reason"]);
    walk(&mut app, "<end>");
    type_text(&mut app, "It is rare");
    walk(&mut app, "<cr>");
    assert_has(&text(&app), &["accepted = \"It is rare\""]);
}

#[test]
fn a_typed_option_goes_on_to_its_words_and_words_alone_get_the_options() {
    for (label, field) in [("accept", "accepted"), ("reword", "headline"), ("change", "after")] {
        let mut app = two_risks();
        go_to(&mut app, OWN);
        type_text(&mut app, "Too few threads");
        walk(&mut app, "<cr>");
        assert_shows(&mut app, &["`reword:` before your words"]);
        walk(&mut app, &format!("{label}<cr>"));
        type_text(&mut app, "It is rare");
        walk(&mut app, "<cr>");
        assert_has(&text(&app), &[&format!("{field} = \"It is rare\"")]);
    }
}

#[test]
fn an_added_risk_stands_at_its_number_and_keeps_its_words() {
    let mut app = two_risks();
    answer(&mut app, "risk do you see = Drafts cause 429s");
    let screen = words(&mut app);
    let places = ["1. ", "2. ", "3. "].map(|number| screen.find(number).unwrap());
    assert!(places.is_sorted(), "{screen}");
    super::keys::finish(&mut app);
    assert_shows(&mut app, &["Drafts cause 429s"]);
}

#[test]
fn a_change_shows_its_effect_while_its_value_is_typed() {
    for (risk, name, value, effect) in [
        (OWN, "threads", "100", "117% > 59%"),
        (OWN, "api.instances", "8", "117% > 59%"),
        (MAIL, "service.mail.capacity", "200/s", "120% > 30%"),
    ] {
        let mut app = two_risks();
        answer(&mut app, &format!("{risk} = change: Make room\nvalue is different = {name}"));
        type_text(&mut app, value);
        assert_shows(&mut app, &[effect, "with the changes"]);
        walk(&mut app, "<cr>");
        assert_eq!(words(&mut app).matches(effect).count(), 2, "{}", words(&mut app));
    }
}

#[test]
fn a_risk_is_reworded_moved_up_and_added() {
    let mut app = two_risks();
    let [first, second] = <[String; 2]>::try_from(headlines(&app)).unwrap();
    let words_of_second = if second.contains("mail") { MAIL } else { OWN };
    answer(&mut app, &format!("{words_of_second} = reword: Payers wait.\nPayers wait = move up"));
    assert_eq!(headlines(&app), ["Payers wait.", &first]);
    answer(&mut app, "risk do you see = Nobody is on call.\ncome about = The rota is empty.");
    assert_eq!(headlines(&app), ["Payers wait.", &first, "Nobody is on call."]);
    let stored = dsbench::brief::read(&text(&app)).unwrap();
    assert!(stored.risk.keys().eq(app.session.doc.brief().risk.keys()), "{}", text(&app));
    assert_shows(&mut app, &["3 risks", "1. Payers wait."]);
}

#[test]
fn moving_a_risk_keeps_its_comments_in_each_form_of_the_file() {
    for tables in [
        "# of a\n[risk.a]\nheadline = 'A'\n\n# of b\n[risk.b]\nheadline = 'B'\n",
        "[risk]\n# of a\na = { headline = 'A' }\n# of b\nb = { headline = 'B' }\n",
        "# of a\nrisk.a.headline = 'A'\n# of b\nrisk.b.headline = 'B'\n",
    ] {
        let mut app = crate::support::app::app_with(&format!("schema = 7\n{tables}"));
        walk(&mut app, "<f2>");
        answer(&mut app, "Risk 2 = move up");
        let text = text(&app);
        let places = ["# of b", "'B'", "# of a", "'A'"].map(|part| text.find(part).unwrap());
        assert!(places.is_sorted(), "{text}");
    }
}

#[test]
fn a_dismissed_risk_keeps_its_row_and_can_be_restored() {
    let mut app = two_risks();
    let before = text(&app);
    answer(&mut app, &format!("{MAIL} = does not apply: The limit is soft"));
    assert_eq!(headlines(&app).len(), 1);
    assert_shows(&mut app, &["dismissed", "1 risk"]);
    walk(&mut app, "<left>restore<cr>");
    assert_eq!(text(&app).trim(), before.trim());
}

#[test]
fn a_statement_of_the_preview_is_dismissed_with_one_key() {
    let mut app = two_risks();
    walk(&mut app, "<f5>");
    shown(&mut app, 80, 24);
    walk(&mut app, "x");
    assert_shows(&mut app, &["Which statement does not apply?"]);
    go_to(&mut app, MAIL);
    walk(&mut app, "<down><cr>soft<cr>");
    assert_eq!(app.session.screen, Screen::Brief);
    assert_lacks(&document(&app), &["overloads"]);
}

#[test]
fn an_open_question_is_answered_in_its_place() {
    let mut app = begun(NEW, "Which parts = api -> stripe\nat the peak = 60/s\napi wait = 1s\napi try = 3");
    let asked = "Is a repeated call";
    assert_has(&document(&app), &[asked]);
    go_to(&mut app, "risk do you see");
    for _ in 0..5 {
        if app.session.guide.step().is_some_and(|step| step.text.contains("same call")) {
            break;
        }
        walk(&mut app, "<right>");
    }
    walk(&mut app, "yes<cr>");
    assert_lacks(&document(&app), &[asked]);
    assert_shows(&mut app, &["settled"]);
}

/// Answers the questions of `ask` that have some words, and leaves the others open, until there is none.
fn interview(folder: &Sandbox, wanted: &mut Vec<(&str, &str)>) {
    for _ in 0..80 {
        let asked = folder.run(&["ask", "a.brief.toml", "--json", "--path", "trigger"]).json();
        let mut answers = serde_json::Map::new();
        for question in asked["questions"].as_array().unwrap() {
            let text = question["question"].as_str().unwrap();
            assert!((2..=4).contains(&question["options"].as_array().unwrap().len()), "{question}");
            let place = wanted.iter().position(|(words, _)| text.contains(words));
            answers.insert(text.to_owned(), place.map_or("unsure", |place| wanted.remove(place).1).into());
        }
        if answers.is_empty() {
            return;
        }
        let ran = folder.run_with(&["answer", "a.brief.toml"], &json!({ "answers": answers }).to_string());
        assert_eq!(ran.code, 0, "{}", ran.err);
    }
    panic!("the questions do not end:\n{}", folder.read("a.brief.toml"));
}

#[test]
fn an_agent_gets_the_same_limits_and_decisions() {
    let folder = Sandbox::new();
    folder.write("a.brief.toml", &text(&begun(NEW, PAYMENTS)));
    let mut wanted = vec![
        ("could decide", "threads"),
        ("take a thread", "clients.rate"),
        ("hold it", "1.95 s"),
        ("share the requests", "api.instances"),
        ("does one instance have", "50"),
        (OWN, "change: Make room"),
        ("value is different with", "threads = 100"),
        (MAIL, "accept: It is rare"),
        ("do you recommend", "Make room first."),
    ];
    interview(&folder, &mut wanted);
    assert_eq!(wanted, []);
    let document = crate::page::document_of(&folder.read("a.brief.toml"));
    assert_has(&document, &["Make room first.", "*Fix:* Make room.", "*Accepted:* It is rare.", "59%"]);
    assert_lacks(&document, &["could decide", "do you decide"]);
}

#[test]
fn line_prompts_ask_for_the_words_of_a_decision() {
    let folder = Sandbox::new();
    folder.write("a.brief.toml", &text(&two_risks()));
    let command = ["--plain", "a.brief.toml"];
    let passed = folder.run_with(&command, &"\n".repeat(200)).out;
    let before = passed[..passed.find("[Risk 1]").unwrap()].matches("(? for help) > ").count();
    let said = folder.run_with(&command, &format!("{}accept\nIt is rare\nq\n", "\n".repeat(before))).ok();
    assert_has(&said, &["Type the reason > "]);
    assert_has(&folder.read("a.brief.toml"), &["accepted = \"It is rare\""]);
}

#[test]
fn a_risk_that_only_kept_its_place_goes_when_the_design_is_mended() {
    for (card, answers, gone) in [(3, "reject your calls = 500/s", MAIL), (1, "does one instance have = 500", OWN)] {
        let mut app = two_risks();
        answer(&mut app, "risk do you see = A run is missed");
        assert_eq!(headlines(&app).last().unwrap(), "A run is missed.");
        walk(&mut app, &format!("{}<home>", "<pageup>".repeat(card)));
        answer(&mut app, answers);
        let document = document(&app);
        assert_has(&document, &["two risks need", "2. **A run is missed.**"]);
        assert_lacks(&document, &[gone, "\n3. "]);
        assert_shows(&mut app, &["2 risks"]);
    }
}

#[test]
fn an_agent_that_takes_the_first_option_of_each_question_comes_to_an_end() {
    let folder = Sandbox::new();
    folder.write("a.brief.toml", &text(&begun(NEW, PAYMENTS)));
    let mut asked = std::collections::BTreeSet::new();
    loop {
        let batch = folder.run(&["ask", "a.brief.toml", "--json", "--path", "trigger"]).json();
        let mut answers = serde_json::Map::new();
        for question in batch["questions"].as_array().unwrap() {
            let text = question["question"].as_str().unwrap().to_owned();
            assert!(asked.insert(text.clone()) && asked.len() < 100, "{text}");
            let label = question["options"][1]["label"].as_str().unwrap();
            answers.insert(text, if label == "Does not apply" { "unsure" } else { label }.into());
        }
        if answers.is_empty() {
            break;
        }
        let ran = folder.run_with(&["answer", "a.brief.toml"], &json!({ "answers": answers }).to_string());
        assert_eq!(ran.code, 0, "{}", ran.err);
    }
    let again = json!({ "answers": { "Which limit could decide this design?": "bill" } });
    folder.run_with(&["answer", "a.brief.toml"], &again.to_string()).ok();
    assert_has(&folder.read("a.brief.toml"), &["[check.quota]", "[check.bill]"]);
}

#[test]
fn a_risk_that_only_keeps_its_place_keeps_the_change_that_mends_it() {
    for (table, has_fix) in
        [("", true), ("risk.b.checks = ['b']", true), ("risk.b = { checks = ['b'], text = 'It is late' }", false)]
    {
        let document = crate::page::document_of(&format!(
            "schema = 7\nservice.api.replicas = 4\nvalues.pool = '50'\ncheck.a.test = '60 <= pool'\ncheck.b.test = '55 <= pool'\n\
             change.room = {{ after = 'Make room', for = ['a'], set = {{ pool = '100' }} }}\nrisk.a.checks = ['a']\n{table}"
        ));
        assert_eq!(document.contains("As for risk 1"), has_fix, "{document}");
    }
}

#[test]
fn a_conditional_finding_is_listed_by_its_harm_and_names_its_condition_once() {
    let mut app = begun(NEW, "Which parts = alb -> api:node");
    walk(&mut app, "<f3>");
    let screen = words(&mut app);
    assert!(screen.contains("? requests to api fail on idle"), "{screen}");
    assert_eq!(screen.matches("if alb keeps the default of ALB").count(), 1, "{screen}");
}
