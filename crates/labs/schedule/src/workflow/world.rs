//! The state of the workflow lab: durable state, in-memory state, and side effects.

use super::process::{MAX_TRIES, STEPS, Task};
use serde::Serialize;

/// The limit on crashes, and separately on overlaps (see `State::overlaps`), in one run.
pub(crate) const MAX_FAULTS: u8 = 3;

/// The tasks that have a side effect, in the order of the arrays in [`Outside`].
pub const EFFECTS: [Task; 5] =
    [Task::ReserveMoney, Task::PayOut, Task::Notify, Task::ReleaseMoney, Task::Decline];

/// The result of waiting for the customer's signature.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Reply {
    /// Neither signed nor timed out yet.
    #[default]
    None,
    /// The customer signed in time.
    Signed,
    /// The timer fired first.
    Expired,
}

/// The state that survives a crash: the status row or the event history.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Durable {
    /// The position of the next step; see [`Process`](super::Process).
    pub place: u8,
    /// The worker that wrote the in-progress marker or holds the lease.
    pub claimed_by: Option<Which>,
    /// For each step, the number of recorded rejections.
    pub failures: [u8; STEPS],
    /// The result of waiting for the signature.
    pub reply: Reply,
    /// Whether the funds were reserved before the bank's closing time. Set only for code that reads the clock.
    pub was_open: bool,
    /// Whether a replay found that the code does not match the history.
    pub is_unfit: bool,
    /// Whether an operator fixed the code to follow the branch in the history.
    pub is_corrected: bool,
}

/// The side effects in external systems, which a crash does not undo. Each array has one entry per task in [`EFFECTS`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Outside {
    /// How often each side effect happened; 2 means two or more.
    pub times: [u8; 5],
    /// Whether the response stored for each idempotency key is a rejection.
    pub is_refused: [bool; 5],
}

/// One of the two workers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Which {
    /// The worker that starts when none is active.
    First,
    /// The worker that starts while the first is still active.
    Second,
}

/// A worker's next operation. The worker can crash before or after each one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Move {
    /// Writes the in-progress marker.
    Mark,
    /// Performs the step.
    Act,
    /// Records the step's result.
    Write,
}

/// An active worker.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Worker {
    /// The position that the worker read from the row, or that its workflow code has reached.
    pub place: u8,
    /// The worker's next operation.
    pub next: Move,
    /// Whether the step was rejected and the rejection is not recorded yet.
    pub is_refused: bool,
}

/// The in-memory state, which a crash erases.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Volatile {
    /// The two workers; absent for a worker that is not active.
    pub workers: [Option<Worker>; 2],
}

/// The state of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct State {
    /// The state that survives a crash.
    pub durable: Durable,
    /// The side effects in external systems.
    pub outside: Outside,
    /// The in-memory state, which a crash erases.
    pub volatile: Volatile,
    /// Whether the bank's closing time has passed. This affects only code that reads the clock.
    pub is_closed: bool,
    /// The number of crashes so far.
    pub crashes: u8,
    /// How often time lapsed while a worker was active or, in a design without a lease, a second worker started.
    pub overlaps: u8,
}

impl Volatile {
    /// Whether no worker is active.
    pub fn is_idle(&self) -> bool {
        self.workers == [None; 2]
    }
}

impl Which {
    pub(crate) const BOTH: [Which; 2] = [Which::First, Which::Second];
}

const MOVES: [Move; 3] = [Move::Mark, Move::Act, Move::Write];
const REPLIES: [Reply; 3] = [Reply::None, Reply::Signed, Reply::Expired];
const PLACES: u64 = 10;
const TRIES: u64 = MAX_TRIES as u64 + 1;
const COUNTED: u64 = MAX_FAULTS as u64 + 1;

impl State {
    /// Packs the state into a `u64`, for use in a model checker. Distinct reachable states give distinct values.
    pub fn pack(&self) -> u64 {
        let State { durable: kept, outside, volatile, is_closed, crashes, overlaps } = self;
        let mut packed = Packer(0);
        packed.push(PLACES, kept.place);
        packed.push(3, kept.claimed_by.map_or(0, |which| which as u8 + 1));
        kept.failures.iter().for_each(|&failures| packed.push(TRIES, failures));
        packed.push(3, kept.reply as u8);
        outside.times.iter().for_each(|&times| packed.push(3, times));
        for worker in &volatile.workers {
            packed.push(PLACES, worker.map_or(0, |worker| worker.place));
            packed.push(4, worker.map_or(0, |worker| worker.next as u8 + 1));
            packed.push(2, worker.is_some_and(|worker| worker.is_refused).into());
        }
        outside.is_refused.iter().for_each(|&is_refused| packed.push(2, is_refused.into()));
        for is_so in [kept.was_open, kept.is_unfit, kept.is_corrected, *is_closed] {
            packed.push(2, is_so.into());
        }
        packed.push(COUNTED, *crashes);
        packed.push(COUNTED, *overlaps);
        packed.0
    }

    /// Restores a state from the result of [`State::pack`].
    pub fn unpack(packed: u64) -> State {
        // Pop the fields in reverse order of pushing.
        let mut packed = Packer(packed);
        let mut state =
            State { overlaps: packed.pop(COUNTED), crashes: packed.pop(COUNTED), ..State::default() };
        let State { durable: kept, outside, volatile, is_closed, .. } = &mut state;
        for place in [is_closed, &mut kept.is_corrected, &mut kept.is_unfit, &mut kept.was_open] {
            *place = packed.pop(2) == 1;
        }
        outside.is_refused.iter_mut().rev().for_each(|is_refused| *is_refused = packed.pop(2) == 1);
        for worker in volatile.workers.iter_mut().rev() {
            let is_refused = packed.pop(2) == 1;
            let next = usize::from(packed.pop(4)).checked_sub(1).and_then(|at| MOVES.get(at));
            let place = packed.pop(PLACES);
            *worker = next.map(|&next| Worker { place, next, is_refused });
        }
        outside.times.iter_mut().rev().for_each(|times| *times = packed.pop(3));
        kept.reply = REPLIES.get(usize::from(packed.pop(3))).copied().unwrap_or_default();
        kept.failures.iter_mut().rev().for_each(|failures| *failures = packed.pop(TRIES));
        kept.claimed_by =
            usize::from(packed.pop(3)).checked_sub(1).and_then(|at| Which::BOTH.get(at).copied());
        kept.place = packed.pop(PLACES);
        state
    }
}

/// Packs bounded values into one mixed-radix number.
struct Packer(u64);

impl Packer {
    fn push(&mut self, bound: u64, value: u8) {
        self.0 = self.0 * bound + u64::from(value).min(bound - 1);
    }

    fn pop(&mut self, bound: u64) -> u8 {
        let value = u8::try_from(self.0 % bound).unwrap_or(0);
        self.0 /= bound;
        value
    }
}
