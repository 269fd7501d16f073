//! The matrix: for each strategy and each fault, the results of every run and the shortest run to the worst one.

use crate::delivery::{Action, Answer, Delivery};
use crate::ledger::Verdict;
use crate::strategy::{Step, Strategy};
use crate::world::State;
use machine::{Bounds, Check, Machine as _, Model, Played, Transition};
use serde::{Deserialize, Serialize};

/// The fault that the model checker injects, once per run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum FaultModel {
    /// No fault.
    None,
    /// The process crashes before the step with this index in `Strategy::all_steps`.
    CrashBefore(u8),
    /// The broker redelivers an acknowledged message.
    Repeat,
    /// A message is redriven, with a new broker ID.
    Redrive,
    /// The stored idempotency keys expire, and then a message is redelivered.
    Forget,
    /// The second message overtakes the first.
    Swap,
    /// The model returns different arguments when it is asked for the same call again.
    Reword,
    /// The model returns different arguments, and the process crashes before the step with this index.
    RewordAndCrashBefore(u8),
}

/// The shortest run to a verdict.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Run {
    /// The verdict that the run reaches.
    pub verdict: Verdict,
    /// The number of actions in the run.
    pub length: usize,
    /// The link that replays the run.
    pub link: String,
}

/// A matrix cell: the possible verdicts of one strategy under one fault model.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Cell {
    /// The fault model.
    pub turn: FaultModel,
    /// The shortest run to each verdict that is reachable with the fault, the worst first. Empty if the fault cannot happen.
    pub runs: Vec<Run>,
    /// The number of states that the model checker visited.
    pub states: u32,
}

impl Cell {
    /// Returns the worst reachable verdict, or `None` if the fault cannot happen.
    pub fn worst(&self) -> Option<Verdict> {
        self.runs.first().map(|run| run.verdict)
    }
}

/// The verdicts that a run can end with, the worst first.
pub(crate) const VERDICTS: [Verdict; 6] =
    [Verdict::Unapproved, Verdict::Lost, Verdict::Doubled, Verdict::Stuck, Verdict::Held, Verdict::Exact];

/// Returns a strategy's row of the matrix: one cell without a fault, and one for each crash point and other fault that applies.
///
/// ```
/// use delivery::{Delivery, FaultModel, Verdict, cells};
/// let lab = Delivery::named("one-transaction").unwrap();
/// let worst = |faults| cells(&lab.strategy).iter().find(|cell| cell.turn == faults).unwrap().worst();
/// assert_eq!(worst(FaultModel::Repeat), Some(Verdict::Exact));
/// // The broker retains messages no longer than the IDs are stored, so nothing is redelivered after the IDs expire.
/// assert_eq!(worst(FaultModel::Forget), None);
/// let lab = Delivery::named("at-most-once").unwrap();
/// // The crash comes after the acknowledgement and before the side effect.
/// let cell = cells(&lab.strategy).into_iter().find(|cell| cell.turn == FaultModel::CrashBefore(2)).unwrap();
/// assert_eq!((cell.worst(), cell.runs[0].link.as_str()), (Some(Verdict::Lost), "1.delivery.s2~x...at-most-once"));
/// ```
pub fn cells(strategy: &Strategy) -> Vec<Cell> {
    let steps = || (1..strategy.all_steps().len()).map(|at| u8::try_from(at).unwrap_or(u8::MAX));
    let mut all = vec![FaultModel::None];
    all.extend(steps().map(FaultModel::CrashBefore));
    if strategy.agent.is_none() {
        all.extend([FaultModel::Repeat, FaultModel::Redrive, FaultModel::Forget]);
    }
    if strategy.messages.len() > 1 {
        all.push(FaultModel::Swap);
    }
    if strategy.steps.contains(&Step::AskModel) {
        all.push(FaultModel::Reword);
        all.extend(steps().map(FaultModel::RewordAndCrashBefore));
    }
    all.into_iter().map(|faults| runs(strategy, faults)).collect()
}

/// Model-checks a strategy under one fault model.
pub fn runs(strategy: &Strategy, faults: FaultModel) -> Cell {
    let (runs, states) = shortest(strategy, Allowed::Once(faults));
    Cell { turn: faults, runs, states }
}

/// A fault budget: which faults may happen and how often, at any point in a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(default, deny_unknown_fields)]
#[expect(clippy::struct_excessive_bools, reason = "each is something that may happen or not")]
pub struct Within {
    /// The maximum number of crashes: 0 to 3.
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub crashes: u8,
    /// The maximum number of redeliveries and redrives of acknowledged messages: 0 to 3.
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub repeats: u8,
    /// Whether a message may be redriven with a new broker ID. A redrive counts against `repeats`.
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub redrives: bool,
    /// Whether the stored idempotency keys may expire.
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub forgets: bool,
    /// Whether the second message may overtake the first.
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub swaps: bool,
    /// Whether the model may return different arguments for the same call.
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub rewords: bool,
}

/// Returns the shortest run to each verdict that is reachable within a fault budget, the worst first.
///
/// ```
/// use delivery::{Delivery, Verdict, Within, runs_within};
/// let twice = Within { crashes: 2, repeats: 1, ..Within::default() };
/// let worst = |name: &str| runs_within(&Delivery::named(name).unwrap().strategy, twice)[0].verdict;
/// assert_eq!(worst("at-least-once"), Verdict::Doubled);
/// assert_eq!(worst("one-transaction"), Verdict::Exact);
/// ```
pub fn runs_within(strategy: &Strategy, within: Within) -> Vec<Run> {
    shortest(strategy, Allowed::Within(within)).0
}

fn shortest(strategy: &Strategy, allowed: Allowed) -> (Vec<Run>, u32) {
    let lab = Delivery { strategy: strategy.clone() };
    let mut check = Check::new(World { lab, allowed }, Bounds::default());
    check.run(u64::MAX);
    let runs = VERDICTS.iter().enumerate().filter_map(|(mark, &verdict)| {
        let action = |number: u16| ACTIONS.get(usize::from(number)).copied();
        let Played { length, link } =
            Played::shortest::<Delivery, _>(&check, mark, strategy.clone(), action)?;
        Some(Run { verdict, length: usize::try_from(length).unwrap_or(usize::MAX), link })
    });
    (runs.collect(), check.progress().states)
}

const ACTIONS: [Action; 9] = [
    Action::Step,
    Action::Crash,
    Action::Repeat(0),
    Action::Repeat(1),
    Action::Redrive(0),
    Action::Redrive(1),
    Action::Forget,
    Action::Swap,
    Action::Reword,
];

/// The faults that the model checker may inject.
#[derive(Clone, Copy)]
enum Allowed {
    /// One fault, once.
    Once(FaultModel),
    /// Any faults within a budget.
    Within(Within),
}

/// The model that is checked: a delivery and its allowed faults.
struct World {
    lab: Delivery,
    allowed: Allowed,
}

impl World {
    fn allows(&self, state: &State, action: Action) -> bool {
        match self.allowed {
            Allowed::Once(faults) => faults.allows(state, action),
            Allowed::Within(within) => within.allows(state, action),
        }
    }
}

impl Allowed {
    /// Whether the fault under test has happened. A run without it says nothing about that fault.
    fn has_happened(self, state: &State) -> bool {
        match self {
            Allowed::Once(FaultModel::None) | Allowed::Within(_) => true,
            Allowed::Once(FaultModel::CrashBefore(_)) => state.crashes > 0,
            Allowed::Once(FaultModel::Repeat | FaultModel::Redrive) => state.repeats > 0,
            Allowed::Once(FaultModel::Forget) => state.durable.is_pruned && state.repeats > 0,
            Allowed::Once(FaultModel::Swap) => state.durable.is_swapped,
            // Changed arguments count only once the model has returned them.
            Allowed::Once(FaultModel::Reword) => state.durable.run.model == 3,
            Allowed::Once(FaultModel::RewordAndCrashBefore(_)) => {
                state.durable.run.model == 3 && state.crashes > 0
            }
        }
    }
}

impl Within {
    fn allows(self, state: &State, action: Action) -> bool {
        match action {
            Action::Step => true,
            Action::Crash => state.crashes < self.crashes,
            Action::Repeat(_) => state.repeats < self.repeats,
            Action::Redrive(_) => self.redrives && state.repeats < self.repeats,
            Action::Forget => self.forgets,
            Action::Swap => self.swaps,
            Action::Reword => self.rewords,
        }
    }
}

impl FaultModel {
    fn allows(self, state: &State, action: Action) -> bool {
        match action {
            Action::Step => true,
            Action::Crash => {
                state.crashes == 0
                    && state.volatile.hand > 0
                    && [FaultModel::CrashBefore, FaultModel::RewordAndCrashBefore]
                        .iter()
                        .any(|before| self == before(state.volatile.at))
            }
            Action::Repeat(_) => {
                state.repeats == 0
                    && (self == FaultModel::Repeat || (self == FaultModel::Forget && state.durable.is_pruned))
            }
            Action::Redrive(_) => self == FaultModel::Redrive && state.repeats == 0,
            Action::Forget => self == FaultModel::Forget,
            Action::Swap => self == FaultModel::Swap,
            Action::Reword => matches!(self, FaultModel::Reword | FaultModel::RewordAndCrashBefore(_)),
        }
    }
}

impl Model for World {
    type State = State;
    const MARKS: usize = VERDICTS.len();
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
        if !self.allows(state, action) {
            return None;
        }
        let (to, answer) = self.lab.step(state, &action, &mut |_| ());
        if matches!(answer, Answer::Refused(_)) {
            return None;
        }
        let verdict = self.lab.ledger(&to).verdict;
        let mark = VERDICTS.iter().position(|it| *it == verdict).filter(|_| self.allowed.has_happened(&to));
        let marks = mark.map_or(0, |mark| 1 << mark);
        Some(Transition { to, marks, edge: None })
    }
}
