//! Tells a user name from a command, in the word that follows a crontab's schedule.

use crate::lint::diagnostic::Certainty;

/// Common user names that are unlikely to be the name of a program.
const USERS: &str = "root daemon nobody www-data www apache nginx http caddy ubuntu debian centos fedora rocky ec2-user \
    vagrant pi admin administrator deploy deployer app postgres redis mongodb elasticsearch rabbitmq jenkins gitlab-runner \
    tomcat oracle zabbix nagios prometheus grafana munin smmsp logcheck amavis clamav asterisk nextcloud backuppc operator";

/// Shell builtins and keywords. `test` is left out, because it is a common account.
const BUILTINS: &str = ". cd source export exec eval echo printf set umask ulimit command if for while true";

/// Common programs. Those that are also common accounts, such as `git`, `mysql`, `node` and `sync`, are left out.
const PROGRAMS: &str = "sleep sh bash zsh dash env sudo su runuser nice ionice nohup timeout time flock chronic \
    run-parts systemctl curl wget ssh scp rsync rclone aws gcloud gsutil kubectl docker-compose find rm cp mv \
    cat touch mkdir chmod chown tar gzip zip grep sed awk date df du kill pkill killall pgrep logger logrotate reboot \
    apt apt-get yum dnf make mysqldump pg_dump pg_dumpall psql mongodump redis-cli python php perl java \
    bundle rake npm npx yarn wp drush";

/// Programs that can be accounts too, each with the arguments that show it to be the program.
const SUBCOMMANDS: [(&str, &str); 3] =
    [("docker", "exec run compose system restart"), ("git", "pull fetch push gc"), ("certbot", "renew")];

fn has(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

pub(crate) fn is_common_user(word: &str) -> bool {
    has(USERS, word)
}

fn is_program(word: &str) -> bool {
    let unversioned = word.trim_end_matches(|it: char| it.is_ascii_digit() || it == '.');
    has(PROGRAMS, word)
        || has("python php", unversioned)
        || word.rsplit_once('.').is_some_and(|(_, extension)| has("sh py php rb js", extension))
}

/// How certain it is that `user`, the word in a system crontab's user column, is no user name, or rather starts the `command`
/// after it. An account can have the name of any program, so a name alone is a doubt.
pub(crate) fn lacks_user(user: &str, command: &str) -> Option<Certainty> {
    let is_sign = |byte: u8| byte.is_ascii_alphanumeric() || b"_-.$@\\".contains(&byte);
    if user.is_empty() || user.starts_with('-') || !user.bytes().all(is_sign) || has(BUILTINS, user) {
        return Some(Certainty::Certain);
    }
    let mut words = command.split_whitespace();
    let (first, second) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    // cronie takes this option itself, between the user and the command.
    if first == "-n" {
        let is_command = second.starts_with('/') || is_program(second) || has(BUILTINS, second);
        if is_common_user(user) || (is_command && !is_program(user)) {
            return None;
        }
        if is_command || second.starts_with(char::is_alphabetic) {
            return Some(Certainty::Doubt);
        }
    }
    // A single `>` can be a whole command, which empties a file.
    if ["-", "&", "|", ";", ">>", "2>", ">/dev/", "> /dev/"].iter().any(|it| command.starts_with(it)) {
        return Some(Certainty::Certain);
    }
    // An account can be named after the program that it runs.
    let runs_namesake = first.rsplit('/').next() == Some(user);
    let may_be_program = (is_program(user) && !runs_namesake)
        || SUBCOMMANDS.iter().any(|(program, arguments)| *program == user && has(arguments, first))
        || (user == "service" && has("start stop restart reload", second))
        || (user == "ruby" && first.rsplit('.').next() == Some("rb"));
    may_be_program.then_some(Certainty::Doubt)
}
