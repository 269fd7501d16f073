//! Looks up a message in the ledger: the redrive attempts for its operation and queue, and the attempt that produced it.

use crate::decide::identity::{is_beside_content, is_compared, label, operation_of};
use crate::decide::likeness::{Likeness, MAX_LABELS};
use crate::decide::payload;
use crate::decide::route::{Broker, sqs_queue_name};
use crate::decide::suggestion::is_named_as_key;
use crate::evidence::ledger::{Entry, Ledger};
use crate::evidence::ledger_events::{Attempt, State};
use crate::evidence::scope::Scope;
use crate::read::body::{Body, hexadecimal};
use crate::{Candidate, Message, Policy, Reason};
use lifecycle::Gate;

/// A message's earlier redrives. The default is that of a message without a ledger.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent findings")]
pub(crate) struct History<'a> {
    /// The redrives to the message's queue; `None` if the ledger does not list the message.
    pub(crate) entry: Option<Entry>,
    /// Whether a send of the message's operation, to any queue, has no recorded result.
    pub(crate) is_pending: bool,
    /// Whether the message was already redriven, with no sign that it failed again. It is held even if budget is left.
    pub(crate) is_leftover: bool,
    /// Whether its operation was redriven to another queue.
    pub(crate) in_other_queue: bool,
    /// Whether its operation was redriven to its queue with another body.
    has_other_body: bool,
    /// If an earlier redrive produced this message: that redrive's operation ID, and the time of the operation's first send.
    pub(crate) lineage: Option<(&'a str, i64)>,
    has_similar_id: bool,
    /// Whether its body was redriven to its queue under another operation ID.
    has_same_body: bool,
    /// The first send to its queue that it may be a copy of, unless it was sent itself.
    pub(crate) copy_of: Option<&'a Attempt>,
    /// Whether the term `one-per-payload` makes it a copy of that send.
    pub(crate) has_same_payload: bool,
}

impl<'a> History<'a> {
    /// Looks up a message's history in the ledger. `operation` is `None` for a message without a usable operation ID.
    pub(crate) fn new(
        ledger: &'a Ledger,
        message: &Message,
        operation: Option<&str>,
        policy: &Policy,
    ) -> Self {
        if !ledger.attempts.is_empty() {
            return History::from_attempts(ledger, message, operation, policy);
        }
        let entry = match (operation, &message.broker_id) {
            (Some(operation), _) => ledger.of(operation),
            (None, Some(id)) => ledger.of(&label(message)).or_else(|| ledger.of(&id.value)),
            (None, None) => None,
        };
        History {
            entry,
            is_leftover: entry.is_some_and(|entry| predates(message, policy, entry)),
            has_similar_id: entry.is_none() && operation.is_some_and(|id| ledger.has_similar(id, message)),
            ..History::default()
        }
    }

    fn from_attempts(
        ledger: &'a Ledger,
        message: &Message,
        operation: Option<&str>,
        policy: &Policy,
    ) -> Self {
        let (attempts, broker, queue) = (&ledger.attempts, message.broker(), message.queue_name());
        let is_here = |attempt: &Attempt| counts_for(attempt, broker, queue);
        let sqs_id = message.broker_id.as_ref().filter(|_| broker == Some(Broker::Sqs)).map(|it| &*it.value);
        let retried = message.retry_of.as_deref().and_then(|id| attempts.that_produced(id));
        let source = sqs_id.or(message.redrive_id()).and_then(|id| attempts.that_produced(id)).or(retried);
        // Identical RabbitMQ messages share a fingerprint. With no operation ID, assume a completed send was another message's.
        let sent_as =
            match sqs_id {
                Some(id) => attempts.that_sent(id).next(),
                None => message.fingerprint.iter().flat_map(|it| attempts.that_sent(it)).find(|it| {
                    it.state == State::Open || operation.is_some() && source.is_none() && is_here(it)
                }),
            };
        let names = [operation, source.map(|it| &*it.operation), sent_as.map(|it| &*it.operation)];
        let related = || names.iter().flatten().flat_map(|name| attempts.of(name));
        let own = || related().filter(|it| is_here(it)).chain(source).chain(sent_as);
        let sent = || own().filter(|it| it.state != State::Failed);

        let entry = related().next().map(|_| Attempt::total(own()));
        let digest = message.to_send().and_then(Body::digest);
        let likeness = Likeness::of(message);
        let labels = likeness.as_ref().map(|it| &it.labels);
        let (is_unsent, is_new) = (sent().next().is_none(), source.or(sent_as).is_none());
        let is_other = |it: &Attempt| {
            digest.as_ref().zip(it.sha256.as_ref()).is_some_and(|(own, it)| !it.eq_ignore_ascii_case(own))
                || is_new && labels.is_some_and(|own| !own.is_kind_of(&it.labels))
        };
        // A job's retries rewrite its body.
        let has_other_body = retried.is_none() && sent().any(is_other);
        // Labels past the limit are unknown, and so they match.
        let first = |equal: &mut dyn Iterator<Item = &'a Attempt>| {
            let mut here =
                equal.filter(|it| is_here(it) && (is_unsent || Some(&*it.operation) == operation)).zip(0..);
            here.find(|(it, at)| *at == MAX_LABELS || labels.is_none_or(|own| own.agree(&it.labels)))
                .map(|it| it.0)
        };
        let has_same_body = is_unsent
            && operation.and(digest).is_some_and(|own| first(&mut attempts.with_body(&own)).is_some());
        let id = operation_of(message, policy);
        let has_key = || policy.operation.as_deref().is_some_and(|it| is_named_as_key(message.name_at(it)));
        let has_payload = || id.as_ref().is_some_and(|it| payload::to_compare(message, it).is_some());
        // Whatever the ID field is now, a copy may have been sent under another. An identical body is held already.
        let compares = (is_unsent || is_new && has_other_body)
            && is_compared(id.as_deref(), policy)
            && (!has_same_body || has_key() || has_payload());
        let alike = || first(&mut attempts.with_content(&likeness.as_ref().filter(|_| compares)?.sha256()));
        // An older entry has only the hash of the exact payload or bytes.
        let hashes = compares.then(|| {
            [payload::digest(message).map(|it| hexadecimal(&it)), message.body().and_then(Body::digest)]
        });
        let exact = hashes.iter().flatten().flatten().find_map(|it| first(&mut attempts.with_payload(it)));
        let is_leftover = sent_as.is_some()
            || match source {
                Some(source) => sent().any(|it| it.redrive > source.redrive || it.at > source.at),
                None if broker == Some(Broker::RabbitMq) => {
                    sent().max_by_key(|it| it.at).is_some_and(|last| !was_dead_lettered_after(message, last))
                }
                None => entry.is_some_and(|entry| predates(message, policy, entry)),
            };
        History {
            entry,
            is_pending: related().any(|it| it.state == State::Open),
            is_leftover: is_leftover && !has_other_body,
            in_other_queue: operation.is_some() && related().any(|it| it.redrives() > 0 && !is_here(it)),
            has_other_body,
            has_same_body,
            copy_of: exact.or_else(alike),
            has_same_payload: exact.is_some()
                && is_unsent
                && (!(has_same_body || has_key()) || has_payload()),
            lineage: source.map(|it| (&*it.operation, sent().map(|it| it.at).fold(it.at, i64::min))),
            has_similar_id: entry.is_none() && operation.is_some_and(|id| ledger.has_similar(id, message)),
        }
    }

    /// The exact payload's digest, if the ID cannot show every copy.
    pub(crate) fn payload(&self, message: &Message, id: Option<&Candidate>) -> Option<[u8; 32]> {
        let id = id?;
        if self.has_same_payload { payload::digest(message) } else { payload::to_compare(message, id) }
    }

    /// Whether the script would agree with triage about copies. It cannot see a rule that releases an identical body, or
    /// that an ID tells messages apart.
    pub(crate) fn can_check(&self, message: &Message, id: Option<&Candidate>, policy: &Policy) -> bool {
        !self.has_same_body && is_compared(id, policy) && id.is_none_or(|it| !is_beside_content(message, it))
    }

    /// Why the ledger leaves the message's redrive count unknown; `None` if it does not.
    pub(crate) fn doubt(&self, ledger: &Ledger, scope: &Scope) -> Option<Reason> {
        (ledger.is_incomplete.then_some(Reason::LedgerUnreadable))
            .or((self.has_same_body && !scope.counts_own_redrives).then_some(Reason::LedgerSameBody))
    }

    /// The reason why the ledger's evidence fails `gate`, regardless of the user's statements; `None` if it does not.
    pub(crate) fn holds(
        &self,
        gate: Gate,
        policy: &Policy,
        scope: &Scope,
        holds_copies: bool,
    ) -> Option<Reason> {
        let is_copy =
            holds_copies && self.copy_of.is_some() || scope.one_per_payload && self.has_same_payload;
        match gate {
            // A redrive resets timestamps, but the message is at least as old as its first send.
            Gate::Age => {
                let age = policy.now.saturating_sub(self.lineage?.1);
                (age >= i64::from(policy.ttl_seconds?) * 1_000_000).then_some(Reason::TooOld)
            }
            Gate::Body if self.has_other_body && !is_copy => Some(Reason::LedgerOtherBody),
            Gate::RedriveBudget if self.is_leftover && self.is_pending => Some(Reason::RedrivePending),
            Gate::RedriveBudget if self.is_leftover || is_copy => Some(Reason::AlreadyRedriven),
            Gate::RedriveBudget if self.has_similar_id => Some(Reason::LedgerSimilarId),
            _ => None,
        }
    }
}

/// Whether an attempt's origin or destination is `queue`. Also true if `queue` or the destination is unknown.
fn counts_for(attempt: &Attempt, broker: Option<Broker>, queue: Option<&str>) -> bool {
    let (Some(queue), Some(destination)) = (queue, &attempt.destination) else { return true };
    attempt.origin.iter().chain([destination]).any(|address| match broker {
        Some(Broker::Sqs) => sqs_queue_name(address).is_none_or(|name| name == queue),
        _ => address == queue,
    })
}

/// Whether `x-death` shows a dead-lettering at or after `send`, and that send's original was deleted from the DLQ.
/// A producer's timestamp would prove nothing.
fn was_dead_lettered_after(message: &Message, send: &Attempt) -> bool {
    let time = message.clocks.dead_lettered.as_ref().filter(|it| it.source.contains("x-death"));
    send.is_deleted && time.is_some_and(|it| it.micros_since_epoch >= send.at)
}

/// Whether the message is from before its operation's last redrive, judging by its redrive count and timestamps.
/// If the ledger has no time for that redrive, this is assumed once the budget is used up.
fn predates(message: &Message, policy: &Policy, entry: Entry) -> bool {
    if message.redrives.known.unwrap_or(0) >= u64::from(entry.redrives) {
        return false;
    }
    let times = [&message.clocks.created, &message.clocks.dead_lettered, &message.clocks.last_attempt];
    match entry.last {
        Some(redriven) => times.into_iter().flatten().all(|time| time.micros_since_epoch < redriven),
        None => policy.redrive_budget.is_some_and(|budget| entry.redrives >= budget),
    }
}
