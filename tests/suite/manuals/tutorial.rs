//! The tutorial, key by key in a terminal. Its screens are also the recording of the README.

use super::read;
use super::transcript::{Step, is_excerpt, replay, steps};
use crate::captures::{started, text};
use crate::cli_support::Sandbox;
use crate::support::expected::assert_files;
use crate::support::svg::{Frame, picture};

/// The caption of each screen of the tutorial in the recording, and its length in seconds.
const CAPTIONS: [(&str, f32); 10] = [
    ("Run dsbench in an empty folder", 2.5),
    ("Type the parts of your system in one line", 4.0),
    ("Enter the goals that you know, and skip the rest", 3.5),
    ("Each part has a card, with the settings of its product", 4.0),
    ("The numbers follow as you type", 4.0),
    ("Add a limit of your own, such as a quota", 4.0),
    ("The worst risk comes first, with its fix", 4.0),
    ("Fix it, plan a change, or accept it", 4.0),
    ("The document in docs/ opens with your decision", 5.0),
    ("When the load grows, CI names the sentence that is now false", 6.0),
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

/// The last screen of the recording.
fn failing_in_ci(folder: &Sandbox) -> Frame {
    let mut emulator = vt100::Parser::new(24, 80, 0);
    let mut shown = "$ grep rate_peak checkout.brief.toml\n".to_owned();
    shown += &folder.shell("grep rate_peak checkout.brief.toml").out;
    let checked = folder.run(&["export", "--check"]);
    shown += &format!("\n$ dsbench export --check\n{}\n$ echo $?\n{}\n", checked.out, checked.code);
    emulator.process(shown.replace('\n', "\r\n").as_bytes());
    let (caption, seconds) = CAPTIONS[CAPTIONS.len() - 1];
    Frame::of(emulator.screen(), caption, seconds)
}

#[test]
fn the_tutorial_leads_from_an_empty_folder_to_a_checked_document() {
    let folder = Sandbox::new();
    let mut steps = steps(&read("reference/tutorial.md")).into_iter();
    assert!(matches!(steps.next(), Some(Step::Shell(command)) if command == "dsbench\n"));
    let mut frames = follow_session(&folder, &mut steps);

    let (readme, document) = (read("README.md"), folder.read("docs/checkout.md"));
    let quoted: String = readme.lines().filter_map(|line| line.strip_prefix('>')).collect();
    assert!(quoted.contains("Recommendation") && is_excerpt(&format!("...\n{quoted}\n..."), &document), "{document}");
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
    let grown = folder.read("docs/checkout.md");
    assert!(grown.contains("We use 113% of") && !grown.to_lowercase().contains("retries-multiply"), "{grown}");
    frames.push(failing_in_ci(&folder));
    assert_eq!(frames.len(), CAPTIONS.len());
    assert_files([("assets/tutorial.svg", picture(&frames, 80, "dsbench: from an empty folder to the document"))]);
}
