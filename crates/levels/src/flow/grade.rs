//! Grading: the repaired world runs from each of the level's seeds, so that luck solves nothing.

use super::goal::Goal;
use super::level::{Kind, Level};
use crate::code::Graded;
use crate::exercise::{Assessment, Criteria, Exercise};
use crate::level::Submission;
use crate::outside::Outside;
use crate::steps;
use flow::{Figures, Flow, Parameter, Setting, Settings};
use serde::Serialize;

/// The fastest that a person responds to an alert, in milliseconds.
const MIN_RESPONSE: u32 = 5 * 60_000;

/// How a submission stands to a level.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Grade {
    /// Whether it solves the level.
    pub passed: bool,
    /// Of each goal whether it is met.
    pub goals: Vec<bool>,
    /// Of each goal its figure in each run; absent where it did not come to be.
    pub measured: Vec<Vec<Option<u64>>>,
    /// Settings that were changed, and interventions; of a choice, the jobs.
    pub used: u32,
    /// Why it counts for nothing, if it does.
    pub outside: Option<Outside>,
    /// The explanation that a wrong way deserves.
    pub distractor: Option<String>,
}

/// What a submission shows once it was replayed.
#[derive(Default)]
pub struct Replay {
    runs: Vec<Figures>,
    /// Messages that ended in the DLQ although they are not poison, in all runs together.
    healthy_dead_letters: usize,
    settings: Settings,
    /// Of each job what was said.
    said: Vec<char>,
    used: usize,
}

impl Replay {
    fn measured(&self, goal: &Goal) -> Vec<Option<u64>> {
        match goal {
            Goal::AtMost(figure, _) | Goal::AtLeast(figure, _) => {
                self.runs.iter().map(|run| figure.of(run)).collect()
            }
            Goal::Says(..) => Vec::new(),
        }
    }
}

impl Exercise for Level {
    type Goal = Goal;
    type Replay = Replay;
    type Outside = Outside;

    fn criteria(&self) -> Criteria<'_, Goal> {
        let Level { version, goal, distractors, par, solution, .. } = self;
        Criteria { version: *version, goals: goal, distractors, par: *par, solution }
    }

    fn replay(&self, submission: &Submission) -> Result<Replay, Outside> {
        match self.kind {
            Kind::Run => self.run(submission),
            Kind::Choose => self.answers(submission).ok_or(Outside::NotReplayed),
        }
    }

    fn meets(&self, replay: &Replay, goal: &Goal) -> bool {
        match goal {
            Goal::AtMost(_, most) => replay.measured(goal).iter().all(|it| it.is_some_and(|it| it <= *most)),
            Goal::AtLeast(_, least) => {
                replay.measured(goal).iter().all(|it| it.is_none_or(|it| it >= *least))
            }
            Goal::Says(condition, letter) if self.kind == Kind::Run => {
                self.holds(replay, condition) == Some(*letter == 'y')
            }
            Goal::Says(job, letter) => self.jobs.iter().zip(&replay.said).any(|it| it == (job, letter)),
        }
    }

    fn used(&self, replay: &Replay) -> usize {
        replay.used
    }

    fn previous_version(&self) -> Option<Box<dyn Graded>> {
        Some(Box::new(self.first_version()?))
    }
}

impl Level {
    /// Runs what was submitted and compares it with the goals.
    pub fn grade(&self, submission: &Submission) -> Grade {
        let Assessment { passed, goals, used, outside, distractor, replay } = self.assess(submission);
        let measured = |replay: Replay| self.goal.iter().map(|goal| replay.measured(goal)).collect();
        let measured = replay.map(measured).unwrap_or_default();
        Grade { passed, goals, measured, used, outside, distractor }
    }

    /// Whether a condition of [`Goal::Says`] holds; `None` for an unknown condition.
    fn holds(&self, replay: &Replay, condition: &str) -> Option<bool> {
        Some(match condition {
            "auto-paused" => replay.runs.iter().all(|run| run.totals.redrive_paused.is_some()),
            "only-poison" => replay.healthy_dead_letters == 0,
            "human-response" => replay.settings.get(Parameter::Response) >= MIN_RESPONSE,
            code => {
                let parameter = Parameter::from_code(code)?;
                let solution = self.begin()?.settings.with_letters(&self.solution.said)?;
                replay.settings.get(parameter) == solution.get(parameter)
            }
        })
    }

    fn answers(&self, submission: &Submission) -> Option<Replay> {
        let said: Vec<char> = submission.said.chars().collect();
        let are_answers = said.iter().all(|letter| ['n', 'o', 'p', 'b'].contains(letter));
        let used = said.len();
        (are_answers && used == self.jobs.len()).then(|| Replay { said, used, ..Replay::default() })
    }

    fn run(&self, submission: &Submission) -> Result<Replay, Outside> {
        let begin = self.begin().ok_or(Outside::NotReplayed)?;
        let settings = begin.settings.clone().with_letters(&submission.said).ok_or(Outside::NotReplayed)?;
        settings.check().map_err(|_| Outside::NotReplayed)?;
        let changed = settings.changed(&begin.settings);
        let lab = Flow { setting: Setting { settings, ..begin } };
        let interventions =
            steps::read::<Flow>(&submission.steps).and_then(|interventions| steps::go(&lab, &interventions));
        let interventions = interventions.ok_or(Outside::NotReplayed)?;
        let is_allowed =
            changed.iter().all(|parameter| self.may_set(*parameter, lab.setting.settings.get(*parameter)))
                && interventions.iter().all(|intervention| self.may_do(intervention));
        if !is_allowed {
            return Err(Outside::NotAllowed);
        }
        let mut healthy_dead_letters = 0;
        let run = |seed: &u32| {
            let lab = Flow { setting: Setting { seed: *seed, ..lab.setting.clone() } };
            let mut run = lab.run(&interventions).ok()?;
            while !run.go_on(u64::from(u32::MAX)) {}
            healthy_dead_letters += run.healthy_dead_letters();
            Some(run.figures())
        };
        let runs: Option<Vec<Figures>> = self.seeds.iter().map(run).collect();
        let used = changed.len() + interventions.len();
        let runs = runs.ok_or(Outside::NotReplayed)?;
        Ok(Replay { runs, healthy_dead_letters, settings: lab.setting.settings, used, ..Replay::default() })
    }
}
