//! The document: the time of `export`, and the words of its first screen for a system of forty parts.
//! With `BASELINE` set to an earlier program, the same time beside that one.
#![allow(clippy::print_stdout, reason = "the table is what a benchmark is for")]

#[path = "support/large.rs"]
#[allow(dead_code, reason = "this benchmark chooses its own extent")]
mod large;
#[path = "support/side_by_side.rs"]
mod side_by_side;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

const OURS: &str = env!("CARGO_BIN_EXE_dsbench");

fn main() -> Result<()> {
    let forty = large::brief(large::Extent { services: 30, calls: 60, datasets: 10, workloads: 4 });
    let baseline = std::env::var("BASELINE").unwrap_or_else(|_| OURS.to_owned());
    let folder = tempfile::tempdir()?;
    let command = ["export", "--force", "--out", folder.path().to_str().ok_or("the temporary folder has no name")?];
    for (name, brief) in [
        ("the demo", dsbench::templates::DEMO),
        ("invoicing", include_str!("../examples/invoicing.brief.toml")),
        ("the catalogue", include_str!("../examples/catalogue.brief.toml")),
        ("forty parts", &forty),
    ] {
        let [ours, theirs] = side_by_side::fastest([OURS, &baseline], &command, brief, 25)?;
        println!(
            "export of {name}: {ours:.1?} against {theirs:.1?}: {:.0}%  goal: no slower",
            100.0 * ours.div_duration_f64(theirs)
        );
    }
    let file = folder.path().join("forty.brief.toml");
    std::fs::write(&file, &forty)?;
    std::process::Command::new(OURS).args(command).arg(&file).output()?;
    let document = std::fs::read_to_string(folder.path().join("forty.md"))?;
    let opening = dsbench::export::unwrapped(&document).split("\n## ").next().unwrap_or_default();
    let words = opening.lines().filter(|line| !line.starts_with("<!--")).flat_map(str::split_whitespace).count();
    println!("first screen of forty parts: {words} words  goal 400");
    Ok(())
}
