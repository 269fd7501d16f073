//! Translated messages, looked up by key.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::OnceLock;

/// The language of a report.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ReportLanguage"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Language {
    /// English.
    #[default]
    En,
    /// Thai.
    Th,
}

impl Language {
    /// Every supported language.
    pub const ALL: &[Language] = &[Language::En, Language::Th];
}

/// One JSON file of messages per language, parsed on first use.
///
/// Nested objects give dotted keys, an array gives the lines of one message, and `{name}` is a placeholder.
#[derive(Debug)]
pub struct Catalog {
    sources: [&'static str; 2],
    parsed: [OnceLock<BTreeMap<String, String>>; 2],
}

impl Catalog {
    /// Takes the contents of the English and the Thai file.
    pub const fn new(en: &'static str, th: &'static str) -> Self {
        Catalog { sources: [en, th], parsed: [const { OnceLock::new() }; 2] }
    }

    /// The message with this key, if there is one.
    pub fn find(&self, language: Language, key: &str) -> Option<&str> {
        self.messages(language).get(key).map(String::as_str)
    }

    /// The message with this key. A missing key fails a debug build; a release shows the key.
    pub fn get<'a>(&'a self, language: Language, key: &'a str) -> &'a str {
        let message = self.find(language, key);
        debug_assert!(message.is_some(), "no message for {key}");
        message.unwrap_or(key)
    }

    /// The message with this key, with its placeholders filled in.
    pub fn format(&self, language: Language, key: &str, arguments: &[(&str, &dyn Display)]) -> String {
        interpolate(self.get(language, key), arguments)
    }

    fn messages(&self, language: Language) -> &BTreeMap<String, String> {
        self.parsed[language as usize].get_or_init(|| {
            let json = serde_json::from_str(self.sources[language as usize]);
            let mut messages = BTreeMap::new();
            flatten(String::new(), json.expect("tests/messages.rs parses every file"), &mut messages);
            messages
        })
    }
}

fn flatten(key: String, value: Value, messages: &mut BTreeMap<String, String>) {
    match value {
        Value::Object(members) => {
            for (name, value) in members {
                flatten(if key.is_empty() { name } else { format!("{key}.{name}") }, value, messages);
            }
        }
        Value::Array(lines) => {
            messages.insert(key, lines.iter().filter_map(Value::as_str).collect::<Vec<_>>().join("\n"));
        }
        Value::String(message) => {
            messages.insert(key, message);
        }
        _ => {}
    }
}

/// Fills in `{name}` placeholders in one pass, so braces in an argument stay text.
pub fn interpolate(template: &str, arguments: &[(&str, &dyn Display)]) -> String {
    let mut parts = template.split('{');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let filled = part.split_once('}').and_then(|(name, rest)| {
            arguments.iter().find(|(known, _)| *known == name).map(|(_, value)| format!("{value}{rest}"))
        });
        text += &filled.unwrap_or_else(|| format!("{{{part}"));
    }
    text
}
