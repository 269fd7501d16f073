//! One API call of a handler, and its outcome.

use super::database::Response;
use super::statement::{self, Driver, Refusal, Statement};
use super::{HandlerProblem, HandlerService};
use serde::{Deserialize, Deserializer};
use serde_json::Value;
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
    Sql,
}

/// A call as the runtime reports it. Arguments that an operation does not take are empty.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub(super) struct Call {
    pub(super) op: Operation,
    /// A row key, a refund ID or the text of a statement.
    #[serde(default, deserialize_with = "text")]
    pub(super) key: Text,
    /// A row's value or a statement's values as JSON, a refund's idempotency key or a hold's reason.
    #[serde(default, deserialize_with = "text")]
    pub(super) value: Text,
    /// An amount of money, or a timer's delay in milliseconds.
    #[serde(default)]
    pub(super) amount: i32,
    /// A refund's reason, in an agent's tool.
    #[serde(default, deserialize_with = "text")]
    pub(super) reason: Text,
    /// The transaction or SQL connection, numbered within its delivery.
    pub(super) tx: Option<u16>,
    pub(super) driver: Option<Driver>,
    /// The form in which the handler gets a statement's rows.
    #[serde(default)]
    pub(super) rows: RowForm,
    /// Set by [`Self::interpret`].
    #[serde(skip)]
    pub(super) statement: Option<Statement>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum RowForm {
    /// Values by their columns' names.
    #[default]
    Named,
    Tuple,
    /// Only the first value.
    Scalar,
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
    Sql(Rc<Response>),
    /// A transaction inserts a row that it has deleted, so the database cannot tell what `PostgreSQL` would do. It ends the check.
    Unsupported,
}

impl Outcome {
    /// Its entry in a request's `outcomes`.
    pub(super) fn to_json(&self, call: usize) -> String {
        match self {
            Self::Returned(None) => format!(r#"[{call},"ok"]"#),
            Self::Returned(Some(value)) => format!(r#"[{call},"ok",{value}]"#),
            Self::Sql(response) => format!(r#"[{call},"ok",{}]"#, serde_json::json!(**response)),
            Self::Timeout | Self::Unsupported => format!(r#"[{call},"timeout"]"#),
            Self::Refused => format!(r#"[{call},"refused"]"#),
            Self::NotAnInteger => format!(r#"[{call},"not_an_integer"]"#),
        }
    }
}

impl Call {
    /// Parses the statement of an SQL call.
    pub(super) fn interpret(&mut self) -> Result<(), Refusal> {
        if self.op == Operation::Sql {
            let values = serde_json::from_str(&self.value).map_err(|_| Refusal::Parameters(None))?;
            let driver = self.driver.ok_or(Refusal::Parameters(None))?;
            self.statement = Some(statement::parse(&self.key, &values, driver)?);
        }
        Ok(())
    }

    pub(super) fn problem(&self, refusal: Refusal, line: Option<u32>) -> HandlerProblem {
        match refusal {
            Refusal::Unsupported(advice) => {
                HandlerProblem::UnsupportedSql { statement: one_line(&self.key), line, advice: Some(advice) }
            }
            Refusal::Parameters(advice) => {
                HandlerProblem::SqlParameters { statement: self.statement_with_values(), line, advice }
            }
        }
    }

    pub(super) fn is_rollback(&self) -> bool {
        self.op == Operation::Rollback || self.statement == Some(Statement::Rollback)
    }

    fn statement_with_values(&self) -> String {
        let has_values =
            serde_json::from_str(&self.value).is_ok_and(|it: Value| it.get(0).is_some() || it.is_object());
        let values = if has_values { format!(" {}", cut(&self.value, 100)) } else { String::new() };
        one_line(&self.key) + &values
    }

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
            Operation::Sql => ("", "sql", self.statement_with_values()),
        };
        (format!("{object}{method}"), args)
    }
}

/// Shortens text from the learner's code to fit a label.
pub(super) fn abbreviate(text: &str) -> String {
    cut(text, 40)
}

fn one_line(statement: &str) -> String {
    cut(&statement.split_whitespace().collect::<Vec<_>>().join(" "), 300)
}

fn cut(text: &str, max_chars: usize) -> String {
    text.char_indices()
        .nth(max_chars)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}
