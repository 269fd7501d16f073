//! Determines how a broker client finds a message in its DLQ, and which queue the message is redriven to.

use crate::decide::resend::part;
use crate::read::json::Object;
use crate::{Message, Origin, Part, System, Variant};
use serde::Serialize;

/// The header in which `redrive.py` names the queue that it sent a message to.
pub(crate) const QUEUE_HEADER: &str = "x-dlq-lab-queue";

/// The name prefix of the exchanges that `redrive.py` uses.
pub(crate) const EXCHANGE_PREFIX: &str = "dlq-lab.redrive.";

/// The header that links a message to its attempt in the ledger.
pub(crate) const REDRIVE_ID_HEADER: &str = "x-dlq-lab-redrive-id";

/// A broker that `redrive.py` supports.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Broker {
    /// Amazon SQS, standard or FIFO.
    Sqs,
    /// RabbitMQ.
    RabbitMq,
}

/// What a client needs to redrive a message by publishing it unchanged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Route {
    /// The broker that has the message.
    pub broker: Broker,
    /// The SQS `MessageId` or AMQP `message_id`, which can differ from a framework's own ID.
    pub message_id: Option<String>,
    /// The source queue's ARN or name, if the export has it.
    pub source: Option<String>,
    /// What `redrive.py` recorded about the origin, as JSON for the plan.
    pub origin: Option<String>,
}

/// The origin that `redrive.py` recorded when it exported a message. The script can see bindings, which headers do not show.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ExportedOrigin {
    json: String,
    /// The source queue, if it is certain.
    queue: Option<String>,
    /// Whether the script could not determine the origin. A framework's own header may then still name the queue.
    is_unknown: bool,
}

impl ExportedOrigin {
    pub(crate) fn read(origin: &Object<'_>) -> Self {
        ExportedOrigin {
            json: origin.node().span().to_owned(),
            queue: origin.value("queue").map(Into::into),
            is_unknown: origin.value("kind").is_none_or(|kind| kind == "unknown"),
        }
    }
}

impl Message {
    /// The route back to the source queue. `text` is the export that the message was read from.
    ///
    /// `None` for other brokers, and if republishing the message unchanged would not redrive it: a Lambda failure has no source
    /// queue, nor does an EventBridge failure unless its target is a queue, and `EasyNetQ` wraps the message in an error report.
    pub fn route(&self, text: &str) -> Option<Route> {
        let broker = self.broker()?;
        let source = self.source_queue().map(str::to_owned);
        // No route: a manual destination could contradict the framework's address, which `redrive.py` reads only on RabbitMQ.
        let is_framework = broker == Broker::Sqs && !matches!(self.system, System::Sqs | System::Sns);
        if source.is_none() && is_framework && self.source.iter().any(|it| it.part == Part::Queue) {
            return None;
        }
        let origin = self.exported_origin.as_ref().map(|it| it.json.clone());
        Some(Route { broker, message_id: self.transport_id(text), source, origin })
    }

    /// The SQS `MessageId` or AMQP `message_id` if the message is in SQS or RabbitMQ; otherwise its own system's ID.
    pub fn transport_id(&self, text: &str) -> Option<String> {
        let record = || Some(Object::of(text.get(self.place.range()?)?, "")?.ignoring_case());
        let id = match self.variant {
            Variant::InSqs => record()?.found("MessageId"),
            Variant::InRabbitmq => {
                let properties = record()?.object("properties")?;
                properties.found("message_id").or_else(|| properties.found("messageId"))
            }
            _ => self.broker_id.clone(),
        };
        id.map(|id| id.value)
    }

    /// The fingerprint by which `redrive.py` recognizes a RabbitMQ message, if the script wrote the export.
    pub fn fingerprint(&self) -> Option<&str> {
        self.fingerprint.as_deref()
    }

    pub(crate) fn broker(&self) -> Option<Broker> {
        match (self.variant, self.system) {
            (Variant::EasyNetQ, _) | (_, System::Lambda) => None,
            (_, System::EventBridge) => self.target_queue().map(|_| Broker::Sqs),
            (_, System::Sqs) | (Variant::InSqs, _) => Some(Broker::Sqs),
            (_, System::Sns) if self.envelope.is_some() => Some(Broker::Sqs),
            (_, System::RabbitMq) | (Variant::InRabbitmq, _) => Some(Broker::RabbitMq),
            _ => None,
        }
    }

    pub(crate) fn redrive_id(&self) -> Option<&str> {
        self.redrives.evidence.iter().find(|it| it.path.ends_with(REDRIVE_ID_HEADER)).map(|it| &*it.value)
    }

    /// The source queue on SQS or RabbitMQ, normalized for comparison.
    pub(crate) fn queue_name(&self) -> Option<&str> {
        let queue = self.source_queue().or_else(|| self.target_queue())?;
        if self.broker()? == Broker::Sqs { sqs_queue_name(queue) } else { Some(queue) }
    }

    /// The ARN of the queue that an EventBridge rule could not deliver to. `None` for other targets, and for a schedule, whose
    /// DLQ has the API request instead of the message.
    fn target_queue(&self) -> Option<&str> {
        let has_rule = self.source.iter().any(|it| it.part == Part::Rule && it.path.contains("RULE_ARN"));
        part(self, Part::Target).filter(|arn| has_rule && arn.split(':').nth(2) == Some("sqs"))
    }

    /// The ARN or name of the queue whose consumer failed; `None` if the export names no queue, or conflicting ones.
    pub(crate) fn source_queue(&self) -> Option<&str> {
        let broker = self.broker()?;
        if let Some(origin) = self.exported_origin.as_ref().filter(|it| !it.is_unknown) {
            return origin.queue.as_deref();
        }
        let clues = || self.source.iter().filter(|it| it.part == Part::Queue);
        let recorded =
            clues().find(|it| is_from_broker(&it.path) && !self.was_delayed()).map(|it| &*it.value);
        let reported = clues().filter(|it| !is_from_broker(&it.path) && self.system != System::Celery);
        let mut queues = recorded.into_iter().chain(reported.filter_map(|it| reported_queue(it, broker)));
        let queue = queues.next()?;
        queues.all(|other| other == queue || sqs_queue_name(queue) == Some(other)).then_some(queue)
    }

    /// If the broker recorded only expiries and a consumer republished the message, the broker's queue was a delay queue.
    pub(crate) fn was_delayed(&self) -> bool {
        self.has_only_expired && self.put_aside.as_deref().is_some_and(|it| !is_from_broker(it))
    }
}

fn is_from_broker(path: &str) -> bool {
    path.ends_with("QueueSourceArn") || path.contains("-death")
}

/// The queue in a framework's failure header, if the address names one unambiguously.
fn reported_queue(origin: &Origin, broker: Broker) -> Option<&str> {
    let mut name = &*origin.value;
    if origin.path.contains("MT-Fault-InputAddress") {
        let (scheme, address) = name.split_once("://")?;
        let (address, query) = address.split_once('?').unwrap_or((address, ""));
        let (_, path) = address.split_once('/')?;
        name = match (broker, scheme) {
            (Broker::RabbitMq, "rabbitmq" | "rabbitmqs" | "amqp" | "amqps") => path.rsplit('/').next()?,
            (Broker::Sqs, "amazonsqs") => path,
            _ => return None,
        };
        if name.is_empty() || name.contains('%') || query.contains("queue=") {
            return None;
        }
    } else if origin.path.contains("NServiceBus.FailedQ") && name.contains('@') {
        return None;
    }
    (broker != Broker::Sqs || sqs_queue_name(name) == Some(name)).then_some(name)
}

/// The name in an SQS queue's URL, ARN or name; `None` for anything else.
pub(crate) fn sqs_queue_name(address: &str) -> Option<&str> {
    let name = if let Some(arn) = address.strip_prefix("arn:") {
        arn.rsplit_once(':').filter(|(scope, _)| scope.bytes().filter(|it| *it == b':').count() == 3)?.1
    } else if let Some((_, url)) = address.split_once("://") {
        url.trim_end_matches('/').split_once('/')?.1.rsplit_once('/')?.1
    } else {
        address
    };
    let stem = name.strip_suffix(".fifo").unwrap_or(name);
    let is_valid = stem.bytes().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'-' | b'_'));
    (is_valid && !stem.is_empty()).then_some(name)
}
