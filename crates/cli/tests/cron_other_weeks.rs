//! A load limit is checked for one week, so the check is incomplete if other weeks can differ.

use crate::cron_projects::{assert_prints, project};

const DAILY: (&str, &str) = ("daily.cron", "0 2 * * * backup\n");

#[test]
fn a_job_that_depends_on_the_date_leaves_a_load_limit_incomplete() {
    for job in [
        ("a.cron", "0 2 1 * * bill\n"),
        ("a.cron", "0 2 * 3 * bill\n"),
        ("a.cron", "0 3 1,15 * 5 bill\n"),
        ("a.cron", "@monthly bill\n"),
        ("a.cron", "@yearly bill\n"),
        ("a.yaml", "kind: CronJob\nmetadata: {name: bill}\nspec: {schedule: '0 2 1 * *'}\n"),
        ("a.timer", "[Timer]\nOnCalendar=quarterly\n"),
        ("a.timer", "[Timer]\nOnCalendar=*-*~01 02:00\n"),
        ("a.timer", "[Timer]\nOnCalendar=2030-*-* 02:00\n"),
        ("a.txt", "cron(0 2 ? * 6L *)\n"),
    ] {
        let directory = project(&[DAILY, job]);
        let line = |flags| format!("daily.cron {} --week 2026-01-12 {flags}", job.0);
        for flags in ["--bound 1", "--spread"] {
            let text = assert_prints(&directory, &line(flags), 0, "The check is incomplete.");
            assert!(text.contains("warning[other_weeks]") && !text.contains("passed"), "{text}");
        }
        assert_prints(&directory, &line("--bound 1 --strict"), 1, "(other_weeks)");
        assert_prints(&directory, &line("--strict"), 0, "The check passed.");
    }
}

#[test]
fn a_job_that_is_the_same_in_every_week_or_never_runs_does_not() {
    for job in [
        ("a.cron", "@weekly bill\n@reboot warm\n0 3 1-31 1-12 1-5 report\n0 4 */1 * * sync\n"),
        ("a.cron", "0 2 31 2 * bill\n"),
        ("a.yaml", "kind: CronJob\nmetadata: {name: bill}\nspec: {schedule: '0 2 1 * *', suspend: true}\n"),
    ] {
        assert_prints(&project(&[DAILY, job]), ". --bound 1", 0, "The check passed");
    }
}

#[test]
fn a_single_job_does_only_if_it_could_exceed_the_limit_alone() {
    let directory = project(&[("a.cron", "0,30 2 20 * * bill\n")]);
    assert_prints(&directory, ". --bound 1", 0, "The check passed.");
    for flags in ["--bound 0", "--bound 1 --takes 1=45", "--bound 1 --weight 1=2"] {
        assert_prints(&directory, &format!(". {flags}"), 0, "The check is incomplete.");
    }
}
