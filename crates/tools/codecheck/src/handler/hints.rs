//! Finds common mistakes in a failing run. A hint never affects the verdict.

use super::call::Operation;
use super::replay::ReplayTree;
use super::state::{Action, Delivery, State};
use super::world::MESSAGES;
use super::{HandlerEvent, HandlerStep, HandlerWorld};

/// The deliveries in progress after each action, starting from the initial state.
pub(super) fn deliveries(mut state: State, actions: &[Action], tree: &mut ReplayTree) -> Vec<Delivery> {
    let mut deliveries = Vec::new();
    for &action in actions {
        state.apply(action, tree);
        deliveries.extend(state.running().map(|(_, delivery)| delivery));
        state.finish_deliveries(tree);
    }
    deliveries
}

/// Whether the broker ID of a producer's duplicate is part of an idempotency key, or of a row key that is checked.
pub(super) fn uses_broker_id(world: HandlerWorld, deliveries: &[Delivery], tree: &ReplayTree) -> bool {
    deliveries.iter().filter(|delivery| delivery.slot >= MESSAGES).any(|delivery| {
        let id = world.message_id(delivery.slot, delivery.attempt);
        tree.replay(delivery.node).calls.iter().any(|call| match call.op {
            Operation::Get | Operation::Insert | Operation::Find => call.key.contains(id.as_str()),
            Operation::Refund => call.value.contains(id.as_str()),
            _ => false,
        })
    })
}

/// The line of the first call that is still pending when the handler makes a call that should wait for it.
pub(super) fn unawaited_line(deliveries: &[Delivery], tree: &ReplayTree) -> Option<u32> {
    deliveries.iter().find_map(|delivery| {
        let replay = tree.replay(delivery.node);
        replay.pending.iter().find_map(|&call| {
            let next = replay.calls.get(call + 1)?;
            replay.lines[call].filter(|_| should_wait(replay.calls[call].op, next.op))
        })
    })
}

/// The line that reads a cursor's `rowcount` when closing has reset it.
pub(super) fn closed_rowcount_line(deliveries: &[Delivery], tree: &ReplayTree) -> Option<u32> {
    deliveries.iter().find_map(|delivery| tree.replay(delivery.node).closed_rowcount_line)
}

/// An ack waits for the work, and a write for the check before it. Timers and reads may run in parallel on purpose.
fn should_wait(pending: Operation, next: Operation) -> bool {
    use Operation::{Ack, Find, Get, Insert, Sleep, Sql};
    match pending {
        Sleep => false,
        Get | Insert | Find => next != pending && !matches!(next, Get | Find | Sleep),
        Sql => next != Sleep,
        _ => next == Ack,
    }
}

/// The first step that calls `db` instead of `tx` while its worker has a transaction open.
pub(super) fn outside_transaction(steps: &[HandlerStep]) -> Option<usize> {
    let mut is_open = [false; 2];
    steps.iter().position(|step| {
        let Some(is_open) = step.worker.and_then(|worker| is_open.get_mut(worker)) else { return false };
        match &step.event {
            HandlerEvent::Call { name, .. } | HandlerEvent::Blocked { name, .. } => match name.as_str() {
                "tx.begin" => *is_open = true,
                "tx.commit" | "tx.rollback" => *is_open = false,
                name => return *is_open && name.starts_with("db."),
            },
            HandlerEvent::Deliver { .. } => *is_open = false,
            _ => {}
        }
        false
    })
}
