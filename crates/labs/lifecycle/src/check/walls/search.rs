//! Reachability searches for the 3D view: the model checker, started from the lab's current state.

use super::lane::FAULTS;
use crate::check::adversary::Adversary;
use crate::check::situation::{Payload, Situation};
use crate::gate::{Gate, GateSet};
use crate::record::SideEffect;
use crate::state::{State, StateName};
use crate::world::World;
use machine::{Bounds, Check, Ended, Model, Transition};

/// The search uses model actions 0 to 8: the receives, consume, the environment changes and the normal redrive request.
const ACTIONS: u16 = 9;

/// The maximum number of states to search. Even the largest policy that the model checker accepts needs fewer.
const MAX_STATES: u32 = 200_000;

/// The model with a custom initial state and a single mark, which is set on reaching a goal state.
struct GoalSearch<Goal> {
    model: Adversary,
    start: Situation,
    is_goal: Goal,
}

impl<Goal: Fn(&Situation) -> bool> Model for GoalSearch<Goal> {
    type State = Situation;

    const MARKS: usize = 1;

    const EDGES: usize = 0;

    fn initial(&self) -> Situation {
        self.start
    }

    fn actions(&self) -> u16 {
        ACTIONS
    }

    fn pack(&self, state: &Situation) -> u64 {
        state.pack()
    }

    fn unpack(&self, packed: u64) -> Situation {
        Situation::unpack(packed)
    }

    fn step(&self, from: &Situation, action: u16) -> Option<Transition<Situation>> {
        let Transition { to, .. } = self.model.step(from, action)?;
        Some(Transition { to, marks: u64::from((self.is_goal)(&to)), edge: None })
    }
}

impl Situation {
    /// The message's age, in ticks.
    pub fn age(&self) -> i64 {
        self.life.age(self.now)
    }

    /// Returns the current faults, as the subset of [`FAULTS`] that would refuse the message.
    pub fn wrong(&self) -> GateSet {
        let is_well = |gate| match gate {
            Gate::Schema => self.supports(self.body),
            Gate::KnownEffect => self.effect_known,
            Gate::Identity => self.id_intact,
            _ => self.body == Payload::Original,
        };
        FAULTS.into_iter().filter(|gate| !is_well(*gate)).collect()
    }
}

/// Converts the lab's state to a model state. The counters and the age are clamped so that they can be packed.
pub(super) fn situation(world: &World, model: &Adversary) -> Situation {
    let record = &world.record;
    let policy = model.rules().policy;
    let mut life = record.life;
    let age = u32::try_from(life.age(world.now).max(0)).unwrap_or(u32::MAX);
    life.created_at = 0;
    life.receives_this_cycle = life.receives_this_cycle.min(policy.receives());
    life.total_receives = life.receives_this_cycle;
    life.redrives = life.redrives.min(u32::from(policy.redrive_budget));
    if let State::Held(_) = life.state {
        life.state = StateName::Held.placed();
    }
    Situation {
        life,
        now: age.min(policy.ttl.saturating_add(1)),
        supported: world.supported.supports(record.body.schema()),
        effect_known: record.side_effect == SideEffect::None,
        id_intact: record.operation_id_intact(),
        body: if record.is_original(&record.body) { Payload::Original } else { Payload::Changed },
        approved: true,
        ..Situation::start()
    }
}

/// Returns the shortest path from `start` to a goal state, or `None` if none is found.
pub(super) fn shortest(
    model: Adversary,
    start: Situation,
    is_goal: impl Fn(&Situation) -> bool,
) -> Option<Vec<u16>> {
    if is_goal(&start) {
        return Some(Vec::new());
    }
    let mut check =
        Check::new(GoalSearch { model, start, is_goal }, Bounds { states: MAX_STATES, depth: u32::MAX });
    loop {
        let ended = check.run(1_000);
        if let Some(witness) = check.first(0) {
            return Some(check.path(witness));
        }
        if ended != Ended::Paused {
            return None;
        }
    }
}

/// Returns every state reachable from `start`, or `None` if the search hits its state limit.
pub(super) fn reachable(model: Adversary, start: Situation) -> Option<Vec<Situation>> {
    let search = GoalSearch { model, start, is_goal: |_: &Situation| false };
    let mut check = Check::new(search, Bounds { states: MAX_STATES, depth: u32::MAX });
    let ended = check.run(u64::MAX);
    (ended == Ended::Done).then(|| check.tree().map(|(state, _)| state).collect())
}

/// Filters `states` to those from which the message can still succeed.
pub(super) fn can_still_succeed(model: Adversary, states: Vec<Situation>) -> Vec<Situation> {
    let can = |state: Situation| (state.pack(), state.life.state == State::Succeeded);
    let mut states: Vec<(u64, bool)> = states.into_iter().map(can).collect();
    states.sort_unstable_by_key(|(packed, _)| *packed);
    let steps = |packed| {
        let state = Situation::unpack(packed);
        (0..ACTIONS).filter_map(move |action| Some(model.step(&state, action)?.to.pack()))
    };
    loop {
        let mut has_grown = false;
        // Later states tend to pack to larger numbers, so one backward pass marks nearly every state that can succeed.
        for at in (0..states.len()).rev() {
            let (packed, can) = states[at];
            let leads = |to: u64| {
                states.binary_search_by_key(&to, |(packed, _)| *packed).is_ok_and(|place| states[place].1)
            };
            if !can && steps(packed).any(leads) {
                states[at].1 = true;
                has_grown = true;
            }
        }
        if !has_grown {
            break;
        }
    }
    states.into_iter().filter(|(_, can)| *can).map(|(packed, _)| Situation::unpack(packed)).collect()
}
