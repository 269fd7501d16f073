//! The state of broker, workers and services, and every action that can change it.

use super::call::{Call, Operation, Outcome};
use super::database::Database;
use super::holds::Grounds;
use super::messages::{Balance, Message};
use super::provider::{Payment, Provider};
use super::replay::{NodeId, Pace, ReplayTree, Start};
use super::scope::{Conditions, OUTAGE_CALLS, Scope};
use super::world::{MAX_DELIVERIES, MESSAGES, WORKERS};
use super::{HandlerFault, HandlerService, HandlerSituation, HandlerWorld};

/// A message in the broker. A number counts its deliveries so far.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Slot {
    Unused,
    Visible(u8),
    InFlight(u8),
    /// Its last delivery has ended, so it is about to move to the DLQ.
    Exhausted {
        justified: bool,
    },
    Acked,
    /// Held by the handler or moved to the DLQ: either way, an operator sees it.
    Held {
        justified: bool,
    },
}

/// A delivery in progress.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Delivery {
    pub(super) node: NodeId,
    pub(super) slot: usize,
    pub(super) attempt: u8,
    pub(super) grounds: Grounds,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Outage {
    pub(super) service: HandlerService,
    /// Otherwise it ends after [`OUTAGE_CALLS`].
    pub(super) is_endless: bool,
}

#[derive(Clone, Copy)]
pub(super) enum Action {
    Deliver {
        worker: usize,
        slot: usize,
        attempt: u8,
    },
    Complete {
        worker: usize,
        call: usize,
        fault: Option<HandlerFault>,
    },
    /// A call fails because of an outage that was already counted as a fault.
    TimeOut {
        worker: usize,
        call: usize,
    },
    StartOutage(Outage),
    Crash {
        worker: usize,
    },
    ExpireVisibilityTimeout {
        worker: usize,
    },
    Duplicate {
        message: usize,
    },
    DeadLetter {
        slot: usize,
        justified: bool,
    },
    LandPayment {
        index: usize,
    },
    ExpireKeys,
}

impl Action {
    pub(super) fn fault(self) -> Option<HandlerFault> {
        match self {
            Self::Deliver { .. }
            | Self::TimeOut { .. }
            | Self::DeadLetter { .. }
            | Self::LandPayment { .. } => None,
            Self::Complete { fault, .. } => fault,
            Self::StartOutage(_) => Some(HandlerFault::Outage),
            Self::Crash { .. } => Some(HandlerFault::Crash),
            Self::ExpireVisibilityTimeout { .. } => Some(HandlerFault::VisibilityTimeoutExpired),
            Self::Duplicate { .. } => Some(HandlerFault::DuplicateMessage),
            Self::ExpireKeys => Some(HandlerFault::KeysExpired),
        }
    }
}

/// What the situation's fault did to a message.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Uncounted {
    Copied,
    /// The fault may have used up one of the message's deliveries.
    Interrupted,
}

/// The fields that differ most often come first, which keeps comparisons short.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct State {
    pub(super) workers: [Option<Delivery>; WORKERS],
    /// The messages, then one possible copy of each.
    pub(super) queue: [Slot; 2 * MESSAGES],
    /// The faults that count toward the scope's bound.
    pub(super) faults: u8,
    /// The fault that did not count, because it is the situation. An expiry of keys is not recorded.
    pub(super) situation: Option<Uncounted>,
    pub(super) database: Database,
    pub(super) provider: Provider,
    /// Whether a delivery of each message has written a row or called for a refund. Tracked only without keys.
    pub(super) started: [bool; MESSAGES],
    outage: Option<Outage>,
    pub(super) world: HandlerWorld,
    pub(super) scope: Scope,
}

impl State {
    pub(super) fn new(world: HandlerWorld, scope: Scope) -> Self {
        Self {
            workers: [None; WORKERS],
            queue: std::array::from_fn(
                |slot| if slot < scope.messages { Slot::Visible(0) } else { Slot::Unused },
            ),
            faults: 0,
            situation: None,
            database: Database::new(scope.pair.balances(world)),
            provider: Provider::default(),
            started: [false; MESSAGES],
            outage: None,
            world,
            scope,
        }
    }

    /// The message in a queue slot.
    pub(super) fn message(&self, slot: usize) -> Message {
        self.scope.pair.messages(self.world)[slot % MESSAGES]
    }

    pub(super) fn balances(&self) -> impl Iterator<Item = Balance> + use<> {
        self.scope.pair.balances(self.world)
    }

    pub(super) fn has_held(&self) -> bool {
        self.queue.iter().any(|slot| matches!(slot, Slot::Held { .. }))
    }

    /// The busy workers and their deliveries.
    pub(super) fn running(&self) -> impl Iterator<Item = (usize, Delivery)> + use<> {
        self.workers.into_iter().enumerate().filter_map(|(worker, delivery)| Some((worker, delivery?)))
    }

    pub(super) fn delivery(&self, worker: usize) -> Delivery {
        self.workers[worker].expect("actions refer only to busy workers")
    }

    /// The workers are interchangeable, so a state and its mirror image share one representative.
    pub(super) fn canonical(&self) -> Self {
        let mut state = self.clone();
        if state.workers[0] < state.workers[1] {
            state.workers.swap(0, 1);
            state.database.swap_workers();
        }
        state
    }

    /// Frees the workers whose handlers have finished.
    pub(super) fn finish_deliveries(&mut self, tree: &ReplayTree) {
        for (worker, delivery) in self.running() {
            if tree.replay(delivery.node).pending.is_empty() {
                self.stop(worker);
            }
        }
    }

    /// Every action that is possible within the scope's fault budget.
    pub(super) fn actions(&self, tree: &ReplayTree) -> Vec<Action> {
        let scope = self.scope;
        let mut actions = Vec::new();
        for (worker, delivery) in self.running() {
            self.completions(worker, tree, &mut actions);
            actions.push(Action::Crash { worker });
            if self.is_in_flight(delivery) {
                actions.push(Action::ExpireVisibilityTimeout { worker });
            }
        }
        let idle = self.workers.iter().position(Option::is_none);
        for (slot, &status) in self.queue.iter().enumerate() {
            match (status, idle) {
                (Slot::Exhausted { justified }, _) => actions.push(Action::DeadLetter { slot, justified }),
                (Slot::Visible(count), Some(worker)) => {
                    actions.push(Action::Deliver { worker, slot, attempt: count + 1 });
                }
                _ => {}
            }
        }
        actions.extend((0..self.provider.in_flight.len()).map(|index| Action::LandPayment { index }));
        let uncopied = (0..scope.messages).filter(|message| self.queue[MESSAGES + message] == Slot::Unused);
        actions.extend(uncopied.map(|message| Action::Duplicate { message }));
        // Keys last for hours, which a message can spend in the queue but a request cannot spend in flight.
        let quiet = self.running().next().is_none() && self.provider.in_flight.is_empty();
        let expiring =
            self.world == HandlerWorld::ExpiringKeys && scope.conditions != Conditions::QuickRedelivery;
        if expiring && quiet && self.provider.has_keys() {
            actions.push(Action::ExpireKeys);
        }
        let only_outages = scope.conditions.is_outage();
        actions.retain(|&action| {
            action.fault().is_none_or(|fault| {
                (self.faults < scope.faults && (fault == HandlerFault::Outage) == only_outages)
                    || (self.outage.is_none() && self.is_situation(action, tree))
            })
        });
        if self.outage.is_some() {
            // One worker runs. Every order of its parallel retry loops would be too many to search.
            actions.truncate(1);
        }
        actions
    }

    /// Whether an action is a fault that the exercise is about, and so does not count toward the bound.
    fn is_situation(&self, action: Action, tree: &ReplayTree) -> bool {
        use HandlerSituation::{CrashOrDuplicate, DuplicateAndExpiry, PaymentTimeout, SecondWorker};
        let Some(situation) = self.world.situation().filter(|_| self.scope.with_situation) else {
            return false;
        };
        match (situation, action) {
            (DuplicateAndExpiry, Action::ExpireKeys) => true,
            _ if self.situation.is_some() => false,
            (CrashOrDuplicate | DuplicateAndExpiry | SecondWorker, Action::Duplicate { .. })
            | (CrashOrDuplicate, Action::Crash { .. })
            | (SecondWorker, Action::ExpireVisibilityTimeout { .. }) => true,
            (PaymentTimeout, Action::Complete { worker, call, fault: Some(_) }) => {
                tree.replay(self.delivery(worker).node).calls[call].op == Operation::Refund
            }
            _ => false,
        }
    }

    /// Whether the faults so far can have spoiled every delivery of a message.
    pub(super) fn may_lack_deliveries(&self) -> bool {
        self.scope.conditions != Conditions::Normal
            || self.faults + u8::from(self.situation == Some(Uncounted::Interrupted)) >= MAX_DELIVERIES
    }

    /// The service whose outage would make this call time out.
    fn service_that_can_fail(&self, call: &Call) -> Option<HandlerService> {
        let can_be_down = match self.scope.conditions {
            Conditions::LookupOutage => call.op == Operation::Find,
            _ => !call.is_rollback(),
        };
        call.service().filter(|_| can_be_down)
    }

    /// Whether the action completes a call only because the outage has ended.
    pub(super) fn outlasts_outage(&self, action: Action, tree: &ReplayTree) -> bool {
        let (Some(outage), Action::Complete { worker, call, .. }) = (self.outage, action) else {
            return false;
        };
        let call = &tree.replay(self.delivery(worker).node).calls[call];
        self.service_that_can_fail(call) == Some(outage.service)
    }

    fn completions(&self, worker: usize, tree: &ReplayTree, actions: &mut Vec<Action>) {
        use HandlerFault::{LatePayment, SlowCall, TimeoutDone, TimeoutNotDone};
        let replay = tree.replay(self.delivery(worker).node);
        let awaits_service = replay.pending.iter().any(|&call| replay.calls[call].op != Operation::Sleep);
        for &index in &replay.pending {
            let call = &replay.calls[index];
            if let Some(service) = self.service_that_can_fail(call) {
                let outage = self.outage.filter(|it| it.service == service);
                if outage.is_some_and(|it| it.is_endless || index < OUTAGE_CALLS) {
                    actions.push(Action::TimeOut { worker, call: index });
                    continue;
                }
                actions.push(Action::StartOutage(Outage { service, is_endless: false }));
            }
            let faults: &[_] = match call.op {
                _ if self.database.blocks(worker, call) => &[Some(TimeoutNotDone)],
                Operation::Sleep if awaits_service => &[Some(SlowCall)],
                _ if call.op == Operation::Sleep || call.is_rollback() => &[None],
                _ if call
                    .statement
                    .as_ref()
                    .is_some_and(|it| !self.database.can_outlast_timeout((worker, call.tx), it)) =>
                {
                    &[None, Some(TimeoutNotDone)]
                }
                Operation::Get | Operation::Find | Operation::Begin => &[None, Some(TimeoutNotDone)],
                Operation::Refund => &[None, Some(TimeoutNotDone), Some(TimeoutDone), Some(LatePayment)],
                _ => &[None, Some(TimeoutNotDone), Some(TimeoutDone)],
            };
            actions.extend(faults.iter().map(|&fault| Action::Complete { worker, call: index, fault }));
        }
    }

    /// Applies one of [`Self::actions`]. Returns what the handler sees, if the action completes a call.
    pub(super) fn apply(&mut self, action: Action, tree: &mut ReplayTree) -> Option<Outcome> {
        match action {
            _ if !self.is_situation(action, tree) => self.faults += u8::from(action.fault().is_some()),
            Action::ExpireKeys => {}
            Action::Duplicate { .. } => self.situation = Some(Uncounted::Copied),
            _ => self.situation = Some(Uncounted::Interrupted),
        }
        match action {
            Action::Deliver { worker, slot, attempt } => {
                self.queue[slot] = Slot::InFlight(attempt);
                let now = self.scope.clock(slot, attempt);
                let message = self.message(slot);
                let reason = message.reason(self.world, slot, attempt);
                let node = tree.root(Start { slot, attempt, now, message, reason });
                self.workers[worker] = Some(Delivery { node, slot, attempt, grounds: Grounds::default() });
                self.note_delivery(worker);
            }
            Action::Complete { worker, call, fault } => return Some(self.advance(worker, call, fault, tree)),
            Action::TimeOut { worker, call } => {
                return Some(self.advance(worker, call, Some(HandlerFault::TimeoutNotDone), tree));
            }
            Action::StartOutage(outage) => self.outage = Some(outage),
            Action::Crash { worker } => {
                self.disturb(worker);
                self.stop(worker);
            }
            Action::ExpireVisibilityTimeout { worker } => {
                self.disturb(worker);
                self.release(self.delivery(worker));
            }
            Action::Duplicate { message } => self.queue[MESSAGES + message] = Slot::Visible(0),
            Action::DeadLetter { slot, justified } => self.queue[slot] = Slot::Held { justified },
            Action::LandPayment { index } => {
                let payment = self.provider.in_flight.remove(index);
                self.provider.refund(payment);
            }
            Action::ExpireKeys => self.provider.expire_keys(),
        }
        None
    }

    /// Completes a call and moves the worker to the next node.
    fn advance(
        &mut self,
        worker: usize,
        index: usize,
        fault: Option<HandlerFault>,
        tree: &mut ReplayTree,
    ) -> Outcome {
        let parent = self.delivery(worker).node;
        let call = &tree.replay(parent).calls[index];
        let outcome = self.complete(worker, call, fault);
        self.note_call(worker, call, fault, &outcome);
        let pace =
            if self.outage.is_some_and(|it| it.is_endless) { Pace::EndlessOutage } else { Pace::Normal };
        let node = tree.child(parent, index, outcome.clone(), pace);
        self.workers[worker] = Some(Delivery { node, ..self.delivery(worker) });
        outcome
    }

    fn complete(&mut self, worker: usize, call: &Call, fault: Option<HandlerFault>) -> Outcome {
        if let (Some(statement), Some(fault)) = (&call.statement, fault) {
            return self.database.time_out((worker, call.tx), statement, fault == HandlerFault::TimeoutDone);
        }
        match fault {
            Some(HandlerFault::TimeoutNotDone) if call.op == Operation::Commit => {
                self.database.roll_back(worker, call.tx);
            }
            Some(HandlerFault::TimeoutNotDone) => {}
            Some(HandlerFault::TimeoutDone) => drop(self.execute(worker, call)),
            Some(HandlerFault::LatePayment) => self.provider.in_flight.push(Payment::new(call, self.world)),
            _ => return self.execute(worker, call),
        }
        Outcome::Timeout
    }

    fn execute(&mut self, worker: usize, call: &Call) -> Outcome {
        Outcome::Returned(match call.op {
            Operation::Sleep => None,
            Operation::Refund => match self.provider.refund(Payment::new(call, self.world)) {
                Some(payment) => Some(payment.to_json()),
                None => return Outcome::Refused,
            },
            Operation::Find => self.provider.payments(&call.key).next().map(Payment::to_json),
            Operation::Ack | Operation::Hold => {
                // The first decision is final, even if it comes from a worker whose visibility timeout has expired.
                let delivery = self.delivery(worker);
                let held = Slot::Held { justified: self.may_give_up(delivery) };
                let slot = &mut self.queue[delivery.slot];
                if !matches!(slot, Slot::Acked | Slot::Held { .. }) {
                    *slot = if call.op == Operation::Ack { Slot::Acked } else { held };
                }
                None
            }
            _ => return self.database.execute(worker, call),
        })
    }

    fn is_in_flight(&self, delivery: Delivery) -> bool {
        self.queue[delivery.slot] == Slot::InFlight(delivery.attempt)
    }

    fn release(&mut self, delivery: Delivery) {
        if self.is_in_flight(delivery) {
            self.queue[delivery.slot] = match delivery.attempt {
                MAX_DELIVERIES => Slot::Exhausted { justified: self.may_give_up(delivery) },
                attempt => Slot::Visible(attempt),
            };
        }
    }

    fn stop(&mut self, worker: usize) {
        self.release(self.delivery(worker));
        self.database.roll_back(worker, None);
        self.workers[worker] = None;
    }
}
