//! The evidence for gate 7, Body. A redrive resets the broker's digest, which then no longer proves the original bytes.

use crate::decide::grounds::Grounds;
use crate::evidence::scope::Scope;
use crate::read::body::Body;
use crate::read::families::Again;
use crate::read::message::Content;
use crate::{Absence, Basis, DigestVerdict, Loss, Message, Reason, Sign, Statement, System};
use canonical::BodyHash;
use lifecycle::Fact;

/// Whether the body is the original. A stated edit fails it; otherwise a digest or hash decides if it can. Failing
/// that, a job that is retried by ID passes, and so does a body that is stated to be unedited and was exported without loss.
pub(super) fn is_body_intact<'a>(
    message: &'a Message,
    scope: &'a Scope,
    was_redriven: bool,
) -> (Fact<bool>, Grounds<'a>) {
    if let Some(edited) = scope.statement.unedited.as_ref().filter(|it| !it.value) {
        return (Fact::Known(false), Grounds::given(Reason::Edited, edited));
    }
    let (intact, grounds) = body_by_hash(message, &scope.statement, was_redriven);
    // If a stated hash or encoding could not be checked, the gate stays unknown.
    if intact != Fact::Unknown || grounds.said.is_some() {
        return (intact, grounds);
    }
    let is_retried_by_id = matches!(message.system.family().again, Again::Job(_) | Again::Row(..));
    if let Some(id) = message.broker_id.as_ref().filter(|_| is_retried_by_id) {
        return (Fact::Known(true), Grounds::shown(Reason::RetryById, &id.path));
    }
    // A statement cannot vouch for bytes that the export lost.
    let is_whole = message.body().is_some_and(|body| body.is_exact || is_data(message, body));
    let edit = message.redrives.evidence.iter().find(|it| it.sign == Sign::EditedCopy);
    match (&scope.statement.unedited, edit) {
        (Some(_), Some(edit)) => (Fact::Known(false), Grounds::shown(Reason::Edited, &edit.path)),
        (Some(unedited), None) if is_whole => (Fact::Known(true), Grounds::given(Reason::Unedited, unedited)),
        (Some(_), None) if grounds.why == Reason::BytesLost => {
            (Fact::Known(false), Grounds { basis: Basis::Shown, ..grounds })
        }
        _ => (intact, grounds),
    }
}

/// Whether the consumer gets the body as parsed data, so that its formatting does not matter.
fn is_data(message: &Message, body: &Body) -> bool {
    match (body.loss, &message.system.family().again) {
        (Some(Loss::KeptAsData), _)
        | (Some(Loss::PastedSpan), Again::NoTool)
        | (Some(Loss::PastedSpan | Loss::ParsedByTheTool), Again::Job(_) | Again::Row(..)) => true,
        (loss, _) => loss == Some(Loss::ParsedByTheTool) && message.system == System::Lambda,
    }
}

/// Whether the body is the original, judging by a stated hash (of its bytes or its canonical JSON) or the broker's digest.
fn body_by_hash<'a>(
    message: &'a Message,
    said: &'a Statement,
    was_redriven: bool,
) -> (Fact<bool>, Grounds<'a>) {
    let body = match &message.body {
        Content::Body(body) => body,
        Content::Absent(Absence::Tombstone) => {
            return (Fact::Unknown, Grounds::unknown(Reason::Tombstone));
        }
        Content::Absent(_) => return (Fact::Unknown, Grounds::unknown(Reason::NoBody)),
    };
    let path = body.path.as_str();
    if !body.is_complete || body.loss == Some(Loss::LengthDiffers) {
        return (Fact::Known(false), Grounds::shown(Reason::BodyCut, path));
    }
    let digest = message.declared_digest.as_ref();
    if let Some(digest) = digest.filter(|digest| digest.verdict == DigestVerdict::DoesNotMatch) {
        return (Fact::Known(false), Grounds::shown(Reason::DigestDiffers, digest.path.as_str()));
    }
    // The user chose base64, but the body is not valid base64.
    if let Some(encoding) = said.body_encoding.as_ref().filter(|_| body.encoding.is_some() && !body.is_exact)
    {
        return (Fact::Unknown, Grounds::given(Reason::NotBase64, encoding));
    }
    if let Some(original) = &said.original_sha256 {
        let (is_original, why) =
            compare_with_original(message, body, &original.value.trim().to_ascii_lowercase());
        return (is_original, Grounds::given(why, original));
    }
    if let Some(original) = &said.original_canonical {
        let (is_original, why) = match canonical_hash(body) {
            None => (Fact::Unknown, Reason::NoCanonicalText),
            Some(hash) if hash == original.value.trim().to_ascii_lowercase() => {
                (Fact::Known(true), Reason::CanonicalIsTheOriginal)
            }
            Some(_) => (Fact::Known(false), Reason::CanonicalIsAnother),
        };
        return (is_original, Grounds::given(why, original));
    }
    if !body.is_exact {
        return (Fact::Unknown, Grounds::shown(loss_reason(body), path).of_unknown());
    }
    // The broker's digest covers the latest send, so it proves the original bytes only if there was no redrive.
    match digest.filter(|digest| !was_redriven && digest.verdict == DigestVerdict::Matches) {
        Some(digest) => (Fact::Known(true), Grounds::shown(Reason::BodyHasTheDigest, digest.path.as_str())),
        None => (Fact::Unknown, Grounds::unknown(Reason::OriginalUnknown)),
    }
}

/// The reason to report for a body whose exact bytes are unknown.
fn loss_reason(body: &Body) -> Reason {
    match body.loss {
        Some(Loss::TextOrBase64) => Reason::TextOrBase64,
        Some(Loss::KeptAsData) => Reason::KeptAsData,
        _ => Reason::BytesLost,
    }
}

/// The SHA-256 of the body's canonical JSON; `None` if the body has no canonical form.
fn canonical_hash(body: &Body) -> Option<String> {
    canonical::canonical_json(&body.bytes).ok().map(|text| BodyHash::of(&text).to_string())
}

/// Compares a body with the stated SHA-256 of the original.
fn compare_with_original(message: &Message, body: &Body, original: &str) -> (Fact<bool>, Reason) {
    let is = |hash: Option<&str>| hash == Some(original);
    let envelope = message.envelope.as_ref().and_then(Body::digest);
    if is(body.digest().as_deref()) || is(envelope.as_deref()) {
        return (Fact::Known(true), Reason::BodyIsTheOriginal);
    }
    // An event's data was sent as bytes, which the broker may have serialized again.
    if is_data(message, body) && ![System::CloudEvents, System::EventGrid].contains(&message.system) {
        let is_same = is(canonical_hash(body).as_deref()) || is(body.span_digest().as_deref());
        return (
            Fact::Known(is_same),
            if is_same { Reason::CanonicalIsTheOriginal } else { Reason::CanonicalIsAnother },
        );
    }
    if !body.is_exact {
        return (Fact::Unknown, loss_reason(body));
    }
    let why = if [body.with_line_ends("\n"), body.with_line_ends("\r\n")]
        .iter()
        .flatten()
        .any(|hash| hash == original)
    {
        Reason::OnlyLineEndsDiffer
    } else if is(canonical_hash(body).as_deref()) {
        Reason::SameJsonOtherBytes
    } else {
        Reason::BodyIsAnother
    };
    (Fact::Known(false), why)
}
