//! JSON output that is safe to print.

use crate::text::{is_printable_ascii, is_unsafe};
use serde::Serialize;
use std::io::{self, Write};

/// Writes `value` and a newline. C1 and bidirectional controls, which JSON allows raw, are escaped too; parsed values stay exact.
///
/// # Errors
/// When `output` fails.
pub fn write_json(value: &impl Serialize, pretty: bool, output: &mut dyn Write) -> io::Result<()> {
    if pretty {
        serde_json::to_writer_pretty(Escaper(output), value)?;
    } else {
        serde_json::to_writer(Escaper(output), value)?;
    }
    output.write_all(b"\n")
}

/// `serde_json` writes whole characters, and those above ASCII occur only inside strings.
struct Escaper<'a>(&'a mut dyn Write);

impl Write for Escaper<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let text = str::from_utf8(bytes).map_err(io::Error::other)?;
        let mut written = 0;
        if !is_printable_ascii(text) {
            for (at, character) in text.char_indices().filter(|(_, it)| *it > '~' && is_unsafe(*it)) {
                write!(self.0, "{}\\u{:04x}", &text[written..at], u32::from(character))?;
                written = at + character.len_utf8();
            }
        }
        self.0.write_all(&bytes[written..])?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}
