//! The last part of a check: each outage that the handler outlasted is run once more, and does not end.
//!
//! A replay for each of up to 2,000 calls would be too slow. So the runtime guesses the outcomes within one replay, and
//! the tree needs another only where the model disagrees with a guess.

use super::HandlerViolation::{Duplicated, Lost, WrongAmount};
use super::replay::{NodeId, ReplayTree};
use super::state::{Action, Outage, Slot, State};
use super::{HandlerCounterexample, HandlerMoney, HandlerProblem, HandlerVariant, HandlerViolation};
use super::{invariants, repeats, trace};
use std::collections::VecDeque;

/// In all replays together. Only code whose outcomes cannot be guessed needs as many.
const MAX_REPLAYED_CALLS: usize = 100_000;

/// What the runs need next, or their result.
pub(super) enum Progress {
    Replay(NodeId),
    /// One run has ended without a finding, and more may follow.
    Continuing,
    Failed(Box<HandlerCounterexample>),
    Finished,
}

/// The runs that have yet to end.
#[derive(Default)]
pub(super) struct EndlessOutages {
    runs: VecDeque<Run>,
    requested: Option<NodeId>,
    replayed_calls: usize,
}

struct Run {
    start: State,
    actions: Vec<Action>,
    state: State,
}

impl EndlessOutages {
    /// Adds the run that takes these actions and then meets this outage.
    pub(super) fn add(
        &mut self,
        start: State,
        mut actions: Vec<Action>,
        outage: Outage,
        tree: &mut ReplayTree,
    ) {
        actions.push(Action::StartOutage(Outage { is_endless: true, ..outage }));
        let mut state = start.clone();
        for &action in &actions {
            state.apply(action, tree);
            state.finish_deliveries(tree);
        }
        self.runs.push_back(Run { start, actions, state });
    }

    /// Continues the first run as far as the tree allows.
    pub(super) fn advance(&mut self, tree: &mut ReplayTree) -> Progress {
        self.replayed_calls += self.requested.take().map_or(0, |node| tree.replay(node).calls.len());
        let is_exhausted = self.replayed_calls > MAX_REPLAYED_CALLS;
        let Some(run) = self.runs.front_mut().filter(|_| !is_exhausted) else { return Progress::Finished };
        while tree.unknown().is_empty() {
            if run.has_stopped(tree) {
                return self.skip_run();
            }
            run.state.finish_deliveries(tree);
            let next = run.state.actions(tree).first().copied();
            match (invariants::violation(&run.state, next.is_none()), next) {
                (Some((violation @ (Lost | Duplicated | WrongAmount), money)), _) => {
                    return Progress::Failed(Box::new(run.counterexample(violation, money, tree)));
                }
                (None, Some(action)) => {
                    run.state.apply(action, tree);
                    run.actions.push(action);
                }
                _ => return self.skip_run(),
            }
        }
        let node = tree.unknown().start;
        self.requested = Some(node);
        Progress::Replay(node)
    }

    fn skip_run(&mut self) -> Progress {
        self.runs.pop_front();
        Progress::Continuing
    }
}

impl Run {
    /// Whether a hold, a bug or a limit has ended the run. A bug after the ack cannot bring the message back.
    fn has_stopped(&self, tree: &ReplayTree) -> bool {
        let has_problem = self.state.running().any(|(_, delivery)| {
            let replay = tree.replay(delivery.node);
            let is_done = replay.pending.is_empty() && self.state.queue[delivery.slot] == Slot::Acked;
            match replay.problem {
                None => false,
                Some(HandlerProblem::Exception { .. }) => !is_done,
                Some(_) => true,
            }
        });
        has_problem || self.state.has_held()
    }

    fn counterexample(
        &self,
        violation: HandlerViolation,
        money: Option<HandlerMoney>,
        tree: &mut ReplayTree,
    ) -> HandlerCounterexample {
        HandlerCounterexample {
            violation,
            faults: self.actions.iter().copied().filter_map(Action::fault).collect(),
            variant: Some(HandlerVariant::EndlessOutage),
            money,
            steps: repeats::fold(&trace::steps(self.start.clone(), &self.actions, tree)),
            outside_transaction: None,
            keyed_by_broker_id: false,
            unawaited_line: None,
            cause: None,
            line: None,
            shared_key: None,
        }
    }
}
