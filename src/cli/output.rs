//! Buffered stdout with colour. Text from a file passes through [`clean`] or [`Out::paint`], so that no escape sequence
//! in a brief reaches the terminal.

use std::borrow::Cow;
use std::ffi::OsString;
use std::io::{self, BufWriter, IsTerminal, Stdout, Write};

use clap::ValueEnum;
use serde::Serialize;
use unicode_width::UnicodeWidthStr;

use super::progress::Progress;
pub(crate) use crate::app::tasks::escape::escaped_json;
pub use crate::app::tasks::escape::{WIDTH, clean, clipped};

/// When to use colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub enum ColorChoice {
    /// If the terminal supports it, unless `NO_COLOR` is set.
    #[default]
    Auto,
    /// Also when writing to a pipe or file.
    Always,
    /// Never.
    Never,
}

impl ColorChoice {
    /// Whether stdout gets colour.
    fn decide(self, terminal: bool, var: impl Fn(&str) -> Option<OsString>) -> bool {
        match self {
            Self::Always => true,
            Self::Never => false,
            Self::Auto => {
                let set = |name| var(name).is_some_and(|v| !v.is_empty());
                terminal && !set("NO_COLOR") && var("TERM").is_none_or(|t| t != "dumb")
            }
        }
    }

    pub(super) fn for_clap(self) -> clap::ColorChoice {
        match self {
            Self::Auto => clap::ColorChoice::Auto,
            Self::Always => clap::ColorChoice::Always,
            Self::Never => clap::ColorChoice::Never,
        }
    }
}

/// Reads `--color` before the arguments are parsed, because it also applies to usage errors and help.
pub(super) fn choice_in(args: &[OsString]) -> ColorChoice {
    let mut found = ColorChoice::Auto;
    let mut rest = args.iter().map(|a| a.to_string_lossy());
    while let Some(arg) = rest.next() {
        let value = match arg.strip_prefix("--color") {
            Some("") => rest.next(),
            Some(v) => v.strip_prefix('=').map(|v| Cow::Owned(v.to_owned())),
            None if arg == "--" => break,
            None => None,
        };
        if let Some(choice) = value.and_then(|v| ColorChoice::from_str(&v, true).ok()) {
            found = choice;
        }
    }
    found
}

/// The style of a piece of text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Style {
    /// Headings.
    Bold,
    /// Secondary information.
    Dim,
    /// Errors and regressions.
    Red,
    /// Warnings.
    Yellow,
    /// Improvements.
    Green,
    /// Names and information.
    Cyan,
}

impl Style {
    fn code(self) -> &'static str {
        match self {
            Self::Bold => "1",
            Self::Dim => "2",
            Self::Red => "31",
            Self::Yellow => "33",
            Self::Green => "32",
            Self::Cyan => "36",
        }
    }
}

/// Stdout.
#[derive(Debug)]
pub struct Out {
    to: BufWriter<Stdout>,
    colour: bool,
    /// Whether a JSON document was written.
    pub(super) has_json: bool,
}

impl Out {
    pub(super) fn stdout(choice: ColorChoice) -> Self {
        let stdout = io::stdout();
        let colour = choice.decide(stdout.is_terminal(), |name| std::env::var_os(name));
        Self { to: BufWriter::new(stdout), colour, has_json: false }
    }

    /// Escapes control characters, and applies the style if colour is on.
    pub fn paint(&self, style: Style, text: &str) -> String {
        if self.colour { format!("\u{1b}[{}m{}\u{1b}[0m", style.code(), clean(text)) } else { clean(text).into_owned() }
    }

    /// Writes a line in bold.
    pub fn heading(&mut self, text: &str) -> io::Result<()> {
        writeln!(self.to, "{}", self.paint(Style::Bold, text))
    }

    /// Streams one JSON document, followed by a newline.
    pub fn json(&mut self, value: &impl Serialize) -> io::Result<()> {
        self.has_json = true;
        let _progress = Progress::while_writing();
        serde_json::to_writer_pretty(EscapingWriter(&mut self.to), value)?;
        self.to.write_all(b"\n")
    }

    /// Writes Markdown unchanged, with its headings in bold.
    pub fn markdown(&mut self, text: &str) -> io::Result<()> {
        let mut code = false;
        for line in text.lines() {
            code ^= line.starts_with("```");
            let heading = line.starts_with('#') && !code;
            let shown = if heading { self.paint(Style::Bold, line) } else { clean(line).into_owned() };
            writeln!(self.to, "{shown}")?;
        }
        Ok(())
    }
}

impl Write for Out {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.to.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.to.flush()
    }
}

/// Applies [`escaped_json`] to a stream. `serde_json` writes whole characters, so each write is valid UTF-8.
struct EscapingWriter<W>(W);

impl<W: Write> Write for EscapingWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if bytes.is_ascii() && !bytes.contains(&0x7f) {
            self.0.write_all(bytes)?;
        } else {
            let text = std::str::from_utf8(bytes).map_err(io::Error::other)?;
            self.0.write_all(escaped_json(text).as_bytes())?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

/// Words as lines of at most [`WIDTH`] columns; lines after the first are indented further. A word is never split.
pub fn wrapped<S: AsRef<str>>(indent: usize, words: impl IntoIterator<Item = S>) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in words {
        let word = clean(word.as_ref());
        match lines.last_mut() {
            Some(line) if line.width() + word.width() < WIDTH => line.extend([" ", &word]),
            Some(_) => lines.push(format!("{:indent$}  {word}", "")),
            None => lines.push(format!("{:indent$}{word}", "")),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colour_is_for_terminals_that_want_it() {
        let none = |_: &str| None;
        let with = |name: &'static str, value: &'static str| move |n: &str| (n == name).then(|| OsString::from(value));
        assert!(ColorChoice::Auto.decide(true, none));
        assert!(!ColorChoice::Auto.decide(false, none));
        assert!(!ColorChoice::Auto.decide(true, with("NO_COLOR", "1")));
        assert!(ColorChoice::Auto.decide(true, with("NO_COLOR", "")), "an empty NO_COLOR is not set");
        assert!(!ColorChoice::Auto.decide(true, with("TERM", "dumb")));
        assert!(ColorChoice::Always.decide(false, with("NO_COLOR", "1")), "the flag wins");
        assert!(!ColorChoice::Never.decide(true, none));
    }

    #[test]
    fn the_choice_is_known_before_parsing() {
        let of = |args: &[&str]| choice_in(&args.iter().map(OsString::from).collect::<Vec<_>>());
        assert_eq!(of(&["dsbench", "check", "--color", "never"]), ColorChoice::Never);
        assert_eq!(of(&["dsbench", "--color=always", "x"]), ColorChoice::Always);
        assert_eq!(of(&["dsbench", "--", "--color=always"]), ColorChoice::Auto);
        assert_eq!(of(&["dsbench", "--color=pink"]), ColorChoice::Auto);
    }

    #[test]
    fn streamed_json_escapes_del_c1_and_direction_characters() {
        let mut json = Vec::new();
        serde_json::to_writer(EscapingWriter(&mut json), &["\u{7f}", "é\u{9b}\u{1b}\u{202e}"]).unwrap();
        assert_eq!(String::from_utf8(json).unwrap(), r#"["\u007f","é\u009b\u001b\u202e"]"#);
    }

    #[test]
    fn control_characters_become_visible() {
        assert_eq!(clean("a\u{1b}[31mb\u{202e}\n\tc"), "a\\u{1b}[31mb\\u{202e}\n\tc");
        assert!(matches!(clean("plain"), Cow::Borrowed(_)));
    }
}
