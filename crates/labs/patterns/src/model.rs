//! What the four models have in common: the trait that runs one, and the vocabulary in which it reports.

use serde::{Deserialize, Serialize};

/// One design of a pattern, in the middle of a run.
pub(crate) trait Model {
    /// The program, with the code of each operation.
    fn program(&self) -> Vec<(Operation, &'static str)>;

    /// The operation that runs next; none when all work is finished.
    fn next(&self) -> Option<Operation>;

    /// Runs the operation that [`Model::next`] returned.
    fn execute(&mut self, operation: Operation) -> Event;

    /// Whether a fault of this pattern can happen now.
    fn allows(&self, fault: Fault) -> bool;

    /// Injects a fault that [`Model::allows`].
    fn inject(&mut self, fault: Fault) -> Event;

    /// What each part of the system holds.
    fn stores(&self) -> Vec<Store>;

    /// Whether the run so far breaks a guarantee of this pattern.
    fn breaks(&self, guarantee: Guarantee) -> bool;
}

/// A promise about every run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Guarantee {
    /// Outbox: a saved order is shipped.
    EveryOrderShips,
    /// Outbox: nothing is shipped without a saved order.
    OnlyOrdersShip,
    /// Outbox: an order is shipped at most once.
    ShippedOnce,
    /// Upsert: a committed address is never replaced by an older one.
    NewestAddress,
    /// Upsert: each change sends at most one SMS.
    NotifiedOnce,
    /// Exactly-once: the downstream consumer reads at most one receipt.
    OneReceipt,
    /// Exactly-once: the bank pays at most once.
    PaidOnce,
    /// Rebalance: every record is applied.
    NoneSkipped,
    /// Rebalance: a record is applied at most once.
    AppliedOnce,
}

/// Something that goes wrong between two operations.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Fault {
    /// The running process loses its memory and its open transaction.
    Crash,
    /// The consumer misses its deadline, and the other one takes over the partition.
    Rebalance,
    /// The first message is redriven a week after it was processed.
    LateDuplicate,
    /// The first message is delayed, and is first delivered after the second. Only version 2 links have this fault.
    LateDelivery,
}

/// A line of a program.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Operation {
    /// The service saves the order.
    CommitOrder,
    /// The service saves the order and its event in one transaction.
    CommitOrderAndEvent,
    /// The relay reads an unsent event.
    ReadOutbox,
    /// The event is published, and the broker confirms it.
    Publish,
    /// The relay marks the outbox row as sent.
    MarkSent,
    /// The consumer handles one message.
    Ship,
    /// The consumer receives an update and begins a transaction.
    Receive,
    /// The message ID is inserted into the deduplication table.
    SaveId,
    /// The customer's row is inserted or updated.
    Upsert,
    /// The SMS provider is called.
    SendSms,
    /// The transaction commits.
    Commit,
    /// The message is acknowledged.
    Acknowledge,
    /// The consumer fetches records from its position.
    Poll,
    /// The bank is asked to pay.
    CallBank,
    /// A receipt is written to the output topic.
    ProduceReceipt,
    /// The consumer's offset is committed, or added to the open transaction.
    CommitOffset,
    /// The downstream consumer reads the output topic.
    ReadReceipts,
    /// One record of the batch is applied.
    Process,
}

/// What an operation or a fault did. A variant that uses [`Event::number`] documents its meaning.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum EventKind {
    /// The order is saved.
    OrderCommitted,
    /// The order and its outbox row are saved.
    OrderAndEventCommitted,
    /// The relay holds the unsent event.
    OutboxRead,
    /// The broker has the message with this ID.
    Published,
    /// The outbox row will not be read again.
    MarkedSent,
    /// The message with this ID caused a shipment.
    Shipped,
    /// The message with this ID had been processed.
    DuplicateSkipped,
    /// The service crashed; nothing repeats its request.
    ServiceCrashed,
    /// The relay crashed and restarted.
    RelayCrashed,
    /// The update of this version was received.
    Received,
    /// The ID of this update is in the open transaction.
    IdSaved,
    /// The address of this version is in the open transaction.
    AddressWritten,
    /// The version guard rejected this version.
    WriteRejected,
    /// The SMS for this version was sent.
    SmsSent,
    /// The external service knew the idempotency key, and did not act again.
    KeyRecognized,
    /// The transaction committed.
    Committed,
    /// The message is deleted from the queue.
    Acknowledged,
    /// The consumer crashed; its message will be delivered again.
    ConsumerCrashed,
    /// The consumer crashed with a transaction open.
    TransactionAborted,
    /// The first update arrived again, a week later.
    Redriven,
    /// The consumer fetched from this offset.
    Polled,
    /// The bank paid.
    BankPaid,
    /// The receipt is in the output topic.
    ReceiptProduced,
    /// The offset is in the open transaction.
    OffsetAdded,
    /// The group will resume at this offset.
    OffsetCommitted,
    /// The downstream consumer read this many receipts.
    ReceiptsRead,
    /// The record at this offset was applied.
    Applied,
    /// The record at this offset had been applied, and the handler knew.
    RecordSkipped,
    /// The other consumer resumes at this offset.
    Rebalanced,
    /// The update of this version was delayed, and will arrive after the newer one.
    Delayed,
}

/// An entry of a run's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Event {
    /// What happened.
    pub kind: EventKind,
    /// The ID, version, offset or count that its kind names; otherwise 0.
    pub number: u8,
}

impl EventKind {
    pub(crate) fn of(self, number: u8) -> Event {
        Event { kind: self, number }
    }
}

impl From<EventKind> for Event {
    fn from(kind: EventKind) -> Self {
        kind.of(0)
    }
}

/// A part of the system that holds data or side effects.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum StoreKind {
    /// The service's orders table.
    Orders,
    /// The outbox table, in the same database.
    Outbox,
    /// Published messages, by ID.
    Broker,
    /// Parcels that have left.
    Shipments,
    /// Unacknowledged updates, by version.
    Queue,
    /// The deduplication table.
    ProcessedIds,
    /// The customer's row, by version.
    Customers,
    /// Text messages that were sent, by version.
    Sms,
    /// The payment request.
    InputTopic,
    /// Payments that were made.
    Bank,
    /// Receipts, aborted ones included.
    OutputTopic,
    /// The receipts that the next consumer read.
    Downstream,
    /// Records, by offset.
    Partition,
    /// What the first consumer processed.
    ConsumerA,
    /// What the second consumer processed.
    ConsumerB,
}

/// The condition of an item.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Mark {
    /// Nothing to remark.
    Plain,
    /// A fault would undo it.
    Uncommitted,
    /// Consumed, sent or committed.
    Done,
    /// Its transaction was aborted.
    Aborted,
    /// Recognized as a duplicate.
    Skipped,
    /// A side effect that happened again.
    Duplicate,
    /// It will never be processed.
    Lost,
    /// It replaced a newer value.
    Stale,
    /// A side effect of something that was never saved.
    Orphan,
}

/// A row, a message or a side effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Item {
    /// Its ID, version or offset.
    pub number: u8,
    /// Its condition.
    pub mark: Mark,
}

impl Mark {
    pub(crate) fn on(self, number: u8) -> Item {
        Item { number, mark: self }
    }
}

/// A part of the system with its contents.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Store {
    /// The part of the system that this store represents.
    pub kind: StoreKind,
    /// Its contents, oldest first.
    pub items: Vec<Item>,
}

impl StoreKind {
    pub(crate) fn with(self, items: impl IntoIterator<Item = Item>) -> Store {
        Store { kind: self, items: items.into_iter().collect() }
    }
}

/// Records a side effect, as a duplicate if one with its number has happened.
pub(crate) fn record(effects: &mut Vec<Item>, number: u8) {
    let is_repeat = effects.iter().any(|effect| effect.number == number);
    effects.push(if is_repeat { Mark::Duplicate } else { Mark::Plain }.on(number));
}

pub(crate) fn has_duplicate(effects: &[Item]) -> bool {
    effects.iter().any(|effect| effect.mark == Mark::Duplicate)
}
