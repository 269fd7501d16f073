//! Shared test helpers: load the tables in `tests/triage`, and compare a parse result with expected values.

#![expect(clippy::disallowed_methods, reason = "the tests read their tables from files")]

use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

pub(crate) fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/triage")
}

pub(crate) fn table<T: for<'de> Deserialize<'de>>(file: &str) -> Vec<T> {
    let text = std::fs::read(folder().join(file)).unwrap();
    serde_json::from_slice(&text).unwrap_or_else(|error| panic!("{file}: {error}"))
}

/// Returns one line for each JSON Pointer (RFC 6901) in `holds` whose value in `reading` differs. `null` means absent.
pub(crate) fn differences(name: &str, reading: &Value, holds: &BTreeMap<String, Value>) -> String {
    let mut wrong = String::new();
    for (place, value) in holds {
        let found = reading.pointer(place).unwrap_or(&Value::Null);
        if found != value {
            writeln!(wrong, "{name} {place}: expected {value}, found {found}").unwrap();
        }
    }
    wrong
}
