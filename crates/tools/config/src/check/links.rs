//! Withholds each share link that would not open with its queue's findings, because those rest on more than a link carries.

use crate::analyze::Engine;
use crate::{Measure, QueueReport, Severity};
use std::collections::BTreeMap;

type Findings = Vec<(&'static str, Option<&'static str>, Severity, Measure)>;

/// `None` if a value is missing, so that the findings may not be all.
fn findings(queue: &QueueReport) -> Option<Findings> {
    if queue.questions.iter().any(|it| it.missing.is_some()) {
        return None;
    }
    Some(queue.diagnostics.iter().map(|it| (it.rule.id, it.reason, it.severity, it.measure)).collect())
}

pub(crate) fn withhold_misleading(queues: &mut [QueueReport], engine: &mut Engine) {
    let mut by_link = BTreeMap::new();
    for queue in queues {
        let Some(link) = queue.link.take() else { continue };
        let Some(sent) = findings(queue) else { continue };
        let opened = by_link.entry(link.clone()).or_insert_with(|| findings(&engine.check_link(&link)?));
        if *opened == Some(sent) {
            queue.link = Some(link);
        }
    }
}
