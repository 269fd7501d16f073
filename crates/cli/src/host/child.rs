//! Exchanges lines with a child process, with limits on time and memory.

use super::Host;
use std::io::{self, ErrorKind};
use std::time::Duration;

/// The most output that is buffered for one batch.
const MAX_STDOUT_BYTES: usize = 64 << 20;

/// How much of standard error is kept. A stack trace is at its end.
const MAX_STDERR_BYTES: usize = 64 << 10;

/// A running process, as a host provides it. Dropping it kills the process, but not that process's own children.
pub trait Process {
    /// Queues bytes for standard input without blocking. They are discarded if the process has closed it.
    fn write(&mut self, bytes: Vec<u8>);

    /// Closes standard input after the queued bytes.
    fn close_stdin(&mut self);

    /// Waits for the next event. Not called again after [`ProcessEvent::Exit`].
    ///
    /// # Errors
    /// [`ErrorKind::TimedOut`] if there is none in time.
    fn next_event(&mut self, timeout: Duration) -> io::Result<ProcessEvent>;
}

/// Output of a process, or its end.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum ProcessEvent {
    /// A chunk of standard output.
    Stdout(Vec<u8>),
    /// A chunk of standard error.
    Stderr(Vec<u8>),
    /// The exit status, or `None` after a signal. Comes after all output.
    Exit(Option<i32>),
}

/// A child process that reads and writes lines. Dropping it kills the process.
pub struct Child<'a> {
    host: &'a dyn Host,
    state: State,
    stdout: Vec<u8>,
    /// The offset after each complete line in `stdout`.
    line_ends: Vec<usize>,
    stderr: Vec<u8>,
}

enum State {
    Running(Box<dyn Process>),
    Exited(Option<i32>),
}

impl<'a> Child<'a> {
    /// Starts a program, without a shell.
    ///
    /// # Errors
    /// Those of [`Host::spawn`].
    pub fn spawn(host: &'a dyn Host, program: &str, arguments: &[&str]) -> io::Result<Self> {
        let state = State::Running(host.spawn(program, arguments)?);
        Ok(Child { host, state, stdout: Vec::new(), line_ends: Vec::new(), stderr: Vec::new() })
    }

    /// Sends a batch of lines. This never blocks, so a batch may be larger than the pipe.
    pub fn send(&mut self, lines: &[impl AsRef<str>]) {
        if let State::Running(process) = &mut self.state {
            process
                .write(lines.iter().flat_map(|line| [line.as_ref(), "\n"]).collect::<String>().into_bytes());
        }
    }

    /// Waits for the next `count` lines, and returns them without line ends.
    ///
    /// # Errors
    /// [`ErrorKind::TimedOut`]; [`ErrorKind::UnexpectedEof`] if the process exits first; [`ErrorKind::FileTooLarge`] above
    /// 64 MiB. The output so far stays in [`unread`](Child::unread).
    pub fn receive(&mut self, count: usize, timeout: Duration) -> io::Result<Vec<String>> {
        let start = self.host.now();
        while self.line_ends.len() < count {
            self.poll(start, timeout)?;
        }
        let end = self.line_ends.drain(..count).next_back().unwrap_or(0);
        for later in &mut self.line_ends {
            *later -= end;
        }
        let batch = self.stdout.drain(..end);
        Ok(String::from_utf8_lossy(batch.as_slice()).lines().map(str::to_owned).collect())
    }

    /// Closes standard input and waits for the exit status, which is `None` after a signal.
    ///
    /// # Errors
    /// [`ErrorKind::TimedOut`] or [`ErrorKind::FileTooLarge`], as for [`receive`](Child::receive).
    pub fn wait(&mut self, timeout: Duration) -> io::Result<Option<i32>> {
        let start = self.host.now();
        if let State::Running(process) = &mut self.state {
            process.close_stdin();
        }
        loop {
            match self.state {
                State::Running(_) => self.poll(start, timeout)?,
                State::Exited(status) => return Ok(status),
            }
        }
    }

    /// Kills the process if it is still running.
    pub fn kill(&mut self) {
        if matches!(self.state, State::Running(_)) {
            self.state = State::Exited(None);
        }
    }

    /// Standard output that has arrived and that [`receive`](Child::receive) has not returned.
    pub fn unread(&self) -> &[u8] {
        &self.stdout
    }

    /// The last 64 KiB of standard error so far.
    pub fn stderr(&self) -> &[u8] {
        &self.stderr
    }

    fn poll(&mut self, start: i64, timeout: Duration) -> io::Result<()> {
        let State::Running(process) = &mut self.state else { return Err(ErrorKind::UnexpectedEof.into()) };
        if self.stdout.len() + size_of_val(&self.line_ends[..]) > MAX_STDOUT_BYTES {
            return Err(ErrorKind::FileTooLarge.into());
        }
        let elapsed = Duration::from_micros(u64::try_from(self.host.now() - start).unwrap_or(0));
        match process.next_event(timeout.checked_sub(elapsed).ok_or(ErrorKind::TimedOut)?)? {
            ProcessEvent::Stdout(bytes) => {
                let ends = bytes.iter().zip(self.stdout.len() + 1..).filter(|(byte, _)| **byte == b'\n');
                self.line_ends.extend(ends.map(|(_, end)| end));
                self.stdout.extend(bytes);
            }
            ProcessEvent::Stderr(bytes) => {
                self.stderr.extend(bytes);
                self.stderr.drain(..self.stderr.len().saturating_sub(MAX_STDERR_BYTES));
            }
            ProcessEvent::Exit(status) => {
                if self.stdout.last().is_some_and(|byte| *byte != b'\n') {
                    self.line_ends.push(self.stdout.len());
                }
                self.state = State::Exited(status);
            }
        }
        Ok(())
    }
}
