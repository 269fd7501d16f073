//! The planned events, in one total order: by time, then by the order in which they were planned.

/// A planned event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Planned {
    /// When, in microseconds from the start.
    pub time: u64,
    /// How many were planned before it.
    pub sequence: u32,
    /// What, in the words of who planned it.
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

/// A heap with four children a node: half as deep as one with two, and its children lie beside each other.
///
/// What was taken leaves its place at the top empty until something is planned or taken: most events plan one of their kind, which
/// then goes down from the top once, instead of one going down and one going up.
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
    /// The first of the heap was taken.
    is_hollow: bool,
    planned: u32,
}

impl Calendar {
    /// Plans an event; the number that names it. At most 2³² − 1 are planned in one run.
    #[inline]
    pub fn plan(&mut self, time: u64, what: u32) -> u32 {
        let event = self.number(time, what);
        if self.is_hollow {
            self.is_hollow = false;
            self.sink(event);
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

    /// An event with the next number, which whoever asked for it keeps beside the calendar.
    #[inline]
    pub fn number(&mut self, time: u64, what: u32) -> Planned {
        let sequence = self.planned;
        self.planned += 1;
        Planned { time, sequence, what }
    }

    /// The next event.
    #[inline]
    pub fn peek(&mut self) -> Option<&Planned> {
        self.fill();
        self.heap.first()
    }

    /// Takes the next event.
    #[inline]
    pub fn pop(&mut self) -> Option<Planned> {
        self.fill();
        let first = self.heap.first().copied();
        self.is_hollow = first.is_some();
        first
    }

    /// Puts the last into the empty place at the top.
    #[inline]
    fn fill(&mut self) {
        if std::mem::take(&mut self.is_hollow)
            && let Some(last) = self.heap.pop()
            && !self.heap.is_empty()
        {
            self.sink(last);
        }
    }

    /// Lets an event go down from the top to its place.
    #[inline]
    fn sink(&mut self, event: Planned) {
        let heap = self.heap.as_mut_slice();
        let mut hole = 0;
        loop {
            let child = 4 * hole + 1;
            let next = if let Some([a, b, c, d]) = heap.get(child..child + 4) {
                // Two pairs and their winners, without a branch that could be guessed wrong.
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

    /// All that waits, in no order.
    pub fn waiting(&self) -> impl Iterator<Item = u32> + '_ {
        self.heap.iter().skip(usize::from(self.is_hollow)).map(|event| event.what)
    }

    /// How many wait.
    pub fn len(&self) -> usize {
        self.heap.len() - usize::from(self.is_hollow)
    }

    /// Whether nothing is to happen.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}
