//! The SQL database on its own, so that a test can compare it with `PostgreSQL` one statement at a time.

use super::HandlerWorld;
use super::call::{Call, Outcome};
use super::database::Database;
use super::messages::Pair;

/// The tables as a check starts with them, and the connections of any number of workers.
pub struct Connections(Database);

impl Default for Connections {
    fn default() -> Self {
        Self(Database::new(Pair::Distinct.balances(HandlerWorld::SqlWallet)))
    }
}

impl Connections {
    /// Takes an `sql` call as a runtime reports it, and returns its outcome as JSON. That is `"waiting"` if the statement is
    /// blocked, and `"refused"` if it would end a check. With `times_out`, the statement times out instead of running.
    pub fn send(&mut self, worker: usize, call: &str, times_out: bool) -> String {
        let call = serde_json::from_str(call).ok().and_then(|mut it: Call| it.interpret().ok().map(|()| it));
        let outcome = match call.as_ref().and_then(|call| Some((call, call.statement.as_ref()?))) {
            None => Outcome::Unsupported,
            Some((call, statement)) if times_out => self.0.time_out((worker, call.tx), statement, false),
            Some((call, _)) if self.0.blocks(worker, call) => return r#""waiting""#.to_owned(),
            Some((call, _)) => self.0.execute(worker, call),
        };
        if outcome == Outcome::Unsupported { r#""refused""#.to_owned() } else { outcome.to_json(0) }
    }

    /// Closes a worker's connections, as a crash or the end of a delivery does.
    pub fn close(&mut self, worker: usize) {
        self.0.roll_back(worker, None);
    }
}
