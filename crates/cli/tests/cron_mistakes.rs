//! What a scheduler rejects fails. A valid schedule that is probably not meant is a warning.

use crate::cron_projects::{assert_prints, project};
use crate::cron_verdicts::case;
use tempfile::TempDir;

fn cron_job(rest: &str) -> TempDir {
    project(&[("job.yaml", &format!("apiVersion: batch/v1\nkind: CronJob\nmetadata: {{name: j}}\n{rest}\n"))])
}

#[test]
fn a_schedule_that_github_rejects_fails() {
    assert_prints(&case("github-no-cron-key"), ".", 1, "error[schedule_list]");
    for (triggers, status, phrase) in [
        ("on:\n  schedule:\n    - corn: 0 3 * * *", 1, "error[schedule_list]"),
        ("on:\n  schedule:\n    - Cron: 0 3 * * *", 1, "error[schedule_list]"),
        ("on:\n  schedule:\n    - cron:", 1, "error[schedule_list]"),
        ("on:\n  schedule:\n    - cron: [0 3 * * *]", 1, "error[schedule_list]"),
        ("on:\n  schedule:\n    - cron: 0 3 * * *\n    - timezone: UTC", 1, "error[schedule_list]"),
        ("on:\n  schedule:\n    # - cron: 0 3 * * *\n  push:", 1, "error[schedule_list]"),
        ("on:\n  schedules:\n    - cron: 0 3 * * *", 1, "error[schedule_list]"),
        ("on:\n  schedule:\n    - cron: 0 3 * * *\n  timezone: UTC", 1, "error[schedule_list]"),
        ("on: [push, schedule]", 0, "incomplete"),
        ("on:\n  schedule: []", 1, "error[schedule_list]"),
        ("on:\n  cron: 0 3 * * *", 1, "error[schedule_list]"),
        ("on:\n  push:\nschedule:\n  - cron: 0 3 * * *", 1, "error[schedule_list]"),
        ("on:\n  schedule:\n    - {cron: 0 3 * * *, timeZone: UTC}", 1, "error[schedule_key]"),
        ("on:\n  schedule:\n    - {cron: 0 3 * * *, timezone: UTC}", 0, "No issues found"),
        ("on:\n  schedule:\n    {{ schedules }}", 0, "incomplete"),
    ] {
        assert_prints(&project(&[("n.yml", &format!("{triggers}\njobs: {{}}\n"))]), ".", status, phrase);
    }
}

#[test]
fn a_cron_jobs_setting_at_another_level_fails() {
    assert_prints(&case("timezone-misplaced"), ".", 1, "error[misplaced_key]");
    for rest in [
        "timeZone: UTC\nspec: {schedule: 0 2 * * *}",
        "suspend: true\nspec: {schedule: 0 2 * * *}",
        "spec: {jobTemplate: {spec: {schedule: 0 2 * * *}}}",
        "spec: {schedule: 0 2 * * *, jobTemplate: {concurrencyPolicy: Forbid}}",
        "spec: {schedule: 0 2 * * *, jobTemplate: {spec: {startingDeadlineSeconds: 60}}}",
        "spec: {schedule: 0 2 * * *, jobTemplate: {spec: {template: {spec: {timezone: UTC}}}}}",
        "spec: {schedule: 0 2 * * *, jobTemplate: {spec: {template: {spec: {containers: [timeZone: UTC]}}}}}",
    ] {
        assert_prints(&cron_job(rest), ".", 1, "error[misplaced_key]");
    }
    for file in [
        ("job.yaml", "kind: CronJob\nmetadata: {timeZone: UTC}\nspec: {schedule: 0 2 * * *}\n"),
        ("job.yaml", "kind: CronJob\nspec: {schedule: 0 2 * * *, jobTemplate: {spec: {timeZone: UTC}}}\n"),
        (
            "main.tf",
            "resource \"kubernetes_cron_job_v1\" \"j\" {\n  spec {\n    schedule = \"0 2 * * *\"\n    job_template { timezone = \"UTC\" }\n  }\n}\n",
        ),
    ] {
        assert_prints(&project(&[file]), ".", 1, "error[misplaced_key]");
    }
    for job in ["{spec: {suspend: true}}", "{metadata: {labels: {schedule: nightly, timeZone: utc}}}"] {
        let directory = cron_job(&format!("spec: {{schedule: 0 2 * * *, jobTemplate: {job}}}"));
        assert_prints(&directory, ".", 0, "The check passed");
    }
}

#[test]
fn an_interval_is_called_valid_only_if_its_scheduler_accepts_it() {
    assert!(!assert_prints(&case("every-1d"), ".", 1, "error[invalid_interval]").contains("is valid"));
    for (interval, status) in [
        ("1w", 1),
        ("5", 1),
        ("1H", 1),
        ("h", 1),
        ("1h30", 1),
        ("5min", 1),
        ("1h30m", 0),
        (".5h", 0),
        ("90s", 0),
    ] {
        assert_prints(
            &cron_job(&format!("spec: {{schedule: '@every {interval}'}}")),
            ".",
            status,
            "interval]",
        );
    }
    let disabled =
        "Type: AWS::Events::Rule\nProperties: {State: DISABLED, ScheduleExpression: rate(1 week)}\n";
    assert_prints(&project(&[("rule.yaml", disabled)]), ".", 1, "error[aws_expression]");
    for (arguments, status, phrase) in [
        ("cron = \"0 0 2 * * *\", fixedRate = 5000", 1, "error[several_triggers]"),
        ("fixedDelay = 1000, fixedRate = 5000", 1, "error[several_triggers]"),
        ("cron = \"\", fixedRate = 5000", 0, "note[interval]"),
        ("fixedDelayString = \"${delay:}\", fixedRateString = \"${rate:5000}\"", 0, "note[interval]"),
    ] {
        let code = format!("class Job {{ @Scheduled({arguments}) void run() {{}} }}\n");
        assert_prints(&project(&[("Job.java", &code)]), ".", status, phrase);
    }
}

#[test]
fn a_schedule_without_a_future_run_is_a_warning() {
    let past = project(&[(
        "main.tf",
        "resource \"aws_scheduler_schedule\" \"s\" {\n  schedule_expression = \"at(2020-01-31T02:00:00)\"\n}\n",
    )]);
    for directory in [&*case("never-runs"), past.path()] {
        for line in [".", ". --strict"] {
            assert!(
                !assert_prints(&directory, line, 0, "warning[no_future_run]").contains("No issues found")
            );
        }
    }
}

#[test]
fn a_wildcard_before_a_longer_interval_is_a_warning() {
    for line in [".", "j.yaml", ". --strict"] {
        assert_prints(&case("every-minute-step-1"), line, 0, "warning[every_minute]");
    }
    for (schedule, phrase) in [
        ("0 * 0/1 * * ?", "warning[every_minute]"),
        ("* * */1 * *", "warning[every_minute]"),
        ("* * 1 * *", "warning[every_minute]"),
        ("* * * * 0", "warning[every_minute]"),
        ("* */1 * * * *", "warning[every_second]"),
        ("* * */1 * * *", "warning[every_second]"),
        ("0 * */1 * * ?", "warning[every_minute]"),
        ("0-59 */1 * * *", "No issues found"),
        ("*/1 * * * *", "No issues found"),
        ("* * * * 1-5", "No issues found"),
        ("0 */1 * * *", "No issues found"),
    ] {
        assert_prints(&project(&[("list", &format!("{schedule}\n"))]), "list", 0, phrase);
    }
}

#[test]
fn a_time_zone_under_a_key_that_eventbridge_scheduler_lacks_fails() {
    for (key, status, phrase) in
        [("Timezone", 1, "error[zone_key]"), ("ScheduleExpressionTimezone", 0, "No issues found")]
    {
        let schedule = format!(
            "Type: AWS::Scheduler::Schedule\nProperties: {{ScheduleExpression: 'cron(0 2 * * ? *)', {key}: UTC}}\n"
        );
        assert_prints(&project(&[("schedule.yaml", &schedule)]), ".", status, phrase);
    }
}
