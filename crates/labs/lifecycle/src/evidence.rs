//! Evidence: the inputs that the gates evaluate. Each one is either known or unknown.

use crate::state::StateName;

/// A value that may be unknown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fact<T> {
    /// The value is known.
    Known(T),
    /// The value could not be determined.
    Unknown,
}

impl Fact<bool> {
    /// Three-valued AND: false if either is false, true if both are true, and otherwise unknown.
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        match (self, other) {
            (Fact::Known(false), _) | (_, Fact::Known(false)) => Fact::Known(false),
            (Fact::Known(true), Fact::Known(true)) => Fact::Known(true),
            _ => Fact::Unknown,
        }
    }
}

impl<T: PartialOrd> Fact<T> {
    /// Whether this value is strictly less than `limit`. Unknown if either is unknown.
    pub fn is_below(self, limit: Self) -> Fact<bool> {
        match (self, limit) {
            (Fact::Known(value), Fact::Known(limit)) => Fact::Known(value < limit),
            _ => Fact::Unknown,
        }
    }
}

impl<T: PartialEq> Fact<T> {
    /// Whether this value equals `expected`. Unknown if the value is unknown.
    pub fn is(self, expected: &T) -> Fact<bool> {
        match self {
            Fact::Known(value) => Fact::Known(value == *expected),
            Fact::Unknown => Fact::Unknown,
        }
    }
}

/// The facts about one message at one point in time. Gates evaluate these facts and never read the payload.
///
/// In the lab every fact is known ([`crate::World::evidence`]). For a real dead letter, some are usually unknown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Evidence {
    /// The message's state.
    pub state: Fact<StateName>,
    /// Whether the redrive is approved.
    pub approved: Fact<bool>,
    /// Whether the cause of the failure is marked as fixed.
    pub remediation_fixed: Fact<bool>,
    /// Whether the consumer supports the body's schema version (the candidate's, if there is a candidate body).
    pub schema_supported: Fact<bool>,
    /// Whether the side effects of earlier attempts are known.
    pub effect_known: Fact<bool>,
    /// The message's age in ticks. Negative if the clock is set before its creation.
    pub age: Fact<i64>,
    /// The time to live: the age in ticks at which the message expires.
    pub ttl: Fact<i64>,
    /// Whether the operation ID is unchanged.
    pub operation_id_intact: Fact<bool>,
    /// Whether the stored body's hash matches the original hash.
    pub body_intact: Fact<bool>,
    /// Whether the candidate body's hash matches the original hash; `None` if there is no candidate.
    pub candidate_intact: Option<Fact<bool>>,
    /// The number of redrives so far.
    pub redrives: Fact<u32>,
    /// The maximum number of redrives.
    pub redrive_budget: Fact<u32>,
}
