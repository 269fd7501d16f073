//! Reads a run as a list of answers, and gives the next one. A quiz has no state besides its run's steps.

use crate::play::action::{Action, Refusal};
use crate::play::run::Run;
use crate::play::step::Step;
use crate::quiz::answer::QuizAnswer;
use crate::quiz::question::QuizQuestion;
use crate::quiz::totals::QuizTotals;
use crate::quiz::verdict::{QuizVerdict, Turn};
use serde::Serialize;

/// A run as a list of questions.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Quiz {
    /// The next question; none once the incident is closed.
    pub question: Option<QuizQuestion>,
    /// The latest answer.
    pub verdict: Option<QuizVerdict>,
    /// Where the dead letters are.
    pub totals: QuizTotals,
    /// The minutes that the right answers take, once the run has passed.
    pub best_minutes: Option<u32>,
}

/// The answers that lead to a run. Finding them replays the run several times, so keep this for as long as it gets only answers.
#[derive(Debug)]
pub struct QuizHistory {
    turns: Vec<Turn>,
    is_shuffled: bool,
}

impl QuizHistory {
    /// None if the drill has no questions, or no answers lead to this run.
    ///
    /// `is_shuffled` asks for the groups in an order that depends on the variant. A run that began in the other order keeps it.
    pub fn of(run: &Run, is_shuffled: bool) -> Option<Self> {
        if run.world.scenario.is_version_1() {
            return None;
        }
        Self::in_order(run, is_shuffled).or_else(|| Self::in_order(run, !is_shuffled))
    }

    /// What the page shows of the run that these answers lead to.
    pub fn quiz(&self, run: &Run) -> Quiz {
        let is_shuffled = self.is_shuffled;
        let verdict = self
            .turns
            .split_last()
            .and_then(|(latest, earlier)| latest.verdict(run, earlier.last(), is_shuffled));
        // The order of the groups does not change their minutes.
        let best = if run.is_passed() { Run::new(run.variant()).solved(false) } else { None };
        Quiz {
            question: run.choice(is_shuffled).and_then(|choice| run.question(&choice, is_shuffled)),
            verdict,
            totals: run.world.quiz_totals(),
            best_minutes: best.map(|best| best.console().elapsed()),
        }
    }

    /// Answers that run's next question. An answer after which it cannot pass closes the incident.
    ///
    /// # Errors
    /// There is no question, or it has no such answer. The run is unchanged.
    pub fn answer(&mut self, run: &mut Run, answer: QuizAnswer) -> Result<(), Refusal> {
        let choice = run.choice(self.is_shuffled).ok_or(Refusal::Closed)?;
        if !choice.answers.contains(&answer) {
            return Err(Refusal::OutOfRange);
        }
        let mut after = run.clone();
        after.perform(answer, &choice.groups)?;
        // The run could pass with the right answers, or it would be closed.
        if answer != run.right_answer(&choice) {
            after.close_if_lost(self.is_shuffled)?;
        }
        self.turns.push(Turn { before: std::mem::replace(run, after), choice, answer });
        Ok(())
    }

    /// Finds, for each question in turn, the answer whose steps the run has.
    fn in_order(run: &Run, is_shuffled: bool) -> Option<Self> {
        let answered = run.steps.strip_suffix(&[Step::Close]).unwrap_or(&run.steps);
        let (mut replay, mut turns) = (Run::new(run.variant()), Vec::new());
        while replay.steps.len() < answered.len() {
            let choice = replay.choice(is_shuffled)?;
            let (answer, after) = choice.answers.iter().find_map(|&answer| {
                let mut after = replay.clone();
                after.perform(answer, &choice.groups).ok()?;
                answered.starts_with(&after.steps).then_some((answer, after))
            })?;
            turns.push(Turn { before: std::mem::replace(&mut replay, after), choice, answer });
        }
        // A lost run stays lost, so it is enough to check the last two states.
        let is_lost = run.world.is_closed && !run.is_passed();
        let was_open = !is_lost || turns.last().is_some_and(|latest| latest.before.can_pass(is_shuffled));
        replay.close_if_lost(is_shuffled).ok()?;
        (was_open && replay.steps.len() == run.steps.len()).then_some(QuizHistory { turns, is_shuffled })
    }
}

impl Run {
    pub(crate) fn close_if_lost(&mut self, is_shuffled: bool) -> Result<(), Refusal> {
        if self.world.is_closed || self.can_pass(is_shuffled) { Ok(()) } else { self.act(Action::Close) }
    }
}
