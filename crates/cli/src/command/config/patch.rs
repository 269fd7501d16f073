//! A unified diff that `git apply` accepts, in any encoding.

use similar::udiff::UnifiedHunkHeader;
use similar::{Algorithm, capture_diff_slices, group_diff_ops};

const CONTEXT_LINES: usize = 3;

pub(super) fn unified(path: &str, old: &[u8], new: &[u8]) -> Vec<u8> {
    // `TextDiff` also ends a line at a lone CR, as in UTF-16 with CRLF. Git does not.
    let [old, new] = [old, new].map(|it| it.split_inclusive(|byte| *byte == b'\n').collect::<Vec<_>>());
    let mut diff = format!("--- {}\n+++ {}\n", file_name("a", path), file_name("b", path)).into_bytes();
    for hunk in group_diff_ops(capture_diff_slices(Algorithm::Myers, &old, &new), CONTEXT_LINES) {
        diff.extend(format!("{}\n", UnifiedHunkHeader::new(&hunk)).bytes());
        for change in hunk.iter().flat_map(|it| it.iter_changes(&old, &new)) {
            diff.extend(change.tag().to_string().bytes());
            diff.extend_from_slice(change.value());
            if !diff.ends_with(b"\n") {
                diff.extend_from_slice(b"\n\\ No newline at end of file\n");
            }
        }
    }
    diff
}

/// An unusual name is quoted with octal escapes, as Git does.
fn file_name(side: &str, path: &str) -> String {
    let name = format!("{side}/{}", path.trim_start_matches('/'));
    if !name.contains([' ', '"', '\\']) && report::printable(&name) == name {
        return name;
    }
    let escape = |byte: u8| match byte {
        b'"' | b'\\' | ..b' ' | 0x7f.. => format!("\\{byte:03o}"),
        _ => char::from(byte).to_string(),
    };
    format!("\"{}\"", name.bytes().map(escape).collect::<String>())
}
