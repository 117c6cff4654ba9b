//! A user at the keyboard of an 80x24 terminal, who answers some rows and passes the others with Enter.

use dsbench::session::Screen;
use dsbench::tui::app::App;

use crate::support::app::{app_with, shown, walk};
use crate::support::sweep::is_exhaustive;

/// The keys that start the guide for a new brief, a lock, a transaction and a change.
pub const NEW: &str = "<cr>";
pub const LOCK: &str = "<down><down><down><cr><down><down><down><cr>";
pub const TRANSACTION: &str = "<down><down><down><cr><down><down><down><down><cr>";
pub const CHANGE: &str = "<down><down><down><down><down><down><down><cr>";

fn words_at(app: &mut App, width: u16, height: u16) -> String {
    let screen = shown(app, width, height);
    screen
        .split_whitespace()
        .map(|word| word.trim_matches('|'))
        .filter(|word| !word.is_empty())
        .collect::<Vec<_>>()
        .join(" ")
}

/// The screen as one line of words, without frames. A narrow screen has one column, so sentences stay whole.
pub fn words(app: &mut App) -> String {
    words_at(app, 79, 60)
}

pub fn type_text(app: &mut App, text: &str) {
    for letter in text.chars() {
        walk(app, &if letter == ' ' { "<space>".to_owned() } else { letter.to_string() });
    }
}

/// Empty at the end of a card, and `None` on the last card.
pub fn question(app: &App) -> Option<String> {
    app.session.guide.step().filter(|_| app.session.screen == Screen::Guide).map(|step| step.text.clone())
}

/// Presses Enter up to the question with some words. Behind `+`, it opens "More" and uses Tab.
pub fn go_to(app: &mut App, words: &str) {
    let (words, key) = words.strip_prefix('+').map_or((words, "<cr>"), |words| (words, "<tab>"));
    walk(app, if key == "<tab>" { "<space><home>" } else { "" });
    let mut passed = Vec::new();
    while let Some(text) = question(app).filter(|_| passed.len() < 500) {
        if text.contains(words) {
            // The line of a risk has its number without the word.
            let seen = words.strip_prefix("Risk ").unwrap_or(words);
            return assert!(words_at(app, 80, 24).contains(seen), "{words} is out of sight:\n{}", shown(app, 80, 24));
        }
        passed.push(text);
        walk(app, key);
    }
    panic!("never asked: {words}\npassed: {passed:#?}");
}

/// Each line of a script has some words of a question, ` = ` and its answer.
pub fn answer(app: &mut App, script: &str) {
    for line in script.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (words, text) = line.split_once(" = ").expect("a question and its answer");
        go_to(app, words);
        // Each key starts a preview, so every beginning of an answer is a case of its own.
        let typed = if is_exhaustive() { text.len() } else { text.chars().next().map_or(0, char::len_utf8) };
        type_text(app, &text[..typed]);
        if app.session.line().is_some() {
            app.paste(&text[typed..]);
        } else {
            type_text(app, &text[typed..]);
        }
        walk(app, "<cr>");
        assert!(app.session.dialogs.is_empty(), "{text} is refused:\n{}", shown(app, 80, 24));
    }
}

/// Presses Enter up to the last card.
pub fn finish(app: &mut App) {
    for _ in 0..500 {
        if question(app).is_none() {
            return;
        }
        walk(app, "<cr>");
    }
    panic!("Enter does not lead on:\n{}", shown(app, 80, 24));
}

pub fn begun(start: &str, script: &str) -> App {
    let mut app = app_with("");
    walk(&mut app, start);
    answer(&mut app, script);
    app
}

pub fn session(start: &str, script: &str) -> App {
    let mut app = begun(start, script);
    finish(&mut app);
    app
}

pub fn assert_shows(app: &mut App, parts: &[&str]) {
    let seen = words(app);
    for part in parts {
        assert!(seen.contains(part), "no {part:?}:\n{}", shown(app, 79, 60));
    }
}

/// The exported document.
pub fn document(app: &App) -> String {
    app.session.sheet_of_paper().files().swap_remove(0).1
}

/// Asserts on the document with all its rows.
pub fn assert_documents(app: &App, parts: &[&str]) {
    let text = crate::page::unabridged(&app.session.doc.text().unwrap());
    let lacking: Vec<_> = parts.iter().filter(|part| !text.contains(**part)).collect();
    assert!(lacking.is_empty(), "no {lacking:?}:\n{text}");
}
