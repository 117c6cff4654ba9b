//! A checksum of what Markdown says, so that a formatter makes a block neither edited nor stale.
//!
//! Stored documents hold these sums: a change to this file would make all their blocks look edited.

use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};

use super::markers::parser;
use crate::documents::export::hash;

/// The languages whose spaces, quotes and separators Prettier changes inside a fence.
const FORMATTED: &str = "json jsonc json5 yaml yml js javascript jsx ts typescript tsx css graphql";

/// Empty for a text without content.
pub(in crate::documents::export) fn checksum(markdown: &str) -> String {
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
    let words: Vec<&str> = content.split_whitespace().collect();
    if markdown.trim().is_empty() { String::new() } else { hash(&words.join(" "))[..8].to_owned() }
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
}
