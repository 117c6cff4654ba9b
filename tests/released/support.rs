//! The built program in a folder of its own that holds the stored files.

use std::fs;
use std::path::Path;
use std::process::{Command, Output, Stdio};

pub struct Folder(tempfile::TempDir);

impl Folder {
    /// With a copy of everything below `files`.
    pub fn new() -> Self {
        Self::with("files")
    }

    /// With a copy of another folder below `tests/released`.
    pub fn with(files: &str) -> Self {
        let folder = Self(tempfile::tempdir().unwrap());
        copy(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released").join(files), folder.path());
        folder
    }

    pub fn path(&self) -> &Path {
        self.0.path()
    }

    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path().join(name)).unwrap()
    }

    /// Runs the program with the text of `stdin` on its standard input.
    pub fn run(&self, args: &[String], stdin: &str) -> Output {
        let input = tempfile::tempfile().unwrap();
        std::io::Write::write_all(&mut &input, stdin.as_bytes()).unwrap();
        std::io::Seek::rewind(&mut &input).unwrap();
        self.command().args(args).stdin(Stdio::from(input)).output().unwrap()
    }

    pub fn command(&self) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_dsbench"));
        command.current_dir(self.path()).env_clear();
        command.env("HOME", self.path().join("home")).env("SOURCE_DATE_EPOCH", "1795478400");
        command
    }

    /// Runs a line of arguments without quotes and gives the exit code.
    pub fn code(&self, line: &str) -> i32 {
        let args: Vec<String> = line.split(' ').map(str::to_owned).collect();
        self.run(&args, "").status.code().unwrap()
    }
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap().map(Result::unwrap) {
        let target = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy(&entry.path(), &target);
        } else {
            fs::copy(entry.path(), target).unwrap();
        }
    }
}
