//! The backward-compatible form of a message, and the functions that take it.

use super::{Body, Caution, Content, Format, Variant, Warning};
use crate::decide::body_time::BodyTime;
use crate::read::message::AsRead;
use crate::read::veto::Veto;
use crate::{
    BodyEncoding, Candidate, Clocks, Count, Decision, Digest, Failure, Found, Message, MessageWarning,
    Nature, NoCommand, Origin, Passage, Piece, Place, Redrives, Resend, Schema, Time,
};
use serde::Serialize;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A dead letter, parsed from an export.
///
/// It records what the export contains and where, and makes no redrive decision. A value that the export lacks is absent,
/// never zero.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Record {
    /// The record's location in the export.
    pub place: Place,
    /// The system that wrote it.
    pub format: Format,
    /// The queue type, transport or export tool within that system.
    pub variant: Variant,
    /// Whether the record is a message, a pointer to one, or other failure data.
    pub nature: Nature,
    /// Candidates for the business operation's ID (its idempotency key). The user selects one path per source.
    pub operations: Vec<Candidate>,
    /// The broker's message ID.
    pub broker_id: Option<Found>,
    /// The message types that the message declares, with their versions if present.
    pub schemas: Vec<Schema>,
    /// The body, or why there is none.
    pub body: Content,
    /// The envelope around the body, if a redrive must send that instead.
    pub envelope: Option<Body>,
    /// The export's checksum of the envelope, or of the body if there is no envelope.
    pub declared_digest: Option<Digest>,
    /// The path of the field that proves that the message was dead-lettered; absent if a live message would look the same.
    pub put_aside: Option<String>,
    /// The message's lifecycle timestamps.
    pub clocks: Clocks,
    /// Attempt and delivery counters, each with its meaning. None of them counts redrives.
    pub attempts: Vec<Count>,
    /// Evidence of earlier redrives.
    pub redrives: Redrives,
    /// Why the message failed, according to the export.
    pub failure: Failure,
    /// Where the message came from, such as its queue, topic or partition.
    pub source: Vec<Origin>,
    /// The key that orders it with other messages: a message group, session or partition key.
    pub ordering_key: Option<Found>,
    /// The distributed tracing ID or context.
    pub trace_id: Option<Found>,
    /// The expiry time that the producer set.
    pub expires_at: Option<Time>,
    /// Warnings to review before relying on a field.
    pub warnings: Vec<Warning>,
    #[serde(skip)]
    kept_since: Option<Time>,
    #[serde(skip)]
    is_shown_alone: bool,
    #[serde(skip)]
    is_key_in_question: bool,
    #[serde(skip)]
    as_read: Option<Box<AsRead>>,
    #[serde(skip)]
    along: Option<String>,
    #[serde(skip)]
    no_command: Option<NoCommand>,
    #[serde(skip)]
    vetoes: Vec<(Veto, String)>,
    #[serde(skip)]
    call_outcome: Option<crate::CallOutcome>,
    #[serde(skip)]
    earliest_time: Option<Time>,
    #[serde(skip)]
    body_times: Vec<BodyTime>,
    #[serde(skip)]
    fingerprint: Option<String>,
    #[serde(skip)]
    retry_of: Option<String>,
    #[serde(skip)]
    exported_origin: Option<Box<crate::decide::route::ExportedOrigin>>,
    #[serde(skip)]
    has_only_expired: bool,
    #[serde(skip)]
    header_names: Vec<(String, String)>,
    #[serde(skip)]
    types: Vec<String>,
}

/// Builds a `Record` from a `Message` or the reverse, moving the fields that they share.
macro_rules! convert {
    ($from:ident => $to:ident { $($converted:tt)+ }) => {
        $to {
            $($converted)+,
            body: $from.body.into(),
            envelope: $from.envelope.map(Into::into),
            place: $from.place,
            nature: $from.nature,
            operations: $from.operations,
            broker_id: $from.broker_id,
            schemas: $from.schemas,
            declared_digest: $from.declared_digest,
            put_aside: $from.put_aside,
            clocks: $from.clocks,
            attempts: $from.attempts,
            redrives: $from.redrives,
            failure: $from.failure,
            source: $from.source,
            ordering_key: $from.ordering_key,
            trace_id: $from.trace_id,
            expires_at: $from.expires_at,
            kept_since: $from.kept_since,
            is_shown_alone: $from.is_shown_alone,
            is_key_in_question: $from.is_key_in_question,
            as_read: $from.as_read,
            along: $from.along,
            no_command: $from.no_command,
            vetoes: $from.vetoes,
            call_outcome: $from.call_outcome,
            earliest_time: $from.earliest_time,
            body_times: $from.body_times,
            fingerprint: $from.fingerprint,
            retry_of: $from.retry_of,
            exported_origin: $from.exported_origin,
            has_only_expired: $from.has_only_expired,
            header_names: $from.header_names,
            types: $from.types,
        }
    };
}

impl From<&Record> for Message {
    fn from(record: &Record) -> Self {
        let record = record.clone();
        let warning = |Warning { code, path }| MessageWarning { code: code.into(), path };
        let warnings = record.warnings.into_iter().map(warning).collect();
        convert!(record => Message { system: record.format.into(), variant: record.variant.into(), warnings })
    }
}

impl Record {
    /// Converts a message; `None` if [`Format`] lacks its system. Newer warnings are omitted, and a newer variant becomes `Plain`.
    pub fn from_message(message: Message) -> Option<Self> {
        let format = Format::released(message.system)?;
        let variant = Variant::released(message.variant).unwrap_or(Variant::Plain);
        let warning = |MessageWarning { code, path }| Some(Warning { code: Caution::released(code)?, path });
        let warnings = message.warnings.into_iter().filter_map(warning).collect();
        Some(convert!(message => Record { format, variant, warnings }))
    }

    /// The body, when there is one.
    pub fn body(&self) -> Option<&Body> {
        match &self.body {
            Content::Body(body) => Some(body),
            Content::Absent(_) => None,
        }
    }

    /// The bytes that a redrive must send: the envelope, or else the body.
    pub fn to_send(&self) -> Option<&Body> {
        self.envelope.as_ref().or(self.body())
    }

    /// Applies the user's choice of encoding to the body and the ordering key. `None` restores the values as parsed.
    ///
    /// Has no effect unless the body could be either text or base64. A value that is not valid base64 stays unchanged, and such a
    /// body keeps its `loss`.
    ///
    /// ```
    /// use intake::{BodyEncoding, read};
    /// let mut reading = read(br#"{"topic":"t","key":"ay0x","value":"eyJpZCI6N30=","partition":0,"offset":5}"#, None);
    /// let record = &mut reading.records[0];
    /// assert_eq!(record.body().unwrap().sha256, None);
    /// record.answer(Some(BodyEncoding::Base64));
    /// assert_eq!(record.body().unwrap().text(), Some(r#"{"id":7}"#));
    /// assert_eq!(record.ordering_key.as_ref().unwrap().value, "k-1");
    /// assert_eq!(record.operations[0].path, "body.id");
    /// record.answer(None);
    /// assert_eq!(record.body().unwrap().text(), Some("eyJpZCI6N30="));
    /// ```
    pub fn answer(&mut self, encoding: Option<BodyEncoding>) {
        if self.as_read.is_none() && encoding.is_none() {
            return;
        }
        let mut message = Message::from(&*self);
        message.answer(encoding);
        if let Some(record) = Record::from_message(message) {
            *self = record;
        }
    }
}

/// Builds the command that redrives a record. `file` is the name of the file in which the exact bytes were saved.
///
/// # Errors
/// When a gate holds the record, or no command can redrive it unchanged. [`NoCommand`] gives the reason.
///
/// ```
/// use intake::{Decision, read, resend};
/// let reading = read(br#"{"jid":"b4a5","class":"Charge","args":[],"queue":"q","error_class":"E","failed_at":1773489600}"#, None);
/// # let decision = Decision {
/// #     gates: vec![], stopped: None, reason: None, operation: None, age_seconds: None, redrives: None,
/// #     redrives_after: None, redrive_budget: None, deletion: None, waiting: 0,
/// # };
/// let resend = resend(&reading.records[0], &decision, "body.bin").unwrap();
/// assert_eq!(resend.command, "require 'sidekiq/api'\nSidekiq::DeadSet.new.find_job('b4a5').retry");
/// ```
///
/// # Upgrading
/// In release `3fad54b` this returned an `Option`; append `.ok()`.
pub fn resend(record: &Record, decision: &Decision, file: &str) -> Result<Resend, NoCommand> {
    Message::from(record).resend(decision, file)
}

/// Locates the record's parsed values in `text`. The passages are in order and do not overlap.
///
/// ```
/// use intake::{Beside, Ledger, Policy, Statement, decide, passages, read};
/// let text = r#"{"Messages":[{"MessageId":"m-1","Body":"{\"operation_id\":\"pay-1\"}"}]}"#;
/// let record = &read(text.as_bytes(), None).records[0];
/// let decision = decide(record, &Policy::default(), &Statement::default(), &Ledger::default(), Beside::default());
/// let found: Vec<_> = passages(text, record, &decision).into_iter().map(|mark| &text[mark.range]).collect();
/// assert_eq!(found, ["m-1", "pay-1"]);
/// ```
pub fn passages(text: &str, record: &Record, decision: &Decision) -> Vec<Passage> {
    Message::from(record).passages(text, decision)
}

/// [`Message::excerpt`] for a record.
pub fn excerpt(text: &str, record: &Record, decision: &Decision) -> Vec<Piece> {
    Message::from(record).excerpt(text, decision)
}

/// The candidate paths of the operation ID with their record counts, the most common first.
///
/// ```
/// let reading = intake::read(br#"[{"MessageId":"a","Body":"{\"id\":1}"},{"MessageId":"b","Body":"x"}]"#, None);
/// let paths = intake::operation_paths(&reading.records);
/// assert_eq!(paths, [("MessageId".to_owned(), 2), ("body.id".to_owned(), 1)]);
/// ```
pub fn operation_paths(records: &[Record]) -> Vec<(String, usize)> {
    let mut counts = BTreeMap::new();
    for candidate in records.iter().flat_map(|record| &record.operations) {
        *counts.entry(&candidate.path).or_insert(0) += 1;
    }
    let mut paths: Vec<_> = counts.into_iter().map(|(path, count)| (path.clone(), count)).collect();
    paths.sort_by_key(|(_, count)| Reverse(*count));
    paths
}
