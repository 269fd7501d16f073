//! Tests of crontab parsing: no text is lost, and an invalid line does not affect how other lines are parsed.

use crontab::{Clocks, Crontab, Demand, Extent, FaultCode, Field, Refusal, System, Terms, Zone};
use proptest::prelude::*;
use serde::Deserialize;

#[derive(Deserialize)]
struct Table {
    faults: Vec<FaultRow>,
}

#[derive(Deserialize)]
struct FaultRow {
    text: String,
    field: String,
    column: u32,
    code: String,
}

/// Monday, 2026-01-05.
const MONDAY: i32 = 20_458;

fn table() -> Table {
    serde_json::from_str(include_str!("../../../../tests/vectors/crontab.json")).unwrap()
}

fn read(text: &str) -> Crontab {
    Crontab::read(text.as_bytes(), false).unwrap()
}

#[test]
fn an_invalid_line_is_located_and_other_lines_still_parse() {
    for row in table().faults {
        let crontab = read(&format!("0 1 * * * before\n{}\n0 3 * * * after\n", row.text)).view();
        assert_eq!(crontab.entries.iter().map(|it| it.line).collect::<Vec<_>>(), [1, 3], "{}", row.text);
        let fault = serde_json::to_value(crontab.faults).unwrap();
        let code =
            serde_json::json!([{ "line": 2, "column": row.column, "field": row.field, "code": row.code }]);
        assert_eq!(fault, code, "{}", row.text);
    }
}

const REAL: &str = "# m h  dom mon dow   command — งานกลางคืน
SHELL=/bin/bash
MAILTO = \"ops@example.com\"

0 2 * * *\tsettle --date=$(date +\\%F)%first line%second
  0  2  * * *   backup <b>&amp;</b>
CRON_TZ=Asia/Bangkok
@daily    reindex
CRON_TZ=\"\"
@reboot start-agent
1,31 */4 * * 1-5 purge
";

#[test]
fn a_file_without_moves_is_returned_unchanged() {
    let mut real = REAL.as_bytes().to_vec();
    real.extend_from_slice(b"# \xff\xfe\n");
    for (text, has_user) in
        [(&real[..], false), (b"", false), (b"\n\n", false), (b"*/5 * * * * root x\n", true)]
    {
        let crontab = Crontab::read(text, has_user).unwrap();
        assert_eq!(crontab.view().faults, []);
        let clocks = Clocks { others: vec![("Asia/Bangkok".into(), Zone::default())], ..Clocks::default() };
        let week = crontab.week(MONDAY, &clocks, &[]).unwrap();
        let spread = week.spread(&Terms { bound: 100, max_shift: 59 }).unwrap();
        assert_eq!((spread.bytes.as_slice(), spread.moves.len()), (text, 0));
    }
}

#[test]
fn a_real_crontab_is_read_with_its_variables_zones_and_commands() {
    let view = read(REAL).view();
    assert_eq!((view.lines, view.zones), (11, vec!["Asia/Bangkok".to_owned()]));
    let variables = view.variables.iter().map(|it| (it.name.as_str(), it.value.as_str()));
    let expected =
        [("SHELL", "/bin/bash"), ("MAILTO", "ops@example.com"), ("CRON_TZ", "Asia/Bangkok"), ("CRON_TZ", "")];
    assert_eq!(variables.collect::<Vec<_>>(), expected);
    let entries: Vec<_> = view.entries.iter().map(|it| (it.line, &*it.schedule, &*it.command)).collect();
    let expected = [
        (5, "0 2 * * *", "settle --date=$(date +\\%F)%first line%second"),
        (6, "0 2 * * *", "backup <b>&amp;</b>"),
        (8, "@daily", "reindex"),
        (10, "@reboot", "start-agent"),
        (11, "1,31 */4 * * 1-5", "purge"),
    ];
    assert_eq!(entries, expected);
    let zones: Vec<_> = view.entries.iter().map(|it| (it.is_at_reboot, it.zone.is_some())).collect();
    assert_eq!(zones, [(false, false), (false, false), (false, true), (true, false), (false, false)]);

    let system =
        Crontab::read(b"17 * * * * root cd / && run-parts\n5 4 * * * backup\n5 4 * * *\n", true).unwrap();
    let view = system.view();
    let found = (view.entries[0].user.as_deref(), &*view.entries[0].command);
    assert_eq!(found, (Some("root"), "cd / && run-parts"));
    let faults: Vec<_> = view.faults.iter().map(|it| (it.line, it.field, it.code)).collect();
    assert_eq!(faults, [(2, Field::Command, FaultCode::Missing), (3, Field::User, FaultCode::Missing)]);
}

#[test]
fn oversized_or_invalid_input_is_rejected_with_its_code() {
    let text = vec![b'#'; 200_001];
    assert_eq!(Crontab::read(&text, false).unwrap_err(), Refusal::TooLong);
    assert!(Crontab::read(&text[1..], false).is_ok());
    let lines = [b'\n'; 2_001];
    assert_eq!(Crontab::read(&lines, false).unwrap_err(), Refusal::TooManyLines);
    assert!(Crontab::read(&lines[1..], false).is_ok());

    let crontab = read("# a remark\n0 2 * * * job\n");
    let at = Demand { line: 2, ..Demand::default() };
    let refused = |day, home: Vec<(i64, i32)>, demand| {
        let clocks = Clocks { home: Zone { offsets: home }, ..Clocks::default() };
        crontab.week(day, &clocks, &[demand]).err()
    };
    let utc = || vec![(0, 0)];
    assert_eq!(refused(MONDAY, utc(), at), None);
    for day in [-1, i32::MIN, 193_600, i32::MAX] {
        assert_eq!(refused(day, utc(), at), Some(Refusal::DayOutOfRange));
    }
    for zone in [vec![], vec![(1, 0), (1, 0)], vec![(2, 0), (1, 0)], vec![(0, 86_401)], vec![(0, i32::MIN)]] {
        assert_eq!(refused(MONDAY, zone, at), Some(Refusal::BadZone));
    }
    let demands =
        [Demand { minutes: 0, ..at }, Demand { minutes: 1_441, ..at }, Demand { weight: 1_001, ..at }];
    for demand in demands {
        assert_eq!(refused(MONDAY, utc(), demand), Some(Refusal::DemandOutOfRange));
    }
    assert_eq!(refused(MONDAY, utc(), Demand { line: 1, ..at }), Some(Refusal::NoSuchEntry));
    for (bound, max_shift) in [(0, 59), (1, 721), (1, u32::MAX)] {
        let week = crontab.week(MONDAY, &Clocks::default(), &[]).unwrap();
        assert_eq!(week.spread(&Terms { bound, max_shift }).unwrap_err(), Refusal::TermsOutOfRange);
    }
}

/// Generates fragments of valid schedules, and fragments that break them.
fn piece() -> impl Strategy<Value = String> {
    let pieces = [
        "*",
        "0",
        "2",
        "59",
        "60",
        "*/5",
        "1-5",
        "22-2",
        "5/15",
        "@daily",
        "@reboot",
        "@",
        "CRON_TZ=x",
        "=",
        "\"",
        "'",
        "#",
        "%",
        " ",
        " ",
        " ",
        "\t",
        "\n",
        "\n",
        "\r\n",
        "\0",
        "\u{1b}[31m",
        "\u{202e}",
        "\u{feff}",
        "\u{a0}",
        "-",
        "/",
        ",",
        "sun",
        "L",
        "+1",
        "<script>alert(1)</script>",
        "งาน",
        "99999999999999999999999",
        "-9223372036854775808",
        "0 2 * * * job\n",
    ];
    prop_oneof![
        20 => prop::sample::select(pieces.map(str::to_owned).to_vec()),
        1 => any::<String>(),
        1 => (1..3_000_usize).prop_map(|length| "1,".repeat(length)),
    ]
}

proptest! {
    /// Each line that is not blank or a comment is reported once, and commands are kept verbatim.
    #[test]
    fn every_line_of_arbitrary_input_is_accounted_for(pieces in prop::collection::vec(piece(), 0..40), has_user: bool) {
        let text = pieces.concat();
        let text = text.trim_start_matches('\u{feff}');
        let crontab = Crontab::read(text.as_bytes(), has_user).unwrap();
        let view = crontab.view();
        prop_assume!(view.system == System::Cron);
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        prop_assert_eq!(view.lines as usize, lines.len());
        for entry in &view.entries {
            prop_assert!(lines[entry.line as usize - 1].contains(&entry.command), "{:?}", entry);
        }
        let mut reported: Vec<u32> = view.entries.iter().map(|it| it.line).collect();
        reported.extend(view.faults.iter().map(|it| it.line));
        reported.extend(view.variables.iter().map(|it| it.line));
        let blank = |line: &str| line.trim_matches([' ', '\t', '\n', '\r']).is_empty() || line.trim_start_matches([' ', '\t']).starts_with('#');
        reported.sort_unstable();
        let expected: Vec<u32> = (1..).zip(&lines).filter(|(_, line)| !blank(line)).map(|(at, _)| at).collect();
        prop_assert_eq!(reported, expected);
        let week = crontab.week(MONDAY, &Clocks::default(), &[]).unwrap();
        let before = week.peak().load;
        let spread = week.spread(&Terms { bound: before.max(1), max_shift: 59 }).unwrap();
        // Both crons accept the exported file, and it still has every command.
        let again = Crontab::read(&spread.bytes, has_user).unwrap();
        prop_assert!(again.acceptances().iter().all(|it| it.extent == Extent::All), "{:?}", again.acceptances());
        let bytes = String::from_utf8_lossy(&spread.bytes);
        prop_assert!(view.entries.iter().all(|it| bytes.contains(&it.command)));
    }
}

#[test]
fn a_100_kb_line_does_not_break_parsing() {
    for line in [
        "1,".repeat(50_000),
        "*".repeat(100_000),
        "\u{0}".repeat(100_000),
        " ".repeat(100_000),
        "0 ".repeat(50_000),
    ] {
        let view = read(&format!("{line}\n0 2 * * * job\n")).view();
        assert_eq!((view.lines, view.entries.last().unwrap().line), (2, 2));
    }
    let long = read(&format!("0 2 * * * {}\n", "x".repeat(100_000)));
    assert_eq!(long.view().entries[0].command.len(), 100_000);
    assert_eq!(read(&"1,".repeat(500)).view().faults[0].code, FaultCode::TooLong);
}

#[test]
fn a_schedule_that_never_matches_is_reported() {
    for (line, is_never) in [
        ("0 0 31 4 * x", true),
        ("0 0 31 2,4,6 * x", true),
        ("0 0 30 2 */2 x", true),
        ("0 0 29 2 * x", false),
        ("0 0 31 4,5 * x", false),
        // A match of either day field is enough.
        ("0 0 31 4 1 x", false),
        ("@reboot x", false),
    ] {
        let entry = read(line).view().entries.remove(0);
        assert_eq!(entry.is_never, is_never, "{line}");
    }
}
