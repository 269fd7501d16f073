//! The definition of a timer, clock or workflow exercise: its lab, the variants on offer, and the goals.

use super::design::Design;
use crate::level::{Distractor, Submission};
use crate::steps;
use machine::{Link, Linked};
use schedule::clocks::Clocks;
use schedule::timers::Timers;
use schedule::workflow::Workflow;
use serde::{Deserialize, Serialize};

/// The lab in which an exercise runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Lab {
    /// Timers stored as database rows that workers claim.
    Timers,
    /// Concurrent writers with clock skew.
    Clocks,
    /// A loan workflow, run by cron jobs or by durable execution.
    Workflow,
}

/// The learner's task in an exercise.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// Step the lab to a given outcome.
    Run,
    /// Choose or assemble a variant in which no run has a forbidden outcome.
    Choose,
}

/// A condition that a submission must meet.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Goal {
    /// The run ends with this outcome.
    Ends(#[cfg_attr(feature = "types", ts(type = "EndName"))] String),
    /// The run contains no action with this one-character code.
    Never(char),
    /// No run under any of the lab's fault models ends with one of these outcomes.
    Avoids(#[cfg_attr(feature = "types", ts(type = "Array<EndName>"))] Vec<String>),
    /// The variant, or one part of an assembled design, is one of these.
    Chosen(Vec<String>),
}

/// An exercise as its file in `web/levels/schedule/` defines it; `web/levels/README.md` documents each field.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct Level {
    /// Incremented when existing completion codes may no longer be correct.
    pub version: u32,
    /// The lab in which the exercise runs.
    pub lab: Lab,
    /// The learner's task.
    pub kind: Kind,
    /// The names of the variants to choose from. The exercise starts with the first. If that is an assembled design, such as
    /// `CLAIM~UPDATE~KEYS~RECOVERY`, any other combination of parts may be chosen.
    pub variants: Vec<String>,
    /// The goals, all of which must be met.
    pub goal: Vec<Goal>,
    /// The fewest actions that solve the exercise; 1 if the task is to choose a variant.
    pub par: u32,
    /// The number of hints.
    pub hints: u32,
    /// Wrong answers, each with its own explanation.
    pub distractors: Vec<Distractor<Goal>>,
    /// A reference solution: the run in `steps`, and the variant in `said`.
    pub solution: Submission,
}

/// Builds a submission from a link's actions up to the current position. `name` extracts the variant's name from the link's rules.
fn done<M: Linked>(link: &str, name: impl Fn(&M::Rules) -> &'static str) -> Option<Submission> {
    let Link { actions, rules, .. } = steps::read_link_to_position::<M>(link)?;
    let said = rules.as_ref().map_or_default(name).to_owned();
    Some(Submission { steps: steps::write::<M>(&actions)?, said })
}

impl Level {
    /// Whether the learner assembles a design from parts.
    pub(super) fn is_assembled(&self) -> bool {
        self.variants.first().is_some_and(|first| first.contains('~'))
    }

    /// Builds a submission from a link's variant and its actions up to the current position. Returns `None` for an invalid link.
    /// A link without a variant gets the exercise's first variant.
    pub fn done(&self, link: &str) -> Option<Submission> {
        let submission = match self.lab {
            Lab::Timers => done::<Timers>(link, |variant| variant.name),
            Lab::Clocks => done::<Clocks>(link, |lab| lab.policy().name),
            Lab::Workflow => done::<Workflow>(link, |variant| variant.name),
        }?;
        let is_named = !submission.said.is_empty();
        let first = || self.variants.first().cloned().unwrap_or_default();
        Some(if is_named { submission } else { Submission { said: first(), ..submission } })
    }

    /// The link to the initial state of a variant in the exercise's lab.
    pub fn start(&self, variant: &str) -> String {
        let lab = match self.lab {
            Lab::Timers => Timers::LAB,
            Lab::Clocks => Clocks::LAB,
            Lab::Workflow => Workflow::LAB,
        };
        let rules = Design::read(variant).map_or(variant, |design| design.rules);
        format!("1.{lab}....{rules}")
    }
}
