//! The definition of a 3D view exercise: the starting state, the task, and the goals.

use crate::level::{Distractor, Submission};
use crate::steps;
use lifecycle::{Action, Checkpoint, Lifecycle, Link};
use machine::Linked as _;
use serde::{Deserialize, Serialize};

/// The learner's task in an exercise.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// Move the message through the checkpoints, changing the gates' inputs along the way.
    Lead,
    /// Turn gates off. The model checker then explores every run.
    Switch,
    /// Mark the cells of the last checkpoint (combinations of age and gate inputs) that the message can still reach.
    Paint,
}

/// A condition that a submission must meet.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Goal {
    /// The message passed this checkpoint.
    Passes(Checkpoint),
    /// The message ends up held at this checkpoint.
    Held(Checkpoint),
    /// Some run violates an invariant.
    Breaks,
    /// At least one gate is off, and at most this many.
    Off(u32),
    /// A gate of this checkpoint is off.
    OffAt(Checkpoint),
    /// Exactly the reachable cells are marked. In a [`Kind::Lead`] exercise: the hold reason is the same as in the solution.
    Exact,
    /// A reachable cell is not marked.
    Misses,
    /// An unreachable cell is marked.
    Beyond,
}

/// An exercise as its file in `web/levels/walls/` defines it; `web/levels/README.md` documents each field.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct Level {
    /// Incremented when existing completion codes may no longer be correct.
    pub version: u32,
    /// The learner's task.
    pub kind: Kind,
    /// The actions that have run before the learner starts, in link syntax.
    pub start: String,
    /// The goals, all of which must be met.
    pub goal: Vec<Goal>,
    /// The fewest actions, disabled gates or marked rows that solve the exercise.
    pub par: u32,
    /// The number of hints.
    pub hints: u32,
    /// Wrong answers, each with its own explanation.
    pub distractors: Vec<Distractor<Goal>>,
    /// A reference solution: the actions after the start in `steps`, or the rules or marked cells in `said`.
    pub solution: Submission,
}

impl Level {
    /// The actions that have run before the learner starts; `None` if `start` cannot be parsed.
    pub(super) fn begun(&self) -> Option<Vec<Action>> {
        steps::read::<Lifecycle>(&self.start)
    }

    /// Builds a submission from a link: its steps from the exercise's start to the current position, and its rules, if it has any.
    /// Returns `None` if the link is invalid or, in a [`Kind::Lead`] exercise, does not begin with the starting steps.
    pub fn done(&self, link: &str) -> Option<Submission> {
        let Link { actions, rules, .. } = steps::read_link_to_position::<Lifecycle>(link)?;
        let mut said = String::new();
        if let Some(rules) = rules {
            Lifecycle::push_rules(&rules, &mut said);
        }
        let steps = match self.kind {
            Kind::Lead => steps::write::<Lifecycle>(actions.strip_prefix(self.begun()?.as_slice())?)?,
            // Only the rules or the marks are graded, not the actions that the learner tried.
            Kind::Switch | Kind::Paint => String::new(),
        };
        Some(Submission { steps, said })
    }
}
