//! A checksum of what Markdown says, so that a formatter makes a block neither edited nor stale.
//!
//! Stored documents hold these sums: another sum for the same text would make their blocks look edited.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};

use crate::collect::CollectVec;
use crate::documents::export::hash;
use crate::text::markdown::parser;

const DIGITS: usize = 8;

/// The languages whose spaces, quotes and separators Prettier changes inside a fence.
const FORMATTED: &str = "json jsonc json5 yaml yml js javascript jsx ts typescript tsx css graphql";

/// The other languages that Prettier indents anew.
const INDENTED: &str = "html vue scss less md markdown mdx";

/// The characters with which Markdown marks its structure, and which a formatter adds, removes or exchanges.
const MARKUP: &str = "|-:*_#+=~\\<>()[]\"'";

/// Empty for a text without content.
pub(in crate::documents::export) fn checksum(markdown: &str) -> String {
    if markdown.trim().is_empty() {
        return String::new();
    }
    let parsed = Parsed::new(markdown);
    digest(&[rendered(&parsed), unrendered(&parsed), layout(&parsed)].concat())
}

/// Whether `stored` is the sum that earlier releases gave this text. It covers only the rendered words.
pub(in crate::documents::export) fn is_earlier_checksum(markdown: &str, stored: &str) -> bool {
    digest(&rendered(&Parsed::new(markdown))) == stored
}

/// Whether a text has the form of a checksum.
pub(in crate::documents::export) fn is_checksum(text: &str) -> bool {
    text.is_empty() || text.len() == DIGITS && text.chars().all(|c| c.is_ascii_hexdigit())
}

/// Whether `new` can replace `old`, which was exported with the checksum `stored`, without the loss of an edit.
pub(super) fn is_replaceable(old: &str, stored: &str, new: &str) -> bool {
    let dropped = |markdown| unrendered(&Parsed::new(markdown));
    checksum(old) == stored || is_earlier_checksum(old, stored) && dropped(old) == dropped(new)
}

/// A text with its events, which the three parts of a checksum share.
struct Parsed<'a> {
    markdown: &'a str,
    events: Vec<(Event<'a>, Range<usize>)>,
    /// The link definitions that a link or an image uses.
    used_definitions: Vec<Range<usize>>,
}

impl<'a> Parsed<'a> {
    fn new(markdown: &'a str) -> Self {
        let mut source = parser(markdown).into_offset_iter();
        let events = source.by_ref().collect_vec();
        let used = events.iter().filter_map(|(event, _)| match event {
            Event::Start(Tag::Link { id, .. } | Tag::Image { id, .. }) => source.reference_definitions().get(id),
            _ => None,
        });
        let used_definitions = used.map(|definition| definition.span.clone()).collect_vec();
        Self { markdown, events, used_definitions }
    }
}

fn digest(text: &str) -> String {
    hash(text)[..DIGITS].to_owned()
}

fn is_among(languages: &str, language: &str) -> bool {
    languages.split(' ').any(|known| known == language)
}

/// The words, link targets and emphasis that a reader gets.
fn rendered(parsed: &Parsed<'_>) -> String {
    let (mut content, mut is_formatted) = (String::new(), false);
    for (event, _) in &parsed.events {
        match event {
            Event::Text(text) if is_formatted => {
                content.extend(text.chars().filter(|c| !c.is_whitespace() && !"\"',;()".contains(*c)));
            }
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => content += text,
            Event::Code(text) => content.extend(["`", text, "`"]),
            Event::Start(Tag::Link { dest_url, title, .. } | Tag::Image { dest_url, title, .. }) => {
                content.extend(["[", dest_url, " ", title, "]"]);
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) => {
                is_formatted = is_among(FORMATTED, language);
                content.extend([" ```", language, " "]);
            }
            Event::End(TagEnd::CodeBlock) => is_formatted = false,
            Event::Start(Tag::Strong | Tag::Emphasis) | Event::End(TagEnd::Strong | TagEnd::Emphasis) => content += "*",
            Event::Start(Tag::Strikethrough) | Event::End(TagEnd::Strikethrough) => content += "~",
            Event::Start(Tag::Heading { level, .. }) => content += &format!(" {level} "),
            Event::Start(Tag::TableCell) => content += " | ",
            Event::Start(Tag::Item) => content += " - ",
            _ => content += " ",
        }
    }
    content.split_whitespace().collect_vec().join(" ")
}

/// Where lists, quotes and paragraphs begin and end, and how code is indented. Empty for a single paragraph.
fn layout(parsed: &Parsed<'_>) -> String {
    let (mut marks, mut letters, mut depth) = (String::new(), 0, 0);
    let mut events = parsed.events.iter().map(|(event, _)| event);
    while let Some(event) = events.next() {
        let mark = match event {
            Event::Text(text) | Event::Code(text) => {
                letters += text.chars().filter(|c| c.is_alphanumeric()).count();
                continue;
            }
            Event::Start(Tag::List(first)) => {
                depth += 1;
                first.map_or_else(|| "(-".to_owned(), |number| format!("({number}."))
            }
            Event::End(TagEnd::List(_)) => {
                depth -= 1;
                ")".to_owned()
            }
            Event::Start(Tag::BlockQuote(_)) => "(>".to_owned(),
            Event::End(TagEnd::BlockQuote(_)) => ")".to_owned(),
            // A formatter adds and removes the empty lines between items, which decide whether they hold paragraphs.
            Event::Start(Tag::Paragraph) if depth == 0 && letters > 0 => "p".to_owned(),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) => {
                let mut code = String::new();
                while let Some(Event::Text(text)) = events.next() {
                    code += text;
                }
                layout_of_code(language, &code)
            }
            _ => continue,
        };
        marks += &format!("\n{letters} {mark}");
    }
    marks
}

fn layout_of_code(language: &str, code: &str) -> String {
    use granit_parser::{Event, Parser};

    if is_among("yaml yml", language) {
        // Its indentation has a meaning, but a formatter chooses the width.
        let events = Parser::new_from_str(code).map_while(Result::ok);
        let marks = events.map(|(event, _)| match event {
            Event::MappingStart { .. } | Event::SequenceStart { .. } => "(",
            Event::MappingEnd { .. } | Event::SequenceEnd { .. } => ")",
            Event::Scalar { .. } => ".",
            _ => "",
        });
        marks.collect()
    } else if is_among(FORMATTED, language) || is_among(INDENTED, language) {
        String::new()
    } else {
        code.lines().map(str::trim_end).filter(|line| !line.is_empty()).collect_vec().join("\n")
    }
}

/// The text that Markdown drops, such as cells beyond the last column and link definitions that no link uses.
fn unrendered(Parsed { markdown, events, used_definitions }: &Parsed<'_>) -> String {
    let mut is_rendered = vec![false; markdown.len()];
    for range in used_definitions {
        is_rendered[range.clone()].fill(true);
    }
    for (event, range) in events {
        match event {
            Event::Text(_)
            | Event::Code(_)
            | Event::Html(_)
            | Event::InlineHtml(_)
            | Event::Start(Tag::CodeBlock(_) | Tag::Link { .. } | Tag::Image { .. }) => {
                is_rendered[range.clone()].fill(true);
            }
            Event::Start(Tag::Item) => {
                // A formatter may renumber a list.
                let rest =
                    markdown[range.clone()].trim_start().trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
                is_rendered[range.start..range.end - rest.len()].fill(true);
            }
            _ => {}
        }
    }
    let dropped = markdown.char_indices().filter(|(at, _)| !is_rendered[*at]);
    dropped.map(|(_, c)| c).filter(|c| !c.is_whitespace() && !MARKUP.contains(*c)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn style_does_not_count_and_words_numbers_and_targets_do() {
        let text = "*One* [link](a.md) of `x`.\n\n* 14 ms\n\n|a|b|\n|-|-|\n|1|2|\n";
        let formatted =
            "_One_ [link](a.md)\r\nof `x`.\r\n\r\n- 14 ms\r\n\r\n| a   | b   |\r\n| --- | --- |\r\n| 1   | 2   |\r\n";
        assert_eq!(checksum(text), checksum(formatted));
        for (old, new) in [("14", "15"), ("a.md", "b.md"), ("|1|2|", "|12||"), ("One", "~~One~~")] {
            assert_ne!(checksum(text), checksum(&text.replace(old, new)), "{new}");
        }
    }

    #[test]
    fn nesting_and_the_indentation_of_code_count_and_their_width_does_not() {
        for (text, formatted, other) in [
            ("- a\n  - b", "* a\n\n    * b", "- a\n- b"),
            ("1. a\n2. b", "1) a\n1) b", "- a\n- b"),
            ("2. a", "2.  a", "3. a"),
            ("a\n\nb c", "a\n\n\nb\nc", "a b\n\nc"),
            ("> a\nb", "> a\n> b", "a b"),
            ("```py\nif a:\n  b\n  c\n```", "~~~py\r\nif a: \r\n  b\r\n  c\r\n~~~", "```py\nif a:\n  b\nc\n```"),
            (
                "```yaml\na:\n- b: 1\n  c: 2\n```",
                "```yaml\na:\n  - b: 1\n    c: 2\n```",
                "```yaml\na:\n- b: 1\nc: 2\n```",
            ),
        ] {
            assert_eq!(checksum(text), checksum(formatted), "{formatted}");
            assert_ne!(checksum(text), checksum(other), "{other}");
        }
    }

    #[test]
    fn only_text_that_markdown_drops_is_unrendered() {
        let whole = "# A &amp; b #\n\n9. [a][] ![b](c \"d\") <http://e> \\~\n10) `f`\n\n> ```sh\n> g\n> ```\n\n***\n\n[A]: h.md 'i'\n\n|j|\n|:-|\n|k|";
        assert_eq!(unrendered(&Parsed::new(whole)), "");
        for (more, dropped) in [(" why?", "why?"), ("\n\n[a]: second", "asecond"), ("\n\n[^1]: ✓", "^1✓")] {
            assert_eq!(unrendered(&Parsed::new(&format!("{whole}{more}"))), dropped);
        }
    }
}
