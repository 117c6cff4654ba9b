//! Migrates drafts from before format 1 by editing their text, which keeps comments. Format 1 stays valid and is never
//! rewritten. Saving the migrated text keeps a backup of the old file.

use toml_edit::{DocumentMut, Item};

/// The oldest version that is read as it is.
pub const OLDEST: u64 = 1;

/// A step from one version to the next.
struct Step {
    from: u64,
    /// A description for the user.
    what: &'static str,
    run: fn(&mut DocumentMut),
}

/// Every step, oldest first. Version 0 is what drafts carried before the format had a number; its tables are those of
/// 1.
static STEPS: [Step; 1] = [Step { from: 0, what: "the format version is a number", run: numbered }];

fn numbered(_: &mut DocumentMut) {}

/// A text brought to the oldest version that is read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Migrated {
    pub text: String,
    /// The version it had.
    pub from: u64,
    /// The description of each step that was applied.
    pub steps: Vec<&'static str>,
}

/// Brings a text of an older version to the oldest one that is read; nothing when it is not older, or not TOML at all.
pub fn migrate(text: &str) -> Option<Migrated> {
    // Check the version line first, so that current files are not parsed twice.
    let line = text.lines().find(|l| l.trim_start().starts_with("schema"))?;
    let from: u64 = line.split_once('=')?.1.split('#').next()?.trim().parse().ok()?;
    if from >= OLDEST {
        return None;
    }
    let mut doc: DocumentMut = text.parse().ok()?;
    let mut steps = Vec::new();
    for step in STEPS.iter().filter(|s| s.from >= from) {
        (step.run)(&mut doc);
        steps.push(step.what);
    }
    if let Some(Item::Value(version)) = doc.get_mut("schema") {
        let decor = version.decor().clone();
        *version = i64::try_from(OLDEST).ok()?.into();
        *version.decor_mut() = decor;
    }
    Some(Migrated { text: doc.to_string(), from, steps })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_draft_reads_as_format_1_with_its_comments() {
        let old = "# mine\nschema = 0 # old\n\n[brief]\ntitle = \"A\" # kept\n";
        let new = migrate(old).unwrap();
        assert_eq!(new.text, old.replace("schema = 0", "schema = 1"));
        assert_eq!((new.from, new.steps.len()), (0, 1));
        crate::model::brief::read(&new.text).unwrap();
        assert!(crate::model::brief::read(old).is_err());
    }

    #[test]
    fn a_file_with_a_version_is_left_alone() {
        assert_eq!(migrate("schema = 1\n"), None);
        assert_eq!(migrate("schema = 2\n"), None);
        assert_eq!(migrate("schema = 9\n"), None);
        assert_eq!(migrate("[brief]\ntitle = \"schema = 0\"\n"), None);
    }

    #[test]
    fn the_steps_lead_to_format_1_without_a_gap() {
        let from: Vec<u64> = STEPS.iter().map(|s| s.from).collect();
        assert_eq!(from, (0..OLDEST).collect::<Vec<_>>());
    }
}
