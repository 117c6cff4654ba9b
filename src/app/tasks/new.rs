//! Creates the file of a brief.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};

use super::briefs::WriteLog;
use super::failure::Failure;
use crate::app::store::{create_new, schema_beside};
use crate::collect::CollectVec;

/// Writes a brief and the schema for editors beside it. Returns the path of the schema if that was written.
pub(crate) fn create(path: &Path, text: &str, force: bool, log: &mut dyn WriteLog) -> Result<Option<PathBuf>, Failure> {
    create_new(path, text.as_bytes(), force)?;
    log.wrote(path);
    Ok(schema_beside(path, text)?)
}

/// A title from the file's name: `order-service.brief.toml` is "Order service".
pub(crate) fn title(name: Option<&OsStr>) -> String {
    let name = name.unwrap_or_default().to_string_lossy();
    let stem = name.strip_suffix(".toml").unwrap_or(&name);
    let stem = stem.strip_suffix(".brief").unwrap_or(stem);
    let words: String = stem.chars().map(|c| if matches!(c, '-' | '_' | '.') { ' ' } else { c }).collect();
    let words: String = words.split_whitespace().collect_vec().join(" ").chars().take(80).collect();
    let mut chars = words.chars().filter(|c| !c.is_control());
    chars.next().map_or_else(|| "Untitled".to_owned(), |first| first.to_uppercase().chain(chars).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn titles_come_from_file_names() {
        assert_eq!(title(Some(OsStr::new("order-service.brief.toml"))), "Order service");
        assert_eq!(title(Some(OsStr::new(".brief.toml"))), "Untitled");
        assert_eq!(title(None), "Untitled");
    }
}
