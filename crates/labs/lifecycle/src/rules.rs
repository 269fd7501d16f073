//! The configurable rules: the policy, gates that are switched off, and variants that the course forbids.

use crate::gate::{Checkpoint, Gate, GateSet};
use crate::policy::Policy;
use serde::Serialize;

/// The rules of one lab. The default is the course's: its policy, all gates on and no variants.
///
/// Any other value is an experiment that shows what a gate or rule is for, and the UI must label it as one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Rules {
    /// The budgets and the time to live.
    pub policy: Policy,
    /// The redrive gates that are switched off.
    pub redrive_off: GateSet,
    /// The final gates that are switched off.
    pub consume_off: GateSet,
    /// The variants that are switched on.
    pub variants: VariantSet,
}

impl Rules {
    /// Returns the course's rules with a different policy.
    pub fn with(policy: Policy) -> Self {
        Rules { policy, ..Rules::default() }
    }

    /// Returns the gates that are switched off at a checkpoint.
    pub fn off(&self, at: Checkpoint) -> GateSet {
        match at {
            Checkpoint::Receive => GateSet::NONE,
            Checkpoint::Redrive => self.redrive_off,
            // This variant skips the Schema gate, so that the handler itself can reject the message.
            Checkpoint::Consume if self.has(Variant::ConsumeReturns) => self.consume_off.with(Gate::Schema),
            Checkpoint::Consume => self.consume_off,
        }
    }

    /// Whether any gate is off or any variant is on. A different policy alone does not count.
    pub fn altered(&self) -> bool {
        *self != Rules::with(self.policy)
    }

    /// Whether a variant is switched on.
    pub fn has(&self, variant: Variant) -> bool {
        self.variants.0 >> variant as u8 & 1 == 1
    }
}

/// A rule change that the course forbids. The lab offers it to show what goes wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Variant {
    /// A redrive resets the message's age.
    ResetsAge,
    /// A redrive resets the total receive count.
    ResetsTotal,
    /// A redrive replaces the stored body with the candidate body, if there is one.
    EditsBody,
    /// A consume skips the Schema gate, and a message that the handler rejects returns to QUARANTINED.
    ConsumeReturns,
}

impl Variant {
    /// All variants.
    pub const ALL: [Variant; 4] =
        [Variant::ResetsAge, Variant::ResetsTotal, Variant::EditsBody, Variant::ConsumeReturns];
}

/// A set of rule variants.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct VariantSet(u8);

impl FromIterator<Variant> for VariantSet {
    fn from_iter<I: IntoIterator<Item = Variant>>(variants: I) -> Self {
        VariantSet(variants.into_iter().fold(0, |set, variant| set | 1 << variant as u8))
    }
}
