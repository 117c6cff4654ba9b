//! The blocks of the Terraform files of one folder, by their names.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use hcl_edit::Span;
use hcl_edit::expr::Expression;
use hcl_edit::structure::{Block, Body};

use crate::collect::CollectVec;
use crate::sources::import::doc::{TOO_DEEP, Unreadable};
use crate::sources::import::environment::Standing;
use crate::sources::import::source::Place;
use crate::sources::import::text::has_ending;

/// Turns positions in a text into lines.
#[derive(Debug)]
pub(super) struct Lines {
    file: Arc<str>,
    starts: Vec<usize>,
}

impl Lines {
    pub(super) fn new(file: &Arc<str>, text: &str) -> Rc<Self> {
        Rc::new(Self { file: file.clone(), starts: text.match_indices('\n').map(|(i, _)| i + 1).collect_vec() })
    }

    pub(super) fn place(&self, item: &impl Span) -> Place {
        let before = self.starts.partition_point(|start| *start <= item.span().map_or(0, |span| span.start));
        Place { file: self.file.clone(), line: u32::try_from(before + 1).unwrap_or(u32::MAX) }
    }
}

/// The most repeated keys of objects in one file.
const MOST_REPEATS: usize = 64;

pub(super) fn parse(file: &Arc<str>, text: &str) -> Result<(Body, Rc<Lines>), Unreadable> {
    let (mut text, mut repeats) = (Cow::Borrowed(text), 0);
    let error = loop {
        let error = match hcl_edit::parser::parse_body(&text) {
            Ok(body) => return Ok((body, Lines::new(file, &text))),
            Err(error) => error,
        };
        let is_repeat = error.message().contains("redefined object key") && repeats < MOST_REPEATS;
        let Some(other) = respelled(&text, error.location().offset()).filter(|_| is_repeat) else { break error };
        (text, repeats) = (other.into(), repeats + 1);
    };
    // The message of the parser may quote the text.
    let reason = match error.message() {
        said if said.contains(" depth") => TOO_DEEP,
        said if said.contains("chained binary") => {
            "an expression has more than 128 operators; import the output of `terraform show -json`"
        }
        _ => "this is not the syntax of Terraform",
    };
    let [line, column] = [error.location().line(), error.location().column()].map(|n| u32::try_from(n).unwrap_or(1));
    Err(Unreadable { line, column, reason: reason.to_owned() })
}

/// Terraform lets an object repeat a key and the parser does not, so the key at `start` gets another spelling.
fn respelled(text: &str, start: usize) -> Option<String> {
    let (before, rest) = text.split_at_checked(start)?;
    let (key, after) = rest.split_at(rest.find('=')?);
    let key = Some(key.trim()).filter(|key| !key.contains('\n'))?;
    let quote = if key.starts_with(['"', '(']) { "" } else { "\"" };
    Some(format!("{before}({quote}{key}{quote}) {after}"))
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
    /// The blocks that were left out because another file has them too.
    pub repeated: Vec<(Arc<str>, Unreadable)>,
}

impl Module {
    pub(super) fn add(&mut self, file: &Arc<str>, text: &str) {
        self.files.push(file.clone());
        let (body, lines) = match parse(file, text) {
            Ok(parsed) => parsed,
            Err(why) => return self.unreadable.push((file.clone(), why)),
        };
        let overrides = file.ends_with("override.tf");
        for block in body.into_blocks() {
            let labels = block.labels.iter().map(hcl_edit::structure::BlockLabel::as_str).collect_vec().join(".");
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
            let is_plain = |file: &str| has_ending(file, &[".tf"]) && !file.ends_with("override.tf");
            let repeats =
                |(_, other): &&mut (Block, Rc<Lines>)| is_plain(file) && is_plain(&other.file) && other.file != *file;
            let mut new = (block, lines.clone());
            let Some(old) = all.iter_mut().find(repeats) else {
                all.insert(if overrides { 0 } else { all.len() }, new);
                continue;
            };
            // Terraform rejects such a module. The name of a copy is longer than that of its original.
            if file.len() < old.1.file.len() {
                std::mem::swap(old, &mut new);
            }
            let Place { file, line } = new.1.place(&new.0);
            let reason = "another file of the module has the same block".to_owned();
            self.repeated.push((file, Unreadable { line, column: 1, reason }));
        }
    }

    /// The name and the source of each module that it calls.
    pub(super) fn calls(&self) -> impl Iterator<Item = (&str, &str)> {
        self.blocks.iter().filter_map(|(name, blocks)| {
            Some((name.strip_prefix("module.")?, attribute(blocks, "source")?.0.as_str()?))
        })
    }

    /// The calls that repeat, for another environment, a call for the one that counts.
    pub(super) fn other_environments(&self, wanted: Option<&str>) -> Vec<&str> {
        let has = |name: &str, test: fn(Standing) -> bool| {
            name.split(['_', '-']).any(|word| test(Standing::of(word, wanted)))
        };
        let rest = |name: &str| {
            name.split(['_', '-']).filter(|word| Standing::of(word, wanted) == Standing::Plain).collect::<String>()
        };
        let (chosen, others): (Vec<_>, Vec<_>) =
            self.calls().partition(|(name, _)| has(name, |own| own < Standing::Plain));
        let repeats = |(name, source): &(&str, &str)| {
            has(name, |own| own == Standing::Aside)
                && chosen.iter().any(|(own, same)| same == source && rest(own) == rest(name))
        };
        others.into_iter().filter(repeats).map(|(name, _)| name).collect_vec()
    }
}

/// The expression of an attribute in the block that counts.
pub(super) fn attribute<'b>(blocks: &'b Blocks, key: &str) -> Option<(&'b Expression, &'b Rc<Lines>)> {
    blocks.iter().find_map(|(block, lines)| Some((&block.body.get_attribute(key)?.value, lines)))
}
