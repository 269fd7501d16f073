//! The state of broker, workers and services, and every action that can change it.

use super::call::{Call, Operation, Outcome};
use super::database::Database;
use super::provider::{Payment, Provider};
use super::replay::{NodeId, ReplayTree};
use super::world::{MAX_DELIVERIES, MESSAGES, WORKERS};
use super::{HandlerFault, HandlerScope, HandlerWorld};

/// A message in the broker. A number counts its deliveries so far.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Slot {
    Unused,
    Visible(u8),
    Leased(u8),
    Acked,
    /// Held by the handler or moved to the DLQ: either way, an operator sees it.
    Held,
}

/// A delivery in progress.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Delivery {
    pub(super) node: NodeId,
    pub(super) slot: usize,
    pub(super) attempt: u8,
}

#[derive(Clone, Copy)]
pub(super) enum Action {
    Deliver { worker: usize, slot: usize, attempt: u8 },
    Complete { worker: usize, call: usize, fault: Option<HandlerFault> },
    Crash { worker: usize },
    ExpireLease { worker: usize },
    Duplicate { message: usize },
    DeadLetter { slot: usize },
    LandPayment { index: usize },
    ExpireKeys,
}

impl Action {
    pub(super) fn fault(self) -> Option<HandlerFault> {
        match self {
            Self::Deliver { .. } | Self::DeadLetter { .. } | Self::LandPayment { .. } => None,
            Self::Complete { fault, .. } => fault,
            Self::Crash { .. } => Some(HandlerFault::Crash),
            Self::ExpireLease { .. } => Some(HandlerFault::LeaseExpired),
            Self::Duplicate { .. } => Some(HandlerFault::DuplicateMessage),
            Self::ExpireKeys => Some(HandlerFault::KeysExpired),
        }
    }
}

/// The fields that differ most often come first, which keeps comparisons short.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct State {
    pub(super) workers: [Option<Delivery>; WORKERS],
    /// The messages, then one possible copy of each.
    pub(super) queue: [Slot; 2 * MESSAGES],
    pub(super) faults: u8,
    pub(super) database: Database,
    pub(super) provider: Provider,
    pub(super) world: HandlerWorld,
}

impl State {
    pub(super) fn new(world: HandlerWorld, scope: HandlerScope) -> Self {
        Self {
            workers: [None; WORKERS],
            queue: std::array::from_fn(
                |slot| if slot < scope.messages { Slot::Visible(0) } else { Slot::Unused },
            ),
            faults: 0,
            database: Database::new(world),
            provider: Provider::default(),
            world,
        }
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
    pub(super) fn actions(&self, tree: &ReplayTree, scope: HandlerScope) -> Vec<Action> {
        let mut actions = Vec::new();
        for (worker, delivery) in self.running() {
            self.completions(worker, tree, &mut actions);
            actions.push(Action::Crash { worker });
            if self.holds_lease(delivery) {
                actions.push(Action::ExpireLease { worker });
            }
        }
        let idle = self.workers.iter().position(Option::is_none);
        for (slot, &status) in self.queue.iter().enumerate() {
            match (status, idle) {
                (Slot::Visible(MAX_DELIVERIES), _) => actions.push(Action::DeadLetter { slot }),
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
        if self.world == HandlerWorld::ExpiringKeys && quiet && self.provider.has_keys() {
            actions.push(Action::ExpireKeys);
        }
        actions.retain(|action| self.faults < scope.faults || action.fault().is_none());
        actions
    }

    fn completions(&self, worker: usize, tree: &ReplayTree, actions: &mut Vec<Action>) {
        use HandlerFault::{LatePayment, SlowCall, TimeoutDone, TimeoutNotDone};
        let replay = tree.replay(self.delivery(worker).node);
        let awaits_service = replay.pending.iter().any(|&call| replay.calls[call].op != Operation::Sleep);
        for &index in &replay.pending {
            let call = &replay.calls[index];
            let faults: &[_] = match call.op {
                _ if self.database.blocks(worker, call) => &[Some(TimeoutNotDone)],
                Operation::Sleep if awaits_service => &[Some(SlowCall)],
                Operation::Sleep | Operation::Rollback => &[None],
                Operation::Get | Operation::Find | Operation::Begin => &[None, Some(TimeoutNotDone)],
                Operation::Refund => &[None, Some(TimeoutNotDone), Some(TimeoutDone), Some(LatePayment)],
                _ => &[None, Some(TimeoutNotDone), Some(TimeoutDone)],
            };
            actions.extend(faults.iter().map(|&fault| Action::Complete { worker, call: index, fault }));
        }
    }

    /// Applies one of [`Self::actions`]. Returns what the handler sees, if the action completes a call.
    pub(super) fn apply(&mut self, action: Action, tree: &mut ReplayTree) -> Option<Outcome> {
        self.faults += u8::from(action.fault().is_some());
        match action {
            Action::Deliver { worker, slot, attempt } => {
                self.queue[slot] = Slot::Leased(attempt);
                self.workers[worker] = Some(Delivery { node: tree.root(slot, attempt), slot, attempt });
            }
            Action::Complete { worker, call, fault } => {
                let delivery = self.delivery(worker);
                let outcome = self.complete(worker, &tree.replay(delivery.node).calls[call], fault);
                let node = tree.child(delivery.node, call, outcome.clone());
                self.workers[worker] = Some(Delivery { node, ..delivery });
                return Some(outcome);
            }
            Action::Crash { worker } => self.stop(worker),
            Action::ExpireLease { worker } => self.release(self.delivery(worker)),
            Action::Duplicate { message } => self.queue[MESSAGES + message] = Slot::Visible(0),
            Action::DeadLetter { slot } => self.queue[slot] = Slot::Held,
            Action::LandPayment { index } => {
                let payment = self.provider.in_flight.remove(index);
                self.provider.refund(payment);
            }
            Action::ExpireKeys => self.provider.expire_keys(),
        }
        None
    }

    fn complete(&mut self, worker: usize, call: &Call, fault: Option<HandlerFault>) -> Outcome {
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
            Operation::Refund => Some(self.provider.refund(Payment::new(call, self.world)).to_json()),
            Operation::Find => self.provider.payments(&call.key).next().map(Payment::to_json),
            Operation::Ack | Operation::Hold => {
                // The first decision is final, even if it comes from a worker whose lease has expired.
                let slot = self.delivery(worker).slot;
                if matches!(self.queue[slot], Slot::Visible(_) | Slot::Leased(_)) {
                    self.queue[slot] = if call.op == Operation::Ack { Slot::Acked } else { Slot::Held };
                }
                None
            }
            _ => return self.database.execute(worker, call),
        })
    }

    fn holds_lease(&self, delivery: Delivery) -> bool {
        self.queue[delivery.slot] == Slot::Leased(delivery.attempt)
    }

    fn release(&mut self, delivery: Delivery) {
        if self.holds_lease(delivery) {
            self.queue[delivery.slot] = Slot::Visible(delivery.attempt);
        }
    }

    fn stop(&mut self, worker: usize) {
        self.release(self.delivery(worker));
        self.database.roll_back(worker, None);
        self.workers[worker] = None;
    }
}
