//! The model checker. It visits every reachable state breadth-first, so every path that it reports is a shortest one.

/// A state machine small enough for the model checker to explore exhaustively.
///
/// States are plain values that pack into 64 bits, and actions are numbered. Each step returns a bit set of *marks*: the
/// properties to search for, such as a violated invariant. A step must depend only on the state and the action.
///
/// ```
/// use machine::{Bounds, Check, Ended, Model, Transition};
///
/// /// The water jug puzzle: fill, empty or pour glasses of 3 and 5 units. Can one ever hold 4?
/// struct Glasses;
///
/// impl Model for Glasses {
///     type State = [u8; 2];
///     const MARKS: usize = 1;
///     const EDGES: usize = 0;
///     fn initial(&self) -> [u8; 2] { [0, 0] }
///     fn actions(&self) -> u16 { 6 }
///     fn pack(&self, state: &[u8; 2]) -> u64 { u64::from(state[0]) << 8 | u64::from(state[1]) }
///     fn unpack(&self, packed: u64) -> [u8; 2] { [(packed >> 8) as u8, packed as u8] }
///     fn step(&self, &[three, five]: &[u8; 2], action: u16) -> Option<Transition<[u8; 2]>> {
///         let to = match action {
///             0 => [3, five],
///             1 => [three, 5],
///             2 => [0, five],
///             3 => [three, 0],
///             4 => { let poured = three.min(5 - five); [three - poured, five + poured] }
///             _ => { let poured = five.min(3 - three); [three + poured, five - poured] }
///         };
///         Some(Transition { to, marks: u64::from(to[1] == 4), edge: None })
///     }
/// }
///
/// let mut check = Check::new(Glasses, Bounds::default());
/// assert_eq!(check.run(u64::MAX), Ended::Done);
/// assert_eq!(check.progress().states, 16);
/// // The shortest path to 4 units in the large glass has six steps.
/// assert_eq!(check.path(check.first(0).unwrap()).len(), 6);
/// ```
pub trait Model {
    /// The unpacked state.
    type State: Copy;

    /// The number of marks, at most 64, numbered from 0. A mark is a property of a step, such as violating an invariant.
    const MARKS: usize;

    /// The number of edge kinds, numbered from 0. The checker counts the steps of each kind.
    const EDGES: usize;

    /// Returns the initial state.
    fn initial(&self) -> Self::State;

    /// Returns the number of actions. They are numbered from 0 and explored in that order.
    fn actions(&self) -> u16;

    /// Packs a state into an integer below 2⁶⁴ − 1. Different states must pack to different integers.
    fn pack(&self, state: &Self::State) -> u64;

    /// Unpacks a state that [`Model::pack`] produced.
    fn unpack(&self, packed: u64) -> Self::State;

    /// Applies an action. Returns `None` if it is not enabled in this state or would exceed the model's bounds.
    fn step(&self, state: &Self::State, action: u16) -> Option<Transition<Self::State>>;

    /// Passes every enabled transition from this state to `emit`, packed, in action order. Override this to share work
    /// between actions; the result must be the same as calling [`Model::step`] for each action.
    fn steps(&self, state: &Self::State, mut emit: impl FnMut(u16, Transition<u64>)) {
        for action in 0..self.actions() {
            if let Some(transition) = self.step(state, action) {
                emit(action, transition.packed(self));
            }
        }
    }

    /// An exclusive upper bound on packed states, if that range is small. The checker then tracks visited states in a bit set
    /// instead of a hash table. Keep the default, `None`, if only a small part of the range is reachable.
    fn dense(&self) -> Option<u32> {
        None
    }
}

/// One step of a model.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Transition<State> {
    /// The state after the step.
    pub to: State,
    /// The marks of the step or of its resulting state: bit *n* is mark *n*.
    pub marks: u64,
    /// The edge kind that this step is counted under, if any.
    pub edge: Option<u16>,
}

impl<State: Copy> Transition<State> {
    /// Returns this transition with its target state packed.
    pub fn packed(&self, model: &(impl Model<State = State> + ?Sized)) -> Transition<u64> {
        Transition { to: model.pack(&self.to), marks: self.marks, edge: self.edge }
    }
}

/// The limits at which the model checker stops.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bounds {
    /// The search stops once it has stored this many states, or slightly more. With the default, it needs less than 200 MB.
    pub states: u32,
    /// The maximum number of steps from the initial state.
    pub depth: u32,
}

impl Default for Bounds {
    fn default() -> Self {
        Bounds { states: 5_000_000, depth: u32::MAX }
    }
}

/// The reason that [`Check::run`] returned.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ended {
    /// The step budget of this call is used up. Call `run` again to continue.
    Paused,
    /// Every reachable state was expanded, so any mark that was not found is unreachable.
    Done,
    /// The limit [`Bounds::states`] was reached. Unexplored states may contain more marks.
    Full,
    /// The limit [`Bounds::depth`] was reached. Unexplored states may contain more marks.
    Deep,
}

/// The model checker's progress.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Progress {
    /// The number of distinct states found.
    pub states: u32,
    /// The number of states found but not yet expanded.
    pub frontier: u32,
    /// The distance from the initial state to the states being expanded, in steps.
    pub depth: u32,
    /// The number of transitions explored.
    pub steps: u64,
}

/// A transition that the checker found: its source state and its action. [`Check::path`] returns the path to it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Witness {
    from: u32,
    action: u16,
}

/// The count and the first occurrence of one edge kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Edge {
    /// The number of transitions of this kind from all states expanded so far.
    pub count: u64,
    /// The first one found. No shorter path contains a transition of this kind.
    pub first: Option<Witness>,
}

/// The model checker: a resumable breadth-first search over the states of a [`Model`].
///
/// The search is exact: it compares whole packed states, and uses the hash only to pick a table slot. For each state it stores
/// the packed value and its parent's index (12 bytes). The visited set holds the packed value again, in a hash table that
/// grows by half when it is five-sixths full. A [dense](Model::dense) model uses a bit set instead.
pub struct Check<M> {
    model: M,
    bounds: Bounds,
    /// The packed states, in discovery order.
    states: Vec<u64>,
    /// For each state, the index of the state from which it was discovered.
    parents: Vec<u32>,
    visited: VisitedSet,
    /// Successors not yet looked up in the visited set, each with its parent's index.
    batch: Vec<(u64, u32)>,
    /// The index of the next state to expand.
    next: u32,
    /// The index of the first state at the next depth.
    level_end: u32,
    depth: u32,
    steps: u64,
    marks: Vec<Option<Witness>>,
    edges: Vec<Edge>,
}

impl<M: Model> Check<M> {
    /// Creates a checker that has found only the initial state.
    pub fn new(model: M, bounds: Bounds) -> Self {
        let start = model.pack(&model.initial());
        let mut check = Check {
            bounds,
            states: Vec::new(),
            parents: Vec::new(),
            visited: model.dense().map_or_else(
                || VisitedSet::Hashed(HashTable::new()),
                |size| VisitedSet::Dense(BitSet::new(size)),
            ),
            batch: Vec::new(),
            next: 0,
            level_end: 1,
            depth: 0,
            steps: 0,
            marks: vec![None; M::MARKS],
            edges: vec![Edge::default(); M::EDGES],
            model,
        };
        check.batch.push((start, 0));
        check.flush_batch();
        check
    }

    /// Explores about `max_steps` more transitions. The states found and their order are the same however the search is split
    /// into calls.
    pub fn run(&mut self, max_steps: u64) -> Ended {
        let until = self.steps.saturating_add(max_steps);
        loop {
            // Flush the batch whenever one of the checks below could depend on its contents.
            let ends = self.next == self.level_end
                || self.steps >= until
                || self.states.len() + self.batch.len() >= self.bounds.states as usize;
            if ends || self.batch.len() >= BATCH_SIZE {
                self.flush_batch();
            }
            if self.next == self.found() {
                return Ended::Done;
            }
            if self.next == self.level_end {
                self.depth += 1;
                self.level_end = self.found();
            }
            if self.depth >= self.bounds.depth {
                return Ended::Deep;
            }
            if self.found() >= self.bounds.states {
                return Ended::Full;
            }
            if self.steps >= until {
                return Ended::Paused;
            }
            self.expand();
            self.next += 1;
        }
    }

    fn expand(&mut self) {
        let from = self.next;
        let here = self.states[from as usize];
        let state = self.model.unpack(here);
        let Check { model, batch, steps, marks, edges, .. } = self;
        // Self-loops and repeats of the previous successor are common, and need no lookup.
        let mut last = here;
        model.steps(&state, |action, transition| {
            *steps += 1;
            record_transition(marks, edges, Witness { from, action }, &transition);
            let to = transition.to;
            if to != here && to != last {
                last = to;
                batch.push((to, from));
            }
        });
    }

    /// Looks up the batched successors in the visited set and stores the new ones.
    fn flush_batch(&mut self) {
        let Check { visited, batch, states, parents, .. } = self;
        visited.insert_all(batch, |(state, from)| {
            if states.len() == states.capacity() {
                // Grow by a quarter instead of doubling: these two vectors are a large part of the checker's memory.
                let more = states.len() / 4 + 1024;
                states.reserve_exact(more);
                parents.reserve_exact(more);
            }
            states.push(state);
            parents.push(from);
        });
        self.batch.clear();
    }

    #[expect(
        clippy::cast_possible_truncation,
        reason = "bounded by Bounds::states, a u32, and one state's steps"
    )]
    fn found(&self) -> u32 {
        self.states.len() as u32
    }

    /// Returns the model being checked.
    pub fn model(&self) -> &M {
        &self.model
    }

    /// Returns the progress so far.
    pub fn progress(&self) -> Progress {
        let states = self.found();
        Progress { states, frontier: states - self.next, depth: self.depth, steps: self.steps }
    }

    /// Returns the first transition found with this mark, or `None` if there is none so far.
    pub fn first(&self, mark: usize) -> Option<Witness> {
        self.marks[mark]
    }

    /// Returns the count and the first occurrence of an edge kind.
    pub fn edge(&self, edge: usize) -> Edge {
        self.edges[edge]
    }

    /// Returns the actions of the shortest path from the initial state that ends with `witness`.
    pub fn path(&self, witness: Witness) -> Vec<u16> {
        let mut path = vec![witness.action];
        let mut at = witness.from;
        while at != 0 {
            let from = self.parents[at as usize];
            path.push(self.action_between(from, at));
            at = from;
        }
        path.reverse();
        path
    }

    /// Iterates over the search tree: each state in discovery order, with its parent's index and the action from that parent
    /// (`None` for the initial state).
    pub fn tree(&self) -> impl Iterator<Item = (M::State, Option<(u32, u16)>)> {
        (0..self.found()).map(|at| {
            let from = self.parents[at as usize];
            let way = (at != 0).then(|| (from, self.action_between(from, at)));
            (self.model.unpack(self.states[at as usize]), way)
        })
    }

    /// Finds the first action that leads from one state to another. Storing it instead would cost two bytes per state.
    fn action_between(&self, from: u32, to: u32) -> u16 {
        let state = self.model.unpack(self.states[from as usize]);
        let leads = |action: &u16| {
            let transition = self.model.step(&state, *action);
            transition.is_some_and(|transition| self.model.pack(&transition.to) == self.states[to as usize])
        };
        (0..self.model.actions()).find(leads).unwrap_or_default()
    }

    /// Returns the bytes currently allocated for the states, their parents and the visited set.
    pub fn memory(&self) -> usize {
        self.states.capacity() * size_of::<u64>()
            + self.parents.capacity() * size_of::<u32>()
            + self.visited.memory()
    }
}

fn record_transition(
    marks: &mut [Option<Witness>],
    edges: &mut [Edge],
    witness: Witness,
    transition: &Transition<u64>,
) {
    if let Some(edge) = transition.edge {
        let edge = &mut edges[edge as usize];
        edge.count += 1;
        edge.first.get_or_insert(witness);
    }
    let mut shown = transition.marks;
    while shown != 0 {
        marks[shown.trailing_zeros() as usize].get_or_insert(witness);
        shown &= shown - 1;
    }
}

/// The set of packed states found so far.
enum VisitedSet {
    Hashed(HashTable),
    Dense(BitSet),
}

impl VisitedSet {
    /// Inserts `states` in order, and passes each new one to `emit`.
    fn insert_all(&mut self, states: &[(u64, u32)], emit: impl FnMut((u64, u32))) {
        match self {
            VisitedSet::Hashed(table) => table.insert_all(states, emit),
            VisitedSet::Dense(bits) => bits.insert_all(states, emit),
        }
    }

    fn memory(&self) -> usize {
        match self {
            VisitedSet::Hashed(table) => (table.slots.len() + table.recent.len()) * size_of::<u64>(),
            VisitedSet::Dense(bits) => bits.0.len() * size_of::<u64>(),
        }
    }
}

/// A bit set with one bit per possible packed state.
struct BitSet(Vec<u64>);

impl BitSet {
    fn new(size: u32) -> Self {
        BitSet(vec![0; (size as usize).div_ceil(64)])
    }

    fn insert_all(&mut self, states: &[(u64, u32)], mut emit: impl FnMut((u64, u32))) {
        for &(state, from) in states {
            let bit = 1 << (state % 64);
            let word = &mut self.0[to_index(state / 64)];
            if *word & bit == 0 {
                *word |= bit;
                emit((state, from));
            }
        }
    }
}

/// An open-addressing hash set that stores packed states inline, so finding a known state usually takes one memory access.
struct HashTable {
    /// Each slot holds a packed state plus 1, so that 0 can mean empty.
    slots: Vec<u64>,
    used: usize,
    /// A cache of recently seen states (plus 1), indexed by the low bits of the hash. Many states recur soon after.
    recent: Vec<u64>,
}

/// The number of entries in the cache of recent states.
const RECENT_CACHE_SIZE: usize = 1 << 10;

/// The number of states that are looked up together.
const BATCH_SIZE: usize = 48;

impl HashTable {
    fn new() -> Self {
        HashTable { slots: vec![0; 1 << 10], used: 0, recent: vec![0; RECENT_CACHE_SIZE] }
    }

    fn insert_all(&mut self, states: &[(u64, u32)], mut emit: impl FnMut((u64, u32))) {
        for states in states.chunks(BATCH_SIZE) {
            // Load every state's first slot before inserting any, so that the CPU can overlap the cache misses.
            let mut seen = [(0, 0); BATCH_SIZE];
            for (seen, &(state, _)) in seen.iter_mut().zip(states) {
                let hash = mix(state);
                let recent = &mut self.recent[to_index(hash) % RECENT_CACHE_SIZE];
                if *recent == state + 1 {
                    *seen = (0, state + 1);
                    continue;
                }
                *recent = state + 1;
                let at = self.start(hash);
                *seen = (at, self.slots[at]);
            }
            let slots = self.slots.len();
            for (&(at, there), &(state, from)) in seen.iter().zip(states) {
                if there == state + 1 {
                    continue;
                }
                // Recompute the slot if the table has grown since the first pass.
                let at = if self.slots.len() == slots { at } else { self.start(mix(state)) };
                if self.insert(state, at) {
                    emit((state, from));
                    // Check the load after every insert, so that memory use does not depend on batch boundaries.
                    if (self.used + 1) * 6 > self.slots.len() * 5 {
                        self.grow();
                    }
                }
            }
        }
    }

    /// Inserts `state` by linear probing from slot `at`. Returns false if it was already present.
    fn insert(&mut self, state: u64, mut at: usize) -> bool {
        loop {
            match self.slots[at] {
                0 => {
                    self.slots[at] = state + 1;
                    self.used += 1;
                    return true;
                }
                there if there == state + 1 => return false,
                _ => at = if at + 1 == self.slots.len() { 0 } else { at + 1 },
            }
        }
    }

    /// Grows the table by half, which wastes less memory than doubling.
    fn grow(&mut self) {
        let slots = self.slots.len() + self.slots.len() / 2;
        let before = std::mem::replace(&mut self.slots, vec![0; slots]);
        self.used = 0;
        for there in before.into_iter().filter(|there| *there != 0) {
            let at = self.start(mix(there - 1));
            self.insert(there - 1, at);
        }
    }

    /// Returns the first slot to probe: the upper half of the hash, scaled to the table size.
    fn start(&self, hash: u64) -> usize {
        to_index(((hash >> 32) * self.slots.len() as u64) >> 32)
    }
}

#[expect(clippy::cast_possible_truncation, reason = "a place in a table that is in memory")]
fn to_index(at: u64) -> usize {
    at as usize
}

/// Hashes a state, mixing into the upper bits. It is platform-independent and avoids 128-bit multiplication, which wasm lacks.
fn mix(state: u64) -> u64 {
    let product = (state ^ state >> 32).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    (product ^ product >> 29).wrapping_mul(0xd6e8_feb8_6659_fd93)
}
