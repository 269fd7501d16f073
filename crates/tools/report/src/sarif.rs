//! The parts of a SARIF 2.1.0 log that do not depend on the tool.

use crate::write_json;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::{Serialize, Serializer};
use serde_json::{Value, json};
use std::io::{self, Write};

const ESCAPED_IN_PATH: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'/').remove(b'.').remove(b'-').remove(b'_').remove(b'~');

#[derive(Serialize)]
struct Log<'a, R> {
    #[serde(rename = "$schema")]
    schema: &'a str,
    version: &'a str,
    runs: [Run<'a, R>; 1],
}

#[derive(Serialize)]
struct Run<'a, R> {
    #[serde(flatten)]
    properties: &'a Value,
    results: R,
}

/// An array whose elements are built as they are written.
struct Streamed<F>(F);

impl<F: Fn() -> I, I: IntoIterator<Item: Serialize>> Serialize for Streamed<F> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0())
    }
}

/// Writes a log with one run, which has `properties` and `results`.
pub(crate) fn write<I: IntoIterator<Item: Serialize>>(
    properties: &Value,
    results: impl Fn() -> I,
    output: &mut dyn Write,
) -> io::Result<()> {
    let runs = [Run { properties, results: Streamed(results) }];
    write_json(
        &Log { schema: "https://json.schemastore.org/sarif-2.1.0.json", version: "2.1.0", runs },
        true,
        output,
    )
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
