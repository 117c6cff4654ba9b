//! The tutorial, key by key in a terminal. Its screens are also the recording of the README.

use super::read;
use super::transcript::{Step, is_excerpt, replay, steps};
use crate::captures::{started, text};
use crate::cli_support::Sandbox;
use crate::support::expected::assert_files;
use crate::support::svg::{Frame, picture};

/// The caption of each screen of the tutorial in the recording, and its length in seconds.
const CAPTIONS: [(&str, f32); 8] = [
    ("Run dsbench in an empty folder", 2.5),
    ("Type the parts of your system in one line", 4.0),
    ("Enter the goals that you know, and skip the rest", 3.5),
    ("Each part has a card, with the settings of its product", 4.0),
    ("The numbers follow as you type", 4.0),
    ("The worst risk comes first, with its fix", 4.0),
    ("Fix it, accept it, or leave it for the review", 4.0),
    ("The document is in docs/", 5.0),
];

fn sequence(key: &str) -> &'static str {
    match key {
        "Enter" => "\r",
        "PgDn" => "\u{1b}[6~",
        "Down" => "\u{1b}[B",
        _ => panic!("bold text in the tutorial is a key to press, but {key} is not known"),
    }
}

/// Follows the steps until the reader quits, and returns the screens on the way.
fn follow_session(folder: &Sandbox, steps: &mut impl Iterator<Item = Step>) -> Vec<Frame> {
    let mut terminal = started(&folder.path(""), &[], 80, 24);
    let mut frames = Vec::new();
    for step in steps {
        match step {
            Step::Key(key) if key == "q" => break,
            Step::Key(key) => terminal.press(sequence(&key)),
            Step::Answer(answer) => terminal.press(&format!("{answer}\r")),
            Step::Screen(shown) => {
                terminal.until(&shown, |terminal| terminal.whole() && is_excerpt(&shown, &text(terminal)));
                let (caption, seconds) = CAPTIONS[frames.len()];
                frames.push(Frame::of(terminal.emulator.screen(), caption, seconds));
            }
            _ => panic!("the tutorial has a command while the session is open"),
        }
    }
    terminal.press("q");
    assert_eq!(terminal.end().0, 0);
    frames
}

#[test]
fn the_tutorial_leads_from_an_empty_folder_to_a_checked_document() {
    let folder = Sandbox::new();
    let mut steps = steps(&read("reference/tutorial.md")).into_iter();
    assert!(matches!(steps.next(), Some(Step::Shell(command)) if command == "dsbench\n"));
    let frames = follow_session(&folder, &mut steps);
    assert_eq!(frames.len(), CAPTIONS.len());

    let (readme, document) = (read("README.md"), folder.read("docs/checkout.md"));
    let quoted: String = readme.lines().filter_map(|line| line.strip_prefix('>')).collect();
    assert!(quoted.contains("risk") && is_excerpt(&format!("...\n{quoted}\n..."), &document), "{document}");
    let changes = document.split_once("Change list").unwrap().1;
    let change = "| Send stripe one idempotency key for all attempts (today: a call to stripe can take effect twice) |";
    assert!(changes.contains(change), "{changes}");

    for step in steps {
        match step {
            Step::Console(transcript) => replay(&folder, &transcript).unwrap_or_else(|why| panic!("{why}")),
            Step::Mention(command) => drop(folder.shell(&command).ok()),
            _ => panic!("the tutorial has a step after the session that cannot be run"),
        }
    }
    assert!(!folder.read("docs/checkout.md").contains("needs a decision"));
    assert_files([("assets/tutorial.svg", picture(&frames, 80, "dsbench: from an empty folder to the document"))]);
}
