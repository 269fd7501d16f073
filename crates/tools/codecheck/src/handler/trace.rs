//! Turns a path of the search into the steps of a sequence diagram.

use super::HandlerService::{Broker, Db, Payments};
use super::call::{Outcome, abbreviate};
use super::database::Owner;
use super::invariants::amounts;
use super::replay::ReplayTree;
use super::state::{Action, State};
use super::statement::Statement;
use super::world::{MAX_DELIVERIES, MESSAGES};
use super::{HandlerEvent, HandlerFault, HandlerStep, HandlerThrow};

/// One step for each action, starting from the initial state.
pub(super) fn steps(mut state: State, actions: &[Action], tree: &mut ReplayTree) -> Vec<HandlerStep> {
    let mut steps: Vec<HandlerStep> = Vec::new();
    // The SQL writes whose transactions are still open.
    let mut uncommitted: Vec<(usize, Owner)> = Vec::new();
    for &action in actions {
        let (mut sender, mut committer) = (None, None);
        if let Action::Complete { worker, call, fault } = action {
            let call = &tree.replay(state.delivery(worker).node).calls[call];
            let commits =
                call.statement == Some(Statement::Commit) && fault != Some(HandlerFault::TimeoutNotDone);
            sender = Some((worker, call.tx));
            committer = sender.filter(|_| commits);
        }
        let (step, outcome) = step(&mut state, action, tree);
        let wrote = matches!(outcome, Some(Outcome::Sql(response)) if response.is_uncommitted_write());
        uncommitted.extend(sender.filter(|_| wrote).map(|owner| (steps.len(), owner)));
        steps.push(step);
        for (index, owner) in uncommitted.extract_if(.., |(_, owner)| !state.database.is_open(*owner)) {
            steps[index].rolled_back = committer != Some(owner);
        }
    }
    steps
}

fn step(state: &mut State, action: Action, tree: &mut ReplayTree) -> (HandlerStep, Option<Outcome>) {
    let before = state.clone();
    let outcome = state.apply(action, tree);
    let thrown = newly_thrown(&before, state, tree);
    state.finish_deliveries(tree);
    let world = state.world;
    let refused = match &outcome {
        Some(Outcome::Refused) => Some("IdempotencyError"),
        Some(Outcome::Sql(response)) => response.refusal(),
        _ => None,
    };
    let reason = match action {
        Action::Deliver { slot, attempt, .. } => state.message(slot).reason(world, slot, attempt),
        _ => None,
    };
    let subject = |slot| state.message(slot).id.to_owned();
    let (worker, service, event) = match action {
        Action::Deliver { worker, slot, attempt } => (
            Some(worker),
            Some(Broker),
            HandlerEvent::Deliver { id: world.message_id(slot, attempt), subject: subject(slot), attempt },
        ),
        Action::Complete { worker, call, .. } | Action::TimeOut { worker, call } => {
            let replay = tree.replay(before.delivery(worker).node);
            let (name, args) = replay.calls[call].label();
            let result = match &outcome {
                Some(Outcome::Returned(Some(value))) => Some(abbreviate(value)),
                Some(Outcome::Sql(response)) => {
                    response.summary(&replay.calls[call]).as_deref().map(abbreviate)
                }
                _ => None,
            };
            (
                Some(worker),
                replay.calls[call].service(),
                HandlerEvent::Call { name, args, result, line: replay.lines[call] },
            )
        }
        Action::StartOutage(outage) => (None, Some(outage.service), HandlerEvent::Outage),
        Action::Crash { worker } => (Some(worker), None, HandlerEvent::Crash),
        Action::ExpireVisibilityTimeout { worker } => {
            (Some(worker), Some(Broker), HandlerEvent::VisibilityTimeoutExpired)
        }
        Action::Duplicate { message } => (
            None,
            Some(Broker),
            HandlerEvent::Duplicate {
                id: world.message_id(MESSAGES + message, 1),
                subject: subject(message),
            },
        ),
        Action::DeadLetter { slot, .. } => {
            (None, Some(Broker), HandlerEvent::DeadLetter { id: world.message_id(slot, MAX_DELIVERIES) })
        }
        Action::LandPayment { index } => {
            let subject = abbreviate(&before.provider.in_flight[index].refund_id);
            (None, Some(Payments), HandlerEvent::PaymentLands { subject })
        }
        Action::ExpireKeys => (None, Some(Payments), HandlerEvent::KeysExpired),
    };
    let earlier = amounts(&before);
    let money = amounts(state).into_iter().filter(|money| !earlier.contains(money)).collect();
    let fault = if matches!(action, Action::TimeOut { .. }) {
        Some(HandlerFault::TimeoutNotDone)
    } else {
        action.fault()
    };
    (
        HandlerStep {
            worker,
            service,
            event,
            fault,
            money,
            thrown,
            reason,
            refused,
            rolled_back: false,
            repeated: None,
        },
        outcome,
    )
}

fn newly_thrown(before: &State, after: &State, tree: &ReplayTree) -> Option<HandlerThrow> {
    let thrown = |state: &State, worker: usize| tree.replay(state.workers[worker]?.node).exception();
    after.running().find_map(|(worker, _)| thrown(after, worker).filter(|_| thrown(before, worker).is_none()))
}

/// One step for each call that waits for a row lock.
pub(super) fn blocked(state: &State, tree: &ReplayTree) -> Vec<HandlerStep> {
    let mut steps = Vec::new();
    for (worker, delivery) in state.running() {
        let replay = tree.replay(delivery.node);
        for &call in replay.pending.iter().filter(|&&call| state.database.blocks(worker, &replay.calls[call]))
        {
            let (name, args) = replay.calls[call].label();
            let event = HandlerEvent::Blocked { name, args, line: replay.lines[call] };
            steps.push(HandlerStep {
                worker: Some(worker),
                service: Some(Db),
                event,
                fault: None,
                money: Vec::new(),
                thrown: None,
                reason: None,
                refused: None,
                rolled_back: false,
                repeated: None,
            });
        }
    }
    steps
}
