//! Aligned columns for a terminal.

use std::fmt;
use unicode_width::UnicodeWidthStr;

/// A terminal style, for [`Options::paint`](crate::Options::paint).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Color {
    /// Headings.
    Bold = 1,
    /// Secondary text.
    Dim = 2,
    /// Errors.
    Red = 31,
    /// Success.
    Green = 32,
    /// Warnings and holds.
    Yellow = 33,
    /// Notes.
    Cyan = 36,
}

/// Rows that display as aligned columns. Cells may be colored; users' text must already be [`printable`](crate::printable).
#[derive(Clone, Debug, Default)]
pub struct Table(Vec<Vec<String>>);

impl Table {
    /// Appends a row.
    pub fn row(&mut self, cells: impl IntoIterator<Item = impl Into<String>>) {
        self.0.push(cells.into_iter().map(Into::into).collect());
    }
}

impl fmt::Display for Table {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut widths = vec![0; self.0.iter().map(Vec::len).max().unwrap_or(0)];
        for (column, cell) in self.0.iter().flat_map(|row| row.iter().enumerate()) {
            widths[column] = width(cell).max(widths[column]);
        }
        for row in &self.0 {
            let mut line = String::new();
            for (cell, column_width) in row.iter().zip(&widths) {
                line.push_str(cell);
                line.extend(std::iter::repeat_n(' ', column_width - width(cell) + 2));
            }
            writeln!(formatter, "{}", line.trim_end())?;
        }
        Ok(())
    }
}

/// The width on screen, without color codes.
fn width(cell: &str) -> usize {
    anstream::adapter::strip_str(cell).map(UnicodeWidthStr::width).sum()
}
