//! Decides whether a delivery had grounds to leave its message to an operator, by a hold or through the DLQ.

use super::call::{Call, Operation, Outcome};
use super::scope::Conditions;
use super::state::{Delivery, State};
use super::world::{MAX_DELIVERIES, MESSAGES};
use super::{HandlerFault, HandlerWorld};

/// What a delivery could find out about its refund. It stays at the default unless the provider ignores keys.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Knowledge {
    /// No other attempt has left a trace, so it is safe to pay.
    #[default]
    NotStarted,
    Unknown,
    /// `payments.find` confirms it, or would.
    Paid,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Grounds {
    knowledge: Knowledge,
    /// A message's last delivery met a fault, or another worker with the same business ID.
    disturbed: bool,
}

impl State {
    pub(super) fn may_give_up(&self, Delivery { attempt, grounds, .. }: Delivery) -> bool {
        grounds.knowledge == Knowledge::Unknown
            || grounds.disturbed
            || (attempt == MAX_DELIVERIES && self.scope.conditions != Conditions::Normal)
    }

    /// Call when the worker has received its message.
    pub(super) fn note_delivery(&mut self, worker: usize) {
        let message = self.delivery(worker).slot % MESSAGES;
        if self.started[message] {
            let paid = self.provider.payments(self.message(message).id).next().is_some();
            self.grounds(worker).knowledge = if paid { Knowledge::Paid } else { Knowledge::Unknown };
        }
        // A late payment can take the key between this delivery's lookup and its refund, as another worker can.
        let is_in_flight =
            self.provider.in_flight.iter().any(|it| &*it.refund_id == self.message(message).id);
        if is_in_flight && self.world == HandlerWorld::AgentTool {
            self.disturb(worker);
        }
        if let Some(rival) = self.rival(worker) {
            self.disturb(worker);
            self.disturb(rival);
        }
    }

    /// Call when one of the worker's calls has completed.
    pub(super) fn note_call(
        &mut self,
        worker: usize,
        call: &Call,
        fault: Option<HandlerFault>,
        outcome: &Outcome,
    ) {
        if fault.is_some() {
            self.disturb(worker);
        }
        if self.world != HandlerWorld::NoKeys {
            return;
        }
        let wrote = call.writes_row() && fault != Some(HandlerFault::TimeoutNotDone);
        if wrote || call.op == Operation::Refund {
            self.started[self.delivery(worker).slot % MESSAGES] = true;
            if let Some(rival) = self.rival(worker) {
                self.doubt(rival);
            }
        }
        match (call.op, outcome) {
            (Operation::Refund | Operation::Find, Outcome::Returned(Some(_))) => {
                self.grounds(worker).knowledge = Knowledge::Paid;
            }
            (Operation::Refund | Operation::Find, Outcome::Timeout) => {
                self.grounds(worker).knowledge = Knowledge::Unknown;
            }
            // After such a timeout, a worker cannot tell its own row from another worker's.
            _ if matches!(fault, Some(HandlerFault::TimeoutDone | HandlerFault::SlowCall)) => {
                self.doubt(worker);
            }
            _ => {}
        }
    }

    pub(super) fn disturb(&mut self, worker: usize) {
        self.grounds(worker).disturbed = self.delivery(worker).attempt == MAX_DELIVERIES;
    }

    fn doubt(&mut self, worker: usize) {
        let knowledge = &mut self.grounds(worker).knowledge;
        *knowledge = Knowledge::Unknown.max(*knowledge);
    }

    /// The other worker, if it has the same message or a copy.
    fn rival(&self, worker: usize) -> Option<usize> {
        let message = self.delivery(worker).slot % MESSAGES;
        self.running()
            .find(|&(other, delivery)| other != worker && delivery.slot % MESSAGES == message)
            .map(|(other, _)| other)
    }

    fn grounds(&mut self, worker: usize) -> &mut Grounds {
        &mut self.workers[worker].as_mut().expect("actions refer only to busy workers").grounds
    }
}
