//! Finds the messages of an export that are one operation, by their operation ID or as identical jobs.

use crate::decide::fingerprint::Fingerprint;
use crate::decide::grouping::{by_consumer, groups_by};
use crate::sort::SortByIndex as _;

/// The messages that share an operation, by their indexes.
pub(crate) struct Copies {
    /// Each set of two or more messages that are one operation at one consumer.
    pub(crate) at_one_consumer: Vec<Vec<usize>>,
    /// The messages whose operation also failed at another consumer. They need the statement that their effects are independent.
    pub(crate) at_several_consumers: Vec<usize>,
    /// Each set that a term says is one operation. Its IDs and bodies may differ.
    pub(crate) by_terms: Vec<Vec<usize>>,
}

impl Copies {
    /// The sets `by_terms` are left empty.
    pub(crate) fn find(messages: &[&Fingerprint]) -> Self {
        let (mut at_one_consumer, mut at_several_consumers) = (Vec::new(), Vec::new());
        for same_id in groups_by(messages, |it| it.operation.as_deref()) {
            at_several_consumers.extend(failed_at_several_consumers(&same_id, messages));
            at_one_consumer.extend(by_consumer(same_id, messages).into_iter().filter(|it| it.len() > 1));
        }
        at_one_consumer.extend(identical_jobs(messages));
        Copies { at_one_consumer, at_several_consumers, by_terms: Vec::new() }
    }
}

/// Of messages with one operation ID, those whose operation failed at more than one known consumer.
fn failed_at_several_consumers(same_id: &[usize], messages: &[&Fingerprint]) -> Vec<usize> {
    let consumer = |at: &usize| &*messages[*at].consumer;
    let body = |at: &usize| body_of_numbered_job(messages[*at]);
    let mut compared = same_id.to_vec();
    compared.retain(|at| !messages[*at].is_tool_call && !consumer(at).is_empty());
    compared.sort_by_index(body);
    let mut found = Vec::new();
    for operation in compared.chunk_by(|a, b| body(a) == body(b)) {
        if operation.iter().any(|at| consumer(at) != consumer(&operation[0])) {
            found.extend(operation);
        }
    }
    found
}

/// Each queue numbers its own jobs. So jobs in two queues that share a number are one operation only if their bodies match.
fn body_of_numbered_job(message: &Fingerprint) -> Option<[u8; 32]> {
    let is_number = message.operation.as_ref().is_some_and(|id| id.parse::<u64>().is_ok());
    if message.is_job_id && is_number { message.body } else { None }
}

/// A job that is enqueued twice gets two IDs. So jobs with one body, schema and consumer are one operation.
fn identical_jobs(messages: &[&Fingerprint]) -> Vec<Vec<usize>> {
    groups_by(
        messages,
        |it| if it.is_job_id { Some((it.body.as_ref()?, &it.schema, &it.consumer)) } else { None },
    )
}
