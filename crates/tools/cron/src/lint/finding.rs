//! Reports how much of a crontab each cron implementation runs, and finds likely mistakes in the file.

use crate::lint::acceptance::Cron;
use crate::lint::diagnostic::{Certainty, Diagnostic, Severity};
use crate::lint::invisible;
use crate::lint::user_column::{is_common_user, lacks_user};
use crate::parse::entry::{Entry, empty_variable, text, variable, word};
use crate::parse::field::Field;
use crate::parse::table::Crontab;
use serde::Serialize;

/// How much of a crontab a cron implementation runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Extent {
    /// Every job.
    All,
    /// Every job except those on rejected lines.
    Rest,
    /// None: the whole file is ignored.
    Nothing,
}

/// How one cron implementation treats the unmodified file. The `crontab` command installs it only if the extent is `all`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Acceptance {
    /// The cron implementation.
    pub cron: Cron,
    /// How much of the file it runs.
    pub extent: Extent,
    /// The lines that this cron rejects.
    pub refused: Vec<u32>,
    /// Invalid lines that this cron accepts anyway: their jobs start at unintended times, or never.
    pub mistaken: Vec<u32>,
}

/// A likely mistake in a crontab that is easy to overlook.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum FindingCode {
    /// The file is UTF-16, which no cron can read.
    WideText,
    /// Lines end with only a carriage return, so cron sees a single line.
    OneLine,
    /// The file begins with a byte order mark, so cron rejects the first line, even if it is a comment.
    ByteOrderMark,
    /// The last line does not end with a newline.
    NoNewline,
    /// A job's line ends with CRLF. The carriage return becomes part of the command's last word.
    CarriageReturn,
    /// An otherwise blank line has a carriage return, so cron rejects it.
    ReturnAlone,
    /// The command begins with a user name, which only a system crontab allows.
    UserColumn,
    /// The word in the user column is not a valid user name, or is the start of the command.
    NoUser,
    /// The first word of the command looks like a sixth schedule field.
    FieldAsCommand,
    /// An unescaped `%` ends the command, and the rest becomes its standard input.
    Percent,
    /// The command has 999 bytes or more: Debian's cron ignores the whole file.
    LongCommand,
    /// The entry begins with a dash: Debian's cron ignores the whole file.
    Dash,
    /// `CRON_TZ` is set: cronie schedules the following jobs in that zone, but Debian's cron uses the machine's zone.
    CronZone,
    /// `TZ` is set: it affects the commands' environment, but not when they start.
    CommandZone,
    /// A variable's value contains `$`, which cron does not expand.
    NotExpanded,
    /// A comment after a variable's value becomes part of the value.
    RemarkInValue,
    /// The command contains a Unicode space or an invisible character, which the shell does not treat as a separator.
    BlankInCommand,
}

impl FindingCode {
    /// The diagnostic's code.
    fn id(self) -> &'static str {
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
            FindingCode::BlankInCommand => "blank_in_command",
        }
    }
}

/// A likely mistake, and the lines that have it.
struct Finding {
    /// The kind of mistake.
    code: FindingCode,
    /// The line numbers, from 1, in ascending order.
    lines: Vec<u32>,
}

/// Whether the first word of a command looks like a day-of-week field.
fn is_field(word: &str) -> bool {
    let is_number = word.bytes().any(|byte| byte.is_ascii_digit() || byte == b'*');
    let is_name = word.len() >= 3 && !word.bytes().any(|byte| byte.is_ascii_lowercase());
    (is_number || is_name || word.contains('-')) && Field::DayOfWeek.read(word).is_ok()
}

impl Crontab {
    /// Each line number with its line, without the newline.
    pub(crate) fn raw_lines(&self) -> impl Iterator<Item = (u32, &[u8])> {
        let lines = self.bytes.split_inclusive(|byte| *byte == b'\n');
        (1..).zip(lines.map(|line| line.strip_suffix(b"\n").unwrap_or(line)))
    }

    fn lacks_newline(&self) -> bool {
        !self.is_snippet && !self.bytes.is_empty() && !self.bytes.ends_with(b"\n")
    }

    /// How each cron implementation treats the unmodified file. Empty for another scheduler's file.
    pub(crate) fn acceptances(&self) -> Vec<Acceptance> {
        if !self.is_cron_file {
            return Vec::new();
        }
        Cron::ALL.map(|cron| self.acceptance(cron)).into()
    }

    fn acceptance(&self, cron: Cron) -> Acceptance {
        let (mut refused, mut mistaken) = (Vec::new(), Vec::new());
        let mut is_lost = self.saved.is_unreadable() && !self.bytes.is_empty();
        for (number, line) in self.raw_lines() {
            // With a byte order mark, cron parses even a comment or a blank first line as an entry.
            let is_marked = number == 1 && self.saved.has_bom;
            if !is_marked && !is_data(line) {
                continue;
            }
            let is_cut = number == self.lines && self.lacks_newline();
            is_lost |= is_cut && cron == Cron::Debian;
            if is_marked || is_cut || cron.refuses(line, self.has_user).is_some() {
                refused.push(number);
            } else if self.is_uncounted(number) && empty_variable(line).is_none() {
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

    /// The likely mistakes in the file, sorted by code.
    fn findings(&self) -> Vec<Finding> {
        if !self.is_cron_file {
            return Vec::new();
        }
        let mut found: Vec<(FindingCode, u32)> = Vec::new();
        let mut file = |is_found: bool, code, line| found.extend(is_found.then_some((code, line)));
        file(self.saved.is_utf16, FindingCode::WideText, 1);
        file(self.saved.is_one_line, FindingCode::OneLine, 1);
        file(self.saved.has_bom && !self.saved.is_utf16, FindingCode::ByteOrderMark, 1);
        let is_cut = self.lacks_newline() && self.raw_lines().last().is_some_and(|(_, line)| is_data(line));
        file(is_cut, FindingCode::NoNewline, self.lines);
        for (number, line) in self.raw_lines().filter(|(_, line)| line.ends_with(b"\r")) {
            if line.trim_ascii().is_empty() {
                found.push((FindingCode::ReturnAlone, number));
            } else if self.entries.iter().any(|entry| entry.line == number) {
                found.push((FindingCode::CarriageReturn, number));
            }
        }
        for entry in &self.entries {
            self.check_entry(entry, |code| found.push((code, entry.line)));
        }
        for variable in &self.variables {
            let value = &variable.value;
            let mut report = |is_found: bool, code| found.extend(is_found.then_some((code, variable.line)));
            report(variable.name == "CRON_TZ", FindingCode::CronZone);
            report(variable.name == "TZ", FindingCode::CommandZone);
            report(value.contains('$'), FindingCode::NotExpanded);
            report(value.contains(" #"), FindingCode::RemarkInValue);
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
                FindingCode::CronZone | FindingCode::Dash | FindingCode::LongCommand
                    if self.cron == Some(Cron::Cronie) =>
                {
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
            for line in lines {
                diagnostics
                    .push(self.doubt_if_guessed(code, Diagnostic::new(severity, code.id()).on_line(line)));
            }
        }
        // The error in a single typed line affects no other job.
        if self.is_snippet && self.entries.is_empty() && self.uncounted.len() == 1 {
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

    /// Makes a finding's diagnostic a doubt, unless the file establishes its facts.
    fn doubt_if_guessed(&self, code: FindingCode, diagnostic: Diagnostic) -> Diagnostic {
        if code == FindingCode::CronZone && self.cron.is_none() {
            return diagnostic.doubt();
        }
        if code == FindingCode::RemarkInValue && self.has_quoted_value(diagnostic.line) {
            return diagnostic.doubt();
        }
        let Ok(index) = self.entries.binary_search_by_key(&diagnostic.line, |it| it.line) else {
            return diagnostic;
        };
        let entry = &self.entries[index];
        match code {
            FindingCode::UserColumn if !self.is_for_one_user => diagnostic.doubt(),
            FindingCode::NoUser if self.lacks_user(entry) == Some(Certainty::Doubt) => {
                diagnostic.with("user", self.lossy(entry.user.clone().unwrap_or_default())).doubt()
            }
            FindingCode::BlankInCommand
                if invisible::breaks_command(&self.lossy(entry.command.clone()))
                    == Some(Certainty::Doubt) =>
            {
                diagnostic.doubt()
            }
            _ => diagnostic,
        }
    }

    /// Whether a line sets a variable to a value in quotes, where a `#` may well be a part of the text.
    fn has_quoted_value(&self, line: u32) -> bool {
        let line = self.text(line);
        let Some((_, value)) = variable(line.as_bytes(), 0..line.len()) else { return false };
        matches!(line.as_bytes()[..value.start].last(), Some(b'"' | b'\''))
    }

    fn lacks_user(&self, entry: &Entry) -> Option<Certainty> {
        lacks_user(text(&self.bytes, entry.user.as_ref()?), &self.lossy(entry.command.clone()))
    }

    /// Calls `found` for each likely mistake in one entry.
    fn check_entry(&self, entry: &Entry, mut found: impl FnMut(FindingCode)) {
        let command = self.bytes.get(entry.command.clone()).unwrap_or_default();
        let first = text(command, &word(command, 0, command.len()).unwrap_or(0..0));
        let is_name =
            |word: &str| word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte));
        if !self.has_user && self.is_for_user(entry) && is_name(first) {
            found(FindingCode::UserColumn);
        }
        if self.lacks_user(entry).is_some() {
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
        if invisible::breaks_command(&String::from_utf8_lossy(command)).is_some() {
            found(FindingCode::BlankInCommand);
        }
    }

    /// Whether a command seems to begin with a user name: a common one, or one whose home directory appears later.
    fn is_for_user(&self, entry: &Entry) -> bool {
        let command = text(&self.bytes, &entry.command);
        let Some((first, rest)) = command.split_once([' ', '\t']) else { return false };
        let is_program = rest.trim_start().starts_with('-');
        !is_program && (is_common_user(first) || rest.contains(&format!("/home/{first}/")))
    }
}

/// Whether cron treats a line as neither blank nor a comment. Cron does not count a carriage return as blank.
pub(crate) fn is_data(line: &[u8]) -> bool {
    word(line, 0, line.len()).is_some_and(|first| line.get(first.start) != Some(&b'#'))
}

/// The position of the first unescaped `%`, at which cron ends the command.
pub(crate) fn percent(command: &[u8]) -> Option<usize> {
    let mut is_escaped = false;
    command.iter().position(|byte| {
        let is_end = *byte == b'%' && !is_escaped;
        is_escaped = *byte == b'\\' && !is_escaped;
        is_end
    })
}
