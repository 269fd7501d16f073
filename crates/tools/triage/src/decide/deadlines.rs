//! When a message becomes too old to redrive, and when the broker deletes it.

use crate::decide::subject::Subject;
use crate::decide::{MICROS, body_time};
use crate::{Message, Policy, Trap};
use serde::Serialize;

/// When the broker deletes a dead letter.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Deletion {
    /// The deletion time, in microseconds since the Unix epoch.
    pub at: i64,
    /// Whether that time has been reached.
    pub is_past: bool,
    /// The path of the field that the time is derived from.
    pub path: String,
}

/// When the message becomes too old to redrive: the earlier of the end of its TTL and the producer's expiry; `None` if unknown.
/// A RabbitMQ expiration counts too, unless the message is stated to be wanted after it.
///
/// The TTL starts at the earliest of `created`, the operation's `first_send` and a creation time in the body.
pub(super) fn deadline(subject: &Subject<'_>, created: Option<i64>, first_send: Option<i64>) -> Option<i64> {
    let Subject { message, policy, scope, .. } = *subject;
    let in_body = body_time::earliest(message, scope, policy.now).map(|(at, _)| at);
    let start = [created, first_send, in_body].into_iter().flatten().min();
    let by_age = start.zip(policy.ttl_seconds).map(|(at, ttl)| at.saturating_add(i64::from(ttl) * MICROS));
    let expiry =
        message.expires_at.as_ref().filter(|it| it.trap != Some(Trap::NotObservedInTheDeadLetterQueue));
    let is_wanted = scope.statement.wanted_after_expiry.as_ref().is_some_and(|it| it.value);
    let expiration = if is_wanted { None } else { message.expiration().and_then(|it| it.ends_at) };
    [by_age, expiry.map(|it| it.micros_since_epoch), expiration].into_iter().flatten().min()
}

/// When the broker deletes the message: the earlier of the time in the export and the end of the stated retention period.
pub(super) fn deletion(message: &Message, policy: &Policy) -> Option<Deletion> {
    let shown = message.clocks.broker_deletes.as_ref().map(|it| (it.micros_since_epoch, &it.source));
    let derived = policy.retention_seconds.zip(message.kept_since.as_ref()).map(|(retention, sent)| {
        (sent.micros_since_epoch.saturating_add(i64::from(retention) * MICROS), &sent.source)
    });
    let (at, path) = shown.into_iter().chain(derived).min_by_key(|(at, _)| *at)?;
    Some(Deletion { at, is_past: at <= policy.now, path: path.clone() })
}
