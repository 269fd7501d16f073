//! Names the mistake that a failing run of an agent's tool shows. It never affects the verdict.

use super::call::{Call, Operation, Text};
use super::replay::{NodeId, ReplayTree};
use super::state::{Delivery, State};
use super::{HandlerEvent, HandlerStep, HandlerViolation, HandlerWorld};

pub(super) enum Cause {
    Known(&'static str),
    /// Two deliveries sent different keys. A hash looks as random as a UUID, so one is replayed with the other's wording.
    KeyChanged {
        reworded: NodeId,
        other_key: Text,
    },
}

impl Cause {
    pub(super) fn find(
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
        let has_others_key = |call: &Call| {
            end.provider
                .paid
                .iter()
                .any(|paid| paid.key.as_ref() == Some(&call.value) && paid.refund_id != call.key)
        };
        if deliveries.iter().flat_map(|delivery| refunds(tree, delivery.node)).any(has_others_key) {
            return Some(Self::Known("shared_key"));
        }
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
