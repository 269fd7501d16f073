//! The load leaves out a start that waits for the previous run, so a load limit is then not fully checked.

use crate::cron_projects::{assert_prints, project};

const CRON_JOBS: &str = include_str!("../../../tests/cron/schedules/projects/forbid-late-start/jobs.yaml");
const TIMER: &str = "[Timer]\nOnCalendar=hourly\n";

fn with_deadline(seconds: u32) -> String {
    CRON_JOBS.replace("Forbid", &format!("Forbid, startingDeadlineSeconds: {seconds}"))
}

#[test]
fn a_start_that_kubernetes_makes_up_leaves_a_load_limit_incomplete() {
    let directory = project(&[("jobs.yaml", CRON_JOBS)]);
    let line = |flags| format!("jobs.yaml --takes sync=70 --takes vacuum=10 {flags}");
    assert_prints(&directory, &line("--bound 1 --strict"), 1, "The check failed: jobs.yaml:4 (late_start)");
    for flags in ["--bound 1", "--spread"] {
        let text = assert_prints(&directory, &line(flags), 0, "The check is incomplete.");
        assert!(
            text.matches("[late_start]").count() == 1 && text.contains("startingDeadlineSeconds"),
            "{text}"
        );
    }
    assert_prints(&directory, &line("--strict"), 0, "No issues found");
    assert_prints(&directory, "jobs.yaml --takes sync=60 --bound 2 --strict", 0, "No issues found");
}

#[test]
fn so_does_every_scheduler_that_starts_a_missed_run_late() {
    let workflow = "name: sync\non:\n  schedule:\n    - cron: '0 * * * *'\nconcurrency: sync\njobs: {}\n";
    let jenkinsfile =
        "pipeline {\n  options { disableConcurrentBuilds() }\n  triggers { cron('0 * * * *') }\n}\n";
    for (name, text, line) in [
        ("jobs.yaml", &*with_deadline(600), 4),
        ("sync.timer", TIMER, 2),
        ("sync.timer", "[Timer]\nOnCalendar=*:00:0/20\nDeferReactivation=no\n", 2),
        ("sync.yml", workflow, 4),
        ("Jenkinsfile", jenkinsfile, 3),
    ] {
        let arguments = format!("{name} --takes {line}=70 --bound 1 --strict");
        assert_prints(&project(&[(name, text)]), &arguments, 1, "(late_start)");
    }
}

#[test]
fn a_start_that_is_dropped_does_not() {
    for (name, text, line) in [
        ("jobs.yaml", &*with_deadline(300), 4),
        ("sync.timer", &format!("{TIMER}DeferReactivation=yes\n"), 2),
        ("Sync.java", "class Sync {\n  @Scheduled(cron = \"0 0 * * * *\")\n  void sync() {}\n}\n", 2),
    ] {
        let arguments = format!("{name} --takes {line}=70 --bound 1 --strict");
        let report = assert_prints(&project(&[(name, text)]), &arguments, 0, "No issues found");
        assert!(report.contains("Starts skipped in the week"), "{report}");
    }
}
