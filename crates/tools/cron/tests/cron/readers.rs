//! Tests that each reader applies every setting that affects a job's starts, or reports it.

use crate::analyzed::invalid_fields;
use cron::{Analysis, ConcurrencyPolicy, Input, Options, Severity, System};

/// Options that analyze the week of Monday, 1 June 2026, and treat the input as typed text rather than a file.
fn options() -> Options {
    let mut options = Options::default();
    (options.week, options.now, options.typed) = (Some("2026-06-03".into()), 1_780_272_000, true);
    options
}

fn analyze(text: &str, options: &Options) -> Analysis {
    let zones = |name: &str, from, _| (name == "Asia/Bangkok").then(|| vec![(from, 7 * 3600)]);
    cron::analyze(&[Input::new("input", text.as_bytes())], options, &zones).unwrap()
}

/// One line with the system, each job with its starts and policy, and each diagnostic (except two generic ones) with its line.
fn summary(text: &str) -> String {
    let analysis = analyze(text, &options());
    let jobs = analysis.jobs.iter().map(|job| {
        let mut parts = vec![format!("{}={}", job.command, job.starts.unwrap_or(0))];
        parts.extend(job.zone.clone().filter(|zone| zone != "UTC"));
        parts.extend((job.concurrency != ConcurrencyPolicy::Allow).then(|| format!("{:?}", job.concurrency)));
        parts.extend((job.max_delay_seconds > 0).then(|| format!("+{}m", job.max_delay_seconds / 60)));
        parts.join(" ")
    });
    let file = &analysis.files[0];
    let diagnostics =
        file.diagnostics.iter().filter(|it| !matches!(it.code, "controller_zone" | "best_effort"));
    let diagnostics = diagnostics.map(|it| format!("{}:{}", it.code, it.line));
    std::iter::once(file.system.id().to_owned()).chain(jobs).chain(diagnostics).collect::<Vec<_>>().join(", ")
}

/// The expected summary and the input of each case.
fn cases() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("../readers.txt").split("\n=== ").skip(1).map(|case| case.split_once('\n').unwrap())
}

#[test]
fn every_case_is_read_as_expected() {
    let mut wrong = Vec::new();
    for (expected, text) in cases() {
        let windows =
            (!expected.starts_with("cron")).then(|| format!("\u{feff}{}", text.replace('\n', "\r\n")));
        let found = windows.as_deref().into_iter().chain([text]).map(summary);
        wrong.extend(found.filter(|found| found != expected).map(|found| (expected, found)));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn damaged_input_gives_a_job_or_a_diagnostic() {
    for (_, text) in cases() {
        for (at, _) in text.char_indices().skip(1).step_by(11) {
            for damaged in [text[..at].to_owned(), format!("{}ก\"{{{{{}", &text[..at], &text[at..])] {
                assert!(summary(&damaged).contains(','), "{damaged}");
            }
        }
    }
}

#[test]
fn aliases_and_nesting_are_bounded() {
    let aliases =
        (1..40).map(|n| format!("a{n}: &a{n} [*a{0}, *a{0}]\n", n - 1)).collect::<Vec<_>>().concat();
    for text in [format!("a0: &a0 x\n{aliases}"), "- ".repeat(10_000)] {
        assert!(summary(&text).contains("too_complex"));
    }
    assert_eq!(summary(&"a { ".repeat(10_000)), "unknown, unrecognized_format:1");
}

#[test]
fn spreading_edits_only_values_that_are_not_shared() {
    let text = "[{name: งาน, schedule: &n '0 2 * * *'}, {schedule: *n}, {schedule: \"0 2 * * *\"}]";
    let mut options = options();
    (options.spread, options.max_load) = (true, Some(2));
    assert_eq!(
        analyze(text, &options).proposal.unwrap().files,
        [text.replace("\"0 2", "\"1 2").into_bytes()]
    );
}

#[test]
fn only_a_file_needs_a_final_newline() {
    let mut options = options();
    assert!(!analyze("30 2 * * 1-5 /bin/report", &options).has_problems());
    options.typed = false;
    assert_eq!(analyze("30 2 * * 1-5 /bin/report", &options).files[0].diagnostics[0].code, "no_newline");
}

#[test]
fn ranges_are_those_of_the_scheduler() {
    for (text, range) in
        [("61 * * * *", ["0", "59"]), ("cron(0 2 ? * 0 *)", ["1", "7"]), ("0 2 ? * 7", ["0", "6"])]
    {
        let analysis = analyze(text, &options());
        let arguments = &analysis.files[0].diagnostics.last().unwrap().arguments;
        assert_eq!([&arguments["min"], &arguments["max"]], range);
    }
}

#[test]
fn a_stray_zero_byte_is_not_utf16() {
    let crontab = cron::Crontab::read(b"\0\n59", false).unwrap();
    assert_eq!(invalid_fields(crontab.diagnostics()).len(), 2);
}

#[test]
fn spreading_edits_terraform_in_place() {
    let rule = |name, minute| {
        format!(
            "# งาน\nresource \"aws_cloudwatch_event_rule\" \"{name}\" {{\n  schedule_expression = \"cron({minute} 2 * * ? *)\"\n}}\n"
        )
    };
    let mut options = options();
    (options.spread, options.max_load) = (true, Some(1));
    let proposal = analyze(&(rule("a", 0) + &rule("b", 0)), &options).proposal.unwrap();
    assert_eq!(proposal.files, [(rule("a", 0) + &rule("b", 1)).into_bytes()]);
}

#[test]
fn an_uneven_step_is_located_and_has_its_gap() {
    for (text, column, gap) in
        [("*/50 * * * * a", 1, "10"), ("0 */7 * * * a", 3, "3"), ("0 0 1 */5 * a", 7, "2")]
    {
        let analysis = analyze(text, &options());
        let found = &analysis.files[0].diagnostics[0];
        assert_eq!(
            (found.severity, found.column, found.arguments["gap"].as_str()),
            (Severity::Warning, column, gap)
        );
    }
}

#[test]
fn only_a_probable_mistake_fails_the_check() {
    for (text, fails) in [
        ("* 5 * * * a", true),
        ("* 9-17 * * * a", false),
        ("*/50 * * * * a", false),
        ("ScheduleExpression: rate(3 hours)", false),
        ("@every 5m", false),
        ("[Timer]\nOnUnitActiveSec=1d", false),
        ("ScheduleExpression: rate(0 hours)", true),
    ] {
        assert_eq!(analyze(text, &options()).has_problems(), fails, "{text}");
    }
}

#[test]
fn the_limit_counts_schedules_and_not_other_lines() {
    let repeat = |line: fn(u32) -> String| (0..2_001).map(line).collect::<String>();
    for text in [
        repeat(|n| format!("key{n}: value\n")) + "ScheduleExpression: cron(0 4 * * ? *)",
        repeat(|n| format!("key{n} = 1\n")) + "schedule_expression = \"cron(0 4 * * ? *)\"",
        "# comment\n".repeat(2_001) + "0 4 * * * a",
    ] {
        let analysis = analyze(&text, &options());
        assert_eq!(analysis.jobs.iter().map(|job| job.line).collect::<Vec<_>>(), [2_002]);
        assert!(!analysis.has_problems());
    }
    let jobs = "0 4 * * * a\n".repeat(2_001);
    let error = cron::analyze(&[Input::new("input", jobs.as_bytes())], &options(), &|_, _, _| None);
    assert_eq!(error.unwrap_err().code(), "too_many_lines");
    let jobs = format!("[&a {{ScheduleExpression: cron(0 4 * * ? *)}}{}]", ", *a".repeat(2_000));
    let analysis = analyze(&jobs, &options());
    let errors = analysis.files[0].diagnostics.iter().filter(|it| it.severity == Severity::Error);
    assert_eq!((analysis.jobs.len(), errors.count()), (2_000, 1));
}

#[test]
fn only_a_supported_scheduler_can_be_selected() {
    let select = |id: &str| {
        let mut options = options();
        options.system = Some(id.to_owned());
        let analysis = cron::analyze(&[Input::new("", b"0 2 * * *")], &options, &|_, _, _| None);
        analysis.map(|it| it.files[0].system).map_err(|error| error.code())
    };
    for system in System::SUPPORTED {
        assert_eq!(select(system.id()), Ok(*system));
        assert_eq!(serde_json::to_value(system).unwrap(), system.id());
    }
    assert_eq!(select(System::Unknown.id()), Err("unknown_system"));
}
