//! Everything in the decision that exists only for older ledgers and terms. For one message, [`compare`] is the one way in.
//! [`variants`] has what applies to a whole set of copies.
//!
//! - An older ledger entry has no content hash, only the hash of the exact payload or of the bytes that were sent.
//! - The term `one-per-payload` holds a message only if another has exactly its payload.
//! - A rule can release a message that is held as `ledger_same_body`. The newer rule for copies must not hold it again,
//!   so [`compare`] also says whether that rule is applied at all.
//!
//! The *exact payload* is an EventBridge event's source, type and detail, an SNS notification's `Message`, or else the body.

pub(super) mod variants;

use crate::decide::identity::{changes_on_redrive, compared_id, is_per_publish};
use crate::decide::sends::Sends;
use crate::decide::subject::{Purpose, Subject};
use crate::evidence::ledger_events::Attempt;
use crate::read::body::Body;
use crate::read::call_outcome::comparable;
use crate::read::families::lambda;
use crate::read::json::Object;
use crate::{Candidate, Doubt, FoundIn, Message, Verdict};
use sha2::{Digest as _, Sha256};

type Digest = [u8; 32];

/// The result of [`compare`].
#[derive(Default)]
pub(super) struct Comparison<'l> {
    /// Whether to search the ledger for a send that the message may be a copy of.
    pub(super) is_searched_for_copies: bool,
    /// The first send that this search finds by the exact payload or bytes.
    pub(super) exact_send: Option<&'l Attempt>,
    pub(super) payload: ExactPayload,
}

/// What a verdict keeps about a message's exact payload.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct ExactPayload {
    /// Its digest, if the operation ID cannot show every copy. A plan records it for the ledger.
    for_plan: Option<Digest>,
    /// The digest by which the term `one-per-payload` pairs the messages of an export; `None` without the term.
    pub(crate) for_term: Option<Digest>,
    /// Whether that term holds the message as a copy of a send.
    pub(crate) is_held_by_ledger: bool,
}

/// Compares a message with the `sends` of a ledger, if there is one, as older releases did.
pub(super) fn compare<'l>(subject: &Subject<'_>, sends: Option<&Sends<'l, '_>>) -> Comparison<'l> {
    let mut comparison = Comparison::default();
    let mut repeats_sent_payload = false;
    if let Some(sends) = sends
        && is_searched_for_copies(subject, sends)
    {
        comparison.is_searched_for_copies = true;
        comparison.exact_send = first_with_exact_payload(subject.message, sends);
        repeats_sent_payload = comparison.exact_send.is_some() && does_term_cover(subject, sends);
    }

    let has_term = subject.scope.one_per_payload;
    // Hashing takes time, and a row has no use for it without the term.
    if has_term || subject.purpose == Purpose::Report {
        comparison.payload.for_plan = match subject.operation() {
            Some(_) if repeats_sent_payload => payload_digest(subject.message),
            Some(id) => digest_if_id_can_differ(subject.message, id),
            None => None,
        };
    }
    if has_term {
        comparison.payload.for_term = comparison.payload.for_plan.or_else(|| {
            let id = compared_id(subject.message, subject.policy)?;
            digest_if_id_can_differ(subject.message, &id)
        });
        comparison.payload.is_held_by_ledger = repeats_sent_payload;
    }
    comparison
}

/// Every message that may be an unrecognized copy is searched for, unless it is left to the hold `ledger_same_body`.
fn is_searched_for_copies(subject: &Subject<'_>, sends: &Sends<'_, '_>) -> bool {
    if !subject.is_compared() || !sends.may_be_unrecognized_copy() {
        return false;
    }
    if sends.was_body_sent_under_other_id {
        return subject.is_identified_by_key() || can_id_differ(subject);
    }
    true
}

/// The first send with the message's exact payload, or else with the bytes of its body.
fn first_with_exact_payload<'l>(message: &Message, sends: &Sends<'l, '_>) -> Option<&'l Attempt> {
    let first_with = |sha256: String| sends.first_that_agrees(sends.ledger.with_payload(&sha256));
    let by_payload =
        payload_digest(message).map(|it| base16ct::lower::encode_string(&it)).and_then(first_with);
    by_payload.or_else(|| message.body().and_then(Body::digest).and_then(first_with))
}

/// Whether `one-per-payload` makes the message a copy of a send with its payload.
fn does_term_cover(subject: &Subject<'_>, sends: &Sends<'_, '_>) -> bool {
    // Its operation was sent with another body, which stays a conflict.
    if sends.was_operation_sent() {
        return false;
    }
    !subject.is_identified_by_key() || can_id_differ(subject)
}

fn can_id_differ(subject: &Subject<'_>) -> bool {
    subject.chosen_id.as_ref().is_some_and(|id| digest_if_id_can_differ(subject.message, id).is_some())
}

/// The payload's digest, if another publish of that payload may have another ID than `id`.
fn digest_if_id_can_differ(message: &Message, id: &Candidate) -> Option<Digest> {
    // Jobs with equal bodies are duplicates in any case.
    let is_job_id = id.warning == Some(Doubt::NamesOneJob);
    if is_job_id || changes_on_redrive(id.warning) {
        return None;
    }
    // An event's `id` is in the body. So is a business ID, but the ledger may have a copy under its envelope's ID.
    let is_from_body = id.found_in == FoundIn::Body || id.path == "body_sha256";
    if is_from_body {
        return digest_in_envelope(message);
    }
    if is_per_publish(message, id) { payload_digest(message) } else { None }
}

/// The SHA-256 of the exact payload, in an envelope or not.
fn payload_digest(message: &Message) -> Option<Digest> {
    digest_in_envelope(message).or_else(|| body_digest(message))
}

/// The SHA-256 of the exact payload, if the message has an envelope.
fn digest_in_envelope(message: &Message) -> Option<Digest> {
    if let Some(digest) = eventbridge_digest(message).or_else(|| lambda_notification_digest(message)) {
        return Some(digest);
    }
    // The reader has already taken the body out of its envelope.
    if message.envelope.is_some() { body_digest(message) } else { None }
}

/// EventBridge gives each event its own `id` and `time`, whichever service then delivers it.
fn eventbridge_digest(message: &Message) -> Option<Digest> {
    let event = body_object_containing(message, "\"detail-type\"")?;
    let (source, kind, detail) = (event.raw("source")?, event.raw("detail-type")?, event.raw("detail")?);
    let content = format!("[{},{},{}]", source.span(), kind.span(), detail.span());
    Some(Sha256::digest(comparable(content.as_bytes())).into())
}

fn lambda_notification_digest(message: &Message) -> Option<Digest> {
    let notification = lambda::notification(&body_object_containing(message, "\"Sns\"")?)?;
    Some(hash(notification.value("Message")?.as_bytes()))
}

/// The body as a JSON object. To save time, it is parsed only if it contains `text`.
fn body_object_containing<'m>(message: &'m Message, text: &str) -> Option<Object<'m>> {
    let body = message.body()?.text()?;
    if body.contains(text) { Object::of(body, "") } else { None }
}

fn body_digest(message: &Message) -> Option<Digest> {
    let body = message.body()?;
    if body.is_complete { Some(hash(&body.bytes)) } else { None }
}

/// JSON is hashed in canonical form, because a producer's key order can vary. In any other payload, every byte counts.
fn hash(payload: &[u8]) -> Digest {
    match canonical::canonical_json(payload) {
        Ok(json) => Sha256::digest(json).into(),
        Err(_) => Sha256::digest(payload).into(),
    }
}

impl Message {
    /// The SHA-256 of the payload in hexadecimal, if it is compared or in an envelope, and is not that of the bytes to send.
    pub fn payload_sha256(&self, verdict: &Verdict) -> Option<String> {
        let digest = verdict.exact_payload.for_plan.or_else(|| digest_in_envelope(self))?;
        let sha256 = Some(base16ct::lower::encode_string(&digest));
        if self.to_send()?.digest() == sha256 { None } else { sha256 }
    }
}

impl Verdict {
    /// Whether the message must not be sent once another with its payload has been.
    pub fn is_one_per_payload(&self) -> bool {
        self.exact_payload.for_plan.is_some() && self.exact_payload.for_term.is_some()
    }
}
