//! A worker's operations: start, write the marker, perform a step, record its result, or replay it from the history.

use super::process::{MAX_TRIES, Step, Task};
use super::run::{Answer, Refusal, Workflow};
use super::variant::Claim;
use super::world::{Durable, EFFECTS, MAX_FAULTS, Move, Reply, State, Which, Worker};

impl Workflow {
    /// Starts a worker, or returns the reason why none can start.
    pub(super) fn poll(&self, state: &mut State) -> Answer {
        let Some(step) = self.variant.process.step(state.durable.place) else {
            return Answer::Refused(Refusal::Ended);
        };
        let is_replayed = self.variant.is_replayed();
        // With a lease, a second worker can start only after the lease expires, and that expiry already counted as the overlap.
        let is_overlap = !state.volatile.is_idle() && self.variant.claim != Claim::Lease;
        let waits = step.task == Task::AwaitSignature && state.durable.reply == Reply::None;
        let free = Which::BOTH.into_iter().find(|&which| state.volatile.workers[which as usize].is_none());
        let refusal = match free {
            _ if state.durable.is_unfit => Refusal::Unfit,
            _ if state.durable.claimed_by.is_some() => Refusal::Claimed,
            _ if waits && !is_replayed => Refusal::Waiting,
            None => Refusal::NoneFree,
            Some(_) if is_overlap && state.overlaps >= MAX_FAULTS => Refusal::Enough,
            Some(which) => {
                state.overlaps += u8::from(is_overlap);
                if self.variant.claim == Claim::Lease {
                    state.durable.claimed_by = Some(which);
                }
                let is_marked = matches!(self.variant.claim, Claim::Mark { .. });
                let next = if is_marked { Move::Mark } else { Move::Act };
                // A durable workflow always replays from its first line.
                let place = if is_replayed { 0 } else { state.durable.place };
                state.volatile.workers[which as usize] = Some(Worker { place, next, is_refused: false });
                return Answer::Began(step.task);
            }
        };
        Answer::Refused(refusal)
    }

    /// Performs a worker's next operation. With `is_refused`, the external system rejects the step's call.
    pub(super) fn advance(&self, state: &mut State, which: Which, is_refused: bool) -> Answer {
        let worker = state.volatile.workers[which as usize];
        let step = |worker: Worker| Some((worker, self.variant.process.step(worker.place)?));
        let Some((worker, step)) = worker.and_then(step) else { return Answer::Refused(Refusal::Idle) };
        let is_replaying = self.is_replaying(state, worker);
        if is_refused && (worker.next != Move::Act || step.tries == 0 || is_replaying) {
            return Answer::Refused(Refusal::CannotFail);
        }
        match worker.next {
            Move::Mark => {
                // One column holds both the step and the in-progress marker, so marking overwrites the step.
                state.durable.place = worker.place;
                state.durable.claimed_by = Some(which);
                state.volatile.workers[which as usize] = Some(Worker { next: Move::Act, ..worker });
                Answer::Marked(step.task)
            }
            Move::Act if is_replaying => self.replay(state, which, worker.place, step.task),
            Move::Act => {
                if step.task == Task::AwaitSignature && state.durable.reply == Reply::None {
                    return Answer::Refused(Refusal::Waiting);
                }
                let answer = act(state, step, is_refused);
                let is_refused = match answer {
                    Answer::Refused(_) => return answer,
                    Answer::Known(task) => effect(task).is_some_and(|at| state.outside.is_refused[at]),
                    _ => answer == Answer::Failed(step.task),
                };
                state.volatile.workers[which as usize] =
                    Some(Worker { next: Move::Write, is_refused, ..worker });
                answer
            }
            Move::Write => self.write(state, which, worker, step),
        }
    }

    /// Whether a worker's next operation is replayed from the history.
    pub(super) fn is_replaying(&self, state: &State, worker: Worker) -> bool {
        self.variant.is_replayed() && worker.next == Move::Act && worker.place != state.durable.place
    }

    /// Replays one step from the history, and detects nondeterminism.
    fn replay(&self, state: &mut State, which: Which, place: u8, task: Task) -> Answer {
        let kept = &mut state.durable;
        let reads_clock = self.variant.reads_clock() && !kept.is_corrected;
        if reads_clock && task == Task::ReserveMoney && kept.was_open && state.is_closed {
            kept.is_unfit = true;
            if kept.claimed_by == Some(which) {
                kept.claimed_by = None;
            }
            state.volatile.workers[which as usize] = None;
            return Answer::NonDeterministic(task);
        }
        let place = self.variant.process.after(place, self.has_failed(kept, place));
        let is_over = self.variant.process.step(place).is_none();
        state.volatile.workers[which as usize] =
            (!is_over).then_some(Worker { place, next: Move::Act, is_refused: false });
        Answer::Replayed(task)
    }

    /// Whether the step at `place` failed permanently: it timed out or used up its attempts.
    pub(crate) fn has_failed(&self, kept: &Durable, place: u8) -> bool {
        let at = usize::from(place);
        self.variant.process.steps.get(at).is_some_and(|step| {
            let is_expired = step.task == Task::AwaitSignature && kept.reply == Reply::Expired;
            is_expired || (step.tries > 0 && kept.failures[at] >= step.tries.min(MAX_TRIES))
        })
    }

    fn write(&self, state: &mut State, which: Which, worker: Worker, step: Step) -> Answer {
        let kept = &mut state.durable;
        state.volatile.workers[which as usize] = None;
        let is_mine = self.variant.claim != Claim::Lease || kept.claimed_by == Some(which);
        if self.variant.is_guarded && !(is_mine && kept.place == worker.place) {
            return Answer::Superseded(step.task);
        }
        if worker.is_refused
            && step.tries > 0
            && let Some(failures) = kept.failures.get_mut(usize::from(worker.place))
        {
            *failures = failures.saturating_add(1).min(MAX_TRIES);
        }
        let has_failed = worker.is_refused && self.has_failed(kept, worker.place);
        let is_tried_again = worker.is_refused && !has_failed;
        kept.place =
            if is_tried_again { worker.place } else { self.variant.process.after(worker.place, has_failed) };
        kept.claimed_by = None;
        if self.variant.is_replayed() {
            // Closing time would have expired the lease, so `is_closed` still has the value that the code branched on.
            kept.was_open |=
                self.variant.reads_clock() && step.task == Task::ReserveMoney && !state.is_closed;
            if self.variant.process.step(kept.place).is_some() {
                kept.claimed_by = (self.variant.claim == Claim::Lease).then_some(which);
                state.volatile.workers[which as usize] =
                    Some(Worker { place: kept.place, next: Move::Act, is_refused: false });
            }
        }
        Answer::Wrote(step.task)
    }
}

/// A task's index in `EFFECTS`; `None` for a task with no side effect.
pub(crate) fn effect(task: Task) -> Option<usize> {
    EFFECTS.iter().position(|effect| *effect == task)
}

/// Performs a step's call to the external system, which rejects it if `is_refused` is set.
fn act(state: &mut State, step: Step, is_refused: bool) -> Answer {
    let task = step.task;
    let Some(at) = effect(task) else {
        let is_expired = task == Task::AwaitSignature && state.durable.reply == Reply::Expired;
        return if is_refused || is_expired { Answer::Failed(task) } else { Answer::Did(task) };
    };
    let (times, refused) = (&mut state.outside.times[at], &mut state.outside.is_refused[at]);
    let is_known = step.is_keyed && (*times > 0 || *refused);
    match (is_known, is_refused) {
        (true, true) => Answer::Refused(Refusal::CannotFail),
        (true, false) => Answer::Known(task),
        (false, true) => {
            // A rejection is stored too, so a retry with the same idempotency key gets it again.
            *refused = step.is_keyed;
            Answer::Failed(task)
        }
        (false, false) => {
            *times = times.saturating_add(1).min(2);
            Answer::Did(task)
        }
    }
}
