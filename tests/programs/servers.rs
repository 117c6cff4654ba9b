//! Database servers that listen only on a socket in a folder, and end with a script.

use std::os::unix::fs::MetadataExt;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;

const POSTGRESQL: &str = r#"export PGHOST=$PWD PGUSER=admin
initdb --no-sync --no-locale -A trust -U admin data >log
trap 'pg_ctl -D data stop -m immediate >>log' EXIT
pg_ctl -D data -l log -o "-F -k $PWD -c listen_addresses=" -w start >>log"#;

const MYSQL: &str = r#"export MYSQL_UNIX_PORT=$PWD/socket
server() {
  mysqld --no-defaults --user="$(id -un)" --datadir="$PWD/data" --log-error="$PWD/log" --skip-log-bin --innodb-use-native-aio=0 \
    --innodb-flush-method=nosync --innodb-flush-log-at-trx-commit=0 --innodb-file-per-table=0 "$@" </dev/null >>log || { cat log >&2; exit 1; }
}
server --initialize-insecure
trap 'kill -9 $(cat pid)' EXIT
server --daemonize --skip-networking --mysqlx=0 --socket="$MYSQL_UNIX_PORT" --pid-file="$PWD/pid""#;

/// With the programs that are installed beside `program`.
fn shell(folder: &Path, program: &str, start: &str, script: &str) -> Command {
    let paths = std::env::var_os("PATH").unwrap();
    let found =
        std::env::split_paths(&paths).find_map(|path| path.join(program).canonicalize().ok()).expect("see .ci/run");
    let mut shell = Command::new("/bin/sh");
    shell.args(["-ec", &format!("{start}\n{script}")]).current_dir(folder).env_clear();
    shell.env("PATH", format!("{}:/usr/bin:/bin", found.parent().unwrap().display()));
    shell
}

pub(crate) fn with_postgresql(folder: &Path, script: &str) -> Command {
    const NOBODY: u32 = 65534;
    let user = Some(folder.metadata().unwrap().uid()).filter(|user| *user != 0).unwrap_or(NOBODY);
    std::os::unix::fs::chown(folder, Some(user), None).unwrap();
    let mut shell = shell(folder, "initdb", POSTGRESQL, script);
    shell.uid(user);
    shell
}

pub(crate) fn with_mysql(folder: &Path, script: &str) -> Command {
    shell(folder, "mysqld", MYSQL, script)
}
