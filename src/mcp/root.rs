//! The folder of the server, and the check that a path stays below it.

use std::path::{Component, Path, PathBuf};

use crate::app::store::error::shown;
use crate::app::store::identity::resolve;
use crate::app::tasks::failure::Failure;

/// The working directory, without links.
#[derive(Debug)]
pub(super) struct Root(PathBuf);

impl Root {
    /// Makes the folder the working directory, so that results and documents name files as the command line does.
    pub fn enter(folder: &Path) -> Result<Self, Failure> {
        let entered = std::env::set_current_dir(folder).and_then(|()| std::fs::canonicalize("."));
        entered.map(Self).map_err(|e| {
            Failure::new(format_args!("cannot open the folder {}: {e}", shown(folder)))
                .hint("give the folder of the project: dsbench mcp DIR")
        })
    }

    pub fn path(&self) -> &Path {
        &self.0
    }

    /// The path as seen from the folder. It need not exist, but must stay below the folder once links are resolved.
    pub fn admit(&self, path: impl AsRef<Path>) -> Result<PathBuf, Failure> {
        let path = path.as_ref();
        let whole = self.0.join(path);
        let real = real(&whole);
        let Some(below) = real.as_deref().and_then(|real| real.strip_prefix(&self.0).ok()) else {
            let failure = Failure::new(format_args!("{} is not below {}", shown(path), shown(&self.0)));
            return Err(failure.hint("use a path in that folder; links that lead out of it are not followed"));
        };
        // A link keeps its own name, because the name of a brief decides that of its document.
        let plain = |path: &&Path| path.components().all(|part| matches!(part, Component::Normal(_)));
        let named = whole.strip_prefix(&self.0).ok().filter(plain).unwrap_or(below);
        Ok(if named.as_os_str().is_empty() { ".".into() } else { named.into() })
    }
}

/// Resolves the part of a path that exists, including a link to a missing file. `None` if the rest contains `..`.
fn real(whole: &Path) -> Option<PathBuf> {
    let existing = whole.ancestors().find(|above| above.symlink_metadata().is_ok())?;
    let rest = whole.strip_prefix(existing).ok()?;
    let plain = rest.components().all(|part| matches!(part, Component::Normal(_)));
    plain.then(|| resolve(existing).ok()).flatten().map(|real| real.join(rest))
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::os::unix::fs::symlink;

    #[test]
    fn only_paths_below_the_folder_are_admitted() {
        let dir = tempfile::tempdir().unwrap();
        let top = dir.path().canonicalize().unwrap();
        let root = Root(top.join("project"));
        std::fs::create_dir_all(root.0.join("sub")).unwrap();
        std::fs::create_dir(top.join("project-2")).unwrap();
        for (link, to) in [("out", "../project-2"), ("gone", "../new.toml"), ("in", "sub"), ("loop", "loop")] {
            symlink(to, root.0.join(link)).unwrap();
        }
        let absolute = root.0.join("sub/a.toml");
        for (path, named) in [
            ("./a.toml", "a.toml"),
            ("", "."),
            ("new/deep/a.toml", "new/deep/a.toml"),
            ("in/a.toml", "in/a.toml"),
            ("sub/../a.toml", "a.toml"),
            (absolute.to_str().unwrap(), "sub/a.toml"),
        ] {
            assert_eq!(root.admit(path).unwrap(), Path::new(named));
        }
        for path in ["..", "../project-2/a", "out", "out/new/a", "gone", "gone/a", "loop", "new/../../a", "out/../a"] {
            assert!(root.admit(path).is_err(), "{path}");
        }
        assert!(root.admit(top.join("a.toml")).is_err());
    }
}
