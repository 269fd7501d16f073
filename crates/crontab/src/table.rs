//! A whole crontab, or another scheduler's file: every line in order, what would be started, and the faults.

use super::cron::Cron;
use super::diagnostic::Diagnostic;
use super::encoding::Decoded;
use super::entry::{Entry, NICKNAMES, text, trimmed, variable, word};
use super::fault::{Fault, FaultCode, Field, Refusal};
use super::readers::ReadOptions;
use super::syntax::{Syntax, Year};
use super::system::{System, enclosed, is_year};
use super::times::Times;
use serde::Serialize;
use std::ops::Range;

const MOST_BYTES: usize = 200_000;
const MOST_LINES: usize = 2_000;

/// A variable that a line sets for the jobs after it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Variable {
    /// The line, from 1.
    pub line: u32,
    /// Its name. `CRON_TZ` moves the jobs after it to another zone; `TZ` is for their commands alone and moves none.
    pub name: String,
    /// Its value, without quotes.
    pub value: String,
}

/// A crontab as it was pasted. Nothing in it is run, and commands are never read.
///
/// A line is blank, a remark, a variable, or an entry: five fields from the minute to the day of the week, or a nickname.
/// A line that is none of these is told as a fault; what it costs is told for each [`Cron`], because Debian's ignores the
/// whole file for it. Files of other schedulers are known by their signs and read by their rules ([`System`]).
///
/// ```
/// use crontab::{Clocks, Crontab, Terms};
/// let text = b"0 2 * * * settle\n0 2 * * * backup\n";
/// let crontab = Crontab::read(text, false).unwrap();
/// let week = crontab.week(20_541, &Clocks::default(), &[]).unwrap();
/// assert_eq!(week.peak().load, 2);
/// let spread = week.spread(&Terms { bound: 1, ..Terms::default() }).unwrap();
/// assert_eq!(spread.bytes, b"0 2 * * * settle\n1 2 * * * backup\n");
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Crontab {
    /// The text, in UTF-8.
    pub(crate) bytes: Vec<u8>,
    /// How it was saved; its bytes are above.
    pub(crate) saved: Decoded,
    pub(crate) has_user: bool,
    /// The cron that runs it, where somebody said so.
    pub(crate) cron: Option<Cron>,
    pub(crate) system: System,
    /// One of [`crate::SYSTEMS`], or `unknown`.
    pub(crate) system_id: &'static str,
    pub(crate) diagnostics: Vec<Diagnostic>,
    pub(crate) lines: u32,
    pub(crate) entries: Vec<Entry>,
    pub(crate) faults: Vec<Fault>,
    pub(crate) variables: Vec<Variable>,
    /// Zones that are named by `CRON_TZ`, each once.
    pub(crate) zones: Vec<String>,
}

impl Crontab {
    /// Reads a crontab of at most 200,000 bytes and 2,000 lines; `has_user` is for the system's (`/etc/crontab`), where a
    /// user stands before the command.
    ///
    /// # Errors
    ///
    /// [`Refusal::TooLong`] and [`Refusal::TooManyLines`]; a line that is wrong is a fault of its own.
    pub fn read(bytes: &[u8], has_user: bool) -> Result<Self, Refusal> {
        Crontab::parse(bytes, &ReadOptions { has_user, ..ReadOptions::default() })
    }

    pub(crate) fn parse(bytes: &[u8], options: &ReadOptions) -> Result<Self, Refusal> {
        let has_user = options.has_user;
        if bytes.len() > MOST_BYTES {
            return Err(Refusal::TooLong);
        }
        let mut saved = Decoded::of(bytes);
        let bytes = std::mem::take(&mut saved.bytes);
        let mut lines = Vec::new();
        let mut start = 0;
        for line in bytes.split_inclusive(|byte| *byte == b'\n') {
            if lines.len() == MOST_LINES {
                return Err(Refusal::TooManyLines);
            }
            let text = line.strip_suffix(b"\n").unwrap_or(line);
            lines.push(start..start + text.strip_suffix(b"\r").unwrap_or(text).len());
            start += line.len();
        }
        let mut crontab = Crontab {
            system: System::of(&bytes),
            system_id: System::of(&bytes).id(),
            diagnostics: Vec::new(),
            bytes,
            saved,
            has_user,
            cron: None,
            lines: u32::try_from(lines.len()).unwrap_or(u32::MAX),
            entries: Vec::new(),
            faults: Vec::new(),
            variables: Vec::new(),
            zones: Vec::new(),
        };
        match crontab.system {
            System::Kubernetes | System::Github => crontab.read_manifest(&lines),
            System::Systemd => {
                let text = String::from_utf8_lossy(&crontab.bytes);
                let mut out = crate::readers::Output::new(&text);
                crate::readers::systemd::read(&text, &mut out);
                crontab.faults = out.diagnostics.iter().filter_map(Diagnostic::to_fault).collect();
                (crontab.entries, crontab.diagnostics, crontab.zones) =
                    (out.entries, out.diagnostics, out.zones);
            }
            System::Cron | System::Eventbridge | System::Quartz | System::Spring | System::Jenkins => {
                // The times of an EventBridge rule are UTC.
                let mut clock = if crontab.system == System::Eventbridge { crontab.clock("UTC") } else { 0 };
                (1..).zip(lines).for_each(|(number, line)| crontab.line(line, number, &mut clock));
            }
        }
        Ok(crontab)
    }

    /// The same crontab as one cron runs it. Debian's does not know `CRON_TZ`: every job is started by the machine's clock.
    #[must_use]
    pub fn on(mut self, cron: Cron) -> Self {
        self.cron = Some(cron);
        if cron == Cron::Debian && self.system == System::Cron {
            self.entries.iter_mut().for_each(|entry| entry.clock = 0);
            self.zones.clear();
        }
        self
    }

    /// A line as it stands, from 1; what is not UTF-8 shows as such.
    pub(crate) fn text(&self, line: u32) -> String {
        let at = usize::try_from(line).ok().and_then(|line| line.checked_sub(1));
        let text = at.and_then(|at| self.bytes.split(|byte| *byte == b'\n').nth(at));
        String::from_utf8_lossy(text.unwrap_or_default()).into_owned()
    }

    fn line(&mut self, line: Range<usize>, number: u32, clock: &mut usize) {
        let first = word(&self.bytes, line.start, line.end).and_then(|first| self.bytes.get(first.start));
        if matches!(first, None | Some(b'#')) {
            return;
        }
        if let Some((name, value)) = variable(&self.bytes, line.clone()).filter(|_| self.has_variables()) {
            let [name, text] = [name, value.clone()].map(|at| self.lossy(at));
            // Jenkins has its zone in the first line. Cron's `TZ` is for the commands alone.
            if name == if self.system == System::Jenkins { "TZ" } else { "CRON_TZ" } {
                // What names no zone is UTC for the C library.
                *clock = self.clock(if text.contains([' ', '\t']) { "UTC" } else { &text });
            }
            if holds_job(&text) {
                let column = u32::try_from(value.start - line.start + 1).unwrap_or(u32::MAX);
                self.faults.push(Fault {
                    line: number,
                    column,
                    field: Field::Variable,
                    code: FaultCode::JobInValue,
                });
            } else {
                self.variables.push(Variable { line: number, name, value: text });
            }
            return;
        }
        // Around a schedule in a line of code stand lines that are no jobs.
        let starts_schedule = |byte: &u8| byte.is_ascii_digit() || b"*?H".contains(byte);
        let is_nickname = |line: &[u8]| {
            let line = line.trim_ascii_start();
            line.starts_with(b"@every") || NICKNAMES.iter().any(|(name, _)| line.starts_with(name.as_bytes()))
        };
        let is_code = |line: &[u8]| System::of_code(line).is_some();
        if self.system != System::Cron
            && !first.is_some_and(starts_schedule)
            && !self.bytes.get(line.clone()).is_some_and(|line| is_code(line) || is_nickname(line))
        {
            return;
        }
        let read = match Syntax::of(self.system) {
            Some(syntax) => self.foreign(line, number, syntax),
            None => Entry::read(&self.bytes, line, number, self.has_user),
        };
        match read {
            Ok(entry) => self.entries.push(Entry { clock: *clock, ..entry }),
            Err(fault) => self.faults.push(fault),
        }
    }

    fn has_variables(&self) -> bool {
        matches!(self.system, System::Cron | System::Jenkins)
    }

    /// A line of another scheduler: a schedule and a name behind it, or a schedule within a line of code.
    fn foreign(&self, line: Range<usize>, number: u32, syntax: Syntax) -> Result<Entry, Fault> {
        let all = text(&self.bytes, &line);
        if let Some(at) = all.find("rate(").or_else(|| all.find("(fixed")) {
            let column = u32::try_from(at + 1).unwrap_or(u32::MAX);
            return Err(Fault { line: number, column, field: Field::Minute, code: FaultCode::Interval });
        }
        let within = enclosed(all, self.system).map(|place| line.start + place.start..line.start + place.end);
        let read = if let Some(place) = within {
            let rest = trimmed(&self.bytes, place.end + 1, line.end);
            // What names it stands behind the schedule; else the line speaks for itself.
            let has_name =
                self.bytes.get(rest.clone()).unwrap_or_default().iter().any(u8::is_ascii_alphanumeric);
            let command = if has_name { rest } else { trimmed(&self.bytes, line.start, line.end) };
            Entry::of_words(&self.bytes, place, syntax, self.system, command)
        } else {
            let mut words: Vec<Range<usize>> = Vec::new();
            let most = syntax.words() + usize::from(syntax.year == Year::Optional);
            while words.len() < most
                && let Some(word) =
                    word(&self.bytes, words.last().map_or(line.start, |last| last.end), line.end)
            {
                if words.len() == syntax.words() && !is_year(text(&self.bytes, &word)) {
                    break;
                }
                words.push(word);
                if self
                    .bytes
                    .get(line.start..line.end)
                    .is_some_and(|line| line.trim_ascii_start().starts_with(b"@"))
                {
                    break;
                }
            }
            let command = trimmed(&self.bytes, words.last().map_or(line.end, |last| last.end), line.end);
            Entry::of_fields(&self.bytes, words, line.end, syntax, self.system, command)
        };
        let entry = read.map_err(|(place, field, code)| Fault {
            line: number,
            column: u32::try_from(place - line.start + 1).unwrap_or(u32::MAX),
            field,
            code,
        })?;
        Ok(Entry { line: number, ..entry })
    }

    /// The number of a named zone, from 1; an empty name is cron's own.
    pub(crate) fn clock(&mut self, name: &str) -> usize {
        Crontab::clock_of(&mut self.zones, name)
    }

    /// The same, where the crontab is being read.
    pub(crate) fn clock_of(zones: &mut Vec<String>, name: &str) -> usize {
        if name.is_empty() {
            return 0;
        }
        let known = zones.iter().position(|zone| zone == name);
        1 + known.unwrap_or_else(|| {
            zones.push(name.to_owned());
            zones.len() - 1
        })
    }

    /// A part of the text for a screen: what is not UTF-8 shows as such.
    pub(crate) fn lossy(&self, at: Range<usize>) -> String {
        String::from_utf8_lossy(self.bytes.get(at).unwrap_or_default()).into_owned()
    }

    /// The name or command of an entry.
    pub(crate) fn name(&self, entry: &Entry) -> String {
        entry.name.clone().unwrap_or_else(|| self.lossy(entry.command.clone()))
    }

    /// The schedule of an entry as it stands.
    pub(crate) fn schedule(&self, entry: &Entry) -> String {
        if let Some(expression) = &entry.expression {
            return expression.clone();
        }
        entry.words.iter().map(|word| text(&self.bytes, word)).collect::<Vec<_>>().join(" ")
    }

    /// The schedule of an entry when some places of the text are written anew.
    pub(crate) fn schedule_with(&self, entry: &Entry, places: &[(Range<usize>, String)]) -> String {
        let word = |word: &Range<usize>| {
            let (mut written, mut at) = (String::new(), word.start);
            for (place, text) in
                places.iter().filter(|(place, _)| place.start >= word.start && place.end <= word.end)
            {
                written.push_str(&self.lossy(at..place.start));
                written.push_str(text);
                at = place.end;
            }
            written + &self.lossy(at..word.end)
        };
        entry.words.iter().map(word).collect::<Vec<_>>().join(" ")
    }

    /// A field that is written anew, and the blanks behind it: where a file has its fields in columns, they stay there.
    pub(crate) fn in_column(
        &self,
        places: &[Range<usize>; 2],
        column: usize,
        text: &str,
    ) -> Vec<(Range<usize>, String)> {
        let place = &places[column];
        let blanks = |from: usize| {
            self.bytes.get(from..).unwrap_or_default().iter().take_while(|byte| **byte == b' ').count()
        };
        let (width, behind) = (place.len() + blanks(place.end), place.end..place.end + blanks(place.end));
        let mut ends = self.entries.iter().filter_map(|entry| Some(entry.time.as_ref()?[column].end));
        let mut written = vec![(place.clone(), text.to_owned())];
        if !behind.is_empty() && text.len() != place.len() && ends.any(|end| blanks(end) > 1) {
            written.push((behind, " ".repeat(width.saturating_sub(text.len()).max(1))));
        }
        written
    }

    /// The text again, byte for byte but for the places that are replaced, which follow each other.
    pub(crate) fn replaced(&self, places: &[(Range<usize>, String)]) -> Vec<u8> {
        let mut bytes = Vec::with_capacity(self.bytes.len() + 16 * places.len());
        let mut at = 0;
        for (place, text) in places {
            bytes.extend_from_slice(self.bytes.get(at..place.start).unwrap_or_default());
            bytes.extend_from_slice(text.as_bytes());
            at = place.end;
        }
        bytes.extend_from_slice(self.bytes.get(at..).unwrap_or_default());
        bytes
    }
}

/// Whether a value has a schedule and a command behind its first word: `TZ=Asia/Tokyo 30 4 * * * job`.
fn holds_job(value: &str) -> bool {
    let words: Vec<&str> = value.split_whitespace().skip(1).take(6).collect();
    match words[..] {
        [minute, hour, day, month, weekday, _] => Times::read([minute, hour, day, month, weekday]).is_ok(),
        [name, _, ..] => NICKNAMES.iter().any(|(nickname, _)| *nickname == name),
        _ => false,
    }
}
