//! Laws that any right answer keeps, on seeded briefs that leave about half of their facts unstated.
//!
//! `FIRST_SEED` chooses other briefs.

mod between;
mod design;
mod within;

use serde_json::Value;

use crate::served::json;
use crate::support::sweep::rounds;
use design::Design;

/// The result of `check --all` for a design.
struct Answer {
    design: Design,
    report: Value,
}

impl Answer {
    fn of(design: Design) -> Self {
        let report = json(&["check", "--all", "--design"], &design.text());
        Self { design, report }
    }

    fn list(&self, name: &str) -> &[Value] {
        self.report[name].as_array().unwrap()
    }

    fn state(&self, promise: &str) -> Option<&str> {
        self.list("promises").iter().find(|own| own["id"] == promise)?["state"].as_str()
    }

    fn finding(&self, key: &Value) -> Option<&Value> {
        self.list("findings").iter().find(|finding| finding["key"] == *key)
    }

    /// The row that has a failure, whichever others share it.
    fn row(&self, id: &str) -> Option<&Value> {
        self.list("failures").iter().find(|row| texts(&row["ids"]).contains(&id))
    }

    /// Otherwise its other rows are for a low load.
    fn serves_its_peak(&self) -> bool {
        self.row("peak").is_none()
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn texts(list: &Value) -> Vec<&str> {
    list.as_array().unwrap().iter().map(text).collect()
}

/// The least and the most good requests of a row.
fn good(row: &Value) -> Option<[f64; 2]> {
    Some([row["good"][0].as_f64()?, row["good"][1].as_f64()?])
}

/// The findings of one law on one brief.
#[derive(Default)]
struct Trial {
    /// The statements that it could test.
    tested: usize,
    violations: Vec<String>,
}

impl Trial {
    fn expect(&mut self, holds: bool, violation: impl FnOnce() -> String) {
        self.tested += 1;
        if !holds {
            self.violations.push(violation());
        }
    }
}

/// Holds a law on `count` briefs. A quick run ends after two that have a statement for it. A law that tests nothing fails.
#[track_caller]
fn holds(count: u32, law: fn(&Answer, &mut Trial)) {
    let first = std::env::var("FIRST_SEED").map_or(0, |seed| seed.parse().unwrap());
    let mut briefs = 0;
    let mut violations = Vec::new();
    for seed in first..first + count {
        if briefs == rounds(count, 2) {
            break;
        }
        let (answer, mut trial) = (Answer::of(Design::new(seed)), Trial::default());
        law(&answer, &mut trial);
        briefs += u32::from(trial.tested > 0);
        if !trial.violations.is_empty() {
            violations.push(format!("seed {seed}: {}\n{}", trial.violations.join("\n"), answer.design.text()));
        }
    }
    assert!(violations.is_empty(), "{}", violations.join("\n"));
    assert!(briefs > 0, "no brief has a statement for this law");
}
