//! The state in which a delivery leaves its connections, which later messages would inherit.
//!
//! A delivery is judged once its statements and their callbacks have finished, and never after a crash. A `COMMIT` or
//! `ROLLBACK` ends its transaction whatever its result, so it is enough that one was sent.

use super::HandlerLeftTransaction;
use super::replay::{NodeId, ReplayTree};
use super::statement::Driver;
use serde::Deserialize;

/// What a handler did with one result of `pool.connect()`, as the runtime reports it.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Client {
    connect: Place,
    /// The index of the last call that it made before its release.
    last_call: Option<usize>,
    release: Option<Place>,
    /// Whether the release had a truthy argument, which closes the connection.
    is_destroyed: bool,
    query_after_release: Option<Place>,
}

#[derive(Deserialize)]
struct Place {
    line: Option<u32>,
}

/// A counterexample's `cause` and `line`.
#[derive(Clone, Copy)]
pub(super) struct ClientMistake {
    pub(super) cause: &'static str,
    pub(super) line: Option<u32>,
}

impl Client {
    fn mistake(&self, tree: &ReplayTree, end: NodeId) -> Option<ClientMistake> {
        // A function of the driver that is passed as a callback has no line in the learner's code.
        let at = |place: &Place, cause| ClientMistake { cause, line: place.line.or(self.connect.line) };
        let Some(release) = &self.release else {
            return Some(at(&self.connect, "client_not_released"));
        };
        if let Some(query) = &self.query_after_release {
            return Some(at(query, "client_used_after_release"));
        }
        let is_in_transaction = tree.response(end, self.last_call?)?.is_in_transaction();
        (is_in_transaction && !self.is_destroyed).then(|| at(release, "client_in_transaction"))
    }
}

/// The first client of a node-postgres pool that a finished delivery has leaked or left dirty.
pub(super) fn mistake(tree: &ReplayTree, end: NodeId) -> Option<ClientMistake> {
    tree.replay(end).clients.iter().find_map(|client| client.mistake(tree, end))
}

/// The transaction that a finished delivery has left on its psycopg connection.
pub(super) fn left_transaction(tree: &ReplayTree, end: NodeId) -> Option<HandlerLeftTransaction> {
    let replay = tree.replay(end);
    let last = replay.calls.iter().rposition(|call| call.driver == Some(Driver::Psycopg))?;
    let response = tree.response(end, last).filter(|it| it.is_in_transaction())?;
    Some(HandlerLeftTransaction { aborted: response.is_error(), line: replay.lines[last] })
}
