//! Merges the diagnostics that one setting causes in several queues.

use super::messages::MESSAGES;
use crate::Options;
use config::{Analysis, Diagnostic, QueueReport};

/// How many of a finding's queues are named.
const MAX_NAMED: usize = 3;

/// A diagnostic, with every queue that has the same one.
pub(super) struct Finding<'a> {
    pub(super) diagnostic: &'a Diagnostic,
    queues: Vec<&'a QueueReport>,
}

impl<'a> Finding<'a> {
    /// Every finding, by file and line.
    pub(super) fn all(analysis: &'a Analysis) -> Vec<Self> {
        let mut diagnostics: Vec<_> = analysis.diagnostics().collect();
        diagnostics.sort_by_key(|(_, it)| (&it.location.file, it.location.line, it.rule.harm, it.rule.id));
        let shown = |it: &'a Diagnostic| {
            (it.rule, it.severity, &it.location, it.message, it.measure, &it.assumptions, &it.fix)
        };
        let groups = diagnostics.chunk_by(|a, b| shown(a.1) == shown(b.1));
        groups
            .map(|group| Finding { diagnostic: group[0].1, queues: group.iter().map(|it| it.0).collect() })
            .collect()
    }

    /// The queue with its consumer, or the first of several queues.
    pub(super) fn subject(&self, options: Options) -> String {
        if let [QueueReport { name, consumer: Some(consumer), .. }] = self.queues[..]
            && name != consumer
        {
            return options.display(&format!("{name} ({consumer})"));
        }
        let mut names: Vec<_> = self.queues.iter().map(|it| it.name.as_str()).collect();
        names.dedup();
        let hidden = names.split_off(names.len().min(MAX_NAMED)).len();
        let names = options.display(&names.join(", "));
        match hidden {
            0 => names,
            _ => MESSAGES.format(
                options.language,
                "report.more_queues",
                &[("names", &names), ("count", &hidden)],
            ),
        }
    }
}
