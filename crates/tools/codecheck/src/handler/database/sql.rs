//! Runs SQL statements on the database's rows, as `PostgreSQL` does under read committed.

use super::{Database, Owner};
use crate::handler::call::{Call, Outcome, RowForm, Text};
use crate::handler::statement::{Driver, Expression, RowStatement, Statement, Table, Verb};
use serde::Serialize;
use serde_json::{Map, Value};
use std::rc::Rc;

/// A connection that is inside a transaction.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Transaction {
    pub(super) owner: Owner,
    /// After an error, it has lost its writes and its locks, and refuses everything but its end.
    is_aborted: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
struct SqlError {
    code: &'static str,
    /// The code and its condition's name, for a trace.
    #[serde(skip)]
    label: &'static str,
    message: &'static str,
}

const UNIQUE_VIOLATION: SqlError = SqlError {
    code: "23505",
    label: "23505 unique_violation",
    message: "duplicate key value violates unique constraint",
};
const OUT_OF_RANGE: SqlError =
    SqlError { code: "22003", label: "22003 numeric_value_out_of_range", message: "integer out of range" };
const ABORTED: SqlError = SqlError {
    code: "25P02",
    label: "25P02 in_failed_sql_transaction",
    message: "current transaction is aborted, commands ignored until end of transaction block",
};
const TIMEOUT: SqlError = SqlError {
    code: "57014",
    label: "57014 query_canceled",
    message: "canceling statement due to statement timeout",
};

/// What a driver gets for one statement.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(in crate::handler) struct Response {
    command: &'static str,
    row_count: Option<usize>,
    /// Each column's name, and whether it is a `bigint`.
    columns: Vec<(String, bool)>,
    rows: Vec<Vec<Value>>,
    error: Option<SqlError>,
    /// The constraint that the error is about.
    constraint: Option<&'static str>,
    /// The error's second line.
    detail: Option<String>,
    in_transaction: bool,
}

impl Response {
    fn of(command: &'static str) -> Self {
        Response { command, ..Response::default() }
    }

    fn failure(error: SqlError) -> Self {
        Response { error: Some(error), ..Response::default() }
    }

    /// The error, for a trace. A timeout is shown as the step's fault instead.
    pub(in crate::handler) fn refusal(&self) -> Option<&'static str> {
        self.error.filter(|it| *it != TIMEOUT).map(|it| it.label)
    }

    /// What a trace shows: the rows as the handler got them, or their count, or that a `COMMIT` rolled back.
    pub(in crate::handler) fn summary(&self, call: &Call) -> Option<String> {
        if self.columns.is_empty() {
            let rolled_back = call.statement == Some(Statement::Commit) && self.command == "ROLLBACK";
            let count = self.row_count.map(|count| format!(r#"{{"rowCount":{count}}}"#));
            return count.or_else(|| rolled_back.then(|| r#""ROLLBACK""#.to_owned()));
        }
        Some(self.rows.iter().map(|row| self.row_as_received(row, call)).collect::<Value>().to_string())
    }

    fn row_as_received(&self, row: &[Value], call: &Call) -> Value {
        let is_node_postgres = call.driver != Some(Driver::Psycopg);
        let mut fields = self.columns.iter().zip(row).map(|((name, is_bigint), value)| {
            let is_text = *is_bigint && is_node_postgres;
            (name.clone(), if is_text { value.to_string().into() } else { value.clone() })
        });
        match call.rows {
            RowForm::Named => fields.collect::<Map<_, _>>().into(),
            RowForm::Tuple => fields.map(|(_, value)| value).collect(),
            RowForm::Scalar => fields.next().map_or(Value::Null, |(_, value)| value),
        }
    }

    pub(in crate::handler) fn is_error(&self) -> bool {
        self.error.is_some()
    }

    /// Whether the connection is inside a transaction after the statement.
    pub(in crate::handler) fn is_in_transaction(&self) -> bool {
        self.in_transaction
    }

    /// Whether the statement changed a row inside a transaction.
    pub(in crate::handler) fn is_uncommitted_write(&self) -> bool {
        self.in_transaction && self.row_count == Some(1) && self.command != "SELECT"
    }
}

impl RowStatement {
    /// An account has the key under which the invariants look for its balance.
    fn key(&self) -> Text {
        let prefix = if self.table == Table::Accounts { "balance" } else { "processed" };
        format!("{prefix}:{}", self.id).into()
    }

    /// `balance` is that of the row that the statement found or wrote, if there is one.
    fn response(&self, balance: Option<i32>) -> Response {
        let value = |expression| match expression {
            Expression::Id => Value::from(&*self.id),
            Expression::Balance => balance.into(),
            Expression::Integer(integer) => integer.into(),
            Expression::Count { .. } => u8::from(balance.is_some()).into(),
            Expression::Exists => balance.is_some().into(),
        };
        let expressions = || self.columns.iter().map(|it| it.expression);
        let has_row = balance.is_some()
            || expressions().any(|it| matches!(it, Expression::Count { .. } | Expression::Exists));
        let is_bigint = |expression| expression == Expression::Count { is_bigint: true };
        Response {
            row_count: Some(has_row.into()),
            columns: self.columns.iter().map(|it| (it.name.clone(), is_bigint(it.expression))).collect(),
            rows: Vec::from_iter(
                (has_row && !self.columns.is_empty()).then(|| expressions().map(value).collect()),
            ),
            ..Response::of(self.verb.command())
        }
    }
}

impl Verb {
    pub(in crate::handler) fn command(self) -> &'static str {
        match self {
            Verb::Select { .. } => "SELECT",
            Verb::Insert { .. } => "INSERT",
            Verb::Add(_) | Verb::Set(_) => "UPDATE",
            Verb::Delete => "DELETE",
        }
    }
}

impl Database {
    fn transaction(&self, owner: Owner) -> Option<Transaction> {
        self.transactions.iter().copied().find(|it| it.owner == owner)
    }

    /// Whether the connection has a transaction that can still commit.
    pub(in crate::handler) fn is_open(&self, owner: Owner) -> bool {
        self.transaction(owner).is_some_and(|it| !it.is_aborted)
    }

    /// Whether a statement that times out can have had a lasting effect.
    pub(in crate::handler) fn can_outlast_timeout(&self, owner: Owner, statement: &Statement) -> bool {
        match statement {
            Statement::Commit => self.is_open(owner),
            Statement::Row(row) => {
                !matches!(row.verb, Verb::Select { .. }) && self.transaction(owner).is_none()
            }
            Statement::Begin(_) | Statement::Rollback => false,
        }
    }

    pub(super) fn blocks_statement(&self, owner: Owner, statement: &Statement) -> bool {
        let Statement::Row(statement) = statement else { return false };
        let is_held = |row: &&super::Row| row.lock.as_ref().is_some_and(|lock| lock.0 != owner);
        let Some(row) = self.row(&statement.key()).filter(is_held) else { return false };
        let waits = match statement.verb {
            Verb::Select { locks: false } => false,
            // The unique index waits for a write, but not for `FOR UPDATE`.
            Verb::Insert { .. } => !row.is_only_locked,
            // The sum is computed from the committed row before the wait, so an overflow fails at once.
            Verb::Add(amount) => {
                row.committed.as_ref().and_then(|it| amount.checked_add(it.parse().ok()?)).is_some()
            }
            // Another transaction's new row is invisible, so there is nothing to wait for.
            _ => row.committed.is_some(),
        };
        waits && self.transaction(owner).is_none_or(|it| !it.is_aborted)
    }

    /// Executes a statement that is not blocked.
    pub(super) fn execute_statement(&mut self, owner: Owner, statement: &Statement) -> Outcome {
        let transaction = self.transaction(owner);
        let is_aborted = transaction.is_some_and(|it| it.is_aborted);
        let response = match statement {
            Statement::Commit | Statement::Rollback => {
                let commits = *statement == Statement::Commit && !is_aborted;
                self.end(|it| it == owner, commits);
                Response::of(if commits { "COMMIT" } else { "ROLLBACK" })
            }
            _ if is_aborted => Response::failure(ABORTED),
            Statement::Begin(command) => {
                self.transactions.extend(transaction.is_none().then_some(Transaction { owner, is_aborted }));
                self.transactions.sort_unstable();
                Response::of(command)
            }
            Statement::Row(statement) => {
                let Some(response) = self.execute_on_row(owner, statement) else {
                    return Outcome::Unsupported;
                };
                if transaction.is_none() {
                    self.end(|it| it == owner, true);
                }
                response
            }
        };
        self.respond(owner, response)
    }

    /// A statement's timeout aborts its transaction. A `COMMIT` that times out has ended it either way.
    pub(in crate::handler) fn time_out(
        &mut self,
        owner: Owner,
        statement: &Statement,
        took_effect: bool,
    ) -> Outcome {
        if took_effect {
            self.execute_statement(owner, statement);
        } else if *statement == Statement::Commit {
            self.end(|it| it == owner, false);
        }
        self.respond(owner, Response::failure(TIMEOUT))
    }

    fn respond(&mut self, owner: Owner, response: Response) -> Outcome {
        if response.error.is_some() {
            self.unlock(|it| it == owner, false);
            self.transactions.iter_mut().for_each(|it| it.is_aborted |= it.owner == owner);
        }
        Outcome::Sql(Rc::new(Response { in_transaction: self.transaction(owner).is_some(), ..response }))
    }

    /// Returns `None` for a row that its transaction deletes and inserts again. In `PostgreSQL`, a statement that was waiting
    /// for the old row would miss the new one, and this model does not know when a statement began to wait.
    fn execute_on_row(&mut self, owner: Owner, statement: &RowStatement) -> Option<Response> {
        let key = statement.key();
        let current: Option<i32> = self.visible(owner, &key).and_then(|it| it.parse().ok());
        let new = match (statement.verb, current) {
            (Verb::Insert { ignores_conflict: true, .. }, Some(_)) => return Some(statement.response(None)),
            (Verb::Insert { .. }, Some(_)) => {
                let is_account = statement.table == Table::Accounts;
                let constraint = Some(if is_account { "accounts_pkey" } else { "processed_messages_pkey" });
                let detail = Some(format!("Key (id)=({}) already exists.", statement.id));
                return Some(Response { constraint, detail, ..Response::failure(UNIQUE_VIOLATION) });
            }
            (Verb::Insert { .. }, None) if self.committed(&key).is_some() => return None,
            (Verb::Insert { balance, .. }, None) | (Verb::Set(balance), Some(_)) => Some(balance),
            (Verb::Select { locks: false }, _) | (_, None) => return Some(statement.response(current)),
            (Verb::Select { locks: true }, Some(_)) => current,
            (Verb::Add(amount), Some(balance)) => match balance.checked_add(amount) {
                None => return Some(Response::failure(OUT_OF_RANGE)),
                sum => sum,
            },
            (Verb::Delete, Some(_)) => None,
        };
        let row = self.entry(&key);
        row.is_only_locked =
            matches!(statement.verb, Verb::Select { .. }) && (row.lock.is_none() || row.is_only_locked);
        row.lock = Some((owner, new.map(|it| it.to_string().into())));
        Some(statement.response(new.or(current)))
    }
}
