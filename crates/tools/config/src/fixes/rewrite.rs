//! Applies edits to a file's original bytes. Its encoding, byte order mark and line ends stay as they are.

use crate::input::source::SourceFile;
use crate::{Fix, Input, TextEdit};
use scanner::decode;

/// A file after fixes were applied.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FixedFile {
    /// The name of the input.
    pub name: String,
    /// The new contents.
    pub bytes: Vec<u8>,
}

impl Fix {
    /// Applies this fix, whatever its applicability, and returns the changed files.
    ///
    /// Returns `None` for a command, or if a file is missing, cannot be edited in place (a diff, for example), or no longer has
    /// the lines that the fix was made for.
    pub fn apply(&self, inputs: &[Input]) -> Option<Vec<FixedFile>> {
        let files = self.changes.iter().map(|change| {
            let input = inputs.iter().find(|it| it.name == change.file)?;
            let file = SourceFile::detached(input).filter(|it| it.is_editable)?;
            let mut current = file.text().split('\n').skip((change.line as usize).checked_sub(1)?);
            change.before.lines().all(|line| current.next() == Some(line)).then_some(())?;
            Some(FixedFile { name: change.file.clone(), bytes: rewrite(input.bytes, &change.edits)? })
        });
        files.collect::<Option<Vec<_>>>().filter(|it| !it.is_empty())
    }
}

/// Applies the edits to `bytes`. Returns `None` unless they are sorted, disjoint and inside the file, and the result encodes.
pub(crate) fn rewrite<'a>(bytes: &[u8], edits: impl IntoIterator<Item = &'a TextEdit>) -> Option<Vec<u8>> {
    let decoded = decode(bytes);
    let lines = lines(&decoded.text);
    // The last line, column and offset in the line. Resuming there reads a minified file once, not once per edit.
    let mut cursor = (0, 1, 0);
    let mut locate = |number: u32, column: u32| {
        let line = lines.get((number as usize).checked_sub(1)?)?;
        let (_, from, start) = if cursor.0 == number && cursor.1 <= column { cursor } else { (number, 1, 0) };
        let rest = &line.text[start..];
        let mut offsets = rest.char_indices().map(|(at, _)| at).chain([rest.len()]);
        cursor = (number, column, start + offsets.nth(column.checked_sub(from)? as usize)?);
        Some((line.start + cursor.2, line.end))
    };
    let (mut result, mut copied) = (String::new(), 0);
    for TextEdit { location, replacement } in edits {
        let (from, line_end) = locate(location.line, location.column)?;
        result.push_str(decoded.text.get(copied..from)?);
        result.push_str(&replacement.replace("\r\n", "\n").replace('\n', line_end));
        (copied, _) = locate(location.end_line, location.end_column)?;
    }
    result.push_str(&decoded.text[copied..]);
    decoded.encode(&result)
}

struct Line<'a> {
    start: usize,
    text: &'a str,
    /// The line end for text that is inserted here. The last line takes that of the one before.
    end: &'a str,
}

fn lines(text: &str) -> Vec<Line<'_>> {
    let (mut lines, mut start, mut end) = (Vec::new(), 0, "\n");
    while let Some(length) = text[start..].find(['\r', '\n']) {
        let (line, rest) = text[start..].split_at(length);
        end = if rest.starts_with("\r\n") { "\r\n" } else { &rest[..1] };
        lines.push(Line { start, text: line, end });
        start += length + end.len();
    }
    lines.push(Line { start, text: &text[start..], end });
    lines
}
