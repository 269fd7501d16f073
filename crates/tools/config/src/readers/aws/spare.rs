//! Finds a DLQ that is declared but that nothing sends to, so that a fix connects it instead of adding another.

use super::index::Index;
use super::{Function, Queue, RETENTION, Redrive};
use crate::collect::CollectTree as _;
use crate::model::fact::Fact;
use std::collections::{BTreeMap, BTreeSet};

const DLQ_WORDS: [&str; 3] = ["deadletters", "deadletter", "dlq"];

/// Generic words in resource names, which are ignored when matching a DLQ to its source by name.
const FILLERS: [&str; 9] =
    ["awssqsqueue", "awslambdafunction", "module", "this", "queue", "sqs", "fifo", "function", "lambda"];

/// What the fixes need to know about the DLQs of a stack.
#[derive(Default)]
pub(super) struct SpareDlqs<'a> {
    by_stem: BTreeMap<String, &'a Queue>,
    /// For each scope (a Terraform module or a template), the DLQ to use for a queue that has no DLQ named after it.
    fallbacks: BTreeMap<&'a str, &'a Queue>,
    /// The DLQs of the queues that keep messages for less than the default.
    short_lived: BTreeSet<&'a str>,
}

fn normalized(name: &str) -> String {
    name.chars().filter(|it| it.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// A name without DLQ words and generic words: `OrdersQueue`, `OrdersDeadLetterQueue` and `dlq-orders.fifo` all give `orders`.
fn stem(name: &str) -> String {
    DLQ_WORDS.iter().chain(&FILLERS).fold(normalized(name), |rest, word| rest.replace(word, ""))
}

fn names(queue: &Queue) -> impl Iterator<Item = &str> {
    [queue.name.as_str()].into_iter().chain(queue.own_name.as_deref())
}

/// Splits a queue's address into its Terraform module prefix and the rest. The prefix is empty for a template's queue.
fn split_scope(name: &str) -> (&str, &str) {
    name.split_once("aws_sqs_queue.").unwrap_or(("", name))
}

impl<'a> SpareDlqs<'a> {
    pub(super) fn of(index: &Index<'a>) -> Self {
        let (mut spare, stack) = (SpareDlqs::default(), index.stack);
        let mut used: BTreeSet<_> =
            stack.dlqs.iter().filter_map(|it| Some(index.queue(it)?.name.as_str())).collect_tree();
        for queue in &stack.queues {
            let Redrive::To { dlq, .. } = &queue.redrive else { continue };
            let Some(dlq) = index.queue(dlq) else { continue };
            used.insert(&dlq.name);
            if matches!(queue.retention, Fact::Known { value, .. } if value < RETENTION * 1000) {
                spare.short_lived.insert(&dlq.name);
            }
        }
        let unconnected = || {
            stack.queues.iter().filter(|it| it.redrive == Redrive::None && !used.contains(it.name.as_str()))
        };
        for dlq in unconnected() {
            if names(dlq).map(normalized).any(|name| DLQ_WORDS.iter().any(|it| name.contains(it))) {
                spare.by_stem.extend(names(dlq).map(|it| (stem(it), dlq)));
            }
        }
        let sources = stack.queues.iter().filter(|it| !index.is_dlq(it));
        let owners: BTreeSet<_> =
            sources.flat_map(names).map(stem).filter(|it| !it.is_empty()).collect_tree();
        let mut scopes = BTreeMap::<_, (Vec<_>, usize)>::new();
        for queue in unconnected() {
            let (dlqs, sources) = scopes.entry(split_scope(&queue.name).0).or_default();
            if !index.is_dlq(queue) {
                *sources += usize::from(spare.named_after(queue).is_none());
            } else if names(queue).all(|it| !owners.contains(&stem(it))) {
                dlqs.push(queue);
            }
        }
        for (scope, (dlqs, sources)) in scopes {
            // A DLQ with a generic name, such as `DeadLetterQueue`, can serve any number of queues.
            if let [dlq] = dlqs[..]
                && (sources == 1 || stem(split_scope(&dlq.name).1).is_empty())
            {
                spare.fallbacks.insert(scope, dlq);
            }
        }
        spare
    }

    fn named_after(&self, queue: &Queue) -> Option<&'a Queue> {
        names(queue).find_map(|it| self.by_stem.get(&stem(it)).copied().filter(|it| it.name != queue.name))
    }

    /// An unused DLQ that SQS accepts for this queue.
    pub(super) fn for_queue(&self, queue: &Queue, index: &Index) -> Option<&'a Queue> {
        let fallback = || self.fallbacks.get(split_scope(&queue.name).0).copied();
        let is_queue = |it: &String| index.queue(it).is_some_and(|it| it.name == queue.name);
        self.named_after(queue).or_else(fallback).filter(|dlq| {
            dlq.name != queue.name
                && dlq.fifo.known() == queue.fifo.known()
                && dlq.sources.as_ref().is_none_or(|it| it.iter().any(is_queue))
        })
    }

    /// An unused DLQ that is named after this function. Lambda does not accept a FIFO queue.
    pub(super) fn for_function(&self, function: &Function) -> Option<&'a Queue> {
        let mut names = [&function.name].into_iter().chain(&function.own_name);
        names.find_map(|it| self.by_stem.get(&stem(it)).copied()).filter(|it| it.fifo.known() == Some(0))
    }

    /// Whether a source queue suggests that this DLQ's messages must not be stored for long.
    pub(super) fn is_short_lived(&self, dlq: &Queue) -> bool {
        self.short_lived.contains(dlq.name.as_str())
    }
}
