//! The hash of the exact payload. Older ledger entries have no other, and the term `one-per-payload` holds only what it shows.

use crate::decide::identity::{changes_on_redrive, is_per_publish};
use crate::decide::verdict::Verdict;
use crate::read::body::hexadecimal;
use crate::read::call_outcome::comparable;
use crate::read::families::lambda;
use crate::read::json::Object;
use crate::{Candidate, Doubt, FoundIn, Message};
use sha2::{Digest as _, Sha256};

impl Message {
    /// The SHA-256 of the payload in hexadecimal, if it is compared or in an envelope, and is not that of the bytes to send.
    #[doc(hidden)]
    pub fn payload_sha256(&self, verdict: &Verdict) -> Option<String> {
        let own = hexadecimal(&verdict.payload.or_else(|| in_envelope(self))?);
        (self.to_send()?.digest().as_ref() != Some(&own)).then_some(own)
    }
}

/// The SHA-256 of the payload, in an envelope or not.
pub(crate) fn digest(message: &Message) -> Option<[u8; 32]> {
    in_envelope(message).or_else(|| body_digest(message))
}

/// The SHA-256 of an EventBridge event's content, or else of the body that an envelope has, such as SNS's `Message`.
fn in_envelope(message: &Message) -> Option<[u8; 32]> {
    let event = || Object::of(message.body()?.text().filter(|it| it.contains("\"Sns\""))?, "");
    let notified = || Some(hash(lambda::notification(&event()?)?.value("Message")?.as_bytes()));
    event_digest(message)
        .or_else(notified)
        .or_else(|| message.envelope.as_ref().and_then(|_| body_digest(message)))
}

fn body_digest(message: &Message) -> Option<[u8; 32]> {
    Some(hash(&message.body().filter(|it| it.is_complete)?.bytes))
}

/// JSON is hashed in canonical form, because a producer's key order can vary. In any other payload, every byte counts.
fn hash(payload: &[u8]) -> [u8; 32] {
    Sha256::digest(canonical::canonical_json(payload).as_ref().map_or(payload, String::as_bytes)).into()
}

/// EventBridge gives each event its own `id` and `time`, whichever service then delivers it.
fn event_digest(message: &Message) -> Option<[u8; 32]> {
    let event = Object::of(message.body()?.text().filter(|it| it.contains("\"detail-type\""))?, "")?;
    let [source, kind, detail] = ["source", "detail-type", "detail"].map(|name| event.raw(name));
    let content = format!("[{},{},{}]", source?.span(), kind?.span(), detail?.span());
    Some(Sha256::digest(comparable(content.as_bytes())).into())
}

/// The payload's digest, if another publish of it may have another ID. Jobs with equal bodies are duplicates in any case.
pub(crate) fn to_compare(message: &Message, id: &Candidate) -> Option<[u8; 32]> {
    if id.warning == Some(Doubt::NamesOneJob) || changes_on_redrive(id.warning) {
        return None;
    }
    // An event's `id` is in the body. So is a business ID, but the ledger may have a copy under its envelope's ID.
    if id.found_in == FoundIn::Body || id.path == "body_sha256" {
        return in_envelope(message);
    }
    is_per_publish(message, id).then(|| digest(message))?
}
