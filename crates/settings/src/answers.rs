//! Validates the IDs of answers, so that a misspelt one is not silently ignored.

use crate::{Answers, Error, ErrorKind};

/// The questions that readers ask. An answer to one is valid even if these inputs do not raise it.
const QUESTIONS: &[&str] = &[
    "blocks_the_loop",
    "broker_version",
    "connector_reports",
    "countdowns",
    "deserializer_throws",
    "dlq_attributes",
    "handler_answers",
    "has_dlq",
    "longest_run",
    "order_matters",
    "overflow",
    "queue_served",
    "recoverer",
    "requeues",
    "sink_connector",
    "super_fetch",
    "tolerates_all",
    "topology",
];

/// What may precede `:NAME`, where the name is that of a value, a policy or a queue.
const PREFIXES: &[&str] = &["value", "policy", "lease", "retention", "tries", "letters"];

/// Call it after all inputs were read. An unused name is only a warning, because it may be in a file that was not checked.
pub(crate) fn validate(answers: &Answers) -> Result<Vec<Error>, Error> {
    let check = |id: &str| match id.split_once(':') {
        Some((prefix, _)) if PREFIXES.contains(&prefix) => {
            Ok(Error::new(ErrorKind::UnusedAnswer, "").about(id))
        }
        _ => Err(Error::new(ErrorKind::UnknownAnswer, "").about(id)),
    };
    answers.unused().filter(|id| !QUESTIONS.contains(id)).map(check).collect()
}
