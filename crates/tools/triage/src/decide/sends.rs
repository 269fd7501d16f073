//! Finds the sends in a ledger from `redrive.py` that concern one message, and answers one question about them at a time.
//!
//! A *send* is an attempt that succeeded or has no recorded result. A failed attempt sent nothing.

use crate::decide::labels::{Labels, MAX_LABELS};
use crate::decide::leftover::{predates_last_redrive, was_dead_lettered_after};
use crate::decide::likeness::Likeness;
use crate::decide::route::{Broker, sqs_queue_name};
use crate::decide::subject::Subject;
use crate::evidence::ledger::Entry;
use crate::evidence::ledger_events::{Attempt, Attempts, State};
use crate::read::body::Body;
use crate::{Message, Policy};

/// The operation that a message came back from.
#[derive(Clone, Copy)]
pub(super) struct Lineage<'l> {
    /// The operation ID under which it was sent.
    pub(super) operation: &'l str,
    /// When that operation was first sent to the message's queue, in microseconds since the Unix epoch.
    pub(super) first_sent_at: i64,
}

/// What a ledger has on one message.
pub(super) struct Sends<'l, 'm> {
    pub(super) ledger: &'l Attempts,
    message: &'m Message,
    operation_id: Option<&'m str>,
    queue: SourceQueue<'m>,
    /// The SHA-256 of the bytes that a redrive would send, if the export has them.
    body_sha256: Option<String>,
    likeness: Option<Likeness>,
    /// The send whose copy failed again, and is this message.
    came_back_from: Option<&'l Attempt>,
    /// The send that sent this very message, which is still in the DLQ.
    sent_as: Option<&'l Attempt>,
    /// Every attempt of the message's operation, to any queue. That includes the operations of the two sends above.
    of_operation: Vec<&'l Attempt>,
    /// The attempts that count for the message: those of its operation to its source queue, and the two sends above.
    counted: Vec<&'l Attempt>,
    /// Was its operation sent to its queue with another body, or as another kind of message?
    pub(super) was_sent_with_other_body: bool,
    /// Were exactly its bytes sent to its queue under another operation ID, while its own operation was not sent?
    pub(super) was_body_sent_under_other_id: bool,
}

impl<'l, 'm> Sends<'l, 'm> {
    pub(super) fn find(ledger: &'l Attempts, subject: &'m Subject<'_>) -> Self {
        let (message, operation_id) = (subject.message, subject.operation_id());
        let queue = SourceQueue { broker: message.broker(), name: message.queue_name() };
        let came_back_from = send_that_produced(ledger, message);
        // Identical RabbitMQ messages share a fingerprint. Without an operation ID, a completed send may be another message's.
        let trusts_fingerprint = operation_id.is_some() && came_back_from.is_none();
        let sent_as = send_of_this_message(ledger, message, queue, trusts_fingerprint);

        let linked = [came_back_from, sent_as].into_iter().flatten();
        let operations = operation_id.into_iter().chain(linked.clone().map(|it| it.operation.as_str()));
        let of_operation: Vec<_> = operations.flat_map(|operation| ledger.of(operation)).collect();
        let counted = of_operation.iter().copied().filter(|it| queue.counts(it)).chain(linked).collect();
        let mut sends = Sends {
            ledger,
            message,
            operation_id,
            queue,
            body_sha256: message.to_send().and_then(Body::digest),
            likeness: Likeness::of(message),
            came_back_from,
            sent_as,
            of_operation,
            counted,
            was_sent_with_other_body: false,
            was_body_sent_under_other_id: false,
        };
        // Several questions need these two answers.
        sends.was_sent_with_other_body = sends.has_send_with_other_body();
        sends.was_body_sent_under_other_id = sends.has_body_under_other_id();
        sends
    }

    /// The counted attempts that sent something, or may have.
    fn sends(&self) -> impl Iterator<Item = &'l Attempt> {
        self.counted.iter().copied().filter(|it| it.state != State::Failed)
    }

    fn labels(&self) -> Option<&Labels> {
        self.likeness.as_ref().map(|it| &it.labels)
    }

    /// How often was its operation redriven to its queue, and when last? `None` if the ledger does not list the operation.
    pub(super) fn entry(&self) -> Option<Entry> {
        if self.of_operation.is_empty() {
            return None;
        }
        Some(Attempt::total(self.counted.iter().copied()))
    }

    /// Was its operation sent to its queue?
    pub(super) fn was_operation_sent(&self) -> bool {
        self.sends().next().is_some()
    }

    /// Is this a message that we sent, or the copy of one that failed again?
    pub(super) fn is_message_that_we_sent(&self) -> bool {
        self.sent_as.is_some() || self.came_back_from.is_some()
    }

    /// Does a send of its operation, to any queue, have no recorded result?
    pub(super) fn is_pending(&self) -> bool {
        self.of_operation.iter().any(|it| it.state == State::Open)
    }

    /// Was its operation redriven to another queue? That cannot be told without an operation ID.
    pub(super) fn was_sent_to_other_queue(&self) -> bool {
        let mut elsewhere = self.of_operation.iter().filter(|it| !self.queue.counts(it));
        self.operation_id.is_some() && elsewhere.any(|it| it.redrives() > 0)
    }

    /// Which operation did it come back from, if any?
    pub(super) fn lineage(&self) -> Option<Lineage<'l>> {
        let source = self.came_back_from?;
        let first_sent_at = self.sends().map(|it| it.at).fold(source.at, i64::min);
        Some(Lineage { operation: &source.operation, first_sent_at })
    }

    fn has_send_with_other_body(&self) -> bool {
        // A job's retries rewrite its body.
        if send_of_retried_job(self.ledger, self.message).is_some() {
            return false;
        }
        if self.sends().any(|send| self.has_other_bytes(send)) {
            return true;
        }
        // A redrive can change the routing key of a message, which is part of its kind.
        !self.is_message_that_we_sent() && self.sends().any(|send| self.has_other_kind(send))
    }

    fn has_other_bytes(&self, send: &Attempt) -> bool {
        match (&self.body_sha256, &send.sha256) {
            (Some(own), Some(recorded)) => !own.eq_ignore_ascii_case(recorded),
            _ => false,
        }
    }

    fn has_other_kind(&self, send: &Attempt) -> bool {
        self.labels().is_some_and(|own| !own.is_kind_of(&send.labels))
    }

    /// Is it a leftover: was its operation redriven, with no sign that this message failed after the latest send?
    pub(super) fn is_leftover(&self, policy: &Policy) -> bool {
        // That is a conflict instead.
        if self.was_sent_with_other_body {
            return false;
        }
        if self.sent_as.is_some() {
            return true;
        }
        if let Some(source) = self.came_back_from {
            return self.sends().any(|other| other.redrive > source.redrive || other.at > source.at);
        }
        if self.queue.broker == Some(Broker::RabbitMq) {
            let latest = self.sends().max_by_key(|it| it.at);
            return latest.is_some_and(|latest| !was_dead_lettered_after(self.message, latest));
        }
        self.entry().is_some_and(|entry| predates_last_redrive(self.message, policy, entry))
    }

    fn has_body_under_other_id(&self) -> bool {
        if self.operation_id.is_none() || self.was_operation_sent() {
            return false;
        }
        let Some(sha256) = &self.body_sha256 else { return false };
        self.first_that_agrees(self.ledger.with_body(sha256)).is_some()
    }

    /// Is it still open whether the message is a copy of a send?
    ///
    /// It is if its operation was never sent, because a copy may have been sent under another ID. It is also if its operation
    /// was sent with another body, because that may differ only in a timestamp.
    pub(super) fn may_be_unrecognized_copy(&self) -> bool {
        if !self.was_operation_sent() {
            return true;
        }
        !self.is_message_that_we_sent() && self.was_sent_with_other_body
    }

    /// Does an earlier send have its content, and labels that agree? Returns the first.
    pub(super) fn first_with_same_content(&self) -> Option<&'l Attempt> {
        let likeness = self.likeness.as_ref()?;
        let first_with = |sha256: String| self.first_that_agrees(self.ledger.with_content(&sha256));
        first_with(likeness.sha256()).or_else(|| first_with(likeness.untraced_sha256()?))
    }

    /// The first of these sends that went to the message's queue, and whose kind and key agree with the message's.
    ///
    /// If the message's own operation was sent, only that operation's sends are candidates.
    pub(super) fn first_that_agrees(&self, sends: impl Iterator<Item = &'l Attempt>) -> Option<&'l Attempt> {
        let was_operation_sent = self.was_operation_sent();
        let mut compared = 0;
        for send in sends.filter(|it| self.queue.counts(it)) {
            let is_other_operation = self.operation_id != Some(&send.operation);
            if was_operation_sent && is_other_operation {
                continue;
            }
            // Labels that are unknown, or past the limit and so not compared, contradict nothing.
            let is_past_limit = compared == MAX_LABELS;
            if is_past_limit || self.labels().is_none_or(|own| own.agree(&send.labels)) {
                return Some(send);
            }
            compared += 1;
        }
        None
    }
}

/// The queue whose consumer failed to process the message.
#[derive(Clone, Copy)]
struct SourceQueue<'m> {
    broker: Option<Broker>,
    name: Option<&'m str>,
}

impl SourceQueue<'_> {
    /// Whether this is an attempt's origin or destination. If this queue or the destination is unknown, it may be, and counts.
    fn counts(self, attempt: &Attempt) -> bool {
        let (Some(name), Some(destination)) = (self.name, &attempt.destination) else { return true };
        attempt.origin.iter().chain([destination]).any(|address| match self.broker {
            Some(Broker::Sqs) => sqs_queue_name(address).is_none_or(|it| it == name),
            _ => address == name,
        })
    }
}

pub(super) fn sqs_message_id(message: &Message) -> Option<&str> {
    if message.broker() != Some(Broker::Sqs) {
        return None;
    }
    message.broker_id.as_ref().map(|it| it.value.as_str())
}

/// The send whose copy is this message. The ledger has each copy's SQS message ID, or its `x-dlq-lab-redrive-id` header.
fn send_that_produced<'l>(ledger: &'l Attempts, message: &Message) -> Option<&'l Attempt> {
    let copy_id = sqs_message_id(message).or(message.redrive_id());
    copy_id.and_then(|id| ledger.that_produced(id)).or_else(|| send_of_retried_job(ledger, message))
}

/// The send of a job that its worker then published again, for a retry. The script's export names that send.
fn send_of_retried_job<'l>(ledger: &'l Attempts, message: &Message) -> Option<&'l Attempt> {
    ledger.that_produced(message.retry_of.as_deref()?)
}

/// The send of this very message, by its SQS message ID or else its fingerprint.
///
/// By fingerprint, a send without a result always counts. A completed one must have gone to `queue`, and needs
/// `trusts_fingerprint`.
fn send_of_this_message<'l>(
    ledger: &'l Attempts,
    message: &Message,
    queue: SourceQueue<'_>,
    trusts_fingerprint: bool,
) -> Option<&'l Attempt> {
    if let Some(id) = sqs_message_id(message) {
        return ledger.that_sent(id).next();
    }
    ledger.that_sent(message.fingerprint.as_deref()?).find(|send| match send.state {
        State::Open => true,
        _ => trusts_fingerprint && queue.counts(send),
    })
}
