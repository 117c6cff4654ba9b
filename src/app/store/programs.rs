//! Runs an installed program without a shell and with a time limit, and leaves neither it nor its files behind.

use tempfile::TempDir;

use std::fs::File;
use std::io::{self, Read, Seek};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use super::sources::TOGETHER;

/// The time between two checks of whether the program has exited.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Why a program gave no result.
#[derive(Debug)]
pub(super) enum Failed {
    /// Its error output, which may quote a secret and is never shown.
    Said(String),
    /// It ran for too long or printed too much, for this reason.
    Stopped(String),
    Because(String),
}

impl From<String> for Failed {
    fn from(why: String) -> Self {
        Self::Because(why)
    }
}

impl Failed {
    /// The reason, without anything that the program printed.
    pub(super) fn reason(self) -> String {
        match self {
            Self::Said(_) => "the program reports an error".to_owned(),
            Self::Stopped(why) | Self::Because(why) => why,
        }
    }
}

/// Set when the process is about to end.
static ENDING: AtomicBool = AtomicBool::new(false);
/// The number of workspaces that exist.
static WORKSPACES: AtomicUsize = AtomicUsize::new(0);
/// The time that they get to stop their programs and to remove their files.
const GRACE: Duration = Duration::from_secs(5);

/// A temporary folder for the input of a program. Only its owner can read it, because values hold passwords.
pub(super) struct Workspace {
    // Fields are dropped in this order, so the folder is gone before the count falls.
    folder: TempDir,
    _counted: Counted,
}

struct Counted;

impl Drop for Counted {
    fn drop(&mut self) {
        WORKSPACES.fetch_sub(1, Ordering::SeqCst);
        // The result of a stopped program must not be reported while the process ends.
        while ENDING.load(Ordering::SeqCst) {
            std::thread::park();
        }
    }
}

impl Workspace {
    pub(super) fn new() -> io::Result<Self> {
        WORKSPACES.fetch_add(1, Ordering::SeqCst);
        let counted = Counted;
        if ENDING.load(Ordering::SeqCst) {
            return Err(io::ErrorKind::Interrupted.into());
        }
        let mut builder = tempfile::Builder::new();
        #[cfg(unix)]
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
        Ok(Self { folder: builder.prefix("dsbench-").tempdir()?, _counted: counted })
    }

    pub(super) fn path(&self) -> &Path {
        self.folder.path()
    }
}

/// Stops the programs that run and removes their folders. The process has to end afterwards.
pub(crate) fn stop_all() {
    let until = Instant::now() + GRACE;
    while WORKSPACES.load(Ordering::SeqCst) > 0 && Instant::now() < until {
        ENDING.store(true, Ordering::SeqCst);
        std::thread::sleep(POLL_INTERVAL);
    }
}

/// Lets a signal that ends the process stop the programs first. A shell with its own handlers calls [`stop_all`] instead.
pub(crate) fn stop_on_signals() {
    #[cfg(unix)]
    {
        use signal_hook::consts::{SIGHUP, SIGINT, SIGQUIT, SIGTERM};
        let (ready, registered) = std::sync::mpsc::channel::<()>();
        // The thread registers the handlers, because without it they would swallow the signals.
        let listen = move || {
            let signals = signal_hook::iterator::Signals::new([SIGINT, SIGTERM, SIGHUP, SIGQUIT]);
            drop(ready);
            if let Some(signal) = signals.ok().and_then(|mut signals| signals.forever().next()) {
                ENDING.store(true, Ordering::SeqCst);
                stop_all();
                let _ = signal_hook::low_level::emulate_default_handler(signal);
            }
        };
        let _ = std::thread::Builder::new().name("signals".into()).spawn(listen);
        let _ = registered.recv();
    }
}

/// A program on the PATH. Relative entries are skipped, because they would run a file of the repository.
pub(super) fn installed(name: &str) -> Option<PathBuf> {
    let file = format!("{name}{}", std::env::consts::EXE_SUFFIX);
    let path = std::env::var_os("PATH")?;
    std::env::split_paths(&path)
        .filter(|folder| folder.is_absolute())
        .map(|folder| folder.join(&file))
        .find(|path| path.is_file())
}

/// The output of a command, which is stopped after `limit`. Files take the streams, so that no pipe can fill up.
pub(super) fn output(command: Command, limit: Duration) -> Result<String, Failed> {
    bytes(command, Stdio::null(), limit).map(|bytes| String::from_utf8_lossy(&bytes).into_owned())
}

/// The same with an input, and without decoding.
pub(super) fn bytes(mut command: Command, input: Stdio, limit: Duration) -> Result<Vec<u8>, Failed> {
    let name = Path::new(command.get_program()).file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let broken = |e: io::Error| Failed::Because(format!("{name} cannot be run: {e}"));
    let (out, errors) = (tempfile::tempfile().map_err(broken)?, tempfile::tempfile().map_err(broken)?);
    command.stdin(input).stdout(out.try_clone().map_err(broken)?).stderr(errors.try_clone().map_err(broken)?);
    let (mut child, until) = (command.spawn().map_err(broken)?, Instant::now() + limit);
    let status = loop {
        if let Some(status) = child.try_wait().map_err(broken)? {
            break status;
        }
        let endless = [&out, &errors].iter().any(|file| file.metadata().is_ok_and(|meta| meta.len() > TOGETHER));
        if endless || Instant::now() >= until || ENDING.load(Ordering::SeqCst) {
            // Killing fails if the program has exited meanwhile.
            let _ = child.kill();
            let _ = child.wait();
            let why = if endless {
                "printed too much".to_owned()
            } else {
                format!("took more than {}s", limit.as_secs_f64())
            };
            return Err(Failed::Stopped(format!("{name} {why} and was stopped")));
        }
        std::thread::sleep(POLL_INTERVAL);
    };
    let all = |mut file: File| {
        let mut bytes = Vec::new();
        file.rewind().and_then(|()| file.take(TOGETHER).read_to_end(&mut bytes)).map_err(broken)?;
        Ok(bytes)
    };
    if status.success() { all(out) } else { Err(Failed::Said(String::from_utf8_lossy(&all(errors)?).into_owned())) }
}
