//! The blocks of the Terraform files of one folder, by their names.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use hcl_edit::Span;
use hcl_edit::expr::Expression;
use hcl_edit::structure::{Block, Body};

use crate::sources::import::doc::{TOO_DEEP, Unreadable};
use crate::sources::import::source::Place;

/// Turns positions in a text into lines.
#[derive(Debug)]
pub(super) struct Lines {
    file: Arc<str>,
    starts: Vec<usize>,
}

impl Lines {
    pub(super) fn new(file: &Arc<str>, text: &str) -> Rc<Self> {
        Rc::new(Self { file: file.clone(), starts: text.match_indices('\n').map(|(i, _)| i + 1).collect() })
    }

    pub(super) fn place(&self, item: &impl Span) -> Place {
        let before = self.starts.partition_point(|start| *start <= item.span().map_or(0, |span| span.start));
        Place { file: self.file.clone(), line: u32::try_from(before + 1).unwrap_or(u32::MAX) }
    }
}

pub(super) fn parse(text: &str) -> Result<Body, Unreadable> {
    hcl_edit::parser::parse_body(text).map_err(|error| Unreadable {
        line: u32::try_from(error.location().line()).unwrap_or(1),
        column: u32::try_from(error.location().column()).unwrap_or(1),
        // The message of the parser may quote the text.
        reason: if error.message().contains(" depth") { TOO_DEEP } else { "this is not the syntax of Terraform" }
            .to_owned(),
    })
}

/// A block, preceded by those of override files with the same name.
pub(super) type Blocks = Vec<(Block, Rc<Lines>)>;

#[derive(Debug, Default)]
pub(super) struct Module {
    pub folder: String,
    pub files: Vec<Arc<str>>,
    /// Blocks by the way expressions name them: `var.size`, `module.db`, `aws_lb.front`, and `output.url`.
    pub blocks: BTreeMap<String, Blocks>,
    pub locals: BTreeMap<String, (Expression, Rc<Lines>)>,
    pub unreadable: Vec<(Arc<str>, Unreadable)>,
}

impl Module {
    pub(super) fn add(&mut self, file: &Arc<str>, text: &str) {
        self.files.push(file.clone());
        let body = match parse(text) {
            Ok(body) => body,
            Err(why) => return self.unreadable.push((file.clone(), why)),
        };
        let (lines, overrides) = (Lines::new(file, text), file.ends_with("override.tf"));
        for block in body.into_blocks() {
            let labels = block.labels.iter().map(hcl_edit::structure::BlockLabel::as_str).collect::<Vec<_>>().join(".");
            let name = match block.ident.as_str() {
                "resource" => labels,
                "variable" => format!("var.{labels}"),
                kind @ ("data" | "module" | "output") => format!("{kind}.{labels}"),
                "locals" => {
                    for local in block.body.into_attributes() {
                        if overrides || !self.locals.contains_key(local.key.as_str()) {
                            self.locals.insert(local.key.as_str().to_owned(), (local.value, lines.clone()));
                        }
                    }
                    continue;
                }
                _ => continue,
            };
            let all = self.blocks.entry(name).or_default();
            all.insert(if overrides { 0 } else { all.len() }, (block, lines.clone()));
        }
    }

    /// The name and the source of each module that it calls.
    pub(super) fn calls(&self) -> impl Iterator<Item = (&str, &str)> {
        self.blocks.iter().filter_map(|(name, blocks)| {
            Some((name.strip_prefix("module.")?, attribute(blocks, "source")?.0.as_str()?))
        })
    }
}

/// The expression of an attribute in the block that counts.
pub(super) fn attribute<'b>(blocks: &'b Blocks, key: &str) -> Option<(&'b Expression, &'b Rc<Lines>)> {
    blocks.iter().find_map(|(block, lines)| Some((&block.body.get_attribute(key)?.value, lines)))
}
