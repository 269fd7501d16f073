//! The command's access to the operating system. `NativeHost` implements it here, and the npm package for Node.js.

#[cfg(feature = "terminal")]
mod native;

#[cfg(feature = "terminal")]
pub use native::NativeHost;

use std::io;

/// A standard stream.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stream {
    /// Standard input.
    Stdin,
    /// Standard output.
    Stdout,
    /// Standard error.
    Stderr,
}

/// Streams, files, time and processes.
///
/// Only [`now`](Host::now) and [`write`](Host::write) are required. The others default to "nothing" or to
/// [`io::ErrorKind::Unsupported`], so a new capability does not break an existing host.
#[expect(unused_variables, reason = "the default methods name their parameters for the documentation")]
pub trait Host {
    /// The current time, in microseconds since the Unix epoch.
    fn now(&self) -> i64;

    /// Writes all of `bytes` to standard output or standard error, and waits while the stream is full.
    ///
    /// # Errors
    /// [`io::ErrorKind::BrokenPipe`] if the other end is closed.
    fn write(&self, stream: Stream, bytes: &[u8]) -> io::Result<()>;

    /// Whether the stream is a terminal.
    fn is_terminal(&self, stream: Stream) -> bool {
        false
    }

    /// Shows one line of progress if standard error is a terminal. `None` clears it.
    fn progress(&self, message: Option<&str>) {}

    /// The value of an environment variable.
    fn env(&self, name: &str) -> Option<String> {
        None
    }

    /// A time zone's UTC offsets between two Unix times, as `(since, offset)` in seconds.
    ///
    /// The empty name means the local zone. An unknown zone gives `None`.
    fn zone_offsets(&self, name: &str, from: i64, to: i64) -> Option<Vec<(i64, i32)>> {
        None
    }

    /// Reads a file, or standard input if `path` is `None`.
    ///
    /// # Errors
    /// [`io::ErrorKind::FileTooLarge`] if it has more than `max_bytes`; the rest is not read.
    fn read(&self, path: Option<&str>, max_bytes: usize) -> io::Result<Vec<u8>> {
        unsupported()
    }
}

fn unsupported<T>() -> io::Result<T> {
    Err(io::ErrorKind::Unsupported.into())
}
