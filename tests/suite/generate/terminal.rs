//! Generated files in the export dialog of a real terminal.

use super::parcels;
use crate::cli_support::Sandbox;
use crate::support::pty::Terminal;

#[test]
fn the_export_dialog_adds_a_kind_and_shows_the_questions_of_another() {
    let w = Sandbox::new();
    w.write("s.brief.toml", &parcels(&[("key_count = 1000", "")]));
    let mut terminal = Terminal::start(&w.path(""), &["s.brief.toml"], &[]);
    terminal.wait_until_open();
    // F5 opens the document.
    terminal.press("\u{1b}[15~p");
    terminal.wait_for("Space adds: load test");
    terminal.press("jjj ");
    terminal.wait_for("How many keys does lookups use?");
    terminal.press("k ");
    terminal.wait_for("docs/s/alerts/lookups.rules.yaml");
    terminal.press("\r");
    terminal.wait_for("Exported to docs/s.md, with alert rules");
    assert!(!terminal.shows("and load test"));
    terminal.press("q");
    assert_eq!(terminal.end().0, 0);
    assert!(w.read("docs/s.md").contains("(s/alerts/scans.rules.yaml)") && !w.exists("docs/s/load-test"));
    w.run(&["generate", "alerts", "s.brief.toml", "--check"]).ok();
    w.run(&["export", "s.brief.toml", "--check"]).ok();
}
