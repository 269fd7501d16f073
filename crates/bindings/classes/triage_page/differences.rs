//! The fields that differ within each group, cached because comparing a group parses all of its messages again.

use report::Options;
use triage::{Analysis, Differences};

/// Above this many messages, only the expanded group is compared.
const MAX_COMPARED: usize = 10_000;

/// The same limit for the size of the exports.
const MAX_COMPARED_BYTES: usize = 5_000_000;

/// The groups that the latest screen compared.
#[derive(Default)]
pub(super) struct DifferenceCache {
    /// The path of the operation ID, which comparisons leave out.
    operation: Option<String>,
    /// Whether a body encoding was stated, so that a change to the terms may change how bodies are read.
    has_encoding: bool,
    /// Each group's row indexes, and their differences.
    groups: Vec<(Vec<usize>, Differences)>,
}

impl DifferenceCache {
    /// Forgets the comparisons if the analysis's terms could change them. Call it whenever the terms are set.
    pub(super) fn revalidate(&mut self, analysis: &Analysis<'_>) {
        let (terms, operation) = (analysis.terms(), &analysis.policy().operation);
        let has_encoding = terms.get("encoding").is_some()
            || terms.rules().iter().any(|rule| rule.statements().any(|(name, _)| name == "encoding"));
        if has_encoding || self.has_encoding || *operation != self.operation {
            *self = DifferenceCache { operation: operation.clone(), has_encoding, groups: Vec::new() };
        }
    }

    /// The lines that describe each group's differences; `None` for a group that is not compared.
    pub(super) fn describe(
        &mut self,
        analysis: &Analysis<'_>,
        groups: usize,
        expanded: Option<usize>,
        options: Options,
    ) -> Vec<Option<Vec<String>>> {
        let bytes: usize = analysis.sources().iter().map(|it| it.export.text().len()).sum();
        let is_small = analysis.rows().len() <= MAX_COMPARED && bytes <= MAX_COMPARED_BYTES;
        let mut members: Vec<_> =
            (0..groups).map(|group| (is_small || expanded == Some(group)).then(Vec::new)).collect();
        for (index, row) in analysis.rows().iter().enumerate() {
            if let Some(members) = &mut members[row.group()] {
                members.push(index);
            }
        }
        let mut previous = std::mem::take(&mut self.groups);
        let mut describe = |members: Vec<usize>| {
            let differences = match previous.iter().position(|it| it.0 == members) {
                Some(index) => previous.swap_remove(index).1,
                None => analysis.compare(&members),
            };
            let lines = report::triage::describe_differences(analysis, &differences, &options);
            self.groups.push((members, differences));
            lines
        };
        members.into_iter().map(|it| it.map(&mut describe)).collect()
    }
}
