//! Finds the messages of an export that are one operation, by their operation ID or as identical jobs.

use crate::decide::fingerprint::Fingerprint;
use crate::decide::grouping::{bodies_differ, by_consumer, groups_by};
use crate::decide::older::variants::are_one_variant;
use crate::decide::publishes::EqualPayloads;
use crate::sort::SortByIndex as _;
use std::collections::{BTreeMap, BTreeSet};

/// The messages that share an operation, by their indexes.
#[derive(Default)]
pub(crate) struct Copies {
    /// Each set of two or more messages that are one operation at one consumer.
    pub(crate) at_one_consumer: Vec<Vec<usize>>,
    /// The messages whose operation also failed at another consumer. They need the statement that their effects are independent.
    pub(crate) at_several_consumers: Vec<usize>,
    /// Each set of possible copies that is held as one operation. Its IDs and bodies may differ.
    pub(crate) by_terms: Vec<Vec<usize>>,
    /// The positions in `at_one_consumer` of the sets that a term decides instead. Their different bodies are no conflict.
    pub(crate) left_to_terms: BTreeSet<usize>,
}

impl Copies {
    /// What holds without any term.
    pub(crate) fn find(messages: &[&Fingerprint]) -> Self {
        let (mut at_one_consumer, mut at_several_consumers) = (Vec::new(), Vec::new());
        for same_id in groups_by(messages, |it| it.operation.as_deref()) {
            at_several_consumers.extend(failed_at_several_consumers(&same_id, messages));
            at_one_consumer.extend(by_consumer(same_id, messages).into_iter().filter(|it| it.len() > 1));
        }
        at_one_consumer.extend(identical_jobs(messages));
        Copies { at_one_consumer, at_several_consumers, ..Copies::default() }
    }

    /// The copies that are certain: the messages of a set with equal bodies must also have equal attributes.
    ///
    /// `None` if all have. `split` returns the parts of a set that have two or more such messages.
    pub(crate) fn with_equal_attributes(
        &self,
        messages: &[&Fingerprint],
        split: &dyn Fn(&[usize]) -> Vec<Vec<usize>>,
    ) -> Option<Self> {
        let mut at_one_consumer = Vec::new();
        for set in &self.at_one_consumer {
            // Each job has headers of its own.
            let is_of_jobs = messages[set[0]].is_job_id;
            if is_of_jobs || bodies_differ(set, messages) {
                at_one_consumer.push(set.clone());
            } else {
                at_one_consumer.extend(split(set));
            }
        }
        if at_one_consumer == self.at_one_consumer {
            return None;
        }
        Some(Copies { at_one_consumer, ..Copies::default() })
    }

    /// Adds the sets that the terms say are one operation each.
    pub(crate) fn add_confirmed_sets(&mut self, sets: &[EqualPayloads], messages: &[&Fingerprint]) {
        let mut places = BTreeMap::new();
        for (number, set) in sets.iter().enumerate() {
            places
                .extend(set.rows.iter().zip(&set.variants).map(|(row, variant)| (*row, (number, *variant))));
            self.by_terms.push(set.rows.clone());
        }
        for (position, group) in self.at_one_consumer.iter().enumerate() {
            let (numbers, variants): (Vec<_>, Vec<_>) =
                group.iter().filter_map(|row| places.get(row).copied()).unzip();
            let is_within_one_set =
                numbers.len() == group.len() && numbers.iter().all(|it| *it == numbers[0]);
            let stays_conflict = bodies_differ(group, messages) && !are_one_variant(&variants);
            if is_within_one_set && !stays_conflict {
                self.left_to_terms.insert(position);
            }
        }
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
