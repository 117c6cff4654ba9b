//! The blocks of a document: the texts between markers, which dsbench keeps true while all else belongs to the author.

mod checksum;
mod examples;
mod kinds;
mod live;
mod markers;
mod parts;
#[cfg(feature = "mcp")]
mod reading;
mod stated;
mod typed;
mod update;
mod values;

use std::collections::BTreeMap;

pub(super) use checksum::{checksum, is_checksum, is_earlier_checksum};
pub(crate) use live::has_placeholders;
pub(super) use markers::head_length;
pub(crate) use markers::{MarkerProblem, has_markers, skipped};
#[cfg(feature = "mcp")]
pub(crate) use reading::Reading;
pub(super) use stated::stated;
use update::update;
pub(super) use update::update_authored;
pub(crate) use update::{ChangedBlock, Update};

pub(super) use kinds::BLOCKS;

use super::links::Link;
use super::page::{Page, paragraphs};
use crate::model::brief::reader::did_you_mean;
use kinds::{BlockKind, Content, named};

use crate::collect::CollectVec;

/// The comment of a new document that invites the text of its author.
pub(super) const INVITATION: &str =
    "<!-- Your own text goes between the marked blocks: context, reasons, answers. An export keeps it. -->";

/// The word after the name of a block that asks for all its rows.
const ALL: &str = "all";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Form {
    /// The markers have their lines to themselves.
    Block,
    /// The markers are inside a sentence or a cell.
    Inline,
}

/// The content of the blocks of one file.
pub(crate) struct Contents<'a> {
    page: Page<'a>,
    links: Vec<Link>,
}

impl<'a> Contents<'a> {
    /// For a file with these markers.
    pub(super) fn new(page: &Page<'a>, links: &[Link], text: &str) -> Self {
        let all = markers::pairs(text, &mut Vec::new());
        let placed = all.iter().filter_map(|(open, _)| placed_by(open.argument)).map(|kind| kind.name);
        Self { page: page.with(placed.collect_vec()), links: links.to_vec() }
    }

    /// The variables `topics` of a template.
    pub(crate) fn topics(page: &Page<'a>, links: &[Link]) -> BTreeMap<&'static str, String> {
        let kinds = || BLOCKS.iter().filter(|kind| !kind.variable.is_empty());
        let contents = Self {
            page: page.with(kinds().map(|kind| kind.name).chain(["introduction", "status"]).collect_vec()),
            links: links.to_vec(),
        };
        let opening = ["title", "introduction", "status", "problem", "alternatives", "risks", "inputs", "record"];
        let opening = paragraphs(opening.into_iter().filter_map(named).map(|kind| contents.whole(kind)));
        let all = kinds().map(|kind| (kind.variable, contents.bare(kind))).chain([("opening", opening)]);
        all.map(|(name, text)| (name, if text.is_empty() { text } else { text + "\n" })).collect()
    }

    /// The sections of a new document, each with its number. A system gets all five; a flow or a lock, those with content.
    pub(super) fn sections(page: &Page<'a>, links: &[Link]) -> BTreeMap<String, usize> {
        let contents = Self { page: page.with(vec!["status", "failure-modes"]), links: links.to_vec() };
        let has = |name: &str| named(name).is_some_and(|kind| !contents.bare(kind).is_empty());
        let is_system = !page.system().stated().call().is_empty() || !page.system().stated().workload().is_empty();
        let numbered = BLOCKS.iter().filter(|kind| !kind.if_empty.is_empty() && (is_system || has(kind.name)));
        let mut all: BTreeMap<String, usize> = numbered.map(|kind| kind.name.replace('-', "_")).zip(1..).collect();
        all.extend(["introduction", "diagram"].into_iter().filter(|name| has(name)).map(|name| (name.to_owned(), 1)));
        all
    }

    /// Without its label.
    fn bare(&self, kind: &BlockKind) -> String {
        let text = match kind.content {
            Content::Own(write) => write(&self.page),
            Content::Section(members) => {
                let members = members.iter().filter(|name| !self.page.places(name)).filter_map(|name| named(name));
                paragraphs(members.map(|member| member.inside_section(self.bare(member))))
            }
            Content::OnlyOfPart => String::new(),
        };
        let links = self.links.iter().filter(|link| link.topic == kind.variable).map(Link::paragraph);
        paragraphs([text.trim().to_owned()].into_iter().chain(links))
    }

    fn whole(&self, kind: &BlockKind) -> String {
        let text = self.bare(kind);
        if text.is_empty() { kind.if_empty.to_owned() } else { kind.labelled(text) }
    }

    /// The blocks with content that the file lacks: a section, or its missing members if the file has others of them.
    fn absent(&self) -> Vec<&'static str> {
        let places = |name: &&str| self.page.places(name);
        let missing = |kind: &'static BlockKind| match kind.content {
            Content::Section(members) if members.iter().any(places) => {
                members.iter().filter_map(|name| named(name)).collect_vec()
            }
            _ => vec![kind],
        };
        let expected = BLOCKS.iter().filter(|kind| kind.is_expected && !places(&kind.name)).flat_map(missing);
        expected.filter(|kind| !places(&kind.name) && !self.bare(kind).is_empty()).map(|kind| kind.name).collect_vec()
    }

    /// The content for the argument of a marker, or the fault of that argument with its repair.
    fn of(&self, argument: &str, form: Form) -> Result<String, String> {
        if argument.starts_with('=') {
            return live::figure(self.page.system(), argument);
        }
        let (name, part) =
            argument.split_once(char::is_whitespace).map_or((argument, ""), |(name, part)| (name, part.trim()));
        if name.contains(['/', '.']) {
            return values::value(&self.page, argument, form);
        }
        let Some(kind) = named(name) else {
            let near = did_you_mean(name, BLOCKS.iter().map(|kind| kind.name));
            return Err(format!(
                "there is no block `{name}`; {}",
                near.as_deref().unwrap_or("`dsbench explain blocks` lists them")
            ));
        };
        if form == Form::Inline {
            return Err(format!("`{name}` cannot be inside a line. Put each of its markers on a separate line"));
        }
        if part.eq_ignore_ascii_case(ALL) && !matches!(kind.content, Content::OnlyOfPart) {
            return Ok(Self { page: self.page.unabridged(), links: self.links.clone() }.whole(kind));
        }
        if !part.is_empty()
            && let Some(write) = kind.of_choice
        {
            return write(&self.page, part);
        }
        match (part, kind.of_part) {
            ("", _) if matches!(kind.content, Content::OnlyOfPart) => {
                Err(format!("`{name}` needs a part, as in `{name} dataset.orders`"))
            }
            ("", _) => Ok(self.whole(kind)),
            (_, None) => Err(format!("`{name}` takes no part. Delete `{part}`, or use `numbers {part}`")),
            (_, Some(write)) => {
                values::require(&self.page, part)?;
                let text = write(&self.page, part);
                if text.is_empty() {
                    return Err(format!("{part} has no {name}. Name another part, or delete the block"));
                }
                Ok(text.trim().to_owned())
            }
        }
    }

    /// Fills the empty markers of a rendered template.
    pub(super) fn filled(&self, template: &str, keeps_markers: bool) -> Result<String, Vec<MarkerProblem>> {
        let text = update(template, self)?.text;
        Ok(if keeps_markers { text } else { without_markers(&text) })
    }
}

/// The block that leaves its section for a marker. One with only some of its rows stays there too.
fn placed_by(argument: &str) -> Option<&'static BlockKind> {
    let mut words = argument.split_whitespace();
    let kind = named(words.next()?);
    let has_all_rows = words.all(|word| word.eq_ignore_ascii_case(ALL) || word.starts_with("columns="));
    if has_all_rows { kind } else { None }
}

/// A file without its front matter and its markers.
pub(super) fn as_read(text: &str) -> String {
    without_markers(&text[markers::head_length(text)..].replace('\r', ""))
}

/// A filled document as its readers see it.
fn without_markers(text: &str) -> String {
    let mut out = String::new();
    let mut copied = 0;
    for marker in markers::find(text, 0) {
        out += &text[copied..marker.bytes.start];
        let rest = &text[marker.bytes.end..];
        let is_alone = out.is_empty() || out.ends_with('\n');
        if out.ends_with(live::LINE_OPENER) {
            out.truncate(out.len() - live::LINE_OPENER.len());
        }
        copied = text.len() - if is_alone { rest.trim_start_matches('\n') } else { rest }.len();
    }
    out += &text[copied..];
    format!("{}\n", out.replace(&format!("{INVITATION}\n\n"), "").trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_lists_every_block() {
        let manual = include_str!("../../../../reference/blocks.md");
        for kind in BLOCKS {
            let argument = match (kind.content, kind.of_part) {
                (Content::OnlyOfPart, _) => " PART",
                (_, Some(_)) => " [PART]",
                _ if kind.of_choice.is_some() => " [ROWS] [columns=COLUMNS]",
                _ => "",
            };
            assert!(manual.contains(&format!("| `{}{argument}` |", kind.name)), "{}", kind.name);
        }
    }

    #[test]
    fn the_manual_lists_the_members_of_each_section() {
        let manual = include_str!("../../../../reference/blocks.md");
        for kind in BLOCKS {
            let Content::Section(members) = kind.content else { continue };
            let members: Vec<String> =
                members.iter().filter(|name| **name != "diagram").map(|name| format!("`{name}`")).collect();
            assert!(manual.contains(&format!("| `{}` | {} |", kind.name, members.join(", "))), "{}", kind.name);
        }
    }

    #[test]
    fn each_member_of_a_section_is_a_block_and_in_no_other_section() {
        let of_section = |kind: &BlockKind| if let Content::Section(members) = kind.content { members } else { &[] };
        let members: Vec<&str> = BLOCKS.iter().flat_map(of_section).copied().collect();
        for name in &members {
            assert!(matches!(named(name).unwrap().content, Content::Own(_)), "{name}");
            assert_eq!(members.iter().filter(|other| *other == name).count(), 1, "{name}");
        }
    }
}
