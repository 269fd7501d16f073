//! Grades a crash exercise: replays one run, or model-checks a consumer under the exercise's faults.

use super::goal::Goal;
use super::level::{Kind, Level, has};
use crate::code::Graded;
use crate::exercise::{Assessment, Criteria, Exercise};
use crate::level::Submission;
use crate::outside::Outside;
use crate::steps;
use delivery::{Delivery, Run, Strategy, Verdict, runs_within, step_letters};
use serde::Serialize;

/// The result of grading a submission.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Grade {
    /// Whether the submission solves the exercise.
    pub passed: bool,
    /// For each goal, whether it is met.
    pub goals: Vec<bool>,
    /// The number of actions in the run, or of steps in the consumer. When choosing a strategy: 0 for the first, 1 for any other.
    pub used: u32,
    /// Why the submission was rejected without grading, if it was.
    pub outside: Option<Outside>,
    /// The key of the explanation for a wrong answer.
    pub distractor: Option<String>,
    /// The counterexamples: the shortest run to each unwanted verdict.
    pub broken: Vec<Run>,
}

/// The result of replaying a submission.
pub struct Replay {
    strategy: Strategy,
    reason: Option<String>,
    letters: Vec<char>,
    verdict: Verdict,
    runs: Vec<Run>,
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
        let (text, reason) = match submission.said.split_once('~') {
            Some((text, reason)) => (text, Some(reason.to_owned())),
            None => (submission.said.as_str(), None),
        };
        let is_reason = reason.as_ref().is_none_or(|reason| self.reasons.contains(reason));
        let strategy = self.strategy(text).filter(|_| is_reason).ok_or(Outside::NotAllowed)?;
        let actions = steps::read::<Delivery>(&submission.steps).ok_or(Outside::NotReplayed)?;
        let letters: Vec<char> = actions.iter().filter_map(steps::action_code::<Delivery>).collect();
        if !letters.iter().all(|letter| has(&self.moves, *letter)) {
            return Err(Outside::NotAllowed);
        }
        let lab = Delivery { strategy };
        let end = steps::replay(&lab, &actions).ok_or(Outside::NotReplayed)?;
        let verdict = lab.ledger(&end).verdict;
        let runs = match self.kind {
            Kind::Run => Vec::new(),
            Kind::Fix => runs_within(&lab.strategy, self.world),
        };
        Ok(Replay { strategy: lab.strategy, reason, letters, verdict, runs })
    }

    fn meets(&self, replay: &Replay, goal: &Goal) -> bool {
        let Replay { strategy, reason, letters, verdict, runs } = replay;
        match goal {
            Goal::Ends(wanted) => verdict == wanted,
            Goal::Takes(letter) => letters.contains(letter),
            Goal::Never(letter) => !letters.contains(letter),
            Goal::Keeps => !runs.is_empty() && runs.iter().all(|run| run.verdict == Verdict::Exact),
            Goal::Avoids(verdicts) => {
                !runs.is_empty() && runs.iter().all(|run| !verdicts.contains(&run.verdict))
            }
            Goal::Steps(letters) => {
                let order = step_letters(&strategy.steps);
                let mut rest = order.chars();
                letters.chars().all(|letter| rest.any(|step| step == letter))
            }
            Goal::Breaks(verdict) => runs.iter().any(|run| run.verdict == *verdict),
            Goal::Chosen(names) => names.iter().any(|name| name == strategy.name),
            Goal::Because(pairs) => {
                pairs.iter().any(|(name, because)| name == strategy.name && reason.as_ref() == Some(because))
            }
        }
    }

    fn used(&self, replay: &Replay) -> usize {
        match self.kind {
            Kind::Run => replay.letters.len(),
            Kind::Fix if self.order.is_empty() => {
                self.strategies.first().is_some_and(|first| first != replay.strategy.name).into()
            }
            Kind::Fix => replay.strategy.all_steps().len(),
        }
    }

    fn previous_version(&self) -> Option<Box<dyn Graded>> {
        Some(Box::new(crate::previous::crash(self)?))
    }
}

impl Level {
    /// Replays a submission and compares it with the goals.
    pub fn grade(&self, submission: &Submission) -> Grade {
        let Assessment { passed, goals, used, outside, distractor, replay } = self.assess(submission);
        let runs = replay.into_iter().flat_map(|replay| replay.runs);
        let is_broken = |run: &Run| {
            run.verdict != Verdict::Exact
                && self.goal.iter().all(|goal| match goal {
                    Goal::Avoids(verdicts) => verdicts.contains(&run.verdict),
                    _ => true,
                })
        };
        let broken = runs.filter(is_broken).collect();
        Grade { passed, goals, used, outside, distractor, broken }
    }
}
