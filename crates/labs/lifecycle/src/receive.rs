//! The receive rules: a message is retried until the handler accepts it or its receive budget is exhausted.

use crate::answer::Answer;
use crate::evidence::Evidence;
use crate::gate::Checkpoint;
use crate::life::{Beat, Handler, Life, Mark};
use crate::rules::Rules;
use crate::state::State;

impl Life {
    /// Receives the message once. Applies in READY, where it starts a cycle, and in RETRY.
    ///
    /// If the operation ID or body has changed, the message is HELD and the receive is not counted. The consumer may change
    /// between receives, which is how a transient failure recovers while a poison message keeps failing.
    pub fn receive_once(
        &mut self,
        evidence: &Evidence,
        rules: &Rules,
        emit: &mut (impl FnMut(Beat, Mark) + ?Sized),
    ) -> Answer {
        let begins_cycle = match self.state {
            State::Ready => true,
            State::Retry => false,
            _ => return Answer::Unchanged(self.state.name()),
        };
        if let Some(reason) = self.check_gates(Checkpoint::Receive, evidence, rules, emit) {
            return self.hold(Checkpoint::Receive, reason, emit);
        }
        if begins_cycle {
            self.receives_this_cycle = 0;
            emit(Beat::CycleStarted, Mark::of(self));
        }
        // Only a forced RETRY state can have an exhausted budget. Quarantine the message without counting a receive.
        if self.receives_this_cycle >= rules.policy.receives() {
            return self.move_to(State::Quarantined, emit);
        }
        if self.handle(evidence, emit) == Handler::Accepted {
            return self.move_to(State::Succeeded, emit);
        }
        let retry = self.move_to(State::Retry, emit);
        if self.receives_this_cycle < rules.policy.receives() {
            return retry;
        }
        self.move_to(State::Quarantined, emit)
    }

    /// Runs a whole receive cycle from READY: calls [`Life::receive_once`] until the message is no longer in RETRY.
    ///
    /// It does *not* apply in REDRIVEN, so it cannot be used to bypass the final gates.
    pub fn receive_cycle(
        &mut self,
        evidence: &Evidence,
        rules: &Rules,
        emit: &mut (impl FnMut(Beat, Mark) + ?Sized),
    ) -> Answer {
        if self.state != State::Ready {
            return Answer::Unchanged(self.state.name());
        }
        loop {
            let answer = self.receive_once(evidence, rules, emit);
            if self.state != State::Retry {
                return answer;
            }
        }
    }
}
