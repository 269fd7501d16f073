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
    "holds_failures",
    "longest_run",
    "order_matters",
    "overflow",
    "queue_served",
    "recoverer",
    "requeues",
    "requeues_with_nack",
    "sink_connector",
    "super_fetch",
    "tolerates_all",
    "topology",
];

/// What may precede `:NAME`, where the name is that of a value, a policy or a queue.
const PREFIXES: &[&str] = &["value", "policy", "operator_policy", "lease", "retention", "tries", "letters"];

/// Whether `id`, which has no queue prefix, has the form of a question's ID.
pub(crate) fn is_question(id: &str) -> bool {
    QUESTIONS.contains(&id) || id.split_once(':').is_some_and(|it| PREFIXES.contains(&it.0))
}

/// Returns a warning for each unused answer about a named value or queue, which may be in a file that was not checked. Fails if
/// an ID matches no question. Call it after all inputs were read.
pub(crate) fn validate(answers: &Answers) -> Result<Vec<Error>, Error> {
    let check = |id: &str| {
        if is_question(id) || id.match_indices('/').any(|(at, _)| is_question(&id[at + 1..])) {
            Ok(Error::new(ErrorKind::UnusedAnswer, "").about(id))
        } else {
            Err(Error::new(ErrorKind::UnknownAnswer, "").about(id))
        }
    };
    answers.unused().filter(|id| !QUESTIONS.contains(id)).map(check).collect()
}
