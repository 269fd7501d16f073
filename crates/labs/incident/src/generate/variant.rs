//! The drills, and the seeded variants of each.

use crate::generate::design::Complication;
use crate::generate::scenario::Scenario;
use serde::Serialize;
use std::fmt;

/// An incident to practice on.
// The discriminant is part of the seed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum DrillId {
    /// Version 1: 40 messages, a bad deploy and timeouts.
    FirstIncident,
    /// Version 1: about 300 messages of an order system.
    Payments,
    /// Version 1: about 300 tool calls of an AI agent.
    Agent,
    /// A timeout is not a failure.
    #[default]
    FirstIncidentV2,
    /// A row that a report lacks proves nothing.
    MissingRow,
    /// An idempotency key protects a repeat only while the provider keeps it.
    ExpiredKeys,
    /// An agent's run has several writes, and only some happened.
    AgentV2,
    /// About 300 messages, with a mix of complications.
    PaymentsV2,
}

/// The drills of version 2, in the course's order.
pub const DRILLS: &[DrillId] = &[
    DrillId::FirstIncidentV2,
    DrillId::MissingRow,
    DrillId::ExpiredKeys,
    DrillId::AgentV2,
    DrillId::PaymentsV2,
];

/// The drills of version 1.
pub const VERSION_1_DRILLS: &[DrillId] = &[DrillId::FirstIncident, DrillId::Payments, DrillId::Agent];

impl DrillId {
    /// The drills of every version.
    pub fn all() -> impl Iterator<Item = Self> {
        VERSION_1_DRILLS.iter().chain(DRILLS).copied()
    }

    /// Its name in links and completion codes.
    pub fn name(self) -> &'static str {
        match self {
            Self::FirstIncident => "first-incident",
            Self::Payments => "payments",
            Self::Agent => "agent",
            Self::FirstIncidentV2 => "first-incident-v2",
            Self::MissingRow => "missing-row",
            Self::ExpiredKeys => "expired-keys",
            Self::AgentV2 => "agent-v2",
            Self::PaymentsV2 => "payments-v2",
        }
    }

    /// The drill of this name.
    pub fn parse(name: &str) -> Option<Self> {
        Self::all().find(|drill| drill.name() == name)
    }

    /// The version of its rules, links and completion codes.
    pub fn version(self) -> u32 {
        if self.design().is_some() { 2 } else { 1 }
    }
}

/// One incident, written as `payments-v2-7`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Variant {
    /// The drill.
    pub drill: DrillId,
    /// The seed, which decides the complications and every message.
    pub seed: u32,
}

impl Variant {
    /// A drill's variant of this number.
    pub fn new(drill: DrillId, seed: u32) -> Self {
        Variant { drill, seed }
    }

    /// Reads `DRILL-SEED`.
    pub fn parse(text: &str) -> Option<Self> {
        let (drill, seed) = text.rsplit_once('-')?;
        Some(Variant::new(DrillId::parse(drill)?, machine::number(seed).ok()?))
    }

    /// A variant to play next: the first from `seed` on that shares the fewest complications with this one.
    ///
    /// ```
    /// use incident::{Run, Strategy, Variant};
    /// let complications = |variant| Run::play(variant, Strategy::Reference).debrief().unwrap().complications;
    /// let played = Variant::parse("payments-112").unwrap();
    /// let (old, new) = (complications(played), complications(played.contrasting(183)));
    /// // Every variant of this drill has the bad deploy and the timeouts.
    /// assert_eq!(new.iter().filter(|complication| old.contains(complication)).count(), 2);
    /// ```
    #[must_use]
    pub fn contrasting(self, seed: u32) -> Self {
        const CANDIDATES: u32 = 1_000;
        let played = self.complications();
        let shared = |other: &Variant| other.complications().iter().filter(|it| played.contains(it)).count();
        let candidates = (0..CANDIDATES).map(|offset| Variant::new(self.drill, seed.wrapping_add(offset)));
        candidates.min_by_key(shared).unwrap_or(self)
    }

    fn complications(self) -> Vec<Complication> {
        match self.drill.design() {
            Some(design) => design.draw(&mut crate::generate::dice::Dice::new(self)).1,
            None => crate::version_1::generate::complications_of(self),
        }
    }

    pub(crate) fn scenario(self) -> Scenario {
        match self.drill.design() {
            Some(design) => crate::generate::compose::scenario(self, design),
            None => crate::version_1::generate::scenario(self),
        }
    }
}

impl fmt::Display for Variant {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}-{}", self.drill.name(), self.seed)
    }
}
