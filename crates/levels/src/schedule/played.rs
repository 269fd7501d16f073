//! What a level needs from a lab: a variant by name, the state of a run, and every possible end.

use super::grade::End;
use machine::Linked;
use schedule::{clocks, timers, workflow};

/// A lab whose runs can be levels.
pub(super) trait Played: Linked {
    /// The lab of a variant.
    fn named(name: &str) -> Option<Self>
    where
        Self: Sized;

    /// How a run stands, as a code.
    fn standing(&self, state: &Self::State) -> &'static str;

    /// The shortest run to each end that some run of the lab's matrix comes to.
    fn ends(&self) -> Vec<End>;
}

/// Keeps the shortest run to each end.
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

fn fate(fate: Option<clocks::Fate>) -> &'static str {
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

impl Played for clocks::Clocks {
    fn named(name: &str) -> Option<Self> {
        // By the rules of the first version, by which codes that people keep were made.
        clocks::Clocks::named(name, 2)?.of_version(1)
    }

    fn standing(&self, state: &clocks::State) -> &'static str {
        fate(state.worst())
    }

    fn ends(&self) -> Vec<End> {
        let runs = clocks::cells(*self.policy()).into_iter().flat_map(|cell| cell.runs);
        shortest(runs.map(|run| End { end: fate(Some(run.fate)), length: run.length, link: run.link }))
    }
}

pub(super) fn ringing(verdict: timers::Verdict) -> &'static str {
    match verdict {
        timers::Verdict::Once => "once",
        timers::Verdict::Absorbed => "absorbed",
        timers::Verdict::DeadLetter => "dead_letter",
        timers::Verdict::Open => "open",
        timers::Verdict::Silent => "silent",
        timers::Verdict::Doubled => "doubled",
    }
}

impl Played for timers::Timers {
    fn named(name: &str) -> Option<Self> {
        timers::Timers::named(name)
    }

    fn standing(&self, state: &timers::State) -> &'static str {
        ringing(self.verdict(state))
    }

    fn ends(&self) -> Vec<End> {
        let runs = timers::cells(&self.variant).into_iter().flat_map(|cell| cell.found.runs);
        shortest(runs.map(|run| End { end: ringing(run.verdict), length: run.length, link: run.link }))
    }
}

fn process(verdict: workflow::Verdict) -> &'static str {
    match verdict {
        workflow::Verdict::Running => "open",
        workflow::Verdict::DoneOnce => "done_once",
        workflow::Verdict::Compensated => "compensated",
        workflow::Verdict::Stuck => "stuck",
        workflow::Verdict::HalfDone => "half_done",
        workflow::Verdict::Doubled => "doubled",
    }
}

impl Played for workflow::Workflow {
    fn named(name: &str) -> Option<Self> {
        workflow::Workflow::named(name)
    }

    fn standing(&self, state: &workflow::State) -> &'static str {
        process(self.verdict(state))
    }

    fn ends(&self) -> Vec<End> {
        workflow_ends(workflow::cells(&self.variant).into_iter().flat_map(|cell| cell.found.runs))
    }
}

/// The shortest of these runs to each verdict.
pub(super) fn workflow_ends(runs: impl Iterator<Item = workflow::Run>) -> Vec<End> {
    shortest(runs.map(|run| End { end: process(run.verdict), length: run.length, link: run.link }))
}
