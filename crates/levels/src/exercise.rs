//! An exercise: a level of any kind, and the one way in which all of them are graded.

use crate::code::Graded;
use crate::level::{Distractor, Submission};

/// A level of any kind. It supplies its goals and a replay; [`Exercise::assess`] is the same for all.
///
/// ```
/// use levels::{Exercise, Level};
/// /// Whether the solution of a level solves it, and uses no more than it has to.
/// fn is_sound(level: &impl Exercise) -> bool {
///     let criteria = level.criteria();
///     let assessment = level.assess(criteria.solution);
///     assessment.passed && assessment.used == criteria.par
/// }
///
/// let level: Level = serde_json::from_str(r#"{
///     "version": 1, "kind": "play", "allowed": ["receive_cycle"], "goal": [{ "ends": "QUARANTINED" }],
///     "par": 1, "hints": 0, "distractors": [], "solution": { "steps": "c" }
/// }"#).unwrap();
/// assert!(is_sound(&level));
/// ```
pub trait Exercise {
    /// Something that must be true of a submission.
    type Goal;
    /// What a submission shows once it was replayed.
    type Replay;
    /// Why a submission counts for nothing.
    type Outside;

    /// What a submission is compared with.
    fn criteria(&self) -> Criteria<'_, Self::Goal>;

    /// Does what was submitted.
    ///
    /// # Errors
    /// It cannot be done from the level's start, or the level does not allow it.
    fn replay(&self, submission: &Submission) -> Result<Self::Replay, Self::Outside>;

    /// Whether a replay meets a goal.
    fn meets(&self, replay: &Self::Replay, goal: &Self::Goal) -> bool;

    /// How much was used, in the unit of [`Criteria::par`].
    fn used(&self, replay: &Self::Replay) -> usize;

    /// Whether what is asked for beside the goals is right, too.
    fn is_complete(&self, _: &Self::Replay) -> bool {
        true
    }

    /// The version before this one, if its completion codes still count.
    fn previous_version(&self) -> Option<Box<dyn Graded>> {
        None
    }

    /// Replays a submission and compares it with the goals.
    fn assess(&self, submission: &Submission) -> Assessment<Self::Replay, Self::Outside> {
        assess(self, self.replay(submission))
    }
}

/// What a submission is compared with.
#[derive(Clone, Copy, Debug)]
pub struct Criteria<'a, Goal> {
    /// The level's version.
    pub version: u32,
    /// What must be true; all of it.
    pub goals: &'a [Goal],
    /// Wrong ways, each with an explanation of its own.
    pub distractors: &'a [Distractor<Goal>],
    /// The least that has to be used.
    pub par: u32,
    /// One right way.
    pub solution: &'a Submission,
}

/// How a submission stands to a level of any kind.
#[derive(Clone, Debug)]
pub struct Assessment<Replay, Outside> {
    /// Whether it solves the level.
    pub passed: bool,
    /// Of each goal whether it is met.
    pub goals: Vec<bool>,
    /// How much was used.
    pub used: u32,
    /// Why it counts for nothing, if it does.
    pub outside: Option<Outside>,
    /// The explanation that a wrong way deserves.
    pub distractor: Option<String>,
    /// What it shows, if it counts.
    pub replay: Option<Replay>,
}

/// Compares a replay with the goals. The first distractor that fits is told.
pub(crate) fn assess<E: Exercise + ?Sized>(
    exercise: &E,
    replay: Result<E::Replay, E::Outside>,
) -> Assessment<E::Replay, E::Outside> {
    let Criteria { goals, distractors, .. } = exercise.criteria();
    let replay = match replay {
        Ok(replay) => replay,
        Err(outside) => {
            let (goals, outside) = (vec![false; goals.len()], Some(outside));
            return Assessment { passed: false, goals, used: 0, outside, distractor: None, replay: None };
        }
    };
    let meets = |goal: &E::Goal| exercise.meets(&replay, goal);
    let goals: Vec<bool> = goals.iter().map(meets).collect();
    let passed = goals.iter().all(|met| *met) && exercise.is_complete(&replay);
    let wrong = distractors.iter().find(|distractor| !passed && distractor.when.iter().all(meets));
    Assessment {
        passed,
        goals,
        used: exercise.used(&replay).try_into().unwrap_or(u32::MAX),
        outside: None,
        distractor: wrong.map(|distractor| distractor.key.clone()),
        replay: Some(replay),
    }
}

impl<E: Exercise> Graded for E {
    fn version(&self) -> u32 {
        self.criteria().version
    }

    fn solved(&self, submission: &Submission) -> Option<u32> {
        let assessment = self.assess(submission);
        assessment.passed.then_some(assessment.used)
    }

    fn accepted_version(&self, version: u32) -> Option<Box<dyn Graded>> {
        let previous = self.previous_version()?;
        if previous.version() == version { Some(previous) } else { previous.accepted_version(version) }
    }
}
