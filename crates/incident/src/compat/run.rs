//! A run of version 1, whose statements and approvals are separate actions.

use super::variant::Variant;
use crate::action::{Action, Event, Refusal, Step};
use crate::{Console, Criteria, Tally, TriageExport, v2};
use machine::LinkFault;
use serde::Serialize;

/// An event and its time.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Entry {
    /// The time of day.
    pub time: String,
    /// What happened.
    pub event: Event,
}

pub(super) fn entries(timeline: Vec<v2::Entry>) -> Vec<Entry> {
    let entry = |v2::Entry { time, event }| match event {
        v2::TimelineEvent::Basic(event) => Some(Entry { time, event }),
        _ => None,
    };
    timeline.into_iter().filter_map(entry).collect()
}

/// One attempt at a variant of version 1. [`v2::Run`] plays every drill.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Run {
    pub(crate) inner: v2::Run,
    variant: Variant,
    actions: Vec<Action>,
}

impl Run {
    /// A run at the alert.
    pub fn new(variant: Variant) -> Self {
        Run { inner: v2::Run::new(variant.to_v2()), variant, actions: Vec::new() }
    }

    pub(crate) fn from_v2(inner: v2::Run) -> Result<Self, LinkFault> {
        let variant = Variant::from_v2(inner.variant()).ok_or(LinkFault::Broken)?;
        let action = |step: &Step| if let Step::Basic(action) = step { Some(action.clone()) } else { None };
        Ok(Run { variant, actions: inner.steps.iter().filter_map(action).collect(), inner })
    }

    /// Opens a variant's name, such as `payments-7`, or replays a link.
    ///
    /// # Errors
    /// The text is neither a variant's name nor a link, is of a later version, or one of the link's actions is refused.
    pub fn open(text: &str) -> Result<Self, LinkFault> {
        if text.starts_with("2.incident.") {
            return Err(LinkFault::Newer);
        }
        Self::from_v2(v2::Run::open(text)?)
    }

    /// Replays the [steps](Run::steps) of a completion code.
    ///
    /// # Errors
    /// As [`Run::open`].
    pub fn from_steps(variant: Variant, steps: &str) -> Result<Self, LinkFault> {
        Self::from_v2(v2::Run::from_steps(variant.to_v2(), steps)?)
    }

    /// Does an action.
    ///
    /// # Errors
    /// The action is not allowed in the current state. The run is unchanged.
    pub fn act(&mut self, action: Action) -> Result<(), Refusal> {
        self.inner.step(Step::Basic(action.clone()))?;
        self.actions.push(action);
        Ok(())
    }

    /// The variant.
    pub fn variant(&self) -> Variant {
        self.variant
    }

    /// The actions so far.
    pub fn actions(&self) -> &[Action] {
        &self.actions
    }

    /// What has happened, in order.
    pub fn timeline(&self) -> Vec<Entry> {
        entries(self.inner.timeline())
    }

    /// The criteria and counts, once the incident is closed. [`Run::debrief`] adds the explanations.
    pub fn result(&self) -> Option<(Criteria, Tally)> {
        let world = &self.inner.world;
        world.is_closed.then(|| (world.criteria(), world.tally()))
    }

    /// The same run in the current API.
    pub fn as_v2(&self) -> &v2::Run {
        &self.inner
    }

    /// See [`v2::Run::mark_as_practice`].
    pub fn mark_as_practice(&mut self) {
        self.inner.mark_as_practice();
    }

    /// See [`v2::Run::is_practice`].
    pub fn is_practice(&self) -> bool {
        self.inner.is_practice()
    }

    /// See [`v2::Run::console`].
    pub fn console(&self) -> Console<'_> {
        self.inner.console()
    }

    /// See [`v2::Run::link`].
    pub fn link(&self) -> Option<String> {
        self.inner.link()
    }

    /// See [`v2::Run::steps`].
    pub fn steps(&self) -> Option<String> {
        self.inner.steps()
    }

    /// See [`v2::Run::export`].
    pub fn export(&self) -> TriageExport {
        self.inner.export()
    }

    /// See [`v2::Run::export_for_review`].
    pub fn export_for_review(&self) -> TriageExport {
        self.inner.export_for_review()
    }
}
