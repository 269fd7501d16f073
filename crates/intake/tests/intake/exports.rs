//! Dead letters as real servers and tools print them: each body has the hash that its producer computed, or the reading says why not.

#![expect(
    clippy::disallowed_methods,
    reason = "the exports are read where they stand, so that a new file is tested too"
)]

use crate::pasted::{differences, folder, table};
use intake::{Content, read};
use serde::Deserialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

/// An export, and what whoever made it knows.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Export {
    file: String,
    /// Name and version.
    server: String,
    /// Name, version and command.
    tool: String,
    /// What the producer sent, in the order of the records.
    bodies: Vec<Sent>,
    /// Places in the reading (RFC 6901) and their values; `null` where nothing must be.
    holds: BTreeMap<String, Value>,
}

/// A body's bytes as the producer sent them.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Sent {
    sha256: Option<String>,
    length: Option<u64>,
    /// Why the export cannot hold them.
    why: Option<String>,
}

fn exports() -> Vec<Export> {
    table("exports/index.json")
}

#[test]
fn every_export_is_read_as_its_producer_knows_it() {
    let mut wrong = String::new();
    for Export { file, bodies, holds, server, tool } in exports() {
        assert!(!server.is_empty() && !tool.is_empty(), "{file}");
        let reading = read(&std::fs::read(folder().join("exports").join(&file)).unwrap(), None);
        if reading.records.len() != bodies.len() || !reading.broken.is_empty() {
            writeln!(wrong, "{file}: {:?}, {:?}", reading.refusal, reading.broken).unwrap();
        }
        for (record, Sent { sha256, length, why }) in reading.records.iter().zip(&bodies) {
            assert_eq!(sha256.is_none(), why.is_some(), "{file}");
            let found = match &record.body {
                Content::Body(body) => (body.sha256.as_ref(), Some(body.length)),
                Content::Absent(_) => (None, None),
            };
            if found.0 != sha256.as_ref() || length.is_some() && found.1 != *length {
                writeln!(wrong, "{file}, record {}: {:?}", record.place.number, record.body).unwrap();
            }
        }
        wrong.push_str(&differences(&file, &serde_json::to_value(reading).unwrap(), &holds));
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}

#[test]
fn an_export_cut_anywhere_is_read_or_refused() {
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
