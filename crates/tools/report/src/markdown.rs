//! Markdown building blocks in which users' text stays text.

use crate::text::{escape, is_unsafe};
use crate::{Options, printable};

/// An inline code span that `text` cannot end. Use it for users' values: links and mentions are inert in it.
pub fn code(text: &str) -> String {
    let text = printable(text);
    let fence = fence(&text, 1);
    let padding = if fence.len() > 1 || text.is_empty() { " " } else { "" };
    format!("{fence}{padding}{text}{padding}{fence}")
}

/// A fenced code block that `text` cannot end.
pub fn code_block(language: &str, text: &str) -> String {
    let text = text.replace("\r\n", "\n");
    let text = escape(text.trim_end_matches('\n'), |it| is_unsafe(it) && !matches!(it, '\t' | '\n'));
    let fence = fence(&text, 3);
    format!("{fence}{language}\n{text}\n{fence}\n")
}

fn fence(text: &str, min_length: usize) -> String {
    let longest = text.split(|it| it != '`').map(str::len).max().unwrap_or(0);
    "`".repeat(min_length.max(longest + 1))
}

/// A finished document whose users' values are code spans, redacted if enabled. A match cannot end a span, a cell or a line.
pub fn redacted(document: &str, options: &Options) -> String {
    let mut redacted = String::with_capacity(document.len());
    for piece in document.split_inclusive(['`', '\n']) {
        let text = piece.trim_end_matches(['`', '\n']);
        if text.contains(r"\|") {
            redacted += &options.redacted(&text.replace(r"\|", "|")).replace('|', r"\|");
        } else {
            redacted += &options.redacted(text);
        }
        redacted += &piece[text.len()..];
    }
    redacted
}

/// Prose with its inline markup escaped.
pub fn text(text: &str) -> String {
    let mut escaped = String::new();
    for character in printable(text).chars() {
        if "\\`*_[]<>&~#$".contains(character) {
            escaped.push('\\');
        }
        escaped.push(character);
    }
    escaped
}

/// A table whose first row is the header. Cells are inline Markdown, such as the result of [`code`].
pub fn table(rows: &[Vec<String>]) -> String {
    let mut table = String::new();
    for (index, row) in rows.iter().enumerate() {
        for cell in row {
            table.extend(["| ", &cell.replace('|', "\\|"), " "]);
        }
        table.push_str("|\n");
        if index == 0 {
            table.extend([&"|---".repeat(row.len()), "|\n"]);
        }
    }
    table
}
