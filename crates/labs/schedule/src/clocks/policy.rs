//! The conflict resolution policies as data: how each orders writes, and the line of code that shows it.

use serde::Serialize;

/// How the store orders two writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Order {
    /// By the writer's wall-clock timestamp. If the timestamps are equal, the write that arrives later wins.
    WallClock,
    /// By version (compare-and-set). A write based on any version other than the store's is rejected.
    Version,
    /// By arrival: the store numbers writes as they arrive, and the last one wins.
    Arrival,
    /// By Lamport clock: the counter that was read plus one, with ties broken by writer number. This preserves causal order, but
    /// still silently drops one of two concurrent writes.
    Counter,
    /// By vector clock, which detects concurrent writes. The store keeps both.
    Vector,
}

/// How the store decides between two writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Policy {
    /// The identifier used in links, tables and display text.
    pub name: &'static str,
    /// How writes are ordered.
    pub order: Order,
    /// The SQL or pseudocode that the store runs for a write.
    pub code: &'static str,
}

/// Every policy. The first is the baseline that the others are compared with.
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
    /// The policy with this name, or `None` if there is no such policy.
    pub fn named(name: &str) -> Option<Self> {
        POLICIES.into_iter().find(|policy| policy.name == name)
    }
}
