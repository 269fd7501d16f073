//! Compares messages with each other, to find duplicates of an operation and messages that share an ordering key.
//!
//! At most one message per operation can pass. Of identical copies the first may pass; if their bodies differ, all are held. Copies at
//! different consumers are compared separately, and need the statement that their effects are independent.

use crate::decide::intern::Interner;
use crate::read::call_outcome::comparable;
use crate::read::veto::Veto;
use crate::sort::SortByIndex as _;
use crate::{Broker, Candidate, Doubt, Message, Part, Reason};
use lifecycle::Gate;
use serde::Serialize;
use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher, Hash};
use std::sync::Arc;

/// How a message relates to the others with its operation ID.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Sibling {
    /// No other message has its operation ID, or it is the one identical copy that can pass.
    #[default]
    Alone,
    /// A duplicate: another message has the same operation ID and body, or is an identical job with another ID.
    SecondCopy,
    /// Another message has the same operation ID and a different body.
    OtherBody,
}

impl Sibling {
    /// The reason why the operation's other copies make this message fail `gate`; `None` if they do not.
    ///
    /// `own` is the message's own reason at that gate, and `copies` the worst evidence of a side effect among all copies.
    pub(crate) fn fails(self, gate: Gate, own: Reason, copies: Option<Reason>) -> Option<Reason> {
        match (gate, own) {
            (Gate::Body, _) if self == Sibling::OtherBody => Some(Reason::TwoBodies),
            (
                _,
                Reason::EffectHappened
                | Reason::ConflictingRows
                | Reason::ConflictingRules
                | Reason::RedrivePending,
            ) => None,
            (Gate::KnownEffect, _) if copies == Some(Reason::CopyTookEffect) => copies,
            (Gate::KnownEffect, _) if self == Sibling::SecondCopy => Some(Reason::SecondCopy),
            (Gate::KnownEffect, Reason::EffectKnown) => copies,
            _ => None,
        }
    }
}

/// How a message relates to the others in its batch.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct BatchContext {
    /// The message's relation to others with the same operation ID.
    pub sibling: Sibling,
    /// How many later messages have the same ordering key and consumer.
    pub waiting: u32,
}

/// The fields by which messages are compared.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub(crate) struct Fingerprint {
    pub(crate) operation: Option<Box<str>>,
    pub(crate) schema: Option<Arc<str>>,
    /// The SHA-256 of the body as exported, whether or not those are the original bytes.
    pub(crate) body: Option<[u8; 32]>,
    pub(crate) created: Option<i64>,
    consumer: Arc<str>,
    pub(crate) ordering_key: Option<Box<str>>,
    /// Whether the operation ID identifies only this copy of a job.
    is_job_id: bool,
    /// Whether the message stands in for its own operation ID. `operation` is then its SQS message ID, if any, which detects a
    /// message that was exported twice.
    pub(crate) is_own_operation: bool,
    is_live: bool,
    /// Whether the message failed again after its operation's latest redrive.
    pub(crate) failed_again: bool,
    is_tool_call: bool,
    call: Option<Box<ToolCall>>,
}

/// A tool call. The parser detects repeats of a successful call within one export; this detects them across exports.
#[derive(Clone, Debug)]
struct ToolCall {
    tool: Arc<str>,
    arguments: [u8; 32],
    succeeded: bool,
}

impl ToolCall {
    fn new(message: &Message, strings: &mut Interner<str>) -> Option<Self> {
        let is_held =
            message.vetoed(Veto::LaterCallSucceeded).or(message.vetoed(Veto::EarlierCallSucceeded)).is_some();
        let tool = message.source.iter().find(|origin| origin.part == Part::Function).filter(|_| !is_held)?;
        Some(ToolCall {
            tool: strings.intern(&tool.value),
            arguments: Sha256::digest(comparable(&message.body()?.bytes)).into(),
            succeeded: message.vetoed(Veto::Succeeded).is_some(),
        })
    }
}

impl Fingerprint {
    pub(crate) fn new(
        message: &Message,
        operation: Option<&Candidate>,
        is_own_operation: bool,
        strings: &mut Interner<str>,
    ) -> Self {
        let sqs_id = || message.broker_id.as_ref().filter(|_| message.broker() == Some(Broker::Sqs));
        Fingerprint {
            is_job_id: operation.is_some_and(|it| it.warning == Some(Doubt::NamesOneJob)),
            operation: if is_own_operation {
                sqs_id().map(|it| it.value.as_str().into())
            } else {
                operation.map(|it| it.value.as_str().into())
            },
            is_own_operation,
            failed_again: false,
            is_tool_call: message.call_outcome.is_some(),
            schema: message.schemas.first().map(|schema| strings.intern(&schema.value)),
            body: message.body().map(|body| Sha256::digest(&body.bytes).into()),
            created: message.clocks.created.as_ref().map(|time| time.micros_since_epoch),
            consumer: consumer(message, strings),
            ordering_key: message.ordering_key.as_ref().map(|key| key.value.as_str().into()),
            is_live: message.vetoed(Veto::NotDead).is_some(),
            call: ToolCall::new(message, strings).map(Box::new),
        }
    }
}

/// Identifies the consumer that failed to process the message; empty if unknown.
fn consumer(message: &Message, strings: &mut Interner<str>) -> Arc<str> {
    if message.broker().is_some() {
        return strings.intern(message.queue_name().unwrap_or_default());
    }
    let parts = message.source.iter().filter(|origin| {
        matches!(
            origin.part,
            Part::Queue | Part::Group | Part::Subscription | Part::Endpoint | Part::Function | Part::Target
        )
    });
    strings.intern(&parts.map(|origin| origin.value.as_str()).collect::<Vec<_>>().join("\n"))
}

/// The messages that share an operation.
pub(crate) struct Copies {
    /// Each set of two or more messages that are one operation at one consumer.
    pub(crate) at_one_consumer: Vec<Vec<usize>>,
    /// The messages whose operation also failed at another consumer.
    pub(crate) at_several: Vec<usize>,
    /// Each set that the terms say is one operation. Its IDs and bodies may differ.
    pub(crate) by_payload: Vec<Vec<usize>>,
}

pub(crate) fn copies(messages: &[&Fingerprint]) -> Copies {
    let consumer = |at: &usize| &*messages[*at].consumer;
    let (mut copies, mut at_several) = (Vec::new(), Vec::new());
    for group in groups(messages, |it| it.operation.as_deref()) {
        // Tool calls are skipped here. Jobs in two queues that share a numeric ID are one operation only if their bodies match.
        let is_numbered = |it: &Fingerprint| {
            it.is_job_id && it.operation.as_ref().is_some_and(|id| id.parse::<u64>().is_ok())
        };
        let job = |at: &usize| messages[*at].body.filter(|_| is_numbered(messages[*at]));
        let mut named: Vec<usize> = group
            .iter()
            .copied()
            .filter(|at| !messages[*at].is_tool_call && !consumer(at).is_empty())
            .collect();
        named.sort_by_index(job);
        for same in named.chunk_by(|a, b| job(a) == job(b)) {
            if same.iter().any(|at| consumer(at) != consumer(&same[0])) {
                at_several.extend(same);
            }
        }
        copies.extend(by_consumer(group, messages).into_iter().filter(|it| it.len() > 1));
    }
    // A job ID does not distinguish identical jobs, so those are grouped by content.
    copies.extend(groups(messages, |it| {
        Some((it.body.as_ref().filter(|_| it.is_job_id)?, &it.schema, &it.consumer))
    }));
    Copies { at_one_consumer: copies, at_several, by_payload: Vec::new() }
}

/// Splits messages by their consumer, unless one names none and so may belong to any of them.
pub(crate) fn by_consumer(mut group: Vec<usize>, messages: &[&Fingerprint]) -> Vec<Vec<usize>> {
    let consumer = |at: &usize| &*messages[*at].consumer;
    if group.iter().any(|at| consumer(at).is_empty()) {
        return vec![group];
    }
    group.sort_by_index(consumer);
    group.chunk_by(|a, b| consumer(a) == consumer(b)).map(<[usize]>::to_vec).collect()
}

/// The context of each message, in order, given their [`copies`].
pub(crate) fn compare(messages: &[&Fingerprint], copies: &Copies) -> Vec<BatchContext> {
    let mut contexts = vec![BatchContext::default(); messages.len()];
    // If one copy has finished or is still live, the dead-lettered copy is the duplicate, regardless of order.
    // After a redrive, only the copy that failed again can use the rest of the budget.
    let original = |group: &[usize]| {
        let first = |is: fn(&Fingerprint) -> bool| group.iter().copied().find(|at| is(messages[*at]));
        first(|it| it.is_live).or_else(|| first(|it| it.failed_again)).unwrap_or(group[0])
    };
    let set_of: BTreeMap<_, _> =
        copies.by_payload.iter().flat_map(|set| set.iter().map(|at| (*at, set[0]))).collect();
    let is_in_one_set = |group: &[usize]| {
        set_of.get(&group[0]).is_some_and(|set| group.iter().all(|at| set_of.get(at) == Some(set)))
    };
    for group in copies.at_one_consumer.iter().filter(|it| !is_in_one_set(it)) {
        let bodies_differ = group.iter().any(|at| messages[*at].body != messages[group[0]].body);
        let original = original(group);
        for &at in group {
            if bodies_differ {
                contexts[at].sibling = Sibling::OtherBody;
            } else if at != original && contexts[at].sibling == Sibling::Alone {
                contexts[at].sibling = Sibling::SecondCopy;
            }
        }
    }
    for group in &copies.by_payload {
        let original = original(group);
        for &at in group.iter().filter(|at| **at != original) {
            if contexts[at].sibling == Sibling::Alone {
                contexts[at].sibling = Sibling::SecondCopy;
            }
        }
    }
    let succeeded = |at: usize| messages[at].call.as_ref().is_some_and(|call| call.succeeded);
    let calls = groups(messages, |it| it.call.as_ref().map(|call| (&call.arguments, &call.tool)));
    for at in calls.into_iter().filter(|group| group.iter().copied().any(succeeded)).flatten() {
        if !succeeded(at) && contexts[at].sibling == Sibling::Alone {
            contexts[at].sibling = Sibling::SecondCopy;
        }
    }
    for mut group in groups(messages, |it| Some((it.ordering_key.as_deref()?, &*it.consumer))) {
        // Sort by creation time if every message has one. Otherwise keep the export's order.
        if group.iter().all(|at| messages[*at].created.is_some()) {
            group.sort_by_index(|at| (messages[*at].created, *at));
        }
        for (waiting, at) in (0..).zip(group.into_iter().rev()) {
            contexts[at].waiting = waiting;
        }
    }
    contexts
}

pub(crate) fn short_hash(value: impl Hash) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(value)
}

/// The ascending indexes of each set of two or more messages that have the same key.
fn groups<'a, K: Ord + Hash>(
    messages: &[&'a Fingerprint],
    key: impl Fn(&'a Fingerprint) -> Option<K>,
) -> Vec<Vec<usize>> {
    // Most keys are unique, and sorting by hash discards those without following pointers. Collisions do not affect the result.
    let mut by_hash: Vec<(u64, usize)> =
        messages.iter().enumerate().filter_map(|(at, it)| Some((short_hash(key(it)?), at))).collect();
    by_hash.sort_unstable_by_key(|(hash, _)| *hash);
    let candidates = by_hash.chunk_by(|a, b| a.0 == b.0).filter(|group| group.len() > 1).flatten();
    let mut keyed: Vec<(K, usize)> =
        candidates.filter_map(|&(_, at)| Some((key(messages[at])?, at))).collect();
    keyed.sort_unstable();
    let shared = keyed.chunk_by(|a, b| a.0 == b.0).filter(|group| group.len() > 1);
    shared.map(|group| group.iter().map(|(_, at)| *at).collect()).collect()
}
