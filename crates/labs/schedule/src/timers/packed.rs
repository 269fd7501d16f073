//! Packs a state into a `u64` for the model checker, keeping only what can affect a later step or a verdict.

use super::lab::Timers;
use super::table::{DUE_AT, Row, State, Status};
use super::variant::Claim;
use super::worker::{Next, Worker};

const STATUSES: [Status; 4] = [Status::Pending, Status::Claimed, Status::Done, Status::Dead];
const MOVES: [Next; 6] = [Next::Poll, Next::Wait, Next::Claim, Next::Work, Next::Mark, Next::Return];

/// The tick by which every timer is due. From then on only the remaining lease time matters, not the absolute time.
const ALL_DUE: u8 = DUE_AT[DUE_AT.len() - 1];

impl Timers {
    pub(super) fn pack(&self, state: &State) -> u64 {
        let mut packed = 0;
        let mut put = |bits: u32, value: u8| packed = packed << bits | u64::from(value.min((1 << bits) - 1));
        put(1, state.now.min(ALL_DUE));
        put(2, state.deaths);
        for row in &state.rows {
            let is_claimed = row.status == Status::Claimed;
            put(2, row.status as u8);
            // The remaining ticks plus one, so that 0 means expired.
            let left = row.lease_expires_at.map_or(0, |at| at.saturating_add(1).saturating_sub(state.now));
            put(3, if is_claimed && self.variant.claim == Claim::Lease { left } else { 0 });
            put(3, if self.uses_attempts() { row.attempts } else { 0 });
            put(2, row.rings);
            put(1, row.absorbed);
            put(1, row.is_dead_letter.into());
        }
        for worker in &state.workers {
            put(3, worker.next as u8);
            put(2, worker.hand);
            put(3, worker.left);
        }
        packed
    }

    /// Restores a packed state, except for the details that [`Timers::pack`] drops.
    pub(super) fn unpack(packed: u64) -> State {
        let mut packed = packed;
        let mut take = |bits: u32| {
            let value = u8::try_from(packed & ((1 << bits) - 1)).unwrap_or(0);
            packed >>= bits;
            value
        };
        let mut state = State::default();
        // Read the fields in reverse order of packing.
        for worker in state.workers.iter_mut().rev() {
            let (left, hand) = (take(3), take(2));
            *worker =
                Worker { next: MOVES.get(usize::from(take(3))).copied().unwrap_or_default(), hand, left };
        }
        for row in state.rows.iter_mut().rev() {
            *row = Row {
                is_dead_letter: take(1) == 1,
                absorbed: take(1),
                rings: take(2),
                attempts: take(3),
                lease_expires_at: Some(take(3)),
                status: STATUSES[usize::from(take(2))],
            };
        }
        state.deaths = take(2);
        state.now = take(1);
        for row in &mut state.rows {
            // Convert the remaining ticks back to an expiry tick. Saturating is safe, because no lease has expired at tick 0.
            row.lease_expires_at = row.lease_expires_at.map(|left| (state.now + left).saturating_sub(1));
        }
        state
    }

    /// Whether the attempt count affects this variant's behavior or verdict.
    fn uses_attempts(&self) -> bool {
        self.variant.cap.is_some() || self.variant.has_poison
    }
}
