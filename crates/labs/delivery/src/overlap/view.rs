//! The view of two workers in the state that a link encodes.

use super::{A, B, Overlap, StepResult, Worker, WorkerStatus, overlap_runs};
use crate::code::ID_TABLE;
use crate::delivery::Delivery;
use crate::ledger::Verdict;
use crate::matrix::Run;
use crate::run::{Ending, Scene};
use crate::strategy::Step;
use crate::view::{StepCode, strategy_text};
use machine::{Link, LinkFault, Linked as _, Machine as _};
use serde::Serialize;

/// A step that a worker took.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TracedStep {
    /// 0 for worker A, 1 for B.
    pub worker: usize,
    /// The step's index in [`OverlapView::steps`].
    pub at: u8,
    /// The message that the worker was processing, counted from 1.
    pub message: u8,
    /// The step's result.
    pub result: StepResult,
}

/// The status of one worker.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WorkerView {
    /// Whether the worker can take a step.
    pub status: WorkerStatus,
    /// The message that the worker is processing, counted from 1; 0 is none.
    pub message: u8,
    /// The index of the worker's next step.
    pub at: u8,
    /// The link to the state after the worker's next step; null if it cannot take one, or the link would be too long.
    pub next: Option<String>,
}

/// Two workers, and the state that they share.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct OverlapView {
    /// The name of the strategy that the steps are based on.
    #[cfg_attr(feature = "types", ts(type = "StrategyName"))]
    pub name: &'static str,
    /// The strategy in link encoding.
    pub strategy: String,
    /// The steps of both workers, followed by those that run when retries are exhausted.
    pub steps: Vec<StepCode>,
    /// The index in `steps` of the first step that runs when retries are exhausted.
    pub give_up_at: usize,
    /// The table of processed IDs, with the unique key that the results depend on; null if no step uses it.
    pub schema: Option<&'static str>,
    /// Worker A, then B.
    pub workers: Vec<WorkerView>,
    /// The interleaving so far.
    pub trace: Vec<TracedStep>,
    /// Worker B has received its duplicate.
    pub has_overlapped: bool,
    /// The broker, the committed data and the verdict.
    pub shared: Scene,
    /// The shortest interleaving to the worst verdict; null if no interleaving ends.
    pub worst: Option<Run>,
    /// The link to this state.
    pub link: String,
    /// The link to the state before the last step; null at the start.
    pub previous: Option<String>,
}

/// Replays a two-worker link.
///
/// ```
/// // Both workers check for the ID before either has saved it.
/// let view = delivery::overlap("2.delivery.a~b~a~b~a~b...apply-then-record").unwrap();
/// assert_eq!((view.shared.balance, view.shared.expected_balance), (200, 100));
/// ```
///
/// # Errors
/// The link is not a two-worker link, or names a step that a worker cannot take.
pub fn overlap(link: &str) -> Result<OverlapView, LinkFault> {
    let Link { version, mut actions, position, rules, .. } = Link::<Overlap>::read(link)?;
    let strategy = rules.filter(|_| version == Overlap::VERSION).ok_or(LinkFault::Broken)?;
    let lab = Overlap(Delivery { strategy: strategy.clone() });
    actions.truncate(position);
    let mut race = lab.initial();
    let mut trace = Vec::new();
    for &worker in &actions {
        let (next, result) = lab.step(&race, &worker, &mut |()| ());
        let (before, after) = (race.processes[worker].volatile, next.processes[worker].volatile);
        let message = before.hand.max(after.hand);
        trace.push(TracedStep { worker, at: before.at, message, result: result.ok_or(LinkFault::Broken)? });
        race = next;
    }
    let link_to = |path: &[Worker]| {
        Link::<Overlap> { rules: Some(strategy.clone()), ..Link::to(path.to_vec()) }.write()
    };
    let worker = |worker| {
        let (status, own) = (lab.status(&race, worker), race.processes[worker].volatile);
        let next =
            link_to(&[&actions[..], &[worker]].concat()).ok().filter(|_| status == WorkerStatus::Ready);
        WorkerView { status, message: own.hand, at: own.at, next }
    };
    let mut shared = lab.0.scene(&race.seen_by(if race.processes[B].volatile.hand > 0 { B } else { A }));
    if lab.verdict(&race) == Verdict::Running {
        (shared.verdict, shared.ending) = (Verdict::Running, Ending::Open);
    }
    let uses_ids = strategy.all_steps().any(|step| matches!(step, Step::LookUp | Step::Record));
    Ok(OverlapView {
        name: strategy.name,
        strategy: strategy_text(&strategy),
        steps: strategy.listing(),
        give_up_at: strategy.steps.len(),
        schema: uses_ids.then_some(ID_TABLE),
        workers: vec![worker(A), worker(B)],
        trace,
        has_overlapped: race.has_overlapped,
        shared,
        worst: overlap_runs(&strategy).into_iter().next(),
        link: link_to(&actions)?,
        previous: actions.split_last().and_then(|(_, before)| link_to(before).ok()),
    })
}
