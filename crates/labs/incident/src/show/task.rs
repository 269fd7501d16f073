//! The learner's next task.

use crate::generate::design::Complication;
use crate::play::remediation::Consumer;
use crate::show::console::Console;
use serde::Serialize;

/// The next thing to do. It follows from the screen, so it reveals nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Task {
    /// Watch the redrive, and stop it if messages fail.
    Watch,
    /// Find out where each group failed.
    ReadLogs,
    /// Find out what changed.
    ReadDeploys,
    /// Stop the new failures.
    Remediate,
    /// Redriven messages failed with a new error.
    FixRest,
    /// Ask the provider about the timeouts.
    RequestReport,
    /// Find out whether the work is still wanted.
    ReadDatabase,
    /// Handle the group that expires first.
    MeetDeadline,
    /// Redrive, hold or archive each group.
    Decide,
}

impl Console<'_> {
    pub(crate) fn task(self) -> Task {
        let (world, sources) = (self.0, self.0.sources);
        let is_version_1 = world.scenario.is_version_1();
        let needs_database = is_version_1 || world.scenario.must_rule_out(Complication::Superseded);
        let has_looked_up = world.operations.iter().any(|operation| operation.lookup.is_some());
        match world.consumer {
            _ if world.is_redriving() => Task::Watch,
            _ if !sources.logs => Task::ReadLogs,
            Consumer::Broken if !sources.deploys => Task::ReadDeploys,
            _ if world.is_failing() => Task::Remediate,
            Consumer::SecondBugSeen => Task::FixRest,
            _ if !sources.database && needs_database => Task::ReadDatabase,
            _ if self.deadline().is_some() => Task::MeetDeadline,
            _ if !sources.report && (is_version_1 || !has_looked_up) => Task::RequestReport,
            _ => Task::Decide,
        }
    }
}
