//! CSV output that is safe to print and to open in a spreadsheet.

use crate::text::{escape, is_unsafe};
use csv::{QuoteStyle, Terminator, Writer, WriterBuilder};
use std::io::{self, Write};

/// Streams RFC 4180 rows, with every cell quoted.
#[derive(Debug)]
pub struct CsvWriter<W: Write>(Writer<W>);

impl<W: Write> CsvWriter<W> {
    /// Wraps `output` with a buffer of its own.
    pub fn new(output: W) -> Self {
        CsvWriter(
            WriterBuilder::new()
                .quote_style(QuoteStyle::Always)
                .terminator(Terminator::CRLF)
                .from_writer(output),
        )
    }

    /// Writes one row. A cell that would be a formula gets a leading apostrophe; controls other than tab and line feed are escaped.
    ///
    /// # Errors
    /// When the output fails, or the row's length differs from the first row's.
    pub fn row(&mut self, cells: impl IntoIterator<Item = impl AsRef<str>>) -> io::Result<()> {
        for cell in cells {
            let mut cell = escape(cell.as_ref(), |it| is_unsafe(it) && !matches!(it, '\t' | '\n'));
            if cell.starts_with(['=', '+', '-', '@', '\t', '\n']) {
                cell.to_mut().insert(0, '\'');
            }
            self.0.write_field(cell.as_bytes()).map_err(io_error)?;
        }
        self.0.write_record(None::<&[u8]>).map_err(io_error)
    }

    /// Flushes the buffer.
    ///
    /// # Errors
    /// When the output fails.
    pub fn finish(mut self) -> io::Result<()> {
        self.0.flush()
    }
}

/// Keeps the kind of an output error, by which the CLI recognizes a closed pipe.
fn io_error(error: csv::Error) -> io::Error {
    match error.into_kind() {
        csv::ErrorKind::Io(error) => error,
        _ => io::ErrorKind::InvalidData.into(),
    }
}
