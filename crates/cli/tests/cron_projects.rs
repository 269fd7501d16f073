//! The cron analyzer on a project's directory, and on files whose path or neighbors affect the result.

use std::fs;
use std::path::Path;
use std::process::Command;
use tempfile::TempDir;

const STATUSES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cron/schedules/statuses");
const PROJECTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cron/schedules/projects");
const NIGHTLY: &str = include_str!("../../../tests/cron/schedules/projects/workflow-glob/nightly.yml");
const BROKEN_CRON_JOB: &str = "kind: CronJob\nspec:\n  schedule: [\n";

#[track_caller]
pub(crate) fn assert_prints(directory: &impl AsRef<Path>, line: &str, status: i32, phrase: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_dlq-lab"));
    command.current_dir(directory).args(["cron", "--zone", "UTC", "--now", "2026-06-03T12:00:00Z"]);
    let output = command.args(line.split_whitespace()).output().unwrap();
    let text = [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it)).concat();
    assert!(
        output.status.code() == Some(status) && text.contains(phrase),
        "{line}: {}\n{text}",
        output.status
    );
    text
}

pub(crate) fn project(files: &[(&str, &str)]) -> TempDir {
    let directory = TempDir::new().unwrap();
    for (name, text) in files {
        let path = directory.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    directory
}

#[test]
fn every_case_gives_its_expected_result() {
    for (name, line, status, phrase) in [
        ("no-user", "etc/cron.d/backup", 1, "[no_user]"),
        ("no-user", "etc/cron.d/rotate", 0, "No issues found"),
        ("no-user", ".", 1, "[no_user]"),
        ("no-user/etc/cron.d", "backup", 1, "[no_user]"),
        ("no-user/etc/cron.d", ".", 1, "[no_user]"),
        ("empty-variable", "crontab", 0, "warning[empty_value]"),
        ("empty-variable", "crontab --debian", 1, "error["),
        ("id-list", "serverless.yml", 0, "No issues found"),
        ("tz-fails", "crontab --cronie", 0, "note[cron_zone]"),
        ("tz-fails", "crontab --debian", 1, "warning[cron_zone]"),
        ("workflow-glob", "ci.yml nightly.yml", 0, "17 3 * * *  Nightly"),
        ("workflow-glob", ".", 0, "17 3 * * *  Nightly"),
        ("workflow-glob", "ci.yml", 1, "[no_schedule]"),
    ] {
        assert_prints(&Path::new(PROJECTS).join(name), line, status, phrase);
    }
}

#[test]
fn tests_and_ignored_files_are_read_only_if_named() {
    let directory = project(&[
        (".github/workflows/nightly.yml", NIGHTLY),
        (".gitignore", "build/\n"),
        ("build/crontab", "61 * * * * /bin/true\n"),
        ("tests/crontab", "61 * * * * /bin/true\n"),
        ("fixtures/job.yaml", BROKEN_CRON_JOB),
    ]);
    let text = assert_prints(&directory, ".", 0, "tests/crontab: Skipped");
    assert!(text.contains("Nightly") && !text.contains("build/"), "{text}");
    for paths in ["tests", ". tests", ". build/crontab"] {
        assert_prints(&directory, paths, 1, "61 * * * *");
    }
}

#[test]
fn a_schedule_that_cannot_be_parsed_fails_until_it_is_excluded() {
    let directory = project(&[("nightly.yml", NIGHTLY), ("k8s/job.yaml", BROKEN_CRON_JOB)]);
    assert_prints(&directory, ".", 1, "k8s/job.yaml");
    assert_prints(&directory, ". --exclude k8s", 0, "No issues found");
}

#[test]
fn a_directory_without_schedules_is_refused() {
    let directory = project(&[("README.md", "0 2 * * * backup\n")]);
    assert_prints(&directory, ".", 2, "No schedule that can be checked");
}

#[test]
fn a_named_file_in_an_unknown_format_fails_beside_a_workflow() {
    let directory = project(&[("nightly.yml", NIGHTLY), ("beat.yml", "cleanup:\n  every: day\n")]);
    assert_prints(&directory, "nightly.yml beat.yml", 1, "[no_schedule]");
}

#[test]
fn files_that_only_resemble_a_schedule_do_not_fail_a_directory() {
    let directory = project(&[
        ("nightly.yml", NIGHTLY),
        ("sink.properties.template", "rotate.schedule.interval.ms=900000\nbucket=\n"),
        (
            "sidekiq.yml",
            "---\n<% if verbose %>\n:verbose: true\n<% end %>\n:schedule:\n  Job:\n    cron: '0 2 * * *'\n",
        ),
    ]);
    assert!(!assert_prints(&directory, ".", 0, "sidekiq.yml: Not checked").contains("sink"));
}

#[test]
fn what_is_not_evaluated_fails_only_if_strict_or_named() {
    for (name, file) in [
        ("cron-helm-chart", "chart/templates/cronjob.yaml"),
        ("cron-erb-crontab", "config/crontab-example"),
        ("cron-terraform-variable", "main.tf"),
        ("cron-spring-property", "src/main/java/Job.java"),
        ("cron-terraform-empty-argument", "main.tf"),
        ("cron-kustomize-patch", "overlays/prod/patch.yaml"),
    ] {
        let (directory, phrase) =
            (Path::new(STATUSES).join(name), format!("incomplete. Not checked, in whole or in part: {file}"));
        for (line, status) in [(".", 0), (". --strict", 1), (file, 1), (&format!(". {file}"), 1)] {
            assert!(!assert_prints(&directory, line, status, &phrase).contains("No issues found"));
        }
    }
}

#[test]
fn other_templates_are_incomplete_too() {
    for file in [
        ("crontab", "{% if a %}\n{% if b %}\n0 3 * * * backup\n{% endif %}\n{% endif %}\n"),
        ("crontab", "{{ minute }} {{ hour }} * * * backup\n"),
        ("crontab", "{{ schedule }} backup\n"),
        ("crontab", "${SCHEDULE} backup\n"),
        ("crontab", "0 $HOUR * * * backup\n"),
        ("crontab.j2", "{# managed #}\n{{ schedule }} backup\n"),
        ("backup.timer", "[Timer]\nOnCalendar={{ when }}\n"),
        ("job.yaml", "<% if a %>\nkind: CronJob\nspec:\n  schedule: <%= schedule %>\n<% end %>\n"),
        ("job.yaml", "<% if a %>\nkind: CronJob\nspec:\n  schedule: \"0 3 * * *\"\n<% end %>\n"),
        ("crontab.erb", "<%= schedule %> backup\n"),
        ("cron.d/app", "0 3 * * * {{ user }} backup\n"),
        ("job.yaml", "kind: CronJob\nmetadata: {name: j}\nspec:\n  schedule: \"<%= schedule %>\"\n"),
        ("main.tf", "module \"m\" {\n  schedule_expression = var.is_on ? \"cron(0 3 * * ? *)\" : null\n}\n"),
    ] {
        assert_prints(&project(&[file]), ".", 0, "incomplete");
    }
}

#[test]
fn a_wrong_schedule_fails_beside_an_unresolved_one() {
    let job =
        |schedule: &str| format!("kind: CronJob\nmetadata: {{name: j}}\nspec:\n  schedule: {schedule}\n");
    let template = job("{{ .Values.schedule }}");
    for (name, text, code) in [
        ("job.yaml", &*job("61 3 * * *"), "[out_of_range]"),
        ("jobs.yaml", &format!("{template}---\n{}", job("61 3 * * *")), "[out_of_range]"),
        ("crontab", "<% if a %>\n0 25 * * * <%= root %>/backup\n<% end %>\n", "[out_of_range]"),
        ("crontab", "61 {{hour}} * * * backup\n", "[out_of_range]"),
        ("crontab", "{{ schedule }} report\n61 3 * * * backup\n", "[out_of_range]"),
        ("crontab", "0 3 * * * <%= root %>/backup $(date +%F)\n", "[percent]"),
        (
            "main.tf",
            "resource \"aws_scheduler_schedule\" \"s\" {\n  schedule_expression = \"\"\n}\n",
            "[aws_expression]",
        ),
        ("crontab", "HOUR=3\n0 $HOUR * * * backup\n", "[unreadable]"),
        ("crontab", "0 3 * * $HOME/backup now\n", "[file_ignored]"),
        ("job.yaml", &format!("<% if a %>\n{}<% end %>\n", job("61 3 * * *")), "[out_of_range]"),
        ("typo.yaml", &job("0 3 * * *").replace("schedule", "shedule"), "[unread_schedule]"),
        (
            "typo.yaml",
            &format!("{template}---\n{}", job("0 3 * * *").replace("schedule", "shedule")),
            "[unread_schedule]",
        ),
        ("broken.yaml", BROKEN_CRON_JOB, "[yaml_syntax]"),
    ] {
        assert_prints(&project(&[("chart.yaml", &template), (name, text)]), ".", 1, code);
    }
    let overlapping = project(&[("chart.yaml", &template), ("crontab", "0 3 * * * a\n0 3 * * * b\n")]);
    for (line, status) in [(".", 0), (". --bound 1", 1), (". --after b=a", 1)] {
        assert_prints(&overlapping, line, status, "incomplete");
    }
}

#[test]
fn four_fields_are_a_wrong_schedule_only_if_they_look_like_cron() {
    assert_prints(&Path::new(STATUSES).join("cron-values-four-fields"), ".", 1, "[field_count]");
    for values in ["schedule: 1 2 4 8\n", "schedule: every day at noon\n"] {
        assert_prints(
            &project(&[("nightly.yml", NIGHTLY), ("values.yaml", values)]),
            ".",
            0,
            "No issues found",
        );
    }
}

#[test]
fn an_impossible_date_is_a_warning_unless_the_job_is_suspended() {
    for (line, status) in [(".", 0), ("crontab", 0), (". --strict", 1)] {
        let text = assert_prints(
            &Path::new(STATUSES).join("cron-never-crontab"),
            line,
            status,
            "warning[impossible_date]",
        );
        assert!(!text.contains("No issues found"));
    }
    let suspended = "kind: CronJob\nmetadata: {name: j}\nspec:\n  schedule: 0 3 31 2 *\n  suspend: true\n";
    assert_prints(&project(&[("job.yaml", suspended)]), ". --strict", 0, "No issues found");
}

#[test]
#[cfg(unix)]
fn a_link_to_outside_the_directory_makes_the_check_incomplete() {
    let directory =
        project(&[("app/crontab", "0 2 * * * backup\n"), ("shared/crontab", "61 * * * * broken\n")]);
    std::os::unix::fs::symlink("../shared/crontab", directory.path().join("app/jobs.cron")).unwrap();
    assert_prints(&directory, "app", 0, "incomplete");
    assert_prints(&directory, "app --strict", 1, "Skipped a symbolic link");
}
