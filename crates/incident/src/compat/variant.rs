//! The three drills of version 1, and the seeded variants of each.

use crate::v2;
use serde::{Deserialize, Serialize};
use std::fmt;

/// An incident to practice on.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Drill {
    /// 40 messages, a bad deploy and timeouts.
    #[default]
    FirstIncident,
    /// About 300 messages of an order system.
    Payments,
    /// About 300 tool calls of an AI agent.
    Agent,
}

impl Drill {
    /// Every drill of version 1.
    pub const ALL: &[Drill] = &[Drill::FirstIncident, Drill::Payments, Drill::Agent];

    /// Its name in links and completion codes.
    pub fn name(self) -> &'static str {
        self.id().name()
    }

    fn id(self) -> v2::DrillId {
        match self {
            Drill::FirstIncident => v2::DrillId::FirstIncident,
            Drill::Payments => v2::DrillId::Payments,
            Drill::Agent => v2::DrillId::Agent,
        }
    }

    /// The drill of this name.
    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|drill| drill.name() == name)
    }
}

/// One incident, written as `payments-7`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Variant {
    /// The drill.
    pub drill: Drill,
    /// The seed, which decides the complications and every message.
    pub seed: u32,
}

impl Variant {
    /// A drill's variant of this number.
    pub fn new(drill: Drill, seed: u32) -> Self {
        Variant { drill, seed }
    }

    /// A variant to play next: the first from `seed` on that shares only the bad deploy and the timeouts with this one.
    ///
    /// ```
    /// use incident::{Strategy, Variant};
    /// let complications = |variant| Strategy::Reference.play(variant).debrief().unwrap().complications;
    /// let played = Variant::parse("payments-112").unwrap();
    /// let (old, new) = (complications(played), complications(played.contrasting(183)));
    /// assert_eq!(new.iter().filter(|complication| old.contains(complication)).count(), 2);
    /// ```
    #[must_use]
    pub fn contrasting(self, seed: u32) -> Self {
        Variant::new(self.drill, self.to_v2().contrasting(seed).seed)
    }

    /// Reads `DRILL-SEED`.
    pub fn parse(text: &str) -> Option<Self> {
        Self::from_v2(v2::Variant::parse(text)?)
    }

    pub(crate) fn to_v2(self) -> v2::Variant {
        v2::Variant::new(self.drill.id(), self.seed)
    }

    pub(crate) fn from_v2(variant: v2::Variant) -> Option<Self> {
        Some(Variant::new(Drill::parse(variant.drill.name())?, variant.seed))
    }
}

impl fmt::Display for Variant {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_v2().fmt(formatter)
    }
}
