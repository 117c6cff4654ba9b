//! The links of the document to the files that `generate` has written.

use std::collections::BTreeMap;

use crate::brief::escape::{markdown, url};

const START: &str = "Generated ";
/// The most files that one paragraph links to.
const MOST: usize = 8;

/// The files of one kind.
#[derive(Debug)]
pub(crate) struct Link {
    /// The topic behind which the links are placed.
    pub topic: &'static str,
    /// The files as a noun.
    pub title: &'static str,
    /// Relative to the document.
    pub paths: Vec<String>,
}

/// Adds one paragraph for each kind to its topic.
pub(super) fn add(topics: &mut BTreeMap<&'static str, String>, links: &[Link]) {
    for link in links {
        let name = |path: &str| markdown(path.rsplit('/').next().unwrap_or(path));
        let files = link.paths.iter().take(MOST).map(|path| format!("[{}]({})", name(path), url(path)));
        let more = link.paths.len().saturating_sub(MOST);
        let more = if more == 0 { String::new() } else { format!(" and {more} more") };
        let paragraph = format!("\n{START}{}: {}{more}.\n", link.title, files.collect::<Vec<_>>().join(", "));
        topics.entry(link.topic).or_default().push_str(&paragraph);
    }
}

/// The paragraphs of a document that link to generated files.
pub(crate) fn links_in(document: &str) -> Vec<&str> {
    document.lines().filter(|line| line.starts_with(START)).collect()
}
