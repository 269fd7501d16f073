//! Grades a queue or log exercise: simulates the learner's fix with each of the exercise's seeds, so one lucky run does not pass.

use super::goal::Goal;
use super::level::{Kind, Level};
use crate::code::Graded;
use crate::exercise::{Assessment, Criteria, Exercise};
use crate::level::Submission;
use crate::outside::Outside;
use crate::steps;
use flow::{Figures, Flow, Parameter, Setting, Settings};
use serde::Serialize;

/// The shortest realistic time for a person to respond to an alert, in milliseconds.
const MIN_RESPONSE: u32 = 5 * 60_000;

/// The result of grading a submission.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Grade {
    /// Whether the submission solves the exercise.
    pub passed: bool,
    /// For each goal, whether it is met.
    pub goals: Vec<bool>,
    /// For each goal, its metric's value in each run, or `None` if it has no value. Empty for a goal without a metric.
    pub measured: Vec<Vec<Option<u64>>>,
    /// The number of changed settings plus interventions; in a [`Kind::Choose`] exercise, the number of jobs.
    pub used: u32,
    /// Why the submission was rejected without grading, if it was.
    pub outside: Option<Outside>,
    /// The key of the explanation for a wrong answer.
    pub distractor: Option<String>,
}

/// The result of replaying a submission.
#[derive(Default)]
pub struct Replay {
    runs: Vec<Figures>,
    /// Messages that ended in the DLQ although they are not poison, in all runs together.
    healthy_dead_letters: usize,
    settings: Settings,
    /// The learner's answer for each job.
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
    /// Replays a submission and compares it with the goals.
    pub fn grade(&self, submission: &Submission) -> Grade {
        let Assessment { passed, goals, used, outside, distractor, replay } = self.assess(submission);
        let measured = |replay: Replay| self.goal.iter().map(|goal| replay.measured(goal)).collect();
        let measured = replay.map_or_default(measured);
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
                let solution = self.initial_setting()?.settings.with_letters(&self.solution.said)?;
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
        let begin = self.initial_setting().ok_or(Outside::NotReplayed)?;
        let settings = begin.settings.clone().with_letters(&submission.said).ok_or(Outside::NotReplayed)?;
        settings.check().map_err(|_| Outside::NotReplayed)?;
        let changed = settings.changed(&begin.settings);
        let lab = Flow { setting: Setting { settings, ..begin } };
        let interventions = steps::read::<Flow>(&submission.steps)
            .and_then(|interventions| steps::replay(&lab, &interventions));
        let interventions = interventions.ok_or(Outside::NotReplayed)?;
        let is_allowed =
            changed.iter().all(|parameter| self.may_set(*parameter, lab.setting.settings.get(*parameter)))
                && interventions.iter().all(|intervention| self.may_intervene(intervention));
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
