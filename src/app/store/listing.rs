//! Finds the files that were generated earlier. A folder or file that cannot be read counts as absent.

use std::fs;
use std::io::Read;
use std::path::Path;

use super::source_link::other_brief;
use crate::collect::CollectVec;

/// The levels of folders below a document in which its generated files are looked for.
pub(crate) const BELOW_DOCUMENT: usize = 2;
/// The bytes at the start of a file that hold its stamp.
const HEAD: u64 = 2048;

/// Reads the kind and the path of the brief from the start of a file.
type Origin = fn(&str) -> Option<(String, String)>;

/// The sorted names of the regular files in a folder.
pub(crate) fn file_names(folder: &Path) -> Vec<String> {
    names(folder, fs::FileType::is_file)
}

/// The kind and the relative path of each file that was generated from `brief`, down to `depth` folders below.
pub(crate) fn generated(folder: &Path, depth: usize, brief: &Path, origin: Origin) -> Vec<(String, String)> {
    let kind = |path: &Path| {
        let mut head = Vec::new();
        fs::File::open(path).ok()?.take(HEAD).read_to_end(&mut head).ok()?;
        let (kind, source) = origin(&String::from_utf8_lossy(&head))?;
        let same = Path::new(&source).file_name() == brief.file_name() && other_brief(path, &source, brief).is_none();
        same.then_some(kind)
    };
    let mut all =
        file_names(folder).into_iter().filter_map(|name| Some((kind(&folder.join(&name))?, name))).collect_vec();
    let Some(depth) = depth.checked_sub(1) else { return all };
    for name in names(folder, fs::FileType::is_dir).iter().filter(|name| !name.starts_with('.')) {
        let below = generated(&folder.join(name), depth, brief, origin);
        all.extend(below.into_iter().map(|(kind, path)| (kind, format!("{name}/{path}"))));
    }
    all
}

fn names(folder: &Path, wanted: fn(&fs::FileType) -> bool) -> Vec<String> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let fitting = entries.filter(|entry| entry.file_type().is_ok_and(|kind| wanted(&kind)));
    let mut names: Vec<String> = fitting.filter_map(|entry| entry.file_name().into_string().ok()).collect_vec();
    names.sort();
    names
}
