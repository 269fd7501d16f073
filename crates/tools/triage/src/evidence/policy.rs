//! The facts that no export contains: the policy's limits, and the user's statements with their author, source and time.

use crate::read::body::BodyEncoding;
use serde::de::{Error, IntoDeserializer, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use std::fmt;

/// The limits that apply to every record from one source. An unset limit is unknown, and a gate that needs it does not pass.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Policy {
    /// The time of the decision, in microseconds since the Unix epoch.
    pub now: i64,
    /// A message's time to live from its creation, in seconds.
    pub ttl_seconds: Option<u32>,
    /// The total number of redrives allowed per message.
    pub redrive_budget: Option<u32>,
    /// The schemas that the consumer supports: `payment.v2`, or a version alone.
    pub supported: Vec<String>,
    /// The destination's deduplication window, in seconds: how long it drops messages with an ID that it has already seen.
    pub dedupe_seconds: Option<u32>,
    /// How long the dead-letter queue keeps a message, in seconds.
    pub retention_seconds: Option<u32>,
    /// The path of the operation ID: a candidate's path, or a path inside the body.
    pub operation: Option<String>,
}

/// A value that a user states, with its author, source and time. The value is a boolean, integer, string or code.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Said<T> {
    /// The stated value.
    pub value: T,
    /// The author.
    pub who: String,
    /// The author's source, such as a ticket, a deploy ID or a query.
    pub source: String,
    /// When the statement was made, in microseconds since the Unix epoch.
    pub when: i64,
}

/// The untyped form that every `Said<T>` is deserialized through. A deserializer per `T` would enlarge the WebAssembly module.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Stated {
    value: Scalar,
    who: String,
    source: String,
    when: i64,
}

enum Scalar {
    Truth(bool),
    Whole(i64),
    Text(String),
}

impl<'de> Deserialize<'de> for Scalar {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Kinds;

        impl Visitor<'_> for Kinds {
            type Value = Scalar;

            fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                formatter.write_str("a yes or no, a whole number or a text")
            }

            fn visit_bool<E>(self, value: bool) -> Result<Scalar, E> {
                Ok(Scalar::Truth(value))
            }

            fn visit_i64<E>(self, value: i64) -> Result<Scalar, E> {
                Ok(Scalar::Whole(value))
            }

            fn visit_u64<E: Error>(self, value: u64) -> Result<Scalar, E> {
                i64::try_from(value).map(Scalar::Whole).map_err(E::custom)
            }

            fn visit_str<E>(self, value: &str) -> Result<Scalar, E> {
                Ok(Scalar::Text(value.to_owned()))
            }
        }

        deserializer.deserialize_any(Kinds)
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Said<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let Stated { value, who, source, when } = Stated::deserialize(deserializer)?;
        let value = match value {
            Scalar::Truth(value) => T::deserialize(value.into_deserializer()),
            Scalar::Whole(value) => T::deserialize(value.into_deserializer()),
            Scalar::Text(value) => T::deserialize(value.into_deserializer()),
        };
        Ok(Said { value: value?, who, source, when })
    }
}

/// The facts that a user states about a message.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Statement {
    /// Whether the message is in a dead-letter queue and nowhere else.
    pub dead: Option<Said<bool>>,
    /// Whether the redrive is approved.
    pub approved: Option<Said<bool>>,
    /// Whether the cause of the failure is fixed.
    pub fixed: Option<Said<bool>>,
    /// Whether the consumer supports the schema. Needed only if the message declares no schema, or the policy lists none.
    pub schema_supported: Option<Said<bool>>,
    /// The creation time, in microseconds since the Unix epoch. If the export shows an earlier time, that one is used.
    pub created: Option<Said<i64>>,
    /// Whether the side effects of earlier attempts are known, and a redrive will not repeat them.
    pub effect_known: Option<Said<bool>>,
    /// A side-effect hazard. It holds the message regardless of `effect_known`.
    pub hazard: Option<Said<Hazard>>,
    /// An obstacle at the destination that would make the redrive fail or misbehave.
    pub obstacle: Option<Said<Obstacle>>,
    /// The operation ID that the message was created with.
    pub original_id: Option<Said<String>>,
    /// SHA-256 of the original body's bytes.
    pub original_sha256: Option<Said<String>>,
    /// SHA-256 of the original body's canonical JSON. This check is weaker, because different bytes can have the same hash.
    pub original_canonical: Option<Said<String>>,
    /// The encoding of the exported body and key. Needed only if the export does not distinguish text from base64.
    pub body_encoding: Option<Said<BodyEncoding>>,
    /// The number of earlier redrives.
    pub redrives: Option<Said<u32>>,
    /// When the message was last sent with its current ID, in microseconds since the Unix epoch.
    pub last_sent: Option<Said<i64>>,
    /// Whether nobody has edited the body.
    pub unedited: Option<Said<bool>>,
    /// Whether its side effects are independent of those of its copies in other source queues.
    pub independent_queues: Option<Said<bool>>,
    /// Whether the consumer can safely process it twice.
    pub idempotent_consumer: Option<Said<bool>>,
    /// Whether it is still wanted after its RabbitMQ expiration. This lifts neither the TTL nor a framework's own expiry.
    pub wanted_after_expiry: Option<Said<bool>>,
}

/// Why a redrive would be dropped, refused or lost by the destination.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Obstacle {
    /// A lock on the job is still held.
    LockHeld,
    /// The broker detects a dead-letter cycle and drops the message.
    CycleDropped,
    /// The message keeps its receive count, which is already at the limit.
    CountNotReset,
    /// The destination is not proven to route to the consumer.
    RouteNotProven,
    /// The redrive tool would also move other messages.
    MovesOthersToo,
}

/// A side effect that may already have happened, and would make a redrive harmful.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Hazard {
    /// An earlier attempt did part of the work, and a redrive would repeat that part.
    PartlyDone,
    /// A later message with the same ordering key already took effect, so this one would be processed out of order.
    LaterOneDone,
    /// An earlier attempt may have completed: it timed out, or the message was also delivered to a second worker.
    MayHaveRun,
}

impl Statement {
    /// Fills each unset field from `common`.
    #[must_use]
    pub fn or(self, common: &Statement) -> Statement {
        let common = common.clone();
        Statement {
            dead: self.dead.or(common.dead),
            approved: self.approved.or(common.approved),
            fixed: self.fixed.or(common.fixed),
            schema_supported: self.schema_supported.or(common.schema_supported),
            created: self.created.or(common.created),
            effect_known: self.effect_known.or(common.effect_known),
            hazard: self.hazard.or(common.hazard),
            obstacle: self.obstacle.or(common.obstacle),
            original_id: self.original_id.or(common.original_id),
            original_sha256: self.original_sha256.or(common.original_sha256),
            original_canonical: self.original_canonical.or(common.original_canonical),
            body_encoding: self.body_encoding.or(common.body_encoding),
            redrives: self.redrives.or(common.redrives),
            last_sent: self.last_sent.or(common.last_sent),
            unedited: self.unedited.or(common.unedited),
            independent_queues: self.independent_queues.or(common.independent_queues),
            idempotent_consumer: self.idempotent_consumer.or(common.idempotent_consumer),
            wanted_after_expiry: self.wanted_after_expiry.or(common.wanted_after_expiry),
        }
    }
}
