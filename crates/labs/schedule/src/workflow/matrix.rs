//! The results matrix: for each variant and fault model, the reachable verdicts and the shortest run to each.

use super::points::Point;
use super::run::{ACTIONS, Action, Answer, Workflow};
use super::tally::{Tally, tally};
use super::variant::{Claim, Variant};
use super::verdict::Verdict;
use super::world::State;
use machine::{Bounds, Check, Machine as _, Model, Transition};
use serde::{Deserialize, Serialize};

/// A run of the workflow lab that reaches a verdict.
pub type Run = crate::run::Run<Verdict>;

/// The faults that the model checker may inject.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum FaultModel {
    /// No faults.
    None,
    /// The credit bureau and the bank may reject calls.
    Refusal,
    /// The signature timer may fire.
    Ring,
    /// The workers may crash once.
    Crash,
    /// The workers may crash twice.
    CrashTwice,
    /// A second worker may start, or a claim may expire, while a worker is active.
    Overlap,
    /// The workers may crash once, and the credit bureau and the bank may reject calls.
    CrashAndRefusal,
}

/// The fault budget of a model check. Faults can occur at any point in a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Within {
    /// The maximum number of crashes: 0 to 3.
    pub crashes: u8,
    /// How often a second worker may start, or a claim may expire, while a worker is active: 0 to 3.
    pub overlaps: u8,
    /// Whether the credit bureau and the bank may reject calls.
    pub refusals: bool,
    /// Whether the signature timer may fire.
    pub rings: bool,
}

impl FaultModel {
    /// Every fault model, in order.
    pub const ALL: [FaultModel; 7] = [
        FaultModel::None,
        FaultModel::Refusal,
        FaultModel::Ring,
        FaultModel::Crash,
        FaultModel::CrashTwice,
        FaultModel::Overlap,
        FaultModel::CrashAndRefusal,
    ];

    /// The fault budget of this fault model.
    pub fn within(self) -> Within {
        let none = Within::default();
        match self {
            FaultModel::None => none,
            FaultModel::Refusal => Within { refusals: true, ..none },
            FaultModel::Ring => Within { rings: true, ..none },
            FaultModel::Crash => Within { crashes: 1, ..none },
            FaultModel::CrashTwice => Within { crashes: 2, ..none },
            FaultModel::Overlap => Within { overlaps: 1, ..none },
            FaultModel::CrashAndRefusal => Within { crashes: 1, refusals: true, ..none },
        }
    }
}

/// The result of model-checking a variant within a fault budget.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Found {
    /// The shortest run to each reachable verdict, worst first. Final verdicts that are not listed are unreachable.
    pub runs: Vec<Run>,
    /// The shortest run that pays out the loan twice; null if there is none.
    pub paid_twice: Option<Run>,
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
    /// The number of runs that reach each verdict.
    pub tally: Tally,
}

/// A variant's name, its row of the matrix, and its crash points.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct MatrixRow(
    #[cfg_attr(feature = "types", ts(type = "VariantName"))] pub &'static str,
    pub Vec<Cell>,
    pub Vec<Point>,
);

/// The final verdicts, worst first. A verdict's index is its bit in `Transition::marks`.
const VERDICTS: [Verdict; 5] =
    [Verdict::Doubled, Verdict::HalfDone, Verdict::Stuck, Verdict::Compensated, Verdict::DoneOnce];

/// The bit in `Transition::marks` that is set when the loan is paid twice.
const PAID_TWICE: usize = VERDICTS.len();

/// Computes a variant's row of the matrix: one cell per fault model.
///
/// ```
/// use schedule::workflow::{Verdict, Workflow, cells};
/// let worst = |name| {
///     let cells = cells(&Workflow::named(name).unwrap().variant);
///     cells.iter().filter_map(|cell| cell.found.worst()).max()
/// };
/// assert_eq!(worst("status-after"), Some(Verdict::Doubled));
/// assert_eq!(worst("durable-workflow"), Some(Verdict::Compensated));
/// ```
pub fn cells(variant: &Variant) -> Vec<Cell> {
    let cell = |faults: FaultModel| {
        let within = faults.within();
        Cell { turn: faults, found: every_run(variant, within), tally: tally(&World::new(variant, within)) }
    };
    FaultModel::ALL.into_iter().map(cell).collect()
}

/// Model-checks every run of a variant within a fault budget. With rejections and the timer enabled, one crash and one overlap
/// give a few thousand states; three of each give on the order of a hundred thousand.
pub fn every_run(variant: &Variant, within: Within) -> Found {
    let mut check = Check::new(World::new(variant, within), Bounds::default());
    check.run(u64::MAX);
    let run =
        |mark: usize, verdict: Verdict| Run::to::<Workflow, _>(&check, mark, verdict, variant, &ACTIONS);
    Found {
        runs: VERDICTS.iter().enumerate().filter_map(|(mark, &verdict)| run(mark, verdict)).collect(),
        paid_twice: run(PAID_TWICE, Verdict::Doubled),
        states: check.progress().states,
    }
}

/// The model to check: a variant and a fault budget.
pub(super) struct World {
    pub(super) lab: Workflow,
    within: Within,
}

impl World {
    fn new(variant: &Variant, within: Within) -> Self {
        World { lab: Workflow { variant: variant.clone() }, within }
    }

    fn allows(&self, state: &State, action: Action) -> bool {
        let overlaps = state.overlaps < self.within.overlaps;
        match action {
            Action::Step(_) | Action::Sign => true,
            Action::Poll => state.volatile.is_idle() || overlaps || self.lab.variant.claim == Claim::Lease,
            // With no active worker and no claim, letting time pass changes nothing that matters.
            Action::Lapse if state.volatile.is_idle() => state.durable.claimed_by.is_some(),
            Action::Lapse => overlaps,
            Action::Refuse(_) => self.within.refusals,
            Action::Ring => self.within.rings,
            Action::Crash => state.crashes < self.within.crashes,
            // Manual fixes are excluded: a run that needs one counts as stuck.
            Action::Fix => false,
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
        state.pack()
    }

    fn unpack(&self, packed: u64) -> State {
        State::unpack(packed)
    }

    fn step(&self, state: &State, action: u16) -> Option<Transition<State>> {
        let action = ACTIONS[usize::from(action)];
        if !self.allows(state, action) || self.lab.is_over(state) {
            return None;
        }
        let (to, answer) = self.lab.step(state, &action, &mut |_| ());
        if matches!(answer, Answer::Refused(_)) {
            return None;
        }
        let verdict = self.lab.verdict(&to);
        let marks = VERDICTS.iter().position(|it| *it == verdict).map_or(0, |mark| 1 << mark);
        let is_paid_twice = to.outside.times[1] > 1;
        Some(Transition { to, marks: marks | u64::from(is_paid_twice) << PAID_TWICE, edge: None })
    }
}
