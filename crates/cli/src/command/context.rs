//! A running subcommand's input, output, progress and messages.

use super::{Arguments, Error, MESSAGES};
use crate::host::{Host, Stream};
use report::{Catalog, Language, Options, interpolate};
use scanner::Input;
use std::borrow::Cow;
use std::fmt::Display;
use std::io::{self, BufWriter, ErrorKind, Write};

/// The name of standard input in diagnostics.
const STDIN: &str = "<stdin>";

/// The limit for one run's input. A tool may have a lower one.
const MAX_INPUT_BYTES: usize = (2 << 30) - MIB;

/// Input of this size shows progress.
const LONG_INPUT_BYTES: usize = 4 * MIB;

pub(super) const MIB: usize = 1 << 20;

/// The contents of a file or of standard input.
pub(super) struct Source {
    /// Empty for standard input.
    pub(super) name: String,
    pub(super) bytes: Vec<u8>,
}

impl Source {
    pub(super) fn input(&self) -> Input<'_> {
        Input::new(&self.name, &self.bytes)
    }
}

/// The text of a file that the CLI parses itself.
pub(super) fn text_of<'a>(path: &str, bytes: &'a [u8]) -> Result<Cow<'a, str>, Error> {
    let decoded = scanner::decode(bytes);
    if decoded.is_utf16_without_bom() {
        return Err(Error::new("utf16_without_bom", path));
    }
    Ok(decoded.text)
}

pub(super) struct Context<'a> {
    pub(super) host: &'a dyn Host,
    /// The language, redaction and color of standard output.
    pub(super) options: Options,
    messages: &'static Catalog,
}

impl<'a> Context<'a> {
    pub(super) fn new(host: &'a dyn Host, language: Language) -> Self {
        let mut options = Options::default();
        options.language = language;
        options.color = has_color(host, Stream::Stdout);
        Context { host, options, messages: &MESSAGES }
    }

    pub(super) fn configure(&mut self, arguments: &Arguments) {
        self.messages = &arguments.command.messages;
        self.options.redact = !arguments.has("no-redact");
        // Its errors quote a job's command.
        if arguments.command.name == super::cron::COMMAND.name {
            self.options = self.options.for_commands();
        }
    }

    /// The subcommand's message with this key, or else the shared one.
    pub(super) fn message(&self, key: &str, values: &[(&str, &dyn Display)]) -> String {
        let language = self.options.language;
        interpolate(self.messages.find(language, key).unwrap_or_else(|| MESSAGES.get(language, key)), values)
    }

    /// Reads each named file once, or standard input if there is none. Long input starts the progress display.
    pub(super) fn read_inputs(&self, arguments: &Arguments) -> Result<Vec<Source>, Error> {
        self.read_inputs_within(arguments, MAX_INPUT_BYTES)
    }

    /// Like [`Context::read_inputs`], with a lower limit in bytes for all inputs together.
    pub(super) fn read_inputs_within(
        &self,
        arguments: &Arguments,
        limit: usize,
    ) -> Result<Vec<Source>, Error> {
        let mut seen = std::collections::BTreeSet::new();
        let mut paths: Vec<&str> = arguments.files().filter(|path| seen.insert(*path)).collect();
        if paths.is_empty() {
            paths.push("-");
        }
        let (mut sources, mut total) = (Vec::new(), 0);
        for path in paths {
            let source = self.read((path != "-").then_some(path), limit, total)?;
            total += source.bytes.len();
            sources.push(source);
            if total >= LONG_INPUT_BYTES {
                self.host.progress(Some(&self.message("progress.analyzing", &[("size", &(total / MIB))])));
            }
        }
        Ok(sources)
    }

    /// Reads the file that a flag names.
    pub(super) fn read_file(&self, path: &str) -> Result<Source, Error> {
        self.read(Some(path), MAX_INPUT_BYTES, 0)
    }

    /// Reads a file, or standard input for `None`, within what is left of `limit` bytes.
    pub(super) fn read(&self, path: Option<&str>, limit: usize, used: usize) -> Result<Source, Error> {
        if path.is_none() && self.host.is_terminal(Stream::Stdin) {
            self.eprint(&(self.message("progress.waiting", &[]) + "\n"));
        }
        let shown = path.unwrap_or(STDIN);
        let bytes = self.host.read(path, limit.saturating_sub(used)).map_err(|error| match error.kind() {
            ErrorKind::FileTooLarge => Error::new("too_large", shown).with("limit", limit / MIB),
            _ => Error::io("cannot_read", shown, &error),
        })?;
        Ok(Source { name: path.unwrap_or_default().to_owned(), bytes })
    }

    /// Streams to standard output. A closed pipe, as with `| head`, ends the output but keeps the exit status.
    pub(super) fn print(&self, write: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> Result<(), Error> {
        self.host.progress(None);
        let mut output = BufWriter::with_capacity(64 << 10, Stdout { host: self.host, is_closed: false });
        match write(&mut output).and_then(|()| output.flush()) {
            Err(error) if !output.get_ref().is_closed => Err(Error::io("cannot_write", "<stdout>", &error)),
            _ => Ok(()),
        }
    }

    /// Runs `work` with Ctrl+C deferred. It should check [`Host::is_interrupted`] wherever it can safely stop.
    pub(super) fn deferring_interrupts<T>(&self, work: impl FnOnce() -> T) -> T {
        self.host.defer_interrupts(true);
        let result = work();
        self.host.defer_interrupts(false);
        result
    }

    /// Writes text to standard error as it is.
    pub(super) fn eprint(&self, text: &str) {
        self.host.progress(None);
        // There is nowhere left to report this failure.
        let _ = self.host.write(Stream::Stderr, text.as_bytes());
    }

    /// Writes a message as one line of standard error.
    pub(super) fn notify(&self, key: &str, values: &[(&str, &dyn Display)]) {
        self.eprint(&(self.message(key, values) + "\n"));
    }

    /// Writes a diagnostic to standard error.
    pub(super) fn report(&self, error: &Error) {
        self.eprint(&error.render(self, has_color(self.host, Stream::Stderr)));
    }
}

fn has_color(host: &dyn Host, stream: Stream) -> bool {
    host.is_terminal(stream) && host.env("NO_COLOR").is_none() && host.env("TERM").as_deref() != Some("dumb")
}

struct Stdout<'a> {
    host: &'a dyn Host,
    /// Recorded here because a serializer may wrap the error and lose its kind.
    is_closed: bool,
}

impl Write for Stdout<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let result = self.host.write(Stream::Stdout, bytes);
        self.is_closed |= result
            .as_ref()
            .is_err_and(|error| matches!(error.kind(), ErrorKind::BrokenPipe | ErrorKind::ConnectionReset));
        result.map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
