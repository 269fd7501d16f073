//! The screen of version 1.

use super::run::entries;
use crate::{
    Counts, Deadline, Debrief, Deploy, Drill, Durations, Entry, Group, Place, Progress, Provider, Query, Run,
    Selection, Task, v2,
};
use serde::Serialize;

/// A message on the diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Dot {
    /// Identifies it throughout the run.
    pub id: u32,
    /// Its type, as an index into [`Screen::types`].
    pub kind: u32,
    /// Where it is.
    pub place: Place,
    /// Whether it is selected.
    pub is_selected: bool,
    /// Whether the learner holds it in the DLQ.
    pub is_on_hold: bool,
}

/// The state of a run, as the page shows it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Screen {
    /// The link to this state; none if the run is too long for a link.
    pub link: Option<String>,
    /// The drill.
    pub drill: Drill,
    /// The variant's number.
    pub variant: u32,
    /// Whether the run is a replay, which earns no completion code.
    pub is_practice: bool,
    /// The queue's name.
    pub queue: &'static str,
    /// The message types.
    pub types: Vec<&'static str>,
    /// The body's field that [`Split::segment`](crate::Split::segment) groups by.
    pub segment_field: &'static str,
    /// The time of day.
    pub clock: String,
    /// The minutes since the alert.
    pub elapsed: u32,
    /// When the first exception occurred.
    pub first_exception_at: String,
    /// How many messages reach the DLQ per minute.
    pub new_failures_per_minute: u32,
    /// The next deadline within an hour.
    pub deadline: Option<Deadline>,
    /// The size of each place.
    pub counts: Counts,
    /// The messages in QUARANTINED without a decision.
    pub undecided: u32,
    /// Every published message, in the table's order.
    pub dots: Vec<Dot>,
    /// The table.
    pub groups: Vec<Group>,
    /// The selected groups; none if the table is empty.
    pub selection: Option<Selection>,
    /// Whether the learner has the logs.
    pub has_logs: bool,
    /// Whether the learner has read our database.
    pub has_database: bool,
    /// The deploys, once they were read.
    pub deploys: Option<Vec<Deploy>>,
    /// When the learner's fixes went live.
    pub fixes: Vec<String>,
    /// Whether a fix can be deployed now.
    pub can_deploy_fix: bool,
    /// What is known about the provider.
    pub provider: Provider,
    /// The latest redrive.
    pub progress: Option<Progress>,
    /// The minutes that actions take.
    pub durations: Durations,
    /// The redrive rates on offer.
    pub rates: Vec<u32>,
    /// The next thing to do.
    pub task: Task,
    /// What has happened.
    pub timeline: Vec<Entry>,
    /// The result, once the incident is closed.
    pub debrief: Option<Debrief>,
}

impl Run {
    /// What the page shows now.
    pub fn screen(&self, query: &Query) -> Screen {
        let screen = self.inner.screen_without_debrief(query);
        let dots = |v2::Dots { ids, kind, place, is_selected, is_on_hold, .. }| {
            ids.into_iter().map(move |id| Dot { id, kind, place, is_selected, is_on_hold })
        };
        Screen {
            drill: self.variant().drill,
            dots: screen.dots.into_iter().flat_map(dots).collect(),
            selection: screen.selection.and_then(|it| self.console().selection(&it.groups, it.position)),
            timeline: entries(screen.timeline),
            debrief: self.debrief(),
            link: screen.link,
            variant: screen.variant,
            is_practice: screen.is_practice,
            queue: screen.queue,
            types: screen.types,
            segment_field: screen.segment_field,
            clock: screen.clock,
            elapsed: screen.elapsed,
            first_exception_at: screen.first_exception_at,
            new_failures_per_minute: screen.new_failures_per_minute,
            deadline: screen.deadline,
            counts: screen.counts,
            undecided: screen.undecided,
            groups: screen.groups,
            has_logs: screen.has_logs,
            has_database: screen.has_database,
            deploys: screen.deploys,
            fixes: screen.fixes,
            can_deploy_fix: screen.can_deploy_fix,
            provider: screen.provider,
            progress: screen.progress,
            durations: screen.durations,
            rates: screen.rates,
            task: screen.task,
        }
    }
}
