//! How a broker client finds a message in its DLQ, and the queue that it goes back to.

use crate::json::Object;
use crate::{Message, Part, System, VariantId};
use serde::Serialize;

/// A broker that `redrive.py` supports.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Broker {
    /// Amazon SQS, standard or FIFO.
    Sqs,
    /// RabbitMQ.
    RabbitMq,
}

/// What a client needs to redrive a message by publishing it unchanged.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Route {
    /// The broker that has the message.
    pub broker: Broker,
    /// The SQS `MessageId` or AMQP `message_id`, which can differ from a framework's own ID.
    pub message_id: Option<String>,
    /// The source queue's ARN or name, if the export has it.
    pub source: Option<String>,
}

impl Message {
    /// The route back to the source queue. `text` is the export that the message was read from.
    ///
    /// `None` for other brokers, and where publishing it unchanged is no redrive: a Lambda or EventBridge failure has no source
    /// queue, and a framework that moves a message to its own error queue wraps or marks it.
    pub fn route(&self, text: &str) -> Option<Route> {
        let broker = match (self.system, self.variant) {
            (System::LAMBDA | System::EVENTBRIDGE, _) | (_, VariantId::EASYNETQ) => return None,
            (System::SQS, _) | (_, VariantId::IN_SQS) => Broker::Sqs,
            (System::SNS, _) if self.envelope.is_some() => Broker::Sqs,
            (System::RABBITMQ, _) | (_, VariantId::IN_RABBITMQ) => Broker::RabbitMq,
            _ => return None,
        };
        let is_from_broker = |path: &str| path.ends_with("QueueSourceArn") || path.contains("-death");
        // A message can expire in a delay queue, which has no consumer.
        let has_expired = self.failure.condition.as_ref().is_some_and(|it| it.value == "expired");
        let source = self.source.iter().find(|it| {
            it.part == Part::Queue && (self.system == System::RABBITMQ || is_from_broker(&it.path))
        });
        let source = source.filter(|_| !has_expired).map(|it| it.value.clone());
        if matches!(self.system, System::SQS | System::SNS | System::RABBITMQ) {
            let message_id = self.broker_id.as_ref().map(|id| id.value.clone());
            return Some(Route { broker, message_id, source });
        }
        if source.is_none() || !self.put_aside.as_deref().is_none_or(is_from_broker) {
            return None;
        }
        let record = Object::of(text.get(self.place.range()?)?, "")?.ignoring_case();
        let id = match broker {
            Broker::Sqs => record.found("MessageId"),
            Broker::RabbitMq => {
                let properties = record.object("properties")?;
                properties.found("message_id").or_else(|| properties.found("messageId"))
            }
        };
        Some(Route { broker, message_id: id.map(|id| id.value), source })
    }
}
