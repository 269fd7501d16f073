//! The SQL statements that a handler may send. Each is matched over tokens, and anything else is refused.

mod parser;
mod tokens;

use super::advice::SqlAdvice;
use super::call::Text;
pub(super) use parser::parse;
use serde::Deserialize;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Statement {
    /// The first word, which a driver reports as the command.
    Begin(&'static str),
    Commit,
    Rollback,
    Row(RowStatement),
}

/// A statement on the one row that has this ID.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct RowStatement {
    pub(super) table: Table,
    pub(super) id: Text,
    pub(super) verb: Verb,
    /// The select list, or that of `RETURNING`.
    pub(super) columns: Vec<Column>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Table {
    ProcessedMessages,
    Accounts,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Verb {
    Select { locks: bool },
    Insert { balance: i32, ignores_conflict: bool },
    Add(i32),
    Set(i32),
    Delete,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Column {
    pub(super) name: String,
    pub(super) expression: Expression,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Expression {
    Id,
    Balance,
    Integer(i32),
    Count { is_bigint: bool },
    Exists,
}

/// How a statement reached the database, which decides its placeholders.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Driver {
    Psycopg,
    PgClient,
    /// `pool.query`, which may use another connection for each statement.
    PgPool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Refusal {
    Unsupported(SqlAdvice),
    /// The values do not fit the placeholders or the columns. There is advice if a placeholder is inside a string.
    Parameters(Option<SqlAdvice>),
}
