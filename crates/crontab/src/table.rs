//! A parsed crontab, or another scheduler's file: its text, jobs, variables and faults.

use super::cron::Cron;
use super::diagnostic::Diagnostic;
use super::encoding::Decoded;
use super::entry::{Entry, text};
use super::fault::{Fault, Refusal};
use super::readers::{self, ReadOptions};
use super::system::System;
use serde::Serialize;
use std::ops::Range;

const MAX_BYTES: usize = 200_000;
const MAX_LINES: u32 = 2_000;

/// An environment variable that a line sets for the jobs after it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Variable {
    /// The line, from 1.
    pub line: u32,
    /// The name. `CRON_TZ` sets the time zone of the following schedules; `TZ` affects only their commands.
    pub name: String,
    /// The value, without quotes.
    pub value: String,
}

/// A parsed crontab. Its commands are never executed.
///
/// A line is blank, a comment, a variable, or an entry with five fields or a nickname. Any other line is reported as a fault.
/// Its effect is reported for each [`Cron`], because Debian's cron then ignores the whole file. Files of other schedulers
/// are detected automatically and parsed by their own rules ([`System`]).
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
    /// The decoded text: UTF-8, except that invalid bytes are kept.
    pub(crate) bytes: Vec<u8>,
    /// The file's original encoding. Its `bytes` were moved to the field above.
    pub(crate) saved: Decoded,
    pub(crate) has_user: bool,
    /// The text was typed or pasted, so it needs no final newline.
    pub(crate) is_snippet: bool,
    /// The file is one that cron would install, not bare expressions or another format.
    pub(crate) is_cron_file: bool,
    /// For a part of a systemd unit, the index of the input that has the timer.
    pub(crate) unit_file: Option<usize>,
    /// The cron implementation that runs the file, if the caller selected one.
    pub(crate) cron: Option<Cron>,
    pub(crate) system: System,
    /// One of [`crate::SYSTEMS`], or `unknown`.
    pub(crate) system_id: &'static str,
    pub(crate) diagnostics: Vec<Diagnostic>,
    pub(crate) lines: u32,
    pub(crate) entries: Vec<Entry>,
    pub(crate) faults: Vec<Fault>,
    pub(crate) variables: Vec<Variable>,
    /// The distinct time zones that the file names, as with `CRON_TZ`.
    pub(crate) zones: Vec<String>,
}

impl Crontab {
    /// Parses a crontab of at most 200,000 bytes and 2,000 lines. Set `has_user` for a system crontab (`/etc/crontab`), which has
    /// a user column before the command.
    ///
    /// # Errors
    ///
    /// [`Refusal::TooLong`] and [`Refusal::TooManyLines`]. An invalid line is not an error: it is recorded as a [`Fault`].
    pub fn read(bytes: &[u8], has_user: bool) -> Result<Self, Refusal> {
        let options = ReadOptions { has_user, ..ReadOptions::default() };
        let crontab = Crontab::parse(bytes, &options)?;
        if crontab.lines > MAX_LINES {
            return Err(Refusal::TooManyLines);
        }
        // `System` has no variant for unrecognized text, so parse such text as a crontab with invalid lines.
        if System::from_id(crontab.system_id).is_none() {
            return Crontab::parse(bytes, &ReadOptions { system: Some("cron"), ..options });
        }
        Ok(crontab)
    }

    /// Decodes a file, detects its format and reads its jobs.
    pub(crate) fn parse(bytes: &[u8], options: &ReadOptions) -> Result<Self, Refusal> {
        if bytes.len() > MAX_BYTES {
            return Err(Refusal::TooLong);
        }
        let mut saved = Decoded::of(bytes);
        let text = saved.text();
        let lines = text.lines().count();
        let output = readers::read(&text, options);
        if output.has_too_many_lines(&text) {
            return Err(Refusal::TooManyLines);
        }
        let mut crontab = Crontab {
            bytes: std::mem::take(&mut saved.bytes),
            saved,
            has_user: options.has_user,
            is_snippet: options.is_snippet,
            is_cron_file: output.system == Some(System::Cron) && !readers::is_bare(&text),
            unit_file: options.unit.map(|(unit, _)| unit.main),
            cron: None,
            system: output.system.unwrap_or(System::Cron),
            system_id: output.system.map_or("unknown", System::id),
            lines: u32::try_from(lines).unwrap_or(u32::MAX),
            entries: output.entries,
            faults: output.diagnostics.iter().filter_map(Diagnostic::to_fault).collect(),
            diagnostics: output.diagnostics,
            variables: output.variables,
            zones: output.zones,
        };
        if let Some(cron) = options.cron {
            crontab = crontab.on(cron);
        }
        if output.system == Some(System::Cron) && !crontab.is_cron_file && !options.is_snippet {
            crontab.diagnostics.push(Diagnostic::note("no_command"));
        }
        crontab.diagnostics.extend(crontab.file_diagnostics());
        if output.system == Some(System::Cron) {
            crate::template_tags::attribute(&text, &mut crontab.diagnostics);
        }
        crontab.diagnostics.sort_by_key(|diagnostic| diagnostic.line);
        crontab.diagnostics.dedup();
        Ok(crontab)
    }

    /// Selects the cron implementation. Debian's cron ignores `CRON_TZ`, so all of its jobs use the machine's zone.
    #[must_use]
    pub fn on(mut self, cron: Cron) -> Self {
        self.cron = Some(cron);
        if cron == Cron::Debian && self.system == System::Cron {
            self.entries.iter_mut().for_each(|entry| entry.clock = 0);
            self.zones.clear();
        }
        self
    }

    /// The text of a line, counted from 1. Invalid UTF-8 becomes U+FFFD.
    pub(crate) fn text(&self, line: u32) -> String {
        let at = usize::try_from(line).ok().and_then(|line| line.checked_sub(1));
        let text = at.and_then(|at| self.bytes.split(|byte| *byte == b'\n').nth(at));
        String::from_utf8_lossy(text.unwrap_or_default()).into_owned()
    }

    /// The position of `name` in `zones`, from 1, after adding it if it is new. An empty name is 0, the machine's zone.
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

    /// The text in a byte range, for display. Invalid UTF-8 becomes U+FFFD.
    pub(crate) fn lossy(&self, at: Range<usize>) -> String {
        String::from_utf8_lossy(self.bytes.get(at).unwrap_or_default()).into_owned()
    }

    /// The name or command of an entry.
    pub(crate) fn name(&self, entry: &Entry) -> String {
        entry.name.clone().unwrap_or_else(|| self.lossy(entry.command.clone()))
    }

    /// An entry's schedule as written.
    pub(crate) fn schedule(&self, entry: &Entry) -> String {
        if let Some(expression) = &entry.expression {
            return expression.clone();
        }
        entry.words.iter().map(|word| text(&self.bytes, word)).collect::<Vec<_>>().join(" ")
    }

    /// An entry's schedule after the text edits in `places`.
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

    /// The edits that replace a field with `text`. If the file aligns its fields in columns, they also adjust the padding.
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

    /// The file with the edits in `places` applied. The edits must be sorted and must not overlap.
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
