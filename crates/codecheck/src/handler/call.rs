//! One API call of a handler, and its outcome.

use super::HandlerService;
use serde::{Deserialize, Deserializer};
use std::rc::Rc;

/// A string that many states share.
pub(super) type Text = Rc<str>;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Operation {
    Get,
    Put,
    Insert,
    Add,
    Delete,
    Begin,
    Commit,
    Rollback,
    Refund,
    Find,
    Ack,
    Hold,
    Sleep,
}

/// A call as the runtime reports it. Arguments that an operation does not take are empty.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub(super) struct Call {
    pub(super) op: Operation,
    /// A row key or a refund ID.
    #[serde(default, deserialize_with = "text")]
    pub(super) key: Text,
    /// A row's value as JSON, a refund's idempotency key or a hold's reason.
    #[serde(default, deserialize_with = "text")]
    pub(super) value: Text,
    /// An amount of money, or a timer's delay in milliseconds.
    #[serde(default)]
    pub(super) amount: i32,
    /// A refund's reason, in an agent's tool.
    #[serde(default, deserialize_with = "text")]
    pub(super) reason: Text,
    /// The transaction, numbered within its delivery.
    pub(super) tx: Option<u8>,
}

fn text<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Text, D::Error> {
    String::deserialize(deserializer).map(Text::from)
}

/// What a handler sees of a call.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Outcome {
    /// A JSON value, or `undefined`.
    Returned(Option<Text>),
    Timeout,
    /// The provider knows the idempotency key with other arguments.
    Refused,
    /// `add` found, or would produce, something other than a 32-bit integer.
    NotAnInteger,
}

impl Call {
    pub(super) fn service(&self) -> Option<HandlerService> {
        match self.op {
            Operation::Sleep => None,
            Operation::Ack | Operation::Hold => Some(HandlerService::Broker),
            Operation::Refund | Operation::Find => Some(HandlerService::Payments),
            _ => Some(HandlerService::Db),
        }
    }

    pub(super) fn writes_row(&self) -> bool {
        matches!(self.op, Operation::Put | Operation::Insert | Operation::Add | Operation::Delete)
    }

    /// The function's name and its arguments, for a diagram.
    pub(super) fn label(&self) -> (String, String) {
        let (key, value, amount) = (abbreviate(&self.key), abbreviate(&self.value), self.amount);
        // Beside a reason, a whole hash would not fit a phone's diagram.
        let is_hash = self.value.len() >= 32 && self.value.bytes().all(|byte| byte.is_ascii_hexdigit());
        let value =
            if is_hash && !self.reason.is_empty() { format!("{}…", &self.value[..8]) } else { value };
        let reason = if self.reason.is_empty() {
            String::new()
        } else {
            format!(", \"{}\"", abbreviate(&self.reason))
        };
        let db = if self.tx.is_some() { "tx." } else { "db." };
        let (object, method, args) = match self.op {
            Operation::Get => (db, "get", key),
            Operation::Put => (db, "put", format!("{key}, {value}")),
            Operation::Insert => (db, "insert", format!("{key}, {value}")),
            Operation::Add => (db, "add", format!("{key}, {amount}")),
            Operation::Delete => (db, "delete", key),
            Operation::Begin => (db, "begin", String::new()),
            Operation::Commit => (db, "commit", String::new()),
            Operation::Rollback => (db, "rollback", String::new()),
            Operation::Refund if value.is_empty() => {
                ("payments.", "refund", format!("{key}, {amount}{reason}"))
            }
            Operation::Refund => ("payments.", "refund", format!("{key}, {amount}{reason}, key: {value}")),
            Operation::Find => ("payments.", "find", key),
            Operation::Ack => ("broker.", "ack", String::new()),
            Operation::Hold => ("broker.", "hold", value),
            Operation::Sleep => ("", "sleep", amount.to_string()),
        };
        (format!("{object}{method}"), args)
    }
}

/// Shortens text from the learner's code to fit a label.
pub(super) fn abbreviate(text: &str) -> String {
    const MAX_CHARS: usize = 40;
    text.char_indices()
        .nth(MAX_CHARS)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}
