//! Hides what follows the host of each URL in a command. The key of a webhook or a cron endpoint can be any part of it.

use super::{MESSAGES, URL_CREDENTIALS, commands, contains_any, redact, starts_with_label};
use crate::Language;
use regex_lite::Regex;
use std::borrow::Cow;
use std::ops::Range;
use std::sync::LazyLock;

/// Stands for the label until the other secrets are hidden, because the label's space would end a value for their patterns.
const PLACEHOLDER: &str = "\u{fffc}";

/// The programs that take a URL without a scheme.
const HTTP_CLIENTS: [&str; 3] = ["curl", "wget", "lynx"];

/// Each named group is the character after which the hidden part starts.
static URL_START: LazyLock<Regex> = LazyLock::new(|| {
    // A quoted variable, a command substitution or a template's tag can be a part of the host.
    let host = r#"(?:"\$[\w{}]+"|\$\([^:)]*\)|\{\{[^:}]*\}\}|[^\s/?#"'`;|&<>])*"#;
    let with_scheme = format!("(?:{URL_CREDENTIALS}|://){host}(?<path>[/?#])?");
    let without_scheme = r#"(?:^|[\s"'=])(?:localhost|[\w-]+(?:\.[\w-]+)+)(?::\d+)?(?<bare_path>[/?])"#;
    // The host can be in a variable.
    let query = r"(?<query>\?)[\w-]+=";
    Regex::new(&format!("{with_scheme}|{without_scheme}|{query}")).expect("a test uses the pattern")
});

/// Like [`redact`], and also replaces the path and the query of each URL.
pub(crate) fn redact_with_urls(text: &str, language: Language) -> Cow<'_, str> {
    let (mut marked, mut copied) = (String::new(), 0);
    for range in paths(text) {
        marked.extend([&text[copied..range.start], PLACEHOLDER]);
        copied = range.end;
    }
    if copied == 0 {
        return redact(text, language);
    }
    marked.push_str(&text[copied..]);
    redact(&marked, language).replace(PLACEHOLDER, MESSAGES.get(language, "secret")).into()
}

/// The byte ranges to hide, in ascending order.
fn paths(text: &str) -> Vec<Range<usize>> {
    let has_client = contains_any(text, &HTTP_CLIENTS);
    let (mut ranges, mut searched) = (Vec::new(), 0);
    while let Some(groups) = URL_START.captures_at(text, searched) {
        searched = groups.get(0).map_or(text.len(), |it| it.end());
        let bare_path = if has_client { groups.name("bare_path") } else { None };
        let Some(delimiter) = groups.name("path").or(groups.name("query")).or(bare_path) else { continue };
        let range = commands::rest_of_word(text, delimiter.end());
        if !range.is_empty() && !starts_with_label(&text[range.start..]) {
            searched = searched.max(range.end);
            ranges.push(range);
        }
    }
    ranges
}
