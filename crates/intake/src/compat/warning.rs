//! The released warning types.

use super::map_ids;
use crate::WarningCode;
use serde::Serialize;

/// What a person must know before trusting a field.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Warning {
    /// What.
    pub code: Caution,
    /// The path of the field it is about.
    pub path: String,
}

/// What a person must know.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Caution {
    /// A name stands twice in an object; consumers differ in which they take.
    DuplicateMember,
    /// A field that should be a time is none.
    NotATime,
    /// A field that should be a count is none, or above 2^53.
    NotACount,
    /// The digits speak of another unit than the one that the format declares.
    UnitIsNotTheDeclaredOne,
    /// The attributes were not asked for; ask again with all of them.
    AttributesMissing,
    /// `SentTimestamp` is later than a time inside the body: it is not the creation.
    SentAfterATimeInTheBody,
    /// The body holds U+FFFD: characters may have been replaced on the way.
    ReplacementCharacters,
    /// Half of a surrogate pair was replaced by U+FFFD in reading.
    LoneSurrogate,
    /// The body's bytes are not UTF-8.
    BodyIsNotUtf8,
    /// The body is shorter or longer than the export says.
    LengthIsNotTheDeclaredOne,
    /// The source queue is not named; an emulator may have written it.
    SourceMissing,
    /// The broker's count starts again when a client publishes the message anew.
    CountRestartsOnRepublish,
    /// The reason is a required word of the operator: the format has none.
    ReasonMissing,
    /// Equal header names were merged by the tool: an earlier redrive cannot be ruled out.
    HeadersWereMerged,
    /// A binary header is shown by a guess of the tool.
    BinaryHeaderIsAGuess,
    /// A binary header could not be read.
    HeaderNotReadable,
    /// The consumer was never reached.
    ConsumerNotReached,
    /// A consumer may have done its work and failed afterwards.
    ConsumerMayHaveRun,
    /// Only a pointer: fetch the messages before they expire there.
    PointerOnly,
    /// One command moves every message up to an id, not one.
    ActsOnARange,
    /// The failure is declared as not worth a retry.
    NotRetryable,
    /// Manual retries leave no trace in the count.
    ManualRetriesAreInvisible,
    /// The stack is compressed and not shown.
    StackIsCompressed,
    /// Two pastes are needed: join them by stream and sequence number.
    JoinByStreamAndSequence,
    /// No consumer knows the kind of message.
    NoConsumerForTheKind,
    /// A field has another shape than the format says and was left out.
    UnexpectedShape,
    /// Dead-letter properties travel with a message that a tool sends again: outside a dead-letter queue they show a redrive.
    DeadLetterPropertiesTravel,
    /// A manual retry raises the limit: compare it with the one that the worker declares.
    CompareTheLimit,
    /// The fields of a line of text cannot be told apart: export the record as JSON.
    FieldsNotApart,
    /// The tool parsed key and body; with one row for each record it prints them as they are.
    OneRowForEach,
    /// The count that the message carries is where its next try starts.
    CountTravelsWithTheMessage,
    /// Each look counts as a delivery, and the limit is near: the next one may delete the message. Save the bytes now.
    NextLookMayDelete,
    /// A line of a log about a job, not the job.
    LineOfALog,
    /// The paste has no result of the tool call: whether it happened is not known.
    NoResult,
    /// The tool call has a result: read it before the call is made again.
    HasResult,
    /// Each call of this tool is approved, whatever its arguments are.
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
