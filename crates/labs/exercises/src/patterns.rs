//! The messaging pattern exercises: reproduce a failure by hand, then choose a design in which no run fails.

use crate::exercise::{Assessment, Criteria, Exercise};
use crate::level::{Distractor, Submission};
use crate::outside::Outside;
use crate::steps;
use patterns::{Action, Design, Guarantee};
use serde::{Deserialize, Serialize};

/// A condition that a submission must meet. All variants but the first are about the chosen design.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Goal {
    /// The steps violate this guarantee in the exercise's faulty design.
    Reproduces(Guarantee),
    /// Every run keeps these guarantees.
    Keeps(Vec<Guarantee>),
    /// A run without faults commits offsets at most this many times.
    MaxOffsetCommits(u32),
    /// After a year, the deduplication table has at most this many rows.
    MaxStoredIds(u32),
    /// The design includes this option. Distractors use this condition to select an explanation.
    Uses(String),
}

/// An exercise as its file in `web/levels/patterns/` defines it; `web/levels/README.md` documents each field.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct PatternExercise {
    /// Incremented when existing completion codes may no longer be correct.
    pub version: u32,
    /// The faulty design that the learner starts with.
    pub design: String,
    /// The goals, all of which must be met.
    pub goal: Vec<Goal>,
    /// The fewest actions that reproduce the failure.
    pub par: u32,
    /// How many hints there are.
    pub hints: u32,
    /// Wrong answers, each with its own explanation.
    pub distractors: Vec<Distractor<Goal>>,
    /// One right answer: `steps` reproduces the failure, and `said` is the fixed design.
    pub solution: Submission,
}

/// The result of grading a submission.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Grade {
    /// Whether it solves the exercise.
    pub passed: bool,
    /// For each goal, whether it is met.
    pub goals: Vec<bool>,
    /// Whether its steps reproduce the failure, so that the fix is next.
    pub is_reproduced: bool,
    /// The number of actions until the failure appeared, or of all actions if it did not.
    pub used: u32,
    /// Why the submission was rejected without grading, if it was.
    pub outside: Option<Outside>,
    /// The key of the explanation for a wrong answer.
    pub distractor: Option<String>,
}

/// A parsed submission: the faulty design, the actions run in it, and the learner's fixed design.
pub struct Replay {
    faulty: Design,
    actions: Vec<Action>,
    fixed: Design,
}

impl Exercise for PatternExercise {
    type Goal = Goal;
    type Replay = Replay;
    type Outside = Outside;

    fn criteria(&self) -> Criteria<'_, Goal> {
        let PatternExercise { version, goal, distractors, par, solution, .. } = self;
        Criteria { version: *version, goals: goal, distractors, par: *par, solution }
    }

    fn replay(&self, submission: &Submission) -> Result<Replay, Outside> {
        let faulty = Design::parse(&self.design).ok_or(Outside::NotReplayed)?;
        let actions =
            steps::read::<Design>(&submission.steps).and_then(|actions| steps::replay(&faulty, &actions));
        let fixed =
            if submission.said.is_empty() { Some(faulty.clone()) } else { Design::parse(&submission.said) };
        let fixed = fixed.filter(|fixed| fixed.pattern_name() == faulty.pattern_name());
        Ok(Replay {
            actions: actions.ok_or(Outside::NotReplayed)?,
            fixed: fixed.ok_or(Outside::NotAllowed)?,
            faulty,
        })
    }

    fn meets(&self, Replay { faulty, actions, fixed }: &Replay, goal: &Goal) -> bool {
        match goal {
            Goal::Reproduces(guarantee) => faulty.broken_after(actions, *guarantee).is_some(),
            Goal::Keeps(guarantees) => {
                guarantees.iter().all(|guarantee| fixed.counterexample(*guarantee).is_none())
            }
            Goal::MaxOffsetCommits(limit) => fixed.offset_commits() <= *limit,
            Goal::MaxStoredIds(limit) => fixed.stored_ids(365) <= *limit,
            Goal::Uses(choice) => fixed.has(choice),
        }
    }

    fn used(&self, replay: &Replay) -> usize {
        self.failed_after(replay).unwrap_or(replay.actions.len())
    }
}

impl PatternExercise {
    /// Replays a submission and compares it with the goals.
    pub fn grade(&self, submission: &Submission) -> Grade {
        let Assessment { passed, goals, used, outside, distractor, replay } = self.assess(submission);
        let is_reproduced = replay.is_some_and(|replay| self.failed_after(&replay).is_some());
        Grade { passed, goals, is_reproduced, used, outside, distractor }
    }

    /// Builds a submission from a link's design and its actions up to the current position. Returns `None` for an invalid link.
    pub fn done(&self, link: &str) -> Option<Submission> {
        let link = steps::read_link_to_position::<Design>(link)?;
        Some(Submission {
            steps: steps::write::<Design>(&link.actions)?,
            said: link.rules.unwrap_or_default().to_string(),
        })
    }

    fn failed_after(&self, replay: &Replay) -> Option<usize> {
        self.goal.iter().find_map(|goal| match goal {
            Goal::Reproduces(guarantee) => replay.faulty.broken_after(&replay.actions, *guarantee),
            _ => None,
        })
    }
}
