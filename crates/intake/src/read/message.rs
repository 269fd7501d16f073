//! One dead letter in the form that is the same for every system: facts with the path of the field that states each.
//!
//! A missing fact stays missing. No count is a number of redrives, and unknown is not zero. The times (created, dead-lettered, last
//! attempt, deleted by the broker) never replace each other.
//!
//! A reader names the field that proves that a message was dead-lettered (`put_aside`). Where a live message looks the same, there is
//! no such field, and a person says where the message was read.

use crate::decide::body_time::BodyTime;
use crate::decide::resend::NoCommand;
use crate::read::attempts::{Count, Meaning};
use crate::read::body::{BodyEncoding, Digest, Loss, standard_base64};
use crate::read::failure::Failure;
use crate::read::format::{Nature, System, VariantId};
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
use crate::{Decision, Passage, Piece, Resend};
use serde::Serialize;
use std::ops::Range;

pub use crate::read::body::Body;

/// The most warnings of one kind that a record has; a paste could make it repeat one without end.
const MOST_ALIKE: usize = 16;

/// The most names that an operation may have.
const MOST_OPERATIONS: usize = 64;

/// The largest number that a screen's own numbers hold exactly.
pub(crate) const LARGEST: u64 = (1 << 53) - 1;

/// 2000-01-01 in microseconds. An earlier value is a duration or a placeholder, and no evidence of age.
pub(crate) const MIN_PLAUSIBLE_TIME: i64 = 946_684_800_000_000;

/// One dead letter as evidence.
///
/// It states what the paste says and where. It does *not* decide anything, and a fact that the paste does not hold is absent,
/// never zero.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Message {
    /// Where it stands in the paste.
    pub place: Place,
    /// The system that wrote it.
    #[serde(rename = "format")]
    pub system: System,
    /// Which of the system's forms it has.
    pub variant: VariantId,
    /// What kind of thing it is.
    pub nature: Nature,
    /// What the business operation may be called; the person chooses a path once for each source.
    pub operations: Vec<Candidate>,
    /// The broker's own id of the message.
    pub broker_id: Option<Found>,
    /// The kind of message, with its version where one is told.
    pub schemas: Vec<Schema>,
    /// The body, or why there is none.
    #[cfg_attr(feature = "types", ts(as = "crate::Content"))]
    pub body: Content,
    /// What a redrive must send, where that is more than the body.
    #[cfg_attr(feature = "types", ts(as = "Option<crate::Body>"))]
    pub envelope: Option<Body>,
    /// A digest of the envelope's or else the body's bytes that the export declares.
    pub declared_digest: Option<Digest>,
    /// The path of the field that shows that it was put aside; absent where a message that is still live looks the same.
    pub put_aside: Option<String>,
    /// Four different times, never one.
    pub clocks: Clocks,
    /// What the export counts, each with its meaning; none of it is a number of redrives.
    pub attempts: Vec<Count>,
    /// What is known of earlier redrives.
    pub redrives: Redrives,
    /// Why it failed, as the export says.
    pub failure: Failure,
    /// Where it came from.
    pub source: Vec<Origin>,
    /// What keeps it in order with others: a group, a session, a key.
    pub ordering_key: Option<Found>,
    /// A trace that it belongs to.
    pub trace_id: Option<Found>,
    /// When its producer said that it would be of no more use.
    pub expires_at: Option<Time>,
    /// What a person must know before trusting a field.
    pub warnings: Vec<MessageWarning>,
    /// From when its queue counts how long it is kept.
    #[serde(skip)]
    pub(crate) kept_since: Option<Time>,
    /// Whether the text around it is not shown, because it may hold secrets.
    #[serde(skip)]
    pub(crate) is_shown_alone: bool,
    /// Whether the key, too, is text or base64 and its tool does not say which.
    #[serde(skip)]
    pub(crate) is_key_in_question: bool,
    /// What an answer of a person replaced.
    #[serde(skip)]
    pub(crate) as_read: Option<Box<AsRead>>,
    /// Properties or attributes as the command of its system takes them along; `None` where it cannot.
    #[serde(skip)]
    pub(crate) along: Option<String>,
    /// Why no command of its system sends it as it was, whatever its gates say.
    #[serde(skip)]
    pub(crate) no_command: Option<NoCommand>,
    /// What the export shows against a redrive, each with the path of its field.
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
    /// The fingerprint in an export of `redrive.py`.
    #[serde(skip)]
    pub(crate) fingerprint: Option<String>,
    /// In an export of `redrive.py`, the redrive ID of the send whose job the consumer retried and republished as this message.
    #[serde(skip)]
    pub(crate) retry_of: Option<String>,
    /// The origin in an export of `redrive.py`.
    #[serde(skip)]
    pub(crate) exported_origin: Option<Box<crate::decide::route::ExportedOrigin>>,
    /// Whether RabbitMQ dead-lettered it for no other reason than expiry.
    #[serde(skip)]
    pub(crate) has_only_expired: bool,
}

/// What a record was before a person said how its tool printed it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct AsRead {
    body: Body,
    key: Option<Found>,
    body_times: Vec<BodyTime>,
    operations: Vec<Candidate>,
    schemas: Vec<Schema>,
    warnings: Vec<MessageWarning>,
}

/// Where a record stands in the paste.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Place {
    /// Its number in the paste, from 1, broken ones counted.
    pub number: u32,
    /// Where it begins: UTF-8 bytes from the start of the paste, after a byte order mark.
    pub offset: u64,
    /// Its length in UTF-8 bytes.
    pub length: u64,
    /// The line on which it begins, from 1.
    pub line: u32,
}

/// The body, or why there is none.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Content {
    /// It is here, maybe of no bytes.
    Body(Body),
    /// There is none.
    Absent(Absence),
}

/// Why a record has no body.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Absence {
    /// The value is null: a deletion, which is not an empty body.
    Tombstone,
    /// The record only names where the message is.
    PointerOnly,
    /// The export left it out.
    NotInTheExport,
    /// It is declared as base64 and is none.
    NotBase64,
}

/// Four different times.
#[derive(Clone, PartialEq, Eq, Default, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Clocks {
    /// When the message was first created or enqueued; the age counts from here.
    pub created: Option<Time>,
    /// When it entered the dead-letter queue.
    pub dead_lettered: Option<Time>,
    /// When it was last tried.
    pub last_attempt: Option<Time>,
    /// When the broker will delete it.
    pub broker_deletes: Option<Time>,
}

impl Place {
    pub(crate) fn range(self) -> Option<Range<usize>> {
        let start = usize::try_from(self.offset).ok()?;
        Some(start..start.checked_add(usize::try_from(self.length).ok()?)?)
    }
}

impl Message {
    #[inline(never)] // A copy in every reader would enlarge the wasm module.
    pub(crate) fn new(place: Place, system: System, variant: VariantId) -> Self {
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
            is_shown_alone: false,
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

    /// Gives the record the body and the key that it has when its tool printed them so, or again those that were read.
    ///
    /// It does nothing where the tool says itself how it prints. What is said to be base64 and is none stays as it is, and the body
    /// keeps its loss.
    pub fn answer(&mut self, encoding: Option<BodyEncoding>) {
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
            // Of its base64 the first look could see nothing.
            inside::look(self, None);
            self.share_doubts();
        }
    }

    /// The command that redrives the message. `file` is where its exact bytes were saved.
    ///
    /// # Errors
    /// A gate holds the message, or no command can send it unchanged.
    pub fn resend(&self, decision: &Decision, file: &str) -> Result<Resend, NoCommand> {
        crate::decide::resend::resend(self, decision, file)
    }

    /// The ranges of the export's `text` that fields were read from, in order and without overlap.
    pub fn passages(&self, text: &str, decision: &Decision) -> Vec<Passage> {
        crate::summary::excerpt::passages(text, self, decision)
    }

    /// The message's source text, split for highlighting. Long stretches are shortened.
    pub fn excerpt(&self, text: &str, decision: &Decision) -> Vec<Piece> {
        crate::summary::excerpt::excerpt(text, self, decision)
    }

    /// A key that is no base64, or holds no text, stays as it is shown.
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
        if alike.clone().count() < MOST_ALIKE && !alike.any(|it| *it == warning) {
            self.warnings.push(warning);
        }
    }

    /// Takes back that a body is what was sent where bytes that were no text became U+FFFD.
    pub(crate) fn lose_replaced(&mut self) {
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

    /// Reads a time whose format declares `unit`, or `None` where it declares a date.
    pub(crate) fn time(
        &mut self,
        object: &Object<'_>,
        name: &str,
        unit: Option<Unit>,
        trap: Option<Trap>,
    ) -> Option<Time> {
        let scalar = object.scalar(name).filter(|scalar| !scalar.value.is_empty());
        if scalar.is_none() && object.get(name).is_some() {
            self.warn(WarningCode::NOT_A_TIME, object.path_of(name));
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
            // Whichever reading is meant, the message is at least as old as the latest.
            if let Some(Readings { latest, .. }) = local() {
                let source = scalar.path.clone();
                self.bound_age(&Time {
                    micros_since_epoch: latest,
                    source,
                    unit: Unit::DateWithoutZone,
                    trap,
                });
            }
            self.warn(WarningCode::NOT_A_TIME, scalar.path.as_str());
            return None;
        };
        let trap = match (declared, unit) {
            (Some(declared), unit) if declared != unit && (declared.is_epoch() || unit.is_epoch()) => {
                self.warn(WarningCode::UNIT_IS_NOT_THE_DECLARED_ONE, scalar.path.as_str());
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
            None => self.warn(WarningCode::NOT_A_COUNT, scalar.path.as_str()),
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
            && self.operations.len() < MOST_OPERATIONS
        {
            self.operations.push(Candidate { value, path, found_in, warning });
        }
    }

    /// A name that the broker gives anew does so wherever it stands.
    pub(crate) fn share_doubts(&mut self) {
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
