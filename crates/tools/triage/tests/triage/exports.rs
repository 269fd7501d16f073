//! Tests exports from real servers and tools: each body has the hash that its producer computed, unless the export lost bytes.

#![expect(
    clippy::disallowed_methods,
    reason = "the exports are read from disk, so that a new file is tested too"
)]

use crate::pasted::{differences, folder, table};
use crate::reading::read;
use serde::Deserialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

/// An export file and its expected results.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Export {
    file: String,
    /// The server's name and version.
    server: String,
    /// The export tool's name, version and command.
    tool: String,
    /// The bodies that the producer sent, in record order.
    bodies: Vec<Sent>,
    /// JSON Pointers (RFC 6901) into the `Reading`, with their expected values; `null` means absent.
    holds: BTreeMap<String, Value>,
}

/// The hash and length of a body as the producer sent it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Sent {
    sha256: Option<String>,
    length: Option<u64>,
    /// Why the export cannot preserve the bytes, if `sha256` is absent.
    why: Option<String>,
}

fn exports() -> Vec<Export> {
    table("exports/index.json")
}

#[test]
fn every_export_matches_what_its_producer_sent() {
    let mut wrong = String::new();
    for Export { file, bodies, holds, server, tool } in exports() {
        assert!(!server.is_empty() && !tool.is_empty(), "{file}");
        let reading = read(&std::fs::read(folder().join("exports").join(&file)).unwrap(), None);
        if reading.records.len() != bodies.len() || !reading.broken.is_empty() {
            writeln!(wrong, "{file}: {:?}, {:?}", reading.refusal, reading.broken).unwrap();
        }
        for (record, Sent { sha256, length, why }) in reading.records.iter().zip(&bodies) {
            assert_eq!(sha256.is_none(), why.is_some(), "{file}");
            let found = record.body().map_or((None, None), |body| (body.digest(), Some(body.length)));
            if found.0 != *sha256 || length.is_some() && found.1 != *length {
                writeln!(wrong, "{file}, record {}: {:?}", record.place.number, record.body).unwrap();
            }
        }
        wrong.push_str(&differences(&file, &serde_json::to_value(reading).unwrap(), &holds));
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}

#[test]
fn a_truncated_export_is_parsed_or_rejected() {
    for Export { file, .. } in exports() {
        let bytes = std::fs::read(folder().join("exports").join(&file)).unwrap();
        for end in (0..bytes.len()).step_by(7) {
            let reading = read(&bytes[..end], None);
            assert_eq!(reading.records.is_empty(), reading.refusal.is_some(), "{file} to {end}");
        }
    }
}

#[test]
fn every_file_is_in_the_index_once() {
    let listed: Vec<String> = exports().into_iter().map(|it| it.file).collect();
    let named: BTreeSet<String> = listed.iter().cloned().collect();
    assert_eq!(listed.len(), named.len());
    let there: BTreeSet<String> = std::fs::read_dir(folder().join("exports"))
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap())
        .filter(|name| !["index.json", "make"].contains(&name.as_str()))
        .collect();
    assert_eq!(there, named);
}
