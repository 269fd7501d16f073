//! Reports, ledgers and terms as people save them are read correctly, or refused with the cause.

use super::Run;
use super::charges::{Charges, reasons};
use std::fmt::Write as _;

const BY_STATUS: [[&str; 3]; 3] = [
    ["provider.status", "charged", "happened"],
    ["provider.status", "declined", "none"],
    ["has_row.provider", "no", "none"],
];

/// A Thai word in Windows-874.
const THAI: &[u8] = b"\xca\xc1\xaa\xd2\xc2";

fn saved(folder: &str, flags: &str) -> Run {
    Run::new(&format!("saved/{folder}"), &format!("export.json --terms terms.json {flags}"), &[])
}

fn two_charges(report: impl AsRef<[u8]>) -> Charges {
    Charges::new(&["op-1", "op-2"]).with_report(report).with_rules(&BY_STATUS)
}

/// Puts the Thai word in place of each `*`.
fn in_windows_874(text: &str) -> Vec<u8> {
    text.split('*').map(str::as_bytes).collect::<Vec<_>>().join(THAI)
}

#[test]
fn terms_in_a_windows_encoding_are_refused() {
    saved("terms-windows-874", "").assert_prints(2, &["not_utf8", "terms.json:15", "Windows-874"]);
}

#[test]
fn a_report_whose_unused_column_is_in_a_windows_encoding_is_read() {
    assert_eq!(
        reasons(&saved("report-windows-874", "--join provider.csv --json")),
        ["effect_happened", "sent"]
    );
    let charges = two_charges(in_windows_874("id,status,*,*\nop-1,charged,*,1\nop-2,declined,*,2\n"));
    assert_eq!(reasons(&charges.run("--json")), ["effect_happened", "sent"]);
}

#[test]
fn an_unreadable_column_is_not_proposed_as_the_outcome() {
    let charges = Charges::new(&["op-1"]).with_report(in_windows_874("id,customer\nop-1,*\n"));
    assert_eq!(charges.run("--json").json()["joins"][0]["outcome_path"], "has_row.provider");
}

#[test]
fn a_report_whose_ids_or_statuses_are_in_a_windows_encoding_is_refused() {
    for (report, line) in [
        ("id,status\nop-1,declined\nop-2*,charged\n", 3),
        ("id,status\nop-1,*\nop-2,declined\n", 2),
        ("id,*\nop-1,charged\n", 1),
    ] {
        let place = format!("provider.csv:{line}");
        two_charges(in_windows_874(report)).run("").assert_prints(2, &["not_utf8", &place, "Windows-874"]);
    }
}

#[test]
fn utf16_without_a_byte_order_mark_is_refused_in_each_file() {
    let utf16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
    let report = "id,status\nop-1,charged\n";
    for (name, text) in
        [("provider.csv", report), ("ledger.csv", "op-1,1\n"), ("terms.json", "{\"ttl\": \"3d\"}")]
    {
        let charges = two_charges(report).with_file("ledger.csv", "").with_file(name, utf16(text));
        charges.run("--ledger ledger.csv").assert_prints(2, &["not_utf8", name, "UTF-16"]);
    }
}

#[test]
fn a_ledger_in_a_windows_encoding_is_read_if_its_ids_are_intact() {
    let run = |ledger| {
        let charges = Charges::new(&["op-1", "op-2"]).with_file("ledger.csv", in_windows_874(ledger));
        charges.run("--effect-known --ledger ledger.csv --json")
    };
    assert_eq!(reasons(&run("operation_id,redrives,*\nop-1,1,*\n")), ["already_redriven", "sent"]);
    run("operation_id,redrives\nop-1*,1\n").assert_prints(2, &["not_utf8", "ledger.csv:2", "Windows-874"]);
}

#[test]
fn a_stray_quote_that_hides_a_row_is_refused() {
    saved("report-stray-quotes", "--join provider.csv").assert_prints(2, &["stray_quote", "provider.csv:3"]);
    let ditto_marks = "id,status,note\nop-0,declined,rush\nop-1,declined,\"\nop-2,charged,\"\n";
    two_charges(ditto_marks).run("").assert_prints(2, &["stray_quote", "provider.csv:3"]);
}

#[test]
fn a_note_of_several_lines_is_one_cell() {
    let report = "id,status,note\nop-1,charged,\"Called twice,\nsee the ticket\"\nop-2,declined,\n";
    assert_eq!(reasons(&two_charges(report).run("--json")), ["effect_happened", "sent"]);
}

#[test]
fn a_second_header_is_refused_unless_it_repeats_the_first() {
    saved("report-second-header", "--join provider.csv")
        .assert_prints(2, &["second_header", "provider.csv:4"]);
    let renamed = "id,status\nop-1,declined\nResult,Order ID\ncharged,op-2\n";
    two_charges(renamed).run("").assert_prints(2, &["second_header", "provider.csv:3"]);
    let in_thai = "id,status\nop-1,declined\nสถานะ,เลขที่\ncharged,op-2\n";
    two_charges(in_thai).run("").assert_prints(2, &["second_header", "provider.csv:3"]);
    let with_footer = "id,status\nop-1,declined\nSigned,Accounts\nop-2,charged\nop-9,charged\n";
    assert_eq!(reasons(&two_charges(with_footer).run("--json")), ["sent", "effect_happened"]);
    let repeated = "id,status\nop-1,declined\nid,status\nop-2,charged\n";
    assert_eq!(reasons(&two_charges(repeated).run("--json")), ["sent", "effect_happened"]);
}

#[test]
fn numbers_that_a_spreadsheet_formatted_hold_their_messages() {
    let report = reasons(&saved("report-thousands", "--join provider.csv --json"));
    assert_eq!(report, ["effect_happened", "sent", "similar_row_id", "similar_row_id"]);
    let ledger = reasons(&saved("ledger-decimals", "--ledger ledger.csv --json"));
    assert_eq!(ledger, ["sent", "sent", "ledger_similar_id", "ledger_similar_id"]);
}

/// An ID, and what a spreadsheet or a word processor makes of it.
const REWRITES: [[&str; 2]; 13] = [
    ["1000", "1,000"],
    ["1000", "1000.00"],
    ["1000", "๑๐๐๐"],
    ["1000", "１０００"],
    ["1000", "#1000"],
    ["1000", "฿1,000.00"],
    ["op-7", "op-7*"],
    ["1234567", "1.234.567"],
    ["1000", "'1000"],
    ["op-7", "op\u{2013}7"],
    ["op-7", "\u{200e}op-7"],
    ["o'neil-7", "o\u{2019}neil-7"],
    ["caf\u{e9}-7", "cafe\u{301}-7"],
];

fn with_rows(ids: &[&str], rows: &str) -> Run {
    Charges::new(ids).with_report(format!("id,status\n{rows}")).with_rules(&BY_STATUS).run("--json")
}

#[test]
fn a_rewritten_id_in_a_report_holds_its_message() {
    for [id, rewritten] in REWRITES {
        let run = with_rows(&[id, "op-1", "op-2"], &format!("op-1,declined\n\"{rewritten}\",charged\n"));
        assert_eq!(reasons(&run), ["similar_row_id", "sent", "sent"], "{rewritten}");
    }
}

#[test]
fn an_exact_row_wins_over_a_rewritten_one_that_agrees_or_has_its_own_message() {
    for [id, rewritten] in REWRITES {
        let rows = |status| format!("\"{rewritten}\",{status}\n{id},declined\n");
        assert_eq!(reasons(&with_rows(&[id], &rows("declined"))), ["sent"], "{rewritten}");
        let both = with_rows(&[id, rewritten], &rows("charged"));
        assert_eq!(reasons(&both), ["sent", "effect_happened"], "{rewritten}");
    }
}

#[test]
fn a_rewritten_row_that_contradicts_the_exact_one_is_refused() {
    for [id, rewritten] in REWRITES {
        let rows = format!("{id},declined\n\"{rewritten}\",declined\n\"{rewritten}\",charged\n");
        with_rows(&[id], &rows).assert_prints(2, &["contradicting_row", "provider.csv:4"]);
    }
}

#[test]
fn an_id_in_another_column_holds_its_message() {
    for (id, row) in
        [("op-7", "charged,op-7"), ("op-7", "4200,op-7"), ("1000", "charged,1000"), ("1000", "00,1000")]
    {
        let run = with_rows(&[id, "op-1", "op-2"], &format!("{row}\nop-1,declined\n"));
        assert_eq!(reasons(&run), ["similar_row_id", "sent", "sent"], "{row}");
    }
}

#[test]
fn an_id_among_other_text_holds_its_message_and_must_agree_with_an_exact_row() {
    for cell in ["Order 1000", "1000 (retry)", "shop/1000", "€1000", "“1000”", "1000:", "1000|2"] {
        let run = with_rows(&["1000", "op-1", "100"], &format!("{cell},charged\nop-1,declined\n"));
        assert_eq!(reasons(&run), ["similar_row_id", "sent", "sent"], "{cell}");
        with_rows(&["1000"], &format!("1000,declined\n{cell},charged\n"))
            .assert_prints(2, &["contradicting_row", "provider.csv:3"]);
    }
    let swapped = with_rows(&["1000", "op-1"], "op-1,declined\ncharged,\"1,000\"\n");
    assert_eq!(reasons(&swapped), ["similar_row_id", "sent"]);
}

#[test]
fn punctuation_beside_an_id_does_not_hide_it() {
    for id in ["1000", "pay-7-a"] {
        for cell in ["Order ID.", "ID, retry", "2000,ID", "ID-", "see ...ID"].map(|it| it.replace("ID", id)) {
            let run = with_rows(&[id, "op-1"], &format!("\"{cell}\",charged\nop-1,declined\n"));
            assert_eq!(reasons(&run), ["similar_row_id", "sent"], "{cell}");
            with_rows(&[id], &format!("{id},declined\n\"{cell}\",charged\n"))
                .assert_prints(2, &["contradicting_row", "provider.csv:3"]);
        }
    }
    let grouped = with_rows(&["12", "12345", "op-2"], "\"12,345\",charged\nop-2,declined\n");
    assert_eq!(reasons(&grouped), ["sent", "similar_row_id", "sent"]);
}

#[test]
fn a_number_with_and_without_a_prefix_holds_a_message_that_has_no_row() {
    for prefixed in ["ORD-1000", "ORD1000", "1000a"] {
        for [id, cell] in [["1000", prefixed], [prefixed, "1000"]] {
            let run = with_rows(&[id, "op-1", "100", "INV-100"], &format!("{cell},charged\nop-1,declined\n"));
            assert_eq!(reasons(&run), ["similar_row_id", "sent", "sent", "sent"], "{id}");
            assert_eq!(reasons(&with_rows(&[id], &format!("{id},declined\n{cell},charged\n"))), ["sent"]);
        }
    }
    assert_eq!(
        reasons(&with_rows(&["ORD-1000", "op-1"], "INV-1000,charged\nop-1,declined\n")),
        ["sent", "sent"]
    );
}

#[test]
fn a_report_that_matches_nothing_holds_everything_until_that_is_expected() {
    let charges = || Charges::new(&["op-1"]).with_report("charge,status\nch-9,captured\n");
    let by_id = [["operation_id", "op-1", "none"]];
    for (charges, flags) in [(charges(), "--effect-known --json"), (charges().with_rules(&by_id), "--json")] {
        assert_eq!(reasons(&charges.run(flags)), ["unmatched_input"]);
        assert_eq!(reasons(&charges.run(&format!("{flags} --expect-unmatched provider.csv"))), ["sent"]);
    }
}

#[test]
fn a_swapped_row_beside_the_own_row_is_refused() {
    with_rows(&["op-7"], "op-7,declined\ncharged,op-7\n")
        .assert_prints(2, &["contradicting_row", "provider.csv:3"]);
}

#[test]
fn a_status_code_that_equals_a_numeric_id_is_not_a_swap() {
    let rules = [["provider.status", "05", "none"]];
    let run = |row: &str| {
        Charges::new(&["14", "250"])
            .with_report(format!("id,status\n14,05\n250,05\n{row}\n"))
            .with_rules(&rules)
            .run("--json")
    };
    assert_eq!(reasons(&run("251,14")), ["sent", "sent"]);
    run("00,250").assert_prints(2, &["contradicting_row", "provider.csv:4"]);
}

#[test]
fn a_report_with_the_ids_in_two_columns_holds_the_messages_that_it_lists() {
    let report = "charge,reference,description,status\nch-1,op-1,op-1,captured\n";
    let flags = "--effect-known --expect-unmatched provider.csv --json";
    let run = Charges::new(&["op-1", "op-2"]).with_report(report).run(flags);
    assert_eq!(reasons(&run), ["similar_row_id", "sent"]);
}

#[test]
fn an_amount_or_a_row_number_that_equals_a_numeric_id_holds_nothing() {
    let report = "No.,id,status,cents\n1,1002,declined,1000\n2,1001,charged,1000\n";
    let charges = Charges::new(&["1002", "1000", "2", "1001"]).with_report(report).with_rules(&BY_STATUS);
    assert_eq!(reasons(&charges.run("--json")), ["sent", "sent", "sent", "effect_happened"]);
}

#[test]
fn a_rewritten_id_in_a_ledger_holds_its_message() {
    let reasons_with = |id, rows: &str| {
        let ledger = format!("operation_id,redrives\nop-1,0\n{rows}");
        let charges = Charges::new(&[id, "op-2"]).with_file("ledger.csv", ledger);
        reasons(&charges.run("--effect-known --ledger ledger.csv --json"))
    };
    for [id, rewritten] in REWRITES {
        let reasons = reasons_with(id, &format!("\"{rewritten}\",1\n"));
        // A ledger drops some marks, and then has the exact ID.
        assert!(["ledger_similar_id", "already_redriven"].contains(&reasons[0].as_str()), "{rewritten}");
        assert_eq!(reasons[1], "sent");
    }
    assert_eq!(reasons_with("1000", "\"1,000\",1\n1000,0\n"), ["sent", "sent"]);
}

#[test]
fn a_report_has_at_most_a_thousand_columns() {
    let run = |columns: usize| {
        let mut report = String::from("id,status");
        (2..columns).for_each(|at| write!(report, ",column_{at}").unwrap());
        two_charges(report + "\nop-1,charged\nop-2,declined\n").run("--json")
    };
    assert_eq!(reasons(&run(1_000)), ["effect_happened", "sent"]);
    run(1_001).assert_prints(2, &["too_many_columns", "1000"]);
}
