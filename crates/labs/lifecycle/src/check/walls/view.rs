//! The data that the 3D view displays, and the commands that it accepts.

use super::cells::Walls;
use super::lane::Lane;
use super::search::{can_still_succeed, reachable, shortest, situation};
use super::spot::{WALLS, behind, faults_at, next, way};
use crate::action::{Action, Fixture};
use crate::answer::Answer;
use crate::check::adversary::Adversary;
use crate::check::situation::Situation;
use crate::gate::{Checkpoint, Gate};
use crate::lab::Session;
use crate::reason::HoldReason;
use crate::request::{Approval, Remediation};
use crate::screen::{HoldView, MomentView, SessionViews as _};
use crate::state::{Hold, State, StateName};
use machine::HistoryFull;
use serde::{Deserialize, Serialize};

/// A row of a wall: a range of message ages.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RowView {
    /// The lowest age in the row, in ticks.
    pub from: u32,
    /// The highest age in the row; `None` if there is no upper limit.
    pub to: Option<u32>,
    /// Whether a message of this age has expired.
    pub is_old: bool,
}

/// Whether messages pass through a cell.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum CellKind {
    /// No message passes.
    Closed,
    /// Messages pass with only some of the cell's fault combinations.
    Part,
    /// Every message passes.
    Open,
    /// Messages pass only because a gate is off.
    Wrong,
}

/// A cell of a wall: one column of faults at one range of ages.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CellView {
    /// Whether messages pass through the cell.
    pub kind: CellKind,
    /// The number of the cell's fault combinations with which a message passes.
    pub open: u32,
    /// The total number of fault combinations in the cell.
    pub of: u32,
    /// The reason that messages are held here; `None` if they are not, or if the reason differs between fault combinations.
    pub reason: Option<HoldReason>,
}

/// A gate that the user can toggle at a wall.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct GateSwitch {
    /// The gate.
    pub gate: Gate,
    /// The column that the gate blocks; `None` for the Age gate, which blocks the expired rows.
    pub lane: Option<Lane>,
    /// Whether the gate is switched off.
    pub is_off: bool,
}

/// One checkpoint, drawn as a wall: a grid of faults by age.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WallView {
    /// The wall's checkpoint.
    pub at: Checkpoint,
    /// The gates that the user can toggle.
    pub gates: Vec<GateSwitch>,
    /// The number of (fault combination, age) pairs with which a message passes.
    pub open: u64,
    /// How many of those pass only because a gate is off.
    pub wrong: u64,
    /// The total number of (fault combination, age) pairs.
    pub of: u64,
    /// The cells in row-major order, six per row.
    pub cells: Vec<CellView>,
}

/// A position of the message in the 3D view.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SpotView {
    /// The number of walls that the message has passed, from 0 to 3.
    pub passed: u8,
    /// Whether the message is HELD, because the next wall refused it or the state was forced.
    pub is_held: bool,
    /// The column for the message's faults.
    pub lane: Lane,
    /// The row for the message's age.
    pub row: u32,
    /// Whether the trail has a gap before this position, for example because the state was forced.
    pub is_apart: bool,
}

/// How a run has ended, if it has.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// The run is still in progress.
    Open,
    /// The message is HELD, other than as described by `Caught`.
    Held,
    /// The message passed the redrive gates only because one was off, and a final gate then refused it.
    Caught,
    /// The message succeeded only because a final gate was off.
    Slipped,
    /// The message succeeded.
    Done,
}

/// Everything that the 3D view shows at the current step.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WallsScreen {
    /// The outcome of the last action; `None` if the user navigated to this step.
    pub answer: Option<Answer>,
    /// The message's state.
    pub state: StateName,
    /// The checkpoint and reason, if a gate refused the message.
    pub hold: Option<HoldView>,
    /// How the run has ended, if it has.
    pub ending: Ending,
    /// The message's age, in ticks.
    pub age: i64,
    /// The number of ticks until the message expires.
    pub left: i64,
    /// The current faults, as the gates that would detect them.
    pub wrong: Vec<Gate>,
    /// The next wall that the message will reach; `None` if it is HELD or SUCCEEDED.
    pub next: Option<Checkpoint>,
    /// The message's trail, ending at its current position.
    pub way: Vec<SpotView>,
    /// The rows of every wall.
    pub rows: Vec<RowView>,
    /// The walls, in lifecycle order.
    pub walls: Vec<WallView>,
    /// Whether any gate is off or any rule variant is on.
    pub altered: bool,
    /// Every step of the history, for the timeline.
    pub moments: Vec<MomentView>,
    /// The link to this step; `None` if it would be too long.
    pub link: Option<String>,
}

/// The cells from which the message can still succeed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LivesView {
    /// For each wall, in the order of [`WallView::cells`]: whether the message can reach that cell and still succeed.
    pub walls: Vec<Vec<bool>>,
    /// The number of reachable model states that have the message's current lifecycle state and can still lead to success.
    pub count: u32,
}

/// A command in the 3D view: send the message on, or change its environment.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Deed {
    /// Send the message to the next wall. A redrive is first approved, and its cause marked as fixed.
    Send,
    /// Advance the clock by one tick.
    Tick,
    /// Toggle whether the consumer supports the schema.
    Schema,
    /// Toggle whether the side effect is known.
    Effect,
    /// Change the body, or restore it.
    Body,
    /// Change the operation ID, or restore it.
    Id,
}

impl Deed {
    /// Returns the number of the equivalent model action, or `None` for `Send`.
    fn number(self) -> Option<u16> {
        match self {
            Deed::Send => None,
            Deed::Tick => Some(3),
            Deed::Schema => Some(4),
            Deed::Effect => Some(5),
            Deed::Body => Some(6),
            Deed::Id => Some(7),
        }
    }
}

/// The 3D view's queries and commands on a lifecycle [`Session`].
pub trait WallsSession {
    /// Returns everything that the 3D view shows at the current step. `answer` is the outcome of the last action.
    fn screen(&self, answer: Option<Answer>) -> WallsScreen;

    /// Runs the commands in order and returns the outcome of the last action, or `None` if no action ran.
    ///
    /// # Errors
    /// The history is full. The actions already applied are kept.
    fn live(&mut self, deeds: &[Deed]) -> Result<Option<Answer>, HistoryFull>;

    /// Toggles a gate, then replays the run under the new rules, stopping before the step at which the message was held, if any.
    /// A gate that does not belong to checkpoint `at` is not toggled. At the receive checkpoint, this does nothing.
    ///
    /// # Errors
    /// See [`WallsSession::live`].
    fn switch(&mut self, at: Checkpoint, gate: Gate) -> Result<(), HistoryFull>;

    /// Moves the message in front of a cell by the shortest run from the current state or, failing that, from the start.
    /// Returns false and changes nothing if no run is found within the model checker's limits.
    ///
    /// # Errors
    /// See [`WallsSession::live`].
    fn go_to(&mut self, at: Checkpoint, lane: Lane, row: u32) -> Result<bool, HistoryFull>;

    /// Returns the cells from which the message can still succeed, or `None` if the policy exceeds the model checker's limits.
    fn lives(&self) -> Option<LivesView>;

    /// Returns, for each cell of a wall, whether the message can still arrive in front of it. Returns `None` if the policy
    /// exceeds the model checker's limits.
    fn reach(&self, at: Checkpoint) -> Option<Vec<bool>>;
}

impl WallsSession for Session {
    fn screen(&self, answer: Option<Answer>) -> WallsScreen {
        let rules = self.lab().rules;
        let walls = Walls::of(rules);
        let world = self.state();
        let life = world.record.life;
        let state = life.state.name();
        let view = self.lab().view(world);
        let wrong = faults_at(world, next(state).unwrap_or(Checkpoint::Consume), &rules);
        WallsScreen {
            answer,
            state,
            hold: view.record.hold,
            ending: ending(self, &walls),
            age: view.record.age,
            left: view.record.left.ticks,
            wrong: super::lane::FAULTS.into_iter().filter(|gate| wrong.has(*gate)).collect(),
            next: next(state),
            way: way(self, &walls),
            rows: walls.rows(),
            walls: WALLS.map(|at| walls.wall(at)).into(),
            altered: rules.altered(),
            moments: self.timeline(),
            link: self.link("").ok(),
        }
    }

    fn live(&mut self, deeds: &[Deed]) -> Result<Option<Answer>, HistoryFull> {
        let mut last = None;
        for deed in deeds {
            let actions = match deed.number() {
                Some(number) => to_lab_actions(self, &[number]),
                None => send(self),
            };
            for action in actions {
                last = Some(self.act(&action)?.answer);
            }
        }
        Ok(last)
    }

    fn switch(&mut self, at: Checkpoint, gate: Gate) -> Result<(), HistoryFull> {
        let mut rules = self.lab().rules;
        let off = match at {
            Checkpoint::Receive => return Ok(()),
            Checkpoint::Redrive => &mut rules.redrive_off,
            Checkpoint::Consume => &mut rules.consume_off,
        };
        if at.gates().contains(&gate) {
            *off = off.switched(gate);
        }
        let history = self.history();
        let is_held = |state: State| state.name() == StateName::Held;
        let path = history.path().into_iter().skip(1);
        let count = path.take_while(|id| !is_held(history.moment(*id).state.record.life.state)).count();
        self.replay_under(rules, count)
    }

    fn go_to(&mut self, at: Checkpoint, lane: Lane, row: u32) -> Result<bool, HistoryFull> {
        let rules = self.lab().rules;
        let (Ok(model), Some(row)) =
            (Adversary::new(rules), Walls::of(rules).rows().get(row as usize).copied())
        else {
            return Ok(false);
        };
        let is_there = |state: &Situation| {
            next(state.life.state.name()) == Some(at)
                && state.life.state != State::Retry
                && Lane::of(state.wrong()) == lane
                && state.age() >= i64::from(row.from)
                && row.to.is_none_or(|to| state.age() <= i64::from(to))
        };
        if let Some(run) = shortest(model, situation(self.state(), &model), is_there) {
            for action in to_lab_actions(self, &run) {
                self.act(&action)?;
            }
            return Ok(true);
        }
        let mut restarted = self.clone();
        restarted.replay_under(rules, 0)?;
        let Some(run) = shortest(model, situation(restarted.state(), &model), is_there) else {
            return Ok(false);
        };
        for action in to_lab_actions(&restarted, &run) {
            restarted.act(&action)?;
        }
        *self = restarted;
        Ok(true)
    }

    fn lives(&self) -> Option<LivesView> {
        let model = Adversary::new(self.lab().rules).ok()?;
        let here = self.state().record.life.state.name();
        let states = can_still_succeed(model, reachable(model, situation(self.state(), &model))?);
        let count = states.iter().filter(|state| state.life.state.name() == here).count();
        Some(LivesView {
            walls: WALLS.map(|at| cells_of(&model, &states, at)).into(),
            count: u32::try_from(count).unwrap_or(u32::MAX),
        })
    }

    fn reach(&self, at: Checkpoint) -> Option<Vec<bool>> {
        let model = Adversary::new(self.lab().rules).ok()?;
        Some(cells_of(&model, &reachable(model, situation(self.state(), &model))?, at))
    }
}

/// Returns, for each cell of a wall, whether any of `states` is in front of it.
fn cells_of(model: &Adversary, states: &[Situation], at: Checkpoint) -> Vec<bool> {
    let rows = Walls::of(*model.rules()).rows();
    let mut cells = vec![false; rows.len() * Lane::ALL.len()];
    for state in states.iter().filter(|state| next(state.life.state.name()) == Some(at)) {
        let lane = Lane::ALL.iter().position(|lane| *lane == Lane::of(state.wrong()));
        let row = rows.iter().rposition(|row| i64::from(row.from) <= state.age());
        if let (Some(lane), Some(row)) = (lane, row) {
            cells[row * Lane::ALL.len() + lane] = true;
        }
    }
    cells
}

/// Translates a path of model actions into lab actions, starting from the session's current state.
fn to_lab_actions(session: &Session, run: &[u16]) -> Vec<Action> {
    let model = Adversary::unchecked(session.lab().rules);
    model.actions_from(session.state(), situation(session.state(), &model), run)
}

/// Returns the actions that send the message to the next wall.
fn send(session: &Session) -> Vec<Action> {
    let world = session.state();
    let state = world.record.life.state.name();
    match next(state) {
        None => Vec::new(),
        Some(Checkpoint::Receive) if state == StateName::Retry => vec![Action::ReceiveOnce],
        Some(Checkpoint::Receive) => vec![Action::ReceiveCycle],
        Some(Checkpoint::Redrive) => {
            let mut actions = Vec::new();
            if world.request.approval == Approval::Missing {
                actions.push(Action::Turn(Fixture::Approval(Approval::Granted)));
            }
            if world.request.remediation == Remediation::NotFixed {
                actions.push(Action::Turn(Fixture::Remediation(Remediation::Fixed)));
            }
            actions.push(Action::Redrive);
            actions
        }
        Some(Checkpoint::Consume) => vec![Action::Consume],
    }
}

/// Determines how the current run has ended.
fn ending(session: &Session, walls: &Walls) -> Ending {
    let rules = session.lab().rules;
    let history = session.history();
    let path = history.path();
    let has_slipped = |through: Checkpoint| {
        path.iter().zip(path.iter().skip(1)).any(|(from, to)| {
            let (from, to) = (&history.moment(*from).state, &history.moment(*to).state);
            let (before, after) = (from.record.life.state.name(), to.record.life.state.name());
            let age = u32::try_from(from.record.life.age(from.now).max(0)).unwrap_or(u32::MAX);
            next(before) == Some(through)
                && behind(after) > behind(before)
                && walls.meeting(through, faults_at(from, through, &rules), age).is_wrong
        })
    };
    match session.state().record.life.state {
        State::Succeeded if has_slipped(Checkpoint::Consume) => Ending::Slipped,
        State::Succeeded => Ending::Done,
        State::Held(Hold::Stopped { at: Checkpoint::Consume, .. }) if has_slipped(Checkpoint::Redrive) => {
            Ending::Caught
        }
        State::Held(_) => Ending::Held,
        _ => Ending::Open,
    }
}
