//! Tests on realistic files in `tests/crontabs`. Most cover a mistake that would silently lose or mistime a job.
#![expect(clippy::disallowed_methods, reason = "the files are read from disk")]

use crate::cron_loop::zone;
use crontab::{
    Clocks, Cron, Crontab, CrontabView, Demand, Extent, FaultCode, Field, FindingCode, MendCode, System,
    Terms,
};

/// Monday, 2026-01-05.
const MONDAY: i32 = 20_458;

fn file(name: &str) -> Vec<u8> {
    std::fs::read(format!("{}/../../tests/crontabs/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn read(name: &str) -> Crontab {
    Crontab::read(&file(name), false).unwrap()
}

/// How much of the file Debian's cron and cronie run.
fn extents(view: &CrontabView) -> [Extent; 2] {
    [view.crons[0].extent, view.crons[1].extent]
}

fn lines(view: &CrontabView, code: FindingCode) -> Vec<u32> {
    view.findings.iter().find(|it| it.code == code).map_or(Vec::new(), |it| it.lines.clone())
}

fn faults(view: &CrontabView) -> Vec<(u32, Field, FaultCode)> {
    view.faults.iter().map(|it| (it.line, it.field, it.code)).collect()
}

/// Returns the fixed file, after asserting that both crons accept it and that it needs no more fixes.
fn fixed_text(crontab: &Crontab) -> String {
    let (bytes, _) = crontab.mended();
    let again = Crontab::read(&bytes, false).unwrap();
    assert!(again.acceptances().iter().all(|it| it.extent == Extent::All), "{:?}", again.acceptances());
    assert_eq!(again.mended(), (bytes.clone(), vec![]));
    String::from_utf8(bytes).unwrap()
}

#[test]
fn a_missing_newline_loses_every_job_on_debian_and_the_last_one_elsewhere() {
    let crontab = read("01-no-newline.cron");
    let view = crontab.view();
    assert_eq!(extents(&view), [Extent::Nothing, Extent::Rest]);
    assert_eq!((view.crons[1].refused.clone(), lines(&view, FindingCode::NoNewline)), (vec![2], vec![2]));
    assert_eq!(fixed_text(&crontab), "17 * * * * root /opt/a/rotate\n5 4 * * * root /opt/a/backup\n");
    // A final comment or blank line needs no newline.
    for end in ["# the end", "  "] {
        let view = Crontab::read(format!("0 4 * * * x\n{end}").as_bytes(), false).unwrap().view();
        assert_eq!((extents(&view), view.findings), ([Extent::All; 2], vec![]));
    }
}

#[test]
fn crlf_line_endings_are_reported_and_fixed() {
    let crontab = read("02-crlf.cron");
    let view = crontab.view();
    assert_eq!((view.entries.len(), extents(&view)), (2, [Extent::Nothing, Extent::Rest]));
    assert_eq!(lines(&view, FindingCode::ReturnAlone), [2]);
    assert_eq!(lines(&view, FindingCode::CarriageReturn), [3, 4]);
    assert!(!fixed_text(&crontab).contains('\r'));
    // Without a blank line, cron accepts the file, but the carriage return becomes part of the program's name.
    let view = Crontab::read(b"0 3 * * * /opt/a/backup\r\n", false).unwrap().view();
    assert_eq!((extents(&view), lines(&view, FindingCode::CarriageReturn)), ([Extent::All; 2], vec![1]));
}

#[test]
fn one_wrong_line_loses_every_job_on_debian() {
    let crontab = read("03-one-bad-line.cron");
    let view = crontab.view();
    assert_eq!(faults(&view), [(2, Field::Hour, FaultCode::OutOfRange)]);
    assert_eq!(extents(&view), [Extent::Nothing, Extent::Rest]);
    assert_eq!(
        fixed_text(&crontab),
        "0 1 * * * /opt/a/dump\n# 0 24 * * * /opt/a/report\n0 2 * * * /opt/a/clean\n"
    );
    assert_eq!(crontab.mended().1[0].code, MendCode::Remark);
}

#[test]
fn a_variable_without_a_value_loses_every_job_on_debian() {
    let crontab = Crontab::read(b"MAILTO=\n0 1 * * * /opt/a/dump\n", false).unwrap();
    let view = crontab.view();
    assert_eq!(
        (faults(&view), extents(&view)),
        (vec![(1, Field::Variable, FaultCode::EmptyValue)], [Extent::Nothing, Extent::All])
    );
    assert_eq!(fixed_text(&crontab), "MAILTO=\"\"\n0 1 * * * /opt/a/dump\n");
    // A comment after a quoted value is also a fault. After an unquoted value, it becomes part of the value.
    let view = Crontab::read(b"SHELL=\"/bin/sh\" # dash\nPATH=$PATH:/opt # ours\n", false).unwrap().view();
    assert_eq!(faults(&view), [(1, Field::Variable, FaultCode::BadQuotes)]);
    assert_eq!(
        (lines(&view, FindingCode::NotExpanded), lines(&view, FindingCode::RemarkInValue)),
        (vec![2], vec![2])
    );
}

#[test]
fn debian_ignores_cron_tz_and_starts_the_job_hours_early() {
    let (first_day, home) = (MONDAY, zone("UTC", MONDAY));
    let others = vec![("America/New_York".to_owned(), zone("America/New_York", first_day))];
    let clocks = Clocks { home, others };
    let first = |crontab: &Crontab| {
        let week = crontab.week(first_day, &clocks, &[]).unwrap();
        week.starts().iter().map(|it| it.first.unwrap()).collect::<Vec<_>>()
    };
    let crontab = read("09-cron-tz.cron");
    let view = crontab.view();
    assert_eq!(
        (lines(&view, FindingCode::CronZone), lines(&view, FindingCode::CommandZone)),
        (vec![1], vec![3])
    );
    assert_eq!(first(&crontab), [14 * 60, 14 * 60]);
    assert_eq!(first(&crontab.on(Cron::Debian)), [9 * 60, 9 * 60]);
}

#[test]
fn a_percent_sign_cuts_the_backup_command_in_two() {
    let view = read("10-reboot-percent.cron").view();
    assert_eq!(lines(&view, FindingCode::Percent), [2]);
    let nicknames = [3, 4, 5].map(|line| (line, Field::Nickname, FaultCode::Unreadable));
    assert_eq!((faults(&view), extents(&view)), (nicknames.to_vec(), [Extent::Nothing, Extent::Rest]));
    let view = Crontab::read(b"0 1 * * * date +\\%F\n", false).unwrap().view();
    assert_eq!(view.findings, []);
}

#[test]
fn a_misplaced_user_column_is_reported() {
    let view = read("12-user-column.cron").view();
    assert_eq!(lines(&view, FindingCode::UserColumn), [1, 2]);
    let crontab = Crontab::read(&file("12-user-column.cron"), true).unwrap();
    assert_eq!((crontab.view().findings, crontab.view().entries[1].user.as_deref()), (vec![], Some("root")));
    // The opposite mistake: a path in the user column.
    let view = Crontab::read(b"0 3 * * * /opt/backup --all\n", true).unwrap().view();
    assert_eq!(lines(&view, FindingCode::NoUser), [1]);
    for program in ["php /opt/x.php", "nice /usr/bin/x", "python3 /home/ubuntu/m.py", "mysql -e x"] {
        let view = Crontab::read(format!("0 3 * * * {program}\n").as_bytes(), false).unwrap().view();
        assert_eq!(view.findings, [], "{program}");
    }
}

#[test]
fn kubernetes_skips_a_run_in_spring_and_repeats_it_in_autumn() {
    let crontab = read("13-kubernetes.yaml");
    let view = crontab.view();
    assert_eq!((view.system, view.faults.len(), view.crons.len()), (System::Kubernetes, 0, 0));
    let entry = &view.entries[0];
    assert_eq!(
        (&*entry.schedule, &*entry.command, entry.zone.as_deref()),
        ("0 2 * * *", "settle", Some("Europe/Berlin"))
    );
    for (first_day, minute, starts) in [(20_535, "0 2 * * *", 6), (20_745, "0 2 * * *", 8)] {
        let clocks = Clocks {
            home: zone("Europe/Berlin", first_day),
            others: vec![("Europe/Berlin".to_owned(), zone("Europe/Berlin", first_day))],
        };
        assert_eq!(crontab.week(first_day, &clocks, &[]).unwrap().starts()[0].count, starts);
        // By contrast, cron starts the job once every night.
        let cron = Crontab::read(format!("{minute} settle\n").as_bytes(), false).unwrap();
        assert_eq!(cron.week(first_day, &clocks, &[]).unwrap().starts()[0].count, 7);
    }
}

#[test]
fn detects_github_systemd_and_jenkins_files() {
    let github = "name: nightly\non:\n  schedule:\n    - cron: '30 5 * * 1,3' # early\n    - cron: \"20/15 * * * *\"\njobs: {}\n";
    let view = Crontab::read(github.as_bytes(), false).unwrap().view();
    let entries: Vec<_> =
        view.entries.iter().map(|it| (it.line, &*it.schedule, &*it.command, it.zone.as_deref())).collect();
    let utc = Some("UTC");
    assert_eq!(entries, [(4, "30 5 * * 1,3", "nightly", utc), (5, "20/15 * * * *", "nightly", utc)]);
    assert_eq!((view.system, view.faults), (System::Github, vec![]));

    let timer = "[Unit]\nDescription=Backup\n\n[Timer]\nOnCalendar=Mon..Fri *-*-* 02:30:00\nOnCalendar=hourly\nOnBootSec=5min\nPersistent=true\n";
    let crontab = Crontab::read(timer.as_bytes(), false).unwrap();
    let view = crontab.view();
    assert_eq!((view.system, &*view.entries[0].command), (System::Systemd, "Backup"));
    assert_eq!(faults(&view), [(7, Field::Minute, FaultCode::Interval)]);
    let week = crontab.week(MONDAY, &Clocks::default(), &[]).unwrap();
    assert_eq!(
        week.starts().iter().map(|it| (it.count, it.first)).collect::<Vec<_>>(),
        [(5, Some(150)), (168, Some(0))]
    );

    let view = Crontab::read(b"TZ=Europe/Berlin\nH 2 * * *\nH/15 * * * 1-5\n", false).unwrap().view();
    assert_eq!(view.system, System::Jenkins);
}

#[test]
fn each_job_of_a_list_keeps_its_own_name_and_zone() {
    let read = |text: &str| Crontab::read(text.as_bytes(), false).unwrap().view();
    let list = "items:\n- kind: CronJob\n  metadata:\n    labels:\n      name: no\n    name: one\n  spec:\n    \
        jobTemplate:\n      spec:\n        containers:\n        - name: neither\n    schedule: 0 2 * * *\n    \
        timeZone: Asia/Tokyo\n- kind: CronJob\n  metadata:\n    name: two\n  spec:\n    schedule: \"@daily\"\n\
        - kind: CronJob\n  spec:\n    schedule: */5 * * * *\n";
    let documents = "kind: CronJob\nmetadata:\n  name: one\nspec:\n  schedule: '0 2 * * *'\n  timeZone: Asia/Tokyo\n---\n\
        kind: CronJob\nmetadata:\n  name: two\nspec:\n  schedule: '@daily'\n";
    for text in [list, documents] {
        let view = read(text);
        let found: Vec<_> = view.entries.iter().map(|it| (&*it.command, it.zone.as_deref())).collect();
        assert_eq!(found, [("one", Some("Asia/Tokyo")), ("two", None)], "{text}");
    }
    assert_eq!(faults(&read(list)), [(21, Field::Minute, FaultCode::NeedsQuotes)]);
}

#[test]
fn finds_a_schedule_in_code_and_ignores_the_other_lines() {
    for (text, system, schedule) in [
        ("rule {\n  name = \"a\"\n  at = \"cron(0 2 * * ? *)\"\n}\n", System::Eventbridge, "0 2 * * ? *"),
        (
            "@Component\n@Scheduled(cron = \"0 0 2 * * MON-FRI\")\nvoid run() {}\n",
            System::Spring,
            "0 0 2 * * MON-FRI",
        ),
        ("pipeline {\n  triggers { cron('15 4 * * 1-5') }\n}\n", System::Jenkins, "15 4 * * 1-5"),
    ] {
        let view = Crontab::read(text.as_bytes(), false).unwrap().view();
        let schedules: Vec<_> = view.entries.iter().map(|it| &*it.schedule).collect();
        assert_eq!((view.system, schedules, view.faults), (system, vec![schedule], vec![]), "{text}");
    }
}

#[test]
fn eventbridge_counts_weekdays_from_sunday_as_one() {
    let crontab = read("15-eventbridge.cron");
    let view = crontab.view();
    assert_eq!((view.system, view.faults.clone()), (System::Eventbridge, vec![]));
    let names: Vec<_> = view.entries.iter().map(|it| &*it.command).collect();
    assert_eq!(names, ["daily-report", "evening", "last", "poll"]);
    let utc = vec![("UTC".to_owned(), crontab::Zone::default())];
    let clocks = Clocks { others: utc, ..Clocks::default() };
    // The last Friday of January is the 30th; Monday to Friday are 2 to 6.
    let starts = |first_day: i32| {
        let week = crontab.week(first_day, &clocks, &[]).unwrap();
        week.starts().iter().map(|it| it.count).collect::<Vec<_>>()
    };
    assert_eq!((starts(MONDAY), starts(MONDAY + 21)), (vec![7, 5, 0, 600], vec![7, 5, 1, 600]));
}

#[test]
fn a_question_mark_is_never_a_command() {
    let crontab = read("16-quartz.cron");
    let view = crontab.view();
    assert_eq!(view.system, System::Quartz);
    assert_eq!(
        view.entries.iter().map(|it| &*it.command).collect::<Vec<_>>(),
        ["noon", "fifteen", "first", "half", "third-friday"]
    );
    // Quartz requires `?` in one of the two day fields.
    assert_eq!(faults(&view), [(6, Field::DayOfWeek, FaultCode::BothDays)]);
    let week = crontab.week(MONDAY + 7, &Clocks::default(), &[]).unwrap();
    assert_eq!(week.starts().iter().map(|it| it.count).collect::<Vec<_>>(), [7, 5, 0, 84, 1]);
}

#[test]
fn a_sixth_star_is_a_fault_and_adds_no_load() {
    let crontab = read("19-six-fields.cron");
    let view = crontab.view();
    assert_eq!(faults(&view), [1, 2, 3].map(|line| (line, Field::Command, FaultCode::SixFields)));
    assert_eq!(
        (&*view.entries[0].command, lines(&view, FindingCode::FieldAsCommand)),
        ("7 /opt/a/seven", vec![4])
    );
    assert_eq!(crontab.week(MONDAY, &Clocks::default(), &[]).unwrap().peak().load, 1);
    assert_eq!(extents(&view), [Extent::Nothing, Extent::Rest]);
}

#[test]
fn unicode_look_alikes_are_reported_and_fixed() {
    let crontab = read("26-nbsp-bom.cron");
    let view = crontab.view();
    assert_eq!(lines(&view, FindingCode::ByteOrderMark), [1]);
    let faults = faults(&view);
    assert!(faults.len() == 3 && faults.iter().all(|(.., code)| *code == FaultCode::LookAlike), "{faults:?}");
    // Debian's cron reads 1–5 as 1.
    assert_eq!(view.crons[0].mistaken, [4]);
    let text = "0 4 * * * /opt/a/run\n0 5 * * * /opt/a/nbsp\n0 6 * * * /opt/a/asterisk-operator\n0 7 * * 1-5 /opt/a/en-dash\n";
    assert_eq!(fixed_text(&crontab), text);
}

#[test]
fn a_zone_prefix_turns_the_job_into_a_variable() {
    let crontab = read("29-k8s-tz.cron");
    let view = crontab.view();
    assert_eq!(faults(&view), [1, 2].map(|line| (line, Field::Variable, FaultCode::JobInValue)));
    assert_eq!((view.entries.len(), extents(&view)), (1, [Extent::All; 2]));
    // cronie uses the whole value as the zone's name, and an invalid name means UTC.
    assert_eq!(view.entries[0].zone.as_deref(), Some("UTC"));
    assert_eq!(crontab.on(Cron::Debian).view().entries[0].zone, None);
}

#[test]
fn a_bom_before_a_comment_loses_every_job_on_debian() {
    let crontab = read("35-bom-comment.cron");
    let view = crontab.view();
    assert_eq!((view.entries.len(), view.faults.len()), (4, 0));
    assert_eq!(
        (extents(&view), lines(&view, FindingCode::ByteOrderMark)),
        ([Extent::Nothing, Extent::Rest], vec![1])
    );
    assert_eq!(fixed_text(&crontab).as_bytes(), &file("35-bom-comment.cron")[3..]);
    // Notepad's "Unicode" and "Unicode big endian".
    let text = String::from_utf8(file("35-bom-comment.cron")).unwrap();
    for bytes in [u16::to_le_bytes, u16::to_be_bytes] {
        let wide: Vec<u8> = text.encode_utf16().flat_map(bytes).collect();
        for wide in [&wide[..], &wide[2..]] {
            let view = Crontab::read(wide, false).unwrap().view();
            assert_eq!((view.entries.len(), extents(&view)), (4, [Extent::Nothing; 2]));
            assert_eq!(lines(&view, FindingCode::WideText), [1]);
        }
    }
}

#[test]
fn a_spring_clock_change_reports_skipped_and_delayed_starts() {
    let crontab = read("37-clock-change.cron");
    let clocks = Clocks { home: zone("Europe/Berlin", 20_535), ..Clocks::default() };
    let week = crontab.week(20_535, &clocks, &[]).unwrap();
    let touched: Vec<_> = week.touched().iter().map(|it| (it.line, it.skipped, it.moved, it.twice)).collect();
    assert_eq!(touched, [(1, 0, 1, 0), (4, 2, 0, 0), (6, 0, 1, 0)]);
}

/// Spreads a file with the given job durations. Returns the result, and the peak recomputed from the rewritten file.
fn spread(name: &str, minutes: &[u32], max_shift: u32) -> (crontab::Spread, u32) {
    let crontab = read(name);
    let view = crontab.view();
    let demand = |(line, minutes): (u32, u32)| Demand { line, minutes, ..Demand::default() };
    let lengths = view.entries.iter().map(|it| it.line).zip(minutes.iter().copied().cycle());
    let demands: Vec<_> = lengths.map(demand).collect();
    let week = crontab.week(MONDAY, &Clocks::default(), &demands).unwrap();
    let spread = week.spread(&Terms { bound: 1, max_shift }).unwrap();
    let again = Crontab::read(&spread.bytes, false).unwrap();
    let after = again.week(MONDAY, &Clocks::default(), &demands).unwrap().peak().load;
    assert_eq!(after, spread.after);
    (spread, after)
}

#[test]
fn the_backup_stays_before_the_deletion() {
    let (spread, after) = spread("32-backup-after-delete.cron", &[40, 15, 30, 30], 90);
    assert_eq!((after, spread.swaps), (1, 0));
    let text = String::from_utf8(spread.bytes).unwrap();
    let start = |name: &str| {
        let line = text.lines().find(|line| line.ends_with(name)).unwrap();
        let mut fields = line.split(' ').map(|it| it.parse::<u32>().unwrap_or_default());
        fields.next().unwrap() + 60 * fields.next().unwrap()
    };
    assert!(start("backup") + 30 <= start("delete-old-data"), "{text}");
}

#[test]
fn a_spread_is_never_worse_than_a_plain_greedy_one() {
    for (name, minutes) in [("33-pollers-and-nightly", 5), ("30-300-lines", 10)] {
        let (spread, after) = spread(&format!("{name}.cron"), &[minutes], 90);
        let greedy = read(&format!("{name}.greedy.cron"));
        let all = greedy.view().entries;
        let demands: Vec<_> =
            all.iter().map(|it| Demand { line: it.line, minutes, ..Demand::default() }).collect();
        let peak = greedy.week(MONDAY, &Clocks::default(), &demands).unwrap().peak().load;
        assert!(after <= peak && spread.swaps == 0, "{name}: {after} after {}, greedy {peak}", spread.before);
        println!("{name}: {} to {after}, greedy {peak}, {} minutes", spread.before, spread.minutes);
    }
}
