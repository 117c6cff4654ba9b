//! The configuration files of an earlier commit. They are copied from the objects of git, so no hook or filter runs.

use std::fs::{self, File};
use std::path::{Component, Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use super::programs::{Failed, Workspace, bytes, installed};
use super::sources::{FILE, counts};
use crate::collect::CollectVec;
use crate::sources::import::text::{below, folder_of};

const TIME_LIMIT: Duration = Duration::from_secs(60);

/// A temporary copy of a commit.
pub(crate) struct OldTree {
    _copy: Workspace,
    /// Without links in its path.
    pub root: PathBuf,
    /// The counterpart of the current folder.
    pub base: PathBuf,
}

struct Blob<'l> {
    is_link: bool,
    id: &'l str,
    path: &'l str,
}

fn git(args: &[&str], input: Stdio) -> Result<Vec<u8>, Failed> {
    let mut command = Command::new(installed("git").ok_or("git is not installed".to_owned())?);
    // A partial clone would download the objects that it lacks.
    command
        .args(["-c", "core.fsmonitor=false"])
        .args(args)
        .env("GIT_NO_LAZY_FETCH", "1")
        .env("GIT_ALLOW_PROTOCOL", "none");
    bytes(command, input, TIME_LIMIT)
}

fn text(args: &[&str], failure: &str) -> Result<String, String> {
    match git(args, Stdio::null()) {
        Ok(out) => Ok(String::from_utf8_lossy(&out).trim_end_matches('\n').to_owned()),
        Err(Failed::Said(_)) => Err(failure.to_owned()),
        Err(other) => Err(other.reason()),
    }
}

/// The files that an import may read: those with a known ending, and all below a chart or a kustomization.
fn blobs(listing: &str) -> Vec<Blob<'_>> {
    let blob = |entry| {
        let (head, path) = str::split_once(entry, '\t')?;
        let [mode, "blob", id, size] = head.split_whitespace().collect_vec()[..] else { return None };
        let is_inside =
            Path::new(path).components().all(|part| matches!(part, Component::Normal(name) if name != ".git"));
        // A partial clone has no size for an object that it lacks, which must fail when it is read.
        (is_inside && size.parse::<u64>().unwrap_or(0) <= FILE).then_some(Blob { is_link: mode == "120000", id, path })
    };
    let mut all: Vec<Blob<'_>> = listing.split('\0').filter_map(blob).collect_vec();
    let name = |blob: &Blob<'_>| blob.path.rsplit('/').next().unwrap_or_default().to_owned();
    let is_root = |blob: &&Blob<'_>| name(blob) == "Chart.yaml" || name(blob).starts_with("kustomization.");
    let roots: std::collections::HashSet<&str> = all.iter().filter(is_root).map(|blob| folder_of(blob.path)).collect();
    let is_below =
        |path: &str| path.match_indices('/').map(|(i, _)| &path[..i]).chain([""]).any(|one| roots.contains(one));
    all.retain(|blob| {
        blob.is_link
            || counts(&name(blob))
            || name(blob) == ".gitignore"
            || blob.path.ends_with(".gotmpl")
            || is_below(blob.path)
    });
    all
}

/// Copies the commit at which the current branch has left `reference`.
pub(crate) fn old_tree(reference: &str) -> Result<OldTree, String> {
    let prefix = text(&["rev-parse", "--show-prefix"], "this folder is in no git repository")?;
    let unknown = format!("git knows no commit {reference}; fetch it first");
    let commit = text(&["rev-parse", "--verify", "--end-of-options", &format!("{reference}^{{commit}}")], &unknown)?;
    // A shallow clone has no common ancestor.
    let commit = text(&["merge-base", &commit, "HEAD"], "").unwrap_or(commit);
    let incomplete = format!("the files of {reference} are not all in this clone; fetch it without a filter");
    let listing = text(&["ls-tree", "-r", "-z", "--long", "--full-tree", &commit], &incomplete)?;
    let (blobs, failed) =
        (blobs(&listing), |e: std::io::Error| format!("cannot copy {reference} to a temporary folder: {e}"));
    let copy = Workspace::new().map_err(failed)?;
    let (ids, root) = (copy.path().join("ids"), copy.path().join("tree"));
    fs::write(&ids, blobs.iter().flat_map(|blob| [blob.id, "\n"]).collect::<String>()).map_err(failed)?;
    let contents = git(&["cat-file", "--batch=%(objectsize)"], File::open(&ids).map_err(failed)?.into())
        .map_err(|why| if matches!(why, Failed::Said(_)) { incomplete.clone() } else { why.reason() })?;
    let (mut rest, mut links) = (&contents[..], Vec::new());
    for blob in &blobs {
        let head = rest.iter().position(|byte| *byte == b'\n').ok_or(&incomplete)?;
        let size: usize = String::from_utf8_lossy(&rest[..head]).parse().map_err(|_| &incomplete)?;
        let (content, path) = (rest.get(head + 1..head + 1 + size).ok_or(&incomplete)?, root.join(blob.path));
        rest = rest.get(head + size + 2..).unwrap_or_default();
        path.parent().map_or(Ok(()), fs::create_dir_all).map_err(failed)?;
        if blob.is_link {
            links.push((path, below(folder_of(blob.path), &String::from_utf8_lossy(content))));
        } else {
            fs::write(path, content).map_err(failed)?;
        }
    }
    // Links come last, so that nothing is written through one. Each stays inside the copy.
    #[cfg(unix)]
    for (path, target) in links.into_iter().filter(|(_, target)| !target.starts_with("..")) {
        std::os::unix::fs::symlink(root.join(target), path).map_err(failed)?;
    }
    let base = root.join(prefix);
    fs::create_dir_all(&base).map_err(failed)?;
    Ok(OldTree { _copy: copy, root: fs::canonicalize(root).map_err(failed)?, base })
}
