//! A child process with one thread per pipe, so that a full pipe never blocks the command.

#![expect(clippy::disallowed_types, reason = "a timeout needs the clock")]

use super::{POLL_INTERVAL, blocking};
use crate::host::{Process, ProcessEvent};
use std::io::{self, ErrorKind, Read, Write as _};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender, SyncSender};
use std::thread;
use std::time::{Duration, Instant};

pub(super) struct NativeProcess {
    child: Child,
    stdin: Option<Sender<Vec<u8>>>,
    /// A bounded channel, so a process that prints without end has to wait.
    events: Receiver<ProcessEvent>,
}

impl NativeProcess {
    pub(super) fn spawn(program: &str, arguments: &[&str]) -> io::Result<Self> {
        let pipe = Stdio::piped;
        let child =
            Command::new(program).args(arguments).stdin(pipe()).stdout(pipe()).stderr(pipe()).spawn()?;
        let (stdin, queued) = mpsc::channel();
        let (sender, events) = mpsc::sync_channel(4);
        let mut process = NativeProcess { child, stdin: Some(stdin), events };
        let child = &mut process.child;
        let mut stdin = child.stdin.take().ok_or(ErrorKind::BrokenPipe)?;
        thread::Builder::new().spawn(move || queued.iter().try_for_each(|bytes| stdin.write_all(&bytes)))?;
        forward(child.stdout.take().ok_or(ErrorKind::BrokenPipe)?, ProcessEvent::Stdout, sender.clone())?;
        forward(child.stderr.take().ok_or(ErrorKind::BrokenPipe)?, ProcessEvent::Stderr, sender)?;
        Ok(process)
    }
}

fn forward(
    mut pipe: impl Read + Send + 'static,
    event: fn(Vec<u8>) -> ProcessEvent,
    events: SyncSender<ProcessEvent>,
) -> io::Result<()> {
    thread::Builder::new().spawn(move || {
        let mut buffer = vec![0; 64 << 10];
        while let Ok(length @ 1..) = blocking(|| pipe.read(&mut buffer)) {
            if events.send(event(buffer[..length].to_vec())).is_err() {
                break;
            }
        }
    })?;
    Ok(())
}

impl Process for NativeProcess {
    fn write(&mut self, bytes: Vec<u8>) {
        self.stdin.take_if(|stdin| stdin.send(bytes).is_err());
    }

    fn close_stdin(&mut self) {
        self.stdin = None;
    }

    fn next_event(&mut self, timeout: Duration) -> io::Result<ProcessEvent> {
        let start = Instant::now();
        match self.events.recv_timeout(timeout) {
            Ok(event) => Ok(event),
            Err(RecvTimeoutError::Timeout) => Err(ErrorKind::TimedOut.into()),
            // Both pipes are closed, but the process may still be running.
            Err(RecvTimeoutError::Disconnected) => loop {
                match self.child.try_wait()? {
                    Some(status) => return Ok(ProcessEvent::Exit(status.code())),
                    None if start.elapsed() >= timeout => return Err(ErrorKind::TimedOut.into()),
                    None => thread::sleep(POLL_INTERVAL),
                }
            },
        }
    }
}

impl Drop for NativeProcess {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}
