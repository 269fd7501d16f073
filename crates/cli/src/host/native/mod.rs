//! The host of the native executable.

mod atomic_write;
mod interrupt;
mod process;

use super::{FileKind, Host, Process, Stream};
use indicatif::ProgressBar;
use interrupt::Interrupts;
use jiff::{Timestamp, tz::TimeZone};
use std::cell::{OnceCell, RefCell};
use std::fs::{self, File};
use std::io::{self, BufRead as _, IsTerminal as _, Read, Write};
use std::time::Duration;

/// How long to wait before asking again when the system has no blocking call.
const POLL_INTERVAL: Duration = Duration::from_millis(2);

/// This process's streams, files, clock and time zone database.
#[derive(Debug, Default)]
pub struct NativeHost {
    spinner: RefCell<Option<ProgressBar>>,
    /// Set when interrupts are first deferred, so that a program that only reads keeps its own signal handling.
    interrupts: OnceCell<io::Result<Interrupts>>,
}

impl Host for NativeHost {
    fn now(&self) -> i64 {
        Timestamp::now().as_microsecond()
    }

    fn write(&self, stream: Stream, bytes: &[u8]) -> io::Result<()> {
        match stream {
            Stream::Stdin => Err(io::ErrorKind::InvalidInput.into()),
            Stream::Stdout => write_all(io::stdout().lock(), bytes),
            Stream::Stderr => write_all(io::stderr().lock(), bytes),
        }
    }

    fn is_terminal(&self, stream: Stream) -> bool {
        match stream {
            Stream::Stdin => io::stdin().is_terminal(),
            Stream::Stdout => io::stdout().is_terminal(),
            Stream::Stderr => io::stderr().is_terminal(),
        }
    }

    fn progress(&self, message: Option<&str>) {
        let mut spinner = self.spinner.borrow_mut();
        if let Some(message) = message.filter(|_| self.is_terminal(Stream::Stderr)) {
            spinner.get_or_insert_with(start_spinner).set_message(message.to_owned());
        } else if let Some(spinner) = spinner.take() {
            spinner.finish_and_clear();
        }
    }

    fn defer_interrupts(&self, is_deferred: bool) {
        if let Ok(interrupts) = self.interrupts.get_or_init(Interrupts::register) {
            interrupts.defer(is_deferred);
        }
    }

    fn is_interrupted(&self) -> bool {
        matches!(self.interrupts.get(), Some(Ok(interrupts)) if interrupts.has_arrived())
    }

    fn env(&self, name: &str) -> Option<String> {
        std::env::var_os(name).map(|value| value.to_string_lossy().into_owned())
    }

    fn zone_offsets(&self, name: &str, from: i64, to: i64) -> Option<Vec<(i64, i32)>> {
        let zone = match name {
            "" => TimeZone::system(),
            _ => TimeZone::get(name).ok().filter(|zone| !zone.is_unknown())?,
        };
        let start = Timestamp::from_second(from).ok()?;
        let changes = zone.following(start).map(|it| (it.timestamp().as_second(), it.offset().seconds()));
        let changes = changes.take_while(|(at, _)| *at < to);
        Some(std::iter::once((from, zone.to_offset(start).seconds())).chain(changes).collect())
    }

    fn read(&self, path: Option<&str>, max_bytes: usize) -> io::Result<Vec<u8>> {
        let Some(path) = path else { return read_limited(io::stdin().lock(), 0, max_bytes) };
        let file = File::open(path)?;
        let metadata = file.metadata()?;
        if metadata.is_dir() {
            return Err(io::ErrorKind::IsADirectory.into());
        }
        let size = usize::try_from(metadata.len()).ok().filter(|size| *size <= max_bytes);
        read_limited(file, size.ok_or(io::ErrorKind::FileTooLarge)?, max_bytes)
    }

    fn read_line(&self) -> io::Result<Vec<u8>> {
        let mut line = Vec::new();
        blocking(|| io::stdin().lock().read_until(b'\n', &mut line))?;
        Ok(line)
    }

    fn read_dir(&self, path: &str) -> io::Result<Vec<(String, FileKind)>> {
        let describe = |entry: fs::DirEntry| {
            let kind = match entry.file_type()? {
                it if it.is_file() => FileKind::File,
                it if it.is_dir() => FileKind::Directory,
                it if it.is_symlink() => FileKind::Symlink,
                _ => FileKind::Other,
            };
            Ok((entry.file_name().to_string_lossy().into_owned(), kind))
        };
        fs::read_dir(path)?.map(|entry| entry.and_then(describe)).collect()
    }

    fn canonicalize(&self, path: &str) -> io::Result<String> {
        Ok(fs::canonicalize(path)?.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/"))
    }

    fn write_file(&self, path: &str, bytes: &[u8]) -> io::Result<()> {
        atomic_write::write(path.as_ref(), bytes)
    }

    fn write_private_file(&self, path: &str, bytes: &[u8]) -> io::Result<()> {
        atomic_write::write_private(path.as_ref(), bytes)
    }

    fn create_dir_all(&self, path: &str) -> io::Result<()> {
        fs::create_dir_all(path)
    }

    fn spawn(&self, program: &str, arguments: &[&str]) -> io::Result<Box<dyn Process>> {
        Ok(Box::new(process::NativeProcess::spawn(program, arguments)?))
    }
}

fn start_spinner() -> ProgressBar {
    let spinner = ProgressBar::new_spinner();
    spinner.enable_steady_tick(Duration::from_millis(100));
    spinner
}

fn read_limited(source: impl Read, expected: usize, max_bytes: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    bytes.try_reserve_exact(expected)?;
    let mut source = source.take((max_bytes as u64).saturating_add(1));
    blocking(|| source.read_to_end(&mut bytes))?;
    if bytes.len() > max_bytes { Err(io::ErrorKind::FileTooLarge.into()) } else { Ok(bytes) }
}

fn write_all(mut stream: impl Write, mut bytes: &[u8]) -> io::Result<()> {
    while !bytes.is_empty() {
        match blocking(|| stream.write(bytes))? {
            0 => return Err(io::ErrorKind::WriteZero.into()),
            written => bytes = &bytes[written..],
        }
    }
    blocking(|| stream.flush())
}

/// Retries on `EAGAIN`: the parent process may have made a shared pipe non-blocking.
fn blocking<T>(mut operation: impl FnMut() -> io::Result<T>) -> io::Result<T> {
    loop {
        match operation() {
            Err(error) if matches!(error.kind(), io::ErrorKind::WouldBlock | io::ErrorKind::Interrupted) => {
                std::thread::sleep(POLL_INTERVAL);
            }
            result => return result,
        }
    }
}
