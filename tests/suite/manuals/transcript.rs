//! The instructions and examples in a page of Markdown, and their comparison with real output.

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd, TextMergeStream};

use crate::cli_support::Sandbox;

/// Something that the reader of a page does or sees.
pub enum Step {
    /// A `console` block: commands behind `$`, each with its output.
    Console(String),
    /// An `sh` block: commands without their output.
    Shell(String),
    /// A `screen` block.
    Screen(String),
    /// A block with `file=NAME` behind its language.
    File { name: String, text: String },
    /// A command of dsbench within a sentence.
    Mention(String),
    /// Code in the cell of a table.
    Answer(String),
    /// Bold text.
    Key(String),
}

pub fn steps(page: &str) -> Vec<Step> {
    let mut events = TextMergeStream::new(Parser::new_ext(page, Options::ENABLE_TABLES));
    let (mut steps, mut is_in_table) = (Vec::new(), false);
    while let Some(event) = events.next() {
        let mut content = || if let Some(Event::Text(text)) = events.next() { text.to_string() } else { String::new() };
        match event {
            Event::Start(Tag::Table(_)) | Event::End(TagEnd::Table) => is_in_table = !is_in_table,
            Event::Code(code) if code.starts_with("dsbench ") => steps.push(Step::Mention(code.to_string())),
            Event::Code(code) if is_in_table => steps.push(Step::Answer(code.to_string())),
            Event::Start(Tag::Strong) => steps.push(Step::Key(content())),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => steps.extend(block(&info, content())),
            _ => {}
        }
    }
    steps
}

fn block(info: &str, text: String) -> Option<Step> {
    Some(match info {
        "console" => Step::Console(text),
        "sh" => Step::Shell(text),
        "screen" => Step::Screen(text),
        _ => Step::File { name: info.split_once("file=")?.1.to_owned(), text },
    })
}

/// Runs the commands of a `console` block, up to the first one that is rejected or prints something else.
pub fn replay(folder: &Sandbox, transcript: &str) -> Result<(), String> {
    let mut code = 0;
    for part in format!("\n{transcript}").split("\n$ ").skip(1) {
        let (command, shown) = part.split_once('\n').unwrap_or((part, ""));
        // The subshell sets `$?` to the exit code of the command before.
        let ran = folder.shell(&format!("(exit {code}); {command}"));
        code = ran.code;
        if !matches!(code, 0 | 1) || !is_excerpt(shown, &ran.out) {
            return Err(format!("`{command}` exits with {code} and prints\n{}\nbut the page shows\n{shown}", ran.out));
        }
    }
    Ok(())
}

/// Whether two texts agree, apart from white space and from the lines `...`, which stand for any text.
pub fn is_excerpt(shown: &str, actual: &str) -> bool {
    let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let lines: Vec<&str> = shown.lines().collect();
    let pieces: Vec<String> = lines.split(|line| line.trim() == "...").map(|piece| words(&piece.join(" "))).collect();
    let actual = words(actual);
    let [first, middle @ .., last] = &pieces[..] else { return pieces[0] == actual };
    let Some(rest) = actual.strip_prefix(first) else { return false };
    middle.iter().try_fold(rest, |rest, piece| Some(rest.split_once(piece)?.1)).is_some_and(|rest| rest.ends_with(last))
}

#[test]
fn an_excerpt_omits_only_what_it_marks_and_keeps_the_order() {
    for shown in ["a b\n c", "a\n...", "...\nb\n...", "a\n...\nc"] {
        assert!(is_excerpt(shown, "a\nb c\n"), "{shown}");
    }
    for shown in ["", "a b", "b\n...", "...\nb", "...\nc\n...\nb\n..."] {
        assert!(!is_excerpt(shown, "a\nb c\n"), "{shown}");
    }
}

#[test]
fn a_rejected_command_or_another_exit_code_fails_a_transcript() {
    for transcript in ["$ dsbench check\n...\n", "$ false\n$ echo $?\n0\n"] {
        assert!(replay(&Sandbox::new(), transcript).is_err(), "{transcript}");
    }
}
