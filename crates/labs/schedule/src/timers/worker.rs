//! A worker and its operations: poll, claim, do the work, and mark the row done.

use super::lab::{Answer, Refusal, Timers};
use super::table::{DUE_AT, State, Status, TIMERS};
use super::variant::{Claim, First};
use serde::Serialize;

/// The number of workers.
pub const WORKERS: usize = 2;

/// A worker's next operation. The worker can crash before each one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Next {
    /// Begins a transaction and locks the due rows.
    #[default]
    Poll,
    /// Blocked: waits for rows that another worker has locked.
    Wait,
    /// Marks the locked rows as claimed, and commits.
    Claim,
    /// Does the work of a timer.
    Work,
    /// Marks a timer `DONE`.
    Mark,
    /// Crashed: does nothing until it is restarted.
    Return,
}

/// A worker's in-memory state, which a crash erases.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct Worker {
    /// The worker's next operation.
    pub next: Next,
    /// The timers that the worker holds, as a bit set. It processes the lowest bit first.
    pub hand: u8,
    /// Ticks until the work on the current timer finishes.
    pub left: u8,
}

impl Worker {
    /// The timer that the worker is currently processing.
    pub(super) fn timer(self) -> Option<usize> {
        (0..TIMERS).find(|timer| self.hand & 1 << timer != 0)
    }

    /// Whether the worker has an open transaction, and so holds row locks.
    pub(super) fn is_in_transaction(self) -> bool {
        self.next == Next::Claim
    }
}

impl Timers {
    /// Polls for due timers. Depending on the variant, rows that another worker has locked are skipped or waited for.
    pub(super) fn poll(&self, state: &mut State, number: usize) -> Result<Answer, Refusal> {
        let locked = locked(state, number);
        let (mut hand, mut waits) = (0_u8, false);
        for timer in (0..TIMERS).filter(|&timer| self.is_claimable(state, timer)) {
            let bit = 1 << timer;
            waits |= locked & bit != 0 && !self.variant.skips_locked;
            if waits || hand.count_ones() >= self.variant.batch.into() {
                break;
            }
            hand |= bit & !locked;
        }
        let (next, answer) = match hand {
            _ if waits => (Next::Wait, Answer::Waits),
            0 => return Err(Refusal::NothingDue),
            _ => (Next::Claim, Answer::Locked),
        };
        state.workers[number] = Worker { next, hand: if waits { 0 } else { hand }, left: 0 };
        Ok(answer)
    }

    /// Whether a row matches the claim query's `WHERE` clause.
    fn is_claimable(&self, state: &State, timer: usize) -> bool {
        let row = &state.rows[timer];
        DUE_AT[timer] <= state.now
            && match row.status {
                // A pending row has never had a lease.
                Status::Pending => true,
                Status::Claimed => self.variant.claim == Claim::Lease && row.is_lease_over(state.now),
                Status::Done | Status::Dead => false,
            }
    }

    /// Reruns the poll of each blocked worker after a transaction ends.
    pub(super) fn wake(&self, state: &mut State) {
        for number in 0..WORKERS {
            if state.workers[number].next == Next::Wait && self.poll(state, number).is_err() {
                state.workers[number] = Worker::default();
            }
        }
    }

    /// Performs a worker's next operation after its poll.
    pub(super) fn advance(&self, state: &mut State, number: usize) -> Result<Answer, Refusal> {
        let worker = state.workers[number];
        match (worker.next, worker.timer()) {
            (Next::Wait, _) => Err(Refusal::Waiting),
            (Next::Return, _) => Err(Refusal::Dead),
            (Next::Poll, _) | (_, None) => Err(Refusal::Idle),
            (Next::Claim, _) => Ok(self.claim(state, number)),
            (Next::Work, _) if worker.left > 0 => Err(Refusal::Working),
            (Next::Work, Some(timer)) => Ok(self.work(state, number, timer)),
            (Next::Mark, Some(timer)) if locked(state, number) & 1 << timer != 0 => Err(Refusal::Waiting),
            (Next::Mark, Some(timer)) => {
                state.rows[timer].status = Status::Done;
                match self.variant.first {
                    First::Work => self.next_timer(state, number),
                    First::Mark => self.set_next(state, number, Next::Work),
                }
                Ok(Answer::Marked(number_of(timer)))
            }
        }
    }

    /// Claims the locked rows, dead-letters those that have reached the attempt limit, and commits.
    fn claim(&self, state: &mut State, number: usize) -> Answer {
        let mut dead_letters = 0;
        let mut leases = [None; TIMERS];
        for (timer, row) in state.rows.iter_mut().enumerate() {
            let bit = 1 << timer;
            if state.workers[number].hand & bit == 0 {
                continue;
            }
            if self.variant.cap.is_some_and(|cap| row.attempts >= cap) {
                (row.status, row.is_dead_letter) = (Status::Dead, true);
                state.workers[number].hand &= !bit;
                dead_letters += 1;
                continue;
            }
            row.status = Status::Claimed;
            row.attempts = row.attempts.saturating_add(1);
            if self.variant.claim != Claim::Status {
                row.lease_expires_at = Some(state.now.saturating_add(self.variant.lease));
                leases[timer] = row.lease_expires_at;
            }
        }
        self.begin(state, number);
        self.wake(state);
        Answer::Claimed { dead_letters, leases }
    }

    fn work(&self, state: &mut State, number: usize, timer: usize) -> Answer {
        let row = &mut state.rows[timer];
        let at = number_of(timer);
        let is_poison = self.variant.has_poison && timer == 0;
        let answer = if is_poison {
            Answer::Failed(at)
        } else if self.variant.is_unique && row.rings > 0 {
            row.absorbed = row.absorbed.saturating_add(1);
            Answer::Absorbed(at)
        } else {
            row.rings = row.rings.saturating_add(1);
            Answer::Rang(at)
        };
        // Failed work leaves the row unchanged, so the timer is retried when its lease expires.
        if is_poison || self.variant.first == First::Mark {
            self.next_timer(state, number);
        } else {
            self.set_next(state, number, Next::Mark);
        }
        answer
    }

    /// Drops the current timer and starts on the next one that the worker holds, if any.
    fn next_timer(&self, state: &mut State, number: usize) {
        let worker = &mut state.workers[number];
        worker.hand &= worker.hand.wrapping_sub(1);
        self.begin(state, number);
    }

    fn begin(&self, state: &mut State, number: usize) {
        let next = match self.variant.first {
            _ if state.workers[number].hand == 0 => Next::Poll,
            First::Work => Next::Work,
            First::Mark => Next::Mark,
        };
        self.set_next(state, number, next);
    }

    fn set_next(&self, state: &mut State, number: usize, next: Next) {
        let left = if next == Next::Work { self.variant.work } else { 0 };
        state.workers[number] = Worker { next, left, ..state.workers[number] };
    }
}

/// The rows that other workers have locked, as a bit set.
fn locked(state: &State, number: usize) -> u8 {
    let others =
        state.workers.iter().enumerate().filter(|&(it, worker)| it != number && worker.is_in_transaction());
    others.fold(0, |locked, (_, worker)| locked | worker.hand)
}

fn number_of(timer: usize) -> u8 {
    u8::try_from(timer).unwrap_or(u8::MAX)
}
