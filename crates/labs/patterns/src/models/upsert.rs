//! Two address changes of one customer, each written by business ID and confirmed by SMS.
//!
//! The late duplicate arrives after a week. By then a pruned table has lost its IDs, and the SMS provider its idempotency keys.
//!
//! A late first delivery only reorders the two updates. No table has seen its ID, so only the version guard rejects it.

use crate::design::{Design, Pattern, Stage};
use crate::model::Operation::{Acknowledge, Commit, Receive, SaveId, SendSms, Upsert};
use crate::model::{
    Event, EventKind, Fault, Guarantee, Item, Mark, Model, Operation, Store, StoreKind, has_duplicate, record,
};

const PLAIN: &str = "plain-upsert";
const GUARDED: &str = "version-guard";
pub(crate) const NO_TABLE: &str = "no-table";
pub(crate) const KEPT: &str = "kept-forever";
pub(crate) const PRUNED: &str = "pruned";
const NO_KEY: &str = "no-key";
const ATTEMPT_KEY: &str = "attempt-key";
const STABLE_KEY: &str = "stable-key";

pub(super) const PATTERN: Pattern = Pattern {
    name: "upsert",
    settings: &[
        ("write", &[PLAIN, GUARDED]),
        ("dedup-table", &[NO_TABLE, PRUNED, KEPT]),
        ("sms-key", &[NO_KEY, STABLE_KEY, ATTEMPT_KEY]),
    ],
    guarantees: &[Guarantee::NewestAddress, Guarantee::NotifiedOnce],
    faults: &[Fault::Crash, Fault::LateDuplicate, Fault::LateDelivery],
    stages: &[
        Stage { choices: &[PLAIN, NO_TABLE, NO_KEY], steps: "s10~d" },
        Stage { choices: &[PLAIN, KEPT, NO_KEY], steps: "s12~d" },
        Stage { choices: &[GUARDED, NO_TABLE, NO_KEY], steps: "s10~d" },
        Stage { choices: &[GUARDED, NO_TABLE, NO_KEY], steps: "s8~x" },
        Stage { choices: &[GUARDED, NO_TABLE, STABLE_KEY], steps: "s8~x" },
    ],
    start: |design| Box::new(Consumer::new(design)),
};

const SAVE_ID: &str = "INSERT INTO processed_messages (id) VALUES ($1) ON CONFLICT DO NOTHING";
const UPSERT: &str = "INSERT INTO customers AS c (id, city, version) VALUES ($1, $2, $3)
ON CONFLICT (id) DO UPDATE SET city = $2, version = $3";
const GUARDED_UPSERT: &str = "INSERT INTO customers AS c (id, city, version) VALUES ($1, $2, $3)
ON CONFLICT (id) DO UPDATE SET city = $2, version = $3 WHERE c.version < $3";

/// The tables. An update's version is also its message ID.
#[derive(Clone, Default)]
struct Database {
    processed_ids: Vec<u8>,
    version: Option<u8>,
}

struct Consumer {
    design: Design,
    /// Unacknowledged updates; the first is being handled.
    queue: Vec<u8>,
    /// Whether any update has been delivered.
    has_received: bool,
    next: Operation,
    committed: Database,
    /// The tables as the open transaction sees them.
    transaction: Option<Database>,
    newest_committed: Option<u8>,
    provider_keys: Vec<u8>,
    sms: Vec<Item>,
}

impl Consumer {
    fn new(design: &Design) -> Self {
        Consumer {
            design: design.clone(),
            queue: vec![1, 2],
            has_received: false,
            next: Receive,
            committed: Database::default(),
            transaction: None,
            newest_committed: None,
            provider_keys: Vec::new(),
            sms: Vec::new(),
        }
    }

    /// Rolls back a duplicate, which then only needs its acknowledgement.
    fn skip(&mut self, event: Event) -> (Operation, Event) {
        self.transaction = None;
        (Acknowledge, event)
    }

    fn send_sms(&mut self, version: u8) -> Event {
        if self.design.has(STABLE_KEY) && self.provider_keys.contains(&version) {
            return EventKind::KeyRecognized.into();
        }
        self.provider_keys.push(version);
        record(&mut self.sms, version);
        EventKind::SmsSent.of(version)
    }
}

impl Model for Consumer {
    fn program(&self) -> Vec<(Operation, &'static str)> {
        let send = if self.design.has(STABLE_KEY) {
            "sms.send(text, { idempotencyKey: message.id })"
        } else if self.design.has(ATTEMPT_KEY) {
            "sms.send(text, { idempotencyKey: uuid() })"
        } else {
            "sms.send(text)"
        };
        let mut program = vec![(Receive, "message = receive(); BEGIN")];
        program.extend((!self.design.has(NO_TABLE)).then_some((SaveId, SAVE_ID)));
        program.push((Upsert, if self.design.has(GUARDED) { GUARDED_UPSERT } else { UPSERT }));
        program.extend([(SendSms, send), (Commit, "COMMIT"), (Acknowledge, "ack(message)")]);
        program
    }

    fn next(&self) -> Option<Operation> {
        (!self.queue.is_empty()).then_some(self.next)
    }

    fn execute(&mut self, operation: Operation) -> Event {
        let version = self.queue[0];
        let (next, event) = match (operation, &mut self.transaction) {
            (Receive, _) => {
                self.has_received = true;
                self.transaction = Some(self.committed.clone());
                (if self.design.has(NO_TABLE) { Upsert } else { SaveId }, EventKind::Received.of(version))
            }
            (SaveId, Some(tables)) if tables.processed_ids.contains(&version) => {
                self.skip(EventKind::DuplicateSkipped.of(version))
            }
            (SaveId, Some(tables)) => {
                tables.processed_ids.push(version);
                (Upsert, EventKind::IdSaved.of(version))
            }
            (Upsert, Some(tables)) if self.design.has(GUARDED) && tables.version >= Some(version) => {
                self.skip(EventKind::WriteRejected.of(version))
            }
            (Upsert, Some(tables)) => {
                tables.version = Some(version);
                (SendSms, EventKind::AddressWritten.of(version))
            }
            (SendSms, _) => (Commit, self.send_sms(version)),
            (Commit, transaction) => {
                self.committed = transaction.take().unwrap_or_default();
                self.newest_committed = self.newest_committed.max(self.committed.version);
                (Acknowledge, EventKind::Committed.into())
            }
            _ => {
                self.queue.remove(0);
                (Receive, EventKind::Acknowledged.into())
            }
        };
        self.next = next;
        event
    }

    fn allows(&self, fault: Fault) -> bool {
        match fault {
            Fault::Crash => self.next != Receive,
            Fault::LateDuplicate => self.queue.is_empty(),
            Fault::LateDelivery => !self.has_received && self.queue.first() == Some(&1),
            Fault::Rebalance => false,
        }
    }

    fn inject(&mut self, fault: Fault) -> Event {
        self.next = Receive;
        if fault == Fault::Crash {
            let was_open = self.transaction.take().is_some();
            return if was_open { EventKind::TransactionAborted } else { EventKind::ConsumerCrashed }.into();
        }
        if fault == Fault::LateDelivery {
            self.queue.swap(0, 1);
            return EventKind::Delayed.of(1);
        }
        self.queue.push(1);
        self.provider_keys.clear();
        if self.design.has(PRUNED) {
            self.committed.processed_ids.clear();
        }
        EventKind::Redriven.into()
    }

    fn stores(&self) -> Vec<Store> {
        let Database { processed_ids, version } = self.transaction.as_ref().unwrap_or(&self.committed);
        let mark = |is_committed| if is_committed { Mark::Plain } else { Mark::Uncommitted };
        let ids = processed_ids.iter().map(|id| mark(self.committed.processed_ids.contains(id)).on(*id));
        let row = match mark(*version == self.committed.version) {
            Mark::Plain if self.breaks(Guarantee::NewestAddress) => Mark::Stale,
            mark => mark,
        };
        let mut stores =
            vec![StoreKind::Queue.with(self.queue.iter().map(|version| Mark::Plain.on(*version)))];
        stores.extend((!self.design.has(NO_TABLE)).then(|| StoreKind::ProcessedIds.with(ids)));
        stores.push(StoreKind::Customers.with(version.map(|version| row.on(version))));
        stores.push(StoreKind::Sms.with(self.sms.clone()));
        stores
    }

    fn breaks(&self, guarantee: Guarantee) -> bool {
        match guarantee {
            Guarantee::NewestAddress => self.committed.version < self.newest_committed,
            Guarantee::NotifiedOnce => has_duplicate(&self.sms),
            _ => false,
        }
    }
}
