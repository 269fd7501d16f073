//! The contents of `plan.json`, as docs/formats.md defines them.

use intake::message::Body;
use intake::{Broker, Detail, Route};
use jiff::Timestamp;
use lifecycle::Gate;
use serde::Serialize;
use std::io;

#[derive(Serialize)]
pub(super) struct Manifest {
    format: &'static str,
    version: u32,
    created_at: String,
    pub(super) messages: Vec<Planned>,
    pub(super) held: Vec<Identity>,
}

impl Manifest {
    pub(super) fn new(now: i64) -> io::Result<Self> {
        Ok(Manifest {
            format: "dlq-lab-redrive-plan",
            version: 1,
            created_at: rfc3339(now)?,
            messages: Vec::new(),
            held: Vec::new(),
        })
    }
}

/// What the script recognizes a live message by.
#[derive(Serialize)]
pub(super) struct Identity {
    number: u32,
    message_id: Option<String>,
    operation_id: Option<String>,
    sha256: Option<String>,
}

impl Identity {
    pub(super) fn new(Detail { message, verdict, .. }: &Detail, route: Option<&Route>) -> Self {
        Identity {
            number: message.place.number,
            message_id: match route {
                Some(route) => route.message_id.clone(),
                None => message.broker_id.as_ref().map(|id| id.value.clone()),
            },
            operation_id: verdict.operation.clone(),
            sha256: message.to_send().and_then(Body::digest),
        }
    }

    pub(super) fn unreadable(number: u32) -> Self {
        Identity { number, message_id: None, operation_id: None, sha256: None }
    }
}

/// A message that passed every gate.
#[derive(Serialize)]
pub(super) struct Planned {
    #[serde(flatten)]
    identity: Identity,
    /// `None` if the script cannot redrive it.
    pub(super) broker: Option<Broker>,
    source: Option<String>,
    /// The body's file, if the export has the exact bytes.
    pub(super) body: Option<String>,
    pub(super) deadline: String,
    pub(super) redrives: u32,
}

impl Planned {
    pub(super) fn new(detail: &Detail, route: Option<Route>) -> io::Result<Self> {
        // The Age and Redrive budget gates pass only when these are known.
        let (deadline, redrives) =
            detail.verdict.deadline.zip(detail.verdict.redrives).ok_or(io::ErrorKind::InvalidData)?;
        let identity = Identity::new(detail, route.as_ref());
        let body = identity.sha256.is_some().then(|| format!("bodies/{:06}.bin", identity.number));
        let route = route.filter(|route| {
            let is_identifiable = route.broker != Broker::Sqs || route.message_id.is_some();
            body.is_some() && is_identifiable && keeps_operation_id(detail)
        });
        Ok(Planned {
            identity,
            broker: route.as_ref().map(|route| route.broker),
            source: route.and_then(|route| route.source),
            body,
            deadline: rfc3339(deadline)?,
            redrives,
        })
    }
}

/// The script derives a new FIFO deduplication ID, so that field cannot be the consumer's idempotency key.
fn keeps_operation_id(detail: &Detail) -> bool {
    let identity = detail.verdict.gates.iter().find(|it| it.gate == Gate::Identity);
    identity
        .and_then(|it| it.path.as_ref())
        .is_some_and(|path| !path.eq_ignore_ascii_case("Attributes.MessageDeduplicationId"))
}

/// Rounds down to the second, so a deadline is never extended.
fn rfc3339(micros: i64) -> io::Result<String> {
    let time = Timestamp::from_second(micros.div_euclid(1_000_000));
    time.map(|it| it.to_string()).map_err(|_| io::Error::other("a deadline is after the year 9999"))
}
