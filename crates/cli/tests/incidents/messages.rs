//! The messages that a generated producer leaves in an SQS DLQ.

use super::payments::{Payment, Publish};
use super::random::Random;
use md5::{Digest as _, Md5};
use serde_json::{Value, json};
use std::fmt::Write as _;

/// 2026-03-14T11:00:00Z, in seconds since the Unix epoch.
pub(super) const START: usize = 1_773_486_000;

pub(super) const SOURCE_QUEUE: &str = "arn:aws:sqs:eu-west-1:123456789012:payments";

/// The names of the fields that a producer sends.
#[derive(Clone, Copy, Debug)]
pub(super) struct Producer {
    /// Copies have the same value in these two.
    pub(super) order: &'static str,
    pub(super) key: Option<&'static str>,
    /// Copies have different values in these three.
    pub(super) event_id: Option<&'static str>,
    time: Option<&'static str>,
    trace_attribute: Option<&'static str>,
}

/// One message in the DLQ.
pub(super) struct Message {
    /// The index of its payment.
    pub(super) payment: usize,
    /// As `ReceiveMessage` returns it.
    pub(super) record: Value,
}

impl Producer {
    pub(super) fn generate(random: &mut Random) -> Self {
        Producer {
            order: random.pick(&["order_id", "orderId", "order_number", "invoice_no"]),
            key: random.pick(&[None, None, None, Some("idempotency_key"), Some("operation_id")]),
            event_id: random.pick(&[
                None,
                Some("event_id"),
                Some("event_id"),
                Some("id"),
                Some("message_id"),
            ]),
            time: random.pick(&[None, Some("requested_at"), Some("created_at")]),
            trace_attribute: random.pick(&[None, None, None, Some("traceparent"), Some("_datadog")]),
        }
    }

    /// Every publish of these payments, in random order.
    pub(super) fn dead_letters(&self, payments: &[Payment], random: &mut Random) -> Vec<Message> {
        let mut messages = Vec::new();
        for (index, payment) in payments.iter().enumerate() {
            for publish in &payment.publishes {
                messages.push(Message { payment: index, record: self.record(payment, publish) });
            }
        }
        random.shuffle(&mut messages);
        messages
    }

    fn record(&self, payment: &Payment, publish: &Publish) -> Value {
        let body = self.body(payment, publish).to_string();
        let checksum = Md5::digest(&body).iter().fold(String::new(), |mut hex, byte| {
            write!(hex, "{byte:02x}").unwrap();
            hex
        });
        let mut record = json!({
            "MessageId": publish.message_id,
            "Body": body,
            "MD5OfBody": checksum,
            "Attributes": {
                "SentTimestamp": format!("{}000", START + publish.second),
                "ApproximateReceiveCount": "4",
                "DeadLetterQueueSourceArn": SOURCE_QUEUE,
            },
        });
        if let Some(name) = self.trace_attribute {
            let trace = format!("00-{}-00f067aa0ba902b7-01", publish.event_id.replace('-', ""));
            record["MessageAttributes"] = json!({name: {"DataType": "String", "StringValue": trace}});
        }
        record
    }

    fn body(&self, payment: &Payment, publish: &Publish) -> Value {
        let mut body = json!({"type": payment.method, "cents": payment.cents, self.order: payment.order});
        let time = format!("2026-03-14T11:{:02}:{:02}Z", publish.second / 60, publish.second % 60);
        for (name, value) in
            [(self.key, &payment.key), (self.event_id, &publish.event_id), (self.time, &time)]
        {
            if let Some(name) = name {
                body[name] = json!(value);
            }
        }
        body
    }
}
