//! A directory fails only for a listed reason. Anything else that was not evaluated is named.

use crate::cron_projects::{assert_prints, project};
use std::path::Path;
use std::process::Command;

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cron/schedules/certainty");
const CRON_JOB: &str =
    "apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: j}\nspec:\n  schedule: {{ .Values.schedule }}\n";
const BACKUP: &str = "apiVersion: example.io/v1\nkind: Backup\nspec:\n  schedule: {{ .Values.schedule }}\n";

#[track_caller]
fn assert_incomplete(directory: &impl AsRef<Path>, file: &str) -> String {
    assert_prints(directory, ". --strict", 1, file);
    let text =
        assert_prints(directory, ".", 0, &format!("incomplete. Not checked, in whole or in part: {file}"));
    assert!(!text.contains("No issues found"), "{text}");
    text
}

#[test]
fn a_schedule_of_an_unknown_scheduler_is_named_without_times_or_advice() {
    for (case, file) in [
        ("cnpg-correct", "backup.yaml"),
        ("cnpg-hourly", "backup.yaml"),
        ("values-seconds", "chart/values.yaml"),
        ("spring-yaml", "src/main/resources/application.yml"),
        ("azure-function", "Timer/function.json"),
        ("cron-cdk-strict", "lib/stack.ts"),
    ] {
        let directory = Path::new(CASES).join(case);
        let text = assert_incomplete(&directory, file);
        assert!(text.contains(&format!("--exclude ./{file}")), "{text}");
        assert!(!text.contains("02:00") && !text.contains("Kubernetes"), "{text}");
        assert_prints(&directory, file, 1, "");
    }
}

#[test]
fn what_cannot_be_evaluated_is_incomplete() {
    for (case, file) in [
        ("values-two-keys", "values.yaml"),
        ("serverless-warmup", "serverless.yml"),
        ("terraform-recurrence", "main.tf"),
        ("tpl-asset", "chart/assets/job.yaml"),
        ("spring-half-hour-zone", "Report.java"),
    ] {
        assert_incomplete(&Path::new(CASES).join(case), file);
    }
    for file in [
        ("values.yaml", "schedule: 0 2 * * *\nconcurrencyPolicy: skip\n"),
        ("values.yaml", "schedule: 0 2 * * *\ntimeZone: GMT+5:30\n"),
        ("values.yaml", "schedule: 0 2 * * 7\n"),
        (
            "job.yaml",
            "apiVersion: batch.example.io/v1\nkind: CronJob\nspec:\n  schedule: 0 0 2 * * *\n  jobTemplate: {}\n",
        ),
        (
            "main.tf",
            "resource \"aws_ssm_maintenance_window\" \"w\" {\n  schedule = \"cron(0 0 2 ? * SUN *)\"\n}\n",
        ),
        (
            "serverless.yml",
            "service: s\nprovider: {name: openwhisk}\nfunctions:\n  f:\n    events:\n      - schedule: cron(0 * * * *)\n",
        ),
        ("backup.yaml", "kind: Backup\nspec:\n  schedule: 0 2 * * *\n"),
        (
            "Stack.java",
            "import software.amazon.awscdk.Stack;\nclass S { Object s = Schedule.cron(options); }\n",
        ),
        ("stack.mts", "import { Schedule } from 'aws-cdk-lib/aws-events';\nSchedule.cron({ hour: '2' });\n"),
        ("job.yaml.j2", "kind: CronJob\nspec:\n  schedule: {{ when }}\n"),
    ] {
        assert_incomplete(&project(&[file]), file.0);
    }
}

#[test]
fn an_unset_value_and_an_unrelated_duplicate_key_are_no_issues() {
    for case in ["values-empty-deadline", "unrelated-duplicate-key"] {
        assert_prints(&Path::new(CASES).join(case), ". --strict", 0, "No issues found");
    }
}

#[test]
fn what_is_wrong_for_every_scheduler_fails() {
    for (values, code) in [
        ("schedule: 61 2 * * *\n", "[out_of_range]"),
        ("schedule: 0 0 25 * * *\n", "[field_count]"),
        ("schedule: 0 2 * * *\ntimeZone: Asia/Bankok\n", "[unknown_zone]"),
        ("schedule: 0 2 * * *\nschedule: 0 3 * * *\n", "[duplicate_key]"),
        ("a:\n  schedule: 0 2 * * *\na:\n  schedule: 0 3 * * *\n", "[duplicate_key]"),
    ] {
        assert_prints(&project(&[("values.yaml", values)]), ".", 1, code);
    }
}

#[test]
fn a_charts_templates_say_whether_its_scheduler_is_known() {
    let cron_job = format!("{CRON_JOB}  timeZone: {{{{ .Values.timeZone }}}}\n");
    let chart = |values, template| {
        project(&[("values.yaml", values), ("templates/a.yaml", &cron_job), ("templates/b.yaml", template)])
    };
    let tolerant = "kind: Deployment\nspec:\n  schedulerName: a\n  effect: NoSchedule\n";
    for (values, code) in [
        ("schedule: 0 0 2 * * *\n", "[field_count]"),
        ("schedule: 0 2 * * *\ntimeZone: GMT+7\n", "[offset_zone]"),
    ] {
        assert_prints(&chart(values, tolerant), ".", 1, code);
    }
    for line in [".", "values.yaml"] {
        let text =
            assert_prints(&chart("schedule: 0 2 * * *\n", BACKUP), line, (line != ".").into(), "incomplete");
        assert!(!text.contains("02:00"), "{text}");
    }
    let umbrella = project(&[
        ("Chart.yaml", "name: shop\ndependencies:\n  - name: database\n"),
        ("values.yaml", "database:\n  schedule: 0 0 2 * * *\n"),
        ("templates/a.yaml", CRON_JOB),
    ]);
    assert_prints(&umbrella, ".", 0, "values.yaml: Not checked");
}

fn config(case: &str, flags: &[&str]) -> (Option<i32>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_dlq-lab"));
    let output =
        command.current_dir(Path::new(CASES).join(case)).args(["config", "."]).args(flags).output().unwrap();
    (output.status.code(), String::from_utf8_lossy(&output.stdout).into_owned())
}

#[test]
fn an_unread_queue_is_incomplete_until_it_is_excluded() {
    for (case, file) in [
        ("unread-queue-strict", "./resources/orders.yml"),
        ("cdk-strict", "./lib/stack.ts"),
        ("jinja-suffix-strict", "./stack.yaml.j2"),
    ] {
        for (flags, status) in [(&[][..], 0), (&["--strict"], 1)] {
            let (actual, text) = config(case, flags);
            assert_eq!((actual, text.contains("No issues found")), (Some(status), false), "{text}");
            assert!(text.contains("incomplete") && text.contains(&format!("--exclude {file}")), "{text}");
        }
        assert_eq!(config(case, &["--strict", "--exclude", file]).0, Some(0));
    }
}

#[test]
fn a_scheduled_function_without_retries_gets_a_note() {
    let (status, text) = config("scheduled-function-no-retry", &[]);
    assert_eq!((status, text.contains("note[one_try]")), (Some(0), true), "{text}");
}
