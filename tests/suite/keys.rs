//! Keys that mean the same everywhere, and the texts of empty lists.

use dsbench::session::{Focus, Screen};
use dsbench::templates::DEMO;
use dsbench::tui::view;
use ratatui::style::Modifier;

use crate::support::app::{EXAMPLE, app_with, fresh, press, shown, walk};
use crate::support::screen;
use crate::support::sweep::sample;

/// Keys that lead to each list and page.
const PLACES: [&str; 24] = [
    "<f1>",
    "<f2>",
    "<f6>",
    "<f7>",
    "<f3>",
    "<f8>",
    "<f5>",
    "<f5><tab>",
    "<f9>",
    "<f7>c",
    "<f7><cr>",
    "<f9><cr>",
    "C",
    "D",
    "D/two lead<cr><cr>",
    "R<ctrl-u>Bo<cr>",
    "?",
    "a",
    "L",
    "<f8>l<cr>H",
    "<f8>o",
    "<f8>lpc",
    "<f8>/cart.replication.w<cr>x<ctrl-u>D10/dataset.cart#read-write >= 2<cr>",
    "<f5>p",
];

#[test]
fn every_list_and_page_is_searched_in_sight_and_says_when_nothing_matches() {
    for keys in sample(PLACES, 2) {
        let mut app = app_with(EXAMPLE);
        walk(&mut app, keys);
        assert_eq!(press(&mut app, "/<ctrl-u>zqx"), [], "after {keys}, letters ran as commands");
        let text = shown(&mut app, 80, 24);
        assert!(text.contains(" /zqx") && text.contains("No match for \"zqx\""), "after {keys}:\n{text}");
        press(&mut app, "<cr>");
        let focus = app.session.focus();
        press(&mut app, "<esc>");
        assert_eq!(app.session.focus(), focus, "after {keys}, Esc does not clear the filter first");
        assert!(!shown(&mut app, 80, 24).contains("zqx"), "after {keys}");
    }
}

#[test]
fn letters_after_a_slash_do_not_answer_a_confirmation() {
    let mut app = app_with(EXAMPLE);
    press(&mut app, ":dataset.cart.class<cr><left>d");
    assert_eq!(press(&mut app, "/yq"), []);
    assert!(shown(&mut app, 80, 24).contains("Nothing to search here"));
    assert_eq!(press(&mut app, "<cr>"), []);
    assert_eq!(app.session.focus(), Focus::Confirm);
}

#[test]
fn a_search_scrolls_to_its_match_marks_it_and_stays_there() {
    for (keys, word) in [("<f5>", "Rollback"), ("C", "Missing evidence"), (":D20 worst (numbers<cr>", "Assumptions")] {
        let mut app = app_with(EXAMPLE);
        press(&mut app, keys);
        assert!(!shown(&mut app, 80, 16).to_lowercase().contains(&word.to_lowercase()), "{word} needs no search");
        press(&mut app, &format!("/{word}"));
        shown(&mut app, 80, 16);
        press(&mut app, "<cr>");
        let buffer = screen::draw(80, 16, |frame| view::draw(&mut app, frame));
        let page = buffer.content().iter().skip(2 * 80).filter(|cell| cell.modifier.contains(Modifier::REVERSED));
        let marked: String = page.map(ratatui::buffer::Cell::symbol).collect();
        assert!(
            marked.to_lowercase().starts_with(&word.to_lowercase().replace(' ', "")),
            "{marked}:\n{}",
            screen::text(&buffer)
        );
    }
}

#[test]
fn a_page_opens_at_its_top() {
    let mut app = app_with(EXAMPLE);
    press(&mut app, "C");
    let top = shown(&mut app, 80, 24);
    press(&mut app, "G<esc>C");
    assert_eq!(shown(&mut app, 80, 24), top);
}

#[test]
fn a_key_of_all_screens_works_or_says_why_not() {
    for keys in ["<f2>", "<f6>", "<f7>", "<f7>c", "<f3>", "<f8>", "<f5>", "<f9>", "D", "?"] {
        let mut app = app_with(DEMO);
        press(&mut app, keys);
        let before = app.session.screen;
        press(&mut app, "L");
        assert!(shown(&mut app, 120, 40).contains("Without zone"), "after {keys}");
        press(&mut app, "I");
        assert!(shown(&mut app, 80, 24).contains("Close this dialog first"));
        press(&mut app, "<esc>");
        assert_eq!((app.session.screen, app.session.dialogs.len()), (before, 0));
    }
    let mut app = app_with("");
    press(&mut app, "L");
    assert!(app.session.screen == Screen::Start && app.session.status.text.contains("requires a brief"));
}

#[test]
fn each_empty_state_is_said_once() {
    for (keys, text) in [
        ("<f3>H", "No changes yet."),
        (":zqxzqxzqx", "No match. Try a field name such as timeout."),
        ("<f8>", "No values to try yet."),
        ("<f5>", "The document appears with the first answers."),
        ("<f3>D", "Begin with what you have"),
        ("<f3>R<ctrl-u>Bo<cr>", "No findings to review."),
    ] {
        let mut app = app_with("schema = 1\n");
        press(&mut app, keys);
        let screen = shown(&mut app, 80, 24);
        assert_eq!(screen.matches(text).count(), 1, "{screen}");
    }
    let mut app = fresh();
    press(&mut app, "Books<cr><f3>H/zqx");
    assert!(shown(&mut app, 80, 24).contains("in 1 change."), "{}", shown(&mut app, 80, 24));
}

#[test]
fn the_header_keeps_the_name_and_the_help_explains_its_counts() {
    let mut app = app_with(EXAMPLE);
    assert!(shown(&mut app, 120, 24).starts_with(" dsbench  orders.brief.toml "));
    press(&mut app, "<f1>");
    app.session.name = "orders-of-a-shop-in-europe.brief.toml".into();
    let cut = shown(&mut app, 90, 24);
    assert!(cut.starts_with(" dsbench  orders-of-a-shop-in-europe "), "{cut}");
    press(&mut app, "<f1>?");
    let help = shown(&mut app, 80, 50);
    assert!(help.contains("Counts in the header") && help.contains("Problems that depend on an answer"), "{help}");
    press(&mut app, "/zone");
    let help = shown(&mut app, 80, 24);
    assert!(help.contains("the selected part or a zone") && !help.contains("Counts in"), "{help}");
}

#[test]
fn an_input_that_is_not_stated_is_called_a_default() {
    let app = app_with(EXAMPLE);
    let facts = &app.session.facts;
    let pages: String = facts.figures.iter().map(|f| facts.provenance(f)).collect();
    assert!(pages.contains("| default |") && !pages.contains("| assumed |"));
}

#[test]
fn hidden_characters_reach_no_field() {
    let mut app = app_with(EXAMPLE);
    press(&mut app, ":brief.title<cr><cr><ctrl-u>a\u{202e}b");
    app.paste("c\u{202e}d");
    press(&mut app, "<cr>");
    assert_eq!(app.session.doc.brief().get("brief.title"), Some("abcd".into()));
}

#[test]
fn a_scroll_arrow_covers_no_text() {
    let mut app = app_with(EXAMPLE);
    press(&mut app, "D/two lead<cr><cr>");
    let text = shown(&mut app, 80, 24);
    let arrow = app.theme.glyphs.down;
    assert!(text.lines().any(|line| line.len() == 80 && line.ends_with(arrow)), "{text}");
}
