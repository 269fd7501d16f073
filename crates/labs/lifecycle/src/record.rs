//! The lab's record of one message: identity, body, counters and state.

use crate::body::Body;
use crate::life::Life;
use serde::Serialize;
use std::sync::Arc;

/// The maximum length of an operation ID, in UTF-8 bytes.
pub const MAX_OPERATION_ID_BYTES: usize = 256;

/// Identifies the business operation that a message requests. Like an idempotency key, it is the same on every attempt.
///
/// It is *not* the broker's message ID, which may change on a redrive, and *not* a trace ID.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OperationId(Arc<str>);

/// The error for an operation ID longer than [`MAX_OPERATION_ID_BYTES`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OperationIdTooLong;

impl OperationIdTooLong {
    /// Returns the stable error code.
    pub fn code(self) -> &'static str {
        "operation_id_too_long"
    }
}

impl OperationId {
    /// Creates an operation ID from any text within the length limit.
    ///
    /// # Errors
    /// The text is longer than [`MAX_OPERATION_ID_BYTES`].
    pub fn new(text: &str) -> Result<Self, OperationIdTooLong> {
        if text.len() > MAX_OPERATION_ID_BYTES {
            return Err(OperationIdTooLong);
        }
        Ok(OperationId(text.into()))
    }

    /// Returns the ID as a string.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// The side effect of earlier attempts, such as a charge in a downstream system. Only `none` passes gate 4 (Known effect).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum SideEffect {
    /// No earlier attempt took effect.
    None,
    /// It is unknown whether an earlier attempt took effect.
    Unknown,
    /// An earlier attempt took effect, so a redrive would duplicate it. The gate has one reason code, `unknown_effect`, for this too.
    Happened,
}

/// A message with its state and counters.
///
/// The original operation ID and body are kept for comparison with the current ones. No rule modifies the originals.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Record {
    /// The current operation ID.
    pub operation_id: OperationId,
    /// The operation ID at creation.
    pub original_operation_id: OperationId,
    /// The current stored body.
    pub body: Body,
    /// The body at creation.
    pub original_body: Body,
    /// The ID that correlates log lines. No rule reads it.
    pub trace_id: Arc<str>,
    /// The state, creation time and counters, which the rules update.
    pub life: Life,
    /// What is known about the side effect of earlier attempts.
    pub side_effect: SideEffect,
}

impl Record {
    /// Creates a READY message with all counters at 0.
    pub fn new(operation_id: OperationId, body: Body, trace_id: &str, created_at: u32) -> Self {
        Record {
            original_operation_id: operation_id.clone(),
            operation_id,
            original_body: body.clone(),
            body,
            trace_id: trace_id.into(),
            life: Life::new(created_at),
            side_effect: SideEffect::None,
        }
    }

    /// Whether the operation ID is unchanged.
    pub fn operation_id_intact(&self) -> bool {
        self.operation_id == self.original_operation_id
    }

    /// Whether `body` has the same hash as the original body.
    pub fn is_original(&self, body: &Body) -> bool {
        body.hash() == self.original_body.hash()
    }
}
