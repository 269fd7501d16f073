//! A system crontab's line whose user column has the command.

use crate::cron_doubts::assert_doubt;
use crate::cron_projects::{assert_prints, project};
use crate::cron_verdicts::case;

#[track_caller]
fn assert_line(rest: &str, status: i32, phrase: &str) -> String {
    let directory = project(&[("etc/cron.d/shop", &format!("15 3 * * * {rest}\n"))]);
    assert_prints(&directory, ".", status, phrase)
}

#[test]
fn a_command_is_not_taken_for_the_user() {
    assert_prints(&case("cron-d-missing-user"), ".", 1, "shop:1 (no_user), etc/cron.d/shop:2 (no_user)");
    for rest in [
        ". /etc/profile; sync-stock",
        "cd /srv && ./sync-stock",
        "/usr/bin/yarn sync",
        "yarn --cwd /srv sync",
        "nginx -s reload",
        "sync-stock --all",
        "sync-stock -n 5",
        "test -x /srv/sync && /srv/sync",
        "sync-stock && notify",
        "sync-stock >/dev/null 2>&1",
        "sync-stock >> /var/log/sync.log",
    ] {
        assert_line(rest, 1, "[no_user]");
    }
}

#[test]
fn a_name_that_may_be_a_program_is_a_doubt() {
    for rest in [
        "python3.12 /srv/sync.py",
        "php /srv/artisan schedule:run",
        "flock /tmp/lock sync-stock",
        "sync.sh /srv",
        "ruby /srv/sync.rb",
        "docker exec shop sync-stock",
        "certbot renew",
        "service nginx reload",
    ] {
        assert_doubt(&project(&[("cron.d/shop", &format!("15 3 * * * {rest}\n"))]), "cron.d/shop", "no_user");
    }
}

#[test]
fn an_account_that_is_named_like_a_program_is_a_user() {
    for rest in [
        "root cd /srv && ./sync-stock",
        "mysql /usr/bin/mysqlcheck shop",
        "git /srv/gc",
        "node /srv/sync.js",
        "backup tar czf /srv/shop.tgz /srv/shop",
        "test /srv/sync",
        "ruby /home/ruby/sync",
        "php php /srv/artisan",
        "docker docker system prune",
        "john.smith /srv/sync",
        "root -n sync-stock",
        "service /srv/sync",
        "shop -n /srv/sync",
        "shop > /var/log/shop.log",
    ] {
        assert_line(rest, 0, "No issues found");
    }
}

#[test]
fn the_text_report_shows_the_user() {
    assert_line("shop /srv/sync", 0, "Runs as user shop\n");
    assert!(!assert_prints(&project(&[("crontab", "15 3 * * * sync\n")]), ".", 0, "sync").contains("user"));
}

#[test]
fn a_line_that_is_one_word_short_names_the_user_column() {
    let text = assert_prints(&case("cron-d-wrong-message"), ".", 1, "error[no_user]");
    assert!(!text.contains("Command is missing"), "{text}");
    assert_line("logrotate", 1, "error[no_user]");
    assert_line("root /srv/sync\n@daily", 1, "error[no_user]");
    for word in ["root", "prune"] {
        assert_line(word, 1, &format!("error[missing]: The user column has {word},"));
    }
}
