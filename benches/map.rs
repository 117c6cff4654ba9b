//! The time from a key on the map to its frame, at 120x40, against the goal of one frame of 16 ms. No terminal is
//! involved. The work that the session leaves to its worker is not counted, but the frame that shows its results is:
//! the next key could wait for that.

use std::time::Duration;

use dsbench::brief::Date;
use dsbench::session::Session;
use dsbench::tui::app::App;
use dsbench::tui::keymap::Keymap;
use dsbench::tui::theme::{Abilities, Palette, Theme};
use keys::press;
use ratatui::Terminal;
use ratatui::backend::TestBackend;

#[path = "support/keys.rs"]
mod keys;
#[allow(dead_code)]
#[path = "support/large.rs"]
mod large;

const FRAME: Duration = Duration::from_millis(16);
const ROUNDS: usize = 9;

/// The name of a case, the keys that lead there, and keys that end where they began. `#` is the number of the
/// round, so that no round finds its layout among the earlier ones.
const CASES: [(&str, &str, &str); 7] = [
    ("select", "g", "lljlkhhhg"),
    ("try a value", "g<cr>", "<right><left>"),
    ("type a value", "g<cr>", "900/s<esc>"),
    ("keep a value, undo", "g<cr>", "<right><cr>z"),
    ("add a part, undo", "g", "a<cr>new-#<cr>zg"),
    ("kind of request", "", "p"),
    ("lose a part", "gL", "jk"),
];

fn app(brief: &str) -> App {
    let mut session = Session::new(Date::from_days(20_000), &[], None, &[]);
    session.beside = true;
    session.open("generated.brief.toml", brief).expect("the brief is read");
    let theme = Theme::new(Palette::default(), &Abilities { unicode: true, ..Abilities::default() });
    App::new(session, Keymap::default(), theme)
}

#[allow(clippy::print_stdout)]
fn measure(size: &str, brief: &str, cases: &[(&str, &str, &str)]) {
    let rounds = if cfg!(debug_assertions) { 1 } else { ROUNDS };
    let (mut app, mut terminal) = (app(brief), Terminal::new(TestBackend::new(120, 40)).expect("a buffer"));
    println!("{size}: the slowest key of each case, median of {rounds} rounds");
    for (name, before, keys) in cases {
        press(&mut app, &mut terminal, &format!("<f1><esc><esc><esc>{before}"));
        let all: Vec<Vec<Duration>> =
            (0..rounds).map(|i| press(&mut app, &mut terminal, &keys.replace('#', &i.to_string()))).collect();
        let median = |key: usize| {
            let mut times: Vec<Duration> = all.iter().map(|round| round[key]).collect();
            times.sort();
            times[rounds / 2]
        };
        let slowest = (0..all[0].len()).map(median).max().unwrap_or_default();
        let verdict = if slowest <= FRAME { "met" } else { "missed" };
        println!("  {name:<20} {:>8.2} ms  goal 16 ms {verdict}", slowest.as_secs_f64() * 1000.0);
    }
}

/// The whole calculation behind a key that changes a rate, with the table of capacity and that of failures.
#[allow(clippy::print_stdout)]
fn tables(brief: &str) {
    let brief = dsbench::brief::read(brief).expect("the brief is read");
    let time = |round: usize| {
        let mut changed = brief.clone();
        let rate = dsbench::brief::Edit::set("workload.w0.rate_peak", format!("{}/s", 100 + round));
        dsbench::brief::apply(&mut changed, &[rate]).expect("the rate is valid");
        let start = std::time::Instant::now();
        // The rules of an assessment read the table of capacity, and its losses are the table of failures.
        std::hint::black_box(dsbench::session::analysis::of_own(changed, None).losses().len());
        start.elapsed()
    };
    let mut times: Vec<Duration> = (0..if cfg!(debug_assertions) { 1 } else { ROUNDS }).map(time).collect();
    times.sort();
    let median = times[times.len() / 2];
    let verdict = if median <= FRAME { "met" } else { "missed" };
    println!(
        "40 parts: all numbers, findings and both tables after a new rate {:.2} ms  goal 16 ms {verdict}",
        median.as_secs_f64() * 1000.0
    );
}

fn main() {
    tables(&large::brief(large::Extent { services: 30, calls: 45, datasets: 5, workloads: 2 }));
    // Each dataset of these briefs also brings a queue, up to ten.
    for (size, services, calls, datasets) in [("40 parts", 30, 45, 5), ("900 services", 900, 1800, 50)] {
        measure(size, &large::brief(large::Extent { services, calls, datasets, workloads: 2 }), &CASES);
    }
    let replicas = [("move a replica", "vj<space>", "<right><left><left><right>"), ("lose a region", "v", "LLL")];
    measure("three regions", include_str!("../tests/data/maps/seats.brief.toml"), &replicas);
}
