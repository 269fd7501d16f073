//! The callback API: an adapter that runs [`execute`] and collects its output in memory.

use super::execute;
use crate::host::{Host, Stream};
use std::cell::RefCell;
use std::{fmt, io};

/// Reads a file, or standard input for `None`. The error is a message.
pub type Read<'a> = dyn FnMut(Option<&str>) -> Result<Vec<u8>, String> + 'a;

/// Looks up a time zone, like [`Host::zone_offsets`].
pub type Zones<'a> = dyn Fn(&str, i64, i64) -> Option<Vec<(i64, i32)>> + 'a;

/// The callbacks of [`run`]. To stream output or write files, implement [`Host`] instead.
pub struct Around<'a> {
    /// The current time, in microseconds since the Unix epoch.
    pub now: i64,
    /// Whether standard output has ANSI colors.
    pub is_colored: bool,
    /// Reads the input.
    pub read: &'a mut Read<'a>,
    /// Looks up time zones.
    pub zone: &'a Zones<'a>,
    /// Receives progress messages.
    pub tell: &'a mut dyn FnMut(&str),
}

impl fmt::Debug for Around<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Around").field("now", &self.now).finish_non_exhaustive()
    }
}

/// The result of [`run`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Output {
    /// Standard output: text, or the exact bytes of a body.
    pub text: Vec<u8>,
    /// Standard error.
    pub complaint: String,
    /// The exit status: 0 for success, 1 for a held message or a finding, 2 for an error.
    pub status: u8,
}

/// Runs the command and collects its output. `arguments` excludes the program's name.
///
/// ```
/// use dlq_lab::command::{Around, run};
/// let export = br#"{"Messages":[{"MessageId":"m-1","Body":"{\"operation_id\":\"pay-1\"}"}]}"#;
/// let mut around = Around {
///     now: 1_773_489_600_000_000,
///     is_colored: false,
///     read: &mut |_| Ok(export.to_vec()),
///     zone: &|_, _, _| None,
///     tell: &mut |_| (),
/// };
/// let output = run(&["triage", "--operation", "body.operation_id"].map(str::to_owned), &mut around);
/// assert!(String::from_utf8(output.text).unwrap().contains("HOLD"));
/// assert_eq!(output.status, 1);
/// ```
pub fn run(arguments: &[String], around: &mut Around<'_>) -> Output {
    let host = Adapter { around: RefCell::new(around), output: RefCell::default() };
    let status = execute(arguments, &host);
    Output { status, ..host.output.into_inner() }
}

struct Adapter<'a, 'b> {
    around: RefCell<&'a mut Around<'b>>,
    output: RefCell<Output>,
}

impl Host for Adapter<'_, '_> {
    fn now(&self) -> i64 {
        self.around.borrow().now
    }

    fn write(&self, stream: Stream, bytes: &[u8]) -> io::Result<()> {
        let mut output = self.output.borrow_mut();
        if stream == Stream::Stdout {
            output.text.extend_from_slice(bytes);
        } else {
            output.complaint += &String::from_utf8_lossy(bytes);
        }
        Ok(())
    }

    fn is_terminal(&self, stream: Stream) -> bool {
        stream == Stream::Stdout && self.around.borrow().is_colored
    }

    fn progress(&self, message: Option<&str>) {
        if let Some(message) = message {
            (self.around.borrow_mut().tell)(message);
        }
    }

    fn zone_offsets(&self, name: &str, from: i64, to: i64) -> Option<Vec<(i64, i32)>> {
        (self.around.borrow().zone)(name, from, to)
    }

    fn read(&self, path: Option<&str>, max_bytes: usize) -> io::Result<Vec<u8>> {
        let bytes = (self.around.borrow_mut().read)(path).map_err(io::Error::other)?;
        if bytes.len() > max_bytes { Err(io::ErrorKind::FileTooLarge.into()) } else { Ok(bytes) }
    }
}
