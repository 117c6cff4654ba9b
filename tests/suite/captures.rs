//! The pictures of the manuals, made by walking the program in a real terminal: a recorded walk, and every screen as text and
//! as a picture. The same walk in every run gives the same bytes, so a picture that no longer shows the program is found.
//!
//! `assets/record` makes all of them again.

use std::path::{Path, PathBuf};

use crate::support::expected::assert_files;
use crate::support::pty::{Terminal, command};
use crate::support::svg::{Frame, picture};

fn assets(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("assets").join(name)
}

/// Compares the texts with the files of their names in `assets/`.
fn assert_assets(made: &[(String, String)]) {
    assert_files(made.iter().map(|(name, text)| (assets(name), text.clone())));
}

pub fn started(home: &Path, args: &[&str], width: u16, height: u16) -> Terminal {
    let mut command = command(home, args);
    command.env("SOURCE_DATE_EPOCH", "1795478400");
    Terminal::run(command, width, height)
}

/// The screen as text, without blanks at the ends of its rows.
pub fn text(terminal: &Terminal) -> String {
    let (_, width) = terminal.emulator.screen().size();
    let rows: Vec<String> = terminal.emulator.screen().rows(0, width).map(|row| row.trim_end().to_owned()).collect();
    rows.join("\n") + "\n"
}

/// A screen by name: the keys that lead to it, and what it shows once it is there.
const SCREENS: &[(&str, &str, &str)] = &[
    ("overview", "1", "Load at the peak"),
    ("lose", "L", "Without zone"),
    ("guide", "2\u{1b}[5~\u{1b}[5~\u{1b}[5~\u{1b}[5~", "Retry amplification"),
    ("workbench", "\u{1b}[17~", "All fields"),
    ("numbers", "#", "Inputs and formula"),
    ("findings", "3", "RTY-02"),
    ("lab", "T", "Fields that change it most"),
    ("brief", "5", "Preview of the exported document"),
    ("reference", "M", "Must read"),
    ("help", "?", "Keys"),
    ("palette", ":quorum", "quorum"),
    ("charts", "#c", "when calls fail"),
    ("compare", "T/replication\rlpjlpc", "Variants"),
    ("sweep", "/\u{15}attempts\rx\r", "goal: no errors"),
    ("verify", "v", "0 violated"),
    ("export", "5p", "Space adds: alert rules"),
    ("review", "R\u{15}Bo\r", "Review: "),
    ("diagnose", "D\r4200/s, usually 600/s, completes 1000/s\r", "129/s"),
    ("history", "H", "Changes"),
];

/// Stands in for a document until a worker has made it, which may take more than a frame.
const BEING_MADE: &str = "Creating the document";
/// The same for the promises.
const BEING_CHECKED: &str = "checking promises";

/// Those that lie over a screen and are closed before the next.
const LAYERS: [&str; 9] = ["lose", "help", "palette", "charts", "compare", "sweep", "verify", "export", "history"];

#[test]
fn every_screen_is_captured() {
    let mut made = Vec::new();
    for (width, height) in crate::support::sweep::sample([(80, 24), (120, 40)], 1) {
        let home = tempfile::tempdir().expect("a folder");
        let mut terminal = started(home.path(), &[], width, height);
        terminal.wait_for("Describe a system");
        let mut keep = |name: &str, terminal: &Terminal| {
            made.push((format!("{name}-{width}x{height}.txt"), text(terminal)));
            if width == 80 {
                let frame = Frame::of(terminal.emulator.screen(), "", 1.0);
                made.push((format!("{name}.svg"), picture(&[frame], width, &format!("dsbench: {name}"))));
            }
        };
        keep("start", &terminal);
        terminal.press("q");
        assert_eq!(terminal.end().0, 0);
        let mut terminal = started(home.path(), &["demo", "--out", "."], width, height);
        terminal.wait_for("deliberate");
        terminal.wait_without(BEING_CHECKED);
        for (name, keys, shows) in SCREENS {
            for key in split(keys) {
                terminal.press_and_see(key);
            }
            terminal.wait_for(shows);
            if *name == "guide" {
                terminal.wait_for("2 risks");
            }
            terminal.wait_without(BEING_MADE);
            terminal.wait_without(BEING_CHECKED);
            keep(name, &terminal);
            if LAYERS.contains(name) {
                terminal.press_and_see("\u{1b}");
            }
        }
        terminal.press("q");
        assert_eq!(terminal.end().0, 0);
    }
    assert_assets(&made);
}

/// Keys one by one; an escape sequence is one key.
fn split(keys: &str) -> Vec<&str> {
    let mut out = Vec::new();
    let mut rest = keys;
    while let Some(first) = rest.chars().next() {
        let length = match (first, rest.as_bytes().get(1)) {
            ('\u{1b}', Some(b'[')) => rest.find(|c: char| c.is_ascii_uppercase() || c == '~').map_or(3, |end| end + 1),
            _ => first.len_utf8(),
        };
        out.push(&rest[..length]);
        rest = &rest[length..];
    }
    out
}

/// Steps back through a whole run. Playing it again and pausing would race with the timer.
const REWIND: &str = match str::from_utf8(&[b','; 300]) {
    Ok(keys) => keys,
    Err(_) => "",
};

/// The recorded walk: keys, what they show, its caption, and its length in seconds.
const WALK: &[(&str, &str, &str, f32)] = &[
    ("", "Fix first", "The system at its peak load, with the worst problem marked where it is", 4.0),
    ("pp", "Requests of order", "p lights up the path of one kind of request", 2.5),
    ("plljl", "service orders", "The arrow keys select a part or a call", 2.0),
    ("\t500/s", "90%", "A typed value changes every number and finding before Enter", 3.5),
    ("\u{1b}", "56%", "Esc discards it", 1.0),
    ("L", "Without orders", "L loses the part: the map shows what fails with it", 3.0),
    ("g", "Without zone", "Or a zone: the other two take its load", 3.0),
    ("q\t4", "try the fix", "", 0.0),
    ("", "Space play", "", 0.0),
    (REWIND, "at 0s", "4 simulates a fault: orders hangs for 10 seconds", 2.0),
    ("...............", "at 15s", "Requests time out and are sent again", 2.0),
    ("..............................", "at 45s", "The fault is over, but the retries keep orders overloaded", 4.0),
    ("f", "✓ with", "", 0.0),
    ("", "Space play", "f tries the smallest change that recovers, beside the first run", 5.0),
];

#[test]
fn the_walk_is_recorded() {
    let home = tempfile::tempdir().expect("a folder");
    std::fs::write(home.path().join("delivery.brief.toml"), crate::map::DELIVERY).expect("a brief");
    let mut terminal = started(home.path(), &[], 100, 32);
    let mut frames = Vec::new();
    for (keys, shows, caption, seconds) in WALK {
        terminal.press(keys);
        terminal.wait_for(shows);
        terminal.wait_without(BEING_CHECKED);
        frames.extend((*seconds > 0.0).then(|| Frame::of(terminal.emulator.screen(), caption, *seconds)));
    }
    terminal.press("q");
    assert_eq!(terminal.end().0, 0);
    let title = "A walk through dsbench: the map of a system, a loss, a simulated fault and its fix";
    let walk = picture(&frames, 100, title);
    let storm =
        frames.swap_remove(frames.iter().position(|frame| frame.caption.contains("retries keep")).expect("a frame"));
    assert_assets(&[
        ("simulate.svg".to_owned(), picture(&[Frame { caption: String::new(), ..storm }], 100, "dsbench: simulate")),
        ("walk.svg".to_owned(), walk),
    ]);
}

#[test]
fn a_race_is_captured() {
    let home = tempfile::tempdir().expect("a folder");
    let mut terminal = started(home.path(), &["seats.brief.toml"], 120, 26);
    for (keys, shows) in [
        ("", "Find a race"),
        ("jjjjjj\r", "Book a seat"),
        ("\r", "fixes it"),
        ("", "0/1 promise"),
        ("G", "after this step"),
    ] {
        terminal.press(keys);
        terminal.wait_for(shows);
    }
    let frame = Frame::of(terminal.emulator.screen(), "", 1.0);
    terminal.press("q");
    assert_eq!(terminal.end().0, 0);
    assert_assets(&[(
        "race.svg".to_owned(),
        picture(&[frame], 120, "dsbench: a race between two requests, and its fix"),
    )]);
}

#[test]
fn the_replicas_are_captured() {
    let home = tempfile::tempdir().expect("a folder");
    std::fs::write(home.path().join("seats.brief.toml"), crate::regions::SEATS).expect("a brief");
    let mut terminal = started(home.path(), &[], 100, 25);
    let mut frames = Vec::new();
    terminal.wait_for("promises kept");
    for (keys, shows, caption) in [
        ("vl", "A write from eu-west-1", "v shows the replicas in their regions, and the time of a write"),
        ("hLL", "Without us-east-1", "L loses a zone or a region: who leads then, and how slow it gets"),
        ("Llc", "On the side without", "c cuts a region off: one side serves, and the other waits"),
    ] {
        terminal.press(keys);
        // The keys pass the loss of a zone, whose name starts with that of its region.
        terminal.until(shows, |t| t.whole() && t.shows(shows) && !t.shows("Without us-east-1/"));
        frames.push(Frame::of(terminal.emulator.screen(), caption, 5.0));
    }
    terminal.press("q");
    assert_eq!(terminal.end().0, 0);
    assert_assets(&[("regions.svg".to_owned(), picture(&frames, 100, "dsbench: replicas in three regions"))]);
}

/// A brief of `examples/`, the place of a card, the keys on it, a text of that screen, and its caption.
const CARDS: [(&str, usize, &str, &str, &str); 6] = [
    ("profiles", 1, "\r\r", "Error budget", "Enter what you know by heart, one value in each row"),
    (
        "profiles",
        3,
        "\r\r\r",
        "Quorum overlap",
        "The settings are those of your product, and the picture follows each key",
    ),
    ("profiles", 4, "\r\r\r\r\r\r\r", "Retry amplification", "Retries multiply as you type"),
    ("invoicing", 2, "", "Load of each instance", "The load of each instance, after the loss of a zone"),
    ("invoicing", 3, "\r", "new leader", "A failover, beside the RTO and the RPO"),
    ("analytics", 5, "\r\r\r\r\r\r\r", "Load of 24 partitions", "One large tenant makes a hot partition"),
];

#[test]
fn the_cards_are_captured() {
    let frames = CARDS.map(|(name, card, keys, shows, caption)| {
        let (home, file) = (tempfile::tempdir().expect("a folder"), format!("{name}.brief.toml"));
        std::fs::copy(assets("../examples").join(&file), home.path().join(&file)).expect("a brief");
        let mut terminal = started(home.path(), &[], 80, 24);
        terminal.wait_for("promises kept");
        terminal.press(&format!("2{}", "\u{1b}[5~".repeat(12)));
        terminal.wait_for("[System]");
        terminal.wait_for(" risks");
        for key in split(&("\u{1b}[6~".repeat(card) + keys)) {
            terminal.press_and_see(key);
        }
        terminal.wait_for(shows);
        Frame::of(terminal.emulator.screen(), caption, 4.0)
    });
    assert_assets(&[("cards.svg".to_owned(), picture(&frames, 80, "dsbench: the cards of the guide"))]);
}

/// A check of the author that fails without a zone, and a scenario.
const PAYMENTS: &str = r#"schema = 7
brief.title = "Card payments"
region.eu.zones = ["a", "b"]
workload.payments = { entry_service = "connector", rate_peak = "60/s" }
service.connector = { replicas = 4, placement = ["eu/*"] }
service.mail = { external = true, capacity = "100/s" }
call.receipt = { from = "connector", to = "mail", attempts = 1 }
failure.zone = { mode = "zone_loss", stance = "tolerate_degraded" }
values = { authorise = "1.5 s", threads = "50" }
scenario.slow = { text = "if the provider takes 4 s", set = { authorise = "4 s" } }

[check.provider-threads]
text = "Threads for provider calls"
test = "payments.rate x (authorise + 90% x 0.5 s) <= connector.instances x threads"
"#;

#[test]
fn the_limits_are_captured() {
    let mut made = Vec::new();
    for (width, height) in [(80, 24), (120, 40)] {
        let home = tempfile::tempdir().expect("a folder");
        std::fs::write(home.path().join("payments.brief.toml"), PAYMENTS).expect("a brief");
        let mut terminal = started(home.path(), &[], width, height);
        terminal.wait_for("promises kept");
        terminal.press(&format!("2{}", "\u{1b}[5~".repeat(12)));
        terminal.wait_for("[System]");
        terminal.wait_for(" risk");
        while !terminal.shows("[Limits]") {
            terminal.press_and_see("\u{1b}[6~");
        }
        while !terminal.shows("›   Test") {
            terminal.press_and_see("\u{1b}[D");
        }
        terminal.wait_for("117 of 100");
        made.push((format!("limits-{width}x{height}.txt"), text(&terminal)));
        if width == 80 {
            let frame = Frame::of(terminal.emulator.screen(), "", 1.0);
            made.push(("limits.svg".to_owned(), picture(&[frame], width, "dsbench: the card Limits")));
        }
    }
    assert_assets(&made);
}
