//! The parts of a Markdown text that are code, in which a marker is only an example.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag};

use crate::text::markdown::parser;

/// The starts of the lines below which common dialects indent prose by four spaces: admonitions and tabs of MkDocs,
/// definition lists and footnotes.
const CONTAINERS: [&str; 6] = ["!!!", "???", "=== \"", "===+ \"", ":   ", "[^"];
/// The start of a list item whose content is indented by four spaces.
const LIST_ITEM: &str = "-   x";

/// Why a text may be code against the intention of its author.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Doubt {
    Indented,
    OpenFence,
}

/// The code spans and code blocks of a text, in order.
pub(super) struct Examples(Vec<(Range<usize>, Option<Doubt>)>);

impl Examples {
    pub(super) fn of(text: &str) -> Self {
        // Only a fence that is never closed takes in a further paragraph.
        let probe = with_containers_as_lists(text) + "\n\nend";
        let mut all = Vec::new();
        for (event, range) in parser(&probe).into_offset_iter() {
            let doubt = match event {
                Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)) => Some(Doubt::Indented),
                Event::Start(Tag::CodeBlock(_)) if range.end == probe.len() => Some(Doubt::OpenFence),
                Event::Start(Tag::CodeBlock(_)) | Event::Code(_) => None,
                _ => continue,
            };
            all.push((range, doubt));
        }
        Self(all)
    }

    fn at(&self, offset: usize) -> Option<&(Range<usize>, Option<Doubt>)> {
        let next = self.0.partition_point(|(range, _)| range.end <= offset);
        self.0.get(next).filter(|(range, _)| range.contains(&offset))
    }

    pub(super) fn contains(&self, offset: usize) -> bool {
        self.at(offset).is_some()
    }

    pub(super) fn doubt_at(&self, offset: usize) -> Option<Doubt> {
        self.at(offset)?.1
    }
}

/// CommonMark takes the body of a container as code. As that of a list item it is prose, with its own code and nested
/// containers. All offsets stay the same.
fn with_containers_as_lists(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let content = line.trim_start_matches([' ', '\t', '>']);
        let opens = CONTAINERS.iter().any(|start| content.starts_with(start));
        let end = (LIST_ITEM.len()..=content.trim_end().len()).find(|end| content.is_char_boundary(*end));
        match end.filter(|_| opens) {
            Some(end) => {
                // A code span can begin right behind the sign.
                let item = if content.starts_with(':') {
                    content[..end].replacen(':', "-", 1)
                } else {
                    format!("{LIST_ITEM:end$}")
                };
                out.extend([&line[..line.len() - content.len()], &item, &content[end..]]);
            }
            None => out += line,
        }
    }
    out
}
