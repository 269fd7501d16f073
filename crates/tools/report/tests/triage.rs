//! Dead-letter triage from inputs to each report format.

#![cfg(feature = "triage")]
#![expect(clippy::disallowed_methods, reason = "it reads the sample exports")]

use report::{Format, Language};
use serde_json::{Value, json};
use std::path::Path;
use triage::{Analysis, Input, Ledger, Options, ReadErrorCode, Reason, Terms, WarningCode, analyze};

const FORMATS: [Format; 4] = [Format::Text, Format::Markdown, Format::Csv, Format::Json];

fn options() -> Options {
    let terms = json!({
        "now": "2026-03-14T12:00:00Z", "operation": "body.operation_id", "ttl": "30d", "budget": 1, "redrives": 0,
        "who": "on-call", "source": "INC-1", "dead": true, "approved": true, "fixed": true,
        "schema_supported": true, "effect-known": "yes",
    });
    serde_json::from_value(json!({ "terms": terms })).unwrap()
}

fn inputs<'a>(exports: &[&'a str]) -> Vec<Input<'a>> {
    exports.iter().zip(["a", "b", "c"]).map(|(text, name)| Input::new(name, text.as_bytes())).collect()
}

fn render(analysis: &Analysis<'_>, format: Format, options: report::Options) -> String {
    let mut output = Vec::new();
    report::triage::write(analysis, format, &options, &mut output).unwrap();
    String::from_utf8(output).unwrap()
}

fn reasons(analysis: &Analysis<'_>) -> Vec<Option<Reason>> {
    analysis.rows().iter().map(|row| row.stopped().map(|(_, reason)| reason)).collect()
}

const SQS: &str = include_str!("../../../../tests/triage/samples/sqs-1-standard.json");

fn bare_message(operation: &str) -> String {
    json!({ "MessageId": "m-1", "Body": json!({ "operation_id": operation }).to_string() }).to_string()
}

#[test]
fn every_code_has_a_sentence() {
    let reasons = Reason::ALL.iter().map(|it| ("why", it.id()));
    let warnings = WarningCode::ALL.iter().map(|it| ("caution", it.as_str()));
    let refusals = ReadErrorCode::ALL.iter().map(|it| ("refusal", it.as_str()));
    for (kind, code) in reasons.chain(warnings).chain(refusals) {
        assert!(
            Language::ALL.iter().all(|it| report::triage::sentence(kind, code, *it).is_some()),
            "{kind}.{code}"
        );
    }
}

#[test]
fn each_row_agrees_with_its_reread_message() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/triage");
    let mut checked = 0;
    for entry in
        ["samples", "exports", "faults", "redrives"].iter().flat_map(|it| root.join(it).read_dir().unwrap())
    {
        let path = entry.unwrap().path();
        let Ok(bytes) = std::fs::read(&path) else { continue };
        let inputs = [Input::new("a", SQS.as_bytes()), Input::new("b", &bytes)];
        let Ok(mut analysis) = analyze(&inputs, &options()) else { continue };
        for (index, row) in analysis.rows().iter().enumerate() {
            let detail = analysis.message(index).unwrap();
            let stopped = detail.verdict.gates.iter().find(|it| Some(it.gate) == detail.verdict.stopped);
            assert_eq!(row.stopped(), stopped.map(|it| (it.gate, it.reason)), "{path:?}");
            assert_eq!(row.operation(), detail.verdict.operation.as_deref(), "{path:?}");
            assert_eq!(row.sha256(), detail.message.body().and_then(triage::Body::digest), "{path:?}");
        }
        let note = render(&analysis, Format::Markdown, report::Options::default());
        let headings = note.lines().filter(|line| line.starts_with("### "));
        let listed: usize = headings.map(|it| it.rsplit(' ').nth(1).unwrap().parse::<usize>().unwrap()).sum();
        assert_eq!(listed, reasons(&analysis).iter().flatten().count(), "{path:?}");
        assert!(render(&analysis, Format::Text, report::Options::default()).starts_with("Amazon SQS"));
        for number in analysis.rows().iter().map(|row| row.place().number).take(20).collect::<Vec<_>>() {
            analysis.select(Some(number)).unwrap();
            let note = render(&analysis, Format::Markdown, report::Options::default());
            assert_eq!(note.matches("- **Operation ID**").count(), 1, "{path:?}");
        }
        checked += 1;
    }
    assert!(checked > 100, "{checked}");
}

#[test]
fn several_files_are_one_batch() {
    let mut analysis = analyze(&inputs(&[SQS, SQS, r#"{"Messages":[]}"#]), &options()).unwrap();
    assert_eq!(reasons(&analysis), [None, Some(Reason::SecondCopy)]);
    assert_eq!(report::triage::body(&analysis, Language::En).unwrap_err().code(), "needs_letter");
    analysis.select(Some(2)).unwrap();
    assert!(render(&analysis, Format::Markdown, report::Options::default()).contains("message 2, `b:"));
    assert_eq!(report::triage::command(&analysis, Language::En).unwrap_err().code(), "no_resend");
    let error = analyze(&inputs(&[SQS, "a shopping list"]), &options()).unwrap_err();
    assert_eq!((error.code(), error.file()), ("refused", Some("b")));
    assert_eq!(analyze(&[], &options()).unwrap_err().code(), "refused");
}

#[test]
fn a_tool_call_that_succeeded_in_another_file_is_held() {
    let run = |id: &str, is_error: bool| {
        let call = json!({ "type": "tool_use", "id": id, "name": "refund", "input": { "order": 7 } });
        let result =
            json!({ "type": "tool_result", "tool_use_id": id, "is_error": is_error, "content": "x" });
        json!([{ "role": "assistant", "content": [call] }, { "role": "user", "content": [result] }])
            .to_string()
    };
    for succeeded in [true, false] {
        let (first, second) = (run("toolu_1", true), run("toolu_2", !succeeded));
        let analysis = analyze(&inputs(&[&first, &second]), &options()).unwrap();
        assert_eq!(reasons(&analysis)[0] == Some(Reason::SecondCopy), succeeded);
    }
}

#[test]
fn an_unreadable_ledger_holds_the_message() {
    let mut options = options();
    let mut analysis = analyze(&inputs(&[SQS]), &options).unwrap().into_owned();
    options.ledger = Some(Ledger::read("nonsense").0);
    analysis.update(&options).unwrap();
    assert_eq!(reasons(&analysis), [Some(Reason::LedgerUnreadable)]);
}

#[test]
fn every_format_has_warnings_and_unreadable_records() {
    let export = format!("{}\n{{\"MessageId\":", bare_message("pay-1"));
    let analysis = analyze(&inputs(&[&export]), &options()).unwrap();
    for format in FORMATS {
        let text = render(&analysis, format, report::Options::default());
        for (kind, code) in [("caution", "attributes_missing"), ("flaw", "ends_too_early")] {
            let sentence = report::triage::sentence(kind, code, Language::En).unwrap();
            assert!(text.contains(code) || text.contains(sentence), "{text}");
        }
    }
}

#[test]
fn notes_are_redacted_and_no_format_has_control_characters() {
    let id = "refund:user@example.com \u{1b}[2J\u{9b}\u{202e}";
    let export = bare_message(id);
    let analysis = analyze(&inputs(&[&export]), &options()).unwrap();
    let mut options = report::Options::default();
    for redact in [false, true] {
        options.redact = redact;
        for format in FORMATS {
            let text = render(&analysis, format, options);
            let is_exact = !redact || matches!(format, Format::Csv | Format::Json);
            assert_eq!(text.contains("user@example.com"), is_exact, "{text}");
            assert!(!text.contains(['\u{1b}', '\u{9b}', '\u{202e}']), "{text:?}");
        }
    }
    let json: Value = serde_json::from_str(&render(&analysis, Format::Json, options)).unwrap();
    assert_eq!(json["letters"][0]["decision"]["operation"], id);
    assert_eq!(
        (&json["decision"]["operation"], &json["record"]),
        (&json!(id), &json["letters"][0]["record"])
    );
}

#[test]
fn an_invalid_term_has_a_code_a_line_and_a_sentence() {
    for (term, code) in [
        (r#""ttl": "99999999d""#, "not_a_duration"),
        (r#""tll": "1d""#, "no_such_option"),
        (r#""ttl": {}"#, "bad_terms"),
        (r#""ttl" 1"#, "bad_terms"),
        (r#""budget": -1"#, "not_a_number"),
        (r#""now": "soon""#, "not_a_moment"),
        (r#""system": "mail""#, "no_such_system"),
        (r#""fixed": true"#, "needs_who"),
        (r#""who": "a", "fixed": "maybe""#, "not_yes_or_no"),
        (r#""who": "a", "encoding": "hex""#, "not_an_encoding"),
    ] {
        let file = format!("\u{feff}{{\"source\": \"ttl\",\n{term}}}");
        let result = Terms::parse(Input::new("terms.json", file.as_bytes())).and_then(|terms| {
            let mut options = Options::default();
            options.terms = terms;
            options.validate()
        });
        let error = result.unwrap_err();
        assert_eq!((error.code(), error.file(), error.line()), (code, Some("terms.json"), Some(2)));
        assert!(Language::ALL.iter().all(|it| report::triage::error(&error, *it).contains(error.detail())));
    }
}
