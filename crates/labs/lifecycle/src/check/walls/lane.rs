//! The faults that can affect a message, and the column of the 3D view that each combination of faults maps to.

use crate::gate::{Gate, GateSet};
use serde::{Deserialize, Serialize};

/// The gates that detect a reversible fault. The Age gate is excluded, because age only increases.
pub const FAULTS: [Gate; 4] = [Gate::Body, Gate::Identity, Gate::Schema, Gate::KnownEffect];

/// Iterates over all 16 fault combinations. Each is the subset of [`FAULTS`] that would refuse the message.
pub fn worlds() -> impl Iterator<Item = GateSet> + Clone {
    (0..1 << FAULTS.len()).map(|bits: u32| {
        (0..).zip(FAULTS).filter(|(place, _)| bits >> place & 1 == 1).map(|(_, gate)| gate).collect()
    })
}

/// A column of the 3D view, selected by the message's faults. Ordered from the far side to the near side.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Lane {
    /// The only fault is a changed body.
    BodyChanged,
    /// The only fault is a changed operation ID.
    IdChanged,
    /// The only fault is a schema that the consumer does not support.
    WrongSchema,
    /// There is no fault.
    Well,
    /// The only fault is an unknown side effect.
    EffectUnknown,
    /// There is more than one fault.
    Several,
}

impl Lane {
    /// All columns, in order.
    pub const ALL: [Lane; 6] = [
        Lane::BodyChanged,
        Lane::IdChanged,
        Lane::WrongSchema,
        Lane::Well,
        Lane::EffectUnknown,
        Lane::Several,
    ];

    /// Returns the column for a set of faults.
    pub fn of(wrong: GateSet) -> Self {
        let mut wrong = FAULTS.into_iter().filter(|gate| wrong.has(*gate));
        match (wrong.next(), wrong.next()) {
            (None, _) => Lane::Well,
            (Some(_), Some(_)) => Lane::Several,
            (Some(Gate::Body), None) => Lane::BodyChanged,
            (Some(Gate::Identity), None) => Lane::IdChanged,
            (Some(Gate::KnownEffect), None) => Lane::EffectUnknown,
            (Some(_), None) => Lane::WrongSchema,
        }
    }
}
