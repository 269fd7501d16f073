//! A throwaway `PostgreSQL` server, run from the locally installed binaries in a temporary folder with its own Unix socket.
//! Each worker connects through its own `psql` process. The server is stopped and deleted afterwards.

use crate::limit::{MAX_POLLS, until};
use crate::timers_database::Database;
use schedule::timers::WORKERS;
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, ChildStdout, Command, Output, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};

/// A running server.
pub(crate) struct Server {
    programs: PathBuf,
    /// The command prefix that switches to another user, because the server refuses to run as root. Empty if not root.
    runner: Vec<String>,
    /// The folder of the data and the socket.
    folder: PathBuf,
    /// A shell that waits until the test ends, even by a crash, then stops the server and deletes the folder.
    cleanup: Child,
}

/// One connection: a `psql` process that reads queries and writes results.
pub(crate) struct Client {
    psql: Child,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
    /// The process ID of the connection's server backend.
    pub(crate) backend: String,
}

pub(crate) struct Postgres {
    // Closed before the server is stopped.
    admin: Client,
    workers: [Client; WORKERS],
    server: Server,
}

/// The marker that `psql` prints after each result.
const END: &str = "-- end of answer --";

/// A fake clock. It overrides `now()` and `clock_timestamp()` from a schema that comes first in the search path.
const CLOCK: &str = "
    CREATE SCHEMA lab;
    CREATE TABLE lab.clock (tick int);
    INSERT INTO lab.clock VALUES (0);
    CREATE FUNCTION lab.now() RETURNS timestamptz STABLE LANGUAGE sql
        AS 'SELECT timestamptz ''epoch'' + tick * interval ''1 minute'' FROM lab.clock';
    CREATE FUNCTION lab.clock_timestamp() RETURNS timestamptz STABLE LANGUAGE sql AS 'SELECT lab.now()';
    ALTER ROLE lab SET search_path = lab, pg_catalog;
    ALTER ROLE lab SET client_min_messages = error;";

impl Server {
    /// Starts a new server, or fails the test.
    pub(crate) fn start_or_fail() -> Server {
        Server::start().unwrap_or_else(|why| {
            panic!("PostgreSQL did not start: {why}. Is POSTGRES_BIN the folder that contains `initdb`?")
        })
    }

    fn start() -> Result<Server, String> {
        static STARTED: AtomicU32 = AtomicU32::new(0);
        let number = STARTED.fetch_add(1, Ordering::Relaxed);
        // Keep the name short, because a socket path is limited to about 100 characters.
        let folder = std::env::temp_dir().join(format!("timers-pg-{}-{number}", std::process::id()));
        let (programs, runner) = (programs(), runner()?);
        let stop = ["stop", "-w", "-t", "600", "-m", "immediate", "-D"];
        let cleanup = Command::new("sh")
            .args(["-c", "trap '' INT TERM HUP; read -r _; \"$@\"; rm -rf \"$0\""])
            .arg(&folder)
            .args(&runner)
            .arg(programs.join("pg_ctl"))
            .args(stop)
            .arg(&folder)
            .current_dir("/")
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            // Hide the error that `pg_ctl stop` prints if the server never started.
            .stderr(Stdio::null())
            .spawn()
            .map_err(|fault| format!("sh: {fault}"))?;
        let server = Server { programs, runner, folder, cleanup };
        let path = server.folder.to_str().ok_or("the temporary folder has no name in UTF-8")?;
        server.run(
            "initdb",
            &["-D", path, "-U", "lab", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync"],
        )?;
        // The data is temporary, so fsync is off. JIT is off because no query here is worth compiling.
        // Without `lock_timeout`, a lock that is never released would block `Client::answer` forever.
        let options = format!(
            "-k '{path}' -p 5432 -c listen_addresses= -c fsync=off -c autovacuum=off -c jit=off -c lock_timeout=60s"
        );
        let log = format!("{path}/log");
        server.run("pg_ctl", &["start", "-w", "-t", "600", "-D", path, "-l", &log, "-o", &options])?;
        Ok(server)
    }

    /// Runs one of the server's programs to completion.
    fn run(&self, program: &str, arguments: &[&str]) -> Result<(), String> {
        let program = self.programs.join(program);
        let line =
            self.runner.iter().map(String::as_str).chain(program.to_str()).chain(arguments.iter().copied());
        let output = output(&line.collect::<Vec<_>>())?;
        if output.status.success() {
            return Ok(());
        }
        let said = String::from_utf8_lossy(&output.stderr).into_owned();
        Err(format!("{} fails: {}", program.display(), said.lines().next().unwrap_or("without a word")))
    }

    /// The `host` that a driver connects to.
    pub(crate) fn socket_folder(&self) -> &Path {
        &self.folder
    }

    pub(crate) fn connect(&self) -> Client {
        let mut psql = Command::new(self.programs.join("psql"))
            .args([
                "-X",
                "-q",
                "-A",
                "-t",
                "-v",
                "ON_ERROR_STOP=1",
                "-p",
                "5432",
                "-U",
                "lab",
                "-d",
                "postgres",
                "-h",
            ])
            .arg(&self.folder)
            .env_remove("PGOPTIONS")
            .env_remove("PGSERVICE")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let (input, output) = (psql.stdin.take().unwrap(), BufReader::new(psql.stdout.take().unwrap()));
        let mut client = Client { psql, input, output, backend: String::new() };
        client.backend = client.ask("SELECT pg_backend_pid();").swap_remove(0);
        client
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // `wait` closes the shell's stdin, which makes it stop the server and delete the folder.
        let _ = self.cleanup.wait();
    }
}

/// The interpreter that has psycopg.
pub(crate) fn python() -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).with_file_name("python").join("bin/python")
}

/// Keeps the developer's own connection settings from a program that uses a driver, and Python's caches from the checkout.
pub(crate) fn isolate_driver(command: &mut Command) {
    command.env("PYTHONDONTWRITEBYTECODE", "1");
    for (name, _) in std::env::vars_os().filter(|(name, _)| name.as_encoded_bytes().starts_with(b"PG")) {
        command.env_remove(name);
    }
}

/// Runs a command in `/`, which every user can access.
fn output(line: &[&str]) -> Result<Output, String> {
    let (program, arguments) = line.split_first().ok_or("no command")?;
    let mut command = Command::new(program);
    // A started server inherits stdout and keeps it open, so reading from a pipe would never finish.
    command.args(arguments).current_dir("/").stdin(Stdio::null()).stdout(Stdio::null());
    command.output().map_err(|fault| format!("{program}: {fault}"))
}

/// The folder of the server's programs, which `cargo xtask ci databases` sets. If it is empty, they are on the PATH.
fn programs() -> PathBuf {
    std::env::var_os("POSTGRES_BIN").unwrap_or_default().into()
}

/// The command prefix that runs a program as a non-root user. Empty if the current user is not root.
fn runner() -> Result<Vec<String>, String> {
    let id = Command::new("id").arg("-u").output().map_err(|fault| format!("id: {fault}"))?;
    if id.stdout != b"0\n" {
        return Ok(Vec::new());
    }
    let ways = ["postgres", "nobody"].into_iter().flat_map(|user| {
        let other = ["su", "-s", "/bin/sh", "-c", "exec \"$@\"", "--", user, "sh"];
        [vec!["runuser", "-u", user, "--"], other.to_vec()]
    });
    let works = |way: &Vec<&str>| {
        let line = [way.as_slice(), &["true"]].concat();
        output(&line).is_ok_and(|output| output.status.success())
    };
    let way = ways.into_iter().find(works).ok_or("root cannot run it, and there is nobody else")?;
    Ok(way.into_iter().map(String::from).collect())
}

impl Client {
    pub(crate) fn send(&mut self, query: &str) {
        writeln!(self.input, "{query}\n\\echo {END}").unwrap();
    }

    pub(crate) fn answer(&mut self) -> Vec<String> {
        let mut rows = Vec::new();
        loop {
            let mut row = String::new();
            assert!(self.output.read_line(&mut row).unwrap() > 0, "psql has ended, and says why above");
            match row.trim_end() {
                END => return rows,
                row => rows.push(row.to_owned()),
            }
        }
    }

    pub(crate) fn ask(&mut self, query: &str) -> Vec<String> {
        self.send(query);
        self.answer()
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        let _ = self.psql.kill();
        let _ = self.psql.wait();
    }
}

impl Postgres {
    /// Starts a new server, or fails the test.
    pub(crate) fn start() -> Self {
        let server = Server::start_or_fail();
        server.connect().ask(CLOCK);
        // Role settings apply only to connections that are opened afterwards.
        Postgres { admin: server.connect(), workers: std::array::from_fn(|_| server.connect()), server }
    }
}

impl Database for Postgres {
    const LOCKS_ROWS: bool = true;

    fn reset(&mut self, schema: &[String]) {
        self.admin.ask("DROP TABLE IF EXISTS timers, effects, dead_letters; UPDATE clock SET tick = 0;");
        self.admin.ask(&schema.join("\n"));
    }

    fn tick(tick: u8) -> String {
        format!("timestamptz 'epoch' + interval '{tick} minutes'")
    }

    fn tick_of(column: &str) -> String {
        format!("(extract(epoch FROM {column}) / 60)::int")
    }

    fn query_admin(&mut self, query: &str) -> Vec<String> {
        self.admin.ask(query)
    }

    fn ask(&mut self, worker: usize, query: &str) -> Vec<String> {
        self.workers[worker].ask(query)
    }

    fn query_blocks(&mut self, worker: usize, query: &str) -> bool {
        self.workers[worker].send(query);
        // Poll until the query is blocked or finished. One of the two always happens, however slow the machine is.
        let state = format!(
            "SELECT CASE WHEN cardinality(pg_blocking_pids(pid)) > 0 THEN 'waits' \
             WHEN state <> 'active' AND query LIKE 'SELECT timer_id%' THEN 'answered' END \
             FROM pg_stat_activity WHERE pid = {};",
            self.workers[worker].backend
        );
        until(&format!("`{query}` waits or is answered"), MAX_POLLS, || {
            match self.admin.ask(&state)[0].as_str() {
                "" => None,
                state => Some(state == "waits"),
            }
        })
    }

    fn answer(&mut self, worker: usize) -> Vec<String> {
        self.workers[worker].answer()
    }

    fn crash(&mut self, worker: usize) {
        let backend = self.workers[worker].backend.clone();
        self.workers[worker] = self.server.connect();
        // A backend that is waiting for a lock does not notice that its client has disconnected.
        self.admin.ask(&format!("SELECT pg_terminate_backend({backend});"));
        let gone = format!("SELECT count(*) FROM pg_stat_activity WHERE pid = {backend};");
        until("the terminated backend exits", MAX_POLLS, || (self.admin.ask(&gone) == ["0"]).then_some(()));
    }
}
