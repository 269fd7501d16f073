//! The cron analyzer through the command: schedule files, descriptions, next runs, policies and report formats.

#![expect(clippy::disallowed_methods, reason = "it runs the program on files")]

use regex_lite::Regex;
use serde_json::{Value, json};
use std::io::Write as _;
use std::process::{Command, Stdio};

const FILES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cron/schedules");

struct Run {
    status: i32,
    stdout: String,
    stderr: String,
}

/// Runs in UTC on Wednesday 2026-06-03, unless `flags` say otherwise.
fn cron(flags: &str, input: &str) -> Run {
    let mut child = Command::new(env!("CARGO_BIN_EXE_dlq-lab"))
        .current_dir(FILES)
        .args(["cron", "--zone", "UTC", "--now", "2026-06-03T12:00:00Z"])
        .args(flags.split_whitespace())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    // The program may exit without reading.
    let _ = child.stdin.take().unwrap().write_all(input.as_bytes());
    let output = child.wait_with_output().unwrap();
    let [stdout, stderr] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    Run { status: output.status.code().unwrap(), stdout, stderr }
}

fn report(flags: &str, input: &str) -> Value {
    let run = cron(&format!("--json {flags}"), input);
    serde_json::from_str(&run.stdout).expect(&run.stderr)
}

fn cron_job(spec: &str) -> String {
    format!("apiVersion: batch/v1\nkind: CronJob\nmetadata: {{name: sync}}\nspec: {{{spec}}}\n")
}

#[test]
fn schedule_files_give_the_expected_results() {
    let cases: Value =
        serde_json::from_slice(&std::fs::read(format!("{FILES}/expected.json")).unwrap()).unwrap();
    for (file, expected) in cases.as_object().unwrap() {
        let flags = format!("{file} --week 2026-06-03 {}", expected["options"].as_str().unwrap_or_default());
        let (run, report) = (cron(&flags, ""), report(&flags, ""));
        let starts = |key| {
            report["week"]["starts"].as_array().unwrap().iter().filter_map(move |it| it.get(key)?.as_u64())
        };
        let actual = json!({
            "starts": starts("count").sum::<u64>(),
            "first": starts("first").min(),
            "peak": report["week"]["peak"]["load"],
            "system": report["files"][0]["system"],
            "status": run.status,
        });
        // The file's name must not satisfy a pattern.
        let text = run.stdout.replace(file, "");
        for (key, value) in expected.as_object().unwrap() {
            match key.as_str() {
                "options" => {}
                "says" | "never" => assert_eq!(
                    Regex::new(value.as_str().unwrap()).unwrap().is_match(&text),
                    key == "says",
                    "{file}{text}"
                ),
                _ => assert_eq!(&actual[key], value, "{key} of {file}{text}"),
            }
        }
        let system = cron::System::from_id(report["files"][0]["system"].as_str().unwrap()).unwrap();
        let system = report::cron::system_name(system, report::Language::En);
        assert!(text.starts_with(&format!(": {system}, ")), "{file}{text}");
    }
}

#[test]
fn schedules_are_described_in_plain_language() {
    for (schedule, expected) in [
        ("* * * * *", "Every minute."),
        ("30 2 * * 1-5", "At 02:30, every Monday through Friday."),
        ("0 9,17 * * 0,6", "At 09:00 and 17:00, every Saturday and Sunday."),
        ("*/15 9-17 * * *", "Every 15 minutes, during 09:00–17:59, every day."),
        ("*/45 * * * *", "At minutes 0 and 45 of every hour."),
        ("*/7 * * * *", "Every 7 minutes from minute 0 through 56 of every hour."),
        ("5 */2 * * *", "Every 2 hours from 00:05 through 22:05, every day."),
        ("0 0 13 * 5", "At 00:00, on day 13 of the month and also every Friday."),
        ("0 0 */20 * 5", "At 00:00, on days 1 and 21 of the month, but only if it is a Friday."),
        ("0 0 1-31 * 5", "At 00:00, every day."),
        ("0 0 30 2 *", "Never: no date matches this schedule."),
        ("@yearly", "At 00:00, on day 1 of the month, only in January."),
        ("@reboot job", "At system startup."),
        ("0/10 * * * * ?", "Every 10 seconds."),
        ("0 15 10 ? * 6#3 2030", "At 10:15, on the third Friday of the month, in 2030."),
        ("cron(0 8 L * ? *)", "At 08:00, on the last day of the month (UTC)."),
        ("OnCalendar=Fri *-*-13", "At 00:00, on day 13 of the month, but only if it is a Friday."),
    ] {
        assert_eq!(report("--typed", schedule)["jobs"][0]["description"], expected, "{schedule}");
    }
    let thai = report("--lang th", "30 2 13 * 1-5 job\n");
    assert_eq!(thai["jobs"][0]["description"], "เวลา 02:30 น. ในวันที่ 13 ของเดือน และทุกวันจันทร์ถึงวันศุกร์ด้วย");
}

#[test]
fn next_runs_cross_weeks_zones_and_clock_changes() {
    let spring = "--zone Europe/Berlin --now 2026-03-28T12:00:00Z";
    let autumn = "--zone Europe/Berlin --now 2026-10-24T12:00:00Z";
    let kubernetes = cron_job("schedule: 30 2 * * *");
    for (flags, input, expected) in [
        ("", "0 0 13 * 5 a\n", "Fri 2026-06-05 00:00, Fri 2026-06-12 00:00, Sat 2026-06-13 00:00"),
        ("--zone Europe/Berlin", "0 0 29 2 * a\n", "Tue 2028-02-29 00:00, Sun 2032-02-29 00:00"),
        ("", "CRON_TZ=Asia/Bangkok\n0 2 * * * a\n", "Wed 2026-06-03 19:00"),
        ("--debian", "CRON_TZ=Asia/Bangkok\n0 2 * * * a\n", "Thu 2026-06-04 02:00"),
        ("", "CRON_TZ=GMT+7\n0 9 * * * a\n", "Wed 2026-06-03 16:00"),
        ("", "CRON_TZ=ICT-7\n0 9 * * * a\n", "Thu 2026-06-04 02:00"),
        ("", "@Scheduled(cron = \"0 0 9 * * *\", zone = \"GMT+07:00\")", "Thu 2026-06-04 02:00"),
        (spring, "30 2 * * * a\n", "Sun 2026-03-29 03:00, Mon 2026-03-30 02:30"),
        (autumn, "30 2 * * * a\n", "Sun 2026-10-25 02:30, Mon 2026-10-26 02:30"),
        (spring, &kubernetes, "Mon 2026-03-30 02:30"),
        (autumn, &kubernetes, "Sun 2026-10-25 02:30, Sun 2026-10-25 02:30"),
        ("random-delay.timer", "", "Thu 2026-06-04 00:00 to 12:00"),
    ] {
        let text = cron(flags, input).stdout;
        assert!(text.contains(&format!("): {expected}")), "{text}");
    }
    // It is already Monday in Bangkok.
    assert_eq!(
        report("--zone Asia/Bangkok --now 2026-06-07T18:00:00Z", "@daily a\n")["first_day"],
        "2026-06-08"
    );
}

#[test]
fn suspension_and_concurrency_policies_shape_the_load() {
    for (setting, expected) in [
        ("concurrencyPolicy: Allow", [3, 1008, 0, 0]),
        ("concurrencyPolicy: Forbid", [1, 336, 672, 0]),
        ("concurrencyPolicy: Replace", [1, 1008, 0, 1008]),
        ("suspend: true", [0; 4]),
    ] {
        let report = report("--takes sync=25", &cron_job(&format!("schedule: '*/10 * * * *', {setting}")));
        let job = &report["jobs"][0];
        assert_eq!(
            json!([report["week"]["peak"]["load"], job["starts"], job["skipped"], job["replaced"]]),
            json!(expected),
            "{setting}"
        );
    }
    let unit = report("--takes 2=30", "[Timer]\nOnCalendar=02:00\nOnCalendar=02:10\n");
    assert_eq!(json!([unit["week"]["peak"]["load"], unit["jobs"][1]["skipped"]]), json!([1, 7]));
}

#[test]
fn several_files_share_one_week() {
    let report = report("flow-beside-block.yaml - --spread --takes extra=5", "0 2 * * * extra\n");
    assert_eq!(json!([report["spread"]["before"], report["spread"]["after"]]), json!([3, 1]));
    assert_eq!(
        json!([report["files"][0]["system"], report["files"][1]["system"]]),
        json!(["kubernetes", "cron"])
    );
    assert!(cron("forbid.yaml - --takes 6=5", "\n\n\n\n\n@daily a\n").stderr.contains("ambiguous_job"));
    assert_eq!(cron("forbid.yaml - --takes forbid.yaml:6=5", "\n\n\n\n\n@daily a\n").status, 0);
}

#[test]
fn jobs_on_one_line_keep_their_own_settings() {
    let item = |name, schedule| json!({"kind": "CronJob", "metadata": {"name": name}, "spec": {"schedule": schedule}});
    let list =
        json!({"kind": "List", "items": [item("a", "0 2 * * *"), item("b", "10 2 * * *")]}).to_string();
    assert_eq!(report("--takes a=30", &list)["week"]["peak"]["load"], 2);
    assert_eq!(report("--takes b=30", &list)["week"]["peak"]["load"], 1);
}

#[test]
fn a_dependency_is_checked_and_spreading_meets_it() {
    let (flags, jobs) = ("--takes backup=20 --after delete=backup", "0 2 * * * delete\n0 2 * * * backup\n");
    assert_eq!(cron(flags, jobs).status, 1);
    let spread = cron(&format!("{flags} --pinned 2 --spread"), jobs).stdout;
    assert_eq!(spread, "20 2 * * * delete\n0 2 * * * backup\n");
    assert_eq!(cron(flags, &spread).status, 0);
    let sarif: Value =
        serde_json::from_str(&cron(&format!("{flags} --bound 1 --format sarif"), jobs).stdout).unwrap();
    let rules: Vec<_> =
        sarif["runs"][0]["results"].as_array().unwrap().iter().map(|it| &it["ruleId"]).collect();
    assert_eq!(rules, ["load_above_limit", "unmet_dependency"]);
}

#[test]
fn each_outcome_has_its_status_and_explanation() {
    for (flags, input, status, expected) in [
        ("--typed", "30 2 * * 1-5 /bin/report", 0, "No issues found"),
        ("", "30 2 * * 1-5 /bin/report", 1, "no_newline"),
        ("", "# nothing yet\n", 0, "0 jobs"),
        ("", " \n", 2, "The input is empty"),
        ("--spread", "", 2, "The input is empty"),
        ("", "hello world\n", 1, "unrecognized_format"),
        ("", "RANDOM_DELAY=30\n@daily a\n", 0, "warning[not_applied]"),
        ("", "@Async @Scheduled(cron = \"@daily\") void a() {}", 0, "warning[annotation]"),
        ("", "61 * * * * a\n", 1, "1 | 61 * * * * a"),
        ("--csv", "61 * * * * a\n", 1, "out_of_range"),
        ("--debian", "MAILTO=\n@daily a\n", 1, "The variable has no value"),
        ("", "0 2 * * * root backup\n", 0, "--user"),
        ("--strict", "0 2 * * * root backup\n", 1, "--user"),
        ("", &cron_job("schedule: 0 2 * * *, timeZone: Asia/Bankok"), 1, "unknown_zone"),
        ("", "on: push\njobs:\n  test:\n    runs-on: ubuntu-latest\n", 1, "GitHub"),
        ("", "1\t5\tcron.daily\trun-parts /etc/cron.daily\n", 1, "anacron"),
        ("--zone Asia/Bankok", "@daily a\n", 2, "no_such_zone"),
        ("--week 2026-02-30", "@daily a\n", 2, "not_a_day"),
        ("--takes 9=5", "@daily a\n", 2, "No job matches `9`"),
        ("--after 1=1", "@daily a\n", 2, "no_order"),
        ("--after 1=2 --after 2=1 --spread", "@daily a\n@daily b\n", 2, "order_out_of_reach"),
    ] {
        let run = cron(flags, input);
        let text = run.stdout + &run.stderr;
        assert!(run.status == status && text.contains(expected), "{flags} {input:?}: {}\n{text}", run.status);
    }
}

#[test]
fn reports_are_redacted_and_no_format_prints_control_characters() {
    let jobs = "@daily mail user@example.com \u{1b}[2J\u{9b}\nuser@example.com \u{1b} * * * a\n";
    for (format, is_exact) in [
        ("text", false),
        ("markdown", false),
        ("sarif", false),
        ("text --no-redact", true),
        ("json", false),
        ("csv", false),
        ("json --no-redact", true),
        ("csv --no-redact", true),
    ] {
        let text = cron(&format!("--format {format}"), jobs).stdout;
        assert_eq!(text.contains("user@example.com"), is_exact, "{text}");
        assert!(!text.is_empty() && !text.contains(['\u{1b}', '\u{9b}']), "{text:?}");
    }
}

#[test]
fn each_spelling_of_yamls_null_is_no_time_zone_unless_it_is_quoted() {
    let job = |zone: &str| format!("kind: CronJob\nspec:\n  schedule: 0 2 * * *\n  timeZone: {zone}\n");
    for zone in ["null", "Null", "NULL", "~", ""] {
        let job = &report("--strict", &job(zone))["jobs"][0];
        assert_eq!(json!([job["zone"], job["starts"]]), json!([null, 7]), "{zone}");
    }
    for text in ["'null'", "\"Null\"", "'NULL'", "'~'", "nULL"] {
        let run = cron("", &job(text));
        assert!(run.status == 1 && run.stdout.contains("[unknown_zone]"), "{text}: {}", run.stdout);
    }
}

#[test]
fn a_lenient_analysis_lists_invalid_options_and_keeps_the_week() {
    let options = json!({"lenient": true, "jobs": [{"job": "1 a", "minutes": 0}, {"job": "1 gone"}, {"job": "1 b", "shift": 5}]});
    let input = cron::Input::new("", b"0 2 * * * a\n0 2 * * * b\n");
    let analysis =
        cron::analyze(&[input], &serde_json::from_value(options).unwrap(), &|_, _, _| None).unwrap();
    let errors: Vec<_> = analysis.option_errors.iter().map(|it| (it.code(), it.line())).collect();
    assert_eq!((errors, analysis.week.peak.load), (vec![("demand_out_of_range", Some(1))], 2));
    assert_eq!(analysis.held(&analysis.grip(1).unwrap(), 5).load, 2);
    assert_eq!(analysis.proposal.unwrap().files, [b"0 2 * * * a\n5 2 * * * b\n"]);
}

#[test]
fn every_error_code_has_a_sentence() {
    let messages: Value =
        serde_json::from_str(include_str!("../../tools/report/messages/cron.en.json")).unwrap();
    for code in cron::Refusal::ALL.iter().map(|refusal| refusal.code()) {
        assert!(messages["errors"][code].is_string(), "{code}");
    }
}
