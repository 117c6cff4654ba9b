//! The links of the document to the files that `generate` has written.

use crate::collect::CollectVec;
use crate::model::brief::escape::{markdown, url};

/// The most files that one paragraph links to.
const MOST: usize = 8;

/// The files of one kind.
#[derive(Debug, Clone)]
pub(crate) struct Link {
    /// The topic behind which the links are placed.
    pub topic: &'static str,
    /// The files as a noun.
    pub title: &'static str,
    /// Relative to the document.
    pub paths: Vec<String>,
}

impl Link {
    pub(super) fn paragraph(&self) -> String {
        let name = |path: &str| markdown(path.rsplit('/').next().unwrap_or(path));
        let files = self.paths.iter().take(MOST).map(|path| format!("[{}]({})", name(path), url(path)));
        let more = self.paths.len().saturating_sub(MOST);
        let more = if more == 0 { String::new() } else { format!(" and {more} more") };
        format!("Generated {}: {}{more}.", self.title, files.collect_vec().join(", "))
    }
}

/// The targets of the links and pictures of a document.
fn targets(document: &str) -> impl Iterator<Item = &str> {
    document.split("](").skip(1).filter_map(|rest| Some(rest.split_once(')')?.0))
}

fn is_picture(target: &str) -> bool {
    target.rsplit('.').next() == Some("svg")
}

/// Whether a record shows pictures.
pub(crate) fn has_pictures(record: &str) -> bool {
    targets(record).any(is_picture)
}

/// The generated files that a document links to, and whether a record shows pictures. Other links, and the names of the
/// pictures, differ between versions.
pub(crate) fn links_in(document: &str) -> (Vec<&str>, bool) {
    let is_own =
        |target: &&str| target.contains([':', '#']) || target.starts_with("../") || target.ends_with(super::RECORD);
    let generated = targets(document).filter(|target| !is_own(target) && !is_picture(target));
    // A text of format 1 holds everything, and is compared with the document alone.
    (generated.collect_vec(), super::format_of(document) != Some(1) && has_pictures(document))
}
