//! How a document names the brief that it was exported from, and how that brief is found again: relative to the
//! document's folder, its parent, or the working directory.

use std::fs;
use std::path::{Component, Path, PathBuf};

use super::identity::folder;
use crate::collect::CollectVec;

/// Where the brief of a document in `folder` is looked for.
fn near(folder: &Path) -> [PathBuf; 3] {
    [folder.to_path_buf(), folder.join(".."), PathBuf::from(".")]
}

/// The path of a brief for its document in `folder`: from the first place below which the brief is, else its name. So a
/// document is the same on every machine.
pub fn source_of(folder: &Path, brief: &Path) -> String {
    let name = brief.file_name().unwrap_or_default();
    // Links in front of the name are followed; the name stays as the user has it.
    let whole = real(super::identity::folder(brief)).join(name);
    let below = near(folder).into_iter().find_map(|from| whole.strip_prefix(real(&from)).ok().map(Path::to_path_buf));
    let steps = below.unwrap_or_else(|| name.into());
    steps.iter().map(|step| step.to_string_lossy()).collect_vec().join("/")
}

/// Finds the brief that a document calls `source`: at that path, else by file name. Documents are untrusted, so an
/// absolute path or one with `..` counts only as a name.
pub fn brief_of(document: &Path, source: &str) -> Option<PathBuf> {
    at(document, Path::new(source)).or_else(|| at(document, Path::new(Path::new(source).file_name()?)))
}

/// The brief that a document calls `source`, if it is there and another one than `mine`.
pub(crate) fn other_brief(document: &Path, source: &str, mine: &Path) -> Option<PathBuf> {
    at(document, Path::new(source)).filter(|other| fs::canonicalize(other).ok() != fs::canonicalize(mine).ok())
}

fn at(document: &Path, source: &Path) -> Option<PathBuf> {
    let plain = source.components().all(|step| matches!(step, Component::Normal(_)));
    let folder = folder(document);
    // A record is one folder below its document, and names the brief as the document does.
    let above = document.file_name().is_some_and(|name| name == "record.md").then(|| folder.join("../.."));
    let found = near(folder).into_iter().chain(above).map(|from| from.join(source)).find(|path| path.is_file());
    found.filter(|_| plain).map(|path| tidy(&path))
}

/// Resolves links in a path; trailing parts that do not exist yet are kept.
fn real(path: &Path) -> PathBuf {
    let whole = std::path::absolute(path).unwrap_or_else(|_| path.into());
    let there = whole.ancestors().find_map(|above| {
        let rest = whole.strip_prefix(above).ok()?;
        Some(tidy(&fs::canonicalize(above).ok()?.join(rest)))
    });
    there.unwrap_or(whole)
}

/// Without a leading `./`, and with `docs/..` taken together.
fn tidy(path: &Path) -> PathBuf {
    let mut out = PathBuf::new();
    for part in path.components() {
        match part {
            Component::CurDir => {}
            Component::ParentDir if out.file_name().is_some() => {
                out.pop();
            }
            other => out.push(other),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_brief_is_found_near_its_document_and_a_path_that_leads_away_counts_as_a_name() {
        let dir = tempfile::tempdir().unwrap();
        fs::create_dir_all(dir.path().join("docs/deep")).unwrap();
        fs::write(dir.path().join("a.brief.toml"), "").unwrap();
        let document = dir.path().join("docs/a.md");
        let found = Some(dir.path().join("a.brief.toml"));
        for source in ["a.brief.toml", "/etc/a.brief.toml", "../../a.brief.toml", "moved/a.brief.toml"] {
            assert_eq!(brief_of(&document, source), found, "{source}");
        }
        assert_eq!(brief_of(&dir.path().join("docs/deep/a.md"), "a.brief.toml"), None);
        assert_eq!(brief_of(&document, ".."), None);
    }

    #[test]
    fn briefs_of_one_name_are_told_apart() {
        let dir = tempfile::tempdir().unwrap();
        let brief = |folder: &str| {
            fs::create_dir_all(dir.path().join(folder)).unwrap();
            fs::write(dir.path().join(folder).join("x.brief.toml"), "").unwrap();
            dir.path().join(folder).join("x.brief.toml")
        };
        let (a, b, root) = (brief("a"), brief("b"), brief("."));
        fs::create_dir(dir.path().join("docs")).unwrap();
        // A folder of documents need not exist yet.
        let docs = dir.path().join("docs/all");
        let document = dir.path().join("docs/x.md");
        for (path, source) in [(&a, "a/x.brief.toml"), (&b, "b/x.brief.toml"), (&root, "x.brief.toml")] {
            assert_eq!(source_of(&dir.path().join("docs"), path), source);
            assert_eq!(source_of(&docs, path), "x.brief.toml", "nothing above the folder is named");
            assert_eq!(
                fs::canonicalize(brief_of(&document, source).unwrap()).unwrap(),
                fs::canonicalize(path).unwrap()
            );
            assert_eq!(other_brief(&document, source, path), None);
        }
        assert!(other_brief(&document, "a/x.brief.toml", &b).unwrap().ends_with("a/x.brief.toml"));
        assert_eq!(other_brief(&document, "gone/x.brief.toml", &b), None);
    }
}
