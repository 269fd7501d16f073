//! Detects chat lines that may quote another person's message, in any chat program's layout.

use super::headers::Header;
use super::names::{self, MAX_WORDS};
use std::collections::BTreeSet;

/// The words of a text in lowercase, without punctuation or emoji.
pub(super) fn words_of(text: &str) -> Vec<String> {
    // Skip codes and URLs (three or more dots), whose parts are not mentions.
    let pieces = text.split_whitespace().filter(|it| it.matches('.').count() < 3);
    let words = pieces.flat_map(|piece| piece.split(|it: char| !it.is_alphanumeric() && !names::is_thai(it)));
    words.filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

/// Whether a message mentions a sender other than `own`, as previews, replies and forwards do.
pub(super) fn names_another(message: &str, own: &str, everyone: &BTreeSet<String>) -> bool {
    let (words, own) = (words_of(message), words_of(own).join(" "));
    let mut rest = &words[..];
    while !rest.is_empty() {
        // The longest name wins, so that Ann Lee does not mention Ann.
        let mut lengths = (1..=rest.len().min(MAX_WORDS)).rev();
        let length = lengths.find(|length| everyone.contains(&rest[..*length].join(" ")));
        if length.is_some_and(|length| rest[..length].join(" ") != own) {
            return true;
        }
        rest = &rest[length.unwrap_or(1)..];
    }
    false
}

/// For each line, whether its message's header directly follows another header, which suggests a quotation.
pub(super) fn nested<'a>(
    lines: impl Iterator<Item = (&'a str, &'a Header<'a>, Option<&'a str>)>,
) -> Vec<bool> {
    // The lines since the last header.
    let mut message: Option<Vec<&str>> = None;
    let mut is_nested = false;
    let step = |(text, header, sender): (&'a str, &Header, Option<&str>)| {
        match header {
            Header::Message { text: "", .. } => {
                is_nested = message.replace(Vec::new()).is_some_and(|it| it.is_empty());
            }
            // The sender's name is on the line above a time.
            Header::Time => {
                let before = message.replace(Vec::new());
                is_nested = matches!(before.as_deref(), Some([name]) if Some(&*names::tidy(name)) == sender);
            }
            _ if text.trim().is_empty() => {}
            _ => message.iter_mut().for_each(|it| it.push(text)),
        }
        is_nested
    };
    lines.map(step).collect()
}
