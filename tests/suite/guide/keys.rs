//! A user at the keyboard, who answers some questions and accepts the recommendation for the others.

use dsbench::session::Screen;
use dsbench::tui::app::App;

use crate::support::app::{app_with, shown, walk};

/// The keys that start the guide for a new brief, for a lock and for a transaction.
pub const NEW: &str = "<cr>";
pub const LOCK: &str = "<down><down><down><cr><down><down><down><cr>";
pub const TRANSACTION: &str = "<down><down><down><cr><down><down><down><down><cr>";

#[derive(Debug, Clone, Copy)]
pub enum Say {
    /// Types into the open text field.
    Text(&'static str),
    /// Moves to the option with this label.
    Label(&'static str),
    /// Types under Other.
    Other(&'static str),
    /// Accepts the recommendation, then types into each dialog that it opens.
    Values(&'static [&'static str]),
}

/// The screen as one line of words, without frames. A narrow screen has one column, so sentences stay whole.
pub fn words(app: &mut App) -> String {
    let screen = shown(app, 79, 60);
    screen
        .split_whitespace()
        .map(|word| word.trim_matches('|'))
        .filter(|word| !word.is_empty())
        .collect::<Vec<_>>()
        .join(" ")
}

pub fn type_text(app: &mut App, text: &str) {
    for letter in text.chars() {
        walk(app, &if letter == ' ' { "<space>".to_owned() } else { letter.to_string() });
    }
}

fn move_to(app: &mut App, label: &str) {
    for key in ["<down>"; 7].into_iter().chain(["<up>"; 7]) {
        if words(app).contains(&format!("> {label}")) {
            return;
        }
        walk(app, key);
    }
    panic!("no option {label}:\n{}", shown(app, 120, 40));
}

pub fn question(app: &App) -> Option<String> {
    app.session.guide.step().filter(|_| app.session.screen == Screen::Guide).map(|step| step.text.clone())
}

/// Goes through the guide. Each answer of `script` goes to the first question that contains its words, and must be asked
/// for within twelve questions.
pub fn session(start: &str, script: &[(&str, Say)]) -> App {
    let mut app = app_with("");
    walk(&mut app, start);
    let (mut left, mut asked) = (script.to_vec(), Vec::new());
    while let Some(text) = question(&app) {
        match left.iter().position(|(words, _)| text.contains(words)).map(|at| left.remove(at).1) {
            Some(Say::Text(text)) => type_text(&mut app, text),
            Some(Say::Label(label)) => move_to(&mut app, label),
            Some(Say::Other(text)) => {
                move_to(&mut app, "Other");
                walk(&mut app, "<cr>");
                type_text(&mut app, text);
            }
            Some(Say::Values(values)) => {
                for value in values {
                    walk(&mut app, "<cr><ctrl-u>");
                    type_text(&mut app, value);
                }
            }
            None => {}
        }
        walk(&mut app, "<cr>");
        asked.push(text);
        assert!(asked.len() <= 12, "more than twelve questions: {asked:#?}\n{}", shown(&mut app, 120, 40));
    }
    assert!(left.is_empty(), "never asked: {left:?}\nasked: {asked:#?}");
    app
}

pub fn assert_shows(app: &mut App, parts: &[&str]) {
    let seen = words(app);
    for part in parts {
        assert!(seen.contains(part), "no {part:?}:\n{}", shown(app, 120, 40));
    }
}

/// The exported document.
pub fn document(app: &App) -> String {
    app.session.sheet_of_paper().files().swap_remove(0).1
}
