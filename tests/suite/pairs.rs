//! Flawed designs from public reports, each with its repaired twin, in `tests/data/pairs`. The first comments of a flawed design
//! give the fault, its source and the rule that has to lead.

use std::path::Path;

use crate::cli_support::Sandbox;
use crate::support::sweep::sample;

pub struct Pair {
    pub name: String,
    pub flawed: String,
    pub repaired: String,
}

pub fn all() -> Vec<Pair> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/pairs");
    let files = std::fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let mut names: Vec<String> =
        files.filter_map(|file| Some(file.strip_suffix(".flawed.brief.toml")?.to_owned())).collect();
    names.sort();
    let text =
        |name: &str, kind: &str| std::fs::read_to_string(folder.join(format!("{name}.{kind}.brief.toml"))).unwrap();
    names
        .into_iter()
        .map(|name| Pair { flawed: text(&name, "flawed"), repaired: text(&name, "repaired"), name })
        .collect()
}

#[test]
fn a_flawed_design_leads_with_its_fault_and_its_twin_passes() {
    let (w, pairs, mut wrong) = (Sandbox::new(), all(), Vec::new());
    assert!(pairs.len() >= 20, "{} pairs", pairs.len());
    for Pair { name, flawed, repaired } in sample(&pairs, 6) {
        let leads = flawed.lines().find_map(|line| line.strip_prefix("# leads: ")).expect(name);
        let ran = w.run_with(&["check", "-", "--design"], flawed);
        if !ran.out.starts_with(&format!("{leads}:")) || (ran.code == 1) != leads.starts_with("error") {
            wrong.push(format!("{name} does not lead with {leads}:\n{}", ran.out));
        }
        let ran = w.run_with(&["check", "-", "--design"], repaired);
        if ran.code != 0 || ran.out.contains(&format!("{leads}:")) {
            wrong.push(format!("the twin of {name} does not pass:\n{}{}", ran.out, ran.err));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
