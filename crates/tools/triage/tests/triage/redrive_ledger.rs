//! Tests the CSV ledger in the dialects that programs, spreadsheets and people write.

use triage::{Entry, Ledger};

fn entry(text: &str, id: &str) -> Option<Entry> {
    let (ledger, bad) = Ledger::read(text);
    assert_eq!(bad, [], "{text:?}");
    ledger.of(id)
}

#[test]
fn every_csv_dialect_gives_the_same_count() {
    for text in [
        "\"a\",2",
        "\"a\",\"2\",\"\"",
        "\"a\";\"2\"",
        "\"a\"\t2",
        "\"a\" \"2\"",
        " \"a\" , \"2\" ",
        "'a','2'",
        "“a”,2",
        "a|2",
        "a,2.0",
        "a,2.00E+00",
        "\u{feff}a,2",
        "b,1\ra,2\r",
        "sep=;\r\na;2;\r\n;;\r\n",
        "=\"a\",2",
        "operation_id,count\na,2",
        "Count,Note,Operation ID\n2,\"x, y\",a",
        "# it's a \"comment\n\n a   2 \na;1\n# a,9\n#a,9",
        ",a,; 2",
    ] {
        assert_eq!(entry(text, "a"), Some(Entry { redrives: 2, last: None }), "{text:?}");
    }
}

#[test]
fn ids_keep_their_special_characters() {
    for (text, id) in [
        ("#1042,2", "#1042"),
        ("#1042 2", "#1042"),
        ("#1042,2,yesterday", "#1042"),
        ("\"#1042\",2", "#1042"),
        ("order 12,2", "order 12"),
        ("\"a,b;c\",2", "a,b;c"),
        ("\"a\"\"b\",2", "a\"b"),
        ("a\"b,2", "a\"b"),
        ("a|b,2", "a|b"),
        ("ใบสั่ง ก\t2", "ใบสั่ง ก"),
    ] {
        assert_eq!(entry(text, id).map(|it| it.redrives), Some(2), "{text:?}");
    }
    assert_eq!(entry("#1042,2", "1042"), None);
}

#[test]
fn times_are_read_with_any_separator() {
    for time in
        ["2026-03-14T23:59:59Z", "\"2026-03-14 23:59:59+00\"", "2026/03/14 23:59", "2026-03-14", "1773532799"]
    {
        for text in [format!("a,1,{time}"), format!("a 1 {time}"), format!("last,id,count\n{time},a,1")] {
            assert_eq!(entry(&text, "a").unwrap().last, Some(1_773_532_799_000_000), "{text:?}");
        }
    }
}

#[test]
fn an_unreadable_line_is_named_and_does_not_swallow_the_next() {
    for line in [
        "\"a,1",
        "\"a,1\"",
        "a",
        "a,many",
        "a,about 1",
        "\"a\",\"about 1\"",
        "\u{1b}[31ma\u{1b}[0m,1",
        "a,-1",
        "a,1.5",
        "\"\",1",
        "a,1,03/04/2026",
        "Z\u{fffd}rich,1",
    ] {
        let (ledger, bad) = Ledger::read(&format!("# comment\r\n{line}\r\n\"b\",1"));
        assert_eq!(bad.iter().map(|it| it.line).collect::<Vec<_>>(), [2], "{line:?}");
        assert!(ledger.of("b").is_some(), "{line:?}");
    }
}
