//! A checksum of what Markdown says, so that a formatter makes a block neither edited nor stale.
//!
//! Stored documents hold these sums: another sum for the same text would make their blocks look edited.

use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};

use super::markers::parser;
use crate::documents::export::hash;

const DIGITS: usize = 8;

/// The languages whose spaces, quotes and separators Prettier changes inside a fence.
const FORMATTED: &str = "json jsonc json5 yaml yml js javascript jsx ts typescript tsx css graphql";

/// The characters with which Markdown marks its structure, and which a formatter adds, removes or exchanges.
const MARKUP: &str = "|-:*_#+=~\\<>()[]\"'";

/// Empty for a text without content.
pub(in crate::documents::export) fn checksum(markdown: &str) -> String {
    if markdown.trim().is_empty() { String::new() } else { digest(&(rendered(markdown) + &unrendered(markdown))) }
}

/// Whether a text has the form of a checksum.
pub(in crate::documents::export) fn is_checksum(text: &str) -> bool {
    text.is_empty() || text.len() == DIGITS && text.chars().all(|c| c.is_ascii_hexdigit())
}

/// Whether `new` can replace `old`, which was exported with the checksum `stored`, without the loss of an edit.
pub(super) fn is_replaceable(old: &str, stored: &str, new: &str) -> bool {
    // The sums of earlier releases cover only the rendered text.
    checksum(old) == stored || digest(&rendered(old)) == stored && unrendered(old) == unrendered(new)
}

fn digest(text: &str) -> String {
    hash(text)[..DIGITS].to_owned()
}

/// The words, link targets and structure that a reader gets.
fn rendered(markdown: &str) -> String {
    let (mut content, mut is_formatted) = (String::new(), false);
    for event in parser(markdown) {
        match event {
            Event::Text(text) if is_formatted => {
                content.extend(text.chars().filter(|c| !c.is_whitespace() && !"\"',;()".contains(*c)));
            }
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => content += &text,
            Event::Code(text) => content.extend(["`", &text, "`"]),
            Event::Start(Tag::Link { dest_url, title, .. } | Tag::Image { dest_url, title, .. }) => {
                content.extend(["[", &dest_url, " ", &title, "]"]);
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) => {
                is_formatted = FORMATTED.split(' ').any(|known| known == &*language);
                content.extend([" ```", &language, " "]);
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
    content.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The text that Markdown drops, such as cells beyond the last column and link definitions that no link uses.
fn unrendered(markdown: &str) -> String {
    let mut is_rendered = vec![false; markdown.len()];
    let mut events = parser(markdown).into_offset_iter();
    while let Some((event, range)) = events.next() {
        match event {
            Event::Text(_)
            | Event::Code(_)
            | Event::Html(_)
            | Event::InlineHtml(_)
            | Event::Start(Tag::CodeBlock(_)) => {
                is_rendered[range].fill(true);
            }
            Event::Start(Tag::Link { id, .. } | Tag::Image { id, .. }) => {
                is_rendered[range].fill(true);
                if let Some(definition) = events.reference_definitions().get(&id) {
                    is_rendered[definition.span.clone()].fill(true);
                }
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
    fn only_text_that_markdown_drops_is_unrendered() {
        let whole = "# A &amp; b #\n\n9. [a][] ![b](c \"d\") <http://e> \\~\n10) `f`\n\n> ```sh\n> g\n> ```\n\n***\n\n[A]: h.md 'i'\n\n|j|\n|:-|\n|k|";
        assert_eq!(unrendered(whole), "");
        for (more, dropped) in [(" why?", "why?"), ("\n\n[a]: second", "asecond"), ("\n\n[^1]: ✓", "^1✓")] {
            assert_eq!(unrendered(&format!("{whole}{more}")), dropped);
        }
    }
}
