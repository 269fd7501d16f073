//! The view that the incident drill returns to the page after each call.

use incident::{Query, Quiz, Refusal, Run, Screen};
use serde::Serialize;

/// A screen, with the result of the action that led to it.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct DrillView {
    /// The run's current screen.
    screen: Screen,
    /// The same run as questions and answers, while it is played so.
    quiz: Option<Quiz>,
    /// Why the action was refused, if it was.
    refusal: Option<Refusal>,
    /// The completion code of a run that passed and is not practice.
    code: Option<String>,
}

impl DrillView {
    /// The view of a run.
    pub fn new(run: &Run, query: &Query, quiz: Option<Quiz>, refusal: Option<Refusal>) -> Self {
        DrillView { screen: run.screen(query), quiz, refusal, code: exercises::drills::code(run) }
    }
}
