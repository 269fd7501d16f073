//! The cron report ends with its result, and agrees with the exit status.

use crate::cron_projects::{assert_prints, project};
use std::path::{Path, PathBuf};

pub(crate) fn case(name: &str) -> PathBuf {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cron/schedules/verdicts")).join(name)
}

/// The report's last line about the result. Notices about skipped files are on standard error, which follows it here.
#[track_caller]
fn assert_ends(directory: &impl AsRef<Path>, line: &str, status: i32, ending: &str) {
    let text = assert_prints(directory, line, status, ending);
    let last = text.lines().rfind(|it| !it.contains(": Not checked.")).unwrap();
    assert!(last.contains(ending), "{text}");
}

#[test]
fn a_failing_run_ends_with_what_failed() {
    let directory = case("no-verdict-line");
    for line in [".", "j.yaml", "j.yaml k.yaml", ". --csv", "j.yaml --spread"] {
        assert_ends(&directory, line, 1, "The check failed: j.yaml:6 (out_of_range)");
    }
    assert_ends(&directory, ". --markdown", 1, "The check failed: j.yaml:6");
    assert_ends(&directory, ". --lang th", 1, "ตรวจไม่ผ่าน: j.yaml:6 (out_of_range)");
    assert_ends(&directory, "k.yaml l.yaml --bound 1", 1, "The check failed: the load limit");
    assert_ends(&directory, "k.yaml l.yaml --after b=a", 1, "The check failed: a dependency");
    assert_ends(&case("terraform-tfvars"), ". --strict", 1, "The check failed: m.tf:2 (unresolved)");
    let large = project(&[("crontab", &"0 2 * * * backup\n".repeat(20_000))]);
    assert_ends(&large, ".", 1, "The check failed: crontab (not checked)");
}

#[test]
fn a_schedule_in_utf16_without_a_byte_order_mark_is_an_error() {
    let utf16 = |text: &str| text.chars().flat_map(|it| [it, '\0']).collect::<String>();
    let job = "0 2 * * * backup\n";
    let cron_job = "kind: CronJob\nmetadata:\n  name: a\nspec:\n  schedule: '0 2 * * *'\n";
    for (name, text) in [("b.cron", job), ("jobs.txt", job), ("job.yaml", cron_job)] {
        let directory = project(&[("a.cron", job), (name, &utf16(text))]);
        for line in [".", name] {
            assert!(assert_prints(&directory, line, 2, "Save it as UTF-8").contains(name));
        }
    }
    let unrelated = project(&[("a.cron", job), ("notes.txt", &utf16("Nothing runs here.\n"))]);
    assert_ends(&unrelated, ".", 0, "The check passed.");
}

#[test]
fn any_other_run_ends_as_passed_or_incomplete() {
    assert_ends(&case("no-verdict-line"), "k.yaml", 0, "The check passed. No issues found.");
    assert_ends(&case("no-verdict-line"), "k.yaml l.yaml --spread", 0, "The check passed.");
    assert_ends(&case("terraform-variables-file"), ".", 0, "The check is incomplete.");
    let uneven = project(&[("crontab", "*/50 * * * * poll\n")]);
    assert_ends(&uneven, ".", 0, "The check passed, with warnings: crontab:1 (uneven_step)");
    assert_ends(&project(&[("a.timer", "[Timer]\nOnBootSec=5m\n")]), ".", 0, "The check passed.");
}

#[test]
fn a_run_that_passes_prints_no_error() {
    let directory = case("terraform-variables-file");
    let unparsable = project(&[("job.yaml", "{{ if .a }}\nkind: CronJob\nspec:\n  schedule: [\n")]);
    let script = project(&[("backup.cron", "tar czf backup.tgz data\n")]);
    for directory in [&*directory, unparsable.path(), script.path()] {
        for format in ["text", "markdown", "csv", "sarif"] {
            let text = assert_prints(&directory, &format!(". --format {format}"), 0, "warning");
            assert!(!text.contains("error"), "{text}");
        }
    }
    assert_prints(&directory, "variables.tf", 1, "error[field_count]");
}
