//! The cron analyzer on a project's directory, and on files whose path or neighbors affect the result.

use std::fs;
use std::path::Path;
use std::process::Command;
use tempfile::TempDir;

const PROJECTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/schedules/projects");
const NIGHTLY: &str = include_str!("../../../tests/schedules/projects/workflow-glob/nightly.yml");
const BROKEN_CRON_JOB: &str = "kind: CronJob\nspec:\n  schedule: [\n";

#[track_caller]
fn assert_prints(directory: &impl AsRef<Path>, line: &str, status: i32, phrase: &str) -> String {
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

fn project(files: &[(&str, &str)]) -> TempDir {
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
        ("tz-fails", "crontab", 0, "note[cron_zone]"),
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
