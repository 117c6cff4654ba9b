//! The guide in a pseudo-terminal of 80x24: the time from each key to its frame, and the first frame beside that of nano.
//!
//! `DSBENCH` names another build of the program.

use std::fmt::Write as _;
use std::io::{Read, Write};
use std::path::Path;
use std::sync::mpsc::{Receiver, channel};
use std::time::{Duration, Instant};

use portable_pty::{Child, CommandBuilder, PtySize, native_pty_system};

const FRAME_END: &str = "\u{1b}[?2026l";
const F2: &str = "\u{1b}OQ";
const DOWN: &str = "\u{1b}[B";
const HOME: &str = "\u{1b}[H";
const PAGE_UP: &str = "\u{1b}[5~";
const PAGE_DOWN: &str = "\u{1b}[6~";
/// The pause of a fast typist.
const PAUSE: Duration = Duration::from_millis(80);

struct Terminal {
    child: Box<dyn Child + Send + Sync>,
    keys: Box<dyn Write + Send>,
    output: Receiver<Vec<u8>>,
}

impl Terminal {
    fn start(program: &str, folder: &Path) -> Self {
        let pair = native_pty_system().openpty(PtySize::default()).expect("a terminal");
        let mut command = CommandBuilder::new(program);
        command.cwd(folder);
        command.env("HOME", folder);
        command.env("TERM", "xterm-256color");
        let child = pair.slave.spawn_command(command).unwrap_or_else(|why| panic!("{program} does not start: {why}"));
        let (mut reader, (sender, output)) = (pair.master.try_clone_reader().expect("its output"), channel());
        std::thread::spawn(move || {
            let mut bytes = [0; 8192];
            while reader.read(&mut bytes).is_ok_and(|n| n > 0 && sender.send(bytes[..n].to_vec()).is_ok()) {}
        });
        Self { child, keys: pair.master.take_writer().expect("its input"), output }
    }

    fn wait_for(&self, text: &str) {
        let mut seen = Vec::new();
        while !String::from_utf8_lossy(&seen).contains(text) {
            seen.extend(self.output.recv_timeout(Duration::from_secs(30)).expect("a frame"));
        }
    }

    fn press(&mut self, key: &str) -> Duration {
        while self.output.recv_timeout(PAUSE).is_ok() {}
        let start = Instant::now();
        self.keys.write_all(key.as_bytes()).expect("a key");
        self.wait_for(FRAME_END);
        start.elapsed()
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        drop(self.child.kill().and_then(|()| self.child.wait()));
    }
}

fn report(what: &str, mut times: Vec<Duration>) {
    times.sort();
    let [median, p95, most] = [50, 95, 100].map(|percent| times[(times.len() - 1) * percent / 100]);
    writeln!(std::io::stdout(), "{what:32} median {median:.1?}, p95 {p95:.1?}, at most {most:.1?}").expect("stdout");
}

fn twenty_parts() -> String {
    let tier = |n: usize| {
        let to = if n == 18 { "db".to_owned() } else { format!("s{}", n + 1) };
        format!(
            "service.s{n}.replicas = 3\ncall.c{n} = {{ from = 's{}', to = '{to}', timeout = '1s', attempts = 2 }}\n",
            n / 3
        )
    };
    let head =
        "schema = 6\nworkload.users = { entry_service = 's0', rate_peak = '500/s' }\ndataset.db.product = 'mysql'\n";
    (0..19).map(tier).fold(head.to_owned(), |all, own| all + &own)
}

/// Fifty checks in ten scenarios.
fn fifty_checks() -> String {
    let mut text =
        "schema = 7\nworkload.users = { entry_service = 'api', rate_peak = '500/s' }\nservice.api.replicas = 8\n"
            .to_owned();
    for n in 0..50 {
        writeln!(text, "values.time_{n} = '{} ms'", 100 + n).expect("a text");
        writeln!(text, "check.c{n} = {{ text = 'Pool {n}', test = 'users.rate x time_{n} <= api.instances x 20' }}")
            .expect("a text");
    }
    for n in 0..10 {
        writeln!(text, "scenario.s{n} = {{ load = 1.{n}, set = {{ time_{n} = '150 ms' }} }}").expect("a text");
    }
    text
}

fn on_limits(program: &str) -> Vec<Duration> {
    let folder = tempfile::tempdir().expect("a folder");
    std::fs::write(folder.path().join("a.brief.toml"), fifty_checks()).expect("a brief");
    let mut terminal = Terminal::start(program, folder.path());
    terminal.wait_for(FRAME_END);
    for key in [F2].into_iter().chain([PAGE_DOWN; 10]).chain([PAGE_UP; 3]).chain([HOME, "\t"]) {
        terminal.press(key);
    }
    // A new time for each check, whose picture follows every key.
    let check = ["1", "2", "0", "m", "s", "\t", "\t", "\t", "\t"];
    check.repeat(8).into_iter().map(|key| terminal.press(key)).collect()
}

fn main() {
    let program = std::env::var("DSBENCH").unwrap_or_else(|_| env!("CARGO_BIN_EXE_dsbench").to_owned());
    for (name, brief) in [
        ("profiles", include_str!("../examples/profiles.brief.toml")),
        ("invoicing", include_str!("../examples/invoicing.brief.toml")),
        ("analytics", include_str!("../examples/analytics.brief.toml")),
        ("twenty parts", &twenty_parts()),
    ] {
        let folder = tempfile::tempdir().expect("a folder");
        std::fs::write(folder.path().join("a.brief.toml"), brief).expect("a brief");
        let mut terminal = Terminal::start(&program, folder.path());
        terminal.wait_for(FRAME_END);
        for key in [F2].into_iter().chain([PAGE_UP; 10]) {
            terminal.press(key);
        }
        // On each card: options, a typed value, and its acceptance.
        let card = [PAGE_DOWN, DOWN, DOWN, "4", "\t", DOWN, DOWN, "\r", "2", "\t", DOWN, DOWN];
        report(&format!("a key, {name}"), card.repeat(7).into_iter().map(|key| terminal.press(key)).collect());
    }
    report("a key, fifty checks", on_limits(&program));
    let first_frame = |program: &str, end: &str| {
        let (folder, start) = (tempfile::tempdir().expect("a folder"), Instant::now());
        let terminal = Terminal::start(program, folder.path());
        terminal.wait_for(end);
        start.elapsed()
    };
    let (own, nano) = (0..21).map(|_| (first_frame(&program, FRAME_END), first_frame("nano", "Exit"))).unzip();
    report("first frame", own);
    report("first frame of nano", nano);
}
