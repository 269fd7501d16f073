//! The top-level fields of a message's body, for its card.

use crate::body::Body;
use crate::record::Record;
use serde::Serialize;
use std::collections::BinaryHeap;

/// One top-level field of a body, in canonical JSON.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct BodyField {
    /// The key, with its quotes.
    pub name: String,
    /// The value.
    pub value: String,
    /// Whether the original body lacks this field, or has another value for it.
    pub is_changed: bool,
}

pub(super) fn of(body: &Body, record: &Record) -> Vec<BodyField> {
    // `sort_unstable` would add about 4 KB to the first page.
    let original = BinaryHeap::from(members(record.original_body.canonical())).into_sorted_vec();
    let field = |member @ (name, value): (&str, &str)| BodyField {
        name: name.to_owned(),
        value: value.to_owned(),
        is_changed: original.binary_search(&member).is_err(),
    };
    members(body.canonical()).into_iter().map(field).collect()
}

/// The keys and values of a canonical object, which is valid JSON without whitespace.
fn members(object: &str) -> Vec<(&str, &str)> {
    let mut members = Vec::new();
    let (mut depth, mut start, mut colon) = (0_u32, 1, 0);
    let (mut is_in_string, mut is_escaped) = (false, false);
    for (at, byte) in object.bytes().enumerate() {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' => is_escaped = true,
            b'"' => is_in_string = !is_in_string,
            _ if is_in_string => {}
            b':' if depth == 1 => colon = at,
            b',' | b'}' if depth == 1 && colon > start => {
                members.push((&object[start..colon], &object[colon + 1..at]));
                start = at + 1;
            }
            b'{' | b'[' => depth += 1,
            b'}' | b']' => depth -= 1,
            _ => {}
        }
    }
    members
}
