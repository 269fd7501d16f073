//! One payment in a Kafka consume-process-produce loop: the worker calls a bank, and writes a receipt to an output topic.
//!
//! A restarted worker has the same `transactional.id`, which aborts its open transaction. Aborted records stay in the log, where a
//! `read_uncommitted` consumer still reads them.

use crate::design::{Design, Pattern, Stage};
use crate::model::Operation::{CallBank, Commit, CommitOffset, Poll, ProduceReceipt, ReadReceipts};
use crate::model::{
    Event, EventKind, Fault, Guarantee, Item, Mark, Model, Operation, Store, StoreKind, has_duplicate, record,
};

const NO_TRANSACTION: &str = "no-transaction";
const TRANSACTION: &str = "transaction";
const READ_UNCOMMITTED: &str = "read-uncommitted";
const READ_COMMITTED: &str = "read-committed";
const NO_KEY: &str = "no-key";
const ATTEMPT_KEY: &str = "attempt-key";
const STABLE_KEY: &str = "stable-key";

pub(super) const PATTERN: Pattern = Pattern {
    name: "exactly-once",
    settings: &[
        ("kafka-transaction", &[NO_TRANSACTION, TRANSACTION]),
        ("isolation-level", &[READ_UNCOMMITTED, READ_COMMITTED]),
        ("bank-key", &[NO_KEY, STABLE_KEY, ATTEMPT_KEY]),
    ],
    guarantees: &[Guarantee::OneReceipt, Guarantee::PaidOnce],
    faults: &[Fault::Crash],
    stages: &[
        Stage { choices: &[NO_TRANSACTION, READ_UNCOMMITTED, NO_KEY], steps: "s3~x" },
        Stage { choices: &[TRANSACTION, READ_COMMITTED, NO_KEY], steps: "s3~x" },
        Stage { choices: &[TRANSACTION, READ_COMMITTED, STABLE_KEY], steps: "s3~x" },
    ],
    start: |design| Box::new(Worker::new(design)),
};

/// The number of the payment.
const PAYMENT: u8 = 1;

struct Worker {
    design: Design,
    next: Option<Operation>,
    /// The input record: [`Mark::Done`] once its offset is committed.
    request: Mark,
    payments: Vec<Item>,
    receipts: Vec<Item>,
    read: Vec<Item>,
}

impl Worker {
    fn new(design: &Design) -> Self {
        Worker {
            design: design.clone(),
            next: Some(Poll),
            request: Mark::Plain,
            payments: Vec::new(),
            receipts: Vec::new(),
            read: Vec::new(),
        }
    }

    /// Ends the open transaction, and gives its receipt this mark.
    fn end_transaction(&mut self, mark: Mark) {
        for receipt in self.receipts.iter_mut().filter(|receipt| receipt.mark == Mark::Uncommitted) {
            receipt.mark = mark;
        }
    }

    fn read_receipts(&mut self) -> Event {
        let reads_aborted = self.design.has(READ_UNCOMMITTED);
        let mut count = 0;
        for receipt in self.receipts.iter().filter(|receipt| reads_aborted || receipt.mark != Mark::Aborted) {
            record(&mut self.read, receipt.number);
            count += 1;
        }
        EventKind::ReceiptsRead.of(count)
    }
}

impl Model for Worker {
    fn program(&self) -> Vec<(Operation, &'static str)> {
        let pay = if self.design.has(STABLE_KEY) {
            "bank.pay(payment, idempotencyKey = payment.id)"
        } else if self.design.has(ATTEMPT_KEY) {
            "bank.pay(payment, idempotencyKey = uuid())"
        } else {
            "bank.pay(payment)"
        };
        let read = if self.design.has(READ_COMMITTED) {
            "isolation.level=read_committed"
        } else {
            "isolation.level=read_uncommitted"
        };
        let worker: &[(Operation, &str)] = if self.design.has(TRANSACTION) {
            &[
                (Poll, "consumer.poll(); producer.beginTransaction()"),
                (CallBank, pay),
                (ProduceReceipt, "producer.send(receipt)"),
                (CommitOffset, "producer.sendOffsetsToTransaction(offsets, group)"),
                (Commit, "producer.commitTransaction()"),
            ]
        } else {
            &[
                (Poll, "consumer.poll()"),
                (CallBank, pay),
                (ProduceReceipt, "producer.send(receipt).get()"),
                (CommitOffset, "consumer.commitSync()"),
            ]
        };
        [worker, &[(ReadReceipts, read)]].concat()
    }

    fn next(&self) -> Option<Operation> {
        self.next
    }

    fn execute(&mut self, operation: Operation) -> Event {
        let is_transactional = self.design.has(TRANSACTION);
        let (next, event) = match operation {
            Poll => (Some(CallBank), EventKind::Polled.of(0)),
            CallBank if self.design.has(STABLE_KEY) && !self.payments.is_empty() => {
                (Some(ProduceReceipt), EventKind::KeyRecognized.into())
            }
            CallBank => {
                record(&mut self.payments, PAYMENT);
                (Some(ProduceReceipt), EventKind::BankPaid.into())
            }
            ProduceReceipt => {
                self.receipts
                    .push(if is_transactional { Mark::Uncommitted } else { Mark::Plain }.on(PAYMENT));
                (Some(CommitOffset), EventKind::ReceiptProduced.into())
            }
            CommitOffset if is_transactional => {
                self.request = Mark::Uncommitted;
                (Some(Commit), EventKind::OffsetAdded.into())
            }
            CommitOffset => {
                self.request = Mark::Done;
                (Some(ReadReceipts), EventKind::OffsetCommitted.of(1))
            }
            Commit => {
                self.request = Mark::Done;
                self.end_transaction(Mark::Plain);
                (Some(ReadReceipts), EventKind::Committed.into())
            }
            _ => (None, self.read_receipts()),
        };
        self.next = next;
        event
    }

    fn allows(&self, _: Fault) -> bool {
        !matches!(self.next, None | Some(Poll | ReadReceipts))
    }

    fn inject(&mut self, _: Fault) -> Event {
        self.next = Some(Poll);
        self.request = Mark::Plain;
        self.end_transaction(Mark::Aborted);
        if self.design.has(TRANSACTION) { EventKind::TransactionAborted } else { EventKind::ConsumerCrashed }
            .into()
    }

    fn stores(&self) -> Vec<Store> {
        vec![
            StoreKind::InputTopic.with([self.request.on(PAYMENT)]),
            StoreKind::OutputTopic.with(self.receipts.clone()),
            StoreKind::Downstream.with(self.read.clone()),
            StoreKind::Bank.with(self.payments.clone()),
        ]
    }

    fn breaks(&self, guarantee: Guarantee) -> bool {
        match guarantee {
            Guarantee::OneReceipt => has_duplicate(&self.read),
            Guarantee::PaidOnce => has_duplicate(&self.payments),
            _ => false,
        }
    }
}
