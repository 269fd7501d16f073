//! The messages are complete in both languages, and users' text stays text in every format.

#![expect(clippy::disallowed_methods, reason = "the test reads the message files")]

use regex_lite::Regex;
use report::{Color, CsvWriter, Options, Table, interpolate, markdown, printable, write_json};
use serde_json::Value;
use std::collections::BTreeSet;

/// The keys, with each message replaced by its placeholders.
fn shape(value: &Value, placeholder: &Regex) -> Value {
    if let Value::Object(members) = value {
        return members.iter().map(|(key, value)| (key, shape(value, placeholder))).collect();
    }
    placeholder
        .find_iter(&value.to_string())
        .map(|it| it.as_str())
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect()
}

#[test]
fn both_languages_have_the_same_keys_and_placeholders() {
    let placeholder = Regex::new(r"\{\w+\}").unwrap();
    let read =
        |path: &str| shape(&serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap(), &placeholder);
    for entry in std::fs::read_dir("messages").unwrap() {
        let path = entry.unwrap().path().display().to_string();
        assert_eq!(read(&path), read(&path.replace(".en.", ".th.")), "{path}");
    }
}

#[test]
fn personal_data_and_secrets_are_redacted() {
    let mut exact = Options::default();
    exact.redact = false;
    for (value, shown) in [
        ("mail to reader+x@example.invalid failed", "mail to [e-mail hidden] failed"),
        ("สมชาย@ตัวอย่าง.ไทย", "[e-mail hidden]"),
        ("card 4111 1111 1111 1111 declined", "card [card number hidden] declined"),
        ("5500-0000-0000-0004", "[card number hidden]"),
        ("GB82 WEST 1234 5698 7654 32", "[account number hidden]"),
        ("DE89370400440532013000", "[account number hidden]"),
        ("1-1017-00207-36-6", "[identity number hidden]"),
        ("1101700207366", "[identity number hidden]"),
        ("+66 81 234 5678", "[phone number hidden]"),
        ("โทร 081-234-5678", "โทร [phone number hidden]"),
        ("password=hunter2&x=1", "password=[secret hidden]&x=1"),
        ("{\"token\":\"abc def\",\"a\":1}", "{\"token\":[secret hidden],\"a\":1}"),
        ("api-key: 'a b'", "api-key: [secret hidden]"),
        ("Authorization: Bearer abcdef1234567890", "Authorization: Bearer [secret hidden]"),
        ("eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln", "[secret hidden]"),
        ("AKIAIOSFODNN7EXAMPLE", "[secret hidden]"),
        ("https://user:pw@host/x", "https://[secret hidden]@host/x"),
        (
            "several: reader@example.invalid, 4111111111111111",
            "several: [e-mail hidden], [card number hidden]",
        ),
        ("PGPASSWORD=x1 psql", "PGPASSWORD=[secret hidden] psql"),
        ("0812345678,0812345679", "[phone number hidden],[phone number hidden]"),
        ("refund:user@example.com", "refund:[e-mail hidden]"),
    ] {
        assert_eq!(Options::default().display(value), shown);
        assert_eq!(exact.display(value), value);
    }
}

#[test]
fn ids_times_hashes_and_errors_are_kept() {
    for value in [
        "pay-7f31",
        "4111111111111112",
        "GB82 WEST 1234 5698 7654 33",
        "1101700207367",
        "1773489600000",
        "9007199254740993",
        "order 140991 timed out",
        "arn:aws:sqs:eu-west-1:000000000000:payments",
        "2026-03-14T12:00:00Z",
        "5f0c9a57-2b1e-4f6a-9d7b-0c5e6a1f4e21",
        "f46ac602d992e3a1fca4cf15cfbd9e6d9ddcca4b7a4615919d22bc356ecc14a5",
        "451 4.7.1 try again later",
        "Net::ReadTimeout with #<TCPSocket:(closed)>",
    ] {
        assert_eq!(Options::default().display(value), value);
    }
}

#[test]
fn long_values_are_truncated() {
    for piece in ["a", "1", "1 ", "a@", "token:", "AB12", "://a:", "eyJ", "ก", "😀"] {
        assert!(Options::default().display(&piece.repeat(100_000)).chars().count() <= 301);
    }
}

#[test]
fn no_format_passes_control_characters_or_markup() {
    let value = "=a\u{1b}\u{9b}\u{202e}|`";
    assert_eq!(printable(value), r"=a\u{1b}\u{9b}\u{202e}|`");
    assert_eq!(
        markdown::table(&[vec![markdown::code(value)]]),
        "| `` =a\\u{1b}\\u{9b}\\u{202e}\\|` `` |\n|---|\n"
    );
    assert_eq!(interpolate("{a} {b}", &[("a", &"{b}"), ("b", &1)]), "{b} 1");

    let (mut csv, mut json) = (Vec::new(), Vec::new());
    let mut writer = CsvWriter::new(&mut csv);
    writer.row([value, "a\"b"]).unwrap();
    writer.finish().unwrap();
    assert_eq!(csv, b"\"'=a\\u{1b}\\u{9b}\\u{202e}|`\",\"a\"\"b\"\r\n");
    write_json(&value, false, &mut json).unwrap();
    assert!(json.trim_ascii_end().iter().all(u8::is_ascii_graphic));
    assert_eq!(serde_json::from_slice::<String>(&json).unwrap(), value);
}

#[test]
fn thai_and_colored_cells_line_up() {
    let (mut options, mut table) = (Options::default(), Table::default());
    options.color = true;
    table.row([&options.paint(Color::Yellow, "HOLD"), "a"]);
    table.row(["หยุดไว้", "b"]);
    assert_eq!(table.to_string(), "\u{1b}[33mHOLD\u{1b}[0m   a\nหยุดไว้  b\n");
}
