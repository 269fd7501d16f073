//! One parser per supported system. Each defines a [`Family`]: how to detect, parse and redrive that system's messages.

use crate::decide::route::ExportedOrigin;
use crate::read::body::{Body, Loss};
use crate::read::envelope::Envelope;
use crate::read::inside::read_producer_header;
use crate::read::json::{Node, Object};
use crate::read::message::Content;
use crate::read::paste::Piece;
use crate::read::recognize::{DetectionReason, Item, SqsBody};
use crate::read::time::{Time, read_time};
use crate::{Absence, Console, Found, Message, NoCommand, Place, Resend, System, WarningCode};

mod active_job;
mod activemq;
mod ai_sdk;
mod anthropic;
mod asynq;
mod azure_service_bus;
mod azure_storage_queue;
mod bullmq;
pub(crate) mod celery;
mod cloudevents;
mod delayed_job;
mod dramatiq;
mod event_grid;
mod eventbridge;
mod good_job;
mod hangfire;
mod ibm_mq;
pub(crate) mod interruption;
pub(crate) mod kafka;
pub(crate) mod lambda;
pub(crate) mod lambda_event;
mod langchain;
mod langgraph;
mod langgraph_state;
mod laravel;
mod masstransit;
mod mcp;
mod nats;
pub(crate) mod nservicebus;
mod oban;
mod openai;
mod openai_agents;
mod opentelemetry;
mod otel_span;
mod pubsub;
mod pulsar;
mod pydantic_ai;
mod rabbitmq;
pub(crate) mod rabbitmq_page;
pub(crate) mod redis_stream;
mod resque;
mod river;
mod rq;
pub(crate) mod sidekiq;
mod sns;
mod solid_queue;
pub(crate) mod sqs;
mod symfony;
mod temporal;
pub(crate) mod tool_calls;

/// The readers in detection order. The first match wins, so a nested format comes before its transport.
pub(crate) static FAMILIES: [Family; System::ALL.len()] = [
    event_grid::FAMILY,
    nservicebus::FAMILY,
    eventbridge::FAMILY,
    sns::FAMILY,
    lambda::FAMILY,
    masstransit::FAMILY,
    celery::FAMILY,
    // The .NET SDKs write `MessageId` and `Body`, as SQS does.
    azure_service_bus::FAMILY,
    sqs::FAMILY,
    rabbitmq::FAMILY,
    kafka::FAMILY,
    pubsub::FAMILY,
    sidekiq::FAMILY,
    bullmq::FAMILY,
    oban::FAMILY,
    cloudevents::FAMILY,
    nats::FAMILY,
    temporal::FAMILY,
    asynq::FAMILY,
    laravel::FAMILY,
    activemq::FAMILY,
    hangfire::FAMILY,
    rq::FAMILY,
    dramatiq::FAMILY,
    openai_agents::FAMILY,
    anthropic::FAMILY,
    openai::FAMILY,
    mcp::FAMILY,
    langgraph::FAMILY,
    resque::FAMILY,
    delayed_job::FAMILY,
    good_job::FAMILY,
    solid_queue::FAMILY,
    azure_storage_queue::FAMILY,
    symfony::FAMILY,
    pulsar::FAMILY,
    redis_stream::FAMILY,
    ibm_mq::FAMILY,
    river::FAMILY,
    langchain::FAMILY,
    pydantic_ai::FAMILY,
    ai_sdk::FAMILY,
    opentelemetry::FAMILY,
];

pub(crate) const ENVELOPES: &[Envelope] = &[
    sns::ENVELOPE,
    eventbridge::ENVELOPE,
    cloudevents::ENVELOPE,
    masstransit::ENVELOPE,
    laravel::ENVELOPE,
    dramatiq::ENVELOPE,
    active_job::ENVELOPE,
];

/// The functions that detect, parse and redrive one system's messages.
#[derive(Debug)]
pub(crate) struct Family {
    pub(crate) system: System,
    /// The display name.
    pub(crate) name: &'static str,
    /// Returns the identifying evidence if a record is from this system.
    pub(crate) recognizes: fn(&Item<'_>) -> Option<DetectionReason>,
    /// Parses a record; `None` if it lacks a required field.
    pub(crate) read: fn(&Item<'_>, Place) -> Option<Message>,
    pub(crate) again: Again,
    /// The splitter for the system's own text format, if it has one.
    pub(crate) pieces: Option<Pieces>,
}

/// Splits a whole export into records; `None` if the text is in another format.
type Pieces = fn(&str) -> Option<Vec<Piece<'_>>>;

/// The console in which to run a command, and the command's text.
type Command = (Console, String);

/// How to build a system's redrive command.
#[derive(Debug)]
pub(crate) enum Again {
    /// No command is available.
    NoTool,
    /// Publishes a file that has the message's exact bytes.
    Bytes {
        /// Builds the command from the message and the file name.
        command: fn(&Message, &str) -> Result<Resend, NoCommand>,
        /// Path prefixes of the fields that the command preserves, or that the user fills in.
        takes_along: &'static [&'static str],
    },
    /// Retries a job in place. The function builds the command from the message and the job ID.
    Job(fn(&Message, &str) -> Result<Command, NoCommand>),
    /// Retries a database row. The strings are the command's text before and after the row ID.
    Row(Console, [&'static str; 2]),
}

impl<'a> Item<'a> {
    /// The record's object, if the record is JSON.
    pub(crate) fn json(&self) -> Option<&Object<'a>> {
        match self {
            Item::Json(object, _) => Some(object),
            Item::Text(_) => None,
        }
    }

    /// The body, if the record is an SQS message.
    fn carried(&self) -> Option<&SqsBody<'a>> {
        self.sqs()?.body.as_ref()
    }

    fn sqs_attributes(&self) -> Option<&Object<'a>> {
        self.sqs()?.attributes.as_ref()
    }

    fn message_attributes(&self) -> Option<&Object<'a>> {
        self.sqs()?.message_attributes.as_ref()
    }

    /// The body of an SQS message, if it is a JSON object.
    fn inner(&self) -> Option<&Object<'a>> {
        self.carried()?.object.as_ref()
    }

    pub(crate) fn has_all(&self, names: &[&str]) -> bool {
        self.json().is_some_and(|object| names.iter().all(|name| object.has(name)))
    }
}

/// Warns about duplicate top-level keys. If the body or envelope is under such a key, marks it as inexact.
pub(crate) fn warn_duplicate_keys(object: &Object<'_>, record: &mut Message) {
    for name in object.repeated() {
        let path = object.path_of(name);
        if let Content::Body(body) = &mut record.body
            && body.path.split('.').next() == Some(name)
        {
            body.lose(Loss::DuplicateMember);
        }
        if let Some(envelope) = &mut record.envelope
            && envelope.path == name
        {
            envelope.lose(Loss::DuplicateMember);
        }
        record.warn(WarningCode::DuplicateMember, path);
    }
}

/// Reads the `dlq_lab` fields that `redrive.py` adds to an exported record.
fn read_script_fields(object: &Object<'_>, record: &mut Message) {
    let Some(fields) = object.object("dlq_lab") else { return };
    record.fingerprint = fields.found("fingerprint").map(|it| it.value);
    record.retry_of = fields.found("retry_of").map(|it| it.value);
    record.exported_origin = fields.object("origin").map(|it| Box::new(ExportedOrigin::read(&it)));
    if let Some(ends) = fields.found("retention_ends") {
        match read_time(&ends.value) {
            Some((micros_since_epoch, unit)) => {
                record.clocks.broker_deletes =
                    Some(Time { micros_since_epoch, source: ends.path, unit, trap: None });
            }
            None => record.warn(WarningCode::NotATime, ends.path),
        }
    }
}

/// Calls [`read_producer_header`] on each scalar in an object of producer headers.
fn read_producer_headers(record: &mut Message, headers: &Object<'_>) {
    for (name, node) in headers.members() {
        if let Some(value) = node.scalar() {
            read_producer_header(
                record,
                name,
                Found { value: value.into_owned(), path: headers.path_of(name) },
            );
        }
    }
}

/// Calls `read` with the JSON object in column `name`, which may be a nested object or a JSON-encoded string.
fn read_json_column(object: &Object<'_>, name: &str, read: &mut dyn FnMut(&Object<'_>)) {
    let Some(node) = object.get(name) else { return };
    let text = node.text().map(|text| text.value);
    let inner = text.as_deref().map_or(Some(node), Node::of);
    if let Some(inner) = inner.and_then(|it| it.object(object.path_of(name))) {
        read(&inner);
    }
}

/// Wraps the result of base64 decoding: `None` becomes [`Absence::NotBase64`].
fn content(body: Option<Body>) -> Content {
    body.map_or(Content::Absent(Absence::NotBase64), Content::Body)
}
