//! The progress of each gate, from the calls that the course refuses at it.

use super::report::Outcome;
use super::world::{Call, State};
use lifecycle::StateName;
use serde::Serialize;
use std::collections::BTreeSet;

const RECEIVE_CYCLE: &str = "receive_cycle";
const REDRIVE: &str = "redrive";
const CONSUME: &str = "consume";
const IDENTITY: &str = "operation_id_changed";
const BODY: &str = "body_changed";

/// Each function's gates, in the order of the instructions.
const GATES: [(&str, &[&str]); 3] = [
    (RECEIVE_CYCLE, &[IDENTITY, BODY]),
    (
        REDRIVE,
        &[
            "not_quarantined",
            "approval_required",
            "unfixed",
            "unknown_effect",
            "expired",
            IDENTITY,
            BODY,
            "replay_limit",
        ],
    ),
    (CONSUME, &["unknown_effect", "expired", IDENTITY, BODY, "unfixed"]),
];

/// What the answered calls show about a gate. A later variant takes precedence.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeGateStatus"))]
#[serde(rename_all = "snake_case")]
pub enum GateStatus {
    /// No call that had to be refused at this gate got that far.
    NotReached,
    /// Every call that the course refuses at this gate had the course's result.
    Works,
    /// Such a call was held, but with another reason or other fields.
    WrongResult,
    /// A call that the course accepts was held with this gate's reason.
    TooStrict,
    /// Such a call was not held.
    LetsThrough,
}

/// The result for one gate of one function.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CodeGateResult"))]
pub struct GateResult {
    /// `receive_cycle`, `redrive` or `consume`.
    pub function: &'static str,
    /// The reason code with which the gate holds a message.
    pub reason: &'static str,
    /// Whether it works.
    pub status: GateStatus,
}

/// What the calls so far show about every gate. Gates are identified by their position in `results`.
#[derive(Debug)]
pub(super) struct Gates {
    results: Vec<GateResult>,
    /// The gates whose reason was given for a call that the course accepts.
    too_strict: BTreeSet<usize>,
    /// Each gate that should have held a call, with the earlier gate whose reason was given instead.
    preempted: BTreeSet<(usize, usize)>,
}

impl Gates {
    pub(super) fn new() -> Self {
        let status = GateStatus::NotReached;
        let results = GATES.iter().flat_map(|&(function, reasons)| {
            reasons.iter().map(move |&reason| GateResult { function, reason, status })
        });
        Self { results: results.collect(), too_strict: BTreeSet::new(), preempted: BTreeSet::new() }
    }

    /// Updates the gate that a call is evidence about, if there is one.
    pub(super) fn observe(
        &mut self,
        (from, call): (&State, Call),
        expected: &Outcome,
        actual: &Outcome,
        differs: bool,
    ) {
        let function = match call {
            Call::ReceiveCycle => RECEIVE_CYCLE,
            Call::Redrive { .. } => REDRIVE,
            Call::Consume => CONSUME,
            Call::Create => return,
        };
        // Outside its own state, only a redrive refuses.
        if function != REDRIVE && !call.starts_from(from.name()) {
            return;
        }
        let find =
            |reason| self.results.iter().position(|gate| (gate.function, gate.reason) == (function, reason));
        let given = reason_of(actual).and_then(find);
        // The course's receive cycle gives no reason.
        let changed = if from.environment.other_id { IDENTITY } else { BODY };
        let due = is_held(expected).then(|| find(reason_of(expected).unwrap_or(changed)));
        let (gate, status) = match (due, given) {
            (None, None) | (Some(None), _) => return,
            (None, Some(given)) => {
                self.too_strict.insert(given);
                (given, GateStatus::TooStrict)
            }
            (Some(Some(due)), _) if !differs => (due, GateStatus::Works),
            (Some(Some(due)), Some(given)) if given < due => {
                self.preempted.insert((due, given));
                return;
            }
            (Some(Some(due)), _) if is_refusal(actual) => (due, GateStatus::WrongResult),
            (Some(Some(due)), _) => (due, GateStatus::LetsThrough),
        };
        self.results[gate].status = self.results[gate].status.max(status);
    }

    /// A call that an earlier, too strict gate refused never reached its own. Otherwise that gate gave the wrong reason.
    pub(super) fn results(&self) -> Vec<GateResult> {
        let mut results = self.results.clone();
        for &(gate, _) in self.preempted.iter().filter(|(_, earlier)| !self.too_strict.contains(earlier)) {
            results[gate].status = results[gate].status.max(GateStatus::WrongResult);
        }
        results
    }
}

pub(super) fn is_refusal(outcome: &Outcome) -> bool {
    is_held(outcome) || reason_of(outcome).is_some()
}

fn is_held(outcome: &Outcome) -> bool {
    StateName::from_code(&outcome.record.state) == Some(StateName::Held)
}

fn reason_of(outcome: &Outcome) -> Option<&str> {
    outcome.answer.as_deref()?.strip_prefix("HELD:")
}
