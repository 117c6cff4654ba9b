//! Records the brief of a package, because briefs of the same name in different folders share a default package folder.

use std::path::Path;

use super::briefs::Loaded;
use super::failure::Failure;
use crate::app::store::error::shown;
use crate::app::store::export_target::{Existing, OutDir};
use crate::app::store::sources::relative;
use crate::model::brief;

/// Holds the path of the brief, seen from the package. The reviewer does not get this file.
const SOURCE: &str = ".source";

/// Marks the folder as the package of a brief, unless that would overwrite another brief or its package.
pub(super) fn claim(dir: &OutDir, path: &Path, loaded: &Loaded, if_taken: &str) -> Result<(), Failure> {
    let mine = relative(&dir.path, path);
    if let Some(other) = other(dir, path, &mine, loaded)? {
        let failure = Failure::new(format_args!("{} holds {other}", shown(&dir.path)));
        return Err(failure.hint(if_taken));
    }
    dir.write(path, SOURCE, &format!("{mine}\n"), true, |_| Existing::Foreign)?;
    Ok(())
}

/// Describes the other brief or package in the folder, if there is one.
fn other(dir: &OutDir, path: &Path, mine: &str, loaded: &Loaded) -> Result<Option<String>, Failure> {
    let source = dir.read(SOURCE)?;
    if let Some(source) = source.as_deref().map(str::trim_end) {
        if source == mine {
            return Ok(None);
        }
        let theirs = std::fs::canonicalize(&dir.path)?.join(source);
        if theirs.exists() {
            return Ok(Some(format!("the package of {}", relative(Path::new("."), &theirs))));
        }
    }
    // If the brief has moved or an earlier release wrote the package, only the copy in the package identifies its
    // brief.
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let is_package = dir.path.join("clink.json").exists();
    Ok(match dir.read(&name)? {
        None => is_package.then(|| "the package of another brief".to_owned()),
        Some(_) if !is_package => (name != mine).then(|| format!("another {name}")),
        Some(copy) => {
            let title = brief::read(&copy).ok().map(|copy| copy.get("brief.title"));
            (title != Some(loaded.brief.get("brief.title"))).then(|| format!("the package of another {name}"))
        }
    })
}
