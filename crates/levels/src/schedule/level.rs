//! A level on timers, clocks or workflows: its lab, the variants, what may happen, and the goals.

use super::design::Design;
use crate::level::{Distractor, Submission};
use crate::steps;
use machine::{Link, Linked};
use schedule::clocks::Clocks;
use schedule::timers::Timers;
use schedule::workflow::Workflow;
use serde::{Deserialize, Serialize};

/// The lab that it is played in.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Lab {
    /// Rows that workers claim.
    Timers,
    /// Writers whose clocks drift.
    Clocks,
    /// A loan, by cron or by a history.
    Workflow,
}

/// What a learner does in a level.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// Leads the lab to an end.
    Run,
    /// Chooses the variant in which no run ends badly.
    Choose,
}

/// Something that must be true of a submission.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Goal {
    /// The run stands so at its end.
    Ends(#[cfg_attr(feature = "types", ts(type = "EndName"))] String),
    /// No action of this letter was taken.
    Never(char),
    /// No run of the lab's matrix ends so.
    Avoids(#[cfg_attr(feature = "types", ts(type = "Array<EndName>"))] Vec<String>),
    /// The variant, or one part of an assembled design, is one of these.
    Chosen(Vec<String>),
}

/// A level as its file in `web/levels/schedule/` says it; `web/levels/README.md` documents each member.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct Level {
    /// Counts up whenever a code of before may no longer be right.
    pub version: u32,
    /// Where it is played.
    pub lab: Lab,
    /// What is done.
    pub kind: Kind,
    /// The variants that may be chosen, by name; it begins with the first. If that is an assembled workflow design
    /// (`CLAIM~UPDATE~KEYS~RECOVERY`), any other combination of parts may be chosen.
    pub variants: Vec<String>,
    /// What must be true; all of it.
    pub goal: Vec<Goal>,
    /// The fewest actions that reach it; 1 where a variant is chosen.
    pub par: u32,
    /// How many hints there are.
    pub hints: u32,
    /// Wrong ways, each with an explanation of its own.
    pub distractors: Vec<Distractor<Goal>>,
    /// One right way: the steps of a run, and in `said` the variant.
    pub solution: Submission,
}

/// What was done at the moment that a link names.
fn done<M: Linked>(link: &str, name: impl Fn(&M::Rules) -> &'static str) -> Option<Submission> {
    let Link { actions, rules, .. } = steps::done::<M>(link)?;
    let said = rules.as_ref().map(name).unwrap_or_default().to_owned();
    Some(Submission { steps: steps::write::<M>(&actions)?, said })
}

impl Level {
    /// Whether the learner assembles a design from parts.
    pub(super) fn is_assembled(&self) -> bool {
        self.variants.first().is_some_and(|first| first.contains('~'))
    }

    /// What was done at the moment that a link names, and in which variant; none when the link says nothing. A link without a
    /// variant is of the lab's first.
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

    /// The link to a variant of its lab, before anything was done.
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
