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

fn workflow(schedule: &str) -> TempDir {
    project(&[("n.yml", &format!("on:\n  schedule:\n    - {schedule}\njobs: {{}}\n"))])
}

#[test]
fn days_that_cron_and_posix_combine_differently_are_unknown_on_github() {
    let text = assert_prints(&case("github-star-day"), ".", 0, "warning[unknown_days]");
    assert!(!text.contains("Wednesday") && !text.contains("No issues found"), "{text}");
    for days in ["*/2 * 1", "1-7 * */7", "1,* * 1"] {
        for line in [".", ". --strict", "n.yml"] {
            let text = assert_prints(&workflow(&format!("cron: 0 9 {days}")), line, 0, "[unknown_days]");
            assert!(!text.contains("Next runs") && !text.contains("either_day"), "{text}");
        }
    }
    for days in ["*/2 * *", "* * */2", "*/1 * 1", "1,15 * 5"] {
        assert_prints(&workflow(&format!("cron: 0 9 {days}")), ".", 0, "No issues found");
    }
    assert_prints(&workflow("cron: '* 9 */2 * 1'"), ".", 1, "[every_minute]");
    assert_prints(&cron_job("spec: {schedule: 0 9 */2 * 3}"), ".", 0, "and also every Wednesday");
}

#[test]
fn a_weekday_beside_a_range_of_days_is_a_warning_that_never_fails() {
    assert_prints(&case("first-weekday"), ". --strict", 0, "The check passed, with warnings");
    for (days, phrase) in [
        ("1-7 * 2", "warning[either_day]"),
        ("8-14,22-28 * MON", "warning[either_day]"),
        ("25,26,27,28,29,30,31 3 5", "warning[either_day]"),
        ("1-3 * 1-5", "warning[either_day]"),
        ("1,15 * 5", "note[either_day]"),
    ] {
        for (directory, file) in [
            (workflow(&format!("cron: 20 8 {days}")), "n.yml"),
            (cron_job(&format!("spec: {{schedule: '20 8 {days}'}}")), "job.yaml"),
            (project(&[("crontab", &format!("20 8 {days} digest\n"))]), "crontab"),
        ] {
            for line in [".", ". --strict", file] {
                let text = assert_prints(&directory, line, 0, phrase);
                assert_eq!(text.contains("No issues found"), phrase.starts_with("note"), "{text}");
            }
        }
    }
    assert_prints(&cron_job("spec: {schedule: 20 8 1-7 * 2, suspend: true}"), ".", 0, "No issues found");
}

#[test]
fn a_serverless_schedule_is_a_rule_unless_it_asks_for_the_scheduler() {
    assert_prints(&case("serverless-rate-singular"), ".", 1, "error[rule_expression]");
    for (event, status, phrase) in [
        ("schedule: rate(1 hours)", 1, "error[rule_expression]"),
        ("schedule: rate(01 hours)", 1, "error[rule_expression]"),
        ("schedule: rate(01 hour)", 0, "note[interval]"),
        ("schedule: {rate: [rate(1 day), rate(5 minute)], method: eventBus}", 1, "error[rule_expression]"),
        ("eventBridge: {schedule: rate(2 day)}", 1, "error[rule_expression]"),
        ("schedule: {rate: 'cron(0 2 * * ? *)', timezone: UTC}", 1, "error[rule_zone]"),
        ("schedule: {rate: rate(2 hour), method: scheduler, timezone: UTC}", 0, "note[interval]"),
        ("schedule: {rate: rate(2 hour), method: '${env:METHOD}'}", 0, "warning[rate_unit]"),
        ("schedule: rate(2 hours)", 0, "note[interval]"),
    ] {
        let service = format!("provider: {{name: aws}}\nfunctions:\n  f:\n    events:\n      - {event}\n");
        assert_prints(&project(&[("serverless.yml", &service)]), ".", status, phrase);
    }
}

#[test]
fn a_serverless_plugin_can_give_a_rule_a_time_zone() {
    let service = |plugins: &str, event: &str| {
        let functions = format!("functions:\n  f:\n    events:\n      - {event}\n");
        project(&[("serverless.yml", &format!("provider: {{name: aws}}\nplugins: {plugins}\n{functions}"))])
    };
    for (plugins, status, phrase) in [
        ("[serverless-offline, serverless-local-schedule]", 0, "No issues found"),
        ("{modules: ['@shop/serverless-local-schedule']}", 0, "No issues found"),
        ("${file(plugins.yml)}", 0, "warning[not_applied]"),
        ("[serverless-offline-scheduler]", 1, "error[rule_zone]"),
    ] {
        let local = "schedule: {rate: 'cron(0 2 * * ? *)', timezone: Asia/Bangkok}";
        let text = assert_prints(&service(plugins, local), ".", status, phrase);
        assert!(text.contains("Asia/Bangkok"), "{text}");
        assert_prints(&service(plugins, "schedule: rate(2 hour)"), ".", 1, "error[rule_expression]");
        let other = "eventBridge: {schedule: 'cron(0 2 * * ? *)', timezone: Asia/Bangkok}";
        assert_prints(&service(plugins, other), ".", 1, "error[rule_zone]");
    }
}

#[test]
fn a_plural_that_only_rules_reject_is_neither_valid_nor_a_failure_elsewhere() {
    for file in [
        ("main.tf", "module \"job\" {\n  schedule_expression = \"rate(2 hour)\"\n}\n"),
        ("functions.yml", "f:\n  events:\n    - schedule: rate(1 days)\n"),
        ("config.yaml", "schedule: {every: rate(2 hour)}\n"),
    ] {
        for line in [".", ". --strict", file.0] {
            let text = assert_prints(&project(&[file]), line, 0, "warning[rate_unit]");
            assert!(!text.contains("is valid") && !text.contains("No issues found"), "{text}");
        }
    }
    let schedule = "Type: AWS::Scheduler::Schedule\nProperties: {ScheduleExpression: rate(2 hour)}\n";
    assert_prints(&project(&[("schedule.yaml", schedule)]), ". --strict", 0, "note[interval]");
}

#[test]
fn a_canarys_rate_is_judged_by_the_rule_of_synthetics() {
    assert_prints(&case("canary-run-once"), ". --strict", 0, "note[canary_once]");
    for (expression, status, phrase) in [
        ("rate(0 hour)", 0, "note[canary_once]"),
        ("rate(0 minutes)", 0, "note[canary_once]"),
        ("rate(5 minute)", 0, "note[interval]"),
        ("rate(1 hour)", 0, "note[interval]"),
        ("cron(0 2 * * ? *)", 0, "At 02:00"),
        ("rate(1 hours)", 0, "incomplete"),
        ("rate(61 minutes)", 1, "error[canary_rate]"),
        ("rate(2 hour)", 1, "error[canary_rate]"),
        ("rate(1 day)", 1, "error[canary_rate]"),
        ("0 2 * * ? *", 1, "error[canary_rate]"),
    ] {
        let template = format!(
            "Type: AWS::Synthetics::Canary\nProperties:\n  Schedule:\n    Expression: {expression}\n"
        );
        let terraform = format!(
            "resource \"aws_synthetics_canary\" \"c\" {{\n  schedule {{ expression = \"{expression}\" }}\n}}\n"
        );
        for file in [("t.yaml", &*template), ("main.tf", &terraform)] {
            assert_prints(&project(&[file]), ".", status, phrase);
        }
    }
    let module = "module \"canary\" {\n  schedule_expression = \"rate(0 minute)\"\n}\n";
    assert_prints(&project(&[("main.tf", module)]), ".", 0, "incomplete");
    let rule = "Type: AWS::Events::Rule\nProperties: {ScheduleExpression: rate(0 minute)}\n";
    assert_prints(&project(&[("rule.yaml", rule)]), ".", 1, "error[aws_expression]");
}

#[test]
fn github_rejects_its_own_expressions_in_a_schedule() {
    assert_prints(&case("github-expression"), ".", 1, "error[github_expression]");
    for item in [
        "cron: 0 ${{ env.HOUR }} * * *",
        "cron: \"${{secrets.AT || '0 2 * * *'}}\"",
        "{cron: 0 2 * * *, timezone: '${{ vars.ZONE }}'}",
        "${{ fromJSON(vars.ITEM) }}",
        "cron: ${{ vars['AT'] }}",
    ] {
        assert_prints(&workflow(item), ".", 1, "error[github_expression]");
    }
    for item in ["cron: ${{ values.cron }}", "cron: ${{ values.env.cron }}", "cron: $cron-daily"] {
        assert_prints(&workflow(item), ".", 0, "incomplete");
    }
}
