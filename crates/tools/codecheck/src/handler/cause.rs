//! Names the mistake that a failing run of refunds shows. It never affects the verdict.

use super::call::{Call, Operation, Text, abbreviate};
use super::replay::{NodeId, ReplayTree};
use super::state::{Action, Delivery, State};
use super::{HandlerEvent, HandlerFault, HandlerSharedKey, HandlerStep, HandlerViolation, HandlerWorld};

pub(super) enum Cause {
    Known(&'static str),
    /// The call, and its line.
    SharedKey(HandlerSharedKey, Option<u32>),
    /// Two deliveries sent different keys. A hash looks as random as a UUID, so one is replayed with the other's wording.
    KeyChanged {
        reworded: NodeId,
        other_key: Text,
    },
}

impl Cause {
    /// The last call of a run that paid nothing because of another refund's key, if that can explain the violation.
    pub(super) fn of_shared_key(
        violation: HandlerViolation,
        mut state: State,
        actions: &[Action],
        tree: &mut ReplayTree,
    ) -> Option<Self> {
        use HandlerViolation::{Lost, NoProgress, Unacknowledged, Unfinished};
        if !matches!(violation, Lost | NoProgress | Unfinished | Unacknowledged) {
            return None;
        }
        let mut found = Vec::new();
        for (step, &action) in actions.iter().enumerate() {
            if let Action::Complete { worker, call, fault: None | Some(HandlerFault::TimeoutDone) } = action {
                let replay = tree.replay(state.delivery(worker).node);
                let (line, call) = (replay.lines[call], &replay.calls[call]);
                let owner = state.provider.paid.iter().find(|paid| {
                    call.op == Operation::Refund
                        && paid.key.as_ref() == Some(&call.value)
                        && paid.refund_id != call.key
                });
                found.extend(owner.map(|owner| (step, line, call.key.clone(), abbreviate(&owner.refund_id))));
            }
            state.apply(action, tree);
            state.finish_deliveries(tree);
        }
        // An agent's provider refuses the call, which can end a delivery even if the refund has been paid.
        let is_harmed = |refund: &str| {
            state.world == HandlerWorld::AgentTool || state.provider.payments(refund).next().is_none()
        };
        let (step, line, refund, owner) = found.into_iter().rfind(|(_, _, refund, _)| is_harmed(refund))?;
        Some(Self::SharedKey(HandlerSharedKey { step, refund: abbreviate(&refund), owner }, line))
    }

    pub(super) fn of_agent_tool(
        violation: HandlerViolation,
        end: &State,
        steps: &[HandlerStep],
        deliveries: &[Delivery],
        tree: &mut ReplayTree,
    ) -> Option<Self> {
        if end.world != HandlerWorld::AgentTool {
            return None;
        }
        if violation == HandlerViolation::Duplicated {
            return Self::of_duplicate(end, deliveries, tree);
        }
        let is_refund = |step: &&HandlerStep| matches!(&step.event, HandlerEvent::Call { name, .. } if name == "payments.refund");
        steps.iter().rfind(is_refund)?.refused?;
        (violation == HandlerViolation::Unacknowledged).then_some(Self::Known("arguments_changed"))
    }

    fn of_duplicate(end: &State, deliveries: &[Delivery], tree: &mut ReplayTree) -> Option<Self> {
        let twice = end.provider.paid.windows(2).find(|pair| pair[0].refund_id == pair[1].refund_id)?;
        let (Some(key), Some(other_key)) = (&twice[0].key, &twice[1].key) else {
            return Some(Self::Known("no_key"));
        };
        let sender =
            |key: &Text| deliveries.iter().find(|it| refunds(tree, it.node).any(|call| call.value == *key));
        let (one, other) = (sender(key)?, sender(other_key)?);
        if (one.slot, one.attempt) == (other.slot, other.attempt) {
            return Some(Self::Known("key_changed"));
        }
        if key.contains(&end.world.message_id(one.slot, one.attempt)) {
            return Some(Self::Known("key_from_call_id"));
        }
        let reason = end.message(other.slot).reason(end.world, other.slot, other.attempt);
        Some(Self::KeyChanged { reworded: tree.reworded(one.node, reason), other_key: other_key.clone() })
    }

    pub(super) fn needs_replay(&self, tree: &ReplayTree) -> bool {
        matches!(self, Self::KeyChanged { reworded, .. } if tree.unknown().contains(reworded))
    }

    pub(super) fn code(&self, tree: &ReplayTree) -> &'static str {
        match self {
            Self::Known(code) => code,
            Self::SharedKey(..) => "shared_key",
            Self::KeyChanged { reworded, other_key }
                if refunds(tree, *reworded).any(|call| call.value == *other_key) =>
            {
                "key_from_wording"
            }
            Self::KeyChanged { .. } => "key_changed",
        }
    }
}

fn refunds(tree: &ReplayTree, node: NodeId) -> impl Iterator<Item = &Call> {
    tree.replay(node).calls.iter().filter(|call| call.op == Operation::Refund)
}
