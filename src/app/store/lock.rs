//! Detects another session on the same brief, and prevents concurrent saves. Advisory: other editors are seen by
//! `watch`.
//!
//! The lock of a session is on a side file: saving by rename gives the brief a new inode, and a lock on the old one
//! would guard nothing. The lock of a save lasts for milliseconds and is on the brief itself, so that it also holds
//! between users.

use std::fs::{self, File, OpenOptions, TryLockError};
use std::io::{Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};

use super::dirs::Dirs;
use super::error::{Error, LOCK};
use super::identity::Identity;

/// A file that is unlocked explicitly on drop. Closing alone would leave it locked while a freshly forked child still
/// has a copy of the handle.
#[derive(Debug)]
pub(crate) struct Locked(pub(crate) File);

impl Drop for Locked {
    fn drop(&mut self) {
        let _ = self.0.unlock();
    }
}

/// The lock of one brief. The operating system frees it when the process goes.
#[derive(Debug)]
pub struct Held {
    _file: Locked,
}

/// The right to save a file, until it is dropped.
#[derive(Debug)]
pub struct Saving {
    _file: Locked,
}

/// Waits until no other program saves the file, and keeps others from saving it. `None` where there is no file yet, and
/// where the file system or the platform has no such locks: a save then only looks for changes first.
#[cfg(unix)]
pub fn saving(path: &Path) -> Option<Saving> {
    use std::os::unix::fs::MetadataExt;
    let id = |meta: fs::Metadata| (meta.dev(), meta.ino());
    loop {
        // Opening a pipe would wait for its other end.
        fs::metadata(path).ok().filter(fs::Metadata::is_file)?;
        let file = Locked(OpenOptions::new().read(true).write(true).open(path).ok()?);
        file.0.lock().ok()?;
        // The save that we waited for may have replaced the file that we locked.
        if id(file.0.metadata().ok()?) == id(fs::metadata(path).ok()?) {
            return Some(Saving { _file: file });
        }
    }
}

/// A locked file cannot be replaced on this platform.
#[cfg(not(unix))]
pub fn saving(_path: &Path) -> Option<Saving> {
    None
}

/// Who holds a lock, as far as is known.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Holder {
    /// Process id; `None` in the moment between locking and writing it down.
    pub pid: Option<u32>,
    pub file: PathBuf,
}

impl Holder {
    /// One line for the screen.
    pub fn words(&self) -> String {
        let who = self.pid.map_or("another session".into(), |pid| format!("another session (process {pid})"));
        format!("{who} has {} open", super::error::shown(&self.file))
    }
}

/// The answer to `acquire`.
#[derive(Debug)]
pub enum Lock {
    Held(Held),
    Taken(Holder),
}

/// Tries to lock; never waits.
///
/// # Errors
/// The state folder cannot be written, or its file system knows no locks: other sessions then cannot be detected.
pub fn acquire(dirs: &Dirs, file: &Identity) -> Result<Lock, Error> {
    let path = dirs.ensure("lock")?.join(format!("{}.lock", file.key));
    let mut side = open(&path).map_err(|e| Error::io(LOCK, &path, e))?;
    match side.try_lock() {
        Ok(()) => {
            // The process id is only informative; the lock holds without it.
            let _ = note_process(&mut side);
            Ok(Lock::Held(Held { _file: Locked(side) }))
        }
        Err(TryLockError::WouldBlock) => Ok(Lock::Taken(Holder { pid: pid(&mut side), file: file.path.clone() })),
        Err(TryLockError::Error(e)) => Err(Error::io(LOCK, &path, e)),
    }
}

fn open(path: &Path) -> std::io::Result<File> {
    let mut options = OpenOptions::new();
    options.read(true).write(true).create(true).truncate(false);
    #[cfg(unix)]
    {
        use std::os::unix::fs::OpenOptionsExt;
        options.mode(0o600);
    }
    options.open(path)
}

/// Overwrites the previous process id in place, because truncating is slow on some file systems and blocks the screen.
fn note_process(side: &mut File) -> std::io::Result<()> {
    let line = format!("{}\n", std::process::id());
    side.write_all(line.as_bytes())?;
    let length = line.len() as u64;
    if side.metadata()?.len() > length { side.set_len(length) } else { Ok(()) }
}

fn pid(side: &mut File) -> Option<u32> {
    let mut text = String::new();
    side.seek(SeekFrom::Start(0)).ok()?;
    side.take(32).read_to_string(&mut text).ok()?;
    text.trim().parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_second_session_learns_who_the_first_is() {
        let dir = tempfile::tempdir().unwrap();
        let dirs = Dirs::below(dir.path());
        let file = Identity::of(&dir.path().join("a.brief.toml")).unwrap();
        let first = acquire(&dirs, &file).unwrap();
        assert!(matches!(first, Lock::Held(_)));
        let Lock::Taken(who) = acquire(&dirs, &file).unwrap() else { panic!("two sessions hold one lock") };
        assert_eq!(who.pid, Some(std::process::id()));
        assert!(who.words().contains("a.brief.toml open"), "{}", who.words());
        drop(first);
        let side = dirs.ensure("lock").unwrap().join(format!("{}.lock", file.key));
        fs::write(&side, "98765432101\n").unwrap();
        assert!(matches!(acquire(&dirs, &file).unwrap(), Lock::Held(_)), "the lock outlived its holder");
        assert_eq!(fs::read_to_string(&side).unwrap(), format!("{}\n", std::process::id()));
    }
}
