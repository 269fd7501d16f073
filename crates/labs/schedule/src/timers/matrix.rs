//! The results matrix: for each variant and fault model, the reachable verdicts and the shortest run to each.

use super::lab::{ACTIONS, Action, Answer, Timers};
use super::points::Point;
use super::table::State;
use super::variant::Variant;
use super::verdict::Verdict;
use super::worker::Next;
use machine::{Bounds, Check, Machine as _, Model, Transition};
use serde::{Deserialize, Serialize};

/// A run of the timers lab that reaches a verdict.
pub type Run = crate::run::Run<Verdict>;

/// The faults that the model checker may inject.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum FaultModel {
    /// No faults.
    None,
    /// One worker crash, at any point.
    Crash,
    /// Up to two worker crashes.
    CrashTwice,
    /// Workers can stall: time may pass even though a worker is ready to continue.
    SlowWork,
}

/// The fault budget of a model check. Faults can occur at any point in a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Within {
    /// The maximum number of crashes of busy workers: 0 to 3.
    pub deaths: u8,
    /// Whether time may pass even though a worker is ready to continue.
    pub is_slow: bool,
}

impl FaultModel {
    /// Every fault model, in order.
    pub const ALL: [FaultModel; 4] =
        [FaultModel::None, FaultModel::Crash, FaultModel::CrashTwice, FaultModel::SlowWork];

    /// The fault budget of this fault model.
    pub fn within(self) -> Within {
        match self {
            FaultModel::None => Within::default(),
            FaultModel::Crash => Within { deaths: 1, is_slow: false },
            FaultModel::CrashTwice => Within { deaths: 2, is_slow: false },
            FaultModel::SlowWork => Within { deaths: 0, is_slow: true },
        }
    }
}

/// The result of model-checking a variant within a fault budget.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Found {
    /// The shortest run to each reachable verdict, worst first. Final verdicts that are not listed are unreachable.
    pub runs: Vec<Run>,
    /// The shortest run in which a worker blocks on another's transaction; null if there is none. Its verdict is `Open`.
    pub waits: Option<Run>,
    /// The number of states explored.
    pub states: u32,
}

impl Found {
    /// The worst reachable verdict.
    pub fn worst(&self) -> Option<Verdict> {
        self.runs.first().map(|run| run.verdict)
    }
}

/// One cell of the matrix: a variant's results under one fault model.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Cell {
    /// The fault model.
    pub turn: FaultModel,
    /// The model checker's result.
    pub found: Found,
}

/// A variant's name, its row of the matrix, and its crash points.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct VariantRow(
    #[cfg_attr(feature = "types", ts(type = "VariantName"))] pub &'static str,
    pub Vec<Cell>,
    pub Vec<Point>,
);

/// The final verdicts, worst first. A verdict's index is its bit in `Transition::marks`.
const VERDICTS: [Verdict; 5] =
    [Verdict::Doubled, Verdict::Silent, Verdict::DeadLetter, Verdict::Absorbed, Verdict::Once];

/// The bit in `Transition::marks` that is set when a worker blocks on another's lock.
const WAITS: usize = VERDICTS.len();

/// Computes a variant's row of the matrix: one cell per fault model.
///
/// ```
/// use schedule::timers::{Timers, Verdict, cells};
/// let worst = |name| {
///     let cells = cells(&Timers::named(name).unwrap().variant);
///     cells.iter().filter_map(|cell| cell.found.worst()).max()
/// };
/// assert_eq!(worst("as-the-course-writes-it"), Some(Verdict::Silent));
/// assert_eq!(worst("lease-shorter-than-work"), Some(Verdict::Doubled));
/// assert_eq!(worst("lease"), Some(Verdict::Absorbed));
/// ```
pub fn cells(variant: &Variant) -> Vec<Cell> {
    FaultModel::ALL
        .into_iter()
        .map(|faults| Cell { turn: faults, found: every_run(variant, faults.within()) })
        .collect()
}

/// Model-checks every run of a variant within a fault budget.
pub fn every_run(variant: &Variant, within: Within) -> Found {
    let mut check = Check::new(World { lab: Timers { variant: *variant }, within }, Bounds::default());
    check.run(u64::MAX);
    let run = |mark: usize, verdict: Verdict| Run::to::<Timers, _>(&check, mark, verdict, variant, &ACTIONS);
    Found {
        runs: VERDICTS.iter().enumerate().filter_map(|(mark, &verdict)| run(mark, verdict)).collect(),
        waits: run(WAITS, Verdict::Open),
        states: check.progress().states,
    }
}

/// The model to check: a variant and a fault budget.
struct World {
    lab: Timers,
    within: Within,
}

impl World {
    fn allows(&self, state: &State, action: Action) -> bool {
        let next = |number: u8| state.workers[usize::from(number)].next;
        match action {
            Action::Pass => {
                let is_prompt =
                    |it: &super::Worker| matches!(it.next, Next::Poll | Next::Return) || it.left > 0;
                self.within.is_slow || state.workers.iter().all(is_prompt)
            }
            // Symmetry reduction: when both workers are idle, only worker 0 polls.
            Action::Poll(number) => number == 0 || next(0) != Next::Poll,
            Action::Die(number) => state.deaths < self.within.deaths && next(number) != Next::Poll,
            Action::Step(_) | Action::Return(_) => true,
        }
    }
}

impl Model for World {
    type State = State;
    const MARKS: usize = VERDICTS.len() + 1;
    const EDGES: usize = 0;

    fn initial(&self) -> State {
        self.lab.initial()
    }

    fn actions(&self) -> u16 {
        9
    }

    fn pack(&self, state: &State) -> u64 {
        self.lab.pack(state)
    }

    fn unpack(&self, packed: u64) -> State {
        Timers::unpack(packed)
    }

    fn step(&self, state: &State, action: u16) -> Option<Transition<State>> {
        let action = ACTIONS[usize::from(action)];
        if !self.allows(state, action) {
            return None;
        }
        let (to, answer) = self.lab.step(state, &action, &mut |_| ());
        // Check for a rejection first, because most actions are rejected in most states.
        if matches!(answer, Answer::Refused(_)) || self.lab.is_over(state) {
            return None;
        }
        let verdict = self.lab.verdict(&to);
        let marks = VERDICTS.iter().position(|it| *it == verdict).map_or(0, |mark| 1 << mark);
        Some(Transition { to, marks: marks | u64::from(answer == Answer::Waits) << WAITS, edge: None })
    }
}
