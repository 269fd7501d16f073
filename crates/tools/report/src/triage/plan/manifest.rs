//! The contents of `plan.json`, the input of `redrive.py`. Unknown keys are ignored, and times are RFC 3339.
//!
//! So that an older script refuses the plan, the version is 4 if an entry has `hold_copies`, 3 if one has `one_per_payload`,
//! and 2 if one has `independent_queues` or `idempotent_consumer`. Otherwise it is 1.
//!
//! | Key | Meaning |
//! |---|---|
//! | `messages`, `held` | The messages to redrive, and all others. In `held`, everything but `number` and `cause` may be `null`. |
//! | `broker` | `sqs` or `rabbitmq`; `null` if the script cannot redrive the message |
//! | `message_id` | The SQS `MessageId` or the AMQP `message_id` property, or `null` |
//! | `sha256`, `body` | The hash of the body exactly as the broker delivers it, including any envelope, and the file with those bytes |
//! | `operation_id` | For a message without one, under `idempotent-consumer`: that of the attempt that it came back from, or else `message:` and its broker ID, fingerprint or number |
//! | `source` | The source queue's ARN or name; `null` if the export names none, or two that differ |
//! | `fingerprint` | From the script's RabbitMQ export, or `null` |
//! | `fifo_group` | The message group, only for an SQS FIFO queue |
//! | `cause` | In `held`: the CSV report's `cause`, `not_selected`, or the code of a refusal that `dlq-lab redrive` found before the approval, such as `no_source` |
//! | `unanswered` | In `held`: whether an answer could release it. If absent, that is assumed of the causes `unanswered`, `awaiting_approval` and `effect_unknown`. |
//! | `may_be_copy` | In `held`: `true` if only `hold-copies` or `one-per-payload` gives it its cause, or a message with other attributes does, so that it may be a separate operation; otherwise absent |
//! | `size`, `origin` | In `messages`, for the dry run: the body's length, and `origin` from the script's export |
//! | `destination` | In `messages`: the queue that was named in `dlq-lab redrive` |
//! | `independent_queues`, `idempotent_consumer` | In `messages`: `true` if the first is stated, or the message passed by the second; otherwise absent |
//! | `payload_sha256` | In `messages`, for the ledger: the hash of the payload, with JSON in canonical form, if the message has an envelope or a per-publish ID and that is not `sha256` |
//! | `one_per_payload` | In `messages`: `true` if the message must not be sent once another with its payload has been; otherwise absent |
//! | `content_sha256`, `kind`, `key` | In `messages`, for the ledger: the hash of the payload without its per-publish fields, lines such as `type=OrderPaid`, and the idempotency key. Each is absent if unknown. |
//! | `untraced_sha256` | In `messages`, for the ledger: `content_sha256` without the envelope's `traceparent` and `tracestate`; absent if it has neither |
//! | `hold_copies` | In `messages`: like `one_per_payload`, but an equal `content_sha256` or `untraced_sha256` counts too |
//! | `deadline` | When the decision to redrive expires |
//! | `redrives` | The operation's redrive count that the decision assumed |
//!
//! `source` is the `origin.queue` of the script's export. In another RabbitMQ export, it is the queue on which `x-death`
//! and the headers of MassTransit, NServiceBus, Rebus and Spring agree; the script checks it against the live message.
//!
//! On SQS and RabbitMQ, `broker` is also `null` for wrapped messages, for a framework's SQS address that cannot be
//! resolved, and when the operation ID is the FIFO deduplication ID, which a redrive replaces.

use super::BODIES_NAME;
use jiff::Timestamp;
use lifecycle::Gate;
use serde::Serialize;
use serde_json::Value;
use std::io;
use std::ops::Not;
use triage::{Body, Broker, Detail, Labels, Likeness, Route};

#[derive(Serialize)]
pub(super) struct Manifest<'a> {
    format: &'static str,
    version: u32,
    created_at: String,
    messages: Vec<Planned>,
    held: Vec<Held<'a>>,
}

impl<'a> Manifest<'a> {
    /// A later version is written only if it is needed: an older script would ignore its statements.
    pub(super) fn new(now: i64, messages: Vec<Planned>, held: Vec<Held<'a>>) -> io::Result<Self> {
        let version = |it: &Planned| match it {
            Planned { hold_copies: true, .. } => 4,
            Planned { one_per_payload: true, .. } => 3,
            _ => 1 + u32::from(it.independent_queues || it.idempotent_consumer),
        };
        Ok(Manifest {
            format: "dlq-lab-redrive-plan",
            version: messages.iter().map(version).max().unwrap_or(1),
            created_at: rfc3339(now)?,
            messages,
            held,
        })
    }
}

/// What the script recognizes a live message by.
#[derive(Default, Serialize)]
pub(super) struct Identity {
    number: u32,
    message_id: Option<String>,
    pub(super) operation_id: Option<String>,
    sha256: Option<String>,
    source: Option<String>,
    fingerprint: Option<String>,
    /// Lets a dry run tell which messages are blocked.
    #[serde(skip_serializing_if = "Option::is_none")]
    fifo_group: Option<String>,
}

impl Identity {
    /// `text` is the export that has the message.
    pub(super) fn new(Detail { message, verdict, .. }: &Detail, route: Option<&Route>, text: &str) -> Self {
        Identity {
            number: message.place.number,
            message_id: message.transport_id(text),
            operation_id: verdict.operation.clone().or_else(|| verdict.label.clone()),
            sha256: message.to_send().and_then(Body::digest),
            source: route.and_then(|route| route.source.clone()),
            fingerprint: message.fingerprint().map(str::to_owned),
            fifo_group: route
                .filter(|route| route.broker == Broker::Sqs)
                .and(message.ordering_key.as_ref())
                .map(|group| group.value.clone()),
        }
    }
}

/// A record that stays in the DLQ.
#[derive(Serialize)]
pub(super) struct Held<'a> {
    #[serde(flatten)]
    pub(super) identity: Identity,
    pub(super) cause: &'a str,
    /// Whether an answer could still release it.
    pub(super) unanswered: bool,
    #[serde(skip_serializing_if = "Not::not")]
    pub(super) may_be_copy: bool,
}

impl Held<'_> {
    pub(super) fn unreadable(number: u32) -> Self {
        Held {
            identity: Identity { number, ..Identity::default() },
            cause: "unreadable",
            unanswered: false,
            may_be_copy: false,
        }
    }
}

/// A message that passed every gate.
#[derive(Serialize)]
#[expect(clippy::struct_excessive_bools, reason = "they are keys of the file")]
pub(super) struct Planned {
    #[serde(flatten)]
    pub(super) identity: Identity,
    /// `None` if the script cannot redrive it.
    pub(super) broker: Option<Broker>,
    /// The body's file, if the export has the exact bytes.
    pub(super) body: Option<String>,
    pub(super) deadline: String,
    pub(super) redrives: u32,
    #[serde(skip_serializing_if = "Not::not")]
    independent_queues: bool,
    #[serde(skip_serializing_if = "Not::not")]
    idempotent_consumer: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    payload_sha256: Option<String>,
    #[serde(skip_serializing_if = "Not::not")]
    one_per_payload: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    content_sha256: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    untraced_sha256: Option<String>,
    #[serde(flatten)]
    labels: Labels,
    #[serde(skip_serializing_if = "Not::not")]
    hold_copies: bool,
    /// The body's length in bytes, and the origin in the script's own export. A dry run checks with these.
    size: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    origin: Option<Value>,
    /// The queue that the operator named, because `source` is in doubt.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) destination: Option<String>,
}

impl Planned {
    pub(super) fn new(detail: &Detail, identity: Identity, route: Option<&Route>) -> io::Result<Self> {
        // The Age and Redrive budget gates pass only when these are known.
        let (deadline, redrives) =
            detail.verdict.deadline.zip(detail.verdict.redrives).ok_or(io::ErrorKind::InvalidData)?;
        let body = identity.sha256.is_some().then(|| format!("{BODIES_NAME}/{:06}.bin", identity.number));
        let route = route.filter(|route| {
            let is_identifiable = route.broker != Broker::Sqs || route.message_id.is_some();
            body.is_some() && is_identifiable && keeps_operation_id(detail)
        });
        let likeness = Likeness::of(&detail.message);
        Ok(Planned {
            identity,
            broker: route.map(|route| route.broker),
            body,
            deadline: rfc3339(deadline)?,
            redrives,
            independent_queues: detail.verdict.independent_queues,
            idempotent_consumer: detail.verdict.label.is_some(),
            payload_sha256: detail.message.payload_sha256(&detail.verdict),
            one_per_payload: detail.verdict.is_one_per_payload(),
            content_sha256: likeness.as_ref().map(Likeness::sha256),
            untraced_sha256: likeness.as_ref().and_then(Likeness::untraced_sha256),
            labels: likeness.map_or_default(|it| it.labels),
            hold_copies: detail.verdict.checks_copies,
            size: detail.message.to_send().map(|body| body.bytes.len()),
            origin: route.and_then(|route| serde_json::from_str(route.origin.as_ref()?).ok()),
            destination: None,
        })
    }
}

/// The script derives a new FIFO deduplication ID, so that field cannot be the consumer's idempotency key.
fn keeps_operation_id(detail: &Detail) -> bool {
    let identity = detail.verdict.gates.iter().find(|it| it.gate == Gate::Identity);
    identity
        .and_then(|it| it.path.as_ref())
        .is_none_or(|path| !path.eq_ignore_ascii_case("Attributes.MessageDeduplicationId"))
}

/// Rounds down to the second, so a deadline is never extended.
fn rfc3339(micros: i64) -> io::Result<String> {
    let time = Timestamp::from_second(micros.div_euclid(1_000_000));
    time.map(|it| it.to_string()).map_err(|_| io::Error::other("a deadline is after the year 9999"))
}
