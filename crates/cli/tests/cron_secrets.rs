//! No report of the cron analyzer has a command's password, and a rewritten file keeps it.

use crate::cron_projects::{assert_prints, project};
use serde_json::Value;

const JOBS: &str = "\
0 2 * * * mysqldump -uroot -phunter2 shop
0 2 * * * mysqldump -uroot -phunter2b shop
0 3 * * * curl -u me:hunter2 http://localhost/%d
0 4 * * * PGPASSWORD=hunter2 pg_dump shop
0 5 * * * psql 'postgres://me:hunter2@db/shop'
61 6 * * * sshpass -p hunter2 ssh db
MYSQL_PWD=\"hunter2
";

#[test]
fn every_format_is_redacted_unless_the_user_opts_out() {
    // In `cron.d`, these lines have their program in the user column.
    let directory = project(&[("crontab", JOBS), ("cron.d/jobs", JOBS)]);
    for file in ["crontab", "cron.d/jobs"] {
        for format in ["text", "json", "csv", "markdown", "sarif"] {
            let line = format!("{file} --format {format} --bound 1");
            let text = assert_prints(&directory, &line, 1, "");
            assert!(!text.contains("hunter2"), "{line}\n{text}");
            let secret = if format == "sarif" { "" } else { "-phunter2" };
            assert_prints(&directory, &format!("{line} --no-redact"), 1, secret);
        }
    }
    let error =
        assert_prints(&directory, "crontab --takes 1=0", 2, "mysqldump -uroot -p[secret hidden] shop");
    assert!(!error.contains("hunter2"), "{error}");
}

#[test]
fn job_ids_stay_unique_and_a_rewritten_file_stays_exact() {
    let directory = project(&[("crontab", "0 2 * * * mysql -pa\n0 2 * * * mysql -pb\n")]);
    let rewritten = "0 2 * * * mysql -pa\n1 2 * * * mysql -pb\n";
    assert_prints(&directory, "crontab --spread --pinned 1", 0, rewritten);
    let json = assert_prints(&directory, "crontab --spread --pinned 1 --json", 0, "");
    let report: Value = serde_json::from_str(&json).unwrap();
    assert_eq!(report["files"][0]["rewritten"], rewritten);
    assert_eq!(report["jobs"][1]["id"], "2 mysql -p[secret hidden]");
}
