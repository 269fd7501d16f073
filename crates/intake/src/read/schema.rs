//! The kind of a message, with its version where a text tells one.

use crate::read::found::{Found, FoundIn};
use serde::Serialize;

/// The kind of a message.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Schema {
    /// The field's text.
    pub value: String,
    /// The name without the version.
    pub name: String,
    /// The version, where the text tells one.
    pub version: Option<String>,
    /// The path of the field.
    pub path: String,
    /// Where the field stands.
    pub found_in: FoundIn,
}

impl Schema {
    /// `payment.v2` is version 2 of `payment`; an assembly-qualified name and a URL end have theirs, too.
    pub(crate) fn of(found: Found, found_in: FoundIn) -> Self {
        let Found { value, path } = found;
        let (name, version) = versioned(&value);
        Schema { value, name, version, path, found_in }
    }
}

fn versioned(value: &str) -> (String, Option<String>) {
    let is_version = |text: &str| {
        !text.is_empty()
            && text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.')
            && !text.starts_with('.')
    };
    if is_version(value) {
        return (String::new(), Some(value.to_owned()));
    }
    if value.contains(',')
        && let Some((name, rest)) = value.split_once(", Version=")
    {
        let version = rest.split(',').next().unwrap_or_default();
        let name = name.split(',').next().unwrap_or_default();
        return (name.to_owned(), Some(version.to_owned()));
    }
    let stem = value.trim_end_matches(|it: char| it.is_ascii_digit() || it == '.');
    let version = &value[stem.len()..];
    if is_version(version)
        && let Some(name) =
            [".v", "/v", "-v", "_v", ":v", "@", "/"].iter().find_map(|mark| stem.strip_suffix(mark))
    {
        return (name.to_owned(), Some(version.to_owned()));
    }
    (value.to_owned(), None)
}
