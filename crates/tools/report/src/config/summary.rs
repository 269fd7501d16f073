//! The totals of a run.

use super::messages::{MESSAGES, count};
use crate::Language;
use config::{Analysis, QueueStatus, Severity};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// Each queue is counted once, under the worst result among its consumers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    Clean,
    Undecidable,
    Findings,
}

/// The numbers of queues and findings, as in the `summary` of a JSON report.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ConfigTotals"))]
pub struct Totals {
    queues: usize,
    /// How many of `queues` are functions that are invoked asynchronously, and have no queue of their own.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    functions: Option<usize>,
    /// The queues with a finding above note level.
    with_findings: usize,
    clean: usize,
    undecidable: usize,
    errors: usize,
    warnings: usize,
    notes: usize,
    ignored: usize,
    baselined: usize,
}

impl Totals {
    /// Counts the queues and findings.
    pub fn of(analysis: &Analysis) -> Self {
        let (mut outcomes, mut functions) = (BTreeMap::new(), BTreeSet::new());
        for queue in &analysis.queues {
            let outcome = match queue.status {
                QueueStatus::Undecidable { .. } => Outcome::Undecidable,
                QueueStatus::Findings => Outcome::Findings,
                QueueStatus::Clean => Outcome::Clean,
            };
            let key = (&queue.location.file, queue.location.line, &queue.name);
            functions.extend(queue.is_function.then_some(key));
            let worst = outcomes.entry(key).or_insert(outcome);
            *worst = outcome.max(*worst);
        }
        let queues = |outcome| outcomes.values().filter(|it| **it == outcome).count();
        let findings = |severity| analysis.diagnostics().filter(|(_, it)| it.severity == severity).count();
        Totals {
            queues: outcomes.len(),
            functions: Some(functions.len()).filter(|it| *it > 0),
            with_findings: queues(Outcome::Findings),
            clean: queues(Outcome::Clean),
            undecidable: queues(Outcome::Undecidable),
            errors: findings(Severity::Error),
            warnings: findings(Severity::Warning),
            notes: findings(Severity::Note),
            ignored: analysis.ignored,
            baselined: analysis.baselined,
        }
    }
}

/// Two lines: the result, and what was checked.
pub(super) fn summary(analysis: &Analysis, language: Language) -> String {
    let totals = Totals::of(analysis);
    let counts = |units: &[(&str, usize)]| {
        let present = units.iter().filter(|(_, number)| *number > 0);
        present
            .map(|(unit, number)| count(unit, &number.to_string(), language))
            .collect::<Vec<_>>()
            .join(", ")
    };
    let issues = counts(&[("error", totals.errors), ("warning", totals.warnings)]);
    let others =
        counts(&[("note", totals.notes), ("ignored", totals.ignored), ("baselined", totals.baselined)]);
    let others = if others.is_empty() { others } else { format!(" ({others})") };
    let has_unread = analysis.warnings.iter().any(|it| it.is_unread);
    let key = match totals.with_findings {
        0 if totals.undecidable > 0 || has_unread || !analysis.is_complete() => "report.incomplete",
        0 => "report.clean",
        _ => "report.found",
    };
    let mut queues = count("queue", &(totals.queues - totals.functions.unwrap_or(0)).to_string(), language);
    if let Some(functions) = totals.functions.map(|it| count("function", &it.to_string(), language)) {
        queues = MESSAGES.format(
            language,
            "report.queues_and_functions",
            &[("queues", &queues), ("functions", &functions)],
        );
    }
    let checked = MESSAGES.format(
        language,
        "report.checked",
        &[
            ("queues", &queues),
            ("rules", &count("rule", &analysis.rule_count.to_string(), language)),
            ("findings", &totals.with_findings),
            ("clean", &totals.clean),
            ("undecidable", &totals.undecidable),
        ],
    );
    format!("{}\n{checked}", MESSAGES.format(language, key, &[("issues", &issues), ("others", &others)]))
}
