//! The [`Exercise`] trait, and the grading logic that all exercise types share.

use crate::code::Graded;
use crate::level::{Distractor, Submission};

/// An exercise of any type. An implementation supplies its goals and its replay; [`Exercise::assess`] grades with them.
///
/// ```
/// use exercises::{Exercise, Level};
/// /// Whether the exercise's reference solution passes at par.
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
    /// A condition that a submission must meet.
    type Goal;
    /// The result of replaying a submission.
    type Replay;
    /// The error for a submission that is rejected without grading.
    type Outside;

    /// The exercise's grading criteria.
    fn criteria(&self) -> Criteria<'_, Self::Goal>;

    /// Runs a submission from the exercise's start.
    ///
    /// # Errors
    /// The submission cannot be replayed, or uses something that the exercise does not allow.
    fn replay(&self, submission: &Submission) -> Result<Self::Replay, Self::Outside>;

    /// Whether a replay meets a goal.
    fn meets(&self, replay: &Self::Replay, goal: &Self::Goal) -> bool;

    /// The cost of a replay, such as its number of actions, in the unit of [`Criteria::par`].
    fn used(&self, replay: &Self::Replay) -> usize;

    /// Whether any requirements beyond the goals are met too, such as the checklist of a decision note.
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

/// The grading criteria of an exercise.
#[derive(Clone, Copy, Debug)]
pub struct Criteria<'a, Goal> {
    /// The exercise's version.
    pub version: u32,
    /// The goals, all of which must be met.
    pub goals: &'a [Goal],
    /// Wrong answers, each with its own explanation.
    pub distractors: &'a [Distractor<Goal>],
    /// The lowest cost that solves the exercise, such as the fewest actions.
    pub par: u32,
    /// A reference solution.
    pub solution: &'a Submission,
}

/// The result of grading a submission, for any exercise type.
#[derive(Clone, Debug)]
pub struct Assessment<Replay, Outside> {
    /// Whether the submission solves the exercise.
    pub passed: bool,
    /// For each goal, whether it is met.
    pub goals: Vec<bool>,
    /// The submission's cost, in the unit of [`Criteria::par`].
    pub used: u32,
    /// Why the submission was rejected without grading, if it was.
    pub outside: Option<Outside>,
    /// The key of the explanation for a wrong answer.
    pub distractor: Option<String>,
    /// The replay, unless the submission was rejected.
    pub replay: Option<Replay>,
}

/// Checks a replay against the goals. If it fails, reports the first distractor whose conditions all hold.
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
