//! A key-value database with read-committed transactions and row locks.

mod sql;

use super::call::{Call, Operation, Outcome, Text};
use super::messages::Balance;
pub(super) use sql::Response;
use sql::Transaction;

/// A worker, and the number of its transaction or SQL connection.
pub(super) type Owner = (usize, Option<u16>);

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Row {
    key: Text,
    committed: Option<Text>,
    /// The transaction that wrote the row, and its uncommitted value.
    lock: Option<(Owner, Option<Text>)>,
    /// Whether the lock is from `FOR UPDATE`, without a write.
    is_only_locked: bool,
}

/// Both lists are sorted, so that equal contents compare equal.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Database {
    /// The rows that exist or are locked.
    rows: Vec<Row>,
    /// Those of SQL connections.
    transactions: Vec<Transaction>,
}

impl Database {
    pub(super) fn new(balances: impl Iterator<Item = Balance>) -> Self {
        let mut database = Self::default();
        for balance in balances {
            database.entry(&balance.key.into()).committed = Some(balance.opening.to_string().into());
        }
        database
    }

    pub(super) fn committed(&self, key: &str) -> Option<&str> {
        self.row(key)?.committed.as_deref()
    }

    /// Whether the call must wait for another transaction's row lock.
    pub(super) fn blocks(&self, worker: usize, call: &Call) -> bool {
        if let Some(statement) = &call.statement {
            return self.blocks_statement((worker, call.tx), statement);
        }
        call.writes_row()
            && self
                .row(&call.key)
                .and_then(|row| row.lock.as_ref())
                .is_some_and(|lock| lock.0 != (worker, call.tx))
    }

    /// Executes a database call that is not blocked.
    pub(super) fn execute(&mut self, worker: usize, call: &Call) -> Outcome {
        let owner = (worker, call.tx);
        if let Some(statement) = &call.statement {
            return self.execute_statement(owner, statement);
        }
        let current = self.visible(owner, &call.key);
        let (value, result) = match call.op {
            Operation::Get => return Outcome::Returned(current),
            Operation::Insert if current.is_some() => return Outcome::Returned(Some("false".into())),
            Operation::Insert => (Some(call.value.clone()), Some("true".into())),
            Operation::Put => (Some(call.value.clone()), None),
            Operation::Delete => (None, None),
            Operation::Add => {
                let number = current.map_or(Some(0), |text| text.parse::<i32>().ok());
                let Some(sum) = number.and_then(|number| number.checked_add(call.amount)) else {
                    return Outcome::NotAnInteger;
                };
                let sum = Some(Text::from(sum.to_string()));
                (sum.clone(), sum)
            }
            _ => {
                self.unlock(|holder| holder == owner, call.op == Operation::Commit);
                return Outcome::Returned(None);
            }
        };
        let row = self.entry(&call.key);
        if call.tx.is_some() {
            row.lock = Some((owner, value));
        } else {
            row.committed = value;
            self.prune();
        }
        Outcome::Returned(result)
    }

    /// Rolls back one transaction of a worker, or all of them for `None`.
    pub(super) fn roll_back(&mut self, worker: usize, tx: Option<u16>) {
        self.end(|holder| holder.0 == worker && (tx.is_none() || holder.1 == tx), false);
    }

    /// Renames the two workers in every lock.
    pub(super) fn swap_workers(&mut self) {
        for ((worker, _), _) in self.rows.iter_mut().filter_map(|row| row.lock.as_mut()) {
            *worker = 1 - *worker;
        }
        for Transaction { owner: (worker, _), .. } in &mut self.transactions {
            *worker = 1 - *worker;
        }
        self.transactions.sort_unstable();
    }

    /// The row's value as this transaction reads it.
    fn visible(&self, owner: Owner, key: &str) -> Option<Text> {
        self.row(key).and_then(|row| match &row.lock {
            Some((holder, value)) if *holder == owner => value.clone(),
            _ => row.committed.clone(),
        })
    }

    fn end(&mut self, ends: impl Fn(Owner) -> bool, commit: bool) {
        self.transactions.retain(|it| !ends(it.owner));
        self.unlock(ends, commit);
    }

    fn unlock(&mut self, ends: impl Fn(Owner) -> bool, commit: bool) {
        for row in &mut self.rows {
            if let Some((_, value)) = row.lock.take_if(|lock| ends(lock.0))
                && commit
            {
                row.committed = value;
            }
            row.is_only_locked &= row.lock.is_some();
        }
        self.prune();
    }

    fn prune(&mut self) {
        self.rows.retain(|row| row.committed.is_some() || row.lock.is_some());
    }

    fn row(&self, key: &str) -> Option<&Row> {
        self.rows.iter().find(|row| &*row.key == key)
    }

    fn entry(&mut self, key: &Text) -> &mut Row {
        let index = self.rows.binary_search_by(|row| row.key.cmp(key)).unwrap_or_else(|index| {
            self.rows
                .insert(index, Row { key: key.clone(), committed: None, lock: None, is_only_locked: false });
            index
        });
        &mut self.rows[index]
    }
}
