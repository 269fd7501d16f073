//! Tests on realistic files in `tests/cron/crontabs`. Most cover a mistake that would silently lose or mistime a job.
#![expect(clippy::disallowed_methods, reason = "the files are read from disk")]

use crate::analyzed::{
    MONDAY, analyze, analyze_with, analyze_with_user, diagnostics, invalid_fields, job, options, try_analyze,
};
use cron::{Analysis, Extent, FixCode, Options, Proposal, Severity, System};

fn file(name: &str) -> Vec<u8> {
    std::fs::read(format!("{}/../../../tests/cron/crontabs/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn read(name: &str) -> Analysis {
    analyze(file(name))
}

fn read_on_debian(name: &str) -> Analysis {
    let mut options = options();
    options.debian = true;
    analyze_with(file(name), &options)
}

fn week_in(zone: &str, first_day: i32) -> Options {
    let mut options = options();
    (options.zone, options.first_day) = (Some(zone.to_owned()), Some(first_day));
    options
}

/// How much of the file Debian's cron and cronie run.
fn extents(analysis: &Analysis) -> [Extent; 2] {
    [analysis.files[0].crons[0].extent, analysis.files[0].crons[1].extent]
}

/// The lines of the diagnostics with this code.
fn lines(analysis: &Analysis, code: &str) -> Vec<u32> {
    diagnostics(analysis).iter().filter(|it| it.code == code).map(|it| it.line).collect()
}

fn invalid(analysis: &Analysis) -> Vec<(u32, &str, &str)> {
    invalid_fields(diagnostics(analysis))
}

/// The codes of the warnings and errors.
fn problems(analysis: &Analysis) -> Vec<&str> {
    diagnostics(analysis).iter().filter(|it| it.severity > Severity::Note).map(|it| it.code).collect()
}

fn start_counts(analysis: &Analysis) -> Vec<u32> {
    analysis.week.starts.iter().map(|it| it.count).collect()
}

/// Returns the fixed file, after asserting that both crons accept it and that it needs no more fixes.
fn fixed_text(analysis: &Analysis) -> String {
    let bytes = analysis.files[0].fixed.clone().unwrap();
    let again = analyze(&bytes);
    assert_eq!(extents(&again), [Extent::All; 2]);
    assert_eq!((&again.files[0].fixed, &again.files[0].fixes), (&None, &vec![]));
    String::from_utf8(bytes).unwrap()
}

#[test]
fn a_missing_newline_loses_every_job_on_debian_and_the_last_one_elsewhere() {
    let analysis = read("01-no-newline.cron");
    assert_eq!(extents(&analysis), [Extent::Nothing, Extent::Rest]);
    assert_eq!((&analysis.files[0].crons[1].refused, lines(&analysis, "no_newline")), (&vec![2], vec![2]));
    assert_eq!(fixed_text(&analysis), "17 * * * * root /opt/a/rotate\n5 4 * * * root /opt/a/backup\n");
    // A final comment or blank line needs no newline.
    for end in ["# the end", "  "] {
        let analysis = analyze(format!("0 4 * * * x\n{end}"));
        assert_eq!((extents(&analysis), diagnostics(&analysis)), ([Extent::All; 2], &[][..]));
    }
}

#[test]
fn crlf_line_endings_are_reported_and_fixed() {
    let analysis = read("02-crlf.cron");
    assert_eq!((analysis.jobs.len(), extents(&analysis)), (2, [Extent::Nothing, Extent::Rest]));
    assert_eq!(lines(&analysis, "return_alone"), [2]);
    // One diagnostic covers the file, and the fix lists every line.
    assert_eq!(lines(&analysis, "carriage_return"), [3]);
    assert!(analysis.files[0].fixes[0].lines.ends_with(&[3, 4]));
    assert!(!fixed_text(&analysis).contains('\r'));
    // Without a blank line, cron accepts the file, but the carriage return becomes part of the program's name.
    let analysis = analyze("0 3 * * * /opt/a/backup\r\n");
    assert_eq!((extents(&analysis), lines(&analysis, "carriage_return")), ([Extent::All; 2], vec![1]));
}

#[test]
fn one_wrong_line_loses_every_job_on_debian() {
    let analysis = read("03-one-bad-line.cron");
    assert_eq!(invalid(&analysis), [(2, "hour", "out_of_range")]);
    assert_eq!(extents(&analysis), [Extent::Nothing, Extent::Rest]);
    assert_eq!(
        fixed_text(&analysis),
        "0 1 * * * /opt/a/dump\n# 0 24 * * * /opt/a/report\n0 2 * * * /opt/a/clean\n"
    );
    assert_eq!(analysis.files[0].fixes[0].code, FixCode::Remark);
}

#[test]
fn a_variable_without_a_value_loses_every_job_on_debian() {
    let analysis = analyze("MAILTO=\n0 1 * * * /opt/a/dump\n");
    assert_eq!(
        (invalid(&analysis), extents(&analysis)),
        (vec![(1, "variable", "empty_value")], [Extent::Nothing, Extent::All])
    );
    assert_eq!(fixed_text(&analysis), "MAILTO=\"\"\n0 1 * * * /opt/a/dump\n");
    // A comment after a quoted value is also an error. After an unquoted value, it becomes part of the value.
    let analysis = analyze("SHELL=\"/bin/sh\" # dash\nPATH=$PATH:/opt # ours\n");
    assert_eq!(invalid(&analysis), [(1, "variable", "bad_quotes")]);
    assert_eq!((lines(&analysis, "not_expanded"), lines(&analysis, "remark_in_value")), (vec![2], vec![2]));
}

#[test]
fn debian_ignores_cron_tz_and_starts_the_job_hours_early() {
    let first =
        |analysis: &Analysis| analysis.week.starts.iter().map(|it| it.first.unwrap()).collect::<Vec<_>>();
    let analysis = read("09-cron-tz.cron");
    assert_eq!((lines(&analysis, "cron_zone"), lines(&analysis, "command_zone")), (vec![1], vec![3]));
    assert_eq!(first(&analysis), [14 * 60, 14 * 60]);
    assert_eq!(first(&read_on_debian("09-cron-tz.cron")), [9 * 60, 9 * 60]);
}

#[test]
fn a_percent_sign_cuts_the_backup_command_in_two() {
    let analysis = read("10-reboot-percent.cron");
    assert_eq!(lines(&analysis, "percent"), [2]);
    let nicknames = [3, 4, 5].map(|line| (line, "nickname", "unreadable"));
    assert_eq!(
        (invalid(&analysis), extents(&analysis)),
        (nicknames.to_vec(), [Extent::Nothing, Extent::Rest])
    );
    assert_eq!(diagnostics(&analyze("0 1 * * * date +\\%F\n")), []);
}

#[test]
fn a_misplaced_user_column_is_reported() {
    // One diagnostic covers the file, so each line is also checked alone.
    assert_eq!(lines(&read("12-user-column.cron"), "user_column"), [1]);
    for line in file("12-user-column.cron").split_inclusive(|byte| *byte == b'\n') {
        assert_eq!(lines(&analyze(line), "user_column"), [1]);
    }
    let analysis = analyze_with_user(file("12-user-column.cron"));
    assert_eq!((problems(&analysis), analysis.jobs[1].user.as_deref()), (vec![], Some("root")));
    let one_of_two = analyze("0 1 * * * tar czf /b/x.tgz /data\n\n0 3 * * * root /x/user\n");
    assert_eq!(lines(&one_of_two, "user_column"), [3]);
    // The opposite mistake: a path in the user column.
    assert_eq!(lines(&analyze_with_user("0 3 * * * /opt/backup --all\n"), "no_user"), [1]);
    for program in ["php /opt/x.php", "nice /usr/bin/x", "python3 /home/ubuntu/m.py", "mysql -e x"] {
        assert_eq!(diagnostics(&analyze(format!("0 3 * * * {program}\n"))), [], "{program}");
    }
}

#[test]
fn kubernetes_skips_a_run_in_spring_and_repeats_it_in_autumn() {
    let analysis = read("13-kubernetes.yaml");
    let manifest = &analysis.files[0];
    assert_eq!((manifest.system, problems(&analysis), manifest.crons.len()), (System::Kubernetes, vec![], 0));
    let job = &analysis.jobs[0];
    assert_eq!(
        (&*job.schedule, &*job.command, job.zone.as_deref()),
        ("0 2 * * *", "settle", Some("Europe/Berlin"))
    );
    for (first_day, starts) in [(20_535, 6), (20_745, 8)] {
        let options = week_in("Europe/Berlin", first_day);
        assert_eq!(start_counts(&analyze_with(file("13-kubernetes.yaml"), &options)), [starts]);
        // By contrast, cron starts the job once every night.
        assert_eq!(start_counts(&analyze_with("0 2 * * * settle\n", &options)), [7]);
    }
}

#[test]
fn detects_github_systemd_and_jenkins_files() {
    let github = "name: nightly\non:\n  schedule:\n    - cron: '30 5 * * 1,3' # early\n    - cron: \"20/15 * * * *\"\njobs: {}\n";
    let analysis = analyze(github);
    let jobs: Vec<_> =
        analysis.jobs.iter().map(|it| (it.line, &*it.schedule, &*it.command, it.zone.as_deref())).collect();
    let utc = Some("UTC");
    assert_eq!(jobs, [(4, "30 5 * * 1,3", "nightly", utc), (5, "20/15 * * * *", "nightly", utc)]);
    assert_eq!((analysis.files[0].system, invalid(&analysis)), (System::Github, vec![]));

    let timer = "[Unit]\nDescription=Backup\n\n[Timer]\nOnCalendar=Mon..Fri *-*-* 02:30:00\nOnCalendar=hourly\nOnBootSec=5min\nPersistent=true\n";
    let analysis = analyze(timer);
    assert_eq!((analysis.files[0].system, &*analysis.jobs[0].command), (System::Systemd, "Backup"));
    assert_eq!((lines(&analysis, "interval"), problems(&analysis)), (vec![7], vec![]));
    assert_eq!(
        analysis.week.starts.iter().map(|it| (it.count, it.first)).collect::<Vec<_>>(),
        [(5, Some(150)), (168, Some(0))]
    );

    assert_eq!(analyze("TZ=Europe/Berlin\nH 2 * * *\nH/15 * * * 1-5\n").files[0].system, System::Jenkins);
}

#[test]
fn each_job_of_a_list_keeps_its_own_name_and_zone() {
    let list = "items:\n- kind: CronJob\n  metadata:\n    labels:\n      name: no\n    name: one\n  spec:\n    \
        jobTemplate:\n      spec:\n        containers:\n        - name: neither\n    schedule: 0 2 * * *\n    \
        timeZone: Asia/Tokyo\n- kind: CronJob\n  metadata:\n    name: two\n  spec:\n    schedule: \"@daily\"\n\
        - kind: CronJob\n  spec:\n    schedule: */5 * * * *\n";
    let documents = "kind: CronJob\nmetadata:\n  name: one\nspec:\n  schedule: '0 2 * * *'\n  timeZone: Asia/Tokyo\n---\n\
        kind: CronJob\nmetadata:\n  name: two\nspec:\n  schedule: '@daily'\n";
    for text in [list, documents] {
        let analysis = analyze(text);
        let found: Vec<_> = analysis.jobs.iter().map(|it| (&*it.command, it.zone.as_deref())).collect();
        assert_eq!(found, [("one", Some("Asia/Tokyo")), ("two", None)], "{text}");
    }
    assert_eq!(invalid(&analyze(list)), [(21, "minute", "needs_quotes")]);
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
        let analysis = analyze(text);
        let schedules: Vec<_> = analysis.jobs.iter().map(|it| &*it.schedule).collect();
        let found = (analysis.files[0].system, schedules, problems(&analysis));
        assert_eq!(found, (system, vec![schedule], vec![]), "{text}");
    }
}

#[test]
fn eventbridge_counts_weekdays_from_sunday_as_one() {
    let analysis = read("15-eventbridge.cron");
    assert_eq!((analysis.files[0].system, invalid(&analysis)), (System::Eventbridge, vec![]));
    let names: Vec<_> = analysis.jobs.iter().map(|it| &*it.command).collect();
    assert_eq!(names, ["daily-report", "evening", "last", "poll"]);
    // The last Friday of January is the 30th; Monday to Friday are 2 to 6.
    let starts =
        |first_day: i32| start_counts(&analyze_with(file("15-eventbridge.cron"), &week_in("UTC", first_day)));
    assert_eq!((starts(MONDAY), starts(MONDAY + 21)), (vec![7, 5, 0, 600], vec![7, 5, 1, 600]));
}

#[test]
fn a_question_mark_is_never_a_command() {
    let analysis = analyze_with(file("16-quartz.cron"), &week_in("UTC", MONDAY + 7));
    assert_eq!(analysis.files[0].system, System::Quartz);
    assert_eq!(
        analysis.jobs.iter().map(|it| &*it.command).collect::<Vec<_>>(),
        ["noon", "fifteen", "first", "half", "third-friday"]
    );
    // Quartz requires `?` in one of the two day fields.
    assert_eq!(invalid(&analysis), [(6, "day_of_week", "both_days")]);
    assert_eq!(start_counts(&analysis), [7, 5, 0, 84, 1]);
}

#[test]
fn a_sixth_star_is_an_error_and_adds_no_load() {
    let analysis = read("19-six-fields.cron");
    assert_eq!(invalid(&analysis), [1, 2, 3].map(|line| (line, "command", "six_fields")));
    assert_eq!(
        (&*analysis.jobs[0].command, lines(&analysis, "field_as_command")),
        ("7 /opt/a/seven", vec![4])
    );
    assert_eq!(analysis.week.peak.load, 1);
    assert_eq!(extents(&analysis), [Extent::Nothing, Extent::Rest]);
}

#[test]
fn unicode_look_alikes_are_reported_and_fixed() {
    let analysis = read("26-nbsp-bom.cron");
    assert_eq!(lines(&analysis, "byte_order_mark"), [1]);
    let invalid = invalid(&analysis);
    assert!(invalid.len() == 3 && invalid.iter().all(|(.., code)| *code == "look_alike"), "{invalid:?}");
    // Debian's cron reads 1–5 as 1.
    assert_eq!(analysis.files[0].crons[0].mistaken, [4]);
    let text = "0 4 * * * /opt/a/run\n0 5 * * * /opt/a/nbsp\n0 6 * * * /opt/a/asterisk-operator\n0 7 * * 1-5 /opt/a/en-dash\n";
    assert_eq!(fixed_text(&analysis), text);
}

#[test]
fn a_zone_prefix_turns_the_job_into_a_variable() {
    let analysis = read("29-k8s-tz.cron");
    assert_eq!(invalid(&analysis), [1, 2].map(|line| (line, "variable", "job_in_value")));
    assert_eq!((analysis.jobs.len(), extents(&analysis)), (1, [Extent::All; 2]));
    // cronie uses the whole value as the zone's name, and an invalid name means UTC.
    assert_eq!(analysis.jobs[0].zone.as_deref(), Some("UTC"));
    assert_eq!(read_on_debian("29-k8s-tz.cron").jobs[0].zone, None);
}

#[test]
fn a_bom_before_a_comment_loses_every_job_on_debian() {
    let analysis = read("35-bom-comment.cron");
    assert_eq!((analysis.jobs.len(), invalid(&analysis).len()), (4, 0));
    assert_eq!(
        (extents(&analysis), lines(&analysis, "byte_order_mark")),
        ([Extent::Nothing, Extent::Rest], vec![1])
    );
    assert_eq!(fixed_text(&analysis).as_bytes(), &file("35-bom-comment.cron")[3..]);
    // Notepad's "Unicode" and "Unicode big endian".
    let text = String::from_utf8(file("35-bom-comment.cron")).unwrap();
    for bytes in [u16::to_le_bytes, u16::to_be_bytes] {
        let wide: Vec<u8> = text.encode_utf16().flat_map(bytes).collect();
        let analysis = analyze(&wide);
        assert_eq!((analysis.jobs.len(), extents(&analysis)), (4, [Extent::Nothing; 2]));
        assert_eq!(lines(&analysis, "wide_text"), [1]);
        assert_eq!(try_analyze(&wide[2..], &options()).unwrap_err().code(), "utf16_without_bom");
    }
}

#[test]
fn a_spring_clock_change_reports_skipped_and_delayed_starts() {
    let week = analyze_with(file("37-clock-change.cron"), &week_in("Europe/Berlin", 20_535)).week;
    let touched: Vec<_> = week.touched.iter().map(|it| (it.line, it.skipped, it.moved, it.twice)).collect();
    assert_eq!(touched, [(1, 0, 1, 0), (4, 2, 0, 0), (6, 0, 1, 0)]);
}

/// Options that give a file's jobs these durations in turn.
fn durations(name: &str, minutes: &[u32]) -> Options {
    let mut options = options();
    for (entry, minutes) in read(name).jobs.iter().zip(minutes.iter().cycle()) {
        job(&mut options, entry.line).minutes = Some(*minutes);
    }
    options
}

/// Spreads a file with the given job durations. Returns the result, and the peak recomputed from the rewritten file.
fn spread(name: &str, minutes: &[u32], max_shift: u32) -> (Proposal, u32) {
    let mut options = durations(name, minutes);
    (options.spread, options.max_shift) = (true, Some(max_shift));
    let proposal = analyze_with(file(name), &options).proposal.unwrap();
    options.spread = false;
    let after = analyze_with(&proposal.files[0], &options).week.peak.load;
    assert_eq!(after, proposal.spread.after);
    (proposal, after)
}

#[test]
fn the_backup_stays_before_the_deletion() {
    let (proposal, after) = spread("32-backup-after-delete.cron", &[40, 15, 30, 30], 90);
    assert_eq!((after, proposal.spread.swaps), (1, 0));
    let text = str::from_utf8(&proposal.files[0]).unwrap();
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
        let (Proposal { spread, .. }, after) = spread(&format!("{name}.cron"), &[minutes], 90);
        let greedy = format!("{name}.greedy.cron");
        let peak = analyze_with(file(&greedy), &durations(&greedy, &[minutes])).week.peak.load;
        assert!(after <= peak && spread.swaps == 0, "{name}: {after} after {}, greedy {peak}", spread.before);
        println!("{name}: {} to {after}, greedy {peak}, {} minutes", spread.before, spread.minutes);
    }
}
