//! A PostgreSQL in a private folder, which listens only on a Unix socket there.

use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use signal_hook::consts::{SIGINT, SIGTERM};
use tempfile::TempDir;

use super::Error;
use super::psql::Psql;

/// It cleans up when its input ends, which also happens when dsbench is killed.
///
/// QUIT stops a server at once. But a shell starts its background jobs with QUIT ignored, so only TERM stops a server
/// that has not yet set up its signals.
const SUPERVISOR: &str = r#"
if "$1/initdb" --no-sync --no-locale -E UTF8 -A trust -U admin data >/dev/null 2>log </dev/null; then
  "$1/postgres" -D data -F -k "$2" -c listen_addresses= -c jit=off -c timezone=UTC -c deadlock_timeout=1h -c statement_timeout=15s >>log 2>&1 </dev/null &
  read -r _; kill -TERM $!; kill -QUIT $!; wait
else
  echo FATAL >>log; read -r _
fi
cd / && rm -rf "$2"
"#;
/// Each database gets the function from its template. Before PostgreSQL 15, only a superuser can change that setting.
const SETUP: [&str; 2] = [
    "create role flow login",
    "create function dsbench_detect_deadlock() returns text security definer language sql \
     as $$ select pg_catalog.set_config('deadlock_timeout', '1s', true) $$",
];
const START_LIMIT: Duration = Duration::from_secs(60);
/// The path of a socket has about a hundred bytes.
const LONGEST_FOLDER: usize = 60;

pub(crate) struct Server {
    pub(super) version: String,
    programs: PathBuf,
    supervisor: Child,
    folder: TempDir,
    databases: usize,
    is_interrupted: Arc<AtomicBool>,
    is_stopped: Arc<AtomicBool>,
}

fn programs() -> Option<PathBuf> {
    // Debian keeps the programs of the server out of the PATH.
    let packaged = Path::new("/usr/lib/postgresql")
        .read_dir()
        .into_iter()
        .flatten()
        .flatten()
        .map(|entry| entry.path().join("bin"))
        .max();
    let path = std::env::var_os("PATH").unwrap_or_default();
    let folders = std::env::split_paths(&path).filter(|folder| folder.is_absolute()).chain(packaged);
    let mut folders =
        folders.filter_map(|folder| Some(folder.join("initdb").canonicalize().ok()?.parent()?.to_owned()));
    folders.find(|folder| ["postgres", "psql"].iter().all(|name| folder.join(name).is_file()))
}

/// PostgreSQL refuses to run as root.
#[cfg(unix)]
fn make_private(folder: &Path) -> std::io::Result<()> {
    use std::os::unix::fs::{MetadataExt, PermissionsExt, chown};
    const NOBODY: Option<u32> = Some(65_534);
    std::fs::set_permissions(folder, PermissionsExt::from_mode(0o700))?;
    if folder.metadata()?.uid() == 0 { chown(folder, NOBODY, NOBODY) } else { Ok(()) }
}

#[cfg(not(unix))]
fn make_private(_: &Path) -> std::io::Result<()> {
    Err(std::io::Error::other("a replay needs Linux or macOS"))
}

/// Runs as the owner of the folder, out of reach of Ctrl-C, and without the variables that name other servers.
fn command(program: &Path, folder: &Path) -> std::io::Result<Command> {
    let mut command = Command::new(program);
    command
        .env_clear()
        .envs(std::env::var_os("PATH").map(|path| ("PATH", path)))
        .env("LC_ALL", "C")
        .env("HOME", folder);
    command.current_dir(folder).stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
    #[cfg(unix)]
    {
        use std::os::unix::{fs::MetadataExt, process::CommandExt};
        command.uid(folder.metadata()?.uid()).process_group(0);
    }
    Ok(command)
}

impl Server {
    pub(super) fn start() -> Result<Self, Error> {
        let programs = programs().ok_or(Error::NotInstalled)?;
        let (is_interrupted, is_stopped) = (Arc::<AtomicBool>::default(), Arc::<AtomicBool>::default());
        for signal in [SIGINT, SIGTERM] {
            signal_hook::flag::register_conditional_default(signal, Arc::clone(&is_stopped))?;
            signal_hook::flag::register(signal, Arc::clone(&is_interrupted))?;
        }
        // `psql` would read the text behind a comma as another host.
        let fits = |path: &PathBuf| {
            path.is_absolute() && path.to_str().is_some_and(|text| text.len() <= LONGEST_FOLDER && !text.contains(','))
        };
        let base = Some(std::env::temp_dir()).filter(fits).unwrap_or_else(|| "/tmp".into());
        let folder = tempfile::Builder::new().prefix("dsbench-replay-").tempdir_in(base)?;
        make_private(folder.path())?;
        let script = format!("PATH=$PATH:/usr/bin:/bin{SUPERVISOR}");
        let supervisor = command(Path::new("/bin/sh"), folder.path())?
            .args(["-c", &script, "sh"])
            .arg(&programs)
            .arg(folder.path())
            .spawn()?;
        let mut server =
            Self { version: String::new(), programs, supervisor, folder, databases: 0, is_interrupted, is_stopped };
        server.wait_until_ready()?;
        let mut admin = server.connect("admin", "template1")?;
        SETUP.iter().try_for_each(|statement| admin.query(statement).map(drop))?;
        server.version = admin.value("select split_part(current_setting('server_version'), ' ', 1)")?;
        Ok(server)
    }

    fn wait_until_ready(&self) -> Result<(), Error> {
        let (start, read) =
            (Instant::now(), |name| std::fs::read_to_string(self.folder.path().join(name)).unwrap_or_default());
        while !read("data/postmaster.pid").lines().any(|line| line.trim() == "ready") {
            if self.is_interrupted.load(Ordering::Relaxed) {
                return Err(Error::Interrupted);
            }
            if read("log").contains("FATAL") || start.elapsed() > START_LIMIT {
                return Err(Error::NotStarted(read("log").trim_end_matches("FATAL\n").trim().replace('\n', "; ")));
            }
            std::thread::sleep(Duration::from_millis(20));
        }
        Ok(())
    }

    pub(super) fn connect(&self, role: &str, database: &str) -> Result<Psql, Error> {
        let mut psql = command(&self.programs.join("psql"), self.folder.path())?;
        psql.args(["-U", role, "-d", database, "-h"]).arg(self.folder.path());
        Psql::start(psql, Arc::clone(&self.is_interrupted))
    }

    /// The name of a new database of the role `flow`.
    pub(super) fn database(&mut self) -> Result<String, Error> {
        self.databases += 1;
        let name = format!("replay{}", self.databases);
        self.connect("admin", "postgres")?.query(&format!("create database {name} owner flow"))?;
        Ok(name)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // Waiting closes its input. If that fails, the end of this process does.
        let _ = self.supervisor.wait();
        self.is_stopped.store(true, Ordering::Relaxed);
    }
}
