//! Expected files: checked in, compared with the output of a test, and written again with `UPDATE_EXPECTED=1`.

use std::path::Path;
use std::{env, fs};

use super::sweep::is_exhaustive;

/// Compares each text with its file, or writes it there. Relative paths start at the root of the repository.
#[track_caller]
pub fn assert_files<P: AsRef<Path>>(files: impl IntoIterator<Item = (P, String)>) {
    let update = env::var_os("UPDATE_EXPECTED").is_some_and(|value| value == "1");
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let stale: Vec<String> =
        files.into_iter().filter_map(|(path, actual)| compare(&root.join(path), &actual, update)).collect();
    assert!(
        stale.is_empty(),
        "{}\nIf the change is intended, run the test with UPDATE_EXPECTED=1 and read `git diff`.",
        stale.join("\n")
    );
}

/// Like [`assert_files`] for the whole content of a folder: it holds no other file. Only a whole sweep can show that.
#[track_caller]
pub fn assert_folder(folder: &str, files: Vec<(String, String)>) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
    let names = fs::read_dir(&path).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let unused: Vec<String> = names.filter(|name| files.iter().all(|(file, _)| file != name)).collect();
    assert_files(files.into_iter().map(|(name, text)| (path.join(name), text)));
    assert!(unused.is_empty() || !is_exhaustive(), "no test writes these files of {folder}: {unused:?}");
}

/// Describes the first difference between a file and `actual`, unless `update` removes it.
fn compare(path: &Path, actual: &str, update: bool) -> Option<String> {
    // Git may check files out with CRLF.
    let expected = fs::read_to_string(path).map(|text| text.replace("\r\n", "\n"));
    if expected.as_ref().is_ok_and(|expected| expected == actual) {
        return None;
    }
    if update {
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, actual).unwrap();
        return None;
    }
    Some(match expected {
        Ok(expected) => {
            let same = expected.split('\n').zip(actual.split('\n')).take_while(|(a, b)| a == b).count();
            let [was, now] = [expected.as_str(), actual].map(|text| text.split('\n').nth(same).unwrap_or("(the end)"));
            format!("{}:{}\n  was {was}\n  now {now}", path.display(), same + 1)
        }
        Err(error) => format!("{}: {error}", path.display()),
    })
}

#[test]
fn a_file_that_differs_is_reported_and_written_only_on_request() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("new/file.txt");
    assert!(compare(&path, "", false).is_some(), "a missing file is not an empty one");
    assert_eq!(compare(&path, "a\nb\n", true), None);
    assert!(compare(&path, "a\nc\n", false).unwrap().ends_with("file.txt:2\n  was b\n  now c"));
    assert!(compare(&path, "a\nb", false).is_some(), "the last line break counts");
    assert_eq!(compare(&path, "a\nb\n", false), None);
}
