//! Shows a fix as the lines that it removes and adds.

use super::messages::file_name;
use crate::{Options, printable};
use config::{FileChange, Fix};

/// Longer lines are minified files, and are truncated.
const MAX_LINE_BYTES: usize = 2000;

/// Each line starts with `@@` (a position), `-`, `+` or `$` (a command).
pub(super) fn lines(fix: &Fix, options: Options) -> Vec<String> {
    let command = fix.command.iter().map(|it| format!("$ {}", source_text(it, options)));
    fix.changes.iter().flat_map(|it| hunks(it, options)).chain(command).collect()
}

/// A line of a user's file, safe to show.
pub(super) fn source_text(line: &str, options: Options) -> String {
    let line = line.replace('\t', "    ");
    if line.len() > MAX_LINE_BYTES {
        return options.display(&line);
    }
    printable(&options.redacted(&line)).into_owned()
}

/// The edits say which lines differ, so the unchanged ones between them are left out.
fn hunks(change: &FileChange, options: Options) -> Vec<String> {
    let (mut before, mut after) = (change.before.lines(), change.after.lines());
    let (mut next_line, mut lines) = (change.line, Vec::new());
    for edits in change.edits.chunk_by(|a, b| a.location.end_line == b.location.line) {
        let (first, last) = (edits[0].location.line, edits[edits.len() - 1].location.end_line);
        let unchanged = (next_line..first).len();
        let new_count = 1 + edits.iter().map(|it| it.replacement.matches('\n').count()).sum::<usize>();
        let mut old: Vec<_> = before.by_ref().skip(unchanged).take((first..last).len() + 1).collect();
        let mut new: Vec<_> = after.by_ref().skip(unchanged).take(new_count).collect();
        next_line = last + 1;
        let common = old.iter().zip(&new).take_while(|(old, new)| old == new).count();
        while old.len().min(new.len()) > common && old.last() == new.last() {
            old.pop();
            new.pop();
        }
        lines.push(format!("@@ {}:{} @@", file_name(&change.file), first as usize + common));
        for (sign, side) in [('-', old), ('+', new)] {
            lines.extend(
                side[common..]
                    .iter()
                    .map(|it| format!("{sign} {}", source_text(it, options)).trim_end().to_owned()),
            );
        }
    }
    lines
}
