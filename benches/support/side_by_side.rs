//! The time of one command in several programs.

use std::error::Error;
use std::process::Command;
use std::time::{Duration, Instant};

/// The least time of each program in some rounds. They run in turn, so that noise meets all alike.
pub fn fastest<const N: usize>(
    programs: [&str; N],
    command: &[&str],
    brief: &str,
    rounds: u32,
) -> Result<[Duration; N], Box<dyn Error>> {
    let (file, mut least) = (tempfile::NamedTempFile::new()?, [Duration::MAX; N]);
    std::fs::write(&file, brief)?;
    for _ in 0..rounds {
        for (program, least) in programs.iter().zip(&mut least) {
            let start = Instant::now();
            let done = Command::new(program).args(command).arg(file.path()).output()?;
            *least = start.elapsed().min(*least);
            if done.status.code() > Some(1) {
                return Err(String::from_utf8_lossy(&done.stderr).into());
            }
        }
    }
    Ok(least)
}
