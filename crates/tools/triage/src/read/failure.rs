//! The failure details that an export reports for a message.

use crate::read::found::Found;
use serde::Serialize;

/// Why the message failed, according to the export.
#[derive(Clone, PartialEq, Eq, Default, Debug, Serialize)]
pub struct Failure {
    /// The exception class, error code or reason.
    pub class: Option<Found>,
    /// Why retries stopped, or why the broker dead-lettered the message.
    pub condition: Option<Found>,
    /// The error message.
    pub message: Option<Found>,
    /// The stack trace.
    pub stack: Option<Found>,
    /// The component that reported the failure.
    pub told_by: Option<Teller>,
}

/// The component that reported a failure.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Teller {
    /// The consumer.
    Consumer,
    /// The broker.
    Broker,
    /// The service that delivers messages to the consumer, such as EventBridge.
    Transport,
}
