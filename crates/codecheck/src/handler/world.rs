//! The fixed facts of a check: the messages, their intended effects and the possible faults.

use super::HandlerFault;
use serde::Serialize;

pub(super) const WORKERS: usize = 2;
pub(super) const MESSAGES: usize = 2;
pub(super) const MAX_DELIVERIES: u8 = 3;

/// Each message's amount. A sum of up to six of each identifies how often each was applied.
pub(super) const AMOUNTS: [i32; MESSAGES] = [100, 70];

/// The side effect that a handler must cause exactly once for each message.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum HandlerWorld {
    /// A refund through a provider that keeps idempotency keys forever.
    Provider,
    /// A refund through a provider whose keys can expire while no worker is running.
    ExpiringKeys,
    /// A refund through a provider that ignores idempotency keys.
    NoKeys,
    /// A credit to a balance row in the database.
    Wallet,
    /// A transfer between two balance rows. The two messages go in opposite directions.
    Transfer,
}

/// A database row that holds money.
pub(super) struct Balance {
    pub(super) key: &'static str,
    pub(super) opening: i32,
    changes: [i32; MESSAGES],
}

impl Balance {
    /// The balance after each message was applied the given number of times.
    pub(super) fn after(&self, counts: [u8; MESSAGES]) -> i32 {
        self.opening
            + self.changes.iter().zip(counts).map(|(change, count)| change * i32::from(count)).sum::<i32>()
    }
}

impl HandlerWorld {
    pub(super) fn balances(self) -> &'static [Balance] {
        const TRANSFER: &[Balance] = &[
            Balance { key: "balance:a", opening: 500, changes: [-AMOUNTS[0], AMOUNTS[1]] },
            Balance { key: "balance:b", opening: 500, changes: [AMOUNTS[0], -AMOUNTS[1]] },
        ];
        match self {
            Self::Provider | Self::ExpiringKeys | Self::NoKeys => &[],
            Self::Wallet => &[Balance { key: "balance:a", opening: 0, changes: AMOUNTS }],
            Self::Transfer => TRANSFER,
        }
    }

    pub(super) fn uses_provider(self) -> bool {
        self.balances().is_empty()
    }

    /// The business ID in a message's body.
    pub(super) fn subject(self, message: usize) -> &'static str {
        if self == Self::Transfer { ["t1", "t2"][message] } else { ["r1", "r2"][message] }
    }

    /// A message's body as JSON. Both refunds belong to one order, which exposes a key that is too broad.
    pub(super) fn body(self, message: usize) -> String {
        let (id, amount) = (self.subject(message), AMOUNTS[message]);
        if self == Self::Transfer {
            let (from, to) = [("a", "b"), ("b", "a")][message];
            format!(r#"{{"transferId":"{id}","from":"{from}","to":"{to}","amount":{amount}}}"#)
        } else {
            format!(r#"{{"refundId":"{id}","orderId":"o1","account":"a","amount":{amount}}}"#)
        }
    }

    pub(super) fn faults(self) -> Vec<HandlerFault> {
        let mut faults = vec![
            HandlerFault::Crash,
            HandlerFault::TimeoutNotDone,
            HandlerFault::TimeoutDone,
            HandlerFault::SlowCall,
            HandlerFault::LeaseExpired,
            HandlerFault::DuplicateMessage,
        ];
        faults.extend(self.uses_provider().then_some(HandlerFault::LatePayment));
        faults.extend((self == Self::ExpiringKeys).then_some(HandlerFault::KeysExpired));
        faults
    }
}

/// The broker's ID for a queue slot. Slots from [`MESSAGES`] on hold the copies of the earlier ones.
pub(super) fn broker_id(slot: usize) -> String {
    format!("m{}", slot + 1)
}
