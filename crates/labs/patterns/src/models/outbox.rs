//! One order that must be saved and announced: by two separate writes, or through a transactional outbox and its relay.
//!
//! A crashed service is not called again, and a crashed relay restarts. The consumer, whose crashes are the delivery lab's subject,
//! runs last and does not fail.

use crate::design::{Design, Pattern, Stage};
use crate::model::Operation::{CommitOrder, CommitOrderAndEvent, MarkSent, Publish, ReadOutbox, Ship};
use crate::model::{
    Event, EventKind, Fault, Guarantee, Item, Mark, Model, Operation, Store, StoreKind, has_duplicate, record,
};

const COMMIT_FIRST: &str = "commit-then-publish";
const PUBLISH_FIRST: &str = "publish-then-commit";
const OUTBOX: &str = "relay-publishes-first";
const MARK_FIRST: &str = "relay-marks-first";
const NEW_ID: &str = "new-id";
const STABLE_ID: &str = "stable-id";
const NO_DEDUP: &str = "no-dedup";
const DEDUP: &str = "dedup";

pub(super) const PATTERN: Pattern = Pattern {
    name: "outbox",
    settings: &[
        ("publishing", &[COMMIT_FIRST, PUBLISH_FIRST, OUTBOX, MARK_FIRST]),
        ("message-id", &[NEW_ID, STABLE_ID]),
        ("consumer", &[NO_DEDUP, DEDUP]),
    ],
    guarantees: &[Guarantee::EveryOrderShips, Guarantee::OnlyOrdersShip, Guarantee::ShippedOnce],
    faults: &[Fault::Crash],
    stages: &[
        Stage { choices: &[COMMIT_FIRST, NEW_ID, NO_DEDUP], steps: "s~x" },
        Stage { choices: &[OUTBOX, NEW_ID, NO_DEDUP], steps: "s~x" },
        Stage { choices: &[OUTBOX, NEW_ID, NO_DEDUP], steps: "s3~x" },
        Stage { choices: &[OUTBOX, NEW_ID, DEDUP], steps: "s3~x" },
        Stage { choices: &[OUTBOX, STABLE_ID, DEDUP], steps: "s3~x" },
    ],
    start: |design| Box::new(Outbox::new(design)),
};

/// The number of the order, and the first message ID.
const FIRST: u8 = 1;

struct Outbox {
    design: Design,
    /// The operations of the service and the relay.
    producer: &'static [Operation],
    /// An index into `producer`; its length when the producing side is finished.
    cursor: usize,
    has_order: bool,
    /// The outbox row, [`Mark::Done`] once it is marked as sent.
    row: Option<Item>,
    /// [`Mark::Plain`] until the consumer has handled them.
    messages: Vec<Item>,
    last_id: u8,
    shipments: Vec<Item>,
}

impl Outbox {
    fn new(design: &Design) -> Self {
        let producer: &[Operation] = if design.has(COMMIT_FIRST) {
            &[CommitOrder, Publish]
        } else if design.has(PUBLISH_FIRST) {
            &[Publish, CommitOrder]
        } else if design.has(MARK_FIRST) {
            &[CommitOrderAndEvent, ReadOutbox, MarkSent, Publish]
        } else {
            &[CommitOrderAndEvent, ReadOutbox, Publish, MarkSent]
        };
        Outbox {
            design: design.clone(),
            producer,
            cursor: 0,
            has_order: false,
            row: None,
            messages: Vec::new(),
            last_id: 0,
            shipments: Vec::new(),
        }
    }

    fn uses_outbox(&self) -> bool {
        self.producer.contains(&ReadOutbox)
    }

    fn is_producing(&self) -> bool {
        self.cursor < self.producer.len()
    }

    fn consume(&mut self) -> Event {
        let handled = self.messages.iter().take_while(|message| message.mark != Mark::Plain).count();
        let id = self.messages[handled].number;
        let is_known = self.messages[..handled].iter().any(|message| message.number == id);
        if is_known && self.design.has(DEDUP) {
            self.messages[handled].mark = Mark::Skipped;
            return EventKind::DuplicateSkipped.of(id);
        }
        self.messages[handled].mark = Mark::Done;
        if self.has_order {
            record(&mut self.shipments, FIRST);
        } else {
            self.shipments.push(Mark::Orphan.on(FIRST));
        }
        EventKind::Shipped.of(id)
    }
}

/// The model saves the ID and ships in one atomic step, which in real code takes a transaction.
const IDEMPOTENT_CONSUMER: &str = "await db.transaction(async (tx) => {
  if (!(await tx.insert(event.id, true))) return;
  await createShipment(tx, event);
});
await broker.ack();";

impl Model for Outbox {
    fn program(&self) -> Vec<(Operation, &'static str)> {
        let code = |operation| match operation {
            CommitOrder => "INSERT INTO orders …; COMMIT",
            CommitOrderAndEvent => "INSERT INTO orders …; INSERT INTO outbox …; COMMIT",
            ReadOutbox => "SELECT * FROM outbox WHERE sent_at IS NULL",
            Publish if self.design.has(NEW_ID) => "await publish({ id: uuid(), body: event.body })",
            Publish => "await publish({ id: event.id, body: event.body })",
            MarkSent => "UPDATE outbox SET sent_at = now() WHERE id = $1",
            _ if self.design.has(DEDUP) => IDEMPOTENT_CONSUMER,
            _ => "createShipment(order)",
        };
        self.producer.iter().chain(&[Ship]).map(|operation| (*operation, code(*operation))).collect()
    }

    fn next(&self) -> Option<Operation> {
        let has_message = self.messages.iter().any(|message| message.mark == Mark::Plain);
        self.producer.get(self.cursor).copied().or(has_message.then_some(Ship))
    }

    fn execute(&mut self, operation: Operation) -> Event {
        self.cursor += usize::from(self.is_producing());
        match operation {
            CommitOrder => {
                self.has_order = true;
                EventKind::OrderCommitted.into()
            }
            CommitOrderAndEvent => {
                self.has_order = true;
                self.row = Some(Mark::Plain.on(FIRST));
                EventKind::OrderAndEventCommitted.into()
            }
            ReadOutbox => EventKind::OutboxRead.into(),
            Publish => {
                self.last_id = if self.design.has(NEW_ID) { self.last_id + 1 } else { FIRST };
                self.messages.push(Mark::Plain.on(self.last_id));
                EventKind::Published.of(self.last_id)
            }
            MarkSent => {
                self.row = Some(Mark::Done.on(FIRST));
                EventKind::MarkedSent.into()
            }
            _ => self.consume(),
        }
    }

    fn allows(&self, _: Fault) -> bool {
        self.cursor > 0 && self.is_producing()
    }

    fn inject(&mut self, _: Fault) -> Event {
        let is_unsent = self.row.is_some_and(|row| row.mark == Mark::Plain);
        // The relay's loop begins after the service's one operation.
        self.cursor = if is_unsent { 1 } else { self.producer.len() };
        if self.uses_outbox() { EventKind::RelayCrashed } else { EventKind::ServiceCrashed }.into()
    }

    fn stores(&self) -> Vec<Store> {
        let order = if self.breaks(Guarantee::EveryOrderShips) { Mark::Lost } else { Mark::Plain };
        let mut stores = vec![StoreKind::Orders.with(self.has_order.then_some(order.on(FIRST)))];
        stores.extend(self.uses_outbox().then(|| StoreKind::Outbox.with(self.row)));
        stores.push(StoreKind::Broker.with(self.messages.clone()));
        stores.push(StoreKind::Shipments.with(self.shipments.clone()));
        stores
    }

    fn breaks(&self, guarantee: Guarantee) -> bool {
        match guarantee {
            Guarantee::EveryOrderShips => {
                self.has_order && self.shipments.is_empty() && self.next().is_none()
            }
            Guarantee::OnlyOrdersShip => !self.has_order && !self.shipments.is_empty(),
            Guarantee::ShippedOnce => has_duplicate(&self.shipments),
            _ => false,
        }
    }
}
