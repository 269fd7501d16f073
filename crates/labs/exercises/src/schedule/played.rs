//! The interface that exercises need from a scheduler lab: a variant by name, a run's outcome, and all reachable outcomes.

use super::grade::End;
use machine::Linked;
use schedule::{clocks, timers, workflow};

/// A scheduler lab that exercises can run in.
pub(super) trait SchedulerLab: Linked {
    /// Builds the lab for the variant with this name.
    fn named(name: &str) -> Option<Self>
    where
        Self: Sized;

    /// The code of the run's outcome in this state.
    fn outcome(&self, state: &Self::State) -> &'static str;

    /// The shortest run to each outcome that is reachable under any of the lab's fault models.
    fn ends(&self) -> Vec<End>;
}

/// Keeps the shortest run to each outcome.
fn shortest(runs: impl Iterator<Item = End>) -> Vec<End> {
    let mut ends: Vec<End> = Vec::new();
    for run in runs {
        match ends.iter_mut().find(|end| end.end == run.end) {
            Some(end) if run.length < end.length => *end = run,
            Some(_) => {}
            None => ends.push(run),
        }
    }
    ends
}

fn clock_outcome(fate: Option<clocks::Fate>) -> &'static str {
    match fate {
        None | Some(clocks::Fate::Sent) => "open",
        Some(clocks::Fate::Current) => "current",
        Some(clocks::Fate::Superseded) => "superseded",
        Some(clocks::Fate::Refused) => "refused",
        Some(clocks::Fate::Conflict) => "conflict",
        Some(clocks::Fate::ConcurrentLost) => "concurrent_lost",
        Some(clocks::Fate::NewestLost) => "newest_lost",
    }
}

impl SchedulerLab for clocks::Clocks {
    fn named(name: &str) -> Option<Self> {
        // Use the clock rules of link version 1, because existing completion codes were made with them.
        clocks::Clocks::named(name, 2)?.of_version(1)
    }

    fn outcome(&self, state: &clocks::State) -> &'static str {
        clock_outcome(state.worst())
    }

    fn ends(&self) -> Vec<End> {
        let runs = clocks::cells(*self.policy()).into_iter().flat_map(|cell| cell.runs);
        shortest(runs.map(|run| End {
            end: clock_outcome(Some(run.fate)),
            length: run.length,
            link: run.link,
        }))
    }
}

pub(super) fn timer_outcome(verdict: timers::Verdict) -> &'static str {
    match verdict {
        timers::Verdict::Once => "once",
        timers::Verdict::Absorbed => "absorbed",
        timers::Verdict::DeadLetter => "dead_letter",
        timers::Verdict::Open => "open",
        timers::Verdict::Silent => "silent",
        timers::Verdict::Doubled => "doubled",
    }
}

impl SchedulerLab for timers::Timers {
    fn named(name: &str) -> Option<Self> {
        timers::Timers::named(name)
    }

    fn outcome(&self, state: &timers::State) -> &'static str {
        timer_outcome(self.verdict(state))
    }

    fn ends(&self) -> Vec<End> {
        let runs = timers::cells(&self.variant).into_iter().flat_map(|cell| cell.found.runs);
        shortest(runs.map(|run| End { end: timer_outcome(run.verdict), length: run.length, link: run.link }))
    }
}

fn workflow_outcome(verdict: workflow::Verdict) -> &'static str {
    match verdict {
        workflow::Verdict::Running => "open",
        workflow::Verdict::DoneOnce => "done_once",
        workflow::Verdict::Compensated => "compensated",
        workflow::Verdict::Stuck => "stuck",
        workflow::Verdict::HalfDone => "half_done",
        workflow::Verdict::Doubled => "doubled",
    }
}

impl SchedulerLab for workflow::Workflow {
    fn named(name: &str) -> Option<Self> {
        workflow::Workflow::named(name)
    }

    fn outcome(&self, state: &workflow::State) -> &'static str {
        workflow_outcome(self.verdict(state))
    }

    fn ends(&self) -> Vec<End> {
        workflow_ends(workflow::cells(&self.variant).into_iter().flat_map(|cell| cell.found.runs))
    }
}

/// The shortest of these runs to each verdict.
pub(super) fn workflow_ends(runs: impl Iterator<Item = workflow::Run>) -> Vec<End> {
    shortest(runs.map(|run| End { end: workflow_outcome(run.verdict), length: run.length, link: run.link }))
}
