//! The rules of `.gitignore` files.

use std::fs;
use std::path::{Path, PathBuf};

use gix_ignore::glob::pattern::Case;
use gix_ignore::glob::{Pattern, wildmatch};

/// The patterns of one file.
pub(super) struct Gitignore {
    folder: PathBuf,
    patterns: Vec<Pattern>,
}

impl Gitignore {
    /// `folder` has no links, like all paths here.
    pub(super) fn of(folder: &Path) -> Option<Self> {
        let file = folder.join(".gitignore");
        let bytes = file.is_file().then(|| fs::read(file).ok())??;
        let patterns = gix_ignore::parse(&bytes, false).map(|(pattern, ..)| pattern).collect();
        Some(Self { folder: folder.into(), patterns })
    }

    /// The files between a folder and the root of its repository, the innermost last. A folder that one of them ignores
    /// is read whole if it is given, so that file is left out.
    pub(super) fn above(folder: &Path) -> Vec<Self> {
        let real = fs::canonicalize(folder).unwrap_or_default();
        let Some(root) = real.ancestors().position(|parent| parent.join(".git").exists()) else { return Vec::new() };
        let mut all: Vec<Self> = real.ancestors().take(root + 1).skip(1).filter_map(Self::of).collect();
        all.retain(|file| real.ancestors().find_map(|parent| file.ignores(parent, true)) != Some(true));
        all.reverse();
        all
    }

    /// `None` if no pattern matches; otherwise the last one decides.
    pub(super) fn ignores(&self, path: &Path, is_folder: bool) -> Option<bool> {
        let relative = path.strip_prefix(&self.folder).ok().filter(|rest| !rest.as_os_str().is_empty())?;
        let relative = relative.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
        let name_start = relative.rfind('/').map(|slash| slash + 1);
        let mode = wildmatch::Mode::NO_MATCH_SLASH_LITERAL;
        let last = self.patterns.iter().rfind(|pattern| {
            pattern.matches_repo_relative_path(
                relative.as_str().into(),
                name_start,
                Some(is_folder),
                Case::Sensitive,
                mode,
            )
        })?;
        Some(!last.is_negative())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_mean_what_they_mean_to_git() {
        let root = tempfile::tempdir().unwrap();
        let text = "\u{feff}dist/\r\n/top.yaml\n*.gen.yaml\n!keep.gen.yaml\n# note\ndocs/**/old\n{a,b}.yaml\n";
        fs::write(root.path().join(".gitignore"), text).unwrap();
        let file = Gitignore::of(root.path()).unwrap();
        for (path, is_folder, expected) in [
            ("app/dist", true, Some(true)),
            ("app/dist", false, None),
            ("top.yaml", false, Some(true)),
            ("app/top.yaml", false, None),
            ("app/a.gen.yaml", false, Some(true)),
            ("app/keep.gen.yaml", false, Some(false)),
            ("docs/v1/en/old", true, Some(true)),
            ("a.yaml", false, None),
        ] {
            assert_eq!(file.ignores(&root.path().join(path), is_folder), expected, "{path}");
        }
    }

    #[test]
    fn a_given_folder_escapes_the_file_that_ignores_it() {
        let root = tempfile::tempdir().unwrap();
        for folder in [".git", "dist/k8s", "deploy"] {
            fs::create_dir_all(root.path().join(folder)).unwrap();
        }
        fs::write(root.path().join(".gitignore"), "dist/\n").unwrap();
        let files = |folder| Gitignore::above(&root.path().join(folder)).len();
        assert_eq!([files("deploy"), files("dist"), files("dist/k8s")], [1, 0, 0]);
    }
}
