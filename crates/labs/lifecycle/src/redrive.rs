//! The redrive rule: a quarantined message gets one more attempt if it passes eight gates.

use crate::answer::Answer;
use crate::evidence::Evidence;
use crate::gate::Checkpoint;
use crate::life::{Beat, Life, Mark};
use crate::rules::{Rules, Variant};
use crate::state::State;

impl Life {
    /// Evaluates the redrive gates that are switched on. If all pass, it counts the redrive, resets the cycle's receive count and
    /// moves to REDRIVEN. Otherwise the message is HELD with the first failing gate's reason, and no counter changes.
    ///
    /// Under the course's rules a redrive never changes the total receive count, operation ID, body or creation time.
    /// `now` is used only by [`Variant::ResetsAge`].
    pub fn redrive(
        &mut self,
        evidence: &Evidence,
        now: u32,
        rules: &Rules,
        emit: &mut (impl FnMut(Beat, Mark) + ?Sized),
    ) -> Answer {
        if let Some(reason) = self.check_gates(Checkpoint::Redrive, evidence, rules, emit) {
            return self.hold(Checkpoint::Redrive, reason, emit);
        }
        self.redrives = self.redrives.saturating_add(1);
        self.receives_this_cycle = 0;
        if rules.has(Variant::ResetsAge) {
            self.created_at = now;
        }
        if rules.has(Variant::ResetsTotal) {
            self.total_receives = 0;
        }
        self.move_to(State::Redriven, emit)
    }
}
