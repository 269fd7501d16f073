//! The results matrix: for each policy and clock fault, the reachable outcomes and the shortest run to each.

use super::clock::ClockEvent;
use super::lab::{Action, Answer, Change, Clocks};
use super::packed::{Bounded, MAX_CHECKED_WRITES, TICKS};
use super::policy::Policy;
use super::record::{Fate, State};
use machine::{Bounds, Check, Machine as _, Model, Played, Transition};
use serde::Serialize;

/// The shortest run that reaches an outcome.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Run {
    /// The worst outcome of any write in the run.
    pub fate: Fate,
    /// The number of actions in the run.
    pub length: u32,
    /// The link that replays the run.
    pub link: String,
}

/// The bounds of a model check, which always has two writers and at most 3 ticks.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Within {
    /// The event that may occur once, at any point, on the first writer's clock; null if the clocks agree.
    pub clock: Option<ClockEvent>,
    /// Whether writes are sequential: each writer has seen the current value before it writes, and no write starts while another
    /// is in flight.
    pub in_turns: bool,
    /// The maximum number of writes: 1 to 4.
    pub writes: u8,
}

impl Default for Within {
    /// Synchronized clocks and three possibly concurrent writes: enough for one per writer plus a retry.
    fn default() -> Self {
        Within { clock: None, in_turns: false, writes: 3 }
    }
}

/// One cell of the matrix: the result of model-checking a policy.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Cell {
    /// The bounds of the check.
    pub within: Within,
    /// For each outcome that is the worst of some run, the shortest such run. Sorted worst first.
    pub runs: Vec<Run>,
    /// The number of states explored.
    pub states: u32,
}

impl Cell {
    /// The worst reachable outcome.
    pub fn worst(&self) -> Option<Fate> {
        self.runs.first().map(|run| run.fate)
    }
}

/// A policy's name, and its row of the matrix.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Row(#[cfg_attr(feature = "types", ts(type = "Policy"))] pub &'static str, pub Vec<Cell>);

/// The outcomes of a write that has arrived, worst first. An outcome's index is its bit in `Transition::marks`.
const FATES: [Fate; 6] =
    [Fate::NewestLost, Fate::ConcurrentLost, Fate::Conflict, Fate::Refused, Fate::Superseded, Fate::Current];

/// Computes a policy's row of the matrix: synchronized clocks and each clock event, first with sequential writes and then with
/// concurrent ones.
///
/// ```
/// use schedule::clocks::{Fate, Policy, cells};
/// let worst = |policy: &str| cells(Policy::named(policy).unwrap()).iter().filter_map(|cell| cell.worst()).max();
/// assert_eq!(worst("newest-timestamp-wins"), Some(Fate::NewestLost));
/// assert_eq!(worst("version-compare-and-set"), Some(Fate::Refused));
/// ```
pub fn cells(policy: Policy) -> Vec<Cell> {
    let clocks = || [None].into_iter().chain(ClockEvent::ALL.map(Some));
    [true, false]
        .into_iter()
        .flat_map(|in_turns| clocks().map(move |clock| Within { clock, in_turns, ..Within::default() }))
        .map(|within| runs(policy, within))
        .collect()
}

/// Model-checks every run of a policy within these bounds.
pub fn runs(policy: Policy, within: Within) -> Cell {
    let lab = Clocks::of_two(policy);
    let writes = within.writes.clamp(1, MAX_CHECKED_WRITES);
    let world = World { lab, within, bounded: Bounded { order: policy.order, writes } };
    let mut check = Check::new(world, Bounds::default());
    check.run(u64::MAX);
    let runs = FATES.iter().enumerate().filter_map(|(mark, &fate)| {
        let action = |number| check.model().action(number);
        let Played { length, link } = Played::shortest::<Clocks, _>(&check, mark, lab, action)?;
        Some(Run { fate, length, link })
    });
    Cell { within, runs: runs.collect(), states: check.progress().states }
}

/// The model to check: two writers, and at most one event on one clock.
struct World {
    lab: Clocks,
    within: Within,
    bounded: Bounded,
}

impl World {
    fn action(&self, number: u16) -> Option<Action> {
        Some(match number {
            0 => Action::Pass,
            1 => Action::Read(0),
            2 => Action::Read(1),
            3 => Action::Write(0),
            4 => Action::Write(1),
            5 => Action::Arrive(0),
            6 => Action::Arrive(1),
            _ => Action::Clock(0, self.within.clock?),
        })
    }

    fn allows(&self, state: &State, action: Action) -> bool {
        match action {
            Action::Arrive(_) => true,
            // After the last write is sent, only arrivals can change an outcome.
            _ if state.written >= self.bounded.writes => false,
            Action::Pass => state.now < TICKS,
            Action::Write(writer) => {
                let is_turn = || {
                    state.writes().iter().all(|write| write.fate != Fate::Sent)
                        && state.writers[usize::from(writer)].saw == state.contents()
                };
                !self.within.in_turns || is_turn()
            }
            Action::Clock(..) => state.clock_events == 0,
            _ => true,
        }
    }
}

impl Model for World {
    type State = State;
    const MARKS: usize = FATES.len();
    const EDGES: usize = 0;

    fn initial(&self) -> State {
        self.lab.initial()
    }

    fn actions(&self) -> u16 {
        8
    }

    fn pack(&self, state: &State) -> u64 {
        self.bounded.pack(state)
    }

    fn unpack(&self, packed: u64) -> State {
        self.bounded.unpack(packed)
    }

    fn step(&self, state: &State, action: u16) -> Option<Transition<State>> {
        let action = self.action(action).filter(|&action| self.allows(state, action))?;
        let (to, answer) = self.lab.step(state, &action, &mut |_: Change| ());
        if matches!(answer, Answer::Refused(_)) {
            return None;
        }
        let mark = to.worst().and_then(|worst| FATES.iter().position(|fate| *fate == worst));
        Some(Transition { to, marks: mark.map_or(0, |mark| 1 << mark), edge: None })
    }
}
