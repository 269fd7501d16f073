//! The state machine of the timers lab: workers act, crash and restart, and time passes.

use super::table::{MAX_TICKS, State, TIMERS};
use super::variant::Variant;
use super::worker::{Next, WORKERS, Worker};
use machine::Machine;
use serde::Serialize;

/// An action of a worker or of the environment. Workers are numbered from 0.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    /// A tick passes.
    Pass,
    /// The worker polls for due timers.
    Poll(u8),
    /// The worker performs its next operation.
    Step(u8),
    /// The worker crashes, and the database rolls back its open transaction.
    Die(u8),
    /// The crashed worker restarts.
    Return(u8),
}

impl Action {
    /// The worker that the action applies to; `None` for a tick.
    pub(super) fn worker(self) -> Option<u8> {
        match self {
            Action::Pass => None,
            Action::Poll(worker) | Action::Step(worker) | Action::Die(worker) | Action::Return(worker) => {
                Some(worker)
            }
        }
    }
}

/// The result of an action. Timers are numbered from 0.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    /// A tick passed.
    Passed,
    /// The due rows are locked; nothing is written yet.
    Locked,
    /// Another worker has locked a due row, so this worker waits until that transaction ends.
    Waits,
    /// The locked rows are claimed, and the transaction is committed.
    Claimed {
        /// How many of the rows had reached the attempt limit and were dead-lettered instead.
        dead_letters: u8,
        /// For each timer, the last tick of the lease that this claim set; null if it set none.
        leases: [Option<u8>; TIMERS],
    },
    /// The timer fired.
    Rang(u8),
    /// The timer had already fired, and the unique constraint rejected the duplicate.
    Absorbed(u8),
    /// The work failed; the row stays claimed.
    Failed(u8),
    /// The timer's row was marked `DONE`.
    Marked(u8),
    /// The worker crashed.
    Died,
    /// The worker restarted.
    Returned,
    /// The action was rejected, and the state is unchanged.
    Refused(Refusal),
}

/// Why an action was rejected.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// There is no such worker.
    NoSuchWorker,
    /// No due timer is available to claim.
    NothingDue,
    /// The worker holds timers or is waiting for a lock, so it cannot poll yet.
    Busy,
    /// The worker holds no timers.
    Idle,
    /// The worker has crashed.
    Dead,
    /// The worker has not crashed, so it cannot restart.
    Alive,
    /// The work needs more ticks to finish.
    Working,
    /// Another transaction has locked the row.
    Waiting,
    /// Time cannot pass while a transaction is open, because transactions take less than a tick.
    InTransaction,
    /// The run has reached the maximum number of ticks.
    Enough,
}

/// The state machine that runs a variant one action at a time.
///
/// ```
/// use machine::Machine as _;
/// use schedule::timers::{Action, Answer, Refusal, Timers};
/// // The course's query: a worker claims a timer and crashes. The lease expires, but no query checks it.
/// let run = [Action::Poll(0), Action::Step(0), Action::Die(0), Action::Pass, Action::Pass, Action::Pass];
/// let end = |name| {
///     let lab = Timers::named(name).unwrap();
///     let state = run.iter().fold(lab.initial(), |state, action| lab.apply(&state, action).state);
///     // The second worker polls and fires one timer.
///     let fire = [Action::Poll(1), Action::Step(1), Action::Step(1), Action::Step(1)];
///     let state = fire.iter().fold(state, |state, action| lab.apply(&state, action).state);
///     (lab.overdue(&state), lab.apply(&state, &Action::Poll(1)).answer)
/// };
/// assert_eq!(end("as-the-course-writes-it"), (1, Answer::Refused(Refusal::NothingDue)));
/// assert_eq!(end("claimed-without-lease"), (0, Answer::Refused(Refusal::NothingDue)));
/// // A query that checks the leases of claimed rows takes both timers, so none is overdue.
/// assert_eq!(end("lease").0, 0);
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Timers {
    /// How timers are claimed.
    pub variant: Variant,
}

/// The crash counter saturates at this value.
pub(super) const MAX_CRASHES: u8 = 3;

/// Every action, in the order used by `actions` and by the model checker.
pub(super) const ACTIONS: [Action; 9] = [
    Action::Poll(0),
    Action::Poll(1),
    Action::Step(0),
    Action::Step(1),
    Action::Pass,
    Action::Die(0),
    Action::Die(1),
    Action::Return(0),
    Action::Return(1),
];

impl Timers {
    fn perform(&self, state: &mut State, action: Action) -> Result<Answer, Refusal> {
        let Some(number) = action.worker() else { return pass(state) };
        let number = usize::from(number);
        let next = state.workers.get(number).ok_or(Refusal::NoSuchWorker)?.next;
        match action {
            Action::Return(_) if next != Next::Return => Err(Refusal::Alive),
            Action::Return(_) => {
                state.workers[number] = Worker::default();
                Ok(Answer::Returned)
            }
            _ if next == Next::Return => Err(Refusal::Dead),
            Action::Poll(_) if next != Next::Poll => Err(Refusal::Busy),
            Action::Poll(_) => self.poll(state, number),
            Action::Die(_) => {
                state.deaths = state.deaths.saturating_add(u8::from(next != Next::Poll)).min(MAX_CRASHES);
                state.workers[number] = Worker { next: Next::Return, ..Worker::default() };
                self.wake(state);
                Ok(Answer::Died)
            }
            Action::Pass | Action::Step(_) => self.advance(state, number),
        }
    }

    /// The number of claimed rows whose lease has expired: the result of the [`DASHBOARD`](super::DASHBOARD) query.
    pub fn overdue(&self, state: &State) -> u8 {
        let is_overdue =
            |row: &&super::Row| row.status == super::Status::Claimed && row.is_lease_over(state.now);
        u8::try_from(state.rows.iter().filter(is_overdue).count()).unwrap_or(u8::MAX)
    }
}

fn pass(state: &mut State) -> Result<Answer, Refusal> {
    if state.workers.iter().any(|worker| worker.is_in_transaction()) {
        return Err(Refusal::InTransaction);
    }
    if state.now >= MAX_TICKS {
        return Err(Refusal::Enough);
    }
    state.now += 1;
    for worker in &mut state.workers {
        worker.left = worker.left.saturating_sub(1);
    }
    Ok(Answer::Passed)
}

impl Machine for Timers {
    type State = State;
    type Action = Action;
    type Answer = Answer;
    type Event = Answer;

    fn initial(&self) -> State {
        State::default()
    }

    fn actions(&self, state: &State) -> Vec<Action> {
        ACTIONS.into_iter().filter(|&action| self.perform(&mut state.clone(), action).is_ok()).collect()
    }

    fn step(&self, state: &State, action: &Action, tell: &mut impl FnMut(Answer)) -> (State, Answer) {
        let mut next = *state;
        let (next, answer) = match self.perform(&mut next, *action) {
            Ok(answer) => (next, answer),
            Err(refusal) => (*state, Answer::Refused(refusal)),
        };
        tell(answer);
        (next, answer)
    }
}

const _: () = assert!(WORKERS == 2, "the actions name two workers");
