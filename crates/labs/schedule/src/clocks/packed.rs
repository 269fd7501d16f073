//! Packs a state into a `u64` for the model checker, keeping only what can affect a later step.

use super::clock::{Course, WallClock};
use super::policy::Order;
use super::record::{Fate, State, Write};

/// The number of writers in a model check.
const WRITERS: usize = 2;

/// The maximum number of writes in a model check.
pub(super) const MAX_CHECKED_WRITES: u8 = 4;

/// The maximum number of ticks in a model check: two for a suspend, and a third for the clock correction after it.
pub(super) const TICKS: u8 = 3;

/// Packs and unpacks the states of a model check with two writers, three ticks and one clock event.
pub(super) struct Bounded {
    /// How writes are ordered. Their times are packed only for wall-clock ordering, since no other policy uses them.
    pub(super) order: Order,
    /// The maximum number of writes: 1 to [`MAX_CHECKED_WRITES`].
    pub(super) writes: u8,
}

/// The lowest clock offset in a model check, in ticks. One clock event can produce offsets from −3 to 1.
const MIN_OFFSET: i8 = -3;
const OFFSETS: u64 = 5;

const FATES: [Fate; 7] = [
    Fate::Sent,
    Fate::Current,
    Fate::Superseded,
    Fate::Refused,
    Fate::Conflict,
    Fate::ConcurrentLost,
    Fate::NewestLost,
];

const COURSES: [Course; 8] = [
    Course::Steady,
    Course::Smeared(4),
    Course::Smeared(3),
    Course::Smeared(2),
    Course::Smeared(1),
    Course::Asleep(2),
    Course::Asleep(1),
    Course::Behind,
];

impl Bounded {
    pub(super) fn pack(&self, state: &State) -> u64 {
        let mut packed = Packer(0);
        for (number, write) in state.writes().iter().enumerate() {
            if is_undecided(write.fate) {
                packed.push(1 << number, write.saw.into());
                packed.push(WRITERS as u64, write.writer.into());
                if self.order == Order::WallClock {
                    packed.push(u64::from(TICKS) + 1, write.at.into());
                    packed.push(OFFSETS + u64::from(TICKS), above(write.wall));
                }
            }
            packed.push(FATES.len() as u64, write.fate as u64);
        }
        // After the last write is sent only arrivals remain, and they do not read a clock.
        if state.written < self.writes {
            for writer in &state.writers[..WRITERS] {
                let course = COURSES.iter().position(|course| *course == writer.clock.course).unwrap_or(0);
                packed.push(1 << MAX_CHECKED_WRITES, writer.saw.into());
                packed.push(OFFSETS, above(writer.clock.offset));
                packed.push(COURSES.len() as u64, course as u64);
            }
            packed.push(2, state.clock_events.into());
            packed.push(u64::from(TICKS) + 1, state.now.into());
        }
        packed.push(u64::from(MAX_CHECKED_WRITES) + 1, state.written.into());
        packed.0
    }

    /// Restores a packed state, except for the details that [`Bounded::pack`] drops.
    pub(super) fn unpack(&self, packed: u64) -> State {
        // Pop the fields in reverse order of pushing.
        let mut packed = Packer(packed);
        let mut state = State { written: packed.pop(u64::from(MAX_CHECKED_WRITES) + 1), ..State::default() };
        if state.written < self.writes {
            state.now = packed.pop(u64::from(TICKS) + 1);
            state.clock_events = packed.pop(2);
            for writer in state.writers[..WRITERS].iter_mut().rev() {
                let course = COURSES[usize::from(packed.pop(COURSES.len() as u64))];
                let offset = MIN_OFFSET.saturating_add_unsigned(packed.pop(OFFSETS));
                writer.clock = WallClock { offset, course };
                writer.saw = packed.pop(1 << MAX_CHECKED_WRITES);
            }
        }
        for number in (0..usize::from(state.written)).rev() {
            let mut write =
                Write { fate: FATES[usize::from(packed.pop(FATES.len() as u64))], ..Write::default() };
            if is_undecided(write.fate) {
                if self.order == Order::WallClock {
                    write.wall = MIN_OFFSET.saturating_add_unsigned(packed.pop(OFFSETS + u64::from(TICKS)));
                    write.at = packed.pop(u64::from(TICKS) + 1);
                }
                write.writer = packed.pop(WRITERS as u64);
                write.saw = packed.pop(1 << number);
            }
            if matches!(write.fate, Fate::Current | Fate::Conflict) {
                state.holds |= 1 << number;
            }
            state.writes[number] = write;
        }
        state
    }
}

/// Whether a write can still win or lose.
fn is_undecided(fate: Fate) -> bool {
    matches!(fate, Fate::Sent | Fate::Current | Fate::Conflict)
}

fn above(offset: i8) -> u64 {
    offset.abs_diff(MIN_OFFSET).into()
}

/// Packs bounded values into one mixed-radix number.
struct Packer(u64);

impl Packer {
    fn push(&mut self, bound: u64, value: u64) {
        debug_assert!(value < bound, "{value} is not below {bound}");
        self.0 = self.0 * bound + value;
    }

    fn pop(&mut self, bound: u64) -> u8 {
        let value = u8::try_from(self.0 % bound).unwrap_or(0);
        self.0 /= bound;
        value
    }
}
