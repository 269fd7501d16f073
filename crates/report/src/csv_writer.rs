//! CSV output that is safe to print and to open in a spreadsheet.

use crate::text::{escape, is_unsafe};
use std::io::{self, BufWriter, Write};

/// Streams RFC 4180 rows, with every cell quoted.
#[derive(Debug)]
pub struct CsvWriter<W: Write> {
    output: BufWriter<W>,
    /// The length of the first row.
    columns: Option<usize>,
    quoted: Vec<u8>,
}

impl<W: Write> CsvWriter<W> {
    /// Wraps `output` with a buffer of its own.
    pub fn new(output: W) -> Self {
        CsvWriter { output: BufWriter::new(output), columns: None, quoted: Vec::new() }
    }

    /// Writes one row. A cell that would be a formula gets a leading apostrophe; controls other than tab and line feed are escaped.
    ///
    /// # Errors
    /// When the output fails, or the row's length differs from the first row's.
    pub fn row(&mut self, cells: impl IntoIterator<Item = impl AsRef<str>>) -> io::Result<()> {
        let mut columns = 0;
        for cell in cells {
            let mut cell = escape(cell.as_ref(), |it| is_unsafe(it) && !matches!(it, '\t' | '\n'));
            if cell.starts_with(['=', '+', '-', '@', '\t', '\n']) {
                cell.to_mut().insert(0, '\'');
            }
            // `csv::Writer` would link a float parser, 13 KB compressed, for a quoting style that is not used here.
            self.quoted.resize(2 * cell.len(), 0);
            let (_, _, len) = csv_core::quote(cell.as_bytes(), &mut self.quoted, b'"', b'"', true);
            self.output.write_all(if columns == 0 { b"\"" } else { b",\"" })?;
            self.output.write_all(&self.quoted[..len])?;
            self.output.write_all(b"\"")?;
            columns += 1;
        }
        if *self.columns.get_or_insert(columns) != columns {
            return Err(io::ErrorKind::InvalidData.into());
        }
        self.output.write_all(b"\r\n")
    }

    /// Flushes the buffer.
    ///
    /// # Errors
    /// When the output fails.
    pub fn finish(mut self) -> io::Result<()> {
        self.output.flush()
    }
}
