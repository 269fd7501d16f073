//! The rule of each gate. Gates are evaluated in order, and the first one that does not pass refuses the message.

use crate::evidence::{Evidence, Fact};
use crate::gate::{Gate, GateSet};
use crate::state::StateName;
use serde::Serialize;

impl Gate {
    /// Evaluates the gate's condition: true, false, or unknown if the evidence is incomplete.
    ///
    /// ```
    /// use lifecycle::{Fact, Gate, Lifecycle};
    /// use machine::Machine;
    /// let lab = Lifecycle::course();
    /// let mut evidence = lab.initial().evidence(lab.rules.policy);
    /// evidence.age = Fact::Known(11);
    /// assert_eq!(Gate::Age.holds(&evidence), Fact::Known(true));
    /// evidence.age = Fact::Known(12);
    /// assert_eq!(Gate::Age.holds(&evidence), Fact::Known(false));
    /// ```
    pub fn holds(self, evidence: &Evidence) -> Fact<bool> {
        match self {
            Gate::Quarantined => evidence.state.is(&StateName::Quarantined),
            Gate::Approval => evidence.approved,
            Gate::Remediation => evidence.remediation_fixed.and(evidence.schema_supported),
            Gate::KnownEffect => evidence.effect_known,
            Gate::Age => evidence.age.is_below(evidence.ttl),
            Gate::Identity => evidence.operation_id_intact,
            Gate::Body => match evidence.candidate_intact {
                None => evidence.body_intact,
                Some(candidate_intact) => evidence.body_intact.and(candidate_intact),
            },
            Gate::RedriveBudget => evidence.redrives.is_below(evidence.redrive_budget),
            Gate::Schema => evidence.schema_supported,
        }
    }

    /// Whether the gate lets the message through. Gates fail closed: an unknown condition does not pass.
    pub fn passes(self, evidence: &Evidence) -> bool {
        self.holds(evidence) == Fact::Known(true)
    }
}

/// The result of one gate when its checkpoint is evaluated.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// The gate's condition is known to be true.
    Passed,
    /// This is the first gate whose condition is false or unknown, so it refuses the message.
    Stopped,
    /// The gate was not evaluated, because an earlier gate refused.
    NotReached,
    /// The gate is switched off, as an experiment.
    Off,
}

/// Evaluates `gates` in order, skipping those in `off`, and passes each verdict to `emit`. Returns the gate that refused, if any.
pub fn walk(
    gates: &[Gate],
    off: GateSet,
    evidence: &Evidence,
    mut emit: impl FnMut(Gate, Verdict),
) -> Option<Gate> {
    let mut stopped = None;
    for &gate in gates {
        let verdict = if off.has(gate) {
            Verdict::Off
        } else if stopped.is_some() {
            Verdict::NotReached
        } else if gate.passes(evidence) {
            Verdict::Passed
        } else {
            stopped = Some(gate);
            Verdict::Stopped
        };
        emit(gate, verdict);
    }
    stopped
}
