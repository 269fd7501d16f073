//! One reader per scheduler, and the output that they share.

pub(crate) mod systemd;

use crate::cron::Cron;
use crate::diagnostic::Diagnostic;
use crate::entry::Entry;
use crate::table::{Crontab, Variable};

/// The IDs of the supported schedulers. Later versions add more.
pub const SYSTEMS: &[&str] =
    &["cron", "kubernetes", "github", "systemd", "eventbridge", "quartz", "spring", "jenkins"];

/// What the caller knows about a file.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ReadOptions<'a> {
    /// One of [`SYSTEMS`], which overrides detection.
    pub(crate) system: Option<&'a str>,
    /// A user column precedes the command, as in `/etc/crontab`.
    pub(crate) has_user: bool,
    /// The text was typed or pasted, so it needs no final newline.
    pub(crate) is_snippet: bool,
    /// The cron implementation that runs the file.
    pub(crate) cron: Option<Cron>,
}

/// Collects what a reader finds. Offsets are bytes of the decoded file.
#[derive(Default)]
pub(crate) struct Output {
    line_starts: Vec<usize>,
    pub(crate) entries: Vec<Entry>,
    pub(crate) diagnostics: Vec<Diagnostic>,
    pub(crate) variables: Vec<Variable>,
    pub(crate) zones: Vec<String>,
}

impl Output {
    pub(crate) fn new(text: &str) -> Self {
        let line_starts = std::iter::once(0).chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect();
        Output { line_starts, ..Output::default() }
    }

    /// Adds a job whose schedule is at `offset`. Without a zone it uses the host's.
    pub(crate) fn job(&mut self, offset: usize, zone: Option<&str>, entry: Entry) {
        let clock = Crontab::clock_of(&mut self.zones, zone.unwrap_or_default());
        self.entries.push(Entry { line: self.locate(offset).0, clock, ..entry });
    }

    pub(crate) fn report(&mut self, offset: usize, mut diagnostic: Diagnostic) {
        (diagnostic.line, diagnostic.column) = self.locate(offset);
        self.diagnostics.push(diagnostic);
    }

    fn locate(&self, offset: usize) -> (u32, u32) {
        let line = self.line_starts.partition_point(|start| *start <= offset);
        let start = self.line_starts[..line].last().unwrap_or(&0);
        [line, offset - start + 1].map(|number| u32::try_from(number).unwrap_or(u32::MAX)).into()
    }
}

/// Each line without its line end, and its offset.
pub(crate) fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.split_inclusive('\n').scan(0, |next, line| {
        let offset = std::mem::replace(next, *next + line.len());
        let line = line.strip_suffix('\n').unwrap_or(line);
        Some((offset, line.strip_suffix('\r').unwrap_or(line)))
    })
}
