//! What no export proves: the bounds of the decision, and what a person states, with who says it, from where and when.

use crate::read::body::BodyEncoding;
use serde::de::{Error, IntoDeserializer, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use std::fmt;

/// The bounds of a decision, the same for every record of a source. What nobody has set is unknown, and unknown holds.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(optional_fields))]
#[serde(default, deny_unknown_fields)]
pub struct Policy {
    /// The moment of the decision: microseconds since 1970-01-01T00:00:00Z.
    pub now: i64,
    /// How long a message lives from its creation, in seconds.
    pub ttl_seconds: Option<u32>,
    /// Redrives allowed in a record's whole life.
    pub redrive_budget: Option<u32>,
    /// The schemas that the consumer supports: `payment.v2`, or a version alone.
    pub supported: Vec<String>,
    /// How long the destination drops a message with an id that it has seen, in seconds.
    pub dedupe_seconds: Option<u32>,
    /// How long the dead-letter queue keeps a message, in seconds.
    pub retention_seconds: Option<u32>,
    /// The path of the operation id: one of the candidates', or a path inside the body.
    pub operation: Option<String>,
}

/// A fact that a person states: a yes or no, a whole number, a text or a code.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Said<T> {
    /// What is stated.
    pub value: T,
    /// Who states it.
    pub who: String,
    /// From what: a ticket, a deploy id, a query.
    pub source: String,
    /// When: microseconds since 1970-01-01T00:00:00Z.
    pub when: i64,
}

/// Any fact as it is read. A reader for each kind would make the page's module larger.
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

/// What a person states of a record.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(optional_fields))]
#[serde(default, deny_unknown_fields)]
pub struct Statement {
    /// It lies in a dead-letter queue and nowhere else.
    pub dead: Option<Said<bool>>,
    /// Its redrive is approved.
    pub approved: Option<Said<bool>>,
    /// The cause is fixed.
    pub fixed: Option<Said<bool>>,
    /// The consumer supports its schema; asked only where the record names none, or no list of schemas is given.
    pub schema_supported: Option<Said<bool>>,
    /// When it was created: microseconds since 1970-01-01T00:00:00Z. Of this and what the export shows the earlier holds.
    pub created: Option<Said<i64>>,
    /// What the earlier tries did outside is known, and a redrive does not do it again.
    pub effect_known: Option<Said<bool>>,
    /// What is known of the effect that speaks against a redrive, whatever else is said of it.
    pub hazard: Option<Said<Hazard>>,
    /// What the destination would do with a redrive that would then not be one.
    pub obstacle: Option<Said<Obstacle>>,
    /// The operation id at creation.
    pub original_id: Option<Said<String>>,
    /// SHA-256 of the original body's bytes.
    pub original_sha256: Option<Said<String>>,
    /// SHA-256 of a JSON body's canonical text, where that is what was agreed on: weaker, for other bytes may have it too.
    pub original_canonical: Option<Said<String>>,
    /// How body and key were printed; asked only where the tool prints text and base64 alike.
    pub body_encoding: Option<Said<BodyEncoding>>,
    /// Redrives so far.
    pub redrives: Option<Said<u32>>,
    /// When it was last sent with its present id: microseconds since 1970-01-01T00:00:00Z.
    pub last_sent: Option<Said<i64>>,
}

/// Why a redrive would be dropped, refused or lost by the destination.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Obstacle {
    /// A lock on the job is still held.
    LockHeld,
    /// The broker sees a cycle and drops it.
    CycleDropped,
    /// The receive count travels along and is used up.
    CountNotReset,
    /// It is not proven that the destination leads to the consumer.
    RouteNotProven,
    /// The tool moves more records than this one.
    MovesOthersToo,
}

/// What an earlier try may have done outside, so that a redrive would do harm.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Hazard {
    /// A part of it is done, and a redrive would do that part again.
    PartlyDone,
    /// A later message of the same key has had its effect: this one would come out of order.
    LaterOneDone,
    /// It may have run to its end: it was cut off by a timeout, or given to a second worker meanwhile.
    MayHaveRun,
}

impl Statement {
    /// This, and from `common` whatever this leaves open.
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
        }
    }
}
