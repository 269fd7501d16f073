//! Framing and bad replies. A request echoed back is a valid reply that changes nothing.

use codecheck::lifecycle::{Check, ErrorCode, Status, Verdict};

/// Answers the first batch with an edited echo.
fn after(edit: impl Fn(&str) -> String) -> Check {
    let mut check = Check::new();
    let batch = check.next_batch().unwrap();
    for byte in edit(&batch).bytes() {
        check.receive(&[byte]);
    }
    check.next_batch();
    check
}

#[test]
fn replies_may_have_a_bom_crlf_and_no_final_newline() {
    let report = after(|batch| format!("\u{feff}{}", batch.trim_end().replace('\n', "\r\n"))).report();
    assert_eq!((report.progress.calls, report.error, report.difference), (2, None, None));
    assert_eq!(report.verdict, Verdict::CouldNotCheck, "an unfinished check is not a pass");
}

#[test]
fn bad_replies_end_the_check() {
    for (code, mut check) in [
        (ErrorCode::MissingReply, after(|_| String::new())),
        (ErrorCode::MissingReply, after(|batch| batch.split_once('\n').unwrap().1.into())),
        (ErrorCode::StrayOutput, after(|batch| batch.repeat(2))),
        (ErrorCode::StrayOutput, after(|_| "ก".repeat(400))),
        (ErrorCode::StrayOutput, after(|_| r#"{"level":"info"}"#.into())),
        (ErrorCode::MalformedReply, after(|batch| batch.replace(r#""redrives":0,"#, ""))),
        (ErrorCode::BoundExceeded, after(|_| "x".repeat(70_000))),
        (ErrorCode::SyntaxError, after(|_| r#"{"error":{"code":"syntax_error","line":3}}"#.into())),
    ] {
        assert_eq!(check.report().error.map(|error| error.code), Some(code));
        assert_eq!((check.pending(), check.next_batch()), (0, None));
    }
}

#[test]
fn a_type_error_names_its_field() {
    let report = after(|batch| batch.replace(r#""redrives":0"#, r#""redrives":null"#)).report();
    assert_eq!(report.error.unwrap().detail, "redrives: invalid type: null, expected a 32-bit integer");
}

#[test]
fn a_wrong_constructor_is_a_difference() {
    let report = after(|batch| batch.replace(r#""redrives":0"#, r#""redrives":1"#)).report();
    assert_eq!(report.difference.unwrap().steps[0].differences[0].field, "redrives");
}

#[test]
fn no_invariant_holds_after_a_run_was_cut_short() {
    let mut check = Check::new();
    while let Some(batch) = check.next_batch() {
        check.receive(batch.replace("READY", "WAITING").as_bytes());
    }
    let report = check.report();
    assert_eq!(report.verdict, Verdict::BreaksInvariant);
    assert!(report.invariants.iter().all(|result| result.status != Status::Holds));
}
