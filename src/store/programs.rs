//! Runs an installed program without a shell and with a time limit.

use std::fs::File;
use std::io::{Read, Seek};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use super::sources::TOGETHER;

/// The time between two checks of whether the program has exited.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Why a program gave no result.
#[derive(Debug)]
pub(super) enum Failed {
    /// Its error output, which may quote a secret and is never shown.
    Said(String),
    Because(String),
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
pub(super) fn output(mut command: Command, limit: Duration) -> Result<String, Failed> {
    let name = Path::new(command.get_program()).file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let broken = |e: std::io::Error| Failed::Because(format!("{name} cannot be run: {e}"));
    let (out, errors) = (tempfile::tempfile().map_err(broken)?, tempfile::tempfile().map_err(broken)?);
    command.stdin(Stdio::null()).stdout(out.try_clone().map_err(broken)?).stderr(errors.try_clone().map_err(broken)?);
    let (mut child, until) = (command.spawn().map_err(broken)?, Instant::now() + limit);
    let status = loop {
        if let Some(status) = child.try_wait().map_err(broken)? {
            break status;
        }
        let endless = [&out, &errors].iter().any(|file| file.metadata().is_ok_and(|meta| meta.len() > TOGETHER));
        if endless || Instant::now() >= until {
            // Killing fails if the program has exited meanwhile.
            let _ = child.kill();
            let _ = child.wait();
            let why = if endless {
                "printed too much".to_owned()
            } else {
                format!("took more than {}s", limit.as_secs_f64())
            };
            return Err(Failed::Because(format!("{name} {why} and was stopped")));
        }
        std::thread::sleep(POLL_INTERVAL);
    };
    let text = |mut file: File| {
        let mut bytes = Vec::new();
        file.rewind().and_then(|()| file.take(TOGETHER).read_to_end(&mut bytes)).map_err(broken)?;
        Ok(String::from_utf8_lossy(&bytes).into_owned())
    };
    if status.success() { text(out) } else { Err(Failed::Said(text(errors)?)) }
}
