//! The message's position at each step of a session: the trail that the 3D view draws.

use super::cells::Walls;
use super::lane::{FAULTS, Lane};
use super::view::SpotView;
use crate::action::{Action, Fixture};
use crate::gate::{Checkpoint, GateSet};
use crate::lab::Session;
use crate::rules::Rules;
use crate::state::{Hold, State, StateName};
use crate::world::World;

/// The checkpoints, in lifecycle order.
pub(super) const WALLS: [Checkpoint; 3] = [Checkpoint::Receive, Checkpoint::Redrive, Checkpoint::Consume];

/// Returns the faults that the gates would detect in `world` at checkpoint `at`.
pub(super) fn faults_at(world: &World, at: Checkpoint, rules: &Rules) -> GateSet {
    let evidence = world.evidence_at(at, rules);
    FAULTS.into_iter().filter(|gate| !gate.passes(&evidence)).collect()
}

/// Returns how many walls the message has passed and whether the next one refused it; `None` if it was forced into HELD.
fn passed(state: State) -> Option<(u8, bool)> {
    match state {
        State::Held(Hold::Stopped { at, .. }) => Some((at as u8, true)),
        State::Held(Hold::Placed) => None,
        state => Some((behind(state.name()), false)),
    }
}

/// Returns how many walls a message in this state has passed. For HELD the name does not determine that, and the result is 0.
pub(super) fn behind(state: StateName) -> u8 {
    match state {
        StateName::Ready | StateName::Retry | StateName::Held => 0,
        StateName::Quarantined => 1,
        StateName::Redriven => 2,
        StateName::Succeeded => 3,
    }
}

/// Returns the next wall for a message in this state, or `None` if it is HELD or SUCCEEDED.
pub(super) fn next(state: StateName) -> Option<Checkpoint> {
    WALLS.get(usize::from(behind(state))).copied().filter(|_| state != StateName::Held)
}

/// Returns the message's positions from the start to the current step, omitting steps in which the position did not change.
pub(super) fn way(session: &Session, walls: &Walls) -> Vec<SpotView> {
    let rules = session.lab().rules;
    let history = session.history();
    let mut way: Vec<SpotView> = Vec::new();
    for id in history.path() {
        let world = &history.moment(id).state;
        let last = way.last().copied();
        let state = world.record.life.state;
        let (passed, is_held) = passed(state).unwrap_or((last.map_or(0, |spot| spot.passed), true));
        // Keep the position at which the message was first held, because it shows why.
        if is_held && last.is_some_and(|spot| spot.is_held) {
            continue;
        }
        let at = WALLS[usize::from(passed).min(WALLS.len() - 1)];
        let is_next =
            last.is_none_or(|spot| !spot.is_held && (spot.passed..=spot.passed + 1).contains(&passed));
        let was_placed = matches!(history.action(id), Some(Action::Turn(Fixture::State(_))));
        let spot = SpotView {
            passed,
            is_held,
            lane: Lane::of(faults_at(world, at, &rules)),
            row: walls.row(world.record.life.age(world.now)),
            is_apart: was_placed || !is_next,
        };
        if last
            .is_none_or(|last| SpotView { is_apart: false, ..spot } != SpotView { is_apart: false, ..last })
        {
            way.push(spot);
        }
    }
    way
}
