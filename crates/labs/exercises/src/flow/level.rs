//! The definition of a queue or log exercise: its starting scenario, the allowed changes, and the goals.

use super::goal::Goal;
use crate::level::{Distractor, Submission};
use crate::steps;
use flow::{Flow, Intervention, InterventionView, Link, Parameter, Scene, Setting, Settings};
use serde::{Deserialize, Serialize};

/// The learner's task in an exercise.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// Fix a scenario by changing settings and intervening.
    Run,
    /// Say for each job who will read its messages, and therefore whether it needs a queue or a log.
    Choose,
}

/// An exercise as its file in `web/levels/flow/` defines it; `web/levels/README.md` documents each field.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct Level {
    /// Incremented when existing completion codes may no longer be correct.
    pub version: u32,
    /// The learner's task.
    pub kind: Kind,
    /// The name of the starting scenario. Its interventions are not applied.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, type = "Scene"))]
    pub scene: String,
    /// Overrides of the scenario's settings, as parameter codes and values.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, type = "Array<[Parameter, number]>"))]
    pub set: Vec<(String, u32)>,
    /// The random seeds of the graded runs.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub seeds: Vec<u32>,
    /// The settings that the learner may change, each with its maximum value.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, type = "Array<[Parameter, number]>"))]
    pub settings: Vec<(String, u32)>,
    /// The allowed interventions, each with the maximum value of its first argument.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, type = "Array<[InterventionName, number]>"))]
    pub deeds: Vec<(String, u32)>,
    /// The earliest time for an intervention, in milliseconds.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub from: u32,
    /// The names of the jobs in a [`Kind::Choose`] exercise.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<_>"))]
    pub jobs: Vec<String>,
    /// The goals, all of which must be met.
    pub goal: Vec<Goal>,
    /// The fewest changed settings plus interventions that solve the exercise; for [`Kind::Choose`], the number of jobs.
    pub par: u32,
    /// The number of hints.
    pub hints: u32,
    /// Wrong answers, each with its own explanation.
    pub distractors: Vec<Distractor<Goal>>,
    /// A reference solution in link syntax: the interventions in `steps`, and the changed settings in `said`.
    /// For [`Kind::Choose`], `said` has one character per job.
    pub solution: Submission,
}

impl Level {
    /// The starting scenario, seed and settings; `None` if the file has no seed, or an invalid scenario or setting.
    pub(super) fn initial_setting(&self) -> Option<Setting> {
        let scene = Scene::named(&self.scene)?;
        let with = |setting: Settings, (code, value): &(String, u32)| {
            Parameter::from_code(code).map(|parameter| setting.with(parameter, *value))
        };
        let settings = self.set.iter().try_fold(scene.setting().settings, with)?;
        settings.check().ok()?;
        Some(Setting { scene, seed: *self.seeds.first()?, settings })
    }

    /// The link to the exercise's start; `None` if it has no valid scenario, as in a [`Kind::Choose`] exercise.
    pub fn start(&self) -> Option<String> {
        Link { rules: Some(self.initial_setting()?), ..Link::to(Vec::new()) }.write().ok()
    }

    /// Builds a submission from a link's changed settings and its interventions up to the current position.
    /// Returns `None` if the link is invalid or names no scenario.
    pub fn done(&self, link: &str) -> Option<Submission> {
        let Link { actions, rules, .. } = steps::read_link_to_position(link)?;
        let said = rules?.settings.letters(&self.initial_setting()?.settings);
        Some(Submission { steps: steps::write::<Flow>(&actions)?, said })
    }

    /// Whether the learner may set this parameter to this value.
    pub(super) fn may_set(&self, parameter: Parameter, value: u32) -> bool {
        is_within(&self.settings, parameter.code(), value)
    }

    /// Whether the exercise allows this intervention, with its time and its first argument.
    pub(super) fn may_intervene(&self, intervention: &Intervention) -> bool {
        let InterventionView { at, deed, numbers } = InterventionView::of(intervention);
        at >= self.from && is_within(&self.deeds, deed.code(), numbers.first().copied().unwrap_or(0))
    }
}

/// Whether `allowed` lists `name` with a maximum of at least `number`.
fn is_within(allowed: &[(String, u32)], name: &str, number: u32) -> bool {
    allowed.iter().any(|(it, most)| it == name && number <= *most)
}
