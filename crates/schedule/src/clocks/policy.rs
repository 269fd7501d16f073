//! The policies as data: what orders the writes, and the line of code that does it.

use serde::Serialize;

/// What puts two writes in order.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Order {
    /// The wall clock of whoever wrote. An equal stamp is as good as a newer one: of two, the later to arrive stays.
    WallClock,
    /// The version that was read: a write made from another one than the store's is refused.
    Version,
    /// The store numbers writes as they arrive; the last one stays.
    Arrival,
    /// Lamport's clock: one more than what was read, the writer's number between equals. What has seen another comes after
    /// it; of two that saw nothing of each other one is still dropped without a word.
    Counter,
    /// A vector clock: it knows whether one write had seen the other, and where neither had it keeps both.
    Vector,
}

/// How the store decides between two writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Policy {
    /// Its name in links, tables and texts.
    pub name: &'static str,
    /// What puts writes in order.
    pub order: Order,
    /// What the store runs for a write.
    pub code: &'static str,
}

/// Every policy; the first is the one that the others are held against.
pub const POLICIES: [Policy; 5] = [
    Policy {
        name: "newest-timestamp-wins",
        order: Order::WallClock,
        code: "UPDATE record SET value = :value, written_at = :clock WHERE id = :id AND written_at <= :clock;  -- 0 rows: still reports success",
    },
    Policy {
        name: "version-compare-and-set",
        order: Order::Version,
        code: "UPDATE record SET value = :value, version = version + 1 WHERE id = :id AND version = :version_read;  -- 0 rows: refused, read again",
    },
    Policy {
        name: "database-sequence",
        order: Order::Arrival,
        code: "UPDATE record SET value = :value, sequence = nextval('writes') WHERE id = :id;",
    },
    Policy {
        name: "logical-clock",
        order: Order::Counter,
        code: "if (write.counter, write.writer) > (record.counter, record.writer) { record = write }  // counter: highest seen + 1",
    },
    Policy {
        name: "vector-clock",
        order: Order::Vector,
        code: "record.values = record.values.filter(value => !write.saw(value)) + write  // two left: conflict",
    },
];

impl Policy {
    /// The policy of this name; none where there is no such one.
    pub fn named(name: &str) -> Option<Self> {
        POLICIES.into_iter().find(|policy| policy.name == name)
    }
}
