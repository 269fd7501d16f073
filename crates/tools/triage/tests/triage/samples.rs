//! Tests parsing: each sample's hash and fields, the reported cases, and malformed or very large input.

#![expect(
    clippy::disallowed_methods,
    reason = "the samples are read from disk, so that a new file is tested too"
)]

use crate::pasted::{differences, folder, table};
use crate::reading::{Reading, read};
use proptest::prelude::{any, prop, prop_assert, prop_assert_eq, proptest};
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use triage::{Content, Flaw, Form, ReadErrorCode, System, WarningCode};

fn sample(file: &str) -> Vec<u8> {
    std::fs::read(folder().join("samples").join(file)).unwrap_or_else(|error| panic!("{file}: {error}"))
}

/// An input and its expected parse results.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Expected {
    /// The sample's file, or the name of the reported case.
    name: String,
    /// The input text. If both this and `fault` are absent, `name` is a file in `samples/`.
    paste: Option<String>,
    /// A file in `faults/`.
    fault: Option<String>,
    /// The system that the user selects, overriding detection.
    #[serde(default)]
    wanted: Option<System>,
    /// JSON Pointers (RFC 6901) into the `Reading`, with their expected values; `null` means absent.
    holds: BTreeMap<String, Value>,
    /// Codes that must be among the warnings of the first record.
    #[serde(default)]
    warns: Vec<String>,
}

fn check(expected: &[Expected]) {
    let mut wrong = String::new();
    for Expected { name, paste, fault, wanted, holds, warns } in expected {
        let bytes = match (paste, fault) {
            (Some(paste), _) => paste.as_bytes().to_vec(),
            (None, Some(fault)) => std::fs::read(folder().join("faults").join(fault)).unwrap(),
            (None, None) => sample(name),
        };
        let reading = serde_json::to_value(read(&bytes, *wanted)).unwrap();
        wrong.push_str(&differences(name, &reading, holds));
        let warnings = reading.pointer("/records/0/warnings").and_then(Value::as_array);
        for code in warns {
            if !warnings
                .is_some_and(|warnings| warnings.iter().any(|warning| warning["code"] == code.as_str()))
            {
                writeln!(wrong, "{name}: no warning {code}").unwrap();
            }
        }
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}

#[derive(Deserialize)]
struct Indexed {
    file: String,
    body_sha256: Option<String>,
    body_bytes: Option<u64>,
}

#[test]
fn every_sample_body_matches_its_indexed_hash_or_reports_a_loss() {
    for Indexed { file, body_sha256, body_bytes } in table::<Indexed>("samples/index.json") {
        let reading = read(&sample(&file), None);
        assert!(reading.broken.is_empty() && reading.refusal.is_none(), "{file}: {reading:?}");
        assert_eq!(reading.records.len(), 1, "{file}");
        match (&reading.records[0].body, body_sha256) {
            (Content::Body(body), Some(hash)) => {
                let found = body.digest().or(body.span_digest());
                assert_eq!((found, Some(body.length)), (Some(hash), body_bytes), "{file}");
                assert_eq!(body.digest().is_some(), body.loss.is_none(), "{file}");
            }
            (Content::Absent(absence), Some(_)) => panic!("{file}: {absence:?}"),
            (Content::Body(body), None) => {
                assert!(body.digest().is_none() && body.loss.is_some(), "{file}: {body:?}");
            }
            (Content::Absent(_), None) => {}
        }
    }
}

#[test]
fn every_sample_has_its_expected_fields() {
    let expected: Vec<Expected> = table("expected.json");
    check(&expected);
    let systems: Vec<Expected> = table("systems-read.json");
    let calls: Vec<Expected> = table("calls-read.json");
    let tested: Vec<&str> =
        expected.iter().chain(&systems).chain(&calls).map(|it| it.name.as_str()).collect();
    for Indexed { file, .. } in table("samples/index.json") {
        assert!(tested.contains(&file.as_str()), "{file} has no expectations");
    }
}

/// Covers reports of tools that changed a body, a timestamp or a count. Each case tests the kind of input, not just one value.
#[test]
fn reported_cases_parse_as_expected() {
    check(&table::<Expected>("cases.json"));
}

/// Regression cases for tool output that was misparsed.
#[test]
fn broker_regression_cases_parse_as_expected() {
    check(&table::<Expected>("brokers-read.json"));
}

/// Covers non-JSON text and systems other than the major brokers. Each row's name describes the failure that it guards against.
#[test]
fn other_formats_are_parsed_or_rejected_with_a_specific_code() {
    check(&table::<Expected>("systems-read.json"));
}

/// A call must be paired with its result wherever that is in the export. Otherwise a successful call would appear to have none.
#[test]
fn each_tool_call_has_its_own_result_or_none() {
    check(&table::<Expected>("calls-read.json"));
}

#[test]
fn every_read_error_has_a_message_in_each_language() {
    let rows: Vec<Expected> = table("systems-read.json");
    for language in ["en", "th"] {
        let file = folder().join(format!("../../crates/tools/report/messages/triage.{language}.json"));
        let words: Value = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();
        for code in rows.iter().filter_map(|row| row.holds.get("/refusal/code")?.as_str()) {
            assert!(words["refusal"][code].is_string(), "{language}: {code}");
        }
    }
}

#[test]
fn attempt_counts_are_never_read_as_redrive_counts() {
    for Indexed { file, .. } in table("samples/index.json") {
        let redrives = &read(&sample(&file), None).records[0].redrives;
        assert_eq!(redrives.known, None, "{file}");
    }
}

fn refused(bytes: &[u8]) -> (ReadErrorCode, u64) {
    let reading = read(bytes, None);
    assert!(reading.records.is_empty());
    let refusal = reading.refusal.unwrap_or_else(|| panic!("read: {bytes:?}"));
    (refusal.code, refusal.offset)
}

#[test]
fn invalid_input_is_rejected_with_a_code_and_offset() {
    assert_eq!(refused(b""), (ReadErrorCode::Empty, 0));
    assert_eq!(refused(b" \r\n\t"), (ReadErrorCode::Blank, 0));
    assert_eq!(refused(b"\xef\xbb\xbf "), (ReadErrorCode::Blank, 0));
    assert_eq!(refused(b"\x89PNG\r\n\x1a\n"), (ReadErrorCode::Picture, 0));
    assert_eq!(refused(b"PK\x03\x04rest"), (ReadErrorCode::Archive, 0));
    assert_eq!(refused(b"{\"a\":\"\xff\"}"), (ReadErrorCode::NotUtf8, 6));
    assert_eq!(refused(b"\xef\xbb\xbf{\"a\":\"\xc3\"}"), (ReadErrorCode::NotUtf8, 9));
    assert_eq!(refused(b"\xff\xfe{\0\x00\xd8}\0"), (ReadErrorCode::NotUtf16, 4));
    assert_eq!(refused(b"\xff\xfe{\0}"), (ReadErrorCode::NotUtf16, 4));
    assert_eq!(refused(b"[]"), (ReadErrorCode::NoRecords, 0));
    assert_eq!(refused(b"{\"Messages\": []}"), (ReadErrorCode::NoRecords, 0));
    assert_eq!(refused(b"\n{\"colour\": \"red\"}"), (ReadErrorCode::NotRecognized, 1));
    assert_eq!(refused(b"hello"), (ReadErrorCode::NotJson, 0));
    assert_eq!(refused(b"[1, 2]"), (ReadErrorCode::NotJson, 1));
}

#[test]
fn cr_line_endings_and_trailing_blank_lines_do_not_change_bodies() {
    let texts =
        ["ibm-mq-2-amqsbcg.txt", "kafka-connect-2-console-consumer.txt", "nservicebus-2-headers-text.txt"];
    for file in texts {
        let text = String::from_utf8(sample(file)).unwrap();
        let plain = read(text.as_bytes(), None).records;
        assert_eq!(read(text.replace('\n', "\r").as_bytes(), None).records, plain, "{file}");
        for ends in ["\n\n", "\r\n\r\n"] {
            let longer = read(format!("{text}{ends}").as_bytes(), None).records;
            assert_eq!((longer.len(), &longer[0].body), (plain.len(), &plain[0].body), "{file}");
        }
    }
}

#[test]
fn a_byte_order_mark_or_utf16_does_not_change_the_records() {
    let text = String::from_utf8(sample("sqs-1-standard.json")).unwrap();
    let plain = read(text.as_bytes(), None);
    let marked = [b"\xef\xbb\xbf", text.as_bytes()].concat();
    let little: Vec<u8> =
        [0xfeff].into_iter().chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect();
    let big: Vec<u8> = [0xfeff].into_iter().chain(text.encode_utf16()).flat_map(u16::to_be_bytes).collect();
    for other in [marked, little, big] {
        let other = read(&other, None);
        assert_ne!(other.encoding, plain.encoding);
        assert_eq!(other.records, plain.records);
    }
}

/// `count` SQS messages, each as its own JSON string.
fn messages(count: usize) -> Vec<String> {
    (0..count)
        .map(|n| {
            format!(r#"{{"MessageId":"m-{n}","Body":"{{\"operation_id\":\"op-{n}\"}}","Attributes":{{}}}}"#)
        })
        .collect()
}

fn operations(reading: &Reading) -> Vec<&str> {
    reading.records.iter().map(|record| record.operations[0].value.as_str()).collect()
}

#[test]
fn every_json_layout_gives_the_same_records() {
    let pieces = messages(3);
    for (form, text) in [
        (Form::JsonArray, format!("[{}]", pieces.join(","))),
        (Form::JsonWrapped, format!("{{\"Messages\":[{}]}}", pieces.join(",\n"))),
        (Form::JsonLines, pieces.join("\n")),
        (Form::JsonLines, pieces.join("\r\n\r\n")),
        (Form::JsonConcatenated, pieces.join("\n").replace("\"Body\"", "\n  \"Body\"")),
        (Form::JsonLines, pieces.join("")),
        (Form::JsonLines, pieces.join(",\n")),
    ] {
        let reading = read(text.as_bytes(), None);
        assert_eq!(reading.form, Some(form), "{text}");
        assert_eq!(operations(&reading), ["op-0", "op-1", "op-2"], "{text}");
        for record in &reading.records {
            let start = usize::try_from(record.place.offset).unwrap();
            let span = &text[start..start + usize::try_from(record.place.length).unwrap()];
            assert!(span.starts_with('{') && span.ends_with('}'), "{span}");
            let line = text[..start].matches('\n').count() + 1;
            assert_eq!(usize::try_from(record.place.line).unwrap(), line);
        }
    }
}

#[test]
fn a_malformed_record_does_not_affect_the_others() {
    type Spoil = fn(&str) -> String;
    let ways: [(&str, Spoil); 7] = [
        ("cut short", |text| text[..text.len() / 2].to_owned()),
        ("no closing brace", |text| text[..text.len() - 1].to_owned()),
        ("a stray word", |text| text.replace("\"Attributes\":", "\"Attributes\": oops ")),
        ("a line break in a string", |text| text.replace("op-", "op\n-")),
        ("no comma", |text| text.replace(",\"Body\"", "\"Body\"")),
        ("a bad escape", |text| text.replace("op-", "\\x-")),
        ("not an object", |_| "17".to_owned()),
    ];
    for (way, spoil) in ways {
        let mut pieces = messages(38);
        pieces[12] = spoil(&pieces[12]);
        let good: Vec<String> = (0..38).filter(|n| *n != 12).map(|n| format!("op-{n}")).collect();
        for (form, text) in [
            ("array", format!("[{}]", pieces.join(","))),
            ("array of lines", format!("[\n  {}\n]\n", pieces.join(",\n  "))),
            ("answer", format!("{{\n  \"Messages\": [\n    {}\n  ]\n}}\n", pieces.join(",\n    "))),
            ("lines", pieces.join("\n")),
        ] {
            let reading = read(text.as_bytes(), None);
            assert_eq!(operations(&reading), good, "{way}, {form}");
            let [broken] = reading.broken[..] else { panic!("{way}, {form}: {:?}", reading.broken) };
            assert_eq!(broken.place.number, 13, "{way}, {form}");
            let start = usize::try_from(broken.place.offset).unwrap();
            assert_eq!(text.find(&pieces[12]), Some(start), "{way}, {form}");
        }
    }
}

#[test]
fn a_record_with_invalid_base64_loses_only_its_body() {
    let good = String::from_utf8(sample("rabbitmq-2-get-base64.json")).unwrap();
    let bad = good.replace("CgdzaHAt", "!!!!");
    let reading = read(format!("{good}\n{bad}\n{good}").as_bytes(), None);
    let have_bodies: Vec<bool> = reading.records.iter().map(|record| record.body().is_some()).collect();
    assert_eq!(have_bodies, [true, false, true]);
}

#[test]
fn invalid_utf8_affects_only_the_field_that_contains_it() {
    let record = |offset: u8, payload: &[u8]| {
        let head = format!("{{\"topic\":\"t\",\"partition\":0,\"offset\":{offset},\"payload\":\"");
        [head.as_bytes(), payload, b"\"}\n"].concat()
    };
    let text = [record(0, b"a"), record(1, b"\x80\xff"), record(2, "\u{fffd}".as_bytes()), record(3, b"b")];
    let reading = read(&text.concat(), None);
    assert_eq!((reading.broken.as_slice(), reading.refusal), (&[][..], None));
    let exact: Vec<bool> = reading.records.iter().map(|it| it.body().unwrap().digest().is_some()).collect();
    assert_eq!(exact, [true, false, false, true]);
    let header = b"{\"topic\":\"t\",\"partition\":0,\"offset\":1,\"headers\":\
        [\"kafka_dlt-original-offset\",\"\\u0000\\u0000\\u0000\\u0000\\u0000\xf0\x90\x80\"],\"payload\":\"a\"}";
    let record = &read(header, None).records[0];
    assert_eq!(record.warnings[0].code, WarningCode::HeaderNotReadable);
    assert!(record.body().unwrap().digest().is_some());
}

#[test]
fn an_unrecognized_record_is_listed_as_broken() {
    let mut pieces = messages(3);
    pieces[1] = r#"{"colour":"red"}"#.to_owned();
    let reading = read(pieces.join("\n").as_bytes(), None);
    assert_eq!(operations(&reading), ["op-0", "op-2"]);
    assert_eq!((reading.broken[0].flaw, reading.broken[0].place.line), (Flaw::NotRecognized, 2));
}

fn sqs_with_body(body: &str) -> String {
    format!("{{\"MessageId\":\"m\",\"Body\":{}}}", serde_json::to_string(body).unwrap())
}

#[test]
fn deep_or_large_bodies_are_read_intact_without_stack_overflow() {
    let deep = format!("{}1{}", "{\"a\":[".repeat(100), "]}".repeat(100));
    let deeper = format!("{}1{}", "[".repeat(200_000), "]".repeat(200_000));
    let long = format!("{{\"text\":\"{}\",\"operation_id\":\"x\"}}", "ก".repeat(5 << 20));
    for body in [deep, deeper, long, "x".repeat(13_500), "y".repeat(1 << 20)] {
        let reading = read(sqs_with_body(&body).as_bytes(), None);
        assert_eq!(reading.records[0].body().unwrap().bytes, body.as_bytes());
    }
    let nested = format!("{}{}", "{\"a\":".repeat(200_000), "}".repeat(200_000));
    assert_eq!(refused(nested.as_bytes()).0, ReadErrorCode::BrokenJson);
}

#[test]
fn ten_thousand_records_are_read_one_by_one() {
    let reading = read(messages(10_000).join("\n").as_bytes(), None);
    assert_eq!(reading.records.len(), 10_000);
    assert_eq!(reading.records[9_999].place.line, 10_000);
}

/// These inputs would take hours if the parser scanned to the end of the text for each malformed record.
#[test]
fn parsing_only_malformed_records_terminates() {
    for piece in [
        "{\"a\":\n",
        "[{\"a\":",
        "{\"Messages\":[{\n",
        "{\"a\": \"\n",
        "[[[[",
        "{\"a\":[{\"b\":\"},{",
        "{\"MessageId\":1,\"Body\": oops},",
    ] {
        for before in ["", "["] {
            let reading = read(format!("{before}{}", piece.repeat(50_000)).as_bytes(), None);
            assert!(reading.records.is_empty());
        }
    }
}

fn samples() -> Vec<(String, Vec<u8>)> {
    table::<Indexed>("samples/index.json").into_iter().map(|it| (it.file.clone(), sample(&it.file))).collect()
}

/// Every system: those detected in the samples, and those whose exports are in other folders.
fn formats() -> Vec<System> {
    let mut formats: Vec<System> =
        samples().iter().map(|(_, bytes)| read(bytes, None).records[0].system).collect();
    formats.extend([
        System::Sns,
        System::AiSdk,
        System::LangChain,
        System::OpenTelemetry,
        System::PydanticAi,
    ]);
    formats.sort_unstable();
    formats.dedup();
    formats
}

#[test]
fn selecting_a_system_matches_detection_and_yields_no_other_system() {
    let formats = formats();
    assert_eq!(formats.len(), System::ALL.len());
    for (file, bytes) in samples() {
        let plain = read(&bytes, None);
        for format in &formats {
            let named = read(&bytes, Some(*format));
            if plain.records[0].system == *format {
                assert_eq!(named, plain, "{file}");
            }
            for record in &named.records {
                assert_eq!(record.system, *format, "{file}");
            }
        }
    }
}

#[test]
fn a_truncated_sample_is_parsed_or_rejected() {
    for (file, bytes) in samples() {
        for end in (0..bytes.len()).step_by(7) {
            let reading = read(&bytes[..end], None);
            assert_eq!(reading.records.is_empty(), reading.refusal.is_some(), "{file} to {end}");
        }
    }
}

proptest! {
    #[test]
    fn arbitrary_bytes_never_panic(bytes in prop::collection::vec(any::<u8>(), 0..200)) {
        let reading = read(&bytes, None);
        prop_assert_eq!(reading.records.is_empty(), reading.refusal.is_some());
    }

    #[test]
    fn a_one_character_edit_never_panics(
        which in any::<prop::sample::Index>(),
        at in any::<prop::sample::Index>(),
        character in "[\\\\\"{}\\[\\],:a0 \t\nก]",
    ) {
        let samples = samples();
        let (_, bytes) = which.get(&samples);
        let mut text = String::from_utf8(bytes.clone()).unwrap();
        let at = at.index(text.len());
        if text.is_char_boundary(at) && text.is_char_boundary(at + 1) {
            text.replace_range(at..=at, &character);
        }
        let reading = read(text.as_bytes(), None);
        prop_assert_eq!(reading.records.is_empty(), reading.refusal.is_some());
    }

    #[test]
    fn any_text_body_round_trips(body in ".*") {
        let reading = read(sqs_with_body(&body).as_bytes(), None);
        prop_assert_eq!(&reading.records[0].body().unwrap().bytes, body.as_bytes());
        prop_assert!(reading.records[0].body().unwrap().is_exact);
    }
}

#[test]
fn repeated_warnings_are_capped_per_code() {
    let deaths = vec![r#"{"count":"x"}"#; 5_000].join(",");
    let paste = format!(
        r#"{{"payload":"{{}}","payload_encoding":"string","properties":{{"headers":{{"x-death":[{deaths}]}}}}}}"#
    );
    let warnings = &read(paste.as_bytes(), None).records[0].warnings;
    let of = |code| warnings.iter().filter(|warning| warning.code == code).count();
    assert_eq!(of(WarningCode::NotACount), 16);
    // Later warnings with other codes are still reported.
    assert_eq!(of(WarningCode::CountRestartsOnRepublish), 1);
}
