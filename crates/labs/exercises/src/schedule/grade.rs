//! Grades a scheduler exercise: replays one run, or model-checks the chosen variant under each of the lab's fault models.

use super::claim::{ClaimDesign, READY_MADE};
use super::design::Design;
use super::level::{Goal, Kind, Lab, Level};
use super::played::{SchedulerLab, workflow_ends};
use crate::code::Graded;
use crate::exercise::{Assessment, Criteria, Exercise};
use crate::level::Submission;
use crate::outside::Outside;
use crate::steps;
use schedule::clocks::Clocks;
use schedule::timers::Timers;
use schedule::workflow::{self, Workflow};
use serde::Serialize;

/// The shortest run to one outcome.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct End {
    /// The outcome's code.
    #[cfg_attr(feature = "types", ts(type = "EndName"))]
    pub end: &'static str,
    /// The number of actions in the run.
    pub length: u32,
    /// The link that replays the run; empty for a [`ClaimDesign`], which has no links.
    pub link: String,
}

/// The result of grading a submission.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Grade {
    /// Whether the submission solves the exercise.
    pub passed: bool,
    /// For each goal, whether it is met.
    pub goals: Vec<bool>,
    /// The number of actions in the run. When choosing a variant: 0 for the first, 1 for any other.
    pub used: u32,
    /// Why the submission was rejected without grading, if it was.
    pub outside: Option<Outside>,
    /// The key of the explanation for a wrong answer.
    pub distractor: Option<String>,
    /// The counterexamples: the shortest run to each outcome that a [`Goal::Avoids`] forbids.
    pub broken: Vec<End>,
}

/// The result of replaying a submission.
pub struct Replay {
    variant: String,
    letters: Vec<char>,
    outcome: &'static str,
    ends: Vec<End>,
}

impl Replay {
    fn of<M: SchedulerLab>(level: &Level, submission: &Submission) -> Option<Self> {
        let lab = M::named(&submission.said)?;
        let actions = steps::read::<M>(&submission.steps)?;
        Some(Replay {
            variant: submission.said.clone(),
            letters: actions.iter().filter_map(steps::action_code::<M>).collect(),
            outcome: lab.outcome(&steps::replay(&lab, &actions)?),
            ends: if level.kind == Kind::Choose { lab.ends() } else { Vec::new() },
        })
    }

    fn of_design(lab: Lab, submission: &Submission) -> Option<Self> {
        let design = submission.steps.is_empty().then_some(&submission.said)?;
        let ends = match lab {
            Lab::Timers => vec![ClaimDesign::read(design)?.worst_end()?],
            Lab::Workflow => workflow_ends(Design::read(design)?.runs()),
            Lab::Clocks => return None,
        };
        Some(Replay { variant: submission.said.clone(), letters: Vec::new(), outcome: "open", ends })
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
        if self.is_assembled() {
            return Replay::of_design(self.lab, submission).ok_or(Outside::NotAllowed);
        }
        if !self.variants.contains(&submission.said) {
            return Err(Outside::NotAllowed);
        }
        let replay = match self.lab {
            Lab::Timers => Replay::of::<Timers>(self, submission),
            Lab::Clocks => Replay::of::<Clocks>(self, submission),
            Lab::Workflow => Replay::of::<Workflow>(self, submission),
        };
        replay.ok_or(Outside::NotReplayed)
    }

    fn meets(&self, replay: &Replay, goal: &Goal) -> bool {
        let Replay { variant, letters, outcome, ends } = replay;
        match goal {
            Goal::Ends(end) => outcome == end,
            Goal::Never(letter) => !letters.contains(letter),
            Goal::Avoids(bad) => {
                !ends.is_empty() && !ends.iter().any(|it| bad.iter().any(|end| it.end == end))
            }
            Goal::Chosen(names) => variant.split('~').any(|part| names.iter().any(|name| name == part)),
        }
    }

    fn used(&self, replay: &Replay) -> usize {
        match self.kind {
            Kind::Run => replay.letters.len(),
            Kind::Choose => (self.variants.first() != Some(&replay.variant)).into(),
        }
    }

    /// Derives version 1 from version 2. It forbade no action, and offered ready-made designs instead of parts to assemble.
    fn previous_version(&self) -> Option<Box<dyn Graded>> {
        if self.version != 2 {
            return None;
        }
        let mut level = Level { version: 1, ..self.clone() };
        level.goal.retain(|goal| !matches!(goal, Goal::Never(_)));
        if self.is_assembled() && self.lab == Lab::Timers {
            level.variants = READY_MADE.map(str::to_owned).into();
        } else if self.is_assembled() {
            level.variants = workflow::variants().iter().map(|variant| variant.name.to_owned()).collect();
        }
        Some(Box::new(level))
    }
}

impl Level {
    /// Replays a submission and compares it with the goals.
    pub fn grade(&self, submission: &Submission) -> Grade {
        let Assessment { passed, goals, used, outside, distractor, replay } = self.assess(submission);
        let is_avoided = |it: &End| {
            let forbids =
                |goal: &Goal| matches!(goal, Goal::Avoids(ends) if ends.iter().any(|end| it.end == end));
            self.goal.iter().any(forbids)
        };
        let broken = replay.into_iter().flat_map(|replay| replay.ends).filter(is_avoided).collect();
        Grade { passed, goals, used, outside, distractor, broken }
    }
}
