//! Recognizes the words that stand for a value until a deployment replaces them.

use super::detect::is_field;
use crate::lint::diagnostic::Diagnostic;

const DELIMITERS: [(&str, &str); 6] =
    [("<", ">"), ("{", "}"), ("[", "]"), ("@", "@"), ("%", "%"), ("__", "__")];

/// Whether a word is a name such as `REPLACE_ME`, `@HOUR@` or `<schedule>`, which is no misspelled schedule.
pub(crate) fn is_placeholder(word: &str) -> bool {
    let is_name = |it: &str| it.contains(char::is_alphabetic) && !is_field(it);
    let is_enclosed = |(open, close): &(&str, &str)| {
        word.strip_prefix(open).and_then(|it| it.strip_suffix(close)).is_some_and(is_name)
    };
    let is_constant = word.chars().all(|it| it.is_ascii_uppercase() || it == '_');
    let is_telling = |part: &str| {
        matches!(
            part,
            "SCHEDULE" | "CRON" | "TIMEZONE" | "PLACEHOLDER" | "REPLACE" | "REPLACED" | "TODO" | "TBD"
        )
    };
    let letters = word.replace(['_', '-'], "").to_ascii_lowercase();
    DELIMITERS.iter().any(is_enclosed)
        || (is_constant && word != "CRON_TZ" && word.split('_').any(is_telling))
        || matches!(&*letters, "placeholder" | "changeme" | "replaceme")
}

pub(super) fn has_placeholder(value: &str) -> bool {
    value.split_whitespace().any(is_placeholder)
}

/// The warning for a schedule that a deployment replaces.
pub(super) fn warning(value: &str) -> Diagnostic {
    Diagnostic::warning("placeholder").with("value", value).uncounted()
}
