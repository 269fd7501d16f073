//! Why a message failed, as the export says.

use crate::read::found::Found;
use serde::Serialize;

/// Why the message failed, as the export says.
#[derive(Clone, PartialEq, Eq, Default, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Failure {
    /// A class, a code or a reason.
    pub class: Option<Found>,
    /// Why no further try was made, or why the broker put it aside.
    pub condition: Option<Found>,
    /// Words of the failing program.
    pub message: Option<Found>,
    /// Its stack.
    pub stack: Option<Found>,
    /// Who says it.
    pub told_by: Option<Teller>,
}

/// Who says why a message failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Teller {
    /// The consumer.
    Consumer,
    /// The broker.
    Broker,
    /// What carries messages from the broker to the consumer.
    Transport,
}
