//! Tests of crontab parsing: no text is lost, and an invalid line does not affect how other lines are parsed.

use crate::analyzed::{
    MONDAY, analyze, analyze_with, analyze_with_user, diagnostics, invalid_fields, options,
};
use cron::{Analysis, Clocks, Crontab, Demand, Extent, Refusal, System, Terms, Zone};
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

fn table() -> Table {
    serde_json::from_str(include_str!("../../../../../tests/vectors/crontab.json")).unwrap()
}

/// Analyzes text as a crontab, unless it is recognized as another scheduler's file.
fn analyze_as_crontab(text: &[u8], mut options: cron::Options) -> Analysis {
    let analysis = analyze_with(text, &options);
    if analysis.files[0].system != System::Unknown {
        return analysis;
    }
    options.system = Some("cron".to_owned());
    analyze_with(text, &options)
}

#[test]
fn an_invalid_line_is_located_and_other_lines_still_parse() {
    for row in table().faults {
        let analysis = analyze(format!("0 1 * * * before\n{}\n0 3 * * * after\n", row.text));
        assert_eq!(analysis.jobs.iter().map(|it| it.line).collect::<Vec<_>>(), [1, 3], "{}", row.text);
        // cronie accepts a random range, so it has a warning of its own, which names no field.
        let (code, fields) = if row.text.contains('~') {
            ("random_range", vec![])
        } else {
            (&*row.code, vec![(2, &*row.field, &*row.code)])
        };
        assert_eq!(invalid_fields(diagnostics(&analysis)), fields, "{}", row.text);
        let found = diagnostics(&analysis).iter().find(|it| it.code == code).unwrap();
        assert_eq!((found.line, found.column), (2, row.column), "{}", row.text);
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
        assert_eq!(invalid_fields(crontab.diagnostics()), []);
        let clocks = Clocks { others: vec![("Asia/Bangkok".into(), Zone::default())], ..Clocks::default() };
        let week = crontab.week(MONDAY, &clocks, &[]).unwrap();
        let spread = week.spread(&Terms { bound: 100, max_shift: 59 }).unwrap();
        assert_eq!((spread.bytes.as_slice(), spread.moves.len()), (text, 0));
    }
}

#[test]
fn a_real_crontab_is_read_with_its_zones_and_commands() {
    let analysis = analyze(REAL);
    // The variables are on lines 2, 3, 7 and 9.
    assert_eq!(invalid_fields(diagnostics(&analysis)), []);
    let entries: Vec<_> = analysis.jobs.iter().map(|it| (it.line, &*it.schedule, &*it.command)).collect();
    let expected = [
        (5, "0 2 * * *", "settle --date=$(date +\\%F)%first line%second"),
        (6, "0 2 * * *", "backup <b>&amp;</b>"),
        (8, "@daily", "reindex"),
        (10, "@reboot", "start-agent"),
        (11, "1,31 */4 * * 1-5", "purge"),
    ];
    assert_eq!(entries, expected);
    let zones: Vec<_> =
        analysis.jobs.iter().map(|it| (it.recurrence.is_none(), it.zone.as_deref())).collect();
    let bangkok = Some("Asia/Bangkok");
    assert_eq!(zones, [(false, None), (false, None), (false, bangkok), (true, None), (false, None)]);

    let system = analyze_with_user("17 * * * * root cd / && run-parts\n5 4 * * * backup\n5 4 * * *\n");
    let found = (system.jobs[0].user.as_deref(), &*system.jobs[0].command);
    assert_eq!(found, (Some("root"), "cd / && run-parts"));
    assert_eq!(invalid_fields(diagnostics(&system)), [(2, "command", "missing")]);
    assert!(diagnostics(&system).iter().any(|it| (it.line, it.code) == (3, "no_user")));
}

#[test]
fn oversized_or_invalid_input_is_rejected_with_its_code() {
    let text = vec![b'#'; 200_001];
    assert_eq!(Crontab::read(&text, false).unwrap_err(), Refusal::TooLong);
    assert!(Crontab::read(&text[1..], false).is_ok());
    let lines = [b'\n'; 2_001];
    assert_eq!(Crontab::read(&lines, false).unwrap_err(), Refusal::TooManyLines);
    assert!(Crontab::read(&lines[1..], false).is_ok());

    let crontab = Crontab::read(b"# a remark\n0 2 * * * job\n", false).unwrap();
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

/// Whether a line has the form `NAME=value`. A name in quotes may have blanks.
fn is_assignment(line: &str) -> bool {
    let Some((name, _)) = line.split_once('=') else { return false };
    !name.trim().contains([' ', '\t']) || name.trim().starts_with(['"', '\''])
}

proptest! {
    /// Each line that is not blank, a comment or a variable is reported once, and commands are kept verbatim.
    #[test]
    fn every_line_of_arbitrary_input_is_accounted_for(pieces in prop::collection::vec(piece(), 0..40), has_user: bool) {
        let text = pieces.concat();
        let text = text.trim_start_matches('\u{feff}');
        prop_assume!(!text.trim_ascii().is_empty());
        let mut options = options();
        options.has_user = has_user;
        let analysis = analyze_as_crontab(text.as_bytes(), options.clone());
        prop_assume!(analysis.files[0].system == System::Cron);
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        prop_assert_eq!(analysis.files[0].text.lines().count(), lines.len());
        for job in &analysis.jobs {
            prop_assert!(lines[job.line as usize - 1].contains(&job.command), "{:?}", job);
        }
        let mut reported: Vec<u32> = analysis.jobs.iter().map(|it| it.line).collect();
        reported.extend(invalid_fields(diagnostics(&analysis)).iter().map(|(line, ..)| line));
        // These name no field, and the last two can also be about a line that has a job.
        let others = diagnostics(&analysis).iter().filter(|it| matches!(it.code, "random_range" | "no_user" | "template_line"));
        let variables = (1..).zip(&lines).filter(|(_, line)| is_assignment(line)).map(|(at, _)| at);
        let blank = |line: &str| line.trim_matches([' ', '\t', '\n', '\r']).is_empty() || line.trim_start_matches([' ', '\t']).starts_with('#');
        for line in others.map(|it| it.line).chain(variables) {
            if !reported.contains(&line) && !blank(lines[line as usize - 1]) {
                reported.push(line);
            }
        }
        reported.sort_unstable();
        let expected: Vec<u32> = (1..).zip(&lines).filter(|(_, line)| !blank(line)).map(|(at, _)| at).collect();
        prop_assert_eq!(reported, expected);
        let mut spread = options.clone();
        (spread.spread, spread.max_load) = (true, Some(analysis.week.peak.load.max(1)));
        let exported = analyze_as_crontab(text.as_bytes(), spread).proposal.unwrap().files.remove(0);
        // A file of only no-break spaces is blank once they are fixed, and blank input is refused.
        prop_assume!(!exported.trim_ascii().is_empty() || !analysis.jobs.is_empty());
        // Both crons accept the exported file, and it still has every command.
        let again = analyze_as_crontab(&exported, options);
        prop_assert!(again.files[0].crons.iter().all(|it| it.extent == Extent::All), "{:?}", again.files[0].crons);
        let bytes = String::from_utf8_lossy(&exported);
        prop_assert!(analysis.jobs.iter().all(|it| bytes.contains(&it.command)));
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
        let analysis = analyze_as_crontab(format!("{line}\n0 2 * * * job\n").as_bytes(), options());
        assert_eq!((analysis.files[0].text.lines().count(), analysis.jobs.last().unwrap().line), (2, 2));
    }
    let long = analyze(format!("0 2 * * * {}\n", "x".repeat(100_000)));
    assert_eq!(long.jobs[0].command.len(), 100_000);
    let list = analyze_as_crontab("1,".repeat(500).as_bytes(), options());
    assert_eq!(diagnostics(&list)[0].code, "too_long");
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
        assert_eq!(analyze(line).jobs[0].impossible, is_never, "{line}");
    }
}
