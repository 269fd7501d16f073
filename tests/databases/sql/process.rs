//! Runs `workers.py` or `workers.js`, and exchanges lines of JSON with it.

use super::Driver;
use crate::postgres::{isolate_driver, python};
use serde_json::Value;
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::Duration;

pub(super) struct Process {
    child: Child,
    lines: Receiver<String>,
}

impl Process {
    /// `side` is `real` with the folder of the server's socket, or `stand-in` with that of the checker's runtime.
    #[expect(clippy::disallowed_methods, reason = "a test waits for a process with a time limit")]
    pub(super) fn start(driver: Driver, side: &str, folder: &Path) -> Self {
        let python = python();
        let (program, script) = match driver {
            Driver::Psycopg => (python.as_path(), "workers.py"),
            Driver::Pg => (Path::new("node"), "workers.js"),
        };
        let mut command = Command::new(program);
        command.arg(Path::new(env!("CARGO_MANIFEST_DIR")).join("databases/sql").join(script));
        command.arg(side).arg(folder);
        isolate_driver(&mut command);
        let mut child =
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap_or_else(|error| {
                panic!("{}: {error}. Run `cargo xtask ci databases`.", program.display());
            });
        let (output, (sender, lines)) = (BufReader::new(child.stdout.take().unwrap()), channel());
        std::thread::spawn(move || output.lines().map_while(Result::ok).try_for_each(|it| sender.send(it)));
        Process { child, lines }
    }

    pub(super) fn send(&mut self, worker: usize, message: &Value) {
        let line = format!("[{worker},{message}]\n");
        self.child.stdin.as_ref().unwrap().write_all(line.as_bytes()).unwrap();
    }

    /// The next message and its worker, if one arrives in time.
    pub(super) fn poll(&self, timeout: Duration) -> Option<(usize, Value)> {
        match self.lines.recv_timeout(timeout) {
            Ok(line) => Some(serde_json::from_str(&line).unwrap()),
            Err(RecvTimeoutError::Timeout) => None,
            Err(RecvTimeoutError::Disconnected) => panic!("the workers have exited with the error above"),
        }
    }

    /// The limit only keeps a fault from hanging the test.
    pub(super) fn receive(&self) -> (usize, Value) {
        self.poll(Duration::from_mins(5)).expect("a worker should answer")
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
