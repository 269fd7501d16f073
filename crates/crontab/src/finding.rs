//! What each cron does with a whole crontab, and what a line does that nobody meant.

use super::cron::Cron;
use super::diagnostic::{Diagnostic, Severity};
use super::entry::{Entry, empty_variable, text, word};
use super::fault::Field;
use super::look_alike;
use super::table::Crontab;
use serde::Serialize;

/// How much of a crontab is started.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Extent {
    /// Every job.
    All,
    /// Every job but those of the lines that are refused.
    Rest,
    /// None: the whole file is ignored.
    Nothing,
}

/// What a cron does with a crontab as it was pasted. The command `crontab` installs it only where the extent is all.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Acceptance {
    /// Which cron.
    pub cron: Cron,
    /// How much of it is started.
    pub extent: Extent,
    /// The lines that it refuses.
    pub refused: Vec<u32>,
    /// Lines with a fault that it takes all the same: their jobs start at other times than were meant, or never.
    pub mistaken: Vec<u32>,
}

/// What a crontab does that nobody meant. Cron says nothing of it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum FindingCode {
    /// The file was saved as UTF-16: no cron reads a line of it.
    WideText,
    /// Its lines end with a carriage return alone: for cron it is one line.
    OneLine,
    /// A byte order mark stands before the first line, which is refused for it, a remark as well.
    ByteOrderMark,
    /// No newline ends the last line.
    NoNewline,
    /// Lines end with a carriage return, which belongs to the command: the shell looks for a program of that name.
    CarriageReturn,
    /// A blank line holds a carriage return, and is refused for it.
    ReturnAlone,
    /// The first word of the command is a user, as in the system's crontab.
    UserColumn,
    /// The word where a user is to stand can be none.
    NoUser,
    /// The first word of the command is a field: the line has six.
    FieldAsCommand,
    /// A `%` ends the command, and what follows is its input.
    Percent,
    /// The command has 999 bytes or more: Debian's cron ignores the whole file.
    LongCommand,
    /// A dash before the entry: Debian's cron ignores the whole file.
    Dash,
    /// Cronie starts the jobs after it by this zone's clock, Debian's cron by the machine's.
    CronZone,
    /// `TZ` is for the commands alone: no cron starts a job by it.
    CommandZone,
    /// The value holds `$`, and cron puts nothing in its place.
    NotExpanded,
    /// A remark behind a value is a part of it.
    RemarkInValue,
    /// Both fields for days name some: one of them is enough.
    EitherDay,
    /// A blank of the command is none for the shell.
    BlankInCommand,
}

impl FindingCode {
    /// The stable ID, as in JSON.
    pub fn id(self) -> &'static str {
        match self {
            FindingCode::WideText => "wide_text",
            FindingCode::OneLine => "one_line",
            FindingCode::ByteOrderMark => "byte_order_mark",
            FindingCode::NoNewline => "no_newline",
            FindingCode::CarriageReturn => "carriage_return",
            FindingCode::ReturnAlone => "return_alone",
            FindingCode::UserColumn => "user_column",
            FindingCode::NoUser => "no_user",
            FindingCode::FieldAsCommand => "field_as_command",
            FindingCode::Percent => "percent",
            FindingCode::LongCommand => "long_command",
            FindingCode::Dash => "dash",
            FindingCode::CronZone => "cron_zone",
            FindingCode::CommandZone => "command_zone",
            FindingCode::NotExpanded => "not_expanded",
            FindingCode::RemarkInValue => "remark_in_value",
            FindingCode::EitherDay => "either_day",
            FindingCode::BlankInCommand => "blank_in_command",
        }
    }
}

/// A finding, and the lines that it is about.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Finding {
    /// What it is.
    pub code: FindingCode,
    /// Its lines in order, from 1.
    pub lines: Vec<u32>,
}

/// Users of common systems that are no programs as well.
const USERS: [&str; 44] = [
    "root",
    "daemon",
    "nobody",
    "www-data",
    "www",
    "apache",
    "nginx",
    "http",
    "caddy",
    "ubuntu",
    "debian",
    "centos",
    "fedora",
    "rocky",
    "ec2-user",
    "vagrant",
    "pi",
    "admin",
    "administrator",
    "deploy",
    "deployer",
    "app",
    "postgres",
    "redis",
    "mongodb",
    "elasticsearch",
    "rabbitmq",
    "jenkins",
    "gitlab-runner",
    "tomcat",
    "oracle",
    "zabbix",
    "nagios",
    "prometheus",
    "grafana",
    "munin",
    "smmsp",
    "logcheck",
    "amavis",
    "clamav",
    "asterisk",
    "nextcloud",
    "backuppc",
    "operator",
];

/// Whether a word can name a user.
fn is_user(word: &str) -> bool {
    let is_sign = |byte: u8| byte.is_ascii_alphanumeric() || b"_-.$@\\".contains(&byte);
    !word.is_empty() && word.bytes().all(is_sign) && !word.starts_with('-')
}

/// Whether the first word of a command was written as a field.
fn is_field(word: &str) -> bool {
    let is_number = word.bytes().any(|byte| byte.is_ascii_digit() || byte == b'*');
    let is_name = word.len() >= 3 && !word.bytes().any(|byte| byte.is_ascii_lowercase());
    (is_number || is_name || word.contains('-')) && Field::DayOfWeek.read(word).is_ok()
}

impl Crontab {
    /// Its lines without their newline, each with its number.
    pub(crate) fn raw_lines(&self) -> impl Iterator<Item = (u32, &[u8])> {
        let lines = self.bytes.split_inclusive(|byte| *byte == b'\n');
        (1..).zip(lines.map(|line| line.strip_suffix(b"\n").unwrap_or(line)))
    }

    fn lacks_newline(&self) -> bool {
        !self.is_snippet && !self.bytes.is_empty() && !self.bytes.ends_with(b"\n")
    }

    /// What each cron does with the crontab as it was pasted; nothing where it is another scheduler's.
    pub fn acceptances(&self) -> Vec<Acceptance> {
        if !self.is_cron_file {
            return Vec::new();
        }
        Cron::ALL.map(|cron| self.acceptance(cron)).into()
    }

    fn acceptance(&self, cron: Cron) -> Acceptance {
        let (mut refused, mut mistaken) = (Vec::new(), Vec::new());
        let mut is_lost = self.saved.is_unreadable() && !self.bytes.is_empty();
        for (number, line) in self.raw_lines() {
            // A mark makes a line of the remark or the blank that it stands before.
            let is_marked = number == 1 && self.saved.has_mark;
            if !is_marked && !is_data(line) {
                continue;
            }
            let is_cut = number == self.lines && self.lacks_newline();
            is_lost |= is_cut && cron == Cron::Debian;
            if is_marked || is_cut || cron.refuses(line, self.has_user).is_some() {
                refused.push(number);
            } else if self.faults.iter().any(|fault| fault.line == number) && empty_variable(line).is_none() {
                mistaken.push(number);
            }
        }
        let extent = match cron {
            _ if is_lost => Extent::Nothing,
            _ if refused.is_empty() => Extent::All,
            Cron::Debian => Extent::Nothing,
            Cron::Cronie => Extent::Rest,
        };
        Acceptance { cron, extent, refused, mistaken }
    }

    /// What it does that nobody meant, in the order of the codes.
    pub fn findings(&self) -> Vec<Finding> {
        if !self.is_cron_file {
            return Vec::new();
        }
        let mut found: Vec<(FindingCode, u32)> = Vec::new();
        let mut file = |is_found: bool, code, line| found.extend(is_found.then_some((code, line)));
        file(self.saved.is_wide, FindingCode::WideText, 1);
        file(self.saved.is_one_line, FindingCode::OneLine, 1);
        file(self.saved.has_mark && !self.saved.is_wide, FindingCode::ByteOrderMark, 1);
        let is_cut = self.lacks_newline() && self.raw_lines().last().is_some_and(|(_, line)| is_data(line));
        file(is_cut, FindingCode::NoNewline, self.lines);
        for (number, line) in self.raw_lines().filter(|(_, line)| line.ends_with(b"\r")) {
            if line.trim_ascii().is_empty() {
                found.push((FindingCode::ReturnAlone, number));
            } else if self.entries.iter().any(|entry| entry.line == number) {
                found.push((FindingCode::CarriageReturn, number));
            }
        }
        let has_users = !self.has_user && self.entries.iter().any(|entry| self.is_for_user(entry));
        for entry in &self.entries {
            self.look(entry, has_users, |code| found.push((code, entry.line)));
        }
        for variable in &self.variables {
            let value = &variable.value;
            let mut told = |is_found: bool, code| found.extend(is_found.then_some((code, variable.line)));
            told(variable.name == "CRON_TZ", FindingCode::CronZone);
            told(variable.name == "TZ", FindingCode::CommandZone);
            told(value.contains('$'), FindingCode::NotExpanded);
            told(value.contains(" #"), FindingCode::RemarkInValue);
        }
        found.sort_unstable();
        let mut findings: Vec<Finding> = Vec::new();
        for (code, line) in found {
            match findings.last_mut() {
                Some(last) if last.code == code => last.lines.push(line),
                _ => findings.push(Finding { code, lines: vec![line] }),
            }
        }
        findings
    }

    /// The findings, and what the selected cron does with rejected lines. Without a selection, both crons are covered.
    pub(crate) fn file_diagnostics(&self) -> Vec<Diagnostic> {
        let mut diagnostics = Vec::new();
        for Finding { code, mut lines } in self.findings() {
            let severity = match code {
                FindingCode::CronZone if self.cron != Some(Cron::Debian) => Severity::Note,
                FindingCode::Dash | FindingCode::LongCommand if self.cron == Some(Cron::Cronie) => {
                    Severity::Note
                }
                FindingCode::WideText
                | FindingCode::OneLine
                | FindingCode::ByteOrderMark
                | FindingCode::NoNewline
                | FindingCode::ReturnAlone => Severity::Error,
                _ => Severity::Warning,
            };
            // One change fixes these for the whole file.
            if matches!(
                code,
                FindingCode::CarriageReturn | FindingCode::ReturnAlone | FindingCode::UserColumn
            ) {
                lines.truncate(1);
            }
            diagnostics
                .extend(lines.into_iter().map(|line| Diagnostic::new(severity, code.id()).on_line(line)));
        }
        // The error in a single typed line affects no other job.
        if self.is_snippet && self.entries.is_empty() && self.faults.len() == 1 {
            return diagnostics;
        }
        for acceptance in self.acceptances().iter().filter(|it| self.cron.is_none_or(|cron| cron == it.cron))
        {
            let is_empty_variable = |line: &u32| empty_variable(self.text(*line).as_bytes()).is_some();
            // Each empty variable has its own warning about Debian.
            let is_portability = self.cron.is_none()
                && !self.lacks_newline()
                && !acceptance.refused.is_empty()
                && acceptance.refused.iter().all(is_empty_variable);
            let diagnostic = match acceptance.extent {
                Extent::All => continue,
                Extent::Nothing if is_portability && !self.saved.is_unreadable() => continue,
                Extent::Rest => Diagnostic::error("lines_ignored"),
                Extent::Nothing => Diagnostic::error("file_ignored"),
            };
            let name = if acceptance.cron == Cron::Debian { "Debian cron" } else { "cronie" };
            diagnostics.push(
                diagnostic.with("cron", name).on_line(acceptance.refused.first().copied().unwrap_or(1)),
            );
        }
        diagnostics
    }

    /// What one job does.
    fn look(&self, entry: &Entry, has_users: bool, mut found: impl FnMut(FindingCode)) {
        let command = self.bytes.get(entry.command.clone()).unwrap_or_default();
        let first = text(command, &word(command, 0, command.len()).unwrap_or(0..0));
        let is_name =
            |word: &str| word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte));
        if has_users && is_name(first) {
            found(FindingCode::UserColumn);
        }
        if entry.user.clone().is_some_and(|user| !is_user(text(&self.bytes, &user))) {
            found(FindingCode::NoUser);
        }
        if !self.has_user && is_field(first) {
            found(FindingCode::FieldAsCommand);
        }
        if let Some(at) = percent(command)
            && command.get(at + 1..).is_some_and(|rest| !rest.is_empty())
        {
            found(FindingCode::Percent);
        }
        if command.len() >= 999 {
            found(FindingCode::LongCommand);
        }
        let before = entry.words.first().and_then(|word| self.bytes.get(word.start.checked_sub(1)?));
        if before == Some(&b'-') {
            found(FindingCode::Dash);
        }
        if entry.times.is_some_and(|times| times.is_either_day) {
            found(FindingCode::EitherDay);
        }
        let is_odd = |sign: char| look_alike::is_unseen(sign) || (look_alike::plain(sign) == Some(' '));
        if String::from_utf8_lossy(command).contains(is_odd) {
            found(FindingCode::BlankInCommand);
        }
    }

    /// Whether a command begins with a user: one that many systems have, or whose home follows.
    fn is_for_user(&self, entry: &Entry) -> bool {
        let command = text(&self.bytes, &entry.command);
        let Some((first, rest)) = command.split_once([' ', '\t']) else { return false };
        let is_program = rest.trim_start().starts_with('-');
        !is_program && (USERS.contains(&first) || rest.contains(&format!("/home/{first}/")))
    }
}

/// Whether a cron takes a line for more than a blank one or a remark. A carriage return is no blank for it.
pub(crate) fn is_data(line: &[u8]) -> bool {
    word(line, 0, line.len()).is_some_and(|first| line.get(first.start) != Some(&b'#'))
}

/// Where the command ends for the shell: at the first `%` without a backslash before it.
pub(crate) fn percent(command: &[u8]) -> Option<usize> {
    let mut is_escaped = false;
    command.iter().position(|byte| {
        let is_end = *byte == b'%' && !is_escaped;
        is_escaped = *byte == b'\\' && !is_escaped;
        is_end
    })
}
