//! The hierarchical timing wheel: a wheel of one-second slots, and coarser wheels whose timers cascade down into it.

use super::near::Near;
use super::plan::BATCH;
use super::store::{Refusal, bytes, filled};

/// Slots per wheel. Each wheel is indexed by eight bits of the due time.
const SLOTS: u32 = 256;

/// The number of wheels. Their slots span one second, about four minutes, and about eighteen hours.
const WHEELS: u32 = 3;

/// The end of a slot's list.
const NONE: u32 = u32::MAX;

/// A timer in its slot's linked list.
#[derive(Clone, Copy)]
struct Node {
    due: u32,
    next: u32,
}

/// A hierarchical timing wheel: scheme 7 of Varghese and Lauck (1987).
///
/// Insertion takes constant time. However, a timer is reinserted at each wheel that it cascades through, and neighboring list
/// nodes are far apart in memory.
pub(super) struct Wheel {
    /// The first timer of each slot.
    slots: Vec<u32>,
    /// Every timer, indexed by ID.
    nodes: Vec<Node>,
    /// The timers of the most recently emptied slot.
    near: Near,
    /// The first second whose slot has not been emptied.
    next: u32,
}

impl Wheel {
    pub(super) fn bytes_for(timers: u32) -> u64 {
        8 * u64::from(timers) + 4 * u64::from(WHEELS * SLOTS + near_capacity(timers))
    }

    pub(super) fn new(timers: u32) -> Result<Self, Refusal> {
        Ok(Wheel {
            slots: filled(WHEELS * SLOTS, NONE)?,
            nodes: filled(timers, Node { due: 0, next: NONE })?,
            near: Near::new(near_capacity(timers))?,
            next: 0,
        })
    }

    pub(super) fn bytes(&self) -> u64 {
        bytes(&self.slots) + bytes(&self.nodes) + self.near.bytes()
    }

    #[inline]
    pub(super) fn insert(&mut self, timer: u32, due: u32) {
        // The highest byte in which the due time differs from the current time selects the wheel.
        let differs = due ^ self.next;
        let wheel = u32::from(differs >= SLOTS) + u32::from(differs >= SLOTS * SLOTS);
        let slot = &mut self.slots[slot(wheel, due)];
        self.nodes[timer as usize] = Node { due, next: *slot };
        *slot = timer;
    }

    pub(super) fn claim(&mut self, now: u32, batch: &mut Vec<u32>) {
        while self.near.claim(u32::MAX, batch) && self.next <= now {
            self.open();
        }
    }

    /// Cascades the coarser slots that start at second `next`, then moves that second's timers into `near` and advances `next`.
    fn open(&mut self) {
        for wheel in (1..WHEELS).rev() {
            if self.next.is_multiple_of(1 << (8 * wheel)) {
                let mut timer = std::mem::replace(&mut self.slots[slot(wheel, self.next)], NONE);
                while timer != NONE {
                    let Node { due, next } = self.nodes[timer as usize];
                    self.insert(timer, due);
                    timer = next;
                }
            }
        }
        let mut timer = std::mem::replace(&mut self.slots[slot(0, self.next)], NONE);
        self.next += 1;
        let nodes = &self.nodes;
        self.near.refill(|near| {
            while timer != NONE {
                near.push(timer);
                timer = nodes[timer as usize].next;
            }
        });
    }
}

fn slot(wheel: u32, time: u32) -> usize {
    (wheel * SLOTS + (time >> (8 * wheel)) % SLOTS) as usize
}

/// The capacity of `near`: room for the timers that fire in one second.
fn near_capacity(timers: u32) -> u32 {
    timers.min(8 * BATCH)
}
