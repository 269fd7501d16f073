//! The backward-compatible warning types.

use super::map_ids;
use crate::WarningCode;
use serde::Serialize;

/// A warning to review before relying on a field.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Warning {
    /// The kind of warning.
    pub code: Caution,
    /// The path of the field.
    pub path: String,
}

/// The kind of a [`Warning`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Caution {
    /// A JSON key is repeated, and consumers may read either value.
    DuplicateMember,
    /// The value is not a valid timestamp.
    NotATime,
    /// The value is not a valid count, or is at least 2^53.
    NotACount,
    /// The timestamp appears to use a different unit than the format specifies.
    UnitIsNotTheDeclaredOne,
    /// The attributes were not requested. Export again with all attributes.
    AttributesMissing,
    /// `SentTimestamp` is later than a timestamp in the body, so it is not the creation time.
    SentAfterATimeInTheBody,
    /// The body contains U+FFFD, so characters may have been lost in transit.
    ReplacementCharacters,
    /// An unpaired surrogate was replaced with U+FFFD during parsing.
    LoneSurrogate,
    /// The body's bytes are not UTF-8.
    BodyIsNotUtf8,
    /// The body's length differs from the declared length.
    LengthIsNotTheDeclaredOne,
    /// The source queue is missing. The export may come from an emulator.
    SourceMissing,
    /// The broker's count resets when a client republishes the message.
    CountRestartsOnRepublish,
    /// The format does not record the failure reason, so the operator must find it elsewhere.
    ReasonMissing,
    /// The export tool merged repeated headers, which can hide an earlier redrive.
    HeadersWereMerged,
    /// The export tool guessed how to decode a binary header.
    BinaryHeaderIsAGuess,
    /// A binary header could not be read.
    HeaderNotReadable,
    /// The message never reached the consumer.
    ConsumerNotReached,
    /// The consumer may have caused a side effect before it failed.
    ConsumerMayHaveRun,
    /// The record only points to messages. Fetch them before they expire.
    PointerOnly,
    /// The redrive command moves every message up to an ID, not just this one.
    ActsOnARange,
    /// The failure is marked as non-retryable.
    NotRetryable,
    /// The count excludes manual retries.
    ManualRetriesAreInvisible,
    /// The stack trace is compressed and not shown.
    StackIsCompressed,
    /// Both the NATS advisory and the stored message are needed. Match them by stream and sequence number.
    JoinByStreamAndSequence,
    /// No consumer handles this message type.
    NoConsumerForTheKind,
    /// A field has an unexpected type and was ignored.
    UnexpectedShape,
    /// A resent message keeps its dead-letter properties. Outside a DLQ, they indicate an earlier redrive.
    DeadLetterPropertiesTravel,
    /// A manual retry raises the attempt limit. Compare it with the worker's configured limit.
    CompareTheLimit,
    /// The fields in a line of text are ambiguous. Export the record as JSON.
    FieldsNotApart,
    /// kaf parsed the record key and body. `--output json-each-row` exports them unchanged.
    OneRowForEach,
    /// The count is stored in the message, so the next attempt continues from it.
    CountTravelsWithTheMessage,
    /// Each read counts as a delivery, and the limit is near, so the next read may delete the message. Save the body now.
    NextLookMayDelete,
    /// The record is a log entry about a job, not the job itself.
    LineOfALog,
    /// The export has no result for the tool call, so its side effect is unknown.
    NoResult,
    /// The tool call has a result. Review it before retrying.
    HasResult,
    /// Every call of this tool is approved, whatever its arguments.
    ApprovedByName,
}

map_ids! {
    Caution <=> WarningCode:
    DuplicateMember = DUPLICATE_MEMBER,
    NotATime = NOT_A_TIME,
    NotACount = NOT_A_COUNT,
    UnitIsNotTheDeclaredOne = UNIT_IS_NOT_THE_DECLARED_ONE,
    AttributesMissing = ATTRIBUTES_MISSING,
    SentAfterATimeInTheBody = SENT_AFTER_A_TIME_IN_THE_BODY,
    ReplacementCharacters = REPLACEMENT_CHARACTERS,
    LoneSurrogate = LONE_SURROGATE,
    BodyIsNotUtf8 = BODY_IS_NOT_UTF8,
    LengthIsNotTheDeclaredOne = LENGTH_IS_NOT_THE_DECLARED_ONE,
    SourceMissing = SOURCE_MISSING,
    CountRestartsOnRepublish = COUNT_RESTARTS_ON_REPUBLISH,
    ReasonMissing = REASON_MISSING,
    HeadersWereMerged = HEADERS_WERE_MERGED,
    BinaryHeaderIsAGuess = BINARY_HEADER_IS_A_GUESS,
    HeaderNotReadable = HEADER_NOT_READABLE,
    ConsumerNotReached = CONSUMER_NOT_REACHED,
    ConsumerMayHaveRun = CONSUMER_MAY_HAVE_RUN,
    PointerOnly = POINTER_ONLY,
    ActsOnARange = ACTS_ON_A_RANGE,
    NotRetryable = NOT_RETRYABLE,
    ManualRetriesAreInvisible = MANUAL_RETRIES_ARE_INVISIBLE,
    StackIsCompressed = STACK_IS_COMPRESSED,
    JoinByStreamAndSequence = JOIN_BY_STREAM_AND_SEQUENCE,
    NoConsumerForTheKind = NO_CONSUMER_FOR_THE_KIND,
    UnexpectedShape = UNEXPECTED_SHAPE,
    DeadLetterPropertiesTravel = DEAD_LETTER_PROPERTIES_TRAVEL,
    CompareTheLimit = COMPARE_THE_LIMIT,
    FieldsNotApart = FIELDS_NOT_APART,
    OneRowForEach = ONE_ROW_FOR_EACH,
    CountTravelsWithTheMessage = COUNT_TRAVELS_WITH_THE_MESSAGE,
    NextLookMayDelete = NEXT_LOOK_MAY_DELETE,
    LineOfALog = LINE_OF_A_LOG,
    NoResult = NO_RESULT,
    HasResult = HAS_RESULT,
    ApprovedByName = APPROVED_BY_NAME,
}
