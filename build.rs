//! Links the program on Linux for a fast start. The loader and page faults otherwise add a millisecond to the first frame.
//! Each step is left out where the linker does not support it.

use std::path::PathBuf;
use std::process::Command;
use std::{env, fs};

/// The shared libraries that rustc asks for, and the archives that replace them.
const ARCHIVES: [(&str, &str); 3] = [
    ("libgcc_s.so", "-l:libgcc_eh.a -l:libgcc.a"),
    ("libm.so", "-l:libm.a"),
    ("libc.so", "-l:libc.a -l:libgcc_eh.a -l:libgcc.a"),
];

/// Modules and functions that the first frame does not run. A wrong entry costs a page fault, nothing else.
const COLD: &str = "\
    cli coverage diagnose export import model_check dsbench::questions dsbench::reference review whatif page \
    formulas::quorum formulas::staleness decision::choices decision::fixes decision::options headlines inputs variants \
    mistakes rewrite store::recovery Out::word \
    ask dialogs effect fixing guide history importing markdown outline outline_edit palette session::findings update \
    view::compare view::lab view::side";

/// Exceptions within `COLD`.
const HOT: &str = "\
    keys_of Names::put export::scale questions::facts skeleton::untouched quorum::nwr commands::demo \
    cli::run cli::output Context::today without_options complete::answer commands::dispatch commands::session";

/// The same two lists for libraries.
const COLD_LIBRARIES: &str = "\
    clap_builder clap_complete gimli granit_parser microlp minijinja pulldown_cmark rustc_demangle serde_json toml_edit \
    serde_core::de Channel Debug sort::stable sort::unstable smallsort pivot";
const HOT_LIBRARIES: &str = "raw_vec Drop drop_slow btree::navigate insertion_sort_shift_left insert_tail";

/// Needs all three libraries, and threads.
const PROBE: &str = "fn main() { assert!(std::thread::spawn(|| std::hint::black_box(1f64).exp()).join().is_ok()); }";

fn main() -> std::io::Result<()> {
    println!("cargo::rerun-if-changed=build.rs");
    if var("CARGO_CFG_TARGET_OS") != "linux" || var("CARGO_CFG_TARGET_ENV") != "gnu" {
        return Ok(());
    }
    let out = PathBuf::from(var("OUT_DIR"));
    fs::write(out.join("probe.rs"), PROBE)?;
    let mut steps = Vec::new();
    // Whoever sets `crt-static`, on or off, has chosen how to link.
    if !var("CARGO_ENCODED_RUSTFLAGS").contains("crt-static") {
        // A package cannot turn on `crt-static` for itself, so linker scripts take the names of the shared libraries.
        for (library, archives) in ARCHIVES {
            fs::write(out.join(library), format!("GROUP({archives})\n"))?;
        }
        steps.push(vec!["-no-pie".to_owned()]);
        steps.push(vec!["-static".to_owned(), format!("-L{}", out.display())]);
    }
    if var("PROFILE") == "release" {
        let script = out.join("order.ld");
        let (hot, cold) = (functions(HOT_LIBRARIES) + &functions(HOT), functions(COLD_LIBRARIES) + &functions(COLD));
        fs::write(
            &script,
            format!("SECTIONS {{ .text.kept : {{ {hot} }} .text.cold : {{ {cold} }} }} INSERT AFTER .text;\n"),
        )?;
        steps.push(vec!["-T".to_owned(), script.display().to_string()]);
    }
    let mut args = Vec::new();
    for step in steps {
        let tried = [args.clone(), step].concat();
        if works(&tried) {
            args = tried;
        }
    }
    for arg in args {
        println!("cargo::rustc-link-arg-bins={arg}");
    }
    Ok(())
}

fn var(name: &str) -> String {
    env::var(name).unwrap_or_default()
}

/// Input sections of the functions whose symbols contain one of these paths: `view::lab` is mangled as `4view3lab`.
fn functions(paths: &str) -> String {
    let mangled = |path: &str| path.split("::").map(|name| name.len().to_string() + name).collect::<String>();
    paths.split_whitespace().map(|path| ["*(.text.*[!0-9]", &mangled(path), "*)\n"].concat()).collect()
}

/// Whether a program can be linked with these arguments, and runs.
fn works(args: &[String]) -> bool {
    let out = PathBuf::from(var("OUT_DIR"));
    let succeeds = |command: &mut Command| command.current_dir(&out).output().is_ok_and(|done| done.status.success());
    let mut rustc = Command::new(var("RUSTC"));
    rustc.args(["probe.rs", "--target", &var("TARGET")]);
    rustc.args(var("CARGO_ENCODED_RUSTFLAGS").split('\x1f').filter(|flag| !flag.is_empty()));
    rustc.args(env::var("RUSTC_LINKER").map(|linker| format!("-Clinker={linker}")));
    rustc.args(args.iter().map(|arg| format!("-Clink-arg={arg}")));
    succeeds(&mut rustc) && (var("HOST") != var("TARGET") || succeeds(&mut Command::new(out.join("probe"))))
}
