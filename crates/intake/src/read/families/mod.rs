//! The systems: one file for each, which says all that is known of it.

use crate::decide::route::ExportedOrigin;
use crate::read::body::{Body, Loss};
use crate::read::inside::look_at_header;
use crate::read::json::{Node, Object};
use crate::read::message::Content;
use crate::read::paste::Piece;
use crate::read::recognize::{Carried, DetectionReason, Item};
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
mod lambda;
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

/// A system: how its records are known, read and sent again.
#[derive(Debug)]
pub(crate) struct Family {
    pub(crate) system: System,
    /// The display name.
    pub(crate) name: &'static str,
    /// Whether a record is of this system, and what tells it.
    pub(crate) recognizes: fn(&Item<'_>) -> Option<DetectionReason>,
    /// The record; `None` when it lacks what makes it one of this system.
    pub(crate) read: fn(&Item<'_>, Place) -> Option<Message>,
    pub(crate) again: Again,
    /// The records of a text in a form of its own; `None` where its tools print JSON.
    pub(crate) pieces: Option<Pieces>,
}

/// Finds the records of a whole paste; `None` when it is no such text.
type Pieces = fn(&str) -> Option<Vec<Piece<'_>>>;

/// Where a command is run, and its text.
type Command = (Console, String);

/// How a tool of the system sends a record again.
#[derive(Debug)]
pub(crate) enum Again {
    /// None is known.
    NoTool,
    /// From a file that has the exact bytes.
    Bytes {
        /// The command, from the record and the name of the file.
        command: fn(&Message, &str) -> Result<Resend, NoCommand>,
        /// How the paths begin of what it takes along, or a person fills in.
        takes_along: &'static [&'static str],
    },
    /// A job in its store, from the record and its id.
    Job(fn(&Message, &str) -> Result<Command, NoCommand>),
    /// A row of a database: what stands before and behind its id.
    Row(Console, [&'static str; 2]),
}

impl<'a> Item<'a> {
    /// The object of a record in JSON.
    pub(crate) fn json(&self) -> Option<&Object<'a>> {
        match self {
            Item::Json(object, _) => Some(object),
            Item::Text(_) => None,
        }
    }

    /// The text that SQS delivers as the body.
    fn carried(&self) -> Option<&Carried<'a>> {
        self.sqs()?.body.as_ref()
    }

    fn sqs_attributes(&self) -> Option<&Object<'a>> {
        self.sqs()?.attributes.as_ref()
    }

    fn message_attributes(&self) -> Option<&Object<'a>> {
        self.sqs()?.message_attributes.as_ref()
    }

    /// The object that lies in the body of SQS.
    fn inner(&self) -> Option<&Object<'a>> {
        self.carried()?.object.as_ref()
    }

    pub(crate) fn has_all(&self, names: &[&str]) -> bool {
        self.json().is_some_and(|object| names.iter().all(|name| object.has(name)))
    }
}

/// Tells of members of the record itself that stand twice; a doubled body is not exact.
pub(crate) fn warn_of_repeated(object: &Object<'_>, record: &mut Message) {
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
        record.warn(WarningCode::DUPLICATE_MEMBER, path);
    }
}

/// What `redrive.py` adds to a record that it exports.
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
            None => record.warn(WarningCode::NOT_A_TIME, ends.path),
        }
    }
}

/// Every scalar of an object of headers that a program sets.
fn look_at_headers(record: &mut Message, headers: &Object<'_>) {
    for (name, node) in headers.members() {
        if let Some(value) = node.scalar() {
            look_at_header(record, name, Found { value: value.into_owned(), path: headers.path_of(name) });
        }
    }
}

/// Reads a column that holds JSON, as a text or as a tool has parsed it.
fn look_in_column(object: &Object<'_>, name: &str, read: &mut dyn FnMut(&Object<'_>)) {
    let Some(node) = object.get(name) else { return };
    let text = node.text().map(|text| text.value);
    let inner = text.as_deref().map_or(Some(node), Node::of);
    if let Some(inner) = inner.and_then(|it| it.object(object.path_of(name))) {
        read(&inner);
    }
}

/// A body that is declared as base64, or that it is none.
fn content(body: Option<Body>) -> Content {
    body.map_or(Content::Absent(Absence::NotBase64), Content::Body)
}
