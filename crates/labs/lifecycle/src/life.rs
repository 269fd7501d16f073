//! A message's state and counters, and the steps that the receive, redrive and consume rules share.

use crate::answer::Answer;
use crate::evidence::Evidence;
use crate::gate::{Checkpoint, Gate};
use crate::gates::{Verdict, walk};
use crate::reason::HoldReason;
use crate::rules::Rules;
use crate::state::{Hold, State, StateName};
use serde::Serialize;

/// A message's state, creation time and counters. Both the lab's records and the model checker's states contain one, and both
/// update it with the same rules: `receive_once`, `receive_cycle`, `redrive` and `consume`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Life {
    /// The message's current state.
    pub state: State,
    /// The tick at which the message was created. Age counts from here; the course's rules never reset it.
    pub created_at: u32,
    /// The receive count in the current cycle, from 0 to the receive budget.
    pub receives_this_cycle: u32,
    /// The receive count across all cycles. The course's rules never reset it.
    pub total_receives: u32,
    /// The number of redrives so far.
    pub redrives: u32,
}

/// A low-level event emitted by a rule. The lab turns it into an [`Event`](crate::Event).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Beat {
    /// A receive cycle started, which resets the cycle's receive count to 0.
    CycleStarted,
    /// A gate's verdict. Every gate of the checkpoint reports one, even if it was skipped.
    Judged {
        /// The gate's checkpoint.
        at: Checkpoint,
        /// The gate.
        gate: Gate,
        /// The gate's result.
        verdict: Verdict,
    },
    /// The message was delivered to the handler, and the receive was counted.
    Received(Handler),
    /// The message changed state.
    Moved {
        /// The state before.
        from: StateName,
        /// The state after.
        to: StateName,
    },
}

/// The handler's result for one delivery.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Handler {
    /// The handler supports the message's schema version and processed it.
    Accepted,
    /// The handler does not support the message's schema version.
    Rejected,
}

/// A snapshot of a message's state and counters.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Mark {
    /// The message's state.
    pub state: StateName,
    /// The receive count in the current cycle.
    pub receives_this_cycle: u32,
    /// The receive count across all cycles.
    pub total_receives: u32,
    /// The number of redrives so far.
    pub redrives: u32,
    /// The number of messages in the dead-letter queue: 0 or 1.
    pub quarantine_depth: u32,
}

impl Mark {
    /// Takes a snapshot of `life`.
    pub fn of(life: &Life) -> Self {
        Mark {
            state: life.state.name(),
            receives_this_cycle: life.receives_this_cycle,
            total_receives: life.total_receives,
            redrives: life.redrives,
            quarantine_depth: u32::from(life.state == State::Quarantined),
        }
    }
}

impl Life {
    /// Creates a READY message with all counters at 0.
    pub fn new(created_at: u32) -> Self {
        Life { state: State::Ready, created_at, receives_this_cycle: 0, total_receives: 0, redrives: 0 }
    }

    /// Returns the age in ticks at time `now`. Negative if `now` is before the creation time.
    pub fn age(&self, now: u32) -> i64 {
        i64::from(now) - i64::from(self.created_at)
    }

    /// Evaluates the gates of checkpoint `at` and emits each verdict. Returns the reason code if a gate refuses.
    pub(crate) fn check_gates(
        &self,
        at: Checkpoint,
        evidence: &Evidence,
        rules: &Rules,
        emit: &mut (impl FnMut(Beat, Mark) + ?Sized),
    ) -> Option<HoldReason> {
        let stopped = walk(at.gates(), rules.off(at), evidence, |gate, verdict| {
            emit(Beat::Judged { at, gate, verdict }, Mark::of(self));
        });
        stopped.map(Gate::reason)
    }

    /// Delivers the message to the handler, which accepts it if the schema is supported. The receive is counted either way.
    pub(crate) fn handle(
        &mut self,
        evidence: &Evidence,
        emit: &mut (impl FnMut(Beat, Mark) + ?Sized),
    ) -> Handler {
        self.receives_this_cycle = self.receives_this_cycle.saturating_add(1);
        self.total_receives = self.total_receives.saturating_add(1);
        let handler = if Gate::Schema.passes(evidence) { Handler::Accepted } else { Handler::Rejected };
        emit(Beat::Received(handler), Mark::of(self));
        handler
    }

    /// Moves the message to HELD without changing any counter.
    pub(crate) fn hold(
        &mut self,
        at: Checkpoint,
        reason: HoldReason,
        emit: &mut (impl FnMut(Beat, Mark) + ?Sized),
    ) -> Answer {
        self.move_to(State::Held(Hold::Stopped { at, reason }), emit);
        Answer::Held { at, reason }
    }

    /// Sets the state and emits the transition.
    pub(crate) fn move_to(&mut self, state: State, emit: &mut (impl FnMut(Beat, Mark) + ?Sized)) -> Answer {
        let from = self.state.name();
        self.state = state;
        let to = self.state.name();
        // Staying in the same state (RETRY, or HELD with a new reason) is not a transition.
        if from != to {
            emit(Beat::Moved { from, to }, Mark::of(self));
        }
        Answer::Moved(to)
    }
}
