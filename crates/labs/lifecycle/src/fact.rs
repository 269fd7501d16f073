//! A gate's input, with the values that a reader needs to verify the verdict.

use crate::schema::{BodySchema, SchemaSet};
use crate::state::StateName;
use serde::Serialize;

/// A gate's input, for display. The gate itself evaluates [`crate::Evidence`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum GateFact {
    /// The message's state.
    State(StateName),
    /// Whether the redrive is approved.
    Approved(bool),
    /// The remediation status, and the schema version that the consumer must support.
    Remediation {
        /// Whether the cause of the failure is marked as fixed.
        fixed: bool,
        /// The schema version to check: the candidate body's if there is one, otherwise the stored body's.
        schema: BodySchema,
        /// The schema versions that the consumer supports.
        supported: SchemaSet,
        /// Whether the consumer supports `schema`.
        covered: bool,
        /// Whether `schema` comes from the candidate body.
        of_candidate: bool,
    },
    /// Whether the side effects of earlier attempts are known.
    EffectKnown(bool),
    /// The message's age and time to live, in ticks.
    Age {
        /// Ticks since creation.
        age: i64,
        /// The age at which the message expires.
        ttl: u32,
        /// Whether the age is below the time to live.
        alive: bool,
    },
    /// Whether the operation ID is unchanged.
    Identity(bool),
    /// Whether the stored and candidate bodies match the original.
    Body {
        /// Whether the stored body matches.
        stored: bool,
        /// Whether the candidate body matches, if there is one.
        candidate: Option<bool>,
    },
    /// The redrive count and its budget.
    Redrives {
        /// The number of redrives so far.
        redrives: u32,
        /// The maximum number of redrives.
        budget: u8,
    },
    /// The stored body's schema version, compared with those that the consumer supports.
    Schema {
        /// The stored body's schema version.
        schema: BodySchema,
        /// The schema versions that the consumer supports.
        supported: SchemaSet,
        /// Whether the consumer supports `schema`.
        covered: bool,
    },
}
