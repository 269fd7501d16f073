//! The definition of a crash exercise: the consumer strategies on offer, the allowed actions and faults, and the goals.

use super::goal::Goal;
use crate::level::{Distractor, Submission};
use crate::steps;
use delivery::{Delivery, Link, Strategy, Within};
use machine::Linked as _;
use serde::{Deserialize, Serialize};

/// The learner's task in an exercise.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// Step a consumer to a given outcome.
    Run,
    /// Fix a consumer so that it is correct in every run.
    #[serde(rename = "mend")]
    Fix,
}

/// An exercise as its file in `web/levels/crash/` defines it; `web/levels/README.md` documents each field.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct Level {
    /// Incremented when existing completion codes may no longer be correct.
    pub version: u32,
    /// The learner's task.
    pub kind: Kind,
    /// The names of the strategies to choose from. The exercise starts with the first.
    pub strategies: Vec<String>,
    /// The one-character codes of the actions allowed in a run.
    pub moves: String,
    /// The one-character codes of the steps from which the learner can build a consumer. If empty, the steps are fixed.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub order: String,
    /// The faults that the model checker explores.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub world: Within,
    /// The reasons from which the learner picks one. If empty, no reason is asked for.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub reasons: Vec<String>,
    /// The goals, all of which must be met.
    pub goal: Vec<Goal>,
    /// The fewest actions in a run, or steps in a consumer, that solve the exercise; 1 if the task is to choose a strategy.
    pub par: u32,
    /// The number of hints.
    pub hints: u32,
    /// Wrong answers, each with its own explanation.
    pub distractors: Vec<Distractor<Goal>>,
    /// A reference solution. `steps` is the run; `said` is the strategy in link syntax, optionally followed by `~` and the reason.
    pub solution: Submission,
}

pub(super) fn has(letters: &str, letter: char) -> bool {
    letters.chars().any(|it| it == letter)
}

impl Level {
    /// Parses a strategy in link syntax. Returns `None` if it is invalid or the exercise does not allow it.
    pub(super) fn strategy(&self, text: &str) -> Option<Strategy> {
        let strategy = Delivery::read_rules(text).ok()?;
        let named = Delivery::named(strategy.name)?.strategy;
        let is_offered = self.strategies.iter().any(|name| name == strategy.name);
        let mut letters = text.split('_').skip(1).flat_map(str::chars);
        let may_order = strategy == named || letters.all(|letter| has(&self.order, letter));
        (is_offered && may_order).then_some(strategy)
    }

    /// Builds a submission from a link's strategy and its actions up to the current position. Returns `None` for an invalid link.
    pub fn done(&self, link: &str) -> Option<Submission> {
        let Link { actions, rules, .. } = steps::read_link_to_position(link)?;
        let steps = match self.kind {
            Kind::Run => steps::write::<Delivery>(&actions)?,
            // Only the consumer is graded, not the actions that the learner tried it with.
            Kind::Fix => String::new(),
        };
        Some(Submission { steps, said: delivery::strategy_text(&rules.unwrap_or_default()) })
    }
}
