//! The configuration files that an import reads: which files of a folder count, and their text. Import opens no other
//! file.

use std::collections::HashSet;
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use super::error::{Error, shown};
use super::ignored::Gitignore;
use super::load::bytes;
use crate::collect::CollectVec;
use crate::sources::import::text::may_be_latin_1;

/// The largest file, in bytes.
pub const FILE: u64 = 16 << 20;
/// All files together, in bytes.
pub const TOGETHER: u64 = 256 << 20;
/// The most files.
pub const FILES: usize = 20_000;

/// More JSON files than this in one folder are data, if there are too many files in all.
const DATA: usize = 100;

/// Endings of files that may hold a known format.
const ENDINGS: [&str; 9] = ["yaml", "yml", "json", "env", "properties", "conf", "cnf", "cf", "prom"];

/// Folders of dependencies, caches and settings of tools. Other hidden folders may describe a deployment.
const SKIPPED: [&str; 23] = [
    ".aws-sam",
    ".terragrunt-cache",
    "node_modules",
    "bower_components",
    "venv",
    "site-packages",
    "__pycache__",
    ".git",
    ".github",
    ".gitlab",
    ".circleci",
    ".hg",
    ".svn",
    ".idea",
    ".vscode",
    ".venv",
    ".tox",
    ".nox",
    ".cache",
    ".terraform",
    ".gradle",
    ".mvn",
    ".yarn",
];

/// Folders that are skipped as well, and named in the report because a service may have such a name.
const NAMED: [&str; 13] = [
    "locales",
    "i18n",
    "translations",
    ".devcontainer",
    "vendor",
    "third_party",
    "target",
    "testdata",
    "test-data",
    "test_data",
    "fixtures",
    "__fixtures__",
    "__tests__",
];

/// Starts of the names of JSON files that belong to development tools. Several allow comments, which would count as a
/// mistake.
const OF_TOOLS: [&str; 5] = ["tsconfig", "jsconfig", "devcontainer.", "package-lock.", "tslint."];

/// The files below some paths.
#[derive(Debug, Default)]
pub struct Sources {
    pub files: Vec<Source>,
    /// Files and folders that could not be read, each with the reason.
    pub unread: Vec<(PathBuf, String)>,
    /// Folders that were left out and may still hold a part of the system.
    pub(crate) skipped: Vec<PathBuf>,
}

/// A text file.
#[derive(Debug)]
pub struct Source {
    pub path: PathBuf,
    pub text: String,
    /// Whether the path was given itself, and not only its folder.
    pub given: bool,
}

/// Reads files, and those of folders in name order. A missing path or too many files is an error; an unreadable file or
/// folder does not affect the others.
pub fn sources(paths: &[PathBuf]) -> Result<Sources, Error> {
    sources_within(paths, None)
}

/// Whether a path leads to a place below `border`, which has no links. Without a border, every path does.
pub(super) fn is_within(path: &Path, border: Option<&Path>) -> bool {
    border.is_none_or(|border| fs::canonicalize(path).is_ok_and(|real| real.starts_with(border)))
}

/// The text of a file that another one names.
pub(super) fn one_file(path: &Path, border: Option<&Path>) -> Option<String> {
    // Kustomize accepts any bytes in a generated map.
    Some(decode(bytes(path, FILE).ok().filter(|_| is_within(path, border))?, true).unwrap_or_default())
}

/// The bytes of a file before they are decoded.
pub(crate) fn stored(path: &Path) -> Option<Vec<u8>> {
    bytes(path, FILE).ok()
}

const OUTSIDE: &str = "it leads outside the folder";

/// The same, without the files and folders that lead outside `border`.
pub(super) fn sources_within(paths: &[PathBuf], border: Option<&Path>) -> Result<Sources, Error> {
    let mut walk = Walk { border: border.map(Path::to_path_buf), ..Walk::default() };
    for path in paths {
        let meta = fs::metadata(path).map_err(|e| Error::io("read", path, e))?;
        if meta.is_dir() {
            walk.ignores = Gitignore::above(path);
            walk.below(path)?;
        } else if !walk.files.contains(path) {
            walk.files.push(path.clone());
        }
        if walk.files.len() > FILES {
            return Err(Error::TooMany { path: path.clone(), limit: FILES });
        }
    }
    let (mut out, mut left) = (walk.out, TOGETHER);
    out.skipped.retain(|folder| !paths.iter().any(|given| given.starts_with(folder)));
    for path in walk.files {
        if !is_within(&path, border) {
            out.unread.push((path, OUTSIDE.to_owned()));
            continue;
        }
        let latin_1 = may_be_latin_1(&path.file_name().unwrap_or_default().to_string_lossy());
        let read = bytes(&path, FILE.min(left));
        // Secrets that git-crypt has encrypted set no replicas or timeouts.
        if read.as_ref().is_ok_and(|bytes| bytes.starts_with(b"\0GITCRYPT")) {
            continue;
        }
        match read.map(|bytes| decode(bytes, latin_1)) {
            Ok(Ok(text)) if !paths.contains(&path) && is_other_template(&path, Some(&text)) => {}
            Ok(Err(_)) if is_other_template(&path, None) => {}
            Ok(Ok(text)) => {
                left -= (text.len() as u64).min(left);
                let given = paths.contains(&path);
                out.files.push(Source { path, text, given });
            }
            Ok(Err(why)) => out.unread.push((path, why)),
            Err(Error::TooLarge { .. }) if left < FILE => {
                return Err(Error::TooLarge { path, limit: TOGETHER });
            }
            Err(Error::TooLarge { limit, .. }) => {
                let why = format!("larger than {} MiB. Split the file, or export fewer kinds", limit >> 20);
                out.unread.push((path, why));
            }
            Err(e) => out.unread.push((path, e.to_string())),
        }
    }
    Ok(out)
}

/// Reads a stream to its end.
pub fn stream(stream: impl Read, name: &Path) -> Result<String, Error> {
    let mut all = Vec::new();
    stream.take(TOGETHER + 1).read_to_end(&mut all).map_err(|e| Error::io("read", name, e))?;
    if all.len() as u64 > TOGETHER {
        return Err(Error::TooLarge { path: name.into(), limit: TOGETHER });
    }
    decode(all, false).map_err(|why| Error::Broken { path: name.into(), why })
}

/// A search through folders.
#[derive(Default)]
struct Walk {
    files: Vec<PathBuf>,
    /// The folders that were listed, without links: each counts once, however many links lead to it.
    seen: HashSet<PathBuf>,
    border: Option<PathBuf>,
    /// The rules of the `.gitignore` files around the current folder, the innermost last.
    ignores: Vec<Gitignore>,
    out: Sources,
}

impl Walk {
    fn below(&mut self, folder: &Path) -> Result<(), Error> {
        let real = fs::canonicalize(folder).unwrap_or_else(|_| folder.into());
        if !self.seen.insert(real.clone()) {
            return Ok(());
        }
        if !is_within(&real, self.border.as_deref()) {
            self.out.unread.push((folder.into(), OUTSIDE.to_owned()));
            return Ok(());
        }
        // The listing says which entries are plain files, so those with other endings cost no further call.
        let matters = |entry: &io::Result<fs::DirEntry>| {
            let plain = |entry: &fs::DirEntry| entry.file_type().is_ok_and(|kind| kind.is_file());
            !entry.as_ref().is_ok_and(|entry| plain(entry) && !counts(&entry.file_name().to_string_lossy()))
        };
        let listed = fs::read_dir(folder)
            .and_then(|all| all.filter(matters).map(|e| Ok(e?.path())).collect::<io::Result<Vec<_>>>());
        let mut entries = listed.unwrap_or_else(|e| {
            self.unread(folder, e);
            Vec::new()
        });
        entries.sort_unstable();
        let outer = self.ignores.len();
        self.ignores.extend(Gitignore::of(&real));
        for path in entries {
            let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
            if SKIPPED.contains(&name.as_str()) || name.starts_with("bazel-") && path.is_symlink() {
                continue;
            }
            let meta = fs::metadata(&path);
            let (whole, is_folder) = (real.join(&name), meta.as_ref().is_ok_and(fs::Metadata::is_dir));
            if self.ignores.iter().rev().find_map(|file| file.ignores(&whole, is_folder)) == Some(true) {
                continue;
            }
            match meta {
                Ok(meta) if meta.is_dir() => self.folder(path, &name, &real)?,
                _ if counts(&name) => self.files.push(path),
                // A name without an ending may be that of a folder.
                Err(e) if !name.contains('.') => self.unread(&path, e),
                _ => {}
            }
            if self.files.len() > FILES {
                self.leave_out_data();
            }
            if self.files.len() > FILES {
                return Ok(());
            }
        }
        self.ignores.truncate(outer);
        Ok(())
    }

    /// Makes room by leaving out the JSON files of folders that hold many, which are data.
    fn leave_out_data(&mut self) {
        let is_json = |path: &Path| path.extension().is_some_and(|end| end == "json");
        let mut counts = indexmap::IndexMap::<PathBuf, usize>::new();
        for folder in self.files.iter().filter(|path| is_json(path)).filter_map(|path| path.parent()) {
            *counts.entry(folder.into()).or_default() += 1;
        }
        counts.retain(|_, files| *files > DATA);
        self.files.retain(|path| !is_json(path) || path.parent().is_none_or(|folder| !counts.contains_key(folder)));
        self.out.skipped.extend(counts.into_keys());
    }

    /// Enters a folder within `parent`, unless it is no part of the system.
    fn folder(&mut self, path: PathBuf, name: &str, parent: &Path) -> Result<(), Error> {
        // A virtual environment of Python can have any name.
        if path.join("pyvenv.cfg").exists() {
            return Ok(());
        }
        let link = path.is_symlink().then(|| fs::canonicalize(&path).ok()).flatten();
        let above = link.is_some_and(|to| parent.starts_with(&to) && !self.seen.contains(&to));
        if above || NAMED.contains(&name) {
            self.out.skipped.push(path);
            return Ok(());
        }
        self.below(&path)
    }

    fn unread(&mut self, path: &Path, error: io::Error) {
        self.out.unread.push((path.into(), Error::io("read", path, error).to_string()));
    }
}

/// Whether a name is that of a template, which a deployment script may fill in to get a manifest.
fn is_template(name: &str) -> bool {
    !name.starts_with('_') && matches!(name.rsplit_once('.'), Some((_, "tpl" | "tmpl" | "j2")))
}

/// Whether a file was opened only as a template, and holds no Kubernetes resource.
fn is_other_template(path: &Path, text: Option<&str>) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let starts = |key: &str| text.is_some_and(|text| text.lines().any(|line| line.starts_with(key)));
    is_template(&name) && !has_ending(&name) && !(starts("apiVersion:") && starts("kind:"))
}

/// Whether a file of a folder may hold a known format, by its name.
pub(super) fn counts(name: &str) -> bool {
    let packed = name.rsplit_once('.').filter(|(_, end)| ["gz", "zst", "xz", "bz2", "zip"].contains(end));
    let inner = packed.map_or(name, |(inner, _)| inner);
    // A rotated file ends in a number or a date.
    let current = inner.trim_end_matches(|c: char| c.is_ascii_digit() || ".-".contains(c));
    has_ending(if names_traces(name) { current } else { inner }) || is_template(name)
}

fn names_traces(name: &str) -> bool {
    ["trace", "span", "otlp", "otel"].iter().any(|word| name.contains(word))
}

fn has_ending(name: &str) -> bool {
    if crate::sources::import::text::has_format(name) || crate::sources::import::stock::is_marker(name) {
        return true;
    }
    let name = name.to_ascii_lowercase();
    // `default.conf.template` is filled in when the program starts.
    let name = name.trim_end_matches(".template").trim_end_matches(".tmpl");
    let of_tool = name.rsplit('.').next() == Some("json") && OF_TOOLS.iter().any(|start| name.starts_with(start));
    name.starts_with(".env")
        || name.rsplit('.').next() == Some("jsonl") && names_traces(name)
        || name == "kustomization"
        || crate::sources::import::formats::round_trips::is_likely(name)
        || !of_tool && !name.starts_with('.') && name.rsplit_once('.').is_some_and(|(_, end)| ENDINGS.contains(&end))
}

/// UTF-8, or UTF-16 with its mark, as shells of Windows write it. With `latin_1`, any other text is ISO 8859-1.
pub(super) fn decode(bytes: Vec<u8>, latin_1: bool) -> Result<String, String> {
    let wide = |from: fn([u8; 2]) -> u16| {
        let units: Vec<u16> = bytes[2..].chunks_exact(2).map(|pair| from([pair[0], pair[1]])).collect_vec();
        String::from_utf16(&units).ok()
    };
    let text = match bytes.as_slice() {
        [0x1f, 0x8b, ..]
        | [0x28, 0xb5, 0x2f, 0xfd, ..]
        | [0xfd, b'7', b'z', ..]
        | [b'B', b'Z', b'h', ..]
        | [b'P', b'K', 3, 4, ..] => {
            return Err("it is compressed. Unpack it".to_owned());
        }
        [0xff, 0xfe, ..] => wide(u16::from_le_bytes),
        [0xfe, 0xff, ..] => wide(u16::from_be_bytes),
        _ => match String::from_utf8(bytes) {
            Ok(text) => Some(text),
            Err(e) => latin_1.then(|| e.as_bytes().iter().copied().map(char::from).collect()),
        },
    };
    let mut text = text.filter(|text| !text.contains('\0')).ok_or("it is not UTF-8 text. Save it as UTF-8")?;
    // Files that were joined have a byte-order mark at the start of each.
    if text.contains('\u{feff}') {
        text = text.replace('\u{feff}', "");
    }
    Ok(if text.contains('\n') { text } else { text.replace('\r', "\n") })
}

/// A path as it is named from a folder, with `/` on every platform: `../deploy/front.yaml`.
pub fn relative(folder: &Path, path: &Path) -> String {
    let whole =
        |path: &Path| fs::canonicalize(path).or_else(|_| std::path::absolute(path)).unwrap_or_else(|_| path.into());
    // A linked file counts where it stands.
    let in_place = path.parent().zip(path.file_name()).filter(|_| path.is_symlink() && path.is_file());
    let in_place = in_place.map(|(above, name)| whole(&Path::new(".").join(above)).join(name));
    let (from, to) = (whole(folder), in_place.unwrap_or_else(|| whole(path)));
    let (from, to): (Vec<_>, Vec<_>) = (from.components().collect_vec(), to.components().collect_vec());
    let shared = from.iter().zip(&to).take_while(|(a, b)| a == b).count();
    if shared == 0 {
        return shown(path);
    }
    let up = std::iter::repeat_n("..".to_owned(), from.len() - shared);
    let down = to[shared..].iter().map(|c| shown(Path::new(c.as_os_str())));
    up.chain(down).collect_vec().join("/")
}
