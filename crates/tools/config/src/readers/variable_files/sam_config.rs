//! Lists what may be a parameter's value in a SAM config, whether that is TOML or YAML.

use super::Assignment;
use crate::input::relevance::{FileType, base_name};
use crate::input::source::{SourceFile, Span};

const QUOTES: [char; 2] = ['"', '\''];

/// What can separate a name from its value, besides `=`.
const SEPARATORS: [&str; 4] = [",ParameterValue=", "\":", ": ", ":\n"];

/// `--config-file` selects another file, which is usually named after the default one.
pub(super) fn is_sam_config(name: &str) -> bool {
    base_name(name).contains("samconfig") && matches!(FileType::of(name), None | Some(FileType::Document))
}

/// Every `NAME=VALUE` and `NAME: VALUE`, also inside a string, which is where `parameter_overrides` usually has them.
pub(super) fn assignments(file: &SourceFile) -> Vec<Assignment> {
    let (mut assignments, mut offset) = (Vec::new(), 0);
    for line in file.text().split_inclusive('\n') {
        let span = Span::new(file.id, offset, offset + line.trim_end().len());
        offset += line.len();
        if line.trim_start().starts_with('#') {
            continue;
        }
        let line = SEPARATORS.iter().fold(line.replace("\\\"", "\""), |line, it| line.replace(it, "="));
        // A `ParameterValue` that remains is not next to its key.
        if line.contains("file://") || line.contains("ParameterValue") {
            assignments.push(Assignment::of_any_name(span));
        }
        let parts: Vec<_> = line.split('=').collect();
        for [before, after] in parts.array_windows() {
            assignments.push(Assignment::new(last_word(before), Some(first_value(after)), span));
        }
    }
    assignments
}

fn last_word(text: &str) -> &str {
    let text = text.trim_end().trim_end_matches(QUOTES);
    text.rsplit(|it: char| !it.is_alphanumeric() && it != '_').next().unwrap_or_default()
}

fn first_value(text: &str) -> &str {
    let text = text.trim_start();
    let value = match text.strip_prefix(QUOTES) {
        Some(quoted) => quoted.split(QUOTES).next(),
        None => {
            text.split(|it: char| it.is_whitespace() || QUOTES.contains(&it) || ",]}".contains(it)).next()
        }
    };
    value.unwrap_or_default()
}
