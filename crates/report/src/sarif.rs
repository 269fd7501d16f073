//! The parts of a SARIF 2.1.0 log that do not depend on the tool.

use crate::write_json;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};
use std::io::{self, Write};

const ESCAPED_IN_PATH: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'/').remove(b'.').remove(b'-').remove(b'_').remove(b'~');

/// Writes a log with one run.
pub(crate) fn write(run: Value, output: &mut dyn Write) -> io::Result<()> {
    let mut log = json!({ "$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0" });
    log["runs"] = Value::Array(vec![run]);
    write_json(&log, true, output)
}

/// Escapes a message, in which brackets start a link and braces a placeholder.
pub(crate) fn escape(text: &str) -> String {
    let escapes = [('\\', r"\\"), ('[', r"\["), (']', r"\]"), ('{', "{{"), ('}', "}}")];
    escapes.into_iter().fold(text.to_owned(), |text, (from, to)| text.replace(from, to))
}

/// A relative path stays relative, so that it resolves against the repository.
pub(crate) fn artifact(name: &str, fallback: &str) -> Value {
    let path = name.replace('\\', "/");
    let (root, path) = match path.as_bytes() {
        [] => (String::new(), fallback),
        [b'/', ..] => ("file://".to_owned(), &path[..]),
        [drive, b':', b'/', ..] if drive.is_ascii_alphabetic() => {
            (format!("file:///{}", &path[..2]), &path[2..])
        }
        _ => (String::new(), path.trim_start_matches("./")),
    };
    json!({ "uri": format!("{root}{}", utf8_percent_encode(path, ESCAPED_IN_PATH)) })
}
