//! Debian's cron and cronie run a crontab with `CRON_TZ` at different times, so the user must say which one it is.

use crate::cron_projects::{assert_prints, project};

const CRONTAB: (&str, &str) = ("crontab", "CRON_TZ=Asia/Bangkok\n0 2 * * * /opt/shop/backup\n");

#[test]
fn cron_tz_is_incomplete_until_the_cron_is_named() {
    let directory = project(&[CRONTAB]);
    for path in ["crontab", "."] {
        let text = assert_prints(&directory, path, 0, "The check is incomplete.");
        assert!(text.contains("warning[cron_zone]") && text.contains("--cronie or --debian"), "{text}");
        assert_prints(&directory, &format!("{path} --strict"), 1, "(cron_zone)");

        let cronie = assert_prints(&directory, &format!("{path} --strict --cronie"), 0, "No issues found");
        assert!(cronie.contains("Wed 2026-06-03 19:00") && !cronie.contains("--debian"), "{cronie}");
        assert_prints(&directory, &format!("{path} --debian"), 1, "Thu 2026-06-04 02:00");
    }
    assert_prints(&directory, "crontab --cronie --debian", 2, "Debian's cron or cronie, not both");
}

#[test]
fn with_cronie_what_only_debian_rejects_is_no_warning() {
    let directory = project(&[("cron.d/jobs", "MAILTO=\n-0 2 * * * root /opt/shop/backup\n")]);
    assert_prints(&directory, "cron.d/jobs", 1, "warning[dash]");
    assert_prints(&directory, "cron.d/jobs --cronie --strict", 0, "No issues found");
}
