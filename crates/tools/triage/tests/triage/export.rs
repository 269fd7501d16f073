//! Tests the streaming `Export` reader.

#![expect(clippy::disallowed_methods, reason = "the tests read sample files")]

use std::fs;
use std::path::{Path, PathBuf};
use triage::{Export, Flaw, ReadErrorCode, System};

const FIRST: &str = r#"{"MessageId":"m-1","Body":"one"}"#;
const SECOND: &str = r#"{"MessageId":"m-2","Body":"two"}"#;

fn samples() -> Vec<(PathBuf, Vec<u8>)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/triage");
    let entries = ["samples", "exports", "faults", "redrives"]
        .into_iter()
        .flat_map(|folder| fs::read_dir(root.join(folder)).unwrap());
    let paths = entries.map(|entry| entry.unwrap().path()).filter(|path| path.is_file());
    let samples: Vec<_> = paths.map(|path| (path.clone(), fs::read(path).unwrap())).collect();
    assert!(samples.len() > 100);
    samples
}

/// Each record's number with its body or flaw.
fn bodies(text: &str) -> Vec<(u32, Result<String, Flaw>)> {
    let export = Export::open(text.as_bytes(), None).unwrap();
    let bodies = export.messages().map(|result| match result {
        Ok(message) => (
            message.place.number,
            Ok(message.body().and_then(|body| body.text()).unwrap_or_default().to_owned()),
        ),
        Err(broken) => (broken.place.number, Err(broken.flaw)),
    });
    bodies.collect()
}

#[test]
fn every_message_can_be_read_again() {
    for (path, bytes) in samples() {
        let export = Export::open(&bytes, None).unwrap();
        for message in export.messages().flatten() {
            assert_eq!(export.message_at(message.place).as_ref(), Some(&message), "{path:?}");
        }
    }
}

#[test]
fn a_fence_or_comment_around_any_sample_changes_no_number_or_body() {
    for (path, bytes) in samples() {
        let Ok(text) = String::from_utf8(bytes) else { continue };
        let expected = bodies(&text);
        if text.starts_with('\u{feff}') || expected.iter().any(|(_, body)| body.is_err()) {
            continue;
        }
        let fenced = format!("```text\n{}\n```\n", text.strip_suffix('\n').unwrap_or(&text));
        for wrapped in [format!("# orders\n{text}"), format!("# orders\n{fenced}"), fenced] {
            assert_eq!(bodies(&wrapped), expected, "{path:?}");
        }
    }
}

#[test]
fn text_between_records_is_skipped_and_no_record_is_lost() {
    for text in [
        format!("{FIRST}\n# retried\n// twice\n{SECOND}\n# end"),
        format!("[\n// first\n{FIRST},\n# second\n{SECOND}]"),
        format!("```json\n{FIRST}\n```\nand\n```\n{SECOND}\n```"),
        format!("```json\n{FIRST}\n```\n{SECOND}"),
        format!(r#"{{"Messages":[{FIRST}],"ResponseMetadata":{{"RetryAttempts":0}}}}{SECOND}"#),
        format!(r#"{{"Messages":[{FIRST}],"Messages":[{SECOND}]}}"#),
        format!(r#"{{"total":1,"items":[{FIRST}],"next":null}}{SECOND}"#),
    ] {
        assert_eq!(bodies(&text), [(1, Ok("one".into())), (2, Ok("two".into()))], "{text}");
    }
}

#[test]
fn only_a_whole_line_is_a_comment() {
    let expected = [(1, Ok("one".into())), (2, Err(Flaw::NotJson)), (3, Ok("two".into()))];
    assert_eq!(bodies(&format!("[{FIRST},#x,{SECOND}]")), expected);
    let error = Export::open(b"# orders", None).unwrap().messages().finish().unwrap_err();
    assert_eq!(error.code, ReadErrorCode::NotJson);
}

#[test]
fn utf16_without_a_byte_order_mark_is_refused() {
    for unit in [u16::to_le_bytes, u16::to_be_bytes] {
        let bytes: Vec<u8> = FIRST.encode_utf16().flat_map(unit).collect();
        assert_eq!(Export::open(&bytes, None).err().map(|it| it.code), Some(ReadErrorCode::NotUtf16));
    }
}

#[test]
fn an_error_has_a_code_and_a_line() {
    let text = b"```\n{\"MessageId\":\"m-1\",\n\"Body\":NaN}\n```";
    let error = Export::open(text, None).unwrap().messages().finish().unwrap_err();
    assert_eq!((error.code, error.line, error.offset), (ReadErrorCode::BrokenJson, 3, 31));
}

#[test]
fn every_system_has_one_reader() {
    for system in System::ALL {
        assert_eq!(System::all().filter(|it| it == system).count(), 1, "{system}");
    }
}
