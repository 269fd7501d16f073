//! The creation times in a JSON body, as evidence that a message is older than its metadata says.

use crate::evidence::scope::Scope;
use crate::{Message, WarningCode};

/// Members that wrap a message's own fields. Any other nested object is an entity, such as a customer, with dates of its own.
const ENVELOPES: [&str; 11] = [
    "body", "meta", "metadata", "header", "headers", "envelope", "event", "detail", "data", "payload",
    "message",
];

/// A field of the body that is named like a creation time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct BodyTime {
    pub(crate) earliest: i64,
    /// The later interpretation of the date. It equals `earliest` unless day and month can be swapped.
    pub(crate) latest: i64,
    pub(crate) path: String,
}

impl BodyTime {
    fn is_of_an_entity(&self) -> bool {
        let is_envelope = |name: &str| ENVELOPES.iter().any(|it| it.eq_ignore_ascii_case(name));
        !self.path.rsplit('.').skip(1).filter_map(|it| it.split('[').next()).all(is_envelope)
    }
}

/// The earliest time in the body, and its path. `None` unless a creation time is stated or the body predates `SentTimestamp`.
///
/// If the `created` term is a path, the dates of nested entities are ignored. If a creation time is stated, a date with an
/// ambiguous day and month takes its later interpretation, unless that is in the future.
pub(crate) fn earliest<'a>(message: &'a Message, scope: &Scope, now: i64) -> Option<(i64, &'a str)> {
    let is_stated = scope.statement.created.is_some();
    if !is_stated && !message.warnings.iter().any(|it| it.code == WarningCode::SentAfterATimeInTheBody) {
        return None;
    }
    let times = message.body_times.iter().filter(|it| scope.created_path.is_none() || !it.is_of_an_entity());
    times.map(|it| (if is_stated && it.latest <= now { it.latest } else { it.earliest }, &*it.path)).min()
}
