//! The definition of a lifecycle exercise: its start, allowed controls, goals, and explanations for wrong answers.

use crate::control::Control;
use crate::goal::Goal;
use crate::graded_steps;
use crate::hold::HoldStep;
use crate::steps;
use lifecycle::{Action, Body, Lifecycle, Record, Rules, Session, World};
use serde::{Deserialize, Serialize};

/// The learner's task in an exercise.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// Take actions from the start until the goals are met.
    Play,
    /// Predict each outcome of a given trace.
    Trace,
    /// Reach the goals, then write a decision note.
    Note,
    /// Fix the rules until the model checker finds no violated invariant.
    Rules,
}

/// A lifecycle exercise as its file in `web/levels/` defines it; `docs/reference/exercises.md` documents the fields.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct Level {
    /// Incremented when existing completion codes may no longer be correct.
    pub version: u32,
    /// The learner's task.
    pub kind: Kind,
    /// Overrides of the course's default starting state.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub start: Start,
    /// The controls that the learner may use.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub allowed: Vec<Control>,
    /// Whether the learner must predict each outcome before the action runs.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub predict: bool,
    /// The actions of a [`Kind::Trace`] exercise, in link syntax.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub trace: String,
    /// The goals, all of which must be met.
    pub goal: Vec<Goal>,
    /// Whether the page hides the goals until they are met, because discovering them is the task.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub untold: bool,
    /// The fewest actions, predictions or toggled rules that solve the exercise. A test searches for a shorter solution.
    pub par: u32,
    /// The number of hints.
    pub hints: u32,
    /// Wrong answers, each with its own explanation.
    pub distractors: Vec<Distractor<Goal>>,
    /// A reference solution.
    pub solution: Submission,
}

/// An alternative to the course's default message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    /// An agent's tool call that issues a refund.
    Agent,
}

/// Overrides of the course's default starting state.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(default, deny_unknown_fields)]
pub struct Start {
    /// The message to use instead of the course's default.
    #[cfg_attr(feature = "types", ts(optional))]
    pub subject: Option<Subject>,
    /// The message's body.
    #[cfg_attr(feature = "types", ts(optional))]
    pub body: Option<String>,
    /// The actions that have run before the learner starts, in link syntax.
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub steps: String,
    /// The rules, in link syntax.
    #[cfg_attr(feature = "types", ts(optional))]
    pub rules: Option<String>,
}

/// An anticipated wrong answer, recognized by conditions of the exercise's `Goal` type.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct Distractor<Goal> {
    /// The key of the explanation to show.
    pub key: String,
    /// The conditions that must all hold. Grading reports the first distractor that matches.
    pub when: Vec<Goal>,
    /// A realistic example. A test checks that it fails and gets this explanation.
    pub example: Submission,
}

/// A learner's answer to an exercise.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(default, deny_unknown_fields)]
pub struct Submission {
    /// The actions after the start, in link syntax.
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub steps: String,
    /// The rest of the answer, by exercise kind: predictions (`RETRY~HELD:expired`), missing evidence (`unknown_effect`) or rules.
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub said: String,
}

/// The invalid part of an exercise file's `start`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LevelFault {
    /// The body cannot be parsed.
    Body,
    /// The rules cannot be parsed.
    Rules,
    /// The steps cannot be parsed.
    Steps,
}

impl Level {
    /// The rules that the exercise starts with.
    ///
    /// # Errors
    /// [`LevelFault::Rules`].
    pub fn rules(&self) -> Result<Rules, LevelFault> {
        self.start
            .rules
            .as_deref()
            .map_or(Ok(Rules::default()), |text| Rules::read(text).map_err(|_| LevelFault::Rules))
    }

    /// The state machine with the exercise's message and rules, before `start.steps` are applied.
    ///
    /// # Errors
    /// The body or the rules cannot be parsed.
    pub fn lab(&self) -> Result<Lifecycle, LevelFault> {
        let Lifecycle { start, .. } = match self.start.subject {
            None => Lifecycle::course(),
            Some(Subject::Agent) => Lifecycle::refund(),
        };
        let World { record, supported, .. } = start;
        let body = match &self.start.body {
            None => record.body,
            Some(text) => Body::parse(text.as_bytes()).map_err(|_| LevelFault::Body)?,
        };
        let record = Record::new(record.operation_id, body, &record.trace_id, record.life.created_at);
        Ok(Lifecycle { rules: self.rules()?, start: World::new(record, supported) })
    }

    /// The learner's steps in a link: those after the exercise's start, up to the link's current position, in link syntax.
    /// Returns `None` if the link is invalid or does not begin with the exercise's starting steps.
    pub fn steps_of(&self, link: &str) -> Option<String> {
        let mut session = Session::new(self.lab().ok()?);
        session.open(link).ok()?;
        let done = graded_steps::of(&session);
        let mut steps = steps::write::<Lifecycle>(done.strip_prefix(self.begun().ok()?.as_slice())?)?;
        if let Some(hold) = HoldStep::of(session.state()).filter(|_| self.asks_for_hold()) {
            hold.append_to(&mut steps);
        }
        Some(steps)
    }

    /// The actions that have run before the learner starts.
    ///
    /// # Errors
    /// [`LevelFault::Steps`].
    pub fn begun(&self) -> Result<Vec<Action>, LevelFault> {
        graded_steps::read(&self.start.steps).ok_or(LevelFault::Steps)
    }
}
