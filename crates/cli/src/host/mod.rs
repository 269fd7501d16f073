//! The command's access to the operating system. `NativeHost` implements it here, and the npm package for Node.js.
//!
//! A [`Host`] provides only primitives. [`walk()`] and [`Child`] are built on them, so they behave alike everywhere.

mod child;
#[cfg(feature = "terminal")]
mod native;
mod walk;

pub use child::{Child, Process, ProcessEvent};
#[cfg(feature = "terminal")]
pub use native::NativeHost;
pub(crate) use walk::walk_excluding;
pub use walk::{WalkEntry, walk};

use std::io;

/// A standard stream, numbered by its file descriptor.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stream {
    /// Standard input.
    Stdin = 0,
    /// Standard output.
    Stdout = 1,
    /// Standard error.
    Stderr = 2,
}

/// The type of a directory entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum FileKind {
    /// A regular file.
    File,
    /// A directory.
    Directory,
    /// A symbolic link.
    Symlink,
    /// A device, socket or named pipe.
    Other,
}

/// Streams, files, time and processes.
///
/// Only [`now`](Host::now) and [`write`](Host::write) are required. The others default to "nothing", to another method or to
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

    /// While interrupts are deferred, Ctrl+C does not end the process. It only sets [`is_interrupted`](Host::is_interrupted).
    fn defer_interrupts(&self, is_deferred: bool) {}

    /// Whether Ctrl+C was pressed while interrupts were deferred.
    fn is_interrupted(&self) -> bool {
        false
    }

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

    /// Reads one line of standard input, with its line end. It is empty at the end of the input.
    ///
    /// # Errors
    /// If standard input cannot be read.
    fn read_line(&self) -> io::Result<Vec<u8>> {
        unsupported()
    }

    /// The names and types of a directory's entries, in any order.
    ///
    /// # Errors
    /// [`io::ErrorKind::NotADirectory`] for a file.
    fn read_dir(&self, path: &str) -> io::Result<Vec<(String, FileKind)>> {
        unsupported()
    }

    /// The absolute path, with links resolved and `/` as the separator.
    ///
    /// # Errors
    /// [`io::ErrorKind::NotFound`] if it does not exist.
    fn canonicalize(&self, path: &str) -> io::Result<String> {
        unsupported()
    }

    /// Creates or replaces a file atomically. An existing file keeps its permissions, and a link stays a link.
    ///
    /// # Errors
    /// If the path is not a regular file or its directory is not writable. The file is then unchanged.
    fn write_file(&self, path: &str, bytes: &[u8]) -> io::Result<()> {
        unsupported()
    }

    /// Like [`write_file`](Host::write_file), but only the user can read the file, and any parent directory that it has to create.
    ///
    /// The default is for a host without permissions.
    ///
    /// # Errors
    /// As [`write_file`](Host::write_file) and [`create_dir_all`](Host::create_dir_all).
    fn write_private_file(&self, path: &str, bytes: &[u8]) -> io::Result<()> {
        if let Some((parent, _)) = path.rsplit_once('/') {
            self.create_dir_all(parent)?;
        }
        self.write_file(path, bytes)
    }

    /// Creates a directory and its parents, unless they exist.
    ///
    /// # Errors
    /// If a file is in the way or a parent is not writable.
    fn create_dir_all(&self, path: &str) -> io::Result<()> {
        unsupported()
    }

    /// Starts a program with piped standard streams, without a shell. Commands use it through [`Child`].
    ///
    /// # Errors
    /// [`io::ErrorKind::NotFound`] if the program is not installed.
    fn spawn(&self, program: &str, arguments: &[&str]) -> io::Result<Box<dyn Process>> {
        unsupported()
    }
}

fn unsupported<T>() -> io::Result<T> {
    Err(io::ErrorKind::Unsupported.into())
}
