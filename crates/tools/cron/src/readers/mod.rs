//! One reader per scheduler, and the output that they share.
//!
//! A reader applies every setting that changes when or whether a job starts, or reports it as not applied.

mod canary;
mod cron;
mod eventbridge;
mod github;
mod helm;
mod jenkins;
mod kubernetes;
mod list;
mod spring;
mod systemd;

mod detect;
mod dispatch;
mod expression;
mod fixed_offset;
mod from_hcl;
mod from_tokens;
mod from_yaml;
mod mention;
mod pitfalls;
mod placeholder;
mod settings;
mod template;
mod tree;

pub(crate) use cron::is_bare;
pub(crate) use dispatch::read;
pub use helm::HelmChart;
pub use mention::has_expression;
pub(crate) use placeholder::is_placeholder;
pub(crate) use systemd::UnitFiles;

use crate::lint::acceptance::Cron;
use crate::lint::diagnostic::Diagnostic;
use crate::parse::entry::Entry;
use crate::parse::system::System;
use crate::parse::table::{Crontab, Variable};
use std::collections::BTreeSet;
use std::sync::Arc;
use tree::{Kind, Node};

/// The maximum number of jobs in one file.
const MAX_JOBS: usize = 2_000;

/// What the caller knows about a file.
#[derive(Clone, Copy, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about the file")]
pub(crate) struct ReadOptions<'a> {
    /// The scheduler that the caller chose, which overrides detection.
    pub(crate) system: Option<System>,
    /// A user column precedes the command, as in `/etc/crontab`.
    pub(crate) has_user: bool,
    /// The file's path shows that it is the crontab of one user.
    pub(crate) is_for_one_user: bool,
    /// The text was typed or pasted, so it needs no final newline.
    pub(crate) is_snippet: bool,
    /// The cron implementation that runs the file.
    pub(crate) cron: Option<Cron>,
    /// If the file is a Helm chart's values or one of its templates, that chart.
    pub(crate) chart: Option<&'a Arc<HelmChart>>,
    /// The file's name, by which its chart knows a template.
    pub(crate) name: &'a str,
    /// Whether an overlay may replace the schedule of a `CronJob`.
    pub(crate) may_be_patched: bool,
    /// The systemd unit that the file is a part of, and the file's index among the inputs.
    pub(crate) unit: Option<(&'a UnitFiles<'a>, usize)>,
}

/// Collects what a reader finds. Offsets are bytes of the decoded file.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about the file")]
pub(crate) struct Output {
    line_starts: Vec<usize>,
    /// The offsets of the values that a reader has handled.
    claimed: BTreeSet<usize>,
    /// The text of handled values that may be defined elsewhere in the file, as a constant or an anchor.
    referenced: BTreeSet<String>,
    /// The file's scheduler: the one that the caller chose, or else the first one detected.
    pub(crate) system: Option<System>,
    /// Whether the file has one statement per line, unlike a template or source code.
    is_line_based: bool,
    is_json: bool,
    may_be_patched: bool,
    /// The chart whose values the file is.
    chart: Option<Arc<HelmChart>>,
    /// Whether the jobs of the file are read through its chart first.
    is_in_chart: bool,
    /// Whether a value that is not read as a schedule may still be that of one of the chart's `CronJob` objects.
    may_feed_cron_job: bool,
    /// Whether the file is for another cloud, whose `cron(…)` is not read as AWS does.
    is_foreign: bool,
    pub(crate) entries: Vec<Entry>,
    pub(crate) diagnostics: Vec<Diagnostic>,
    pub(crate) variables: Vec<Variable>,
    /// The lines of a crontab whose schedule has a Unicode look-alike of an ASCII character.
    pub(crate) look_alike_lines: Vec<u32>,
    pub(crate) zones: Vec<String>,
}

impl Output {
    pub(crate) fn new(text: &str) -> Self {
        let line_starts = std::iter::once(0).chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect();
        Output { line_starts, ..Output::default() }
    }

    /// Adds a job whose schedule is at `offset`. Without a zone it uses the host's.
    pub(crate) fn job(&mut self, offset: usize, zone: Option<&str>, entry: Entry) {
        if self.entries.len() == MAX_JOBS {
            return self.report_once(offset, Diagnostic::error("too_complex"));
        }
        let clock = Crontab::clock_of(&mut self.zones, zone.unwrap_or_default());
        self.entries.push(Entry { line: self.locate(offset).0, clock, ..entry });
    }

    /// Whether a line-based file has more than [`MAX_JOBS`] statements. In other formats, only the jobs are limited.
    pub(crate) fn has_too_many_lines(&self, text: &str) -> bool {
        (self.is_line_based || self.system == Some(System::Systemd)) && content_lines(text).count() > MAX_JOBS
    }

    pub(crate) fn report(&mut self, offset: usize, mut diagnostic: Diagnostic) {
        (diagnostic.line, diagnostic.column) = self.locate(offset);
        self.diagnostics.push(diagnostic);
    }

    /// Reports a diagnostic that applies to the whole file, unless it was already reported.
    fn report_once(&mut self, offset: usize, diagnostic: Diagnostic) {
        if !self
            .diagnostics
            .iter()
            .any(|it| it.code == diagnostic.code && it.arguments == diagnostic.arguments)
        {
            self.report(offset, diagnostic);
        }
    }

    /// Whether the YAML has lines that are template directives. They are reported before anything else.
    fn is_template(&self) -> bool {
        self.diagnostics.first().is_some_and(|it| matches!(it.code, "template" | "template_line"))
    }

    /// Reports that the file does not say which scheduler runs it.
    fn assume(&mut self, offset: usize, system: System) {
        self.report_once(offset, Diagnostic::note("assumed_system").with("system", system.id()));
    }

    /// Marks the diagnostics since the `first` as depending on an assumed scheduler, unless every scheduler finds `schedule` wrong.
    fn mark_assumed(&mut self, first: usize, schedule: &str) {
        let is_wrong_anywhere = !expression::is_valid_somewhere(schedule);
        for it in self.diagnostics.iter_mut().skip(first) {
            let is_about_expression = it.arguments.contains_key("field")
                || matches!(it.code, "field_count" | "aws_expression" | "invalid_interval");
            let is_certain = matches!(it.code, "every_minute" | "every_second" | "needs_quotes")
                || (is_about_expression && is_wrong_anywhere);
            it.depends_on_scheduler = !is_certain;
        }
    }

    /// Records that the reader of `system` handles a value.
    fn claim(&mut self, node: &Node, system: System) {
        if *self.system.get_or_insert(system) != system {
            self.report_once(node.offset, Diagnostic::note("other_system").with("system", system.id()));
        }
        self.claimed.insert(node.offset);
        if matches!(node.kind, Kind::Literal) {
            self.referenced.insert(node.text.clone());
        }
    }

    /// Whether a value was already read through the file's Helm chart.
    fn is_traced(&self, node: &Node) -> bool {
        self.is_in_chart && self.claimed.contains(&node.offset)
    }

    /// Whether too many values were claimed; if so, reports `too_complex`. The limit exists because each can cost a full pass.
    fn is_full(&mut self) -> bool {
        let is_full = self.claimed.len() > MAX_JOBS;
        if is_full {
            self.report_once(0, Diagnostic::error("too_complex"));
        }
        is_full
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

/// Each line that is neither blank nor a comment, trimmed, and its offset.
fn content_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    lines(text)
        .map(|(offset, line)| (offset + line.len() - line.trim_start().len(), line.trim()))
        .filter(|(_, line)| !line.is_empty() && !line.starts_with('#'))
}
