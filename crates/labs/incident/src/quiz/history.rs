//! Reads a run as a list of answers, and gives the next one. A quiz has no state besides its run's steps.

use crate::generate::variant::DrillId;
use crate::play::action::Refusal;
use crate::play::run::Run;
use crate::quiz::answer::QuizAnswer;
use crate::quiz::question::QuizQuestion;
use crate::quiz::verdict::QuizVerdict;
use serde::Serialize;

/// A run as a list of questions.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Quiz {
    /// The next question; none once the incident is closed.
    pub question: Option<QuizQuestion>,
    /// The latest answer.
    pub verdict: Option<QuizVerdict>,
    /// The minutes that the right answers take, once the incident is closed.
    pub best_minutes: Option<u32>,
}

impl Run {
    /// None if the drill has no questions, or no answers lead to this run.
    ///
    /// `is_shuffled` asks for the groups in an order that depends on the variant. A run that began in the other order keeps it.
    pub fn quiz(&self, is_shuffled: bool) -> Option<Quiz> {
        if !matches!(self.variant().drill, DrillId::FirstIncidentV2 | DrillId::MissingRow) {
            return None;
        }
        self.quiz_in_order(is_shuffled).or_else(|| self.quiz_in_order(!is_shuffled))
    }

    /// Answers the next question of [`Run::quiz`].
    ///
    /// # Errors
    /// There is no question, or it has no such answer. The run is unchanged.
    pub fn answer(&mut self, answer: QuizAnswer, is_shuffled: bool) -> Result<(), Refusal> {
        let question = self.quiz(is_shuffled).ok_or(Refusal::OutOfRange)?.question.ok_or(Refusal::Closed)?;
        *self = self.after(&question, answer).ok_or(Refusal::OutOfRange)?;
        Ok(())
    }

    fn after(&self, question: &QuizQuestion, answer: QuizAnswer) -> Option<Run> {
        if !question.answers.contains(&answer) {
            return None;
        }
        let mut run = self.clone();
        run.perform(question, answer).ok()?;
        Some(run)
    }

    /// Finds, for each question in turn, the answer whose steps this run has.
    fn quiz_in_order(&self, is_shuffled: bool) -> Option<Quiz> {
        let (mut run, mut verdict) = (Run::new(self.variant()), None);
        while run.steps.len() < self.steps.len() {
            let question = run.question(is_shuffled)?;
            let mut tried = question.answers.iter().filter_map(|it| Some((*it, run.after(&question, *it)?)));
            let (answer, after) = tried.find(|(_, after)| self.steps.starts_with(&after.steps))?;
            verdict = Some(run.verdict(question, answer, &after));
            run = after;
        }
        let best_minutes = if self.world.is_closed { self.best_minutes() } else { None };
        Some(Quiz { question: run.question(is_shuffled), verdict, best_minutes })
    }

    /// The order of the groups does not change it.
    fn best_minutes(&self) -> Option<u32> {
        let mut run = Run::new(self.variant());
        while let Some(question) = run.question(false) {
            run = run.after(&question, run.right_answer(&question))?;
        }
        Some(run.console().elapsed())
    }
}
