//! A payment provider that deduplicates refunds by idempotency key.

use super::HandlerWorld;
use super::call::{Call, Text};

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Payment {
    pub(super) refund_id: Text,
    pub(super) amount: i32,
    pub(super) key: Option<Text>,
    /// Only an agent's tool sends one. It is empty if the tool left it out.
    pub(super) reason: Option<Text>,
}

impl Payment {
    pub(super) fn new(call: &Call, world: HandlerWorld) -> Self {
        let keyed = world != HandlerWorld::NoKeys && !call.value.is_empty();
        Self {
            refund_id: call.key.clone(),
            amount: call.amount,
            key: keyed.then(|| call.value.clone()),
            reason: (world == HandlerWorld::AgentTool).then(|| call.reason.clone()),
        }
    }

    pub(super) fn to_json(&self) -> Text {
        let id = serde_json::to_string(&*self.refund_id).expect("a string serializes");
        format!(r#"{{"refundId":{id},"amount":{}}}"#, self.amount).into()
    }
}

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Provider {
    /// Sorted, so that the order of payment does not distinguish states.
    pub(super) paid: Vec<Payment>,
    /// Requests that timed out and have yet to arrive.
    pub(super) in_flight: Vec<Payment>,
}

impl Provider {
    /// Pays, or returns the earlier payment with the same idempotency key. An agent's provider refuses other arguments.
    pub(super) fn refund(&mut self, payment: Payment) -> Option<&Payment> {
        let earlier = self.paid.iter().position(|paid| paid.key.is_some() && paid.key == payment.key);
        if payment.reason.is_some() && earlier.is_some_and(|index| self.paid[index] != payment) {
            return None;
        }
        let index = earlier.unwrap_or_else(|| {
            let index = self.paid.partition_point(|paid| *paid < payment);
            self.paid.insert(index, payment);
            index
        });
        Some(&self.paid[index])
    }

    pub(super) fn payments(&self, refund_id: &str) -> impl Iterator<Item = &Payment> {
        self.paid.iter().filter(move |paid| &*paid.refund_id == refund_id)
    }

    pub(super) fn has_keys(&self) -> bool {
        self.paid.iter().any(|paid| paid.key.is_some())
    }

    pub(super) fn expire_keys(&mut self) {
        for paid in &mut self.paid {
            paid.key = None;
        }
    }
}
