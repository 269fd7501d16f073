//! The event queue of a discrete-event simulation. Events are ordered by time, then by the order in which they were scheduled.

/// A scheduled event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Planned {
    /// When the event fires, in microseconds from the start.
    pub time: u64,
    /// The number of events scheduled before this one. It breaks ties in time.
    pub sequence: u32,
    /// The payload, whose meaning is up to the caller.
    pub what: u32,
}

impl Planned {
    /// Whether this event is due before `other`.
    #[inline]
    #[expect(clippy::needless_bitwise_bool, reason = "a branch here would be guessed wrong every other time")]
    pub fn is_before(&self, other: &Planned) -> bool {
        (self.time < other.time) | ((self.time == other.time) & (self.sequence < other.sequence))
    }
}

/// A priority queue of events, stored as a 4-ary min-heap: half as deep as a binary heap, with siblings adjacent in memory.
///
/// `pop` leaves the root vacant until the next `plan`, `peek` or `pop`. Most events schedule a follow-up event, which can then
/// take the root with one sift-down, instead of a sift-down for the pop and a sift-up for the push.
///
/// ```
/// use machine::event_queue::Calendar;
/// let mut calendar = Calendar::default();
/// calendar.plan(20, 1);
/// calendar.plan(10, 2);
/// calendar.plan(10, 3);
/// let order: Vec<_> = std::iter::from_fn(|| calendar.pop()).map(|it| it.what).collect();
/// assert_eq!(order, [2, 3, 1]);
/// ```
#[derive(Clone, Debug, Default)]
pub struct Calendar {
    heap: Vec<Planned>,
    /// Whether the root has been popped and not yet replaced.
    is_hollow: bool,
    planned: u32,
}

impl Calendar {
    /// Schedules an event and returns its sequence number. At most 2³² − 1 events can be scheduled in one run.
    #[inline]
    pub fn plan(&mut self, time: u64, what: u32) -> u32 {
        let event = self.number(time, what);
        if self.is_hollow {
            self.is_hollow = false;
            self.sift_down(event);
            return event.sequence;
        }
        let mut hole = self.heap.len();
        self.heap.push(event);
        while hole > 0 {
            let parent = (hole - 1) / 4;
            if !event.is_before(&self.heap[parent]) {
                break;
            }
            self.heap[hole] = self.heap[parent];
            hole = parent;
        }
        self.heap[hole] = event;
        event.sequence
    }

    /// Creates an event with the next sequence number without queueing it, for a caller that stores the event itself.
    #[inline]
    pub fn number(&mut self, time: u64, what: u32) -> Planned {
        let sequence = self.planned;
        self.planned += 1;
        Planned { time, sequence, what }
    }

    /// Returns the next event without removing it.
    #[inline]
    pub fn peek(&mut self) -> Option<&Planned> {
        self.refill_root();
        self.heap.first()
    }

    /// Removes and returns the next event.
    #[inline]
    pub fn pop(&mut self) -> Option<Planned> {
        self.refill_root();
        let first = self.heap.first().copied();
        self.is_hollow = first.is_some();
        first
    }

    /// If the root is vacant, refills it with the heap's last element.
    #[inline]
    fn refill_root(&mut self) {
        if std::mem::take(&mut self.is_hollow)
            && let Some(last) = self.heap.pop()
            && !self.heap.is_empty()
        {
            self.sift_down(last);
        }
    }

    /// Sifts `event` down from the root to its position.
    #[inline]
    fn sift_down(&mut self, event: Planned) {
        let heap = self.heap.as_mut_slice();
        let mut hole = 0;
        loop {
            let child = 4 * hole + 1;
            let next = if let Some([a, b, c, d]) = heap.get(child..child + 4) {
                // Find the earliest of four children by comparing two pairs, then the winners, to avoid branch mispredictions.
                let left = child + usize::from(b.is_before(a));
                let right = child + 2 + usize::from(d.is_before(c));
                if heap[right].is_before(&heap[left]) { right } else { left }
            } else {
                let earlier =
                    |best: usize, it: usize| if heap[it].is_before(&heap[best]) { it } else { best };
                let Some(next) = (child..heap.len()).reduce(earlier) else { break };
                next
            };
            if !heap[next].is_before(&event) {
                break;
            }
            heap[hole] = heap[next];
            hole = next;
        }
        heap[hole] = event;
    }

    /// Iterates over the payloads of all queued events, in no particular order.
    pub fn waiting(&self) -> impl Iterator<Item = u32> + '_ {
        self.heap.iter().skip(usize::from(self.is_hollow)).map(|event| event.what)
    }

    /// Returns the number of queued events.
    pub fn len(&self) -> usize {
        self.heap.len() - usize::from(self.is_hollow)
    }

    /// Whether no events are queued.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}
