//! Writes a check's JSON, in which the text of the learner's errors and calls is redacted.

use crate::{Options, write_json};
use scanner::Scanner;
use serde::Serialize;
use serde_json::value::RawValue;
use std::io::{self, Write};

/// The members that have free text. Every other value stays exact, because programs compare it.
const FREE_TEXT: [&str; 4] = ["\"message\"", "\"detail\"", "\"args\"", "\"result\""];

/// It edits the JSON's text, since a `Value` would reorder the members and round large numbers.
pub(super) fn write(document: &impl Serialize, options: Options, output: &mut dyn Write) -> io::Result<()> {
    let json = serde_json::to_string_pretty(document)?;
    let (mut scanner, mut redacted, mut copied) = (Scanner::of(&json), String::new(), 0);
    while let Some(byte) = scanner.peek() {
        if byte != b'"' {
            scanner.take(byte);
            continue;
        }
        let is_free_text = scanner.value().is_ok_and(|name| FREE_TEXT.contains(&name)) && scanner.take(b':');
        if is_free_text && scanner.peek() == Some(b'"') {
            let start = scanner.at();
            let text: String = serde_json::from_str(scanner.value().unwrap_or_default())?;
            redacted.extend([&json[copied..start], &serde_json::to_string(&options.redacted(&text))?]);
            copied = scanner.at();
        }
    }
    write_json(&RawValue::from_string(redacted + &json[copied..])?, true, output)
}
