//! The system-independent form of a dead letter. Each value includes the path of the field that it came from.
//!
//! Missing values stay missing: unknown is not zero, and no attempt counter is a redrive count. The four timestamps (created,
//! dead-lettered, last attempt, deleted by the broker) are kept separate: parsers do not fill one from another.
//!
//! Each parser sets `put_aside` to the field that proves that the message was dead-lettered. If a live message would look the same,
//! there is no such field, and the user must state which queue the export came from.

use crate::decide::body_time::BodyTime;
use crate::decide::resend::NoCommand;
use crate::read::attempts::{Count, Meaning};
use crate::read::body::{Body, BodyEncoding, Digest, Loss, standard_base64};
use crate::read::expiration::Expiration;
use crate::read::failure::Failure;
use crate::read::format::{Nature, System, Variant};
use crate::read::found::{Found, FoundIn};
use crate::read::inside;
use crate::read::json::{Object, Scalar};
use crate::read::local_time::Readings;
use crate::read::operation::{Candidate, Doubt};
use crate::read::origin::{Origin, Part};
use crate::read::redrives::{RedriveSign, Redrives, Sign};
use crate::read::schema::Schema;
use crate::read::time::{Time, Trap, Unit, read_time};
use crate::read::veto::Veto;
use crate::read::warning::{MessageWarning, WarningCode};
use crate::{Resend, Verdict};
use serde::Serialize;
use std::ops::Range;

/// The maximum number of warnings per code on one message. Crafted input could otherwise produce any number.
const MAX_WARNINGS_PER_CODE: usize = 16;

/// The number of operation ID candidates at which [`Message::operation`] stops adding more.
const MAX_OPERATIONS: usize = 64;

/// JavaScript's `Number.MAX_SAFE_INTEGER`: the largest integer that the UI can represent exactly.
pub(crate) const LARGEST: u64 = (1 << 53) - 1;

/// 2000-01-01 in microseconds. An earlier value is a duration or a placeholder, and no evidence of age.
pub(crate) const MIN_PLAUSIBLE_TIME: i64 = 946_684_800_000_000;

/// A dead letter, parsed from an export.
///
/// It records what the export contains and where, and makes no redrive decision. A value that the export lacks is absent,
/// never zero.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Message {
    /// The message's location in the export.
    pub place: Place,
    /// The system that wrote it.
    #[serde(rename = "format")]
    pub system: System,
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
    pub warnings: Vec<MessageWarning>,
    /// When the queue's retention period started for this message.
    #[serde(skip)]
    pub(crate) kept_since: Option<Time>,
    /// Whether the ordering key, like the body, may be either text or base64.
    #[serde(skip)]
    pub(crate) is_key_in_question: bool,
    /// The values from before the user chose a body encoding, kept so that the choice can be undone.
    #[serde(skip)]
    pub(crate) as_read: Option<Box<AsRead>>,
    /// Extra data for the redrive command, usually properties or headers in its syntax; `None` if it cannot send them.
    #[serde(skip)]
    pub(crate) along: Option<String>,
    /// Why no command can redrive the message unchanged, even if it passes all gates.
    #[serde(skip)]
    pub(crate) no_command: Option<NoCommand>,
    /// Evidence that forbids a redrive, each with the path of its field.
    #[serde(skip)]
    pub(crate) vetoes: Vec<(Veto, String)>,
    /// The outcome, if the message is a tool call.
    #[serde(skip)]
    pub(crate) call_outcome: Option<crate::CallOutcome>,
    /// The earliest timestamp in the metadata: the message is at least this old.
    #[serde(skip)]
    pub(crate) earliest_time: Option<Time>,
    /// The creation times in the body.
    #[serde(skip)]
    pub(crate) body_times: Vec<BodyTime>,
    /// The message's fingerprint, if `redrive.py` wrote the export.
    #[serde(skip)]
    pub(crate) fingerprint: Option<String>,
    /// The ID of the redrive that sent this job before the consumer retried and republished it. Only `redrive.py` exports it.
    #[serde(skip)]
    pub(crate) retry_of: Option<String>,
    /// The message's origin, if `redrive.py` wrote the export.
    #[serde(skip)]
    pub(crate) exported_origin: Option<Box<crate::decide::route::ExportedOrigin>>,
    /// Whether expiry is the only reason for which RabbitMQ dead-lettered the message.
    #[serde(skip)]
    pub(crate) has_only_expired: bool,
    /// The TTL in the `x-death` entry of its failure. Read it through [`Message::expiration`].
    #[serde(skip)]
    pub(crate) original_expiration: Option<Expiration>,
    /// The path and name of each producer's header whose path lacks its name, such as kcat's `headers[1]`.
    #[serde(skip)]
    pub(crate) header_names: Vec<(String, String)>,
    /// The values of the producer's headers that name a type, but are no schema.
    #[serde(skip)]
    pub(crate) types: Vec<String>,
}

/// The fields of a message as originally parsed, before the user chose a body encoding.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct AsRead {
    body: Body,
    key: Option<Found>,
    body_times: Vec<BodyTime>,
    operations: Vec<Candidate>,
    schemas: Vec<Schema>,
    warnings: Vec<MessageWarning>,
}

/// The location of a record in the export.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Place {
    /// The record's number, from 1. Unreadable records are counted too.
    pub number: u32,
    /// The start offset in UTF-8 bytes, not counting a byte order mark.
    pub offset: u64,
    /// Its length in UTF-8 bytes.
    pub length: u64,
    /// The line on which it begins, from 1.
    pub line: u32,
}

/// The body, or why there is none.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Content {
    /// The body, which may be empty.
    Body(Body),
    /// The reason why there is no body.
    Absent(Absence),
}

/// Why a record has no body.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Absence {
    /// The value is null: a tombstone, which differs from an empty body.
    Tombstone,
    /// The record only points to a message that is stored elsewhere.
    PointerOnly,
    /// The export omits the body.
    NotInTheExport,
    /// The body is declared as base64 but is not valid base64.
    NotBase64,
}

/// The lifecycle timestamps of a message.
#[derive(Clone, PartialEq, Eq, Default, Debug, Serialize)]
pub struct Clocks {
    /// When the message was first created or enqueued; the age counts from here.
    pub created: Option<Time>,
    /// When it entered the dead-letter queue.
    pub dead_lettered: Option<Time>,
    /// When the last attempt was made.
    pub last_attempt: Option<Time>,
    /// When the broker will delete it.
    pub broker_deletes: Option<Time>,
}

impl Place {
    /// The record as it was exported. `export` is the text that it was read from.
    pub(crate) fn text_in(self, export: &str) -> &str {
        self.range().and_then(|range| export.get(range)).unwrap_or_default()
    }

    pub(crate) fn range(self) -> Option<Range<usize>> {
        let start = usize::try_from(self.offset).ok()?;
        Some(start..start.checked_add(usize::try_from(self.length).ok()?)?)
    }
}

impl Message {
    #[inline(never)] // A copy in every reader would enlarge the wasm module.
    pub(crate) fn new(place: Place, system: System, variant: Variant) -> Self {
        Message {
            place,
            system,
            variant,
            nature: Nature::Message,
            operations: Vec::new(),
            broker_id: None,
            schemas: Vec::new(),
            body: Content::Absent(Absence::NotInTheExport),
            envelope: None,
            declared_digest: None,
            put_aside: None,
            clocks: Clocks::default(),
            attempts: Vec::new(),
            redrives: Redrives::default(),
            failure: Failure::default(),
            source: Vec::new(),
            ordering_key: None,
            trace_id: None,
            expires_at: None,
            warnings: Vec::new(),
            kept_since: None,
            is_key_in_question: false,
            as_read: None,
            along: None,
            no_command: None,
            vetoes: Vec::new(),
            call_outcome: None,
            earliest_time: None,
            body_times: Vec::new(),
            fingerprint: None,
            retry_of: None,
            exported_origin: None,
            has_only_expired: false,
            original_expiration: None,
            header_names: Vec::new(),
            types: Vec::new(),
        }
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
    /// Has no effect unless the body is ambiguous ([`Loss::TextOrBase64`]). A value that is not valid base64 stays unchanged, and
    /// such a body keeps its loss.
    pub(crate) fn answer(&mut self, encoding: Option<BodyEncoding>) {
        if let Some(as_read) = self.as_read.take() {
            let AsRead { body, key, body_times, operations, schemas, warnings } = *as_read;
            self.body = Content::Body(body);
            self.ordering_key = key;
            self.body_times = body_times;
            self.operations = operations;
            self.schemas = schemas;
            self.warnings = warnings;
        }
        let (Content::Body(body), Some(encoding)) = (&mut self.body, encoding) else { return };
        if body.loss != Some(Loss::TextOrBase64) {
            return;
        }
        let printed = body.printed_as(encoding);
        self.as_read = Some(Box::new(AsRead {
            body: std::mem::replace(body, printed),
            key: self.ordering_key.clone(),
            body_times: self.body_times.clone(),
            operations: self.operations.clone(),
            schemas: self.schemas.clone(),
            warnings: self.warnings.clone(),
        }));
        if encoding == BodyEncoding::Base64 && body.is_exact {
            self.decode_key();
            // Scan again: the first scan saw only base64.
            inside::scan_body(self, None);
            self.propagate_id_warnings();
        }
    }

    /// The command that redrives the message. `file` is where its exact bytes were saved.
    ///
    /// # Errors
    /// A gate holds the message, or no command can send it unchanged.
    pub fn resend(&self, verdict: &Verdict, file: &str) -> Result<Resend, NoCommand> {
        crate::decide::resend::resend(self, verdict, file)
    }

    /// Decodes an ambiguous ordering key as base64. It stays unchanged if it does not decode to UTF-8.
    fn decode_key(&mut self) {
        let Some(key) = self.ordering_key.as_mut().filter(|_| self.is_key_in_question) else { return };
        let Some(text) = standard_base64(&key.value).and_then(|it| String::from_utf8(it).ok()) else {
            return;
        };
        for candidate in self.operations.iter_mut().filter(|it| it.path == key.path) {
            candidate.value.clone_from(&text);
        }
        key.value = text;
    }

    pub(crate) fn warn(&mut self, code: WarningCode, path: impl Into<String>) {
        let warning = MessageWarning { code, path: path.into() };
        let mut alike = self.warnings.iter().filter(|it| it.code == code);
        if alike.clone().count() < MAX_WARNINGS_PER_CODE && !alike.any(|it| *it == warning) {
            self.warnings.push(warning);
        }
    }

    /// Marks the body and the envelope as inexact if they contain U+FFFD, which replaces invalid UTF-8.
    pub(crate) fn mark_replacement_loss(&mut self) {
        let body = match &mut self.body {
            Content::Body(body) => Some(body),
            Content::Absent(_) => None,
        };
        for body in body.into_iter().chain(&mut self.envelope) {
            if body.text().is_some_and(|text| text.contains('\u{fffd}')) {
                body.lose(Loss::ShownAsText);
            }
        }
    }

    /// Parses the timestamp in member `name`. `unit` is the format that the system documents, or `None` to accept any.
    pub(crate) fn time(
        &mut self,
        object: &Object<'_>,
        name: &str,
        unit: Option<Unit>,
        trap: Option<Trap>,
    ) -> Option<Time> {
        let scalar = object.scalar(name).filter(|scalar| !scalar.value.is_empty());
        if scalar.is_none() && object.get(name).is_some() {
            self.warn(WarningCode::NotATime, object.path_of(name));
        }
        self.time_of(&scalar?, unit, trap)
    }

    pub(crate) fn time_of(
        &mut self,
        scalar: &Scalar<'_>,
        declared: Option<Unit>,
        trap: Option<Trap>,
    ) -> Option<Time> {
        let local = || Readings::of(&scalar.value);
        let Some((micros_since_epoch, unit)) = read_time(&scalar.value).or_else(|| local()?.exact()) else {
            // An ambiguous date still bounds the age: the message is at least as old as the latest interpretation.
            if let Some(Readings { latest, .. }) = local() {
                let source = scalar.path.clone();
                self.bound_age(&Time {
                    micros_since_epoch: latest,
                    source,
                    unit: Unit::DateWithoutZone,
                    trap,
                });
            }
            self.warn(WarningCode::NotATime, scalar.path.as_str());
            return None;
        };
        let trap = match (declared, unit) {
            (Some(declared), unit) if declared != unit && (declared.is_epoch() || unit.is_epoch()) => {
                self.warn(WarningCode::UnitIsNotTheDeclaredOne, scalar.path.as_str());
                Some(Trap::UnitIsNotTheDeclaredOne)
            }
            (_, Unit::DateWithoutZone) => trap.or(Some(Trap::NoZone)),
            _ => trap,
        };
        let time = Time { micros_since_epoch, source: scalar.path.clone(), unit, trap };
        self.bound_age(&time);
        Some(time)
    }

    fn bound_age(&mut self, time: &Time) {
        let earliest = self.earliest_time.as_ref().map_or(i64::MAX, |it| it.micros_since_epoch);
        if (MIN_PLAUSIBLE_TIME..earliest).contains(&time.micros_since_epoch) {
            self.earliest_time = Some(time.clone());
        }
    }

    pub(crate) fn count(&mut self, object: &Object<'_>, name: &str, meaning: Meaning) -> Option<u64> {
        let scalar = object.scalar(name)?;
        self.count_of(&scalar, meaning, None)
    }

    pub(crate) fn count_of(
        &mut self,
        scalar: &Scalar<'_>,
        meaning: Meaning,
        of: Option<String>,
    ) -> Option<u64> {
        let value = scalar.value.parse().ok().filter(|value| *value <= LARGEST);
        match value {
            Some(value) => self.attempts.push(Count { path: scalar.path.clone(), value, meaning, of }),
            None => self.warn(WarningCode::NotACount, scalar.path.as_str()),
        }
        value
    }

    pub(crate) fn origin(&mut self, part: Part, found: Option<Found>) {
        if let Some(Found { value, path }) = found {
            self.source.push(Origin { part, value, path });
        }
    }

    pub(crate) fn sign(&mut self, sign: Sign, path: impl Into<String>, value: impl Into<String>) {
        self.redrives.evidence.push(RedriveSign { sign, path: path.into(), value: value.into() });
    }

    pub(crate) fn operation(&mut self, found: Option<Found>, found_in: FoundIn, warning: Option<Doubt>) {
        if let Some(Found { value, path }) = found
            && self.operations.len() < MAX_OPERATIONS
        {
            self.operations.push(Candidate { value, path, found_in, warning });
        }
    }

    /// The name of the header at a path that lacks it; otherwise the path.
    pub(crate) fn name_at<'a>(&'a self, path: &'a str) -> &'a str {
        self.header_names.iter().find(|it| it.0 == path).map_or(path, |it| &it.1)
    }

    /// If an ID changes on redrive, gives the same warning to other candidates that have the same value and no warning yet.
    pub(crate) fn propagate_id_warnings(&mut self) {
        let changes = Some(Doubt::ChangesOnRedrive);
        for index in 0..self.operations.len() {
            let Candidate { value, warning, .. } = &self.operations[index];
            if warning.is_none()
                && self.operations.iter().any(|it| it.warning == changes && it.value == *value)
            {
                self.operations[index].warning = changes;
            }
        }
    }

    pub(crate) fn schema(&mut self, found: Option<Found>, found_in: FoundIn) {
        if let Some(found) = found {
            self.schemas.push(Schema::of(found, found_in));
        }
    }
}
