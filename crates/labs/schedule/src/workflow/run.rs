//! The state machine of the workflow lab: the workers' actions, and the faults that interrupt them.

use super::process::Task;
use super::variant::{Claim, Variant};
use super::world::{MAX_FAULTS, Reply, State, Volatile, Which};
use machine::Machine;
use serde::Serialize;

/// An action of a worker or of the environment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    /// Starts a worker: the cron job is triggered, or the engine dispatches the workflow.
    Poll,
    /// The worker performs its next operation.
    Step(Which),
    /// The worker makes its step's call, and the external system rejects it.
    Refuse(Which),
    /// All workers crash.
    Crash,
    /// Enough time passes for a lease to expire, a reaper to reset a stale in-progress marker, and the bank's closing time to
    /// pass.
    Lapse,
    /// The customer signs.
    Sign,
    /// The signature timer fires.
    Ring,
    /// An operator unblocks a stuck run by fixing the code or resetting the in-progress marker.
    Fix,
}

/// The result of an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// A worker started. The task is the process's next step.
    Began(Task),
    /// The in-progress marker was written.
    Marked(Task),
    /// The step was performed, but its result is not recorded yet.
    Did(Task),
    /// Deduplicated: the external system recognized the idempotency key and returned its first response.
    Known(Task),
    /// The step was rejected or timed out.
    Failed(Task),
    /// The step's result was recorded.
    Wrote(Task),
    /// The step was replayed from the history, with no side effect.
    Replayed(Task),
    /// The conditional write failed because the process had moved on or the claim was lost. The worker stops.
    Superseded(Task),
    /// The replayed code diverged from the history, so the engine stopped it.
    NonDeterministic(Task),
    /// The workers crashed and lost their in-memory state.
    Crashed,
    /// Time passed.
    Lapsed,
    /// The customer signed.
    Signed,
    /// The timer fired.
    Rang,
    /// The code was fixed, or the in-progress marker was reset.
    #[serde(rename = "mended")]
    Fixed,
    /// The action was rejected, and the state is unchanged.
    Refused(Refusal),
}

/// Why an action was rejected.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The process has ended.
    Ended,
    /// Another worker has marked or claimed the loan.
    Claimed,
    /// The code does not match the history, so every new worker would fail on the same line.
    Unfit,
    /// The process is waiting for the signature.
    Waiting,
    /// Both workers are already active.
    NoneFree,
    /// The worker is not active.
    Idle,
    /// The next operation cannot be rejected: it is not a call that can fail, or its idempotency key already has a response.
    CannotFail,
    /// Letting time pass would change nothing.
    NothingLapses,
    /// The process is not waiting for this signature or timer.
    NotAwaited,
    /// The run is not stuck.
    #[serde(rename = "nothing_to_mend")]
    NothingToFix,
    /// The run has reached the limit on crashes or overlaps.
    Enough,
}

/// The state machine that runs a variant one action at a time.
///
/// ```
/// use machine::Machine as _;
/// use schedule::workflow::{Action, Answer, Refusal, Which, Workflow};
/// // The worker writes the in-progress marker and crashes. No poll picks up the row again, and nothing resets the marker.
/// let lab = Workflow::named("status-before").unwrap();
/// let mut state = lab.initial();
/// for action in [Action::Poll, Action::Step(Which::First), Action::Crash] {
///     state = lab.apply(&state, &action).state;
/// }
/// assert_eq!(lab.apply(&state, &Action::Poll).answer, Answer::Refused(Refusal::Claimed));
/// assert_eq!(lab.apply(&state, &Action::Lapse).answer, Answer::Refused(Refusal::NothingLapses));
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Workflow {
    /// The design that runs the process.
    pub variant: Variant,
}

/// Every action, in the order used by `actions` and by the model checker. The model checker omits the last one, `Fix`.
pub(crate) const ACTIONS: [Action; 10] = [
    Action::Poll,
    Action::Step(Which::First),
    Action::Step(Which::Second),
    Action::Refuse(Which::First),
    Action::Refuse(Which::Second),
    Action::Sign,
    Action::Ring,
    Action::Lapse,
    Action::Crash,
    Action::Fix,
];

impl Workflow {
    fn lapse(&self, state: &mut State) -> Answer {
        let closes = self.variant.reads_clock() && !state.is_closed;
        let frees = state.durable.claimed_by.is_some()
            && matches!(self.variant.claim, Claim::Lease | Claim::Mark { is_reaped: true });
        if !closes && !frees {
            return Answer::Refused(Refusal::NothingLapses);
        }
        if !state.volatile.is_idle() {
            if state.overlaps >= MAX_FAULTS {
                return Answer::Refused(Refusal::Enough);
            }
            state.overlaps += 1;
        }
        state.is_closed |= closes;
        if frees {
            state.durable.claimed_by = None;
        }
        Answer::Lapsed
    }

    fn reply(&self, state: &mut State, reply: Reply) -> Answer {
        let kept = &mut state.durable;
        let awaits = self.variant.process.step(kept.place).is_some_and(|step| {
            step.task == Task::AwaitSignature && (reply == Reply::Signed || step.has_timer)
        });
        if !awaits || kept.reply != Reply::None {
            return Answer::Refused(Refusal::NotAwaited);
        }
        kept.reply = reply;
        if self.variant.is_replayed() {
            // An engine records the event and advances immediately. A status row advances only at the next poll.
            kept.place = self.variant.process.after(kept.place, reply == Reply::Expired);
        }
        if reply == Reply::Signed { Answer::Signed } else { Answer::Rang }
    }

    fn perform(&self, state: &mut State, action: Action) -> Answer {
        match action {
            Action::Poll => self.poll(state),
            Action::Step(which) => self.advance(state, which, false),
            Action::Refuse(which) => self.advance(state, which, true),
            Action::Crash if state.volatile.is_idle() => Answer::Refused(Refusal::Idle),
            Action::Crash if state.crashes >= MAX_FAULTS => Answer::Refused(Refusal::Enough),
            Action::Crash => {
                state.crashes += 1;
                state.volatile = Volatile::default();
                Answer::Crashed
            }
            Action::Lapse => self.lapse(state),
            Action::Sign => self.reply(state, Reply::Signed),
            Action::Ring => self.reply(state, Reply::Expired),
            Action::Fix if !self.is_stuck(state) => Answer::Refused(Refusal::NothingToFix),
            Action::Fix => {
                let kept = &mut state.durable;
                kept.is_corrected |= kept.is_unfit;
                kept.is_unfit = false;
                kept.claimed_by = None;
                Answer::Fixed
            }
        }
    }
}

impl Machine for Workflow {
    type State = State;
    type Action = Action;
    type Answer = Answer;
    type Event = Answer;

    fn initial(&self) -> State {
        State::default()
    }

    fn actions(&self, state: &State) -> Vec<Action> {
        ACTIONS
            .into_iter()
            .filter(|&action| !matches!(self.perform(&mut state.clone(), action), Answer::Refused(_)))
            .collect()
    }

    fn step(&self, state: &State, action: &Action, tell: &mut impl FnMut(Answer)) -> (State, Answer) {
        let mut next = *state;
        let answer = self.perform(&mut next, *action);
        tell(answer);
        (next, answer)
    }
}
