//! One partition, polled in batches by a consumer group of two. A rebalance hands it over at the committed offset.
//!
//! The old owner has missed its deadline, so it cannot commit first. The model then stops it, although a real one may still run.

use crate::design::{Design, Pattern, Stage};
use crate::model::Operation::{CommitOffset, Poll, Process};
use crate::model::{
    Event, EventKind, Fault, Guarantee, Item, Mark, Model, Operation, Store, StoreKind, has_duplicate,
};

const AFTER_BATCH: &str = "after-batch";
const BEFORE_BATCH: &str = "before-batch";
const EACH_RECORD: &str = "each-record";
const PLAIN: &str = "plain-handler";
const IDEMPOTENT: &str = "idempotent-handler";

pub(crate) const PATTERN: Pattern = Pattern {
    name: "rebalance",
    settings: &[
        ("offset-commit", &[AFTER_BATCH, BEFORE_BATCH, EACH_RECORD]),
        ("handler", &[PLAIN, IDEMPOTENT]),
    ],
    guarantees: &[Guarantee::NoneSkipped, Guarantee::AppliedOnce],
    faults: &[Fault::Rebalance],
    stages: &[
        Stage { choices: &[AFTER_BATCH, PLAIN], steps: "s4~r" },
        Stage { choices: &[EACH_RECORD, PLAIN], steps: "s6~r" },
        Stage { choices: &[AFTER_BATCH, IDEMPOTENT], steps: "s4~r" },
    ],
    start: |design| Box::new(Group::new(design)),
};

pub(crate) const RECORDS: u8 = 6;
const BATCH: u8 = 3;

struct Group {
    design: Design,
    committed: u8,
    /// The next record to process.
    position: u8,
    /// The end of the polled batch.
    batch_end: u8,
    /// An index into `processed`.
    owner: usize,
    processed: [Vec<Item>; 2],
}

impl Group {
    fn new(design: &Design) -> Self {
        Group {
            design: design.clone(),
            committed: 0,
            position: 0,
            batch_end: 0,
            owner: 0,
            processed: [vec![], vec![]],
        }
    }

    /// The offset that the commit policy wants committed by now.
    fn due_offset(&self) -> u8 {
        if self.design.has(BEFORE_BATCH) {
            self.batch_end
        } else if self.design.has(EACH_RECORD) || self.position == self.batch_end {
            self.position
        } else {
            self.committed
        }
    }

    fn was_applied(&self, offset: u8) -> bool {
        self.processed.iter().flatten().any(|record| record.number == offset)
    }

    fn is_lost(&self, offset: u8) -> bool {
        offset < self.position && !self.was_applied(offset)
    }
}

impl Model for Group {
    fn program(&self) -> Vec<(Operation, &'static str)> {
        let poll = (Poll, "batch = consumer.poll()  // max.poll.records=3");
        let process = if self.design.has(IDEMPOTENT) {
            (Process, "transaction { if (saveId(record.id)) credit(record) }")
        } else {
            (Process, "credit(record)")
        };
        if self.design.has(BEFORE_BATCH) {
            vec![poll, (CommitOffset, "consumer.commitSync()  // before the batch"), process]
        } else if self.design.has(EACH_RECORD) {
            vec![poll, process, (CommitOffset, "consumer.commitSync(record.offset + 1)")]
        } else {
            vec![poll, process, (CommitOffset, "consumer.commitSync()  // after the batch")]
        }
    }

    fn next(&self) -> Option<Operation> {
        if self.committed < self.due_offset() {
            Some(CommitOffset)
        } else if self.position < self.batch_end {
            Some(Process)
        } else {
            (self.position < RECORDS).then_some(Poll)
        }
    }

    fn execute(&mut self, operation: Operation) -> Event {
        let offset = self.position;
        match operation {
            Poll => {
                self.batch_end = RECORDS.min(offset + BATCH);
                EventKind::Polled.of(offset)
            }
            CommitOffset => {
                self.committed = self.due_offset();
                EventKind::OffsetCommitted.of(self.committed)
            }
            _ => {
                let (mark, kind) = match (self.was_applied(offset), self.design.has(IDEMPOTENT)) {
                    (false, _) => (Mark::Plain, EventKind::Applied),
                    (true, false) => (Mark::Duplicate, EventKind::Applied),
                    (true, true) => (Mark::Skipped, EventKind::RecordSkipped),
                };
                self.processed[self.owner].push(mark.on(offset));
                self.position += 1;
                kind.of(offset)
            }
        }
    }

    fn allows(&self, _: Fault) -> bool {
        self.next().is_some()
    }

    fn inject(&mut self, _: Fault) -> Event {
        self.owner = 1 - self.owner;
        (self.position, self.batch_end) = (self.committed, self.committed);
        EventKind::Rebalanced.of(self.committed)
    }

    fn stores(&self) -> Vec<Store> {
        let mark = |offset| match offset {
            _ if self.is_lost(offset) => Mark::Lost,
            _ if offset < self.committed => Mark::Done,
            _ if offset < self.batch_end => Mark::Uncommitted,
            _ => Mark::Plain,
        };
        let [first, second] = self.processed.clone();
        vec![
            StoreKind::Partition.with((0..RECORDS).map(|offset| mark(offset).on(offset))),
            StoreKind::ConsumerA.with(first),
            StoreKind::ConsumerB.with(second),
        ]
    }

    fn breaks(&self, guarantee: Guarantee) -> bool {
        match guarantee {
            Guarantee::NoneSkipped => (0..RECORDS).any(|offset| self.is_lost(offset)),
            Guarantee::AppliedOnce => self.processed.iter().any(|records| has_duplicate(records)),
            _ => false,
        }
    }
}
