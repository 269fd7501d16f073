//! No report of the cron analyzer has a command's password or the path of its URL, and a rewritten file keeps it.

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

#[test]
fn a_url_is_hidden_after_its_host() {
    let jobs = [
        include_str!("../../../tests/cron/schedules/projects/url-secrets/crontab"),
        "HOOK=https://hooks.example/$TEAM/S3cret\n",
        "7 1 * * * curl \"https://shop.example:8443?at=$(date +%s)&key=S3cret\" && echo done\n",
        "8 1 * * * wget -qO- shop.example/ping/S3cret; curl $SHOP/cron.php?key=S3cret\n",
        "9 1 * * * curl https://me:S3c/ret@shop.example/a?token=1&key=S3cret -o /tmp/out\n",
        "10 1 * * * curl https://$(hostname -f)/S3cret \"https://\"$HOST\"/S3cret\"\n",
        "61 1 * * * sh -c 'curl https://shop.example/S3cret'\n",
    ];
    let directory = project(&[("crontab", &jobs.concat())]);
    for format in ["text", "json", "csv", "markdown", "sarif"] {
        let text = assert_prints(&directory, &format!("crontab --format {format} --bound 1"), 1, "");
        assert!(!text.contains("S3c"), "{format}\n{text}");
    }
    for shown in [
        "curl -s \"https://shop.example/[secret hidden]\"\n",
        "curl -X POST https://hooks.slack.com/[secret hidden]\n",
        "https://shop.example:8443?[secret hidden]\" && echo done\n",
        "curl https://[secret hidden]@shop.example/[secret hidden] -o /tmp/out\n",
    ] {
        assert_prints(&directory, "crontab", 1, shown);
    }
    assert_prints(&directory, "crontab --no-redact", 1, "cron.php?key=S3cret-D1234567");
    let error = assert_prints(&directory, "crontab --takes 2=0", 2, "https://hooks.slack.com/");
    assert!(!error.contains("S3c"), "{error}");
}
