//! `dsbench generate` with the real programs: promtool and k6.

mod alerts;
mod load_test;
mod server;

use std::path::PathBuf;
use std::process::{Command, Output};

const PARCELS: &str = include_str!("../../data/generate/parcels.brief.toml");

/// A text with the quotes, comments, templates and line ends of every generated language, as a TOML string.
const AWKWARD: &str = r#""a\"b'c`d\\e {{ .Labels }} {{{ ${x} $& */ # no: [y] ü\u2028z""#;

/// A folder with a brief named `s.brief.toml`.
struct Folder(tempfile::TempDir);

impl Folder {
    fn with(brief: &str) -> Self {
        let folder = Self(tempfile::tempdir().unwrap());
        folder.write("s.brief.toml", brief);
        folder
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn write(&self, name: &str, text: &str) {
        std::fs::write(self.path(name), text).unwrap();
    }

    fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.path(name)).unwrap()
    }

    /// Runs a program of `PATH` in the folder, without the proxies and settings of the environment.
    fn run(&self, program: &str, args: &[&str]) -> Output {
        let mut command = Command::new(program);
        command.args(args).current_dir(self.0.path()).env_clear();
        command.env("PATH", std::env::var_os("PATH").unwrap()).env("HOME", self.0.path());
        command.output().unwrap_or_else(|error| panic!("{program} cannot be run; .ci/run installs it: {error}"))
    }

    /// The output of a program that must succeed.
    #[track_caller]
    fn ok(&self, program: &str, args: &[&str]) -> String {
        let output = self.run(program, args);
        assert!(output.status.success(), "{program} {args:?}:\n{}", text(&output));
        text(&output)
    }

    /// Generates a kind into the folder itself.
    #[track_caller]
    fn generate(&self, kind: &str) {
        self.ok(env!("CARGO_BIN_EXE_dsbench"), &["generate", kind, "s.brief.toml", "--out", "."]);
    }
}

fn text(output: &Output) -> String {
    format!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr))
}
