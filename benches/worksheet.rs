//! The worksheet: a key in the Lab with 50 checks in 10 scenarios, and `check` with ten times the values.
//! With `BASELINE` set to an earlier program, also `check` of briefs without a worksheet beside that one.
#![allow(clippy::print_stdout, reason = "the table is what a benchmark is for")]

use std::fmt::Write;
use std::time::Duration;

use dsbench::session::Session;
use dsbench::tui::theme::{Abilities, Palette, Theme};
use dsbench::tui::{app::App, keymap::Keymap};
use ratatui::{Terminal, backend::TestBackend};

#[path = "support/keys.rs"]
mod keys;
#[path = "support/side_by_side.rs"]
mod side_by_side;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

const OURS: &str = env!("CARGO_BIN_EXE_dsbench");

/// Three scenarios: the peak, a lost zone and a year of growth.
const SYSTEM: &str = "schema = 7
region.eu.zones = ['a', 'b', 'c']
failure.zone = { mode = 'zone_loss', stance = 'tolerate_degraded' }
workload.web = { entry_service = 'api', rate_peak = '500/s', growth = '30%/y' }
service.api = { replicas = 12, placement = ['eu/*'], instance_capacity = '400/s' }
service.orders = { replicas = 9, placement = ['eu/*'], instance_capacity = '400/s' }
call.api-orders = { from = 'api', to = 'orders', timeout = '1s', attempts = 1 }
";

fn fifty_checks() -> Result<String> {
    let mut text = format!("{SYSTEM}values.pool = '50 threads'\n");
    for i in 0..50 {
        let rate = ["web.rate", "orders.load"][i % 2];
        writeln!(text, "values.time{i} = '{} ms'", 100 + 10 * i)?;
        writeln!(text, "check.c{i}.test = '{rate} x (time{i} + 90% x 20 ms) <= api.instances x pool'")?;
    }
    for i in 0..7 {
        let during = if i % 3 == 0 { ", during = 'zone'" } else { "" };
        writeln!(text, "scenario.s{i} = {{ load = 1.{i}, set = {{ time{i} = '1 s' }}{during} }}")?;
    }
    Ok(text)
}

/// `link` gives the formula of a value from the name of the one before it.
fn chain(length: usize, link: fn(&str) -> String) -> Result<String> {
    let mut text = format!("{SYSTEM}check.c.test = 'v{} <= 1e9/s'\n[values]\nv0 = 'web.rate'\n", length - 1);
    for i in 1..length {
        writeln!(text, "v{i} = '{}'", link(&format!("v{}", i - 1)))?;
    }
    Ok(text)
}

fn fastest<const N: usize>(programs: [&str; N], brief: &str) -> Result<[Duration; N]> {
    side_by_side::fastest(programs, &["check", "--design"], brief, 15)
}

fn key_in_the_lab() -> Result<()> {
    let mut session = Session::new(dsbench::brief::Date::from_days(20_000), &[], None, &[]);
    session.open("a.brief.toml", &fifty_checks()?).map_err(|problems| problems[0].to_string())?;
    let mut app = App::new(session, Keymap::default(), Theme::new(Palette::default(), &Abilities::default()));
    let mut terminal = Terminal::new(TestBackend::new(120, 40))?;
    keys::press(&mut app, &mut terminal, "<f8>");
    let lab = &mut app.session.lab;
    lab.cursor = lab.knobs.iter().position(|knob| knob.path == "values.pool").ok_or("the Lab lacks the pool")?;
    let mut times = keys::press(&mut app, &mut terminal, &"lllhh".repeat(8));
    let outcome = app.session.lab.outcome.clone().ok_or("the keys did not calculate")?;
    if outcome.is_ok_and(|moved| moved.numbers.len() < 50) {
        return Err("the keys did not move every check".into());
    }
    times.sort();
    let (median, slowest) = (times[times.len() / 2], times[times.len() - 1]);
    println!("a key with 50 checks in 10 scenarios: median {median:.1?}, at most {slowest:.1?}  goal 16 ms");
    Ok(())
}

fn main() -> Result<()> {
    key_in_the_lab()?;
    let apart: fn(&str) -> String = |_| "web.rate x 2".to_owned();
    let once: fn(&str) -> String = |before| format!("{before} + 1/s");
    let twice: fn(&str) -> String = |before| format!("({before} + {before}) / 2");
    for (name, link) in [("unrelated", apart), ("in one chain", once), ("each used twice", twice)] {
        let ([few], [many]) = (fastest([OURS], &chain(500, link)?)?, fastest([OURS], &chain(5000, link)?)?);
        println!(
            "500 and 5,000 values, {name}: {few:.1?}, {many:.1?}: {:.1} times  goal 15",
            many.div_duration_f64(few)
        );
    }
    if let Ok(baseline) = std::env::var("BASELINE") {
        let invoicing = include_str!("../examples/invoicing.brief.toml");
        for (name, brief) in [("the demo", dsbench::templates::DEMO), ("invoicing", invoicing)] {
            let [ours, theirs] = fastest([OURS, &baseline], brief)?;
            println!("{name}, without a worksheet: {ours:.1?} against {theirs:.1?}  goal: no slower");
        }
    }
    Ok(())
}
