//! Numbers the model's marks (such as a violated invariant or a refusing gate) and its edge kinds for the model checker.

use super::invariant::Invariant;
use crate::action::Move;
use crate::answer::Answer;
use crate::gate::{Checkpoint, FINAL_GATES, Gate, RECEIVE_GATES, REDRIVE_GATES};
use crate::state::StateName;

/// A property of a step that the model checker searches for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Finding {
    /// The step violates this invariant.
    Broken(Invariant),
    /// This gate refuses the message at this checkpoint.
    Decided(Checkpoint, Gate),
    /// A gate that is off would have refused the message.
    Missed,
    /// A gate that is off would have refused the message, and no other gate at that checkpoint did.
    Slipped,
    /// This gate refuses a message that a switched-off gate would have refused. Either both gates are at this checkpoint, or this
    /// is a final gate with the same reason code as a switched-off redrive gate.
    Caught(Checkpoint, Gate),
    /// The handler rejects a message that passed the final gates.
    RejectedAtConsume,
}

const INVARIANTS: usize = Invariant::ALL.len();
const GATES: usize = RECEIVE_GATES.len() + REDRIVE_GATES.len() + FINAL_GATES.len();
const DECIDED: usize = INVARIANTS;
const CAUGHT: usize = DECIDED + GATES;
const MISSED: usize = CAUGHT + GATES;
const SLIPPED: usize = MISSED + 1;
const REJECTED: usize = SLIPPED + 1;

/// Returns a gate's index among the gates of all checkpoints.
fn gate_index(at: Checkpoint, gate: Gate) -> usize {
    let before = match at {
        Checkpoint::Receive => 0,
        Checkpoint::Redrive => RECEIVE_GATES.len(),
        Checkpoint::Consume => RECEIVE_GATES.len() + REDRIVE_GATES.len(),
    };
    before + at.gates().iter().position(|other| *other == gate).unwrap_or_default()
}

impl Finding {
    /// Returns this finding's mark number in the model.
    pub fn mark(self) -> usize {
        match self {
            Finding::Broken(invariant) => invariant as usize,
            Finding::Decided(at, gate) => DECIDED + gate_index(at, gate),
            Finding::Caught(at, gate) => CAUGHT + gate_index(at, gate),
            Finding::Missed => MISSED,
            Finding::Slipped => SLIPPED,
            Finding::RejectedAtConsume => REJECTED,
        }
    }

    pub(super) fn bit(self) -> u64 {
        1 << self.mark()
    }
}

/// The number of distinct outcomes: one per target state, one for "unchanged" and one per reason code.
const ANSWERS: usize = StateName::ALL.len() + 1 + REDRIVE_GATES.len();

/// The number of marks: the bit positions that findings can occupy.
pub(super) const MARKS: usize = REJECTED + 1;

/// The number of edge kinds: combinations of a source state, a move and an outcome.
pub(super) const EDGES: usize = StateName::ALL.len() * Move::ALL.len() * ANSWERS;

/// Returns the number of the edge kind for a move from a state with a given outcome.
pub fn edge(from: StateName, of: Move, answer: Answer) -> usize {
    let answer = match answer {
        Answer::Moved(to) => to as usize,
        Answer::Unchanged(_) | Answer::Holding | Answer::Turned | Answer::Refused(_) => StateName::ALL.len(),
        Answer::Held { reason, .. } => StateName::ALL.len() + 1 + reason as usize,
    };
    (from as usize * Move::ALL.len() + of as usize) * ANSWERS + answer
}
