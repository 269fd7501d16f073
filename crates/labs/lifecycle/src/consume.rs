//! The consume rule: a redriven message must pass the final gates before it reaches the handler.

use crate::answer::Answer;
use crate::evidence::Evidence;
use crate::gate::Checkpoint;
use crate::life::{Beat, Handler, Life, Mark};
use crate::reason::HoldReason;
use crate::rules::{Rules, Variant};
use crate::state::State;

impl Life {
    /// Consumes a REDRIVEN message. The final gates recheck everything that may have changed since the redrive. The last one
    /// is the handler's own schema check, so the handler accepts any message that passes them all.
    pub fn consume(
        &mut self,
        evidence: &Evidence,
        rules: &Rules,
        emit: &mut (impl FnMut(Beat, Mark) + ?Sized),
    ) -> Answer {
        if self.state != State::Redriven {
            return Answer::Unchanged(self.state.name());
        }
        if let Some(reason) = self.check_gates(Checkpoint::Consume, evidence, rules, emit) {
            return self.hold(Checkpoint::Consume, reason, emit);
        }
        match self.handle(evidence, emit) {
            Handler::Accepted => self.move_to(State::Succeeded, emit),
            // The handler can reject a message here only if the Schema gate is off.
            Handler::Rejected if rules.has(Variant::ConsumeReturns) => self.move_to(State::Quarantined, emit),
            Handler::Rejected => self.hold(Checkpoint::Consume, HoldReason::Unfixed, emit),
        }
    }
}
