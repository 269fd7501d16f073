//! The messages of a check, and the balances that they should produce.

use super::HandlerWorld;
use super::world::{MAX_DELIVERIES, MESSAGES};

/// How a model words one reason: in each delivery of a message, and then in each of its copy.
type Wordings = [&'static str; 2 * MAX_DELIVERIES as usize];

const BROKEN: Wordings = [
    "Arrived broken",
    "Item was damaged",
    "Cracked in transit",
    "Damaged on arrival",
    "Broke during shipping",
    "Received in pieces",
];
const LATE: Wordings = [
    "Delivered late",
    "Parcel was delayed",
    "Missed the due date",
    "Late delivery",
    "Shipping took too long",
    "Not on time",
];

/// A pair of messages. Each pair exposes another kind of mistake.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Pair {
    /// One order with two amounts, so a sum identifies how often each was applied. Transfers go in opposite directions.
    Distinct,
    /// Only the business ID differs, which exposes a key made from any other fields.
    SameFields,
    /// Long IDs that differ in the last character, which exposes a key made from a prefix or the length. Like the next
    /// two, it has another order, account, direction and amount, which exposes hard-coded values.
    SamePrefix,
    /// Long IDs that differ in the first character.
    SameSuffix,
    /// Long IDs with two characters swapped, which exposes a key made from both ends, the digits or a checksum.
    SameCharacters,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Message {
    pub(super) id: &'static str,
    order: &'static str,
    /// The account that a refund credits, or that a transfer debits.
    account: Account,
    pub(super) amount: i32,
    pub(super) reasons: &'static Wordings,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Account {
    A,
    B,
}

impl Pair {
    pub(super) fn messages(self, world: HandlerWorld) -> [Message; MESSAGES] {
        let transfer = world == HandlerWorld::Transfer;
        let [first, second] = if transfer { ["t1", "t2"] } else { ["r1", "r2"] };
        let usual = Message { id: first, order: "o1", account: Account::A, amount: 100, reasons: &BROKEN };
        let long = Message {
            id: "ac41d09e-5b3a-4f62-9e1c",
            order: "o2",
            account: Account::B,
            amount: 35,
            reasons: &LATE,
        };
        match self {
            Self::Distinct => {
                let account = if transfer { Account::B } else { Account::A };
                [usual, Message { id: second, account, amount: 70, reasons: &LATE, ..usual }]
            }
            Self::SameFields => [usual, Message { id: second, ..usual }],
            Self::SamePrefix => [long, Message { id: "ac41d09e-5b3a-4f62-9e1d", ..long }],
            Self::SameSuffix => [long, Message { id: "bc41d09e-5b3a-4f62-9e1c", ..long }],
            Self::SameCharacters => [long, Message { id: "ac41d09e-5ba3-4f62-9e1c", ..long }],
        }
    }

    pub(super) fn balances(self, world: HandlerWorld) -> impl Iterator<Item = Balance> {
        let messages = self.messages(world);
        [(Account::A, "balance:a"), (Account::B, "balance:b")].into_iter().filter_map(
            move |(account, key)| {
                let (opening, own, other) = match world {
                    HandlerWorld::Transfer => (500, -1, 1),
                    HandlerWorld::Wallet | HandlerWorld::SqlWallet if account == messages[0].account => {
                        (0, 1, 0)
                    }
                    _ => return None,
                };
                let changes = messages
                    .map(|message| message.amount * if message.account == account { own } else { other });
                Some(Balance { key, opening, changes })
            },
        )
    }
}

impl Message {
    /// What the model writes in this delivery, if the world has a model.
    pub(super) fn reason(self, world: HandlerWorld, slot: usize, attempt: u8) -> Option<&'static str> {
        let index = slot / MESSAGES * usize::from(MAX_DELIVERIES) + usize::from(attempt - 1);
        (world == HandlerWorld::AgentTool).then(|| self.reasons[index])
    }

    /// The body as JSON.
    pub(super) fn body(self, world: HandlerWorld, reason: Option<&str>) -> String {
        let Self { id, order, amount, .. } = self;
        let (account, other) = if self.account == Account::A { ("a", "b") } else { ("b", "a") };
        if world == HandlerWorld::Transfer {
            format!(r#"{{"transferId":"{id}","from":"{account}","to":"{other}","amount":{amount}}}"#)
        } else {
            let reason = reason.map_or_default(|reason| format!(r#","reason":"{reason}""#));
            format!(
                r#"{{"refundId":"{id}","orderId":"{order}","account":"{account}","amount":{amount}{reason}}}"#
            )
        }
    }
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
