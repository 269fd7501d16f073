//! Unit files: drop-ins, resets, settings, and the fixes for rejected expressions.

use super::{analyze_at, codes, errors, next_runs, offsets, seconds};
use cron::{Clocks, Crontab, Demand, Input, Options, Terms, analyze};

const NOW: &str = "2026-06-03 12:00:30";
const MONDAY: i32 = 20_605;

fn jobs(text: &str) -> Vec<String> {
    analyze_at(text, NOW)
        .jobs
        .iter()
        .map(|job| format!("{} {}: {}", job.line, job.command, job.schedule))
        .collect()
}

#[test]
fn a_drop_in_changes_only_its_own_unit() {
    let text = "# /lib/systemd/system/a.timer\n# A licence.\n[Unit]\n[Timer]\nOnCalendar=hourly\n\
        # /lib/systemd/system/b.timer\n[Timer]\nOnCalendar=weekly\n\
        # /etc/systemd/system/timer.d/all.conf\n[Timer]\nOnCalendar=monthly\n\
        # /etc/systemd/system/a.timer.d/override.conf\n[Unit]\n[Timer]\nOnBootSec=\nOnCalendar=03:00\n";
    assert_eq!(jobs(text), ["8 b.timer: weekly", "11 b.timer: monthly", "16 a.timer: 03:00"]);
}

#[test]
fn concatenated_units_keep_their_names() {
    let text = "[Unit]\r\nDescription=Export\r\n[Timer]\r\n;OnCalendar=hourly\r\n  OnCalendar = daily \r\n\
        [Unit]\nDescription=Reindex\n[Timer]\nOnCalendar=Mon\\\n# at night\n02:00\n";
    assert_eq!(jobs(text), ["5 Export: daily", "9 Reindex: Mon 02:00"]);
}

#[test]
fn every_setting_that_affects_starts_is_reported() {
    for (settings, expected) in [
        ("RandomizedDelaySec=1h 30min", &["systemd_random_delay"][..]),
        ("RandomizedDelaySec=1.5h\nFixedRandomDelay=on", &["systemd_fixed_delay"]),
        ("RandomizedDelaySec=12h\nRandomizedDelaySec=0", &[]),
        ("RandomizedDelaySec=5 mins", &["systemd_invalid_span"]),
        ("AccuracySec=61", &["systemd_accuracy"]),
        ("AccuracySec=1us\nPersistent=no\nWakeSystem=true\nX-Team=ops", &[]),
        ("Persistent=true", &["systemd_persistent"]),
        ("Persistent=true # catch up", &["systemd_invalid_boolean"]),
        ("OnUnitActiveSec=1d", &["interval"]),
        ("OnClockChange=yes", &["not_applied"]),
        ("OnCalendar=@1831931373 Mars/Olympus", &["systemd_timestamp_zone"]),
        ("OnCalendar=%i", &["systemd_template"]),
        ("OnCalendar=*:*:0/0.5", &["systemd_subsecond"]),
        ("OnCalendar=*:0/25", &["systemd_uneven_step"]),
        ("OnCalendar=*:5/15\nOnCalendar=*:0..59/25", &[]),
        ("OnCalendar=", &["systemd_no_trigger", "systemd_reset"]),
        ("OnCalender=hourly", &["systemd_unknown_key"]),
        ("OnCalendar hourly", &["systemd_not_a_setting"]),
        ("[Install]\nOnCalendar=hourly", &["systemd_wrong_section"]),
        ("[Unit]\nConditionACPower=true", &["not_applied"]),
        ("[Unit]\nConditionACPower=true\nConditionHost=", &[]),
        ("# a.service\n[Service]\nRemainAfterExit=yes", &["systemd_remains_active"]),
        ("# b.timer\n[Timer]\nOnCalendar=\nOnCalendar=weekly", &["systemd_lone_drop_in"]),
    ] {
        let analysis = analyze_at(&format!("[Timer]\nOnCalendar=daily\n{settings}\n"), NOW);
        assert_eq!(codes(&analysis), expected, "{settings}");
    }
}

#[test]
fn a_rejected_expression_never_starts_and_has_a_fix_if_the_intent_is_clear() {
    for (expression, code, fix) in [
        ("*:*/15", "systemd_star_step", Some("*:0/15")),
        ("*-*-*/2", "systemd_star_step", Some("*-*-1/2")),
        ("9-17:00", "systemd_invalid_calendar", Some("9..17:00")),
        ("Sat..Mon 22..2:00", "systemd_reversed_range", Some("Sat,Sun,Mon 22..23,0..2:00")),
        ("\"daily\" # backup", "systemd_invalid_calendar", Some("daily")),
        ("30 2 * * 0,6", "systemd_invalid_calendar", Some("Sat,Sun *-*-* 02:30")),
        ("30 2 1 * 6", "systemd_invalid_calendar", None),
        ("*:0/60", "systemd_out_of_range", None),
        ("*:99999999999", "systemd_out_of_range", None),
        ("*-*~29", "systemd_last_days", None),
        ("ทุกวัน 02:00", "systemd_invalid_calendar", None),
    ] {
        let analysis = analyze_at(&format!("[Timer]\nOnCalendar={expression}\n"), NOW);
        let error = errors(&analysis)[0];
        assert_eq!(
            (error.line, error.code, error.arguments.get("fix").map(String::as_str)),
            (2, code, fix),
            "{expression}"
        );
        assert!(next_runs(&analysis).is_empty());
    }
}

#[test]
fn next_runs_follow_the_calendar_and_the_clock_changes() {
    for (expression, now, expected) in [
        ("Mon *-05~07/1", NOW, ["2027-05-31 00:00", "2028-05-29 00:00"]),
        ("2026,2028-12~01 1:2:3", NOW, ["2026-12-31 01:02:03", "2028-12-31 01:02:03"]),
        ("02:30 Europe/Berlin", "2026-03-28 00:00", ["2026-03-28 01:30", "2026-03-30 00:30"]),
        ("*:30 Europe/Berlin", "2026-10-25 00:00", ["2026-10-25 00:30", "2026-10-25 02:30"]),
    ] {
        let analysis = analyze_at(&format!("[Timer]\nOnCalendar={expression}\n"), now);
        assert_eq!(next_runs(&analysis)[..2], expected.map(seconds), "{expression}");
    }
}

#[test]
fn a_unit_never_overlaps_itself() {
    let peak = |text: &str| {
        let timers = Crontab::read(text.as_bytes(), false).unwrap();
        let slow = Demand { line: 3, minutes: 90, ..Demand::default() };
        timers.week(MONDAY, &Clocks::default(), &[slow]).unwrap().peak().load
    };
    let first = "# a.timer\n[Timer]\nOnCalendar=hourly\nOnCalendar=daily\n";
    assert_eq!(peak(first), 1);
    assert_eq!(peak(&format!("{first}# b.timer\n[Timer]\nOnCalendar=daily\n")), 2);
    assert_eq!(peak(&format!("{first}# b.timer\n[Timer]\nOnCalendar=daily\nUnit=a.service\n")), 1);
}

#[test]
fn spreading_writes_valid_expressions() {
    let text = "[Unit]\n[Timer]\nOnCalendar=Mon..Fri 02..04:00:10\n".repeat(2);
    let timers = Crontab::read(text.as_bytes(), false).unwrap();
    let week = timers.week(MONDAY, &Clocks::default(), &[]).unwrap();
    let spread = week.spread(&Terms { bound: 1, ..Terms::default() }).unwrap();
    assert_eq!(
        jobs(str::from_utf8(&spread.bytes).unwrap()),
        ["3 : Mon..Fri 02..04:00:10", "6 : Mon..Fri 02..04:01:10"]
    );
}

#[test]
fn drop_ins_in_separate_files_apply_to_their_timer() {
    const RESET: &str = "[Timer]\nOnCalendar=\nOnCalendar=daily";
    const ADD: &str = "[Timer]\nOnCalendar=weekly\n";
    for (drop_ins, starts, delay, expected) in [
        (&[("a.timer.d/x.conf", RESET)][..], 7, 0, &["systemd_reset"][..]),
        (&[("x.conf", RESET)], 7, 0, &["systemd_assumed_drop_in", "systemd_reset"]),
        (&[("b.timer.d/x.conf", RESET)], 175, 0, &["systemd_lone_drop_in"]),
        (&[("a.timer.d/x.conf", ADD)], 168, 0, &[]),
        (
            &[("a.timer.d/2.conf", RESET), ("a.timer.d/1.conf", "[Timer]\nOnCalendar=9:30")],
            7,
            0,
            &["systemd_reset"],
        ),
        (&[("a.timer.d/x.conf", "[Timer]\nRandomizedDelaySec=5m")], 168, 300, &["systemd_random_delay"]),
    ] {
        let files = drop_ins.iter().chain(&[("lib/a.timer", "[Timer]\nOnCalendar=hourly")]);
        let inputs: Vec<_> = files.map(|(name, text)| Input::new(name, text.as_bytes())).collect();
        let analysis = analyze(&inputs, &Options::default(), &offsets).unwrap();
        let found: Vec<_> = analysis.files.iter().flat_map(|it| &it.diagnostics).map(|it| it.code).collect();
        assert_eq!(found, expected);
        assert_eq!(analysis.jobs.iter().filter_map(|job| job.starts).sum::<u32>(), starts, "{drop_ins:?}");
        assert_eq!(analysis.jobs[0].max_delay_seconds, delay);
    }
}
