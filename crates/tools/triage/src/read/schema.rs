//! Message types, split into a name and an optional version.

use crate::read::found::{Found, FoundIn};
use serde::Serialize;

/// A message's type or schema name.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Schema {
    /// The field's text.
    pub value: String,
    /// The name without the version.
    pub name: String,
    /// The version, if the value includes one.
    pub version: Option<String>,
    /// The path of the field.
    pub path: String,
    /// The part of the message that contains the field.
    pub found_in: FoundIn,
}

impl Schema {
    /// Splits off the version: `payment.v2` is version 2 of `payment`. Also handles .NET assembly-qualified names and URLs.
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
